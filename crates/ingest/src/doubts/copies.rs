//! Stations that are none: rows whose figures are the sum of other rows, and one protocol under two names.

use std::collections::BTreeMap;

use rayon::prelude::*;
use rustc_hash::{FxBuildHasher, FxHashMap};
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::assemble::{Assembled, Entry, Group, place};
use crate::inputs::Inputs;
use crate::scope::Scope;

/// The doubts about the counted protocols of every contest.
pub(crate) fn look(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Vec<Finding> {
    let counted: Vec<_> = assembled.stations.iter().filter(|((group, _), _)| *group == Group::Count).collect();
    let of_contests =
        counted.into_par_iter().map(|((_, contest), entries)| of_contest(scope, inputs, *contest, entries));
    of_contests.collect::<Vec<_>>().concat()
}

fn of_contest(scope: &Scope, inputs: &Inputs, contest: usize, entries: &[Entry]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut rows: Vec<&Entry> = entries.iter().filter(|entry| entry.origin.is_some()).collect();
    rows.sort_by_key(|entry| entry.origin);
    let about = |finding: Finding, entry: &Entry| {
        let mut finding = finding.about(scope.contest_id(contest)).station(&entry.count.station);
        finding.place = entry.origin.map(|origin| place(inputs, origin));
        finding
    };
    let sums = sums_of_others(&rows);
    for (row, others) in &sums {
        let finding = Finding::new(Code::StationSumOfOthers, Severity::Blocking)
            .with("station", Value::Text(rows[*row].count.station.to_string()));
        findings.push(about(finding.with("stations", *others), rows[*row]));
    }
    for (row, first) in same_protocols(&rows) {
        // A list of one station under its total is the total, and no copy.
        if !sums.contains_key(&row) && !sums.contains_key(&first) {
            let finding = Finding::new(Code::ProtocolsAlike, Severity::Warning)
                .with("station", Value::Text(rows[row].count.station.to_string()))
                .with("other", Value::Text(rows[first].count.station.to_string()));
            findings.push(about(finding, rows[row]));
        }
    }
    findings
}

/// A row with the sum of its votes.
type Weighed<'e> = (&'e Entry, u128);

/// Some rows with the sum of all their votes. Their single figures are looked at only where that fits, which is hardly ever.
#[derive(Default)]
struct Sum<'e> {
    of: Vec<&'e Entry>,
    /// How many of them have votes: a station where nobody voted changes no sum, and two stations make one.
    rows: u64,
    size: u128,
}

impl<'e> Sum<'e> {
    fn add(&mut self, (entry, size): Weighed<'e>) {
        self.size += size;
        self.rows += u64::from(size > 0);
        self.of.push(entry);
    }

    /// Whether a row is the sum of these, of the others where it is `among` them: all votes, and every account that it and all of them report; the
    /// votes alone where they can hardly be so by chance, for a total may come from elsewhere.
    fn is(&self, (entry, size): Weighed, among: bool, stations: usize) -> bool {
        let count = &entry.count.count;
        let times = if among { 2 } else { 1 };
        let rows = self.rows.saturating_sub(u64::from(among));
        let same_account = |account: &Account, figure: u64| {
            let others = self.of.iter().filter(|other| !std::ptr::eq(**other, entry));
            let (reported, sum) = others
                .filter_map(|other| other.count.count.accounts.get(account))
                .fold((0, 0), |(rows, sum), figure| (rows + 1, sum + u128::from(figure.sum)));
            reported < rows || sum == u128::from(figure)
        };
        let papers = || self.of.iter().map(|other| &other.count.count.votes);
        let sum = |option: usize| {
            papers().filter_map(|votes| votes.get(option)).map(|votes| u128::from(*votes)).sum::<u128>()
        };
        rows >= 2
            && self.size == size * times
            && papers().map(Vec::len).max() == Some(count.votes.len())
            && count.votes.iter().enumerate().all(|(option, votes)| sum(option) == u128::from(*votes) * times)
            && (is_telling(count, stations)
                || count.accounts.iter().all(|(account, figure)| same_account(account, figure.sum)))
    }
}

/// The rows that are the sum of others, each with their number: of the other rows of a region or constituency; of those between it and the
/// last such row, as totals stand below their rows or above them; or of all.
fn sums_of_others(rows: &[&Entry]) -> BTreeMap<usize, u64> {
    let mut found = BTreeMap::new();
    let weighed: Vec<Weighed> = rows
        .iter()
        .map(|entry| (*entry, entry.count.count.votes.iter().map(|votes| u128::from(*votes)).sum()))
        .collect();
    let places: [fn(&Entry) -> Option<&Id>; 2] =
        [|entry| entry.count.region.as_ref(), |entry| Some(&entry.count.constituency)];
    for place in places.into_iter().filter(|place| rows.iter().any(|entry| place(entry) != place(rows[0]))) {
        let mut groups: BTreeMap<&Id, Vec<usize>> = BTreeMap::new();
        for (row, entry) in rows.iter().enumerate() {
            if let Some(place) = place(entry) {
                groups.entry(place).or_default().push(row);
            }
        }
        // Of a single group the last step looks at every row.
        for group in groups.values().filter(|_| groups.len() > 1) {
            let mut whole = Sum::default();
            for row in group {
                whole.add(weighed[*row]);
            }
            let sum = group.iter().find(|row| whole.is(weighed[**row], true, rows.len()));
            found.extend(sum.map(|row| (*row, whole.rows.saturating_sub(1))));
        }
    }
    let below: Vec<usize> = (0..rows.len()).collect();
    let above: Vec<usize> = (0..rows.len()).rev().collect();
    for order in [below, above] {
        // Up to the first sum, all rows are one block.
        let (mut block, mut all) = (None::<Sum>, Sum::default());
        for row in order {
            let entry = weighed[row];
            let summed = block.iter().chain([&all]).find(|sum| sum.is(entry, false, rows.len())).map(|sum| sum.rows);
            if let Some(others) = summed {
                found.entry(row).or_insert(others);
            }
            if found.contains_key(&row) {
                block = Some(Sum::default());
            } else {
                if let Some(block) = &mut block {
                    block.add(entry);
                }
                all.add(entry);
            }
        }
    }
    found
}

/// Rows with the same figures throughout, where that can hardly be chance; each with the first of them.
fn same_protocols(rows: &[&Entry]) -> Vec<(usize, usize)> {
    let accounts = |row: usize| {
        let accounts = rows[row].count.count.accounts.iter();
        accounts.map(|(account, figure)| (*account, figure.sum)).collect::<Vec<_>>()
    };
    // Few rows have their votes in common with another, and only those need a closer look.
    let mut same_votes: FxHashMap<&[u64], usize> = FxHashMap::with_capacity_and_hasher(rows.len(), FxBuildHasher);
    let mut firsts: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    let mut found = Vec::new();
    for (row, entry) in rows.iter().enumerate() {
        let first = *same_votes.entry(&entry.count.count.votes).or_insert(row);
        if first == row {
            continue;
        }
        let firsts = firsts.entry(first).or_insert_with(|| vec![first]);
        match firsts.iter().find(|first| accounts(**first) == accounts(row)) {
            Some(first) if is_telling(&entry.count.count, rows.len()) => found.push((row, *first)),
            Some(_) => {}
            None => firsts.push(row),
        }
    }
    found
}

/// Whether two of so many stations would hardly have these figures both.
///
/// Stations differ in size by far, so the largest figure tells all of its binary digits; any other varies by its square root at least and
/// tells half of them. Among `n` stations chance makes pairs that agree in twice the digits of `n`. Both are doubled here.
fn is_telling(count: &Count, stations: usize) -> bool {
    let others = [Account::OnList, Account::Invalid].into_iter().filter_map(|account| count.account(account));
    let digits = count.votes.iter().copied().chain(others).filter(|figure| *figure > 0).map(u64::ilog2);
    let told = digits.clone().sum::<u32>() + digits.max().unwrap_or(0);
    told > (4 * stations.max(1).ilog2()).max(16)
}
