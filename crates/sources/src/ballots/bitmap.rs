//! Bitmaps for sequential ballot numbers, with one bit per number.
//!
//! A series is identified by a contest, a text prefix and a number of digits, so each number in a series has exactly
//! one spelling. The bitmap of a series is allocated in pages. A page is freed once all its numbers have been seen, so
//! a file with ordered numbers needs almost no memory. Pages that would be too sparse are permanently rejected, and
//! their numbers are hashed instead.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, OnceLock};

use super::view::Cell;
use crate::lock;

/// The number of ballot numbers per page.
pub(super) const PAGE_LEN: u64 = 1 << 16;
/// The number of 64-bit words per page.
const WORDS_PER_PAGE: usize = 1024;
/// The number of pages per chunk. Chunks are allocated on demand.
const PAGES_PER_CHUNK: u64 = 1 << 8;
/// The maximum number of chunks per series. Numbers outside this range of about 17 billion are hashed.
const MAX_CHUNKS: u64 = 1 << 10;

/// The maximum length of the prefix, and the maximum number of digits.
const MAX_PART_LEN: usize = 16;

/// The size of a page's bitmap in bytes.
pub(super) const PAGE_BYTES: u64 = PAGE_LEN / 8;

pub(super) type Bits = [u64; WORDS_PER_PAGE];

/// The numbers seen in one page.
#[derive(Default)]
struct Page {
    state: PageState,
    /// The numbers seen more than once.
    duplicates: Option<Box<Bits>>,
}

#[derive(Default)]
enum PageState {
    #[default]
    Empty,
    Partial {
        bits: Box<Bits>,
        count: u64,
    },
    Full,
    Rejected,
}

impl Page {
    fn mark_batch(&mut self, numbers: &[u16], budget: &Budget) -> bool {
        let Some((first, others)) = numbers.split_first() else { return true };
        let word = |number: &u16| (usize::from(number / 64), 1_u64 << (number % 64));
        let (at, bit) = word(first);
        if !self.mark(at, bit, 0, budget) {
            return false;
        }
        // The page is rarely in this core's cache.
        if let PageState::Partial { bits, .. } = &self.state {
            for (at, _) in others.iter().map(word) {
                crate::ballots::scanner::prefetch(&bits[..], at);
            }
        }
        // If the page accepted the first number, it accepts the rest.
        for (at, bit) in others.iter().map(word) {
            match &mut self.state {
                PageState::Partial { bits, count } if bits[at] & bit == 0 && *count < PAGE_LEN - 1 => {
                    bits[at] |= bit;
                    *count += 1;
                }
                _ => drop(self.mark(at, bit, 0, budget)),
            }
        }
        true
    }

    fn mark(&mut self, at: usize, seen: u64, duplicates: u64, budget: &Budget) -> bool {
        if matches!(self.state, PageState::Empty) {
            self.state = if budget.try_reserve() {
                PageState::Partial { bits: Box::new([0; WORDS_PER_PAGE]), count: 0 }
            } else {
                PageState::Rejected
            };
        }
        let mut new_duplicates = duplicates;
        match &mut self.state {
            PageState::Partial { bits, count } => {
                new_duplicates |= bits[at] & seen;
                *count += u64::from((seen & !bits[at]).count_ones());
                bits[at] |= seen;
                if *count == PAGE_LEN {
                    self.state = PageState::Full;
                    budget.release();
                }
            }
            PageState::Full => new_duplicates |= seen,
            PageState::Rejected | PageState::Empty => return false,
        }
        if new_duplicates != 0 {
            self.duplicates.get_or_insert_with(|| Box::new([0; WORDS_PER_PAGE]))[at] |= new_duplicates;
        }
        true
    }
}

/// A limit on the number of allocated pages.
pub(super) struct Budget {
    pages: AtomicU64,
    rows: AtomicU64,
    max_pages: u64,
}

impl Budget {
    /// Creates a budget that allows at most `bytes` bytes of pages.
    pub(super) fn new(bytes: usize) -> Self {
        Self { pages: AtomicU64::new(0), rows: AtomicU64::new(0), max_pages: bytes as u64 / PAGE_BYTES }
    }

    /// Records that `rows` more numbers have been seen.
    pub(super) fn add_rows(&self, rows: u64) {
        self.rows.fetch_add(rows, Ordering::Relaxed);
    }

    /// Reserves a page. Returns `false` if the budget is exhausted or there are too many pages for the numbers seen so
    /// far.
    fn try_reserve(&self) -> bool {
        let pages = self.pages.fetch_add(1, Ordering::Relaxed);
        let fits = pages < self.max_pages && pages < 512 + self.rows.load(Ordering::Relaxed) / 4096;
        if !fits {
            self.release();
        }
        fits
    }

    fn release(&self) {
        self.pages.fetch_sub(1, Ordering::Relaxed);
    }
}

/// The bitmap of one series.
pub(super) struct Series {
    pub contest: usize,
    pub prefix: Vec<u8>,
    pub digits: usize,
    first_chunk: u64,
    chunks: Vec<OnceLock<Vec<Mutex<Page>>>>,
}

impl Series {
    /// Creates a series whose range is centred on `parsed`.
    pub(super) fn new(contest: usize, parsed: &ParsedNumber) -> Self {
        let first_chunk = (parsed.number / PAGE_LEN / PAGES_PER_CHUNK).saturating_sub(MAX_CHUNKS / 2);
        let chunks = (0..MAX_CHUNKS).map(|_| OnceLock::new()).collect();
        Self { contest, prefix: parsed.prefix.to_vec(), digits: parsed.digits, first_chunk, chunks }
    }

    /// Returns `true` if the number has the contest, prefix and digit count of this series.
    pub(super) fn matches(&self, contest: usize, parsed: &ParsedNumber) -> bool {
        self.contest == contest && self.digits == parsed.digits && self.prefix == parsed.prefix
    }

    /// Marks the numbers of one 64-bit word, given as masks of those seen and those seen more than once. Returns
    /// `false` if they must be hashed instead.
    pub(super) fn mark(&self, word: u64, seen: u64, duplicates: u64, budget: &Budget) -> bool {
        let Some(page) = self.page(word / WORDS_PER_PAGE as u64, true) else { return false };
        #[expect(clippy::cast_possible_truncation, reason = "below 1024")]
        let at = (word % WORDS_PER_PAGE as u64) as usize;
        lock(page).mark(at, seen, duplicates, budget)
    }

    /// Marks numbers given as offsets within `page`. Returns `false` if they must be hashed instead.
    pub(super) fn mark_batch(&self, page: u64, numbers: &[u16], budget: &Budget) -> bool {
        self.page(page, true).is_some_and(|page| lock(page).mark_batch(numbers, budget))
    }

    /// Returns `true` if `number` was seen more than once.
    pub(super) fn is_duplicate(&self, number: u64) -> bool {
        let Some(page) = self.page(number / PAGE_LEN, false) else { return false };
        let page = lock(page);
        let word = (number / 64 % WORDS_PER_PAGE as u64) as usize;
        page.duplicates.as_ref().is_some_and(|bits| bits[word] & (1 << (number % 64)) != 0)
    }

    /// Returns `true` if any number was seen more than once.
    pub(super) fn has_duplicates(&self) -> bool {
        let mut pages = self.chunks.iter().filter_map(OnceLock::get).flatten();
        pages.any(|page| lock(page).duplicates.is_some())
    }

    /// Returns `true` if a number is in both series.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let is_shared = |page: u64| {
            let Some((own, other)) = self.page(page, false).zip(other.page(page, false)) else { return false };
            match (&lock(own).state, &lock(other).state) {
                (PageState::Empty, _) | (_, PageState::Empty) => false,
                (PageState::Partial { bits, .. }, PageState::Partial { bits: others, .. }) => {
                    bits.iter().zip(others.iter()).any(|(own, other)| own & other != 0)
                }
                _ => true,
            }
        };
        let first = self.first_chunk * PAGES_PER_CHUNK;
        (self.contest, self.digits, &self.prefix) == (other.contest, other.digits, &other.prefix)
            && (first..first + MAX_CHUNKS * PAGES_PER_CHUNK).any(is_shared)
    }

    fn page(&self, page: u64, create: bool) -> Option<&Mutex<Page>> {
        let chunk = usize::try_from((page / PAGES_PER_CHUNK).checked_sub(self.first_chunk)?).ok()?;
        let chunk = self.chunks.get(chunk)?;
        let pages = if create {
            chunk.get_or_init(|| (0..PAGES_PER_CHUNK).map(|_| Mutex::default()).collect())
        } else {
            chunk.get()?
        };
        pages.get(usize::try_from(page % PAGES_PER_CHUNK).ok()?)
    }
}

/// A ballot number split into a text prefix and trailing digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ParsedNumber<'t> {
    pub prefix: &'t [u8],
    pub digits: usize,
    pub number: u64,
}

impl<'t> ParsedNumber<'t> {
    /// The maximum length in bytes of a number that belongs to a series.
    pub(super) const MAX_LEN: usize = 2 * MAX_PART_LEN;

    /// Parses a ballot number. Returns `None` if it does not end in a digit or is too long.
    pub(super) fn parse(text: &'t [u8]) -> Option<Self> {
        let digits = text.iter().rev().take_while(|byte| byte.is_ascii_digit()).count();
        let (prefix, numerals) = text.split_at(text.len() - digits);
        if digits == 0 || digits > MAX_PART_LEN || prefix.len() > MAX_PART_LEN {
            return None;
        }
        let number = numerals.iter().fold(0, |number, digit| number * 10 + u64::from(digit - b'0'));
        Some(Self { prefix, digits, number })
    }
}

/// Parses the last `digits` bytes of a cell (at most 16) as a decimal number. Returns `None` if any is not a digit.
#[inline(always)]
pub(super) fn parse_trailing_digits(cell: Cell, digits: usize) -> Option<u64> {
    let (high, low) = cell.tail();
    let (low_digits, high_digits) = (digits.min(8), digits.saturating_sub(8));
    let low = parse_eight_digits(low, low_digits)?;
    if high_digits == 0 {
        return Some(low);
    }
    Some(parse_eight_digits(high, high_digits)? * 100_000_000 + low)
}

/// Parses the last two bytes of a cell. Returns `None` unless both are digits.
#[inline(always)]
pub(super) fn parse_two_digits(cell: Cell) -> Option<u64> {
    let values = cell.tail().1 >> 48 ^ 0x3030;
    let digits = (values.wrapping_add(0x7676) | values) & 0x8080 == 0;
    digits.then_some((values & 0xff) * 10 + (values >> 8))
}

/// Parses the last `digits` (1 to 8) of eight bytes as a decimal number.
#[inline(always)]
fn parse_eight_digits(bytes: u64, digits: usize) -> Option<u64> {
    let values = (bytes ^ 0x3030_3030_3030_3030) & (u64::MAX << (64 - 8 * digits));
    if (values.wrapping_add(0x7676_7676_7676_7676) | values) & 0x8080_8080_8080_8080 != 0 {
        return None;
    }
    let pairs = values.wrapping_mul(2561) >> 8;
    let high = (pairs & 0x0000_00ff_0000_00ff).wrapping_mul(0x000f_4240_0000_0064);
    let low = ((pairs >> 16) & 0x0000_00ff_0000_00ff).wrapping_mul(0x0000_2710_0000_0001);
    Some(high.wrapping_add(low) >> 32)
}

#[cfg(test)]
mod tests {
    use super::super::view::with_cell;
    use super::*;

    #[test]
    fn parses_two_digits_only() {
        for first in 0..=255_u8 {
            for second in [b'/', b'0', b'4', b'9', b':', b' ', 0, 0xb0, 0xff, b'"'] {
                for (first, second) in [(first, second), (second, first)] {
                    let expected = (first.is_ascii_digit() && second.is_ascii_digit())
                        .then(|| u64::from(first - b'0') * 10 + u64::from(second - b'0'));
                    assert_eq!(with_cell(&[b'7', first, second], parse_two_digits), expected);
                }
            }
        }
    }

    #[test]
    fn parses_digits_of_every_length() {
        for digits in 1..=16 {
            let text = "9081726354453627";
            let number = format!("x{}", &text[..digits]);
            let parse = |text: &[u8]| with_cell(text, |cell| parse_trailing_digits(cell, digits));
            assert_eq!(parse(number.as_bytes()), text[..digits].parse().ok(), "{digits}");
            for at in 0..digits {
                for non_digit in [b'/', b':', b' ', 0, 0xb0, 0xff] {
                    let mut bytes = number.clone().into_bytes();
                    bytes[1 + at] = non_digit;
                    assert_eq!(parse(&bytes), None, "{digits} {at} {non_digit}");
                }
            }
        }
    }

    #[test]
    fn full_page_still_detects_duplicates() {
        let budget = Budget::new(1 << 20);
        let series = Series::new(0, &ParsedNumber { prefix: b"", digits: 8, number: 0 });
        for word in 0..1024 {
            assert!(series.mark(word, u64::MAX, 0, &budget));
        }
        assert_eq!(budget.pages.load(Ordering::Relaxed), 0);
        assert!(!series.has_duplicates());
        assert!(series.mark(7, 2, 0, &budget));
        assert!(series.is_duplicate(7 * 64 + 1) && !series.is_duplicate(7 * 64));
    }

    #[test]
    fn rejects_sparse_pages_over_budget() {
        let budget = Budget::new(1 << 30);
        let series = Series::new(0, &ParsedNumber { prefix: b"", digits: 10, number: 0 });
        let accepted = (0..10_000_u64).filter(|page| series.mark(page * 1024, 1, 0, &budget)).count();
        assert_eq!(accepted, 512);
    }
}
