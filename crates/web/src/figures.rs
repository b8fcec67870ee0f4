//! The figures of each station as they were counted. A correction names one of these, whatever the shape of its file.

use std::collections::BTreeSet;

use saylau_job::Decided;
use saylau_tally::count::{Account, ContestCount, ContestSums, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Contest};
use serde_json::{Value, json};

use crate::reply::worded;

/// So many stations of a contest are sent, which is more than Kazakhstan has, and beyond them those with a finding.
const STATIONS: usize = 12_000;

pub(crate) fn contests(decided: &Decided) -> Value {
    let loaded = &decided.loaded;
    let doubted: BTreeSet<_> =
        loaded.findings.iter().filter_map(|finding| finding.station.as_ref()).take(STATIONS).collect();
    let contest = |(contest, count): (&Contest, &ContestCount)| {
        let sent =
            count.stations.iter().enumerate().filter(|(at, one)| *at < STATIONS || doubted.contains(&one.station));
        let sums = count.sums().ok();
        json!({
            "id": contest.id,
            "title": worded(|language| contest.title.get(language)),
            "runoff": contest.first_round().is_some(),
            "ranked": contest.ranked_reading().is_some(),
            "papers": contest.constituencies.iter().map(|one| paper(one, sums.as_ref())).collect::<Value>(),
            "stations": sent.map(|(_, one)| station(one)).collect::<Value>(),
        })
    };
    loaded.election.contests.iter().zip(&loaded.counts).map(contest).collect()
}

fn paper(paper: &Constituency, sums: Option<&ContestSums>) -> Value {
    let spoilt = sums.and_then(|sums| sums.constituencies.get(&paper.id)?.account(Account::Invalid));
    let option = |one: &BallotOption| json!({ "id": one.id, "name": worded(|language| one.name.get(language)), "role": one.role });
    json!({ "constituency": paper.id, "spoilt": spoilt, "options": paper.options.iter().map(option).collect::<Value>() })
}

fn station(one: &StationCount) -> Value {
    let accounts = one.count.accounts.iter().map(|(account, figure)| json!([account.name(), figure.sum]));
    json!({ "id": one.station, "constituency": one.constituency, "votes": one.count.votes, "accounts": accounts.collect::<Value>() })
}
