//! Proposes candidate equations between columns by testing many small random samples of rows.

use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hasher};

use super::Terms;
use super::exact::NumericColumns;

/// The number of random samples.
const SAMPLES: u64 = 20;

/// The number of uniformly random rows in each sample.
const RANDOM_ROWS: u64 = 7;

/// The number of extra rows in each sample that are chosen for a non-zero cell in a given column.
const NON_ZERO_ROWS: u64 = 4;

/// The most candidate equations from one sample; more would be coincidences.
const MAX_CANDIDATES_PER_SAMPLE: usize = 20_000;

/// The approximate number of rows on which a candidate is screened before it is tested on all rows.
const SCREENED_ROWS: usize = 1024;

/// The fewest non-zero rows that count as evidence for a candidate equation.
const MIN_SCREENED_ROWS: u64 = 3;

/// A candidate passes screening with at most one exception in this many rows.
const SCREENED_ROWS_PER_EXCEPTION: u64 = 20;

/// Candidate equations that hold in nearly all screened rows, those with the fewest terms first.
pub(super) fn find(numbers: &NumericColumns) -> Vec<Terms> {
    let mut found: HashMap<Terms, u64> = HashMap::new();
    for draw in 0..SAMPLES {
        for terms in Sample::new(numbers, draw).candidates() {
            *found.entry(terms).or_default() += 1;
        }
    }
    let step = numbers.rows().div_ceil(SCREENED_ROWS);
    let mut tried: Vec<(usize, u64, Terms)> = found
        .into_keys()
        .filter_map(|terms| {
            let (rows, exceptions) = numbers.count_exceptions(&terms, (0..numbers.rows()).step_by(step));
            (rows >= MIN_SCREENED_ROWS && exceptions * SCREENED_ROWS_PER_EXCEPTION <= rows).then_some((
                terms.len(),
                exceptions,
                terms,
            ))
        })
        .collect();
    tried.sort_unstable();
    tried.into_iter().map(|(_, _, terms)| terms).collect()
}

/// One random sample of rows, with each column reduced to a fingerprint: a randomly weighted sum of its cells.
struct Sample {
    /// The columns to combine: those that are not all zero in the sample, and only the first of equal ones.
    columns: Vec<usize>,
    /// The fingerprint of each of `columns`.
    fingerprints: Vec<u64>,
    equal: Vec<(usize, usize)>,
    pairs: HashMap<u64, Vec<(usize, usize)>, BuildHasherDefault<FingerprintHasher>>,
}

impl Sample {
    fn new(numbers: &NumericColumns, draw: u64) -> Self {
        let rows = sample_rows(numbers, draw);
        let weights: Vec<u64> = (0..).map(|row| mix(draw << 32 | row) | 1).take(rows.len()).collect();
        let mut drawn =
            Self { columns: Vec::new(), fingerprints: Vec::new(), equal: Vec::new(), pairs: HashMap::default() };
        for column in 0..numbers.len() {
            let cells = rows.iter().map(|&row| numbers.at(column, row));
            let fingerprint =
                cells.zip(&weights).fold(0_u64, |sum, (cell, weight)| sum.wrapping_add(cell.wrapping_mul(*weight)));
            match drawn.fingerprints.iter().position(|other| *other == fingerprint) {
                _ if fingerprint == 0 => {}
                Some(same) => drawn.equal.push((drawn.columns[same], column)),
                None => {
                    drawn.columns.push(column);
                    drawn.fingerprints.push(fingerprint);
                }
            }
        }
        for a in 0..drawn.fingerprints.len() {
            for b in a + 1..drawn.fingerprints.len() {
                let sum = drawn.fingerprints[a].wrapping_add(drawn.fingerprints[b]);
                drawn.pairs.entry(sum).or_default().push((a, b));
            }
        }
        drawn
    }

    fn candidates(&self) -> Vec<Terms> {
        let mut found: Vec<Terms> = self.equal.iter().map(|&(a, b)| vec![(a, 1), (b, -1)]).collect();
        self.find_one_equals_two(&mut found);
        self.find_two_equals_two(&mut found);
        self.find_with_runs(&mut found);
        self.find_one_equals_three(&mut found);
        found
    }

    /// Finds equations of the form `a = b + c`.
    fn find_one_equals_two(&self, found: &mut Vec<Terms>) {
        for (a, &sum) in self.fingerprints.iter().enumerate() {
            for &(b, c) in self.pairs.get(&sum).into_iter().flatten() {
                self.push_equation(found, &[a], &[b, c]);
            }
        }
    }

    /// Finds equations of the form `a + b = c + d`.
    fn find_two_equals_two(&self, found: &mut Vec<Terms>) {
        for a in 0..self.fingerprints.len() {
            for b in a + 1..self.fingerprints.len() {
                let sum = self.fingerprints[a].wrapping_add(self.fingerprints[b]);
                for &(c, d) in self.pairs.get(&sum).into_iter().flatten().filter(|pair| **pair > (a, b)) {
                    self.push_equation(found, &[a, b], &[c, d]);
                }
            }
        }
    }

    /// Finds equations of the form `a = b + c + d`.
    fn find_one_equals_three(&self, found: &mut Vec<Terms>) {
        for (a, &sum) in self.fingerprints.iter().enumerate() {
            for (b, &first) in self.fingerprints.iter().enumerate() {
                for &(c, d) in self.pairs.get(&sum.wrapping_sub(first)).into_iter().flatten().filter(|pair| pair.0 > b)
                {
                    self.push_equation(found, &[a], &[b, c, d]);
                }
            }
        }
    }

    /// Finds equations with a run of adjacent columns, which are often the parts of a total: `run = a`, `run = a + b`,
    /// `run + c = a`, `run + c = a + b`.
    fn find_with_runs(&self, found: &mut Vec<Terms>) {
        let ones: HashMap<u64, usize, BuildHasherDefault<FingerprintHasher>> =
            self.fingerprints.iter().enumerate().map(|(at, &sum)| (sum, at)).collect();
        for start in 0..self.fingerprints.len() {
            let mut run: Vec<usize> = vec![start];
            let mut sum = self.fingerprints[start];
            for end in start + 1..self.fingerprints.len() {
                run.push(end);
                sum = sum.wrapping_add(self.fingerprints[end]);
                if run.len() < 3 {
                    continue;
                }
                if let Some(&a) = ones.get(&sum) {
                    self.push_equation(found, &[a], &run);
                }
                for &(a, b) in self.pairs.get(&sum).into_iter().flatten() {
                    self.push_equation(found, &[a, b], &run);
                }
                for c in (0..self.fingerprints.len()).filter(|c| !(start..=end).contains(c)) {
                    let with = sum.wrapping_add(self.fingerprints[c]);
                    run.push(c);
                    if let Some(&a) = ones.get(&with) {
                        self.push_equation(found, &[a], &run);
                    }
                    for &(a, b) in self.pairs.get(&with).into_iter().flatten() {
                        self.push_equation(found, &[a, b], &run);
                    }
                    run.pop();
                }
            }
        }
    }

    /// Adds the equation `left = right` to `found`, unless a column is on both sides or `found` is full.
    fn push_equation(&self, found: &mut Vec<Terms>, left: &[usize], right: &[usize]) {
        if found.len() >= MAX_CANDIDATES_PER_SAMPLE || left.iter().any(|column| right.contains(column)) {
            return;
        }
        let side = |side: &[usize], sign: i8| side.iter().map(|&at| (self.columns[at], sign)).collect::<Terms>();
        let mut terms = side(left, 1);
        terms.extend(side(right, -1));
        terms.sort_unstable();
        // Normalise the sign, so that `a = b` and `b = a` are the same equation.
        if terms[0].1 < 0 {
            for (_, sign) in &mut terms {
                *sign = -*sign;
            }
        }
        found.push(terms);
    }
}

/// Picks the rows of sample number `draw`: some at random, and some with a non-zero cell in a given column, so that
/// sparse columns are represented.
fn sample_rows(numbers: &NumericColumns, draw: u64) -> Vec<usize> {
    let length = u64::try_from(numbers.rows()).unwrap_or(u64::MAX);
    let any = |number: u64| usize::try_from(mix(draw << 16 | number) % length.max(1)).unwrap_or(0);
    let mut rows: Vec<usize> = (0..RANDOM_ROWS).map(any).collect();
    if numbers.len() == 0 {
        return rows;
    }
    for witness in 0..NON_ZERO_ROWS {
        let column = usize::try_from(draw * NON_ZERO_ROWS + witness).unwrap_or(0) % numbers.len();
        let start = any(RANDOM_ROWS + witness);
        let behind = (start..numbers.rows()).chain(0..start);
        rows.extend(behind.into_iter().find(|&row| numbers.at(column, row) != 0));
    }
    rows
}

/// A deterministic pseudo-random number for a seed (`splitmix64`).
fn mix(number: u64) -> u64 {
    let mixed = number.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ (mixed >> 31)
}

/// A cheap hasher for fingerprints, which are random already.
#[derive(Default)]
struct FingerprintHasher(u64);

impl Hasher for FingerprintHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = self.0.rotate_left(8) ^ u64::from(*byte);
        }
    }

    fn write_u64(&mut self, number: u64) {
        // Hash tables use the highest and the lowest bits, so spread the value over both.
        self.0 = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }
}
