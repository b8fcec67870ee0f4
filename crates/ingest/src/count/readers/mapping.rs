//! Builds the column mappings reported in a result, which record how each column of a file was interpreted.
//!
//! Readers record the columns they actually read rather than those requested in `election.toml`, so that anyone with
//! the file can compare the two.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use saylau_manifest::{Layout, Purpose, SourceSettings};
use saylau_sources::sheet::Sheet;
use saylau_tally::finding::Source;
use saylau_tally::mapping::{self, Mapping, Meaning};

use super::option_columns::{OptionColumns, paired_votes};
use crate::count::scope::{Locator, Scope};

/// Creates a source's mapping with its layout and its contest, station, region and constituency columns.
pub(crate) fn new(scope: &Scope, source: &SourceSettings, sheet: &Sheet, locator: &Locator) -> Mapping {
    let mut mapping = Mapping::new(match &source.layout {
        Layout::Totals(description) => description.layout.unwrap_or(mapping::Layout::Wide),
        Layout::Choice { .. } => mapping::Layout::Choice,
        Layout::Marks { .. } => mapping::Layout::Marks,
        Layout::Cvr { .. } => mapping::Layout::Cvr,
    });
    mapping.check = source.purpose == Purpose::Check;
    mapping.weight_decimals = source.ballots.form.as_ref().and_then(|form| form.weight).map(|weight| weight.decimals);
    mapping.contest = locator.fixed_contest().map(|contest| scope.contest_id(contest).clone());
    for (meaning, columns) in locator.meanings() {
        add_columns(&mut mapping, sheet, meaning, columns);
    }
    mapping
}

/// Records in `mapping` that these columns have this meaning; does nothing if there are none.
pub(crate) fn add_columns(
    mapping: &mut Mapping,
    sheet: &Sheet,
    meaning: Meaning,
    columns: impl IntoIterator<Item = usize>,
) {
    let columns: Vec<_> = columns.into_iter().map(|column| sheet.mapped(column)).collect();
    if !columns.is_empty() {
        mapping.columns.insert(meaning, columns);
    }
}

/// Records in `mapping` the column of every option. `contests` has the columns of each contest's ballot papers.
pub(crate) fn add_options(
    mapping: &mut Mapping,
    scope: &Scope,
    sheet: &Sheet,
    contests: &[Option<Vec<OptionColumns>>],
) {
    for (contest, papers) in contests.iter().enumerate() {
        for (ballot, paper) in papers.iter().flatten().enumerate().filter(|(_, paper)| paper.missing.is_none()) {
            for (option, &column) in scope.ballot_paper(contest, ballot).iter().zip(&paper.on_paper) {
                mapping.options.entry(option.id.clone()).or_insert_with(|| sheet.mapped(column));
            }
        }
    }
}

/// Records the columns of a `results.csv` with pairs of columns, in which no column belongs to one option.
pub(crate) fn add_pairs(mapping: &mut Mapping, sheet: &Sheet) {
    let votes = paired_votes(sheet);
    add_columns(mapping, sheet, Meaning::Option, votes.iter().map(|column| column - 1));
    add_columns(mapping, sheet, Meaning::Votes, votes);
}

/// Returns the entries of `choices` whose spelling differs from the identifier it maps to.
pub(crate) fn spellings(choices: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let others = choices.iter().filter(|(spelling, meaning)| spelling != meaning);
    others.map(|(spelling, meaning)| (spelling.clone(), meaning.clone())).collect()
}

/// A thread-safe interner of mappings, so that one shared by thousands of files is stored once.
#[derive(Default)]
pub(crate) struct MappingCache(Mutex<BTreeSet<Arc<Mapping>>>);

impl MappingCache {
    /// Returns the stored mapping equal to this one, storing it first if it is new.
    pub(crate) fn intern(&self, mapping: Arc<Mapping>) -> Arc<Mapping> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(existing) = known.get(&mapping) {
            return Arc::clone(existing);
        }
        known.insert(Arc::clone(&mapping));
        mapping
    }
}

/// The distinct mappings of all sources, each with an index.
#[derive(Default)]
pub(crate) struct Mappings {
    all: Vec<Arc<Mapping>>,
    indices: BTreeMap<Arc<Mapping>, usize>,
}

impl Mappings {
    /// Interns a mapping and returns its 0-based index.
    pub(crate) fn insert(&mut self, mapping: Arc<Mapping>) -> u64 {
        let next = self.all.len();
        let number = *self.indices.entry(Arc::clone(&mapping)).or_insert(next);
        if number == next {
            self.all.push(mapping);
        }
        number as u64
    }

    /// Returns the mappings in order of first use by `sources`, and renumbers the sources' references to match.
    pub(crate) fn into_ordered(self, sources: &mut [Source]) -> Vec<Mapping> {
        let (mut order, mut new_indices) = (Vec::new(), vec![None; self.all.len()]);
        for number in sources.iter_mut().flat_map(|source| &mut source.mappings) {
            let Some(mapping) = usize::try_from(*number).ok().filter(|index| *index < new_indices.len()) else {
                continue;
            };
            *number = *new_indices[mapping].get_or_insert_with(|| {
                order.push(Mapping::clone(&self.all[mapping]));
                order.len() as u64 - 1
            });
        }
        order
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mappings_are_deduplicated_and_ordered_by_source() {
        let new_mapping = |layout| Arc::new(Mapping::new(layout));
        let mut mappings = Mappings::default();
        let numbers: Vec<u64> = [mapping::Layout::Long, mapping::Layout::Wide, mapping::Layout::Long]
            .into_iter()
            .map(|layout| mappings.insert(new_mapping(layout)))
            .collect();
        assert_eq!(numbers, [0, 1, 0]);
        let source = |mappings: &[u64]| Source { mappings: mappings.to_vec(), ..Source::default() };
        let mut sources = [source(&[]), source(&[1]), source(&[0, 1]), source(&[0])];
        let ordered = mappings.into_ordered(&mut sources);
        assert_eq!(ordered, [Mapping::new(mapping::Layout::Wide), Mapping::new(mapping::Layout::Long)]);
        let numbers: Vec<Vec<u64>> = sources.into_iter().map(|source| source.mappings).collect();
        assert_eq!(numbers, [vec![], vec![0], vec![1, 0], vec![1]]);
    }
}
