//! Builds one protocol per station from all described files. Sources of the same contest complement each other.

use std::collections::BTreeMap;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_definition::{ContestOf, Description, Layout, Purpose, SourceSettings};
use saylau_sheets::folder::ReadFile;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::RowPlace;
use saylau_tally::correction::Corrected;
use saylau_tally::count::{Account, Count, StationCount};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::found::{Figure, PlaceKey};
use super::protocol::ProtocolBuilder;
use super::rows::{Extract, RejectedRow};
use super::{Described, Interner, totals};
use crate::assemble::{StationEntry, location_conflict, place};
use crate::inputs::Inputs;
use crate::readers::long::ProtocolLine;
use crate::readers::source_rows::{CellPlace, Origin, Protocol, SetAsideRow, SourceRows};
use crate::scope::{Located, PlaceCells, Scope};

/// The sources that form one count: `None` for all counted sources, or the index of one cross-check source.
type SourceGroup = Option<usize>;

/// Builds the station protocols from all described files; returns (usage, file, rows) for each usage.
pub(crate) fn readings(scope: &Scope, inputs: &Inputs, described: Described) -> Vec<(usize, ReadFile, SourceRows)> {
    let Described { texts, uses } = described;
    let mut groups: BTreeMap<SourceGroup, Vec<Vec<StationRun>>> = BTreeMap::new();
    let (mut all, mut readings) = (Vec::new(), Vec::new());
    for figures in &uses {
        let number = inputs.usages[figures.usage].source;
        let source = &scope.settings.sources[number];
        let Layout::Described(description) = &source.layout else { continue };
        let mut reading = SourceRows {
            usage: figures.usage,
            rows: figures.found.rows + figures.refused.len() as u64,
            selected: figures.selected.clone(),
            skipped: figures.skipped.clone(),
            unused: Some(figures.unused.clone()),
            mapping: Some(Arc::new(figures.mapping.clone())),
            ..SourceRows::default()
        };
        let only = match source.contest {
            ContestOf::Source(contest) => Some(contest),
            ContestOf::Columns(_) | ContestOf::File => None,
        };
        let using = UsageReader { scope, inputs, texts: &texts, description, figures, only };
        let group = (source.purpose == Purpose::Check).then_some(number);
        let contests = groups.entry(group).or_insert_with(|| vec![Vec::new(); scope.settings.contests.len()]);
        using.distribute(all.len(), contests, &mut reading);
        all.push(using);
        readings.push(reading);
    }
    let has_layout =
        |source: &SourceSettings| source.purpose == Purpose::Count && !matches!(source.layout, Layout::Described(_));
    let mut stations = StationAssembler {
        scope,
        all: &all,
        readings: &mut readings,
        only_described: !scope.settings.sources.iter().any(has_layout),
        station: ProtocolBuilder::new(&all),
        figures: Vec::new(),
        location_cache: FxHashMap::default(),
        ids: vec![None; texts.count()],
        aside: Vec::new(),
    };
    for (contest, arrivals) in groups.into_values().flat_map(|contests| contests.into_iter().enumerate()) {
        stations.build_contest(contest, arrivals);
    }
    let aside = stations.aside;
    for (using, reading) in all.iter().zip(&mut readings).filter(|(_, reading)| reading.aside.is_empty()) {
        using.compare_totals(reading);
    }
    for row in aside {
        reading_mut(&mut readings, row.origin.usage).aside.push(row);
    }
    uses.into_iter().zip(readings).map(|(figures, reading)| (figures.usage, figures.file, reading)).collect()
}

/// The rows extracted for one usage, with the settings and interner needed to interpret them.
pub(super) struct UsageReader<'a> {
    pub scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    pub texts: &'a Interner,
    pub description: &'a Description,
    figures: &'a Extract,
    /// The contest of all rows, if the source fixes it.
    only: Option<usize>,
}

impl UsageReader<'_> {
    /// Distributes this file's runs and rejected rows to their contests' lists. `number` is this reader's index.
    fn distribute(&self, number: usize, contests: &mut [Vec<StationRun>], reading: &mut SourceRows) {
        let Extract { found, refused, .. } = self.figures;
        let using = u32::try_from(number).unwrap_or(u32::MAX);
        let mut known = FxHashMap::default();
        for (run, place) in found.runs.iter().map(|run| run.place).enumerate() {
            match known.entry(place.contest).or_insert_with(|| self.contest(place)) {
                Ok(contest) => contests[*contest].push(StationRun { station: place.station, using, run }),
                Err(reason) => self.refuse_run(reading, run, reason),
            }
        }
        for (RejectedRow { at, cell, place, reason, text }, run) in refused.iter().zip(found.runs.len()..) {
            refuse(self, reading, cell.clone(), *at, *place, reason, Some(text.clone()));
            if let Some(place) = *place
                && let Ok(contest) = self.contest(place)
            {
                contests[contest].push(StationRun { station: place.station, using, run });
            }
        }
    }

    /// Sets aside every row of a run.
    fn refuse_run(&self, reading: &mut SourceRows, run: usize, reason: &Reason) {
        let mut rows = self.figures.found.run_rows(run);
        while let Some(at) = rows.next(&mut Vec::new()) {
            self.refuse(reading, at, self.figures.found.runs[run].place, reason);
        }
    }

    fn contest(&self, place: PlaceKey) -> Result<usize, Reason> {
        let name = self.texts.text(place.contest);
        let known = self.only.or_else(|| self.scope.contest(name));
        let column = self.figures.columns.contest.first().copied();
        known.ok_or_else(|| Reason { column, ..Reason::new(Code::ContestUnknown) }.text("contest", name))
    }

    fn locate(&self, place: PlaceKey) -> Result<Located, Reason> {
        let columns = &self.figures.columns;
        let named = |column: Option<usize>, text: u32| column.map(|column| (column, self.texts.text(text)));
        let told = PlaceCells {
            station: columns.station.first().copied(),
            constituency: named(columns.constituency, place.constituency),
            region: named(columns.region, place.region),
        };
        told.locate(self.scope, self.contest(place)?, self.texts.text(place.station))
    }

    /// Resolves an interned choice name to an account or to an option on the station's ballot paper.
    pub fn resolve_choice(&self, located: &Located, choice: u32) -> Result<ProtocolLine, Reason> {
        let written = self.texts.text(choice);
        let called = self.description.choices.get(written).map_or(written, String::as_str);
        if let Some(account) = Account::from_name(called) {
            return Ok(ProtocolLine::Account(account));
        }
        if let Some(option) = self.scope.option_index(located.contest, located.ballot, called) {
            return Ok(ProtocolLine::Option(option));
        }
        Err(match self.scope.option(located.contest, called) {
            Some(option) => Reason::new(Code::OptionNotOnBallot)
                .option("option", option.clone())
                .text("constituency", located.constituency.as_str()),
            None => Reason::new(Code::OptionUnknown).text("option", written),
        })
    }

    /// Sets one row aside, with a finding about the contest and station in `place`.
    fn refuse(&self, reading: &mut SourceRows, row: RowPlace, place: PlaceKey, reason: &Reason) {
        let at = Place { file: self.inputs.path(reading.usage).to_owned(), line: row.line, column: None };
        let at = CellPlace { place: at, column: None, in_sheet: None };
        refuse(self, reading, at, row, Some(place), reason, None);
    }

    pub fn location_text(&self, origin: Origin) -> String {
        format!("{}:{}", self.inputs.path(origin.usage), origin.place.line)
    }

    /// Reports total rows that do not match the counted rows.
    fn compare_totals(&self, reading: &mut SourceRows) {
        let usage = self.figures.usage;
        let is_revised = self.scope.settings.sources[self.inputs.usages[usage].source].is_revised();
        for total in totals::mismatches(self.figures, self.description, self.texts, is_revised) {
            let whole = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
            let place = Place { file: self.inputs.path(usage).to_owned(), line: total.line, column: None };
            let mut finding = Finding::new(Code::TotalNotOfRows, Severity::Blocking)
                .at(place)
                .with("option", Value::Text(total.name.to_owned()))
                .with("stated", whole(total.stated))
                .with("counted", whole(total.counted));
            let contest = self.only.or_else(|| self.scope.contest(self.texts.text(total.contest)));
            finding.contest = contest.map(|contest| self.scope.contest_id(contest).clone());
            if self.scope.file.settles_totals()
                && self.scope.settings.sources[self.inputs.usages[usage].source].purpose == Purpose::Count
            {
                reading.wrong_totals.push(total.with_names(finding, |place, choice| self.figure_name(place, choice)));
            } else {
                reading.findings.push(finding);
            }
        }
    }

    fn figure_name(&self, place: PlaceKey, choice: u32) -> Option<totals::FigureName> {
        let located = self.locate(place).ok()?;
        let figure = match self.resolve_choice(&located, choice).ok()? {
            ProtocolLine::Account(account) => Corrected::Account(account),
            ProtocolLine::Option(at) => {
                Corrected::Option(self.scope.ballot(located.contest, located.ballot)[at].id.clone())
            }
        };
        Some(([self.scope.contest_id(located.contest).clone(), located.constituency, located.station], figure))
    }
}

/// A reference to a run of rows, or to a rejected row, that belongs to a station.
#[derive(Clone, Copy)]
struct StationRun {
    station: u32,
    /// The index of the file's [`UsageReader`].
    using: u32,
    /// The index of the run. Rejected rows are numbered after the last run.
    run: usize,
}

/// Builds the protocols of all stations, one contest at a time.
struct StationAssembler<'a> {
    scope: &'a Scope<'a>,
    all: &'a [UsageReader<'a>],
    readings: &'a mut [SourceRows],
    /// Whether only described sources are counted. Then no other reader can have the same stations, and a protocol's
    /// row locations need not be kept.
    only_described: bool,
    station: ProtocolBuilder<'a>,
    figures: Vec<Figure>,
    /// Cache of resolved locations, keyed by reader index and place without the station.
    location_cache: FxHashMap<(usize, PlaceKey), Located>,
    /// Cache of station identifiers, indexed by interned id.
    ids: Vec<Option<Id>>,
    /// The rows of incomplete protocols.
    aside: Vec<SetAsideRow>,
}

impl StationAssembler<'_> {
    /// Builds the protocol of each station of a contest and stores it in the readings.
    fn build_contest(&mut self, contest: usize, mut arrivals: Vec<StationRun>) {
        // Most often they are in order already.
        arrivals.sort_by_key(|arrival| arrival.station);
        let stations = || arrivals.chunk_by(|one, next| one.station == next.station);
        let mut entries = Vec::with_capacity(stations().count());
        // For each (ballot paper, option) that lacks a figure: the first such row and the number of stations.
        let mut empty: BTreeMap<(usize, usize), (Origin, u64)> = BTreeMap::new();
        for arrivals in stations() {
            let Some(located) = self.take(arrivals) else { continue };
            self.station.rows.sort_unstable();
            let Some(&origin) = self.station.rows.first() else { continue };
            if let Some(reason) = self.station.rejection_reason(self.scope, &located) {
                self.set_aside(origin, &located, &reason);
                continue;
            }
            // If rows name their choices, a choice without votes often has no row, which needs no warning.
            let description = self.all[arrivals[0].using as usize].description;
            if description.choice.is_empty() || description.empty_is_zero {
                self.station
                    .without_figure()
                    .for_each(|option| empty.entry((located.ballot, option)).or_insert((origin, 0)).1 += 1);
            }
            let (votes, accounts) = (self.station.votes(), self.station.accounts());
            if self.only_described {
                for rows in self.station.rows.chunk_by(|one, next| one.usage == next.usage) {
                    *reading_mut(self.readings, rows[0].usage).counted_apart.get_or_insert(0) += rows.len() as u64;
                }
                let Located { station, region, constituency, .. } = located;
                let count = StationCount { station, region, constituency, count: Count::of_station(votes, accounts) };
                entries.push(StationEntry::of_protocol(origin, count));
            } else {
                let more = self.station.rows[1..].to_vec();
                let protocol = Protocol { origin, more, located, version: None, votes, accounts };
                reading_mut(self.readings, origin.usage).protocols.push(protocol);
            }
        }
        for ((ballot, option), (first, stations)) in empty {
            let finding = Finding::new(Code::EmptyTakenForZero, Severity::Warning)
                .at(place(self.all[0].inputs, first))
                .about(self.scope.contest_id(contest))
                .with("option", self.scope.ballot(contest, ballot)[option].id.clone())
                .with("stations", stations);
            reading_mut(self.readings, first.usage).findings.push(finding);
        }
        if !entries.is_empty() {
            self.readings[arrivals[0].using as usize].stations.insert(contest, entries);
        }
    }

    /// Enters all runs of one station into the protocol builder and returns the station's location.
    fn take(&mut self, arrivals: &[StationRun]) -> Option<Located> {
        let mut first: Option<(Located, (usize, PlaceKey))> = None;
        for &StationRun { using: number, run, .. } in arrivals {
            let (number, using) = (number as usize, &self.all[number as usize]);
            let Extract { usage, found, refused, .. } = using.figures;
            let refused = run.checked_sub(found.runs.len()).map(|at| &refused[at]);
            let place = refused.and_then(|row| row.place).unwrap_or_else(|| found.runs[run].place);
            let located = match &mut first {
                // In an unsorted table, each row of a station is a run.
                Some((first, key)) if *key == (number, place) => Ok(&*first),
                Some((first, _)) => self
                    .locate(number, place)
                    .and_then(|other| location_conflict(first, &other).map_or(Ok(&*first), Err)),
                none => self.locate(number, place).map(|located| {
                    self.station.begin(self.scope, &located);
                    &none.insert((located, (number, place))).0
                }),
            };
            let located = match located {
                Ok(located) => located,
                Err(reason) => {
                    if refused.is_none() {
                        using.refuse_run(&mut self.readings[number], run, &reason);
                    }
                    continue;
                }
            };
            if let Some(row) = refused {
                self.station.unread = Some(row.reason.code);
                continue;
            }
            let mut rows = found.run_rows(run);
            while let Some(at) = rows.next(&mut self.figures) {
                if let Err(reason) =
                    self.station.take(number, located, &self.figures, Origin { usage: *usage, place: at })
                {
                    using.refuse(&mut self.readings[number], at, place, &reason);
                }
            }
        }
        first.map(|(located, _)| located)
    }

    /// Resolves a station's contest, constituency and region. Without a register these do not depend on the station's
    /// name, so they are cached.
    fn locate(&mut self, number: usize, place: PlaceKey) -> Result<Located, Reason> {
        let (using, key) = (&self.all[number], (number, PlaceKey { station: 0, ..place }));
        if self.scope.register.is_some() {
            return using.locate(place);
        }
        let id = &mut self.ids[place.station as usize];
        if id.is_none() {
            *id = using.texts.id(place.station);
        }
        if let (Some(station), Some(Located { contest, region, constituency, ballot, .. })) =
            (id.clone(), self.location_cache.get(&key))
        {
            let (region, constituency) = (region.clone(), constituency.clone());
            return Ok(Located { contest: *contest, station, region, constituency, ballot: *ballot });
        }
        let located = using.locate(place)?;
        self.location_cache.insert(key, located.clone());
        Ok(located)
    }

    /// Sets aside all rows of the current protocol, with a finding at `first` unless a rejected row already has one.
    fn set_aside(&mut self, first: Origin, located: &Located, reason: &Reason) {
        if self.station.unread.is_none() {
            let mut finding = Finding::new(reason.code, Severity::Blocking).at(place(self.all[0].inputs, first));
            finding = finding.about(self.scope.contest_id(located.contest)).station(&located.station);
            finding.values.extend(reason.values.iter().map(|(name, value)| ((*name).to_owned(), value.clone())));
            reading_mut(self.readings, first.usage).findings.push(finding);
        }
        let about = || (Some(located.contest), Some(located.station.clone()));
        self.aside.extend(self.station.rows.iter().map(|&origin| SetAsideRow {
            origin,
            code: reason.code,
            about: about(),
            row: None,
        }));
    }
}

/// Finds the reading of a usage by binary search; `readings` is sorted by usage.
fn reading_mut(readings: &mut [SourceRows], usage: usize) -> &mut SourceRows {
    &mut readings[readings.partition_point(|reading| reading.usage < usage)]
}

fn refuse(
    using: &UsageReader,
    reading: &mut SourceRows,
    cell: CellPlace,
    at: RowPlace,
    place: Option<PlaceKey>,
    reason: &Reason,
    text: Option<String>,
) {
    let contest = place.and_then(|place| using.contest(place).ok());
    let station = place.map(|place| using.texts.text(place.station)).filter(|station| !station.is_empty());
    reading.refuse_at(using.scope, cell, at, (contest, station), reason, text);
}
