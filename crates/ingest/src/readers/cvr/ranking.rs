//! The ranking on a ballot, where a contest is counted in rounds.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_cvr::ballot::{Marks, Verdict};
use saylau_sheets::reason::Reason;
use saylau_tally::election::{BallotOption, Role};
use saylau_tally::finding::Code;
use saylau_tally::rules::ranked::{AtRank, End, Ranking, Reading};
use saylau_tally::text::Id;

use crate::readers::source_rows::{Mark, Tally};

/// The ballots of each constituency by their marks, so that each ranking is worked out and held once.
#[derive(Default)]
pub(super) struct Rankings {
    constituencies: FxHashMap<(usize, Id), usize>,
    /// The constituency of each tally that has one here.
    of_tallies: Vec<Option<usize>>,
    piles: Vec<Pile>,
}

struct Pile {
    /// The first tally of the constituency.
    tally: usize,
    known: FxHashMap<Marks, usize>,
    ballots: Vec<(Arc<Ranking>, u64)>,
}

/// A ranking in its constituency.
#[derive(Clone, Copy)]
pub(super) struct Piled {
    pile: usize,
    at: usize,
}

impl Rankings {
    /// Adds so many `ballots` with these marks to the constituency of the tally at a place. New marks are what `read` makes of them.
    pub(super) fn add(
        &mut self,
        (at, tally): (usize, &Tally),
        (marks, ballots): (&Marks, u64),
        read: impl FnOnce() -> Result<Ranking, Reason>,
    ) -> Result<(Mark, Piled), Reason> {
        if self.of_tallies.len() <= at {
            self.of_tallies.resize(at + 1, None);
        }
        let pile = *self.of_tallies[at].get_or_insert_with(|| {
            *self.constituencies.entry((tally.located.contest, tally.located.constituency.clone())).or_insert_with(
                || {
                    self.piles.push(Pile { tally: at, known: FxHashMap::default(), ballots: Vec::new() });
                    self.piles.len() - 1
                },
            )
        });
        let Pile { known, ballots: all, .. } = &mut self.piles[pile];
        let at = known.get(marks).copied().unwrap_or(all.len());
        if at == all.len() {
            all.push((Arc::new(read()?), 0));
            known.insert(marks.clone(), at);
        }
        let mark = Mark::Ranked(Arc::clone(&all[at].0));
        self.add_again(Piled { pile, at }, ballots);
        Ok((mark, Piled { pile, at }))
    }

    /// Whether a ranking is of the constituency of a tally.
    pub(super) fn is_of(&self, piled: Piled, tally: usize) -> bool {
        self.of_tallies.get(tally) == Some(&Some(piled.pile))
    }

    pub(super) fn add_again(&mut self, Piled { pile, at }: Piled, ballots: u64) {
        let (_, sum) = &mut self.piles[pile].ballots[at];
        *sum = sum.saturating_add(ballots);
    }

    /// Hands them to the tallies.
    pub(super) fn finish(self, tallies: &mut [Tally]) {
        for (tally, _) in tallies.iter_mut().zip(self.of_tallies).filter(|(_, pile)| pile.is_some()) {
            tally.rankings.get_or_insert_default();
        }
        for Pile { tally, ballots, .. } in self.piles {
            tallies[tally].rankings.get_or_insert_default().entered = ballots;
        }
    }
}

/// What the marks mean by the rule of the contest; `option` says the place on the ballot `paper` that a choice stands for.
pub(super) fn ranking(
    marks: &Marks,
    (reading, paper): (Reading, &[BallotOption]),
    option: impl Fn(usize) -> Result<usize, Reason>,
) -> Result<Ranking, Reason> {
    let votes = || marks.votes.iter().filter(|vote| vote.number > 0).map(|vote| (vote.rank, Some(vote.choice)));
    let mut all = Vec::with_capacity(marks.votes.len() + marks.passed_over.len());
    // Some files give the rank 0 to those whom the voter left out.
    for (rank, choice) in votes().chain(marks.passed_over.iter().copied()).filter(|(rank, _)| *rank > 0) {
        all.push(AtRank { rank, option: choice.map(&option).transpose()? });
    }
    let is_overvote =
        |mark: &AtRank| mark.option.is_none() || all.iter().any(|other| other.rank == mark.rank && other != mark);
    let nobody = |end| Ranking { through: Vec::new(), end };
    let ranking = match marks.verdict {
        // Where the marks show the overvote, the rule says what becomes of it.
        Some(Verdict::Overvoted) if all.iter().any(is_overvote) => None,
        // A file that counts a vote and denies it at once is for a person to decide.
        Some(Verdict::Overvoted) if votes().next().is_some() => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Invalid) if votes().any(|(rank, _)| rank == 1) => return Err(Reason::new(Code::NotAdjudicated)),
        Some(Verdict::Overvoted) => Some(nobody(End::Overvote)),
        Some(Verdict::Invalid) => Some(nobody(End::Exhausted)),
        None => (marks.voided && all.is_empty()).then(|| nobody(End::Exhausted)),
    };
    Ok(ranking.unwrap_or_else(|| reading.ranking(&mut all, |place| paper[place].role == Role::Withdrawn)))
}
