//! Renders non-election answers for a terminal: dates, terms, chamber votes, procedures and articles.

mod absences;
mod calendar;
pub mod chambers;
mod composition;
mod ics;
mod law;
mod succession;
#[cfg(test)]
mod tests;

use saylau_i18n::citation::cited;
use saylau_i18n::{Words, tr};
use saylau_tally::outcome::Step;

pub use self::absences::render_absences;
pub use self::calendar::render_calendar;
pub use self::chambers::{FactsIn, render_case, render_open_vote, render_vote};
pub use self::composition::{Chamber, composition_headline, render_composition, seats_by_party};
pub use self::ics::calendar_ics;
pub use self::law::{LawView, edition_differences, render_edition, render_editions_apart, render_law};
pub use self::succession::render_succession;

/// Appends a line.
pub fn put(text: &mut String, line: &str) {
    text.push_str(line);
    text.push('\n');
}

/// Appends a line for each step, with its provision.
fn put_steps(text: &mut String, steps: &[Step], words: &Words) {
    for step in steps {
        put(text, &format!("  - {}", cited(step, words)));
    }
}

/// Appends a note for each flag, with its provision.
fn put_flags(text: &mut String, flags: &[Step], words: &Words) {
    for flag in flags {
        put(text, &format!("  ! {}: {}", tr!(words, "calendar-note"), cited(flag, words)));
    }
}
