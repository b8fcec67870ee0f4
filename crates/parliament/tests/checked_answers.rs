//! Queries the calendar, and checks every step of the answer against the list of messages.

use saylau_parliament::calendar::messages::{FLAGS, STEPS};
use saylau_parliament::calendar::{Answer, Facts, Matter, answer};

/// Returns the answer, after checking that each step and flag has a declared key and exactly the declared arguments.
pub(crate) fn ask(matter: Matter, facts: &Facts) -> Answer {
    let answer = answer(matter, facts).expect("the dates are within range");
    let exceptions = answer.barred.iter().chain(&answer.disputed).map(|exception| &exception.reason);
    for step in answer.steps.iter().chain(&answer.flags).chain(exceptions).chain(&answer.not_applicable) {
        let (_, values) =
            STEPS.iter().chain(FLAGS).find(|(key, _)| step.key == *key).unwrap_or_else(|| panic!("{}", step.key));
        let mut listed = values.to_vec();
        listed.sort_unstable();
        assert_eq!(step.values.keys().map(String::as_str).collect::<Vec<_>>(), listed, "{}", step.key);
    }
    answer
}
