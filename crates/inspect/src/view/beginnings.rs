//! Copies the start of a pipe, or of a file too long to wait for, so that the copy can be inspected instead.

use std::io::{self, Read};
use std::path::Path;

use saylau_draft::request::opening::{BYTES, LONG_TABLE_SAMPLE_BYTES};
use saylau_draft::request::{InspectOptions, Request};
use saylau_draft::source::export::FileRead;
use saylau_draft::source::{files, is_markup, wanted};
use saylau_sheets::error::Error;
use saylau_sheets::input::{InputPath, Store};
use saylau_sheets::opening::{self, Opened, explain};

use super::inspected::Inspected;
use crate::plan::is_pipe;

/// The inputs to inspect, with pipes and long files replaced by samples that can be read in full and repeatedly.
pub(super) struct SampledInputs {
    pub paths: Vec<InputPath>,
    /// The path of each sample, with a record of its original file.
    copies: Vec<(InputPath, FileRead)>,
    /// The files that were skipped because the byte limit was reached.
    unread: Vec<String>,
    pub store: Store,
}

impl SampledInputs {
    pub(super) fn new(Request { paths, look, store, .. }: &Request) -> Result<Self, Error> {
        let (mut all, mut left) =
            (Self { paths: Vec::new(), copies: Vec::new(), unread: Vec::new(), store: store.clone() }, look.bytes);
        for path in files::expand(paths)? {
            let length = path.length().unwrap_or(0);
            if left == 0 {
                all.unread.push(path.display().to_string());
            } else if is_pipe(&path) || length > left || look.bytes < BYTES {
                let bytes = if look.bytes == BYTES && length > left { LONG_TABLE_SAMPLE_BYTES } else { left };
                let read = all.add(&path, bytes, look)?;
                left = if read > bytes { 0 } else { left - read };
            } else {
                left -= length;
                all.paths.push(path);
            }
        }
        all.paths = all.paths.iter().map(|path| all.store.at(&**path)).collect();
        Ok(all)
    }

    /// Adds a file as it is, or a copy of its first `bytes` bytes. Returns the number of bytes of text read.
    fn add(&mut self, path: &InputPath, bytes: u64, look: &InspectOptions) -> Result<u64, Error> {
        let name = path.display().to_string();
        let wanted = wanted(&name, look)?;
        let opened = match (name.as_str(), is_pipe(path)) {
            ("-", _) => opening::of_stream(&name, Box::new(io::stdin()), &wanted).map(Some),
            (_, true) => path.stream(&name, &wanted).map(Some),
            // An archive may hold an export, which cannot be streamed as one text.
            (_, false) => Ok(path.stream(&name, &wanted).ok()),
        };
        let Some(Opened { text: stream, read_as, stamp }) = opened? else {
            self.paths.push(path.to_owned());
            return Ok(0);
        };
        let mut text = Vec::new();
        stream.take(bytes.saturating_add(1)).read_to_end(&mut text).map_err(|error| explain(&name, error))?;
        let (read, whole) = (text.len() as u64, text.len() as u64 <= bytes);
        if !is_pipe(path) && (whole || is_markup(&text)) {
            self.paths.push(path.to_owned());
            return Ok(read);
        }
        if !whole {
            text.pop();
            text.truncate(memchr::memrchr(b'\n', &text).map_or(text.len(), |at| at + 1));
        }
        // Two files may have one name.
        let called = path.file_name().filter(|_| name != "-").unwrap_or("standard-input".as_ref());
        let copy = Path::new(&format!("beginning-{}", self.copies.len())).join(called);
        self.store = self.store.with(&copy, text);
        let copy = self.store.at(copy);
        let sha256 = stamp.take().filter(|_| whole).map(|digest| digest.sha256);
        self.paths.push(copy.clone());
        self.copies.push((copy, FileRead { path: name, read_as, sha256, text_bytes: read.min(bytes), rows: 0, whole }));
        Ok(read)
    }

    /// Rewrites `groups` to refer to the original files instead of their samples.
    pub(super) fn restore_names(&self, groups: &mut [Inspected]) {
        let original =
            |path: &str| self.copies.iter().find(|(copy, _)| **copy == *Path::new(path)).map(|(_, file)| file);
        for group in groups.iter_mut() {
            for file in &mut group.files {
                *file = FileRead { rows: file.rows, ..original(&file.path).unwrap_or(file).clone() };
            }
            let odd = [
                &mut group.totals,
                &mut group.below,
                &mut group.ragged,
                &mut group.broken,
                &mut group.headers_again,
                &mut group.sections,
            ];
            let rows =
                odd.into_iter().flat_map(|rows| &mut rows.first).chain(&mut group.notes_above).map(|row| &mut row.file);
            let sums = group.relations.iter_mut().flat_map(|relation| &mut relation.first);
            let places =
                sums.chain(group.contradictions.iter_mut().map(|found| &mut found.first)).map(|(file, _)| file);
            for path in rows.chain(places) {
                *path = original(path).map_or(&*path, |file| &file.path).clone();
            }
        }
        if let Some(last) = groups.last_mut() {
            last.unread.clone_from(&self.unread);
        }
    }
}
