//! Finds a contest's number of seats: from a title like `Ward 3 (1 seat)` or `Council (vote for 2)`, or from the user.

use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

/// A contest's number of seats, and a remark if the user should check it.
pub(super) struct Seats {
    pub number: Option<u64>,
    pub check: Option<Message>,
}

/// Takes the number of seats from the first of `titles` that states one, or else from the user (`told`). The user's
/// number overrides a title unless there are `several` contests, since it applies to all of them.
pub(super) fn determine<'t>(titles: impl IntoIterator<Item = &'t str>, told: Option<u64>, several: bool) -> Seats {
    let said = titles.into_iter().find_map(|title| Some((title, seats_in(title)?)));
    let (title, said) = said.unzip();
    let title = title.unwrap_or_default();
    let (number, check) = match (said, told) {
        (Some(said), Some(told)) if said != told && !several => {
            (Some(told), Some(say!("the title gives another number of seats: “{title}”")))
        }
        (Some(said), told) => {
            (Some(said), (told != Some(said)).then(|| say!("the number of seats comes from the title “{title}”")))
        }
        (None, told) => {
            (told, told.filter(|_| several).map(|seats| say!("each vote fills {seats} {seats|seat|seats}")))
        }
    };
    Seats { number, check }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_says_how_many_seats_there_are() {
        for (title, seats) in [
            ("Ward 3 (1 seat)", Some(1)),
            ("Ward 1 (2 seats)", Some(2)),
            ("Округ № 4 (3 мандата)", Some(3)),
            ("Gemeinderat, 14 Sitze", Some(14)),
            ("City Council (Vote for 3)", Some(3)),
            ("School Board, vote for up to two", Some(2)),
            ("District 4 Seat 2", None),
            ("Ward 3 Seat", None),
            ("Council 2024", None),
        ] {
            assert_eq!(determine([title], None, true).number, seats, "{title}");
        }
    }

    #[test]
    fn one_number_for_several_contests_is_an_assumption_that_can_be_seen() {
        let of = |title, told, several| {
            let seats = determine([title], Some(told), several);
            (seats.number, seats.check.map(|check| check.to_string()).unwrap_or_default())
        };
        assert_eq!(
            of("Ward 3 (1 seat)", 2, true),
            (Some(1), "the number of seats comes from the title “Ward 3 (1 seat)”".to_owned())
        );
        assert_eq!(of("Ward 3", 2, true), (Some(2), "each vote fills 2 seats".to_owned()));
        assert_eq!(of("Ward 3", 2, false), (Some(2), String::new()));
        assert_eq!(of("Council (2 seats)", 3, false).0, Some(3), "of one contest a person knows it");
    }
}
