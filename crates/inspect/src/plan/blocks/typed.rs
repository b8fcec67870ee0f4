//! Plans texts that are typed line by line, from copies that have the lines in cells.

use saylau_draft::amend::Election;
use saylau_draft::request::Request;
use saylau_guess::open::typed::in_cells;
use saylau_tally::message::say;

use super::copies::Arrangement;
use super::sheets::Sheets;
use crate::plan::blocks::sheets::open_sheets;
use crate::plan::classify::are_minutes;
use crate::plan::routes::{Routed, Routes};

/// `None` if no file of either round is such a text.
pub(crate) fn plan(request: &Request, later: Routes) -> Routed {
    let Some(mut rounds) = open_sheets(request) else { return Ok(None) };
    let sheets = || rounds.iter().flatten();
    let texts: Vec<Option<String>> = sheets().map(|sheet| in_cells(sheet, request.choices.answers())).collect();
    // A copy lies below its original, whose name would pass for that of the folder.
    let needs_folders = request.choices.told().any(|told| told.columns.split(',').any(|column| column == "folder"));
    if texts.iter().all(Option::is_none)
        || needs_folders
        || sheets().any(|sheet| sheet.name.is_some())
        || are_minutes(request)
    {
        return Ok(None);
    }
    for (sheet, text) in rounds.iter_mut().flatten().zip(texts) {
        sheet.blocks.clear();
        if let Some(text) = text {
            sheet.text = text;
        }
    }
    let sheets =
        Sheets { columns: request.choices.columns.clone(), ..Sheets::new(&rounds[0], &rounds[1], request, later) };
    let mut election = Election::new(sheets.plan(&Arrangement::default())?, request)?;
    election.assume(say!("the typed lines are counted from a copy that has them in columns"))?;
    election.finished().map(Some)
}
