//! Reads a table of totals by its statement. The guesser is heard only about what the statement leaves open, and a
//! question of its reaches the user only if the answers differ there.

pub mod accepted;
pub mod accounts;
mod boxes;
pub mod columns;
pub mod continued;
pub mod duplicates;
mod elsewhere;
mod figures;
pub mod long;
pub mod objections;
pub mod reading;
pub mod relation;
pub mod remarks;
mod rows;
pub mod sheets;
pub mod stations;
pub mod strays;
pub mod weights;
pub mod workbooks;

use saylau_draft::request::DraftChoices;
use saylau_reading::forms::Roles;
use saylau_reading::verdict::{Checked, SEVERAL_READINGS, SUMS_OF_PLACES, checked, checked_after};
use saylau_reading::{Reading, Table, Verdict};
use saylau_statement::Statement;

use self::rows::Rows;
use crate::state::OpenTable;

pub use self::reading::TableReading;

/// A table with what is stated of it.
struct Stated<'t> {
    open: &'t OpenTable,
    table: &'t Table,
    statement: &'t Statement,
    /// Whether a law or a rule says that the figures are votes.
    is_election: bool,
}

/// What a table is counted by, once nothing is open.
#[derive(PartialEq)]
struct Completed {
    roles: Roles,
    rows: Rows,
}

/// The reading of a table, or the question about it.
pub fn read<'t>(open: &'t OpenTable, choices: &DraftChoices) -> Checked<'t> {
    let table = &open.table;
    let Some(stated) = Stated::new(open, choices) else { return checked(table) };
    let accepted =
        |completed, guess| Checked { verdict: Verdict::Read(stated.reading(completed, guess).into()), check: "" };
    if choices.reading.is_none()
        && (stated.is_complete() || (!stated.has_open_columns() && stated.has_stated_papers()))
        && let Some(completed) = stated.complete(None).filter(|completed| stated.is_closed(completed))
    {
        return accepted(completed, None);
    }
    let mut guessed = checked(table);
    let is_open = stated.has_open_question(&guessed);
    if let Verdict::Ask(question) = &mut guessed.verdict
        && (is_open || choices.reading.is_some())
    {
        // `--reading` may also overrule the headers: it is the user's word.
        if stated.answers_differ(&question.readings) || question.readings.len() == 1 {
            for at in 0..question.readings.len() {
                let (earlier, reading) = (&question.readings[..at], &question.readings[at]);
                let completed =
                    stated.complete(Some(reading)).map(|completed| stated.reading(completed, Some(reading)));
                // An answer keeps its meaning where the headers would turn it into another one.
                if let Some(own) = completed.filter(|own| earlier.iter().all(|other| votes(other) != votes(own))) {
                    question.readings[at] = own;
                }
            }
        }
        return guessed;
    }
    match stated.complete(guessed.verdict.first()) {
        Some(completed) => accepted(completed, guessed.verdict.first()),
        None => guessed,
    }
}

/// The votes of each contest.
fn votes(reading: &Reading) -> Vec<Vec<u64>> {
    reading.contests.iter().map(|contest| contest.options.iter().map(|(.., votes)| *votes).collect()).collect()
}

/// Whether there is one reading, and it takes every open column for the candidate whose name it has.
pub(crate) fn has_only_names(open: &OpenTable, readings: &[Reading], choices: &DraftChoices) -> bool {
    let (Some(stated), [only]) = (Stated::new(open, choices), readings) else { return false };
    stated.has_only_names() && stated.named_columns().iter().all(|at| only.roles.choices.contains(at))
}

/// Whether a table of an election has figures under several names, so that it may not be left out unasked.
pub fn has_votes(open: &OpenTable, choices: &DraftChoices) -> bool {
    Stated::new(open, choices).is_some_and(|stated| {
        let named = open.table.at(&stated.named_columns());
        stated.is_election && named.iter().filter(|column| column.whole() > 0).count() > 1
    })
}

impl<'t> Stated<'t> {
    fn new(open: &'t OpenTable, choices: &DraftChoices) -> Option<Self> {
        Some(Self { open, table: &open.table, statement: open.statement.as_ref()?, is_election: choices.decides() })
    }

    /// Fills what is open from a `guess`, or else by default. `None` if the table has a layout that no statement
    /// describes, such as contests side by side.
    fn complete(&self, guess: Option<&Reading>) -> Option<Completed> {
        let guess = guess.filter(|guess| self.has_shape_of(guess));
        let roles = self.roles(guess)?;
        Some(Completed { rows: self.rows(&roles, guess)?, roles })
    }

    /// Whether the table was recognised by its words, as a protocol or a list of motions.
    fn is_complete(&self) -> bool {
        self.statement.is_protocol() || self.open.has_motions
    }

    /// Whether the guesser has nothing to add to the rows.
    fn is_closed(&self, Completed { roles, rows }: &Completed) -> bool {
        self.is_complete() || (!rows.has_open_places && !rows.has_open_names && self.has_one_paper(roles, rows))
    }

    fn answers_differ(&self, readings: &[Reading]) -> bool {
        let all: Vec<_> = readings.iter().map(|reading| self.complete(Some(reading))).collect();
        all.iter().any(|one| one.is_none() || *one != all[0])
    }

    /// Whether the guesser's question, or one that it would ask next, is about something open.
    fn has_open_question(&self, first: &Checked) -> bool {
        let mut later = (1..).map(|settled| checked_after(self.table, settled));
        self.is_open(first).or_else(|| later.find_map(|next| self.is_open(&next))) == Some(true)
    }

    /// Whether a question is about something open; `None` if it is not and another may follow.
    fn is_open(&self, Checked { verdict, check }: &Checked) -> Option<bool> {
        let Verdict::Ask(question) = verdict else { return Some(false) };
        let is_open = match (*check, &question.readings[..]) {
            (_, []) => return Some(self.complete(None).is_none()),
            (SEVERAL_READINGS, readings) => return Some(self.answers_differ(readings)),
            ("lost-letters" | "too-large" | "places-in-several-files", _) => true,
            (SUMS_OF_PLACES, [only]) => self.complete(Some(only)).is_none_or(|one| one.rows.has_open_places),
            (_, [only]) => self.complete(Some(only)).is_none() || self.has_open_columns(),
            (_, readings) => self.answers_differ(readings),
        };
        is_open.then_some(true)
    }
}
