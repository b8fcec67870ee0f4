//! The board: progress, missing stations and each person's tasks.

use std::cmp::Reverse;

use askama::Template;
use saylau_i18n::tr;

use super::{Fields, Frame, SheetRow, station, station_note};
use crate::night::{Anomaly, ElectionNight, Person, Role, SheetId, State};

/// The number of missing stations to list, largest first.
const MAX_LISTED: usize = 20;

/// The board.
#[derive(Template)]
#[template(path = "board.html")]
pub struct Board<'a> {
    frame: Frame<'a>,
    received_label: String,
    counted_label: String,
    counted: usize,
    all: usize,
    closed: bool,
    /// The sheets that the user can type now.
    to_type: Vec<SheetRow>,
    /// For the secretary and the chair: the counted sheets that do not add up, and those with unusual figures.
    anomalous: [(String, Vec<SheetRow>); 2],
    /// The missing sheets, largest station first.
    awaited: Vec<SheetRow>,
    /// A note about the missing sheets that are not listed.
    more: Option<String>,
    oversees: bool,
    /// The sheets that must be typed again because three entries differed.
    retype: Vec<SheetRow>,
    /// The number of comparable results, or 0 if the last one is not offered to this person for printing.
    results: usize,
    /// The search text and its results.
    found: Option<(String, Vec<SheetRow>)>,
}

impl<'a> Board<'a> {
    /// Creates the board for a user. Typists see neither totals nor other people's entries.
    pub fn new(frame: Frame<'a>, night: &ElectionNight, person: &Person, query: &Fields) -> Self {
        let words = frame.words;
        let in_order: Vec<SheetId> = night
            .definition()
            .iter()
            .flat_map(|definition| definition.sheets())
            .filter(|sheet| !night.is_over(sheet))
            .collect();
        let state = |sheet: &SheetId| night.state(sheet);
        let described = |sheet: &SheetId, with_state: bool| {
            let state = with_state.then(|| words.status(night, sheet));
            SheetRow::new(sheet, night, words, station_note(night, sheet, state, words))
        };
        let mut missing: Vec<&SheetId> = in_order.iter().filter(|sheet| state(sheet).awaits_paper()).collect();
        missing.sort_by_key(|sheet| Reverse(station(night, &sheet.station).and_then(|station| station.on_list)));
        let awaited = missing.iter().take(MAX_LISTED).map(|sheet| described(sheet, state(sheet) == State::SentBack));
        let to_type = in_order.iter().filter(|sheet| night.can_type(&person.id, sheet));
        let to_type = to_type.map(|sheet| SheetRow {
            again: state(sheet) == State::Differs,
            ..SheetRow::new(sheet, night, words, String::new())
        });
        let retype = in_order
            .iter()
            .filter_map(|sheet| Some(SheetRow::new(sheet, night, words, words.retype_notice(night, sheet)?)));
        let oversees = person.role >= Role::Secretary;
        let (mut contradictions, mut unusual) = (Vec::new(), Vec::new());
        for (sheet, found) in if oversees { night.anomalous() } else { Vec::new() } {
            let text = words.anomalies(&found, night).join(" ");
            let list = if found.iter().any(Anomaly::is_blocking) { &mut contradictions } else { &mut unusual };
            list.push(SheetRow::new(&sheet, night, words, text));
        }
        let found = query.has("find").then(|| {
            let wanted = query.get("find").trim().to_lowercase();
            let matches = |sheet: &&SheetId| {
                let contains = |text: &str| text.to_lowercase().contains(&wanted);
                contains(sheet.station.as_str())
                    || station(night, &sheet.station).is_some_and(|station| contains(&station.name))
            };
            (wanted.clone(), in_order.iter().filter(matches).map(|sheet| described(sheet, true)).collect())
        });
        let counted = in_order.iter().filter(|sheet| state(sheet) == State::Counted).count();
        let all = in_order.len();
        let more = missing.len().saturating_sub(MAX_LISTED);
        Self {
            received_label: tr!(words, "desk-board-in", received = all - missing.len(), total = all),
            counted_label: tr!(words, "desk-board-counted", counted, total = all),
            counted,
            all,
            closed: night.is_closed(),
            to_type: to_type.collect(),
            anomalous: [
                (tr!(words, "desk-board-contradictions"), contradictions),
                (tr!(words, "desk-board-anomalies"), unusual),
            ],
            awaited: awaited.collect(),
            more: (more > 0).then(|| tr!(words, "desk-board-more", count = more)),
            oversees,
            retype: retype.collect(),
            results: if oversees && night.check_signable().is_ok() { night.comparable_results() } else { 0 },
            found,
            frame,
        }
    }
}
