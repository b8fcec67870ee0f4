//! The kinds of motion, with their voting bodies, thresholds, bases and preconditions.
//!
//! This table has the Constitution's parliamentary majorities in its wording of 7 October 1998. The base is always the
//! total number of deputies, never those present. At a joint session each Chamber is counted separately.

use jiff::civil::{Date, date};

use super::condition::Condition::{Concluded, ProposedBy, Stated, Unless};
use super::condition::{Condition, Expert, Fact, Proposer};
use super::roll::Body;
use crate::named::named;
use saylau_tally::law::{Act, Citation};
use saylau_tally::share::{Ratio, Threshold};

/// The name of the implemented wording.
pub const EDITION: &str = "1998";
/// The first day of the implemented wording.
pub const IN_FORCE_FROM: Date = date(1998, 10, 7);
/// The last day of that wording: the one of 21 May 2007 gave most votes on the Government to the Majilis alone.
pub const IN_FORCE_UNTIL: Date = date(2007, 5, 20);

named! {
    /// The kind of a motion.
    pub enum Motion {
        /// No motion: whether a sitting may be held at all (Art. 59(5)).
        Sitting = "sitting",
        /// A resolution of a Chamber, or of the Parliament at a joint session (Art. 62(5)).
        Resolution = "resolution",
        /// An ordinary law, both Chambers' votes together (Art. 54(1), 61(4), 62(5)).
        Law = "law",
        /// The Majilis approves a draft (Art. 61(4)).
        MajilisApproval = "majilis-approval",
        /// The Senate approves a draft the Majilis approved (Art. 61(4)).
        SenateApproval = "senate-approval",
        /// The Senate rejects a draft as a whole (Art. 61(4)).
        SenateRejection = "senate-rejection",
        /// The Majilis approves again what the Senate rejected as a whole (Art. 61(4)).
        MajilisSecondApproval = "majilis-second-approval",
        /// The Senate approves at the second discussion (Art. 61(4)).
        SenateSecondApproval = "senate-second-approval",
        /// The Senate rejects at the second discussion (Art. 61(4)).
        SenateSecondRejection = "senate-second-rejection",
        /// The Senate proposes amendments to a draft (Art. 61(5)).
        SenateAmendments = "senate-amendments",
        /// The Majilis agrees to the Senate's amendments (Art. 61(5)).
        MajilisAgreement = "majilis-agreement",
        /// The Majilis objects to the Senate's amendments (Art. 61(5)).
        MajilisObjection = "majilis-objection",
        /// A constitutional law or a change of one (Art. 62(4)).
        ConstitutionalLaw = "constitutional-law",
        /// An amendment of the Constitution by the Parliament (Art. 53(1), 62(3)).
        ConstitutionAmendment = "constitution-amendment",
        /// The initiative of a republican referendum (Art. 53(10)).
        ReferendumInitiative = "referendum-initiative",
        /// The law on amendments that the President refused to put to a referendum (Art. 91(1)).
        ReferendumRefusalOverride = "referendum-refusal-override",
        /// Confirmation of a law the President objected to (Art. 53(3)).
        ObjectionsOverride = "objections-override",
        /// Delegation of legislative powers to the President (Art. 53(4)).
        Delegation = "delegation",
        /// Approval of the republican budget, of a change in it or of a report on it (Art. 53(2)).
        Budget = "budget",
        /// Consent to the appointment of the Prime Minister (Art. 53(5)).
        PrimeMinisterConsent = "prime-minister-consent",
        /// Consent to the appointment of the Chairperson of the National Bank (Art. 53(5)).
        NationalBankConsent = "national-bank-consent",
        /// Approval of the Government's program (Art. 53(6)).
        ProgramApproval = "program-approval",
        /// The first rejection of the Government's program (Art. 53(6)).
        ProgramRejection = "program-rejection",
        /// The second rejection of the program, which is a vote of no confidence (Art. 53(6)).
        ProgramSecondRejection = "program-second-rejection",
        /// No confidence in the Government (Art. 53(7)).
        NoConfidence = "no-confidence",
        /// No confidence, raised by the Prime Minister over a draft that was not adopted (Art. 61(7)).
        ConfidenceOnDraft = "confidence-on-draft",
        /// A decision on war and peace (Art. 53(8)).
        WarAndPeace = "war-and-peace",
        /// The use of the Armed Forces for international obligations (Art. 53(9)).
        ArmedForces = "armed-forces",
        /// Ratification or denunciation of an international treaty (Art. 54(7)).
        TreatyRatification = "treaty-ratification",
        /// Release of the President for lasting incapacity through illness (Art. 47(1)).
        PresidentRelease = "president-release",
        /// Accusation of the President of high treason (Art. 47(2)).
        TreasonAccusation = "treason-accusation",
        /// Transfer of the results of the investigation to the joint session (Art. 47(2)).
        InvestigationResults = "investigation-results",
        /// Discharge of the President (Art. 47(2)).
        PresidentDischarge = "president-discharge",
        /// The first appeal to discharge a member of the Government (Art. 57(6)).
        MinisterDischarge = "minister-discharge",
        /// The appeal made again after the President's refusal (Art. 57(6)).
        MinisterDischargeAgain = "minister-discharge-again",
        /// Election or release of judges of the Supreme Court by the Senate (Art. 55(1)).
        SupremeCourtElection = "supreme-court-election",
        /// Consent of the Senate to the appointment of the Procurator General or the Chairperson of the Committee of National Security
        /// (Art. 55(2)).
        SenateConsent = "senate-consent",
        /// Consent of the Senate to the arrest or prosecution of the Procurator General or a judge of the Supreme Court (Art. 55(3)).
        InviolabilityConsent = "inviolability-consent",
        /// Early end of the powers of a maslikhat by the Senate (Art. 55(4), 86(5)).
        MaslikhatTermination = "maslikhat-termination",
        /// Election or release of members of the Central Election Commission by the Majilis (Art. 56(3)).
        ElectionCommission = "election-commission",
        /// Appointment of a Chamber's three members of the Accounts Committee (Art. 57(1)).
        AccountsCommittee = "accounts-committee",
        /// End of the powers of a deputy by the own Chamber (Art. 52(5), 57(4)).
        MandateTermination = "mandate-termination",
        /// A penalty for a deputy who was absent or let another vote (Art. 52(2)).
        DeputyPenalty = "deputy-penalty",
        /// Formation of a standing committee of a Chamber (Art. 60(1)).
        StandingCommittee = "standing-committee",
        /// Consent of a Chamber to the arrest or prosecution of one of its deputies (Art. 52(4), 57(4)).
        ImmunityConsent = "immunity-consent",
        /// Election of the Chairperson of a Chamber (Art. 58(1)).
        ChairpersonElection = "chairperson-election",
        /// Recall of the Chairperson of a Chamber; votes for are votes for the recall (Art. 58(2)).
        ChairpersonRecall = "chairperson-recall",
        /// The deputies' call for an extraordinary joint session (Art. 59(4)).
        ExtraordinarySession = "extraordinary-session",
        /// The deputies' appeal to the Constitutional Council (Art. 72(1)).
        CouncilAppeal = "council-appeal",
        /// A decision of the Constitutional Council (Art. 71(2)).
        CouncilDecision = "council-decision",
        /// The Constitutional Council overrules the President's objections (Art. 73(4)).
        CouncilObjectionsOverride = "council-objections-override",
        /// No confidence of a maslikhat in the akim (Art. 87(5)).
        AkimNoConfidence = "akim-no-confidence",
        /// Reduction of the President's term of powers, a transitional provision (Art. 94(1)).
        PresidentTermReduction = "president-term-reduction",
    }
}

/// Who votes on a motion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voters {
    /// One body, one of these.
    One(&'static [Body]),
    /// Both Chambers, counted separately.
    EachChamber,
    /// One Chamber, or both counted separately.
    AnyChambers,
    /// The deputies of both Chambers together; they sign and need no quorum.
    Together,
}

/// How a motion is decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MotionRule {
    /// The article that provides for the motion.
    pub article: &'static str,
    /// Who votes.
    pub voters: Voters,
    /// The threshold as a share of the total number, or `None` for a sitting, which needs only its quorum.
    pub bar: Option<Threshold>,
    /// The act that sets the threshold.
    bar_act: Act,
    /// Its article.
    bar_article: &'static str,
    /// The preconditions.
    pub conditions: &'static [Condition],
}

/// More than one half of the total number.
const MAJORITY: Threshold = Threshold::MAJORITY;
/// Two thirds of the total number. Whether the text says "two thirds" or "not less than two thirds", two thirds suffice.
const TWO_THIRDS: Threshold = Threshold::NotLessThan(Ratio::TWO_THIRDS);
const THREE_QUARTERS: Threshold = Threshold::NotLessThan(Ratio::THREE_QUARTERS);
const FOUR_FIFTHS: Threshold = Threshold::NotLessThan(Ratio::FOUR_FIFTHS);
const ONE_THIRD: Threshold = Threshold::NotLessThan(Ratio::ONE_THIRD);
const ONE_FIFTH: Threshold = Threshold::NotLessThan(Ratio::ONE_FIFTH);

/// Not less than two thirds of the total number are present at a sitting of a Chamber (Art. 59(5)) and of the Constitutional Council.
pub const QUORUM: Threshold = TWO_THIRDS;

/// Returns the provision that sets a body's quorum, or `None` if no implemented law does.
pub fn quorum_at(body: Body) -> Option<Citation> {
    match body {
        Body::Senate | Body::Majilis => Some(Citation::constitution("59(5)")),
        // Law on the Constitutional Council, Art. 7: two thirds of its composition.
        Body::ConstitutionalCouncil => Some(Citation::council("7")),
        Body::Parliament | Body::Maslikhat => None,
    }
}

const SENATE: Voters = Voters::One(&[Body::Senate]);
const MAJILIS: Voters = Voters::One(&[Body::Majilis]);
const A_CHAMBER: Voters = Voters::One(&[Body::Senate, Body::Majilis]);
const COUNCIL: Voters = Voters::One(&[Body::ConstitutionalCouncil]);
const MASLIKHAT: Voters = Voters::One(&[Body::Maslikhat]);

/// Persons whom a Chamber elects or agrees to are proposed by the President.
const PRESIDENT: &[Proposer] = &[Proposer::President];

/// Creates a rule for both Chambers, counted separately.
const fn each(article: &'static str, bar: Threshold) -> MotionRule {
    MotionRule::new(article, Voters::EachChamber, bar)
}

/// Creates a rule that needs the ordinary majority of Art. 62(5).
const fn ordinary(article: &'static str, voters: Voters) -> MotionRule {
    MotionRule::new(article, voters, MAJORITY).bar_in("62(5)")
}

impl MotionRule {
    const fn new(article: &'static str, voters: Voters, bar: Threshold) -> Self {
        Self { article, voters, bar: Some(bar), bar_act: Act::Constitution, bar_article: article, conditions: &[] }
    }

    /// Cites a different article for the threshold.
    const fn bar_in(self, bar_article: &'static str) -> Self {
        Self { bar_article, ..self }
    }

    /// Cites the Law on the Constitutional Council, which defines the base of the Constitution's majority.
    const fn bar_in_law_on_council(self, bar_article: &'static str) -> Self {
        Self { bar_act: Act::ConstitutionalCouncil, bar_article, ..self }
    }

    /// Returns the provision that sets the threshold.
    pub fn bar_at(&self) -> Citation {
        Citation { act: self.bar_act, article: self.bar_article.into() }
    }

    const fn if_all(self, conditions: &'static [Condition]) -> Self {
        Self { conditions, ..self }
    }
}

/// Art. 61(4), 61(6): the impediments to considering a draft.
const NEW_DRAFT: &[Condition] = &[Unless(Fact::RejectedTwice, "61(4)"), Condition::GovernmentResolution];
/// Art. 61(4): the Senate considers what the Majilis approved.
const FROM_MAJILIS: &[Condition] = &[Stated(Fact::MajilisApproved, "61(4)")];
/// Art. 61(4): the Senate discusses a second time what the Majilis approved again.
const AGAIN: &[Condition] = &[Stated(Fact::MajilisApprovedAgain, "61(4)")];
/// Art. 61(5): the Majilis answers the Senate's amendments.
const AMENDED: &[Condition] = &[Stated(Fact::SenateAmended, "61(5)")];
/// Art. 91(2): what no amendment may change.
const UNCHANGEABLE: Condition = Unless(Fact::TouchesUnchangeable, "91(2)");
/// Art. 53(1): amendments by the Parliament, at the President's proposal, in two readings.
const AMENDMENT: &[Condition] =
    &[Condition::NotActingPresident, ProposedBy(&[Proposer::President], "53(1)"), Condition::TwoReadings, UNCHANGEABLE];
/// Art. 91(1), 62(6): the President refused to put the Parliament's amendments to a referendum; they are amendments all the same.
const REFUSED: &[Condition] = &[Stated(Fact::PresidentRefused, "91(1)"), Condition::TwoReadings, UNCHANGEABLE];
/// Art. 57(4), 52(4): at the proposal of the Procurator General; without consent where the deputy was caught at the scene.
const IMMUNITY: &[Condition] =
    &[ProposedBy(&[Proposer::ProcuratorGeneral], "57(4)"), Unless(Fact::CaughtAtTheScene, "52(4)")];
/// Art. 55(3), 79(2), 83(3): without consent where the person was caught at the scene.
const INVIOLABILITY: &[Condition] = &[Unless(Fact::CaughtAtTheScene, "83(3)")];
/// Art. 73(2), 74(1): what the Constitutional Council considers, or found not in compliance, is not ratified.
const TREATY: &[Condition] = &[Unless(Fact::BarredByCouncil, "73(2)")];
/// Art. 53(4): the President's initiative, one year at most.
const DELEGATION: &[Condition] = &[ProposedBy(&[Proposer::President], "53(4)"), Condition::DelegatedForAYear];
/// Art. 61(7): the Prime Minister's question over the Government's draft, 48 hours, twice a year.
const CONFIDENCE: &[Condition] = &[
    ProposedBy(&[Proposer::PrimeMinister], "61(7)"),
    Stated(Fact::GovernmentDraftNotAdopted, "61(7)"),
    Condition::FortyEightHoursFromCall,
    Condition::TwiceAYear,
];
/// Art. 57(6): the President refused the first appeal, and six months are over.
const APPEAL_AGAIN: &[Condition] = &[Stated(Fact::PresidentRefused, "57(6)"), Condition::SixMonthsFromFirstAppeal];
/// Art. 47(1): the commission, its conclusion and that of the Constitutional Council.
const RELEASE: &[Condition] = &[
    Condition::EqualCommission,
    Concluded(Expert::MedicalCommission, "47(1)"),
    Concluded(Expert::ConstitutionalCouncil, "47(1)"),
];
/// Art. 47(2)-(3): a third of the Majilis, and no dissolution under consideration.
const ACCUSATION: &[Condition] = &[Condition::ThirdOfMajilis, Unless(Fact::DissolutionConsidered, "47(3)")];
/// Art. 47(2): the Senate's results, two conclusions, two months.
const DISCHARGE: &[Condition] = &[
    Stated(Fact::ResultsTransferred, "47(2)"),
    Concluded(Expert::SupremeCourt, "47(2)"),
    Concluded(Expert::ConstitutionalCouncil, "47(2)"),
    Condition::TwoMonthsFromAccusation,
];
/// Art. 58(1): by secret ballot, nominated as the Chamber requires, in perfect command of the state language.
const ELECTION: &[Condition] =
    &[Condition::Secret, Condition::ChairpersonNominated, Unless(Fact::LacksStateLanguage, "58(1)")];

impl Motion {
    /// Returns the motion's voting bodies, threshold and preconditions.
    pub const fn rule(self) -> MotionRule {
        match self {
            Self::Sitting => MotionRule { bar: None, ..MotionRule::new("59(5)", Voters::AnyChambers, QUORUM) },
            Self::Resolution => MotionRule::new("62(5)", Voters::AnyChambers, MAJORITY),
            Self::Law => ordinary("61(4)", Voters::EachChamber).if_all(NEW_DRAFT),
            Self::MajilisApproval => MotionRule::new("61(4)", MAJILIS, MAJORITY).if_all(NEW_DRAFT),
            Self::SenateApproval | Self::SenateRejection => {
                MotionRule::new("61(4)", SENATE, MAJORITY).if_all(FROM_MAJILIS)
            }
            Self::MajilisSecondApproval => {
                MotionRule::new("61(4)", MAJILIS, TWO_THIRDS).if_all(&[Stated(Fact::SenateRejected, "61(4)")])
            }
            Self::SenateSecondApproval | Self::SenateSecondRejection => {
                MotionRule::new("61(4)", SENATE, MAJORITY).if_all(AGAIN)
            }
            Self::SenateAmendments => MotionRule::new("61(5)", SENATE, MAJORITY).if_all(FROM_MAJILIS),
            Self::MajilisAgreement | Self::MajilisObjection => {
                MotionRule::new("61(5)", MAJILIS, MAJORITY).if_all(AMENDED)
            }
            Self::ConstitutionalLaw => each("62(4)", TWO_THIRDS).if_all(&[Condition::TwoReadings]),
            Self::ConstitutionAmendment => each("53(1)", THREE_QUARTERS).bar_in("62(3)").if_all(AMENDMENT),
            Self::ReferendumInitiative => ordinary("53(10)", Voters::EachChamber),
            Self::ReferendumRefusalOverride => each("91(1)", FOUR_FIFTHS).if_all(REFUSED),
            Self::ObjectionsOverride => each("53(3)", TWO_THIRDS).if_all(&[Condition::MonthFromObjections]),
            Self::Delegation => each("53(4)", TWO_THIRDS).if_all(DELEGATION),
            Self::Budget => ordinary("53(2)", Voters::EachChamber),
            Self::PrimeMinisterConsent | Self::NationalBankConsent => ordinary("53(5)", Voters::EachChamber),
            Self::ProgramApproval | Self::ProgramRejection => ordinary("53(6)", Voters::EachChamber),
            Self::ProgramSecondRejection => each("53(6)", TWO_THIRDS).if_all(&[Stated(Fact::ProgramRejected, "53(6)")]),
            Self::NoConfidence => each("53(7)", TWO_THIRDS).if_all(&[Condition::FifthOfParliament]),
            Self::ConfidenceOnDraft => each("61(7)", TWO_THIRDS).bar_in("53(7)").if_all(CONFIDENCE),
            Self::WarAndPeace => ordinary("53(8)", Voters::EachChamber),
            Self::ArmedForces => ordinary("53(9)", Voters::EachChamber).if_all(&[ProposedBy(PRESIDENT, "53(9)")]),
            Self::TreatyRatification => ordinary("54(7)", Voters::EachChamber).if_all(TREATY),
            Self::PresidentRelease => each("47(1)", THREE_QUARTERS).if_all(RELEASE),
            Self::TreasonAccusation => MotionRule::new("47(2)", MAJILIS, MAJORITY).if_all(ACCUSATION),
            Self::InvestigationResults => MotionRule::new("47(2)", SENATE, MAJORITY),
            Self::PresidentDischarge => each("47(2)", THREE_QUARTERS).if_all(DISCHARGE),
            Self::MinisterDischarge => {
                MotionRule::new("57(6)", A_CHAMBER, TWO_THIRDS).if_all(&[Condition::ThirdOfChamber])
            }
            Self::MinisterDischargeAgain => MotionRule::new("57(6)", A_CHAMBER, TWO_THIRDS).if_all(APPEAL_AGAIN),
            Self::SupremeCourtElection => ordinary("55(1)", SENATE).if_all(&[ProposedBy(PRESIDENT, "55(1)")]),
            Self::SenateConsent => ordinary("55(2)", SENATE).if_all(&[ProposedBy(PRESIDENT, "55(2)")]),
            Self::InviolabilityConsent => ordinary("55(3)", SENATE).if_all(INVIOLABILITY),
            Self::MaslikhatTermination => ordinary("55(4)", SENATE).if_all(&[Stated(Fact::GroundOfLaw, "86(5)")]),
            Self::ElectionCommission => ordinary("56(3)", MAJILIS).if_all(&[ProposedBy(PRESIDENT, "56(3)")]),
            Self::AccountsCommittee => ordinary("57(1)", A_CHAMBER),
            Self::MandateTermination => ordinary("57(4)", A_CHAMBER).if_all(&[Stated(Fact::GroundOfLaw, "52(5)")]),
            Self::DeputyPenalty => ordinary("52(2)", A_CHAMBER).if_all(&[Condition::AbsentMoreThanThrice]),
            Self::StandingCommittee => ordinary("60(1)", A_CHAMBER).if_all(&[Condition::SevenCommittees]),
            Self::ImmunityConsent => ordinary("57(4)", A_CHAMBER).if_all(IMMUNITY),
            Self::ChairpersonElection => MotionRule::new("58(1)", A_CHAMBER, MAJORITY).if_all(ELECTION),
            Self::ChairpersonRecall => MotionRule::new("58(2)", A_CHAMBER, MAJORITY),
            Self::ExtraordinarySession => MotionRule::new("59(4)", Voters::Together, ONE_THIRD),
            Self::CouncilAppeal => MotionRule::new("72(1)", Voters::Together, ONE_FIFTH),
            Self::CouncilDecision => MotionRule::new("71(2)", COUNCIL, MAJORITY).bar_in_law_on_council("33(2)"),
            Self::CouncilObjectionsOverride => MotionRule::new("73(4)", COUNCIL, TWO_THIRDS),
            Self::AkimNoConfidence => MotionRule::new("87(5)", MASLIKHAT, TWO_THIRDS),
            Self::PresidentTermReduction => each("94(1)", MAJORITY).if_all(&[Stated(Fact::PresidentConsents, "94(1)")]),
        }
    }

    /// Returns whether the ballot is secret, so that a list of names is not accepted (Art. 58(1)).
    pub fn is_secret(self) -> bool {
        self.rule().conditions.contains(&Condition::Secret)
    }
}
