//! Looks at files from end to end: groups them by their columns, reads each group, and finds out what its columns mean.

use std::path::{Path, PathBuf};

use super::forms::{self, Form};
use super::roles::ByFigures;
use super::table::{Looked, Reader, Table, look};
use super::{
    FileRead, InspectOptions, Inspected, Layout, OddRow, OddRows, Role, headings, proven, roles, shape, stations,
};
use saylau_columns::column::{Column, ColumnType, among_figures};
use saylau_columns::matrix::{At, MISSING, Matrix};
use saylau_columns::relations::{self, Compared, Relation};
use saylau_cvr::sets;
use saylau_cvr::words::list_ballots_alone;
use saylau_sheets::error::Error;

/// Who says which columns of a table hold the votes.
#[derive(Clone, Copy)]
pub(crate) enum By<'a> {
    /// Their headers, which is enough to tell ballots from results.
    Headers,
    /// Its figures.
    Figures,
    /// Its figures, which were read already.
    Reading(&'a ByFigures),
}

/// Looks at files, folders of files, and standard input (`-`). Files with the same columns come together.
pub(crate) fn inspect(paths: &[PathBuf], options: &InspectOptions, by: By) -> Result<Vec<Inspected>, Error> {
    let mut groups: Vec<Group> = Vec::new();
    let files = super::files::of(paths)?;
    for set in sets(&files.iter().map(AsRef::as_ref).collect::<Vec<&Path>>()) {
        let known = |beginning: &str| {
            let rows = groups.iter().filter(|group| group.form == Form::Rows).map(|group| &group.shape);
            rows.into_iter().find(|shape| !shape.beginning.is_empty() && beginning.starts_with(&shape.beginning))
        };
        let set: Vec<&Path> = set.into_iter().map(|at| files[at].as_path()).collect();
        let looked = look(&set, options, known)?;
        let headers = shape::headers(&looked.shape);
        let same = |group: &mut Group| {
            (&group.headers, group.shape.delimiter) == (&headers, looked.shape.delimiter)
                && group.form.take_in(&looked.form)
        };
        if let Some(at) = groups.iter_mut().position(same) {
            groups[at].read(looked)?;
        } else {
            let mut group = Group::new(&looked, headers, options);
            group.read(looked)?;
            groups.push(group);
        }
    }
    // A reading of several kinds of files has the columns of all of them.
    let by = if groups.len() > 1 && matches!(by, By::Reading(_)) { By::Figures } else { by };
    Ok(groups.into_iter().map(|group| group.finish(options, by)).collect())
}

/// Files with the same columns.
struct Group<'o> {
    headers: Vec<(String, String)>,
    shape: shape::Shape,
    form: Form,
    notes: Vec<OddRow>,
    reader: Reader<'o>,
    unread: Vec<String>,
    piped: Option<String>,
}

impl<'o> Group<'o> {
    fn new(looked: &Looked, headers: Vec<(String, String)>, options: &'o InspectOptions<'o>) -> Self {
        let notes = looked.shape.before[..looked.shape.notes].iter();
        let notes = notes.map(|(line, cells)| OddRow {
            file: looked.name.clone(),
            line: *line,
            text: cells.iter().filter(|cell| !cell.is_empty()).cloned().collect::<Vec<_>>().join(" "),
            cell: cells.iter().find(|cell| !cell.is_empty()).cloned().unwrap_or_default(),
            column: 1,
        });
        Self {
            headers,
            shape: looked.shape.clone(),
            form: looked.form.clone(),
            notes: notes.collect(),
            reader: Reader::new(looked.shape.width, options),
            unread: Vec::new(),
            piped: looked.piped.clone(),
        }
    }

    fn read(&mut self, looked: Looked) -> Result<(), Error> {
        if self.reader.is_full() {
            self.unread.push(looked.name);
            return Ok(());
        }
        self.reader.read(looked)
    }

    fn finish(self, options: &InspectOptions, by: By) -> Inspected {
        let Table {
            files,
            mut columns,
            rows,
            mut totals,
            mut total_cells,

            last,
            last_line,
            below,
            ragged,
            broken,
            headers_again,
            sections,
            mut matrix,
        } = self.reader.finish(self.headers);
        for (column, heading) in columns.iter_mut().zip(headings::of(&self.shape)) {
            column.heading = heading;
        }
        among_figures(&mut columns);

        let merged = merged(&columns, &mut matrix);
        let name = |at: &At| (files.get(at.file).map_or("", |file| &file.path).to_owned(), at.line);
        let mut relations = relations(&matrix, &compared(&columns, rows), name);
        let mut roles = roles::of(&columns, &matrix, &relations, None);
        self.form.settle(&mut roles, &columns);
        let proven = match by {
            // Marks add up as votes do.
            By::Reading(proven) if (roles.layout, proven.layout) == (Layout::Marks, Layout::Wide) => None,
            By::Reading(proven) => Some(proven.clone()),
            By::Figures if !roles.layout.is_ballots() => proven::by_figures(&files, self.piped.as_deref(), options),
            By::Figures | By::Headers => None,
        };
        let proven = proven.filter(|proven| proven.fits(&columns, matches!(self.form, Form::Columns(_))));
        if let Some(proven) = &proven {
            roles = roles::of(&columns, &matrix, &relations, Some(proven));
            self.form.settle(&mut roles, &columns);
            sums(proven, &files, (&mut totals, &mut total_cells));
            total_cells.retain(|(column, _)| *column <= columns.len());
        }
        if self.form == Form::Rows && lists_ballots(&columns) {
            roles.layout = Layout::Unknown;
        }
        // That a line is not smaller than the votes of one option says nothing of either.
        let is_option = |position: &usize| roles.columns[position - 1].0 == Role::Option;
        relations.retain(|relation| {
            relation.comparison == Compared::Equal || !relation.left.iter().chain(&relation.right).any(is_option)
        });
        let contradictions = roles::contradictions(&roles, &matrix, &name);
        let mut inspected = Inspected {
            contest: None,
            form: self.form,
            last_line,
            unread: self.unread,
            delimiter: self.shape.delimiter,
            header_rows: self.shape.rows_before,
            short_header: self.shape.before.last().is_some_and(|(_, header)| header.len() < self.shape.width),
            notes_above: self.notes,
            rows,
            totals,
            unnamed: stations::unnamed(&matrix, &roles, &total_cells),
            total_cells,
            sum_row: proven.is_some_and(|proven| proven.total_lines.contains(&(0, last_line))).then_some(last),
            below,
            ragged,
            broken,
            headers_again,
            sections,
            merged,
            width: self.shape.width,
            roles,
            relations,
            compared: u64::try_from(matrix.rows()).unwrap_or(u64::MAX),
            contradictions,
            columns,
            files,
        };
        forms::leave_totals_out(&mut inspected);
        inspected
    }
}

/// Whether rows are ballots without their votes, which voting systems write beside them.
pub(super) fn lists_ballots(columns: &[Column]) -> bool {
    list_ballots_alone(columns.iter().map(|column| column.name.as_str()))
}

/// The columns of places in which half of the cells or more are empty behind a filled one, as they are where cells were merged over several rows;
/// in `matrix` the empty ones get the value of the one above.
fn merged(columns: &[Column], matrix: &mut Matrix) -> Vec<usize> {
    let mut merged = Vec::new();
    // Where offices are named, an empty district belongs to one that has none.
    let offices = columns.iter().any(|column| roles::names_a_contest(&column.header));
    for column in columns.iter().filter(|column| column.filled > 0 && column.blank > 0) {
        let cells = &mut matrix.columns[column.position - 1];
        let first = cells.first().copied().unwrap_or(MISSING);
        let half = column.blank >= column.filled;
        // An office that is named once stands above all who stand for it; the votes of a round are no names.
        let named = if roles::names_a_contest(&column.header) {
            column.kind == ColumnType::Text && (half || column.distinct == column.filled)
        } else {
            half && !offices && roles::names_a_place(&column.header)
        };
        if !named || first == MISSING || matrix.step > 1 {
            continue;
        }
        let mut above = first;
        for cell in cells {
            if *cell == MISSING {
                *cell = above;
            }
            above = *cell;
        }
        merged.push(column.position);
    }
    merged
}

/// The columns whose numbers may hang together: not those that number or name something.
fn compared(columns: &[Column], rows: u64) -> Vec<usize> {
    let of = |kind: ColumnType| columns.iter().filter(|column| column.kind == kind).count();
    // Where marks are many the rows are ballots, and nothing adds up but by chance; a few hold the votes of very small lists.
    let marks = of(ColumnType::Marks) <= of(ColumnType::Numbers);
    let counts = |column: &&Column| {
        let numbers = column.kind == ColumnType::Numbers || (marks && roles::is_number(column));
        numbers && column.filled * 2 > rows && !roles::names_or_numbers(&column.header)
    };
    columns.iter().filter(counts).map(|column| column.position - 1).collect()
}

/// The relations between these columns.
fn relations(matrix: &Matrix, compared: &[usize], name: impl Fn(&At) -> (String, u64)) -> Vec<Relation> {
    let found = relations::find(matrix, compared).into_iter();
    found
        .map(|found| Relation {
            left: found.left.iter().map(|column| column + 1).collect(),
            comparison: found.comparison,
            right: found.right.iter().map(|column| column + 1).collect(),
            rows: found.rows,
            exceptions: found.exceptions,
            first: found.first.iter().map(&name).collect(),
        })
        .collect()
}

/// Totals are the rows whose figures are sums, whatever they are called.
fn sums(proven: &ByFigures, files: &[FileRead], (rows, cells): (&mut OddRows, &mut Vec<(usize, String)>)) {
    if proven.layout == Layout::Wide {
        let is_sum = |row: &OddRow| {
            files
                .iter()
                .position(|file| file.path == row.file)
                .is_some_and(|file| proven.total_lines.contains(&(file, row.line)))
        };
        for other in rows.first.extract_if(.., |row| !is_sum(row)) {
            cells.retain(|(column, cell)| (*column, cell) != (other.column, &other.cell));
            rows.count -= 1;
        }
    }
    rows.count = rows.count.max(proven.total_lines.len() as u64);
    cells
        .extend(proven.total_cells.iter().flat_map(|(column, cells)| cells.iter().map(|cell| (*column, cell.clone()))));
    cells.sort();
    cells.dedup();
}
