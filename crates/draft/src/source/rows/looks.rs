//! What a row looks like by itself.

use saylau_columns::cell::says_when;
use saylau_columns::words::{Word, is_signature};

use crate::words::choices::{is_personal_name, is_sentence, role};
use crate::words::figures::{first_number, labelled_figure};
use crate::words::{Spoilt, has, has_digit, is_address, is_all};

/// The sign with which `copy` on Windows ends the files that it joins.
const END_OF_FILE: &str = "\u{1a}";

pub fn filled(row: &[String]) -> impl Iterator<Item = (usize, &String)> {
    row.iter().enumerate().filter(|(_, cell)| !cell.is_empty())
}

/// Whether a cell is a number, a time, an address or a code such as `B-017`.
pub fn is_key(cell: &str) -> bool {
    cell.split(' ').next().is_some_and(|word| word.contains(char::is_numeric)) || is_address(cell)
}

pub fn is_spoilt(cell: &str) -> bool {
    Spoilt::from_cell(cell).is_some() || has(cell, "spoilt")
}

pub fn is_empty(row: &[String]) -> bool {
    filled(row).next().is_none()
}

/// The punctuation of a key, by which a date differs from a number.
pub fn punctuation(cell: &str) -> String {
    cell.replace(char::is_alphanumeric, "")
}

/// Whether a row begins with a number, a time, an address or a code.
pub fn is_numbered(row: &[String]) -> bool {
    filled(row).next().is_some_and(|(_, cell)| is_key(cell))
}

/// Whether a row begins with an office, or says who counted or wrote.
pub fn signs(row: &[String]) -> bool {
    let attests = |label: &str| label.split(' ').take(1).chain([label]).any(|start| is_all(start, "teller"));
    // Without the colon, `Clerk` may be a surname.
    let has_office = |label: &str| label.split_once(':').is_some_and(|(office, _)| Word::Office.is(office));
    filled(row).next().is_some_and(|(_, label)| is_signature(label) || attests(label) || has_office(label))
}

/// Whether a row has only an office and its holder in one cell, as `Counted by: J. Smith`.
pub fn is_signed(row: &[String]) -> bool {
    is_alone(row)
        && filled(row).all(|(_, cell)| {
            let office = cell.find(": ").or_else(|| Some(cell.find("ed by ")? + "ed by".len())).map(|end| &cell[..end]);
            office.is_some_and(|office| signs(&[office.to_owned()]) && (cell.contains(": ") || !has(office, "spoilt")))
        })
}

/// The same for an office that is not known. A voter who writes in a name may use a colon too.
pub fn names_holder(row: &[String]) -> bool {
    let is_held = |(office, name): (&str, &str)| is_personal_name(name) && role(office).is_none() && !is_spoilt(office);
    is_alone(row) && filled(row).all(|(_, cell)| cell.split_once(": ").is_some_and(is_held))
}

/// Whether a label is more than what a clerk writes for a missing number.
pub fn is_phrase(label: &str) -> bool {
    let is_note =
        || has(label, "unnumbered") || (label.starts_with(char::is_lowercase) && label.split(' ').count() == 2);
    label.len() > 2 && label.contains([' ', '-', '_', ':']) && (has_digit(label) || !is_note())
}

pub fn is_alone(row: &[String]) -> bool {
    filled(row).count() == 1
}

pub fn is_field(row: &[String]) -> bool {
    filled(row).next().is_some_and(|(_, label)| label.ends_with(':'))
}

pub fn names_winner(row: &[String]) -> bool {
    filled(row).next().is_some_and(|(_, label)| Word::Winner.heads(label) || is_all(label, "elected"))
}

/// Whether a row is a signature, a date, a sentence, or a label with its figure in one cell.
pub fn is_formal(row: &[String]) -> bool {
    let is_dated = || says_when(row.iter().map(String::as_str));
    match filled(row).take(2).collect::<Vec<_>>()[..] {
        _ if is_rule(row) || signs(row) || names_winner(row) || is_field(row) => true,
        [(_, text)] => is_sentence(text) || labelled_figure(text).is_some() || (is_key(text) && is_dated()),
        _ => is_dated(),
    }
}

/// Whether a row is what a program prints below the rows `above`: `Page 1 of 2`, or their number, `(12 rows)`.
pub fn is_footer(row: &[String], above: &[Vec<String>]) -> bool {
    let says_so = |(_, cell): (usize, &String)| {
        let rows = || above.iter().filter(|row| !is_empty(row)).count() as u64;
        cell == END_OF_FILE
            || is_worded(cell, "footer")
            || (is_worded(cell, "row-count") && first_number(cell) == Some(rows()))
    };
    is_alone(row) && filled(row).all(says_so)
}

pub fn is_worded(cell: &str, meaning: &str) -> bool {
    is_all(&cell.replace(char::is_numeric, ""), meaning)
}

/// Whether a row is a line that is drawn with dashes.
pub fn is_rule(row: &[String]) -> bool {
    filled(row).next().is_some_and(|(_, cell)| cell.starts_with("-----"))
}
