//! What a person says of columns. It holds whatever their names or figures say.

use crate::column::{Column, Kind};
use crate::table::Table;
use crate::words::{Account, Header};

/// What a person says that a column is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Is {
    /// What a header may say.
    Header(Header),
    /// Numbers of ballots that stand for nobody.
    Account(Account),
    /// The votes of a choice, which its header names.
    Option,
    /// Nothing that is looked at.
    Nothing,
}

/// What a person says of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ColumnHints {
    /// Columns, 0 for the first, and what they are.
    pub columns: Vec<(usize, Is)>,
    /// How many votes a voter has.
    pub votes_each: Option<u64>,
}

impl ColumnHints {
    /// The columns that are told to be this.
    pub(crate) fn of(&self, what: Is) -> impl Iterator<Item = usize> {
        self.columns.iter().filter(move |(_, is)| *is == what).map(|(at, _)| *at)
    }

    /// Whether a column is told to be this.
    pub(crate) fn is(&self, column: &Column, header: Header) -> bool {
        self.columns.contains(&(column.at, Is::Header(header)))
    }

    /// Whether a column is told to be anything.
    pub(crate) fn names(&self, column: &Column) -> bool {
        self.columns.iter().any(|(at, _)| *at == column.at)
    }

    /// Whether it says that rows name a choice, and nothing of votes for it: each is a ballot.
    pub fn lists_ballots(&self) -> bool {
        !self.says_votes() && self.of(Is::Header(Header::Choice)).next().is_some()
    }

    /// Whether it says where the votes are.
    pub(crate) fn says_votes(&self) -> bool {
        self.of(Is::Option).chain(self.of(Is::Header(Header::Votes))).next().is_some()
    }
}

impl Table {
    /// The table with what a person says of it.
    #[doc(hidden)]
    #[must_use]
    pub fn told(mut self, told: ColumnHints) -> Self {
        for column in &mut self.columns {
            let of_column = told.columns.iter().rfind(|(at, _)| *at == column.at).map(|(_, is)| *is);
            match of_column {
                Some(is) => column.tell(is),
                // A role is taken from those that only seemed to have it. Places may have several names.
                None if column
                    .header
                    .is_some_and(|header| header != Header::Place && told.of(Is::Header(header)).next().is_some()) =>
                {
                    column.header = None;
                }
                None => {}
            }
        }
        Self { told, ..self }
    }

    /// The columns that a person says to be this.
    pub(crate) fn named(&self, header: Header) -> Vec<&Column> {
        self.told.of(Is::Header(header)).filter_map(|at| self.columns.get(at)).collect()
    }

    /// Makes places and contests of the columns that a person names so, and of no other that has a role. Says whether a guess had to give way.
    pub(crate) fn obey<'t>(&'t self, places: &mut Vec<&'t Column>, contests: &mut Vec<&'t Column>) -> bool {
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
    fn tell(&mut self, is: Is) {
        (self.header, self.account, self.answers) = (None, None, false);
        match is {
            Is::Header(header) => {
                self.header = Some(header);
                // Numbers name something, but for those of votes.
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
