//! Interprets and collects the rankings of contests that are counted in rounds.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_cvr::ballot::{Marks, Verdict};
use saylau_sheets::reason::Reason;
use saylau_tally::election::{BallotOption, Role};
use saylau_tally::finding::Code;
use saylau_tally::rules::ranked::{AtRank, End, Ranking, Reading};
use saylau_tally::text::Id;

use crate::readers::source_rows::{Mark, Tally};

/// Ballot counts per constituency and pattern of marks, so that each ranking is computed and stored once.
#[derive(Default)]
pub(super) struct Rankings {
    constituencies: FxHashMap<(usize, Id), usize>,
    /// For each tally, the index of its constituency in `piles`, if it has rankings.
    of_tallies: Vec<Option<usize>>,
    piles: Vec<ConstituencyRankings>,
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
    pile: usize,
    at: usize,
}

impl Rankings {
    /// Adds `ballots` with these marks to the constituency of `tally`, whose index is `at`. `read` is called only for
    /// marks not seen before.
    pub(super) fn add(
        &mut self,
        (at, tally): (usize, &Tally),
        (marks, ballots): (&Marks, u64),
        read: impl FnOnce() -> Result<Ranking, Reason>,
    ) -> Result<(Mark, RankingRef), Reason> {
        if self.of_tallies.len() <= at {
            self.of_tallies.resize(at + 1, None);
        }
        let pile = *self.of_tallies[at].get_or_insert_with(|| {
            *self.constituencies.entry((tally.located.contest, tally.located.constituency.clone())).or_insert_with(
                || {
                    self.piles.push(ConstituencyRankings {
                        tally: at,
                        known: FxHashMap::default(),
                        ballots: Vec::new(),
                    });
                    self.piles.len() - 1
                },
            )
        });
        let ConstituencyRankings { known, ballots: all, .. } = &mut self.piles[pile];
        let at = known.get(marks).copied().unwrap_or(all.len());
        if at == all.len() {
            all.push((Arc::new(read()?), 0));
            known.insert(marks.clone(), at);
        }
        let mark = Mark::Ranked(Arc::clone(&all[at].0));
        self.add_again(RankingRef { pile, at }, ballots);
        Ok((mark, RankingRef { pile, at }))
    }

    /// Whether a stored ranking belongs to the constituency of the tally with this index.
    pub(super) fn belongs_to(&self, piled: RankingRef, tally: usize) -> bool {
        self.of_tallies.get(tally) == Some(&Some(piled.pile))
    }

    pub(super) fn add_again(&mut self, RankingRef { pile, at }: RankingRef, ballots: u64) {
        let (_, sum) = &mut self.piles[pile].ballots[at];
        *sum = sum.saturating_add(ballots);
    }

    /// Moves each constituency's rankings into its first tally, and marks its other tallies as ranked.
    pub(super) fn finish(self, tallies: &mut [Tally]) {
        for (tally, _) in tallies.iter_mut().zip(self.of_tallies).filter(|(_, pile)| pile.is_some()) {
            tally.rankings.get_or_insert_default();
        }
        for ConstituencyRankings { tally, ballots, .. } in self.piles {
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
    let nobody = |end| Ranking { through: Vec::new(), end };
    let ranking = match marks.verdict {
        // If the marks themselves show the overvote, the contest's rule handles it.
        Some(Verdict::Overvoted) if all.iter().any(is_overvote) => None,
        // A record that both counts a vote and rejects it needs human adjudication.
        Some(Verdict::Overvoted) if votes().next().is_some() => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Invalid) if votes().any(|(rank, _)| rank == 1) => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Overvoted) => Some(nobody(End::Overvote)),
        Some(Verdict::Invalid) => Some(nobody(End::Exhausted)),
        None => (marks.voided && all.is_empty()).then(|| nobody(End::Exhausted)),
    };
    Ok(ranking.unwrap_or_else(|| reading.ranking(&mut all, |place| paper[place].role == Role::Withdrawn)))
}
