//! The ballots of an export or a form, added up by the cells beside their marks. Whoever drafts their election sees every place and status in them.

use rustc_hash::FxHashMap;
use saylau_sheets::sheet::text;

use super::ballot::Ballot;

/// A column with more values is left out, unless it is wanted whole: it holds numbers of ballots, times or remarks.
const FEW: usize = 12;

/// Which columns of a sheet with these headers and members are looked at, each with whether all its values are wanted.
pub type Beside<'b> = &'b dyn Fn(&[String], &[usize]) -> Vec<(usize, bool)>;

/// Ballots by their cells and choices.
#[derive(Clone, Default)]
pub struct Sums {
    /// All headers of the sheet.
    pub headers: Vec<String>,
    /// The columns that say where a ballot comes from.
    pub members: Vec<usize>,
    /// The columns that were looked at.
    pub columns: Vec<Cells>,
    /// Each contest with one of its choices, by their places in the file; no choice stands for the ballots without a vote.
    pub choices: Vec<(usize, Option<usize>)>,
    /// The ballots that have the same cells.
    pub places: Vec<Place>,
}

/// The values of one column.
#[derive(Clone)]
pub struct Cells {
    /// Its position, 0 for the first.
    pub at: usize,
    /// Its values; none where they are too many.
    pub values: Vec<String>,
    codes: Option<FxHashMap<Box<[u8]>, usize>>,
    is_wanted: bool,
}

/// Ballots with the same cells.
#[derive(Clone)]
pub struct Place {
    /// For each column the place of their cell among its values.
    pub codes: Vec<usize>,
    /// How many they are.
    pub rows: u64,
    /// For each choice: on how many of them it is marked, and its votes. Later preferences are no votes.
    pub marked: Vec<(u64, u64)>,
}

/// The choices of one ballot, each with its votes.
type Paper = Vec<(usize, u64)>;

/// Adds ballots up as they come.
#[derive(Default)]
pub(crate) struct Summing {
    pub sums: Sums,
    choices: FxHashMap<(usize, Option<usize>), usize>,
    places: FxHashMap<Vec<usize>, usize>,
    codes: Vec<usize>,
    /// The place, the weight and the paper of the last ballot, and of those that others may be like.
    last: ((usize, u64), Paper),
    known_places: Vec<(usize, u64)>,
    known_papers: Vec<Paper>,
}

impl Summing {
    pub(crate) fn begin(&mut self, headers: &[String], members: &[usize], beside: Beside) {
        let cells = |(at, is_wanted)| Cells { at, values: Vec::new(), codes: Some(FxHashMap::default()), is_wanted };
        self.sums.columns = beside(headers, members).into_iter().map(cells).collect();
        (self.sums.headers, self.sums.members) = (headers.to_vec(), members.to_vec());
    }

    /// The columns whose values are still told apart.
    pub(crate) fn columns(&self) -> Vec<usize> {
        self.sums.columns.iter().filter(|cells| cells.codes.is_some()).map(|cells| cells.at).collect()
    }

    pub(crate) fn add(&mut self, ballot: &Ballot) {
        self.codes.clear();
        self.codes.extend(self.sums.columns.iter_mut().map(|cells| cells.code(ballot.row.cell(cells.at))));
        let place = self.places.get(&self.codes).copied().unwrap_or_else(|| {
            self.sums.places.push(Place { codes: self.codes.clone(), rows: 0, marked: Vec::new() });
            self.places.insert(self.codes.clone(), self.sums.places.len() - 1);
            self.sums.places.len() - 1
        });
        let (whence, paper) = &mut self.last;
        *whence = (place, ballot.times);
        paper.clear();
        for answer in ballot.answers.as_ref().map(|answers| *answers).unwrap_or_default() {
            let votes = answer.marks.as_ref().map(|marks| marks.votes.as_slice()).unwrap_or_default();
            let marked = votes.iter().map(|vote| (Some(vote.choice), if vote.rank == 1 { vote.number } else { 0 }));
            for (choice, number) in marked.chain(votes.is_empty().then_some((None, 1))) {
                let at = *self.choices.entry((answer.contest, choice)).or_insert_with(|| {
                    self.sums.choices.push((answer.contest, choice));
                    self.sums.choices.len() - 1
                });
                paper.push((at, number));
            }
        }
        self.sums.places[place].enter(paper, ballot.times);
    }

    /// Keeps the last ballot under the numbers of its place and its paper, each a known one or the next. Says how many bytes that takes.
    pub(crate) fn remember(&mut self, place: usize, paper: usize) -> usize {
        self.known_places.extend((place == self.known_places.len()).then_some(self.last.0));
        self.known_papers.extend((paper == self.known_papers.len()).then(|| self.last.1.clone()));
        size_of_val(&self.last.1[..])
    }

    pub(crate) fn again(&mut self, place: usize, paper: usize) {
        let (place, times) = self.known_places[place];
        self.sums.places[place].enter(&self.known_papers[paper], times);
    }
}

impl Cells {
    fn code(&mut self, cell: &[u8]) -> usize {
        let Some(codes) = &mut self.codes else { return 0 };
        if let Some(code) = codes.get(cell) {
            return *code;
        }
        if codes.len() == FEW && !self.is_wanted {
            (self.codes, self.values) = (None, Vec::new());
            return 0;
        }
        codes.insert(cell.into(), self.values.len());
        self.values.push(text(cell).to_owned());
        self.values.len() - 1
    }
}

impl Place {
    fn enter(&mut self, paper: &Paper, times: u64) {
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
