//! What a file manager leaves in the folder of a result when somebody looks at it. Such files are no part of the result, and are never read.

use std::fs::{self, DirEntry};
use std::path::Path;

use saylau_tally::text::is_of_file_manager;

use crate::signatures::{FOLDER, shown};

/// Whether an entry of a folder is such a file. A folder or a link of that name is not.
pub fn is_left_behind(entry: &DirEntry) -> bool {
    is_of_file_manager(&entry.file_name().to_string_lossy()) && entry.file_type().is_ok_and(|kind| kind.is_file())
}

/// Their names in the result in `out` and among its signatures, as they may be printed.
pub fn left_behind(out: &Path) -> Vec<String> {
    let names = |folder: &Path| {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries.filter(is_left_behind).map(|entry| shown(&entry.file_name().to_string_lossy()))
    };
    let mut all: Vec<String> =
        names(out).chain(names(&out.join(FOLDER)).map(|name| format!("{FOLDER}/{name}"))).collect();
    all.sort();
    all
}
