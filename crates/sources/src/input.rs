//! Uniform access to inputs on disk and in memory.
//!
//! An [`InputPath`] is a path and the [`Store`] that resolves it. Each election has its own store, so elections share
//! no state.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Seek, SeekFrom};
use std::ops::Deref;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use base16ct::lower::encode_string as hexadecimal;
use sha2::{Digest, Sha256};

use crate::early_copy::{EarlyCopies, EarlyCopy};
use crate::file_version::FileVersion;
use crate::opening::{OpenSettings, Workbooks};
use crate::shared::{Shared, Sharing};
use crate::stop::stoppable;

/// Bytes that several threads can read by range. They must not change until the election is written.
pub trait ReadAt: Send + Sync {
    /// Returns the length in bytes.
    fn length(&self) -> u64;

    /// Reads from `offset` into `buffer`, and returns the number of bytes read. Returns 0 only at the end.
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize>;
}

impl ReadAt for Vec<u8> {
    fn length(&self) -> u64 {
        self.len() as u64
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        usize::try_from(offset).ok().and_then(|offset| self.get(offset..)).unwrap_or_default().read(buffer)
    }
}

/// Resolves an election's paths: first among its in-memory files, then on disk if that is allowed.
#[derive(Clone)]
pub struct Store {
    held: Arc<BTreeMap<PathBuf, Arc<dyn ReadAt>>>,
    has_disk: bool,
    workbooks: Arc<Workbooks>,
    shared: Arc<Shared>,
    copies: Option<Arc<EarlyCopies>>,
}

impl Default for Store {
    /// Returns a store that uses only the disk.
    fn default() -> Self {
        Self::new([], true)
    }
}

impl Store {
    /// Creates a store with these in-memory files. A prefix of their paths is a folder.
    pub fn new(held: impl IntoIterator<Item = (PathBuf, Arc<dyn ReadAt>)>, has_disk: bool) -> Self {
        let held = held.into_iter().map(|(path, bytes)| (normalised(&path), bytes)).collect();
        Self { held: Arc::new(held), has_disk, workbooks: Arc::default(), shared: Arc::default(), copies: None }
    }

    /// Returns a store that copies large files to the file system of `folder` while they are counted.
    #[must_use]
    pub fn copying_to(self, folder: PathBuf) -> Self {
        Self { copies: Some(Arc::new(EarlyCopies::new(folder))), ..self }
    }

    /// Returns the complete copies, by the paths of their originals.
    pub fn take_copies(&self) -> BTreeMap<PathBuf, Arc<EarlyCopy>> {
        self.copies.as_deref().map_or_default(EarlyCopies::take)
    }

    /// Opens each short input only once, until the returned guard is dropped.
    pub fn share(&self) -> Sharing {
        self.shared.begin()
    }

    /// Returns a path in this store.
    pub fn at(&self, path: impl Into<PathBuf>) -> InputPath {
        InputPath { path: path.into(), store: self.clone() }
    }

    /// Returns several paths in this store.
    pub fn all(&self, paths: &[PathBuf]) -> Vec<InputPath> {
        paths.iter().map(|path| self.at(path)).collect()
    }

    /// Returns several paths in this store, each with its name in the election folder.
    pub fn named(&self, files: &[(PathBuf, String)]) -> Vec<(InputPath, String)> {
        files.iter().map(|(path, name)| (self.at(path), name.clone())).collect()
    }

    /// Returns this store with one more file.
    #[must_use]
    pub fn with(&self, path: &Path, bytes: Vec<u8>) -> Self {
        // The path may have had other content, so start with an empty cache.
        let mut store = Self { shared: Arc::default(), ..self.clone() };
        Arc::make_mut(&mut store.held).insert(normalised(path), Arc::new(bytes));
        store
    }

    /// Returns the in-memory files at or below a path.
    fn below<'s>(&'s self, path: &'s Path) -> impl Iterator<Item = (&'s PathBuf, &'s Arc<dyn ReadAt>)> {
        self.held.range(path.to_owned()..).take_while(move |(held, _)| held.starts_with(path))
    }
}

fn normalised(path: &Path) -> PathBuf {
    path.components().filter(|part| *part != Component::CurDir).collect()
}

/// A file or folder in a [`Store`]. Its methods replace those of [`Path`] that access the disk.
#[derive(Clone)]
pub struct InputPath {
    path: PathBuf,
    store: Store,
}

/// The type of a directory entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Entry {
    /// An ordinary file.
    File,
    /// A folder.
    Folder,
    /// A symbolic link in a listed folder.
    Link,
    /// Something that can be read only once, such as a pipe.
    Other,
}

impl From<fs::FileType> for Entry {
    fn from(kind: fs::FileType) -> Self {
        if kind.is_file() {
            Self::File
        } else if kind.is_dir() {
            Self::Folder
        } else if kind.is_symlink() {
            Self::Link
        } else {
            Self::Other
        }
    }
}

/// A readable and seekable source.
pub trait Seekable: Read + Seek + Send {}
impl<T: Read + Seek + Send> Seekable for T {}

impl InputPath {
    /// Creates a path on disk, in a new store.
    pub fn on_disk(path: &Path) -> Self {
        Store::default().at(path)
    }

    /// Returns the store that resolves this path.
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// Appends a component to the path.
    #[must_use]
    pub fn join(&self, name: impl AsRef<Path>) -> Self {
        self.store.at(self.path.join(name))
    }

    /// Returns whether this is a real path on disk.
    pub fn is_on_disk(&self) -> bool {
        let path = normalised(&self.path);
        self.store.has_disk && (path.as_os_str().is_empty() || self.store.below(&path).next().is_none())
    }

    /// Returns the entry's type and, for a file, its length.
    pub fn metadata(&self) -> io::Result<(Entry, u64)> {
        if self.is_on_disk() {
            return self.path.metadata().map(|metadata| (metadata.file_type().into(), metadata.len()));
        }
        let path = normalised(&self.path);
        let (first, bytes) = self.store.below(&path).next().ok_or(ErrorKind::NotFound)?;
        Ok(if *first == path { (Entry::File, bytes.length()) } else { (Entry::Folder, 0) })
    }

    /// Returns the length of a regular file.
    pub fn length(&self) -> Option<u64> {
        self.metadata().ok().filter(|(entry, _)| *entry == Entry::File).map(|(_, length)| length)
    }

    /// Returns a token that identifies the file's current contents, if available.
    pub(crate) fn version(&self) -> Option<FileVersion> {
        if self.is_on_disk() {
            return FileVersion::on_disk(&self.path);
        }
        self.store.held.get(&normalised(&self.path)).cloned().map(FileVersion::Held)
    }

    /// Returns whether the path exists.
    pub fn exists(&self) -> bool {
        self.metadata().is_ok()
    }

    /// Returns whether the path is a regular file.
    pub fn is_file(&self) -> bool {
        self.length().is_some()
    }

    /// Returns whether the path is a folder.
    pub fn is_dir(&self) -> bool {
        self.metadata().is_ok_and(|(entry, _)| entry == Entry::Folder)
    }

    /// Returns the canonical form of the path.
    pub fn canonicalize(&self) -> io::Result<Self> {
        if self.is_on_disk() {
            return self.path.canonicalize().map(|path| self.store.at(path));
        }
        self.metadata().map(|_| self.store.at(normalised(&self.path)))
    }

    /// Lists a folder's entries, sorted by name. Links are not followed.
    pub fn read_dir(&self) -> io::Result<Vec<(OsString, Entry)>> {
        let entries: BTreeMap<OsString, Entry> = if self.is_on_disk() {
            let entry = |entry: fs::DirEntry| Ok((entry.file_name(), entry.file_type()?.into()));
            fs::read_dir(&self.path)?.map(|found| found.and_then(entry)).collect::<io::Result<_>>()?
        } else {
            let path = normalised(&self.path);
            let entry = |(held, _): (&PathBuf, _)| {
                let mut parts = held.strip_prefix(&path).ok()?.iter();
                Some((parts.next()?.to_owned(), if parts.next().is_some() { Entry::Folder } else { Entry::File }))
            };
            self.store.below(&path).filter_map(entry).collect()
        };
        Ok(entries.into_iter().collect())
    }

    /// Opens a file for reading.
    pub fn open(&self) -> io::Result<Box<dyn Seekable>> {
        if self.is_on_disk() {
            return Ok(stoppable(File::open(&self.path)?));
        }
        let missing = || if self.is_dir() { ErrorKind::IsADirectory } else { ErrorKind::NotFound };
        let bytes = self.store.held.get(&normalised(&self.path)).ok_or_else(missing)?;
        Ok(stoppable(Reader { bytes: Arc::clone(bytes), offset: 0 }))
    }

    /// Reads a whole file.
    pub fn read(&self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.open()?.read_to_end(&mut bytes).map(|_| bytes)
    }

    /// Reads a whole file as UTF-8.
    pub fn read_to_string(&self) -> io::Result<String> {
        io::read_to_string(self.open()?)
    }

    /// Computes a file's SHA-256 digest without loading it into memory.
    pub fn sha256(&self) -> io::Result<String> {
        let (mut file, mut hasher) = (BufReader::with_capacity(1 << 18, self.open()?), Sha256::default());
        while let bytes @ [_, ..] = file.fill_buf()? {
            hasher.update(bytes);
            let length = bytes.len();
            file.consume(length);
        }
        Ok(hexadecimal(&hasher.finalize()))
    }

    /// Starts a copy for the reader of this file to fill, if one is needed.
    pub fn begin_copy(&self) -> Option<Arc<EarlyCopy>> {
        if self.is_on_disk() { self.store.copies.as_ref()?.begin(&self.path, self.length()?) } else { None }
    }

    /// Returns the result of `read` for this input and `wanted`. While the store is shared, `read` runs once per value
    /// type. `read` also returns its value's size in bytes. Errors are not cached.
    pub fn read_once<T: Clone + Send + Sync + 'static, E>(
        &self,
        wanted: &OpenSettings,
        read: impl FnOnce() -> Result<(T, usize), E>,
    ) -> Result<T, E> {
        self.store.shared.get_or_read(self.path.clone(), wanted, read)
    }

    pub(crate) fn is_shared(&self) -> bool {
        self.store.shared.has_room()
    }

    pub(crate) fn workbooks(&self) -> &Workbooks {
        &self.store.workbooks
    }
}

impl Deref for InputPath {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.path
    }
}

impl std::fmt::Debug for InputPath {
    fn fmt(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        self.path.fmt(formatter)
    }
}

impl PartialEq for InputPath {
    fn eq(&self, other: &Self) -> bool {
        self.path == other.path
    }
}

impl Eq for InputPath {}

impl PartialOrd for InputPath {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for InputPath {
    fn cmp(&self, other: &Self) -> Ordering {
        self.path.cmp(&other.path)
    }
}

/// A reader over an in-memory file.
struct Reader {
    bytes: Arc<dyn ReadAt>,
    offset: u64,
}

impl Read for Reader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let left = usize::try_from(self.bytes.length().saturating_sub(self.offset)).unwrap_or(usize::MAX);
        let wanted = left.min(buffer.len());
        if wanted == 0 {
            return Ok(0);
        }
        // An early end must be an error, or the last ballots would be lost.
        let read =
            Some(self.bytes.read_at(self.offset, &mut buffer[..wanted])?).filter(|read| (1..=wanted).contains(read));
        let read = read.ok_or(ErrorKind::UnexpectedEof)?;
        self.offset += read as u64;
        Ok(read)
    }
}

impl Seek for Reader {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let offset = match to {
            SeekFrom::Start(offset) => Some(offset),
            SeekFrom::End(by) => self.bytes.length().checked_add_signed(by),
            SeekFrom::Current(by) => self.offset.checked_add_signed(by),
        };
        self.offset = offset.ok_or(ErrorKind::InvalidInput)?;
        Ok(self.offset)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn store(names: &[&str]) -> Store {
        Store::new(names.iter().map(|name| (name.into(), Arc::new(name.as_bytes().to_vec()) as Arc<dyn ReadAt>)), false)
    }

    #[test]
    fn memory_files_form_folders_without_disk_access() {
        let store = store(&["a/b.csv", "a/c/d.csv", "a.csv"]);
        let listed = store.at("./a/").read_dir().unwrap();
        assert!(listed == [("b.csv".into(), Entry::File), ("c".into(), Entry::Folder)]);
        assert_eq!(store.at("a").join("c/d.csv").read().unwrap(), b"a/c/d.csv");
        assert_eq!((store.at("a").is_dir(), store.at("a.csv").length()), (true, Some(5)));
        assert!(Path::new("Cargo.toml").exists() && !store.at("Cargo.toml").exists());
    }

    #[test]
    fn truncated_source_is_error() {
        struct Short;
        impl ReadAt for Short {
            fn length(&self) -> u64 {
                10
            }
            fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
                b"abc".to_vec().read_at(offset, buffer)
            }
        }
        let store = Store::new([("a".into(), Arc::new(Short) as Arc<dyn ReadAt>)], false);
        assert_eq!(store.at("a").read().unwrap_err().kind(), ErrorKind::UnexpectedEof);
    }
}
