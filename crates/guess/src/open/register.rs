//! Recognises a register of polling stations: one row per station, with no figure but its number of voters.

use std::collections::BTreeSet;

use saylau_draft::source::roles::{Layout, Roles, Why};
use saylau_draft::words::{has_digit, header_role};
use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_statement::Role;
use saylau_statement::compile::RowMarkers;
use saylau_tally::count::Account;

use super::stations::station;

/// The layout of a register of stations. Column indices are zero-based.
#[derive(Clone)]
pub struct Register {
    pub station: Vec<usize>,
    pub region: Option<usize>,
    pub constituency: Option<usize>,
    pub on_list: Option<usize>,
    /// The cell values that identify rows of totals.
    pub totals: RowMarkers,
    /// The number of stations in the register.
    pub stations: usize,
}

impl Register {
    /// Recognises `table` as a register; `None` if it holds anything else.
    pub fn detect(table: &Table) -> Option<Self> {
        let says: Vec<Option<Role>> = table.columns.iter().map(|column| header_role(&column.name)).collect();
        let fits = |column: &Column| match says[column.at] {
            Some(Role::Choice | Role::Party | Role::Ballot) => false,
            Some(Role::Account(Account::OnList) | Role::RowNumber | Role::Beside | Role::Time) => true,
            said => column.kind != Kind::Figure || said.is_some_and(|role| role.is_place() || role == Role::Contest),
        };
        let has_voters = says.contains(&Some(Role::Account(Account::OnList)));
        // `Station 7` heads votes.
        let has_stations = |column: &Column| {
            says[column.at] == Some(Role::Station) && (column.at == 0 || has_voters || !has_digit(&column.name))
        };
        if !table.columns.iter().any(has_stations) || !table.columns.iter().all(fits) {
            return None;
        }
        let first = |wanted: Role| says.iter().position(|said| *said == Some(wanted));
        let is_place =
            |at: &usize| matches!(says[*at], Some(Role::Station | Role::Region | Role::Constituency | Role::Place));
        let places: Vec<usize> = (0..says.len()).filter(is_place).collect();
        let (mut totals, mut total_rows) = (RowMarkers::new(), BTreeSet::new());
        for column in table.at(&places) {
            for (row, _) in column.totals().enumerate().filter(|(_, is_total)| *is_total) {
                totals.entry(column.at + 1).or_default().insert(column.text(row).to_owned());
                total_rows.insert(row);
            }
        }
        Some(Self {
            station: station(table, &places, &[]),
            region: first(Role::Region),
            constituency: first(Role::Constituency),
            on_list: first(Role::Account(Account::OnList)),
            totals,
            stations: table.rows() - total_rows.len(),
        })
    }

    pub fn roles(&self, width: usize) -> Roles {
        let role = |at: usize| match Some(at) {
            at if at == self.region => Role::Region,
            at if at == self.constituency => Role::Constituency,
            at if at == self.on_list => Role::Account(Account::OnList),
            _ if self.station.contains(&at) => Role::Station,
            _ => Role::Beside,
        };
        let columns = (0..width).map(|at| (role(at), Why::Header)).collect();
        Roles { layout: Layout::Register, columns, station: self.station.iter().map(|at| at + 1).collect() }
    }
}
