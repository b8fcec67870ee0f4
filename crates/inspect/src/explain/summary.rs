//! Summarises how files are read in two sentences per table: where the votes are, and what the other columns are used
//! for.

use saylau_tally::message::{Message, say};

use super::Shown;
use crate::Role;
use crate::words::wording::{joined, truncated};

/// The most vote columns, or unused columns, that a summary names. A table with more keeps one line per column.
const MAX_NAMED_COLUMNS: usize = 6;

/// The columns of a table, grouped for the summary: votes, otherwise used, and unused.
#[derive(Clone, PartialEq)]
pub(crate) struct ColumnSummary {
    votes: Vec<Message>,
    others: Vec<Message>,
    unused: Vec<String>,
}

impl ColumnSummary {
    /// Groups columns, each given as its header and its roles with their labels. `None` if a sentence could not name
    /// them all.
    pub(crate) fn new<'h>(
        columns: impl Iterator<Item = (&'h str, Vec<(Role, Message)>)>,
        holds_votes: impl Fn(Role) -> bool,
    ) -> Option<Self> {
        let mut uses = Self { votes: Vec::new(), others: Vec::new(), unused: Vec::new() };
        for (header, roles) in columns {
            if header.is_empty() {
                return None;
            }
            let quoted = say!("“{}”", truncated(header));
            match &roles[..] {
                [] => uses.unused.push(truncated(header)),
                [(role, _)] if holds_votes(*role) => uses.votes.push(quoted),
                // A documented header needs no label: it is the name of the role.
                [(role, _)] if *role != Role::Voter && header.eq_ignore_ascii_case(role.option()) => {
                    uses.others.push(Message::same(header));
                }
                _ => uses.others.push(say!("{quoted} ({})", joined(roles.into_iter().map(|(_, said)| said), ", "))),
            }
        }
        ((1..=MAX_NAMED_COLUMNS).contains(&uses.votes.len()) && uses.unused.len() <= MAX_NAMED_COLUMNS).then_some(uses)
    }

    /// The summary sentences for `files`. Omits the unused columns that are `noted` already.
    fn lines(&self, files: &[Message], noted: &[String]) -> Vec<Message> {
        let unused: Vec<Message> =
            self.unused.iter().filter(|header| !noted.contains(header)).map(|header| say!("“{}”", header)).collect();
        let others = (!self.others.is_empty()).then(|| say!("Also used: {}.", joined(self.others.clone(), ", ")));
        let (names, count) = (join_with_and(&unused), unused.len());
        let unused = (count > 0).then(|| say!("{names} {count|is|are} not used."));
        let rest: Vec<Message> = others.into_iter().chain(unused).collect();
        let read = say!("Read {}: votes in {}.", join_with_and(files), join_with_and(&self.votes));
        [read].into_iter().chain((!rest.is_empty()).then(|| joined(rest, " "))).collect()
    }
}

fn join_with_and(all: &[Message]) -> Message {
    match all {
        [first @ .., last] if !first.is_empty() => say!("{} and {}", joined(first.to_vec(), ", "), last),
        _ => joined(all.to_vec(), ""),
    }
}

impl Shown {
    /// Lets the summary `uses` of `files` replace the first `lines` lines in the short form.
    pub(crate) fn shorten(&mut self, lines: usize, files: String, uses: Option<ColumnSummary>) {
        if let Some(uses) = uses {
            self.details.extend(0..lines);
            self.tables.insert(0, (files, uses));
        }
    }

    /// Adds a line that the short form omits.
    pub(crate) fn add_detail(&mut self, line: Message) {
        self.details.insert(self.lines.len());
        self.lines.push(line);
    }

    /// The short form of the lines. Tables that are read alike share one summary, unless a remark stands between them.
    pub fn in_short(&self) -> Vec<Message> {
        let mut said = Vec::new();
        let mut alike: Option<(Vec<Message>, &ColumnSummary)> = None;
        let ended = |alike: Option<(Vec<Message>, &ColumnSummary)>| {
            alike.map(|(files, uses)| uses.lines(&files, &self.noted_columns)).unwrap_or_default()
        };
        for (at, line) in self.lines.iter().enumerate() {
            match (self.tables.get(&at), &mut alike) {
                (Some((file, uses)), Some((files, same))) if uses == *same => files.push(Message::same(file)),
                (Some((file, uses)), _) => said.extend(ended(alike.replace((vec![Message::same(file)], uses)))),
                (None, _) if self.details.contains(&at) => {}
                (None, _) => said.extend(ended(alike.take()).into_iter().chain([line.clone()])),
            }
        }
        said.extend(ended(alike));
        said
    }
}
