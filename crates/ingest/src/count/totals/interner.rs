//! A string interner for the names that occur in files.

use std::collections::HashMap;
use std::sync::Arc;

use saylau_tally::text::Id;
use unicode_normalization::{UnicodeNormalization, is_nfc};

/// Stores each distinct string once under a `u32` id; the empty string is 0. Canonically equivalent Unicode strings
/// share an id and keep the first spelling.
pub(crate) struct Interner {
    ids: HashMap<Arc<str>, u32>,
    strings: Vec<Arc<str>>,
    /// For each id, the id that most recently followed it.
    next: Vec<u32>,
    /// Whether only identical strings share an id.
    is_exact: bool,
}

impl Default for Interner {
    fn default() -> Self {
        let empty: Arc<str> = "".into();
        Self { ids: HashMap::from([(Arc::clone(&empty), 0)]), strings: vec![empty], next: vec![0], is_exact: false }
    }
}

impl Interner {
    /// Creates an interner that keeps canonically equivalent strings apart.
    pub(crate) fn exact() -> Self {
        Self { is_exact: true, ..Self::default() }
    }

    /// Interns all strings of `other`. Returns their new ids, indexed by the old ones.
    pub(super) fn merge(&mut self, other: &Self) -> Vec<u32> {
        other.strings.iter().map(|text| self.intern(text)).collect()
    }

    /// Interns a string and returns its id.
    pub(crate) fn intern(&mut self, text: &str) -> u32 {
        if let Some(id) = self.lookup(text) {
            return id;
        }
        let composed = (!self.is_exact && !text.is_ascii() && !is_nfc(text)).then(|| text.nfc().collect::<String>());
        let shared: Arc<str> = text.into();
        let known = composed.as_deref().and_then(|composed| self.lookup(composed));
        let id = known.unwrap_or_else(|| {
            self.strings.push(Arc::clone(&shared));
            self.next.push(0);
            u32::try_from(self.strings.len() - 1).unwrap_or(u32::MAX)
        });
        self.ids.extend(composed.map(|composed| (composed.into(), id)));
        self.ids.insert(shared, id);
        id
    }

    /// Interns a string and remembers it as the successor of `last`, to speed up repeating sequences.
    pub(crate) fn intern_after(&mut self, last: u32, text: &str) -> u32 {
        if let Some(known) = self.predict_after(last, text.as_bytes()) {
            return known;
        }
        let id = self.intern(text);
        self.next[last as usize] = id;
        id
    }

    /// Fast path: returns the id if `text` equals `last` or its usual successor, without checking UTF-8.
    #[inline]
    pub(super) fn predict_after(&self, last: u32, text: &[u8]) -> Option<u32> {
        [self.next[last as usize], last].into_iter().find(|known| self.text(*known).as_bytes() == text)
    }

    /// Returns the number of distinct strings.
    pub(super) fn count(&self) -> usize {
        self.strings.len()
    }

    /// Looks up a string's id without interning it.
    pub(crate) fn lookup(&self, text: &str) -> Option<u32> {
        self.ids.get(text).copied()
    }

    /// Returns the interned string as an [`Id`] that shares its allocation, or `None` if it is not a valid identifier.
    pub(super) fn id(&self, number: u32) -> Option<Id> {
        Id::new(Arc::clone(&self.strings[number as usize])).ok()
    }

    /// Returns the string with this id.
    pub(crate) fn text(&self, number: u32) -> &str {
        &self.strings[number as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn composed_and_decomposed_forms_share_id() {
        for names in [["Байжанов", "Баи\u{306}жанов"], ["Баи\u{306}жанов", "Байжанов"]]
        {
            let mut texts = Interner::default();
            assert_eq!((names.map(|name| texts.intern(name)), texts.text(1)), ([1, 1], names[0]));
        }
    }

    #[test]
    fn id_is_independent_of_predecessor() {
        let mut texts = Interner::default();
        let mut last = 0;
        let mut intern = |text| {
            last = texts.intern_after(last, text);
            last
        };
        assert_eq!(
            ["", "Ash", "Birch", "Birch", "Ash", "", "Birch", "Ash", "Cedar"].map(&mut intern),
            [0, 1, 2, 2, 1, 0, 2, 1, 3]
        );
        assert_eq!(
            (texts.text(2), texts.lookup("Cedar"), texts.lookup("Elm"), texts.count()),
            ("Birch", Some(3), None, 4)
        );
    }
}
