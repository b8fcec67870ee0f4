//! The constitutional consequences of votes.

use super::chamber::VoteOutcome;
use super::motion::Motion;
use saylau_tally::law::Citation;
use saylau_tally::outcome::Step;

impl Motion {
    /// Returns the consequence of an outcome, using the procedures' message keys, or `None` if there is nothing to add.
    pub fn consequence(self, outcome: VoteOutcome) -> Option<Step> {
        let (key, article) = match outcome {
            VoteOutcome::Adopted => match self {
                Self::ConfidenceOnDraft | Self::NoConfidence | Self::ProgramSecondRejection => {
                    ("government-must-resign", "70(3)")
                }
                Self::ProgramRejection => ("new-program", "67(2)"),
                Self::ObjectionsOverride => ("must-sign", "53(3)"),
                Self::ReferendumRefusalOverride => ("signs-or-referendum", "91(1)"),
                Self::PresidentDischarge | Self::PresidentRelease => ("powers-pass-on", "48(1)"),
                Self::MinisterDischargeAgain => ("must-release", "57(6)"),
                Self::SenateSecondRejection => ("not-again-this-session", "61(4)"),
                Self::CouncilObjectionsOverride => ("resolution-final", "74(3)"),
                Self::AkimNoConfidence => ("akims-release-asked", "87(5)"),
                Self::MajilisApproval | Self::MajilisSecondApproval => ("to-senate", "61(4)"),
                Self::SenateRejection => ("returned-to-majilis", "61(4)"),
                Self::SenateAmendments => ("amendments-to-majilis", "61(5)"),
                Self::MajilisObjection => ("conciliation", "61(5)"),
                Self::Law
                | Self::SenateApproval
                | Self::SenateSecondApproval
                | Self::MajilisAgreement
                | Self::ConstitutionalLaw => ("to-president", "61(4)"),
                Self::ConstitutionAmendment => ("in-force-after-signature", "62(2)"),
                Self::TreatyRatification => ("president-ratifies", "44(11)"),
                Self::PrimeMinisterConsent => ("president-appoints", "44(3)"),
                Self::NationalBankConsent => ("president-appoints", "44(4)"),
                Self::SenateConsent => ("president-appoints", "44(5)"),
                Self::MinisterDischarge => ("president-decides", "57(6)"),
                Self::TreasonAccusation => ("senate-investigates", "47(2)"),
                Self::InvestigationResults => ("to-joint-session", "47(2)"),
                Self::ExtraordinarySession => ("president-may-call", "59(4)"),
                Self::CouncilAppeal => ("council-decides", "73(3)"),
                Self::PresidentTermReduction => ("majilis-orders-election", "94(1)"),
                _ => return None,
            },
            VoteOutcome::NotAdopted => match self {
                Self::ConfidenceOnDraft => ("draft-deemed-adopted", "61(7)"),
                Self::ProgramSecondRejection => ("program-approved", "53(6)"),
                Self::ObjectionsOverride => ("objections-stand", "53(3)"),
                Self::TreasonAccusation | Self::PresidentDischarge => ("initiators-lose-powers", "47(2)"),
                Self::CouncilObjectionsOverride => ("resolution-void", "73(4)"),
                _ => return None,
            },
            _ => return None,
        };
        Some(Citation::constitution(article).step(format!("effect-{key}")))
    }
}
