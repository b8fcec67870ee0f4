//! Tests unnamed lists, per-list thresholds and national thresholds against a simple independent implementation.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{Constituency, ContestKind, Round};
use saylau_tally::law::{Case, decide};
use saylau_tally::outcome::Outcome;
use saylau_tally::rules::CustomRule;
use saylau_tally::{Base, ListSettings, Method, Threshold, ThresholdIn};

use crate::polls::{edition, id, poll};

/// The last name represents the unnamed lists.
const NAMES: [&str; 5] = ["a", "b", "c", "d", "others"];
const LISTS: usize = 4;

#[derive(Clone, Debug)]
struct District {
    seats: u64,
    /// In the order of [`NAMES`].
    votes: Vec<u64>,
    invalid: u64,
}

#[derive(Clone, Debug)]
struct Parliament {
    districts: Vec<District>,
    method: Method,
    base: Base,
    is_national: bool,
    /// The common threshold, in per cent.
    common: Option<u8>,
    overrides: Vec<Option<u8>>,
}

/// Each district has 100 valid votes and shares are multiples of five, so lists are often exactly on a threshold.
fn parliament() -> impl Strategy<Value = Parliament> {
    let district = (1_u64..8, prop::collection::vec(0_u64..6, LISTS), 0_u64..2).prop_map(|(seats, fifths, invalid)| {
        let mut votes: Vec<u64> = fifths.iter().map(|fifths| 5 * fifths).collect();
        votes.push(100 - votes.iter().sum::<u64>());
        District { seats, votes, invalid: 25 * invalid }
    });
    let percent = || prop::option::of(prop::sample::select(vec![0, 5, 10, 20]));
    let method = prop::sample::select(vec![Method::LargestRemainders, Method::DHondt, Method::SainteLague]);
    let base = prop::sample::select(vec![Base::Valid, Base::Ballots]);
    (
        prop::collection::vec(district, 1..4),
        method,
        base,
        any::<bool>(),
        percent(),
        prop::collection::vec(percent(), LISTS),
    )
        .prop_map(|(districts, method, base, is_national, common, overrides)| Parliament {
            districts,
            method,
            base,
            is_national,
            common,
            overrides,
        })
}

/// Returns the seats of each list in a district, or `None` if the last seat is tied.
fn reference_count(parliament: &Parliament, district: &District) -> Option<Vec<u64>> {
    let measured = if parliament.is_national { &parliament.districts[..] } else { std::slice::from_ref(district) };
    let invalid = |area: &District| if parliament.base == Base::Ballots { area.invalid } else { 0 };
    let base: u64 = measured.iter().map(|area| area.votes.iter().sum::<u64>() + invalid(area)).sum();
    let admitted_votes = |list: usize| {
        let percent = u64::from(parliament.overrides[list].or(parliament.common).unwrap_or(0));
        let is_admitted = 100 * measured.iter().map(|area| area.votes[list]).sum::<u64>() >= percent * base;
        if is_admitted { district.votes[list] } else { 0 }
    };
    let votes: Vec<u64> = (0..LISTS).map(admitted_votes).collect();
    let (total, mut seats) = (votes.iter().sum::<u64>(), vec![0; LISTS]);
    if total == 0 {
        return Some(seats);
    }
    // Each claim to a seat is a numerator, a denominator and a list.
    let claim = |list: usize, won: u64| match parliament.method {
        Method::LargestRemainders => (i128::from(votes[list] * district.seats) - i128::from(won * total), 1, list),
        Method::DHondt => (i128::from(votes[list]), i128::from(won + 1), list),
        Method::SainteLague => (i128::from(votes[list]), i128::from(2 * won + 1), list),
    };
    let mut claims: Vec<_> =
        (0..LISTS).flat_map(|list| (0..=district.seats).map(move |won| claim(list, won))).collect();
    claims.sort_by(|a, b| (b.0 * a.1).cmp(&(a.0 * b.1)));
    let (won, unmet) = claims.split_at(usize::try_from(district.seats).unwrap());
    for (.., list) in won {
        seats[*list] += 1;
    }
    let (last, next) = (won[won.len() - 1], unmet[0]);
    (last.0 * next.1 != next.0 * last.1).then_some(seats)
}

/// Returns the seats as computed by the crate. Each district has a different ballot order, with positions as
/// identifiers.
fn engine_count(parliament: &Parliament) -> Vec<Option<Vec<u64>>> {
    let Parliament { method, base, .. } = *parliament;
    let threshold = |percent| Threshold::percent(percent).unwrap();
    let kind =
        ContestKind::Custom(CustomRule::PartyList { seats: 1, bar: parliament.common.map(threshold), base, method });
    let mut contest = poll(kind, &NAMES.map(|name| (name, 0))).contest("contest", Round::First);
    let template = contest.constituencies.remove(0);
    let mut sums =
        ContestSums { contest: id("contest"), constituencies: [].into(), regions: [].into(), paths: [].into() };
    for (offset, district) in parliament.districts.iter().enumerate() {
        let mut constituency =
            Constituency { id: id(&format!("district {offset}")), seats: Some(district.seats), ..template.clone() };
        let mut votes = district.votes.clone();
        constituency.options.rotate_left(offset);
        votes.rotate_left(offset);
        for (position, option) in constituency.options.iter_mut().enumerate() {
            option.id = id(&position.to_string());
        }
        sums.constituencies
            .insert(constituency.id.clone(), Count::of_station(votes, [(Account::Invalid, district.invalid)]));
        contest.constituencies.push(constituency);
    }
    let scope = if parliament.is_national { ThresholdIn::Nation } else { ThresholdIn::Constituency };
    let overrides =
        NAMES.iter().zip(&parliament.overrides).filter_map(|(name, overrides)| Some((*name, threshold((*overrides)?))));
    let settings = ListSettings::new().others("others").threshold_in(scope);
    let settings = overrides.fold(settings, |all, (name, threshold)| all.list_threshold(name, threshold));
    contest.lists = settings;
    let law = edition("2004");
    let case = Case { contest: &contest, sums: &sums, first_round: None, regions: &[], decisions: &[] };
    let seats = |(offset, outcome): (usize, Outcome)| match outcome {
        Outcome::Seats { seats, .. } => {
            let mut by_list = vec![0; LISTS];
            for list in seats {
                by_list[(list.option.as_str().parse::<usize>().unwrap() + offset) % NAMES.len()] = list.seats;
            }
            Some(by_list)
        }
        Outcome::NotDistributed => Some(vec![0; LISTS]),
        _ => None,
    };
    decide(case, law).unwrap().into_iter().map(|determination| determination.outcome).enumerate().map(seats).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2000, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn seats_match_reference_count(parliament in parliament()) {
        let expected: Vec<_> = parliament.districts.iter().map(|district| reference_count(&parliament, district)).collect();
        prop_assert_eq!(engine_count(&parliament), expected);
    }
}
