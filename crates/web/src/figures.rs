//! Serialises each station's counted figures, which the page needs for corrections.

use std::collections::BTreeSet;

use saylau_job::Decided;
use saylau_report::Abstentions;
use saylau_tally::count::{Account, ContestCount, ContestSums, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Contest};
use serde_json::{Value, json};

use crate::reply::localised;

/// The number of stations sent per contest, which exceeds the number in Kazakhstan. Further stations are sent only if
/// they have a finding.
const MAX_STATIONS: usize = 12_000;

pub(crate) fn contests(decided: &Decided) -> Value {
    let loaded = &decided.loaded;
    let flagged: BTreeSet<_> =
        loaded.findings.iter().filter_map(|finding| finding.station.as_ref()).take(MAX_STATIONS).collect();
    let contest = |(contest, count): (&Contest, &ContestCount)| {
        let sent = count
            .stations
            .iter()
            .enumerate()
            .filter(|(index, count)| *index < MAX_STATIONS || flagged.contains(&count.station));
        let sums = count.sums().ok();
        let abstentions = Abstentions::new(&loaded.mappings, &contest.id);
        let papers = contest.constituencies.iter().map(|constituency| paper(constituency, sums.as_ref(), abstentions));
        json!({
            "id": contest.id,
            "title": localised(|language| contest.title.get(language)),
            "runoff": contest.first_round().is_some(),
            "ranked": contest.ranked_reading().is_some(),
            "papers": papers.collect::<Value>(),
            "stations": sent.map(|(_, count)| station(count)).collect::<Value>(),
        })
    };
    loaded.election.contests.iter().zip(&loaded.counts).map(contest).collect()
}

fn paper(paper: &Constituency, sums: Option<&ContestSums>, abstentions: Abstentions) -> Value {
    let count = sums.and_then(|sums| sums.constituencies.get(&paper.id));
    let spoilt =
        count.and_then(|count| Some(abstentions.figure(Account::Invalid, count.account(Account::Invalid)?, count)));
    let abstained = count.and_then(|count| abstentions.number(count));
    let option = |option: &BallotOption| json!({ "id": option.id, "name": localised(|language| option.name.get(language)), "role": option.role });
    json!({ "constituency": paper.id, "spoilt": spoilt, "abstained": abstained, "options": paper.options.iter().map(option).collect::<Value>() })
}

fn station(station: &StationCount) -> Value {
    let accounts = station.count.accounts.iter().map(|(account, figure)| json!([account.name(), figure.sum]));
    json!({ "id": station.station, "constituency": station.constituency, "votes": station.count.votes, "accounts": accounts.collect::<Value>() })
}
