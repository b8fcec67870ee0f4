//! The bytes of a window by 16-bit positions, and the cells between them.
//!
//! A walk over rows that asks for every byte whether it is there spends a third of its time asking. Here nothing is asked: a
//! position has 16 bits, and a view is an array longer than 16 bits can reach, so the type alone keeps every load within it.

use super::names::{Key, MASKS, words};

/// Bytes of a view before its origin, for loads that end at a cell's end.
const FRONT: usize = 32;

/// Bytes of a view from its origin on that a position can name.
pub(super) const REACH: usize = 1 << 16;

/// Bytes that rows are compared with at once.
pub(super) const WIDTH: usize = 64;

/// Bytes of a view after the last that a position can name, for loads that start there.
const BACK: usize = WIDTH;

/// How many bytes must follow the last of a block, so that there is a view wherever a row ends.
pub(super) const PAD: usize = REACH + BACK;

/// The positions before and after a cell or a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Bounds {
    pub before: u16,
    pub after: u16,
}

/// The bytes around an origin, to which positions relate.
#[derive(Clone, Copy)]
pub(super) struct View<'d> {
    bytes: &'d [u8; FRONT + REACH + BACK],
    origin: usize,
}

impl<'d> View<'d> {
    /// The view of `data` around `origin`; `None` where there are not enough bytes before or after it.
    pub(super) fn new(data: &'d [u8], origin: usize) -> Option<Self> {
        let bytes = data.get(origin.checked_sub(FRONT)?..)?.first_chunk()?;
        Some(Self { bytes, origin })
    }

    /// The index of a position in the data.
    pub(super) fn at(self, position: u16) -> usize {
        self.origin + usize::from(position)
    }

    /// The cell between two positions.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions on the hot path")]
    pub(super) fn cell(self, Bounds { before, after }: Bounds) -> Cell<'d> {
        Cell { view: self, start: FRONT + 1 + usize::from(before), end: FRONT + usize::from(after) }
    }

    /// Where the text of a cell stands: between its quotes, if it has any; `None` where it has to be put together.
    pub(super) fn text_of(self, cell: Bounds) -> Option<Bounds> {
        let (raw, bare) = (self.cell(cell), self.cell(cell).bare());
        if raw.length() == 0 || raw.text().first() != Some(&b'"') {
            return Some(cell);
        }
        // A quote that has no counterpart at the end, or others within.
        let whole = bare.length() < raw.length() && !bare.text().contains(&b'"');
        whole.then(|| Bounds { before: cell.before.wrapping_add(1), after: cell.after.wrapping_sub(1) })
    }

    /// The bytes from a position on.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a load on the hot path")]
    pub(super) fn from(self, position: u16) -> &'d [u8; WIDTH] {
        self.load(FRONT + usize::from(position))
    }

    /// The bytes after a position.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a load on the hot path")]
    pub(super) fn after(self, position: u16) -> &'d [u8; WIDTH] {
        self.load(FRONT + 1 + usize::from(position))
    }

    /// The bytes at an index that a position leads to.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "two loads on the hot path")]
    fn load<const N: usize>(self, at: usize) -> &'d [u8; N] {
        // The compiler knows how far a position leads and leaves the check out.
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
    /// How many bytes it has.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "one instruction on the hot path")]
    pub(super) fn length(self) -> usize {
        self.end.wrapping_sub(self.start)
    }

    /// The index of its first byte in the data.
    #[inline]
    pub(super) fn start(self) -> usize {
        self.view.origin.wrapping_add(self.start).wrapping_sub(FRONT)
    }

    /// Its first 16 bytes; those beyond its end are not its own.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "two loads on the hot path")]
    pub(super) fn head(self) -> (u64, u64) {
        words(self.view.load(self.start))
    }

    /// The 16 bytes before its end; those before its start are not its own.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "two loads on the hot path")]
    pub(super) fn tail(self) -> (u64, u64) {
        words(self.view.load(self.end.wrapping_sub(16)))
    }

    /// The bytes.
    #[inline]
    pub(super) fn text(self) -> &'d [u8] {
        self.view.bytes.get(self.start..self.end).unwrap_or_default()
    }

    /// What it is looked up by.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions on the hot path")]
    pub(super) fn key(self) -> Key {
        let length = self.length();
        let Some((low_mask, high_mask)) = MASKS.get(length) else { return Key::of(self.text()) };
        let (low, high) = self.head();
        Key { low: low & low_mask, high: high & high_mask, length }
    }

    /// Whether it has a digit near its end, and neither a space, a quote nor anything beyond ASCII: true of nearly every ballot number.
    #[inline(always)]
    pub(super) fn is_code(self) -> bool {
        const ONES: u64 = u64::from_le_bytes([1; 8]);
        let (high_bits, zeros) = (ONES * 0x80, ONES * u64::from(b'0'));
        let odd = |word: u64| word | word.wrapping_sub(ONES * u64::from(b'#'));
        let odd = if let Some((low_mask, high_mask)) = MASKS.get(self.length()) {
            let (low, high) = self.head();
            odd(low & low_mask | zeros & !low_mask) | odd(high & high_mask | zeros & !high_mask)
        } else {
            let words = self.text().as_chunks().0.iter().map(|word| u64::from_le_bytes(*word));
            words.fold(odd(self.tail().1), |all, word| all | odd(word))
        };
        let digits = !(self.tail().1 & !high_bits ^ zeros).wrapping_add(ONES * 0x76) & high_bits;
        let own = MASKS[self.length().min(8)].0.swap_bytes();
        odd & high_bits == 0 && digits & own != 0
    }

    /// The cell without its quotes, if it starts and ends with one. Quotes within are left as they stand.
    #[inline]
    pub(super) fn bare(self) -> Self {
        let quote = |at: usize| self.view.bytes.get(at) == Some(&b'"');
        let quoted = self.start + 1 < self.end && quote(self.start) && quote(self.end - 1);
        if quoted { Self { start: self.start + 1, end: self.end - 1, ..self } } else { self }
    }
}

/// A text as the cell of a view, to test with.
#[cfg(test)]
pub(super) fn with_cell<T>(text: &[u8], of: impl FnOnce(Cell) -> T) -> T {
    let mut data = vec![b'x'; FRONT + 1];
    data.extend_from_slice(text);
    let after = u16::try_from(1 + text.len()).unwrap();
    data.resize(data.len() + PAD, b'x');
    of(View::new(&data, FRONT).unwrap().cell(Bounds { before: 0, after }))
}

#[cfg(test)]
mod tests {
    use super::super::names::WHOLE;
    use super::*;

    #[test]
    fn loads_at_the_first_and_last_position_stay_within_the_view() {
        let data: Vec<u8> = (0..=250).cycle().take(FRONT + PAD).collect();
        let view = View::new(&data, FRONT).unwrap();
        let number = |at: usize| u64::from_le_bytes(data[at..at + 8].try_into().unwrap());
        let last = FRONT + usize::from(u16::MAX);
        let cell = |before, after| view.cell(Bounds { before, after });
        assert_eq!(cell(0, 0).tail(), (number(FRONT - 16), number(FRONT - 8)));
        assert_eq!(cell(3, 10).head(), (number(FRONT + 4), number(FRONT + 12)));
        assert_eq!(cell(u16::MAX, u16::MAX).head(), (number(last + 1), number(last + 9)));
        assert_eq!(*view.from(u16::MAX), data[last..last + WIDTH]);
        assert_eq!(*view.after(u16::MAX), data[last + 1..][..WIDTH]);
        assert_eq!(cell(9, 3).text(), b"");
        assert!(cell(9, 3).length() > WHOLE);
    }

    #[test]
    fn a_code_has_a_digit_among_its_last_eight_bytes_and_no_odd_byte_anywhere() {
        for length in 0..40 {
            for (at, byte, fill) in (0..length).flat_map(|at| {
                [0, b' ', b'"', b'#', b'/', b'0', b'9', b':', 0x7f, 0x80, 0xb0, 0xff]
                    .into_iter()
                    .flat_map(move |byte| [(at, byte, b'x'), (at, byte, b'7')])
            }) {
                let mut text = vec![fill; length];
                text[at] = byte;
                let is_code = text.iter().all(|byte| (b'#'..0x80).contains(byte))
                    && text.iter().rev().take(8).any(u8::is_ascii_digit);
                with_cell(&text, |cell| assert_eq!(cell.is_code(), is_code, "{text:?}"));
            }
        }
        with_cell(b"", |cell| assert!(!cell.is_code()));
    }

    #[test]
    fn quotes_are_taken_off_only_in_pairs() {
        let bare = |text: &[u8]| with_cell(text, |cell| cell.bare().text().to_vec());
        for (text, without) in [("\"a\"", "a"), ("\"\"", ""), ("\"", "\""), ("\"a", "\"a"), ("a\"", "a\""), ("", "")] {
            assert_eq!(bare(text.as_bytes()), without.as_bytes());
        }
    }
}
