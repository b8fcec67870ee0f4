//! Reads an input in fixed-size blocks.
//!
//! Several threads can read blocks of a file concurrently, each at its own offset. A stream is read sequentially. Row
//! boundaries are found afterwards, in order, by [`super::blocks`].

use std::fs::File;
use std::io::{self, ErrorKind, Read, Write};
use std::path::Path;
use std::sync::Arc;

use super::scanner::WORD;
use super::view::PAD;

/// The space reserved before a block, for the partial row carried over from the previous block and for wide loads that
/// end at the end of a cell.
pub(super) const HEADROOM: usize = 4080;

/// The source of an input's bytes.
pub(super) enum Source {
    /// A file that supports positioned reads.
    File(Arc<File>),
    /// A stream that is read sequentially.
    Stream(Stream),
}

/// A source that can be read only once.
pub(super) struct Stream {
    pub source: Box<dyn Read + Send>,
    /// A copy of the bytes read so far, if another pass may need them.
    pub spool: Option<File>,
}

/// A block as read from the source, before it is split at a row boundary.
pub(super) struct RawBlock {
    /// [`HEADROOM`] bytes of headroom, the bytes read, and [`PAD`] bytes of padding, of which the first [`WORD`] are
    /// zero.
    pub data: Vec<u8>,
    /// The number of bytes read. This is less than the block size only at the end of the input.
    pub read: usize,
    /// Whether the bytes contain a quote.
    pub quoted: bool,
}

impl Source {
    /// Opens `path`. Anything other than a regular file, such as a pipe, is read as a stream.
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        let file = File::open(path)?;
        let kind = file.metadata()?.file_type();
        if kind.is_dir() {
            return Err(io::Error::new(ErrorKind::IsADirectory, "it is a directory"));
        }
        if kind.is_file() {
            return Ok(Self::File(Arc::new(file)));
        }
        Ok(Self::Stream(Stream { source: Box::new(file), spool: None }))
    }
}

/// Reads the block with the zero-based `index` into `data`.
pub(super) fn fetch(file: &Arc<File>, index: usize, size: usize, data: Vec<u8>) -> io::Result<RawBlock> {
    let offset = index as u64 * size as u64;
    fill(&mut PositionedReader { file, offset }, size, data)
}

impl Stream {
    /// Reads the next block into `data` and appends it to the spool file, if any.
    pub(super) fn fetch(&mut self, size: usize, data: Vec<u8>) -> Result<RawBlock, StreamError> {
        let fetched = fill(&mut self.source, size, data).map_err(StreamError::Source)?;
        if let Some(spool) = &mut self.spool {
            spool.write_all(&fetched.data[HEADROOM..HEADROOM + fetched.read]).map_err(StreamError::Spool)?;
        }
        Ok(fetched)
    }
}

/// An error from reading a stream or writing its spool file.
pub(super) enum StreamError {
    Source(io::Error),
    Spool(io::Error),
}

/// Reads until the block is full or the input ends.
fn fill(source: &mut dyn Read, size: usize, mut data: Vec<u8>) -> io::Result<RawBlock> {
    if data.len() < HEADROOM + size + PAD {
        data.resize(HEADROOM + size + PAD, 0);
    }
    let mut read = 0;
    while read < size {
        match source.read(&mut data[HEADROOM + read..HEADROOM + size]) {
            Ok(0) => break,
            Ok(len) => read += len,
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
    let end = HEADROOM + read;
    data[end..end + WORD].fill(0);
    let quoted = memchr::memchr(b'"', &data[HEADROOM..end]).is_some();
    Ok(RawBlock { data, read, quoted })
}

/// A file reader that tracks its own offset, so that other readers of the file do not affect it.
struct PositionedReader<'f> {
    file: &'f File,
    offset: u64,
}

impl Read for PositionedReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        #[cfg(unix)]
        let read = std::os::unix::fs::FileExt::read_at(self.file, buffer, self.offset)?;
        #[cfg(windows)]
        let read = std::os::windows::fs::FileExt::seek_read(self.file, buffer, self.offset)?;
        // Other targets have no threads, so the file cursor cannot move between these two calls.
        #[cfg(not(any(unix, windows)))]
        let read =
            io::Seek::seek(&mut self.file, io::SeekFrom::Start(self.offset)).and_then(|_| self.file.read(buffer))?;
        self.offset += read as u64;
        Ok(read)
    }
}
