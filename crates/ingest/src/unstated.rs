//! Puts into the stations what `election.toml` says of figures that the files do not state.
//!
//! From here on these are figures like all others, so the law, the record and whoever checks it need to know nothing of them.

use std::collections::BTreeSet;

use saylau_sheets::error::Error;
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::message::say;

use crate::assemble::{Assembled, Group};
use crate::scope::Scope;

/// Gives the station of each sitting the electors who were present.
pub(crate) fn present(scope: &Scope, assembled: &mut Assembled) -> Result<(), Error> {
    for (contest, unstated) in scope.file.unstated().iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(Group::Count, contest)) else { continue };
        for (constituency, present, span) in &unstated.present {
            let mut stations = entries.iter_mut().filter(|entry| entry.count.constituency == *constituency);
            let Some(sitting) = stations.next() else { continue };
            // To share the number out among several stations would publish figures that nobody stated.
            if stations.next().is_some() {
                let message = say!(
                    "the electors present are those of one sitting, and the constituency `{constituency}` has several stations"
                );
                let help = say!("give all its rows the same station, or leave out the number of those present");
                return Err(scope.file.complain(span.clone(), message).help(help));
            }
            let stated = sitting.count.count.accounts.get_or_insert(Account::Present, of_station(*present)).sum;
            if stated != *present {
                let message = say!("the files say that {stated} {stated|elector was|electors were} present");
                return Err(scope.file.complain(span.clone(), message).help(say!("correct the number that is wrong")));
            }
        }
    }
    Ok(())
}

/// The invalid ballots that a station is counted with for want of a figure: none, beyond the blank and overvoted ones that it states.
pub(crate) fn invalid_taken(scope: &Scope, contest: usize, count: &Count) -> Option<u64> {
    let asked = scope.file.unstated().get(contest).is_some_and(|unstated| unstated.invalid_is_zero);
    let stated = [Account::Invalid, Account::InBoxes].iter().any(|account| count.accounts.contains_key(account));
    let part = |account| count.account(account).unwrap_or(0);
    (asked && !stated).then(|| part(Account::Blank).saturating_add(part(Account::Overvoted)))
}

/// Gives the stations their invalid ballots. Returns for each contest the places of those stations among all of its own.
pub(crate) fn invalid(scope: &Scope, assembled: &mut Assembled, corrections: &[Correction]) -> Vec<Vec<usize>> {
    // Where a commission has struck the figure out, the record says that there is none, and the station must agree with that.
    let is_struck = |correction: &&Correction| {
        correction.new.is_none() && matches!(correction.figure, Corrected::Account(Account::Invalid | Account::InBoxes))
    };
    let struck: BTreeSet<_> =
        corrections.iter().filter(is_struck).map(|one| (&one.contest, &one.constituency, &one.station)).collect();
    let mut filled = vec![Vec::new(); scope.settings.contests.len()];
    for (number, contest) in scope.settings.election.contests.iter().enumerate() {
        let Some(entries) = assembled.stations.get_mut(&(Group::Count, number)) else { continue };
        // Shares are taken of a line that all stations have; where some have only the boxes, that is the line.
        let by_boxes = entries
            .iter()
            .map(|entry| &entry.count.count.accounts)
            .any(|accounts| accounts.contains_key(&Account::InBoxes) && !accounts.contains_key(&Account::Invalid));
        for (at, station) in entries.iter_mut().map(|entry| &mut entry.count).enumerate() {
            let Some(invalid) = invalid_taken(scope, number, &station.count) else { continue };
            if struck.contains(&(&contest.id, &station.constituency, &station.station)) {
                continue;
            }
            let count = &mut station.count;
            count.accounts.insert(Account::Invalid, of_station(invalid));
            if by_boxes && (contest.votes_each == 1 || count.accounts.contains_key(&Account::Valid)) {
                count.accounts.insert(Account::InBoxes, of_station(ballots(count, contest.votes_each)));
            }
            filled[number].push(at);
        }
    }
    filled
}

/// The ballots of a station: those in its boxes, or else the fewest that its other figures allow.
pub(crate) fn ballots(count: &Count, votes_each: u64) -> u64 {
    count.account(Account::InBoxes).unwrap_or_else(|| {
        let line = |account| count.account(account).unwrap_or(0);
        let valid = count.account(Account::Valid).filter(|_| votes_each > 1);
        let valid = valid.unwrap_or_else(|| count.votes_cast().unwrap_or(u64::MAX).div_ceil(votes_each));
        valid.saturating_add(line(Account::Invalid)).saturating_add(line(Account::NotCounted))
    })
}

fn of_station(sum: u64) -> Figure {
    Figure { sum, stations: 1 }
}
