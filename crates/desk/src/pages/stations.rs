//! The pages for changing the register and for printing blank protocols.

use askama::Template;
use saylau_i18n::tr;

use super::{Fields, Frame};
use crate::night::{Definition, ElectionNight, Station};

/// The page for adding and removing stations.
#[derive(Template)]
#[template(path = "stations.html")]
pub struct Stations<'a> {
    frame: Frame<'a>,
    request_id: String,
    second_request_id: String,
    /// The fields of a rejected or restored form.
    typed: &'a Fields,
    errors: Vec<String>,
    closed: bool,
    /// The added stations that have no papers and can be removed.
    added: Vec<&'a Station>,
}

impl<'a> Stations<'a> {
    /// Creates the page. `next_id` generates a request ID for each form.
    pub fn new(
        frame: Frame<'a>,
        night: &'a ElectionNight,
        typed: &'a Fields,
        errors: Vec<String>,
        next_id: impl Fn() -> String,
    ) -> Self {
        let added = night.added_stations().iter().filter_map(|id| night.definition()?.station(id));
        Self {
            request_id: next_id(),
            second_request_id: next_id(),
            typed,
            errors,
            closed: night.is_closed(),
            added: added.filter(|station| !night.has_papers_from(&station.id)).collect(),
            frame,
        }
    }
}

/// Blank protocols, one per page.
#[derive(Template)]
#[template(path = "blank.html")]
pub struct Blank<'a> {
    frame: Frame<'a>,
    sheets: Vec<BlankSheet<'a>>,
}

/// A blank protocol.
struct BlankSheet<'a> {
    station: &'a Station,
    contest: String,
    date: String,
    voters: String,
    accounts: Vec<String>,
    options: Vec<String>,
}

impl<'a> Blank<'a> {
    /// Creates the protocols of the stations that match `include`.
    pub fn new(
        frame: Frame<'a>,
        night: &ElectionNight,
        definition: &'a Definition,
        include: impl Fn(&Station) -> bool,
    ) -> Self {
        let words = frame.words;
        let sheets = definition
            .forms()
            .filter(|(sheet, station, _)| include(station) && !night.is_over(sheet))
            .filter_map(|(sheet, station, form)| {
                let runoff = night.runoffs().find(|(runoff, _)| runoff.id == sheet.contest);
                Some(BlankSheet {
                    date: runoff.map_or(definition.election.date, |(_, date)| date).to_string(),
                    contest: definition.election.contest(&sheet.contest)?.title.get(words.language()).to_owned(),
                    voters: words.voters(station).unwrap_or_default(),
                    accounts: form.accounts.iter().map(|account| words.account(*account)).collect(),
                    options: form.options.iter().map(|option| option.name.get(words.language()).to_owned()).collect(),
                    station,
                })
            });
        Self { sheets: sheets.collect(), frame }
    }
}
