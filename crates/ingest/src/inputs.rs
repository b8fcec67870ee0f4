//! The files of all sources, each read once for every source that uses it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rayon::prelude::*;
use saylau_tally::finding::{Place, SetAside, Source};
use saylau_tally::message::say;
use toml::Spanned;

use crate::assemble::Usage;
use crate::described::{self, Described};
use crate::grouped::Drafted;
use crate::load::Options;
use crate::readers::mapping::Known;
use crate::readers::selection::rows_read;
use crate::readers::source_rows::{Aside, Origin, SourceRows};
use crate::readers::{ballot_groups, ballot_source};
use crate::readers::{choice, columns, cvr, long, marks, wide};
use crate::scope::Scope;
use saylau_definition::{ElectionFile, Layout, Settings};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Bytes, Folder, ReadFile};
use saylau_sheets::opening::Wanted;
use saylau_sheets::sheet::{RowPlace, Sheet, row_text};

/// A file, and how it is opened: two sheets of one workbook are two files of rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct InputFile {
    /// The file, relative to the election's folder.
    pub path: String,
    /// How it is opened.
    pub opening: Wanted,
}

/// Which files there are, and which source uses which.
pub(crate) struct Inputs {
    /// The files in the order of their paths.
    pub files: Vec<InputFile>,
    /// The uses of files, ordered by file and source.
    pub usages: Vec<Usage>,
}

/// How many rows a use of a file has, and by what they were read.
#[derive(Clone, Copy)]
pub(crate) struct Rows {
    /// Data rows.
    pub read: u64,
    /// Rows passed over beside them.
    pub skipped: u64,
    /// The number of its mapping.
    pub mapping: Option<u64>,
}

/// A file read as a whole, with a reading for each use of it.
type ReadWhole = (ReadFile, Vec<SourceRows>);

impl Inputs {
    /// The files that the sources name.
    pub(crate) fn of(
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

    /// The uses of a source, in the order of the files.
    pub(crate) fn of_source(&self, source: usize) -> Vec<usize> {
        (0..self.usages.len()).filter(|&usage| self.usages[usage].source == source).collect()
    }

    /// The path of the file of a use.
    pub(crate) fn path(&self, usage: usize) -> &str {
        &self.files[self.usages[usage].file].path
    }

    /// The file of a use.
    pub(crate) fn file(&self, usage: usize) -> &InputFile {
        &self.files[self.usages[usage].file]
    }

    /// The uses of each file; they stand together.
    pub(crate) fn uses(&self) -> Vec<Range<usize>> {
        let mut uses = vec![0..0; self.files.len()];
        for (number, usage) in self.usages.iter().enumerate() {
            let range = &mut uses[usage.file];
            *range = if range.start == range.end { number..number + 1 } else { range.start..number + 1 };
        }
        uses
    }

    /// Reads every file: the files in their order, and one reading for each use in its order.
    pub(crate) fn read(
        &self,
        scope: &Scope,
        folder: &Folder,
        options: &Options,
        described: Described,
        drafted: Drafted,
    ) -> Result<(Vec<ReadFile>, Vec<SourceRows>), Error> {
        let scanned = ballot_source::plans(scope, folder, self, options)?;
        let sources = || (0..scope.settings.sources.len()).zip(&scope.settings.sources);
        let of_records = sources().filter(|(_, source)| matches!(source.layout, Layout::Cvr { .. }));
        let of_records: Vec<usize> = of_records.map(|(source, _)| source).collect();
        let of_tables = sources().filter(|(_, source)| matches!(source.layout, Layout::Described(_)));
        let of_tables: Vec<usize> = of_tables.map(|(source, _)| source).collect();
        let apart = scanned.iter().flat_map(ballot_source::ScanPlan::usages);
        let mut apart =
            apart.chain(of_records.iter().chain(&of_tables).flat_map(|&source| self.of_source(source))).collect();
        let mut read_apart = ballot_groups::count(scope, folder, self, &apart, drafted.grouped, options)?;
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
            read_apart.extend(plan.count(scope, folder, self, options)?);
        }
        read_apart.extend(cvr::count(scope, folder, self, &of_records, options, drafted.digests)?);
        for (usage, file, reading) in read_apart {
            let place = &mut files[self.usages[usage].file];
            place.iter().try_for_each(|other| unchanged(self.path(usage), &other.sha256, &file.sha256))?;
            place.get_or_insert(file);
            readings.push(reading);
        }
        readings.sort_by_key(|reading| reading.usage);
        let files =
            files.into_iter().collect::<Option<Vec<_>>>().ok_or_else(|| Error::internal("a file was not read"))?;
        self.no_file_twice(scope, &files, &readings)?;
        Ok((files, readings))
    }

    /// Refuses a source that has one file under two names, for its votes would count twice.
    fn no_file_twice(&self, scope: &Scope, files: &[ReadFile], readings: &[SourceRows]) -> Result<(), Error> {
        let from_name = |column: &Spanned<ColumnName>| matches!(column.get_ref(), ColumnName::File(_));
        let mut first: BTreeMap<(usize, &str, u64), &str> = BTreeMap::new();
        for reading in readings.iter().filter(|reading| reading.rows > 0) {
            let Usage { file, source } = self.usages[reading.usage];
            let settings = &scope.settings.sources[source];
            let mut places = settings.station.iter().chain(&settings.region).chain(&settings.constituency);
            // Two small stations may have the same figures; of several versions one is counted, and results that stand twice are told elsewhere.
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

    /// Reads the files that have other uses than those that are read apart: by the scanner of ballots, or as cast vote records.
    fn read_whole(
        &self,
        scope: &Scope,
        folder: &Folder,
        apart: &BTreeSet<usize>,
        options: &Options,
    ) -> Result<Vec<Option<ReadWhole>>, Error> {
        let known = Known::default();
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
        // Of several errors the one in the first file is told, whichever thread met its own first.
        files.into_iter().collect()
    }

    fn read_use(&self, scope: &Scope, bytes: &Bytes, usage: usize, known: &Known) -> Result<SourceRows, Error> {
        let source = &scope.settings.sources[self.usages[usage].source];
        let mut sheet = Sheet::open_by(bytes, source.shape(), &source.rules, scope.file)?;
        let mut reading = SourceRows { usage, ..SourceRows::default() };
        match &source.layout {
            Layout::Wide(_) => wide::read(scope, source, &mut sheet, &mut reading)?,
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
            // Its other rows are sums of these, and it has no column that nobody knows.
            (reading.selected, reading.unused) = (None, None);
        }
        Ok(reading)
    }

    /// One entry a file. A row that one of several sources sets aside is a row set aside.
    pub(crate) fn sources(
        &self,
        files: &[ReadFile],
        rows: &[Rows],
        selected: &[Option<Vec<bool>>],
        taken: &[u64],
        aside: &[Aside],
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

    /// Reads the long tables again of which rows were set aside when their text was gone.
    pub(crate) fn read_again(
        &self,
        scope: &Scope,
        folder: &Folder,
        files: &mut [ReadFile],
        aside: &[Aside],
    ) -> Result<(), Error> {
        for row in aside.iter().filter(|row| row.row.is_none()) {
            let Usage { file, source } = self.usages[row.origin.usage];
            if files[file].bytes.is_none() && matches!(scope.settings.sources[source].layout, Layout::Described(_)) {
                let bytes = folder.read_text(&self.files[file].path, &self.files[file].opening)?;
                unchanged(&bytes.path, &files[file].sha256, &bytes.sha256)?;
                files[file].bytes = Some(bytes);
            }
        }
        Ok(())
    }

    /// The rows that were not counted, as they stand in their files. A row that several sources set aside for the same reason
    /// is listed once.
    pub(crate) fn set_aside(&self, scope: &Scope, files: &[ReadFile], aside: &[Aside]) -> Vec<SetAside> {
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

    fn row(&self, secret: bool, read: &ReadFile, file: usize, aside: &Aside) -> SetAside {
        let row = aside.origin.place;
        let text = match (&aside.row, &read.bytes) {
            // The ballot is secret, and one that stands with its station and number is not.
            _ if secret => String::new(),
            (Some(text), _) => text.clone(),
            (None, Some(bytes)) => row_text(bytes, row),
            (None, None) => String::new(),
        };
        let place = Place { file: self.files[file].path.clone(), line: row.line, column: None };
        SetAside { place, code: aside.code.to_string(), row: text }
    }
}

/// Refuses a file that has another digest than when it was first read.
fn unchanged(path: &str, first: &str, now: &str) -> Result<(), Error> {
    if first == now {
        return Ok(());
    }
    let message = say!("the file changed while it was read: {} became {}", first, now);
    Err(Error::new(ErrorKind::Unreadable, path, message).help(say!("read it again when nobody writes to it")))
}
