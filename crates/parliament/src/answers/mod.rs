//! Renders non-election answers for a terminal: dates, terms, chamber votes, procedures and articles.

mod absences;
mod calendar;
#[cfg(test)]
mod tests;
pub mod chambers;
mod composition;
mod ics;
mod law;
mod succession;

pub use self::absences::render_absences;
pub use self::calendar::render_calendar;
pub use self::chambers::{FactsIn, render_case, render_open_vote, render_vote};
pub use self::composition::{Chamber, render_composition};
pub use self::ics::calendar_ics;
pub use self::law::{LawView, editions_apart, render_edition, render_editions_apart, render_law};
pub use self::succession::render_succession;

/// Appends a line.
pub fn put(text: &mut String, line: &str) {
    text.push_str(line);
    text.push('\n');
}
