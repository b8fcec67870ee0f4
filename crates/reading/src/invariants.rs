//! The invariants of every count: a figure counts once, totals are never added, and account lines are not choices.
//!
//! Every reading is tested against all of them. Findings become notes, and what only the user can decide becomes a
//! [`Doubt`], with the effect of each answer.

mod called;
mod choices;
mod contests;
mod divisions;
mod places;
mod regions;
mod suspects;

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};
use saylau_tally::message::{Message, say};

use crate::column::{Column, Groups};
use crate::facts::{Fact, Facts, Name};
use crate::grid::{Aside, Class};
use crate::sums::{BIT, bits};
use crate::tolerance::{TRACE, ratio};
use crate::words::{Account, Word};
use crate::{ROWS, index};

/// A table with up to this many rows is taken to be typed by hand.
const HAND_TYPED_ROWS: u32 = 100;

/// Up to this many rows may repeat a place by mistake without raising a question.
const FEW_REPEATS: usize = 3;

/// The totals of one contest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sums {
    /// The contest's index in [`Facts::contests`].
    pub contest: u32,
    /// The index and total votes of each choice, in order of first occurrence.
    pub options: Vec<(u32, u64)>,
    /// The totals of the account lines, such as invalid ballots.
    pub accounts: Vec<(Account, u64)>,
}

/// A question that only the user can answer, with the effect of each answer.
pub struct Doubt {
    /// The question.
    pub question: Message,
    /// Each answer with its effect. The first is the default, used if the result hardly depends on the answer.
    pub answers: Vec<(Message, Change)>,
}

/// The effect of an answer on the figures that are counted.
pub enum Change {
    /// No change.
    None,
    /// Merges choices: maps (contest, choice) to the choice that receives its votes.
    Join(FxHashMap<(u32, u32), u32>),
    /// Drops these (contest, choice) pairs.
    WithoutChoices(FxHashSet<(u32, u32)>),
    /// Gives the figures of each listed row to a new choice with this name.
    Renamed(FxHashMap<u32, String>),
    /// Keeps only these choices, renames them and merges those of one name. Contests that share a row are merged too.
    Called(Vec<(u32, String)>),
    /// Merges all contests into one.
    Together,
    /// Drops the votes that have no choice name.
    WithoutNameless,
    /// Counts the votes that have no choice name as one more choice.
    Nameless,
    /// Treats this choice as a real one, although its name looks like an account line.
    Named(u32),
    /// Drops these places.
    WithoutPlaces(FxHashSet<u32>),
    /// Drops all places but this one.
    OnlyPlace(u32),
    /// Counts these excluded figures after all.
    With(Vec<Fact>),
    /// Counts these excluded figures after all, as different places that share a name with others.
    OtherPlaces(Vec<Fact>),
    /// Splits each contest by party, as in a primary.
    Apart,
    /// Splits contests by row: the group index of each row, and the title of each group.
    RowsApart(Vec<u32>, Vec<String>),
    /// Treats equal names under different parties as different candidates.
    Namesakes,
    /// Makes each place a contest of its own or, if the list has an entry for it, part of that place's contest.
    PlacesApart(Vec<u32>),
}

impl Change {
    /// The change that splits contests by the values of a column.
    pub(crate) fn by(column: &Column) -> Self {
        let groups = Groups::by(&[column], column.cells.len());
        Self::RowsApart(
            groups.of.to_vec(),
            groups.first.iter().map(|row| column.name_of(*row as usize).to_owned()).collect(),
        )
    }

    /// The first row that the change affects; `None` for changes to the whole table.
    pub(crate) fn row(&self, facts: &Facts) -> Option<u32> {
        let changes = |fact: &&Fact| match self {
            Self::Join(same) => same.get(&(fact.contest, fact.choice)).is_some_and(|other| *other != fact.choice),
            Self::WithoutChoices(choices) => choices.contains(&(fact.contest, fact.choice)),
            Self::WithoutNameless => {
                facts.choices[fact.choice as usize].text.is_empty()
                    && facts.contests[fact.contest as usize].account.is_none()
            }
            Self::Renamed(rows) => rows.contains_key(&fact.row),
            Self::Named(choice) => fact.choice == *choice,
            Self::WithoutPlaces(places) => places.contains(&fact.place),
            Self::OnlyPlace(place) => fact.place == *place,
            _ => false,
        };
        match self {
            Self::With(more) | Self::OtherPlaces(more) => more.first(),
            _ => facts.list.iter().find(changes),
        }
        .map(|fact| fact.row)
    }

    /// Applies the change to a copy of the facts.
    pub fn of<'t>(&self, facts: &Facts<'t>) -> Facts<'t> {
        let mut facts = facts.clone();
        match self {
            Self::None => {}
            Self::Join(same) => {
                for fact in &mut facts.list {
                    fact.choice = same.get(&(fact.contest, fact.choice)).copied().unwrap_or(fact.choice);
                }
            }
            Self::WithoutChoices(choices) => facts.list.retain(|fact| !choices.contains(&(fact.contest, fact.choice))),
            Self::Renamed(rows) => {
                for fact in &mut facts.list {
                    if let Some(name) = rows.get(&fact.row) {
                        fact.choice = index(facts.choices.len());
                        facts.choices.push(Name::new(name.as_str()));
                    }
                }
            }
            Self::Called(names) => {
                facts.rename(names);
                facts.one_contest_a_row();
            }
            Self::Together => {
                facts.contests = vec![Name::new("")];
                facts.list.iter_mut().for_each(|fact| fact.contest = 0);
            }
            Self::WithoutNameless => {
                let Facts { list, choices, .. } = &mut facts;
                list.retain(|fact| !choices[fact.choice as usize].text.is_empty());
            }
            Self::Nameless => {
                for choice in facts.choices.iter_mut().filter(|choice| choice.text.is_empty()) {
                    *choice = Name { text: "(without a name)".to_owned(), account: None };
                }
            }
            Self::Named(choice) => facts.choices[*choice as usize].account = None,
            Self::WithoutPlaces(places) => facts.list.retain(|fact| !places.contains(&fact.place)),
            Self::OnlyPlace(place) => facts.list.retain(|fact| fact.place == *place),
            Self::With(more) | Self::OtherPlaces(more) => {
                facts.namesakes |= matches!(self, Self::OtherPlaces(_));
                facts.list.extend(more);
                facts.list.sort_by_key(|fact| fact.row);
            }
            Self::Apart => facts.apart(&facts.parts.clone(), |fact| fact.part),
            Self::RowsApart(rows, names) => facts.apart(names, |fact| rows[fact.row as usize]),
            Self::Namesakes => facts.namesakes_apart(),
            Self::PlacesApart(with) => {
                let names: Vec<String> =
                    (0..).take(facts.places.count()).map(|place| facts.places.name(place)).collect();
                facts.apart(&names, |fact| with.get(fact.place as usize).copied().unwrap_or(fact.place));
            }
        }
        facts
    }
}

/// A mismatch between a choice's stated total and the sum over its places.
#[derive(Clone, Debug)]
pub struct Misfit {
    /// The name of the choice.
    pub choice: String,
    /// The stated total.
    pub said: u64,
    /// The sum of the places.
    pub made: u64,
}

/// The outcome of testing figures against the invariants: what counts, the totals, and what to tell or ask the user.
pub struct Judged<'t> {
    /// The figures that count, without duplicates and totals.
    pub facts: Facts<'t>,
    /// The totals of each contest.
    pub contests: Vec<Sums>,
    /// The rows that are not counted as data, each with its class.
    pub classes: Vec<(u32, Class)>,
    /// Findings to report to the user.
    pub notes: Vec<Message>,
    /// Questions that only the user can answer.
    pub doubts: Vec<Doubt>,
    /// An unresolved question about subtotals, such as a stated total that the places do not add up to.
    pub open: Option<Message>,
    /// A grand total that differs from the sum of the places.
    pub misfit: Option<Misfit>,
}

/// Applies the invariants: removes duplicates and totals, separates account lines from choices, and sums each contest.
pub fn judge(facts: Facts<'_>) -> Judged<'_> {
    let mut judged = Judged {
        facts,
        contests: Vec::new(),
        classes: Vec::new(),
        notes: Vec::new(),
        doubts: Vec::new(),
        open: None,
        misfit: None,
    };
    if !judged.facts.ballots {
        judged.remove_subtotals_of_one_label();
        if !judged.facts.namesakes {
            judged.remove_duplicates();
        }
        judged.remove_total_contests();
        judged.remove_total_places();
    }

    judged.sum_contests();
    judged
}

/// With up to this much evidence, equal figures are taken for chance.
const SUSPECTED_COPY_EVIDENCE: u64 = 4 * BIT;

/// With more evidence than this, repeated figures are copies and not chance.
const COPY_EVIDENCE: u64 = 24 * BIT;

impl Judged<'_> {
    /// Removes duplicates, so that each (place, contest, choice) counts once. Equal figures are copies; different ones
    /// are parts to add up, unless a polling station repeats, whose later rows are set aside.
    fn remove_duplicates(&mut self) {
        let Facts { list, places, .. } = &self.facts;
        let station = places.station();
        // In a wide table, a polling station has one row with all its votes.
        let wide = self.facts.several_a_row();
        // If no figure exceeds 1, the rows are marked ballots.
        let marks = list.iter().all(|fact| fact.figure < 2);
        let poll =
            station.is_some() || (wide && !marks && places.columns.iter().any(|column| Word::Poll.heads(&column.name)));
        let named = if poll && station.is_none() { places.without_numbers() } else { Vec::new() };
        let place = |fact: &Fact| named.get(fact.place as usize).copied().unwrap_or(fact.place);
        let key = |fact: &Fact| {
            u128::from(station.map_or_else(|| place(fact), |at| places.code(fact.place, at))) << 96
                | u128::from(fact.contest) << 64
                | u128::from(fact.choice) << 32
                | u128::from(fact.part)
        };
        if list.par_windows(2).with_min_len(ROWS).all(|pair| key(&pair[0]) < key(&pair[1])) {
            return;
        }
        // The sort is cheap, because rows are nearly always sorted by place already.
        let mut order: Vec<(u128, u32)> = list.iter().zip(0..).map(|(fact, at)| (key(fact), at)).collect();
        order.sort_unstable();
        let (mut weight, mut copies, mut first, mut once) = (0, 0, None, 0_usize);
        let (mut other, mut again, mut same) = (0_usize, FxHashSet::default(), FxHashSet::default());
        for group in order.chunk_by(|one, other| one.0 == other.0) {
            if group.len() == 1 {
                once += 1;
                continue;
            }
            let fact = |at: usize| &list[group[at].1 as usize];
            if (1..group.len()).any(|at| fact(at).figure != fact(0).figure) {
                if !poll {
                    return self.remove_repeated_runs();
                }
                if station.is_some_and(|station| places.code(fact(0).place, station) == 0) {
                    continue;
                }
                other += 1;
                again.extend((1..group.len()).map(|at| fact(at).row).filter(|row| *row != fact(0).row));
                continue;
            }
            same.extend((1..group.len()).map(|at| fact(at).row).filter(|row| *row != fact(0).row));
            weight += bits(fact(0).figure);
            copies += usize::from(fact(0).figure > 0);
            first.get_or_insert((fact(0).row, fact(1).row));
        }
        if other > 0 {
            // In a large table, something else is likely to distinguish the rows.
            if station.is_none() && list.last().is_some_and(|fact| fact.row > HAND_TYPED_ROWS) {
                return;
            }
            // In a long layout where most keys repeat, the repeats are parts and stay.
            if wide || other < once {
                let gone = self.remove_facts(Class::SetAside(Aside::Again), |fact| again.contains(&fact.row));
                // A mistake happens once or twice; many repeats may be different places with the same names.
                if again.len() > FEW_REPEATS {
                    let question = say!(
                        "{} {0|row has|rows have} the place of an earlier row and other figures. Are they other places?",
                        again.len()
                    );
                    let answers = vec![(say!("no"), Change::None), (say!("yes"), Change::OtherPlaces(gone))];
                    self.doubts.push(Doubt { question, answers });
                }
            }
            if wide {
                self.remove_facts(Class::Copy, |fact| same.contains(&fact.row));
            }
            return;
        }
        // Small figures may be equal by chance.
        let Some((first, again)) = first.filter(|_| weight > SUSPECTED_COPY_EVIDENCE || once == 0) else { return };
        // They are certainly copies if every figure repeats, or too many for a mistake.
        let are_copies = weight > COPY_EVIDENCE || once == 0;
        let mut repeated = vec![false; list.len()];
        for group in order.chunk_by(|one, other| one.0 == other.0) {
            for (_, at) in &group[1..] {
                repeated[*at as usize] = true;
            }
        }
        let class = if poll && !are_copies { Class::SetAside(Aside::Again) } else { Class::Copy };
        let mut repeated = repeated.into_iter();
        let gone = self.remove_facts(class, |_| repeated.next() == Some(true));
        let (first, again) = (first + 1, again + 1);
        if are_copies {
            self.notes.push(say!("{copies} {copies|figure appears|figures appear} twice, first in rows {first} and {again}; each counts once"));
        } else if !poll {
            let question = say!("Rows {first} and {again} have the same figure. Does it count only once?");
            self.doubts.push(Doubt {
                question,
                answers: vec![(say!("yes"), Change::None), (say!("no"), Change::OtherPlaces(gone))],
            });
        }
    }

    /// Removes runs of three large figures that repeat an earlier run, and asks about them. Among the unnamed parts of
    /// a place one figure may repeat by chance, but three in a row do not.
    fn remove_repeated_runs(&mut self) {
        let list = &self.facts.list;
        let (mut seen, mut repeated) = (FxHashSet::default(), vec![false; list.len()]);
        for (at, run) in list.windows(3).enumerate() {
            let is_large = run.iter().map(|fact| bits(fact.figure)).sum::<u64>() > COPY_EVIDENCE;
            if is_large
                && !seen.insert(
                    [run[0], run[1], run[2]]
                        .map(|fact| (fact.place, fact.contest, fact.choice, fact.part, fact.figure)),
                )
            {
                repeated[at..at + 3].fill(true);
            }
        }
        let votes = |again: bool| -> u128 {
            list.iter().zip(&repeated).filter(|(_, is)| **is == again).map(|(fact, _)| u128::from(fact.figure)).sum()
        };
        if ratio(votes(true), votes(false)) > TRACE {
            let mut repeated = repeated.into_iter();
            let gone = self.remove_facts(Class::Copy, |_| repeated.next() == Some(true));
            let question = say!(
                "{} {0|figure repeats an earlier one|figures repeat earlier ones}, row after row. Do they count only once?",
                gone.len()
            );
            self.doubts.push(Doubt {
                question,
                answers: vec![(say!("yes"), Change::None), (say!("no"), Change::OtherPlaces(gone))],
            });
        }
    }

    /// Removes and returns the facts for which `out` is true. Rows that have no facts left get `class`.
    fn remove_facts(&mut self, class: Class, mut out: impl FnMut(&Fact) -> bool) -> Vec<Fact> {
        let mut gone = Vec::new();
        self.facts.list.retain(|fact| {
            let leaves = out(fact);
            if leaves {
                gone.push(*fact);
            }
            !leaves
        });
        if !gone.is_empty() {
            let mut rows: FxHashSet<u32> = gone.iter().map(|fact| fact.row).collect();
            for fact in &self.facts.list {
                rows.remove(&fact.row);
            }
            let mut rows: Vec<u32> = rows.into_iter().collect();
            rows.sort_unstable();
            self.classes.extend(rows.into_iter().map(|row| (row, class)));
        }
        gone
    }
}
