//! Reads an election's folder, an `election.toml` and the data files it names, into a count for each contest and
//! polling station. The result, [`Loaded`], also holds the findings and the rows set aside; who is elected is not
//! decided here. Start reading at [`load()`] in `load.rs`, which runs the steps in order.
//!
//! `saylau_definition` parses `election.toml`. From there the data flows through these modules: `scope` indexes the
//! contests, options and stations, `inputs` resolves the files, `described` reads tables by their description,
//! `readers` has one reader for each other layout, `assemble` builds one count per station, and `doubts` checks for
//! contradictions and gaps.
//!
//! An incomplete or invalid definition is an error that points at its line. A bad row or contradictory figures give a
//! finding that says where and why, and everything else is still read. No figure is ever repaired or guessed, and the
//! result depends neither on threads nor on the order in which files are named.
//!
//! ```
//! use saylau_ingest::{Options, load};
//!
//! let loaded = load("../../fixtures/history/majilis-2004-lists".as_ref(), &Options::default())?;
//! let sums = loaded.counts[0].sums().expect("the figures can be added up");
//! let most_votes = sums.constituencies.values().next().map(|count| count.votes.iter().max().copied());
//! assert_eq!(most_votes, Some(Some(2_883_706)));
//! # Ok::<(), saylau_sheets::error::Error>(())
//! ```

#![deny(unsafe_code)]

mod assemble;
#[doc(hidden)]
pub mod below;
mod corrections;
mod described;
pub mod doubts;
#[doc(hidden)]
pub mod grouped;
pub mod inputs;
mod lists;
mod load;
mod premises;
mod rankings;
pub mod readers;
mod register;
pub mod scope;
mod texts;
mod unstated;
mod withdrawals;

pub use described::fitting;
#[doc(hidden)]
pub use described::fitting_input;
pub use doubts::lines::lines_at;
pub use load::{Loaded, Options, load, load_by_profile, load_files};
#[doc(hidden)]
pub use load::{load_folder, load_inputs_by_profile};
/// The ballot file counter, re-exported for compatibility with earlier releases.
pub use saylau_ballots as ballots;
#[doc(hidden)]
pub use unstated::ballots as ballots_cast;
