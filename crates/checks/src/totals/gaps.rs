//! Warns of the missing figures and contests that the engine cannot see.

use std::collections::BTreeSet;

use saylau_draft::ask::common::{correct_file, lack_contest};
use saylau_draft::ask::{Argument, Check, Ledger, Remark};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{DraftChoices, DraftKind, Request, RowFilter};
use saylau_draft::words::choices::{has_capitals, is_full_name, is_protocol_line, role};
use saylau_draft::words::{has_digit, sanitized, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::column::Figure;
use saylau_reading::grid::Class;
use saylau_reading::{Contest, words};
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};
use super::places::has_ballots;

/// Warns of the first candidate without a figure. The engine does so only if the same table has one for another place.
pub(super) fn check_empty(taken: &TableReading, choices: &DraftChoices, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let (&[names], votes @ [_, ..]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) else { return };
    let counted: BTreeSet<&str> = taken.reading.names().collect();
    let may_stand = |name: &str| {
        name.contains(char::is_uppercase)
            && has_capitals(name)
            && !name.ends_with(':')
            && !(words::is_signature(name) || words::account(name).is_some() || is_protocol_line(name))
            && role(name).is_none()
    };
    // A dash is how people write 0.
    let lacks_figure = |row: &usize| {
        let is_dash = |cell: &str| !cell.is_empty() && cell.chars().all(|sign| "-–—".contains(sign));
        votes.iter().any(|column| column.figure(*row) == Figure::Nothing && !is_dash(column.text(*row)))
    };
    let is_unseen = |name: &str| {
        if counted.contains(name) {
            votes.len() > 1 || taken.open.is_rearranged || table.title_column().is_some()
        } else {
            may_stand(name)
        }
    };
    let touches_candidate = |line: &u64| {
        let rows = [line.saturating_sub(1), line + 1].map(|line| table.lines.binary_search(&line));
        rows.into_iter().flatten().any(|row| counted.contains(names.name_of(row)))
    };
    let is_candidate = |row: usize| row < table.rows() && counted.contains(names.name_of(row));
    let heads_group = |row: &usize| {
        lacks_figure(row) && !counted.contains(names.name_of(*row)) && (1..=2).all(|below| is_candidate(row + below))
    };
    let headings: Vec<usize> = (0..table.rows()).filter(|_| roles.places.is_empty()).filter(heads_group).collect();
    let follows_gap = |row: &&usize| {
        (0..**row).filter(|above| is_candidate(*above)).nth(1).is_some()
            && table.lines[**row] > table.lines[*row - 1] + 1
    };
    if let Some(&row) = headings.iter().find(follows_gap) {
        if ledger.has_warning(Check::VotesAddedUp) {
            return;
        }
        let (name, place) = (names.name_of(row), taken.open.line_called(table.lines[row]));
        let skip = |row: &usize| filter_option(&taken.open.headers, names.at, names.text(*row), RowFilter::skip);
        let options: Vec<Argument> = headings.iter().map(skip).collect();
        let text = say!(
            "“{name}” in {place} has no figure. If it heads another vote, save each vote as a file; if all names stand in one, add {}",
            Argument::typed(&options)
        );
        return ledger.remark(Check::VotesAddedUp, Remark::new(&text, options));
    }
    let empty = (0..table.rows()).filter(lacks_figure).map(|row| (table.lines[row], names.name_of(row).to_owned()));
    let mut empty = empty.filter(|(line, name)| touches_candidate(line) && is_unseen(name));
    // A name alone in its row looks like a note.
    let among_notes = || {
        let notes = table.lines_of(Class::Note);
        let is_in_table = |line: &u64| table.head_line.or(table.lines.first().copied()) < Some(table.place(*line).1);
        let rows = taken.open.rows(notes.filter(is_in_table).filter(touches_candidate));
        let mut labels = rows.into_iter().filter_map(|(line, row)| Some((line, row.cells.get(names.at)?.clone())));
        labels.find(|(line, name)| {
            let follows_row = table.lines.binary_search(&line.saturating_sub(1)).is_ok();
            let titles = table.title_column().filter(|_| !table.head.is_empty() || !follows_row);
            is_full_name(name) && may_stand(name) && !has_digit(name) && (titles.is_none() || counted.contains(&**name))
        })
    };
    if let Some((line, name)) = empty.next().or_else(among_notes) {
        let doubt = no_figure(&name, &taken.open.line_called(line));
        // The law's protocol is signed with a figure in every line.
        if choices.kind != DraftKind::Custom && !taken.elsewhere.is_empty() {
            ledger.ask(Check::MissingFigure, &taken.open.called(), doubt, [correct_file()]);
        } else {
            ledger.remark(Check::MissingFigure, doubt);
        }
    }
}

fn no_figure(name: &str, place: &str) -> Message {
    sanitized(&say!("“{name}” has no figure in {place}, which counts as no votes; if that is right, write 0"))
}

/// The warning of the first empty cell of votes. A copy of the figures has 0 for it, so the engine cannot object.
pub fn lost_in_copy(taken @ TableReading { open, table, reading, .. }: &TableReading) -> Option<Message> {
    let (line, at) = reading.missing.1?;
    let (row, votes) = (table.lines.binary_search(&line).ok()?, &table.columns[at]);
    let name = if taken.is_wide() { &votes.name } else { table.columns[*reading.roles.choices.first()?].name_of(row) };
    let stands = taken.reading.options().any(|(_, own, _)| own == name);
    (stands && votes.text(row).is_empty()).then(|| no_figure(name, &open.line_called(line)))
}

/// Warns of votes and invalid ballots in rows that name no contest, where other rows or headings do.
pub(super) fn check_contests(TableReading { table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let has_ballots = |contest: &Contest| {
        contest.options.iter().any(|(.., votes)| *votes > 0)
            || contest.accounts.iter().any(|(line, ballots)| *line == words::Account::Invalid && *ballots > 0)
    };
    if let ([at, ..], [_, _, ..]) = (&reading.roles.contests[..], &reading.contests[..])
        && table.title_column().is_none_or(|titles| titles.at != *at)
        && reading.contests.iter().any(|contest| contest.title.is_empty() && has_ballots(contest))
    {
        ledger.remark(Check::MissingLabel, lack_contest(&table.columns[*at].name));
    }
    let is_between = |line: &u64| table.lines.first() < Some(line) && Some(line) < table.lines.last();
    let has_headings =
        || table.files.len() == 1 && table.others.iter().any(|(line, class)| *class == Class::Note && is_between(line));
    let unused =
        table.columns.iter().find(|column| column.filled == 0 && column.header == Some(words::Header::Contest));
    if let Some(column) = unused.filter(|_| reading.contests.len() == 1 && has_headings()) {
        ledger.remark(Check::MissingLabel, lack_contest(&column.name));
    }
}

/// Warns of a place with voters and no ballots, if it could decide, and of one that may have sent percentages.
pub(super) fn check_turnouts(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    check_percentages(paper, ledger);
    let silent =
        || paper.places.iter().filter(|place| place.votes() == 0 && place.invalid == 0 && place.on_list > Some(0));
    let voters = sum(silent().filter_map(|place| place.on_list));
    if let Some(place) = silent().next().filter(|_| request.is_unreconciled() && paper.depends_on_missing(voters)) {
        ledger.remark(
            Check::MissingFigure,
            say!("{} has voters and no ballots; if it has not reported, the outcome may still change", place.called()),
        );
    }
}

/// The sign of percentages is a place with about 100 votes and under half the turnout of any other.
fn check_percentages(paper: &Paper, ledger: &mut Ledger) {
    let turnout = |place: &PlaceResult| place.votes().saturating_mul(100).checked_div(place.on_list?);
    if paper.places.len() > MAX_TYPED_ROWS {
        return;
    }
    let mut all: Vec<_> = paper.places.iter().filter_map(|place| Some((turnout(place)?, place))).collect();
    all.sort_by_key(|(turnout, _)| *turnout);
    if let [(lowest, place), (next, _), _, ..] = all[..]
        && lowest < next / 2
        && place.votes().abs_diff(100) <= 2
        && !has_ballots(place)
    {
        ledger.remark(
            Check::NotVotes,
            say!("the figures of {} may be percentages, and are counted as votes", place.called()),
        );
    }
}
