//! Which columns together name a station: numbers of stations are often given anew in every region.

use std::cmp::Reverse;
use std::collections::HashSet;

use super::{Layout, Role, Roles, Unnamed};
use saylau_columns::column::comparable;
use saylau_columns::matrix::{MISSING, Matrix};

/// The columns that name a station together with `station`: of `places`, in their order, those without which two stations would have
/// one name.
pub(super) fn named_by(matrix: &Matrix, station: usize, places: &[usize]) -> Vec<usize> {
    let mut named = vec![station];
    let mut most = matrix.different(&named);
    // What is empty for some names a station only where nothing else does.
    let (filled, others): (Vec<usize>, Vec<usize>) =
        places.iter().partition(|&&place| !matrix.columns[place].contains(&MISSING));
    for places in [filled, others] {
        loop {
            let with = |place: usize| matrix.different(&named.iter().copied().chain([place]).collect::<Vec<_>>());
            let free = places.iter().copied().filter(|place| !named.contains(place));
            let more = free.map(|place| (with(place), place)).filter(|(more, _)| *more > most);
            let Some((more, place)) = more.max_by_key(|(more, place)| (*more, Reverse(*place))) else { break };
            most = more;
            named.push(place);
        }
    }
    // The largest place comes first in a name.
    named.sort_by_key(|column| places.iter().position(|place| place == column).unwrap_or(usize::MAX));
    named
}

/// What the rows are in which the cell of the station is empty: sums of all rows of their place, or stations named by it.
pub(super) fn unnamed(matrix: &Matrix, roles: &Roles, totals: &[(usize, String)]) -> Unnamed {
    let Some(station) = roles.station.last().map(|position| position - 1) else { return Unnamed::None };
    if roles.layout != Layout::Wide || matrix.step > 1 {
        return Unnamed::None;
    }
    let positions = |role| roles.of(role).into_iter().map(|position| position - 1).collect::<Vec<_>>();
    let places = [positions(Role::Region), positions(Role::Constituency), positions(Role::Place)].concat();
    let options = positions(Role::Option);
    let (without, with): (Vec<usize>, Vec<usize>) =
        (0..matrix.rows()).partition(|&row| matrix.columns[station][row] == MISSING);
    if without.is_empty() || with.is_empty() || options.is_empty() {
        return Unnamed::None;
    }
    if totals.iter().any(|(column, cell)| {
        without.iter().all(|&row| {
            if cell.is_empty() { *column == station + 1 } else { matrix.columns[column - 1][row] == comparable(cell) }
        })
    }) {
        return Unnamed::Sums;
    }
    let named: Vec<usize> =
        places.into_iter().filter(|&place| without.iter().all(|&row| matrix.columns[place][row] != MISSING)).collect();
    let label = |row: &usize| named.iter().map(|&place| matrix.columns[place][*row]).collect::<Vec<_>>();
    if !named.is_empty() && without.iter().map(label).collect::<HashSet<_>>().len() == without.len() {
        return Unnamed::Stations(named.into_iter().map(|place| place + 1).collect());
    }
    Unnamed::None
}

#[cfg(test)]
mod tests {
    use super::*;
    use saylau_columns::matrix::At;

    #[test]
    fn a_station_is_named_by_its_region_too_where_numbers_begin_anew() {
        let mut matrix = Matrix::new(3, 1000);
        for (region, district, station) in [(1, 1, 1), (1, 2, 2), (2, 3, 1), (2, 4, 2), (2, 4, 3)] {
            matrix.add(&[region, district, station], At { file: 0, line: 0 });
        }
        assert_eq!(named_by(&matrix, 2, &[0, 1]), [0, 2]);
        assert_eq!(named_by(&matrix, 2, &[1]), [1, 2]);
    }

    #[test]
    fn a_station_with_a_name_of_its_own_needs_no_other() {
        let mut matrix = Matrix::new(2, 1000);
        for station in 0..9 {
            matrix.add(&[station % 2, station], At { file: 0, line: 0 });
        }
        assert_eq!(named_by(&matrix, 1, &[0]), [1]);
    }
}
