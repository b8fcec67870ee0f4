//! A CSV cell that is encoded once and copied millions of times.

use saylau_sources::cells::{quote_bytes, quote_if_needed};

/// The two encodings of a cell.
pub(super) struct CsvCell {
    /// Quoted only if necessary.
    pub plain: Vec<u8>,
    /// Always quoted.
    pub quoted: Vec<u8>,
}

impl CsvCell {
    /// Encodes `text`, which need not be UTF-8.
    pub(super) fn new(text: &[u8]) -> Self {
        let (quoted, lossy) = (quote_bytes(text), String::from_utf8_lossy(text));
        Self { plain: if quote_if_needed(&lossy, b',') == lossy { text.to_vec() } else { quoted.clone() }, quoted }
    }

    /// Returns one of the two encodings.
    pub(super) fn bytes(&self, quoted: bool) -> &[u8] {
        if quoted { &self.quoted } else { &self.plain }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_special_characters() {
        let cell = CsvCell::new("«A», \"B\"".as_bytes());
        assert_eq!(cell.plain, "\"«A», \"\"B\"\"\"".as_bytes());
        assert_eq!(CsvCell::new(b"A").bytes(true), b"\"A\"");
        assert_eq!(CsvCell::new(b"A").bytes(false), b"A");
    }
}
