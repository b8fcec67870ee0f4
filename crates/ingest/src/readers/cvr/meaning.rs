//! What the marks of a ballot mean in a contest, whichever voting system wrote them down.
//!
//! A ballot is valid with one vote or more, up to as many as the voter has. Of ranked ballots the first preferences are the votes. Where the
//! first rank is empty the second one holds the first preference, as the places that vote so have it: one rank may be skipped, and two end the ballot.
//! So a ballot with later ranks alone is blank.

use crate::readers::source_rows::Mark;
use saylau_cvr::ballot::{Marks, Verdict, Vote};
use saylau_definition::BallotRules;
use saylau_sheets::reason::Reason;
use saylau_tally::finding::Code;

/// What the marks mean; `option` says the place on the ballot paper that a choice stands for.
pub(super) fn meaning(
    marks: &Marks,
    votes_each: u64,
    option: impl Fn(usize) -> Result<usize, Reason>,
) -> Result<Mark, Reason> {
    let marked = |rank: u64| marks.votes.iter().any(|vote| vote.rank == rank && vote.number > 0);
    let rank = if marked(1) || marks.verdict.is_some() { 1 } else { 2 };
    let first = || marks.votes.iter().filter(|vote| vote.rank == rank && vote.number > 0);
    let votes = first().fold(0_u64, |sum, vote| sum.saturating_add(vote.number));
    match (votes, marks.verdict) {
        (0, Some(Verdict::Overvoted)) => Ok(Mark::Overvoted),
        (0, Some(Verdict::Invalid)) => Ok(Mark::Invalid),
        (0, None) if marks.voided => Ok(Mark::Invalid),
        (0, None) => Ok(Mark::Blank),
        _ if votes > votes_each => Ok(Mark::Overvoted),
        // A file that counts a vote and denies it at once is for a person to decide.
        (_, Some(_)) => Err(Reason::new(Code::NotAdjudicated)),
        (1, None) => first().next().map_or(Ok(Mark::Blank), |vote| option(vote.choice).map(Mark::Vote)),
        (_, None) => {
            let mut places = Vec::new();
            for vote in first() {
                let place = option(vote.choice)?;
                places.extend((0..vote.number).map(|_| place));
            }
            Ok(Mark::of_votes(&places))
        }
    }
}

/// The marks without those for a choice that the source calls blank or invalid; nothing where they have none. `name` gives that of a choice which is no option.
pub(super) fn without_void<'n>(
    marks: &Marks,
    rules: &BallotRules,
    name: impl Fn(usize) -> Option<&'n str>,
) -> Option<Marks> {
    let is_in =
        |cells: &[String], vote: &Vote| name(vote.choice).is_some_and(|name| cells.iter().any(|cell| cell == name));
    let is_void = |vote: &Vote| is_in(&rules.blank, vote) || is_in(&rules.invalid, vote);
    let mut cleared = marks.votes.iter().any(is_void).then(|| marks.clone())?;
    cleared.votes.retain(|vote| !is_void(vote));
    if marks.votes.iter().any(|vote| vote.rank == 1 && is_in(&rules.invalid, vote)) {
        (cleared.votes, cleared.verdict) = (Vec::new(), Some(Verdict::Invalid));
    }
    Some(cleared)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(votes: &[(usize, u64)], votes_each: u64, verdict: Option<Verdict>) -> Result<Mark, Code> {
        let votes = votes.iter().map(|&(choice, rank)| Vote { choice, rank, number: 1 }).collect();
        let marks = Marks { votes, verdict, ..Marks::default() };
        meaning(&marks, votes_each, Ok).map_err(|reason| reason.code)
    }

    #[test]
    fn a_ballot_is_valid_with_as_many_votes_as_the_voter_has_or_fewer() {
        assert_eq!(said(&[], 2, None), Ok(Mark::Blank));
        assert_eq!(said(&[(3, 1)], 2, None), Ok(Mark::of_votes(&[3])));
        assert_eq!(said(&[(3, 1), (0, 1)], 2, None), Ok(Mark::of_votes(&[3, 0])));
        assert_eq!(said(&[(3, 1), (0, 1), (1, 1)], 2, None), Ok(Mark::Overvoted));
    }

    #[test]
    fn of_ranked_ballots_only_the_first_preference_is_a_vote() {
        assert_eq!(said(&[(3, 1), (0, 2)], 1, None), Ok(Mark::of_votes(&[3])));
        assert_eq!(said(&[(3, 1), (0, 1)], 1, None), Ok(Mark::Overvoted));
        assert_eq!(said(&[(0, 2), (3, 3)], 1, None), Ok(Mark::of_votes(&[0])));
        assert_eq!(said(&[(0, 2), (3, 2)], 1, None), Ok(Mark::Overvoted));
        assert_eq!(said(&[(0, 2)], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
        assert_eq!(said(&[(0, 3)], 1, None), Ok(Mark::Blank));
    }

    #[test]
    fn what_the_voting_system_denies_is_no_vote_and_nobody_decides_between_the_two() {
        assert_eq!(said(&[], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
        assert_eq!(said(&[], 1, Some(Verdict::Invalid)), Ok(Mark::Invalid));
        assert_eq!(said(&[(3, 1)], 1, Some(Verdict::Overvoted)), Err(Code::NotAdjudicated));
        assert_eq!(said(&[(3, 1), (0, 1)], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
    }
}
