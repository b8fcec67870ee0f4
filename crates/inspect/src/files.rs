//! The files a person means: those named, and those in the folders named.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::cannot_read;
use saylau_sheets::nearest::nearest;
use saylau_tally::message::say;
use saylau_tally::text::is_of_file_manager;

/// How many files are looked at.
const MOST: usize = 100_000;

/// How deep folders in folders are gone into.
const DEEPEST: usize = 16;

/// The files, each once, those of a folder in the order of their names. Files that begin with a dot are left out, and so are those that a spreadsheet program leaves beside an open workbook.
pub(super) fn of(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Error> {
    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() {
            let before = found.len();
            in_folder(path, &mut found, DEEPEST)?;
            if found.len() == before {
                return Err(Error::new(
                    ErrorKind::Missing,
                    path.display().to_string(),
                    say!("the folder holds no file"),
                ));
            }
        } else {
            if path.as_os_str() != "-" {
                path.metadata().map_err(|error| unreadable(path, &error))?;
            }
            if let Some(workbook) = lock_of(&path.file_name().unwrap_or_default().to_string_lossy()) {
                let message = say!("a spreadsheet program left this file while it has the workbook open");
                let error = Error::new(ErrorKind::Setting, path.display().to_string(), message);
                return Err(error.help(say!("name the workbook: {workbook}")));
            }
            found.push(path.clone());
        }
    }
    let mut seen = BTreeSet::new();
    found.retain(|path| seen.insert(path.clone()));
    if found.is_empty() {
        return Err(Error::new(ErrorKind::Missing, "", say!("there is no file to look at")));
    }
    Ok(found)
}

/// The workbook that is open elsewhere while this file is there: `~$results.xlsx` lies beside `results.xlsx`.
fn lock_of(name: &str) -> Option<&str> {
    name.strip_prefix("~$")
}

/// Why a file that a person named cannot be read, with the name that he may have meant.
fn unreadable(path: &Path, error: &io::Error) -> Error {
    let unreadable = cannot_read(&path.display().to_string(), error);
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let beside = fs::read_dir(folder).into_iter().flatten().flatten();
    let beside: Vec<String> = beside.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match nearest(&name, beside.iter().map(String::as_str)).filter(|_| error.kind() == io::ErrorKind::NotFound) {
        Some(meant) => unreadable.help(say!("did you mean `{meant}`?")),
        None => unreadable,
    }
}

fn in_folder(folder: &Path, found: &mut Vec<PathBuf>, deeper: usize) -> Result<(), Error> {
    let name = folder.display().to_string();
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| cannot_read(&name, &error))? {
        let entry = entry.map_err(|error| cannot_read(&name, &error))?;
        let name = entry.file_name();
        let name = name.to_string_lossy();
        if !name.starts_with('.') && !is_of_file_manager(&name) && lock_of(&name).is_none() {
            entries.push(entry);
        }
    }
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let kind = entry.file_type().map_err(|error| cannot_read(&name, &error))?;
        // A link may lead anywhere, even back to where it stands.
        if kind.is_dir() && deeper > 0 {
            in_folder(&entry.path(), found, deeper - 1)?;
        } else if kind.is_file() {
            found.push(entry.path());
        }
        if found.len() > MOST {
            return Err(Error::new(ErrorKind::Setting, name, say!("the folder holds more than {MOST} files"))
                .help(say!("name a part of them")));
        }
    }
    Ok(())
}
