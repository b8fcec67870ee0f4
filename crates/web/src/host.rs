//! Whoever has the files: the worker of the page, or a test.

use std::io;
use std::sync::Arc;

use saylau_sources::input::ReadAt;

/// Reads the files that a person gave, and takes those that are made.
pub trait Host: Send + Sync {
    /// Reads the file of this number from `offset` on, and says how many bytes that were.
    fn read(&self, file: u32, offset: u64, buffer: &mut [u8]) -> io::Result<usize>;

    /// Adds bytes to the file that is being made.
    fn write(&self, bytes: &[u8]);

    /// Ends that file, and gives it its name.
    fn finish(&self, name: &str);
}

/// A file of the host.
pub(crate) struct Source {
    pub host: Arc<dyn Host>,
    pub number: u32,
    pub length: u64,
}

impl ReadAt for Source {
    fn length(&self) -> u64 {
        self.length
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        self.host.read(self.number, offset, buffer)
    }
}

/// The file that is being made.
pub(crate) struct Sink<'h>(pub &'h dyn Host);

impl io::Write for Sink<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
