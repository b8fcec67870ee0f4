//! Tests for Senate elections: the quorum of electors, the majority, and conflicts between the two laws.

use crate::polls::{Poll, elected, keys, poll, runoff, second_round, unresolved};
use saylau_tally::count::Account::{InBoxes, Invalid, OnList, Present};
use saylau_tally::election::ContestKind::Senate;
use saylau_tally::outcome::{Outcome, QuestionKind, Step};

fn college(votes: &[(&str, u64)], invalid: u64, electors: u64) -> Poll {
    poll(Senate, votes).account(Invalid, invalid).account(OnList, electors)
}

/// Asserts that the last step repeats the election, and returns the key of the step before it.
fn repeat_reason(steps: &[Step]) -> &str {
    let [.., repeat_reason, last] = steps else { panic!("expected at least two steps") };
    assert_eq!((last.key.as_str(), &*last.citation.article), ("repeated-within-two-months", "80"));
    repeat_reason.key.as_str()
}

#[test]
fn quorum_applies_to_second_round() {
    let first = college(&[("a", 40), ("b", 30), ("c", 20)], 0, 100);
    // The second round is held on the same day, so its protocol need not repeat the number of electors.
    let second =
        |a, b| second_round(&first, &poll(Senate, &[("a", a), ("b", b)]).account(Invalid, 0), &[], "2004").unwrap();
    assert_eq!(second(0, 1).outcome, Outcome::NotValid);
    assert_eq!(second(20, 30).outcome, Outcome::NotValid);
    let held = second(20, 31);
    assert_eq!(held.outcome, elected(&["b"]));
    assert!(keys(&held.flags).contains(&"second-quorum-reading"));
}

#[test]
fn half_of_electors_misses_quorum() {
    for name in ["1998", "2004"] {
        let determination = college(&[("a", 60), ("b", 40)], 0, 200).decide(name).unwrap();
        assert_eq!(determination.outcome, Outcome::NotValid);
        assert!(keys(&determination.steps).ends_with(&["quorum-missed", "repeated-within-two-months"]), "{name}");
        assert_eq!(college(&[("a", 61), ("b", 40)], 0, 200).outcome(name), elected(&["a"]));
    }
}

#[test]
fn electors_may_come_from_election_file() {
    let votes = poll(Senate, &[("a", 60), ("b", 41)]).account(Invalid, 0);
    assert_eq!(votes.clone().entitled(202).outcome("2004"), Outcome::NotValid);
    assert_eq!(votes.clone().entitled(201).outcome("2004"), elected(&["a"]));
    assert_eq!(votes.outcome("2004"), unresolved(QuestionKind::MissingFigure, &["on_list"], 1));
    let twice = college(&[("a", 61), ("b", 40)], 0, 200).account(Present, 120).entitled(199).decide("1998").unwrap();
    assert_eq!(keys(&twice.flags), ["entitled-differs"]);
    let once = college(&[("a", 61), ("b", 40)], 0, 200).account(Present, 120).entitled(200).decide("1998").unwrap();
    assert_eq!(once.flags, [], "both sources agree");
}

#[test]
fn missed_majority_leads_to_runoff() {
    assert_eq!(college(&[("a", 50), ("b", 30), ("c", 20)], 0, 150).outcome("2004"), runoff("a", "b"));
    // The 1998 base includes invalid ballots.
    assert_eq!(college(&[("a", 51), ("b", 30), ("c", 19)], 2, 150).outcome("1998"), runoff("a", "b"));
    assert_eq!(college(&[("a", 51), ("b", 30), ("c", 19)], 2, 150).outcome("2004"), elected(&["a"]));
}

#[test]
fn ambiguous_quorum_needs_ruling_from_2004() {
    let votes = college(&[("a", 60), ("b", 40)], 1, 200);
    assert_eq!(votes.outcome("1998"), elected(&["a"]), "all ballots in the boxes count towards turnout");
    let among = ["with-invalid", "without-invalid"];
    assert_eq!(votes.outcome("2004"), unresolved(QuestionKind::Reading, &among, 1));
    let with_ruling = |reading| votes.clone().with_decision(QuestionKind::Reading, &among, &[reading]).outcome("2004");
    assert_eq!(with_ruling("with-invalid"), elected(&["a"]));
    assert_eq!(with_ruling("without-invalid"), Outcome::NotValid);
}

#[test]
fn ruling_also_applies_to_sitting() {
    let among = ["with-invalid", "without-invalid"];
    let votes = college(&[("a", 60), ("b", 40)], 1, 200).account(Present, 200);
    let determination = votes.with_decision(QuestionKind::Reading, &among, &["with-invalid"]).decide("2004").unwrap();
    assert_eq!(determination.outcome, elected(&["a"]));
}

#[test]
fn fewer_ballots_than_votes_needs_ruling() {
    // 20 of 26 electors cast a valid ballot, but the boxes are reported to contain 11.
    let votes = college(&[("a", 14), ("b", 6)], 1, 26).account(InBoxes, 11);
    let among = ["with-invalid", "without-invalid"];
    assert_eq!(votes.outcome("2004"), unresolved(QuestionKind::Reading, &among, 1));
    let with_ruling = |reading| votes.clone().with_decision(QuestionKind::Reading, &among, &[reading]).outcome("2004");
    assert_eq!(with_ruling("with-invalid"), Outcome::NotValid);
    assert_eq!(with_ruling("without-invalid"), elected(&["a"]));
}

#[test]
fn close_quorum_requires_invalid_count() {
    let votes = poll(Senate, &[("a", 60), ("b", 40)]).account(OnList, 200);
    assert_eq!(votes.outcome("2004"), unresolved(QuestionKind::MissingFigure, &["in_boxes"], 1));
    // With enough valid ballots, the invalid ones do not matter.
    let votes = poll(Senate, &[("a", 61), ("b", 40)]).account(OnList, 200);
    assert_eq!(votes.outcome("2004"), elected(&["a"]));
}

#[test]
fn constitutional_quorum_prevails_and_is_flagged() {
    // Of 200 electors, 101 are present and 52 vote, which is about a quarter of all.
    let votes = college(&[("a", 40), ("b", 12)], 0, 200).account(Present, 101);
    let determination = votes.decide("2004").unwrap();
    assert_eq!(determination.outcome, Outcome::NotValid);
    assert_eq!(keys(&determination.flags), ["quorums-conflict"]);
    // The same vote is valid if only the Law on Elections applies.
    assert_eq!(votes.outcome("2014-10-01"), elected(&["a"]));
}

#[test]
fn half_attendance_misses_quorum() {
    let sitting =
        |present, a| college(&[("a", a), ("b", 10)], 0, 200).account(Present, present).decide("2014-10-01").unwrap();
    let half = sitting(100, 60);
    assert_eq!((half.outcome, repeat_reason(&half.steps)), (Outcome::NotValid, "attendance-missed"));
    assert_eq!(sitting(101, 60).outcome, elected(&["a"]));
    let half_voted = sitting(102, 41);
    assert_eq!((half_voted.outcome, repeat_reason(&half_voted.steps)), (Outcome::NotValid, "sitting-quorum-missed"));
    assert_eq!(sitting(102, 42).outcome, elected(&["a"]));
}

#[test]
fn attendance_below_half_misses_quorum() {
    let below = college(&[("a", 60), ("b", 10)], 0, 200).account(Present, 99).decide("2014-10-01").unwrap();
    assert_eq!((below.outcome, repeat_reason(&below.steps)), (Outcome::NotValid, "attendance-missed"));
}

#[test]
fn missing_attendance_is_flagged_or_unresolved() {
    let determination = college(&[("a", 61), ("b", 40)], 0, 200).decide("2014-10-01").unwrap();
    assert_eq!((determination.outcome, keys(&determination.flags)), (elected(&["a"]), vec!["sitting-not-checked"]));
    let few = college(&[("a", 60), ("b", 40)], 0, 200).outcome("2014-10-01");
    assert_eq!(few, unresolved(QuestionKind::MissingFigure, &["present"], 1));
}

#[test]
fn two_way_tie_depends_on_edition() {
    let votes = college(&[("a", 60), ("b", 60)], 0, 200);
    let determination = votes.decide("2004").unwrap();
    assert_eq!(
        (determination.outcome, determination.flags.last().unwrap().key.as_str()),
        (runoff("a", "b"), "two-candidates-conflict")
    );
    let later = votes.decide("2014-10-01").unwrap();
    assert_eq!((later.outcome, later.steps.last().unwrap().key.as_str()), (Outcome::RepeatElection, "repeat-election"));
}

#[test]
fn quorum_uses_stated_box_total() {
    let votes = college(&[("a", 60), ("b", 40)], 0, 200).account(Present, 120).account(InBoxes, 101);
    let determination = votes.decide("1998").unwrap();
    assert_eq!(determination.outcome, elected(&["a"]));
    assert_eq!(keys(&determination.flags), ["base-depends"]);
}

#[test]
fn three_candidates_get_runoff_in_both_editions() {
    let votes = college(&[("a", 50), ("b", 40), ("c", 30)], 0, 200).account(Present, 150);
    for edition in ["2004", "2014-10-01"] {
        assert_eq!(votes.outcome(edition), runoff("a", "b"), "{edition}");
    }
}

#[test]
fn quorum_conflict_requires_quorate_sitting() {
    let flagged = |present: u64, votes: u64| {
        let poll = college(&[("a", votes), ("b", 0)], 0, 200).account(Present, present);
        let determination = poll.decide("2004").unwrap();
        assert_eq!(determination.outcome, Outcome::NotValid);
        keys(&determination.flags).contains(&"quorums-conflict")
    };
    assert!(flagged(101, 51), "more than half are present, and more than half of them vote");
    assert!(!flagged(101, 50), "fifty of 101 are not more than half");
    assert!(!flagged(100, 60), "exactly half of the electors are present");
}
