//! Checks that a file is one whole, visible table.

use saylau_i18n::message::msg;
use saylau_sources::coded::CodedRows;
use saylau_sources::opening::{Encoding, is_workbook};

use super::asker::{Confirm, with_option};
use super::columns::vote_columns;
use super::question::{Answer, Argument, ImportError, Question};
use super::{Asker, Check, listed};
use crate::dictionary::cells::is_numeric;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::figures::stated_total;
use crate::table::head::{Head, parse_rows};
use crate::table::paths::file_name;
use crate::table::trailer::tail;
use crate::table::{RowKind, Shape, Table};

pub(crate) fn row_length(place: String, cells: usize, expected: usize) -> Question {
    let text = msg!("row-length-mismatch", cells, expected);
    Question::new(Check::RowLength, place, text, [Answer::advice(msg!("hint-correct-file"))])
}

pub(crate) fn no_rows(table: &Table) -> Question {
    Question::new(Check::Unreadable, &table.head.name, msg!("file-has-no-rows"), [])
}

fn unclosed_quote(head: &Head, rows: &CodedRows) -> Option<Question> {
    let text = msg!("row-quote-unclosed");
    Some(Question::new(
        Check::Unreadable,
        head.at(rows.swallowing_line()?),
        text,
        [Answer::advice(msg!("hint-close-or-remove"))],
    ))
}

pub(crate) fn check_quotes(head: &Head, rows: &CodedRows, asker: &mut Asker) {
    if let Some(question) = unclosed_quote(head, rows) {
        asker.push(question);
    }
}

/// Decodes a cell as windows-1251 and as each Kazakh encoding, which detection cannot distinguish.
fn readings(cell: &str) -> impl Iterator<Item = (&'static str, String)> {
    ["kz-1048", "pt154", "windows-1251"]
        .into_iter()
        .filter_map(|name| Some((name, Encoding::from_name(name)?.reread(cell))))
}

fn reads_differently(cell: &str) -> bool {
    let is_russian =
        |letter: char| letter.is_ascii() || matches!(letter, 'А'..='я' | 'Ё' | 'ё' | '№' | '«' | '»' | '\u{a0}');
    !cell.chars().all(is_russian) && readings(cell).any(|(_, reading)| reading != cell)
}

fn which_encoding(place: String, cell: &str) -> Question {
    let answer = |(name, reading): (&str, String)| with_option("encoding", name, listed([reading.as_str()]));
    let text = msg!("ask-kazakh-encoding", cell = listed([cell]));
    Question::new(Check::OddName, place, text, readings(cell).map(answer))
}

/// Fails unless `text`, which starts with `head`, is a table.
pub(crate) fn check_text(head: &Head, text: &[u8]) -> Result<(), ImportError> {
    if head.is_markup() {
        let advice = Answer::advice(msg!("hint-save-or-describe"));
        return Err(Question::new(Check::Unreadable, &head.name, msg!("file-is-markup"), [advice]).into());
    }
    let ask = |text, answer| Err(Question::new(Check::Unreadable, head.at(1), text, [answer]).into());
    if let [b's', b'e', b'p', b'=', stated, b'\r' | b'\n', ..] = head.text[..]
        && stated != head.opening.delimiter
    {
        let advice = Answer::advice(msg!("hint-supported-separators"));
        return ask(msg!("separator-unsupported", separator = char::from(stated).to_string()), advice);
    } else if head.text.iter().take(4).any(|byte| *byte == 0) {
        let answer = with_option("encoding", "utf-16", msg!("choice-other-encoding"));
        return ask(msg!("ask-utf16"), answer);
    }
    if let Some(line) = stray_byte(head) {
        return Err(Question::new(
            Check::Unreadable,
            head.at(line),
            msg!("ask-stray-byte"),
            [Answer::advice(msg!("hint-correct-file"))],
        )
        .into());
    }
    let cells = || {
        parse_rows(&head.text, head.opening.delimiter)
            .flat_map(|row| row.cells.into_iter().map(move |cell| (row.line, cell)))
    };
    if let Some((line, cell)) = head.may_be_kazakh.then(|| cells().find(|(_, cell)| reads_differently(cell))).flatten()
    {
        return Err(which_encoding(head.at(line), &cell).into());
    }
    let rows = CodedRows::read(text, head.opening.delimiter, head.width).ok();
    rows.and_then(|rows| unclosed_quote(head, &rows)).map_or(Ok(()), |question| Err(question.into()))
}

/// Asks about a file that is not a table or has no rows. Returns `false` if it cannot be read further.
pub(crate) fn check_head(table: &Table, is_sheet_stated: bool, asker: &mut Asker) -> bool {
    let sample = if table.head.is_whole { &table.head.text[..] } else { &[] };
    let mut question = match check_text(&table.head, sample) {
        Err(error) => error.questions()[0].clone(),
        Ok(()) if table.counted.is_empty() && table.head.is_whole => no_rows(table),
        Ok(()) => {
            let sheets = table.head.unseen.hidden_sheets();
            if !sheets.is_empty() && !is_sheet_stated {
                let text = msg!("ask-hidden-sheets", sheets = listed(sheets.iter().map(String::as_str)));
                let advice = Answer::advice(msg!("hint-unhide-sheet"));
                asker.doubt(
                    Check::Hidden,
                    table.head.path.display().to_string(),
                    text,
                    [advice],
                    Confirm { subject: "sheets", meaning: msg!("choice-do-not-count") },
                );
            }
            return true;
        }
    };
    question.answers.extend(asker.skip_table(table));
    // Each file gets its own answer.
    if asker.has_several_tables {
        question.text = msg!("with-parentheses", text = question.text, detail = file_name(&table.head.path));
    }
    asker.push(question);
    false
}

/// Asks about a title that is followed by a repeated header.
pub(crate) fn check_second_table(table: &Table, asker: &mut Asker) {
    if table.is_turned {
        return;
    }
    let Some(header) = table.head.header.last() else { return };
    let cells = |row: usize| (0..table.width()).map(move |column| table.rows.cell(row, column));
    let is_title = |row: &usize| {
        table.kinds.get(row + 1) == Some(&RowKind::Note)
            && cells(*row).filter(|cell| !cell.is_empty()).count() == 1
            && cells(row + 1).eq(header.cells.iter().map(String::as_str))
    };
    if let Some(row) = (0..table.kinds.len()).filter(|row| table.kinds[*row] != RowKind::LeftOut).find(is_title) {
        let text = msg!("second-table-found");
        let advice = Answer::advice(msg!("hint-split-tables"));
        asker.ask(Check::Unreadable, table.place(row), text, [advice]);
    }
}

/// Runs the checks that need the roles and all rows.
pub(crate) fn check(table: &Table, asker: &mut Asker) {
    if table.head.may_be_kazakh && !table.head.is_whole {
        for column in 0..table.width() {
            if let Some(value) = table.values(column).iter().find(|value| reads_differently(&value.text)) {
                asker.push(which_encoding(table.place_of(column, |cell| cell == value.text), &value.text));
            }
        }
    }
    check_unseen(table, asker);
    check_notes(table, asker);
    check_last_line(table, asker);
}

/// Returns the question about the first cell that `matters` and has something struck out.
pub(crate) fn struck(head: &Head, matters: impl Fn(u32, u32) -> bool) -> Option<Question> {
    let (row, cell) = head.unseen.struck(matters)?;
    let (text, advice) = (msg!("ask-struck-cell", cell), Answer::advice(msg!("hint-delete-it")));
    Some(Question::new(Check::NotANumber, head.at(u64::from(row) + 1), text, [advice]))
}

/// Asks about what is hidden or struck out, and about formulas that were never calculated.
fn check_unseen(table: &Table, asker: &mut Asker) {
    let (head, subject) = (&table.head, file_name(&table.head.path));
    let is_read = |column: u32| {
        table.is_turned
            || table.roles.get(column as usize).is_some_and(|role| role.is_some_and(|role| role != Role::None))
    };
    let is_counted = |row: u32| {
        let line = u64::from(row) + 1;
        table.is_turned
            || (line >= head.data.0 && table.rows.at_line(line).is_none_or(|row| table.kinds[row] == RowKind::Counted))
    };
    let advice = || [Answer::advice(msg!("hint-unhide-or-delete"))];
    if let Some(row) = head.unseen.hidden_rows().iter().find(|row| is_counted(**row)) {
        let text = msg!("ask-hidden-row", row = row + 1);
        asker.doubt(
            Check::Hidden,
            head.at(u64::from(*row) + 1),
            text,
            advice(),
            Confirm { subject: &subject, meaning: msg!("choice-count-hidden") },
        );
    }
    if let Some(column) = head.unseen.hidden_columns().iter().find(|column| {
        is_read(**column)
            && (table.is_turned || table.has_numbers(**column as usize) || table.shape == Some(Shape::Ballots))
    }) {
        let text = msg!("ask-hidden-column", column = column + 1);
        asker.doubt(
            Check::Hidden,
            head.name.clone(),
            text,
            advice(),
            Confirm { subject: &subject, meaning: msg!("choice-count-hidden") },
        );
    }
    let matters = |row, column| is_counted(row) && is_read(column);
    let is_candidate = |row: u32, column: u32| {
        table.roles.get(column as usize) == Some(&Some(Role::Option))
            && head.header.iter().any(|header| header.line == u64::from(row) + 1)
    };
    if let Some(question) = struck(head, |row, column| matters(row, column) || is_candidate(row, column)) {
        asker.doubt(
            question.check,
            question.place,
            question.text,
            question.answers,
            Confirm { subject: &format!("{subject}/struck"), meaning: msg!("choice-count-struck") },
        );
    }
    if let Some((row, cell)) = head.unseen.counted(matters) {
        let text = msg!("ask-covered-cell", cell);
        let advice = Answer::advice(msg!("hint-delete-or-revision"));
        asker.doubt(
            Check::Hidden,
            head.at(u64::from(row) + 1),
            text,
            [advice],
            Confirm { subject: &subject, meaning: msg!("choice-count-hidden") },
        );
    }
    let uncalculated = head.unseen.saved_as_zero(matters).or_else(|| head.unseen.without_values());
    if let Some(why) = uncalculated {
        let advice = Answer::advice(msg!("hint-recalculate-workbook"));
        asker.doubt(
            Check::NotANumber,
            head.name.clone(),
            msg!("sheet-incomplete", why),
            [advice],
            Confirm { subject: &subject, meaning: msg!("choice-ignore-cells") },
        );
    }
}

/// Asks about lines outside the table that have further figures, or that mention a withdrawal or a correction.
fn check_notes(table: &Table, asker: &mut Asker) {
    for row in table.head.titles.iter().chain(&table.notes) {
        let (line, place, subject) =
            (row.filled().collect::<Vec<_>>().join(", "), table.head.at(row.line), file_name(&table.head.path));
        let has_figures = || {
            let is_figure = |column: &usize| row.cells.get(*column).is_some_and(|cell| is_numeric(cell));
            row.filled().count() > 1
                && stated_total(row).is_none()
                && !table.is_turned
                && vote_columns(table).iter().all(is_figure)
        };
        let names_candidate = || {
            let names = table.columns(Role::Option).into_iter().map(|column| table.headers[column].as_str());
            row.line > table.head.data.0
                && !words::has_any(&line, &["signer", "outcome"])
                && !words::says_total(&line)
                && line.split(' ').count() > 4
                && names
                    .filter(|name| name.chars().count() > 2 && !words::is_answer(name))
                    .any(|name| line.contains(name))
        };
        if words::has_any(&line, &["withdrawn", "correction"]) || names_candidate() {
            let advice = Answer::advice(msg!("hint-apply-note"));
            asker.doubt(
                Check::Note,
                place,
                msg!("ask-note", note = listed([line.as_str()])),
                [advice],
                Confirm { subject: &subject, meaning: msg!("choice-does-not") },
            );
        } else if table.shape != Some(Shape::Ballots) && has_figures() && !words::says_total(&line) {
            let text = msg!("ask-second-table", figures = listed([line.as_str()]));
            let answers = [
                Answer::new([Argument::placeholder("header", "N")], msg!("choice-header-line")),
                Answer::advice(msg!("hint-split-tables")),
            ];
            asker.doubt(
                Check::Unreadable,
                place,
                text,
                answers,
                Confirm { subject: &subject, meaning: msg!("choice-not-votes") },
            );
        }
    }
}

/// Asks if the last line has no line ending and its last cell looks truncated.
fn check_last_line(table: &Table, asker: &mut Asker) {
    let (head, column) = (&table.head, table.width().saturating_sub(1));
    let is_packed = head.read_as.as_ref().is_some_and(|read_as| read_as.container.is_some());
    let matters = table.roles[column].is_some_and(|role| {
        role.is_figure()
            || role.is_place()
            || matches!(role, Role::Choice | Role::Party | Role::Weight | Role::Preference)
    });
    if !matters || is_packed || is_workbook(head.read_as.as_ref()) || table.is_turned || table.last_line.is_some() {
        return;
    }
    let Some(tail) = tail(head).filter(|tail| !matches!(tail.last(), Some(b'\n' | b'\r' | b'"'))) else {
        return;
    };
    let line = &tail[memchr::memrchr(b'\n', &tail).map_or(0, |end| end + 1)..];
    let Some(last) = parse_rows(line, head.opening.delimiter).next().filter(|row| row.cells.len() == table.width())
    else {
        return;
    };
    let (cell, values) = (&last.cells[column], table.values(column));
    let begins_another =
        values.iter().any(|value| value.text.len() > cell.len() && value.text.starts_with(cell.as_str()));
    let last_row = table.rows.len().saturating_sub(1);
    let above = || table.counted.iter().filter(|row| *row != last_row);
    let digits = |row: usize| table.rows.cell(row, column).len();
    let is_short = || {
        let choices = table.joined(&table.columns(Role::Choice));
        let own: Vec<usize> = above().filter(|row| choices.code(*row) == choices.code(last_row)).map(digits).collect();
        above().map(digits).min().is_some_and(|fewest| fewest >= cell.len() + 2)
            || (own.len() > 1 && own.iter().all(|digits| *digits > cell.len()))
    };
    let is_total = table.kinds.last() == Some(&RowKind::Total) && !table.rows.lines.is_empty();
    let is_figure = table.shape != Some(Shape::Ballots) && table.roles[column].is_some_and(Role::is_figure);
    // Among figures as short, one begins another by chance.
    let is_usual = is_figure && above().any(|row| digits(row) == cell.len());
    if !is_total && ((begins_another && !is_usual) || (is_figure && is_short())) {
        let place = table.rows.lines.last().map_or_else(|| head.name.clone(), |line| head.at(line));
        let text = msg!("ask-truncated-file", cell);
        let advice = Answer::advice(msg!("hint-get-complete-file"));
        asker.doubt(
            Check::CutShort,
            place,
            text,
            [advice],
            Confirm { subject: &file_name(&head.path), meaning: msg!("choice-complete") },
        );
    }
}

/// Returns the line of the first byte that keeps a text from being UTF-8, if the text was taken for windows-1251.
fn stray_byte(head: &Head) -> Option<u64> {
    if !head.may_be_kazakh {
        return None;
    }
    let text = Encoding::from_name("utf-8")?.reread(&String::from_utf8_lossy(&head.text));
    let (letters, stray) = (text.chars().filter(|letter| !letter.is_ascii()).count(), text.matches('\u{fffd}').count());
    (letters > 10 * stray)
        .then(|| text.lines().position(|line| line.contains('\u{fffd}')))?
        .map(|index| index as u64 + 1)
}
