//! Splits totals into station protocols that vary realistically and add up exactly.

use std::collections::BinaryHeap;

use saylau_tally::count::Account;

use super::apportion::apportion;
use super::random::Random;
use super::stations::{Geography, StationGroup};
use super::totals::Totals;

/// The random streams for regional bias, station bias and turnout.
const REGION_BIAS_STREAM: u64 = 1;
const STATION_BIAS_STREAM: u64 = 2;
const TURNOUT_STREAM: u64 = 3;

/// The protocol of a station in a contest.
#[derive(Clone)]
pub(super) struct Protocol {
    /// The index of its constituency in the contest.
    pub constituency: usize,
    /// Votes in the order of the constituency's ballot paper.
    pub votes: Vec<u64>,
    /// Invalid ballots without a mark.
    pub blank: u64,
    /// Invalid ballots with too many marks.
    pub overvoted: u64,
    /// Invalid ballots of other kinds.
    pub spoilt: u64,
    /// The reported accounts, in protocol order.
    pub accounts: Vec<(Account, u64)>,
}

impl Protocol {
    /// Returns the figure of an account, if the protocol reports it.
    pub(super) fn account(&self, wanted: Account) -> Option<u64> {
        self.accounts.iter().find(|(account, _)| *account == wanted).map(|(_, figure)| *figure)
    }

    /// Returns the number of ballots in the boxes.
    pub(super) fn in_boxes(&self) -> u64 {
        self.account(Account::InBoxes).unwrap_or(0)
    }

    /// Replaces the figure of an account, if the protocol reports it.
    pub(super) fn update(&mut self, wanted: Account, change: impl FnOnce(u64) -> u64) {
        if let Some((_, figure)) = self.accounts.iter_mut().find(|(account, _)| *account == wanted) {
            *figure = change(*figure);
        }
    }
}

/// Generates the protocols by contest and station. A station has none for a contest that it does not vote in.
pub(super) fn generate(seed: u64, geography: &Geography) -> Vec<Vec<Option<Protocol>>> {
    let mut all: Vec<Vec<Option<Protocol>>> = Vec::new();
    for (contest, groups) in geography.groups.iter().enumerate() {
        let mut protocols = vec![None; geography.stations.len()];
        for group in groups {
            for (&station, mut protocol) in group.stations.iter().zip(split(seed, geography, contest, group)) {
                // A station has one voter list for all contests. If the result lacks it, use that of the first contest.
                let first = all.first().and_then(|first| first[station].as_ref()?.account(Account::OnList));
                if let Some(on_list) = first
                    && !group.totals.on_list_known
                {
                    let issued = protocol.account(Account::Issued).unwrap_or(0);
                    protocol.update(Account::OnList, |_| on_list.max(issued));
                }
                protocols[station] = Some(protocol);
            }
        }
        all.push(protocols);
    }
    all
}

/// Splits the totals of a group among its stations.
fn split(seed: u64, geography: &Geography, contest: usize, group: &StationGroup) -> Vec<Protocol> {
    let totals = &group.totals;
    let others = [totals.blank, totals.overvoted, totals.spoilt, totals.not_counted.unwrap_or(0)];
    let mut parts: Vec<Vec<u64>> = totals
        .votes
        .iter()
        .chain(&others)
        .zip(0..)
        .map(|(total, kind)| {
            let weights: Vec<u64> =
                group.stations.iter().map(|station| weight(seed, geography, contest, *station, kind)).collect();
            apportion(*total, &weights)
        })
        .collect();
    fill_empty_stations(&mut parts, group.stations.len());
    let in_boxes: Vec<u64> =
        (0..group.stations.len()).map(|index| parts.iter().map(|part| part[index]).sum()).collect();
    let abstention: Vec<u64> = group
        .stations
        .iter()
        .zip(&in_boxes)
        .map(|(index, ballots)| ballots * abstention_weight(seed, contest, *index))
        .collect();
    let lines = AccountShares::split(totals, &in_boxes, &abstention);
    let options = totals.votes.len();
    (0..group.stations.len())
        .map(|index| Protocol {
            constituency: group.constituency,
            votes: parts[..options].iter().map(|part| part[index]).collect(),
            blank: parts[options][index],
            overvoted: parts[options + 1][index],
            spoilt: parts[options + 2][index],
            accounts: lines.accounts(index, in_boxes[index], &parts[options..], totals),
        })
        .collect()
}

/// Returns a station's relative rate of abstention.
fn abstention_weight(seed: u64, contest: usize, station: usize) -> u64 {
    Random::new(seed, &[TURNOUT_STREAM, contest as u64, station as u64]).between(60, 140)
}

/// Returns a station's weight for one option or kind of invalid ballot: its size, times a regional and a local bias.
fn weight(seed: u64, geography: &Geography, contest: usize, station: usize, kind: u64) -> u64 {
    let place = &geography.stations[station];
    let contest = contest as u64;
    let region = Random::new(seed, &[REGION_BIAS_STREAM, contest, kind, place.region as u64]).between(650, 1350);
    let own = Random::new(seed, &[STATION_BIAS_STREAM, contest, kind, station as u64]).between(600, 1400);
    place.size * region * own
}

/// Moves a ballot from the fullest station to each empty one, while there is a ballot to spare.
fn fill_empty_stations(parts: &mut [Vec<u64>], stations: usize) {
    let ballots = |index: usize| parts.iter().map(|part| part[index]).sum::<u64>();
    let (full, empty): (Vec<_>, Vec<_>) =
        (0..stations).map(|index| (ballots(index), index)).partition(|(ballots, _)| *ballots > 0);
    let mut full = BinaryHeap::from(full);
    for (_, empty) in empty {
        let Some(mut fullest) = full.peek_mut().filter(|fullest| fullest.0 > 1) else { return };
        let (ballots, index) = &mut *fullest;
        *ballots -= 1;
        if let Some(part) = parts.iter_mut().max_by_key(|part| part[*index]) {
            part[*index] -= 1;
            part[empty] += 1;
        }
    }
}

/// Each station's share of the accounts other than the ballots in the boxes.
///
/// An account that is part of another is apportioned in proportion to that one, so rounding never makes the part exceed
/// the whole.
struct AccountShares {
    taken_away: Vec<u64>,
    absent: Vec<u64>,
    present: Option<Vec<u64>>,
    unused: Vec<u64>,
    lost: Vec<u64>,
    unaccounted: Vec<u64>,
    issued_outside: Vec<u64>,
    in_mobile_boxes: Vec<u64>,
}

impl AccountShares {
    /// Splits the totals. `abstention` has each station's weight for the voters who stayed away.
    fn split(totals: &Totals, in_boxes: &[u64], abstention: &[u64]) -> Self {
        let absent = apportion(totals.absent, abstention);
        // Ballots are supplied for every registered voter, so those of absent voters are unused.
        let unused = apportion(totals.unused, &absent);
        let issued_outside = apportion(totals.issued_outside, in_boxes);
        Self {
            taken_away: apportion(totals.taken_away, in_boxes),
            present: totals.present.map(|present| apportion(present, &absent)),
            lost: apportion(totals.lost, in_boxes),
            unaccounted: apportion(totals.unaccounted, &unused),
            in_mobile_boxes: apportion(totals.in_mobile_boxes, &issued_outside),
            absent,
            unused,
            issued_outside,
        }
    }

    fn accounts(&self, index: usize, in_boxes: u64, rest: &[Vec<u64>], totals: &Totals) -> Vec<(Account, u64)> {
        let issued = in_boxes + self.taken_away[index];
        let invalid = rest[0][index] + rest[1][index] + rest[2][index];
        let not_counted = rest[3][index];
        let lines = [
            (Account::OnList, Some(issued + self.absent[index])),
            (Account::Present, self.present.as_ref().map(|present| issued + present[index])),
            (Account::Received, Some(issued + self.unused[index] + self.lost[index] - self.unaccounted[index])),
            (Account::Issued, Some(issued)),
            (Account::IssuedOutside, Some(self.issued_outside[index])),
            (Account::Unused, Some(self.unused[index])),
            (Account::Lost, Some(self.lost[index])),
            (Account::Unaccounted, Some(self.unaccounted[index])),
            (Account::InBoxes, Some(in_boxes)),
            (Account::InMobileBoxes, Some(self.in_mobile_boxes[index])),
            (Account::Invalid, Some(invalid)),
            (Account::Valid, Some(in_boxes - invalid - not_counted)),
            (Account::NotCounted, totals.not_counted.map(|_| not_counted)),
        ];
        lines.into_iter().filter_map(|(account, figure)| Some((account, figure?))).collect()
    }
}
