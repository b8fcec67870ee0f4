//! The roles that a column can have.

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
    ("none", Role::Beside),
];

/// What a column means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Role {
    /// The polling station.
    Station,
    /// The station's region.
    Region,
    /// A place between region and station.
    Place,
    /// The station's constituency.
    Constituency,
    /// The version of a station's protocol: provisional or final, or the date it arrived.
    Version,
    /// The number of a ballot.
    Ballot,
    /// The contest of a row.
    Contest,
    /// The choice on a ballot, or the option that the row's votes are for.
    Choice,
    /// The party of a candidate.
    Party,
    /// The number of votes.
    Votes,
    /// An account: a figure of the protocol other than votes, such as the invalid ballots.
    Account(Account),
    /// One of several columns that add up to an account.
    Part(Account),
    /// The votes, or the mark, of an option.
    Option,
    /// A mark of a preference after the first.
    LaterPreference,
    /// Who cast the ballot.
    Voter,
    /// How many times the ballot counts.
    Weight,
    /// The round: first or runoff.
    Round,
    /// Whether the ballot is valid.
    Status,
    /// A ranking on a ballot: a rank number, or the name that has the rank.
    Rank,
    /// The points of a candidate.
    Score,
    /// The day or the moment of voting.
    Time,
    /// The number of the row.
    RowNumber,
    /// A column that the count does not use.
    Beside,
    /// A column with no filled cell.
    Empty,
    /// A column whose meaning was not recognised.
    Unknown,
    /// The candidate who has one rank, by name or by number.
    Preference,
    /// The seats that a constituency allocates among lists.
    Seats,
}

impl Role {
    /// The role that `--column` calls `name`.
    #[doc(hidden)]
    pub fn from_option(name: &str) -> Option<Self> {
        let known = ROLES.iter().find(|(other, _)| *other == name).map(|(_, role)| *role);
        known.or_else(|| Account::from_name(name).map(Self::Account))
    }

    /// The role's name as `--column` takes it.
    #[doc(hidden)]
    pub fn option(self) -> &'static str {
        let named = || ROLES.iter().find(|(_, other)| *other == self).map_or("none", |(name, _)| name);
        self.account().map_or_else(named, Account::name)
    }

    /// Whether the column names a station or an area.
    #[doc(hidden)]
    pub fn is_place(self) -> bool {
        matches!(self, Self::Station | Self::Region | Self::Constituency | Self::Place)
    }

    /// The role's name in files and messages. For an account, it does not say which one.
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
            Self::Seats => "seats",
            Self::Time => "time",
            Self::RowNumber => "row-number",
            Self::Beside => "beside",
            Self::Empty => "empty",
            Self::Unknown => "unknown",
        }
    }

    /// The account, if the role is an account or a part of one.
    pub fn account(self) -> Option<Account> {
        match self {
            Self::Account(account) | Self::Part(account) => Some(account),
            _ => None,
        }
    }
}

/// Every role name that `--column` takes.
pub fn role_names() -> impl Iterator<Item = &'static str> {
    ROLES.iter().map(|(name, _)| *name).chain(Account::ALL.map(Account::name))
}
