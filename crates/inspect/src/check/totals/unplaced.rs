//! Checks that each sheet which is added to others is a further place. Any sheet with the same choices passes for one.

use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::words::{Word, year_of};

use super::labels::doubt_station;
use super::papers::{Paper, PlaceResult};
use crate::ask::common::{added_up, as_counted, leave_out};
use crate::ask::ledger::Ledger;
use crate::propose::totals::stations::{station_in_title, titles_above};
use crate::request::Request;
use crate::state::MAX_CATEGORIES;
use crate::words::figures::{digit_runs, station_number};
use crate::words::votes::{is_unnamed, names_box, names_place};
use crate::words::wording::quoted_names;
use crate::words::{has, has_digit, is_all};

struct Sheet<'s> {
    name: &'s str,
    titles: Vec<String>,
    lists_places: bool,
    /// Whether its name or a title says which place it is.
    is_placed: bool,
    /// Whether it is a station with its number, which counts whatever its title says of the figures.
    is_numbered: bool,
}

impl<'s> Sheet<'s> {
    fn new(name: &'s str, places: &[&PlaceResult]) -> Self {
        let titles = titles_above(places[0].taken, 0);
        let is_place = |title: &String| names_place(title) && !has(title, "election");
        let lists_places = places.iter().any(|place| !place.station().is_empty());
        let is_numbered = (has_digit(name) && !is_unnamed(name)) || station_in_title(places[0].taken, 0).is_some();
        let is_placed = is_numbered || names_place(name) || names_box(name) || titles.iter().any(is_place);
        Self { name, titles, lists_places, is_placed, is_numbered }
    }

    /// Whether a title calls its figures preliminary, or a part of others.
    fn repeats(&self) -> bool {
        let first_words = |title: &str| title.split(' ').take(3).collect::<Vec<_>>().join(" ");
        self.titles.iter().any(|title| Word::Early.is_in(title) || has(&first_words(title), "of-which"))
    }

    fn years(&self) -> BTreeSet<String> {
        let titles = self.titles.iter().filter(|title| station_number(title).is_none());
        titles.flat_map(|title| digit_runs(title)).filter_map(year_of).collect()
    }
}

/// A sheet that says it is something else is a question if the outcome depends on it. So is a nameless one beside those
/// with stations. Otherwise a sheet that nothing shows to be a place gets a warning.
pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let (first, mut places) = (&paper.places[0].taken.open.files[0], BTreeMap::<_, Vec<_>>::new());
    for place in paper.places.iter().filter(|place| place.votes() > 0) {
        let file = &place.taken.open.files[0];
        let Some(sheet) = file.worksheet().filter(|_| file.path == first.path && file.cut.is_none()) else { return };
        places.entry(sheet).or_default().push(place);
    }
    if places.len() < 2 {
        return;
    }
    let all: Vec<Sheet> = places.iter().map(|(name, places)| Sheet::new(name, places)).collect();
    let (is_told, year) = (request.choices.has_sheet_for_each_station(), request.day.map(|day| day.year().to_string()));
    let has_year = |sheet: &Sheet| year.as_ref().is_some_and(|year| sheet.years().contains(year));
    // Among names, `Test` may be that of a village.
    let (has_numbers, has_lists) = (all.iter().any(|own| has_digit(own.name)), all.iter().any(|own| own.lists_places));
    let (is_dated, are_all_early) = (all.iter().any(has_year), all.iter().all(Sheet::repeats));
    let is_other = |sheet: &Sheet| {
        (has_numbers && (is_all(sheet.name, "example") || is_all(sheet.name, "test")))
            || (sheet.repeats() && !(are_all_early || sheet.is_numbered || sheet.lists_places))
            || (is_dated && !has_year(sheet) && !sheet.years().is_empty())
    };
    let is_bare = |sheet: &Sheet| !(is_told || sheet.lists_places || sheet.is_placed);
    if all.iter().all(|sheet| is_bare(sheet) && is_unnamed(sheet.name) && !is_other(sheet)) {
        return ledger.remark(added_up(&quoted_names(places.into_keys())));
    }
    let has_places = has_lists || all.iter().any(|sheet| sheet.is_placed);
    let is_nameless = |sheet: &Sheet| is_bare(sheet) && is_unnamed(sheet.name) && has_places;
    let may_be_sum =
        |sheet: &Sheet| has_lists && !(is_told || sheet.lists_places || sheet.is_numbered || names_box(sheet.name));
    let doubted = all.iter().filter(|sheet| is_other(sheet) || is_nameless(sheet) || may_be_sum(sheet));
    for sheet @ &Sheet { name, .. } in doubted.take(MAX_CATEGORIES) {
        let decides = (is_other(sheet) || is_nameless(sheet))
            && paper.depends_on(|place, _| place.taken.open.files[0].sheet() == Some(name));
        doubt_station(paper, name, leave_out("sheet", name).arguments.pop(), decides.then(as_counted), ledger);
    }
}
