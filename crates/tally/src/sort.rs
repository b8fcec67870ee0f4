//! Stable sorts that share their code.
//!
//! The standard library's sort is compiled anew for each element type and closure, at about 6 KB each. These methods
//! sort indices through one instance instead, at the cost of a dynamic call for each comparison.

use std::cmp::Ordering;

/// Sorts slices outside the hot loops.
pub trait CompactSort<T> {
    /// Sorts like [`slice::sort_by`].
    fn compact_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts like [`slice::sort_by_key`].
    fn compact_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.compact_sort_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order = sorted_indices(self.len(), &mut |left, right| compare(&self[left], &self[right]));
        permute(order, &mut |left, right| self.swap(left, right));
    }
}

#[inline(never)]
fn sorted_indices(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|&left, &right| compare(left, right));
    order
}

/// Moves the element at `order[i]` to `i`, for every `i`, by following each cycle once.
#[inline(never)]
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut at = start;
        loop {
            let next = std::mem::replace(&mut order[at], at);
            if next == start {
                break;
            }
            swap(at, next);
            at = next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_the_standard_sort() {
        // Every sequence of up to six keys from 0 to 3, with positions to show stability.
        for len in 0..=6 {
            for digits in 0..4_usize.pow(len) {
                let mut items: Vec<_> = (0..len).map(|at| (digits / 4_usize.pow(at) % 4, at)).collect();
                let mut expected = items.clone();
                expected.sort_by_key(|item| item.0);
                items.compact_sort_by_key(|item| item.0);
                assert_eq!(items, expected);
            }
        }
    }
}
