//! Finds the columns that together identify a station, since station numbers often restart in every region.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use saylau_columns::headers::{self, Says};
use saylau_reading::column::Groups;
use saylau_reading::{Table, words};
use saylau_sheets::alike::fold;
use saylau_statement::Role;

use crate::taken::TableReading;

/// Picks a small subset of the columns `places` that distinguishes the rows as well as all of them do. It includes
/// those that the user `named`, or else the one headed as the station, so that a register and its protocols name
/// stations alike.
pub(crate) fn station(table: &Table, places: &[usize], named: &[usize]) -> Vec<usize> {
    let count = |columns: &[usize]| Groups::by(&table.at(columns), table.rows()).count();
    let most = |at: &usize| (table.columns[*at].distinct, Reverse(*at));
    let headed = places.iter().copied().filter(|at| headers::read(&table.columns[*at].name) == Some(Says::Station));
    let own = headed.max_by_key(most).or_else(|| places.iter().copied().max_by_key(most));
    let mut station: Vec<usize> = if named.is_empty() { own.into_iter().collect() } else { named.to_vec() };
    if station.len() == places.len() {
        return station;
    }
    let (all, mut told) = (count(places), count(&station));
    while told < all {
        let with = |place: &usize| (count(&[&station[..], &[*place]].concat()), Reverse(*place));
        let Some((more, Reverse(place))) = places.iter().filter(|place| !station.contains(place)).map(with).max()
        else {
            break;
        };
        told = more;
        station.push(place);
    }
    // Voters abroad or at home may have a place but no station.
    let is_nameless = |row: &usize| station.iter().all(|at| table.columns[*at].name_code(*row) == 0);
    let nameless: Vec<usize> = (0..table.rows()).filter(is_nameless).collect();
    let stands_in = |at: &&usize| {
        let column = &table.columns[**at];
        !nameless.is_empty()
            && nameless.iter().all(|row| column.name_code(*row) > 0 && words::account(column.text(*row)).is_none())
    };
    station.extend(places.iter().filter(stands_in).max_by_key(|at| most(at)));
    // The largest place comes first in a name.
    station.sort_by_key(|at| {
        (named.iter().position(|other| other == at), Some(*at) == own, table.columns[*at].distinct, *at)
    });
    station
}

/// Names stations with their stated region and constituency in all tables, if two tables have one number in
/// different ones.
pub(crate) fn tell_stations_apart(results: &mut [TableReading]) {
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
            taken.table.at(columns).iter().map(|column| fold(column.text(row as usize))).collect::<Vec<_>>()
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
#[cfg(test)]
mod tests {
    use super::*;
    use saylau_reading::Grid;

    fn table(text: &str) -> Table {
        Table::of(Grid::of_text(text.as_bytes()), "")
    }

    #[test]
    fn a_station_is_named_by_its_region_too_where_numbers_begin_anew() {
        let table = table("region,town,station,a,b\nN,Ash,1,5,6\nN,Elm,2,5,6\nS,Fir,1,5,6\nS,Oak,2,5,6\nS,Oak,3,5,6\n");
        assert_eq!(station(&table, &[0, 1, 2], &[]), [0, 2]);
    }

    #[test]
    fn a_station_with_a_number_of_its_own_needs_no_other_name() {
        let table = table("town,station,a,b\nAsh,1,5,6\nElm,2,5,6\nFir,3,5,6\n");
        assert_eq!(station(&table, &[0, 1], &[]), [1]);
        assert_eq!(station(&table, &[0, 1], &[0]), [0]);
    }
}
