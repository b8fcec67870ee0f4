//! The terms of deputies, and the time for by-elections.

use jiff::ToSpan;
use jiff::civil::{Date, date};

use super::Edition;
use crate::election::ContestKind;

/// Returns the term in years of a deputy elected on `day` (Constitution, Art. 50(5) and 86(2); of 2026, Art. 88(2)), or
/// `None` if the kind of contest has no by-elections.
fn term_years(kind: &ContestKind, day: Date) -> Option<i32> {
    match kind {
        ContestKind::Senate => Some(6),
        ContestKind::Maslikhat { .. } if day < date(2007, 5, 21) => Some(4),
        ContestKind::MajilisConstituency | ContestKind::Maslikhat { .. } => Some(5),
        _ => None,
    }
}

/// Returns the last day for a by-election in a term that is counted from the election on `elected`.
///
/// None is held in the last year (Law on Elections, Art. 113, 83(2) and 99(2)). Until April 2004 that applied to the
/// day on which the seat fell vacant, so only the end of the term limits the day of voting.
pub fn last_day_for_by_election(kind: &ContestKind, elected: Date, edition: &Edition) -> Option<Date> {
    let years = term_years(kind, elected)? - i32::from(edition.in_force_from() >= date(2004, 4, 15));
    elected.checked_add(years.years()).ok()
}
