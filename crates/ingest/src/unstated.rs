//! Fills in figures that the files lack from what `election.toml` declares about them.
//!
//! Afterwards they are ordinary figures, so the law, the record and its verifiers need no special case.

use std::collections::BTreeSet;

use saylau_sheets::error::Error;
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::message::say;
use saylau_tally::relations;

use crate::assemble::{Assembled, SourceGroup};
use crate::doubts::assumed::message_finding;
use crate::scope::Scope;

/// Enters the number of electors present, from `election.toml`, at each constituency's single station. Fails if there
/// are several stations or the files state another number.
pub(crate) fn fill_in_present(scope: &Scope, assembled: &mut Assembled) -> Result<(), Error> {
    for (contest, unstated) in scope.file.unstated().iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(SourceGroup::Count, contest)) else { continue };
        for (constituency, present, span) in &unstated.present {
            let mut stations = entries.iter_mut().filter(|entry| entry.count.constituency == *constituency);
            let Some(sitting) = stations.next() else { continue };
            // Splitting the number among several stations would publish figures that nobody stated.
            if stations.next().is_some() {
                let message = say!(
                    "the electors present are those of one sitting, and the constituency `{constituency}` has several stations"
                );
                let help = say!("give all its rows the same station, or leave out the number of those present");
                return Err(scope.file.complain(span.clone(), message).help(help));
            }
            let stated = sitting.count.count.accounts.get_or_insert(Account::Present, station_figure(*present)).sum;
            if stated != *present {
                let message = say!("the files say that {stated} {stated|elector was|electors were} present");
                return Err(scope.file.complain(span.clone(), message).help(say!("correct the number that is wrong")));
            }
        }
    }
    Ok(())
}

/// From revision 2, adds the blank and overvoted ballots to the invalid ones at each station where they cannot be among
/// them. Returns a note for each contest in which that raises a stated figure.
pub(crate) fn add_blank_to_invalid(scope: &Scope, assembled: &mut Assembled) -> Vec<Finding> {
    let mut notes = Vec::new();
    let stations = assembled.stations.iter_mut().filter(|_| scope.file.premises().revision > 1);
    for ((group, contest), entries) in stations {
        let (contest, mut raised) = (&scope.settings.election.contests[*contest], 0_u64);
        for count in entries.iter_mut().map(|entry| &mut entry.count.count) {
            let Some(invalid) = relations::invalid_with_parts(count, contest.votes_each) else { continue };
            raised += u64::from(count.account(Account::Invalid).is_some());
            count.accounts.insert(Account::Invalid, station_figure(invalid));
        }
        if raised > 0 && *group == SourceGroup::Count {
            let note = say!(
                "At {raised} {raised|station|stations} the blank and overvoted ballots exceed the stated invalid ones, so they are added to them."
            );
            notes.push(message_finding(&note, Severity::Note).about(&contest.id));
        }
    }
    notes
}

/// The invalid ballots assumed for a station that reports none: its blank plus overvoted ballots. `None` if the station
/// has the figure or `election.toml` asks for no assumption.
pub(crate) fn assumed_invalid(scope: &Scope, contest: usize, count: &Count) -> Option<u64> {
    let asked = scope.file.unstated().get(contest).is_some_and(|unstated| unstated.invalid_is_zero);
    let stated = [Account::Invalid, Account::InBoxes].iter().any(|account| count.accounts.contains_key(account));
    let part = |account| count.account(account).unwrap_or(0);
    (asked && !stated).then(|| part(Account::Blank).saturating_add(part(Account::Overvoted)))
}

/// Enters the assumed invalid ballots at stations that report none. Returns those stations' indices per contest.
pub(crate) fn fill_in_invalid(scope: &Scope, assembled: &mut Assembled, corrections: &[Correction]) -> Vec<Vec<usize>> {
    // If a correction removed the figure, the record says there is none, so the station must stay without it.
    let is_struck = |correction: &&Correction| {
        correction.new.is_none() && matches!(correction.figure, Corrected::Account(Account::Invalid | Account::InBoxes))
    };
    let struck: BTreeSet<_> =
        corrections.iter().filter(is_struck).map(|one| (&one.contest, &one.constituency, &one.station)).collect();
    let mut filled = vec![Vec::new(); scope.settings.contests.len()];
    for (number, contest) in scope.settings.election.contests.iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(SourceGroup::Count, number)) else { continue };
        // Shares need a line that all stations have; if some report only ballots in the boxes, fill that in too.
        let by_boxes = entries
            .iter()
            .map(|entry| &entry.count.count.accounts)
            .any(|accounts| accounts.contains_key(&Account::InBoxes) && !accounts.contains_key(&Account::Invalid));
        for (at, station) in entries.iter_mut().map(|entry| &mut entry.count).enumerate() {
            let Some(invalid) = assumed_invalid(scope, number, &station.count) else { continue };
            if struck.contains(&(&contest.id, &station.constituency, &station.station)) {
                continue;
            }
            let count = &mut station.count;
            count.accounts.insert(Account::Invalid, station_figure(invalid));
            if by_boxes && (contest.votes_each == 1 || count.accounts.contains_key(&Account::Valid)) {
                count.accounts.insert(Account::InBoxes, station_figure(ballots(count, contest.votes_each)));
            }
            filled[number].push(at);
        }
    }
    filled
}

/// A station's number of ballots: those in its boxes, or else the minimum that its other figures imply.
pub fn ballots(count: &Count, votes_each: u64) -> u64 {
    count.account(Account::InBoxes).unwrap_or_else(|| {
        let line = |account| count.account(account).unwrap_or(0);
        let valid = count.account(Account::Valid).filter(|_| votes_each > 1);
        let valid = valid.unwrap_or_else(|| count.votes_cast().unwrap_or(u64::MAX).div_ceil(votes_each));
        valid.saturating_add(line(Account::Invalid)).saturating_add(line(Account::NotCounted))
    })
}

fn station_figure(sum: u64) -> Figure {
    Figure { sum, stations: 1 }
}
