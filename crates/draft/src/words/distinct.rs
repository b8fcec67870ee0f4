//! Counts distinct values.

use std::collections::BTreeSet;

pub fn count_distinct(values: impl IntoIterator<Item: Ord>) -> usize {
    BTreeSet::from_iter(values).len()
}

/// Whether no value stands twice.
pub fn are_distinct(values: impl IntoIterator<Item: Ord>) -> bool {
    let mut seen = BTreeSet::new();
    values.into_iter().all(|value| seen.insert(value))
}

pub fn pairs<T>(all: &[T]) -> impl Iterator<Item = [&T; 2]> {
    all.iter().enumerate().flat_map(|(at, one)| all[at + 1..].iter().map(move |other| [one, other]))
}
