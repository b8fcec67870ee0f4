//! Resolves the input files of all sources and dispatches each to the reader for its layout.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_manifest::{ElectionFile, Layout, Settings};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::OpenSettings;
use saylau_sources::sheet::{RowPlace, Sheet, row_text};
use saylau_tally::finding::{Place, SetAside, Source};
use toml::Spanned;

use super::Input;
use super::assemble::SourceFile;
use super::options::Options;
use super::part_stations::reject_shared_stations;
use super::readers::mapping::MappingCache;
use super::readers::selection::{Selected, rows_read};
use super::readers::source_rows::{Origin, RejectedRow, SourceRows};
use super::readers::{ballot_groups, choice, cvr, marks, part};
use super::scope::Scope;
use super::totals::{self, Totals};

/// An input file with its opening options. Two sheets of one workbook are two input files.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct InputFile {
    /// The path of the file, relative to the election folder.
    pub path: String,
    /// The options for opening the file, such as its encoding, delimiter and sheet.
    pub opening: OpenSettings,
}

/// All input files and the sources that read them.
pub(crate) struct Inputs {
    /// The files, sorted by path.
    pub files: Vec<InputFile>,
    /// The (file, source) pairs, sorted. Elsewhere a "source file" is an index into this list.
    pub source_files: Vec<SourceFile>,
}

/// The row counts of one source file, and the column mapping it was read with.
#[derive(Clone, Copy)]
pub(crate) struct RowCounts {
    /// The number of data rows.
    pub read: u64,
    /// The number of skipped rows, which are not included in `read`.
    pub skipped: u64,
    /// The index of the column mapping.
    pub mapping: Option<u64>,
}

/// A file with the rows read for each of its source files, or `None` if no source file needs it in memory.
type InMemoryFile = (Option<ReadFile>, Vec<SourceRows>);

impl Inputs {
    /// Expands the file patterns of all sources into files and source files.
    pub(crate) fn new(
        folder: &Folder,
        election: &ElectionFile,
        settings: &Settings,
        options: &Options,
    ) -> Result<Self, Error> {
        let mut used: BTreeMap<InputFile, BTreeSet<usize>> = BTreeMap::new();
        for (source_index, source) in settings.sources.iter().enumerate() {
            for pattern in &source.files {
                let paths =
                    folder.matching(pattern.get_ref()).map_err(|error| error.spot_in(election, pattern.span()))?;
                for path in paths {
                    let file = InputFile { path: path.clone(), opening: options.with_limit(&source.opening) };
                    if !used.entry(file).or_default().insert(source_index) {
                        return Err(election.error_at(pattern.span(), msg!("source-lists-file-twice", path)));
                    }
                }
            }
        }
        let source_files = used.values().enumerate();
        let source_files = source_files
            .flat_map(|(file, sources)| sources.iter().map(move |&source| SourceFile { file, source }))
            .collect();
        Ok(Self { files: used.into_keys().collect(), source_files })
    }

    /// Returns the source file indices of a source, in file order.
    pub(crate) fn files_of_source(&self, source: usize) -> Vec<usize> {
        (0..self.source_files.len()).filter(|&source_file| self.source_files[source_file].source == source).collect()
    }

    /// Returns the path of a source file's file.
    pub(crate) fn path(&self, source_file: usize) -> &str {
        &self.file(source_file).path
    }

    /// Returns the input file of a source file.
    pub(crate) fn file(&self, source_file: usize) -> &InputFile {
        &self.files[self.source_files[source_file].file]
    }

    /// Returns the contiguous range of source file indices of each file.
    pub(crate) fn source_file_ranges(&self) -> Vec<Range<usize>> {
        let start = |file| self.source_files.partition_point(|source_file| source_file.file < file);
        (0..self.files.len()).map(|file| start(file)..start(file + 1)).collect()
    }

    /// Reads every file with the reader for its layout. Returns the files in order, and one reading per source file in order.
    pub(crate) fn read(
        &self,
        scope: &Scope,
        input: Input,
        mut totals: Totals,
    ) -> Result<(Vec<ReadFile>, Vec<SourceRows>), Error> {
        let sources = &scope.settings.sources;
        let is_cvr = |source: &usize| matches!(sources[*source].layout, Layout::Cvr { .. });
        let cvr_sources: Vec<usize> = (0..sources.len()).filter(is_cvr).collect();
        let has_own_reader = |source: &usize| is_cvr(source) || sources[*source].layout.free_form().is_some();
        let mut excluded =
            (0..sources.len()).filter(has_own_reader).flat_map(|source| self.files_of_source(source)).collect();
        let mut streamed = Vec::new();
        if sources.iter().any(|source| source.layout.contains_ballots()) {
            streamed = input.files.ballots(scope.file.reading_settings()?, || {
                let mut counted = ballot_groups::count(scope, input, self, &excluded)?;
                counted.extend(cvr::count(scope, input, self, &cvr_sources)?);
                cvr::weights::check_sums(scope, self, &counted)?;
                Ok(counted)
            })?;
        }
        excluded.extend(streamed.iter().map(|(source_file, ..)| *source_file));
        let mut files = Vec::new();
        let mut readings = Vec::new();
        for (file, file_readings) in self.read_in_memory(scope, input, &excluded)? {
            files.push(file);
            readings.extend(file_readings);
        }
        streamed.append(&mut totals.readings);

        for (source_file, file, reading) in streamed {
            let slot = &mut files[self.source_files[source_file].file];
            slot.iter().try_for_each(|other| ensure_same(self.path(source_file), other, &file.sha256, file.length))?;
            slot.get_or_insert(file);
            readings.push(reading);
        }
        readings.sort_by_key(|reading| reading.source_file);
        let files =
            files.into_iter().collect::<Option<Vec<_>>>().ok_or_else(|| Error::internal("a file was not read"))?;
        totals.build_protocols(scope, self, &files, &mut readings)?;
        self.reject_duplicate_files(scope, &files, &readings)?;
        reject_shared_stations(scope, self, &mut readings);
        Ok((files, readings))
    }

    /// Returns an error if a source has two files with identical content, because their votes would count twice.
    fn reject_duplicate_files(&self, scope: &Scope, files: &[ReadFile], readings: &[SourceRows]) -> Result<(), Error> {
        let from_name = |column: &Spanned<ColumnName>| matches!(column.get_ref(), ColumnName::File(_));
        let mut first: BTreeMap<(usize, &str, u64), &str> = BTreeMap::new();
        for reading in readings.iter().filter(|reading| reading.rows > 0) {
            let SourceFile { file, source } = self.source_files[reading.source_file];
            let settings = &scope.settings.sources[source];
            let mut places = settings.station.iter().chain(&settings.region).chain(&settings.constituency);
            // These sources are exempt: small stations may have identical figures, only one of several versions is
            // counted, and duplicate lower-level results are reported elsewhere.
            if places.any(from_name) || settings.versions.is_some() || settings.is_result {
                continue;
            }
            let path = self.path(reading.source_file);
            let other = *first.entry((source, &files[file].sha256, files[file].length)).or_insert(path);
            if other != path {
                return Err(Error::duplicate_file(path, other));
            }
        }
        Ok(())
    }

    /// Reads files into memory in parallel, for all source files except the `excluded` ones, which other readers handle.
    fn read_in_memory(
        &self,
        scope: &Scope,
        input: Input,
        excluded: &BTreeSet<usize>,
    ) -> Result<Vec<InMemoryFile>, Error> {
        let cache = MappingCache::default();
        let files: Vec<Result<_, Error>> = self
            .files
            .par_iter()
            .zip(self.source_file_ranges())
            .map(|(file, uses)| {
                let uses: Vec<usize> = uses.filter(|source_file| !excluded.contains(source_file)).collect();
                if uses.is_empty() {
                    return Ok((None, Vec::new()));
                }
                let bytes = input.files.text(input.folder, file)?;
                let readings = uses
                    .iter()
                    .map(|&source_file| self.read_source_file(scope, &bytes, source_file, &cache))
                    .collect::<Result<_, _>>()?;
                if let Some(progress) = input.options.progress {
                    progress(bytes.length);
                }
                let (sha256, length, read_as) = (bytes.sha256.clone(), bytes.length, bytes.read_as.clone());
                Ok((Some(ReadFile { sha256, length, read_as, bytes: Some(bytes) }), readings))
            })
            .collect();
        // Report the first error in file order, regardless of which thread failed first.
        files.into_iter().collect()
    }

    /// Parses an in-memory file for one source file, with the reader for its source's layout.
    fn read_source_file(
        &self,
        scope: &Scope,
        bytes: &Bytes,
        source_file: usize,
        cache: &MappingCache,
    ) -> Result<SourceRows, Error> {
        let source = &scope.settings.sources[self.source_files[source_file].source];
        let mut sheet = Sheet::open_with_rules(bytes, source.shape(), &source.rules, scope.file)?
            .with_min_cells(source.ballots.min_cells);
        let mut reading = SourceRows { source_file, ..SourceRows::default() };
        match &source.layout {
            Layout::Totals(description) => match scope.parts.get(&self.source_files[source_file].source) {
                Some(signed) => {
                    ensure_unchanged(&bytes.path, &signed.results_sha256, &bytes.sha256)?;
                    part::read(scope, source, signed, &mut sheet, &mut reading)?;
                }
                None => reading = totals::read_strictly(scope, source, description, source_file, &mut sheet)?,
            },
            Layout::Choice { .. } => choice::read(scope, source, &mut sheet, &mut reading)?,
            Layout::Marks { .. } => marks::read(scope, source, &mut sheet, &mut reading)?,
            Layout::Cvr { .. } => return Err(Error::internal("this layout has a dedicated reader")),
        }
        reading.mapping = reading.mapping.map(|mapping| cache.intern(mapping));
        reading.skipped = sheet.skipped();
        if source.is_result {
            // A result's other rows are sums of its station rows, and all of its columns are known.
            (reading.selected, reading.unused) = (None, None);
        }
        Ok(reading)
    }

    /// Summarises each file for the result: its digest and the rows read, counted and set aside. A row counts as set
    /// aside if any source sets it aside.
    pub(crate) fn sources(
        &self,
        files: &[ReadFile],
        rows: &[RowCounts],
        selected: &[Option<Selected>],
        counted: &[u64],
        rejected: &[RejectedRow],
    ) -> Vec<Source> {
        let mut lines: BTreeMap<usize, BTreeSet<(u64, usize)>> = BTreeMap::new();
        for row in rejected {
            let RowPlace { line, start, .. } = row.origin.place;
            lines.entry(self.source_files[row.origin.source_file].file).or_default().insert((line, start));
        }
        let mut sources = Vec::new();
        for ((file, read), uses) in files.iter().enumerate().zip(self.source_file_ranges()) {
            let read_by: Vec<_> =
                uses.clone().map(|source_file| (rows[source_file].read, selected[source_file].as_ref())).collect();
            let rows_read = rows_read(&read_by);
            let rows_set_aside = match uses.len() {
                1 => rows_read - counted[uses.start],
                _ => u64::try_from(lines.get(&file).map_or(0, BTreeSet::len)).unwrap_or(u64::MAX),
            };
            let mut mappings = Vec::new();
            for index in uses.clone().filter_map(|source_file| rows[source_file].mapping) {
                if !mappings.contains(&index) {
                    mappings.push(index);
                }
            }
            sources.push(Source {
                path: self.files[file].path.clone(),
                sha256: read.sha256.clone(),
                read_as: read.read_as.clone(),
                rows_skipped: uses.map(|source_file| rows[source_file].skipped).max().unwrap_or(0),
                bytes: read.length,
                rows_read,
                rows_counted: rows_read - rows_set_aside,
                rows_set_aside,
                mappings,
            });
        }
        sources
    }

    /// Reloads streamed tables that have rows set aside, so that those rows can be quoted.
    pub(crate) fn reload_for_quoting(
        &self,
        scope: &Scope,
        folder: &Folder,
        files: &mut [ReadFile],
        rejected: &[RejectedRow],
    ) -> Result<(), Error> {
        for row in rejected.iter().filter(|row| row.row.is_none()) {
            let SourceFile { file, source } = self.source_files[row.origin.source_file];
            if files[file].bytes.is_none() && matches!(scope.settings.sources[source].layout, Layout::Totals(_)) {
                let bytes = folder.read_text(&self.files[file].path, &self.files[file].opening)?;
                ensure_same(&bytes.path, &files[file], &bytes.sha256, bytes.length)?;
                files[file].bytes = Some(bytes);
            }
        }
        Ok(())
    }

    /// Lists the rows set aside, with their text from the files. A row that several sources set aside for the same
    /// reason is listed once.
    pub(crate) fn set_aside(&self, scope: &Scope, files: &[ReadFile], rejected: &[RejectedRow]) -> Vec<SetAside> {
        let mut listed = BTreeMap::new();
        let mut rows = Vec::new();
        for rejected in rejected {
            let Origin { source_file, place } = rejected.origin;
            let SourceFile { file, source } = self.source_files[source_file];
            if *listed.entry((file, place, rejected.code, &rejected.row)).or_insert(source_file) != source_file {
                continue;
            }
            let row = match (&rejected.row, &files[file].bytes) {
                // Quoting a ballot next to its station and number would break ballot secrecy.
                _ if scope.settings.sources[source].layout.contains_ballots() => String::new(),
                (Some(text), _) => text.clone(),
                (None, Some(bytes)) => row_text(bytes, place),
                (None, None) => String::new(),
            };
            let place = Place { file: self.files[file].path.clone(), line: place.line, column: None };
            rows.push(SetAside { place, code: rejected.code.to_string(), row });
        }
        rows.sort();
        rows
    }
}

/// Returns an error unless a file still has this digest or, if one was not computed, this length.
fn ensure_same(path: &str, file: &ReadFile, sha256: &str, length: u64) -> Result<(), Error> {
    if file.sha256.is_empty() || sha256.is_empty() {
        return ensure_unchanged(path, &file.length.to_string(), &length.to_string());
    }
    ensure_unchanged(path, &file.sha256, sha256)
}

/// Returns an error if a file's digest or length has changed since it was first read.
fn ensure_unchanged(path: &str, expected: &str, actual: &str) -> Result<(), Error> {
    if expected == actual {
        return Ok(());
    }
    let message = msg!("file-digest-changed", expected, actual);
    Err(Error::new(ErrorKind::Unreadable, path, message).help(msg!("hint-retry-when-written")))
}
