//! Counts of votes and ballots, and their sums.
//!
//! Counts form a commutative monoid: addition is associative and commutative, and the empty count is the identity. The
//! totals therefore do not depend on the order of files, the division of work or the number of threads.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

pub use crate::accounts::Accounts;
use crate::rules::ranked::Path;
use crate::text::Id;

/// A protocol line that accounts for ballots or voters (Law on Elections, Art. 43; Law on the Referendum, Art. 30).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Account {
    /// Voters, electors or citizens on the list.
    OnList,
    /// Electors present at the joint sitting (Law on Elections, Art. 77).
    Present,
    /// Ballots received by the commission.
    Received,
    /// Ballots issued to voters, inside and outside the polling station.
    Issued,
    /// The issued ballots that were issued outside the polling station on written application.
    IssuedOutside,
    /// Unused ballots that were cancelled.
    Unused,
    /// Ballots lost by the commission.
    Lost,
    /// Ballots that were used but not recorded as received.
    Unaccounted,
    /// Ballots taken out of all boxes.
    InBoxes,
    /// The ballots in the boxes that were in mobile boxes.
    InMobileBoxes,
    /// Invalid ballots, including blank and overvoted ones.
    Invalid,
    /// The invalid ballots that have no mark.
    Blank,
    /// The invalid ballots that have more marks than the voter has votes.
    Overvoted,
    /// Valid ballots, as stated in the protocol.
    Valid,
    /// Valid ballots that are not counted because every answer is struck out (Law on the Referendum, Art. 28).
    NotCounted,
}

impl Account {
    /// All accounts, in protocol order.
    pub const ALL: [Self; 15] = [
        Self::OnList,
        Self::Present,
        Self::Received,
        Self::Issued,
        Self::IssuedOutside,
        Self::Unused,
        Self::Lost,
        Self::Unaccounted,
        Self::InBoxes,
        Self::InMobileBoxes,
        Self::Invalid,
        Self::Blank,
        Self::Overvoted,
        Self::Valid,
        Self::NotCounted,
    ];

    /// Returns the name used in files, such as `on_list` or `in_boxes`.
    pub fn name(self) -> &'static str {
        match self {
            Self::OnList => "on_list",
            Self::Present => "present",
            Self::Received => "received",
            Self::Issued => "issued",
            Self::IssuedOutside => "issued_outside",
            Self::Unused => "unused",
            Self::Lost => "lost",
            Self::Unaccounted => "unaccounted",
            Self::InBoxes => "in_boxes",
            Self::InMobileBoxes => "in_mobile_boxes",
            Self::Invalid => "invalid",
            Self::Blank => "blank",
            Self::Overvoted => "overvoted",
            Self::Valid => "valid",
            Self::NotCounted => "not_counted",
        }
    }

    /// Returns the account with the given [name](Self::name), if any.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|account| account.name() == name)
    }
}

/// The error returned when a sum does not fit in a `u64`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the sum is larger than {}", u64::MAX)]
pub struct Overflow;

/// The sum of one account and the number of stations that reported it.
///
/// Keeping both ensures that a sum with missing stations is never mistaken for a complete one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The sum over the stations that reported the account.
    pub sum: u64,
    /// The number of stations that reported the account.
    pub stations: u64,
}

/// The votes and accounts of a set of stations, such as a single station, a region, a constituency or the nation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    /// The number of stations in the count.
    pub stations: u64,
    /// The votes for each option, in ballot order.
    pub votes: Vec<u64>,
    /// The accounts that at least one station reported.
    pub accounts: Accounts,
}

impl Count {
    /// Creates an empty count for a ballot paper with the given number of options.
    pub fn empty(options: usize) -> Self {
        Self { stations: 0, votes: vec![0; options], accounts: Accounts::new() }
    }

    /// Creates the count of a single station.
    pub fn of_station(votes: Vec<u64>, accounts: impl IntoIterator<Item = (Account, u64)>) -> Self {
        let accounts = accounts.into_iter().map(|(account, sum)| (account, Figure { sum, stations: 1 })).collect();
        Self { stations: 1, votes, accounts }
    }

    /// Adds another count of the same ballot paper.
    ///
    /// # Errors
    ///
    /// Returns an error if any sum overflows. `self` is then unchanged.
    ///
    /// # Panics
    ///
    /// Panics if the two counts have different numbers of options.
    pub fn add(&mut self, other: &Self) -> Result<(), Overflow> {
        assert_eq!(self.votes.len(), other.votes.len(), "counts of different ballots cannot be added");
        let check_sum = |ours: u64, theirs: u64| checked_sum(ours, theirs).map(drop);
        check_sum(self.stations, other.stations)?;
        for (ours, theirs) in self.votes.iter().zip(&other.votes) {
            check_sum(*ours, *theirs)?;
        }
        self.accounts.add(&other.accounts).ok_or(Overflow)?;
        self.stations += other.stations;
        for (ours, theirs) in self.votes.iter_mut().zip(&other.votes) {
            *ours += theirs;
        }
        Ok(())
    }

    /// Returns the total number of votes, including votes against all.
    ///
    /// # Errors
    ///
    /// Returns an error if the total overflows.
    #[inline]
    pub fn votes_cast(&self) -> Result<u64, Overflow> {
        self.votes.iter().try_fold(0, |sum, votes| checked_sum(sum, *votes))
    }

    /// Returns the sum of `account`, or `None` if the count has no stations or any station did not report the account.
    #[inline]
    pub fn account(&self, account: Account) -> Option<u64> {
        let figure = self.accounts.get(&account)?;
        (figure.stations == self.stations && self.stations > 0).then_some(figure.sum)
    }
}

/// The count of one station in one contest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StationCount {
    /// The station.
    pub station: Id,
    /// The region of the station, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The constituency whose ballot paper the station used.
    pub constituency: Id,
    /// The station's figures. `stations` is 1, and `votes` has one entry for each option of the constituency.
    pub count: Count,
}

/// The station counts of one contest, ordered by constituency and station.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContestCount {
    /// The contest.
    pub contest: Id,
    /// The count of each station.
    pub stations: Vec<StationCount>,
}

impl ContestCount {
    /// Sums the stations by constituency and region.
    ///
    /// # Errors
    ///
    /// Returns an error if any sum overflows.
    pub fn sums(&self) -> Result<ContestSums, Overflow> {
        let mut constituencies = BTreeMap::new();
        let mut regions: BTreeMap<Id, BTreeMap<Id, Count>> = BTreeMap::new();
        for stations in self.stations.chunk_by(|a, b| a.constituency == b.constituency) {
            // Add each station to its region only, then add the regions to their constituency.
            let (constituency, mut by_region) = (&stations[0].constituency, BTreeMap::new());
            for run in stations.chunk_by(|a, b| a.region == b.region) {
                let sum =
                    by_region.entry(run[0].region.as_ref()).or_insert_with(|| Count::empty(run[0].count.votes.len()));
                run.iter().try_for_each(|station| sum.add(&station.count))?;
            }
            for (region, sum) in by_region {
                add_to(&mut constituencies, constituency, &sum)?;
                if let Some(region) = region {
                    add_to(regions.entry(constituency.clone()).or_default(), region, &sum)?;
                }
            }
        }
        Ok(ContestSums { contest: self.contest.clone(), constituencies, regions, paths: BTreeMap::new() })
    }
}

/// The sums of one contest, from which its outcome is decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContestSums {
    /// The contest.
    pub contest: Id,
    /// The sums of each constituency that has a station.
    pub constituencies: BTreeMap<Id, Count>,
    /// The sums of each region, by constituency. Stations without a region are not included.
    pub regions: BTreeMap<Id, BTreeMap<Id, Count>>,
    /// The ballot paths of each constituency under a ranked rule. Paths are not kept by station; see [`Path`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub paths: BTreeMap<Id, Vec<Path>>,
}

/// Aggregated ranked ballots, by contest and then by constituency.
pub type Rankings = BTreeMap<Id, BTreeMap<Id, Vec<Path>>>;

fn add_to(sums: &mut BTreeMap<Id, Count>, key: &Id, count: &Count) -> Result<(), Overflow> {
    if let Some(sum) = sums.get_mut(key) {
        sum.add(count)
    } else {
        sums.insert(key.clone(), count.clone());
        Ok(())
    }
}

#[inline]
fn checked_sum(a: u64, b: u64) -> Result<u64, Overflow> {
    a.checked_add(b).ok_or(Overflow)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partly_reported_account_has_no_sum() {
        let mut nation = Count::of_station(vec![5], [(Account::Invalid, 1)]);
        nation.add(&Count::of_station(vec![7], [])).unwrap();
        assert_eq!(nation.account(Account::Invalid), None);
        assert_eq!(nation.accounts.get(&Account::Invalid), Some(&Figure { sum: 1, stations: 1 }));
        assert_eq!(nation.votes_cast(), Ok(12));
    }

    #[test]
    fn overflow_leaves_count_unchanged() {
        let mut count = Count::of_station(vec![1, u64::MAX], []);
        let before = count.clone();
        assert_eq!(count.add(&Count::of_station(vec![1, 1], [])), Err(Overflow));
        assert_eq!(count, before);
        assert_eq!(count.votes_cast(), Err(Overflow));
    }

    #[test]
    fn account_names_round_trip() {
        for account in Account::ALL {
            assert_eq!(Account::from_name(account.name()), Some(account));
        }
        assert_eq!(Account::from_name("no such line"), None);
    }
}
