//! Reads Senate ballots from the record of a sitting, which has a row for each elector and an attendance column.

use std::collections::BTreeSet;

use saylau_draft::amend::Election;
use saylau_draft::ask::error::refused;
use saylau_draft::ask::{Check, TallyError};
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::{DraftKind, Request, RowFilter};
use saylau_draft::side_tables::lists::List;
use saylau_draft::side_tables::roll::{self, is_present};
use saylau_draft::source::files;
use saylau_draft::words::is_all;
use saylau_sheets::column_name::FileCell;
use saylau_sheets::input::InputPath;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use crate::plan::ballots;
use crate::plan::routes::{Routed, Routes};

/// The largest size, in bytes, of the record of a sitting. The whole country has only a few thousand electors.
pub(crate) const MAX_BYTES: u64 = 4 << 20;

/// Plans the record of a sitting as ballots, with its rows as the voters.
pub(crate) fn plan(request: &Request, _: Routes) -> Routed {
    let Some(Sitting { roll, filters, assumed, warning }) = Sitting::read(request.paths, request)? else {
        return Ok(None);
    };
    let request = &Request { filters: &[request.filters, &filters].concat(), ..request.clone() };
    let plan = ballots::plan(request, false)?.ok_or_else(|| {
        refused(
            &roll.path.display().to_string(),
            say!("the rows say who was present, and none has a vote; give this table as --voters beside the ballots"),
        )
    })?;
    let mut election = Election::new(plan, request)?;
    election.enter_sitting(roll)?;
    election.assume(assumed)?;
    if let Some(warning) = warning {
        election.warn(Check::BlankBallots, warning);
    }
    election.finished().map(Some)
}

/// The record of a sitting that elects a senator, prepared to be read both as ballots and as a voter roll.
pub(super) struct Sitting {
    /// All rows, as a table of voters.
    pub roll: List,
    /// The filters that exclude the rows that are not ballots, such as those of absent electors.
    pub filters: Vec<RowFilter>,
    pub assumed: Message,
    pub warning: Option<Message>,
}

impl Sitting {
    /// Reads the files as the record of a sitting. `None` if they are something else, or if the user has given the
    /// attendance column a role or a filter.
    pub(super) fn read(paths: &[InputPath], request: &Request) -> Result<Option<Self>, TallyError> {
        let Some(roll) = Some(paths)
            .filter(|_| request.choices.kind == DraftKind::Senate)
            .and_then(|paths| concatenated_rows(paths, request))
        else {
            return Ok(None);
        };
        let (header, rows) = (&roll.rows[0], &roll.rows[1..]);
        let names = plain_headers(header);
        let is_filtered = |at: usize| request.filters.iter().any(|filter| filter.find(&names) == Some(at));
        let told =
            |at: usize| request.choices.told().find(|told| told.find(&names).is_ok_and(|found| found.contains(&at)));
        let is_ticked = |at: &usize| rows.iter().all(|row| is_present(&row[*at]).is_some()) && told(*at).is_none();
        let presence = roll::presence(&roll).filter(is_ticked).filter(|at| !is_filtered(*at));
        let has_role = |at: &usize, role| told(*at).map(|told| told.role).or(roll.hint(*at)) == Some(role);
        let has_rounds = roll.columns().any(|at| has_role(&at, Role::Round));
        let Some(presence) = presence.filter(|_| roll::column(&roll).is_some() && !has_rounds) else { return Ok(None) };
        let choice = roll.columns().find(|at| has_role(at, Role::Choice));
        let (came, absent): (Vec<_>, Vec<_>) =
            (1..roll.rows.len()).partition(|row| is_present(&roll.rows[*row][presence]) == Some(true));
        let chosen = |row: &usize| choice.map(|at| roll.rows[*row][at].as_str());
        let is_vote =
            |cell: &str| cell.contains(char::is_alphanumeric) && !is_all(cell, "absent") && !is_all(cell, "unranked");
        if let Some(row) = absent.iter().find(|row| chosen(row).is_some_and(is_vote)) {
            let why = say!("the elector in line {} was absent, and has a vote", roll.lines[*row]);
            return Err(roll.wrong(why, say!("Correct the file.")).into());
        }
        let cells =
            |rows: &[usize], at: usize| rows.iter().map(|row| visible(&roll.rows[*row][at])).collect::<BTreeSet<_>>();
        let skip = |at: usize| move |cell: String| RowFilter::skip(&format!("{0}-{0}", at + 1), &cell).unsaid();
        let mut filters: Vec<RowFilter> = cells(&absent, presence).into_iter().map(skip(presence)).collect();
        let mut warning = None;
        if let Some(at) = choice {
            filters.extend(cells(&came, at).into_iter().filter(|cell| is_all(cell, "absent")).map(skip(at)));
            let empty = came.iter().filter(|row| chosen(row) == Some("")).count();
            warning = (empty > 0 && !is_filtered(at)).then(|| {
                say!(
                    "{empty} {empty|elector|electors} present made no choice, which counts as a blank ballot; if they did not vote, say {}",
                    RowFilter::skip(&(at + 1).to_string(), "").option()
                )
            });
        }
        let assumed = say!(
            "each row is an elector, and “{}” says that {} of {} {1|was|were} present",
            visible(&header[presence]),
            came.len(),
            rows.len()
        );
        Ok(Some(Self { roll, filters, assumed, warning }))
    }
}

/// Concatenates small files with the same header. If there are several, adds a `region` column with each file's name.
fn concatenated_rows(paths: &[InputPath], request: &Request) -> Option<List> {
    let paths = files::expand(paths).ok()?;
    let read = |path: &InputPath| {
        let mut list =
            path.length().filter(|length| *length <= MAX_BYTES).and_then(|_| List::read(path, &request.look).ok())?;
        let name = FileCell::NAME.of(&path.file_name()?.to_string_lossy()).ok().filter(|_| paths.len() > 1);
        for (at, row) in list.rows.iter_mut().enumerate() {
            row.extend(name.clone().map(|name| if at == 0 { "region".to_owned() } else { name }));
        }
        Some(list).filter(|list| list.rows.len() > 1)
    };
    let mut lists = paths.iter().map(read);
    let mut all = lists.next()??;
    for list in lists {
        let list = list.filter(|list| list.rows[0] == all.rows[0])?;
        all.rows.extend(list.rows.into_iter().skip(1));
        all.lines.extend(list.lines.into_iter().skip(1));
    }
    Some(all)
}
