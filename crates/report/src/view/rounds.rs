//! The rounds of an election: which follows which, on which days, and in which order readers want its contests.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_record::record::Record;
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::Code;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;
use saylau_words::{Values, Words, numbers};

use crate::view::titles::is_of_majilis;

/// The first round of a contest, which may be that contest itself.
pub(crate) fn first_of<'e>(election: &'e Election, contest: &'e Contest) -> &'e Contest {
    contest.first_round().and_then(|first| election.contest(first)).unwrap_or(contest)
}

/// The second round that follows a contest.
pub(crate) fn second_of<'e>(election: &'e Election, first: &Contest) -> Option<&'e Contest> {
    election.contests.iter().find(|other| other.first_round() == Some(&first.id))
}

/// The same, once anything of it is counted in a constituency.
pub(crate) fn held_after<'r>(record: &'r Record, first: &Contest, constituency: &Id) -> Option<&'r Contest> {
    let mut seconds = record.election.contests.iter().filter(|other| other.first_round() == Some(&first.id));
    seconds.find(|second| record.count_of(&second.id, constituency).is_some())
}

/// The day of a second round, where it is stated.
pub(crate) fn day_of(record: &Record, second: &Contest) -> Option<Date> {
    let mut findings = record.findings.listed.iter().map(|listed| &listed.finding);
    let stated = findings.find(|one| one.code == Code::SecondRoundDay && one.contest.as_ref() == Some(&second.id))?;
    if let Value::Date(day) = stated.values.get("date")? { Some(*day) } else { None }
}

/// The day of a contest that is one of two rounds.
pub(crate) fn day(record: &Record, contest: &Contest, words: &Words) -> Option<String> {
    let day = match contest.round {
        Round::First => {
            second_of(&record.election, contest).and_then(|second| day_of(record, second)).map(|_| record.election.date)
        }
        Round::Second { .. } => day_of(record, contest),
    };
    day.map(|day| numbers::date(day, words.language()))
}

/// The day of an election, and that of its last second round if that is another.
pub(crate) fn days(record: &Record, words: &Words) -> String {
    let first = numbers::date(record.election.date, words.language());
    let seconds = record.election.contests.iter().filter(|contest| contest.round != Round::First);
    match seconds.filter_map(|second| day_of(record, second)).max().filter(|day| *day != record.election.date) {
        Some(second) => {
            let second = numbers::date(second, words.language());
            words.say("list-and", &Values::default().text("first", first).text("last", second))
        }
        None => first,
    }
}

/// The contests as they are shown, each with its number in the record from 1. The lists of a chamber come before its constituencies, and of one ballot
/// paper the deciding round comes first.
pub(crate) fn in_order(record: &Record) -> Vec<(usize, &Contest, &ContestResult)> {
    let election = &record.election;
    let places: BTreeMap<&Id, usize> = election.contests.iter().map(|contest| &contest.id).zip(0..).collect();
    let is_maslikhat = |contest: &Contest| matches!(contest.kind, ContestKind::Maslikhat { .. });
    let (majilis, maslikhat) =
        (election.contests.iter().position(is_of_majilis), election.contests.iter().position(is_maslikhat));
    let results = (1..).zip(&record.results);
    let mut shown: Vec<_> = results
        .filter_map(|(number, result)| Some((number, &election.contests[*places.get(&result.contest)?], result)))
        .collect();
    shown.sort_by_cached_key(|(_, contest, _)| {
        let first = first_of(election, contest);
        let place = places.get(&first.id).copied();
        let body = majilis.filter(|_| is_of_majilis(first)).or(maslikhat.filter(|_| is_maslikhat(first))).or(place);
        let round = match (&contest.round, &first.constituencies[..]) {
            (Round::First, _) => 1,
            (_, [only]) if record.count_of(&contest.id, &only.id).is_some() => 0,
            _ => 2,
        };
        (body, !first.is_of_lists(), place, round)
    });
    shown
}
