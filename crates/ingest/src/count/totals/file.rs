//! Feeds the rows of a described file to its reader: all at once, in blocks, or from the dictionary-encoded rows of an
//! earlier pass.

use std::sync::Arc;

use saylau_manifest::Description;
use saylau_sources::blocks::Blocks;
use saylau_sources::coded::{CodedFile, CodedRows};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::{Digest, Opened, explain};
use saylau_sources::records::normalise_line_ends;

use super::interner::Interner;
use super::rows::{Context, Extract, TableReader};
use super::shape;
use super::shared_table::SharedTable;
use crate::count::Input;
use crate::count::files::{Digests, Files, SMALL_FILE_BYTES};
use crate::count::inputs::InputFile;
use crate::count::readers::source_rows::SourceRows;

/// The block size for streaming, small enough to still be in the CPU cache when its rows are parsed.
const BLOCK_BYTES: usize = 512 << 10;

/// A file with the reading and the rows of one source.
type Extracted = (ReadFile, SourceRows, Extract);

/// Reads one described file for each of its sources.
pub(super) struct FileReader<'a> {
    folder: &'a Folder,
    input: &'a InputFile,
    files: &'a Files,
    digests: Digests,
    has_several_sources: bool,
    /// The text, once it has been read whole.
    bytes: Option<Bytes>,
    table: Option<SharedTable>,
}

impl<'a> FileReader<'a> {
    pub(super) fn new(
        Input { folder, files, .. }: Input<'a>,
        input: &'a InputFile,
        digests: Digests,
        has_several_sources: bool,
    ) -> Self {
        Self { folder, input, files, digests, has_several_sources, bytes: None, table: None }
    }

    /// Extracts the figures of a source, streaming the file if it is large.
    pub(super) fn read(
        &mut self,
        context: &Context,
        source_file: usize,
        texts: &mut Interner,
    ) -> Result<Extracted, Error> {
        let Description { each, tables, turned, .. } = context.description;
        let is_plain = each.is_none() && tables.is_none() && !turned;
        if let Some(opened) = (is_plain && self.bytes.is_none()).then(|| self.stream()).flatten()
            && let Some(extracted) = self.read_in_blocks(context, source_file, opened, texts)?
        {
            return Ok(extracted);
        }
        let (InputFile { opening, .. }, is_first) = (self.input, self.bytes.is_none());
        let mut bytes = self.bytes.take().map_or_else(|| self.files.text(self.folder, self.input), Ok)?;
        normalise_line_ends(&mut bytes.content);
        let (digest, read_as) = (Digest { sha256: bytes.sha256.clone(), length: bytes.length }, bytes.read_as.clone());
        let reshaped = shape::reshape(context, &bytes)?;
        let (mut table, mut sheet) = TableReader::open(context, source_file, &bytes, reshaped.as_ref(), texts)?;
        if let Some(width) = sheet.width()
            && is_plain
            && self.table.is_none()
        {
            let rows = CodedRows::read(sheet.content(), opening.delimiter, width).ok();
            let file = |rows| CodedFile { read_as: read_as.clone(), digest: digest.clone(), rows };
            self.table = rows.map(|rows| SharedTable::new(Arc::new(file(rows))));
        }
        let is_read =
            if is_plain { self.table.as_mut().map(|shared| table.read_shared(&mut sheet, shared)) } else { None };
        if is_read == Some(false) {
            drop(table);
            (table, sheet) = TableReader::open(context, source_file, &bytes, None, texts)?;
        }
        if is_read != Some(true) {
            table.read(&mut sheet, 0)?;
        }
        let (reading, extract) = table.finish(&sheet);
        // The first source keeps the text for the findings.
        let kept;
        (kept, self.bytes) =
            if self.has_several_sources { (is_first.then(|| bytes.clone()), Some(bytes)) } else { (Some(bytes), None) };
        Ok((ReadFile { bytes: kept, ..ReadFile::streamed(digest, read_as) }, reading, extract))
    }

    /// Opens the file if it is large.
    fn stream(&self) -> Option<Opened> {
        let opened = self.folder.stream_text(&self.input.path, &self.input.opening, SMALL_FILE_BYTES)?;
        if self.digests == Digests::Skip {
            opened.stamp.skip_digest();
        }
        Some(opened)
    }

    /// Streams a large file block by block. Returns `None` if the header or encoding cannot be determined from the
    /// first block, in which case the caller must read the entire file.
    fn read_in_blocks(
        &mut self,
        context: &Context,
        source_file: usize,
        opened: Opened,
        texts: &mut Interner,
    ) -> Result<Option<Extracted>, Error> {
        let (Opened { text, read_as, stamp }, path) = (opened, self.input.path.as_str());
        let mut blocks = Blocks::new(text, context.source.opening.delimiter);
        let mut fill = |block: &mut Vec<u8>| blocks.read(block, BLOCK_BYTES).map_err(|error| explain(path, error));
        let mut first = Bytes { path: path.to_owned(), ..Bytes::default() };
        fill(&mut first.content)?;
        let Ok((mut table, mut sheet)) = TableReader::open(context, source_file, &first, None, texts) else {
            return Ok(None);
        };
        if sheet.lines() as u64 <= context.description.header.last
            || (first.content.is_ascii() && read_as.as_ref().is_some_and(|read_as| read_as.encoding.is_some()))
        {
            return Ok(None);
        }
        if self.table.is_none() {
            let (location, opening) = (self.folder.input(path)?, &self.input.opening);
            let mut rows = self.files.known_table(&location, opening).filter(|known| known.read_as == read_as);
            if let Some(width) = sheet.width()
                && rows.is_none()
            {
                // Other faults are found again row by row, where they have a line.
                rows = match self.files.table(path, &location, opening, width, self.digests) {
                    Err(error) if error.kind() == ErrorKind::TooLarge => return Err(error),
                    table => table.ok(),
                };
            }
            self.table = rows.map(SharedTable::new);
        }
        let with_file = |(reading, extract), digest| (ReadFile::streamed(digest, read_as), reading, extract);
        if let Some(shared) = &mut self.table {
            if table.read_shared(&mut sheet, shared) {
                return Ok(Some(with_file(table.finish(&sheet), shared.file.digest.clone())));
            }
            drop(table);
            (table, sheet) = TableReader::open(context, source_file, &first, None, texts)?;
        }
        table.read(&mut sheet, 0)?;
        let (mut block, mut next, mut offset) = (Vec::new(), Vec::new(), sheet.content().len());
        fill(&mut block)?;
        while !block.is_empty() && sheet.is_utf8() {
            let (parsed, filled) =
                rayon::join(|| sheet.read_block(&block, |rows| table.read(rows, offset)), || fill(&mut next));
            parsed.and(filled)?;
            offset += block.len();
            std::mem::swap(&mut block, &mut next);
        }
        Ok(match stamp.take() {
            Some(digest) if sheet.is_utf8() => Some(with_file(table.finish(&sheet), digest)),
            _ => None,
        })
    }
}
