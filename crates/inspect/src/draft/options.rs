//! Builds the options of a ballot paper from column headers or choice values.

use std::collections::BTreeSet;

pub(crate) use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::BallotOption;
use saylau_columns::headers::{self, Says};
use saylau_cvr::ballot::is_write_in;

/// The name of the option for votes against a sole candidate.
pub(crate) const AGAINST_ALL: &str = "Against all";

/// Headers longer than this make poor identifiers.
const LONGEST_ID: usize = 40;

/// Builds an option for each column header. If all headers start with distinct ballot positions, those become the ids.
pub(super) fn from_headers(names: &[&str]) -> Vec<BallotOption> {
    let mut options = from_names(names.iter().copied());
    let numbers: Option<Vec<&str>> = names.iter().map(|name| headers::ballot_number(name)).collect();
    let numbers = numbers.filter(|numbers| numbers.iter().collect::<BTreeSet<_>>().len() == numbers.len());
    options
        .iter_mut()
        .zip(numbers.into_iter().flatten())
        .for_each(|(option, number)| number.clone_into(&mut option.id));
    options
}

/// Builds an option with a unique id for each name.
pub(super) fn from_names<'n>(names: impl Iterator<Item = &'n str>) -> Vec<BallotOption> {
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

/// The special role that an option's name implies: `write-in`, `against-all`, `yes` or `no`.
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

/// Reserves an id that is not yet `taken`: `wanted` if it is a valid id, or else one made from `number`.
fn free_id(taken: &mut BTreeSet<String>, wanted: &str, number: usize) -> String {
    let mut id = if can_be_id(wanted) { wanted.to_owned() } else { format!("option-{number}") };
    while !taken.insert(id.clone()) {
        id = format!("option-{number}-{}", taken.len());
    }
    id
}
