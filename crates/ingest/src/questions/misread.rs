//! Finds what the importer of an earlier release got wrong, and wrote into an election folder.
//!
//! The count follows `election.toml`, so it would repeat the fault. Only the files show it.

use std::collections::BTreeMap;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{ElectionFormat, ReadingFormat};
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;

use super::question::Argument;
use super::{Asker, Check, figures, joined};
use crate::count::loaded::Loaded;
use crate::dictionary::joined::{Evidence, SPACE};
use crate::dictionary::names::{answer_key, key};
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::Table;
use crate::table::filter::{RowFilter, resolve};
use crate::table::turnout::{Witness, is_part_on_top};

/// A way in which an earlier release misread files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MisreadingKind {
    /// `Yes, with changes` was added to `Yes`.
    AnswersAddedUp,
    /// `Dan, Eve` became one candidate.
    NamesJoined,
    /// `--only "town=Oral, North"` also selected `Oral`.
    FilterValueSplit,
    /// The ballots that were issued outside the stations are not in the turnout.
    HomeVotersLeftOut,
    /// `NaN` became a candidate.
    MissingValueCounted,
}

/// A misreading that the files of an election folder prove.
#[derive(Clone, Debug)]
pub struct Misreading {
    /// What went wrong.
    pub kind: MisreadingKind,
    /// What shows it.
    pub evidence: Message,
}

/// Returns the entry of `confirmed` that says that an answer counts as another one.
pub(crate) fn same_answer(written: &str) -> String {
    format!("{}={written}", Check::ChoiceUnknown.code())
}

/// Asks about the misreadings that no other check notices.
pub(super) fn check(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    for Found { check, entry, misreading } in find_unnoticed(loaded, format, tables) {
        let text = msg!("ask-misread-folder", evidence = misreading.evidence);
        asker.ask_unless(entry, check, saylau_manifest::FILE.to_owned(), text, []);
    }
}

/// Returns the first misreading that the user has not confirmed.
pub(super) fn find(loaded: &Loaded, format: &ElectionFormat, tables: &[Table]) -> Option<Misreading> {
    let asker = Asker::new(loaded.confirmed.clone());
    // Before the options were stored, the user may have asked for any of this.
    if format.reading.iter().all(|reading| reading.headers.is_empty()) {
        return None;
    }
    let mut found = find_unnoticed(loaded, format, tables).into_iter().filter(|own| !asker.is_confirmed(&own.entry));
    found.next().map(|found| found.misreading).or_else(|| find_in_names(loaded, format, &asker))
}

/// A misreading with the question about it, and the entry of `confirmed` that dismisses that.
struct Found {
    check: Check,
    entry: String,
    misreading: Misreading,
}

fn find_unnoticed(loaded: &Loaded, format: &ElectionFormat, tables: &[Table]) -> Vec<Found> {
    // A folder without a reading was written by a person.
    if format.reading.is_empty() {
        return Vec::new();
    }
    let mut found = added_answers(loaded, &format.reading, tables);
    found.extend(format.reading.iter().filter_map(|reading| split_filter(reading, tables)));
    found.extend(home_voters(loaded));
    found
}

/// Returns the values of the stored options with this name.
fn stored<'r>(reading: &'r ReadingFormat, name: &'r str) -> impl Iterator<Item = &'r str> {
    reading.options.iter().filter_map(move |option| option.strip_prefix(name)?.strip_prefix(' '))
}

/// Returns the answers in the files for each question: the cells of a column, or the headers of columns.
fn answers_by_question(tables: &[Table]) -> BTreeMap<&str, Vec<String>> {
    let mut answers: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    // With a column of motions, each motion may have a wording of its own.
    for table in tables.iter().filter(|table| !table.has(Role::Contest)) {
        for column in table.columns(Role::Choice) {
            let cells = table.filled(column).into_iter().map(|value| value.text.into_owned());
            answers.entry(&table.headers[column]).or_default().extend(cells);
        }
        let headers = table.columns(Role::Option).into_iter().map(|column| table.headers[column].clone());
        answers.entry("").or_default().extend(headers);
    }
    answers
}

/// Finds different answers that count for one option, although no `--same` says so.
fn added_answers(loaded: &Loaded, readings: &[ReadingFormat], tables: &[Table]) -> Vec<Found> {
    let papers = loaded.election.contests.iter().flat_map(|contest| &contest.constituencies);
    let options: Vec<_> = papers.flat_map(|paper| &paper.options).collect();
    if options.iter().all(|option| option.role != OptionRole::Yes) {
        return Vec::new();
    }
    let stated: Vec<(String, String)> =
        readings.iter().flat_map(|reading| stored(reading, "same")).filter_map(Argument::parse_same).collect();
    let is_stated = |answer: &str| stated.iter().any(|(written, _)| key(written) == key(answer));
    let mut found = Vec::new();
    for answers in answers_by_question(tables).into_values() {
        let answers: Vec<&String> =
            answers.iter().filter(|answer| words::is_answer(answer) && !is_stated(answer)).collect();
        // A motion has one yes and one no, so answers with one role were added up.
        let differs_from = |answer: &str| {
            let has_same_role = |other: &&&String| words::option_role(other) == words::option_role(answer);
            answers.iter().filter(has_same_role).find(|other| answer_key(other) != answer_key(answer))
        };
        let are_apart = |pair: [&str; 2]| pair.iter().all(|name| options.iter().any(|own| own.id.as_str() == *name));
        for written in answers.iter().filter(|answer| !words::is_plain_answer(answer)) {
            if let Some(other) = differs_from(written).filter(|other| !are_apart([written, other])) {
                let evidence = msg!("misread-answers", written = *written, other = *other);
                let misreading = Misreading { kind: MisreadingKind::AnswersAddedUp, evidence };
                found.push(Found { check: Check::ChoiceUnknown, entry: same_answer(written), misreading });
            }
        }
    }
    found
}

/// Finds a cell that a filter selected, because it is a part of a value with a comma.
fn split_filter(reading: &ReadingFormat, tables: &[Table]) -> Option<Found> {
    let only = stored(reading, "only").filter_map(|text| text.split_once('=')).map(|(a, b)| RowFilter::only(a, b));
    let skip = stored(reading, "skip").filter_map(|text| text.split_once('=')).map(|(a, b)| RowFilter::skip(a, b));
    let filters: Vec<RowFilter> = only.chain(skip).collect();
    filters.iter().filter(|filter| filter.has_comma()).find_map(|filter| {
        let with_column = |table| Some((table, *resolve(table, &filter.column).ok()?.first()?));
        let columns: Vec<(&Table, usize)> = tables.iter().filter_map(with_column).collect();
        let cells = || columns.iter().flat_map(|(table, column)| table.rows.columns[*column].values.iter());
        let mut right: Vec<RowFilter> = filters.iter().filter(|own| own.column == filter.column).cloned().collect();
        for own in &mut right {
            own.keep_whole(cells().map(String::as_str));
        }
        let is_counted = |cell: &str| {
            columns.iter().any(|(table, column)| table.values(*column).iter().any(|value| value.text == cell))
        };
        let is_misread = |cell: &&String| {
            filter.matches(cell) && !right.iter().any(|own| own.matches(cell)) && is_counted(cell) == filter.is_only
        };
        let cell = cells().find(is_misread)?;
        let evidence = msg!("misread-filter", option = filter.option(), cell);
        let misreading = Misreading { kind: MisreadingKind::FilterValueSplit, evidence };
        Some(Found { check: Check::RowStatus, entry: format!("{}={cell}", Check::RowStatus.code()), misreading })
    })
}

/// Finds a contest in which most stations have more ballots than they issued, and issued further ones outside.
fn home_voters(loaded: &Loaded) -> Option<Found> {
    let mut counts = loaded.election.contests.iter().zip(&loaded.counts).filter(|(own, _)| own.votes_each == 1);
    let is_left_out = counts.any(|(_, count)| {
        is_part_on_top(count.stations.iter().filter_map(|station| {
            let line = |account| station.count.account(account).map(u128::from);
            let total = figures::votes(station) + line(Account::Invalid).unwrap_or(0);
            Some(Witness { figure: line(Account::Issued)?, part: line(Account::IssuedOutside)?, total })
        }))
    });
    let misreading = Misreading { kind: MisreadingKind::HomeVotersLeftOut, evidence: msg!("misread-home-voters") };
    let entry = format!("{}=outside", Check::VotersDiffer.code());
    is_left_out.then_some(Found { check: Check::VotersDiffer, entry, misreading })
}

/// Finds a name that was taken from the files and cannot be a candidate's.
fn find_in_names(loaded: &Loaded, format: &ElectionFormat, asker: &Asker) -> Option<Misreading> {
    let contests = loaded.election.contests.iter().zip(&format.contest);
    let open = contests.filter(|(_, format)| format.get_ref().has_open_paper());
    let mut papers = open.flat_map(|(contest, _)| contest.constituencies.iter().map(move |paper| (contest, paper)));
    papers.find_map(|(contest, paper)| {
        let mut names = paper.options.iter().map(|option| option.id.as_str());
        if let Some(name) = names.find(|name| *name == "NaN" && !asker.is_confirmed_name(name)) {
            let evidence = msg!("misread-name", name);
            return Some(Misreading { kind: MisreadingKind::MissingValueCounted, evidence });
        }
        joined::plurality_seats(contest, paper).filter(|seats| *seats > 1)?;
        let joined = joined::find(paper, asker)?;
        (joined.evidence == Evidence::AllPairs && joined.separator != SPACE).then_some(())?;
        Some(Misreading { kind: MisreadingKind::NamesJoined, evidence: msg!("misread-name", name = joined.cell) })
    })
}
