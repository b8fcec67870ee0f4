//! Finds the header of the candidates in a protocol that is laid out as a document, and says what its columns hold.

use saylau_columns::words::{self, Header, Word};
use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::role;
use saylau_draft::words::figures::is_figure;
use saylau_draft::words::{Spoilt, has, header_role, is_all};
use saylau_reading::letterhead::heads_figures;
use saylau_statement::Role;

/// The header of the table of candidates.
pub(super) struct Head<'g> {
    pub line: u64,
    pub cells: Vec<&'g str>,
    /// The columns of the names and of the votes.
    pub at: [usize; 2],
    /// The columns that `--column none` names.
    unused: Vec<usize>,
}

impl<'g> Head<'g> {
    pub(super) fn find(line: u64, cells: &[&'g str], choices: &DraftChoices) -> Option<Self> {
        let names = |cell: &&str| {
            words::names_choice(cell)
                || is_all(cell, "full-name")
                || has(cell, "candidates")
                || (has(cell, "name") && has(cell, "party-list"))
                || Word::Called.is(cell)
                || matches!(words::header(cell), Some(Header::Choice | Header::Party | Header::List))
        };
        let label = cells.iter().position(names).filter(|_| !cells.iter().any(|cell| is_figure(cell)))?;
        let headers: Vec<[&str; 2]> = cells.iter().map(|cell| [*cell; 2]).collect();
        let told = |role: Role| -> Vec<usize> {
            choices.told().filter(|told| told.role == role).flat_map(|told| told.find(&headers)).flatten().collect()
        };
        let are_votes = |cell: &str| {
            role(cell).map_or_else(
                || words::speaks_of_votes(cell) || heads_figures(cell) || is_all(cell, "in-figures"),
                |role| role == "yes",
            )
        };
        let votes = (label + 1..cells.len()).find(|at| are_votes(cells[*at]) && !cells[*at].contains('%'));
        let votes = told(Role::Votes).pop().filter(|at| *at > label).or(votes)?;
        Some(Self { line, cells: cells.to_vec(), at: [label, votes], unused: told(Role::Beside) })
    }

    pub(super) fn width(&self) -> usize {
        self.cells.iter().filter(|cell| !cell.is_empty()).count()
    }

    /// The column of the votes against each candidate.
    pub(super) fn against(&self) -> Option<usize> {
        self.cells.iter().position(|header| role(header) == Some("no"))
    }

    /// Whether a row without a figure describes somebody as the rows of the table do.
    pub(super) fn may_lack_figure(&self, cells: &[&str]) -> bool {
        let described = cells.iter().zip(&self.cells).filter(|(cell, header)| !cell.is_empty() && !header.is_empty());
        cells[self.at[1]].is_empty() && described.count() > 1 && !words::is_signature(cells[self.at[0]])
    }

    /// Whether a further cell of a candidate's row neither counts anything nor says where the row counts. Where the law
    /// says what is elected, an office is the candidate's own.
    pub(super) fn only_describes(&self, at: usize, cell: &str, is_by_law: bool) -> bool {
        let header = self.cells[at];
        let is_office = words::header(header) == Some(Header::Contest) || Word::Office.is(cell);
        match header_role(header) {
            _ if self.at.contains(&at) || self.unused.contains(&at) => true,
            _ if cell.is_empty() || has(header, "other-day") => true,
            _ if self.against().is_some_and(|against| at == against || Spoilt::from_cell(header).is_some()) => true,
            // `Decision`: elected or not.
            Some(Role::Choice) => at > self.at[1] && !is_figure(cell) && !words::names_choice(header),
            Some(role) => matches!(role, Role::RowNumber | Role::Beside | Role::Party),
            None if is_office => is_by_law && !is_figure(cell) && !words::is_constituency(header),
            None if is_figure(cell) => at < self.at[0],
            None => !matches!(words::header(header), Some(Header::Choice | Header::Place)),
        }
    }
}

/// Whether a row has `For` and `Against` under one cell of the `header` above it.
pub(super) fn divides_votes(cells: &[&str], header: &[&str]) -> bool {
    let at = cells.iter().take_while(|cell| cell.is_empty()).count();
    at > 0
        && matches!(cells[at..], [yes, no, ..] if (role(yes), role(no)) == (Some("yes"), Some("no")))
        && header[at + 1].is_empty()
        && !header.iter().any(|cell| is_figure(cell))
}
