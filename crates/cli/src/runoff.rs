//! The command for the second round that a result calls.

use std::ffi::OsString;
use std::path::Path;

use saylau_record::record::Record;
use saylau_report::shell_word;
use saylau_tally::election::{Contest, ContestKind, Round};
use saylau_tally::mapping::Layout;
use saylau_tally::message::say;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Language;

/// What to run once the second round is held: the command that was `typed` for the first, with the further ballots.
pub(crate) fn after_files(record: &Record, typed: &[OsString], language: Language) -> Option<String> {
    waiting(record)?;
    let words: Vec<String> = typed.iter().map(|word| shell_word(Path::new(word))).collect();
    Some(advice(&words.join(" "), language))
}

/// The same for the ballots in an election's folder.
pub(crate) fn after_folder(record: &Record, folder: &Path, out: &Path, language: Language) -> Option<String> {
    let contest = waiting(record)?;
    let has_lists = record.election.contests.iter().any(|contest| contest.kind == ContestKind::MajilisList);
    let kind = match contest.kind {
        ContestKind::President => "--kind president",
        ContestKind::MajilisConstituency if has_lists => "--kind majilis",
        ContestKind::MajilisConstituency => "--kind majilis-constituency",
        ContestKind::Senate => "--kind senate --voters FILE",
        ContestKind::Maslikhat { .. } => "--kind maslikhat",
        _ => return None,
    };
    let is_ballots = |number: &u64| {
        let mapping = usize::try_from(*number).ok().and_then(|at| record.mappings.get(at));
        mapping.is_some_and(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks))
    };
    let sources = record.sources.iter().filter(|source| source.mappings.iter().any(is_ballots));
    // Many files lie in a folder of their own.
    let mut files: Vec<String> =
        sources.filter_map(|source| Some(shell_word(&folder.join(source.path.split('/').next()?)))).collect();
    files.dedup();
    let (date, out) = (record.election.date, shell_word(out));
    (!files.is_empty())
        .then(|| advice(&format!("certify {} {kind} --date {date} --out {out}", files.join(" ")), language))
}

fn advice(command: &str, language: Language) -> String {
    let command = format!("saylau {command} --second-round FILE --second-date DAY");
    format!("{}\n", say!("After the runoff: {command}").get(language))
}

/// A contest that calls a second round, of which the election has no ballots.
fn waiting(record: &Record) -> Option<&Contest> {
    let contests = &record.election.contests;
    let has_second = |first: &Contest| {
        contests.iter().any(|other| matches!(&other.round, Round::Second { follows, .. } if *follows == first.id))
    };
    let calls = |first: &Contest| {
        let mut determinations =
            record.results.iter().filter(|result| result.contest == first.id).flat_map(|result| &result.determinations);
        determinations.any(|one| matches!(one.outcome, Outcome::Runoff { .. }))
    };
    contests.iter().find(|contest| calls(contest) && !has_second(contest))
}
