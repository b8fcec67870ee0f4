//! Names the remedies that concern a whole file, when a question or an objection of the engine stops the count.

use saylau_sheets::error::{Error, ErrorKind};
use saylau_statement::compile::visible;
use saylau_tally::finding::{Code, Severity};
use saylau_tally::message::say;

use crate::amend::plan::Plan;
use crate::ask::Answer;
use crate::ask::common::{leave_out, may_be_summary};
use crate::ask::error::TallyError;
use crate::ask::ledger::Ledger;
use crate::open::heads::Head;
use crate::open::{files, wanted};
use crate::propose::totals::sheets::is_summary;
use crate::request::Request;

/// Adds to a question about the reading the answers for a summary and for uneven rows.
pub(super) fn for_question(error: TallyError, request: &Request) -> TallyError {
    if !matches!(&error, TallyError::Draft(error) if error.offers("reading")) {
        return error;
    }
    let head = |path| Head::open(&path, &wanted("", &request.look).ok()?).ok()?;
    let uneven = files::expand(request.paths).into_iter().flatten().filter_map(head).find(Head::is_uneven).map(|head| Answer::advice(say!("The rows of {} differ in length. If no cell is lost, save it from a spreadsheet, which makes them even.", visible(&head.name()))));
    let skip = summary(request).map(|name| leave_out("file", &name));
    error.offering(&skip.into_iter().chain(uneven).collect::<Vec<_>>())
}

/// Says what to do if a summary is added to its parts, or if further votes are only compared with the ballots.
pub(super) fn for_objections(plan: &mut Plan, request: &Request) {
    let is_stopped_by = |code: Code| {
        let mut findings = plan.count.iter().flat_map(|loaded| &loaded.findings);
        findings.any(|finding| finding.severity == Severity::Blocking && finding.code == code)
    };
    let mut ledger = Ledger::default();
    if [Code::StationSumOfOthers, Code::TotalNotOfRows, Code::FigureRepeated].into_iter().any(is_stopped_by)
        && let Some(name) = summary(request)
    {
        ledger.tell(may_be_summary(&name));
    } else if is_stopped_by(Code::CheckDiffers) {
        ledger.tell(say!("If the totals are further votes, count the ballots alone, type their sums into a second such table, and give both tables."));
    } else {
        return;
    }
    plan.reading.add_loose_ends(&ledger);
}

/// Says what to do if one of so many `tables` of marks lacks a candidate of another.
pub(super) fn for_missing_marks<T>(count: Result<T, Error>, tables: usize) -> Result<T, Error> {
    match count {
        Err(error) if tables > 1 && error.kind() == ErrorKind::ColumnMissing => {
            Err(error.help(say!("give every file a column for each candidate, under the same name")))
        }
        other => other,
    }
}

/// The only one of several files that is named as a summary, unless it is left out.
fn summary(request: &Request) -> Option<String> {
    let paths = files::expand(request.paths).ok().filter(|paths| paths.len() > 2)?;
    let counted = paths.iter().filter(|path| !request.filters.iter().any(|filter| filter.skips_file(path)));
    let mut names = counted.filter_map(|path| path.file_stem()?.to_str()).filter(|name| is_summary(name));
    names.next().filter(|_| names.next().is_none()).map(str::to_owned)
}
