//! Reads files from an untrusted result folder.

use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::Path;

use crate::error::Error;

/// The maximum size of a file in a result. A national count needs only a few megabytes.
const MAX_BYTES: u64 = 1 << 30;

/// Reads a file from a result folder.
///
/// Only regular files are accepted: a pipe could block, a device could be endless, and a symlink could expose one of
/// the user's private files.
///
/// # Errors
///
/// Returns [`Error::Read`] if `path` is not a regular file, is larger than 1 GiB or cannot be read.
pub fn result_file(path: &Path) -> Result<Vec<u8>, Error> {
    let read = || {
        if !fs::symlink_metadata(path)?.is_file() {
            return Err(io::Error::new(io::ErrorKind::InvalidInput, "not a regular file"));
        }
        let mut bytes = Vec::new();
        File::open(path)?.take(MAX_BYTES + 1).read_to_end(&mut bytes)?;
        if bytes.len() as u64 <= MAX_BYTES {
            return Ok(bytes);
        }
        Err(io::Error::new(io::ErrorKind::InvalidData, format!("it is larger than {MAX_BYTES} bytes")))
    };
    read().map_err(|source| Error::Read { path: path.to_owned(), source })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_only_regular_files() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("record.json");
        fs::write(&path, "{}").unwrap();
        assert_eq!(result_file(&path).unwrap(), b"{}");
        assert!(result_file(folder.path()).unwrap_err().to_string().contains("not a regular file"));
        #[cfg(unix)]
        {
            let link = folder.path().join("results.csv");
            std::os::unix::fs::symlink("/dev/zero", &link).unwrap();
            assert!(result_file(&link).unwrap_err().to_string().contains("results.csv: not a regular file"));
            let link = folder.path().join("findings.csv");
            std::os::unix::fs::symlink("record.json", &link).unwrap();
            assert!(result_file(&link).unwrap_err().to_string().contains("findings.csv: not a regular file"));
        }
    }
}
