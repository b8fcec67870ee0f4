//! The first rows of files as they stand there. A person corrects a reading by them, so they are there even where no reading is.

use saylau_sheets::input::InputPath;

use crate::describe::heads::Head;
use crate::{InspectOptions, files, open};

/// So many rows are shown.
pub(crate) const ROWS: usize = 5;

/// So many files are opened: a folder may have one for each station of a nation.
const FILES: usize = 40;

/// The beginning of the first file with these headers.
pub struct FirstRows {
    /// The file.
    pub file: String,
    /// One for each column; empty ones where the file has no header.
    pub headers: Vec<String>,
    /// The rows below the header.
    pub rows: Vec<Vec<String>>,
}

/// The beginnings of files, and of those in folders. What is no table is passed over, for the count says what is wrong with it.
pub fn first_rows(paths: &[InputPath], look: &InspectOptions) -> Vec<FirstRows> {
    let of = |path: &InputPath| {
        let file = path.display().to_string();
        let head = Head::of(path, &open::wanted(&file, look).ok()?).ok()??;
        let above = usize::try_from(head.above()).ok()?;
        let rows = head.first_rows(above + ROWS).ok()?.into_iter().skip(above).collect();
        Some(FirstRows { file, headers: head.headers, rows })
    };
    let mut all: Vec<FirstRows> = Vec::new();
    let files = paths.chunks(1).flat_map(|path| files::of(path).unwrap_or_default().into_iter().take(FILES));
    for one in files.filter_map(|path| of(&path)) {
        if all.iter().all(|other| other.headers != one.headers) {
            all.push(one);
        }
    }
    all
}
