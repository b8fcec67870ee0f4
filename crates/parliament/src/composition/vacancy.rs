//! Fills vacant party-list seats (Law on Elections, Art. 97-1(5)).

use std::collections::BTreeSet;

use saylau_tally::law::Citation;
use saylau_tally::outcome::Step;
use saylau_tally::text::Id;

/// Law on Elections, Art. 97-1(5): the next of the same list takes the seat; an exhausted list leaves it vacant.
const NEXT_ON_THE_LIST: Citation = Citation::elections("97-1(5)");

/// The successor to a seat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Succession {
    /// The next candidate, or `None` if the list is exhausted and the seat stays vacant until the next election.
    pub next: Option<Id>,
    /// The reason.
    pub step: Step,
}

/// Returns the first candidate on a list who is neither seated nor out.
///
/// `list` is the order that the party last registered. `seated` has everyone who ever took a seat. `out` has those who
/// died, left the party or declined.
pub fn next_on_list(list: &[Id], seated: &BTreeSet<Id>, out: &BTreeSet<Id>) -> Succession {
    let next = list.iter().find(|person| !seated.contains(*person) && !out.contains(*person)).cloned();
    let step = match &next {
        Some(person) => NEXT_ON_THE_LIST.step("next-on-list").with("person", person.clone()),
        None => NEXT_ON_THE_LIST.step("list-exhausted"),
    };
    Succession { next, step }
}
