//! Warns of rows that may or may not be ballots.

use std::collections::BTreeSet;

use saylau_columns::words::begins_total;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::say;

use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::open;
use crate::open::heads::Head;
use crate::open::strays::{Kind, Stated, Stray};
use crate::propose::ballots::BallotSet;
use crate::propose::sample::FileSet;
use crate::propose::totals::reading::TableReading;
use crate::request::Request;
use crate::request::filters::{RowFilter, filter_option, leaves_out};
use crate::words::wording::range;

pub(super) fn check_ballots(BallotSet { files, table, .. }: &BallotSet, request: &Request, ledger: &mut Ledger) {
    let is_skipped = |cells: &Vec<String>| table.skip.iter().any(|(at, labels)| labels.contains(&cells[*at]));
    // Where there are remarks, an empty row may only keep them apart.
    let has_gaps = !files.strays.is_empty()
        && table.stray_rows.iter().any(|cells| cells.iter().all(String::is_empty) && !is_skipped(cells));
    if has_gaps || files.doubtful.iter().any(|stray| stray.label.is_empty()) {
        ledger.remark(say!("empty rows are counted as blank ballots; delete any that is none"));
    }
    if !files.side.is_empty() {
        ledger.guess(Answer::new([Argument::column("none", range(&files.side))], say!("no votes of its own")));
    }
    let filters = files.filters(request.filters);
    let is_open = |stray: &&Stray| {
        !filters.iter().any(|(at, filters)| leaves_out(filters, stray.row.get(*at).map_or("", String::as_str)))
    };
    let unlikely: Vec<_> = files.strays.iter().filter(|stray| stray.kind == Kind::Unlikely).filter(is_open).collect();
    warn_of_left_out(&unlikely, &files.headers, ledger);
    let is_counted = |Stray { column, label, .. }: &&Stray| {
        !request.hints.explains(label) && !table.stray_rows.iter().any(|cells| cells.get(*column) == Some(label))
    };
    warn_of_counted(files.doubtful.iter().filter(is_open).filter(is_counted), &files.headers, ledger);
}

/// The same for ballots that only the reader of tables could read.
pub(super) fn check_table(
    TableReading { open, table, reading, .. }: &TableReading,
    request: &Request,
    ledger: &mut Ledger,
) {
    let is_counted = |Stray { column, label, .. }: &&Stray| {
        let rows = || reading.facts.list.iter().map(|fact| fact.row as usize);
        table.columns.get(*column).is_some_and(|column| rows().any(|row| column.text(row) == label))
    };
    let files = open.files.iter().filter(|_| reading.facts.ballots).map(|file| (&file.path, &file.wanted));
    for head in searched(files.collect(), request) {
        warn_of_counted(head.strays.iter().filter(is_counted), &open.headers, ledger);
    }
}

/// The same for the reader of lists, which passes over nothing but totals.
pub(crate) fn check_list(files: &FileSet, request: &Request, ledger: &mut Ledger) {
    let is_counted = |stray: &&Stray| {
        !begins_total(&stray.label)
            && !says_total(&stray.label)
            && !request.filters.iter().any(|filter| filter.fits(&stray.label))
    };
    let Ok(wanted) = open::wanted("", &request.look) else { return };
    for head in searched(files.paths.iter().map(|path| (path, &wanted)).collect(), request) {
        warn_of_counted(head.strays.iter().filter(is_counted), &head.headers, ledger);
    }
}

/// The starts of these files, each with its strays.
fn searched(files: Vec<(&InputPath, &Wanted)>, request: &Request) -> impl Iterator<Item = Head> {
    let all = files.len();
    files.into_iter().filter_map(move |(path, wanted)| {
        let mut head = Head::open(path, wanted).ok()??;
        head.find_strays(all, Stated { hints: request.hints, listed: &BTreeSet::new() });
        Some(head)
    })
}

/// Leaving out what could be a ballot is a guess, which `--strict` does not allow.
fn warn_of_left_out(strays: &[&Stray], headers: &[String], ledger: &mut Ledger) {
    if strays.is_empty() {
        return;
    }
    ledger.remark(say!("some rows are taken for remarks ({}), and are not counted", strays.len()));
    for Stray { column, label, .. } in strays {
        let skip = filter_option(headers, *column, label, RowFilter::skip);
        ledger.guess(Answer::new([skip], say!("leave these rows out")));
    }
    let options: Vec<_> =
        strays.iter().map(|stray| visible(&stray.label)).map(|label| Argument::same(&label, &label)).collect();
    let all = options.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    ledger.tell(Remark::new(&say!("If a row that is taken for a remark is a ballot, add its option: {all}"), options));
}

/// The rows may name voters, so only the reading quotes them, and the result does not.
fn warn_of_counted<'s>(strays: impl Iterator<Item = &'s Stray>, headers: &[String], ledger: &mut Ledger) {
    let strays =
        strays.filter(|stray| stray.kind != Kind::Confirmed && stray.column < headers.len() && !stray.label.is_empty());
    let options: Vec<_> =
        strays.map(|stray| filter_option(headers, stray.column, &stray.label, RowFilter::skip)).collect();
    if !options.is_empty() {
        ledger.remark(say!(
            "some rows look like headings, remarks or signatures ({}), and are counted as ballots",
            options.len()
        ));
        let all = options.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
        ledger.tell(Remark::new(&say!("To leave out the rows that look like no ballots, add {all}"), options));
    }
}
