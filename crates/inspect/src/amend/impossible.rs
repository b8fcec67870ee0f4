//! Counts that no election under the law can have. They come of a wrong file or a wrong kind, so a person is asked before anything is written.

use std::collections::BTreeSet;

use saylau_ingest::Loaded;
use saylau_tally::count::{Account, ContestCount, Count};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::mapping::Meaning;
use saylau_tally::message::{Message, say};

use super::Election;
use crate::ballots::some;
use crate::draft::options::visible;
use crate::ledger::Ledger;
use crate::plan::Purpose;
use crate::shown::joined;
use crate::told::RowFilter;
use crate::{DraftKind, Role, TallyError};

/// So many stations are named, and so many regions offered.
const NAMED: usize = 5;

impl Election<'_> {
    pub(super) fn refuse_the_impossible(&mut self) -> Result<(), TallyError> {
        // What stands in a folder has been through this, or is what a commission wants.
        if self.request.choices.kind == DraftKind::Custom {
            return Ok(());
        }
        let (file, purpose) = (self.request.paths[0].display().to_string(), self.request.purpose);
        let mut ledger = std::mem::take(&mut self.ledger);
        let loaded = self.loaded()?;
        for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
            in_several_regions(loaded, contest, count, &file, &mut ledger);
            if purpose == Purpose::Result {
                stations_above_voters(contest, count, &file, &mut ledger);
            }
        }
        self.ledger = ledger;
        Ok(())
    }
}

/// How many ballots a count holds at least.
pub(super) fn ballots(count: &Count, contest: &Contest) -> u64 {
    let valid = || count.votes_cast().unwrap_or(u64::MAX).div_ceil(contest.votes_each.max(1));
    let summed = || valid().saturating_add(count.account(Account::Invalid).unwrap_or(0));
    count.account(Account::InBoxes).unwrap_or_else(summed)
}

/// Places that have more ballots than voters, each with both numbers.
pub(super) fn above_voters(places: &[(&str, u64, u64)]) -> Message {
    let named = places.iter().take(NAMED).map(|(place, ballots, voters)| {
        say!("{} has {} {1|ballot|ballots} and {} {2|voter|voters}", format!("“{}”", visible(place)), *ballots, *voters)
    });
    let places =
        joined(named.chain((places.len() > NAMED).then(|| Message::same(format!("… ({})", places.len())))), "; ");
    say!("More people have voted than may vote. Which figure is wrong? {places}")
}

/// Whoever votes is put on the list of the station first, also on the day itself.
fn stations_above_voters(contest: &Contest, count: &ContestCount, file: &str, ledger: &mut Ledger) {
    let figures = count.stations.iter().filter_map(|station| {
        Some((station.station.as_str(), ballots(&station.count, contest), station.count.account(Account::OnList)?))
    });
    let above: Vec<_> = figures.filter(|(_, ballots, voters)| (1..*ballots).contains(voters)).collect();
    if !above.is_empty() {
        let accepted = say!(
            "If the commission lets the figures stand, use `saylau init` in the place of `saylau certify`, and certify the folder that it writes."
        );
        ledger.ask(file, above_voters(&above), [say!("Correct the file."), accepted]);
    }
}

/// No maslikhat, no college of electors and no constituency of the Majilis reaches beyond its region.
fn in_several_regions(loaded: &Loaded, contest: &Contest, count: &ContestCount, file: &str, ledger: &mut Ledger) {
    let columns = loaded.mappings.iter().filter_map(|mapping| mapping.columns.get(&Meaning::Region)?.first());
    // A column that was only taken for the region may hold towns.
    let header = columns
        .filter_map(|column| column.header.as_deref())
        .find(|header| Role::of_header(header) == Some(Role::Region));
    let is_local =
        matches!(contest.kind, ContestKind::Maslikhat { .. } | ContestKind::Senate | ContestKind::MajilisConstituency);
    let Some(header) = header.filter(|_| is_local) else { return };
    let constituencies = count.stations.chunk_by(|one, next| one.constituency == next.constituency);
    let mut regions = constituencies.map(|stations| {
        stations.iter().filter_map(|station| Some(station.region.as_ref()?.as_str())).collect::<BTreeSet<&str>>()
    });
    let Some(regions) = regions.find(|regions| regions.len() > 1) else { return };
    let question = say!(
        "The votes of several regions would be added up: {}. No maslikhat and no constituency spans two regions. Which is meant?",
        some(regions.iter().copied())
    );
    let each =
        regions.iter().take(NAMED).map(|region| say!("{}    count this one", RowFilter::only(header, region).option()));
    let all = say!("{}    yes, each elects its own", crate::shown::option("constituency", header));
    ledger.ask(file, question, each.chain([all]));
}
