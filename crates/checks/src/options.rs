//! Finds options that may have been meant to reach further, on ballots and in totals alike.

use saylau_draft::ask::{Argument, Check, Ledger};
use saylau_draft::request::{Hints, RowFilter};
use saylau_sheets::alike::fold;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// Warns where `--same` gives votes to a name that another option renames or makes invalid. Each option speaks of the
/// names in the file.
pub(super) fn check_chains(hints: &Hints, has_votes: impl Fn(&str) -> bool, ledger: &mut Ledger) {
    for (written, name) in hints.same.iter().filter(|(written, name)| written != name) {
        let other = match hints.renamed(name) {
            _ if hints.invalid.contains(name) => Argument::invalid(written),
            Some(last) if last != name => Argument::same(written, last),
            _ => continue,
        };
        if has_votes(name) {
            let (option, name) = (Argument::same(written, name), visible(name));
            ledger.remark(
                Check::OptionEffect,
                say!(
                    "{option} gives votes to “{name}”, and no other option applies to those; you may have meant {other}"
                ),
            );
        }
    }
}

/// Warns of a `cell` that `--only` leaves out, although it is another spelling of the value, as `01` is of `1`.
pub(super) fn check_left_out(filters: &[&RowFilter], cell: &str, ledger: &mut Ledger) {
    let is_alike = |filter: &&&RowFilter| filter.is_only() && filter.is_said() && fold(&filter.value) == fold(cell);
    let is_open = cell.contains(char::is_alphanumeric) && !filters.iter().any(|filter| filter.fits(cell));
    if let Some(filter) = filters.iter().find(is_alike).filter(|_| is_open) {
        let mut also = (*filter).clone();
        also.value = visible(cell);
        let option = also.option();
        let text = say!("the rows with “{}” are left out; to count them too, add {option}", also.value);
        ledger.suggest(Check::OptionEffect, &text, option);
    }
}
