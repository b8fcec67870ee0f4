//! The earlier results of an election, and the outcomes and figures that a later one is compared with.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::correction::Corrected;
use crate::count::{Account, Count};
use crate::election::{BallotOption, Constituency};
use crate::law::ChangedOutcome;
use crate::text::Id;

/// The earlier results of an election.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EarlierResults {
    /// The SHA-256 digests of their records, oldest first.
    pub results: Vec<String>,
    /// The SHA-256 digest of the record to which this result adds a runoff. That result stands.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<String>,
    /// The outcomes of the last of them, if they are known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcomes: Option<Vec<ChangedOutcome>>,
    /// The figures of the last of them, and the protocols counted since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comparison: Option<Comparison>,
}

/// The figures of the replaced result, and the protocols that were counted since.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Comparison {
    /// The number of leading rows in the table of corrections that the replaced result already included.
    pub corrections: u64,
    /// The totals of each constituency in the replaced result.
    pub totals: Vec<Totals>,
    /// The station protocols that the replaced result did not include.
    pub protocols: Vec<NewProtocol>,
}

/// The totals of one constituency in the replaced result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Totals {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The totals, or `None` if they are unknown or a comparison could reveal the votes of a merged station.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub figures: Option<Figures>,
}

/// A station protocol that was counted after the replaced result, either late or in place of another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewProtocol {
    /// The contest.
    pub contest: Id,
    /// The constituency of the station.
    pub constituency: Id,
    /// The station.
    pub station: Id,
    /// The date on which the protocol was received.
    pub date: Date,
    /// The person who received it.
    pub author: String,
    /// The reason for the new protocol.
    pub reason: String,
    /// The station's figures in the replaced result, if that result published any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub old: Option<Figures>,
    /// The station's figures in this result, once it has published them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub new: Option<Figures>,
}

/// The figures of a count, by name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Figures {
    /// The number of stations in the count.
    pub stations: u64,
    /// The accounts that every station reported.
    pub accounts: BTreeMap<Account, u64>,
    /// The votes for each option.
    pub votes: BTreeMap<Id, u64>,
}

impl Figures {
    /// Names the figures of a count in `constituency`. `None` is a count without stations.
    pub fn new(constituency: &Constituency, count: Option<&Count>) -> Self {
        Self::with_options(&constituency.options, count.unwrap_or(&Count::empty(constituency.options.len())))
    }

    /// Names the figures of a count whose ballot paper has `options`.
    pub fn with_options(options: &[BallotOption], count: &Count) -> Self {
        let accounts = count.accounts.iter().filter_map(|(account, _)| Some((*account, count.account(*account)?)));
        let options = options.iter().map(|option| option.id.clone());
        Self {
            stations: count.stations,
            accounts: accounts.collect(),
            votes: options.zip(count.votes.iter().copied()).collect(),
        }
    }

    /// Returns the figures of a single station as a count whose ballot paper has `options`.
    pub fn to_station_count(&self, options: &[BallotOption]) -> Count {
        let votes = options.iter().map(|option| self.votes.get(&option.id).copied().unwrap_or(0));
        Count::of_station(votes.collect(), self.accounts.clone())
    }

    /// Returns the value of a figure, or `None` if it was not reported.
    pub fn get(&self, figure: &Corrected) -> Option<u64> {
        match figure {
            Corrected::Account(account) => self.accounts.get(account).copied(),
            Corrected::Option(option) => self.votes.get(option).copied(),
        }
    }
}
