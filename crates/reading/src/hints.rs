//! The user's hints about the roles of columns. They override whatever headers and figures suggest.

use crate::column::{Column, Kind};
use crate::table::Table;
use crate::words::{Account, Header};

/// The role that the user assigns to a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Is {
    /// A role that a header could name, such as place or votes.
    Header(Header),
    /// A line of the ballot account, such as invalid ballots.
    Account(Account),
    /// The votes of one choice, which the header names.
    Option,
    /// The column is ignored.
    Nothing,
}

/// The user's hints about a table: column roles and votes per voter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColumnHints {
    /// Column indices, counted from 0, with their roles.
    pub columns: Vec<(usize, Is)>,
    /// How many votes a voter has.
    pub votes_each: Option<u64>,
}

impl ColumnHints {
    /// The indices of the columns that the user gave this role.
    pub(crate) fn columns_with(&self, what: Is) -> impl Iterator<Item = usize> {
        self.columns.iter().filter(move |(_, is)| *is == what).map(|(at, _)| *at)
    }

    /// Whether the user gave a column this role.
    pub(crate) fn is(&self, column: &Column, header: Header) -> bool {
        self.columns.contains(&(column.at, Is::Header(header)))
    }

    /// Whether the user gave a column any role.
    pub(crate) fn names(&self, column: &Column) -> bool {
        self.columns.iter().any(|(at, _)| *at == column.at)
    }

    /// Whether the hints name any column of votes.
    pub(crate) fn says_votes(&self) -> bool {
        self.columns_with(Is::Option).chain(self.columns_with(Is::Header(Header::Votes))).next().is_some()
    }
}

impl Table {
    /// Applies the user's hints to the table's columns.
    #[doc(hidden)]
    #[must_use]
    pub fn told(mut self, told: ColumnHints) -> Self {
        for column in &mut self.columns {
            let of_column = told.columns.iter().rfind(|(at, _)| *at == column.at).map(|(_, is)| *is);
            match of_column {
                Some(is) => column.assign_role(is),
                // Other columns lose a role that the user assigned elsewhere, except place: several columns may name
                // that.
                None if column.header.is_some_and(|header| {
                    header != Header::Place && told.columns_with(Is::Header(header)).next().is_some()
                }) =>
                {
                    column.header = None;
                }
                None => {}
            }
        }
        Self { told, ..self }
    }

    /// The columns that the user gave this role.
    pub(crate) fn named(&self, header: Header) -> Vec<&Column> {
        self.told.columns_with(Is::Header(header)).filter_map(|at| self.columns.get(at)).collect()
    }

    /// Corrects the guessed place and contest columns by the user's hints, and returns whether anything changed.
    pub(crate) fn apply_hints<'t>(&'t self, places: &mut Vec<&'t Column>, contests: &mut Vec<&'t Column>) -> bool {
        let positions = |columns: &[&Column]| columns.iter().map(|column| column.at).collect::<Vec<_>>();
        let before = (positions(places), positions(contests));
        places.retain(|column| {
            !self.told.names(column) || self.told.is(column, Header::Place) || self.told.is(column, Header::Contest)
        });
        contests.retain(|column| !self.told.names(column) || self.told.is(column, Header::Contest));
        for (columns, header) in [(&mut *places, Header::Place), (&mut *contests, Header::Contest)] {
            let known = positions(columns);
            columns.extend(self.named(header).into_iter().filter(|column| !known.contains(&column.at)));
        }
        before != (positions(places), positions(contests))
    }
}

impl Column {
    fn assign_role(&mut self, is: Is) {
        (self.header, self.account, self.answers) = (None, None, false);
        match is {
            Is::Header(header) => {
                self.header = Some(header);
                // In every role but votes, numbers are identifiers.
                self.numbering = self.kind == Kind::Figure && header != Header::Votes;
            }
            Is::Account(account) => (self.account, self.numbering) = (Some(account), false),
            Is::Option => self.numbering = false,
            Is::Nothing => {
                *self = Self::new(self.at, String::new(), String::new(), vec![0; self.cells.len()], vec!["".into()]);
            }
        }
    }
}
