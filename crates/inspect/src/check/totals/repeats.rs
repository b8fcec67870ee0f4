//! Checks that a file which counts as a station is neither the summary of the others nor a second count of one.

use super::papers::{Paper, PlaceResult};
use crate::ask::common::may_be_summary;
use crate::ask::ledger::Ledger;
use crate::check::copies::both_counted;
use crate::check::law::sum;
use crate::propose::totals::sheets::is_summary;
use crate::propose::totals::stations::station_in_title;
use crate::words::repeated;
use crate::words::votes::names_place;

/// Two counts of the same ballots differ by at most one vote in so many.
const VOTES_PER_SLIP: u64 = 40;

/// Among more files, two stations may be that close by chance.
const MAX_COUNTS: usize = 4;

/// A file that is one place.
struct Protocol<'p> {
    name: &'p str,
    votes: Vec<u64>,
    is_station: bool,
}

impl<'p> Protocol<'p> {
    fn of(place: &PlaceResult<'p>, paper: &Paper) -> Option<Self> {
        let file = Some(&place.taken.open.files[place.line().0]).filter(|_| place.station().is_empty())?;
        let name = file.path.file_stem()?.to_str()?;
        let is_station = names_place(name) || (!is_summary(name) && station_in_title(place.taken, place.row).is_some());
        Some(Self { name, votes: paper.votes_in(place), is_station })
    }

    /// Whether its votes differ from `other` ones, and by no more than a slip. Equal ones have their own checks.
    fn is_nearly(&self, other: impl Iterator<Item = u64>) -> bool {
        let slips = sum(self.votes.iter().zip(other).map(|(own, other)| own.abs_diff(other)));
        self.votes.len() > 1 && (1..=sum(self.votes.iter().copied()) / VOTES_PER_SLIP).contains(&slips)
    }
}

pub(super) fn check(paper: &Paper, ledger: &mut Ledger) {
    let files: Option<Vec<_>> = paper.places.iter().map(|place| Protocol::of(place, paper)).collect();
    let Some(files) = files.filter(|all| repeated(all.iter().map(|own| own.name)).is_empty()) else { return };
    let has_one_summary = files.iter().filter(|own| is_summary(own.name)).count() == 1;
    for (at, own) in files.iter().enumerate().filter(|(_, own)| !own.is_station) {
        let rest = paper.votes.iter().zip(&own.votes).map(|(all, own)| all - own);
        if files.len() > 2 && (own.is_nearly(rest) || (has_one_summary && is_summary(own.name))) {
            ledger.remark(may_be_summary(own.name));
        }
        let others = files
            .iter()
            .enumerate()
            .take_while(|_| files.len() <= MAX_COUNTS)
            .filter(|(other, file)| *other < at || file.is_station);
        for (_, other) in others.filter(|(_, other)| own.is_nearly(other.votes.iter().copied())) {
            let [first, again] = [other, own].map(|file| format!("“{}”", file.name));
            ledger.remark(both_counted(&first, &again));
        }
    }
}
