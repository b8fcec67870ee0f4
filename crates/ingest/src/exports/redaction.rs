//! Detects redacted cells, whose votes are unknown. Counties redact ballots of rare styles to keep votes secret.

use saylau_i18n::message::msg;
use saylau_sources::sheet::{Row, text};

use super::ballot::BallotSink;
use super::words::has_redaction_word;

/// The most characters of a redacted cell that the warning quotes.
const EXAMPLE_CHARS: usize = 20;

/// The rule for recognising redacted cells in one table.
#[derive(Clone, Copy)]
pub(crate) struct RedactionRule {
    /// Whether a single `X` means redacted, which it does if the table uses it neither as a mark nor as a name.
    pub single_x: bool,
}

impl RedactionRule {
    /// Whether `cell` is redacted: all `X`s, all masking symbols such as `*`, or a word such as `Redacted`.
    pub(crate) fn is_redacted(self, cell: &[u8]) -> bool {
        // Fast path, as this runs for every cell of every ballot.
        if cell.first().is_none_or(u8::is_ascii_digit) {
            return false;
        }
        let cell = text(cell);
        let is_crossed = (self.single_x || cell.len() > 1) && cell.bytes().all(|byte| matches!(byte, b'x' | b'X'));
        is_crossed || cell.chars().all(|sign| matches!(sign, '*' | '#' | '█')) || has_redaction_word(cell)
    }
}

/// A count of the ballots with redacted cells, and one such cell to quote in the warning.
#[derive(Default)]
pub(crate) struct RedactedBallots {
    ballots: u64,
    example: String,
}

impl RedactedBallots {
    /// Adds the row's `times` ballots to the count if any of `columns` is redacted, and returns whether one is.
    pub(crate) fn count(
        &mut self,
        redaction: Option<RedactionRule>,
        (row, times): (&Row, u64),
        columns: &[usize],
    ) -> bool {
        let hidden =
            |redaction: RedactionRule| columns.iter().map(|at| row.cell(*at)).find(|cell| redaction.is_redacted(cell));
        let Some(cell) = redaction.and_then(hidden) else { return false };
        if self.example.is_empty() {
            self.example = text(cell).chars().filter(|sign| !sign.is_control()).take(EXAMPLE_CHARS).collect();
        }
        self.ballots = self.ballots.saturating_add(times);
        true
    }

    /// Warns the consumer if any ballot had redacted cells.
    pub(crate) fn warn(self, sink: &mut dyn BallotSink) {
        let Self { ballots, example } = self;
        if ballots > 0 {
            sink.doubt(msg!("cvr-redacted-cells", ballots, example));
        }
    }
}
