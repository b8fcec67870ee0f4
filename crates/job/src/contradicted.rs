//! Decides whether a count may be passed on as it is, for every interface that counts without certifying.
//!
//! A count that is only unfinished may: its figures are right as far as they go. One that its own files contradict may
//! not, with or without a rule, because a script would take its sums for the votes.

use std::collections::BTreeSet;

use saylau_ingest::Loaded;
use saylau_record::progress::NOT_REPORTED;
use saylau_tally::finding::{Code, Finding, Severity};

/// The blocking findings about what a certified result needs besides its figures.
const FORMALITIES: [Code; 2] = [Code::OneCandidate, Code::RegionsNotListed];

/// Returns `true` if `finding` says that the figures of `loaded` may be wrong, and nobody has accepted it.
pub fn contradicts_count(finding: &Finding, loaded: &Loaded) -> bool {
    finding.severity == Severity::Blocking
        && !awaits_stations(finding)
        && !FORMALITIES.iter().any(|code| finding.code == *code)
        && !loaded.acceptances.iter().any(|acceptance| acceptance.covers(finding))
}

/// Returns `true` if any finding [contradicts](contradicts_count) the count.
pub fn is_contradicted(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| contradicts_count(finding, loaded))
}

/// Returns `true` if a row could not be counted and nobody has accepted that, so the sums are not those of the files.
pub fn has_unread_rows(loaded: &Loaded) -> bool {
    let uncounted: BTreeSet<_> = loaded.set_aside.iter().map(|row| (&row.place.file, row.place.line)).collect();
    loaded.findings.iter().any(|finding| {
        contradicts_count(finding, loaded)
            && finding.place.as_ref().is_some_and(|place| uncounted.contains(&(&place.file, place.line)))
    })
}

/// Returns `true` if `finding` only says that stations have not reported yet.
fn awaits_stations(finding: &Finding) -> bool {
    let is_short_of = |stated| finding.number("counted") < finding.number(stated);
    match Code::from_name(&finding.code) {
        Some(Code::StationsNotAsStated) => is_short_of("stations"),
        // Fewer ballots or votes than stated may as well be lost rows.
        Some(Code::ControlFigureDiffers) => finding.text("figure") == Some("stations") && is_short_of("expected"),
        code => code.is_some_and(|code| NOT_REPORTED.contains(&code)),
    }
}
