//! Tests for maslikhats, which use constituencies, party lists or both, depending on the date and level.

use crate::polls::{MASLIKHAT, Poll, edition, elected, keys, poll, runoff, seats, second_round, unresolved};
use saylau_tally::count::Account::InBoxes;
use saylau_tally::election::{ContestKind, FilledBy, Level};
use saylau_tally::law::{Error, last_day_for_by_election};
use saylau_tally::outcome::{Outcome, QuestionKind};

fn maslikhat(level: Option<Level>, by: Option<FilledBy>, votes: &[(&str, u64)]) -> Poll {
    poll(ContestKind::Maslikhat { level, by }, votes)
}

/// The official votes of 19 March 2023 for the lists of Astana's maslikhat.
const ASTANA: &[(&str, u64)] = &[
    ("amanat", 227_307),
    ("ak-zhol", 56_045),
    ("peoples-party", 18_174),
    ("baytaq", 18_154),
    ("respublica", 5_401),
    ("auyl", 2_147),
    ("against-all", 3_269),
];

#[test]
fn astana_2023_matches_official_seats() {
    let expected = (vec![("amanat", 12), ("ak-zhol", 3), ("peoples-party", 1), ("baytaq", 1)], 0);
    for level in [None, Some(Level::Region)] {
        let determination = maslikhat(level, None, ASTANA).seats(17).decide("2023-03-19").unwrap();
        assert_eq!(seats(&determination.outcome), expected);
        let expected_flags: &[&str] = if level.is_none() { &["region-supposed"] } else { &[] };
        assert_eq!(keys(&determination.flags), expected_flags);
    }
}

#[test]
fn districts_have_lists_from_2018_to_2022() {
    let votes = &[("a", 6000), ("b", 2300), ("c", 1000), ("d", 700)];
    let district = maslikhat(Some(Level::District), None, votes).seats(15);
    assert_eq!(seats(&district.outcome("2021-01-10")).0, [("a", 9), ("b", 3), ("c", 2), ("d", 1)]);
    let below = maslikhat(Some(Level::District), None, &[("a", 6001), ("b", 2300), ("c", 1000), ("d", 699)]).seats(15);
    assert_eq!(seats(&below.outcome("2021-01-10")).0, [("a", 10), ("b", 4), ("c", 1)]);
    assert!(matches!(district.decide("2023-03-19").unwrap_err(), Error::NoLists { .. }));
}

#[test]
fn runner_up_gets_at_least_one_seat() {
    let votes = &[("a", 18_000), ("b", 900), ("against-all", 1_100)];
    assert_eq!(
        seats(&maslikhat(None, Some(FilledBy::Lists), votes).seats(17).outcome("2023-03-19")).0,
        [("a", 16), ("b", 1)]
    );
}

#[test]
fn constituencies_use_plurality_from_2004() {
    let votes = &[("a", 30), ("b", 40), ("c", 30)];
    assert_eq!(poll(MASLIKHAT, votes).outcome("2004"), elected(&["b"]));
    assert_eq!(poll(MASLIKHAT, votes).outcome("2023-03-19"), elected(&["b"]));
    let two_seats = poll(MASLIKHAT, votes).seats(2);
    assert_eq!(two_seats.outcome("2004"), unresolved(QuestionKind::Winner, &["a", "c"], 1));
    let short = poll(MASLIKHAT, votes).seats(4).decide("2004").unwrap();
    assert_eq!(keys(&short.flags), ["seats-left-empty"]);
}

#[test]
fn majority_is_needed_before_2004() {
    let votes = |a, b| poll(MASLIKHAT, &[("a", a), ("b", b), ("c", 10)]).account(InBoxes, 100);
    assert_eq!(votes(51, 39).outcome("2003-09-20"), elected(&["a"]));
    assert_eq!(votes(50, 40).outcome("2003-09-20"), runoff("a", "b"));
    let second = |b| second_round(&votes(50, 40), &poll(MASLIKHAT, &[("a", 30), ("b", b)]), &[], "2003-09-20");
    assert_eq!(second(31).unwrap().outcome, elected(&["b"]));
    assert_eq!(second(30).unwrap().outcome, unresolved(QuestionKind::Winner, &["a", "b"], 1));
}

#[test]
fn two_candidates_without_a_majority_need_a_ruling_before_2004() {
    let votes = || poll(MASLIKHAT, &[("a", 50), ("b", 40)]).account(InBoxes, 100);
    let readings = ["runoff", "repeat-election"];
    assert_eq!(votes().outcome("1999"), unresolved(QuestionKind::Reading, &readings, 1));
    let ruled =
        readings.map(|reading| votes().with_decision(QuestionKind::Reading, &readings, &[reading]).outcome("1999"));
    assert_eq!(ruled, [runoff("a", "b"), Outcome::RepeatElection]);
}

#[test]
fn lists_begin_in_2019() {
    let votes = maslikhat(None, None, &[("a", 450), ("b", 300), ("c", 250)]);
    assert_eq!(votes.outcome("2018-12-31"), elected(&["a"]));
    assert_eq!(votes.outcome("2019-01-01"), unresolved(QuestionKind::MissingFigure, &["by"], 1));
}

#[test]
fn tie_leads_to_runoff_since_2023() {
    let tied = poll(MASLIKHAT, &[("a", 40), ("b", 40), ("c", 20)]);
    assert_eq!(tied.outcome("2023-03-19"), runoff("a", "b"));
    assert_eq!(tied.outcome("2016-03-20"), unresolved(QuestionKind::Winner, &["a", "b"], 1));
    let two = poll(MASLIKHAT, &[("a", 50), ("b", 50)]);
    assert_eq!(two.outcome("2023-03-19"), unresolved(QuestionKind::Winner, &["a", "b"], 1));
    let three = poll(MASLIKHAT, &[("a", 30), ("b", 30), ("c", 30)]);
    assert_eq!(three.outcome("2023-03-19"), unresolved(QuestionKind::RunoffPair, &["a", "b", "c"], 2));
    let runoff_poll = poll(MASLIKHAT, &[("a", 9), ("b", 8)]);
    assert_eq!(second_round(&tied, &runoff_poll, &[], "2023-03-19").unwrap().outcome, elected(&["a"]));
    // The second round need not repeat the level.
    let in_district = maslikhat(Some(Level::District), None, &[("a", 40), ("b", 40), ("c", 20)]);
    assert_eq!(second_round(&in_district, &runoff_poll, &[], "2023-03-19").unwrap().outcome, elected(&["a"]));
    // The sole remaining candidate is elected without a vote.
    assert_eq!(second_round(&tied, &runoff_poll, &["a"], "2023-03-19").unwrap().outcome, elected(&["b"]));
}

#[test]
fn by_election_keeps_constituency_rule() {
    let votes = &[("a", 450), ("b", 300), ("c", 250)];
    let filled_by = |by| maslikhat(Some(Level::Region), by, votes).decide("2019-10-27").unwrap();
    let won = filled_by(Some(FilledBy::ByElection));
    assert_eq!((won.outcome, keys(&won.flags)), (elected(&["a"]), vec!["filled-as-before"]));
    for method in [None, Some(FilledBy::Constituencies)] {
        assert_eq!(filled_by(method).outcome, unresolved(QuestionKind::MissingFigure, &["by"], 1));
    }
    // Lists now fill half of the seats, but a by-election has no lists.
    let later = maslikhat(Some(Level::Region), Some(FilledBy::ByElection), votes).decide("2023-03-19").unwrap();
    assert_eq!((later.outcome, keys(&later.flags)), (elected(&["a"]), vec![]));
}

#[test]
fn zero_votes_elect_nobody() {
    assert_eq!(poll(MASLIKHAT, &[("a", 0), ("b", 0), ("c", 0)]).outcome("2023-03-19"), Outcome::NotElected);
}

#[test]
fn by_election_ends_a_year_before_the_term() {
    let last = |kind, elected: &str, day| {
        last_day_for_by_election(&kind, elected.parse().unwrap(), edition(day)).map(|last| last.to_string())
    };
    assert_eq!(last(MASLIKHAT, "2023-03-19", "2026-10-25").unwrap(), "2027-03-19");
    assert_eq!(last(MASLIKHAT, "2003-09-20", "2005-10-30").unwrap(), "2006-09-20");
    assert_eq!(last(ContestKind::Senate, "2017-06-28", "2019-10-27").unwrap(), "2022-06-28");
    // The limit was on the day of the vacancy.
    assert_eq!(last(MASLIKHAT, "1999-10-10", "2002-10-27").unwrap(), "2003-10-10");
    assert_eq!(last(ContestKind::Akim, "2023-11-05", "2026-10-25"), None);
}
