//! Builds one protocol per station from all described files. Several sources may contribute figures to the same
//! contest.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_i18n::msg;
use saylau_manifest::{Description, Layout, Purpose, Rank, SourceSettings, Version, VersionSource};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, ReadFile};
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{RowPlace, Sheet};
use saylau_tally::correction::Corrected;
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::gaps::Gaps;
use super::packed::{Figure, PlaceKey};
use super::protocol::{ProtocolBuilder, ProtocolLine};
use super::rows::{Extract, RejectedFigures, Rejection, fixed_contest};
use super::splitter::Splitter;
use super::{Interner, total_rows};
use crate::count::assemble::{SourceFile, SourceGroup, StationEntry, place, set_aside, station_finding};
use crate::count::corrections::UnreadableCell;
use crate::count::inputs::Inputs;
use crate::count::loaded::StationRows;
use crate::count::readers::source_rows::{
    CellPlace, Origin, Protocol, RejectedAt, RejectedRow, SourceRows, not_on_ballot,
};
use crate::count::readers::versions::select_version;
use crate::count::scope::{Located, PlaceCells, Scope};

/// The figures of all files, with the texts that their codes stand for.
#[derive(Clone, Copy)]
pub(super) struct Extracts<'a> {
    pub texts: &'a Interner,
    pub extracts: &'a [Extract],
}

/// Builds the station protocols from `extracts` and adds them to `readings`, which is indexed by source file.
pub(super) fn build(
    scope: &Scope,
    inputs: &Inputs,
    files: &[ReadFile],
    Extracts { texts, extracts }: Extracts,
    readings: &mut [SourceRows],
) -> Result<(), Error> {
    let mut groups: BTreeMap<SourceGroup, Vec<Vec<StationRun>>> = BTreeMap::new();
    let mut readers = Vec::new();
    for figures in extracts {
        let SourceFile { file, source: source_index } = inputs.source_files[figures.source_file];
        let source = &scope.settings.sources[source_index];
        let Layout::Totals(description) = &source.layout else { continue };
        let (bytes, sheet) = (if description.is_strict() { files[file].bytes.as_ref() } else { None }, OnceCell::new());
        let fixed_contest = fixed_contest(source);
        let reader =
            SourceFileReader { scope, inputs, texts, source, description, figures, fixed_contest, bytes, sheet };
        let group = SourceGroup::new(scope, source_index);
        let contests = groups.entry(group).or_insert_with(|| vec![Vec::new(); scope.settings.contests.len()]);
        reader.distribute(readers.len(), contests, &mut readings[figures.source_file]);
        readers.push(reader);
    }
    let has_layout = |source: &SourceSettings| source.purpose != Purpose::Check && source.layout.free_form().is_none();
    let mut stations = StationAssembler {
        scope,
        readers: &readers,
        readings,
        only_totals: !scope.settings.sources.iter().any(|source| has_layout(source) || source.versions.is_some()),
        builder: ProtocolBuilder::new(&readers),
        spare: None,
        splitter: Splitter::default(),
        figures: Vec::new(),
        location_cache: FxHashMap::default(),
        ids: vec![None; texts.count()],
        rejected: Vec::new(),
    };
    for (contest, runs) in groups.into_values().flat_map(|contests| contests.into_iter().enumerate()) {
        stations.build_contest(contest, runs);
    }
    let rejected = stations.rejected;
    for reader in &readers {
        let reading = &mut readings[reader.figures.source_file];
        match reading.rejected.first() {
            None => reader.compare_totals(reading),
            Some(first) if has_too_many_rejected(scope, reading) => {
                let message = msg!(
                    "too-many-rows-set-aside",
                    most = MAX_REJECTED,
                    line = first.origin.place.line,
                    code = first.code.to_string()
                );
                return Err(Error::new(ErrorKind::Setting, inputs.path(reading.source_file), message)
                    .help(msg!("hint-check-duplicates")));
            }
            Some(_) => {}
        }
    }
    for row in rejected {
        readings[row.origin.source_file].rejected.push(row);
    }
    for reader in readers.iter().filter(|reader| !reader.figures.pending.is_empty()) {
        reader.add_unreadable_cells(&mut readings[reader.figures.source_file]);
    }
    Ok(())
}

/// The rows extracted for one source file, with the settings and interner needed to interpret them.
pub(super) struct SourceFileReader<'a> {
    pub scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    pub texts: &'a Interner,
    source: &'a SourceSettings,
    pub description: &'a Description,
    pub figures: &'a Extract,
    /// The contest of all rows, if the source has a fixed contest.
    fixed_contest: Option<usize>,
    /// The file, if findings point at its cells, and its sheet once one does.
    bytes: Option<&'a Bytes>,
    sheet: OnceCell<Option<Box<Sheet<'a>>>>,
}

impl SourceFileReader<'_> {
    /// Appends this file's runs and rejected rows to the list of their contest. `index` is the index of this reader.
    fn distribute(&self, index: usize, contests: &mut [Vec<StationRun>], reading: &mut SourceRows) {
        let Extract { found, rejected, .. } = self.figures;
        let reader_id = u32::try_from(index).unwrap_or(u32::MAX);
        let station_run = |place: PlaceKey, run| StationRun {
            station: place.station,
            version: self.version(place.version).map(|version| version.rank),
            reader_index: reader_id,
            run,
        };
        let mut contest_cache = FxHashMap::default();
        for (run, place) in found.runs.iter().map(|run| run.place).enumerate() {
            match contest_cache.entry(place.contest).or_insert_with(|| self.contest(place)) {
                Ok(contest) => contests[*contest].push(station_run(place, run)),
                Err(reason) => self.reject_run(reading, run, reason),
            }
        }
        for (RejectedFigures { location, cell, rejection, text }, run) in rejected.iter().zip(found.runs.len()..) {
            let Rejection { place, reason } = rejection;
            let about = place.map_or_default(|place| self.subject(place));
            reading.reject_at(
                self.scope,
                RejectedAt { cell: cell.clone(), place: *location },
                about,
                reason,
                Some(text.clone()),
            );
            // Without a layout, the other rows of the station are rejected too.
            if let Some(place) = *place
                && !self.description.is_strict()
                && let Ok(contest) = self.contest(place)
            {
                contests[contest].push(station_run(place, run));
            }
        }
    }

    /// Rejects every row of a run.
    fn reject_run(&self, reading: &mut SourceRows, run: usize, reason: &Reason) {
        let mut rows = self.figures.found.run_rows(run);
        while let Some(location) = rows.next(&mut Vec::new()) {
            self.reject(reading, location, self.figures.found.runs[run].place, reason);
        }
    }

    fn contest(&self, place: PlaceKey) -> Result<usize, Reason> {
        let name = self.texts.text(place.contest);
        let known = self.fixed_contest.or_else(|| self.scope.contest(name));
        let column = self.figures.columns.contest.first().copied();
        known.ok_or_else(|| Reason { column, ..Reason::new(Code::ContestUnknown) }.text("contest", name))
    }

    fn locate(&self, place: PlaceKey) -> Result<Located, Reason> {
        let columns = &self.figures.columns;
        let spellings = &self.source.ballots.places;
        let named = |column: Option<usize>, text: u32| column.map(|column| (column, self.texts.text(text)));
        let cells = PlaceCells {
            station: columns.station.first().copied(),
            constituency: named(columns.constituency, place.constituency),
            region: named(columns.region, place.region)
                .map(|(column, name)| (column, spellings.get(name).map_or(name, String::as_str))),
        };
        cells.locate(self.scope, self.contest(place)?, self.texts.text(place.station))
    }

    /// Resolves an interned choice name to an account or to an option on the station's ballot paper.
    pub(super) fn resolve_choice(&self, located: &Located, choice: u32) -> Result<ProtocolLine, Reason> {
        let spelling = self.texts.text(choice);
        let reason = |code| Reason { column: self.figures.choice_column, ..Reason::new(code) };
        // A layout joins all cells with `/`, so a spelling this short means that all are empty.
        if self.description.is_strict() && spelling.len() < self.description.choice.len() {
            return Err(reason(Code::CellEmpty));
        }
        let canonical = self.description.meaning(spelling);
        if let Some(account) = Account::from_name(canonical) {
            return Ok(ProtocolLine::Account(account));
        }
        if let Some(option) = self.scope.option_index(located.contest, located.ballot, canonical) {
            return Ok(ProtocolLine::Option(option));
        }
        Err(match self.scope.option(located.contest, canonical) {
            Some(option) => Reason { column: self.figures.choice_column, ..not_on_ballot(option, located) },
            None => reason(Code::OptionUnknown).text("option", spelling),
        })
    }

    /// Rejects one row and reports a finding for the contest and station in `place`.
    fn reject(&self, reading: &mut SourceRows, row: RowPlace, place: PlaceKey, reason: &Reason) {
        if has_too_many_rejected(self.scope, reading) {
            return;
        }
        let open =
            || Sheet::open_with_rules(self.bytes?, self.source.shape(), &self.source.rules, self.scope.file).ok();
        let location = if let Some(sheet) = self.sheet.get_or_init(|| open().map(Box::new)) {
            CellPlace::new(sheet, row, reason.column)
        } else {
            let place = Place { file: self.inputs.path(reading.source_file).to_owned(), line: row.line, column: None };
            CellPlace { place, column: None, sheet_cell: None }
        };
        reading.reject_at(self.scope, RejectedAt { cell: location, place: row }, self.subject(place), reason, None);
    }

    /// Returns the contest and the station's name of a place, as far as they are known.
    fn subject(&self, place: PlaceKey) -> (Option<usize>, Option<&str>) {
        (self.contest(place).ok(), Some(self.texts.text(place.station)).filter(|station| !station.is_empty()))
    }

    pub(super) fn format_location(&self, origin: Origin) -> String {
        format!("{}:{}", self.inputs.path(origin.source_file), origin.place.line)
    }

    /// Returns the version that has this interned name, or else the version of the whole source.
    fn version(&self, name: u32) -> Option<Version> {
        let settings = self.source.versions.as_ref()?;
        match &settings.source {
            VersionSource::Column(_) => settings.order.version(self.texts.text(name)),
            VersionSource::Fixed(version) => Some(version.clone()),
        }
    }

    /// Returns the places whose rows are superseded by another version in the same file.
    fn superseded(&self) -> FxHashSet<PlaceKey> {
        let Some(settings) = &self.source.versions else { return FxHashSet::default() };
        let mut stations = FxHashMap::<(u32, u32), Vec<PlaceKey>>::default();
        for place in self.figures.found.runs.iter().map(|run| run.place) {
            stations.entry((place.contest, place.station)).or_default().push(place);
        }
        let superseded = |places: Vec<PlaceKey>| {
            let versions: Vec<_> = places.iter().map(|place| self.version(place.version)).collect();
            let versions: Vec<_> = versions.iter().map(Option::as_ref).collect();
            let counted = select_version(&versions, Some(&settings.choose)).map(|index| places[index].version);
            places.into_iter().filter(move |place| Some(place.version) != counted)
        };
        stations.into_values().flat_map(superseded).collect()
    }

    /// Reports total rows that do not match the counted rows.
    fn compare_totals(&self, reading: &mut SourceRows) {
        let (source_file, is_nested) = (self.figures.source_file, self.source.ballots.flags.checks_total_rows);
        for total in total_rows::mismatches(self.figures, self.description, self.texts, is_nested, &self.superseded()) {
            let saturate = |number: u128| u64::try_from(number).unwrap_or(u64::MAX);
            let place = Place { file: self.inputs.path(source_file).to_owned(), line: total.line, column: None };
            let mut finding = Finding::new(Code::TotalNotOfRows, Severity::Blocking)
                .at(place)
                .with("option", Value::Text(total.name.to_owned()))
                .with("stated", saturate(total.stated))
                .with("counted", saturate(total.counted));
            let contest = self.fixed_contest.or_else(|| self.scope.contest(self.texts.text(total.contest)));
            finding.contest = contest.map(|contest| self.scope.contest_id(contest).clone());
            if self.scope.file.extra().settles_totals && self.source.purpose == Purpose::Count {
                reading
                    .pending_mismatches
                    .push(total.with_names(finding, |place, choice| self.figure_name(place, choice)));
            } else {
                reading.findings.push(finding);
            }
        }
    }

    /// Records the unreadable cells of the counted rows. Rows that were set aside have findings of their own.
    fn add_unreadable_cells(&self, reading: &mut SourceRows) {
        let rejected: BTreeSet<RowPlace> = reading.rejected.iter().map(|row| row.origin.place).collect();
        for (row, place, figure, reason) in self.figures.pending.iter().filter(|(row, ..)| !rejected.contains(row)) {
            let Ok(Located { contest, station, .. }) = self.locate(*place) else { continue };
            let finding = station_finding(self.scope, self.inputs, reading.origin(*row), (contest, &station), reason);
            let name = self.figure_name(*place, figure.choice);
            reading.unreadable_cells.push(UnreadableCell { finding, name, repeats: figure.repeats });
        }
    }

    fn figure_name(&self, place: PlaceKey, choice: u32) -> Option<total_rows::FigureName> {
        let located = self.locate(place).ok()?;
        let figure = match self.resolve_choice(&located, choice).ok()? {
            ProtocolLine::Account(account) => Corrected::Account(account),
            ProtocolLine::Option(index) => {
                Corrected::Option(self.scope.ballot_paper(located.contest, located.ballot)[index].id.clone())
            }
        };
        Some(([self.scope.contest_id(located.contest).clone(), located.constituency, located.station], figure))
    }
}

/// A reference to a run of rows, or to a rejected row, that belongs to a station.
#[derive(Clone, Copy)]
struct StationRun {
    station: u32,
    version: Option<Rank>,
    /// The index of the file's [`SourceFileReader`].
    reader_index: u32,
    /// The index of the run. Rejected rows are numbered after the last run.
    run: usize,
}

/// Builds the protocols of all stations, one contest at a time.
struct StationAssembler<'a, 'r> {
    scope: &'a Scope<'a>,
    readers: &'a [SourceFileReader<'a>],
    readings: &'r mut [SourceRows],
    /// Whether all counted sources are described tables without versions. If so, each station has only one protocol,
    /// so a protocol's row locations need not be kept.
    only_totals: bool,
    builder: ProtocolBuilder<'a>,
    /// The builder for a station's rows in further files.
    spare: Option<ProtocolBuilder<'a>>,
    splitter: Splitter<'a>,
    figures: Vec<Figure>,
    /// Cache of resolved locations, keyed by reader index and place without the station.
    location_cache: FxHashMap<(usize, PlaceKey), Located>,
    /// Cache of station identifiers, indexed by interned id.
    ids: Vec<Option<Id>>,
    /// The rows of incomplete protocols.
    rejected: Vec<RejectedRow>,
}

impl StationAssembler<'_, '_> {
    /// Builds the protocol of each station of a contest and stores it in the readings.
    fn build_contest(&mut self, contest: usize, mut runs: Vec<StationRun>) {
        // The runs are usually sorted already.
        runs.sort_by_key(|run| (run.station, run.version));
        let stations =
            || runs.chunk_by(|previous, next| (previous.station, previous.version) == (next.station, next.version));
        let mut entries = Vec::with_capacity(stations().count());
        // For each (ballot paper, option) that lacks a figure: the first such row and the number of stations.
        let mut empty: BTreeMap<(usize, usize), (Origin, u64)> = BTreeMap::new();
        let mut gaps = Gaps::default();
        for runs in stations() {
            let Some(mut located) = self.add_station(runs) else { continue };
            let Some(&origin) = self.builder.rows.iter().min() else { continue };
            if let Some(reason) = self.builder.rejection_reason(self.scope, &located) {
                self.builder.rows.sort_unstable();
                // A rejected row has already been reported.
                if self.builder.error_code.is_none() {
                    self.report(origin, &located, &reason);
                }
                self.rejected.extend(set_aside(&self.builder.rows, (located.contest, &located.station), reason.code));
                continue;
            }
            // In a long table, a choice with no votes often has no row, so this needs no warning.
            let reader = &self.readers[runs[0].reader_index as usize];
            let description = reader.description;
            if (description.choice.is_empty() || description.empty_is_zero) && !description.is_strict() {
                self.builder
                    .options_without_figure()
                    .for_each(|option| empty.entry((located.ballot, option)).or_insert((origin, 0)).1 += 1);
            }
            let (votes, accounts) = (self.builder.votes(), self.builder.accounts(description.invalid_excludes_blank));
            if description.checks_gaps {
                gaps.add(reader, &self.builder, &located, &accounts);
            }
            if reader.figures.has_other_figures {
                self.readings[origin.source_file].station_rows.push(station_rows(
                    &self.builder,
                    &located,
                    &accounts,
                    origin.source_file,
                ));
            }
            if self.scope.file.group_by.is_some() {
                located.groups = self.splitter.groups(
                    self.readers,
                    runs.iter().map(|run| (run.reader_index as usize, run.run)),
                    &located,
                );
            }
            self.builder.rows.sort_unstable();
            if self.only_totals && !description.is_strict() {
                for rows in self.builder.rows.chunk_by(|previous, next| previous.source_file == next.source_file) {
                    *self.readings[rows[0].source_file].rows_counted.get_or_insert(0) += rows.len() as u64;
                }
                entries.push(StationEntry::from_protocol(origin, located, Count::of_station(votes, accounts)));
            } else {
                let extra_rows = self.builder.rows[1..].to_vec();
                let version =
                    reader.figures.found.runs.get(runs[0].run).and_then(|run| reader.version(run.place.version));
                let protocol = Protocol { origin, extra_rows, located, version, votes, accounts };
                self.readings[origin.source_file].protocols.push(protocol);
            }
        }
        for (origin, station, name) in gaps.finish(self.scope, contest) {
            let reason = Reason::new(Code::CellEmpty).text("column", name);
            self.readings[origin.source_file].findings.push(station_finding(
                self.scope,
                self.readers[0].inputs,
                origin,
                (contest, &station),
                &reason,
            ));
        }
        let severity =
            if self.scope.file.extra().flags.asks_about_reading { Severity::Note } else { Severity::Warning };
        for ((ballot, option), (first, stations)) in empty {
            let finding = Finding::new(Code::EmptyTakenForZero, severity)
                .at(place(self.readers[0].inputs, first))
                .about(self.scope.contest_id(contest))
                .with("option", self.scope.ballot_paper(contest, ballot)[option].id.clone())
                .with("stations", stations);
            self.readings[first.source_file].findings.push(finding);
        }
        if !entries.is_empty() {
            self.readings[self.readers[runs[0].reader_index as usize].figures.source_file]
                .stations
                .insert(contest, entries);
        }
    }

    /// Adds all runs of one station to the protocol builder and returns the station's location. With a layout, the rows
    /// of each file are checked on their own first, and then against those of earlier files.
    fn add_station(&mut self, runs: &[StationRun]) -> Option<Located> {
        let is_strict = self.readers[0].description.is_strict();
        let mut files = runs.chunk_by(|previous, next| !is_strict || previous.reader_index == next.reader_index);
        let first = self.add_runs(files.next()?)?;
        for runs in files {
            let mut later = self.spare.take().unwrap_or_else(|| ProtocolBuilder::new(self.readers));
            std::mem::swap(&mut self.builder, &mut later);
            let located = self.add_runs(runs);
            std::mem::swap(&mut self.builder, &mut later);
            let Some(located) = located else { continue };
            let rows = self.accepted_rows(runs, &located, &later.rows);
            let rejected = match location_conflict(&first, &located) {
                Some(reason) => vec![(reason, rows.iter().map(|(.., origin)| *origin).collect())],
                None => self.builder.merge(&later, runs[0].reader_index as usize, &located, &rows),
            };
            for (reason, rows) in rejected.iter().filter(|(_, rows)| !rows.is_empty()) {
                self.report(rows[0], &located, reason);
                self.rejected.extend(set_aside(rows, (located.contest, &located.station), reason.code));
            }
            self.spare = Some(later);
        }
        Some(first)
    }

    /// Returns the `accepted` rows among one file's runs, with their figures, sorted by protocol line.
    fn accepted_rows(
        &mut self,
        runs: &[StationRun],
        located: &Located,
        accepted: &[Origin],
    ) -> Vec<(ProtocolLine, Figure, Origin)> {
        let (reader, mut found) = (&self.readers[runs[0].reader_index as usize], Vec::new());
        for run in runs {
            let mut rows = reader.figures.found.run_rows(run.run);
            while let Some(place) = rows.next(&mut self.figures) {
                let (origin, figure) = (Origin { source_file: reader.figures.source_file, place }, self.figures[0]);
                if accepted.binary_search(&origin).is_ok() {
                    found.extend(reader.resolve_choice(located, figure.choice).map(|line| (line, figure, origin)));
                }
            }
        }
        found.sort_by_key(|(line, ..)| *line);
        found
    }

    /// Resets the protocol builder, adds runs of one station to it and returns the station's location.
    fn add_runs(&mut self, runs: &[StationRun]) -> Option<Located> {
        let mut first: Option<(Located, (usize, PlaceKey))> = None;
        for &StationRun { reader_index, run, .. } in runs {
            let (index, reader) = (reader_index as usize, &self.readers[reader_index as usize]);
            let Extract { source_file, found, rejected, .. } = reader.figures;
            let rejected = run.checked_sub(found.runs.len()).map(|location| &rejected[location].rejection);
            let place = rejected.and_then(|row| row.place).unwrap_or_else(|| found.runs[run].place);
            let located = match &mut first {
                // In an unsorted table, each row of a station is a run.
                Some((first, key)) if *key == (index, place) => Ok(&*first),
                Some((first, _)) => self.locate(index, place).and_then(|other| {
                    let column = reader.figures.columns.station.first().copied();
                    location_conflict(first, &other).map_or(Ok(&*first), |reason| Err(Reason { column, ..reason }))
                }),
                slot => self.locate(index, place).map(|located| {
                    self.builder.reset(self.scope, &located);
                    &slot.insert((located, (index, place))).0
                }),
            };
            let located = match located {
                Ok(located) => located,
                Err(reason) => {
                    if rejected.is_none() {
                        reader.reject_run(&mut self.readings[*source_file], run, &reason);
                    }
                    continue;
                }
            };
            if let Some(row) = rejected {
                self.builder.error_code = Some(row.reason.code);
                continue;
            }
            let mut rows = found.run_rows(run);
            while let Some(location) = rows.next(&mut self.figures) {
                if let Err(reason) = self.builder.add_row(
                    index,
                    located,
                    &self.figures,
                    Origin { source_file: *source_file, place: location },
                ) {
                    reader.reject(&mut self.readings[*source_file], location, place, &reason);
                }
            }
        }
        first.map(|(located, _)| located)
    }

    /// Resolves a station's contest, constituency and region. Without a register these do not depend on the station's
    /// name, so they are cached.
    fn locate(&mut self, reader_index: usize, place: PlaceKey) -> Result<Located, Reason> {
        let (reader, key) = (&self.readers[reader_index], (reader_index, PlaceKey { station: 0, group: 0, ..place }));
        if self.scope.register.is_some() {
            return reader.locate(place);
        }
        let id = &mut self.ids[place.station as usize];
        if id.is_none() {
            *id = reader.texts.id(place.station);
        }
        if let (Some(station), Some(cached)) = (id.clone(), self.location_cache.get(&key)) {
            return Ok(Located {
                station,
                region: cached.region.clone(),
                constituency: cached.constituency.clone(),
                groups: None,
                ..*cached
            });
        }
        let located = reader.locate(place)?;
        self.location_cache.insert(key, located.clone());
        Ok(located)
    }

    /// Reports a blocking finding about a station at the row `first`.
    fn report(&mut self, first: Origin, located: &Located, reason: &Reason) {
        let finding =
            station_finding(self.scope, self.readers[0].inputs, first, (located.contest, &located.station), reason);
        self.readings[first.source_file].findings.push(finding);
    }
}

/// Returns the reason to reject a station's later row if its constituency or region differs from the first row's.
fn location_conflict(first: &Located, later: &Located) -> Option<Reason> {
    let differs = |code, name, found: &Id, expected: &Id| {
        Some(Reason::new(code).text(name, found.as_str()).text("register", expected.as_str()))
    };
    if first.constituency != later.constituency {
        return differs(Code::ConstituencyDiffers, "constituency", &later.constituency, &first.constituency);
    }
    match (&later.region, &first.region) {
        (Some(found), Some(expected)) if found != expected => differs(Code::RegionDiffers, "region", found, expected),
        _ => None,
    }
}

/// Returns the lines of one source file that have the votes of a station.
fn station_rows(
    protocol: &ProtocolBuilder,
    located: &Located,
    accounts: &[(Account, u64)],
    source_file: usize,
) -> StationRows {
    let account = |wanted| accounts.iter().find(|(own, _)| *own == wanted).map_or(0, |(_, figure)| u128::from(*figure));
    let invalid = account(Account::Invalid).max(account(Account::Blank) + account(Account::Overvoted));
    let votes: u128 = protocol.options().flatten().map(|(figure, _)| u128::from(figure.number)).sum();
    let rows = protocol.options().flatten().filter(|(_, row)| row.source_file == source_file);
    let mut lines: Vec<u64> = rows.map(|(_, row)| row.place.line).collect();
    lines.dedup();
    StationRows { station: located.station.clone(), lines, ballots: votes + invalid }
}

/// The most rows of a table that can be set aside. Each has a finding, which takes several kilobytes in a result.
const MAX_REJECTED: usize = 100_000;

/// Returns `true` if a table has too many rows set aside to be counted. Earlier releases had no limit.
fn has_too_many_rejected(scope: &Scope, reading: &SourceRows) -> bool {
    reading.rejected.len() > MAX_REJECTED && scope.file.release.is_none()
}
