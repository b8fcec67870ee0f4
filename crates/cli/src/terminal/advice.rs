//! Suggests the next command to run: to add a runoff, or to answer an open question.

use std::ffi::OsString;
use std::path::Path;

use saylau_i18n::message::Message;
use saylau_job::Question;
use saylau_record::record::Record;
use saylau_report::shell_word;
use saylau_tally::election::Round;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

/// Joins arguments into a shell-quoted command line.
pub(crate) fn shell_join(args: &[OsString]) -> String {
    args.iter().map(|arg| shell_word(Path::new(arg))).collect::<Vec<_>>().join(" ")
}

/// Returns the command with `args` and the options that add a runoff, if the result calls for one and is not provisional.
pub(crate) fn runoff_command(record: &Record, args: &[OsString]) -> Option<String> {
    if record.provisional {
        return None;
    }
    let contests = &record.election.contests;
    let has_runoff = |first: &Id, constituency: &Id| {
        contests.iter().any(|other| other.first_round() == Some(first) && other.constituency(constituency).is_some())
    };
    let needs_runoff = |result: &ContestResult| {
        let mut runoffs = result
            .determinations
            .iter()
            .filter(|determination| matches!(determination.outcome, Outcome::Runoff { .. }));
        runoffs.any(|determination| !has_runoff(&result.contest, &determination.constituency))
    };
    record
        .results
        .iter()
        .any(needs_runoff)
        .then(|| format!("saylau {} --second-round FILE --second-date DAY", shell_join(args)))
}

/// Returns the command that adds late files to the election in `folder`, if its count goes on. `options` are
/// appended to it.
pub(crate) fn late_files_command(record: &Record, folder: &Path, options: &[OsString]) -> Option<String> {
    let awaiting = || record.election.contests.iter().filter(|contest| record.progress(&contest.id).is_some());
    let incomplete = awaiting().find(|contest| record.missing(&contest.id).is_some()).or_else(|| awaiting().next())?;
    let files = match incomplete.round {
        _ if incomplete.awaited_stations().next().is_some() => "--repeat-voting FILE --repeat-date DAY",
        Round::First => "FILE",
        Round::Second { .. } => "--second-round FILE",
    };
    Some(format!("saylau certify {} {files} {}", shell_word(folder), shell_join(options)))
}

/// Returns advice on how to rerun the command with `args` to answer the first question, if there is one.
pub(crate) fn for_questions(questions: &[Question], args: &[OsString]) -> Option<Message> {
    questions.first()?.advice(&shell_join(args))
}
