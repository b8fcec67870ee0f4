//! Rejects single-valued options that are given twice with different values.
//!
//! clap rejects most repeated options itself, and `saylau-job` checks those that accumulate.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;

use saylau_ingest::import::{DraftChoices, split_name};
use saylau_job::contradiction;
use saylau_report::shell_word;

use crate::arguments::parse_date;
use crate::exit::Failure;

/// The options of which clap keeps the last value: those that may be repeated with the same value, and the global ones,
/// which may appear both before and after the subcommand.
const OPTIONS: [&str; 7] =
    ["--kind", "--date", "--second-date", "--threads", "--message-format", "--color", "--max-bytes"];

/// Returns an error if the command line gives one of these options, or an option of one question, two different values.
pub(crate) fn check(arguments: &[OsString]) -> Result<(), Failure> {
    let normalize = |value: &str| parse_date(value).map_or_else(|_| value.to_owned(), |date| date.to_string());
    let per_question = DraftChoices::PER_QUESTION.map(|name| format!("--{name}"));
    for option in OPTIONS.into_iter().chain(per_question.iter().map(String::as_str)) {
        let mut by_name = BTreeMap::new();
        for second in option_values(arguments, option) {
            let first = *by_name.entry(split_name(second).0).or_insert(second);
            if normalize(first) != normalize(second) {
                let [first, second] = [first, second].map(|value| format!("{option} {}", shell_word(Path::new(value))));
                return Err(contradiction(&first, &second).into());
            }
        }
    }
    Ok(())
}

/// Returns the values of `option` without parsing the whole command line, which may be invalid.
pub(crate) fn option_values<'a>(arguments: &'a [OsString], option: &'a str) -> impl Iterator<Item = &'a str> {
    let options = arguments.iter().take_while(|argument| *argument != "--");
    options.enumerate().filter_map(move |(index, argument)| match argument.to_str()?.strip_prefix(option)? {
        "" => arguments.get(index + 1)?.to_str(),
        rest => rest.strip_prefix('='),
    })
}
