//! Reads tables without a fixed layout, using a description in `election.toml` that specifies where their figures are.
//!
//! Every table is treated as a list of figures, each with a place, a contest and a choice. `shape` converts the file
//! into a plain table, `columns` resolves its columns, `rows` extracts the figures and `packed` stores them. `papers`
//! then builds ballot papers from the options found, and `stations` groups the rows by station for `protocol`.

mod code_cache;
mod columns;
mod file;
mod interner;
mod packed;
mod papers;
mod profiles;
mod protocol;
mod row_cache;
mod rows;
mod select;
mod shape;
mod stations;
mod totals;

use std::collections::BTreeSet;

use saylau_manifest::{ElectionFile, Layout, Settings, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;

pub(crate) use self::interner::Interner;
pub(crate) use self::papers::fill_in_options;
pub use self::profiles::matching_profiles;
pub(crate) use self::rows::Extract;
pub(crate) use self::select::match_wildcard;
pub(crate) use self::stations::readings;
pub(crate) use self::totals::PendingMismatch;

use crate::Options;
use crate::grouped::DraftHints;
use crate::inputs::Inputs;

/// The figures extracted from all described files.
#[derive(Default)]
pub(crate) struct Described {
    /// The interned names from all files.
    pub texts: Interner,
    /// The data extracted from each usage of a described file, in usage order.
    pub extracts: Vec<Extract>,
}

impl Described {
    /// Returns the distinct contest names in the rows, in order of first appearance.
    pub(crate) fn contest_names(&self) -> Vec<String> {
        let mut seen = BTreeSet::from([0]);
        let named = self.extracts.iter().flat_map(|extract| &extract.found.runs).map(|run| run.place.contest);
        named.filter(|contest| seen.insert(*contest)).map(|contest| self.texts.text(contest).to_owned()).collect()
    }
}

/// Returns `true` if a source can be read before the contests are known. This excludes wide tables, whose unused
/// columns are summed per contest, and sources that filter out other contests.
pub(crate) fn can_read_without_contests(source: &SourceSettings) -> bool {
    matches!(&source.layout, Layout::Described(description) if !description.votes.is_empty())
        && !source.leaves_out_others
}

/// Reads every file that has a description.
pub(crate) fn read(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    inputs: &Inputs,
    hints: DraftHints,
    options: &Options,
) -> Result<Described, Error> {
    let mut described = Described::default();
    let hints = DraftHints { digests: hints.digests_for(inputs), ..hints };
    for (usage, entry) in inputs.usages.iter().enumerate() {
        let source = &settings.sources[entry.source];
        let Layout::Described(description) = &source.layout else { continue };
        let given = rows::Context { file, settings, source, description };
        let extract = file::read(&given, usage, folder, &inputs.files[entry.file], hints, &mut described.texts)?;
        if let Some(progress) = options.progress {
            progress(extract.file.length);
        }
        described.extracts.push(extract);
    }
    Ok(described)
}
