//! Buffers unordered ballot numbers by bitmap page.
//!
//! A page that is accessed one number at a time is rarely in cache, and may be locked by another thread. Each thread
//! therefore buffers the numbers of each page and marks them in batches.

use super::bitmap::PAGE_LEN;

/// The capacity of a batch.
const BATCH_SIZE: usize = 128;

/// The number of pages that can be buffered. Numbers in higher pages are marked one at a time.
const MAX_PAGES: u64 = 1 << 16;

/// A batch of numbers from one page.
#[derive(Clone, Copy)]
pub(super) struct Batch {
    pub page: u64,
    offsets: [u16; BATCH_SIZE],
    count: usize,
}

impl Batch {
    /// Returns the offset of each number within the page.
    pub(super) fn offsets(&self) -> &[u16] {
        self.offsets.get(..self.count).unwrap_or_default()
    }
}

/// The numbers buffered by one thread.
#[derive(Default)]
pub(super) struct PageBuffers {
    /// The non-empty batches, in order of creation.
    batches: Vec<Batch>,
    /// For each page, the index of its batch in `batches`, or [`NO_BATCH`].
    batch_indices: Vec<u32>,
}

/// The sentinel index of a page without a batch.
const NO_BATCH: u32 = u32::MAX;

impl PageBuffers {
    /// Buffers a number, and returns a batch if one is ready to be marked.
    #[inline(always)]
    #[expect(clippy::cast_possible_truncation, reason = "offsets within a page fit in 16 bits")]
    pub(super) fn push(&mut self, number: u64) -> Option<Batch> {
        let (page, offset) = (number / PAGE_LEN, (number % PAGE_LEN) as u16);
        let at = self.batch_indices.get(page as usize).map_or(NO_BATCH, |at| *at);
        let Some(batch) = self.batches.get_mut(at as usize) else { return self.start_batch(page, offset) };
        if let Some(free) = batch.offsets.get_mut(batch.count) {
            *free = offset;
            batch.count += 1;
        }
        if batch.count < BATCH_SIZE {
            return None;
        }
        // Keep one number so that the page's batch stays non-empty.
        let full = Batch { count: BATCH_SIZE - 1, ..*batch };
        (batch.offsets[0], batch.count) = (offset, 1);
        Some(full)
    }

    /// Starts a batch with the first number of a page.
    #[inline(never)]
    #[expect(clippy::cast_possible_truncation, reason = "below the number of pages")]
    fn start_batch(&mut self, page: u64, offset: u16) -> Option<Batch> {
        let mut first = Batch { page, offsets: [0; BATCH_SIZE], count: 1 };
        first.offsets[0] = offset;
        if page >= MAX_PAGES {
            return Some(first);
        }
        let at = page as usize;
        if at >= self.batch_indices.len() {
            self.batch_indices.resize(at + 1, NO_BATCH);
        }
        self.batch_indices[at] = self.batches.len() as u32;
        self.batches.push(first);
        None
    }

    /// Removes and returns any remaining batch.
    pub(super) fn pop(&mut self) -> Option<Batch> {
        let batch = self.batches.pop()?;
        if let Some(at) = usize::try_from(batch.page).ok().and_then(|page| self.batch_indices.get_mut(page)) {
            *at = NO_BATCH;
        }
        Some(batch)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn returns_every_number_once() {
        let mut page_buffers = PageBuffers::default();
        let numbers: Vec<u64> =
            (0..5000).map(|at| at * 7919 % (3 * PAGE_LEN) + at / 4999 * PAGE_LEN * MAX_PAGES).collect();
        let mut returned: Vec<u64> = Vec::new();
        let mut collect_batch = |batch: Batch| {
            returned.extend(batch.offsets().iter().map(|offset| batch.page * PAGE_LEN + u64::from(*offset)));
        };
        for number in &numbers {
            page_buffers.push(*number).into_iter().for_each(&mut collect_batch);
        }
        while let Some(batch) = page_buffers.pop() {
            collect_batch(batch);
        }
        returned.sort_unstable();
        let mut expected = numbers;
        expected.sort_unstable();
        assert_eq!(returned, expected);
    }
}
