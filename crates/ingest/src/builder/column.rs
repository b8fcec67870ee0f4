//! The roles that a caller can give to columns.

use saylau_tally::count::Account;

use crate::import::Role;

/// The role of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Column {
    /// The ballot number. Duplicate numbers are reported as findings.
    Ballot,
    /// The polling station.
    Station,
    /// The constituency. Each constituency has a separate outcome.
    Constituency,
    /// The region. For the Senate, it is the constituency too.
    Region,
    /// The candidate, list or answer.
    Choice,
    /// The number of votes for the choice in this row.
    Votes,
    /// The votes for the candidate or list named in the header.
    Candidate,
    /// The number of eligible voters.
    Voters,
    /// The number of ballots cast, in a file of totals.
    Ballots,
    /// The number of valid ballots, in a file of totals.
    Valid,
    /// The number of invalid ballots, in a file of totals.
    Invalid,
    /// A column to ignore, even if it has a documented header.
    Ignored,
    /// Who cast the ballot. A voter with several ballots raises a question.
    Voter,
    /// How many times the ballot counts. If weights have decimals, votes are counted in units of the last decimal place.
    Weight,
    /// Whether the row counts. A value such as `cancelled` raises a question.
    Status,
    /// The round: the first, or the runoff.
    Round,
    /// The contest. Each contest has separate outcomes.
    Contest,
    /// The version of a station's totals. Only the latest counts.
    Version,
}

impl Column {
    /// Returns the value of the option `column` that gives this role to the column with `header`.
    pub(super) fn option(self, header: &str) -> String {
        // Without quotes, a number is a position.
        let quote = if header.contains(char::is_alphabetic) { "" } else { "\"" };
        format!("{}={quote}{header}{quote}", self.role().name())
    }

    fn role(self) -> Role {
        match self {
            Self::Ballot => Role::Ballot,
            Self::Station => Role::Station,
            Self::Constituency => Role::Constituency,
            Self::Region => Role::Region,
            Self::Choice => Role::Choice,
            Self::Votes => Role::Votes,
            Self::Candidate => Role::Option,
            Self::Voters => Role::Account(Account::OnList),
            Self::Ballots => Role::Account(Account::InBoxes),
            Self::Valid => Role::Account(Account::Valid),
            Self::Invalid => Role::Account(Account::Invalid),
            Self::Ignored => Role::None,
            Self::Voter => Role::Voter,
            Self::Weight => Role::Weight,
            Self::Status => Role::Status,
            Self::Round => Role::Round,
            Self::Contest => Role::Contest,
            Self::Version => Role::Version,
        }
    }
}
