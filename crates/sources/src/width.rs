//! How wide a table may be whose columns nobody has named one by one. A wider one is refused before anything is made of them.

use crate::error::{Error, ErrorKind};
use saylau_i18n::message::msg;

/// The most columns, as many as a sheet of a workbook may have.
pub const MOST_COLUMNS: usize = 1 << 14;

/// The most bytes of a row of the header.
pub const LONGEST_HEADER: usize = 4 << 20;

/// What may separate the cells of a text.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Refuses a text whose beginning is wider, whatever separates its cells.
pub fn refuse_wide(name: &str, beginning: &[u8]) -> Result<(), Error> {
    for line in beginning.split(|byte| matches!(byte, b'\n' | b'\r')).filter(|line| line.len() >= MOST_COLUMNS) {
        let mut met = [0_usize; 256];
        for byte in line {
            met[usize::from(*byte)] += 1;
        }
        let columns = SEPARATORS.iter().map(|separator| met[usize::from(*separator)] + 1).max().unwrap_or(1);
        refuse_columns(name, columns, line.len())?;
    }
    Ok(())
}

/// Refuses so many columns, or such long headers.
pub fn refuse_columns(name: &str, columns: usize, headers: usize) -> Result<(), Error> {
    let message = if columns > MOST_COLUMNS {
        msg!("too-many-columns", most_columns = MOST_COLUMNS)
    } else if headers > LONGEST_HEADER {
        msg!("header-too-long", longest_header = LONGEST_HEADER)
    } else {
        return Ok(());
    };
    let help = msg!("hint-remove-columns");
    Err(Error::new(ErrorKind::TooLarge, name, message).help(help))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_may_have_as_many_columns_as_a_sheet_of_a_workbook() {
        let refused = |text: &str| refuse_wide("wide.csv", text.as_bytes()).err().map(|error| error.to_string());
        let table = |columns: usize| format!("Results\nstation{}\n1\n", ";a".repeat(columns - 1));
        assert_eq!(refused(&table(16_384)), None);
        assert!(refused(&table(16_385)).unwrap().contains("more than 16384 columns"));
        assert_eq!(refused(&format!("{},b\n1,2\n", "a".repeat(4 << 20).split_off(2))), None);
        assert!(refused(&format!("{},b\n1,2\n", "a".repeat(4 << 20))).unwrap().contains("more than 4194304 bytes"));
    }
}
