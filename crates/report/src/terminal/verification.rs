//! Renders a verification as text for a terminal.

use std::fmt::Write as _;

use saylau_i18n::message::Message;
use saylau_record::audit::record::FILE;
use saylau_tally::text::{Language, visible};

use crate::terminal::signatures;
use crate::verify::{Check, CheckKind, Status, Verification};
use crate::view::titles;
use saylau_i18n::{Words, key, tr};

/// Renders a verification: the verdict and any caveats, each failed check with its first difference, the outcome if all
/// checks passed, and the signatures.
pub fn render_verification(verification: &Verification, language: Language) -> String {
    let words = Words::new(language);
    let mut text = verdict(verification, &words).join("\n") + "\n";
    for check in &verification.checks {
        match check.status {
            Status::Failed if let (CheckKind::Faults, Some(wrong)) = (check.kind, &verification.wrong) => {
                let _ = writeln!(text, "✗ {} [{}]", wrong.fault.description().get(language), wrong.fault.code());
            }
            Status::Failed => {
                let _ = writeln!(
                    text,
                    "✗ {}: {}",
                    tr!(words, "check-failed"),
                    words.message(&failure_key(check, verification))
                );
            }
            // The verdict already mentions unchecked inputs and an unchecked page.
            Status::NotChecked
                if verification.passed() && !matches!(check.kind, CheckKind::Inputs | CheckKind::Page) =>
            {
                let what = words.message(&format!("check-{}", check.kind.name()));
                let _ = writeln!(text, "– {what}: {}", tr!(words, "check-not-checked"));
            }
            Status::Passed | Status::NotChecked => {}
        }
        if let Some(difference) = &check.difference {
            // The text comes from untrusted files and may contain terminal escape sequences.
            let sanitize = |message: &Message| visible(message.get(words.language())).into_owned();
            let _ = writeln!(
                text,
                "    {}",
                tr!(
                    words,
                    "check-difference",
                    place = sanitize(&difference.place()),
                    expected = sanitize(&difference.expected),
                    found = sanitize(&difference.found)
                )
            );
        }
    }
    text.push('\n');
    // Print the outcome so that users need not open the page, but only if the record verifies.
    if verification.passed() {
        for line in &verification.outcome {
            let _ = writeln!(text, "{}", visible(line.get(language)));
        }
    }
    if verification.wrong.as_ref().is_some_and(|wrong| wrong.outcome.is_empty()) {
        let _ = writeln!(text, "{}\n", tr!(words, "fault-remedy-files"));
    } else if let Some(wrong) = &verification.wrong {
        let _ = writeln!(text, "{}", tr!(words, "fault-right-outcome"));
        for line in &wrong.outcome {
            let _ = writeln!(text, "    {}", visible(line.get(language)));
        }
        let _ = writeln!(text, "{}\n", tr!(words, "fault-remedy"));
    }
    if let Some(election) = &verification.election {
        // Name the election, because the same members may have signed others.
        let (title, date) = (titles::election(election, &words), words.date(election.date));
        let _ = writeln!(text, "{title}, {date} ({})", election.id);
    }
    if let Some(sha256) = &verification.record_sha256 {
        let _ = writeln!(text, "SHA-256 {}  {sha256}", verification.record_file);
    }
    if let Some(signatures) = &verification.signatures {
        text.push('\n');
        signatures::write_signatures(&mut text, signatures, &words);
        text.push_str(&signatures::sufficiency_text(signatures, verification.backing, &words));
    }
    format!("{}\n", text.trim_end())
}

/// Returns the verdict. Passing every check does not make a result final, so the first line also states its status.
fn verdict(verification: &Verification, words: &Words) -> Vec<String> {
    let other_release = verification.other_release.as_ref();
    let failed = verification.checks.iter().filter(|check| check.status == Status::Failed).count();
    let skipped = verification.checks.iter().filter(|check| check.status == Status::NotChecked);
    let (pages, skipped): (Vec<_>, Vec<_>) =
        skipped.partition(|check| check.kind == CheckKind::Page && other_release.is_some());
    let is_audit = verification.record_file == FILE;
    let verdict = match (failed, skipped.len()) {
        (0, _) if is_audit => key!("audit-holds"),
        _ if is_audit => key!("audit-fails"),
        (0, 0) if verification.counts_copy => key!("verdict-from-copy"),
        (0, 0) if other_release.is_some() => key!("verdict-same-figures"),
        (0, 0) => key!("verdict-passed"),
        (0, _) => key!("verdict-passed-in-part"),
        (1, _)
            if verification
                .first_failure()
                .is_some_and(|check| failure_key(check, verification) == TOO_FEW_SIGNATURES) =>
        {
            key!("verdict-too-few")
        }
        _ => key!("verdict-failed"),
    };
    let faulty = if failed == 1 && verification.wrong.is_some() { other_release } else { None };
    let mut first = match faulty {
        Some(program) => vec![tr!(words, "verdict-wrong", program)],
        None => vec![words.say_number(verdict, "failed", failed as u64)],
    };
    first.extend(verification.is_what_if().then(|| tr!(words, "sentence", text = tr!(words, "state-what-if"))));
    first.extend(verification.provisional.then(|| tr!(words, "standing-provisional")));
    let what_if = |edition| tr!(words, "standing-what-if", name = visible(edition));
    first.extend(verification.other_edition.as_deref().map(what_if));
    if !verification.own_rules.is_empty() {
        let contests: Vec<&str> = verification.own_rules.iter().map(|title| title.get(words.language())).collect();
        first.push(tr!(words, "standing-own-rule", contests = contests.join("; ")));
    }
    let program = if failed == 0 && !pages.is_empty() { other_release } else { None };
    let page = program.map(|program| tr!(words, "standing-page-not-compared", program));
    let replaces = |sha256: &String| tr!(words, "standing-replaces", sha256);
    let copy = (verification.counts_copy && failed == 0).then(|| tr!(words, "standing-copy-not-compared"));
    [first.join(" ")].into_iter().chain(copy).chain(page).chain(verification.replaces.as_ref().map(replaces)).collect()
}

const TOO_FEW_SIGNATURES: &str = key!("failed-too-few");

/// Returns the message key for a failed check. Too few signatures, or signatures by unknown keys, are reported
/// differently from invalid ones.
fn failure_key(check: &Check, verification: &Verification) -> String {
    let are_valid = verification.signatures.as_ref().is_none_or(|signatures| signatures.first_invalid().is_none());
    let is_required = check.difference.as_ref().is_some_and(|difference| difference.file == check.kind.name());
    match check.kind {
        CheckKind::Signatures if are_valid && verification.backing.is_some() => TOO_FEW_SIGNATURES.to_owned(),
        CheckKind::Signatures if are_valid => key!("failed-commission").to_owned(),
        // A required check that could not run has its own name in place of a file name.
        _ if is_required && check.kind != CheckKind::Signatures => key!("failed-not-made").to_owned(),
        kind => format!("failed-{}", kind.name()),
    }
}
