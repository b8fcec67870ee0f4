//! Tests that invalid input returns a specific error: unknown kinds, unused decisions and invalid ballot papers.

use crate::polls::{MASLIKHAT, decision, edition, election, id, poll};
use saylau_tally::election::ContestKind::{self, Custom, MajilisConstituency, MajilisList, President, Senate};
use saylau_tally::election::Round;
use saylau_tally::law::{self, Error};
use saylau_tally::outcome::DecisionKind;
use saylau_tally::outcome::QuestionKind::{self, RunoffPair, Winner};
use saylau_tally::rules::{Base, CustomRule};
use saylau_tally::share::{Ratio, Threshold};

#[test]
fn rejects_kind_unknown_to_edition() {
    let unknown: [(ContestKind, &str); 3] =
        [(Senate, "2026-07-01"), (MajilisConstituency, "2012-01-15"), (MajilisConstituency, "2026")];
    for (kind, day) in unknown {
        let error = poll(kind, &[("a", 1), ("b", 2)]).decide(day).unwrap_err();
        assert!(matches!(&error, Error::KindUnknown { .. }), "{error}");
        assert!(error.to_string().contains(edition(day).name()), "{error}");
    }
}

#[test]
fn rejects_interpretation_by_lot() {
    let mut maslikhat =
        poll(MASLIKHAT, &[("a", 40), ("b", 35), ("against-all", 25)]).account(saylau_tally::count::Account::Invalid, 0);
    maslikhat = maslikhat.with_decision(QuestionKind::Reading, &["runoff", "repeat-election"], &["runoff"]);
    assert!(maslikhat.decide("1999").is_ok());
    maslikhat.decisions[0].by = DecisionKind::Lot;
    assert!(matches!(maslikhat.decide("1999").unwrap_err(), Error::ReadingByLot { .. }));
}

#[test]
fn rejects_mismatched_decision() {
    let tied = || poll(President, &[("a", 30), ("b", 40), ("c", 30)]);
    let error_for = |question, among: &[&str], chosen: &[&str]| {
        tied().with_decision(question, among, chosen).decide("2004").unwrap_err()
    };
    assert!(matches!(error_for(RunoffPair, &["a", "b"], &["a"]), Error::DecisionAmong { .. }));
    assert!(matches!(error_for(RunoffPair, &["a"], &["a"]), Error::DecisionAmong { .. }));
    assert!(matches!(error_for(RunoffPair, &["a", "c"], &["a", "c"]), Error::DecisionChoice { choose: 1, .. }));
    assert!(matches!(error_for(RunoffPair, &["a", "c"], &[]), Error::DecisionChoice { .. }));
    assert!(matches!(error_for(RunoffPair, &["a", "c"], &["b"]), Error::DecisionChoice { .. }));
    assert!(matches!(error_for(RunoffPair, &["a", "c"], &["a", "a"]), Error::DecisionChoice { .. }));
    for (chosen, names) in [(&["a", "c"][..], "`a`, `c`"), (&[], "nobody")] {
        let error = error_for(RunoffPair, &["a", "c"], chosen).to_string();
        assert!(error.ends_with(&format!("chooses {names}, expected 1 of `a`, `c`")), "{error}");
    }
    assert!(matches!(error_for(Winner, &["a", "c"], &["a"]), Error::DecisionNotAsked { question: Winner, .. }));
    let twice = tied().with_decision(RunoffPair, &["a", "c"], &["a"]).with_decision(RunoffPair, &["a", "c"], &["c"]);
    assert!(matches!(twice.decide("2004").unwrap_err(), Error::DecisionNotAsked { .. }));
    let three =
        poll(President, &[("a", 9), ("b", 9), ("c", 9)]).with_decision(RunoffPair, &["a", "b", "c"], &["a", "a"]);
    assert!(matches!(three.decide("2004").unwrap_err(), Error::DecisionChoice { .. }));
}

#[test]
fn rejects_decision_without_question() {
    let clear = poll(President, &[("a", 60), ("b", 40)]).with_decision(Winner, &["a", "b"], &["b"]);
    assert!(matches!(clear.decide("2004").unwrap_err(), Error::DecisionNotAsked { .. }));
    let missing = poll(President, &[("a", 60), ("b", 40)]).with_decision(
        QuestionKind::MissingFigure,
        &["in_boxes"],
        &["in_boxes"],
    );
    assert!(matches!(missing.decide("1998").unwrap_err(), Error::DecisionNotAsked { .. }));
}

#[test]
fn rejects_decision_for_unknown_contest_or_constituency() {
    let clear = poll(President, &[("a", 60), ("b", 40)]);
    let election = election(vec![clear.contest("contest", Round::First)]);
    let sums = [clear.sums("contest")];
    let mut unused = decision("elsewhere", Winner, &["a", "b"], &["b"]);
    let error_for = |decision| law::decide_election(&election, &sums, &[decision], edition("2004")).unwrap_err();
    assert!(matches!(error_for(unused.clone()), Error::DecisionNotAsked { contest, .. } if contest == id("elsewhere")));
    unused.contest = id("contest");
    unused.constituency = id("17");
    assert!(matches!(error_for(unused), Error::DecisionNotAsked { constituency, .. } if constituency == id("17")));
}

#[test]
fn rejects_runoff_without_matching_first_round() {
    let first = poll(President, &[("a", 40), ("b", 35), ("c", 25)]);
    let second = poll(President, &[("a", 1), ("b", 2)]);
    let round = |follows: &str| Round::Second { follows: id(follows), dropped_out: vec![] };
    let decide = |contests: Vec<_>, sums: &[_]| law::decide_election(&election(contests), sums, &[], edition("2004"));
    let sums = [first.sums("first"), second.sums("second")];
    let contests = vec![first.contest("first", Round::First), second.contest("second", round("nothing"))];
    let error = decide(contests, &sums).unwrap_err();
    assert_eq!(error, Error::FirstRoundMissing { contest: id("second"), follows: id("nothing") });
    let mut other = second.clone();
    other.kind = Senate;
    let contests = vec![first.contest("first", Round::First), other.contest("second", round("first"))];
    assert!(matches!(decide(contests, &sums).unwrap_err(), Error::FirstRoundMissing { .. }));
    let mut lists = second;
    lists.kind = MajilisList;
    let contests = vec![first.contest("first", Round::First), lists.contest("second", round("first"))];
    assert_eq!(decide(contests, &sums).unwrap_err(), Error::RoundUnknown { contest: id("second") });
}

#[test]
fn rejects_invalid_roles_and_seats() {
    let invalid = [
        poll(President, &[("yes", 1), ("no", 2)]),
        poll(President, &[("against-all", 2)]),
        poll(crate::polls::REFERENDUM, &[("yes", 1), ("a", 2)]),
        poll(crate::polls::REFERENDUM, &[("yes", 1)]),
        poll(Custom(CustomRule::Plurality { seats: 1 }), &[("yes", 1), ("a", 2)]),
        poll(
            Custom(CustomRule::Question { quorum: None, bar: Threshold::MAJORITY, base: Base::Valid }),
            &[("a", 1), ("b", 2)],
        ),
    ];
    for poll in invalid {
        assert!(matches!(poll.decide("1998").unwrap_err(), Error::Roles { .. }), "{:?}", poll.kind);
    }
    let two = poll(President, &[("a", 1), ("b", 2)]).seats(2);
    assert!(matches!(two.decide("2004").unwrap_err(), Error::Seats { expected: 1, found: 2, .. }));
    assert_eq!(poll(President, &[("a", 1), ("b", 2)]).seats(1).outcome("2004"), crate::polls::elected(&["b"]));
    let lists = poll(MajilisList, &[("a", 1), ("b", 2)]).seats(98);
    assert!(matches!(lists.decide("2004").unwrap_err(), Error::Seats { expected: 10, found: 98, .. }));
}

#[test]
fn rejects_mismatched_sums() {
    let votes = poll(President, &[("a", 1), ("b", 2)]);
    let election = election(vec![votes.contest("contest", Round::First)]);
    let decide = |sums: &[_]| law::decide_election(&election, sums, &[], edition("2004")).unwrap_err();
    assert_eq!(decide(&[]), Error::SumsMissing { contest: id("contest") });
    let longer = poll(President, &[("a", 1), ("b", 2), ("c", 3)]).sums("contest");
    assert!(matches!(decide(&[longer]), Error::BallotLength { expected: 2, found: 3, .. }));
    let mut regional = votes.contest("contest", Round::First);
    regional.constituencies[0].id = id("17");
    let mut regional = crate::polls::election(vec![regional]);
    regional.contests[0].id = id("contest");
    let error = law::decide_election(&regional, &[votes.sums("contest")], &[], edition("2004")).unwrap_err();
    assert_eq!(error, Error::NotTheNation { contest: id("contest") });
}

#[test]
fn overflow_is_an_error() {
    let votes = poll(President, &[("a", u64::MAX), ("b", 1)]);
    assert!(matches!(votes.decide("2004").unwrap_err(), Error::Overflow { .. }));
    let factor = CustomRule::Majority {
        bar: Threshold::MoreThan(Ratio::new(1, u64::MAX).unwrap()),
        base: Base::Valid,
        runoff: true,
    };
    let largest = poll(Custom(factor), &[("a", u64::MAX - 1), ("b", 1)]);
    assert_eq!(largest.outcome("1998"), crate::polls::elected(&["a"]));
}

#[test]
fn custom_majority_may_omit_runoff() {
    let rule = |runoff| Custom(CustomRule::Majority { bar: Threshold::MAJORITY, base: Base::Valid, runoff });
    let votes = [("a", 40), ("b", 35), ("c", 25)];
    assert_eq!(poll(rule(false), &votes).outcome("1998"), saylau_tally::outcome::Outcome::NotElected);
    assert_eq!(poll(rule(true), &votes).outcome("1998"), crate::polls::runoff("a", "b"));
    let low = Custom(CustomRule::Majority {
        bar: Threshold::NotLessThan(Ratio::new(2, 5).unwrap()),
        base: Base::Valid,
        runoff: true,
    });
    let tied = poll(low, &[("a", 45), ("b", 45), ("c", 10)]);
    assert_eq!(tied.outcome("1998"), crate::polls::unresolved(Winner, &["a", "b"], 1));
    assert_eq!(tied.with_decision(Winner, &["a", "b"], &["b"]).outcome("1998"), crate::polls::elected(&["b"]));
}
