//! Proposes what a statement leaves open: `sample` and `ballots` for ballots, `totals` for tables of totals.

pub mod ballots;
pub mod joined;
pub mod runoff;
pub mod sample;
pub mod totals;
pub mod typed_lists;
pub mod vote_names;

use std::collections::BTreeSet;

use saylau_draft::ask::{Answer, Check, DraftError, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind, Hints};
use saylau_statement::{DraftRule, Paper};
use saylau_tally::law::Edition;
use saylau_tally::message::Message;

use crate::open::strays::Stated;

/// Why planning a ballot count stopped.
pub enum Stop {
    /// The rows are not ballots, or are ballots that another reader handles better.
    NoBallots,
    Error(TallyError),
}

impl<E: Into<TallyError>> From<E> for Stop {
    fn from(error: E) -> Self {
        Self::Error(error.into())
    }
}

/// The user's options and the current file name: what is needed to interpret ballots and to ask about them.
#[derive(Clone)]
pub struct BallotContext<'a> {
    pub choices: &'a DraftChoices,
    pub law: Option<&'static Edition>,
    pub hints: &'a Hints,
    /// Whether the user's options imply ballots. If so, an ambiguity raises a question instead of passing the files on
    /// to the readers of forms and tables.
    pub insists: bool,
    /// Whether the table reader has already found that the rows are ballots with marks.
    pub are_marks: bool,
    /// Whether the files are small, and would else be left to the reader of tables.
    pub may_be_typed: bool,
    /// The cells of the list of candidates, folded.
    pub listed: &'a BTreeSet<String>,
    pub paper: &'a Paper,
    pub file: String,
}

impl BallotContext<'_> {
    pub fn stated(&self) -> Stated<'_> {
        Stated { hints: self.hints, listed: self.listed }
    }

    /// Builds the error that asks the user `question` about the current file, with the `ways` to answer it.
    pub fn ask(&self, check: Check, question: Message, ways: impl IntoIterator<Item = Answer>) -> Stop {
        DraftError::ask(check, self.file.clone(), question, ways).into()
    }

    /// Asks `question` if the user's options imply ballots; otherwise returns [`Stop::NoBallots`], so that another
    /// reader can try.
    pub fn unclear(&self, check: Check, question: Message, ways: impl IntoIterator<Item = Answer>) -> Stop {
        if self.insists { self.ask(check, question, ways) } else { Stop::NoBallots }
    }

    /// Builds the error that rejects the user's options or files, with the reason `why` and no answers to choose from.
    pub fn refuse(&self, why: Message) -> Stop {
        self.ask(Check::UnusableInput, why, [])
    }

    /// Whether a voter may have a ballot for a list and one for a candidate.
    pub fn has_two_votes(&self) -> bool {
        self.choices.has_both_votes(self.law) || self.choices.has_local_lists(self.law)
    }

    /// Whether the election is for party lists only.
    pub fn elects_lists(&self) -> bool {
        match self.choices.kind {
            DraftKind::MajilisList | DraftKind::KurultaiList => true,
            DraftKind::Majilis => !self.choices.has_both_votes(self.law),
            DraftKind::Custom => self.choices.rule == Some(DraftRule::PartyList),
            _ => false,
        }
    }

    /// Whether the law has the vote counted in constituencies.
    fn has_constituencies(&self) -> bool {
        self.choices.in_constituencies() || self.choices.has_both_votes(self.law)
    }
}
