//! Of a pipe, and of a file that is longer than a person wants to wait for, the beginning is copied and looked at.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use saylau_sheets::error::Error;
use saylau_sheets::opening::{self, Opened, explain};
use tempfile::TempDir;

use crate::open::{is_markup, wanted};
use crate::plan::{is_pipe, not_copied};
use crate::{BYTES, FileRead, InspectOptions, Inspected, OF_LONG, files};

/// Files that can be read whole, and more than once.
pub(super) struct Beginnings {
    pub paths: Vec<PathBuf>,
    /// Each copy with what it is a copy of, and the folder that holds it.
    copies: Vec<(PathBuf, FileRead, TempDir)>,
    /// The files that were not looked at, for the bound was reached.
    unread: Vec<String>,
}

impl Beginnings {
    pub(super) fn of(paths: &[PathBuf], look: &InspectOptions) -> Result<Self, Error> {
        let (mut all, mut left) = (Self { paths: Vec::new(), copies: Vec::new(), unread: Vec::new() }, look.bytes);
        for path in files::of(paths)? {
            let length = path.metadata().map_or(0, |file| file.len());
            if left == 0 {
                all.unread.push(path.display().to_string());
            } else if is_pipe(&path) || length > left || look.bytes < BYTES {
                let bytes = if look.bytes == BYTES && length > left { OF_LONG } else { left };
                let read = all.take(&path, bytes, look)?;
                left = if read > bytes { 0 } else { left - read };
            } else {
                left -= length;
                all.paths.push(path);
            }
        }
        Ok(all)
    }

    /// Takes a file as it is, or a copy of its first `bytes`. Says how much text was read.
    fn take(&mut self, path: &Path, bytes: u64, look: &InspectOptions) -> Result<u64, Error> {
        let name = path.display().to_string();
        let wanted = wanted(&name, look)?;
        let opened = match (name.as_str(), is_pipe(path)) {
            ("-", _) => opening::of_stream(&name, Box::new(io::stdin()), &wanted).map(Some),
            (_, true) => opening::stream(&name, path, &wanted).map(Some),
            // An archive may hold an export, which has no beginning of its own.
            (_, false) => Ok(opening::stream(&name, path, &wanted).ok()),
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
        let folder = tempfile::tempdir().map_err(|error| not_copied(&name, &error))?;
        let copy = folder.path().join(path.file_name().filter(|_| name != "-").unwrap_or("standard-input".as_ref()));
        fs::write(&copy, text).map_err(|error| not_copied(&name, &error))?;
        let sha256 = stamp.take().filter(|_| whole).map(|digest| digest.sha256);
        self.paths.push(copy.clone());
        self.copies.push((
            copy,
            FileRead { path: name, read_as, sha256, text_bytes: read.min(bytes), rows: 0, whole },
            folder,
        ));
        Ok(read)
    }

    /// Makes groups speak of the files themselves, and not of their copies.
    pub(super) fn name(&self, groups: &mut [Inspected]) {
        let original =
            |path: &str| self.copies.iter().find(|(copy, ..)| copy == Path::new(path)).map(|(_, file, _)| file);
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
