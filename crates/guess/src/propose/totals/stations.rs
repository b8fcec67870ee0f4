//! Names the stations of tables, and lists the figures of each.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_cvr::votes_in;
use saylau_draft::source::Row;
use saylau_draft::words::figures::station_number;
use saylau_draft::words::{count_distinct, place_key, repeated};
use saylau_reading::facts::{Fact, Places};
use saylau_reading::grid::Class;
use saylau_reading::{Contest, Reading, Table};
use saylau_statement::Role;
use saylau_tally::count::{Account, Count};
use saylau_tally::text::{Id, is_control};

use super::accounts;
use super::reading::TableReading;

/// A contest with the figures of each of its places.
pub(crate) struct Copied {
    pub id: String,
    pub votes_each: u64,
    pub names: Vec<String>,
    pub stations: Vec<(String, Count)>,
}

/// The name of each station of a table, with its cell in the column `at`.
pub(crate) fn areas(taken: &TableReading, at: usize) -> BTreeMap<String, String> {
    let (names, rows) = (place_names(taken), &taken.reading.facts.places.rows);
    let area = |(name, row): (String, &u32)| Some((name, identifier(taken.table.columns[at].name_of(*row as usize))?));
    names.into_iter().zip(rows).filter_map(area).collect()
}

impl Copied {
    /// The contests of a table, each under its title.
    pub fn of_table(taken: &TableReading) -> Vec<Self> {
        let (facts, places) = (&taken.reading.facts, place_names(taken));
        let mut runs = vec![Vec::new(); facts.contests.len()];
        for run in facts.by_place() {
            runs[run[0].contest as usize].push(run);
        }
        let lines: Vec<_> = facts.choices.iter().map(|choice| taken.account_rows.get(&choice.text).copied()).collect();
        let copied = |contest: &Contest| {
            let said = votes_in(&contest.title).filter(|votes| *votes <= contest.options.len() as u64);
            Self {
                id: contest.title.clone(),
                votes_each: taken.table.told.votes_each.or(said).unwrap_or(1),
                names: contest.options.iter().map(|(_, name, _)| name.clone()).collect(),
                stations: station_counts(taken, contest, &runs[contest.number as usize], &lines, &places),
            }
        };
        taken.contests().map(copied).collect()
    }

    /// A contest for each of the `constituencies` of its stations, with the names that have votes there.
    pub fn split(self, constituencies: &BTreeMap<String, String>) -> Vec<Self> {
        let mut all: BTreeMap<&String, Vec<_>> = BTreeMap::new();
        for station in self.stations {
            all.entry(constituencies.get(&station.0).unwrap_or(&self.id)).or_default().push(station);
        }
        let own = |(id, mut stations): (&String, Vec<(String, Count)>)| {
            let has_votes = |at: &usize| stations.iter().any(|(_, count)| count.votes[*at] > 0);
            let standing: Vec<usize> = (0..self.names.len()).filter(has_votes).collect();
            for (_, count) in &mut stations {
                count.votes = standing.iter().map(|at| count.votes[*at]).collect();
            }
            let names = standing.iter().map(|at| self.names[*at].clone()).collect();
            Self { id: id.clone(), votes_each: self.votes_each, names, stations }
        };
        all.into_iter().map(own).collect()
    }
}

pub(crate) fn identifier(text: &str) -> Option<String> {
    Id::new(text.trim())
        .or_else(|_| Id::new(text.replace(is_control, " ").trim()))
        .ok()
        .map(|id| id.as_str().to_owned())
}

/// The name of each place of a reading. Tables of ballots have no places, and get the nation's id.
fn place_names(TableReading { table, reading, station, elsewhere, .. }: &TableReading) -> Vec<String> {
    let places = distinguishing_places(table, reading);
    // The voters and the runoff of a completed table name its stations as if it were counted in place.
    let in_place = |row: &u32| {
        let cells = table.at(station).into_iter().map(|column| column.text(*row as usize));
        identifier(&cells.collect::<Vec<_>>().join("/"))
    };
    let own = (!elsewhere.is_empty()).then(|| places.rows.iter().map(in_place).collect::<Option<Vec<_>>>()).flatten();
    if let Some(names) = own.filter(|names| repeated(names.iter().map(String::as_str)).is_empty()) {
        return names;
    }
    let name = |place| identifier(&places.name(place)).filter(|_| !reading.facts.ballots);
    (0..).take(places.count()).map(|place| name(place).unwrap_or_else(|| Id::nation().to_string())).collect()
}

/// Builds the count of each place of `contest` from `runs`, its facts grouped by place. Places with the same name are
/// merged. `lines` gives the account of each choice that is really an account.
fn station_counts(
    taken: &TableReading,
    contest: &Contest,
    runs: &[&[Fact]],
    lines: &[Option<Account>],
    names: &[String],
) -> Vec<(String, Count)> {
    let at: FxHashMap<u32, usize> = contest.options.iter().zip(0..).map(|((choice, ..), at)| (*choice, at)).collect();
    let nation = Id::nation();
    let mut places: BTreeMap<&str, Vec<&Fact>> = BTreeMap::new();
    for run in runs {
        places
            .entry(names.get(run[0].place as usize).map_or(nation.as_str(), String::as_str))
            .or_default()
            .extend(*run);
    }
    let own = taken.accounts_of(contest);
    let station = |facts: &[&Fact]| {
        let (mut votes, mut accounts) = (vec![0_u64; contest.options.len()], [None; Account::ALL.len()]);
        // With one choice per row, a place's accounts repeat in all its rows, so take only the first.
        let firsts =
            facts.chunk_by(|one, next| if taken.is_wide() { one.row == next.row } else { one.place == next.place });
        for (account, columns) in &own {
            let mut figures =
                firsts.clone().map(|facts| accounts::row_sum(taken.table, columns, facts[0].row as usize));
            accounts[*account as usize] = figures.try_fold(0_u64, |sum, figure| Some(sum.saturating_add(figure?)));
        }
        for fact in facts {
            let sum = match (at.get(&fact.choice), lines[fact.choice as usize]) {
                (Some(at), _) => &mut votes[*at],
                (None, Some(account)) => accounts[account as usize].get_or_insert(0),
                (None, None) => continue,
            };
            *sum = sum.saturating_add(fact.figure);
        }
        for (account, figure) in taken.elsewhere.of(facts[0]).into_iter().flatten() {
            accounts[*account as usize].get_or_insert(*figure);
        }
        Count::of_station(
            votes,
            Account::ALL.into_iter().filter_map(|account| Some((account, accounts[account as usize]?))),
        )
    };
    places.into_iter().map(|(name, facts)| (name.to_owned(), station(&facts))).collect()
}

/// The places of a reading, without the file name column if the other columns identify them.
fn distinguishing_places<'t>(table: &Table, reading: &Reading<'t>) -> Places<'t> {
    let mut places = reading.facts.places.clone();
    let Some(file) = table.file_column().filter(|_| places.columns.len() > 1) else { return places };
    places.columns.retain(|column| column.at != file.at);
    let all = places
        .rows
        .iter()
        .map(|row| places.columns.iter().map(|column| column.name_code(*row as usize)).collect::<Vec<_>>());
    if count_distinct(all) == places.rows.len() { places } else { reading.facts.places.clone() }
}

/// Names stations with their stated region and constituency in all tables, if two tables have one number in
/// different ones.
pub fn tell_stations_apart(results: &mut [TableReading]) {
    let areas = |taken: &TableReading| {
        let statement = taken.open.statement.as_ref()?;
        let is_area = |at: &usize| matches!(statement.role(*at), Some(Role::Region | Role::Constituency));
        let areas: Vec<usize> = taken.reading.roles.places.iter().copied().filter(is_area).collect();
        Some(areas).filter(|areas| !areas.is_empty() && statement.has(Role::Station))
    };
    let Some(areas) = results
        .iter()
        .map(areas)
        .collect::<Option<Vec<_>>>()
        .filter(|all| all.len() > 1 && all.iter().all(|own| own.len() == all[0].len()))
    else {
        return;
    };
    let mut homes = BTreeMap::new();
    let is_shared = results.iter().zip(&areas).any(|(taken, areas)| {
        let cells = |columns: &[usize], row: u32| {
            taken.table.at(columns).iter().map(|column| place_key(column.text(row as usize))).collect::<Vec<_>>()
        };
        taken.reading.facts.list.chunk_by(|one, next| one.place == next.place).any(|place| {
            let home = cells(areas, place[0].row);
            *homes.entry(cells(&taken.station, place[0].row)).or_insert_with(|| home.clone()) != home
        })
    });
    for (taken, areas) in results.iter_mut().zip(areas).filter(|_| is_shared) {
        taken.station.retain(|at| !areas.contains(at));
        taken.station.splice(0..0, areas);
    }
}

/// The lines above the first row of the table's file number `at`.
pub fn titles_of_file(taken: &TableReading, at: usize) -> Vec<String> {
    let table = taken.table;
    titles_above(taken, table.lines.partition_point(|line| table.place(*line).0 < at))
}

/// The number of the station that the lines above a `row` name, as in `Polling station no. 62`.
pub fn station_in_title(taken: &TableReading, row: usize) -> Option<u64> {
    titles_above(taken, row).iter().find_map(|title| station_number(title))
}

/// The titles and notes between a `row` and the one before it in its file.
pub fn titles_above(taken: &TableReading, row: usize) -> Vec<String> {
    let table = taken.table;
    let Some(&line) = table.lines.get(row) else { return Vec::new() };
    let before = table.lines[..row].last().copied().unwrap_or(0).max(table.files[table.place(line).0].before);
    let [from, to] = [before + 1, line].map(|line| table.others.partition_point(|(other, _)| *other < line));
    let notes = table.others[from..to.max(from)].iter().filter(|(_, class)| *class == Class::Note);
    let text = |row: Row| row.cells.into_iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(", ");
    taken.open.rows(notes.map(|(line, _)| *line)).into_values().map(text).collect()
}
