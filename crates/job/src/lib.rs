//! Turns an election's input files into a certified result: reads them, counts the votes, applies the law and writes
//! the documents. The `saylau` library re-exports this crate, and the command line, the desk and the browser page all
//! use it. The entry point is [`Election::certify`], which is implemented in `counted.rs` and `result.rs`.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! Items hidden from this documentation are only for use by Saylau's own programs.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

mod amend;
mod beginning;
mod below;
mod contradictions;
mod counted;
mod decided;
mod drafted_folder;
mod earlier_state;
mod election;
#[doc(hidden)]
pub mod election_folder;
mod error;
mod finding;
mod folder_change;
mod folder_update;
#[doc(hidden)]
pub mod guards;
mod history;
mod importing;
mod inline_candidates;
mod input;
mod keys;
mod names;
mod open_question;
mod option_errors;
mod outcome;
#[doc(hidden)]
pub mod paths;
mod pipes;
mod plan;
mod planned;
mod question;
mod reading;
mod request;
mod result;
mod settings;
mod side_tables;
mod signed_results;
mod succession;
mod texts;
mod typed_options;
mod unread;
mod verify;

pub use self::amend::lapsed::lapse_warning;
pub use self::amend::list_settings::with_settings_of;
pub use self::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
pub use self::below::load_options;
#[doc(hidden)]
pub use self::contradictions::{contradiction, contradicts};
#[doc(hidden)]
pub use self::counted::Counted;
#[doc(hidden)]
pub use self::decided::{Decided, edition_named};
pub use self::election::Election;
pub use self::error::{Error, ErrorKind};
pub use self::finding::Finding;
#[doc(hidden)]
pub use self::folder_update::keep_before;
#[doc(hidden)]
pub use self::history::HISTORY;
pub use self::input::{Files, Input};
pub use self::keys::announced;
pub use self::outcome::{BallotPaper, Outcome};
pub use self::plan::Plan;
#[doc(hidden)]
pub use self::planned::Planned;
pub use self::question::{Answer, Question};
pub use self::reading::{Column, Reading};
pub use self::request::Purpose;
pub use self::result::ElectionResult;
#[doc(hidden)]
pub use self::result::Written;
pub use self::side_tables::members::Members;
pub use self::typed_options::ControlFigure;
#[doc(hidden)]
pub use self::verify::{GoneOn, recount};
pub use self::verify::{Verification, verify, verify_with_inputs};
