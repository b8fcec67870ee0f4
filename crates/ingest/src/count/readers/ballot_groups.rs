//! Reads ballots in groups of identical rows: one row represents its group and goes through the ordinary row reader.
//!
//! Rows that the result must list individually (rejected, skipped, or with a duplicate number) are removed from their
//! groups and read one by one. The outcome is the same as reading every row, but takes a fraction of the time and
//! memory.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::ops::Range;
use std::sync::Arc;

use rayon::prelude::*;
use saylau_manifest::{Layout, Purpose, SourceSettings};
use saylau_sources::ballots::Scanner;
use saylau_sources::ballots::groups::{Group, Grouping, Picked};
use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::explain;
use saylau_sources::row_rules::{CellMatcher, Cells};
use saylau_sources::sheet::Sheet;

use super::ballot_rows::{GroupOutcome, GroupedRows};
use super::selection::Selection;
use super::source_rows::{Counted, SourceRows};
use super::{choice, marks};
use crate::count::Input;
use crate::count::files::are_independent;
use crate::count::grouped::{BallotFile, Grouped};
use crate::count::inputs::{InputFile, Inputs};
use crate::count::scope::{Locator, Scope};
use crate::count::stored_formats::plain;

/// The number of bytes read to find a file's header.
const HEADER_BYTES: usize = 1 << 20;

/// A ballot file with its source file indices, the text before its rows, and its input index in the groups.
struct GroupedFile {
    uses: Range<usize>,
    head: Bytes,
    input: usize,
}

/// Counts the ballot files by grouping identical rows, except for the source files in `handled`. Returns an empty list if any
/// file cannot be grouped, because all ballot numbers must be compared by the same method.
pub(crate) fn count(scope: &Scope, input: Input, inputs: &Inputs, handled: &BTreeSet<usize>) -> Result<Counted, Error> {
    let Input { folder, options, .. } = input;
    let source = |source_file: usize| &scope.settings.sources[inputs.source_files[source_file].source];
    let is_pending =
        |source_file: usize| source(source_file).layout.contains_ballots() && !handled.contains(&source_file);
    let all: Vec<Range<usize>> =
        inputs.source_file_ranges().into_iter().filter(|uses| uses.clone().any(is_pending)).collect();
    if all.is_empty() || options.scanner == Scanner::Csv || !all.iter().all(|uses| uses.clone().all(is_pending)) {
        return Ok(Vec::new());
    }
    let (mut files, mut found) = (Vec::new(), Vec::new());
    for uses in &all {
        let file = inputs.file(uses.start);
        let path = folder.input(&file.path)?;
        let known = input.files.known_groups(&path, &file.opening);
        let mut head = match &known {
            Some((pass, input)) => Bytes { path: file.path.clone(), ..pass.files[*input].head.clone() },
            None => read_head(folder, file)?,
        };
        let Some((grouping, length)) = grouping(scope, uses.clone().map(source), &head)? else { return Ok(Vec::new()) };
        head.content = head.content[..length].to_vec();
        found.extend(known.filter(|(pass, input)| is_reusable(&pass.files[*input].grouping, &grouping)));
        files.push(BallotFile { path, opening: file.opening.clone(), head, grouping });
    }
    let heads: Vec<Bytes> = files.iter().map(|file| file.head.clone()).collect();
    if found.len() < all.len() || !are_independent(&found) {
        let pass = input.files.group(files, options, input.files.digests_for(inputs.files.len()))?;
        found = (0..all.len()).map(|input| (Arc::clone(&pass), input)).collect();
    }
    let mut passes = BTreeMap::new();
    for ((uses, head), (pass, input)) in all.into_iter().zip(heads).zip(&found) {
        passes.entry(Arc::as_ptr(pass)).or_insert((pass, Vec::new())).1.push(GroupedFile { uses, head, input: *input });
    }
    let mut counted = Vec::new();
    for (grouped, used) in passes.values() {
        counted.extend(Reader { scope, inputs, grouped }.read(used)?);
    }
    Ok(counted)
}

/// Returns `true` if the `existing` grouping is at least as fine as `needed`, so that its groups can be reused.
fn is_reusable(existing: &Grouping, needed: &Grouping) -> bool {
    let number = (needed.number.is_none()).then(|| existing.number.iter()).into_iter().flatten();
    let mut dropped = existing.left_out.iter().chain(&existing.weight).chain(number);
    (existing.delimiter, existing.header_rows, existing.width) == (needed.delimiter, needed.header_rows, needed.width)
        && (needed.number.is_none() || existing.number == needed.number)
        && (existing.min_cells, existing.ignores_encoding) == (needed.min_cells, needed.ignores_encoding)
        && (existing.keeps_words || !needed.keeps_words)
        && dropped.all(|column| needed.left_out.contains(column))
}

/// Reads the complete lines at the start of a file.
fn read_head(folder: &Folder, file: &InputFile) -> Result<Bytes, Error> {
    let path = &file.path;
    let opened = folder.input(path)?.stream(path, &file.opening)?;
    let mut content = Vec::new();
    opened.text.take(HEADER_BYTES as u64).read_to_end(&mut content).map_err(|error| explain(path, error))?;
    if content.len() == HEADER_BYTES {
        content.truncate(content.iter().rposition(|byte| *byte == b'\n').map_or(HEADER_BYTES, |index| index + 1));
    }
    Ok(Bytes { path: path.clone(), content, read_as: opened.read_as, ..Bytes::default() })
}

/// Wraps `content` with the path and encoding of the file `head`.
fn with_content(head: &Bytes, content: Vec<u8>) -> Bytes {
    Bytes { path: head.path.clone(), content, read_as: head.read_as.clone(), ..Bytes::default() }
}

/// Opens a file's first bytes as a sheet. Without a header, the first row is read to learn the column count.
fn open<'h>(scope: &Scope, source: &SourceSettings, head: &'h Bytes) -> Result<Sheet<'h>, Error> {
    let mut sheet = Sheet::open_with_rules(head, source.shape(), &source.rules, scope.file)?
        .with_min_cells(source.ballots.min_cells);
    if source.header_rows == 0 {
        sheet.next_row()?;
    }
    Ok(sheet)
}

/// Computes a grouping that keeps every column needed by the file's sources, and the byte length of the header. Returns
/// `None` if the sources disagree or cannot be read in groups.
fn grouping<'s>(
    scope: &Scope,
    sources: impl Iterator<Item = &'s SourceSettings>,
    head: &Bytes,
) -> Result<Option<(Grouping, usize)>, Error> {
    let (mut needed, mut keeps_words, mut shapes, mut length) = (BTreeSet::new(), false, BTreeSet::new(), 0);
    let mut ignores_encoding = true;
    for source in sources {
        ignores_encoding &= plain::is_plain(scope, source);
        let sheet = open(scope, source, head)?;
        let column = |name| sheet.column(name, scope.file);
        let (Some(width), Cells::Plain) = (sheet.width(), source.rules.cells) else { return Ok(None) };
        let (number, chosen) = match &source.layout {
            Layout::Choice { ballot, choice, .. } => (ballot, vec![column(choice)?]),
            Layout::Marks { ballot, options: Some(options), .. } => {
                (ballot, options.values().map(column).collect::<Result<_, _>>()?)
            }
            _ => return Ok(None),
        };
        let number = number.as_ref().map(column).transpose()?;
        let within: Vec<usize> = source.ballots.within.iter().map(column).collect::<Result<_, _>>()?;
        needed.extend(chosen.into_iter().chain(within.iter().copied()));
        needed.extend(Locator::new(source, &sheet, scope.file)?.columns());
        needed.extend(Selection::new(scope, source, &sheet)?.columns());
        for rule in &source.rules.skip {
            match column(&rule.column)? {
                index if Some(index) == number && rule.fits.is_word() => keeps_words |= rule.fits != CellMatcher::Empty,
                index => needed.extend([index]),
            }
        }
        let header_rows = source.rules.skip_rows.saturating_add(source.header_rows);
        shapes.insert((source.opening.delimiter, header_rows, width, source.ballots.min_cells, number, within));
        length = length.max(head.content.len() - sheet.unread());
    }
    let (Some((delimiter, header_rows, width, min_cells, number, _)), true) = (shapes.pop_first(), shapes.is_empty())
    else {
        return Ok(None);
    };
    let left_out = (0..width).filter(|column| !needed.contains(column) && Some(*column) != number).collect();
    let grouping = Grouping {
        delimiter,
        header_rows,
        width,
        min_cells,
        number,
        keeps_words,
        left_out,
        ignores_encoding,
        ..Grouping::default()
    };
    Ok(number.is_none_or(|number| !needed.contains(&number)).then_some((grouping, length)))
}

/// Counts the ballots of grouped files.
struct Reader<'a> {
    scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    grouped: &'a Grouped,
}

/// A file's row groups, and the reading of each of its source files.
type GroupReadings<'g> = (&'g [Group], Vec<SourceRows>);

impl Reader<'_> {
    fn read(&self, used: &[GroupedFile]) -> Result<Counted, Error> {
        let first: Vec<_> = used.par_iter().map(|file| self.read_file(file, &[])).collect();
        let first: Vec<GroupReadings> = first.into_iter().collect::<Result<_, _>>()?;
        let picked = self.pick(&first)?;
        let mut all = Vec::new();
        for (file, (_, readings)) in used.iter().zip(first) {
            let before = |input: usize| picked.partition_point(|row| row.input < input);
            let picked = &picked[before(file.input)..before(file.input + 1)];
            let readings = if picked.is_empty() { readings } else { self.read_file(file, picked)?.1 };
            for reading in readings {
                let bytes = (!picked.is_empty() && reading.source_file == file.uses.start)
                    .then(|| with_content(&file.head, sparse_text(picked)));
                let read = ReadFile { bytes, ..self.grouped.read(file.input)? };
                all.push((reading.source_file, read, SourceRows { grouped_rows: None, ..reading }));
            }
        }
        Ok(all)
    }

    /// Counts a file's groups minus the `picked` rows, then reads those rows individually.
    fn read_file(&self, file: &GroupedFile, picked: &[Picked]) -> Result<GroupReadings<'_>, Error> {
        let rows = &self.grouped.rows[file.input];
        let mut picked_per_group: BTreeMap<usize, u64> = BTreeMap::new();
        for row in picked {
            *picked_per_group.entry(row.group).or_default() += 1;
        }

        let single = sparse_text(picked);
        let read_source_file = |source_file: usize| {
            let source = &self.scope.settings.sources[self.inputs.source_files[source_file].source];
            let header = open(self.scope, source, &file.head)?;
            let read = if matches!(source.layout, Layout::Marks { .. }) { marks::read } else { choice::read };
            let mut reading = SourceRows {
                source_file,
                grouped_rows: Some(GroupedRows::new(rows, &picked_per_group)),
                ..SourceRows::default()
            };
            read(self.scope, source, &mut header.with_rows(&rows.text), &mut reading)?;
            if !picked.is_empty() {
                let mut sheet = header.with_rows(&single);
                reading.grouped_rows = None;
                read(self.scope, source, &mut sheet, &mut reading)?;
                reading.skipped = sheet.skipped();
            }
            Ok(reading)
        };
        let readings: Vec<Result<_, Error>> = file.uses.clone().into_par_iter().map(read_source_file).collect();
        let readings = readings.into_iter().collect::<Result<_, _>>()?;
        Ok((&rows.groups, readings))
    }

    /// Selects the rows to read individually: those of groups that some source file did not count, and those whose ballot
    /// number may be a duplicate.
    fn pick(&self, files: &[GroupReadings]) -> Result<Arc<[Picked]>, Error> {
        let groups = &self.grouped.groups;
        let (mut wanted, mut counted) = (vec![false; groups.len()], vec![None; groups.len()]);
        // Contests that share a row have their numbers compared together; at worst this picks extra rows.
        let (mut classes, mut contests, mut places) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        for (file_groups, reading) in
            files.iter().flat_map(|(groups, all)| all.iter().map(move |file_reading| (groups, file_reading)))
        {
            let Some(GroupedRows { outcomes, within, .. }) = &reading.grouped_rows else { continue };
            let source = self.inputs.source_files[reading.source_file].source;
            let check = (self.scope.settings.sources[source].purpose == Purpose::Check).then_some(source);
            let within: Vec<usize> = within.iter().map(|place| intern(&mut places, place)).collect();
            for (group, outcome) in file_groups.iter().zip(outcomes) {
                match *outcome {
                    GroupOutcome::NotCounted => wanted[group.index] = true,
                    GroupOutcome::Counted { contest, within: place } if groups.has_repeats() => {
                        let contest = intern(&mut contests, (check, contest));
                        classes.extend(classes.len()..contests.len());
                        let (first, _) = *counted[group.index].get_or_insert((contest, within[place as usize]));
                        let (from, to) = (classes[contest], classes[first]);
                        if from != to {
                            classes.iter_mut().filter(|class| **class == from).for_each(|class| *class = to);
                        }
                    }
                    GroupOutcome::Counted { .. } | GroupOutcome::OtherSource => {}
                }
            }
        }
        let mut all = BTreeMap::new();
        let mut series =
            |(contest, place): (usize, usize)| u32::try_from(intern(&mut all, (classes[contest], place))).ok();
        let series: Vec<Option<u32>> = counted.into_iter().map(|counted| counted.and_then(&mut series)).collect();
        self.grouped.pick((wanted, series))
    }
}

/// Interns `key`: returns its index in order of first appearance.
fn intern<K: Ord>(known: &mut BTreeMap<K, usize>, key: K) -> usize {
    let next = known.len();
    *known.entry(key).or_insert(next)
}

/// Builds a text that contains only the picked rows, each on its original line number.
fn sparse_text(picked: &[Picked]) -> Vec<u8> {
    let (mut text, mut current_line) = (Vec::new(), 1);
    for Picked { line, row, .. } in picked {
        // A lone carriage return ends a row without starting a new line.
        text.extend((*line == current_line && !text.is_empty()).then_some(b'\r'));
        text.extend((current_line..*line).map(|_| b'\n'));
        text.extend_from_slice(row);
        current_line = line + memchr::memchr_iter(b'\n', row).count() as u64;
    }
    text
}
