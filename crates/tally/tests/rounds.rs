//! Tests for two-round elections of the President, Majilis constituencies and maslikhats, including the cases that the
//! law leaves open.

use crate::polls::{
    MASLIKHAT, Poll, edition, elected, election, id, ids, keys, poll, runoff, second_round, unresolved,
};
use saylau_tally::count::Account::{InBoxes, Invalid, Valid};
use saylau_tally::election::ContestKind::{self, Custom, MajilisConstituency, President, Senate};
use saylau_tally::election::{Role, Round};
use saylau_tally::law::{Act, Citation, Error, decide_election};
use saylau_tally::outcome::{Outcome, QuestionKind, Value};
use saylau_tally::rules::{Base, CustomRule};
use saylau_tally::share::Threshold;

fn president(votes: &[(&str, u64)]) -> Poll {
    poll(President, votes)
}

#[test]
fn majority_needs_more_than_half() {
    assert_eq!(president(&[("a", 50), ("b", 30), ("c", 20)]).outcome("2004"), runoff("a", "b"));
    assert_eq!(president(&[("a", 51), ("b", 29), ("c", 20)]).outcome("2004"), elected(&["a"]));
}

#[test]
fn base_includes_invalid_ballots_until_2004() {
    let votes = president(&[("a", 51), ("b", 29), ("c", 20)]).account(Invalid, 2);
    assert_eq!(votes.outcome("1998"), runoff("a", "b"));
    assert_eq!(votes.outcome("2004"), elected(&["a"]));
}

#[test]
fn against_all_counts_only_towards_base() {
    let determination = president(&[("a", 30), ("b", 10), ("c", 9), ("against-all", 51)]).decide("2021").unwrap();
    assert_eq!(determination.outcome, runoff("a", "b"));
    assert_eq!(keys(&determination.flags), ["against-all-leads"]);
    let elected_with = |against| president(&[("a", 50), ("b", 40), ("against-all", against)]).outcome("2021");
    assert_eq!(elected_with(9), elected(&["a"]));
    assert_eq!(elected_with(10), runoff("a", "b"));
}

#[test]
fn unexpected_against_all_is_counted_and_flagged() {
    let determination = president(&[("a", 60), ("b", 10), ("against-all", 5)]).decide("2004").unwrap();
    assert_eq!(determination.steps.last().unwrap().comparison.unwrap().whole, 75);
    assert_eq!(keys(&determination.flags), ["against-all-unforeseen"]);
    let rule = CustomRule::Majority { bar: Threshold::MAJORITY, base: Base::Valid, runoff: true };
    let custom = poll(Custom(rule), &[("a", 60), ("b", 10), ("against-all", 60)]).decide("2004").unwrap();
    assert_eq!(keys(&custom.flags), [] as [&str; 0], "a tie with the leader is not flagged");
}

#[test]
fn lot_resolves_tie_for_second_place() {
    let tied = president(&[("a", 30), ("b", 40), ("c", 30)]);
    assert_eq!(tied.outcome("1998"), unresolved(QuestionKind::MissingFigure, &["in_boxes"], 1));
    let tied = tied.account(Invalid, 0);
    assert_eq!(tied.outcome("1998"), unresolved(QuestionKind::RunoffPair, &["a", "c"], 1));
    let decided = tied.with_decision(QuestionKind::RunoffPair, &["c", "a"], &["c"]).decide("1998").unwrap();
    assert_eq!(decided.outcome, runoff("b", "c"));
    assert_eq!(keys(&decided.steps)[2..], ["runoff-pair-tied", "decided-by-lot", "runoff-pair"]);
}

#[test]
fn three_way_tie_leaves_both_places_open() {
    let tied = president(&[("a", 30), ("b", 30), ("c", 30), ("d", 1)]);
    assert_eq!(tied.outcome("2004"), unresolved(QuestionKind::RunoffPair, &["a", "b", "c"], 2));
    let decided = tied.with_decision(QuestionKind::RunoffPair, &["a", "b", "c"], &["c", "a"]);
    assert_eq!(decided.outcome("2004"), runoff("a", "c"));
}

#[test]
fn two_tied_leaders_go_to_runoff() {
    assert_eq!(president(&[("a", 5), ("b", 40), ("c", 40)]).outcome("2004"), runoff("b", "c"));
}

#[test]
fn two_way_tie_flags_legal_conflict() {
    for (kind, article) in [(President, "63"), (MajilisConstituency, "96")] {
        let determination = poll(kind.clone(), &[("a", 50), ("b", 50)]).decide("2004").unwrap();
        assert_eq!(determination.outcome, runoff("a", "b"));
        assert_eq!(keys(&determination.flags), ["two-candidates-conflict"]);
        assert_eq!(determination.flags[0].citation.article, article);
        let earlier = poll(kind, &[("a", 50), ("b", 50)]).account(Invalid, 0).decide("1998").unwrap();
        assert_eq!((earlier.outcome, earlier.flags), (determination.outcome, determination.flags));
    }
}

#[test]
fn sole_candidate_needs_majority() {
    let unopposed = |votes, against| president(&[("a", votes), ("against-all", against)]).decide("2021").unwrap();
    assert_eq!(unopposed(51, 49).outcome, elected(&["a"]));
    assert_eq!(unopposed(50, 50).outcome, Outcome::NotElected);
    assert_eq!(keys(&unopposed(50, 50).steps), ["base-valid", "majority-missed", "no-pair"]);
    let flags = unopposed(51, 49).flags;
    assert_eq!(
        (keys(&flags), &flags[0].citation),
        (vec!["one-candidate-against-law-on-elections"], &Citation::elections("61"))
    );
    let earlier = president(&[("a", 51), ("against-all", 49)]).account(Invalid, 0).decide("1998").unwrap();
    assert_eq!(keys(&earlier.flags), ["one-candidate"], "the text in force on that day is not available");
}

#[test]
fn zero_votes_elect_nobody() {
    for kind in [President, MajilisConstituency, MASLIKHAT] {
        let determination = poll(kind, &[("a", 0), ("b", 0)]).decide("2004").unwrap();
        assert_eq!(determination.outcome, Outcome::NotElected);
        assert_eq!(determination.steps.last().unwrap().key, "nobody-took-part");
    }
}

#[test]
fn runoff_is_decided_by_plurality() {
    let first = president(&[("a", 40), ("b", 35), ("c", 25)]);
    let second = president(&[("b", 51), ("a", 49)]);
    let determination = second_round(&first, &second, &[], "2004").unwrap();
    assert_eq!(determination.outcome, elected(&["b"]));
    assert_eq!(determination.steps.last().unwrap().values["other_votes"], Value::Number(49));
}

#[test]
fn against_all_cannot_win_runoff() {
    let first = president(&[("a", 40), ("b", 35), ("c", 25)]);
    let second = president(&[("a", 30), ("b", 20), ("against-all", 50)]);
    let determination = second_round(&first, &second, &[], "2021").unwrap();
    assert_eq!(determination.outcome, elected(&["a"]));
    assert_eq!(keys(&determination.flags), ["against-all-leads"]);
}

#[test]
fn tied_runoff_repeats_the_election() {
    for (kind, article) in [(President, "64(1)"), (MajilisConstituency, "96"), (Senate, "80")] {
        let votes = &[("a", 40), ("b", 35), ("c", 25)];
        let first = poll(kind.clone(), votes).account(Invalid, 0).entitled(100);
        let second = poll(kind, &[("a", 50), ("b", 50)]).account(Invalid, 0);
        let determination = second_round(&first, &second, &[], "2004").unwrap();
        assert_eq!(determination.outcome, Outcome::RepeatElection);
        assert_eq!(determination.steps.last().unwrap().citation.article, article);
        let nobody = poll(second.kind.clone(), &[("a", 0), ("b", 0)]).account(Invalid, 0);
        let outcome = second_round(&first, &nobody, &[], "2004").unwrap().outcome;
        assert_eq!(outcome, if second.kind == Senate { Outcome::NotValid } else { Outcome::RepeatElection });
        assert_eq!(second_round(&first, &second, &[], "1998").unwrap().outcome, Outcome::RepeatElection);
        let ruled = second.with_decision(QuestionKind::Winner, &["a", "b"], &["b"]);
        assert!(matches!(second_round(&first, &ruled, &[], "1998"), Err(Error::DecisionNotAsked { .. })));
    }
}

#[test]
fn next_candidate_replaces_withdrawn_one() {
    let first = president(&[("a", 40), ("b", 35), ("c", 20), ("d", 5)]);
    let second = president(&[("a", 1), ("c", 2)]);
    let determination = second_round(&first, &second, &["b"], "2004").unwrap();
    assert_eq!(determination.outcome, elected(&["c"]));
    assert_eq!(keys(&determination.steps), ["dropped-out", "second-round-pair", "second-round-elected"]);
    // The replacement drops out as well.
    let second = president(&[("a", 1), ("d", 2)]);
    assert_eq!(second_round(&first, &second, &["b", "c"], "2004").unwrap().outcome, elected(&["d"]));
}

#[test]
fn nobody_replaces_a_drop_out_before_2004() {
    let first = president(&[("a", 40), ("b", 35), ("c", 25)]).account(Invalid, 0);
    let second = president(&[("a", 20), ("c", 30)]).account(Invalid, 0);
    assert!(matches!(second_round(&first, &second, &["b"], "2004-04-14"), Err(Error::PairDiffers { .. })));
    assert_eq!(second_round(&first, &second, &["b"], "2004-04-15").unwrap().outcome, elected(&["c"]));
}

#[test]
fn runoff_needs_a_quorum_and_a_least_share_until_may_1999() {
    for (kind, least) in [(MajilisConstituency, 40), (Senate, 40), (MASLIKHAT, 30)] {
        let outcome = |votes, entitled, day| {
            let first = poll(kind.clone(), &[("a", 80), ("b", 70), ("c", 40)]).account(Invalid, 0).entitled(entitled);
            let second = poll(kind.clone(), &[("a", votes), ("b", 20), ("against-all", 80 - votes)]);
            second_round(&first, &second.account(Invalid, 0), &[], day).unwrap().outcome
        };
        assert_eq!(outcome(least, 199, "1999-05-05"), elected(&["a"]));
        assert_eq!(outcome(least - 1, 199, "1999-05-05"), Outcome::NotElected);
        assert_eq!(outcome(least, 200, "1999-05-05"), Outcome::NotValid);
        assert_eq!(outcome(least - 1, 199, "1999-05-06"), elected(&["a"]));
    }
}

#[test]
fn unopposed_runoff_needs_majority_before_2004() {
    for kind in [President, MajilisConstituency, Senate] {
        let first = poll(kind.clone(), &[("a", 40), ("b", 35), ("c", 25)]).account(Invalid, 0).entitled(100);
        let unopposed = |votes, against| {
            let second = poll(kind.clone(), &[("a", votes), ("against-all", against)]).account(Invalid, 5);
            second_round(&first, &second, &["b"], "1998").unwrap()
        };
        assert_eq!((unopposed(50, 45).outcome, unopposed(51, 44).outcome), (Outcome::NotElected, elected(&["a"])));
    }
    let first = president(&[("a", 50), ("b", 50)]).account(Invalid, 0);
    let second = president(&[("a", 51), ("against-all", 49)]).account(Invalid, 0);
    assert_eq!(second_round(&first, &second, &["b"], "1998").unwrap().outcome, elected(&["a"]));
}

#[test]
fn withdrawn_candidate_is_not_elected() {
    let mut votes = president(&[("a", 60), ("b", 30), ("c", 10)]);
    votes.options[0].role = Role::Withdrawn;
    let determination = votes.decide("2004").unwrap();
    assert_eq!(
        (determination.outcome, keys(&determination.flags)),
        (runoff("b", "c"), vec!["two-candidates-conflict", "withdrawn-on-ballot"])
    );
}

#[test]
fn tied_replacements_need_decision() {
    let first = president(&[("a", 40), ("b", 30), ("c", 15), ("d", 15)]);
    let second = president(&[("a", 1), ("d", 2)]);
    let open = second_round(&first, &second, &["b"], "2004").unwrap();
    assert_eq!(open.outcome, unresolved(QuestionKind::RunoffPair, &["c", "d"], 1));
    let decided = second.with_decision(QuestionKind::RunoffPair, &["c", "d"], &["d"]);
    assert_eq!(second_round(&first, &decided, &["b"], "2004").unwrap().outcome, elected(&["d"]));
}

#[test]
fn incomplete_pair_is_unresolved() {
    let first = president(&[("a", 50), ("b", 50)]);
    let second = president(&[("a", 9)]);
    let determination = second_round(&first, &second, &["b"], "2004").unwrap();
    assert_eq!(determination.outcome, unresolved(QuestionKind::Winner, &["a"], 1));
}

#[test]
fn runoff_ballot_must_match_pair() {
    let first = president(&[("a", 40), ("b", 35), ("c", 25)]);
    for wrong in [&[("a", 1), ("c", 1)][..], &[("a", 1), ("b", 1), ("c", 1)], &[("a", 1)]] {
        let error = second_round(&first, &president(wrong), &[], "2004").unwrap_err();
        assert!(matches!(&error, Error::PairDiffers { expected, .. } if *expected == ids(&["a", "b"])), "{error}");
    }
    let error = second_round(&first, &president(&[("a", 1), ("c", 1)]), &["x"], "2004").unwrap_err();
    assert_eq!(error, Error::DropOutUnknown { contest: id("contest"), constituency: id("nation"), option: id("x") });
}

#[test]
fn rejects_unneeded_runoff() {
    let first = president(&[("a", 60), ("b", 35), ("c", 5)]);
    let error = second_round(&first, &president(&[("a", 1), ("b", 1)]), &[], "2004").unwrap_err();
    assert!(matches!(error, Error::SecondRoundNotCalled { .. }), "{error}");
}

#[test]
fn runoff_waits_for_first_round_tie() {
    let first = president(&[("a", 30), ("b", 40), ("c", 30)]);
    let second = president(&[("a", 1), ("b", 2)]);
    let determination = second_round(&first, &second, &[], "2004").unwrap();
    assert_eq!(determination.outcome, unresolved(QuestionKind::RunoffPair, &["a", "c"], 1));
    let first = first.with_decision(QuestionKind::RunoffPair, &["a", "c"], &["a"]);
    assert_eq!(second_round(&first, &second, &[], "2004").unwrap().outcome, elected(&["b"]));
}

#[test]
fn majilis_constituency_rule_depends_on_edition() {
    let votes = poll(MajilisConstituency, &[("a", 40), ("b", 35), ("c", 25)]).account(Invalid, 0);
    assert_eq!(votes.outcome("1998"), runoff("a", "b"));
    assert_eq!(votes.outcome("2022"), elected(&["a"]));
    let tied = poll(MajilisConstituency, &[("a", 40), ("b", 40), ("c", 25)]);
    assert_eq!(tied.outcome("2022"), unresolved(QuestionKind::Winner, &["a", "b"], 1));
    let against = poll(MajilisConstituency, &[("a", 40), ("b", 35), ("against-all", 90)]).decide("2023-03-19").unwrap();
    assert_eq!(against.outcome, elected(&["a"]));
    assert_eq!(keys(&against.flags), ["against-all-leads"]);
}

#[test]
fn majilis_tie_leads_to_runoff_among_all_leaders() {
    let majilis = |votes: &[(&str, u64)]| poll(MajilisConstituency, votes);
    assert_eq!(majilis(&[("a", 40), ("b", 40), ("c", 25)]).outcome("2023"), runoff("a", "b"));
    assert_eq!(majilis(&[("a", 41), ("b", 40), ("c", 40)]).outcome("2023"), elected(&["a"]));
    assert_eq!(majilis(&[("a", 0), ("b", 0), ("c", 0)]).outcome("2023"), Outcome::NotElected);

    let first = majilis(&[("a", 40), ("b", 25), ("c", 40), ("d", 40)]);
    let determination = first.decide("2023").unwrap();
    assert_eq!(determination.outcome, Outcome::Runoff { between: ids(&["a", "c", "d"]) });
    assert_eq!(determination.steps.last().unwrap().citation.article, "95(3)");
    let second = |votes: &[(&str, u64)]| second_round(&first, &majilis(votes), &[], "2023").map(|found| found.outcome);
    assert_eq!(second(&[("a", 30), ("c", 30), ("d", 31)]), Ok(elected(&["d"])));
    assert_eq!(second(&[("a", 31), ("c", 30), ("d", 31)]), Ok(unresolved(QuestionKind::Winner, &["a", "d"], 1)));
    assert!(matches!(second(&[("a", 31), ("c", 30)]), Err(Error::PairDiffers { .. })));

    let by_lot = first.with_decision(QuestionKind::Winner, &["a", "c", "d"], &["a"]);
    assert!(matches!(by_lot.decide("2023"), Err(Error::DecisionNotAsked { .. })));
}

#[test]
fn majilis_runoff_has_no_replacements() {
    let first = poll(MajilisConstituency, &[("a", 40), ("b", 39), ("c", 40), ("d", 40)]);
    let second = |votes: &[(&str, u64)], dropped_out: &[&str]| {
        second_round(&first, &poll(MajilisConstituency, votes), dropped_out, "2023").unwrap()
    };
    assert_eq!(second(&[("a", 30), ("d", 31)], &["c"]).outcome, elected(&["d"]));
    let alone = second(&[("d", 0)], &["a", "c"]);
    assert_eq!(alone.outcome, elected(&["d"]));
    assert_eq!(keys(&alone.steps), ["dropped-out", "dropped-out", "elected-without-vote"]);
}

#[test]
fn majilis_tie_of_only_two_repeats_election() {
    let two = poll(MajilisConstituency, &[("a", 40), ("b", 40), ("against-all", 7)]);
    let first = poll(MajilisConstituency, &[("a", 40), ("b", 40), ("c", 25)]);
    for determination in [two.decide("2023").unwrap(), second_round(&first, &two, &[], "2023").unwrap()] {
        assert_eq!(determination.outcome, Outcome::RepeatElection);
        assert_eq!(determination.steps.last().unwrap().citation.article, "96(1)");
    }
}

#[test]
fn stated_total_prevails_and_is_flagged() {
    // 51 is more than half of the 101 stated ballots, but not of the 102 that the accounts sum to.
    let votes = |stated| president(&[("a", 51), ("b", 40), ("c", 9)]).account(Invalid, 2).account(InBoxes, stated);
    let determination = votes(101).decide("1998").unwrap();
    assert_eq!(determination.outcome, elected(&["a"]));
    let flag = &determination.flags[0];
    assert_eq!(flag.key, "base-depends");
    assert_eq!((&flag.values["base"], &flag.values["other_base"]), (&Value::Number(101), &Value::Number(102)));
    assert_eq!(flag.values["other_outcome"], Value::Word("outcome-runoff".to_owned()));
    assert_eq!(flag.values["other_options"], Value::Options(ids(&["a", "b"])));
    assert_eq!(keys(&votes(102).decide("1998").unwrap().flags), [] as [&str; 0]);
    // The same applies if the base is the valid ballots and the protocol states a different number of them.
    let stated = president(&[("a", 51), ("b", 40), ("c", 9)]).account(Valid, 102).decide("2004").unwrap();
    assert_eq!((stated.outcome, keys(&stated.flags)), (elected(&["a"]), vec!["base-depends"]));
}

#[test]
fn every_step_cites_an_article() {
    let kinds: [ContestKind; 4] = [President, MajilisConstituency, MASLIKHAT, Senate];
    for kind in kinds {
        let votes = poll(kind, &[("a", 40), ("b", 35), ("c", 25)]).entitled(120).account(Invalid, 0);
        for step in votes.decide("2004").unwrap().steps {
            assert!(step.citation.act != Act::Custom && !step.citation.article.is_empty(), "{}", step.key);
        }
    }
}

#[test]
fn three_candidate_runoff_has_no_flags() {
    let determination = president(&[("a", 40), ("b", 35), ("c", 25)]).decide("2004").unwrap();
    assert_eq!(determination.outcome, runoff("a", "b"));
    assert_eq!(determination.flags, []);
}

#[test]
fn next_two_replace_withdrawn_pair() {
    let first = president(&[("a", 40), ("b", 30), ("c", 20), ("d", 10)]);
    let second = president(&[("c", 11), ("d", 12)]);
    assert_eq!(second_round(&first, &second, &["a", "b"], "2004").unwrap().outcome, elected(&["d"]));
}

#[test]
fn runoff_follows_named_first_round() {
    let other = president(&[("x", 45), ("y", 30), ("z", 25)]);
    let first = president(&[("a", 40), ("b", 35), ("c", 25)]);
    let second = president(&[("a", 10), ("b", 20)]);
    let follows = Round::Second { follows: id("first"), dropped_out: Vec::new() };
    let contests = vec![
        other.contest("other", Round::First),
        first.contest("first", Round::First),
        second.contest("second", follows),
    ];
    let sums = [other.sums("other"), first.sums("first"), second.sums("second")];
    let results = decide_election(&election(contests), &sums, &[], edition("2004")).unwrap();
    assert_eq!(results[2].determinations[0].outcome, elected(&["b"]));
}
