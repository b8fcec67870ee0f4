//! Chooses the reading of a table, or builds the question for the user if none is certain. Every question ends with a
//! way to resolve it.

use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_reading::verdict::{Checked, SEVERAL_READINGS, SUMS_OF_PLACES};
use saylau_reading::words::{self, Account, Header, Word};
use saylau_reading::{Question, Reading, Verdict};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_statement::{Role, documented};
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

use crate::ask::{self, Answer, Argument};
use crate::describe::words::answer;
use crate::open::OpenTable;
use crate::register::Register;
use crate::shown::{self, sanitized};
use crate::taken::TableReading;
use crate::{DraftChoices, DraftError, DraftKind, DraftRule, TallyError, given, stated};

/// The most characters of a row that a question quotes.
const MAX_QUOTED_CHARS: usize = 60;
/// A plausible reading sets aside at most one row in this many, or two rows of a short table.
const ROWS_PER_SET_ASIDE: usize = 10;

/// Returns the table with the reading that passed the checks or that `--reading` selects. Otherwise the error is the
/// question to ask.
pub(crate) fn choose_reading<'t>(
    open: &'t OpenTable,
    checked: Checked<'t>,
    choices: &DraftChoices,
) -> Result<TableReading<'t>, TallyError> {
    let Checked { verdict, check } = checked;
    let verdict = match &choices.contest {
        Some(wanted) => restrict_to_contest(verdict, wanted)?,
        None => verdict,
    };
    if let Some(reading) = verdict.first() {
        TableReading::ensure_no_duplicate_file(open, reading)?;
        given::ensure_obeyed(&open.given, &open.table, reading)?;
    }
    let mut has_doubtful_leader = false;
    let reading = match (verdict, choices.reading) {
        (Verdict::Read(reading), None | Some(1)) => *reading,
        (Verdict::Ask(mut question), Some(number)) if (1..=question.readings.len()).contains(&number) => {
            question.readings.swap_remove(number - 1)
        }
        (_, Some(number)) => return Err(DraftError::NoReading(number).into()),
        // Naming the columns says that they hold votes. It answers no question about rows, and a false
        // total is left to the engine.
        (Verdict::Ask(Question { text, mut readings, .. }), None)
            if choices.describe_votes()
                && readings.len() == 1
                && (check != SUMS_OF_PLACES || readings[0].misfit.is_some()) =>
        {
            let mut reading = readings.swap_remove(0);
            reading.notes.insert(0, text);
            reading
        }
        (Verdict::Ask(mut question), None) if check == "form" && is_landslide(open, &question.readings, choices) => {
            question.readings.swap_remove(0)
        }
        (Verdict::Ask(mut question), None)
            if check == "counts-voters"
                && is_landslide(open, &question.readings, choices)
                && are_people(open, &question.readings[0]) =>
        {
            let mut reading = question.readings.swap_remove(0);
            reading.notes.insert(0, question.text);
            reading
        }
        (Verdict::Ask(mut question), None)
            if check == "form" && stated::has_only_names(open, &question.readings, choices) =>
        {
            has_doubtful_leader = true;
            question.readings.swap_remove(0)
        }
        (Verdict::Ask(question), None) => return Err(unclear(open, question, check, choices).into()),
    };
    given::ensure_obeyed(&open.given, &open.table, &reading)?;
    let taken = TableReading { has_doubtful_leader, ..TableReading::new(open, reading, choices.reading.is_some()) };
    unclosed_quote_question(&taken).or_else(|| second_table_question(&taken).map(Into::into)).map_or(Ok(taken), Err)
}

/// Whether the only reading is a landslide, whose columns merely look like accounts because one candidate is far ahead
/// everywhere. Requires that the user gave the kind of election, that invalid ballots have a column, and that every
/// choice is headed by a name.
fn is_landslide(open: &OpenTable, readings: &[Reading], choices: &DraftChoices) -> bool {
    let [reading] = readings else { return false };
    let is_name = |column: &&Column| {
        column.name.starts_with(char::is_uppercase) && !crate::describe::words::has(&column.name, "of-lines")
    };
    let mut accounts = open
        .table
        .columns
        .iter()
        .filter_map(|column| column.account)
        .filter(|account| *account != Account::Electors)
        .peekable();
    choices.kind != DraftKind::Custom
        && reading.roles.votes.is_empty()
        && !reading.facts.ballots
        && open.table.at(&reading.roles.choices).iter().all(is_name)
        && accounts.peek().is_some()
        && accounts.all(|account| account == Account::Invalid)
}

/// Whether every choice column is headed like a person's full name, with no word that suggests an account.
fn are_people(open: &OpenTable, reading: &Reading) -> bool {
    open.table.at(&reading.roles.choices).iter().all(|column| {
        let mut parts = column.name.split_whitespace();
        parts.clone().count() > 1
            && parts.all(|part| part.starts_with(char::is_uppercase))
            && !words::hints_at_account(&column.name)
    })
}

/// Restricts the readings of a verdict to the contest called `name`. If there is none, the error lists the contests.
fn restrict_to_contest<'t>(verdict: Verdict<'t>, name: &str) -> Result<Verdict<'t>, DraftError> {
    let wanted = words::key(name);
    let mut titles: Vec<String> = Vec::new();
    let mut picked = |mut reading: Reading<'t>| {
        titles.extend(reading.contests.iter().map(|contest| contest.title.clone()).filter(|title| !title.is_empty()));
        reading.contests.retain(|contest| words::key(&contest.title) == wanted);
        (!reading.contests.is_empty()).then_some(reading)
    };
    let picked = match verdict {
        Verdict::Read(reading) => picked(*reading).map(|reading| Verdict::Read(Box::new(reading))),
        Verdict::Ask(question) if question.readings.is_empty() => Some(Verdict::Ask(question)),
        Verdict::Ask(Question { text, line, readings }) => {
            let readings: Vec<Reading> = readings.into_iter().filter_map(picked).collect();
            (!readings.is_empty()).then_some(Verdict::Ask(Question { text, line, readings }))
        }
    };
    picked.ok_or_else(|| {
        titles.dedup();
        match titles.join(", ") {
            none if none.is_empty() => DraftError::UnnamedContest(name.to_owned()),
            contests => DraftError::NoContest { given: name.to_owned(), contests },
        }
    })
}

/// Builds the error for a table without a certain reading: the question, the name of the `check` that raised it, the
/// possible readings and the options that resolve it.
pub(crate) fn unclear(open: &OpenTable, question: Question, check: &str, choices: &DraftChoices) -> DraftError {
    let table = &open.table;
    let has = |kind: Kind| table.columns.iter().any(|column| column.kind == kind && !column.coded());
    if question.readings.is_empty()
        && Register::detect(table).is_some()
        && table.columns.iter().all(|column| column.header.is_some() || column.account.is_some())
    {
        return DraftError::NothingToCount;
    }
    let is_listed = |column: &Column| {
        matches!(column.header, Some(Header::Choice | Header::Party)) && column.distinct == column.filled
    };
    if question.readings.is_empty() && has(Kind::Share) && !has(Kind::Figure) && table.columns.iter().any(is_listed) {
        return DraftError::OnlyShares(open.called());
    }
    let file = match question.line.filter(|_| !table.turned).map(|line| table.place(line)) {
        Some((at, line)) => format!("{}:{line}", open.files[at].path.display()),
        None => open.called(),
    };
    // Readings keep their numbers when others are filtered out, because scripts rely on them.
    let offered: Vec<(usize, Reading)> =
        (1..).zip(question.readings).filter(|(_, reading)| is_plausible(open, reading)).collect();
    // These readings differ only in the choice column, so its name is description enough.
    let are_columns = check == SEVERAL_READINGS && offered.iter().all(|(_, reading)| reading.facts.ballots);
    let says = |reading: &Reading| match table.at(&reading.roles.choices)[..] {
        [column] if are_columns => say!("“{}”", column.name),
        _ => reading.says.clone(),
    };
    let mut answers: Vec<Answer> = offered
        .iter()
        .map(|(number, reading)| {
            Answer::new(
                [Argument::new("reading", number)],
                say!("{}: {}", sanitized(&says(reading)), sanitized(&reading.leaders())),
            )
        })
        .collect();
    answers.extend(crate::totals::joined::skip_duplicates_advice(open));
    // List the columns only if a single reading is to be confirmed, or none is offered.
    let is_choice = offered.len() > 1;
    let mut lines = Vec::from_iter((!is_choice).then(Message::default));
    match offered.into_iter().next().map(|(number, reading)| (number, TableReading::new(open, reading, false))) {
        Some((_, taken)) if is_choice => lines.push(shown::advice(&taken, choices)),
        Some((number, taken)) => lines.extend(shown::explain_offer(&taken, number, choices)),
        None if table.columns.iter().all(|column| column.kind != Kind::Figure) => {
            lines.extend(shown::unread_columns(open));
            lines.push(say!("If each row is a ballot, add --column choice=N. Otherwise no option can settle this: no column holds whole numbers of votes."));
        }
        None => {
            lines.extend(shown::unread_columns(open));
            lines.push(say!("If each row names a choice and holds its votes, add --column choice=N --column votes=N. If each choice has a column, add --column option=N-N."));
            lines.push(say!(
                "If the votes stand inside texts, no option can settle this: give them a column of their own."
            ));
        }
    }
    DraftError::Asked(vec![
        ask::Question::new(file, sanitized(&say!("{} [{check}]", question.text)), answers).with_details(lines),
    ])
}

/// Whether a reading is worth offering: somebody has votes, and few rows are set aside.
fn is_plausible(open: &OpenTable, reading: &Reading) -> bool {
    let aside = reading.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(_))).count();
    let mut options = reading.contests.iter().flat_map(|contest| &contest.options);
    options.any(|(.., votes)| *votes > 0) && aside <= (open.table.rows() / ROWS_PER_SET_ASIDE).max(2)
}

/// The question to ask if a workbook has formulas without a saved value. They may be the votes of a candidate, who
/// would then be missing altogether. It is not needed if the user names the vote columns.
pub(crate) fn formulas_question(open: &OpenTable) -> Option<DraftError> {
    let (file, said) = open.files.iter().find_map(|file| Some((file, file.unseen().without_values()?)))?;
    Some(DraftError::ask(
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

/// The question to ask if a table of ballots has a column that may be weights, as in votes of shareholders or owners.
pub(crate) fn weights_question(open: &OpenTable, reading: &Reading) -> Option<DraftError> {
    let is_weight = |column: &&Column| {
        column.kind != Kind::Text
            && column.distinct > 1
            && (Word::Weight.heads(&column.name)
                || (column.header.is_none() && !column.coded() && words::ends_in_votes(&column.name)))
    };
    let column = open.table.columns.iter().find(is_weight).filter(|_| reading.facts.ballots)?;
    let (choice, at) = (reading.roles.choices[0] + 1, column.at + 1);
    Some(DraftError::ask(
        open.called(),
        sanitized(&say!("Are the ballots weighted by “{}”?", column.name)),
        [
            Answer::new(
                [Argument::column("choice", choice), Argument::column("votes", at)],
                say!("yes; weights must be whole numbers"),
            ),
            Answer::new(
                [Argument::column("choice", choice), Argument::column("none", at)],
                say!("no, each is one vote"),
            ),
        ],
    ))
}

/// The error for a row with an unclosed quotation mark. Such a row looks like a note, but may hide the votes of a
/// station or of all rows below.
fn unclosed_quote_question(taken: &TableReading) -> Option<TallyError> {
    let notes = taken.table.others.iter().filter(|(_, class)| matches!(class, Class::Note | Class::Signature));
    let (line, _) = taken.open.rows(notes.map(|(line, _)| *line)).into_iter().find(|(_, row)| row.is_open)?;
    let (file, line) = taken.table.place(line);
    Some(stray_quote(&taken.open.files[file].path, line).into())
}

/// The error for a quotation mark that swallows the rest of its row, or the rows below.
pub(crate) fn stray_quote(path: &InputPath, line: u64) -> Error {
    let why = say!("a quotation mark is opened here and never closed in this row");
    Error::new(ErrorKind::Syntax, format!("{}:{line}", path.display()), why).help(say!("close it, or take it out"))
}

/// The question to ask if an uncounted row seems to start the table of another contest, whose votes would be added to
/// the wrong candidates.
fn second_table_question(taken: &TableReading) -> Option<DraftError> {
    let begins = |cells: &[String]| match &cells.iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>()[..] {
        [title] => seats_in(title).is_some(),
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
        [Answer::advice(say!(
            "No option can settle this. Save each table as a file of its own, and count them one at a time, or together if they are of one election."
        ))],
    ))
}

/// The error for a row that is so much shorter than its documented header that one of the two looks like a note.
pub(crate) fn lost_cells(open: &OpenTable) -> Option<Error> {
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

/// The error for a row with another number of `cells` than its header.
pub(crate) fn wrong_length(path: &InputPath, line: u64, cells: usize, expected: usize) -> Error {
    let why = say!("the row has {cells} {cells|cell|cells}, and the header has {expected}");
    Error::new(ErrorKind::Syntax, format!("{}:{line}", path.display()), why).help(say!("Correct the file."))
}

/// The advice beside a question about votes against, if the rule would elect somebody in spite of them.
pub(crate) fn veto_advice(name: &str, choices: &DraftChoices) -> Option<Answer> {
    let advice = || {
        Answer::advice(say!(
            "Under --rule plurality, votes against all stop nobody. If they should, use --rule majority."
        ))
    };
    (choices.rule == Some(DraftRule::Plurality) && answer(name) == Some(false)).then(advice)
}
