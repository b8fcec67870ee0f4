//! A fast path for dictionary-encoded rows with one figure, in any order. Each rule in a description tests a single
//! cell or name, so a row can be resolved from the cache if each of its cells and names has occurred in a counted row.

use rustc_hash::FxHashMap;
use saylau_sources::coded::Dictionary;
use saylau_sources::sheet::Row;

use super::columns::{DescribedColumns, PlaceColumns};
use super::packed::{Figure, PlaceKey};
use crate::readers::unused::{CellKind, UnusedTracker, cell_kind};

/// The number of code combinations stored in a dense array. Additional combinations are stored in a hash map.
const MAX_DENSE_KEYS: usize = 1 << 20;

/// A row in a block of dictionary-encoded columns.
#[derive(Clone, Copy)]
pub(super) struct CodedRow<'b> {
    pub columns: &'b [Vec<u32>],
    pub row: usize,
}

impl CodedRow<'_> {
    #[inline]
    pub(super) fn code(self, column: usize) -> u32 {
        self.columns[column].get(self.row).copied().unwrap_or(0)
    }
}

/// A map from the combined codes of several columns to a resolved value.
struct CodeMap<T> {
    /// Each column's index and number of distinct codes.
    columns: Vec<(usize, usize)>,
    dense: Vec<Option<T>>,
    sparse: FxHashMap<usize, T>,
}

impl<T: Copy> CodeMap<T> {
    /// Creates an empty map. Returns `None` if the number of code combinations overflows a `usize`.
    fn new(columns: &[usize], dictionaries: &[Dictionary]) -> Option<Self> {
        // A column derived from the file name has no codes and is the same in every row.
        let columns: Vec<_> =
            columns.iter().filter_map(|&index| Some((index, dictionaries.get(index)?.count()))).collect();
        let keys = columns.iter().try_fold(1_usize, |keys, (_, codes)| keys.checked_mul(*codes))?;
        Some(Self { columns, dense: vec![None; keys.min(MAX_DENSE_KEYS)], sparse: FxHashMap::default() })
    }

    #[inline]
    fn key(&self, row: CodedRow) -> usize {
        self.columns.iter().fold(0, |key, &(column, codes)| key * codes + row.code(column) as usize)
    }

    #[inline]
    fn get(&self, row: CodedRow) -> Option<T> {
        let key = self.key(row);
        self.dense.get(key).copied().unwrap_or_else(|| self.sparse.get(&key).copied())
    }

    fn set(&mut self, row: CodedRow, value: T) {
        let key = self.key(row);
        match self.dense.get_mut(key) {
            Some(slot) => *slot = Some(value),
            None => _ = self.sparse.insert(key, value),
        }
    }
}

/// A cache of the resolved values of the codes seen in counted rows.
pub(super) struct CodeCache {
    /// The contest, constituency, region, station, choice and part.
    names: [CodeMap<u32>; 6],
    votes: CodeMap<u64>,
    /// The remaining columns, which are unused or only filter rows.
    others: Vec<usize>,
    /// The kind of each cell in the remaining columns, indexed by column and code.
    kinds: Vec<Vec<Option<CellKind>>>,
}

impl CodeCache {
    /// Creates an empty cache. Returns `None` if rows have several figures, or versions.
    pub(super) fn new(columns: &DescribedColumns, dictionaries: &[Dictionary]) -> Option<Self> {
        let ([group], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let [votes] = group.votes[..] else { return None };
        let PlaceColumns { contest, station, region, constituency, version: None } = &columns.place else {
            return None;
        };
        let name_columns: [&[usize]; 6] =
            [contest, constituency.as_slice(), region.as_slice(), station, &group.choice, &columns.parts];
        let names =
            name_columns.iter().map(|columns| CodeMap::new(columns, dictionaries)).collect::<Option<Vec<_>>>()?;
        let is_other = |index: &usize| *index != votes && !name_columns.iter().any(|columns| columns.contains(index));
        Some(Self {
            names: names.try_into().ok()?,
            votes: CodeMap::new(&[votes], dictionaries)?,
            others: (0..dictionaries.len()).filter(is_other).collect(),
            kinds: dictionaries.iter().map(|cells| vec![None; cells.count()]).collect(),
        })
    }

    /// Caches the resolved values of a counted row.
    pub(super) fn insert(&mut self, codes: CodedRow, row: &Row, place: PlaceKey, figure: Figure) {
        let names = [place.contest, place.constituency, place.region, place.station, figure.choice, figure.part];
        self.names.iter_mut().zip(names).for_each(|(map, name)| map.set(codes, name));
        self.votes.set(codes, figure.number);
        for &column in &self.others {
            self.kinds[column][codes.code(column) as usize] = Some(cell_kind(row, column));
        }
    }

    /// Returns the place and figure of a row if all of its codes are cached, and records its unused cells in `unused`.
    #[inline]
    pub(super) fn lookup(&self, codes: CodedRow, unused: &mut UnusedTracker) -> Option<(PlaceKey, Figure)> {
        let [contest, constituency, region, station, choice, part] = &self.names;
        let place = PlaceKey {
            contest: contest.get(codes)?,
            constituency: constituency.get(codes)?,
            region: region.get(codes)?,
            station: station.get(codes)?,
            version: 0,
        };
        let figure = Figure {
            choice: choice.get(codes)?,
            part: part.get(codes)?,
            number: self.votes.get(codes)?,
            ..Figure::default()
        };
        let kind = |column: usize| self.kinds[column][codes.code(column) as usize];
        self.others.iter().all(|&column| kind(column).is_some()).then(|| {
            unused.observe_kinds(|column| kind(column).unwrap_or_default());
            (place, figure)
        })
    }
}
