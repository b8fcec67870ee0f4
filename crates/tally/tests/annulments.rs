//! Annulments: where the law orders repeat voting, open seats, the quarter, and the quorum.

use jiff::civil::date;
use saylau_tally::annulment::{AnnulledStation, Annulment, Area};
use saylau_tally::count::{Account, ContestCount, ContestSums};
use saylau_tally::election::{ContestKind, Round};
use saylau_tally::law::{self, Case, Edition, RepeatVoting, annulment_rule};
use saylau_tally::outcome::{DecisionKind, Determination, Outcome, QuestionKind};
use saylau_tally::text::{Id, Text};

use super::polls::{Poll, REFERENDUM, assert_steps_are_listed, edition, id, poll};

/// Returns an annulment of `stations` stations, each with 100 voters and 90 ballots.
fn annulment(area: Area, stations: u64, votes_again: bool) -> Annulment {
    let station = |number: u64| AnnulledStation {
        voters: Some(100),
        ballots: Some(90),
        ..AnnulledStation::new(id(&number.to_string()), None, Id::nation())
    };
    Annulment {
        area,
        place: id("1"),
        author: Text::same("Commission"),
        date: date(2005, 12, 8),
        reason: Text::same("Violations"),
        votes_again,
        repeat_date: None,
        part: None,
        stations: (1..=stations).map(station).collect(),
    }
}

fn decide(poll: &Poll, sums: &ContestSums, annulment: Annulment) -> Determination {
    let mut contest = poll.contest("contest", Round::First);
    contest.annulments.push(annulment);
    let case = Case { contest: &contest, sums, first_round: None, regions: &[], decisions: &poll.decisions };
    let determination = law::decide(case, edition("2004")).unwrap().remove(0);
    assert_steps_are_listed(&determination);
    determination
}

#[test]
fn law_says_where_voting_is_repeated() {
    use ContestKind::{MajilisConstituency, MajilisList, President, Senate};
    use RepeatVoting::{Excluded, Required, Unstated};
    let cases = [
        (President, Area::Station, date(2005, 12, 4), "68(3)", Required),
        (President, Area::Station, date(1999, 1, 10), "68(3)", Required),
        (President, Area::Station, date(2027, 1, 10), "44(1-1)", Unstated),
        (Senate, Area::Constituency, date(2005, 8, 19), "82(2)", Excluded),
        (MajilisList, Area::Region, date(2004, 9, 19), "12", Unstated),
        (MajilisList, Area::Region, date(2007, 8, 18), "95", Required),
        (MajilisList, Area::Station, date(2023, 3, 19), "12", Unstated),
        (MajilisList, Area::Station, date(2026, 8, 23), "44(1-1)", Unstated),
        (MajilisConstituency, Area::Constituency, date(1999, 10, 10), "98(2)", Excluded),
        (MajilisConstituency, Area::Constituency, date(2004, 9, 19), "98(2)", Excluded),
        (MajilisConstituency, Area::Constituency, date(2023, 3, 19), "95(1)", Unstated),
    ];
    for (kind, area, day, article, rule) in cases {
        let (citation, found) = annulment_rule(&kind, area, Edition::on(day).unwrap());
        assert_eq!((&*citation.article, found), (article, rule), "{kind:?} {area:?} {day}");
    }
}

#[test]
fn annulled_constituency_has_open_seat() {
    let senate = poll(ContestKind::Senate, &[("a", 0), ("b", 0)]);
    let nothing = ContestCount { contest: id("contest"), stations: Vec::new() }.sums().unwrap();
    let found = decide(&senate, &nothing, annulment(Area::Constituency, 1, false));
    let steps: Vec<_> = found.steps.iter().map(|step| (step.key.as_str(), &*step.citation.article)).collect();
    assert_eq!(steps, [("annulled", "82(2)"), ("annulled-seat-open", "80")]);
    assert_eq!((found.outcome, found.flags), (Outcome::RepeatElection, Vec::new()));
}

#[test]
fn quarter_is_flagged_from_exactly_a_quarter() {
    let president = poll(ContestKind::President, &[("a", 60), ("b", 40)]);
    for (annulled, counted, is_flagged) in [(3, 5, true), (2, 6, true), (2, 7, false)] {
        let mut sums = president.sums("contest");
        sums.constituencies.get_mut(&Id::nation()).unwrap().stations = counted;
        let flags = decide(&president, &sums, annulment(Area::Station, annulled, true)).flags;
        assert_eq!(
            flags.iter().any(|flag| flag.key == "quarter-of-stations-annulled"),
            is_flagged,
            "{annulled} and {counted}"
        );
    }
}

#[test]
fn quorum_that_depends_on_annulled_voters_needs_ruling() {
    const READINGS: [&str; 3] = ["without-annulled", "with-annulled-voters", "with-annulled-ballots"];
    // 200 voters are counted and 100 annulled, whether the number is stated or summed.
    for is_stated in [false, true] {
        let outcome = |yes, ruling: Option<&str>| {
            let mut question = poll(REFERENDUM, &[("yes", yes), ("no", 0)]).account(Account::Invalid, 0);
            question = if is_stated { question.entitled(300) } else { question.account(Account::OnList, 200) };
            if let Some(ruling) = ruling {
                question = question.with_decision(QuestionKind::Reading, &READINGS, &[ruling]);
                question.decisions[0].by = DecisionKind::Ruling;
            }
            decide(&question, &question.sums("contest"), annulment(Area::Station, 1, false)).outcome
        };
        assert_eq!(outcome(151, None), Outcome::Adopted);
        assert_eq!(outcome(60, None), Outcome::NotValid);
        for yes in [61, 150] {
            assert!(matches!(outcome(yes, None), Outcome::Unresolved { .. }), "{yes}");
        }
        let (adopted, not_valid) = (Outcome::Adopted, Outcome::NotValid);
        assert_eq!(
            READINGS.map(|ruling| outcome(150, Some(ruling))),
            [&adopted, &not_valid, &adopted].map(Outcome::clone)
        );
        assert_eq!(
            READINGS.map(|ruling| outcome(61, Some(ruling))),
            [&not_valid, &not_valid, &adopted].map(Outcome::clone)
        );
    }
}
