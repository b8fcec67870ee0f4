//! Adds a table of `--corrections`, as an office saves it, to the election's own table, which only ever grows.

use std::path::Path;

use crate::history::in_memory_file;
use crate::names::{match_key, quoted_names};
use crate::side_tables::SideTable;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{ImportError, Role, words};
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, Election as Model};
use saylau_tally::finding::Code;
use saylau_tally::text::{Id, Language, Text};
use toml_edit::{Item, Table};

use super::text::tables;
use super::{Editor, is_second};

/// The headers of each column. The election's own table has the first.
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
struct Row {
    cells: [String; 9],
    /// Its index among the rows of its table.
    at: usize,
}

impl Row {
    /// Whether this repeats a correction that was made, perhaps while the election had only one contest.
    fn repeats(&self, made: &Self) -> bool {
        let mut cells = self.cells.iter().zip(&made.cells).enumerate();
        cells.all(|(column, (own, other))| own == other || (column == CONTEST && own.is_empty()))
    }
}

/// Whether an `[[assumption]]` says that a total row differs from the sum of the others. Folders store only its text.
fn is_about_wrong_total(assumption: &Table) -> bool {
    let english = assumption.get("text").and_then(|text| text.get("en")?.as_str()).unwrap_or_default();
    [", and the places make ", " is called a total and isn't the sum of the others"]
        .iter()
        .any(|phrase| english.contains(phrase))
}

impl Editor<'_> {
    pub(super) fn enter_corrections(&mut self) -> Result<(), ImportError> {
        let Some(path) = &self.request.decisions.corrections else { return Ok(()) };
        let list = SideTable::read(path, self.request)?.without_signatures();
        let mut new = rows(&list, &self.loaded()?.election)?;
        let name = self.corrections_name(&path.with_extension("csv"))?;
        let made = self.corrections_in(&name)?;
        for made in &made {
            if let Some(at) = new.iter().position(|row| row.repeats(made)) {
                new.remove(at);
            }
        }
        if new.is_empty() {
            return Ok(());
        }
        ensure_contests(&list, &new, &self.loaded.election)?;
        let has_wrong_total = self.has_wrong_total();
        let mut cells = self
            .loaded
            .findings
            .iter()
            .filter(|finding| finding.lacks_figures())
            .filter_map(|finding| finding.text("cell"));
        let corrects_cell = cells.any(|cell| new.iter().any(|row| row.cells[OLD] == cell));
        let own = self.put_corrections(&name, &made.iter().chain(&new).collect::<Vec<_>>())?;
        if has_wrong_total {
            own["settle_totals"] = toml_edit::value(true);
        }
        if corrects_cell {
            own["unreadable_cells"] = toml_edit::value(true);
        }
        self.count_corrected().map_err(|error| {
            let row = error.line().and_then(|line| new.get(line.checked_sub(made.len() + 2)?));
            match row.filter(|_| error.file() == name) {
                Some(row) => said_of(&list, row, &error).into(),
                None => ImportError::from(error),
            }
        })?;
        if has_wrong_total && !self.has_wrong_total() {
            tables(self.text_mut()?.root(), "assumption").retain(|table| !is_about_wrong_total(table));
        }
        Ok(())
    }

    /// Appends rows to the election's table of corrections. Their cells are in the order of its columns.
    pub(super) fn add_corrections(&mut self, rows: Vec<[String; 9]>) -> Result<(), ImportError> {
        if rows.is_empty() {
            return Ok(());
        }
        let name = self.corrections_name(Path::new("corrections.csv"))?;
        let mut all = self.corrections_in(&name)?;
        all.extend(rows.into_iter().map(|cells| Row { cells, at: 0 }));
        self.put_corrections(&name, &all.iter().collect::<Vec<_>>()).map(drop)
    }

    /// Returns the name of the election's table of corrections, or a free name like that of `path`.
    fn corrections_name(&mut self, path: &Path) -> Result<String, ImportError> {
        let named = self.text_mut()?.root().get("corrections").and_then(|table| table.get("file")?.as_str());
        let named = named.map(str::to_owned);
        Ok(named.unwrap_or_else(|| self.free_name(path)))
    }

    /// Replaces the election's table of corrections, and returns the `[corrections]` that names it.
    fn put_corrections(&mut self, name: &str, rows: &[&Row]) -> Result<&mut Item, ImportError> {
        self.plan.files.retain(|(_, other)| other != name);
        self.plan.files.push(in_memory_file(name, table(rows)));
        Ok(self.text_mut()?.root().entry("corrections").or_insert(Item::Table(Table::from_iter([("file", name)]))))
    }

    fn has_wrong_total(&self) -> bool {
        self.loaded.findings.iter().any(|finding| finding.code == Code::TotalNotOfRows)
    }

    /// The corrections that the election has in its table of this name.
    fn corrections_in(&self, name: &str) -> Result<Vec<Row>, ImportError> {
        let mut annulled = self.loaded.election.contests.iter().flat_map(Contest::annulled_stations);
        let has_any = self.loaded.corrections.as_ref().is_some_and(|made| !made.is_empty())
            || annulled.any(|station| !station.corrections.is_empty());
        let own = self.plan.files.iter().find(|(_, other)| has_any && other == name);
        let Some((path, _)) = own else { return Ok(Vec::new()) };
        Ok(rows(&SideTable::read_as(path, None)?, &self.loaded.election)?)
    }
}

/// The rows of a table, with days, contests and accounts as the election's own table writes them.
fn rows(list: &SideTable, election: &Model) -> Result<Vec<Row>, Error> {
    let columns = columns(list)?;
    let are_rounds = columns[CONTEST].is_some_and(|at| words::has(&list.rows[0][at], "round-word"));
    let row = |(at, written): (usize, &Vec<String>)| {
        let mut cells = columns.map(|column| column.map_or_default(|column| written[column].clone()));
        // With slashes, the month may come first.
        let day = words::days(&cells[DATE]).first().copied().filter(|_| !cells[DATE].contains('/'));
        if let Some(day) = day {
            cells[DATE] = day.to_string();
        }
        let is_option = election.contests.iter().any(|contest| has_option(contest, &cells[FIGURE]));
        if let Some(account) = account(&cells[FIGURE]).filter(|_| !is_option) {
            account.name().clone_into(&mut cells[FIGURE]);
        }
        if let Some(contest) = contest(&cells, election, is_option, are_rounds) {
            cells[CONTEST] = contest.id.to_string();
            if is_constituency(contest, &cells[CONSTITUENCY]) {
                cells[CONSTITUENCY].clear();
            }
        } else if are_rounds {
            // A contest may be called 1 or 2.
            cells[CONTEST].clear();
        }
        Row { cells, at }
    };
    Ok(list.rows.iter().enumerate().skip(1).map(row).collect())
}

/// The line of a protocol that a cell names.
fn account(cell: &str) -> Option<Account> {
    Account::from_name(cell).or(match words::header_role(cell) {
        Some(Role::Account(account)) => Some(account),
        _ if ["недействительн", "жарамсыз"].iter().any(|stem| cell.to_lowercase().starts_with(stem)) => {
            Some(Account::Invalid)
        }
        _ => None,
    })
}

fn has_option(contest: &Contest, cell: &str) -> bool {
    contest.constituencies.iter().flat_map(|paper| &paper.options).any(|one| is_called(&one.id, &one.name, cell))
}

/// Under a rule of one's own, each constituency of a table is a contest.
fn is_constituency(contest: &Contest, cell: &str) -> bool {
    contest.constituency(&Id::nation()).is_some()
        && match_key(contest.first_round().unwrap_or(&contest.id).as_str()) == match_key(cell)
}

/// Where the table has each of [`HEADERS`].
fn columns(list: &SideTable) -> Result<[Option<usize>; 9], Error> {
    let help = msg!("hint-correction-columns");
    let wrong = |kind, why| list.at_row(0, kind, why).help(help.clone());
    let is_one_of =
        |at: usize, names: &[&str]| names.iter().any(|name| match_key(name) == match_key(&list.rows[0][at]));
    let columns = HEADERS.map(|names| list.columns().find(|at| is_one_of(*at, names)));
    let is_filled = |at: &usize| list.rows.iter().any(|row| !row[*at].is_empty());
    if let Some(at) = list.columns().filter(is_filled).find(|at| !columns.contains(&Some(*at))) {
        return Err(wrong(ErrorKind::Setting, msg!("correction-column-unknown", header = list.rows[0][at])));
    }
    match (0..HEADERS.len()).find(|at| columns[*at].is_none() && ![CONTEST, STATION, CONSTITUENCY].contains(at)) {
        Some(at) => Err(wrong(ErrorKind::ColumnMissing, msg!("correction-column-missing", header = HEADERS[at][0]))),
        None => Ok(columns),
    }
}

pub(super) fn is_called(id: &Id, name: &Text, cell: &str) -> bool {
    id.as_str() == cell || Language::ALL.iter().any(|language| match_key(name.get(*language)) == match_key(cell))
}

/// The one contest that a row can mean: by its identifier, its title or its round, by the constituency, and by
/// the figure if that `is_option`.
fn contest<'e>(cells: &[String; 9], election: &'e Model, is_option: bool, are_rounds: bool) -> Option<&'e Contest> {
    let (cell, place) = (&cells[CONTEST], &cells[CONSTITUENCY]);
    let mut meant = election.contests.iter().filter(|contest| {
        let round = if is_second(contest) { "2" } else { "1" };
        (cell.is_empty() || cell == round || (!are_rounds && is_called(&contest.id, &contest.title, cell)))
            && (!is_option || has_option(contest, &cells[FIGURE]))
            && (place.is_empty()
                || is_constituency(contest, place)
                || contest.constituencies.iter().any(|one| one.id.as_str() == place))
    });
    let exact = election.contests.iter().find(|contest| !are_rounds && contest.id.as_str() == cell);
    // With one contest, the count says best what else is wrong with the row.
    let only = election.contests.first().filter(|_| cell.is_empty() && election.contests.len() == 1);
    exact.or(only).or_else(|| meant.next().filter(|_| meant.next().is_none()))
}

fn ensure_contests(list: &SideTable, rows: &[Row], election: &Model) -> Result<(), Error> {
    let ids = || election.contests.iter().map(|contest| contest.id.as_str());
    let Some(row) = rows.iter().find(|row| ids().all(|id| id != row.cells[CONTEST])) else { return Ok(()) };
    let error = list.at_row(row.at, ErrorKind::Setting, msg!("correction-contest-ambiguous"));
    Err(error.help(msg!("hint-contest-column", contests = quoted_names(ids()))))
}

/// The text of the election's own table.
fn table(rows: &[&Row]) -> Vec<u8> {
    let width = CONSTITUENCY + usize::from(rows.iter().any(|row| !row.cells[CONSTITUENCY].is_empty()));
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing to memory cannot fail.
    let _ = writer.write_record(HEADERS[..width].iter().map(|names| names[0]));
    for row in rows {
        let _ = writer.write_record(&row.cells[..width]);
    }
    writer.into_inner().unwrap_or_default()
}

/// An error about the election's own table, said of the row that the user wrote.
fn said_of(list: &SideTable, row: &Row, error: &Error) -> Error {
    let why = Message::in_each_language(|language| error.message_in(language).to_owned());
    let help = Message::in_each_language(|language| error.help_in(language).unwrap_or_default().to_owned());
    let moved = list.at_row(row.at, error.kind(), why);
    if error.help_text().is_some() { moved.help(help) } else { moved }
}
