//! Interprets a ballot's marks in one contest, independently of the voting system that recorded them.
//!
//! A ballot is valid if it has at least one vote and no more than the voter is allowed. On ranked ballots, the first
//! preferences are the votes. As in jurisdictions that use ranked voting, one skipped rank is tolerated and two exhaust
//! the ballot: if the first rank is empty the second counts, and a ballot with only later ranks is blank.

use saylau_manifest::BallotRules;
use saylau_sources::reason::Reason;
use saylau_tally::finding::Code;

use crate::count::readers::source_rows::Mark;
use crate::exports::ballot::{Marks, Verdict, Vote};

/// Classifies a ballot's marks as votes, blank, invalid or overvoted. `option` maps a choice in the file to its index
/// on the ballot paper.
pub(super) fn classify_marks(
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
            let mut indices = Vec::new();
            for vote in first() {
                let index = option(vote.choice)?;
                indices.extend((0..vote.number).map(|_| index));
            }
            Ok(Mark::from_votes(&indices))
        }
    }
}

/// Removes marks for choices that the source declares blank or invalid. Returns `None` if there are no such marks.
/// `name` returns the name of a choice that is not an option. From revision 4, a blank mark combined with a vote is an
/// overvote if the voter has only one vote.
pub(super) fn remove_void_marks<'n>(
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
        && rules.flags.overvotes_with_abstention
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

    fn classify(votes: &[(usize, u64)], votes_each: u64, verdict: Option<Verdict>) -> Result<Mark, Code> {
        let votes = votes.iter().map(|&(choice, rank)| Vote { choice, rank, number: 1 }).collect();
        let marks = Marks { votes, verdict, ..Marks::default() };
        classify_marks(&marks, votes_each, Ok).map_err(|reason| reason.code)
    }

    #[test]
    fn ballot_is_valid_up_to_vote_limit() {
        assert_eq!(classify(&[], 2, None), Ok(Mark::Blank));
        assert_eq!(classify(&[(3, 1)], 2, None), Ok(Mark::from_votes(&[3])));
        assert_eq!(classify(&[(3, 1), (0, 1)], 2, None), Ok(Mark::from_votes(&[3, 0])));
        assert_eq!(classify(&[(3, 1), (0, 1), (1, 1)], 2, None), Ok(Mark::Overvoted));
    }

    #[test]
    fn abstention_plus_vote_overvotes_from_revision_four() {
        let marks =
            Marks { votes: [0, 1].map(|choice| Vote { choice, rank: 1, number: 1 }).into(), ..Marks::default() };
        let counted = |revision, votes_each| {
            let mut rules = BallotRules::default();
            (rules.blank, rules.flags) =
                (vec!["Abstain".to_owned()], saylau_manifest::SourceFlags::from_revision(revision));
            let cleared =
                remove_void_marks(&marks, &rules, votes_each == 1, |choice| (choice == 1).then_some("Abstain"));
            classify_marks(&cleared.unwrap(), votes_each, Ok).unwrap()
        };
        assert_eq!([counted(3, 1), counted(4, 1), counted(4, 2)], [Mark::Vote(0), Mark::Overvoted, Mark::Vote(0)]);
    }

    #[test]
    fn only_first_preference_is_a_vote() {
        assert_eq!(classify(&[(3, 1), (0, 2)], 1, None), Ok(Mark::from_votes(&[3])));
        assert_eq!(classify(&[(3, 1), (0, 1)], 1, None), Ok(Mark::Overvoted));
        assert_eq!(classify(&[(0, 2), (3, 3)], 1, None), Ok(Mark::from_votes(&[0])));
        assert_eq!(classify(&[(0, 2), (3, 2)], 1, None), Ok(Mark::Overvoted));
        assert_eq!(classify(&[(0, 2)], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
        assert_eq!(classify(&[(0, 3)], 1, None), Ok(Mark::Blank));
    }

    #[test]
    fn conflicting_verdict_needs_adjudication() {
        assert_eq!(classify(&[], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
        assert_eq!(classify(&[], 1, Some(Verdict::Invalid)), Ok(Mark::Invalid));
        assert_eq!(classify(&[(3, 1)], 1, Some(Verdict::Overvoted)), Err(Code::NotAdjudicated));
        assert_eq!(classify(&[(3, 1), (0, 1)], 1, Some(Verdict::Overvoted)), Ok(Mark::Overvoted));
    }
}
