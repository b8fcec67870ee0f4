//! The acts and terms that the calendar covers, with their provisions and timing rules.

use jiff::civil::{Date, date};

use crate::calendar::arithmetic::Length;
use crate::calendar::{Fact, Office};
use crate::named::named;
use saylau_tally::law::{Act, Citation};

named! {
    /// An act or term whose timing the law regulates.
    pub enum Matter {
        /// The President's term of office.
        PresidentTerm = "president-term",
        /// The regular election of the President.
        PresidentElection = "president-election",
        /// The oath of a President elected in a regular election.
        PresidentOath = "president-oath",
        /// The oath of a successor to the President's powers.
        SuccessorOath = "successor-oath",
        /// The call of an election after the President's term was reduced.
        TransitionalCall = "transitional-call",
        /// The oath of the President elected in that election.
        TransitionalOath = "transitional-oath",
        /// The final decision on an accusation of high treason; after it the accusation is rejected.
        TreasonDecision = "treason-decision",
        /// The term of the Majilis.
        MajilisTerm = "majilis-term",
        /// The term of a senator.
        SenateTerm = "senate-term",
        /// The regular election of the Majilis.
        MajilisElection = "majilis-election",
        /// The regular election of half the elected senators.
        SenateElection = "senate-election",
        /// The extraordinary election of Parliament's deputies.
        ExtraordinaryElection = "extraordinary-election",
        /// The first session of a new Parliament.
        FirstSession = "first-session",
        /// The regular session of a parliamentary year.
        RegularSession = "regular-session",
        /// The second vote on a law returned by the President; after it the objections are accepted.
        ReturnedLawVote = "returned-law-vote",
        /// The signing of a law that both Chambers confirmed.
        OverriddenLawSigning = "overridden-law-signing",
        /// The term of a member of the Constitutional Council.
        CouncilMemberTerm = "council-member-term",
        /// The renewal of half the Constitutional Council.
        CouncilRenewal = "council-renewal",
        /// The term of a member of the Accounts Committee.
        AccountsCommitteeTerm = "accounts-committee-term",
        /// The term of the Procurator General.
        ProcuratorGeneralTerm = "procurator-general-term",
        /// The maximum delegation of legislative power to the President.
        Delegation = "delegation",
        /// The second appeal to discharge a member of the Government.
        SecondDismissalAppeal = "second-dismissal-appeal",
        /// Parliament's consideration of a draft declared urgent.
        UrgentDraft = "urgent-draft",
        /// The Senate's consideration of a draft.
        SenateConsideration = "senate-consideration",
        /// The submission of an approved law to the President.
        LawSubmission = "law-submission",
        /// The President's signature, or return of a law.
        PresidentSigning = "president-signing",
        /// The vote of confidence to which a draft is tied.
        ConfidenceVote = "confidence-vote",
        /// The dissolution of Parliament.
        Dissolution = "dissolution",
        /// The Prime Minister's proposals on the structure of the Government.
        GovernmentStructure = "government-structure",
        /// The Prime Minister's report on the program of the Government.
        GovernmentProgram = "government-program",
        /// The new report after the program was rejected.
        SecondGovernmentProgram = "second-government-program",
        /// The President's decision on a resignation of the Government.
        GovernmentResignation = "government-resignation",
        /// The resolution of the Constitutional Council.
        CouncilDecision = "council-decision",
        /// The resolution of the Constitutional Council where the President demands urgency.
        UrgentCouncilDecision = "urgent-council-decision",
        /// The term of a maslikhat.
        MaslikhatTerm = "maslikhat-term",
        /// The count at a station.
        StationCount = "station-count",
        /// The preliminary summary sheet of a district commission.
        SummarySheet = "summary-sheet",
        /// The publication of the result of an election of the President.
        PresidentPublication = "president-publication",
        /// The publication of the result of an election of Parliament's deputies.
        ParliamentPublication = "parliament-publication",
        /// The publication of the result of an election of a maslikhat.
        MaslikhatPublication = "maslikhat-publication",
        /// The publication of the result of an election of local self-administration.
        LocalPublication = "local-publication",
        /// The territorial commissions' protocols to the Central Election Commission.
        PresidentProtocol = "president-protocol",
        /// The second round of an election of the President.
        PresidentRepeatVoting = "president-repeat-voting",
        /// A repeat election of the President.
        PresidentRepeatElection = "president-repeat-election",
        /// The establishment of the result of an election of the President.
        PresidentResult = "president-result",
        /// The appeal to the Constitutional Council over an election of the President.
        CouncilAppeal = "council-appeal",
        /// The call of a regular election of senators.
        SenateCall = "senate-call",
        /// The protocol of an election of senators to the Central Election Commission.
        SenateProtocol = "senate-protocol",
        /// The second round of an election of senators.
        SenateRepeatVoting = "senate-repeat-voting",
        /// A repeat election of senators.
        SenateRepeatElection = "senate-repeat-election",
        /// The establishment of the result of an election of senators.
        SenateResult = "senate-result",
        /// The call of a regular election of the Majilis.
        MajilisCall = "majilis-call",
        /// The protocols of an election of the Majilis to the Central Election Commission.
        MajilisProtocol = "majilis-protocol",
        /// The second round in a constituency.
        MajilisRepeatVoting = "majilis-repeat-voting",
        /// A repeat election to the Majilis or the Kurultai.
        MajilisRepeatElection = "majilis-repeat-election",
        /// The establishment of the result of an election of the Majilis.
        MajilisResult = "majilis-result",
        /// An election in place of a deputy of the Majilis who left.
        ByElection = "by-election",
        /// A referendum.
        Referendum = "referendum",
        /// The establishment of the result of a referendum.
        ReferendumResult = "referendum-result",
    }
}

/// The timing rule of a matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    /// Within the given length after the event.
    Within(Fact, Length),
    /// Once the given number of months after the event has expired.
    AfterMonths(Fact, i32),
    /// A special rule.
    Own,
}

/// The day on which the 1998 amendments of the Constitution took effect.
const AMENDMENTS_1998: Date = date(1998, 10, 7);
/// The day of the next major amendments. Later wordings are not implemented unless noted.
const AMENDMENTS_2007: Date = date(2007, 5, 21);
/// The day from which the Law on Elections regulates the election after an extraordinary one (Art. 51-1).
const FIRST_EXTRAORDINARY_ELECTIONS: Date = date(2011, 2, 3);
/// The day on which a new Constitution, with other articles, took effect.
pub(crate) const NEW_CONSTITUTION: Date = date(2026, 7, 1);
/// The start of the implemented wording of the Law on Elections, and the day of its next amendment.
const ELECTIONS_2004: (Date, Date) = (date(2004, 4, 14), date(2005, 4, 15));
/// The day from which Art. 95 of the Law on Elections orders repeat voting for the Majilis within one month.
const ELECTIONS_2023: Date = date(2023, 1, 1);
/// The period of the implemented wording of the Law on the Referendum. The terms are the same in the 2004 and 2008
/// wordings.
const REFERENDUM: (Date, Date) = (date(2004, 4, 14), NEW_CONSTITUTION);

impl Matter {
    /// Returns the office that the matter concerns, if there is exactly one.
    pub fn office(self) -> Option<Office> {
        match self {
            Self::PresidentSigning | Self::SenateConsideration => None,
            Self::SuccessorOath | Self::TransitionalCall | Self::TransitionalOath | Self::CouncilAppeal => {
                Some(Office::President)
            }
            Self::ByElection => Some(Office::Majilis),
            _ => Office::ALL.into_iter().find(|office| self.name().starts_with(office.name())),
        }
    }

    /// Returns the provision that sets the time.
    pub fn citation(self) -> Citation {
        match self {
            Self::PresidentTerm => Citation::constitution("41(1)"),
            Self::PresidentElection => Citation::constitution("41(3)"),
            Self::PresidentOath | Self::SuccessorOath => Citation::constitution("42(2)"),
            Self::TransitionalCall | Self::TransitionalOath => Citation::constitution("94(1)"),
            Self::TreasonDecision => Citation::constitution("47(2)"),
            Self::MajilisTerm | Self::SenateTerm => Citation::constitution("50(5)"),
            Self::MajilisElection => Citation::constitution("51(1)"),
            Self::SenateElection => Citation::constitution("51(2)"),
            Self::ExtraordinaryElection => Citation::constitution("51(3)"),
            Self::FirstSession => Citation::constitution("59(2)"),
            Self::RegularSession => Citation::constitution("59(3)"),
            Self::ReturnedLawVote | Self::OverriddenLawSigning => Citation::constitution("53(3)"),
            Self::CouncilMemberTerm => Citation::constitution("71(1)"),
            Self::CouncilRenewal => Citation::constitution("71(3)"),
            Self::AccountsCommitteeTerm => Citation::constitution("57(1)"),
            Self::ProcuratorGeneralTerm => Citation::constitution("83(3)"),
            Self::Delegation => Citation::constitution("53(4)"),
            Self::SecondDismissalAppeal => Citation::constitution("57(6)"),
            Self::UrgentDraft => Citation::constitution("61(2)"),
            Self::SenateConsideration | Self::LawSubmission => Citation::constitution("61(4)"),
            Self::PresidentSigning => Citation::constitution("44(2)"),
            Self::ConfidenceVote => Citation::constitution("61(7)"),
            Self::Dissolution => Citation::constitution("63(2)"),
            Self::GovernmentStructure => Citation::constitution("65(2)"),
            Self::GovernmentProgram | Self::SecondGovernmentProgram => Citation::constitution("67(2)"),
            Self::GovernmentResignation => Citation::constitution("70(4)"),
            Self::CouncilDecision | Self::UrgentCouncilDecision => Citation::constitution("73(3)"),
            Self::MaslikhatTerm => Citation::constitution("86(2)"),
            Self::StationCount => Citation::elections("43(1)"),
            Self::SummarySheet => Citation::elections("43(8-2)"),
            Self::PresidentPublication
            | Self::ParliamentPublication
            | Self::MaslikhatPublication
            | Self::LocalPublication => Citation::elections("44(4)"),
            Self::PresidentProtocol => Citation::elections("62"),
            Self::PresidentRepeatVoting => Citation::elections("63"),
            Self::PresidentRepeatElection => Citation::elections("64"),
            Self::PresidentResult => Citation::elections("65"),
            Self::CouncilAppeal => Citation::elections("68"),
            Self::SenateCall => Citation::elections("69"),
            Self::SenateProtocol => Citation::elections("78"),
            Self::SenateRepeatVoting => Citation::elections("79"),
            Self::SenateRepeatElection => Citation::elections("80"),
            Self::SenateResult => Citation::elections("81"),
            Self::MajilisCall => Citation::elections("85"),
            Self::MajilisProtocol => Citation::elections("94"),
            Self::MajilisRepeatVoting => Citation::elections("95"),
            Self::MajilisRepeatElection => Citation::elections("96"),
            Self::MajilisResult => Citation::elections("97"),
            Self::ByElection => Citation::elections("99"),
            Self::Referendum => Citation::referendum("19"),
            Self::ReferendumResult => Citation::referendum("33"),
        }
    }

    /// Returns the timing rule.
    pub(crate) fn rule(self) -> Rule {
        match self {
            Self::PresidentTerm
            | Self::PresidentElection
            | Self::PresidentOath
            | Self::MajilisTerm
            | Self::SenateTerm
            | Self::MajilisElection
            | Self::SenateElection
            | Self::RegularSession
            | Self::ConfidenceVote
            | Self::Dissolution
            | Self::PresidentSigning
            | Self::UrgentCouncilDecision
            | Self::MaslikhatTerm
            | Self::StationCount
            | Self::SenateCall
            | Self::MajilisCall
            | Self::ByElection
            | Self::Referendum => Rule::Own,
            Self::SuccessorOath => Rule::Within(Fact::PowersTaken, Length::Months(1)),
            Self::TransitionalCall => Rule::Within(Fact::TermReduced, Length::Months(1)),
            Self::TransitionalOath => Rule::Within(Fact::ResultsPublished, Length::Months(1)),
            Self::TreasonDecision => Rule::Within(Fact::Accusation, Length::Months(2)),
            Self::ExtraordinaryElection => Rule::Within(Fact::PowersTerminated, Length::Months(2)),
            Self::FirstSession => Rule::Within(Fact::ResultsPublished, Length::Days(30)),
            Self::ReturnedLawVote => Rule::Within(Fact::ObjectionsPresented, Length::SessionMonths(1)),
            Self::OverriddenLawSigning => Rule::Within(Fact::OverrideVoted, Length::Days(7)),
            Self::CouncilMemberTerm => Rule::Within(Fact::TookOffice, Length::Years(6)),
            Self::CouncilRenewal => Rule::Within(Fact::CouncilRenewed, Length::Years(3)),
            Self::AccountsCommitteeTerm | Self::ProcuratorGeneralTerm => {
                Rule::Within(Fact::TookOffice, Length::Years(5))
            }
            Self::Delegation => Rule::Within(Fact::DelegationBegan, Length::Years(1)),
            Self::SecondDismissalAppeal => Rule::AfterMonths(Fact::DismissalAppealed, 6),
            Self::UrgentDraft => Rule::Within(Fact::UrgentDraftSubmitted, Length::Months(1)),
            Self::SenateConsideration => Rule::Within(Fact::DraftInSenate, Length::Days(60)),
            Self::LawSubmission => Rule::Within(Fact::LawApproved, Length::Days(10)),
            Self::GovernmentStructure => Rule::Within(Fact::PrimeMinisterAppointed, Length::Days(10)),
            Self::GovernmentProgram => Rule::Within(Fact::PrimeMinisterAppointed, Length::Months(1)),
            Self::SecondGovernmentProgram => Rule::Within(Fact::ProgramRejected, Length::Months(2)),
            Self::GovernmentResignation => Rule::Within(Fact::ResignationOffered, Length::Days(10)),
            Self::CouncilDecision => Rule::Within(Fact::CouncilAppeal, Length::Months(1)),
            Self::SummarySheet => Rule::Within(Fact::VotingDay, Length::Days(5)),
            Self::PresidentPublication | Self::ParliamentPublication => Rule::Within(Fact::VotingDay, Length::Days(10)),
            Self::MaslikhatPublication
            | Self::PresidentResult
            | Self::SenateResult
            | Self::MajilisResult
            | Self::ReferendumResult => Rule::Within(Fact::VotingDay, Length::Days(7)),
            Self::LocalPublication => Rule::Within(Fact::VotingDay, Length::Days(4)),
            Self::PresidentProtocol | Self::SenateProtocol | Self::MajilisProtocol => {
                Rule::Within(Fact::VotingDay, Length::Days(2))
            }
            Self::PresidentRepeatVoting
            | Self::PresidentRepeatElection
            | Self::SenateRepeatElection
            | Self::MajilisRepeatVoting
            | Self::MajilisRepeatElection => Rule::Within(Fact::VotingDay, Length::Months(2)),
            Self::CouncilAppeal => Rule::Within(Fact::ResultEstablished, Length::Days(10)),
            Self::SenateRepeatVoting => Rule::Within(Fact::VotingDay, Length::Days(0)),
        }
    }

    /// Returns the rule of a later implemented wording, if it governs an election on `voting_day`.
    pub(crate) fn later_rule(self, voting_day: Date) -> Option<Rule> {
        let length = match self {
            Self::MajilisRepeatVoting => Length::Months(1),
            Self::MajilisResult => Length::Days(10),
            _ => return None,
        };
        (voting_day >= ELECTIONS_2023).then_some(Rule::Within(Fact::VotingDay, length))
    }

    /// Returns `true` if the provision ended with the Constitution of 1995 by `day`. Art. 96 of the Law on Elections
    /// continues for the Kurultai.
    pub(crate) fn has_ended_by(self, day: Date) -> bool {
        day >= NEW_CONSTITUTION && self != Self::MajilisRepeatElection
    }

    /// Returns whether the lawful period starts with the event itself, so that its first day need not be shown.
    pub fn begins_with_its_event(self) -> bool {
        matches!(self.rule(), Rule::Within(..)) || matches!(self, Self::UrgentCouncilDecision | Self::PresidentSigning)
    }

    /// Returns whether the law on the queried day governs, rather than the law on the day of an earlier event.
    pub(crate) fn is_judged_on_the_day(self) -> bool {
        matches!(self, Self::Dissolution | Self::ByElection)
    }

    /// Returns the first day on which the implemented wording was in force, and the first day on which it was not.
    pub(crate) fn wording(self) -> (Date, Date) {
        let held_until = match self {
            Self::PresidentElection => FIRST_EXTRAORDINARY_ELECTIONS,
            Self::Dissolution
            | Self::ExtraordinaryElection
            | Self::FirstSession
            | Self::SuccessorOath
            | Self::PresidentOath
            | Self::PresidentTerm
            | Self::MajilisTerm
            | Self::SenateTerm
            | Self::MaslikhatTerm => NEW_CONSTITUTION,
            _ => AMENDMENTS_2007,
        };
        match self.citation().act {
            // This term is the same in every wording since 2004.
            Act::Elections if self == Self::MajilisRepeatElection => (ELECTIONS_2004.0, Date::MAX),
            Act::Elections => ELECTIONS_2004,
            Act::Referendum => REFERENDUM,
            _ => (AMENDMENTS_1998, held_until),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matter_maps_to_its_office() {
        assert_eq!(Matter::SenateRepeatVoting.office(), Some(Office::Senate));
        assert_eq!(Matter::PresidentPublication.office(), Some(Office::President));
        assert_eq!(Matter::SuccessorOath.office(), Some(Office::President));
        assert_eq!(Matter::ByElection.office(), Some(Office::Majilis));
        assert_eq!(Matter::MaslikhatTerm.office(), Some(Office::Maslikhat));
        assert_eq!(Matter::SenateConsideration.office(), None);
        assert_eq!(Matter::StationCount.office(), None);
    }

    #[test]
    fn matter_names_are_unique() {
        for matter in Matter::ALL {
            assert_eq!(Matter::from_name(matter.name()), Some(matter));
        }
        assert_eq!(Matter::from_name("no-such-matter"), None);
    }
}
