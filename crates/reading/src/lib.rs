//! What a table of results says: a reading that its own figures prove, or a question.
//!
//! In go the rows of a table that nobody has described. Out comes a [`Verdict`]: who has how many votes, or what a person has to say first. There is
//! no third case, so nothing is counted on a guess.
//!
//! A row or a name never decides what a table is. All plausible readings are proposed, and each is held against laws that every count obeys: totals are
//! found by arithmetic and never added, a figure counts once, choices stand against each other. Of the readings that hold, one must be proven better
//! than the others, or give the same result.
//!
//! Begin with [`table`], which says what every line is, and [`verdict`], which weighs the readings; `forms` proposes them and `laws` judges them.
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

mod beside;
pub mod column;
mod counts;
pub mod facts;
mod files;
pub mod forms;
pub mod grid;
pub mod laws;
mod objections;
pub mod parties;
mod proposals;
mod rivals;
mod shares;
pub mod sums;
pub mod table;
mod texts;
pub mod told;
mod turned;
pub mod verdict;

pub use grid::Grid;
pub use saylau_columns::words;
pub use table::Table;
pub use verdict::{Contest, Question, Reading, Verdict, read};

/// Fewer rows are not shared between threads.
const ROWS: usize = 1 << 14;

/// A position as facts and cells keep it. No table that fits into memory has more.
fn index(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
