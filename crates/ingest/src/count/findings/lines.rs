//! Reads the lines that findings refer to, for display.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use saylau_manifest::{ElectionFile, FILE, Settings, SourceSettings};
use saylau_sources::folder::{Folder, ReadFile, matches_pattern};
use saylau_sources::opening::OpenSettings;
use saylau_tally::finding::{Finding, Place};

use crate::count::inputs::Inputs;

/// The text of lines, by file and line number.
type LineTexts = BTreeMap<(String, u64), String>;

/// The maximum number of bytes kept per line. Longer lines are truncated.
const MAX_LINE_BYTES: u64 = 1 << 16;

/// Reads the text of the lines at `places` from an election folder, keyed by (file, line number). Lines that cannot
/// be read are omitted; their locations can still be shown.
pub fn lines_at<'p>(folder: &Path, places: impl IntoIterator<Item = &'p Place>) -> LineTexts {
    let mut wanted: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    for place in places {
        wanted.entry(&place.file).or_default().insert(place.line);
    }
    let mut found = BTreeMap::new();
    let Ok(folder) = Folder::open(folder) else { return found };
    let Some(settings) = read_settings(&folder) else { return found };
    for (file, lines) in wanted {
        if let Ok(path) = folder.input(file)
            && let Ok(opened) = path.stream(file, &opening_options(&settings, file))
        {
            found.extend(read_lines(BufReader::with_capacity(1 << 16, opened.text), file, &lines).unwrap_or_default());
        }
    }
    found
}

/// The maximum number of findings per code whose line text is kept.
const MAX_LINES_PER_CODE: usize = 100;

/// Returns the lines that the first findings of each code refer to, from files still in memory. Ballots are secret. The
/// text of streamed ballot files is not retained, but this function does not filter out other ballot files.
pub(crate) fn for_findings(inputs: &Inputs, files: &[ReadFile], findings: &[Finding]) -> LineTexts {
    let mut wanted: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    let mut kept: BTreeMap<&str, usize> = BTreeMap::new();
    for finding in findings {
        let Some(place) = &finding.place else { continue };
        let kept = kept.entry(&finding.code).or_default();
        if *kept < MAX_LINES_PER_CODE {
            *kept += 1;
            wanted.entry(&place.file).or_default().insert(place.line);
        }
    }
    let mut found = BTreeMap::new();
    for (file, read) in inputs.files.iter().zip(files) {
        // If several sheets of a workbook are in use, use the first.
        let Some(lines) = wanted.remove(file.path.as_str()) else { continue };
        let text = read.bytes.as_ref().map_or_default(|bytes| bytes.content.as_slice());
        found.extend(read_lines(text, &file.path, &lines).unwrap_or_default());
    }
    found
}

fn read_settings(folder: &Folder) -> Option<Settings> {
    let toml = folder.read(FILE).ok()?;
    ElectionFile::new(&toml.content).ok()?.settings().ok()
}

/// Returns the opening options (encoding, delimiter, sheet) for a file. If sources disagree, the first one wins.
fn opening_options(settings: &Settings, file: &str) -> OpenSettings {
    let register = settings.register.iter().filter(|register| register.file.get_ref() == file);
    let register = register.map(|register| &register.opening);
    let names = |source: &&SourceSettings| source.files.iter().any(|pattern| matches_pattern(pattern.get_ref(), file));
    let sources = settings.sources.iter().filter(names);
    let mut openings = register.chain(sources.map(|source| &source.opening));
    openings.next().cloned().unwrap_or_default()
}

/// Reads the lines with these 1-based numbers, ignoring numbers past the end of the text.
fn read_lines(mut reader: impl BufRead, file: &str, lines: &BTreeSet<u64>) -> Option<LineTexts> {
    let mut found = BTreeMap::new();
    for number in 1..=*lines.last()? {
        let mut line = Vec::new();
        if (&mut reader).take(MAX_LINE_BYTES).read_until(b'\n', &mut line).ok()? == 0 {
            break;
        }
        if line.last() != Some(&b'\n') {
            reader.skip_until(b'\n').ok()?;
        }
        if lines.contains(&number) {
            let text = String::from_utf8_lossy(&line);
            let text = text.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\n']);
            // For JSON Lines, a generated header precedes the first row on line 1.
            let row = if number == 1 { text.split_once('\r').map_or(text, |(_, row)| row) } else { text };
            found.insert((file.to_owned(), number), row.to_owned());
        }
    }
    Some(found)
}
