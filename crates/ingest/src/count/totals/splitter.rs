//! Divides the rows of a station's protocol by their cell in the column of `--by`.

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_tally::count::Count;
use saylau_tally::secrecy::Weights;

use super::protocol::ProtocolBuilder;
use super::stations::SourceFileReader;
use crate::count::groups::{GroupCount, Groups};
use crate::count::readers::source_rows::Origin;
use crate::count::scope::Located;

/// Builds a protocol for each group of a station. Its buffers are reused for the next station.
#[derive(Default)]
pub(super) struct Splitter<'a>(Option<ProtocolBuilder<'a>>);

impl<'a> Splitter<'a> {
    /// Returns the groups of a station, given the index of the reader and of the run for each of its `runs`.
    pub(super) fn groups(
        &mut self,
        readers: &'a [SourceFileReader<'a>],
        runs: impl Iterator<Item = (usize, usize)> + Clone,
        located: &Located,
    ) -> Option<Arc<Groups>> {
        if runs.clone().all(|(reader, _)| readers[reader].figures.columns.group.is_none()) {
            return None;
        }
        // Rejected rows are numbered after the last run.
        let named = runs.filter_map(|(index, run)| {
            let reader = &readers[index];
            Some((reader.texts.text(reader.figures.found.runs.get(run)?.place.group), index, run))
        });
        let (first, ..) = named.clone().next()?;
        if named.clone().all(|(name, ..)| name == first) {
            return Some(Arc::new(Groups::One(first.to_owned())));
        }
        let mut by_name: BTreeMap<&str, Vec<(usize, usize)>> = BTreeMap::new();
        named.for_each(|(name, index, run)| by_name.entry(name).or_default().push((index, run)));
        let (builder, mut figures) = (self.0.get_or_insert_with(|| ProtocolBuilder::new(readers)), Vec::new());
        let part = |(name, runs): (&str, Vec<(usize, usize)>)| {
            let first = &readers[runs[0].0];
            builder.reset(first.scope, located);
            for (index, run) in runs {
                let extract = readers[index].figures;
                let mut rows = extract.found.run_rows(run);
                while let Some(place) = rows.next(&mut figures) {
                    // The protocol of the whole station has reported any row that does not count.
                    let _ =
                        builder.add_row(index, located, &figures, Origin { source_file: extract.source_file, place });
                }
            }
            let count = Count::of_station(builder.votes(), builder.accounts(first.description.invalid_excludes_blank));
            GroupCount { name: name.to_owned(), count, weights: Weights::default() }
        };
        Some(Arc::new(Groups::Several(by_name.into_iter().map(part).collect())))
    }
}
