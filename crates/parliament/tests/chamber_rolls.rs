//! Tests roll-call lists: counted rows, excluded rows, and decisions that depend on an unreadable row.

use jiff::civil::date;
use saylau_parliament::term::When;
use saylau_parliament::votes::chamber::{self, VoteOutcome};
use saylau_parliament::votes::condition::Facts;
use saylau_parliament::votes::motion::Motion;
use saylau_parliament::votes::roll::{
    self, Answers, Body, BodyCount, Choice, Counted, Doubt, MemberVote, Roll, RollCall, Stray,
};
use saylau_tally::finding::Severity;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

fn id(text: &str) -> Id {
    Id::new(text).expect("an identifier")
}

/// Members `s1` to `s39` or `m1` to `m77`.
fn members(prefix: &str, number: u64) -> Vec<Id> {
    (1..=number).map(|index| id(&format!("{prefix}{index}"))).collect()
}

fn majilis() -> Roll {
    Roll { body: Body::Majilis, members: members("m", 77), seats: None, chairperson: None }
}

fn senate() -> Roll {
    Roll { body: Body::Senate, members: members("s", 39), seats: None, chairperson: None }
}

fn row(member: &str, body: Body, choice: Choice) -> MemberVote {
    MemberVote { member: id(member), body, choice: Some(choice), cast_by: None, resembles: None, place: None }
}

/// The first `votes_for` deputies of the Majilis vote for, the others up to `present` against.
fn votes(votes_for: u64, present: u64) -> Vec<MemberVote> {
    (1..=77)
        .map(|index| {
            let choice = if index <= votes_for {
                Choice::For
            } else if index <= present {
                Choice::Against
            } else {
                Choice::Absent
            };
            row(&format!("m{index}"), Body::Majilis, choice)
        })
        .collect()
}

fn codes(call: &RollCall) -> Vec<&str> {
    call.findings.iter().map(|finding| finding.code.as_str()).collect()
}

fn resolution(counts: &[BodyCount]) -> VoteOutcome {
    chamber::decide(Motion::Resolution, When::from(date(2005, 3, 4)), &Facts::default(), counts)
        .expect("one Chamber")
        .outcome
}

#[test]
fn clean_list_gives_totals() {
    let rows = [Choice::For, Choice::Against, Choice::Abstained, Choice::DidNotVote, Choice::Absent]
        .into_iter()
        .cycle()
        .take(77)
        .zip(1..)
        .map(|(choice, index)| row(&format!("m{index}"), Body::Majilis, choice))
        .collect::<Vec<_>>();
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(
        call.counts,
        [BodyCount::totals(Body::Majilis, 77, 62, Answers { votes_for: 16, against: 16, abstained: 15 })]
    );
    assert!(call.findings.is_empty() && call.set_aside.is_empty());
}

#[test]
fn each_member_is_listed_once() {
    let roll = Roll { members: members("s", 4), ..senate() };
    let mut rows = vec![row("s2", Body::Senate, Choice::For), row("s1", Body::Senate, Choice::Abstained)];
    rows.extend([row("s1", Body::Senate, Choice::Abstained), row("guest", Body::Senate, Choice::For)]);
    rows.extend([row("s4", Body::Senate, Choice::For), row("s4", Body::Senate, Choice::Absent)]);
    let call = roll::count(&[roll], &rows, &[]);
    let listed: Vec<_> = call.members.iter().map(|member| (member.member.as_str(), member.counted)).collect();
    let known = Counted::Choice;
    assert_eq!(
        listed,
        [
            ("s1", known(Choice::Abstained)),
            ("s2", known(Choice::For)),
            ("s3", Counted::NoRow),
            ("s4", Counted::NotKnown)
        ]
    );
}

#[test]
fn proxy_vote_is_not_counted() {
    let mut rows = votes(39, 60);
    rows[38].cast_by = Some(id("m1"));
    rows[37].cast_by = Some(id("m38"));
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(codes(&call), ["vote-by-proxy", "deputy-without-vote"]);
    assert_eq!(call.findings[0].values["cast_by"], Value::Text("m1".to_owned()));
    assert_eq!(
        call.counts,
        [BodyCount::totals(Body::Majilis, 77, 59, Answers { votes_for: 38, against: 21, abstained: 0 })]
    );
    assert_eq!(call.set_aside.into_iter().collect::<Vec<_>>(), [(38, "vote-by-proxy".to_owned())]);
    assert_eq!(resolution(&call.counts), VoteOutcome::NotAdopted, "38 of 77 are one short of a majority");
}

#[test]
fn non_member_is_not_counted() {
    let mut rows = votes(38, 60);
    rows.push(row("guest", Body::Majilis, Choice::For));
    rows.push(row("s1", Body::Majilis, Choice::For));
    let call = roll::count(&[majilis(), senate()], &rows, &[]);
    assert_eq!(codes(&call)[..2], ["deputy-not-on-roll", "deputy-not-on-roll"]);
    assert_eq!(call.counts[0].votes_for, 38);
    assert_eq!(call.set_aside.len(), 2);
}

#[test]
fn unattributed_row_may_belong_to_missing_member() {
    // 38 of 77 and a row "for" that names nobody: 39 are the majority, unless all the others have a row of their own.
    let decided = |present: usize, choice, seats| {
        let mut rows = votes(38, 77)[..present].to_vec();
        rows.push(row("m 77", Body::Majilis, choice));
        let roll = Roll { seats, ..majilis() };
        resolution(&roll::count(&[roll], &rows, &[]).counts)
    };
    assert_eq!(decided(76, Choice::For, None), VoteOutcome::Unresolved);
    assert_eq!(decided(76, Choice::Against, None), VoteOutcome::NotAdopted);
    assert_eq!(decided(77, Choice::For, None), VoteOutcome::NotAdopted);
    assert_eq!(decided(77, Choice::For, Some(78)), VoteOutcome::Unresolved, "somebody may be missing from the roll");
}

#[test]
fn row_without_body_can_change_quorum_and_threshold() {
    for (present, votes_for, stray, outcome) in [
        (51, 51, Some(Choice::Against), VoteOutcome::Unresolved),
        (51, 51, Some(Choice::Absent), VoteOutcome::NoQuorum),
        (60, 38, None, VoteOutcome::Unresolved),
        (60, 37, None, VoteOutcome::NotAdopted),
    ] {
        let rows = &votes(votes_for, present)[..usize::try_from(present).unwrap()];
        let call = roll::count(&[majilis()], rows, &[Stray { body: None, choice: stray }]);
        assert_eq!(resolution(&call.counts), outcome, "{present} {votes_for} {stray:?}");
        let elsewhere = Stray { body: Some(Body::Senate), choice: stray };
        assert_ne!(resolution(&roll::count(&[majilis()], rows, &[elsewhere]).counts), VoteOutcome::Unresolved);
    }
}

#[test]
fn unknown_caster_may_be_member() {
    let mut rows = votes(39, 60);
    rows[0].cast_by = Some(id("m 1"));
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(codes(&call), ["vote-by-proxy", "deputy-without-vote"]);
    assert_eq!(resolution(&call.counts), VoteOutcome::Unresolved);
}

#[test]
fn identical_duplicate_counts_once() {
    let mut rows = votes(38, 60);
    rows.push(row("m1", Body::Majilis, Choice::For));
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(codes(&call), ["deputy-repeated"]);
    assert_eq!(
        call.counts,
        [BodyCount::totals(Body::Majilis, 77, 60, Answers { votes_for: 38, against: 22, abstained: 0 })]
    );
    assert_eq!(call.set_aside.keys().copied().collect::<Vec<_>>(), [77]);
}

#[test]
fn conflicting_votes_are_set_aside() {
    let mut rows = votes(39, 60);
    rows.push(row("m1", Body::Majilis, Choice::Against));
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(codes(&call), ["deputy-votes-differ", "deputy-votes-differ"]);
    assert_eq!(call.findings[0].severity, Severity::Blocking);
    let expected = BodyCount {
        doubt: Doubt { votes: 1, ..Doubt::default() },
        ..BodyCount::totals(Body::Majilis, 77, 60, Answers { votes_for: 38, against: 21, abstained: 0 })
    };
    assert_eq!(call.counts, [expected]);
    assert_eq!(resolution(&call.counts), VoteOutcome::Unresolved, "39 would do, 38 would not");
}

#[test]
fn misspelt_duplicate_is_doubt() {
    for (choice, outcome) in [(Choice::Against, VoteOutcome::Unresolved), (Choice::For, VoteOutcome::Adopted)] {
        let mut rows = votes(39, 77);
        rows.push(MemberVote { resembles: Some(id("m1")), ..row("m 1", Body::Majilis, choice) });
        let call = roll::count(&[majilis()], &rows, &[]);
        assert_eq!(resolution(&call.counts), outcome);
    }
}

#[test]
fn unreadable_vote_is_doubt_not_absence() {
    let mut rows = votes(39, 52);
    rows[0].choice = None;
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(codes(&call), ["vote-unreadable"]);
    let doubt = Doubt { votes: 1, present: 1, ..Doubt::default() };
    assert_eq!(
        call.counts,
        [BodyCount {
            doubt,
            ..BodyCount::totals(Body::Majilis, 77, 51, Answers { votes_for: 38, against: 13, abstained: 0 })
        }]
    );
    assert_eq!(resolution(&call.counts), VoteOutcome::Unresolved);
}

#[test]
fn immaterial_doubt_keeps_decision() {
    for (votes_for, outcome) in [(41, VoteOutcome::Adopted), (38, VoteOutcome::NotAdopted)] {
        let mut rows = votes(votes_for, 60);
        rows.push(row("m1", Body::Majilis, Choice::Against));
        let call = roll::count(&[majilis()], &rows, &[]);
        assert_eq!(resolution(&call.counts), outcome, "{votes_for}");
    }
}

#[test]
fn member_of_both_chambers_counts_in_neither() {
    let mut upper = senate();
    upper.members[0] = id("m1");
    let mut rows = votes(60, 77);
    rows.push(row("m1", Body::Senate, Choice::For));
    let call = roll::count(&[upper, majilis()], &rows, &[]);
    assert_eq!(codes(&call)[0], "deputy-in-both-chambers");
    assert_eq!(call.findings[0].severity, Severity::Blocking);
    assert_eq!(call.counts[1].votes_for, 59);
    assert_eq!(call.counts[1].doubt, Doubt { votes: 1, present: 1, seats: 1, ..Doubt::default() });
    assert_eq!(call.set_aside.keys().copied().collect::<Vec<_>>(), [0, 77]);
}

#[test]
fn doubtful_quorum_is_unresolved() {
    let mut rows = votes(52, 52);
    rows.push(row("m1", Body::Majilis, Choice::Absent));
    let call = roll::count(&[majilis()], &rows, &[]);
    assert_eq!(call.counts[0].present, Some(51));
    assert_eq!(resolution(&call.counts), VoteOutcome::Unresolved);
}

#[test]
fn duplicate_roll_entry_is_one_member() {
    let mut roll = majilis();
    roll.members[76] = id("m1");
    let call = roll::count(&[roll], &votes(39, 60)[..76], &[]);
    assert_eq!(codes(&call), ["roll-repeats-deputy"]);
    assert_eq!(call.counts[0].total, 76);
}

#[test]
fn member_without_row_is_absent_and_in_base() {
    let call = roll::count(&[majilis()], &votes(39, 60)[..60], &[]);
    assert_eq!(codes(&call), ["deputy-without-vote"]);
    assert_eq!(
        call.counts,
        [BodyCount::totals(Body::Majilis, 77, 60, Answers { votes_for: 39, against: 21, abstained: 0 })]
    );
}

#[test]
fn council_chairperson_vote_is_recorded() {
    let council =
        Roll { body: Body::ConstitutionalCouncil, members: members("c", 7), seats: None, chairperson: Some(id("c1")) };
    let rows: Vec<MemberVote> = (1..=6)
        .map(|index| {
            let choice = if index <= 3 { Choice::For } else { Choice::Against };
            row(&format!("c{index}"), Body::ConstitutionalCouncil, choice)
        })
        .collect();
    let call = roll::count(&[council], &rows, &[]);
    assert_eq!(call.counts[0].chairperson, Some(Choice::For));
    let decision =
        chamber::decide(Motion::CouncilDecision, When::from(date(2005, 3, 4)), &Facts::default(), &call.counts)
            .unwrap();
    assert_eq!(decision.outcome, VoteOutcome::Adopted);
}

#[test]
fn every_row_is_counted_or_set_aside() {
    let mut rows = votes(30, 60);
    rows.push(row("m1", Body::Majilis, Choice::Against));
    rows.push(row("m2", Body::Majilis, Choice::For));
    rows.push(row("stranger", Body::Majilis, Choice::For));
    rows[5].cast_by = Some(id("m9"));
    let call = roll::count(&[majilis()], &rows, &[]);
    let count = &call.counts[0];
    let absent = rows.iter().filter(|row| row.choice == Some(Choice::Absent)).count();
    let voted = count.votes_for + count.against.unwrap() + count.abstained.unwrap();
    assert_eq!(usize::try_from(voted).unwrap() + absent + call.set_aside.len(), rows.len());
}
