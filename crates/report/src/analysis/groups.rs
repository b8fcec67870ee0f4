//! Adds up the stations of one ballot paper by their groups.

use std::borrow::Cow;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::{GroupCount, Groups};
use saylau_tally::count::{Count, Figure, StationCount};
use saylau_tally::secrecy::Weights;

/// A station with its groups, if its file has the column, and the name of its place otherwise.
pub(super) struct Station<'a> {
    pub row: &'a StationCount,
    pub groups: Option<&'a Arc<Groups>>,
    pub place: &'a str,
    /// The ballots, if the figures are sums of weights.
    pub weights: Option<&'a Weights>,
}

/// The ballots that a station has in one group.
pub(super) struct Share<'a> {
    /// The index of the station.
    pub station: usize,
    /// The index of the group.
    pub group: usize,
    pub count: Cow<'a, Count>,
    pub weights: Option<&'a Weights>,
}

impl<'a> Station<'a> {
    /// Returns the station's group, or `None` if it has several.
    fn group(&self) -> Option<&'a str> {
        match self.groups.map(|groups| &**groups) {
            None => Some(self.place),
            Some(Groups::One(name)) => Some(name),
            Some(Groups::Several(_)) => None,
        }
    }

    pub(super) fn is_divided(&self) -> bool {
        self.group().is_none()
    }
}

/// Adds up `stations` by group, and passes each station's share of a group to `note`. Names that differ only in their
/// capitals are one group.
///
/// # Errors
///
/// Returns an error if a sum overflows, or a station of several groups no longer has the votes that were read.
pub(super) fn add_up<'a>(
    stations: &[Station<'a>],
    mut note: impl FnMut(Share<'a>),
) -> Result<Vec<GroupCount>, Message> {
    let (mut sums, mut by_name, mut by_key) = (Vec::<GroupCount>::new(), FxHashMap::default(), FxHashMap::default());
    let mut add = |station, name, count: Cow<'a, Count>, weights: Option<&'a Weights>| {
        let group = *by_name.entry(name).or_insert_with(|| *by_key.entry(key(name)).or_insert(sums.len()));
        if group == sums.len() {
            let count = Count::empty(count.votes.len());
            sums.push(GroupCount { name: name.to_owned(), count, weights: Weights::default() });
        }
        let sum = &mut sums[group];
        if let Some(weights) = weights {
            sum.weights.add(weights);
        }
        sum.count.add(&count).map_err(|overflow| overflow.to_message())?;
        note(Share { station, group, count, weights });
        Ok::<_, Message>(())
    };
    for (index, station) in stations.iter().enumerate() {
        if let Some(Groups::Several(parts)) = station.groups.map(|groups| &**groups) {
            let counts = divide(&station.row.count, parts);
            let counts = counts.ok_or_else(|| msg!("group-station-changed", station = station.row.station))?;
            for (part, count) in parts.iter().zip(counts) {
                add(index, part.name.as_str(), count, Some(&part.weights))?;
            }
        } else {
            add(index, station.group().unwrap_or_default(), Cow::Borrowed(&station.row.count), station.weights)?;
        }
    }
    Ok(sums)
}

pub(super) fn key(name: &str) -> String {
    name.to_lowercase()
}

/// Returns the count of each part, with the accounts that add up to those of the `whole`. Returns `None` if the votes do
/// not.
fn divide<'a>(whole: &Count, parts: &'a [GroupCount]) -> Option<Vec<Cow<'a, Count>>> {
    let sum = |figure: &dyn Fn(&Count) -> u64| parts.iter().map(|part| u128::from(figure(&part.count))).sum::<u128>();
    let votes = |count: &Count, option: usize| count.votes.get(option).copied().unwrap_or(0);
    let options = 0..whole.votes.len();
    if options.clone().any(|option| sum(&|count| votes(count, option)) != u128::from(whole.votes[option])) {
        return None;
    }
    let adds_up = |(account, figure): &(&_, &Figure)| {
        sum(&|count| count.account(**account).unwrap_or(0)) == u128::from(figure.sum)
    };
    let accounts: Vec<_> = whole.accounts.iter().filter(adds_up).map(|(account, _)| *account).collect();
    let count = |GroupCount { count, .. }: &'a GroupCount| {
        if count.votes.len() == options.len() && count.accounts.iter().map(|(account, _)| account).eq(&accounts) {
            return Cow::Borrowed(count);
        }
        let accounts = accounts.iter().map(|account| (*account, count.account(*account).unwrap_or(0)));
        Cow::Owned(Count::of_station(options.clone().map(|option| votes(count, option)).collect(), accounts))
    };
    Some(parts.iter().map(count).collect())
}
