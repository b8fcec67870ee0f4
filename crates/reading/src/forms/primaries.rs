//! Detects primaries, in which each party holds its own contest.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::titles::seats_in;

use super::title;
use crate::column::{Column, Groups};
use crate::facts::Name;
use crate::index;
use crate::tolerance::{FEW, HALF, Ratio, percent, ratio};
use crate::words::{self, Word};

/// Whether a table holds a primary, with one contest per party.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Primary {
    Yes,
    Perhaps,
    No,
}

/// The most parties of a contest that are compared with the others.
const PARTIES_COMPARED: usize = 20;

/// If more than this share of the parties has several candidates in a contest, it may be a primary.
const PRIMARY_SHARE: Ratio = percent(15);

/// Detects a primary: parties have several candidates each, and share write-ins or have their own spoilt ballots.
/// `said` is what the table's title says. Contests whose `titles` mention several seats are discounted, since parties
/// have several candidates there anyway.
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
    // If just one name occurs in a single row, it is a typo.
    let has_slip = again.iter().filter(|again| !**again).count() == 1;
    for (&row, _) in standing.first.iter().zip(again).filter(|(_, again)| *again || !has_slip) {
        let row = row as usize;
        let (name, party) = (names.of[row], parties.of[row]);
        if !choices[name as usize].text.is_empty() && !labels[party as usize].is_empty() {
            people.entry(contests.of[row]).or_default().entry(party).or_default().insert(name);
        }
    }
    // A write-in is not one of the party's candidates.
    let person = |name: &&u32| {
        let choice = &choices[**name as usize];
        choice.account.is_none() && !words::norm(&choice.text).ends_with("write in")
    };
    let has_several = |names: &BTreeSet<u32>| names.iter().filter(person).take(2).count() > 1;
    // A "party" with only a row for blank ballots does not count.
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
        // If each party has its own spoilt ballots, its voters vote separately.
        let spoilt = parties.iter().filter(|names| own_ballots(names)).take(2).count() > 1;
        let common = parties.iter().enumerate().take(PARTIES_COMPARED).any(|(at, one)| {
            parties[at + 1..].iter().any(|other| !one.is_disjoint(other) && own(one, other) && own(other, one))
        });
        // `Other` has several candidates in any election, so require more than one such party.
        if spoilt || (common && ratio(with_several, parties.len()) > HALF) {
            if holding > 1 || said == Some(true) {
                return Primary::Yes;
            }
            perhaps |= spoilt;
        }
    }
    match ratio(several, all) > PRIMARY_SHARE {
        true if said == Some(true) => Primary::Yes,
        true if ratio(holding_several, holding) > PRIMARY_SHARE && ratio(holding, all) > FEW => Primary::Perhaps,
        _ if perhaps => Primary::Perhaps,
        _ => Primary::No,
    }
}
