//! Turns an election's input files into a certified result: reads them, counts the votes, applies the law and writes
//! the documents. The `saylau` library re-exports this crate, and the command line, the desk and the browser page all
//! use it. The entry point is [`Election::certify`], which is implemented in `counted.rs` and `result.rs`.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

mod amend;
mod chamber;
mod contests;
mod contradicted;
mod counted;
mod decided;
mod election;
pub mod election_folder;
mod error;
mod finding;
mod folder;
mod groups;
mod import;
mod input;
mod keys;
mod lower_results;
mod names;
mod options;
mod outcome;
pub mod paths;
mod pipes;
mod plan;
mod question;
mod reading;
mod resolve;
mod result;
mod setup;
mod shown;
mod side_tables;
mod tally;
pub mod validate;
mod verify;
mod what_if;

pub use self::amend::lapsed::lapse_warning;
pub use self::chamber::{Chamber, Deputy, Race};
pub use self::contradicted::{contradicts_count, has_unread_rows, is_contradicted};
pub use self::counted::Counted;
pub use self::decided::{Decided, find_edition};
pub use self::election::Election;
pub use self::error::{Error, ErrorKind};
pub use self::finding::Finding;
pub use self::input::{Files, Input};
pub use self::keys::announced_commission;
pub use self::lower_results::load_options;
pub use self::outcome::{BallotPaper, Outcome};
pub use self::plan::Plan;
pub use self::setup::{ElectionSetup, NewContest, NewMember, NewOption, NewStation, Signatories, to_csv};
pub use crate::folder::history::HISTORY;
pub use crate::folder::update::snapshot_folder;
pub use crate::options::contradictions::{contradiction, contradicts};

pub use self::question::{Answer, Question};
pub use self::reading::{Column, Reading};
pub use self::result::{ElectionResult, Written};
pub use self::shown::{Shown, ShownReading};
pub use self::side_tables::members::Members;
pub use self::tally::{Tally, Unsaved};
pub use self::verify::{ChangedFiles, Verification, recount, verify, verify_with_inputs};
pub use crate::options::request::Purpose;
pub use crate::options::typed::ControlFigure;
pub use saylau_report::{Cell, Table};
