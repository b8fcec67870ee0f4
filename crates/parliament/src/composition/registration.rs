//! Deputies who are elected but not yet registered.

use saylau_tally::law::Citation;
use saylau_tally::outcome::{Determination, Outcome, Question, QuestionKind, Step, Value};
use saylau_tally::text::Id;

/// Art. 73(1): an appeal to the Constitutional Council over an election suspends the registration of the elected deputies.
const SUSPENDED: Citation = Citation::constitution("73(1)");

/// Returns a constituency's result with its seat left open, pending an appeal to the Constitutional Council.
#[must_use]
pub fn appealed(determination: &Determination) -> Determination {
    let (kind, among) = match &determination.outcome {
        Outcome::Elected { elected } => (QuestionKind::Winner, elected.clone()),
        Outcome::Seats { seats, .. } => (QuestionKind::Seat, seats.iter().map(|list| list.option.clone()).collect()),
        _ => return determination.clone(),
    };
    let outcome = Outcome::Unresolved { question: Question { kind, among, choose: 1 } };
    Determination { outcome, ..determination.clone() }
}

/// Returns the flag that registration is suspended in these constituencies.
pub fn registration_suspended<'a>(constituencies: impl IntoIterator<Item = &'a Id>) -> Step {
    let names: Vec<&str> = constituencies.into_iter().map(Id::as_str).collect();
    SUSPENDED.step("registration-suspended").with("constituencies", Value::Text(names.join(", ")))
}
