//! Checks that each value's displayed name equals its serialised name.

use saylau_parliament::calendar::{self, Fact, Matter};
use saylau_parliament::eligibility::{self, Requirement, Right};
use saylau_parliament::procedures;
use saylau_parliament::votes::chamber::VoteOutcome;
use saylau_tally::finding::Source;
use saylau_tally::outcome::QuestionKind;
use serde::Serialize;

/// Returns a value's serialised name, which is the key if the value has fields.
fn written(value: &impl Serialize) -> String {
    match serde_json::to_value(value).unwrap() {
        serde_json::Value::String(name) => name,
        serde_json::Value::Object(with_figures) => with_figures.into_iter().next().unwrap().0,
        other => panic!("not a name: {other}"),
    }
}

fn same<T: Serialize + Copy>(values: &[T], name: fn(T) -> &'static str) {
    for value in values {
        assert_eq!(name(*value), written(value));
    }
}

#[test]
fn name_matches_serialised_name() {
    use QuestionKind::{Admission, MissingFigure, Reading, RunoffPair, Seat, Winner};
    use VoteOutcome::{Adopted, Inadmissible, NoQuorum, NotAdopted, Quorate, Unresolved};
    same(&[RunoffPair, Winner, Seat, Admission, Reading, MissingFigure], QuestionKind::name);
    same(&[Quorate, Adopted, NotAdopted, NoQuorum, Inadmissible, Unresolved], VoteOutcome::name);
    {
        use calendar::Verdict::{self, CannotBeEstablished, Disputed, Lawful, NotApplicable, NotLawful};
        same(&[Lawful, NotLawful, CannotBeEstablished, Disputed, NotApplicable], Verdict::name);
    }
    {
        use eligibility::Verdict::{self, CannotBeEstablished, Eligible, NotEligible, WordingNotHeld};
        same(&[Eligible, NotEligible, CannotBeEstablished, WordingNotHeld], Verdict::name);
    }
    same(&Matter::ALL, Matter::name);
    same(&Fact::ALL, Fact::name);
}

#[test]
fn requirement_name_omits_years() {
    use Requirement::{
        Age, Citizen, CitizenByBirth, CitizenFor, FewerTermsInRow, HigherEducation, LivedInKazakhstan, NoConviction,
        NotConfined, NotIncapable, ResidentOfRegion, Service, StateLanguage,
    };
    same(
        &[Citizen, NotIncapable, NotConfined, NoConviction, CitizenByBirth, StateLanguage, HigherEducation],
        Requirement::name,
    );
    let with_years = [CitizenFor, Age, LivedInKazakhstan, FewerTermsInRow, Service, ResidentOfRegion];
    same(&with_years.map(|requirement| requirement(5)), Requirement::name);
}

#[test]
fn matter_and_fact_display_their_names() {
    assert_eq!(Matter::MajilisElection.to_string(), "majilis-election");
    assert_eq!(Fact::PowersTaken.to_string(), "powers-taken");
    assert_eq!(Right::ALL.map(Right::name), ["president", "senate", "majilis", "maslikhat", "voter", "judge"]);
}

#[test]
fn procedure_lists_events_and_states_in_order() {
    let urgency = procedures::find("urgency").unwrap();
    assert_eq!((urgency.events)(), ["draft-submission", "declaration", "consideration", "decree", "new-law"]);
    assert_eq!((urgency.states)()[..3], ["not-submitted", "submitted", "urgent"]);
}

#[test]
fn no_skipped_rows_are_not_serialised() {
    let written = |rows_skipped| serde_json::to_value(Source { rows_skipped, ..Source::default() }).unwrap();
    assert_eq!(written(0).get("rows_skipped"), None);
    assert_eq!(written(3)["rows_skipped"], 3);
}
