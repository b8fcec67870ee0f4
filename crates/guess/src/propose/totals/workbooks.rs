//! Finds the sheets with votes that are not counted where several workbooks are read together, each by one sheet.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use rayon::prelude::*;
use saylau_columns::headers::counts_votes;
use saylau_columns::words::Word;
use saylau_draft::amend::plan::FurtherSheets;
use saylau_draft::ask::common::save_sheets;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::source::{self, File, Head};
use saylau_draft::words::choices::counts_invalid;
use saylau_draft::words::figures::station_number;
use saylau_draft::words::votes::{is_unnamed, names_box, names_place};
use saylau_draft::words::{choice_key, has, quoted_names, whole_number};
use saylau_sheets::opening::Wanted;
use saylau_tally::message::{Message, say};

use crate::propose::totals::reading::TableReading;
use crate::propose::totals::sheets::is_summary;

pub fn not_counted(names: &Message) -> Message {
    say!("only one sheet of each workbook is counted, and not {names}")
}

/// Warns of the other sheets that have figures beside the choices or without a header. Returns those that are no summary
/// by their name or their figures.
pub fn find<'o>(
    results: &[TableReading],
    options: impl Iterator<Item = (&'o str, u64)>,
    request: &Request,
    ledger: &mut Ledger,
) -> Option<FurtherSheets> {
    let files: Vec<&File> = results.iter().flat_map(|taken| &taken.open.files).collect();
    if !request.choices.decides() || request.look.sheet.is_some() || files.iter().all(|file| file.path == files[0].path)
    {
        return None;
    }
    let (names, mut counted): (BTreeSet<_>, BTreeSet<_>) =
        options.map(|(name, votes)| (choice_key(name), votes)).unzip();
    counted.remove(&0);
    let further = |file: &&File| {
        let is_other = |sheet: &String| {
            Some(&**sheet) != file.worksheet() && !request.filters.iter().any(|filter| filter.skips_sheet(sheet))
        };
        let head = |sheet: &str| {
            Head::open(&file.path, &Wanted { sheet: Some(sheet.to_owned()), ..file.wanted.clone() }).ok()?
        };
        let first_titles =
            LazyCell::new(|| file.worksheet().and_then(head).map(|first| first.titles).unwrap_or_default());
        let with_votes = |sheet: String| {
            let head = head(&sheet)?;
            let figures = figures_of_votes(&head, &names, results)?;
            let is_summary =
                is_summary(&sheet) || Word::Share.is_in(&sheet) || (counted.len() > 1 && counted.is_subset(&figures));
            let is_place = is_place(&sheet, &head.titles, &first_titles);
            Some((format!("{}, {sheet}", file.path.file_name()?.display()), (!is_summary).then_some(is_place)))
        };
        source::sheets(&file.path, &file.wanted).into_iter().filter(is_other).filter_map(with_votes).collect::<Vec<_>>()
    };
    let mut sheets: Vec<_> =
        files.par_iter().filter(|file| file.worksheet().is_some()).flat_map_iter(further).collect();
    let list = |all: &[(String, _)]| (!all.is_empty()).then(|| quoted_names(all.iter().map(|(name, _)| name.as_str())));
    ledger.warn(
        Check::UncountedTable,
        say!("{doubt}. {advice}", doubt = not_counted(&list(&sheets)?), advice = save_sheets().meaning),
    );
    sheets.retain(|(_, is_place)| is_place.is_some());
    Some(FurtherSheets {
        file: results[0].open.called(),
        names: list(&sheets)?,
        are_places: sheets.iter().all(|(_, is_place)| *is_place == Some(true)),
        counted: files[0]
            .worksheet()
            .filter(|first| files.iter().all(|file| file.worksheet() == Some(first)))
            .map(str::to_owned),
    })
}

/// Whether a sheet is named as a place or a way of voting, or only numbered. One without a name needs a station in its
/// `titles`, or no others than those of the `first` sheet.
fn is_place(sheet: &str, titles: &[String], first: &[String]) -> bool {
    if is_unnamed(sheet) {
        return titles.iter().any(|title| station_number(title).is_some())
            || titles.iter().all(|title| first.contains(title) || has(title, "continued"));
    }
    let number = sheet.trim_start_matches(['№', '#', ' ']);
    let is_year = sheet == number && number.len() == "1999".len();
    (whole_number(number).is_some() && !is_year) || names_place(sheet) || names_box(sheet)
}

/// The figures of a sheet, if it may have votes for these `names`.
fn figures_of_votes(head: &Head, names: &BTreeSet<String>, results: &[TableReading]) -> Option<BTreeSet<u64>> {
    let (rows, _) = head.sample_of(|_| true).ok()?;
    let cells = || rows.iter().flatten().chain(&head.headers);
    let has_names =
        |cells: &mut dyn Iterator<Item = &String>| cells.filter(|cell| names.contains(&choice_key(cell))).count() > 1;
    let is_next_page = !head.headers.iter().any(|header| header.contains(char::is_alphabetic))
        && results.iter().any(|taken| taken.is_wide() && taken.open.headers.len().abs_diff(head.headers.len()) < 2);
    let is_protocol = || has_names(&mut cells()) && cells().any(|cell| counts_votes(cell) || counts_invalid(cell));
    let figures: BTreeSet<u64> = cells().filter_map(|cell| whole_number(cell)).filter(|figure| *figure > 0).collect();
    (!figures.is_empty() && (is_next_page || has_names(&mut head.headers.iter()) || is_protocol())).then_some(figures)
}
