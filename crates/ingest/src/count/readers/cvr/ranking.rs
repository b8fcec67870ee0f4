//! Interprets and collects the rankings of contests that are counted in rounds.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_sources::reason::Reason;
use saylau_tally::election::{BallotOption, Role};
use saylau_tally::finding::Code;
use saylau_tally::rules::ranked::{AtRank, End, Ranking, Reading};
use saylau_tally::text::Id;

use crate::count::annulments::Standing;
use crate::count::readers::source_rows::{Mark, Tally};
use crate::count::scope::{Located, Scope};
use crate::exports::ballot::{Marks, Verdict};

/// Ballot counts per constituency and pattern of marks, so that each ranking is computed and stored once.
#[derive(Default)]
pub(super) struct Rankings {
    /// Annulled stations are kept apart from the rest of their constituency, so that they can be left out. If there is a
    /// recount, so is every station.
    constituencies: FxHashMap<(usize, Id, Standing, Option<Id>), usize>,
    /// For each tally that has rankings, the index of its constituency in `by_constituency`.
    tally_constituencies: Vec<Option<usize>>,
    by_constituency: Vec<ConstituencyRankings>,
}

/// The distinct rankings of one constituency, each with its number of ballots.
struct ConstituencyRankings {
    /// The first tally of the constituency.
    tally: usize,
    known: FxHashMap<Marks, usize>,
    ballots: Vec<(Arc<Ranking>, u64)>,
}

/// A handle to one stored ranking: the constituency's index and the ranking's index in it.
#[derive(Clone, Copy)]
pub(super) struct RankingRef {
    constituency_index: usize,
    index: usize,
}

impl Rankings {
    /// Adds `ballots` ballots with the given marks to the constituency of `tally`, whose index is `tally_index`. `read`
    /// is called only for marks not seen before.
    pub(super) fn add(
        &mut self,
        scope: &Scope,
        (tally_index, tally): (usize, &Tally),
        (marks, ballots): (&Marks, u64),
        read: impl FnOnce() -> Result<Ranking, Reason>,
    ) -> Result<(Mark, RankingRef), Reason> {
        if self.tally_constituencies.len() <= tally_index {
            self.tally_constituencies.resize(tally_index + 1, None);
        }
        let constituency_index = *self.tally_constituencies[tally_index].get_or_insert_with(|| {
            let Located { contest, constituency, station, .. } = &tally.located;
            let key = (
                *contest,
                constituency.clone(),
                scope.standing(&tally.located),
                scope.has_recount.then(|| station.clone()),
            );
            *self.constituencies.entry(key).or_insert_with(|| {
                self.by_constituency.push(ConstituencyRankings {
                    tally: tally_index,
                    known: FxHashMap::default(),
                    ballots: Vec::new(),
                });
                self.by_constituency.len() - 1
            })
        });
        let ConstituencyRankings { known, ballots: all, .. } = &mut self.by_constituency[constituency_index];
        let index = known.get(marks).copied().unwrap_or(all.len());
        if index == all.len() {
            all.push((Arc::new(read()?), 0));
            known.insert(marks.clone(), index);
        }
        let (mark, ranking_ref) = (Mark::Ranked(Arc::clone(&all[index].0)), RankingRef { constituency_index, index });
        self.increment(ranking_ref, ballots);
        Ok((mark, ranking_ref))
    }

    /// Returns `true` if a stored ranking belongs to the constituency of the tally with this index.
    pub(super) fn belongs_to(&self, ranking_ref: RankingRef, tally: usize) -> bool {
        self.tally_constituencies.get(tally) == Some(&Some(ranking_ref.constituency_index))
    }

    pub(super) fn increment(&mut self, RankingRef { constituency_index, index }: RankingRef, ballots: u64) {
        let (_, sum) = &mut self.by_constituency[constituency_index].ballots[index];
        *sum = sum.saturating_add(ballots);
    }

    /// Moves each constituency's rankings into its first tally, and marks its other tallies as ranked.
    pub(super) fn finish(self, tallies: &mut [Tally]) {
        for (tally, _) in tallies
            .iter_mut()
            .zip(self.tally_constituencies)
            .filter(|(_, constituency_index)| constituency_index.is_some())
        {
            tally.rankings.get_or_insert_default();
        }
        for ConstituencyRankings { tally, ballots, .. } in self.by_constituency {
            tallies[tally].rankings.get_or_insert_default().entered = ballots;
        }
    }
}

/// Converts a ballot's marks into a ranking under the contest's rules. `option` maps a choice in the file to its index
/// on the ballot `paper`.
pub(super) fn ranking(
    marks: &Marks,
    (reading, paper): (Reading, &[BallotOption]),
    option: impl Fn(usize) -> Result<usize, Reason>,
) -> Result<Ranking, Reason> {
    let votes = || marks.votes.iter().filter(|vote| vote.number > 0).map(|vote| (vote.rank, Some(vote.choice)));
    let mut all = Vec::with_capacity(marks.votes.len() + marks.passed_over.len());
    // Some files give rank 0 to candidates whom the voter did not rank.
    for (rank, choice) in votes().chain(marks.passed_over.iter().copied()).filter(|(rank, _)| *rank > 0) {
        all.push(AtRank { rank, option: choice.map(&option).transpose()? });
    }
    let is_overvote =
        |mark: &AtRank| mark.option.is_none() || all.iter().any(|other| other.rank == mark.rank && other != mark);
    let end = match marks.verdict {
        // If the marks themselves show the overvote, the contest's rule handles it.
        Some(Verdict::Overvoted) if all.iter().any(is_overvote) => None,
        // A record that both counts a vote and rejects it needs human adjudication.
        Some(Verdict::Overvoted) if votes().next().is_some() => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Invalid) if votes().any(|(rank, _)| rank == 1) => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Overvoted) => Some(End::Overvote),
        Some(Verdict::Invalid) => Some(End::Exhausted),
        None => (marks.voided && all.is_empty()).then_some(End::Exhausted),
    };
    Ok(match end {
        Some(end) => Ranking { through: Vec::new(), end },
        None => reading.ranking(&mut all, |index| paper[index].role == Role::Withdrawn),
    })
}
