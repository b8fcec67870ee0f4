//! Exports the rounds of a ranked count in RCTab's summary format, which RCVis can display.

use std::collections::BTreeMap;

use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, Role};
use saylau_tally::outcome::{Determination, Outcome, RankedRound};
use saylau_tally::rules::ranked::{End, Inactive, Method};
use saylau_tally::text::{Id, Language};
use serde_json::{Value, json};

use crate::view::{status, titles};
use saylau_i18n::Words;

/// The file name pattern. `#` is replaced by a sequence number.
pub(super) const FILE_PATTERN: &str = "rctab-#.json";

/// Returns the RCTab summary of each ranked count, in record order. An entry is `None` if the count has an unresolved
/// tie or missing stations. That of a what-if, or of a count with an open error, has its rounds but elects nobody.
pub fn rctab_summaries(record: &Record) -> Vec<Option<Value>> {
    let contests = record.election.contests.iter().zip(&record.results);
    let ranked = contests.filter(|(contest, _)| contest.ranked_reading().is_some());
    let summaries = ranked.flat_map(|(contest, result)| {
        let counts = contest.constituencies.iter().zip(&result.determinations);
        counts.map(move |(constituency, determination)| summary(record, contest, constituency, determination))
    });
    summaries.collect()
}

fn summary(
    record: &Record,
    contest: &Contest,
    constituency: &Constituency,
    determination: &Determination,
) -> Option<Value> {
    if matches!(determination.outcome, Outcome::Unresolved { .. })
        || record.progress_in(&contest.id, &constituency.id).is_some()
    {
        return None;
    }
    let (method, _) = contest.ranked_method(constituency)?;
    let elects = !record.is_what_if() && record.pending()(contest, &constituency.id).is_none();
    let summary = Summary { constituency, method, rounds: &determination.rounds, elects };
    let paths = record.sums.iter().find(|sums| sums.contest == contest.id)?.paths.get(&constituency.id)?;
    let blank: u64 = paths.iter().filter(|path| path.end == End::Blank).map(|path| path.ballots).sum();
    let threshold = summary.votes(determination.rounds.last()?.quota);
    let words = &Words::new(Language::English);
    let title = titles::place(&record.election, contest, &constituency.id, words);
    let title = if elects { title } else { status::titled(record, title, words) };
    Some(json!({
        "jsonFormatVersion": "1",
        "config": { "contest": title, "date": record.election.date, "threshold": threshold },
        "results": determination.rounds.iter().zip(1..).map(|(round, number)| summary.round(round, number)).collect::<Vec<_>>(),
        "summary": {
            "finalThreshold": threshold,
            "numCandidates": determination.rounds.first()?.votes.len(),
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
    /// Whether the count names its winners.
    elects: bool,
}

impl Summary<'_> {
    fn votes(&self, units: u64) -> String {
        self.method.votes(units).to_string()
    }

    /// Returns a candidate's name. The format identifies candidates by name, so duplicates get their identifier
    /// appended.
    fn name(&self, id: &str) -> String {
        let options = &self.constituency.options;
        let name = options
            .iter()
            .find(|option| option.id.as_str() == id)
            .map_or(id, |found| found.name.get(Language::English));
        let namesakes = options.iter().filter(|option| option.name.get(Language::English) == name).count();
        if namesakes > 1 { format!("{name} ({id})") } else { name.to_owned() }
    }

    fn round(&self, round: &RankedRound, number: u64) -> Value {
        // RCVis fails if a winner is listed twice, so list each in the round that transfers their surplus, if there is
        // one.
        let has_no_transfer = |id: &&Id| self.rounds.iter().all(|round| !round.transfers.contains_key(*id));
        let surpluses = round.transfers.keys().filter(|id| !round.eliminated.contains(id));
        let elected = surpluses.chain(round.elected.iter().filter(has_no_transfer));
        // The format cannot say that somebody would win, or that a seat stays empty.
        let is_person = |id: &Id| self.constituency.option(id).is_none_or(|option| option.role != Role::No);
        let elected = elected.filter(|id| self.elects && is_person(id));
        let eliminated = round.eliminated.iter().map(|id| ("eliminated", id));
        let actions = eliminated.chain(elected.map(|id| ("elected", id)));
        let actions = actions
            .map(|(action, id)| json!({ action: self.name(id.as_str()), "transfers": self.transfers(round, id) }));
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
            "tallyResults": actions.collect::<Vec<_>>(),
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
