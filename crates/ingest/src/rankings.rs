//! Sums ranked ballots by constituency. Rankings are not kept per station, where a rare one could reveal how somebody
//! voted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_tally::count::Rankings;
use saylau_tally::rules::ranked::{Path, Ranking};
use saylau_tally::text::Id;

use crate::assemble::ballots;
use crate::readers::source_rows::Tally;
use crate::scope::Scope;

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
            let Some(mut sum) = sum.filter(|_| ranked.contains(&contest)) else { continue };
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
