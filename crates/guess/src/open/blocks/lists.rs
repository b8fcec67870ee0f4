//! Finds the blocks of a sheet that has nothing but the name on each ballot, in lists with a title and no header.

use std::collections::BTreeSet;

use saylau_draft::source::rows::MIN_BALLOTS;
use saylau_draft::words::choices::{is_personal_name, names_the_choice};
use saylau_draft::words::figures::is_figure;
use saylau_draft::words::times::is_date_field;
use saylau_draft::words::votes::{has_office, may_name_vote, names_part};
use saylau_draft::words::{Spoilt, count_distinct, has, has_digit, is_any, repeated};
use saylau_statement::Role;

use super::layout::MAX_TITLE_ROWS;
use super::{Block, Line, REPEATS_ONE_IN};

/// The `rows` below the title in this `column`, with a header in its place.
fn list(titles: &Line, column: usize, rows: &[Line]) -> Block {
    let header = Line::new(titles.number, vec![Role::Choice.option().to_owned()]);
    let rows = rows.iter().map(|line| line.within(&(column..column + 1), 0)).collect();
    Block { column, titles: vec![titles.cell(column).to_owned()], ..Block::new(Vec::new(), &header, rows) }
}

/// The blocks of a sheet with a column of names for each box or station. Its rows repeat names, as no ballot would.
pub(super) fn under_places(lines: &[Line]) -> Option<Vec<Block>> {
    let at = lines.iter().take(MAX_TITLE_ROWS).position(|line| line.filled().nth(1).is_some())?;
    let (places, rows) = (&lines[at], &lines[at + 1..]);
    let has_repeat = |line: &Line| !repeated(line.filled().map(|(_, cell)| cell)).is_empty();
    let is_name =
        |(at, cell): (usize, &str)| !places.cell(at).is_empty() && !is_figure(cell) && cell.chars().count() > 1;
    let length = |(column, _): (usize, &str)| rows.iter().take_while(|line| !line.cell(column).is_empty()).count();
    let lengths = || places.filled().map(length);
    // Votes on the same ballots would end in about the same row, and have gaps where a voter skips one.
    let are_uneven = || {
        lengths().sum::<usize>() == rows.iter().flat_map(Line::filled).count()
            && lengths().min().is_some_and(|least| least > 0 && lengths().any(|other| other > least + 2))
    };
    let are_lists = (places.filled().all(|(_, place)| names_part(place)) || are_uneven())
        && rows.iter().flat_map(Line::filled).all(is_name)
        && REPEATS_ONE_IN * rows.iter().filter(|line| has_repeat(line)).count() > lengths().min()?;
    let lists: Vec<Block> =
        are_lists.then(|| places.filled().map(|(column, _)| list(places, column, rows)).collect())?;
    (lists[0].holds_ballots()
        && lists.iter().all(|list| list.key_column().is_none() || list.keys().len() < MIN_BALLOTS))
    .then_some(lists)
}

/// The blocks of a single column in which each heading names an office or stands on a header, and has its own
/// candidates. Such a heading could be a choice with one vote, but then the same names would stand above and below it.
pub(super) fn with_own_names(lines: &[Line]) -> Option<Vec<Block>> {
    if lines.iter().any(|line| line.width() > 1) {
        return None;
    }
    let text = |at: usize| lines.get(at).map_or("", |line| line.cell(0));
    let is_header = |at: usize| names_the_choice(text(at)) || is_any(text(at), &["person", "candidates"]);
    let cells = || {
        (0..lines.len()).filter(|at| !text(*at).is_empty() && !is_header(*at) && Spoilt::from_cell(text(*at)).is_none())
    };
    let names = repeated(cells().map(text));
    let is_heading = |at: &usize| {
        !names.contains(text(*at)) && (is_header(at + 1) || has_office(text(*at)) || has(text(*at), "election"))
    };
    let starts: Vec<usize> = cells().filter(is_heading).collect();
    let homes: BTreeSet<_> = cells()
        .filter(|at| names.contains(text(*at)))
        .map(|at| (starts.partition_point(|start| *start < at), text(at)))
        .collect();
    let has_names = (1..=starts.len()).all(|list| homes.range((list, "")..(list + 1, "")).next().is_some());
    let is_first = cells()
        .take_while(|at| Some(at) != starts.first())
        .all(|at| !is_personal_name(text(at)) && !names.contains(text(at)));
    let block = |(&start, end): (&usize, usize)| {
        list(&lines[start], 0, &lines[start + 1 + usize::from(is_header(start + 1))..end])
    };
    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    // Sorted piles have one name each.
    let has_rivals =
        count_distinct(cells().filter(|at| starts.first() < Some(at) && starts.binary_search(at).is_err()).map(text))
            > starts.len();
    (starts.len() > 1 && is_first && has_names && has_rivals && homes.len() == names.len())
        .then(|| starts.iter().zip(ends).map(block).collect())
}

/// The blocks of a single column with headings in it. A heading stands once, and so may a name with one vote. So it has to
/// be named as a place or a vote, or every list has to follow an empty row.
pub(super) fn under_labels(lines: &[Line]) -> Option<Vec<Block>> {
    if lines.iter().any(|line| line.width() > 1) {
        return None;
    }
    let text = |at: usize| lines[at].cell(0);
    let names = repeated((0..lines.len()).map(text).filter(|text| !text.is_empty() && !is_date_field(text)));
    let is_label = |text: &str| (names_part(text) || may_name_vote(text)) && !names_the_choice(text);
    let is_single = |at: usize| !names.contains(text(at)) && Spoilt::from_cell(text(at)).is_none();
    let (first, last) = (
        lines.iter().position(|line| names.contains(line.cell(0)))?,
        lines.iter().rposition(|line| names.contains(line.cell(0)))?,
    );
    let is_apart = |at: usize| at == 0 || (lines[at - 1].is_empty() && !lines[at].is_empty());
    // `Page` may be a surname.
    let is_named = |at: &usize| {
        let is_phrase = has_digit(text(*at)) || text(*at).ends_with(':');
        is_single(*at) && is_label(text(*at)) && (is_phrase || is_apart(*at))
    };
    let mut starts: Vec<usize> = (0..last).filter(is_named).collect();
    if starts.is_empty() {
        starts = (0..last).filter(|at| is_apart(*at)).collect();
        let is_title = |at: &usize| {
            is_single(*at) && text(*at).contains(' ') && !is_personal_name(text(*at)) && !has(text(*at), "elects")
        };
        starts.iter().all(is_title).then_some(())?;
    }
    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    let (mut blocks, mut above) = (Vec::new(), Vec::new());
    for (&start, end) in starts.iter().zip(ends) {
        let mut block = list(&lines[start], 0, &lines[start + 1..end]);
        block.titles.append(&mut above);
        if block.rows.iter().all(|line| line.is_empty() || names_the_choice(line.cell(0))) {
            above = block.titles;
        } else {
            blocks.push(block);
        }
    }
    let is_headed = starts
        .iter()
        .rfind(|at| **at < first)
        .is_some_and(|top| !(top + 1..first).any(|at| names_the_choice(text(at))));
    (is_headed && blocks.len() > 1 && !names.iter().any(|name| is_label(name))).then_some(blocks)
}
