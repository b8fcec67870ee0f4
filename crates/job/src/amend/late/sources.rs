//! Adjusts the `[[source]]` tables of late files, so that they are read together with those of the election.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::ImportError;
use saylau_manifest::manifest::{Assumption, ColumnName, ElectionFormat, SourceFormat};
use saylau_sources::form::Weight;
use saylau_tally::text::Id;
use toml::Spanned;

use super::Addition;
use super::papers::MappedContest;
use crate::amend::Editor;
use crate::amend::format::{ElectionEdits, extend_unique};

/// The `--confirm` value which states that each station numbers its ballots separately.
const NUMBERS_RESTART: &str = "ballot-repeated=stations";

/// Returns `true` if the contest counts a table of totals.
pub(super) fn has_totals(format: &mut ElectionFormat, contest: &Id) -> bool {
    format.counted_sources(contest).iter().any(|source| !source.has_ballots())
}

/// Returns the columns that name the stations of a source.
pub(super) fn station_columns(source: &mut SourceFormat) -> Vec<Spanned<ColumnName>> {
    source.keys().station.clone().unwrap_or_default().0
}

/// Makes a source skip the rows of `stations`. Returns `false` if its stations are not named by a single column.
pub(super) fn skip_stations(source: &mut SourceFormat, stations: &BTreeSet<&Id>) -> bool {
    let [column] = &station_columns(source)[..] else { return false };
    source.skip_rows(column.get_ref().clone(), stations.iter().map(ToString::to_string).collect())
}

fn weight(source: &mut SourceFormat) -> Option<&mut Weight> {
    if let SourceFormat::Form(form) = source { form.get_mut().weight.as_mut() } else { None }
}

impl Editor<'_> {
    /// Gives the weights of the contest `incoming` the decimal places of `target`. Returns `true` if they had fewer.
    pub(super) fn align_weights(
        &mut self,
        addition: &mut Addition,
        incoming: &Id,
        target: &Id,
    ) -> Result<bool, ImportError> {
        let decimals =
            self.format().counted_sources(target).into_iter().find_map(|source| Some(weight(source)?.decimals));
        let mut is_changed = false;
        for source in addition.plan.draft.format.counted_sources(incoming) {
            match (weight(source), decimals) {
                (Some(own), Some(decimals)) if own.decimals <= decimals => {
                    is_changed |= std::mem::replace(&mut own.decimals, decimals) < decimals;
                }
                (None, None) => {}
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
        let (format, added) = (self.format(), addition.format());
        let restarts = |source: &mut SourceFormat| source.ballot_within().is_some_and(|within| within.is_some());
        if is_restart_confirmed || format.counted_sources(target).into_iter().any(restarts) {
            for source in added.counted_sources(incoming) {
                let stations = source.keys().station.clone();
                if let Some(within @ None) = source.ballot_within() {
                    *within = stations;
                }
            }
        }

        // Totals may be counted alongside ballots, because they have no station in common.
        let brings_totals = has_totals(added, incoming) && !has_totals(format, target);
        let stored = format
            .sources(target)
            .into_iter()
            .filter_map(|source| (*source.keys().purpose != saylau_manifest::Purpose::Check).then_some(source));
        let sources: Vec<_> = stored.chain(added.counted_sources(incoming)).collect();
        let has_ballots = sources.iter().any(|source| source.has_ballots());
        for source in sources {
            if let SourceFormat::Totals(source) = source {
                source.get_mut().beside_ballots |= has_ballots;
            }
        }

        let (own, contest) = (added.contest_mut(incoming)?, format.contest_mut(target)?);
        if brings_totals {
            contest.unstated_invalid = own.unstated_invalid.or(contest.unstated_invalid);
        }
        extend_unique(
            &mut contest.assumed,
            own.assumed.iter().copied().filter(|entry| *entry == Assumption::NoRepeats),
        );
        Ok(())
    }

    /// Asks about late ballots whose numbers duplicate those of ballots from other stations.
    pub(super) fn ask_about_ballot_numbers(&self) -> Result<(), ImportError> {
        let (text, hint) = (msg!("ask-reused-numbers"), msg!("hint-remove-same-ballots"));
        let place = self.plan.files.last().map_or_default(|(path, _)| path.display().to_string());
        self.request.require_confirmation(NUMBERS_RESTART, Check::BallotRepeated, &place, text, hint)
    }
}
