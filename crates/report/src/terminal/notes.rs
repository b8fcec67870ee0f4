//! What stands below a result in a terminal: the doubts of the law, what was assumed and found, and which law was applied.

use std::collections::BTreeMap;

use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_tally::finding::{Code, Finding, LaterCode, Severity};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, citation};

use crate::findings_csv;
use crate::terminal::summary::Origin;
use crate::terminal::table::Rows;
use crate::view::{assumed, law, rounds, status, titles};

/// So many places are named beside one doubt of the law.
const PLACES: usize = 5;

/// So many different doubts are told, unless all are asked for.
const FLAGS: usize = 10;

/// The rows of the law, the assumptions and the checks, without what `headline` or a warning has said.
pub(super) fn rows(record: &Record, state: &State, headline: &[String], origin: Origin, words: &Words) -> Rows {
    let mut assumed = assumed::by_code(record, words);
    let missing_wording = assumed.extract_if(.., |(code, _)| *code == Code::LawNotAvailable.name()).last();
    let (label, mut law) = law::row(record, words);
    law.extend(missing_wording.map(|(_, line)| line).filter(|_| law::rests_on_missing_wording(record)));
    // In this state the headline names both editions.
    law.extend(law::other_edition(record, words).filter(|_| !matches!(state, State::OtherEdition { .. })));
    let warnings = listed(record).filter(|one| one.severity == Severity::Warning && origin != Origin::Record);
    let warnings = warnings.map(|warning| findings_csv::message(warning, Some(&record.election), words));
    let seen: Vec<String> = warnings.chain(headline.iter().cloned()).collect();
    let assumed =
        assumed.into_iter().map(|(_, line)| line).filter(|line| !seen.iter().any(|said| line.ends_with(said)));

    let mut rows = Rows::default();
    rows.push(&label, law);
    rows.push(&words.plain("text-assumed"), assumed);
    rows.push(&words.plain("row-checks"), checks(record, origin, words));
    rows
}

fn listed(record: &Record) -> impl Iterator<Item = &Finding> {
    record.findings.listed.iter().map(|listed| &listed.finding)
}

/// What the checks found, and what was not checked.
fn checks(record: &Record, origin: Origin, words: &Words) -> Vec<String> {
    let found = found(record, words).unwrap_or_else(|| words.plain("checks-passed"));
    let mut lines = match further_checks(record, words).filter(|_| origin == Origin::Files) {
        Some(advice) => vec![format!("{found} {advice}")],
        None => vec![found, assumed::checked(record, origin != Origin::Files, words)],
    };
    let counts = record.findings.counts.iter();
    let notes =
        counts.filter(|count| count.severity == Severity::Note && !assumed::are_all_told(&count.code, count.found));
    let notes: Vec<String> = notes.map(|count| words.heading(&format!("finding-{}", count.code))).collect();
    lines.extend(
        (!notes.is_empty()).then(|| words.say("text-notes", &Values::default().text("notes", notes.join("; ")))),
    );
    lines.extend(status::stations(record, words));
    lines
}

/// Names the options that would check more. `None` if there are none, or if a profile or lower commissions describe
/// the figures.
fn further_checks(record: &Record, words: &Words) -> Option<String> {
    let basis = record.listed(LaterCode::RestsOn.name()).next()?;
    let has_parts = record.listed(LaterCode::PartFigures.name()).next().is_some();
    let key = match (basis.text("ballot_paper")?, basis.text("ballots")?) {
        _ if has_parts || basis.text("columns")? == "described" => return None,
        ("as-found", "not-reconciled") => "checks-add-both",
        ("as-found", "reconciled") => "checks-add-candidates",
        (_, "not-reconciled") => "checks-add-expect",
        _ => return None,
    };
    Some(words.plain(key))
}

/// The doubts of the law that `headline` does not state: the first few, or `all`.
pub(super) fn flags(record: &Record, headline: &[String], all: bool, words: &Words) -> Vec<String> {
    let mut lines = distinct_flags(record, headline, words);
    if let Some(more) = lines.len().checked_sub(FLAGS).filter(|more| *more > 1 && !all) {
        lines.truncate(FLAGS);
        let more = words.say("text-more-doubts", &Values::default().number("more", more as u64, words));
        lines.push(format!("! {more}"));
    }
    lines
}

/// Each doubt of the law once, with its places where the election has several.
fn distinct_flags(record: &Record, headline: &[String], words: &Words) -> Vec<String> {
    let mut flags: Vec<(String, Vec<String>)> = Vec::new();
    let mut known: BTreeMap<String, usize> = BTreeMap::new();
    let is_alone = record.results.iter().flat_map(|result| &result.determinations).count() == 1;
    for (_, contest, result) in rounds::in_order(record) {
        let decided = result.determinations.iter();
        for one in decided.filter(|one| record.progress_in(&contest.id, &one.constituency).is_none()) {
            let names = Names::of(&record.election, &contest.id, &one.constituency, words);
            for flag in &one.flags {
                let said = wording::step(flag, &names, words);
                if is_alone && headline.contains(&said) {
                    continue;
                }
                let said = format!("{said} [{}]", citation::say(&flag.citation, words));
                let place = titles::place(&record.election, contest, &one.constituency, words);
                let at = *known.entry(said.clone()).or_insert_with(|| {
                    flags.push((said, Vec::new()));
                    flags.len() - 1
                });
                flags[at].1.push(place);
            }
        }
    }
    let line = |(said, places): (String, Vec<String>)| match places.get(..PLACES).unwrap_or(&places).join("; ") {
        _ if is_alone => format!("! {said}"),
        named if places.len() > PLACES => format!("! {named}; …: {said}"),
        named => format!("! {named}: {said}"),
    };
    flags.into_iter().map(line).collect()
}

/// How many errors and warnings there are, and how many rows are not counted; nothing where there are none.
fn found(record: &Record, words: &Words) -> Option<String> {
    let say =
        |key: &str, found: u64| (found > 0).then(|| words.say(key, &Values::default().number("found", found, words)));
    let (blocking, accepted) = record.findings.of_severity(Severity::Blocking);
    let blocking =
        blocking.saturating_sub(listed(record).filter(|one| one.is_caused_by(listed(record))).count() as u64);
    let accepted = say("found-accepted", accepted).map(|accepted| format!(" ({accepted})")).unwrap_or_default();
    let found = [
        say("found-blocking", blocking).map(|problems| problems + &accepted),
        say("found-warning", record.findings.of_severity(Severity::Warning).0),
    ];
    let found: Vec<String> = found.into_iter().flatten().collect();
    let found =
        (!found.is_empty()).then(|| words.say("text-findings", &Values::default().names("found", found, words)));
    let rows = record.findings.rows_set_aside;
    let rows = (rows > 0).then(|| words.say("text-rows-not-counted", &Values::default().number("rows", rows, words)));
    found.into_iter().chain(rows).reduce(|found, rows| format!("{found} {rows}"))
}
