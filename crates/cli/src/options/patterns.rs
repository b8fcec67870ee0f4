//! Expands glob patterns such as `*.csv`, which Windows shells pass through unexpanded.

use std::io;
use std::path::{Component, Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_ingest::import::paths::is_clutter;

use crate::exit::Failure;

/// Replaces each pattern with the files that match it, sorted by name.
pub(crate) fn expand(files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    for argument in std::mem::take(files) {
        if !is_pattern(&argument) {
            files.push(argument);
            continue;
        }
        let mut found = glob_matches(&argument.to_string_lossy())?;
        found.retain(|path| !is_clutter(&path.file_name().unwrap_or_default().to_string_lossy()));
        if found.is_empty() {
            return Err(msg!("pattern-matches-nothing", path = argument.display()).into());
        }
        files.append(&mut found);
    }
    Ok(())
}

/// Returns `true` if a path component contains `*` or `?`. Windows forbids both in file names, but a path may start
/// with the prefix `\\?\`.
fn is_pattern(path: &Path) -> bool {
    path.components().any(|part| matches!(part, Component::Normal(name) if name.to_string_lossy().contains(['*', '?'])))
}

fn glob_matches(pattern: &str) -> io::Result<Vec<PathBuf>> {
    // Treat brackets literally, as in `votes[1].csv`.
    let pattern = pattern.replace('[', "[[]");
    let options = glob::MatchOptions { case_sensitive: false, ..glob::MatchOptions::new() };
    let found = glob::glob_with(&pattern, options).map_err(io::Error::other)?;
    found.map(|path| path.map_err(io::Error::other)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expands_patterns_and_keeps_plain_names() {
        let folder = tempfile::tempdir().unwrap();
        let paths = |names: &[&str]| names.iter().map(|name| folder.path().join(name)).collect::<Vec<_>>();
        for file in paths(&["b.CSV", "a1.csv", "a[1].csv", ".a.csv", "~$a.csv", "a.txt"]) {
            std::fs::write(file, "").unwrap();
        }
        let expanded = |names: &[&str]| {
            let mut files = paths(names);
            expand(&mut files).ok().map(|()| files)
        };
        assert_eq!(expanded(&["z", "*.csv"]), Some(paths(&["z", "a1.csv", "a[1].csv", "b.CSV"])));
        assert_eq!(expanded(&["a[1].*", "a[1].csv", "?.txt"]), Some(paths(&["a[1].csv", "a[1].csv", "a.txt"])));
        assert_eq!(expanded(&["a.txt", "*.xlsx"]), None);
    }
}
