//! Renders the presidential succession for a terminal.

use crate::succession::{Outcome, Succession};
use saylau_tally::text::Language;

use crate::answers::{put, put_flags, put_steps};
use saylau_i18n::Words;
use saylau_i18n::tr;

/// Renders the successor, the end of the term, the deadline for the oath, and the reasons. Lines end with `\n`.
pub fn render_succession(succession: &Succession, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    let name = |successor| words.message(&format!("word-successor-{successor}"));
    let outcome = match succession.outcome {
        Outcome::Successor { successor } => tr!(words, "succession-successor", successor = name(successor)),
        Outcome::CannotBeEstablished { missing } => {
            tr!(words, "succession-cannot-be-established", successor = name(missing))
        }
        Outcome::Unresolved => tr!(words, "succession-unresolved"),
        Outcome::NotApplicable => tr!(words, "succession-not-applicable"),
    };
    put(&mut text, &outcome);
    if let Some(day) = succession.oath_by {
        put(&mut text, &format!("  {}", tr!(words, "succession-oath-by", day)));
    }
    if let Some(day) = succession.until {
        put(&mut text, &format!("  {}", tr!(words, "succession-until", day)));
    }
    put_steps(&mut text, &succession.steps, &words);
    put_flags(&mut text, &succession.flags, &words);
    text
}
