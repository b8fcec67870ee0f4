//! Interprets a ballot's marks in one contest, independently of the voting system that recorded them.
//!
//! A ballot is valid with at least one vote and at most as many as the voter has. On ranked ballots the first
//! preferences are the votes. As in the jurisdictions that use ranking, one skipped rank is allowed and two end the
//! ballot: if the first rank is empty the second counts, and a ballot with only later ranks is blank.

use crate::readers::source_rows::Mark;
use saylau_cvr::ballot::{Marks, Verdict, Vote};
use saylau_definition::BallotRules;
use saylau_sheets::reason::Reason;
use saylau_tally::finding::Code;

/// Classifies a ballot's marks as votes, blank, invalid or overvoted. `option` maps a choice in the file to its index
/// on the ballot paper.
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
        // A record that both counts a vote and rejects it needs human adjudication.
        (_, Some(_)) => Err(Reason::new(Code::NotAdjudicated)),
        (1, None) => first().next().map_or(Ok(Mark::Blank), |vote| option(vote.choice).map(Mark::Vote)),
        (_, None) => {
            let mut places = Vec::new();
            for vote in first() {
                let place = option(vote.choice)?;
                places.extend((0..vote.number).map(|_| place));
            }
            Ok(Mark::from_votes(&places))
        }
    }
}

/// Removes marks for choices that the source declares blank or invalid; `None` if there are no such marks. `name`
/// returns the name of a choice that is not an option. From revision 4, a blank mark uses up a voter's only vote.
pub(super) fn without_void<'n>(
    marks: &Marks,
    rules: &BallotRules,
    has_one_vote: bool,
    name: impl Fn(usize) -> Option<&'n str>,
) -> Option<Marks> {
    let is_in =
        |cells: &[String], vote: &Vote| name(vote.choice).is_some_and(|name| cells.iter().any(|cell| cell == name));
    let is_void = |vote: &Vote| is_in(&rules.blank, vote) || is_in(&rules.invalid, vote);
    let mut cleared = marks.votes.iter().any(is_void).then(|| marks.clone())?;
    cleared.votes.retain(|vote| !is_void(vote));
    if marks.votes.iter().any(|vote| vote.rank == 1 && is_in(&rules.invalid, vote)) {
        (cleared.votes, cleared.verdict) = (Vec::new(), Some(Verdict::Invalid));
    } else if has_one_vote
        && rules.revision > Some(3)
        && !cleared.votes.is_empty()
        && marks.votes.iter().all(|vote| vote.rank == 1)
    {
        (cleared.votes, cleared.verdict) = (Vec::new(), Some(Verdict::Overvoted));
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
        assert_eq!(said(&[(3, 1)], 2, None), Ok(Mark::from_votes(&[3])));
        assert_eq!(said(&[(3, 1), (0, 1)], 2, None), Ok(Mark::from_votes(&[3, 0])));
        assert_eq!(said(&[(3, 1), (0, 1), (1, 1)], 2, None), Ok(Mark::Overvoted));
    }

    #[test]
    fn an_abstention_spoils_a_single_vote_from_revision_four() {
        let marks =
            Marks { votes: [0, 1].map(|choice| Vote { choice, rank: 1, number: 1 }).into(), ..Marks::default() };
        let counted = |revision, votes_each| {
            let mut rules = BallotRules::default();
            (rules.blank, rules.revision) = (vec!["Abstain".to_owned()], Some(revision));
            let cleared = without_void(&marks, &rules, votes_each == 1, |choice| (choice == 1).then_some("Abstain"));
            meaning(&cleared.unwrap(), votes_each, Ok).unwrap()
        };
        assert_eq!([counted(3, 1), counted(4, 1), counted(4, 2)], [Mark::Vote(0), Mark::Overvoted, Mark::Vote(0)]);
    }

    #[test]
    fn of_ranked_ballots_only_the_first_preference_is_a_vote() {
        assert_eq!(said(&[(3, 1), (0, 2)], 1, None), Ok(Mark::from_votes(&[3])));
        assert_eq!(said(&[(3, 1), (0, 1)], 1, None), Ok(Mark::Overvoted));
        assert_eq!(said(&[(0, 2), (3, 3)], 1, None), Ok(Mark::from_votes(&[0])));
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
