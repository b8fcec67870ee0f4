//! Helpers that write a temporary election folder for a test and load it.

use std::fs;

use saylau_ingest::{Loaded, Options, load};
use saylau_sources::error::Error;
use tempfile::TempDir;

/// The start of an `election.toml` with one contest between lists `a`, `b` and `c`. Tests append the sources.
pub(crate) const LISTS: &str = r#"id = "test"
date = 2004-09-19
title = "Test"
[[contest]]
id = "lists"
kind = "majilis-list"
option = [{ id = "a" }, { id = "b" }, { id = "c" }]
"#;

/// A wide-layout source that reads `p.csv`, without accounts. Tests may append keys and sub-tables.
pub(crate) const WIDE: &str = r#"[[source]]
kind = "protocols"
layout = "wide"
files = ["p.csv"]
contest = "lists"
columns.station = "station"
"#;

/// Creates a temporary folder with these (name, text) files.
pub(crate) fn folder(files: &[(&str, &str)]) -> TempDir {
    let bytes: Vec<(&str, &[u8])> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    folder_from_bytes(&bytes)
}

/// Creates a temporary folder with these (name, bytes) files.
pub(crate) fn folder_from_bytes(files: &[(&str, &[u8])]) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    for (name, bytes) in files {
        let path = dir.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    dir
}

/// Loads a folder with these files.
pub(crate) fn loaded(files: &[(&str, &str)]) -> Loaded {
    load(folder(files).path(), &Options::default()).unwrap()
}

/// Loads the list election with this text as `p.csv`.
pub(crate) fn lists(csv: &str) -> Loaded {
    lists_from_bytes(csv.as_bytes())
}

/// Loads the list election with these bytes as `p.csv`.
pub(crate) fn lists_from_bytes(csv: &[u8]) -> Loaded {
    let toml = format!("{LISTS}{WIDE}");
    let dir = folder_from_bytes(&[("election.toml", toml.as_bytes()), ("p.csv", csv)]);
    load(dir.path(), &Options::default()).unwrap()
}

/// Loads a folder with these files and returns the error. Panics if loading succeeds.
pub(crate) fn error(files: &[(&str, &str)]) -> Error {
    load(folder(files).path(), &Options::default()).unwrap_err()
}

/// Returns the votes of the first contest, summed over its constituencies.
pub(crate) fn votes(loaded: &Loaded) -> Vec<u64> {
    let sums = loaded.counts[0].sums().unwrap();
    let mut votes = sums.constituencies.into_values().map(|count| count.votes);
    let first = votes.next().unwrap_or_default();
    votes.fold(first, |sum, next| sum.iter().zip(&next).map(|(a, b)| a + b).collect())
}

/// Returns the code, line and column of each finding, with 0 for a missing line or column. The `votes-unchecked` note
/// is omitted, since most test protocols contain only votes.
pub(crate) fn findings(loaded: &Loaded) -> Vec<(&str, u64, u64)> {
    loaded
        .findings
        .iter()
        .filter(|finding| finding.code != "votes-unchecked")
        .map(|finding| {
            let place = finding.place.as_ref();
            let line = place.map_or(0, |place| place.line);
            (finding.code.as_str(), line, place.and_then(|place| place.column).unwrap_or(0))
        })
        .collect()
}

/// Returns the numbers of rows read, counted and set aside in a file.
pub(crate) fn rows(loaded: &Loaded, path: &str) -> (u64, u64, u64) {
    let source = loaded.sources.iter().find(|source| source.path == path).unwrap();
    (source.rows_read, source.rows_counted, source.rows_set_aside)
}
