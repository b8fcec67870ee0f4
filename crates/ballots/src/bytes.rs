//! Where the bytes of an input come from, in blocks of one size.
//!
//! The blocks of a file can be read by several threads at once, each at its place; those of a stream come one after the other.
//! Which rows a block holds is found afterwards, in order, by [`super::blocks`].

use std::fs::File;
use std::io::{self, ErrorKind, Read, Write};
use std::path::Path;
use std::sync::Arc;

use super::scanner::WORD;
use super::view::PAD;

/// Bytes before those of a block: for the end of the row that the block before left, and for loads that end at a cell's end.
pub(super) const ROOM: usize = 4080;

/// Where the bytes of an input come from.
pub(super) enum Bytes {
    /// A file that is read at any place.
    File(Arc<File>),
    /// Something that is read from start to end.
    Stream(Stream),
}

/// Something that can be read once.
pub(super) struct Stream {
    pub source: Box<dyn Read + Send>,
    /// A copy of what was read, where it will be needed again.
    pub spool: Option<File>,
}

/// The bytes of one block as they were read.
pub(super) struct Fetched {
    /// [`ROOM`] bytes, those that were read, and [`PAD`] more, the first [`WORD`] of them zero.
    pub data: Vec<u8>,
    /// How many were read: fewer than a block has at the end of the input only.
    pub read: usize,
    /// Whether there is a quote among them.
    pub quoted: bool,
}

impl Bytes {
    /// Those of a file. What is no regular file, such as a pipe, is read as a stream.
    pub(super) fn of_file(path: &Path) -> io::Result<Self> {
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

/// Reads block `number`, 0 for the first, into `data`.
pub(super) fn fetch(file: &Arc<File>, number: usize, size: usize, data: Vec<u8>) -> io::Result<Fetched> {
    let place = number as u64 * size as u64;
    fill(&mut At { file, place }, size, data)
}

impl Stream {
    /// Reads the next block into `data`. The error is of the source, or of the copy.
    pub(super) fn fetch(&mut self, size: usize, data: Vec<u8>) -> Result<Fetched, StreamError> {
        let fetched = fill(&mut self.source, size, data).map_err(StreamError::Source)?;
        if let Some(spool) = &mut self.spool {
            spool.write_all(&fetched.data[ROOM..ROOM + fetched.read]).map_err(StreamError::Spool)?;
        }
        Ok(fetched)
    }
}

/// What failed when a stream was read.
pub(super) enum StreamError {
    Source(io::Error),
    Spool(io::Error),
}

/// Reads until the block is full or the input ends.
fn fill(source: &mut dyn Read, size: usize, mut data: Vec<u8>) -> io::Result<Fetched> {
    if data.len() < ROOM + size + PAD {
        data.resize(ROOM + size + PAD, 0);
    }
    let mut read = 0;
    while read < size {
        match source.read(&mut data[ROOM + read..ROOM + size]) {
            Ok(0) => break,
            Ok(more) => read += more,
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
    let end = ROOM + read;
    data[end..end + WORD].fill(0);
    let quoted = memchr::memchr(b'"', &data[ROOM..end]).is_some();
    Ok(Fetched { data, read, quoted })
}

/// A file from some place on, which no other reader of it moves.
struct At<'f> {
    file: &'f File,
    place: u64,
}

impl Read for At<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        #[cfg(unix)]
        let read = std::os::unix::fs::FileExt::read_at(self.file, buffer, self.place)?;
        #[cfg(windows)]
        let read = std::os::windows::fs::FileExt::seek_read(self.file, buffer, self.place)?;
        // What is neither has no threads, so nobody moves the file between these two calls.
        #[cfg(not(any(unix, windows)))]
        let read =
            io::Seek::seek(&mut self.file, io::SeekFrom::Start(self.place)).and_then(|_| self.file.read(buffer))?;
        self.place += read as u64;
        Ok(read)
    }
}
