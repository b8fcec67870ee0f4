//! Saylau counts an election, decides it under the Constitution of Kazakhstan or a rule of your choice, and produces a
//! result that anyone can verify. The library does what `saylau certify` does and writes the same bytes. The entry
//! point is [`Election`].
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
//! A [`Reading`] shows the role assigned to each column. If the files are ambiguous or the law leaves something open,
//! the [`Error`] contains a [`Question`] and its possible answers:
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
//! An [`Input`] is a file, a byte buffer, or any source that can be read in ranges. If all inputs are in memory, the
//! file system is not used.
//!
//! To count with fewer dependencies, use `saylau-ingest`, `saylau-tally` and `saylau-report`.
//!
//! The default feature `cli` builds the program. Use `--no-default-features` if you need only the library.

pub use jiff::civil::Date;
pub use saylau_job::{
    Answer, BallotPaper, Cell, Chamber, Column, ControlFigure, Deputy, Election, ElectionResult, Error, ErrorKind,
    Files, Finding, Input, Outcome, Question, Reading, Table, Tally, Verification, verify, verify_with_inputs,
};
pub use saylau_sources::input::ReadAt;
#[doc(hidden)]
pub use saylau_sources::stop::Stop;
#[doc(inline)]
pub use saylau_tally::annulment::Area;
pub use saylau_tally::share::Ratio;
pub use saylau_tally::text::Language;
pub use saylau_tally::{Base, Method, Threshold, ThresholdIn, Verdict};
pub use saylau_tally::{Kind, Rule};

/// Compiles and runs the examples in the library guide.
#[cfg(doctest)]
#[doc = include_str!("../docs/guides/library.md")]
struct Guide;
