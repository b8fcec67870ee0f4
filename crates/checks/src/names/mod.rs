//! Checks the names of a contest, on ballots and in totals alike. A value that is counted as a name and is none takes
//! votes from a real candidate.

mod alike;
mod forms;
mod odd;
mod several;
mod short;

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{add_parts, keep_apart};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::law::{Law, Tally};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{
    AGAINST_ALL, is_account_name, is_one_name, is_personal_name, role, stands_for_others,
};
use saylau_draft::words::near::{is_short_for, meant_by};
use saylau_draft::words::neighbours::near_names;
use saylau_draft::words::{abbreviates, answer, joined, sanitized, sum};
use saylau_statement::DraftRule;
use saylau_tally::message::{Message, say};

/// The most doubtful names that are reported at once.
const MAX_REPORTED: usize = 8;

/// Where names are written, which says how much a strange one means.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A clerk or a machine wrote one for each ballot.
    Ballots,
    /// Voters typed them, and people type anything.
    Form,
    /// Somebody has added up the votes under them, so a rare one is no slip of the hand.
    Totals,
}

/// What only the rows of a contest know of its names.
pub trait Rows {
    /// Whether no place has both names, as happens when each clerk keeps to one spelling.
    fn never_meet(&self, one: &str, other: &str) -> bool;
    /// The answer that leaves out the rows or the column of a name.
    fn leave_out(&self, name: &str) -> Option<Answer>;
    /// The file and line where a name first stands.
    fn location(&self, name: &str) -> Option<String>;
}

/// The names of a contest with their votes.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Names<'n> {
    file: String,
    papers: Vec<Tally<'n>>,
    /// The votes of each name, by the index of its constituency.
    votes: BTreeMap<&'n str, BTreeMap<usize, u64>>,
    /// The names that are neither answers nor lines such as "against all".
    people: Vec<&'n str>,
    origin: Origin,
    rows: &'n dyn Rows,
    law: &'n Law<'n>,
    /// On ranked ballots, the names that some ballot has first.
    pub firsts: Option<BTreeSet<&'n str>>,
    /// The names that have a candidate's code beside them.
    pub coded: BTreeSet<&'n str>,
    /// Whether a column names one candidate, whom the answers are about.
    pub is_about_one: bool,
    /// Whether each name is a single cell, so that `--same` can refer to it.
    pub are_cells: bool,
    /// Whether lines of a protocol stand among the names.
    pub is_protocol: bool,
    /// Whether people typed them on ballots, even if those were read as a table.
    pub are_typed: bool,
    /// Whether the engine compares the sum of their votes with stated valid ballots.
    pub has_valid: bool,
}

/// Why a name is suspect, and which may be meant.
struct Doubt<'d> {
    name: &'d str,
    why: Message,
    meant: Option<&'d str>,
    /// Whether a warning is enough.
    is_slight: bool,
}

impl Doubt<'_> {
    fn check(&self) -> Check {
        if self.meant.is_some() { Check::NearNames } else { Check::OddName }
    }
}

impl<'n> Names<'n> {
    pub fn new(file: String, papers: Vec<Tally<'n>>, origin: Origin, rows: &'n dyn Rows, law: &'n Law) -> Self {
        let mut votes: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
        for (at, paper) in papers.iter().enumerate() {
            for (name, own) in paper.names.iter().zip(&paper.votes) {
                votes.entry(*name).or_default().insert(at, *own);
            }
        }
        let people = votes.keys().copied().filter(|name| role(name).is_none()).collect();
        Self {
            file,
            people,
            papers,
            votes,
            origin,
            rows,
            law,
            firsts: None,
            coded: BTreeSet::new(),
            is_about_one: false,
            are_cells: true,
            is_protocol: false,
            has_valid: false,
            are_typed: origin != Origin::Totals,
        }
    }

    /// Checks names that were taken as found.
    pub fn check(&self, ledger: &mut Ledger) {
        if self.ask_about_lists(&[], ledger) {
            return;
        }
        self.warn_of_joined_names(ledger);
        let near = near_names(self.votes.keys().copied());
        let open = near.iter().filter(|(name, _)| {
            !self.is_confirmed(name) && (self.origin != Origin::Form || role(name) != Some("write-in"))
        });
        let (usual, bracketed) = (self.usual(), self.bracketed());
        let doubts = open.filter_map(|(name, near)| {
            self.variant(name, near, &bracketed).or_else(|| self.typo(name, near)).or_else(|| self.oddity(name, &usual))
        });
        let (mut slight, grave): (Vec<_>, Vec<_>) = doubts.partition(|doubt| {
            // Further words may make another option of a poll, so there it stays a warning.
            let is_spelling = |meant: &str| {
                self.firsts.is_some()
                    || is_personal_name(meant) && is_one_name(meant)
                    || is_personal_name(doubt.name) && !meant.contains(' ')
            };
            let decides = |meant| {
                is_spelling(meant)
                    && self.may_ask_if_typo(doubt.name, meant)
                    && self.depends_on_joining(&[(doubt.name, meant)])
            };
            doubt.is_slight && !doubt.meant.is_some_and(decides)
        });
        let short = self.short_names(&near);
        if self.ask_about_short_names(&short, &grave, ledger) {
            return;
        }
        slight.sort_by_key(|doubt| doubt.meant.is_none());
        slight
            .iter()
            .take(MAX_REPORTED)
            .for_each(|doubt| ledger.warn(doubt.check(), counted_apart(doubt.name, &doubt.why)));
        grave
            .iter()
            .take(MAX_REPORTED)
            .for_each(|doubt| self.ask(doubt.check(), doubt.name, &doubt.why, doubt.meant.as_slice(), true, ledger));
        if grave.is_empty() {
            self.check_spellings_of_places(&near, ledger);
            self.check_slips(&near, ledger);
            self.warn_of_short_names(&short, ledger);
            self.warn_of_worded_names(ledger);
            self.warn_of_other_forms(ledger);
        }
    }

    /// Asks about a name that is none of those `allowed`.
    pub fn ask_about_unlisted(&self, name: &str, why: &Message, allowed: &[&str], ledger: &mut Ledger) {
        let meant = meant_by(name, allowed);
        let is_short = matches!(meant[..], [full] if is_short_for(name, full)) && !self.choices().answers();
        ledger.propose_full_name(name, is_short.then(|| meant[0]));
        self.ask(Check::UnlistedName, name, why, &meant, false, ledger);
    }

    fn ask(&self, check: Check, name: &str, why: &Message, meant: &[&str], may_stand: bool, ledger: &mut Ledger) {
        let same = |meant: &str, meaning| Answer::new([Argument::same(name, meant)], meaning);
        let unnamed = |meaning| Answer::new([Argument::same(name, "NAME").with_placeholder()], meaning);
        let opposite =
            || self.votes.keys().find(|other| answer(other).is_some_and(|is_yes| Some(is_yes) != answer(name)));
        let mut ways = match (answer(name), meant) {
            _ if self.choices().answers() => {
                let written = |word| {
                    self.votes.keys().find(|own| **own != name && answer(own) == answer(word)).map_or(word, |own| *own)
                };
                ["Yes", "No"].map(|word| same(written(word), say!("another word for this answer"))).into()
            }
            (Some(is_yes), _) => match opposite().map(|other| if is_yes { (name, *other) } else { (*other, name) }) {
                Some((yes, no)) => vec![
                    Answer::new(
                        [Argument::same(yes, "NAME").with_placeholder(), Argument::same(no, AGAINST_ALL)],
                        say!("for and against NAME, who stands alone"),
                    ),
                    Answer::advice(say!(
                        "For a vote on a question, use --rule question in place of --kind and any other --rule."
                    )),
                ],
                None if is_yes => vec![unnamed(say!("votes for NAME, who stands alone"))],
                None => vec![same(AGAINST_ALL, say!("votes against all candidates"))],
            },
            (None, []) => vec![unnamed(say!("another spelling of NAME"))],
            (None, _) => {
                meant.iter().take(MAX_REPORTED).map(|one| same(one, say!("another spelling of this name"))).collect()
            }
        };
        let is_spelling = !meant.is_empty() || answer(name).is_some();
        ways.insert(
            if is_spelling { ways.len() } else { 0 },
            Answer::new([Argument::invalid(name)], say!("a spoilt ballot")),
        );
        if !self.choices().answers() && stands_for_others(name) {
            let meaning = say!("valid votes for lists or candidates that are not named; they win no seat");
            ways.insert(0, Answer::new([Argument::new("others", name)], meaning));
        }
        ways.extend(may_stand.then(|| same(name, say!("a candidate or list of this name"))));
        if self.choices().rule == Some(DraftRule::Plurality) && answer(name) == Some(false) {
            ways.push(Answer::advice(say!(
                "Under --rule plurality, votes against all stop nobody. If they should, use --rule majority."
            )));
        }
        let at = if (is_account_name(name) || (self.is_protocol && may_stand)) && !abbreviates(name, "spoilt") {
            0
        } else {
            ways.len()
        };
        ways.splice(at..at, self.rows.leave_out(name));
        let question = match self.origin {
            Origin::Totals => say!("What is “{name}”? It has {} {0|vote|votes}, and {why}.", self.total(name)),
            // The figure would leave out the ballots with several marks.
            Origin::Ballots if !self.choices().has_one_vote() => {
                say!("What is “{name}”? It is among the choices, and {why}.")
            }
            _ => say!("What is “{name}”? It is on {} {0|ballot|ballots}, and {why}.", self.total(name)),
        };
        // Finding a line takes another pass through the ballots.
        let line = (!ledger.has_unknown_names()).then(|| self.rows.location(name)).flatten();
        ledger.ask_about_name(check, name, line.unwrap_or_else(|| self.file.clone()), question, ways);
    }

    fn choices(&self) -> &DraftChoices {
        &self.law.request.choices
    }

    fn is_confirmed(&self, name: &str) -> bool {
        self.law.request.hints.explains(name)
    }

    /// Whether a doubt that rests on a name's looks only warns.
    fn is_lenient(&self) -> bool {
        self.origin == Origin::Form && self.choices().kind == DraftKind::Custom
    }

    fn total(&self, name: &str) -> u64 {
        sum(self.votes[name].values().copied())
    }

    fn stand_together(&self, one: &str, other: &str) -> bool {
        self.votes[one].keys().any(|paper| self.votes[other].contains_key(paper))
    }

    /// Whether the outcome changes if the votes of each first name go to the second, or else are spoilt.
    fn depends_on(&self, moves: &[(&str, Option<&str>)]) -> bool {
        let papers: BTreeSet<&usize> = moves.iter().flat_map(|(name, _)| self.votes[name].keys()).collect();
        papers.into_iter().map(|at| &self.papers[*at]).any(|paper| {
            let (mut votes, mut invalid) = (paper.votes.clone(), paper.invalid);
            let at = |name: &str| paper.names.iter().position(|other| *other == name);
            for (from, to) in moves.iter().filter_map(|(from, to)| Some((at(from)?, to))) {
                let own = std::mem::take(&mut votes[from]);
                let to = to.map_or(&mut invalid, |to| &mut votes[at(to).unwrap_or(from)]);
                *to = to.saturating_add(own);
            }
            paper.changes_outcome(&votes, invalid)
        })
    }

    /// Whether one vote for a further `name` changes the outcome.
    pub(crate) fn depends_on_vote_for(&self, name: &str) -> bool {
        self.papers.iter().any(|paper| paper.depends_on_rival(name, 1))
    }

    /// Whether the outcome changes if the names of each pair are one.
    fn depends_on_joining(&self, pairs: &[(&str, &str)]) -> bool {
        self.depends_on(&pairs.iter().map(|(name, meant)| (*name, Some(*meant))).collect::<Vec<_>>())
    }

    /// Whether the outcome changes if the figures of a name are no ballots at all.
    fn depends_on_figures_of(&self, name: &str) -> bool {
        self.votes[name].keys().map(|at| &self.papers[*at]).any(|paper| {
            let others =
                paper.names.iter().zip(&paper.votes).map(|(other, votes)| if *other == name { 0 } else { *votes });
            paper.changes_outcome(&others.collect::<Vec<_>>(), paper.invalid)
        })
    }
}

/// Asks whether the names of each pair are one.
pub(crate) fn ask_if_same(file: &str, pairs: &[(&str, &str)], ledger: &mut Ledger) {
    let names = list_pairs(pairs);
    ledger.ask(
        Check::NearNames,
        file,
        say!("No place has both of these names, and the outcome depends on it: {names}. Are they the same?"),
        same_or_apart(pairs),
    );
}

pub(super) fn same_or_apart(pairs: &[(&str, &str)]) -> [Answer; 2] {
    [
        add_parts(pairs.iter().map(|(one, other)| Argument::same(one, other))),
        keep_apart(pairs.iter().map(|(one, _)| Argument::same(one, one))),
    ]
}

pub(super) fn list_pairs(pairs: &[(&str, &str)]) -> Message {
    sanitized(&joined(pairs.iter().map(|(one, other)| say!("“{one}” and “{other}”")), "; "))
}

/// The warning that a doubtful `name` is counted as it stands, and `why` it is doubtful.
fn counted_apart(name: &str, why: &Message) -> Message {
    say!("“{name}” is counted as a choice of its own, although {why}; --same or --invalid says what it is")
}
