//! Renders the presidential succession for a terminal.

use crate::succession::{Outcome, Succession};
use saylau_tally::text::Language;

use crate::answers::put;
use saylau_i18n::citation::cited;
use saylau_i18n::{Values, Words};
use saylau_i18n::{key, numbers, tr};

/// Renders the successor, the end of the term, the deadline for the oath, and the reasons. Lines end with `\n`.
pub fn render_succession(succession: &Succession, language: Language) -> String {
    let words = Words::of(language);
    let mut text = String::new();
    let named = |successor| Values::default().text("successor", words.message(&format!("word-successor-{successor}")));
    let outcome = match succession.outcome {
        Outcome::Successor { successor } => words.say(key!("succession-successor"), &named(successor)),
        Outcome::CannotBeEstablished { missing } => {
            words.say(key!("succession-cannot-be-established"), &named(missing))
        }
        Outcome::Unresolved => tr!(words, "succession-unresolved"),
        Outcome::NotApplicable => tr!(words, "succession-not-applicable"),
    };
    put(&mut text, &outcome);
    for (key, day) in [(key!("succession-oath-by"), succession.oath_by), (key!("succession-until"), succession.until)] {
        if let Some(day) = day {
            let values = Values::default().text("day", numbers::date(day, language));
            put(&mut text, &format!("  {}", words.say(key, &values)));
        }
    }
    for step in &succession.steps {
        put(&mut text, &format!("  - {}", cited(step, &words)));
    }
    for flag in &succession.flags {
        put(&mut text, &format!("  ! {}: {}", tr!(words, "calendar-note"), cited(flag, &words)));
    }
    text
}
