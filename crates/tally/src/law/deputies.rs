//! The rules for assigning a party list's seats to its candidates.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{ContestResult, Edition};
use crate::election::Election;
use crate::finding::{Code, Finding, Severity};
use crate::outcome::{ListSeats, Outcome, Value};
use crate::text::Id;

/// The way a list's seats are assigned to its candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seating {
    /// The order of the list.
    ListOrder,
    /// The party's decision after the vote.
    PartyChoice,
    /// The law has no rule, or a release up to 0.7 did not have its text.
    NotEstablished,
}

/// The candidates of a party list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartyList {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    #[serde(default = "Id::nation")]
    pub constituency: Id,
    /// The list on that ballot paper.
    pub option: Id,
    /// All its candidates, in its order.
    pub names: Vec<String>,
    /// The positions of those whom the party chose, 1 for the first.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub chosen: BTreeSet<usize>,
}

/// The deputies who take the seats of one list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListDeputies {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The list on that ballot paper.
    pub option: Id,
    /// What decided who sits, or why nobody is named.
    pub basis: Basis,
    /// The deputies, in the order of the list.
    pub named: Vec<Deputy>,
    /// The seats that the list won.
    pub seats: u64,
    /// The seats whose deputies are not yet named.
    pub open: u64,
    /// The seats that stay vacant because the list is too short.
    pub vacant: u64,
}

/// A candidate who takes a seat of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Deputy {
    /// The 1-based position on the list.
    pub position: usize,
    /// The name.
    pub name: String,
}

/// What decided who takes the seats of a list, or why nobody is named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Basis {
    /// The order of the list.
    ListOrder,
    /// The party's decision.
    PartyChoice,
    /// The party has yet to choose.
    NotChosen,
    /// The party chose more candidates than it has seats.
    TooMany,
    /// The candidates of this list were not given.
    NotGiven,
    /// The text of the law is not available.
    NotEstablished,
}

impl ListDeputies {
    /// Returns the deputies of each list that won seats. Returns none if there are no `lists`.
    pub fn all(election: &Election, edition: &Edition, results: &[ContestResult], lists: &[PartyList]) -> Vec<Self> {
        let mut all = Vec::new();
        if !lists.is_empty() {
            for (contest, result) in election.contests.iter().zip(results) {
                let seating = edition.seating(&contest.kind);
                for determination in &result.determinations {
                    let Outcome::Seats { seats, .. } = &determination.outcome else { continue };
                    let won = seats.iter().filter(|won| won.seats > 0);
                    all.extend(won.map(|won| Self::new(&contest.id, &determination.constituency, won, seating, lists)));
                }
            }
        }
        all
    }

    fn new(contest: &Id, constituency: &Id, won: &ListSeats, seating: Seating, lists: &[PartyList]) -> Self {
        let key = (contest, constituency, &won.option);
        let list = lists.iter().find(|list| (&list.contest, &list.constituency, &list.option) == key);
        let basis = match (seating, list) {
            (Seating::NotEstablished, _) => Basis::NotEstablished,
            (_, None) => Basis::NotGiven,
            (Seating::ListOrder, _) => Basis::ListOrder,
            // Only the party can decide which candidates to drop.
            (_, Some(list)) if list.chosen.len() as u64 > won.taken() => Basis::TooMany,
            (_, Some(list)) if list.chosen.is_empty() => Basis::NotChosen,
            _ => Basis::PartyChoice,
        };
        let sits = |position: usize| match basis {
            Basis::ListOrder => position as u64 <= won.taken(),
            Basis::PartyChoice => list.is_some_and(|list| list.chosen.contains(&position)),
            _ => false,
        };
        let candidates = (1..).zip(list.into_iter().flat_map(|list| &list.names));
        let named = candidates.filter(|(position, _)| sits(*position));
        let named: Vec<Deputy> = named.map(|(position, name)| Deputy { position, name: name.clone() }).collect();
        Self {
            contest: contest.clone(),
            constituency: constituency.clone(),
            option: won.option.clone(),
            basis,
            seats: won.seats,
            open: won.taken() - named.len() as u64,
            vacant: won.vacant,
            named,
        }
    }

    /// Describes the seats and their basis. This is a warning if the commission must act before anybody is named.
    pub fn finding(&self) -> Finding {
        let (basis, severity) = match self.basis {
            Basis::ListOrder => ("list-order", Severity::Note),
            Basis::PartyChoice => ("party-choice", Severity::Note),
            Basis::NotChosen => ("not-chosen", Severity::Note),
            Basis::TooMany => ("too-many", Severity::Warning),
            Basis::NotGiven => ("not-given", Severity::Warning),
            Basis::NotEstablished => ("not-established", Severity::Note),
        };
        Finding::new(Code::ListDeputies, severity)
            .about(&self.contest)
            .with("paper", Value::Text(self.constituency.to_string()))
            .with("list", self.option.clone())
            .with("basis", Value::Text(basis.to_owned()))
            .with("seats", self.seats)
            .with("open", self.open)
            .with("vacant", self.vacant)
    }
}
