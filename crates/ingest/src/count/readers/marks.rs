//! Reads ballots with one column per option, marked where the voter chose it.

use std::sync::Arc;

use saylau_manifest::{Layout, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Sheet, text};
use saylau_tally::finding::Code;

use super::ballot_rows::{self, BallotColumns};
use super::mapping;
use super::option_columns::option_columns;
use super::source_rows::{Mark, SourceRows};
use crate::count::scope::Scope;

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
    let mut columns = BallotColumns::new(scope, source, sheet, ballot.as_ref())?;
    let options = option_columns(scope, source, options.as_ref(), &columns.locator, sheet)?;
    columns.votes.extend(options.iter().flatten().flatten().flat_map(|paper| &paper.on_paper));
    let mut mapping = columns.mapping(sheet);
    mapping::add_options(&mut mapping, scope, sheet, &options);
    reading.mapping = Some(Arc::new(mapping));
    ballot_rows::read(&columns, None, sheet, reading, |row, located| {
        let Some(papers) = &options[located.contest] else {
            return Err(Reason::new(Code::ContestUnknown).text("contest", scope.contest_id(located.contest).as_str()));
        };
        let is_marked = |column| match text(row.cell(column)) {
            cell if marked.iter().any(|mark| mark == cell) => Ok(true),
            cell if unmarked.iter().any(|mark| mark == cell) => Ok(false),
            cell => Err(Reason::at(Code::MarkUnknown, column).text("cell", cell)),
        };
        let (paper, mut chosen) = (&papers[located.ballot], Vec::new());
        paper.check(located, is_marked)?;
        for (option, &column) in paper.on_paper.iter().enumerate() {
            if is_marked(column)? {
                chosen.push(option);
            }
        }
        Ok(Mark::from_marks(&chosen, scope.settings.election.contests[located.contest].votes_each))
    })
}
