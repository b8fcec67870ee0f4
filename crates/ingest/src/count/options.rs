//! The options of a count.

use saylau_sources::ballots::Scanner;
use saylau_sources::opening::OpenSettings;

use super::lower_commissions::{self, OpenSigned};

/// Options for loading an election: threads, scanner, size limit and progress callback.
#[derive(Clone, Copy)]
pub struct Options<'a> {
    /// The number of threads, or `None` for one per core. The result does not depend on this setting.
    pub threads: Option<usize>,
    /// The scanner that parses ballot files. The result does not depend on this setting.
    pub scanner: Scanner,
    /// The maximum bytes of text per file. Defaults to 512 MiB or, for a compressed file that is streamed (as ballot
    /// files are), to 250 times its size if that is more.
    pub max_bytes: Option<u64>,
    /// A progress callback, called from any thread with the number of bytes read since the last call.
    pub progress: Option<&'a (dyn Fn(u64) + Sync)>,
    /// Opens the signed results of lower commissions. By default, an election that has any is an error.
    pub open_signed: OpenSigned,
    /// The header or position of a column by which the figures are also [grouped](crate::Loaded::groups).
    pub group_by: Option<&'a str>,
    /// Whether to count as releases up to 0.7 did, including their faults. This is only for verifying their results.
    #[doc(hidden)]
    pub as_release_0_7: bool,
}

impl Default for Options<'_> {
    fn default() -> Self {
        Self {
            threads: None,
            scanner: Scanner::default(),
            max_bytes: None,
            progress: None,
            open_signed: lower_commissions::reject_signed,
            group_by: None,
            as_release_0_7: false,
        }
    }
}

impl Options<'_> {
    /// Returns a file's opening options with the `max_bytes` limit applied.
    pub(crate) fn with_limit(&self, opening: &OpenSettings) -> OpenSettings {
        OpenSettings { max_bytes: self.max_bytes, ..opening.clone() }
    }
}
