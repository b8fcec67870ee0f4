//! Finds the lines that say again what other figures say: turnout, the winner's lead, the majority needed, the outcome,
//! and the grounds of invalid ballots. With a label and a figure, each looks like one more candidate.

use saylau_draft::words::choices::{counts_invalid, has_capitals, is_full_name, is_protocol_line, role};
use saylau_draft::words::figures::is_share;
use saylau_draft::words::tallies::outcome;
use saylau_draft::words::{consists_of, has, has_digit, is_all, whole_number};
use saylau_reading::grid::Class;
use saylau_reading::{Grid, words};

use super::MAX_TYPED_ROWS;
use super::rows::RowOptions;

/// A lead or a majority is worked out from so many rows above it.
const MAX_RIVALS: usize = 40;

pub(super) struct Line {
    pub number: u64,
    pub label: String,
    pub class: Class,
}

struct Row<'g> {
    line: u64,
    label: &'g str,
    /// The filled cells after the label, each with its column.
    cells: Vec<(usize, &'g str)>,
}

/// Those of a sheet. A name that the user has `said` to count is never among them.
pub(super) fn lines(grid: &Grid, said: RowOptions) -> Vec<Line> {
    let (mut above, mut found) = (Vec::new(), Vec::new());
    let rows = (grid.lines().len() <= MAX_TYPED_ROWS).then(|| grid.lines()).into_iter().flatten();
    for row in rows.filter_map(Row::new) {
        match row.class(&above[above.len().saturating_sub(MAX_RIVALS)..]).filter(|_| !said.states(row.label)) {
            Some(class) => found.push(row.as_line(class)),
            None => above.push(row),
        }
    }
    let grounds = (0..above.len()).filter_map(|at| grounds(&above[at..]));
    let grounds = grounds.filter(|rows| !rows.iter().any(|row| said.mentions(row.label))).flatten();
    found.extend(super::motions::total_line(grid).map(|number| Line {
        number,
        label: String::new(),
        class: Class::Total,
    }));
    found.into_iter().chain(grounds.map(|row| row.as_line(Class::Note))).collect()
}

/// A heading such as `Rejected as follows:` with the grounds below it, if they add up to the invalid ballots that follow.
fn grounds<'r, 'g>(rows: &'r [Row<'g>]) -> Option<&'r [Row<'g>]> {
    let [heading, first, ..] = rows else { return None };
    let (column, _) = *first.cells.first().filter(|_| heading.cells.is_empty() && has(heading.label, "spoilt"))?;
    let end = 1 + rows[1..].iter().position(|row| words::begins_total(row.label) || row.cells.len() != 1)?;
    let sum: u128 = rows[1..end].iter().map(|row| row.figure(column).map(u128::from)).sum::<Option<_>>()?;
    let labels = || rows[1..end].iter().map(|row| row.label);
    let are_grounds =
        !labels().all(is_protocol_line) && labels().all(|label| is_protocol_line(label) || !has_capitals(label));
    (are_grounds && counts_invalid(rows[end].label) && sum == rows[end].figure(column)?.into()).then(|| &rows[..end])
}

impl<'g> Row<'g> {
    fn new((line, cells): (u64, Vec<&'g str>)) -> Option<Self> {
        let mut cells = cells.into_iter().enumerate().filter(|(_, cell)| !cell.is_empty());
        let (_, label) = cells.find(|(_, cell)| cell.contains(char::is_alphabetic))?;
        Some(Self { line, label, cells: cells.collect() })
    }

    fn as_line(&self, class: Class) -> Line {
        Line { number: self.line, label: self.label.to_owned(), class }
    }

    fn figure(&self, column: usize) -> Option<u64> {
        self.cells.iter().find(|(at, _)| *at == column).and_then(|(_, cell)| whole_number(cell))
    }

    fn class(&self, above: &[Self]) -> Option<Class> {
        let is_percentage = |(_, cell): &(usize, &str)| {
            is_share(cell) || (self.label.contains('%') && whole_number(cell).is_some_and(|number| number <= 100))
        };
        let is_worded = |meaning| consists_of(self.label, meaning, &["of-derived", "of-lines", "rate", "lead"]);
        match self.cells[..] {
            [] if has(self.label, "table")
                && consists_of(self.label, "continued", &["table"])
                && !has_digit(self.label) =>
            {
                Some(Class::Note)
            }
            [] => (outcome(self.label).is_some()
                && above.last()?.line + 1 == self.line
                && above.iter().any(Self::is_answer))
            .then_some(Class::Note),
            [(_, name)] if !has_digit(name) => {
                let has_votes = |row: &Self| row.label == name && row.cells.iter().any(|(_, cell)| has_digit(cell));
                ((is_all(self.label, "elected") && above.iter().any(has_votes))
                    || (outcome(&format!("{} {name}", self.label)).is_some() && above.iter().any(Self::is_answer)))
                .then_some(Class::Note)
            }
            _ if self.cells.iter().all(is_percentage) => {
                (is_worded("rate") || is_worded("lead")).then_some(Class::Shares)
            }
            [(at, _), ref rest @ ..] => (rest.iter().all(is_percentage)
                && is_worded("lead")
                && (self.follows_from(at, above) || self.is_majority(at, above)))
            .then_some(Class::Note),
        }
    }

    fn is_answer(&self) -> bool {
        role(self.label) == Some("yes") && self.cells.iter().any(|(_, cell)| has_digit(cell))
    }

    /// Whether it is the majority of the ballots right above it, as tellers report it before the candidates.
    fn is_majority(&self, column: usize, above: &[Self]) -> bool {
        let lines =
            above.iter().rev().take_while(|row| words::account(row.label).is_some() || is_protocol_line(row.label));
        // `Absolute majority` may be a choice in a vote on the rules.
        self.label.split(' ').count() > 2
            && lines.filter_map(|row| row.figure(column)).any(|ballots| Some(ballots / 2 + 1) == self.figure(column))
    }

    /// Whether its figure in this `column` is the difference between two names above, or half of a run of figures.
    fn follows_from(&self, column: usize, above: &[Self]) -> bool {
        let Some(own) = self.figure(column) else { return false };
        let rows = || above.iter().filter_map(|row| Some((row.label, row.figure(column)?)));
        let names = rows().filter(|(label, _)| has_capitals(label) && !is_protocol_line(label));
        let votes: Vec<u64> = names.map(|(_, votes)| votes).collect();
        let figures: Vec<u128> = rows().map(|(_, figure)| figure.into()).collect();
        let is_lead = || (0..votes.len()).any(|at| votes[..at].iter().any(|other| other.abs_diff(votes[at]) == own));
        let mut runs = (1..=figures.len()).flat_map(|length| figures.windows(length));
        // Right below `Copper` or `Consensus`, it may be one more choice.
        let is_apart = |last: &Self| {
            last.line + 1 < self.line
                || is_full_name(last.label)
                || words::account(last.label).is_some()
                || is_protocol_line(last.label)
        };
        votes.len() > 1
            && above.last().is_some_and(is_apart)
            && !rows().any(|(label, _)| has(label, "lead"))
            && (is_lead() || runs.any(|run| run.iter().sum::<u128>() / 2 + 1 == u128::from(own)))
    }
}
