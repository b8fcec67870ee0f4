//! Detects rows that are not real stations: subtotals of other rows, and one protocol entered under two names.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use rayon::prelude::*;
use rustc_hash::{FxBuildHasher, FxHashMap};
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;

use super::FindingExt;
use super::controls::last_component;
use super::numbering::Numbering;
use crate::count::assemble::{Assembled, SourceGroup, StationEntry};
use crate::count::inputs::Inputs;
use crate::count::scope::Scope;

/// The minimum number of rows with votes in a subtotal. A row that equals a single other row is a possible duplicate
/// instead.
const MIN_SUBTOTAL_ROWS: u64 = 2;

/// The information threshold per bit of the station count, in half-bits. Among `n` stations, two can match by chance in
/// up to `2 * log2(n)` bits, which is `4 * log2(n)` half-bits.
const HALF_BITS_PER_STATION_BIT: u32 = 4;

/// The minimum information threshold, in half-bits. Figures this small can match by chance even among few stations.
const MIN_HALF_BITS: u32 = 16;

/// Reports subtotal rows and duplicated protocols among the counted stations of every contest.
pub(crate) fn check(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Vec<Finding> {
    let counted: Vec<_> = assembled.stations.iter().filter(|((group, _), _)| *group == SourceGroup::Count).collect();
    let by_contest =
        counted.into_par_iter().map(|((_, contest), entries)| check_contest(scope, inputs, *contest, entries));
    by_contest.collect::<Vec<_>>().concat()
}

fn check_contest(scope: &Scope, inputs: &Inputs, contest: usize, entries: &[StationEntry]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut rows: Vec<&StationEntry> = entries.iter().filter(|entry| entry.origin().is_some()).collect();
    rows.sort_by_key(|entry| entry.origin());
    let with_location = |finding: Finding, entry: &StationEntry| {
        Finding { place: entry.place(inputs), ..finding }
            .about(scope.contest_id(contest))
            .for_station(&entry.count.station)
    };
    let sums = find_subtotals(&rows);
    let short_name = |row: usize| last_component(rows[row].count.station.as_str());
    let numbering = LazyCell::new(|| Numbering::infer((0..rows.len()).map(short_name)));
    for (row, others) in &sums {
        // A row named like a numbered station is counted regardless of its figures, so only warn.
        let is_numbered = rows[*row].flags(scope, inputs).trusts_numbered_stations && numbering.has(short_name(*row));
        let severity = if scope.file.extra().flags.asks_about_reading {
            Severity::Note
        } else if is_numbered {
            Severity::Warning
        } else {
            Severity::Blocking
        };
        let finding = Finding::new(Code::StationSumOfOthers, severity);
        findings.push(with_location(finding.with("stations", *others), rows[*row]));
    }
    for (row, first) in find_duplicates(&rows, scope.file.extra().flags.compares_neighbours) {
        // A lone station equals its own subtotal, which is not a duplicate.
        if !sums.contains_key(&row) && !sums.contains_key(&first) {
            let finding =
                Finding::new(Code::ProtocolsAlike, Severity::Warning).with_text("other", &rows[first].count.station);
            findings.push(with_location(finding, rows[row]));
        }
    }
    findings
}

/// A row and the sum of its votes.
type RowWithTotal<'e> = (&'e StationEntry, u128);

/// A set of rows with their total votes. Individual figures are compared only if the total matches, which is rare.
#[derive(Default)]
struct RowSum<'e> {
    entries: Vec<&'e StationEntry>,
    /// The number of rows with votes. An empty station changes no sum, and a subtotal needs at least two rows.
    rows: u64,
    size: u128,
}

impl<'e> RowSum<'e> {
    fn add(&mut self, (entry, size): RowWithTotal<'e>) {
        self.size += size;
        self.rows += u64::from(size > 0);
        self.entries.push(entry);
    }

    /// Returns `true` if a row is the subtotal of this set, or of the other rows in the set if `is_member` is set. All
    /// votes must add up. Accounts reported by every row must add up too, unless the votes alone rule out a
    /// coincidence, because a total row may take its accounts from another source.
    fn has_subtotal(&self, (entry, size): RowWithTotal, is_member: bool, stations: usize) -> bool {
        let count = &entry.count.count;
        let factor = if is_member { 2 } else { 1 };
        let rows = self.rows.saturating_sub(u64::from(is_member));
        let same_account = |account: &Account, figure: u64| {
            let others = self.entries.iter().filter(|other| !std::ptr::eq(**other, entry));
            let (reported, sum) = others
                .filter_map(|other| other.count.count.accounts.get(account))
                .fold((0, 0), |(rows, sum), figure| (rows + 1, sum + u128::from(figure.sum)));
            reported < rows || sum == u128::from(figure)
        };
        let papers = || self.entries.iter().map(|other| &other.count.count.votes);
        let sum = |option: usize| {
            papers().filter_map(|votes| votes.get(option)).map(|votes| u128::from(*votes)).sum::<u128>()
        };
        rows >= MIN_SUBTOTAL_ROWS
            && self.size == size * factor
            && papers().map(Vec::len).max() == Some(count.votes.len())
            && count.votes.iter().enumerate().all(|(option, votes)| sum(option) == u128::from(*votes) * factor)
            && (is_distinctive(count, stations)
                || count.accounts.iter().all(|(account, figure)| same_account(account, figure.sum)))
    }
}

/// Finds subtotal rows and maps each one's index to the number of rows it sums. A subtotal may cover a region or
/// constituency, the block since the previous subtotal (above or below), or all rows.
fn find_subtotals(rows: &[&StationEntry]) -> BTreeMap<usize, u64> {
    let mut found = BTreeMap::new();
    let totals: Vec<RowWithTotal> = rows
        .iter()
        .map(|entry| (*entry, entry.count.count.votes.iter().map(|votes| u128::from(*votes)).sum()))
        .collect();
    let places: [fn(&StationEntry) -> Option<&Id>; 2] =
        [|entry| entry.count.region.as_ref(), |entry| Some(&entry.count.constituency)];
    for place in places.into_iter().filter(|place| rows.iter().any(|entry| place(entry) != place(rows[0]))) {
        let mut groups: BTreeMap<&Id, Vec<usize>> = BTreeMap::new();
        for (row, entry) in rows.iter().enumerate() {
            if let Some(place) = place(entry) {
                groups.entry(place).or_default().push(row);
            }
        }
        // A single group is covered by the scan of all rows below.
        if groups.len() > 1 {
            for group in groups.values() {
                let mut group_sum = RowSum::default();
                for row in group {
                    group_sum.add(totals[*row]);
                }
                let sum = group.iter().find(|row| group_sum.has_subtotal(totals[**row], true, rows.len()));
                found.extend(sum.map(|row| (*row, group_sum.rows.saturating_sub(1))));
            }
        }
    }
    let forward: Vec<usize> = (0..rows.len()).collect();
    let backward: Vec<usize> = (0..rows.len()).rev().collect();
    for order in [forward, backward] {
        // Until the first subtotal is found, all rows form one block.
        let (mut block, mut all) = (None::<RowSum>, RowSum::default());
        for row in order {
            let entry = totals[row];
            let summed =
                block.iter().chain([&all]).find(|sum| sum.has_subtotal(entry, false, rows.len())).map(|sum| sum.rows);
            if let Some(others) = summed {
                found.entry(row).or_insert(others);
            }
            if found.contains_key(&row) {
                block = Some(RowSum::default());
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

/// Finds rows whose figures equal those of an earlier row and are too distinctive to be a coincidence. Returns (row,
/// earlier row) pairs. With `checks_neighbours`, a row that repeats the previous one needs only the minimum of
/// information, whatever the number of stations.
fn find_duplicates(rows: &[&StationEntry], checks_neighbours: bool) -> Vec<(usize, usize)> {
    let accounts = |row: usize| {
        let accounts = rows[row].count.count.accounts.iter();
        accounts.map(|(account, figure)| (*account, figure.sum)).collect::<Vec<_>>()
    };
    // Few rows have the same votes as another, and only those need their accounts compared.
    let mut same_votes: FxHashMap<&[u64], usize> = FxHashMap::with_capacity_and_hasher(rows.len(), FxBuildHasher);
    let mut firsts: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    let mut found = Vec::new();
    for (row, entry) in rows.iter().enumerate() {
        let first = *same_votes.entry(&entry.count.count.votes).or_insert(row);
        if first == row {
            continue;
        }
        let count = &entry.count.count;
        let repeats_previous = || rows[row - 1].count.count.votes == count.votes && accounts(row - 1) == accounts(row);
        let firsts = firsts.entry(first).or_insert_with(|| vec![first]);
        match firsts.iter().find(|first| accounts(**first) == accounts(row)) {
            Some(first) if is_distinctive(count, rows.len()) => found.push((row, *first)),
            Some(_) if checks_neighbours && repeats_previous() && is_distinctive(count, 2) => {
                found.push((row, row - 1));
            }
            Some(_) => {}
            None => firsts.push(row),
        }
    }
    found
}

/// Returns `true` if a count's figures are unlikely to occur twice by chance among `stations` stations.
///
/// Stations vary widely in size, so the largest figure contributes all of its bits. Any other figure varies by at least
/// its square root and contributes half of its bits. Among `n` stations, two can match by chance in up to `2 * log2(n)`
/// bits. Both sides of the comparison are doubled to avoid fractions.
fn is_distinctive(count: &Count, stations: usize) -> bool {
    let others = [Account::OnList, Account::Invalid].into_iter().filter_map(|account| count.account(account));
    let bits = count.votes.iter().copied().chain(others).filter(|figure| *figure > 0).map(u64::ilog2);
    let half_bits = bits.clone().sum::<u32>() + bits.max().unwrap_or(0);
    half_bits > (HALF_BITS_PER_STATION_BIT * stations.max(1).ilog2()).max(MIN_HALF_BITS)
}
