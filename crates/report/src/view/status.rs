//! Describes the status of a result and anything that is unresolved.

use saylau_tally::election::Contest;
use saylau_tally::finding::Severity;

use crate::view::commission_decisions::OmittedStations;
use crate::view::{contest, lookup, titles};
use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_record::state::{Progress, State};

/// Returns the status label of a result.
pub(crate) fn label(record: &Record, state: &State, words: &Words) -> String {
    match state {
        State::Counting(progress) => self::progress(*progress, words),
        State::OtherEdition { edition } => tr!(words, "state-other-edition", name = edition),
        State::Open => tr!(words, "state-open"),
        State::Certified { signed, members } => tr!(words, "state-certified", signed, members),
        State::OwnRule | State::Counted if record.provisional => tr!(words, "state-provisional"),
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

/// Returns `true` if stations are missing or were left out by the commission.
fn lacks_stations(record: &Record) -> bool {
    let lacks =
        |contest: &Contest| record.progress(&contest.id).is_some() || OmittedStations::new(record, contest).is_some();
    record.election.contests.iter().any(lacks)
}

/// Returns the number of stations, if every contest states it.
fn expected_station_count(record: &Record) -> Option<u64> {
    let stated = |contest: &Contest| record.expected.iter().find(|expected| expected.contest == contest.id)?.stations;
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
    let (blocking, accepted) = record.findings.count_severity(Severity::Blocking);
    let open = blocking.saturating_sub(accepted);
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
