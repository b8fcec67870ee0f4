//! Joins files with the same columns into tables, and applies what headers, options and the ballot paper state.

mod cells;
pub(crate) mod columns;
pub(crate) mod headers;
pub(crate) mod protocol;
pub(crate) mod rows;
pub(crate) mod statement;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::PathBuf;
use std::sync::Arc;

use saylau_columns::words;
use saylau_cvr::{BEGINNINGS, System, is_table, sets_of};
use saylau_reading::column::Groups;
use saylau_reading::grid::Class;
use saylau_reading::hints::Is;
use saylau_reading::{Grid, Table, grid};
use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Members, Opened, Wanted, explain, is_workbook};
use saylau_sheets::width::refuse_wide;
use saylau_statement::{Paper, Statement};

use self::cells::{without_columns_from, without_shares};
use self::columns::{AssignedRole, apply_roles, role_of, with_roles};
use self::headers::{blank_ballots, join_contests, spelt_twice};
use self::rows::{RowOptionEffects, RowOptions};
use self::statement::{applies, may_split_figures, name_lines_of_lists};
use crate::Role;
use crate::ask::error::{TallyError, stray_quote};
use crate::open::export::Export;
use crate::open::register::Register;
use crate::open::{File, HEAD_BYTES, Row, files, is_markup, read_head, read_sample, sheets, wanted};
use crate::request::choices::DraftChoices;
use crate::request::opening::{BYTES, InspectOptions, LONG_TABLE_SAMPLE_BYTES};
use crate::request::profiles::with_display_names;

/// A sheet with more rows was written by a program, and is a table.
const MAX_ROWS: usize = 20_000;

/// The size in bytes above which only the start of a ballot list is parsed to see whether it is really a table of
/// results.
const LONG_LIST_BYTES: u64 = 2 << 20;

/// A table parsed from one or more files with the same columns.
pub(crate) struct OpenTable {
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
    /// Whether cells were moved to other rows or columns, so that positions do not match the file's.
    pub is_rearranged: bool,
    /// The effects of `--only`, `--skip`, `--same` and `--invalid` on this table.
    pub applied: RowOptionEffects,
    /// For each text that is read in a tidier form than it is written, the ways in which it is written.
    pub untidy: BTreeMap<String, BTreeSet<String>>,
    /// Whether each row of a file is wrapped in quotes as a whole.
    pub is_unwrapped: bool,
    /// The column in which a small table of voters and ballots begins, beside the votes.
    pub lines_beside: Option<usize>,
}

/// All input files, opened and sorted by type.
#[derive(Default)]
pub(crate) struct OpenFiles {
    pub tables: Vec<OpenTable>,
    /// The exports. A hand-typed ballot list is also in `tables`, since only its rows show which of the two it is.
    pub exports: Vec<Export>,
    /// The names of the XML and JSON files that are not from a known voting system.
    pub markup: Vec<String>,
    /// Whether the tables are the sheets of one workbook.
    pub are_sheets: bool,
    /// Whether a table was too long to be held.
    pub is_cut: bool,
}

/// Opens files and folders. `may_be_long` allows a table too long for memory, of which only the start is read: that
/// suffices for a draft, or if the user says where the votes are.
pub(crate) fn open(
    paths: &[InputPath],
    look: &InspectOptions,
    choices: &DraftChoices,
    may_be_long: bool,
) -> Result<OpenFiles, TallyError> {
    open_with_options(paths, look, choices, RowOptions::default(), may_be_long, BYTES)
}

/// Like [`open`], but also applies the row filters and name replacements in `said`, and holds `held_bytes`.
pub(crate) fn open_with_options(
    paths: &[InputPath],
    look: &InspectOptions,
    choices: &DraftChoices,
    said: RowOptions,
    may_be_long: bool,
    held_bytes: u64,
) -> Result<OpenFiles, TallyError> {
    let files = with_display_names(&files::expand(paths)?);
    let left = look.max_bytes.map_or(held_bytes, |most| most.min(held_bytes));
    let mut opener = Opener {
        look,
        may_be_long,
        left,
        sample_bytes: held_bytes.min(LONG_TABLE_SAMPLE_BYTES),
        grids: Vec::new(),
        opened: OpenFiles::default(),
    };
    let first = sets_of(&files.iter().map(|(path, _)| path.clone()).collect::<Vec<_>>())
        .into_iter()
        .try_for_each(|set| opener.add_files(&set.into_iter().map(|at| &files[at]).collect::<Vec<_>>()));
    let is_book = match &first {
        Ok(()) => opener.grids.iter().any(|(_, file)| is_workbook(file.read_as.as_ref())),
        Err(error) => !error.sheets_meant().is_empty(),
    };
    // An answer about one station's sheet holds for the sheets of the others.
    let is_for_all = !choices.picks_one_sheet() || (choices.decides() && choices.contest.is_none());
    if let ([(path, name)], true) = (&files[..], is_book && look.sheet.is_none() && is_for_all) {
        opener.add_other_sheets(path, name)?;
    }
    let Opener { grids, mut opened, .. } = opener;
    if !opened.are_sheets {
        first?;
        opened.tables = build_tables(grids, choices, said, |_| opened.exports.is_empty())?;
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
            table.applied.skip_sheet(filter);
        }
    }
    match unfit.filter(|_| first.is_none() && opened.exports.is_empty()) {
        Some(error) => Err(error.into()),
        None => Ok(opened),
    }
}

/// The state of opening files one after another within a memory budget.
struct Opener<'a> {
    look: &'a InspectOptions<'a>,
    may_be_long: bool,
    /// How many more bytes of text may be held in memory.
    left: u64,
    sample_bytes: u64,
    grids: Vec<(Grid, File)>,
    opened: OpenFiles,
}

impl Opener<'_> {
    /// Opens one file, or a set of files that form one export, and stores it by its type.
    fn add_files(&mut self, set: &[&(InputPath, String)]) -> Result<(), Error> {
        let [(path, name), more @ ..] = set else { return Ok(()) };
        let paths: Vec<&InputPath> = set.iter().map(|(path, _)| path).collect();
        let called = path.display().to_string();
        let wanted = wanted(&called, self.look)?;
        let is_archive = || Members::names_in(&called, path, &wanted).is_ok_and(|names| names.is_some());
        if (!more.is_empty() || is_archive()) && self.add_export(Export::open(&paths, &wanted)?) {
            return Ok(());
        }
        let (head, opened) = read_head(&called, path, &wanted)?;
        let beginning = String::from_utf8_lossy(&head);
        if is_markup(&head) {
            let export = Export::open(&paths, &wanted);
            let seems_one = BEGINNINGS.iter().any(|word| beginning.contains(word));
            if !self.add_export(if seems_one { export? } else { export.unwrap_or_default() }) {
                self.opened.markup.push(called);
            }
            return Ok(());
        }
        refuse_wide(&called, &head)?;
        if is_table(&beginning, self.look.described, |header| words::header_account(header).is_some()) {
            let export = Export::open(&paths, &wanted)?;
            let is_typed = export.as_ref().is_none_or(|export| export.system == System::List);
            let is_long = export.as_ref().is_some_and(|export| export.files[0].text_bytes > LONG_LIST_BYTES);
            self.add_export(export);
            if !is_typed {
                return Ok(());
            }
            if is_long {
                let (delimiter, read_as) = (self.look.delimiter, opened.read_as);
                let grid = Grid::read(&head[..], delimiter).map_err(|error| explain(&called, error))?;
                let (delimiter, text_bytes) = (delimiter.unwrap_or_else(|| grid::delimiter(&head)), head.len() as u64);
                let (path, name, beginning) = (path.clone(), name.clone(), head.into());
                self.grids.push((
                    grid,
                    File {
                        path,
                        name,
                        wanted,
                        read_as,
                        digest: None,
                        delimiter,
                        text_bytes,
                        lacks_line_end: false,
                        beginning,
                        coded: None,
                    },
                ));
                return Ok(());
            }
        }
        self.add_table(path, name, wanted, head, opened)
    }

    /// Stores an export, merging it into an earlier one of the same format. Returns whether `export` was `Some`.
    fn add_export(&mut self, export: Option<Export>) -> bool {
        let Some(export) = export else { return false };
        match self.opened.exports.iter_mut().find(|known| known.has_same_format(&export)) {
            Some(known) => known.add(export),
            None => self.opened.exports.push(export),
        }
        true
    }

    fn add_table(
        &mut self,
        path: &InputPath,
        name: &str,
        wanted: Wanted,
        head: Vec<u8>,
        opened: Opened,
    ) -> Result<(), Error> {
        let called = path.display().to_string();
        let is_short = (head.len() as u64) < HEAD_BYTES / 2;
        if !is_short && !self.may_be_long {
            path.refuse_long(&called, &wanted)?;
        }
        let Opened { text, read_as, stamp } = opened;
        let rows = |text: &mut (dyn Read + Send)| {
            Grid::read_coded(text, self.look.delimiter).map_err(|error| explain(&called, error))
        };
        let is_plain = read_as.as_ref().is_none_or(|read_as| read_as.container.is_none());
        let is_long = is_plain && path.length() > Some(self.left);
        let mut text = text.take(if is_long { 0 } else { self.left + 1 });
        let (mut grid, coded) = rows(&mut text)?;
        let (mut text_bytes, mut digest) = (self.left + 1 - text.limit(), stamp.take());
        if text.limit() == 0 {
            self.opened.is_cut = true;
            let first =
                if self.left > 0 { read_sample(&called, path, &wanted, self.sample_bytes)? } else { head.clone() };
            (grid, text_bytes, digest) = (rows(&mut &first[..])?.0, first.len() as u64, None);
        }
        self.left = text.limit().saturating_sub(1);
        let delimiter = self.look.delimiter.unwrap_or_else(|| grid::delimiter(&head));
        let coded =
            digest.clone().filter(|_| coded.blocks().len() > 1 && !is_workbook(read_as.as_ref())).map(|digest| {
                Arc::new(CodedFile { path: path.to_path_buf(), read_as: read_as.clone(), digest, rows: coded })
            });
        let (path, name, lacks_line_end) = (path.to_owned(), name.to_owned(), grid.lacks_line_end());
        self.grids.push((
            grid,
            File {
                path,
                name,
                wanted,
                read_as,
                digest,
                delimiter,
                text_bytes,
                lacks_line_end,
                beginning: head.into(),
                coded,
            },
        ));
        Ok(())
    }

    /// Opens the remaining sheets of a workbook, skipping those that cannot be read.
    fn add_other_sheets(&mut self, path: &InputPath, name: &str) -> Result<(), Error> {
        let wanted = wanted(name, self.look)?;
        let first = self.grids.first().and_then(|(_, file)| file.sheet().map(str::to_owned));
        for sheet in sheets(path, &wanted).into_iter().filter(|sheet| Some(sheet) != first.as_ref()) {
            let wanted = Wanted { sheet: Some(sheet), ..wanted.clone() };
            let table = read_head(name, path, &wanted)
                .and_then(|(head, opened)| self.add_table(path, name, wanted, head, opened));
            self.opened.are_sheets |= table.is_ok();
        }
        Ok(())
    }
}

/// Joins grids with the same columns into tables and applies the user's options. The `--column` options apply to
/// the first table that is not a register, if it `is_meant`.
fn build_tables(
    grids: Vec<(Grid, File)>,
    choices: &DraftChoices,
    said: RowOptions,
    mut is_meant: impl FnMut(&Table) -> bool,
) -> Result<Vec<OpenTable>, TallyError> {
    let mut untidy: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (grid, file) in &grids {
        if let Some(line) = grid.swallowing_line().filter(|_| file.sheet().is_none() && file.digest.is_some()) {
            return Err(stray_quote(&file.path, line).into());
        }
        for (written, read) in grid.tidied() {
            untidy.entry(read.clone()).or_default().insert(written.clone());
        }
    }
    let skipped: BTreeMap<_, _> =
        grids.iter().map(|(grid, file)| (file.name.clone(), said.skipped_labels(grid))).collect();
    let is_unwrapped = grids.iter().any(|(grid, _)| grid.is_unwrapped());
    let (grids, files): (Vec<_>, Vec<File>) =
        grids.into_iter().map(|(grid, file)| ((grid, file.name.clone()), file)).unzip();
    let mut files: BTreeMap<String, File> = files.into_iter().map(|file| (file.name.clone(), file)).collect();
    let mut gathered = BTreeMap::new();
    let may_turn = |table: &Table| columns::may_turn(table, choices);
    let joined = Table::joined_with(grids, may_turn, |grid, name| {
        let (table, columns) = protocol::gather(grid, choices)?;
        gathered.insert(name.to_owned(), columns.map(|at| table.columns[at].name.clone()));
        Some(table)
    });
    let first = joined.iter().position(|table| Register::detect(table).is_none()).unwrap_or(0);
    let finished = |(at, table): (usize, Table)| {
        let files: Vec<File> = table.files.iter().filter_map(|file| files.remove(&file.name)).collect();
        let mut applied = RowOptionEffects::default();
        let mut table = said.filtered(table, &mut applied);
        for row in files.iter().flat_map(|file| &skipped[&file.name]) {
            applied.skip_idle_row(row, &table);
        }
        let mut given = if at == first && is_meant(&table) { columns::resolve(&table, choices)? } else { Vec::new() };
        said.invalid_columns(&table, &mut given);
        let names = |table: &Table| table.columns.iter().map(|column| column.name.clone()).collect::<Vec<_>>();
        let untold = names(&table);
        said.for_and_against(&mut table, &mut given, choices);
        let gathered = files.iter().find_map(|file| gathered.get(&file.name));
        let is_unused = |at: usize| role_of(&given, at).is_none_or(|role| role == Role::Beside);
        let lines_beside = choices.decides().then(|| protocol::lines::beside(&table)).flatten();
        let lines_beside = lines_beside.filter(|at| is_unused(*at) && is_unused(at + 1));
        if let Some(at) = lines_beside {
            table = without_columns_from(at, table);
        }
        let has_shares = choices.decides() && without_shares(&mut table);
        let statement = state(&table, &given, said.paper, gathered, choices);
        let mut unused = table.at(&columns::columns(&given, Role::Beside));
        unused.retain(|column| may_split_figures(&Statement::default(), column));
        let unused = (!unused.is_empty()).then(|| Groups::by(&unused, table.rows()));
        let no_votes = said.no_votes(table.columns.iter().map(|column| column.name.as_str()), choices);
        let documented = statement::hints(statement.as_ref().unwrap_or(&Statement::default()), &table, &no_votes)
            .into_iter()
            .filter(|(at, _)| role_of(&given, *at).is_none())
            .collect();
        let mut table = apply_roles(table, &given, documented, &applied.filtered, choices)?;
        let is_rearranged = table.has_people_side_by_side() || table.columns.len() < untold.len();
        // A column that its role empties, such as one of remarks, keeps its header.
        let is_emptied = |(name, header): (&String, &String)| name.is_empty() && !header.is_empty();
        let lost_header = table.columns.len() == untold.len() && names(&table).iter().zip(&untold).any(is_emptied);
        let headers = if given.is_empty() && !lost_header { names(&table) } else { untold };
        let statement = statement.filter(|_| !is_rearranged);
        let is_rearranged = is_rearranged
            || gathered.is_some()
            || has_shares
            || statement.as_ref().is_some_and(|statement| name_lines_of_lists(statement, &mut table));
        said.rename(&mut table, choices, &mut applied);
        blank_ballots(&mut table, choices);
        join_contests(&mut table);
        let apart = spelt_twice(&table, choices).map(|at| (at, Is::Header(words::Header::Contest)));
        let table = with_roles(table, apart.into_iter().collect());

        Ok(OpenTable {
            table,
            files,
            headers,
            given,
            statement,
            unused,
            paper: said.paper.cloned().unwrap_or_default(),
            is_rearranged,
            applied,
            untidy: untidy.clone(),
            is_unwrapped,
            lines_beside,
        })
    };
    joined.into_iter().enumerate().map(finished).collect()
}

impl OpenTable {
    /// The table's name in messages: its file's path, or `first … last` for several files.
    pub(crate) fn called(&self) -> String {
        match &self.files[..] {
            [first, .., last] => format!("{} … {}", first.path.display(), last.path.display()),
            files => files.iter().map(|file| file.path.display().to_string()).collect(),
        }
    }

    /// A line of the table as messages name it: by its sheet or file, and its number there.
    pub(crate) fn line_called(&self, line: u64) -> String {
        let (file, line) = self.table.place(line);
        let file = &self.files[file];
        format!("{}:{line}", file.sheet().unwrap_or(&file.name))
    }

    /// The number of rows above the data, including rows of empty cells.
    pub(crate) fn header_rows(&self) -> usize {
        let first = self.table.lines.first().copied().unwrap_or(0);
        if self.table.turned { self.table.head.len() } else { self.rows(1 + self.table.files[0].before..first).len() }
    }

    /// Whether every file was read completely.
    pub(crate) fn is_whole(&self) -> bool {
        self.files.iter().all(|file| file.digest.is_some())
    }

    /// The filled cells of each title and note, and of each line that stands beside the table or across two notes.
    pub(crate) fn notes(&self) -> Vec<Vec<String>> {
        let lines = self.table.others.iter().filter(|(_, class)| *class == Class::Note).map(|(line, _)| *line);
        let beside = self.lines_beside.into_iter().flat_map(|at| {
            let rows = self.rows(self.table.head_line.iter().chain(&self.table.lines).copied()).into_values();
            rows.map(move |row| row.cells.into_iter().skip(at).collect())
        });
        let rows = self.rows(lines).into_values().map(|row| row.cells).chain(beside);
        let notes: Vec<Vec<String>> =
            rows.map(|cells| cells.into_iter().filter(|cell| !cell.is_empty()).collect()).collect();
        let pairs = notes.windows(2).filter_map(|rows| protocol::lines::in_two_rows(&rows[0], &rows[1])).flatten();
        pairs.map(Vec::from).chain(notes.iter().cloned()).collect()
    }

    /// The raw rows at the given line numbers of the table. In a transposed table, they are columns of the file.
    pub(crate) fn rows(&self, lines: impl IntoIterator<Item = u64>) -> BTreeMap<u64, Row> {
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

/// States what the headers of a table, the options and the ballot paper say of it, if that is enough. A
/// protocol that was `gathered` has its labels and figures under these headers.
fn state(
    table: &Table,
    given: &[AssignedRole],
    paper: Option<&Paper>,
    gathered: Option<&[String; 2]>,
    choices: &DraftChoices,
) -> Option<Statement> {
    let headers: Vec<&str> = table.columns.iter().map(|column| column.name.as_str()).collect();
    let options: Vec<_> = (0..headers.len()).filter_map(|at| Some((at, role_of(given, at)?))).collect();
    let mut statement = Statement::new(&headers, &options, &paper.cloned().unwrap_or_default(), choices.vote());
    if let Some([labels, figures]) =
        gathered.map(|own| own.each_ref().map(|name| headers.iter().position(|header| header == name)))
    {
        protocol::propose(&mut statement, table, [labels?, figures?]);
    } else if choices.decides() && choices.reading.is_none() {
        protocol::complete(&mut statement, table);
    }
    applies(&statement, table).then_some(statement)
}

impl OpenTable {
    /// The key that identifies the table: its first file and sheet.
    pub(crate) fn key(&self) -> (PathBuf, Option<String>) {
        self.files.first().map(|file| (file.path.to_path_buf(), file.sheet().map(str::to_owned))).unwrap_or_default()
    }
}
