//! The constitutional consequences of votes.

use super::chamber::VoteOutcome;
use super::motion::Motion;
use saylau_tally::law::Citation;
use saylau_tally::outcome::Step;

impl Motion {
    /// Returns the consequence of an outcome, using the procedures' message keys, or `None` if there is nothing to add.
    pub fn consequence(self, outcome: VoteOutcome) -> Option<Step> {
        let (key, article) = match (self, outcome) {
            (Self::ConfidenceOnDraft, VoteOutcome::NotAdopted) => ("draft-deemed-adopted", "61(7)"),
            (Self::ConfidenceOnDraft | Self::NoConfidence | Self::ProgramSecondRejection, VoteOutcome::Adopted) => {
                ("government-must-resign", "70(3)")
            }
            (Self::ProgramRejection, VoteOutcome::Adopted) => ("new-program", "67(2)"),
            (Self::ProgramSecondRejection, VoteOutcome::NotAdopted) => ("program-approved", "53(6)"),
            (Self::ObjectionsOverride, VoteOutcome::Adopted) => ("must-sign", "53(3)"),
            (Self::ObjectionsOverride, VoteOutcome::NotAdopted) => ("objections-stand", "53(3)"),
            (Self::ReferendumRefusalOverride, VoteOutcome::Adopted) => ("signs-or-referendum", "91(1)"),
            (Self::TreasonAccusation | Self::PresidentDischarge, VoteOutcome::NotAdopted) => {
                ("initiators-lose-powers", "47(2)")
            }
            (Self::PresidentDischarge | Self::PresidentRelease, VoteOutcome::Adopted) => ("powers-pass-on", "48(1)"),
            (Self::MinisterDischargeAgain, VoteOutcome::Adopted) => ("must-release", "57(6)"),
            (Self::SenateSecondRejection, VoteOutcome::Adopted) => ("not-again-this-session", "61(4)"),
            (Self::CouncilObjectionsOverride, VoteOutcome::Adopted) => ("resolution-final", "74(3)"),
            (Self::CouncilObjectionsOverride, VoteOutcome::NotAdopted) => ("resolution-void", "73(4)"),
            (Self::AkimNoConfidence, VoteOutcome::Adopted) => ("akims-release-asked", "87(5)"),
            (Self::MajilisApproval | Self::MajilisSecondApproval, VoteOutcome::Adopted) => ("to-senate", "61(4)"),
            (Self::SenateRejection, VoteOutcome::Adopted) => ("returned-to-majilis", "61(4)"),
            (Self::SenateAmendments, VoteOutcome::Adopted) => ("amendments-to-majilis", "61(5)"),
            (Self::MajilisObjection, VoteOutcome::Adopted) => ("conciliation", "61(5)"),
            (
                Self::Law
                | Self::SenateApproval
                | Self::SenateSecondApproval
                | Self::MajilisAgreement
                | Self::ConstitutionalLaw,
                VoteOutcome::Adopted,
            ) => ("to-president", "61(4)"),
            (Self::ConstitutionAmendment, VoteOutcome::Adopted) => ("in-force-after-signature", "62(2)"),
            (Self::TreatyRatification, VoteOutcome::Adopted) => ("president-ratifies", "44(11)"),
            (Self::PrimeMinisterConsent, VoteOutcome::Adopted) => ("president-appoints", "44(3)"),
            (Self::NationalBankConsent, VoteOutcome::Adopted) => ("president-appoints", "44(4)"),
            (Self::SenateConsent, VoteOutcome::Adopted) => ("president-appoints", "44(5)"),
            (Self::MinisterDischarge, VoteOutcome::Adopted) => ("president-decides", "57(6)"),
            (Self::TreasonAccusation, VoteOutcome::Adopted) => ("senate-investigates", "47(2)"),
            (Self::InvestigationResults, VoteOutcome::Adopted) => ("to-joint-session", "47(2)"),
            (Self::ExtraordinarySession, VoteOutcome::Adopted) => ("president-may-call", "59(4)"),
            (Self::CouncilAppeal, VoteOutcome::Adopted) => ("council-decides", "73(3)"),
            (Self::PresidentTermReduction, VoteOutcome::Adopted) => ("majilis-orders-election", "94(1)"),
            _ => return None,
        };
        Some(Step::new(Citation::constitution(article), &format!("effect-{key}")))
    }
}
