//! What most rows of a sheet of ballots have in each column.

use rustc_hash::FxHashMap;
use saylau_columns::words::is_signature;
use saylau_draft::source::rows::looks::{filled, is_key, is_spoilt, punctuation};
use saylau_draft::source::rows::{MIN_BALLOTS, Row};
use saylau_draft::words::choices::{is_personal_name, is_sentence};
use saylau_draft::words::times::is_date_field;
use saylau_draft::words::{heads_voters, is_marked, suggested_role, whole_number};
use saylau_statement::Role;

use super::codes::Codes;

/// Numbers that begin anew, or that the marks of one ballot share, still stand in fewer rows each than this.
const ROWS_PER_KEY: usize = 4;

/// Figures in more than one row in this many belong to the ballots, and are no sums.
const FIGURES_ONE_IN: usize = 4;

#[derive(Clone, Copy, PartialEq)]
enum Holds {
    /// Names that recur.
    Names,
    /// Marks, with how many of them are votes.
    Marks(usize),
    Figures,
    Other,
}

pub(super) struct Pattern<'r> {
    /// The column of the ballots' numbers, times or addresses.
    pub key: Option<usize>,
    codes: Codes,
    /// Further such columns, each with the punctuation of its cells.
    more_keys: Vec<(usize, String)>,
    /// The usual number of words in a key.
    key_words: usize,
    /// The words that stand for a key on ballots with votes, as `Abroad` among stations, and on how many.
    other_keys: FxHashMap<&'r str, usize>,
    /// The columns that are headed as places, where a number is a name.
    places: Vec<usize>,
    /// What each column holds, and how often it has each name.
    columns: Vec<(Holds, FxHashMap<&'r str, usize>)>,
}

impl<'r> Pattern<'r> {
    pub(super) fn of(rows: &[&'r Row], headers: &[String]) -> Self {
        let width = headers.len();
        let cells = |at: usize| rows.iter().filter_map(move |row| row.get(at)).filter(|cell| !cell.is_empty());
        let column = |at: usize| {
            let mut times = FxHashMap::<&str, usize>::default();
            let own = cells(at).filter(|cell| !is_date_field(cell));
            own.flat_map(|cell| names(cell)).for_each(|name| *times.entry(name).or_default() += 1);
            let count = |fits: &dyn Fn(&str) -> bool| cells(at).filter(|cell| fits(cell)).count();
            let (figures, all) = (count(&is_figure), cells(at).count());
            let recurring = count(&|cell| !is_figure(cell) && names(cell).any(|name| times.get(name) > Some(&1)));
            let holds = match () {
                () if FIGURES_ONE_IN * figures > rows.len() => Holds::Figures,
                () if 2 * count(&is_mark) > all - figures => Holds::Marks(count(&|cell| is_marked(cell) == Some(true))),
                () if 2 * recurring > rows.len() => Holds::Names,
                () => Holds::Other,
            };
            (holds, times)
        };
        let columns: Vec<_> = (0..width).map(column).collect();
        let first = (0..width).find(|at| cells(*at).next().is_some());
        let may_be_coded = |at: &usize| {
            let is_headed = matches!(suggested_role(&headers[*at]), None | Some(Role::Ballot | Role::RowNumber));
            is_headed && !heads_voters(&headers[*at]) && columns.iter().all(|(holds, _)| *holds != Holds::Figures)
        };
        let codes = Codes::of(first.filter(may_be_coded).into_iter().flat_map(cells).map(String::as_str));
        let has_keys = |at: &usize| {
            2 * cells(*at)
                .filter(|cell| (is_key(cell) || Some(*at) == first && codes.fit(cell)) && !is_mark(cell))
                .count()
                > rows.len()
                && (Some(*at) == first || ROWS_PER_KEY * columns[*at].1.len() > rows.len())
                && !matches!(suggested_role(&headers[*at]), Some(Role::Choice | Role::Party))
        };
        let key = (0..width).find(has_keys).filter(|_| width > 1);
        let mut words: Vec<usize> = key.into_iter().flat_map(cells).map(|cell| cell.split(' ').count()).collect();
        words.sort_unstable();
        let key_words = words.get(words.len() / 2).copied().unwrap_or(0);
        let form = |at: usize| Some((at, punctuation(cells(at).find(|cell| is_key(cell))?)));
        let more_keys = (0..width).filter(has_keys).skip(1).filter_map(form).collect();
        let places = (0..width).filter(|at| suggested_role(&headers[*at]).is_some_and(Role::is_place)).collect();
        let mut pattern = Self { key, codes, places, more_keys, key_words, other_keys: FxHashMap::default(), columns };
        pattern.find_figures(rows);
        for row in rows {
            if let Some(word) = key.and_then(|at| row.get(at)).filter(|cell| !cell.is_empty() && !is_key(cell))
                && !is_signature(word)
                && pattern.sums(row) == 0
                && pattern.has_vote(row)
            {
                *pattern.other_keys.entry(word).or_default() += 1;
            }
        }
        pattern
    }

    /// A column of mostly ones has no marks if names, ranks or crosses stand beside it, or if it is never empty: it has
    /// ranks, weights, rounds or stations.
    fn find_figures(&mut self, rows: &[&Row]) {
        let has_votes = |(at, (holds, times)): (usize, &(Holds, FxHashMap<&str, usize>))| match holds {
            Holds::Figures => Some(at) > self.key && times.get("1") > Some(&1),
            Holds::Marks(_) => has_crosses(&self.columns[at]),
            Holds::Names => true,
            Holds::Other => false,
        };
        let is_total = |row: &&Row| {
            self.adds_marks(row)
                && self.cells(row).any(|(_, cell)| whole_number(cell) > Some(self.columns.len() as u64))
        };
        let are_figures = (self.columns.iter().enumerate().any(has_votes) && !rows.iter().any(is_total))
            || FIGURES_ONE_IN * rows.iter().filter(|row| self.sums(row) > 0).count() > rows.len();
        for (at, column) in self.columns.iter_mut().enumerate() {
            let mut marked = rows.iter().filter(|row| filled(row).any(|(_, cell)| is_mark(cell)));
            let mut is_full = || marked.all(|row| row.get(at).is_some_and(|cell| is_marked(cell) != Some(false)));
            if matches!(column.0, Holds::Marks(_)) && !has_crosses(column) && (are_figures || is_full()) {
                column.0 = Holds::Figures;
            }
        }
    }

    /// Whether a row begins as several others do, like the ballots for one office.
    pub(super) fn begins_like_others(&self, row: &Row) -> bool {
        self.cells(row).next().is_some_and(|(at, cell)| self.columns[at].1.get(cell.as_str()) > Some(&2))
    }

    /// Whether a row has one of the names that recur in a column.
    pub(super) fn has_name(&self, row: &Row) -> bool {
        self.cells(row).any(|(at, cell)| {
            let (holds, times) = &self.columns[at];
            *holds == Holds::Names && !is_figure(cell) && names(cell).any(|name| times.get(name) > Some(&1))
        })
    }

    /// Whether a row has the number of the marks above it, in more than one column.
    pub(super) fn adds_marks(&self, row: &Row) -> bool {
        let adds = |(at, cell): &(usize, &String)| {
            is_figure(cell) && cell.parse().ok().map(Holds::Marks) == Some(self.columns[*at].0)
        };
        self.cells(row).filter(adds).count() > 1
    }

    /// Whether a row has a key. A longer text alone in its row only begins like one, unless it says that it is spoilt.
    pub(super) fn has_key(&self, row: &Row) -> bool {
        let is_text =
            |cell: &str| filled(row).count() == 1 && cell.split(' ').count() > self.key_words + 1 && !is_spoilt(cell);
        self.key.and_then(|at| row.get(at)).is_some_and(|cell| {
            (is_key(cell) && !is_text(cell)) || self.codes.fit(cell) || self.other_keys.get(cell.as_str()) > Some(&1)
        }) || self
            .more_keys
            .iter()
            .any(|(at, form)| row.get(*at).is_some_and(|cell| is_key(cell) && punctuation(cell) == *form))
    }

    pub(super) fn has_choices_in(&self, column: usize) -> bool {
        matches!(self.columns.get(column), Some((Holds::Names | Holds::Marks(_), _)))
    }

    pub(super) fn has_names_in(&self, column: usize) -> bool {
        matches!(self.columns.get(column), Some((Holds::Names, _)))
    }

    pub(super) fn may_have_choices_in(&self, column: usize) -> bool {
        self.has_choices_in(column) || !self.has_choices()
    }

    /// Whether a cell is a sentence or a person's name, as one that recurs in its column is.
    pub(super) fn is_like_choices(&self, column: usize, cell: &str) -> bool {
        let form = |text: &str| (is_sentence(text), is_personal_name(text));
        self.columns.get(column).filter(|_| form(cell) != (false, false)).is_some_and(|(holds, times)| {
            *holds == Holds::Names && times.iter().any(|(name, times)| *times > 1 && form(name) == form(cell))
        })
    }

    fn has_choices(&self) -> bool {
        (0..self.columns.len()).any(|column| self.has_choices_in(column))
    }

    fn cells<'c>(&self, row: &'c Row) -> impl Iterator<Item = (usize, &'c String)> {
        filled(row).filter(|(at, _)| Some(*at) != self.key && *at < self.columns.len())
    }

    /// Whether a row has a mark, a rank, a word for a spoilt ballot, or a name that others have too.
    pub(super) fn has_vote(&self, row: &Row) -> bool {
        self.cells(row).any(|(at, cell)| {
            let (holds, times) = &self.columns[at];
            if is_figure(cell) {
                *holds == Holds::Figures && (whole_number(cell).is_some() || times.get(cell.as_str()) > Some(&1))
            } else {
                // Where each ballot has its own name, `For` or `Present` is a label.
                let has_voters = *holds == Holds::Other && at == 0 && times.len() > MIN_BALLOTS && self.has_choices();
                ((*holds == Holds::Names || !self.has_choices()) && names(cell).any(|name| times.get(name) > Some(&1)))
                    || (is_mark(cell) && !has_voters)
                    || (is_spoilt(cell) && !(has_voters && row.get(1).is_some_and(|next| is_figure(next))))
            }
        })
    }

    /// How many figures a row has where ballots have marks, or else names. Ranks from 1 are none.
    pub(super) fn sums(&self, row: &Row) -> usize {
        let has_marks = |(holds, _): &(Holds, _)| matches!(holds, Holds::Marks(_));
        if self.columns.iter().filter(|column| has_marks(column)).nth(1).is_some() {
            let cells = || self.cells(row).filter(|(at, _)| has_marks(&self.columns[*at])).map(|(_, cell)| cell);
            let is_rank = |cell: &String| whole_number(cell).is_some_and(|rank| rank <= self.columns.len() as u64);
            let may_rank = !self.columns.iter().any(has_crosses)
                && cells().all(is_rank)
                && self.cells(row).any(|(_, cell)| cell == "1")
                && !self.adds_marks(row);
            return cells().filter(|cell| is_figure(cell) && !may_rank).count();
        }
        let is_sum = |(at, cell): &(usize, &String)| {
            let (holds, times) = &self.columns[*at];
            // One of the choices may be a number, and then many have it.
            let is_rare = self.key.is_some() || times.get(cell.as_str()) <= Some(&2);
            is_rare
                && !self.places.contains(at)
                && match holds {
                    Holds::Names => is_figure(cell) || whole_number(cell).is_some(),
                    Holds::Marks(_) => is_figure(cell) && !times.contains_key("1"),
                    _ => false,
                }
        };
        self.cells(row).filter(is_sum).count()
    }
}

/// Whether a column has marks, and most of them are no ones.
fn has_crosses((holds, times): &(Holds, FxHashMap<&str, usize>)) -> bool {
    matches!(holds, Holds::Marks(marks) if *marks > 2 * times.get("1").unwrap_or(&0))
}

fn is_mark(cell: &str) -> bool {
    is_marked(cell).is_some()
}

/// Whether a cell is a number, perhaps with its unit. A capital shows a numbered name.
fn is_figure(cell: &str) -> bool {
    cell.starts_with(char::is_numeric) && !cell.contains(char::is_uppercase) && !is_mark(cell)
}

fn names(cell: &str) -> impl Iterator<Item = &str> {
    cell.split([',', ';']).map(str::trim).filter(|name| name.contains(char::is_alphanumeric))
}
