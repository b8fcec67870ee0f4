//! Finds candidates whom some ballots name in full, and others by surname or initials.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Check, Ledger};
use saylau_draft::words::choices::{bare_name, is_personal_name, role};
use saylau_draft::words::near::{differ_by_initials, folded_words, is_short_for};
use saylau_draft::words::{count_distinct, is_all};
use saylau_tally::message::say;

use super::{Doubt, MAX_REPORTED, Names, Origin, counted_apart, list_pairs, same_or_apart};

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
        let is_habit = count_distinct(pairs.iter().map(|(_, full)| full)) > 1;
        let is_doubted = |(short, full): &(&str, &str)| grave.iter().any(|doubt| [*short, *full].contains(&doubt.name));
        let have_initials = || pairs.iter().all(|(short, full)| differ_by_initials(short, full) && full.contains('.'));
        let asks = is_habit
            && (pairs.iter().any(is_doubted)
                || (self.choices().decides() && (have_initials() || self.depends_on_joining(pairs))));
        if asks {
            let question = say!("Are these the same people: {}?", list_pairs(pairs));
            ledger.ask(Check::NearNames, &self.file, question, same_or_apart(pairs));
        }
        asks
    }

    /// Warns of cells that have a rival's name among other words: `Mrs Fir`, `за Ахметова`, `1. Jo Fir`.
    pub(super) fn warn_of_worded_names(&self, ledger: &mut Ledger) {
        if self.origin == Origin::Totals || self.law.are_lists || !self.choices().decides() {
            return;
        }
        let open = || self.people.iter().copied().filter(|name| self.total(name) > 0);
        let worded = open().filter(|cell| !self.is_confirmed(cell)).filter_map(|cell| Some((cell, name_in(cell)?)));
        for (cell, own) in worded.take(MAX_REPORTED) {
            let is_meant = |name: &&str| {
                let words = folded_words(name);
                own.iter().all(|word| words.iter().any(|other| is_inflected(word, other)))
                    && name_in(name).is_none()
                    && self.stand_together(cell, name)
            };
            if let Some(meant) = open().find(is_meant) {
                ledger.remark(Check::NearNames, counted_apart(cell, &say!("it is nearly “{meant}”")));
            }
        }
    }

    /// Warns of the `pairs` that are not reported as slips or as the spellings of places.
    pub(super) fn warn_of_short_names(&self, pairs: &[(&str, &str)], ledger: &mut Ledger) {
        for (short, meant) in pairs.iter().take(MAX_REPORTED) {
            if !differ_by_initials(short, meant) && !self.rows.never_meet(short, meant) {
                ledger.remark(Check::NearNames, counted_apart(short, &say!("it is nearly “{meant}”")));
            }
        }
    }
}

/// The words of a name in a `cell` that has a number, a title or a word such as `for` too.
pub(super) fn name_in(cell: &str) -> Option<BTreeSet<String>> {
    let is_own = |word: &&str| word.len() == "I.".len() && word.ends_with('.') || !is_all(word, "beside-name");
    let is_factor = |word: &&str| word.strip_prefix(['x', 'х', '×']).is_some_and(|times| times.parse::<u8>().is_ok());
    let name = bare_name(cell).split(' ').filter(|word| is_own(word) && !is_factor(word)).collect::<Vec<_>>().join(" ");
    Some(folded_words(&name)).filter(|words| name != cell && !words.is_empty())
}

/// Whether a `word` is a `name`, perhaps with the ending of another case.
fn is_inflected(word: &str, name: &str) -> bool {
    let same = word.chars().zip(name.chars()).take_while(|(own, theirs)| own == theirs).count();
    word == name || (same > 2 && same + 1 >= name.chars().count() && same + 2 >= word.chars().count())
}
