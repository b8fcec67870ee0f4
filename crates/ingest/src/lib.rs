//! An election's folder becomes counts, and every doubt a finding.
//!
//! In goes a folder with an `election.toml` and the files that it names. Out comes [`Loaded`]: the election, a count for each contest,
//! station by station, all that is doubtful about them, and the rows that were not counted. Nothing is decided here.
//!
//! `saylau_definition` says what the files mean. The modules stand in the order in which data goes from there: `scope` says which contests, options and stations there
//! are, `inputs` which files, `described` reads tables by what is said of them, `readers` has one file for each other layout, `assemble` makes one count a station, `doubts` asks what contradicts or is missing, and
//! [`load`] is these steps and nothing else.
//!
//! Where the folder does not say what it must, nothing can be read, and the answer is an error with its line. Where a single row cannot be taken, or
//! figures contradict each other, everything else is read, and a finding says where and why. A figure is never repaired or guessed, and nothing
//! depends on threads or on the order in which files are named.
//!
//! ```
//! use saylau_ingest::{Options, load};
//!
//! let loaded = load("../../fixtures/history/majilis-2004-lists".as_ref(), &Options::default())?;
//! let sums = loaded.counts[0].sums().expect("the figures can be added up");
//! assert_eq!(sums.constituencies.values().next().map(|count| count.votes.iter().max().copied()), Some(Some(2_883_706)));
//! # Ok::<(), saylau_sheets::error::Error>(())
//! ```

#![deny(unsafe_code)]

mod assemble;
mod below;
mod corrections;
mod described;
pub mod doubts;
#[doc(hidden)]
pub mod grouped;
pub mod inputs;
mod load;
mod rankings;
pub mod readers;
mod register;
pub mod scope;
mod texts;
mod unstated;

pub use described::fitting;
#[doc(hidden)]
pub use described::fitting_input;
pub use doubts::lines::lines_at;
pub use load::{Loaded, Options, load, load_by_profile, load_files};
#[doc(hidden)]
pub use load::{load_folder, load_inputs_by_profile};
/// The counter of ballot files, where programs of earlier releases look for it.
pub use saylau_ballots as ballots;
