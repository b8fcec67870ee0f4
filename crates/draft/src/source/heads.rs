//! Sniffs the start of each file: its encoding, its delimiter and the position of its header.

use std::collections::BTreeSet;
use std::hash::BuildHasher;
use std::io::{Cursor, Read};

use rustc_hash::FxBuildHasher;
use saylau_columns::cell::is_date_line;
use saylau_columns::headers::counts_votes;
use saylau_columns::words::Word;
use saylau_cvr::ExportInput;
use saylau_cvr::describe::{Described, survey};
use saylau_reading::{Grid, grid};
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{self, Wanted, explain, is_workbook};
use saylau_sheets::records::{Record, Records};
use saylau_sheets::sheet::{BYTE_ORDER_MARK, one_line};
use saylau_statement::compile::CsvDialect;
use saylau_statement::{Role, documented};

use super::rows::looks::is_numbered;
use super::rows::{Row, Stray};
use super::{headless, is_markup, uneven};
use crate::source::rows::{above, signatures};
use crate::words::distinct::are_distinct;
use crate::words::{Spoilt, file_name, is_all, is_any, is_marked, suggested_role, whole_number};

/// The number of bytes used to detect a file's dialect, and whether a voting system wrote it.
pub const SNIFF_BYTES: usize = 64 << 10;

/// The number of bytes sampled: enough to find the columns that are unique per row, even in an unsorted national file.
const SAMPLE_BYTES: usize = 1 << 20;

/// The number of rows sampled of a longer file whose header states every role.
const STATED_SAMPLE_ROWS: usize = 3000;

/// The number of rows searched for the header.
pub const HEADER_SEARCH_ROWS: usize = 40;

/// Sampled cells are cut to this many characters; a longer one is a comment.
const LONGEST_CELL: usize = 4000;

/// The first row is data if its cells that recur below reach half of this, or half of its filled cells if fewer.
const REPEATED_CELLS_LIMIT: usize = 3;

/// The start of a file or sheet: its name, dialect, titles, header and sampled rows. All routes share it.
#[derive(Clone)]
pub struct Head {
    pub path: InputPath,
    pub opening: Wanted,
    pub dialect: CsvDialect,
    /// The header of each column; all empty if the file has no header.
    pub headers: Vec<String>,
    /// The first filled cell of each row above the header.
    pub titles: Vec<String>,
    /// The number of rows up to the last field above the header, such as `Venue,Town hall`.
    pub letterhead: usize,
    /// The index of the first row, if its cells show that it is a ballot and no header.
    pub first_ballot: Option<usize>,
    /// The rows that are no ballots, or may be none. Samples lack those that are left out.
    pub strays: Vec<Stray>,
    /// Whether the search for strays found the last row to be cut short.
    pub is_cut_off: bool,
    /// The start of the text, cut at the end of a line.
    pub text: Bytes,
    /// Whether `text` is the whole file.
    pub whole: bool,
    /// A hash of the first rows' cells, independent of the file format.
    pub order: u64,
    /// Whether there is any row below the header.
    pub has_rows: bool,
    /// The number of bytes of `text` up to the end of the header, or of the first row if there is no header.
    pub length: usize,
}

impl Head {
    /// Reads the start of a file, and detects its dialect and header; `None` if it has no rows or is markup.
    pub fn open(path: &InputPath, wanted: &Wanted) -> Result<Option<Self>, Error> {
        path.read_once(wanted, || {
            let head = Self::read(path, wanted)?;
            let bytes = head.as_ref().map_or(0, |head| head.text.content.len());
            Ok((head, bytes))
        })
    }

    fn read(path: &InputPath, wanted: &Wanted) -> Result<Option<Self>, Error> {
        let (text, whole) = read_start(path, wanted, SAMPLE_BYTES)?;
        let content = text.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text.content);
        let first = in_whole_lines(content, SNIFF_BYTES);
        if is_markup(first) {
            return Ok(None);
        }
        let delimiter = if is_workbook(text.read_as.as_ref()) { wanted.delimiter } else { grid::delimiter(first) };
        let rows: Vec<(usize, Vec<String>)> = rows(first, delimiter).take(HEADER_SEARCH_ROWS).collect();
        let filled = |row: &[String]| row.iter().filter(|cell| !cell.is_empty()).count();
        let top = rows.last().filter(|_| rows.iter().map(|(_, row)| filled(row)).find(|cells| *cells > 1) == Some(2));
        let letterhead =
            top.and_then(|(end, _)| Grid::read(&first[..*end], Some(delimiter)).ok()).map_or(0, |top| top.letterhead());
        let cells: Vec<&Row> = rows.iter().map(|(_, row)| row).collect();
        let most = above::width(&cells);
        let letterhead = above::header(&cells).unwrap_or(if most > 1 { letterhead } else { 0 });
        let Some(at) = (letterhead..rows.len())
            .find(|at| is_in_table(&rows[*at].1, most) && !is_date_line(rows[*at].1.iter().map(String::as_str)))
        else {
            return Ok(None);
        };
        let (end, first) = &rows[at];
        let heads_page =
            |row: &Vec<String>| row == first && is_numbered(&rows[at + 1].1) && filled(row) > 1 && !is_numbered(row);
        // The first row is a header if the rows below do not repeat its cells.
        let comes_again = |(column, cell): (usize, &String)| {
            !cell.is_empty() && rows[at + 1..].iter().any(|(_, row)| row.get(column) == Some(cell) && !heads_page(row))
        };
        let signed = signatures::start(cells[at + 1..].iter().map(|row| row.as_slice()));
        let end_of_table = signed.map_or(rows.len(), |start| at + 1 + start);
        // A printed table repeats its header on every page.
        let heads_figures = |(column, cell): &(usize, &String)| {
            let others = rows[at + 1..end_of_table].iter().filter(|(_, row)| row != first);
            let mut below = others.filter_map(|(_, row)| row.get(*column).filter(|cell| !cell.is_empty())).peekable();
            cell.contains(char::is_alphabetic)
                && Spoilt::from_cell(cell).is_none()
                && rows.get(at + 1).and_then(|(_, row)| row.get(*column)).is_some_and(|cell| !cell.is_empty())
                && below.peek().is_some()
                && below.all(|cell| whole_number(cell).is_some())
        };
        let is_ballot = headless::is_ballot(&cells, at, is_known);
        let has_votes = headless::has_votes(&cells[at..]);
        let may_be_header = 2 * first.iter().enumerate().filter(|cell| comes_again(*cell)).count()
            < filled(first).min(REPEATED_CELLS_LIMIT)
            || first.iter().filter(|cell| is_known(cell)).count() * 2 > filled(first);
        let has_header = (may_be_header && !is_ballot && !has_votes)
            || headless::heads_sides(first, &cells[at + 1..])
            || first.iter().enumerate().filter(heads_figures).count() > 1
            || (filled(first) > 1 && heads_figures(&(0, &first[0])));
        let first_ballot =
            (!has_header).then(|| headless::first_above(&cells, at, is_known).or(is_ballot.then_some(at))).flatten();
        let at = first_ballot.unwrap_or(at);
        let joined = has_header.then(|| join_header(first, &cells[at + 1..])).flatten();
        let (at, end, is_joined) = if joined.is_some() { (at + 1, &rows[at + 1].0, true) } else { (at, end, false) };
        let mut headers =
            joined.unwrap_or_else(|| if has_header { first.clone() } else { vec![String::new(); first.len()] });
        // If only the data rows or only the header end with a delimiter, skip the header as if it were a title.
        let width = rows.get(at + 1).map_or(0, |(_, row)| row.len());
        let ends_empty = |row: &Row| row.iter().skip(width.min(headers.len())).all(String::is_empty);
        let is_uneven = has_header
            && ![0, 1, headers.len()].contains(&width)
            && ends_empty(&headers)
            && rows[at + 1..].iter().all(|(_, row)| row.len() == width && ends_empty(row));
        headers.resize(if is_uneven { width } else { headers.len() }, String::new());
        let titles = rows[..at - usize::from(is_joined)]
            .iter()
            .filter_map(|(_, row)| row.iter().find(|cell| !cell.is_empty()).cloned());
        let encoding = text.read_as.as_ref().and_then(|read_as| read_as.encoding.clone());
        Ok(Some(Self {
            letterhead: letterhead.min(at),
            strays: Vec::new(),
            is_cut_off: false,
            first_ballot,
            path: path.to_owned(),
            opening: Wanted { delimiter, ..wanted.clone() },
            dialect: CsvDialect {
                delimiter,
                titles: at as u64 + u64::from(is_uneven || is_joined),
                has_header: has_header && !is_uneven && !is_joined,
                encoding,
                sheet: wanted.sheet.clone(),
                min_cells: (whole && !is_joined)
                    .then(|| uneven::min_cells(&headers, &content[*end..], delimiter))
                    .flatten(),
            },
            headers,
            // `sep=;` tells a spreadsheet the delimiter.
            titles: titles.filter(|title| !title.starts_with("sep=")).collect(),
            order: FxBuildHasher.hash_one(rows[at..].iter().map(|(_, row)| row).collect::<Vec<_>>()),
            has_rows: !has_header
                || !whole
                || rows[at + 1..].iter().any(|(_, row)| filled(row) > 0)
                || rows.len() == HEADER_SEARCH_ROWS,
            length: text.content.len() - content.len() + end,
            text,
            whole,
        }))
    }

    /// The name of the sheet, or else of the file.
    pub fn name(&self) -> String {
        self.dialect.sheet.clone().unwrap_or_else(|| file_name(&self.path))
    }

    /// Whether the last row alone ends within its first cell, as it does where a file is cut off.
    pub fn ends_early(&self) -> bool {
        let (body, delimiter) = (&self.text.content[self.length..], self.dialect.delimiter);
        let body = &body[..body.iter().rposition(|byte| !b"\r\n".contains(byte)).map_or(0, |last| last + 1)];
        let last = body.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
        let is_stray = |row: &Row| self.strays.iter().any(|stray| stray.row == *row);
        let short = || rows(body, delimiter).filter(|(_, row)| row.len() == 1 && !is_stray(row));
        self.whole
            && self.headers.len() > 1
            && !last.contains(&delimiter)
            && short().map(|(end, _)| end).eq([body.len()])
    }

    /// Drops the text after the header to save memory, since there may be thousands of files.
    pub fn shorten(&mut self) {
        self.whole &= self.length == self.text.content.len();
        self.text.content = self.text.content[..self.length].to_vec();
    }

    /// Whether a text begins with the headers of numbered ballots, each documented and none twice.
    pub fn is_stated(&self) -> bool {
        let roles: Vec<Option<Role>> = self.headers.iter().map(|header| documented(header)).collect();
        let is_plain = |role: &Option<Role>| {
            role.is_some_and(|role| role.is_place() || matches!(role, Role::Ballot | Role::Choice | Role::Party))
        };
        self.above() == 1
            && !is_workbook(self.text.read_as.as_ref())
            && are_distinct(&self.headers)
            && [Role::Ballot, Role::Choice].iter().all(|role| roles.contains(&Some(*role)))
            && roles.iter().all(is_plain)
    }

    /// The first data rows that are whole, and whether the sample covers the whole file.
    pub fn sample(&self) -> Result<(Vec<Vec<String>>, bool), Error> {
        self.sample_of(|row| uneven::fits(row, self.headers.len(), self.dialect.min_cells))
    }

    /// The same for the rows that are `wanted`. All are made as wide as the header.
    pub fn sample_of(&self, wanted: impl Fn(&Row) -> bool) -> Result<(Vec<Row>, bool), Error> {
        let again = self.is_shortened().then(|| read_start(&self.path, &self.opening, SAMPLE_BYTES)).transpose()?;
        let (text, whole) = again.as_ref().map_or((&self.text, self.whole), |(text, whole)| (text, *whole));
        let content = text.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text.content);
        let above = usize::try_from(self.above()).unwrap_or(usize::MAX);
        let rows = rows(content, self.dialect.delimiter).skip(above).map(|(_, row)| row);
        let is_left_out = self.left_out();
        let is_data =
            |row: &Vec<String>| *row != self.headers && !is_left_out(row) && row.iter().any(|cell| !cell.is_empty());
        let most = if !whole && self.is_stated() { STATED_SAMPLE_ROWS } else { usize::MAX };
        Ok((rows.filter(wanted).map(|row| self.evened(row)).filter(is_data).take(most).collect(), whole))
    }

    pub fn is_uneven(&self) -> bool {
        !uneven::is_even(&self.text.content[self.length..], self.dialect.delimiter, self.headers.len())
    }

    /// Whether a row has empty cells beyond the header, and is whole nevertheless.
    pub fn has_spare_cells(&self) -> bool {
        let width = self.headers.len();
        let is_longer = |row: &Row| row.len() > width && uneven::fits(row, width, self.dialect.min_cells);
        self.dialect.min_cells.is_some() && self.sample_of(is_longer).is_ok_and(|(rows, _)| !rows.is_empty())
    }

    fn evened(&self, mut row: Row) -> Row {
        row.resize(self.headers.len(), String::new());
        row
    }

    /// Up to `most` rows from the very top, including titles and header, with very long cells truncated.
    pub fn first_rows(&self, most: usize) -> Result<Vec<Vec<String>>, Error> {
        let again = self.is_shortened().then(|| read_start(&self.path, &self.opening, SAMPLE_BYTES)).transpose()?;
        let text = &again.as_ref().map_or(&self.text, |(text, _)| text).content;
        let cut =
            |cell: String| cell.char_indices().nth(LONGEST_CELL).map(|(end, _)| cell[..end].to_owned()).unwrap_or(cell);
        let rows = rows(text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text), self.dialect.delimiter).take(most);
        let is_left_out = self.left_out();
        let is_kept = |((_, row), at): &((usize, Row), u64)| *at < self.above() || !is_left_out(row);
        let whole = |row: Row| {
            if uneven::fits(&row, self.headers.len(), self.dialect.min_cells) { self.evened(row) } else { row }
        };
        Ok(rows.zip(0..).filter(is_kept).map(|((_, row), _)| whole(row).into_iter().map(cut).collect()).collect())
    }

    /// Tells the rows that are left out. A file may have a heading for each of thousands of boxes.
    fn left_out(&self) -> impl Fn(&Row) -> bool {
        let strays = self.strays.iter().filter(|stray| stray.is_left_out());
        let labels: BTreeSet<(usize, &String)> = strays.map(|stray| (stray.column, &stray.label)).collect();
        move |row| !labels.is_empty() && row.iter().enumerate().any(|cell| labels.contains(&cell))
    }

    /// Whether the text after the header was dropped, so that sampling has to read the file again.
    fn is_shortened(&self) -> bool {
        !self.whole && self.length == self.text.content.len()
    }

    /// The number of title and header rows above the data.
    pub fn above(&self) -> u64 {
        self.dialect.titles + u64::from(self.dialect.has_header)
    }

    /// Tries the cast vote record readers on the start of the file. `None` if none recognises it; an error if one does
    /// but cannot read it.
    pub fn as_records(&self) -> Result<Option<Described>, Error> {
        let again = self.is_shortened().then(|| read_start(&self.path, &self.opening, SNIFF_BYTES)).transpose()?;
        let text = in_whole_lines(&again.as_ref().map_or(&self.text, |(text, _)| text).content, SNIFF_BYTES).to_vec();
        let opened = opening::of_stream(&self.text.path, Box::new(Cursor::new(text)), &Wanted::default())?;
        let file = ExportInput { name: self.text.path.clone(), path: self.path.clone(), opened: Some(opened) };
        Ok(survey(None, vec![file], &Wanted::default(), 0, &|_, _| Vec::new())?.map(|survey| survey.described))
    }
}

/// Whether a cell is one of the usual headers.
fn is_known(cell: &str) -> bool {
    (suggested_role(cell).is_some()
        || counts_votes(cell)
        || Word::Person.heads(cell)
        || is_any(cell, &["voter", "attendee"]))
        && !cell.contains(char::is_numeric)
}

/// The headers of marks under one title, such as `Candidates`, that is merged above a second row with their names.
fn join_header(first: &Row, below: &[&Row]) -> Option<Row> {
    let (second, ballots) = below.split_first().filter(|(second, _)| second.len() == first.len())?;
    let names: Vec<usize> = (0..second.len()).filter(|at| !second[*at].is_empty()).collect();
    let [start @ (1..), ref others @ .., end] = names[..] else { return None };
    let marks = ballots.iter().filter_map(|row| row.get(start..=end)).flatten().filter(|cell| !cell.is_empty());
    let (marks, rest): (Vec<_>, Vec<_>) = marks.partition(|cell| is_marked(cell).is_some());
    let are_marks = end - start == others.len() + 1
        && first[start + 1..=end].iter().all(String::is_empty)
        && second[start..=end].iter().all(|name| name.contains(char::is_alphabetic))
        && marks.len() > rest.len();
    are_marks.then(|| [&first[..start], &second[start..=end], &first[end + 1..]].concat())
}

/// Whether a row fills most of a table of this `width`, or heads numbered ballots, beside which anything may stand.
pub fn is_in_table(row: &[String], width: usize) -> bool {
    let numbers = |cell: &str| cell == "№" || matches!(suggested_role(cell), Some(Role::Ballot | Role::RowNumber));
    match &row.iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>()[..] {
        cells if 2 * cells.len() > width => true,
        [number, choice] => numbers(number) && (documented(choice) == Some(Role::Choice) || is_all(choice, "chosen")),
        _ => false,
    }
}

/// Reads up to `most` bytes of whole lines from a file, and says whether that is all of it.
fn read_start(path: &InputPath, wanted: &Wanted, most: usize) -> Result<(Bytes, bool), Error> {
    let name = path.display().to_string();
    let opened = path.stream(&name, wanted)?;
    let mut content = Vec::new();
    opened.text.take(most as u64 + 1).read_to_end(&mut content).map_err(|error| explain(&name, error))?;
    let whole = content.len() <= most;
    content.truncate(in_whole_lines(&content, most).len());
    Ok((Bytes { path: name, content, read_as: opened.read_as, ..Bytes::default() }, whole))
}

/// Truncates `text` to at most `most` bytes, at the end of a line.
fn in_whole_lines(text: &[u8], most: usize) -> &[u8] {
    if text.len() <= most { text } else { &text[..memchr::memrchr2(b'\n', b'\r', &text[..most]).unwrap_or(0)] }
}

/// Parses CSV rows, each with its end offset. Cells are trimmed and joined into one line.
pub fn rows(text: &[u8], delimiter: u8) -> impl Iterator<Item = (usize, Vec<String>)> {
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    std::iter::from_fn(move || {
        let place = records.next(&mut record)?;
        let cell = |cell: &[u8]| one_line(&String::from_utf8_lossy(cell.trim_ascii())).into_owned();
        Some((place.end, record.iter().map(cell).collect()))
    })
}
