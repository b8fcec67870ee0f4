//! Detects which profiles match a file, by the column names they use.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::Path;

use saylau_definition::{ContestOf, Description, ElectionFile, Layout, Settings, SourceSettings};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::folder::Bytes;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{self, Wanted};
use saylau_sheets::records::mend_line_ends;
use toml::Spanned;

use super::columns;
use super::interner::Interner;
use super::rows::{self, Context};
use super::select::range;

/// How many bytes of text are read to find a table's header.
const HEADER_BYTES: u64 = 1 << 16;

/// How many bytes are read of an XML or transposed file, whose columns show only in the whole text.
const WHOLE_FILE_BYTES: u64 = 1 << 24;

/// A profile must name at least this many distinct columns; fewer could match by chance.
const MIN_NAMED_COLUMNS: usize = 4;

/// Returns the names of the profiles, given as (name, TOML text), that match a file. A profile matches if the file has
/// all of its columns and they are too many for a coincidence.
pub fn fitting<'p>(profiles: &[(&'p str, &'p str)], path: &Path) -> Vec<&'p str> {
    fitting_input(profiles, &InputPath::on_disk(path))
}

#[doc(hidden)]
pub fn fitting_input<'p>(profiles: &[(&'p str, &'p str)], path: &InputPath) -> Vec<&'p str> {
    let mut opened = BTreeMap::new();
    let fits = |(name, profile): &&(&str, &str)| fits(name, profile, path, &mut opened).unwrap_or(false);
    profiles.iter().filter(fits).map(|(name, _)| *name).collect()
}

/// Whether a file matches a profile; `None` if it cannot be read as the profile says. `opened` caches the file's first
/// bytes across profiles.
fn fits(
    name: &str,
    profile: &str,
    path: &InputPath,
    opened: &mut BTreeMap<(Wanted, u64), Option<Bytes>>,
) -> Option<bool> {
    let called = path.file_name()?.to_string_lossy().into_owned();
    let file = ElectionFile::profile(name, profile.as_bytes()).ok()?;
    let settings = file.profile_settings(std::slice::from_ref(&called), &[]).ok()?;
    let own = || settings.sources.iter().filter(|source| source.files.iter().any(|file| *file.get_ref() == called));
    for source in own() {
        let Layout::Described(description) = &source.layout else { return None };
        let mut read = |wanted: &Wanted, most: u64| {
            let bytes =
                opened.entry((wanted.clone(), most)).or_insert_with(|| read_prefix(&called, path, wanted, most));
            let head = bytes.as_ref()?.content.trim_ascii_start().first().copied();
            Some((opening::is_workbook(bytes.as_ref()?.read_as.as_ref()), head == Some(b'<')))
        };
        // A workbook has no encoding or delimiter to try, and opening it is slow.
        let plain = Wanted { sheet: source.opening.sheet.clone(), ..Wanted::default() };
        let (is_workbook, is_xml) = read(&Wanted::default(), HEADER_BYTES).unwrap_or_default();
        if (is_workbook && source.opening != plain) || (!is_xml && description.each.is_some()) {
            return None;
        }
        let most = if description.turned || description.each.is_some() { WHOLE_FILE_BYTES } else { HEADER_BYTES };
        read(&source.opening, most)?;
        has_columns(&file, &settings, source, description, opened.get(&(source.opening.clone(), most))?.as_ref()?)?;
    }
    Some(own().flat_map(named_columns).collect::<BTreeSet<_>>().len() >= MIN_NAMED_COLUMNS)
}

fn has_columns(
    file: &ElectionFile,
    settings: &Settings,
    source: &SourceSettings,
    description: &Description,
    bytes: &Bytes,
) -> Option<()> {
    let given = Context { file, settings, source, description };
    let reshaped = super::shape::reshaped(bytes, source, description).ok()?;
    let sheet = rows::open(&given, bytes, reshaped.as_ref()).ok()?;
    columns::columns(&given, &sheet, &mut Interner::default()).ok().map(|_| ())
}

/// Reads up to `most` bytes of a file's text, in whole lines; `None` if it cannot be opened.
fn read_prefix(name: &str, path: &InputPath, wanted: &Wanted, most: u64) -> Option<Bytes> {
    let opened = path.stream(name, wanted).ok()?;
    let mut content = Vec::new();
    opened.text.take(most).read_to_end(&mut content).ok()?;
    mend_line_ends(&mut content);
    // Drop the row that was cut off.
    if u64::try_from(content.len()).is_ok_and(|length| length == most) {
        content.truncate(content.iter().rposition(|byte| *byte == b'\n')? + 1);
    }
    Some(Bytes { path: name.to_owned(), content, read_as: opened.read_as, ..Bytes::default() })
}

/// The columns that a source refers to by header text rather than by position.
fn named_columns(source: &SourceSettings) -> Vec<&str> {
    let Layout::Described(description) = &source.layout else { return Vec::new() };
    let contest: &[Spanned<ColumnName>] = if let ContestOf::Columns(columns) = &source.contest { columns } else { &[] };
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
