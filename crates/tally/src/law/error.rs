//! Errors that prevent an election from being decided, because its definition, sums or recorded decisions are
//! inconsistent with the law.

use super::Citation;
use crate::outcome::QuestionKind;
use crate::text::Id;

/// An error that prevents an election from being decided.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The edition has no rule for this kind of contest, or the text of the rule is not available.
    #[error(
        "contest `{contest}`: no rule is available for {kind} in edition {edition} of the law ({at}: {missing}); choose another edition or \
         another kind"
    )]
    KindUnknown {
        /// The contest.
        contest: Id,
        /// The kind of contest, as named in files.
        kind: &'static str,
        /// The name of the edition.
        edition: String,
        /// The provision that would contain the rule.
        at: Citation,
        /// A description of what is missing.
        missing: String,
    },
    /// A question of legal interpretation was decided by lot.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the interpretation of the law cannot be decided by lot; record a ruling with `by = \"ruling\"`"
    )]
    ReadingByLot {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
    },
    /// The contest is a second round, but its rule has no second round.
    #[error("contest `{contest}`: its rule has no second round")]
    RoundUnknown {
        /// The contest.
        contest: Id,
    },
    /// A second round follows a contest that does not exist or is not a first round of the same kind.
    #[error("contest `{contest}` follows `{follows}`, which is not a first round of the same kind")]
    FirstRoundMissing {
        /// The second round.
        contest: Id,
        /// The contest that it claims to follow.
        follows: Id,
    },
    /// A constituency has a second round, but its first round does not lead to one.
    #[error("contest `{contest}`, constituency `{constituency}`: the first round does not lead to a runoff")]
    SecondRoundNotCalled {
        /// The second round.
        contest: Id,
        /// The constituency.
        constituency: Id,
    },
    /// The candidates in the second round differ from those who qualified.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the second-round ballot has {}, expected {}; list candidates who dropped out \
         in `dropped_out`",
        format_ids(found),
        format_ids(expected)
    )]
    PairDiffers {
        /// The second round.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The candidates who qualified in the first round.
        expected: Vec<Id>,
        /// The candidates on the ballot paper.
        found: Vec<Id>,
    },
    /// A second round without a first round does not have exactly two candidates.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: a runoff needs exactly two candidates, but the ballot has {}",
        format_ids(found)
    )]
    NoPair {
        /// The second round.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The candidates on the ballot paper.
        found: Vec<Id>,
    },
    /// A candidate who dropped out was not in the first round.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: `{option}` dropped out but was not a candidate in the first round"
    )]
    DropOutUnknown {
        /// The second round.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The candidate who is listed as having dropped out.
        option: Id,
    },
    /// A nationwide contest does not have the nation as its only constituency.
    #[error("contest `{contest}` is nationwide and must have `nation` as its only constituency")]
    NotTheNation {
        /// The contest.
        contest: Id,
    },
    /// A constituency's number of seats differs from the number that its rule fills.
    #[error("contest `{contest}`, constituency `{constituency}`: the rule fills {expected} seats, not {found}")]
    Seats {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The number of seats that the rule fills.
        expected: u64,
        /// The number of seats specified for the constituency.
        found: u64,
    },
    /// The edition has no elections of akims.
    #[error("contest `{contest}`: the voters have elected akims only since 5 June 2021")]
    AkimNotElected {
        /// The contest.
        contest: Id,
    },
    /// A recall was held before the law had one.
    #[error("contest `{contest}`: the voters can recall a deputy only since 5 November 2022")]
    NoRecall {
        /// The contest.
        contest: Id,
    },
    /// The contest has party lists, but this maslikhat is not elected by lists.
    #[error(
        "contest `{contest}`: the maslikhats of districts and towns have no party lists; each of their constituencies elects one deputy"
    )]
    NoLists {
        /// The contest.
        contest: Id,
    },
    /// The roles of the options are not valid for the contest.
    #[error("contest `{contest}`, constituency `{constituency}`: {expected}")]
    Roles {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// A description of the expected options.
        expected: &'static str,
    },
    /// There are no sums for a contest.
    #[error("contest `{contest}` has no sums")]
    SumsMissing {
        /// The contest.
        contest: Id,
    },
    /// The sums and the ballot paper have different numbers of options.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the sums have {found} options, but the ballot has {expected}"
    )]
    BallotLength {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The number of options on the ballot paper.
        expected: usize,
        /// The number of options in the sums.
        found: usize,
    },
    /// The paths of ranked ballots do not add up to the station figures, or could not have been produced by a count.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the ranked paths do not match a count of these ballots"
    )]
    Paths {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
    },
    /// A sum or product overflowed.
    #[error("contest `{contest}`, constituency `{constituency}`: a number is too large to count exactly")]
    Overflow {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
    },
    /// A recorded decision answers a question that was not raised or is already answered.
    #[error("a decision on `{}` is recorded for contest `{contest}`, constituency `{constituency}`, but no such question is open; remove that [[decision]]", question.name())]
    DecisionNotAsked {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The kind of question that the decision answers.
        question: QuestionKind,
    },
    /// A recorded decision and its question refer to different options.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the recorded decision is about {}, but the question is about {}",
        format_ids(found),
        format_ids(expected)
    )]
    DecisionAmong {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The options in the question.
        expected: Vec<Id>,
        /// The options in the decision.
        found: Vec<Id>,
    },
    /// A recorded decision chooses an option twice, an option outside the question, or the wrong number of options.
    #[error(
        "contest `{contest}`, constituency `{constituency}`: the recorded decision chooses {}, expected {choose} of {}",
        format_ids(found),
        format_ids(among)
    )]
    DecisionChoice {
        /// The contest.
        contest: Id,
        /// The constituency.
        constituency: Id,
        /// The number of options to choose.
        choose: u64,
        /// The options to choose from.
        among: Vec<Id>,
        /// The options that the decision chooses.
        found: Vec<Id>,
    },
}

fn format_ids(ids: &[Id]) -> String {
    if ids.is_empty() {
        return "nobody".to_owned();
    }
    ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", ")
}

impl Error {
    /// Returns `true` if the error is in the election's definition, rather than in its kind or its runoff candidates.
    pub fn is_in_definition(&self) -> bool {
        !matches!(self, Self::KindUnknown { .. } | Self::PairDiffers { .. } | Self::NoPair { .. })
    }
}
