//! The loose ends of a reading: whatever a person gave that the election does not use. None is dropped without a word.
//!
//! Each has one of three weights. A *question* stops the command, for there is evidence that it matters. A *warning* stands beside the outcome, which depends
//! on it. Anything else is a *line* of the reading. Under `--strict` all three stop the command, and so does a role that was only guessed.

mod column;
mod documented;
mod standing;

use saylau_tally::message::{Message, ToMessage, say};

pub(crate) use self::column::{LooseColumn, days_in};
pub(crate) use self::documented::documented;
pub(crate) use self::standing::standing;
use crate::draft::Assumed;
use crate::draft::options::visible;
use crate::shown::joined;
use crate::{DraftError, Role, told};

/// So many questions are asked at once.
const ASKED: usize = 3;

/// The loose ends of all files and options.
#[derive(Clone, Default)]
pub(crate) struct Ledger {
    questions: Vec<DraftError>,
    warnings: Vec<Message>,
    lines: Vec<Message>,
    /// What `--strict` does not take, each with the option that settles it.
    guesses: Vec<Message>,
}

impl Ledger {
    /// Enters a question with the ways to answer it.
    pub(crate) fn ask(&mut self, file: &str, question: Message, ways: impl IntoIterator<Item = Message>) {
        let readings = crate::ballots::lines(ways);
        self.questions.push(DraftError::Unclear { file: file.to_owned(), question, readings });
    }

    /// Enters a warning. It reaches the result, so it names no voter and no folder of this machine.
    pub(crate) fn warn(&mut self, warning: Message) {
        self.warnings.extend(Some(warning).filter(|warning| !self.warnings.contains(warning)));
    }

    /// Enters a line of the reading.
    pub(crate) fn note(&mut self, line: Message) {
        self.lines.extend(Some(line).filter(|line| !self.lines.contains(line)));
    }

    /// Enters something that was guessed, with the option that says it.
    pub(crate) fn guess(&mut self, guess: Message) {
        self.guesses.extend(Some(guess).filter(|guess| !self.guesses.contains(guess)));
    }

    /// Enters the role that a column, 0 for the first, got without a `--column`. It is a guess unless its header is the documented one.
    pub(crate) fn role(&mut self, at: usize, header: &str, role: Role) {
        if documented(header) != Some(role) {
            let (position, role) = (at + 1, told::name(role));
            self.guess(say!(
                "--column {role}={position}    “{}” is no documented header of this role",
                visible(header)
            ));
        }
    }

    /// The first questions; under `--strict`, all loose ends and guesses of the `file` too.
    pub(crate) fn settled(&self, file: &str, is_strict: bool) -> Result<(), DraftError> {
        let open = || self.guesses.iter().chain(&self.warnings).chain(&self.lines).cloned();
        match self.questions.first() {
            Some(DraftError::Unclear { file, question, readings }) => {
                let more = self.questions.iter().skip(1).take(ASKED - 1).map(ToMessage::to_message);
                let readings = joined([readings.clone()].into_iter().chain(more), "\n");
                Err(DraftError::Unclear { file: file.clone(), question: question.clone(), readings })
            }
            Some(question) => Err(question.clone()),
            None if is_strict && open().next().is_some() => Err(DraftError::Unclear {
                file: file.to_owned(),
                question: say!("--strict allows no guess and no loose end. Settle each of these:"),
                readings: crate::ballots::lines(open()),
            }),
            None => Ok(()),
        }
    }

    /// The warnings, for the end of `election.toml`.
    pub(crate) fn toml(&self) -> String {
        let entry = |warning: &Message| {
            let text = Assumed::from(warning.clone()).text();
            format!("\n[[warning]]  # The result repeats it. Take it out once you have checked it.\ntext = {text}\n")
        };
        self.warnings.iter().map(entry).collect()
    }

    /// The lines for the reading. Warnings are told with the findings of the count.
    pub(crate) fn lines(&self) -> impl Iterator<Item = Message> {
        self.lines.iter().cloned()
    }
}

/// Values with how many rows have each, the most frequent first; of many only the first.
pub(crate) fn counted(values: &[(&str, u64)]) -> Message {
    const SHOWN: usize = 5;
    let mut values = values.to_vec();
    values.sort_by_key(|(value, rows)| (std::cmp::Reverse(*rows), *value));
    let shown = values.iter().take(SHOWN).map(|(value, rows)| match crate::shown::cut(value) {
        value if value.is_empty() => say!("empty ({rows})"),
        value => say!("{} ({rows})", say!("“{}”", value)),
    });
    joined(shown.chain((values.len() > SHOWN).then(|| Message::same("…"))), ", ")
}
