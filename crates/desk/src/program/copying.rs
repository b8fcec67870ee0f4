//! The copy of an evening on a stick, say: its files, its results, and the signatures beside them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

use saylau_i18n::message::{Message, msg};
use saylau_record::put_files::put_files;
use saylau_record::staging::parent;

use crate::folder::FolderError;

/// Another folder that gets all of it too.
pub(super) struct Copy {
    /// That folder. It is not made anew: where a stick is out, its files must not land on the laptop.
    pub to: PathBuf,
    /// Whether it was on another disk than the election when the program started.
    pub is_elsewhere: bool,
    /// What was copied, and how long and how old it was then, so that looking whether anything is new reads no file.
    done: BTreeMap<PathBuf, (u64, SystemTime)>,
}

impl Copy {
    /// A copy of `folder` that has nothing yet. Its own folder is made only on another disk: the place of a stick that is not there is no
    /// folder, or an empty one of the laptop.
    pub(super) fn of(folder: &Path, to: PathBuf) -> Result<Self, Message> {
        let there = if to.is_dir() { to.as_path() } else { parent(&to) };
        let is_elsewhere = are_on_two_disks(there, folder);
        if !to.is_dir() {
            // The election may be on a disk of its own, and `/media` is on that of the system all the same.
            if !is_elsewhere || (cfg!(unix) && !are_on_two_disks(there, Path::new("/"))) {
                return Err(msg!("backup-drive-missing", path = to.display()));
            }
            fs::create_dir(&to).map_err(|error| msg!("cannot-create-path", folder = to.display(), error))?;
        }
        Ok(Self { to, is_elsewhere, done: BTreeMap::new() })
    }

    /// An error where the stick is out, and its place is a folder of the laptop now.
    pub(super) fn is_there(&self, folder: &Path) -> Result<(), Message> {
        let is_gone = self.is_elsewhere && !are_on_two_disks(&self.to, folder);
        if is_gone { Err(msg!("backup-drive-removed", path = self.to.display())) } else { Ok(()) }
    }

    /// Copies what is new: the tables, the election's file, its history, and each result as it stands.
    pub(super) fn bring(&mut self, folder: &Path) -> Result<(), FolderError> {
        let cannot = |source| FolderError::Read { path: folder.to_owned(), source };
        let mut files = Vec::new();
        for entry in fs::read_dir(folder).map_err(cannot)? {
            let path = entry.map_err(cannot)?.path();
            let is_result = path.file_name().is_some_and(|name| name.to_string_lossy().starts_with("result-"));
            if path.extension().is_some_and(|kind| kind == "csv" || kind == "toml") {
                files.push(path);
            } else if is_result || path.ends_with(saylau_job::HISTORY) {
                below(&path, &mut files).map_err(cannot)?;
            }
        }
        // The history comes first, for it keeps what the other files replace.
        files.sort();
        for path in files {
            self.one(folder, &path)?;
        }
        Ok(())
    }

    fn one(&mut self, folder: &Path, path: &Path) -> Result<(), FolderError> {
        let cannot = |source| FolderError::Read { path: path.to_owned(), source };
        let Ok(name) = path.strip_prefix(folder) else { return Ok(()) };
        let copy = self.to.join(name);
        let now = fs::metadata(path).and_then(|file| Ok((file.len(), file.modified()?))).map_err(cannot)?;
        if self.done.get(path) == Some(&now) && fs::metadata(&copy).is_ok_and(|there| there.len() == now.0) {
            return Ok(());
        }
        let content = fs::read(path).map_err(cannot)?;
        if !fs::read(&copy).is_ok_and(|there| there == content) {
            let beside = name.parent().filter(|parent| !parent.as_os_str().is_empty());
            if let (Some(beside), true) = (beside, self.to.is_dir()) {
                fs::create_dir_all(self.to.join(beside)).map_err(cannot)?;
            }
            put_files(&[(&copy, &content)])?;
        }
        self.done.insert(path.to_owned(), now);
        Ok(())
    }
}

/// Whether both folders are there, and on different disks.
fn are_on_two_disks(one: &Path, other: &Path) -> bool {
    disk(one).zip(disk(other)).is_some_and(|(one, other)| one != other)
}

#[cfg(unix)]
fn disk(folder: &Path) -> Option<u64> {
    fs::metadata(folder).ok().map(|folder| std::os::unix::fs::MetadataExt::dev(&folder))
}

/// The letter of the drive, or the share of a network.
#[cfg(not(unix))]
fn disk(folder: &Path) -> Option<String> {
    let whole = std::path::absolute(folder).ok().filter(|whole| whole.is_dir())?;
    let drive = whole.components().next()?.as_os_str().to_string_lossy().to_uppercase();
    Some(drive.trim_start_matches(r"\\?\").to_owned())
}

/// All files in a folder and in those within it, but for what is just being written there.
fn below(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        if path.is_dir() { below(&path, files)? } else { files.push(path) }
    }
    Ok(())
}
