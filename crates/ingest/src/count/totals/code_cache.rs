//! A fast path for dictionary-encoded rows with one figure, in any order. Each rule in a description tests a single
//! cell or name, so a row can be resolved from the cache if each of its cells and names has occurred in a counted row.

use rustc_hash::FxHashMap;
use saylau_sources::coded::{CodedRows, Ints};
use saylau_sources::sheet::Row;

use super::columns::{PlaceColumns, TotalsColumns};
use super::packed::{Figure, PlaceKey};
use crate::count::readers::unused::{CellKind, UnusedTracker, cell_kind};

/// The number of code combinations stored in a dense array. Additional combinations are stored in a hash map.
const MAX_DENSE_KEYS: usize = 1 << 20;

/// A map from the combined codes of several columns to a number.
struct CodeMap {
    /// Each column's codes and number of distinct codes.
    columns: Vec<(Ints, usize)>,
    /// Each number plus one, so that the memory of a new map need not be written.
    dense: Vec<u64>,
    sparse: FxHashMap<usize, u64>,
}

impl CodeMap {
    /// Creates an empty map. Returns `None` if the number of code combinations overflows a `usize`.
    fn new(columns: &[usize], table: &CodedRows) -> Option<Self> {
        // A column derived from the file name has no codes and is the same in every row.
        let columns = columns.iter().filter_map(|index| table.columns().get(*index));
        let columns: Vec<_> = columns.map(|(cells, codes)| (codes.clone(), cells.count())).collect();
        let keys = columns.iter().try_fold(1_usize, |keys, (_, codes)| keys.checked_mul(*codes))?;
        Some(Self { columns, dense: vec![0; keys.min(MAX_DENSE_KEYS)], sparse: FxHashMap::default() })
    }

    #[inline]
    fn key(&self, row: usize) -> usize {
        self.columns.iter().fold(0, |key, (codes, count)| key.wrapping_mul(*count).wrapping_add(codes.index_at(row)))
    }

    #[inline]
    fn get(&self, row: usize) -> Option<u64> {
        let key = self.key(row);
        self.dense.get(key).or_else(|| self.sparse.get(&key))?.checked_sub(1)
    }

    fn set(&mut self, row: usize, number: u64) {
        let (key, stored) = (self.key(row), number.wrapping_add(1));
        match self.dense.get_mut(key) {
            Some(slot) => *slot = stored,
            None => _ = self.sparse.insert(key, stored),
        }
    }
}

/// A cache of the resolved values of the codes seen in counted rows.
pub(super) struct CodeCache {
    /// The contest, constituency, region, station, choice and part, unless they are the same in all rows.
    maps: Vec<(usize, CodeMap)>,
    /// The names of the last counted row.
    names: [u32; 6],
    votes: CodeMap,
    /// The remaining columns, which are unused or only filter rows.
    others: Vec<usize>,
    /// The codes of each column and, for the remaining ones, the kind of each cell.
    kinds: Vec<(Ints, Vec<Option<CellKind>>)>,
}

impl CodeCache {
    /// Creates an empty cache. Returns `None` if rows have several figures, or versions.
    pub(super) fn new(columns: &TotalsColumns, table: &CodedRows) -> Option<Self> {
        let ([group], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let [votes] = group.votes[..] else { return None };
        let PlaceColumns { contest, station, region, constituency, version: None } = &columns.place else {
            return None;
        };
        let name_columns: [&[usize]; 6] =
            [contest, constituency.as_slice(), region.as_slice(), station, &group.choice, &columns.parts];
        let named = name_columns.iter().enumerate().filter(|(_, columns)| !columns.is_empty());
        let is_other = |index: &usize| *index != votes && !name_columns.iter().any(|columns| columns.contains(index));
        Some(Self {
            maps: named.map(|(name, columns)| Some((name, CodeMap::new(columns, table)?))).collect::<Option<_>>()?,
            names: [0; 6],
            votes: CodeMap::new(&[votes], table)?,
            others: (0..table.columns().len()).filter(is_other).collect(),
            kinds: (table.columns().iter().enumerate())
                .map(|(index, (cells, codes))| {
                    (codes.clone(), vec![None; if is_other(&index) { cells.count() } else { 0 }])
                })
                .collect(),
        })
    }

    /// Caches the resolved values of the counted row with this index.
    pub(super) fn insert(&mut self, index: usize, row: &Row, place: PlaceKey, figure: Figure) {
        self.names = [place.contest, place.constituency, place.region, place.station, figure.choice, figure.part];
        self.maps.iter_mut().for_each(|(name, map)| map.set(index, self.names[*name].into()));
        self.votes.set(index, figure.number);
        for &column in &self.others {
            let (codes, kinds) = &mut self.kinds[column];
            kinds[codes.index_at(index)] = Some(cell_kind(row, column));
        }
    }

    /// Returns the place and figure of a row if all of its codes are cached, and records its unused cells in `unused`.
    #[inline]
    pub(super) fn lookup(&self, index: usize, unused: &mut UnusedTracker) -> Option<(PlaceKey, Figure)> {
        let mut names = self.names;
        for (name, map) in &self.maps {
            names[*name] = u32::try_from(map.get(index)?).ok()?;
        }
        let [contest, constituency, region, station, choice, part] = names;
        let figure = Figure { choice, part, number: self.votes.get(index)?, ..Figure::default() };
        let kind = |column: usize| self.kinds[column].1[self.kinds[column].0.index_at(index)];
        self.others.iter().all(|&column| kind(column).is_some()).then(|| {
            unused.observe_kinds(|column| kind(column).unwrap_or_default());
            (PlaceKey { contest, constituency, region, station, version: 0 }, figure)
        })
    }
}
