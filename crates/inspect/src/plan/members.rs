//! Keeps lists of members from being counted as further votes.

use saylau_columns::headers::counts_votes;
use saylau_columns::words::norm;
use saylau_draft::amend::Election;
use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::{Answer, Check, Ledger, Remark};
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::{DraftChoices, DraftKind, Request};
use saylau_draft::source::{self, Head};
use saylau_draft::words::choices::counts_invalid;
use saylau_draft::words::{is_unknown_name, repeated, whole_number};
use saylau_guess::open::members::{MemberList, has_numbers};
use saylau_guess::propose::sample::FileSet;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::classify::not_counted;
use crate::plan::routes::{Routed, Routes};

/// Plans the one sheet that has votes, where the lists of members beside it keep the tables from being read.
pub(super) fn plan(request: &Request, later: Routes) -> Routed {
    let (route, whole) = later.plan_with_name(request);
    let has_failed = route == "tables" && whole.is_err();
    let Some((sheet, lists)) = has_failed.then(|| sheet_beside_lists(request)).flatten() else {
        return whole.map(Some);
    };
    let mut alone = request.clone();
    (alone.look.sheet, alone.choices.sheet) = (Some(sheet.as_str()), Some(sheet.clone()));
    let mut election = Election::new(later.plan(&alone)?, request)?;
    for list in &lists {
        election.assume(note(list))?;
    }
    election.finished().map(Some)
}

/// What kind of list all these files or sheets are, unless `--column` says that they have votes.
pub(super) fn list(heads: &[Head], choices: &DraftChoices) -> Option<MemberList> {
    let names = plain_headers(&heads[0].headers);
    let mut votes = choices.told().filter(|told| matches!(told.role, Role::Choice | Role::Option | Role::Votes));
    let is_open = choices.decides() && votes.all(|told| told.find(&names).is_err());
    let list = is_open.then(|| MemberList::of(&heads[0]))??;
    heads[1..].iter().all(|head| MemberList::of(head).as_ref() == Some(&list)).then_some(list)
}

/// Whether a file or sheet only says who came, signed, paid or gave a proxy.
pub(super) fn is_clerical(path: &InputPath, wanted: &Wanted, choices: &DraftChoices) -> bool {
    Head::open(path, wanted).ok().flatten().and_then(|head| list(&[head], choices)) == Some(MemberList::Clerical)
}

/// The only sheet of a workbook that is no clerical list, and the names of the others. `None` if one of those has
/// figures, which may be weights.
fn sheet_beside_lists(Request { paths, look, choices, .. }: &Request) -> Option<(String, Vec<String>)> {
    let ([path], wanted) = (*paths, source::wanted("", look).ok().filter(|wanted| wanted.sheet.is_none())?) else {
        return None;
    };
    let is_list = |sheet: &String| {
        let head = Head::open(path, &Wanted { sheet: Some(sheet.clone()), ..wanted.clone() }).ok().flatten();
        head.is_some_and(|head| !has_numbers(&head) && list(&[head], choices) == Some(MemberList::Clerical))
    };
    let (lists, others): (Vec<_>, Vec<_>) = source::sheets(path, &wanted).into_iter().partition(is_list);
    let [only] = <[String; 1]>::try_from(others).ok().filter(|_| !lists.is_empty())?;
    Some((only, lists))
}

pub(super) fn note(name: &str) -> Message {
    not_counted(name, &say!("it is a list of members, with no votes"))
}

/// The answer that leaves a file or sheet out.
pub(super) fn skip(head: &Head) -> Answer {
    leave_out(if head.dialect.sheet.is_some() { "sheet" } else { "file" }, &head.name())
}

/// Warns of the lists that are counted, although only other tables are headed as votes.
pub(super) fn warn(heads: &[Head], header: &str, ledger: &mut Ledger) {
    for head in heads {
        let (name, header, options) = (visible(&head.name()), visible(header), skip(head).arguments);
        let text =
            say!("“{header}” in “{name}” is counted as a vote; if that is only a list of members, add {}", options[0]);
        ledger.remark(Check::NotAVote, Remark::new(&text, options));
    }
}

/// Whether what passes for `ballots` is a list, such as the phone numbers of the tellers, beside `unread` sheets of totals.
/// Nothing recurs in it, or under the law only names that none of several protocols has.
pub(super) fn lie_beside_totals(ballots: &[(FileSet, Vec<Head>)], unread: &[Head], choices: &DraftChoices) -> bool {
    let totals = |head: &Head| {
        let cells: Vec<String> = head.sample().ok()?.0.into_iter().flatten().chain(head.headers.clone()).collect();
        (cells.iter().any(|cell| whole_number(cell).is_some()) && cells.iter().any(|cell| counts_votes(cell)))
            .then_some(cells)
    };
    let sheets: Vec<_> = unread.iter().filter(|head| head.dialect.sheet.is_some()).filter_map(totals).collect();
    let protocols = sheets.iter().filter(|cells| cells.iter().any(|cell| counts_invalid(cell))).count();
    let has_word = |word: &str| sheets.iter().flatten().any(|cell| norm(cell).split(' ').any(|own| own == word));
    let is_no_choice = |text: &&str| {
        text.is_empty()
            || (choices.kind != DraftKind::Custom
                && protocols > 1
                && is_unknown_name(text)
                && !norm(text).split(' ').any(has_word))
    };
    let is_list = |rows: &[Vec<String>]| {
        (0..rows.first().map_or(0, Vec::len)).all(|at| {
            let cells = || rows.iter().map(|row| row[at].as_str());
            let is_one_figure = cells().all(|cell| cell == rows[0][at] && whole_number(cell).is_some());
            is_one_figure || repeated(cells()).iter().all(is_no_choice)
        })
    };
    // Every workbook may have the same instructions.
    let are_lists = |(files, heads): &(FileSet, Vec<Head>)| {
        let are_sheets = heads.iter().all(|head| head.dialect.sheet.is_some());
        let is_own_list = |head: &Head| head.sample().is_ok_and(|(rows, _)| is_list(&rows));
        files.voters.weight.is_none() && (is_list(&files.rows) || (are_sheets && heads.iter().all(is_own_list)))
    };
    !sheets.is_empty() && ballots.iter().all(are_lists)
}
