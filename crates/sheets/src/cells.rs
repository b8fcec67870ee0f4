//! Where in the text of a row its cells stand, by the rules of the `csv` crate, which forgets it.

use crate::sheet::line_ends;

/// Where the reading of a row stands; the rules are those of the `csv` crate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Inside {
    /// At the first byte of a cell.
    Start,
    /// In a cell, where a quote is a character like any other.
    Plain,
    /// Behind an opening quote.
    Quoted,
    /// Behind a quote that closes the cell, unless another one follows.
    Closing,
}

impl Inside {
    pub(crate) fn next(self, byte: u8, delimiter: u8) -> Self {
        match (self, byte) {
            (Self::Quoted, b'"') => Self::Closing,
            (Self::Quoted, _) | (Self::Start | Self::Closing, b'"') => Self::Quoted,
            (_, byte) if byte == delimiter => Self::Start,
            _ => Self::Plain,
        }
    }
}

/// Where in a row a cell begins and ends, its quotes included.
pub fn cell_span(raw: &[u8], delimiter: u8, column: usize) -> Option<std::ops::Range<usize>> {
    let (mut start, mut cell, mut inside) = (0, 0, Inside::Start);
    for (at, &byte) in raw.iter().enumerate() {
        inside = inside.next(byte, delimiter);
        if inside == Inside::Start {
            if cell == column {
                return Some(start..at);
            }
            (start, cell) = (at + 1, cell + 1);
        }
    }
    (cell == column).then_some(start..raw.len())
}

/// The line ends before a cell of a row, and its column in characters from the start of its line, 1 for the first.
pub(crate) fn cell_place(raw: &[u8], delimiter: u8, column: usize) -> Option<(u64, u64)> {
    let span = cell_span(raw, delimiter, column)?;
    let before = &raw[..span.start];
    let line_start = before.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
    let characters = String::from_utf8_lossy(&before[line_start..]).chars().count();
    Some((line_ends(before), u64::try_from(characters).unwrap_or(u64::MAX) + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_is_found_behind_quotes_that_hold_separators_and_line_ends() {
        let raw = "\"a,\"\"b\"\"\",\"жол\nекі\", x,4l2".as_bytes();
        assert_eq!(cell_span(raw, b',', 0), Some(0..9));
        assert_eq!(&raw[cell_span(raw, b',', 3).unwrap()], b"4l2");
        assert_eq!(cell_place(raw, b',', 3), Some((1, 9)));
        assert_eq!(cell_place(raw, b',', 4), None);
    }
}
