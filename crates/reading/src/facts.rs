//! Figures with what they are of: all forms of tables end in these, so that the invariants are written once.

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};

use crate::column::{Column, Groups, Kind};
use crate::tolerance::{NEGLIGIBLE, ratio};
use crate::words::{self, Account, Word};
use crate::{ROWS, index};

/// What ballots without a valid vote are called whose row has no name.
#[doc(hidden)]
pub const NAMELESS: &str = "(no choice)";

/// A figure of a place, contest and choice.
#[derive(Clone, Copy, Debug)]
pub struct Fact {
    /// The row of data it stands in.
    pub row: u32,
    /// Its place.
    pub place: u32,
    /// Its contest.
    pub contest: u32,
    /// Its choice.
    pub choice: u32,
    /// What else may tell two figures of a choice apart, such as the party it stands for.
    pub part: u32,
    /// The figure.
    pub figure: u64,
}

/// The names of places: a cell for each column that names them.
#[derive(Clone, Debug, Default)]
pub struct Places<'t> {
    /// The columns.
    pub columns: Vec<&'t Column>,
    /// The first row of each place.
    pub rows: Vec<u32>,
}

impl<'t> Places<'t> {
    /// The places that these groups of rows are.
    pub fn new(columns: Vec<&'t Column>, groups: &Groups) -> Self {
        Self { columns, rows: groups.first.clone() }
    }

    /// How many places there are.
    pub fn count(&self) -> usize {
        self.rows.len()
    }

    /// The column that names polling stations by itself: it's the only one, or has a number for each but for a few that stand there again.
    pub fn station(&self) -> Option<usize> {
        let tells = |column: &Column| {
            let again = self.count().saturating_sub(column.distinct);
            self.columns.len() == 1
                || (column.kind == Kind::Figure && again > 0 && ratio(again, self.count()) <= NEGLIGIBLE)
        };
        self.columns.iter().position(|column| Word::Poll.heads(&column.name) && tells(column))
    }

    /// For each place the first one of the same name, numbers of rows left aside.
    pub fn without_numbers(&self) -> Vec<u32> {
        let numbers =
            |column: &Column| column.numbering && column.distinct == column.filled && !Word::Poll.heads(&column.name);
        let named: Vec<&Column> = self.columns.iter().copied().filter(|column| !numbers(column)).collect();
        let mut first: FxHashMap<Vec<u32>, u32> = FxHashMap::default();
        let places = self.rows.iter().map(|row| named.iter().map(|column| column.name_code(*row as usize)).collect());
        places.zip(0..).map(|(name, place)| *first.entry(name).or_insert(place)).collect()
    }

    /// The cell of a place in one of the columns.
    pub fn cell(&self, place: u32, column: usize) -> &'t str {
        self.columns[column].text(self.rows[place as usize] as usize)
    }

    /// What tells this cell from others.
    pub fn code(&self, place: u32, column: usize) -> u32 {
        let column = self.columns[column];
        column.same[column.cells[self.rows[place as usize] as usize] as usize]
    }

    /// What tells the cells of these places apart, column by column.
    pub fn codes(&self, places: impl Iterator<Item = u32>) -> Vec<FxHashSet<u32>> {
        let mut codes = vec![FxHashSet::default(); self.columns.len()];
        let mut last = None;
        for place in places.filter(|place| last.replace(*place) != Some(*place)) {
            for (at, codes) in codes.iter_mut().enumerate() {
                codes.insert(self.code(place, at));
            }
        }
        codes
    }

    /// The cells of a place that hold something.
    pub fn cells(&self, place: u32) -> impl Iterator<Item = &'t str> {
        let row = self.rows[place as usize] as usize;
        self.columns.iter().map(move |column| column.text(row)).filter(|cell| !cell.is_empty())
    }

    /// The name of a place in one line.
    pub fn name(&self, place: u32) -> String {
        self.cells(place).collect::<Vec<_>>().join(" ")
    }
}

/// A name, with what it says of ballots that stand for nobody.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    /// The name.
    pub text: String,
    /// What the whole of it says.
    pub account: Option<Account>,
}

impl Name {
    /// The name with its meaning.
    pub fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        Self { account: words::account(&text), text }
    }
}

/// Figures, and the names of what they are of.
#[derive(Clone, Debug, Default)]
pub struct Facts<'t> {
    /// The figures, in the order of their rows.
    pub list: Vec<Fact>,
    /// The places.
    pub places: Places<'t>,
    /// The contests.
    pub contests: Vec<Name>,
    /// The choices.
    pub choices: Vec<Name>,
    /// The names of the parts.
    pub parts: Vec<String>,
    /// Whether every row is a ballot, so that no place is the sum of others.
    pub ballots: bool,
    /// Whether places may have the name of another one.
    pub namesakes: bool,
    /// Whether the choices make a stated sum together, or a person has named them, so that none of them is the sum of the others.
    pub stated: bool,
}

impl Facts<'_> {
    /// Whether a figure is of somebody who can be voted for.
    pub fn is_choice(&self, fact: &Fact) -> bool {
        self.choices[fact.choice as usize].account.is_none()
    }

    /// Whether some row holds more than one figure.
    pub fn several_a_row(&self) -> bool {
        self.list.par_windows(2).with_min_len(ROWS).any(|pair| pair[0].row == pair[1].row)
    }

    /// Makes a choice of each part of a choice, and names it by both.
    pub(crate) fn namesakes_apart(&mut self) {
        let mut known: FxHashMap<(u32, u32), u32> = FxHashMap::default();
        let Self { list, choices, parts, .. } = self;
        for fact in list.iter_mut().filter(|fact| !parts[fact.part as usize].is_empty()) {
            fact.choice = *known.entry((fact.choice, fact.part)).or_insert_with(|| {
                let Name { text, account } = &choices[fact.choice as usize];
                choices.push(Name { text: format!("{text} ({})", parts[fact.part as usize]), account: *account });
                index(choices.len() - 1)
            });
        }
    }

    /// Leaves only these choices, by these names. Those of one name are one.
    pub(crate) fn rename(&mut self, names: &[(u32, String)]) {
        let first = |name: &String| names.iter().find(|(_, other)| other == name).map(|(first, _)| *first);
        let same: FxHashMap<u32, u32> =
            names.iter().filter_map(|(choice, name)| Some((*choice, first(name)?))).collect();
        let Self { list, choices, .. } = self;
        list.retain(|fact| same.contains_key(&fact.choice) || choices[fact.choice as usize].account.is_some());
        for fact in list {
            fact.choice = same.get(&fact.choice).copied().unwrap_or(fact.choice);
        }
        for (choice, name) in names {
            choices[*choice as usize] = Name::new(name.as_str());
        }
        self.namesakes = true;
    }

    /// Makes one contest of those that stand in the same rows, and calls it by the words that their titles share.
    pub(crate) fn one_contest_a_row(&mut self) {
        let mut first: FxHashMap<u32, u32> = FxHashMap::default();
        for row in self.list.chunk_by_mut(|one, next| one.row == next.row) {
            let to = first.get(&row[0].contest).copied().unwrap_or(row[0].contest);
            for fact in row {
                if first.insert(fact.contest, to).is_none() {
                    let [title, other] = [to, fact.contest].map(|at| &self.contests[at as usize].text);
                    let shared = title.split(' ').filter(|word| other.split(' ').any(|one| one == *word));
                    self.contests[to as usize] = Name::new(shared.collect::<Vec<_>>().join(" "));
                }
                fact.contest = to;
            }
        }
    }

    /// Makes a contest of each part of a contest: a primary is one a party.
    pub fn apart(&mut self, parts: &[String], part: impl Fn(&Fact) -> u32) {
        let mut known: FxHashMap<(u32, u32), u32> = FxHashMap::default();
        let Self { list, contests, .. } = self;
        for fact in list {
            fact.contest = *known.entry((fact.contest, part(fact))).or_insert_with(|| {
                let names = [contests[fact.contest as usize].text.as_str(), parts[part(fact) as usize].as_str()];
                contests.push(Name { text: names.join(" ").trim().to_owned(), ..contests[fact.contest as usize] });
                index(contests.len() - 1)
            });
        }
    }
}
