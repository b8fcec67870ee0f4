//! Renders the comparison with an observer's figures as text for a terminal.

use std::collections::BTreeMap;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, tr};
use saylau_tally::text::{Id, Language, visible};

use super::comparison::{MAX_LISTED, figure_line};
use crate::comparison::ComparedFigure;
use crate::observed::{Difference, Observation};
use crate::view::corrections::place_name;
use crate::view::{annulments, status, titles};

/// Renders the number of matching stations, each difference, the effect on the outcomes, and what could not be
/// compared.
pub fn render_observation(observation: &Observation, language: Language) -> String {
    let words = &Words::new(language).for_what_if(observation.record.is_what_if());
    let compared = (!observation.is_empty())
        .then(|| [header_lines, difference_lines, outcome_lines].into_iter())
        .into_iter()
        .flatten();
    let paragraphs = compared
        .map(|lines| lines(observation, words))
        .chain([annulled_lines, unmatched_lines].map(|lines| lines(observation, words)));
    paragraphs.filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}

fn header_lines(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let contests = election.contests.iter().filter(|contest| observation.contests.contains(&contest.id));
    let unmatched = observation.unknown_stations.len()
        + observation.ambiguous_stations.len()
        + observation.merged_stations.len()
        + observation.annulled_stations.iter().filter(|station| !station.repeated).count();
    let values = Values::default()
        .names("contests", contests.map(|contest| titles::contest(election, contest, words)), words)
        .number("agreeing", observation.stations_agreeing, words)
        .number("stations", observation.stations_compared + unmatched as u64, words)
        .number("differences", observation.differences.len() as u64, words)
        .number("figures", observation.figures_compared, words);
    let mut lines = vec![words.say(key!("observed-agree"), &values), words.say(key!("observed-of"), &values)];
    lines.extend(status::banner(&observation.record, words).map(|banner| banner + "."));
    lines.push(format!("SHA-256 {}", observation.record_sha256));
    lines
}

fn difference_lines(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let mut lines: Vec<String> =
        observation.has_differences().then(|| tr!(words, "observed-differences")).into_iter().collect();
    for group in observation
        .differences
        .chunk_by(|a, b| (&a.contest, &a.constituency, &a.station) == (&b.contest, &b.constituency, &b.station))
    {
        let Difference { contest, constituency, station, .. } = &group[0];
        let place = place_name(election, contest, constituency, words);
        lines.push(format!("  {}", tr!(words, "comparison-station", place, station = station.as_str())));
        let names = Names::new(election, contest, constituency, words);
        for difference in group {
            let figure = ComparedFigure {
                figure: difference.figure.clone(),
                first: Some(difference.result),
                second: Some(difference.observed),
            };
            lines.push(figure_line(&figure, &names, words));
        }
    }
    lines
}

fn outcome_lines(observation: &Observation, words: &Words) -> Vec<String> {
    let election = &observation.record.election;
    let mut lines = vec![words.message(match observation.changes_outcome {
        _ if observation.agrees() => return Vec::new(),
        Some(true) => key!("observed-other-outcome"),
        Some(false) => key!("observed-same-outcome"),
        None => key!("observed-outcome-unknown"),
    })];
    for change in &observation.outcomes {
        let names = Names::new(election, &change.contest, &change.constituency, words);
        let [result, observed] =
            [&change.result, &change.observed].map(|outcome| wording::plain_outcome(outcome, &names, words));
        let place = place_name(election, &change.contest, &change.constituency, words);
        lines.extend([format!("  {place}"), format!("  - {result}"), format!("  + {observed}")]);
    }
    lines
}

fn unmatched_lines(observation: &Observation, words: &Words) -> Vec<String> {
    let contests: Vec<&str> = observation.record.election.contests.iter().map(|contest| contest.id.as_str()).collect();
    let line = |(key, all): (&str, Vec<&str>)| {
        let named = all.iter().take(MAX_LISTED).copied().chain((all.len() > MAX_LISTED).then_some("…"));
        let values = Values::default().text("list", visible(&named.collect::<Vec<_>>().join(", ")));
        words.say(key, &values.number("all", all.len() as u64, words).text("contests", contests.join(", ")))
    };
    let accounts = observation.unknown_accounts.iter().map(|account| words.account(*account));
    let accounts: Vec<String> = accounts.collect();
    let lists: [(&str, Vec<&str>); 5] = [
        (key!("observed-unknown-stations"), observation.unknown_stations.iter().map(Id::as_str).collect()),
        (key!("observed-ambiguous-stations"), observation.ambiguous_stations.iter().map(Id::as_str).collect()),
        (key!("observed-merged-stations"), observation.merged_stations.iter().map(Id::as_str).collect()),
        (key!("observed-unknown-names"), observation.unknown_names.iter().map(String::as_str).collect()),
        (key!("observed-unknown-accounts"), accounts.iter().map(String::as_str).collect()),
    ];
    lists.into_iter().filter(|(_, all)| !all.is_empty()).map(line).collect()
}

/// Returns a line for each annulment of the observer's stations.
fn annulled_lines(observation: &Observation, words: &Words) -> Vec<String> {
    let record = &observation.record;
    let mut by_act = BTreeMap::<_, Vec<String>>::new();
    for station in &observation.annulled_stations {
        by_act
            .entry((&station.contest, station.annulment, station.repeated))
            .or_default()
            .push(station.station.to_string());
    }
    let line = |((contest, annulment, repeated), stations): ((&Id, usize, bool), Vec<String>)| {
        let contest = record.election.contest(contest)?;
        let key = if repeated { key!("observed-repeated-stations") } else { key!("observed-annulled-stations") };
        let values = Values::default()
            .number("all", stations.len() as u64, words)
            .text("list", visible(&annulments::first_names(stations)))
            .text("act", annulments::describe(record, contest, contest.annulments.get(annulment)?, words));
        Some(words.say(key, &values))
    };
    by_act.into_iter().filter_map(line).collect()
}
