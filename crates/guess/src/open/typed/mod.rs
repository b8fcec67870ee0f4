//! Divides the lines of a typed text into cells: `Ann Ash – 43`, `Ben Elm: for`, a ballot `12. Ann Ash`, or a row of a
//! drawn table. The text is then read as a sheet with those cells would be.

mod divisions;
mod tables;

use std::iter::repeat;
use std::slice::from_ref;

use saylau_draft::source::lines::{self, Line};
use saylau_draft::source::rows::looks::signs;
use saylau_draft::words::choices::{bare_name, is_personal_name, is_position, is_written_as_name, may_be_line, role};
use saylau_draft::words::figures::{label_and_value, labelled_figure, without_words};
use saylau_draft::words::votes::may_name_vote;
use saylau_draft::words::{
    Spoilt, are_distinct, count_distinct, has, has_digit, is_unknown_name, repeated, whole_number,
};
use saylau_statement::says_total;

use super::blocks::Sheet;

/// Nobody types a wider table.
const MAX_COLUMNS: usize = 40;

/// The bytes of a line with a hundred names.
const MAX_LINE: usize = 4000;

/// What begins an item of a list that has no numbers.
const BULLETS: [char; 5] = ['-', '–', '—', '•', '*'];

/// The text of a `sheet` with its lines in cells; `None` if it has columns already, or no such lines. Only a vote on a
/// question has `answers`.
pub fn in_cells(sheet: &Sheet, answers: bool) -> Option<String> {
    if sheet.text.lines().any(|line| line.len() > MAX_LINE) {
        return None;
    }
    let whole = whole_lines(sheet).unwrap_or_default();
    let parts = |text| if answers { divisions::parts(text) } else { vec![text] };
    let (numbers, texts): (Vec<u64>, Vec<&str>) =
        (whole.iter()).flat_map(|(number, text)| repeat(*number).zip(parts(text.trim_end_matches([',', ';'])))).unzip();
    let divided = |rows: Vec<Vec<String>>| numbers.iter().copied().zip(rows).collect();
    let table = |rows: Vec<Vec<String>>| (1..).zip(rows).collect();
    let rows: Vec<(u64, Vec<String>)> = (tables::drawn(&sheet.text).map(table))
        .or_else(|| ballots(&texts).map(divided))
        .or_else(|| tables::lined_up(&sheet.text).map(table))
        .or_else(|| labelled(&texts, answers).map(divided))?;
    let lines: Vec<Line> = rows.into_iter().map(|(number, cells)| Line::new(number, cells)).collect();
    let width = lines.iter().map(|line| line.cells.len()).max().filter(|width| *width <= MAX_COLUMNS)?;
    String::from_utf8(lines::write(lines.iter().map(|line| (line, width)), b',')).ok()
}

fn ballots(texts: &[&str]) -> Option<Vec<Vec<String>>> {
    let all = numbered_ballots(texts)?;
    Some(rows(texts, &all, usize::from(are_several_lists(&all))))
}

fn labelled(texts: &[&str], answers: bool) -> Option<Vec<Vec<String>>> {
    let counted = answers.then(|| divisions::with_figures(texts)).flatten();
    let texts = counted.as_ref().map_or_else(|| texts.to_vec(), |lines| lines.iter().map(String::as_str).collect());
    let is_sound = |all: &Cells| counted.is_some() || is_whole(&texts, all);
    let all = (figures(&texts, |text| item(labelled_figure(text)?)).filter(is_sound))
        .or_else(|| figures(&texts, before_space).filter(is_sound))
        .or_else(|| roll_call(&texts))?;
    Some(rows(&texts, &all, 0))
}

/// Each of the `texts` whole, or its cells from the `first` on.
fn rows(texts: &[&str], all: &Cells, first: usize) -> Vec<Vec<String>> {
    let row = |(text, cells): (&&str, &Option<[&str; 2]>)| {
        cells.as_ref().map_or(from_ref(text), |cells| &cells[first..]).iter().map(|cell| (*cell).to_owned()).collect()
    };
    texts.iter().zip(all).map(row).collect()
}

/// Each line with its number; `None` if a delimiter divides cells, and is not just punctuation or part of a figure.
fn whole_lines(sheet: &Sheet) -> Option<Vec<(u64, String)>> {
    let rows = lines::read(sheet.text.as_bytes(), sheet.delimiter)?;
    if rows.iter().all(|row| row.width() < 2) {
        return Some(rows.iter().map(|row| (row.number, row.cell(0).to_owned())).collect());
    }
    let is_prose = |line: &str| {
        let words = labelled_figure(line).map_or(line, |(label, _)| label);
        !line.contains(['\t', '|'])
            && words.split([',', ';']).skip(1).all(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    let texts = sheet.text.lines().map(str::trim);
    texts.clone().all(is_prose).then(|| (1..).zip(texts.map(str::to_owned)).collect())
}

/// The two cells of each line; `None` for one that stays whole, as a title or a signature does.
type Cells<'t> = Vec<Option<[&'t str; 2]>>;

/// The number before `Ann Ash` in `12. Ann Ash`, `12) Ann Ash` or `12 Ann Ash`.
fn numbered(text: &str) -> Option<[&str; 2]> {
    let rest = text.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let choice = rest.strip_prefix(['.', ')', ':']).or_else(|| rest.starts_with(' ').then_some(rest))?;
    let choice = choice.trim_start().trim_start_matches(BULLETS).trim_start();
    (rest != text && !choice.starts_with(char::is_numeric)).then(|| [&text[..text.len() - rest.len()], choice])
}

/// Ballots are numbered from 1, and a choice recurs before the numbers begin anew, as it would not in a ranking.
fn numbered_ballots<'t>(texts: &[&'t str]) -> Option<Cells<'t>> {
    let all: Cells = texts.iter().map(|text| numbered(text)).collect();
    let number = |at: usize| all.get(at).copied().flatten().and_then(|[number, _]| number.parse::<u64>().ok());
    let first = (0..all.len()).find(|at| number(*at) == Some(1) && number(at + 1) == Some(2))?;
    let run = all[first..].iter().zip(1..).map_while(|(cells, nth)| cells.filter(|[own, _]| own.parse() == Ok(nth)));
    let is_choice = |choice: &&str| !choice.is_empty() && labelled_figure(choice).is_none();
    let choices: Vec<&str> = run.map(|[_, choice]| choice).filter(is_choice).collect();
    let recurring = repeated(choices.iter().copied());
    if 2 * choices.iter().filter(|choice| recurring.contains(*choice)).count() <= choices.len() {
        return None;
    }
    // Below the ballots, the tellers may be numbered too, and a day begins with a number.
    let recurring = repeated(all[first..].iter().flatten().map(|[_, choice]| *choice).filter(is_choice));
    let is_ballot = |at: &usize| recurring.contains(all[*at].map_or(texts[*at], |[_, choice]| choice));
    let last = (first..all.len()).rfind(is_ballot)?;
    let end = (last + 1..all.len()).find(|at| all[*at].is_none()).unwrap_or(all.len());
    let cells = |at: usize| match all[at] {
        // A ballot that has lost its number keeps its choice.
        None if is_ballot(&at) => Some(["", texts[at]]),
        cells => cells.filter(|_| (first..end).contains(&at)),
    };
    Some((0..all.len()).map(cells).collect())
}

/// Whether ballots stand in several lists that are each numbered without a slip. Their numbers then add nothing, and
/// without them the headings between the lists are recognised.
fn are_several_lists(all: &Cells) -> bool {
    let lists = || all.split(Option::is_none).filter(|list| !list.is_empty());
    let is_sound = |([number, choice], nth): (&[&str; 2], u64)| number.parse() == Ok(nth) && !choice.is_empty();
    lists().count() > 1 && lists().all(|list| list.iter().flatten().zip(1..).all(is_sound))
}

/// A label without its number or its bullet, and what follows it.
fn item<'t>((label, value): (&'t str, &'t str)) -> Option<[&'t str; 2]> {
    let label = bare_name(label.trim_start_matches(BULLETS).trim_start());
    (label.contains(char::is_alphabetic) && !is_signed(label)).then_some([label, without_words(value)])
}

/// Splits `Ann Ash 43`. With nothing but a space between them, `Ward 3` would look the same, so the label must be a name,
/// an answer or a line of a protocol.
fn before_space(text: &str) -> Option<[&str; 2]> {
    // `120 900` may be two figures.
    let is_figure = |rest: &str| whole_number(rest).is_some() && !rest.contains(' ');
    let mut starts = text.match_indices(' ').map(|(at, _)| at);
    let at = starts.find(|at| is_figure(without_words(text[*at..].trim())))?;
    item((text[..at].trim_end(), text[at..].trim())).filter(|[label, _]| {
        !has_digit(label) && (is_name(label) || role(label).is_some() || is_position(label) || is_line(label))
    })
}

fn is_signed(text: &str) -> bool {
    signs(&[text.to_owned()])
}

fn is_name(label: &str) -> bool {
    is_written_as_name(label) && is_unknown_name(label) && !label.ends_with([',', ';'])
}

fn is_year(figure: &str) -> bool {
    figure.len() == 4 && ["19", "20"].iter().any(|century| figure.starts_with(century))
}

fn is_line(label: &str) -> bool {
    may_be_line(label) || says_total(label) || Spoilt::from_cell(label).is_some()
}

/// Labels with their figures, as `split` finds them, unless they only sum up ballots that stand in the same text.
fn figures<'t>(texts: &[&'t str], split: fn(&str) -> Option<[&str; 2]>) -> Option<Cells<'t>> {
    let mut all: Cells = texts.iter().map(|text| split(text)).collect();
    let is_title = |[label, figure]: [&str; 2]| !is_line(label) && is_year(figure);
    if all.first().copied().flatten().is_some_and(is_title) && texts.get(1) == Some(&"") {
        all[0] = None;
    }
    let has_several = |label: &str| label.split([',', ';']).any(|part| labelled_figure(part).is_some());
    let choices = || all.iter().flatten().filter(|[label, _]| !is_line(label));
    let lines = texts.iter().filter(|text| !text.is_empty());
    let are_totals = count_distinct(choices().map(|[label, _]| label)) > 1
        && all.split(Option::is_none).all(are_distinct)
        && !all.iter().flatten().any(|[label, _]| has_several(label) || texts.contains(label))
        && 2 * count_distinct(lines.clone()) > lines.count();
    are_totals.then_some(all)
}

/// Members with their answers, or with the people whom they chose.
fn roll_call<'t>(texts: &[&'t str]) -> Option<Cells<'t>> {
    let is_member = |[name, _]: &[&str; 2]| is_written_as_name(name) && !has_digit(name);
    let mut all: Cells = texts.iter().map(|text| item(label_and_value(text)?).filter(is_member)).collect();
    let people = repeated(all.iter().flatten().map(|[_, name]| *name).filter(|name| is_personal_name(name)));
    let has_answer =
        |cells: &Option<[&str; 2]>| cells.is_some_and(|[_, choice]| is_position(choice) || people.contains(choice));
    let (first, last) = (all.iter().position(has_answer)?, all.iter().rposition(has_answer)?);
    // An unknown word or a name with one vote may stand at either end of the list.
    let first = (0..first).rfind(|at| all[*at].is_none()).map_or(0, |title| title + 1);
    let end = (last..all.len()).find(|at| texts[*at].is_empty()).unwrap_or(all.len());
    all[..first].fill(None);
    all[end..].fill(None);
    let answers = all.iter().filter(|cells| has_answer(cells)).count();
    (answers > 2 && 2 * answers > all.iter().flatten().count() && is_whole(texts, &all)).then_some(all)
}

/// Whether no line beside those with `cells` looks like one more that has lost its dash or its figure.
fn is_whole(texts: &[&str], cells: &Cells) -> bool {
    let is_item = |at: usize| cells.get(at).is_some_and(Option::is_some);
    let is_like_item = |text: &str| {
        let name =
            label_and_value(text).map_or(text, |(label, _)| label).split(char::is_numeric).next().unwrap_or(text);
        bare_name(text) != text
            || text.starts_with(BULLETS)
            || label_and_value(text).is_some_and(|(_, rest)| before_space(rest).is_some_and(|[name, _]| is_name(name)))
            || (is_name(name.trim_end()) && !may_name_vote(text) && !has(text, "elects") && !has(text, "result"))
    };
    let is_beside = |at: usize| is_item(at + 1) || (at > 0 && is_item(at - 1));
    !(0..texts.len()).any(|at| !is_item(at) && is_beside(at) && is_like_item(texts[at]))
}
