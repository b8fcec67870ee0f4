//! Copies of long inputs for the election's folder, written from the very blocks that are counted.
//!
//! A copy has no name until the folder is made, so the system takes it away however the run ends. Only Linux has such
//! files. Whatever goes wrong here is no error: the file is then copied after the count, like a short one.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::input::Seekable;

/// A shorter file is copied in no time.
const SHORTEST: u64 = 2 << 20;
/// Each copy keeps a file open, and a process may have only a few hundred.
const MOST_COPIES: usize = 64;
/// The disk is set to work whenever so many more bytes are written.
const WRITEBACK_BYTES: u64 = 8 << 20;

/// The copies of one election, by the paths of their originals.
pub(crate) struct EarlyCopies {
    folder: PathBuf,
    all: Mutex<BTreeMap<PathBuf, Arc<EarlyCopy>>>,
}

impl EarlyCopies {
    /// Copies on the disk of this folder.
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self { folder, all: Mutex::default() }
    }

    fn all(&self) -> MutexGuard<'_, BTreeMap<PathBuf, Arc<EarlyCopy>>> {
        self.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Begins a copy, unless another reader has made one or is making it.
    pub(crate) fn begin(&self, original: &Path, length: u64) -> Option<Arc<EarlyCopy>> {
        let mut all = self.all();
        let is_made = all.get(original).is_some_and(|copy| Arc::strong_count(copy) > 1 || copy.is_whole());
        if length < SHORTEST || all.len() >= MOST_COPIES || is_made {
            return None;
        }
        let file = system::create(&self.folder, original).ok()?;
        let copy = Arc::new(EarlyCopy { file, length, written: AtomicU64::new(0) });
        all.insert(original.to_owned(), Arc::clone(&copy));
        Some(copy)
    }

    /// Hands over the copies that are whole, and frees the room of the others.
    pub(crate) fn take(&self) -> BTreeMap<PathBuf, Arc<EarlyCopy>> {
        let mut all = std::mem::take(&mut *self.all());
        all.retain(|_, copy| copy.is_whole());
        all
    }
}

/// A copy without a name.
pub struct EarlyCopy {
    file: File,
    length: u64,
    written: AtomicU64,
}

impl EarlyCopy {
    /// Writes the bytes that were read at `offset`. Blocks may come in any order and from any thread, each of them once.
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

    /// Gives the copy a name and flushes it to the disk. `false` if it cannot have that name, as on another disk.
    pub fn keep_as(&self, path: &Path) -> io::Result<bool> {
        if system::link(&self.file, path).is_err() {
            return Ok(false);
        }
        self.file.sync_all().map(|()| true)
    }
}

/// A file whose bytes go into its copy when they are first read in their order.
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

/// The permissions of a copy. Nobody can read it who cannot read the original, which may say who voted how, and its owner can always correct it.
#[cfg(unix)]
pub fn mode(original: &std::fs::Metadata) -> u32 {
    std::os::unix::fs::MetadataExt::mode(original) & 0o666 | 0o600
}

/// A new file takes the permissions of its folder.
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
        // A disk that clones files makes the ordinary copy without time or room.
        if ioctl_ficlone(&file, &original).is_ok() { Err(io::ErrorKind::Unsupported.into()) } else { Ok(file.into()) }
    }

    pub(super) fn write(file: &File, offset: u64, bytes: &[u8]) -> io::Result<()> {
        file.write_all_at(bytes, offset)
    }

    /// This also frees the pages that are on the disk by now, so that the copy does not push its original out of memory.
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
