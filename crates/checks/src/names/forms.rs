//! Finds one person under names that are no typos of each other: in another alphabet or grammatical case, or with
//! another form of the given name.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Argument, Check, Ledger};
use saylau_draft::words::choices::is_personal_name;
use saylau_draft::words::forms::{are_initials_of, have_same_initials, is_declined, is_transliterated, share_surname};
use saylau_tally::message::say;

use super::short::name_in;
use super::{MAX_REPORTED, Names, Origin};

/// Only so many of a constituency's names, those with the most votes, are compared.
const MAX_COMPARED: usize = 30;

impl Names<'_> {
    pub(super) fn warn_of_other_forms(&self, ledger: &mut Ledger) {
        let mut forms: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for paper in self.papers.iter().filter(|_| self.choices().decides() && self.are_cells) {
            let mut all: Vec<(u64, &str)> = paper.votes.iter().copied().zip(paper.names.iter().copied()).collect();
            all.retain(|(votes, name)| {
                *votes > 0 && self.people.binary_search(name).is_ok() && !self.coded.contains(name)
            });
            all.sort_unstable_by(|one, other| other.cmp(one));
            all.truncate(MAX_COMPARED);
            for (at, (_, name)) in all.iter().enumerate().filter(|(_, (_, name))| !self.is_confirmed(name)) {
                for (_, usual) in all[..at].iter().filter(|(_, usual)| self.may_be_form(name, usual)) {
                    let (form, meant) = if is_declined(usual, name) || are_initials_of(usual, name) {
                        (usual, name)
                    } else {
                        (name, usual)
                    };
                    forms.entry(*form).or_default().insert(*meant);
                }
            }
        }
        for (name, meant) in
            forms.into_iter().filter(|(name, _)| !self.is_confirmed(name) && name_in(name).is_none()).take(MAX_REPORTED)
        {
            for usual in meant {
                let option = Argument::same(name, usual);
                let text = say!("“{name}” is counted as a choice of its own; if it means “{}”, add {option}", usual);
                ledger.suggest(Check::NearNames, &text, option);
            }
        }
    }

    fn may_be_form(&self, name: &str, usual: &str) -> bool {
        let either = |fits: fn(&str, &str) -> bool| fits(name, usual) || fits(usual, name);
        let is_likely = either(is_transliterated) || either(is_declined) || either(are_initials_of);
        // A clerk who adds up votes gives each candidate one line.
        if self.origin == Origin::Totals {
            return is_likely && self.rows.never_meet(name, usual);
        }
        let are_people = || !self.law.are_lists && is_personal_name(name) && is_personal_name(usual);
        // Relatives do stand against each other, and all options of a poll may end in the same word.
        let is_decisive = || {
            self.people.len() > 2
                && self.people.iter().filter(|other| share_surname(name, other)).count() == 2
                && self.depends_on_joining(&[(name, usual)])
        };
        self.are_typed
            && (is_likely
                || (are_people() && (either(have_same_initials) || (share_surname(name, usual) && is_decisive()))))
    }
}
