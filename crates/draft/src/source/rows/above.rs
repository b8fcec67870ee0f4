//! Finds the header of ballots below rows that are as wide as it is.

use saylau_statement::Role;

use super::looks::{filled, is_formal, is_key, is_numbered, is_spoilt};
use super::{MIN_BALLOTS, Row};
use crate::words::choices::is_full_name;
use crate::words::{has_digit, is, is_all, suggested_role, whole_number};

/// The index of such a header among the first `rows` of a file.
pub fn header(rows: &[&Row]) -> Option<usize> {
    below_title(rows).or_else(|| below_summary(rows)).or_else(|| below_result(rows))
}

/// The most cells that one of the first `rows` fills. Sums and signatures do not widen a single column of ballots.
pub fn width(rows: &[&Row]) -> usize {
    let cells = |row: &&Row| filled(row).count();
    let (list, rest) = rows.split_at(rows.iter().take_while(|row| cells(row) < 2).count());
    let recurs = |row: &&&Row| cells(row) == 1 && list.iter().filter(|other| other == row).count() > 1;
    let is_remark = |row: &&Row| {
        cells(row) < 2 || is_formal(row) || filled(row).nth(1).is_some_and(|(_, cell)| whole_number(cell).is_some())
    };
    let is_list = list.iter().filter(recurs).count() >= MIN_BALLOTS.max(rest.len()) && rest.iter().all(is_remark);
    if is_list { 1 } else { rows.iter().map(cells).max().unwrap_or(0) }
}

/// In a single column, only its words tell the header from a title.
fn below_title(rows: &[&Row]) -> Option<usize> {
    let is_ballot = |row: &&Row| filled(row).next().is_some() && rows.iter().filter(|other| *other == row).count() > 1;
    let role = |row: &Row| {
        row.first().filter(|cell| !has_digit(cell) && !is_spoilt(cell)).and_then(|cell| suggested_role(cell))
    };
    let is_header = |row: &&Row| {
        (matches!(role(row), Some(Role::Choice | Role::Ballot)) || is_all(&row[0], "ranking")) && !is_full_name(&row[0])
    };
    let first = rows.iter().all(|row| row.len() == 1).then(|| rows.iter().position(is_ballot))??;
    let is_label = |row: &&Row| is(&row[0], "chosen") && !row[0].contains(' ');
    rows[..first].iter().rposition(is_label).or_else(|| rows[..first].iter().position(is_header))
}

/// The tellers may have put the winner above the header, as in `Elected,Ann Lee`.
fn below_result(rows: &[&Row]) -> Option<usize> {
    let at = rows.iter().position(|row| filled(row).count() > 1)?;
    let [(_, label), (_, winner)] = filled(rows[at]).collect::<Vec<_>>()[..] else { return None };
    let is_chosen = rows[at + 1..].iter().filter(|row| row.contains(winner) && !row.contains(label)).count() > 1;
    (is_all(label, "elected") && is_chosen).then_some(at + 1)
}

/// Numbered ballots may stand below figures or a list of the candidates, in which no name recurs.
fn below_summary(rows: &[&Row]) -> Option<usize> {
    let is_wide = |row: &Row| filled(row).count() > 1;
    let has_figure = |row: &Row| row.iter().any(|cell| is_key(cell));
    let top = rows.iter().position(|row| is_wide(row)).filter(|top| has_figure(rows[*top]))?;
    let at = (top..rows.len()).find(|at| is_wide(rows[*at]) && !has_figure(rows[*at]))?;
    let (above, below) = (&rows[..at], rows[at + 1..].iter().copied().filter(|row| is_wide(row)).collect::<Vec<_>>());
    let is_ballot = |row: &&Row| is_numbered(row) && filled(row).skip(1).all(|(_, cell)| !is_key(cell));
    let times = |rows: &[&Row], name: &String| rows.iter().filter(|row| row.contains(name)).count();
    let names = || above.iter().flat_map(|row| *row).filter(|cell| cell.contains(char::is_alphabetic));
    let is_headed = rows[at].iter().any(|cell| matches!(suggested_role(cell), Some(Role::Choice | Role::Ballot)));
    (below.get(..MIN_BALLOTS)?.iter().all(is_ballot)
        && filled(rows[at]).all(|(_, cell)| times(&below[..MIN_BALLOTS], cell) == 0)
        && below.iter().filter_map(|row| filled(row).nth(1)).any(|(_, name)| times(&below, name) > 2)
        && names().all(|name| times(above, name) == 1)
        && (is_headed || names().filter(|name| times(&below, name) > 1).count() > 1))
        .then_some(at)
}
