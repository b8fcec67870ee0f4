//! Finds the cells of a table that is laid out in a text: drawn with bars and rules, or lined up with spaces or tabs.

use std::ops::Range;

use saylau_draft::words::choices::is_position;
use saylau_draft::words::figures::{is_figure, labelled_figure};
use saylau_draft::words::{count_distinct, has_digit, repeated, whole_number};

use super::{BULLETS, MAX_COLUMNS, is_line};

const BARS: [char; 3] = ['|', '│', '║'];

/// Where editors set their tab stops.
const TAB_WIDTH: usize = 8;

/// The cells of each line of a table with bars between its columns and at least one rule.
pub(super) fn drawn(text: &str) -> Option<Vec<Vec<String>>> {
    let lines = || text.lines().map(str::trim);
    let barred = || lines().filter(|line| !is_rule(line) && line.contains(BARS));
    let is_framed = barred().all(|line| line.starts_with(BARS) && line.ends_with(BARS));
    let cells = |line: &str| {
        let inner = line.strip_prefix(BARS).and_then(|line| line.strip_suffix(BARS)).filter(|_| is_framed);
        let divided = || inner.unwrap_or(line).split(BARS).map(|cell| cell.trim().to_owned()).collect();
        if is_rule(line) {
            Vec::new()
        } else {
            as_account(&between_gaps(line)).filter(|_| !line.contains(BARS)).unwrap_or_else(divided)
        }
    };
    // Without a frame or a crossing, the bars may divide the names within a cell.
    let is_own_rule = |line: &str| is_rule(line) && (is_framed || line.contains(['+', '|', '┼']));
    (lines().any(is_own_rule) && barred().count() > 2).then(|| lines().map(cells).collect())
}

/// Whether a line is like `-----`, `|---|--:|` or `├───┼───┤`.
fn is_rule(line: &str) -> bool {
    let is_drawing = |sign: char| "-=+|: ".contains(sign) || ('─'..='╿').contains(&sign);
    line.chars().all(is_drawing) && ["---", "===", "───", "═══"].iter().any(|dashes| line.contains(dashes))
}

/// A text between gaps, and the places of its letters in the line.
struct Cell {
    text: String,
    span: Range<usize>,
}

/// The cells of each line, if tabs or two spaces and more stand between names and their figures or answers.
pub(super) fn lined_up(text: &str) -> Option<Vec<Vec<String>>> {
    if !text.contains("  ") && !text.contains("\t\t") {
        return None;
    }
    let all: Vec<Vec<Cell>> = text.lines().map(between_gaps).collect();
    let has_value = |row: &Vec<Cell>| row.iter().skip(1).any(|cell| is_figure(&cell.text) || is_position(&cell.text));
    let is_item = |row: &Vec<Cell>| has_value(row) && as_account(row).is_none();
    let is_header = |at: usize| {
        let (row, mut below) = (&all[at], all[at + 1..].iter().filter(|row| !row.is_empty()));
        row.len() > 1
            && !is_punctuated(row)
            && !row[0].text.ends_with(char::is_numeric)
            && below.next().is_some_and(is_item)
    };
    let is_own = |at: usize| has_value(&all[at]) || is_header(at);
    let own = || (0..all.len()).filter(|at| is_own(*at)).map(|at| &all[at]);
    let width = own().map(Vec::len).max().filter(|width| *width <= MAX_COLUMNS)?;
    let full = || own().filter(|row| row.len() == width);
    let span = |at: usize| full().map(|row| row[at].span.clone()).reduce(|a, b| a.start.min(b.start)..a.end.max(b.end));
    let columns: Vec<Range<usize>> = (0..width).filter_map(span).collect();

    // With a single space in place of a gap, a candidate's figure would be part of the name.
    let lacks_gap = |(at, line): (usize, &str)| {
        let mut beside = all[at.saturating_sub(1)..].iter().take(3 - usize::from(at == 0));
        !is_own(at) && has_digit(line) && beside.any(is_item) && !labelled_figure(line).is_some_and(is_account)
    };
    let is_table = own().filter(|row| has_value(row)).count() > 1
        && !own().any(|row| is_punctuated(row) && as_account(row).is_none())
        && !has_delimiter(text, width)
        && !text.lines().enumerate().any(lacks_gap)
        // Lines that recur are ballots, which the figures only sum up.
        && repeated(all.iter().filter(|row| row.len() == 1).map(|row| row[0].text.as_str())).is_empty();
    let cells = |(at, row): (usize, &Vec<Cell>)| {
        let in_order = || row.iter().map(|cell| cell.text.clone()).collect();
        if row.len() < 2 || row.len() == width {
            return Some(in_order());
        }
        placed(row, &columns).or_else(|| as_account(row)).or_else(|| (!is_own(at)).then(in_order))
    };
    is_table.then(|| all.iter().enumerate().map(cells).collect())?
}

/// Whether signs stand beside the gaps, as in `Ann Ash:   43`, so that the gaps alone divide nothing.
fn is_punctuated(row: &[Cell]) -> bool {
    row[..row.len() - 1].iter().any(|cell| cell.text.ends_with([':', ',', ';']))
        || (row.len() < 4 && row[1].text.starts_with(BULLETS))
}

fn is_account((label, figure): (&str, &str)) -> bool {
    is_line(label) && is_figure(figure)
}

/// A `row` such as `Spoilt   5` outside the columns, as one cell with a colon.
fn as_account(row: &[Cell]) -> Option<Vec<String>> {
    let [label, figure] = row else { return None };
    let label = label.text.trim_end_matches(':');
    is_account((label, &figure.text)).then(|| vec![format!("{label}: {}", figure.text)])
}

fn between_gaps(line: &str) -> Vec<Cell> {
    let (mut cells, mut place) = (Vec::new(), 0);
    for part in line.split('\t').filter(|_| !is_rule(line)) {
        for piece in part.split("  ") {
            let (text, start) = (piece.trim(), place + usize::from(piece.starts_with(' ')));
            let span = start..start + text.chars().count();
            cells.extend((!text.is_empty()).then(|| Cell { text: text.to_owned(), span }));
            place += piece.chars().count() + 2;
        }
        place = (place - 1).next_multiple_of(TAB_WIDTH);
    }
    cells
}

/// Whether a sign divides the cells already. Tabs only line them up if it takes more of them in some rows than in others
/// to reach the last of so many `columns`.
fn has_delimiter(text: &str, columns: usize) -> bool {
    let divides = |line: &str| {
        line.match_indices([',', ';', '|']).any(|(at, sign)| {
            let is_in_figure = line[..at].ends_with(char::is_numeric) && line[at + 1..].starts_with(char::is_numeric);
            sign == "|" || !(is_in_figure && sign == "," || line[at + 1..].starts_with(' ') || at + 1 == line.len())
        })
    };
    let full = || text.lines().filter(|line| line.contains('\t') && between_gaps(line).len() == columns);
    let are_tabs_gaps = count_distinct(full().map(|line| line.matches('\t').count())) > 1
        && !full().any(|line| line.starts_with('\t') || line.ends_with('\t'));
    text.lines().any(divides) || (text.contains('\t') && !are_tabs_gaps)
}

/// The cells of a short `row` in the `columns` that they stand in; `None` unless each stands in just one. A label may
/// begin further left.
fn placed(row: &[Cell], columns: &[Range<usize>]) -> Option<Vec<String>> {
    let mut cells = Vec::new();
    for cell in row {
        let touches = |at: &usize| columns[*at].start < cell.span.end && cell.span.start < columns[*at].end;
        let (first, last) = ((0..columns.len()).find(touches)?, (0..columns.len()).rfind(touches)?);
        let is_label = cells.is_empty() && !cell.text.ends_with(char::is_numeric);
        if last < cells.len() || (first < last && !is_label) {
            return None;
        }
        // From 10 on, the number of a row may fill its gap.
        let numbered = cell.text.split_once(' ').filter(|(number, _)| first < last && whole_number(number).is_some());
        cells.extend(numbered.map(|(number, _)| number.to_owned()));
        cells.resize(last, String::new());
        cells.push(numbered.map_or(&*cell.text, |(_, label)| label).to_owned());
    }
    Some(cells)
}
