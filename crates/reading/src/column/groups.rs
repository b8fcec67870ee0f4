//! Groups rows by their values in some columns, like SQL's `GROUP BY`.

use std::cmp::Reverse;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};

use super::Column;
use crate::tolerance::{Ratio, percent, ratio};
use crate::{ROWS, index};

/// A partition of rows into groups, numbered from 0 in order of their first rows.
#[derive(Clone, Debug, Default)]
pub struct Groups {
    /// The group number of each row. Clones share the vector.
    pub of: Arc<Vec<u32>>,
    /// The first row of each group.
    pub first: Vec<u32>,
}

/// Rows are sorted by group if they form fewer runs than this, relative to the number of groups.
const SORTED_RUNS_PER_GROUP: Ratio = percent(150);

impl Groups {
    /// A single group that contains all rows.
    pub fn one(rows: usize) -> Self {
        Self { of: vec![0; rows].into(), first: if rows > 0 { vec![0] } else { Vec::new() } }
    }

    /// Groups the first `rows` rows by their names in all of these columns.
    pub fn by(columns: &[&Column], rows: usize) -> Self {
        let mut columns: Vec<&Column> = columns.iter().copied().filter(|column| column.filled > 0).collect();
        // Start with the column that has the most distinct names: it often determines the others.
        columns.sort_by_key(|column| Reverse(column.distinct));
        let [finest, others @ ..] = &columns[..] else { return Self::one(rows) };
        let groups = Self::by_dense_key(rows, finest.texts.len(), |row| finest.name_code(row));
        others.iter().fold(groups, |groups, column| groups.and(column))
    }

    /// Subdivides the groups by the names in another column.
    #[must_use]
    pub fn and(&self, column: &Column) -> Self {
        if column.filled == 0 {
            return self.clone();
        }
        self.split_by_key(column.texts.len(), |row| column.name_code(row))
    }

    /// Intersects two groupings: rows stay together only if they share a group in both.
    #[must_use]
    pub fn with(&self, other: &Self) -> Self {
        let (fine, coarse) = if self.count() < other.count() { (other, self) } else { (self, other) };
        if coarse.count() == 1 { fine.clone() } else { fine.split_by_key(coarse.count(), |row| coarse.of[row]) }
    }

    pub(crate) fn split(&self, value: impl Fn(usize) -> u32 + Sync) -> Self {
        let values = self.rows().map(&value).max().map_or(0, |most| most as usize + 1);
        self.split_by_key(values, value)
    }

    /// Subdivides the groups by a key for each row, which must be less than `values`.
    fn split_by_key(&self, values: usize, value: impl Fn(usize) -> u32) -> Self {
        let rows = self.of.len();
        if self.count() == rows || self.have_one(&value) {
            return self.clone();
        }
        if let Some(pairs) = self.count().checked_mul(values).filter(|pairs| *pairs <= (2 * rows).max(1 << 12)) {
            return Self::by_dense_key(rows, pairs, |row| self.of[row] * index(values) + value(row));
        }
        let mut first = Vec::new();
        let mut known = PairNumbers { last: vec![u32::MAX; self.count()], ..PairNumbers::default() };
        let mut last = (u32::MAX, u32::MAX, 0);
        let of = self.of.iter().enumerate().map(|(row, &group)| {
            let value = value(row);
            if (group, value) != (last.0, last.1) {
                let next = index(first.len());
                let number = known.number(group, value, next);
                if number == next {
                    first.push(index(row));
                }
                last = (group, value, number);
            }
            last.2
        });
        let of = Arc::new(of.collect());
        Self { of, first }
    }

    /// Groups rows by a key less than `values`, using a dense lookup table of that size.
    fn by_dense_key(rows: usize, values: usize, value: impl Fn(usize) -> u32) -> Self {
        let (mut numbers, mut first) = (vec![u32::MAX; values], Vec::new());
        let of = (0..rows).map(|row| {
            let number = &mut numbers[value(row) as usize];
            if *number == u32::MAX {
                *number = index(first.len());
                first.push(index(row));
            }
            *number
        });
        Self { of: Arc::new(of.collect()), first }
    }

    /// Whether all rows of each group have one `value`.
    fn have_one(&self, value: &impl Fn(usize) -> u32) -> bool {
        let mut firsts = Vec::new();
        self.of.iter().enumerate().all(|(row, &group)| {
            let value = value(row);
            if group as usize == firsts.len() {
                firsts.push(value);
            }
            firsts.get(group as usize) == Some(&value)
        })
    }

    fn rows(&self) -> impl ParallelIterator<Item = usize> {
        (0..self.of.len()).into_par_iter().with_min_len(ROWS)
    }

    /// Whether a row's value differs from that of the first row of its group.
    fn differs(&self, row: usize, value: impl Fn(usize) -> u32) -> bool {
        value(row) != value(self.first[self.of[row] as usize] as usize)
    }

    /// For each group, whether `value` differs between its rows.
    pub fn several(&self, value: impl Fn(usize) -> u32 + Sync) -> Vec<bool> {
        let several: Vec<AtomicBool> = self.first.iter().map(|_| AtomicBool::new(false)).collect();
        self.rows().for_each(|row| {
            let several = &several[self.of[row] as usize];
            if !several.load(Ordering::Relaxed) && self.differs(row, &value) {
                several.store(true, Ordering::Relaxed);
            }
        });
        several.into_iter().map(AtomicBool::into_inner).collect()
    }

    /// Whether the rows of most groups are contiguous.
    pub fn are_sorted(&self) -> bool {
        ratio(self.of.chunk_by(|one, next| one == next).count(), self.count()) < SORTED_RUNS_PER_GROUP
    }

    /// The number of groups.
    pub fn count(&self) -> usize {
        self.first.len()
    }

    /// Whether the group determines the name in a column (a functional dependency), within a tolerance.
    #[doc(hidden)]
    pub fn determines(&self, column: &Column, tolerance: crate::tolerance::Tolerance) -> bool {
        let most = self.count() * tolerance as usize / 100;
        let mut value = vec![u32::MAX; self.count()];
        let mut more: FxHashSet<u64> = FxHashSet::default();
        let mut pairs = 0;
        for (row, &group) in self.of.iter().enumerate() {
            let name = column.name_code(row);
            let known = &mut value[group as usize];
            if *known == u32::MAX {
                *known = name;
                pairs += 1;
            } else if *known != name && more.insert(u64::from(group) << 32 | u64::from(name)) {
                pairs += 1;
                if pairs > most {
                    return false;
                }
            }
        }
        pairs <= most
    }
}

/// Assigns consecutive numbers to (group, value) pairs. Most groups have few values, so each has a short linked list;
/// further pairs go to a hash map.
#[derive(Default)]
struct PairNumbers {
    /// For each group, the number of its latest pair: the head of its list.
    last: Vec<u32>,
    /// For each pair, its value and the number of the previous pair of its group.
    listed: Vec<(u32, u32)>,
    others: FxHashMap<u64, u32>,
}

/// The longest list that is searched before falling back to the hash map.
const MAX_LIST_LENGTH: usize = 16;

impl PairNumbers {
    /// Returns the number of a pair, assigning `next` if the pair is new.
    fn number(&mut self, group: u32, value: u32, next: u32) -> u32 {
        let mut at = self.last[group as usize];
        for _ in 0..MAX_LIST_LENGTH {
            let Some(&(known, before)) = self.listed.get(at as usize) else {
                self.listed.push((value, std::mem::replace(&mut self.last[group as usize], next)));
                return next;
            };
            if known == value {
                return at;
            }
            at = before;
        }
        let number = *self.others.entry(u64::from(group) << 32 | u64::from(value)).or_insert(next);
        if number == next {
            // Keep `listed` indexed by pair number; this entry is never linked into a list.
            self.listed.push((value, u32::MAX));
        }
        number
    }
}
