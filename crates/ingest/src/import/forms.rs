//! Reads exports of Google Forms, Microsoft Forms, Qualtrics and SurveyMonkey, each recognised by its platform's
//! headers.
//!
//! [`prepare`] assigns roles to the platform's own columns, and rewrites every grid header as `Question [Name]`.
//! [`assign`] treats the remaining columns as questions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_sources::form::{Marker, Position, Question};

use super::roles::has_marks;
use super::votes::Vote;
use super::{Answer, Request, Role, agenda, grids, headings, ranks};
use crate::dictionary::cells::{days, is_address};
use crate::dictionary::words::{self, is_answer};
use crate::exports::describe::WRITE_IN;
use crate::questions::asker::{Confirm, question_subject};
use crate::questions::{Asker, Check};
use crate::table::Table;
use crate::table::figures::is_descriptive;
use crate::table::form::{Form, Platform, UNANSWERED};
use crate::table::head::{TrimmedRow, parse_rows};
use crate::table::rows::Column;

/// The Qualtrics statuses of responses that are not ballots, in label and value exports.
const NOT_BALLOTS: [&str; 12] = [
    "Survey Preview",
    "Survey Test",
    "Spam",
    "Preview Spam",
    "Imported Spam",
    "Offline Survey Preview",
    "1",
    "2",
    "8",
    "9",
    "12",
    "17",
];

/// Returns the platform that wrote these first rows, and how many of them are the header.
fn platform(rows: &[TrimmedRow]) -> Option<(Platform, usize)> {
    let has = |row: usize, meaning| rows.get(row).is_some_and(|row| row.filled().any(|cell| words::is(cell, meaning)));
    let first = &rows.first()?.cells;
    let has_ids = |row: usize| rows.get(row).is_some_and(|row| row.filled().any(|cell| cell.contains("ImportId")));

    if has_ids(2) {
        Some((Platform::Qualtrics, 3))
    } else if has(0, "qualtrics-ballot") && has(1, "qualtrics-ballot") {
        Some((Platform::Qualtrics, 2))
    } else if has(0, "monkey-ballot") && has(0, "monkey-collector") && rows.get(1)?.cells[0].is_empty() {
        Some((Platform::SurveyMonkey, 2))
    } else if has(0, "microsoft-start") && has(0, "microsoft-time") && words::is(&first[0], "microsoft-ballot") {
        Some((Platform::Microsoft, 1))
    } else if words::is(&first[0], "google-time")
        && first[0].starts_with(char::is_uppercase)
        && !words::has_choice_header(first)
    {
        Some((Platform::Google, 1))
    } else {
        None
    }
}

/// Returns the role of a column that the platform adds by itself.
fn own_role(platform: Platform, header: &str) -> Option<Role> {
    let prefix = match platform {
        Platform::Google => "google",
        Platform::Microsoft => "microsoft",
        Platform::Qualtrics => "qualtrics",
        Platform::SurveyMonkey => "monkey",
    };
    let quiz_part = header
        .strip_suffix(']')
        .map_or(header.split_once(" - ").map(|(first, _)| first), |rest| rest.rsplit('[').next());
    let is_own = match platform {
        Platform::Qualtrics => header.starts_with("Q_") || header.split('_').any(|part| part == "DO"),
        Platform::SurveyMonkey => header.starts_with("Custom Data"),
        Platform::Google | Platform::Microsoft => quiz_part.is_some_and(|part| words::is(part, "quiz")),
    };
    let mut roles = [Role::Time, Role::Ballot, Role::Voter, Role::Status, Role::None].into_iter();
    roles.find(|role| words::is(header, &format!("{prefix}-{}", role.name()))).or(is_own.then_some(Role::None))
}

/// If a platform wrote the table, parses its header accordingly and assigns roles to the platform's columns.
pub(crate) fn prepare(table: &mut Table, request: &Request) -> Result<(), Error> {
    let rows = parse_rows(&table.head.text, table.head.opening.delimiter).filter(|row| row.filled().next().is_some());
    let rows: Vec<TrimmedRow> = rows.take(3).collect();
    let Some((platform, height)) = platform(&rows) else { return Ok(()) };
    let lines = rows[0].line..=rows[height - 1].line;
    if request.reading.header.as_ref().is_some_and(|stated| *stated != lines)
        || (request.reading.is_strict && height == 1)
    {
        return Ok(());
    }
    if table.head.header_lines() != Some((*lines.start(), *lines.end())) {
        let mut head = table.head.clone();
        head.set_header(Some(&lines));
        *table = Table { is_runoff: table.is_runoff, is_one_of_sheets: table.is_one_of_sheets, ..Table::new(head)? };
    }
    let mut form = Form { platform, written_in: BTreeMap::new() };
    let cell = |row: usize, column: usize| rows[row.min(height - 1)].cell(column);
    for column in 0..table.width() {
        let (upper, lower) = (cell(0, column), cell(1, column));
        table.roles[column] = own_role(platform, upper);
        table.headers[column] = match platform {
            _ if table.roles[column].is_some() => upper.to_owned(),
            // Somebody has added this column.
            Platform::Qualtrics if height == 3 && !cell(2, column).contains("ImportId") => upper.to_owned(),
            Platform::Qualtrics => {
                let question = upper.strip_suffix("_TEXT").map(|id| id.rsplit_once('_').unwrap_or((id, "")));
                let text = lower.replace(" - Selected Choice", "");
                let text = if question.is_some() { text.strip_suffix(" - Text").unwrap_or(&text) } else { &text };
                let parts = if upper.contains('_') { text.rsplit_once(" - ") } else { None };
                if let Some((id, code)) = question {
                    let asked = (0..column).find(|other| cell(0, *other) == id);
                    // An export of values has the code of the choice in place of its label.
                    let label = |asked| match parts {
                        Some((_, label)) if !table.has_numbers(asked) => label,
                        _ => code,
                    };
                    let marker = |asked| (asked, Marker { column: Position(column), equals: label(asked).to_owned() });
                    form.written_in.extend(asked.map(marker));
                    table.roles[column] = asked.is_none().then_some(Role::None);
                }
                parts.map_or_else(|| text.to_owned(), |(title, name)| format!("{title} [{name}]"))
            }
            Platform::SurveyMonkey => {
                let title =
                    (0..=column).rev().map(|left| cell(0, left)).find(|title| !title.is_empty()).unwrap_or_default();
                if upper.is_empty() && column > 0 && cell(1, column - 1) == "Response" {
                    form.written_in.insert(column - 1, Marker { column: Position(column), equals: lower.to_owned() });
                }
                table.roles[column] = (lower == "Open-Ended Response").then_some(Role::None);
                if matches!(lower, "" | "Response" | "Open-Ended Response") {
                    title.to_owned()
                } else {
                    format!("{title} [{lower}]")
                }
            }
            Platform::Google | Platform::Microsoft => upper.to_owned(),
        };
    }
    table.columns(Role::Time).into_iter().rev().skip(1).for_each(|column| table.roles[column] = Some(Role::None));
    for column in table.columns(Role::Voter) {
        if table.head.is_whole && table.filled(column).iter().all(|value| words::is(&value.text, "anonymous")) {
            table.roles[column] = Some(Role::None);
        }
    }
    if platform == Platform::Qualtrics
        && let Some(column) = (0..table.width()).find(|column| cell(0, *column) == "Status")
    {
        let marker = |equals: &str| Marker { column: Position(column), equals: equals.to_owned() };
        table.not_ballots = NOT_BALLOTS.into_iter().map(marker).collect();
    }
    table.form = Some(form);
    Ok(())
}

/// Returns `true` if a column's header or cells identify it as something other than a question.
fn is_about_voter(table: &Table, column: usize) -> bool {
    let header = &table.headers[column];
    let is_known =
        words::exact_role(header).is_some_and(|role| !matches!(role, Role::Choice | Role::Party | Role::Rank));
    // A question is a sentence, in which any word may occur.
    let is_short = header.split(' ').count() < 4 && !header.ends_with('?');
    is_known
        || words::is(header, "name")
        || asks_voter(header, "about-voter")
        || asks_voter(header, "own-name")
        || (words::has(header, "declaration") && table.values(column).len() == 1)
        || (is_short && is_descriptive(table, column) && !words::is(header, "office"))
        || table.mostly(column, |cell| is_address(cell) || (cell.contains(':') && !days(cell).is_empty()))
}

/// Returns `true` if a header asks the voter for one of their own facts that are listed under `meaning`, as
/// `Your name` and `Which faculty are you in?` do.
fn asks_voter(header: &str, meaning: &str) -> bool {
    let header = words::normalise(header);
    let is_filler = |word: &&str| words::is(word, "you") || words::is(word, "asking");
    let rest: Vec<&str> = header.split(' ').filter(|word| !is_filler(word)).collect();
    header.split(' ').any(|word| words::is(word, "you")) && words::is(&rest.join(" "), meaning)
}

/// Returns `true` if the options name columns of a table of ballots, which then has a question in each column.
fn has_named_questions(table: &Table, request: &Request) -> bool {
    let is_long = |header: &String| matches!(words::exact_role(header), Some(Role::Contest | Role::Votes));
    let is_named = |column: usize| agenda::is_named(table, column, request) && !table.has_numbers(column);
    !request.choices.questions.is_empty()
        && !table.headers.iter().any(is_long)
        && table.open_columns().into_iter().any(is_named)
}

/// Treats a form's remaining columns as its questions.
pub(crate) fn assign(table: &mut Table, request: &Request, asker: &mut Asker) {
    for column in table.columns_where(Role::is_place).into_iter().filter(|column| table.mostly(*column, is_address)) {
        let answer = table.answer(Role::Voter, &[column], msg!("choice-names-voter"));
        let text = msg!("place-column-names-voters", column = table.label(column));
        table.ask(asker, text, [answer]);
    }
    if request.reading.is_strict || (table.form.is_none() && !has_named_questions(table, request)) {
        return;
    }
    if let [column, ..] = table.open_where(|column| asks_voter(&table.headers[*column], "own-name"))[..] {
        let has_addresses = table.open_columns().into_iter().any(|column| table.mostly(column, is_address));
        table.infer(column, if table.has(Role::Voter) || has_addresses { Role::None } else { Role::Voter });
    }
    let is_qualtrics = table.form.as_ref().is_some_and(|form| form.platform == Platform::Qualtrics);
    let open = table.open_where(|column| table.form.as_ref().is_none_or(|form| !form.is_written_in(*column)));
    let has_choice = table.has_labels();
    let (mut plain, mut found) = (Vec::new(), Vec::new());
    for (title, columns) in grids::by_title(table, &open) {
        let are_marks = |column: &usize| has_marks(table, *column) && !table.mostly(*column, is_answer);
        match title {
            Some(_) if grids::are_boxes(table, &columns) => {
                found.extend(columns.iter().map(|column| (*column, Role::Choice)));
            }
            Some(_) if columns.iter().all(are_marks) => {
                found.extend(columns.iter().map(|column| (*column, Role::Option)));
            }
            // `ranks::complete` asks about a grid of numbers.
            Some(_) if columns.iter().any(|column| table.has_numbers(*column)) => {}
            _ => plain.extend(columns),
        }
    }
    // Qualtrics repeats the name of embedded data where a question has its text.
    let is_embedded =
        |column: usize| is_qualtrics && table.head.header[0].cells.get(column) == Some(&table.headers[column]);
    plain.retain(|column| {
        let has_answers = !table.filled(*column).is_empty() && (is_qualtrics || !table.has_numbers(*column));
        let is_ticked = !is_qualtrics
            && has_marks(table, *column)
            && table.filled(*column).len() == 1
            && table.values(*column).len() == 2;
        let is_named = || agenda::is_named(table, *column, request) && !table.mostly(*column, is_address);
        has_answers
            && !has_choice
            && !is_ticked
            && !is_embedded(*column)
            && (!is_about_voter(table, *column) || is_named())
    });
    for &column in &plain {
        let values = table.filled(column);
        let names: Vec<&str> =
            values.iter().flat_map(|value| value.text.split_terminator([';', ',']).map(str::trim)).collect();
        // Some voters may have answered twice.
        let is_free = 5 * values.len() as u64 >= 4 * values.iter().map(|value| value.rows).sum::<u64>()
            && names.iter().collect::<BTreeSet<_>>().len() == names.len();
        let is_fixed = matches!(&values[..], [only] if !is_answer(&only.text));
        if (is_free || is_fixed)
            && !agenda::is_named(table, column, request)
            && plain.len() + found.len() + ranks::columns(table).len() > 1
            && table.counted.len() > 1
        {
            let answers = [
                table.answer(Role::Choice, &plain, msg!("choice-is-vote")),
                table.answer(Role::Voter, &[column], msg!("choice-names-voter")),
                table.answer(Role::None, &[column], msg!("choice-not-needed")),
            ];
            let text = msg!("ask-form-question", column = table.label(column));
            table.ask(asker, text, answers);
        }
    }
    let role = |column| if is_ranking(table, column) { Role::Preference } else { Role::Choice };
    found.extend(plain.into_iter().map(|column| (column, role(column))));
    let fits = |(column, role): &(usize, Role)| {
        let is_motion = || {
            table.filled(*column).iter().any(|value| is_answer(&value.text))
                || headings::split(&table.headers[*column]).is_some_and(|(_, name)| is_answer(name))
        };
        let is_decided = if request.choices.is_ranked() {
            *role == Role::Preference
        } else {
            !request.choices.is_question() || is_motion()
        };
        is_decided || !request.choices.questions.is_empty()
    };
    if found.iter().any(fits) || (request.choices.is_ranked() && !ranks::columns(table).is_empty()) {
        let is_motion =
            |column: usize| agenda::are_answers(table.filled(column).iter().map(|value| value.text.as_ref()));
        let others: Vec<usize> =
            found.extract_if(.., |own| !fits(own) && !is_motion(own.0)).map(|(column, _)| column).collect();
        for column in &others {
            asker.confirm(question_subject(table, *column));
        }
        table.explained.extend(others);
    }
    for (column, role) in found {
        table.infer(column, role);
    }
    let pairs = table.form.iter().flat_map(|form| &form.written_in).map(|(asked, marker)| (*asked, marker.column.0));
    for (asked, column) in pairs.collect::<Vec<_>>() {
        table.roles[column] = Some(if table.roles[asked] == Some(Role::Choice) { Role::Choice } else { Role::None });
    }
}

/// Returns `true` for a ranking of Microsoft Forms: every answer has all the names, and their orders differ.
fn is_ranking(table: &Table, column: usize) -> bool {
    let values = table.filled(column);
    let sets: BTreeSet<BTreeSet<&str>> =
        values.iter().map(|value| value.text.split_terminator(';').collect()).collect();
    table.form.as_ref().is_some_and(|form| form.platform == Platform::Microsoft) && values.len() > 1 && sets.len() == 1
}

/// Returns the cells of a question, with write-in placeholders replaced by the written names.
pub(crate) fn with_written_in(table: &Table, question: &Question) -> Option<Column> {
    let (asked, Marker { column, equals }) = (question.columns.first()?.0, question.written_in.as_ref()?);
    let mut cells = table.joined(&[asked, column.0]);
    for row in 0..table.rows.len() {
        let written = Some(table.cell(row, column.0)).filter(|name| !name.is_empty() && *name != UNANSWERED);
        let cell = Some(table.cell(row, asked)).filter(|cell| !cell.is_empty()).or(written.map(|_| equals.as_str()));
        let names = question.names(cell.unwrap_or_default()).into_iter();
        let names: Vec<&str> =
            names.map(|(_, name)| if name == equals { written.unwrap_or(WRITE_IN) } else { name }).collect();
        let code = cells.code(row);
        Arc::make_mut(&mut cells.values)[code] = names.join(question.separator.as_deref().unwrap_or_default());
    }
    Some(cells)
}

/// Asks about the commas between ticked names if one may belong to a name, as in `Ash, Rowan`.
pub(crate) fn check(table: &Table, votes: &[Vote], request: &Request, asker: &mut Asker) {
    let questions = votes.iter().map(|vote| &vote.question);
    for question in questions.filter(|question| question.separator.as_deref() == Some(",") && request.paper.is_empty())
    {
        let values = table.filled(question.columns[0].0);
        let cells: Vec<Vec<&str>> = values.iter().map(|value| value.text.split(',').map(str::trim).collect()).collect();
        let is_joined = |pair: &&[&str]| {
            let with_either = cells.iter().filter(|names| pair.iter().any(|name| names.contains(name)));
            with_either.clone().count() > 1
                && with_either.into_iter().all(|names| names.windows(2).any(|own| own == *pair))
        };
        if let Some([left, right]) = cells.iter().flat_map(|names| names.windows(2)).find(is_joined) {
            let text = msg!("ask-split-name", left, right);
            asker.doubt(
                Check::Reading,
                table.name(),
                text,
                [Answer::give_paper()],
                Confirm { subject: "commas", meaning: msg!("choice-different") },
            );
        }
    }
}
