//! Caches the most recent workbook. An undescribed file is opened several times and again for each sheet, and parsing
//! dominates the cost.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::{Arc, Mutex};

use calamine::Sheet;

use super::Format;
use super::text::SheetText;
use super::unseen::HiddenContent;
use crate::error::Error;
use crate::file_version::FileVersion;
use crate::input::InputPath;
use crate::lock;
use crate::opening::{Digest, OpenSettings};

/// The maximum size of a cached file, and of its cached text.
const MAX_CACHED_BYTES: usize = 64 << 20;

/// The workbook cache of one election.
#[derive(Default)]
pub(crate) struct Workbooks {
    last: Mutex<Option<Arc<Book>>>,
    unseen: Arc<HiddenBySheet>,
}

/// The hidden content of each sheet that has been read, by workbook digest and sheet name. It is stored here because
/// readers receive only the text.
type HiddenBySheet = Mutex<BTreeMap<(String, String), HiddenContent>>;

impl Workbooks {
    pub(super) fn unseen(&self, sha256: &str, sheet: &str) -> HiddenContent {
        let found = lock(&self.unseen);
        found.get(&(sha256.to_owned(), sheet.to_owned())).cloned().unwrap_or_default()
    }
}

/// A workbook and its extracted sheets.
pub(super) struct Book {
    pub content: Vec<u8>,
    pub digest: Digest,
    pub format: Format,
    /// The options used for extraction: the delimiter, the size limit, and whether hidden content is included.
    options: (u8, u64, bool),
    pub taken: Mutex<Taken>,
    unseen: Arc<HiddenBySheet>,
    /// The version of the input that last matched these bytes.
    version: Mutex<Option<FileVersion>>,
}

#[derive(Default)]
pub(super) struct Taken {
    /// Whether the workbook has been validated for calamine.
    pub is_checked: bool,
    /// Whether the unrequested sheets have been prefetched.
    pub is_read_ahead: bool,
    /// Empty until calamine has listed the sheets.
    pub sheets: Vec<Sheet>,
    /// The default sheet.
    pub chosen: Option<String>,
    pub texts: BTreeMap<String, Arc<[u8]>>,
    bytes: usize,
}

fn options(wanted: &OpenSettings) -> (u8, u64, bool) {
    (wanted.delimiter, wanted.max_text_bytes(), wanted.counts_unseen)
}

impl Book {
    /// Creates a workbook and caches it as the most recent.
    pub(super) fn new(
        content: Vec<u8>,
        digest: Digest,
        format: Format,
        wanted: &OpenSettings,
        books: &Workbooks,
    ) -> Arc<Self> {
        let unseen = Arc::clone(&books.unseen);
        let (taken, version) = Default::default();
        let book = Arc::new(Self { content, digest, format, options: options(wanted), taken, unseen, version });
        *lock(&books.last) = (book.content.len() <= MAX_CACHED_BYTES).then(|| Arc::clone(&book));
        book
    }

    /// Returns the cached workbook if a file of this length has the same bytes.
    pub(super) fn last(
        file: &mut dyn Read,
        length: u64,
        wanted: &OpenSettings,
        books: &Workbooks,
    ) -> Option<Arc<Self>> {
        Self::last_of_length(length, wanted, books).filter(|book| book.has_bytes_of(file))
    }

    /// Like [`last`](Self::last), but reads an unchanged input only once, however many of its sheets are opened.
    pub(super) fn last_at(path: &InputPath, wanted: &OpenSettings) -> Option<Arc<Self>> {
        let book = Self::last_of_length(path.length()?, wanted, path.workbooks())?;
        let (version, mut known) = (path.version(), lock(&book.version));
        if version.is_none() || version != *known {
            if !book.has_bytes_of(&mut path.open().ok()?) {
                return None;
            }
            *known = version;
        }
        drop(known);
        Some(book)
    }

    fn last_of_length(length: u64, wanted: &OpenSettings, books: &Workbooks) -> Option<Arc<Self>> {
        let last = lock(&books.last).clone();
        last.filter(|book| (book.options, book.digest.length) == (options(wanted), length))
    }

    fn has_bytes_of(&self, file: &mut dyn Read) -> bool {
        let mut room = vec![0; 1 << 16];
        self.content.chunks(room.len()).all(|part| {
            let room = &mut room[..part.len()];
            file.read_exact(room).is_ok() && room == part
        })
    }

    /// Returns the text of a sheet, and caches it if there is room.
    pub(super) fn finish(
        &self,
        taken: &mut Taken,
        name: &str,
        sheet: &str,
        mut text: SheetText,
    ) -> Result<Arc<[u8]>, Error> {
        let hidden = taken.sheets.iter().filter(|other| super::is_hidden(other) && other.name != sheet);
        text.unseen.sheets.extend(hidden.map(|other| other.name.clone()));
        let key = (self.digest.sha256.clone(), sheet.to_owned());
        lock(&self.unseen).insert(key, text.take_hidden());
        let text: Arc<[u8]> = text.finish(name)?.into_bytes().into();
        if taken.bytes + text.len() > MAX_CACHED_BYTES && text.len() <= MAX_CACHED_BYTES {
            (taken.texts, taken.bytes) = (BTreeMap::new(), 0);
        }
        if text.len() <= MAX_CACHED_BYTES {
            taken.bytes += text.len();
            taken.texts.insert(sheet.to_owned(), Arc::clone(&text));
        }
        Ok(text)
    }
}

impl Taken {
    /// Returns whether there is room to prefetch more sheets.
    pub(super) fn has_room(&self) -> bool {
        self.bytes < MAX_CACHED_BYTES / 2
    }
}
