//! Describes the law or custom rule that decides a result.

use std::collections::{BTreeMap, BTreeSet};

use crate::view::lookup;
use saylau_i18n::{Words, citation, tr, wording};
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::finding::Code;
use saylau_tally::law::{Act, Citation, Edition, Evidence};
use saylau_tally::rules::{CustomRule, WhatIf};

/// The year of the earliest wording of the Constitution that the program knows.
const FIRST_WORDING: i16 = 1998;

/// Returns the label `Law` or `CustomRule`, and a line for each act or for the custom rule.
pub(crate) fn row(record: &Record, words: &Words) -> (String, Vec<String>) {
    if record.is_all_custom() {
        return (tr!(words, "row-rule"), custom_rule_lines(record, words));
    }
    let mut by_act: BTreeMap<Act, Vec<Citation>> = BTreeMap::new();
    for cited in citations(record) {
        by_act.entry(cited.act).or_default().push(cited.clone());
    }
    let mut lines: Vec<String> = by_act.iter().map(|(act, cited)| format_act(record, *act, cited, words)).collect();
    if lines.is_empty() {
        lines.push(tr!(words, "text-edition", date = record.edition.in_force_from));
    }
    (tr!(words, "row-law"), lines)
}

/// Like [`row`], but returns full sentences for a document.
pub(crate) fn sentences(record: &Record, words: &Words) -> Vec<String> {
    let (label, lines) = row(record, words);
    let separator = if record.is_all_custom() { " " } else { "; " };
    let law = format!("{label}: {}.", lines.join(separator).trim_end_matches('.'));
    [law].into_iter().chain(other_edition(record, words)).collect()
}

/// Returns the name of the edition in force on the day of voting, if a different one was applied.
pub(crate) fn edition_in_force(record: &Record) -> Option<&'static str> {
    if record.is_under_other_edition() { record.edition_in_force().map(Edition::name) } else { None }
}

/// Returns a sentence that names the edition in force on the day of voting, if a different one was applied.
pub(crate) fn other_edition(record: &Record, words: &Words) -> Option<String> {
    Some(tr!(words, "text-other-edition", name = edition_in_force(record)?))
}

/// Returns a sentence that names the values which a what-if replaces.
pub(crate) fn what_if(record: &Record, words: &Words) -> Option<String> {
    let WhatIf { bar, method, seats } = record.election.contests.iter().find_map(|contest| contest.lists.what_if())?;
    let values = [
        bar.map(|bar| tr!(words, "what-if-threshold", bar = wording::threshold(bar, words))),
        method.map(|method| wording::method(method, words)),
        seats.map(|seats| tr!(words, "text-seats", seats = seats.get())),
    ];
    Some(tr!(words, "what-if-values", values = values.into_iter().flatten().collect::<Vec<_>>().join(", ")))
}

/// Returns `true` if a step cites an article of the Law on Elections whose wording on that day is not available.
pub(crate) fn cites_missing_wording(record: &Record) -> bool {
    let is_available = |cited: &Citation| {
        let mut parameters = record.edition.parameters.iter().filter(|entry| entry.citation == *cited).peekable();
        parameters.peek().is_some() && parameters.all(|entry| entry.sure == Evidence::Text)
    };
    record.listed(Code::LawNotAvailable).next().is_some()
        && citations(record).into_iter().any(|cited| cited.act == Act::Elections && !is_available(cited))
}

/// Returns the provisions that the steps cite.
fn citations(record: &Record) -> BTreeSet<&Citation> {
    let steps = lookup::determinations(record).flat_map(|entry| &entry.steps);
    steps.map(|step| &step.citation).filter(|cited| cited.act != Act::Custom).collect()
}

/// Formats an act with its wording and the cited articles.
fn format_act(record: &Record, act: Act, cited: &[Citation], words: &Words) -> String {
    let all = citation::format_all(cited, words);
    let Some((name, articles)) = all.split_once(", ") else { return all };
    let constitutional = record.edition.parameters.iter().filter(|entry| entry.citation.act == Act::Constitution);
    let name = match act {
        Act::Constitution if constitutional.map(|entry| entry.from.year()).max() == Some(FIRST_WORDING) => {
            tr!(words, "act-amended-1998")
        }
        Act::Constitution2026 => name.to_owned(),
        _ => tr!(words, "act-as-of", act = name, date = record.edition.in_force_from),
    };
    format!("{name}, {articles}")
}

/// Describes the custom rule that all contests share, or refers to the individual contests if their rules differ.
fn custom_rule_lines(record: &Record, words: &Words) -> Vec<String> {
    let rule = |contest: &Contest| match &contest.kind {
        ContestKind::Custom(rule) => Some(self::describe_rule(contest, rule, words)),
        _ => None,
    };
    let mut rules = record.election.contests.iter().filter_map(rule).collect::<BTreeSet<_>>().into_iter();
    match (rules.next(), rules.next()) {
        (Some(rule), None) => rule.iter().map(|sentence| format!("{sentence}.")).collect(),
        _ => vec![tr!(words, "text-rules")],
    }
}

/// Describes a contest's custom `rule` and list settings, as sentences without full stops.
pub(crate) fn describe_rule(contest: &Contest, rule: &CustomRule, words: &Words) -> Vec<String> {
    let &CustomRule::PartyList { seats, bar, base, method } = rule else {
        return vec![wording::capitalize(&wording::rule(rule, words))];
    };
    let what_if = contest.lists.what_if().unwrap_or_default();
    let (bar, method) = (what_if.bar.or(bar), what_if.method.unwrap_or(method));
    let seats_of = |paper: &Constituency| what_if.seats.map(u64::from).or(paper.seats).unwrap_or(seats);
    let seats = contest.constituencies.iter().map(seats_of).fold(0, u64::saturating_add);
    let mut sentences =
        vec![wording::capitalize(&wording::rule(&CustomRule::PartyList { seats, bar, base, method }, words))];
    sentences.extend((contest.constituencies.len() > 1).then(|| tr!(words, "rule-in-constituencies")));
    sentences.extend(contest.has_national_threshold().then(|| tr!(words, "rule-threshold-in-nation")));
    for (name, threshold) in contest.lists.list_thresholds() {
        let list = contest.constituencies.iter().flat_map(|entry| &entry.options).find(|option| option.is_called(name));
        let list = list.map_or(name, |list| list.name.get(words.language()));
        sentences.push(if threshold.exempts() {
            tr!(words, "rule-list-exempt", list)
        } else {
            tr!(words, "rule-list-threshold", list, bar = wording::threshold(threshold, words))
        });
    }
    sentences
}
