//! Tells the new stations in late files from those that are already counted.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question, files};
use saylau_sources::folder::is_meant;
use saylau_tally::annulment::Area;
use saylau_tally::count::StationCount;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;
use toml_edit::{Item, Table, Value};

use super::Addition;
use super::papers::Adopted;
use super::sources::{column, counted, drop_totals, items, leave_out, set_columns};
use crate::amend::text::{ElectionText, tables};
use crate::amend::{Editor, is_second};
use crate::names::{match_key, quoted_names};
use crate::request::{ask, refused};

/// A station as the election counts it, and as the late files have it.
pub(super) type Replaced = (StationCount, StationCount);

/// Returns what identifies a station within its area: the last segment of its name.
fn own_name(station: &Id) -> String {
    match_key(station.as_str().rsplit('/').next().unwrap_or_default())
}

/// Returns `true` if the segments that both names have are equal, as in `North/7` and `7`.
fn may_be_same(left: &Id, right: &Id) -> bool {
    let mut segments = left.as_str().rsplit('/').zip(right.as_str().rsplit('/'));
    segments.all(|(left, right)| match_key(left) == match_key(right))
}

fn is_in_other_region(old: &StationCount, new: &StationCount) -> bool {
    let regions = old.region.as_ref().zip(new.region.as_ref());
    regions.is_some_and(|(old, new)| match_key(old.as_str()) != match_key(new.as_str()))
}

/// Returns the kind of place that a source has figures of, or `None` if only its file names one.
fn level(source: &Table) -> Option<&'static str> {
    let text = |name: &Value| name.clone().decorated("", "").to_string();
    let last = items(column(source, "station")).pop().filter(|name| !name.is_inline_table())?;
    let is_area = |area: &&str| column(source, area).is_some_and(|name| text(name) == text(&last));
    ["constituency", "region"].into_iter().find(is_area).or(Some("station"))
}

/// Returns the file and station of each row of `contest` that names a station and has no figures.
fn placeholders<'f>(findings: &'f [Finding], contest: &'f Id) -> impl Iterator<Item = (&'f str, &'f Id)> {
    let own = findings.iter().filter(move |finding| {
        finding.code == Code::ProtocolWithoutFigures && finding.contest.as_ref() == Some(contest)
    });
    own.filter_map(|finding| Some((finding.place.as_ref()?.file.as_str(), finding.station.as_ref()?)))
}

/// Makes the sources of `contest` pass over the rows without figures of the stations that `have_figures` elsewhere.
fn drop_placeholders(text: &mut ElectionText, findings: &[Finding], contest: &Id, have_figures: &[StationCount]) {
    let have_figures: BTreeSet<&Id> = have_figures.iter().map(|station| &station.station).collect();
    let mut by_file: BTreeMap<&str, BTreeSet<&Id>> = BTreeMap::new();
    for (file, station) in placeholders(findings, contest).filter(|(_, station)| have_figures.contains(station)) {
        by_file.entry(file).or_default().insert(station);
    }
    for source in counted(text, contest) {
        let patterns = items(source.get("files").and_then(Item::as_value));
        let reads = |file: &str| patterns.iter().filter_map(Value::as_str).any(|pattern| is_meant(pattern, file));
        let stations: BTreeSet<&Id> =
            by_file.iter().filter(|(file, _)| reads(file)).flat_map(|(_, stations)| stations).copied().collect();
        if !stations.is_empty() {
            leave_out(source, &stations);
        }
    }
}

impl Editor<'_> {
    pub(super) fn stations_of(&self, contest: &Id) -> &[StationCount] {
        self.loaded.counts.iter().find(|count| count.contest == *contest).map_or(&[], |count| &count.stations)
    }

    /// Names the stations of the files by the same columns as the election, if that uses several and the files have
    /// them. The importer does not add an area to the names if the files have only one.
    pub(in crate::amend) fn name_stations_alike(
        &mut self,
        addition: &mut Addition,
        pairs: &[(Id, Id)],
    ) -> Result<(), ImportError> {
        let mut is_changed = false;
        for (own, target) in pairs {
            let stored = counted(self.text_mut()?, target).map(|source| items(column(source, "station")));
            let longest = stored.max_by_key(Vec::len).unwrap_or_default();
            let has_column = |name: &Value| {
                let mut tables = addition.plan.reading.tables.iter();
                tables.all(|table| table.columns.iter().any(|column| Some(column.header.as_str()) == name.as_str()))
            };
            let fits = longest.len() > 1 && longest.iter().all(has_column);
            for source in counted(&mut addition.text, own).filter(|_| fits) {
                if items(column(source, "station")).len() < longest.len() {
                    set_columns(source, "station", longest.clone());
                    is_changed = true;
                }
            }
        }
        if is_changed {
            addition.loaded = addition.plan.count_by(&addition.text.to_string(), self.request)?;
        }
        Ok(())
    }

    /// Returns the number of new stations in a contest of the files, and the stations that `--replace` corrects. The
    /// sources are left with the new ones alone.
    pub(super) fn sort_stations(
        &mut self,
        addition: &mut Addition,
        adopted: &Adopted,
    ) -> Result<(usize, Vec<Replaced>), ImportError> {
        let (own, target) = (&adopted.own, &adopted.target.id);
        let arrived = addition.loaded.counts.iter().find(|count| count.contest == *own);
        let arrived = arrived.map_or_default(|count| count.stations.clone());
        self.ensure_not_annulled(&arrived, adopted)?;
        let stored = self.stations_of(target).to_vec();
        let mut by_name: BTreeMap<String, Vec<&StationCount>> = BTreeMap::new();
        for station in &stored {
            by_name.entry(own_name(&station.station)).or_default().push(station);
        }
        let confirmation = format!("parts-overlap={}", files::file_name(addition.file.as_ref()));
        let is_confirmed = self.request.reading.confirmed.contains(&confirmation);
        let (mut replaced, mut new, mut doubtful, mut areas) = (Vec::new(), Vec::new(), Vec::new(), BTreeSet::new());
        for station in &arrived {
            let place = adopted.papers.get(&station.constituency).map(|(place, _)| place);
            let namesakes = by_name.get(&own_name(&station.station)).into_iter().flatten();
            let (here, elsewhere): (Vec<&StationCount>, Vec<&StationCount>) = namesakes
                .filter(|old| may_be_same(&old.station, &station.station))
                .partition(|old| Some(&old.constituency) == place);
            let depth = |station: &StationCount| station.station.as_str().matches('/').count();
            let mut in_region = here.iter().filter(|old| !is_in_other_region(old, station));
            let exact = in_region.clone().find(|old| depth(old) == depth(station));
            let only = in_region.next().filter(|_| in_region.next().is_none());
            if let Some(old) = exact.or(only.filter(|_| self.request.decisions.replace && !is_confirmed)) {
                replaced.push(((*old).clone(), station.clone()));
                continue;
            }
            let is_taken = |old: &&StationCount| old.station == station.station;
            areas.extend(elsewhere.iter().any(is_taken).then_some("constituency"));
            areas.extend(here.iter().any(is_taken).then_some("region"));
            // Once the names include the region, the same number in another region is usual.
            let is_doubtful = |old: &&StationCount| is_taken(old) || !is_in_other_region(old, station);
            doubtful.extend(here.iter().any(is_doubtful).then_some(&station.station));
            new.push(station);
        }

        if !replaced.is_empty() && !self.request.decisions.replace {
            return Err(already_counted(&replaced, &addition.file));
        }
        if new.is_empty() || !replaced.is_empty() {
            ensure_all_read(addition)?;
        }
        // Rows of different levels may overlap, and so may files that name no place at all.
        let sources = counted(self.text_mut()?, target).chain(counted(&mut addition.text, own));
        let levels: BTreeSet<Option<&str>> = sources.map(|source| level(source)).collect();
        let has_counted_place = |station: &&StationCount| {
            let place = adopted.papers.get(&station.constituency).map(|(place, _)| place);
            stored.iter().any(|old| Some(&old.constituency) == place)
        };
        if levels.len() > 1 || levels.contains(&None) {
            doubtful.extend(new.iter().copied().filter(has_counted_place).map(|station| &station.station));
        }
        if !doubtful.is_empty() {
            let names = quoted_names(doubtful.iter().map(|station| station.as_str()));
            let text = msg!("ask-already-counted", names);
            let advice = Answer::advice(msg!("hint-match-place-names"));
            self.request
                .doubt(&confirmation, Question::new(Check::PartsOverlap, addition.file.clone(), text, [advice]))?;
        }
        self.check_electorate(&new, adopted, &addition.file)?;

        if new.is_empty() && !replaced.is_empty() {
            let mut sources = std::mem::take(tables(addition.text.root(), "source"));
            sources.retain(|source| source.get("contest").and_then(Item::as_str) != Some(own.as_str()));
            *tables(addition.text.root(), "source") = sources;
        }
        let stations: BTreeSet<&Id> = replaced.iter().map(|(_, station)| &station.station).collect();
        let has_nothing_new = new.is_empty() && addition.loaded.counts.len() == 1;
        for source in counted(&mut addition.text, own).filter(|_| !has_nothing_new) {
            if !stations.is_empty() {
                if !leave_out(source, &stations) {
                    let why = msg!("new-and-counted-stations");
                    return Err(refused("--replace", why));
                }
                drop_totals(source);
            }
            let prefix = areas.iter().filter_map(|area| column(source, area).cloned());
            let columns: Vec<Value> = prefix.chain(items(column(source, "station"))).collect();
            if !areas.is_empty() {
                set_columns(source, "station", columns);
            }
        }
        drop_placeholders(&mut addition.text, &addition.loaded.findings, own, &stored);
        let findings = self.loaded.findings.clone();
        drop_placeholders(self.text_mut()?, &findings, target, &arrived);
        Ok((new.len(), replaced))
    }

    /// Fails if one of the `arrived` stations is annulled, or lies in an annulled constituency or region.
    fn ensure_not_annulled(&self, arrived: &[StationCount], adopted: &Adopted) -> Result<(), ImportError> {
        let annulments = self.loaded.election.contest(&adopted.target.id).map_or(&[][..], |one| &one.annulments);
        let is_annulled = |new: &&StationCount| {
            let place = adopted.papers.get(&new.constituency).map(|(place, _)| place);
            let region = new.region.as_ref().map(|region| match_key(region.as_str()));
            annulments.iter().any(|annulment| {
                annulment.stations.iter().any(|old| {
                    let theirs = old.region.as_ref().map(|region| match_key(region.as_str()));
                    let is_in_region = theirs.is_none() || region.is_none() || theirs == region;
                    let is_in_place = place == Some(&old.constituency);
                    match annulment.area {
                        Area::Station => is_in_place && is_in_region && may_be_same(&old.station, &new.station),
                        Area::Region => region.is_some() && theirs == region,
                        Area::Constituency => is_in_place,
                    }
                })
            })
        };
        let annulled: Vec<&str> = arrived.iter().filter(is_annulled).map(|new| new.station.as_str()).collect();
        if annulled.is_empty() {
            return Ok(());
        }
        let names = quoted_names(annulled);
        Err(msg!("station-is-annulled", names).into())
    }

    /// Asks whether a stated number of voters includes the `new` stations, because a quorum may depend on it.
    fn check_electorate(&self, new: &[&StationCount], adopted: &Adopted, file: &str) -> Result<(), ImportError> {
        let before = self.loaded.election.contest(&adopted.target.id);
        let Some(before) = before.filter(|before| !is_second(before) && self.request.hints.voters.is_none()) else {
            return Ok(());
        };
        let growing: BTreeSet<&Id> =
            new.iter().filter_map(|station| Some(&adopted.papers.get(&station.constituency)?.0)).collect();
        let counted: BTreeSet<&Id> = self.stations_of(&before.id).iter().map(|station| &station.constituency).collect();
        let stated = growing.intersection(&counted).find_map(|place| before.constituency(place)?.entitled);
        let Some(voters) = stated else { return Ok(()) };
        let text = msg!("ask-voters-include-new", voters);
        let answer = Answer::new([Argument::placeholder("voters", "N")], msg!("choice-new-voter-total"));
        self.request.doubt("voters-differ=late", Question::new(Check::VotersDiffer, file.to_owned(), text, [answer]))
    }
}

/// Fails if a row of the files could not be counted. The election would not show it, unless it counts that row itself.
fn ensure_all_read(addition: &Addition) -> Result<(), ImportError> {
    let uncounted: BTreeSet<_> =
        addition.loaded.set_aside.iter().map(|row| (&row.place.file, row.place.line)).collect();
    let faults =
        addition.loaded.findings.iter().filter(|one| one.severity == Severity::Blocking && !one.lacks_figures());
    let mut faults = faults.filter_map(|fault| Some((fault.place.as_ref()?, &fault.code)));
    match faults.find(|(place, _)| uncounted.contains(&(&place.file, place.line))) {
        Some((place, code)) => Err(msg!("row-not-countable", file = place.file, line = place.line, code).into()),
        None => Ok(()),
    }
}

fn already_counted(replaced: &[Replaced], file: &str) -> ImportError {
    let (names, count) = (quoted_names(replaced.iter().map(|(old, _)| old.station.as_str())), replaced.len() as u64);
    let text = msg!("stations-already-counted", count, names);
    let answers = [
        Answer::new([Argument::placeholder("column", "station=N,M")], msg!("choice-other-stations")),
        Answer::advice(msg!("hint-replace-protocols")),
        Answer::advice(msg!("hint-omit-resent")),
    ];
    ask(Check::PartsOverlap, file.to_owned(), text, answers)
}
