//! The roles that a column can have, and the `--column` option that states them.

use saylau_i18n::message::{Message, msg};
use saylau_sources::nearest::did_you_mean;
use saylau_tally::count::Account;

/// The role names that `--column` takes, besides the accounts. If a role has two names, the first is printed.
const ROLES: [(&str, Role); 22] = [
    ("station", Role::Station),
    ("region", Role::Region),
    ("place", Role::Place),
    ("constituency", Role::Constituency),
    ("contest", Role::Contest),
    ("round", Role::Round),
    ("version", Role::Version),
    ("ballot", Role::Ballot),
    ("voter", Role::Voter),
    ("status", Role::Status),
    ("time", Role::Time),
    ("choice", Role::Choice),
    ("party", Role::Party),
    ("votes", Role::Votes),
    ("count", Role::Votes),
    ("weight", Role::Weight),
    ("option", Role::Option),
    ("rank", Role::Rank),
    ("preference", Role::Preference),
    ("score", Role::Score),
    ("seats", Role::Seats),
    ("none", Role::None),
];

/// What a column means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Role {
    /// The polling station.
    Station,
    /// The region.
    Region,
    /// Any other area.
    Place,
    /// The constituency.
    Constituency,
    /// The contest of a row.
    Contest,
    /// The round: first or runoff.
    Round,
    /// The version of a protocol; the latest counts.
    Version,
    /// The number of a ballot.
    Ballot,
    /// Who cast the ballot.
    Voter,
    /// Whether the row counts.
    Status,
    /// The day or the moment of voting.
    Time,
    /// The choice on a ballot, or the option that the row's votes are for.
    Choice,
    /// The party of a candidate.
    Party,
    /// The votes of the choice in this row.
    Votes,
    /// How many times the ballot counts.
    Weight,
    /// The votes or marks of the candidate in the header.
    Option,
    /// The rank of the candidate in the header, or of the choice in this row.
    Rank,
    /// The candidate at one rank.
    Preference,
    /// The points of the candidate in the header.
    Score,
    /// The seats that a constituency allocates among lists.
    Seats,
    /// A line of the protocol other than votes.
    Account(Account),
    /// The column is ignored.
    None,
}

impl Role {
    /// Returns the role that `--column` calls `name`.
    pub fn from_name(name: &str) -> Option<Self> {
        let known = ROLES.iter().find(|(other, _)| *other == name).map(|(_, role)| *role);
        known.or_else(|| Account::from_name(name).map(Self::Account))
    }

    /// Returns the role's name as `--column` takes it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Account(account) => account.name(),
            _ => ROLES.iter().find(|(_, other)| *other == self).map_or("none", |(name, _)| name),
        }
    }

    /// Returns every name that `--column` takes.
    pub fn names() -> impl Iterator<Item = &'static str> {
        ROLES.iter().map(|(name, _)| *name).chain(Account::ALL.map(Account::name))
    }

    /// Returns `true` if the column names a station or an area.
    pub fn is_place(self) -> bool {
        matches!(self, Self::Station | Self::Region | Self::Constituency | Self::Place)
    }

    /// Returns `true` if the column holds votes or other figures of a protocol.
    pub(crate) fn is_figure(self) -> bool {
        matches!(self, Self::Votes | Self::Option | Self::Account(_))
    }

    /// Splits a value of `--column` into the role and its columns.
    ///
    /// # Errors
    ///
    /// Returns an error if the value does not begin with a role and `=`.
    pub fn parse_option(value: &str) -> Result<(Self, &str), Message> {
        let (name, columns) = value.split_once('=').unzip();
        name.and_then(|name| Self::from_name(name.trim())).zip(columns).ok_or_else(|| {
            let meant = did_you_mean(name.unwrap_or(value).trim(), Self::names());
            let roles = Self::names().collect::<Vec<_>>().join(", ");
            msg!("invalid-column-option", value, meant, roles)
        })
    }
}
