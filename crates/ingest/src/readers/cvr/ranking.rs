//! The ranking on a ballot, where a contest is counted in rounds.

use std::sync::Arc;

use saylau_cvr::ballot::{Marks, Verdict};
use saylau_sheets::reason::Reason;
use saylau_tally::election::{BallotOption, Role};
use saylau_tally::finding::Code;
use saylau_tally::rules::ranked::{AtRank, End, Ranking, Reading};

use crate::readers::source_rows::Mark;

/// What the marks mean by the rule of the contest; `option` says the place on the ballot `paper` that a choice stands for.
pub(super) fn ranking(
    marks: &Marks,
    (reading, paper): (Reading, &[BallotOption]),
    option: impl Fn(usize) -> Result<usize, Reason>,
) -> Result<Mark, Reason> {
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
    let ranking = ranking.unwrap_or_else(|| reading.ranking(&mut all, |place| paper[place].role == Role::Withdrawn));
    Ok(Mark::Ranked(Arc::new(ranking)))
}
