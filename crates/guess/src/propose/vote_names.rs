//! Finds the round, constituency, question or office that a label names.

use std::collections::BTreeMap;

use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::count_distinct;
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{elected_body, number_of, office};
use saylau_statement::Vote;

/// What tells votes apart.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum By {
    Round,
    Constituency,
    Question,
    Office,
}

impl By {
    pub const ALL: [Self; 4] = [Self::Round, Self::Constituency, Self::Question, Self::Office];

    /// The vote that a `label` names.
    fn vote(self, label: &str, choices: &DraftChoices) -> Option<Key> {
        match self {
            Self::Round => round_named(label).map(|is_second| Key::Number(1 + u64::from(is_second))),
            Self::Constituency if choices.vote() == Vote::Constituencies => {
                number_of(label, "constituency").map(Key::Number)
            }
            Self::Question if choices.answers() || choices.kind == DraftKind::Custom => {
                number_of(label, "question").map(Key::Number)
            }
            Self::Office if choices.kind == DraftKind::Custom => office(label).map(Key::Office),
            Self::Office if choices.kind == DraftKind::Maslikhat || choices.vote() == Vote::Lists => {
                elected_body(label).map(|body| Key::Office(body.to_owned()))
            }
            Self::Constituency | Self::Question | Self::Office => None,
        }
    }

    /// The `parts` of each vote; `None` unless there are several votes. Of a part's labels, the first that names a vote
    /// holds. Where a runoff is expected, the first round needs no name.
    pub fn votes<'n>(
        self,
        parts: &[Vec<&'n str>],
        expects_runoff: bool,
        choices: &DraftChoices,
    ) -> Option<Vec<Named<'n>>> {
        let (mut known, mut votes) = (BTreeMap::new(), BTreeMap::<_, Named>::new());
        for (at, labels) in parts.iter().enumerate() {
            let mut vote = |label: &'n str| known.entry(label).or_insert_with(|| self.vote(label, choices)).clone();
            let may_be_first = self == Self::Round && expects_runoff;
            let unnamed = || labels.first().filter(|_| may_be_first).map(|label| (Key::Number(1), *label));
            if let Some((vote, label)) = labels.iter().find_map(|label| Some((vote(label)?, *label))).or_else(unnamed) {
                votes.entry(vote).or_insert(Named { label, parts: Vec::new() }).parts.push(at);
            }
        }
        // A maslikhat without its level may be any that another label names.
        if !votes.contains_key(&Key::Office("parliament".to_owned())) {
            votes.remove(&Key::Office("maslikhat".to_owned()));
        }
        (votes.len() > 1).then(|| votes.into_values().collect())
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Number(u64),
    Office(String),
}

/// A vote with the first label that names it, and the indices of its parts.
pub struct Named<'n> {
    pub label: &'n str,
    pub parts: Vec<usize>,
}

/// Whether a heading names a vote that this election would have to count by itself.
pub fn names_vote(heading: &str, choices: &DraftChoices) -> bool {
    By::ALL.iter().any(|by| by.vote(heading, choices).is_some())
}

/// Whether each of these labels names another vote.
pub fn name_different_votes(labels: &[String], choices: &DraftChoices) -> bool {
    let vote = |label: &String| By::ALL.map(|by| by.vote(label, choices));
    let named = labels.iter().map(vote).filter(|keys| keys.iter().any(Option::is_some));
    count_distinct(named) == labels.len()
}

/// Whether the labels of these `parts` name more than one round, constituency, question or office.
pub fn name_several_votes(parts: &[Vec<&str>], choices: &DraftChoices) -> bool {
    By::ALL.iter().any(|by| by.votes(parts, false, choices).is_some())
}
