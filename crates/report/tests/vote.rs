//! Tests that verification detects a false vote result even if all its digests are consistent.

use jiff::civil::date;
use saylau_parliament::term::When;
use saylau_parliament::votes::chamber::{Decision, VoteOutcome, decide};
use saylau_parliament::votes::condition::Facts;
use saylau_parliament::votes::motion::Motion;
use saylau_parliament::votes::roll::{
    Body, BodyCount, Choice, Counted, CountedMember, MemberVote, Roll, RollCall, count,
};
use saylau_report::{CheckKind, Status, Vote, VoteDocuments, verify_vote};
use saylau_tally::text::{Id, Text};

fn id(text: &str) -> Id {
    Id::new(text).unwrap()
}

/// Returns a roll call of three senators: one for, one against and one without a row.
fn roll_call() -> RollCall {
    let members = ["a", "b", "c"].map(id).to_vec();
    let row = |member: &str, choice| MemberVote {
        member: id(member),
        body: Body::Senate,
        choice: Some(choice),
        cast_by: None,
        resembles: None,
        place: None,
    };
    let rows = [row("a", Choice::For), row("b", Choice::Against)];
    count(&[Roll { body: Body::Senate, members, seats: None, chairperson: None }], &rows, &[])
}

fn resolution(counts: &[BodyCount]) -> Decision {
    decide(Motion::Resolution, When::from(date(2005, 3, 4)), &Facts::default(), counts).unwrap()
}

fn vote<'a>(call: &'a RollCall, facts: &'a Facts, decision: &'a Decision) -> Vote<'a> {
    Vote {
        title: None,
        facts,
        counts: &call.counts,
        members: Some(&call.members),
        decision,
        findings: &[],
        set_aside: &[],
        sources: &[],
        provisional: false,
        program: saylau_record::release::PROGRAM.to_owned(),
    }
}

/// Writes the result of a vote and returns the checks that fail.
fn failures(vote: &Vote) -> Vec<CheckKind> {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    VoteDocuments::of(vote).unwrap().write(&out).unwrap();
    let checks = verify_vote(&out, None).unwrap().checks;
    checks.iter().filter(|check| check.status == Status::Failed).map(|check| check.kind).collect()
}

#[test]
fn valid_result_passes() {
    let (call, facts) = (roll_call(), Facts::default());
    let decision = resolution(&call.counts);
    assert_eq!(decision.outcome, VoteOutcome::NotAdopted);
    assert_eq!(failures(&vote(&call, &facts, &decision)), []);
}

#[test]
fn detects_wrong_outcome() {
    let (call, facts) = (roll_call(), Facts::default());
    let decision = Decision { outcome: VoteOutcome::Adopted, ..resolution(&call.counts) };
    assert_eq!(failures(&vote(&call, &facts, &decision)), [CheckKind::Outcomes]);
}

#[test]
fn detects_roll_call_mismatch() {
    let (mut call, facts) = (roll_call(), Facts::default());
    let decision = resolution(&call.counts);
    for counted in [Counted::Choice(Choice::For), Counted::Choice(Choice::Absent), Counted::NotKnown, Counted::NoRow] {
        call.members[1] = CountedMember { counted, ..call.members[1].clone() };
        assert_eq!(failures(&vote(&call, &facts, &decision)), [CheckKind::Votes], "{counted:?}");
    }
    call.members.pop();
    call.members[1].counted = Counted::Choice(Choice::Against);
    assert_eq!(failures(&vote(&call, &facts, &decision)), [CheckKind::Votes], "a member is missing");
}

#[test]
fn open_vote_must_be_provisional() {
    let (mut call, facts) = (roll_call(), Facts::default());
    call.counts[0].present = None;
    let decision = resolution(&call.counts);
    assert_eq!(decision.outcome, VoteOutcome::Unresolved);
    let open = Vote { members: None, ..vote(&call, &facts, &decision) };
    assert!(open.is_open());
    assert_eq!(failures(&open), [CheckKind::Certified]);
    assert_eq!(failures(&Vote { provisional: true, ..open }), []);
}

#[test]
fn secret_vote_rejects_member_names() {
    let (call, facts) = (roll_call(), Facts { secret: Some(true), ..Facts::default() });
    let decision = resolution(&call.counts);
    let error = VoteDocuments::of(&vote(&call, &facts, &decision)).unwrap_err().to_string();
    assert!(error.contains("secret"), "{error}");
}

#[test]
fn title_markup_is_escaped() {
    let (call, facts) = (roll_call(), Facts::default());
    let decision = resolution(&call.counts);
    let title = Text { kk: Some("<script>alert(1)</script>".to_owned()), ru: None, en: None };
    let documents = VoteDocuments::of(&Vote { title: Some(&title), ..vote(&call, &facts, &decision) }).unwrap();
    let page = documents.files().iter().find(|(name, _)| *name == "report.html").unwrap();
    let page = String::from_utf8(page.1.clone()).unwrap();
    assert!(!page.contains("<script>alert") && page.contains("alert(1)"));
}
