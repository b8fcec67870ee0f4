//! The names in the rows of a table, whatever its shape. Their figures only show who stands where and which spelling
//! is usual: no result and no question about figures comes from them.

use rustc_hash::FxHashMap;
use saylau_sources::coded::Ints;
use saylau_sources::form::{Position, Question, ValueKind};
use saylau_tally::election::Role as OptionRole;

use super::paper::Paper;
use super::{Request, Role, agenda, forms, grids};
use crate::dictionary::cells::{figure, is_nothing, mark};
use crate::dictionary::joined::{self, SEPARATORS};
use crate::dictionary::words;
use crate::questions::joined::several_names;
use crate::table::rows::Column;
use crate::table::{Shape, Table};

/// The labels that a cell represents, each with its figure.
type Entries = Vec<(usize, u64)>;

/// One contest in the rows of a table.
pub(crate) struct Vote {
    /// Its title in the table, or empty if the table has only one.
    pub title: String,
    /// Whether a column of parties holds it.
    pub is_for_parties: bool,
    /// Whether the table has no other vote.
    pub is_only: bool,
    /// The columns that hold it and, for ballots, how they are written.
    pub question: Question,
    /// The choices as they are written: cells, parts of cells, or headers.
    pub labels: Vec<String>,
    /// For each column, the labels and figures that each of its values stands for.
    cells: Vec<(Column, Vec<Entries>)>,
    /// The multiplier of each row's figures, or `None` if its vote cell is empty.
    factors: Factors,
}

/// The factor of each row.
enum Factors {
    /// The number of ballots that each row represents.
    Counts(Ints),
    /// The columns of votes, with the figure of each of their values.
    Votes(Vec<(Column, Vec<Option<u64>>)>),
}

impl Factors {
    fn new(table: &Table) -> Self {
        if table.shape != Some(Shape::Long) {
            return Self::Counts(table.rows.counts.clone());
        }
        let parse =
            |cell: &String| (!is_nothing(cell)).then(|| table.numbers.whole_number(cell.as_bytes()).unwrap_or(0));
        let columns = table.columns(Role::Votes).into_iter().map(|column| &table.rows.columns[column]);
        Self::Votes(columns.map(|column| (column.clone(), column.values.iter().map(parse).collect())).collect())
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "called for each row in several passes")]
    fn at(&self, row: usize) -> Option<u64> {
        match self {
            Self::Counts(counts) => Some(counts.at(row)),
            Self::Votes(columns) if let [(column, figures)] = &columns[..] => figures[column.code(row)],
            Self::Votes(columns) => {
                columns.iter().filter_map(|(column, figures)| figures[column.code(row)]).reduce(u64::saturating_add)
            }
        }
    }
}

impl Vote {
    /// Reads the vote in the columns of `question`.
    pub(crate) fn new(table: &Table, title: String, question: Question) -> Self {
        let columns: Vec<usize> = question.columns.iter().map(|column| column.0).collect();
        let (mut labels, mut known) = (question.candidates.clone(), FxHashMap::default());
        let mut label = |name: &str| {
            *known.entry(name.to_owned()).or_insert_with(|| {
                labels.push(name.to_owned());
                labels.len() - 1
            })
        };
        let sources = match table.shape {
            Some(Shape::Long) => vec![table.joined(&columns)],
            _ if question.written_in.is_some() => Vec::from_iter(forms::with_written_in(table, &question)),
            _ => columns.iter().map(|column| table.rows.columns[*column].clone()).collect(),
        };
        let mut cells = Vec::new();
        for (index, column) in sources.into_iter().enumerate() {
            let is_blank = |cell: &str| question.blank.iter().any(|blank| blank == cell);
            let mut entries = |cell: &str| match table.shape {
                Some(Shape::Long) => vec![(label(cell), 1)],
                Some(Shape::Wide) if is_nothing(cell) => Vec::new(),
                // The engine reports non-numeric cells.
                Some(Shape::Wide) => vec![(index, table.numbers.whole_number(cell.as_bytes()).unwrap_or(0))],
                _ if question.holds == ValueKind::Marks => vec![(index, u64::from(mark(cell) == Some(true)))],
                _ if question.holds.is_by_candidate() => {
                    let rank = figure(question.same.get(cell).map_or(cell, String::as_str));
                    vec![(index, u64::from(!is_blank(cell) && rank.is_some_and(|rank| rank > 0 || question.from_zero)))]
                }
                _ if is_blank(cell) => Vec::new(),
                _ => question.names(cell).into_iter().map(|(_, name)| (label(name), 1)).collect(),
            };
            let by_code = column.values.iter().map(|cell| entries(cell)).collect();
            cells.push((column, by_code));
        }
        let is_for_parties = columns.iter().all(|column| table.roles[*column] == Some(Role::Party));
        Self { title, is_for_parties, is_only: false, question, labels, cells, factors: Factors::new(table) }
    }

    /// Returns the index of each label in a row, with its figure. The figure is `None` if its cell is empty.
    #[inline]
    pub(crate) fn entries(&self, row: usize) -> impl Iterator<Item = (usize, Option<u64>)> {
        let (entries, factor) =
            (self.cells.iter().flat_map(move |(column, by_code)| &by_code[column.code(row)]), self.factors.at(row));
        entries.map(move |(label, figure)| (*label, factor.map(|factor| factor.saturating_mul(*figure))))
    }

    /// Calls `visit` with each row of `rows`, and each of its [entries](Self::entries).
    #[inline]
    pub(crate) fn for_each_entry(
        &self,
        rows: impl IntoIterator<Item = usize>,
        mut visit: impl FnMut(usize, usize, Option<u64>),
    ) {
        for row in rows {
            let factor = self.factors.at(row);
            for (column, by_code) in &self.cells {
                for (label, figure) in &by_code[column.code(row)] {
                    visit(row, *label, factor.map(|factor| factor.saturating_mul(*figure)));
                }
            }
        }
    }

    /// Returns the columns that hold the vote.
    pub(crate) fn columns(&self) -> Vec<usize> {
        self.question.columns.iter().map(|column| column.0).collect()
    }

    /// Returns the column that has a label: the one that it heads, or else the first of the vote.
    pub(crate) fn column_of(&self, label: usize) -> usize {
        self.question.columns[if label < self.question.candidates.len() { label } else { 0 }].0
    }
}

/// Returns a question whose `columns` hold names.
pub(crate) fn by_names(columns: &[usize]) -> Question {
    Question { columns: columns.iter().copied().map(Position).collect(), ..Question::default() }
}

/// Returns a question whose `columns` each belong to the candidate in their header.
pub(crate) fn by_candidate(table: &Table, columns: &[usize], holds: ValueKind) -> Question {
    let name = |column: &usize| {
        Some(table.headers[*column].clone()).filter(|name| !name.is_empty()).unwrap_or_else(|| (column + 1).to_string())
    };
    Question { holds, candidates: columns.iter().map(name).collect(), ..by_names(columns) }
}

/// Returns the votes of a table whose roles are complete.
pub(crate) fn find(table: &Table, request: &Request, paper: &Paper) -> Vec<Vote> {
    let mut votes = find_all(table, request, paper);
    if let [only] = &mut votes[..] {
        only.is_only = true;
    }
    votes
}

fn find_all(table: &Table, request: &Request, paper: &Paper) -> Vec<Vote> {
    let (options, mut choices) = (table.columns(Role::Option), table.columns(Role::Choice));
    let only = |question| vec![Vote::new(table, String::new(), question)];

    if choices.is_empty() {
        choices.extend(table.column(Role::Party));
    }
    match table.shape {
        None => return Vec::new(),
        Some(Shape::Wide) => return only(by_candidate(table, &options, ValueKind::Marks)),
        Some(Shape::Long) => return only(by_names(&choices)),
        Some(Shape::Ballots) => {}
    }
    if let Some(votes) = grids::find(table, request, paper) {
        return votes;
    }
    if !options.is_empty() {
        return only(by_candidate(table, &options, ValueKind::Marks));
    }
    // Next to a candidate, a party is a second vote only if the law has one and it is not implied by the first.
    let is_own_vote = |party: &usize| {
        let [choice, party] = [choices[0], *party].map(|column| &table.rows.columns[column]);
        request.has_both_votes() && !table.determines(choice, party)
    };
    choices.extend(table.column(Role::Party).filter(is_own_vote));
    let vote = |column: &usize| {
        let title = if choices.len() > 1 { table.headers[*column].clone() } else { String::new() };
        let separator = separator(table, *column, request, paper);
        let whole = request.paper.iter().map(|line| line.name.clone());
        let whole = whole.filter(|name| separator.as_ref().is_some_and(|separator| name.contains(separator))).collect();
        Vote::new(table, title, Question { separator, whole, ..by_names(&[*column]) })
    };
    choices.iter().map(vote).collect()
}

/// Returns the separator between names in a column, if some cell has names that also occur elsewhere, or if the user
/// has confirmed that the cells hold several.
pub(crate) fn separator(table: &Table, column: usize, request: &Request, paper: &Paper) -> Option<String> {
    let (values, choices) = (table.filled(column), agenda::for_column(table, column, request));
    let is_question = choices.is_question() || agenda::are_answers(values.iter().map(|value| value.text.as_ref()));
    let separates = |separator: &&str| {
        let mut cells_with: FxHashMap<&str, usize> = FxHashMap::default();
        values
            .iter()
            .flat_map(|value| value.text.split(*separator))
            .for_each(|name| *cells_with.entry(name.trim()).or_default() += 1);
        let is_known = |name: &str| paper.line(name).is_some() || request.known.iter().any(|line| line.name == name);
        let is_alone = |name: &str| values.iter().any(|value| value.text == name) || is_known(name);
        // Two of `Hill, Ann` and `Hill, Bo` may share a surname, so a name must stand alone unless several are allowed.
        let is_name = |name: &str| {
            is_alone(name)
                || (table.form.is_some() && [";", ","].contains(separator) && cells_with[name] > 1)
                || (choices.has_several_votes() && (cells_with[name] > 1 || *separator != ","))
        };
        let is_list = |cell: &str| {
            let has = |role| cell.split(*separator).any(|name| words::option_role(name.trim()) == role);
            // `Иә / Да` is one answer.
            cell.contains(*separator)
                && (!is_question || (has(OptionRole::Yes) && has(OptionRole::No)))
                && !is_known(cell)
                && cell.split(*separator).map(str::trim).filter(|name| is_name(name)).count() > 1
        };
        let is_ticked = |cell: &str| table.form.as_ref().is_some_and(|form| form.has_ticks(cell, separator));
        values.iter().any(|value| {
            is_list(&value.text)
                || is_ticked(&value.text)
                || (*separator == "|"
                    && value.text.contains('|')
                    && (!value.text.contains(" | ") || value.text.split('|').any(|name| is_alone(name.trim()))))
        })
    };
    let proven = SEPARATORS
        .into_iter()
        .filter(separates)
        .min_by_key(|sign| values.iter().filter(|value| !value.text.contains(sign)).count());
    let stated = || {
        request.asker().is_confirmed(&several_names(table, column)).then_some(())?;
        let cells: Vec<&str> = values.iter().map(|value| value.text.as_ref()).collect();
        let known: Vec<&str> = request.paper.iter().chain(request.known).map(|line| line.name.as_str()).collect();
        Some(joined::find(&cells, &known)?.separator)
    };
    proven.or_else(stated).map(str::to_owned)
}
