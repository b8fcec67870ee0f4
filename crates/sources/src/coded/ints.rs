//! A vector of integers that uses only as many bytes for each as the largest needs.

use std::ops::{BitAnd, BitOr, Range};
use std::sync::Arc;

use crate::ballots::prefetch;

/// Every integer is loaded and stored as a whole word, so this many bytes follow the last.
const WORD: usize = size_of::<u64>();

/// A compact vector of integers. Clones share their memory.
#[derive(Clone)]
pub struct Ints {
    bytes: Arc<Vec<u8>>,
    /// The offset of the first integer in `bytes`.
    start: usize,
    /// The bytes from one integer to the next; 0 if all are equal.
    stride: usize,
    mask: u64,
    len: usize,
}

impl Default for Ints {
    fn default() -> Self {
        Self::repeat(0, 0)
    }
}

impl Ints {
    /// Creates a vector with `len` copies of `value`.
    pub fn repeat(value: u64, len: usize) -> Self {
        Self { bytes: Arc::new(value.to_le_bytes().into()), start: 0, stride: 0, mask: u64::MAX, len }
    }

    /// Returns the number of integers.
    #[inline]
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns `true` if there are no integers.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the integer at `index`, which must be less than the length.
    #[inline]
    pub fn at(&self, index: usize) -> u64 {
        let offset = index.wrapping_mul(self.stride).wrapping_add(self.start);
        self.word(offset) & self.mask
    }

    #[inline]
    fn word(&self, offset: usize) -> u64 {
        let word = self.bytes.get(offset..offset.wrapping_add(WORD)).and_then(<[u8]>::first_chunk);
        u64::from_le_bytes(*word.expect("the index is less than the length"))
    }

    /// Returns the first index of a non-empty `range` whose integer differs from the one before, or else its end.
    #[inline]
    pub fn run_end(&self, Range { start, end }: Range<usize>) -> usize {
        if self.stride == 0 || start + 1 == end {
            return end;
        } else if self.at(start) != self.at(start + 1) {
            return start + 1;
        }
        // Within a run, each byte equals the one that is a stride further on.
        let (first, length) = (self.start + start * self.stride, (end - 1 - start) * self.stride);
        let mut equal = 0;
        while equal < length {
            let differing = self.word(first + equal) ^ self.word(first + equal + self.stride);
            equal += differing.trailing_zeros() as usize / 8;
            if differing != 0 {
                break;
            }
        }
        if equal < length { start + 1 + equal / self.stride } else { end }
    }

    /// Like [`Self::at`], for integers that were indices or lengths.
    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "the integer was a `usize`")]
    pub fn index_at(&self, index: usize) -> usize {
        self.at(index) as usize
    }

    /// Returns the integer at `index`, if there is one.
    #[inline]
    pub fn get(&self, index: usize) -> Option<u64> {
        (index < self.len).then(|| self.at(index))
    }

    /// Returns an iterator over the integers.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = u64> {
        (0..self.len).map(|index| self.at(index))
    }

    /// Starts to load the integer at `index` into the processor's cache.
    #[inline]
    pub(super) fn prefetch(&self, index: usize) {
        prefetch(&self.bytes, index.wrapping_mul(self.stride).wrapping_add(self.start));
    }

    /// Returns the vector without its first `count` integers.
    #[must_use]
    pub fn skip(&self, count: usize) -> Self {
        Self { start: self.start + count * self.stride, len: self.len - count, ..self.clone() }
    }

    /// Appends `values`.
    pub fn extend_from_slice<T: Copy + Into<u64> + BitOr<Output = T> + BitAnd<Output = T>>(&mut self, values: &[T]) {
        let Some(&first) = values.first() else { return };
        let (any, all) = values.iter().fold((first, first), |(any, all), value| (any | *value, all & *value));
        let (first, any) = (first.into(), any.into());
        if self.stride == 0 && self.get(0).is_none_or(|own| own == first) && any == all.into() {
            *self = Self::repeat(first, self.len + values.len());
            return;
        }
        let bytes = (any | self.get(0).unwrap_or(0) | 1).ilog2() as usize / 8 + 1;
        let stride = if bytes > 4 { WORD } else { bytes };
        if stride > self.stride {
            let mask = u64::MAX >> (8 * (WORD - stride));
            let narrow = std::mem::replace(self, Self { stride, mask, ..Self::default() });
            self.write(narrow.len, narrow.iter());
        }
        self.write(values.len(), values.iter().map(|value| (*value).into()));
    }

    /// Appends `count` values that fit.
    fn write(&mut self, count: usize, values: impl Iterator<Item = u64>) {
        fn store<const STRIDE: usize>(bytes: &mut [u8], values: impl Iterator<Item = u64>) {
            for (slot, value) in bytes.as_chunks_mut::<STRIDE>().0.iter_mut().zip(values) {
                slot.copy_from_slice(&value.to_le_bytes()[..STRIDE]);
            }
        }

        let (bytes, offset) = (Arc::make_mut(&mut self.bytes), self.start + self.len * self.stride);
        bytes.resize(offset + count * self.stride + WORD, 0);
        let bytes = &mut bytes[offset..];
        match self.stride {
            1 => store::<1>(bytes, values),
            2 => store::<2>(bytes, values),
            3 => store::<3>(bytes, values),
            4 => store::<4>(bytes, values),
            _ => store::<WORD>(bytes, values),
        }
        self.len += count;
    }
}

impl FromIterator<u64> for Ints {
    fn from_iter<I: IntoIterator<Item = u64>>(values: I) -> Self {
        const BATCH_SIZE: usize = 4096;
        let (mut ints, mut values, mut batch) = (Self::default(), values.into_iter(), Vec::new());
        loop {
            batch.clear();
            batch.extend(values.by_ref().take(BATCH_SIZE));
            ints.extend_from_slice(&batch);
            if batch.len() < BATCH_SIZE {
                return ints;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_end_where_the_integers_change() {
        for scale in [0, 1, 300, 70_000, 1 << 24, 1 << 40] {
            let values: Vec<u64> = (0..60_u64).map(|index| index.isqrt() % 3 * scale).collect();
            let ints = Ints::from_iter(values.clone()).skip(2);
            for (start, end) in (1..=58).flat_map(|end| (0..end).map(move |start| (start, end))) {
                let expected = (start..end).find(|at| values[at + 2] != values[start + 2]).unwrap_or(end);
                assert_eq!(ints.run_end(start..end), expected, "{scale}: {start}..{end}");
            }
        }
    }

    #[test]
    fn keeps_values_while_widening() {
        let batches: [&[u64]; 7] = [&[300, 300], &[300], &[], &[0, 1], &[1 << 16], &[7], &[u64::MAX, 2]];
        let (mut ints, mut expected) = (Ints::default(), Vec::new());
        for batch in batches {
            let before = ints.clone();
            ints.extend_from_slice(batch);
            assert!(before.iter().eq(expected.iter().copied()));
            expected.extend_from_slice(batch);
            assert!(ints.iter().eq(expected.iter().copied()));
            assert!(ints.skip(2).iter().eq(expected[2..].iter().copied()));
        }
    }
}
