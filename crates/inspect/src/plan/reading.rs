//! Chooses the reading of a table, or builds the question for the user if none is certain. Every question ends with a
//! way to resolve it.

use saylau_draft::ask::common::{each_sheet_alone, is_the_runoff};
use saylau_draft::ask::{self, Answer, Argument, Check, DraftError, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::sanitized;
use saylau_guess::open::register::Register;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::accepted::{IN_SEVERAL_FILES, accept};
use saylau_guess::propose::totals::duplicates::skip_duplicates_advice;
use saylau_guess::state::OpenTable;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_reading::verdict::{Checked, SEVERAL_READINGS, SUMS_OF_PLACES};
use saylau_reading::words::Header;
use saylau_reading::{Question, Reading};
use saylau_tally::message::{Message, say};

use super::alternatives;
use crate::explain::{self, explain_offer, unread_columns};

/// A plausible reading sets aside at most one row in this many, or two rows of a short table.
const ROWS_PER_SET_ASIDE: usize = 10;

/// Returns the table with its accepted reading. Otherwise the error is the question to ask.
pub(crate) fn choose_reading<'t>(
    open: &'t OpenTable,
    checked: Checked<'t>,
    choices: &DraftChoices,
) -> Result<TableReading<'t>, TallyError> {
    let check = checked.check;
    accept(open, checked, choices)?.map_err(|question| unclear(open, question, check, choices).into())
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
        matches!(column.header, Some(Header::Choice | Header::Party))
            && column.distinct == column.filled
            && table.columns.get(column.at + 1).is_none_or(|next| next.kind != Kind::Figure || next.numbering)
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
    answers.extend(alternatives::for_false_total(open, &offered));
    answers.extend(alternatives::beside(open, &offered, choices));
    answers.extend(skip_duplicates_advice(open));
    if check == IN_SEVERAL_FILES {
        answers.extend(alternatives::without_each_file(open));
    }
    if check == IN_SEVERAL_FILES && choices.kind == DraftKind::Custom && choices.decides() {
        answers.push(Answer::new(each_sheet_alone().arguments, say!("each of these is a vote of its own")));
    }
    if check == IN_SEVERAL_FILES && open.files.len() == 2 && choices.may_have_runoff() {
        answers.push(is_the_runoff(&open.files[1].name));
    }
    // List the columns only if a single reading is to be confirmed, or none is offered.
    let (has_readings, is_choice) = (!offered.is_empty(), offered.len() > 1);
    let mut lines = Vec::from_iter((!is_choice).then(Message::default));
    match offered.into_iter().next().map(|(number, reading)| (number, TableReading::new(open, reading, false))) {
        Some((_, taken)) if is_choice => lines.push(explain::advice(&taken, choices)),
        Some((number, taken)) => lines.extend(explain_offer(&taken, number, choices)),
        None if answers.is_empty() && table.columns.iter().all(|column| column.kind != Kind::Figure) => {
            lines.extend(unread_columns(open));
            lines.push(say!("If each row is a ballot, add --column choice=N. Otherwise correct the file: no column holds whole numbers of votes."));
        }
        None => {
            lines.extend(unread_columns(open));
            lines.push(say!("If each row names a choice and holds its votes, add --column choice=N --column votes=N. If each choice has a column, add --column option=N-N."));
            lines.push(say!("If each row is one ballot, add --column choice=N alone."));
            lines.push(say!("If the votes stand inside texts, give them a column of their own in the file."));
        }
    }
    DraftError::Asked(vec![
        ask::Question::new(registered(check), file, sanitized(&question.text), answers)
            .with_readings(has_readings, lines),
    ])
}

/// Whether a reading is worth offering: somebody has votes, and few rows are set aside.
fn is_plausible(open: &OpenTable, reading: &Reading) -> bool {
    let aside = reading.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(_))).count();
    let mut options = reading.options();
    options.any(|(.., votes)| *votes > 0) && aside <= (open.table.rows() / ROWS_PER_SET_ASIDE).max(2)
}

/// Returns the code under which an objection of the reader of tables is reported.
fn registered(objection: &str) -> Check {
    match objection {
        "no-reading" | "no-header" | "lost-letters" | "mostly-empty" | "many-set-aside" => Check::NoReading,
        SEVERAL_READINGS => Check::SeveralReadings,
        "fractions" | "no-whole-numbers" | "percentages" | "too-large" | "same-for-all" | "flags" | "ranks"
        | "ages" => Check::NotVotes,
        "no-rival" | "no-total" | "counts-voters" => Check::CandidateMayBeTotal,
        SUMS_OF_PLACES => Check::CountedTotal,
        IN_SEVERAL_FILES | "repeated" | "held-twice" => Check::CountedTwice,
        _ => Check::UnconfirmedReading,
    }
}
