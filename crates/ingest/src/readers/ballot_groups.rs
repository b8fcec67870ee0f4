//! Reads ballots group by group: one row stands for all that are like it, and goes through the same reader as a single row would.
//!
//! Rows that need a line of their own in the result, those set aside or passed over and those whose number stands twice, are taken out of their groups
//! and read one by one. So the outcome is that of reading every row, in a fraction of the time and memory.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rayon::prelude::*;
use saylau_ballots::Scanner;
use saylau_ballots::groups::{Group, Grouping, Picked};
use saylau_definition::{Layout, Purpose, SourceSettings};
use saylau_sheets::error::Error;
use saylau_sheets::folder::{Bytes, Folder, ReadFile};
use saylau_sheets::row_rules::{Cells, Fits};
use saylau_sheets::sheet::Sheet;

use crate::grouped::{BallotFile, Digests, Grouped};
use crate::inputs::Inputs;
use crate::load::Options;
use crate::readers::ballot_rows::{Fate, InGroups};
use crate::readers::ballot_source::{cannot_count, head};
use crate::readers::selection::Selection;
use crate::readers::source_rows::SourceRows;
use crate::readers::{choice, marks};
use crate::scope::{Locator, Scope};

/// A file of the election, and which input of the groups it is.
struct Used {
    uses: Range<usize>,
    input: usize,
}

/// Reads the uses of ballot files that are not `taken` by another reader; `at_hand` may have their groups. Nothing is read where one of them cannot be
/// grouped, for the numbers of all have to be compared in one way.
pub(crate) fn count(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    taken: &BTreeSet<usize>,
    at_hand: Option<&Grouped>,
    options: &Options,
) -> Result<Vec<(usize, ReadFile, SourceRows)>, Error> {
    let source = |usage: usize| &scope.settings.sources[inputs.usages[usage].source];
    let is_open = |usage: usize| source(usage).layout.is_of_ballots() && !taken.contains(&usage);
    let all: Vec<Range<usize>> = inputs.uses().into_iter().filter(|uses| uses.clone().any(is_open)).collect();
    if all.is_empty() || options.scanner == Scanner::Csv || !all.iter().all(|uses| uses.clone().all(is_open)) {
        return Ok(Vec::new());
    }
    let known = at_hand.iter().flat_map(|grouped| grouped.files.iter().enumerate());
    let known: BTreeMap<_, _> =
        known.map(|(input, file)| ((&file.head.path, &file.opening.sheet), (input, file))).collect();
    let (mut files, mut found) = (Vec::new(), Vec::new());
    for uses in &all {
        let file = inputs.file(uses.start);
        let known = known.get(&(&file.path, &file.opening.sheet));
        let mut head = match known {
            Some((_, BallotFile { head, .. })) => text_of(head, head.content.clone()),
            None => head(folder, file)?,
        };
        let Some((grouping, length)) = grouping(scope, uses.clone().map(source), &head)? else { return Ok(Vec::new()) };
        head.content = head.content[..length].to_vec();
        found.push(known.filter(|(_, known)| serves(&known.grouping, &grouping)).map(|(input, _)| *input));
        files.push(BallotFile { path: folder.input(&file.path)?, opening: file.opening.clone(), head, grouping });
    }
    let anew;
    let (grouped, found) = if let Some(at_hand) = at_hand.zip(found.into_iter().collect::<Option<Vec<_>>>()) {
        at_hand
    } else {
        anew = Grouped::of(files, options, Digests::Wanted)?;
        (&anew, (0..all.len()).collect())
    };
    let used: Vec<Used> = all.into_iter().zip(found).map(|(uses, input)| Used { uses, input }).collect();
    Reader { scope, inputs, grouped }.read(&used)
}

/// Another text under the name of a file.
fn text_of(head: &Bytes, content: Vec<u8>) -> Bytes {
    Bytes { path: head.path.clone(), content, read_as: head.read_as.clone(), ..Bytes::default() }
}

/// The header of a file. Where it has none, the first row says how many cells a row has.
fn open<'h>(scope: &Scope, source: &SourceSettings, head: &'h Bytes) -> Result<Sheet<'h>, Error> {
    let mut sheet = Sheet::open_by(head, source.shape(), &source.rules, scope.file)?;
    if source.header_rows == 0 {
        sheet.next_row()?;
    }
    Ok(sheet)
}

/// What tells the rows of a file apart for all of its sources, and how much of its beginning shows that; nothing where they do not agree.
fn grouping<'s>(
    scope: &Scope,
    sources: impl Iterator<Item = &'s SourceSettings>,
    head: &Bytes,
) -> Result<Option<(Grouping, usize)>, Error> {
    let (mut needed, mut keeps_words, mut shapes, mut length) = (BTreeSet::new(), false, BTreeSet::new(), 0);
    for source in sources {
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
        needed.extend(Selection::new(scope, source, &sheet, &mut SourceRows::default())?.columns());
        for rule in &source.rules.skip {
            let has_digit = |text: &String| text.contains(|letter: char| letter.is_ascii_digit());
            let is_word = matches!(&rule.fits, Fits::Equals(texts) if !texts.iter().any(has_digit));
            match column(&rule.column)? {
                at if Some(at) == number && (is_word || rule.fits == Fits::Empty) => keeps_words |= is_word,
                at => drop(needed.insert(at)),
            }
        }
        let header_rows = source.rules.skip_rows.saturating_add(source.header_rows);
        shapes.insert((source.opening.delimiter, header_rows, width, number, within));
        length = length.max(head.content.len() - sheet.unread());
    }
    let (Some((delimiter, header_rows, width, number, _)), true) = (shapes.pop_first(), shapes.is_empty()) else {
        return Ok(None);
    };
    let left_out = (0..width).filter(|column| !needed.contains(column) && Some(*column) != number).collect();
    let grouping = Grouping { delimiter, header_rows, width, number, keeps_words, left_out };
    Ok(number.is_none_or(|number| !needed.contains(&number)).then_some((grouping, length)))
}

/// Whether groups that were made in one way tell apart all that the other does.
fn serves(made: &Grouping, needed: &Grouping) -> bool {
    let mut lost = made.left_out.iter().chain(made.number.iter().filter(|_| needed.number.is_none()));
    (made.delimiter, made.header_rows, made.width) == (needed.delimiter, needed.header_rows, needed.width)
        && (needed.number.is_none() || made.number == needed.number)
        && (made.keeps_words || !needed.keeps_words)
        && lost.all(|column| needed.left_out.contains(column))
}

struct Reader<'a> {
    scope: &'a Scope<'a>,
    inputs: &'a Inputs,
    grouped: &'a Grouped,
}

/// The groups of a file, and what each use of it makes of them.
type Read = (Vec<Group>, Vec<SourceRows>);

impl Reader<'_> {
    fn read(&self, used: &[Used]) -> Result<Vec<(usize, ReadFile, SourceRows)>, Error> {
        let first: Vec<Result<Read, Error>> = used.par_iter().map(|file| self.read_file(file, &[])).collect();
        let first: Vec<Read> = first.into_iter().collect::<Result<_, _>>()?;
        let picked = self.pick(&first)?;
        let mut all = Vec::new();
        for (file, (_, readings)) in used.iter().zip(first) {
            let before = |input: usize| picked.partition_point(|row| row.input < input);
            let picked = &picked[before(file.input)..before(file.input + 1)];
            let readings = if picked.is_empty() { readings } else { self.read_file(file, picked)?.1 };
            for reading in readings {
                let bytes = (!picked.is_empty() && reading.usage == file.uses.start)
                    .then(|| text_of(&self.grouped.files[file.input].head, in_their_lines(picked)));
                let read = ReadFile { bytes, ..self.grouped.read(file.input)? };
                all.push((reading.usage, read, SourceRows { in_groups: None, ..reading }));
            }
        }
        Ok(all)
    }

    /// Reads the groups of a file without the `picked` rows, and then these.
    fn read_file(&self, file: &Used, picked: &[Picked]) -> Result<Read, Error> {
        let (mut groups, rows) = self.grouped.groups.of(file.input);
        let mut fewer: BTreeMap<usize, u64> = BTreeMap::new();
        for row in picked {
            *fewer.entry(row.group).or_default() += 1;
        }
        for group in &mut groups {
            group.rows -= fewer.get(&group.index).unwrap_or(&0);
        }
        let single = in_their_lines(picked);
        let read_use = |usage: usize| {
            let source = &self.scope.settings.sources[self.inputs.usages[usage].source];
            let header = open(self.scope, source, &self.grouped.files[file.input].head)?;
            let read = if matches!(source.layout, Layout::Marks { .. }) { marks::read } else { choice::read };
            let mut reading = SourceRows { usage, in_groups: Some(InGroups::of(&groups)), ..SourceRows::default() };
            read(self.scope, source, &mut header.with_rows(&rows), &mut reading)?;
            if !picked.is_empty() {
                let mut sheet = header.with_rows(&single);
                reading.in_groups = None;
                read(self.scope, source, &mut sheet, &mut reading)?;
                reading.skipped = sheet.skipped();
            }
            Ok(reading)
        };
        let readings: Vec<Result<SourceRows, Error>> = file.uses.clone().into_par_iter().map(read_use).collect();
        let readings = readings.into_iter().collect::<Result<_, _>>()?;
        Ok((groups, readings))
    }

    /// The rows that some use did not count as a group, and those whose number may be that of another ballot.
    fn pick(&self, files: &[Read]) -> Result<Vec<Picked>, Error> {
        let groups = &self.grouped.groups;
        let (mut wanted, mut counted) = (vec![false; groups.len()], vec![None; groups.len()]);
        // The numbers of contests that share a row are compared together: that can only pick more rows than needed.
        let (mut together, mut contests, mut places) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        for (of_file, reading) in files.iter().flat_map(|(groups, all)| all.iter().map(move |one| (groups, one))) {
            let Some(InGroups { fates, within, .. }) = &reading.in_groups else { continue };
            let source = self.inputs.usages[reading.usage].source;
            let check = (self.scope.settings.sources[source].purpose == Purpose::Check).then_some(source);
            let within: Vec<usize> = within.iter().map(|place| numbered(&mut places, place)).collect();
            for (group, fate) in of_file.iter().zip(fates) {
                match *fate {
                    Fate::NotCounted => wanted[group.index] = true,
                    Fate::Counted { contest, within: place } if groups.has_repeats() => {
                        let contest = numbered(&mut contests, (check, contest));
                        together.extend(together.len()..contests.len());
                        let (first, _) = *counted[group.index].get_or_insert((contest, within[place as usize]));
                        let (from, to) = (together[contest], together[first]);
                        if from != to {
                            together.iter_mut().filter(|class| **class == from).for_each(|class| *class = to);
                        }
                    }
                    Fate::Counted { .. } | Fate::OfOthers => {}
                }
            }
        }
        let mut all = BTreeMap::new();
        let mut series =
            |(contest, place): (usize, usize)| u32::try_from(numbered(&mut all, (together[contest], place))).ok();
        let series: Vec<Option<u32>> = counted.into_iter().map(|counted| counted.and_then(&mut series)).collect();
        groups.pick(&wanted, &series).map_err(cannot_count)
    }
}

/// The number of a key, in the order in which keys are met.
fn numbered<K: Ord>(known: &mut BTreeMap<K, usize>, key: K) -> usize {
    let next = known.len();
    *known.entry(key).or_insert(next)
}

/// The text of a file in which nothing is left but these rows, each in its line.
fn in_their_lines(picked: &[Picked]) -> Vec<u8> {
    let (mut text, mut now) = (Vec::new(), 1);
    for Picked { line, row, .. } in picked {
        // A carriage return alone ends a row, and no line.
        text.extend((*line == now && !text.is_empty()).then_some(b'\r'));
        text.extend((now..*line).map(|_| b'\n'));
        text.extend_from_slice(row);
        now = line + memchr::memchr_iter(b'\n', row).count() as u64;
    }
    text
}
