//! The route for a file that says what it holds, so that no other layout is searched for.

use saylau_draft::request::{ByProfile, Request};
use saylau_draft::source::{Head, heads, wanted};
use saylau_guess::open::cut;

use crate::plan::routes::{Routed, Routes};

/// Plans a single file of plain rows under documented headers as it is.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let ([path], None) = (request.paths, request.hints.second_date) else { return Ok(None) };
    let head = wanted("", &request.look).and_then(|wanted| Head::open(path, &wanted)).ok().flatten();
    let is_stated =
        request.hints.second_round.is_empty() && head.is_some_and(|head| head.is_stated() && has_plain_rows(&head));
    // No publisher's profile describes ballots.
    let profile = if matches!(request.profile, ByProfile::Recognised) { &ByProfile::No } else { request.profile };
    is_stated.then(|| later.uncut().plan(&Request { profile, ..request.clone() })).transpose()
}

/// Whether no row is a title, a note or a header, as far as a file would be cut.
fn has_plain_rows(head: &Head) -> bool {
    let rows = heads::rows(&head.text.content[head.length..], head.dialect.delimiter);
    let mut rows = rows.take_while(|(end, _)| *end as u64 <= cut::MAX_BYTES);
    rows.all(|(_, row)| row.len() == head.headers.len() && row != head.headers && !row.contains(&String::new()))
}
