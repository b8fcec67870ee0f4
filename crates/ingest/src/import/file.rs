//! A CSV file on disk or in memory.

use std::collections::BTreeMap;
use std::fmt;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_sheets::input::{InputPath, ReadAt, Store};

/// A CSV file on disk or in memory. A path converts into it.
#[derive(Clone)]
pub struct CsvFile(InputPath);

impl CsvFile {
    /// A file on disk. Ballots are streamed from it, so it need not fit into memory.
    pub fn path(path: impl AsRef<Path>) -> Self {
        Self(InputPath::on_disk(path.as_ref()))
    }

    /// A file in memory. Findings and the report call it `name`.
    pub fn bytes(name: &str, bytes: impl Into<Vec<u8>>) -> Self {
        let bytes: Arc<dyn ReadAt> = Arc::new(bytes.into());
        Self(Store::new([(PathBuf::from(name), bytes)], false).at(name))
    }

    /// Reads all of `reader` into memory.
    ///
    /// # Errors
    /// Returns the error of `reader`.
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

/// Pairs each file with its name in the election's folder. The second `ballots.csv` is `2/ballots.csv`.
pub(super) fn name_all<'f>(files: impl Iterator<Item = &'f CsvFile>) -> Vec<(InputPath, String)> {
    let mut seen = BTreeMap::from([(saylau_definition::FILE.to_owned(), 1)]);
    let name = |CsvFile(path): &CsvFile| {
        // In `election.toml`, a `*` is a pattern and names that begin with a dot are skipped.
        let name = path.file_name().unwrap_or_default().to_string_lossy().trim_start_matches('.').replace('*', "_");
        let times = seen.entry(name.to_lowercase()).and_modify(|times| *times += 1).or_insert(1);
        (path.clone(), if *times == 1 { name } else { format!("{times}/{name}") })
    };
    files.map(name).collect()
}
