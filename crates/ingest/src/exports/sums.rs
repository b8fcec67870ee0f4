//! Sums the votes of an export or form, grouped by metadata columns, so that the code that drafts an election sees
//! every place and ballot status.

use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_sources::sheet::text;

use super::ballot::{Ballot, CachedRow};

/// The most distinct values tracked in a column, unless all are requested. A column with more holds ballot numbers,
/// timestamps or remarks.
const MAX_DISTINCT_VALUES: usize = 12;

/// A callback that picks the columns to group by, given the headers and the origin columns. It returns each column's
/// index and whether to keep all its values, however many.
pub(crate) type Beside<'b> = &'b dyn Fn(&[String], &[usize]) -> Vec<(usize, bool)>;

/// Ballot and vote counts per choice, grouped by the values of selected columns.
#[derive(Default)]
pub(crate) struct Sums {
    /// All headers of the sheet.
    pub headers: Vec<String>,
    /// The indices of the origin columns, which say where a ballot comes from.
    pub members: Vec<usize>,
    /// The columns that the ballots are grouped by.
    pub columns: Vec<Cells>,
    /// The (contest index, choice index) pairs that are counted. A choice of `None` counts ballots without a vote.
    pub choices: Vec<(usize, Option<usize>)>,
    /// One group per distinct combination of values in `columns`.
    pub places: Vec<Place>,
}

/// The distinct values of one grouping column.
pub(crate) struct Cells {
    /// The column's zero-based index.
    pub at: usize,
    /// The distinct values in order of appearance; empty if there were too many.
    pub values: Vec<String>,
    codes: Option<FxHashMap<Box<[u8]>, usize>>,
    is_wanted: bool,
}

/// The counts for one group of ballots that agree in all grouping columns.
pub(crate) struct Place {
    /// For each grouping column, the index of this group's value in [`Cells::values`].
    pub codes: Vec<usize>,
    /// The number of ballot records in the group, ignoring their weights.
    pub rows: u64,
    /// For each entry of [`Sums::choices`]: the records that mark it, and its votes, which exclude later preferences.
    pub marked: Vec<(u64, u64)>,
}

/// One ballot's marks, as (index into [`Sums::choices`], votes).
type BallotVotes = Vec<(usize, u64)>;

/// Accumulates [`Sums`] one ballot at a time.
#[derive(Default)]
pub(crate) struct SumsBuilder {
    pub sums: Sums,
    choices: FxHashMap<(usize, Option<usize>), usize>,
    places: FxHashMap<Vec<usize>, usize>,
    codes: Vec<usize>,
    /// The last ballot's (group index, weight) and marks. The next two fields keep these by row cache id.
    last: ((usize, u64), BallotVotes),
    known_places: Vec<(usize, u64)>,
    /// Ranges of `known_votes`.
    known_papers: Vec<Range<usize>>,
    known_votes: BallotVotes,
}

impl SumsBuilder {
    /// Stores the headers and origin columns, and lets `beside` pick the grouping columns.
    pub(crate) fn begin(&mut self, headers: &[String], members: &[usize], beside: Beside) {
        let cells = |(at, is_wanted)| Cells { at, values: Vec::new(), codes: Some(FxHashMap::default()), is_wanted };
        self.sums.columns = beside(headers, members).into_iter().map(cells).collect();
        (self.sums.headers, self.sums.members) = (headers.to_vec(), members.to_vec());
    }

    /// The indices of the grouping columns that have not been dropped for having too many values.
    pub(crate) fn columns(&self) -> Vec<usize> {
        self.sums.columns.iter().filter(|cells| cells.codes.is_some()).map(|cells| cells.at).collect()
    }

    /// Adds a ballot's votes to its group, creating the group if it is new.
    pub(crate) fn add(&mut self, ballot: &Ballot) {
        self.codes.clear();
        self.codes.extend(self.sums.columns.iter_mut().map(|cells| cells.intern(ballot.row.cell(cells.at))));
        let place = self.places.get(&self.codes).copied().unwrap_or_else(|| {
            self.sums.places.push(Place { codes: self.codes.clone(), rows: 0, marked: Vec::new() });
            self.places.insert(self.codes.clone(), self.sums.places.len() - 1);
            self.sums.places.len() - 1
        });
        let (origin, paper) = &mut self.last;
        *origin = (place, ballot.times);
        paper.clear();
        for answer in ballot.readable_answers() {
            let votes = answer.votes();
            let marked = votes.iter().map(|vote| (Some(vote.choice), if vote.rank == 1 { vote.number } else { 0 }));
            for (choice, number) in marked.chain(votes.is_empty().then_some((None, 1))) {
                let at = *self.choices.entry((answer.contest, choice)).or_insert_with(|| {
                    self.sums.choices.push((answer.contest, choice));
                    self.sums.choices.len() - 1
                });
                paper.push((at, number));
            }
        }
        self.sums.places[place].add_ballot(paper, ballot.times);
    }

    /// Caches the last ballot under its `place` and `paper` ids, each either known or the next unused one. Returns the
    /// size of its marks in bytes.
    pub(crate) fn remember(&mut self, place: usize, paper: usize) -> usize {
        self.known_places.extend((place == self.known_places.len()).then_some(self.last.0));
        if paper == self.known_papers.len() {
            self.known_papers.push(self.known_votes.len()..self.known_votes.len() + self.last.1.len());
            self.known_votes.extend_from_slice(&self.last.1);
        }
        size_of_val(&self.last.1[..])
    }

    /// Adds a ballot from the place and paper cached by [`Self::remember`].
    pub(crate) fn count_cached(&mut self, row: &CachedRow) {
        let (place, times) = self.known_places[row.place];
        self.sums.places[place]
            .add_ballot(&self.known_votes[self.known_papers[row.paper].clone()], row.weight.unwrap_or(times));
    }
}

impl Cells {
    /// Interns `cell` and returns its index in `values`. Once the column has too many values, always returns 0.
    fn intern(&mut self, cell: &[u8]) -> usize {
        let Some(codes) = &mut self.codes else { return 0 };
        if let Some(code) = codes.get(cell) {
            return *code;
        }
        if codes.len() == MAX_DISTINCT_VALUES && !self.is_wanted {
            (self.codes, self.values) = (None, Vec::new());
            return 0;
        }
        codes.insert(cell.into(), self.values.len());
        self.values.push(text(cell).to_owned());
        self.values.len() - 1
    }
}

impl Place {
    /// Adds one record with these marks and the weight `times` to the group.
    fn add_ballot(&mut self, paper: &[(usize, u64)], times: u64) {
        self.rows += 1;
        for &(choice, number) in paper {
            if self.marked.len() <= choice {
                self.marked.resize(choice + 1, (0, 0));
            }
            let (ballots, votes) = &mut self.marked[choice];
            (*ballots, *votes) = (*ballots + 1, votes.saturating_add(number.saturating_mul(times)));
        }
    }
}
