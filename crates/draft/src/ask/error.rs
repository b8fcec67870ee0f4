//! Why files are not counted.

use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_tally::message::{Message, ToMessage, say};

use crate::ask::{self, Check};

/// The error for a command-line option that cannot be applied.
pub fn refused(option: &str, why: Message) -> DraftError {
    DraftError::ask(Check::UnusableInput, format!("`{option}`"), why, [])
}

/// Why an `election.toml` cannot be drafted.
#[derive(Clone, Debug, PartialEq, Eq, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum DraftError {
    /// Nothing in the files looks like ballots or protocols.
    #[error(
        "nothing here looks like results or ballots; `saylau inspect` shows what the files hold, and --column says where the votes are, as in --column station=1 --column option=5-9; of a workbook with several sheets name one with --sheet"
    )]
    NothingToCount,
    /// The file lists ballots, but not the votes on them.
    #[error("`{0}` lists ballots and holds no votes; name the file of their cast vote records")]
    NoVotes(String),
    /// The rows name candidates, but it is unclear which column holds their votes.
    #[error("`{file}` names those who stand, and nothing says which column holds their votes; name it: {columns}")]
    WhichVotes {
        /// The file.
        file: String,
        /// The suggested option for each possible column.
        columns: String,
    },
    /// Several profiles describe the file.
    #[error("`{file}` has the columns of several profiles; say which one describes it: {profiles}")]
    Profiles {
        /// The file.
        file: String,
        /// The profiles, as they are named on the command line.
        profiles: String,
    },
    /// `--reading` gives a number that was not offered.
    #[error("`--reading {0}`: the question about this file has no such answer; leave the option out to see them")]
    NoReading(usize),
    /// The rows name candidates, but have no vote counts.
    #[error(
        "`{0}` has names and no numbers of votes; percentages cannot be added up, so use a file that has the votes"
    )]
    OnlyShares(String),
    /// A column that does not exist was named.
    #[error(
        "`--column {given}`: there is no column `{column}`; {meant}`saylau inspect` lists them with their positions"
    )]
    NoColumn {
        /// What was given.
        given: String,
        /// The column that does not exist.
        column: String,
        /// A "did you mean" suggestion with a trailing space; empty if no column comes close.
        meant: Message,
    },
    /// A number is the position of one column and the header of another.
    #[error(
        "`--column {given}`: column {position} may be meant, or column {headed}, which is headed so; write {position}-{position} or {headed}-{headed}"
    )]
    TwoColumns {
        /// What was given.
        given: String,
        /// The column with this position.
        position: usize,
        /// The column with this header.
        headed: usize,
    },
    /// A role that does not exist was named.
    #[error("`--column {given}`: expected ROLE=COLUMNS, such as station=1 or option=5-9; {meant}the roles are {roles}")]
    NoRole {
        /// What was given.
        given: String,
        /// A "did you mean" suggestion with a trailing space; empty if no role comes close.
        meant: Message,
        /// The valid roles.
        roles: String,
    },
    /// A contest that is not in the files was named.
    #[error("`--contest {given}`: the files have no such contest; they have {contests}")]
    NoContest {
        /// What was given.
        given: String,
        /// The contests that the files have.
        contests: String,
    },
    /// A contest was named, and the one in the files has no name.
    #[error("`--contest {0}`: the files hold only one vote, and it has no name; leave out --contest")]
    UnnamedContest(String),
    /// A file could not be read again.
    #[error("{0}")]
    File(Message),
    /// An option that applies only to ballots was given for files that are not read as ballots.
    #[error(
        "these files are not read as ballots with one choice a row, which the roles voter, weight, round and rank are for; if they are, name the column of the choice, as in --column choice=4; for a table of results, remove these roles"
    )]
    NoBallots,
    /// Standard input has no name and cannot be read twice.
    #[error("standard input cannot be copied into an election's folder; save it to a file first")]
    StandardInput,
    /// The files leave these questions open.
    #[doc(hidden)]
    #[error("{}", ask::shown(_0))]
    Asked(Vec<ask::Question>),
    /// An option names something that the files do not have.
    #[doc(hidden)]
    #[error("`{option}`: {why} [{}]", ask::Check::UnusableInput.code())]
    Unmet { option: ask::Argument, why: Message },
}

/// The error for a quotation mark that swallows the rest of its row, or the rows below.
pub fn stray_quote(path: &InputPath, line: u64) -> Error {
    let why = say!("a quotation mark is opened here and never closed in this row");
    Error::new(ErrorKind::Syntax, format!("{}:{line}", path.display()), why).help(say!("close it, or take it out"))
}

/// The error for a row with another number of `cells` than its header.
pub fn wrong_length(path: &InputPath, line: u64, cells: usize, expected: usize) -> Error {
    let why = say!("the row has {cells} {cells|cell|cells}, and the header has {expected}");
    Error::new(ErrorKind::Syntax, format!("{}:{line}", path.display()), why).help(say!("Correct the file."))
}

/// Why files were not counted.
#[derive(Debug, ToMessage, thiserror::Error)]
pub enum TallyError {
    /// A file cannot be read, or does not have the format that it seems to have.
    #[error("{0}")]
    File(Box<Error>),
    /// It is unclear how to interpret the files.
    #[error("{0}")]
    Draft(#[from] DraftError),
}

impl From<Error> for TallyError {
    fn from(error: Error) -> Self {
        Self::File(Box::new(error))
    }
}

impl TallyError {
    /// Whether it is a question that an option answers.
    #[doc(hidden)]
    pub fn has_answers(&self) -> bool {
        matches!(self, Self::Draft(error) if error.has_answers())
    }

    /// The same, with these further `answers` if it is a question.
    #[doc(hidden)]
    #[must_use]
    pub fn offering(self, answers: &[super::Answer]) -> Self {
        match self {
            Self::Draft(error) => Self::Draft(error.offering(answers)),
            other @ Self::File(_) => other,
        }
    }
}
