//! Checks that the lines which are added up as invalid ballots are ballots, and do not include each other.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use saylau_draft::ask::common::counted_as_blank;
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::Request;
use saylau_draft::words::choices::is_sentence;
use saylau_draft::words::{has, is_all, sanitized};
use saylau_guess::propose::totals::TableReading;
use saylau_reading::words::norm;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::Paper;

/// A row or a column of invalid or blank ballots, with the option that leaves it out.
struct Line<'t> {
    label: &'t str,
    ballots: u128,
    option: Argument,
}

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let lines = LazyCell::new(|| lines(taken));
    // Where the ballots in the boxes are known, the count shows any that stand twice or were never cast.
    if !taken.has_boxes() {
        check_overlap(&taken.open.called(), &lines, ledger);
        if taken.accounts.keys().chain(taken.account_rows.values()).all(|line| *line != Account::Invalid) {
            check_uncounted(taken, ledger);
        }
        if Paper::of_table(papers, taken).any(|paper| paper.invalid > 0) {
            check_absentees(&lines, request, ledger);
        }
    }
}

/// Doubts a line that has all the words of another. It is a question if it is the sum of several such.
fn check_overlap(file: &str, lines: &[Line], ledger: &mut Ledger) {
    let words = |line: &Line| norm(line.label).split(' ').map(str::to_owned).collect::<BTreeSet<_>>();
    for line in lines {
        let own = words(line);
        let parts: Vec<&Line> = lines.iter().filter(|part| words(part) != own && words(part).is_subset(&own)).collect();
        let Some(part) = parts.first() else { continue };
        let (label, option) = (line.label, line.option.clone());
        if parts.len() > 1 && parts.iter().map(|part| part.ballots).sum::<u128>() == line.ballots {
            let question =
                sanitized(&say!("“{label}” is the sum of other lines of invalid ballots. Which are counted?"));
            let ways = [
                Answer::new(parts.iter().map(|part| part.option.clone()), sanitized(&say!("only “{}” counts", label))),
                Answer::new([option], say!("leave it out")),
            ];
            ledger.ask(Check::InvalidOverlap, file, question, ways);
        } else {
            let text = say!("“{label}” may count the same ballots as “{}”; if so, {option} leaves it out", part.label);
            ledger.remark(Check::InvalidOverlap, Remark::new(&text, [option]));
        }
    }
}

/// Warns of a line that says only "not counted". In a protocol those are surplus ballots, and elsewhere invalid ones.
fn check_uncounted(TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let says_so = |label: &str| has(label, "uncounted") && !is_sentence(label);
    let headers = table
        .columns
        .iter()
        .filter(|column| says_so(&column.name) && column.whole() > 0 && open.is_unassigned(column.at));
    let lines = (0..).zip(&reading.facts.choices).filter(|(at, line)| {
        line.account.is_some()
            && says_so(&line.text)
            && reading.facts.list.iter().any(|fact| fact.choice == *at && fact.figure > 0)
    });
    for label in headers.map(|column| &column.name).chain(lines.map(|(_, line)| &line.text)) {
        let option = Argument::invalid(label);
        let text = say!("“{label}” is not taken for invalid ballots; if they are, add {option}");
        ledger.remark(Check::InvalidNotCounted, Remark::new(&text, [option]));
    }
}

/// Warns of absent members among the invalid ballots. They could make up a quorum or raise a majority.
fn check_absentees(lines: &[Line], request: &Request, ledger: &mut Ledger) {
    let is_open = |line: &&Line| is_all(line.label, "absent") && !request.hints.is_invalid(line.label);
    for Line { label, option, .. } in lines.iter().filter(is_open) {
        ledger.remark(Check::BlankBallots, counted_as_blank(label, option.clone()));
    }
}

/// Those with ballots whose role no option states.
fn lines<'t>(taken: &'t TableReading) -> Vec<Line<'t>> {
    let TableReading { open, table, reading, .. } = taken;
    let columns = taken.accounts.get(&Account::Invalid).into_iter().flatten();
    let of_column = |at: &usize| Line {
        label: &table.columns[*at].name,
        ballots: table.columns[*at].whole(),
        option: open.column_option("none", *at),
    };
    let mut lines: Vec<Line> = columns.filter(|at| open.is_unassigned(**at)).map(of_column).collect();
    let rows = || taken.account_rows.iter().filter(|(_, account)| matches!(account, Account::Invalid | Account::Blank));
    if let [names] = reading.roles.choices[..] {
        for (label, _) in rows() {
            let facts =
                reading.facts.list.iter().filter(|fact| reading.facts.choices[fact.choice as usize].text == *label);
            let option = open.skip_option(names, label);
            lines.push(Line { label, ballots: facts.map(|fact| u128::from(fact.figure)).sum(), option });
        }
    }
    lines.retain(|line| line.ballots > 0);
    lines
}
