//! Limits on the width of undescribed tables, checked before any columns are processed.

use crate::error::{Error, ErrorKind};
use saylau_i18n::message::msg;

/// The maximum number of columns, which equals that of a workbook sheet.
pub const MAX_COLUMNS: usize = 1 << 14;

/// The maximum size of a header row in bytes.
pub const MAX_HEADER_BYTES: usize = 4 << 20;

/// The possible delimiters.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Rejects a text whose first rows are too wide under any delimiter.
pub fn check_width(name: &str, beginning: &[u8]) -> Result<(), Error> {
    for line in beginning.split(|byte| matches!(byte, b'\n' | b'\r')).filter(|line| line.len() >= MAX_COLUMNS) {
        let mut met = [0_usize; 256];
        for byte in line {
            met[usize::from(*byte)] += 1;
        }
        let columns = SEPARATORS.iter().map(|separator| met[usize::from(*separator)] + 1).max().unwrap_or(1);
        check_column_limits(name, columns, line.len())?;
    }
    Ok(())
}

/// Rejects too many columns or too long a header.
pub fn check_column_limits(name: &str, columns: usize, headers: usize) -> Result<(), Error> {
    let message = if columns > MAX_COLUMNS {
        msg!("too-many-columns", most_columns = MAX_COLUMNS)
    } else if headers > MAX_HEADER_BYTES {
        msg!("header-too-long", longest_header = MAX_HEADER_BYTES)
    } else {
        return Ok(());
    };
    let help = msg!("hint-remove-columns");
    Err(Error::new(ErrorKind::TooLarge, name, message).help(help))
}

#[cfg(test)]
mod tests {

    use saylau_testing::Like;

    use super::*;

    #[test]
    fn width_limit_equals_workbook_limit() {
        let refused = |text: &str| check_width("wide.csv", text.as_bytes()).err().map(|error| error.to_string());
        let table = |columns: usize| format!("Results\nstation{}\n1\n", ";a".repeat(columns - 1));
        assert_eq!(refused(&table(16_384)), None);
        assert!(refused(&table(16_385)).unwrap().contains_like("@too-many-columns(most_columns=16384)"));
        assert_eq!(refused(&format!("{},b\n1,2\n", "a".repeat(4 << 20).split_off(2))), None);
        assert!(
            refused(&format!("{},b\n1,2\n", "a".repeat(4 << 20)))
                .unwrap()
                .contains_like("@header-too-long(longest_header=4194304)")
        );
    }
}
