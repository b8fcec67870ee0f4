//! The inputs and settings of a pass.

use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::Arc;

/// A function that opens an input from the start. It may be called repeatedly.
pub type Open = Arc<dyn Fn() -> io::Result<Box<dyn Read + Send>> + Send + Sync>;

/// One input of a pass.
pub struct Input {
    /// The name used in locations and messages, such as the path relative to the election folder.
    pub name: String,
    /// The source of the input's bytes. It must yield the same bytes each time.
    pub content: Content,
    /// The bytes that the input started with when its header was read. If it no longer does, the pass fails with
    /// [`Error::Changed`](crate::ballots::Error::Changed).
    pub prefix: Vec<u8>,
}

impl Input {
    /// Creates an input from bytes in memory.
    pub fn from_bytes(name: &str, bytes: impl Into<Arc<[u8]>>) -> Self {
        let bytes = bytes.into();
        let open: Open = Arc::new(move || Ok(Box::new(io::Cursor::new(Arc::clone(&bytes)))));
        Self { name: name.to_owned(), content: Content::Open(open), prefix: Vec::new() }
    }
}

/// A source that can be reopened.
#[derive(Clone)]
pub enum Content {
    /// A file.
    File(PathBuf),
    /// Any other source, opened by a function.
    Open(Open),
}

/// The maximum number of leading bytes kept to identify an input. They contain the header, which is truncated if it is
/// longer.
pub const SEEN: usize = 16 << 10;

/// Performance and resource settings. They do not affect the counts, locations or order in a result, except as
/// documented for a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The number of threads, or 0 to use all available cores.
    pub threads: usize,
    /// The number of bytes to read at a time.
    pub block_size: usize,
    /// The memory limit in bytes for ballot numbers, above which they spill to temporary files. Dense sequential
    /// numbers take at most two bits each, and other numbers take eight bytes.
    pub memory_limit: usize,
    /// Whether to compute the SHA-256 digest of each input. Certified counts always do.
    pub digest: bool,
    /// The engine that parses the rows.
    pub scanner: Scanner,
    /// The memory limit in bytes for the rows that are picked.
    pub set_aside_limit: usize,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            threads: 0,
            block_size: 256 * 1024,
            memory_limit: 256 << 20,
            digest: true,
            scanner: Scanner::Fastest,
            set_aside_limit: 256 << 20,
        }
    }
}

/// The engine that parses the rows. All engines produce the same result, and can be selected in order to verify this.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scanner {
    /// Use the best instruction set that the CPU supports.
    #[default]
    Fastest,
    /// Use AVX2 if the CPU supports it, but nothing newer.
    Avx2,
    /// Use only baseline instructions.
    Portable,
    /// Do not group rows: load each file into memory, and parse every row with `csv-core`.
    Csv,
}
