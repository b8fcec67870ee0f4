//! What the columns of a file mean, and why.

use std::collections::BTreeMap;

use saylau_tally::count::Account;
use saylau_tally::mapping::{self, Mapping, Meaning};

/// What a row of a file seems to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Layout {
    /// The protocol of a station.
    Wide,
    /// One figure of a protocol.
    Long,
    /// A ballot that names its choice.
    Choice,
    /// A ballot with a mark in the column of an option.
    Marks,
    /// The protocol of a station, in a column of the file.
    Columns,
    /// A ballot with all contests on it, as a voting system exports it.
    Cvr,
    /// A station of the register.
    Register,
    /// Nothing that is known.
    Unknown,
}

impl Layout {
    /// Whether a row is a ballot.
    pub fn is_ballots(self) -> bool {
        matches!(self, Self::Choice | Self::Marks | Self::Cvr)
    }

    /// The name used in files and words.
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

/// What a column seems to mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Role {
    /// The polling station.
    Station,
    /// Its region.
    Region,
    /// A place between region and station.
    Place,
    /// Its constituency.
    Constituency,
    /// Which of several protocols of a station it is: provisional or final, or the day it came.
    Version,
    /// The number of a ballot.
    Ballot,
    /// The contest of a row.
    Contest,
    /// The choice on a ballot, or the option a number is of.
    Choice,
    /// The party of a candidate.
    Party,
    /// The number of votes.
    Votes,
    /// A line of the protocol.
    Account(Account),
    /// One of several columns that make a line of the protocol.
    Part(Account),
    /// The votes, or the mark, of an option.
    Option,
    /// A mark of a preference after the first.
    LaterPreference,
    /// Who cast the ballot.
    Voter,
    /// How many times the ballot counts.
    Weight,
    /// The first round or the runoff.
    Round,
    /// Whether the ballot is valid.
    Status,
    /// A preference: its number, or the name that has it.
    Rank,
    /// The points of a candidate.
    Score,
    /// The day or the moment of voting.
    Time,
    /// The number of the row.
    RowNumber,
    /// Something that is no figure of the count.
    Beside,
    /// Nothing: no cell is filled.
    Empty,
    /// Not known.
    Unknown,
    /// The candidate who has one rank, by name or by number.
    Preference,
}

impl Role {
    pub(crate) fn is_place(self) -> bool {
        matches!(self, Self::Station | Self::Region | Self::Constituency | Self::Place)
    }

    /// The name used in files and words, without the account.
    pub fn name(self) -> &'static str {
        match self {
            Self::Station => "station",
            Self::Region => "region",
            Self::Place => "place",
            Self::Constituency => "constituency",
            Self::Version => "version",
            Self::Ballot => "ballot",
            Self::Contest => "contest",
            Self::Choice => "choice",
            Self::Party => "party",
            Self::Votes => "votes",
            Self::Account(_) => "account",
            Self::Part(_) => "part",
            Self::Option => "option",
            Self::LaterPreference => "later-preference",
            Self::Voter => "voter",
            Self::Weight => "weight",
            Self::Round => "round",
            Self::Status => "status",
            Self::Rank => "rank",
            Self::Preference => "preference",
            Self::Score => "score",
            Self::Time => "time",
            Self::RowNumber => "row-number",
            Self::Beside => "beside",
            Self::Empty => "empty",
            Self::Unknown => "unknown",
        }
    }

    /// The account, where it is about one.
    pub fn account(self) -> Option<Account> {
        match self {
            Self::Account(account) | Self::Part(account) => Some(account),
            _ => None,
        }
    }
}

/// Why a column is taken for what it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// Its header says so.
    Header,
    /// A sum that holds says so.
    Relation,
    /// Its values say so.
    Values,
    /// It stands beside others of the kind.
    Place,
    /// A person says so.
    Person,
}

impl Why {
    /// The name used in files and words.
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
    /// One for each column.
    pub columns: Vec<(Role, Why)>,
    /// The positions of the columns that name a station together; empty where none does.
    pub station: Vec<usize>,
}

impl Roles {
    /// The positions of the columns of a role.
    pub fn of(&self, role: Role) -> Vec<usize> {
        let with = self.columns.iter().enumerate().filter(|(_, (other, _))| *other == role);
        with.map(|(at, _)| at + 1).collect()
    }

    /// The positions of the columns that make each account: one, or several that are added up.
    pub fn accounts(&self) -> BTreeMap<Account, Vec<usize>> {
        let mut accounts = BTreeMap::new();
        for account in Account::ALL {
            let (whole, parts) = (self.of(Role::Account(account)), self.of(Role::Part(account)));
            // The ballots issued outside and those in mobile boxes have lines of their own and are parts as well.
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

    /// The roles that the columns of a file had in its count.
    pub(crate) fn counted<'m>(width: usize, mappings: impl IntoIterator<Item = &'m Mapping>) -> Self {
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

/// The columns that a count used, each with its role. Where one has two, the later says more.
pub(crate) fn in_mapping(mapping: &Mapping) -> impl Iterator<Item = (Role, &mapping::Column)> {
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
