//! Holds how close an outcome is, and what is certain of it, to exhaustive search over small elections.

use std::collections::BTreeSet;

use jiff::civil::date;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{ContestKind, Election, Round};
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::law::{ContestResult, Edition, Standing, certainty, closeness, decide_election};
use saylau_tally::outcome::{Determination, Outcome, Value};
use saylau_tally::rules::{Base, ListSettings, Method, Rule};
use saylau_tally::share::{Bar, Ratio};
use saylau_tally::text::{Id, Text};

use crate::polls::{edition, id, poll};

/// An election of three contenders, or of a question, under a rule of its own.
fn election(rule: &Rule) -> Election {
    let question = matches!(rule, Rule::Question { .. });
    let options: &[(&str, u64)] = if question { &[("yes", 0), ("no", 0)] } else { &[("a", 0), ("b", 0), ("c", 0)] };
    let contest = poll(ContestKind::Custom(rule.clone()), options).contest("contest", Round::First);
    Election {
        id: id("small"),
        title: Text::same("small"),
        date: date(2004, 9, 19),
        part: None,
        regions: Vec::new(),
        parties: Vec::new(),
        contests: vec![contest],
    }
}

/// The sums of ballots by class, the last one those without a valid vote.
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

fn decided(election: &Election, law: &Edition, ballots: &[u64]) -> Vec<ContestResult> {
    decide_election(election, &sums(ballots), &[], law).unwrap()
}

/// What an outcome is, whatever the order of the votes in it, and which lists are admitted.
fn meaning(determination: &Determination) -> (Outcome, BTreeSet<Id>) {
    let mut outcome = determination.outcome.clone();
    match &mut outcome {
        Outcome::Elected { elected: those } | Outcome::Runoff { between: those } => those.sort(),
        _ => {}
    }
    (outcome, admitted(determination))
}

fn admitted(determination: &Determination) -> BTreeSet<Id> {
    let steps =
        determination.steps.iter().filter(|step| step.key.starts_with("list-admitted") || step.key == "own-bar-met");
    let lists = steps.filter_map(|step| match step.values.get("list") {
        Some(Value::Option(list)) => Some(list.clone()),
        _ => None,
    });
    lists.collect()
}

/// All ways to mark so many ballots.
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

fn rule() -> impl Strategy<Value = Rule> {
    let bar = prop::sample::select(vec![
        Bar::MAJORITY,
        Bar::NotLessThan(Ratio::HALF),
        Bar::MoreThan(Ratio::ONE_THIRD),
        Bar::NotLessThan(Ratio::TWO_THIRDS),
    ]);
    let base = prop::sample::select(vec![Base::Valid, Base::Ballots]);
    let method = prop::sample::select(vec![Method::LargestRemainders, Method::DHondt, Method::SainteLague]);
    let list_bar = prop::option::of(prop::sample::select(vec![
        Bar::NotLessThan(Ratio::ONE_FIFTH),
        Bar::NotLessThan(Ratio::ONE_THIRD),
    ]));
    prop_oneof![
        (bar.clone(), base.clone(), any::<bool>()).prop_map(|(bar, base, runoff)| Rule::Majority { bar, base, runoff }),
        (1_u64..4).prop_map(|seats| Rule::Plurality { seats }),
        (1_u64..6, list_bar, base.clone(), method).prop_map(|(seats, bar, base, method)| Rule::PartyList {
            seats,
            bar,
            base,
            method
        }),
        (bar, base).prop_map(|(bar, base)| Rule::Question { quorum: None, bar, base }),
    ]
}

/// A rule with an edition that may make `c` stand for others, and give `a` a threshold of its own.
fn rule_and_law() -> impl Strategy<Value = (Rule, Edition)> {
    let own = prop::option::of(prop::sample::select(vec![0, 40]));
    (rule(), prop::bool::weighted(0.3), own).prop_map(|(rule, has_others, own)| {
        let settings = if has_others { ListSettings::new().others("c") } else { ListSettings::new() };
        let settings = own.into_iter().fold(settings, |all, own| all.list_threshold("a", Bar::percent(own).unwrap()));
        (rule, edition("2004").clone().with_list_settings(&id("contest"), settings))
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_fewer_ballots_change_an_outcome_than_its_margin_says(
        (rule, law) in rule_and_law(),
        ballots in prop::collection::vec(0_u64..5, 4),
    ) {
        let election = election(&rule);
        let ballots = &ballots[..=election.contests[0].constituencies[0].options.len()];
        let results = decided(&election, &law, ballots);
        let now = &results[0].determinations[0];
        let close = closeness(&election, &sums(ballots), &results, &law);
        if close.is_empty() {
            let nobody = now.steps.iter().any(|step| step.key == "nobody-took-part");
            let votes: u64 = ballots[..ballots.len() - 1].iter().sum();
            prop_assert!(nobody || votes == 0 || matches!(now.outcome, Outcome::Unresolved { .. }), "{rule:?}");
            return Ok(());
        }
        let away = |other: &Vec<u64>| ballots.iter().zip(other).map(|(here, there)| here.saturating_sub(*there)).sum::<u64>();
        let others = markings(ballots.len(), ballots.iter().sum());
        let others = others.iter().filter(|other| meaning(&decided(&election, &law, other)[0].determinations[0]) != meaning(now));
        let nearest = others.map(away).min();
        let margins = &close[0].margins;
        prop_assert_eq!(margins.first().map(|margin| margin.ballots), nearest, "{:?} {:?}", rule, margins);
        prop_assert!(margins.is_sorted_by_key(|margin| margin.ballots));
        for margin in margins {
            // What stands beside a margin is what the law makes of its votes.
            let invalid = ballots.iter().sum::<u64>() - margin.votes.iter().sum::<u64>();
            let then = decided(&election, &law, &[margin.votes.clone(), vec![invalid]].concat());
            prop_assert_eq!(&then[0].determinations[0].outcome, &margin.outcome);
            prop_assert_ne!(meaning(&then[0].determinations[0]), meaning(now));
        }
    }

    #[test]
    fn what_is_certain_holds_whatever_the_missing_stations_report(
        (rule, law) in rule_and_law(),
        ballots in prop::collection::vec(0_u64..7, 4),
        lists in prop::collection::vec(0_u64..4, 1..3),
    ) {
        let election = election(&rule);
        let ballots = &ballots[..=election.contests[0].constituencies[0].options.len()];
        let results = decided(&election, &law, ballots);
        let missing = lists.iter().enumerate().map(|(place, voters)| MissingStation {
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
        let found = certainty(&election, &sums(ballots), &results, &[expected], &law);
        let voters: u64 = lists.iter().sum();
        let reports = (0..=voters).flat_map(|cast| markings(ballots.len(), cast));
        let then = reports.map(|report| {
            let all: Vec<u64> = ballots.iter().zip(report).map(|(here, more)| here + more).collect();
            decided(&election, &law, &all).remove(0).determinations.remove(0)
        });
        let then: Vec<Determination> = then.collect();
        let now = meaning(&results[0].determinations[0]);
        let nobody = results[0].determinations[0].steps.iter().any(|step| step.key == "nobody-took-part");
        let is_open = matches!(now.0, Outcome::Unresolved { .. });
        let same = then.iter().all(|one| meaning(one) == now);
        prop_assert_eq!(found[0].voters, voters);
        prop_assert_eq!(found[0].certain, same && !is_open && !(nobody && voters > 0 && found[0].stations.is_some()), "{:?}", rule);
        for of in &found[0].options {
            for one in &then {
                let asked = match &one.outcome {
                    Outcome::Unresolved { question } => question.among.contains(&of.option),
                    _ => false,
                };
                let elected = matches!(&one.outcome, Outcome::Elected { elected } if elected.contains(&of.option));
                let goes_on = matches!(&one.outcome, Outcome::Runoff { between } if between.contains(&of.option));
                let unresolved = matches!(one.outcome, Outcome::Unresolved { .. });
                let is_list = of.seats.is_some();
                let fits = match of.standing {
                    Standing::Certain if is_list => admitted(one).contains(&of.option) || one.steps.iter().any(|step| step.key == "nobody-took-part"),
                    Standing::OutOfReach if is_list => !admitted(one).contains(&of.option),
                    Standing::Certain => elected || (unresolved && !asked),
                    Standing::GoesOn => elected || goes_on || (unresolved && !asked),
                    Standing::OutOfReach => !elected && !goes_on && !asked,
                    Standing::Open => true,
                };
                prop_assert!(fits, "{rule:?} {of:?} {:?}", one.outcome);
                if let (Some(range), Outcome::Seats { seats, .. }) = (&of.seats, &one.outcome) {
                    let won = seats.iter().find(|list| list.option == of.option).unwrap().seats;
                    prop_assert!((range.from..=range.to).contains(&won), "{rule:?} {of:?} {won}");
                }
            }
        }
    }

    #[test]
    fn a_question_that_needs_the_regions_turns_by_no_fewer_ballots_and_is_certain_when_it_is_said_to_be(
        regions in prop::collection::vec((0_u64..4, 0_u64..4, 0_u64..2), 3),
        missing in prop::collection::vec(0_u64..3, 3),
    ) {
        let election = amendment();
        let edition = edition("2008");
        let decide = |regions: &[(u64, u64, u64)]| {
            decide_election(&election, &in_regions(regions), &[], edition).unwrap()
        };
        let results = decide(&regions);
        let now = &results[0].determinations[0].outcome;
        let away = |yes: &[u64; 3]| {
            let changed: Vec<_> = regions.iter().zip(yes).map(|((here, no, invalid), yes)| (*yes, here + no + invalid - yes, 0)).collect();
            let differs = decide(&changed)[0].determinations[0].outcome != *now;
            differs.then(|| regions.iter().zip(yes).map(|((here, ..), yes)| here.abs_diff(*yes)).sum::<u64>())
        };
        let sizes: Vec<u64> = regions.iter().map(|(yes, no, invalid)| yes + no + invalid).collect();
        let all = (0..=sizes[0]).flat_map(|a| (0..=sizes[1]).map(move |b| (a, b)));
        let all = all.flat_map(|(a, b)| (0..=sizes[2]).map(move |c| [a, b, c]));
        let nearest = all.filter_map(|yes| away(&yes)).min();
        let close = closeness(&election, &in_regions(&regions), &results, edition);
        if sizes.iter().sum::<u64>() > 0 {
            prop_assert_eq!(close[0].margins.first().map(|margin| margin.ballots), nearest);
            prop_assert!(close[0].margins.iter().all(|margin| margin.outcome != *now));
        }
        let stations = missing.iter().enumerate().map(|(place, voters)| MissingStation {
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
        let certain = certainty(&election, &in_regions(&regions), &results, &[expected], edition)[0].certain;
        let reports = |voters: u64| (0..=voters).flat_map(move |cast| (0..=cast).map(move |yes| (yes, cast - yes)));
        let mut same = true;
        for one in reports(missing[0]) {
            for two in reports(missing[1]) {
                for three in reports(missing[2]) {
                    let all: Vec<_> = regions.iter().zip([one, two, three]).map(|((yes, no, invalid), (more, against))| (yes + more, no + against, *invalid)).collect();
                    same &= decide(&all)[0].determinations[0].outcome == *now;
                }
            }
        }
        prop_assert_eq!(certain, same);
    }
}

const REGIONS: [&str; 3] = ["north", "south", "west"];

/// A referendum on an amendment of the Constitution, in which one citizen is entitled: nothing hangs on the quorum but that anybody took part.
fn amendment() -> Election {
    let kind = ContestKind::Referendum { amends_constitution: Some(true), announced_regions: None };
    let contest = poll(kind, &[("yes", 0), ("no", 0)]).entitled(1).contest("contest", Round::First);
    let region = |name: &&str| saylau_tally::election::Region { id: id(name), name: Text::same(*name) };
    Election {
        id: id("amendment"),
        title: Text::same("amendment"),
        date: date(2022, 6, 5),
        part: None,
        regions: REGIONS.iter().map(region).collect(),
        parties: Vec::new(),
        contests: vec![contest],
    }
}

/// The sums of regions with so many votes for, against and invalid ballots.
fn in_regions(regions: &[(u64, u64, u64)]) -> Vec<ContestSums> {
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
