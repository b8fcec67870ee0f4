//! Detects numeric columns that no source uses, since an ignored figure could matter.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use saylau_sources::sheet::{Row, Sheet};
use saylau_tally::count::Account;
use saylau_tally::mapping::{Column, Layout};
use saylau_tally::relations::are_all_votes;
use saylau_tally::text::Id;

use super::source_rows::SourceRows;
use crate::count::inputs::Inputs;
use crate::count::scope::Scope;
use crate::count::stored_formats::terms::has_only_election_terms;
use crate::exports::words::is_identifier_header;

/// Collects statistics on the columns of a protocol file that its source does not use.
pub(crate) struct UnusedTracker {
    columns: Vec<ColumnStats>,
    /// Whether the counted votes account for all ballots in every protocol so far, in which case no votes can be
    /// missing.
    all_accounted: bool,
}

/// What a cell contains.
#[derive(Clone, Copy)]
pub(crate) enum CellKind {
    Empty,
    Text,
    /// Something that may be a decimal or a percentage.
    Numeric,
    WholeNumber,
}

impl CellKind {
    pub(crate) fn new(row: &Row, column: usize) -> Self {
        match row.cell(column) {
            [] => Self::Empty,
            cell if row.whole_number(cell).is_some() => Self::WholeNumber,
            cell if cell.iter().any(u8::is_ascii_digit) && !cell.iter().any(u8::is_ascii_alphabetic) => Self::Numeric,
            _ => Self::Text,
        }
    }
}

/// Running statistics on one unused column.
struct ColumnStats {
    position: usize,
    filled: u64,
    numbers: u64,
    has_figures: bool,
    /// The column's sum per contest and constituency, which is the number of votes it would add.
    votes: ByConstituency,
    /// Whether every figure so far equals the sum of its row's votes.
    is_sum: bool,
    last: Option<u64>,
    /// Whether the figures so far are [ascending, descending]. Codes are often sorted; votes hardly ever are.
    in_order: [bool; 2],
}

impl ColumnStats {
    fn add(&mut self, kind: CellKind, rows: u64) {
        self.filled += if matches!(kind, CellKind::Empty) { 0 } else { rows };
        self.numbers += if matches!(kind, CellKind::WholeNumber) { rows } else { 0 };
        self.has_figures |= matches!(kind, CellKind::Numeric | CellKind::WholeNumber);
    }
}

/// A number for each contest and constituency.
pub(crate) type ByConstituency = BTreeMap<(usize, Id), u64>;

/// The minimum number of values for a sorted column to be treated as codes. Fewer could be sorted by chance.
const MIN_SORTED_NUMBERS: u64 = 5;

impl UnusedTracker {
    /// Starts tracking all columns not in `used`. Headers are examined only at the end, and only for numeric columns,
    /// as there may be a million.
    pub(crate) fn new(sheet: &Sheet, used: &[usize]) -> Self {
        let used: BTreeSet<usize> = used.iter().copied().collect();
        let new_stats = |position: usize| ColumnStats {
            position,
            filled: 0,
            numbers: 0,
            has_figures: false,

            votes: BTreeMap::new(),
            is_sum: true,
            last: None,
            in_order: [true; 2],
        };
        let unused = (0..sheet.headers().len()).filter(|column| !used.contains(column));
        Self { columns: unused.map(new_stats).collect(), all_accounted: true }
    }

    /// Counts which unused cells of a row are filled and which are numbers.
    pub(crate) fn observe(&mut self, row: &Row) {
        if row.malformed.is_none() {
            self.columns.iter_mut().for_each(|column| column.add(CellKind::new(row, column.position), 1));
        }
    }

    /// Like [`Self::observe`], for the kinds of cells in one column, each with its number of rows.
    pub(crate) fn observe_column(&mut self, position: usize, kinds: impl Iterator<Item = (CellKind, u64)>) {
        if let Ok(index) = self.columns.binary_search_by_key(&position, |column| column.position) {
            kinds.for_each(|(kind, rows)| self.columns[index].add(kind, rows));
        }
    }

    /// Returns `true` if no column is unused.
    pub(crate) fn is_empty(&self) -> bool {
        self.columns.is_empty()
    }

    /// Returns `true` if an unused column has a number of any kind.
    pub(crate) fn has_figures(&self) -> bool {
        self.columns.iter().any(|column| column.has_figures)
    }

    /// Updates the evidence on whether a row's unused numbers could be votes, given its total `votes` and accounts.
    pub(crate) fn assess_figures(
        &mut self,
        row: &Row,
        contest: usize,
        constituency: &Id,
        votes: u64,
        accounts: &[(Account, u64)],
    ) {
        let account = |wanted| accounts.iter().find(|(account, _)| *account == wanted).map(|(_, sum)| *sum);
        self.all_accounted &= are_all_votes(votes, account);
        for column in &mut self.columns {
            let Some(figure) = row.whole_number(row.cell(column.position)) else { continue };
            let last = column.last.replace(figure).unwrap_or(figure);
            column.in_order = [column.in_order[0] && figure >= last, column.in_order[1] && figure <= last];
            column.is_sum &= figure == votes;
            let sum = column.votes.entry((contest, constituency.clone())).or_default();
            *sum = sum.saturating_add(figure);
        }
    }

    /// Returns the mostly numeric unused columns, except those whose header suggests an identifier or name. Columns
    /// that may contain votes come with their sums.
    pub(crate) fn columns(self, sheet: &Sheet) -> UnusedColumns {
        let all_accounted = self.all_accounted;
        let numbers = self.columns.into_iter().filter(|column| column.numbers * 2 > column.filled);
        let named = numbers.map(|column| (sheet.column_name(column.position), column));
        let unused = named.filter(|(name, _)| !is_identifier_header(name)).map(|(name, column)| {
            let in_order = column.numbers >= MIN_SORTED_NUMBERS && column.in_order.contains(&true);
            let cannot_be_votes = all_accounted || in_order || column.is_sum || has_only_election_terms(&name);
            ((column.position, name), (!cannot_be_votes).then_some(column.votes))
        });
        unused.collect()
    }
}

/// A file's unused columns by (index, name); those that may contain votes have their sums per constituency.
pub(crate) type UnusedColumns = BTreeMap<(usize, String), Option<ByConstituency>>;

/// The unused columns shared by a set of files, with their possible votes summed over those files.
pub(crate) struct UnusedColumnSet<'a> {
    /// The unused columns.
    pub columns: UnusedColumns,
    /// Whether the files are transposed, with one column per station.
    pub is_transposed: bool,
    /// The path of the first file.
    pub first: &'a str,
    /// The number of files.
    pub files: u64,
    /// The 1-based positions of the [option, account] columns in use.
    counted: [BTreeSet<usize>; 2],
}

impl UnusedColumnSet<'_> {
    /// Returns the positions of all choice columns if `positions` were choices too. Account columns that lie between
    /// choices are included.
    pub(crate) fn with_choices(&self, positions: &BTreeSet<usize>) -> BTreeSet<usize> {
        let [options, accounts] = &self.counted;
        let choices: BTreeSet<usize> = options.union(positions).copied().collect();
        let between = choices.first().zip(choices.last()).map(|(first, last)| accounts.range(first..last));
        choices.iter().chain(between.into_iter().flatten()).copied().collect()
    }

    /// Adds another file with the same columns.
    fn add(&mut self, other: UnusedColumns) {
        self.files += 1;
        for (existing, incoming) in self.columns.values_mut().zip(other.into_values()) {
            match (existing.as_mut(), incoming) {
                (Some(sums), Some(additional)) => {
                    for (place, votes) in additional {
                        let sum = sums.entry(place).or_default();
                        *sum = sum.saturating_add(votes);
                    }
                }
                // If a column cannot be votes in one file, rule it out for all files.
                _ => *existing = None,
            }
        }
    }
}

/// Finds the columns that no source uses. Files with the same unused columns are merged, because an election may have
/// one file per station.
pub(crate) fn merge_across_files<'a>(
    scope: &Scope,
    inputs: &'a Inputs,
    readings: &[SourceRows],
) -> Vec<UnusedColumnSet<'a>> {
    let register = scope.settings.register.as_ref().map(|register| register.file.get_ref().as_str());
    let mut files: Vec<Option<UnusedColumnSet>> = inputs.files.iter().map(|_| None).collect();
    for reading in readings {
        let source_file = inputs.source_files[reading.source_file];
        // Ballot files have no figures outside their configured columns.
        let unused = reading.unused.clone().unwrap_or_default();
        let file = files[source_file.file].get_or_insert_with(|| UnusedColumnSet {
            columns: unused.clone(),
            is_transposed: false,
            first: inputs.files[source_file.file].path.as_str(),
            files: 1,
            counted: Default::default(),
        });
        file.columns.retain(|column, votes| {
            let other = unused.get(column);
            if !other.is_some_and(Option::is_some) {
                *votes = None;
            }
            other.is_some()
        });
        let position = |column: &Column| column.position.and_then(|position| usize::try_from(position).ok());
        let mapping = reading.mapping.as_deref();
        file.is_transposed |= mapping.is_some_and(|mapping| mapping.layout == Layout::Columns);
        file.counted[0].extend(mapping.iter().flat_map(|mapping| mapping.options.values()).filter_map(position));
        let accounts = mapping.iter().flat_map(|mapping| mapping.accounts.values().flatten());
        file.counted[1].extend(accounts.filter_map(position));
    }
    let mut merged: BTreeMap<(Vec<(usize, String)>, bool), UnusedColumnSet> = BTreeMap::new();
    // Skip the register's file, because the register uses additional columns.
    for file in files.into_iter().flatten().filter(|entry| !entry.columns.is_empty() && register != Some(entry.first)) {
        match merged.entry((file.columns.keys().cloned().collect(), file.is_transposed)) {
            Entry::Vacant(first) => {
                first.insert(file);
            }
            Entry::Occupied(mut first) => first.get_mut().add(file.columns),
        }
    }
    merged.into_values().collect()
}
