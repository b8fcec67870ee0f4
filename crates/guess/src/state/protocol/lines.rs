//! Reads the voters and ballots of a protocol that stand apart from its votes.

use std::collections::BTreeMap;

use saylau_draft::amend::voters::Lines;
use saylau_draft::words::choices::{
    account_named_by, is_personal_name, is_protocol_line, may_be_line, may_count_votes, role,
};
use saylau_draft::words::figures::{is_figure, labelled_figure, spoilt_in_sentence};
use saylau_draft::words::{has, has_any, has_digit, header_role, repeated, whole_number};
use saylau_reading::Table;
use saylau_reading::column::{Column, Figure, Kind};
use saylau_reading::words::{self, header_account};
use saylau_statement::{Role, says_total};
use saylau_tally::count::Account;

use super::{accounts, names, numbers_lines};
use crate::state::MAX_TYPED_ROWS;

/// So many first words of a line say whom it counts: `Number of absent electors`.
const SUBJECT_WORDS: usize = 3;

fn used_columns(table: &Table) -> impl Iterator<Item = &Column> {
    table.columns.iter().filter(|column| column.kind != Kind::Empty && !numbers_lines(table, column))
}

fn whole(column: &Column, row: usize) -> Option<u64> {
    if let Figure::Whole(figure) = column.figure(row) { Some(figure) } else { None }
}

/// Those of a table that has lines of a protocol, each with one figure, and no other figures.
pub(crate) fn alone(table: &Table) -> Option<Lines> {
    let [labels, figures] = used_columns(table).collect::<Vec<_>>()[..] else { return None };
    let lines: Vec<&str> = names(labels).collect();
    if lines.len() < table.rows() || !lines.iter().all(|line| may_be_line(line)) {
        return None;
    }
    add_up(&lines, (0..lines.len()).map(|row| whole(figures, row)).collect::<Option<_>>()?)
}

/// Those of a table with a row for each place and a column for each line, by row, and the other columns. `None` if its
/// total does not add up.
pub(crate) fn by_place(table: &Table) -> Option<(Vec<&Column>, BTreeMap<usize, Lines>)> {
    let is_counted = |column: &&Column| column.header.is_some() || !numbers_lines(table, column);
    let used = table.columns.iter().filter(|column| !matches!(column.kind, Kind::Empty | Kind::Share));
    let (lines, others): (Vec<&Column>, Vec<&Column>) =
        used.filter(is_counted).partition(|column| column.header.is_none() && may_be_line(&column.name));
    let is_total = |row: &usize| others.iter().any(|column| says_total(column.text(*row)));
    let (totals, rows): (Vec<usize>, Vec<usize>) = (0..table.rows()).partition(is_total);
    let adds_up = |column: &&Column| {
        let sum: u128 = rows.iter().map(|row| u128::from(column.number(*row))).sum();
        totals.iter().filter_map(|row| whole(column, *row)).all(|total| u128::from(total) == sum)
    };
    let labels: Vec<&str> = lines.iter().map(|column| column.name.as_str()).collect();
    let of_row = |row: &usize| {
        let figures = lines.iter().map(|column| whole(column, *row)).collect::<Option<_>>()?;
        Some((*row, add_up(&labels, figures)?))
    };
    let is_sound = lines.iter().all(adds_up) && repeated(labels.iter().copied()).is_empty();
    Some((others, is_sound.then(|| rows.iter().map(of_row).collect::<Option<_>>())??))
}

/// The label and the figure of a `note`, given by its filled cells. The number of its line may stand before them, and
/// the figure's share or words after them.
pub fn labelled<T: AsRef<str>>(note: &[T]) -> Option<(&str, u64)> {
    let (label, figure) = match note.iter().map(AsRef::as_ref).collect::<Vec<_>>()[..] {
        [text] => labelled_figure(text)?,
        [label, figure] => (label, figure),
        [number, label, figure, ..] if !number.contains(char::is_alphabetic) => (label, figure),
        [label, figure, last] if !is_figure(last) => (label, figure),
        _ => return None,
    };
    label.contains(char::is_alphabetic).then_some((label, whole_number(figure)?))
}

/// Those of the `notes` around a table: labels with their figures, or a sentence about the invalid ballots.
pub fn among(notes: &[Vec<String>]) -> Option<Lines> {
    let lines = notes.iter().filter_map(|note| labelled(note));
    let (labels, figures): (Vec<_>, _) = lines.filter(|(label, _)| is_protocol_line(label)).unzip();
    let mut all = repeated(labels.iter().copied()).is_empty().then(|| add_up(&labels, figures))??;
    if let [invalid] = notes.iter().flatten().flat_map(|text| spoilt_in_sentence(text)).collect::<Vec<_>>()[..] {
        all.entry(Account::Invalid).or_insert(invalid);
    }
    Some(all)
}

/// Whether the `notes` have no figures but these `lines`. An unknown one may add voters, and so may a sentence.
pub(crate) fn are_all(lines: &Lines, notes: &[Vec<String>]) -> bool {
    lines.len() == notes.iter().filter(|note| note.iter().any(|cell| is_line(cell))).count()
        && !notes.iter().flatten().any(|cell| has(cell, "supplementary") && may_count_people(cell))
}

/// Whether a text that is no line of a protocol has a number, and speaks of people or of something added. A by-election is
/// called additional too.
pub fn may_count_people(cell: &str) -> bool {
    let is_added = has(cell, "supplementary") && !has(cell, "election");
    !is_line(cell) && has_digit(cell) && (is_added || has_any(cell, &["voters", "present", "members", "unit"]))
}

/// Whether a line counts voters, other than the absent ones or those who voted in one way.
pub fn counts_voters(line: &str) -> bool {
    account_named_by(line, header_account(line).or(Some(words::Account::Part))) == Some(Account::OnList)
        && !(counts_absent(line) || has_any(line, &["of-which", "way"]))
}

/// The lines of voters, each with the sum of its figures.
pub fn of_voters<'l>(labels: &'l Column, figures: &Column) -> Vec<(&'l str, u64)> {
    let voters = |line: &str| {
        let rows = (0..labels.cells.len()).filter(|row| labels.name_of(*row) == line);
        rows.map(|row| figures.number(row)).fold(0, u64::saturating_add)
    };
    let lines = names(labels).take(MAX_TYPED_ROWS).filter(|line| counts_voters(line));
    lines.map(|line| (line, voters(line))).filter(|(_, voters)| *voters > 0).collect()
}

/// Those of them that count the electors of each kind of maslikhat, or a main and a supplementary list; and whether
/// another line has at least their total.
pub fn voters_in_parts<'l>(labels: &'l Column, figures: &Column) -> (Vec<(&'l str, u64)>, bool) {
    let is_part = |(line, _): &(&str, u64)| {
        let kinds = if has(line, "maslikhat") { ["regional", "municipal"] } else { ["main", "supplementary"] };
        has(line, kinds[0]) != has(line, kinds[1])
    };
    let (parts, others): (Vec<_>, Vec<_>) = of_voters(labels, figures).into_iter().partition(is_part);
    let all = parts.iter().map(|(_, voters)| *voters).fold(0, u64::saturating_add);
    let has_total = others.iter().any(|(_, voters)| *voters >= all);
    if parts.len() > 1 { (parts, has_total) } else { Default::default() }
}

/// Whether a line of voters is of those who stayed away. Further on in it, they are only said to be included.
pub fn counts_absent(line: &str) -> bool {
    line.split_whitespace().take(SUBJECT_WORDS).any(|word| has(word, "absent"))
}

fn is_line(cell: &str) -> bool {
    is_figure(cell) || labelled_figure(cell).is_some()
}

/// Each label of a row with the figure below it, if there is nothing else, and most are lines of a protocol.
pub(crate) fn in_two_rows<T: AsRef<str>>(labels: &[T], figures: &[T]) -> Option<Vec<[String; 2]>> {
    let pairs = labels.iter().zip(figures).map(|(label, figure)| [label.as_ref(), figure.as_ref()]);
    let pairs = || pairs.clone().filter(|pair| *pair != [""; 2]);
    let are_lines = labels.len() == figures.len()
        && pairs()
            .all(|[label, figure]| whole_number(figure).is_some() && role(label).is_none() && !is_personal_name(label))
        && 2 * pairs().filter(|[label, _]| is_protocol_line(label)).count() > pairs().count().max(2);
    are_lines.then(|| pairs().map(|pair| pair.map(str::to_owned)).collect())
}

/// The first of the two last columns, if an empty one parts them from the votes, and they have lines with their figures.
pub(crate) fn beside(table: &Table) -> Option<usize> {
    let end = table.columns.iter().rposition(|column| column.kind != Kind::Empty).filter(|_| !table.turned)?;
    let [votes @ .., gap, labels, figures] = &table.columns[..=end] else { return None };
    let are_lines = || {
        labels.texts.iter().filter(|label| is_protocol_line(label)).count() > 1
            && !labels.texts.iter().any(|label| is_personal_name(label) && !may_be_line(label))
    };
    (gap.kind == Kind::Empty
        && gap.name.is_empty()
        && (labels.kind, figures.kind) == (Kind::Text, Kind::Figure)
        && votes.iter().any(|column| column.kind == Kind::Figure)
        && are_lines())
    .then_some(labels.at)
}

/// The sum of each account that these `lines` name.
fn add_up(lines: &[&str], figures: Vec<u64>) -> Option<Lines> {
    let (known, mut all) = (accounts(lines)?, Lines::new());
    for (line, figure) in lines.iter().zip(figures) {
        let is_used = |account: &Account| match account {
            Account::Invalid => true,
            Account::OnList if counts_absent(line) => false,
            Account::Blank => !has(line, "of-which"),
            // Only the votes would show whether `Total votes` counts them or their ballots.
            _ => !may_count_votes(line),
        };
        if let Some(account) = known[*line].filter(is_used) {
            let sum = all.entry(account).or_default();
            // Without the votes, the ballots in the boxes are taken to follow the voters who came.
            let is_whole = header_role(line) != Some(Role::Part(account)) && account == Account::InBoxes;
            *sum = if is_whole { figure } else { sum.checked_add(figure)? };
        }
    }
    Some(all)
}
