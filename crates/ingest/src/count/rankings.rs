//! Sums ranked ballots by constituency. Rankings are not kept per station, where a rare one could reveal how somebody
//! voted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_tally::count::Rankings;
use saylau_tally::rules::ranked::{Path, Ranking};
use saylau_tally::text::Id;

use super::annulments::Standing;
use super::assemble::{SourceGroup, ballots};
use super::inputs::Inputs;
use super::readers::source_rows::{SourceRows, Tally};
use super::scope::{Located, Scope};

/// Running totals of rankings per (contest, constituency). An entry is `None` if any of its ballots has no ranking.
#[derive(Default)]
pub(crate) struct RankingTotals(BTreeMap<(usize, Id), Option<BallotsByRanking>>);

/// Ballots per ranking. Signed, because one tally may remove a ballot before another has added it.
type BallotsByRanking = FxHashMap<Arc<Ranking>, i128>;

impl RankingTotals {
    /// Moves a tally's rankings into the totals, if its contest is counted in rounds.
    pub(crate) fn add_tally(&mut self, scope: &Scope, tally: &mut Tally) {
        if scope.settings.election.contests[tally.located.contest].ranked_reading().is_none() {
            return;
        }
        let key = (tally.located.contest, tally.located.constituency.clone());
        match (self.0.entry(key).or_insert_with(|| Some(BallotsByRanking::default())), tally.rankings.take()) {
            (sum, None) if ballots(tally) > 0 => *sum = None,
            (Some(sum), Some(changes)) => {
                for (rankings, sign) in [(changes.entered, 1), (changes.removed, -1)] {
                    for (ranking, ballots) in rankings {
                        *sum.entry(ranking).or_default() += sign * i128::from(ballots);
                    }
                }
            }
            _ => {}
        }
    }

    /// Returns the sorted rankings of the contests in `ranked`. Files with one choice per ballot are excluded, because
    /// later preferences may be in columns that were not read.
    pub(crate) fn finish(self, scope: &Scope, ranked: &BTreeSet<usize>) -> Rankings {
        let mut all = Rankings::new();
        for ((contest, constituency), sum) in self.0 {
            if !ranked.contains(&contest) {
                continue;
            }
            let Some(mut sum) = sum else { continue };
            sum.retain(|_, ballots| *ballots > 0);
            if sum.is_empty() {
                continue;
            }
            let path = |(ranking, ballots): (Arc<Ranking>, i128)| {
                let Ranking { through, end } = Arc::unwrap_or_clone(ranking);
                Path { through, end, ballots: u64::try_from(ballots).unwrap_or(u64::MAX) }
            };
            let mut rankings: Vec<Path> = sum.into_iter().map(path).collect();
            rankings.sort_unstable();
            all.entry(scope.contest_id(contest).clone()).or_default().insert(constituency, rankings);
        }
        all
    }
}

/// The stations that were recounted or voted again, each with the group that has its last ballots, and whether it voted
/// again.
pub(crate) struct LatestVotes(BTreeMap<(usize, Id, Id), (SourceGroup, bool)>);

impl LatestVotes {
    pub(crate) fn new(scope: &Scope, inputs: &Inputs, readings: &[SourceRows]) -> Self {
        let mut by_source: Vec<_> = readings
            .iter()
            .map(|reading| (inputs.source_files[reading.source_file].source, &reading.tallies))
            .collect();
        by_source.sort_by_key(|(source, _)| *source);
        let mut latest = BTreeMap::new();
        for (source, tallies) in by_source {
            let group @ (SourceGroup::Repeat | SourceGroup::Recount(_)) = SourceGroup::new(scope, source) else {
                continue;
            };
            for Tally { located, .. } in tallies {
                let entry = latest.entry(Self::key(located)).or_insert((group, false));
                *entry = (group, entry.1 || group == SourceGroup::Repeat);
            }
        }
        Self(latest)
    }

    fn key(located: &Located) -> (usize, Id, Id) {
        (located.contest, located.constituency.clone(), located.station.clone())
    }

    /// Returns `true` if the rankings that `group` has for a station count.
    pub(crate) fn counts(&self, scope: &Scope, group: SourceGroup, located: &Located) -> bool {
        let (latest, has_voted_again) = self.0.get(&Self::key(located)).copied().unwrap_or((SourceGroup::Count, false));
        group == latest && scope.standing(located) == if has_voted_again { Standing::Repeated } else { Standing::Valid }
    }
}
