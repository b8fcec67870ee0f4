//! Approximates who wins, closely enough to tell whether a loose end could change the outcome. The real outcome is
//! determined later, by the law.

use saylau_statement::DraftRule;
use saylau_tally::law::Edition;
use saylau_tally::rules::party_list::{against_bar, largest_remainders};

use super::choices::{DraftChoices, DraftKind};

/// A fingerprint of the outcome for the `votes` of one contest with `ballots` cast. Two counts with equal fingerprints
/// have the same outcome, as far as votes decide it.
pub(crate) fn outcome_fingerprint(
    votes: &[u64],
    ballots: u64,
    are_lists: bool,
    choices: &DraftChoices,
    law: Option<&Edition>,
) -> Vec<u64> {
    if are_lists {
        let edition = law.filter(|_| choices.kind != DraftKind::Custom);
        let seats = choices.seats.or(edition.map(|edition| edition.list_seats().value)).unwrap_or(1);
        let mut lists: Vec<usize> = (0..votes.len()).collect();
        if let Some(edition) = edition {
            let compared = against_bar(votes, &lists, ballots, edition.list_bar().value);
            lists = compared.into_iter().filter(|(_, compared)| compared.met).map(|(list, _)| list).collect();
        }
        let shares = largest_remainders(votes, &lists, seats, &[]).map(|result| result.lists).unwrap_or_default();
        return shares.iter().flat_map(|share| [share.list as u64, share.seats()]).collect();
    }
    let mut order = votes.to_vec();
    order.sort_unstable_by(|one, other| other.cmp(one));
    let needs_majority = choices.kind != DraftKind::Custom || choices.rule == Some(DraftRule::Majority);
    let has_runoff = needs_majority && order.first().is_some_and(|most| *most <= ballots / 2);
    let places = usize::try_from(choices.seats.unwrap_or(1)).unwrap_or(usize::MAX).max(1 + usize::from(has_runoff));
    let least = order.get(places - 1).copied().unwrap_or(0).max(1);
    votes.iter().map(|votes| u64::from(*votes >= least)).chain([u64::from(has_runoff)]).collect()
}
