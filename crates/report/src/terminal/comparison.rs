//! Two results side by side, in words for a terminal.

use std::fmt::Write as _;

use saylau_tally::correction::Corrected;
use saylau_tally::text::{Id, Language, visible};

use crate::comparison::{
    ComparedContest, ComparedFigure, ComparedFigures, ComparedFinding, ComparedResult, Comparison, Held,
};
use crate::view::corrections::place_in;
use crate::view::{standing, status, titles};
use saylau_record::record::Record;
use saylau_words::wording::Names;
use saylau_words::{Values, Words, numbers};

/// How many stations of a contest, or findings, are said one by one.
pub(super) const IN_FULL: usize = 20;

/// What differs between two results, in words.
pub fn render_comparison(comparison: &Comparison, language: Language) -> String {
    let words = Words::of(language);
    let mut text = String::new();
    let results = comparison.results.iter().zip(&comparison.records);
    for (key, (result, record)) in ["comparison-first", "comparison-second"].into_iter().zip(results) {
        let name = Values::default().text("name", &result.edition);
        let status = status::label(record, &result.state, &words);
        let edition = words.say("comparison-edition", &name);
        let _ = writeln!(text, "{}: {}\n    {status}; {edition}", words.plain(key), result.record_sha256);
    }
    let [first, second] = &comparison.results;
    let names = |one: &ComparedResult, other: &ComparedResult| one.replaces.as_ref() == Some(&other.record_sha256);
    let relation = match &first.replaces {
        _ if names(second, first) => Some(words.plain("comparison-follows")),
        _ if names(first, second) => Some(words.plain("comparison-precedes")),
        Some(same) if second.replaces.as_ref() == Some(same) && first.record_sha256 != second.record_sha256 => {
            Some(words.say("comparison-fork", &Values::default().text("sha256", same)))
        }
        _ => None,
    };
    if let Some(relation) = relation {
        let _ = writeln!(text, "{relation}");
    }
    if comparison.equal {
        let _ = writeln!(text, "\n{}", words.plain("comparison-equal"));
        return text;
    }
    for contest in &comparison.contests {
        put_contest(&mut text, comparison, contest, &words);
    }
    findings(&mut text, "comparison-gone", &comparison.findings_gone, &words);
    findings(&mut text, "comparison-new", &comparison.findings_new, &words);
    let members = Values::default().text("members", comparison.members.join(", "));
    let _ = writeln!(text, "\n{}", words.say("comparison-members", &members));
    text
}

fn put_contest(text: &mut String, comparison: &Comparison, contest: &ComparedContest, words: &Words) {
    let election = &comparison.records[1].election;
    let place = |constituency: &Id| place_in(election, &contest.contest, constituency, words);
    for outcome in &contest.outcomes {
        let say = |record: &Record| {
            let result = record.results.iter().find(|result| result.contest == contest.contest);
            let all = result.into_iter().flat_map(|result| &result.determinations);
            let found = all.into_iter().find(|one| one.constituency == outcome.constituency);
            let none = || words.plain("comparison-none");
            let found = record.election.contest(&contest.contest).zip(found);
            found.map_or_else(none, |(contest, found)| standing::outcome(record, contest, found, words))
        };
        let [first, second] = &comparison.records;
        let values = Values::default().text("place", place(&outcome.constituency));
        let _ = writeln!(text, "\n{}:", words.say("comparison-outcome", &values));
        let _ = writeln!(text, "  - {}\n  + {}", say(first), say(second));
    }
    for sum in &contest.sums {
        let values = Values::default().text("place", place(&sum.constituency));
        let _ = writeln!(text, "\n{}:", words.say("comparison-sum", &values));
        figures(text, comparison, contest, sum, words);
    }
    if contest.stations.is_empty() {
        return;
    }
    let title =
        election.contest(&contest.contest).map(|contest| titles::contest(election, contest, words)).unwrap_or_default();
    let values = Values::default().number("stations", number(contest.stations.len()), words).text("place", title);
    let _ = writeln!(text, "\n{}", words.say("comparison-stations", &values));
    for station in contest.stations.iter().take(IN_FULL) {
        let key = match station.held {
            Held::Both => "comparison-station",
            Held::First => "comparison-station-first",
            Held::Second => "comparison-station-second",
        };
        let name = station.station.as_ref().map_or("", Id::as_str);
        let values = Values::default().text("station", name).text("place", place(&station.constituency));
        let _ = writeln!(text, "  {}", words.say(key, &values));
        figures(text, comparison, contest, station, words);
    }
    more(text, contest.stations.len(), words);
}

fn figures(text: &mut String, comparison: &Comparison, contest: &ComparedContest, of: &ComparedFigures, words: &Words) {
    let names = Names::of(&comparison.records[1].election, &contest.contest, &of.constituency, words);
    for figure in &of.figures {
        let _ = writeln!(text, "{}", figure_line(figure, &names, words));
    }
}

pub(super) fn figure_line(figure: &ComparedFigure, names: &Names, words: &Words) -> String {
    let say = |figure: Option<u64>| {
        let none = || words.plain("correction-not-reported");
        figure.map_or_else(none, |figure| numbers::whole(figure, words.language()))
    };

    let name = match &figure.figure {
        Corrected::Account(account) => words.plain(&format!("account-{}", account.name())),
        Corrected::Option(id) => names.option(id),
    };
    let moved = match (figure.first, figure.second) {
        (Some(first), Some(second)) if second > first => {
            format!(" (+{})", numbers::whole(second - first, words.language()))
        }
        (Some(first), Some(second)) => format!(" (−{})", numbers::whole(first - second, words.language())),
        _ => String::new(),
    };
    format!("    {name}: {} → {}{moved}", say(figure.first), say(figure.second))
}

fn findings(text: &mut String, key: &str, findings: &[ComparedFinding], words: &Words) {
    if findings.is_empty() {
        return;
    }
    let values = Values::default().number("findings", number(findings.len()), words);
    let _ = writeln!(text, "\n{}", words.say(key, &values));
    for finding in findings.iter().take(IN_FULL) {
        let station = if finding.station.is_empty() { String::new() } else { format!(" [{}]", finding.station) };
        let heading = words.heading(&format!("finding-{}", finding.code));
        let _ = writeln!(text, "  {}", visible(&format!("{}{station}: {heading}", finding.code)));
    }
    more(text, findings.len(), words);
}

fn more(text: &mut String, all: usize, words: &Words) {
    if all > IN_FULL {
        let values = Values::default().number("more", number(all - IN_FULL), words);
        let _ = writeln!(text, "  {}", words.say("comparison-more", &values));
    }
}

fn number(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}
