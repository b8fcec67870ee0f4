//! The command that takes an election further: after its runoff, or once an open question is answered.

use std::ffi::OsString;
use std::path::Path;

use saylau_job::Question;
use saylau_record::record::Record;
use saylau_report::shell_word;
use saylau_tally::law::ContestResult;
use saylau_tally::message::Message;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

/// A command as it was typed.
pub(crate) fn typed(words: &[OsString]) -> String {
    words.iter().map(|word| shell_word(Path::new(word))).collect::<Vec<_>>().join(" ")
}

/// Returns `command` with the options that add a runoff, if the result calls for one.
pub(crate) fn after_the_runoff(record: &Record, command: &str) -> Option<String> {
    let contests = &record.election.contests;
    let is_held = |first: &Id, place: &Id| {
        contests.iter().any(|other| other.first_round() == Some(first) && other.constituency(place).is_some())
    };
    let waits = |result: &ContestResult| {
        let mut called = result.determinations.iter().filter(|one| matches!(one.outcome, Outcome::Runoff { .. }));
        called.any(|one| !is_held(&result.contest, &one.constituency))
    };
    record.results.iter().any(waits).then(|| format!("saylau {command} --second-round FILE --second-date DAY"))
}

/// How a `command` goes on that leaves these questions open.
pub(crate) fn answer(questions: &[Question], command: &str) -> Option<Message> {
    questions.first()?.advice(command)
}
