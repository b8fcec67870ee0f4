//! Parses single records with `csv-core`.
//!
//! The slow path uses it for rows with escaped quotes, a wrong number of cells or lone carriage returns, and for all
//! rejected rows. The fast path therefore only has to be correct for the rows that it accepts.

use crate::cells::parse_row;
pub(super) use crate::cells::unquote;

/// The position of a record in a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Record {
    /// The offset of the first byte.
    pub start: usize,
    /// The end offset, excluding the line ending.
    pub end: usize,
    /// The offset at which the next record may start.
    pub next: usize,
    /// Whether the block ended within a quoted cell.
    pub unclosed: bool,
}

/// The byte range of a raw cell, including its quotes.
pub(super) type CellRange = std::ops::Range<usize>;

/// Parses the record at or after `from`, skipping empty lines, and replaces the contents of `cells` with its cells.
/// Returns `None` at the end of the block.
pub(super) fn next_record(
    data: &[u8],
    from: usize,
    end: usize,
    delimiter: u8,
    cells: &mut Vec<CellRange>,
) -> Option<Record> {
    cells.clear();
    let start = (from..end).find(|at| !matches!(data[*at], b'\n' | b'\r'))?;
    let row = parse_row(&data[start..end], delimiter, |cell, _| cells.push(start + cell.start..start + cell.end));
    let (at, unclosed) = (start + row.length, row.is_open);
    let next = match data[at..end] {
        [b'\r', b'\n', ..] => at + 2,
        [] => at,
        _ => at + 1,
    };
    Some(Record { start, end: at, next, unclosed })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Vec<Vec<String>> {
        let (data, mut cells, mut at, mut rows) = (text.as_bytes(), Vec::new(), 0, Vec::new());
        while let Some(record) = next_record(data, at, data.len(), b',', &mut cells) {
            rows.push(
                cells.iter().map(|cell| String::from_utf8_lossy(&unquote(&data[cell.clone()])).into_owned()).collect(),
            );
            at = record.next;
        }
        rows
    }

    #[test]
    fn parses_quotes_and_line_endings() {
        assert_eq!(parse("a,\"b,\"\"c\"\"\"\r\n\r\n\n\"d\ne\",f"), [["a", "b,\"c\""], ["d\ne", "f"]]);
        assert_eq!(parse("a\rb\r"), [["a"], ["b"]]);
        assert_eq!(parse("a,\n"), [["a", ""]]);
    }

    #[test]
    fn parses_stray_quotes_like_csv_crate() {
        assert_eq!(parse("a\"b\",\"c\"d\"e\n"), [["a\"b\"", "cd\"e"]]);
        assert_eq!(parse("\"a\"\"\n"), [["a\"\n"]]);
    }

    #[test]
    fn reports_unclosed_quote() {
        let mut found = Vec::new();
        let data = b"a,\"b\nc";
        assert!(next_record(data, 0, data.len(), b',', &mut found).unwrap().unclosed);
        let data = b"a,\"b\"";
        assert!(!next_record(data, 0, data.len(), b',', &mut found).unwrap().unclosed);
    }
}
