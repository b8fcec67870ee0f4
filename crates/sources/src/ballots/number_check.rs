//! The interface between row counting and the duplicate check for ballot numbers.

use super::error::Error;
use super::view::Cell;

/// The result of checking a ballot number on the fast path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QuickCheck {
    /// Count the row.
    Count,
    /// Skip the row in this pass.
    Skip,
    /// Defer to the slow path. Nothing has been recorded.
    SlowPath,
}

/// The result of checking a ballot number on the slow path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Count the row.
    Count,
    /// Skip the row in this pass.
    Skip,
    /// The number is a duplicate. Contains the input and line of its first occurrence, if known.
    Duplicate(Option<(usize, u64)>),
}

/// A check applied to the ballot number of each otherwise valid row.
pub(super) trait NumberCheck {
    /// Whether this pass records rows that are rejected for other reasons.
    const FIRST_PASS: bool = true;

    /// Whether ballot numbers are checked at all.
    const NUMBERED: bool = true;

    /// Tries to mark a number that is close to the previous one, and returns `true` on success.
    fn try_mark_near(&mut self, contest: usize, cell: Cell) -> bool;

    /// Checks the ballot number in a raw cell. A number that contains a quote is left to the slow path.
    fn quick_check(&mut self, contest: usize, cell: Cell) -> QuickCheck;

    /// Checks a ballot number, which must be non-empty UTF-8.
    fn check(&mut self, contest: usize, number: &[u8], location: Location) -> Verdict;

    /// Flushes the state for the current block.
    fn end_block(&mut self) -> Result<(), Error>;

    /// Flushes any state that remains after the last block.
    fn finish(&mut self) -> Result<(), Error> {
        Ok(())
    }
}

/// The location of a ballot number in the inputs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Location {
    pub input: usize,
    pub block: usize,
    /// The number of line feeds in the block before the ballot number.
    pub lines: u64,
}

/// A no-op check for files without ballot numbers.
pub(super) struct Unnumbered;

impl NumberCheck for Unnumbered {
    const NUMBERED: bool = false;

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "called for every ballot")]
    fn try_mark_near(&mut self, _: usize, _: Cell) -> bool {
        true
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "called for every ballot")]
    fn quick_check(&mut self, _: usize, _: Cell) -> QuickCheck {
        QuickCheck::Count
    }

    fn check(&mut self, _: usize, _: &[u8], _: Location) -> Verdict {
        Verdict::Count
    }

    fn end_block(&mut self) -> Result<(), Error> {
        Ok(())
    }
}
