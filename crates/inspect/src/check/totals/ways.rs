//! Checks that the ways of voting, or their total, do not each elect somebody.

use saylau_reading::column::Column;
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::say;

use crate::ask::common::are_parts;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::propose::totals::reading::TableReading;
use crate::words::is_all;
use crate::words::wording::{quoted_names, range, sanitized};

/// Asks about such headings where the same candidates stand under each. They are added up only if all figures fit.
pub(super) fn check(taken @ TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    if !table.grouped || !taken.are_side_by_side || taken.is_chosen {
        return;
    }
    let counted = table.at(&reading.roles.choices);
    let (totals, parts): (Vec<&Column>, Vec<_>) = counted.iter().partition(|column| says_total(&column.above));
    let slip = |total: &&Column| {
        let own: Vec<_> = parts.iter().filter(|part| part.name == total.name).collect();
        let made = |row| own.iter().map(|part| u128::from(part.number(row))).sum::<u128>();
        let row = (0..table.rows()).find(|row| own.len() > 1 && made(*row) != total.number(*row).into())?;
        let (name, said, made) = (&total.name, total.number(row), made(row));
        let question = say!("The total of “{name}” is {said}, and its parts add up to {made}. Which is right?");
        Some((open.line_called(table.lines[row]), sanitized(&question)))
    };
    if let Some((line, question)) = totals.iter().find_map(slip) {
        let columns: Vec<usize> = totals.iter().map(|total| total.at).collect();
        let only = Answer::new(
            [Argument::column("option", range(&columns))],
            say!("only “{}” counts", visible(&totals[0].above)),
        );
        ledger.ask(&visible(&line), question, [Answer::advice(say!("Correct the file.")), only]);
    } else if parts.iter().any(|part| is_all(&part.above, "manner")) {
        let question = are_parts(&quoted_names(taken.contests().map(|contest| contest.title.as_str())));
        let advice = say!("Give the table one header row, with one column for all the votes of each candidate.");
        let apart = Answer::new([Argument::new("reading", 1)], say!("no, each stands alone"));
        ledger.ask(&open.called(), question, [Answer::advice(advice), apart]);
    }
}
