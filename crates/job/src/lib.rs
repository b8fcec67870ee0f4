//! The main job: from the files of an election to its certified result, with every guard on the way.
//!
//! Programs use it as the library `saylau`. The command line and the desk call it too, and only they use what is hidden here.
//!
//! Begin reading with `election`, where a caller says what is elected, and `counted`, which reads and decides it. `result` makes the documents and writes them.

#![forbid(unsafe_code)]

mod continued_folder;
mod counted;
mod decided;
mod default_out;
mod drafted_folder;
mod election;
#[doc(hidden)]
pub mod election_folder;
mod error;
mod finding;
#[doc(hidden)]
pub mod guards;
mod input;
mod of_options;
mod open_question;
mod outcome;
#[doc(hidden)]
pub mod paths;
mod planned;
mod question;
mod reading;
mod result;
mod settings;
mod texts;
mod verify;

#[doc(hidden)]
pub use self::counted::Counted;
#[doc(hidden)]
pub use self::decided::{Decided, edition_named};
pub use self::election::Election;
pub use self::error::Error;
pub use self::finding::Finding;
pub use self::input::{Files, Input};
pub use self::outcome::{BallotPaper, Outcome};
#[doc(hidden)]
pub use self::planned::Planned;
pub use self::question::{Answer, Question};
pub use self::reading::{Column, Reading};
pub use self::result::ElectionResult;
#[doc(hidden)]
pub use self::result::Written;
#[doc(hidden)]
pub use self::verify::recount;
pub use self::verify::{Verification, verify, verify_with_inputs};
