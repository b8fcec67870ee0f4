//! The routes for a single table that may hold something else than totals.

use saylau_checks::totals::refuse_unusable;
use saylau_draft::amend::Plan;
use saylau_draft::ask::common::{add_up, count_only, each_sheet_alone};
use saylau_draft::ask::{Check, DraftError, Sign, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind, Purpose, Request, is_one_contest};
use saylau_draft::source::export::Export;
use saylau_draft::words::quoted_names;
use saylau_guess::compile::totals::contests::from_blank_form;
use saylau_guess::propose::{totals, typed_lists};
use saylau_guess::state::{OpenFiles, OpenTable};
use saylau_reading::Verdict;
use saylau_reading::column::Kind;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_tally::message::say;

use super::ballots;
use crate::plan::reading::choose_reading;
use crate::plan::routes::Routed;
use crate::plan::tables::plan_as_table;

/// A table with the guesser's verdict on it.
pub(super) struct OneTable<'t> {
    pub opened: &'t OpenFiles,
    /// The first table that was opened. Any others are sheets without votes.
    pub open: &'t OpenTable,
    /// The same files, parsed as typed lists of ballots.
    pub lists: &'t [Export],
    pub verdict: &'t Verdict<'t>,
}

/// Plans a list of ballots with names in its cells.
pub(super) fn typed_list(&OneTable { opened, open, lists, verdict }: &OneTable, request: &Request) -> Routed {
    let choices = &request.choices;
    let contests: Vec<_> = lists.iter().flat_map(|list| list.contests.clone()).collect();
    if choices.reading.is_some() || !typed_lists::are_ballots(&open.table, verdict, &contests) {
        // Reopen the files as a table, so that the `--column` options apply to it.
        return (!lists.is_empty() && !choices.columns.is_empty()).then(|| plan_as_table(request)).transpose();
    }
    let plan = ballots::plan_exports(lists, &[], &unread_sheets(opened, lists, request)?, &[], request);
    let Some(counted) = plan.as_ref().ok().and_then(|plan| plan.count.as_ref().ok()) else {
        let is_question = matches!(plan, Err(TallyError::Draft(DraftError::Asked(_) | DraftError::Unmet { .. })));
        return (is_question || verdict.first().is_none()).then_some(plan).transpose();
    };
    if matches!(verdict, Verdict::Ask(_)) && typed_lists::are_blank(&open.table, counted) {
        return Ok(None);
    }
    let question =
        choices.votes_each.is_none().then(|| typed_lists::votes_each_question(&open.called(), counted, choices));
    question.flatten().map_or(plan.map(Some), |question| Err(question.into()))
}

/// Plans ballots with a mark under each chosen name.
pub(super) fn marks(&OneTable { open, lists, verdict, .. }: &OneTable, request: &Request) -> Routed {
    // The reader of lists has found no votes in the marks, and the table would be a question.
    let is_left = lists.is_empty() || (request.choices.decides() && matches!(verdict, Verdict::Ask(_)));
    let applies = is_left && request.choices.reading.is_none() && typed_lists::are_marks(&open.table, verdict);
    if applies { ballots::plan(request, true) } else { Ok(None) }
}

/// Plans a society's ballots with several votes in a row, which have no reading as a table.
pub(super) fn typed_ballots(OneTable { lists, verdict, .. }: &OneTable, request: &Request) -> Routed {
    if !lists.is_empty() && verdict.first().is_none() { ballots::plan_typed(request, |_| true) } else { Ok(None) }
}

/// Plans a table of which only the beginning was read, because it looked like a list of ballots.
pub(super) fn long_table(OneTable { open, lists, .. }: &OneTable, request: &Request) -> Routed {
    (!lists.is_empty() && !open.is_whole()).then(|| plan_as_table(request)).transpose()
}

/// Drafts an election from a protocol form that has no figures yet.
pub(super) fn blank_form(&OneTable { open, verdict, .. }: &OneTable, request: &Request) -> Routed {
    let is_open = request.purpose == Purpose::Draft && request.choices.columns.is_empty();
    if !(is_open && verdict.first().is_none() && is_blank_form(open)) {
        return Ok(None);
    }
    refuse_unusable(request.hints)?;
    Ok(Some(Plan::new(from_blank_form(open, &request.choices).compile(), Err(no_votes_yet(open)))))
}

/// Plans a table whose rows turned out to be ballots by the column of their choice. As a table, they would lose the
/// constituencies and the spoilt ballots that the law needs.
pub(super) fn choice_column(&OneTable { open, verdict, .. }: &OneTable, request: &Request) -> Routed {
    let choices = &request.choices;
    let has_totals = matches!(verdict, Verdict::Read(reading) if !reading.facts.ballots);
    let is_open = choices.kind != DraftKind::Custom && !choices.describe_votes() && !has_totals;
    let taken = is_open.then(|| choose_reading(open, totals::read(open, choices), choices).ok()).flatten();
    let reading =
        taken.map(|taken| taken.reading).filter(|reading| reading.facts.ballots && !reading.facts.several_a_row());
    let Some(&[choice]) = reading.as_ref().map(|reading| &reading.roles.choices[..]) else { return Ok(None) };
    let columns = choices.columns.iter().cloned().chain([format!("choice={0}-{0}", choice + 1)]).collect();
    ballots::plan(
        &Request { choices: DraftChoices { columns, reading: None, ..choices.clone() }, ..request.clone() },
        false,
    )
}

/// The sheets after the first, which alone is among the `lists`. Asks how those with its headers belong to it.
fn unread_sheets<'o>(
    opened: &'o OpenFiles,
    lists: &[Export],
    request: &Request,
) -> Result<Vec<&'o OpenTable>, DraftError> {
    let (first, others) =
        (&opened.tables[0], opened.tables[1..].iter().filter(|_| opened.are_sheets && !lists.is_empty()));
    let alike = others.clone().filter(|other| other.headers == first.headers);
    let names: Vec<&str> = [first].into_iter().chain(alike).filter_map(|open| open.files[0].sheet()).collect();
    if names.len() < 2 || !request.choices.decides() {
        return Ok(others.collect());
    }
    let apart = (!is_one_contest(&request.choices)).then(each_sheet_alone);
    let answers = [add_up()].into_iter().chain(apart).chain([count_only("sheet", names[0])]);
    Err(DraftError::ask(Check::SeveralTables, first.called(), Sign::Tables.question(&quoted_names(names)), answers))
}

/// Whether a table is a blank protocol form: several of its named columns are still empty.
fn is_blank_form(open: &OpenTable) -> bool {
    open.table.of_kind(Kind::Empty).filter(|column| !column.name.is_empty()).count() > 1
}

fn no_votes_yet(open: &OpenTable) -> Error {
    Error::new(ErrorKind::Empty, open.called(), say!("the file has no votes yet"))
}
