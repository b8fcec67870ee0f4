//! The registry of procedures by name, with their states, events and diagrams.

pub mod amendment;
pub mod bill;
pub mod confidence;
pub mod council;
mod edge;
pub mod impeachment;
pub mod minister;
mod passage;
pub mod procedure;
pub mod urgency;

use std::fmt::Write as _;

use jiff::civil::Date;

use super::term::{When, WorkingDay};
use crate::procedures::amendment::Amendment;
use crate::procedures::bill::Bill;
use crate::procedures::confidence::Confidence;
use crate::procedures::council::Appeal;
use crate::procedures::impeachment::{Impeachment, Release};
use crate::procedures::minister::MinisterDischarge;
use crate::procedures::procedure::{Account, CaseRunner, Deadline, Edge, Evidence, Named, Procedure, Vote};
use crate::procedures::urgency::Urgency;
use crate::votes::motion::Voters;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::share::Threshold;

/// Every procedure, in the order of the documentation.
pub const PROCEDURES: &[AnyProcedure] = &[
    AnyProcedure::new::<Bill>(),
    AnyProcedure::new::<Urgency>(),
    AnyProcedure::new::<Amendment>(),
    AnyProcedure::new::<Confidence>(),
    AnyProcedure::new::<Impeachment>(),
    AnyProcedure::new::<Release>(),
    AnyProcedure::new::<MinisterDischarge>(),
    AnyProcedure::new::<Appeal>(),
];

/// A type-erased procedure.
#[derive(Clone, Copy, Debug)]
pub struct AnyProcedure {
    /// Its name.
    pub name: &'static str,
    /// The names of its states.
    pub states: fn() -> Vec<&'static str>,
    /// The names of its events.
    pub events: fn() -> Vec<&'static str>,
    /// Returns the earlier states from which an initial state's terms are counted.
    pub counted_from: fn(&str) -> Vec<&'static str>,
    /// Returns its Mermaid diagram.
    pub diagram: fn() -> String,
    run: fn(&Case, WorkingDay) -> Result<Account, CaseError>,
}

/// A case to run through a procedure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    /// The initial state and when it was entered. Defaults to the procedure's start.
    pub standing: Option<(String, When)>,
    /// Earlier states and when they were entered, from which terms may be counted.
    pub before: Vec<(String, When)>,
    /// The events, in order.
    pub events: Vec<Occurrence>,
    /// The day up to which terms may expire. Defaults to the day of the last event.
    pub until: Option<Date>,
}

/// An event as stated in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occurrence {
    /// The name of the event.
    pub event: String,
    /// When it happened.
    pub at: When,
    /// Its votes and facts.
    pub evidence: Evidence,
}

/// An unknown event or state name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum CaseError {
    /// The procedure has no event of this name.
    UnknownEvent {
        /// The name.
        name: String,
    },
    /// The procedure has no state of this name.
    UnknownState {
        /// The name.
        name: String,
    },
}

impl ToMessage for CaseError {
    fn to_message(&self) -> Message {
        match self {
            Self::UnknownEvent { name } => msg!("event-unknown", name),
            Self::UnknownState { name } => msg!("state-unknown", name),
        }
    }
}

/// Looks up a procedure by name.
pub fn find(name: &str) -> Option<&'static AnyProcedure> {
    PROCEDURES.iter().find(|table| table.name == name)
}

impl AnyProcedure {
    const fn new<P: Procedure>() -> Self {
        Self {
            name: P::NAME,
            states: names::<P::State>,
            events: names::<P::Event>,
            counted_from: |state| {
                let states = by_name(state).map_or_default(procedure::counted_from::<P>);
                states.into_iter().map(Named::name).collect()
            },
            diagram: diagram::<P>,
            run: run::<P>,
        }
    }

    /// Runs a case through the procedure. Refused events are recorded but have no effect.
    pub fn run(&self, case: &Case, working: WorkingDay) -> Result<Account, CaseError> {
        (self.run)(case, working)
    }
}

fn names<N: Named>() -> Vec<&'static str> {
    N::all().iter().map(|value| value.name()).collect()
}

fn by_name<N: Named>(name: &str) -> Option<N> {
    N::all().iter().copied().find(|value| value.name() == name)
}

fn run<P: Procedure>(case: &Case, working: WorkingDay) -> Result<Account, CaseError> {
    let state = |name: &String| by_name(name).ok_or_else(|| CaseError::UnknownState { name: name.clone() });
    let mut course = match &case.standing {
        None => CaseRunner::<P>::new(),
        Some((name, since)) => {
            let before = case.before.iter().map(|(name, since)| Ok((state(name)?, *since)));
            CaseRunner::standing(state(name)?, *since).after(before.collect::<Result<_, CaseError>>()?)
        }
    };
    for occurrence in &case.events {
        let unknown = || CaseError::UnknownEvent { name: occurrence.event.clone() };
        let event = by_name(&occurrence.event).ok_or_else(unknown)?;
        course.happen(event, occurrence.at, &occurrence.evidence, working);
    }
    Ok(course.account(case.until, working))
}

/// Generates the state diagram of a procedure from its table.
pub fn diagram<P: Procedure>() -> String {
    let mut text = String::from("stateDiagram-v2\n");
    for state in P::State::all() {
        line(&mut text, &format!("state \"{}\" as {}", state.name(), node(*state)));
    }
    line(&mut text, &format!("[*] --> {}", node(P::START)));
    for edge in P::EDGES {
        draw_edge(&mut text, edge);
    }
    for (number, group) in P::GROUPS.iter().enumerate() {
        let states: Vec<&str> = group.states.iter().map(|state| state.name()).collect();
        line(&mut text, &format!("state \"{}: {}\" as group_{number}", group.name, states.join(", ")));
        for edge in group.edges {
            let (event, article) = (edge.event.name(), edge.article);
            line(&mut text, &format!("group_{number} --> {}: {event}, Art. {article}", node(edge.to)));
        }
    }
    for deadline in P::DEADLINES {
        draw_deadline(&mut text, deadline);
    }
    for state in P::State::all() {
        let in_group = P::GROUPS.iter().any(|group| group.states.contains(state));
        if !in_group && !P::EDGES.iter().any(|edge| edge.from == *state) {
            line(&mut text, &format!("{} --> [*]", node(*state)));
        }
    }
    text
}

fn draw_edge<S: Named, E: Named>(text: &mut String, edge: &Edge<S, E>) {
    let (from, event) = (node(edge.from), edge.event.name());
    let early = edge.not_before.map_or_default(|(term, _)| format!(", not before {term} have passed"));
    let bar = edge.vote.map_or_default(bar_in_words);
    line(text, &format!("{from} --> {}: {event}{bar}{early}, Art. {}", node(edge.to), edge.article));
    if let Some(state) = edge.otherwise {
        line(text, &format!("{from} --> {}: {event} does not carry, Art. {}", node(state), edge.article));
    }
    if let Some(state) = edge.invalid {
        line(text, &format!("{from} --> {}: {event} without a quorum, Art. {}", node(state), edge.article));
    }
}

fn draw_deadline<S: Named>(text: &mut String, deadline: &Deadline<S>) {
    let from = node(deadline.state);
    let since =
        if deadline.since == deadline.state { String::new() } else { format!(" since {}", deadline.since.name()) };
    let term = format!("{}{since}", deadline.term);
    let content = match deadline.lapse {
        Some(state) => format!("{from} --> {}: {term} run out, Art. {}", node(state), deadline.article),
        None => format!("note right of {from}: {term}, Art. {}, then the text is silent", deadline.article),
    };
    line(text, &content);
}

fn bar_in_words(vote: Vote) -> String {
    let Vote::Motion(motion) = vote else {
        return " valid and adopted by more than 1/2".to_owned();
    };
    let rule = motion.rule();
    let bar = match rule.bar {
        Some(Threshold::MoreThan(ratio)) => format!(" by more than {ratio}"),
        Some(Threshold::NotLessThan(ratio)) => format!(" by {ratio} or more"),
        None => String::new(),
    };
    let each = if rule.voters == Voters::EachChamber { " of each Chamber" } else { "" };
    format!("{bar}{each}")
}

/// Returns a node name without hyphens, which Mermaid would parse as part of an arrow.
fn node(state: impl Named) -> String {
    state.name().replace('-', "_")
}

fn line(text: &mut String, content: &str) {
    // Writing to a string cannot fail.
    let _ = writeln!(text, "    {content}");
}
