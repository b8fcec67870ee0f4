//! Compact storage for a table's figures and their row locations, at a few bytes per row.

use rustc_hash::FxHashSet;
use saylau_sources::sheet::RowPlace;

const MAX_CACHED_CHOICES: usize = 256;

/// A row's contest, constituency, region, station and version, as interned string ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PlaceKey {
    /// The contest, or 0 if the source has a fixed contest.
    pub contest: u32,
    pub constituency: u32,
    pub region: u32,
    pub station: u32,
    /// The version of the protocol, or 0 if no column states it.
    pub version: u32,
    /// The cell in the column of `--by`, or 0.
    pub group: u32,
}

/// A number read from a row: the votes of a choice, or a ballot account.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Figure {
    /// The interned name of the choice or account, as spelt in the file.
    pub choice: u32,
    /// The interned `parts` cells, which distinguish rows that add up to one figure.
    pub part: u32,
    pub number: u64,
    /// Whether the figure is repeated in every row of its station and counts only once.
    pub repeats: bool,
    /// Whether a row has no number, because a cell is empty or unreadable.
    pub is_unreported: bool,
}

/// A choice with the contest and constituency it appears in, as interned string ids.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct NamedChoice {
    pub contest: u32,
    pub constituency: u32,
    pub choice: u32,
}

/// A run of consecutive rows with the same contest, constituency, region and station.
pub(crate) struct Run {
    pub place: PlaceKey,
    /// The run's offset in the packed bytes; it ends where the next run starts.
    start: usize,
}

/// A table's rows and their figures, packed as varints and grouped into runs.
#[derive(Default)]
pub(crate) struct PackedRows {
    pub runs: Vec<Run>,
    /// The number of rows.
    pub rows: u64,
    /// The distinct choices that the rows name, in order of first appearance.
    pub choices: Vec<NamedChoice>,
    seen: FxHashSet<NamedChoice>,
    /// Cache of each choice's last contest and constituency, which usually saves a lookup in `seen`.
    last_by_choice: Vec<Option<NamedChoice>>,
    /// The rows, encoded as varints with seven bits per byte. A row's location is a delta from the previous row of its
    /// run. The common case is a single small figure directly below the previous row. It takes one word instead, with
    /// the length of the line ending in its two low bits, which are otherwise zero.
    bytes: Vec<u8>,
    last: RowPlace,
}

impl PackedRows {
    /// Appends a row with its location in the file and its figures.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    pub(crate) fn push(&mut self, location: RowPlace, place: PlaceKey, figures: &[Figure]) {
        // The rows of a reshaped table need not be in file order.
        let follows = location.line >= self.last.line && location.start >= self.last.end;
        if !follows || self.runs.last().is_none_or(|last| last.place != place) {
            self.runs.push(Run { place, start: self.bytes.len() });
            self.last = RowPlace::default();
        }
        let (lines, gap, length) = (
            location.line - self.last.line,
            (location.start - self.last.end) as u64,
            (location.end - location.start) as u64,
        );
        if let (
            1,
            1..4,
            ..0x4000,
            &[
                Figure {
                    choice: choice @ ..0x100_0000,
                    part: 0,
                    number: number @ ..0x100_0000,
                    repeats: false,
                    is_unreported: false,
                },
            ],
        ) = (lines, gap, length, figures)
        {
            self.bytes.extend_from_slice(&(gap | length << 2 | u64::from(choice) << 16 | number << 40).to_le_bytes());
        } else {
            self.put_varints([length << 2, lines, gap, figures.len() as u64]);
            for &Figure { choice, part, number, repeats, is_unreported } in figures {
                let flags = u64::from(is_unreported) << 1 | u64::from(repeats);
                self.put_varints([choice.into(), u64::from(part) << 2 | flags, number]);
            }
        }
        for &Figure { choice, .. } in figures {
            self.record_choice(NamedChoice { contest: place.contest, constituency: place.constituency, choice });
        }
        self.last = location;
        self.rows += 1;
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    fn put_varints<const N: usize>(&mut self, numbers: [u64; N]) {
        for mut number in numbers {
            while number >= 1 << 14 {
                self.bytes.push(number.to_le_bytes()[0] | 0x80);
                number >>= 7;
            }
            // Whether a vote count needs one byte or two is unpredictable, so avoid branching on it.
            let (low, high) = (number.to_le_bytes()[0], (number >> 7).to_le_bytes()[0]);
            self.bytes.extend_from_slice(&[low | u8::from(high > 0) << 7, high]);
            self.bytes.truncate(self.bytes.len() - usize::from(high == 0));
        }
    }

    #[inline]
    fn record_choice(&mut self, named: NamedChoice) {
        // All tables share the ids, so those of a late table are large even if it has few choices.
        let slot = named.choice as usize % MAX_CACHED_CHOICES;
        if self.last_by_choice.len() <= slot {
            self.last_by_choice.resize(slot + 1, None);
        }
        if self.last_by_choice[slot] != Some(named) {
            self.last_by_choice[slot] = Some(named);
            self.choices.extend(self.seen.insert(named).then_some(named));
        }
    }

    /// Returns a cursor over the rows of the run with this index.
    pub(super) fn run_rows(&self, run: usize) -> RunCursor<'_> {
        let end = self.runs.get(run + 1).map_or(self.bytes.len(), |next| next.start);
        RunCursor { bytes: self.bytes[self.runs[run].start..end].iter(), last: RowPlace::default() }
    }

    /// Calls `visit` for every figure, with its row's place key and location in the file.
    pub(super) fn for_each_figure(&self, mut visit: impl FnMut(PlaceKey, RowPlace, &Figure)) {
        let mut figures = Vec::new();
        for (index, run) in self.runs.iter().enumerate() {
            let mut rows = self.run_rows(index);
            while let Some(location) = rows.next(&mut figures) {
                for figure in &figures {
                    visit(run.place, location, figure);
                }
            }
        }
    }
}

/// A cursor that decodes the packed rows of one run.
pub(crate) struct RunCursor<'f> {
    bytes: std::slice::Iter<'f, u8>,
    last: RowPlace,
}

impl RunCursor<'_> {
    /// Decodes the next row into `figures` and returns its location in the file.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    pub(super) fn next(&mut self, figures: &mut Vec<Figure>) -> Option<RowPlace> {
        figures.clear();
        if let Some((word, rest)) = self.bytes.as_slice().split_first_chunk()
            && word[0] & 3 > 0
        {
            let word = u64::from_le_bytes(*word);
            let start = self.last.end + (word & 3) as usize;
            (self.bytes, self.last) =
                (rest.iter(), RowPlace { line: self.last.line + 1, start, end: start + (word >> 2 & 0x3fff) as usize });
            figures.push(Figure { choice: (word >> 16 & 0xff_ffff) as u32, number: word >> 40, ..Figure::default() });
            return Some(self.last);
        }
        let [length, lines, gap, count] = self.read_varints()?;
        let start = self.last.end + usize::try_from(gap).ok()?;
        self.last = RowPlace { line: self.last.line + lines, start, end: start + usize::try_from(length >> 2).ok()? };
        for _ in 0..count {
            let [choice, part, number] = self.read_varints()?;
            figures.push(Figure {
                choice: u32::try_from(choice).ok()?,
                part: u32::try_from(part >> 2).ok()?,
                number,
                repeats: part & 1 != 0,
                is_unreported: part & 2 != 0,
            });
        }
        Some(self.last)
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    fn read_varints<const N: usize>(&mut self) -> Option<[u64; N]> {
        let mut numbers = [0; N];
        for number in &mut numbers {
            if let rest @ [low, high, ..] = self.bytes.as_slice()
                && low & high < 0x80
            {
                *number = u64::from(low & 0x7f) | (u64::from(*high) * u64::from(low >> 7)) << 7;
                self.bytes = rest[1 + usize::from(low >> 7)..].iter();
                continue;
            }
            let mut shift = 0;
            loop {
                let byte = *self.bytes.next()?;
                *number |= u64::from(byte & 0x7f).wrapping_shl(shift);
                if byte < 0x80 {
                    break;
                }
                shift = shift.wrapping_add(7);
            }
        }
        Some(numbers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packed_rows_round_trip() {
        let rows =
            [(1, 0, 0, 0), (2, 132, 0, 300), (3, 400, 1, 128), (1, 5, 1, u64::MAX), (90_000, 1 << 30, u32::MAX, 127)];
        let rows = rows.map(|(line, start, part, number)| {
            let figure = Figure { choice: 300, part, number, repeats: line == 3, is_unreported: line == 2 };
            (PlaceKey { station: part, ..PlaceKey::default() }, RowPlace { line, start, end: start + 130 }, figure)
        });
        let (mut packed, mut decoded) = (PackedRows::default(), Vec::new());
        for (place, location, figure) in rows {
            packed.push(location, place, &[figure]);
        }
        packed.for_each_figure(|place, location, figure| decoded.push((place, location, *figure)));
        assert_eq!((decoded.as_slice(), packed.choices.len()), (rows.as_slice(), 1));
    }
}
