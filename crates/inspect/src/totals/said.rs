//! What `--only`, `--skip`, `--same` and `--invalid` do to a table before it is read.

use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Header, key};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::headed;
use crate::amend::refused;
use crate::ballots::Hints;
use crate::draft::Cells;
use crate::given::{self, Given};
use crate::ledger::counted;
use crate::open::OpenTable;
use crate::told::{RowFilter, leaves_out, shell_word};
use crate::{DraftError, Role};

/// So many lines of rows that are left out are listed.
const LISTED: usize = 10;

/// What a person says of rows and names.
#[derive(Clone, Copy, Default)]
pub(crate) struct Said<'s> {
    pub filters: &'s [RowFilter],
    pub same: &'s [(String, String)],
    pub invalid: &'s [String],
}

/// What came of that in one table.
#[derive(Default)]
pub(crate) struct Applied {
    /// The columns by which rows are chosen, 0 for the first.
    pub filtered: Vec<usize>,
    /// The cells that tell the rows that are left out, and what is said of these.
    pub skipped: Cells,
    pub left_out: Vec<Message>,
    /// The options that speak of anything in it, as they are typed.
    met: BTreeSet<String>,
    /// The values in the column of each filter that no row fits.
    unmet: BTreeMap<String, Message>,
}

pub(crate) fn same_option(written: &str, name: &str) -> String {
    format!("--same {}", shell_word(&format!("{written}={name}")))
}

pub(crate) fn invalid_option(name: &str) -> String {
    format!("--invalid {}", shell_word(name))
}

/// The hints with more spellings. Whatever was said to mean one of these means its name.
pub(super) fn with_spellings(hints: &Hints, spellings: &BTreeMap<String, String>) -> Hints {
    let mut hints = hints.clone();
    for (_, name) in &mut hints.same {
        *name = spellings.get(name).unwrap_or(name).clone();
    }
    hints.same.extend(spellings.clone());
    hints
}

/// The texts of a column, each with the number of rows that have it.
pub(crate) fn values(column: &Column) -> Vec<(&str, u64)> {
    let mut rows = vec![0; column.texts.len()];
    for cell in &column.cells {
        rows[*cell as usize] += 1;
    }
    column.texts.iter().map(|text| &**text).zip(rows).filter(|(_, rows)| *rows > 0).collect()
}

impl<'s> Said<'s> {
    pub(crate) fn of(request: &crate::plan::Request<'s>) -> Self {
        Self { filters: request.filters, same: &request.hints.same, invalid: &request.hints.invalid }
    }

    /// The table without the rows that do not count.
    pub(crate) fn filtered(self, table: Table, applied: &mut Applied) -> Table {
        let names: Vec<[&str; 2]> = table.columns.iter().map(|column| [column.name.as_str(); 2]).collect();
        let mut of_columns: BTreeMap<usize, Vec<&RowFilter>> = BTreeMap::new();
        for (at, filter) in self.filters.iter().filter_map(|filter| Some((filter.find(&names)?, filter))) {
            of_columns.entry(at).or_default().push(filter);
        }
        if of_columns.is_empty() {
            return table;
        }
        let mut rows: Vec<usize> = (0..table.rows()).collect();
        for (at, filters) in of_columns {
            let (column, values) = (&table.columns[at], values(&table.columns[at]));
            for filter in &filters {
                if values.iter().any(|(value, _)| filter.fits(value)) {
                    applied.met.insert(filter.option());
                } else {
                    applied.unmet.insert(filter.option(), counted(&values));
                }
            }
            let is_out: Vec<bool> = column.texts.iter().map(|text| leaves_out(&filters, text)).collect();
            let out: Vec<usize>;
            (out, rows) = rows.into_iter().partition(|row| is_out[column.cells[*row] as usize]);
            applied.filtered.push(at);
            if !out.is_empty() {
                applied.skipped.insert(at + 1, out.iter().map(|row| column.text(*row).to_owned()).collect());
                applied
                    .left_out
                    .extend(filters.iter().any(|filter| filter.is_said()).then(|| left_out(&table, &filters, &out)));
            }
        }
        table.of_rows(&rows)
    }

    /// The columns that `--invalid` names, as `--column invalid=…` would, with those that are headed so.
    pub(crate) fn invalid_columns(self, table: &Table, given: &mut Vec<Given>) {
        let is_free = |column: &&Column| column.kind == Kind::Figure && given::role_of(given, column.at).is_none();
        let is_named = |column: &Column| self.invalid.iter().any(|name| key(name) == key(&column.name));
        let free = || table.columns.iter().filter(is_free);
        if free().any(is_named) {
            let role = Role::Account(Account::Invalid);
            let is_invalid = |column: &&Column| is_named(column) || headed::counts_invalid(&column.name);
            let columns = free().filter(is_invalid).map(|column| column.at).chain(given::columns(given, role));
            given.push(Given::of(role, columns.collect()));
        }
    }

    /// Gives the cells and the headers of a table the names that they mean.
    pub(crate) fn rename(self, table: &mut Table, applied: &mut Applied) {
        // A name is one of its own spellings, unless it is said to be another.
        let names = self.same.iter().map(|(_, name)| (key(name), name));
        let meant: BTreeMap<String, &String> =
            names.chain(self.same.iter().map(|(written, name)| (key(written), name))).collect();
        let meant = |text: &str| meant.get(&key(text)).map(|name| (*name).clone());
        let invalid: BTreeSet<String> = self.invalid.iter().map(|name| key(name)).collect();
        let has_people = table.columns.iter().any(|column| column.header == Some(Header::Choice));
        for column in &mut table.columns {
            let chooses = match column.header {
                Some(Header::Party | Header::List) => !has_people || column.kind == Kind::Text,
                header => header == Some(Header::Choice),
            };
            let has_names = chooses || column.kind == Kind::Text;
            if !self.same.is_empty() || !invalid.is_empty() {
                self.meet(column, has_names, applied);
                if has_names {
                    column.rename(meant);
                } else if let Some(name) = meant(&column.name) {
                    column.name = name;
                }
            }
            if chooses || (has_names && !invalid.is_empty()) {
                let is_line = |text: &str| chooses && words::account(text).is_none() && headed::counts_invalid(text);
                column.spoil(|text| is_line(text) || (!invalid.is_empty() && invalid.contains(&key(text))));
            }
        }
    }

    /// Notes the options that speak of a column. That a name is its own can be said of the number of a station, too.
    fn meet(self, column: &Column, has_names: bool, applied: &mut Applied) {
        let cells: BTreeSet<String> = column.texts.iter().map(|text| key(text)).collect();
        let has = |name: &str| if has_names { cells.contains(&key(name)) } else { key(name) == key(&column.name) };
        let same =
            self.same.iter().filter(|(written, name)| has(written) || (written == name && cells.contains(&key(name))));
        applied.met.extend(same.map(|(written, name)| same_option(written, name)));
        applied.met.extend(self.invalid.iter().filter(|name| has(name)).map(|name| invalid_option(name)));
    }

    /// Refuses an option that speaks of nothing in these tables, or cannot be kept to.
    pub(crate) fn are_met(self, tables: &[&OpenTable]) -> Result<(), DraftError> {
        let is_met = |option: &String| tables.iter().any(|open| open.applied.met.contains(option));
        if let Some(filter) = self.filters.iter().find(|filter| !is_met(&filter.option())) {
            return Err(filter.unmet(tables.iter().find_map(|open| open.applied.unmet.get(&filter.option()))));
        }
        if let Some(filter) = self.filters.first().filter(|_| !tables.iter().all(|open| open.is_whole())) {
            let why = say!(
                "the table is too long to be held in memory; choose its rows by `keep` or `drop`, as docs/guides/describing.md shows"
            );
            return Err(refused(&filter.option(), why));
        }
        let same = self.same.iter().map(|(written, name)| same_option(written, name));
        let unmet = same.chain(self.invalid.iter().map(|name| invalid_option(name))).find(|option| !is_met(option));
        unmet.map_or(Ok(()), |option| Err(refused(&option, say!("no row and no column of these tables has this name"))))
    }
}

fn left_out(table: &Table, filters: &[&RowFilter], rows: &[usize]) -> Message {
    let place = |row: &usize| match table.place(table.lines[*row]) {
        (file, line) if table.files.len() > 1 => format!("{}:{line}", table.files[file].name),
        (_, line) => line.to_string(),
    };
    let lines: Vec<String> =
        rows.iter().take(LISTED).map(place).chain((rows.len() > LISTED).then(|| "…".to_owned())).collect();
    let options: Vec<String> = filters.iter().map(|filter| filter.option()).collect();
    let (options, lines, rows, all) = (options.join(" "), lines.join(", "), rows.len(), table.rows());
    crate::shown::plain(&if table.turned {
        say!("{options} leaves out {rows} of {all} {all|column|columns} ({lines}).")
    } else {
        say!("{options} leaves out {rows} of {all} {all|row|rows} ({rows|line|lines} {lines}).")
    })
}
