//! A fast path for coded rows with one figure, in any order. Each rule of a description looks at a single cell or name,
//! so a row whose cells and names have all been counted before means what they meant then.

use rustc_hash::FxHashMap;
use saylau_sheets::coded::Dictionary;
use saylau_sheets::sheet::Row;

use super::columns::{DescribedColumns, PlaceColumns};
use super::found::{Figure, PlaceKey};
use crate::readers::unused::{CellKind, UnusedTracker, cell_kind};

/// So many combinations of codes are looked up by position, and any further ones by their hash.
const LISTED_KEYS: usize = 1 << 20;

/// A row among the codes of a block.
#[derive(Clone, Copy)]
pub(super) struct CodedRow<'b> {
    pub columns: &'b [Vec<u32>],
    pub row: usize,
}

impl CodedRow<'_> {
    #[inline]
    pub fn code(self, column: usize) -> u32 {
        self.columns[column].get(self.row).copied().unwrap_or(0)
    }
}

/// What the cells of some columns meant together.
struct Meanings<T> {
    /// Each column, and how many codes it has.
    columns: Vec<(usize, usize)>,
    listed: Vec<Option<T>>,
    others: FxHashMap<usize, T>,
}

impl<T: Copy> Meanings<T> {
    /// `None` if the combinations are too many to be numbered.
    fn new(columns: &[usize], dictionaries: &[Dictionary]) -> Option<Self> {
        // A column that is taken from the name of the file has no codes, and is the same in every row.
        let columns: Vec<_> = columns.iter().filter_map(|&at| Some((at, dictionaries.get(at)?.count()))).collect();
        let keys = columns.iter().try_fold(1_usize, |keys, (_, codes)| keys.checked_mul(*codes))?;
        Some(Self { columns, listed: vec![None; keys.min(LISTED_KEYS)], others: FxHashMap::default() })
    }

    #[inline]
    fn key(&self, row: CodedRow) -> usize {
        self.columns.iter().fold(0, |key, &(column, codes)| key * codes + row.code(column) as usize)
    }

    #[inline]
    fn get(&self, row: CodedRow) -> Option<T> {
        let key = self.key(row);
        self.listed.get(key).copied().unwrap_or_else(|| self.others.get(&key).copied())
    }

    fn set(&mut self, row: CodedRow, meaning: T) {
        let key = self.key(row);
        match self.listed.get_mut(key) {
            Some(listed) => *listed = Some(meaning),
            None => _ = self.others.insert(key, meaning),
        }
    }
}

/// The meanings of the codes in the rows that were counted.
pub(super) struct CodeCache {
    /// The contest, constituency, region, station, choice and part.
    names: [Meanings<u32>; 6],
    votes: Meanings<u64>,
    /// The remaining columns, which are unused or only filter rows.
    others: Vec<usize>,
    /// The kind of each of their cells, by column and code.
    kinds: Vec<Vec<Option<CellKind>>>,
}

impl CodeCache {
    /// Creates an empty cache; `None` if rows have several figures.
    pub fn new(columns: &DescribedColumns, dictionaries: &[Dictionary]) -> Option<Self> {
        let ([group], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let [(votes, _)] = group.votes[..] else { return None };
        let PlaceColumns { contest, station, region, constituency } = &columns.place;
        let spelt_in: [&[usize]; 6] =
            [contest, constituency.as_slice(), region.as_slice(), station, &group.choice, &columns.parts];
        let names = spelt_in.iter().map(|columns| Meanings::new(columns, dictionaries)).collect::<Option<Vec<_>>>()?;
        let is_other = |at: &usize| *at != votes && !spelt_in.iter().any(|columns| columns.contains(at));
        Some(Self {
            names: names.try_into().ok()?,
            votes: Meanings::new(&[votes], dictionaries)?,
            others: (0..dictionaries.len()).filter(is_other).collect(),
            kinds: dictionaries.iter().map(|cells| vec![None; cells.count()]).collect(),
        })
    }

    /// Remembers what a counted row meant.
    pub fn learn(&mut self, codes: CodedRow, row: &Row, place: PlaceKey, figure: Figure) {
        let names = [place.contest, place.constituency, place.region, place.station, figure.choice, figure.part];
        self.names.iter_mut().zip(names).for_each(|(meanings, name)| meanings.set(codes, name));
        self.votes.set(codes, figure.number);
        for &column in &self.others {
            self.kinds[column][codes.code(column) as usize] = Some(cell_kind(row, column));
        }
    }

    /// The place and the figure of a row in which nothing is new. Its `unused` cells are then observed.
    #[inline]
    pub fn recall(&self, codes: CodedRow, unused: &mut UnusedTracker) -> Option<(PlaceKey, Figure)> {
        let [contest, constituency, region, station, choice, part] = &self.names;
        let place = PlaceKey {
            contest: contest.get(codes)?,
            constituency: constituency.get(codes)?,
            region: region.get(codes)?,
            station: station.get(codes)?,
        };
        let figure = Figure {
            choice: choice.get(codes)?,
            part: part.get(codes)?,
            number: self.votes.get(codes)?,
            repeats: false,
        };
        let kind = |column: usize| self.kinds[column][codes.code(column) as usize];
        self.others.iter().all(|&column| kind(column).is_some()).then(|| {
            unused.observe_kinds(|column| kind(column).unwrap_or_default());
            (place, figure)
        })
    }
}
