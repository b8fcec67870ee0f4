//! Benchmarks the four constitutional rules on national totals, and party lists at their limits.
//!
//! Rules work on totals, not ballots, so the throughput only shows that they are never the bottleneck.

#![allow(clippy::unwrap_used, reason = "a benchmark should panic if its setup fails")]

use std::collections::BTreeMap;
use std::hint::black_box;

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use jiff::civil::date;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::law::{Edition, closeness, decide_election};
use saylau_tally::rules::party_list::{Divisors, highest_averages, largest_remainders};
use saylau_tally::text::{Id, Text};

/// The lists admitted in 2004.
const ADMITTED_2004: [u64; 4] = [2_883_706, 572_672, 541_239, 336_177];

fn party_lists(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("party list");
    let many: Vec<u64> = (1..=1_000).map(|list| 1_000 + list * 7_919 % 20_011).collect();
    for (name, votes, seats) in
        [("4 lists, 10 seats", ADMITTED_2004.to_vec(), 10), ("1,000 lists, 100,000 seats", many, 100_000)]
    {
        let lists: Vec<usize> = (0..votes.len()).collect();
        let registered = vec![None; votes.len()];
        group.bench_function(format!("largest remainders, {name}"), |bencher| {
            bencher.iter(|| largest_remainders(black_box(&votes), &lists, seats, &registered));
        });
        for (method, divisors) in [("D'Hondt", Divisors::Natural), ("Sainte-Laguë", Divisors::Odd)] {
            group.bench_function(format!("{method}, {name}"), |bencher| {
                bencher.iter(|| highest_averages(black_box(&votes), &lists, seats, divisors));
            });
        }
    }
    group.finish();
}

/// Returns a contest whose constituencies all have these votes, and its sums.
fn contest(id: &str, kind: ContestKind, constituencies: u64, votes: &[u64]) -> (Contest, ContestSums) {
    let option = |number: usize| BallotOption {
        id: Id::new(format!("option-{number}")).unwrap(),
        name: Text::same(number.to_string()),
        role: Role::Contender,
        registered: None,
        candidates: None,
        party: None,
    };
    let is_senate = kind == ContestKind::Senate;
    let constituency = |number: u64| Constituency {
        id: if constituencies == 1 { Id::nation() } else { Id::new(number.to_string()).unwrap() },
        name: Text::same(number.to_string()),
        region: None,
        seats: is_senate.then_some(1),
        entitled: is_senate.then(|| 3 * votes.iter().sum::<u64>() / 2),
        options: (0..votes.len()).map(option).collect(),
    };
    let contest = Contest {
        id: Id::new(id).unwrap(),
        title: Text::same(id),
        kind,
        round: Round::First,
        votes_each: 1,
        quorum: None,
        lists: saylau_tally::ListSettings::new(),
        ranked: false,
        annulments: Vec::new(),
        constituencies: (1..=constituencies).map(constituency).collect(),
    };
    let count = || Count::of_station(votes.to_vec(), [(Account::Invalid, 0)]);
    let counts = contest.constituencies.iter().map(|one| (one.id.clone(), count())).collect();
    let sums = ContestSums {
        contest: contest.id.clone(),
        constituencies: counts,
        regions: BTreeMap::new(),
        paths: BTreeMap::new(),
    };
    (contest, sums)
}

/// Times deciding an election of these contests and computing its margins.
fn rule(criterion: &mut Criterion, name: &str, contests: Vec<(Contest, ContestSums)>) {
    let (contests, sums): (Vec<Contest>, Vec<ContestSums>) = contests.into_iter().unzip();
    let election = Election {
        id: contests[0].id.clone(),
        title: Text::same(name),
        date: date(2004, 9, 19),
        regions: Vec::new(),
        parties: Vec::new(),
        contests: contests.into(),
        edition: None,
        part: None,
    };
    let edition = Edition::on(election.date).unwrap();
    let decide = || decide_election(&election, black_box(&sums), &[], edition).unwrap();
    let ballots = sums.iter().flat_map(|sums| sums.constituencies.values()).flat_map(|count| &count.votes).sum();
    let mut group = criterion.benchmark_group(name);
    group.throughput(Throughput::Elements(ballots));
    group.bench_function("decide", |bencher| bencher.iter(decide));
    let results = decide();
    group.bench_function("how close", |bencher| bencher.iter(|| closeness(&election, &sums, &results, edition)));
    group.finish();
}

fn majority(criterion: &mut Criterion) {
    let votes = [95_000, 40_000, 20_000, 12_000, 7_000, 3_000, 2_000];
    rule(criterion, "majority", vec![contest("deputies", ContestKind::MajilisConstituency, 67, &votes)]);
}

fn runoff(criterion: &mut Criterion) {
    let first = contest("first", ContestKind::President, 1, &[5_000_000, 4_000_000, 2_000_000, 1_000_000]);
    let mut second = contest("second", ContestKind::President, 1, &[5_900_000, 6_100_000]);
    second.0.round = Round::Second { follows: first.0.id.clone(), dropped_out: Vec::new() };
    rule(criterion, "runoff", vec![first, second]);
}

/// Fifteen lists, ten of them over the threshold.
fn threshold(criterion: &mut Criterion) {
    let votes: Vec<u64> =
        (0..15).map(|list| if list < 10 { 1_140_000 + list * 7_919 } else { 40_000 + list * 977 }).collect();
    rule(criterion, "7 % threshold", vec![contest("lists", ContestKind::MajilisList, 1, &votes)]);
}

/// The Senate is elected by some 3,000 members of maslikhats.
fn quorum(criterion: &mut Criterion) {
    rule(criterion, "Senate quorum", vec![contest("senators", ContestKind::Senate, 16, &[120, 50, 20])]);
}

criterion_group!(benches, majority, runoff, threshold, quorum, party_lists);
criterion_main!(benches);
