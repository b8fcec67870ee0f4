//! What holds in every count: a figure counts once, sums are never added, and what stands for nobody is no choice.
//!
//! Every reading is held against all of them. What they found is said, and what only a person can know is a [`Doubt`] with what each answer changes.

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

/// So many rows are a list that a person has written.
const LISTED: u32 = 100;

/// So many rows may repeat a place by mistake.
const FEW: usize = 3;

/// What a contest comes to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sums {
    /// Its number among the contests of the facts.
    pub contest: u32,
    /// The choices in the order in which they come, by number, with their votes.
    pub options: Vec<(u32, u64)>,
    /// Ballots that stand for nobody.
    pub accounts: Vec<(Account, u64)>,
}

/// What only a person can know.
pub struct Doubt {
    /// The question.
    pub question: Message,
    /// Each answer with what it changes, the one that is taken where it hardly matters first.
    pub answers: Vec<(Message, Change)>,
}

/// What an answer changes in the figures that count.
pub enum Change {
    /// Nothing.
    None,
    /// These choices of a contest are others of it.
    Join(FxHashMap<(u32, u32), u32>),
    /// These choices, each with its contest, are none.
    WithoutChoices(FxHashSet<(u32, u32)>),
    /// The figures of these rows are those of new choices.
    Renamed(FxHashMap<u32, String>),
    /// Only these choices count, by other names, and those of one name are one. So are the contests of a row.
    Called(Vec<(u32, String)>),
    /// All contests are one.
    Together,
    /// Votes without a name are nobody's.
    WithoutNameless,
    /// Votes without a name are those of one more choice.
    Nameless,
    /// This choice is one, whatever it's called.
    Named(u32),
    /// These places don't count.
    WithoutPlaces(FxHashSet<u32>),
    /// Only this place counts.
    OnlyPlace(u32),
    /// These figures count, too.
    With(Vec<Fact>),
    /// The same, for their places are others than those of the same name.
    OtherPlaces(Vec<Fact>),
    /// Each row belongs to a contest of its part.
    Apart,
    /// Each row belongs to the contest of this number and name.
    RowsApart(Vec<u32>, Vec<String>),
    /// Whoever has the same name in another part is somebody else.
    Namesakes,
    /// Each place decides for itself, or together with the place that is listed for it.
    PlacesApart(Vec<u32>),
}

impl Change {
    /// Each name in a column is a contest.
    pub(crate) fn by(column: &Column) -> Self {
        let groups = Groups::by(&[column], column.cells.len());
        Self::RowsApart(
            groups.of.to_vec(),
            groups.first.iter().map(|row| column.name_of(*row as usize).to_owned()).collect(),
        )
    }

    /// The first row that it changes, where it is about few.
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

    /// The figures that follow.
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

/// What a total says of a choice, whose places make something else.
#[derive(Clone, Debug)]
pub struct Misfit {
    /// The name of the choice.
    pub choice: String,
    /// The stated total.
    pub said: u64,
    /// The sum of the places.
    pub made: u64,
}

/// Figures under the invariants.
pub struct Judged<'t> {
    /// The figures that count.
    pub facts: Facts<'t>,
    /// What the contests come to.
    pub contests: Vec<Sums>,
    /// The rows that are counted otherwise than as data.
    pub classes: Vec<(u32, Class)>,
    /// What was found.
    pub notes: Vec<Message>,
    /// What only a person can know.
    pub doubts: Vec<Doubt>,
    /// A stated sum that the places don't make.
    pub open: Option<Message>,
    /// A total of all places that is not their sum.
    pub misfit: Option<Misfit>,
}

/// Holds figures against the invariants.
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
        if !judged.facts.namesakes {
            judged.once();
        }
        judged.without_sums_of_contests();
        judged.without_sums();
    }

    judged.without_accounts();
    judged
}

impl Judged<'_> {
    /// A figure of a place, contest and choice counts once. The same figures again are copies; different ones are parts.
    fn once(&mut self) {
        let Facts { list, places, .. } = &self.facts;
        let station = places.station();
        // A polling station has one row with all its votes.
        let wide = self.facts.several_a_row();
        // Where nobody has more than one vote, rows are ballots with marks.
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
        // Where rows are sorted by place, as nearly always, this is nearly done before it begins.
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
                    return self.blocks_again();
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
            // In a long table something else tells them apart.
            if station.is_none() && list.last().is_some_and(|fact| fact.row > LISTED) {
                return;
            }
            // What else comes again are parts.
            if wide || other < once {
                let gone = self.leave(Class::SetAside(Aside::Again), |fact| again.contains(&fact.row));
                // A slip comes once or twice; the names of many are those of others elsewhere.
                if again.len() > FEW {
                    let question = say!(
                        "{} {0|row has|rows have} the place of an earlier row and other figures. Are they other places?",
                        again.len()
                    );
                    let answers = vec![(say!("no"), Change::None), (say!("yes"), Change::OtherPlaces(gone))];
                    self.doubts.push(Doubt { question, answers });
                }
            }
            if wide {
                self.leave(Class::Copy, |fact| same.contains(&fact.row));
            }
            return;
        }
        // Small figures may be equal by chance.
        let Some((first, again)) = first.filter(|_| weight > 4 * BIT || once == 0) else { return };
        // All figures twice, or so many that it is no slip.
        let are_copies = weight > 24 * BIT || once == 0;
        let mut repeated = vec![false; list.len()];
        for group in order.chunk_by(|one, other| one.0 == other.0) {
            for (_, at) in &group[1..] {
                repeated[*at as usize] = true;
            }
        }
        let class = if poll && !are_copies { Class::SetAside(Aside::Again) } else { Class::Copy };
        let mut repeated = repeated.into_iter();
        let gone = self.leave(class, |_| repeated.next() == Some(true));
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

    /// Where the parts of a place have no names, one large figure may come again by chance. Three in a row don't.
    fn blocks_again(&mut self) {
        let list = &self.facts.list;
        let (mut seen, mut repeated) = (FxHashSet::default(), vec![false; list.len()]);
        for (at, run) in list.windows(3).enumerate() {
            let is_large = run.iter().map(|fact| bits(fact.figure)).sum::<u64>() > 24 * BIT;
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
            let gone = self.leave(Class::Copy, |_| repeated.next() == Some(true));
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

    /// Leaves figures out, and gives their rows a class where nothing of them is left. They are given back.
    fn leave(&mut self, class: Class, mut out: impl FnMut(&Fact) -> bool) -> Vec<Fact> {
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
