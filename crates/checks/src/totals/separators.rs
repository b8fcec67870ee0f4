//! Finds votes that a lost or a stray separator has turned into a note.

use saylau_columns::cell::has_only_digits;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::words::choices::has_capitals;
use saylau_draft::words::figures::digit_runs;
use saylau_draft::words::times::names_day;
use saylau_draft::words::votes::{may_name_vote, names_part};
use saylau_draft::words::{has_any, has_digit, is_all};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::grid::Class;
use saylau_reading::words::{self, Word};
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::say;

pub(super) fn check(taken: &TableReading, ledger: &mut Ledger) {
    if let Some(line) = run_together(taken).or_else(|| split_figure(taken)) {
        let place = visible(&taken.open.line_called(line));
        ledger.remark(
            Check::MistypedFigure,
            say!("a figure in {place} is taken for a note; if it is votes, correct the separators in that row"),
        );
    }
}

/// The line of a note right below a row of votes that would be one too, such as `Cy Fox 300`.
fn run_together(taken @ TableReading { open, table, reading, .. }: &TableReading) -> Option<u64> {
    let figures = if taken.is_wide() { reading.roles.choices.len() } else { reading.roles.votes.len() };
    let follows_row = |line: &u64| table.lines.binary_search(&line.saturating_sub(1)).is_ok();
    let notes = table.lines_of(Class::Note);
    let have_full_names = || taken.reading.options().take(2).all(|(_, name, _)| name.contains(' '));
    let is_row = |text: &str| {
        let text =
            text.trim_end().rsplit_once(' ').filter(|(_, unit)| is_all(unit, "of-votes")).map_or(text, |(own, _)| own);
        let label = text.trim_end_matches(|sign: char| sign.is_ascii_digit() || " ,;.:-()\t".contains(sign));
        let numbers = digit_runs(&text[label.len()..]).count();
        // A station's number may stand before the name.
        let label = label.trim_start_matches(|sign: char| !sign.is_alphabetic());
        let is_name = || {
            let is_heading = |word: &str| names_part(word) || may_name_vote(word) || has_any(word, &["page", "month"]);
            has_capitals(label)
                && label.contains(char::is_alphabetic)
                && words::account(label).is_none()
                && (label.contains(' ') || !have_full_names())
                && !(label.split(' ').take(1).any(is_heading)
                    || has_any(label, &["station", "occasion"])
                    || words::is_signature(label))
        };
        numbers >= figures
            && !says_total(label)
            && !(numbers > 1 && names_day(text))
            && (figures > 1 || (is_name() && !has_digit(label)))
    };
    let rows = open.rows(notes.filter(follows_row).take(MAX_TYPED_ROWS));
    rows.into_iter().find(|(_, row)| !reading.facts.ballots && is_row(&row.cells.join(" "))).map(|(line, _)| line)
}

/// The line of a remark that is three digits right after the votes, as in `1,044`.
fn split_figure(TableReading { open, table, reading, .. }: &TableReading) -> Option<u64> {
    let last = *reading.roles.votes.last().or(reading.roles.choices.last())?;
    let mut columns = open.remarks.iter().chain(&table.columns).filter(|own| open.is_unassigned(own.at));
    let remarks = columns.find(|column| column.at == last + 1 && Word::Notes.heads(&column.name))?;
    let is_group = |cell: &str| cell.len() == 3 && has_only_digits(cell);
    (0..table.rows()).find(|row| is_group(remarks.text(*row))).map(|row| table.lines[row])
}
