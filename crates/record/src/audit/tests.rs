//! Tests audits against the independently computed `fixtures/audit/vectors.json`, and against simulated elections with
//! known true results.

use saylau_tally::comparisons::{Change, Decisive};
use saylau_tally::count::Account;
use saylau_tally::law::{Assertion, Citation};
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde_json::Value;

use crate::audit::assess::{Conclusion, Found, RecountReason, assess, risk_after};
use crate::audit::bounds::{SCALE, clean};
use crate::audit::frame::{AuditRow, Frame};
use crate::audit::plan::{MAX_DRAWS, Plan};
use crate::audit::risk::Risk;
use crate::audit::sampler::Seed;

pub(crate) fn vectors() -> Value {
    serde_json::from_str(include_str!("../../../../fixtures/audit/vectors.json")).unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn numbers(value: &Value) -> Vec<u64> {
    list(value).iter().map(|number| number.as_u64().unwrap()).collect()
}

/// Parses a decimal from the vectors as billionths.
fn billionths(value: &Value) -> u64 {
    let text = value.to_string();
    let (whole, part) = text.split_once('.').unwrap_or((&text, ""));
    format!("{whole}{:0<9}", part.get(..9).unwrap_or(part)).parse().unwrap()
}

/// Builds a frame from the stations' ballots and bounds, and the comparisons' weights and constants.
fn frame(comparisons: &[(Vec<i128>, i128)], stations: &[(Vec<u64>, u64)]) -> Frame {
    let contest = Id::new("contest").unwrap();
    let assertion = |(weights, constant): &(Vec<i128>, i128)| Assertion {
        contest: contest.clone(),
        constituency: Id::nation(),
        region: None,
        comparison: Decisive {
            change: Change::Nobody,
            citation: Citation::custom(),
            weights: weights.clone(),
            constant: *constant,
        },
    };
    let row = |(place, (reported, most)): (usize, &(Vec<u64>, u64))| AuditRow {
        contest: contest.clone(),
        constituency: Id::nation(),
        region: None,
        station: Id::new(place.to_string()).unwrap(),
        reported: reported.clone(),
        most: *most,
        within: (0..comparisons.len()).collect(),
    };
    let rows = stations.iter().enumerate().map(row).collect();
    let found = comparisons.iter().map(assertion).collect();
    Frame::from_parts(vec![contest.clone()], Account::OnList, found, rows).unwrap()
}

#[test]
fn bounds_draws_and_risks_match_vectors() {
    let vectors = vectors();
    let seed: Seed = vectors["seed"].as_str().unwrap().parse().unwrap();
    let mut cases = 0;
    for case in list(&vectors["audits"]) {
        let stations: Vec<_> = list(&case["reported"]).iter().map(numbers).zip(numbers(&case["most"])).collect();
        let comparison = |one: &Value| {
            let weights: Vec<i128> = list(&one[0]).iter().map(|weight| weight.as_i64().unwrap().into()).collect();
            let ballots = stations.iter().flat_map(|(reported, _)| reported.iter().zip(&weights));
            let held: i128 = ballots.map(|(count, weight)| i128::from(*count) * weight).sum();
            (weights, i128::from(one[1].as_i64().unwrap()) - held)
        };
        let comparisons: Vec<_> = list(&case["comparisons"]).iter().map(comparison).collect();
        let frame = frame(&comparisons, &stations);
        let weights: Vec<u128> = frame.stations.iter().map(|station| station.weight).collect();
        assert_eq!(weights, numbers(&case["weights"]).into_iter().map(u128::from).collect::<Vec<_>>(), "{case}");

        let mut risk = Some(Risk::whole());
        for ((number, drawn), found) in (1..).zip(numbers(&case["drawn"])).zip(list(&case["found"])) {
            let place = frame.drawn(&seed, number);
            assert_eq!(u64::try_from(place).unwrap(), drawn, "{case}");
            risk = risk.and_then(|risk| risk_after(&frame, risk, place, &[(place, numbers(found))].into()).unwrap());
        }
        assert_eq!(risk.unwrap_or_else(Risk::whole).to_string(), case["p"].as_str().unwrap(), "{case}");
        let draws = Risk::whole().draws(Ratio::new(1, 10).unwrap(), clean(frame.total), MAX_DRAWS);
        assert_eq!(draws, case["draws at 10 %"].as_u64(), "{case}");
        cases += 1;
    }
    assert_eq!(cases, 40);
}

#[test]
fn matches_published_batch_comparison_examples() {
    let near = |ours: u128, published: u64| ours.abs_diff(published.into()) <= u128::from(published / 10_000 + 1);
    for case in list(&vectors()["published audits"]) {
        let (mut stations, mut first) = (Vec::new(), Vec::new());
        for batch in list(&case["batches"]) {
            let [winner, loser, size, number] = numbers(batch)[..] else { panic!("four numbers") };
            first.push(stations.len());
            stations.extend((0..number).map(|_| (vec![winner, loser, size - winner - loser], size)));
        }
        let pending = case["pending"].as_i64().unwrap_or(0);
        let frame = frame(&[(vec![1, -1, 0], -i128::from(pending))], &stations);
        assert!(near(frame.total, billionths(&case["sum"])), "{case}");
        for (place, bound) in first.iter().zip(case["bounds"].as_array().into_iter().flatten()) {
            // These are published with four decimals.
            assert!(frame.stations[*place].weight.abs_diff(billionths(bound).into()) < SCALE / 10_000, "{case}");
        }
        let mut risk = Risk::whole();
        for draw in list(&case["draws"]) {
            let [kind, winner, loser] = numbers(draw)[..] else { panic!("three numbers") };
            let place = first[usize::try_from(kind).unwrap()];
            let size = stations[place].1;
            let found = [(place, vec![winner, loser, size - winner - loser])].into();
            risk = risk_after(&frame, risk, place, &found).unwrap().unwrap();
        }
        let p = billionths(&case["p"]);
        let limit = |parts| Ratio::new(parts, 1_000_000_000).unwrap();
        assert!(risk.is_within(limit(p + p / 10_000 + 1)) && !risk.is_within(limit(p - p / 10_000 - 1)), "{case}");
        // The published sample sizes are one draw above the minimum.
        let quarter = Ratio::new(1, 4).unwrap();
        let of = |risk: Risk| risk.draws(quarter, clean(frame.total), MAX_DRAWS).unwrap() + 1;
        if let Some(size) = case["sizes at 25 %"].as_u64() {
            let (above, below) = clean(frame.total);
            let after_four = (0..4).fold(Risk::whole(), |risk, _| risk.times(above, below));
            assert_eq!((of(Risk::whole()), of(after_four)), (size, case["after 4 clean"].as_u64().unwrap()), "{case}");
        }
    }
}

/// Generates a two-candidate election in 200 stations of varying size, which the first candidate wins with 60 %.
fn nation() -> Vec<(Vec<u64>, u64)> {
    (0..200).map(|place| 10 + place % 7 * 5).map(|size| (vec![size * 60, size * 40, 0], size * 100)).collect()
}

/// Runs an audit to its end. Returns whether the outcome was confirmed, and how many stations were counted.
fn audited(frame: &Frame, truth: &[Vec<u64>], run: u64, limit: Ratio) -> (bool, usize) {
    let seed: Seed = format!("{run:024}").parse().unwrap();
    let mut found = Found::new();
    loop {
        let assessment = assess(frame, &seed, limit, &found).unwrap();
        match assessment.conclusion {
            Conclusion::Confirmed => return (true, found.len()),
            Conclusion::CountAll { .. } => return (false, found.len()),
            // The commission switches to a full recount beyond sixty draws.
            Conclusion::DrawOn { draws, .. } if draws > 60 => return (false, found.len()),
            Conclusion::DrawOn { .. } => {
                found.extend(assessment.stations.into_iter().map(|place| (place, truth[place].clone())));
            }
        }
    }
}

#[test]
fn wrong_outcome_is_confirmed_within_risk_limit() {
    let (stations, limit) = (nation(), Ratio::new(1, 10).unwrap());
    let frame = frame(&[(vec![1, -1, 0], 0)], &stations);
    let lead: u64 = stations.iter().map(|(votes, _)| votes[0] - votes[1]).sum();
    // The true result is a tie. Either some stations misreport a third of the winner's votes, or fewer misreport all of
    // them.
    for part in [3, 1] {
        let mut left = lead.div_ceil(2);
        let mut truth: Vec<Vec<u64>> = stations.iter().map(|(votes, _)| votes.clone()).collect();
        for votes in &mut truth {
            let moved = left.min(votes[0] / part);
            (votes[0], votes[1], left) = (votes[0] - moved, votes[1] + moved, left - moved);
        }
        assert_eq!(left, 0);
        let confirmed = (0..1000).filter(|run| audited(&frame, &truth, *run, limit).0).count();
        assert!(confirmed <= 100, "a part of 1/{part} is wrong: confirmed in {confirmed} of 1000 runs");
    }
}

#[test]
fn correct_outcome_takes_about_planned_work() {
    let (stations, limit) = (nation(), Ratio::new(1, 20).unwrap());
    let frame = frame(&[(vec![1, -1, 0], 0)], &stations);
    let plan = Plan::new(&frame, limit).unwrap();
    let truth: Vec<Vec<u64>> = stations.iter().map(|(votes, _)| votes.clone()).collect();
    let runs: Vec<(bool, usize)> = (0..100).map(|run| audited(&frame, &truth, run, limit)).collect();
    assert!(runs.iter().all(|(confirmed, _)| *confirmed));
    let taken = u64::try_from(runs.iter().map(|(_, stations)| stations).sum::<usize>()).unwrap();
    assert!(taken.abs_diff(plan.stations * 100) < 100, "{taken} in 100 runs, {plan:?}");
}

#[test]
fn unrecoverable_errors_lead_to_full_count() {
    let stations = nation();
    // Use a lead of ten thousand, so that no bound needs rounding.
    let lead: u64 = stations.iter().map(|(votes, _)| votes[0] - votes[1]).sum();
    let frame = frame(&[(vec![1, -1, 0], 10_000 - i128::from(lead))], &stations);
    let seed: Seed = "000000000000000000000000".parse().unwrap();
    let because = |found: Vec<(usize, Vec<u64>)>| {
        let limit = Ratio::new(1, 20).unwrap();
        match assess(&frame, &seed, limit, &found.into_iter().collect()).unwrap().conclusion {
            Conclusion::CountAll { because } => because,
            other => panic!("{other:?}"),
        }
    };
    let first = frame.drawn(&seed, 1);
    let most = stations[first].1;
    let (contest, constituency) = (Id::new("contest").unwrap(), Id::nation());
    let station = Id::new(first.to_string()).unwrap();
    assert_eq!(
        because(vec![(first, vec![most, 1, 0])]),
        RecountReason::MoreBallots {
            contest: contest.clone(),
            constituency: constituency.clone(),
            station: station.clone()
        }
    );
    assert_eq!(
        because(vec![(first, vec![0, most, 0])]),
        RecountReason::WholeBound { contest: contest.clone(), constituency: constituency.clone(), station }
    );
    let every_second = (0..200).step_by(2).map(|place| (place, vec![0, stations[place].1, 0])).collect();
    assert_eq!(because(every_second), RecountReason::Changed { contest, constituency });
}
