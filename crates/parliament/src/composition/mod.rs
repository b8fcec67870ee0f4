//! The composition of a Chamber, and the filling of vacancies.
//!
//! An election fills only some seats: some senators are appointed, half of the others continue in office, and a
//! constituency may await its second round. A composition therefore divides the statutory seats of each part into
//! filled, vacant and open ones.

mod majilis;
pub mod messages;
mod registration;
mod senate;
mod vacancy;

use std::collections::BTreeMap;

use serde::Serialize;

pub use majilis::{Affiliations, majilis};
pub use registration::{appealed, registration_suspended};
pub use senate::{Region, Renewal, first_convocation, halves_apart, renewals, senate, senate_of_elections};
pub use vacancy::{Succession, next_on_list};

use crate::named::named;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Determination, Outcome, Step, Value};
use saylau_tally::text::Id;

named! {
    /// A part of a Chamber, by how its seats are filled.
    pub enum PartKind {
        /// Elected in single-mandate constituencies (Art. 50(3)).
        Constituencies = "constituencies",
        /// Elected on party lists (Art. 50(3)).
        Lists = "lists",
        /// Elected by the Assembly of the People of Kazakhstan, from 2007 to 2022.
        Assembly = "assembly",
        /// Elected by the colleges of the regions (Art. 50(2)).
        Colleges = "colleges",
        /// Appointed by the President (Art. 50(2)).
        Appointed = "appointed",
    }
}

/// One part of a Chamber. Each of its seats is filled, vacant or open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Part {
    /// Which part.
    pub kind: PartKind,
    /// The provision that gives it its seats.
    pub citation: Citation,
    /// The seats the law gives it.
    pub seats: u64,
    /// Seats with a deputy.
    pub filled: u64,
    /// Seats that stay empty until the next election, such as those of a list that is too short.
    pub vacant: u64,
    /// Seats that are undecided or have no data.
    pub open: u64,
}

/// The composition of a Chamber.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Composition {
    /// The seats the law gives the Chamber.
    pub total: u64,
    /// Its parts, in the order of the Constitution.
    pub parts: Vec<Part>,
    /// The seats of each party; those without one are under `None`.
    pub parties: BTreeMap<Option<Id>, u64>,
    /// The steps of the computation.
    pub steps: Vec<Step>,
    /// Open seats and doubts, each with its place.
    pub flags: Vec<Step>,
}

/// An error computing a composition.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum CompositionError {
    /// The edition has no such Chamber.
    NoSenate {
        /// The edition.
        edition: String,
    },
    /// More seats are filled than the law gives.
    TooMany {
        /// The part.
        kind: PartKind,
        /// The seats given.
        given: u64,
        /// The seats of the law.
        seats: u64,
    },
    /// A region has more senators than the law gives it.
    TooManyInRegion {
        /// The region.
        region: Id,
        /// The senators given.
        given: u64,
        /// The senators of the law.
        seats: u64,
    },
    /// A constituency elects more than one deputy.
    SeveralElected {
        /// The constituency.
        constituency: Id,
        /// The elected.
        elected: usize,
    },
    /// A result is for a region that is not among those given.
    UnknownRegion {
        /// The region.
        region: Id,
    },
    /// A result is not from an election of deputies.
    NotAnElection {
        /// The constituency.
        constituency: Id,
    },
    /// A sum is too large.
    Overflow,
}

impl ToMessage for CompositionError {
    fn to_message(&self) -> Message {
        match self {
            Self::NoSenate { edition } => msg!("edition-without-senate", edition),
            Self::TooMany { kind, given, seats } => msg!("seat-count-mismatch", kind, given, seats),
            Self::TooManyInRegion { region, given, seats } => msg!("senator-count-mismatch", region, given, seats),
            Self::SeveralElected { constituency, elected } => msg!("constituency-overfilled", constituency, elected),
            Self::UnknownRegion { region } => msg!("result-region-unknown", region),
            Self::NotAnElection { constituency } => msg!("not-deputy-election", constituency),
            Self::Overflow => msg!("seat-sum-overflow"),
        }
    }
}

impl Composition {
    /// Returns the number of deputies in office, which is the base of the Chamber's majorities.
    pub fn filled(&self) -> u64 {
        self.parts.iter().map(|part| part.filled).sum()
    }

    fn new(parts: Vec<Part>, parties: BTreeMap<Option<Id>, u64>, flags: Vec<Step>) -> Result<Self, CompositionError> {
        let total = sum(parts.iter().map(|part| part.seats))?;
        let steps = parts.iter().map(step).collect();
        Ok(Self { total, parts, parties, steps, flags })
    }
}

impl Part {
    fn new(kind: PartKind, citation: Citation, seats: u64, filled: u64, vacant: u64) -> Result<Self, CompositionError> {
        let given = filled.checked_add(vacant).ok_or(CompositionError::Overflow)?;
        let open = seats.checked_sub(given).ok_or(CompositionError::TooMany { kind, given, seats })?;
        Ok(Self { kind, citation, seats, filled, vacant, open })
    }
}

fn step(part: &Part) -> Step {
    part.citation
        .step("part-of-chamber")
        .with("part", Value::Word(format!("part-{}", part.kind)))
        .with("seats", part.seats)
        .with("filled", part.filled)
        .with("vacant", part.vacant)
        .with("open", part.open)
}

/// Returns the last determination of each constituency, so that a second round supersedes the first.
fn last_of_each<'a>(rounds: &[&'a [Determination]]) -> BTreeMap<&'a Id, &'a Determination> {
    rounds
        .iter()
        .flat_map(|round| round.iter())
        .map(|determination| (&determination.constituency, determination))
        .collect()
}

/// Returns the winner of a single-seat constituency, or `None` while the seat is open.
fn elected(determination: &Determination) -> Result<Option<&Id>, CompositionError> {
    let constituency = || determination.constituency.clone();
    match &determination.outcome {
        Outcome::Elected { elected } => match elected.as_slice() {
            [] => Ok(None),
            [one] => Ok(Some(one)),
            several => Err(CompositionError::SeveralElected { constituency: constituency(), elected: several.len() }),
        },
        Outcome::Runoff { .. }
        | Outcome::RepeatElection
        | Outcome::Leads { .. }
        | Outcome::Figures
        | Outcome::NotElected
        | Outcome::NotValid
        | Outcome::Unresolved { .. } => Ok(None),
        Outcome::Seats { .. } | Outcome::NotDistributed | Outcome::Adopted | Outcome::NotAdopted => {
            Err(CompositionError::NotAnElection { constituency: constituency() })
        }
    }
}

/// Returns the flag for an open seat, with the outcome that left it open.
fn open_seat(citation: &Citation, determination: &Determination) -> Step {
    let outcome = match determination.outcome {
        Outcome::Runoff { .. } => "outcome-runoff",
        Outcome::RepeatElection => "outcome-repeat-election",
        Outcome::NotValid => "outcome-not-valid",
        Outcome::Unresolved { .. } => "outcome-unresolved",
        _ => "outcome-not-elected",
    };
    citation
        .step("seat-open")
        .with("constituency", Value::Text(determination.constituency.to_string()))
        .with("outcome", Value::Word(outcome.to_owned()))
}

fn sum(numbers: impl IntoIterator<Item = u64>) -> Result<u64, CompositionError> {
    numbers.into_iter().try_fold(0_u64, u64::checked_add).ok_or(CompositionError::Overflow)
}
