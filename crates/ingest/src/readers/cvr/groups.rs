//! Counts weighted ballots from the groups built while generating `election.toml`, so that their files are read only
//! once.

use std::collections::BTreeMap;

use saylau_ballots::Scanner;
use saylau_ballots::seen::Twice;
use saylau_cvr::read_groups;
use saylau_sheets::folder::Folder;

use super::Counted;
use super::counter::{CvrCounter, require_named_contests};
use super::numbers::{NumberFilter, NumberRetention};
use crate::grouped::Grouped;
use crate::inputs::Inputs;
use crate::readers::source_rows::SourceRows;
use crate::scope::Scope;

/// Tallies `sources` from `grouped`. Returns `None` if a file is not among the groups, or if any row has to be reported
/// with its line: a repeated number, a row that is skipped or set aside, or an error.
pub(super) fn count(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    sources: &[usize],
    grouped: &Grouped,
    scanner: Scanner,
) -> Option<Counted> {
    if grouped.groups.has_repeats() {
        return None;
    }
    // Forms are grouped before their files are given names in the election, so look them up by path.
    let files = grouped.files.iter().enumerate();
    let known: BTreeMap<_, _> = files.map(|(input, file)| ((&file.path, &file.opening.sheet), (input, file))).collect();
    let (no_repeats, mut all) = (Twice::default(), Vec::new());
    for &source in sources {
        let (settings, mut found) = (&scope.settings.sources[source], Vec::new());
        let form = settings.ballots.form.as_ref()?;
        for usage in inputs.source_usages(source) {
            let file = inputs.file(usage);
            let &(input, file) = known.get(&(&folder.input(&file.path).ok()?, &file.opening.sheet))?;
            let numbers = NumberFilter::new(NumberRetention::Repeated(&no_repeats), 0);
            let mut counter =
                CvrCounter::new(scope, settings, inputs, &[usage], numbers, (grouped.digests, scanner)).ok()?;
            let groups =
                read_groups((&grouped.groups, input), (&file.head, &file.grouping), form, &mut counter).ok()??;
            let (mut readings, contests) = counter.finish(false);
            let reading = expand_groups(readings.pop()?, groups.iter().map(|group| group.rows))?;
            all.push((usage, grouped.read(input).ok()?, reading));
            found.extend(contests);
        }
        require_named_contests(scope, settings, &found).ok()?;
    }
    Some(all)
}

/// Converts the group counts in `reading` into row counts, given the `sizes` of the groups. Returns `None` unless every
/// group of the source was counted without a finding.
fn expand_groups(reading: SourceRows, sizes: impl ExactSizeIterator<Item = u64>) -> Option<SourceRows> {
    let selection = reading.selected.as_ref().filter(|selected| selected.len() == sizes.len())?;
    if reading.rows_counted != Some(reading.rows) || !reading.findings.is_empty() {
        return None;
    }
    let (mut selected, mut rows) = (Vec::new(), 0);
    for (&is_selected, size) in selection.iter().zip(sizes) {
        selected.extend(std::iter::repeat_n(is_selected, usize::try_from(size).ok()?));
        rows += if is_selected { size } else { 0 };
    }
    Some(SourceRows { rows, rows_counted: Some(rows), selected: Some(selected), ..reading })
}
