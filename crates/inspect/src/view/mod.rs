//! Implements `inspect`: shows the plan together with statistics of each column. Nothing is decided here; the roles are
//! those that the count uses.

mod beginnings;
pub(crate) mod forms;
pub(crate) mod inspected;
mod statistics;

use std::collections::BTreeSet;
use std::path::Path;

use csv::ByteRecord;
use saylau_columns::matrix::{At, CELLS_HELD};
use saylau_columns::rows::Rows;
use saylau_draft::amend::Plan;
use saylau_draft::ask::TallyError;
use saylau_draft::request::{DraftChoices, InspectOptions, Request};
use saylau_draft::source::export::{self, Export, FileRead};
use saylau_draft::source::roles::{Layout, Roles, TableRoles, Why};
use saylau_draft::source::{self, Head};
use saylau_guess::open::grids::Grids;
use saylau_guess::open::register::Register;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::rows::RowOptions;
use saylau_guess::state::{self, OpenFiles, OpenTable};
use saylau_ingest::Loaded;
use saylau_reading::grid::{Aside, Class};
use saylau_reading::read;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Opened, explain};
use saylau_sheets::records::{Record, Records, mend_line_ends};
use saylau_statement::Role;

use self::beginnings::SampledInputs;
use self::forms::{Form, Turned};
use self::inspected::{Inspected, OddRows, Unnamed};
use self::statistics::with_statistics;
use crate::plan::routes::Routes;

/// The most examples shown of each kind of non-data row.
const MAX_ODD_ROWS: usize = 10;

/// The block size, in bytes, for streaming ballot files.
const BLOCK_BYTES: usize = 1 << 20;

/// The result of inspecting files, together with their plan.
pub struct View {
    /// One entry for each group of files with the same columns.
    pub groups: Vec<Inspected>,
    /// The plan, or the error or question that prevents one.
    pub plan: Result<Plan, TallyError>,
}

/// Inspects the files of `request`, grouping those with the same columns. Each column gets the role that the count
/// uses, or that of the likeliest reading if the count would ask a question.
pub fn view(request: &Request) -> Result<View, Error> {
    let beginnings = SampledInputs::new(request)?;
    let request = &Request { paths: &beginnings.paths, store: beginnings.store.clone(), ..request.clone() };
    let _sharing = request.store.share();
    // A question about ballots is told from others by its route, which `member-lists` would hide.
    let mut planned = Routes::ALL.skip_to("profile").plan_with_name(request);
    if matches!(planned, ("tables", Err(_))) {
        planned = Routes::ALL.skip_to("member-lists").plan_with_name(request);
    }
    let (route, plan) = planned;
    let are_ballots = plan.as_ref().map_or(route == "ballots", |plan| plan.groups.is_some());
    if let Some(forms) = plan.as_ref().ok().map(|plan| &plan.forms).filter(|forms| !forms.is_empty()) {
        let mut groups: Vec<Inspected> = forms.iter().cloned().map(inspect_export).collect();
        beginnings.restore_names(&mut groups);
        return Ok(View { groups, plan });
    }
    let counted = |path: &InputPath, width: usize| {
        Some(counted_roles(plan.as_ref().ok()?, path, width)).filter(|roles| roles.layout != Layout::Unknown)
    };
    let is_ballots = |path: &&InputPath| {
        are_ballots && (plan.is_err() || counted(path, 0).is_some_and(|roles| roles.layout.is_ballots()))
    };
    let (ballots, others): (Vec<&InputPath>, Vec<&InputPath>) = beginnings.paths.iter().partition(is_ballots);
    let mut groups = inspect_ballots(&ballots, &request.look, &counted)?;
    let others: Vec<InputPath> = others.into_iter().cloned().collect();
    let opened = |choices| {
        let grids = Grids::open(&others, &request.look, choices, true, request.held_bytes, &[])?;
        state::tables(grids, choices, RowOptions::from_request(request))
    };
    let untold = DraftChoices::default();
    // An invalid option is reported by the plan, so open the files without the options here.
    let opened = match if others.is_empty() {
        Ok(OpenFiles::default())
    } else {
        opened(&request.choices).or_else(|_| opened(&untold))
    } {
        Err(TallyError::File(error)) => return Err(*error),
        opened => opened.unwrap_or_default(),
    };
    let planned_roles =
        |open: &OpenTable| plan.as_ref().ok()?.tables.iter().find(|table| table.file == open.key()).cloned();
    let is_table = |path: &InputPath| {
        opened.tables.iter().any(|open| open.files[0].path == *path && (plan.is_err() || planned_roles(open).is_some()))
    };
    let exports: Vec<Export> =
        opened.exports.iter().filter(|export| !export.paths().any(|path| is_table(&path))).cloned().collect();
    for open in opened
        .tables
        .iter()
        .filter(|open| !exports.iter().flat_map(Export::paths).any(|path| path == open.files[0].path))
    {
        let by_profile = || {
            counted(&open.files[0].path, open.headers.len())
                .filter(|_| plan.as_ref().is_ok_and(|plan| !plan.are_tables))
        };
        let known = planned_roles(open).or_else(|| Some(TableRoles { roles: by_profile()?, ..likeliest_roles(open) }));
        groups.push(inspect_table(
            open,
            known.unwrap_or_else(|| if plan.is_ok() { unread_roles(open) } else { likeliest_roles(open) }),
            &request.look,
        ));
    }
    groups.extend(exports.into_iter().map(inspect_export));
    groups.extend(opened.markup.iter().map(|path| inspect_markup(&request.store.at(path))));
    beginnings.restore_names(&mut groups);
    Ok(View { groups, plan })
}

/// The roles that the plan's count gave to the `width` columns of the file at `path`.
fn counted_roles(plan: &Plan, path: &InputPath, width: usize) -> Roles {
    let name = plan.draft.files.iter().find(|(file, _)| *file == **path).map(|(_, name)| Path::new(name));
    let mappings = |Loaded { sources, mappings, .. }: &'_ Loaded| {
        let own = sources
            .iter()
            .filter(|source| name.map_or(path.ends_with(&source.path), |name| name == Path::new(&source.path)));
        let numbers = own.flat_map(|source| &source.mappings);
        Roles::from_mappings(width, numbers.filter_map(|number| mappings.get(usize::try_from(*number).ok()?)))
    };
    plan.count.as_ref().map_or_else(|_| unknown_roles(width), mappings)
}

fn unknown_roles(width: usize) -> Roles {
    Roles { layout: Layout::Unknown, columns: vec![(Role::Unknown, Why::Header); width], station: Vec::new() }
}

fn unread_roles(open: &OpenTable) -> TableRoles {
    TableRoles { file: open.key(), roles: unknown_roles(open.headers.len()), totals: Vec::new() }
}

/// The column roles of a table by its likeliest reading, which is the first that a question would offer.
fn likeliest_roles(open: &OpenTable) -> TableRoles {
    let reading = match read(&open.table) {
        saylau_reading::Verdict::Read(reading) => Some(*reading),
        saylau_reading::Verdict::Ask(question) => question.readings.into_iter().next(),
    };
    let register =
        || Some(TableRoles { roles: Register::detect(&open.table)?.roles(open.headers.len()), ..unread_roles(open) });
    reading
        .map(|reading| TableReading::new(open, reading, false).table_roles())
        .or_else(register)
        .unwrap_or_else(|| unread_roles(open))
}

fn inspect_table(open: &OpenTable, TableRoles { roles, totals, .. }: TableRoles, look: &InspectOptions) -> Inspected {
    let table = &open.table;
    let width = table.columns.len() - usize::from(table.file_column().is_some());
    let (mut rows, mut record, mut broken) = (Rows::new(width, CELLS_HELD), ByteRecord::new(), Vec::new());
    let mut files: Vec<FileRead> = open.files.iter().map(file_read).collect();
    for (row, line) in table.lines.iter().enumerate().filter(|(_, line)| totals.binary_search(line).is_err()) {
        record.clear();
        table.columns[..width].iter().for_each(|column| record.push_field(column.text(row).as_bytes()));
        broken.extend(memchr::memmem::find(record.as_slice(), "\u{fffd}".as_bytes()).map(|_| *line));
        let (file, line) = table.place(*line);
        rows.add(&record, At { file, line });
        files[file].rows += 1;
    }
    look.progress.inspect(|progress| progress(files.iter().map(|file| file.text_bytes).sum()));
    let header = |at: usize| {
        let above = &table.columns[at].above;
        (
            if above.is_empty() { open.headers[at].clone() } else { format!("{above} / {}", open.headers[at]) },
            open.headers[at].clone(),
        )
    };
    let (mut columns, matrix) = rows.finish((0..width).map(header));
    columns.iter_mut().zip(&table.columns).for_each(|(column, own)| column.heading.clone_from(&own.above));
    let (first, last) = (table.lines.first().copied().unwrap_or(u64::MAX), table.lines.last().copied().unwrap_or(0));
    let odd = |is: &dyn Fn(u64, Class) -> bool| {
        odd_rows(open, table.others.iter().filter(|(line, class)| is(*line, *class)).map(|(line, _)| *line).collect())
    };
    let is_note = |class| matches!(class, Class::Note | Class::Signature);
    // The header at the top of a later file is not a repeated header.
    let is_inside = |line: u64| {
        table.lines[..table.lines.partition_point(|other| *other < line)]
            .last()
            .is_some_and(|before| table.place(*before).0 == table.place(line).0)
    };
    let stated = odd_rows(open, totals.clone());
    let is_unnamed = |at: &usize| table.columns[at - 1].filled < table.rows();
    let roles = Roles {
        columns: roles.columns[..width].to_vec(),
        station: roles.station.into_iter().filter(|at| *at <= width).collect(),
        ..roles
    };
    Inspected {
        form: form(open, &totals),
        delimiter: open.files[0].delimiter,
        header_rows: open.header_rows(),
        notes_above: odd(&|line, class| line < first && is_note(class)).first,
        short_header: open.rows(table.head_line).values().any(|row| row.cells.len() < width),
        total_cells: stated
            .first
            .iter()
            .map(|row| (row.column, row.cell.clone()))
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect(),
        totals: stated,
        last_line: table.place(last).1,
        sum_row: open.rows(totals.last().copied().filter(|line| *line == last)).pop_first().map(|(_, row)| row.cells),
        unnamed: match roles.station.split_last() {
            Some((station, places)) if is_unnamed(station) && !places.is_empty() && totals.is_empty() => {
                Unnamed::Stations(places.to_vec())
            }
            Some((station, _)) if is_unnamed(station) && !totals.is_empty() => Unnamed::Sums,
            _ => Unnamed::None,
        },
        below: odd(&|line, class| line > last && is_note(class)),
        ragged: odd(&|_, class| matches!(class, Class::SetAside(Aside::Cells | Aside::Figures))),
        broken: odd_rows(open, broken),
        headers_again: odd(&|line, class| class == Class::Header && is_inside(line)),
        sections: odd(&|line, class| (first..last).contains(&line) && is_note(class)),
        merged: table.columns.iter().filter(|column| column.is_filled_down()).map(|column| column.at + 1).collect(),
        ..with_statistics(files, columns, &matrix, roles)
    }
}

/// Whether a table is in rows or transposed, and where its stations are if transposed. Then its line numbers are the
/// file's column positions.
fn form(open: &OpenTable, totals: &[u64]) -> Form {
    let table = &open.table;
    let position = |line: &u64| usize::try_from(*line).ok();
    let mut stations = table.lines.iter().filter(|line| !totals.contains(line));
    let (first, last) = (stations.next(), stations.next_back());
    let Some(line) = table.head_line.as_ref().and_then(position).filter(|_| table.turned) else { return Form::Rows };
    let [first_station, last_station] = [(first, table.lines.first()), (last, table.lines.last())]
        .map(|(station, end)| station.filter(|_| station != end).and_then(position));
    Form::Columns(Turned { line, first_station, last_station, merged: Vec::new() })
}

fn odd_rows(open: &OpenTable, lines: Vec<u64>) -> OddRows {
    let row = |(line, row): (u64, source::Row)| {
        let (file, line) = open.table.place(line);
        statistics::odd_row(open.files[file].path.display().to_string(), line, &row.cells, open.files[file].delimiter)
    };
    OddRows {
        count: lines.len() as u64,
        first: open.rows(lines.into_iter().take(MAX_ODD_ROWS)).into_iter().map(row).collect(),
    }
}

fn file_read(file: &source::File) -> FileRead {
    FileRead {
        path: file.path.display().to_string(),
        read_as: file.read_as.clone(),
        sha256: file.digest.as_ref().map(|digest| digest.sha256.clone()),
        text_bytes: file.text_bytes,
        rows: 0,
        whole: file.digest.is_some(),
    }
}

/// The inspection result for an XML or JSON file, which has no columns.
fn inspect_markup(path: &InputPath) -> Inspected {
    let text_bytes = path.length().unwrap_or(0);
    let file =
        FileRead { path: path.display().to_string(), read_as: None, sha256: None, text_bytes, rows: 0, whole: true };
    let (columns, matrix) = Rows::new(0, CELLS_HELD).finish(std::iter::empty());
    Inspected { header_rows: 0, ..with_statistics(vec![file], columns, &matrix, unknown_roles(0)) }
}

fn inspect_export(export: Export) -> Inspected {
    let ((columns, matrix), paths) = (export.columns(), export.paths().collect::<Vec<_>>());
    let (mut roles, Export { system, contests, mut files, .. }) = (export::roles(&export, &columns), export);
    for (column, (role, _)) in columns.iter().zip(&mut roles.columns) {
        if system.counts_ballots_in(&column.header) {
            *role = Role::Weight;
        }
    }
    for (file, path) in files.iter_mut().zip(&paths).filter(|(file, _)| file.sha256.is_none()) {
        file.sha256 = path.sha256().ok();
    }
    Inspected { form: Form::Records { system, contests }, ..with_statistics(files, columns, &matrix, roles) }
}

/// Inspects ballot files, grouped by their headers. The rows are streamed, as there may be millions.
fn inspect_ballots(
    paths: &[&InputPath],
    look: &InspectOptions,
    counted: &dyn Fn(&InputPath, usize) -> Option<Roles>,
) -> Result<Vec<Inspected>, Error> {
    let mut alike: Vec<Vec<Head>> = Vec::new();
    for path in paths {
        let Some(mut head) = Head::open(path, &source::wanted(&path.display().to_string(), look)?)? else { continue };
        head.shorten();
        match alike.iter_mut().find(|heads| heads[0].headers == head.headers) {
            Some(heads) => heads.push(head),
            None => alike.push(vec![head]),
        }
    }
    let group = |heads: &Vec<Head>| {
        let (first, width) = (&heads[0], heads[0].headers.len());
        let (mut rows, mut ragged) = (Rows::new(width, CELLS_HELD), OddRows::default());
        let files = (0..).zip(heads).map(|(file, head)| scan_ballots(head, file, &mut rows, &mut ragged, look));
        let files = files.collect::<Result<_, _>>()?;
        let (columns, matrix) = rows.finish(first.headers.iter().map(|header| (header.clone(), header.clone())));
        let roles =
            counted(&first.path, width).unwrap_or_else(|| Roles { layout: Layout::Choice, ..unknown_roles(width) });
        let header_rows = usize::try_from(first.above()).unwrap_or(usize::MAX);
        Ok(Inspected {
            delimiter: first.dialect.delimiter,
            header_rows,
            ragged,
            ..with_statistics(files, columns, &matrix, roles)
        })
    };
    alike.iter().map(group).collect()
}

/// Streams every row of a ballot file into the statistics `rows`, or into `ragged` if it has the wrong number of cells.
/// `file` is the file's index in its group.
fn scan_ballots(
    head: &Head,
    file: usize,
    rows: &mut Rows,
    ragged: &mut OddRows,
    look: &InspectOptions,
) -> Result<FileRead, Error> {
    let (path, delimiter) = (head.path.display().to_string(), head.dialect.delimiter);
    let Opened { text, read_as, stamp } = head.path.stream(&path, &head.opening)?;
    let (mut blocks, mut block, mut record, mut cells) =
        (Blocks::new(text, delimiter), Vec::new(), Record::default(), ByteRecord::new());
    let mut read = FileRead { path, read_as, sha256: None, text_bytes: 0, rows: 0, whole: true };
    let (mut line, mut above) = (1, head.above());
    loop {
        blocks.read(&mut block, BLOCK_BYTES).map_err(|error| explain(&read.path, error))?;
        if block.is_empty() {
            return Ok(FileRead { sha256: stamp.take().map(|digest| digest.sha256), ..read });
        }
        mend_line_ends(&mut block);
        let mut records = Records::new(&block, delimiter, line);
        while let Some(place) = records.next(&mut record) {
            if above > 0 {
                above -= 1;
            } else if record.len() == head.headers.len() {
                cells.clear();
                record.iter().for_each(|cell| cells.push_field(cell));
                rows.add(&cells, At { file, line: place.line });
                read.rows += 1;
            } else {
                let cells: Vec<String> = record.iter().map(|cell| String::from_utf8_lossy(cell).into_owned()).collect();
                ragged.first.extend(
                    (ragged.first.len() < MAX_ODD_ROWS)
                        .then(|| statistics::odd_row(read.path.clone(), place.line, &cells, delimiter)),
                );
                ragged.count += 1;
            }
        }
        line = records.line();
        read.text_bytes += block.len() as u64;
        look.progress.inspect(|progress| progress(block.len() as u64));
    }
}
