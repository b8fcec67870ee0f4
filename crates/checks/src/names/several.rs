//! Finds cells with several names that are counted as one candidate.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::keep_apart;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::DraftKind;
use saylau_draft::words::choices::{bare_name, is_personal_name};
use saylau_draft::words::figures::first_number;
use saylau_draft::words::{has, repeated, sum};
use saylau_statement::{DraftRule, Vote};
use saylau_tally::message::say;

use super::{Names, Origin, same_or_apart};

/// What people put between names, and what occurs within a name too.
const JOINERS: [&str; 9] = [",", ";", "/", "+", "&", "=", " and ", " и ", " және "];

/// Cells that look like several names are asked about if they have more than one in this many votes.
const LISTS_ONE_IN: u64 = 10;

/// A cell is split at no more of its spaces, since it may be a long comment.
const MAX_SPACES: usize = 12;

impl Names<'_> {
    /// Asks about typed cells that seem to have several names, unless they are `allowed`. Returns whether any do.
    pub(crate) fn ask_about_lists(&self, allowed: &[&str], ledger: &mut Ledger) -> bool {
        if !self.are_typed || self.choices().answers() {
            return false;
        }
        let mut lists = self.lists_of_known_names(allowed);
        if lists.is_empty() && allowed.is_empty() {
            lists = self.combinations();
        }
        let Some(first) = lists.first() else { return allowed.is_empty() && self.ask_about_numbers(ledger) };
        let ways = [
            Answer::advice(say!("If so, put | between them in the file.")),
            keep_apart(lists.iter().map(|name| Argument::same(name, name))),
        ];
        ledger.ask_about_name(
            Check::SeveralNames,
            first,
            self.file.clone(),
            say!("Is “{}” several names?", first),
            ways,
        );
        true
    }

    /// Asks about names that differ only in their number, as the items of `1. Ash; 2. Elm` and `1. Elm` do.
    fn ask_about_numbers(&self, ledger: &mut Ledger) -> bool {
        let numbered = self.votes.keys().filter(|name| name.starts_with(char::is_numeric) && !self.is_confirmed(name));
        let pairs: Vec<_> = numbered.map(|name| (*name, bare_name(name))).filter(|(name, bare)| name != bare).collect();
        // On a ballot paper, namesakes have different numbers too, but no two candidates have the same.
        let are_items = !repeated(pairs.iter().filter_map(|(name, bare)| name.strip_suffix(bare))).is_empty()
            && pairs.iter().all(|(name, _)| first_number(name) <= self.choices().seats.max(self.choices().votes_each));
        let Some(name) = repeated(pairs.iter().map(|(_, bare)| *bare)).pop_first().filter(|_| are_items) else {
            return false;
        };
        ledger.ask(
            Check::NearNames,
            &self.file,
            say!("“{name}” has several numbers. Is it one name?"),
            same_or_apart(&pairs),
        );
        true
    }

    /// The cells that are other names with a space between them, as a line break becomes, if they have many votes.
    fn lists_of_known_names(&self, allowed: &[&str]) -> Vec<&str> {
        let (names, has_several_votes) = (|| self.votes.keys().copied(), self.choices().votes_each > Some(1));
        let ends = repeated(names().flat_map(|name| halves(name).flatten()));
        let stands = |part: &str| self.votes.contains_key(part) || allowed.contains(&part);
        let are_initials =
            |part: &str| part.contains('.') && part.split(['.', ' ']).all(|word| word.chars().count() < 2);
        let recurs = |part: &str| ends.contains(part) && !are_initials(part);
        // Rivals may share a given name or a surname, but the same word is seldom both.
        let pairs: Option<Vec<_>> = names().map(|name| name.split_once(' ')).collect();
        let (firsts, others): (BTreeSet<_>, BTreeSet<_>) = pairs.into_iter().flatten().unzip();
        let are_surnames = has_several_votes && !firsts.is_disjoint(&others);
        let is_name = |part: &str| stands(part) || (recurs(part) && (are_surnames || is_personal_name(part)));
        // A cell is split at its commas only if each name also stands alone on some ballot.
        let has_people = |name: &str| {
            (has_several_votes && self.origin != Origin::Form && allowed.is_empty())
                && parts(name).iter().filter(|part| is_personal_name(part) && !has(part, "party")).count() > 1
        };
        let is_list = |name: &&str| {
            !(allowed.contains(name) || self.is_confirmed(name))
                && (has_people(name)
                    || is_written_as_list(name)
                    || halves(name).any(|parts| parts.into_iter().all(is_name)))
        };
        let lists: Vec<&str> = names().filter(is_list).collect();
        let are_many = (lists.len() > 1 || lists.len() == self.votes.len())
            && sum(lists.iter().map(|name| self.total(name)))
                > sum(names().map(|name| self.total(name))) / LISTS_ONE_IN;
        if are_many { lists } else { Vec::new() }
    }

    /// Warns if a part that several names share has at least as many ballots as the leading name. A shared surname
    /// (`Hill, Ann` and `Hill, Bo`) is no sign where the leader's name has that form too and surnames always come first.
    pub(super) fn warn_of_joined_names(&self, ledger: &mut Ledger) {
        if self.origin == Origin::Totals
            || self.choices().kind != DraftKind::Custom
            || self.choices().vote() == Vote::Lists
            || self.choices().answers()
        {
            return;
        }
        let Some(leader) = self.votes.keys().copied().max_by_key(|name| self.total(name)) else { return };
        let mut sharing: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        let (mut firsts, mut others) = (BTreeSet::new(), BTreeSet::new());
        for name in
            self.votes.keys().copied().filter(|name| self.law.request.hints.same.iter().all(|(_, said)| said != *name))
        {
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
        let could_lead = |names: &&Vec<&str>| {
            names.len() > 1 && sum(names.iter().map(|name| self.total(name))) >= self.total(leader)
        };
        let mut suspects = sharing.iter().filter(|(part, names)| **part != leader && could_lead(names));
        if let Some(name) = suspects.find_map(|(_, names)| names.iter().find(|name| parts(name).len() > 1)) {
            ledger.warn(Check::SeveralNames, say!(
                "“{name}” is counted as one name, and the outcome may depend on it; if it is several, put | between them in the file"
            ));
        }
    }

    /// The names on ballots for several seats that combine the same few parts. Unlike a surname, one of those stands
    /// first in one name and later in another.
    fn combinations(&self) -> Vec<&str> {
        let choices = self.choices();
        if !(choices.rule == Some(DraftRule::Plurality) && choices.seats > Some(1)) {
            return Vec::new();
        }
        let has_joiners = self.people.iter().any(|name| parts(name).len() > 1);
        let open = self.people.iter().filter(|name| !self.is_confirmed(name));
        let all: Vec<_> = open
            .map(|name| {
                (
                    *name,
                    if has_joiners {
                        parts(name)
                    } else {
                        name.split(' ').filter(|word| word.contains(char::is_alphanumeric)).collect()
                    },
                )
            })
            .collect();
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
        // People who share names have fewer combinations than there are words. All pairs of three names are as many.
        let is_dense = combined.len()
            + usize::from(has_joiners || (combined.len() == sets.len() && later.len() < members.len()))
            > members.len();
        let are_lists = combined.len() > 1 && mixed.any(|(_, parts)| is_dense || (has_joiners && parts.len() == 1));
        lists.filter(|_| are_lists).map(|(name, _)| *name).collect()
    }
}

/// The names that `cell` would list if every joiner in it separated two.
fn parts(cell: &str) -> Vec<&str> {
    let split =
        JOINERS.iter().fold(vec![cell], |parts, joiner| parts.iter().flat_map(|part| part.split(joiner)).collect());
    split.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// The two sides of each space in a name.
fn halves(name: &str) -> impl Iterator<Item = [&str; 2]> {
    name.match_indices(' ').take(MAX_SPACES).map(|(at, _)| [&name[..at], &name[at + 1..]])
}

/// Whether a cell numbers its items, or has them in brackets as programs do.
fn is_written_as_list(cell: &str) -> bool {
    let is_numbered = |(first, second): &(&str, &str)| {
        let items = cell.strip_prefix(first).and_then(|rest| rest.split_once(second));
        items.is_some_and(|(one, other)| {
            [one, other].iter().all(|item| item.trim_start().starts_with(char::is_alphabetic))
        })
    };
    [("1.", " 2."), ("1)", " 2)")].iter().any(is_numbered)
        || (cell.starts_with('[') && cell.ends_with(']') && ["',", "\",", "] ["].iter().any(|gap| cell.contains(gap)))
}
