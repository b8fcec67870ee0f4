//! Tests that audit assertions are sufficient: if all assertions of an outcome hold, the outcome is correct.

use jiff::civil::date;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::comparisons::Change;
use saylau_tally::count::{Account, ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::{ContestKind, Election, Round};
use saylau_tally::law::{Assertion, NoAssertions, assertions, decide_election};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::{Id, Text};

use crate::polls::{edition, id, poll};

/// Returns a referendum on a constitutional amendment with `entitled` eligible voters.
fn election(entitled: u64) -> Election {
    let mut referendum = poll(ContestKind::MajilisList, &[("yes", 0), ("no", 0)]).entitled(entitled);
    referendum.kind = ContestKind::Referendum { amends_constitution: Some(true), announced_regions: None };
    Election {
        id: id("small"),
        title: Text::same("small"),
        date: date(2022, 6, 5),
        edition: None,
        part: None,
        regions: Vec::new(),
        parties: Vec::new(),
        contests: vec![referendum.contest("contest", Round::First)].into(),
    }
}

/// Returns the sums of one station per region, each given as votes in favour, votes against and invalid ballots.
fn sums(regions: &[[u64; 3]]) -> Vec<ContestSums> {
    let station = |(place, [yes, no, invalid]): (usize, &[u64; 3])| StationCount {
        station: id(&place.to_string()),
        region: Some(id(&place.to_string())),
        constituency: Id::nation(),
        count: Count::of_station(
            vec![*yes, *no],
            [(Account::Invalid, *invalid), (Account::InBoxes, yes + no + invalid)],
        ),
    };
    let stations = regions.iter().enumerate().map(station).collect();
    vec![ContestCount { contest: id("contest"), stations }.sums().unwrap()]
}

fn outcome(election: &Election, regions: &[[u64; 3]]) -> Outcome {
    decide_election(election, &sums(regions), &[], edition("2022")).unwrap()[0].determinations[0].outcome.clone()
}

fn build_assertions(election: &Election, regions: &[[u64; 3]]) -> Result<Vec<Assertion>, NoAssertions> {
    let (sums, edition) = (sums(regions), edition("2022"));
    let results = decide_election(election, &sums, &[], edition).unwrap();
    assertions(election, &sums, &results, edition, (&id("contest"), None))
}

fn holds(assertion: &Assertion, regions: &[[u64; 3]]) -> bool {
    let in_scope = |place: usize| assertion.region.as_ref().is_none_or(|region| region.as_str() == place.to_string());
    let ballots = regions
        .iter()
        .enumerate()
        .filter(|(place, _)| in_scope(*place))
        .fold([0; 3], |sum, (_, ballots)| [sum[0] + ballots[0], sum[1] + ballots[1], sum[2] + ballots[2]]);
    assertion.comparison.slack(&ballots).unwrap() > 0
}

#[test]
fn audits_regions_with_largest_leads() {
    let audited = |regions: &[[u64; 3]]| {
        let found = build_assertions(&election(600), regions).unwrap();
        let regions: Vec<String> =
            found.iter().filter_map(|assertion| assertion.region.as_ref().map(Id::to_string)).collect();
        (
            regions,
            found.iter().any(|assertion| {
                matches!(assertion.comparison.change, Change::BelowBar { .. } | Change::OverBar { .. })
            }),
        )
    };
    let yes_votes = |yes: [u64; 6]| yes.map(|yes| [yes, 100 - yes, 0]);
    let names = |names: &[&str]| names.iter().map(ToString::to_string).collect::<Vec<_>>();
    // Four of six regions are needed, as well as the overall majority.
    assert_eq!(audited(&yes_votes([60, 95, 51, 80, 30, 70])), (names(&["1", "3", "5", "0"]), true));
    // Three regions without a majority are enough to reject the question.
    assert_eq!(audited(&yes_votes([99, 99, 45, 99, 20, 40])), (names(&["4", "5", "2"]), false));
    // The question failed overall, so the regions do not matter.
    assert_eq!(audited(&yes_votes([51, 51, 51, 51, 1, 1])), (names(&[]), true));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn assertions_imply_reported_outcome(
        entitled in 1_u64..40,
        reported in prop::collection::vec([0_u64..5, 0_u64..5, 0_u64..2], 1..6),
        changes in prop::collection::vec((0_usize..6, [0_u64..6, 0_u64..6, 0_u64..2]), 30),
    ) {
        let election = election(entitled);
        let Ok(found) = build_assertions(&election, &reported) else { return Ok(()) };
        let expected = outcome(&election, &reported);
        prop_assert!(found.iter().all(|assertion| holds(assertion, &reported)));
        let mut truth = reported.clone();
        for (place, ballots) in changes {
            let place = place % truth.len();
            truth[place] = ballots;
            if found.iter().all(|assertion| holds(assertion, &truth)) {
                prop_assert_eq!(&outcome(&election, &truth), &expected, "{:?} reported, {:?} true", reported, truth);
            }
        }
    }
}
