//! The beginning of each file: how it is opened, what separates its cells, and where its header stands.

use std::hash::BuildHasher;
use std::io::{Cursor, Read};

use crate::Role;
use rustc_hash::FxBuildHasher;
use saylau_cvr::ExportInput;
use saylau_cvr::describe::Described;
use saylau_cvr::describe::survey;
use saylau_reading::grid;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{self, Wanted, explain, is_workbook};
use saylau_sheets::records::{Record, Records};
use saylau_sheets::sheet::{BYTE_ORDER_MARK, one_line};

/// So much of a file shows how its rows lie, and whether a voting system wrote it.
const SHAPE: usize = 64 << 10;

/// So much shows which columns differ in nearly every row, even where the stations of a nation stand in no order.
const SAMPLE: usize = 1 << 20;

/// The header stands among so many rows.
const ROWS: usize = 40;

/// A longer cell is a comment.
const LONGEST: usize = 4000;

/// How the rows of a file lie. Files that lie alike can be one source.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Lie {
    pub delimiter: u8,
    /// How many rows stand above the header, or above the data where there is none.
    pub titles: u64,
    pub has_header: bool,
    /// Its encoding, unless that is UTF-8.
    pub encoding: Option<String>,
    /// Its sheet, where a workbook has several.
    pub sheet: Option<String>,
}

/// The beginning of a file or sheet.
pub(crate) struct Head {
    pub path: InputPath,
    pub opening: Wanted,
    pub lie: Lie,
    /// One for each column; empty ones where the file has no header.
    pub headers: Vec<String>,
    /// The first filled cell of each row above the header.
    pub titles: Vec<String>,
    /// The first whole lines.
    pub text: Bytes,
    /// Whether they are all.
    pub whole: bool,
    /// A hash of its first rows, however they are saved.
    pub order: u64,
    /// Whether any row stands below the header.
    pub has_rows: bool,
    /// How many of those bytes show the header, or the width of a file without one.
    pub length: usize,
}

impl Head {
    /// Opens a file; nothing where it has no rows.
    pub(crate) fn of(path: &InputPath, wanted: &Wanted) -> Result<Option<Self>, Error> {
        let (text, whole) = beginning(path, wanted, SAMPLE)?;
        let content = text.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text.content);
        let first = in_whole_lines(content, SHAPE);
        if crate::open::is_markup(first) {
            return Ok(None);
        }
        let delimiter = if is_workbook(text.read_as.as_ref()) { wanted.delimiter } else { grid::delimiter(first) };
        let rows: Vec<(usize, Vec<String>)> = rows(first, delimiter).take(ROWS).collect();
        let filled = |row: &[String]| row.iter().filter(|cell| !cell.is_empty()).count();
        let most = rows.iter().map(|(_, row)| filled(row)).max().unwrap_or(0);
        let Some(at) = rows.iter().position(|(_, row)| 2 * filled(row) > most) else { return Ok(None) };
        let (end, first) = &rows[at];
        // What no ballot repeats is a header.
        let comes_again = |(column, cell): (usize, &String)| {
            !cell.is_empty() && rows[at + 1..].iter().any(|(_, row)| row.get(column) == Some(cell))
        };
        let is_known = |cell: &String| {
            Role::of_header(cell).is_some() && cell.split_whitespace().all(|word| !word.contains(char::is_numeric))
        };
        let has_header = 2 * first.iter().enumerate().filter(|cell| comes_again(*cell)).count() < filled(first).min(3)
            || first.iter().filter(|cell| is_known(cell)).count() * 2 > filled(first);
        let mut headers = if has_header { first.clone() } else { vec![String::new(); first.len()] };
        // Where only the rows end with a separator, the header is passed over as a title is.
        let width = rows.get(at + 1).map_or(0, |(_, row)| row.len());
        let ends_empty =
            |(_, row): &(usize, Vec<String>)| row.len() == width && row[headers.len()..].iter().all(String::is_empty);
        let is_short = has_header && width > headers.len() && rows[at + 1..].iter().all(ends_empty);
        headers.resize(if is_short { width } else { headers.len() }, String::new());
        let titles = rows[..at].iter().filter_map(|(_, row)| row.iter().find(|cell| !cell.is_empty()).cloned());
        let encoding = text.read_as.as_ref().and_then(|read_as| read_as.encoding.clone());
        Ok(Some(Self {
            path: path.to_owned(),
            opening: Wanted { delimiter, ..wanted.clone() },
            lie: Lie {
                delimiter,
                titles: at as u64 + u64::from(is_short),
                has_header: has_header && !is_short,
                encoding,
                sheet: wanted.sheet.clone(),
            },
            headers,
            // `sep=;` tells a spreadsheet the delimiter.
            titles: titles.filter(|title| !title.starts_with("sep=")).collect(),
            order: FxBuildHasher.hash_one(rows[at..].iter().map(|(_, row)| row).collect::<Vec<_>>()),
            has_rows: !has_header
                || !whole
                || rows[at + 1..].iter().any(|(_, row)| filled(row) > 0)
                || rows.len() == ROWS,
            length: text.content.len() - content.len() + end,
            text,
            whole,
        }))
    }

    /// Keeps nothing but the header: there may be thousands of files.
    pub(crate) fn shorten(&mut self) {
        self.whole &= self.length == self.text.content.len();
        self.text.content = self.text.content[..self.length].to_vec();
    }

    /// The first rows of data that have as many cells as the header, and whether they are all.
    pub(crate) fn sample(&self) -> Result<(Vec<Vec<String>>, bool), Error> {
        let again = self.is_short().then(|| beginning(&self.path, &self.opening, SAMPLE)).transpose()?;
        let (text, whole) = again.as_ref().map_or((&self.text, self.whole), |(text, whole)| (text, *whole));
        let content = text.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text.content);
        let above = usize::try_from(self.above()).unwrap_or(usize::MAX);
        let rows = rows(content, self.lie.delimiter).skip(above).map(|(_, row)| row);
        let is_data = |row: &Vec<String>| {
            row.len() == self.headers.len() && *row != self.headers && row.iter().any(|cell| !cell.is_empty())
        };
        Ok((rows.filter(is_data).collect(), whole))
    }

    /// The first rows as they stand, titles and header among them, with very long cells cut off.
    pub(crate) fn first_rows(&self, most: usize) -> Result<Vec<Vec<String>>, Error> {
        let again = self.is_short().then(|| beginning(&self.path, &self.opening, SAMPLE)).transpose()?;
        let text = &again.as_ref().map_or(&self.text, |(text, _)| text).content;
        let cut =
            |cell: String| cell.char_indices().nth(LONGEST).map(|(end, _)| cell[..end].to_owned()).unwrap_or(cell);
        let rows = rows(text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text), self.lie.delimiter).take(most);
        Ok(rows.map(|(_, row)| row.into_iter().map(cut).collect()).collect())
    }

    fn is_short(&self) -> bool {
        !self.whole && self.length == self.text.content.len()
    }

    /// How many rows stand above the data.
    pub(crate) fn above(&self) -> u64 {
        self.lie.titles + u64::from(self.lie.has_header)
    }

    /// What the readers of cast vote records make of it; an error where it is such a record and they cannot read it.
    pub(crate) fn as_records(&self) -> Result<Option<Described>, Error> {
        let again = self.is_short().then(|| beginning(&self.path, &self.opening, SHAPE)).transpose()?;
        let text = in_whole_lines(&again.as_ref().map_or(&self.text, |(text, _)| text).content, SHAPE).to_vec();
        let opened = opening::of_stream(&self.text.path, Box::new(Cursor::new(text)), &Wanted::default())?;
        let file = ExportInput { name: self.text.path.clone(), path: self.path.clone(), opened: Some(opened) };
        Ok(survey(None, vec![file], &Wanted::default(), 0, &|_, _| Vec::new())?.map(|survey| survey.described))
    }
}

/// The first whole lines of a file's text, and whether they are all.
fn beginning(path: &InputPath, wanted: &Wanted, most: usize) -> Result<(Bytes, bool), Error> {
    let name = path.display().to_string();
    let opened = path.stream(&name, wanted)?;
    let mut content = Vec::new();
    opened.text.take(most as u64 + 1).read_to_end(&mut content).map_err(|error| explain(&name, error))?;
    let whole = content.len() <= most;
    content.truncate(in_whole_lines(&content, most).len());
    Ok((Bytes { path: name, content, read_as: opened.read_as, ..Bytes::default() }, whole))
}

/// At most so many bytes of a text, without a line that is cut off.
fn in_whole_lines(text: &[u8], most: usize) -> &[u8] {
    if text.len() <= most { text } else { &text[..memchr::memrchr2(b'\n', b'\r', &text[..most]).unwrap_or(0)] }
}

/// Each row with the byte behind it, its cells in one line and without spaces around them.
pub(crate) fn rows(text: &[u8], delimiter: u8) -> impl Iterator<Item = (usize, Vec<String>)> {
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    std::iter::from_fn(move || {
        let place = records.next(&mut record)?;
        let cell = |cell: &[u8]| one_line(&String::from_utf8_lossy(cell.trim_ascii())).into_owned();
        Some((place.end, record.iter().map(cell).collect()))
    })
}
