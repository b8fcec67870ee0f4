//! The error type of the generator.

use std::io;
use std::path::PathBuf;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::count::Overflow;
use saylau_tally::text::{Id, IdError};

/// An error generating a rehearsal.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub(crate) enum GenerateError {
    /// The output folder already exists.
    Exists(PathBuf),
    /// A file or folder could not be written.
    Write { path: PathBuf, error: io::Error },
    /// A contest has no result to reproduce.
    NoResult { contest: Id },
    /// The result refers to a constituency or region that the election does not have.
    UnknownPlace { contest: Id, place: Id },
    /// A second round follows a contest that the election does not have.
    UnknownFirstRound { contest: Id, follows: Id },
    /// There are fewer stations than constituencies.
    TooFewStations { stations: u64, least: u64 },
    /// There are more stations than ballots.
    TooManyStations { contest: Id, place: Id, ballots: u64, stations: usize },
    /// The contest has valid but uncounted ballots, which a ballot file cannot represent.
    NotCounted { contest: Id, ballots: u64 },
    /// An option's identifier could be mistaken for the mark of an invalid ballot.
    Ambiguous { contest: Id, option: Id },
    /// The settings contradict each other.
    Setting(String),
    /// A figure does not fit in a `u64`.
    #[error(transparent)]
    Overflow(#[from] Overflow),
    /// A generated identifier is invalid.
    #[error(transparent)]
    Id(#[from] IdError),
}

impl ToMessage for GenerateError {
    fn to_message(&self) -> Message {
        match self {
            Self::Exists(path) => msg!("generate-folder-exists", path = path.display()),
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
