//! Checks that the lines which are added up as invalid ballots do not include each other.

use std::collections::BTreeSet;

use saylau_reading::words::norm;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::propose::totals::reading::TableReading;
use crate::request::filters::RowFilter;
use crate::state::columns::{column_word, role_of};
use crate::words::wording::sanitized;

/// A row or a column of invalid or blank ballots, with the option that leaves it out.
struct Line<'t> {
    label: &'t str,
    ballots: u128,
    option: Argument,
}

/// Doubts a line that has all the words of another. It is a question if it is the sum of several such. Where the ballots
/// in the boxes are known, the count shows any that stand twice.
pub(super) fn check_overlap(taken: &TableReading, ledger: &mut Ledger) {
    if taken.has_boxes() {
        return;
    }
    let lines = lines(taken);
    let words = |line: &Line| norm(line.label).split(' ').map(str::to_owned).collect::<BTreeSet<_>>();
    for line in &lines {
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
            ledger.ask(&taken.open.called(), question, ways);
        } else {
            let text = say!("“{label}” may count the same ballots as “{}”; if so, {option} leaves it out", part.label);
            ledger.remark(Remark::new(&sanitized(&text), [option]));
        }
    }
}

/// Those with ballots whose role no option states.
fn lines<'t>(taken: &'t TableReading) -> Vec<Line<'t>> {
    let TableReading { open, table, reading, .. } = taken;
    let columns = taken.accounts.get(&Account::Invalid).into_iter().flatten();
    let of_column = |at: &usize| Line {
        label: &table.columns[*at].name,
        ballots: table.columns[*at].whole(),
        option: Argument::column("none", column_word(open, *at)),
    };
    let mut lines: Vec<Line> = columns.filter(|at| role_of(&open.given, **at).is_none()).map(of_column).collect();
    let rows = || taken.account_rows.iter().filter(|(_, account)| matches!(account, Account::Invalid | Account::Blank));
    if let (&[names], 2..) = (&reading.roles.choices[..], rows().count()) {
        for (label, _) in rows() {
            let facts =
                reading.facts.list.iter().filter(|fact| reading.facts.choices[fact.choice as usize].text == *label);
            let option = RowFilter::skip(&column_word(open, names), label).option();
            lines.push(Line { label, ballots: facts.map(|fact| u128::from(fact.figure)).sum(), option });
        }
    }
    lines.retain(|line| line.ballots > 0);
    lines
}
