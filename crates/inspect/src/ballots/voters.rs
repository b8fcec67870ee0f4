//! How many may vote, which no ballot shows and every quorum needs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use saylau_columns::words::begins_total;
use saylau_sheets::alike::fold;
use saylau_sheets::error::Error;
use saylau_tally::message::say;

use super::contests::Election;
use super::heads::Lie;
use super::lists::List;
use super::table::Column;
use super::words::{self, Hint};
use super::{Asking, Read, Stop, some};
use crate::InspectOptions;

/// A table of voters by station. It says which stations there are too, so that a missing one is found.
pub(crate) struct Register {
    pub path: PathBuf,
    pub lie: Lie,
    /// Its columns, 0 for the first.
    pub station: Vec<usize>,
    pub constituency: Option<usize>,
    pub voters: usize,
    /// Whether its numbers have spaces between their thousands.
    pub has_spaces: bool,
    /// The cells by which its totals are passed over.
    pub skip: BTreeMap<usize, BTreeSet<String>>,
}

/// Gives each constituency its voters, or the election a register.
pub(super) fn enter(
    election: &mut Election,
    all: &[Read],
    look: &InspectOptions,
    asking: &Asking,
) -> Result<Option<Register>, Stop> {
    let Some(given) = &asking.hints.voters else { return Ok(None) };
    let asking = &Asking { file: format!("`--voters {given}`"), ..asking.clone() };
    if let Some(voters) = number(given).filter(|_| !Path::new(given).exists()) {
        if election.contests.iter().any(|contest| contest.papers.len() > 1) {
            return Err(asking.refuse(say!(
                "each constituency has its own voters; give a table with a row for each, and its number of voters"
            )));
        }
        election
            .contests
            .iter_mut()
            .flat_map(|contest| &mut contest.papers)
            .for_each(|paper| paper.entitled = Some(voters));
        return Ok(None);
    }
    let table = Voters::of(List::read(Path::new(given), look)?, all)?;
    let Read { table: ballots, roles, .. } = &all[0];
    let area = election.areas[0].map(|area| &ballots.columns[area]);
    let stations: Option<Vec<usize>> = roles.station.iter().map(|at| table.column_of(&ballots.columns[*at])).collect();
    if let Some(station) = stations.filter(|station| !station.is_empty() && roles.stations != election.areas[0]) {
        return Ok(Some(table.register(station, area.and_then(|area| table.column_of(area)))));
    }
    let region = roles.region.map(|region| &ballots.columns[region]);
    let (place, column) =
        [area, region].into_iter().flatten().find_map(|place| Some((place, table.column_of(place)?))).ok_or_else(
            || {
                table.list.wrong(
                    say!("no column of this table has the stations, constituencies or regions of the ballots"),
                    say!("spell them as the ballots do, or give one number with --voters"),
                )
            },
        )?;
    let voters = table.by(column);
    let of = |name: &str| {
        let help = || say!("add a row for it");
        voters
            .get(&fold(name))
            .map(|(_, voters)| *voters)
            .ok_or_else(|| table.list.wrong(say!("the table has no voters for {}", some([name])), help()))
    };
    for contest in &mut election.contests {
        if contest.parts.iter().any(|part| part.area.is_some()) {
            contest
                .papers
                .iter_mut()
                .try_for_each(|paper| of(&paper.constituency).map(|voters| paper.entitled = Some(voters)))?;
            continue;
        }
        let columns = all.iter().flat_map(|read| {
            read.table.columns.iter().filter(|column| (&column.header, column.hint) == (&place.header, place.hint))
        });
        let found: BTreeSet<&String> =
            columns.flat_map(|column| &column.values).filter(|name| !name.is_empty()).collect();
        found.iter().try_for_each(|name| of(name).map(drop))?;
        let found: BTreeSet<String> = found.into_iter().map(|name| fold(name)).collect();
        let missing: Vec<&str> =
            voters.iter().filter(|(name, _)| !found.contains(*name)).map(|(_, (name, _))| *name).collect();
        if !missing.is_empty() {
            return Err(table
                .list
                .wrong(
                    say!("there are voters and no ballots for {}", some(missing)),
                    say!("give the ballots of every place that is in the table"),
                )
                .into());
        }
        let sum = voters.values().fold(0, |sum: u64, (_, voters)| sum.saturating_add(*voters));
        contest.papers.iter_mut().for_each(|paper| paper.entitled = Some(sum));
    }
    Ok(None)
}

/// A whole number, with or without spaces between its thousands.
fn number(text: &str) -> Option<u64> {
    text.replace(char::is_whitespace, "").parse().ok().filter(|_| !text.starts_with('+'))
}

/// A table of voters.
struct Voters {
    list: List,
    /// The column of their numbers.
    column: usize,
    has_header: bool,
}

impl Voters {
    fn of(list: List, all: &[Read]) -> Result<Self, Error> {
        let places =
            all.iter().flat_map(|read| read.roles.places.iter().flat_map(|at| &read.table.columns[*at].values));
        let places: BTreeSet<String> = places.map(|name| fold(name)).collect();
        let is_figures =
            |at: &usize| 2 * list.rows.iter().filter(|row| number(&row[*at]).is_some()).count() >= list.rows.len();
        let is_other = |at: &usize| {
            list.hint(*at).is_some_and(|hint| hint.is_place() || hint == Hint::RowNumber)
                || list.among(*at, &places) + 1 >= list.rows.len().max(2)
        };
        let (headed, others): (Vec<usize>, Vec<usize>) =
            list.columns().filter(is_figures).partition(|at| words::has(&list.rows[0][*at], "voters"));
        let others: Vec<usize> = others.into_iter().filter(|at| !is_other(at)).collect();
        let [voters] = if headed.is_empty() { others } else { headed }[..] else {
            return Err(list.wrong(
                say!("it is not clear which column has the numbers of voters"),
                say!("head that column, and no other, `voters`"),
            ));
        };
        let table = Self { has_header: number(&list.rows[0][voters]).is_none(), column: voters, list };
        let odd = table.rows().find(|row| number(&row[voters]).is_none()).cloned();
        match odd {
            Some(row) => Err(table.list.wrong(
                say!("this row has no whole number of voters: {}", some(row.iter().map(String::as_str))),
                say!("write the number with digits alone"),
            )),
            None => Ok(table),
        }
    }

    /// The cell by which a row says that it is a total.
    fn total(row: &[String]) -> Option<usize> {
        row.iter().position(|cell| !cell.is_empty()).filter(|at| begins_total(&row[*at]))
    }

    fn rows(&self) -> impl Iterator<Item = &Vec<String>> {
        self.list.rows.iter().skip(usize::from(self.has_header)).filter(|row| Self::total(row).is_none())
    }

    /// The column that has most of the places in a column of the ballots, and is not headed as another kind of place.
    fn column_of(&self, place: &Column) -> Option<usize> {
        let names: BTreeSet<String> = place.values.iter().map(|name| fold(name)).collect();
        let level = |hint: Option<Hint>| hint.filter(|hint| matches!(hint, Hint::Station | Hint::Constituency));
        let may_be = |at: &usize| {
            *at != self.column
                && level(self.list.hint(*at)).zip(level(place.hint)).is_none_or(|(one, other)| one == other)
        };
        let found = |at: &usize| self.by(*at).keys().filter(|name| names.contains(*name)).count();
        self.list
            .columns()
            .filter(may_be)
            .max_by_key(|at| (found(at), self.list.hint(*at) == place.hint))
            .filter(|at| 2 * found(at) >= names.len())
    }

    /// The name and the voters of each place in a column.
    fn by(&self, column: usize) -> BTreeMap<String, (&str, u64)> {
        let mut sums: BTreeMap<String, (&str, u64)> = BTreeMap::new();
        for row in self.rows() {
            let (_, sum) = sums.entry(fold(&row[column])).or_insert((&row[column], 0));
            *sum = sum.saturating_add(number(&row[self.column]).unwrap_or(0));
        }
        sums
    }

    fn register(&self, station: Vec<usize>, constituency: Option<usize>) -> Register {
        let mut skip: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        for (at, row) in self.list.rows.iter().filter_map(|row| Some((Self::total(row)?, row))) {
            skip.entry(at).or_default().insert(row[at].clone());
        }
        Register {
            path: self.list.path.clone(),
            lie: Lie { has_header: self.has_header, ..self.list.lie.clone() },
            station,
            constituency,
            voters: self.column,
            has_spaces: self.rows().any(|row| row[self.column].contains(char::is_whitespace)),
            skip,
        }
    }
}
