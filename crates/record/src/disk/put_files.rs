//! Writes individual files atomically.

use std::path::{Path, PathBuf};
use std::{fs, io};

use super::staging::{Staging, failed, hold, open_for_sync, parent, sync_entries, write_file};
use super::windows::{rename, retry_if_in_use, sync_file_entry};
use crate::error::Error;

/// Writes a group of files. Existing files are kept until all new contents have been flushed to disk.
///
/// After a crash, some files may be missing, but old and new files are never mixed. Special files, such as pipes, are
/// written to directly.
///
/// # Errors
///
/// Returns [`Error::Write`] if a path is a folder or a read-only file, if another process keeps the folder locked, or
/// if an I/O operation fails.
pub fn put_files(files: &[(&Path, &[u8])]) -> Result<(), Error> {
    let mut staged = Vec::new();
    for (path, bytes) in files {
        let failed = |source| failed(path, source);
        let Some(target) = resolve_regular_file(path).map_err(failed)? else {
            fs::write(path, bytes).map_err(failed)?;
            continue;
        };
        let staging = Staging::new(&target)?;
        let temporary = staging.join("file");
        write_file(&temporary, bytes).map_err(failed)?;
        if let Ok(existing) = fs::metadata(&target) {
            if existing.permissions().readonly() {
                let reason = "the existing file is write-protected";
                return Err(failed(io::Error::new(io::ErrorKind::PermissionDenied, reason)));
            }
            fs::set_permissions(&temporary, existing.permissions()).map_err(failed)?;
        }
        staged.push((staging, temporary, target));
    }
    // Lock the folder so that concurrent runs cannot mix their files.
    let _lock = match staged.as_slice() {
        [(.., first), _, ..] => hold(parent(first)).map_err(|source| failed(first, source))?,
        _ => None,
    };
    // Open the folders first, so that running out of file descriptors fails before anything has changed.
    let open_parent =
        |(.., target): &(_, _, PathBuf)| open_for_sync(parent(target)).map_err(|source| failed(target, source));
    let folders = staged.iter().map(open_parent).collect::<Result<Vec<_>, _>>()?;
    // Remove the other old files first, so that they never appear next to the new first file.
    for (_, _, target) in staged.iter().skip(1) {
        match retry_if_in_use(|| fs::remove_file(target)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(failed(target, error)),
            _ => {}
        }
    }
    for ((_staging, temporary, target), folder) in staged.into_iter().zip(folders) {
        rename(&temporary, &target)
            .and_then(|()| folder.map_or_else(|| sync_file_entry(&target), |folder| sync_entries(&folder)))
            .map_err(|source| failed(&target, source))?;
    }
    Ok(())
}

/// Resolves symlinks in `path`, which need not exist. Returns `None` for a special file, such as a pipe.
fn resolve_regular_file(path: &Path) -> io::Result<Option<PathBuf>> {
    match fs::metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Some(path.to_owned())),
        Err(error) => Err(error),
        Ok(metadata) if metadata.is_dir() => Err(io::ErrorKind::IsADirectory.into()),
        Ok(metadata) if metadata.is_file() => match fs::canonicalize(path) {
            // Another run has just removed the file in order to replace it.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Some(path.to_owned())),
            // Canonicalisation fails on some Windows drives, such as virtual ones.
            Err(_) if cfg!(windows) => Ok(Some(path.to_owned())),
            resolved => resolved.map(Some),
        },
        Ok(_) => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaces_files_without_leftovers() {
        let folder = tempfile::tempdir().unwrap();
        let (json, html) = (folder.path().join("a.json"), folder.path().join("a.html"));
        for text in ["old", "new"] {
            put_files(&[(&json, text.as_bytes()), (&html, text.as_bytes())]).unwrap();
            assert_eq!([&json, &html].map(|path| fs::read_to_string(path).unwrap()), [text, text]);
        }
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[cfg(unix)]
    #[test]
    fn concurrent_writes_are_not_mixed() {
        let folder = tempfile::tempdir().unwrap();
        let (json, html) = (folder.path().join("a.json"), folder.path().join("a.html"));
        for _ in 0..50 {
            std::thread::scope(|scope| {
                for text in ["first", "second"] {
                    let (json, html) = (&json, &html);
                    scope.spawn(move || put_files(&[(json, text.as_bytes()), (html, text.as_bytes())]).unwrap());
                }
            });
            assert_eq!(fs::read_to_string(&json).unwrap(), fs::read_to_string(&html).unwrap());
        }
    }

    #[test]
    fn failed_write_leaves_other_files_unchanged() {
        let folder = tempfile::tempdir().unwrap();
        let (json, html) = (folder.path().join("a.json"), folder.path().join("a.html"));
        fs::write(&json, "old").unwrap();
        fs::create_dir(&html).unwrap();
        let error = put_files(&[(&json, b"new"), (&html, b"new")]).unwrap_err().to_string();
        assert!(error.contains("a.html"), "{error}");
        assert_eq!(fs::read_to_string(&json).unwrap(), "old");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[test]
    fn read_only_file_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.json");
        fs::write(&file, "old").unwrap();
        let mut permissions = fs::metadata(&file).unwrap().permissions();
        permissions.set_readonly(true);
        fs::set_permissions(&file, permissions).unwrap();
        let error = put_files(&[(&file, b"new")]).unwrap_err().to_string();
        assert!(error.contains("a.json: the existing file is write-protected"), "{error}");
        assert_eq!(fs::read_to_string(&file).unwrap(), "old");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[cfg(unix)]
    #[test]
    fn preserves_symlinks_permissions_and_devices() {
        use std::os::unix::fs::{FileTypeExt as _, PermissionsExt as _, symlink};
        let folder = tempfile::tempdir().unwrap();
        let (file, link) = (folder.path().join("file"), folder.path().join("link"));
        fs::write(&file, "old").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o640)).unwrap();
        symlink(&file, &link).unwrap();
        put_files(&[(&link, b"new")]).unwrap();
        assert!(fs::symlink_metadata(&link).unwrap().is_symlink());
        assert_eq!(fs::read_to_string(&file).unwrap(), "new");
        assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o640);
        put_files(&[(Path::new("/dev/null"), b"new")]).unwrap();
        assert!(fs::metadata("/dev/null").unwrap().file_type().is_char_device());
    }
}
