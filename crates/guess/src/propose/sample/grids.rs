//! Interprets grids (a column per candidate with marks, ranks or scores) and weights. Ranks must never be added up, so
//! the user is asked if numbers could be either ranks or scores.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::ops::RangeBounds;

use saylau_columns::cell::has_only_digits;
use saylau_cvr::boxes::is_slip;
use saylau_draft::request::Hints;
use saylau_draft::words::{Spoilt, answer, has, is_all, is_any, is_marked, is_unanswered};
use saylau_sheets::form::{Holds, Position, Question, Weight};

use super::columns::{Column, Sample, is_figure};
use super::header::Numbered;

/// The highest number that is accepted as a rank or a score.
const HIGHEST: u64 = 100;

/// The most decimals that a weight may have, so that sums stay exact.
const DECIMALS: usize = 6;

/// A grid needs more rows than this before a lack of marks means anything.
const SPARSE_ROWS: usize = 50;

/// If fewer than one in this many rows has a mark, the columns are flags rather than votes.
const SPARSE_ONE_IN: usize = 4;

/// Fewer ballots may say yes to one motion and no to the others by chance.
const MIN_RIVAL_MARKS: usize = 4;

/// The share of ballots that must look like rankings for a grid to be read as ranks.
const RANKED_PERCENT: usize = 80;

/// If a smaller share of ballots looks like rankings, a grid with zeros is read as scores.
const SCORED_BELOW_PERCENT: usize = 50;

/// If fewer than one in this many filled cells is above 1, those are slips in a grid of marks.
const STRAY_NUMBERS_ONE_IN: usize = 10;

/// The top of the usual rating scale, which may equal the number of candidates by chance.
const USUAL_SCALE: u64 = 10;

/// If this share of ballots has exactly one 0, ranks start at 0.
pub(super) const FROM_ZERO_PERCENT: usize = 90;

/// The parsed content of a cell in a candidate's column.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cell {
    Nothing,
    Mark,
    Number(u64),
    /// A rank in words, such as `2nd choice`.
    Rank(u64),
}

impl Cell {
    /// Parses a cell in the column of the candidate `name`; `None` if it is no mark, number or rank. Some forms mark a
    /// candidate by repeating the name.
    pub(super) fn parse(cell: &str, name: &str) -> Option<Self> {
        if let Ok(number) = cell.strip_suffix(".0").unwrap_or(cell).parse::<u64>() {
            return (number <= HIGHEST).then_some(if number == 0 { Self::Nothing } else { Self::Number(number) });
        }
        let is_nothing = is_any(cell, &["unticked", "unranked", "abstains"]);
        match is_marked(cell) {
            // `Against` is a mark in its own column.
            _ if cell.len() == name.len() && cell.to_lowercase() == name.to_lowercase() && answer(cell).is_some() => {
                Some(Self::Mark)
            }
            Some(false) => Some(Self::Nothing),
            _ if is_nothing || is_unanswered(cell) => Some(Self::Nothing),
            is if is.is_some() || cell == name || is_all(cell, "ticked") => Some(Self::Mark),
            _ if is_placeholder(cell) || is_negative(cell) => None,
            _ => {
                // `1 (most liked)`, `5 - best`.
                let bare = cell
                    .split([' ', '('])
                    .next()
                    .and_then(|number| number.parse().ok())
                    .filter(|_| cell.contains(['(', '-']) && cell.contains(char::is_alphabetic));
                let rank = Numbered::parse(cell)
                    .filter(|rank| rank.title.is_empty() && rank.number <= HIGHEST)
                    .map(|rank| Self::Rank(rank.number));
                rank.or(bare.filter(|number| *number <= HIGHEST).map(Self::Number))
            }
        }
    }

    fn number(self) -> u64 {
        match self {
            Self::Nothing => 0,
            Self::Mark => 1,
            Self::Number(number) | Self::Rank(number) => number,
        }
    }
}

impl Sample<'_> {
    pub(super) fn is_marked(&self, row: &[String], at: usize) -> bool {
        Cell::parse(&row[at], self.columns[at].candidate()).is_some_and(|cell| cell.number() > 0)
    }
}

impl Column<'_> {
    /// The candidate's name in the header, assuming that this is a candidate's column.
    pub(super) fn candidate(&self) -> &str {
        self.heading.of.as_ref().map_or(&self.heading.text, |(_, name)| name)
    }

    /// Whether each cell is a mark, or a note that is no figure and says neither yes, no nor absent.
    pub(super) fn has_marks_or_notes(&self) -> bool {
        let is_note = |cell: &str| !(is_figure(cell) || answer(cell).is_some() || is_all(cell, "absent"));
        self.values.keys().all(|cell| is_marked(cell).is_some() || is_note(cell))
    }

    /// Whether this could be a candidate's column: it is empty, or holds marks, ranks or scores.
    pub(super) fn may_be_candidate_column(&self) -> bool {
        let has_numbers =
            LazyCell::new(|| self.values.keys().any(|cell| matches!(Cell::parse(cell, ""), Some(Cell::Number(_)))));
        self.filled == 0
            || self
                .mostly(|cell| Cell::parse(cell, self.candidate()).is_some() || (is_placeholder(cell) && *has_numbers))
    }
}

/// Whether a cell is a placeholder such as `*` or `-1`, which is neither a name nor a rank.
pub(super) fn is_placeholder(cell: &str) -> bool {
    cell == "-1" || (cell.is_ascii() && !cell.contains(char::is_alphanumeric))
}

/// Whether a cell begins with a negative number, whichever dash stands for the minus.
fn is_negative(cell: &str) -> bool {
    cell.strip_prefix(['-', '−', '–', '—'])
        .is_some_and(|rest| rest.trim_start().starts_with(|c: char| c.is_ascii_digit()))
}

/// The sampled cells of several candidates' columns, as a matrix of numbers.
pub(super) struct Grid {
    rows: Vec<Vec<u64>>,
    cells: Vec<Cell>,
    width: u64,
    /// How many rows have the number 1.
    ones: usize,
}

impl Grid {
    pub(super) fn new(sample: &Sample, columns: &[usize]) -> Self {
        let said = |at: &usize| {
            let column = &sample.columns[*at];
            column.values.keys().filter_map(|cell| Some((*cell, Cell::parse(cell, column.candidate())?))).collect()
        };
        let said: Vec<std::collections::BTreeMap<&str, Cell>> = columns.iter().map(said).collect();
        let numbers = |row: &Vec<String>| {
            columns
                .iter()
                .zip(&said)
                .map(|(at, said)| said.get(row[*at].as_str()).map_or(0, |cell| cell.number()))
                .collect()
        };
        let cells = said.iter().flat_map(|said| said.values().copied()).collect();
        let has = |row: &[String], number: &str| columns.iter().any(|at| row[*at] == number);
        let ones = sample.rows.iter().filter(|row| has(row, "1")).count();
        Self { rows: sample.rows.iter().map(numbers).collect(), cells, width: columns.len() as u64, ones }
    }

    pub(super) fn highest(&self) -> u64 {
        self.rows.iter().flatten().copied().max().unwrap_or(0)
    }

    /// Whether a large sample has so few marked rows that the marks are probably not votes.
    pub(super) fn is_sparse(&self) -> bool {
        self.rows.len() > SPARSE_ROWS && SPARSE_ONE_IN * self.with_marks(1..) < self.rows.len()
    }

    /// The index of a first or last column that says how many marks each row has in the others.
    pub(super) fn number_of_marks(&self) -> Option<usize> {
        let last = self.rows.first()?.len().checked_sub(1).filter(|_| self.highest() > 1)?;
        [last, 0].into_iter().find(|total| {
            self.rows.iter().all(|row| {
                row.iter().sum::<u64>() == 2 * row[*total] && (0..=last).all(|at| at == *total || row[at] < 2)
            })
        })
    }

    /// The index of a first or last column that has a number on every ballot, and not always the same, while the others
    /// have just one mark between them. It describes the voter, as an age does.
    pub(super) fn numbers_beside_marks(&self) -> Option<usize> {
        let last = self.rows.first()?.len().checked_sub(1).filter(|last| *last > 1 && self.rows.len() > *last)?;
        [0, last].into_iter().find(|edge| {
            let marks = |row: &&Vec<u64>| row.iter().sum::<u64>() - row[*edge];
            let others_are_marks = |row: &Vec<u64>| (0..=last).all(|at| at == *edge || row[at] < 2);
            self.rows.iter().all(|row| row[*edge] > 0 && others_are_marks(row))
                && self.rows.iter().any(|row| row[*edge] != self.rows[0][*edge])
                && 2 * self.rows.iter().filter(|row| marks(row) == 1).count() > self.rows.len()
        })
    }

    /// Whether no ballot has more than one mark, but for slips, and the marks are not all in one column.
    pub(super) fn has_one_mark_each(&self) -> bool {
        self.columns_with_marks(1) > 1 && is_slip(self.with_marks(2..), self.rows.len())
    }

    /// Whether every ballot has exactly one mark, but for slips. Answers to separate motions hardly fall so, unless one
    /// is carried and the other lost by nearly all.
    pub(super) fn is_contested(&self) -> bool {
        self.columns_with_marks(MIN_RIVAL_MARKS) > 1
            && is_slip(self.rows.len() - self.with_marks(1..=1), self.rows.len())
    }

    /// The number of ballots with so many `marks`.
    fn with_marks(&self, marks: impl RangeBounds<u64>) -> usize {
        self.rows.iter().filter(|row| marks.contains(&row.iter().sum())).count()
    }

    /// The number of columns that have the first mark of at least so many `ballots`.
    fn columns_with_marks(&self, ballots: usize) -> usize {
        let mut firsts: Vec<_> = self.rows.iter().filter_map(|row| row.iter().position(|mark| *mark > 0)).collect();
        firsts.sort_unstable();
        firsts.chunk_by(PartialEq::eq).filter(|same| same.len() >= ballots).count()
    }

    /// Whether most ballots have more than one mark.
    pub(super) fn has_several(&self) -> bool {
        2 * self.with_marks(2..) > self.rows.len()
    }

    /// The percentage of non-blank ballots that are valid rankings: they start at 1 and skip ranks only after ties. The
    /// last rank is always allowed, since some sites give it to all unranked candidates.
    pub(super) fn ranked_percent(&self) -> usize {
        let is_ranked = |row: &&Vec<u64>| {
            let mut ranks: Vec<u64> = row.iter().copied().filter(|rank| *rank > 0).collect();
            ranks.sort_unstable();
            let better = |rank: u64| ranks.partition_point(|other| *other < rank) as u64;
            row.contains(&1) && row.iter().all(|rank| *rank <= better(*rank) + 1 || *rank == self.width)
        };
        let marked = || self.rows.iter().filter(|row| row.iter().any(|rank| *rank > 0));
        100 * marked().filter(is_ranked).count() / marked().count().max(1)
    }

    /// The percentage of ballots with exactly one first preference.
    pub(super) fn one_first_percent(&self) -> usize {
        let has_one = |row: &&Vec<u64>| row.iter().filter(|rank| **rank == 1).count() == 1;
        100 * self.rows.iter().filter(has_one).count() / self.rows.len().max(1)
    }

    /// Decides from the cells and the `title` whether the grid holds marks, ranks or scores; `None` if it is ambiguous.
    pub(super) fn holds(&self, title: &str, has_zeros: bool) -> Option<Holds> {
        let filled = || self.rows.iter().flatten().filter(|number| **number > 0);
        let is_worded = self.cells.iter().any(|cell| matches!(cell, Cell::Rank(_)));
        match self.highest() {
            0 | 1 if !is_worded => Some(Holds::Marks),
            _ if is_worded => Some(Holds::Ranks),
            _ if has(title, "points") => Some(Holds::Scores),
            _ if has(title, "ranking") => Some(Holds::Ranks),
            // If nearly every ballot has a first rank, a cross means unranked rather than a mark.
            _ if (self.cells.contains(&Cell::Mark) && 100 * self.ones < RANKED_PERCENT * self.rows.len())
                || STRAY_NUMBERS_ONE_IN * filled().filter(|number| **number > 1).count() < filled().count() =>
            {
                Some(Holds::Marks)
            }
            highest if highest <= self.width && self.ranked_percent() >= RANKED_PERCENT && self.rows.len() > 2 => {
                Some(Holds::Ranks)
            }
            // Scores rarely end exactly at the number of candidates, unless that is a usual scale.
            highest if highest == self.width && highest > USUAL_SCALE && !has_zeros => Some(Holds::Ranks),

            _ => (has_zeros && self.ranked_percent() < SCORED_BELOW_PERCENT).then_some(Holds::Scores),
        }
    }
}

/// Fills in a grid question's candidates, and the meaning of every cell value that is not a plain number.
pub(super) fn explain(question: &mut Question, sample: &Sample, hints: &Hints) {
    let columns: Vec<&Column> = question.columns.iter().map(|at| &sample.columns[at.0]).collect();
    question.candidates = columns.iter().map(|column| column.candidate().to_owned()).collect();
    let (mut blank, mut invalid) = (BTreeSet::new(), BTreeSet::new());
    let times = |row: &[String], cell: &str| question.columns.iter().filter(|at| row[at.0] == cell).count();
    // A lone cross is a first preference. A symbol that many write alongside a first rank means unranked.
    let is_no_rank = |cell: &str| {
        let rows = || sample.rows.iter().filter(|row| times(row, cell) > 0);
        question.holds == Holds::Ranks
            && !cell.contains(char::is_numeric)
            && rows().count() > 1
            && 2 * rows().filter(|row| times(row, "1") > 0).count() > rows().count()
    };
    let marked = || sample.rows.iter().filter(|row| question.columns.iter().any(|at| !row[at.0].is_empty()));
    question.from_zero = question.holds == Holds::Ranks
        && hints.same.iter().all(|(spelling, _)| spelling != "0")
        && 100 * marked().filter(|row| times(row, "0") == 1).count() >= FROM_ZERO_PERCENT * marked().count().max(1);
    let cells = || columns.iter().flat_map(|column| column.values.keys().map(move |cell| (column, *cell)));
    let distinct: BTreeSet<&str> = cells().map(|(_, cell)| cell).collect();
    let is_spoilt = |cell: &str| hints.is_invalid(cell) || Spoilt::from_cell(cell) == Some(Spoilt::Invalid);
    let spoilt: BTreeSet<&str> = distinct.iter().copied().filter(|cell| is_spoilt(cell)).collect();
    let no_ranks: BTreeSet<&str> = distinct.into_iter().filter(|cell| is_no_rank(cell)).collect();
    for (column, cell) in cells() {
        let said = hints.same.iter().find(|(spelling, _)| spelling == cell).map_or(cell, |(_, meant)| meant);
        match Cell::parse(said, column.candidate()) {
            // Where all columns are filled, `No` is no mark even below `No`.
            Some(Cell::Mark)
                if is_marked(said) == Some(false)
                    && columns.iter().all(|column| 2 * column.filled > sample.rows.len()) =>
            {
                blank.extend([cell]);
            }
            _ if cell == "0" && said == cell => {}
            _ if spoilt.contains(cell) => invalid.extend([cell]),
            Some(Cell::Nothing) => blank.extend([cell]),
            // Among points, `-1` may be a point against the candidate.
            None if question.holds == Holds::Scores && is_negative(said) => {}
            None if question.holds != Holds::Marks && is_placeholder(said) => blank.extend([cell]),
            None | Some(Cell::Mark) if said == cell && no_ranks.contains(cell) => blank.extend([cell]),
            Some(said) if said.number().to_string() != cell => {
                question.same.extend([(cell.to_owned(), said.number().to_string())]);
            }
            _ => {}
        }
    }
    let owned = |cells: BTreeSet<&str>| cells.into_iter().map(str::to_owned).collect();
    (question.blank, question.invalid) = (owned(blank), owned(invalid));
}

/// Whether the point or comma in a number could be a thousands separator, as in `1.200`.
pub fn may_have_thousands_separator(cell: &str) -> bool {
    cell.split_once(['.', ',']).is_some_and(|(one, other)| one.len() <= 3 && one != "0" && other.len() == 3)
}

/// Detects the number format of the weights in column `at`. The error is a cell that is not a valid weight.
pub(super) fn weight<'s>(sample: &Sample<'s>, at: usize, delimiter: u8) -> Result<Weight, &'s str> {
    let cells = || sample.columns[at].values.keys().map(|cell| (*cell, cell.trim_end_matches(['%', ' '])));
    let before_decimals = |cell: &str| {
        let last = cell.rsplit_once(',').filter(|(before, behind)| !before.contains(',') && !behind.contains('.'));
        last.is_some_and(|(before, behind)| {
            behind.len() != 3 || before == "0" || before.contains('.') || delimiter == b';'
        })
    };
    // A spreadsheet that delimits with semicolons uses a decimal comma, and a point for thousands.
    let pointed = || cells().map(|(_, cell)| cell).filter(|cell| cell.contains('.'));
    let has_hundreds = cells().any(|(_, cell)| cell.len() > 2 && has_only_digits(cell));
    let has_thousands = pointed().any(|cell| cell.matches('.').count() > 1)
        || (delimiter == b';'
            && has_hundreds
            && pointed().next().is_some()
            && pointed().all(may_have_thousands_separator));
    let decimal_comma = has_thousands || cells().any(|(_, cell)| before_decimals(cell));
    let decimals = |cell: &str| {
        cell.split_once(if decimal_comma { ',' } else { '.' })
            .map_or(0, |(_, behind)| behind.trim_end_matches('0').len())
    };
    let decimals = cells().map(|(_, cell)| decimals(cell)).max().unwrap_or(0).min(DECIMALS);
    let weight = Weight { column: Position(at), decimals: u8::try_from(decimals).unwrap_or(0), decimal_comma };
    cells().map(|(cell, _)| cell).find(|cell| weight.of(cell).is_none()).map_or(Ok(weight), Err)
}
