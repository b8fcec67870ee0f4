//! Optional columns in a table of candidates: withdrawal, order of registration and length of a party list.

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::import::Role;
use saylau_ingest::import::words::{self, days, figure, has};
use saylau_sources::error::Error;

use super::{SideTable, is_marked, is_second_round};
use crate::names::visible;

/// What the table of candidates says about one candidate or list besides the name.
#[derive(Clone, Copy, Default)]
pub(crate) struct Facts {
    pub withdrawal: Option<Withdrawal>,
    /// The day of the withdrawal, if the table gives one.
    pub withdrew_on: Option<Date>,
    /// The position in the order of registration, 1 for the earliest.
    pub registered: Option<u64>,
    /// The number of candidates on a party list.
    pub length: Option<u64>,
}

impl Facts {
    /// Moves a withdrawal that is dated after the day of `voting` to the time before the runoff.
    pub(crate) fn date_withdrawal(&mut self, voting: Date) {
        if self.withdrawal.is_some() && self.withdrew_on > Some(voting) {
            self.withdrawal = Some(Withdrawal::BeforeTheRunoff);
        }
    }
}

/// When a candidate withdrew.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Withdrawal {
    /// Withdrew before the vote: the name stayed on the ballot paper, but cannot be elected.
    BeforeTheVote,
    /// Withdrew before the runoff: the candidate with the next most votes takes the place.
    BeforeTheRunoff,
}

/// The indices of the columns that hold a candidate's [`Facts`].
#[derive(Clone, Copy, Default)]
pub(super) struct FactColumns {
    withdrawal: Option<usize>,
    registered: Option<usize>,
    length: Option<usize>,
}

impl FactColumns {
    /// Finds these columns in `list` by their headers and cells.
    pub(super) fn find(list: &SideTable) -> Self {
        let (header, rows) = (&list.rows[0], &list.rows[1..]);
        let filled = |at: usize| rows.iter().map(move |row| row[at].as_str()).filter(|cell| !cell.is_empty());
        let all = |at: usize, fits: &dyn Fn(&str) -> bool| filled(at).next().is_some() && filled(at).all(fits);
        let is_ordered = |cell: &str| figure(cell).is_some() || !days(cell).is_empty();
        let registered = list.columns().find(|at| has(&header[*at], "registration-header") && all(*at, &is_ordered));
        let is_length = |at: &usize| {
            has(&header[*at], "list-length-header")
                && all(*at, &|cell| figure(cell).is_some())
                && Some(*at) != registered
        };
        // A party's name may contain a word like "withdrawn".
        let is_name = |at: &usize| list.role(*at) == Some(Role::Party) || has(&header[*at], "name-header");
        let says_it = |at: &usize| filled(*at).any(|cell| has(cell, "candidate-withdrew")) && !is_name(at) && *at > 0;
        let withdrawal = list.columns().find(|at| has(&header[*at], "candidate-withdrew") || says_it(at));
        Self { withdrawal, registered, length: list.columns().find(is_length) }
    }

    pub(super) fn all(self) -> Vec<usize> {
        [self.withdrawal, self.registered, self.length].into_iter().flatten().collect()
    }

    /// Reads the [`Facts`] of each of `rows`.
    pub(super) fn read(self, list: &SideTable, rows: &[Vec<String>]) -> Result<Vec<Facts>, Error> {
        if let Some(at) = self.withdrawal.filter(|at| has(&list.rows[0][*at], "candidate-withdrew")) {
            let is_known = |cell: &str| {
                withdrawal(&list.rows[0][at], cell).is_some()
                    || is_marked(cell).is_some()
                    || is_denied(cell)
                    || words::is(cell, "candidate-stands")
            };
            if let Some((row, line)) = list.rows.iter().zip(&list.lines).skip(1).find(|(row, _)| !is_known(&row[at])) {
                let why = msg!("withdrawn-cell-invalid", cell = visible(&row[at]));
                return Err(list.wrong(why, msg!("hint-withdrawn-values", line = *line)));
            }
        }
        let places = self.registered.map(|at| registration_order(list, rows, at)).transpose()?.unwrap_or_default();
        let of = |(at, row): (usize, &Vec<String>)| Facts {
            withdrawal: self.withdrawal.and_then(|at| withdrawal(&list.rows[0][at], &row[at])),
            withdrew_on: self.withdrawal.and_then(|at| earliest_day(&row[at])),
            registered: places.get(at).copied().flatten(),
            length: self.length.and_then(|at| figure(&row[at])),
        };
        Ok(rows.iter().enumerate().map(of).collect())
    }
}

fn earliest_day(cell: &str) -> Option<Date> {
    days(cell).into_iter().min()
}

fn is_denied(cell: &str) -> bool {
    ["не ", "not "].iter().any(|word| cell.to_lowercase().starts_with(word))
}

/// Parses a cell as a withdrawal. Under a header such as `withdrawn`, a yes or a date is enough. Words like "second
/// round" or "after the round" place it before the runoff.
fn withdrawal(header: &str, cell: &str) -> Option<Withdrawal> {
    let is_ticked = is_marked(cell) == Some(true) || !days(cell).is_empty() || has(cell, "round-word");
    let is_later = [header, cell]
        .into_iter()
        .any(|text| has(text, "round-word") && (is_second_round(text) == Some(true) || has(text, "after-word")));
    (!is_denied(cell) && (has(cell, "candidate-withdrew") || (has(header, "candidate-withdrew") && is_ticked)))
        .then_some(if is_later { Withdrawal::BeforeTheRunoff } else { Withdrawal::BeforeTheVote })
}

/// Each row's position in the order of registration, from the number or date in column `at`. Equal dates share a
/// position, so that they break no tie.
fn registration_order(list: &SideTable, rows: &[Vec<String>], at: usize) -> Result<Vec<Option<u64>>, Error> {
    let day = |cell: &str| {
        let days = days(cell);
        // Only dates with slashes may have the month first.
        if cell.contains('/') && days.first() != days.last() {
            let why = msg!("date-ambiguous", cell = visible(cell));
            return Err(list.wrong(why, msg!("hint-registration-format")));
        }
        Ok(days.first().copied())
    };
    let days: Vec<Option<Date>> = rows.iter().map(|row| day(&row[at])).collect::<Result<_, _>>()?;
    let place = |(row, own): (&Vec<String>, &Option<Date>)| match own {
        Some(own) => Some(1 + days.iter().flatten().filter(|other| *other < own).count() as u64),
        None => figure(&row[at]),
    };
    Ok(rows.iter().zip(&days).map(place).collect())
}
