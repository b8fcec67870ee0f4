//! Tests the comparisons of every rule against `fixtures/margins/vectors.json`, whose margins were found by an
//! independent exhaustive search.

use serde_json::Value;

use super::constituency_count::ConstituencyCount;
use super::decisive::{OutcomeComparisons, outcome_comparisons};
use super::edition::{Edition, Provision, SingleList};
use super::lists::ListRule;
use super::replay::Replay;
use super::rounds::{Fallback, FirstRoundRule, first_round};
use super::{Citation, base, custom, senate};
use crate::comparisons::{Group, fewest_in_groups};
use crate::count::{Account, ContestSums, Count};
use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use crate::outcome::{Determination, Outcome};
use crate::rules::{Base, CustomRule, Method};
use crate::share::{Ratio, Threshold};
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

/// A contest and its sums, built from a test vector.
struct Case {
    contest: Contest,
    sums: ContestSums,
}

impl Case {
    /// Builds the contest for `rule`. The last element of `votes` is the number of invalid ballots.
    fn new(rule: &Value, votes: &[u64]) -> Self {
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
            ContestKind::Custom(CustomRule::Plurality { seats: 1 })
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
                quorum: None,
                lists: crate::ListSettings::new(),
                ranked: false,
                annulments: Vec::new(),
                constituencies: vec![constituency].into(),
            },
        }
    }

    fn tally(&self) -> ConstituencyCount<'_> {
        static NONE: crate::ListSettings = crate::ListSettings::new();
        ConstituencyCount::new(&self.contest, &self.contest.constituencies[0], &self.sums, &NONE).unwrap()
    }
}

fn parse_threshold(rule: &Value) -> Option<Threshold> {
    let [numerator, denominator] = numbers(rule.get("bar")?)[..] else { panic!("expected a threshold of two numbers") };
    let ratio = Ratio::new(numerator, denominator).unwrap();
    Some(if rule["more"] == true { Threshold::MoreThan(ratio) } else { Threshold::NotLessThan(ratio) })
}

/// Decides a test vector with this crate's rules.
fn decide_vector(rule: &Value, tally: &ConstituencyCount) -> Determination {
    let base_kind = if rule["base"] == "ballots" { Base::Ballots } else { Base::Valid };
    let mut replay = Replay::default();
    let citation = Citation::custom();
    match rule["kind"].as_str().unwrap() {
        "majority" if !rule["electors"].is_null() => {
            senate::decide_first_round(tally, Edition::named("2004").unwrap(), &mut replay).unwrap()
        }
        "majority" => {
            let fallback = if rule["runoff"] == true { Fallback::Runoff } else { Fallback::NoRunoff };
            let first = FirstRoundRule {
                threshold: parse_threshold(rule).unwrap(),
                citation: citation.clone(),
                fallback,
                postponement: None,
            };
            let decide = |base, trace: &mut _, replay: &mut _| first_round(tally, base, &first, trace, replay);
            base::decide_with_base(tally, base_kind, &citation, &mut replay, decide).unwrap()
        }
        "most" => custom::decide_first_round(
            tally,
            (&CustomRule::Plurality { seats: rule["seats"].as_u64().unwrap() }, &Edition::all()[0]),
            None,
            &mut replay,
        )
        .unwrap(),
        "question" => {
            let quorum = rule["entitled"].as_u64().map(|_| Threshold::MAJORITY);
            custom::decide_first_round(
                tally,
                (
                    &CustomRule::Question { quorum, bar: parse_threshold(rule).unwrap(), base: base_kind },
                    &Edition::all()[0],
                ),
                None,
                &mut replay,
            )
            .unwrap()
        }
        _ => {
            let next = rule["next"]
                .as_array()
                .map(|next| next.iter().map(|number| number.as_u64().unwrap()).collect::<Vec<_>>());
            let lists = ListRule {
                seats: Provision::custom(rule["seats"].as_u64().unwrap()),
                threshold: parse_threshold(rule).map(Provision::custom),
                method: match rule["method"].as_str().unwrap() {
                    "quota" => Method::LargestRemainders,
                    "dhondt" => Method::DHondt,
                    _ => Method::SainteLague,
                },
                single: Provision::custom(next.map_or(SingleList::AllSeats, |next| SingleList::NextList {
                    factor: Ratio::new(next[0], next[1]).unwrap(),
                    least: next[2],
                })),
                has_runner_up_in_quota: true,
                by_registration: !rule["order"].is_null(),
                citation: if rule["order"].is_null() { citation.clone() } else { Citation::elections("97-1") },
            };
            let decide = |base, trace: &mut _, replay: &mut _| lists.distribute(tally, base, None, trace, replay);
            base::decide_with_base(tally, base_kind, &citation, &mut replay, decide).unwrap()
        }
    }
}

/// Returns the names that the test vectors may use for this kind of outcome.
fn outcome_names(outcome: &Outcome) -> &'static [&'static str] {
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

/// Returns the fewest changed ballots that alter the outcome and the most additional ballots that cannot, or `None` if
/// the outcome is unresolved.
fn compute_margins(rule: &Value, votes: &[u64], expected: &Value) -> Option<(Option<u64>, Option<u64>)> {
    let case = Case::new(rule, votes);
    let tally = case.tally();
    let determination = decide_vector(rule, &tally);
    let outcome = &determination.outcome;
    assert!(outcome_names(outcome).contains(&expected[0].as_str().unwrap()), "{rule} {votes:?} {expected} {outcome:?}");
    let least = rule["next"].as_array().map_or(0, |next| next[2].as_u64().unwrap());
    let OutcomeComparisons { lines, comparisons } = outcome_comparisons(&tally, &determination, least)?;
    assert_eq!(lines.counts, votes);
    let (mut fewest, mut tolerated) = (Vec::new(), Vec::new());
    for comparison in &comparisons {
        let both = [lines.collapse(comparison).unwrap(), (lines.expand(comparison).unwrap(), votes.to_vec())];
        let [collapsed, expanded] = both.map(|(comparison, counts)| {
            assert!(comparison.slack(&counts).unwrap() > 0, "{rule} {votes:?} {comparison:?}");
            let fewest = comparison.fewest(&counts).unwrap().map(|fewest| fewest.ballots);
            (fewest, comparison.bears(&counts).unwrap(), comparison.reach(&counts).unwrap())
        });
        assert_eq!(collapsed, expanded, "{rule} {votes:?} {comparison:?}");
        fewest.extend(collapsed.0);
        tolerated.extend(collapsed.1);
    }
    Some((fewest.into_iter().min(), tolerated.into_iter().min()))
}

#[test]
fn margins_match_exhaustive_search() {
    let vectors = vectors();
    let mut seen = 0;
    for election in vectors["elections"].as_array().unwrap() {
        let rule = &vectors["rules"][usize::try_from(election[0].as_u64().unwrap()).unwrap()];
        let votes = numbers(&election[1]);
        let actual = compute_margins(rule, &votes, &election[2]);
        let context = format!("{rule} {votes:?} {}", election[2]);
        let Some((fewest, tolerated)) = actual else {
            assert_eq!((election[3].as_u64(), election[4].as_i64()), (Some(0), Some(-1)), "{context}");
            continue;
        };
        assert_eq!(fewest, election[3].as_u64(), "{context}");
        match election[4].as_str() {
            Some(at_least) => {
                let at_least: u64 = at_least.trim_start_matches(">=").parse().unwrap();
                assert!(tolerated.is_none_or(|tolerated| tolerated >= at_least), "{context} {tolerated:?}");
            }
            None => assert_eq!(tolerated, election[4].as_u64(), "{context}"),
        }
        seen += 1;
    }
    assert!(seen > 300, "{seen}");
}

#[test]
fn real_election_margins_match_reference() {
    for election in vectors()["real"].as_array().unwrap() {
        let (rule, votes) = (&election[1], numbers(&election[2]));
        // Vectors without a class for invalid ballots have none.
        let (mut rule, mut votes) = (rule.clone(), votes);
        if !rule["classes"].as_str().unwrap().ends_with('i') {
            rule["classes"] = format!("{}i", rule["classes"].as_str().unwrap()).into();
            votes.push(0);
        }
        let actual = compute_margins(&rule, &votes, &election[3]);
        assert_eq!(actual, Some((election[4].as_u64(), election[5].as_u64())), "{}", election[0]);
    }
}

#[test]
fn group_margins_match_exhaustive_search() {
    for case in vectors()["groups"].as_array().unwrap() {
        let (rule, outcome) = (&case[0], case[2].as_str().unwrap());
        let threshold = parse_threshold(rule).unwrap();
        let group = |yes, whole| Group { yes, whole, least: if whole > 0 { threshold.least(whole) } else { None } };
        let votes: Vec<Vec<u64>> = case[1].as_array().unwrap().iter().map(numbers).collect();
        let groups: Vec<Group> = votes.iter().map(|votes| group(votes[0], votes.iter().sum())).collect();
        let all = group(groups.iter().map(|group| group.yes).sum(), groups.iter().map(|group| group.whole).sum());
        if outcome == "not-valid" {
            continue;
        }
        let needed = usize::try_from(rule["needed"].as_u64().unwrap()).unwrap();
        let overall = (rule["together"] == true).then_some(all);
        let margin = fewest_in_groups(&groups, needed, overall);
        assert_eq!(margin.as_ref().map(|(ballots, _)| *ballots), case[3].as_u64(), "{case}");
        let Some((ballots, yes)) = margin else { continue };
        let changed: u64 = groups.iter().zip(&yes).map(|(group, yes)| group.yes.abs_diff(*yes)).sum();
        let after: Vec<Group> = groups.iter().zip(&yes).map(|(before, yes)| group(*yes, before.whole)).collect();
        let passes = |group: &Group| group.least.is_some_and(|least| group.yes >= least);
        let all = group(yes.iter().sum(), all.whole);
        let adopted =
            after.iter().filter(|group| passes(group)).count() >= needed && (overall.is_none() || passes(&all));
        assert_eq!((changed, adopted), (ballots, outcome != "adopted"), "{case}");
    }
}
