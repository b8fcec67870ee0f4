//! The configuration of a count: the role of each column and the meaning of each spelling.

use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::Arc;

/// A function that opens an input from the start. It may be called repeatedly.
pub type Open = Arc<dyn Fn() -> io::Result<Box<dyn Read + Send>> + Send + Sync>;

/// One input of a count.
pub struct Input {
    /// The name used in locations and messages, such as the path relative to the election folder.
    pub name: String,
    /// The source of the input's bytes.
    pub content: Content,
}

/// The source of an input's bytes.
pub enum Content {
    /// A file. It is read once, or twice if a ballot number is duplicated.
    File(PathBuf),
    /// A source that can be reopened, such as a compressed file. It must yield the same bytes each time.
    Reopen(Open),
    /// A source that can be read only once, such as standard input. If ballots are numbered, the bytes are also copied
    /// to an unnamed temporary file, because locating duplicates needs a second pass.
    Stream(Box<dyn Read + Send>),
    /// A source that was inspected earlier and must still start with these bytes. Otherwise the results of the
    /// inspection no longer apply, and the count fails with [`Error::Changed`](crate::ballots::Error::Changed).
    Seen(Vec<u8>, Again),
}

/// A source that can be reopened.
#[derive(Clone)]
pub enum Again {
    /// A file.
    File(PathBuf),
    /// Any other source, opened by a function.
    Open(Open),
}

/// The maximum number of leading bytes kept to identify an input. They contain the header, which is truncated if it is
/// longer.
pub const SEEN: usize = 16 << 10;

/// The zero-based index of the column for each role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Columns {
    /// The ballot number column. If set, duplicate numbers are detected.
    pub ballot: Option<usize>,
    /// The station columns, usually one. Multiple columns are joined with `/`. If empty, all rows belong to one
    /// station.
    pub station: Vec<usize>,
    /// The contest column. If `None`, every row belongs to [`Plan::default_contest`].
    pub contest: Option<usize>,
    /// The choice column.
    pub choice: usize,
}

/// The stations that a row may refer to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stations {
    /// All rows belong to this station, and the files have no station column.
    One(String),
    /// The stations of a register, with unique names. A row with any other station is set aside.
    Known(Vec<KnownStation>),
    /// Stations are discovered from the rows. Every contest must have exactly one ballot paper.
    AsFound,
}

/// A station in the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownStation {
    /// The name as spelled in the ballot files.
    pub name: String,
    /// For each contest in the plan, the index of the station's ballot paper, or `None` if the station does not take
    /// part.
    pub ballots: Vec<Option<usize>>,
}

/// A contest to count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContestPlan {
    /// The contest's name as spelled in the contest column.
    pub id: String,
    /// The ballot papers, one per constituency.
    pub ballots: Vec<BallotPlan>,
}

/// The ballot paper of a constituency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BallotPlan {
    /// The name of the constituency, used in messages.
    pub constituency: String,
    /// The number of options on the paper.
    pub options: usize,
    /// Each spelling of a choice, with the zero-based index of its option. An option may have several spellings.
    pub spellings: Vec<(String, usize)>,
}

/// The spellings of choices that are not options. They must differ from the spellings of all options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marks {
    /// Spellings of a ballot with no mark.
    pub blank: Vec<String>,
    /// Spellings of a ballot that is invalid for another reason.
    pub invalid: Vec<String>,
    /// Spellings of a ballot with more marks than the voter has votes.
    pub overvoted: Vec<String>,
    /// The byte that separates multiple options in one cell. Such a choice is overvoted, unless the whole cell is
    /// itself a spelling.
    pub separator: Option<u8>,
}

impl Default for Marks {
    fn default() -> Self {
        Self {
            blank: vec![String::new()],
            invalid: vec!["INVALID".to_owned()],
            overvoted: vec!["OVERVOTED".to_owned()],
            separator: Some(b'|'),
        }
    }
}

/// A complete description of the files to count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The cell delimiter: any ASCII byte except a quote, CR or LF.
    pub delimiter: u8,
    /// The number of header records in each file. Empty lines do not count as records.
    pub header_rows: u64,
    /// The role of each column.
    pub columns: Columns,
    /// The exact number of cells in a row. If `None`, a row only needs enough cells for `columns`.
    pub expected_cells: Option<usize>,
    /// The stations.
    pub stations: Stations,
    /// The contests.
    pub contests: Vec<ContestPlan>,
    /// The spellings of choices that are not options.
    pub marks: Marks,
    /// The index of the contest to use if there is no contest column.
    pub default_contest: usize,
    /// The performance and resource settings, which do not affect the counts.
    pub settings: Settings,
}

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
    /// The directory for temporary files, or `None` for the system default.
    pub scratch: Option<PathBuf>,
    /// Whether to compute the SHA-256 digest of each input. Certified counts always do.
    pub digest: bool,
    /// The engine that parses the rows.
    pub scanner: Scanner,
    /// The memory limit in bytes for the text and reasons of rejected rows. Above the limit, only the earliest rows by
    /// file and line are kept, but all are still counted by reason.
    pub set_aside_limit: usize,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            threads: 0,
            block_size: 256 * 1024,
            memory_limit: 1024 * 1024 * 1024,
            scratch: None,
            digest: true,
            scanner: Scanner::Fastest,
            set_aside_limit: 16 * 1024 * 1024,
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
    /// Use the reference implementation, which runs the `csv` crate on one thread and loads each file into memory.
    Csv,
}
