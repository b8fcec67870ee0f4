//! Iterator helpers shared by the Saylau crates.

/// Returns the item of an iterator that has exactly one.
pub fn single<T>(items: impl IntoIterator<Item = T>) -> Option<T> {
    let mut items = items.into_iter();
    let first = items.next()?;
    items.next().is_none().then_some(first)
}
