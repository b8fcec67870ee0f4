//! Asks about a sheet that has a further table which the reading does not tell from the first.

use saylau_reading::Verdict;
use saylau_reading::column::Kind;
use saylau_reading::letterhead::heads_figures;
use saylau_tally::message::say;
use saylau_tally::titles::seats_in;

use crate::ask::Answer;
use crate::ask::error::DraftError;
use crate::propose::totals::reading::TableReading;
use crate::request::choices::DraftChoices;
use crate::state::OpenTable;
use crate::words::wording::sanitized;

/// The most characters of a row that a question quotes.
const MAX_QUOTED_CHARS: usize = 60;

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
    let question = say!("Several tables stand side by side. Are their votes for different elections?");
    Some(DraftError::ask(format!("{}:{line}", open.files[file].name), question, [save_each()]))
}

fn save_each() -> Answer {
    Answer::advice(say!(
        "Save each table as a file of its own, and count them one at a time, or together if they are of one election."
    ))
}
