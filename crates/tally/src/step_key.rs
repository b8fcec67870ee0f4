//! The kinds of steps that explain an outcome.

use std::fmt;

use serde::{Deserialize, Serialize};

macro_rules! keys {
    ($($variant:ident $name:literal)*) => {
        /// The kind of a [`Step`](crate::outcome::Step). Documents look it up in each language as `step-<name>`.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(from = "String", into = "String")]
        #[non_exhaustive]
        pub enum StepKey {
            $(#[doc = concat!("`", $name, "`")] $variant,)*
            /// Any other step, such as one of a procedure of Parliament, by its name.
            Other(String),
        }

        impl StepKey {
            /// Returns the name that records store.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $name,)*
                    Self::Other(name) => name,
                }
            }
        }

        impl From<&str> for StepKey {
            fn from(name: &str) -> Self {
                match name {
                    $($name => Self::$variant,)*
                    _ => Self::Other(name.to_owned()),
                }
            }
        }
    };
}

keys! {
    AgainstAllLeads "against-all-leads"
    AgainstAllUnforeseen "against-all-unforeseen"
    AkimElectionPostponed "akim-election-postponed"
    Annulled "annulled"
    AnnulledSeatOpen "annulled-seat-open"
    AttendanceMissed "attendance-missed"
    AttendanceReached "attendance-reached"
    AverageSeats "average-seats"
    AveragesEqual "averages-equal"
    BaseBallots "base-ballots"
    BaseBallotsSummed "base-ballots-summed"
    BaseDepends "base-depends"
    BaseValid "base-valid"
    BaseVotes "base-votes"
    ConditionFifthOfParliament "condition-fifth-of-parliament"
    DecidedByLot "decided-by-lot"
    DecidedByRuling "decided-by-ruling"
    DroppedOut "dropped-out"
    ElectedWithoutVote "elected-without-vote"
    EntitledDiffers "entitled-differs"
    EqualVotesForSeats "equal-votes-for-seats"
    EventHappened "event-happened"
    FactsMissing "facts-missing"
    FigureMissing "figure-missing"
    FilledAsBefore "filled-as-before"
    FirstRoundNotGiven "first-round-not-given"
    IntegerSeats "integer-seats"
    LawSilent "law-silent"
    ListAdmitted "list-admitted"
    ListAdmittedWithoutBar "list-admitted-without-bar"
    ListBelowBar "list-below-bar"
    ListTooShort "list-too-short"
    ListsNotInElection "lists-not-in-election"
    MajorityMissed "majority-missed"
    MajorityReached "majority-reached"
    MostVotes "most-votes"
    MostVotesElected "most-votes-elected"
    NationBarMet "nation-bar-met"
    NationBarMissed "nation-bar-missed"
    NationBase "nation-base"
    NextListAdmitted "next-list-admitted"
    NextListInQuota "next-list-in-quota"
    NextListTied "next-list-tied"
    NoListAdmitted "no-list-admitted"
    NoNextList "no-next-list"
    NoPair "no-pair"
    NoRule "no-rule"
    NoSecondRound "no-second-round"
    NoPrevails "no-prevails"
    NobodyTookPart "nobody-took-part"
    OneCandidate "one-candidate"
    OneCandidateAgainstLawOnElections "one-candidate-against-law-on-elections"
    OneListTakesAll "one-list-takes-all"
    OthersCounted "others-counted"
    OthersLead "others-lead"
    OwnBarMet "own-bar-met"
    OwnBarMissed "own-bar-missed"
    PairIncomplete "pair-incomplete"
    PartOfAnElection "part-of-an-election"
    QuarterOfRegionsAnnulled "quarter-of-regions-annulled"
    QuarterOfStationsAnnulled "quarter-of-stations-annulled"
    QuestionAdopted "question-adopted"
    QuestionNotAdopted "question-not-adopted"
    QuorumByReading "quorum-by-reading"
    QuorumDependsOnInvalid "quorum-depends-on-invalid"
    QuorumMissed "quorum-missed"
    QuorumReached "quorum-reached"
    QuorumsConflict "quorums-conflict"
    Quota "quota"
    RankedEarlierRounds "ranked-earlier-rounds"
    RankedElected "ranked-elected"
    RankedMajority "ranked-majority"
    RankedQuota "ranked-quota"
    RankedTie "ranked-tie"
    ReadingChosen "reading-chosen"
    ReducedSeats "reduced-seats"
    ReducedSeatsLeast "reduced-seats-least"
    RegionMajority "region-majority"
    RegionNoMajority "region-no-majority"
    RegionSupposed "region-supposed"
    RegionsAnnounced "regions-announced"
    RegionsAnnouncedMissed "regions-announced-missed"
    RegionsDecideAmendment "regions-decide-amendment"
    RegionsMissed "regions-missed"
    RegionsNotCounted "regions-not-counted"
    RegionsReached "regions-reached"
    RemainderSeat "remainder-seat"
    RemaindersEqual "remainders-equal"
    RemaindersEqualRegistration "remainders-equal-registration"
    RepeatElection "repeat-election"
    RepeatVotingAwaited "repeat-voting-awaited"
    RepeatVotingCounted "repeat-voting-counted"
    RepeatedWithinTwoMonths "repeated-within-two-months"
    ReplacementNotAtHand "replacement-not-at-hand"
    RestOfSeats "rest-of-seats"
    RuleNotAtHand "rule-not-at-hand"
    RunoffOfTied "runoff-of-tied"
    RunoffPair "runoff-pair"
    RunoffPairTied "runoff-pair-tied"
    RunoffShareMissed "runoff-share-missed"
    RunoffShareReached "runoff-share-reached"
    SeatsDistributed "seats-distributed"
    SeatsLeftEmpty "seats-left-empty"
    SecondQuorumReading "second-quorum-reading"
    SecondRoundCandidates "second-round-candidates"
    SecondRoundElected "second-round-elected"
    SecondRoundPair "second-round-pair"
    SecondRoundTied "second-round-tied"
    SecondRoundWaits "second-round-waits"
    SittingDependsOnInvalid "sitting-depends-on-invalid"
    SittingNotChecked "sitting-not-checked"
    SittingQuorumMissed "sitting-quorum-missed"
    SittingQuorumReached "sitting-quorum-reached"
    TwoCandidatesConflict "two-candidates-conflict"
    TwoCandidatesOpen "two-candidates-open"
    VoteOutcome "vote-outcome"
    WithdrawnOnBallot "withdrawn-on-ballot"
    WithdrawnPassedOver "withdrawn-passed-over"
    WriteInsLed "write-ins-led"
}

impl StepKey {
    /// Returns `true` if the step states the base of shares.
    pub fn is_base(&self) -> bool {
        matches!(
            self,
            Self::BaseBallots | Self::BaseBallotsSummed | Self::BaseDepends | Self::BaseValid | Self::BaseVotes
        )
    }

    /// Returns `true` if the step tests the turnout.
    pub fn is_quorum(&self) -> bool {
        matches!(self, Self::QuorumByReading | Self::QuorumDependsOnInvalid | Self::QuorumMissed | Self::QuorumReached)
    }

    /// Returns `true` if the step tests the attendance at a sitting.
    pub fn is_attendance(&self) -> bool {
        matches!(
            self,
            Self::AttendanceMissed | Self::AttendanceReached | Self::SittingQuorumMissed | Self::SittingQuorumReached
        )
    }

    /// Returns `true` if the step tests a list against its own threshold.
    pub fn is_own_threshold(&self) -> bool {
        matches!(self, Self::OwnBarMet | Self::OwnBarMissed)
    }

    /// Returns `true` if the step decides a question.
    pub fn is_question(&self) -> bool {
        matches!(self, Self::QuestionAdopted | Self::QuestionNotAdopted)
    }

    /// Returns `true` if the step applies a lot or a ruling.
    pub fn is_decision(&self) -> bool {
        matches!(self, Self::DecidedByLot | Self::DecidedByRuling)
    }

    /// Returns `true` if the step tests the votes of a list, a candidate or an answer.
    pub fn is_vote(&self) -> bool {
        matches!(
            self,
            Self::ListAdmitted
                | Self::ListAdmittedWithoutBar
                | Self::ListBelowBar
                | Self::ListTooShort
                | Self::MajorityMissed
                | Self::MajorityReached
                | Self::QuestionAdopted
                | Self::QuestionNotAdopted
        )
    }

    /// Returns `true` if the step is about one region.
    pub fn is_region(&self) -> bool {
        matches!(self, Self::RegionMajority | Self::RegionNoMajority | Self::RegionSupposed)
    }

    /// Returns `true` if the step is about the regions together.
    pub fn is_all_regions(&self) -> bool {
        matches!(
            self,
            Self::RegionsAnnounced
                | Self::RegionsAnnouncedMissed
                | Self::RegionsDecideAmendment
                | Self::RegionsMissed
                | Self::RegionsNotCounted
                | Self::RegionsReached
        )
    }
}

impl From<String> for StepKey {
    fn from(name: String) -> Self {
        name.as_str().into()
    }
}

impl From<StepKey> for String {
    fn from(key: StepKey) -> Self {
        key.as_str().to_owned()
    }
}

impl PartialEq<&str> for StepKey {
    fn eq(&self, name: &&str) -> bool {
        self.as_str() == *name
    }
}

impl fmt::Display for StepKey {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(self.as_str())
    }
}
