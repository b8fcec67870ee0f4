//! Why a folder could not be generated.

use std::io;
use std::path::PathBuf;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::count::Overflow;
use saylau_tally::text::{Id, IdError};

/// Why a folder could not be generated. Nothing is left behind.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub(crate) enum GenerateError {
    /// The folder to write exists already.
    Exists(PathBuf),
    /// The name of the folder to write has no last part, such as `..`.
    NoName(PathBuf),
    /// A file or folder could not be written.
    Write {
        /// The file or folder.
        path: PathBuf,
        /// What the operating system says.
        error: io::Error,
    },
    /// A contest has no figures to start from.
    NoResult {
        /// The contest.
        contest: Id,
    },
    /// The result speaks of a constituency or region that the election does not have.
    UnknownPlace {
        /// The contest.
        contest: Id,
        /// The constituency or region.
        place: Id,
    },
    /// A second round follows a contest that the election does not have.
    UnknownFirstRound {
        /// The second round.
        contest: Id,
        /// The contest it follows.
        follows: Id,
    },
    /// There are fewer stations than constituencies.
    TooFewStations {
        /// How many were asked for.
        stations: u64,
        /// How many are needed.
        least: u64,
    },
    /// There are more stations than ballots.
    TooManyStations {
        /// The contest.
        contest: Id,
        /// The constituency.
        place: Id,
        /// The ballots there.
        ballots: u64,
        /// The stations there.
        stations: usize,
    },
    /// The contest has ballots that no ballot file can show.
    NotCounted {
        /// The contest.
        contest: Id,
        /// How many ballots.
        ballots: u64,
    },
    /// An option's identifier reads like an invalid ballot.
    Ambiguous {
        /// The contest.
        contest: Id,
        /// The option.
        option: Id,
    },
    /// A setting that cannot be.
    Setting(String),
    /// The figures are larger than a 64-bit number.
    #[error(transparent)]
    Overflow(#[from] Overflow),
    /// An identifier could not be made.
    #[error(transparent)]
    Id(#[from] IdError),
}

impl ToMessage for GenerateError {
    fn to_message(&self) -> Message {
        match self {
            Self::Exists(path) => msg!("generate-folder-exists", path = path.display()),
            Self::NoName(path) => msg!("invalid-new-folder", path = path.display()),
            Self::Write { path, error } => msg!("generate-write-failed", path = path.display(), error),
            Self::NoResult { contest } => msg!("generate-no-result", contest),
            Self::UnknownPlace { contest, place } => msg!("generate-unknown-place", contest, place),
            Self::UnknownFirstRound { contest, follows } => msg!("generate-unknown-first-round", contest, follows),
            Self::TooFewStations { stations, least } => msg!("too-few-stations", stations, least),
            Self::TooManyStations { contest, place, ballots, stations } => {
                msg!("too-many-stations", contest, ballots, place, stations)
            }
            Self::NotCounted { contest, ballots } => msg!("generate-uncounted-ballots", contest, ballots),
            Self::Ambiguous { contest, option } => msg!("option-looks-invalid", option, contest),
            Self::Setting(error) => error.to_message(),
            Self::Overflow(error) => error.to_message(),
            Self::Id(error) => error.to_message(),
        }
    }
}
