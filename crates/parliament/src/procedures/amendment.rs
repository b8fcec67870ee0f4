//! Amendments of the Constitution: by a referendum, or by the Parliament to which the President passes the draft.
//!
//! The President decides on his own initiative or at the proposal of the Parliament or the Government (Art. 91(1)). The
//! Parliament adopts by three quarters in two readings (Art. 62(3), 62(6)); four fifths overcome the President's refusal of the
//! Parliament's own proposal (Art. 91(1)).

use super::bill::APPEAL;
use super::procedure::{Deadline, Edge, Effect, Procedure};
use crate::named::named;
use crate::term::Term;
use crate::votes::condition::{Condition, Fact, Proposer};
use crate::votes::motion::Motion;

/// The procedure for amending the Constitution.
#[derive(Clone, Copy, Debug)]
pub struct Amendment;

named! {
    /// The states of a draft amendment.
    pub enum AmendmentState {
        /// Not yet proposed.
        Drafted = "drafted",
        /// Proposed to the President by the Parliament.
        ProposedByParliament = "proposed-by-parliament",
        /// Proposed to the President by the Government.
        ProposedByGovernment = "proposed-by-government",
        /// The President's own initiative.
        PresidentsInitiative = "presidents-initiative",
        /// Passed to the Parliament, before the first reading.
        BeforeReadings = "before-readings",
        /// In the Parliament after the first reading.
        ReadOnce = "read-once",
        /// Adopted by the Parliament by three quarters, not signed yet.
        AdoptedByParliament = "adopted-by-parliament",
        /// Before the Constitutional Council. The term for signing is suspended.
        AtCouncil = "at-council",
        /// Recognized as not complying with the Constitution; may not be signed.
        Unconstitutional = "unconstitutional",
        /// The President refused the Parliament's proposal.
        RefusedToParliament = "refused-to-parliament",
        /// The President refused the Government's proposal.
        Refused = "refused",
        /// Adopted by the Parliament by four fifths over the refusal.
        AdoptedOverRefusal = "adopted-over-refusal",
        /// A referendum is called.
        ReferendumCalled = "referendum-called",
        /// The amendments are made.
        Amended = "amended",
        /// Not adopted by the Parliament.
        NotAdopted = "not-adopted",
        /// Not adopted by the referendum.
        NotAdoptedByReferendum = "not-adopted-by-referendum",
        /// Too few took part: the referendum is not valid.
        ReferendumNotValid = "referendum-not-valid",
    }
}

named! {
    /// The events of a draft amendment.
    pub enum AmendmentEvent {
        /// The Parliament votes on proposing it.
        ParliamentsProposal = "parliaments-proposal",
        /// The Government proposes it.
        GovernmentsProposal = "governments-proposal",
        /// The President takes it up.
        PresidentsInitiative = "presidents-initiative",
        /// The President decides on a referendum.
        ReferendumDecision = "referendum-decision",
        /// The President passes it to the Parliament.
        Transfer = "transfer",
        /// The President refuses the proposal.
        Refusal = "refusal",
        /// A reading without the final vote.
        Reading = "reading",
        /// The Chambers vote at the second or a later reading.
        AmendmentVote = "amendment-vote",
        /// The Chambers vote on adopting the law over the refusal.
        OverrideVote = "override-vote",
        /// An entitled official appeals to the Constitutional Council before the signature.
        CouncilAppeal = "council-appeal",
        /// One fifth of the deputies appeal to the Constitutional Council.
        DeputiesAppeal = "deputies-appeal",
        /// The Constitutional Council finds the law in compliance with the Constitution.
        Compliance = "compliance",
        /// The Constitutional Council finds the law unconstitutional.
        NonCompliance = "non-compliance",
        /// The President signs.
        Signature = "signature",
        /// The referendum is held.
        Referendum = "referendum",
    }
}

use AmendmentEvent as E;
use AmendmentState as S;

/// Art. 91(2), 48(2).
const INITIATIVE: &[Condition] = &[
    Condition::NotActingPresident,
    Condition::ProposedBy(&[Proposer::President], "91(1)"),
    Condition::Unless(Fact::TouchesUnchangeable, "91(2)"),
];
/// Art. 62(6), 91(2): a law adopted over the refusal is still an amendment, and needs two readings.
const OVER_REFUSAL: &[Condition] = &[Condition::TwoReadings, Condition::Unless(Fact::TouchesUnchangeable, "91(2)")];
/// Art. 91(2).
const CHANGEABLE: &[Condition] = &[Condition::Unless(Fact::TouchesUnchangeable, "91(2)")];

impl Procedure for Amendment {
    type State = AmendmentState;
    type Event = AmendmentEvent;
    const NAME: &'static str = "amendment";
    const START: AmendmentState = S::Drafted;

    const EDGES: &'static [Edge<AmendmentState, AmendmentEvent>] = &[
        Edge::new(S::Drafted, E::PresidentsInitiative, S::PresidentsInitiative, "91(1)").if_all(INITIATIVE),
        Edge::new(S::Drafted, E::ParliamentsProposal, S::ProposedByParliament, "53(10)")
            .voting(Motion::ReferendumInitiative)
            .if_all(CHANGEABLE),
        Edge::new(S::Drafted, E::GovernmentsProposal, S::ProposedByGovernment, "91(1)").if_all(CHANGEABLE),
        Edge::new(S::PresidentsInitiative, E::ReferendumDecision, S::ReferendumCalled, "91(1)"),
        Edge::new(S::PresidentsInitiative, E::Transfer, S::BeforeReadings, "91(1)"),
        Edge::new(S::ProposedByParliament, E::ReferendumDecision, S::ReferendumCalled, "91(1)"),
        Edge::new(S::ProposedByParliament, E::Transfer, S::BeforeReadings, "91(1)"),
        Edge::new(S::ProposedByParliament, E::Refusal, S::RefusedToParliament, "91(1)"),
        Edge::new(S::ProposedByGovernment, E::ReferendumDecision, S::ReferendumCalled, "91(1)"),
        Edge::new(S::ProposedByGovernment, E::Transfer, S::BeforeReadings, "91(1)"),
        Edge::new(S::ProposedByGovernment, E::Refusal, S::Refused, "91(1)"),
        Edge::new(S::BeforeReadings, E::Reading, S::ReadOnce, "62(6)"),
        Edge::new(S::ReadOnce, E::Reading, S::ReadOnce, "62(6)"),
        Edge::new(S::ReadOnce, E::AmendmentVote, S::AdoptedByParliament, "62(3)")
            .voting(Motion::ConstitutionAmendment)
            .otherwise(S::NotAdopted)
            .if_all(CHANGEABLE),
        Edge::new(S::AdoptedByParliament, E::Signature, S::Amended, "62(2)"),
        Edge::new(S::AdoptedByParliament, E::CouncilAppeal, S::AtCouncil, "72(1)").if_all(APPEAL),
        Edge::new(S::AdoptedByParliament, E::DeputiesAppeal, S::AtCouncil, "72(1)").voting(Motion::CouncilAppeal),
        Edge::new(S::AtCouncil, E::Compliance, S::AdoptedByParliament, "73(2)"),
        Edge::new(S::AtCouncil, E::NonCompliance, S::Unconstitutional, "74(1)"),
        Edge::new(S::RefusedToParliament, E::OverrideVote, S::AdoptedOverRefusal, "91(1)")
            .voting(Motion::ReferendumRefusalOverride)
            .otherwise(S::NotAdopted)
            .if_all(OVER_REFUSAL),
        Edge::new(S::AdoptedOverRefusal, E::Signature, S::Amended, "91(1)"),
        Edge::new(S::AdoptedOverRefusal, E::ReferendumDecision, S::ReferendumCalled, "91(1)"),
        Edge::new(S::ReferendumCalled, E::Referendum, S::Amended, "91(1)")
            .referendum(S::ReferendumNotValid)
            .otherwise(S::NotAdoptedByReferendum),
    ];

    /// Art. 91 and 62 set no terms, but the Council has one.
    const DEADLINES: &'static [Deadline<AmendmentState>] = &[Deadline::new(S::AtCouncil, Term::Months(1), "73(3)")];
    const EFFECTS: &'static [Effect<AmendmentState>] = &[
        Effect::new(S::AtCouncil, "signature-suspended", "73(2)"),
        Effect::new(S::Unconstitutional, "may-not-be-signed", "74(1)"),
    ];
}
