//! The files of an export: one, several of a folder that belong together, or those in an archive.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::{InputPath, Store};
use saylau_sheets::opening::{self, Members, Opened, Wanted};
use saylau_tally::message::{Message, say};

use super::counted::{Counted, Watch};
use super::{System, clear_ballot};
use saylau_sheets::folder::ReadFile;

/// How much of a file is looked at to see what it is.
const HEAD: u64 = 4096;

/// A file of an export.
pub struct ExportFile {
    /// What it is called in messages.
    pub name: String,
    /// Where it lies.
    pub path: PathBuf,
    /// Its text from the beginning, where it is open already.
    pub opened: Option<Opened>,
}

/// An [`ExportFile`] that need not be on disk.
#[doc(hidden)]
pub struct ExportInput {
    pub name: String,
    pub path: InputPath,
    pub opened: Option<Opened>,
}

pub(crate) fn on_disk(files: Vec<ExportFile>) -> Vec<ExportInput> {
    let store = Store::default();
    files
        .into_iter()
        .map(|ExportFile { name, path, opened }| ExportInput { name, path: store.at(path), opened })
        .collect()
}

/// The files that belong together, as places in `paths`, in the order of the first of each group. Hart and the format of NIST may have a file a ballot,
/// Dominion has files of ballots beside those that say what their numbers mean, and so has Clear Ballot; any other file stands alone.
pub fn sets(paths: &[&Path]) -> Vec<Vec<usize>> {
    sets_of(&paths.iter().copied().map(InputPath::on_disk).collect::<Vec<_>>())
}

#[doc(hidden)]
pub fn sets_of(paths: &[InputPath]) -> Vec<Vec<usize>> {
    let mut sets: Vec<Vec<usize>> = Vec::new();
    let mut begun: BTreeMap<(Option<&Path>, System), usize> = BTreeMap::new();
    let mut names = Vec::new();
    for (at, path) in paths.iter().enumerate() {
        let head = head_of(path).unwrap_or_default();
        if clear_ballot::lists_names(&head) {
            names.push(at);
            continue;
        }
        let system = system_of(&path.to_string_lossy(), &head);
        // Each ballot may have a folder of its own.
        let folder = path.parent().filter(|_| system != Some(System::Nist));
        let set = system.map(|system| *begun.entry((folder, system)).or_insert(sets.len()));
        match set.and_then(|set| sets.get_mut(set)) {
            Some(set) => set.push(at),
            None => sets.push(vec![at]),
        }
        if head.contains(clear_ballot::CHOICE) {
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

/// Whether a file only says what the numbers in the ballots beside it mean, which their header says too.
pub(crate) fn lists_names(file: &ExportInput) -> bool {
    head_of(&file.path).is_ok_and(|head| clear_ballot::lists_names(&head))
}

fn head_of(path: &InputPath) -> io::Result<String> {
    let mut head = Vec::new();
    // Whatever is no ordinary file can be read only once.
    if path.is_file() {
        path.open()?.take(HEAD).read_to_end(&mut head)?;
    }
    Ok(String::from_utf8_lossy(&head).into_owned())
}

/// The system that writes such a file as one of several; nothing for a file that stands alone.
fn system_of(name: &str, head: &str) -> Option<System> {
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
    /// Its bytes cannot be read.
    Unreadable(io::Error),
    /// It is not what it should be, at the place that was read last.
    Wrong(Message),
    /// Whoever takes the ballots refused one.
    Stopped(Error),
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Stopped(error)
    }
}

/// What the parts of an export are read with.
pub(crate) type Source<'r> = Counted<&'r mut (dyn Read + 'r)>;

/// The parts of an export that is no table: files, or members of an archive.
pub(crate) struct Parts<'a> {
    files: &'a [ExportInput],
    wanted: &'a Wanted,
    members: Option<Members>,
    read: Vec<Option<ReadFile>>,
}

impl<'a> Parts<'a> {
    /// The parts of an export.
    pub(crate) fn open(files: &'a [ExportInput], wanted: &'a Wanted) -> Result<Self, Error> {
        let members = match files {
            [file] if is_archive(file, wanted)? => Some(Members::open_input(&file.name, &file.path, wanted)?),
            _ => None,
        };
        Ok(Self { files, wanted, members, read: files.iter().map(|_| None).collect() })
    }

    /// Whether they are members of an archive.
    pub(crate) fn is_archive(&self) -> bool {
        self.members.is_some()
    }

    /// How many parts there are.
    pub(crate) fn len(&self) -> usize {
        self.members.as_ref().map_or(self.files.len(), Members::len)
    }

    /// The name of a part.
    pub(crate) fn name(&self, part: usize) -> &str {
        self.members.as_ref().map_or_else(|| self.files[part].name.as_str(), |members| members.name(part))
    }

    /// The name of the first file.
    pub(crate) fn file_name(&self) -> &str {
        self.files.first().map_or("", |file| file.name.as_str())
    }

    /// The file that a part stands in.
    pub(crate) fn file(&self, part: usize) -> usize {
        if self.members.is_some() { 0 } else { part }
    }

    /// The system that writes such parts; nothing where it is not known by the first that is no picture.
    pub(crate) fn system(&mut self) -> Result<Option<System>, Error> {
        for part in 0..self.len() {
            let mut head = String::new();
            self.parse(part, |reader, _| {
                let mut bytes = Vec::new();
                reader.take(HEAD).read_to_end(&mut bytes).map_err(Failure::Unreadable)?;
                head = String::from_utf8_lossy(&bytes).into_owned();
                Ok(())
            })?;
            let found = system_of(self.name(part), &head);
            if found.is_some() || self.members.is_none() {
                return Ok(found);
            }
        }
        Ok(None)
    }

    /// Reads a part to its end.
    pub(crate) fn parse<T>(
        &mut self,
        part: usize,
        parse: impl FnOnce(&mut Source, &Watch) -> Result<T, Failure>,
    ) -> Result<T, Error> {
        if let Some(members) = &mut self.members {
            let name = format!("{}/{}", self.files[0].name, members.name(part));
            return parsed(&name, &mut members.read(part)?, parse);
        }
        let file = &self.files[part];
        let mut opened = file.path.stream(&file.name, self.wanted)?;
        let value = parsed(&file.name, &mut opened.text, parse)?;
        let digest = opened.stamp.take().ok_or_else(|| Error::internal("a file was read without its digest"))?;
        let read = ReadFile { sha256: digest.sha256, length: digest.length, read_as: opened.read_as, bytes: None };
        if self.read[part].as_ref().is_some_and(|before| before.sha256 != read.sha256) {
            return Err(Error::new(
                ErrorKind::Unreadable,
                file.name.as_str(),
                say!("the file changed while it was read"),
            )
            .help(say!("read it again when nobody writes to it")));
        }
        self.read[part] = Some(read);
        Ok(value)
    }

    /// The files as they were read.
    pub(crate) fn finish(mut self) -> Result<Vec<ReadFile>, Error> {
        if let Some(members) = &self.members {
            let digest = members.digest().clone();
            let read_as =
                Some(saylau_tally::finding::ReadAs { container: Some("zip".to_owned()), ..Default::default() });
            return Ok(vec![ReadFile { sha256: digest.sha256, length: digest.length, read_as, bytes: None }]);
        }
        for part in 0..self.files.len() {
            // What nobody needed to look at is named in the result too.
            if self.read[part].is_none() {
                self.parse(part, |_, _| Ok(()))?;
            }
        }
        Ok(self.read.into_iter().flatten().collect())
    }
}

/// Whether a file is an archive with several files in it that belong together.
pub(crate) fn is_archive(file: &ExportInput, wanted: &Wanted) -> Result<bool, Error> {
    Ok(wanted.sheet.is_none() && file.path.is_file() && Members::names_in(&file.name, &file.path, wanted)?.is_some())
}

fn parsed<T>(
    name: &str,
    text: &mut dyn Read,
    parse: impl FnOnce(&mut Source, &Watch) -> Result<T, Failure>,
) -> Result<T, Error> {
    let unreadable = |error| opening::explain(name, error);
    let (mut reader, watch) = Counted::new(text).map_err(unreadable)?;
    let value = parse(&mut reader, &watch).map_err(|failure| match failure {
        Failure::Unreadable(error) => unreadable(error),
        Failure::Wrong(message) => Error::new(ErrorKind::Syntax, name, message)
            .spot(watch.spot())
            .help(say!("cast vote records as the voting system exports them are wanted here")),
        Failure::Stopped(error) => error,
    })?;
    io::copy(&mut reader, &mut io::sink()).map_err(unreadable)?;
    Ok(value)
}
