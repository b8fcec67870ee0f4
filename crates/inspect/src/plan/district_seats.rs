//! Reads the seats of each constituency from a column, for party lists without `--seats`.

use std::collections::BTreeMap;

use saylau_draft::amend::Plan;
use saylau_draft::ask::TallyError;
use saylau_draft::ask::error::refused;
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::{DraftChoices, Purpose, Request};
use saylau_draft::words::whole_number;
use saylau_guess::open::grids::Grids;
use saylau_guess::state::rows::{RowOptions, with_spellings};
use saylau_guess::state::{self, OpenTable};
use saylau_reading::Table;
use saylau_reading::column::Column;
use saylau_reading::words::Header;
use saylau_sheets::error::{Error, ErrorKind, Spot};
use saylau_sheets::opening::MOST_TEXT;
use saylau_statement::compile::visible;
use saylau_statement::{DraftRule, Open, Role, documented, is_seats_header, says_total};
use saylau_tally::message::{Message, say};

/// Calls `plan` with the seats of each constituency, if the tables have them, and otherwise with `request` as it is.
pub(super) fn plan(request: &Request, plan: impl Fn(&Request) -> Result<Plan, TallyError>) -> Result<Plan, TallyError> {
    let choices = &request.choices;
    let is_stated = choices.has_seats_column();
    let is_wanted = choices.rule == Some(DraftRule::PartyList) && choices.seats.is_none();
    let tables = if is_wanted { open(request) } else { Vec::new() };
    let found: Vec<_> = tables.iter().filter_map(|open| Some((open, columns(&open.table, choices)?))).collect();
    let Some((first, [constituency, seats])) = found.first() else {
        if is_stated {
            let why =
                say!("it needs --rule party-list without --seats, and a table with this column beside `constituency`");
            return Err(refused("--column seats", why).into());
        }
        return plan(request);
    };
    let mut district_seats = BTreeMap::new();
    if let Err(error) = found.iter().try_for_each(|(open, columns)| read(open, *columns, &mut district_seats)) {
        // The column may have the seats that each list won, and a title may say how many there are.
        let is_enough = |plan: &Plan| request.purpose == Purpose::Draft || !plan.draft.open.contains(&Open::Seats);
        return (!is_stated).then(|| plan(request).ok()).flatten().filter(is_enough).ok_or_else(|| error.into());
    }

    let option = |role: &str, column: &Column| format!("{role}={}", state::columns::column_word(first, column.at));
    // Until the constituencies get their own seats, checks try the outcome with those of the largest.
    let mut choices = DraftChoices { seats: district_seats.values().copied().max(), ..choices.clone() };
    choices.columns.extend((!is_stated).then(|| option("seats", seats)));
    if !choices.tells(&[Role::Constituency]) {
        choices.columns.push(option("constituency", constituency));
    }
    let spellings = found.iter().flat_map(|(open, _)| spellings(&open.table));
    let spellings = spellings.filter(|(written, _)| !request.hints.explains(written)).collect();
    let hints = &with_spellings(request.hints, &spellings);
    plan(&Request { choices, hints, district_seats: &district_seats, ..request.clone() })
}

/// Renames each list whose spellings count as one to the spelling with the most votes. The most frequent spelling would
/// be that of the most constituencies, however small.
fn spellings(table: &Table) -> Vec<(String, String)> {
    let names = table.headed(Header::Party).chain(table.headed(Header::Choice)).next();
    let Some((names, votes)) = names.zip(table.headed(Header::Votes).next()) else { return Vec::new() };
    let mut lists: BTreeMap<&str, BTreeMap<&str, u128>> = BTreeMap::new();
    for row in (0..table.rows()).filter(|row| !names.name_of(*row).is_empty()) {
        *lists.entry(names.name_of(row)).or_default().entry(names.text(row)).or_default() +=
            u128::from(votes.number(row));
    }
    let renamed = |(usual, all): (&str, BTreeMap<&str, u128>)| {
        let (best, _) = all.iter().max_by_key(|(spelling, votes)| (**votes, **spelling == usual))?;
        (*best != usual).then(|| (usual.to_owned(), (*best).to_owned()))
    };
    lists.into_iter().filter_map(renamed).collect()
}

/// Opens the tables with all their cells, since a column that `--column` leaves out is emptied. Errors are left to the
/// plan.
fn open(request: &Request) -> Vec<OpenTable> {
    let Request { paths, look, filters, .. } = request;
    let choices = &DraftChoices { columns: Vec::new(), reading: None, ..request.choices.clone() };
    let held = |bytes| {
        let grids = Grids::open(paths, look, choices, true, bytes, filters).ok()?;
        state::tables(grids, choices, RowOptions::from_request(request)).ok()
    };
    let Some(opened) = held(request.held_bytes) else { return Vec::new() };
    if opened.is_partial && opened.tables.iter().any(|open| columns(&open.table, &request.choices).is_some()) {
        return held(look.max_bytes.unwrap_or(MOST_TEXT)).map(|whole| whole.tables).unwrap_or_default();
    }
    opened.tables
}

/// The columns of the constituency and of its seats, by `--column` or by their headers.
fn columns<'t>(table: &'t Table, choices: &DraftChoices) -> Option<[&'t Column; 2]> {
    let headers: Vec<String> = table.columns.iter().map(|column| column.name.clone()).collect();
    let told = |is_meant: &dyn Fn(&_) -> bool| {
        let found = choices.told().filter(is_meant).flat_map(|told| told.find(&plain_headers(&headers)));
        found.flatten().collect::<Vec<usize>>()
    };
    let taken = told(&|_| true);
    let headed =
        |is_meant: &dyn Fn(&str) -> bool| (0..headers.len()).find(|at| !taken.contains(at) && is_meant(&headers[*at]));
    let constituency = told(&|told| told.role == Role::Constituency).pop();
    let constituency = constituency.or_else(|| headed(&|header| documented(header) == Some(Role::Constituency)))?;
    let seats = choices.seats_columns(&headers).pop().or_else(|| headed(&is_seats_header))?;
    Some([&table.columns[constituency], &table.columns[seats]])
}

/// Adds the seats of each constituency of a table to `all`. One row of a constituency is enough to state them.
fn read(open: &OpenTable, [constituency, seats]: [&Column; 2], all: &mut BTreeMap<String, u64>) -> Result<(), Error> {
    for row in 0..open.table.rows() {
        let (name, cell) = (constituency.text(row), seats.text(row));
        if name.is_empty() || cell.is_empty() || says_total(name) {
            continue;
        }
        let error = |message: Message| {
            let at = open.table.lines[row];
            let ((file, line), text) = (open.table.place(at), open.rows([at]).pop_first().map(|(_, row)| row.text));
            let (line, text) = (usize::try_from(line).unwrap_or(usize::MAX), text.unwrap_or_default());
            let spot = Spot { line, span: 0..text.len(), text, cell: None };
            Error::new(ErrorKind::Setting, open.files[file].path.display().to_string(), message).spot(spot).help(say!(
                "the column “{}” must have the seats that each constituency fills; if it has the seats that lists won, add --seats",
                visible(&seats.name)
            ))
        };
        let (name_shown, number) = (visible(name), whole_number(cell).filter(|number| *number > 0));
        let number = number.ok_or_else(|| error(say!("“{}” is not a number of seats", visible(cell))))?;
        let earlier = *all.entry(name.to_owned()).or_insert(number);
        if earlier != number {
            return Err(error(say!("the seats of “{name_shown}” are {number} here, and {earlier} in an earlier row")));
        }
    }
    Ok(())
}
