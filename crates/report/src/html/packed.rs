//! Columns of whole numbers, small enough for a page.
//!
//! The figures of stations follow from each other: nearly all ballots issued are in the boxes, and a list has about the share that it had in
//! the station before. So of each column only the difference from what the others let expect is written, as numbers of one or more
//! bytes; then all is deflated. `stations.js` reads them back.

use serde::Serialize;

/// What a figure is expected to be, from the columns before its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Expected {
    /// The figure of the row before.
    Step,
    /// The same share of the figure in this column as in the row before.
    Like(usize),
    /// What the columns since leave of the figure in this column.
    Rest(usize),
}

/// Rows that are looked at to choose what a column follows from.
const SAMPLE: usize = 1024;

/// A column may follow from so many of the first columns, which hold the accounts, and from as many just before it.
const TRIED: usize = 32;

/// Numbers up to which a product of two is exact in a browser.
const EXACT: i64 = 1 << 26;

/// The columns of a table that are written already.
#[derive(Default)]
pub(super) struct Columns(Vec<Column>);

struct Column {
    figures: Vec<i64>,
    /// In each row, the sum of this column and all before it.
    sums: Vec<i64>,
    /// Whether all figures may be multiplied.
    small: bool,
}

impl Columns {
    /// Writes the next column, and says what it is to be read by.
    pub(super) fn write(&mut self, figures: Vec<i64>, bytes: &mut Vec<u8>) -> Expected {
        let small = figures.iter().all(|figure| (0..EXACT).contains(figure));
        let way = self.cheapest(&figures, small);
        for row in 0..figures.len() {
            number(self.difference(way, &figures, row), bytes);
        }
        let sums = match self.0.last() {
            Some(last) => last.sums.iter().zip(&figures).map(|(sum, figure)| sum + figure).collect(),
            None => figures.clone(),
        };
        self.0.push(Column { figures, sums, small });
        way
    }

    /// The way that leaves the fewest bits to write, and of several the first.
    fn cheapest(&self, figures: &[i64], small: bool) -> Expected {
        let first = self.0.len().min(TRIED);
        let columns = (0..first).chain(self.0.len().saturating_sub(TRIED).max(first)..self.0.len());
        let like = columns.clone().filter(|of| small && self.0[*of].small).map(Expected::Like);
        let ways = columns.map(Expected::Rest).chain(like);
        let rows = figures.len().min(SAMPLE);
        let (mut least, mut cheapest) = (u64::MAX, Expected::Step);
        for way in std::iter::once(Expected::Step).chain(ways) {
            let mut bits = 0;
            for row in 0..rows {
                bits += u64::from(64 - self.difference(way, figures, row).leading_zeros());
                if bits >= least {
                    break;
                }
            }
            if bits < least {
                (least, cheapest) = (bits, way);
            }
        }
        cheapest
    }

    /// How far a figure is from the expected one, as it is written.
    fn difference(&self, way: Expected, figures: &[i64], row: usize) -> u64 {
        let last = row.checked_sub(1);
        let expected = match way {
            Expected::Step => last.map_or(0, |last| figures[last]),
            Expected::Like(of) => match last.map(|last| (figures[last], self.0[of].figures[last])) {
                Some((figure, whole)) if whole > 0 => figure * self.0[of].figures[row] / whole,
                _ => 0,
            },
            Expected::Rest(of) => {
                let since = self.0.last().map_or(0, |last| last.sums[row]) - self.0[of].sums[row];
                self.0[of].figures[row] - since
            }
        };
        zigzag(figures[row] - expected)
    }
}

/// Numbers near zero, of either sign, become small ones.
fn zigzag(number: i64) -> u64 {
    (number.unsigned_abs() << 1) - u64::from(number < 0)
}

/// A number in groups of seven bits, the lowest first; all bytes but the last have the highest bit.
pub(super) fn number(mut number: u64, bytes: &mut Vec<u8>) {
    while number > 127 {
        bytes.push(u8::try_from(number & 127).unwrap_or(0) | 128);
        number >>= 7;
    }
    bytes.push(u8::try_from(number).unwrap_or(0));
}

/// Names as texts of which the beginning that they share with the one before is left out. A name that is the number after the last one, as
/// most stations are, takes one byte.
pub(super) fn names<'a>(names: impl Iterator<Item = &'a str>, bytes: &mut Vec<u8>) {
    let mut last = Vec::new();
    for name in names {
        if count_up(&mut last) && last == name.as_bytes() {
            number(0, bytes);
        } else {
            number(u64::try_from(name.len()).unwrap_or(0) + 1, bytes);
            bytes.extend_from_slice(name.as_bytes());
        }
        name.as_bytes().clone_into(&mut last);
    }
}

/// Counts up the number at the end of a name; `false` if it has none of up to nine digits, or would need one more.
fn count_up(name: &mut [u8]) -> bool {
    let digits = name.iter().rev().take_while(|byte| byte.is_ascii_digit()).count();
    digits < 10
        && name.iter_mut().rev().take(digits).any(|digit| {
            *digit = if *digit == b'9' { b'0' } else { *digit + 1 };
            *digit != b'0'
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_follows_from_other_columns_takes_next_to_nothing() {
        let on_list: Vec<i64> = (0..500).map(|row| 900 + row * 37 % 700).collect();
        let boxes: Vec<i64> = on_list.iter().map(|voters| voters * 2 / 3).collect();
        let first: Vec<i64> = boxes.iter().map(|ballots| ballots * 3 / 5).collect();
        let second: Vec<i64> = boxes.iter().zip(&first).map(|(ballots, first)| ballots - first).collect();
        let (mut columns, mut bytes) = (Columns::default(), Vec::new());
        let ways = [on_list, boxes, first].map(|figures| columns.write(figures, &mut bytes));
        assert_eq!(ways[2], Expected::Like(1));
        bytes.clear();
        assert_eq!(columns.write(second, &mut bytes), Expected::Rest(1));
        assert!(bytes.iter().all(|byte| *byte == 0));
    }

    /// Reads a column as `stations.js` does.
    fn read(before: &[Vec<i64>], way: Expected, rows: usize, bytes: &mut impl Iterator<Item = u8>) -> Vec<i64> {
        let mut figures: Vec<i64> = Vec::new();
        for row in 0..rows {
            let (mut far, mut unit) = (0, 1);
            for byte in bytes.by_ref() {
                far += i64::from(byte & 127) * unit;
                unit *= 128;
                if byte < 128 {
                    break;
                }
            }
            let expected = match way {
                Expected::Rest(of) => before[of + 1..].iter().fold(before[of][row], |rest, column| rest - column[row]),
                Expected::Like(of) if row > 0 && before[of][row - 1] > 0 => {
                    figures[row - 1] * before[of][row] / before[of][row - 1]
                }
                Expected::Step if row > 0 => figures[row - 1],
                _ => 0,
            };
            figures.push(expected + if far % 2 == 0 { far / 2 } else { -(far + 1) / 2 });
        }
        figures
    }

    #[test]
    fn what_is_written_is_read_back_whatever_it_follows_from() {
        let on_list = |row: i64| 700 + row * 37 % 400;
        let votes = |row: i64, option: i64| on_list(row) * (option % 7) / 40 + (row * option) % 5;
        let mut table: Vec<Vec<i64>> = vec![(0..20).map(on_list).collect()];
        table.extend((0..60).map(|option| (0..20).map(|row| votes(row, option)).collect()));
        let rest = |row| on_list(row) - (0..60).map(|option| votes(row, option)).sum::<i64>();
        table.push((0..20).map(rest).collect());
        table.push(vec![0; 20]);
        let (mut columns, mut bytes) = (Columns::default(), Vec::new());
        let ways: Vec<Expected> = table.iter().map(|figures| columns.write(figures.clone(), &mut bytes)).collect();
        assert!(ways.contains(&Expected::Step) && ways.iter().any(|way| matches!(way, Expected::Like(_))));
        assert_eq!(ways[61], Expected::Rest(0));
        let mut bytes = bytes.into_iter();
        for (place, way) in ways.into_iter().enumerate() {
            assert_eq!(read(&table[..place], way, 20, &mut bytes), table[place], "column {place}, {way:?}");
        }
        assert_eq!(bytes.next(), None);
    }

    #[test]
    fn a_station_after_the_last_one_takes_a_byte() {
        let mut bytes = Vec::new();
        names(["AKM-0009", "AKM-0010", "AKM-0012"].into_iter(), &mut bytes);
        assert_eq!(bytes, [b"\x09AKM-0009\x00\x09AKM-0012".as_slice()].concat());
        assert_eq!(["99", "a", "", "1000000000"].map(|name| count_up(&mut name.as_bytes().to_vec())), [false; 4]);
    }
}
