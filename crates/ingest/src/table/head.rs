//! Opens files and sheets, and finds their separator and header.

use std::collections::BTreeMap;
use std::io::Read;
use std::ops::RangeInclusive;

use saylau_i18n::message::{Message, msg};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::input::InputPath;
use saylau_sources::opening::{Encoding, HiddenContent, OpenSettings, Opened, explain, is_workbook};
use saylau_sources::records::{Record, Records, normalise_line_ends};
use saylau_sources::sheet::{BYTE_ORDER_MARK, one_line};
use saylau_sources::width::{MAX_HEADER_BYTES, check_width};
use saylau_tally::finding::ReadAs;

use crate::count::files::open_text;
use crate::dictionary::cells::{figure, is_nothing, is_numeric};
use crate::dictionary::words::{self, Match};

/// How many bytes at the start of a file are its sample.
const SAMPLE_BYTES: u64 = 256 << 10;
/// How many filled rows are searched for the header.
const HEADER_SEARCH_ROWS: usize = 12;
/// How many rows decide the separator and the header.
const SAMPLE_ROWS: usize = 200;

/// A row with its trimmed cells.
#[derive(Clone)]
pub(crate) struct TrimmedRow {
    pub line: u64,
    /// The offset of the row in its text.
    pub start: usize,
    pub cells: Vec<String>,
}

impl TrimmedRow {
    /// Returns the cell in a column, or an empty one if the row ends before it.
    pub(crate) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    pub(crate) fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty())
    }
}

/// Splits a text into rows, skipping empty lines.
pub(crate) fn parse_rows(text: &[u8], delimiter: u8) -> impl Iterator<Item = TrimmedRow> {
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    std::iter::from_fn(move || {
        let place = records.next(&mut record)?;
        Some(TrimmedRow { line: place.line, start: place.start, cells: record.iter().map(clean).collect() })
    })
}

/// Returns the text of a cell as the engine compares it.
pub(crate) fn clean(cell: &[u8]) -> String {
    one_line(String::from_utf8_lossy(cell).trim_start_matches('\u{feff}').trim()).into_owned()
}

/// The start of a file or sheet, with its header.
#[derive(Clone)]
pub(crate) struct Head {
    pub path: InputPath,
    /// The file and its sheet, as messages name them.
    pub name: String,
    /// How the file is opened, with the separator and the encoding that were found.
    pub opening: OpenSettings,
    pub read_as: Option<ReadAs>,
    /// Whether the text was detected as windows-1251.
    pub may_be_kazakh: bool,
    /// The hidden content of a sheet.
    pub unseen: HiddenContent,
    /// The first lines of the text, without a byte order mark.
    pub text: Vec<u8>,
    pub has_byte_order_mark: bool,
    /// The file's actual line ending, which `text` has as a line feed.
    pub line_end: u8,
    /// Whether `text` is the whole text.
    pub is_whole: bool,
    /// The rows above the header.
    pub titles: Vec<TrimmedRow>,
    /// The rows of the header; empty if there is none.
    pub header: Vec<TrimmedRow>,
    /// The line and offset at which the rows below the header begin.
    pub data: (u64, usize),
    /// The number of cells in a row.
    pub width: usize,
}

/// Returns the sheet that was read, if the file is a workbook.
pub(crate) fn sheet_name(read_as: Option<&ReadAs>) -> Option<&str> {
    if is_workbook(read_as) { read_as?.part.as_deref() } else { None }
}

/// Parses the name of an encoding.
pub(crate) fn encoding(name: &str) -> Result<Encoding, Error> {
    toml::Value::from(name).try_into::<Encoding>().map_err(|error| {
        Error::new(ErrorKind::Setting, "", msg!("unknown-encoding", name)).help(Message::decode(error.message()))
    })
}

impl Head {
    /// Reads the start of a file. `delimiter` and `header` are found unless they are given.
    pub(crate) fn open(
        path: &InputPath,
        wanted: &OpenSettings,
        delimiter: Option<u8>,
        header: Option<&RangeInclusive<u64>>,
    ) -> Result<Self, Error> {
        let file = path.display().to_string();
        let Opened { text: mut stream, read_as, stamp } = path.stream(&file, wanted)?;
        let (mut text, mut is_whole) = (Vec::new(), false);
        while !is_whole && !text.contains(&b'\n') && text.len() <= MAX_HEADER_BYTES {
            let read =
                (&mut stream).take(SAMPLE_BYTES).read_to_end(&mut text).map_err(|error| explain(&file, error))?;
            is_whole = (read as u64) < SAMPLE_BYTES;
        }
        check_width(&file, &text)?;
        let has_byte_order_mark = text.starts_with(BYTE_ORDER_MARK);
        text.drain(..if has_byte_order_mark { BYTE_ORDER_MARK.len() } else { 0 });
        let line_end = if text.contains(&b'\n') { b'\n' } else { b'\r' };
        normalise_line_ends(&mut text);
        if !is_whole && let Some(end) = memchr::memrchr(b'\n', &text) {
            text.truncate(end + 1);
        }

        let sheet = sheet_name(read_as.as_ref());
        let unseen =
            sheet.and_then(|sheet| Some(HiddenContent::lookup(path, &stamp.take()?.sha256, sheet))).unwrap_or_default();
        let is_converted =
            sheet.is_some() || read_as.as_ref().and_then(|read_as| read_as.container.as_deref()) == Some("jsonl");
        let delimiter = if is_converted { wanted.delimiter } else { delimiter.unwrap_or_else(|| separator(&text)) };
        let found = read_as.as_ref().and_then(|read_as| read_as.encoding.as_deref()).map(encoding).transpose()?;
        let mut head = Self {
            path: path.clone(),
            name: wanted.sheet.as_ref().map_or_else(|| file.clone(), |sheet| format!("{file} ({sheet})")),
            opening: OpenSettings {
                delimiter,
                encoding: found.or(wanted.encoding.filter(|stated| stated.is_utf8() && sheet.is_none())),
                guesses: false,
                ..wanted.clone()
            },
            read_as,
            may_be_kazakh: wanted.encoding.is_none() && found == Encoding::from_name("windows-1251"),
            unseen,
            text,
            has_byte_order_mark,
            line_end,
            is_whole,
            titles: Vec::new(),
            header: Vec::new(),
            data: (1, 0),
            width: 0,
        };
        head.set_header(header);
        Ok(head)
    }

    /// Uses these `lines` as the header, or else detects it.
    pub(crate) fn set_header(&mut self, lines: Option<&RangeInclusive<u64>>) {
        let above = lines.map_or(0, |lines| usize::try_from(*lines.end()).unwrap_or(usize::MAX));
        let mut rows: Vec<TrimmedRow> =
            parse_rows(&self.text, self.opening.delimiter).take(above.saturating_add(SAMPLE_ROWS)).collect();
        let (width, _) = usual_width(rows.iter().filter(|row| row.filled().next().is_some()));
        let header = match lines {
            Some(lines) => {
                rows.partition_point(|row| row.line < *lines.start())
                    ..rows.partition_point(|row| row.line <= *lines.end())
            }
            None if self.has_labelled_lines() => {
                let first = rows.iter().position(is_labelled_figure).unwrap_or(0);
                first..first
            }
            None => find_header(&rows, width),
        };
        let end = (rows.last().map_or(1, |row| row.line + 1), self.text.len());
        self.data = rows.get(header.end).map_or(end, |row| (row.line, row.start));
        // The last columns may have no header.
        let first = rows.get(header.end).filter(|row| row.cells.len() == width);
        let unheaded =
            first.and_then(|row| row.cells.iter().rposition(|cell| !cell.is_empty())).map_or(0, |last| last + 1);
        rows.truncate(header.end);
        self.header = rows.split_off(header.start);
        self.width = self.header.last().map_or(width, |row| row.cells.len().max(unheaded));
        self.titles = rows;
    }

    /// Returns `true` if the file consists of `label: figure` lines.
    pub(crate) fn has_labelled_lines(&self) -> bool {
        self.opening.delimiter == b':'
    }

    /// Returns the first and last line of the header.
    pub(crate) fn header_lines(&self) -> Option<(u64, u64)> {
        Some((self.header.first()?.line, self.header.last()?.line))
    }

    /// Returns the header of each column. Of several rows, it is the lowest filled cell, after the one above it if it
    /// would be ambiguous.
    pub(crate) fn headers(&self) -> Vec<String> {
        let cell = |row: &TrimmedRow, column: usize| {
            row.cells.get(column).filter(|cell| !(cell.is_empty() || self.is_unit(row, cell))).cloned()
        };
        let lowest: Vec<String> = (0..self.width)
            .map(|column| self.header.iter().rev().find_map(|row| cell(row, column)).unwrap_or_default())
            .collect();
        let [.., above, last] = &self.header[..] else { return lowest };
        let header = |(column, name): (usize, &String)| {
            let group =
                if cell(last, column).is_some() { (0..=column).rev().find_map(|left| cell(above, left)) } else { None };
            let group = if lowest.iter().filter(|other| *other == name).count() > 1 { group } else { None };
            match group {
                Some(group) if words::header_role(name) == Some(crate::dictionary::role::Role::Votes) => group,
                Some(group) => format!("{group} {name}"),
                None => name.clone(),
            }
        };
        lowest.iter().enumerate().map(header).collect()
    }

    /// Returns `true` if a cell below the first row of the header only says what the figures count.
    fn is_unit(&self, row: &TrimmedRow, cell: &str) -> bool {
        row.line > self.header[0].line && (is_nothing(cell) || words::is(cell, "people"))
    }

    /// Opens the whole text, without a byte order mark.
    pub(crate) fn stream(&self) -> Result<Opened, Error> {
        open_text(&self.name, &self.path, &self.opening)
    }

    /// Returns `true` if the text is XML, HTML or JSON rather than a table.
    pub(crate) fn is_markup(&self) -> bool {
        match self.text.trim_ascii_start().split_first() {
            Some((b'<', rest)) => {
                rest.starts_with(b"?") || rest.starts_with(b"!") || memchr::memmem::find(rest, b"</").is_some()
            }
            Some((b'{' | b'[', rest)) => matches!(rest.trim_ascii_start().first(), Some(b'"' | b'{' | b'[' | b'}')),
            _ => false,
        }
    }

    /// Returns the file and a line, as a question names them.
    pub(crate) fn at(&self, line: u64) -> String {
        format!("{}:{line}", self.name)
    }
}

/// Returns the most frequent number of cells, and how many rows have it.
fn usual_width<'r>(rows: impl Iterator<Item = &'r TrimmedRow>) -> (usize, usize) {
    let mut widths: BTreeMap<usize, usize> = BTreeMap::new();
    rows.for_each(|row| *widths.entry(row.cells.len()).or_default() += 1);
    widths.into_iter().max_by_key(|(_, rows)| *rows).unwrap_or_default()
}

fn is_labelled_figure(row: &TrimmedRow) -> bool {
    matches!(&row.cells[..], [label, cell] if label.contains(char::is_alphabetic) && figure(cell).is_some())
}

/// Returns the separator that gives most rows one width. For a single column, it is one that the text lacks.
fn separator(text: &[u8]) -> u8 {
    const SEPARATORS: [u8; 4] = *b"\t;|,";
    if let [b's', b'e', b'p', b'=', stated, b'\r' | b'\n', ..] = text
        && SEPARATORS.contains(stated)
    {
        return *stated;
    }
    let sample = |separator| parse_rows(text, separator).take(SAMPLE_ROWS).collect::<Vec<_>>();
    let rows_alike = |separator| {
        let (width, rows) = usual_width(sample(separator).iter());
        (width > 1).then_some((rows, separator))
    };
    let best = SEPARATORS.into_iter().rev().filter_map(rows_alike).max_by_key(|(rows, _)| *rows);
    let lines = sample(b':');
    // `Ash,10:15` has a time of day, not a label.
    let is_labelled =
        |row: &&TrimmedRow| is_labelled_figure(row) && !(best.is_some() && row.cells[0].ends_with(char::is_numeric));
    let labelled = lines.iter().filter(is_labelled).count();
    match best {
        _ if labelled > 1 && 2 * labelled >= lines.len() && best.is_none_or(|(rows, _)| labelled >= rows) => b':',
        Some((_, separator)) => separator,
        None => SEPARATORS.into_iter().rev().find(|separator| !text.contains(separator)).unwrap_or(b','),
    }
}

/// Returns the indices of the header's rows; empty at the first row of data if there is no header.
fn find_header(rows: &[TrimmedRow], width: usize) -> std::ops::Range<usize> {
    // A spreadsheet may save any number of empty columns.
    let is_used = |column: &usize| rows.iter().any(|row| !row.cell(*column).is_empty());
    let used = (0..width).filter(is_used).count();
    let is_filled = |row: &TrimmedRow| row.filled().count() >= used.div_ceil(2).max(width.min(2));
    let has_number = |row: &TrimmedRow| row.filled().any(is_numeric);
    let recurs = |at: usize| {
        // A header that is repeated in full does not make its cells values.
        let below = || rows[at + 1..].iter().filter(|other| width == 1 || other.cells != rows[at].cells);
        let recurs = |(column, cell): (usize, &String)| !cell.is_empty() && below().any(|row| row.cell(column) == cell);
        rows[at].cells.iter().enumerate().any(recurs)
    };
    let known = |row: &TrimmedRow| {
        let is_known = |cell: &&str| {
            words::match_header(cell).is_some_and(|(_, how)| how < Match::Part || width == 1)
                || words::has_any(cell, &["name", "office"])
                || (width > 1 && words::has(cell, "row-number"))
                || cell.ends_with('?')
        };
        row.filled().filter(is_known).count()
    };
    let filled: Vec<usize> = (0..rows.len()).filter(|at| is_filled(&rows[*at])).take(HEADER_SEARCH_ROWS).collect();
    let Some(&first) = filled.first() else { return 0..0 };
    let is_plain = |at: usize| !has_number(&rows[at]) && !recurs(at);
    let is_header = |at: &usize| match known(&rows[*at]) {
        0 => false,
        // `Registered,900` above a table states a total.
        1 if has_number(&rows[*at]) => *at == first && rows[*at].filled().count() > 2,
        1 => {
            *at == first && (width > 1 || !recurs(*at))
                || is_plain(*at) && width > 1 && filled.get(1) == Some(at) && rows[first].filled().count() < width
        }
        _ => true,
    };
    let Some(start) = filled.iter().copied().find(is_header).or(Some(first).filter(|at| width > 1 && is_plain(*at)))
    else {
        return first..first;
    };
    let heads_figures = |at: usize| {
        let is_figure = |column: usize| rows.get(at + 1).is_some_and(|row| is_numeric(row.cell(column)));
        rows[at].cells.iter().enumerate().filter(|(column, cell)| !cell.is_empty() && is_figure(*column)).count() > 1
    };
    let is_merged =
        |at: usize| rows[at].filled().count() < rows[at].cells.len() || rows[at + 1].filled().count() < width;
    let has_second = |at: usize| at + 1 < rows.len() && is_plain(at + 1) && heads_figures(at + 1) && is_merged(at);
    if has_second(start) {
        return start..start + 2;
    }
    // The upper row of a header may be less than half filled.
    let fills_gap = |above: &TrimmedRow| {
        above.cells.iter().zip(&rows[start].cells).any(|(upper, lower)| !upper.is_empty() && lower.is_empty())
    };
    let has_upper =
        rows[..start].last().is_some_and(|above| above.filled().count() > 1 && fills_gap(above) && !has_number(above));
    start - usize::from(has_upper)..start + 1
}
