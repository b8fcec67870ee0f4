//! Opens files, sheets and exports, and finds their header.

pub mod export;
pub mod files;
pub mod first_rows;
pub mod folder;

mod headless;
pub mod heads;
pub mod lines;

pub mod results;
pub mod roles;
pub mod rows;

mod uneven;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read};
use std::ops::Deref;
use std::sync::{Arc, OnceLock};

use saylau_sheets::blocks::Blocks;
use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Digest, Encoding, Opened, Unseen, Wanted, explain, is_workbook};
use saylau_sheets::records::{Record, Records, mend_line_ends};
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_sheets::width::LONGEST_HEADER;
use saylau_tally::finding::ReadAs;
use saylau_tally::message::{Message, say};

pub use self::heads::Head;
use crate::request::InspectOptions;

/// How many bytes at the start of a file are used to detect its type.
pub const HEAD_BYTES: u64 = 256 << 10;

/// The block size, in bytes, for rereading a table to fetch particular rows.
const BLOCK_BYTES: usize = 256 << 10;

/// Rows within so many first lines are parsed again, and not kept.
const FEW_LINES: u64 = 50;

/// A file, or a sheet of a workbook, as it was opened.
#[derive(Clone)]
pub struct File {
    pub path: InputPath,
    /// Its name in messages.
    pub name: String,
    pub wanted: Wanted,
    pub read_as: Option<ReadAs>,
    /// The file's digest; `None` if only its start was read.
    pub digest: Option<Digest>,
    pub delimiter: u8,
    pub text_bytes: u64,
    pub lacks_line_end: bool,
    /// The first complete lines of the file's text.
    pub beginning: FirstLines,
    /// The cells of a long file, for the engine to count.
    pub coded: Option<Arc<CodedFile>>,
    /// Set if the text is only one table of the file or sheet.
    pub cut: Option<CutTable>,
}

/// The first lines of a text. Their rows are parsed once, since a sheet may have thousands of titles that are each looked up.
#[derive(Clone)]
pub struct FirstLines {
    text: Arc<[u8]>,
    rows: Arc<OnceLock<BTreeMap<u64, Row>>>,
}

impl From<Vec<u8>> for FirstLines {
    fn from(text: Vec<u8>) -> Self {
        Self { text: text.into(), rows: Arc::default() }
    }
}

impl Deref for FirstLines {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.text
    }
}

/// One of several tables in a sheet. It is read as a sheet that has its title for a name.
#[derive(Clone)]
pub struct CutTable {
    pub title: String,
    /// If not, its number stands for the title.
    pub is_titled: bool,
    /// Whether all stand one below another with the same header. The engine can count those where they are, as one table.
    pub is_section: bool,
    /// The zero-based column of the sheet in which it begins.
    pub column: usize,
    /// The line of its first figures.
    pub line: u64,
}

/// A row as it is written in a file: its raw text and its cells.
#[derive(Clone, Default)]
pub struct Row {
    pub text: String,
    pub cells: Vec<String>,
    /// Whether the row has a quotation mark that is never closed.
    pub is_open: bool,
}

/// Opens a file and returns its first complete lines, along with a stream of its whole text.
pub fn read_head(name: &str, path: &InputPath, wanted: &Wanted) -> Result<(Vec<u8>, Opened), Error> {
    read_lines(name, path, wanted, HEAD_BYTES)
}

/// The same with the lines of so many `bytes`.
pub fn read_lines(name: &str, path: &InputPath, wanted: &Wanted, bytes: u64) -> Result<(Vec<u8>, Opened), Error> {
    let Opened { mut text, read_as, stamp } = path.stream_to_count(name, wanted)?;
    let (mut read, mut cut) = (Vec::new(), true);
    // Keep reading to the end of the first line: a header may be longer than that.
    while cut && !read.contains(&b'\n') && read.len() <= LONGEST_HEADER {
        cut = (&mut text).take(bytes).read_to_end(&mut read).map_err(|error| explain(name, error))? as u64 == bytes;
    }
    let end = memchr::memrchr(b'\n', &read).filter(|_| cut).map_or(read.len(), |at| at + 1);
    let mut head = read[..end].strip_prefix(BYTE_ORDER_MARK).unwrap_or(&read[..end]).to_vec();
    mend_line_ends(&mut head);
    if !cut && head.trim_ascii().is_empty() {
        return Err(Error::new(ErrorKind::Empty, name, say!("the file is empty")));
    }
    Ok((head, Opened { text: Box::new(Cursor::new(read).chain(text)), read_as, stamp }))
}

/// Reads the complete lines within the first `bytes` bytes of a file's text.
pub fn read_sample(name: &str, path: &InputPath, wanted: &Wanted, bytes: u64) -> Result<Vec<u8>, Error> {
    let mut text = Vec::new();
    path.stream(name, wanted)?.text.take(bytes).read_to_end(&mut text).map_err(|error| explain(name, error))?;
    text.truncate(memchr::memrchr(b'\n', &text).map_or(text.len(), |at| at + 1));
    Ok(text)
}

/// Whether a text looks like XML, HTML or JSON rather than a table.
pub fn is_markup(text: &[u8]) -> bool {
    let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text).trim_ascii_start();
    match text.split_first() {
        Some((b'<', rest)) => {
            let closes = memchr::memmem::find(rest, b"</").or_else(|| memchr::memmem::find(rest, b"/>"));
            rest.starts_with(b"?") || rest.starts_with(b"!") || closes.is_some()
        }
        Some((b'{' | b'[', rest)) => matches!(rest.trim_ascii_start().first(), Some(b'"' | b'{' | b'[' | b'}')),
        _ => false,
    }
}

/// The sheet names of a workbook; empty unless it has several sheets.
pub fn sheets(path: &InputPath, wanted: &Wanted) -> Vec<String> {
    Some(path.sheet_names(wanted)).filter(|sheets| sheets.len() > 1).unwrap_or_default()
}

/// Converts `options` into the settings for opening a file. `name` is used only in the error for an unknown encoding.
pub fn wanted(name: &str, options: &InspectOptions) -> Result<Wanted, Error> {
    let encoding = options.encoding.map(|encoding| {
        toml::Value::from(encoding).try_into::<Encoding>().map_err(|error| {
            Error::new(ErrorKind::Setting, name, say!("the encoding `{encoding}` is not known"))
                .help(Message::opened(error.message()))
        })
    });
    Ok(Wanted {
        encoding: encoding.transpose()?,
        guesses: true,
        member: options.member.map(str::to_owned),
        sheet: options.sheet.map(str::to_owned),
        max_bytes: options.max_bytes,
        ..Wanted::default()
    })
}

impl File {
    /// The name of the sheet, or the title of the table that is cut from one.
    pub fn sheet(&self) -> Option<&str> {
        self.cut.as_ref().map(|table| table.title.as_str()).or_else(|| self.worksheet())
    }

    /// Its sheet or its name in a result, where an absolute path keeps only its last folder.
    pub fn public_name(&self) -> String {
        let path = std::path::Path::new(&self.name);
        let short = path.ancestors().nth(2).filter(|_| path.has_root()).and_then(|above| path.strip_prefix(above).ok());
        self.sheet().map_or_else(|| short.unwrap_or(path).display().to_string(), str::to_owned)
    }

    pub fn worksheet(&self) -> Option<&str> {
        self.read_as.as_ref().filter(|read_as| is_workbook(Some(read_as)))?.part.as_deref()
    }

    /// What the sheet's cell values do not reveal, such as formulas that were saved without a result.
    pub fn unseen(&self) -> Unseen {
        self.digest
            .as_ref()
            .zip(self.worksheet())
            .map(|(digest, sheet)| Unseen::of(&self.path, &digest.sha256, sheet))
            .unwrap_or_default()
    }

    pub fn encoding(&self) -> Option<&str> {
        self.read_as.as_ref()?.encoding.as_deref()
    }

    /// The rows that start at the given line numbers. Rereads the file only for those between its first and last rows.
    pub fn rows(&self, lines: &BTreeSet<u64>) -> BTreeMap<u64, Row> {
        let (ending, first) = self.coded.as_ref().map_or((&[][..], u64::MAX), |coded| coded.rows.ending());
        let mut lines = lines.clone();
        let mut rows = self.rows_in(ending, first, &lines.split_off(&first));
        let Some(&last) = lines.last() else { return rows };
        let is_whole = self.text_bytes <= (self.beginning.len() + BYTE_ORDER_MARK.len()) as u64;
        if is_whole && last > FEW_LINES {
            let all = self
                .beginning
                .rows
                .get_or_init(|| self.rows_in(&self.beginning[..], 1, &(1..=self.lines() + 1).collect()));
            rows.extend(lines.iter().filter_map(|line| Some((*line, all.get(line)?.clone()))));
            return rows;
        }
        let text: Box<dyn Read> = if is_whole || last <= self.lines() {
            Box::new(&self.beginning[..])
        } else {
            let Ok(opened) = self.path.stream(&self.name, &self.wanted) else { return rows };
            opened.stamp.forgo();
            Box::new(opened.text.take(self.text_bytes))
        };
        rows.append(&mut self.rows_in(text, 1, &lines));
        rows
    }

    /// The number of line ends in its beginning.
    fn lines(&self) -> u64 {
        memchr::memchr_iter(b'\n', &self.beginning).count() as u64
    }

    /// The rows at these `lines` in a `text` that begins at a `line` of the file.
    fn rows_in(&self, text: impl Read, mut line: u64, lines: &BTreeSet<u64>) -> BTreeMap<u64, Row> {
        let (mut blocks, mut block, mut record) = (Blocks::new(text, self.delimiter), Vec::new(), Record::default());
        let (mut rows, last) = (BTreeMap::new(), lines.last().copied().unwrap_or(0));
        // Errors are ignored here: they were reported when the file was first read.
        while line <= last && blocks.read(&mut block, BLOCK_BYTES).is_ok() && !block.is_empty() {
            mend_line_ends(&mut block);
            let text = block.strip_prefix(BYTE_ORDER_MARK).filter(|_| line == 1).unwrap_or(&block);
            let mut records = Records::new(text, self.delimiter, line);
            let first = line;
            line += memchr::memchr_iter(b'\n', text).count() as u64;
            let Some(&last) = lines.range(first..=line).next_back() else { continue };
            while let Some(place) = records.next(&mut record).filter(|place| place.line <= last) {
                if lines.contains(&place.line) {
                    let cells = record.iter().map(|cell| String::from_utf8_lossy(cell).trim().to_owned()).collect();
                    let text = String::from_utf8_lossy(&text[place.start..place.end]).into_owned();
                    rows.insert(place.line, Row { text, cells, is_open: record.is_open() });
                }
            }
        }
        rows
    }
}
