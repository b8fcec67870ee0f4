//! Counts distinct values.

use std::collections::BTreeSet;

pub(crate) fn count_distinct(values: impl IntoIterator<Item: Ord>) -> usize {
    BTreeSet::from_iter(values).len()
}

/// Whether no value stands twice.
pub(crate) fn are_distinct(values: impl IntoIterator<Item: Ord>) -> bool {
    let mut seen = BTreeSet::new();
    values.into_iter().all(|value| seen.insert(value))
}

pub(crate) fn pairs<T>(all: &[T]) -> impl Iterator<Item = [&T; 2]> {
    all.iter().enumerate().flat_map(|(at, one)| all[at + 1..].iter().map(move |other| [one, other]))
}
