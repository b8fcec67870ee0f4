//! Puts a result on the disk, all of it or none.
//!
//! Everything goes into a new folder beside the target, is flushed to the disk, and only then takes the target's name. Whoever
//! pulls the plug finds the old result, or none, but never half of one; on Linux a former result and the new one change places in one
//! move.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::bundle::{Bundle, Form};
use crate::error::Error;
use crate::left_behind::is_left_behind;
use crate::result_file::result_file;
use crate::staging::{Staging, failed, hold, overtaken, parent, put, sync_folder, write_file};
use crate::{digest, signatures};
use saylau_tally::message::{Message, say};

/// What was written.
#[derive(Clone, Debug)]
pub struct Written {
    /// The folder of the result.
    pub folder: PathBuf,
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The files with their lengths in bytes and their SHA-256 digests.
    pub files: Vec<(&'static str, u64, String)>,
}

/// Takes the bytes of a file piece by piece.
#[doc(hidden)]
pub type Pieces<'p> = &'p mut dyn FnMut(&[u8]) -> Result<(), Error>;

/// A file of a result that is made while it is written, for it may be too long to be held.
#[doc(hidden)]
pub struct Streamed<'s> {
    pub name: &'static str,
    pub sha256: &'s str,
    pub make: &'s dyn Fn(Pieces) -> Result<(), Error>,
}

impl Streamed<'_> {
    /// Writes the file into a folder, flushes it to the disk and gives its length.
    fn write(&self, folder: &Path) -> Result<u64, Error> {
        let path = folder.join(self.name);
        let failed = |source| failed(&path, source);
        let (mut file, mut length) = (fs::File::create_new(&path).map_err(failed)?, 0);
        (self.make)(&mut |piece| {
            length += piece.len() as u64;
            io::Write::write_all(&mut file, piece).map_err(failed)
        })?;
        file.sync_all().map_err(failed)?;
        Ok(length)
    }
}

impl Bundle {
    /// Whether writing into `out` replaces a former result; an error where it would be refused.
    #[doc(hidden)]
    pub fn replaces(&self, out: &Path) -> Result<bool, Error> {
        // Whoever stands in a folder that is replaced as a whole would find nothing there any more.
        if out.file_name().is_none() {
            return Err(Error::NoName { path: out.to_owned() });
        }
        is_former_result(out, self.form)
    }

    /// Puts the files into the folder `out`, all of them or none.
    pub fn write(&self, out: &Path) -> Result<Written, Error> {
        self.write_with(out, None)
    }

    /// The same with one more file, which the list of digests names already.
    #[doc(hidden)]
    pub fn write_with(&self, out: &Path, streamed: Option<&Streamed>) -> Result<Written, Error> {
        let replaces = self.replaces(out)?;
        fs::create_dir_all(parent(out)).map_err(|source| failed(parent(out), source))?;
        let staging = Staging::of(out)?;
        let fresh = staging.join("result");
        fs::create_dir(&fresh).map_err(|source| failed(&fresh, source))?;
        for (name, bytes) in &self.files {
            let path = fresh.join(name);
            write_file(&path, bytes).map_err(|source| failed(&path, source))?;
        }
        let mut files = Vec::new();
        if let Some(streamed) = streamed {
            files.push((streamed.name, streamed.write(&fresh)?, streamed.sha256.to_owned()));
        }
        sync_folder(&fresh).map_err(|source| failed(&fresh, source))?;
        let held = if replaces { hold(out).map_err(|source| overtaken(out, source))? } else { None };
        // Meanwhile somebody may have signed it.
        if replaces && !is_former_result(out, self.form)? {
            return Err(Error::Overtaken { path: out.to_owned() });
        }
        put(&fresh, out, replaces)?;
        drop(held);
        let length = |bytes: &[u8]| u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        files.extend(self.files.iter().map(|(name, bytes)| (*name, length(bytes), digest::sha256(bytes))));
        if streamed.is_some() {
            files.sort();
        }
        Ok(Written { folder: out.to_owned(), record_sha256: self.record_sha256(), files })
    }
}

/// Whether `out` is a former result of the same kind that may be replaced; an error where it is anything else that exists.
fn is_former_result(out: &Path, form: &Form) -> Result<bool, Error> {
    let refuse = |reason: Message| Err(Error::NotAResult { path: out.to_owned(), name: form.name.clone(), reason });
    match fs::symlink_metadata(out) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(false),
        Err(source) => return Err(Error::Read { path: out.to_owned(), source }),
        Ok(metadata) if !metadata.is_dir() => return refuse(say!("it is not a folder")),
        Ok(_) => {}
    }
    let mut empty = true;
    for entry in fs::read_dir(out).map_err(|source| Error::Read { path: out.to_owned(), source })? {
        let entry = entry.map_err(|source| Error::Read { path: out.to_owned(), source })?;
        if is_left_behind(&entry) {
            continue;
        }
        let name = entry.file_name();
        empty = false;
        if form.signed && name.to_str() == Some(signatures::FOLDER) {
            let sha256 =
                result_file(&out.join("record.json")).map(|record| digest::sha256(&record)).unwrap_or_default();
            return Err(Error::Signed { path: out.to_owned(), sha256 });
        }
        if name.to_str().and_then(|name| form.file(name)).is_none() {
            return refuse(say!("it holds `{}`", name.to_string_lossy()));
        }
    }
    match result_file(&out.join(form.key_file)) {
        Ok(bytes) if is_of_form(&bytes, form) => Ok(true),
        Ok(_) => refuse(say!("its {} is of another program or of another kind", form.key_file)),
        Err(Error::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound && empty => Ok(true),
        Err(Error::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound => {
            refuse(say!("it has no {}", form.key_file))
        }
        Err(error) => Err(error),
    }
}

fn is_of_form(bytes: &[u8], form: &Form) -> bool {
    serde_json::from_slice::<serde_json::Value>(bytes)
        .is_ok_and(|value| value.get("format").and_then(serde_json::Value::as_str) == Some(form.format))
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;
    use crate::staging::{exchange, flushed, replace};

    /// A folder with a fresh result that holds the word `new`, and the target `out` with another that holds `old`.
    fn fresh_and_old() -> (TempDir, Staging, PathBuf, PathBuf) {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        let staging = Staging::of(&out).unwrap();
        let fresh = staging.join("result");
        for (path, text) in [(&fresh, "new"), (&out, "old")] {
            fs::create_dir(path).unwrap();
            fs::write(path.join("record.json"), text).unwrap();
        }
        (folder, staging, fresh, out)
    }

    fn names(folder: &TempDir) -> Vec<std::ffi::OsString> {
        let mut names: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        names
    }

    type Way = fn(&Path, &Path) -> Result<(), Error>;

    /// Both ways of replacing a folder.
    const WAYS: [Way; 2] = [|fresh, out| put(fresh, out, true), replace];

    #[test]
    fn a_result_is_replaced_in_one_move_and_in_two_and_nothing_stays_beside_it() {
        for put in WAYS {
            let (folder, staging, fresh, out) = fresh_and_old();
            fs::create_dir(folder.path().join(".saylau-old-someone")).unwrap();
            put(&fresh, &out).unwrap();
            drop(staging);
            assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "new");
            assert_eq!(names(&folder), [".saylau-old-someone", "result"], "what others left is not touched");
        }
    }

    #[test]
    fn a_run_that_another_one_overtook_says_so_and_leaves_the_result_alone() {
        let (folder, staging, fresh, out) = fresh_and_old();
        // The target was not there when this run looked, and holds a result now.
        let error = put(&fresh, &out, false).unwrap_err().to_string();
        assert!(error.contains("another run wrote") && error.contains("at the same time"), "{error}");
        drop(staging);
        assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "old");
        assert_eq!(names(&folder), ["result"]);
        // The target was there, and another run that cannot swap folders has it moved away for a moment.
        for put in WAYS {
            let (_folder, _staging, fresh, out) = fresh_and_old();
            fs::remove_dir_all(&out).unwrap();
            let error = put(&fresh, &out).unwrap_err().to_string();
            assert!(error.contains("at the same time"), "{error}");
        }
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn a_move_that_cannot_be_flushed_is_taken_back() {
        let (_folder, _staging, fresh, out) = fresh_and_old();
        put(&fresh, &out, true).unwrap();
        let nowhere = out.join("no-folder/result");
        assert!(flushed(&nowhere, || exchange(&fresh, &out)).is_err());
        assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "old");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn there_is_no_moment_without_a_result() {
        use std::sync::atomic::{AtomicBool, Ordering};
        let (_folder, _staging, fresh, out) = fresh_and_old();
        let done = AtomicBool::new(false);
        let missing = std::thread::scope(|scope| {
            let reader = scope.spawn(|| {
                let mut missing = 0_u32;
                while !done.load(Ordering::Relaxed) {
                    missing += u32::from(!out.exists());
                }
                missing
            });
            for _ in 0..2_000 {
                put(&fresh, &out, true).unwrap();
            }
            done.store(true, Ordering::Relaxed);
            reader.join().unwrap()
        });
        assert_eq!(missing, 0);
    }
}
