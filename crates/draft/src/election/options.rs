//! Builds the options of a ballot paper from column headers or choice values.

use std::collections::{BTreeMap, BTreeSet};

use crate::words::are_distinct;
use crate::words::choices::{can_be_id, role};
use saylau_columns::headers;
use saylau_statement::compile::{BallotOption, visible};

/// Builds an option for each column header. If all headers start with distinct ballot positions, those become the ids.
pub fn from_headers(names: &[&str]) -> Vec<BallotOption> {
    let mut options = from_names(names.iter().copied());
    let numbers: Option<Vec<&str>> = names.iter().map(|name| headers::ballot_number(name)).collect();
    let numbers = numbers.filter(|numbers| are_distinct(numbers));
    options
        .iter_mut()
        .zip(numbers.into_iter().flatten())
        .for_each(|(option, number)| number.clone_into(&mut option.id));
    options
}

/// Builds an option with a unique id for each name.
pub fn from_names<'n>(names: impl Iterator<Item = &'n str>) -> Vec<BallotOption> {
    let mut taken = BTreeSet::new();
    // A ballot paper has each role once.
    let mut roles = BTreeSet::new();
    let option = |(at, choice): (usize, &str)| BallotOption {
        id: free_id(&mut taken, choice, at + 1),
        name: visible(choice),
        party: None,
        role: role(choice).filter(|role| roles.insert(*role)),
    };
    names.enumerate().map(option).collect()
}

/// Reserves an id that is not yet `taken`: `wanted` if it is a valid id, or else one made from `number`.
fn free_id(taken: &mut BTreeSet<String>, wanted: &str, number: usize) -> String {
    let mut id = if can_be_id(wanted) { wanted.to_owned() } else { format!("option-{number}") };
    while !taken.insert(id.clone()) {
        id = format!("option-{number}-{}", taken.len());
    }
    id
}

/// Gives numbered options their `names`. The numbers stay their ids, by which programs know them.
pub fn name_numbers(options: &mut [BallotOption], names: &BTreeMap<String, String>) {
    for option in options {
        if let Some(name) = names.get(&option.name) {
            (option.name, option.role) = (visible(name), role(name));
        }
    }
}
