//! The normalised form of a table: a list of (place, contest, choice, figure). Every layout is converted to it, so the
//! invariants are written once.

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};

use crate::column::{Column, Groups, Kind};
use crate::tolerance::{NEGLIGIBLE, ratio};
use crate::words::{self, Account, Word};
use crate::{ROWS, index};

/// The label for spoilt ballots whose row has no choice name.
#[doc(hidden)]
pub const NAMELESS: &str = "(no choice)";

/// One figure of the table: the votes for a choice in a contest at a place.
#[derive(Clone, Copy, Debug)]
pub struct Fact {
    /// The index of the data row it comes from.
    pub row: u32,
    /// The index of the place in [`Facts::places`].
    pub place: u32,
    /// The index of the contest in [`Facts::contests`].
    pub contest: u32,
    /// The index of the choice in [`Facts::choices`].
    pub choice: u32,
    /// The index in [`Facts::parts`] of what else distinguishes figures of one choice, such as the nominating party.
    pub part: u32,
    /// The number of votes or ballots.
    pub figure: u64,
}

/// The places of a table, each named by its cells in the place columns.
#[derive(Clone, Debug, Default)]
pub struct Places<'t> {
    /// The columns that name places.
    pub columns: Vec<&'t Column>,
    /// The first row of each place.
    pub rows: Vec<u32>,
}

impl<'t> Places<'t> {
    /// Makes one place of each group of rows, named by these columns.
    pub fn new(columns: Vec<&'t Column>, groups: &Groups) -> Self {
        Self { columns, rows: groups.first.clone() }
    }

    /// The number of places.
    pub fn count(&self) -> usize {
        self.rows.len()
    }

    /// The index in `columns` of a polling-station column that identifies places by itself: it is the only place
    /// column, or its numbers are unique but for a few duplicates.
    pub fn station(&self) -> Option<usize> {
        let tells = |column: &Column| {
            let again = self.count().saturating_sub(column.distinct);
            self.columns.len() == 1
                || (column.kind == Kind::Figure && again > 0 && ratio(again, self.count()) <= NEGLIGIBLE)
        };
        self.columns.iter().position(|column| Word::Poll.heads(&column.name) && tells(column))
    }

    /// For each place, the index of the first place that has the same name when serial-number columns are ignored.
    pub fn without_numbers(&self) -> Vec<u32> {
        let numbers =
            |column: &Column| column.numbering && column.distinct == column.filled && !Word::Poll.heads(&column.name);
        let named: Vec<&Column> = self.columns.iter().copied().filter(|column| !numbers(column)).collect();
        let mut first: FxHashMap<Vec<u32>, u32> = FxHashMap::default();
        let places = self.rows.iter().map(|row| named.iter().map(|column| column.name_code(*row as usize)).collect());
        places.zip(0..).map(|(name, place)| *first.entry(name).or_insert(place)).collect()
    }

    /// The text of a place in the place column with this index.
    pub fn cell(&self, place: u32, column: usize) -> &'t str {
        self.columns[column].text(self.rows[place as usize] as usize)
    }

    /// The name code of a place in the place column with this index: equal for all spellings, 0 for a missing value.
    pub fn code(&self, place: u32, column: usize) -> u32 {
        let column = self.columns[column];
        column.same[column.cells[self.rows[place as usize] as usize] as usize]
    }

    /// For each place column, the set of name codes that these places have in it.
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

    /// The non-empty cells that name a place.
    pub fn cells(&self, place: u32) -> impl Iterator<Item = &'t str> {
        let row = self.rows[place as usize] as usize;
        self.columns.iter().map(move |column| column.text(row)).filter(|cell| !cell.is_empty())
    }

    /// The full name of a place: its cells joined by spaces.
    pub fn name(&self, place: u32) -> String {
        self.cells(place).collect::<Vec<_>>().join(" ")
    }
}

/// The name of a choice or contest, and the line of the ballot account that it denotes, if any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    /// The name.
    pub text: String,
    /// The account line, such as spoilt ballots, that the whole name denotes; `None` for an ordinary name.
    pub account: Option<Account>,
}

impl Name {
    /// Creates a name and looks up whether it denotes an account line.
    pub fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        let account = words::account(&text).or_else(|| is_total_of_a_place(&text).then_some(Account::Total));
        Self { text, account }
    }
}

/// Whether a label reads like `Total for the district`, in English, Russian or Kazakh.
fn is_total_of_a_place(label: &str) -> bool {
    let is_at = |at: usize, word: &str| label.split_whitespace().nth(at).is_some_and(|own| own.to_lowercase() == word);
    let count = label.split_whitespace().count();
    count > 2
        && (((is_at(1, "for") || is_at(1, "по")) && words::begins_total(label))
            || (is_at(count - 2, "бойынша") && words::ends_in_total(label)))
}

/// All figures of a table, with the places, contests and choices that they refer to by index.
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
    /// The labels, usually parties, that [`Fact::part`] refers to.
    pub parts: Vec<String>,
    /// Whether every row is a ballot, so that no place is the sum of others.
    pub ballots: bool,
    /// Whether different places may share a name, which turns off the removal of duplicates.
    pub namesakes: bool,
    /// Whether the choices are confirmed, by a stated total or by the user, so that none is the sum of the others.
    pub stated: bool,
}

impl Facts<'_> {
    /// Whether one row has figures of several contests.
    #[doc(hidden)]
    pub fn share_rows(&self) -> bool {
        self.list.windows(2).any(|pair| pair[0].row == pair[1].row && pair[0].contest != pair[1].contest)
    }

    /// Each run of facts with the same contest and place.
    #[doc(hidden)]
    pub fn by_place(&self) -> impl Iterator<Item = &[Fact]> {
        self.list.chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place))
    }

    /// Whether a fact holds votes for a real choice rather than an account line such as spoilt ballots.
    pub fn is_choice(&self, fact: &Fact) -> bool {
        self.choices[fact.choice as usize].account.is_none()
    }

    /// Whether some row yields more than one fact, as in a wide table.
    pub fn several_a_row(&self) -> bool {
        self.list.par_windows(2).with_min_len(ROWS).any(|pair| pair[0].row == pair[1].row)
    }

    /// Splits each choice into one choice per party, named `Name (Party)`.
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

    /// Keeps only the listed choices (and account lines) and renames them, merging those that get the same name.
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

    /// Merges contests that occur in the same row, and titles each result with the words that their titles share.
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

    /// Splits each contest by the index that `part` gives each fact, adding that entry of `parts` to the title. A
    /// primary is split by party in this way.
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
