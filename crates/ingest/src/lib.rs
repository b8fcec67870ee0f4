//! Reads CSV files of ballots or vote totals, counts them and validates the count.
//!
//! ```
//! use saylau_ingest::{Column, ContestKind, CsvFile, Import, Verdict};
//!
//! let ballots = "ballot,station,voted for\n1,101,Ash\n2,101,Elm\n3,102,Ash\n4,102,invalid\n5,102,Ash\n";
//! let import = Import::new(ContestKind::President, "1999-01-10".parse()?)
//!     .column("voted for", Column::Choice)
//!     .candidates(["Ash", "Elm"]);
//! let count = import.clone().file(CsvFile::bytes("ballots.csv", ballots)).read()?;
//! let outcome = &count.outcomes()?[0];
//! assert_eq!(outcome.votes, [("Ash".into(), 3), ("Elm".into(), 1)]);
//! assert_eq!(outcome.verdict, Verdict::Elected("Ash".into()));
//!
//! // A name that is not on the ballot paper raises a question. Show it, and pass on the user's answer.
//! let import = import.file(CsvFile::bytes("ballots.csv", ballots.replace("Elm", "Eln")));
//! let error = import.read_or_ask().unwrap_err();
//! let question = &error.questions()[0];
//! assert_eq!((question.check.code(), question.place.as_str()), ("choice-unknown", "ballots.csv:3"));
//! assert_eq!(question.answers[0].meaning.to_string(), "another spelling of this name");
//! let count = import.answer(&question.answers[0]).read()?;
//! assert_eq!(count.outcomes()?[0].votes, outcome.votes);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`Import`] reads files as `saylau certify` does, and never repairs data. A doubt about how to read them is a
//! [`Question`], which stops the count. An invalid row or contradictory figures produce a [`Finding`], and the rest of
//! the data is still read. The count does not depend on the number of threads or the order of the files. To certify a
//! [`Count`], pass it to `saylau_report::certify`.

#![deny(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

// Each module uses only those that are declared before it.
mod exports;

mod count;

mod dictionary;

mod table;

mod questions;

#[doc(hidden)]
pub mod import;

mod builder;

pub use jiff::civil::Date;
pub use saylau_sources::error::{Error, ErrorKind};
pub use saylau_tally::finding::{Finding, Severity};
pub use saylau_tally::{ContestKind, CustomRule, ListSettings, ThresholdIn, Verdict};

pub use self::builder::{Column, Count, CsvFile, Import, Outcome, Undecided};
pub use self::count::loaded::{CompletedRecord, Loaded};
pub use self::questions::Check;
pub use self::questions::question::{Answer, Argument, ImportError, Question};

// For the other crates of this workspace.
#[doc(hidden)]
pub use self::{
    count::decided::Decided,
    count::files::{Digests, Files},
    count::findings::{completeness::region_count_on, lines::lines_at},
    count::groups::{GroupCount, Groups, Level, StationGroups},
    count::options::Options,
    count::unstated::ballots_cast,
    count::{load, load_by_profile, load_files, load_folder, lower_commissions, source},
    dictionary::refusals::mark_refusals,
    questions::{Misreading, MisreadingKind, StoredTables, check_voters, check_weights_secret, load_groups},
};
