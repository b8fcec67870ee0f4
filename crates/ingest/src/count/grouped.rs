//! Ballot files whose identical rows have been grouped by the scanner.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use rayon::prelude::*;
use saylau_i18n::message::{ToMessage, msg};
use saylau_sources::ballots::groups::{Group, Grouping, Groups, Picked, group};
use saylau_sources::ballots::{self, Content, Input, SEEN, Settings};
use saylau_sources::coded::CodedRows;
use saylau_sources::error::{Error, ErrorKind, Location};
use saylau_sources::folder::{Bytes, ReadFile};
use saylau_sources::input::InputPath;
use saylau_sources::opening::{OpenSettings, explain};

use super::files::{Digests, lock};
use super::options::Options;
use super::unpacked::{self, Unpacked};

/// A ballot file whose identical rows are to be grouped.
pub(crate) struct BallotFile {
    /// The file's location.
    pub path: InputPath,
    /// The options for opening the file, such as its encoding and delimiter.
    pub opening: OpenSettings,
    /// The file's text before the first data row. Its path is the file's name in the election.
    pub head: Bytes,
    /// The columns that distinguish one group of rows from another.
    pub grouping: Grouping,
}

/// The groups whose rows are wanted, and the series in which the numbers of each are compared.
type Selection = (Vec<bool>, Vec<Option<u32>>);

/// The groups of one file, each with a row that represents it.
pub(crate) struct GroupRows {
    pub groups: Vec<Group>,
    pub text: Vec<u8>,
    /// The cells of `text`.
    pub coded: Result<Arc<CodedRows>, std::io::ErrorKind>,
}

/// Ballot files together with their grouped rows.
pub(crate) struct Grouped {
    /// The files, in the order of the input indices of `groups`.
    pub files: Vec<BallotFile>,
    /// The grouped rows of all files.
    pub groups: Groups,
    /// The groups of each file.
    pub rows: Vec<GroupRows>,
    unpacked: Vec<Option<Arc<Unpacked>>>,
    /// The rows that were last picked, and the arguments that picked them.
    picked: Mutex<Option<(Selection, Arc<[Picked]>)>>,
    /// Whether the files' digests were computed. If not, a reader that rereads the files skips them too.
    pub(crate) digests: Digests,
}

impl Grouped {
    /// Reads the files once, in parallel, and groups their identical rows.
    ///
    /// # Errors
    ///
    /// Returns an error if a file cannot be read or changes while it is read, or if the scanner's limits are exceeded.
    pub(crate) fn from_files(files: Vec<BallotFile>, options: &Options, digests: Digests) -> Result<Self, Error> {
        let digests = if may_have_duplicates(&files) { Digests::Compute } else { digests };
        let input = |BallotFile { path, opening, head, grouping }: &BallotFile| {
            let (content, unpacked) = if head.read_as.is_none() {
                (unpacked::plain(path), None)
            } else {
                let (open, unpacked) = Unpacked::from_input(&head.path, path.clone(), opening, digests);
                (Content::Open(open), Some(unpacked))
            };
            let prefix = head.content[..head.content.len().min(SEEN)].to_vec();
            ((Input { name: head.path.clone(), content, prefix }, grouping.clone()), unpacked)
        };
        let (inputs, unpacked) = files.iter().map(input).unzip();
        let settings = Settings {
            threads: options.threads.unwrap_or(0),
            scanner: options.scanner,
            digest: digests == Digests::Compute,
            ..Settings::default()
        };
        let reported = AtomicU64::new(0);
        let progress = |total: u64| {
            let previous = reported.fetch_max(total, Ordering::Relaxed);
            if let Some(progress) = options.progress {
                progress(total.saturating_sub(previous));
            }
        };
        // Compressed or re-encoded files are copied by the layer below the decoder instead.
        let begin_copy = |file: &BallotFile| file.head.read_as.is_none().then(|| file.path.begin_copy())?;
        let copies: Vec<_> = files.iter().map(begin_copy).collect();
        let copy = |input: usize, offset, bytes: &[u8]| copies[input].iter().for_each(|copy| copy.write(offset, bytes));
        let groups = group(inputs, &settings, &progress, &copy).map_err(cannot_count)?;
        let rows = |(input, BallotFile { grouping, .. }): (usize, &BallotFile)| {
            let (groups, text) = groups.of(input);
            let coded = CodedRows::read(&text[..], grouping.delimiter, grouping.width);
            GroupRows { groups, text, coded: coded.map(Arc::new).map_err(|error| error.kind()) }
        };
        let rows = files.par_iter().enumerate().map(rows).collect();
        Ok(Self { groups, rows, files, unpacked, picked: Mutex::default(), digests })
    }

    /// Returns the rows of the wanted groups and those with a repeated number. This may read the files again.
    pub(crate) fn pick(&self, selection: Selection) -> Result<Arc<[Picked]>, Error> {
        let known = lock(&self.picked).take().filter(|(known, _)| *known == selection);
        let picked = match known {
            Some((_, picked)) => picked,
            None => self.groups.pick(&selection.0, &selection.1).map_err(cannot_count)?.into(),
        };
        *lock(&self.picked) = Some((selection, Arc::clone(&picked)));
        Ok(picked)
    }

    /// Returns the digest, length and encoding of the file with this index.
    ///
    /// # Errors
    ///
    /// Returns an internal error if a compressed or re-encoded file was not read to the end.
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

/// Returns `true` if two of these files could be duplicates, judging by their lengths alone.
fn may_have_duplicates(files: &[BallotFile]) -> bool {
    let mut lengths = BTreeSet::new();
    let length = |file: &BallotFile| if file.head.read_as.is_none() { file.path.length() } else { None };
    files.len() > 1 && !files.iter().all(|file| length(file).is_some_and(|length| lengths.insert(length)))
}

/// Converts an error of the ballot scanner into this crate's error type.
pub(crate) fn cannot_count(error: ballots::Error) -> Error {
    let help = msg!("hint-retry-when-written");
    match error {
        ballots::Error::Read { input, source } => explain(&input, source),
        ballots::Error::Scratch(source) => Error::new(ErrorKind::Unreadable, "", msg!("spill-file-failed", source)),
        ballots::Error::RowTooLong { input, line, limit } => {
            let line = usize::try_from(line).unwrap_or(usize::MAX);
            Error::new(ErrorKind::Syntax, input, msg!("row-exceeds-limit", limit))
                .spot(Location { line, ..Location::default() })
                .help(msg!("hint-unclosed-quote"))
        }
        ballots::Error::Changed { input } => {
            Error::new(ErrorKind::Unreadable, input, msg!("file-changed-during-count")).help(help)
        }
        error @ ballots::Error::TooManyGroups { .. } => {
            Error::new(ErrorKind::Setting, "", error.to_message()).help(msg!("hint-leave-column-out"))
        }
        error @ ballots::Error::TooManyPicked { .. } => {
            Error::new(ErrorKind::Setting, "", error.to_message()).help(msg!("hint-check-duplicates"))
        }
        error => Error::internal(error.to_string()),
    }
}
