//! How many seats a contest has: its title may say it, as `Ward 3 (1 seat)` and `Council (vote for 2)` do, and else a person.

use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

/// The seats of a contest, and what a person should look at.
pub(super) struct Seats {
    pub number: Option<u64>,
    pub check: Option<Message>,
}

/// The seats of a contest with one of these titles. A person who gave a number gave it for all contests, of which there may be `several`.
pub(super) fn of<'t>(titles: impl IntoIterator<Item = &'t str>, told: Option<u64>, several: bool) -> Seats {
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
            assert_eq!(of([title], None, true).number, seats, "{title}");
        }
    }

    #[test]
    fn one_number_for_several_contests_is_an_assumption_that_can_be_seen() {
        let of = |title, told, several| {
            let seats = of([title], Some(told), several);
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
