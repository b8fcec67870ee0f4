//! Finds cells with several names that are counted as one candidate.

use std::collections::BTreeSet;

use saylau_statement::DraftRule;
use saylau_tally::message::say;

use super::Names;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::words::repeated;
use crate::words::wording::sanitized;

/// What people put between names, and what occurs within a name too.
const JOINERS: [&str; 9] = [",", ";", "/", "+", "&", "=", " and ", " и ", " және "];

impl Names<'_> {
    /// The names on ballots for several seats that combine the same few parts. Unlike a surname, one of those stands
    /// first in one name and later in another.
    pub(super) fn combinations(&self) -> Vec<&str> {
        let choices = self.choices();
        if !(self.are_ballots && choices.rule == Some(DraftRule::Plurality) && choices.seats > Some(1)) {
            return Vec::new();
        }
        let has_joiners = self.people.iter().any(|name| parts(name).len() > 1);
        let open = self.people.iter().filter(|name| !self.is_confirmed(name));
        let all: Vec<_> =
            open.map(|name| (*name, if has_joiners { parts(name) } else { name.split(' ').collect() })).collect();
        // A name may be typed in either order.
        let sets: BTreeSet<BTreeSet<&str>> = all.iter().map(|(_, parts)| parts.iter().copied().collect()).collect();
        let shared = repeated(sets.iter().flatten().copied());
        let is_combined =
            |parts: &&BTreeSet<&str>| parts.len() > 1 && parts.difference(&shared).count() <= usize::from(has_joiners);
        let combined: BTreeSet<_> = sets.iter().filter(is_combined).collect();
        let members: BTreeSet<&str> = combined.iter().copied().flatten().copied().collect();
        let lists = all.iter().filter(|(_, parts)| combined.contains(&parts.iter().copied().collect::<BTreeSet<_>>()));
        let later: BTreeSet<&str> = lists.clone().flat_map(|(_, parts)| &parts[1..]).copied().collect();
        let mut mixed = all.iter().filter(|(_, parts)| parts.first().is_some_and(|first| later.contains(first)));
        // People who share names have fewer combinations than there are words.
        let is_dense = combined.len() + usize::from(has_joiners) > members.len();
        let are_lists = combined.len() > 1 && mixed.any(|(_, parts)| is_dense || (has_joiners && parts.len() == 1));
        lists.filter(|_| are_lists).map(|(name, _)| *name).collect()
    }
}

pub(crate) fn ask_if_several(lists: &[&str], file: &str, ledger: &mut Ledger) {
    let ways = [
        Answer::advice(say!("If so, put | between them in the file.")),
        Answer::new(lists.iter().map(|name| Argument::same(name, name)), say!("no, each stands alone")),
    ];
    let question = sanitized(&say!("Is “{}” several names?", lists[0]));
    ledger.ask_about_name(lists[0], file.to_owned(), question, ways);
}

/// The names that `cell` would list if every joiner in it separated two.
pub(crate) fn parts(cell: &str) -> Vec<&str> {
    let split =
        JOINERS.iter().fold(vec![cell], |parts, joiner| parts.iter().flat_map(|part| part.split(joiner)).collect());
    split.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}
