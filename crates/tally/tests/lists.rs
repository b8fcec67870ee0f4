//! Tests for party lists: the threshold, the quota, the remainders and the cases that the law leaves open.

use crate::polls::{Poll, edition, keys, poll, seats, unresolved};
use saylau_tally::count::Account::{InBoxes, Invalid};
use saylau_tally::election::ContestKind::{Custom, MajilisList};
use saylau_tally::election::{ContestKind, FilledBy};
use saylau_tally::law::SingleList;
use saylau_tally::outcome::{Outcome, QuestionKind, Value};
use saylau_tally::rules::{Base, CustomRule, Method};
use saylau_tally::share::Ratio;

fn lists(votes: &[(&str, u64)]) -> Poll {
    poll(MajilisList, votes)
}

#[test]
fn list_at_exact_threshold_is_admitted() {
    assert_eq!(seats(&lists(&[("a", 93), ("b", 7)]).outcome("2004")), (vec![("a", 9), ("b", 1)], 0));
    assert_eq!(seats(&lists(&[("a", 930_001), ("b", 69_999)]).outcome("2004")), (vec![("a", 10)], 0));
    let with_invalid = lists(&[("a", 83), ("b", 7)]).account(Invalid, 10);
    assert_eq!(seats(&with_invalid.outcome("1998")), (vec![("a", 9), ("b", 1)], 0));
    let with_invalid = lists(&[("a", 83), ("b", 7)]).account(Invalid, 11);
    assert_eq!(seats(&with_invalid.outcome("1998")), (vec![("a", 10)], 0));
}

#[test]
fn against_all_counts_towards_base() {
    let votes = [("a", 80), ("b", 6), ("against-all", 14)];
    let determination = lists(&votes).account(Invalid, 0).decide("1998").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 10)], 0));
    let without = lists(&votes[..2]).account(Invalid, 0).outcome("1998");
    assert_eq!(seats(&without), (vec![("a", 10)], 0), "6 of 86 is 6.98 per cent");
}

#[test]
fn no_seats_without_admitted_list() {
    let many: Vec<(String, u64)> = (0..20).map(|list| (format!("list-{list}"), 5)).collect();
    let votes: Vec<(&str, u64)> = many.iter().map(|(name, votes)| (name.as_str(), *votes)).collect();
    let determination = lists(&votes).decide("2004").unwrap();
    assert_eq!(determination.outcome, Outcome::NotDistributed);
    assert_eq!(determination.steps.last().unwrap().key, "no-list-admitted");
    let nobody = lists(&[("a", 0), ("b", 0)]).decide("2004").unwrap();
    assert_eq!(
        (nobody.outcome, nobody.steps.last().unwrap().key.as_str()),
        (Outcome::NotDistributed, "nobody-took-part")
    );
}

#[test]
fn sole_list_takes_all_until_2009() {
    let votes = lists(&[("a", 89), ("b", 6), ("c", 5)]);
    let determination = votes.decide("2004").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 10)], 0));
    assert!(keys(&determination.steps).contains(&"one-list-takes-all"));
    assert_eq!(seats(&votes.outcome("2007")), (vec![("a", 98)], 0));
}

#[test]
fn runner_up_gets_reduced_share_from_2009() {
    let factor = Ratio::new(7, 10).unwrap();
    assert_eq!(edition("2009").single_list().value, SingleList::NextList { factor, least: 2 });
    // The quota is 950/98; 60 votes are 6.189 quotas, times 0.7 is 4.33.
    let votes = lists(&[("a", 890), ("b", 60), ("c", 50)]);
    let determination = votes.decide("2009").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 94), ("b", 4)], 0));
    let reduced = determination.steps.iter().find(|step| step.key == "reduced-seats").unwrap();
    assert_eq!(reduced.values["product"], Value::Fraction(2_058, 475));
    assert_eq!(keys(&determination.flags), [""; 0]);
    // A claim of exactly two seats already meets the minimum: 98 x 30 / 1029 x 0.7 is 2.
    let two = lists(&[("a", 999), ("b", 30)]).decide("2009").unwrap();
    assert_eq!(seats(&two.outcome), (vec![("a", 96), ("b", 2)], 0));
    assert!(keys(&two.steps).contains(&"reduced-seats") && two.flags.is_empty());
    // A claim of less than two seats is raised to two.
    let small = lists(&[("a", 970), ("b", 20), ("c", 10)]).decide("2009").unwrap();
    assert_eq!(seats(&small.outcome), (vec![("a", 96), ("b", 2)], 0));
    assert!(keys(&small.steps).contains(&"reduced-seats-least") && small.flags.is_empty());
}

/// Gives the runner-up one seat at a time, for as long as seven tenths of its votes cover one more quota.
fn runner_up_seats([first, next]: [u64; 2], all: u64, least: u64) -> u64 {
    let is_covered = |seats: &u64| 10 * seats * (first + next) <= 7 * next * all;
    (1..=all).take_while(is_covered).last().unwrap_or(0).max(least)
}

#[test]
fn one_list_rule_matches_a_seat_by_seat_count() {
    let majilis = [("2009", 98), ("2022", 69), ("2026", 145)].map(|(law, all)| (MajilisList, law, all, 2));
    let maslikhat = ContestKind::Maslikhat { level: None, by: Some(FilledBy::Lists) };
    let maslikhats = (3..=50).map(|all| (maslikhat.clone(), "2021", all, 1));
    let names: Vec<String> = (0..100).map(|number| format!("small-{number}")).collect();
    for (kind, law, all, least) in majilis.into_iter().chain(maslikhats) {
        for (first, next) in
            (2_000..=9_500).step_by(750).flat_map(|first| (109..500).step_by(39).map(move |next| (first, next)))
        {
            // Lists that are smaller than the runner-up have the rest of 10,000 votes.
            let rest = 10_000 - first - next;
            let small =
                names.iter().zip(0..).map(|(name, index)| (name.as_str(), rest / 100 + u64::from(index < rest % 100)));
            let votes: Vec<_> = [("a", first), ("b", next)].into_iter().chain(small).collect();
            let outcome = poll(kind.clone(), &votes).seats(all).outcome(law);
            let expected = runner_up_seats([first, next], all, least);
            assert_eq!(seats(&outcome), (vec![("a", all - expected), ("b", expected)], 0), "{law}: {first}, {next}");
        }
    }
}

#[test]
fn tied_runner_up_needs_decision() {
    let tied = lists(&[("a", 900), ("b", 50), ("c", 50)]);
    assert_eq!(tied.outcome("2009"), unresolved(QuestionKind::Admission, &["b", "c"], 1));
    let decided = tied.with_decision(QuestionKind::Admission, &["b", "c"], &["c"]);
    assert_eq!(seats(&decided.outcome("2009")), (vec![("a", 95), ("c", 3)], 0), "98 x 50 / 950 x 0.7 is 3.61");
}

#[test]
fn unopposed_list_takes_all_seats() {
    let determination = lists(&[("a", 10)]).decide("2009").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 98)], 0));
    assert!(keys(&determination.steps).contains(&"no-next-list"));
}

#[test]
fn earlier_registration_breaks_tie() {
    // Two lists with 45 votes each earn 4.5 of the ten seats. The third list earns one by its integer part.
    let votes = lists(&[("a", 45), ("b", 45), ("c", 10)]);
    let determination = votes.clone().registered(&[3, 2, 1]).decide("2004").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 4), ("b", 5), ("c", 1)], 0));
    assert!(keys(&determination.steps).contains(&"remainders-equal-registration"));
    // The only remainder seat was assigned by registration, so no other step may assign it again.
    assert!(!keys(&determination.steps).contains(&"remainder-seat"));
    // The law is silent if the order is missing or the lists have the same rank.
    for open in [votes.clone(), votes.clone().registered(&[1, 1, 2]), votes.clone().registered(&[1])] {
        assert_eq!(open.outcome("2004"), unresolved(QuestionKind::Seat, &["a", "b"], 1));
    }
    let decided = votes.with_decision(QuestionKind::Seat, &["a", "b"], &["b"]).decide("2004").unwrap();
    assert_eq!(seats(&decided.outcome), (vec![("a", 4), ("b", 5), ("c", 1)], 0));
}

#[test]
fn short_list_leaves_seats_vacant() {
    let determination = lists(&[("a", 70), ("b", 30)]).candidates("a", 5).decide("2004").unwrap();
    let Outcome::Seats { seats, vacant } = &determination.outcome else { panic!("seats") };
    assert_eq!((seats[0].seats, seats[0].vacant, seats[1].vacant, *vacant), (7, 2, 0, 2));
    assert!(keys(&determination.steps).contains(&"list-too-short"));
}

#[test]
fn flags_inconsistent_total_that_affects_seats() {
    // 7 of 100 stated ballots, although the accounts sum to 101.
    let determination =
        lists(&[("a", 83), ("b", 7)]).account(Invalid, 11).account(InBoxes, 100).decide("1998").unwrap();
    assert_eq!(seats(&determination.outcome), (vec![("a", 9), ("b", 1)], 0));
    assert_eq!(keys(&determination.flags), ["base-depends"]);
}

fn custom(method: Method, number: u64, votes: &[(&str, u64)]) -> Poll {
    poll(Custom(CustomRule::PartyList { seats: number, bar: None, base: Base::Valid, method }), votes)
}

#[test]
fn supports_all_allocation_methods() {
    let votes = [("a", 340_000), ("b", 280_000), ("c", 160_000), ("d", 60_000)];
    let allocate = |method| {
        seats(&custom(method, 7, &votes).outcome("1998")).0.iter().map(|(_, seats)| *seats).collect::<Vec<_>>()
    };
    assert_eq!(allocate(Method::DHondt), [3, 3, 1]);
    assert_eq!(allocate(Method::SainteLague), [3, 2, 1, 1]);
    assert_eq!(allocate(Method::LargestRemainders), [3, 2, 1, 1]);
}

#[test]
fn custom_rule_ignores_registration_order() {
    let tied = custom(Method::LargestRemainders, 3, &[("a", 10), ("b", 10)]).registered(&[2, 1]);
    assert_eq!(tied.outcome("2004"), unresolved(QuestionKind::Seat, &["a", "b"], 1));
}

#[test]
fn equal_averages_need_decision() {
    let tied = custom(Method::DHondt, 3, &[("a", 10), ("b", 10), ("c", 4)]);
    assert_eq!(tied.outcome("1998"), unresolved(QuestionKind::Seat, &["a", "b"], 1));
    let decided = tied.with_decision(QuestionKind::Seat, &["a", "b"], &["a"]);
    assert_eq!(seats(&decided.outcome("1998")), (vec![("a", 2), ("b", 1)], 0));
}
