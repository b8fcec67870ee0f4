//! Keeps a backup of the election folder, its results and their signatures, usually on a USB stick.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

use saylau_i18n::message::{Message, msg};
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::staging::parent;

use crate::folder::FolderError;

/// A backup folder.
pub(super) struct Backup {
    /// The destination. It is never recreated, so that files cannot land on the laptop while the stick is unplugged.
    pub to: PathBuf,
    /// Whether it was on a different disk from the election at startup.
    pub is_on_other_disk: bool,
    /// The size and modification time of each copied file, so that unchanged files need not be read.
    copied: BTreeMap<PathBuf, (u64, SystemTime)>,
}

impl Backup {
    /// Prepares a backup of `folder`. Creates `to` only on another disk, because the mount point of an unplugged stick
    /// is missing or is an empty folder on the laptop.
    pub(super) fn new(folder: &Path, to: PathBuf) -> Result<Self, Message> {
        let existing = if to.is_dir() { to.as_path() } else { parent(&to) };
        let is_on_other_disk = are_on_different_disks(existing, folder);
        if !to.is_dir() {
            // The election may be on its own disk, while `/media` is still on the system disk.
            if !is_on_other_disk || (cfg!(unix) && !are_on_different_disks(existing, Path::new("/"))) {
                return Err(msg!("backup-drive-missing", path = to.display()));
            }
            fs::create_dir(&to).map_err(|error| msg!("cannot-create-path", folder = to.display(), error))?;
        }
        Ok(Self { to, is_on_other_disk, copied: BTreeMap::new() })
    }

    /// Returns an error if the stick was unplugged and its path is now on the laptop.
    pub(super) fn check_present(&self, folder: &Path) -> Result<(), Message> {
        let is_gone = self.is_on_other_disk && !are_on_different_disks(&self.to, folder);
        if is_gone { Err(msg!("backup-drive-removed", path = self.to.display())) } else { Ok(()) }
    }

    /// Copies the tables, `election.toml`, the history and the results, where they have changed.
    pub(super) fn sync(&mut self, folder: &Path) -> Result<(), FolderError> {
        let read_error = |source| FolderError::Read { path: folder.to_owned(), source };
        let mut files = Vec::new();
        for entry in fs::read_dir(folder).map_err(read_error)? {
            let path = entry.map_err(read_error)?.path();
            let is_result = path.file_name().is_some_and(|name| name.to_string_lossy().starts_with("result-"));
            if path.extension().is_some_and(|kind| kind == "csv" || kind == "toml") {
                files.push(path);
            } else if is_result || path.ends_with(saylau_job::HISTORY) {
                collect_files(&path, &mut files).map_err(read_error)?;
            }
        }
        // The history sorts first. It must be copied before the files whose old contents it keeps.
        files.sort();
        for path in files {
            self.copy_file(folder, &path)?;
        }
        Ok(())
    }

    fn copy_file(&mut self, folder: &Path, path: &Path) -> Result<(), FolderError> {
        let read_error = |source| FolderError::Read { path: path.to_owned(), source };
        let Ok(name) = path.strip_prefix(folder) else { return Ok(()) };
        let copy = self.to.join(name);
        let now = fs::metadata(path).and_then(|file| Ok((file.len(), file.modified()?))).map_err(read_error)?;
        if self.copied.get(path) == Some(&now) && fs::metadata(&copy).is_ok_and(|existing| existing.len() == now.0) {
            return Ok(());
        }
        let content = fs::read(path).map_err(read_error)?;
        if !fs::read(&copy).is_ok_and(|existing| existing == content) {
            let beside = name.parent().filter(|parent| !parent.as_os_str().is_empty());
            if let (Some(beside), true) = (beside, self.to.is_dir()) {
                fs::create_dir_all(self.to.join(beside)).map_err(read_error)?;
            }
            put_files(&[(&copy, &content)])?;
        }
        self.copied.insert(path.to_owned(), now);
        Ok(())
    }
}

/// Returns `true` if both folders exist and are on different disks.
fn are_on_different_disks(one: &Path, other: &Path) -> bool {
    disk(one).zip(disk(other)).is_some_and(|(one, other)| one != other)
}

#[cfg(unix)]
fn disk(folder: &Path) -> Option<u64> {
    fs::metadata(folder).ok().map(|folder| std::os::unix::fs::MetadataExt::dev(&folder))
}

/// Returns the drive letter or network share.
#[cfg(not(unix))]
fn disk(folder: &Path) -> Option<String> {
    let whole = std::path::absolute(folder).ok().filter(|whole| whole.is_dir())?;
    let drive = whole.components().next()?.as_os_str().to_string_lossy().to_uppercase();
    Some(drive.trim_start_matches(r"\\?\").to_owned())
}

/// Collects the files in a folder recursively, skipping hidden temporary files.
fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        if entry.file_name().to_string_lossy().starts_with('.') {
            continue;
        }
        if path.is_dir() { collect_files(&path, files)? } else { files.push(path) }
    }
    Ok(())
}
