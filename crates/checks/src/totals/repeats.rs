//! Checks that no file which is added up is a summary, and that the rows of one name are no second count.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::may_be_summary;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::words::choices::role;
use saylau_draft::words::votes::names_place;
use saylau_draft::words::{are_distinct, is_all, repeated};
use saylau_guess::propose::totals::sheets::is_summary;
use saylau_guess::propose::totals::stations::station_in_title;
use saylau_reading::column::{Column, Kind};
use saylau_tally::message::say;

use super::papers::{Figure, Paper, PlaceResult, differ_by_slips};

/// A file that is one place.
pub(super) struct Protocol<'p> {
    name: &'p str,
    pub votes: Vec<u64>,
    pub is_station: bool,
}

impl<'p> Protocol<'p> {
    /// One for each place, if all are files.
    pub(super) fn all(paper: &Paper<'p>) -> Option<Vec<Self>> {
        let files: Option<Vec<_>> = paper.places.iter().map(|place| Self::of(place, paper)).collect();
        files.filter(|all| repeated(all.iter().map(|own| own.name)).is_empty())
    }

    fn of(place: &PlaceResult<'p>, paper: &Paper) -> Option<Self> {
        let file = Some(&place.taken.open.files[place.line().0]).filter(|_| place.station().is_empty())?;
        let name = file.path.file_stem()?.to_str()?;
        let is_station = names_place(name) || (!is_summary(name) && station_in_title(place.taken, place.row).is_some());
        Some(Self { name, votes: paper.votes_in(place), is_station })
    }
}

pub(super) fn check(paper: &Paper, ledger: &mut Ledger) {
    check_summaries(paper, ledger);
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
        ledger.remark(Check::CountedTwice, say!(
            "“{name}” stands again in {line}, and the rows are added up; if that is a correction or a runoff, keep only one count in the file"
        ));
    }
}

fn has_repeated_name(PlaceResult { figures, .. }: &PlaceResult) -> bool {
    !figures.is_sorted_by(|one, next| one.name < next.name) && !are_distinct(figures.iter().map(|figure| figure.name))
}

fn check_summaries(paper: &Paper, ledger: &mut Ledger) {
    let Some(files) = Protocol::all(paper).filter(|files| files.len() > 2) else { return };
    let has_one_summary = files.iter().filter(|own| is_summary(own.name)).count() == 1;
    for own in files.iter().filter(|own| !own.is_station) {
        let rest: Vec<u64> = paper.votes.iter().zip(&own.votes).map(|(all, own)| all - own).collect();
        if differ_by_slips(&own.votes, &rest) || (has_one_summary && is_summary(own.name)) {
            ledger.remark(Check::CountedTotal, may_be_summary(own.name));
        }
    }
}
