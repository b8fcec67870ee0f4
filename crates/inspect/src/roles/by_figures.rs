//! What the figures of a table prove of its columns and rows. It holds whatever their headers seem to say.

use std::collections::BTreeSet;

use saylau_columns::column::Column;
use saylau_reading::forms::{self, Proof};
use saylau_reading::grid::Class;
use saylau_reading::{Reading, Table};

use super::{Layout, Role, Roles, Why, names_an_option};
use crate::accounts::stayed_away;
use crate::draft::{Cells, totals};

/// A reading without its figures.
#[derive(Clone, Debug)]
pub(crate) struct ByFigures {
    pub layout: Layout,
    roles: forms::Roles,
    /// Whether the choices are those of one contest and make a stated sum.
    add_up: bool,
    /// The column of those who did not vote.
    away: Option<usize>,
    /// The names of the lines, where the table lies on its side.
    turned: Option<Vec<String>>,
    /// The rows that are sums of others: the file and line of each, and the cells that tell them.
    pub total_lines: BTreeSet<(usize, u64)>,
    pub total_cells: Cells,
}

impl ByFigures {
    pub(crate) fn of(table: &Table, reading: &Reading) -> Self {
        let layout = match reading.roles.votes[..] {
            _ if table.has_people_side_by_side() => Layout::Unknown,
            [] if reading.facts.ballots => Layout::Choice,
            [] => Layout::Wide,
            _ => Layout::Long,
        };
        let sums = reading.classes.iter().filter(|(_, class)| *class == Class::Total);
        Self {
            layout,
            roles: if layout == Layout::Unknown { forms::Roles::default() } else { reading.roles.clone() },
            add_up: reading.proof == Proof::Sums && reading.facts.contests.len() == 1,
            away: stayed_away(table, reading),
            turned: table.turned.then(|| table.columns.iter().map(|column| column.name.clone()).collect()),
            total_lines: sums.map(|(line, _)| table.place(*line)).collect(),
            total_cells: totals(table, reading).unwrap_or_default(),
        }
    }

    /// Whether it speaks of these columns, which are lines of the file where that is `turned`.
    pub(crate) fn fits(&self, columns: &[Column], turned: bool) -> bool {
        let same = |at: &usize| {
            columns.get(*at).is_some_and(|column| self.turned.as_ref().is_none_or(|names| names[*at] == column.name))
        };
        turned == self.turned.is_some() && self.roles.choices.iter().chain(&self.roles.votes).all(same)
    }

    /// Gives the columns their roles, and takes these from others.
    pub(super) fn assign(&self, roles: &mut Roles, columns: &[Column]) {
        let forms::Roles { choices, votes, places, contests, .. } = &self.roles;
        let is_long = self.layout == Layout::Long;
        for (at, (role, why)) in roles.columns.iter_mut().enumerate() {
            let proven = match *role {
                _ if choices.contains(&at) && self.layout == Layout::Wide => Role::Option,
                _ if choices.contains(&at) => Role::Choice,
                _ if votes.contains(&at) => Role::Votes,
                _ if self.away == Some(at) => Role::Beside,
                _ if is_long && contests.contains(&at) => Role::Contest,
                Role::Unknown | Role::Contest if is_long && places.contains(&at) => Role::Place,
                Role::Contest | Role::Account(_) | Role::Part(_) if is_long => Role::Beside,
                Role::Choice | Role::Votes => Role::Unknown,
                same => same,
            };
            *why = match proven {
                _ if proven == *role => *why,
                Role::Option if self.add_up => Why::Relation,
                Role::Option if names_an_option(&columns[at]) => Why::Header,
                Role::Option => Why::Place,
                _ => Why::Values,
            };
            *role = proven;
        }
    }
}
