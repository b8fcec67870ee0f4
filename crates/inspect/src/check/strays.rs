//! Warns of rows that may or may not be ballots.

use saylau_columns::words::begins_total;
use saylau_statement::says_total;
use saylau_tally::message::say;

use crate::ask::Remark;
use crate::ask::ledger::Ledger;
use crate::open;
use crate::open::heads::Head;
use crate::open::strays::{Kind, Stray};
use crate::propose::ballots::BallotSet;
use crate::propose::sample::FileSet;
use crate::propose::totals::reading::TableReading;
use crate::request::Request;
use crate::request::filters::{RowFilter, filter_option, leaves_out};

pub(super) fn check_ballots(BallotSet { files, table, .. }: &BallotSet, request: &Request, ledger: &mut Ledger) {
    let is_skipped = |cells: &Vec<String>| table.skip.iter().any(|(at, labels)| labels.contains(&cells[*at]));
    // Where there are remarks, an empty row may only keep them apart.
    let has_gaps = !files.strays.is_empty()
        && table.stray_rows.iter().any(|cells| cells.iter().all(String::is_empty) && !is_skipped(cells));
    if has_gaps || files.doubtful.iter().any(|stray| stray.label.is_empty()) {
        ledger.remark(say!("empty rows are counted as blank ballots; delete any that is none"));
    }
    let filters = files.filters(request.filters);
    let unlikely = files.strays.iter().filter(|stray| stray.kind == Kind::Unlikely).count();
    if unlikely > 0 {
        ledger.remark(say!("some rows are taken for remarks ({unlikely}), and are not counted; if one is a ballot, write it among the others and as they are written"));
    }
    let is_counted = |Stray { column, label, .. }: &&Stray| {
        !request.hints.explains(label)
            && !filters.get(column).is_some_and(|filters| leaves_out(filters, label))
            && !table.stray_rows.iter().any(|cells| cells.get(*column) == Some(label))
    };
    warn(files.doubtful.iter().filter(is_counted), &files.headers, ledger);
}

/// The same for ballots that only the reader of tables could read.
pub(super) fn check_table(TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let is_counted = |Stray { column, label, .. }: &&Stray| {
        let rows = || reading.facts.list.iter().map(|fact| fact.row as usize);
        table.columns.get(*column).is_some_and(|column| rows().any(|row| column.text(row) == label))
    };
    let files = open.files.iter().filter(|_| reading.facts.ballots);
    for mut head in files.filter_map(|file| Head::open(&file.path, &file.wanted).ok()?) {
        head.find_strays(open.files.len());
        warn(head.strays.iter().filter(is_counted), &open.headers, ledger);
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
    for mut head in files.paths.iter().filter_map(|path| Head::open(path, &wanted).ok()?) {
        head.find_strays(files.paths.len());
        warn(head.strays.iter().filter(is_counted), &head.headers, ledger);
    }
}

/// The rows may name voters, so only the reading quotes them, and the result does not.
fn warn<'s>(strays: impl Iterator<Item = &'s Stray>, headers: &[String], ledger: &mut Ledger) {
    let strays = strays.filter(|stray| stray.column < headers.len() && !stray.label.is_empty());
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
