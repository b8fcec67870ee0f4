//! "No" and "None of the above" among candidates or lists.
//!
//! Such an option competes like a candidate, so that nobody whom it beats is elected. A seat that it wins stays empty.

use super::constituency_count::ConstituencyCount;
use crate::election::Role;
use crate::outcome::{Determination, Outcome, StepKey, Value};
use crate::text::Id;

/// Empties the seats that options with [`Role::No`] have won, and adds a step that names them.
pub(super) fn leave_seats_empty(tally: &ConstituencyCount, determination: &mut Determination) {
    let refusals: Vec<Id> = tally.with_role(Role::No).map(|option| tally.id(option)).collect();
    let mut prevailing = Vec::new();
    match &mut determination.outcome {
        Outcome::Elected { elected } => {
            prevailing.extend(elected.extract_if(.., |id| refusals.contains(id)));
            if elected.is_empty() && !prevailing.is_empty() {
                determination.outcome = Outcome::NotElected;
            }
        }
        Outcome::Seats { seats, vacant } => {
            for list in seats.iter_mut().filter(|list| list.seats > 0 && refusals.contains(&list.option)) {
                *vacant += list.taken();
                list.vacant = list.seats;
                prevailing.push(list.option.clone());
            }
        }
        _ => {}
    }
    if let Some(last) = determination.steps.last().filter(|_| !prevailing.is_empty()) {
        let step = last.citation.step(StepKey::NoPrevails).with("options", prevailing);
        determination.steps.push(step);
    }
}

impl Determination {
    /// Returns the options such as "No" that won seats, which therefore stay empty.
    pub fn refusals(&self) -> &[Id] {
        let step = self.steps.iter().rfind(|step| step.key == StepKey::NoPrevails);
        match step.and_then(|step| step.values.get("options")) {
            Some(Value::Options(options)) => options,
            _ => &[],
        }
    }
}
