//! File access, provided by the page's worker or by a test.

use std::io;
use std::sync::Arc;

use saylau_sources::input::ReadAt;

/// Reads the user's input files and receives output files.
pub trait Host: Send + Sync {
    /// Reads from the input numbered `file`, starting at `offset`. Returns the number of bytes read.
    fn read(&self, file: u32, offset: u64, buffer: &mut [u8]) -> io::Result<usize>;

    /// Appends bytes to the current output file.
    fn write(&self, bytes: &[u8]);

    /// Closes the current output file and names it.
    fn finish(&self, name: &str);
}

/// An input file of the host.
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

/// A writer for the host's current output file.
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
