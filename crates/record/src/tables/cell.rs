//! Escapes CSV cells to prevent formula injection in spreadsheets.
//!
//! Spreadsheets evaluate a cell that starts with `=`, `+`, `-`, `@` or a tab as a formula. Such text is prefixed with
//! an apostrophe. So is text that already starts with one, so that removing one apostrophe always restores the
//! original.

use csv::{ReaderBuilder, Writer};
use saylau_i18n::message::msg;
pub use saylau_tally::text::{escape_cell as escape, unescape_cell as undo};

use crate::difference::{Difference, difference};

/// Returns the first line of a CSV file that is not in canonical form.
///
/// A canonical file has the given header, escaped cells, quotes only where necessary and no blank lines.
pub fn find_violation(file: &str, header: &[&str], bytes: &[u8]) -> Option<Difference> {
    match canonical_form(header, bytes) {
        Ok(expected) => Difference::from_lines(file, &expected, bytes),
        Err(error) => Some(difference(file, "", msg!("expected-valid-csv"), error.to_string())),
    }
}

fn canonical_form(header: &[&str], bytes: &[u8]) -> csv::Result<Vec<u8>> {
    let mut writer = Writer::from_writer(Vec::new());
    writer.write_record(header)?;
    for row in ReaderBuilder::new().has_headers(false).from_reader(bytes).records().skip(1) {
        writer.write_record(row?.iter().map(|cell| escape(undo(cell)).into_owned()))?;
    }
    writer.into_inner().map_err(|error| error.into_error().into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formula_escaping_round_trips() {
        for text in ["=1+1", "+7", "-5", "@SUM(A1)", "\t=1", "'quoted", "'", "", "Отан", "a=b"] {
            let cell = escape(text);
            assert!(!cell.starts_with(['=', '+', '-', '@', '\t']), "{cell}");
            assert_eq!(undo(&cell), text);
        }
    }

    #[test]
    fn rejects_non_canonical_csv() {
        let header = ["file", "row"];
        assert_eq!(find_violation("a.csv", &header, b"file,row\np.csv,'=1\n\"a,b\",\n"), None);
        let cases: [(&[u8], &str); 8] = [
            (b"The winner is Party B\n", "line 1"),
            (b"file,row\np.csv,=1\n", "line 2"),
            (b"file,row\np.csv,'a\n", "line 2"),
            (b"file,row\n\"p.csv\",a\n", "line 2"),
            (b"file,row\np.csv,a\n\n\n", "line 3"),
            (b"file,row\r\np.csv,a\r\n", "line 1"),
            (b"file,row\np.csv,a", "line 2"),
            (b"", "line 1"),
        ];
        for (bytes, at) in cases {
            let found = find_violation("a.csv", &header, bytes).map(|difference| difference.at.to_string());
            assert_eq!(found.as_deref(), Some(at), "{}", String::from_utf8_lossy(bytes));
        }
        assert!(find_violation("a.csv", &header, b"file,row\np.csv\n").is_some(), "a cell is missing");
    }
}
