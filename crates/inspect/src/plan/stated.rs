//! The route for a file that says what it holds, so that no other layout is searched for.

use saylau_draft::request::Request;
use saylau_draft::source::{Head, heads, wanted};
use saylau_draft::words::are_distinct;
use saylau_guess::open::cut;
use saylau_sheets::opening::is_workbook;
use saylau_statement::{Role, documented};

use crate::plan::routes::{Routed, Routes};

/// Plans a single file of plain rows under documented headers as it is.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let ([path], None) = (request.paths, request.hints.second_date) else { return Ok(None) };
    let head = wanted("", &request.look).and_then(|wanted| Head::open(path, &wanted)).ok().flatten();
    let is_stated = request.hints.second_round.is_empty()
        && head.is_some_and(|head| has_stated_header(&head) && has_plain_rows(&head));
    is_stated.then(|| later.uncut().plan(request)).transpose()
}

/// Whether a text begins with the headers of numbered ballots, each documented and none twice.
fn has_stated_header(head: &Head) -> bool {
    let roles: Option<Vec<Role>> = head.headers.iter().map(|header| documented(header)).collect();
    let is_plain = |role: &Role| {
        matches!(role, Role::Ballot | Role::Choice | Role::Party | Role::Station | Role::Constituency | Role::Region)
    };
    let are_ballots =
        |roles: Vec<Role>| roles.contains(&Role::Ballot) && roles.contains(&Role::Choice) && roles.iter().all(is_plain);
    head.above() == 1
        && !is_workbook(head.text.read_as.as_ref())
        && are_distinct(&head.headers)
        && roles.is_some_and(are_ballots)
}

/// Whether no row is a title, a note or a header, as far as a file would be cut.
fn has_plain_rows(head: &Head) -> bool {
    let rows = heads::rows(&head.text.content[head.length..], head.dialect.delimiter);
    let mut rows = rows.take_while(|(end, _)| *end as u64 <= cut::MAX_BYTES);
    rows.all(|(_, row)| row.len() == head.headers.len() && row != head.headers && !row.contains(&String::new()))
}
