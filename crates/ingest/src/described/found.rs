//! The figures of a table and the rows they stand in, packed into a few bytes a row.

use rustc_hash::FxHashSet;
use saylau_sheets::sheet::RowPlace;

/// What a row says of its place, each by the number of its text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Place {
    /// The contest; 0 where the source names it.
    pub contest: u32,
    pub constituency: u32,
    pub region: u32,
    pub station: u32,
}

/// One figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Figure {
    /// The choice or account as the file calls it.
    pub choice: u32,
    /// The cells in which the rows of one figure differ.
    pub part: u32,
    pub number: u64,
    /// Whether it stands in every row of its station and counts once.
    pub repeats: bool,
}

/// A choice, and where it stands for election.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Named {
    pub contest: u32,
    pub constituency: u32,
    pub choice: u32,
}

/// Rows of one place that follow each other.
pub(super) struct Run {
    pub place: Place,
    /// Where its bytes begin; they end where those of the next run begin.
    start: usize,
}

/// Rows with their figures.
#[derive(Default)]
pub(super) struct Found {
    pub runs: Vec<Run>,
    /// How many rows there are.
    pub rows: u64,
    /// What they name, once and in their order.
    pub named: Vec<Named>,
    seen: FxHashSet<Named>,
    /// Where each choice was named last: most often it is the same again.
    named_last: Vec<Option<Named>>,
    /// Numbers of seven bits a byte. The place of a row is told from that of the one before it in its run.
    /// A row with one plain figure right below it says so in the two lowest bits of its length.
    bytes: Vec<u8>,
    last: RowPlace,
}

impl Found {
    /// Adds a row.
    pub fn push(&mut self, at: RowPlace, place: Place, figures: &[Figure]) {
        // The rows of a table that was made of a file need not be in the order of the file.
        let follows = at.line >= self.last.line && at.start >= self.last.end;
        if !follows || self.runs.last().is_none_or(|last| last.place != place) {
            self.runs.push(Run { place, start: self.bytes.len() });
            self.last = RowPlace::default();
        }
        let (lines, gap, length) =
            (at.line - self.last.line, (at.start - self.last.end) as u64, (at.end - at.start) as u64);
        if let (1, 1..4, [Figure { choice, part: 0, number, repeats: false }]) = (lines, gap, figures) {
            self.put([length << 2 | gap, (*choice).into(), *number]);
        } else {
            self.put([length << 2, lines, gap, figures.len() as u64]);
            for &Figure { choice, part, number, repeats } in figures {
                self.put([choice.into(), u64::from(part) << 1 | u64::from(repeats), number]);
            }
        }
        for &Figure { choice, .. } in figures {
            self.name(Named { contest: place.contest, constituency: place.constituency, choice });
        }
        self.last = at;
        self.rows += 1;
    }

    #[inline]
    fn put<const N: usize>(&mut self, numbers: [u64; N]) {
        for mut number in numbers {
            while number >= 0x80 {
                self.bytes.push(number.to_le_bytes()[0] | 0x80);
                number >>= 7;
            }
            self.bytes.push(number.to_le_bytes()[0]);
        }
    }

    fn name(&mut self, named: Named) {
        let choice = named.choice as usize;
        if self.named_last.len() <= choice {
            self.named_last.resize(choice + 1, None);
        }
        if self.named_last[choice].replace(named) != Some(named) && self.seen.insert(named) {
            self.named.push(named);
        }
    }

    /// The rows of a run.
    pub fn of_run(&self, run: usize) -> Rows<'_> {
        let end = self.runs.get(run + 1).map_or(self.bytes.len(), |next| next.start);
        Rows { bytes: self.bytes[self.runs[run].start..end].iter(), last: RowPlace::default() }
    }

    /// Calls `take` with every figure, the place that its row is about, and where that row stands.
    pub fn each(&self, mut take: impl FnMut(Place, RowPlace, &Figure)) {
        let mut figures = Vec::new();
        for (number, run) in self.runs.iter().enumerate() {
            let mut rows = self.of_run(number);
            while let Some(at) = rows.next(&mut figures) {
                for figure in &figures {
                    take(run.place, at, figure);
                }
            }
        }
    }
}

/// The rows of a run, one after another.
pub(super) struct Rows<'f> {
    bytes: std::slice::Iter<'f, u8>,
    last: RowPlace,
}

impl Rows<'_> {
    /// Where the next row stands; `figures` becomes its figures.
    #[inline]
    pub fn next(&mut self, figures: &mut Vec<Figure>) -> Option<RowPlace> {
        let [head] = self.numbers()?;
        let is_plain = head & 3 > 0;
        let [lines, gap, count] = if is_plain { [1, head & 3, 1] } else { self.numbers()? };
        let start = self.last.end + usize::try_from(gap).ok()?;
        self.last = RowPlace { line: self.last.line + lines, start, end: start + usize::try_from(head >> 2).ok()? };
        figures.clear();
        for _ in 0..count {
            let [choice, part, number] =
                if is_plain { self.numbers().map(|[choice, number]| [choice, 0, number])? } else { self.numbers()? };
            figures.push(Figure {
                choice: u32::try_from(choice).ok()?,
                part: u32::try_from(part >> 1).ok()?,
                number,
                repeats: part & 1 == 1,
            });
        }
        Some(self.last)
    }

    #[inline]
    fn numbers<const N: usize>(&mut self) -> Option<[u64; N]> {
        let mut numbers = [0; N];
        for number in &mut numbers {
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
    fn rows_come_back_as_they_went_in_whatever_their_size_and_order() {
        let rows =
            [(1, 0, 0, 0), (2, 132, 0, 300), (3, 400, 1, 128), (1, 5, 1, u64::MAX), (90_000, 1 << 30, u32::MAX, 127)];
        let rows = rows.map(|(line, start, part, number)| {
            let figure = Figure { choice: 300, part, number, repeats: line == 3 };
            (Place { station: part, ..Place::default() }, RowPlace { line, start, end: start + 130 }, figure)
        });
        let (mut found, mut back) = (Found::default(), Vec::new());
        for (place, at, figure) in rows {
            found.push(at, place, &[figure]);
        }
        found.each(|place, at, figure| back.push((place, at, *figure)));
        assert_eq!((back.as_slice(), found.named.len()), (rows.as_slice(), 1));
    }
}
