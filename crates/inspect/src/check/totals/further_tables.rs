//! Asks about a sheet that has a further table which the reading does not tell from the first.

use saylau_reading::Verdict;
use saylau_reading::column::{Column, Kind};
use saylau_reading::letterhead::heads_figures;
use saylau_reading::words::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

use crate::Role;
use crate::ask::common::heads_several;
use crate::ask::error::DraftError;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Check};
use crate::propose::totals::reading::TableReading;
use crate::request::choices::DraftChoices;
use crate::state::OpenTable;
use crate::state::columns::role_of;
use crate::words::wording::sanitized;

/// The most characters of a row that a question quotes.
const MAX_QUOTED_CHARS: usize = 60;

const SIDE_BY_SIDE: Message = say!("Several tables stand side by side. Are their votes for different elections?");

/// The question to ask if an uncounted row seems to start the table of another contest, whose votes would be added to
/// the wrong candidates.
pub(crate) fn second_table_question(taken: &TableReading) -> Option<DraftError> {
    let begins = |cells: &[String]| match &cells.iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>()[..] {
        [title] => seats_in(title).is_some(),
        [_, votes] => taken.open.headers.get(1) == Some(votes) && heads_figures(votes),
        [first, _, _, ..] => {
            taken.open.headers.first() == Some(first)
                && !cells.concat().contains(|letter: char| letter.is_ascii_digit())
        }
        _ => false,
    };
    let rows = taken.open.rows(taken.set_aside().into_iter().map(|(line, _)| line));
    let (line, row) = rows.into_iter().find(|(_, row)| begins(&row.cells))?;
    let ((file, line), text) =
        (taken.table.place(line), row.text.trim().chars().take(MAX_QUOTED_CHARS).collect::<String>());
    Some(DraftError::ask(
        Check::FurtherTable,
        taken.open.files[file].name.clone(),
        sanitized(&say!("Another table begins at line {line}: “{text}”. Are its votes for another election?")),
        [save_each()],
    ))
}

/// The question to ask if the headers of the names and their votes stand again further right, and no reading counts them.
pub(crate) fn side_by_side_question(open: &OpenTable, verdict: &Verdict, choices: &DraftChoices) -> Option<DraftError> {
    let table = &open.table;
    let is_open = choices.decides() && choices.reading.is_none() && choices.columns.is_empty();
    if !is_open || table.turned || open.is_rearranged {
        return None;
    }
    let is_counted = |at: usize| match verdict {
        Verdict::Read(reading) => [&reading.roles.votes, &reading.roles.choices].iter().any(|used| used.contains(&at)),
        Verdict::Ask(_) => false,
    };
    // Titles side by side may have been taken for the header.
    let rows = open.rows(table.head_line.into_iter().chain(table.lines.first().copied()));
    let (line, _) = rows.iter().find(|(_, row)| {
        let pairs: Vec<_> = row.cells.windows(2).zip(1..).filter(|(pair, _)| heads_figures(&pair[1])).collect();
        let [(first, votes), (again, further), ..] = pairs[..] else { return false };
        let has_names =
            table.columns.get(votes - 1).is_some_and(|names| names.kind == Kind::Text && !first[0].contains('%'));
        first == again && has_names && !is_counted(further)
    })?;
    let (file, line) = table.place(*line);
    Some(DraftError::ask(Check::FurtherTable, format!("{}:{line}", open.files[file].name), SIDE_BY_SIDE, [save_each()]))
}

/// Doubts a table that has its first header again further right. It is a question if invalid ballots are lost so, or if
/// the header of the names stands in another row too, above figures that are not counted.
pub(super) fn check_side_by_side(
    taken @ TableReading { open, table, reading, .. }: &TableReading,
    ledger: &mut Ledger,
) {
    let Some(first) = table.columns.iter().find(|column| !column.name.is_empty() && !table.turned) else { return };
    let roles = taken.roles().columns;
    let is_again = |column: &Column| column.name == first.name && role_of(&open.given, column.at).is_none();
    let is_repeated = roles[first.at].0 != Role::Option && table.columns[first.at + 1..].iter().any(is_again);
    let is_lost = |column: &Column| roles[column.at].0 == Role::Beside && column.whole() > 0;
    let is_shifted = |pair: &[Column]| {
        let mut own = pair.iter().zip([&reading.roles.choices, &reading.roles.votes]);
        !reading.roles.votes.contains(&pair[1].at)
            && own.all(|(column, used)| {
                table.at(used).iter().any(|used| column.texts[1..].iter().any(|text| **text == used.name))
            })
    };
    let has_loss = (is_repeated && table.counting(Account::Invalid).any(is_lost))
        || (!reading.roles.votes.is_empty() && table.columns.windows(2).any(is_shifted));
    if open.given.is_empty() && has_loss {
        ledger.ask(Check::FurtherTable, &open.called(), SIDE_BY_SIDE, [save_each()]);
    } else if is_repeated {
        ledger.remark(Check::FurtherTable, heads_several(&first.name));
    }
}

fn save_each() -> Answer {
    Answer::advice(say!(
        "Save each table as a file of its own, and count them one at a time, or together if they are of one election."
    ))
}
