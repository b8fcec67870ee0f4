//! Counts forms from the groups of equal rows that the importer has made, so that their files are read only once.
//!
//! A result lists each row that is skipped, set aside or repeated. If there may be such a row, the groups are not used.
//! Nor are they if they add up the weights of a small station, which have to be examined one by one.

use saylau_sources::ballots::groups::MAX_PATTERNS;
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::form::{Form, Keep};

use super::counter::{CvrCounter, Pass, require_named_contests};
use super::numbers::{NumberFilter, NumberRetention};
use crate::count::Input;
use crate::count::files::are_independent;
use crate::count::grouped::{GroupRows, Grouped};
use crate::count::inputs::{InputFile, Inputs};
use crate::count::readers::source_rows::Counted;
use crate::count::scope::Scope;
use crate::exports::form::read_groups;
use crate::exports::words::may_label_total;

/// Tallies the forms of `sources`. Returns `None` if any file has to be read row by row.
pub(super) fn count(
    scope: &Scope,
    Input { folder, files, options }: Input,
    inputs: &Inputs,
    sources: &[usize],
) -> Result<Option<Counted>, Error> {
    let (mut passes, mut all) = (Vec::new(), Vec::new());
    for &source in sources {
        let (settings, mut found) = (&scope.settings.sources[source], Vec::new());
        for source_file in inputs.files_of_source(source) {
            let InputFile { path, opening } = inputs.file(source_file);
            let known =
                files.known_groups(&folder.input(path)?, opening).filter(|(pass, _)| !pass.groups.has_repeats());
            let Some((form, (grouped, input))) = settings.ballots.form.as_ref().zip(known) else { return Ok(None) };
            let file = &grouped.files[input];
            let GroupRows { groups, text: rows, .. } = &grouped.rows[input];
            if !fits(form, &grouped, input) {
                return Ok(None);
            }
            let (content, read_as) = ([&file.head.content[..], rows].concat(), file.head.read_as.clone());
            let table = Bytes { path: path.clone(), content, read_as, ..Bytes::default() };
            let numbers = NumberFilter::new(NumberRetention::Distinct, 0);
            let mut counter = CvrCounter::new(
                scope,
                settings,
                inputs,
                &[source_file],
                Pass { numbers, digests: grouped.digests, options },
            )?;
            if !read_groups(&table, (&file.grouping, groups), form, &mut counter)? || counter.lacks_weights() {
                return Ok(None);
            }
            let (readings, contests) = counter.finish(false);
            for reading in readings {
                all.push((source_file, grouped.read(input)?, reading));
            }
            found.extend(contests);
            passes.push((grouped, input));
        }
        require_named_contests(scope, settings, &found)?;
    }
    Ok(are_independent(&passes).then_some(all))
}

/// Returns `true` if the cells that the groups of a file lack cannot change how `form` reads any of its rows.
fn fits(form: &Form, grouped: &Grouped, input: usize) -> bool {
    let (grouping, summary) = (&grouped.files[input].grouping, grouped.groups.summary(input));
    let rows: u64 = grouped.rows[input].groups.iter().map(|group| group.rows).sum();
    let has_times = |column: usize| grouped.groups.days(input, column).map(|(_, rows)| rows).sum::<u64>() == rows;
    let voter = if summary.voters == rows { grouping.voter.map(|voter| voter.column) } else { None };
    let is_number = |pattern: &Vec<u8>| {
        pattern.is_ascii() && !pattern.contains(&b'"') && !may_label_total(&String::from_utf8_lossy(pattern))
    };
    (form.delimiter, form.min_cells) == (grouping.delimiter, grouping.min_cells)
        && form.header_rows == 1
        && form.skip_rows as u64 + 1 == grouping.header_rows
        && form.keep != Some(Keep::Together)
        && grouping.left_out.iter().all(|column| Some(*column) == voter || has_times(*column))
        && form.voter.iter().all(|column| Some(column.0) == voter)
        && grouping.weight.is_none_or(|column| form.weight.is_some_and(|weight| weight.column.0 == column))
        && summary.patterns.len() < MAX_PATTERNS
        && summary.patterns.iter().all(is_number)
}
