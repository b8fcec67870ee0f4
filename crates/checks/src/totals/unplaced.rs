//! Checks that each sheet which is added to others is a further place. Any sheet with the same choices passes for one.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_draft::ask::common::{add_up, as_counted, leave_out};
use saylau_draft::ask::{Answer, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::figures::station_number;
use saylau_draft::words::votes::{is_unnamed, names_box};
use saylau_draft::words::{has, has_any, has_digit, is_any};
use saylau_guess::propose::totals::stations::titles_above;
use saylau_reading::words::{Word, year_of};
use saylau_tally::message::say;

use super::labels::doubt_station;
use super::papers::Paper;

/// So many first words of a title say what the figures are. A longer one about an election may cite its law.
const TITLE_WORDS: usize = 4;

struct Sheet<'s> {
    name: &'s str,
    titles: Vec<String>,
    lists_places: bool,
}

impl Sheet<'_> {
    fn is_numbered(&self) -> bool {
        (has_digit(self.name) && !is_unnamed(self.name))
            || self.titles.iter().any(|title| station_number(title).is_some())
    }

    /// Whether it has no name, no title and no stations.
    fn is_bare(&self) -> bool {
        is_unnamed(self.name) && self.titles.is_empty() && !self.lists_places
    }

    /// Whether a `title` of its own calls its figures a model, a part of others, preliminary, or those of an election
    /// before this `year`. A place with a name may well be the last to report.
    fn is_disowned_by(&self, title: &str, year: Option<i16>) -> bool {
        let opening = title.split(' ').take(TITLE_WORDS).collect::<Vec<_>>().join(" ");
        let is_earlier = || {
            let own = year_of(title).filter(|_| opening == title && has(title, "election"));
            own.and_then(|own| own.parse::<i16>().ok()).zip(year).is_some_and(|(own, year)| own < year)
        };
        (!has_digit(title) && has_any(&opening, &["example", "practice", "of-which"]))
            || (is_unnamed(self.name) && (Word::Early.is_in(&opening) || is_earlier()))
    }
}

/// A sheet that says it is something else is a question if the outcome depends on it. So is a bare one beside lists of
/// stations. Any other that may be their sum, or is bare, gets a warning.
pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let (first, mut all) = (&paper.places[0].taken.open.files[0], BTreeMap::new());
    for place in paper.places.iter().filter(|place| place.votes() > 0) {
        let file = &place.taken.open.files[0];
        let Some(name) = file.worksheet().filter(|_| file.path == first.path && file.cut.is_none()) else { return };
        let sheet = || Sheet { name, titles: titles_above(place.taken, 0), lists_places: !place.station().is_empty() };
        all.entry(name).or_insert_with(sheet);
    }
    if all.len() < 2 {
        return;
    }
    let (all, year): (Vec<Sheet>, _) = (all.into_values().collect(), request.day.map(Date::year));
    let (has_numbers, has_lists) = (all.iter().any(|own| has_digit(own.name)), all.iter().any(|own| own.lists_places));
    let is_told = request.choices.has_sheet_for_each_station();
    let is_disowned =
        |sheet: &Sheet| !sheet.is_numbered() && sheet.titles.iter().any(|title| sheet.is_disowned_by(title, year));
    let are_all_disowned = all.iter().all(is_disowned);
    for sheet @ &Sheet { name, .. } in &all {
        // Among names, `Test` may be that of a village.
        let is_model = has_numbers && (is_any(name, &["example", "test"]));
        let is_other = (is_disowned(sheet) && !are_all_disowned) || (sheet.is_bare() && has_lists && !is_told);
        let may_be_sum = has_lists && !(sheet.lists_places || sheet.is_numbered() || names_box(name));
        if is_model || is_other || (!is_told && (may_be_sum || sheet.is_bare())) {
            let decides = (is_model || (is_other && !is_told))
                && paper.depends_on(|place, _| place.taken.open.files[0].sheet() == Some(name));
            let counts = if is_model { as_counted() } else { Answer::new(add_up().arguments, say!("count all rows")) };
            doubt_station(paper, name, leave_out("sheet", name).arguments.pop(), decides.then_some(counts), ledger);
        }
    }
}
