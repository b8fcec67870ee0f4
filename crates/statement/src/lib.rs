//! States how a source of votes is read. A [`Statement`] is made from the headers, the user's options and the ballot
//! paper. It sees no figure, so no figure can change it; a guesser may only fill what it leaves open. The module
//! `compile` writes the completed statement of an election as its `election.toml`.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_statement::{Paper, Role, Shape, Statement, Vote};
//!
//! let mut statement = Statement::new(&["station", "Ash", "Elm"], &[], &Paper::new(["Ash"]), Vote::Nationwide);
//! statement.propose(1, Role::Place);
//! statement.propose(2, Role::Option);
//! assert_eq!((statement.shape(), statement.columns(Role::Option)), (Some(Shape::Wide), vec![1, 2]));
//! ```

#![forbid(unsafe_code)]

#[doc(hidden)]
pub mod compile;
mod documented;
mod role;
mod statement;
mod texts;

pub use self::compile::{Assumed, DraftRule, Open};
#[doc(hidden)]
pub use self::documented::{
    Meaning, are_code_and_name, documented, documented_above, is_seats_header, says_total, spoilt_words,
};
pub use self::role::Role;
#[doc(hidden)]
pub use self::role::role_names;
#[doc(hidden)]
pub use self::statement::{Basis, Paper, Shape, Statement, Vote};
