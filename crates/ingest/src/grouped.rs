//! Files of ballots whose rows the scanner has grouped. Whoever drafts an election from the groups hands them on, and the files are not read again.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use saylau_ballots::groups::{Grouping, Groups, group};
use saylau_ballots::{Again, Content, Input, SEEN, Settings};
use saylau_sheets::error::Error;
use saylau_sheets::folder::{Bytes, ReadFile};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;

use crate::load::Options;
use crate::readers::ballot_source::{SET_ASIDE_LIMIT, cannot_count};
use crate::readers::unpacked::{self, Unpacked};

/// Ballot numbers that do not count up take this much memory before they go to temporary files.
pub(crate) const NUMBERS_IN_MEMORY: usize = 256 << 20;

/// A file that is to be grouped.
pub struct BallotFile {
    /// Where it lies.
    pub path: InputPath,
    /// How it is opened.
    pub opening: Wanted,
    /// The beginning of its text up to the first row of data, under the name that it has in the election.
    pub head: Bytes,
    /// What tells its groups apart.
    pub grouping: Grouping,
}

/// Whether anybody will see the digests of the files. Taking them is a quarter of the work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Digests {
    /// They are a part of what is written.
    Wanted,
    /// They may be left empty, unless they have to show whether one file is the copy of another.
    Unseen,
}

/// What is known of files to somebody who has just drafted their election.
#[derive(Clone, Copy)]
pub(crate) struct Drafted<'a> {
    pub grouped: Option<&'a Grouped>,
    pub digests: Digests,
}

impl Drafted<'_> {
    pub(crate) const NOT: Self = Self { grouped: None, digests: Digests::Wanted };
}

/// Files with their groups.
pub struct Grouped {
    /// The files, each an input of the groups.
    pub files: Vec<BallotFile>,
    /// Their rows.
    pub groups: Groups,
    unpacked: Vec<Option<Arc<Unpacked>>>,
}

impl Grouped {
    /// Reads the files once, on all threads.
    pub fn of(files: Vec<BallotFile>, options: &Options, digests: Digests) -> Result<Self, Error> {
        let digests = if may_be_copies(&files) { Digests::Wanted } else { digests };
        let input = |BallotFile { path, opening, head, grouping }: &BallotFile| {
            let (again, unpacked) = if head.read_as.is_none() {
                (unpacked::plain(path), None)
            } else {
                let (open, unpacked) = Unpacked::with(&head.path, path.clone(), opening, digests);
                (Again::Open(open), Some(unpacked))
            };
            let content = Content::Seen(head.content[..head.content.len().min(SEEN)].to_vec(), again);
            ((Input { name: head.path.clone(), content }, grouping.clone()), unpacked)
        };
        let (inputs, unpacked) = files.iter().map(input).unzip();
        let settings = Settings {
            threads: options.threads.unwrap_or(0),
            scanner: options.scanner,
            digest: digests == Digests::Wanted,
            memory_limit: NUMBERS_IN_MEMORY,
            set_aside_limit: SET_ASIDE_LIMIT,
            ..Settings::default()
        };
        let told = AtomicU64::new(0);
        let progress = |so_far: u64| {
            let before = told.fetch_max(so_far, Ordering::Relaxed);
            if let Some(progress) = options.progress {
                progress(so_far.saturating_sub(before));
            }
        };
        Ok(Self { groups: group(inputs, &settings, &progress).map_err(cannot_count)?, files, unpacked })
    }

    /// A file as it was read.
    pub(crate) fn read(&self, input: usize) -> Result<ReadFile, Error> {
        let file = match (&self.unpacked[input], self.groups.digest(input)) {
            (Some(unpacked), _) => unpacked.file(),
            (None, (sha256, length)) => {
                Some(ReadFile { sha256: sha256.unwrap_or_default().to_owned(), length, read_as: None, bytes: None })
            }
        };
        file.ok_or_else(|| Error::internal("a file was counted without its digest"))
    }
}

/// Whether two of these files may have the same text, as far as their lengths tell.
fn may_be_copies(files: &[BallotFile]) -> bool {
    let mut lengths = BTreeSet::new();
    let length = |file: &BallotFile| file.path.length().filter(|_| file.head.read_as.is_none());
    files.len() > 1 && !files.iter().all(|file| length(file).is_some_and(|length| lengths.insert(length)))
}
