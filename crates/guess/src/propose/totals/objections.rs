//! The reasons for which a table has no usable reading: lost cells, or a further table in its rows.

use saylau_draft::ask::error::{stray_quote, wrong_length};
use saylau_draft::ask::{Answer, Check, DraftError, TallyError};
use saylau_draft::request::DraftChoices;
use saylau_reading::Verdict;
use saylau_reading::column::Kind;
use saylau_reading::grid::Class;
use saylau_reading::letterhead::heads_figures;
use saylau_sheets::error::Error;
use saylau_statement::{Role, documented};
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

use crate::propose::totals::reading::TableReading;
use crate::state::OpenTable;

/// The question to ask if a workbook has formulas without a saved value. They may be the votes of a candidate, who
/// would then be missing altogether. It is not needed if the user names the vote columns.
pub fn formulas_question(open: &OpenTable) -> Option<DraftError> {
    let (file, said) = open.files.iter().find_map(|file| Some((file, file.unseen().without_values()?)))?;
    Some(DraftError::ask(
        Check::WorkbookContent,
        file.path.display().to_string(),
        say!("{said}. Are votes among them?"),
        [
            Answer::advice(say!(
                "If so, open the workbook in a spreadsheet program and save it, so that they are calculated."
            )),
            Answer::advice(say!(
                "If not, name the columns of the votes: --column option=N-N, or --column choice=N --column votes=N."
            )),
        ],
    ))
}

/// The error for a row with an unclosed quotation mark. Such a row looks like a note, but may hide the votes of a
/// station or of all rows below.
pub(crate) fn unclosed_quote_question(taken: &TableReading) -> Option<TallyError> {
    let notes = taken.table.others.iter().filter(|(_, class)| matches!(class, Class::Note | Class::Signature));
    let (line, _) = taken.open.rows(notes.map(|(line, _)| *line)).into_iter().find(|(_, row)| row.is_open)?;
    let (file, line) = taken.table.place(line);
    Some(stray_quote(&taken.open.files[file].path, line).into())
}

/// The error for a row that is so much shorter than its documented header that one of the two looks like a note.
pub fn lost_cells(open: &OpenTable) -> Option<Error> {
    let table = &open.table;
    let is_unread = |class: Class| class == Class::Note || table.head_line.is_none();
    let notes = table.others.iter().filter(|(_, class)| is_unread(*class)).map(|(line, _)| *line);
    if table.turned || open.is_unwrapped || open.files[0].sheet().is_some() {
        return None;
    }
    let rows = open.rows(notes.chain(table.lines.first().copied()).chain(table.head_line));
    let is_header = |cells: &[String]| {
        !cells.contains(&String::new())
            && cells.len() > 2
            && cells.iter().filter_map(|cell| documented(cell)).any(Role::is_place)
    };
    let (&first, header) = rows.iter().find(|(_, row)| is_header(&row.cells))?;
    let is_lost = |line: u64, cell: &String| match table.head_line {
        Some(head) if head >= first => {
            // A lone cell right below the data, like those above it. Without a line end it has a warning of its own.
            table.lines.binary_search(&(line - 1)).is_ok()
                && !open.files[table.place(line).0].lacks_line_end
                && documented(&header.cells[0]).is_some()
                && (cell.parse::<u64>().is_ok() || table.columns[0].texts[1..].iter().any(|text| **text == **cell))
        }
        _ => line == first + 1,
    };
    let expected = header.cells.len();
    let (line, row) =
        rows.range(first + 1..).find(|(line, row)| row.cells.len() < expected && is_lost(**line, &row.cells[0]))?;
    let (file, line) = table.place(*line);
    Some(wrong_length(&open.files[file].path, line, row.cells.len(), expected))
}

/// The most characters of a row that a question quotes.
const MAX_QUOTED_CHARS: usize = 60;

pub const SIDE_BY_SIDE: Message = say!("Several tables stand side by side. Are their votes for different elections?");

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
        say!("Another table begins at line {line}: “{text}”. Are its votes for another election?"),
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

pub fn save_each() -> Answer {
    Answer::advice(say!(
        "Save each table as a file of its own, and count them one at a time, or together if they are of one election."
    ))
}
