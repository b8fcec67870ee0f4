//! Patterns such as `*.csv`, which the shells of Windows leave to the program.

use std::io;
use std::path::{Component, Path, PathBuf};

use saylau_inspect::is_clutter;
use saylau_tally::message::say;

use crate::exit::Failure;

/// Puts the files that fit a pattern in its place, in the order of their names.
pub(crate) fn expand(files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    for given in std::mem::take(files) {
        if !is_pattern(&given) {
            files.push(given);
            continue;
        }
        let mut found = fitting(&given.to_string_lossy())?;
        found.retain(|path| !is_clutter(&path.file_name().unwrap_or_default().to_string_lossy()));
        if found.is_empty() {
            return Err(say!("no file fits the pattern {}", given.display()).into());
        }
        files.append(&mut found);
    }
    Ok(())
}

/// No name on Windows holds `*` or `?`, but a whole path may begin with `\\?\`.
fn is_pattern(path: &Path) -> bool {
    path.components().any(|part| matches!(part, Component::Normal(name) if name.to_string_lossy().contains(['*', '?'])))
}

fn fitting(pattern: &str) -> io::Result<Vec<PathBuf>> {
    // Brackets are part of a name, as in `votes[1].csv`.
    let pattern = pattern.replace('[', "[[]");
    let options = glob::MatchOptions { case_sensitive: false, ..glob::MatchOptions::new() };
    let found = glob::glob_with(&pattern, options).map_err(io::Error::other)?;
    found.map(|path| path.map_err(io::Error::other)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_stands_for_its_files_and_a_name_for_itself() {
        let folder = tempfile::tempdir().unwrap();
        let at = |names: &[&str]| names.iter().map(|name| folder.path().join(name)).collect::<Vec<_>>();
        for file in at(&["b.CSV", "a1.csv", "a[1].csv", ".a.csv", "~$a.csv", "a.txt"]) {
            std::fs::write(file, "").unwrap();
        }
        let expanded = |names: &[&str]| {
            let mut files = at(names);
            expand(&mut files).ok().map(|()| files)
        };
        assert_eq!(expanded(&["z", "*.csv"]), Some(at(&["z", "a1.csv", "a[1].csv", "b.CSV"])));
        assert_eq!(expanded(&["a[1].*", "a[1].csv", "?.txt"]), Some(at(&["a[1].csv", "a[1].csv", "a.txt"])));
        assert_eq!(expanded(&["a.txt", "*.xlsx"]), None);
    }
}
