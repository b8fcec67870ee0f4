//! The rounds of an election, their dates and the display order of its contests.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::Code;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, StepKey, Value};
use saylau_tally::text::Id;

use crate::view::titles::is_majilis;

/// Returns the first round of a contest, which may be the contest itself.
pub(crate) fn first_round<'e>(election: &'e Election, contest: &'e Contest) -> &'e Contest {
    contest.first_round().and_then(|first| election.contest(first)).unwrap_or(contest)
}

/// Returns the runoff that follows a contest.
pub(crate) fn runoff<'e>(election: &'e Election, first: &Contest) -> Option<&'e Contest> {
    election.contests.iter().find(|other| other.first_round() == Some(&first.id))
}

/// Returns `true` if the only candidate left in a runoff is elected without a vote.
pub(crate) fn is_unopposed(determination: &Determination) -> bool {
    determination.steps.iter().any(|step| step.key == StepKey::ElectedWithoutVote)
}

/// Returns `true` if any votes of `runoff` are counted in `constituency`, or none are needed there.
pub(crate) fn has_begun(record: &Record, runoff: &Contest, constituency: &Id) -> bool {
    let result = record.results.iter().find(|result| result.contest == runoff.id);
    let determination =
        || runoff.determination(&result?.determinations, runoff.constituency(constituency)?.id.as_str());
    record.count_of(&runoff.id, constituency).is_some() || determination().is_some_and(is_unopposed)
}

/// Returns the runoff that follows `first`, if it has begun in `constituency`.
pub(crate) fn counted_runoff<'r>(record: &'r Record, first: &Contest, constituency: &Id) -> Option<&'r Contest> {
    let mut seconds = record.election.contests.iter().filter(|other| other.first_round() == Some(&first.id));
    seconds.find(|second| has_begun(record, second, constituency))
}

/// Returns the date of a runoff, if it is stated.
pub(crate) fn runoff_date(record: &Record, second: &Contest) -> Option<Date> {
    let stated = record.listed(Code::SecondRoundDay).find(|finding| finding.contest.as_ref() == Some(&second.id))?;
    if let Value::Date(day) = stated.values.get("date")? { Some(*day) } else { None }
}

/// Formats the date of a contest that is one of two rounds.
pub(crate) fn format_round_date(record: &Record, contest: &Contest, words: &Words) -> Option<String> {
    let day = match contest.round {
        Round::First => runoff(&record.election, contest)
            .and_then(|second| runoff_date(record, second))
            .map(|_| record.election.date),
        Round::Second { .. } => runoff_date(record, contest),
    };
    day.map(|day| words.date(day))
}

/// Formats the date of an election, and that of its last runoff if it differs.
pub(crate) fn format_dates(record: &Record, words: &Words) -> String {
    let first = words.date(record.election.date);
    let seconds = record.election.contests.iter().filter(|contest| contest.round != Round::First);
    match seconds.filter_map(|second| runoff_date(record, second)).max().filter(|day| *day != record.election.date) {
        Some(last) => tr!(words, "list-and", first, last),
        None => first,
    }
}

/// Returns the contests in display order, each with its one-based index in the record. A chamber's lists precede its
/// constituencies. For a single ballot paper, the deciding round comes first.
pub(crate) fn display_order(record: &Record) -> Vec<(usize, &Contest, &ContestResult)> {
    let election = &record.election;
    let places: BTreeMap<&Id, usize> = election.contests.iter().map(|contest| &contest.id).zip(0..).collect();
    let is_maslikhat = |contest: &Contest| matches!(contest.kind, ContestKind::Maslikhat { .. });
    let (majilis, maslikhat) =
        (election.contests.iter().position(is_majilis), election.contests.iter().position(is_maslikhat));
    let results = (1..).zip(&record.results);
    let mut ordered: Vec<_> = results
        .filter_map(|(number, result)| Some((number, &election.contests[*places.get(&result.contest)?], result)))
        .collect();
    ordered.sort_by_cached_key(|(_, contest, _)| {
        let first = first_round(election, contest);
        let place = places.get(&first.id).copied();
        let body = if is_majilis(first) {
            majilis
        } else if is_maslikhat(first) {
            maslikhat
        } else {
            None
        }
        .or(place);
        let round = match (&contest.round, &first.constituencies[..]) {
            (Round::First, _) => 1,
            (_, [only]) if has_begun(record, contest, &only.id) => 0,
            _ => 2,
        };
        (body, !first.is_of_lists(), place, round)
    });
    ordered
}
