//! Adjusts the `[[source]]` tables of late files, so that they are read together with those of the election.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::ImportError;
use saylau_tally::text::Id;
use toml_edit::{Array, InlineTable, Item, Table, Value, value};

use super::Addition;
use super::papers::MappedContest;
use crate::amend::Editor;
use crate::amend::text::{
    ElectionText, column_key, get_str, get_table_mut, is_totals_source, items, push_unique, strings,
};

/// The `--confirm` value which states that each station numbers its ballots separately.
const NUMBERS_RESTART: &str = "ballot-repeated=stations";

/// Returns the value of a key of `[source.columns]`.
pub(super) fn column<'t>(source: &'t Table, key: &str) -> Option<&'t Value> {
    source.get("columns")?.get(key)?.as_value()
}

pub(super) fn set_columns(source: &mut Table, key: &str, columns: Vec<Value>) {
    if let Some(table) = get_table_mut(source, "columns") {
        table.insert(key, value(Array::from_iter(columns)));
    }
}

fn is_ballots_source(source: &Table) -> bool {
    get_str(source, "kind") == Some("ballots")
}

/// Returns the sources that a contest is counted from.
pub(super) fn counted_sources<'t>(text: &'t mut ElectionText, contest: &'t Id) -> impl Iterator<Item = &'t mut Table> {
    text.sources(contest).filter(|source| {
        let named = source.get("contests").and_then(Item::as_table_like);
        get_str(source, "use").is_none_or(|purpose| purpose == "count")
            && named.is_none_or(|named| named.iter().any(|(_, id)| id.as_str() == Some(contest.as_str())))
    })
}

/// Returns `true` if the contest counts a table of totals.
pub(super) fn has_totals(text: &mut ElectionText, contest: &Id) -> bool {
    counted_sources(text, contest).any(|source| !is_ballots_source(source))
}

/// Makes a source skip the rows of `stations`. Returns `false` if its stations are not named by a single column.
pub(super) fn skip_stations(source: &mut Table, stations: &BTreeSet<&Id>) -> bool {
    let [station] = &items(column(source, "station"))[..] else { return false };
    let Some(key) = column_key(station) else { return false };
    let names = stations.iter().map(|station| Value::from(station.as_str()));
    if is_totals_source(source) {
        drop_rows(source, &key, names);
    } else {
        let rule = InlineTable::from_iter([("column", station.clone()), ("equals", Array::from_iter(names).into())]);
        let earlier = source.remove("skip").and_then(|rules| rules.into_value().ok());
        source.insert("skip", value(items(earlier.as_ref()).into_iter().chain([rule.into()]).collect::<Array>()));
    }
    true
}

/// Makes a source skip its total rows. The importer has already checked them, and they include rows that are now
/// skipped.
pub(super) fn drop_totals(source: &mut Table) {
    let Some(totals) = source.remove("total") else { return };
    for (key, cells) in totals.as_table_like().into_iter().flat_map(toml_edit::TableLike::iter) {
        drop_rows(source, key, items(cells.as_value()));
    }
}

fn drop_rows(source: &mut Table, column: &str, cells: impl IntoIterator<Item = Value>) {
    source.entry("drop").or_insert(value(InlineTable::new()));
    if let Some(rules) = get_table_mut(source, "drop") {
        let earlier = items(rules.get(column).and_then(Item::as_value));
        rules.insert(column, value(earlier.into_iter().chain(cells).collect::<Array>()));
    }
}

fn weight_decimals(source: &Table) -> Option<i64> {
    Some(source.get("weight")?.get("decimals").and_then(Item::as_integer).unwrap_or(0))
}

impl Editor<'_> {
    /// Gives the weights of the contest `incoming` the decimal places of `target`. Returns `true` if they had fewer.
    pub(super) fn align_weights(
        &mut self,
        addition: &mut Addition,
        incoming: &Id,
        target: &Id,
    ) -> Result<bool, ImportError> {
        let decimals = counted_sources(self.text_mut()?, target).find_map(|source| weight_decimals(source));
        let mut is_changed = false;
        for source in counted_sources(&mut addition.text, incoming) {
            match (weight_decimals(source), decimals) {
                (Some(found), Some(decimals)) if found < decimals => {
                    source["weight"]["decimals"] = value(decimals);
                    is_changed = true;
                }
                (found, decimals) if found == decimals => {}
                _ => return Err(msg!("weights-differ", file = addition.file).into()),
            }
        }
        Ok(is_changed)
    }

    /// Reconciles the settings that must agree in all sources of a contest.
    pub(super) fn reconcile_sources(
        &mut self,
        addition: &mut Addition,
        mapped: &MappedContest,
    ) -> Result<(), ImportError> {
        let (incoming, target) = (&mapped.incoming, &mapped.target.id);
        let is_restart_confirmed = self.request.reading.confirmed.iter().any(|entry| entry == NUMBERS_RESTART);
        let text = self.text_mut()?;
        let stored: Vec<Table> = counted_sources(text, target).map(|source| source.clone()).collect();
        let numbers_restart = is_restart_confirmed || stored.iter().any(|old| column(old, "ballot_within").is_some());
        for source in counted_sources(&mut addition.text, incoming) {
            let stations = items(column(source, "station"));
            let is_numbered = column(source, "ballot").is_some() && column(source, "ballot_within").is_none();
            if numbers_restart && is_numbered && !stations.is_empty() {
                set_columns(source, "ballot_within", stations);
            }
        }

        // Totals may be counted alongside ballots, because they have no station in common.
        let has_incoming_totals = has_totals(&mut addition.text, incoming);
        let is_added = |source: &&mut Table| get_str(source, "use") != Some("check");
        let has_ballots = text.sources(target).filter(is_added).any(|source| is_ballots_source(source))
            || counted_sources(&mut addition.text, incoming).any(|source| is_ballots_source(source));
        for source in text.sources(target).filter(is_added).chain(counted_sources(&mut addition.text, incoming)) {
            if has_ballots && is_totals_source(source) {
                source.insert("beside_ballots", value(true));
            }
        }
        let (incoming_table, contest) = (addition.text.contest(incoming), text.contest(target));
        if has_incoming_totals && stored.iter().all(is_ballots_source) {
            contest.extend(incoming_table.get("unstated_invalid").cloned().map(|item| ("unstated_invalid", item)));
        }
        if strings(incoming_table, "assumed").any(|entry| entry == "no-repeats") {
            push_unique(contest, "assumed", "no-repeats");
        }
        Ok(())
    }

    /// Asks about late ballots whose numbers duplicate those of ballots from other stations.
    pub(super) fn ask_about_ballot_numbers(&self) -> Result<(), ImportError> {
        let (text, hint) = (msg!("ask-reused-numbers"), msg!("hint-remove-same-ballots"));
        let place = self.plan.files.last().map_or_default(|(path, _)| path.display().to_string());
        self.request.require_confirmation(NUMBERS_RESTART, Check::BallotRepeated, &place, text, hint)
    }
}
