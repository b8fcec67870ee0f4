//! An ordered list whose items can be found by identifier without scanning it.

use std::fmt;
use std::ops::{Deref, DerefMut};
use std::sync::OnceLock;

use serde::{Deserialize, Serialize};

use crate::text::Id;

/// The length up to which a scan is faster than an index.
const MAX_SCANNED: usize = 16;

/// An item of an [`IdList`].
pub trait HasId {
    /// Returns the item's identifier.
    fn id(&self) -> &Id;
}

/// A [`Vec`] with lookup by identifier in logarithmic time. Create one with `into()` or `collect()`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(transparent)]
pub struct IdList<T> {
    items: Vec<T>,
    /// The positions of the items, sorted by identifier. Built by the first lookup and dropped by any mutable access.
    #[serde(skip)]
    index: OnceLock<Box<[usize]>>,
}

impl<T: HasId> IdList<T> {
    /// Returns the position of the first item with the given identifier, if any.
    pub fn position(&self, id: &str) -> Option<usize> {
        let id_at = |position: usize| self.items[position].id().as_str();
        if self.items.len() <= MAX_SCANNED {
            return (0..self.items.len()).find(|position| id_at(*position) == id);
        }
        let index = self.index.get_or_init(|| {
            let mut index: Box<[usize]> = (0..self.items.len()).collect();
            index.sort_by_key(|position| id_at(*position));
            index
        });
        let first = index.partition_point(|position| id_at(*position) < id);
        index.get(first).copied().filter(|position| id_at(*position) == id)
    }

    /// Returns the first item with the given identifier, if any.
    pub fn by_id(&self, id: &Id) -> Option<&T> {
        self.position(id.as_str()).map(|position| &self.items[position])
    }
}

impl<T> Deref for IdList<T> {
    type Target = Vec<T>;

    fn deref(&self) -> &Vec<T> {
        &self.items
    }
}

impl<T> DerefMut for IdList<T> {
    fn deref_mut(&mut self) -> &mut Vec<T> {
        self.index.take();
        &mut self.items
    }
}

impl<T> Default for IdList<T> {
    fn default() -> Self {
        Vec::new().into()
    }
}

impl<T> From<Vec<T>> for IdList<T> {
    fn from(items: Vec<T>) -> Self {
        Self { items, index: OnceLock::new() }
    }
}

impl<T> FromIterator<T> for IdList<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Vec::from_iter(items).into()
    }
}

impl<T> IntoIterator for IdList<T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        self.items.into_iter()
    }
}

impl<'a, T> IntoIterator for &'a IdList<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, T> IntoIterator for &'a mut IdList<T> {
    type Item = &'a mut T;
    type IntoIter = std::slice::IterMut<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

impl<T: PartialEq> PartialEq for IdList<T> {
    fn eq(&self, other: &Self) -> bool {
        self.items == other.items
    }
}

impl<T: Eq> Eq for IdList<T> {}

impl<T: fmt::Debug> fmt::Debug for IdList<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        self.items.fmt(formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl HasId for Id {
        fn id(&self) -> &Id {
            self
        }
    }

    #[test]
    fn lookup_matches_a_scan_after_every_change() {
        let mut list = IdList::default();
        for step in 0..100 {
            // Identifiers repeat, and the first must be found.
            list.insert(step / 2, Id::new((step * 7 % 40).to_string()).unwrap());
            for id in (0..41).map(|id| id.to_string()) {
                assert_eq!(list.position(&id), list.iter().position(|item| item.as_str() == id));
            }
        }
    }
}
