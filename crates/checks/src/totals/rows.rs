//! Finds rows and cells of a table that may hide votes.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use saylau_draft::ask::common::no_votes;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::words::choices::is_sentence;
use saylau_draft::words::figures::{digit_runs, is_figure};
use saylau_draft::words::{Spoilt, has, has_digit, is_address};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::reading::standing;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::words;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::Paper;

/// The most rows for which options are suggested.
const MAX_OFFERED: usize = 6;

/// Records as guesses the rows with figures that a reading drops or takes for something else than they say.
pub(super) fn record_guesses(taken: &TableReading, ledger: &mut Ledger) {
    let TableReading { open, table, reading, .. } = taken;
    let mut classes = reading.classes.iter().chain(&table.others);
    if let Some((line, _)) = classes.find(|(_, class)| {
        matches!(class, Class::Copy | Class::OtherCount)
            && !taken.is_chosen
            && open.given.iter().all(|given| given.role != Role::Version)
    }) {
        ledger.guess(Answer::advice(say!(
            "Line {} is taken for another report of the same votes. Take such rows out, or name them with --skip.",
            table.place(*line).1
        )));
    }
    let (&[names], false) = (&table.at(&reading.roles.choices)[..], taken.is_wide()) else { return };
    let mut seen: FxHashSet<u32> = standing(reading).into_iter().map(|(_, choice)| choice).collect();
    let is_counted = |contest| reading.contests.iter().any(|own| own.number == contest);
    for fact in
        reading.facts.list.iter().filter(|fact| fact.figure > 0 && seen.insert(fact.choice) && is_counted(fact.contest))
    {
        let (name, cell) = (&reading.facts.choices[fact.choice as usize], names.text(fact.row as usize));
        if cell.is_empty() && names.is_spoilt(fact.row as usize) && !open.applied.has_met(&Argument::invalid("")) {
            ledger.guess(Answer::new([Argument::invalid("")], say!("a spoilt ballot")));
        } else if !cell.is_empty()
            && name.account != Some(words::Account::Total)
            && !taken.account_rows.contains_key(&name.text)
        {
            ledger.guess(no_votes(filter_option(&open.headers, names.at, cell, RowFilter::skip)));
        }
    }
}

/// Says which of two reports of a station counts, and how to count the other: the second may correct the first.
pub(super) fn check_second_reports(taken: &TableReading, ledger: &mut Ledger) {
    let TableReading { open, table, reading, station, .. } = taken;
    let again = reading.classes.iter().filter(|(_, class)| *class == Class::SetAside(Aside::Again));
    let (roles, rows) = (&reading.roles, 0..table.rows());
    let (names, votes) = if taken.is_wide() { (&[][..], &roles.choices) } else { (&roles.choices[..], &roles.votes) };
    let figures =
        LazyCell::new(|| Groups::by(&table.at(&[station, &roles.contests[..], names].concat()), table.rows()));
    let mut pairs = again
        .filter_map(|(line, _)| table.lines.binary_search(line).ok())
        .map(|row| (figures.first[figures.of[row] as usize] as usize, row));
    let Some((first, second)) = pairs
        .find(|(first, second)| table.at(votes).iter().any(|column| column.number(*first) != column.number(*second)))
    else {
        return;
    };
    let [one, other] = [first, second].map(|row| open.line_called(table.lines[row]));
    ledger.remark(
        Check::TakenForRepeat,
        say!("the row in {one} is counted, and not {other}, which has other figures for the same place"),
    );
    if let (&[votes], false, true) = (&votes[..], taken.is_wide(), table.rows() > 2 * figures.count()) {
        let option = Argument::column("weight", votes + 1);
        ledger.tell(Remark::new(&say!("If each row is a ballot with so many votes, add {option}"), [option]));
    }
    for (row, place) in [(first, one), (second, other)] {
        let is_own = |column: &&Column| {
            !is_address(column.text(row))
                && rows.clone().all(|other| other == row || column.name_code(other) != column.name_code(row))
        };
        if let Some(column) = table.columns.iter().filter(is_own).max_by_key(|column| column.kind == Kind::Text) {
            let option = filter_option(&open.headers, column.at, column.text(row), RowFilter::skip);
            ledger.tell(Remark::new(&say!("{} leaves out {place}.", option), [option]));
        }
    }
}

/// Doubts invalid ballots that only a title or a note gives.
pub(super) fn check_notes(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let notes = LazyCell::new(|| taken.notes());
    // A note in the column of names passes for a line without its figure.
    let is_note = |label: &String| {
        has_digit(label)
            && notes.iter().flatten().any(|note| note == label)
            && Paper::of_table(papers, taken).all(|paper| paper.invalid == 0)
    };
    let lines = taken.account_rows.iter().filter(|(label, _)| !is_note(label)).map(|(_, account)| account);
    let mut accounts = taken.accounts.keys().chain(lines);
    if accounts.any(|account| *account == Account::Invalid) || taken.elsewhere.has_invalid() {
        return;
    }
    let ballots = |cells: &Vec<String>| {
        let note = cells.join(" ");
        let is_spoilt = |cell: &String| {
            cell.contains(char::is_alphabetic) && Spoilt::from_cell(cell).is_some() && !has(cell, "present")
        };
        let numbers = digit_runs(&note).filter_map(|digits| digits.parse::<u64>().ok());
        let ballots = numbers.filter(|number| *number > 0).min();
        ballots.filter(|_| has(&note, "spoilt") || cells.iter().any(is_spoilt)).map(|ballots| (note, ballots))
    };
    if let Some((note, ballots)) = notes.iter().find_map(ballots) {
        let doubt = say!("the invalid ballots in “{}” are not counted", visible(&note));
        let advice = if taken.reading.facts.places.count() > taken.open.files.len() {
            say!(
                "give them a column or a row in the table, with a figure for each place; if only their sum is known, add a place that has them and 0 for each choice"
            )
        } else {
            say!("give their number a row of its own below the votes, or a column beside them")
        };
        let decides = |paper: &Paper| paper.depends_on_invalid(ballots);
        if request.is_unreconciled() && Paper::of_table(papers, taken).any(decides) {
            ledger.doubt(Check::InvalidNotCounted, &taken.open.called(), doubt, true, [Answer::advice(advice)]);
        } else {
            ledger.remark(Check::InvalidNotCounted, say!("{doubt}; {advice}"));
        }
    }
}

/// Names the options that leave out the rows which stop the count and have no figure at all, not even a mistyped one.
pub(super) fn check_text_rows(taken: &TableReading, ledger: &mut Ledger) {
    let TableReading { open, table, reading, .. } = taken;
    let votes = table.at(if taken.is_wide() { &reading.roles.choices } else { &reading.roles.votes });
    let rows = taken.set_aside().into_iter().filter_map(|(line, _)| table.lines.binary_search(&line).ok());
    let names = table.at(&reading.roles.choices);
    let footnotes = (0..table.rows())
        .rev()
        .take_while(|row| reading.missing.1.is_some() && table.is_blank(&reading.roles.votes, *row) && !taken.is_wide())
        .filter(|row| names.iter().any(|name| is_sentence(name.text(*row))));
    let texts: BTreeSet<usize> =
        rows.chain(footnotes).filter(|row| !votes.iter().any(|column| is_figure(column.text(*row)))).collect();
    let option = |row: &usize| {
        let is_own = |column: &&Column| {
            column.cells[*row] > 0
                && (0..table.rows()).all(|other| column.cells[other] != column.cells[*row] || texts.contains(&other))
        };
        let column = table.columns.iter().find(is_own).filter(|column| !is_address(column.text(*row)))?;
        Some(filter_option(&open.headers, column.at, column.text(*row), RowFilter::skip))
    };
    let options = Vec::from_iter(texts.iter().take(MAX_OFFERED).filter_map(option).collect::<BTreeSet<_>>());
    if !options.is_empty() && !reading.facts.ballots {
        let text = say!("If the rows without whole numbers are only notes, add {}", Argument::typed(&options));
        ledger.tell(Remark::new(&text, options));
    }
}

/// Warns of the checks that need the whole table in memory.
pub(crate) fn tell_of_unchecked(taken: &TableReading, ledger: &mut Ledger) {
    if !taken.open.is_whole() {
        ledger.remark(Check::TooLong, say!("the table is too long for all checks: every row is counted, but a lost row or a second report may go unnoticed; compare the sums with the protocols"));
    }
}
