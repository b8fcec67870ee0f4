//! Fills in figures missing from the input files, using the declarations in `election.toml`.
//!
//! The filled-in values are ordinary figures, so the law, the record and its verifiers need no special case.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::relations;

use super::assemble::{Assembled, SourceGroup};
use super::findings::assumptions::message_finding;
use super::scope::Scope;

/// Sets the number of electors present at each constituency's only station, from `election.toml`. Returns an error if
/// there are several stations or the files report a different number.
pub(crate) fn fill_in_present(scope: &Scope, assembled: &mut Assembled) -> Result<(), Error> {
    for (contest, unstated) in scope.file.extra().unstated.iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(SourceGroup::Count, contest)) else { continue };
        for (constituency, present, span) in &unstated.present {
            let mut stations = entries.iter_mut().filter(|entry| entry.count.constituency == *constituency);
            let Some(sitting) = stations.next() else { continue };
            // Splitting the number among several stations would publish figures that were never reported.
            if stations.next().is_some() {
                let message = msg!("present-several-stations", constituency);
                return Err(scope.file.error_at(span.clone(), message).help(msg!("hint-single-station")));
            }
            let stated = sitting.count.count.accounts.get_or_insert(Account::Present, station_figure(*present)).sum;
            if stated != *present {
                let message = msg!("files-state-present", stated);
                return Err(scope.file.error_at(span.clone(), message).help(msg!("hint-correct-number")));
            }
        }
    }
    Ok(())
}

/// Adds the blank and overvoted ballots to the invalid ballots at each station where they cannot already be included.
/// Applies from revision 2. Returns a note for each contest in which this increases a reported figure.
pub(crate) fn add_blank_to_invalid(scope: &Scope, assembled: &mut Assembled) -> Vec<Finding> {
    let mut notes = Vec::new();
    if !scope.file.extra().flags.adds_blank_to_invalid {
        return Vec::new();
    }
    let stations = assembled.stations.iter_mut();
    for ((group, contest), entries) in stations {
        let (contest, mut raised) = (&scope.settings.election.contests[*contest], 0_u64);
        for count in entries.iter_mut().map(|entry| &mut entry.count.count) {
            let Some(invalid) = relations::invalid_with_parts(count, contest.votes_each) else { continue };
            raised += u64::from(count.account(Account::Invalid).is_some());
            count.accounts.insert(Account::Invalid, station_figure(invalid));
        }
        if raised > 0 && *group == SourceGroup::Count {
            let note = msg!("invalid-ballots-raised", raised);
            notes.push(message_finding(&note, Severity::Note).about(&contest.id));
        }
    }
    notes
}

/// Returns the invalid ballots assumed for a station that does not report them, which is the sum of its blank and
/// overvoted ballots. Returns `None` if the station has the figure or `election.toml` does not enable the assumption.
pub(crate) fn assumed_invalid(scope: &Scope, contest: usize, count: &Count) -> Option<u64> {
    let is_enabled = scope.file.extra().unstated.get(contest).is_some_and(|unstated| unstated.invalid_is_zero);
    let stated = [Account::Invalid, Account::InBoxes].iter().any(|account| count.accounts.contains_key(account));
    let part = |account| count.account(account).unwrap_or(0);
    (is_enabled && !stated).then(|| part(Account::Blank).saturating_add(part(Account::Overvoted)))
}

/// Sets the assumed invalid ballots at stations that do not report them. Returns the indices of those stations per
/// contest.
pub(crate) fn fill_in_invalid(scope: &Scope, assembled: &mut Assembled, corrections: &[Correction]) -> Vec<Vec<usize>> {
    // If a correction removed the figure, the record shows it as missing, so it must not be filled in.
    let is_removal = |correction: &&Correction| {
        correction.new.is_none() && matches!(correction.figure, Corrected::Account(Account::Invalid | Account::InBoxes))
    };
    let removed: BTreeSet<_> = corrections
        .iter()
        .filter(is_removal)
        .map(|correction| (&correction.contest, &correction.constituency, &correction.station))
        .collect();
    let mut filled = vec![Vec::new(); scope.settings.contests.len()];
    for (contest_index, contest) in scope.settings.election.contests.iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(SourceGroup::Count, contest_index)) else { continue };
        // Vote shares need an account that every station has. If some stations report only `in_boxes`, fill that in
        // too.
        let needs_in_boxes = entries
            .iter()
            .map(|entry| &entry.count.count.accounts)
            .any(|accounts| accounts.contains_key(&Account::InBoxes) && !accounts.contains_key(&Account::Invalid));
        for (index, station) in entries.iter_mut().map(|entry| &mut entry.count).enumerate() {
            let Some(invalid) = assumed_invalid(scope, contest_index, &station.count) else { continue };
            if removed.contains(&(&contest.id, &station.constituency, &station.station)) {
                continue;
            }
            let count = &mut station.count;
            count.accounts.insert(Account::Invalid, station_figure(invalid));
            if needs_in_boxes && (contest.votes_each == 1 || count.accounts.contains_key(&Account::Valid)) {
                count.accounts.insert(Account::InBoxes, station_figure(ballots_cast(count, contest.votes_each)));
            }
            filled[contest_index].push(index);
        }
    }
    filled
}

/// Returns a station's number of ballots: the number in its ballot boxes if reported, and otherwise the minimum implied
/// by its other figures.
pub fn ballots_cast(count: &Count, votes_each: u64) -> u64 {
    count.account(Account::InBoxes).unwrap_or_else(|| {
        let line = |account| count.account(account).unwrap_or(0);
        let valid = if votes_each > 1 { count.account(Account::Valid) } else { None };
        let valid = valid.unwrap_or_else(|| count.votes_cast().unwrap_or(u64::MAX).div_ceil(votes_each));
        valid.saturating_add(line(Account::Invalid)).saturating_add(line(Account::NotCounted))
    })
}

/// Returns a figure that one station reported.
pub(crate) fn station_figure(sum: u64) -> Figure {
    Figure { sum, stations: 1 }
}
