//! Recognises the lists of members that a secretary keeps beside the ballots. With a name and a mark in each row, they
//! look like roll calls.

use saylau_columns::headers::counts_votes;
use saylau_columns::words::Word;
use saylau_draft::source::Head;
use saylau_draft::source::rows::MIN_BALLOTS;
use saylau_draft::words::choices::{is_personal_name, names_the_choice};
use saylau_draft::words::figures::could_weigh;
use saylau_draft::words::votes::{may_name_vote, number_of};
use saylau_draft::words::{
    answer, consists_of, has, has_any, has_digit, heads_voters, is_all, is_any, is_marked, suggested_role, whole_number,
};
use saylau_statement::Role;

use super::blocks::are_nearly_all;

/// A table with a row for each person, in which no header speaks of a vote.
#[derive(PartialEq)]
pub enum MemberList {
    /// Its headers say who came, signed, paid or gave a proxy, and nothing else could be a vote.
    Clerical,
    /// The column under this header may hold a motion, or say something else of the members.
    Unclear(String),
}

impl MemberList {
    pub fn of(head: &Head) -> Option<Self> {
        let headers = || head.headers.iter().map(String::as_str);
        if !headers().any(heads_voters) || number_of(&head.name(), "question").is_some() {
            return None;
        }
        let (rows, _) = head.sample().ok()?;
        let cells = |at: usize| rows.iter().map(|row| row[at].as_str()).filter(|cell| !cell.is_empty()).collect();
        let mut columns: Vec<_> = headers().zip(0..).map(|(header, at)| Column { header, cells: cells(at) }).collect();
        if columns.iter().any(|column| speaks_of_vote(column.header) && !column.is_attendance()) {
            return None;
        }
        columns.retain(|column| !column.cells.is_empty());
        let is_own = |column: &Column| are_nearly_all(column.cells.iter().copied(), rows.len());
        let people = columns.iter().position(|column| heads_voters(column.header) && is_own(column))?;
        let others = columns[..people].iter().filter(|column| !is_own(column)).chain(&columns[people + 1..]);
        let (figures, open): (Vec<_>, Vec<_>) = others
            .filter(|column| !column.is_record() && !column.is_aside())
            .partition(|column| column.mostly(is_numeric));
        let is_cross = |cell: &str| cell.chars().count() == 1 && is_marked(cell).is_some();
        let is_vote = figures.len() > 1
            || open.iter().filter(|column| column.mostly(is_cross)).count() > 1
            || open
                .iter()
                .chain(&figures)
                .any(|column| answer(column.header).is_some() || is_personal_name(column.header));
        let record = columns.iter().find(|column| column.is_record());
        // A few names may be ballots that all differ, and names with figures may be the candidates.
        let is_clerical = if rows.len() < MIN_BALLOTS {
            record.is_some() && figures.is_empty() && !has(columns[people].header, "person")
        } else {
            record.is_some() || figures.is_empty()
        };
        match open.first().copied().or(record.filter(|_| !is_clerical)) {
            _ if is_vote => None,
            Some(column) => Some(Self::Unclear(column.header.to_owned())),
            None => is_clerical.then_some(Self::Clerical),
        }
    }
}

struct Column<'c> {
    header: &'c str,
    /// The filled ones.
    cells: Vec<&'c str>,
}

impl Column<'_> {
    fn mostly(&self, fits: impl Fn(&str) -> bool) -> bool {
        2 * self.cells.iter().filter(|cell| fits(cell)).count() > self.cells.len()
    }

    /// Whether its header is clerical, and its cells bear that out. `Received` may head the votes of candidates, and
    /// `Proxy` those of proxies.
    fn is_record(&self) -> bool {
        // Everybody signs with their own name or the same word, whereas votes repeat and differ.
        let names_people = has(self.header, "names-person")
            || (has(self.header, "signs")
                && (are_nearly_all(self.cells.iter().copied(), self.cells.len())
                    || self.cells.iter().all(|cell| *cell == self.cells[0])));
        let may_be_vote = |cell: &str| match is_marked(cell) {
            Some(_) => answer(cell).is_some() && has(self.header, "proxy"),
            None if cell.starts_with(char::is_numeric) => whole_number(cell).is_some(),
            None => !has(cell, "clerical") && !is_all(cell, "absent") && !names_people,
        };
        self.is_attendance() || (is_clerical(self.header) && !self.cells.iter().copied().any(may_be_vote))
    }

    /// Whether its cells say only who is present, under any header.
    fn is_attendance(&self) -> bool {
        self.cells.iter().all(|cell| is_any(cell, &["present", "absent"]))
            && self.mostly(|cell| is_all(cell, "present"))
    }

    /// Whether it has notes, times or the numbers of its rows.
    fn is_aside(&self) -> bool {
        Word::Notes.heads(self.header)
            || matches!(suggested_role(self.header), Some(Role::Beside | Role::RowNumber)) && self.mostly(is_numeric)
    }
}

fn speaks_of_vote(header: &str) -> bool {
    !is_clerical(header)
        && (names_the_choice(header)
            || may_name_vote(header)
            || counts_votes(header)
            || has_any(header, &["elects", "opinion"]))
}

/// `Paid` is, and `Paid parking` may be a motion.
fn is_clerical(header: &str) -> bool {
    consists_of(header, "clerical", &["of-clerical"])
}

/// Whether a cell is a number, a day or a time.
fn is_numeric(cell: &str) -> bool {
    has_digit(cell) && !cell.contains(char::is_alphabetic)
}

/// Whether some column of a `list` may have weights.
pub fn has_numbers(list: &Head) -> bool {
    list.sample().is_ok_and(|(rows, _)| weights(list, &Vec::from_iter(&rows), 1).is_some())
}

/// The header of the first column after so many `others` whose numbers in these `rows` nothing explains.
pub fn weights<'l>(list: &'l Head, rows: &[&Vec<String>], others: usize) -> Option<&'l String> {
    let may_weigh = |(at, header): &(usize, &String)| {
        let cells: Vec<&str> = rows.iter().map(|row| row[*at].as_str()).collect();
        let is_explained = has_any(header, &["clerical", "attendee"]) || suggested_role(header).is_some();
        (!is_explained || has_any(header, &["weight", "portion", "of-votes"]))
            && cells.iter().any(|cell| *cell != cells[0])
            && could_weigh(header, &cells)
    };
    Some(list.headers.iter().enumerate().skip(others).find(may_weigh)?.1)
}
