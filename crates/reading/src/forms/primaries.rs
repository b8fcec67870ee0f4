//! Primaries, in which each party votes for its own people.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::titles::seats_in;

use super::title;
use crate::column::{Column, Groups};
use crate::facts::Name;
use crate::index;
use crate::tolerance::{FEW, HALF, ratio};
use crate::words::{self, Word};

/// Whether each party votes for itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Primary {
    Yes,
    Perhaps,
    No,
}

/// Looks for a primary: parties that have several people of their own, and share write-ins or have spoilt ballots apart. A title may say that
/// it is one. Where the title of a contest, which stands in its columns, says that several are elected, each party has several people anyway.
pub(super) fn primary(
    names: &Groups,
    choices: &[Name],
    contests: &Groups,
    titles: &[&Column],
    parties: &Groups,
    labels: &[String],
    said: Option<bool>,
) -> Primary {
    let mut people: BTreeMap<u32, BTreeMap<u32, BTreeSet<u32>>> = BTreeMap::new();
    let standing = contests.with(parties).with(names);
    let again = standing.several(index);
    // The only name that stands in a single row is a slip.
    let has_slip = again.iter().filter(|again| !**again).count() == 1;
    for (&row, _) in standing.first.iter().zip(again).filter(|(_, again)| *again || !has_slip) {
        let row = row as usize;
        let (name, party) = (names.of[row], parties.of[row]);
        if !choices[name as usize].text.is_empty() && !labels[party as usize].is_empty() {
            people.entry(contests.of[row]).or_default().entry(party).or_default().insert(name);
        }
    }
    // Somebody who is written in stands beside the people of a party.
    let person = |name: &&u32| {
        let choice = &choices[**name as usize];
        choice.account.is_none() && !words::norm(&choice.text).ends_with("write in")
    };
    let has_several = |names: &BTreeSet<u32>| names.iter().filter(person).take(2).count() > 1;
    // A row for blank ballots is no party.
    let own_ballots =
        |names: &BTreeSet<u32>| names.iter().any(|name| !person(&name)) && names.iter().any(|name| person(&name));
    let own = |one: &BTreeSet<u32>, other: &BTreeSet<u32>| one.difference(other).take(2).count() > 1;
    let of_several = |contest: u32| {
        seats_in(&title(titles, contests.first[contest as usize] as usize).text).is_some_and(|seats| seats > 1)
    };
    let (mut all, mut several) = (0, 0);
    let (mut holding, mut holding_several, mut perhaps) = (0, 0, false);
    for (contest, parties) in people.iter().filter(|(_, parties)| parties.len() > 1) {
        let with_several = parties.values().filter(|names| has_several(names)).count();
        if !of_several(*contest) {
            all += parties.len();
            several += with_several;
        }
        let holds = |party: &u32| Word::Primary.is(&labels[*party as usize]) && !of_several(*contest);
        for (_, names) in parties.iter().filter(|(party, _)| holds(party)) {
            holding += 1;
            holding_several += usize::from(has_several(names));
        }
        let parties: Vec<&BTreeSet<u32>> = parties.values().collect();
        // Where each party has spoilt ballots of its own, its voters vote apart.
        let spoilt = parties.iter().filter(|names| own_ballots(names)).take(2).count() > 1;
        let common = parties.iter().enumerate().take(20).any(|(at, one)| {
            parties[at + 1..].iter().any(|other| !one.is_disjoint(other) && own(one, other) && own(other, one))
        });
        // `Other` has several people in every election.
        if spoilt || (common && ratio(with_several, parties.len()) > HALF) {
            if holding > 1 || said == Some(true) {
                return Primary::Yes;
            }
            perhaps |= spoilt;
        }
    }
    match 20 * several > 3 * all {
        true if said == Some(true) => Primary::Yes,
        true if 20 * holding_several > 3 * holding && ratio(holding, all) > FEW => Primary::Perhaps,
        _ if perhaps => Primary::Perhaps,
        _ => Primary::No,
    }
}
