//! Recognises a table that goes on over several sheets, and ends in the total of them all.

use std::collections::BTreeMap;

use saylau_columns::words::key;
use saylau_reading::grid::Class;
use saylau_reading::verdict::{Checked, SUMS_OF_PLACES};
use saylau_reading::{Reading, Verdict};
use saylau_tally::message::say;

use crate::state::OpenTable;

/// Accepts the total of a sheet that is the sum of its places and of the sheets right before it.
pub fn settle_totals(sheets: &mut [(&OpenTable, Checked)]) {
    for at in 1..sheets.len() {
        let (before, [(open, last), ..]) = sheets.split_at_mut(at) else { continue };
        let reading = match &last.verdict {
            Verdict::Read(reading) if reading.misfit.is_some() => reading,
            Verdict::Ask(question) if last.check == SUMS_OF_PLACES && question.readings.len() == 1 => {
                &question.readings[0]
            }
            _ => continue,
        };
        let Some(total) = last_total(open, reading) else { continue };
        let mut votes = BTreeMap::new();
        let earlier = before.iter().rev().map_while(|(_, own)| own.verdict.first());
        let reaches_total = |part: &Reading| {
            for (_, name, more) in part.options() {
                *votes.entry(key(name)).or_default() += u128::from(*more);
            }
            votes == total
        };
        if ![reading].into_iter().chain(earlier).any(reaches_total) {
            continue;
        }
        if let Verdict::Ask(question) = &mut last.verdict {
            last.verdict = Verdict::Read(Box::new(question.readings.swap_remove(0)));
        }
        if let Verdict::Read(reading) = &mut last.verdict {
            reading.misfit = None;
            reading.notes.push(say!("the last total includes the tables before it, and adds up"));
        }
    }
}

/// The figure of each choice in the only row of totals, if the choices head the columns.
fn last_total(OpenTable { table, .. }: &OpenTable, reading: &Reading) -> Option<BTreeMap<String, u128>> {
    let totals: Vec<_> = reading.classes.iter().filter(|(_, class)| *class == Class::Total).collect();
    let ([(line, _)], []) = (&totals[..], &reading.roles.votes[..]) else { return None };
    let row = table.lines.binary_search(line).ok()?;
    Some(table.at(&reading.roles.choices).iter().map(|own| (key(&own.name), own.number(row).into())).collect())
}
