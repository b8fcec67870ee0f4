//! The rows of a table, stored by column so that each distinct cell is interpreted once.

use std::ops::Range;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_sources::coded::{CodedRows, Dictionary, Ints, LineNumbers};

use super::head::clean;
use crate::count::row_set::{RowSet, runs};

/// The cells of a column as codes of its distinct values. The empty cell has the code 0. Clones share
/// their memory.
#[derive(Clone)]
pub(crate) struct Column {
    pub values: Arc<[String]>,
    /// The cells that end in a space which the engine does not trim, such as U+00A0.
    pub padded: Arc<[String]>,
    codes: Ints,
}

impl Column {
    /// Creates a column with the same value in all `rows`.
    pub(crate) fn constant(value: String, rows: usize) -> Self {
        Self {
            codes: Ints::repeat(u64::from(!value.is_empty()), rows),
            values: [String::new(), value].into(),
            padded: Arc::default(),
        }
    }

    /// Creates a column from raw cells. Those that are equal once they are cleaned get one code.
    fn new(dictionary: &Dictionary, codes: Ints) -> Self {
        // Cells that are clean already are known to differ.
        let mut values: Vec<String> = dictionary.cells().map(clean).collect();
        if values.iter().map(String::as_bytes).eq(dictionary.cells()) {
            return Self { values: values.into(), codes, padded: Arc::default() };
        }
        let mut known = FxHashMap::default();
        let mut recode = |value: String| {
            let next = known.len();
            *known.entry(value).or_insert(next)
        };
        let recoded: Vec<usize> = values.iter().cloned().map(&mut recode).collect();
        let mut first = recoded.iter().scan(0, |next, code| Some((code == next).then(|| *next += 1).is_some()));
        values.retain(|_| first.next() == Some(true));
        let cells = dictionary.cells().map(|cell| String::from_utf8_lossy(cell.trim_ascii()));
        let padded = cells.filter(|cell| cell.trim() != cell).map(String::from).collect();
        Self {
            padded,
            values: values.into(),
            codes: (0..codes.len()).map(|row| recoded[codes.index_at(row)] as u64).collect(),
        }
    }

    #[inline]
    pub(crate) fn code(&self, row: usize) -> usize {
        self.codes.index_at(row)
    }

    #[inline]
    pub(crate) fn cell(&self, row: usize) -> &str {
        &self.values[self.code(row)]
    }

    /// Splits `rows` into runs with one code each.
    #[inline]
    pub(crate) fn runs<'a>(&'a self, rows: &'a RowSet) -> impl Iterator<Item = (Range<usize>, usize)> {
        rows.ranges().iter().flat_map(|rows| self.runs_in(rows.clone()))
    }

    /// Like [`runs`](Self::runs), for adjacent rows.
    #[inline]
    pub(crate) fn runs_in(&self, rows: Range<usize>) -> impl Iterator<Item = (Range<usize>, usize)> {
        runs(&self.codes, rows)
    }

    /// Calls `visit` with each of `rows` and its code. The first run of each range is passed on at once.
    #[inline]
    pub(crate) fn for_each_code(&self, rows: &RowSet, mut visit: impl FnMut(Range<usize>, usize)) {
        for rows in rows.ranges() {
            let first = self.codes.run_end(rows.clone());
            visit(rows.start..first, self.code(rows.start));
            for row in first..rows.end {
                visit(row..row.wrapping_add(1), self.code(row));
            }
        }
    }

    pub(crate) fn fill_down(&mut self) {
        let mut above = 0;
        self.codes = (0..self.codes.len())
            .map(|row| {
                if self.code(row) != 0 {
                    above = self.code(row) as u64;
                }
                above
            })
            .collect();
    }

    /// Returns the column whose cells are the filled cells of both, with `/` between them.
    #[must_use]
    pub(crate) fn joined(&self, other: &Self) -> Self {
        let mut known: FxHashMap<(usize, usize), u64> = [((0, 0), 0)].into_iter().collect();
        // A cell of the column with more values usually has the same cell beside it as the last time.
        let (mut values, mut recent) =
            (vec![String::new()], vec![((0, 0), 0); self.values.len().max(other.values.len())]);
        let is_left_finer = self.values.len() > other.values.len();
        let code = |row: usize| {
            let (left, right) = (self.code(row), other.code(row));
            let last = &mut recent[if is_left_finer { left } else { right }];
            if last.0 != (left, right) {
                let code = known.entry((left, right)).or_insert_with(|| {
                    let gap = if left == 0 || right == 0 { "" } else { "/" };
                    values.push([&self.values[left], gap, &other.values[right]].concat());
                    values.len() as u64 - 1
                });
                *last = ((left, right), *code);
            }
            last.1
        };
        let codes = (0..self.codes.len()).map(code).collect();
        Self { values: values.into(), codes, padded: Arc::default() }
    }
}

/// The rows below a header. For ballots, each represents all equal rows.
#[derive(Clone, Default)]
pub(crate) struct Rows {
    pub columns: Vec<Column>,
    /// The line of each row; empty for groups of ballots.
    pub lines: LineNumbers,
    /// The number of rows in the file that each represents.
    pub counts: Ints,
    /// The rows that have fewer cells than the header, or further filled ones, each with its number of cells.
    pub uneven: Vec<(usize, usize)>,
    /// Whether some row has further cells that are empty.
    pub has_spare_cells: bool,
}

impl Rows {
    /// Takes the rows from line `first` on.
    pub(crate) fn new(coded: &CodedRows, first: u64) -> Self {
        let (above, width) = (coded.lines().count_below(first), coded.columns().len());
        let mut rows = Self {
            columns: coded.columns().iter().map(|(cells, codes)| Column::new(cells, codes.skip(above))).collect(),
            lines: coded.lines().skip(above),
            counts: Ints::repeat(1, coded.len() - above),
            ..Self::default()
        };
        for (run, cells) in runs(coded.widths(), above..coded.len()).filter(|(_, cells)| *cells != width) {
            let uneven = run.filter(|row| cells < width || coded.overlong().binary_search(row).is_ok());
            rows.uneven.extend(uneven.map(|row| (row - above, cells)));
            rows.has_spare_cells |= cells > width;
        }
        rows
    }

    /// Returns the row that starts on a line.
    pub(crate) fn at_line(&self, line: u64) -> Option<usize> {
        Some(self.lines.count_below(line)).filter(|row| self.lines.get(*row) == Some(line))
    }

    pub(crate) fn len(&self) -> usize {
        self.counts.len()
    }

    #[inline]
    pub(crate) fn cell(&self, row: usize, column: usize) -> &str {
        self.columns[column].cell(row)
    }
}
