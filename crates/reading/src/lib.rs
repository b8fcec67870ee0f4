//! Infers how to read a table of election results that comes without a description, and returns a [`Verdict`]: the
//! votes of each choice, or a question for the user. It proposes all plausible readings ([`forms`]), tests each against
//! the [`invariants`] of a count (totals are never added, a figure counts once), and accepts one only if it is better
//! proven than every reading with a different result. Begin with [`table`], which classifies the lines of a file, and
//! then [`verdict`], which weighs the readings.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! Sums can prove which figures are votes, but which rows form a contest is a guess, so a caller must show the reading
//! along with its result. No single row or name decides what a table is. The module `checks` lists what turns a reading
//! into a question, and `tolerance` holds the shared thresholds.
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
#[doc(hidden)]
pub mod disjoint;
pub mod facts;
mod files;
pub mod forms;
mod frame;
pub mod grid;
pub mod hints;
pub mod invariants;
#[doc(hidden)]
pub mod letterhead;
mod objections;
pub mod parties;
mod proposals;
mod rivals;
mod shares;
mod signatures;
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

/// The fewest rows worth giving to a thread in a parallel loop.
const ROWS: usize = 1 << 14;

/// Converts an index to the `u32` that facts and cells store, saturating. No table that fits in memory exceeds it.
fn index(position: usize) -> u32 {
    u32::try_from(position).unwrap_or(u32::MAX)
}
