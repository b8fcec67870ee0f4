//! Detects whether an input has changed without reading it again.

use std::fs::Metadata;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::input::ReadAt;

/// The state of an input. Equal versions have equal contents.
pub(crate) enum FileVersion {
    /// In-memory bytes.
    Held(Arc<dyn ReadAt>),
    /// A file with its length and the time of its last change.
    OnDisk(PathBuf, u64, SystemTime),
}

impl FileVersion {
    /// Returns the version of a file, or `None` if it changed so recently that a further change could get the same
    /// timestamp.
    pub(crate) fn on_disk(path: &Path) -> Option<Self> {
        let metadata = path.metadata().ok()?;
        let changed = last_change(&metadata)?;
        let has_fraction = changed.duration_since(UNIX_EPOCH).ok()?.subsec_nanos() > 0;
        let resolution = Duration::from_millis(if has_fraction { 50 } else { 2000 });
        (changed.elapsed().ok()? > resolution).then(|| Self::OnDisk(path.to_owned(), metadata.len(), changed))
    }
}

impl PartialEq for FileVersion {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Held(one), Self::Held(other)) => Arc::ptr_eq(one, other),
            (Self::OnDisk(path, length, time), Self::OnDisk(other_path, other_length, other_time)) => {
                (path, length, time) == (other_path, other_length, other_time)
            }
            _ => false,
        }
    }
}

/// Returns the change time, which unlike the modification time cannot be set by a program that copies a file.
#[cfg(unix)]
fn last_change(metadata: &Metadata) -> Option<SystemTime> {
    use std::os::unix::fs::MetadataExt;
    UNIX_EPOCH.checked_add(Duration::new(metadata.ctime().try_into().ok()?, metadata.ctime_nsec().try_into().ok()?))
}

#[cfg(not(unix))]
fn last_change(metadata: &Metadata) -> Option<SystemTime> {
    metadata.modified().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settled(path: &Path) -> FileVersion {
        loop {
            match FileVersion::on_disk(path) {
                Some(version) => return version,
                None => std::thread::sleep(Duration::from_millis(10)),
            }
        }
    }

    #[test]
    fn same_length_edit_changes_version() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "1").unwrap();
        let before = settled(file.path());
        assert!(settled(file.path()) == before);
        std::fs::write(&file, "2").unwrap();
        assert!(settled(file.path()) != before);
    }
}
