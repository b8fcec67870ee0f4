//! Finds mistyped figures that changed the reading of a short table, so that the engine never sees them.

use saylau_draft::ask::common::{correct_file, no_votes};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words::choices::{is_full_name, is_personal_name};
use saylau_draft::words::figures::{digit_runs, is_figure, opening_figure, without_words};
use saylau_draft::words::votes::{heads_units, heads_way};
use saylau_draft::words::{has_digit, header_role, is_unknown_name, range, sanitized, sum, whole_number};
use saylau_guess::propose::totals::TableReading;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Header};
use saylau_tally::message::{Message, say};

/// Asks about a header that may be the first candidate of a list without one, whose figure is mistyped.
pub(super) fn check_header(taken: &TableReading, votes: &Column, ledger: &mut Ledger) {
    let (cell, [names]) = (&votes.name, &taken.table.at(&taken.reading.roles.choices)[..]) else { return };
    let is_slip = (is_figure(cell) && whole_number(cell).is_none()) || (cell.len() > 1 && words::is_nothing(cell));
    if is_slip && taken.reading.roles.votes.len() == 1 && !names.name.is_empty() && words::header(&names.name).is_none()
    {
        ask_about_header(taken, [&names.name, cell], Argument::column("votes", votes.at + 1), ledger);
    }
}

/// Asks about a first candidate such as `6 votes`: the row of a real one has passed for the header.
pub(super) fn check_candidate(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    let candidates = &taken.reading.roles.choices;
    if candidates.first() == Some(&column.at) && without_words(&column.name) != column.name {
        let header = [taken.table.columns[0].name.as_str(), &column.name];
        ask_about_header(taken, header, Argument::column("option", range(candidates)), ledger);
    }
}

fn ask_about_header(taken: &TableReading, [name, cell]: [&str; 2], stated: Argument, ledger: &mut Ledger) {
    let question = say!("Are “{}” and “{cell}” the header, and not a candidate with a mistyped figure?", name);
    let answers = [correct_file(), Answer::new([stated], say!("yes"))];
    ledger.ask(Check::MistypedFigure, &taken.open.called(), question, answers);
}

/// Doubts a column beside the votes that is half figures. In a short table, one slip makes it look like text.
pub(super) fn check_column(taken: &TableReading, column: &Column, ledger: &mut Ledger) {
    if column.kind != Kind::Text || column.account.is_some() || !is_half_figures(column) {
        return;
    }
    let mut cells = (0..taken.table.rows()).map(|row| column.text(row));
    let Some(cell) = cells.find(|cell| whole_number(cell).is_none()) else { return };
    let weigh = if taken.is_wide() { may_be_candidate } else { may_be_part };
    let (doubt, unused) = (has_slip(&column.name, cell), taken.open.column_option("none", column.at));
    match weigh(taken, column) {
        Likelihood::Likely => {
            ledger.ask(Check::MistypedFigure, &taken.open.called(), doubt, [no_votes(unused)]);
        }
        Likelihood::Possible => ledger.remark(Check::MistypedFigure, doubt),
        Likelihood::Unlikely => {}
    }
}

enum Likelihood {
    Unlikely,
    Possible,
    Likely,
}

/// Whether a `column` is one more of those that the candidates head.
fn may_be_candidate(TableReading { table, reading, .. }: &TableReading, column: &Column) -> Likelihood {
    let (name, roles, rows) = (&column.name, &reading.roles, table.rows());
    let follows = |others: &[usize]| others.iter().any(|at| *at < column.at);
    let is_among_votes = follows(&roles.choices) || is_personal_name(name);
    let is_open = column.header.is_none()
        && header_role(name).is_none()
        && (is_among_votes || follows(&roles.places) || rows == 1 || (is_unknown_name(name) && !heads_units(name)))
        && roles.choices.iter().any(|at| at.abs_diff(column.at) == 1);
    let votes = |column: &Column| sum((0..rows).filter_map(|row| opening_figure(column.text(row))));
    // `12 High Street` is an address, and `12/1` a house.
    let has_no_names = column.texts.iter().all(|cell| is_figure(cell) || !cell.contains(char::is_uppercase));
    let has_one_figure = || column.texts.iter().all(|cell| digit_runs(cell).count() < 2);
    let would_win = || has_no_names && table.at(&roles.choices).into_iter().all(|rival| votes(rival) <= votes(column));
    let slips = (0..rows).filter(|row| whole_number(column.text(*row)).is_none()).count();
    match () {
        () if !is_open => Likelihood::Unlikely,
        () if (is_full_name(name) && 2 * slips <= rows)
            || ((is_among_votes || (is_unknown_name(name) && !heads_units(name) && has_one_figure()))
                && would_win()) =>
        {
            Likelihood::Likely
        }
        () => Likelihood::Possible,
    }
}

/// Whether a `column` has votes of the candidates in the rows.
fn may_be_part(TableReading { table, reading, .. }: &TableReading, column: &Column) -> Likelihood {
    let (names, votes) = (&reading.roles.choices, &reading.roles.votes);
    let unnumbered = |header: &str| header.replace(char::is_numeric, "");
    let is_next_place = has_digit(&column.name)
        && table.at(votes).iter().all(|counted| unnumbered(&counted.name) == unnumbered(&column.name));
    let is_beside = |others: &[usize]| others.iter().any(|at| at.abs_diff(column.at) == 1);
    // The numbers of the places pass for the votes, once those are no numbers.
    let is_displaced = || {
        let has_slips = column.texts.iter().any(|cell| whole_number(cell).is_some());
        is_beside(names)
            && has_slips
            && table.at(votes).iter().all(|own| own.header != Some(Header::Votes) && own.at < names[0])
    };
    match () {
        () if votes.is_empty() || names.iter().all(|at| *at > column.at) => Likelihood::Unlikely,
        () if (is_next_place && is_beside(votes)) || is_displaced() => Likelihood::Likely,
        () if (votes.len() > 1 && is_beside(votes)) || heads_way(&column.name) => Likelihood::Possible,
        () => Likelihood::Unlikely,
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
        let unused = no_votes(open.column_option("none", votes.at));
        ledger.ask(Check::MistypedFigure, &open.called(), has_slip(&votes.name, cell), [correct_file(), unused]);
    }
}

fn is_half_figures(column: &Column) -> bool {
    let has_figure: Vec<bool> = column.texts.iter().map(|text| opening_figure(text).is_some()).collect();
    2 * column.cells.iter().filter(|cell| has_figure[**cell as usize]).count() >= column.cells.len()
}

fn has_slip(name: &str, cell: &str) -> Message {
    sanitized(&say!(
        "“{name}” has “{cell}” among its figures, and is not counted; if it holds votes, correct that cell"
    ))
}
