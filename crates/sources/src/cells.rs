//! Splits a row into cells and quotes cells, both with `csv-core`.

use std::borrow::Cow;
use std::cell::Cell;
use std::ops::Range;

use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

use crate::sheet::line_ends;

/// A reader for each delimiter, and a buffer for a cell. Building a reader takes far longer than reading a row.
#[derive(Default)]
struct Readers(Vec<(u8, Reader)>, Vec<u8>);

thread_local!(static READERS: Cell<Readers> = Cell::default());

/// The end of a row.
#[derive(Clone, Copy, Debug, Default)]
pub struct RowEnd {
    /// The length of the row without its line ending.
    pub length: usize,
    /// Whether the text ends within a quoted cell.
    pub is_open: bool,
}

/// Positions a reader at the start of a row, so that it does not strip a byte order mark.
fn restart(reader: &mut Reader) {
    reader.reset();
    reader.read_field(b"\n", &mut [0]);
}

/// Parses the row at the start of `text`. Passes each cell to `visit`, as its range with quotes and its text without.
#[inline]
pub fn parse_row(text: &[u8], delimiter: u8, mut visit: impl FnMut(Range<usize>, &[u8])) -> RowEnd {
    if matches!(text.first(), None | Some(b'\r' | b'\n')) {
        visit(0..0, &[]);
        return RowEnd::default();
    }
    // A row without quotes needs no parser.
    let length = memchr::memchr3(b'\n', b'\r', b'"', text).unwrap_or(text.len());
    if text.get(length) != Some(&b'"') {
        let mut start = 0;
        for cell in text[..length].split(|byte| *byte == delimiter) {
            visit(start..start + cell.len(), cell);
            start += cell.len() + 1;
        }
        return RowEnd { length, is_open: false };
    }
    let Readers(mut readers, mut cell) = READERS.take();
    let index = readers.iter().position(|(own, _)| *own == delimiter).unwrap_or_else(|| {
        let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
        restart(&mut reader);
        readers.push((delimiter, reader));
        readers.len() - 1
    });
    let (reader, mut start, mut at, mut length) = (&mut readers[index].1, 0, 0, 0);
    let end = loop {
        if at == text.len() {
            let is_open = reader.read_field(b"\n", &mut [0]).0 == ReadFieldResult::InputEmpty;
            restart(reader);
            visit(start..at, &cell[..length]);
            break RowEnd { length: at, is_open };
        }
        let (result, read, written) = reader.read_field(&text[at..], &mut cell[length..]);
        (at, length) = (at + read, length + written);
        match result {
            ReadFieldResult::OutputFull => cell.resize(2 * cell.len() + 256, 0),
            ReadFieldResult::Field { record_end } => {
                visit(start..at - 1, &cell[..length]);
                if record_end {
                    break RowEnd { length: at - 1, is_open: false };
                }
                (start, length) = (at, 0);
            }
            ReadFieldResult::InputEmpty | ReadFieldResult::End => {}
        }
    };
    READERS.set(Readers(readers, cell));
    end
}

/// Returns the offset of each line ending in `text` that is outside quotes. `text` starts with a row.
pub fn row_endings(text: &[u8], delimiter: u8) -> impl Iterator<Item = usize> {
    let mut at = 0;
    std::iter::from_fn(move || {
        at += parse_row(text.get(at..)?, delimiter, |_, _| {}).length + 1;
        (at <= text.len()).then_some(at - 1)
    })
}

/// Returns the text of a cell that may be in quotes.
pub fn unquote(cell: &[u8]) -> Cow<'_, [u8]> {
    if cell.first() != Some(&b'"') {
        return cell.into();
    }
    if let [_, inner @ .., b'"'] = cell
        && !inner.contains(&b'"')
    {
        return inner.into();
    }
    let mut text = Vec::new();
    // A cell has no line feed outside its quotes.
    parse_row(cell, b'\n', |_, unquoted| text.extend_from_slice(unquoted));
    text.into()
}

/// Returns `text` as a cell in quotes.
pub fn quote(text: &str) -> String {
    String::from_utf8_lossy(&quote_bytes(text.as_bytes())).into_owned()
}

/// Like [`quote`], for bytes that may not be UTF-8.
pub fn quote_bytes(bytes: &[u8]) -> Vec<u8> {
    let mut cell = vec![b'"'; 2 * bytes.len() + 2];
    let (.., length) = csv_core::quote(bytes, &mut cell[1..], b'"', b'"', true);
    cell.truncate(length + 2);
    cell
}

/// Returns `text` as a cell, in quotes only if it needs them.
pub fn quote_if_needed(text: &str, delimiter: u8) -> Cow<'_, str> {
    let is_special = |byte: u8| byte == delimiter || matches!(byte, b'"' | b'\r' | b'\n');
    if text.bytes().any(is_special) { quote(text).into() } else { text.into() }
}

/// Returns the range of a cell in its row, with its quotes.
pub fn cell_span(raw: &[u8], delimiter: u8, column: usize) -> Option<Range<usize>> {
    let (mut index, mut span) = (0, None);
    parse_row(raw, delimiter, |range, _| {
        if index == column {
            span = Some(range);
        }
        index += 1;
    });
    span
}

/// Returns the number of line breaks before a cell of a row, and its 1-based character column on its line.
pub(crate) fn cell_place(raw: &[u8], delimiter: u8, column: usize) -> Option<(u64, u64)> {
    let span = cell_span(raw, delimiter, column)?;
    let before = &raw[..span.start];
    let line_start = before.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
    let characters = String::from_utf8_lossy(&before[line_start..]).chars().count();
    Some((line_ends(before), characters as u64 + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_cell_after_quoted_separators_and_newlines() {
        let raw = "\"a,\"\"b\"\"\",\"жол\nекі\", x,4l2".as_bytes();
        assert_eq!(cell_span(raw, b',', 0), Some(0..9));
        assert_eq!(&raw[cell_span(raw, b',', 3).unwrap()], b"4l2");
        assert_eq!(cell_place(raw, b',', 3), Some((1, 9)));
        assert_eq!(cell_place(raw, b',', 4), None);
    }
}
