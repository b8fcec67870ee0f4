//! Hashes a file's raw bytes while it is read.

use std::io::{self, Read};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use base16ct::lower::encode_string as hexadecimal;
use sha2::{Digest as _, Sha256};

/// A file's digest and length.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Digest {
    /// The SHA-256 digest in lower-case hex.
    pub sha256: String,
    /// Its length in bytes.
    pub length: u64,
}

/// A handle that receives a file's digest once the file has been fully read.
#[derive(Clone, Default)]
pub struct Stamp(Arc<Shared>);

#[derive(Default)]
struct Shared {
    digest: OnceLock<Digest>,
    skips_hashing: AtomicBool,
}

impl Stamp {
    /// Creates a handle for a known digest.
    pub fn from_digest(digest: Digest) -> Self {
        Self(Arc::new(Shared { digest: digest.into(), ..Shared::default() }))
    }

    /// Returns the digest, or `None` if the file has not been fully read.
    pub fn take(&self) -> Option<Digest> {
        self.0.digest.get().cloned()
    }

    /// Skips hashing. Unless the file has already been read, the digest is left empty and only the length is recorded.
    pub fn skip_digest(&self) {
        self.0.skips_hashing.store(true, Ordering::Relaxed);
    }
}

/// A file that is hashed while it is read.
pub(super) struct Digested {
    source: Box<dyn Read + Send>,
    /// `None` once the end has been reached.
    hasher: Option<Sha256>,
    length: u64,
    stamp: Stamp,
}

impl Digested {
    /// Wraps `source`, and returns the handle that will receive its digest.
    pub(super) fn new(source: impl Read + Send + 'static) -> (Self, Stamp) {
        let stamp = Stamp::default();
        (Self { source: Box::new(source), hasher: Some(Sha256::default()), length: 0, stamp: stamp.clone() }, stamp)
    }
}

impl Read for Digested {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.source.read(buffer)?;
        if let Some(hasher) = &mut self.hasher {
            let is_wanted = !self.stamp.0.skips_hashing.load(Ordering::Relaxed);
            if is_wanted {
                hasher.update(&buffer[..read]);
            }
            self.length += read as u64;
            if read == 0 && !buffer.is_empty() {
                let sha256 = match self.hasher.take() {
                    Some(hasher) if is_wanted => hexadecimal(&hasher.finalize()),
                    _ => String::new(),
                };
                self.stamp.0.digest.get_or_init(|| Digest { sha256, length: self.length });
            }
        }
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_is_available_at_end_and_matches_sha256sum() {
        let (mut file, stamp) = Digested::new(&b"abc"[..]);
        assert_eq!(stamp.take(), None);
        file.read_to_end(&mut Vec::new()).unwrap();
        let sha256 = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad".to_owned();
        assert_eq!(stamp.take(), Some(Digest { sha256, length: 3 }));
    }
}
