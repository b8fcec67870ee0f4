//! The rules for assigning a party list's seats to its candidates.

use jiff::civil::{Date, date};

use crate::election::ContestKind;

/// The way a list's seats are assigned to its candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seating {
    /// The order of the list.
    ListOrder,
    /// The party's decision after the vote.
    PartyChoice,
    /// The text of the law in force on that day is not available.
    NotEstablished,
}

impl Seating {
    /// Returns the rule for a kind of contest under the edition that came into force on `edition_from`.
    pub fn of(kind: &ContestKind, edition_from: Date) -> Self {
        match kind {
            // Law on Elections, Art. 97-1(4), as amended on 14 April 2004.
            ContestKind::MajilisList if edition_from == date(2004, 4, 14) => Self::ListOrder,
            // Art. 97-1 as in force since 5 November 2022. It is not known which amendment after 2004 introduced this
            // rule.
            ContestKind::MajilisList if edition_from >= date(2022, 11, 5) => Self::PartyChoice,
            // Art. 111-1, since maslikhats have had lists. A custom rule only allocates seats, so the deputies must be
            // named explicitly.
            ContestKind::Maslikhat { .. } | ContestKind::Custom(_) => Self::PartyChoice,
            _ => Self::NotEstablished,
        }
    }
}
