//! Opens the files of a request as tables, gives their columns roles, and reads their rows.

use std::collections::BTreeSet;
use std::path::Path;

use rayon::prelude::*;
use saylau_i18n::message::{Message, msg};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::form::Keep;
use saylau_sources::input::InputPath;
use saylau_sources::opening::OpenSettings;

use super::contests::is_runoff;
use super::paper::Paper;
use super::{Argument, ImportError, Request, Role, accounts, column_questions, forms, ranks, roles, shape, totals};
use crate::count::groups::Level;
use crate::dictionary::names::key;
use crate::dictionary::words;
use crate::questions::{self, Asker};
use crate::table::filter::{RowFilter, resolve};
use crate::table::head::{self, Head};
use crate::table::{Shape, Table, ballots, paths};

/// More files than this go into a folder of their own.
const MAX_LOOSE_FILES: usize = 12;

/// Reads all tables, and asks about their columns.
pub(crate) fn read(
    mut tables: Vec<Table>,
    request: &Request,
    paper: &Paper,
    asker: &mut Asker,
) -> Result<Vec<Table>, ImportError> {
    tables.iter_mut().try_for_each(|table| forms::prepare(table, request))?;
    asker.has_several_tables = tables.len() > 1;
    tables.retain(|table| questions::files::check_head(table, request.reading.sheet.is_some(), asker));
    if tables.is_empty() {
        return Ok(tables);
    }
    roles::apply_options(&mut tables, request)?;
    if let Some(name) = request.options.group_by.filter(|name| Level::from_name(name).is_none())
        && request.known.is_empty()
    {
        let found = tables.iter().map(|table| resolve(table, name).map(drop)).reduce(Result::or);
        found.transpose().map_err(|detail| msg!("code-with-detail", text = format!("--by {name}"), detail))?;
    }
    name_files(&mut tables);
    find_rounds(&mut tables, request);
    let digests = request.passes.digests_for(tables.len());
    for table in &mut tables {
        for column in table.columns(Role::None).into_iter().filter(|column| *column < table.width()) {
            asker.confirm(questions::column_subject(table, column));
        }
        table.keeps_one = matches!(request.reading.keep, Some(Keep::First | Keep::Last));
        let before = asker.len();
        ranks::assign(table, request, asker);
        forms::assign(table, request, asker);
        roles::assign(table, request, paper, asker);
        if !request.reading.is_strict {
            shape::release_identifiers(table);
        }
        if asker.len() == before {
            ranks::complete(table, request, asker);
        }
        if !request.reading.is_strict {
            shape::infer_labels(table);
        }
        let stations = shape::station_columns(table);
        if !stations.is_empty() && (!request.reading.is_strict || table.has(Role::Station)) {
            *table = totals::turned(table, &stations)?;
            roles::assign(table, request, paper, asker);
        }
        if asker.len() == before {
            shape::decide(table, request, asker);
        }
        if matches!(table.shape, Some(Shape::Long | Shape::Wide)) {
            if let Some(coded) = table.read_all(request.passes, digests)? {
                table.dropped.clear();
                table.apply_filters();
                questions::files::check_quotes(&table.head, &coded.rows, asker);
            }
            totals::sort_rows(table, asker);
            questions::files::check_second_table(table, asker);
        }
        if table.shape == Some(Shape::Wide) {
            totals::find_candidates(table, paper.is_given(), asker);
            accounts::release_sums_of_votes(table, request);
        }
    }
    ballots::read(&mut tables, request.passes, &request.options)?;
    for table in &mut tables {
        table.is_ordered_by_time = table.keeps_one && table.times().is_some();
        questions::weights::confirm_numbers_of_ballots(table, asker);
    }
    if asker.len() == 0 {
        check_filters(&tables, request)?;
        check_names(&tables, request)?;
    }
    for table in tables.iter().filter(|table| table.shape.is_some()) {
        if request.reading.is_strict {
            column_questions::check_strict(table, request, asker);
        } else if !asker.has_asked_about(table) {
            questions::columns::check_unused(table, true, asker);
        }
    }
    Ok(tables)
}

/// Returns the files that no filter leaves out, each with whether it belongs to the runoff.
pub(super) fn paths(request: &Request) -> Result<Vec<(InputPath, bool)>, Error> {
    let second = if request.second_round.is_empty() { Vec::new() } else { paths::expand(request.second_round)? };
    let runoff_paths: BTreeSet<InputPath> = second.iter().filter_map(|path| path.canonicalize().ok()).collect();
    let mut first = paths::expand(request.files)?;
    first.retain(|path| runoff_paths.is_empty() || !path.canonicalize().is_ok_and(|path| runoff_paths.contains(&path)));
    let is_wanted =
        |(path, _): &(InputPath, bool)| !is_left_out(request, "file", &file_names(path).each_ref().map(String::as_str));
    let second = second.into_iter().map(|path| (path, true));
    Ok(first.into_iter().map(|path| (path, false)).chain(second).filter(is_wanted).collect())
}

/// Returns the names by which a filter may refer to a file: with and without its ending, and its path.
pub(super) fn file_names(path: &InputPath) -> [String; 3] {
    let name = paths::file_name(path);
    let stem = name.rsplit_once('.').map_or(name.as_str(), |(stem, _)| stem).to_owned();
    [name, stem, path.display().to_string()]
}

/// Returns `true` if a filter on `column` leaves out the file or sheet with these `names`.
fn is_left_out(request: &Request, column: &str, names: &[&str]) -> bool {
    RowFilter::leave_out(request.reading.filters.iter().filter(|filter| filter.column == column), names)
}

/// Returns the options for opening files.
pub(super) fn wanted(request: &Request) -> Result<OpenSettings, Error> {
    let reading = request.reading;
    let encoding = reading.encoding.as_deref().map(head::encoding).transpose()?;
    let (member, sheet, max_bytes) = (reading.member.clone(), reading.sheet.clone(), request.options.max_bytes);
    Ok(OpenSettings { encoding, guesses: true, member, sheet, max_bytes, ..OpenSettings::default() })
}

/// Opens each file of both rounds, and each sheet of a workbook, unless a filter leaves it out.
pub(crate) fn open(request: &Request) -> Result<Vec<Table>, ImportError> {
    let reading = request.reading;
    let wanted = wanted(request)?;
    let open_file = |(path, is_runoff): (InputPath, bool)| {
        let names = path.sheet_names(&wanted);
        let has_several = names.len() > 1 && reading.sheet.is_none();
        let sheets = if has_several { names.into_iter().map(Some).collect() } else { vec![reading.sheet.clone()] };
        let mut tables = Vec::new();
        for sheet in sheets
            .into_iter()
            .filter(|sheet| sheet.as_ref().is_none_or(|sheet| !is_left_out(request, "sheet", &[sheet])))
        {
            match Head::open(
                &path,
                &OpenSettings { sheet, ..wanted.clone() },
                reading.delimiter,
                reading.header.as_ref(),
            ) {
                Err(error) if has_several && error.kind() == ErrorKind::Empty => {}
                head => tables.push(Table::new(head?)?),
            }
        }
        let remarks: Vec<bool> = tables.iter().map(|table| has_only_remarks(table, &tables)).collect();
        let mut remarks = remarks.into_iter();
        tables.retain(|_| remarks.next() == Some(false));
        let is_one_of_sheets = tables.len() > 1;
        for table in &mut tables {
            (table.is_runoff, table.is_one_of_sheets) = (is_runoff, is_one_of_sheets);
        }
        Ok(tables)
    };
    let tables: Vec<Result<Vec<Table>, Error>> = paths(request)?.into_par_iter().map(open_file).collect();
    let tables: Vec<Table> = tables.into_iter().collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect();
    if tables.is_empty() { Err(msg!("filters-leave-nothing").into()) } else { Ok(tables) }
}

/// Returns `true` for a sheet such as `Read me`, if its lines mention no change and no name of the other sheets.
fn has_only_remarks(table: &Table, all: &[Table]) -> bool {
    let others = || all.iter().filter(|other| other.width() > 1);
    let is_remark = |line: &str| {
        let mut names =
            others().flat_map(|other| &other.rows.columns[..other.width()]).flat_map(|cells| cells.values.iter());
        line.split(' ').count() > 2
            && !words::has_any(line, &["withdrawn", "correction", "uncounted"])
            && !names.any(|name| name.len() > 2 && line.contains(name.as_str()))
    };
    table.width() == 1
        && table.head.opening.sheet.as_ref().is_some_and(|sheet| words::has_any(sheet, &["notes", "read-me"]))
        && others().next().is_some()
        && table.rows.columns[0].values[1..].iter().all(|line| is_remark(line))
}

/// Gives each file its name in the election folder. It keeps its own folder if a column is taken from that, or if
/// another file has its name.
fn name_files(tables: &mut [Table]) {
    let mut taken = BTreeSet::from(["election.toml".to_owned()]);
    let paths = |is_runoff| {
        tables
            .iter()
            .filter(|table| table.is_runoff == is_runoff)
            .map(|table| table.head.path.to_path_buf())
            .collect::<BTreeSet<_>>()
    };
    let has_clash = [false, true].map(|is_runoff| {
        let paths = paths(is_runoff);
        paths.iter().map(|path| paths::file_name(path).to_lowercase()).collect::<BTreeSet<_>>().len() < paths.len()
    });
    let are_many = paths(false).len() > MAX_LOOSE_FILES;
    for index in 0..tables.len() {
        let table = &tables[index];
        let (path, folder) =
            (&table.head.path, table.rows.columns[table.width() + 1].values[1].trim_start_matches('.'));
        let top = if table.is_runoff { Some("second-round") } else { are_many.then_some("files") };
        let name = match tables[..index].last().filter(|previous| previous.head.path == *path) {
            Some(previous) => previous.stored_name.clone(),
            None if table.roles[table.width() + 1].is_some() && !folder.is_empty() => paths::free(
                &mut taken,
                Some(&top.map_or_else(|| folder.to_owned(), |top| format!("{top}/{folder}"))),
                path,
            ),
            None if has_clash[usize::from(table.is_runoff)] && !folder.is_empty() => {
                paths::free(&mut taken, top, Path::new(&format!("{folder}-{}", paths::file_name(path))))
            }
            None => paths::free(&mut taken, top, path),
        };
        tables[index].stored_name = name;
        tables[index].name_rows();
    }
}

/// Fails if a filter matches no row, since it is then probably misspelt, or if no row is left.
fn check_filters(tables: &[Table], request: &Request) -> Result<(), ImportError> {
    for filter in request.reading.filters.iter().filter(|filter| !request.reading.inherited.contains(&filter.option()))
    {
        let columns = || {
            tables.iter().flat_map(|table| {
                table.filters.iter().filter(|(_, own)| own == filter).map(|(column, _)| &table.rows.columns[*column])
            })
        };
        let values = || columns().flat_map(|column| column.values.iter()).map(String::as_str);
        if columns().next().is_some() && !values().any(|cell| filter.matches(cell)) {
            let values = questions::listed(values().filter(|cell| !cell.is_empty()));
            return Err(msg!("filter-value-not-found", option = filter.option(), values).into());
        }
    }
    match tables.iter().all(|table| table.counted.is_empty()) {
        true if !request.reading.filters.is_empty() => Err(msg!("filters-leave-nothing").into()),
        true => Err(questions::files::no_rows(&tables[0]).into()),
        false => Ok(()),
    }
}

/// Fails if `--invalid` or `--same` names nothing in tables of totals, since it is then probably misspelt.
fn check_names(tables: &[Table], request: &Request) -> Result<(), Message> {
    let reading = request.reading;
    if tables.iter().any(Table::contains_ballots) {
        return Ok(());
    } else if reading.keep.is_some() {
        return Err(msg!("keep-needs-voter-column"));
    }
    let invalid = reading.invalid.iter().map(|name| (name, Argument::new("invalid", name)));
    for (name, option) in
        invalid.chain(reading.same.iter().map(|(written, name)| (written, Argument::same(written, name))))
    {
        let wanted = key(name);
        let has = |table: &Table| {
            let labels = (0..table.width()).filter(|column| !table.roles[*column].is_some_and(Role::is_figure));
            let (cells, choices) = (
                labels.flat_map(|column| table.rows.columns[column].values.iter()),
                table.joined(&table.columns(Role::Choice)),
            );
            table.headers.iter().chain(choices.values.iter()).chain(cells).any(|text| key(text) == wanted)
        };
        if !name.is_empty()
            && name.parse::<usize>().is_err()
            && !reading.inherited.contains(&option)
            && !tables.iter().any(has)
        {
            return Err(msg!("row-or-column-unknown", option = option.to_string()));
        }
    }
    Ok(())
}

/// Takes two sheets for the two rounds if their names say so.
fn find_rounds(tables: &mut [Table], request: &Request) {
    let round = |table: &Table| {
        let name = table.head.opening.sheet.as_deref()?;
        if table.is_one_of_sheets
            && words::header_role(name.trim_matches(|letter: char| letter.is_numeric() || letter == ' '))
                == Some(Role::Round)
        {
            is_runoff(name)
        } else {
            None
        }
    };
    if let [first, second] = tables
        && !request.reading.is_strict
        && (round(first), round(second)) == (Some(false), Some(true))
    {
        for table in tables {
            table.infer(table.width(), Role::Round);
        }
    }
}
