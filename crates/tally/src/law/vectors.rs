//! Holds the comparisons of every rule to `fixtures/margins/vectors.json`: elections whose margins were found by exhaustive search, apart
//! from this program.

use serde_json::Value;

use super::ballot::Ballot;
use super::decisive::{HeldUp, held_up};
use super::edition::{Edition, Provision, SingleList};
use super::lists::Lists;
use super::replay::Replay;
use super::rounds::{FirstRound, Then, first_round};
use super::{Citation, base, custom, senate};
use crate::comparisons::{Group, fewest_in_groups};
use crate::count::{Account, ContestSums, Count};
use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use crate::outcome::{Determination, Outcome};
use crate::rules::{Base, Method, Rule};
use crate::share::{Bar, Ratio};
use crate::text::{Id, Text};

fn vectors() -> Value {
    serde_json::from_str(include_str!("../../../../fixtures/margins/vectors.json")).unwrap()
}

fn numbers(value: &Value) -> Vec<u64> {
    value.as_array().unwrap().iter().map(|number| number.as_u64().unwrap()).collect()
}

fn id(place: usize) -> Id {
    Id::new(place.to_string()).unwrap()
}

/// What a rule of the vectors leaves to the places of the classes.
struct Case {
    contest: Contest,
    sums: ContestSums,
}

impl Case {
    /// A contest whose last class is the invalid ballots.
    fn of(rule: &Value, votes: &[u64]) -> Self {
        let classes = rule["classes"].as_str().unwrap();
        let question = rule["kind"] == "question";
        let options =
            classes.chars().enumerate().filter(|(_, class)| *class != 'i').map(|(place, class)| BallotOption {
                id: id(place),
                name: Text::same("an option"),
                role: match (class, question) {
                    ('c', false) => Role::Contender,
                    ('c', true) => Role::Yes,
                    (_, true) => Role::No,
                    (_, false) => Role::AgainstAll,
                },
                registered: rule["order"].as_array().map(|order| order[place].as_u64().unwrap()),
                candidates: None,
                party: None,
            });
        let constituency = Constituency {
            id: Id::nation(),
            name: Text::same("all"),
            region: None,
            seats: None,
            entitled: rule["entitled"].as_u64().or(rule["electors"].as_u64()),
            options: options.collect(),
        };
        let (invalid, valid) = votes.split_last().unwrap();
        let in_boxes = votes.iter().sum::<u64>() + rule["unaccounted"].as_u64().unwrap_or(0);
        let accounts = [(Account::Invalid, *invalid), (Account::InBoxes, in_boxes)];
        let count = Count::of_station(valid.to_vec(), accounts);
        let kind = if rule["electors"].is_null() {
            ContestKind::Custom(Rule::Plurality { seats: 1 })
        } else {
            ContestKind::Senate
        };
        let contest = id(0);
        Self {
            sums: ContestSums {
                paths: [].into(),
                contest: contest.clone(),
                constituencies: [(Id::nation(), count)].into(),
                regions: [].into(),
            },
            contest: Contest {
                id: contest,
                title: Text::same("a contest"),
                kind,
                round: Round::First,
                votes_each: 1,
                ranked: false,
                constituencies: vec![constituency],
            },
        }
    }

    fn ballot(&self) -> Ballot<'_> {
        static NONE: crate::ListSettings = crate::ListSettings::new();
        Ballot::new(&self.contest, &self.contest.constituencies[0], &self.sums, &NONE).unwrap()
    }
}

fn bar_of(rule: &Value) -> Option<Bar> {
    let [above, below] = numbers(rule.get("bar")?)[..] else { panic!("a bar of two numbers") };
    let ratio = Ratio::new(above, below).unwrap();
    Some(if rule["more"] == true { Bar::MoreThan(ratio) } else { Bar::NotLessThan(ratio) })
}

/// What the rules of this program make of an election of the vectors.
fn decided(rule: &Value, ballot: &Ballot) -> Determination {
    let of = if rule["base"] == "ballots" { Base::Ballots } else { Base::Valid };
    let mut replay = Replay::default();
    let citation = Citation::custom();
    match rule["kind"].as_str().unwrap() {
        "majority" if !rule["electors"].is_null() => {
            senate::first(ballot, Edition::named("2004").unwrap(), &mut replay).unwrap()
        }
        "majority" => {
            let then = if rule["runoff"] == true { Then::Runoff } else { Then::Nothing };
            let first = FirstRound { bar: bar_of(rule).unwrap(), elects: citation.clone(), then, put_off: None };
            let decide = |base, course: &mut _, replay: &mut _| first_round(ballot, base, &first, course, replay);
            base::decide_on(ballot, of, &citation, &mut replay, decide).unwrap()
        }
        "most" => {
            custom::first(ballot, &Rule::Plurality { seats: rule["seats"].as_u64().unwrap() }, None, None, &mut replay)
                .unwrap()
        }
        "question" => {
            let quorum = rule["entitled"].as_u64().map(|_| Bar::MAJORITY);
            custom::first(
                ballot,
                &Rule::Question { quorum, bar: bar_of(rule).unwrap(), base: of },
                None,
                None,
                &mut replay,
            )
            .unwrap()
        }
        _ => {
            let next =
                rule["next"].as_array().map(|next| next.iter().map(|one| one.as_u64().unwrap()).collect::<Vec<_>>());
            let lists = Lists {
                seats: Provision::custom(rule["seats"].as_u64().unwrap()),
                bar: bar_of(rule).map(Provision::custom),
                method: match rule["method"].as_str().unwrap() {
                    "quota" => Method::LargestRemainders,
                    "dhondt" => Method::DHondt,
                    _ => Method::SainteLague,
                },
                single: Provision::custom(next.map_or(SingleList::AllSeats, |next| SingleList::NextList {
                    factor: Ratio::new(next[0], next[1]).unwrap(),
                    least: next[2],
                })),
                by_registration: !rule["order"].is_null(),
                distributes: if rule["order"].is_null() { citation.clone() } else { Citation::elections("97-1") },
            };
            let decide = |base, course: &mut _, replay: &mut _| lists.distribute(ballot, base, course, replay);
            base::decide_on(ballot, of, &citation, &mut replay, decide).unwrap()
        }
    }
}

/// An outcome as the vectors write it, without those it is about.
fn name(outcome: &Outcome) -> &'static [&'static str] {
    match outcome {
        Outcome::Elected { .. } => &["elected"],
        Outcome::Runoff { .. } => &["runoff"],
        Outcome::RepeatElection | Outcome::NotElected => &["not-elected"],
        Outcome::Seats { .. } => &["seats", "next"],
        Outcome::NotDistributed => &["not-distributed"],
        Outcome::NotValid => &["not-valid"],
        Outcome::Adopted => &["adopted"],
        Outcome::NotAdopted => &["not-adopted"],
        Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures => &["open"],
    }
}

/// The fewest ballots and the most further ones; `None` where the outcome is open.
fn numbers_of(rule: &Value, votes: &[u64], expected: &Value) -> Option<(Option<u64>, Option<u64>)> {
    let case = Case::of(rule, votes);
    let ballot = case.ballot();
    let determination = decided(rule, &ballot);
    let outcome = &determination.outcome;
    assert!(name(outcome).contains(&expected[0].as_str().unwrap()), "{rule} {votes:?} {expected} {outcome:?}");
    let least = rule["next"].as_array().map_or(0, |next| next[2].as_u64().unwrap());
    let HeldUp { lines, comparisons } = held_up(&ballot, &determination, least)?;
    assert_eq!(lines.counts, votes);
    let (mut fewest, mut borne) = (Vec::new(), Vec::new());
    for comparison in &comparisons {
        let both = [lines.in_short(comparison).unwrap(), (lines.in_full(comparison).unwrap(), votes.to_vec())];
        let [short, full] = both.map(|(comparison, counts)| {
            assert!(comparison.slack(&counts).unwrap() > 0, "{rule} {votes:?} {comparison:?}");
            let fewest = comparison.fewest(&counts).unwrap().map(|fewest| fewest.ballots);
            (fewest, comparison.bears(&counts).unwrap(), comparison.reach(&counts).unwrap())
        });
        assert_eq!(short, full, "{rule} {votes:?} {comparison:?}");
        fewest.extend(short.0);
        borne.extend(short.1);
    }
    Some((fewest.into_iter().min(), borne.into_iter().min()))
}

#[test]
fn the_fewest_ballots_and_the_most_further_ones_are_those_of_exhaustive_search() {
    let vectors = vectors();
    let mut seen = 0;
    for election in vectors["elections"].as_array().unwrap() {
        let rule = &vectors["rules"][usize::try_from(election[0].as_u64().unwrap()).unwrap()];
        let votes = numbers(&election[1]);
        let ours = numbers_of(rule, &votes, &election[2]);
        let told = format!("{rule} {votes:?} {}", election[2]);
        let Some((fewest, bears)) = ours else {
            assert_eq!((election[3].as_u64(), election[4].as_i64()), (Some(0), Some(-1)), "{told}");
            continue;
        };
        assert_eq!(fewest, election[3].as_u64(), "{told}");
        match election[4].as_str() {
            Some(at_least) => {
                let at_least: u64 = at_least.trim_start_matches(">=").parse().unwrap();
                assert!(bears.is_none_or(|bears| bears >= at_least), "{told} {bears:?}");
            }
            None => assert_eq!(bears, election[4].as_u64(), "{told}"),
        }
        seen += 1;
    }
    assert!(seen > 300, "{seen}");
}

#[test]
fn the_margins_of_real_elections_are_those_computed_apart() {
    for election in vectors()["real"].as_array().unwrap() {
        let (rule, votes) = (&election[1], numbers(&election[2]));
        // Those without a class of invalid ballots have none stated.
        let (mut rule, mut votes) = (rule.clone(), votes);
        if !rule["classes"].as_str().unwrap().ends_with('i') {
            rule["classes"] = format!("{}i", rule["classes"].as_str().unwrap()).into();
            votes.push(0);
        }
        let ours = numbers_of(&rule, &votes, &election[3]);
        assert_eq!(ours, Some((election[4].as_u64(), election[5].as_u64())), "{}", election[0]);
    }
}

#[test]
fn regions_and_chambers_turn_by_the_fewest_ballots_of_exhaustive_search() {
    for case in vectors()["groups"].as_array().unwrap() {
        let (rule, outcome) = (&case[0], case[2].as_str().unwrap());
        let bar = bar_of(rule).unwrap();
        let group = |yes, whole| Group { yes, whole, least: bar.least(whole).filter(|_| whole > 0) };
        let votes: Vec<Vec<u64>> = case[1].as_array().unwrap().iter().map(numbers).collect();
        let groups: Vec<Group> = votes.iter().map(|votes| group(votes[0], votes.iter().sum())).collect();
        let all = group(groups.iter().map(|group| group.yes).sum(), groups.iter().map(|group| group.whole).sum());
        if outcome == "not-valid" {
            continue;
        }
        let needed = usize::try_from(rule["needed"].as_u64().unwrap()).unwrap();
        let together = (rule["together"] == true).then_some(all);
        let turned = fewest_in_groups(&groups, needed, together);
        assert_eq!(turned.as_ref().map(|(ballots, _)| *ballots), case[3].as_u64(), "{case}");
        let Some((ballots, yes)) = turned else { continue };
        let changed: u64 = groups.iter().zip(&yes).map(|(group, yes)| group.yes.abs_diff(*yes)).sum();
        let after: Vec<Group> = groups.iter().zip(&yes).map(|(before, yes)| group(*yes, before.whole)).collect();
        let clears = |group: &Group| group.least.is_some_and(|least| group.yes >= least);
        let all = group(yes.iter().sum(), all.whole);
        let adopted =
            after.iter().filter(|group| clears(group)).count() >= needed && (together.is_none() || clears(&all));
        assert_eq!((changed, adopted), (ballots, outcome != "adopted"), "{case}");
    }
}
