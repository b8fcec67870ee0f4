//! What stands below a result in a terminal: the doubts of the law, what was assumed and found, and which law was applied.

use std::collections::BTreeMap;

use saylau_record::record::Record;
use saylau_tally::finding::{Code, Severity};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, citation};

use crate::terminal::summary::law;
use crate::view::{assumed, rounds, status, titles};

/// So many places are named beside one doubt of the law.
const PLACES: usize = 5;

/// So many different doubts are told, unless all are asked for.
const FLAGS: usize = 10;

/// The notes, without those that `headline` has said; with `all`, every doubt of the law.
pub(super) fn lines(record: &Record, headline: &[String], all: bool, words: &Words) -> Vec<String> {
    let mut assumed = assumed::by_code(record, words);
    let law_in_part = assumed.extract_if(.., |(code, _)| *code == Code::LawNotAvailable.name()).count() > 0;
    let others =
        assumed.into_iter().map(|(_, line)| line).filter(|line| !headline.iter().any(|said| line.ends_with(said)));
    let others: Vec<String> = others.map(|line| format!("  {line}")).collect();

    let mut lines = flags(record, headline, words);
    if let Some(more) = lines.len().checked_sub(FLAGS).filter(|more| *more > 1 && !all) {
        lines.truncate(FLAGS);
        lines.push(format!(
            "! {}",
            words.say("text-more-doubts", &Values::default().number("more", more as u64, words))
        ));
    }
    lines.push(assumed::basis(record, words));
    lines.extend((!others.is_empty()).then(|| words.plain("text-assumed")));
    lines.extend(others);
    let counts = record.findings.counts.iter();
    let notes =
        counts.filter(|count| count.severity == Severity::Note && !assumed::are_all_told(&count.code, count.found));
    let notes: Vec<String> = notes.map(|count| words.heading(&format!("finding-{}", count.code))).collect();
    lines.extend(
        (!notes.is_empty()).then(|| words.say("text-notes", &Values::default().text("notes", notes.join("; ")))),
    );
    lines.extend(found(record, words));
    lines.extend(status::stations(record, words));
    lines.extend(law(record, law_in_part, words));
    lines
}

/// Each doubt of the law once, with its places where the election has several.
fn flags(record: &Record, headline: &[String], words: &Words) -> Vec<String> {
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
