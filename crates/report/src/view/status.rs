//! Describes the status of a result and anything that is unresolved.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, tr};
use saylau_record::progress::Progress;
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::Language;

use crate::view::commission_decisions::OmittedStations;
use crate::view::{contest, lookup, titles};

/// Returns the status label of a result.
pub(crate) fn label(record: &Record, state: &State, words: &Words) -> String {
    beside_what_if(record, state, state_label(record, state, words), words)
}

/// Adds the label of a what-if to the `label` of any other state that it is in.
pub(crate) fn beside_what_if(record: &Record, state: &State, label: String, words: &Words) -> String {
    if record.is_what_if() && *state != State::WhatIf {
        format!("{}. {label}", tr!(words, "state-what-if"))
    } else {
        label
    }
}

fn state_label(record: &Record, state: &State, words: &Words) -> String {
    // A college of electors is no station.
    let lacks_stations = || {
        record.lacks_stations() && record.election.contests.iter().all(|contest| contest.kind != ContestKind::Senate)
    };
    match state {
        State::Counting(progress) if progress.stations.map_or_else(lacks_stations, |all| all > progress.counted) => {
            self::progress(*progress, words)
        }
        State::Counting(Progress { counted, stations: Some(stations) }) => {
            tr!(words, "state-provisional-of", counted, stations)
        }
        State::Counting(_) => tr!(words, "state-provisional"),
        State::OtherEdition { edition } => tr!(words, "state-other-edition", name = edition),
        State::Open => tr!(words, "state-open"),
        State::WhatIf => tr!(words, "state-what-if"),
        State::Certified { signed, members } => tr!(words, "state-certified", signed, members),

        State::OwnRule if record.commission.is_none() => tr!(words, "state-unofficial"),
        State::OwnRule | State::Counted => tr!(words, "state-counted"),
    }
}

/// Describes how many stations have reported.
pub(crate) fn progress(progress: Progress, words: &Words) -> String {
    let counted = progress.counted;
    match progress.stations {
        Some(stations) => tr!(words, "state-counting", counted, stations),
        None => tr!(words, "state-counting-unknown", counted),
    }
}

/// Returns the banner printed on every sheet of a result that is not final.
pub(crate) fn banner(record: &Record, words: &Words) -> Option<String> {
    let state = State::new(record, None);
    (!state.is_final()).then(|| label(record, &state, words))
}

/// Puts the banner in front of the title of a document. Tabs, bookmarks and link previews show nothing else of it.
pub(crate) fn titled(record: &Record, title: String, words: &Words) -> String {
    let banner = banner(record, words).filter(|banner| !title.starts_with(banner));
    banner.map(|banner| format!("{banner}. {title}")).unwrap_or(title)
}

/// Returns the status label of a result that is not final.
pub fn status_banner(record: &Record, language: Language) -> Option<String> {
    banner(record, &Words::new(language))
}

/// Returns `true` if stations are missing or were left out by the commission.
fn lacks_stations(record: &Record) -> bool {
    record.lacks_stations()
        || record.election.contests.iter().any(|contest| OmittedStations::new(record, contest).is_some())
}

/// Returns the number of stations, if every contest states it.
fn expected_station_count(record: &Record) -> Option<u64> {
    let stated = |contest: &Contest| record.expected_in(&contest.id)?.stations;
    record.election.contests.iter().map(stated).collect::<Option<Vec<u64>>>()?.into_iter().max()
}

/// Describes the area covered and states that all its stations have reported. Returns `None` if that is not known.
pub(crate) fn coverage_note(record: &Record, words: &Words) -> Option<String> {
    let part = record.election.part.as_ref();
    let part = part.map(|part| tr!(words, "expected-part", part = part.get(words.language())));
    let all_in = expected_station_count(record).map(|stations| tr!(words, "expected-all-in", stations));
    if lacks_stations(record) {
        None
    } else {
        part.into_iter().chain(all_in).reduce(|part, all_in| format!("{part} {all_in}"))
    }
}

/// Returns a sentence for each reason why the result is unresolved.
pub(crate) fn reasons(record: &Record, words: &Words) -> Vec<String> {
    let mut reasons = Vec::new();
    let open = record.open_errors();
    if open > 0 {
        reasons.push(tr!(words, "reason-findings", findings = open));
    }
    for (contest, result) in lookup::results(record) {
        for determination in lookup::fully_counted(record, result).filter(|entry| contest::is_open(entry)) {
            let names = Names::new(&record.election, &contest.id, &determination.constituency, words);
            let place = titles::place(&record.election, contest, &determination.constituency, words);
            reasons.push(format!("{place}: {}", wording::outcome(determination, &names, words)));
        }
    }
    reasons
}
