//! Searches for a missing header with other delimiters and on other lines.

use crate::records::{Record, Records};
use crate::sheet::Shape;

/// The supported delimiters and their spelling in `election.toml`.
const SEPARATORS: [(u8, &str); 4] = [(b',', ","), (b';', ";"), (b'\t', "tab"), (b'|', "|")];

/// The number of bytes to search.
const BYTES: usize = 1 << 18;

/// The maximum number of rows above a header.
const ROWS: usize = 50;

/// Returns the settings with which this header would be found, if any.
pub(crate) fn settings(content: &[u8], shape: Shape, header: &str) -> Option<String> {
    let content = &content[..content.len().min(BYTES)];
    // Parsing is slow, and most headers that profiles look for do not occur in the text.
    memchr::memmem::find(content, header.trim().split('"').next()?.as_bytes())?;
    let is_header = |cell: &[u8]| cell.trim_ascii() == header.trim().as_bytes();
    // Try the current delimiter first, and suggest another only if it fails.
    let separators = SEPARATORS.iter().filter(|(separator, _)| *separator == shape.delimiter);
    let separators = separators.chain(SEPARATORS.iter().filter(|(separator, _)| *separator != shape.delimiter));
    for (separator, name) in separators {
        let (mut records, mut row) = (Records::new(content, *separator, 1), Record::default());
        let rows = std::iter::from_fn(|| records.next(&mut row).map(|_| row.iter().any(is_header)));
        let Some(above) = rows.take(ROWS).position(|has_header| has_header) else { continue };
        let mut settings = Vec::new();
        if *separator != shape.delimiter {
            settings.push(format!("delimiter = \"{name}\""));
        }
        if above as u64 + 1 != shape.header_rows {
            settings.push(format!("skip_rows = {above}"));
        }
        return (!settings.is_empty()).then(|| settings.join(", "));
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str) -> Option<String> {
        settings(text.as_bytes(), Shape { delimiter: b',', header_rows: 1 }, "Участок")
    }

    #[test]
    fn finds_header_with_other_delimiter_or_below_notes() {
        assert_eq!(found("Область;Участок\nA;1\n").as_deref(), Some("delimiter = \";\""));
        assert_eq!(found("Итоги\nОбласть,Участок\nA,1\n").as_deref(), Some("skip_rows = 1"));
        assert_eq!(found("sep=;\r\nОбласть;Участок\r\nA;1\r\n").as_deref(), Some("delimiter = \";\", skip_rows = 1"));
        assert_eq!(found("Область\tУчасток \n").as_deref(), Some("delimiter = \"tab\""));
    }

    #[test]
    fn absent_header_suggests_nothing() {
        assert_eq!(found("Область,УИК\nA,1\n"), None);
        assert_eq!(found("Область,Участок\nA,1\n"), None);
    }
}
