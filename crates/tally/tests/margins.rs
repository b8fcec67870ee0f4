//! Tests margins and certainty against an exhaustive search over small elections.

use std::collections::BTreeSet;

use jiff::civil::date;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{ContestKind, Election, Round};
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::law::{ContestResult, Edition, Standing, certainty, closeness, decide_election};
use saylau_tally::outcome::{Determination, Outcome, Value};
use saylau_tally::rules::{Base, CustomRule, ListSettings, Method};
use saylau_tally::share::{Ratio, Threshold};
use saylau_tally::text::{Id, Text};

use crate::polls::{edition, id, poll};

/// Returns an election with three contenders or a question, under a custom rule.
fn election(rule: &CustomRule) -> Election {
    let question = matches!(rule, CustomRule::Question { .. });
    let options: &[(&str, u64)] = if question { &[("yes", 0), ("no", 0)] } else { &[("a", 0), ("b", 0), ("c", 0)] };
    let contest = poll(ContestKind::Custom(rule.clone()), options).contest("contest", Round::First);
    Election {
        id: id("small"),
        title: Text::same("small"),
        date: date(2004, 9, 19),
        edition: None,
        part: None,
        regions: Vec::new(),
        parties: Vec::new(),
        contests: vec![contest].into(),
    }
}

/// Returns the sums for `ballots`, whose last element is the ballots without a valid vote.
fn sums(ballots: &[u64]) -> Vec<ContestSums> {
    let (invalid, votes) = ballots.split_last().unwrap();
    let accounts = [(Account::Invalid, *invalid), (Account::InBoxes, ballots.iter().sum())];
    let count = Count::of_station(votes.to_vec(), accounts);
    vec![ContestSums {
        contest: id("contest"),
        constituencies: [(Id::nation(), count)].into(),
        regions: [].into(),
        paths: [].into(),
    }]
}

fn decide_ballots(election: &Election, law: &Edition, ballots: &[u64]) -> Vec<ContestResult> {
    decide_election(election, &sums(ballots), &[], law).unwrap()
}

/// Returns the outcome with its candidates sorted, and the admitted lists.
fn normalised_outcome(determination: &Determination) -> (Outcome, BTreeSet<Id>) {
    let mut outcome = determination.outcome.clone();
    match &mut outcome {
        Outcome::Elected { elected: options } | Outcome::Runoff { between: options } => options.sort(),
        _ => {}
    }
    (outcome, admitted(determination))
}

fn admitted(determination: &Determination) -> BTreeSet<Id> {
    let steps = determination
        .steps
        .iter()
        .filter(|step| step.key.as_str().starts_with("list-admitted") || step.key == "own-bar-met");
    let lists = steps.filter_map(|step| match step.values.get("list") {
        Some(Value::Option(list)) => Some(list.clone()),
        _ => None,
    });
    lists.collect()
}

/// Returns every way to divide `ballots` among `classes`.
fn markings(classes: usize, ballots: u64) -> Vec<Vec<u64>> {
    if classes == 1 {
        return vec![vec![ballots]];
    }
    let first = 0..=ballots;
    first
        .flat_map(|first| {
            markings(classes - 1, ballots - first).into_iter().map(move |rest| [vec![first], rest].concat())
        })
        .collect()
}

fn rule() -> impl Strategy<Value = CustomRule> {
    let threshold = prop::sample::select(vec![
        Threshold::MAJORITY,
        Threshold::NotLessThan(Ratio::HALF),
        Threshold::MoreThan(Ratio::ONE_THIRD),
        Threshold::NotLessThan(Ratio::TWO_THIRDS),
    ]);
    let base = prop::sample::select(vec![Base::Valid, Base::Ballots]);
    let method = prop::sample::select(vec![Method::LargestRemainders, Method::DHondt, Method::SainteLague]);
    let list_threshold = prop::option::of(prop::sample::select(vec![
        Threshold::NotLessThan(Ratio::ONE_FIFTH),
        Threshold::NotLessThan(Ratio::ONE_THIRD),
    ]));
    prop_oneof![
        (threshold.clone(), base.clone(), any::<bool>()).prop_map(|(threshold, base, runoff)| CustomRule::Majority {
            bar: threshold,
            base,
            runoff
        }),
        (1_u64..4).prop_map(|seats| CustomRule::Plurality { seats }),
        (1_u64..6, list_threshold, base.clone(), method)
            .prop_map(|(seats, threshold, base, method)| CustomRule::PartyList { seats, bar: threshold, base, method }),
        (threshold, base).prop_map(|(threshold, base)| CustomRule::Question { quorum: None, bar: threshold, base }),
    ]
}

/// Generates a rule and list settings in which `c` may represent unnamed lists and `a` may have an individual threshold.
fn rule_and_lists() -> impl Strategy<Value = (CustomRule, ListSettings)> {
    let percent = prop::option::of(prop::sample::select(vec![0, 40]));
    (rule(), prop::bool::weighted(0.3), percent).prop_map(|(rule, has_others, percent)| {
        let settings = if has_others { ListSettings::new().others("c") } else { ListSettings::new() };
        let settings = percent
            .into_iter()
            .fold(settings, |all, percent| all.list_threshold("a", Threshold::percent(percent).unwrap()));
        (rule, settings)
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn margin_matches_exhaustive_search(
        (rule, settings) in rule_and_lists(),
        ballots in prop::collection::vec(0_u64..5, 4),
    ) {
        let (mut election, law) = (election(&rule), edition("2004"));
        election.contests[0].lists = settings;
        let ballots = &ballots[..=election.contests[0].constituencies[0].options.len()];
        let results = decide_ballots(&election, law, ballots);
        let current = &results[0].determinations[0];
        let found = closeness(&election, &sums(ballots), &results, law);
        if found.is_empty() {
            let no_turnout = current.steps.iter().any(|step| step.key == "nobody-took-part");
            let votes: u64 = ballots[..ballots.len() - 1].iter().sum();
            prop_assert!(no_turnout || votes == 0 || matches!(current.outcome, Outcome::Unresolved { .. }), "{rule:?}");
            return Ok(());
        }
        let distance = |other: &Vec<u64>| ballots.iter().zip(other).map(|(from, to)| from.saturating_sub(*to)).sum::<u64>();
        let others = markings(ballots.len(), ballots.iter().sum());
        let others = others.iter().filter(|other| normalised_outcome(&decide_ballots(&election, law, other)[0].determinations[0]) != normalised_outcome(current));
        let nearest = others.map(distance).min();
        let margins = &found[0].margins;
        prop_assert_eq!(margins.first().map(|margin| margin.ballots), nearest, "{:?} {:?}", rule, margins);
        prop_assert!(margins.is_sorted_by_key(|margin| margin.ballots));
        for margin in margins {
            // The outcome stored in a margin must be the outcome for its votes.
            let invalid = ballots.iter().sum::<u64>() - margin.votes.iter().sum::<u64>();
            let changed = decide_ballots(&election, law, &[margin.votes.clone(), vec![invalid]].concat());
            prop_assert_eq!(&changed[0].determinations[0].outcome, &margin.outcome);
            prop_assert_ne!(normalised_outcome(&changed[0].determinations[0]), normalised_outcome(current));
        }
    }

    #[test]
    fn certainty_holds_for_all_missing_results(
        (rule, settings) in rule_and_lists(),
        ballots in prop::collection::vec(0_u64..7, 4),
        lists in prop::collection::vec(0_u64..4, 1..3),
    ) {
        let (mut election, law) = (election(&rule), edition("2004"));
        election.contests[0].lists = settings;
        let ballots = &ballots[..=election.contests[0].constituencies[0].options.len()];
        let results = decide_ballots(&election, law, ballots);
        let missing = lists.iter().enumerate().map(|(place, voters)| MissingStation {
rejected: false,
            constituency: Some(Id::nation()),
            station: id(&format!("missing {place}")),
            region: None,
            on_list: Some(*voters),
        });
        let expected = Expected {
            contest: id("contest"),
            stations: u64::try_from(lists.len() + 1).ok(),
            reported: None,
            stated_by: StatedBy::Register,
            missing: missing.collect(),
            regions: Vec::new(),
        };
        let found = certainty(&election, &sums(ballots), &results, &[expected], law);
        let voters: u64 = lists.iter().sum();
        let reports = (0..=voters).flat_map(|cast| markings(ballots.len(), cast));
        let possible = reports.map(|report| {
            let all: Vec<u64> = ballots.iter().zip(report).map(|(counted, extra)| counted + extra).collect();
            decide_ballots(&election, law, &all).remove(0).determinations.remove(0)
        });
        let possible: Vec<Determination> = possible.collect();
        let current = normalised_outcome(&results[0].determinations[0]);
        let no_turnout = results[0].determinations[0].steps.iter().any(|step| step.key == "nobody-took-part");
        let is_open = matches!(current.0, Outcome::Unresolved { .. });
        let same = possible.iter().all(|result| normalised_outcome(result) == current);
        prop_assert_eq!(found[0].voters, voters);
        prop_assert_eq!(found[0].certain, same && !is_open && !(no_turnout && voters > 0 && found[0].stations.is_some()), "{:?}", rule);
        for entry in &found[0].options {
            for result in &possible {
                let is_tied = match &result.outcome {
                    Outcome::Unresolved { question } => question.among.contains(&entry.option),
                    _ => false,
                };
                let elected = matches!(&result.outcome, Outcome::Elected { elected } if elected.contains(&entry.option));
                let advances = matches!(&result.outcome, Outcome::Runoff { between } if between.contains(&entry.option));
                let unresolved = matches!(result.outcome, Outcome::Unresolved { .. });
                let is_list = entry.seats.is_some();
                let is_consistent = match entry.standing {
                    Standing::Certain if is_list => admitted(result).contains(&entry.option) || result.steps.iter().any(|step| step.key == "nobody-took-part"),
                    Standing::OutOfReach if is_list => !admitted(result).contains(&entry.option),
                    Standing::Certain => elected || (unresolved && !is_tied),
                    Standing::GoesOn => elected || advances || (unresolved && !is_tied),
                    Standing::OutOfReach => !elected && !advances && !is_tied,
                    Standing::Open => true,
                };
                prop_assert!(is_consistent, "{rule:?} {entry:?} {:?}", result.outcome);
                if let (Some(range), Outcome::Seats { seats, .. }) = (&entry.seats, &result.outcome) {
                    let won = seats.iter().find(|list| list.option == entry.option).unwrap().seats;
                    prop_assert!((range.from..=range.to).contains(&won), "{rule:?} {entry:?} {won}");
                }
            }
        }
    }

    #[test]
    fn regional_margin_and_certainty_are_exact(
        regions in prop::collection::vec((0_u64..4, 0_u64..4, 0_u64..2), 3),
        missing in prop::collection::vec(0_u64..3, 3),
    ) {
        let election = amendment();
        let edition = edition("2008");
        let decide = |regions: &[(u64, u64, u64)]| {
            decide_election(&election, &regional_sums(regions), &[], edition).unwrap()
        };
        let results = decide(&regions);
        let current = &results[0].determinations[0].outcome;
        let distance = |yes: &[u64; 3]| {
            let changed: Vec<_> = regions.iter().zip(yes).map(|((original, no, invalid), yes)| (*yes, original + no + invalid - yes, 0)).collect();
            let differs = decide(&changed)[0].determinations[0].outcome != *current;
            differs.then(|| regions.iter().zip(yes).map(|((original, ..), yes)| original.abs_diff(*yes)).sum::<u64>())
        };
        let sizes: Vec<u64> = regions.iter().map(|(yes, no, invalid)| yes + no + invalid).collect();
        let all = (0..=sizes[0]).flat_map(|a| (0..=sizes[1]).map(move |b| (a, b)));
        let all = all.flat_map(|(a, b)| (0..=sizes[2]).map(move |c| [a, b, c]));
        let nearest = all.filter_map(|yes| distance(&yes)).min();
        let found = closeness(&election, &regional_sums(&regions), &results, edition);
        if sizes.iter().sum::<u64>() > 0 {
            prop_assert_eq!(found[0].margins.first().map(|margin| margin.ballots), nearest);
            prop_assert!(found[0].margins.iter().all(|margin| margin.outcome != *current));
        }
        let stations = missing.iter().enumerate().map(|(place, voters)| MissingStation {
rejected: false,
            constituency: Some(Id::nation()),
            station: id(&format!("missing {place}")),
            region: Some(id(REGIONS[place])),
            on_list: Some(*voters),
        });
        let expected = Expected {
            contest: id("contest"),
            stations: Some(6),
            reported: None,
            stated_by: StatedBy::Register,
            missing: stations.collect(),
            regions: Vec::new(),
        };
        let certain = certainty(&election, &regional_sums(&regions), &results, &[expected], edition)[0].certain;
        let reports = |voters: u64| (0..=voters).flat_map(move |cast| (0..=cast).map(move |yes| (yes, cast - yes)));
        let mut same = true;
        for north in reports(missing[0]) {
            for south in reports(missing[1]) {
                for west in reports(missing[2]) {
                    let all: Vec<_> = regions.iter().zip([north, south, west]).map(|((yes, no, invalid), (more, against))| (yes + more, no + against, *invalid)).collect();
                    same &= decide(&all)[0].determinations[0].outcome == *current;
                }
            }
        }
        prop_assert_eq!(certain, same);
    }
}

const REGIONS: [&str; 3] = ["north", "south", "west"];

/// Returns a referendum on a constitutional amendment. It has one eligible voter, so any turnout meets the quorum.
fn amendment() -> Election {
    let kind = ContestKind::Referendum { amends_constitution: Some(true), announced_regions: None };
    let contest = poll(kind, &[("yes", 0), ("no", 0)]).entitled(1).contest("contest", Round::First);
    let region = |name: &&str| saylau_tally::election::Region { id: id(name), name: Text::same(*name) };
    Election {
        id: id("amendment"),
        title: Text::same("amendment"),
        date: date(2022, 6, 5),
        edition: None,
        part: None,
        regions: REGIONS.iter().map(region).collect(),
        parties: Vec::new(),
        contests: vec![contest].into(),
    }
}

/// Returns the sums of regions, each given as votes in favour, votes against and invalid ballots.
fn regional_sums(regions: &[(u64, u64, u64)]) -> Vec<ContestSums> {
    let mut nation = Count::empty(2);
    let counts = regions.iter().zip(REGIONS).map(|((yes, no, invalid), name)| {
        let accounts = [(Account::Invalid, *invalid), (Account::InBoxes, yes + no + invalid)];
        let count = Count::of_station(vec![*yes, *no], accounts);
        nation.add(&count).unwrap();
        (id(name), count)
    });
    let regions = [(Id::nation(), counts.collect())].into();
    vec![ContestSums {
        contest: id("contest"),
        constituencies: [(Id::nation(), nation)].into(),
        regions,
        paths: [].into(),
    }]
}

/// Lists with equal seats are compared only in part, so check the margins against a comparison of all pairs.
#[test]
fn closest_seats_among_many_lists_are_those_of_all_pairs() {
    let votes: Vec<u64> = (1..=120).map(|list| 1000 + list * 7919 % 3001).collect();
    let names: Vec<String> = (0..votes.len()).map(|list| format!("list-{list}")).collect();
    let options: Vec<(&str, u64)> = names.iter().map(|name| (name.as_str(), 0)).collect();
    let rule = CustomRule::PartyList { seats: 60, bar: None, base: Base::Valid, method: Method::DHondt };
    let contest = poll(ContestKind::Custom(rule.clone()), &options).contest("contest", Round::First);
    let election = Election { contests: vec![contest].into(), ..election(&rule) };
    let (law, ballots) = (edition("2004"), [&votes[..], &[0]].concat());
    let results = decide_ballots(&election, law, &ballots);
    let Outcome::Seats { seats, .. } = &results[0].determinations[0].outcome else { panic!("{results:?}") };
    let won = |list: usize| seats.iter().find(|won| won.option.as_str() == names[list]).map_or(0, |won| won.seats);

    // Moving n votes takes a seat once (from - n) / seats <= (to + n) / (other seats + 1).
    let mut expected = Vec::new();
    for from in (0..votes.len()).filter(|list| won(*list) > 0) {
        for to in (0..votes.len()).filter(|list| *list != from) {
            let (last, next) = (won(from), won(to) + 1);
            expected.push((votes[from] * next - votes[to] * last).div_ceil(last + next));
        }
    }
    expected.sort_unstable();
    let found = closeness(&election, &sums(&ballots), &results, law);
    assert_eq!(found[0].margins.iter().map(|margin| margin.ballots).collect::<Vec<_>>(), expected[..10]);
}
