//! Stores the reading options in `[[reading]]`, and applies them to files that are added later.
//!
//! A file with the headers of an earlier one gets all of its options. Any other gets the filters and names of the
//! election's first files. The options that are stated for the new file prevail.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{ElectionFormat, ReadingFormat};
use saylau_tally::Kind;
use saylau_tally::iter::single;

use super::{Answer, Argument, ReadOptions, Request, Role, tables};
use crate::dictionary::words;
use crate::questions::{Asker, Check, listed};
use crate::table::Table;
use crate::table::filter::{RowFilter, resolve};

fn headers(table: &Table) -> Vec<String> {
    table.headers[..table.width()].to_vec()
}

fn is_position(text: &str) -> bool {
    text.chars().all(|letter| letter.is_ascii_digit() || matches!(letter, ',' | '-' | ' '))
}

/// Returns the constituencies that the counted rows name.
fn constituencies(tables: &[Table]) -> BTreeSet<String> {
    let columns = tables.iter().filter_map(|table| Some((table, table.column(Role::Constituency)?)));
    columns.flat_map(|(table, column)| table.filled(column).into_iter().map(|value| value.text.into_owned())).collect()
}

/// Writes the options of `request` into the draft of `tables`, unless an earlier file has the same headers.
pub(super) fn record(format: &mut ElectionFormat, tables: &[Table], request: &Request) {
    let is_undivided = matches!(&format.contest[..], [only] if only.get_ref().constituency.is_empty());
    let Some(reading) = format.reading.first_mut() else { return };
    let layouts: BTreeSet<_> = tables.iter().map(headers).collect();
    let is_known = |layout: &Vec<String>| request.earlier.iter().any(|earlier| earlier.headers.contains(layout));
    reading.headers = layouts.into_iter().filter(|layout| !is_known(layout)).collect();
    let is_first = request.earlier.is_empty();
    if !is_first && reading.headers.is_empty() {
        return;
    }
    let stated = request.reading;
    let filters = stated.filters.iter().filter_map(|filter| {
        let mut columns = tables.iter().flat_map(|table| {
            table.filters.iter().filter(|(_, own)| own == filter).map(move |(column, _)| (table, *column))
        });
        let Some((table, column)) = columns.next() else {
            return (!["file", "sheet"].contains(&filter.column.as_str())).then(|| filter.clone());
        };
        // Places that are left out of an added file were usually sent twice, or are still to come.
        let is_place = table.roles[column].is_some_and(Role::is_place);
        let header = &table.headers[column];
        let has_name = is_position(&filter.column) && !is_position(header) && !header.contains('=');
        let column = if has_name { header.clone() } else { filter.column.clone() };
        (is_first || !is_place).then(|| RowFilter { column, ..filter.clone() })
    });
    let filters = filters.flat_map(RowFilter::unambiguous).map(|filter| filter.option());
    let header = stated.header.iter().map(|lines| format!("{}-{}", lines.start(), lines.end()));
    let options = (header.map(|lines| Argument::new("header", lines)))
        .chain(stated.columns.iter().map(|columns| Argument::new("column", columns)))
        .chain(stated.contest.iter().map(|contest| Argument::new("contest", contest)))
        .chain(filters)
        .chain(stated.same.iter().map(|(spelling, name)| Argument::same(spelling, name)))
        .chain(stated.invalid.iter().map(|name| Argument::new("invalid", name)))
        .chain(stated.keep.map(|keep| Argument::new("keep", keep.name())))
        .chain(stated.is_missing_zero.then(|| Argument::new("missing", "zero")));
    reading.options = options.map(|Argument { name, value, .. }| format!("{name} {value}")).collect();
    if is_first && is_undivided && request.choices.kind == Kind::Custom && !request.choices.is_for_lists() {
        let named = constituencies(tables).into_iter();
        reading.constituency = single(named);
    }
}

/// Returns the options of `earlier`. A runoff does not get those that selected the first round.
fn parse(earlier: &ReadingFormat, request: &Request) -> Result<ReadOptions, Message> {
    let mut options = ReadOptions::default();
    for option in &earlier.options {
        let (name, value) = option.split_once(' ').unwrap_or((option, ""));
        options.set(name, value)?;
    }
    if request.is_paper_of_first_round && !earlier.runoff {
        let selects_round = |filter: &RowFilter| {
            matches!(words::header_role(&filter.column), Some(Role::Round | Role::Contest | Role::Time))
        };
        options.filters.retain(|filter| !selects_round(filter));
        options.contest = None;
    }
    Ok(options)
}

/// Returns the options of `request` together with those of the election's earlier files.
pub(super) fn inherit(request: &Request) -> Result<ReadOptions, Message> {
    let mut reading = request.reading.clone();
    if request.earlier.iter().all(|earlier| earlier.options.is_empty()) {
        return Ok(reading);
    }
    // The import itself reports a file that cannot be opened.
    let open = |reading: &ReadOptions| tables::open(&Request { reading, ..request.clone() }).unwrap_or_default();
    let own = open(&reading);
    for earlier in request.earlier {
        let options = parse(earlier, request)?;
        let with_header = ReadOptions { header: reading.header.clone().or(options.header.clone()), ..reading.clone() };
        let reopened = (with_header.header != reading.header).then(|| open(&with_header));
        let tables = reopened.as_ref().unwrap_or(&own);
        let alike = tables.iter().filter(|table| earlier.headers.contains(&headers(table))).count();
        if alike == 0 {
            continue;
        }
        let are_all_alike = alike == tables.len();
        if are_all_alike {
            reading = with_header;
            reading.contest = reading.contest.or(options.contest.clone());
            reading.keep = reading.keep.or(options.keep);
            reading.is_missing_zero |= options.is_missing_zero;
        }
        let applies = |option: &&String| {
            Role::parse_option(option).is_ok_and(|(role, columns)| {
                (role == Role::None || !request.reading.states(role))
                    && (are_all_alike || !is_position(columns))
                    && tables.iter().any(|table| resolve(table, columns).is_ok())
            })
        };
        reading.columns.splice(..0, options.columns.iter().filter(applies).cloned());
        inherit_filters_and_names(&mut reading, options, tables, are_all_alike);
        return Ok(reading);
    }
    if let Some(first) = request.earlier.iter().find(|earlier| !earlier.runoff) {
        inherit_filters_and_names(&mut reading, parse(first, request)?, &own, false);
    }
    Ok(reading)
}

/// Adds those filters and names of `earlier` that can apply to `tables`, and for which `reading` has none. A number
/// may be the position of a column, so it applies only to tables that `are_alike`.
fn inherit_filters_and_names(reading: &mut ReadOptions, earlier: ReadOptions, tables: &[Table], are_alike: bool) {
    let stated = reading.clone();
    let columns = |filter: &RowFilter| tables.iter().find_map(|table| resolve(table, &filter.column).ok());
    let applies = |name: &str| are_alike || name.is_empty() || !is_position(name);
    for filter in earlier.filters {
        let is_replaced = stated.filters.iter().any(|own| columns(own) == columns(&filter));
        if applies(&filter.column) && columns(&filter).is_some() && !is_replaced {
            reading.inherited.push(filter.option());
            reading.filters.push(filter);
        }
    }
    let is_open = |name: &String| {
        applies(name) && !stated.invalid.contains(name) && stated.same.iter().all(|(spelling, _)| spelling != name)
    };
    for (spelling, name) in earlier.same.into_iter().filter(|(spelling, _)| is_open(spelling)) {
        reading.inherited.push(Argument::same(&spelling, &name));
        reading.same.push((spelling, name));
    }
    for name in earlier.invalid.into_iter().filter(is_open) {
        reading.inherited.push(Argument::new("invalid", &name));
        reading.invalid.push(name);
    }
}

/// Asks about files of another constituency, if the election has one and would add their votes to it.
pub(super) fn check_constituency(tables: &[Table], request: &Request, asker: &mut Asker) {
    let Some(known) = request.earlier.iter().find_map(|earlier| earlier.constituency.as_ref()) else { return };
    let mut others = constituencies(tables);
    others.remove(known);
    let named = tables.iter().find_map(|table| Some((table, table.column(Role::Constituency)?)));
    if let Some((table, column)) = named
        && !others.is_empty()
        && request.choices.decides()
    {
        let text = msg!("ask-other-constituency", known, others = listed(others.iter().map(String::as_str)));
        let added = table.answer(Role::Place, &[column], msg!("choice-no-add-up"));
        asker.ask(Check::SeveralVotes, table.name(), text, [Answer::advice(msg!("hint-certify-together")), added]);
    }
}
