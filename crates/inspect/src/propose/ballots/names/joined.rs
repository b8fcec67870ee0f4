//! Warns of cells that are counted as one name but may list several, such as `Bob, Carol` where neither stands alone.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::say;

use super::NameResolver;
use crate::ask::ledger::Ledger;
use crate::request::choices::DraftKind;

/// What people put between names, and what occurs within a name too.
const JOINERS: [&str; 9] = [",", ";", "/", "+", "&", "=", " and ", " и ", " және "];

/// The names that `cell` would list if every joiner in it separated two.
fn parts(cell: &str) -> Vec<&str> {
    let split =
        JOINERS.iter().fold(vec![cell], |parts, joiner| parts.iter().flat_map(|part| part.split(joiner)).collect());
    split.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}

impl NameResolver<'_> {
    /// Warns if a part that several names share has at least as many ballots as the leading name. A shared surname
    /// (`Hill, Ann` and `Hill, Bo`) is no sign where the leader's name has that form too and surnames always come first.
    pub(super) fn warn_of_joined_names(&self, ledger: &mut Ledger) {
        if self.asking.choices.kind != DraftKind::Custom || self.asking.elects_lists() || self.asking.choices.answers()
        {
            return;
        }
        let Some(leader) = self.votes.keys().max_by_key(|name| self.ballots(name)) else { return };
        let mut sharing: BTreeMap<&str, Vec<&String>> = BTreeMap::new();
        let (mut firsts, mut others) = (BTreeSet::new(), BTreeSet::new());
        for name in self.votes.keys().filter(|name| self.asking.hints.same.iter().all(|(_, said)| said != *name)) {
            let parts = parts(name);
            firsts.extend(parts.first().copied());
            others.extend(parts.iter().skip(1).copied());
            for part in parts {
                sharing.entry(part).or_default().push(name);
            }
        }
        if parts(leader).len() > 1 && firsts.is_disjoint(&others) {
            return;
        }
        let could_lead = |names: &&Vec<&String>| {
            names.len() > 1
                && names.iter().fold(0_u64, |sum, name| sum.saturating_add(self.ballots(name))) >= self.ballots(leader)
        };
        let mut suspects = sharing.iter().filter(|(part, names)| *part != leader && could_lead(names));
        if let Some(name) = suspects.find_map(|(_, names)| names.iter().find(|name| parts(name).len() > 1)) {
            ledger.warn(say!(
                "“{name}” is counted as one name, and the outcome may depend on it; if it is several, put | between them in the file"
            ));
        }
    }
}
