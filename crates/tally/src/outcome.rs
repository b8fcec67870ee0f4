//! Outcomes, and the steps that lead to them.
//!
//! If the law leaves a question open, the outcome *is* that question, with its options and the number to choose. The
//! answer, drawn by lot or ruled by a commission, is supplied as an input ([`RecordedDecision`]) and replayed. This
//! crate never draws lots.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::citation::Citation;
use crate::rules::ranked::Inactive;
use crate::share::Threshold;
use crate::text::{Id, Text};

pub use crate::step_key::StepKey;

/// The outcome in one constituency, with its justification.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Determination {
    /// The constituency.
    pub constituency: Id,
    /// The outcome.
    pub outcome: Outcome,
    /// The steps in the order they were taken. The last step yields the outcome.
    pub steps: Vec<Step>,
    /// Caveats that do not change the outcome but must be reported, such as a conflict between two laws.
    pub flags: Vec<Step>,
    /// The rounds of a ranked count. Empty under other rules.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rounds: Vec<RankedRound>,
}

/// A round of a ranked count. Votes are integers in the smallest unit of the
/// [method](crate::rules::ranked::Method::votes).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RankedRound {
    /// The votes of each candidate who is not eliminated, at the start of the round.
    pub votes: BTreeMap<Id, u64>,
    /// The number of votes needed to be elected.
    pub quota: u64,
    /// The votes that no longer count for any candidate, by reason.
    pub inactive: BTreeMap<Inactive, u64>,
    /// The candidates elected in this round, most votes first.
    pub elected: Vec<Id>,
    /// The candidates eliminated in this round, fewest votes first.
    pub eliminated: Vec<Id>,
    /// The votes transferred, by source and then by recipient. An empty recipient means that the votes became inactive.
    pub transfers: BTreeMap<Id, BTreeMap<String, u64>>,
}

/// The outcome of a contest in one constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Outcome {
    /// Candidates are elected.
    Elected {
        /// The elected candidates, ordered by votes or, in a ranked count, by time of election.
        elected: Vec<Id>,
    },
    /// Nobody is elected yet, and a second round follows.
    Runoff {
        /// The two candidates, the one with more votes first; or all tied leaders, in ballot order.
        between: Vec<Id>,
    },
    /// Nobody is elected, and the election is repeated with new nominations.
    RepeatElection,
    /// The contest has no rule that elects anyone, so only the leaders are reported.
    Leads {
        /// The options with the most votes. There are several if they are tied, and none if there are no votes.
        leading: Vec<Id>,
    },
    /// Only part of the election was counted, so there are figures but no outcome.
    Figures,
    /// Nobody is elected, and no further round follows from the count alone.
    NotElected,
    /// Seats are distributed among lists.
    Seats {
        /// The seats of each list on the ballot paper, in ballot order.
        seats: Vec<ListSeats>,
        /// The number of seats that stay vacant.
        vacant: u64,
    },
    /// No list meets the threshold, so no seats are distributed.
    NotDistributed,
    /// The quorum of voters or electors was not reached, so the vote has no effect.
    NotValid,
    /// A question is adopted.
    Adopted,
    /// A question is not adopted.
    NotAdopted,
    /// The law leaves the outcome open, or requires information that the inputs do not contain.
    Unresolved {
        /// The question that must be answered.
        question: Question,
    },
}

impl Outcome {
    /// Returns the name of the variant, as used in records, message keys and style sheets.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Elected { .. } => "elected",
            Self::Runoff { .. } => "runoff",
            Self::RepeatElection => "repeat-election",
            Self::Leads { .. } => "leads",
            Self::Figures => "figures",
            Self::NotElected => "not-elected",
            Self::Seats { .. } => "seats",
            Self::NotDistributed => "not-distributed",
            Self::NotValid => "not-valid",
            Self::Adopted => "adopted",
            Self::NotAdopted => "not-adopted",
            Self::Unresolved { .. } => "unresolved",
        }
    }
}

/// The seats of one list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListSeats {
    /// The list.
    pub option: Id,
    /// The number of seats allocated to the list.
    pub seats: u64,
    /// The number of those seats that stay vacant because the list has too few candidates.
    pub vacant: u64,
}

impl ListSeats {
    /// Returns the number of seats that the list fills.
    pub fn taken(&self) -> u64 {
        self.seats.saturating_sub(self.vacant)
    }
}

/// A question that a count cannot answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The kind of question.
    pub kind: QuestionKind,
    /// The options to choose from, in ballot order.
    pub among: Vec<Id>,
    /// The number of options to choose.
    pub choose: u64,
}

/// The kind of a [`Question`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuestionKind {
    /// Which of the tied candidates goes to the second round.
    RunoffPair,
    /// Which of the tied candidates is elected.
    Winner,
    /// Which of the lists with equal remainders or quotients takes the seat.
    Seat,
    /// Which of the tied lists is admitted in addition to the only list that meets the threshold.
    Admission,
    /// Which of the named interpretations of the law applies, for example to the validity of a vote.
    Reading,
    /// A required figure is missing. A recorded decision cannot replace it.
    MissingFigure,
    /// Which of the candidates tied for last place is eliminated from a ranked count.
    Elimination,
    /// Which of several equal surpluses is transferred first.
    Surplus,
}

impl QuestionKind {
    /// Returns the name used in files.
    pub fn name(self) -> &'static str {
        match self {
            Self::RunoffPair => "runoff-pair",
            Self::Winner => "winner",
            Self::Seat => "seat",
            Self::Admission => "admission",
            Self::Reading => "reading",
            Self::MissingFigure => "missing-figure",
            Self::Elimination => "elimination",
            Self::Surplus => "surplus",
        }
    }

    /// Returns `true` if the question is a choice among options on the ballot paper.
    pub fn is_about_options(self) -> bool {
        match self {
            Self::RunoffPair | Self::Winner | Self::Seat | Self::Admission | Self::Elimination | Self::Surplus => true,
            Self::Reading | Self::MissingFigure => false,
        }
    }
}

/// A lot or a ruling, as recorded by the commission.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedDecision {
    /// The contest that the decision applies to.
    pub contest: Id,
    /// The constituency that the decision applies to.
    pub constituency: Id,
    /// The kind of question that the decision answers.
    pub question: QuestionKind,
    /// The options to choose from. These must be exactly the options of the question, in any order.
    pub among: Vec<Id>,
    /// The chosen options.
    pub chosen: Vec<Id>,
    /// Whether the decision is a lot or a ruling.
    pub by: DecisionKind,
    /// The person or body that made the decision, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<Text>,
    /// The date of the decision, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub date: Option<Date>,
}

/// The way a recorded decision was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DecisionKind {
    /// A lot was drawn.
    Lot,
    /// A commission or a court ruled.
    Ruling,
}

/// One step in deciding an outcome: the provision applied, the figures used and the comparison made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// The provision that the step applies.
    pub citation: Citation,
    /// What the step does.
    pub key: StepKey,
    /// The arguments of the message, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub values: BTreeMap<String, Value>,
    /// The comparison that decided the step, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comparison: Option<Comparison>,
}

impl Citation {
    /// Creates a step without values that applies this provision.
    pub fn step(&self, key: impl Into<StepKey>) -> Step {
        Step::new(self.clone(), key)
    }
}

impl Step {
    /// Creates a step without values.
    pub fn new(citation: Citation, key: impl Into<StepKey>) -> Self {
        Self { citation, key: key.into(), values: BTreeMap::new(), comparison: None }
    }

    /// Adds a named value.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.values.insert(name.to_owned(), value.into());
        self
    }

    /// Compares `part` of `whole` with `threshold` and attaches the comparison.
    #[must_use]
    pub fn comparing(mut self, part: u64, whole: u64, threshold: Threshold) -> Self {
        self.comparison = Some(Comparison::make(part, whole, threshold));
        self
    }
}

/// An argument of a step's message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Value {
    /// A number.
    Number(u64),
    /// An option of the ballot.
    Option(Id),
    /// Several options of the ballot.
    Options(Vec<Id>),
    /// A fraction of two integers, such as a quota.
    Fraction(u64, u64),
    /// A date.
    Date(Date),
    /// A word from the program's vocabulary, looked up in each language as `word-<word>`.
    Word(String),
    /// A text from the inputs, displayed verbatim.
    Text(String),
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<Id> for Value {
    fn from(option: Id) -> Self {
        Self::Option(option)
    }
}

impl From<Vec<Id>> for Value {
    fn from(options: Vec<Id>) -> Self {
        Self::Options(options)
    }
}

impl From<Date> for Value {
    fn from(date: Date) -> Self {
        Self::Date(date)
    }
}

/// The comparison of a share with a threshold. It can be checked by cross-multiplication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Comparison {
    /// The numerator of the share.
    pub part: u64,
    /// The denominator of the share.
    pub whole: u64,
    /// The threshold.
    pub bar: Threshold,
    /// Whether the share meets the threshold.
    pub met: bool,
}

impl Comparison {
    /// Compares `part` of `whole` with `threshold`.
    pub fn make(part: u64, whole: u64, threshold: Threshold) -> Self {
        Self { part, whole, bar: threshold, met: threshold.is_met(part, whole) }
    }
}
