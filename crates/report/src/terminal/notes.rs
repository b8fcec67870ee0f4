//! The notes printed below a result: legal caveats, assumptions, findings and the applicable law.

use std::collections::BTreeMap;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, tr};
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_tally::finding::{Code, Severity};

use crate::findings_csv;
use crate::terminal::summary::Origin;
use crate::terminal::table::Rows;
use crate::view::{assumptions, law, lookup, rounds, status, titles};

/// The maximum number of places named for one legal caveat.
const MAX_PLACES: usize = 5;

/// The number of distinct legal caveats shown by default.
const MAX_FLAGS: usize = 10;

/// Returns the rows for the law, assumptions and checks, omitting anything already in `headline` or a warning.
pub(super) fn rows(record: &Record, state: &State, headline: &[String], origin: Origin, words: &Words) -> Rows {
    let mut assumed = assumptions::by_code(record, words);
    let missing_wording = assumed.extract_if(.., |(code, _)| *code == Code::LawNotAvailable.name()).last();
    let (label, mut law) = law::row(record, words);
    if law::cites_missing_wording(record) {
        law.extend(missing_wording.map(|(_, line)| line));
    }
    // In this state the headline names both editions.
    if !matches!(state, State::OtherEdition { .. }) {
        law.extend(law::other_edition(record, words));
    }
    let warnings =
        lookup::findings(record).filter(|finding| finding.severity == Severity::Warning && origin != Origin::Record);
    let warnings = warnings.map(|warning| findings_csv::message(warning, Some(&record.election), words));
    let seen: Vec<String> = warnings.chain(headline.iter().cloned()).collect();
    let assumed =
        assumed.into_iter().map(|(_, line)| line).filter(|line| !seen.iter().any(|text| line.ends_with(text)));

    let mut rows = Rows::default();
    rows.push(&label, law);
    rows.push(&tr!(words, "text-assumed"), assumed);
    rows.push(&tr!(words, "row-checks"), check_lines(record, origin, words));
    rows
}

/// Returns lines that describe what the checks found and what was not checked.
fn check_lines(record: &Record, origin: Origin, words: &Words) -> Vec<String> {
    let found = findings_summary(record, words).unwrap_or_else(|| tr!(words, "checks-passed"));
    let checks = if origin == Origin::Files { suggest_checks(record, words) } else { None };
    let mut lines = match checks {
        Some(advice) => vec![format!("{found} {advice}")],
        None => vec![found, assumptions::describe_checks(record, origin != Origin::Files, words)],
    };
    let counts = record.findings.counts.iter();
    let notes = counts
        .filter(|count| count.severity == Severity::Note && !assumptions::are_all_shown(&count.code, count.found));
    let notes: Vec<String> = notes.map(|count| words.finding_heading(&count.code)).collect();
    lines.extend((!notes.is_empty()).then(|| tr!(words, "text-notes", notes = notes.join("; "))));
    lines.extend(status::coverage_note(record, words));
    lines
}

/// Suggests command-line options that would enable more checks. Returns `None` if there are none, or if a profile or
/// lower commissions describe the figures.
fn suggest_checks(record: &Record, words: &Words) -> Option<String> {
    let basis = record.listed(Code::RestsOn).next()?;
    let has_parts = !record.parts.figures.is_empty();
    let key = match (basis.text("ballot_paper")?, basis.text("ballots")?) {
        _ if has_parts || basis.text("columns")? == "described" => return None,
        ("as-found", "not-reconciled") => key!("checks-add-both"),
        ("as-found", "reconciled") => key!("checks-add-candidates"),
        (_, "not-reconciled") => key!("checks-add-expect"),
        _ => return None,
    };
    Some(words.message(key))
}

/// Returns the legal caveats that are not in `headline`. Only the first few are returned unless `all` is set.
pub(super) fn flags(record: &Record, headline: &[String], all: bool, words: &Words) -> Vec<String> {
    let mut lines = distinct_flags(record, headline, words);
    if let Some(more) = lines.len().checked_sub(MAX_FLAGS).filter(|more| *more > 1 && !all) {
        lines.truncate(MAX_FLAGS);
        let more = tr!(words, "text-more-doubts", more);
        lines.push(format!("! {more}"));
    }
    lines
}

/// Returns each distinct legal caveat, with its places if the election has several.
fn distinct_flags(record: &Record, headline: &[String], words: &Words) -> Vec<String> {
    let mut flags: Vec<(String, Vec<String>)> = Vec::new();
    let mut known: BTreeMap<String, usize> = BTreeMap::new();
    let is_single = lookup::determinations(record).count() == 1;
    for (_, contest, result) in rounds::display_order(record) {
        for determination in lookup::fully_counted(record, result) {
            let names = Names::new(&record.election, &contest.id, &determination.constituency, words);
            for flag in &determination.flags {
                let text = wording::step(flag, &names, words);
                if is_single && headline.contains(&text) {
                    continue;
                }
                let text = words.cite(&text, &flag.citation);
                let place = titles::place(&record.election, contest, &determination.constituency, words);
                let at = *known.entry(text.clone()).or_insert_with(|| {
                    flags.push((text, Vec::new()));
                    flags.len() - 1
                });
                flags[at].1.push(place);
            }
        }
    }
    let line = |(text, places): (String, Vec<String>)| match places.get(..MAX_PLACES).unwrap_or(&places).join("; ") {
        _ if is_single => format!("! {text}"),
        named if places.len() > MAX_PLACES => format!("! {named}; …: {text}"),
        named => format!("! {named}: {text}"),
    };
    flags.into_iter().map(line).collect()
}

/// Summarises the numbers of errors, warnings and uncounted rows, or returns `None` if there are none.
fn findings_summary(record: &Record, words: &Words) -> Option<String> {
    let describe = |key: &str, found: u64| (found > 0).then(|| words.say_number(key, "found", found));
    let (blocking, accepted) = record.findings.count_severity(Severity::Blocking);
    let caused = || lookup::findings(record).filter(|finding| finding.is_caused_by(lookup::findings(record))).count();
    let blocking =
        if record.is_counting() { record.open_errors() + accepted } else { blocking.saturating_sub(caused() as u64) };
    let accepted = describe(key!("found-accepted"), accepted).map_or_default(|accepted| format!(" ({accepted})"));
    let found = [
        describe(key!("found-blocking"), blocking).map(|problems| problems + &accepted),
        describe(key!("found-warning"), record.findings.count_severity(Severity::Warning).0),
    ];
    let found: Vec<String> = found.into_iter().flatten().collect();
    let found =
        (!found.is_empty()).then(|| words.say(key!("text-findings"), &Values::default().names("found", found, words)));
    let rows = record.findings.rows_set_aside;
    let rows = (rows > 0).then(|| tr!(words, "text-rows-not-counted", rows));
    found.into_iter().chain(rows).reduce(|found, rows| format!("{found} {rows}"))
}
