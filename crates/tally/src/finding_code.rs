//! The codes of all findings.

use std::fmt;

macro_rules! codes {
    ($($Code:ident = $name:literal,)+) => {
        /// The kind of a finding. Names are stable, because documents look up each message as `finding-<name>`.
        #[allow(missing_docs, reason = "the message catalogue describes each code")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[non_exhaustive]
        pub enum Code {
            $($Code,)+
        }

        impl Code {
            /// All codes.
            pub const ALL: &'static [Self] = &[$(Self::$Code,)+];

            /// Returns the name of the code.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$Code => $name,)+
                }
            }
        }
    };
}

codes! {
    ValidNotVotes = "valid-not-votes", BoxesNotAccounted = "boxes-not-accounted",
    MoreVotesThanBallots = "more-votes-than-ballots", VotesNotOfBallots = "votes-not-of-ballots",
    ReceivedNotAccounted = "received-not-accounted", MoreInBoxesThanIssued = "more-in-boxes-than-issued",
    MoreIssuedThanOnList = "more-issued-than-on-list", MoreInBoxesThanOnList = "more-in-boxes-than-on-list",
    MoreIssuedThanReceived = "more-issued-than-received",
    MoreInMobileBoxesThanIssuedOutside = "more-in-mobile-boxes-than-issued-outside",
    MoreBlankAndOvervotedThanInvalid = "more-blank-and-overvoted-than-invalid", StationUnknown = "station-unknown",
    StationRepeated = "station-repeated", ConstituencyUnknown = "constituency-unknown",
    RegionUnknown = "region-unknown", RegionDiffers = "region-differs", ConstituencyDiffers = "constituency-differs",
    OptionUnknown = "option-unknown", ContestUnknown = "contest-unknown", VotesNotANumber = "votes-not-a-number",
    VotesWrittenOtherwise = "votes-written-otherwise", VotesTooLarge = "votes-too-large", RowLength = "row-length",
    RowNotUtf8 = "row-not-utf8", CellEmpty = "cell-empty", NameUnusable = "name-unusable",
    VoterRepeated = "voter-repeated", AnswerNotCounted = "answer-not-counted", FigureRepeated = "figure-repeated",
    BallotRepeated = "ballot-repeated", ChoiceUnknown = "choice-unknown", OptionNotOnBallot = "option-not-on-ballot",
    MarkUnknown = "mark-unknown", QuoteUnclosed = "quote-unclosed", StationMissing = "station-missing",
    RepeatVotingPending = "repeat-voting-pending",
    ConstituencyWithoutStations = "constituency-without-stations", RegionWithoutStations = "region-without-stations",
    RegionsNotListed = "regions-not-listed", StationsNotAsStated = "stations-not-as-stated",
    ProtocolWithoutFigures = "protocol-without-figures", StationSumOfOthers = "station-sum-of-others",
    TotalNotOfRows = "total-not-of-rows", TotalOrBallot = "total-or-ballot",
    StationHeld = "station-held", AnnulmentHeld = "annulment-held",
    ProtocolsAlike = "protocols-alike",
    OptionWithoutVotes = "option-without-votes", ContestWithoutRows = "contest-without-rows",
    CheckDiffers = "check-differs", CheckMissing = "check-missing", StationsWithoutRegion = "stations-without-region",
    VotesUnchecked = "votes-unchecked", ColumnsUnused = "columns-unused", ColumnsMayBeVotes = "columns-may-be-votes",
    LinesUnused = "lines-unused", VersionNotCounted = "version-not-counted", VersionMissing = "version-missing",
    VersionUnknown = "version-unknown", StationInTwoRegions = "station-in-two-regions",
    RowsOfNoSource = "rows-of-no-source", ContestsPassedOver = "contests-passed-over",
    FirstPreferences = "first-preferences", CheckContradictsItself = "check-contradicts-itself",
    NamesAlike = "names-alike", ContestNotInRecord = "contest-not-in-record", NotAdjudicated = "not-adjudicated",
    FewBallots = "few-ballots", BoundTooHigh = "bound-too-high", OneCandidate = "one-candidate",
    OneChoice = "one-choice", RarePaths = "rare-paths", RowsSkipped = "rows-skipped",
    SnapshotMissing = "snapshot-missing", RanksSkipped = "ranks-skipped", MarksUndecided = "marks-undecided",
    VotesEachAssumed = "votes-each-assumed", BallotsMerged = "ballots-merged", DateLawful = "date-lawful",
    DateNotLawful = "date-not-lawful", DateNotEstablished = "date-not-established", BelowAltered = "below-altered",
    BelowLater = "below-later", BelowOtherElection = "below-other-election",
    BelowOtherCommission = "below-other-commission", BelowUnsigned = "below-unsigned",
    BelowTooFewSignatures = "below-too-few-signatures", BelowNotFinal = "below-not-final", BelowMerged = "below-merged",
    BelowRepeated = "below-repeated", BelowReplaced = "below-replaced", RollRepeatsDeputy = "roll-repeats-deputy",
    DeputyInBothChambers = "deputy-in-both-chambers", DeputyNotOnRoll = "deputy-not-on-roll",
    DeputyMissing = "deputy-missing", ChamberUnknown = "chamber-unknown", VoteByProxy = "vote-by-proxy",
    DeputyRepeated = "deputy-repeated", DeputyVotesDiffer = "deputy-votes-differ",
    DeputyWithoutVote = "deputy-without-vote", VoteUnreadable = "vote-unreadable",
    VotesDoNotAddUp = "votes-do-not-add-up", VotesAddedUp = "votes-added-up",
    BallotPaperAssumed = "ballot-paper-assumed", BallotsNotNumbered = "ballots-not-numbered",
    ConstituenciesNotAll = "constituencies-not-all", SecondRoundDay = "second-round-day",
    StationsNotStated = "stations-not-stated", ReadingAssumed = "reading-assumed",
    EmptyTakenForZero = "empty-taken-for-zero", LawNotAvailable = "law-not-available",
    RuleNotAvailable = "rule-not-available", MoreBallotsThanVoters = "more-ballots-than-voters",
    MoreBallotsThanPresent = "more-ballots-than-present", MorePresentThanElectors = "more-present-than-electors",
    TooManyRegions = "too-many-regions", TooManyConstituencies = "too-many-constituencies",
    RunoffLacksStation = "runoff-lacks-station", RunoffLacksRegion = "runoff-lacks-region",
    ControlFigureDiffers = "control-figure-differs", RestsOn = "rests-on", PartMissing = "part-missing",
    PartRepeated = "part-repeated", PartLacksOption = "part-lacks-option", PartHasFindings = "part-has-findings",
    StationInTwoParts = "station-in-two-parts", ListDeputies = "list-deputies",
    MoreVotesThanValidBallots = "more-votes-than-valid-ballots", StationOverVoters = "station-over-voters",
    LastLineUnfinished = "last-line-unfinished",
    WeightTooPrecise = "weight-too-precise", WeightTooLarge = "weight-too-large",
}

impl Code {
    /// Returns the code with the given name, or `None` if the name is unknown, as it may be if it comes from another
    /// release.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.name() == name)
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// Findings and acceptances store codes by name, because other releases may have different codes.
impl PartialEq<Code> for String {
    fn eq(&self, code: &Code) -> bool {
        self == code.name()
    }
}
