//! Feeds the rows of a described file to its reader: all at once, in blocks, or from the dictionary-encoded rows of an
//! earlier pass.

use saylau_manifest::Description;
use saylau_sources::blocks::Blocks;
use saylau_sources::coded::CodedFile;
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::{Digest, Opened, explain};
use saylau_sources::records::mend_line_ends;
use saylau_sources::sheet::BYTE_ORDER_MARK;

use super::interner::Interner;
use super::rows::{Context, Extract, TableReader};
use super::shape;
use crate::grouped::{Digests, DraftHints};
use crate::inputs::InputFile;
use crate::readers::source_rows::SourceRows;

/// A file larger than this many bytes is streamed in blocks instead of being kept in memory.
const STREAMING_THRESHOLD: usize = 2 << 20;

/// The block size for streaming, small enough to still be in the CPU cache when its rows are parsed.
const BLOCK_BYTES: usize = 512 << 10;

/// Extracts the figures from a described file, streaming it if it is large.
pub(super) fn read(
    given: &Context,
    usage: usize,
    folder: &Folder,
    input: &InputFile,
    hints: DraftHints,
    texts: &mut Interner,
) -> Result<(ReadFile, SourceRows, Extract), Error> {
    let Description { each, tables, turned, .. } = given.description;
    if each.is_none()
        && tables.is_none()
        && !turned
        && let Some(opened) = folder.stream_text(&input.path, &input.opening, STREAMING_THRESHOLD as u64)
    {
        if hints.digests == Digests::Unseen {
            opened.stamp.forgo();
        }
        let path = folder.input(&input.path)?;
        let coded = hints.coded.iter().find(|coded| coded.path == *path && coded.read_as == opened.read_as);
        if let Some(extract) = read_in_blocks(given, usage, &input.path, opened, coded.map(AsRef::as_ref), texts)? {
            return Ok(extract);
        }
    }
    let mut bytes = folder.read_text(&input.path, &input.opening)?;
    mend_line_ends(&mut bytes.content);
    let reshaped = shape::reshape(&bytes, given.source, given.description)?;
    let (mut table, mut sheet) = TableReader::open(given, usage, &bytes, reshaped.as_ref(), texts)?;
    table.read(&mut sheet, 0)?;
    let (reading, extract) = table.finish(&sheet);
    let (sha256, length, read_as) = (bytes.sha256.clone(), bytes.length, bytes.read_as.clone());
    Ok((ReadFile { sha256, length, read_as, bytes: Some(bytes) }, reading, extract))
}

/// Streams a large file block by block. Returns `None` if the header or encoding cannot be determined from the first
/// block, in which case the caller must read the entire file.
fn read_in_blocks(
    given: &Context,
    usage: usize,
    path: &str,
    opened: Opened,
    coded: Option<&CodedFile>,
    texts: &mut Interner,
) -> Result<Option<(ReadFile, SourceRows, Extract)>, Error> {
    let Opened { text, read_as, stamp } = opened;
    let mut blocks = Blocks::new(text, given.source.opening.delimiter);
    let mut fill = |block: &mut Vec<u8>| blocks.read(block, BLOCK_BYTES).map_err(|error| explain(path, error));
    let mut first = Bytes { path: path.to_owned(), ..Bytes::default() };
    fill(&mut first.content)?;
    let Ok((mut table, mut sheet)) = TableReader::open(given, usage, &first, None, texts) else { return Ok(None) };
    if sheet.lines() as u64 <= given.description.header.last
        || (first.content.is_ascii() && read_as.as_ref().is_some_and(|read_as| read_as.encoding.is_some()))
    {
        return Ok(None);
    }
    table.read(&mut sheet, 0)?;
    let prefix = first.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&first.content);
    let mut offset = prefix.len();
    let with_file = |(reading, extract), Digest { sha256, length }| {
        (ReadFile { sha256, length, read_as, bytes: None }, reading, extract)
    };
    if let Some(coded) = coded.filter(|coded| coded.rows.stand_for(prefix, given.source.opening.delimiter)) {
        if table.read_coded(&mut sheet, &coded.rows, offset) {
            return Ok(Some(with_file(table.finish(&sheet), coded.digest.clone())));
        }
        // Rejected rows are quoted verbatim, so fall back to parsing the text.
        drop(table);
        (table, sheet) = TableReader::open(given, usage, &first, None, texts)?;
        table.read(&mut sheet, 0)?;
    }
    let (mut block, mut next) = (Vec::new(), Vec::new());
    fill(&mut block)?;
    while !block.is_empty() && sheet.is_utf8() {
        let (parsed, filled) = rayon::join(|| sheet.go_on(&block, |rows| table.read(rows, offset)), || fill(&mut next));
        parsed.and(filled)?;
        offset += block.len();
        std::mem::swap(&mut block, &mut next);
    }

    Ok(stamp.take().filter(|_| sheet.is_utf8()).map(|digest| with_file(table.finish(&sheet), digest)))
}
