//! Parses the `--voters` table: finds the column with the numbers of voters and those that name the count's places.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{ImportError, Role, words};
use saylau_manifest::manifest::{
    ColumnName, DelimiterFormat, NumbersFormat, RegisterColumnsFormat, RegisterFormat, SkipFormat, unspanned,
};
use saylau_sources::alike::fold;
use saylau_sources::error::Error;
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::text::Id;

use super::outstanding::Awaited;
use crate::contests::all_papers;
use crate::names::{area_key, quoted_names};
use crate::options::request::Request;
use crate::side_tables::{SideTable, roll};

/// The `--voters` table, with its columns identified.
pub(super) struct VoterTable {
    pub source: SideTable,
    /// The index of the column with the numbers of voters.
    pub column: usize,
    /// The index of the column with the numbers of electors present.
    present: Option<usize>,
    /// The index of the column that identifies each voter, if the table has one row per voter.
    roll: Option<usize>,
    has_header: bool,
}

/// The numbers of eligible and present voters of one place.
#[derive(Clone, Copy)]
pub(super) struct VoterCounts {
    pub voters: Option<u64>,
    pub present: Option<u64>,
}

impl VoterCounts {
    pub(super) fn plus(self, other: Self) -> Self {
        let sum = |a: Option<u64>, b: Option<u64>| Some(a?.saturating_add(b?));
        Self { voters: sum(self.voters, other.voters), present: sum(self.present, other.present) }
    }
}

/// Returns the last `parts` segments of a station's `/`-separated name, which may start with its region or
/// constituency.
pub(super) fn name_suffix(station: &StationCount, parts: usize) -> &str {
    let name = station.station.as_str();
    name.rmatch_indices('/').nth(parts - 1).map_or(name, |(index, _)| &name[index + 1..])
}

/// Joins the cells in `columns` into the name of a place.
pub(super) fn place_name(row: &[String], columns: &[usize]) -> String {
    columns.iter().map(|index| row[*index].as_str()).collect::<Vec<_>>().join("/")
}

impl VoterTable {
    /// Identifies the columns of `source`, given the names of the count's `places`. Attendance is read only if
    /// `is_sitting`.
    pub(super) fn new(source: SideTable, places: &BTreeSet<&str>, is_sitting: bool) -> Result<Self, Error> {
        let (roll, presence) = (roll::column(&source), roll::presence(&source));
        let source = if roll.is_some() {
            roll::with_voter_counts(source, if is_sitting { presence } else { None })?
        } else {
            source
        };
        let places: BTreeSet<String> = places.iter().flat_map(|name| name.split('/')).map(fold).collect();
        let is_figures = |index: &usize| {
            2 * source.rows.iter().filter(|row| words::figure(&row[*index]).is_some()).count() >= source.rows.len()
        };
        let is_other = |index: &usize| {
            let names = source.rows.iter().filter(|row| places.contains(&fold(&row[*index])));
            source.role(*index).is_some()
                || source.is_row_number(*index)
                || names.count() + 1 >= source.rows.len().max(2)
        };
        let (headed, others): (Vec<usize>, _) = source
            .columns()
            .filter(|index| is_figures(index) && ![roll, presence].contains(&Some(*index)))
            .partition(|index| words::has(source.header(*index), "electorate-header"));
        let others: Vec<usize> = others.into_iter().filter(|index| !is_other(index)).collect();
        let column = match (roll, &if headed.is_empty() { others } else { headed }[..]) {
            (Some(_), _) => source.columns().end - 1,
            (None, [only]) => *only,
            _ => return Err(source.error(msg!("voters-column-ambiguous"), msg!("hint-voters-header"))),
        };
        let (present, has_header) =
            (if is_sitting { presence } else { None }, words::figure(source.header(column)).is_none());
        let table = Self { source, column, present, roll, has_header };
        let lacks_figure =
            |row: &&Vec<String>| present.iter().chain([&column]).any(|index| words::figure(&row[*index]).is_none());
        if let Some(row) = table.rows().find(lacks_figure) {
            return Err(table
                .source
                .error(msg!("voters-cell-invalid", row = quoted_names(row)), msg!("hint-digits-only")));
        }
        table.check_totals()?;
        Ok(table)
    }

    /// Returns an error if a total row matches neither the sum of all rows nor the sum of the rows between it and
    /// another total.
    fn check_totals(&self) -> Result<(), Error> {
        let (mut all, mut totals) = (0_u128, Vec::new());
        for (row, line) in self.source.rows.iter().zip(&self.source.lines).skip(self.has_header.into()) {
            let figure = if self.roll.is_none() { words::figure(&row[self.column]) } else { None };
            match (figure, Self::total(row)) {
                (Some(voters), None) => all += u128::from(voters),
                (Some(total), Some(_)) => totals.push((u128::from(total), all, line)),
                (None, _) => {}
            }
        }
        let bounds = || totals.iter().map(|(_, above, _)| *above).chain([0, all]);
        let subtotals: u128 = totals.iter().map(|(total, ..)| *total).filter(|total| *total != all).sum();
        let mismatch = totals
            .iter()
            .find(|(total, above, _)| *total != all && bounds().all(|bound| bound.abs_diff(*above) != *total));
        let mismatch = if subtotals == all { None } else { mismatch };
        mismatch.map_or(Ok(()), |(total, _, line)| {
            Err(self.source.error(msg!("voters-total-mismatch", line, total, all), msg!("hint-correct-file")))
        })
    }

    /// Returns the index of the cell that labels `row` as a total, if it is one.
    fn total(row: &[String]) -> Option<usize> {
        row.iter().position(|cell| !cell.is_empty()).filter(|index| words::says_total(&row[*index]))
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = &Vec<String>> {
        self.source.rows.iter().skip(usize::from(self.has_header)).filter(|row| Self::total(row).is_none())
    }

    fn figures(&self, row: &[String]) -> VoterCounts {
        VoterCounts {
            voters: words::figure(&row[self.column]),
            present: self.present.and_then(|index| words::figure(&row[index])),
        }
    }

    pub(super) fn column_headed(&self, role: Role) -> Option<usize> {
        self.source.columns().find(|index| self.has_header && self.source.role(*index) == Some(role))
    }

    /// Finds the column that holds at least half of `places`, all of one `level`, and is not headed as another level.
    pub(super) fn column_of(&self, places: &BTreeSet<&str>, level: Role) -> Option<usize> {
        let names: BTreeSet<String> = places.iter().map(|name| area_key(name)).collect();
        let is_other = |hint: Role| match level {
            _ if matches!(hint, Role::Account(_)) => true,
            Role::Station => hint == Role::Constituency,
            Role::Constituency | Role::Region => hint == Role::Station,
            _ => false,
        };
        let is_eligible = |index: &usize| {
            ![Some(self.column), self.present, self.roll].contains(&Some(*index))
                && !self.source.role(*index).is_some_and(is_other)
                && (level == Role::Station || !self.source.is_row_number(*index))
        };
        let found = |index: &usize| self.sums_by(&[*index]).keys().filter(|name| names.contains(*name)).count();
        let best = self
            .source
            .columns()
            .filter(is_eligible)
            .max_by_key(|index| (found(index), self.source.role(*index) == Some(level)));
        best.filter(|index| !names.is_empty() && 2 * found(index) >= names.len())
    }

    /// Finds the columns that name the `stations`: one per segment of their names, or just one for the last segment if
    /// that is unique.
    pub(super) fn station_columns(&self, stations: &[&StationCount]) -> Option<Vec<usize>> {
        let is_area = |station: &&StationCount| {
            [Some(&station.constituency), station.region.as_ref()]
                .iter()
                .flatten()
                .any(|area| area.as_str() == name_suffix(station, 1))
        };
        if self.roll.is_some() || stations.iter().all(is_area) {
            return None;
        }
        let names: BTreeSet<&str> = stations.iter().map(|station| station.station.as_str()).collect();
        let depth = |name: &str| name.split('/').count();
        let parts = names.iter().map(|name| depth(name)).max()?;
        let part = |index: usize| {
            let level = if index == 0 { Role::Station } else { Role::Place };
            self.column_of(&names.iter().filter_map(|name| name.rsplit('/').nth(index)).collect(), level)
        };
        // The stations of one vote may be named with their constituency, and those of the other without it.
        let last_segments = stations.iter().map(|station| (depth(station.station.as_str()), name_suffix(station, 1)));
        let is_last_unique = last_segments.collect::<BTreeSet<_>>().len() == names.len();
        let is_mixed = names.iter().any(|name| depth(name) < parts);
        let all: Option<Vec<usize>> = (0..parts).rev().map(part).collect();
        let all = all.filter(|all| BTreeSet::from_iter(all).len() == parts && !(is_mixed && is_last_unique));
        all.or_else(|| if is_last_unique { part(0).map(|index| vec![index]) } else { None })
    }

    /// Returns `true` if this table can be used as the register. It must spell each station exactly as the count does,
    /// and every row must be assignable to a constituency.
    pub(super) fn is_register<'s>(
        &self,
        columns: &[usize],
        stations: impl Iterator<Item = &'s StationCount>,
        contests: &[Contest],
        (area, awaited): (Option<usize>, &Awaited),
    ) -> bool {
        let listed = self.sums_by(columns);
        let names: BTreeSet<_> =
            stations.map(|station| (station.station.as_str(), name_suffix(station, columns.len()))).collect();
        let is_spelt = |(name, part): &(&str, &str)| listed.get(&area_key(part)).is_none_or(|(spelt, _)| spelt == name);
        let areas: BTreeSet<&str> = all_papers(contests).map(|paper| paper.id.as_str()).collect();
        let is_placed = match area {
            Some(index) => self.rows().all(|row| areas.contains(row[index].as_str()) || awaited.covers(row)),
            None => areas == BTreeSet::from([Id::nation().as_str()]) || listed.len() == names.len(),
        };
        self.present.is_none() && is_placed && names.iter().all(is_spelt) && !self.source.has_signatures
    }

    /// Returns `true` if the whole table applies to `contest` although no column matches its places: the table is a
    /// voter roll, or a single sum, or the contest is nationwide.
    pub(super) fn applies_to_whole(&self, contest: &Contest, count: &ContestCount, contests: usize) -> bool {
        let is_nation = contest.constituencies[0].id == Id::nation();
        let is_single_sum = self.rows().count() == 1 && count.stations.iter().all(|station| station.region.is_none());
        self.roll.is_some() || is_single_sum || (is_nation && (count.stations.len() == 1 || contests > 1))
    }

    /// Returns an error if two rows differ in nothing but their number of voters: adding them up would raise the
    /// quorum.
    pub(super) fn check_unique_places(&self) -> Result<(), Error> {
        let is_name = |index: &usize| {
            ![Some(self.column), self.present].contains(&Some(*index)) && !self.source.is_row_number(*index)
        };
        let is_place = |index: &usize| self.source.role(*index).is_some_and(Role::is_place);
        // Electors may be numbered from 1 in each region.
        let names: Vec<usize> = match self.roll {
            Some(index) => {
                if self.present.is_some() {
                    self.source.columns().filter(is_place).chain([index]).collect()
                } else {
                    vec![index]
                }
            }
            None => self.source.columns().filter(is_name).collect(),
        };
        let mut seen = BTreeSet::new();
        match self.rows().find(|row| {
            !names.is_empty() && !seen.insert(names.iter().map(|index| area_key(&row[*index])).collect::<Vec<_>>())
        }) {
            Some(row) => Err(self.source.error(
                msg!("voters-row-duplicate", names = quoted_names(names.iter().map(|index| &row[*index]))),
                msg!("hint-remove-one"),
            )),
            None => Ok(()),
        }
    }

    /// Groups the rows by the place that `columns` name. Maps each normalised name to its spelling and summed numbers.
    pub(super) fn sums_by(&self, columns: &[usize]) -> BTreeMap<String, (String, VoterCounts)> {
        let mut sums: BTreeMap<String, (String, VoterCounts)> = BTreeMap::new();
        for row in self.rows() {
            let name = place_name(row, columns);
            let figures = self.figures(row);
            sums.entry(area_key(&name)).and_modify(|(_, sum)| *sum = sum.plus(figures)).or_insert((name, figures));
        }
        sums
    }

    /// Returns the number of invalid ballots that the table states beside the voters.
    pub(super) fn invalid(&self) -> u64 {
        let column = self.column_headed(Role::Account(Account::Invalid));
        self.rows().filter_map(|row| words::figure(&row[column?])).fold(0, u64::saturating_add)
    }

    pub(super) fn sum(&self) -> VoterCounts {
        self.rows()
            .map(|row| self.figures(row))
            .reduce(VoterCounts::plus)
            .unwrap_or(VoterCounts { voters: Some(0), present: None })
    }

    /// Asks about any unused column that marks a row as void or appears to count additional voters. `places` are the
    /// columns that name places.
    pub(super) fn check_unused(&self, places: &[usize], request: &Request) -> Result<(), ImportError> {
        let used = [self.roll.as_slice(), places, &[self.column], self.present.as_slice()].concat();
        for (index, header) in self.source.rows[0].iter().enumerate().filter(|(index, _)| !used.contains(index)) {
            if words::has(header, "further-voters-header")
                && self.rows().any(|row| words::figure(&row[index]) > Some(0))
            {
                let text = msg!("ask-extra-voters-column", header);
                let (entry, hint) = (format!("column={header}"), msg!("hint-merge-voters-column"));
                request.require_confirmation(&entry, Check::ColumnUnexplained, &self.source.file(), text, hint)?;
            }
        }
        self.source.check_unused(&used, request)
    }

    /// Builds the `[register]` table with this table's CSV dialect and number format. `file` is its name in the
    /// election folder.
    pub(super) fn as_register(&self, file: String, columns: RegisterColumnsFormat) -> RegisterFormat {
        let (opening, skip_rows) = (&self.source.opening, self.source.skip_rows);
        let totals =
            self.source.rows.iter().filter_map(|row| Self::total(row).map(|index| (index, row[index].as_str())));
        let skip = |(index, cell): (usize, &str)| {
            let equals = Some([cell.to_owned()].into_iter().collect());
            unspanned(SkipFormat {
                column: unspanned(ColumnName::Position(index + 1)),
                equals,
                starts_with: None,
                empty: None,
            })
        };
        RegisterFormat {
            encoding: opening.encoding,
            sheet: opening.sheet.clone(),
            delimiter: DelimiterFormat::from_byte(opening.delimiter).unwrap_or_default(),
            skip_rows: (skip_rows > 0).then_some(skip_rows),
            header_rows: (!self.has_header).then_some(0),
            skip: totals.collect::<BTreeSet<_>>().into_iter().map(skip).collect(),
            numbers: NumbersFormat::from_numbers(words::number_format(
                self.rows().map(|row| row[self.column].as_str()),
            )),
            ..RegisterFormat::new(file, columns)
        }
    }
}
