//! Appends the rows of a user's `--corrections` table to the election's append-only corrections table.

use std::collections::BTreeMap;
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::import::{ImportError, Role, words};
use saylau_manifest::manifest::{AssumptionFormat, CorrectionsFormat, unspanned};
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, Election};
use saylau_tally::finding::Code;
use saylau_tally::iter::single;
use saylau_tally::text::{Language, escape_cell, unescape_cell};

use super::Editor;
use crate::contests::{all_options, first_round_id, is_nationwide, is_second_round};
use crate::error::{bare_message, help_message};
use crate::folder::history::in_memory_file;
use crate::names::{matches_name, names_match, quoted_names};
use crate::plan::find_file;
use crate::setup::to_csv;
use crate::side_tables::SideTable;

/// The accepted headers for each column. The stored table uses the first.
const HEADERS: [&[&str]; 9] = [
    &["date", "day", "дата", "дата решения", "күні", "күн"],
    &["author", "автор", "кто", "кем исправлено", "комиссия", "авторы", "кім"],
    &["reason", "причина", "основание", "себебі", "себеп", "негіздеме", "негізі"],
    &["contest", "round", "выборы", "голосование", "тур", "сайлау", "дауыс беру"],
    &["station", "polling station", "участок", "№ участка", "номер участка", "уик", "учаске", "сайлау учаскесі"],
    &["figure", "candidate", "party", "показатель", "строка", "кандидат", "партия", "көрсеткіш", "жол", "үміткер"],
    &["old", "было", "старое", "старое значение", "прежнее", "бұрынғы", "бұрын", "ескі", "ескі мән", "болған"],
    &["new", "стало", "новое", "новое значение", "жаңа", "жаңа мән", "қазір", "қазіргі"],
    &["constituency", "округ", "№ округа", "номер округа", "сайлау округі"],
];
const DATE: usize = 0;
const CONTEST: usize = 3;
const STATION: usize = 4;
const FIGURE: usize = 5;
const OLD: usize = 6;
const CONSTITUENCY: usize = 8;

/// One correction, with its cells in the order of [`HEADERS`].
#[derive(Clone)]
struct CorrectionRow {
    cells: [String; 9],
    /// The index of the row in its table.
    index: usize,
}

/// Returns `true` if an `[[assumption]]` says that a total row differs from the sum of the other rows. Only earlier
/// releases wrote these sentences, and their folders store nothing else.
fn is_wrong_total_assumption(assumption: &AssumptionFormat) -> bool {
    let text = assumption.text.get_ref().0.get(Language::English);
    [", and the places make ", " is called a total and isn't the sum of the others"]
        .iter()
        .any(|phrase| text.contains(phrase))
}

impl Editor<'_> {
    pub(super) fn apply_corrections(&mut self) -> Result<(), ImportError> {
        let Some(path) = &self.request.decisions.corrections else { return Ok(()) };
        let table = SideTable::read(path, self.request)?.without_signatures();
        let mut new = parse_rows(&table, &self.loaded()?.election)?;
        let name = self.corrections_name(&path.with_extension("csv"));
        let stored = self.corrections_in(&name)?;
        let mut known: BTreeMap<[String; 9], usize> = BTreeMap::new();
        for row in &stored {
            *known.entry(row.cells.clone()).or_default() += 1;
        }
        // An empty contest matches any, because the row may date from when the election had only one contest.
        new.retain(|row| {
            let any = self.loaded.election.contests.iter().map(|contest| contest.id.as_str());
            let contests: Vec<&str> =
                if row.cells[CONTEST].is_empty() { any.chain([""]).collect() } else { vec![&row.cells[CONTEST]] };
            !contests.into_iter().any(|contest| {
                let mut cells = row.cells.clone();
                contest.clone_into(&mut cells[CONTEST]);
                known.get_mut(&cells).filter(|left| **left > 0).map(|left| *left -= 1).is_some()
            })
        });
        if new.is_empty() {
            return Ok(());
        }
        check_contests(&table, &new, &self.loaded.election)?;
        let has_wrong_total = self.has_finding(Code::TotalNotOfRows);
        let mut cells = self
            .loaded
            .findings
            .iter()
            .filter(|finding| finding.lacks_figures())
            .filter_map(|finding| finding.text("cell"));
        let corrects_cell = cells.any(|cell| new.iter().any(|row| row.cells[OLD] == cell));
        let first_new_line = stored.len() + 2;
        let section = self.write_corrections(&name, &[stored, new.clone()].concat());
        section.settle_totals |= has_wrong_total;
        section.unreadable_cells |= corrects_cell;
        self.count_corrected().map_err(|error| {
            let row = error.line().and_then(|line| new.get(line.checked_sub(first_new_line)?));
            let row = if error.file() == name { row } else { None };
            match row {
                Some(row) => map_to_user_row(&table, row, &error).into(),
                None => ImportError::from(error),
            }
        })?;
        if has_wrong_total && !self.has_finding(Code::TotalNotOfRows) {
            self.format().assumption.retain(|table| !is_wrong_total_assumption(table));
        }
        Ok(())
    }

    /// Appends rows to the election's table of corrections. Their cells are in the order of its columns.
    pub(super) fn add_corrections(&mut self, rows: Vec<[String; 9]>) -> Result<(), ImportError> {
        if rows.is_empty() {
            return Ok(());
        }
        let name = self.corrections_name(Path::new("corrections.csv"));
        let mut all = self.corrections_in(&name)?;
        all.extend(rows.into_iter().map(|cells| CorrectionRow { cells, index: 0 }));
        self.write_corrections(&name, &all);
        Ok(())
    }

    /// Returns the file name of the election's corrections table, or an unused name based on `path` if there is no such
    /// table yet.
    fn corrections_name(&self, path: &Path) -> String {
        self.plan
            .draft
            .format
            .corrections
            .as_ref()
            .map_or_else(|| self.unused_file_name(path), |table| table.file.get_ref().clone())
    }

    /// Replaces the election's table of corrections, and returns the `[corrections]` that names it.
    fn write_corrections(&mut self, name: &str, rows: &[CorrectionRow]) -> &mut CorrectionsFormat {
        self.plan.files.retain(|(_, other)| other != name);
        self.plan.files.push(in_memory_file(name, format_table(rows)));
        self.needs_count = true;
        self.format().corrections.get_or_insert(CorrectionsFormat {
            file: unspanned(name.to_owned()),
            settle_totals: false,
            unreadable_cells: false,
        })
    }

    /// Returns the corrections stored in the election's file called `name`.
    fn corrections_in(&self, name: &str) -> Result<Vec<CorrectionRow>, ImportError> {
        let mut annulled = self.loaded.election.contests.iter().flat_map(Contest::annulled_stations);
        let has_any = self.loaded.corrections.as_ref().is_some_and(|stored| !stored.is_empty())
            || annulled.any(|station| !station.corrections.is_empty());
        if !has_any {
            return Ok(Vec::new());
        }
        let Some(path) = find_file(&self.plan.files, name) else { return Ok(Vec::new()) };
        Ok(parse_rows(&SideTable::read_as(path, None, self.request.options.max_bytes)?, &self.loaded.election)?)
    }
}

/// Parses the rows of a table, normalising dates, contests and accounts to their stored form.
fn parse_rows(table: &SideTable, election: &Election) -> Result<Vec<CorrectionRow>, Error> {
    let columns = find_columns(table)?;
    let are_rounds = columns[CONTEST].is_some_and(|index| words::has(table.header(index), "round-word"));
    let row = |(index, written): (usize, &Vec<String>)| {
        let mut cells = columns.map(|column| column.map_or_default(|column| written[column].clone()));
        // With slashes, the month may come first.
        let day = if cells[DATE].contains('/') { None } else { words::days(&cells[DATE]).first().copied() };
        if let Some(day) = day {
            cells[DATE] = day.to_string();
        }
        let is_option = election.contests.iter().any(|contest| has_option(contest, &cells[FIGURE]));
        if let Some(account) = parse_account(&cells[FIGURE])
            && !is_option
        {
            account.name().clone_into(&mut cells[FIGURE]);
        }
        if let Some(contest) = find_contest(&cells, election, is_option, are_rounds) {
            cells[CONTEST] = contest.id.to_string();
            if is_constituency(contest, &cells[CONSTITUENCY]) {
                cells[CONSTITUENCY].clear();
            }
        } else if are_rounds {
            // A contest may be called 1 or 2.
            cells[CONTEST].clear();
        }
        CorrectionRow { cells, index }
    };
    Ok(table.rows.iter().enumerate().skip(1).map(row).collect())
}

/// Returns the protocol account that `cell` names.
fn parse_account(cell: &str) -> Option<Account> {
    Account::from_name(cell).or(match words::header_role(cell) {
        Some(Role::Account(account)) => Some(account),
        _ if ["недействительн", "жарамсыз"].iter().any(|stem| cell.to_lowercase().starts_with(stem)) => {
            Some(Account::Invalid)
        }
        _ => None,
    })
}

fn has_option(contest: &Contest, cell: &str) -> bool {
    all_options(contest).any(|option| matches_name(&option.id, &option.name, cell))
}

/// Returns `true` if `cell` names `contest` as a constituency. Under a custom rule, each constituency of a table is a
/// separate contest.
fn is_constituency(contest: &Contest, cell: &str) -> bool {
    is_nationwide(contest) && names_match(first_round_id(contest).as_str(), cell)
}

/// Returns the index of the column for each entry of [`HEADERS`].
fn find_columns(table: &SideTable) -> Result<[Option<usize>; 9], Error> {
    let header_error = |kind, reason| table.row_error(0, kind, reason).help(msg!("hint-correction-columns"));
    let is_one_of = |index: usize, names: &[&str]| names.iter().any(|name| names_match(name, table.header(index)));
    let columns = HEADERS.map(|names| table.columns().find(|index| is_one_of(*index, names)));
    let is_filled = |index: &usize| table.rows.iter().any(|row| !row[*index].is_empty());
    if let Some(index) = table.columns().filter(is_filled).find(|index| !columns.contains(&Some(*index))) {
        return Err(header_error(ErrorKind::Setting, msg!("correction-column-unknown", header = table.rows[0][index])));
    }
    match (0..HEADERS.len())
        .find(|index| columns[*index].is_none() && ![CONTEST, STATION, CONSTITUENCY].contains(index))
    {
        Some(index) => {
            Err(header_error(ErrorKind::ColumnMissing, msg!("correction-column-missing", header = HEADERS[index][0])))
        }
        None => Ok(columns),
    }
}

/// Finds the only contest that matches a row's contest (an ID, title or round), its constituency and, if `is_option`,
/// its figure.
fn find_contest<'e>(
    cells: &[String; 9],
    election: &'e Election,
    is_option: bool,
    are_rounds: bool,
) -> Option<&'e Contest> {
    let (cell, place) = (&cells[CONTEST], &cells[CONSTITUENCY]);
    let matching = election.contests.iter().filter(|contest| {
        let round = if is_second_round(contest) { "2" } else { "1" };
        (cell.is_empty() || cell == round || (!are_rounds && matches_name(&contest.id, &contest.title, cell)))
            && (!is_option || has_option(contest, &cells[FIGURE]))
            && (place.is_empty()
                || is_constituency(contest, place)
                || contest.constituencies.iter().any(|paper| paper.id.as_str() == place))
    });
    let exact = election.contests.iter().find(|contest| !are_rounds && contest.id.as_str() == cell);
    // If there is only one contest, use it: the count reports the row's other errors more precisely.
    let only = if cell.is_empty() && election.contests.len() == 1 { election.contests.first() } else { None };
    exact.or(only).or_else(|| single(matching))
}

fn check_contests(table: &SideTable, rows: &[CorrectionRow], election: &Election) -> Result<(), Error> {
    let ids = || election.contests.iter().map(|contest| contest.id.as_str());
    let Some(row) = rows.iter().find(|row| ids().all(|id| id != row.cells[CONTEST])) else { return Ok(()) };
    let error = table.row_error(row.index, ErrorKind::Setting, msg!("correction-contest-ambiguous"));
    Err(error.help(msg!("hint-contest-column", contests = quoted_names(ids()))))
}

/// Formats `rows` as the stored corrections table.
fn format_table(rows: &[CorrectionRow]) -> Vec<u8> {
    let width = CONSTITUENCY + usize::from(rows.iter().any(|row| !row.cells[CONSTITUENCY].is_empty()));
    let header = HEADERS.map(|names| names[0]);
    // Rows that the table already had are escaped.
    let escape = |cell: &String| escape_cell(unescape_cell(cell)).into_owned();
    to_csv(&header[..width], rows.iter().map(|row| row.cells[..width].iter().map(escape))).into_bytes()
}

/// Maps an error in the stored table back to the row that the user wrote.
fn map_to_user_row(table: &SideTable, row: &CorrectionRow, error: &Error) -> Error {
    let mapped = table.row_error(row.index, error.kind(), bare_message(error));
    match help_message(error) {
        Some(help) => mapped.help(help),
        None => mapped,
    }
}
