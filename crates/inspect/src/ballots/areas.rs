//! Which column is the constituency: the finest place that no name leaves.

use std::cmp::Reverse;

use super::table::At;
use super::{Asking, Read};
use crate::DraftKind;
use crate::Role;
use crate::describe::words;

/// Of a thousand ballots, so many choose a name that stays in its constituency. The others are for namesakes, or spoilt in unknown words.
pub(super) const STAY: u64 = 800;

/// A few constituencies may have one station and others two, so a station has to hold nearly every name.
const STAY_IN_A_STATION: u64 = 970;

/// For each table the column of the constituency, where it has one.
pub(super) fn of(all: &[Read], asking: &Asking) -> Vec<Option<usize>> {
    if !(asking.has_constituencies() || asking.choices.splits()) {
        return vec![None; all.len()];
    }
    let found: Vec<Option<usize>> = all.iter().map(|read| read.area(asking)).collect();
    // Where one constituency votes again, its file cannot show which column that is.
    let headers: Vec<&String> =
        all.iter().zip(&found).filter_map(|(read, area)| read.files.headers.get((*area)?)).collect();
    let by_header = |read: &Read| {
        read.roles
            .places
            .iter()
            .copied()
            .find(|at| read.files.headers.get(*at).is_some_and(|header| headers.contains(&header)))
    };
    all.iter().zip(&found).map(|(read, area)| area.or_else(|| by_header(read))).collect()
}

impl Read {
    /// Of a thousand ballots, how many choose a name that is found with only one value of a column.
    pub(super) fn stay(&self, choice: usize, place: usize) -> u64 {
        self.table.fixed_by(choice, place, Some(&self.table.columns[choice].names()))
    }

    /// Whether a person or the header says that each place of a column elects its own, whoever stands there.
    pub(super) fn elect_their_own(&self, place: usize) -> bool {
        let column = &self.table.columns[place];
        column.is_told || (words::is(&column.header, "own-seats") && self.roles.choices.len() == 1)
    }

    fn area(&self, asking: &Asking) -> Option<usize> {
        let (columns, roles) = (&self.table.columns, &self.roles);
        let hinted = |hint: Role, is_told: bool| {
            let fits = |at: &&usize| columns[**at].hint == Some(hint) && columns[**at].is_told == is_told;
            roles.places.iter().filter(fits).copied().max_by_key(|at| columns[*at].values.len())
        };
        let (is_senate, is_custom) =
            (asking.choices.kind == DraftKind::Senate, asking.choices.kind == DraftKind::Custom);
        let of_senate = |is_told| hinted(Role::Region, is_told).filter(|_| is_senate);
        let named = hinted(Role::Constituency, true).or(of_senate(true)).or(of_senate(false));
        if let Some(named) =
            named.or(hinted(Role::Constituency, false).filter(|at| !is_custom || self.elect_their_own(*at)))
        {
            return Some(named);
        }
        if self.survey.is_some() {
            return hinted(Role::Constituency, false);
        }
        let in_rows = asking.has_two_votes() && roles.choices.len() == 1;
        let is_local = |paper: &usize| match roles.stations {
            _ if in_rows => columns[*paper].values.len() > 2,
            stations => !is_custom && stations.is_none_or(|stations| self.table.fixes(stations, *paper)),
        };
        let places = roles.places.iter().copied().chain(roles.paper.filter(is_local));
        let places = places.filter(|at| columns[*at].varies() && !columns[*at].values.contains(&String::new()));
        let measured = places.filter_map(|at| {
            // Each constituency has a choice of its own; a column with a value for each name is only another name for it.
            let choices = roles.choices.iter().filter(|choice| {
                2 * columns[at].values.len() <= columns[**choice].names().iter().filter(|is_name| **is_name).count()
            });
            let stay = choices.map(|choice| self.stay(*choice, at)).max()?;
            let least = if is_custom || Some(at) == roles.stations { STAY_IN_A_STATION } else { STAY };
            (stay >= if in_rows { least / 2 } else { least }).then_some((at, stay))
        });
        let measured: Vec<(usize, u64)> =
            measured.filter(|_| !is_custom || roles.paper.is_none_or(|at| !columns[at].varies())).collect();
        // A file of each ballot paper holds all of its names too.
        let is_cell = |at: usize| matches!(columns[at].at, At::Cell(_));
        let most = measured
            .iter()
            .filter(|(at, _)| is_cell(*at) && Some(*at) != roles.paper)
            .map(|(_, stay)| *stay)
            .max()
            .unwrap_or(0);
        let merit = |at: &usize| {
            (
                columns[*at].values.len(),
                Some(*at) != roles.stations,
                is_cell(*at),
                columns[*at].is_coded() != is_senate,
                Reverse(*at),
            )
        };
        measured.iter().filter(|(_, stay)| 20 * stay >= 19 * most).map(|(at, _)| *at).max_by_key(merit)
    }
}
