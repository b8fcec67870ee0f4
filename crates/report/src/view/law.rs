//! The law or the stated rule by which a result is decided.

use std::collections::{BTreeMap, BTreeSet};

use saylau_record::record::Record;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::Code;
use saylau_tally::law::{Act, Citation, Edition, Evidence};
use saylau_tally::rules::Rule;
use saylau_words::{Values, Words, citation, numbers, wording};

/// The year of the first wording of the Constitution that the program has.
const FIRST_WORDING: i16 = 1998;

/// The label `Law` or `Rule`, and one line for each act or for the stated rule.
pub(crate) fn row(record: &Record, words: &Words) -> (String, Vec<String>) {
    if record.is_all_custom() {
        return (words.plain("row-rule"), stated_rule(record, words));
    }
    let mut by_act: BTreeMap<Act, Vec<Citation>> = BTreeMap::new();
    for cited in cited(record) {
        by_act.entry(cited.act).or_default().push(cited.clone());
    }
    let mut lines: Vec<String> = by_act.iter().map(|(act, cited)| articles(record, *act, cited, words)).collect();
    if lines.is_empty() {
        lines.push(words.say("text-edition", &since(record, words)));
    }
    (words.plain("row-law"), lines)
}

/// The same as sentences for a document.
pub(crate) fn sentences(record: &Record, words: &Words) -> Vec<String> {
    let (label, lines) = row(record, words);
    let separator = if record.is_all_custom() { " " } else { "; " };
    let law = format!("{label}: {}.", lines.join(separator).trim_end_matches('.'));
    [law].into_iter().chain(other_edition(record, words)).collect()
}

/// The name of the edition in force on the day of voting, if another one decides the result.
pub(crate) fn edition_of_the_day(record: &Record) -> Option<&'static str> {
    Edition::on(record.election.date).map(Edition::name).filter(|_| record.is_what_if())
}

/// A sentence that names that edition.
pub(crate) fn other_edition(record: &Record, words: &Words) -> Option<String> {
    Some(words.say("text-other-edition", &Values::default().text("name", edition_of_the_day(record)?)))
}

/// Returns `true` if a step cites an article of the Law on Elections whose wording on that day is not available.
pub(crate) fn rests_on_missing_wording(record: &Record) -> bool {
    let is_available = |cited: &Citation| {
        let mut parameters = record.edition.parameters.iter().filter(|one| one.citation == *cited).peekable();
        parameters.peek().is_some() && parameters.all(|one| one.sure == Evidence::Text)
    };
    record.listed(Code::LawNotAvailable.name()).next().is_some()
        && cited(record).into_iter().any(|cited| cited.act == Act::Elections && !is_available(cited))
}

/// The provisions that the steps cite.
fn cited(record: &Record) -> BTreeSet<&Citation> {
    let steps = record.results.iter().flat_map(|result| &result.determinations).flat_map(|one| &one.steps);
    steps.map(|step| &step.citation).filter(|cited| cited.act != Act::Custom).collect()
}

/// An act with its wording and its cited articles.
fn articles(record: &Record, act: Act, cited: &[Citation], words: &Words) -> String {
    let all = citation::say_all(cited, words);
    let Some((name, articles)) = all.split_once(", ") else { return all };
    let of_constitution = record.edition.parameters.iter().filter(|one| one.citation.act == Act::Constitution);
    let name = match act {
        Act::Constitution if of_constitution.map(|one| one.from.year()).max() == Some(FIRST_WORDING) => {
            words.plain("act-amended-1998")
        }
        Act::Constitution2026 => name.to_owned(),
        _ => words.say("act-as-of", &since(record, words).text("act", name)),
    };
    format!("{name}, {articles}")
}

fn since(record: &Record, words: &Words) -> Values {
    Values::default().text("date", numbers::date(record.edition.in_force_from, words.language()))
}

/// The rule of all contests. If they have different rules, each is shown with its contest.
fn stated_rule(record: &Record, words: &Words) -> Vec<String> {
    let rule = |contest: &Contest| match &contest.kind {
        ContestKind::Custom(rule) => Some(self::rule(record, contest, rule, words)),
        _ => None,
    };
    let mut rules = record.election.contests.iter().filter_map(rule).collect::<BTreeSet<_>>().into_iter();
    match (rules.next(), rules.next()) {
        (Some(rule), None) => rule.iter().map(|sentence| format!("{sentence}.")).collect(),
        _ => vec![words.plain("text-rules")],
    }
}

/// The custom `rule` of a contest with its list settings, as sentences without their full stops.
pub(crate) fn rule(record: &Record, contest: &Contest, rule: &Rule, words: &Words) -> Vec<String> {
    let &Rule::PartyList { seats, bar, base, method } = rule else {
        return vec![wording::capital(&wording::rule(rule, words))];
    };
    let seats = contest.constituencies.iter().map(|one| one.seats.unwrap_or(seats)).fold(0, u64::saturating_add);
    let mut sentences = vec![wording::capital(&wording::rule(&Rule::PartyList { seats, bar, base, method }, words))];
    sentences.extend((contest.constituencies.len() > 1).then(|| words.plain("rule-in-constituencies")));
    sentences.extend(record.has_national_threshold(contest).then(|| words.plain("rule-threshold-in-nation")));
    for (name, threshold) in record.list_settings(contest).list_thresholds() {
        let list = contest.constituencies.iter().flat_map(|one| &one.options).find(|option| option.is_called(name));
        let values = Values::default().text("list", list.map_or(name, |list| list.name.get(words.language())));
        sentences.push(if threshold.exempts() {
            words.say("rule-list-exempt", &values)
        } else {
            words.say("rule-list-threshold", &values.text("bar", wording::bar(threshold, words)))
        });
    }
    sentences
}
