//! Finds files of votes in an election folder that `election.toml` does not count.
//!
//! The folder may also contain members, candidates, keys, notes and results. A file is assumed to contain votes if it
//! has the same header as a counted file, or if it has a name from the ballot paper next to figures or in several rows.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::io::Read;
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_record::reading;
use saylau_record::record::Record;
use saylau_sources::folder::matches_pattern;
use saylau_sources::input::{Entry, InputPath};
use saylau_sources::opening::OpenSettings;
use saylau_tally::finding::Source;
use saylau_tally::mapping::{Layout, Mapping};
use saylau_tally::text::{Language, is_file_manager_name};

use super::history::{History, layouts};
use crate::Error;
use crate::contests::all_options;
use crate::election_folder::TOML;
use crate::paths::read_error;
use crate::resolve::ResolvedElection;

/// The extensions of files that are examined, in addition to those of the counted files.
const TABLE_EXTENSIONS: [&str; 13] =
    ["blt", "csv", "gz", "jsonl", "ods", "psv", "tsv", "txt", "xls", "xlsb", "xlsx", "zip", "zst"];
/// The files that mark a subfolder as another election, an audit or an export.
const FOLDER_MARKERS: [&str; 4] = [TOML, "audit.json", "datapackage.json", "election-results.json"];
/// Pairs of headers that identify a table of corrections, or the answers or injected faults of a rehearsal.
const OTHER_TABLES: [[&str; 2]; 3] = [["old", "new"], ["line", "figure"], ["fault", "findings"]];
const RECORD: &str = "record.json";
/// How much of each file is examined.
const SAMPLE_BYTES: u64 = 64 << 10;
/// The maximum number of files that the error names.
const MAX_NAMES: usize = 10;

impl ResolvedElection<'_> {
    /// Returns an error if `folder` contains votes that were not counted into `loaded`.
    pub(crate) fn reject_uncounted_votes(&self, folder: &InputPath, loaded: &Loaded) -> Result<(), Error> {
        let read: BTreeSet<&str> = loaded.sources.iter().map(|source| source.path.as_str()).collect();
        let mut uncounted = Vec::new();
        list_files(folder, "", &mut uncounted)?;
        uncounted.retain(|name| {
            !read.contains(&**name) && !loaded.ignored.iter().any(|pattern| matches_pattern(pattern, name))
        });
        if uncounted.is_empty() {
            return Ok(());
        }
        // The tables that options name, such as `--lists`, are read into `election.toml`.
        let tables =
            self.details.tables().chain(self.hierarchy.lists.clone()).chain(self.hierarchy.lower_commissions.clone());
        let tables: Vec<_> = tables.filter_map(|table| table.canonicalize().ok()).collect();
        let (history, counted) = (History::load(folder)?, CountedFiles::new(folder, loaded));
        uncounted.retain(|name| {
            let path = folder.join(name);
            if name.ends_with(RECORD) {
                // A part's result that was once counted has been superseded.
                return is_other_part(&path, loaded)
                    && history.states.iter().all(|state| !state.files.contains_key(name));
            }
            counted.resembles(&path) && path.canonicalize().is_ok_and(|path| !tables.contains(&path))
        });
        if uncounted.is_empty() {
            return Ok(());
        }
        let more = if uncounted.len() > MAX_NAMES { ", …" } else { "" };
        let (folder, names) = (folder.display(), uncounted[..uncounted.len().min(MAX_NAMES)].join(", ") + more);
        Err(msg!("uncounted-files", folder, names, first = &uncounted[0]).into())
    }
}

/// Appends the visible files below `root/prefix` to `names`. A result is represented by its record.
fn list_files(root: &InputPath, prefix: &str, names: &mut Vec<String>) -> Result<(), Error> {
    let folder = root.join(prefix);
    for (name, entry) in folder.read_dir().map_err(read_error(&folder))? {
        let name = name.to_string_lossy();
        let (path, relative) = (folder.join(&*name), format!("{prefix}{name}"));
        match entry {
            _ if name.starts_with('.') || is_file_manager_name(&name) => {}
            Entry::Folder if path.join(RECORD).is_file() => names.push(format!("{relative}/{RECORD}")),
            Entry::Folder if FOLDER_MARKERS.iter().any(|marker| path.join(marker).is_file()) => {}
            Entry::Folder => list_files(root, &format!("{relative}/"), names)?,
            _ => names.extend(path.is_file().then_some(relative)),
        }
    }
    Ok(())
}

/// Returns `true` if the file is the record of a part of this election, other than the part that is being counted.
fn is_other_part(path: &InputPath, loaded: &Loaded) -> bool {
    let record = path.read().ok().and_then(|bytes| reading::read::<Record>(&bytes).ok());
    record.is_some_and(|Record { election, .. }| {
        election.part.is_some() && election.part != loaded.election.part && election.date == loaded.election.date
    })
}

/// The features that identify an election's files of votes.
struct CountedFiles {
    extensions: BTreeSet<String>,
    first_lines: BTreeSet<String>,
    /// The first [cell](cells) of each name on the ballot papers.
    names: BTreeSet<String>,
}

impl CountedFiles {
    fn new(folder: &InputPath, loaded: &Loaded) -> Self {
        let has_votes = |source: &&Source| layouts(source, loaded).any(|layout| *layout != Layout::Register);
        let sources = || loaded.sources.iter().filter(has_votes);
        // Files with the same mapping have the same header.
        let mut seen = BTreeSet::new();
        let samples = sources().filter(|source| seen.insert(&source.mappings));
        let samples = samples.filter_map(|source| sample(&folder.join(&source.path)));
        let names = loaded.election.contests.iter().flat_map(all_options).flat_map(|option| {
            Language::ALL.map(|language| option.name.get(language)).into_iter().chain([option.id.as_str()])
        });
        let spellings = loaded.mappings.iter().flat_map(|Mapping { choices, .. }| choices.keys()).map(String::as_str);
        let names = names.chain(spellings).filter_map(|name| cells(&name.to_lowercase()).next().map(str::to_owned));
        Self {
            extensions: sources().map(|source| extension(source.path.as_ref())).collect(),
            first_lines: samples.filter_map(|text| text.lines().next().map(str::to_owned)).collect(),
            names: names.filter(|name| !is_number(name)).collect(),
        }
    }

    /// Returns `true` if the file at `path` appears to contain votes of the election.
    fn resembles(&self, path: &InputPath) -> bool {
        let extension = extension(path);
        let has_counted_extension = self.extensions.contains(&extension);
        if !has_counted_extension && !TABLE_EXTENSIONS.contains(&&*extension) {
            return false;
        }
        let Some(text) = sample(path) else { return has_counted_extension };
        let (first_line, rest) = text.split_once(['\n', '\r']).unwrap_or((&text, ""));
        let has_header = |header: &&str| cells(first_line).any(|cell| cell == *header);
        if self.first_lines.contains(first_line) {
            return cells(rest).next().is_some();
        }
        if OTHER_TABLES.iter().any(|headers| headers.iter().all(has_header)) {
            return false;
        }
        let mentions: Vec<&str> = cells(&text).filter(|cell| self.names.contains(*cell)).collect();
        let is_repeated = mentions.iter().collect::<BTreeSet<_>>().len() < mentions.len();
        is_repeated || (!mentions.is_empty() && cells(&text).any(is_number))
    }
}

/// Returns the beginning of a file's text in lower case, or `None` if it cannot be opened as a table.
fn sample(path: &InputPath) -> Option<String> {
    let (opened, mut bytes) =
        (path.stream("", &OpenSettings { guesses: true, ..OpenSettings::default() }).ok()?, Vec::new());
    opened.text.take(SAMPLE_BYTES).read_to_end(&mut bytes).ok()?;
    Some(String::from_utf8_lossy(&bytes).trim_start_matches('\u{feff}').trim_start().to_lowercase())
}

/// Splits text at every separator and quote, and returns the non-empty pieces.
fn cells(text: &str) -> impl Iterator<Item = &str> {
    text.split([',', ';', '\t', '|', ':', '"', '<', '>', '\n', '\r']).map(str::trim).filter(|cell| !cell.is_empty())
}

fn is_number(cell: &str) -> bool {
    cell.chars().all(|character| character.is_ascii_digit() || character.is_whitespace())
}

fn extension(path: &Path) -> String {
    path.extension().and_then(OsStr::to_str).unwrap_or_default().to_ascii_lowercase()
}
