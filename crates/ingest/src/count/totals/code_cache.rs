//! A fast path for dictionary-encoded rows with one figure, in any order. Each rule in a description tests a single
//! cell or name, so a row can be resolved from the cache if each of its cells and names has occurred in a counted row.

use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_sources::coded::{CodedRows, Ints};
use saylau_sources::sheet::Row;

use super::columns::{PlaceColumns, TotalsColumns};
use super::packed::{Figure, PackedRows, PlaceKey};
use crate::count::combination::Combination;
use crate::count::readers::unused::{CellKind, UnusedTracker};

/// The number of code combinations stored in a dense array. Additional combinations are stored in a hash map.
const MAX_DENSE_KEYS: usize = 1 << 20;

/// A map from the combined codes of several columns to a number.
pub(super) struct CodeMap {
    columns: Combination,
    /// Each number plus one, so that the memory of a new map need not be written.
    dense: Vec<u64>,
    sparse: FxHashMap<usize, u64>,
}

impl CodeMap {
    fn new(columns: &[usize], table: &CodedRows) -> Option<Self> {
        let columns = Combination::new(columns.iter().copied(), table)?;
        Some(Self { dense: vec![0; columns.count().min(MAX_DENSE_KEYS)], columns, sparse: FxHashMap::default() })
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    fn get<T: TryFrom<u64>>(&self, row: usize) -> Option<T> {
        let key = self.columns.key(row);
        let stored = if let Some(stored) = self.dense.get(key) { *stored } else { self.get_sparse(key) };
        stored.checked_sub(1)?.try_into().ok()
    }

    #[inline(never)]
    fn get_sparse(&self, key: usize) -> u64 {
        self.sparse.get(&key).copied().unwrap_or(0)
    }

    fn set(&mut self, row: usize, number: impl Into<u64>) {
        let (key, stored) = (self.columns.key(row), number.into().wrapping_add(1));
        match self.dense.get_mut(key) {
            Some(slot) => *slot = stored,
            None => _ = self.sparse.insert(key, stored),
        }
    }
}

/// A column that is unused or only filters rows.
struct OtherColumn {
    index: usize,
    codes: Ints,
    /// For each code, 0 if it is unknown, or else one more than the number of rows that the cache has read with it.
    rows: Vec<u64>,
    kinds: Vec<(usize, CellKind)>,
}

/// A cache of the resolved values of the codes seen in counted rows.
pub(super) struct CodeCache<'t> {
    table: &'t CodedRows,
    /// The group, contest, constituency, region and station.
    places: [CodeMap; 5],
    choice: CodeMap,
    part: CodeMap,
    votes: CodeMap,
    others: Vec<OtherColumn>,
}

impl<'t> CodeCache<'t> {
    /// Creates a cache that knows only the `stations` of an earlier source. Returns `None` if rows have several
    /// figures, or versions.
    pub(super) fn new(columns: &TotalsColumns, table: &'t CodedRows, stations: Option<CodeMap>) -> Option<Self> {
        let ([named], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let PlaceColumns { contest, station, region, constituency, version: None, group } = &columns.place else {
            return None;
        };
        let [_] = named.votes[..] else { return None };
        let read =
            [contest, constituency.as_slice(), region.as_slice(), station, &named.choice, &columns.parts, &named.votes];
        let others =
            table.columns().iter().enumerate().filter(|(index, _)| !read.iter().any(|own| own.contains(index)));
        let others = others.map(|(index, (cells, codes))| OtherColumn {
            index,
            codes: codes.clone(),
            rows: vec![0; cells.count()],
            kinds: Vec::new(),
        });
        let [contest, constituency, region, station, choice, part, votes] = read.map(|own| CodeMap::new(own, table));
        let places = [CodeMap::new(group.as_slice(), table)?, contest?, constituency?, region?, stations.or(station)?];
        Some(Self { table, places, choice: choice?, part: part?, votes: votes?, others: others.collect() })
    }

    /// Caches the resolved values of the counted row with this index.
    pub(super) fn insert(&mut self, index: usize, row: &Row, place: PlaceKey, figure: Figure) {
        let names = [place.group, place.contest, place.constituency, place.region, place.station];
        self.places.iter_mut().zip(names).for_each(|(map, name)| map.set(index, name));
        self.choice.set(index, figure.choice);
        self.part.set(index, figure.part);
        self.votes.set(index, figure.number);
        for OtherColumn { index: column, codes, rows, kinds } in &mut self.others {
            let code = codes.index_at(index);
            if rows[code] == 0 {
                rows[code] = 1;
                kinds.push((code, CellKind::new(row, *column)));
            }
        }
    }

    /// Adds `rows` to `found` for as long as all of their codes are cached. Returns the first that was not added.
    pub(super) fn read(&mut self, Range { mut start, end }: Range<usize>, found: &mut PackedRows) -> usize {
        while start < end {
            let Some(place) = self.place(start) else { break };
            let run = start..self.places.iter().rfold(end, |end, map| map.columns.run_end(start..end));
            for row in run {
                let Some(figure) = self.figure(row) else { return row };
                found.push(self.table.place(row), place, &[figure]);
                start = row + 1;
            }
        }
        start
    }

    #[inline]
    fn place(&self, row: usize) -> Option<PlaceKey> {
        let [group, contest, constituency, region, station] = &self.places;
        let (contest, constituency, region) = (contest.get(row)?, constituency.get(row)?, region.get(row)?);
        Some(PlaceKey { contest, constituency, region, station: station.get(row)?, version: 0, group: group.get(row)? })
    }

    /// Returns the figure of a row and counts its other cells, if all are cached.
    #[inline]
    fn figure(&mut self, row: usize) -> Option<Figure> {
        let (choice, part, number) = (self.choice.get(row)?, self.part.get(row)?, self.votes.get(row)?);
        for (known, OtherColumn { codes, rows, .. }) in self.others.iter_mut().enumerate() {
            let rows = &mut rows[codes.index_at(row)];
            if *rows == 0 {
                self.others[..known].iter_mut().for_each(|other| other.rows[other.codes.index_at(row)] -= 1);
                return None;
            }
            *rows = rows.wrapping_add(1);
        }
        Some(Figure { choice, part, number, ..Figure::default() })
    }

    /// Tells `unused` about the cells of the rows that the cache has read, and returns the stations.
    pub(super) fn finish(self, unused: &mut UnusedTracker) -> CodeMap {
        for OtherColumn { index, rows, kinds, .. } in self.others {
            unused.observe_column(index, kinds.into_iter().map(|(code, kind)| (kind, rows[code] - 1)));
        }
        let [.., stations] = self.places;
        stations
    }
}
