//! Counts the days in timestamps, which tell no groups apart.

use std::collections::BTreeMap;

/// The length of the longest day, `"1999-01-10` with its quote, and of the sign after it.
const DAY_BYTES: usize = 12;

/// The number of rows by input, column and day.
pub(super) type Counts = BTreeMap<(usize, usize, String), u64>;

/// The days of one column in one block, each as its cells begin, the latest first.
#[derive(Clone, Default)]
pub(super) struct Days(Vec<(Vec<u8>, u64)>);

impl Days {
    #[inline]
    pub(super) fn add(&mut self, cell: &[u8]) {
        match self.0.first_mut() {
            Some((day, rows)) if cell.starts_with(day) => *rows += 1,
            _ if cell.len() > DAY_BYTES => self.add_other(cell),
            _ => {}
        }
    }

    fn add_other(&mut self, cell: &[u8]) {
        let end = cell[..DAY_BYTES].iter().position(|byte| !matches!(byte, b'-'..=b'9' | b'"'));
        let Some(end) = end.filter(|end| matches!(cell[*end], b' ' | b'T') && cell.contains(&b':')) else { return };
        let at = self.0.iter().position(|(day, _)| cell.starts_with(day)).unwrap_or_else(|| {
            self.0.push((cell[..=end].to_vec(), 0));
            self.0.len() - 1
        });
        self.0[at].1 += 1;
        self.0.swap(0, at);
    }

    pub(super) fn hand_over(self, input: usize, column: usize, all: &mut Counts) {
        for (day, rows) in self.0 {
            let day = String::from_utf8_lossy(&day[..day.len() - 1]).replace('"', "");
            *all.entry((input, column, day)).or_default() += rows;
        }
    }
}
