//! Plans a roll call that has no row for each member. A column such as `Quorum` looks like one more member, and a list of
//! speakers like a division, so such a reading is only offered: `--column voter` states it.

use saylau_draft::amend::Election;
use saylau_draft::ask::error::refused;
use saylau_draft::ask::{Answer, Argument, Check, DraftError, TallyError};
use saylau_draft::request::Request;
use saylau_draft::request::columns::plain_headers;
use saylau_draft::words::{self, range, sanitized};
use saylau_guess::open::blocks::Sheet;
use saylau_guess::open::blocks::roll_calls::RollCall;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::copies::Arrangement;
use super::sheets::Sheets;
use crate::plan::blocks::sheets::open_sheets;
use crate::plan::routes::{Routed, Routes};

/// `None` unless a sheet is such a roll call.
pub(crate) fn plan(request: &Request, later: Routes) -> Routed {
    let is_open = request.choices.answers() && !request.choices.describe_votes() && request.choices.reading.is_none();
    let Some([mut all, _]) = is_open.then(|| open_sheets(request)).flatten() else { return Ok(None) };
    let choices = &request.choices;
    let is_skipped = |sheet: &Sheet| {
        request.filters.iter().any(|filter| filter.skips_file(&sheet.path) || filter.skips_sheet(&sheet.label()))
    };
    let mut sheets = all.iter().filter(|sheet| !is_skipped(sheet));
    let Some((sheet, roll)) = sheets.find_map(|sheet| Some((sheet, RollCall::find(sheet)?))) else {
        return Ok(None);
    };
    let headers = plain_headers(roll.headers());
    let told = choices.told().filter(|told| told.role == Role::Voter);
    let members: Vec<usize> = told.flat_map(|told| told.find(&headers)).flatten().collect();
    if all.len() == 1 && members.iter().any(|at| roll.members.contains(at)) {
        (all[0].text, all[0].name, all[0].blocks) = (roll.text(&members), None, Vec::new());
        if let Some(other) = choices.told().find(|told| told.role != Role::Voter) {
            return Err(refused(&format!("--column {}", other.text), say!("leave it out")).into());
        }
        let sheets = Sheets { columns: Vec::new(), ..Sheets::new(&all, &[], request, later) };
        let mut election = Election::new(sheets.plan(&Arrangement::default())?, request)?;
        election.assume(say!("the roll call is counted from a copy with a row for each vote"))?;
        return election.finished().map(Some);
    }
    let names: Vec<&str> = roll.members.iter().map(|at| headers[*at][0]).collect();
    let answer = offer(&roll, &names.join("”, “"), sheet, &all);
    let whole = match later.plan(request) {
        Err(TallyError::Draft(error)) => return Err(error.offering(&[answer]).into()),
        whole => whole?,
    };
    let contests = || whole.count.iter().flat_map(|loaded| &loaded.election.contests);
    // The figures for and against may stand beside the members.
    let has_totals = !roll.is_division() && roll.headers().iter().any(|header| words::answer(header) == Some(true));
    let is_misread = contests().any(|contest| names.contains(&contest.id.as_str())) || (all.len() == 1 && !has_totals);
    if !members.is_empty() || whole.count.is_err() || (has_totals && !is_misread) {
        Ok(Some(whole))
    } else if is_misread {
        let votes =
            Answer::new([Argument::column("choice", range(&roll.members))], say!("each of these is a vote of its own"));
        Err(DraftError::ask(
            Check::RollCall,
            sheet.path.display().to_string(),
            say!("Is this a roll call?"),
            [answer, votes],
        )
        .into())
    } else {
        let mut election = Election::new(whole, request)?;
        election.remark(
            Check::RollCall,
            sanitized(&say!("“{}” looks like a roll call, and is not counted as one", sheet.label())).into(),
        );
        election.finished().map(Some)
    }
}

/// The answer that states the roll call, whose columns have these `names`.
fn offer(roll: &RollCall, names: &str, sheet: &Sheet, all: &[Sheet]) -> Answer {
    if all.iter().any(|other| other.path != sheet.path) {
        return Answer::advice(sanitized(&say!("If “{}” is a roll call, count it by itself.", sheet.label())));
    }
    let meaning = if roll.is_division() {
        say!("each name under “{names}” is one vote")
    } else if let Some(label) = roll.weighted_by() {
        say!("“{names}” each have their votes in the row “{label}”")
    } else {
        say!("“{names}” each have one vote")
    };
    let only = sheet.name.iter().filter(|_| all.len() > 1).map(|name| Argument::new("sheet", name));
    Answer::new(only.chain([Argument::column("voter", range(&roll.members))]), sanitized(&meaning))
}
