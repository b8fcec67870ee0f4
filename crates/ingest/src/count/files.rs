//! Makes each pass over an election's files once, and remembers it for the importer, the questions and every count.

use std::collections::BTreeMap;
use std::io::Read;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use saylau_sources::coded::{CodedFile, CodedRows};
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder};
use saylau_sources::input::InputPath;
use saylau_sources::opening::{OpenSettings, Opened, explain};
use saylau_sources::sheet::BYTE_ORDER_MARK;

use super::grouped::{BallotFile, Grouped};
use super::inputs::InputFile;
use super::options::Options;
use super::readers::source_rows::Counted;

/// Files up to this many bytes are read whole, and their text is remembered.
pub(crate) const SMALL_FILE_BYTES: u64 = 2 << 20;

/// A table with more rows is not remembered once it has been counted.
const MAX_KEPT_ROWS: usize = 4 << 20;

/// Whether the SHA-256 digests of the files are needed. Computing them is a quarter of the work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Digests {
    /// The digests are part of the output.
    Compute,
    /// The digests may be left empty, unless they are needed to detect duplicate files.
    Skip,
}

/// A file, or one sheet or member of it.
type FileKey = (PathBuf, Option<String>, Option<String>);

fn key(path: &InputPath, opening: &OpenSettings) -> FileKey {
    (path.to_path_buf(), opening.sheet.clone(), opening.member.clone())
}

pub(super) fn lock<T>(known: &Mutex<T>) -> MutexGuard<'_, T> {
    known.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A pass that grouped a file, and the index of the file in it.
pub(crate) type GroupedInput = (Arc<Grouped>, usize);

/// The passes that have been made over the files of one election. The files must not change while it is in use.
pub struct Files {
    pub(crate) digests: Digests,
    texts: Mutex<BTreeMap<(PathBuf, OpenSettings), Bytes>>,
    tables: Mutex<BTreeMap<(FileKey, u8), Arc<CodedFile>>>,
    groups: Mutex<BTreeMap<FileKey, GroupedInput>>,
    /// The last count of ballots, and the settings that it depends on.
    ballots: Mutex<Option<(String, Counted)>>,
}

impl Files {
    /// Creates an instance that has read nothing.
    pub fn new(digests: Digests) -> Self {
        let (texts, tables, groups, ballots) = Default::default();
        Self { digests, texts, tables, groups, ballots }
    }

    /// Returns whether to compute the digests of this many files. Those of several always are, to detect duplicates.
    pub(crate) fn digests_for(&self, files: usize) -> Digests {
        if files > 1 { Digests::Compute } else { self.digests }
    }

    /// Returns the whole text of a file.
    pub(crate) fn text(&self, folder: &Folder, InputFile { path, opening }: &InputFile) -> Result<Bytes, Error> {
        let key = (folder.input(path)?.to_path_buf(), opening.clone());
        if let Some(known) = lock(&self.texts).get(&key) {
            return Ok(Bytes { path: path.clone(), ..known.clone() });
        }
        let bytes = folder.read_text(path, opening)?;
        if bytes.content.len() as u64 <= SMALL_FILE_BYTES {
            lock(&self.texts).insert(key, bytes.clone());
        }
        Ok(bytes)
    }

    /// Returns the rows of a table if they have been read.
    pub(crate) fn known_table(&self, path: &InputPath, opening: &OpenSettings) -> Option<Arc<CodedFile>> {
        lock(&self.tables).get(&(key(path, opening), opening.delimiter)).cloned()
    }

    /// Forgets the largest tables, to leave their memory to the stations. A further count reads them again.
    pub(crate) fn forget_large_tables(&self) {
        lock(&self.tables).retain(|_, table| table.rows.len() <= MAX_KEPT_ROWS);
    }

    /// Reads the first `width` columns of a table.
    pub(crate) fn table(
        &self,
        name: &str,
        path: &InputPath,
        opening: &OpenSettings,
        width: usize,
        digests: Digests,
    ) -> Result<Arc<CodedFile>, Error> {
        let Opened { text, read_as, stamp } = open_text(name, path, opening)?;
        if digests == Digests::Skip {
            stamp.skip_digest();
        }
        let rows = CodedRows::read(text, opening.delimiter, width).map_err(|error| explain(name, error))?;
        let digest = stamp.take().ok_or_else(|| Error::internal("a table was not read to its end"))?;
        let table = Arc::new(CodedFile { read_as, digest, rows });
        lock(&self.tables).insert((key(path, opening), opening.delimiter), Arc::clone(&table));
        Ok(table)
    }

    /// Groups the equal rows of files of ballots in one pass.
    pub(crate) fn group(
        &self,
        files: Vec<BallotFile>,
        options: &Options,
        digests: Digests,
    ) -> Result<Arc<Grouped>, Error> {
        let grouped = Arc::new(Grouped::from_files(files, options, digests)?);
        let inputs = grouped.files.iter().enumerate();
        lock(&self.groups)
            .extend(inputs.map(|(input, file)| (key(&file.path, &file.opening), (Arc::clone(&grouped), input))));
        Ok(grouped)
    }

    /// Returns the last pass that grouped a file.
    pub(crate) fn known_groups(&self, path: &InputPath, opening: &OpenSettings) -> Option<GroupedInput> {
        lock(&self.groups).get(&key(path, opening)).cloned()
    }

    /// Returns the counted ballots. Calls `count` unless the last count had the same `settings`.
    pub(crate) fn ballots(
        &self,
        settings: String,
        count: impl FnOnce() -> Result<Counted, Error>,
    ) -> Result<Counted, Error> {
        let known = lock(&self.ballots).take().filter(|(known, _)| *known == settings);
        let counted = known.map_or_else(count, |(_, counted)| Ok(counted))?;
        // The numbers of single ballots take too much memory to keep twice.
        if counted.iter().all(|(.., reading)| reading.numbered.len() as u64 <= SMALL_FILE_BYTES / 16) {
            *lock(&self.ballots) = Some((
                settings,
                counted
                    .iter()
                    .map(|(source_file, file, reading)| (*source_file, file.clone(), reading.clone_ballots()))
                    .collect(),
            ));
        }
        Ok(counted)
    }
}

/// Opens the whole text of a file that will be held in memory, without a byte order mark.
pub(crate) fn open_text(name: &str, path: &InputPath, opening: &OpenSettings) -> Result<Opened, Error> {
    let Opened { mut text, read_as, stamp } = path.stream_to_hold(name, opening)?;
    let mut start = Vec::new();
    (&mut text).take(BYTE_ORDER_MARK.len() as u64).read_to_end(&mut start).map_err(|error| explain(name, error))?;
    if start == BYTE_ORDER_MARK {
        start.clear();
    }
    Ok(Opened { text: Box::new(std::io::Cursor::new(start).chain(text)), read_as, stamp })
}

/// Returns `true` if the files can be counted pass by pass, because no two passes have a ballot number or voter in
/// common.
pub(crate) fn are_independent(inputs: &[GroupedInput]) -> bool {
    let passes: BTreeMap<_, _> = inputs.iter().map(|(pass, _)| (Arc::as_ptr(pass), &pass.groups)).collect();
    passes.iter().all(|(one, groups)| passes.range(..*one).all(|(_, other)| !groups.may_share_numbers(other)))
}
