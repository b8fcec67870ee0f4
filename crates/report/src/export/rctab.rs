//! The rounds of a ranked count as the summary of RCTab, which RCVis draws.

use std::collections::BTreeMap;

use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::outcome::{Determination, Outcome, RankedRound};
use saylau_tally::rules::ranked::{End, Inactive, Method};
use saylau_tally::text::{Id, Language};
use serde_json::{Value, json};

use crate::view::titles;
use saylau_words::Words;

/// What the files are called in an export; `#` is their number.
pub(super) const FILES: &str = "rctab-#.json";

/// The summary of each ranked count of a record, in their order. A count with an open tie or with stations missing has none.
pub fn rctab_summaries(record: &Record) -> Vec<Option<Value>> {
    let contests = record.election.contests.iter().zip(&record.results);
    let ranked = contests.filter(|(contest, _)| contest.ranked_reading().is_some());
    let of = ranked.flat_map(|(contest, result)| {
        let counts = contest.constituencies.iter().zip(&result.determinations);
        counts.map(move |(constituency, determination)| summary(record, contest, constituency, determination))
    });
    of.collect()
}

fn summary(record: &Record, contest: &Contest, constituency: &Constituency, of: &Determination) -> Option<Value> {
    if matches!(of.outcome, Outcome::Unresolved { .. }) || record.progress_in(&contest.id, &constituency.id).is_some() {
        return None;
    }
    let (method, _) = contest.ranked_method(constituency)?;
    let summary = Summary { constituency, method, rounds: &of.rounds };
    let paths = record.sums.iter().find(|sums| sums.contest == contest.id)?.paths.get(&constituency.id)?;
    let blank: u64 = paths.iter().filter(|path| path.end == End::Blank).map(|path| path.ballots).sum();
    let threshold = summary.votes(of.rounds.last()?.quota);
    let title = titles::place(&record.election, contest, &constituency.id, &Words::of(Language::English));
    Some(json!({
        "jsonFormatVersion": "1",
        "config": { "contest": title, "date": record.election.date, "threshold": threshold },
        "results": of.rounds.iter().zip(1..).map(|(round, number)| summary.round(round, number)).collect::<Vec<_>>(),
        "summary": {
            "finalThreshold": threshold,
            "numCandidates": of.rounds.first()?.votes.len(),
            "numWinners": method.seats(),
            "totalNumBallots": paths.iter().map(|path| path.ballots).sum::<u64>().to_string(),
            "undervotes": blank,
        },
    }))
}

struct Summary<'a> {
    constituency: &'a Constituency,
    method: Method,
    rounds: &'a [RankedRound],
}

impl Summary<'_> {
    fn votes(&self, units: u64) -> String {
        self.method.votes(units).to_string()
    }

    /// The format knows candidates by their names alone, so namesakes get their identifiers too.
    fn name(&self, id: &str) -> String {
        let options = &self.constituency.options;
        let name =
            options.iter().find(|option| option.id.as_str() == id).map_or(id, |one| one.name.get(Language::English));
        let namesakes = options.iter().filter(|option| option.name.get(Language::English) == name).count();
        if namesakes > 1 { format!("{name} ({id})") } else { name.to_owned() }
    }

    fn round(&self, round: &RankedRound, number: u64) -> Value {
        // RCVis fails on a second mention, so a winner is named with the surplus, if that ever moves.
        let stays = |id: &&Id| self.rounds.iter().all(|round| !round.transfers.contains_key(*id));
        let surpluses = round.transfers.keys().filter(|id| !round.eliminated.contains(id));
        let elected = surpluses.chain(round.elected.iter().filter(stays));
        let eliminated = round.eliminated.iter().map(|id| ("eliminated", id));
        let done = eliminated.chain(elected.map(|id| ("elected", id)));
        let done =
            done.map(|(what, id)| json!({ what: self.name(id.as_str()), "transfers": self.transfers(round, id) }));
        let tally: BTreeMap<_, _> =
            round.votes.iter().map(|(id, votes)| (self.name(id.as_str()), self.votes(*votes))).collect();
        let inactive = |reason| self.votes(round.inactive.get(&reason).copied().unwrap_or(0));
        json!({
            "round": number,
            "threshold": self.votes(round.quota),
            "tally": tally,
            "inactiveBallots": {
                "exhaustedChoices": inactive(Inactive::Exhausted),
                "overvotes": inactive(Inactive::Overvote),
                "repeatedRankings": inactive(Inactive::Repeated),
                "skippedRankings": inactive(Inactive::Skipped),
            },
            "tallyResults": done.collect::<Vec<_>>(),
        })
    }

    fn transfers(&self, round: &RankedRound, from: &Id) -> BTreeMap<String, String> {
        let Some(moved) = round.transfers.get(from) else { return BTreeMap::new() };
        let name = |to: &str| if to.is_empty() { "exhausted".to_owned() } else { self.name(to) };
        let mut transfers: BTreeMap<_, _> = moved.iter().map(|(to, votes)| (name(to), self.votes(*votes))).collect();
        let kept = if round.eliminated.contains(from) { 0 } else { round.quota };
        let had = round.votes.get(from).copied().unwrap_or(0);
        let lost = moved.values().fold(had.saturating_sub(kept), |left, votes| left.saturating_sub(*votes));
        if lost > 0 {
            transfers.insert("residual surplus".to_owned(), self.votes(lost));
        }
        transfers
    }
}
