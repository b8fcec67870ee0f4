//! Looks at the rows of ballot files one by one, for the checks that their groups cannot answer.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::error::stray_quote;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::{InspectOptions, Request};
use saylau_draft::source;
use saylau_draft::words::file_name;
use saylau_guess::propose::ballots::BallotSet;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::explain;
use saylau_sheets::records::{Record, Records, mend_line_ends};
use saylau_sheets::sheet::text;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use crate::column::check_times;

const BLOCK_BYTES: usize = 1 << 20;

/// The number of rows of each day.
type Days = BTreeMap<Vec<u8>, u64>;

fn add(days: &mut Days, day: &[u8], rows: u64) {
    match days.get_mut(day) {
        Some(known) => *known += rows,
        None => _ = days.insert(day.to_vec(), rows),
    }
}

/// Whether a line has an odd number of quotes.
fn has_open_line(block: &[u8]) -> bool {
    let mut is_open = false;
    block.contains(&b'"')
        && memchr::memchr2_iter(b'"', b'\n', block).any(|at| {
            is_open ^= block[at] == b'"';
            is_open && block[at] == b'\n'
        })
}

fn cell(record: &Record, at: usize) -> &[u8] {
    record.iter().nth(at).unwrap_or_default().trim_ascii()
}

pub(super) fn empty_lines(paths: &[InputPath], empty: u64) -> Message {
    let names: Vec<_> = paths.iter().map(|path| file_name(path)).collect();
    let name = visible(&names.join(", "));
    say!("the empty lines of {name} are not counted ({empty}); if they are blank ballots, write “blank” in each")
}

/// Calls `take` with the line, the cells and the text of every row below the header of one file.
pub(super) fn each_row(
    read: &BallotSet,
    file: usize,
    look: &InspectOptions,
    take: impl FnMut(u64, &Record, &[u8]),
) -> Result<(), Error> {
    rows_of_blocks(read, file, look, |_| true, take)
}

/// The same, but passes over the blocks of text that are not `wanted`.
fn rows_of_blocks(
    read: &BallotSet,
    file: usize,
    look: &InspectOptions,
    wanted: impl Fn(&[u8]) -> bool,
    mut take: impl FnMut(u64, &Record, &[u8]),
) -> Result<(), Error> {
    let (path, dialect) = (&read.files.paths[file], &read.files.dialects[file]);
    let name = path.display().to_string();
    let opened =
        path.stream(&name, &source::wanted(&name, &InspectOptions { sheet: dialect.sheet.as_deref(), ..*look })?)?;
    opened.stamp.forgo();
    let (mut blocks, mut block, mut record) =
        (Blocks::new(opened.text, dialect.delimiter), Vec::new(), Record::default());
    let (mut line, mut above) = (1, dialect.titles + u64::from(dialect.has_header));
    loop {
        blocks.read(&mut block, BLOCK_BYTES).map_err(|error| explain(&name, error))?;
        if block.is_empty() {
            return Ok(());
        }
        mend_line_ends(&mut block);
        if above == 0 && !wanted(&block) {
            line += memchr::memchr_iter(b'\n', &block).count() as u64;
            continue;
        }
        let mut records = Records::new(&block, dialect.delimiter, line);
        while let Some(place) = records.next(&mut record) {
            if above == 0 {
                take(place.line, &record, &block[place.start..place.end]);
            }
            above = above.saturating_sub(1);
        }
        line = records.line();
    }
}

/// Checks all rows for stray quotes, days and ballot numbers in two forms. Plain ballots are read again only if
/// the scanner that `grouped` them saw a reason.
pub fn check_rows(
    read: &BallotSet,
    grouped: Option<&Grouped>,
    request: &Request,
    ledger: &mut Ledger,
) -> Result<(), Error> {
    let files = &read.files;
    let is_timed = |at: &usize| {
        let first = files.rows.iter().map(|row| &row[*at]).find(|cell| !cell.is_empty());
        (grouped.is_none() || read.table.columns[*at].values.is_empty())
            && files.told[*at].is_none()
            && request.day.is_some()
            && first.is_some_and(|cell| cell.contains(':'))
    };
    let mut days: Vec<(usize, Days)> = (0..files.headers.len()).filter(is_timed).map(|at| (at, Days::new())).collect();
    let mut pointed = BTreeSet::new();
    // The groups of a form know no days.
    let grouped = grouped.or(read.form_groups().filter(|_| days.is_empty()));
    for file in 0..files.paths.len() {
        match grouped.filter(|grouped| !has_odd_rows(read, file, grouped)) {
            Some(grouped) => {
                for (at, days) in &mut days {
                    grouped
                        .groups
                        .days(files.inputs.start + file, *at)
                        .for_each(|(day, rows)| add(days, day.as_bytes(), rows));
                }
            }
            None => check_file(read, file, &request.look, &mut days, &mut pointed, ledger)?,
        }
    }
    for (at, days) in days {
        let days: Vec<(&str, u64)> = days.iter().map(|(day, rows)| (text(day), *rows)).collect();
        check_times(ledger, &files.headers[at], &days, request);
    }
    check_numbers(read, &pointed, &request.look, ledger)
}

fn has_odd_rows(read: &BallotSet, file: usize, Grouped { files, groups, .. }: &Grouped) -> bool {
    let input = read.files.inputs.start + file;
    let rows = || groups.of(input).0.iter().map(|group| group.rows).sum::<u64>() + files[input].grouping.header_rows;
    // Without its last line end, a file with an empty line has as many line ends as rows.
    let may_have_empty_lines =
        read.files.headers.len() == 1 && groups.line_ends(input) + u64::from(read.files.is_whole) > rows();
    groups.has_long_rows() || groups.has_mixed_numbers() || may_have_empty_lines
}

/// Collects the `days` of a file and the ballot numbers that are `pointed` like `101.0`. Fails if stray quotes
/// swallow rows, and warns of empty lines in a file of one column, where a blank ballot looks the same.
fn check_file(
    read: &BallotSet,
    file: usize,
    look: &InspectOptions,
    days: &mut [(usize, Days)],
    pointed: &mut BTreeSet<Vec<u8>>,
    ledger: &mut Ledger,
) -> Result<(), Error> {
    let (path, dialect) = (&read.files.paths[file], &read.files.dialects[file]);
    let is_plain = read.survey.is_none();
    let (mut swallowing, mut next, mut empty) = (None, None, 0);
    let needs_all = is_plain || !days.is_empty();
    let wanted = |block: &[u8]| {
        needs_all
            || has_open_line(block)
            || (read.files.serial.number.is_some() && memchr::memmem::find(block, b".0").is_some())
    };
    rows_of_blocks(read, file, look, wanted, |line, record, text| {
        let ends = memchr::memchr_iter(b'\n', text).count() as u64;
        // A form may list several answers in one cell, a line each.
        let has_rows = ends > 0 && dialect.sheet.is_none() && (is_plain || record.len() > 1);
        if has_rows && !record.is_open() && record.swallows_rows(text, dialect.delimiter) {
            swallowing.get_or_insert(line);
        }
        empty += line.saturating_sub(next.replace(line + ends + 1).unwrap_or(line));
        for (at, days) in days.iter_mut().filter(|(at, _)| cell(record, *at).contains(&b':')) {
            add(days, cell(record, *at).split(|byte| b" T".contains(byte)).next().unwrap_or_default(), 1);
        }
        pointed
            .extend(read.files.serial.number.and_then(|at| cell(record, at).strip_suffix(b".0")).map(<[u8]>::to_vec));
    })?;
    if is_plain && read.files.headers.len() == 1 && empty > 0 {
        ledger.warn(Check::BlankBallots, empty_lines(std::slice::from_ref(path), empty));
    }
    swallowing.map_or(Ok(()), |line| Err(stray_quote(path, line)))
}

/// Warns if a number that is `pointed` also stands without its `.0`: the count takes them for two.
fn check_numbers(
    read: &BallotSet,
    pointed: &BTreeSet<Vec<u8>>,
    look: &InspectOptions,
    ledger: &mut Ledger,
) -> Result<(), Error> {
    let Some(at) = read.files.serial.number.filter(|_| !pointed.is_empty()) else { return Ok(()) };
    let mut twice = None;
    for file in 0..read.files.paths.len() {
        each_row(read, file, look, |_, record, _| twice = twice.or_else(|| pointed.get(cell(record, at))))?;
    }
    if let Some(number) = twice.map(|number| visible(text(number))) {
        let header = read.table.columns[at].display_name();
        ledger.warn(
            Check::RepeatedVoter,
            say!("“{header}” has both {number} and {number}.0; each of these rows is counted"),
        );
    }
    Ok(())
}
