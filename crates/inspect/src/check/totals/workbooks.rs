//! Finds the sheets with votes that are not counted where several workbooks are read together, each by one sheet.

use std::collections::BTreeSet;

use rayon::prelude::*;
use saylau_columns::headers::counts_votes;
use saylau_sheets::opening::Wanted;
use saylau_tally::message::{Message, say};

use super::papers::Paper;
use crate::ask::common::save_sheets;
use crate::ask::ledger::Ledger;
use crate::open::heads::Head;
use crate::open::{self, File};
use crate::propose::totals::reading::TableReading;
use crate::propose::totals::sheets::is_summary;
use crate::request::Request;
use crate::words::choices::counts_invalid;
use crate::words::votes::{is_unnamed, names_box, names_place};
use crate::words::wording::quoted_names;
use crate::words::{choice_key, whole_number};

/// The sheets with votes that a plan of several workbooks leaves out.
pub(crate) struct FurtherSheets {
    /// What a question calls the workbooks.
    pub file: String,
    pub names: Message,
    /// Whether all are named as places or ways of voting, or only numbered.
    pub are_places: bool,
}

/// Warns of the other sheets that have figures beside the choices or without a header. Returns those that are not named
/// as a summary.
pub(crate) fn check(
    results: &[TableReading],
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) -> Option<FurtherSheets> {
    let files: Vec<&File> = results.iter().flat_map(|taken| &taken.open.files).collect();
    if !request.choices.decides() || request.look.sheet.is_some() || files.iter().all(|file| file.path == files[0].path)
    {
        return None;
    }
    let names: BTreeSet<String> = papers.iter().flat_map(|paper| &paper.names).map(|name| choice_key(name)).collect();
    let further = |file: &&File| {
        let has_votes = |sheet: &String| {
            let head = Head::open(&file.path, &Wanted { sheet: Some(sheet.clone()), ..file.wanted.clone() });
            head.is_ok_and(|head| head.is_some_and(|head| has_votes(&head, &names, results)))
        };
        let others =
            open::sheets(&file.path, &file.wanted).into_iter().filter(|sheet| Some(&**sheet) != file.worksheet());
        let name = file.path.file_name().unwrap_or_default().display();
        others.filter(has_votes).map(|sheet| (format!("{name}, {sheet}"), sheet)).collect::<Vec<_>>()
    };
    let mut sheets: Vec<_> =
        files.par_iter().filter(|file| file.worksheet().is_some()).flat_map_iter(further).collect();
    let names = Some(quoted_names(sheets.iter().map(|(name, _)| name.as_str()))).filter(|_| !sheets.is_empty())?;
    let doubt = say!("only one sheet of each workbook is counted, and not {names}");
    ledger.warn(say!("{doubt}. {advice}", advice = save_sheets().meaning));
    sheets.retain(|(_, sheet)| !is_summary(sheet));
    let are_places = sheets.iter().all(|(_, sheet)| is_place(sheet));
    (!sheets.is_empty()).then(|| FurtherSheets { file: results[0].open.called(), names, are_places })
}

/// Whether a sheet is named as a place or a way of voting, or only numbered.
fn is_place(sheet: &str) -> bool {
    let number = sheet.trim_start_matches(['№', '#', ' ']);
    let is_year = sheet == number && number.len() == "1999".len();
    is_unnamed(sheet) || (whole_number(number).is_some() && !is_year) || names_place(sheet) || names_box(sheet)
}

fn has_votes(head: &Head, names: &BTreeSet<String>, results: &[TableReading]) -> bool {
    let rows = head.sample_of(|_| true).map(|(rows, _)| rows).unwrap_or_default();
    let cells = || rows.iter().flatten().chain(&head.headers);
    let has_names =
        |cells: &mut dyn Iterator<Item = &String>| cells.filter(|cell| names.contains(&choice_key(cell))).count() > 1;
    let is_next_page = !head.headers.iter().any(|header| header.contains(char::is_alphabetic))
        && results.iter().any(|taken| taken.is_wide() && taken.open.headers.len().abs_diff(head.headers.len()) < 2);
    let is_protocol = || has_names(&mut cells()) && cells().any(|cell| counts_votes(cell) || counts_invalid(cell));
    cells().any(|cell| whole_number(cell) > Some(0))
        && (is_next_page || has_names(&mut head.headers.iter()) || is_protocol())
}
