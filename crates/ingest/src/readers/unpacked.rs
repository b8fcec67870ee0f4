//! Opens files for the ballot scanner, decompressing or decoding them on the way if necessary.

use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use saylau_ballots::Again;
use saylau_sheets::input::InputPath;
use saylau_tally::finding::ReadAs;

use saylau_sheets::folder::ReadFile;
use saylau_sheets::opening::{Stamp, Wanted};

use crate::grouped::Digests;

/// Tells the scanner how to open a plain text file. One on disk is given by path, so it can be read in parallel.
pub(crate) fn plain(path: &InputPath) -> Again {
    if path.is_on_disk() {
        return Again::File(path.to_path_buf());
    }
    let path = path.clone();
    Again::Open(Arc::new(move || Ok(path.open()?)))
}

/// Collects the digest and encoding of a file that is decompressed or decoded while the scanner reads it.
#[derive(Default)]
pub struct Unpacked(Mutex<Option<(Stamp, Option<ReadAs>)>>);

impl Unpacked {
    /// Returns a function that opens the file, called `name` in messages, and a handle that receives its digest.
    #[expect(clippy::needless_pass_by_value, reason = "released so")]
    pub fn of(name: &str, path: PathBuf, wanted: &Wanted) -> (saylau_ballots::Open, Arc<Self>) {
        Self::with(name, InputPath::on_disk(&path), wanted, Digests::Wanted)
    }

    /// Like [`Self::of`], but for any input path, and computes the digest only if it is wanted.
    pub(crate) fn with(
        name: &str,
        path: InputPath,
        wanted: &Wanted,
        digests: Digests,
    ) -> (saylau_ballots::Open, Arc<Self>) {
        let found = Arc::new(Self::default());
        let (name, wanted, told) = (name.to_owned(), wanted.clone(), Arc::clone(&found));
        let open = move || -> io::Result<Box<dyn Read + Send>> {
            let opened = path.stream_to_count(&name, &wanted).map_err(io::Error::other)?;
            if digests == Digests::Unseen {
                opened.stamp.forgo();
            }
            // Keep the first pass's stamp: it reads to the end and has the digest, while a second reads a few rows.
            told.0.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert((opened.stamp, opened.read_as));
            Ok(opened.text)
        };
        (Arc::new(open), found)
    }

    /// The file's digest, length and encoding; `None` if it was not read to the end.
    pub fn file(&self) -> Option<ReadFile> {
        let found = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (stamp, read_as) = found.as_ref()?;
        let digest = stamp.take()?;
        Some(ReadFile { sha256: digest.sha256, length: digest.length, read_as: read_as.clone(), bytes: None })
    }
}
