//! Reads tables that have no fixed layout: a description in `election.toml` says where their figures are.
//!
//! Every table is treated as a list of figures, each with a place, a contest and a choice. `shape` turns the file into
//! a plain table, `columns` resolves its columns, `rows` extracts the figures and `found` stores them. `papers` then
//! builds ballot papers from the options found, and `stations` groups the rows by station for `protocol`.

mod columns;
mod file;
mod fits;
mod found;
mod interner;
mod known;
mod known_codes;
mod papers;
mod protocol;
mod rows;
mod select;
mod shape;
mod stations;
mod totals;

use std::collections::BTreeSet;

use saylau_definition::{ElectionFile, Layout, Settings, SourceSettings};
use saylau_sheets::error::Error;
use saylau_sheets::folder::Folder;

pub use self::fits::{fitting, fitting_input};
pub(crate) use self::interner::Interner;
pub(crate) use self::papers::fill_in_options;
pub(crate) use self::rows::Extract;
pub(crate) use self::stations::readings;
pub(crate) use self::totals::WrongTotal;

use crate::grouped::DraftHints;
use crate::inputs::Inputs;
use crate::load::Options;

/// The figures extracted from all described files.
#[derive(Default)]
pub(crate) struct Described {
    /// The interned names from all files.
    pub texts: Interner,
    /// The data extracted from each usage of a described file, in usage order.
    pub uses: Vec<Extract>,
}

impl Described {
    /// The distinct contest names in the rows, in order of first appearance.
    pub(crate) fn contests(&self) -> Vec<String> {
        let mut seen = BTreeSet::from([0]);
        let named = self.uses.iter().flat_map(|extract| &extract.found.runs).map(|run| run.place.contest);
        named.filter(|contest| seen.insert(*contest)).map(|contest| self.texts.text(contest).to_owned()).collect()
    }
}

/// Whether a source can be read before the contests are known. One with a station's votes side by side cannot, since
/// its unused columns are summed per contest; nor can one that leaves out other contests.
pub(crate) fn is_read_without_contests(source: &SourceSettings) -> bool {
    matches!(&source.layout, Layout::Described(description) if !description.votes.is_empty())
        && !source.leaves_out_others
}

/// Reads every file that has a description.
pub(crate) fn read(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    inputs: &Inputs,
    drafted: DraftHints,
    options: &Options,
) -> Result<Described, Error> {
    let mut described = Described::default();
    let drafted = DraftHints { digests: drafted.digests_of(inputs), ..drafted };
    for (usage, used) in inputs.usages.iter().enumerate() {
        let source = &settings.sources[used.source];
        let Layout::Described(description) = &source.layout else { continue };
        let given = rows::Context { file, settings, source, description };
        let extract = file::read(&given, usage, folder, &inputs.files[used.file], drafted, &mut described.texts)?;
        if let Some(progress) = options.progress {
            progress(extract.file.length);
        }
        described.uses.push(extract);
    }
    Ok(described)
}
