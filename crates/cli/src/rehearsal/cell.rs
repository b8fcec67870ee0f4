//! Text as it stands in a CSV file, made once and copied millions of times.

use saylau_sources::cells::{quote_bytes, quote_if_needed};

/// A cell, with quotes only where it needs them and with quotes in any case.
pub(super) struct Cell {
    /// As a program writes it that quotes only what it must.
    pub plain: Vec<u8>,
    /// In quotes.
    pub quoted: Vec<u8>,
}

impl Cell {
    /// The cell that holds a text.
    pub(super) fn new(text: &[u8]) -> Self {
        let (quoted, lossy) = (quote_bytes(text), String::from_utf8_lossy(text));
        Self { plain: if quote_if_needed(&lossy, b',') == lossy { text.to_vec() } else { quoted.clone() }, quoted }
    }

    /// The one of the two spellings.
    pub(super) fn spelling(&self, quoted: bool) -> &[u8] {
        if quoted { &self.quoted } else { &self.plain }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_with_a_comma_or_a_quote_is_always_quoted() {
        let cell = Cell::new("«A», \"B\"".as_bytes());
        assert_eq!(cell.plain, "\"«A», \"\"B\"\"\"".as_bytes());
        assert_eq!(Cell::new(b"A").spelling(true), b"\"A\"");
        assert_eq!(Cell::new(b"A").spelling(false), b"A");
    }
}
