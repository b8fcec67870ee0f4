//! Writes a result folder atomically.
//!
//! The files are written to a staging folder next to the target, flushed to disk and then renamed into place. A crash
//! never leaves a partial result. On Linux, the old and new results are swapped atomically; elsewhere, there is a brief
//! moment with neither.

use std::path::{Path, PathBuf};
use std::{fs, io};

use saylau_i18n::message::{Message, msg};

use super::left_behind::is_left_behind;
use super::overwrite::Overwrite;
use super::result_file::result_file;
use super::staging::{Staging, failed, hold, overtaken, parent, put, sync_folder, write_file};
use crate::bundle::{Bundle, Form};
use crate::digest;
use crate::error::Error;
use crate::release::is_later;
use crate::signing::signatures;

/// A summary of a written result.
#[derive(Clone, Debug)]
pub struct Written {
    /// The result folder.
    pub folder: PathBuf,
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The name, size in bytes and SHA-256 digest of each file.
    pub files: Vec<(&'static str, u64, String)>,
    /// The folder in which the replaced result was kept, if it had another outcome.
    pub kept: Option<PathBuf>,
}

/// A callback that receives the contents of a file in chunks.
pub type ChunkSink<'p> = &'p mut dyn FnMut(&[u8]) -> Result<(), Error>;

/// A file that is generated while it is written, because it may be too large to keep in memory.
pub struct Streamed<'s> {
    /// The name of the file.
    pub name: &'static str,
    /// Its SHA-256 digest.
    pub sha256: &'s str,
    /// Produces its contents.
    pub make: &'s dyn Fn(ChunkSink) -> Result<(), Error>,
}

impl Streamed<'_> {
    /// Writes the file into `folder`, flushes it to disk and returns its size.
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
    /// Returns `true` if writing to `out` would replace an earlier result or an empty folder.
    ///
    /// # Errors
    ///
    /// Returns an error if `out` has no final name component, cannot be read, is a signed result, or contains anything
    /// other than a result of this kind.
    pub fn replaces(&self, out: &Path) -> Result<bool, Error> {
        // Replacing a path such as `.` would leave the user's shell in a deleted folder.
        if out.file_name().is_none() {
            return Err(Error::NoName { path: out.to_owned() });
        }
        is_replaceable(out, self.form)
    }

    /// Writes the files to the folder `out` atomically.
    ///
    /// # Errors
    ///
    /// Returns an error if `out` is not a replaceable result, another run writes it concurrently, or an I/O operation
    /// fails.
    pub fn write(&self, out: &Path) -> Result<Written, Error> {
        self.write_with(out, None, &|| Ok(Overwrite::Delete))
    }

    /// Like [`write`](Self::write), but adds a streamed file, which must already be in the list of digests, and
    /// lets `decide` determine what happens to a result in `out`.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`write`](Self::write), and any error from `decide` or from generating the streamed
    /// file.
    pub fn write_with(
        &self,
        out: &Path,
        streamed: Option<&Streamed>,
        decide: &dyn Fn() -> Result<Overwrite, Error>,
    ) -> Result<Written, Error> {
        let replaces = self.replaces(out)?;
        fs::create_dir_all(parent(out)).map_err(|source| failed(parent(out), source))?;
        let staging = Staging::new(out)?;
        let staged = staging.join("result");
        fs::create_dir(&staged).map_err(|source| failed(&staged, source))?;
        for (name, bytes) in &self.files {
            let path = staged.join(name);
            write_file(&path, bytes).map_err(|source| failed(&path, source))?;
        }
        let mut files = Vec::new();
        if let Some(streamed) = streamed {
            files.push((streamed.name, streamed.write(&staged)?, streamed.sha256.to_owned()));
        }
        sync_folder(&staged).map_err(|source| failed(&staged, source))?;
        let lock = if replaces { hold(out).map_err(|source| overtaken(out, source))? } else { None };
        // Check again under the lock, since the result may have been signed in the meantime.
        if replaces && !is_replaceable(out, self.form)? {
            return Err(Error::Overtaken { path: out.to_owned() });
        }
        let must_keep = out.join(self.form.key_file).exists() && decide()? == Overwrite::Keep;
        let kept = must_keep.then(|| kept_path(out, self.form)).transpose()?;
        // The result is copied first, so that it exists under one of its names at every moment.
        let copy = kept.as_deref().filter(|kept| !has_same_record(kept, out, self.form));
        copy.map(|kept| copy_result(out, kept, &staging)).transpose()?;
        put(&staged, out, replaces).inspect_err(|_| drop(copy.map(|kept| fs::rename(kept, staging.join("kept")))))?;
        drop(lock);

        files.extend(self.files.iter().map(|(name, bytes)| (*name, bytes.len() as u64, digest::sha256(bytes))));
        if streamed.is_some() {
            files.sort();
        }
        Ok(Written { folder: out.to_owned(), record_sha256: self.record_sha256(), files, kept })
    }
}

/// Returns the sibling folder `NAME-replaced-DIGEST`, in which the result in `out` is kept.
fn kept_path(out: &Path, form: &Form) -> Result<PathBuf, Error> {
    let mut name = out.file_name().unwrap_or_default().to_owned();
    name.push(format!("-replaced-{}", &digest::sha256(&result_file(&out.join(form.key_file))?)[..8]));
    Ok(out.with_file_name(name))
}

fn has_same_record(a: &Path, b: &Path, form: &Form) -> bool {
    let [a, b] = [a, b].map(|result| result_file(&result.join(form.key_file)).ok());
    a.is_some() && a == b
}

/// Copies the result in `out` to the new folder `kept` atomically.
fn copy_result(out: &Path, kept: &Path, staging: &Staging) -> Result<(), Error> {
    let staged = staging.join("kept");
    let copy = || {
        fs::create_dir(&staged)?;
        fs::set_permissions(&staged, out.metadata()?.permissions())?;
        for entry in fs::read_dir(out)? {
            let entry = entry?;
            let (from, to) = (entry.path(), staged.join(entry.file_name()));
            fs::hard_link(&from, &to).or_else(|_| write_file(&to, &fs::read(&from)?))?;
        }
        sync_folder(&staged)
    };
    copy().map_err(|source| failed(kept, source))?;
    staging.put("kept", kept)
}

/// Returns `true` if `out` is an empty folder or an unsigned result of the same kind, and `false` if it does not exist.
/// Anything else is an error.
fn is_replaceable(out: &Path, form: &Form) -> Result<bool, Error> {
    let reject = |reason: Message| Err(Error::NotAResult { path: out.to_owned(), name: form.name.clone(), reason });
    let unreadable = |source| Error::Read { path: out.to_owned(), source };
    match fs::symlink_metadata(out) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(false),
        Err(source) => return Err(unreadable(source)),
        Ok(metadata) if !metadata.is_dir() => return reject(msg!("reason-not-folder")),
        Ok(_) => {}
    }
    let mut empty = true;
    for entry in fs::read_dir(out).map_err(unreadable)? {
        let entry = entry.map_err(unreadable)?;
        if is_left_behind(&entry) {
            continue;
        }
        let name = entry.file_name();
        empty = false;
        if form.signed && name.to_str() == Some(signatures::FOLDER) {
            let sha256 = result_file(&out.join("record.json")).map_or_default(|record| digest::sha256(&record));
            return Err(Error::Signed { path: out.to_owned(), sha256 });
        }
        if name.to_str().and_then(|name| form.file(name)).is_none() {
            return reject(msg!("reason-extra-file", name = name.to_string_lossy()));
        }
    }
    match result_file(&out.join(form.key_file)) {
        Ok(bytes) if has_format(&bytes, form) => Ok(true),
        Ok(_) => reject(msg!("reason-foreign-format", file = form.key_file)),
        Err(Error::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound => {
            if empty {
                Ok(true)
            } else {
                reject(msg!("reason-file-missing", file = form.key_file))
            }
        }
        Err(error) => Err(error),
    }
}

fn has_format(bytes: &[u8], form: &Form) -> bool {
    serde_json::from_slice::<serde_json::Value>(bytes).is_ok_and(|value| {
        value["format"].as_str().is_some_and(|format| format == form.format || is_later(form.format, format))
    })
}

#[cfg(test)]
mod tests {
    use saylau_testing::Like;
    use tempfile::TempDir;

    use super::*;
    use crate::disk::staging::{exchange, replace, sync_or_roll_back};

    /// Creates a staged result that contains `new` and a target folder that contains `old`.
    fn setup() -> (TempDir, Staging, PathBuf, PathBuf) {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        let staging = Staging::new(&out).unwrap();
        let staged = staging.join("result");
        for (path, text) in [(&staged, "new"), (&out, "old")] {
            fs::create_dir(path).unwrap();
            fs::write(path.join("record.json"), text).unwrap();
        }
        (folder, staging, staged, out)
    }

    fn names(folder: &TempDir) -> Vec<std::ffi::OsString> {
        let mut names: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        names
    }

    type ReplaceFn = fn(&Path, &Path) -> Result<(), Error>;

    /// The atomic and the two-step method of replacing a folder.
    const REPLACE_METHODS: [ReplaceFn; 2] = [|staged, out| put(staged, out, true), replace];

    #[test]
    fn replaces_result_without_leftovers() {
        for put in REPLACE_METHODS {
            let (folder, staging, staged, out) = setup();
            fs::create_dir(folder.path().join(".saylau-old-someone")).unwrap();
            put(&staged, &out).unwrap();
            drop(staging);
            assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "new");
            assert_eq!(names(&folder), [".saylau-old-someone", "result"], "other runs' folders must be kept");
        }
    }

    #[test]
    fn concurrent_write_is_detected() {
        let (folder, staging, staged, out) = setup();
        // The target did not exist when this run checked, but now contains a result.
        let error = put(&staged, &out, false).unwrap_err().to_string();
        assert!(error.contains_like("@concurrent-write()") && error.contains_like("@concurrent-write()"), "{error}");
        drop(staging);
        assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "old");
        assert_eq!(names(&folder), ["result"]);
        // The target existed, but another run has moved it aside during a two-step replacement.
        for put in REPLACE_METHODS {
            let (_folder, _staging, staged, out) = setup();
            fs::remove_dir_all(&out).unwrap();
            let error = put(&staged, &out).unwrap_err().to_string();
            assert!(error.contains_like("@concurrent-write()"), "{error}");
        }
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn failed_sync_rolls_back() {
        let (_folder, _staging, staged, out) = setup();
        put(&staged, &out, true).unwrap();
        let nowhere = out.join("no-folder/result");
        assert!(sync_or_roll_back(&nowhere, || exchange(&staged, &out)).is_err());
        assert_eq!(fs::read_to_string(out.join("record.json")).unwrap(), "old");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn target_always_exists_during_swap() {
        use std::sync::atomic::{AtomicBool, Ordering};
        let (_folder, _staging, staged, out) = setup();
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
                put(&staged, &out, true).unwrap();
            }
            done.store(true, Ordering::Relaxed);
            reader.join().unwrap()
        });
        assert_eq!(missing, 0);
    }
}
