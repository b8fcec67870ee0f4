//! Groups input files into exports and reads their parts: one file, related files in a folder, or archive members.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::Path;

use saylau_i18n::message::{Message, msg};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::ReadFile;
use saylau_sources::input::InputPath;
use saylau_sources::opening::{self, Members, OpenSettings, Opened, Stamp};
use saylau_tally::finding::ReadAs;

use super::ballot::BallotSink;
use super::position::TrackingReader;
use super::{System, clear_ballot};

/// How many bytes at the start of a file are sampled to detect its format.
const SAMPLE_BYTES: u64 = 4096;

/// A file of an export.
pub(crate) struct ExportInput {
    /// The file's name in messages.
    pub name: String,
    pub path: InputPath,
    /// The file's stream, positioned at the start, if it is already open.
    pub opened: Option<Opened>,
}

impl ExportInput {
    /// Opens the file as text, to be hashed only if `sink` needs its digest.
    pub(crate) fn open(&mut self, wanted: &OpenSettings, sink: &dyn BallotSink) -> Result<Opened, Error> {
        let opened = self.opened.take().map_or_else(|| self.path.stream_to_count(&self.name, wanted), Ok)?;
        if !sink.needs_digest() {
            opened.stamp.skip_digest();
        }
        Ok(opened)
    }
}

/// Returns the digest, length and encoding of a file that has been read to its end.
pub(crate) fn finish_file(stamp: &Stamp, read_as: Option<ReadAs>) -> Result<ReadFile, Error> {
    Ok(ReadFile::streamed(stamp.take().ok_or_else(|| Error::internal("a file was read without its digest"))?, read_as))
}

/// Groups `paths` into exports, as lists of indices ordered by their first file.
///
/// Hart and NIST exports may have one file per ballot, and Dominion and Clear Ballot put lookup files next to the
/// ballots. Any other file is an export by itself.
pub(crate) fn sets_of(paths: &[InputPath]) -> Vec<Vec<usize>> {
    let mut sets: Vec<Vec<usize>> = Vec::new();
    let mut begun: BTreeMap<(Option<&Path>, System), usize> = BTreeMap::new();
    let mut names = Vec::new();
    for (at, path) in paths.iter().enumerate() {
        let head = read_head(path).unwrap_or_default();
        if clear_ballot::is_lookup_table(&head) {
            names.push(at);
            continue;
        }
        let system = detect_system(&path.to_string_lossy(), &head);
        // NIST exports may have one folder per ballot, so they are not grouped by folder.
        let folder = if system == Some(System::Nist) { None } else { path.parent() };
        let set = system.map(|system| *begun.entry((folder, system)).or_insert(sets.len()));
        match set.and_then(|set| sets.get_mut(set)) {
            Some(set) => set.push(at),
            None => sets.push(vec![at]),
        }
        if head.contains(clear_ballot::CHOICE_PREFIX) {
            begun.entry((path.parent(), System::ClearBallot)).or_insert(sets.len() - 1);
        }
    }
    for at in names {
        match begun.get(&(paths[at].parent(), System::ClearBallot)) {
            Some(&ballots) => sets[ballots].push(at),
            None => sets.push(vec![at]),
        }
    }
    sets.sort_by_key(|set| set[0]);
    sets
}

/// Whether `file` is a Clear Ballot lookup table, which only repeats names that the ballots' header also has.
pub(crate) fn is_lookup_table(file: &ExportInput) -> bool {
    read_head(&file.path).is_ok_and(|head| clear_ballot::is_lookup_table(&head))
}

fn read_head(path: &InputPath) -> io::Result<String> {
    // Do not sample pipes and other special files, which can be read only once.
    if path.is_file() { sample(&mut path.open()?) } else { Ok(String::new()) }
}

fn sample(reader: &mut dyn Read) -> io::Result<String> {
    let mut head = Vec::new();
    reader.take(SAMPLE_BYTES).read_to_end(&mut head)?;
    Ok(String::from_utf8_lossy(&head).into_owned())
}

/// Detects a JSON or XML format whose exports may span several files, from one file's name and first bytes.
pub(crate) fn detect_system(name: &str, head: &str) -> Option<System> {
    let head = head.trim_start_matches('\u{feff}').trim_start();
    let holds = |words: &[&str]| words.iter().any(|word| head.contains(word));
    let beside = || name.ends_with("Manifest.json") || name.ends_with("Configuration.json");
    if head.starts_with('<') && holds(&["<Cvr>", "<Cvr "]) {
        return Some(System::Hart);
    }
    if head.starts_with(['{', '<']) && holds(&["CastVoteRecordReport", "castVoteRecordReport", "\"CVR.CVR\""]) {
        return Some(System::Nist);
    }
    (head.starts_with('{') && (beside() || holds(&["\"Sessions\""]))).then_some(System::DominionJson)
}

/// Why a file could not be read to its end.
pub(crate) enum Failure {
    /// An I/O error occurred.
    Unreadable(io::Error),
    /// The content is malformed at the position read last.
    Malformed(Message),
    /// The ballot consumer returned an error.
    Stopped(Error),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Unreadable(error)
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Stopped(error)
    }
}

/// The position-tracking reader over one part of an export.
pub(crate) type Source<'r> = TrackingReader<&'r mut (dyn Read + 'r)>;

/// Uniform access to the parts of an export, which are either its files or the members of its archive.
pub(crate) struct Parts<'a> {
    files: &'a [ExportInput],
    wanted: &'a OpenSettings,
    members: Option<Members>,
    read: Vec<Option<ReadFile>>,
}

impl<'a> Parts<'a> {
    /// Opens `files` as parts; a single archive is expanded into its members.
    pub(crate) fn open(files: &'a [ExportInput], wanted: &'a OpenSettings) -> Result<Self, Error> {
        let members = match files {
            [file] if is_archive(file, wanted)? => Some(Members::open_input(&file.name, &file.path, wanted)?),
            _ => None,
        };
        Ok(Self { files, wanted, members, read: files.iter().map(|_| None).collect() })
    }

    /// Whether the parts are members of an archive.
    pub(crate) fn is_archive(&self) -> bool {
        self.members.is_some()
    }

    /// The number of parts.
    pub(crate) fn len(&self) -> usize {
        self.members.as_ref().map_or(self.files.len(), Members::len)
    }

    /// The file or member name of the part with this index.
    pub(crate) fn name(&self, part: usize) -> &str {
        self.members.as_ref().map_or_else(|| self.files[part].name.as_str(), |members| members.name(part))
    }

    /// The index of the input file that contains `part`; always 0 for an archive.
    pub(crate) fn file(&self, part: usize) -> usize {
        if self.members.is_some() { 0 } else { part }
    }

    /// Detects the JSON or XML format from the first file, or from the first recognisable member of an archive, which
    /// may also hold images.
    pub(crate) fn system(&mut self) -> Result<Option<System>, Error> {
        for part in 0..self.len() {
            let head = self.parse(part, |reader| Ok(sample(reader)?))?;
            let found = detect_system(self.name(part), &head);
            if found.is_some() || self.members.is_none() {
                return Ok(found);
            }
        }
        Ok(None)
    }

    /// Runs `parse` on a part and reads the part to its end. Fails if a file has changed since an earlier pass.
    pub(crate) fn parse<T>(
        &mut self,
        part: usize,
        parse: impl FnOnce(&mut Source) -> Result<T, Failure>,
    ) -> Result<T, Error> {
        if let Some(members) = &mut self.members {
            let name = format!("{}/{}", self.files[0].name, members.name(part));
            return parse_to_end(&name, &mut members.read(part)?, parse);
        }
        let file = &self.files[part];
        let mut opened = file.path.stream(&file.name, self.wanted)?;
        let value = parse_to_end(&file.name, &mut opened.text, parse)?;
        let read = finish_file(&opened.stamp, opened.read_as)?;
        if self.read[part].as_ref().is_some_and(|before| before.sha256 != read.sha256) {
            return Err(Error::new(ErrorKind::Unreadable, file.name.as_str(), msg!("file-changed-during-read"))
                .help(msg!("hint-read-again")));
        }
        self.read[part] = Some(read);
        Ok(value)
    }

    /// Returns the digest and length of every input file, reading those that have not been read yet.
    pub(crate) fn finish(mut self) -> Result<Vec<ReadFile>, Error> {
        if let Some(members) = &self.members {
            let read_as = ReadAs { container: Some("zip".to_owned()), ..ReadAs::default() };
            return Ok(vec![ReadFile::streamed(members.digest().clone(), Some(read_as))]);
        }
        for part in 0..self.files.len() {
            // The result lists every input file, even one that no reader needed.
            if self.read[part].is_none() {
                self.parse(part, |_| Ok(()))?;
            }
        }
        Ok(self.read.into_iter().flatten().collect())
    }
}

/// Whether `file` is an archive of several related files. It is not if `wanted` selects one sheet or member.
pub(crate) fn is_archive(file: &ExportInput, wanted: &OpenSettings) -> Result<bool, Error> {
    Ok(wanted.sheet.is_none() && file.path.is_file() && Members::names_in(&file.name, &file.path, wanted)?.is_some())
}

/// Runs `parse` on `text`, then drains the rest. A syntax error is reported with the file's `name` and the position.
fn parse_to_end<T>(
    name: &str,
    text: &mut dyn Read,
    parse: impl FnOnce(&mut Source) -> Result<T, Failure>,
) -> Result<T, Error> {
    let unreadable = |error| opening::explain(name, error);
    let mut reader = TrackingReader::new(text).map_err(unreadable)?;
    let value = parse(&mut reader).map_err(|failure| match failure {
        Failure::Unreadable(error) => unreadable(error),
        Failure::Malformed(message) => {
            Error::new(ErrorKind::Syntax, name, message).spot(reader.spot()).help(msg!("cvr-expected"))
        }
        Failure::Stopped(error) => error,
    })?;
    io::copy(&mut reader, &mut io::sink()).map_err(unreadable)?;
    Ok(value)
}
