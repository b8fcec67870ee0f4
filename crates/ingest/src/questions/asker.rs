//! Collects questions, except those that the user has answered.

use std::fmt::Display;

use saylau_i18n::Words;
use saylau_i18n::message::{Message, msg};
use saylau_tally::count::Account;

use super::Check;
use super::question::{Answer, Argument, ImportError, Question, joined};
use crate::dictionary::names::key;
use crate::dictionary::role::Role;
use crate::table::Table;

/// The most questions of one check that are asked at once.
const MAX_QUESTIONS: usize = 8;
/// The most values that a message lists.
const MAX_LISTED: usize = 6;

/// The questions so far, and what the user has confirmed.
#[derive(Default)]
pub(crate) struct Asker {
    /// The entries of `confirmed` in `election.toml`.
    confirmed: Vec<String>,
    questions: Vec<Question>,
    /// Whether the user has left the header to be found.
    pub finds_header: bool,
    /// Whether leaving a table out is an answer.
    pub has_several_tables: bool,
    /// The place of a question that has none.
    pub default_place: String,
    /// The names in the election that the files are added to.
    pub known: Vec<String>,
}

/// Quotes the first few distinct values.
pub(crate) fn listed<'v>(values: impl IntoIterator<Item = &'v str>) -> Message {
    let mut distinct: Vec<&str> = Vec::new();
    for value in values {
        distinct.extend((distinct.len() <= MAX_LISTED && !distinct.contains(&value)).then_some(value));
    }
    let is_ambiguous = |start: &str| distinct.iter().filter(|other| other.starts_with(start)).count() > 1;
    let quote = |(index, value): (usize, &str)| match value.char_indices().nth(40) {
        _ if index == MAX_LISTED => Message::same("…"),
        Some((end, _)) if !is_ambiguous(&value[..end]) => msg!("quoted", text = format!("{}…", &value[..end])),
        _ => msg!("quoted", text = value),
    };
    joined(distinct.iter().copied().enumerate().map(quote), ", ")
}

/// Returns the answer that is given by one option.
pub(crate) fn with_option(name: &'static str, value: impl Display, meaning: Message) -> Answer {
    Answer::new([Argument::new(name, value)], meaning)
}

/// Returns the answer that skips the rows with `value` in `column`.
pub(super) fn skip_rows(table: &Table, column: usize, value: &str) -> Answer {
    Answer::new([table.skip_option(column, value)], msg!("choice-skip-rows"))
}

/// Returns the entry of `confirmed` that says that a column is not needed.
pub(crate) fn column_subject(table: &Table, column: usize) -> String {
    match &table.headers[column] {
        header if header.is_empty() => format!("column={}", column + 1),
        header => format!("column={header}"),
    }
}

/// Returns the entry of `confirmed` that says that a column holds a question that is not counted.
pub(crate) fn question_subject(table: &Table, column: usize) -> String {
    format!("question={}", table.headers[column])
}

/// The answer that dismisses a doubt: `--confirm CODE=SUBJECT`, and what it means.
pub(crate) struct Confirm<'a> {
    pub subject: &'a str,
    pub meaning: Message,
}

impl Confirm<'_> {
    /// Returns the entry of `confirmed` for a doubt of `check`, and the answer that writes it.
    pub(crate) fn entry_and_answer(self, check: Check) -> (String, Answer) {
        let Self { subject, meaning } = self;
        let entry = if subject.is_empty() { check.code().to_owned() } else { format!("{}={subject}", check.code()) };
        let answer = with_option("confirm", &entry, meaning);
        (entry, answer)
    }
}

impl Asker {
    pub(crate) fn new(confirmed: Vec<String>) -> Self {
        Self { confirmed, ..Self::default() }
    }

    pub(crate) fn confirm(&mut self, entry: String) {
        if !self.confirmed.contains(&entry) {
            self.confirmed.push(entry);
        }
    }

    pub(crate) fn confirmed(&self) -> &[String] {
        &self.confirmed
    }

    /// Returns `true` if an entry is confirmed, ignoring case and punctuation after its `=`.
    pub(crate) fn is_confirmed(&self, entry: &str) -> bool {
        let (kind, subject) = entry.split_once('=').unwrap_or((entry, ""));
        let matches = |known: &String| {
            known == kind || known.split_once('=').is_some_and(|(own, other)| own == kind && key(other) == key(subject))
        };
        self.confirmed.iter().any(matches)
    }

    pub(crate) fn is_confirmed_name(&self, name: &str) -> bool {
        !self.confirmed.is_empty() && self.is_confirmed(&format!("name={name}"))
    }

    /// Returns `true` if a column has the answers to a question that is not counted. They say nothing about their rows.
    pub(crate) fn is_other_question(&self, table: &Table, column: usize) -> bool {
        !self.confirmed.is_empty()
            && table.roles[column].is_none()
            && self.is_confirmed(&question_subject(table, column))
    }

    /// Asks a question, unless the same was asked about another place or the check has asked enough.
    pub(crate) fn push(&mut self, mut question: Question) {
        if question.place.is_empty() {
            question.place.clone_from(&self.default_place);
        }
        let is_dismissed = question
            .confirmation
            .as_ref()
            .is_some_and(|entry| self.is_confirmed(entry) || self.is_confirmed(question.check.code()));
        let mut same_check = self.questions.iter().filter(|other| other.check == question.check);
        if !is_dismissed
            && same_check.clone().count() < MAX_QUESTIONS
            && same_check.all(|other| other.text != question.text)
        {
            self.questions.push(question);
        }
    }

    /// Asks a question that only another reading or another file settles.
    pub(crate) fn ask(
        &mut self,
        check: Check,
        place: String,
        text: Message,
        answers: impl IntoIterator<Item = Answer>,
    ) {
        self.push(Question::new(check, place, text, answers));
    }

    /// Asks a question that the `entry` of `confirmed` dismisses. One of the `answers` writes that entry.
    pub(crate) fn ask_unless(
        &mut self,
        entry: String,
        check: Check,
        place: String,
        text: Message,
        answers: impl IntoIterator<Item = Answer>,
    ) {
        self.push(Question { confirmation: Some(entry), ..Question::new(check, place, text, answers) });
    }

    /// Asks a question whose last answer is `--confirm CODE=SUBJECT`, with this `meaning`.
    pub(crate) fn doubt(
        &mut self,
        check: Check,
        place: String,
        text: Message,
        answers: impl IntoIterator<Item = Answer>,
        confirm: Confirm,
    ) {
        let (entry, confirmation) = confirm.entry_and_answer(check);
        self.ask_unless(entry, check, place, text, answers.into_iter().chain([confirmation]));
    }

    /// Returns the answer that leaves `table` out, if there are other tables.
    pub(crate) fn skip_table(&self, table: &Table) -> Option<Answer> {
        self.has_several_tables.then(|| Answer::new([table.skip_table()], msg!("choice-table-without-votes")))
    }

    pub(crate) fn len(&self) -> usize {
        self.questions.len()
    }

    pub(crate) fn has_asked(&self, checks: &[Check]) -> bool {
        self.questions.iter().any(|question| checks.contains(&question.check))
    }

    /// Returns `true` if it is a question how to read this table.
    pub(crate) fn has_asked_about(&self, table: &Table) -> bool {
        self.questions.iter().any(|question| {
            question.check == Check::Reading && [&table.head.name, &table.header_place()].contains(&&question.place)
        })
    }

    pub(crate) fn into_questions(self) -> Vec<Question> {
        self.questions
    }

    /// Fails if there are questions.
    pub(crate) fn finish(&mut self) -> Result<(), ImportError> {
        if self.questions.is_empty() {
            Ok(())
        } else {
            Err(ImportError::Questions(std::mem::take(&mut self.questions)))
        }
    }
}

/// Returns an account as the documents name it, in quotes.
pub(crate) fn account_name(account: Account) -> Message {
    msg!("quoted", text = Message::in_each_language(|language| Words::new(language).account(account)))
}

/// Returns what a column of figures with this role holds.
pub(crate) fn role_name(role: Role) -> Message {
    match role {
        Role::Account(account) => account_name(account),
        Role::Weight => msg!("noun-the-weight"),
        _ => msg!("noun-the-votes"),
    }
}
