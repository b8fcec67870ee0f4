//! A vector of integers that uses only as many bytes for each as the largest needs.

use std::sync::Arc;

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
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns `true` if there are no integers.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the integer at `index`, which must be less than the length.
    #[inline]
    pub fn at(&self, index: usize) -> u64 {
        let offset = index.wrapping_mul(self.stride).wrapping_add(self.start);
        self.bytes[offset..].first_chunk().map_or(0, |word| u64::from_le_bytes(*word)) & self.mask
    }

    /// Like [`Self::at`], for integers that were indices or lengths.
    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "the integer was a `usize`")]
    pub fn index_at(&self, index: usize) -> usize {
        self.at(index) as usize
    }

    /// Returns the integer at `index`, if there is one.
    pub fn get(&self, index: usize) -> Option<u64> {
        (index < self.len).then(|| self.at(index))
    }

    /// Returns an iterator over the integers.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = u64> {
        (0..self.len).map(|index| self.at(index))
    }

    /// Returns how many integers are less than `limit`. They must be sorted.
    pub fn count_below(&self, limit: u64) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            (low, high) = if self.at(middle) < limit { (middle + 1, high) } else { (low, middle) };
        }
        low
    }

    /// Returns the vector without its first `count` integers.
    #[must_use]
    pub fn skip(&self, count: usize) -> Self {
        Self { start: self.start + count * self.stride, len: self.len - count, ..self.clone() }
    }

    /// Appends `values`.
    pub fn extend_from_slice(&mut self, values: &[u64]) {
        let Some(&first) = values.first() else { return };
        if self.stride == 0 && self.get(0).is_none_or(|own| own == first) && values.iter().all(|value| *value == first)
        {
            *self = Self::repeat(first, self.len + values.len());
            return;
        }
        let bits = values.iter().copied().chain(self.get(0)).fold(1, |bits, value| bits | value);
        let stride = bits.ilog2() as usize / 8 + 1;
        if stride > self.stride {
            let mask = u64::MAX >> (8 * (WORD - stride));
            let narrow = std::mem::replace(self, Self { stride, mask, ..Self::default() });
            self.write(narrow.len, narrow.iter());
        }
        self.write(values.len(), values.iter().copied());
    }

    /// Appends `count` values that fit.
    fn write(&mut self, count: usize, values: impl Iterator<Item = u64>) {
        let (bytes, stride) = (Arc::make_mut(&mut self.bytes), self.stride);
        let mut offset = self.start + self.len * stride;
        bytes.resize(offset + count * stride + WORD, 0);
        for value in values {
            bytes[offset..][..WORD].copy_from_slice(&value.to_le_bytes());
            offset += stride;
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

    #[test]
    fn searches_sorted_values() {
        let ints: Ints = (0..10_000).map(|value| value / 2 * 3).collect();
        assert_eq!([0, 1, 3, 4, u64::MAX].map(|limit| ints.count_below(limit)), [0, 2, 2, 4, 10_000]);
        assert_eq!((ints.get(9999), ints.get(10_000)), (Some(14_997), None));
    }
}
