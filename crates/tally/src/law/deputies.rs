//! Which candidates of a party list take its seats.

use jiff::civil::{Date, date};

use crate::election::ContestKind;

/// What decides who of a list sits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seating {
    /// The order of the list.
    ListOrder,
    /// The party's decision after the vote.
    PartyChoice,
    /// The wording of that day is not at hand.
    NotEstablished,
}

impl Seating {
    /// The rule for a contest, under the edition that is in force from this day.
    pub fn of(kind: &ContestKind, edition_from: Date) -> Self {
        match kind {
            // Law on Elections, Art. 97-1(4) in the wording of 14 April 2004.
            ContestKind::MajilisList if edition_from == date(2004, 4, 14) => Self::ListOrder,
            // Art. 97-1 in the wordings since 5 November 2022. Which amendment after 2004 brought this is not known.
            ContestKind::MajilisList if edition_from >= date(2022, 11, 5) => Self::PartyChoice,
            // Art. 111-1, for as long as maslikhats have had lists. A custom rule only shares seats, so somebody has to
            // state who takes them.
            ContestKind::Maslikhat { .. } | ContestKind::Custom(_) => Self::PartyChoice,
            _ => Self::NotEstablished,
        }
    }
}
