//! Turns files and options into an `election.toml`, or into questions.

mod choices;
pub mod files;
mod profiles;
mod question;
mod reading;
mod request;
mod role;
mod table;
pub mod words;

use std::sync::Arc;

use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;

pub use self::choices::{DraftChoices, DraftKind, DraftRule};
pub use self::profiles::Profile;
pub use self::question::{Answer, Argument, ImportError, Question, joined};
pub use self::reading::{ColumnReading, Reading, RowReading, Shape, TableReading};
pub use self::request::{ByProfile, Candidate, ReadOptions, Request, RowFilter};
pub use self::role::Role;
pub use self::table::{SideTable, side_table};
use crate::grouped::{Digests, DraftHints, Grouped};
use crate::{Loaded, Options};

/// A drafted election with its count.
pub struct Imported {
    /// The text of `election.toml`. If the day is [open](Open::Date), it has no `date`.
    pub toml: String,
    /// Each input file with its name in the election folder.
    pub files: Vec<(InputPath, String)>,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
    /// The count. While a setting is open, it uses a stand-in and elects nobody.
    pub count: Result<Loaded, Error>,
    /// How the files were read.
    pub reading: Reading,
    /// Whether every ballot paper was given, or `None` if the files hold no ballots.
    pub is_closed: Option<bool>,
    /// Whether there is a runoff whose day was not given.
    pub lacks_second_date: bool,
    /// The number of decimal places of the weights, if ballots are weighted.
    pub weight_decimals: Option<u8>,
    /// What was read, so that an amended `election.toml` is counted without reading the files again.
    pub cache: Cache,
}

/// A setting that neither the files nor the options supply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// The day of voting.
    Date,
    /// The rule of a custom contest.
    Rule,
    /// How many seats the rule fills.
    Seats,
}

impl Open {
    /// Returns the setting's name in messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Rule => "rule",
            Self::Seats => "seats",
        }
    }
}

/// The rows that the importer has read.
#[derive(Default)]
pub struct Cache {
    grouped: Option<Grouped>,
    coded: Vec<Arc<CodedFile>>,
}

impl Cache {
    /// Counts `files` by `toml`, reusing the rows where possible.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`load`](crate::load()).
    pub fn load(
        &self,
        toml: &str,
        files: &[(InputPath, String)],
        options: &Options,
        digests: Digests,
    ) -> Result<Loaded, Error> {
        DraftHints::new(self.grouped.as_ref(), &self.coded, digests).load(toml, files, options)
    }
}

/// Gives each column of the files a role, drafts their `election.toml`, counts by it and runs the checks.
///
/// # Errors
///
/// Returns an error if a file cannot be read, an option does not fit the files, or there are questions.
pub fn import(request: &Request) -> Result<Imported, ImportError> {
    todo!()
}

/// Returns how [`import`] reads the files, and its questions about their columns, without counting them.
///
/// # Errors
///
/// Returns an error if a file cannot be opened or an option does not fit the files.
pub fn inspect(request: &Request) -> Result<(Reading, Vec<Question>), ImportError> {
    todo!()
}
