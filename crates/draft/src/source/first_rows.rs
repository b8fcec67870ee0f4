//! Previews the first rows of files as they are written. The user needs them to correct a reading, so this works even
//! for files that have no reading.

use saylau_sheets::input::InputPath;

use super::files;
use super::heads::Head;
use crate::request::InspectOptions;
use crate::source;

/// The number of rows in a preview.
const PREVIEW_ROWS: usize = 50;

/// The most files opened per path: a folder may have one for each station of a country.
const MAX_FILES: usize = 40;

/// A preview of a table: the headers and first rows of the first file with those headers.
pub struct FirstRows {
    /// The path of the file.
    pub file: String,
    /// The header of each column; empty strings if the file has no header.
    pub headers: Vec<String>,
    /// The first rows below the header.
    pub rows: Vec<Vec<String>>,
    /// The sheets of a workbook that has several.
    pub sheets: Vec<String>,
}

/// Previews files and the files in folders, once for each distinct header. Skips files that are not tables, since the
/// count reports what is wrong with them.
pub fn first_rows(paths: &[InputPath], look: &InspectOptions) -> Vec<FirstRows> {
    let of = |path: &InputPath| {
        let file = path.display().to_string();
        let head = Head::open(path, &source::wanted(&file, look).ok()?).ok()??;
        let above = usize::try_from(head.above()).ok()?;
        let rows = head.first_rows(above + PREVIEW_ROWS).ok()?.into_iter().skip(above).collect();
        Some(FirstRows { file, sheets: source::sheets(path, &head.opening), headers: head.headers, rows })
    };
    let mut all: Vec<FirstRows> = Vec::new();
    let files = paths.chunks(1).flat_map(|path| files::expand(path).unwrap_or_default().into_iter().take(MAX_FILES));
    for one in files.filter_map(|path| of(&path)) {
        if all.iter().all(|other| other.headers != one.headers) {
            all.push(one);
        }
    }
    all
}
