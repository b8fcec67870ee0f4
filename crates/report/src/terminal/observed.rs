//! An observer's figures beside a result, in words for a terminal.

use saylau_tally::text::{Id, Language, visible};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

use super::comparison::{IN_FULL, figure_line};
use crate::comparison::ComparedFigure;
use crate::observed::{Difference, Observation};
use crate::view::corrections::place_in;
use crate::view::titles;

/// How many stations agree, each difference, what follows from them, and what could not be compared.
pub fn render_observation(observation: &Observation, language: Language) -> String {
    let words = &Words::of(language);
    let compared = [head, differences, outcomes].into_iter().filter(|_| !observation.is_empty());
    let paragraphs = compared.map(|lines| lines(observation, words)).chain([left_out(observation, words)]);
    paragraphs.filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}

fn head(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let contests = election.contests.iter().filter(|contest| observation.contests.contains(&contest.id));
    let values = Values::default()
        .names("contests", contests.map(|contest| titles::contest(election, contest, words)), words)
        .number("agreeing", observation.stations_agreeing, words)
        .number("stations", observation.stations_compared, words)
        .number("differences", observation.differences.len() as u64, words)
        .number("figures", observation.figures_compared, words);
    vec![
        words.say("observed-agree", &values),
        words.say("observed-of", &values),
        format!("SHA-256 {}", observation.record_sha256),
    ]
}

fn differences(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let mut lines: Vec<String> =
        (!observation.agrees()).then(|| words.plain("observed-differences")).into_iter().collect();
    for all in observation
        .differences
        .chunk_by(|a, b| (&a.contest, &a.constituency, &a.station) == (&b.contest, &b.constituency, &b.station))
    {
        let Difference { contest, constituency, station, .. } = &all[0];
        let values = Values::default().text("place", place_in(election, contest, constituency, words));
        lines.push(format!("  {}", words.say("comparison-station", &values.text("station", station.as_str()))));
        let names = Names::of(election, contest, constituency, words);
        for one in all {
            let figure =
                ComparedFigure { figure: one.figure.clone(), first: Some(one.result), second: Some(one.observed) };
            lines.push(figure_line(&figure, &names, words));
        }
    }
    lines
}

fn outcomes(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let mut lines = vec![words.plain(match observation.changes_outcome {
        _ if observation.agrees() => return Vec::new(),
        Some(true) => "observed-other-outcome",
        Some(false) => "observed-same-outcome",
        None => "observed-outcome-unknown",
    })];
    for one in &observation.outcomes {
        let names = Names::of(election, &one.contest, &one.constituency, words);
        let [result, observed] =
            [&one.result, &one.observed].map(|outcome| wording::outcome_of(outcome, &names, words));
        let place = place_in(election, &one.contest, &one.constituency, words);
        lines.extend([format!("  {place}"), format!("  - {result}"), format!("  + {observed}")]);
    }
    lines
}

fn left_out(observation: &Observation, words: &Words) -> Vec<String> {
    let contests: Vec<&str> = observation.record.election.contests.iter().map(|contest| contest.id.as_str()).collect();
    let line = |(key, all): (&str, Vec<&str>)| {
        let named = all.iter().take(IN_FULL).copied().chain((all.len() > IN_FULL).then_some("…"));
        let values = Values::default().text("list", visible(&named.collect::<Vec<_>>().join(", ")));
        words.say(key, &values.number("all", all.len() as u64, words).text("contests", contests.join(", ")))
    };
    let lists: [(&str, Vec<&str>); 3] = [
        ("observed-unknown-stations", observation.unknown_stations.iter().map(Id::as_str).collect()),
        ("observed-ambiguous-stations", observation.ambiguous_stations.iter().map(Id::as_str).collect()),
        ("observed-unknown-names", observation.unknown_names.iter().map(String::as_str).collect()),
    ];
    lists.into_iter().filter(|(_, all)| !all.is_empty()).map(line).collect()
}
