//! Absences counted over several votes by name: more than three times is at least four (Art. 52(2)).

use jiff::civil::{Date, date};
use saylau_parliament::votes::absences::absences;
use saylau_parliament::votes::roll::{Body, Choice, Counted, CountedMember};
use saylau_tally::text::Id;

fn vote(members: &[(&str, Counted)]) -> Vec<CountedMember> {
    let of = |(name, counted): &(&str, Counted)| CountedMember {
        body: Body::Senate,
        member: Id::new(*name).unwrap(),
        counted: *counted,
        place: None,
    };
    members.iter().map(of).collect()
}

const ABSENT: Counted = Counted::Choice(Choice::Absent);
const FOR: Counted = Counted::Choice(Choice::For);
/// Present, without a vote.
const SILENT: Counted = Counted::Choice(Choice::DidNotVote);

/// Returns whether each member was absent more than three times, and the number of absences.
fn found(votes: &[(Date, Vec<CountedMember>)]) -> Vec<(String, usize, Option<bool>)> {
    let all = absences(votes.iter().map(|(on, members)| (*on, members.as_slice())));
    all.iter().map(|one| (one.member.to_string(), one.absent.len(), one.more_than_thrice())).collect()
}

#[test]
fn absence_counts_once_per_sitting() {
    // Five votes at four sittings: a is absent from all, b from three, c was there and did not vote.
    let days = [1, 1, 2, 3, 4].map(|day| date(2004, 3, day));
    let votes = days.map(|day| {
        let b = if day == date(2004, 3, 4) { FOR } else { ABSENT };
        (day, vote(&[("a", ABSENT), ("b", b), ("c", SILENT)]))
    });
    assert_eq!(found(&votes), [("a".to_owned(), 4, Some(true)), ("b".to_owned(), 3, Some(false))]);
}

#[test]
fn unclear_fourth_absence_is_undetermined() {
    let three = [1, 2, 3].map(|day| (date(2004, 3, day), vote(&[("a", ABSENT), ("b", FOR)])));
    let with = |more: &[&[(&str, Counted)]]| {
        let fourth = more.iter().map(|members| (date(2004, 3, 4), vote(members)));
        found(&three.iter().cloned().chain(fourth).collect::<Vec<_>>())[0].clone()
    };
    let open = ("a".to_owned(), 3, None);
    assert_eq!(with(&[&[("a", Counted::NoRow), ("b", FOR)]]), open);
    assert_eq!(with(&[&[("a", Counted::NotKnown), ("b", FOR)]]), open);
    assert_eq!(with(&[&[("b", FOR)]]), open, "another roll, or another spelling");
    // The text does not say whether leaving early is an absence.
    assert_eq!(with(&[&[("a", FOR), ("b", FOR)], &[("a", ABSENT), ("b", FOR)]]), open);
    assert_eq!(with(&[&[("a", FOR), ("b", FOR)]]), ("a".to_owned(), 3, Some(false)));
}
