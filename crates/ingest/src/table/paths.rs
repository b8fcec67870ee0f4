//! Expands the paths that the user names into files, and gives each its name in the election folder.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::cannot_read;
use saylau_sources::input::{Entry, InputPath};
use saylau_sources::nearest::nearest;
use saylau_tally::text::is_file_manager_name;

/// The maximum number of files that folders may expand to.
const MAX_FILES: usize = 100_000;

/// Expands folders into their files, sorted by name, and removes duplicates. Skips dot files and the lock files that a
/// spreadsheet program leaves next to an open workbook.
///
/// # Errors
///
/// Returns an error if a folder cannot be read.
pub fn expand(paths: &[InputPath]) -> Result<Vec<InputPath>, Error> {
    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() {
            let before = found.len();
            collect_files(path, &mut found)?;
            if found.len() == before {
                return Err(Error::new(ErrorKind::Missing, path.display().to_string(), msg!("folder-empty")));
            }
        } else {
            if path.as_os_str() != "-" {
                path.metadata().map_err(|error| unreadable(path, &error))?;
            }
            if let Some(workbook) = locked_workbook(&file_name(path)) {
                let message = msg!("workbook-lock-file");
                let error = Error::new(ErrorKind::Setting, path.display().to_string(), message);
                return Err(error.help(msg!("hint-specify-workbook", workbook)));
            }
            found.push(path.clone());
        }
    }
    let mut seen = BTreeSet::new();
    found.retain(|path| seen.insert(path.clone()));
    if found.is_empty() {
        return Err(Error::new(ErrorKind::Missing, "", msg!("nothing-to-inspect")));
    }
    Ok(found)
}

/// Whether a file is left out when its folder or a pattern is named: a hidden file, a file manager's, or a lock file.
pub fn is_clutter(name: &str) -> bool {
    name.starts_with('.') || is_file_manager_name(name) || locked_workbook(name).is_some()
}

/// If `name` is a lock file such as `~$results.xlsx`, the name of its workbook, `results.xlsx`.
fn locked_workbook(name: &str) -> Option<&str> {
    name.strip_prefix("~$")
}

/// The error for a file that cannot be read, suggesting a similar name if the file does not exist.
fn unreadable(path: &InputPath, error: &io::Error) -> Error {
    let unreadable = cannot_read(&path.display().to_string(), error);
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let siblings = path.store().at(folder).read_dir().unwrap_or_default();
    let siblings: Vec<String> = siblings.into_iter().filter_map(|(name, _)| name.into_string().ok()).collect();
    let name = file_name(path);
    let similar = if error.kind() == io::ErrorKind::NotFound {
        nearest(&name, siblings.iter().map(String::as_str))
    } else {
        None
    };
    match similar {
        Some(meant) => unreadable.help(msg!("hint-did-you-mean", meant)),
        None => unreadable,
    }
}

fn collect_files(folder: &InputPath, found: &mut Vec<InputPath>) -> Result<(), Error> {
    let name = folder.display().to_string();
    for (entry, kind) in folder.read_dir().map_err(|error| cannot_read(&name, &error))? {
        if is_clutter(&entry.to_string_lossy()) {
            continue;
        }
        // Symbolic links are skipped: they may lead anywhere, even in a cycle.
        if kind == Entry::Folder {
            collect_files(&folder.join(&entry), found)?;
        } else if kind == Entry::File {
            found.push(folder.join(&entry));
        }
        if found.len() > MAX_FILES {
            return Err(Error::new(ErrorKind::Setting, name, msg!("too-many-files", most = MAX_FILES))
                .help(msg!("hint-fewer-files")));
        }
    }
    Ok(())
}

/// Returns the last component of a path.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// Reserves a name for `path` within `folder`, prefixing a number if the file's own name is `taken`.
pub fn free(taken: &mut BTreeSet<String>, folder: Option<&str>, path: &Path) -> String {
    let base = path.file_name().map_or_else(|| "data".to_owned(), |name| sanitise(&name.to_string_lossy()));
    let named = |base: &str| folder.map_or_else(|| base.to_owned(), |folder| format!("{folder}/{base}"));
    let mut name = named(&base);
    let mut number = 2;
    while !taken.insert(name.to_lowercase()) {
        name = named(&format!("{number}-{base}"));
        number += 1;
    }
    name
}

/// Replaces the characters of a file name that are special in the patterns of `election.toml`.
fn sanitise(name: &str) -> String {
    name.chars().map(|c| if matches!(c, '*' | '\\' | '?' | '[' | ']') || c.is_control() { '_' } else { c }).collect()
}
