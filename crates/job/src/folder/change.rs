//! Moves files into a folder one at a time, with rollback.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_record::disk::staging::{Staging, parent, rename, sync_folder};

use crate::Error;
use crate::election_folder::{Copies, NewParents, link_or_copy, populate_dir};
use crate::paths::write_error;

/// A change to a folder that is rolled back on drop unless committed. Rolling back needs no free disk space.
pub(crate) struct FolderChange {
    moves: Vec<Move>,
    _staging: Staging,
}

struct Move {
    to: PathBuf,
    /// The backup of the file that was replaced, if any.
    backup: Option<PathBuf>,
    _parents: NewParents,
}

impl FolderChange {
    /// Writes `copies` into `staging`, runs `check`, and then moves the files into `dir` in order.
    pub(crate) fn apply(
        staging: Staging,
        dir: &Path,
        copies: &Copies,
        check: impl FnOnce() -> Result<(), Error>,
    ) -> Result<Self, Error> {
        let (staged, backups) = (staging.join("new"), staging.join("old"));
        populate_dir(&staged, copies, &[])?;
        check()?;
        let mut change = Self { moves: Vec::new(), _staging: staging };
        for name in copies.names() {
            let to = dir.join(name);
            let failed = write_error(&to);
            let (backup, parents) = (to.exists().then(|| backups.join(name)), NewParents::create(&to)?);
            backup.iter().try_for_each(|backup| link_or_copy(&to, backup)).map_err(failed)?;
            rename(&staged.join(name), &to).map_err(failed)?;
            change.moves.push(Move { to: to.clone(), backup, _parents: parents });
            // Sync after each move, so that after a power failure no file exists without the files moved before it.
            sync_folder(parent(&to)).map_err(failed)?;
        }
        Ok(change)
    }

    pub(crate) fn commit(mut self) {
        self.moves.clear();
    }
}

impl Drop for FolderChange {
    fn drop(&mut self) {
        while let Some(last) = self.moves.pop() {
            let result =
                last.backup.as_ref().map_or_else(|| fs::remove_file(&last.to), |backup| rename(backup, &last.to));
            // Stop here: the file that could not be rolled back may depend on the files moved before it.
            if result.is_err() {
                return;
            }
        }
    }
}
