//! Finds mistyped figures that changed the reading of a short table, so that the engine never sees them.

use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Header};
use saylau_tally::message::{Message, say};

use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::propose::totals::reading::TableReading;
use crate::state::columns::column_word;
use crate::words::choices::is_full_name;
use crate::words::figures::is_figure;
use crate::words::wording::sanitized;
use crate::words::{header_role, whole_number};

/// Asks about a header that may be the first candidate of a list without one, whose figure is mistyped.
pub(super) fn check_header(taken: &TableReading, votes: &Column, ledger: &mut Ledger) {
    let (cell, [names]) = (&votes.name, &taken.table.at(&taken.reading.roles.choices)[..]) else { return };
    let is_slip = (is_figure(cell) && whole_number(cell).is_none()) || (cell.len() > 1 && words::is_nothing(cell));
    if is_slip && taken.reading.roles.votes.len() == 1 && !names.name.is_empty() && words::header(&names.name).is_none()
    {
        let is_header = Answer::new([Argument::column("votes", votes.at + 1)], say!("yes"));
        let question =
            say!("Are “{}” and “{cell}” the header, and not a candidate with a mistyped figure?", names.name);
        ledger.ask(&taken.open.called(), sanitized(&question), [Answer::advice(say!("Correct the file.")), is_header]);
    }
}

/// Doubts a column beside the votes that is half figures. In a short table, one slip makes it look like text.
pub(super) fn check_column(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    let (name, roles) = (&column.name, &taken.reading.roles);
    let (labels, votes) =
        if taken.is_wide() { (&roles.places, &roles.choices) } else { (&roles.choices, &roles.votes) };
    let is_unknown = column.header.is_none() && header_role(name).is_none();
    let is_open = column.kind == Kind::Text
        && column.account.is_none()
        && if taken.is_wide() { is_unknown } else { votes.len() > 1 }
        && labels.iter().any(|at| *at < column.at)
        && votes.iter().any(|at| at.abs_diff(column.at) == 1);
    let rows = taken.table.rows();
    let odd = || (0..rows).filter(|row| whole_number(column.text(*row)).is_none());
    let Some(row) = is_open.then(|| odd().next()).flatten().filter(|_| is_half_figures(column)) else { return };
    let (cell, unused) = (column.text(row), Argument::column("none", column_word(taken.open, column.at)));
    let doubt = has_slip(name, cell);
    if taken.is_wide() && is_full_name(name) && 2 * odd().count() <= rows {
        ledger.ask(&taken.open.called(), doubt, [Answer::new([unused], say!("no votes of its own"))]);
    } else {
        ledger.remark(doubt);
    }
}

/// Asks about rows that each count as one ballot only because the figures of their votes are no numbers.
pub(super) fn check_ballots(TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let has_votes = |column: &&Column| {
        (column.kind, column.header) == (Kind::Text, Some(Header::Votes))
            && !reading.roles.choices.contains(&column.at)
            && is_half_figures(column)
    };
    let Some(votes) = table.columns.iter().filter(|_| reading.facts.ballots).find(has_votes) else { return };
    if let Some(cell) = votes.texts[1..].iter().find(|cell| whole_number(cell).is_none()) {
        let unused = Answer::new([Argument::column("none", column_word(open, votes.at))], say!("no votes of its own"));
        ledger.ask(&open.called(), has_slip(&votes.name, cell), [Answer::advice(say!("Correct the file.")), unused]);
    }
}

fn is_half_figures(column: &Column) -> bool {
    let is_meant =
        |cell: &str| cell.split(' ').take(1).all(|word| is_figure(word) && !word.contains(char::is_alphabetic));
    let rows = column.cells.len();
    2 * (0..rows).filter(|row| is_meant(column.text(*row))).count() >= rows
}

fn has_slip(name: &str, cell: &str) -> Message {
    sanitized(&say!(
        "“{name}” has “{cell}” among its figures, and is not counted; if it holds votes, correct that cell"
    ))
}
