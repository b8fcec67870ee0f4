//! Finds candidates whom some ballots name in full, and others by surname or initials.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::say;

use super::{Doubt, MAX_REPORTED, Names, Origin, counted_apart, list_pairs, same_or_apart};
use crate::ask::ledger::Ledger;
use crate::words::choices::{is_personal_name, role};
use crate::words::near::{differ_by_initials, is_short_for};

impl Names<'_> {
    /// Each short name with the only full name that it fits.
    pub(super) fn short_names<'d>(&self, near: &BTreeMap<&'d str, Vec<&'d str>>) -> Vec<(&'d str, &'d str)> {
        let is_shorter = |name: &str, other: &str| is_short_for(name, other) && !is_short_for(other, name);
        let in_full = |(&name, near): (&&'d str, &Vec<&'d str>)| {
            let fits =
                |other: &&str| is_personal_name(other) && self.stand_together(name, other) && is_shorter(name, other);
            let longer: Vec<&str> = near.iter().copied().filter(fits).collect();
            let full = longer.iter().copied().max_by_key(|other| other.len())?;
            longer.iter().all(|other| is_short_for(other, full)).then_some((name, full))
        };
        let are_typed = self.origin != Origin::Totals && !self.law.are_lists && self.are_cells;
        let is_open = |name: &str| !self.is_confirmed(name) && !self.coded.contains(name) && role(name).is_none();
        near.iter().filter(|(name, _)| are_typed && is_open(name)).filter_map(in_full).collect()
    }

    /// Asks about all `pairs` at once, and returns whether it did. One pair may be two people, but several show the
    /// habit of a clerk. The options of a poll can look the same, so there has to be a further reason.
    pub(super) fn ask_about_short_names(&self, pairs: &[(&str, &str)], grave: &[Doubt], ledger: &mut Ledger) -> bool {
        let is_habit = pairs.iter().map(|(_, full)| full).collect::<BTreeSet<_>>().len() > 1;
        let is_doubted = |(short, full): &(&str, &str)| grave.iter().any(|doubt| [*short, *full].contains(&doubt.name));
        let have_initials = || pairs.iter().all(|(short, full)| differ_by_initials(short, full) && full.contains('.'));
        let asks = is_habit
            && (pairs.iter().any(is_doubted)
                || (self.choices().decides() && (have_initials() || self.depends_on_joining(pairs))));
        if asks {
            let question = say!("Are these the same people: {}?", list_pairs(pairs));
            ledger.ask(&self.file, question, same_or_apart(pairs));
        }
        asks
    }

    /// Warns of the `pairs` that are not reported as slips or as the spellings of places.
    pub(super) fn warn_of_short_names(&self, pairs: &[(&str, &str)], ledger: &mut Ledger) {
        for (short, meant) in pairs.iter().take(MAX_REPORTED) {
            if !differ_by_initials(short, meant) && !self.rows.never_meet(short, meant) {
                ledger.remark(counted_apart(short, &say!("it is nearly “{meant}”")));
            }
        }
    }
}
