//! Compresses columns of integers for embedding in a page.
//!
//! Station figures are strongly correlated: nearly all issued ballots end up in the boxes, and a list gets about the
//! same share as in the previous station. Each column therefore stores only the difference from a prediction, as
//! variable-length integers, and the result is deflated. `stations.js` decodes the data.

use serde::Serialize;

/// A rule that predicts a figure from earlier rows and columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Predictor {
    /// Predicts the figure in the previous row.
    Step,
    /// Predicts the same ratio to the given column as in the previous row.
    Like(usize),
    /// Predicts the given column minus all columns after it.
    Rest(usize),
}

/// The number of rows sampled to choose a predictor.
const SAMPLE_ROWS: usize = 1024;

/// The number of leading columns (the accounts), and of immediately preceding columns, that are tried as predictors.
const CANDIDATE_COLUMNS: usize = 32;

/// The bound below which the product of two numbers is exact in JavaScript.
const MAX_EXACT_FACTOR: i64 = 1 << 26;

/// An encoder that keeps the columns written so far.
#[derive(Default)]
pub(super) struct Columns(Vec<Column>);

struct Column {
    figures: Vec<i64>,
    /// The per-row sum of this column and all earlier ones.
    sums: Vec<i64>,
    /// Whether all figures are small enough to be multiplied exactly.
    small: bool,
}

impl Columns {
    /// Encodes the next column and returns the predictor that is needed to decode it.
    pub(super) fn write(&mut self, figures: Vec<i64>, bytes: &mut Vec<u8>) -> Predictor {
        let small = figures.iter().all(|figure| (0..MAX_EXACT_FACTOR).contains(figure));
        let predictor = self.best_predictor(&figures, small);
        for row in 0..figures.len() {
            write_varint(self.residual(predictor, &figures, row), bytes);
        }
        let sums = match self.0.last() {
            Some(last) => last.sums.iter().zip(&figures).map(|(sum, figure)| sum + figure).collect(),
            None => figures.clone(),
        };
        self.0.push(Column { figures, sums, small });
        predictor
    }

    /// Returns the predictor that needs the fewest bits, preferring the first on a tie.
    fn best_predictor(&self, figures: &[i64], small: bool) -> Predictor {
        let first = self.0.len().min(CANDIDATE_COLUMNS);
        let columns = (0..first).chain(self.0.len().saturating_sub(CANDIDATE_COLUMNS).max(first)..self.0.len());
        let like = columns.clone().filter(|source| small && self.0[*source].small).map(Predictor::Like);
        let predictors = columns.map(Predictor::Rest).chain(like);
        let rows = figures.len().min(SAMPLE_ROWS);
        let (mut least, mut cheapest) = (u64::MAX, Predictor::Step);
        for predictor in std::iter::once(Predictor::Step).chain(predictors) {
            let mut bits = 0;
            for row in 0..rows {
                bits += u64::from(64 - self.residual(predictor, figures, row).leading_zeros());
                if bits >= least {
                    break;
                }
            }
            if bits < least {
                (least, cheapest) = (bits, predictor);
            }
        }
        cheapest
    }

    /// Returns the zigzag-encoded difference between a figure and its prediction.
    fn residual(&self, predictor: Predictor, figures: &[i64], row: usize) -> u64 {
        let last = row.checked_sub(1);
        let expected = match predictor {
            Predictor::Step => last.map_or(0, |last| figures[last]),
            Predictor::Like(source) => match last.map(|last| (figures[last], self.0[source].figures[last])) {
                Some((figure, whole)) if whole > 0 => figure * self.0[source].figures[row] / whole,
                _ => 0,
            },
            Predictor::Rest(source) => {
                let since = self.0.last().map_or(0, |last| last.sums[row]) - self.0[source].sums[row];
                self.0[source].figures[row] - since
            }
        };
        zigzag(figures[row] - expected)
    }
}

/// Maps integers of small magnitude to small unsigned integers.
fn zigzag(number: i64) -> u64 {
    (number.unsigned_abs() << 1) - u64::from(number < 0)
}

/// Writes an unsigned LEB128 integer: seven bits per byte, least significant first, with the high bit set on all but
/// the last byte.
pub(super) fn write_varint(mut number: u64, bytes: &mut Vec<u8>) {
    while number > 127 {
        bytes.push(u8::try_from(number & 127).unwrap_or(0) | 128);
        number >>= 7;
    }
    bytes.push(u8::try_from(number).unwrap_or(0));
}

/// Writes length-prefixed names. A name that increments the trailing number of the previous one, as most station names
/// do, takes a single byte.
pub(super) fn write_names<'a>(names: impl Iterator<Item = &'a str>, bytes: &mut Vec<u8>) {
    let mut last = Vec::new();
    for name in names {
        if increment_suffix(&mut last) && last == name.as_bytes() {
            write_varint(0, bytes);
        } else {
            write_varint(u64::try_from(name.len()).unwrap_or(0) + 1, bytes);
            bytes.extend_from_slice(name.as_bytes());
        }
        name.as_bytes().clone_into(&mut last);
    }
}

/// Increments the trailing number of a name in place. Returns `false` if there is no such number, it has more than nine
/// digits, or it overflows its width.
fn increment_suffix(name: &mut [u8]) -> bool {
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
    fn derived_column_encodes_as_zeros() {
        let on_list: Vec<i64> = (0..500).map(|row| 900 + row * 37 % 700).collect();
        let boxes: Vec<i64> = on_list.iter().map(|voters| voters * 2 / 3).collect();
        let first: Vec<i64> = boxes.iter().map(|ballots| ballots * 3 / 5).collect();
        let second: Vec<i64> = boxes.iter().zip(&first).map(|(ballots, first)| ballots - first).collect();
        let (mut columns, mut bytes) = (Columns::default(), Vec::new());
        let predictors = [on_list, boxes, first].map(|figures| columns.write(figures, &mut bytes));
        assert_eq!(predictors[2], Predictor::Like(1));
        bytes.clear();
        assert_eq!(columns.write(second, &mut bytes), Predictor::Rest(1));
        assert!(bytes.iter().all(|byte| *byte == 0));
    }

    /// Decodes a column as `stations.js` does.
    fn decode_column(
        before: &[Vec<i64>],
        predictor: Predictor,
        rows: usize,
        bytes: &mut impl Iterator<Item = u8>,
    ) -> Vec<i64> {
        let mut figures: Vec<i64> = Vec::new();
        for row in 0..rows {
            let (mut residual, mut unit) = (0, 1);
            for byte in bytes.by_ref() {
                residual += i64::from(byte & 127) * unit;
                unit *= 128;
                if byte < 128 {
                    break;
                }
            }
            let expected = match predictor {
                Predictor::Rest(source) => {
                    before[source + 1..].iter().fold(before[source][row], |rest, column| rest - column[row])
                }
                Predictor::Like(source) if row > 0 && before[source][row - 1] > 0 => {
                    figures[row - 1] * before[source][row] / before[source][row - 1]
                }
                Predictor::Step if row > 0 => figures[row - 1],
                _ => 0,
            };
            figures.push(expected + if residual % 2 == 0 { residual / 2 } else { -(residual + 1) / 2 });
        }
        figures
    }

    #[test]
    fn every_predictor_round_trips() {
        let on_list = |row: i64| 700 + row * 37 % 400;
        let votes = |row: i64, option: i64| on_list(row) * (option % 7) / 40 + (row * option) % 5;
        let mut table: Vec<Vec<i64>> = vec![(0..20).map(on_list).collect()];
        table.extend((0..60).map(|option| (0..20).map(|row| votes(row, option)).collect()));
        let rest = |row| on_list(row) - (0..60).map(|option| votes(row, option)).sum::<i64>();
        table.push((0..20).map(rest).collect());
        table.push(vec![0; 20]);
        let (mut columns, mut bytes) = (Columns::default(), Vec::new());
        let predictors: Vec<Predictor> =
            table.iter().map(|figures| columns.write(figures.clone(), &mut bytes)).collect();
        assert!(
            predictors.contains(&Predictor::Step)
                && predictors.iter().any(|predictor| matches!(predictor, Predictor::Like(_)))
        );
        assert_eq!(predictors[61], Predictor::Rest(0));
        let mut bytes = bytes.into_iter();
        for (place, predictor) in predictors.into_iter().enumerate() {
            assert_eq!(
                decode_column(&table[..place], predictor, 20, &mut bytes),
                table[place],
                "column {place}, {predictor:?}"
            );
        }
        assert_eq!(bytes.next(), None);
    }

    #[test]
    fn consecutive_station_name_takes_one_byte() {
        let mut bytes = Vec::new();
        write_names(["AKM-0009", "AKM-0010", "AKM-0012"].into_iter(), &mut bytes);
        assert_eq!(bytes, [b"\x09AKM-0009\x00\x09AKM-0012".as_slice()].concat());
        assert_eq!(
            ["99", "a", "", "1000000000"].map(|name| increment_suffix(&mut name.as_bytes().to_vec())),
            [false; 4]
        );
    }
}
