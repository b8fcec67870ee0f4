//! Reads an input in fixed-size blocks.
//!
//! Several threads can read blocks of a file concurrently, each at its own offset. A stream is read sequentially. Row
//! boundaries are found afterwards, in order, by [`super::blocks`].

use std::fs::File;
use std::io::{self, ErrorKind, Read};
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
    Stream(Box<dyn Read + Send>),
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
        Ok(Self::Stream(Box::new(file)))
    }

    /// Reads the block with the zero-based `index` into `data`. The blocks of a stream must be read in order.
    pub(super) fn fetch(&mut self, index: usize, size: usize, data: Vec<u8>) -> io::Result<RawBlock> {
        match self {
            Self::File(file) => fill(&mut PositionedReader { file, offset: index as u64 * size as u64 }, size, data),
            Self::Stream(stream) => fill(stream, size, data),
        }
    }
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
