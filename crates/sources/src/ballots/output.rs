//! The output of a count.

use saylau_tally::finding::Code;
use std::collections::BTreeMap;

/// The result of a count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tallied {
    /// The station names, in plan order or, if discovered from the input, sorted bytewise.
    pub stations: Vec<String>,
    /// One tally for each contest of the plan.
    pub contests: Vec<ContestTally>,
    /// One entry for each input, in the order given.
    pub sources: Vec<SourceFigures>,
    /// The rejected rows, sorted by input and position. Only the earliest are kept if
    /// [`super::Settings::set_aside_limit`] is exceeded.
    pub set_aside: Vec<SetAsideRow>,
    /// The number of rejected rows for each [`Reason::code`]. These counts are complete regardless of the limit.
    pub set_aside_by_code: BTreeMap<&'static str, u64>,
}

/// The counts of one contest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContestTally {
    /// One entry for each station in [`Tallied::stations`]. An entry is `None` if the station does not take part in the
    /// contest or, for discovered stations, has no counted ballots in it.
    pub stations: Vec<Option<StationTally>>,
}

/// The ballots of one station in one contest. Every counted row contributes to exactly one count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StationTally {
    /// The index of the ballot paper in the contest's plan.
    pub ballot: usize,
    /// The number of votes for each option.
    pub votes: Vec<u64>,
    /// Ballots with no mark.
    pub blank: u64,
    /// Ballots that are invalid but neither blank nor overvoted.
    pub invalid: u64,
    /// Ballots with too many marks.
    pub overvoted: u64,
}

/// The statistics of one input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceFigures {
    /// The name of the input.
    pub name: String,
    /// The SHA-256 digest in lower-case hexadecimal, if requested.
    pub sha256: Option<String>,
    /// The length in bytes.
    pub bytes: u64,
    /// The number of data rows read, excluding headers.
    pub rows_read: u64,
    /// The number of rows counted.
    pub rows_counted: u64,
    /// The number of rows rejected. Always equal to `rows_read - rows_counted`.
    pub rows_set_aside: u64,
}

/// A row that was read but not counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetAsideRow {
    /// The index of the input.
    pub input: usize,
    /// The 1-based line of the offending cell, or of the start of the row. Only line feeds start a new line.
    pub line: u64,
    /// The 1-based column in characters of the offending cell, if any. UTF-8 continuation bytes are not counted.
    pub column: Option<u64>,
    /// The reason for the rejection.
    pub reason: Reason,
    /// The raw row without its line ending. Invalid UTF-8 is replaced, and the text is truncated to [`ROW_TEXT_LIMIT`].
    pub row: String,
}

/// The maximum length in bytes of the stored text of a row.
pub const ROW_TEXT_LIMIT: usize = 64 * 1024;

/// The reason why a row was set aside. If several apply, the first in this order is reported.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// A quoted cell is not closed before the end of the file.
    QuoteUnclosed,
    /// The row has an unexpected number of cells, or too few for the configured columns.
    RowLength {
        /// The actual number of cells.
        cells: usize,
        /// The expected number of cells.
        expected: usize,
    },
    /// A required cell is empty.
    CellEmpty {
        /// The zero-based column index.
        column: usize,
    },
    /// A required cell is not valid UTF-8.
    NotUtf8 {
        /// The zero-based column index.
        column: usize,
    },
    /// The station is not in the register or, if there is no register, its name contains a control character.
    StationUnknown {
        /// The station name as written in the row.
        station: String,
    },
    /// The contest is not in the plan, or the station does not take part in it.
    ContestUnknown {
        /// The name of the contest.
        contest: String,
    },
    /// The choice is on another ballot paper of the contest, but not on this station's.
    OptionNotOnBallot {
        /// The choice as written in the row.
        option: String,
        /// The constituency whose paper the station uses.
        constituency: String,
    },
    /// The choice is neither on any ballot paper of the contest nor one of the [`Marks`](crate::ballots::Marks).
    ChoiceUnknown {
        /// The choice as written in the row.
        choice: String,
    },
    /// An earlier row with the same number in the same contest was counted.
    BallotRepeated {
        /// The ballot number.
        ballot: String,
        /// The input and line of the earlier row. Only recorded for the first million duplicated numbers.
        first: Option<(usize, u64)>,
    },
}

impl Reason {
    /// Returns the finding code as a string.
    pub fn code(&self) -> &'static str {
        self.finding().name()
    }

    /// Returns the finding code for this reason.
    pub fn finding(&self) -> Code {
        match self {
            Self::QuoteUnclosed => Code::QuoteUnclosed,
            Self::RowLength { .. } => Code::RowLength,
            Self::CellEmpty { .. } => Code::CellEmpty,
            Self::NotUtf8 { .. } => Code::RowNotUtf8,
            Self::StationUnknown { .. } => Code::StationUnknown,
            Self::ContestUnknown { .. } => Code::ContestUnknown,
            Self::OptionNotOnBallot { .. } => Code::OptionNotOnBallot,
            Self::ChoiceUnknown { .. } => Code::ChoiceUnknown,
            Self::BallotRepeated { .. } => Code::BallotRepeated,
        }
    }
}
