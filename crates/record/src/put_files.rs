//! Puts single files on the disk, each of them whole or not at all.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use crate::error::Error;
use crate::staging::write_file;
use crate::staging::{Staging, folder_to_sync, hold, parent, sync_names};
use crate::windows::{rename, sync_name, when_free};

/// Puts files in their places. A former file of the same name stands there until the new one is on the disk.
///
/// The files belong together: whoever pulls the plug finds former ones or new ones, and at worst not all of them. What is no ordinary
/// file, such as a pipe, is written to as it is.
pub fn put_files(files: &[(&Path, &[u8])]) -> Result<(), Error> {
    let failed = |path: &Path, source| Error::Write { path: path.to_owned(), source };
    let mut ready = Vec::new();
    for (path, bytes) in files {
        let Some(target) = ordinary(path).map_err(|source| failed(path, source))? else {
            fs::write(path, bytes).map_err(|source| failed(path, source))?;
            continue;
        };
        let staging = Staging::of(&target)?;
        let fresh = staging.join("file");
        write_file(&fresh, bytes).map_err(|source| failed(path, source))?;
        if let Ok(former) = fs::metadata(&target) {
            if former.permissions().readonly() {
                let reason = "the file that is there is write-protected";
                return Err(failed(path, io::Error::new(io::ErrorKind::PermissionDenied, reason)));
            }
            fs::set_permissions(&fresh, former.permissions()).map_err(|source| failed(path, source))?;
        }
        ready.push((staging, fresh, target));
    }
    // Of several files all are of one run, also where two put theirs at once.
    let _held = match ready.as_slice() {
        [(.., first), _, ..] => hold(parent(first)).map_err(|source| failed(first, source))?,
        _ => None,
    };
    // Opened before anything changes: a run that may open no more files ends here.
    let opened =
        |(.., target): &(_, _, PathBuf)| folder_to_sync(parent(target)).map_err(|source| failed(target, source));
    let folders = ready.iter().map(opened).collect::<Result<Vec<_>, _>>()?;
    // The first one never stands beside others that were made for its predecessor.
    for (_, _, target) in ready.iter().skip(1) {
        match when_free(|| fs::remove_file(target)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(failed(target, error)),
            _ => {}
        }
    }
    for ((_staging, fresh, target), folder) in ready.into_iter().zip(folders) {
        rename(&fresh, &target).map_err(|source| failed(&target, source))?;
        folder
            .map_or_else(|| sync_name(&target), |folder| sync_names(&folder))
            .map_err(|source| failed(&target, source))?;
    }
    Ok(())
}

/// The place of a file that is there, behind all links, or of one that will be; nothing where it is no ordinary file.
fn ordinary(path: &Path) -> io::Result<Option<PathBuf>> {
    match fs::metadata(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Some(path.to_owned())),
        Err(error) => Err(error),
        Ok(metadata) if metadata.is_dir() => Err(io::ErrorKind::IsADirectory.into()),
        Ok(metadata) if metadata.is_file() => match fs::canonicalize(path) {
            // Another run has just taken it away to put its own there.
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Some(path.to_owned())),
            // Some drives of Windows, virtual ones among them, do not tell the full name of a file.
            Err(_) if cfg!(windows) => Ok(Some(path.to_owned())),
            place => place.map(Some),
        },
        Ok(_) => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_replaced_whole_and_nothing_stays_beside_them() {
        let folder = tempfile::tempdir().unwrap();
        let (one, other) = (folder.path().join("a.json"), folder.path().join("a.html"));
        for text in ["old", "new"] {
            put_files(&[(&one, text.as_bytes()), (&other, text.as_bytes())]).unwrap();
            assert_eq!([&one, &other].map(|path| fs::read_to_string(path).unwrap()), [text, text]);
        }
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[cfg(unix)]
    #[test]
    fn files_that_two_runs_put_at_once_are_all_of_one_of_them() {
        let folder = tempfile::tempdir().unwrap();
        let (one, other) = (folder.path().join("a.json"), folder.path().join("a.html"));
        for _ in 0..50 {
            std::thread::scope(|scope| {
                for text in ["first", "second"] {
                    let (one, other) = (&one, &other);
                    scope.spawn(move || put_files(&[(one, text.as_bytes()), (other, text.as_bytes())]).unwrap());
                }
            });
            assert_eq!(fs::read_to_string(&one).unwrap(), fs::read_to_string(&other).unwrap());
        }
    }

    #[test]
    fn where_one_cannot_be_written_the_others_stay_as_they_were() {
        let folder = tempfile::tempdir().unwrap();
        let (one, other) = (folder.path().join("a.json"), folder.path().join("a.html"));
        fs::write(&one, "old").unwrap();
        fs::create_dir(&other).unwrap();
        let error = put_files(&[(&one, b"new"), (&other, b"new")]).unwrap_err().to_string();
        assert!(error.contains("a.html"), "{error}");
        assert_eq!(fs::read_to_string(&one).unwrap(), "old");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
    }

    #[test]
    fn a_write_protected_file_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.json");
        fs::write(&file, "old").unwrap();
        let mut permissions = fs::metadata(&file).unwrap().permissions();
        permissions.set_readonly(true);
        fs::set_permissions(&file, permissions).unwrap();
        let error = put_files(&[(&file, b"new")]).unwrap_err().to_string();
        assert!(error.contains("a.json: the file that is there is write-protected"), "{error}");
        assert_eq!(fs::read_to_string(&file).unwrap(), "old");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[cfg(unix)]
    #[test]
    fn links_and_permissions_stay_and_a_device_is_no_file_to_replace() {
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
