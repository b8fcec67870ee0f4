//! Reads Parliament's input files: roll-call votes (`vote.toml`), pending cases and registers of persons. It gives the
//! values that `saylau_parliament` decides on, with each finding and its place in the file. Begin with [`load_vote`] or
//! [`load_case`].
//!
//! ```
//! let vote = saylau_parliament::files::load_vote("../../fixtures/votes/akim-with-spellings-of-its-own".as_ref())?;
//! assert_eq!(vote.counts.len(), 1);
//! # Ok::<(), saylau_sources::error::Error>(())
//! ```

mod affiliations;
mod candidates;
mod case_file;
mod facts;
mod layout;
mod list;
mod names;
mod vocabulary;
mod vote_rows;
mod votes;

pub use affiliations::read_affiliations;
pub use candidates::{Candidate, CandidateColumns, read_candidates};
pub use case_file::{LoadedCase, load_case};
pub use list::VoteList;
pub use votes::{LoadedVote, load_vote};
