//! Moves files into a folder one by one, and takes them back unless the whole change is kept.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_record::staging::{Staging, parent, rename, sync_folder};
use saylau_tally::message::say;

use crate::Error;
use crate::election_folder::{Copies, NewParents, fill, link_or_copy};
use crate::paths::cannot;

/// A change that is undone when this is dropped. Undoing needs no room on the disk.
pub(crate) struct FolderChange {
    moves: Vec<Move>,
    _staging: Staging,
}

struct Move {
    to: PathBuf,
    /// Where the file is that stood there.
    former: Option<PathBuf>,
    _parents: NewParents,
}

impl FolderChange {
    /// Makes all copies in `staging`, and unless `check` objects then, gives them their names in `place`, in their order.
    pub(crate) fn make(
        staging: Staging,
        place: &Path,
        copies: &Copies,
        check: impl FnOnce() -> Result<(), Error>,
    ) -> Result<Self, Error> {
        let (fresh, old) = (staging.join("new"), staging.join("old"));
        fill(&fresh, copies, &[])?;
        check()?;
        let mut change = Self { moves: Vec::new(), _staging: staging };
        for name in copies.names() {
            let to = place.join(name);
            let failed = |error| cannot(&say!("write"), &to, &error);
            let (former, parents) = (to.exists().then(|| old.join(name)), NewParents::of(&to)?);
            former.iter().try_for_each(|former| link_or_copy(&to, former)).map_err(failed)?;
            rename(&fresh.join(name), &to).map_err(failed)?;
            change.moves.push(Move { to: to.clone(), former, _parents: parents });
            // After a power cut no file may be there without those before it.
            sync_folder(parent(&to)).map_err(failed)?;
        }
        Ok(change)
    }

    pub(crate) fn keep(mut self) {
        self.moves.clear();
    }
}

impl Drop for FolderChange {
    fn drop(&mut self) {
        while let Some(last) = self.moves.pop() {
            let undone =
                last.former.as_ref().map_or_else(|| fs::remove_file(&last.to), |former| rename(former, &last.to));
            // A file that stays may need those before it.
            if undone.is_err() {
                return;
            }
        }
    }
}
