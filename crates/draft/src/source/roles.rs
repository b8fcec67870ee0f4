//! The roles of a file's columns, and the evidence for each.

use std::collections::BTreeMap;
use std::path::PathBuf;

use saylau_statement::Role;
use saylau_tally::count::Account;
use saylau_tally::mapping::{self, Mapping, Meaning};

/// What a row of a file seems to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Layout {
    /// Each row is the protocol of one station, with a column for each option.
    Wide,
    /// Each row is one figure of a protocol, such as the votes of one candidate at one station.
    Long,
    /// Each row is a ballot that names its choice.
    Choice,
    /// Each row is a ballot with a mark in the column of the chosen option.
    Marks,
    /// The table is transposed: each column is the protocol of one station.
    Columns,
    /// Each row is a cast vote record: a ballot with all its contests, as a voting system exports it.
    Cvr,
    /// Each row is a station of the register.
    Register,
    /// The layout was not recognised.
    Unknown,
}

impl Layout {
    /// Whether a row is a ballot.
    pub fn is_ballots(self) -> bool {
        matches!(self, Self::Choice | Self::Marks | Self::Cvr)
    }

    /// The layout's name in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Wide => "wide",
            Self::Long => "long",
            Self::Choice => "choice",
            Self::Marks => "marks",
            Self::Columns => "columns",
            Self::Cvr => "cvr",
            Self::Register => "register",
            Self::Unknown => "unknown",
        }
    }
}

/// The evidence on which a column got its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The column's header.
    Header,
    /// A sum that holds between this column and others.
    Relation,
    /// The column's values.
    Values,
    /// The column's position next to others with the same role.
    Place,
    /// An option given by the user.
    Person,
}

impl Why {
    /// The name of this kind of evidence in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Header => "header",
            Self::Relation => "relation",
            Self::Values => "values",
            Self::Place => "place",
            Self::Person => "person",
        }
    }
}

/// What the columns of a file seem to mean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roles {
    /// What a row seems to be.
    pub layout: Layout,
    /// The role of each column, with the evidence for it.
    pub columns: Vec<(Role, Why)>,
    /// The 1-based positions of the columns that together identify a station; empty if there are none.
    pub station: Vec<usize>,
}

impl Roles {
    /// The 1-based positions of the columns that have `role`.
    pub fn of(&self, role: Role) -> Vec<usize> {
        let with = self.columns.iter().enumerate().filter(|(_, (other, _))| *other == role);
        with.map(|(at, _)| at + 1).collect()
    }

    /// The positions of the columns that make each account: one, or several that are added up.
    pub fn accounts(&self) -> BTreeMap<Account, Vec<usize>> {
        let mut accounts = BTreeMap::new();
        for account in Account::ALL {
            let (whole, parts) = (self.of(Role::Account(account)), self.of(Role::Part(account)));
            // Ballots issued outside the station and those in mobile boxes are accounts of their own, and also parts of
            // a larger one.
            let more = match account {
                Account::Issued => {
                    [self.of(Role::Account(Account::IssuedOutside)), self.of(Role::Part(Account::IssuedOutside))]
                        .concat()
                }
                Account::InBoxes => self.of(Role::Account(Account::InMobileBoxes)),
                _ => Vec::new(),
            };
            let columns = match (whole.first(), parts.is_empty()) {
                (Some(&whole), _) => vec![whole],
                (None, false) => {
                    let mut parts: Vec<usize> = parts.into_iter().chain(more).collect();
                    parts.sort_unstable();
                    parts
                }
                (None, true) => continue,
            };
            accounts.insert(account, columns);
        }
        accounts
    }

    /// Derives the roles of a file's `width` columns from the `mappings` that its count used.
    pub fn from_mappings<'m>(width: usize, mappings: impl IntoIterator<Item = &'m Mapping>) -> Self {
        let mut roles =
            Self { layout: Layout::Unknown, columns: vec![(Role::Beside, Why::Values); width], station: Vec::new() };
        for mapping in mappings {
            roles.layout = match mapping.layout {
                mapping::Layout::Register => Layout::Register,
                mapping::Layout::Wide => Layout::Wide,
                mapping::Layout::Columns => Layout::Columns,
                mapping::Layout::Long => Layout::Long,
                mapping::Layout::Choice => Layout::Choice,
                mapping::Layout::Marks => Layout::Marks,
                mapping::Layout::Cvr => Layout::Cvr,
            };
            let position =
                |column: &mapping::Column| usize::try_from(column.position?).ok().filter(|at| (1..=width).contains(at));
            for (role, position) in in_mapping(mapping).filter_map(|(role, column)| Some((role, position(column)?))) {
                roles.columns[position - 1] = (role, Why::Values);
            }
            roles.station = mapping.columns.get(&Meaning::Station).into_iter().flatten().filter_map(position).collect();
        }
        roles
    }
}

/// The columns that a mapping uses, each with its role. If a column appears twice, the later role is more specific.
pub fn in_mapping(mapping: &Mapping) -> impl Iterator<Item = (Role, &mapping::Column)> {
    let meanings = [
        (Meaning::Station, Role::Station),
        (Meaning::Region, Role::Region),
        (Meaning::Constituency, Role::Constituency),
        (Meaning::Contest, Role::Contest),
        (Meaning::Version, Role::Version),
        (Meaning::Ballot, Role::Ballot),
        (Meaning::Choice, Role::Choice),
        (Meaning::Option, Role::Choice),
        (Meaning::Votes, Role::Votes),
    ];
    let named = meanings.into_iter().flat_map(|(meaning, role)| {
        mapping.columns.get(&meaning).into_iter().flatten().map(move |column| (role, column))
    });
    let accounts = mapping.accounts.iter().flat_map(|(account, columns)| {
        let role = if columns.len() > 1 { Role::Part(*account) } else { Role::Account(*account) };
        columns.iter().map(move |column| (role, column))
    });
    named.chain(accounts).chain(mapping.options.values().map(|column| (Role::Option, column)))
}

/// The column roles and total rows of a table, kept in the plan for later inspection.
#[derive(Clone)]
pub struct TableRoles {
    /// The table's first file and its sheet.
    pub file: (PathBuf, Option<String>),
    pub roles: Roles,
    /// The line numbers of the rows of totals.
    pub totals: Vec<u64>,
}
