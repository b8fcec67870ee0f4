//! Tests each procedure from its start to every kind of end.

use std::collections::BTreeSet;

use jiff::civil::{Date, Weekday, date};
use saylau_parliament::procedures::amendment::{Amendment, AmendmentEvent, AmendmentState};
use saylau_parliament::procedures::bill::{Bill, BillEvent, BillState};
use saylau_parliament::procedures::confidence::{Confidence, ConfidenceEvent, ConfidenceState};
use saylau_parliament::procedures::council::{Appeal, AppealEvent, AppealState};
use saylau_parliament::procedures::impeachment::{
    Impeachment, ImpeachmentEvent, ImpeachmentState, Release, ReleaseEvent, ReleaseState,
};
use saylau_parliament::procedures::minister::{MinisterDischarge, MinisterEvent, MinisterState};
use saylau_parliament::procedures::procedure::{self, CaseRunner, Entry, Evidence, Named, Procedure, Vote};
use saylau_parliament::procedures::urgency::{Urgency, UrgencyEvent, UrgencyState};
use saylau_parliament::procedures::{self, Case, CaseError, Occurrence, PROCEDURES};
use saylau_parliament::term::When;
use saylau_parliament::votes::condition::{
    Commission, Condition, Expert, Facts, LastDissolution, Never, Proposer, ReferendumFigures,
};
use saylau_parliament::votes::motion::Motion;
use saylau_parliament::votes::roll::{Answers, Body, BodyCount};
use saylau_tally::law::Citation;
use saylau_tally::outcome::Value;

fn weekdays(day: Date) -> bool {
    !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
}

fn senate(votes_for: u64) -> BodyCount {
    BodyCount::totals(Body::Senate, 39, 39, Answers { votes_for, against: 39 - votes_for, abstained: 0 })
}

fn majilis(votes_for: u64) -> BodyCount {
    BodyCount::totals(Body::Majilis, 77, 77, Answers { votes_for, against: 77 - votes_for, abstained: 0 })
}

fn with(counts: &[BodyCount], facts: Facts) -> Evidence {
    Evidence { counts: counts.to_vec(), facts }
}

fn vote(counts: &[BodyCount]) -> Evidence {
    with(counts, Facts::default())
}

fn by(proposer: Proposer) -> Evidence {
    with(&[], Facts { proposed_by: Some(proposer), ..Facts::default() })
}

fn nothing() -> Evidence {
    Evidence::default()
}

/// Runs a case, asserting that no event is refused.
fn walk<P: Procedure>(events: &[(P::Event, Date, Evidence)]) -> CaseRunner<P> {
    let mut course = CaseRunner::<P>::new();
    for (event, day, evidence) in events {
        let entry = course.happen(*event, When::from(*day), evidence, &weekdays);
        assert!(!entry.refused && !entry.open, "{event:?}: {:?}", entry.steps);
    }
    course
}

/// Applies one more event, and returns the article and key of its last step.
fn then<P: Procedure>(
    course: &mut CaseRunner<P>,
    event: P::Event,
    day: Date,
    evidence: &Evidence,
) -> (bool, String, String) {
    let entry = course.happen(event, When::from(day), evidence, &weekdays);
    let last = entry.steps.last().expect("a step");
    (entry.refused, last.key.to_string(), last.citation.article.to_string())
}

fn refused(key: &str, article: &str) -> (bool, String, String) {
    (true, key.to_owned(), article.to_owned())
}

/// Returns the article of the missed deadline, if the last event was accepted late.
fn late<P: Procedure>(course: &CaseRunner<P>) -> Option<String> {
    let entry = course.entries().last().filter(|entry| !entry.refused && !entry.open)?;
    let step = entry.steps.iter().find(|step| step.key == "happened-late")?;
    Some(step.citation.article.to_string())
}

fn submitted_and_approved() -> Vec<(BillEvent, Date, Evidence)> {
    vec![
        (BillEvent::Submission, date(2005, 1, 10), by(Proposer::Deputies)),
        (BillEvent::MajilisApproval, date(2005, 2, 1), vote(&[majilis(39)])),
    ]
}

/// Returns the events of a Senate rejection, a second vote, a veto and its override.
fn rejected_and_vetoed() -> Vec<(BillEvent, Date, Evidence)> {
    let mut events = submitted_and_approved();
    events.extend([
        (BillEvent::SenateRejection, date(2005, 3, 1), vote(&[senate(20)])),
        (BillEvent::MajilisSecondApproval, date(2005, 3, 10), vote(&[majilis(52)])),
        (BillEvent::SenateApproval, date(2005, 3, 20), vote(&[senate(20)])),
        (BillEvent::Presentation, date(2005, 3, 30), nothing()),
        (BillEvent::Objection, date(2005, 4, 8), nothing()),
    ]);
    events
}

#[test]
fn bill_survives_rejection_and_veto() {
    let mut events = rejected_and_vetoed();
    events.extend([
        (BillEvent::Confirmation, date(2005, 5, 8), vote(&[senate(26), majilis(52)])),
        (BillEvent::Signature, date(2005, 5, 15), nothing()),
    ]);
    let course = walk::<Bill>(&events);
    assert_eq!(course.state(), BillState::Law);
    let path: Vec<&str> = course.entries().iter().map(|entry| entry.to.as_str()).collect();
    assert_eq!(
        path,
        [
            "in-majilis",
            "in-senate",
            "rejected-by-senate",
            "in-senate-again",
            "passed",
            "with-president",
            "returned",
            "confirmed",
            "law"
        ]
    );
}

#[test]
fn late_override_finds_objections_accepted() {
    let mut course = walk::<Bill>(&rejected_and_vetoed());
    let override_vote = vote(&[senate(39), majilis(77)]);
    assert_eq!(
        then(&mut course, BillEvent::Confirmation, date(2005, 5, 9), &override_vote),
        refused("refused-late", "53(3)")
    );
    assert_eq!(course.state(), BillState::ObjectionsAccepted);
    let lapse = &course.entries()[7];
    assert_eq!((lapse.event.as_ref(), lapse.at), (None, When::from(date(2005, 5, 9))));
    let account = course.account(None, &weekdays);
    assert!(account.ended && account.next.is_empty());
}

#[test]
fn override_one_vote_short_fails() {
    let mut course = walk::<Bill>(&rejected_and_vetoed());
    let entry = course.happen(
        BillEvent::Confirmation,
        When::from(date(2005, 5, 8)),
        &vote(&[senate(39), majilis(51)]),
        &weekdays,
    );
    assert_eq!((entry.refused, entry.to.as_str()), (false, "objections-stand"));
    assert_eq!(entry.decision.unwrap().bodies[1].margin.unwrap().short, 1);
}

#[test]
fn inquorate_override_can_be_retried() {
    let mut course = walk::<Bill>(&rejected_and_vetoed());
    let thin = vote(&[
        senate(39),
        BodyCount::totals(Body::Majilis, 77, 51, Answers { votes_for: 51, against: 0, abstained: 0 }),
    ]);
    let entry = course.happen(BillEvent::Confirmation, When::from(date(2005, 5, 6)), &thin, &weekdays);
    assert_eq!((entry.refused, entry.to.as_str()), (false, "returned"));
    let full = vote(&[senate(39), majilis(52)]);
    assert!(!then(&mut course, BillEvent::Confirmation, date(2005, 5, 8), &full).0);
    assert_eq!(course.state(), BillState::Confirmed);
}

#[test]
fn senate_vote_after_sixty_days_is_accepted_as_late() {
    // 2 April 2005 is the sixtieth day after 1 February.
    let approval = vote(&[senate(20)]);
    let mut on_time = walk::<Bill>(&submitted_and_approved());
    then(&mut on_time, BillEvent::SenateApproval, date(2005, 4, 2), &approval);
    assert_eq!((on_time.state(), late(&on_time)), (BillState::Passed, None));
    let account = walk::<Bill>(&submitted_and_approved()).account(Some(date(2005, 4, 3)), &weekdays);
    assert_eq!(account.state, "in-senate");
    let question = account.open_question.unwrap();
    assert_eq!((question.key.as_str(), &*question.citation.article), ("term-ran-out-silently", "61(4)"));
    assert!(!account.next.is_empty(), "the Senate may still vote");
    let mut course = walk::<Bill>(&submitted_and_approved());
    then(&mut course, BillEvent::SenateApproval, date(2005, 4, 3), &approval);
    assert_eq!((course.state(), late(&course)), (BillState::Passed, Some("61(4)".to_owned())));
}

#[test]
fn bill_fails_without_majilis_majority() {
    let mut course = walk::<Bill>(&submitted_and_approved()[..1]);
    then(&mut course, BillEvent::MajilisApproval, date(2005, 2, 1), &vote(&[majilis(38)]));
    assert_eq!(course.state(), BillState::NotAdopted);
    let mut course = walk::<Bill>(&rejected_and_vetoed()[..3]);
    then(&mut course, BillEvent::MajilisSecondApproval, date(2005, 3, 10), &vote(&[majilis(51)]));
    assert_eq!(course.state(), BillState::NotAdopted);
}

#[test]
fn twice_rejected_bill_cannot_be_resubmitted() {
    let mut course = walk::<Bill>(&rejected_and_vetoed()[..4]);
    let entry =
        course.happen(BillEvent::SenateRejection, When::from(date(2005, 3, 20)), &vote(&[senate(20)]), &weekdays);
    assert_eq!(course.state(), BillState::TwiceRejected);
    assert_eq!(entry.steps.last().unwrap().key, "effect-not-again-this-session");
    let facts =
        Facts { proposed_by: Some(Proposer::Deputies), rejected_twice_this_session: Some(true), ..Facts::default() };
    let mut again = CaseRunner::<Bill>::new();
    assert_eq!(
        then(&mut again, BillEvent::Submission, date(2005, 4, 1), &with(&[], facts)),
        refused("condition-unless", "61(4)")
    );
}

#[test]
fn senate_amendments_lead_to_agreement_or_conciliation() {
    let mut events = submitted_and_approved();
    events.push((BillEvent::SenateAmendments, date(2005, 3, 1), vote(&[senate(20)])));
    let mut agreed = walk::<Bill>(&events);
    then(&mut agreed, BillEvent::MajilisAgreement, date(2005, 3, 10), &vote(&[majilis(39)]));
    assert_eq!(agreed.state(), BillState::Passed);
    let mut objected = walk::<Bill>(&events);
    then(&mut objected, BillEvent::MajilisAgreement, date(2005, 3, 10), &vote(&[majilis(38)]));
    assert_eq!(objected.state(), BillState::AmendedBySenate, "no majority either way changes nothing");
    then(&mut objected, BillEvent::MajilisObjection, date(2005, 3, 10), &vote(&[majilis(39)]));
    assert_eq!(objected.state(), BillState::Conciliation);
    then(&mut objected, BillEvent::ConciliationFailed, date(2005, 4, 10), &nothing());
    assert_eq!(objected.state(), BillState::Disagreement);
}

#[test]
fn constitutional_law_needs_two_readings_and_two_thirds() {
    let readings = [
        (BillEvent::ConstitutionalSubmission, date(2005, 1, 10), by(Proposer::Government)),
        (BillEvent::Reading, date(2005, 2, 1), nothing()),
    ];
    let mut early = walk::<Bill>(&readings[..1]);
    assert_eq!(
        then(&mut early, BillEvent::ConstitutionalVote, date(2005, 2, 1), &vote(&[senate(39), majilis(77)])),
        refused("refused-order", "62(4)")
    );
    for (deputies, state) in [(52, BillState::Passed), (51, BillState::NotAdopted)] {
        let mut course = walk::<Bill>(&readings);
        then(&mut course, BillEvent::ConstitutionalVote, date(2005, 3, 1), &vote(&[senate(26), majilis(deputies)]));
        assert_eq!(course.state(), state);
    }
}

#[test]
fn council_appeal_suspends_signing_term() {
    // Presented on Wednesday 30 March; without an appeal the fifteenth working day is 20 April.
    let to_president = &rejected_and_vetoed()[..6];
    let course = walk::<Bill>(to_president);
    assert_eq!(course.due(&weekdays).unwrap().last_day, date(2005, 4, 20));
    let mut course = walk::<Bill>(to_president);
    // Two working days are used on 31 March and 1 April. The term is suspended from 4 to 14 April, leaving thirteen.
    then(&mut course, BillEvent::CouncilAppeal, date(2005, 4, 4), &by(Proposer::PrimeMinister));
    then(&mut course, BillEvent::Compliance, date(2005, 4, 14), &nothing());
    assert_eq!(course.due(&weekdays).unwrap().last_day, date(2005, 5, 3));
    // A bill that the President has neither signed nor returned by then becomes law.
    course.reach(date(2005, 5, 4), &weekdays);
    assert_eq!(course.state(), BillState::DeemedSigned);
    assert_eq!(course.entries().last().unwrap().steps.last().unwrap().citation, Citation::parliament("19(3)"));
    then(&mut course, BillEvent::Signature, date(2005, 5, 4), &nothing());
    assert_eq!(course.state(), BillState::Law);
}

#[test]
fn terms_do_not_expire_during_recess() {
    let standing = |state, day| CaseRunner::<Bill>::standing(state, When::from(day));
    // Fifteen working days from 20 June end on 11 July; the next session begins on 1 September.
    let mut returned = standing(BillState::WithPresident, date(2005, 6, 20));
    then(&mut returned, BillEvent::Objection, date(2005, 9, 1), &nothing());
    assert_eq!(returned.state(), BillState::Returned);
    let mut silent = standing(BillState::WithPresident, date(2005, 6, 20));
    silent.reach(date(2005, 9, 2), &weekdays);
    assert_eq!(silent.state(), BillState::DeemedSigned);
    // The month for objections is suspended in July and August.
    let mut confirmed = standing(BillState::Returned, date(2005, 6, 20));
    then(&mut confirmed, BillEvent::Confirmation, date(2005, 9, 5), &vote(&[senate(26), majilis(52)]));
    assert_eq!(confirmed.state(), BillState::Confirmed);
    let told = confirmed.entries().last().unwrap().steps.iter().any(|step| step.key == "term-over-recess");
    assert!(told);
}

#[test]
fn late_signature_still_makes_law() {
    let mut course = CaseRunner::<Bill>::standing(BillState::Confirmed, When::from(date(2005, 3, 20)));
    then(&mut course, BillEvent::Signature, date(2005, 3, 28), &nothing());
    assert_eq!((course.state(), late(&course)), (BillState::Law, Some("53(3)".to_owned())));
}

#[test]
fn unconstitutional_bill_cannot_be_signed() {
    let mut course = walk::<Bill>(&rejected_and_vetoed()[..6]);
    let signatures = [BodyCount::signatures(Body::Senate, 39, 4), BodyCount::signatures(Body::Majilis, 77, 20)];
    assert!(!then(&mut course, BillEvent::DeputiesAppeal, date(2005, 4, 4), &vote(&signatures)).0);
    then(&mut course, BillEvent::NonCompliance, date(2005, 4, 14), &nothing());
    assert_eq!(course.state(), BillState::Unconstitutional);
    assert_eq!(
        then(&mut course, BillEvent::Signature, date(2005, 4, 15), &nothing()),
        refused("refused-order", "44(2)")
    );
}

#[test]
fn out_of_order_event_is_refused() {
    let mut course = walk::<Bill>(&submitted_and_approved());
    let entry =
        course.happen(BillEvent::SenateApproval, When::from(date(2005, 1, 31)), &vote(&[senate(39)]), &weekdays);
    assert!(entry.refused);
    assert_eq!(entry.steps[0].key, "refused-backwards");
}

#[test]
fn vote_event_without_counts_is_refused() {
    let mut course = walk::<Bill>(&rejected_and_vetoed());
    assert_eq!(
        then(&mut course, BillEvent::Confirmation, date(2005, 5, 1), &vote(&[majilis(77)])),
        refused("refused-without-vote", "53(3)")
    );
}

#[test]
fn ignored_urgent_draft_allows_decree() {
    let declared = [
        (UrgencyEvent::DraftSubmission, date(2005, 3, 1), nothing()),
        (UrgencyEvent::Declaration, date(2005, 3, 3), by(Proposer::President)),
    ];
    let mut on_time = walk::<Urgency>(&declared);
    then(&mut on_time, UrgencyEvent::Consideration, date(2005, 4, 1), &nothing());
    assert_eq!(on_time.state(), UrgencyState::Considered);
    let mut early = walk::<Urgency>(&declared);
    assert_eq!(then(&mut early, UrgencyEvent::Decree, date(2005, 4, 1), &nothing()), refused("refused-order", "61(2)"));
    let mut late = walk::<Urgency>(&declared);
    assert!(!then(&mut late, UrgencyEvent::Decree, date(2005, 4, 2), &nothing()).0);
    assert_eq!(late.state(), UrgencyState::DecreeInForce);
    then(&mut late, UrgencyEvent::NewLaw, date(2005, 10, 1), &nothing());
    assert_eq!(late.state(), UrgencyState::Replaced);
}

#[test]
fn amendment_needs_three_quarters_and_two_readings() {
    let passed = [
        (AmendmentEvent::PresidentsInitiative, date(2005, 1, 10), by(Proposer::President)),
        (AmendmentEvent::Transfer, date(2005, 1, 20), nothing()),
        (AmendmentEvent::Reading, date(2005, 2, 1), nothing()),
    ];
    for (senators, deputies, state) in [
        (30, 58, AmendmentState::AdoptedByParliament),
        (29, 77, AmendmentState::NotAdopted),
        (39, 57, AmendmentState::NotAdopted),
    ] {
        let mut course = walk::<Amendment>(&passed);
        then(
            &mut course,
            AmendmentEvent::AmendmentVote,
            date(2005, 3, 1),
            &vote(&[senate(senators), majilis(deputies)]),
        );
        assert_eq!(course.state(), state);
    }
    let mut once = walk::<Amendment>(&passed[..2]);
    assert!(then(&mut once, AmendmentEvent::AmendmentVote, date(2005, 3, 1), &vote(&[senate(39), majilis(77)])).0);
}

#[test]
fn amendment_can_be_appealed_before_signature() {
    let adopted = [
        (AmendmentEvent::PresidentsInitiative, date(2005, 1, 10), by(Proposer::President)),
        (AmendmentEvent::Transfer, date(2005, 1, 11), nothing()),
        (AmendmentEvent::Reading, date(2005, 1, 12), nothing()),
        (AmendmentEvent::AmendmentVote, date(2005, 1, 13), vote(&[senate(30), majilis(58)])),
        (AmendmentEvent::CouncilAppeal, date(2005, 1, 14), by(Proposer::PrimeMinister)),
    ];
    for (event, state) in [
        (AmendmentEvent::Compliance, AmendmentState::AdoptedByParliament),
        (AmendmentEvent::NonCompliance, AmendmentState::Unconstitutional),
    ] {
        let mut course = walk::<Amendment>(&adopted);
        let early = then(&mut course, AmendmentEvent::Signature, date(2005, 1, 20), &nothing());
        assert_eq!(early, refused("refused-order", "62(2)"));
        then(&mut course, event, date(2005, 2, 1), &nothing());
        assert_eq!(course.state(), state);
    }
}

#[test]
fn acting_president_cannot_start_amendment() {
    let mut course = CaseRunner::<Amendment>::new();
    assert_eq!(
        then(&mut course, AmendmentEvent::PresidentsInitiative, date(2005, 1, 10), &by(Proposer::ActingPresident)),
        refused("condition-not-acting-president", "48(2)")
    );
}

#[test]
fn four_fifths_override_refused_referendum() {
    let refusal = [
        (AmendmentEvent::ParliamentsProposal, date(2005, 1, 10), vote(&[senate(20), majilis(39)])),
        (AmendmentEvent::Refusal, date(2005, 2, 10), nothing()),
    ];
    let read_twice = |majilis| with(&[senate(32), majilis], Facts { readings: Some(2), ..Facts::default() });
    let mut short = walk::<Amendment>(&refusal);
    then(&mut short, AmendmentEvent::OverrideVote, date(2005, 3, 1), &read_twice(majilis(61)));
    assert_eq!(short.state(), AmendmentState::NotAdopted);
    let held = |took_part, votes_for| {
        let mut course = walk::<Amendment>(&refusal);
        then(&mut course, AmendmentEvent::OverrideVote, date(2005, 3, 1), &read_twice(majilis(62)));
        then(&mut course, AmendmentEvent::ReferendumDecision, date(2005, 3, 10), &nothing());
        let referendum = Some(ReferendumFigures { entitled: 1000, took_part, votes_for });
        then(
            &mut course,
            AmendmentEvent::Referendum,
            date(2005, 5, 1),
            &with(&[], Facts { referendum, ..Facts::default() }),
        );
        course.state()
    };
    assert_eq!(held(501, 251), AmendmentState::Amended);
    assert_eq!(held(502, 251), AmendmentState::NotAdoptedByReferendum);
    assert_eq!(held(500, 500), AmendmentState::ReferendumNotValid);
    assert_eq!(held(400, 401), AmendmentState::ReferendumCalled, "figures that contradict each other decide nothing");
}

fn in_office() -> CaseRunner<Confidence> {
    CaseRunner::standing(ConfidenceState::InOffice, When::from(date(2005, 1, 10)))
}

#[test]
fn no_confidence_needs_fifth_and_two_thirds() {
    let initiated = |initiators, deputies| {
        let facts = Facts { initiators: Some(initiators), ..Facts::default() };
        let mut course = in_office();
        let result = then(
            &mut course,
            ConfidenceEvent::NoConfidenceVote,
            date(2005, 3, 1),
            &with(&[senate(26), majilis(deputies)], facts),
        );
        (result.0, course.state())
    };
    assert_eq!(initiated(24, 52), (false, ConfidenceState::NoConfidence));
    assert_eq!(initiated(24, 51), (false, ConfidenceState::InOffice));
    assert_eq!(initiated(23, 52), (true, ConfidenceState::InOffice));
}

#[test]
fn draft_is_deemed_adopted_if_no_confidence_fails() {
    let raised = || {
        let mut course = in_office();
        then(&mut course, ConfidenceEvent::DraftFails, date(2005, 2, 1), &nothing());
        let facts = Facts { proposed_by: Some(Proposer::PrimeMinister), used_this_year: Some(0), ..Facts::default() };
        let call: When = "2005-02-02T15:00".parse().unwrap();
        let entry = course.happen(ConfidenceEvent::Question, call, &with(&[], facts), &weekdays);
        assert!(!entry.refused);
        course
    };
    let on = |moment: &str, deputies| {
        let mut course = raised();
        let counts = vote(&[senate(26), majilis(deputies)]);
        let entry = course.happen(ConfidenceEvent::QuestionVote, moment.parse().unwrap(), &counts, &weekdays);
        (entry.refused, course.state())
    };
    assert_eq!(on("2005-02-04T15:00", 51), (false, ConfidenceState::DraftDeemedAdopted));
    assert_eq!(on("2005-02-04T15:00", 52), (false, ConfidenceState::NoConfidence));
    assert_eq!(on("2005-02-04T14:59", 52), (true, ConfidenceState::QuestionRaised));
}

#[test]
fn next_event_shows_motion_and_waiting_period() {
    // Art. 61(7): not earlier than 48 hours from the question. With the days alone it is certain on the third day after it.
    for (raised, too_early) in [("2005-02-02T15:00", "2005-02-04T15:00"), ("2005-02-02", "2005-02-04")] {
        let course = CaseRunner::<Confidence>::standing(ConfidenceState::QuestionRaised, raised.parse().unwrap());
        let next = course.next(&weekdays);
        let vote = next.iter().find(|next| next.event == "question-vote").unwrap();
        assert_eq!((vote.motion, vote.after), (Some(Motion::ConfidenceOnDraft), too_early.parse().ok()));
    }
}

#[test]
fn confidence_question_is_limited_to_twice_yearly() {
    let mut course = CaseRunner::<Confidence>::standing(ConfidenceState::DraftNotAdopted, When::from(date(2005, 2, 1)));
    let facts = Facts { proposed_by: Some(Proposer::PrimeMinister), used_this_year: Some(2), ..Facts::default() };
    assert_eq!(
        then(&mut course, ConfidenceEvent::Question, date(2005, 2, 2), &with(&[], facts)),
        refused("condition-twice-a-year", "61(7)")
    );
}

#[test]
fn case_counts_its_own_confidence_questions() {
    let raised = |years: &[i16], stated| {
        let mut course = in_office();
        let mut last = None;
        for (month, year) in (2..).zip(years) {
            then(&mut course, ConfidenceEvent::DraftFails, date(*year, month, 1), &nothing());
            let facts =
                Facts { proposed_by: Some(Proposer::PrimeMinister), used_this_year: stated, ..Facts::default() };
            last = Some(then(&mut course, ConfidenceEvent::Question, date(*year, month, 2), &with(&[], facts)));
            then(&mut course, ConfidenceEvent::QuestionVote, date(*year, month, 9), &vote(&[senate(10), majilis(38)]));
        }
        last.unwrap()
    };
    let third = refused("condition-twice-a-year", "61(7)");
    assert_eq!(raised(&[2005, 2005, 2005], Some(0)), third);
    assert!(!raised(&[2005, 2005], Some(0)).0);
    assert!(!raised(&[2005, 2005, 2006], Some(0)).0, "every year anew");
}

#[test]
fn program_not_rejected_again_is_approved() {
    let approved = |senators, deputies| {
        let mut course = walk::<Confidence>(&[
            (ConfidenceEvent::ConsentVote, date(2005, 1, 10), vote(&[senate(20), majilis(39)])),
            (ConfidenceEvent::ProgramReport, date(2005, 2, 10), nothing()),
            (ConfidenceEvent::RejectionVote, date(2005, 2, 20), vote(&[senate(20), majilis(39)])),
            (ConfidenceEvent::ProgramReport, date(2005, 4, 20), nothing()),
        ]);
        let counts = [senate(senators), majilis(deputies)];
        let result = then(&mut course, ConfidenceEvent::ApprovalVote, date(2005, 5, 1), &vote(&counts));
        (result.0, course.state())
    };
    assert_eq!(approved(20, 39), (false, ConfidenceState::InOffice));
    assert_eq!(approved(30, 38), (false, ConfidenceState::InOffice));
    assert_eq!(approved(13, 26), (false, ConfidenceState::InOffice), "51 of 77 against are no two thirds");
    // 26 of 39 and 52 of 77 against are a rejection, whatever was put to the vote.
    assert_eq!(approved(13, 25), (true, ConfidenceState::ProgramPresentedAgain));
}

#[test]
fn only_deputies_or_government_introduce_drafts() {
    for (proposer, state) in [
        (Proposer::Deputies, BillState::InMajilis),
        (Proposer::Government, BillState::InMajilis),
        (Proposer::President, BillState::Prepared),
    ] {
        let mut course = CaseRunner::<Bill>::new();
        then(&mut course, BillEvent::Submission, date(2005, 1, 10), &by(proposer));
        assert_eq!(course.state(), state, "{proposer}");
    }
}

#[test]
fn second_program_rejection_is_no_confidence() {
    let presented = [
        (ConfidenceEvent::ConsentVote, date(2005, 1, 10), vote(&[senate(20), majilis(39)])),
        (ConfidenceEvent::ProgramReport, date(2005, 2, 10), nothing()),
        (ConfidenceEvent::RejectionVote, date(2005, 2, 20), vote(&[senate(20), majilis(39)])),
        (ConfidenceEvent::ProgramReport, date(2005, 4, 20), nothing()),
    ];
    for (senators, state) in [(26, ConfidenceState::NoConfidence), (25, ConfidenceState::InOffice)] {
        let mut course = walk::<Confidence>(&presented);
        then(&mut course, ConfidenceEvent::RejectionVote, date(2005, 5, 1), &vote(&[senate(senators), majilis(52)]));
        assert_eq!(course.state(), state);
    }
    let mut course = walk::<Confidence>(&presented[..3]);
    then(&mut course, ConfidenceEvent::ProgramReport, date(2005, 4, 21), &nothing());
    assert_eq!((course.state(), late(&course)), (ConfidenceState::ProgramPresentedAgain, Some("67(2)".to_owned())));
}

#[test]
fn second_refusal_of_consent_allows_dissolution() {
    let refused_twice = || {
        walk::<Confidence>(&[
            (ConfidenceEvent::ConsentVote, date(2005, 1, 10), vote(&[senate(20), majilis(38)])),
            (ConfidenceEvent::ConsentVote, date(2005, 1, 20), vote(&[senate(19), majilis(39)])),
        ])
    };
    let dissolve = |change: &dyn Fn(&mut Facts)| {
        let mut facts = Facts {
            president_term_ends: Some(date(2006, 1, 11)),
            last_dissolution: Some(LastDissolution::Never(Never::Never)),
            ..Facts::default()
        };
        change(&mut facts);
        then(&mut refused_twice(), ConfidenceEvent::Dissolution, date(2005, 2, 1), &with(&[], facts))
    };
    assert!(!dissolve(&|_| ()).0);
    assert_eq!(dissolve(&|facts| facts.emergency = Some(true)), refused("condition-unless", "63(2)"));
    assert!(!dissolve(&|facts| facts.president_term_ends = Some(date(2005, 8, 1))).0);
    assert_eq!(
        dissolve(&|facts| facts.president_term_ends = Some(date(2005, 7, 31))),
        refused("condition-not-in-last-six-months", "63(2)")
    );
    assert!(!dissolve(&|facts| facts.last_dissolution = Some(LastDissolution::On(date(2004, 1, 31)))).0);
    assert_eq!(
        dissolve(&|facts| facts.last_dissolution = Some(LastDissolution::On(date(2004, 2, 1)))),
        refused("condition-year-from-dissolution", "63(2)")
    );
}

#[test]
fn stated_political_crisis_allows_dissolution() {
    let dissolve = |political_crisis| {
        let facts = Facts {
            political_crisis,
            president_term_ends: Some(date(2006, 1, 11)),
            last_dissolution: Some(LastDissolution::Never(Never::Never)),
            ..Facts::default()
        };
        let mut course = CaseRunner::<Confidence>::standing(ConfidenceState::InOffice, When::from(date(2004, 1, 10)));
        let entry =
            course.happen(ConfidenceEvent::Dissolution, When::from(date(2005, 2, 1)), &with(&[], facts), &weekdays);
        (course.state(), entry.refused, entry.open)
    };
    assert_eq!(dissolve(Some(true)), (ConfidenceState::Dissolved, false, false));
    assert_eq!(dissolve(Some(false)), (ConfidenceState::InOffice, true, false));
    assert_eq!(dissolve(None), (ConfidenceState::InOffice, false, true));
}

#[test]
fn government_ends_by_resignation_dismissal_or_new_president() {
    let after = |events: &[(ConfidenceEvent, Date)]| {
        let mut course = CaseRunner::<Confidence>::standing(ConfidenceState::InOffice, When::from(date(2005, 1, 10)));
        for (event, day) in events {
            then(&mut course, *event, *day, &nothing());
        }
        course
    };
    let resigned =
        after(&[(ConfidenceEvent::Resignation, date(2005, 3, 4)), (ConfidenceEvent::Acceptance, date(2005, 3, 15))]);
    assert_eq!((resigned.state(), late(&resigned)), (ConfidenceState::Resigned, Some("70(4)".to_owned())));
    let declined =
        after(&[(ConfidenceEvent::Resignation, date(2005, 3, 4)), (ConfidenceEvent::Decline, date(2005, 3, 14))]);
    assert_eq!((declined.state(), late(&declined)), (ConfidenceState::InOffice, None));
    assert_eq!(after(&[(ConfidenceEvent::Release, date(2005, 3, 4))]).state(), ConfidenceState::Resigned);
    let new_president = after(&[(ConfidenceEvent::NewPresident, date(2006, 1, 11))]);
    assert!(new_president.next(&weekdays).iter().any(|next| next.event == "consent-vote"), "a new Government follows");
}

fn accused() -> Vec<(ImpeachmentEvent, Date, Evidence)> {
    let facts = Facts { initiators: Some(26), ..Facts::default() };
    vec![(ImpeachmentEvent::AccusationVote, date(2005, 3, 1), with(&[majilis(39)], facts))]
}

fn concluded() -> Facts {
    let conclusions = [(Expert::SupremeCourt, true), (Expert::ConstitutionalCouncil, true)].into();
    Facts { conclusions, ..Facts::default() }
}

#[test]
fn discharge_needs_three_quarters_of_each_chamber() {
    let mut events = accused();
    events.push((ImpeachmentEvent::ResultsVote, date(2005, 4, 1), vote(&[senate(20)])));
    events.push((ImpeachmentEvent::DischargeVote, date(2005, 5, 1), with(&[senate(30), majilis(58)], concluded())));
    assert_eq!(walk::<Impeachment>(&events).state(), ImpeachmentState::Discharged);
}

#[test]
fn expired_accusation_unseats_initiators() {
    let mut events = accused();
    events.push((ImpeachmentEvent::ResultsVote, date(2005, 4, 1), vote(&[senate(20)])));
    let mut course = walk::<Impeachment>(&events);
    assert_eq!(course.due(&weekdays).unwrap().last_day, date(2005, 5, 1));
    let late = with(&[senate(39), majilis(77)], concluded());
    assert_eq!(
        then(&mut course, ImpeachmentEvent::DischargeVote, date(2005, 5, 2), &late),
        refused("refused-late", "47(2)")
    );
    assert_eq!(course.state(), ImpeachmentState::Rejected);
    let lapse: &Entry = &course.entries()[2];
    let keys: Vec<&str> = lapse.steps.iter().map(|step| step.key.as_str()).collect();
    assert_eq!(keys, ["term-ran-out", "effect-initiators-lose-powers"]);
    assert_eq!(lapse.steps[0].values["last"], Value::Date(date(2005, 5, 1)));
}

#[test]
fn accusation_one_vote_short_is_rejected() {
    let facts = Facts { initiators: Some(26), ..Facts::default() };
    let mut course = CaseRunner::<Impeachment>::new();
    then(&mut course, ImpeachmentEvent::AccusationVote, date(2005, 3, 1), &with(&[majilis(38)], facts));
    assert_eq!(course.state(), ImpeachmentState::Rejected);
}

#[test]
fn discharge_awaits_supreme_court_conclusion() {
    let mut events = accused();
    events.push((ImpeachmentEvent::ResultsVote, date(2005, 4, 1), vote(&[senate(20)])));
    let mut course = walk::<Impeachment>(&events);
    let facts = Facts { conclusions: [(Expert::ConstitutionalCouncil, true)].into(), ..Facts::default() };
    assert_eq!(
        then(&mut course, ImpeachmentEvent::DischargeVote, date(2005, 4, 20), &with(&[senate(39), majilis(77)], facts)),
        (false, "facts-missing".to_owned(), "47(2)".to_owned())
    );
    assert!(course.entries().last().unwrap().open);
    assert_eq!(course.state(), ImpeachmentState::ResultsTransferred);
}

#[test]
fn release_needs_two_conclusions_and_three_quarters() {
    let commission = Some(Commission { senate: 3, majilis: 3, physicians: 5 });
    let path = [
        (ReleaseEvent::CommissionFormation, date(2005, 1, 10), with(&[], Facts { commission, ..Facts::default() })),
        (ReleaseEvent::IncapacityConclusion, date(2005, 2, 10), nothing()),
        (ReleaseEvent::CouncilConfirmation, date(2005, 2, 20), nothing()),
    ];
    for (senators, state) in [(30, ReleaseState::Released), (29, ReleaseState::NotReleased)] {
        let mut course = walk::<Release>(&path);
        then(&mut course, ReleaseEvent::ReleaseVote, date(2005, 3, 1), &vote(&[senate(senators), majilis(58)]));
        assert_eq!(course.state(), state);
    }
    let mut early = walk::<Release>(&path[..2]);
    assert_eq!(
        then(&mut early, ReleaseEvent::ReleaseVote, date(2005, 3, 1), &vote(&[senate(39), majilis(77)])),
        refused("refused-order", "47(1)")
    );
}

#[test]
fn second_appeal_obliges_president() {
    let facts = Facts { initiators: Some(26), ..Facts::default() };
    let path = [
        (MinisterEvent::AppealVote, date(2005, 1, 10), with(&[majilis(52)], facts)),
        (MinisterEvent::AppealRefusal, date(2005, 1, 20), nothing()),
    ];
    let mut early = walk::<MinisterDischarge>(&path);
    assert_eq!(
        then(&mut early, MinisterEvent::SecondAppealVote, date(2005, 7, 10), &vote(&[majilis(52)])),
        refused("refused-early", "57(6)")
    );
    let mut course = walk::<MinisterDischarge>(&path);
    assert_eq!(course.next(&weekdays)[0].after, Some(When::from(date(2005, 7, 10))));
    then(&mut course, MinisterEvent::SecondAppealVote, date(2005, 7, 11), &vote(&[majilis(52)]));
    assert_eq!(course.state(), MinisterState::AppealedAgain);
}

#[test]
fn other_chamber_cannot_repeat_appeal() {
    let facts = Facts { initiators: Some(26), ..Facts::default() };
    let mut course = walk::<MinisterDischarge>(&[
        (MinisterEvent::AppealVote, date(2005, 1, 10), with(&[majilis(52)], facts)),
        (MinisterEvent::AppealRefusal, date(2005, 1, 20), nothing()),
    ]);
    let other = then(&mut course, MinisterEvent::SecondAppealVote, date(2005, 9, 1), &vote(&[senate(26)]));
    assert_eq!((other, course.state()), (refused("refused-other-body", "57(6)"), MinisterState::AppealRefused));
}

#[test]
fn court_can_appeal_alone() {
    let course = walk::<Appeal>(&[(AppealEvent::CourtsAppeal, date(2005, 1, 10), nothing())]);
    assert_eq!(course.state(), AppealState::Pending);
}

#[test]
fn council_overrules_objections_with_five_of_seven() {
    let council = |votes_for| {
        vote(&[BodyCount::totals(
            Body::ConstitutionalCouncil,
            7,
            7,
            Answers { votes_for, against: 7 - votes_for, abstained: 0 },
        )])
    };
    let path = [
        (AppealEvent::Appeal, date(2005, 1, 10), by(Proposer::SenateChairperson)),
        (AppealEvent::ResolutionVote, date(2005, 2, 10), council(4)),
        (AppealEvent::Objection, date(2005, 2, 20), nothing()),
    ];
    for (votes, state) in [(5, AppealState::ObjectionsOverruled), (4, AppealState::ConsideredNotAdopted)] {
        let mut course = walk::<Appeal>(&path);
        then(&mut course, AppealEvent::OverruleVote, date(2005, 3, 1), &council(votes));
        assert_eq!(course.state(), state);
    }
    let mut course = walk::<Appeal>(&path[..1]);
    then(&mut course, AppealEvent::ResolutionVote, date(2005, 2, 11), &council(7));
    assert_eq!((course.state(), late(&course)), (AppealState::Resolved, Some("73(3)".to_owned())));
    let mut urgent = walk::<Appeal>(&path[..1]);
    then(&mut urgent, AppealEvent::UrgencyDemand, date(2005, 1, 12), &by(Proposer::President));
    assert_eq!(urgent.due(&weekdays).unwrap().last_day, date(2005, 1, 20));
}

#[test]
fn named_case_matches_typed_case() {
    let occurrence = |event: &str, day, evidence| Occurrence { event: event.to_owned(), at: When::from(day), evidence };
    let case = Case {
        standing: None,
        before: Vec::new(),
        events: vec![
            occurrence("submission", date(2005, 1, 10), by(Proposer::Deputies)),
            occurrence("majilis-approval", date(2005, 2, 1), vote(&[majilis(39)])),
        ],
        until: Some(date(2005, 2, 2)),
    };
    let account = procedures::find("bill").unwrap().run(&case, &weekdays).unwrap();
    assert_eq!(account.state, "in-senate");
    assert_eq!(account.due.unwrap().last_day, date(2005, 4, 2));
    let next: Vec<&str> = account.next.iter().map(|next| next.event.as_str()).collect();
    assert_eq!(next, ["senate-approval", "senate-rejection", "senate-amendments"]);
    let unknown = Case { events: vec![occurrence("no-such", date(2005, 1, 10), nothing())], ..Case::default() };
    let error = procedures::find("bill").unwrap().run(&unknown, &weekdays).unwrap_err();
    assert_eq!(error, CaseError::UnknownEvent { name: "no-such".to_owned() });
    assert!(procedures::find("no-such").is_none());
}

/// Checks the invariants of a procedure's table.
fn check_table<P: Procedure>() {
    let mut pairs = Vec::new();
    let mut reached = vec![P::START];
    for edge in P::EDGES {
        let pair = (edge.from, edge.event);
        assert!(!pairs.contains(&pair), "{pair:?} stands twice");
        pairs.push(pair);
        reached.extend([Some(edge.to), edge.otherwise, edge.invalid].into_iter().flatten());
        if let Some(Vote::Motion(motion)) = edge.vote {
            let missing: Vec<&Condition> = motion
                .rule()
                .conditions
                .iter()
                .filter(|condition| !kept_by_the_course(**condition) && !edge.conditions.contains(condition))
                .collect();
            assert!(missing.is_empty(), "{:?} does not check {missing:?}", edge.event);
        } else {
            assert!(edge.otherwise.is_none() || edge.vote.is_some(), "{:?} is no vote", edge.event);
        }
    }
    for group in P::GROUPS {
        assert!(group.edges.iter().all(|edge| edge.vote.is_none()), "{}: a vote", group.name);
        reached.extend(group.edges.iter().map(|edge| edge.to));
    }
    reached.extend(P::DEADLINES.iter().filter_map(|deadline| deadline.lapse));
    for state in P::State::all() {
        assert!(reached.contains(state), "{state:?} cannot be reached");
    }
    for effect in P::EFFECTS {
        let key = format!("effect-{}", effect.key);
        assert!(procedure::STEPS.iter().any(|(known, _)| *known == key), "{key}");
    }
}

/// Identifies the preconditions that a procedure's order of events, terms or first event already enforce.
fn kept_by_the_course(condition: Condition) -> bool {
    matches!(
        condition,
        Condition::Stated(..)
            | Condition::TwoReadings
            | Condition::MonthFromObjections
            | Condition::TwoMonthsFromAccusation
            | Condition::SixMonthsFromFirstAppeal
            | Condition::FortyEightHoursFromCall
            | Condition::TwiceAYear
            | Condition::ProposedBy(..)
            | Condition::NotActingPresident
            | Condition::EqualCommission
            | Condition::GovernmentResolution
    ) || matches!(condition, Condition::Unless(_, "61(4)") | Condition::Concluded(_, "47(1)"))
}

#[test]
fn every_table_is_valid() {
    check_table::<Bill>();
    check_table::<Urgency>();
    check_table::<Amendment>();
    check_table::<Confidence>();
    check_table::<Impeachment>();
    check_table::<Release>();
    check_table::<MinisterDischarge>();
    check_table::<Appeal>();
    let names: BTreeSet<&str> = PROCEDURES.iter().map(|table| table.name).collect();
    assert_eq!(names.len(), 8);
}

#[test]
fn docs_contain_every_diagram() {
    let page = include_str!("../../../docs/reference/procedures.md");
    for table in PROCEDURES {
        let expected = format!("```mermaid\n{}```\n", (table.diagram)());
        assert!(
            page.contains(&expected),
            "docs/reference/procedures.md does not hold this diagram of `{}`:\n{expected}",
            table.name
        );
    }
    assert_eq!(page.matches("```mermaid").count(), PROCEDURES.len());
}
