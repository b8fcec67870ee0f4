//! The rules for a source of ballots that names only its number, station, contest and choice.
//!
//! Stored elections depend on them: they decide which rows count, and the codes that acceptances name.

use saylau_manifest::{ContestSelector, Layout, SourceSettings};
use saylau_sources::column_name::ColumnName;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Malformed, Row, text};
use saylau_tally::finding::Code;
use saylau_tally::mapping::Meaning;
use saylau_tally::text::is_control;

use crate::count::scope::{Locator, Scope};

/// Returns `true` if these rules apply to a source.
pub(crate) fn is_plain(scope: &Scope, source: &SourceSettings) -> bool {
    let Layout::Choice { marks, .. } = &source.layout else { return false };
    let (contests, columns) = match &source.contest {
        ContestSelector::Fixed(contest) => (*contest..contest + 1, &[][..]),
        ContestSelector::Columns(columns) => (0..scope.settings.contests.len(), &columns[..]),
        ContestSelector::File => (0..scope.settings.contests.len(), &[][..]),
    };
    let has_one_vote = |contest: usize| {
        scope.settings.election.contests[contest].votes_each <= 1
            && (scope.register.is_some() || scope.ballot_paper_count(contest) == 1)
    };
    let ballots = &source.ballots;
    !(ballots.trim || ballots.number_optional || source.skips_other_contests)
        && (source.region.is_none() && source.constituency.is_none() && ballots.min_cells.is_none())
        && (source.only.is_empty() && source.station_else.is_empty())
        && (ballots.places.is_empty() && ballots.within.is_empty() && source.rules.is_verbatim())
        && columns.len() < 2
        && !source.station.iter().chain(columns).any(|column| matches!(column.get_ref(), ColumnName::File(_)))
        && marks.separator.as_ref().is_none_or(|separator| separator.len() == 1)
        && contests.into_iter().all(has_one_vote)
}

/// The columns of a plain source.
pub(crate) struct PlainRules {
    /// The index of the source. Ballot numbers are compared only within it.
    pub source: usize,
    station: Vec<usize>,
    contest: Vec<usize>,
    others: Vec<usize>,
}

impl PlainRules {
    /// Returns the rules of a source, if it is plain. `others` are the columns of its number and choice.
    pub(crate) fn new(scope: &Scope, source: &SourceSettings, locator: &Locator, others: Vec<usize>) -> Option<Self> {
        let columns =
            |wanted| locator.meanings().into_iter().find(|(meaning, _)| *meaning == wanted).map(|(_, all)| all);
        let index = scope.settings.sources.iter().position(|other| std::ptr::eq(other, source));
        if !is_plain(scope, source) {
            return None;
        }
        let source = index?;
        Some(Self { source, station: columns(Meaning::Station)?, contest: columns(Meaning::Contest)?, others })
    }

    /// Accepts a row that is not UTF-8 only in cells that are not read.
    pub(crate) fn ignore_unread_cells(&self, row: &mut Row) {
        let mut read = self.station.iter().chain(&self.contest).chain(&self.others);
        if row.malformed == Some(Malformed::NotUtf8)
            && read.all(|column| std::str::from_utf8(row.cell(*column)).is_ok())
        {
            row.malformed = None;
        }
    }

    /// Rejects a row with an empty cell in its station or contest, or a line break in its station.
    pub(crate) fn check(&self, row: &Row) -> Result<(), Reason> {
        let find = |columns: &[usize], test: fn(&str) -> bool, code| {
            let column = columns.iter().find(|column| row.malformed.is_none() && test(text(row.cell(**column))));
            column.map_or(Ok(()), |column| Err(Reason::at(code, *column)))
        };
        find(&self.station, str::is_empty, Code::CellEmpty)?;
        find(&self.station, |cell| cell.chars().any(is_control), Code::NameUnusable)?;
        find(&self.contest, str::is_empty, Code::CellEmpty)
    }

    /// Blames the contest if the register gives a station no constituency in it.
    pub(crate) fn explain(&self, scope: &Scope, contest: Option<usize>, reason: Reason) -> Reason {
        if reason.code != Code::ConstituencyUnknown {
            return reason;
        }
        let Some(contest) = contest else { return reason };
        let column = self.contest.iter().chain(&self.station).next().copied();
        Reason { column, ..Reason::new(Code::ContestUnknown) }.text("contest", scope.contest_id(contest).as_str())
    }
}
