//! Resolves the input files of all sources and dispatches each to the reader for its layout.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rayon::prelude::*;
use saylau_tally::finding::{Place, SetAside, Source};
use saylau_tally::message::say;
use toml::Spanned;

use crate::assemble::Usage;
use crate::below::stations::set_shared_aside;
use crate::described::{self, Described};
use crate::grouped::DraftHints;
use crate::load::Options;
use crate::readers::mapping::MappingCache;
use crate::readers::selection::rows_read;
use crate::readers::source_rows::{Origin, SetAsideRow, SourceRows};
use crate::readers::{ballot_groups, ballot_source, choice, columns, cvr, long, marks, part, wide};
use crate::scope::Scope;
use saylau_definition::{ElectionFile, Layout, Settings};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, Folder, ReadFile};
use saylau_sheets::opening::Wanted;
use saylau_sheets::sheet::{RowPlace, Sheet, row_text};

/// An input file with its opening options. Two sheets of one workbook are two input files.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct InputFile {
    /// The file, relative to the election's folder.
    pub path: String,
    /// The options for opening the file, such as its encoding, delimiter and sheet.
    pub opening: Wanted,
}

/// All input files, and which source reads which.
pub(crate) struct Inputs {
    /// The files in the order of their paths.
    pub files: Vec<InputFile>,
    /// The (file, source) pairs, sorted. Elsewhere a "usage" is an index into this list.
    pub usages: Vec<Usage>,
}

/// The row counts of one usage, and the column mapping it was read with.
#[derive(Clone, Copy)]
pub(crate) struct RowCounts {
    /// Data rows.
    pub read: u64,
    /// Skipped rows, which are not included in `read`.
    pub skipped: u64,
    /// The index of the column mapping.
    pub mapping: Option<u64>,
}

/// A file read into memory, with the rows read for each of its usages.
type ReadWhole = (ReadFile, Vec<SourceRows>);

impl Inputs {
    /// Expands the file patterns of all sources into files and usages.
    pub(crate) fn new(
        folder: &Folder,
        election: &ElectionFile,
        settings: &Settings,
        options: &Options,
    ) -> Result<Self, Error> {
        let mut used: BTreeMap<InputFile, BTreeSet<usize>> = BTreeMap::new();
        for (number, source) in settings.sources.iter().enumerate() {
            for pattern in &source.files {
                let paths =
                    folder.matching(pattern.get_ref()).map_err(|error| error.spot_in(election, pattern.span()))?;
                for path in paths {
                    let file = InputFile { path: path.clone(), opening: options.bounded(&source.opening) };
                    if !used.entry(file).or_default().insert(number) {
                        return Err(election.complain(pattern.span(), say!("the source names `{path}` twice")));
                    }
                }
            }
        }
        let usages = used.values().enumerate();
        let usages =
            usages.flat_map(|(file, sources)| sources.iter().map(move |&source| Usage { file, source })).collect();
        Ok(Self { files: used.into_keys().collect(), usages })
    }

    /// The usage indices of a source, in file order.
    pub(crate) fn usages_of(&self, source: usize) -> Vec<usize> {
        (0..self.usages.len()).filter(|&usage| self.usages[usage].source == source).collect()
    }

    /// The path of a usage's file.
    pub(crate) fn path(&self, usage: usize) -> &str {
        &self.files[self.usages[usage].file].path
    }

    /// The input file of a usage.
    pub(crate) fn file(&self, usage: usize) -> &InputFile {
        &self.files[self.usages[usage].file]
    }

    /// The contiguous range of usage indices of each file.
    pub(crate) fn uses(&self) -> Vec<Range<usize>> {
        let mut uses = vec![0..0; self.files.len()];
        for (number, usage) in self.usages.iter().enumerate() {
            let range = &mut uses[usage.file];
            *range = if range.start == range.end { number..number + 1 } else { range.start..number + 1 };
        }
        uses
    }

    /// Reads every file with the reader for its layout. Returns the files in order, and one reading per usage in order.
    pub(crate) fn read(
        &self,
        scope: &Scope,
        folder: &Folder,
        options: &Options,
        described: Described,
        drafted: DraftHints,
    ) -> Result<(Vec<ReadFile>, Vec<SourceRows>), Error> {
        let scanned = ballot_source::plans(scope, folder, self, options)?;
        let sources = || (0..scope.settings.sources.len()).zip(&scope.settings.sources);
        let of_records = sources().filter(|(_, source)| matches!(source.layout, Layout::Cvr { .. }));
        let of_records: Vec<usize> = of_records.map(|(source, _)| source).collect();
        let of_tables = sources().filter(|(_, source)| matches!(source.layout, Layout::Described(_)));
        let of_tables: Vec<usize> = of_tables.map(|(source, _)| source).collect();
        let apart = scanned.iter().flat_map(ballot_source::ScanPlan::usages);
        let mut apart =
            apart.chain(of_records.iter().chain(&of_tables).flat_map(|&source| self.usages_of(source))).collect();
        let mut read_apart = ballot_groups::count(scope, folder, self, &apart, drafted, options)?;
        apart.extend(read_apart.iter().map(|(usage, ..)| *usage));
        let mut files = Vec::new();
        let mut readings = Vec::new();
        for read in self.read_whole(scope, folder, &apart, options)? {
            let (file, more) = read.map_or((None, Vec::new()), |(file, readings)| (Some(file), readings));
            files.push(file);
            readings.extend(more);
        }
        read_apart.extend(described::readings(scope, self, described));
        for plan in scanned {
            read_apart.extend(plan.count(scope, folder, self, options, drafted.digests_of(self))?);
        }
        read_apart.extend(cvr::count(scope, folder, self, &of_records, options, drafted)?);
        for (usage, file, reading) in read_apart {
            let place = &mut files[self.usages[usage].file];
            place.iter().try_for_each(|other| ensure_unchanged(self.path(usage), &other.sha256, &file.sha256))?;
            place.get_or_insert(file);
            readings.push(reading);
        }
        readings.sort_by_key(|reading| reading.usage);
        let files =
            files.into_iter().collect::<Option<Vec<_>>>().ok_or_else(|| Error::internal("a file was not read"))?;
        self.reject_duplicate_files(scope, &files, &readings)?;
        set_shared_aside(scope, self, &mut readings);
        Ok((files, readings))
    }

    /// Fails if a source has two files with identical content, because their votes would count twice.
    fn reject_duplicate_files(&self, scope: &Scope, files: &[ReadFile], readings: &[SourceRows]) -> Result<(), Error> {
        let from_name = |column: &Spanned<ColumnName>| matches!(column.get_ref(), ColumnName::File(_));
        let mut first: BTreeMap<(usize, &str, u64), &str> = BTreeMap::new();
        for reading in readings.iter().filter(|reading| reading.rows > 0) {
            let Usage { file, source } = self.usages[reading.usage];
            let settings = &scope.settings.sources[source];
            let mut places = settings.station.iter().chain(&settings.region).chain(&settings.constituency);
            // Exempt: small stations may have equal figures, only one of several versions is counted, and duplicate
            // lower-level results are reported elsewhere.
            if places.any(from_name) || settings.versions.is_some() || settings.is_result {
                continue;
            }
            let path = self.path(reading.usage);
            let other = *first.entry((source, &files[file].sha256, files[file].length)).or_insert(path);
            if other != path {
                return Err(Error::held_twice(path, other));
            }
        }
        Ok(())
    }

    /// Reads files into memory, in parallel, for all usages except those in `apart`, which other readers handle.
    fn read_whole(
        &self,
        scope: &Scope,
        folder: &Folder,
        apart: &BTreeSet<usize>,
        options: &Options,
    ) -> Result<Vec<Option<ReadWhole>>, Error> {
        let known = MappingCache::default();
        let all: Vec<(&InputFile, Range<usize>)> = self.files.iter().zip(self.uses()).collect();
        let files: Vec<Result<_, Error>> = all
            .into_par_iter()
            .map(|(file, uses)| {
                let uses: Vec<usize> = uses.filter(|usage| !apart.contains(usage)).collect();
                if uses.is_empty() {
                    return Ok(None);
                }
                let bytes = folder.read_text(&file.path, &file.opening)?;
                let readings =
                    uses.iter().map(|&usage| self.read_use(scope, &bytes, usage, &known)).collect::<Result<_, _>>()?;
                if let Some(progress) = options.progress {
                    progress(bytes.length);
                }
                let (sha256, length, read_as) = (bytes.sha256.clone(), bytes.length, bytes.read_as.clone());
                Ok(Some((ReadFile { sha256, length, read_as, bytes: Some(bytes) }, readings)))
            })
            .collect();
        // Report the error of the first file, whichever thread failed first.
        files.into_iter().collect()
    }

    /// Parses an in-memory file for one usage, with the reader for its source's layout.
    fn read_use(&self, scope: &Scope, bytes: &Bytes, usage: usize, known: &MappingCache) -> Result<SourceRows, Error> {
        let source = &scope.settings.sources[self.usages[usage].source];
        let mut sheet =
            Sheet::open_by(bytes, source.shape(), &source.rules, scope.file)?.with_min_cells(source.ballots.min_cells);
        let mut reading = SourceRows { usage, ..SourceRows::default() };
        match &source.layout {
            Layout::Wide(_) => match scope.parts.get(&self.usages[usage].source) {
                Some(signed) => {
                    ensure_unchanged(&bytes.path, &signed.results_sha256, &bytes.sha256)?;
                    part::read(scope, source, signed, &mut sheet, &mut reading)?;
                }
                None => wide::read(scope, source, &mut sheet, &mut reading)?,
            },
            Layout::Columns { .. } => columns::read(scope, source, bytes, &mut sheet, &mut reading)?,
            Layout::Long { .. } => long::read(scope, source, &mut sheet, &mut reading)?,
            Layout::Choice { .. } => choice::read(scope, source, &mut sheet, &mut reading)?,
            Layout::Marks { .. } => marks::read(scope, source, &mut sheet, &mut reading)?,
            Layout::Described(_) | Layout::Cvr { .. } => {
                return Err(Error::internal("such a file is read apart"));
            }
        }
        reading.mapping = reading.mapping.map(|mapping| known.share(mapping));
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
        selected: &[Option<Vec<bool>>],
        taken: &[u64],
        aside: &[SetAsideRow],
    ) -> Vec<Source> {
        let mut refused: BTreeMap<usize, BTreeSet<(u64, usize)>> = BTreeMap::new();
        for row in aside {
            let RowPlace { line, start, .. } = row.origin.place;
            refused.entry(self.usages[row.origin.usage].file).or_default().insert((line, start));
        }
        let mut sources = Vec::new();
        for ((file, read), uses) in files.iter().enumerate().zip(self.uses()) {
            let read_by: Vec<_> = uses.clone().map(|usage| (rows[usage].read, selected[usage].as_ref())).collect();
            let rows_read = rows_read(&read_by);
            let rows_set_aside = match uses.len() {
                1 => rows_read - taken[uses.start],
                _ => u64::try_from(refused.get(&file).map_or(0, BTreeSet::len)).unwrap_or(u64::MAX),
            };
            let mut mappings = Vec::new();
            for number in uses.clone().filter_map(|usage| rows[usage].mapping) {
                if !mappings.contains(&number) {
                    mappings.push(number);
                }
            }
            sources.push(Source {
                path: self.files[file].path.clone(),
                sha256: read.sha256.clone(),
                read_as: read.read_as.clone(),
                rows_skipped: uses.map(|usage| rows[usage].skipped).max().unwrap_or(0),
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
    pub(crate) fn read_again(
        &self,
        scope: &Scope,
        folder: &Folder,
        files: &mut [ReadFile],
        aside: &[SetAsideRow],
    ) -> Result<(), Error> {
        for row in aside.iter().filter(|row| row.row.is_none()) {
            let Usage { file, source } = self.usages[row.origin.usage];
            if files[file].bytes.is_none() && matches!(scope.settings.sources[source].layout, Layout::Described(_)) {
                let bytes = folder.read_text(&self.files[file].path, &self.files[file].opening)?;
                match &files[file] {
                    ReadFile { sha256, length, .. } if sha256.is_empty() => {
                        ensure_unchanged(&bytes.path, &length.to_string(), &bytes.length.to_string())
                    }
                    ReadFile { sha256, .. } => ensure_unchanged(&bytes.path, sha256, &bytes.sha256),
                }?;
                files[file].bytes = Some(bytes);
            }
        }
        Ok(())
    }

    /// Lists the rows set aside, with their text from the files. A row that several sources set aside for the same
    /// reason is listed once.
    pub(crate) fn set_aside(&self, scope: &Scope, files: &[ReadFile], aside: &[SetAsideRow]) -> Vec<SetAside> {
        let mut listed = BTreeMap::new();
        let mut rows = Vec::new();
        for aside in aside {
            let Origin { usage, place } = aside.origin;
            let file = self.usages[usage].file;
            if *listed.entry((file, place, aside.code, &aside.row)).or_insert(usage) == usage {
                let secret = scope.settings.sources[self.usages[usage].source].layout.is_of_ballots();
                rows.push(self.row(secret, &files[file], file, aside));
            }
        }
        rows.sort();
        rows
    }

    fn row(&self, secret: bool, read: &ReadFile, file: usize, aside: &SetAsideRow) -> SetAside {
        let row = aside.origin.place;
        let text = match (&aside.row, &read.bytes) {
            // Quoting a ballot next to its station and number would break ballot secrecy.
            _ if secret => String::new(),
            (Some(text), _) => text.clone(),
            (None, Some(bytes)) => row_text(bytes, row),
            (None, None) => String::new(),
        };
        let place = Place { file: self.files[file].path.clone(), line: row.line, column: None };
        SetAside { place, code: aside.code.to_string(), row: text }
    }
}

/// Fails if a file's digest, or its length where no digest is taken, has changed since it was first read.
fn ensure_unchanged(path: &str, first: &str, now: &str) -> Result<(), Error> {
    if first == now {
        return Ok(());
    }
    let message = say!("the file changed while it was read: {} became {}", first, now);
    Err(Error::new(ErrorKind::Unreadable, path, message).help(say!("read it again when nobody writes to it")))
}
