//! Reads tables of totals, using a description in `election.toml` that specifies where their figures are.
//!
//! Every table is treated as a list of figures, each with a place, a contest and a choice. `shape` converts the file
//! into a plain table, `columns` resolves its columns, `rows` extracts the figures and `packed` stores them. `papers`
//! then builds ballot papers from the options found, and `stations` groups the rows by station for `protocol`.
//!
//! The layouts `wide`, `long` and `columns` are descriptions too. `stored_formats` has the rules in which they differ.

mod code_cache;
pub(crate) mod columns;
mod file;
mod gaps;
pub(crate) mod interner;
pub(crate) mod packed;
mod papers;
mod profiles;
mod protocol;

pub(crate) mod rows;
pub(crate) mod select;
mod shape;
mod shared_table;
mod splitter;
mod stations;
pub(crate) mod total_rows;

use std::collections::BTreeSet;

use saylau_manifest::{ElectionFile, Settings, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, ReadFile};
use saylau_sources::row_rules::RowRules;
use saylau_sources::sheet::Sheet;

use self::stations::Extracts;
use super::Input;
use super::inputs::Inputs;
use super::readers::source_rows::{Counted, SourceRows};
use super::scope::Scope;

pub(crate) use self::interner::Interner;
pub(crate) use self::papers::fill_in_options;
pub(crate) use self::profiles::matching_profiles;
pub(crate) use self::rows::Extract;
pub(crate) use self::total_rows::{FigureName, PendingMismatch};
pub(crate) use super::stored_formats::layouts::read_strictly;

/// The figures extracted from all described files.
#[derive(Default)]
pub(crate) struct Totals {
    /// The interned names from all files.
    pub texts: Interner,
    /// The data extracted from each source file of a described file, in source file order.
    pub extracts: Vec<Extract>,
    /// The source file, file and reading of each extract. The readings have no protocols yet.
    pub readings: Counted,
}

impl Totals {
    /// Returns the distinct contest names in the rows, in order of first appearance.
    pub(crate) fn contest_names(&self) -> Vec<String> {
        let mut seen = BTreeSet::from([0]);
        let named = self.extracts.iter().flat_map(|extract| &extract.found.runs).map(|run| run.place.contest);
        named.filter(|contest| seen.insert(*contest)).map(|contest| self.texts.text(contest).to_owned()).collect()
    }

    /// Adds the stations' protocols to `readings`, which is indexed by source file. Tables with and without a layout never
    /// contribute to the same protocol.
    pub(crate) fn build_protocols(
        self,
        scope: &Scope,
        inputs: &Inputs,
        files: &[ReadFile],
        readings: &mut [SourceRows],
    ) -> Result<(), Error> {
        let contest = |extract: &Extract| {
            rows::fixed_contest(&scope.settings.sources[inputs.source_files[extract.source_file].source])
        };
        let (mut extracts, mut batch) = (self.extracts, Vec::<Extract>::new());
        let are_apart = extracts.iter().all(|extract| contest(extract).is_some());
        extracts.sort_by_key(|extract| are_apart.then(|| contest(extract)));
        // The rows of large contests are freed one by one, so that the next contest's stations take their memory.
        let mut rows = 0;
        for extract in extracts {
            if are_apart
                && rows > (4 * self.texts.count()).max(scope.settings.contests.len()) as u64
                && batch.last().map(contest) != Some(contest(&extract))
            {
                stations::build(scope, inputs, files, Extracts { texts: &self.texts, extracts: &batch }, readings)?;
                (batch, rows) = (Vec::new(), 0);
            }
            rows += extract.found.rows;
            batch.push(extract);
        }
        stations::build(scope, inputs, files, Extracts { texts: &self.texts, extracts: &batch }, readings)?;
        drop(batch);
        let mut strict = readings.iter_mut().filter_map(|reading| reading.extract.take()).map(|extract| *extract);
        let Some((first, mut texts)) = strict.next() else { return Ok(()) };
        let mut extracts = vec![first];
        extracts.extend(strict.map(|(extract, own)| extract.renumbered(&texts.merge(&own))));
        stations::build(scope, inputs, files, Extracts { texts: &texts, extracts: &extracts }, readings)
    }
}

/// Returns `true` if a source can be read before the contests are known. This excludes wide tables, whose unused
/// columns are summed per contest, and sources that filter out other contests.
pub(crate) fn can_read_without_contests(source: &SourceSettings) -> bool {
    source.layout.free_form().is_some_and(|description| !description.votes.is_empty()) && !source.skips_other_contests
}

/// Reads every file of totals whose source has no layout.
pub(crate) fn read(input: Input, file: &ElectionFile, settings: &Settings, inputs: &Inputs) -> Result<Totals, Error> {
    let (mut totals, digests) = (Totals::default(), input.files.digests_for(inputs.files.len()));
    for (table, source_files) in inputs.files.iter().zip(inputs.source_file_ranges()) {
        let mut reader = file::FileReader::new(input, table, digests, source_files.len() > 1);
        for source_file in source_files {
            let source = &settings.sources[inputs.source_files[source_file].source];
            let Some(description) = source.layout.free_form() else { continue };
            let context = rows::Context { file, settings, source, description };
            let (read, reading, extract) = reader.read(&context, source_file, &mut totals.texts)?;
            if let Some(progress) = input.options.progress {
                progress(read.length);
            }
            totals.extracts.push(extract);
            totals.readings.push((source_file, read, reading));
        }
    }
    input.files.forget_large_tables();
    Ok(totals)
}

/// Opens the text of a plain table with the column names that `source` uses.
pub(crate) fn open_sheet<'b>(
    file: &ElectionFile,
    settings: &Settings,
    source: &SourceSettings,
    text: &'b Bytes,
) -> Result<Sheet<'b>, Error> {
    if let Some(description) = source.layout.free_form() {
        return shape::open(&rows::Context { file, settings, source, description }, text, None);
    }
    let skip_rows = source.ballots.form.as_ref().map_or(source.rules.skip_rows, |form| form.skip_rows as u64);
    let mut sheet = Sheet::open_with_rules(text, source.shape(), &RowRules { skip_rows, ..RowRules::default() }, file)?;
    // Without a header, the first row shows how many columns there are.
    sheet.next_row()?;
    Ok(sheet)
}
