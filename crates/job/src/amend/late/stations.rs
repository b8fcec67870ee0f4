//! Separates the new stations in late files from those that are already counted.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question, files};
use saylau_sources::folder::matches_pattern;
use saylau_tally::annulment::{AnnulledStation, Area};
use saylau_tally::count::StationCount;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;
use toml_edit::{Item, Table, Value};

use super::Addition;
use super::papers::MappedContest;
use super::sources::{column, counted_sources, drop_totals, set_columns, skip_stations};
use crate::amend::text::{ElectionText, get_str, items};
use crate::amend::{Editor, single};
use crate::contests::{counted_stations, is_second_round};
use crate::names::{match_key, names_match, quoted_names};
use crate::request::{ask, option_error};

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
fn level(source: &Table) -> Option<&'static str> {
    let text = |name: &Value| name.clone().decorated("", "").to_string();
    let last = items(column(source, "station")).pop().filter(|name| !name.is_inline_table())?;
    let is_area = |area: &&str| column(source, area).is_some_and(|name| text(name) == text(&last));
    ["constituency", "region"].into_iter().find(is_area).or(Some("station"))
}

/// Returns the file and station of each row of `contest` that names a station and has no figures.
fn placeholders<'f>(findings: &'f [Finding], contest: &'f Id) -> impl Iterator<Item = (&'f str, &'f Id)> {
    let empty_rows = findings.iter().filter(move |finding| {
        finding.code == Code::ProtocolWithoutFigures && finding.contest.as_ref() == Some(contest)
    });
    empty_rows.filter_map(|finding| Some((finding.place.as_ref()?.file.as_str(), finding.station.as_ref()?)))
}

/// Makes the sources of `contest` skip the empty rows of stations that `have_figures` elsewhere.
fn drop_placeholders(text: &mut ElectionText, findings: &[Finding], contest: &Id, have_figures: &[StationCount]) {
    let have_figures: BTreeSet<&Id> = have_figures.iter().map(|station| &station.station).collect();
    let mut by_file: BTreeMap<&str, BTreeSet<&Id>> = BTreeMap::new();
    for (file, station) in placeholders(findings, contest).filter(|(_, station)| have_figures.contains(station)) {
        by_file.entry(file).or_default().insert(station);
    }
    for source in counted_sources(text, contest) {
        let patterns = items(source.get("files").and_then(Item::as_value));
        let reads =
            |file: &str| patterns.iter().filter_map(Value::as_str).any(|pattern| matches_pattern(pattern, file));
        let stations: BTreeSet<&Id> =
            by_file.iter().filter(|(file, _)| reads(file)).flat_map(|(_, stations)| stations).copied().collect();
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
            let stored = counted_sources(self.text_mut()?, target).map(|source| items(column(source, "station")));
            let longest = stored.max_by_key(Vec::len).unwrap_or_default();
            let has_column = |name: &Value| {
                let mut tables = addition.plan.reading.tables.iter();
                tables.all(|table| table.columns.iter().any(|column| Some(column.header.as_str()) == name.as_str()))
            };
            let fits = longest.len() > 1 && longest.iter().all(has_column);
            for source in counted_sources(&mut addition.text, incoming).filter(|_| fits) {
                if items(column(source, "station")).len() < longest.len() {
                    set_columns(source, "station", longest.clone());
                    is_changed = true;
                }
            }
        }
        if is_changed {
            addition.loaded = addition.plan.count_with(&addition.text.to_string(), self.request)?;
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
        let confirmation = format!("parts-overlap={}", files::file_name(addition.file.as_ref()));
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
            if let Some(old) = exact.or(only.filter(|_| self.request.decisions.replace && !is_confirmed)) {
                replaced.push(((*old).clone(), station.clone()));
                continue;
            }
            let is_taken = |old: &&StationCount| old.station == station.station;
            areas.extend(elsewhere.iter().any(is_taken).then_some("constituency"));
            areas.extend(here.iter().any(is_taken).then_some("region"));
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
        let sources = counted_sources(self.text_mut()?, target).chain(counted_sources(&mut addition.text, incoming));
        let hierarchy: BTreeSet<Option<&str>> = sources.map(|source| level(source)).collect();
        let has_counted_place = |station: &&StationCount| {
            let place = mapped.constituency(station);
            stored.iter().any(|old| Some(&old.constituency) == place)
        };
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
            addition.text.tables("source").retain(|source| get_str(source, "contest") != Some(incoming.as_str()));
        }
        let stations: BTreeSet<&Id> = replaced.iter().map(|(_, station)| &station.station).collect();
        let has_nothing_new = new.is_empty() && addition.loaded.counts.len() == 1;
        for source in counted_sources(&mut addition.text, incoming).filter(|_| !has_nothing_new) {
            if !stations.is_empty() {
                if !skip_stations(source, &stations) {
                    return Err(option_error("--replace", msg!("new-and-counted-stations")));
                }
                drop_totals(source);
            }
            let prefix = areas.iter().filter_map(|area| column(source, area).cloned());
            let columns: Vec<Value> = prefix.chain(items(column(source, "station"))).collect();
            if !areas.is_empty() {
                set_columns(source, "station", columns);
            }
        }
        drop_placeholders(&mut addition.text, &addition.loaded.findings, incoming, &stored);
        let findings = self.loaded.findings.clone();
        drop_placeholders(self.text_mut()?, &findings, target, &incoming_stations);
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
        let annulled: Vec<_> = incoming_stations.iter().filter(is_annulled).map(|new| &new.station).collect();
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
