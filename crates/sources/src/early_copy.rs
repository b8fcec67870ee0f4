//! Copies large inputs into the election folder from the same blocks that are being counted.
//!
//! A copy is an unnamed file until the folder is created, so the OS removes it however the run ends. Only Linux
//! supports this. Failures are not errors: the file is then copied after the count, like a small one.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use crate::input::Seekable;
use crate::lock;

/// Smaller files are quick to copy afterwards.
const MIN_BYTES: u64 = 2 << 20;
/// Each copy holds a file descriptor, and a process may be limited to a few hundred.
const MAX_COPIES: usize = 64;
/// Writeback is started after this many new bytes.
const WRITEBACK_BYTES: u64 = 8 << 20;

/// The copies of one election, by the paths of their originals.
pub(crate) struct EarlyCopies {
    folder: PathBuf,
    all: Mutex<BTreeMap<PathBuf, Arc<EarlyCopy>>>,
}

impl EarlyCopies {
    /// Creates a set of copies on the file system of this folder.
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self { folder, all: Mutex::default() }
    }

    /// Starts a copy, unless another reader has already started one.
    pub(crate) fn begin(&self, original: &Path, length: u64) -> Option<Arc<EarlyCopy>> {
        let mut all = lock(&self.all);
        let is_made = all.get(original).is_some_and(|copy| Arc::strong_count(copy) > 1 || copy.is_whole());
        if length < MIN_BYTES || all.len() >= MAX_COPIES || is_made {
            return None;
        }
        let file = system::create(&self.folder, original).ok()?;
        let copy = Arc::new(EarlyCopy { file, length, written: AtomicU64::new(0) });
        all.insert(original.to_owned(), Arc::clone(&copy));
        Some(copy)
    }

    /// Returns the complete copies and discards the others.
    pub(crate) fn take(&self) -> BTreeMap<PathBuf, Arc<EarlyCopy>> {
        let mut all = std::mem::take(&mut *lock(&self.all));
        all.retain(|_, copy| copy.is_whole());
        all
    }
}

/// An unnamed copy of a file.
pub struct EarlyCopy {
    file: File,
    length: u64,
    written: AtomicU64,
}

impl EarlyCopy {
    /// Writes the bytes that were read at `offset`. Blocks may arrive in any order and from any thread, but each only
    /// once.
    pub fn write(&self, offset: u64, bytes: &[u8]) {
        if system::write(&self.file, offset, bytes).is_ok() {
            let length = bytes.len() as u64;
            if self.written.fetch_add(length, Ordering::Relaxed) % WRITEBACK_BYTES + length >= WRITEBACK_BYTES {
                system::start_writeback(&self.file);
            }
        }
    }

    fn is_whole(&self) -> bool {
        self.written.load(Ordering::Relaxed) == self.length
            && self.file.metadata().is_ok_and(|own| own.len() == self.length)
    }

    /// Names the copy and flushes it to disk. Returns `false` if it cannot be linked there, for example on another file
    /// system.
    pub fn keep_as(&self, path: &Path) -> io::Result<bool> {
        if system::link(&self.file, path).is_err() {
            return Ok(false);
        }
        self.file.sync_all().map(|()| true)
    }
}

/// A reader that writes bytes to a copy the first time that they are read in sequence.
pub(crate) struct Copying {
    source: Box<dyn Seekable>,
    copy: Arc<EarlyCopy>,
    position: u64,
    copied: u64,
}

impl Copying {
    pub(crate) fn new(source: Box<dyn Seekable>, copy: Arc<EarlyCopy>) -> Self {
        Self { source, copy, position: 0, copied: 0 }
    }
}

impl Read for Copying {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.source.read(buffer)?;
        let known = self.copied.checked_sub(self.position).and_then(|known| usize::try_from(known).ok());
        self.position += read as u64;
        if let Some(new) = known.and_then(|known| buffer.get(known..read)) {
            self.copy.write(self.copied, new);
            self.copied = self.position;
        }
        Ok(read)
    }
}

impl Seek for Copying {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.position = self.source.seek(to)?;
        Ok(self.position)
    }
}

/// Returns the permissions for a copy. It is no more readable than the original, which may reveal votes, and is always
/// writable by its owner.
#[cfg(unix)]
pub fn mode(original: &std::fs::Metadata) -> u32 {
    std::os::unix::fs::MetadataExt::mode(original) & 0o666 | 0o600
}

/// A new file inherits the permissions of its folder.
#[cfg(not(unix))]
pub fn mode(_: &std::fs::Metadata) -> u32 {
    0
}

#[cfg(target_os = "linux")]
mod system {
    use std::os::fd::AsRawFd;
    use std::os::unix::fs::FileExt;

    use rustix::fs::{Advice, AtFlags, CWD, Mode, OFlags, fadvise, ioctl_ficlone, linkat, open};

    use super::{File, Path, io, mode};

    pub(super) fn create(folder: &Path, original: &Path) -> io::Result<File> {
        let original = File::open(original)?;
        let mode = Mode::from_raw_mode(mode(&original.metadata()?));
        let file = open(folder, OFlags::TMPFILE | OFlags::WRONLY | OFlags::CLOEXEC, mode)?;
        // If the file system can clone files, an ordinary copy costs no time or space.
        if ioctl_ficlone(&file, &original).is_ok() { Err(io::ErrorKind::Unsupported.into()) } else { Ok(file.into()) }
    }

    pub(super) fn write(file: &File, offset: u64, bytes: &[u8]) -> io::Result<()> {
        file.write_all_at(bytes, offset)
    }

    /// Starts writeback, and evicts the pages already written so that the copy does not push the original out of the
    /// cache.
    pub(super) fn start_writeback(file: &File) {
        let _ = fadvise(file, 0, None, Advice::DontNeed);
    }

    pub(super) fn link(file: &File, path: &Path) -> io::Result<()> {
        Ok(linkat(CWD, format!("/proc/self/fd/{}", file.as_raw_fd()), CWD, path, AtFlags::SYMLINK_FOLLOW)?)
    }
}

#[cfg(not(target_os = "linux"))]
mod system {
    use super::{File, Path, io};

    pub(super) fn create(_: &Path, _: &Path) -> io::Result<File> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn write(_: &File, _: u64, _: &[u8]) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(super) fn start_writeback(_: &File) {}

    pub(super) fn link(_: &File, _: &Path) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }
}
