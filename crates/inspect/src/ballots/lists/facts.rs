//! What a table of candidates says of each beside the name: a withdrawal, the place in the order of registration, the length of a list.

use jiff::civil::Date;
use saylau_sheets::error::Error;
use saylau_tally::message::say;

use super::List;
use crate::Role;
use crate::describe::words::{has, is_marked, is_second, whole};
use crate::draft::options::visible;
use crate::ledger::days_in;

#[derive(Clone, Copy, Default)]
pub(crate) struct Facts {
    pub withdrawal: Option<Withdrawal>,
    /// 1 for the earliest.
    pub registered: Option<u64>,
    /// How many candidates a list has.
    pub length: Option<u64>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Withdrawal {
    /// The name stayed on the ballot paper, and cannot be elected.
    BeforeTheVote,
    /// The next by votes takes the place.
    BeforeTheRunoff,
}

/// The columns that say these.
#[derive(Clone, Copy)]
pub(super) struct FactColumns {
    withdrawal: Option<usize>,
    registered: Option<usize>,
    length: Option<usize>,
}

fn number(cell: &str) -> Option<u64> {
    whole(cell).parse().ok()
}

impl FactColumns {
    pub(super) fn of(list: &List) -> Self {
        let (header, rows) = (&list.rows[0], &list.rows[1..]);
        let filled = |at: usize| rows.iter().map(move |row| row[at].as_str()).filter(|cell| !cell.is_empty());
        let all = |at: usize, fits: &dyn Fn(&str) -> bool| filled(at).next().is_some() && filled(at).all(fits);
        let is_ordered = |cell: &str| number(cell).is_some() || days_in(cell).next().is_some();
        let registered = list.columns().find(|at| has(&header[*at], "registration") && all(*at, &is_ordered));
        let is_length = |at: &usize| {
            has(&header[*at], "length") && all(*at, &|cell| number(cell).is_some()) && Some(*at) != registered
        };
        // A party may have such a word in its name.
        let is_name = |at: &usize| list.hint(*at) == Some(Role::Party) || has(&header[*at], "name");
        let says_it = |at: &usize| filled(*at).any(|cell| has(cell, "withdrawn")) && !is_name(at) && *at > 0;
        let withdrawal = list.columns().find(|at| has(&header[*at], "withdrawn") || says_it(at));
        Self { withdrawal, registered, length: list.columns().find(is_length) }
    }

    pub(super) fn all(self) -> Vec<usize> {
        [self.withdrawal, self.registered, self.length].into_iter().flatten().collect()
    }

    /// The facts of each of some rows of a table.
    pub(super) fn read(self, list: &List, rows: &[Vec<String>]) -> Result<Vec<Facts>, Error> {
        let places = self.registered.map(|at| places(list, rows, at)).transpose()?.unwrap_or_default();
        let of = |(at, row): (usize, &Vec<String>)| Facts {
            withdrawal: self.withdrawal.and_then(|at| withdrawal(&list.rows[0][at], &row[at])),
            registered: places.get(at).copied().flatten(),
            length: self.length.and_then(|at| number(&row[at])),
        };
        Ok(rows.iter().enumerate().map(of).collect())
    }
}

/// Under a header such as `withdrawn`, yes or a day says so too. A word for a round says that it was after the first.
fn withdrawal(header: &str, cell: &str) -> Option<Withdrawal> {
    let is_denied = ["не ", "not "].iter().any(|word| cell.to_lowercase().starts_with(word));
    let is_ticked = is_marked(cell) == Some(true) || days_in(cell).next().is_some() || has(cell, "round");
    let is_later = [header, cell]
        .into_iter()
        .any(|text| has(text, "round") && (is_second(text) == Some(true) || has(text, "after")));
    (!is_denied && (has(cell, "withdrawn") || (has(header, "withdrawn") && is_ticked))).then_some(if is_later {
        Withdrawal::BeforeTheRunoff
    } else {
        Withdrawal::BeforeTheVote
    })
}

/// The place of each row in the order of registration, by its number or its day. Those of one day share a place, so that nothing is decided between them.
fn places(list: &List, rows: &[Vec<String>], at: usize) -> Result<Vec<Option<u64>>, Error> {
    let day = |cell: &str| {
        let days: Vec<Date> = days_in(cell).collect();
        // Only between slashes may the month come first.
        if cell.contains('/') && days.first() != days.last() {
            let why = say!("the day “{}” can be read in two ways", visible(cell));
            return Err(list
                .wrong(why, say!("write days as 2004-09-19, or number the lists in the order of their registration")));
        }
        Ok(days.first().copied())
    };
    let days: Vec<Option<Date>> = rows.iter().map(|row| day(&row[at])).collect::<Result<_, _>>()?;
    let place = |(row, own): (&Vec<String>, &Option<Date>)| match own {
        Some(own) => Some(1 + days.iter().flatten().filter(|other| *other < own).count() as u64),
        None => number(&row[at]),
    };
    Ok(rows.iter().zip(&days).map(place).collect())
}
