//! Gives the codes on ballots the names that another sheet of their workbook lists for them.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::amend::{Election, Plan};
use saylau_draft::ask::{Answer, Argument};
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::source::{Head, sheets, wanted};
use saylau_draft::words::choices::role;
use saylau_draft::words::{Spoilt, has, sanitized, suggested_role, whole_number};
use saylau_sheets::opening::Wanted;
use saylau_statement::Role;
use saylau_tally::message::say;

use crate::plan::routes::{Routed, Routes};

/// A key has fewer rows.
const MAX_ROWS: usize = 200;

/// Plans the files, and again with names in place of codes if there is a key to them.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let coded = later.plan(request)?;
    let Some((sheet, key)) = codes(&coded).and_then(|codes| find_key(&codes, request)) else { return Ok(Some(coded)) };
    let skip = Vec::from_iter(request.look.sheet.is_none().then(|| RowFilter::skip("sheet", &sheet).unsaid()));
    let (mut hints, mut options) = (request.hints.clone(), skip.iter().map(RowFilter::option).collect::<Vec<_>>());
    let filters = &[request.filters, &skip].concat();
    for (code, name) in key {
        if Spoilt::from_cell(&name).is_some() {
            options.push(Argument::invalid(&code));
            hints.invalid.push(code);
        } else {
            options.push(Argument::same(&code, &name));
            hints.same.push((code, name));
        }
    }
    let mut named = later.plan(&Request { hints: &hints, filters, ..request.clone() })?;
    let note = sanitized(&say!("the sheet “{sheet}” says what each code stands for"));
    named.reading.unsettled.push(Answer::new(options, note.clone()));
    let mut election = Election::new(named, request)?;
    election.assume(note)?;
    election.finished().map(Some)
}

/// The numbers among the choices of the only ballot paper that mostly has those. The key may have passed for another.
fn codes(plan: &Plan) -> Option<BTreeSet<&str>> {
    let papers = plan.count.as_ref().ok()?.election.contests.iter().flat_map(|contest| &contest.constituencies);
    let mut coded = papers.filter_map(|paper| {
        let ids = paper.options.iter().map(|option| option.id.as_str());
        let codes: BTreeSet<&str> = ids.filter(|id| whole_number(id).is_some()).collect();
        (2 * codes.len() > paper.options.len()).then_some(codes)
    });
    coded.next().filter(|_| coded.next().is_none())
}

/// The sheet that has each of the `codes` once with a text beside it, and those texts. Tellers and members are numbered
/// too, so it has to speak of candidates, or name a line that only a ballot paper has.
fn find_key(codes: &BTreeSet<&str>, request: &Request) -> Option<(String, BTreeMap<String, String>)> {
    let ([path], None) = (request.paths, &request.hints.candidates) else { return None };
    let wanted = wanted("", &request.look).ok()?;
    sheets(path, &wanted).into_iter().find_map(|sheet| {
        let head = Head::open(path, &Wanted { sheet: Some(sheet.clone()), ..wanted.clone() }).ok()??;
        let rows = head.first_rows(MAX_ROWS).ok().filter(|rows| rows.len() < MAX_ROWS)?;
        let entries: Vec<(String, String)> = rows.iter().filter_map(|row| entry(row, codes)).collect();
        let key: BTreeMap<String, String> = entries.iter().cloned().collect();
        let names: BTreeSet<&String> = key.values().collect();
        let is_of_paper = names.iter().any(|name| role(name).is_some() || Spoilt::from_cell(name).is_some())
            || head.headers.iter().chain([&sheet]).any(|text| speaks_of_candidates(text));
        ([entries.len(), names.len()] == [codes.len(); 2] && is_of_paper).then_some((sheet, key))
    })
}

fn speaks_of_candidates(text: &str) -> bool {
    has(text, "candidates") && suggested_role(text) == Some(Role::Choice)
}

/// The code that a row begins with, and the text that follows it. With a further figure, the row may hold the votes.
fn entry(row: &[String], codes: &BTreeSet<&str>) -> Option<(String, String)> {
    let mut cells = row.iter().filter(|cell| !cell.is_empty());
    let code = cells.next().filter(|cell| codes.contains(cell.as_str()))?;
    let name = cells.next().filter(|cell| cell.contains(char::is_alphabetic))?;
    cells.all(|cell| whole_number(cell).is_none()).then(|| (code.clone(), name.clone()))
}
