//! The options for opening files.

/// The default limit on how many bytes of text are read.
pub const BYTES: u64 = 256 << 20;

/// How many bytes are read as a sample of a table that exceeds [`BYTES`].
pub const LONG_TABLE_SAMPLE_BYTES: u64 = 16 << 20;

/// Options for opening and parsing input files.
#[derive(Clone, Copy)]
pub struct InspectOptions<'a> {
    /// The encoding of the text, such as `windows-1251`; detected where absent.
    pub encoding: Option<&'a str>,
    /// The file to read from an archive, with `*` as a wildcard. Required if the archive holds several.
    pub member: Option<&'a str>,
    /// The workbook sheet to read; by default the first that is not empty.
    pub sheet: Option<&'a str>,
    /// The CSV delimiter; by default detected from the start of the file.
    pub delimiter: Option<u8>,
    /// Whether the user has said which columns hold the votes.
    pub described: bool,
    /// The limit on how many bytes of text are read from files with the same columns.
    pub bytes: u64,
    /// The largest allowed size of one file's text, in bytes; `None` for the default limit.
    pub max_bytes: Option<u64>,
    /// Called with the number of bytes read since the last call.
    pub progress: Option<&'a (dyn Fn(u64) + Sync)>,
}

impl Default for InspectOptions<'_> {
    fn default() -> Self {
        Self {
            encoding: None,
            member: None,
            sheet: None,
            delimiter: None,
            described: false,
            bytes: BYTES,
            max_bytes: None,
            progress: None,
        }
    }
}
