//! Assigns colours to parties and candidates.
//!
//! A colour is an index into the style sheet's palette: 1 to 12, or 0 for neutral. A party has the same colour in every
//! contest. Without parties, colours are assigned by votes. A colour is always accompanied by a name or a figure.

use std::fmt::Write as _;

use saylau_tally::election::{BallotOption, Election, Role};

/// The number of colours, excluding the neutral one.
const COLOURS: usize = 12;

/// Returns the colour of the option at the zero-based position `place` in display order.
pub(crate) fn colour(election: &Election, option: &BallotOption, place: usize) -> usize {
    match option.role {
        Role::Yes => 1,
        Role::No => 2,
        Role::AgainstAll | Role::WriteIn | Role::Withdrawn => 0,
        Role::Contender => match &option.party {
            Some(id) => {
                let place = election.parties.iter().position(|party| party.id == *id);
                place.map_or(0, |place| if place < COLOURS { place + 1 } else { 0 })
            }
            // If there are parties, any other colour could be mistaken for a party's.
            None if !election.parties.is_empty() => 0,
            None => place % COLOURS + 1,
        },
    }
}

/// Returns a style sheet with the party colours from the election file. Their lightness is clamped to stay legible on
/// the page background.
pub(crate) fn party_colours_css(election: &Election) -> Option<String> {
    let mut style = String::new();
    for (party, number) in election.parties.iter().zip(1..=COLOURS) {
        if let Some(colour) = &party.color {
            let readable = format!("oklch(from {colour} clamp(var(--least), l, var(--most)) c h)");
            let _ =
                write!(style, ".p{number}{{--c:{colour}}}@supports(color:{readable}){{.p{number}{{--c:{readable}}}}}");
        }
    }
    (!style.is_empty()).then_some(style)
}
