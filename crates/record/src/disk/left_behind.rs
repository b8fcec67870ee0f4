//! Recognises metadata files that file managers create in a result folder. They are not part of the result and are
//! never read.

use std::fs::{self, DirEntry};
use std::path::Path;

use saylau_tally::text::is_file_manager_name;

use crate::signing::signatures::{FOLDER, sanitise_name};

/// Returns `true` if `entry` is a file manager's metadata file. Folders and symlinks never match.
pub fn is_left_behind(entry: &DirEntry) -> bool {
    is_file_manager_name(&entry.file_name().to_string_lossy()) && entry.file_type().is_ok_and(|kind| kind.is_file())
}

/// Returns the sanitised names of such files in the result folder `out` and its `signatures` folder.
pub fn left_behind(out: &Path) -> Vec<String> {
    let names = |folder: &Path| {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries.filter(is_left_behind).map(|entry| sanitise_name(&entry.file_name().to_string_lossy()))
    };
    let mut all: Vec<String> =
        names(out).chain(names(&out.join(FOLDER)).map(|name| format!("{FOLDER}/{name}"))).collect();
    all.sort();
    all
}
