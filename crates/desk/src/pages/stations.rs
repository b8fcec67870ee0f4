//! The register during the evening, and blank protocols of it to print.

use askama::Template;

use super::Frame;
use crate::evening::{Definition, Evening, State, Station};

/// Stations that are added, and those that are none.
#[derive(Template)]
#[template(path = "stations.html")]
pub struct Stations<'a> {
    frame: Frame<'a>,
    request: String,
    second_request: String,
    /// What was typed, where something in it cannot be so.
    typed: String,
    mistakes: Vec<String>,
    closed: bool,
    /// Those that were added and of which nothing has come: they can be taken off again.
    added: Vec<&'a Station>,
}

impl<'a> Stations<'a> {
    /// The page. `requests` gives a new number for each form.
    pub fn of(
        frame: Frame<'a>,
        evening: &'a Evening,
        typed: &str,
        mistakes: Vec<String>,
        requests: impl Fn() -> String,
    ) -> Self {
        let nothing_of = |station: &&Station| {
            let mut sheets = evening.sheets().iter().filter(|(sheet, _)| sheet.station == station.id);
            sheets.all(|(_, sheet)| sheet.state() == State::Awaited)
        };
        let added = evening.enlisted().iter().filter_map(|id| evening.definition()?.station(id));
        Self {
            request: requests(),
            second_request: requests(),
            typed: typed.to_owned(),
            mistakes,
            closed: evening.is_closed(),
            added: added.filter(nothing_of).collect(),
            frame,
        }
    }
}

/// Blank protocols, a page each.
#[derive(Template)]
#[template(path = "blank.html")]
pub struct Blank<'a> {
    frame: Frame<'a>,
    date: String,
    sheets: Vec<BlankSheet<'a>>,
}

/// A protocol before anybody wrote into it.
struct BlankSheet<'a> {
    station: &'a Station,
    contest: String,
    voters: String,
    accounts: Vec<String>,
    options: Vec<String>,
}

impl<'a> Blank<'a> {
    /// The protocols of these stations.
    pub fn of(frame: Frame<'a>, definition: &'a Definition, of: impl Fn(&Station) -> bool) -> Self {
        let words = frame.words;
        let sheets = definition.sheets().filter_map(|sheet| {
            let station = definition.station(&sheet.station).filter(|station| of(station))?;
            let form = definition.form(&sheet)?;
            Some(BlankSheet {
                contest: definition.election.contest(&sheet.contest)?.title.get(words.language()).to_owned(),
                voters: station.on_list.map_or_default(|voters| words.number("voters", voters)),
                accounts: form.accounts.iter().map(|account| words.account(*account)).collect(),
                options: form.options.iter().map(|option| option.name.get(words.language()).to_owned()).collect(),
                station,
            })
        });
        Self { date: definition.election.date.to_string(), sheets: sheets.collect(), frame }
    }
}
