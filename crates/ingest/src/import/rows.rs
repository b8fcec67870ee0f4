//! The rows of a table, stored by column so that each distinct cell is interpreted once.

use rustc_hash::FxHashMap;
use saylau_sources::coded::CodedRows;

use super::head::clean;

/// The cells of a column as codes of its distinct values. The empty cell has the code 0.
#[derive(Clone)]
pub(crate) struct Column {
    pub values: Vec<String>,
    codes: Vec<u32>,
}

impl Column {
    /// Creates a column with the same value in all `rows`.
    pub(crate) fn constant(value: String, rows: usize) -> Self {
        Self { codes: vec![u32::from(!value.is_empty()); rows], values: vec![String::new(), value] }
    }

    pub(crate) fn code(&self, row: usize) -> usize {
        self.codes[row] as usize
    }

    pub(crate) fn cell(&self, row: usize) -> &str {
        &self.values[self.code(row)]
    }

    /// Returns the column whose cells are the filled cells of both, with `/` between them.
    #[must_use]
    pub(crate) fn joined(&self, other: &Self) -> Self {
        let mut known: FxHashMap<(u32, u32), u32> = [((0, 0), 0)].into_iter().collect();
        let mut values = vec![String::new()];
        let code = |(left, right): (&u32, &u32)| {
            *known.entry((*left, *right)).or_insert_with(|| {
                let gap = if *left == 0 || *right == 0 { "" } else { "/" };
                values.push([&self.values[*left as usize], gap, &other.values[*right as usize]].concat());
                last_code(&values)
            })
        };
        let codes = self.codes.iter().zip(&other.codes).map(code).collect();
        Self { values, codes }
    }
}

fn last_code(values: &[String]) -> u32 {
    u32::try_from(values.len() - 1).unwrap_or(u32::MAX)
}

/// The rows below a header. For ballots, each stands for all that are equal to it.
#[derive(Clone, Default)]
pub(crate) struct Rows {
    pub columns: Vec<Column>,
    /// The line of each row; empty for groups of ballots.
    pub lines: Vec<u64>,
    /// How many rows of the file each stands for.
    pub counts: Vec<u64>,
    /// The rows that have fewer cells than the header, or further filled ones, each with its number of cells.
    pub uneven: Vec<(usize, usize)>,
    /// Whether some row has further cells that are empty.
    pub has_spare_cells: bool,
}

impl Rows {
    /// Takes the rows from line `first` on, with `width` columns.
    pub(crate) fn new(coded: &CodedRows, first: u64, width: usize) -> Self {
        let mut rows = Self::default();
        let mut recoded: Vec<Vec<u32>> = Vec::new();
        for column in 0..width {
            let (mut values, mut known) = (vec![String::new()], FxHashMap::from_iter([(String::new(), 0)]));
            let dictionary = coded.dictionaries().get(column);
            let cells = dictionary.into_iter().flat_map(|cells| (0..).take(cells.count()).map(|code| cells.cell(code)));
            let code = |cell| {
                *known.entry(clean(cell)).or_insert_with_key(|value| {
                    values.push(value.clone());
                    last_code(&values)
                })
            };
            recoded.push(cells.map(code).collect());
            rows.columns.push(Column { values, codes: Vec::new() });
        }
        for block in coded.blocks() {
            let places: Vec<_> = block.rows().collect();
            let above = places.partition_point(|(place, _)| place.line < first);
            let spare: Vec<Vec<u32>> = (width..coded.dictionaries().len()).map(|column| block.codes(column)).collect();
            for (row, (place, cells)) in places.iter().enumerate().skip(above) {
                if *cells < width || spare.iter().any(|codes| codes.get(row).is_some_and(|code| *code != 0)) {
                    rows.uneven.push((rows.lines.len(), *cells));
                }
                rows.has_spare_cells |= *cells > width;
                rows.lines.push(place.line);
            }
            for (index, (column, recoded)) in rows.columns.iter_mut().zip(&recoded).enumerate() {
                column.codes.extend(block.codes(index).iter().skip(above).map(|code| recoded[*code as usize]));
                column.codes.resize(rows.lines.len(), 0);
            }
        }
        rows.counts = vec![1; rows.lines.len()];
        rows
    }

    pub(crate) fn len(&self) -> usize {
        self.counts.len()
    }

    pub(crate) fn cell(&self, row: usize, column: usize) -> &str {
        self.columns[column].cell(row)
    }
}
