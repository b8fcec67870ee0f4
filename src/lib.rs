//! Saylau counts an election, decides it by the Constitution of Kazakhstan or by a rule that you name, and gives a
//! result that anyone can verify. It does what `saylau certify` does and writes the same bytes. Begin with
//! [`Election`].
//!
//! ```
//! use saylau::{Date, Election, Input, Kind, Language, Verdict};
//!
//! let result = Election::new(Kind::President, Date::new(2005, 12, 4)?)
//!     .ballots(Input::bytes("votes.csv", "candidate,votes\nAsh,210\nElm,130\n"))
//!     .voters(400)
//!     .certify()?;
//! assert_eq!(result.outcome()[0].verdict(Language::English), Verdict::Elected("Ash".into()));
//! assert!(saylau::verify(&result.files())?.passed());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The [`Reading`] shows which role each column was given. Where the files leave a doubt,
//! or the law leaves something open, the [`Error`] has a [`Question`] with the answers that settle it:
//!
//! ```
//! use saylau::{Date, Election, Input, Kind, Language};
//!
//! let election = Election::new(Kind::President, Date::new(2005, 12, 4)?)
//!     .ballots(Input::bytes("votes.csv", "candidate,votes\nAsh,40\nElm,30\nFir,30\n"));
//! let tie = election.certify().unwrap_err();
//! let drawn = &tie.questions()[0].answers()[1];
//! assert_eq!(drawn.meaning(Language::English), "Fir");
//! let result = election.answer(drawn).certify()?;
//! assert_eq!(result.outcome()[0].runoff(Language::English), ["Ash", "Fir"]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! An [`Input`] is a file, bytes, or anything that can be read by ranges. Without files, no file system is used.
//!
//! To count with fewer dependencies, use `saylau-ingest`, `saylau-tally` and `saylau-report`.
//!
//! The default feature `cli` builds the program. Add the library with `--no-default-features` to leave that out.

pub use jiff::civil::Date;
pub use saylau_job::{
    Answer, BallotPaper, Chamber, Column, ControlFigure, Deputy, Election, ElectionResult, Error, ErrorKind, Files,
    Finding, Input, Outcome, Question, Reading, Verification, verify, verify_with_inputs,
};
pub use saylau_sources::input::ReadAt;
#[doc(inline)]
pub use saylau_tally::annulment::Area;
pub use saylau_tally::share::Ratio;
pub use saylau_tally::text::Language;
pub use saylau_tally::{Base, Method, Threshold, ThresholdIn, Verdict};
pub use saylau_tally::{Kind, Rule};

/// The programs that the manual shows are compiled and run.
#[cfg(doctest)]
#[doc = include_str!("../docs/guides/library.md")]
struct Guide;
