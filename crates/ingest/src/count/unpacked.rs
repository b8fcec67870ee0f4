//! Opens files for the ballot scanner, decompressing or decoding them on the way if necessary.

use std::io::{self, Read};
use std::sync::{Arc, Mutex, PoisonError};

use saylau_sources::ballots::Content;
use saylau_sources::folder::ReadFile;
use saylau_sources::input::InputPath;
use saylau_sources::opening::{OpenSettings, Stamp};
use saylau_tally::finding::ReadAs;

use super::files::Digests;

/// Returns a way for the scanner to open a plain text file. A file on disk is passed by path, so that it can be read in
/// parallel.
pub(crate) fn plain(path: &InputPath) -> Content {
    if path.is_on_disk() {
        return Content::File(path.to_path_buf());
    }
    let path = path.clone();
    Content::Open(Arc::new(move || Ok(path.open()?)))
}

/// Collects the digest and encoding of a file that is decompressed or decoded while the scanner reads it.
#[derive(Default)]
pub(crate) struct Unpacked(Mutex<Option<(Stamp, Option<ReadAs>)>>);

impl Unpacked {
    /// Returns a function that opens the file, and a handle that receives its digest if `digests` asks for one. `name`
    /// identifies the file in messages.
    pub(crate) fn from_input(
        name: &str,
        path: InputPath,
        wanted: &OpenSettings,
        digests: Digests,
    ) -> (saylau_sources::ballots::Open, Arc<Self>) {
        let handle = Arc::new(Self::default());
        let (name, wanted, writer) = (name.to_owned(), wanted.clone(), Arc::clone(&handle));
        let open = move || -> io::Result<Box<dyn Read + Send>> {
            let opened = path.stream_to_count(&name, &wanted).map_err(io::Error::other)?;
            if digests == Digests::Skip {
                opened.stamp.skip_digest();
            }
            // Keep the stamp from the first pass, which reads the whole file and so has the digest. A second pass reads
            // only a few rows.
            writer.0.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert((opened.stamp, opened.read_as));
            Ok(opened.text)
        };
        (Arc::new(open), handle)
    }

    /// Returns the file's digest, length and encoding, or `None` if it was not read to the end.
    pub(crate) fn file(&self) -> Option<ReadFile> {
        let found = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (stamp, read_as) = found.as_ref()?;
        Some(ReadFile::streamed(stamp.take()?, read_as.clone()))
    }
}
