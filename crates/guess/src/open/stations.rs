//! Finds the columns that together identify a station, since station numbers often restart in every region.

use std::cmp::Reverse;

use saylau_draft::words::header_role;
use saylau_reading::column::Groups;
use saylau_reading::{Table, words};
use saylau_statement::Role;

/// Picks a small subset of the columns `places` that distinguishes the rows as well as all of them do. It includes
/// those that the user `named`, or else the one headed as the station, so that a register and its protocols name
/// stations alike.
pub(crate) fn station(table: &Table, places: &[usize], named: &[usize]) -> Vec<usize> {
    let count = |columns: &[usize]| Groups::by(&table.at(columns), table.rows()).count();
    let most = |at: &usize| (table.columns[*at].distinct, Reverse(*at));
    let headed = places.iter().copied().filter(|at| header_role(&table.columns[*at].name) == Some(Role::Station));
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
