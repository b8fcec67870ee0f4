//! Tables without a layout: the description in `election.toml` says where their figures stand.
//!
//! Every table is a list of figures, each of a place, a contest and a choice. `shape` makes a table of whatever lies in the file, `columns` finds
//! what its columns hold, `rows` takes the figures out of each row and `found` keeps them, `papers` gives the contests the options that were found, and `stations` brings
//! the rows of each station together for `protocol`.

mod columns;
mod fits;
mod found;
mod interner;
mod known;
mod papers;
mod protocol;
mod rows;
mod select;
mod shape;
mod stations;

use std::collections::BTreeSet;

use saylau_definition::{ElectionFile, Layout, Settings, SourceSettings};
use saylau_sheets::error::Error;
use saylau_sheets::folder::Folder;

pub use self::fits::{fitting, fitting_input};
pub(crate) use self::interner::Interner;
pub(crate) use self::papers::fill_in;
pub(crate) use self::rows::Extract;
pub(crate) use self::stations::readings;

use crate::inputs::Inputs;
use crate::load::Options;

/// The figures of all files that are described, in the order of their uses.
#[derive(Default)]
pub(crate) struct Described {
    /// Every name that the files hold, once.
    pub texts: Interner,
    /// What each use of a file gave.
    pub uses: Vec<Extract>,
}

impl Described {
    /// The contests that rows name, in their order.
    pub(crate) fn contests(&self) -> Vec<String> {
        let mut seen = BTreeSet::from([0]);
        let named = self.uses.iter().flat_map(|of_use| &of_use.found.runs).map(|run| run.place.contest);
        named.filter(|contest| seen.insert(*contest)).map(|contest| self.texts.text(contest).to_owned()).collect()
    }
}

/// Whether the rows of a source say the same, whichever contests there are: those of a station that has its votes side by side are weighed by them.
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
    options: &Options,
) -> Result<Described, Error> {
    let mut described = Described::default();
    for (usage, used) in inputs.usages.iter().enumerate() {
        let source = &settings.sources[used.source];
        let Layout::Described(description) = &source.layout else { continue };
        let given = rows::Context { file, settings, source, description };
        let extract = rows::read(&given, usage, folder, &inputs.files[used.file], &mut described.texts)?;
        if let Some(progress) = options.progress {
            progress(extract.file.length);
        }
        described.uses.push(extract);
    }
    Ok(described)
}
