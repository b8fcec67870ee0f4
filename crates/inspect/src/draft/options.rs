//! The ballot paper as the files have it: headers of columns, or the choices that come in them.

use std::collections::BTreeSet;

use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::BallotOption;
use saylau_columns::headers::{self, Says};
use saylau_cvr::ballot::is_write_in;

/// What a ballot paper calls the votes that are against its only candidate.
pub(crate) const AGAINST_ALL: &str = "Against all";

/// Headers longer than this make poor identifiers.
const LONGEST_ID: usize = 40;

/// The ballot paper of choices side by side. Where all of their headers begin with their numbers on it, these identify them.
pub(super) fn of_headers(names: &[&str]) -> Vec<BallotOption> {
    let mut options = of_names(names.iter().copied());
    let numbers: Option<Vec<&str>> = names.iter().map(|name| headers::ballot_number(name)).collect();
    let numbers = numbers.filter(|numbers| numbers.iter().collect::<BTreeSet<_>>().len() == numbers.len());
    options
        .iter_mut()
        .zip(numbers.into_iter().flatten())
        .for_each(|(option, number)| number.clone_into(&mut option.id));
    options
}

/// The ballot paper of these names.
pub(super) fn of_names<'n>(names: impl Iterator<Item = &'n str>) -> Vec<BallotOption> {
    let mut taken = BTreeSet::new();
    // A ballot paper has each role once.
    let mut roles = BTreeSet::new();
    let option = |(at, choice): (usize, &str)| BallotOption {
        id: free_id(&mut taken, choice, at + 1),
        name: visible(choice),
        role: role(choice).filter(|role| roles.insert(*role)),
    };
    names.enumerate().map(option).collect()
}

pub(crate) fn role(name: &str) -> Option<&'static str> {
    // `Yes, I agree`, `Against the levy`.
    let begins = || {
        headers::read(name.split_once(',').or(name.split_once(" the "))?.0)
            .filter(|says| matches!(says, Says::Yes | Says::No))
    };
    match headers::read(name).or_else(begins) {
        _ if is_write_in(name) => Some("write-in"),
        Some(Says::AgainstAll) => Some("against-all"),
        Some(Says::Yes) => Some("yes"),
        Some(Says::No) => Some("no"),
        _ => None,
    }
}

/// Whether a name is short and plain enough for an identifier.
pub(crate) fn can_be_id(name: &str) -> bool {
    name.chars().count() <= LONGEST_ID
        && name == visible(name)
        && name.trim() == name
        && Id::new(name).is_ok()
        && Account::from_name(name).is_none()
}

/// An identifier that no other option has: the wanted one if it can be one, else a number.
fn free_id(taken: &mut BTreeSet<String>, wanted: &str, number: usize) -> String {
    let mut id = if can_be_id(wanted) { wanted.to_owned() } else { format!("option-{number}") };
    while !taken.insert(id.clone()) {
        id = format!("option-{number}-{}", taken.len());
    }
    id
}

/// A text in one line without characters that cannot be seen; one that would steer a terminal leaves a mark.
pub(crate) fn visible(text: &str) -> String {
    let unseen = |c: char| matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2065}' | '\u{feff}');
    let steers = |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let one_line = saylau_sheets::sheet::one_line(text);
    let seen = one_line.chars().filter(|c| !unseen(*c)).map(|c| if steers(c) { '\u{fffd}' } else { c });
    seen.collect::<String>().trim().to_owned()
}
