//! Separates the new stations in late files from those that are already counted.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question, paths};
use saylau_manifest::manifest::{ColumnName, ElectionFormat, OneOrMany, SourceFormat};
use saylau_tally::annulment::{AnnulledStation, Area};
use saylau_tally::count::StationCount;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::iter::single;
use saylau_tally::text::Id;
use toml::Spanned;

use super::Addition;
use super::papers::MappedContest;
use super::sources::{skip_stations, station_columns};
use crate::amend::Editor;
use crate::amend::format::{ElectionEdits, key};
use crate::contests::{counted_stations, is_second_round};
use crate::names::{match_key, names_match, quoted_names};
use crate::options::request::{Decisions, ask, option_error};

/// The old and the new count of a station.
pub(super) type Replaced = (StationCount, StationCount);

/// Returns the key that identifies a station within its area, based on the last segment of its name.
fn station_key(station: &Id) -> String {
    match_key(station.as_str().rsplit('/').next().unwrap_or_default())
}

/// Returns `true` if the segments that both names have are equal, as in `North/7` and `7`.
fn may_be_same(left: &Id, right: &Id) -> bool {
    let mut segments = left.as_str().rsplit('/').zip(right.as_str().rsplit('/'));
    segments.all(|(left, right)| names_match(left, right))
}

/// Returns whether two regions have the same name, or `None` if one of them is unknown.
fn regions_match(old: Option<&Id>, new: Option<&Id>) -> Option<bool> {
    Some(names_match(old?.as_str(), new?.as_str()))
}

fn is_in_other_region(old: &StationCount, new: &StationCount) -> bool {
    regions_match(old.region.as_ref(), new.region.as_ref()) == Some(false)
}

/// Returns the kind of place that a source's rows describe, or `None` if the place comes only from the file name.
fn level(source: &mut SourceFormat) -> Option<Area> {
    let last = Some(station_columns(source).pop().filter(|name| !matches!(name.get_ref(), ColumnName::File(_)))?);
    let keys = source.keys();
    Some(if *keys.constituency == last {
        Area::Constituency
    } else if *keys.region == last {
        Area::Region
    } else {
        Area::Station
    })
}

/// Returns the file and station of each row of `contest` that names a station and has no figures.
fn placeholders<'f>(findings: &'f [Finding], contest: &'f Id) -> impl Iterator<Item = (&'f str, &'f Id)> {
    let empty_rows = findings.iter().filter(move |finding| {
        finding.code == Code::ProtocolWithoutFigures && finding.contest.as_ref() == Some(contest)
    });
    empty_rows.filter_map(|finding| Some((finding.place.as_ref()?.file.as_str(), finding.station.as_ref()?)))
}

/// Makes the sources of `contest` skip the empty rows of stations that `have_figures` elsewhere.
fn drop_placeholders(format: &mut ElectionFormat, findings: &[Finding], contest: &Id, have_figures: &[StationCount]) {
    let have_figures: BTreeSet<&Id> = have_figures.iter().map(|station| &station.station).collect();
    let mut by_file: BTreeMap<&str, BTreeSet<&Id>> = BTreeMap::new();
    for (file, station) in placeholders(findings, contest).filter(|(_, station)| have_figures.contains(station)) {
        by_file.entry(file).or_default().insert(station);
    }
    for source in format.counted_sources(contest) {
        let stations: BTreeSet<&Id> =
            by_file.iter().filter(|(file, _)| source.reads(file)).flat_map(|(_, stations)| stations).copied().collect();
        if !stations.is_empty() {
            skip_stations(source, &stations);
        }
    }
}

impl Editor<'_> {
    /// Makes the files name their stations by the same columns as the election, if it uses several and the files have
    /// them. This is needed because the importer does not prefix names with the area if the files cover only one.
    /// Also counts their weights in the election's units.
    pub(in crate::amend) fn align_sources(
        &mut self,
        addition: &mut Addition,
        pairs: &[(Id, Id)],
    ) -> Result<(), ImportError> {
        let mut is_changed = false;
        for (incoming, target) in pairs {
            is_changed |= self.align_weights(addition, incoming, target)?;
            let longest = self
                .format()
                .counted_sources(target)
                .into_iter()
                .map(station_columns)
                .max_by_key(Vec::len)
                .unwrap_or_default();
            let has_column = |name: &Spanned<ColumnName>| {
                let ColumnName::Header(header) = name.get_ref() else { return false };
                addition
                    .plan
                    .reading
                    .tables
                    .iter()
                    .all(|table| table.columns.iter().any(|column| column.header == *header))
            };
            if longest.len() > 1 && longest.iter().all(has_column) {
                for source in addition.format().counted_sources(incoming) {
                    if station_columns(source).len() < longest.len() {
                        (*source.keys().station, is_changed) = (Some(OneOrMany(longest.clone())), true);
                    }
                }
            }
        }
        if is_changed {
            addition.recount(self.request)?;
        }
        Ok(())
    }

    /// Returns the number of new stations in a contest of the files, and the stations that `--replace` corrects.
    /// Restricts the sources to the new stations.
    pub(super) fn classify_stations(
        &mut self,
        addition: &mut Addition,
        mapped: &MappedContest,
    ) -> Result<(usize, Vec<Replaced>), ImportError> {
        let (incoming, target) = (&mapped.incoming, &mapped.target.id);
        let incoming_stations = counted_stations(&addition.loaded, incoming).to_vec();
        self.check_not_annulled(&incoming_stations, mapped)?;
        let stored = counted_stations(&self.loaded, target).to_vec();
        let mut by_name: BTreeMap<String, Vec<&StationCount>> = BTreeMap::new();
        for station in &stored {
            by_name.entry(station_key(&station.station)).or_default().push(station);
        }
        let confirmation = format!("parts-overlap={}", paths::file_name(addition.file.as_ref()));
        let is_confirmed = self.request.reading.confirmed.contains(&confirmation);
        let (mut replaced, mut new, mut doubtful, mut areas) = (Vec::new(), Vec::new(), Vec::new(), BTreeSet::new());
        for station in &incoming_stations {
            let place = mapped.constituency(station);
            let namesakes = by_name.get(&station_key(&station.station)).into_iter().flatten();
            let (here, elsewhere): (Vec<&StationCount>, Vec<_>) = namesakes
                .filter(|old| may_be_same(&old.station, &station.station))
                .partition(|old| Some(&old.constituency) == place);
            let depth = |station: &StationCount| station.station.as_str().matches('/').count();
            let in_region = here.iter().filter(|old| !is_in_other_region(old, station));
            let exact = in_region.clone().find(|old| depth(old) == depth(station));
            let only = single(in_region);
            let assumed = if self.request.decisions.replace && !is_confirmed { only } else { None };
            if let Some(old) = exact.or(assumed) {
                replaced.push(((*old).clone(), station.clone()));
                continue;
            }
            let is_taken = |old: &&StationCount| old.station == station.station;
            areas.extend(elsewhere.iter().any(is_taken).then_some(Area::Constituency));
            areas.extend(here.iter().any(is_taken).then_some(Area::Region));
            // Once names include the region, the same number in another region is not suspicious.
            let is_doubtful = |old: &&StationCount| is_taken(old) || !is_in_other_region(old, station);
            doubtful.extend(here.iter().any(is_doubtful).then_some(&station.station));
            new.push(station);
        }

        if !replaced.is_empty() && !self.request.decisions.replace {
            return Err(already_counted_error(&replaced, &addition.file));
        }
        if new.is_empty() || !replaced.is_empty() {
            check_all_read(addition)?;
        }
        // Rows of different levels may overlap, and so may files that name no place at all.
        let sources =
            self.format().counted_sources(target).into_iter().chain(addition.format().counted_sources(incoming));
        let hierarchy: BTreeSet<Option<Area>> = sources.map(level).collect();
        let counted: BTreeSet<Option<&Id>> = stored.iter().map(|old| Some(&old.constituency)).collect();
        let has_counted_place = |station: &&StationCount| counted.contains(&mapped.constituency(station));
        if hierarchy.len() > 1 || hierarchy.contains(&None) {
            doubtful.extend(new.iter().copied().filter(has_counted_place).map(|station| &station.station));
        }
        if !doubtful.is_empty() {
            let text = msg!("ask-already-counted", names = quoted_names(doubtful));
            self.request.require_confirmation(
                &confirmation,
                Check::PartsOverlap,
                &addition.file,
                text,
                msg!("hint-match-place-names"),
            )?;
        }
        self.check_electorate(&new, mapped, &addition.file)?;

        if new.is_empty() && !replaced.is_empty() {
            addition.format().source.retain_mut(|source| *source.keys().contest != Some(key(incoming)));
        }
        let stations: BTreeSet<&Id> = replaced.iter().map(|(_, station)| &station.station).collect();
        let has_nothing_new = new.is_empty() && addition.loaded.counts.len() == 1;
        if !has_nothing_new {
            for source in addition.format().counted_sources(incoming) {
                if !stations.is_empty() {
                    if !skip_stations(source, &stations) {
                        return Err(option_error("--replace", msg!("new-and-counted-stations")));
                    }
                    // The importer has checked the totals, and they include rows that are now skipped.
                    source.skip_totals();
                }
                let keys = source.keys();
                let prefix = [(Area::Constituency, &*keys.constituency), (Area::Region, keys.region)]
                    .into_iter()
                    .filter(|(area, _)| areas.contains(area));
                for column in prefix.rev().filter_map(|(_, column)| column.clone()) {
                    keys.station.get_or_insert_default().0.insert(0, column);
                }
            }
        }
        drop_placeholders(&mut addition.plan.draft.format, &addition.loaded.findings, incoming, &stored);
        drop_placeholders(&mut self.plan.draft.format, &self.loaded.findings, target, &incoming_stations);
        Ok((new.len(), replaced))
    }

    /// Returns an error if one of `incoming_stations` is annulled, or lies in an annulled constituency or region.
    fn check_not_annulled(
        &self,
        incoming_stations: &[StationCount],
        mapped: &MappedContest,
    ) -> Result<(), ImportError> {
        let Some(contest) = self.loaded.election.contest(&mapped.target.id) else { return Ok(()) };
        let is_annulled = |new: &&StationCount| {
            contest.annulments.iter().any(|annulment| {
                annulment.stations.iter().any(|old| {
                    let is_in_region = regions_match(old.region.as_ref(), new.region.as_ref());
                    let is_in_place = mapped.constituency(new) == Some(&old.constituency);
                    match annulment.area {
                        Area::Station => {
                            is_in_place && is_in_region != Some(false) && may_be_same(&old.station, &new.station)
                        }
                        Area::Region => is_in_region == Some(true),
                        Area::Constituency => is_in_place,
                    }
                })
            })
        };
        // From the day of a repeat voting on, a replacement applies to its figures.
        let Decisions { replace, day, .. } = self.request.decisions;
        let repeated = contest
            .annulments
            .iter()
            .filter(|annulment| *replace && annulment.repeat_date.is_some_and(|repeat| Some(repeat) <= *day));
        let repeated: Vec<&AnnulledStation> =
            repeated.flat_map(|annulment| &annulment.stations).filter(|old| old.repeated).collect();
        let is_replaced = |new: &StationCount| {
            repeated.iter().any(|old| {
                mapped.constituency(new) == Some(&old.constituency) && may_be_same(&old.station, &new.station)
            })
        };
        let annulled: Vec<_> = incoming_stations
            .iter()
            .filter(is_annulled)
            .filter(|new| !is_replaced(new))
            .map(|new| &new.station)
            .collect();
        if annulled.is_empty() {
            return Ok(());
        }
        let is_sent = |old: &AnnulledStation| annulled.iter().any(|new| may_be_same(&old.station, new));
        let has_voted_again = !contest.awaited_stations().any(is_sent)
            && contest.annulled_stations().any(|old| old.repeated && is_sent(old));
        let names = quoted_names(annulled);
        Err(if has_voted_again { msg!("station-voted-again", names) } else { msg!("station-is-annulled", names) }
            .into())
    }

    /// Asks whether a stated number of voters includes the `new` stations, because a quorum may depend on it.
    fn check_electorate(&self, new: &[&StationCount], mapped: &MappedContest, file: &str) -> Result<(), ImportError> {
        let before = self.loaded.election.contest(&mapped.target.id);
        let Some(before) = before.filter(|before| !is_second_round(before) && self.request.details.voters.is_none())
        else {
            return Ok(());
        };
        let growing: BTreeSet<&Id> = new.iter().filter_map(|station| mapped.constituency(station)).collect();
        let counted: BTreeSet<&Id> =
            counted_stations(&self.loaded, &before.id).iter().map(|station| &station.constituency).collect();
        let stated = growing.intersection(&counted).find_map(|place| before.constituency(place)?.entitled);
        let Some(voters) = stated else { return Ok(()) };
        let text = msg!("ask-voters-include-new", voters);
        let answer = Answer::new([Argument::placeholder("voters", "N")], msg!("choice-new-voter-total"));
        self.request
            .ask_unless_confirmed("voters-differ=late", Question::new(Check::VotersDiffer, file, text, [answer]))
    }
}

/// Returns an error if a row of the files could not be counted. The election reports such rows only in the sources that
/// it counts.
fn check_all_read(addition: &Addition) -> Result<(), ImportError> {
    let uncounted: BTreeSet<_> =
        addition.loaded.set_aside.iter().map(|row| (&row.place.file, row.place.line)).collect();
    let errors = addition
        .loaded
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Blocking && !finding.lacks_figures());
    let mut errors = errors.filter_map(|error| Some((error.place.as_ref()?, &error.code)));
    match errors.find(|(place, _)| uncounted.contains(&(&place.file, place.line))) {
        Some((place, code)) => Err(msg!("row-not-countable", file = place.file, line = place.line, code).into()),
        None => Ok(()),
    }
}

fn already_counted_error(replaced: &[Replaced], file: &str) -> ImportError {
    let names = quoted_names(replaced.iter().map(|(old, _)| &old.station));
    let text = msg!("stations-already-counted", count = replaced.len(), names);
    let answers = [
        Answer::new([Argument::placeholder("column", "station=N,M")], msg!("choice-other-stations")),
        Answer::advice(msg!("hint-replace-protocols")),
        Answer::advice(msg!("hint-omit-resent")),
    ];
    ask(Check::PartsOverlap, file, text, answers)
}
