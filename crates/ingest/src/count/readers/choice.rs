//! Reads ballots with one choice per row, in groups or row by row.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_manifest::{Layout, MarkSpellings, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_tally::finding::Code;
use saylau_tally::mapping::{Mapping, Meaning};

use super::ballot_rows::{self, BallotColumns};
use super::mapping;
use super::source_rows::{Mark, SourceRows, not_on_ballot};
use crate::count::scope::{Located, Scope};
use crate::count::stored_formats::plain::PlainRules;

/// Tallies a sheet of ballots that name their choice in one column.
pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let Layout::Choice { ballot, choice, choices, marks } = &source.layout else {
        return Err(Error::internal("expected a source with the choice layout"));
    };
    let mut columns = BallotColumns::new(scope, source, sheet, ballot.as_ref())?;
    let column = sheet.column(choice, scope.file)?;
    columns.votes.push(column);
    let mut mapping = Mapping { choices: mapping::spellings(choices), ..columns.mapping(sheet) };
    mapping::add_columns(&mut mapping, sheet, Meaning::Choice, [column]);
    // An option's spelling takes precedence over a word for a blank, invalid or overvoted ballot.
    for (words, account) in [(&marks.blank, "blank"), (&marks.invalid, "invalid"), (&marks.overvoted, "overvoted")] {
        for word in words {
            mapping.choices.entry(word.clone()).or_insert_with(|| account.to_owned());
        }
    }
    reading.mapping = Some(Arc::new(mapping));
    if !source.ballots.trim {
        sheet.keep_spaces();
    }
    let plain = PlainRules::new(scope, source, &columns.locator, columns.number.into_iter().chain([column]).collect());
    let spellings = choices.iter().map(|(spelling, id)| (spelling.as_str(), id.as_str())).collect();
    let reader = ChoiceParser { scope, column, spellings, marks, trim: source.ballots.trim };
    ballot_rows::read(&columns, plain.as_ref(), sheet, reading, |row, located| reader.mark(row, located))
}

/// Interprets the choice column of a ballot.
struct ChoiceParser<'a> {
    scope: &'a Scope<'a>,
    column: usize,
    spellings: FxHashMap<&'a str, &'a str>,
    marks: &'a MarkSpellings,
    trim: bool,
}

impl ChoiceParser<'_> {
    /// Interprets a row's choice cell. Options are tried first, so that an option's name is never mistaken for an
    /// invalid-ballot keyword.
    fn mark(&self, row: &Row, located: &Located) -> Result<Mark, Reason> {
        let cell = text(row.cell(self.column));
        if let Some(option) = self.option(cell, located) {
            return option.map(Mark::Vote);
        }
        let is_any_of = |spellings: &[String]| spellings.iter().any(|spelling| spelling == cell);
        if is_any_of(&self.marks.blank) {
            return Ok(Mark::Blank);
        }
        if is_any_of(&self.marks.invalid) {
            return Ok(Mark::Invalid);
        }
        if is_any_of(&self.marks.overvoted) {
            return Ok(Mark::Overvoted);
        }
        if let Some(indices) = self.split_options(cell, located)? {
            return Ok(Mark::from_marks(&indices, self.scope.settings.election.contests[located.contest].votes_each));
        }
        if cell.is_empty() {
            return Err(Reason::at(Code::CellEmpty, self.column));
        }
        Err(Reason::at(Code::ChoiceUnknown, self.column).text("choice", cell))
    }

    /// Resolves a spelling to the option's index on the ballot paper. Returns `None` if the contest has no such option,
    /// and an error if the option is only on another constituency's ballot paper.
    fn option(&self, spelling: &str, located: &Located) -> Option<Result<usize, Reason>> {
        let name = self.spellings.get(spelling).copied().unwrap_or(spelling);
        if let Some(index) = self.scope.option_index(located.contest, located.ballot, name) {
            return Some(Ok(index));
        }
        Some(Err(not_on_ballot(self.scope.option(located.contest, name)?, located).in_column(self.column)))
    }

    /// Splits a cell at the separator into option indices. Returns `None` if it is not a list of options.
    fn split_options(&self, cell: &str, located: &Located) -> Result<Option<Vec<usize>>, Reason> {
        let Some(separator) = self.marks.separator.as_deref().filter(|separator| cell.contains(separator)) else {
            return Ok(None);
        };
        let parts = cell.split(separator).map(|part| self.option(if self.trim { part.trim() } else { part }, located));
        parts.collect::<Option<Result<Vec<_>, _>>>().transpose()
    }
}
