//! Runs an election from its input files to a certified result: reads, counts, applies the law and writes the
//! documents. The library `saylau` re-exports it, and the command line, the desk and the browser page all call it.
//! Begin with [`Election::certify`], and follow it through `counted.rs` and `result.rs`.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! Items hidden from this documentation are for Saylau's own programs only.

#![forbid(unsafe_code)]

mod continued_folder;
mod counted;
mod decided;
mod default_out;
mod drafted_folder;
mod earlier_state;
mod election;
#[doc(hidden)]
pub mod election_folder;
mod error;
mod finding;
mod folder_change;
#[doc(hidden)]
pub mod guards;
mod history;
mod input;
mod of_options;
mod open_question;
mod outcome;
#[doc(hidden)]
pub mod paths;
mod planned;
mod question;
mod reading;
mod replaced;
mod result;
mod settings;
mod texts;
mod typed;
mod typed_paper;
mod verify;

#[doc(hidden)]
pub use self::continued_folder::keep_before;
#[doc(hidden)]
pub use self::counted::Counted;
#[doc(hidden)]
pub use self::decided::{Decided, edition_named};
pub use self::election::Election;
pub use self::error::{Error, ErrorKind};
pub use self::finding::Finding;
#[doc(hidden)]
pub use self::history::HISTORY;
pub use self::input::{Files, Input};
pub use self::outcome::{BallotPaper, Outcome};
#[doc(hidden)]
pub use self::planned::Planned;
pub use self::question::{Answer, Question};
pub use self::reading::{Column, Reading};
pub use self::result::ElectionResult;
#[doc(hidden)]
pub use self::result::Written;
pub use self::typed::ControlFigure;
#[doc(hidden)]
pub use self::verify::{GoneOn, recount};
pub use self::verify::{Verification, verify, verify_with_inputs};
