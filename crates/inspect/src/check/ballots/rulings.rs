//! Finds ballots that count for somebody although a remark or their status calls them invalid.

use saylau_columns::words::Word;
use saylau_tally::message::say;

use super::LooseEnds;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::propose::ballots::BallotSet;
use crate::request::filters::{RowFilter, filter_option};
use crate::state::MAX_CATEGORIES;
use crate::words::choices::heads_status;
use crate::words::{self, Spoilt};

impl LooseEnds<'_> {
    pub(super) fn check_remarks(&self, table: usize, position: usize, ledger: &mut Ledger) {
        let read @ BallotSet { roles, .. } = &self.all[table];
        let column = &read.table.columns[position];
        let is_remark =
            column.header.is_empty() || words::has(&column.header, "remarks") || Word::Notes.heads(&column.header);
        let calls_invalid = |(cell, spoilt): (&String, &Option<Spoilt>)| {
            spoilt.or_else(|| Spoilt::from_cell(cell).filter(|_| read.survey.is_some())) == Some(Spoilt::Invalid)
        };
        let rulings = column.invalid_rulings().filter(|_| {
            (column.is_told || heads_status(&column.header)) && (read.files.form.is_some() || read.is_typed_list())
        });
        let invalid: Vec<bool> = rulings.unwrap_or_else(|| {
            column.values.iter().zip(&column.spoilt).filter(|_| is_remark).map(calls_invalid).collect()
        });
        if !invalid.contains(&true) {
            return;
        }
        let is_disputed = |group: usize| {
            let mut choices = roles.choices.iter().map(|at| &read.table.columns[*at]);
            invalid[column.code(group)]
                && !read.is_spoilt(group)
                && choices.all(|choice| choice.spoilt[choice.code(group)].is_none())
        };
        let rows: u64 =
            read.table.groups().filter(|group| is_disputed(*group)).map(|group| read.table.rows[group]).sum();
        let (header, at) = (column.display_name(), column.option());
        // `Invalid: not signed` is a ruling, and `replaces a spoilt paper` is none.
        let is_ruling = |group: usize| {
            let first = column.values[column.code(group)].split(' ').next();
            is_disputed(group)
                && first.is_some_and(|word| words::has(word, "spoilt") || words::is_marked(word).is_some())
        };
        if column.is_told && read.table.groups().any(is_disputed) {
            let values = column.values.iter().zip(&invalid).filter(|(_, is_invalid)| **is_invalid);
            let skips = values.map(|(value, _)| filter_option(&read.files.headers, position, value, RowFilter::skip));
            let ways = [
                Answer::advice(say!("If so, write “invalid” in place of their choices.")),
                Answer::new(skips, say!("leave these rows out")),
            ];
            ledger.ask(
                &read.files.display_name,
                say!("“{header}” cannot change how these ballots count. Are those that it marks invalid?"),
                ways,
            );
        } else if self.asking.choices.decides()
            && (read.table.groups().any(is_ruling) || self.changes_outcome(table, &is_disputed))
        {
            let question = say!("“{header}” calls ballots with a choice invalid ({rows}). Are they?");
            ledger.ask(
                &read.files.display_name,
                question,
                [
                    Answer::new([Argument::column("status", &at)], say!("yes")),
                    Answer::new([Argument::column("none", &at)], say!("count all rows")),
                ],
            );
        } else if rows > 0 {
            let text = say!(
                "ballots that “{header}” calls invalid ({rows}) are counted as votes; --column status={at} makes them invalid"
            );
            ledger.warn(Remark::new(&text, [Argument::column("status", at)]));
        }
    }
}

/// Warns of votes whose ruling, under a header such as `Valid`, is neither yes nor no.
pub(super) fn check_unknown(BallotSet { table, roles, .. }: &BallotSet, ledger: &mut Ledger) {
    let Some((at, invalid)) = &roles.status else { return };
    let column = &table.columns[*at];
    let is_known = |value: &str| words::is_marked(value).is_some() || words::is_all(value, "counts");
    let unknown = column
        .values
        .iter()
        .zip(invalid)
        .filter(|(value, is_invalid)| !**is_invalid && !is_known(value) && Spoilt::from_cell(value).is_none());
    let options: Vec<Argument> = unknown.map(|(value, _)| Argument::invalid(value)).take(MAX_CATEGORIES).collect();
    if !options.is_empty() && heads_status(&column.header) && !words::has(&column.header, "state") {
        let text = say!(
            "ballots with an unknown word under “{}” count as valid; if they are not, add {}",
            column.display_name(),
            Argument::typed(&options)
        );
        ledger.remark(Remark::new(&text, options));
    }
}
