//! Where a result goes that nobody named a folder for, and what is said where a path cannot be used.

use std::io;
use std::path::{Path, PathBuf};

use saylau_tally::message::{Message, say};

use crate::Error;

/// `town` for `town.csv.gz`, and `vote 09.06.2024` for `vote 09.06.2024.xlsx`; a folder as it is.
pub fn without_endings(path: &Path) -> PathBuf {
    let ending = |path: &Path| path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
    let last = ending(path);
    let is_ending = last.len() <= 6
        && last.starts_with(|first: char| first.is_ascii_alphabetic())
        && last.chars().all(|letter| letter.is_ascii_alphanumeric());
    if path.is_dir() || !is_ending {
        return path.to_owned();
    }
    let stem = path.with_extension("");
    let is_format =
        ["csv", "tsv", "txt", "json", "jsonl", "xml", "blt", "xlsx", "xls", "ods"].contains(&&*ending(&stem));
    if is_format { stem.with_extension("") } else { stem }
}

/// Nothing can be called after a folder without a name, such as `/`.
pub fn nameless() -> Error {
    say!("say where to write it with --out").into()
}

/// Where the result of the election in a folder goes: beside it.
pub fn result_beside(folder: &Path) -> PathBuf {
    // Without a slash at the end, after which `-result` would be a name in the folder.
    let folder: PathBuf = folder.components().collect();
    match folder.file_name() {
        Some(name) => {
            let mut name = name.to_owned();
            name.push("-result");
            folder.with_file_name(name)
        }
        None => folder.join("../result"),
    }
}

/// The refusal to write over a file.
pub fn exists(path: &Path) -> Error {
    say!("{} exists already, and nothing is overwritten; name another folder with --out", path.display()).into()
}

/// Why something could not be done with a file.
pub fn cannot(what: &Message, path: &Path, error: &io::Error) -> Error {
    say!("cannot {what} {}: {error}", path.display()).into()
}
