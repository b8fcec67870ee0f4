//! Finds mistyped figures that changed the reading of a short table, so that the engine never sees them.

use saylau_reading::column::{Column, Kind};
use saylau_reading::words;
use saylau_tally::message::say;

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

/// Doubts a column beside the candidates that is half figures. In a short table, one slip makes it look like text.
pub(super) fn check_column(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    let (name, roles) = (&column.name, &taken.reading.roles);
    let is_open = taken.is_wide()
        && column.kind == Kind::Text
        && column.header.is_none()
        && column.account.is_none()
        && header_role(name).is_none()
        && roles.places.iter().any(|at| *at < column.at)
        && roles.choices.iter().any(|at| at.abs_diff(column.at) == 1);
    let rows = taken.table.rows();
    let odd = || (0..rows).filter(|row| whole_number(column.text(*row)).is_none());
    let Some(row) = is_open.then(|| odd().next()).flatten().filter(|_| 2 * odd().count() <= rows) else { return };
    let (cell, unused) = (column.text(row), Argument::column("none", column_word(taken.open, column.at)));
    let doubt = sanitized(&say!(
        "“{name}” has “{cell}” among its figures, and is not counted; if it is a candidate, correct that cell"
    ));
    if is_full_name(name) {
        ledger.ask(&taken.open.called(), doubt, [Answer::new([unused], say!("no votes of its own"))]);
    } else {
        ledger.remark(doubt);
    }
}
