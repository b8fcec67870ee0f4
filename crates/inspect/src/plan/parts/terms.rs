//! Reads the two seats that a region fills at one sitting, for six years and for three (Law on Elections, Art. 129),
//! as two contests. Their counts are kept apart.

use std::collections::BTreeMap;

use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind, Hints};
use saylau_draft::source::files;
use saylau_draft::words::{has, suggested_role, whole};
use saylau_reading::column::Column;
use saylau_reading::table::Table;
use saylau_sheets::input::InputPath;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::{Part, PartReader, split};

impl PartReader<'_> {
    /// Plans one round. `follows_terms` says that its first round has a contest for each term.
    pub(super) fn read_by_terms(
        &mut self,
        part: &Part,
        choices: &DraftChoices,
        hints: &Hints,
        follows_terms: bool,
    ) -> Result<Plan, TallyError> {
        let first =
            (choices.kind == DraftKind::Senate).then(|| files::expand(&part.paths).ok()?.into_iter().next()).flatten();
        let opened = first.as_ref().and_then(|path| split::tables(path, self.request).ok()).unwrap_or_default();
        let Some((path, opened)) = first.zip(opened.first()) else { return self.read(part, choices, hints) };
        ensure_one_term_a_row(&path, &opened.table, choices)?;
        let choices = &mut choices.clone();
        let terms = self.terms(part, &opened.table, choices, follows_terms).unwrap_or_default();
        self.is_split |= terms.len() > 1;
        let mut all: Option<Election> = None;
        for (years, rows) in terms {
            let term = Election::new(self.read(&rows, choices, hints)?, self.request)?.for_term(years)?;
            all = Some(match all {
                Some(first) => first.with_term(term)?,
                None => term,
            });
        }
        all.map_or_else(|| self.read(part, choices, hints), Election::finished)
    }

    /// The rows of each term, the longer first. `None` unless a column tells them apart of which the user says nothing,
    /// or that it names the contest.
    fn terms(
        &self,
        part: &Part,
        table: &Table,
        choices: &mut DraftChoices,
        follows_terms: bool,
    ) -> Option<Vec<(u64, Part)>> {
        let names = headers(table);
        let column = table
            .columns
            .iter()
            .find(|column| column.distinct > 0 && split::values(column).all(|cell| years(column, cell).is_some()))?;
        let names_contests = take_from_contest(choices, column.at, &names);
        let is_told = choices.told().any(|told| told.find(&names).is_ok_and(|found| found.contains(&column.at)))
            || self.request.filters.iter().any(|filter| filter.find(&names) == Some(column.at));
        let region = table
            .columns
            .iter()
            .find(|one| matches!(suggested_role(&one.name), Some(Role::Region | Role::Constituency)));
        let mut seen = BTreeMap::new();
        let fills_both = (0..table.rows()).any(|row| {
            let term = years(column, column.text(row));
            *seen.entry(region.map(|region| region.text(row))).or_insert(term) != term
        });
        let cells = |term| split::values(column).filter(|cell| years(column, cell) == Some(term)).collect::<Vec<_>>();
        let rows = |term: u64| {
            let cells = Some(cells(term)).filter(|cells| !cells.is_empty())?;
            let [own, _] = split::split_by_cells(part, column, &cells);
            Some((term, own))
        };
        (!is_told && (fills_both || names_contests || follows_terms))
            .then(|| [6, 3].into_iter().filter_map(rows).collect())
    }
}

/// The term that a cell names.
fn years(column: &Column, cell: &str) -> Option<u64> {
    let (years, _) = [(6, "six"), (3, "three")].into_iter().find(|(_, word)| has(cell, word))?;
    (has(&column.name, "term") || has(cell, "years")).then_some(years)
}

fn headers(table: &Table) -> Vec<[&str; 2]> {
    table.columns.iter().map(|column| [column.name.as_str(); 2]).collect()
}

/// Columns as `--column` takes them. A range is never mistaken for a header that is a number.
fn positions(columns: &[usize], names: &[[&str; 2]]) -> String {
    let position = |at: &usize| {
        let number = (at + 1).to_string();
        if names.iter().any(|[name, _]| *name == number) { format!("{number}-{number}") } else { number }
    };
    columns.iter().map(position).collect::<Vec<_>>().join(",")
}

/// Takes the column of the terms out of `--column contest=…`, where it would name regions. Returns whether it was there.
fn take_from_contest(choices: &mut DraftChoices, term: usize, names: &[[&str; 2]]) -> bool {
    let found = choices.told().filter(|told| told.role == Role::Contest).find_map(|told| {
        Some((told.text.to_owned(), told.find(names).ok().filter(|columns| columns.contains(&term))?))
    });
    let Some((option, mut others)) = found else { return false };
    others.retain(|at| *at != term);
    choices.columns.retain(|other| *other != option);
    choices.columns.extend((!others.is_empty()).then(|| format!("contest={}", positions(&others, names))));
    true
}

/// Asks about a table with columns of votes for each term. It does not say who stood for which seat, nor each seat's
/// invalid ballots, so it cannot be split.
fn ensure_one_term_a_row(path: &InputPath, table: &Table, choices: &DraftChoices) -> Result<(), DraftError> {
    let names = headers(table);
    let told = |are_votes: bool| -> Vec<usize> {
        let options = choices.told().filter(|told| matches!(told.role, Role::Votes | Role::Option) == are_votes);
        options.flat_map(|told| told.find(&names).unwrap_or_default()).collect()
    };
    let (votes, others) = (told(true), told(false));
    let may_be_votes = |column: &&Column| {
        let has_figures = split::values(column).any(|cell| whole(cell).parse::<u64>().is_ok());
        has_figures && !others.contains(&column.at) && (votes.is_empty() || votes.contains(&column.at))
    };
    let [long, short] = [6, 3].map(|term| -> Vec<usize> {
        let own = table.columns.iter().filter(|column| years(column, &column.name) == Some(term));
        own.filter(may_be_votes).map(|column| column.at).collect()
    });
    let Some((one, other)) = long.first().zip(short.first()) else { return Ok(()) };
    let question = say!(
        "“{}” and “{}” are the votes for two seats. These are never added up. Which is counted?",
        names[*one][0],
        names[*other][0]
    );
    let only = |own: &[usize], others: &[usize], meaning| {
        let votes = (own.len() == 1).then(|| Argument::column("votes", positions(own, &names)));
        Answer::new(votes.into_iter().chain([Argument::column("none", positions(others, &names))]), meaning)
    };
    let answers = [only(&long, &short, say!("Six-year term")), only(&short, &long, say!("Three-year term"))];
    let both = Answer::advice(say!("To count both, give each seat its own rows, with 6 or 3 in a column “term”."));
    Err(DraftError::ask(
        Check::WhichVote,
        path.display().to_string(),
        question,
        answers.into_iter().filter(|_| votes.is_empty()).chain([both]),
    ))
}
