//! Columns of numbers that no source uses: a figure nobody looks at may be the one that matters.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Account;
use saylau_tally::mapping::Column;
use saylau_tally::relations::are_all_votes;
use saylau_tally::text::Id;

use crate::inputs::Inputs;
use crate::readers::source_rows::{Protocol, SourceRows};
use crate::scope::{Located, Scope};
use saylau_columns::{headers, words};
use saylau_cvr::words::names_a_thing;
use saylau_definition::Layout;
use saylau_sheets::sheet::{Row, Sheet};

/// Watches the columns of a file of protocols that its source does not use.
pub(crate) struct Unused {
    columns: Vec<Watched>,
    /// Whether each protocol so far accounts for all of its ballots by the votes that are counted, so that there can be no others.
    all_accounted: bool,
}

/// Whether a cell is filled, and whether with a number.
pub(crate) type Seen = (bool, bool);

/// A column that is not used.
struct Watched {
    position: usize,
    filled: u64,
    numbers: u64,
    /// Its cell in the last row that was looked at.
    seen: Seen,
    /// The figures it would add to each constituency as votes.
    votes: ByConstituency,
    /// Whether each figure so far is the sum of the votes beside it.
    is_sum: bool,
    last: Option<u64>,
    /// Whether no figure so far is less than the one before, and whether none is more: codes are often in their order, votes hardly ever.
    in_order: [bool; 2],
}

/// A number for each contest and constituency.
pub(crate) type ByConstituency = BTreeMap<(usize, Id), u64>;

/// So many figures in their order are no accident.
const IN_ORDER: u64 = 5;

impl Unused {
    /// Watches all columns but those used. What their headers say is read at the end, of those that hold numbers: there may be a million.
    pub(crate) fn new(sheet: &Sheet, used: &[usize]) -> Self {
        let used: BTreeSet<usize> = used.iter().copied().collect();
        let watched = |position: usize| Watched {
            position,
            filled: 0,
            numbers: 0,
            seen: (false, false),
            votes: BTreeMap::new(),
            is_sum: true,
            last: None,
            in_order: [true; 2],
        };
        let free = (0..sheet.headers().len()).filter(|column| !used.contains(column));
        Self { columns: free.map(watched).collect(), all_accounted: true }
    }

    /// Looks at a row.
    pub(crate) fn look(&mut self, row: &Row) {
        if row.malformed.is_some() {
            return;
        }
        for column in &mut self.columns {
            let cell = row.cell(column.position);
            column.seen = (!cell.is_empty(), row.whole_number(cell).is_some());
        }
        self.look_again(&[]);
    }

    /// What that row has behind a column, from its end.
    pub(crate) fn seen_behind(&self, column: usize) -> Vec<Seen> {
        self.columns.iter().rev().take_while(|watched| watched.position > column).map(|watched| watched.seen).collect()
    }

    /// Counts a row that begins as that one does and has another end.
    #[inline]
    pub(crate) fn look_again(&mut self, end: &[Seen]) {
        for (at, column) in self.columns.iter_mut().rev().enumerate() {
            let (filled, number) = *end.get(at).unwrap_or(&column.seen);
            column.filled += u64::from(filled);
            column.numbers += u64::from(number);
        }
    }

    /// Looks whether the figures beside a protocol may be votes that it lacks, where a voter has one vote.
    pub(crate) fn weigh(&mut self, row: &Row, protocol: &Protocol) {
        let votes = protocol.votes.iter().fold(0, |sum: u64, votes| sum.saturating_add(*votes));
        let Located { contest, constituency, .. } = &protocol.located;
        self.weigh_figures(row, *contest, constituency, votes, &protocol.accounts);
    }

    /// The same of figures that are no protocol yet: the sum of the votes, and the accounts.
    pub(crate) fn weigh_figures(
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

    /// The columns in which most of the filled cells are numbers, but for those whose header says that they number or name something: each with its name,
    /// and what it would add as votes, where it may hold votes.
    pub(crate) fn columns(self, sheet: &Sheet) -> UnusedColumns {
        let all_accounted = self.all_accounted;
        let numbers = self.columns.into_iter().filter(|column| column.numbers * 2 > column.filled);
        let named = numbers.map(|column| (sheet.column_name(column.position), column));
        let unused = named.filter(|(name, _)| !names_a_thing(name)).map(|(name, column)| {
            let in_order = column.numbers >= IN_ORDER && column.in_order.contains(&true);
            let is_none = all_accounted || in_order || column.is_sum || speaks_of_results(&name);
            ((column.position, name), (!is_none).then_some(column.votes))
        });
        unused.collect()
    }
}

/// Whether each word of a header is one of results, as in `Turnout %` or `Registered voters`; a party is called otherwise, at least in part.
fn speaks_of_results(header: &str) -> bool {
    let known = |word: &str| headers::read(word).is_some() || words::speaks_of_votes(word) || word == "%";
    let mut words = header.split(|c: char| !(c.is_alphabetic() || c == '%')).filter(|word| !word.is_empty()).peekable();
    words.peek().is_some() && words.all(known)
}

/// The columns of a file that a source does not use, each by its position and name; with what it would add as votes, where it may be votes.
pub(crate) type UnusedColumns = BTreeMap<(usize, String), Option<ByConstituency>>;

/// The columns that no source of a file uses, with what they would add as votes in all files that have the same ones.
pub(crate) struct UnusedOfFiles<'a> {
    /// The columns.
    pub columns: UnusedColumns,
    /// Whether the files have a column a station.
    pub turned: bool,
    /// The first of the files.
    pub first: &'a str,
    /// How many there are.
    pub files: u64,
    /// The positions of the columns that are used for options, and for accounts, 1 for the first.
    counted: [BTreeSet<usize>; 2],
}

impl UnusedOfFiles<'_> {
    /// The positions of all choices, if these columns are choices as well. What stands between choices and was taken for an account is one, too.
    pub(crate) fn with_choices(&self, positions: &BTreeSet<usize>) -> BTreeSet<usize> {
        let [options, accounts] = &self.counted;
        let choices: BTreeSet<usize> = options.union(positions).copied().collect();
        let between = choices.first().zip(choices.last()).map(|(first, last)| accounts.range(first..last));
        choices.iter().chain(between.into_iter().flatten()).copied().collect()
    }

    /// Adds another file with the same columns.
    fn add(&mut self, other: UnusedColumns) {
        self.files += 1;
        for (ours, theirs) in self.columns.values_mut().zip(other.into_values()) {
            match (ours.as_mut(), theirs) {
                (Some(sums), Some(more)) => {
                    for (place, votes) in more {
                        let sum = sums.entry(place).or_default();
                        *sum = sum.saturating_add(votes);
                    }
                }
                // What cannot be votes in one file is none in the others.
                _ => *ours = None,
            }
        }
    }
}

/// The unused columns of all files, once for those that have the same ones: an election may have a file a station.
pub(crate) fn of_files<'a>(scope: &Scope, inputs: &'a Inputs, readings: &[SourceRows]) -> Vec<UnusedOfFiles<'a>> {
    let register = scope.settings.register.as_ref().map(|register| register.file.get_ref().as_str());
    let mut files: Vec<Option<UnusedOfFiles>> = inputs.files.iter().map(|_| None).collect();
    for reading in readings {
        let usage = inputs.usages[reading.usage];
        // Ballots use the columns they are told to and have no figures beside them.
        let unused = reading.unused.clone().unwrap_or_default();
        let file = files[usage.file].get_or_insert_with(|| UnusedOfFiles {
            columns: unused.clone(),
            turned: false,
            first: inputs.files[usage.file].path.as_str(),
            files: 1,
            counted: Default::default(),
        });
        file.columns.retain(|column, votes| {
            let of_other = unused.get(column);
            *votes = votes.take().filter(|_| of_other.is_some_and(Option::is_some));
            of_other.is_some()
        });
        file.turned |= matches!(scope.settings.sources[usage.source].layout, Layout::Columns { .. });
        let position = |column: &Column| column.position.and_then(|position| usize::try_from(position).ok());
        let mapping = reading.mapping.as_deref();
        file.counted[0].extend(mapping.iter().flat_map(|mapping| mapping.options.values()).filter_map(position));
        let accounts = mapping.iter().flat_map(|mapping| mapping.accounts.values().flatten());
        file.counted[1].extend(accounts.filter_map(position));
    }
    let mut alike: BTreeMap<(Vec<(usize, String)>, bool), UnusedOfFiles> = BTreeMap::new();
    // The register may be read from the same file, and uses columns of its own.
    for file in files.into_iter().flatten().filter(|one| !one.columns.is_empty() && register != Some(one.first)) {
        match alike.entry((file.columns.keys().cloned().collect(), file.turned)) {
            Entry::Vacant(first) => drop(first.insert(file)),
            Entry::Occupied(mut first) => first.get_mut().add(file.columns),
        }
    }
    alike.into_values().collect()
}
