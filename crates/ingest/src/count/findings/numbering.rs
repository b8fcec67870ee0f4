//! Distinguishes station numbers from other labels in their column, such as `Abroad` or `District 2`.

use std::collections::BTreeMap;

/// The numbering scheme of a column: the letters that most of its labels have in addition to digits.
pub(super) struct Numbering(Option<String>);

impl Numbering {
    /// Infers the numbering of these labels.
    pub(super) fn infer<'l>(labels: impl Iterator<Item = &'l str>) -> Self {
        let mut forms: BTreeMap<Option<String>, usize> = BTreeMap::new();
        labels.for_each(|label| *forms.entry(letters(label)).or_default() += 1);
        let all: usize = forms.values().sum();
        Self(forms.into_iter().find(|(_, labels)| 2 * labels > all).and_then(|(form, _)| form))
    }

    /// Whether a label is a number, bare or with the usual letters.
    pub(super) fn has(&self, label: &str) -> bool {
        letters(label).is_some_and(|own| own.is_empty() || Some(own) == self.0)
    }
}

fn letters(label: &str) -> Option<String> {
    label.contains(char::is_numeric).then(|| label.chars().filter(|letter| letter.is_alphabetic()).collect())
}
