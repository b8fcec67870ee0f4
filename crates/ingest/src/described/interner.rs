//! The names that files hold: each once, and known by its number.

use std::collections::HashMap;
use std::sync::Arc;

use saylau_tally::text::Id;
use unicode_normalization::{UnicodeNormalization, is_nfc};

/// Texts, each held once and known by its number; the empty one is 0. Two that Unicode calls the same are one, written as it came first.
pub(crate) struct Interner {
    numbers: HashMap<Arc<str>, u32>,
    all: Vec<Arc<str>>,
    /// For each text the one that came after it last.
    next: Vec<u32>,
}

impl Default for Interner {
    fn default() -> Self {
        let empty: Arc<str> = "".into();
        Self { numbers: HashMap::from([(Arc::clone(&empty), 0)]), all: vec![empty], next: vec![0] }
    }
}

impl Interner {
    /// The number of a text.
    pub(super) fn number(&mut self, text: &str) -> u32 {
        if let Some(number) = self.numbers.get(text) {
            return *number;
        }
        let composed = (!text.is_ascii() && !is_nfc(text)).then(|| text.nfc().collect::<String>());
        let held: Arc<str> = text.into();
        let known = composed.as_deref().and_then(|composed| self.known(composed));
        let number = known.unwrap_or_else(|| {
            self.all.push(Arc::clone(&held));
            self.next.push(0);
            u32::try_from(self.all.len() - 1).unwrap_or(u32::MAX)
        });
        self.numbers.extend(composed.map(|composed| (composed.into(), number)));
        self.numbers.insert(held, number);
        number
    }

    /// The same of a text that comes after another one.
    pub(super) fn number_after(&mut self, last: u32, text: &str) -> u32 {
        if let Some(known) = self.seen_after(last, text.as_bytes()) {
            return known;
        }
        let number = self.number(text);
        self.next[last as usize] = number;
        number
    }

    /// The number of a text that is the same again, or what came after that one before. Nobody need know whether it is a text at all.
    #[inline]
    pub(super) fn seen_after(&self, last: u32, text: &[u8]) -> Option<u32> {
        [self.next[last as usize], last].into_iter().find(|known| self.text(*known).as_bytes() == text)
    }

    /// How many there are.
    pub(super) fn count(&self) -> usize {
        self.all.len()
    }

    /// The number of a text, where a file has it.
    pub(crate) fn known(&self, text: &str) -> Option<u32> {
        self.numbers.get(text).copied()
    }

    /// A text as an identifier, which takes no room of its own.
    pub(super) fn id(&self, number: u32) -> Option<Id> {
        Id::new(Arc::clone(&self.all[number as usize])).ok()
    }

    /// The text of a number.
    pub(crate) fn text(&self, number: u32) -> &str {
        &self.all[number as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_letter_is_the_same_with_its_mark_stored_apart() {
        for names in [["Байжанов", "Баи\u{306}жанов"], ["Баи\u{306}жанов", "Байжанов"]]
        {
            let mut texts = Interner::default();
            assert_eq!((names.map(|name| texts.number(name)), texts.text(1)), ([1, 1], names[0]));
        }
    }

    #[test]
    fn a_text_has_one_number_whatever_comes_before_it() {
        let mut texts = Interner::default();
        let mut last = 0;
        let mut of = |text| {
            last = texts.number_after(last, text);
            last
        };
        assert_eq!(
            ["", "Ash", "Birch", "Birch", "Ash", "", "Birch", "Ash", "Cedar"].map(&mut of),
            [0, 1, 2, 2, 1, 0, 2, 1, 3]
        );
        assert_eq!(
            (texts.text(2), texts.known("Cedar"), texts.known("Elm"), texts.count()),
            ("Birch", Some(3), None, 4)
        );
    }
}
