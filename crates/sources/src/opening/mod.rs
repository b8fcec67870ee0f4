//! Converts the bytes of a file to text by decompressing and decoding them.
//!
//! A file may be plain text, text compressed with `gzip`, `zstd` or `zip`, or a workbook. The format is detected from
//! the first bytes, because file names are unreliable. Plain and compressed texts are streamed as UTF-8 in bounded
//! memory. A workbook's sheet is converted to the text that a spreadsheet program would export, with one line per row,
//! and so are flat JSON records. Higher layers therefore see only rows of text.
//!
//! The digest is that of the raw file. It is computed below the decoders, from the same bytes that they consume.

mod archive;
mod bounded;
mod digested;
mod encoding;
mod failure;
mod gzip;
mod held;
mod json_lines;
mod kind;
mod unstated;
mod workbook;
mod zstd;

use std::io::{self, Cursor, Read};
use std::sync::Arc;

use saylau_i18n::message::{Message, msg};
use saylau_tally::finding::ReadAs;

pub use self::archive::Members;
use self::bounded::Bounded;
pub(crate) use self::bounded::{row_too_long, too_large};
use self::digested::Digested;
pub use self::digested::{Digest, Stamp};
pub use self::encoding::Encoding;
use self::failure::Unpacking;
pub use self::failure::explain;
use self::gzip::Gzip;
use self::kind::Kind;
pub(crate) use self::workbook::Workbooks;
pub use self::workbook::unseen::HiddenContent;
use self::zstd::Frames;
use crate::early_copy::{Copying, EarlyCopy};
use crate::error::{Error, ErrorKind};
use crate::input::{Entry, InputPath, Seekable};
pub(crate) use crate::opening::workbook::text::reference;

/// The default limit on the text of a file that is held in memory.
pub const MAX_TEXT_BYTES: u64 = 512 << 20;

/// The maximum compression ratio of a streamed file. [`MAX_TEXT_BYTES`] bytes are always allowed.
const MAX_RATIO: u64 = 250;

/// The number of bytes used to detect the encoding.
const HEAD: usize = 1 << 20;

/// A shared store caches texts shorter than this.
const MAX_SHARED_BYTES: u64 = 512 << 10;

/// A whole text, how it was read, and the digest of its file.
type ShortText = (Arc<[u8]>, Option<ReadAs>, Digest);

/// Options for opening a file, from `election.toml`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OpenSettings {
    /// The encoding of the text. It is detected if `None`.
    pub encoding: Option<Encoding>,
    /// Whether an absent encoding is detected by `chardetng`, rather than by the rules for `election.toml`.
    pub guesses: bool,
    /// Whether text boxes and values under merged cells are cell content, as before revision 3 of `election.toml`.
    pub counts_unseen: bool,
    /// A pattern that selects the archive member, where `*` matches any characters. Required if there are several.
    pub member: Option<String>,
    /// The workbook sheet to read. Defaults to the first non-empty one.
    pub sheet: Option<String>,
    /// The delimiter used when a sheet is converted to text.
    pub delimiter: u8,
    /// The maximum size of the text. Defaults to `MAX_TEXT_BYTES` or a multiple of the file's length.
    pub max_bytes: Option<u64>,
}

impl Default for OpenSettings {
    fn default() -> Self {
        Self {
            encoding: None,
            guesses: false,
            counts_unseen: false,
            member: None,
            sheet: None,
            delimiter: b',',
            max_bytes: None,
        }
    }
}

impl OpenSettings {
    /// Returns the limit on a text that is held in memory.
    pub(crate) fn max_text_bytes(&self) -> u64 {
        self.max_bytes.unwrap_or(MAX_TEXT_BYTES)
    }

    /// Returns these settings with that limit applied to streams too.
    pub(crate) fn limited(&self) -> Self {
        Self { max_bytes: Some(self.max_text_bytes()), ..self.clone() }
    }
}

/// A file's text in memory.
pub(crate) struct Text {
    /// UTF-8, possibly with a byte order mark. Invalid rows are left for the row reader to detect.
    pub content: Vec<u8>,
    /// How the text was extracted, or `None` for plain UTF-8.
    pub read_as: Option<ReadAs>,
}

/// A file's text as a stream.
pub struct Opened {
    /// UTF-8, possibly with a byte order mark. Convert its errors with [`explain`].
    pub text: Box<dyn Read + Send>,
    /// How the text is extracted, or `None` for plain UTF-8.
    pub read_as: Option<ReadAs>,
    /// The digest and length of the file, once all of the text has been read.
    pub stamp: Stamp,
}

/// Returns whether the text came from a workbook, so that lines are rows and cells have references.
pub fn is_workbook(read_as: Option<&ReadAs>) -> bool {
    let container = read_as.and_then(|read_as| read_as.container.as_deref());
    container.is_some_and(|container| matches!(container, "xlsx" | "xlsb" | "xls" | "ods"))
}

/// Returns whether these first bytes indicate an archive or a workbook.
pub(crate) fn has_parts(head: &[u8]) -> bool {
    matches!(kind::detect(head), Kind::Zip | Kind::CompoundFile)
}

/// Opens a file whose bytes are in memory.
pub(crate) fn whole(name: &str, raw: Vec<u8>, wanted: &OpenSettings, books: &Workbooks) -> Result<Text, Error> {
    let most = wanted.max_text_bytes();
    let length = raw.len() as u64;
    if kind::detect(&raw) == Kind::Text {
        reject_part_options(name, wanted)?;
        if length > most {
            return Err(too_large(name, most));
        }
        let (encoding, head) = (encoding_of(name, &raw, wanted)?, &raw[..raw.len().min(HEAD)]);
        if encoding.is_utf8() && json_lines::keys(head, false).is_none() && !json_lines::is_array(head) {
            return Ok(Text { content: raw, read_as: None });
        }
    }
    let mut opened = from_seekable(name, Box::new(Cursor::new(raw)), length, &wanted.limited(), books)?;
    let mut content = Vec::new();
    opened.text.read_to_end(&mut content).map_err(|error| explain(name, error))?;
    Ok(Text { content, read_as: opened.read_as })
}

/// Reads the whole text of an opened file, up to the in-memory limit.
pub fn read_whole(name: &str, text: impl Read, wanted: &OpenSettings) -> Result<Vec<u8>, Error> {
    let mut content = Vec::new();
    let mut text = Bounded::new(text, wanted.max_text_bytes());
    text.read_to_end(&mut content).map_err(|error| explain(name, error))?;
    Ok(content)
}

impl InputPath {
    /// Opens a file for reading as a stream.
    pub fn stream(&self, name: &str, wanted: &OpenSettings) -> Result<Opened, Error> {
        self.stream_into(None, name, wanted)
    }

    /// Like [`stream`](Self::stream), for a caller that reads to the end, so that the file can be copied meanwhile.
    pub fn stream_to_count(&self, name: &str, wanted: &OpenSettings) -> Result<Opened, Error> {
        self.stream_into(self.begin_copy(), name, wanted)
    }

    fn stream_into(&self, copy: Option<Arc<EarlyCopy>>, name: &str, wanted: &OpenSettings) -> Result<Opened, Error> {
        let is_short =
            copy.is_none() && self.is_shared() && self.length().is_some_and(|length| length <= MAX_SHARED_BYTES);
        match is_short.then(|| self.short_text(name, wanted)).transpose()?.flatten() {
            Some((text, read_as, digest)) => {
                Ok(Opened { text: Box::new(Cursor::new(text)), read_as, stamp: Stamp::from_digest(digest) })
            }
            None => self.open_stream(copy, name, wanted),
        }
    }

    /// Returns the whole text, unless it is long or damaged. A streaming reader then reports the damage at its
    /// location.
    fn short_text(&self, name: &str, wanted: &OpenSettings) -> Result<Option<ShortText>, Error> {
        self.read_once(wanted, || {
            let (opened, mut text) = (self.open_stream(None, name, wanted)?, Vec::new());
            let is_whole = opened
                .text
                .take(MAX_SHARED_BYTES)
                .read_to_end(&mut text)
                .is_ok_and(|length| (length as u64) < MAX_SHARED_BYTES);
            let bytes = text.len();
            let digest = if is_whole { opened.stamp.take() } else { None };
            Ok((digest.map(|digest| (text.into(), opened.read_as, digest)), bytes))
        })
    }

    /// Returns the names of a workbook's visible sheets. The list is empty for other files and on errors.
    pub fn sheet_names(&self, wanted: &OpenSettings) -> Vec<String> {
        let names = || {
            let (length, mut raw) = (self.length()?, self.open().ok()?);
            let kind = detect_kind("", &mut raw).ok()?;
            raw.rewind().ok()?;
            let format = match kind {
                Kind::Zip => archive::read_directory("", &mut raw).ok()?.workbook?,
                Kind::CompoundFile => workbook::Format::Xls,
                _ => return None,
            };
            workbook::sheet_names(raw, length, format, wanted, self.workbooks())
        };
        self.read_once(wanted, || Ok::<_, Error>((names().unwrap_or_default(), 0))).unwrap_or_default()
    }

    fn open_stream(&self, copy: Option<Arc<EarlyCopy>>, name: &str, wanted: &OpenSettings) -> Result<Opened, Error> {
        if let Some(opened) = copy.is_none().then(|| self.reopen_workbook(name, wanted)).flatten() {
            return opened;
        }
        let mut file = self.open().map_err(|error| explain(name, error))?;
        if let Some(copy) = copy {
            file = Box::new(Copying::new(file, copy));
        }
        match self.metadata().map_err(|error| explain(name, error))? {
            (Entry::Folder, _) => Err(Error::new(ErrorKind::NotAFile, name, msg!("not-a-file"))),
            (Entry::File, length) => from_seekable(name, file, length, wanted, self.workbooks()),
            _ => from_stream(name, file, wanted),
        }
    }

    /// Opens a sheet, if this is the workbook that was opened last.
    pub(crate) fn reopen_workbook(&self, name: &str, wanted: &OpenSettings) -> Option<Result<Opened, Error>> {
        workbook::open_again_at(name, self, wanted)
    }
}

/// Opens a non-seekable source, such as standard input. Archives and workbooks are loaded into memory.
pub fn from_stream(name: &str, mut raw: Box<dyn Read + Send>, wanted: &OpenSettings) -> Result<Opened, Error> {
    let head = read_head(name, &mut raw, kind::SIGNATURE_BYTES)?;
    match kind::detect(&head) {
        Kind::Zip | Kind::CompoundFile => {
            let most = wanted.max_text_bytes();
            let mut content = head;
            Bounded::new(&mut raw, most).read_to_end(&mut content).map_err(|error| explain(name, error))?;
            let length = content.len() as u64;
            from_seekable(name, Box::new(Cursor::new(content)), length, wanted, &Workbooks::default())
        }
        // The length is unknown, so only the absolute limit applies.
        kind => open_text(name, kind, Digested::new(Cursor::new(head).chain(raw)), u64::MAX / MAX_RATIO, wanted),
    }
}

fn from_seekable(
    name: &str,
    mut raw: Box<dyn Seekable>,
    length: u64,
    wanted: &OpenSettings,
    books: &Workbooks,
) -> Result<Opened, Error> {
    let kind = detect_kind(name, &mut raw)?;
    if kind == Kind::Gzip {
        check_gzip_size(name, &mut raw, text_limit(length, wanted))?;
    }
    rewind(name, &mut raw)?;
    if matches!(kind, Kind::Zip | Kind::CompoundFile) {
        if let Some(opened) = workbook::open_again(name, &mut raw, length, wanted, books) {
            return opened;
        }
        rewind(name, &mut raw)?;
    }
    match kind {
        Kind::Zip => {
            let archive = archive::read_directory(name, &mut raw)?;
            if let Some(format) = archive.workbook {
                return workbook::open(name, raw, format, wanted, books);
            }
            archive.open(name, raw, text_limit(length, wanted), wanted)
        }
        Kind::CompoundFile => workbook::open(name, raw, workbook::Format::Xls, wanted, books),
        kind => open_text(name, kind, Digested::new(raw), length, wanted),
    }
}

/// Opens a plain or compressed text.
fn open_text(
    name: &str,
    kind: Kind,
    (raw, stamp): (Digested, Stamp),
    length: u64,
    wanted: &OpenSettings,
) -> Result<Opened, Error> {
    reject_part_options(name, wanted)?;
    let bound = text_limit(length, wanted);
    let (text, container): (Box<dyn Read + Send>, _) = match kind {
        Kind::Gzip => (Box::new(Bounded::new(Unpacking::new(Gzip::new(raw), "gzip"), bound)), "gzip"),
        Kind::Zstd => (Box::new(Bounded::new(Unpacking::new(Frames::new(raw, bound), "zstd"), bound)), "zstd"),
        Kind::Text => (Box::new(raw), ""),
        Kind::Unsupported(what, help) => return Err(unsupported(name, &what, help)),
        Kind::Zip | Kind::CompoundFile => return Err(Error::internal("an archive is no stream")),
    };
    let container = (!container.is_empty()).then(|| container.to_owned());
    let read_as = ReadAs { container, ..ReadAs::default() };
    decoded(name, text, read_as, stamp, wanted)
}

/// Decodes a decompressed stream to UTF-8.
fn decoded(
    name: &str,
    mut text: Box<dyn Read + Send>,
    mut read_as: ReadAs,
    stamp: Stamp,
    wanted: &OpenSettings,
) -> Result<Opened, Error> {
    let mut head = read_head(name, &mut text, HEAD)?;
    if read_as.container.is_some() && kind::detect(&head) != Kind::Text {
        return Err(Error::new(ErrorKind::NotText, name, msg!("compressed-not-text")).help(msg!("hint-unpack-file")));
    }
    let encoding = encoding_of(name, &head, wanted)?;
    if !encoding.is_utf8() {
        read_as.encoding = Some(encoding.name());
        text = encoding.decode(Cursor::new(head).chain(text));
        head = read_head(name, &mut text, HEAD)?;
    }
    let is_array = json_lines::is_array(&head);
    if is_array {
        let array = read_whole(name, Cursor::new(head).chain(text), wanted)?;
        (head, text) = (json_lines::array_to_lines(name, &array)?, Box::new(io::empty()));
    }
    let keys = json_lines::keys(&head, is_array);
    let mut text: Box<dyn Read + Send> = Box::new(Cursor::new(head).chain(text));
    if let Some(keys) = keys {
        read_as.container.get_or_insert_with(|| "jsonl".to_owned());
        let table = json_lines::JsonLinesReader::new(text, keys, wanted.delimiter);
        text = Box::new(Bounded::new(table, wanted.max_bytes.unwrap_or(u64::MAX / MAX_RATIO)));
    }
    Ok(Opened { text, read_as: (read_as != ReadAs::default()).then_some(read_as), stamp })
}

/// Returns the requested encoding, or else the detected one.
fn encoding_of(name: &str, head: &[u8], wanted: &OpenSettings) -> Result<Encoding, Error> {
    match wanted.encoding {
        // The option applies to all files of a count, some of which may be Unicode.
        Some(asked) if wanted.guesses => Ok(asked.check(name, head).unwrap_or_else(|_| Encoding::detect(head))),
        Some(asked) => asked.check(name, head),
        None if wanted.guesses => Ok(Encoding::detect(head)),
        None => Ok(unstated::encoding(head)),
    }
}

/// Rejects a `gzip` file whose text is too long, before its rows are parsed.
fn check_gzip_size(name: &str, mut raw: &mut dyn Seekable, most: u64) -> Result<(), Error> {
    let mut length = [0; 4];
    let read = raw.seek(io::SeekFrom::End(-4)).and_then(|_| raw.read_exact(&mut length));
    if read.is_err() || u64::from(u32::from_le_bytes(length)) <= most {
        return Ok(());
    }
    // If the file is truncated, its last bytes are not a length.
    rewind(name, &mut raw)?;
    let text = Gzip::new(&mut raw);
    let unpacked = io::copy(&mut text.take(most.saturating_add(1)), &mut io::sink());
    if unpacked.is_ok_and(|length| length > most) { Err(too_large(name, most)) } else { Ok(()) }
}

/// Returns the limit on the text of a file of this length.
fn text_limit(length: u64, wanted: &OpenSettings) -> u64 {
    wanted.max_bytes.unwrap_or_else(|| length.saturating_mul(MAX_RATIO).max(MAX_TEXT_BYTES))
}

/// Fails if a member or sheet is requested from a file that has none.
fn reject_part_options(name: &str, wanted: &OpenSettings) -> Result<(), Error> {
    let (message, help) = match (&wanted.member, &wanted.sheet) {
        (Some(member), _) => (msg!("file-not-archive", member), msg!("hint-remove-member")),
        (_, Some(sheet)) => (msg!("file-not-workbook", sheet), msg!("hint-remove-sheet")),
        _ => return Ok(()),
    };
    Err(Error::new(ErrorKind::Setting, name, message).help(help))
}

fn unsupported(name: &str, what: &Message, help: Message) -> Error {
    Error::new(ErrorKind::NotText, name, msg!("not-a-table", what)).help(help)
}

fn detect_kind(name: &str, source: &mut dyn Read) -> Result<Kind, Error> {
    Ok(kind::detect(&read_head(name, source, kind::SIGNATURE_BYTES)?))
}

fn rewind(name: &str, file: &mut dyn Seekable) -> Result<(), Error> {
    file.rewind().map_err(|error| explain(name, error))
}

/// Reads up to a given number of bytes from the start of a stream.
fn read_head(name: &str, source: &mut dyn Read, most: usize) -> Result<Vec<u8>, Error> {
    let mut head = Vec::new();
    source.take(most as u64).read_to_end(&mut head).map_err(|error| explain(name, error))?;
    Ok(head)
}
