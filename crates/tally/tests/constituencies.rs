//! Tests for contests with several constituencies. Each is decided independently, with its own ballot paper, decisions
//! and second round.

use crate::polls::{assert_steps_are_listed, decision, edition, elected, election, id, poll, runoff, unresolved};
use saylau_tally::count::Account::Invalid;
use saylau_tally::count::{ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::ContestKind::MajilisConstituency;
use saylau_tally::election::{Contest, DroppedOut, Round};
use saylau_tally::law::{self, Error};
use saylau_tally::outcome::{Outcome, QuestionKind, RecordedDecision};

type Votes<'a> = &'a [(&'a str, u64)];

/// Builds a contest with the given constituencies. A constituency without votes has no station.
fn contest(name: &str, round: Round, constituencies: &[(&str, Votes)]) -> (Contest, ContestSums) {
    let mut contest = poll(MajilisConstituency, &[("a", 0)]).contest(name, round);
    let template = contest.constituencies.remove(0);
    let mut stations = Vec::new();
    for (place, (constituency, votes)) in constituencies.iter().enumerate() {
        let paper = poll(MajilisConstituency, votes);
        let mut entry = template.clone();
        entry.id = id(constituency);
        entry.options = paper.options.clone().into();
        contest.constituencies.push(entry);
        if paper.votes.iter().any(|votes| *votes > 0) {
            let count = Count::of_station(paper.votes, [(Invalid, 0)]);
            let station = id(&format!("station-{place}"));
            stations.push(StationCount { station, region: None, constituency: id(constituency), count });
        }
    }
    (contest, ContestCount { contest: id(name), stations }.sums().unwrap())
}

fn first() -> (Contest, ContestSums) {
    contest(
        "first",
        Round::First,
        &[
            ("9", &[("a", 40), ("b", 35), ("c", 25)]),
            ("10", &[("d", 60), ("e", 40)]),
            ("1", &[("f", 30), ("g", 40), ("h", 30)]),
            ("2", &[("i", 0), ("j", 0)]),
        ],
    )
}

fn outcomes(
    contests: Vec<(Contest, ContestSums)>,
    decisions: &[RecordedDecision],
) -> Result<Vec<Vec<(String, Outcome)>>, Error> {
    let (contests, sums): (Vec<Contest>, Vec<ContestSums>) = contests.into_iter().unzip();
    let results = law::decide_election(&election(contests), &sums, decisions, edition("2004"))?;
    results.iter().flat_map(|result| &result.determinations).for_each(assert_steps_are_listed);
    let named = |result: law::ContestResult| {
        result
            .determinations
            .into_iter()
            .map(|determination| (determination.constituency.to_string(), determination.outcome))
            .collect()
    };
    Ok(results.into_iter().map(named).collect())
}

#[test]
fn constituencies_are_decided_independently() {
    let results = outcomes(vec![first()], &[]).unwrap();
    let open = unresolved(QuestionKind::RunoffPair, &["f", "h"], 1);
    let expected = [("9", runoff("a", "b")), ("10", elected(&["d"])), ("1", open), ("2", Outcome::NotElected)];
    assert_eq!(results[0], expected.map(|(name, outcome)| (name.to_owned(), outcome)));
}

#[test]
fn runoff_is_decided_per_constituency() {
    let mut lot = decision("first", QuestionKind::RunoffPair, &["f", "h"], &["h"]);
    lot.constituency = id("1");
    let round = Round::Second { follows: id("first"), dropped_out: vec![] };
    let second = contest("second", round, &[("1", &[("g", 5), ("h", 6)]), ("9", &[("a", 3), ("b", 2)])]);
    let results = outcomes(vec![second, first()], &[lot]).unwrap();
    let expected = [("1", elected(&["h"])), ("9", elected(&["a"]))];
    assert_eq!(results[0], expected.map(|(name, outcome)| (name.to_owned(), outcome)));
}

#[test]
fn rejects_runoff_in_decided_constituency() {
    for decided in ["10", "2", "77"] {
        let round = Round::Second { follows: id("first"), dropped_out: vec![] };
        let second = contest("second", round, &[(decided, &[("d", 5), ("e", 6)])]);
        let error = outcomes(vec![first(), second], &[]).unwrap_err();
        assert!(
            matches!(&error, Error::SecondRoundNotCalled { constituency, .. } if *constituency == id(decided)),
            "{error}"
        );
    }
}

#[test]
fn withdrawal_must_match_its_constituency() {
    let round_without = |constituency: &str, option: &str| {
        let dropped_out = vec![DroppedOut { constituency: id(constituency), option: id(option) }];
        Round::Second { follows: id("first"), dropped_out }
    };
    let votes: [(&str, Votes); 1] = [("9", &[("a", 3), ("c", 4)])];
    let results = outcomes(vec![first(), contest("second", round_without("9", "b"), &votes)], &[]).unwrap();
    assert_eq!(results[1], [("9".to_owned(), elected(&["c"]))]);
    let error = outcomes(vec![first(), contest("second", round_without("10", "b"), &votes)], &[]).unwrap_err();
    assert!(matches!(error, Error::DropOutUnknown { .. }), "{error}");
}

#[test]
fn decision_applies_only_to_its_constituency() {
    let lot = |constituency: &str| {
        let mut lot = decision("first", QuestionKind::RunoffPair, &["f", "h"], &["h"]);
        lot.constituency = id(constituency);
        lot
    };
    let decided = outcomes(vec![first()], &[lot("1")]).unwrap();
    assert_eq!(decided[0][2], ("1".to_owned(), runoff("g", "h")));
    let error = outcomes(vec![first()], &[lot("9")]).unwrap_err();
    assert!(matches!(error, Error::DecisionNotAsked { .. }), "{error}");
}
