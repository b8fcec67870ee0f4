//! Renders a comparison of two results as text for a terminal.

use std::fmt::Write as _;

use saylau_i18n::wording::Names;
use saylau_i18n::{Values, Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::correction::Corrected;
use saylau_tally::text::{Id, Language, visible};

use crate::comparison::{
    ComparedContest, ComparedFigure, ComparedFigures, ComparedFinding, ComparedResult, Comparison, Presence,
};
use crate::view::corrections::{format_value, place_name};
use crate::view::{lookup, standing, status, titles};

/// The maximum number of stations or findings that are listed individually.
pub(super) const MAX_LISTED: usize = 20;

/// Renders the differences between two results.
pub fn render_comparison(comparison: &Comparison, language: Language) -> String {
    let words = crate::view::lookup::words(&comparison.records[1], language);
    let mut text = String::new();
    let results = comparison.results.iter().zip(&comparison.records);
    for (key, (result, record)) in [key!("comparison-first"), key!("comparison-second")].into_iter().zip(results) {
        let status = status::label(record, &result.state, &words);
        let edition = tr!(words, "comparison-edition", name = result.edition);
        let _ = writeln!(text, "{}: {}\n    {status}; {edition}", words.message(key), result.record_sha256);
    }
    let [first, second] = &comparison.results;
    let supersedes =
        |newer: &ComparedResult, older: &ComparedResult| newer.replaces.as_ref() == Some(&older.record_sha256);
    let relation = match &first.replaces {
        _ if supersedes(second, first) => Some(tr!(words, "comparison-follows")),
        _ if supersedes(first, second) => Some(tr!(words, "comparison-precedes")),
        Some(same) if second.replaces.as_ref() == Some(same) && first.record_sha256 != second.record_sha256 => {
            Some(tr!(words, "comparison-fork", sha256 = same))
        }
        _ => None,
    };
    if let Some(relation) = relation {
        let _ = writeln!(text, "{relation}");
    }
    if comparison.equal {
        let _ = writeln!(text, "\n{}", tr!(words, "comparison-equal"));
        return text;
    }
    for contest in &comparison.contests {
        write_contest(&mut text, comparison, contest, &words);
    }
    write_findings(&mut text, key!("comparison-gone"), &comparison.findings_gone, &words);
    write_findings(&mut text, key!("comparison-new"), &comparison.findings_new, &words);
    if !comparison.members.is_empty() {
        let _ = writeln!(text, "\n{}", tr!(words, "comparison-members", members = comparison.members.join(", ")));
    }
    text
}

fn write_contest(text: &mut String, comparison: &Comparison, contest: &ComparedContest, words: &Words) {
    let election = &comparison.records[1].election;
    let place = |constituency: &Id| place_name(election, &contest.contest, constituency, words);
    for outcome in &contest.outcomes {
        let describe = |record: &Record| {
            let found = lookup::determination(&record.results, &contest.contest, &outcome.constituency);
            let none = || tr!(words, "comparison-none");
            let found = record.election.contest(&contest.contest).zip(found);
            found.map_or_else(none, |(contest, found)| {
                standing::outcome(record, contest, found, &lookup::words(record, words.language()))
            })
        };
        let [first, second] = &comparison.records;
        let _ = writeln!(text, "\n{}:", tr!(words, "comparison-outcome", place = place(&outcome.constituency)));
        let _ = writeln!(text, "  - {}\n  + {}", describe(first), describe(second));
    }
    for sum in &contest.sums {
        let _ = writeln!(text, "\n{}:", tr!(words, "comparison-sum", place = place(&sum.constituency)));
        write_figures(text, comparison, contest, sum, words);
    }
    if contest.stations.is_empty() {
        return;
    }
    let title = election.contest(&contest.contest).map_or_default(|contest| titles::contest(election, contest, words));
    let _ = writeln!(text, "\n{}", tr!(words, "comparison-stations", stations = contest.stations.len(), place = title));
    for station in contest.stations.iter().take(MAX_LISTED) {
        let key = match station.held {
            Presence::Both => key!("comparison-station"),
            Presence::First => key!("comparison-station-first"),
            Presence::Second => key!("comparison-station-second"),
        };
        let name = station.station.as_ref().map_or("", Id::as_str);
        let values = Values::default().text("station", name).text("place", place(&station.constituency));
        let _ = writeln!(text, "  {}", words.say(key, &values));
        write_figures(text, comparison, contest, station, words);
    }
    write_omitted_count(text, contest.stations.len(), words);
}

fn write_figures(
    text: &mut String,
    comparison: &Comparison,
    contest: &ComparedContest,
    compared: &ComparedFigures,
    words: &Words,
) {
    let names = Names::new(&comparison.records[1].election, &contest.contest, &compared.constituency, words);
    for figure in &compared.figures {
        let _ = writeln!(text, "{}", figure_line(figure, &names, words));
    }
}

pub(super) fn figure_line(figure: &ComparedFigure, names: &Names, words: &Words) -> String {
    let name = match &figure.figure {
        Corrected::Account(account) => words.account(*account),
        Corrected::Option(id) => names.option(id),
    };
    let delta = match (figure.first, figure.second) {
        (Some(first), Some(second)) if second > first => {
            format!(" (+{})", words.votes(second - first))
        }
        (Some(first), Some(second)) => format!(" (−{})", words.votes(first - second)),
        _ => String::new(),
    };
    format!("    {name}: {} → {}{delta}", format_value(figure.first, words), format_value(figure.second, words))
}

fn write_findings(text: &mut String, key: &str, findings: &[ComparedFinding], words: &Words) {
    if findings.is_empty() {
        return;
    }
    let _ = writeln!(text, "\n{}", words.say_number(key, "findings", findings.len() as u64));
    for finding in findings.iter().take(MAX_LISTED) {
        let station = if finding.station.is_empty() { String::new() } else { format!(" [{}]", finding.station) };
        let heading = words.finding_heading(&finding.code);
        let _ = writeln!(text, "  {}", visible(&format!("{}{station}: {heading}", finding.code)));
    }
    write_omitted_count(text, findings.len(), words);
}

fn write_omitted_count(text: &mut String, all: usize, words: &Words) {
    if all > MAX_LISTED {
        let _ = writeln!(text, "  {}", tr!(words, "comparison-more", more = all - MAX_LISTED));
    }
}
