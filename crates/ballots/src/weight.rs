//! Reads the usual weights of ballots straight from the bytes of their cells.

/// A weight has at most so many digits, its decimals included.
const MOST_DIGITS: usize = 12;

/// A column of weights that are written as digits, perhaps with decimals and in quotes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlainWeight {
    /// The column, 0 for the first.
    pub column: usize,
    /// Weights are counted in units of this decimal place.
    pub decimals: u8,
    /// Whether a comma stands before the decimals, and not a point.
    pub decimal_comma: bool,
}

impl PlainWeight {
    /// The weight in a cell as it stands in its file. `None` decides nothing: the cell has to be read in full.
    #[inline]
    pub fn of(self, cell: &[u8]) -> Option<u64> {
        let cell = if let [b'"', inner @ .., b'"'] = cell { inner } else { cell };
        if cell.is_empty() || cell.len() > MOST_DIGITS {
            return None;
        }
        let point = if self.decimal_comma { b',' } else { b'.' };
        let (mut units, mut whole) = (0, cell.len());
        for (at, byte) in cell.iter().enumerate() {
            if byte.is_ascii_digit() {
                units = units * 10 + u64::from(byte - b'0');
            } else if *byte == point && at > 0 && whole == cell.len() {
                whole = at;
            } else {
                return None;
            }
        }
        let (written, wanted) = (cell.len().saturating_sub(whole + 1), usize::from(self.decimals));
        if whole + wanted > MOST_DIGITS {
            return None;
        }
        // Further decimals may only be zeros.
        for _ in wanted..written {
            units = (units % 10 == 0).then_some(units / 10)?;
        }
        Some((written..wanted).fold(units, |units, _| units * 10))
    }
}
