//! Plans a society's workbook with ballots on several sheets. As tables, the sheets show whether they are one vote, but
//! only the reader of ballots tells a ballot from a signature or a sum.

use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::common::{add_up, each_sheet_alone};
use saylau_draft::ask::{Ledger, TallyError};
use saylau_draft::request::Request;
use saylau_draft::source::rows::Stray;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::sheets::{are_places, are_sheets};
use saylau_guess::propose::totals::strays::counted_strays;

use super::ballots;
use super::classify::ClassifiedTables;

/// `None` if these are no such sheets, or if the tables count nothing but ballots.
pub(super) fn plan(sorted: &ClassifiedTables, request: &Request) -> Result<Option<Plan>, TallyError> {
    let (sheets, choices) = (&sorted.results, &request.choices);
    let is_open = choices.decides() && !choices.picks_one_sheet() && !choices.names_files();
    let are_ballots =
        are_sheets(sheets) && sheets.iter().all(|taken| taken.reading.facts.ballots && !taken.open.is_cut_out());
    let is_misread = |taken: &TableReading| counted_strays(taken, request).iter().any(Stray::is_left_out);
    if !(is_open && are_ballots && sorted.doubtful.is_empty() && sheets.iter().any(is_misread)) {
        return Ok(None);
    }
    let mut ledger = Ledger::default();
    saylau_checks::totals::sheets::check(sheets, request, &mut ledger);
    ledger.ensure_settled()?;
    let relation = if are_places(sheets, choices) { add_up() } else { each_sheet_alone() };
    let mut stated = request.clone();
    stated.choices.columns.extend(relation.arguments.iter().map(|option| option.value.clone()));
    let Some(mut plan) = ballots::plan(&stated, false)? else { return Ok(None) };
    plan.reading.unsettled.push(relation);
    let mut election = Election::new(plan, request)?;
    for (check, warning) in ledger.into_warnings() {
        election.remark(check, warning);
    }
    election.finished().map(Some)
}
