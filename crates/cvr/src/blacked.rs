//! Cells that a county has blacked out, to keep the votes on the ballots of a rare style secret. Nobody knows what they say.

use saylau_sheets::sheet::{Row, text};
use saylau_tally::message::say;

use super::ballot::Take;
use super::words::says_that_it_hides;

/// What such cells look like in a table.
#[derive(Clone, Copy)]
pub(crate) struct Blacking {
    /// Whether one `X` is neither a mark nor a name in it.
    pub by_one_cross: bool,
}

impl Blacking {
    pub(crate) fn hides(self, cell: &[u8]) -> bool {
        // Every cell of every ballot is asked this.
        if cell.first().is_none_or(u8::is_ascii_digit) {
            return false;
        }
        let cell = text(cell);
        let is_crossed = (self.by_one_cross || cell.len() > 1) && cell.bytes().all(|byte| matches!(byte, b'x' | b'X'));
        is_crossed || cell.chars().all(|sign| matches!(sign, '*' | '#' | '█')) || says_that_it_hides(cell)
    }
}

/// The ballots that have such cells.
#[derive(Default)]
pub(crate) struct Blacked {
    ballots: u64,
    example: String,
}

impl Blacked {
    /// Counts the ballots of a row if it has one in these columns, and says whether it has.
    pub(crate) fn count(&mut self, blacking: Option<Blacking>, (row, times): (&Row, u64), columns: &[usize]) -> bool {
        let hidden = |blacking: Blacking| columns.iter().map(|at| row.cell(*at)).find(|cell| blacking.hides(cell));
        let Some(cell) = blacking.and_then(hidden) else { return false };
        if self.example.is_empty() {
            self.example = text(cell).chars().filter(|sign| !sign.is_control()).take(20).collect();
        }
        self.ballots = self.ballots.saturating_add(times);
        true
    }

    pub(crate) fn tell(self, take: &mut dyn Take) {
        let Self { ballots, example } = self;
        if ballots > 0 {
            take.doubt(say!(
                "{ballots} {ballots|ballot has|ballots have} cells that are blacked out (“{example}”); they count as blank, and the votes in them could change the outcome"
            ));
        }
    }
}
