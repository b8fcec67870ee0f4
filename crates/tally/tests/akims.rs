//! Tests for direct elections of akims.

use crate::polls::{elected, ids, keys, poll, second_round};
use saylau_tally::election::ContestKind::Akim;
use saylau_tally::outcome::Outcome;

#[test]
fn most_votes_elect_despite_against_all() {
    let determination = poll(Akim, &[("a", 101), ("b", 100), ("c", 99), ("against-all", 700)]).decide("2023-11-05");
    let determination = determination.unwrap();
    assert_eq!(determination.outcome, elected(&["a"]));
    assert!(determination.steps.iter().all(|step| format!("{:?}", step.citation).contains("113-10")));
}

#[test]
fn tie_repeats_election_until_july_2026() {
    let tie = poll(Akim, &[("a", 100), ("b", 100), ("c", 100), ("d", 99)]);
    assert_eq!(tie.outcome("2026-06-30"), Outcome::RepeatElection);
    assert_eq!(tie.outcome("2026-07-01"), Outcome::Runoff { between: ids(&["a", "b", "c"]) });
}

#[test]
fn repeat_voting_elects_by_plurality_and_leaves_another_tie_open() {
    let tie = poll(Akim, &[("a", 100), ("b", 100), ("c", 99)]);
    let outcome = |b| second_round(&tie, &poll(Akim, &[("a", 50), ("b", b)]), &[], "2026-07-01").unwrap().outcome;
    assert_eq!(outcome(51), elected(&["b"]));
    assert!(matches!(outcome(50), Outcome::Unresolved { .. }), "{:?}", outcome(50));
}

#[test]
fn a_single_candidate_is_flagged() {
    let determination = poll(Akim, &[("a", 100), ("against-all", 7)]).decide("2023-11-05").unwrap();
    assert!(keys(&determination.flags).contains(&"akim-election-postponed"));
}

#[test]
fn not_elected_before_may_2021() {
    let poll = poll(Akim, &[("a", 101), ("b", 100)]);
    assert!(poll.decide("2021-05-23").is_err());
    assert_eq!(poll.outcome("2021-07-25"), elected(&["a"]));
}
