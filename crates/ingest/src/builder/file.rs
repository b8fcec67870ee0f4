//! The [`CsvFile`] input type.

use std::fmt;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_sources::input::{InputPath, ReadAt, Store};

/// A CSV file or a workbook, on disk or in memory. Any path can be converted into a `CsvFile`.
#[derive(Clone)]
pub struct CsvFile(pub(super) InputPath);

impl CsvFile {
    /// Creates a `CsvFile` from a path. Ballots are streamed, so the file need not fit in memory.
    pub fn path(path: impl AsRef<Path>) -> Self {
        Self(InputPath::on_disk(path.as_ref()))
    }

    /// Creates a `CsvFile` from bytes in memory. `name` identifies it in findings and in the report.
    pub fn bytes(name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        let bytes: Arc<dyn ReadAt> = Arc::new(bytes.into());
        Self(Store::new([(PathBuf::from(name), bytes)], false).at(name))
    }

    /// Creates a `CsvFile` by reading all of `reader` into memory.
    ///
    /// # Errors
    ///
    /// Returns any I/O error from `reader`.
    pub fn reader(name: &str, mut reader: impl Read) -> io::Result<Self> {
        let mut bytes = Vec::new();
        reader.read_to_end(&mut bytes)?;
        Ok(Self::bytes(name, bytes))
    }
}

impl<P: AsRef<Path>> From<P> for CsvFile {
    fn from(path: P) -> Self {
        Self::path(path)
    }
}

impl fmt::Debug for CsvFile {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_tuple("CsvFile").field(&self.0.display()).finish()
    }
}
