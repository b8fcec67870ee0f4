//! Reads ballots with one column per option, marked where the voter chose it.

use std::sync::Arc;

use saylau_tally::finding::Code;
use saylau_tally::mapping::{Mapping, Meaning};

use crate::readers::ballot_rows::{self, Numbering};
use crate::readers::mapping;
use crate::readers::option_columns::{OptionColumns, option_columns};
use crate::readers::selection::Selection;
use crate::readers::source_rows::{Mark, SourceRows};
use crate::scope::{Located, Locator, Scope};
use saylau_manifest::{Layout, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};

/// Tallies a sheet of ballots that have one column per option.
pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let Layout::Marks { ballot, options, marked, unmarked } = &source.layout else {
        return Err(Error::internal("expected a source with the marks layout"));
    };
    let locator = Locator::new(source, sheet, scope.file)?;
    let selection = Selection::new(scope, source, sheet, reading)?;
    let ballot = ballot.as_ref().map(|name| sheet.column(name, scope.file)).transpose()?;
    let options = option_columns(scope, source, options.as_ref(), &locator, sheet)?;
    let mut mapping = mapping::new(scope, source, sheet, &locator);
    mapping::add_columns(&mut mapping, sheet, Meaning::Ballot, ballot);
    for (contest, papers) in options.iter().enumerate() {
        mapping::add_options(&mut mapping, scope, sheet, contest, papers.as_deref().unwrap_or_default());
    }
    reading.mapping = Some(Arc::new(Mapping { only: selection.conditions(sheet), ..mapping }));
    let (cells, numbering) = (MarkCells { marked, unmarked }, Numbering::new(scope, source, sheet, ballot)?);
    ballot_rows::read(scope, &locator, &selection, &numbering, sheet, reading, |row, located| {
        let Some(ballots) = &options[located.contest] else {
            return Err(Reason::new(Code::ContestUnknown).text("contest", scope.contest_id(located.contest).as_str()));
        };
        let votes_each = scope.settings.election.contests[located.contest].votes_each;
        parse_marks(&ballots[located.ballot], located, votes_each, |column| cells.is_marked(column, row))
    })
}

/// The cell values that mean "marked" and "not marked".
struct MarkCells<'a> {
    marked: &'a [String],
    unmarked: &'a [String],
}

impl MarkCells<'_> {
    /// Returns `true` if the row's cell in `column` is marked. An unrecognised value is an error.
    fn is_marked(&self, column: usize, row: &Row) -> Result<bool, Reason> {
        let cell = text(row.cell(column));
        let is_any_of = |marks: &[String]| marks.iter().any(|mark| mark == cell);
        if is_any_of(self.marked) {
            return Ok(true);
        }
        if is_any_of(self.unmarked) { Ok(false) } else { Err(Reason::at(Code::MarkUnknown, column).text("cell", cell)) }
    }
}

/// Interprets a ballot's option columns. The ballot is blank if it has no marks, valid with up to `votes_each` marks,
/// and overvoted otherwise.
fn parse_marks(
    columns: &OptionColumns,
    located: &Located,
    votes_each: u64,
    is_marked: impl Fn(usize) -> Result<bool, Reason>,
) -> Result<Mark, Reason> {
    columns.check(located, &is_marked)?;
    let mut marked = Vec::new();
    for (option, &column) in columns.on_paper.iter().enumerate() {
        if is_marked(column)? {
            marked.push(option);
        }
    }
    Ok(Mark::from_marks(&marked, votes_each))
}
