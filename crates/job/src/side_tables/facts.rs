//! Optional columns in a table of candidates: withdrawal, order of registration and length of a party list.

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::import::Role;
use saylau_ingest::import::words::{self, days, figure, has};
use saylau_sources::error::Error;

use super::{SideTable, is_marked, refers_to_second_round};
use crate::names::visible;

/// The optional details of a candidate or list.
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
    /// Reclassifies a withdrawal dated after the day of `voting` as a withdrawal before the runoff.
    pub(crate) fn classify_withdrawal(&mut self, voting: Date) {
        if self.withdrawal.is_some() && self.withdrew_on > Some(voting) {
            self.withdrawal = Some(Withdrawal::BeforeRunoff);
        }
    }
}

/// When a candidate withdrew.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Withdrawal {
    /// Withdrew before the vote: the name stayed on the ballot paper, but cannot be elected.
    BeforeVote,
    /// Withdrew before the runoff: the candidate with the next most votes takes the place.
    BeforeRunoff,
}

/// The indices of the columns that hold a candidate's [`Facts`].
#[derive(Clone, Copy, Default)]
pub(super) struct FactColumns {
    withdrawal: Option<usize>,
    registered: Option<usize>,
    length: Option<usize>,
}

impl FactColumns {
    /// Finds these columns in `table` by their headers and cells.
    pub(super) fn find(table: &SideTable) -> Self {
        let (header, rows) = (&table.rows[0], &table.rows[1..]);
        let filled = |index: usize| rows.iter().map(move |row| row[index].as_str()).filter(|cell| !cell.is_empty());
        let all = |index: usize, fits: &dyn Fn(&str) -> bool| filled(index).next().is_some() && filled(index).all(fits);
        let is_ordered = |cell: &str| figure(cell).is_some() || !days(cell).is_empty();
        let registered =
            table.columns().find(|index| has(&header[*index], "registration-header") && all(*index, &is_ordered));
        let is_length = |index: &usize| {
            has(&header[*index], "list-length-header")
                && all(*index, &|cell| figure(cell).is_some())
                && Some(*index) != registered
        };
        // A party's name may contain a word like "withdrawn".
        let is_name = |index: &usize| table.role(*index) == Some(Role::Party) || has(&header[*index], "name-header");
        let mentions_withdrawal =
            |index: &usize| filled(*index).any(|cell| has(cell, "candidate-withdrew")) && !is_name(index) && *index > 0;
        let withdrawal =
            table.columns().find(|index| has(&header[*index], "candidate-withdrew") || mentions_withdrawal(index));
        Self { withdrawal, registered, length: table.columns().find(is_length) }
    }

    pub(super) fn all(self) -> Vec<usize> {
        [self.withdrawal, self.registered, self.length].into_iter().flatten().collect()
    }

    /// Reads the [`Facts`] of each of `rows`.
    pub(super) fn read(self, table: &SideTable, rows: &[Vec<String>]) -> Result<Vec<Facts>, Error> {
        if let Some(index) = self.withdrawal.filter(|index| has(table.header(*index), "candidate-withdrew")) {
            let is_known = |cell: &str| {
                withdrawal(table.header(index), cell).is_some()
                    || is_marked(cell).is_some()
                    || is_negated(cell)
                    || words::is(cell, "candidate-stands")
            };
            if let Some((row, line)) =
                table.rows.iter().zip(&table.lines).skip(1).find(|(row, _)| !is_known(&row[index]))
            {
                let reason = msg!("withdrawn-cell-invalid", cell = visible(&row[index]));
                return Err(table.error(reason, msg!("hint-withdrawn-values", line = *line)));
            }
        }
        let places =
            self.registered.map(|index| registration_order(table, rows, index)).transpose()?.unwrap_or_default();
        let to_facts = |(index, row): (usize, &Vec<String>)| Facts {
            withdrawal: self.withdrawal.and_then(|index| withdrawal(table.header(index), &row[index])),
            withdrew_on: self.withdrawal.and_then(|index| earliest_day(&row[index])),
            registered: places.get(index).copied().flatten(),
            length: self.length.and_then(|index| figure(&row[index])),
        };
        Ok(rows.iter().enumerate().map(to_facts).collect())
    }
}

fn earliest_day(cell: &str) -> Option<Date> {
    days(cell).into_iter().min()
}

fn is_negated(cell: &str) -> bool {
    ["не ", "not "].iter().any(|word| cell.to_lowercase().starts_with(word))
}

/// Parses a cell as a withdrawal. Under a header such as `withdrawn`, a yes or a date is enough. Words like "second
/// round" or "after the round" place it before the runoff.
fn withdrawal(header: &str, cell: &str) -> Option<Withdrawal> {
    let is_ticked = is_marked(cell) == Some(true) || !days(cell).is_empty() || has(cell, "round-word");
    let is_later = [header, cell]
        .into_iter()
        .any(|text| has(text, "round-word") && (refers_to_second_round(text) == Some(true) || has(text, "after-word")));
    (!is_negated(cell) && (has(cell, "candidate-withdrew") || (has(header, "candidate-withdrew") && is_ticked)))
        .then_some(if is_later { Withdrawal::BeforeRunoff } else { Withdrawal::BeforeVote })
}

/// Returns each row's position in the order of registration, from the number or date in column `index`. Equal dates
/// share a position, so that they cannot break a tie.
fn registration_order(table: &SideTable, rows: &[Vec<String>], index: usize) -> Result<Vec<Option<u64>>, Error> {
    let day = |cell: &str| {
        let days = days(cell);
        // Only dates with slashes may have the month first.
        if cell.contains('/') && days.first() != days.last() {
            return Err(table.error(msg!("date-ambiguous", cell = visible(cell)), msg!("hint-registration-format")));
        }
        Ok(days.first().copied())
    };
    let days: Vec<Option<Date>> = rows.iter().map(|row| day(&row[index])).collect::<Result<_, _>>()?;
    let place = |(row, date): (&Vec<String>, &Option<Date>)| match date {
        Some(date) => Some(1 + days.iter().flatten().filter(|other| *other < date).count() as u64),
        None => figure(&row[index]),
    };
    Ok(rows.iter().zip(&days).map(place).collect())
}
