//! Compares the crate's rules with the reference implementation, on every small count and on thousands of random ones.

use std::collections::BTreeSet;

use crate::oracle::{Distribution, Round};
use crate::polls::{Poll, id, keys, poll};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::count::Account::InBoxes;
use saylau_tally::election::ContestKind::{MajilisList, President};
use saylau_tally::outcome::{Outcome, QuestionKind};
use saylau_tally::rules::party_list::{Divisors, Error, Remainder, highest_averages, largest_remainders};

/// Returns all sequences of `length` numbers whose sum is at most `max_sum`.
fn rows(length: usize, max_sum: u64) -> Vec<Vec<u64>> {
    if length == 0 {
        return vec![vec![]];
    }
    let mut all = Vec::new();
    for first in 0..=max_sum {
        for mut rest in rows(length - 1, max_sum - first) {
            rest.insert(0, first);
            all.push(rest);
        }
    }
    all
}

fn program_by_quota(votes: &[u64], seats: u64) -> Option<Distribution> {
    let lists: Vec<usize> = (0..votes.len()).collect();
    match largest_remainders(votes, &lists, seats, &[]) {
        Err(Error::NoVotes) => None,
        Err(other) => panic!("{other}"),
        Ok(result) => {
            let open = result.tie.and_then(|tie| tie.open);
            Some(Distribution {
                seats: result.lists.iter().map(Remainder::seats).collect(),
                tied: open.iter().flat_map(|tie| tie.among.clone()).collect(),
                left: open.map_or(0, |tie| tie.choose),
            })
        }
    }
}

fn program_by_averages(votes: &[u64], seats: u64, divisors: Divisors) -> Option<Distribution> {
    let lists: Vec<usize> = (0..votes.len()).collect();
    match highest_averages(votes, &lists, seats, divisors) {
        Err(Error::NoVotes) => None,
        Err(other) => panic!("{other}"),
        Ok(result) => Some(Distribution {
            seats: result.lists.iter().map(|list| list.seats).collect(),
            tied: result.tie.iter().flat_map(|tie| tie.among.clone()).collect(),
            left: result.tie.map_or(0, |tie| tie.choose),
        }),
    }
}

fn assert_methods_agree(votes: &[u64], seats: u64) {
    let odd = |seat| 2 * seat - 1;
    assert_eq!(program_by_quota(votes, seats), crate::oracle::largest_remainders(votes, seats), "{votes:?}, {seats}");
    let natural = program_by_averages(votes, seats, Divisors::Natural);
    assert_eq!(natural, crate::oracle::highest_averages(votes, seats, |seat| seat), "{votes:?}, {seats}");
    let odd_program = program_by_averages(votes, seats, Divisors::Odd);
    assert_eq!(odd_program, crate::oracle::highest_averages(votes, seats, odd), "{votes:?}, {seats}");
}

#[test]
fn small_allocations_match_oracle() {
    let all = rows(4, 12);
    assert_eq!(all.len(), 1_820);
    for votes in all {
        for seats in 0..=10 {
            assert_methods_agree(&votes, seats);
        }
    }
}

/// Names for up to eight contenders.
const NAMES: [&str; 8] = ["a", "b", "c", "d", "e", "f", "g", "h"];

fn named_poll(kind: saylau_tally::election::ContestKind, votes: &[u64], against_all: Option<u64>) -> Poll {
    let mut options: Vec<(&str, u64)> = NAMES.iter().copied().zip(votes.iter().copied()).collect();
    options.extend(against_all.map(|votes| ("against-all", votes)));
    poll(kind, &options)
}

fn indices(options: &[saylau_tally::text::Id]) -> BTreeSet<usize> {
    options.iter().map(|option| NAMES.iter().position(|name| id(name) == *option).unwrap()).collect()
}

/// Returns the crate's outcome, converted to the reference implementation's type.
fn program_round(votes: &[u64], against_all: u64, in_boxes: u64, edition: &str) -> Round {
    let determination =
        named_poll(President, votes, Some(against_all)).account(InBoxes, in_boxes).decide(edition).unwrap();
    match &determination.outcome {
        Outcome::Elected { elected } => Round::Elected(*indices(elected).first().unwrap()),
        Outcome::Runoff { between } => Round::Pair(indices(between)),
        Outcome::NotElected if keys(&determination.steps).contains(&"no-pair") => Round::SoleCandidate,
        Outcome::NotElected => Round::NobodyTookPart,
        Outcome::Unresolved { question } => {
            assert_eq!(question.kind, QuestionKind::RunoffPair);
            let open = indices(&question.among);
            let max_votes = open.iter().map(|candidate| votes[*candidate]).max().unwrap();
            let certain = (0..votes.len()).filter(|candidate| votes[*candidate] > max_votes).collect();
            Round::PairOpen(certain, open)
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn small_first_rounds_match_oracle() {
    for row in rows(5, 12) {
        let (votes, against_all, invalid) = (&row[..3], row[3], row[4]);
        let valid = votes.iter().sum::<u64>() + against_all;
        for (name, base) in [("1998", valid + invalid), ("2021", valid)] {
            let program = program_round(votes, against_all, valid + invalid, name);
            assert_eq!(program, crate::oracle::first_round(votes, base), "{row:?} under {name}");
        }
    }
}

/// Returns the reference allocation under Art. 97-1 and its threshold, or `None` if no seats are distributed or a seat
/// is tied.
fn oracle_majilis(votes: &[u64], base: u64) -> Option<Vec<u64>> {
    let admitted: Vec<usize> = (0..votes.len()).filter(|list| base > 0 && 100 * votes[*list] >= 7 * base).collect();
    let admitted_votes: Vec<u64> = admitted.iter().map(|list| votes[*list]).collect();
    let distribution = crate::oracle::largest_remainders(&admitted_votes, 10)?;
    if distribution.left > 0 {
        return None;
    }
    let mut seats = vec![0; votes.len()];
    for (list, number) in admitted.into_iter().zip(distribution.seats) {
        seats[list] = number;
    }
    Some(seats)
}

fn program_majilis(votes: &[u64], against_all: u64, invalid: u64, edition: &str) -> Option<Vec<u64>> {
    let in_boxes = votes.iter().sum::<u64>() + against_all + invalid;
    let determination =
        named_poll(MajilisList, votes, Some(against_all)).account(InBoxes, in_boxes).decide(edition).unwrap();
    match determination.outcome {
        Outcome::Seats { seats, vacant: 0 } => Some(seats.iter().map(|list| list.seats).collect()),
        Outcome::NotDistributed | Outcome::Unresolved { .. } => None,
        other => panic!("{other:?}"),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_allocations_match_oracle(votes in prop::collection::vec(0_u64..2_000, 1..9), seats in 0_u64..40) {
        assert_methods_agree(&votes, seats);
    }

    #[test]
    fn large_allocations_match_oracle(
        votes in prop::collection::vec(0_u64..700_000_000, 1..9),
        seats in 0_u64..150,
    ) {
        assert_methods_agree(&votes, seats);
    }

    #[test]
    fn near_ties_match_oracle(
        votes in prop::collection::vec((1_u64..4, 0_u64..3), 2..9),
        scale in prop::sample::select(vec![1_u64, 10, 1_000]),
        seats in 1_u64..25,
    ) {
        let votes: Vec<u64> = votes.iter().map(|(large, small)| large * scale + small).collect();
        assert_methods_agree(&votes, seats);
    }

    #[test]
    fn random_first_rounds_match_oracle(
        votes in prop::collection::vec(0_u64..40, 1..7),
        against_all in 0_u64..40,
        invalid in 0_u64..10,
    ) {
        let valid = votes.iter().sum::<u64>() + against_all;
        for (name, base) in [("1998", valid + invalid), ("2021", valid)] {
            prop_assert_eq!(program_round(&votes, against_all, valid + invalid, name), crate::oracle::first_round(&votes, base));
        }
    }

    #[test]
    fn random_majilis_lists_match_oracle(
        votes in prop::collection::vec(0_u64..300, 1..8),
        against_all in 0_u64..50,
        invalid in 0_u64..50,
    ) {
        let valid = votes.iter().sum::<u64>() + against_all;
        for (name, base) in [("1998", valid + invalid), ("2004", valid)] {
            prop_assert_eq!(program_majilis(&votes, against_all, invalid, name), oracle_majilis(&votes, base));
        }
    }
}
