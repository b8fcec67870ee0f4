//! How many may vote, which no ballot shows and every quorum needs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use saylau_columns::words::begins_total;
use saylau_sheets::error::Error;
use saylau_tally::message::say;

use super::contests::Election;
use super::lists::List;
use super::table::Column;
use super::{Asking, Hints, Read, Stop, roll, some};
use crate::InspectOptions;
use crate::Role;
use crate::describe::heads::Lie;
use crate::describe::words::{self, likeness};
use crate::ledger::Ledger;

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
    /// Whether they end in `.0`.
    pub has_points: bool,
    /// The cells by which its totals are passed over.
    pub skip: BTreeMap<usize, BTreeSet<String>>,
}

/// The table of voters, unless one number is given.
pub(super) fn table(hints: &Hints, look: &InspectOptions) -> Result<Option<List>, Error> {
    let path = hints.voters.as_deref().filter(|given| number(given).is_none() || Path::new(given).exists());
    path.map(|path| List::read(Path::new(path), look)).transpose()
}

/// Gives each constituency its voters, or the election a register. Where ballots are weighted, so are voters.
pub(super) fn enter(
    election: &mut Election,
    all: &[Read],
    list: Option<List>,
    ledger: &mut Ledger,
    asking: &Asking,
) -> Result<Option<Register>, Stop> {
    let register = entered(election, all, list, ledger, asking)?;
    if let Some(weight) = all.iter().find_map(|read| read.files.voters.weight).filter(|_| asking.hints.voters.is_some())
    {
        if register.is_some() && weight.decimals > 0 {
            return Err(
                asking.refuse(say!("weights have decimals, so give --voters the sum of all weights as one number"))
            );
        }
        let papers = election.contests.iter_mut().flat_map(|contest| &mut contest.papers);
        papers
            .filter_map(|paper| paper.entitled.as_mut())
            .for_each(|voters| *voters = voters.saturating_mul(10_u64.pow(weight.decimals.into())));
        election.assumed.push(say!("--voters is taken for the weights of all who may vote, added up").into());
    }
    Ok(register)
}

fn entered(
    election: &mut Election,
    all: &[Read],
    list: Option<List>,
    ledger: &mut Ledger,
    asking: &Asking,
) -> Result<Option<Register>, Stop> {
    let Some(given) = &asking.hints.voters else { return Ok(None) };
    let asking = &Asking { file: format!("`--voters {given}`"), ..asking.clone() };
    let Some(list) = list else {
        if election.contests.iter().any(|contest| contest.papers.len() > 1) {
            return Err(asking.refuse(say!(
                "each constituency has its own voters; give a table with a row for each, and its number of voters"
            )));
        }
        election
            .contests
            .iter_mut()
            .flat_map(|contest| &mut contest.papers)
            .for_each(|paper| paper.entitled = number(given));
        return Ok(None);
    };
    let roll = roll::column(&list);
    if let Some(at) = roll {
        roll::has_all_who_voted(&list, at, all, ledger);
    }
    let table = Voters::of(if roll.is_some() { roll::with_ones(list) } else { list }, roll, all)?;
    let Read { table: ballots, roles, .. } = &all[0];
    let area = election.areas[0].map(|area| &ballots.columns[area]);
    let stations: Option<Vec<usize>> = roles.station.iter().map(|at| table.column_of(&ballots.columns[*at])).collect();
    if let Some(station) =
        stations.filter(|station| !station.is_empty() && roles.stations != election.areas[0] && roll.is_none())
    {
        let constituency = area.and_then(|area| table.column_of(area));
        table.list.unused(&[&station[..], constituency.as_slice(), &[table.column]].concat(), table.has_header, ledger);
        return Ok(Some(table.register(station, constituency)));
    }
    let region = roles.region.map(|region| &ballots.columns[region]);
    if roll.is_some() && election.contests.iter().all(|contest| contest.papers.len() == 1) {
        table.list.unused(&[roll.as_slice(), &[table.column]].concat(), true, ledger);
        table.has_each_place_once()?;
        let papers = election.contests.iter_mut().flat_map(|contest| &mut contest.papers);
        papers.for_each(|paper| paper.entitled = Some(table.rows().count() as u64));
        return Ok(None);
    }
    let (place, column) =
        [area, region].into_iter().flatten().find_map(|place| Some((place, table.column_of(place)?))).ok_or_else(
            || {
                table.list.wrong(
                    say!("no column of this table has the stations, constituencies or regions of the ballots"),
                    say!("spell them as the ballots do, or give one number with --voters"),
                )
            },
        )?;
    table.list.unused(&[&[column, table.column], roll.as_slice()].concat(), table.has_header, ledger);
    table.has_each_place_once()?;
    let voters = table.by(column);
    let of = |name: &str| {
        let help = || say!("add a row for it");
        voters
            .get(&likeness(name))
            .map(|(_, voters)| *voters)
            .ok_or_else(|| table.list.wrong(say!("the table has no voters for {}", some([name])), help()))
    };
    for contest in &mut election.contests {
        if contest.parts.iter().any(|part| part.area.is_some()) {
            contest
                .papers
                .iter_mut()
                .try_for_each(|paper| of(&paper.constituency).map(|voters| paper.entitled = Some(voters)))?;
            let found: BTreeSet<String> = contest.papers.iter().map(|paper| likeness(&paper.constituency)).collect();
            let missing: Vec<&str> =
                voters.iter().filter(|(name, _)| !found.contains(*name)).map(|(_, (name, _))| *name).collect();
            if !missing.is_empty() && contest.follows.is_none() {
                ledger.warn(say!("there are voters and no ballots for {}", some(missing)));
            }
            continue;
        }
        let columns = all.iter().flat_map(|read| {
            read.table.columns.iter().filter(|column| (&column.header, column.hint) == (&place.header, place.hint))
        });
        let found: BTreeSet<&String> =
            columns.flat_map(|column| &column.values).filter(|name| !name.is_empty()).collect();
        found.iter().try_for_each(|name| of(name).map(drop))?;
        let found: BTreeSet<String> = found.into_iter().map(|name| likeness(name)).collect();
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
    words::whole(&text.replace(char::is_whitespace, "")).parse().ok().filter(|_| !text.starts_with('+'))
}

/// A table of voters.
struct Voters {
    list: List,
    /// The column of their numbers.
    column: usize,
    /// That which names each voter, where it has a row for each.
    roll: Option<usize>,
    has_header: bool,
}

impl Voters {
    fn of(list: List, roll: Option<usize>, all: &[Read]) -> Result<Self, Error> {
        let places =
            all.iter().flat_map(|read| read.roles.places.iter().flat_map(|at| &read.table.columns[*at].values));
        let places: BTreeSet<String> = places.map(|name| saylau_sheets::alike::fold(name)).collect();
        let is_figures =
            |at: &usize| 2 * list.rows.iter().filter(|row| number(&row[*at]).is_some()).count() >= list.rows.len();
        let is_other = |at: &usize| {
            list.hint(*at).is_some_and(|hint| hint.is_place() || hint == Role::RowNumber)
                || list.among(*at, &places) + 1 >= list.rows.len().max(2)
        };
        let (headed, others): (Vec<usize>, Vec<usize>) = list
            .columns()
            .filter(|at| is_figures(at) && Some(*at) != roll)
            .partition(|at| words::has(&list.rows[0][*at], "voters"));
        let others: Vec<usize> = others.into_iter().filter(|at| !is_other(at)).collect();
        let [voters] = if headed.is_empty() { others } else { headed }[..] else {
            return Err(list.wrong(
                say!("it is not clear which column has the numbers of voters"),
                say!("head that column, and no other, `voters`"),
            ));
        };
        let table = Self { has_header: number(&list.rows[0][voters]).is_none(), column: voters, roll, list };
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
        let names: BTreeSet<String> = place.values.iter().map(|name| likeness(name)).collect();
        let level = |hint: Option<Role>| hint.filter(|hint| matches!(hint, Role::Station | Role::Constituency));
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

    /// Refuses two rows that nothing but their number of voters can tell apart: added up, they would raise the quorum.
    fn has_each_place_once(&self) -> Result<(), Error> {
        let is_name = |at: &usize| *at != self.column && self.list.hint(*at) != Some(Role::RowNumber);
        let names: Vec<usize> = self.roll.map_or_else(|| self.list.columns().filter(is_name).collect(), |at| vec![at]);
        let mut seen = BTreeSet::new();
        match self.rows().find(|row| {
            !names.is_empty() && !seen.insert(names.iter().map(|at| likeness(&row[*at])).collect::<Vec<_>>())
        }) {
            Some(row) => Err(self.list.wrong(
                say!("the table has two rows for {}", some(names.iter().map(|at| row[*at].as_str()))),
                say!("take one of them out"),
            )),
            None => Ok(()),
        }
    }

    /// The name and the voters of each place in a column.
    fn by(&self, column: usize) -> BTreeMap<String, (&str, u64)> {
        let mut sums: BTreeMap<String, (&str, u64)> = BTreeMap::new();
        for row in self.rows() {
            let (_, sum) = sums.entry(likeness(&row[column])).or_insert((&row[column], 0));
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
            has_points: self.rows().any(|row| row[self.column].ends_with(".0")),
            skip,
        }
    }
}
