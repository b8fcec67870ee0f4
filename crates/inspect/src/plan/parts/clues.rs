//! Reads from the counted rows of a file what may show that it is not to be added to another.

use std::collections::BTreeSet;

use saylau_columns::words::Word;
use saylau_draft::amend::Plan;
use saylau_draft::request::RowFilter;
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::filters::leaves_out;
use saylau_draft::source::Head;
use saylau_draft::source::heads::HEADER_SEARCH_ROWS;
use saylau_draft::words::figures::station_number;
use saylau_draft::words::votes::{is_unnamed, names_box};
use saylau_draft::words::{has_digit, header_role, is_address, whole_number, words_of_name};
use saylau_guess::propose::joined::Clues;
use saylau_sheets::error::Error;
use saylau_sheets::opening::Wanted;
use saylau_statement::Role;

fn cell(row: &[String], at: usize) -> &str {
    row.get(at).map_or("", String::as_str)
}

pub(super) fn read(head: &Head, plan: &Plan, filters: &[RowFilter]) -> Result<Clues, Error> {
    // The columns of a workbook stand once for each sheet.
    let columns = |roles: &[Role]| -> Vec<usize> {
        let own = plan.reading.columns.iter().filter(|column| column.role.is_some_and(|role| roles.contains(&role)));
        own.map(|column| column.position - 1).collect::<BTreeSet<_>>().into_iter().collect()
    };
    let all = head.sample()?.0;
    let (mut rows, choices) = (all.iter().collect::<Vec<_>>(), columns(&[Role::Choice, Role::Option]));
    let headers = plain_headers(&head.headers);
    for at in 0..headers.len() {
        let own: Vec<_> = filters.iter().filter(|filter| filter.find(&headers) == Some(at)).collect();
        rows.retain(|row| !leaves_out(&own, cell(row, at)));
    }
    let counts_rows = |at: &usize| {
        let numbers: BTreeSet<u64> = all.iter().filter_map(|row| whole_number(cell(row, *at))).collect();
        !numbers.is_empty() && (1..).zip(numbers).all(|(serial, number)| serial == number)
    };
    rows.retain(|row| choices.iter().any(|at| !cell(row, *at).is_empty()));
    let cells = |at: usize| rows.iter().map(move |row| cell(row, at));

    let mut clues = Clues { titles: head.titles.clone(), ..Clues::default() };
    // Beside an address, the count does not use a name, but another file may have only that.
    let is_name =
        |at: &usize| Word::Called.is_in(&head.headers[*at]) || header_role(&head.headers[*at]) == Some(Role::Voter);
    let names = (0..headers.len()).filter(|at| !plan.are_tables && !choices.contains(at)).filter(is_name);
    let voters: BTreeSet<usize> = names.chain(columns(&[Role::Voter])).collect();
    for row in &rows {
        let own = || voters.iter().map(|at| cell(row, *at));
        let name: Vec<_> = own().filter(|cell| !cell.is_empty() && !is_address(cell) && !has_digit(cell)).collect();
        clues.voters.extend((!name.is_empty()).then(|| name.join(" ")));
        clues.addresses.extend(own().filter(|cell| is_address(cell)).map(str::to_lowercase));
    }
    clues.numbers = [Role::Voter, Role::Ballot].map(|role| {
        let own = columns(&[role]).into_iter().filter(|at| !counts_rows(at)).flat_map(cells);
        own.filter(|cell| has_digit(cell)).map(str::to_owned).collect()
    });
    let texts: BTreeSet<_> = all.iter().flatten().chain(&head.titles).chain(&head.headers).collect();
    clues.texts = texts.into_iter().filter(|text| !is_address(text)).map(|text| words_of_name(text)).collect();
    let folder = head.path.parent().and_then(|folder| folder.file_name()?.to_str());
    let own = head.text.read_as.as_ref().and_then(|read_as| read_as.part.as_deref());
    let sheets = plan.tables.iter().filter_map(|table| table.file.1.as_deref()).chain(own);
    let station = |sheet: &str| {
        let own = Head::open(&head.path, &Wanted { sheet: Some(sheet.to_owned()), ..head.opening.clone() }).ok()??;
        let rows = own.first_rows(HEADER_SEARCH_ROWS).ok()?;
        let mut titles = rows.iter().filter(|row| row.iter().filter(|cell| !cell.is_empty()).count() == 1).flatten();
        Some((sheet.trim().to_owned(), titles.find_map(|title| station_number(title))?))
    };
    clues.stations = sheets.clone().filter(|sheet| is_unnamed(sheet) || names_box(sheet)).filter_map(station).collect();
    clues.labels.extend(sheets.chain(folder).map(str::to_owned));
    for (at, header) in head.headers.iter().enumerate().filter(|(at, _)| !choices.contains(at)) {
        let only = cells(at).next().filter(|first| cells(at).all(|other| other == *first));
        clues.labels.extend(only.map(|value| format!("{header} {value}")));
    }
    if let added @ [_, _, ..] = &columns(&[Role::Votes])[..] {
        let column = |at: &usize| (cell(&head.headers, *at).to_owned(), cells(*at).filter_map(whole_number).collect());
        clues.columns = added.iter().map(column).collect();
    }
    Ok(clues)
}
