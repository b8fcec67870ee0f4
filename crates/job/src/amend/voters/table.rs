//! Parses the `--voters` table: finds the column with the numbers of voters and those that name the count's places.

use crate::names::{area_key, quoted_names};
use crate::request::Request;
use crate::side_tables::{SideTable, roll};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, ImportError, Question, Role, words};
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_sources::alike::fold;
use saylau_sources::error::Error;
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::text::Id;
use toml_edit::{Array, InlineTable, Table, Value, value};

use crate::amend::text::{number, serialized};

/// The `--voters` table, with its columns identified.
pub(super) struct VoterTable {
    pub list: SideTable,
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
        let sum = |one: Option<u64>, other: Option<u64>| Some(one?.saturating_add(other?));
        Self { voters: sum(self.voters, other.voters), present: sum(self.present, other.present) }
    }
}

/// The last `parts` segments of a station's `/`-separated name, which may start with its region or constituency.
pub(super) fn name_suffix(station: &StationCount, parts: usize) -> &str {
    let name = station.station.as_str();
    name.rmatch_indices('/').nth(parts - 1).map_or(name, |(at, _)| &name[at + 1..])
}

impl VoterTable {
    /// Identifies the columns of `list`, given the names of the count's `places`. Attendance is read only if
    /// `is_sitting`.
    pub(super) fn new(list: SideTable, places: &BTreeSet<&str>, is_sitting: bool) -> Result<Self, Error> {
        let (roll, presence) = (roll::column(&list), roll::presence(&list));
        let list = if roll.is_some() { roll::with_voter_counts(list, presence.filter(|_| is_sitting))? } else { list };
        let places: BTreeSet<String> = places.iter().flat_map(|name| name.split('/')).map(fold).collect();
        let is_figures = |at: &usize| {
            2 * list.rows.iter().filter(|row| words::figure(&row[*at]).is_some()).count() >= list.rows.len()
        };
        let is_other = |at: &usize| {
            let names = list.rows.iter().filter(|row| places.contains(&fold(&row[*at])));
            list.role(*at).is_some() || list.is_row_number(*at) || names.count() + 1 >= list.rows.len().max(2)
        };
        let (headed, others): (Vec<usize>, Vec<usize>) = list
            .columns()
            .filter(|at| is_figures(at) && ![roll, presence].contains(&Some(*at)))
            .partition(|at| words::has(&list.rows[0][*at], "electorate-header"));
        let others: Vec<usize> = others.into_iter().filter(|at| !is_other(at)).collect();
        let column = match (roll, &if headed.is_empty() { others } else { headed }[..]) {
            (Some(_), _) => list.columns().end - 1,
            (None, [only]) => *only,
            _ => {
                return Err(list.wrong(msg!("voters-column-ambiguous"), msg!("hint-voters-header")));
            }
        };
        let (present, has_header) = (presence.filter(|_| is_sitting), words::figure(&list.rows[0][column]).is_none());
        let table = Self { list, column, present, roll, has_header };
        let lacks = |row: &&Vec<String>| present.iter().chain([&column]).any(|at| words::figure(&row[*at]).is_none());
        let odd = table.rows().find(lacks).cloned();
        match odd {
            Some(row) => {
                Err(table.list.wrong(msg!("voters-cell-invalid", row = quoted_names(&row)), msg!("hint-digits-only")))
            }
            None => table.check_totals().map(|()| table),
        }
    }

    /// Fails if a total is the sum neither of all rows nor of those between it and another total.
    fn check_totals(&self) -> Result<(), Error> {
        let (mut all, mut totals) = (0_u128, Vec::new());
        for (row, line) in self.list.rows.iter().zip(&self.list.lines).skip(self.has_header.into()) {
            match (words::figure(&row[self.column]).filter(|_| self.roll.is_none()), Self::total(row)) {
                (Some(voters), None) => all += u128::from(voters),
                (Some(total), Some(_)) => totals.push((u128::from(total), all, line)),
                (None, _) => {}
            }
        }
        let bounds = || totals.iter().map(|(_, above, _)| *above).chain([0, all]);
        let subtotals: u128 = totals.iter().map(|(total, ..)| *total).filter(|total| *total != all).sum();
        let wrong = totals
            .iter()
            .find(|(total, above, _)| *total != all && bounds().all(|bound| bound.abs_diff(*above) != *total));
        wrong.filter(|_| subtotals != all).map_or(Ok(()), |(total, _, line)| {
            let why = msg!("voters-total-mismatch", line, total, all);
            Err(self.list.wrong(why, msg!("hint-correct-file")))
        })
    }

    /// The index of the cell that labels `row` as a total, if it is one.
    fn total(row: &[String]) -> Option<usize> {
        row.iter().position(|cell| !cell.is_empty()).filter(|at| words::says_total(&row[*at]))
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = &Vec<String>> {
        self.list.rows.iter().skip(usize::from(self.has_header)).filter(|row| Self::total(row).is_none())
    }

    fn figures(&self, row: &[String]) -> VoterCounts {
        VoterCounts {
            voters: words::figure(&row[self.column]),
            present: self.present.and_then(|at| words::figure(&row[at])),
        }
    }

    pub(super) fn column_headed(&self, role: Role) -> Option<usize> {
        self.list.columns().find(|at| self.has_header && self.list.role(*at) == Some(role))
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
        let may_be = |at: &usize| {
            ![Some(self.column), self.present, self.roll].contains(&Some(*at))
                && !self.list.role(*at).is_some_and(is_other)
                && (level == Role::Station || !self.list.is_row_number(*at))
        };
        let found = |at: &usize| self.sums_by(&[*at]).keys().filter(|name| names.contains(*name)).count();
        let best = self.list.columns().filter(may_be).max_by_key(|at| (found(at), self.list.role(*at) == Some(level)));
        best.filter(|at| !names.is_empty() && 2 * found(at) >= names.len())
    }

    /// Finds the columns that name the `stations`: one per segment of their names, or just one for the last segment if
    /// that is unique.
    pub(super) fn station_columns(&self, stations: &[&StationCount]) -> Option<Vec<usize>> {
        let is_area = |one: &&StationCount| {
            [Some(&one.constituency), one.region.as_ref()]
                .iter()
                .flatten()
                .any(|area| area.as_str() == name_suffix(one, 1))
        };
        if self.roll.is_some() || stations.iter().all(is_area) {
            return None;
        }
        let names: BTreeSet<&str> = stations.iter().map(|one| one.station.as_str()).collect();
        let parts = names.iter().map(|name| name.split('/').count()).max()?;
        let part = |at: usize| {
            let level = if at == 0 { Role::Station } else { Role::Place };
            self.column_of(&names.iter().filter_map(|name| name.rsplit('/').nth(at)).collect(), level)
        };
        // The stations of one vote may be named with their constituency, and those of the other without it.
        let depth = |name: &str| name.split('/').count();
        let own_names = stations.iter().map(|one| (depth(one.station.as_str()), name_suffix(one, 1)));
        let is_enough = own_names.collect::<BTreeSet<_>>().len() == names.len();
        let is_mixed = names.iter().any(|name| depth(name) < parts);
        let all: Option<Vec<usize>> = (0..parts).rev().map(part).collect();
        let all = all.filter(|all| BTreeSet::from_iter(all).len() == parts && !(is_mixed && is_enough));
        all.or_else(|| part(0).filter(|_| is_enough).map(|at| vec![at]))
    }

    /// Whether the engine can use this table as the register: it must spell each station exactly as the count does, and
    /// every row must be assignable to a constituency.
    pub(super) fn is_register<'s>(
        &self,
        columns: &[usize],
        stations: impl Iterator<Item = &'s StationCount>,
        contests: &[Contest],
        area: Option<usize>,
    ) -> bool {
        let (listed, names) =
            (self.sums_by(columns), stations.map(|one| (one.station.as_str(), name_suffix(one, columns.len()))));
        let names: BTreeSet<(&str, &str)> = names.collect();
        let is_spelt = |(name, part): &(&str, &str)| listed.get(&area_key(part)).is_none_or(|(spelt, _)| spelt == name);
        let areas: BTreeSet<&str> =
            contests.iter().flat_map(|one| &one.constituencies).map(|one| one.id.as_str()).collect();
        let is_placed = match area {
            Some(at) => self.rows().all(|row| areas.contains(row[at].as_str())),
            None => areas == BTreeSet::from([Id::nation().as_str()]) || listed.len() == names.len(),
        };
        self.present.is_none() && is_placed && names.iter().all(is_spelt) && !self.list.is_signed
    }

    /// Whether the whole table applies to `contest` although no column matches its places: the table is a voter roll,
    /// or a single sum, or the contest is nationwide.
    pub(super) fn applies_to_whole(&self, contest: &Contest, count: &ContestCount, contests: usize) -> bool {
        let is_nation = contest.constituencies[0].id == Id::nation();
        let is_one = self.rows().count() == 1 && count.stations.iter().all(|one| one.region.is_none());
        self.roll.is_some() || is_one || (is_nation && (count.stations.len() == 1 || contests > 1))
    }

    /// Fails if two rows differ in nothing but their number of voters: adding them up would raise the quorum.
    pub(super) fn ensure_unique_places(&self) -> Result<(), Error> {
        let is_name =
            |at: &usize| ![Some(self.column), self.present].contains(&Some(*at)) && !self.list.is_row_number(*at);
        let is_place = |at: &usize| self.list.role(*at).is_some_and(Role::is_place);
        // Electors may be numbered from 1 in each region.
        let names: Vec<usize> = match self.roll {
            Some(at) => self.list.columns().filter(is_place).filter(|_| self.present.is_some()).chain([at]).collect(),
            None => self.list.columns().filter(is_name).collect(),
        };
        let mut seen = BTreeSet::new();
        match self.rows().find(|row| {
            !names.is_empty() && !seen.insert(names.iter().map(|at| area_key(&row[*at])).collect::<Vec<_>>())
        }) {
            Some(row) => Err(self.list.wrong(
                msg!("voters-row-duplicate", names = quoted_names(names.iter().map(|at| row[*at].as_str()))),
                msg!("hint-remove-one"),
            )),
            None => Ok(()),
        }
    }

    /// Groups the rows by the place that `columns` name. Maps each normalised name to its spelling and summed numbers.
    pub(super) fn sums_by(&self, columns: &[usize]) -> BTreeMap<String, (String, VoterCounts)> {
        let mut sums: BTreeMap<String, (String, VoterCounts)> = BTreeMap::new();
        for row in self.rows() {
            let name = columns.iter().map(|at| row[*at].as_str()).collect::<Vec<_>>().join("/");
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

    /// Asks about a column that is not among `places` or otherwise in use, and marks a row as void or has further voters.
    pub(super) fn check_unused(&self, places: &[usize], request: &Request) -> Result<(), ImportError> {
        let used = [self.roll.as_slice(), places, &[self.column], self.present.as_slice()].concat();
        for (at, header) in self.list.rows[0].iter().enumerate().filter(|(at, _)| !used.contains(at)) {
            if words::has(header, "further-voters-header") && self.rows().any(|row| words::figure(&row[at]) > Some(0)) {
                let text = msg!("ask-extra-voters-column", header);
                let advice = Answer::advice(msg!("hint-merge-voters-column"));
                let file = self.list.path.display().to_string();
                request.doubt(
                    &format!("column={header}"),
                    Question::new(Check::ColumnUnexplained, file, text, [advice]),
                )?;
            }
        }
        self.list.check_unused(&used, request)
    }

    /// Builds the `[register]` table with this table's CSV dialect and number format. `file` is its name in the
    /// election's folder.
    pub(super) fn as_register(&self, file: &str) -> Table {
        let (dialect, skip_rows) = (&self.list.opening, self.list.skip_rows);
        let totals = self.list.rows.iter().filter_map(|row| Self::total(row).map(|at| (at, row[at].as_str())));
        let skip = |(at, cell): (usize, &str)| {
            let position = i64::try_from(at + 1).unwrap_or(i64::MAX);
            InlineTable::from_iter([("column", Value::from(position)), ("equals", cell.into())])
        };
        let skip: Array = totals.collect::<BTreeSet<_>>().into_iter().map(skip).collect();
        let numbers = words::number_format(self.rows().map(|row| row[self.column].as_str()));
        let marks = [("thousands", numbers.thousands), ("decimal", numbers.decimal)];
        let marks: InlineTable = marks.into_iter().filter_map(|(key, mark)| Some((key, mark?.to_string()))).collect();
        let delimiter =
            if dialect.delimiter == b'\t' { "tab".to_owned() } else { char::from(dialect.delimiter).to_string() };
        let keys = [
            ("file", Some(value(file))),
            ("encoding", dialect.encoding.as_ref().and_then(serialized)),
            ("sheet", dialect.sheet.as_deref().map(value)),
            ("delimiter", (dialect.delimiter != b',').then(|| value(delimiter))),
            ("skip_rows", (skip_rows > 0).then(|| number(skip_rows))),
            ("header_rows", (!self.has_header).then(|| number(0))),
            ("skip", (!skip.is_empty()).then(|| value(skip))),
            ("numbers", (!marks.is_empty()).then(|| value(marks))),
        ];
        keys.into_iter().filter_map(|(key, item)| Some((key, item?))).collect()
    }
}
