//! Reads a CSV file as rows with source locations.
//!
//! `records` parses the rows. This module adds what findings need: the raw row, and the character column of a cell.
//! Cell locations are computed only for rows that have a finding.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::finding::{Code, Place};
use saylau_tally::mapping::Column;
use saylau_tally::outcome::Value;
use toml::Spanned;

use crate::cells::{cell_place, cell_span};
use crate::column_name::{ColumnName, FileCell};
use crate::error::{Error, ErrorKind, Location};
use crate::folder::Bytes;
use crate::header_elsewhere;
use crate::nearest::did_you_mean;
use crate::opening::{is_workbook, reference};
use crate::records::{Record, Records};
pub use crate::row_rules::whole_number;
use crate::row_rules::{CellMatcher, Cells, Numbers, RowRules};
use crate::toml_text::TomlText;

/// The delimiter and header size of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shape {
    /// The separator of the cells.
    pub delimiter: u8,
    /// The number of rows before the data, not counting empty lines.
    pub header_rows: u64,
}

/// An open CSV file: its header and a reader of its rows.
#[allow(clippy::struct_excessive_bools, reason = "each says one thing about how rows are read")]
#[derive(Clone)]
pub struct Sheet<'a> {
    path: &'a str,
    content: &'a [u8],
    shape: Shape,
    records: Records<'a>,
    record: Record,
    /// The last header row, or empty if there is none.
    headers: Vec<String>,
    header_at: RowPlace,
    /// The required number of cells per row. Without a header, it is `None` until the first row.
    width: Option<usize>,
    /// The minimum number of cells, if trailing cells may be missing.
    least: Option<usize>,
    /// Whether a row may have extra empty cells.
    may_be_longer: bool,
    /// Whether the whole text is valid UTF-8, so that rows need not be checked.
    all_utf8: bool,
    /// Whether the file continues after these bytes, so that an open quote may still be closed.
    continues: bool,
    /// Whether whitespace around cells is significant.
    exact: bool,
    /// The sheet name, if the rows come from a workbook.
    part: Option<&'a str>,
    /// The number format, and the wrapping of cells.
    numbers: Numbers,
    form: Cells,
    /// Rows are skipped if their cell in one of these columns matches.
    skip: Vec<(usize, CellMatcher)>,
    /// Whether the rows are stations, in which case rows with only empty cells are skipped.
    of_stations: bool,
    /// Columns in which an empty cell inherits the value above it, with that value.
    merged: Vec<(usize, Vec<u8>)>,
    /// The number of skipped rows, and the lines of the first few.
    skipped: Skipped,
    /// The first few skipped rows.
    passed_over: Vec<(RowPlace, Record)>,
    /// The values of the virtual columns, in the order in which they were requested.
    virtual_columns: VirtualColumns,
}

/// The values of virtual columns, which come from the file name rather than the rows.
type VirtualColumns = [OnceCell<(FileCell, String)>; MAX_VIRTUAL_COLUMNS];

/// The maximum number of virtual columns.
const MAX_VIRTUAL_COLUMNS: usize = 6;

/// The index of the first virtual column. The others count down from it.
const FIRST_VIRTUAL_COLUMN: usize = usize::MAX;

/// Returns the slot of a virtual column, or `None` for a real column.
fn virtual_slot(column: usize) -> Option<usize> {
    let from_last = FIRST_VIRTUAL_COLUMN - column;
    (from_last < MAX_VIRTUAL_COLUMNS).then_some(from_last)
}

/// A summary of skipped rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Skipped {
    /// The number of rows.
    pub rows: u64,
    /// The lines of the first few.
    pub first: Vec<u64>,
}

/// The maximum number of skipped lines to list.
const MAX_LISTED: usize = 10;

/// The location of a row in its file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RowPlace {
    /// The 1-based line on which the row starts.
    pub line: u64,
    /// The offset of the row's first byte.
    pub start: usize,
    /// The offset after the row's last byte, excluding the line ending.
    pub end: usize,
}

/// A syntax error in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Malformed {
    /// A quoted cell is not closed.
    QuoteUnclosed,
    /// The row has a different number of cells than the header.
    Length {
        /// The actual number of cells.
        cells: usize,
        /// The expected number of cells.
        expected: usize,
    },
    /// The row is not UTF-8 text.
    NotUtf8,
}

impl Malformed {
    /// Returns the code and arguments of the finding that sets the row aside.
    pub fn finding(self) -> (Code, Vec<(&'static str, Value)>) {
        let number = |number: usize| Value::Number(number as u64);
        match self {
            Self::QuoteUnclosed => (Code::QuoteUnclosed, Vec::new()),
            Self::Length { cells, expected } => {
                (Code::RowLength, vec![("cells", number(cells)), ("expected", number(expected))])
            }
            Self::NotUtf8 => (Code::RowNotUtf8, Vec::new()),
        }
    }
}

impl ToMessage for Malformed {
    fn to_message(&self) -> Message {
        match self {
            Self::QuoteUnclosed => msg!("quote-unclosed"),
            Self::Length { cells, expected } => msg!("row-cell-count", cells, expected),
            Self::NotUtf8 => msg!("row-not-utf8"),
        }
    }
}

/// One row.
pub struct Row<'r> {
    /// Its cells, without quotes.
    pub cells: &'r Record,
    /// Its location.
    pub place: RowPlace,
    /// Its syntax error, if any.
    pub malformed: Option<Malformed>,
    /// Whether whitespace around cells is significant.
    exact: bool,
    numbers: Numbers,
    form: Cells,
    merged: &'r [(usize, Vec<u8>)],
    virtual_columns: &'r VirtualColumns,
}

impl Row<'_> {
    /// Returns a cell, trimmed unless whitespace is significant. It is empty if the row is too short.
    #[inline]
    pub fn cell(&self, column: usize) -> &[u8] {
        if let Some(named) = virtual_slot(column) {
            return self.virtual_columns[named].get().map_or_default(|(_, text)| text.as_bytes());
        }
        let cell = self.cells.get(column).unwrap_or_default();
        if self.exact {
            return self.form.text(cell);
        }
        let cell = if column == 0 { cell.strip_prefix(BYTE_ORDER_MARK).unwrap_or(cell) } else { cell }.trim_ascii();
        let above = || self.merged.iter().find(|(merged, _)| *merged == column);
        match cell.is_empty().then(above).flatten() {
            Some((_, above)) => above,
            None => self.form.text(cell),
        }
    }

    /// Returns whether a cell is known to equal that of the previous row.
    #[inline]
    pub fn repeats(&self, column: usize) -> bool {
        column < self.cells.repeated()
    }

    /// Parses a cell as an integer in the file's number format.
    #[inline]
    pub fn whole_number(&self, cell: &[u8]) -> Option<u64> {
        self.numbers.whole_number(cell)
    }
}

impl<'a> Sheet<'a> {
    /// Opens a file and reads its header.
    pub fn open(bytes: &'a Bytes, shape: Shape) -> Result<Self, Error> {
        Self::open_part(bytes, shape, false)
    }

    /// Opens a file with row rules and reads its header.
    pub fn open_with_rules(bytes: &'a Bytes, shape: Shape, rules: &RowRules, file: &TomlText) -> Result<Self, Error> {
        let header_rows = rules.skip_rows.saturating_add(shape.header_rows);
        let mut sheet = Self::open_part(bytes, Shape { header_rows, ..shape }, false)?;
        sheet = sheet.with_cells(rules.cells);
        if shape.header_rows == 0 {
            // Rows of notes are not a header.
            sheet.headers.clear();
            sheet.width = None;
        }
        for rule in &rules.skip {
            sheet.skip.push((sheet.column(&rule.column, file)?, rule.fits.clone()));
        }
        for column in &rules.merged {
            sheet.merged.push((sheet.column(column, file)?, Vec::new()));
        }
        (sheet.numbers, sheet.of_stations) = (rules.numbers, rules.of_stations);
        Ok(sheet)
    }

    /// Overrides the column names, and allows rows to end after `least` cells.
    #[must_use]
    pub fn with_headers(mut self, headers: &[String], least: usize) -> Self {
        self.width = self.width.max(Some(headers.len()));
        self.headers = headers.iter().map(|header| one_line(header).into_owned()).collect();
        self.least = Some(least);
        self
    }

    /// Allows rows to end after `cells` cells, or to have extra empty cells.
    #[must_use]
    pub fn with_min_cells(self, cells: Option<usize>) -> Self {
        Self { least: cells.or(self.least), may_be_longer: cells.is_some(), ..self }
    }

    /// Sets the wrapping of cells.
    #[must_use]
    pub fn with_cells(mut self, form: Cells) -> Self {
        for header in &mut self.headers {
            *header = String::from_utf8_lossy(form.text(header.as_bytes())).into_owned();
        }
        self.form = form;
        self
    }

    /// Makes empty cells in these columns inherit the value above them.
    #[must_use]
    pub fn with_merged(mut self, columns: Vec<usize>) -> Self {
        self.merged = columns.into_iter().map(|column| (column, Vec::new())).collect();
        self
    }

    /// Opens a file, or only its start if `continues` is set, and reads its header.
    pub fn open_part(bytes: &'a Bytes, shape: Shape, continues: bool) -> Result<Self, Error> {
        let path = bytes.path.as_str();
        let content = strip_bom(bytes)?;
        if content.trim_ascii().is_empty() {
            return Err(Error::new(ErrorKind::Empty, path, msg!("file-empty")));
        }
        let mut sheet = Self {
            path,
            content,
            shape,
            records: Records::new(content, shape.delimiter, 1),
            record: Record::default(),
            headers: Vec::new(),
            header_at: RowPlace::default(),
            width: None,
            least: None,
            may_be_longer: false,
            all_utf8: std::str::from_utf8(content).is_ok(),
            continues,
            exact: false,
            part: is_workbook(bytes.read_as.as_ref()).then(|| part_of(bytes)),
            numbers: Numbers::default(),
            form: Cells::Plain,
            skip: Vec::new(),
            of_stations: false,
            merged: Vec::new(),
            skipped: Skipped::default(),
            passed_over: Vec::new(),
            virtual_columns: VirtualColumns::default(),
        };
        sheet.read_header()?;
        Ok(sheet)
    }

    /// Passes the rows of the next [block](crate::blocks) to `read`, after all earlier rows have been consumed. Offsets
    /// are relative to the block.
    pub fn read_block<T>(&mut self, content: &[u8], read: impl FnOnce(&mut Sheet) -> T) -> T {
        let records = Records::new(content, self.shape.delimiter, self.records.line());
        let mut next = Sheet { content, records, all_utf8: std::str::from_utf8(content).is_ok(), ..self.clone() };
        let read = read(&mut next);
        self.records = Records::new(&[], self.shape.delimiter, next.records.line());
        self.all_utf8 &= next.all_utf8;
        (self.merged, self.width) = (next.merged, next.width);
        read
    }

    /// Returns a sheet with the same header and rules that reads another text, starting at line 1.
    pub fn with_rows<'r>(&'r self, content: &'r [u8]) -> Sheet<'r> {
        let (records, all_utf8) =
            (Records::new(content, self.shape.delimiter, 1), std::str::from_utf8(content).is_ok());
        Sheet { content, records, all_utf8, record: Record::default(), skipped: Skipped::default(), ..self.clone() }
    }

    /// Returns the number of bytes after the last row that was read.
    pub fn unread(&self) -> usize {
        self.records.unread()
    }

    /// Returns the text that row offsets refer to.
    pub fn content(&self) -> &'a [u8] {
        self.content
    }

    /// Skips to an offset between two rows, up to which the caller has parsed the text.
    pub fn skip_to(&mut self, at: usize) {
        let read = self.content.len() - self.unread();
        let line = self.records.line() + line_ends(&self.content[read..at]);
        self.records.skip_past(RowPlace { line, start: at, end: at });
    }

    /// Returns whether all text so far is valid UTF-8.
    pub fn is_utf8(&self) -> bool {
        self.all_utf8
    }

    fn read_header(&mut self) -> Result<(), Error> {
        for _ in 0..self.shape.header_rows {
            let path = self.path;
            let Some(row) = self.next_row()? else {
                return Err(Error::new(ErrorKind::Empty, path, msg!("header-truncated")));
            };
            let (place, unclosed) = (row.place, row.malformed == Some(Malformed::QuoteUnclosed));
            let header = |text| one_line(text).into_owned();
            let headers = row.cells.iter().map(|cell| std::str::from_utf8(cell.trim_ascii()).map(header));
            let headers: Option<Vec<String>> = headers.collect::<Result<_, _>>().ok();
            // Only the last header row determines the number of cells.
            self.width = None;
            self.header_at = place;
            if unclosed {
                return Err(self.bad_header(unclosed));
            }
            let Some(headers) = headers else { return Err(self.bad_header(unclosed)) };
            self.headers = headers;
        }
        self.width = (self.shape.header_rows > 0).then_some(self.headers.len());
        Ok(())
    }

    fn bad_header(&self, unclosed: bool) -> Error {
        let spot = self.header_row_spot();
        if unclosed {
            return Error::new(ErrorKind::Syntax, self.path, msg!("header-quote-unclosed")).spot(spot);
        }
        Error::new(ErrorKind::NotUtf8, self.path, msg!("header-not-utf8")).spot(spot).help(msg!("hint-save-utf8"))
    }

    /// Stops trimming whitespace around cells.
    pub fn keep_spaces(&mut self) {
        self.exact = true;
    }

    /// Reads the next row. Empty lines are ignored, and skipped rows are counted separately.
    #[inline]
    pub fn next_row(&mut self) -> Result<Option<Row<'_>>, Error> {
        loop {
            let Some(place) = self.records.next(&mut self.record) else { return Ok(None) };
            let malformed = self.malformed(place);
            if self.continues && malformed == Some(Malformed::QuoteUnclosed) && self.records.unread() == 0 {
                return Ok(None);
            }
            if self.admits(place, malformed) {
                return Ok(Some(self.row(place, malformed)));
            }
        }
    }

    /// Uses the UTF-8 `cells` as the next row. Returns `None` if the row is skipped.
    pub fn next_row_of<'c>(&mut self, cells: impl Iterator<Item = &'c [u8]>, place: RowPlace) -> Option<Row<'_>> {
        self.record.clear();
        cells.for_each(|cell| self.record.push(cell));
        let malformed = self.malformed(RowPlace::default());
        self.admits(place, malformed).then(|| self.row(place, malformed))
    }

    /// Returns whether the record just read should be yielded.
    #[inline]
    fn admits(&mut self, place: RowPlace, malformed: Option<Malformed>) -> bool {
        if self.of_stations && !self.record.is_open() && self.record.iter().all(|cell| cell.trim_ascii().is_empty()) {
            self.record.forget();
            return false;
        }
        if !self.skip.is_empty() && malformed != Some(Malformed::QuoteUnclosed) {
            let row = self.row(place, malformed);
            // A note below the data often has fewer cells than a data row.
            if self.skip.iter().any(|(column, fits)| fits.fits(row.cell(*column))) {
                self.skipped.rows += 1;
                if self.skipped.first.len() < MAX_LISTED {
                    self.skipped.first.push(place.line);
                    self.passed_over.push((place, self.record.clone()));
                }
                self.record.forget();
                return false;
            }
        }
        self.width.get_or_insert(self.record.len());
        self.carry_merged();
        true
    }

    /// Keeps the values of merged cells for the rows below.
    fn carry_merged(&mut self) {
        for (column, above) in &mut self.merged {
            let cell = self.record.get(*column).unwrap_or_default().trim_ascii();
            if !cell.is_empty() {
                above.clear();
                above.extend_from_slice(cell);
            }
        }
    }

    fn row(&self, place: RowPlace, malformed: Option<Malformed>) -> Row<'_> {
        Row { malformed, merged: &self.merged, ..self.row_of(&self.record, place) }
    }

    /// Returns a summary of the rows skipped so far.
    pub fn skipped(&self) -> Skipped {
        self.skipped.clone()
    }

    /// Returns the first few skipped rows.
    pub fn passed_over(&self) -> impl Iterator<Item = Row<'_>> {
        self.passed_over.iter().map(|(place, cells)| self.row_of(cells, *place))
    }

    /// Returns the number of lines, which is an upper bound on the number of rows.
    pub fn lines(&self) -> usize {
        memchr::memchr_iter(b'\n', self.content).count() + 1
    }

    /// Returns whether the first two rows share a line, as with the header of JSON Lines.
    pub fn shares_first_line(&self) -> bool {
        let end = memchr::memchr2(b'\r', b'\n', self.content).map(|at| &self.content[at..]);
        matches!(end, Some([b'\r', next, ..]) if *next != b'\n')
    }

    #[inline]
    fn malformed(&self, place: RowPlace) -> Option<Malformed> {
        let raw = &self.content[place.start..place.end];
        if self.record.is_open() {
            return Some(Malformed::QuoteUnclosed);
        }
        let fits = |width: usize| match self.record.len() {
            cells if cells > width => {
                self.may_be_longer && self.record.iter().skip(width).all(|cell| cell.trim_ascii().is_empty())
            }
            cells => cells >= self.least.unwrap_or(width),
        };
        match self.width {
            Some(expected) if !fits(expected) => Some(Malformed::Length { cells: self.record.len(), expected }),
            _ if self.all_utf8 || std::str::from_utf8(raw).is_ok() => None,
            _ => Some(Malformed::NotUtf8),
        }
    }

    /// Returns the path relative to the election folder.
    pub fn path(&self) -> &'a str {
        self.path
    }

    /// Returns the number of cells per row. Without a header, it is `None` until the first row.
    pub fn width(&self) -> Option<usize> {
        self.width
    }

    /// Returns whether the file has a header.
    pub fn has_header(&self) -> bool {
        !self.headers.is_empty()
    }

    /// Returns the headers in column order, or an empty list if there are none.
    pub fn headers(&self) -> &[String] {
        &self.headers
    }

    /// Returns a column's header, or its position if it has none.
    pub fn column_name(&self, column: usize) -> String {
        if virtual_slot(column).is_some() {
            return "file".to_owned();
        }
        match self.headers.get(column) {
            Some(header) if !header.is_empty() => header.clone(),
            _ => (column + 1).to_string(),
        }
    }

    /// Describes a column in the form that is stored in a result.
    pub fn mapped(&self, column: usize) -> Column {
        if let Some((cell, _)) = virtual_slot(column).and_then(|named| self.virtual_columns[named].get()) {
            return cell.mapped();
        }
        let header = self.headers.get(column).filter(|header| !header.is_empty()).cloned();
        Column { position: Some(column as u64 + 1), header, ..Column::default() }
    }

    /// Returns the text of a row, replacing invalid UTF-8.
    pub fn text(&self, row: RowPlace) -> String {
        String::from_utf8_lossy(&self.content[row.start..row.end]).into_owned()
    }

    /// Returns the location of a cell, or of a whole row.
    pub fn place(&self, row: RowPlace, column: Option<usize>) -> Place {
        let (line, column) = self.line_and_column(row, column);
        Place { file: self.path.to_owned(), line, column }
    }

    /// Returns the line and column of a cell, or the line of a whole row.
    pub fn line_and_column(&self, row: RowPlace, column: Option<usize>) -> (u64, Option<u64>) {
        let column = column.filter(|column| virtual_slot(*column).is_none());
        if self.part.is_some() {
            // In a workbook, users see columns rather than character offsets.
            return (row.line, column.map(|column| column as u64 + 1));
        }
        let raw = &self.content[row.start..row.end];
        match column.and_then(|column| cell_place(raw, self.shape.delimiter, column)) {
            Some((line, column)) => (row.line + line, Some(column)),
            None => (row.line, None),
        }
    }

    /// Returns the rows that start on these lines. Each extends to the end of the file, which suffices to locate a
    /// cell.
    pub fn rows_at(&self, lines: &BTreeSet<u64>) -> BTreeMap<u64, RowPlace> {
        let ends = memchr::memchr_iter(b'\n', self.content).map(|at| at + 1);
        let starts = (1..).zip(std::iter::once(0).chain(ends));
        let wanted = starts.take_while(|(line, _)| lines.last().is_some_and(|last| line <= last));
        let wanted = wanted.filter(|(line, _)| lines.contains(line));
        wanted.map(|(line, start)| (line, RowPlace { line, start, end: self.content.len() })).collect()
    }

    /// Resolves a column that `election.toml` names.
    pub fn column(&self, column: &Spanned<ColumnName>, file: &TomlText) -> Result<usize, Error> {
        match column.get_ref() {
            ColumnName::Header(_) if self.headers.is_empty() => Err(file
                .error_at(column.span(), msg!("file-has-no-header", file = self.path))
                .help(msg!("hint-column-by-position"))),
            ColumnName::Header(header) => match self.named(header)? {
                Some(position) => Ok(position),
                None => Err(self
                    .no_column(header, file)
                    .spot(file.spot(column.span()))
                    .label(msg!("not-in-file", file = self.path))),
            },
            ColumnName::File(cell) => self.file_name_column(cell, column.span(), file),
            ColumnName::Position(position) => match self.width {
                Some(width) if *position > width => {
                    let message = msg!("file-column-count", file = self.path, width);
                    Err(Error::new(ErrorKind::ColumnMissing, file.name(), message).spot(file.spot(column.span())))
                }
                _ => Ok(position - 1),
            },
        }
    }

    /// Returns the virtual column for a value taken from the file name.
    fn file_name_column(&self, cell: &FileCell, span: std::ops::Range<usize>, file: &TomlText) -> Result<usize, Error> {
        let text = cell.value_in_sheet(self.path, self.part).map_err(|message| file.error_at(span.clone(), message))?;
        for (at, place) in self.virtual_columns.iter().enumerate() {
            if place.get_or_init(|| (cell.clone(), text.clone())).0 == *cell {
                return Ok(FIRST_VIRTUAL_COLUMN - at);
            }
        }
        Err(file.error_at(span, msg!("too-many-path-columns", limit = self.virtual_columns.len())))
    }

    /// Returns the position of the column with this header. Fails if the header is duplicated.
    pub fn named(&self, header: &str) -> Result<Option<usize>, Error> {
        let wanted = header.trim();
        let mut found = self.headers.iter().enumerate().filter(|(_, name)| *name == wanted).map(|(at, _)| at);
        let (first, second) = (found.next(), found.next());
        let Some(second) = second else { return Ok(first) };
        let positions: Vec<String> =
            first.into_iter().chain([second]).chain(found).map(|at| (at + 1).to_string()).collect();
        Err(Error::new(ErrorKind::ColumnRepeated, self.path, msg!("column-ambiguous", wanted))
            .spot(self.header_spot(second))
            .help(msg!("hint-column-positions", positions = positions.join(", "))))
    }

    fn no_column(&self, header: &str, file: &TomlText) -> Error {
        let error = Error::new(ErrorKind::ColumnMissing, file.name(), msg!("column-not-found", header));
        let names = || self.headers.iter().map(String::as_str).filter(|name| !name.is_empty());
        if let Some(settings) = header_elsewhere::settings(self.content, self.shape, header) {
            return error.help(msg!("hint-header-settings", file = self.path, settings));
        }
        let meant = did_you_mean(header, names());
        error.help(msg!("hint-known-columns", meant, file = self.path, columns = list(names())))
    }

    /// Returns the location of a header cell, for an error.
    pub fn header_spot(&self, column: usize) -> Location {
        self.spot(self.header_at, Some(column))
    }

    /// Creates a well-formed row from these cells.
    pub fn row_of<'r>(&'r self, cells: &'r Record, place: RowPlace) -> Row<'r> {
        Row {
            cells,
            place,
            malformed: None,
            exact: self.exact,
            numbers: self.numbers,
            form: self.form,
            merged: &[],
            virtual_columns: &self.virtual_columns,
        }
    }

    /// Copies the cell settings of another sheet.
    pub fn read_like(&mut self, other: &Sheet) {
        self.numbers = other.numbers;
        self.form = other.form;
    }

    /// Returns the bytes of one cell of a row.
    pub fn cell_bytes(&self, row: RowPlace, column: usize) -> RowPlace {
        let span = cell_span(&self.content[row.start..row.end], self.shape.delimiter, column);
        span.map_or(row, |span| RowPlace { start: row.start + span.start, end: row.start + span.end, ..row })
    }

    /// Returns the location of the header row, for an error about a missing column.
    pub fn header_row_spot(&self) -> Location {
        self.spot(self.header_at, None)
    }

    /// Returns the error for a malformed row in a file whose rows cannot be set aside.
    pub fn bad_row(&self, row: RowPlace, malformed: Malformed) -> Error {
        Error::new(ErrorKind::Syntax, self.path(), malformed.to_message()).spot(self.spot(row, None))
    }

    /// Returns the location of a cell or row, for an error.
    pub fn spot(&self, row: RowPlace, column: Option<usize>) -> Location {
        let raw = &self.content[row.start..row.end];
        let cell = column.and_then(|column| cell_span(raw, self.shape.delimiter, column));
        let span = cell.unwrap_or(0..raw.len());
        let text = String::from_utf8_lossy(raw);
        let before = String::from_utf8_lossy(&raw[..span.start]).len();
        let inside = String::from_utf8_lossy(&raw[span]).len();
        let mut spot = Location::in_text(&text, before..before + inside);
        spot.line += usize::try_from(row.line).unwrap_or(usize::MAX).saturating_sub(1);
        spot.cell = self.cell_name(row, column);
        spot
    }

    /// Returns the sheet and reference of a cell or row, or `None` if the file is not a workbook.
    pub fn cell_name(&self, row: RowPlace, column: Option<usize>) -> Option<String> {
        let part = self.part?;
        Some(match column.filter(|column| virtual_slot(*column).is_none()) {
            Some(column) => format!("{part}!{}", reference(row.line - 1, column as u64)),
            None => format!("{part}!{}", row.line),
        })
    }
}

/// Converts a cell that is known to be UTF-8.
pub fn text(cell: &[u8]) -> &str {
    // Rows with invalid UTF-8 are set aside before their cells are accessed.
    std::str::from_utf8(cell).unwrap_or_default()
}

/// Replaces line breaks in a header with spaces, as for workbooks.
pub fn one_line(header: &str) -> Cow<'_, str> {
    if memchr::memchr2(b'\r', b'\n', header.as_bytes()).is_none() {
        return header.into();
    }
    header.split(['\r', '\n']).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ").into()
}

fn part_of(bytes: &Bytes) -> &str {
    bytes.read_as.as_ref().and_then(|read_as| read_as.part.as_deref()).unwrap_or_default()
}

/// Returns the text of a rejected row for display, replacing invalid UTF-8.
pub fn row_text(bytes: &Bytes, row: RowPlace) -> String {
    let content = bytes.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&bytes.content);
    String::from_utf8_lossy(&content[row.start..row.end]).into_owned()
}

/// The UTF-8 byte order mark. Row offsets are counted from after it.
pub const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Strips a leading byte order mark.
fn strip_bom(bytes: &Bytes) -> Result<&[u8], Error> {
    let content = bytes.content.as_slice();
    if content.starts_with(b"\xff\xfe") || content.starts_with(b"\xfe\xff") {
        return Err(Error::new(ErrorKind::NotUtf8, bytes.path.as_str(), msg!("file-is-utf16"))
            .spot(Location { line: 1, ..Location::default() })
            .help(msg!("hint-save-utf8-csv")));
    }
    Ok(content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(content))
}

pub(crate) fn line_ends(bytes: &[u8]) -> u64 {
    memchr::memchr_iter(b'\n', bytes).count() as u64
}

fn list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}
