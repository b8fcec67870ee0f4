//! The last workbook. A file that nobody described is opened several times, and then once for each sheet; taking it apart is most of the work.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::{Arc, Mutex, PoisonError};

use calamine::Sheet;

use super::Format;
use super::text::SheetText;
use super::unseen::Unseen;
use crate::error::Error;
use crate::file_version::FileVersion;
use crate::input::InputPath;
use crate::opening::{Digest, MOST_TEXT, Wanted};

/// No longer file is kept, and no more of its text.
const KEPT: usize = 64 << 20;

/// What is known of the workbooks of one election.
#[derive(Default)]
pub(crate) struct Workbooks {
    last: Mutex<Option<Arc<Book>>>,
    unseen: Arc<UnseenSheets>,
}

/// What was found in each sheet that has been read, by the digest of its workbook and its name. Whoever reads a text gets nothing but the text.
type UnseenSheets = Mutex<BTreeMap<(String, String), Unseen>>;

impl Workbooks {
    pub(super) fn unseen(&self, sha256: &str, sheet: &str) -> Unseen {
        let found = self.unseen.lock().unwrap_or_else(PoisonError::into_inner);
        found.get(&(sha256.to_owned(), sheet.to_owned())).cloned().unwrap_or_default()
    }
}

/// A workbook, and what has been taken out of it.
pub(super) struct Book {
    pub content: Vec<u8>,
    pub digest: Digest,
    pub format: Format,
    /// The delimiter of its texts, how long they may be, and whether they have what is not shown.
    how: (u8, u64, bool),
    pub taken: Mutex<Taken>,
    unseen: Arc<UnseenSheets>,
    /// The input that was last found to have its bytes.
    version: Mutex<Option<FileVersion>>,
}

#[derive(Default)]
pub(super) struct Taken {
    /// Whether the library may be trusted with it.
    pub is_checked: bool,
    /// Whether the sheets that nobody has asked for yet have been read.
    pub is_read_ahead: bool,
    /// None before the library has listed them.
    pub sheets: Vec<Sheet>,
    /// The one that is meant where none is named.
    pub chosen: Option<String>,
    pub texts: BTreeMap<String, Arc<[u8]>>,
    bytes: usize,
}

fn how(wanted: &Wanted) -> (u8, u64, bool) {
    (wanted.delimiter, wanted.max_bytes.unwrap_or(MOST_TEXT), wanted.counts_unseen)
}

impl Book {
    /// Another workbook, which is the last one from now on.
    pub(super) fn new(
        content: Vec<u8>,
        digest: Digest,
        format: Format,
        wanted: &Wanted,
        books: &Workbooks,
    ) -> Arc<Self> {
        let unseen = Arc::clone(&books.unseen);
        let (taken, version) = Default::default();
        let book = Arc::new(Self { content, digest, format, how: how(wanted), taken, unseen, version });
        *books.last.lock().unwrap_or_else(PoisonError::into_inner) =
            (book.content.len() <= KEPT).then(|| Arc::clone(&book));
        book
    }

    /// The last one, if a file of this length has its bytes.
    pub(super) fn last(file: &mut dyn Read, length: u64, wanted: &Wanted, books: &Workbooks) -> Option<Arc<Self>> {
        Self::last_of_length(length, wanted, books).filter(|book| book.has_bytes_of(file))
    }

    /// Like [`last`](Self::last), but reads an unchanged input only once, however many of its sheets are opened.
    pub(super) fn last_at(path: &InputPath, wanted: &Wanted) -> Option<Arc<Self>> {
        let book = Self::last_of_length(path.length()?, wanted, path.workbooks())?;
        let (version, mut known) = (path.version(), book.version.lock().unwrap_or_else(PoisonError::into_inner));
        if version.is_none() || version != *known {
            if !book.has_bytes_of(&mut path.open().ok()?) {
                return None;
            }
            *known = version;
        }
        drop(known);
        Some(book)
    }

    fn last_of_length(length: u64, wanted: &Wanted, books: &Workbooks) -> Option<Arc<Self>> {
        let last = books.last.lock().unwrap_or_else(PoisonError::into_inner).clone();
        last.filter(|book| (book.how, book.digest.length) == (how(wanted), length))
    }

    fn has_bytes_of(&self, file: &mut dyn Read) -> bool {
        let mut room = vec![0; 1 << 16];
        self.content.chunks(room.len()).all(|part| {
            let room = &mut room[..part.len()];
            file.read_exact(room).is_ok() && room == part
        })
    }

    /// The text of a sheet. It is kept where there is room.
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
        self.unseen.lock().unwrap_or_else(PoisonError::into_inner).insert(key, text.take_unseen());
        let text: Arc<[u8]> = text.finish(name)?.into_bytes().into();
        if taken.bytes + text.len() > KEPT && text.len() <= KEPT {
            (taken.texts, taken.bytes) = (BTreeMap::new(), 0);
        }
        if text.len() <= KEPT {
            taken.bytes += text.len();
            taken.texts.insert(sheet.to_owned(), Arc::clone(&text));
        }
        Ok(text)
    }
}

impl Taken {
    /// Whether further sheets are worth reading before anybody asks for them.
    pub(super) fn has_room(&self) -> bool {
        self.bytes < KEPT / 2
    }
}
