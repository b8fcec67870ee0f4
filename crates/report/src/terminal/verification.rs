//! A verification in words, for a terminal.

use std::fmt::Write as _;

use saylau_audit::record::FILE;
use saylau_tally::message::Message;
use saylau_tally::text::{Language, visible};

use crate::terminal::signatures;
use crate::verify::{Check, CheckKind, Status, Verification};
use crate::view::titles;
use saylau_words::{Values, Words, numbers};

/// The verification in words: who won, where nothing differs; a line a check, with the first difference of each that failed; and on the last line the
/// verdict with what the result is, where it is not certified.
pub fn render_verification(verification: &Verification, language: Language) -> String {
    let words = Words::of(language);
    let mut text = String::new();
    // Nobody needs to open a page to know it, and what a record says that does not hold is not repeated.
    if verification.passed() && !verification.outcome.is_empty() {
        let outcome = verification.outcome.iter().map(|line| visible(line.get(language))).collect::<Vec<_>>();
        let _ = writeln!(text, "{}\n", outcome.join("\n"));
    }
    let other_release = verification.other_release.as_ref();
    for check in &verification.checks {
        let what = match check.kind {
            CheckKind::Outcomes if other_release.is_some() => words.plain("check-same-outcomes"),
            CheckKind::Inputs if other_release.is_some() => words.plain("check-same-figures"),
            kind => words.plain(&format!("check-{}", kind.name())),
        };
        let _ = match check.status {
            Status::Passed => writeln!(text, "✓ {what}: {}", words.plain("check-passed")),
            Status::NotChecked => writeln!(text, "– {what}: {}", words.plain("check-not-checked")),
            Status::Failed => {
                writeln!(text, "✗ {}: {}", words.plain("check-failed"), words.plain(&failure(check, verification)))
            }
        };
        if let Some(difference) = &check.difference {
            // What was found may be anybody's text, and whoever wrote it may want to steer this terminal.
            let said = |message: &Message| visible(message.get(words.language())).into_owned();
            let values = Values::default()
                .text("place", said(&difference.place()))
                .text("expected", said(&difference.expected))
                .text("found", said(&difference.found));
            let _ = writeln!(text, "    {}", words.say("check-difference", &values));
        }
    }
    if let Some(signatures) = &verification.signatures {
        text.push('\n');
        signatures::put(&mut text, signatures, &words);
        text.push_str(&signatures::worth(signatures, verification.backing, &words));
    }
    let failed = verification.checks.iter().filter(|check| check.status == Status::Failed).count();
    let unmade = verification.checks.iter().filter(|check| check.status == Status::NotChecked);
    let (pages, unmade): (Vec<_>, Vec<_>) =
        unmade.partition(|check| check.kind == CheckKind::Page && other_release.is_some());
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let values = Values::default().number("failed", number(failed), &words);
    let is_audit = verification.record_file == FILE;
    let verdict = match (failed, unmade.len()) {
        (0, _) if is_audit => "audit-holds",
        _ if is_audit => "audit-fails",
        (0, 0) if other_release.is_some() => "verdict-same-figures",
        (0, 0) => "verdict-passed",
        (0, _) => "verdict-passed-in-part",
        (1, _) if verification.first_failure().is_some_and(|check| failure(check, verification) == TOO_FEW) => {
            "verdict-too-few"
        }
        _ => "verdict-failed",
    };
    text.push('\n');
    if let Some(election) = &verification.election {
        // Who signed one election may have signed others, too.
        let (title, date) = (titles::election(election, &words), numbers::date(election.date, language));
        let _ = writeln!(text, "{title}, {date} ({})", election.id);
    }
    if let Some(sha256) = &verification.record_sha256 {
        let _ = writeln!(text, "SHA-256 {}  {sha256}", verification.record_file);
    }
    // That all checks passed says nothing of what the result is, and the last line is the one that is read.
    let mut last = words.say(verdict, &values);
    if let (Some(program), 0, false) = (other_release, failed, pages.is_empty()) {
        let _ =
            write!(last, " {}", words.say("standing-page-not-compared", &Values::default().text("program", program)));
    }
    if verification.provisional {
        let _ = write!(last, " {}", words.plain("standing-provisional"));
    }
    if let Some(edition) = &verification.other_edition {
        let _ = write!(last, " {}", words.say("standing-what-if", &Values::default().text("name", visible(edition))));
    }
    if let Some(replaced) = &verification.replaces {
        let _ = write!(last, " {}", words.say("standing-replaces", &Values::default().text("sha256", replaced)));
    }
    if !verification.own_rules.is_empty() {
        let contests = verification.own_rules.iter().map(|title| title.get(language)).collect::<Vec<_>>().join("; ");
        let _ = write!(last, " {}", words.say("standing-own-rule", &Values::default().text("contests", contests)));
    }
    let _ = writeln!(text, "{last}");
    text
}

const TOO_FEW: &str = "failed-too-few";

/// The key of the words for what a check found. That signatures are too few, or of keys that nobody vouches for, makes none of them a false one.
fn failure(check: &Check, verification: &Verification) -> String {
    let are_true = verification.signatures.as_ref().is_none_or(|signatures| signatures.first_wrong().is_none());
    let is_asked_for = check.difference.as_ref().is_some_and(|difference| difference.file == check.kind.name());
    match check.kind {
        CheckKind::Signatures if are_true && verification.backing.is_some() => TOO_FEW.to_owned(),
        CheckKind::Signatures if are_true => "failed-commission".to_owned(),
        // A check that was required and could not be made names itself in the place of a file.
        _ if is_asked_for && check.kind != CheckKind::Signatures => "failed-not-made".to_owned(),
        kind => format!("failed-{}", kind.name()),
    }
}
