//! A file or sheet with its rows and the role of each column.

pub(crate) mod ballots;
pub(crate) mod evidence;
pub(crate) mod figures;
pub(crate) mod filter;
pub(crate) mod form;
pub(crate) mod group;
pub(crate) mod head;
pub mod paths;
pub(crate) mod people;
pub(crate) mod rows;
pub(crate) mod stored;
pub(crate) mod trailer;
pub(crate) mod turnout;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rayon::prelude::*;
use rustc_hash::FxHashMap;
use saylau_sources::blocks::Blocks;
use saylau_sources::coded::{BLOCK_BYTES, CodedFile, CodedRows};
use saylau_sources::column_name::FileCell;
use saylau_sources::error::Error;
use saylau_sources::form::Marker;
use saylau_sources::opening::explain;
use saylau_sources::records::{Record, Records, normalise_line_ends};
use saylau_sources::row_rules::{CellMatcher, Numbers};

use self::filter::RowFilter;
use self::form::Form;
use self::head::{Head, TrimmedRow, clean};
use self::rows::{Column, Rows};
use crate::count::files::{Digests, Files};
use crate::count::row_set::RowSet;
use crate::dictionary::cells::{is_nothing, is_numeric};
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// The classification of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowKind {
    Counted,
    /// A sum of other rows.
    Total,
    /// An empty row, a repeated header or a signature.
    Note,
    /// A row that an option leaves out.
    LeftOut,
}

/// A distinct cell of the counted rows.
#[derive(Clone)]
pub(crate) struct Value<'t> {
    pub text: Cow<'t, str>,
    /// How many rows of the file have it.
    pub rows: u64,
}

impl Value<'_> {
    pub(super) fn owned(text: &str, rows: u64) -> Self {
        Self { text: Cow::Owned(text.to_owned()), rows }
    }
}

/// A file or sheet with its rows. Two further columns follow those of the file: its name or sheet, and its folder.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Table {
    pub head: Head,
    /// The name of the file in the election folder.
    pub stored_name: String,
    pub is_runoff: bool,
    /// Whether the rows are the columns of the file.
    pub is_turned: bool,
    /// Whether the table is identified by its sheet name rather than its file name.
    pub is_one_of_sheets: bool,
    pub headers: Vec<String>,
    pub roles: Vec<Option<Role>>,
    /// Whether each role comes from the dictionary or the figures.
    pub is_inferred: Vec<bool>,
    pub shape: Option<Shape>,
    /// A sample of the rows until the shape is known, and then all.
    pub rows: Rows,
    pub kinds: Vec<RowKind>,
    /// The indices of the counted rows.
    pub counted: RowSet,
    /// For each column, how many counted rows of the file have each value.
    pub(super) frequencies: Vec<OnceLock<Vec<u64>>>,
    /// The columns that have been joined, by their parts.
    pub(super) joined: Mutex<BTreeMap<Vec<usize>, Column>>,
    /// The first and the last column with each header.
    pub(super) by_header: OnceLock<FxHashMap<String, (usize, usize)>>,
    /// The filters that apply, each with its column.
    pub filters: Vec<(usize, RowFilter)>,
    /// The rules by which a stored election skips rows, each with its column.
    pub skipped: Vec<(usize, CellMatcher)>,
    /// The cells, by column, that mark the rows which are totals, and the other rows that are not counted.
    pub totals: BTreeMap<usize, Vec<String>>,
    pub dropped: BTreeMap<usize, Vec<String>>,
    /// The last line of the figures, if notes follow.
    pub last_line: Option<u64>,
    /// How the figures are written.
    pub numbers: Numbers,
    /// The columns without a role that a sum explains.
    pub explained: Vec<usize>,
    /// The cells that mark the previews and tests of a form.
    pub not_ballots: Vec<Marker>,
    /// The platform that wrote the table, if it is the export of a form.
    pub form: Option<Form>,
    /// Whether only the first or the last ballot of a voter counts.
    pub keeps_one: bool,
    /// Whether the count compares the times of these ballots, rather than their order.
    pub is_ordered_by_time: bool,
    /// For each column that ballots are not grouped by, its cells without what differs from ballot to ballot.
    pub reduced: BTreeMap<usize, Vec<Value<'static>>>,
    /// For each group of ballots, a sort key of its lowest number.
    pub lowest: Vec<u64>,
    /// The columns in which the user says that ballot numbers restart.
    pub within: Vec<usize>,
    /// The column of `--by`.
    pub group: Option<usize>,
    /// The columns whose empty cells repeat the cell above.
    pub merged: Vec<usize>,
    /// Whether the rows are places without a name, which are added up.
    pub are_rows_added: bool,
    /// The rows below the figures.
    pub notes: Vec<TrimmedRow>,
}

impl Table {
    /// Creates a table with the rows of the sample.
    pub(crate) fn new(head: Head) -> Result<Self, Error> {
        let headers: Vec<String> = head.headers().into_iter().chain(["file", "folder"].map(str::to_owned)).collect();
        let mut table = Self {
            stored_name: paths::file_name(&head.path),
            is_runoff: false,
            is_turned: false,
            is_one_of_sheets: false,
            roles: vec![None; headers.len()],
            is_inferred: vec![false; headers.len()],
            headers,
            shape: None,
            rows: Rows::default(),
            kinds: Vec::new(),
            counted: RowSet::default(),
            frequencies: Vec::new(),
            joined: Mutex::default(),
            by_header: OnceLock::new(),
            filters: Vec::new(),
            skipped: Vec::new(),
            totals: BTreeMap::new(),
            dropped: BTreeMap::new(),
            last_line: None,
            numbers: Numbers::default(),
            explained: Vec::new(),
            not_ballots: Vec::new(),
            form: None,
            keeps_one: false,
            is_ordered_by_time: false,
            reduced: BTreeMap::new(),
            lowest: Vec::new(),
            within: Vec::new(),
            group: None,
            merged: Vec::new(),
            are_rows_added: false,
            notes: Vec::new(),
            head,
        };
        let Head { name, text, opening, width, .. } = &table.head;
        let coded = CodedRows::read(&text[..], opening.delimiter, *width).map_err(|error| explain(name, error))?;
        table.set_rows(Rows::new(&coded, table.head.data.0));
        Ok(table)
    }

    /// Reads all rows, and returns them unless the sample had them already.
    pub(crate) fn read_all(&mut self, files: &Files, digests: Digests) -> Result<Option<Arc<CodedFile>>, Error> {
        let Head { name, path, opening, is_whole: false, width, data, .. } = &self.head else { return Ok(None) };
        let file = files.table(name, path, opening, *width, digests)?;
        self.set_rows(Rows::new(&file.rows, data.0));
        Ok(Some(file))
    }

    /// Replaces the rows. All count that are filled and are not the header again.
    pub(crate) fn set_rows(&mut self, rows: Rows) {
        self.rows = rows;
        self.name_rows();
        let width = self.width();
        let header = if width > 1 { self.head.header.last().map(|header| &header.cells[..]) } else { None };
        let columns = &self.rows.columns[..width];
        let code_of = |(cell, column): (&String, &Column)| column.values.iter().position(|value| value == cell);
        let header: Option<Vec<usize>> = header
            .filter(|header| header.len() == width)
            .and_then(|header| header.iter().zip(columns).map(code_of).collect());
        let is_note = |row: usize| {
            let codes = || columns.iter().map(|column| column.code(row));
            codes().all(|code| code == 0) || header.as_ref().is_some_and(|header| codes().eq(header.iter().copied()))
        };
        self.kinds = vec![if width == 0 { RowKind::Note } else { RowKind::Counted }; self.rows.len()];
        let all = RowSet::from_iter(std::iter::once(0..self.rows.len()));
        let may_be_note =
            |(_, code): &(_, usize)| *code == 0 || header.as_ref().is_some_and(|header| header[0] == *code);
        for (rows, _) in columns.iter().take(1).flat_map(|first| first.runs(&all)).filter(may_be_note) {
            rows.filter(|row| is_note(*row)).for_each(|row| self.kinds[row] = RowKind::Note);
        }
        self.update_counted();
    }

    /// Fills the columns of the file's name and folder.
    pub(crate) fn name_rows(&mut self) {
        let sheet = if self.is_one_of_sheets {
            self.head.opening.sheet.as_ref().map(|sheet| sheet.trim().to_owned())
        } else {
            None
        };
        let name = sheet.or_else(|| FileCell::NAME.of(&self.stored_name).ok()).unwrap_or_default();
        let folder = self.head.path.parent().map_or_default(paths::file_name);
        self.rows.columns.truncate(self.width());
        self.rows.columns.extend([name, folder].map(|value| Column::constant(value, self.rows.counts.len())));
        self.frequencies = vec![OnceLock::new(); self.headers.len()];
        self.joined = Mutex::default();
    }

    /// Makes the empty cells of a column repeat the cell above.
    pub(crate) fn fill_down(&mut self, column: usize) {
        self.rows.columns[column].fill_down();
        self.merged.push(column);
        self.joined = Mutex::default();
        self.update_counted();
    }

    pub(crate) fn update_counted(&mut self) {
        self.counted = RowSet::default();
        self.frequencies = vec![OnceLock::new(); self.headers.len()];
        let mut start = 0;
        for run in self.kinds.chunk_by(|left, right| left == right) {
            if run[0] == RowKind::Counted {
                self.counted.push_range(start..start + run.len());
            }
            start += run.len();
        }
    }

    /// Gives the counted rows whose cell in `column` `matches` another kind, and notes those cells for the engine.
    pub(crate) fn exclude(&mut self, column: usize, kind: RowKind, matches: impl Fn(&str) -> bool) {
        let cells = &self.rows.columns[column];
        let matching: Vec<bool> = cells.values.iter().map(|value| matches(value)).collect();
        if !matching.iter().enumerate().any(|(code, matches)| *matches && self.frequencies(column)[code] > 0) {
            return;
        }
        let mut is_used = vec![false; matching.len()];
        for (row, own) in self.kinds.iter_mut().enumerate().filter(|(row, _)| matching[cells.code(*row)]) {
            if *own == RowKind::Counted {
                (*own, is_used[cells.code(row)]) = (kind, true);
            }
        }
        let markers = if kind == RowKind::Total { &mut self.totals } else { &mut self.dropped };
        for (value, _) in cells.values.iter().zip(is_used).filter(|(_, is_used)| *is_used) {
            markers.entry(column).or_default().push(value.clone());
        }
        self.update_counted();
    }

    /// Returns `true` if `--only` or `--skip` leaves out a row that has `cell` in `column`.
    pub(crate) fn leaves_out(&self, column: usize, cell: &str) -> bool {
        RowFilter::leave_out(self.filters.iter().filter(|(at, _)| *at == column).map(|(_, filter)| filter), &[cell])
    }

    /// Leaves out the rows that `--only` and `--skip` name, and marks repeated headers for the engine.
    pub(crate) fn apply_filters(&mut self) {
        for (column, rule) in self.skipped.clone() {
            self.exclude(column, RowKind::LeftOut, |cell| rule.fits(cell.as_bytes()));
        }
        for Marker { column, equals } in self.not_ballots.clone() {
            self.exclude(column.0, RowKind::LeftOut, |cell| cell == equals);
        }
        for column in self.filters.iter().map(|(column, _)| *column).collect::<Vec<_>>() {
            let values = &self.rows.columns[column].values;
            let left_out: rustc_hash::FxHashSet<String> =
                values.iter().filter(|cell| self.leaves_out(column, cell)).cloned().collect();
            self.exclude(column, RowKind::LeftOut, |cell| left_out.contains(cell));
        }
        let header = self.head.header.last().map_or_default(|header| header.cells.clone());
        let is_marker = |column: &usize| {
            let has_it = |row: usize| {
                header.get(*column).is_some_and(|cell| !cell.is_empty() && cell == self.cell(row, *column))
            };
            let mut rows = (0..self.rows.len()).filter(|row| has_it(*row)).peekable();
            rows.peek().is_some() && rows.all(|row| self.kinds[row] == RowKind::Note)
        };
        if self.kinds.contains(&RowKind::Note)
            && let Some(column) = (0..self.width()).find(is_marker)
        {
            self.dropped.entry(column).or_default().push(header[column].clone());
        }
    }

    /// Returns the number of columns in the file. It is also the index of the column of the file's name.
    pub(crate) fn width(&self) -> usize {
        self.head.width
    }

    /// Returns the columns with this role.
    pub(crate) fn columns(&self, role: Role) -> Vec<usize> {
        self.columns_where(|own| own == role)
    }

    /// Returns the first column with this role.
    pub(crate) fn column(&self, role: Role) -> Option<usize> {
        self.roles.iter().position(|own| *own == Some(role))
    }

    pub(crate) fn has(&self, role: Role) -> bool {
        self.column(role).is_some()
    }

    /// Returns `true` if some column has a role that is `wanted`.
    pub(crate) fn has_where(&self, wanted: impl Fn(Role) -> bool) -> bool {
        self.roles.iter().flatten().copied().any(wanted)
    }

    /// Returns `true` if a column names the candidate or party of each row.
    pub(crate) fn has_labels(&self) -> bool {
        self.has(Role::Choice) || self.has(Role::Party)
    }

    /// Returns `true` if a column has the number or the voter of each ballot.
    pub(crate) fn identifies_ballots(&self) -> bool {
        self.has(Role::Ballot) || self.has(Role::Voter)
    }

    /// Returns `true` if each row is a ballot, or one mark of a ballot.
    pub(crate) fn contains_ballots(&self) -> bool {
        self.shape == Some(Shape::Ballots)
    }

    /// Returns `true` if the dictionary lists a column's header under `meaning`.
    pub(crate) fn header_is(&self, column: usize, meaning: &str) -> bool {
        words::is(&self.headers[column], meaning)
    }

    /// Returns the first and the last column of the file that have the header of `column`.
    pub(crate) fn with_same_header(&self, column: usize) -> (usize, usize) {
        let by_header = self.by_header.get_or_init(|| {
            let mut all = FxHashMap::default();
            for (column, header) in self.headers[..self.width()].iter().enumerate() {
                all.entry(header.clone()).or_insert((column, column)).1 = column;
            }
            all
        });
        by_header.get(&self.headers[column]).copied().unwrap_or((column, column))
    }

    /// Returns the columns whose role is `wanted`.
    pub(crate) fn columns_where(&self, wanted: impl Fn(Role) -> bool) -> Vec<usize> {
        (0..self.roles.len()).filter(|column| self.roles[*column].is_some_and(&wanted)).collect()
    }

    /// Returns the columns of the file that have no role.
    pub(crate) fn open_columns(&self) -> Vec<usize> {
        (0..self.width()).filter(|column| self.roles[*column].is_none()).collect()
    }

    /// Returns the columns of the file that have no role and satisfy `test`.
    pub(crate) fn open_where(&self, test: impl Fn(&usize) -> bool) -> Vec<usize> {
        let mut columns = self.open_columns();
        columns.retain(test);
        columns
    }

    /// Assigns an inferred role to each of `columns`.
    pub(crate) fn infer_all(&mut self, columns: Vec<usize>, role: Role) {
        for column in columns {
            self.infer(column, role);
        }
    }

    /// Assigns an inferred role to a column.
    pub(crate) fn infer(&mut self, column: usize, role: Role) {
        (self.roles[column], self.is_inferred[column]) = (Some(role), true);
    }

    /// Returns the distinct cells of the counted rows, the empty one too, in the order of the file.
    pub(crate) fn values(&self, column: usize) -> Vec<Value<'_>> {
        if let Some(values) = self.reduced.get(&column) {
            return values.clone();
        }
        let values = self.rows.columns[column].values.iter().zip(self.frequencies(column));
        values.filter(|(_, rows)| **rows > 0).map(|(text, &rows)| Value { text: text.into(), rows }).collect()
    }

    /// Returns how many counted rows of the file have each code of a column.
    fn frequencies(&self, column: usize) -> &[u64] {
        self.frequencies[column].get_or_init(|| {
            let cells = &self.rows.columns[column];
            let mut rows = vec![0; cells.values.len()];
            if self.rows.lines.is_empty() {
                self.counted.iter().for_each(|group| rows[cells.code(group)] += self.rows.counts.at(group));
            } else {
                cells.for_each_code(&self.counted, |run, code| rows[code] += run.len() as u64);
            }
            rows
        })
    }

    /// Returns `true` if some counted row has an empty cell in a column.
    pub(crate) fn has_empty(&self, column: usize) -> bool {
        self.frequencies(column)[0] > 0
    }

    /// Like [`values`](Self::values), without empty cells and dashes.
    pub(crate) fn filled(&self, column: usize) -> Vec<Value<'_>> {
        let mut values = self.values(column);
        values.retain(|value| !is_nothing(&value.text));
        values
    }

    /// Returns `true` if at least half of a column's filled cells satisfy `test`, and there is one.
    pub(crate) fn mostly(&self, column: usize, test: impl Fn(&str) -> bool) -> bool {
        let (fitting, others): (Vec<_>, Vec<_>) = self.filled(column).into_iter().partition(|value| test(&value.text));
        let rows = |values: &[Value]| values.iter().map(|value| value.rows).sum::<u64>();
        !fitting.is_empty() && rows(&fitting) >= rows(&others)
    }

    pub(crate) fn has_numbers(&self, column: usize) -> bool {
        self.mostly(column, is_numeric)
    }

    #[inline]
    pub(crate) fn cell(&self, row: usize, column: usize) -> &str {
        self.rows.cell(row, column)
    }

    /// Returns the cells that a row has in the file.
    pub(crate) fn row_cells(&self, row: usize) -> Vec<String> {
        (0..self.width()).map(|column| self.cell(row, column).to_owned()).collect()
    }

    /// Returns the figure in a cell.
    pub(crate) fn figure(&self, row: usize, column: usize) -> Option<u64> {
        self.numbers.whole_number(self.cell(row, column).as_bytes())
    }

    /// Returns `true` if counted rows that agree in `cause` always agree in `effect`.
    pub(crate) fn determines(&self, cause: &Column, effect: &Column) -> bool {
        let mut effects = vec![None; cause.values.len()];
        self.counted.iter().all(|row| *effects[cause.code(row)].get_or_insert(effect.code(row)) == effect.code(row))
    }

    /// Returns the cells of `columns` as one column, joined by `/`.
    pub(crate) fn joined(&self, columns: &[usize]) -> Column {
        let (last, others) = match columns {
            [] => return Column::constant(String::new(), self.rows.len()),
            [only] => return self.rows.columns[*only].clone(),
            [others @ .., last] => (&self.rows.columns[*last], self.joined(others)),
        };
        let mut known = self.joined.lock().unwrap_or_else(PoisonError::into_inner);
        known.entry(columns.to_vec()).or_insert_with(|| others.joined(last)).clone()
    }

    /// Returns the file and its sheet, as messages name them.
    pub(crate) fn name(&self) -> String {
        self.head.name.clone()
    }

    /// Returns the file and line of the header.
    pub(crate) fn header_place(&self) -> String {
        let lines = if self.is_turned { None } else { self.head.header_lines() };
        lines.map_or_else(|| self.name(), |(_, line)| self.head.at(line))
    }

    /// Returns the file and line of a row.
    pub(crate) fn place(&self, row: usize) -> String {
        match self.rows.lines.get(row) {
            Some(_) if self.is_turned => self.name(),
            Some(line) => self.head.at(line),
            None => {
                let grouped: Vec<usize> =
                    (0..self.width()).filter(|column| !self.reduced.contains_key(column)).collect();
                self.find(|record| {
                    grouped.iter().all(|at| clean(record.get(*at).unwrap_or_default()) == self.cell(row, *at))
                })
            }
        }
    }

    /// Returns the file and line of the first row whose cell in `column` satisfies `test`.
    pub(crate) fn place_of(&self, column: usize, test: impl Fn(&str) -> bool + Sync) -> String {
        if self.reduced.contains_key(&column) {
            return self.find(|record| test(&clean(record.get(column).unwrap_or_default())));
        }
        let row = self.counted.iter().find(|row| test(self.cell(*row, column)));
        row.map_or_else(|| self.name(), |row| self.place(row))
    }

    fn find(&self, test: impl Fn(&Record) -> bool + Sync) -> String {
        let firsts =
            self.scan(|first: &mut Option<u64>, record, line| *first = first.or_else(|| test(record).then_some(line)));
        firsts.into_iter().flatten().flatten().min().map_or_else(|| self.name(), |line| self.head.at(line))
    }

    /// Passes each row below the header and its line to `visit`, on all threads. Returns a state for each block of rows.
    pub(crate) fn scan<T: Default + Send>(&self, visit: impl Fn(&mut T, &Record, u64) + Sync) -> Result<Vec<T>, Error> {
        let Head { name, path, opening, data, .. } = &self.head;
        let mut failure = None;
        let opened = path.stream(name, opening)?;
        opened.stamp.skip_digest();
        let (mut blocks, mut line) = (Blocks::new(opened.text, opening.delimiter), 1);
        let read = || {
            let mut block = Vec::new();
            failure = blocks.read(&mut block, BLOCK_BYTES).err();
            normalise_line_ends(&mut block);
            let first = line;
            line += memchr::memchr_iter(b'\n', &block).count() as u64;
            (!block.is_empty()).then_some((first, block))
        };
        let scan = |(first, block): (u64, Vec<u8>)| {
            let (mut state, mut record) = (T::default(), Record::default());
            let mut records = Records::new(&block, opening.delimiter, first);
            while let Some(place) = records.next(&mut record) {
                // The header of JSON lines has the line of the first row.
                let is_header = (first, place.start) == (1, 0) && !self.head.header.is_empty();
                if place.line >= data.0 && !is_header {
                    visit(&mut state, &record, place.line);
                }
            }
            (first, state)
        };
        let mut states: Vec<(u64, T)> = std::iter::from_fn(read).fuse().par_bridge().map(scan).collect();
        states.sort_by_key(|(first, _)| *first);
        match failure {
            Some(error) => Err(explain(name, error)),
            None => Ok(states.into_iter().map(|(_, state)| state).collect()),
        }
    }
}

/// What a row of a table holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Shape {
    /// One ballot, or one mark of a ballot.
    Ballots,
    /// The votes of one choice.
    Long,
    /// The votes of all choices in one place.
    Wide,
}
