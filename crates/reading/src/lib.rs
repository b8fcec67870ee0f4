//! What a table of results seems to say: its likeliest reading, or a question.
//!
//! In go the rows of a table that nobody has described. Out comes a [`Verdict`]: who has how many votes, or what a person has to say first. Sums can prove
//! which figures are the votes. Which rows make one contest is a guess, so whoever counts by a reading has to show it.
//!
//! A row or a name never decides what a table is. All plausible readings are proposed, and each is held against the invariants of every count: totals are
//! found by arithmetic and never added, a figure counts once, choices stand against each other. Of the readings that hold, one must be proven better
//! than the others, or give the same result.
//!
//! Begin with [`table`], which says what every line is, and [`verdict`], which weighs the readings. `forms` proposes them, `invariants` judges them,
//! `checks` lists what turns one into a question, and `tolerance` says how far real tables may stray from a rule.
//!
//! ```
//! use saylau_reading::{Grid, Table, Verdict, read};
//!
//! let text = "Place;SPD;Freie Wähler;Valid votes\nNorth;412;380;792\nSouth;120;301;421\nAll;532;681;1213\n";
//! let table = Table::of(Grid::of_text(text.as_bytes()), "results.csv");
//! let Verdict::Read(reading) = read(&table) else { panic!("the sums prove it") };
//! assert_eq!(reading.leaders().to_string(), "Freie Wähler 681, SPD 532");
//! ```

#![forbid(unsafe_code)]

mod checks;
pub mod column;
mod counts;
pub mod facts;
mod files;
pub mod forms;
pub mod grid;
pub mod hints;
pub mod invariants;
mod objections;
pub mod parties;
mod proposals;
mod rivals;
mod shares;
pub mod sums;
pub mod table;
mod texts;
#[doc(hidden)]
pub mod tolerance;
mod turned;
mod unpivot;
pub mod verdict;

pub use grid::Grid;
pub use saylau_columns::words;
pub use table::Table;
pub use verdict::{Contest, Question, Reading, Verdict, read};

/// The former name of [`invariants`].
#[deprecated = "use `invariants`"]
pub mod laws {
    pub use crate::invariants::*;
}

/// The former name of [`hints`].
#[deprecated = "use `hints`, and its `ColumnHints` for `Told`"]
pub mod told {
    pub use crate::hints::{ColumnHints as Told, Is};
}

/// Fewer rows are not shared between threads.
const ROWS: usize = 1 << 14;

/// A position as facts and cells keep it. No table that fits into memory has more.
fn index(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
