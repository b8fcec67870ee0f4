//! Detects which profiles match a file, by the column names they use.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use saylau_manifest::{ContestSelector, Description, ElectionFile, Layout, SourceSettings};
use saylau_sources::column_name::ColumnName;
use saylau_sources::folder::Bytes;
use saylau_sources::input::InputPath;
use saylau_sources::opening::{self, OpenSettings};
use saylau_sources::records::normalise_line_ends;
use toml::Spanned;

use super::interner::Interner;
use super::rows::Context;
use super::select::range;
use super::{columns, shape};

/// The number of bytes read to find a table's header.
const HEADER_BYTES: u64 = 1 << 16;

/// The number of bytes read from an XML or transposed file, whose columns are only known after reading the entire text.
const WHOLE_FILE_BYTES: u64 = 1 << 24;

/// The minimum number of distinct columns that a profile must name. Fewer could match by chance.
const MIN_NAMED_COLUMNS: usize = 4;

/// Returns the names of the profiles that match a file. Each profile is a (name, TOML text) pair. A profile matches if
/// the file has all of its columns and it names enough columns to rule out a coincidence.
pub(crate) fn matching_profiles<'p>(profiles: &[(&'p str, &'p str)], path: &InputPath) -> Vec<&'p str> {
    let mut opened = BTreeMap::new();
    let is_match = |(name, profile): &&(&str, &str)| matches_profile(name, profile, path, &mut opened).unwrap_or(false);
    profiles.iter().filter(is_match).map(|(name, _)| *name).collect()
}

/// Returns whether a file matches a profile, or `None` if the file cannot be read as the profile describes. `opened`
/// caches the start of the file across profiles.
fn matches_profile(
    name: &str,
    profile: &str,
    path: &InputPath,
    opened: &mut BTreeMap<(OpenSettings, u64), Option<Bytes>>,
) -> Option<bool> {
    let file_name = path.file_name()?.to_string_lossy().into_owned();
    let file = ElectionFile::named(name, profile.as_bytes()).ok()?;
    let settings = file.profile_settings(std::slice::from_ref(&file_name), &[]).ok()?;
    let matching_sources =
        || settings.sources.iter().filter(|source| source.files.iter().any(|file| *file.get_ref() == file_name));
    for source in matching_sources() {
        let Layout::Totals(description) = &source.layout else { return None };
        let mut read = |wanted: &OpenSettings, limit: u64| {
            let bytes =
                opened.entry((wanted.clone(), limit)).or_insert_with(|| read_prefix(&file_name, path, wanted, limit));
            let Bytes { content, read_as, .. } = bytes.as_ref()?;
            Some((opening::is_workbook(read_as.as_ref()), content.trim_ascii_start().starts_with(b"<")))
        };
        // A workbook has no encoding or delimiter to try, and opening it is slow.
        let plain = OpenSettings { sheet: source.opening.sheet.clone(), ..OpenSettings::default() };
        let (is_workbook, is_xml) = read(&OpenSettings::default(), HEADER_BYTES).unwrap_or_default();
        if (is_workbook && source.opening != plain) || (!is_xml && description.each.is_some()) {
            return None;
        }
        let limit = if description.turned || description.each.is_some() { WHOLE_FILE_BYTES } else { HEADER_BYTES };
        read(&source.opening, limit)?;
        let bytes = opened.get(&(source.opening.clone(), limit))?.as_ref()?;
        let context = Context { file: &file, settings: &settings, source, description };
        let reshaped = shape::reshape(&context, bytes).ok()?;
        let sheet = shape::open(&context, bytes, reshaped.as_ref()).ok()?;
        columns::columns(&context, &sheet, &mut Interner::default()).ok()?;
    }
    Some(matching_sources().flat_map(named_columns).collect::<BTreeSet<_>>().len() >= MIN_NAMED_COLUMNS)
}

/// Reads complete lines from the start of a file, up to `limit` bytes. Returns `None` if the file cannot be opened.
fn read_prefix(name: &str, path: &InputPath, wanted: &OpenSettings, limit: u64) -> Option<Bytes> {
    let opened = path.stream(name, wanted).ok()?;
    let mut content = Vec::new();
    opened.text.take(limit).read_to_end(&mut content).ok()?;
    normalise_line_ends(&mut content);
    // Drop the truncated last row.
    if content.len() as u64 == limit {
        content.truncate(content.iter().rposition(|byte| *byte == b'\n')? + 1);
    }
    Some(Bytes { path: name.to_owned(), content, read_as: opened.read_as, ..Bytes::default() })
}

/// Returns the columns that a source refers to by header text rather than by position.
fn named_columns(source: &SourceSettings) -> Vec<&str> {
    let Layout::Totals(description) = &source.layout else { return Vec::new() };
    let contest: &[Spanned<ColumnName>] =
        if let ContestSelector::Columns(columns) = &source.contest { columns } else { &[] };
    let Description { keep, drop, total, choice, votes, parts, merged, figures, .. } = &**description;
    let all = source.station.iter().chain(&source.region).chain(&source.constituency).chain(&source.not_votes);
    let all = all.chain(contest).chain(choice).chain(votes).chain(parts).chain(merged);
    let all = all.chain(figures.iter().flat_map(|(_, columns)| columns));
    let all = all.chain([keep, drop, total].into_iter().flatten().map(|(column, _)| column));
    let named = all.filter_map(|column| match column.get_ref() {
        ColumnName::Header(name) if range(name).is_none() => Some(name.trim_start_matches('-')),
        _ => None,
    });
    named.filter(|name| name.chars().any(char::is_alphabetic)).collect()
}
