//! Plans files that are too long or too many to be cut, and names that limit where their beginning would need cutting.

use std::path::Path;

use saylau_draft::ask::{Answer, Check, DraftError};
use saylau_draft::request::{Hints, Request};
use saylau_draft::source;
use saylau_guess::open::blocks::Sheet;
use saylau_guess::open::cut::MAX_BYTES;
use saylau_guess::open::typed::in_cells;
use saylau_sheets::input::InputPath;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::sheets::{MAX_BLOCKS, may_be_cut, sheets_of};
use crate::plan::blocks::sheets::{are_too_many, open_sheets};
use crate::plan::classify::has_minutes;
use crate::plan::compare::agree;
use crate::plan::files::files_by_round;
use crate::plan::routes::{Routed, Routes};

/// The beginnings of so many files or sheets are looked at.
const MAX_SAMPLED: usize = 8;

/// A title, three sides, an outcome and an empty line.
const LINES_OF_MOTION: usize = 6;

/// Plans files that cannot be cut as they are. Stops if that would lose a table beside the first, or count minutes as
/// ballots.
pub(crate) fn plan(request: &Request, later: Routes) -> Routed {
    let has_too_many = |rounds: [Vec<Sheet>; 2]| {
        let sheets = || rounds.iter().flatten();
        request.choices.reading.is_none() && are_too_many(sheets()) && sheets().any(Sheet::is_side_by_side)
    };
    if !open_sheets(request).is_none_or(has_too_many) {
        return Ok(None);
    }
    let limit = || {
        let (files, size) = (MAX_BLOCKS, MAX_BYTES >> 10);
        Answer::advice(say!(
            "Blocks, typed lines and minutes are read only in files of up to {size} KiB, and in up to {files} files or blocks. Split the file, or write one table under one header."
        ))
    };
    let names_votes = request.choices.tells(&[Role::Beside, Role::Choice, Role::Option, Role::Votes, Role::Rank]);
    let beginnings = beginnings(request).unwrap_or_default();
    let is_misread = |sheet: &&Sheet| loses_block(sheet, request, later) || begins_with_minutes(sheet, request);
    if let Some(sheet) = beginnings.iter().filter(|_| !names_votes).find(is_misread) {
        let question = say!("This is not one table, and there is too much of it to be read in parts.");
        return Err(DraftError::ask(Check::TooLong, sheet.path.display().to_string(), question, [limit()]).into());
    }
    later.uncut().plan(request).map(Some).map_err(|error| {
        let needs_cutting =
            |sheet: &Sheet| sheet.blocks.len() > 1 || in_cells(sheet, request.choices.answers()).is_some();
        error.offering(beginnings.iter().any(needs_cutting).then(limit).as_slice())
    })
}

/// The first lines of the first files or sheets; `None` where no file would be cut in any case.
fn beginnings(request: &Request) -> Option<Vec<Sheet>> {
    let wanted = &source::wanted("", &request.look).ok().filter(|_| may_be_cut(request))?;
    let [(first, _), (second, _)] = files_by_round(request).ok()?;
    let of_file = |path| sheets_of(path, wanted).into_iter().filter_map(move |sheet| Sheet::beginning(path, &sheet));
    Some([&first, &second].into_iter().flat_map(|paths| paths.iter().flat_map(of_file).take(MAX_SAMPLED)).collect())
}

/// Whether a beginning has ballots side by side, and other figures when it is cut than when it is read as one table.
fn loses_block(sheet: &Sheet, request: &Request, later: Routes) -> bool {
    let mut columns = sheet.blocks.iter().filter(|block| block.holds_ballots()).map(|block| block.column);
    if columns.next().is_none_or(|first| columns.all(|other| other == first)) {
        return false;
    } else if sheet.path.length() == Some(sheet.text.len() as u64) {
        // There is no shorter part to compare.
        return true;
    }
    let (paths, hints) =
        ([in_memory(&sheet.text, request)], Hints { second_round: Vec::new(), ..request.hints.clone() });
    let mut short = Request { paths: &paths, store: paths[0].store().clone(), hints: &hints, ..request.clone() };
    short.open_as_plain_text();
    let [Ok(cut), Ok(whole)] = [later, later.uncut()].map(|routes| routes.plan(&short)) else { return true };
    !agree(&cut, &whole)
}

fn in_memory(text: &str, request: &Request) -> InputPath {
    let path = Path::new("beginning.csv");
    request.store.with(path, text.as_bytes().to_vec()).at(path)
}

/// Whether the beginning of a file is read as minutes, and the whole file is not.
fn begins_with_minutes(sheet: &Sheet, request: &Request) -> bool {
    let is_minutes = |end: usize| has_minutes(&in_memory(&sheet.text[..end], request), false, request);
    // The beginning may end in the middle of a motion.
    let mut ends = sheet.text.rmatch_indices('\n').map(|(at, _)| at + 1).take(LINES_OF_MOTION);
    request.choices.may_have_minutes() && sheet.path.length() > Some(MAX_BYTES) && ends.any(is_minutes)
}
