//! Tests every motion at its threshold, one below it, without a quorum and without its preconditions.
//!
//! With 39 senators and 77 Majilis deputies, the quorum and two thirds are 26 and 52, a majority is 20 and 39, three
//! quarters are 30 and 58, and four fifths are 32 and 62. A fifth and a third of all 116 are 24 and 39.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::{Date, date};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_parliament::term::When;
use saylau_parliament::votes::chamber::{self, Decision, Margin, VoteError, VoteOutcome};
use saylau_parliament::votes::condition::{Commission, Expert, Facts, Proposer};
use saylau_parliament::votes::motion::Motion;
use saylau_parliament::votes::roll::{Answers, Body, BodyCount, Choice, TotalNumber};
use saylau_tally::law::Citation;
use saylau_tally::outcome::Value;

const SENATORS: u64 = 39;
const DEPUTIES: u64 = 77;

/// The bodies that vote on a motion, and the votes required in each.
#[derive(Clone, Copy, Debug)]
enum Needs {
    Senate(u64),
    Majilis(u64),
    /// One Chamber alone: the numbers of the Senate and of the Majilis.
    Either(u64, u64),
    Each(u64, u64),
    Signatures(u64),
    Council(u64),
    /// A maslikhat of 30.
    Maslikhat(u64),
}

/// The articles' own majorities, worked out by hand for 39, 77, 116, 7 and 30 members.
const LAW: &[(Motion, Needs)] = &[
    (Motion::Law, Needs::Each(20, 39)),
    (Motion::MajilisApproval, Needs::Majilis(39)),
    (Motion::SenateApproval, Needs::Senate(20)),
    (Motion::SenateRejection, Needs::Senate(20)),
    (Motion::MajilisSecondApproval, Needs::Majilis(52)),
    (Motion::SenateSecondApproval, Needs::Senate(20)),
    (Motion::SenateSecondRejection, Needs::Senate(20)),
    (Motion::SenateAmendments, Needs::Senate(20)),
    (Motion::MajilisAgreement, Needs::Majilis(39)),
    (Motion::MajilisObjection, Needs::Majilis(39)),
    (Motion::Resolution, Needs::Either(20, 39)),
    (Motion::ConstitutionalLaw, Needs::Each(26, 52)),
    (Motion::ConstitutionAmendment, Needs::Each(30, 58)),
    (Motion::ReferendumInitiative, Needs::Each(20, 39)),
    (Motion::ReferendumRefusalOverride, Needs::Each(32, 62)),
    (Motion::ObjectionsOverride, Needs::Each(26, 52)),
    (Motion::Delegation, Needs::Each(26, 52)),
    (Motion::Budget, Needs::Each(20, 39)),
    (Motion::PrimeMinisterConsent, Needs::Each(20, 39)),
    (Motion::NationalBankConsent, Needs::Each(20, 39)),
    (Motion::ProgramApproval, Needs::Each(20, 39)),
    (Motion::ProgramRejection, Needs::Each(20, 39)),
    (Motion::ProgramSecondRejection, Needs::Each(26, 52)),
    (Motion::NoConfidence, Needs::Each(26, 52)),
    (Motion::ConfidenceOnDraft, Needs::Each(26, 52)),
    (Motion::WarAndPeace, Needs::Each(20, 39)),
    (Motion::ArmedForces, Needs::Each(20, 39)),
    (Motion::TreatyRatification, Needs::Each(20, 39)),
    (Motion::PresidentRelease, Needs::Each(30, 58)),
    (Motion::TreasonAccusation, Needs::Majilis(39)),
    (Motion::InvestigationResults, Needs::Senate(20)),
    (Motion::PresidentDischarge, Needs::Each(30, 58)),
    (Motion::MinisterDischarge, Needs::Either(26, 52)),
    (Motion::MinisterDischargeAgain, Needs::Either(26, 52)),
    (Motion::SupremeCourtElection, Needs::Senate(20)),
    (Motion::SenateConsent, Needs::Senate(20)),
    (Motion::InviolabilityConsent, Needs::Senate(20)),
    (Motion::MaslikhatTermination, Needs::Senate(20)),
    (Motion::ElectionCommission, Needs::Majilis(39)),
    (Motion::AccountsCommittee, Needs::Either(20, 39)),
    (Motion::MandateTermination, Needs::Either(20, 39)),
    (Motion::DeputyPenalty, Needs::Either(20, 39)),
    (Motion::StandingCommittee, Needs::Either(20, 39)),
    (Motion::ImmunityConsent, Needs::Either(20, 39)),
    (Motion::ChairpersonElection, Needs::Either(20, 39)),
    (Motion::ChairpersonRecall, Needs::Either(20, 39)),
    (Motion::ExtraordinarySession, Needs::Signatures(39)),
    (Motion::CouncilAppeal, Needs::Signatures(24)),
    (Motion::CouncilDecision, Needs::Council(4)),
    (Motion::CouncilObjectionsOverride, Needs::Council(5)),
    (Motion::AkimNoConfidence, Needs::Maslikhat(20)),
    (Motion::PresidentTermReduction, Needs::Each(20, 39)),
];

fn day_of_vote() -> When {
    When::from(date(2005, 3, 4))
}

/// Returns facts under which every motion is admissible.
fn all_in_order() -> Facts {
    Facts {
        initiators: Some(30),
        readings: Some(2),
        conclusions: Expert::ALL.iter().map(|expert| (*expert, true)).collect(),
        commission: Some(Commission { senate: 3, majilis: 3, physicians: 4 }),
        secret: Some(true),
        president_consents: Some(true),
        president_refused: Some(true),
        objections_presented: Some(date(2005, 2, 10)),
        accused: Some(date(2005, 2, 1)),
        first_appeal: Some(date(2004, 9, 1)),
        called: Some(When::from(date(2005, 3, 1))),
        used_this_year: Some(1),
        government_draft_not_adopted: Some(true),
        senate_rejected: Some(true),
        majilis_approved_again: Some(true),
        senate_amended: Some(true),
        majilis_approved: Some(true),
        program_rejected: Some(true),
        delegated_from: Some(date(2005, 4, 1)),
        delegated_until: Some(date(2006, 3, 31)),
        results_transferred: Some(true),
        ground_of_law: Some(true),
        absences: Some(4),
        committees: Some(7),
        ..Facts::default()
    }
}

/// Returns the facts for one motion, which differ only in the proposer.
fn facts_for(motion: Motion, body: Body) -> Facts {
    let proposed_by = match motion {
        Motion::ConfidenceOnDraft => Proposer::PrimeMinister,
        Motion::ImmunityConsent => Proposer::ProcuratorGeneral,
        Motion::ChairpersonElection if body == Body::Majilis => Proposer::Deputies,
        _ => Proposer::President,
    };
    Facts { proposed_by: Some(proposed_by), ..all_in_order() }
}

fn count(body: Body, votes_for: u64) -> BodyCount {
    let total = match body {
        Body::Senate => SENATORS,
        Body::Majilis => DEPUTIES,
        Body::ConstitutionalCouncil => 7,
        _ => 30,
    };
    BodyCount::totals(body, total, total, Answers { votes_for, against: total - votes_for, abstained: 0 })
}

/// Returns the ways to give a motion `slack` votes fewer than it needs: all bodies at the threshold, or one below it.
fn votes(needs: Needs, short: u64) -> Vec<Vec<BodyCount>> {
    use Body::{ConstitutionalCouncil, Majilis, Maslikhat, Senate};
    match needs {
        Needs::Senate(senate) => vec![vec![count(Senate, senate - short)]],
        Needs::Majilis(majilis) => vec![vec![count(Majilis, majilis - short)]],
        Needs::Either(senate, majilis) => {
            vec![vec![count(Senate, senate - short)], vec![count(Majilis, majilis - short)]]
        }
        Needs::Each(senate, majilis) => vec![
            vec![count(Senate, senate - short), count(Majilis, majilis)],
            vec![count(Senate, senate), count(Majilis, majilis - short)],
        ],
        Needs::Signatures(all) => {
            let signed = |senate, majilis| {
                vec![BodyCount::signatures(Senate, SENATORS, senate), BodyCount::signatures(Majilis, DEPUTIES, majilis)]
            };
            vec![signed(10, all - 10 - short), signed(0, all - short)]
        }
        Needs::Council(members) => vec![vec![count(ConstitutionalCouncil, members - short)]],
        Needs::Maslikhat(members) => vec![vec![count(Maslikhat, members - short)]],
    }
}

fn decide(motion: Motion, counts: &[BodyCount]) -> Decision {
    let body = counts[0].body;
    chamber::decide(motion, day_of_vote(), &facts_for(motion, body), counts).expect("the bodies that vote")
}

#[test]
fn every_motion_has_expected_majority() {
    let tested: BTreeSet<Motion> = LAW.iter().map(|(motion, _)| *motion).collect();
    let missing: Vec<&Motion> = Motion::ALL.iter().filter(|motion| !tested.contains(motion)).collect();
    assert_eq!(missing, [&Motion::Sitting]);
}

#[test]
fn motion_at_threshold_is_adopted() {
    for (motion, needs) in LAW {
        for counts in votes(*needs, 0) {
            let decision = decide(*motion, &counts);
            assert_eq!(decision.outcome, VoteOutcome::Adopted, "{motion}: {:#?}", decision.reasons);
            assert!(decision.reasons.is_empty(), "{motion}");
            let spares: Vec<u64> = decision.bodies.iter().map(|body| body.margin.unwrap().spare).collect();
            assert!(spares.iter().all(|spare| *spare == 0), "{motion}: {spares:?}");
        }
    }
}

#[test]
fn motion_below_threshold_is_rejected() {
    for (motion, needs) in LAW {
        for counts in votes(*needs, 1) {
            let decision = decide(*motion, &counts);
            assert_eq!(decision.outcome, VoteOutcome::NotAdopted, "{motion}");
            assert_eq!(decision.reasons.len(), 1, "{motion}");
            let short: u64 = decision.bodies.iter().map(|body| body.margin.unwrap().short).sum();
            assert_eq!(short, 1, "{motion}");
            assert!(!decision.reasons[0].comparison.unwrap().met, "{motion}");
        }
    }
}

#[test]
fn unanimous_motion_is_adopted() {
    for (motion, needs) in LAW {
        for mut counts in votes(*needs, 0) {
            for count in &mut counts {
                (count.votes_for, count.against) = (count.total, count.against.map(|_| 0));
            }
            assert_eq!(decide(*motion, &counts).outcome, VoteOutcome::Adopted, "{motion}");
        }
    }
}

#[test]
fn nothing_is_decided_without_quorum() {
    let absent = |body, total, present| {
        BodyCount::totals(body, total, present, Answers { votes_for: present, against: 0, abstained: 0 })
    };
    for (motion, needs) in LAW {
        let senate = absent(Body::Senate, SENATORS, 25);
        let majilis = absent(Body::Majilis, DEPUTIES, 51);
        let cases = match needs {
            Needs::Senate(_) => vec![vec![senate]],
            Needs::Majilis(_) => vec![vec![majilis]],
            Needs::Either(..) => vec![vec![senate], vec![majilis]],
            Needs::Each(..) => {
                vec![vec![senate, count(Body::Majilis, 77)], vec![count(Body::Senate, 39), majilis]]
            }
            Needs::Signatures(_) | Needs::Council(_) | Needs::Maslikhat(_) => continue,
        };
        for counts in cases {
            let decision = decide(*motion, &counts);
            assert_eq!(decision.outcome, VoteOutcome::NoQuorum, "{motion}");
            assert_eq!(decision.reasons[0].citation.article, "59(5)", "{motion}");
            let margins: Vec<u64> = decision
                .bodies
                .iter()
                .map(|body| body.quorum_margin.unwrap().short)
                .filter(|short| *short > 0)
                .collect();
            assert_eq!(margins, [1], "{motion}");
        }
    }
}

#[test]
fn missing_preconditions_are_requested_with_article() {
    let articles: BTreeMap<Motion, &[&str]> = [
        (Motion::MajilisSecondApproval, &["61(4)"][..]),
        (Motion::SenateApproval, &["61(4)"]),
        (Motion::SenateRejection, &["61(4)"]),
        (Motion::SenateSecondApproval, &["61(4)"]),
        (Motion::SenateSecondRejection, &["61(4)"]),
        (Motion::SenateAmendments, &["61(4)"]),
        (Motion::MajilisAgreement, &["61(5)"]),
        (Motion::MajilisObjection, &["61(5)"]),
        (Motion::ConstitutionalLaw, &["62(6)"]),
        (Motion::ConstitutionAmendment, &["48(2)", "53(1)", "62(6)"]),
        (Motion::ReferendumRefusalOverride, &["91(1)", "62(6)"]),
        (Motion::ObjectionsOverride, &["53(3)"]),
        (Motion::Delegation, &["53(4)", "53(4)"]),
        (Motion::ProgramSecondRejection, &["53(6)"]),
        (Motion::NoConfidence, &["53(7)"]),
        (Motion::ConfidenceOnDraft, &["61(7)", "61(7)", "61(7)", "61(7)"]),
        (Motion::PresidentRelease, &["47(1)", "47(1)", "47(1)"]),
        (Motion::TreasonAccusation, &["47(2)"]),
        (Motion::PresidentDischarge, &["47(2)", "47(2)", "47(2)", "47(2)"]),
        (Motion::MinisterDischarge, &["57(6)"]),
        (Motion::MinisterDischargeAgain, &["57(6)", "57(6)"]),
        (Motion::SupremeCourtElection, &["55(1)"]),
        (Motion::SenateConsent, &["55(2)"]),
        (Motion::DeputyPenalty, &["52(2)"]),
        (Motion::StandingCommittee, &["60(1)"]),
        (Motion::ArmedForces, &["53(9)"]),
        (Motion::MaslikhatTermination, &["86(5)"]),
        (Motion::MandateTermination, &["52(5)"]),
        (Motion::ElectionCommission, &["56(3)"]),
        (Motion::ImmunityConsent, &["57(4)"]),
        (Motion::ChairpersonElection, &["58(1)", "58(1)"]),
        (Motion::PresidentTermReduction, &["94(1)"]),
    ]
    .into();
    for (motion, needs) in LAW {
        let counts = votes(*needs, 0).remove(0);
        let decision = chamber::decide(*motion, day_of_vote(), &Facts::default(), &counts).unwrap();
        let expected = articles.get(motion).copied().unwrap_or_default();
        let missing: Vec<&str> = decision.reasons.iter().map(|reason| &*reason.citation.article).collect();
        assert_eq!(&missing[..expected.len()], expected, "{motion}");
        let asked = decision.reasons.last().is_some_and(|reason| reason.key == "facts-missing");
        assert_eq!(asked, !expected.is_empty(), "{motion}");
        let outcome = if expected.is_empty() { VoteOutcome::Adopted } else { VoteOutcome::Unresolved };
        assert_eq!(decision.outcome, outcome, "{motion}");
    }
}

/// Returns the outcome of a unanimous joint vote with modified facts, and the articles of its reasons.
fn under(motion: Motion, change: impl FnOnce(&mut Facts)) -> (VoteOutcome, Vec<String>) {
    let counts = match LAW.iter().find(|(known, _)| *known == motion).expect("a motion of the table").1 {
        Needs::Majilis(_) | Needs::Either(..) => vec![count(Body::Majilis, 77)],
        _ => vec![count(Body::Senate, 39), count(Body::Majilis, 77)],
    };
    let mut facts = facts_for(motion, counts[0].body);
    change(&mut facts);
    let decision = chamber::decide(motion, day_of_vote(), &facts, &counts).expect("the bodies that vote");
    (decision.outcome, decision.reasons.iter().map(|reason| reason.citation.article.to_string()).collect())
}

fn refused(article: &str) -> (VoteOutcome, Vec<String>) {
    (VoteOutcome::Inadmissible, vec![article.to_owned()])
}

fn adopted() -> (VoteOutcome, Vec<String>) {
    (VoteOutcome::Adopted, Vec::new())
}

#[test]
fn initiative_thresholds() {
    assert_eq!(under(Motion::NoConfidence, |facts| facts.initiators = Some(24)), adopted());
    assert_eq!(under(Motion::NoConfidence, |facts| facts.initiators = Some(23)), refused("53(7)"));
    assert_eq!(under(Motion::TreasonAccusation, |facts| facts.initiators = Some(26)), adopted());
    assert_eq!(under(Motion::TreasonAccusation, |facts| facts.initiators = Some(25)), refused("47(2)"));
    assert_eq!(under(Motion::MinisterDischarge, |facts| facts.initiators = Some(26)), adopted());
    assert_eq!(under(Motion::MinisterDischarge, |facts| facts.initiators = Some(25)), refused("57(6)"));
    assert_eq!(under(Motion::NoConfidence, |facts| facts.initiators = Some(117)), refused("53(7)"));
}

#[test]
fn program_is_approved_unless_two_thirds_reject_again() {
    for (senators, deputies, approved) in [(20, 38, true), (13, 26, true), (13, 25, false)] {
        let counts = [count(Body::Senate, senators), count(Body::Majilis, deputies)];
        for again in [true, false] {
            let facts = Facts { program_rejected: Some(again), ..Facts::default() };
            let decision = chamber::decide(Motion::ProgramApproval, day_of_vote(), &facts, &counts).unwrap();
            assert_eq!(decision.outcome, VoteOutcome::NotAdopted);
            let consequence = decision.consequence.map(|step| step.key.to_string());
            assert_eq!(consequence.as_deref(), (again && approved).then_some("effect-program-approved"), "{deputies}");
        }
    }
}

#[test]
fn vacancy_question_lists_differing_numbers() {
    // Of 116 seats 24 deputies may initiate, of the 114 in office 23 (Art. 53(7)).
    let counts = [
        count(Body::Senate, 30),
        BodyCount {
            seats: Some(77),
            ..BodyCount::totals(Body::Majilis, 75, 70, Answers { votes_for: 60, against: 10, abstained: 0 })
        },
    ];
    let facts = Facts { initiators: Some(23), ..Facts::default() };
    let decision = chamber::decide(Motion::NoConfidence, day_of_vote(), &facts, &counts).unwrap();
    assert_eq!(decision.outcome, VoteOutcome::Unresolved);
    let [question] = decision.reasons.as_slice() else { panic!("one question: {:?}", decision.reasons) };
    let number = |name: &str| question.values[name].clone();
    assert_eq!(["seats", "in_office"].map(number), [116, 114].map(Value::Number));
    assert_eq!(["needed_of_seats", "needed_in_office"].map(number), [24, 23].map(Value::Number));
}

#[test]
fn penalty_needs_fourth_absence_or_proxy_vote() {
    assert_eq!(under(Motion::DeputyPenalty, |facts| facts.absences = Some(3)), refused("52(2)"));
    assert_eq!(under(Motion::DeputyPenalty, |facts| facts.absences = Some(4)), adopted());
    let transferred = |facts: &mut Facts| (facts.absences, facts.vote_transferred) = (None, Some(true));
    assert_eq!(under(Motion::DeputyPenalty, transferred), adopted());
}

#[test]
fn vote_between_sessions_is_flagged() {
    for (day, flagged) in
        [(date(2005, 6, 30), false), (date(2005, 7, 1), true), (date(2005, 8, 31), true), (date(2005, 9, 1), false)]
    {
        let decision =
            chamber::decide(Motion::Resolution, day.into(), &Facts::default(), &[count(Body::Senate, 39)]).unwrap();
        assert_eq!(decision.flags.iter().any(|flag| flag.key == "outside-the-session"), flagged, "{day}");
    }
}

#[test]
fn extraordinary_session_is_limited_to_its_agenda() {
    let vote = |day: Date, beyond_the_call| {
        let facts = Facts { beyond_the_call, ..Facts::default() };
        let decision = chamber::decide(Motion::Resolution, day.into(), &facts, &[count(Body::Senate, 39)]).unwrap();
        let supposed = decision.flags.iter().any(|flag| flag.key == "facts-supposed");
        (decision.outcome, decision.reasons.first().map(|step| step.citation.article.to_string()), supposed)
    };
    let (july, may) = (date(2005, 7, 15), date(2005, 5, 16));
    assert_eq!(vote(july, Some(true)), (VoteOutcome::Inadmissible, Some("59(4)".to_owned()), false));
    assert_eq!(vote(july, Some(false)), (VoteOutcome::Adopted, None, false));
    assert_eq!(vote(july, None), (VoteOutcome::Adopted, None, true));
    // In a regular session the Chambers choose their issues.
    assert_eq!(vote(may, None), (VoteOutcome::Adopted, None, false));
}

#[test]
fn objections_can_be_overruled_within_month() {
    let presented = |day| move |facts: &mut Facts| facts.objections_presented = Some(day);
    assert_eq!(under(Motion::ObjectionsOverride, presented(date(2005, 2, 4))), adopted());
    assert_eq!(under(Motion::ObjectionsOverride, presented(date(2005, 2, 3))), refused("53(3)"));
    assert_eq!(under(Motion::ObjectionsOverride, presented(date(2005, 3, 5))), refused("53(3)"));
}

#[test]
fn discharge_needs_two_month_limit_and_conclusions() {
    assert_eq!(under(Motion::PresidentDischarge, |facts| facts.accused = Some(date(2005, 1, 4))), adopted());
    assert_eq!(under(Motion::PresidentDischarge, |facts| facts.accused = Some(date(2005, 1, 3))), refused("47(2)"));
    let denied = |facts: &mut Facts| {
        facts.conclusions = [(Expert::SupremeCourt, false), (Expert::ConstitutionalCouncil, true)].into();
    };
    assert_eq!(under(Motion::PresidentDischarge, denied), refused("47(2)"));
}

#[test]
fn no_accusation_while_dissolution_is_considered() {
    assert_eq!(under(Motion::TreasonAccusation, |facts| facts.dissolution_considered = Some(true)), refused("47(3)"));
    assert_eq!(under(Motion::TreasonAccusation, |facts| facts.dissolution_considered = Some(false)), adopted());
}

#[test]
fn medical_commission_needs_equal_chambers_and_physicians() {
    let of = |senate, majilis, physicians| {
        move |facts: &mut Facts| facts.commission = Some(Commission { senate, majilis, physicians })
    };
    assert_eq!(under(Motion::PresidentRelease, of(5, 5, 1)), adopted());
    assert_eq!(under(Motion::PresidentRelease, of(5, 4, 3)), refused("47(1)"));
    assert_eq!(under(Motion::PresidentRelease, of(5, 5, 0)), refused("47(1)"));
}

#[test]
fn confidence_vote_needs_48_hours_and_yearly_limit() {
    let called = |text: &str| {
        let call = text.parse().unwrap();
        move |facts: &mut Facts| facts.called = Some(call)
    };
    assert_eq!(under(Motion::ConfidenceOnDraft, called("2005-03-01")), adopted());
    assert_eq!(under(Motion::ConfidenceOnDraft, called("2005-03-02")), refused("61(7)"));
    assert_eq!(under(Motion::ConfidenceOnDraft, |facts| facts.used_this_year = Some(2)), refused("61(7)"));
}

#[test]
fn repeat_appeal_needs_six_months() {
    let first = |day| move |facts: &mut Facts| facts.first_appeal = Some(day);
    assert_eq!(under(Motion::MinisterDischargeAgain, first(date(2004, 9, 3))), adopted());
    assert_eq!(under(Motion::MinisterDischargeAgain, first(date(2004, 9, 4))), refused("57(6)"));
}

#[test]
fn delegation_lasts_at_most_one_year() {
    let until = |day| move |facts: &mut Facts| facts.delegated_until = Some(day);
    assert_eq!(under(Motion::Delegation, until(date(2006, 4, 1))), adopted());
    assert_eq!(under(Motion::Delegation, until(date(2006, 4, 2))), refused("53(4)"));
    assert_eq!(under(Motion::Delegation, until(date(2005, 3, 31))), refused("53(4)"));
}

#[test]
fn acting_president_cannot_initiate_amendment() {
    let (outcome, articles) =
        under(Motion::ConstitutionAmendment, |facts| facts.proposed_by = Some(Proposer::ActingPresident));
    assert_eq!((outcome, articles), (VoteOutcome::Inadmissible, vec!["48(2)".to_owned(), "53(1)".to_owned()]));
    let touched = |facts: &mut Facts| facts.touches_unchangeable = Some(true);
    assert_eq!(under(Motion::ConstitutionAmendment, touched), refused("91(2)"));
}

#[test]
fn costly_draft_needs_government_resolution() {
    let denied = |facts: &mut Facts| (facts.costs_the_state, facts.government_agrees) = (Some(true), Some(false));
    assert_eq!(under(Motion::MajilisApproval, denied), refused("61(6)"));
    let (outcome, _) = under(Motion::MajilisApproval, |facts| facts.costs_the_state = Some(true));
    assert_eq!(outcome, VoteOutcome::Unresolved, "nobody says what the Government thinks of it");
    let agreed = |facts: &mut Facts| (facts.costs_the_state, facts.government_agrees) = (Some(true), Some(true));
    assert_eq!(under(Motion::MajilisApproval, agreed), adopted());
    assert_eq!(
        under(Motion::MajilisApproval, |facts| facts.rejected_twice_this_session = Some(true)),
        refused("61(4)")
    );
}

#[test]
fn appointments_need_presidential_proposal() {
    for (motion, body, article) in [
        (Motion::SupremeCourtElection, Body::Senate, "55(1)"),
        (Motion::SenateConsent, Body::Senate, "55(2)"),
        (Motion::ElectionCommission, Body::Majilis, "56(3)"),
    ] {
        let by = |proposer| {
            let facts = Facts { proposed_by: Some(proposer), ..Facts::default() };
            chamber::decide(motion, day_of_vote(), &facts, &[count(body, 39)]).unwrap()
        };
        assert_eq!(by(Proposer::President).outcome, VoteOutcome::Adopted, "{motion}");
        let refused = by(Proposer::Deputies);
        assert_eq!((refused.outcome, &*refused.reasons[0].citation.article), (VoteOutcome::Inadmissible, article));
    }
}

#[test]
fn no_consent_for_deputy_caught_in_act() {
    let caught = |facts: &mut Facts| facts.caught_at_the_scene = Some(true);
    assert_eq!(under(Motion::ImmunityConsent, caught), refused("52(4)"));
    assert_eq!(under(Motion::ImmunityConsent, |facts| facts.caught_at_the_scene = Some(false)), adopted());
}

/// Decides a joint vote with the given numbers of filled seats.
fn with_vacant(motion: Motion, senate: (u64, u64), majilis: (u64, u64), facts: &Facts) -> Decision {
    let count = |body, seats, (total, votes_for): (u64, u64)| BodyCount {
        seats: Some(seats),
        ..BodyCount::totals(body, total, total, Answers { votes_for, against: total - votes_for, abstained: 0 })
    };
    let counts = [count(Body::Senate, SENATORS, senate), count(Body::Majilis, DEPUTIES, majilis)];
    chamber::decide(motion, day_of_vote(), facts, &counts).unwrap()
}

#[test]
fn vacancies_matter_only_if_outcomes_differ() {
    // Of 39 seats 26 are two thirds, of 36 filled ones 24.
    let vote = |votes, facts: &Facts| with_vacant(Motion::ObjectionsOverride, (36, votes), (77, 77), facts);
    let facts = all_in_order();
    for (votes, outcome) in [
        (26, VoteOutcome::Adopted),
        (25, VoteOutcome::Unresolved),
        (24, VoteOutcome::Unresolved),
        (23, VoteOutcome::NotAdopted),
    ] {
        assert_eq!(vote(votes, &facts).outcome, outcome, "{votes}");
    }
    let open = vote(25, &facts);
    let [step] = &open.reasons[..] else { panic!("one question: {:?}", open.reasons) };
    let number = |name| step.values[name].clone();
    assert_eq!([number("needed_of_seats"), number("needed_in_office")], [Value::Number(26), Value::Number(24)]);
    for (ruling, outcome) in
        [(TotalNumber::Seats, VoteOutcome::NotAdopted), (TotalNumber::InOffice, VoteOutcome::Adopted)]
    {
        let facts = Facts { total_number: Some(ruling), ..all_in_order() };
        assert_eq!(vote(25, &facts).outcome, outcome, "{ruling}");
    }
}

#[test]
fn initiative_uses_same_total_number() {
    // A fifth of 116 seats is 24, of 113 deputies in office 23.
    let by = |initiators| {
        let facts = Facts { initiators: Some(initiators), ..Facts::default() };
        with_vacant(Motion::NoConfidence, (38, 38), (75, 75), &facts).outcome
    };
    assert_eq!([24, 23, 22].map(by), [VoteOutcome::Adopted, VoteOutcome::Unresolved, VoteOutcome::Inadmissible]);
}

#[test]
fn failed_vote_reports_consequence_and_awaits_facts() {
    let no_confidence = |facts: &Facts| with_vacant(Motion::ConfidenceOnDraft, (39, 25), (77, 52), facts);
    let facts = facts_for(Motion::ConfidenceOnDraft, Body::Senate);
    let failed = no_confidence(&facts);
    assert_eq!(
        (failed.outcome, failed.consequence.unwrap().key.as_str()),
        (VoteOutcome::NotAdopted, "effect-draft-deemed-adopted")
    );
    // If the question was not raised in time, its failure would not adopt the draft.
    assert_eq!(no_confidence(&Facts { called: None, ..facts }).outcome, VoteOutcome::Unresolved);
    // Nothing follows from a constitutional law that fails, however many readings it had.
    let law = with_vacant(Motion::ConstitutionalLaw, (39, 25), (77, 52), &Facts::default());
    assert_eq!(law.outcome, VoteOutcome::NotAdopted);
}

#[test]
fn chairperson_breaks_tie_in_chamber() {
    let vote = |votes_for, against, chairperson| {
        let count = BodyCount {
            chairperson,
            ..BodyCount::totals(
                Body::Senate,
                50,
                50,
                Answers { votes_for, against, abstained: 50 - votes_for - against },
            )
        };
        chamber::decide(Motion::Resolution, day_of_vote(), &Facts::default(), &[count]).unwrap().outcome
    };
    assert_eq!(vote(25, 25, Some(Choice::For)), VoteOutcome::Adopted);
    assert_eq!(vote(25, 25, Some(Choice::Against)), VoteOutcome::NotAdopted);
    assert_eq!(vote(25, 25, None), VoteOutcome::Unresolved);
    assert_eq!(vote(24, 24, Some(Choice::For)), VoteOutcome::NotAdopted, "24 of 50 are not half");
}

#[test]
fn council_needs_five_present_and_four_for() {
    let vote = |present, votes_for, chairperson| {
        let count = BodyCount {
            chairperson,
            ..BodyCount::totals(
                Body::ConstitutionalCouncil,
                7,
                present,
                Answers { votes_for, against: present - votes_for, abstained: 0 },
            )
        };
        decide(Motion::CouncilDecision, &[count]).outcome
    };
    assert_eq!(vote(4, 4, None), VoteOutcome::NoQuorum);
    assert_eq!(vote(5, 4, None), VoteOutcome::Adopted);
    assert_eq!(vote(5, 3, Some(Choice::For)), VoteOutcome::NotAdopted);
    assert_eq!(vote(2, 1, Some(Choice::For)), VoteOutcome::NoQuorum);
    assert_eq!(vote(6, 3, Some(Choice::Absent)), VoteOutcome::Unresolved, "the vote is held again");
}

#[test]
fn sitting_needs_26_senators_and_52_deputies() {
    let sitting = |senate, majilis| {
        let counts = [
            BodyCount::totals(Body::Senate, SENATORS, senate, Answers { votes_for: 0, against: 0, abstained: 0 }),
            BodyCount::totals(Body::Majilis, DEPUTIES, majilis, Answers { votes_for: 0, against: 0, abstained: 0 }),
        ];
        chamber::decide(Motion::Sitting, day_of_vote(), &Facts::default(), &counts).unwrap().outcome
    };
    assert_eq!(sitting(26, 52), VoteOutcome::Quorate);
    assert_eq!(sitting(25, 77), VoteOutcome::NoQuorum);
    assert_eq!(sitting(39, 51), VoteOutcome::NoQuorum);
}

#[test]
fn thresholds_follow_members_in_office() {
    // Of 74 deputies: 50 for the quorum and two thirds, 38 for a majority, 56 for three quarters.
    for (motion, senate, needed) in
        [(Motion::Law, 39, 38), (Motion::ObjectionsOverride, 39, 50), (Motion::PresidentDischarge, 39, 56)]
    {
        for (votes_for, outcome) in [(needed, VoteOutcome::Adopted), (needed - 1, VoteOutcome::NotAdopted)] {
            let majilis = BodyCount::totals(Body::Majilis, 74, 74, Answers { votes_for, against: 0, abstained: 0 });
            let decision = decide(motion, &[count(Body::Senate, senate), majilis]);
            assert_eq!(decision.outcome, outcome, "{motion}");
        }
    }
}

#[test]
fn shortfall_is_reported() {
    let decision = decide(Motion::PresidentDischarge, &[count(Body::Senate, 39), count(Body::Majilis, 56)]);
    assert_eq!(decision.bodies[0].margin, Some(Margin { needed: 30, short: 0, spare: 9 }));
    assert_eq!(decision.bodies[1].margin, Some(Margin { needed: 58, short: 2, spare: 0 }));
}

#[test]
fn chairperson_breaks_tie_in_council() {
    let tied = |chairperson| {
        let count = BodyCount {
            chairperson,
            ..BodyCount::totals(Body::ConstitutionalCouncil, 7, 6, Answers { votes_for: 3, against: 3, abstained: 0 })
        };
        decide(Motion::CouncilDecision, &[count])
    };
    assert_eq!(tied(Some(Choice::For)).outcome, VoteOutcome::Adopted);
    assert_eq!(tied(Some(Choice::For)).reasons, [] as [saylau_tally::outcome::Step; 0]);
    assert_eq!(tied(Some(Choice::Against)).outcome, VoteOutcome::NotAdopted);
    assert_eq!(tied(None).outcome, VoteOutcome::Unresolved);
    assert_eq!(tied(Some(Choice::Abstained)).outcome, VoteOutcome::Unresolved);
}

#[test]
fn three_of_seven_is_no_council_majority() {
    let count =
        BodyCount::totals(Body::ConstitutionalCouncil, 7, 5, Answers { votes_for: 3, against: 2, abstained: 0 });
    let decision = decide(Motion::CouncilDecision, &[count]);
    assert_eq!(decision.outcome, VoteOutcome::NotAdopted);
    let bar = decision.steps.iter().find(|step| step.key == "bar-missed").unwrap();
    assert_eq!(bar.citation, Citation::council("33(2)"));
}

#[test]
fn wrong_bodies_are_error() {
    let only_majilis =
        chamber::decide(Motion::NoConfidence, day_of_vote(), &Facts::default(), &[count(Body::Majilis, 70)]);
    assert_eq!(only_majilis, Err(VoteError::MissingBody { motion: Motion::NoConfidence, body: Body::Senate }));
    let both = [count(Body::Senate, 20), count(Body::Majilis, 39)];
    let too_many = chamber::decide(Motion::ChairpersonRecall, day_of_vote(), &Facts::default(), &both);
    assert_eq!(too_many, Err(VoteError::UnexpectedBody { motion: Motion::ChairpersonRecall, body: Body::Majilis }));
    let twice = [count(Body::Senate, 20), count(Body::Senate, 20)];
    assert!(chamber::decide(Motion::Law, day_of_vote(), &Facts::default(), &twice).is_err());
    assert!(chamber::decide(Motion::Law, day_of_vote(), &Facts::default(), &[]).is_err());
}

#[test]
fn more_votes_than_present_is_unresolved() {
    let counts = [
        count(Body::Senate, 39),
        BodyCount::totals(Body::Majilis, 77, 60, Answers { votes_for: 50, against: 11, abstained: 0 }),
    ];
    let decision = decide(Motion::Law, &counts);
    assert_eq!(decision.outcome, VoteOutcome::Unresolved);
    assert_eq!(decision.findings[0].code, "votes-do-not-add-up");
    let empty = BodyCount::totals(Body::Majilis, 0, 0, Answers { votes_for: 0, against: 0, abstained: 0 });
    assert_eq!(decide(Motion::Law, &[count(Body::Senate, 39), empty]).outcome, VoteOutcome::Unresolved);
    let unknown = BodyCount { present: None, ..count(Body::Majilis, 40) };
    assert_eq!(decide(Motion::Law, &[count(Body::Senate, 39), unknown]).outcome, VoteOutcome::Unresolved);
}

#[test]
fn steps_use_declared_keys_and_arguments() {
    let known: BTreeMap<&str, BTreeSet<&str>> = chamber::STEPS
        .iter()
        .chain(saylau_parliament::votes::condition::STEPS)
        .map(|(key, values)| (*key, values.iter().copied().collect()))
        .collect();
    for (motion, needs) in LAW {
        for (counts, facts) in votes(*needs, 1).into_iter().flat_map(|counts| {
            let full = facts_for(*motion, counts[0].body);
            [(counts.clone(), full), (counts, Facts::default())]
        }) {
            let decision = chamber::decide(*motion, day_of_vote(), &facts, &counts).unwrap();
            for step in decision.steps.iter().chain(&decision.flags).chain(&decision.reasons) {
                let values: BTreeSet<&str> = step.values.keys().map(String::as_str).collect();
                assert_eq!(known.get(step.key.as_str()), Some(&values), "{}", step.key);
            }
        }
    }
}

#[test]
fn docs_list_every_motion_and_fact() {
    let page = include_str!("../../../docs/reference/vote-toml.md");
    for motion in Motion::ALL {
        assert!(page.contains(&format!("`{motion}`")), "{motion}");
    }
    let facts = serde_json::to_value(Facts::default()).unwrap();
    for fact in facts.as_object().unwrap().keys() {
        assert!(page.contains(fact.as_str()), "{fact}");
    }
}

/// Generates a Chamber with a consistent total, presence and votes.
fn chamber_count(body: Body, most: u64) -> impl Strategy<Value = BodyCount> {
    (1..=most)
        .prop_flat_map(|total| (Just(total), 0..=total))
        .prop_flat_map(|(total, present)| (Just(total), Just(present), 0..=present))
        .prop_map(move |(total, present, votes)| {
            BodyCount::totals(body, total, present, Answers { votes_for: votes, against: 0, abstained: 0 })
        })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn joint_motion_needs_quorum_and_threshold_in_each_chamber(
        senate in chamber_count(Body::Senate, 60),
        majilis in chamber_count(Body::Majilis, 120),
    ) {
        // Three quarters, multiplied out by hand; the quorum is two thirds.
        let quorate = |count: &BodyCount| 3 * count.present.unwrap() >= 2 * count.total;
        let carries = |count: &BodyCount| 4 * count.votes_for >= 3 * count.total;
        let both = [senate.clone(), majilis.clone()];
        let expected = if !both.iter().all(quorate) {
            VoteOutcome::NoQuorum
        } else if both.iter().all(carries) {
            VoteOutcome::Adopted
        } else {
            VoteOutcome::NotAdopted
        };
        prop_assert_eq!(decide(Motion::PresidentDischarge, &[majilis, senate]).outcome, expected);
    }

    #[test]
    fn extra_vote_never_undoes_adoption(count in chamber_count(Body::Majilis, 120)) {
        let before = decide(Motion::Resolution, std::slice::from_ref(&count)).outcome;
        let more = BodyCount { votes_for: (count.votes_for + 1).min(count.present.unwrap()), ..count };
        if before == VoteOutcome::Adopted {
            prop_assert_eq!(decide(Motion::Resolution, &[more]).outcome, before);
        }
    }
}
