//! Feeds the rows of a described file to its reader: all at once, in blocks, or from the dictionary-encoded rows of an
//! earlier pass.

use std::io::Read;
use std::sync::Arc;

use saylau_manifest::Description;
use saylau_sources::blocks::Blocks;
use saylau_sources::coded::{CodedFile, CodedRows};
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::{Digest, Opened, explain};
use saylau_sources::records::normalise_line_ends;
use saylau_sources::sheet::BYTE_ORDER_MARK;

use super::interner::Interner;
use super::rows::{Context, Extract, TableReader};
use super::shape;
use super::shared_table::SharedTable;
use crate::grouped::{Digests, DraftHints};
use crate::inputs::InputFile;
use crate::readers::source_rows::SourceRows;
use crate::readers::unpacked::read_file;

/// A file larger than this many bytes is streamed in blocks instead of being kept in memory.
const STREAMING_THRESHOLD: usize = 2 << 20;

/// The block size for streaming, small enough to still be in the CPU cache when its rows are parsed.
const BLOCK_BYTES: usize = 512 << 10;

/// A file with the reading and the rows of one source.
type Extracted = (ReadFile, SourceRows, Extract);

/// Reads one described file for each of its sources.
pub(super) struct FileReader<'a> {
    folder: &'a Folder,
    input: &'a InputFile,
    hints: DraftHints<'a>,
    has_several_sources: bool,
    /// The text, once it has been read whole.
    bytes: Option<Bytes>,
    table: Option<SharedTable>,
}

impl<'a> FileReader<'a> {
    pub(super) fn new(
        folder: &'a Folder,
        input: &'a InputFile,
        hints: DraftHints<'a>,
        has_several_sources: bool,
    ) -> Self {
        Self { folder, input, hints, has_several_sources, bytes: None, table: None }
    }

    /// Extracts the figures of a source, streaming the file if it is large.
    pub(super) fn read(&mut self, context: &Context, usage: usize, texts: &mut Interner) -> Result<Extracted, Error> {
        let Description { each, tables, turned, .. } = context.description;
        let is_plain = each.is_none() && tables.is_none() && !turned;
        if let Some(opened) = (is_plain && self.bytes.is_none()).then(|| self.stream()).flatten()
            && let Some(extracted) = self.read_in_blocks(context, usage, opened, texts)?
        {
            return Ok(extracted);
        }
        let (InputFile { path, opening }, is_first) = (self.input, self.bytes.is_none());
        let mut bytes = self.bytes.take().map_or_else(|| self.folder.read_text(path, opening), Ok)?;
        normalise_line_ends(&mut bytes.content);
        let (digest, read_as) = (Digest { sha256: bytes.sha256.clone(), length: bytes.length }, bytes.read_as.clone());
        let reshaped = shape::reshape(context, &bytes)?;
        let (mut table, mut sheet) = TableReader::open(context, usage, &bytes, reshaped.as_ref(), texts)?;
        if let Some(width) = sheet.width().filter(|_| is_plain && self.has_several_sources && self.table.is_none()) {
            let rows = CodedRows::read(sheet.content(), opening.delimiter, width).ok();
            let file = |rows| CodedFile { path: path.into(), read_as: read_as.clone(), digest: digest.clone(), rows };
            self.table = rows.map(|rows| SharedTable::new(Arc::new(file(rows))));
        }
        let is_read = self.table.as_mut().filter(|_| is_plain).map(|shared| table.read_shared(&mut sheet, shared));
        if is_read == Some(false) {
            drop(table);
            (table, sheet) = TableReader::open(context, usage, &bytes, None, texts)?;
        }
        if is_read != Some(true) {
            table.read(&mut sheet, 0)?;
        }
        let (reading, extract) = table.finish(&sheet);
        // The first source keeps the text for the findings.
        let copy = |bytes: &Bytes| Bytes {
            path: path.clone(),
            content: bytes.content.clone(),
            sha256: digest.sha256.clone(),
            length: digest.length,
            read_as: read_as.clone(),
        };
        let kept;
        (kept, self.bytes) =
            if self.has_several_sources { (is_first.then(|| copy(&bytes)), Some(bytes)) } else { (Some(bytes), None) };
        Ok((ReadFile { bytes: kept, ..read_file(digest, read_as) }, reading, extract))
    }

    /// Opens the file if it is large.
    fn stream(&self) -> Option<Opened> {
        let opened = self.folder.stream_text(&self.input.path, &self.input.opening, STREAMING_THRESHOLD as u64)?;
        if self.hints.digests == Digests::Skip {
            opened.stamp.skip_digest();
        }
        Some(opened)
    }

    /// Encodes the first `width` columns of a large file.
    fn encode(&self, width: usize) -> Option<Arc<CodedFile>> {
        let Opened { mut text, read_as, stamp } = self.stream()?;
        let mut start = Vec::new();
        (&mut text).take(BYTE_ORDER_MARK.len() as u64).read_to_end(&mut start).ok()?;
        let text = start.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&start).chain(text);
        let rows = CodedRows::read(text, self.input.opening.delimiter, width).ok()?;
        Some(Arc::new(CodedFile { path: self.input.path.clone().into(), read_as, digest: stamp.take()?, rows }))
    }

    /// Streams a large file block by block. Returns `None` if the header or encoding cannot be determined from the
    /// first block, in which case the caller must read the entire file.
    fn read_in_blocks(
        &mut self,
        context: &Context,
        usage: usize,
        opened: Opened,
        texts: &mut Interner,
    ) -> Result<Option<Extracted>, Error> {
        let (Opened { text, read_as, stamp }, path) = (opened, self.input.path.as_str());
        let mut blocks = Blocks::new(text, context.source.opening.delimiter);
        let mut fill = |block: &mut Vec<u8>| blocks.read(block, BLOCK_BYTES).map_err(|error| explain(path, error));
        let mut first = Bytes { path: path.to_owned(), ..Bytes::default() };
        fill(&mut first.content)?;
        let Ok((mut table, mut sheet)) = TableReader::open(context, usage, &first, None, texts) else {
            return Ok(None);
        };
        if sheet.lines() as u64 <= context.description.header.last
            || (first.content.is_ascii() && read_as.as_ref().is_some_and(|read_as| read_as.encoding.is_some()))
        {
            return Ok(None);
        }
        if self.table.is_none() {
            let on_disk = self.folder.input(path)?;
            let known = self.hints.coded.iter().find(|coded| coded.path == *on_disk && coded.read_as == read_as);
            let encode = || self.encode(sheet.width().filter(|_| self.has_several_sources)?);
            self.table = known.cloned().or_else(encode).map(SharedTable::new);
        }
        let with_file = |(reading, extract), digest| (read_file(digest, read_as), reading, extract);
        if let Some(shared) = &mut self.table {
            if table.read_shared(&mut sheet, shared) {
                return Ok(Some(with_file(table.finish(&sheet), shared.file.digest.clone())));
            }
            drop(table);
            (table, sheet) = TableReader::open(context, usage, &first, None, texts)?;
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
        Ok(stamp.take().filter(|_| sheet.is_utf8()).map(|digest| with_file(table.finish(&sheet), digest)))
    }
}
