//! Parses simple ballot weights directly from raw cells.

/// The maximum number of digits in a weight, including decimals.
const MAX_DIGITS: usize = 12;

/// A column of weights written as digits, optionally with decimals and quotes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlainWeight {
    /// The zero-based column index.
    pub column: usize,
    /// The number of decimal places. Weights are returned as integers scaled by this power of ten.
    pub decimals: u8,
    /// Whether the decimal separator is a comma rather than a point.
    pub decimal_comma: bool,
}

impl PlainWeight {
    /// Parses the weight in a raw cell. `None` does not imply that the weight is invalid, only that it needs the full
    /// parser.
    #[inline]
    pub fn of(self, cell: &[u8]) -> Option<u64> {
        let cell = if let [b'"', inner @ .., b'"'] = cell { inner } else { cell };
        if cell.is_empty() || cell.len() > MAX_DIGITS {
            return None;
        }
        let point = if self.decimal_comma { b',' } else { b'.' };
        let (mut units, mut integer_len) = (0, cell.len());
        for (at, byte) in cell.iter().enumerate() {
            if byte.is_ascii_digit() {
                units = units * 10 + u64::from(byte - b'0');
            } else if *byte == point && at > 0 && integer_len == cell.len() {
                integer_len = at;
            } else {
                return None;
            }
        }
        let (actual_decimals, target_decimals) =
            (cell.len().saturating_sub(integer_len + 1), usize::from(self.decimals));
        if integer_len + target_decimals > MAX_DIGITS {
            return None;
        }
        // Any additional decimals must be zeros.
        for _ in target_decimals..actual_decimals {
            units = (units % 10 == 0).then_some(units / 10)?;
        }
        Some((actual_decimals..target_decimals).fold(units, |units, _| units * 10))
    }
}
