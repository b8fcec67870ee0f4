//! Joins files with the same columns into tables, and applies what headers, options and the ballot paper state.

pub mod areas;
mod cells;
pub mod columns;
mod derived;
pub mod headers;
mod labels;
mod motions;
pub(crate) mod nominees;
pub mod protocol;
pub mod rows;
pub mod series;
mod sheet;
pub(crate) mod statement;
mod ways;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use saylau_columns::words;
use saylau_draft::ask::TallyError;
use saylau_draft::ask::error::stray_quote;
use saylau_draft::request::opening::BYTES;
use saylau_draft::request::{DraftChoices, InspectOptions};
use saylau_draft::source::export::Export;
use saylau_draft::source::{File, Row};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::grid::Class;
use saylau_reading::hints::Is;
use saylau_reading::{Grid, Table};
use saylau_sheets::input::InputPath;
use saylau_statement::{Paper, Role, Statement};

use self::cells::{without_columns_from, without_suffixes};
use self::columns::{AssignedRole, apply_roles, role_of, with_roles};
use self::headers::{blank_ballots, join_contests, spelt_twice};
use self::motions::Motions;
use self::rows::{RowOptionEffects, RowOptions};
use self::sheet::{Document, Sheet};
use self::statement::{applies, may_split_figures, name_lines};
use crate::open::grids::Grids;
use crate::open::register::Register;

/// A sheet with more rows was written by a program, and is a table.
pub const MAX_ROWS: usize = 20_000;

/// The most rows of a declaration or of minutes.
pub const MAX_TYPED_ROWS: usize = 500;

/// The most distinct values that a column may have to count as a category of rows.
pub const MAX_CATEGORIES: usize = 12;

/// A table parsed from one or more files with the same columns.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct OpenTable {
    pub table: Table,
    pub files: Vec<File>,
    /// The column names, including those of columns that the user excludes.
    pub headers: Vec<String>,
    /// The `--column` options that apply to this table.
    pub given: Vec<AssignedRole>,
    /// What headers, options and the ballot paper state; `None` if the layout is left to the guesser.
    pub statement: Option<Statement>,
    pub paper: Paper,
    /// The rows that the columns of `--column none` tell apart; the table no longer has their cells.
    pub unused: Option<Groups>,
    /// The columns of remarks, which are empty in the table.
    pub remarks: Vec<Column>,
    /// Whether cells were moved to other rows or columns, so that positions do not match the file's.
    pub is_rearranged: bool,
    document: Option<Document>,
    /// Whether lines such as the turnout, or figures around the table, were taken out.
    pub has_derived: bool,
    /// Whether its statement has the role of every column, with one for the motions.
    pub has_motions: bool,
    /// Whether `--reading` is given, and meant for it.
    pub takes_reading: bool,
    /// The effects of `--only`, `--skip`, `--same` and `--invalid` on this table.
    pub applied: RowOptionEffects,
    /// For each text that is read in a tidier form than it is written, the ways in which it is written.
    pub untidy: BTreeMap<String, BTreeSet<String>>,
    /// Whether each row of a file is wrapped in quotes as a whole.
    pub is_unwrapped: bool,
    /// The column in which a small table of voters and ballots begins, beside the votes.
    pub lines_beside: Option<usize>,
    /// For each file of a turned table, the rows with figures above and below it, which it has lost.
    frames: Vec<Vec<Vec<String>>>,
}

/// All input files, opened and sorted by type.
#[derive(Default)]
pub struct OpenFiles {
    pub tables: Vec<OpenTable>,
    /// The exports. A hand-typed ballot list is also in `tables`, since only its rows show which of the two it is.
    pub exports: Vec<Export>,
    /// The names of the XML and JSON files that are not from a known voting system.
    pub markup: Vec<String>,
    /// Whether the tables are the sheets of one workbook.
    pub are_sheets: bool,
    /// Whether a table was too long to be held.
    pub is_partial: bool,
}

/// Opens files and folders. `may_be_long` allows a table too long for memory, of which only the start is read: that
/// suffices for a draft, or if the user says where the votes are.
pub fn open(
    paths: &[InputPath],
    look: &InspectOptions,
    choices: &DraftChoices,
    may_be_long: bool,
) -> Result<OpenFiles, TallyError> {
    tables(Grids::open(paths, look, choices, may_be_long, BYTES, &[])?, choices, RowOptions::default())
}

/// Makes tables of the grids, and applies the row filters and name replacements in `said`.
pub fn tables(grids: Grids, choices: &DraftChoices, said: RowOptions) -> Result<OpenFiles, TallyError> {
    let Grids { cells: grids, exports, markup, are_sheets, is_partial } = grids;
    let mut opened = OpenFiles { tables: Vec::new(), exports, markup, are_sheets, is_partial };
    if !are_sheets {
        opened.tables = build_tables(grids, choices, said, |_| opened.exports.is_empty())?;
        skip_files(&mut opened.tables, said);
        return Ok(opened);
    }
    let columns = choices.told().filter(|told| !told.names_sheets()).map(|told| told.text.to_owned()).collect();
    let choices = &DraftChoices { columns, ..choices.clone() };
    let (mut first, mut unfit) = (None, None);
    let skips = |(_, file): &(Grid, File)| {
        said.filters.iter().find(|filter| file.sheet().is_some_and(|sheet| filter.skips_sheet(sheet)))
    };
    let (skipped, all): (Vec<_>, _) = (grids.iter().filter_map(skips).collect(), grids.len());
    for grid in grids.into_iter().filter(|grid| skipped.len() == all || skips(grid).is_none()) {
        let is_meant = |table: &Table| match columns::resolve(table, choices) {
            // A position means the same in another sheet only under the same header.
            Ok(given) => {
                let named =
                    given.iter().filter(|given| given.role != Role::Option).flat_map(|given| table.at(&given.columns));
                let headers: Vec<String> = named.map(|column| words::key(&column.name)).collect();
                *first.get_or_insert_with(|| headers.clone()) == headers
            }
            Err(error) => {
                unfit.get_or_insert(error);
                false
            }
        };
        opened.tables.extend(build_tables(vec![grid], choices, said, is_meant)?);
    }
    for table in opened.tables.iter_mut().filter(|_| skipped.len() < all) {
        for filter in &skipped {
            table.applied.skip_table(filter);
        }
    }
    match unfit.filter(|_| first.is_none() && opened.exports.is_empty()) {
        Some(error) => Err(error.into()),
        None => Ok(opened),
    }
}

/// Applies `--skip file` to files that are tables of their own, and so have no column for their name.
fn skip_files(tables: &mut Vec<OpenTable>, said: RowOptions) {
    for filter in said.filters {
        let is_meant = |open: &OpenTable| {
            matches!(&open.files[..], [only] if filter.skips_file(&only.path))
                && !open.headers.iter().any(|header| header == "file")
        };
        if tables.iter().any(is_meant) && !tables.iter().all(is_meant) {
            tables.retain(|open| !is_meant(open));
            tables[0].applied.skip_table(filter);
        }
    }
}

/// The ways in which each tidied text is written. Fails if a stray quote has swallowed rows.
fn untidy_texts(grids: &[(Grid, File)]) -> Result<BTreeMap<String, BTreeSet<String>>, TallyError> {
    let mut untidy: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (grid, file) in grids {
        if let Some(line) = grid.swallowing_line().filter(|_| file.sheet().is_none() && file.digest.is_some()) {
            return Err(stray_quote(&file.path, line).into());
        }
        for (written, read) in grid.tidied() {
            untidy.entry(read.clone()).or_default().insert(written.clone());
        }
    }
    Ok(untidy)
}

/// The rows that the columns of `--column none` tell apart.
fn groups_by_unused(table: &Table, given: &[AssignedRole]) -> Option<Groups> {
    let mut unused = table.at(&columns::columns(given, Role::Beside));
    unused.retain(|column| may_split_figures(&Statement::default(), column));
    (!unused.is_empty()).then(|| Groups::by(&unused, table.rows()))
}

/// Joins grids with the same columns into tables and applies the user's options. The `--column` options apply to
/// the first table that has those columns and is no register, if it `is_meant`.
fn build_tables(
    grids: Vec<(Grid, File)>,
    choices: &DraftChoices,
    said: RowOptions,
    mut is_meant: impl FnMut(&Table) -> bool,
) -> Result<Vec<OpenTable>, TallyError> {
    let untidy = untidy_texts(&grids)?;
    let is_unwrapped = grids.iter().any(|(grid, _)| grid.is_unwrapped());
    let (mut files, mut sheets, mut cells) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    for (mut grid, file) in grids {
        sheets.insert(file.name.clone(), Sheet::prepare(&mut grid, &said.choices_for(&file.name, choices), said));
        cells.push((grid, file.name.clone()));
        files.insert(file.name.clone(), file);
    }
    let may_turn = |table: &Table| columns::may_turn(table, choices);
    let joined = Table::joined_with(cells, may_turn, |name| sheets.get_mut(name)?.table.take());
    let mut of_votes = (0..joined.len()).filter(|at| Register::detect(&joined[*at]).is_none());
    let has_columns = |at: &usize| columns::resolve(&joined[*at], choices).is_ok();
    let first = of_votes.clone().find(has_columns).or_else(|| of_votes.next()).unwrap_or(0);
    let finished = |(at, table): (usize, Table)| {
        let files: Vec<File> = table.files.iter().filter_map(|file| files.remove(&file.name)).collect();
        let choices = &*said.choices_for(&files[0].name, choices);
        let preparation = Preparation {
            files,
            sheets: &sheets,
            choices,
            said,
            applied: RowOptionEffects::default(),
            is_rearranged: false,
        };
        let open = preparation.finish(table, |table| at == first && is_meant(table))?;
        Ok(OpenTable { untidy: untidy.clone(), is_unwrapped, ..open })
    };
    joined.into_iter().enumerate().map(finished).collect()
}

/// The steps that turn a joined table into an [`OpenTable`].
struct Preparation<'p> {
    files: Vec<File>,
    sheets: &'p BTreeMap<String, Sheet>,
    choices: &'p DraftChoices,
    said: RowOptions<'p>,
    applied: RowOptionEffects,
    /// Whether a step has changed cells or columns, so that the table is no longer as it is written.
    is_rearranged: bool,
}

impl Preparation<'_> {
    /// Runs all steps. `--column` applies if the filtered table `is_meant`.
    fn finish(mut self, table: Table, is_meant: impl FnOnce(&Table) -> bool) -> Result<OpenTable, TallyError> {
        let Self { sheets, choices, said, .. } = self;
        let mut table = self.select_rows(table);
        let mut given = if is_meant(&table) { columns::resolve(&table, choices)? } else { Vec::new() };
        said.invalid_columns(&table, &mut given);
        self.is_rearranged |= areas::write_out(&mut table, &given, choices) | ways::add_up(&mut table, &given, choices);
        let untold = column_names(&table);
        said.for_and_against(&mut table, &mut given, choices);
        let lines_beside = choices.decides().then(|| protocol::lines::beside(&table)).flatten();
        let mut table = self.tidy_columns(table, &given, lines_beside);

        let document = self.files.iter().find_map(|file| sheets[&file.name].document.as_ref());
        let mut areas = areas::roles(&table, &given, choices);
        areas.extend(motions::beside_answers(&table, &given, choices).map(|at| (at, Role::Contest)));
        let (statement, motions) = state(&mut table, &given, &areas, said.paper, document, choices);
        let unused = groups_by_unused(&table, &given);
        let hints =
            self.hints(&table, statement.as_ref(), &areas).into_iter().chain(motions.iter().flat_map(Motions::hints));
        let documented = hints.filter(|(at, _)| role_of(&given, *at).is_none()).collect();
        let (table, mut remarks) = apply_roles(table, &mut given, documented, &self.applied.filtered, choices)?;

        // Motions that stand side by side share a line too.
        let is_reshaped = (motions.is_none() && table.has_people_side_by_side()) || table.columns.len() < untold.len();
        let people = is_reshaped.then(|| statement::names_hint(&table, said.paper, choices)).flatten();
        let mut table = with_roles(table, Vec::from_iter(people));
        let keeps_headers = !is_reshaped && (!given.is_empty() || has_lost_header(&table, &untold));
        let headers = if keeps_headers { untold } else { column_names(&table) };
        let (statement, unused) = if is_reshaped { (None, None) } else { (statement, unused) };
        let has_moved_lines = statement.as_ref().is_some_and(|statement| name_lines(statement, &mut table, choices));
        let has_nils = motions.as_ref().is_some_and(|motions| motions.has_nils);
        let table = self.unify_names(table);
        remarks.retain(|column| column.cells.len() == table.rows());

        let Self { files, applied, is_rearranged, .. } = self;
        Ok(OpenTable {
            has_derived: files.iter().any(|file| sheets[&file.name].has_derived()),
            has_motions: motions.is_some(),
            takes_reading: choices.reading.is_some(),
            frames: files.iter().filter(|_| table.turned).map(|file| sheets[&file.name].frame.clone()).collect(),
            table,
            files,
            headers,
            given,
            statement,
            unused,
            remarks,
            paper: said.paper.cloned().unwrap_or_default(),
            is_rearranged: is_rearranged || is_reshaped || document.is_some() || has_nils || has_moved_lines,
            document: document.cloned(),
            applied,
            untidy: BTreeMap::new(),
            is_unwrapped: false,
            lines_beside,
        })
    }

    /// Applies `--only` and `--skip`, and notes the rows that the sheets have lost.
    fn select_rows(&mut self, mut table: Table) -> Table {
        let Self { sheets, choices, said, .. } = *self;
        self.is_rearranged |= choices.decides() && labels::write_out(&mut table, &self.files, said, choices);
        let mut table = said.filtered(table, &mut self.applied);
        for row in self.files.iter().flat_map(|file| &sheets[&file.name].skipped) {
            self.applied.skip_idle_row(row, &table);
        }
        self.is_rearranged |= sheet::note_taken_out(sheets, &mut table);
        table
    }

    /// Removes the lines of a protocol that stand beside the votes, and the suffixes of names.
    fn tidy_columns(&mut self, mut table: Table, given: &[AssignedRole], lines_beside: Option<usize>) -> Table {
        let is_unused = |at: usize| role_of(given, at).is_none_or(|role| role == Role::Beside);
        if let Some(at) = lines_beside.filter(|at| is_unused(*at) && is_unused(at + 1)) {
            table = without_columns_from(at, table);
        }
        self.is_rearranged |= self.choices.decides() && without_suffixes(&mut table);
        series::restore_votes(&mut table);
        series::number_rows(&mut table);
        table
    }

    /// The roles that documented headers, the ballot paper and the `areas` give to columns.
    fn hints(&self, table: &Table, statement: Option<&Statement>, areas: &[(usize, Role)]) -> Vec<(usize, Is)> {
        let Self { choices, said, .. } = self;
        let no_votes = said.no_votes(table.columns.iter().map(|column| column.name.as_str()), choices);
        let listed = statement::names_hint(table, said.paper, choices);
        statement::hints(statement.unwrap_or(&Statement::default()), table, &no_votes)
            .into_iter()
            .chain(listed.filter(|(at, _)| !areas.contains(&(*at, Role::Choice))))
            .chain(ways::hints(table, choices))
            .chain(areas.iter().map(|(at, role)| (*at, columns::hint(*role))))
            .collect()
    }

    /// Applies `--same`, and gives each contest and the blank ballots one name.
    fn unify_names(&mut self, mut table: Table) -> Table {
        self.said.rename(&mut table, self.choices, &mut self.applied);
        blank_ballots(&mut table, self.choices);
        join_contests(&mut table);
        let apart = spelt_twice(&table, self.choices).map(|at| (at, Is::Header(words::Header::Contest)));
        with_roles(table, apart.into_iter().collect())
    }
}

fn column_names(table: &Table) -> Vec<String> {
    table.columns.iter().map(|column| column.name.clone()).collect()
}

/// Whether a role has emptied a column, such as one of remarks, that had one of these `headers`.
fn has_lost_header(table: &Table, headers: &[String]) -> bool {
    let is_emptied = |(column, header): (&Column, &String)| column.name.is_empty() && !header.is_empty();
    table.columns.len() == headers.len() && table.columns.iter().zip(headers).any(is_emptied)
}

impl OpenTable {
    /// The table's name in messages: its file's path, or `first … last` for several files.
    pub fn called(&self) -> String {
        match &self.files[..] {
            [first, .., last] => format!("{} … {}", first.path.display(), last.path.display()),
            files => files.iter().map(|file| file.path.display().to_string()).collect(),
        }
    }

    /// A line of the table as messages name it: by its sheet or file, and its number there.
    pub fn line_called(&self, line: u64) -> String {
        let (file, line) = self.table.place(line);
        format!("{}:{line}", self.files[file].public_name())
    }

    /// The number of rows above the data, including rows of empty cells.
    pub fn header_rows(&self) -> usize {
        let first = self.table.lines.first().copied().unwrap_or(0);
        if self.table.turned { self.table.head.len() } else { self.rows(1 + self.table.files[0].before..first).len() }
    }

    pub fn is_minutes(&self) -> bool {
        matches!(self.document, Some(Document::Minutes))
    }

    /// Whether it was gathered from protocols or minutes, in which every row is explained.
    pub fn is_document(&self) -> bool {
        self.is_minutes() || (self.is_rearranged && self.statement.as_ref().is_some_and(Statement::is_protocol))
    }

    /// Whether it is one of several tables in its sheet.
    pub fn is_cut_out(&self) -> bool {
        self.files[0].cut.is_some()
    }

    /// Whether every file was read completely.
    pub fn is_whole(&self) -> bool {
        self.files.iter().all(|file| file.digest.is_some())
    }

    /// For each file, the filled cells of each title and note, and of each line that stands beside the table or across
    /// two notes.
    pub fn notes(&self) -> Vec<Vec<Vec<String>>> {
        let lines = self.table.lines_of(Class::Note);
        let beside = self.lines_beside.into_iter().flat_map(|at| {
            let rows = self.rows(self.table.head_line.iter().chain(&self.table.lines).copied()).into_iter();
            rows.map(move |(line, row)| (line, row.cells.into_iter().skip(at).collect()))
        });
        let mut all = self.frames.clone();
        all.resize(self.files.len(), Vec::new());
        for (line, cells) in self.rows(lines).into_iter().map(|(line, row)| (line, row.cells)).chain(beside) {
            all[self.table.place(line).0].push(cells);
        }
        for notes in &mut all {
            for cells in &mut *notes {
                cells.retain(|cell| !cell.is_empty());
            }
            let pairs = notes.windows(2).filter_map(|rows| protocol::lines::in_two_rows(&rows[0], &rows[1])).flatten();
            notes.splice(..0, pairs.map(Vec::from).collect::<Vec<_>>());
        }
        all
    }

    /// The raw rows at the given line numbers of the table. In a transposed table, they are columns of the file.
    pub fn rows(&self, lines: impl IntoIterator<Item = u64>) -> BTreeMap<u64, Row> {
        let table = &self.table;
        if table.turned {
            let of_row = |row: usize| {
                let cells: Vec<String> = table.columns.iter().map(|column| column.text(row).to_owned()).collect();
                Row { text: cells.join(","), cells, is_open: false }
            };
            return lines
                .into_iter()
                .filter_map(|line| Some((line, of_row(table.lines.binary_search(&line).ok()?))))
                .collect();
        }
        let mut of_files: BTreeMap<usize, BTreeSet<u64>> = BTreeMap::new();
        for (file, line) in lines.into_iter().map(|line| table.place(line)) {
            of_files.entry(file).or_default().insert(line);
        }
        let rows = |(file, lines): (usize, BTreeSet<u64>)| {
            self.files[file].rows(&lines).into_iter().map(move |(line, row)| (table.files[file].before + line, row))
        };
        of_files.into_iter().flat_map(rows).collect()
    }
}

/// States what the headers of a table, the options and the ballot paper say of it, if that is enough.
fn state(
    table: &mut Table,
    given: &[AssignedRole],
    areas: &[(usize, Role)],
    paper: Option<&Paper>,
    gathered: Option<&Document>,
    choices: &DraftChoices,
) -> (Option<Statement>, Option<Motions>) {
    let headers: Vec<&str> = table.columns.iter().map(|column| column.name.as_str()).collect();
    let options: Vec<_> = (0..headers.len()).filter_map(|at| Some((at, role_of(given, at)?))).collect();
    let paper = paper.cloned().unwrap_or_else(|| statement::names_in_total(table));
    let mut statement =
        Statement::new(&headers, &options, &paper, choices.vote()).with_district_seats(choices.has_seats_column());
    statement.find_vote(&headers, |at| table.columns[at].kind != Kind::Text);
    let mut motions = None;
    if let Some(Document::Protocol(own)) = gathered {
        let [Some(labels), Some(figures)] = own.each_ref().map(|name| headers.iter().position(|header| header == name))
        else {
            return (None, None);
        };
        protocol::propose(&mut statement, table, [labels, figures]);
    } else if choices.decides() && choices.reading.is_none() {
        protocol::complete(&mut statement, table);
        motions = choices.answers().then(|| Motions::find(table, &statement)).flatten();
        motions.iter().flat_map(|motions| &motions.roles).for_each(|(at, role)| statement.propose(*at, *role));
    }
    for (at, role) in areas {
        statement.propose(*at, *role);
    }
    (applies(&statement, table).then_some(statement), motions)
}

impl OpenTable {
    /// The key that identifies the table: its first file and sheet.
    pub fn key(&self) -> (PathBuf, Option<String>) {
        self.files.first().map(|file| (file.path.to_path_buf(), file.sheet().map(str::to_owned))).unwrap_or_default()
    }
}
