//! The short form of a reading: the columns that were guessed, and those that are not used.

use saylau_statement::Role;
use saylau_tally::message::{Message, say};

use super::Shown;
use crate::words::{joined, truncated};

/// The most vote columns, or unused columns, that a summary names. A table with more keeps one line per column.
const MAX_NAMED_COLUMNS: usize = 6;

/// The columns of a table that the short form may name.
#[derive(Clone, PartialEq)]
pub struct ColumnSummary {
    /// The headers of the used columns, each with the labels of its roles.
    used: Vec<(String, Message)>,
    unused: Vec<String>,
}

impl ColumnSummary {
    /// Groups columns, each given as its header and its roles with their labels. Returns `None` if a sentence could not
    /// name them all. A column whose role `is_assumed` is left to the result's assumptions.
    pub fn new<'h>(
        columns: impl Iterator<Item = (&'h str, Vec<(Role, Message)>)>,
        holds_votes: impl Fn(Role) -> bool,
        is_assumed: impl Fn(Role) -> bool,
    ) -> Option<Self> {
        let (mut summary, mut votes) = (Self { used: Vec::new(), unused: Vec::new() }, 0);
        for (header, roles) in columns {
            if header.is_empty() {
                return None;
            }
            votes += usize::from(matches!(roles[..], [(role, _)] if holds_votes(role)));
            match roles[..] {
                [] => summary.unused.push(truncated(header)),
                [(role, _)] if is_assumed(role) => {}
                _ => summary.used.push((header.to_owned(), joined(roles.into_iter().map(|(_, label)| label), ", "))),
            }
        }
        ((1..=MAX_NAMED_COLUMNS).contains(&votes) && summary.unused.len() <= MAX_NAMED_COLUMNS).then_some(summary)
    }

    /// Names the guessed columns, and the unused ones that have no line of their own in `shown`.
    fn lines(&self, shown: &Shown) -> Vec<Message> {
        let is_guessed = |header: &String| shown.columns.iter().any(|one| one.is_guessed && one.header == *header);
        let guessed: Vec<Message> = (self.used.iter().filter(|(header, _)| is_guessed(header)))
            .map(|(header, label)| say!("{quoted} ({})", label, quoted = say!("“{}”", truncated(header))))
            .collect();
        let count = guessed.len().min(2);
        let guessed = (count > 0).then(|| say!("Guessed {count|column|columns}: {}.", joined(guessed, ", ")));
        let unused = self.unused.iter().filter(|header| !shown.noted_columns.contains(header));
        let unused: Vec<Message> = unused.map(|header| say!("“{}”", header)).collect();
        let (names, count) = (join_with_and(&unused), unused.len());
        let unused = (count > 0).then(|| say!("The {count|column|columns} {names} {count|is|are} not used."));
        guessed.into_iter().chain(unused).collect()
    }
}

fn join_with_and(all: &[Message]) -> Message {
    match all {
        [first @ .., last] if !first.is_empty() => say!("{} and {}", joined(first.to_vec(), ", "), last),
        _ => joined(all.to_vec(), ""),
    }
}

impl Shown {
    /// Lets `summary` replace the first `lines` lines in the short form.
    pub fn shorten(&mut self, lines: usize, summary: Option<ColumnSummary>) {
        if let Some(summary) = summary {
            self.details.extend(0..lines);
            self.tables.insert(0, summary);
        }
    }

    /// Adds a line that the short form omits.
    pub fn add_detail(&mut self, line: Message) {
        self.details.insert(self.lines.len());
        self.lines.push(line);
    }

    /// Adds a line that helps to judge a guess. The short form omits it if no column was guessed.
    pub fn add_evidence(&mut self, line: Message) {
        self.evidence.insert(self.lines.len());
        self.lines.push(line);
    }

    /// Returns the short form of the lines. It omits columns whose roles are stated, and says nothing twice.
    pub fn in_short(&self) -> Vec<Message> {
        let has_guessed = self.columns.iter().any(|column| column.is_guessed);
        let mut said: Vec<Message> = Vec::new();
        for (at, line) in self.lines.iter().enumerate() {
            if let Some(summary) = self.tables.get(&at) {
                let new: Vec<Message> = summary.lines(self).into_iter().filter(|line| !said.contains(line)).collect();
                said.extend(new);
            } else if !self.details.contains(&at) && (has_guessed || !self.evidence.contains(&at)) {
                said.push(line.clone());
            }
        }
        said.extend((has_guessed && self.tables.is_empty()).then(|| say!("The columns were guessed.")));
        said
    }
}
