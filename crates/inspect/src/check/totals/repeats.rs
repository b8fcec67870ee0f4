//! Checks that the files, and the rows of one name, that are added up are no second count and no summary.

use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::column::{Column, Kind};
use saylau_tally::message::say;

use super::papers::{Figure, Paper, PlaceResult};
use crate::ask::common::may_be_summary;
use crate::ask::ledger::Ledger;
use crate::check::copies::both_counted;
use crate::check::law::sum;
use crate::propose::totals::sheets::is_summary;
use crate::propose::totals::stations::station_in_title;
use crate::words::choices::role;
use crate::words::votes::names_place;
use crate::words::wording::sanitized;
use crate::words::{is_all, repeated};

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
    check_files(paper, ledger);
    check_rows(paper, ledger);
}

/// Warns of rows of one name and place that differ in nothing but their votes. They may be the counts of several boxes,
/// unless only some names have them or the outcome depends on it.
fn check_rows(paper: &Paper, ledger: &mut Ledger) {
    let (mut earlier, mut later, mut first) = (BTreeSet::new(), BTreeSet::new(), None);
    let mut is_uneven = false;
    let is_joined = |name: &str| paper.law.request.hints.same.iter().any(|(_, meant)| meant == name);
    let is_candidate = |figure: &&Figure| {
        let name = paper.names[figure.name];
        role(name).is_none() && !is_joined(name)
    };
    for place in paper.places.iter().filter(|place| !place.taken.is_wide() && has_repeated_name(place)) {
        let PlaceResult { taken, figures, .. } = place;
        let tells_apart = |column: &&Column| {
            !(taken.reading.roles.votes.contains(&column.at)
                || (column.numbering && is_all(&column.name, "serial"))
                || column.kind == Kind::Share)
        };
        let mut rows = BTreeMap::<Vec<u32>, Vec<&Figure>>::new();
        for figure in figures.iter().filter(is_candidate) {
            let cells = taken.table.columns.iter().filter(tells_apart).map(|column| column.name_code(figure.row));
            rows.entry(cells.collect()).or_default().push(figure);
        }
        is_uneven |= rows.values().map(Vec::len).min() != rows.values().map(Vec::len).max();
        for own in rows.values().filter(|own| own.len() > 1) {
            first.get_or_insert((paper.names[own[0].name], taken.open.line_called(taken.table.lines[own[1].row])));
            let row = |figure: &&Figure| (std::ptr::from_ref(*taken), figure.row);
            earlier.extend(own[..own.len() - 1].iter().map(row));
            later.extend(own[1..].iter().map(row));
        }
    }
    let decides = |rows: &BTreeSet<_>| {
        paper.depends_on(|place, figure| rows.contains(&(std::ptr::from_ref(place.taken), figure.row)))
    };
    if let Some((name, line)) = first.filter(|_| is_uneven || decides(&earlier) || decides(&later)) {
        ledger.remark(sanitized(&say!(
            "“{name}” stands again in {line}, and the rows are added up; if that is a correction or a runoff, keep only one count in the file"
        )));
    }
}

fn has_repeated_name(PlaceResult { figures, .. }: &PlaceResult) -> bool {
    !figures.is_sorted_by(|one, next| one.name < next.name)
        && figures.iter().map(|figure| figure.name).collect::<BTreeSet<_>>().len() < figures.len()
}

fn check_files(paper: &Paper, ledger: &mut Ledger) {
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
