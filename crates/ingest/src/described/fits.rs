//! Which profiles describe a file, by the columns that they name.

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

/// The header of a table stands in so many bytes of text.
const HEAD: u64 = 1 << 16;

/// A file that is no table as it lies there, but XML or on its side, is looked at as a whole, up to this.
const WHOLE: u64 = 1 << 24;

/// Fewer names than this may be in a file by chance.
const NAMES: usize = 4;

/// Those of the profiles, each a name and a text, whose columns a file has: all of them, and enough to be no accident.
pub fn fitting<'p>(profiles: &[(&'p str, &'p str)], path: &Path) -> Vec<&'p str> {
    fitting_input(profiles, &InputPath::on_disk(path))
}

#[doc(hidden)]
pub fn fitting_input<'p>(profiles: &[(&'p str, &'p str)], path: &InputPath) -> Vec<&'p str> {
    let mut opened = BTreeMap::new();
    let fits = |(name, profile): &&(&str, &str)| fits(name, profile, path, &mut opened).unwrap_or(false);
    profiles.iter().filter(fits).map(|(name, _)| *name).collect()
}

/// Whether a file has the columns of a profile; nothing where it cannot be read as the profile says.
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
            let bytes = opened.entry((wanted.clone(), most)).or_insert_with(|| beginning(&called, path, wanted, most));
            let head = bytes.as_ref()?.content.trim_ascii_start().first().copied();
            Some((opening::is_workbook(bytes.as_ref()?.read_as.as_ref()), head == Some(b'<')))
        };
        // A workbook has neither letters of its own nor a separator, and opening it takes long.
        let plain = Wanted { sheet: source.opening.sheet.clone(), ..Wanted::default() };
        let (is_workbook, is_xml) = read(&Wanted::default(), HEAD).unwrap_or_default();
        if (is_workbook && source.opening != plain) || (!is_xml && description.each.is_some()) {
            return None;
        }
        let most = if description.turned || description.each.is_some() { WHOLE } else { HEAD };
        read(&source.opening, most)?;
        has_columns(&file, &settings, source, description, opened.get(&(source.opening.clone(), most))?.as_ref()?)?;
    }
    Some(own().flat_map(names).collect::<BTreeSet<_>>().len() >= NAMES)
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

/// So much of a file's text; nothing where it cannot be opened.
fn beginning(name: &str, path: &InputPath, wanted: &Wanted, most: u64) -> Option<Bytes> {
    let opened = path.stream(name, wanted).ok()?;
    let mut content = Vec::new();
    opened.text.take(most).read_to_end(&mut content).ok()?;
    mend_line_ends(&mut content);
    // The row that was cut off is none.
    if u64::try_from(content.len()).is_ok_and(|length| length == most) {
        content.truncate(content.iter().rposition(|byte| *byte == b'\n')? + 1);
    }
    Some(Bytes { path: name.to_owned(), content, read_as: opened.read_as, ..Bytes::default() })
}

/// The columns that a source names otherwise than by their places.
fn names(source: &SourceSettings) -> Vec<&str> {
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
