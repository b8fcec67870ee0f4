//! Reads files of ballots, in one pass that groups equal rows.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sources::ballots::groups::{Grouping, Groups, MAX_PATTERNS, Summary, VoterColumn, pattern, plain_weight};
use saylau_sources::coded::LineNumbers;
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::form::{self, Weight};
use saylau_sources::opening::explain;
use saylau_sources::records::Record;
use saylau_sources::row_rules::CellMatcher;

use super::head::clean;
use super::rows::Rows;
use super::{RowKind, Table, Value, group};
use crate::count::files::Files;
use crate::count::grouped::{BallotFile, GroupRows};
use crate::count::options::Options;
use crate::dictionary::cells::{day_part, mark};
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::exports::own_cells::plain_address;

/// A column with at most this many distinct cells in the sample is always part of the group key.
const FEW_VALUES: usize = 64;

/// Reads all rows of the tables of ballots among `tables`.
pub(crate) fn read(tables: &mut [Table], files: &Files, options: &Options) -> Result<(), Error> {
    if let Some(name) = options.group_by {
        tables.iter_mut().try_for_each(|table| group::select(table, name))?;
    }
    let mut tables: Vec<&mut Table> = tables.iter_mut().filter(|table| table.contains_ballots()).collect();
    if tables.is_empty() {
        return Ok(());
    }
    let grouped = files.group(tables.iter().map(|table| ballot_file(table)).collect(), options, files.digests)?;
    let patterns: BTreeSet<_> = (0..tables.len()).flat_map(|input| &grouped.groups.summary(input).patterns).collect();
    for (input, table) in tables.iter_mut().enumerate() {
        let GroupRows { groups, coded, .. } = &grouped.rows[input];
        let summary = grouped.groups.summary(input);
        let coded = coded.as_ref().map_err(|kind| explain(&table.head.name, (*kind).into()))?;
        // A group whose cells are all omitted is an empty line, not a row.
        let mut index = 0;
        let group_of = |row: usize| {
            let start = coded.starts().index_at(row);
            index += groups[index + 1..].iter().take_while(|group| group.start <= start).count();
            (groups[index].rows, groups[index].lowest)
        };
        let (counts, lowest): (Vec<u64>, _) = (0..coded.len()).map(group_of).unzip();
        let grouping = &grouped.files[input].grouping;
        let apart: Vec<usize> = grouping.left_out.iter().copied().chain(grouping.number).collect();
        table.dropped.clear();
        table.set_rows(Rows {
            counts: counts.into_iter().collect(),
            lines: LineNumbers::default(),
            ..Rows::new(coded, 0)
        });
        table.lowest = lowest;
        table.apply_filters();
        mark_notes(table, &apart)?;
        if let Some(column) = grouping.weight {
            take_weights(table, column, summary);
        }
        let is_regular = patterns.len() < 2 || summary.patterns.len() >= MAX_PATTERNS;
        let unknown: Vec<usize> = apart
            .into_iter()
            .filter(|column| !take_reduced(table, *column, (&grouped.groups, input), is_regular))
            .collect();
        reduce(table, &unknown)?;
    }
    Ok(())
}

fn ballot_file(table: &Table) -> BallotFile {
    let head = &table.head;
    // A rule that skips a word or an empty cell also works on the numbers that the groups keep.
    let needs_cells = |(own, rule): &(usize, CellMatcher)| table.roles[*own] != Some(Role::Ballot) || !rule.is_word();
    let filtered = table
        .filters
        .iter()
        .map(|(own, _)| *own)
        .chain(table.skipped.iter().filter(|rule| needs_cells(rule)).map(|(own, _)| *own));
    let kept: Vec<usize> = filtered.chain(table.within.iter().copied()).chain(table.group).collect();
    let is_free = |column: &usize| !kept.contains(column);
    let differs_by_ballot = |column: &usize| match table.roles[*column] {
        Some(Role::Voter) => true,
        // The first rows of a long file may all be of one minute.
        Some(Role::Time) if !head.is_whole && table.mostly(*column, |cell| day_part(cell) != cell) => true,
        None | Some(Role::None | Role::Time) => {
            table.rows.columns[*column].values.len() > FEW_VALUES.max(table.rows.len() / 4)
        }
        _ => false,
    };
    // Scores are compared with their weight, and the weights of a short file make few groups.
    let is_summed = |column: &usize| {
        let is_plain = |value: &Value| plain_weight(value.text.as_bytes()).is_some();
        !head.is_whole && !table.has(Role::Score) && table.values(*column).iter().all(is_plain)
    };
    let grouping = Grouping {
        delimiter: head.opening.delimiter,
        header_rows: (head.titles.len() + head.header.len()) as u64,
        width: table.width(),
        min_cells: Some(min_cells(table)),
        number: table.column(Role::Ballot).filter(is_free),
        keeps_words: table
            .column(Role::Ballot)
            .is_some_and(|column| table.mostly(column, |cell| cell.contains(char::is_numeric))),
        left_out: (0..table.width()).filter(|column| is_free(column) && differs_by_ballot(column)).collect(),
        ignores_encoding: false,
        weight: table.column(Role::Weight).filter(is_free).filter(is_summed),
        voter: table.column(Role::Voter).filter(is_free).map(|column| VoterColumn { column, parse: plain_address }),
    };
    // The engine takes the width of a table without a header from its first row.
    let start = head.data.1;
    let end = if head.header.is_empty() {
        memchr::memchr(b'\n', &head.text[start..]).map_or(head.text.len(), |end| start + end + 1)
    } else {
        start
    };
    let mut content = Vec::new();
    if head.read_as.is_none() && head.has_byte_order_mark {
        content.extend(saylau_sources::sheet::BYTE_ORDER_MARK);
    }
    content.extend(head.text[..end].iter().map(|byte| if *byte == b'\n' { head.line_end } else { *byte }));
    let start = Bytes { path: table.stored_name.clone(), content, read_as: head.read_as.clone(), ..Bytes::default() };
    BallotFile { path: head.path.clone(), opening: head.opening.clone(), head: start, grouping }
}

/// Returns how many cells a row needs: it may end before columns that have no header or are not needed.
pub(crate) fn min_cells(table: &Table) -> usize {
    let is_read =
        |column: &usize| table.roles[*column].map_or(!table.headers[*column].is_empty(), |role| role != Role::None);
    (0..table.width()).rfind(is_read).map_or(table.width(), |last| last + 1)
}

/// Marks repeated headers, signatures and empty rows as notes.
fn mark_notes(table: &mut Table, apart: &[usize]) -> Result<(), Error> {
    let holds_votes =
        |role| matches!(role, Role::Choice | Role::Party | Role::Option | Role::Rank | Role::Preference | Role::Score);
    let votes = table.columns_where(holds_votes);
    if let Some(&column) = votes.first()
        && let Some(header) = table.head.header.last()
        && table.width() > 1
    {
        let header = header.cell(column).to_owned();
        if mark(&header).is_none()
            && !words::is_answer(&header)
            && !table.dropped.values().flatten().any(|cell| *cell == header)
            && table.values(column).iter().any(|value| value.text == header)
            && is_only_in_headers(table, column)?
        {
            table.exclude(column, RowKind::Note, |cell| cell == header);
        }
    }
    let is_alone = |table: &Table, row: usize| (1..table.width()).all(|column| table.cell(row, column).is_empty());
    let is_signature =
        |row: &usize| !votes.contains(&0) && is_alone(table, *row) && words::has(table.cell(*row, 0), "signer");
    let mut signatures: BTreeSet<String> =
        table.counted.iter().filter(is_signature).map(|row| table.cell(row, 0).to_owned()).collect();
    if !signatures.is_empty() {
        // A station may be called `Chairman's Hall`.
        table
            .counted
            .iter()
            .filter(|row| !is_alone(table, *row))
            .for_each(|row| _ = signatures.remove(table.cell(row, 0)));
        table.exclude(0, RowKind::Note, |cell| signatures.contains(cell));
    }

    // An empty row is not a blank ballot if every ballot has a number or a station.
    let is_empty = |row: usize| table.cell(row, 0).is_empty() && is_alone(table, row);
    let empty: Vec<usize> = (0..table.rows.len()).filter(|row| is_empty(*row)).collect();
    let is_always_filled = |column: &usize| !table.has_empty(*column);
    let keys = table.columns_where(|role| role.is_place() || matches!(role, Role::Ballot | Role::Time | Role::Contest));
    let is_kept = |column: &usize| {
        *column < table.width() && (!apart.contains(column) || table.roles[*column] == Some(Role::Ballot))
    };
    match keys.into_iter().filter(is_kept).find(is_always_filled) {
        _ if empty.is_empty() => {}
        Some(column) => table.dropped.entry(column).or_default().push(String::new()),
        None => {
            for row in empty {
                table.kinds[row] = RowKind::Counted;
            }
            table.update_counted();
        }
    }
    Ok(())
}

/// Returns `true` if every row that has the header of `column` in that column repeats another header too.
fn is_only_in_headers(table: &Table, column: usize) -> Result<bool, Error> {
    let Some(header) = table.head.header.last() else { return Ok(false) };
    let ballots = table.scan(|has_ballot: &mut bool, record, _| {
        let cell = |at: usize| clean(record.get(at).unwrap_or_default());
        let repeats = |at: usize| at != column && words::normalise(&cell(at)) == words::normalise(header.cell(at));
        *has_ballot |= cell(column) == header.cell(column) && !(0..table.width()).any(repeats);
    })?;
    Ok(!ballots.contains(&true))
}

/// Fetches a column's summary from the grouping pass, and returns `false` if there is none. `is_regular` means that the
/// ballot numbers share one pattern or are random.
fn take_reduced(table: &mut Table, column: usize, (groups, input): (&Groups, usize), is_regular: bool) -> bool {
    let values: Vec<Value<'static>> = match table.roles[column] {
        Some(Role::Ballot) if is_regular && table.filled(column).len() < 2 => {
            table.values(column).iter().map(|value| Value::owned(&value.text, value.rows)).collect()
        }
        Some(Role::Time) if table.dropped.is_empty() => {
            groups.days(input, column).map(|(day, rows)| Value::owned(day, rows)).collect()
        }
        Some(Role::Voter) if table.dropped.is_empty() && table.column(Role::Voter) == Some(column) => {
            vec![Value::owned("0", groups.summary(input).voters)]
        }
        _ => return false,
    };
    let rows: u64 = table.counted.iter().map(|row| table.rows.counts.at(row)).sum();
    let is_complete = values.iter().map(|value| value.rows).sum::<u64>() == rows;
    table.reduced.extend(is_complete.then_some((column, values)));
    is_complete
}

/// Replaces a table's placeholder weights of `1` with the sums of its groups.
fn take_weights(table: &mut Table, column: usize, summary: &Summary) {
    let plain = BTreeMap::from_iter(&summary.weights).into_iter().map(|(weight, rows)| (weight.to_string(), *rows));
    let others = table.values(column).into_iter().filter(|value| value.text != "1");
    let all = plain.chain(others.map(|value| (value.text.into_owned(), value.rows)));
    let values = all.map(|(text, rows)| Value::owned(&text, rows)).collect();
    table.reduced.insert(column, values);
}

/// A summary of one column in a block of rows: the first cell and the count for each key.
type Reduced = BTreeMap<Vec<u8>, (String, u64)>;

/// Collects what the checks need from the columns that the groups lack: the patterns of ballot numbers, the days of
/// timestamps, and any other cell that is a mere word.
fn reduce(table: &mut Table, columns: &[usize]) -> Result<(), Error> {
    if columns.is_empty() {
        return Ok(());
    }
    let is_skipped = |record: &Record| {
        let has = |(column, cells): (&usize, &Vec<String>)| {
            let cell = record.get(*column).unwrap_or_default().trim_ascii();
            cells.iter().any(|skipped| skipped.as_bytes() == cell)
        };
        table.dropped.iter().any(has)
    };
    let blocks = table.scan(|(all, key): &mut (Vec<Reduced>, Vec<u8>), record, _| {
        all.resize_with(columns.len(), Reduced::default);
        if !is_skipped(record) {
            for (column, known) in columns.iter().zip(all) {
                let cell = record.get(*column).unwrap_or_default().trim_ascii();
                key.clear();
                match table.roles[*column] {
                    Some(Role::Ballot) if known.len() < MAX_PATTERNS => key.extend(pattern(cell)),
                    Some(Role::Time) if cell.len() > 8 => {
                        key.extend(cell.iter().take_while(|byte| !b" T".contains(byte)));
                    }
                    Some(Role::Ballot | Role::Voter | Role::Time) => key.extend(cell.first().map(|_| b'0')),
                    _ if cell.iter().any(u8::is_ascii_digit) && !cell.contains(&b' ') => key.push(b'0'),
                    _ => key.extend(pattern(cell)),
                }
                match known.get_mut(&key[..]) {
                    Some((_, rows)) => *rows += 1,
                    None => {
                        known.insert(key.clone(), (clean(cell), 1));
                    }
                }
            }
        }
    })?;
    let mut all = vec![Reduced::new(); columns.len()];
    for (block, _) in blocks {
        for (known, found) in all.iter_mut().zip(block) {
            for (key, (cell, rows)) in found {
                known.entry(key).or_insert((cell, 0)).1 += rows;
            }
        }
    }
    for (column, known) in columns.iter().zip(all) {
        let is_time = table.roles[*column] == Some(Role::Time);
        let value = |(cell, rows): (String, u64)| Value::owned(if is_time { day_part(&cell) } else { &cell }, rows);
        table.reduced.insert(*column, known.into_values().map(value).collect());
    }
    Ok(())
}

/// Returns how the weights of a table are written, if it has any.
pub(crate) fn weight(table: &Table) -> Option<Weight> {
    let column = table.column(Role::Weight)?;
    let values = table.filled(column);
    let ends_in_thousands =
        |cell: &str| cell.rsplit(',').next().is_some_and(|end| end.len() == 3) && !cell.starts_with("0,");
    let has_decimal_comma =
        |cell: &str| cell.rfind(',') > cell.rfind('.') && (!ends_in_thousands(cell) || cell.contains('.'));
    let decimal_comma = values.iter().any(|value| has_decimal_comma(value.text.trim_end_matches(['%', ' '])));
    let decimals = |value: &Value| {
        let (_, fraction) =
            value.text.trim_end_matches(['%', ' ']).split_once(if decimal_comma { ',' } else { '.' })?;
        u8::try_from(fraction.trim_end_matches('0').len()).ok()
    };
    Some(Weight {
        column: form::Position(column),
        decimals: values
            .iter()
            .filter_map(decimals)
            .filter(|decimals| *decimals <= Weight::MAX_DECIMALS)
            .max()
            .unwrap_or(0),
        decimal_comma,
    })
}
