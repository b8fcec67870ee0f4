//! Finds names that may be spellings of another.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Check, Ledger};
use saylau_draft::words::choices::{is_personal_name, role};
use saylau_draft::words::near::{
    differ_by_initials, differ_by_label, folded_words, in_brackets, is_cut, is_one_slip, may_be_local_spelling,
    may_be_rivals,
};
use saylau_draft::words::{answer, has_digit, match_key};
use saylau_sheets::alike::fold;
use saylau_sheets::nearest::distance;
use saylau_tally::message::say;

use super::{Doubt, Names, Origin, ask_if_same, counted_apart, list_pairs};

/// Names of up to this many characters are too short for one edit, or a missing word, to suggest a typo.
const SHORT_NAME: usize = 3;
/// Names of up to this many characters are too short for weaker signs of a typo, such as two edits.
const MEDIUM_NAME: usize = 6;
/// A name one edit away from a rival's is suspect if it is at least this many times rarer.
const LIKELY_TYPO_RARITY: u64 = 20;
/// A name two edits or some words away from a rival's is suspect if it is at least this many times rarer.
const POSSIBLE_TYPO_RARITY: u64 = 100;
/// A name on at most this many ballots needs only [`STRAY_RARITY`] to be suspect.
const STRAY_BALLOTS: u64 = 2;
/// How many times rarer than a similar name such a stray name must be, since small votes cannot show more.
const STRAY_RARITY: u64 = 3;
/// A name on a single ballot is odd beside one with this many.
const LONE_RARITY: u64 = 10;

/// Among more names, many share a word or a beginning by chance, as local lists do.
const MAX_LOOSELY_COMPARED: usize = 100;

impl Names<'_> {
    /// The names that end in brackets, by the key of what stands before those.
    pub(super) fn bracketed(&self) -> BTreeMap<String, Vec<&str>> {
        let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (name, (bare, _)) in self.votes.keys().filter_map(|name| Some((*name, in_brackets(name)?))) {
            all.entry(match_key(bare)).or_default().push(name);
        }
        all
    }

    /// On ranked ballots, suspects `name` of being a variant of another: it resembles a first
    /// preference but occurs only at later ranks, or the other adds something in brackets. Counted separately, one
    /// would miss the other's transfers.
    pub(super) fn variant<'d>(
        &'d self,
        name: &'d str,
        near: &[&'d str],
        bracketed: &BTreeMap<String, Vec<&'d str>>,
    ) -> Option<Doubt<'d>> {
        let (firsts, own) = (self.firsts.as_ref()?, folded_words(name));
        let is_like = |other: &&str| {
            let theirs = folded_words(other);
            let is_slip = !has_digit(name)
                && name.chars().count() > MEDIUM_NAME
                && own.iter().all(|word| word.chars().count() > 1)
                && is_one_slip(name, other);
            let is_part = !own.is_empty() && !theirs.is_empty() && (own.is_subset(&theirs) || theirs.is_subset(&own));
            firsts.contains(*other) && (is_part || is_slip)
        };
        let is_later = !firsts.contains(name) && self.total(name) > 1;
        let later = near.iter().copied().filter(|_| is_later).find(is_like);
        let longer = bracketed.get(&match_key(name)).into_iter().flatten().copied();
        let meant = longer.chain(later).find(|other| self.stand_together(name, other))?;
        Some(Doubt { name, why: say!("it is nearly “{meant}”"), meant: Some(meant), is_slight: false })
    }

    /// Suspects `name` of being a typo: it is close to a rival's name, and much rarer or never in the same station.
    pub(super) fn typo<'d>(&'d self, name: &'d str, near: &[&'d str]) -> Option<Doubt<'d>> {
        if self.origin == Origin::Totals {
            return None;
        }
        let (own, folded) = (self.total(name), fold(name));
        let is_like = |other: &&str| {
            let most = self.total(other);
            if (most, *other) <= (own, name) || !self.stand_together(name, other) {
                return false;
            }
            let (mine, theirs) = (folded_words(name), folded_words(other));
            let (only_mine, only_theirs) = (&mine - &theirs, &theirs - &mine);
            if differ_by_label(name, other) {
                return false;
            }
            // `Ash A.` beside `Ash Ann`.
            let is_initial = |word: &String| {
                word.chars().count() == 1 && !has_digit(word) && only_theirs.iter().any(|whole| whole.starts_with(word))
            };
            if only_mine.len() < mine.len() && !only_mine.is_empty() && only_mine.iter().all(is_initial) {
                return true;
            }
            let length = folded.chars().count();
            // A person's name may lack any of its words. An option with as many new words as old ones is another option.
            let is_near = is_personal_name(name)
                || is_personal_name(other)
                || only_mine.len() + only_theirs.len() < mine.intersection(&theirs).count();
            let is_part = is_near && !mine.is_empty() && (only_mine.is_empty() || only_theirs.is_empty());
            let times = match distance(&folded, &fold(other)) {
                // The last line of a file may be cut off in a name.
                _ if own == 1 && most > 1 && is_cut(name, other) => return true,
                1 if length > SHORT_NAME => LIKELY_TYPO_RARITY,
                2 if length > MEDIUM_NAME => POSSIBLE_TYPO_RARITY,
                _ if is_part && only_mine.is_empty() && only_theirs.is_empty() => 1,
                _ if is_part && length > SHORT_NAME && !self.law.are_lists => POSSIBLE_TYPO_RARITY,
                _ => return false,
            };
            own.saturating_mul(times) <= most
                || (own <= STRAY_BALLOTS && STRAY_RARITY * own <= most)
                || (own > STRAY_BALLOTS && times < POSSIBLE_TYPO_RARITY && self.rows.never_meet(name, other))
        };
        let meant = near.iter().copied().filter(is_like).max_by_key(|other| self.total(other))?;
        let is_far = distance(&folded, &fold(meant)) > 2
            && !is_cut(name, meant)
            && folded_words(name).len() != folded_words(meant).len();
        let is_slight = self.is_lenient() && (is_far || self.firsts.is_some());
        Some(Doubt { name, why: say!("it is nearly “{meant}”"), meant: Some(meant), is_slight })
    }

    /// Reports alike names that never share a place: as a question if joining them changes the outcome, else as a warning.
    pub(super) fn check_spellings_of_places(&self, near: &BTreeMap<&str, Vec<&str>>, ledger: &mut Ledger) {
        let fewest = if self.origin == Origin::Totals { 0 } else { STRAY_BALLOTS };
        let mut order: Vec<&str> = self
            .papers
            .iter()
            .flat_map(|paper| &paper.names)
            .copied()
            .filter(|name| self.total(name) > fewest && !self.is_confirmed(name))
            .collect();
        order.sort_by_cached_key(|name| std::cmp::Reverse(self.total(name)));
        let mut meant: BTreeMap<&str, &str> = BTreeMap::new();
        for name in order {
            let is_like = |other: &&&str| {
                meant.contains_key(**other)
                    && self.stand_together(name, other)
                    && may_be_local_spelling(name, other)
                    && (self.people.len() <= MAX_LOOSELY_COMPARED || distance(&fold(name), &fold(other)) < 2)
                    && self.rows.never_meet(name, other)
            };
            let usual = near[name].iter().find(is_like).map_or(name, |other| meant[other]);
            meant.entry(name).or_insert(usual);
        }
        let pairs: Vec<(&str, &str)> = meant.into_iter().filter(|(name, usual)| name != usual).collect();
        if self.are_cells && self.choices().decides() && self.depends_on_joining(&pairs) {
            ask_if_same(&self.file, &pairs, ledger);
        } else if !pairs.is_empty() {
            ledger.warn(
                Check::NearNames,
                say!(
                    "these names are counted apart, though they are alike and no place has both: {names}",
                    names = list_pairs(&pairs)
                ),
            );
        }
    }

    /// Whether a question may offer `--same` to make `name` the `meant` one.
    pub(super) fn may_ask_if_typo(&self, name: &str, meant: &str) -> bool {
        self.are_cells && self.choices().decides() && !may_be_rivals(name, meant)
    }

    /// Reports a name that is one slip from a more frequent one, or on a single ballot. Unless it is long and rare, or
    /// differs by initials, only if the outcome depends on it; such a slip is a question.
    pub(super) fn check_slips(&self, near: &BTreeMap<&str, Vec<&str>>, ledger: &mut Ledger) {
        let is_open = |name: &str| self.law.request.hints.same.iter().all(|(_, meant)| meant != name);
        for (at, paper) in self.papers.iter().enumerate().filter(|_| self.origin != Origin::Totals) {
            let votes = |name: &str| self.votes[name].get(&at).copied().unwrap_or(0);
            let contending = paper.votes.iter().max().map_or(0, |most| most / 2).max(LONE_RARITY);
            // Any single ballot has the same effect.
            let mut one_decides =
                (!self.choices().decides() || self.origin == Origin::Form || self.law.are_lists).then_some(false);
            for &name in paper.names.iter().filter(|name| is_open(name)) {
                let decides = |meant: &&&str| self.depends_on(&[(name, Some(meant))]);
                let is_typo =
                    |meant: &str| votes(name).saturating_mul(STRAY_RARITY) < votes(meant) && is_one_slip(name, meant);
                let is_likely = |meant: &&&str| {
                    (name.chars().count() > MEDIUM_NAME && is_typo(meant)) || differ_by_initials(name, meant)
                };
                let is_slip = |meant: &&&str| {
                    (votes(name), name) < (votes(meant), **meant)
                        && name.chars().count() >= SHORT_NAME
                        && !has_digit(name)
                        && (is_typo(meant) || (!self.law.are_lists && differ_by_initials(name, meant)))
                        && !differ_by_label(name, meant)
                };
                let tips_the_scale = || {
                    // The law treats rivals with equal votes alike.
                    let mut tried = BTreeSet::new();
                    let mut rivals = paper.names.iter().filter(|other| votes(other) >= contending);
                    rivals.any(|other| tried.insert((votes(other), role(other), answer(other))) && decides(&other))
                };
                if let Some(meant) = near[name].iter().filter(is_slip).find(decides) {
                    let why = say!("it is nearly “{meant}”");
                    if self.may_ask_if_typo(name, meant) && !self.is_confirmed(name) {
                        self.ask(Check::NearNames, name, &why, &[meant], true, ledger);
                    } else {
                        ledger.warn(Check::NearNames, counted_apart(name, &why));
                    }
                } else if votes(name) == 1 && role(name).is_none() && *one_decides.get_or_insert_with(tips_the_scale) {
                    ledger.warn(
                        Check::OddName,
                        counted_apart(name, &say!("it is on a single ballot, which could change the outcome")),
                    );
                } else if let Some(meant) = near[name].iter().filter(is_slip).find(is_likely) {
                    ledger.remark(Check::NearNames, counted_apart(name, &say!("it is nearly “{meant}”")));
                }
            }
        }
    }
}
