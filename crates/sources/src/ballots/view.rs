//! A window of bytes addressed by 16-bit positions, and the cells between those positions.
//!
//! Bounds checks would take a third of the time of the row loop. A view avoids them: positions have 16 bits and the
//! array is longer than any 16-bit index, so the types alone keep every load in bounds.

/// The padding before a view's origin, for wide loads that end at the end of a cell.
const FRONT_PADDING: usize = 32;

/// The number of bytes that a position can address, starting at the origin.
pub(super) const REACH: usize = 1 << 16;

/// The number of bytes that are loaded at once from the start or the end of a cell.
pub(super) const WIDTH: usize = 16;

/// The padding after the last addressable byte, for wide loads that start there.
const BACK_PADDING: usize = 64;

/// For each length up to [`WIDTH`], the masks that select that many bytes in two words.
static MASKS: [(u64, u64); WIDTH + 1] = {
    let mut masks = [(0, 0); WIDTH + 1];
    let mut length = 1;
    while length <= WIDTH {
        masks[length] =
            if length <= 8 { (u64::MAX >> (64 - 8 * length), 0) } else { (u64::MAX, u64::MAX >> (128 - 8 * length)) };
        length += 1;
    }
    masks
};

/// The padding required after a block, so that a view can be created at the end of any row.
pub(super) const PAD: usize = REACH + BACK_PADDING;

/// The positions before and after a cell or a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Bounds {
    pub before: u16,
    pub after: u16,
}

/// The bytes around an origin. Positions are relative to the origin.
#[derive(Clone, Copy)]
pub(super) struct View<'d> {
    bytes: &'d [u8; FRONT_PADDING + REACH + BACK_PADDING],
    origin: usize,
}

impl<'d> View<'d> {
    /// Creates a view of `data` at `origin`. Returns `None` if there are too few bytes before or after it.
    pub(super) fn new(data: &'d [u8], origin: usize) -> Option<Self> {
        let bytes = data.get(origin.checked_sub(FRONT_PADDING)?..)?.first_chunk()?;
        Some(Self { bytes, origin })
    }

    /// Converts a position to an index into the underlying data.
    pub(super) fn at(self, position: u16) -> usize {
        self.origin + usize::from(position)
    }

    /// Returns the cell between two positions.
    #[inline(always)]
    pub(super) fn cell(self, Bounds { before, after }: Bounds) -> Cell<'d> {
        Cell { view: self, start: FRONT_PADDING + 1 + usize::from(before), end: FRONT_PADDING + usize::from(after) }
    }

    /// Returns the bounds of a cell without its surrounding quotes, or `None` if the cell needs unescaping.
    pub(super) fn unquoted_bounds(self, cell: Bounds) -> Option<Bounds> {
        let (raw, unquoted) = (self.cell(cell), self.cell(cell).unquoted());
        if raw.length() == 0 || raw.text().first() != Some(&b'"') {
            return Some(cell);
        }
        // Reject a cell that lacks a closing quote or has inner quotes.
        let is_simple = unquoted.length() < raw.length() && !unquoted.text().contains(&b'"');
        is_simple.then(|| Bounds { before: cell.before.wrapping_add(1), after: cell.after.wrapping_sub(1) })
    }

    /// Returns the byte at `position`.
    #[inline]
    pub(super) fn byte(self, position: u16) -> u8 {
        self.bytes[FRONT_PADDING + usize::from(position)]
    }

    /// Loads `N` bytes at an index derived from a position.
    #[inline(always)]
    fn load<const N: usize>(self, at: usize) -> &'d [u8; N] {
        // The compiler knows the range of a position and elides the bounds check.
        self.bytes.get(at..).and_then(|rest| rest.first_chunk()).unwrap_or(&[0; N])
    }
}

/// The bytes between two separators.
#[derive(Clone, Copy)]
pub(super) struct Cell<'d> {
    view: View<'d>,
    start: usize,
    end: usize,
}

impl<'d> Cell<'d> {
    /// Returns the length in bytes.
    #[inline(always)]
    pub(super) fn length(self) -> usize {
        self.end.wrapping_sub(self.start)
    }

    /// Returns the index of the first byte in the underlying data.
    #[inline]
    pub(super) fn start(self) -> usize {
        self.view.origin.wrapping_add(self.start).wrapping_sub(FRONT_PADDING)
    }

    /// Returns the 16 bytes at the start of the cell, which may extend past its end.
    #[inline(always)]
    pub(super) fn head(self) -> (u64, u64) {
        words(self.view.load(self.start))
    }

    /// Like [`Cell::head`], for up to 64 bytes.
    #[inline(always)]
    pub(super) fn load<const N: usize>(self) -> &'d [u8; N] {
        self.view.load(self.start)
    }

    /// Returns the 16 bytes before the end of the cell, which may begin before its start.
    #[inline(always)]
    pub(super) fn tail(self) -> (u64, u64) {
        words(self.view.load(self.end.wrapping_sub(16)))
    }

    /// Returns the bytes of the cell.
    #[inline]
    pub(super) fn text(self) -> &'d [u8] {
        self.view.bytes.get(self.start..self.end).unwrap_or_default()
    }

    /// Returns `true` if the cell has a digit in its last eight bytes and contains only ASCII from `#` upwards, which
    /// excludes spaces and quotes. This holds for nearly every ballot number.
    #[inline(always)]
    pub(super) fn is_simple_id(self) -> bool {
        const ONES: u64 = u64::from_le_bytes([1; 8]);
        let (high_bits, zeros) = (ONES * 0x80, ONES * u64::from(b'0'));
        let invalid = |word: u64| word | word.wrapping_sub(ONES * u64::from(b'#'));
        let invalid = if let Some((low_mask, high_mask)) = MASKS.get(self.length()) {
            let (low, high) = self.head();
            invalid(low & low_mask | zeros & !low_mask) | invalid(high & high_mask | zeros & !high_mask)
        } else {
            let words = self.text().as_chunks().0.iter().map(|word| u64::from_le_bytes(*word));
            words.fold(invalid(self.tail().1), |all, word| all | invalid(word))
        };
        let digits = !(self.tail().1 & !high_bits ^ zeros).wrapping_add(ONES * 0x76) & high_bits;
        let cell_mask = MASKS[self.length().min(8)].0.swap_bytes();
        invalid & high_bits == 0 && digits & cell_mask != 0
    }

    /// Strips the surrounding quotes if the cell starts and ends with one. Inner quotes are left unchanged.
    #[inline]
    pub(super) fn unquoted(self) -> Self {
        let quote = |at: usize| self.view.bytes.get(at) == Some(&b'"');
        let quoted = self.start + 1 < self.end && quote(self.start) && quote(self.end - 1);
        if quoted { Self { start: self.start + 1, end: self.end - 1, ..self } } else { self }
    }
}

/// Converts 16 bytes to two little-endian integers.
#[inline(always)]
fn words(bytes: &[u8; WIDTH]) -> (u64, u64) {
    let (halves, _) = bytes.as_chunks();
    (u64::from_le_bytes(halves[0]), u64::from_le_bytes(halves[1]))
}

/// A prefix of up to [`WIDTH`] bytes, prepared for fast comparison.
#[derive(Clone, Copy, Debug)]
pub(super) struct Prefix {
    bytes: (u64, u64),
    mask: (u64, u64),
}

impl Prefix {
    /// Creates a prefix from the first [`WIDTH`] bytes of `text`. An empty prefix matches every cell.
    pub(super) fn new(text: &[u8]) -> Self {
        let (length, mut bytes) = (text.len().min(WIDTH), [0; WIDTH]);
        bytes[..length].copy_from_slice(&text[..length]);
        Self { bytes: words(&bytes), mask: MASKS[length] }
    }

    /// Like [`Prefix::new`], for the first `length` bytes of `cell`. Returns `None` if they are more than [`WIDTH`].
    #[inline]
    pub(super) fn of(cell: Cell, length: usize) -> Option<Self> {
        Some(Self { bytes: cell.head(), mask: *MASKS.get(length)? })
    }

    /// Returns `true` if `cell` starts with this prefix.
    #[inline(always)]
    pub(super) fn matches(self, cell: Cell) -> bool {
        let (low, high) = cell.head();
        (low ^ self.bytes.0) & self.mask.0 | (high ^ self.bytes.1) & self.mask.1 == 0
    }
}

/// Calls `f` with a cell that contains `text`.
#[cfg(test)]
pub(super) fn with_cell<T>(text: &[u8], f: impl FnOnce(Cell) -> T) -> T {
    let mut data = vec![b'x'; FRONT_PADDING + 1];
    data.extend_from_slice(text);
    let after = u16::try_from(1 + text.len()).unwrap();
    data.resize(data.len() + PAD, b'x');
    f(View::new(&data, FRONT_PADDING).unwrap().cell(Bounds { before: 0, after }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loads_at_extremes_stay_in_bounds() {
        let data: Vec<u8> = (0..=250).cycle().take(FRONT_PADDING + PAD).collect();
        let view = View::new(&data, FRONT_PADDING).unwrap();
        let number = |at: usize| u64::from_le_bytes(data[at..at + 8].try_into().unwrap());
        let last = FRONT_PADDING + usize::from(u16::MAX);
        let cell = |before, after| view.cell(Bounds { before, after });
        assert_eq!(cell(0, 0).tail(), (number(FRONT_PADDING - 16), number(FRONT_PADDING - 8)));
        assert_eq!(cell(3, 10).head(), (number(FRONT_PADDING + 4), number(FRONT_PADDING + 12)));
        assert_eq!(cell(u16::MAX, u16::MAX).head(), (number(last + 1), number(last + 9)));
        assert_eq!(view.byte(u16::MAX), data[last]);
        assert_eq!(cell(9, 3).text(), b"");
        assert!(cell(9, 3).length() > WIDTH);
    }

    #[test]
    fn simple_id_needs_digit_and_plain_ascii() {
        for length in 0..40 {
            for (at, byte, fill) in (0..length).flat_map(|at| {
                [0, b' ', b'"', b'#', b'/', b'0', b'9', b':', 0x7f, 0x80, 0xb0, 0xff]
                    .into_iter()
                    .flat_map(move |byte| [(at, byte, b'x'), (at, byte, b'7')])
            }) {
                let mut text = vec![fill; length];
                text[at] = byte;
                let is_simple_id = text.iter().all(|byte| (b'#'..0x80).contains(byte))
                    && text.iter().rev().take(8).any(u8::is_ascii_digit);
                with_cell(&text, |cell| assert_eq!(cell.is_simple_id(), is_simple_id, "{text:?}"));
            }
        }
        with_cell(b"", |cell| assert!(!cell.is_simple_id()));
    }

    #[test]
    fn prefix_compares_at_most_sixteen_bytes() {
        let starts = |cell: &[u8], text: &[u8]| with_cell(cell, |cell| Prefix::new(text).matches(cell));
        assert!(starts(b"abc", b"") && starts(b"abc", b"ab") && starts(b"abc", b"abc"));
        assert!(!starts(b"abc", b"b"));
        assert!(
            starts(b"0123456789abcdef1", b"0123456789abcdef2") && !starts(b"0123456789abcdeX", b"0123456789abcdef")
        );
    }

    #[test]
    fn strips_only_paired_quotes() {
        let unquoted = |text: &[u8]| with_cell(text, |cell| cell.unquoted().text().to_vec());
        for (text, expected) in [("\"a\"", "a"), ("\"\"", ""), ("\"", "\""), ("\"a", "\"a"), ("a\"", "a\""), ("", "")] {
            assert_eq!(unquoted(text.as_bytes()), expected.as_bytes());
        }
    }
}
