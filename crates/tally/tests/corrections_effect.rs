//! Tests for the effect of corrections: the outcomes before them, and the batch that changed each outcome.

use crate::polls::{elected, id, poll, runoff};
use jiff::civil::date;
use saylau_tally::correction::{Corrected, Correction, Misfit};
use saylau_tally::count::{ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::ContestKind::{MajilisConstituency, President};
use saylau_tally::election::{Contest, Election, Round};
use saylau_tally::law::{Effect, effect};
use saylau_tally::outcome::Outcome;

/// Returns an election for the President and two Majilis constituencies, each with the candidates `a`, `b` and `c`.
fn election() -> Election {
    let votes = [("a", 0), ("b", 0), ("c", 0)];
    let president = poll(President, &votes).contest("president", Round::First);
    let mut majilis: Contest = poll(MajilisConstituency, &votes).contest("majilis", Round::First);
    majilis.constituencies.extend_from_within(..1);
    for (constituency, name) in majilis.constituencies.iter_mut().zip(["1", "2"]) {
        constituency.id = id(name);
    }
    crate::polls::election(vec![president, majilis])
}

/// Returns the sums for one station in each constituency.
fn sums(president: [u64; 3], majilis: [[u64; 3]; 2]) -> Vec<ContestSums> {
    let station = |constituency: &str, votes: [u64; 3]| StationCount {
        station: id("station"),
        region: None,
        constituency: id(constituency),
        count: Count::of_station(votes.to_vec(), []),
    };
    let [first, second] = majilis;
    let contests = [
        ("president", vec![station("nation", president)]),
        ("majilis", vec![station("1", first), station("2", second)]),
    ];
    contests.map(|(name, stations)| ContestCount { contest: id(name), stations }.sums().unwrap()).into()
}

/// Returns a correction to one figure. Corrections with the same reason form one batch.
fn correct(reason: &str, contest: &str, constituency: &str, option: &str, old: u64, new: u64) -> Correction {
    Correction {
        line: 2,
        date: date(2004, 9, 21),
        author: "commission".to_owned(),
        reason: reason.to_owned(),
        contest: id(contest),
        constituency: id(constituency),
        region: None,
        station: id("station"),
        figure: Corrected::Option(id(option)),
        old: Some(old),
        unreadable: None,
        new: Some(new),
    }
}

fn compute_effect(corrections: &[Correction]) -> Result<Effect, Misfit> {
    let after = sums([60, 30, 10], [[40, 60, 0], [71, 20, 9]]);
    effect(&election(), &after, corrections, &[], crate::polls::edition("2004"))
}

#[test]
fn each_batch_lists_its_changed_outcomes() {
    let corrections = [
        // Two lines of the first constituency were swapped. Between the two corrections, both have 40 votes.
        correct("lines exchanged", "majilis", "1", "a", 60, 40),
        correct("lines exchanged", "majilis", "1", "b", 40, 60),
        correct("slip of the pen", "majilis", "2", "a", 70, 71),
        correct("recount", "president", "nation", "a", 40, 60),
    ];
    let effect = compute_effect(&corrections).unwrap();
    assert_eq!(effect.sums, sums([40, 30, 10], [[60, 40, 0], [70, 20, 9]]));
    let before = effect.results.unwrap();
    let outcomes: Vec<&Outcome> =
        before.iter().flat_map(|result| &result.determinations).map(|determination| &determination.outcome).collect();
    // 40 of the 80 presidential votes are exactly half.
    assert_eq!(outcomes, [&runoff("a", "b"), &elected(&["a"]), &elected(&["a"])]);
    let changed: Vec<Vec<_>> = effect
        .changed
        .iter()
        .map(|batch| {
            batch
                .iter()
                .map(|change| (change.contest.as_str(), change.constituency.as_str(), change.outcome.clone()))
                .collect()
        })
        .collect();
    assert_eq!(
        changed,
        [
            vec![],
            vec![("majilis", "1", Some(elected(&["b"])))],
            vec![],
            vec![("president", "nation", Some(elected(&["a"])))]
        ]
    );
}

#[test]
fn rejects_correction_with_wrong_value() {
    assert_eq!(compute_effect(&[correct("recount", "president", "nation", "a", 40, 61)]), Err(Misfit { line: 2 }));
}
