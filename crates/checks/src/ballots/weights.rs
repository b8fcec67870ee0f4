//! Checks the numbers beside ballots: they may be weights that are not applied, or be applied and be none.

use saylau_draft::ask::common::{are_weights, may_be_weights};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words;
use saylau_draft::words::figures::weight_in;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::sample::grids::may_have_thousands_separator;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::LooseEnds;

impl LooseEnds<'_> {
    /// Warns if column `at`, with these `values`, looks like weights, or `is_unused` and headed as the size of a bundle.
    pub(super) fn check_numbers(
        &self,
        table: usize,
        at: usize,
        values: &[(&str, u64)],
        is_unused: bool,
        ledger: &mut Ledger,
    ) {
        let read = &self.all[table];
        let column = &read.table.columns[at];
        if column.hint.is_none() && !read.is_export() && looks_weighted(read, at, values) {
            ledger.warn(Check::Weights, may_be_weights(&column.display_name(), at + 1));
        } else if is_unused && words::is_all(&column.header, "bundle-size") {
            ledger.remark(Check::Weights, may_be_weights(&column.display_name(), at + 1));
        }
    }

    /// Doubts weights that are only headed as an area or a share: owners may have one vote each all the same. It is a
    /// question if a title says so, and else a warning if the outcome depends on it.
    pub(super) fn check_portions(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read @ BallotSet { files, .. } = &self.all[table];
        let column = &read.table.columns[at];
        let is_portion = words::has(&column.header, "portion") && !words::has(&column.header, "weight");
        if !self.asking.choices.decides() || !is_portion {
            return;
        }
        if files.titles.iter().flatten().any(|title| words::has(title, "one-vote") && !words::has(title, "portion")) {
            ask_about_weights(read, at, ledger);
        } else if self.differs_with(&|own, group| self.all[own].table.ballots[group]) {
            let (name, unused) = (column.display_name(), Argument::column("none", at + 1));
            let text = say!(
                "the ballots are weighted by “{name}”, and the outcome depends on it; if each ballot is one vote, add {unused}"
            );
            ledger.suggest(Check::Weights, &text, unused);
        }
    }
}

/// Whether column `at` may hold weights: its header mentions votes, and it has numbers other than 0 and 1.
pub(super) fn may_weigh(read: &BallotSet, at: usize) -> bool {
    let header = &read.files.headers[at];
    let cells = || read.files.rows.iter().map(|row| words::whole(&row[at])).filter(|cell| !cell.is_empty());
    let is_headed =
        words::has(header, "of-votes") && read.table.columns[at].hint.is_none_or(|role| role == Role::Choice);
    is_headed
        && read.files.voters.weight.is_none()
        && cells().all(|cell| weight_in(cell).is_some())
        && cells().any(|cell| !["0", "1"].contains(&cell))
}

/// Whether column `at` looks like weights: 1 is clearly the commonest of its `values` (station numbers would be
/// about equally common), or it has decimals.
fn looks_weighted(read: &BallotSet, at: usize, values: &[(&str, u64)]) -> bool {
    let ones = values.iter().find(|(value, _)| *value == "1").map(|(_, rows)| *rows).filter(|_| values.len() > 2);
    let is_rarer = |ones: u64| {
        values.iter().all(|(value, rows)| *value == "1" || (value.parse::<u8>().is_ok() && 2 * ones > 3 * rows))
    };
    let has_decimals = |row: &Vec<String>| {
        words::whole(&row[at])
            .split_once(['.', ','])
            .is_some_and(|(one, other)| one.parse::<u32>().and(other.parse::<u64>()).is_ok())
    };
    let is_left_out = read.survey.is_none() && read.files.serial.left_out.contains(&at);
    ones.is_some_and(is_rarer) || (is_left_out && read.files.rows.first().is_some_and(has_decimals))
}

/// Checks weights without the percent sign of others, and those such as `1.200`, whose point may be a thousands
/// separator or a decimal one. Read as decimals beside weights of another form, these are a warning; read as
/// thousands, a guess.
pub(super) fn check_spelling_of_weights(read: &BallotSet, ledger: &mut Ledger) {
    let Some(weight) = read.files.voters.weight else { return };
    let (point, thousands) = if weight.decimal_comma { (',', '.') } else { ('.', ',') };
    let cells = || read.files.rows.iter().map(|row| row[weight.column.0].as_str()).filter(|cell| !cell.is_empty());
    let is_bare = |cell: &&str| !cell.ends_with('%') && weight_in(cell) > Some(0);
    if let Some((bare, share)) = cells().find(is_bare).zip(cells().find(|cell| cell.ends_with('%'))) {
        ledger.remark(
            Check::WeightFormat,
            say!("the weight {bare} stands beside {share}, and is read as {bare}%; write all in one way"),
        );
    }
    let is_ambiguous = |cell: &&str, sign: char| cell.contains(sign) && may_have_thousands_separator(cell);
    let (pointed, whole): (Vec<&str>, Vec<&str>) = cells().partition(|cell| cell.contains(point));
    let has_hundreds = whole.iter().any(|cell| cell.len() > 2);
    let all_ambiguous = pointed.iter().all(|cell| is_ambiguous(cell, point));
    // Where cells are divided by semicolons, decimals mostly have a comma.
    let is_unusual_point = point == '.' && read.files.dialects[0].delimiter == b';';
    if let Some(cell) = pointed.iter().find(|cell| is_ambiguous(cell, point))
        && (has_hundreds || (all_ambiguous && (!whole.is_empty() || is_unusual_point)))
    {
        let plain = cell.replace(['.', ','], "");
        ledger.warn(
            Check::WeightFormat,
            say!("the weight {cell} is read as a decimal number; if it means {plain}, write it so"),
        );
    } else if let Some(cell) = cells().find(|cell| is_ambiguous(cell, thousands)).filter(|_| pointed.is_empty()) {
        let plain = cell.replace(['.', ','], "");
        ledger.guess(Answer::advice(say!("Write the weight {cell} as {plain}, unless it is a decimal number.")));
    }
}

pub(super) fn ask_about_weights(read: &BallotSet, at: usize, ledger: &mut Ledger) {
    let (question, ways) = are_weights(&read.table.columns[at].display_name(), at + 1);
    ledger.ask(Check::Weights, &read.files.display_name, question, ways);
}
