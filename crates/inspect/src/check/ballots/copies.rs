//! Detects ballot files that may be copies of each other.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sheets::input::InputPath;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::propose::ballots::BallotSet;
use crate::words::wording::quoted_names;

/// Without a station column, two files need this many ballots before identical content is more than chance.
const FEWEST_BALLOTS: u64 = 8;

/// The ballots of a file and their weight, by the codes of their cells.
type Groups = BTreeMap<Vec<u32>, (u64, u64)>;

impl BallotSet {
    /// Asks about two files with the same ballots, such as one saved again in another format, and warns of a station
    /// that appears in several files. Skipped if ballot numbers run through all files, since they reveal copies anyway.
    pub(super) fn check_copies(&self, within: &[usize], ledger: &mut Ledger) {
        let Self { files, table, roles, .. } = self;
        let is_compared = self.finds_repeats() && within.iter().all(|at| *at < table.file());
        if files.paths.len() < 2 || is_compared || files.told[table.file()].is_some() || self.is_export() {
            return;
        }
        let cells = |group: usize| {
            let columns = table
                .columns
                .iter()
                .enumerate()
                .filter(|(at, column)| *at != table.file() && *at != table.file() + 1 && !column.codes.is_empty());
            columns.map(|(_, column)| column.codes[group]).collect::<Vec<u32>>()
        };
        let mut each: BTreeMap<u32, Groups> = BTreeMap::new();
        // Where the scanner has added up the weights, only their sums tell files apart.
        let is_weighted = self.survey.is_none() && files.voters.weight.is_some();
        for group in table.groups() {
            let (ballots, weight) = each.entry(table.inputs[group]).or_default().entry(cells(group)).or_default();
            *ballots += table.ballots[group];
            *weight = weight.saturating_add(if is_weighted { table.votes[group] } else { 0 });
        }
        let own = |input: u32| input as usize - files.inputs.start;
        let name = |input: u32| {
            let (path, dialect) = (&files.paths[own(input)], &files.dialects[own(input)]);
            visible(
                &dialect
                    .sheet
                    .clone()
                    .unwrap_or_else(|| path.file_name().unwrap_or_default().to_string_lossy().into_owned()),
            )
        };
        let mut seen: BTreeMap<(&Groups, u64), u32> = BTreeMap::new();
        for (input, groups) in &each {
            let order = if roles.stations.is_some() { 0 } else { files.orders[own(*input)] };
            let first = *seen.entry((groups, order)).or_insert(*input);
            if first != *input
                && !are_the_same_bytes(&files.paths[own(first)], &files.paths[own(*input)])
                && (roles.stations.is_some()
                    || (groups.len() > 1 && groups.values().map(|(ballots, _)| ballots).sum::<u64>() >= FEWEST_BALLOTS))
            {
                let question = say!("“{}” has the same ballots as “{}”. Is it a copy?", name(*input), name(first));
                let ways = [
                    Answer::advice(say!("If so, leave it out.")),
                    Answer::new([Argument::column("station", "file")], say!("no, each file is a station of its own")),
                ];
                return ledger.ask(&files.display_name, question, ways);
            }
        }
        let Some(stations) = roles.stations.map(|at| &table.columns[at]) else { return };
        let mut homes: BTreeMap<_, BTreeSet<u32>> = BTreeMap::new();
        for group in table.groups() {
            let apart = roles
                .paper
                .into_iter()
                .chain(roles.round.as_ref().map(|(at, _)| *at))
                .map(|at| table.columns[at].code(group));
            homes.entry((stations.code(group), apart.collect::<Vec<_>>())).or_default().insert(table.inputs[group]);
        }
        let shared = || homes.iter().filter(|(_, inputs)| inputs.len() > 1);
        // If every station appears in several files, the files are batches or different ballot papers.
        if let Some(((station, _), inputs)) = shared().next().filter(|_| shared().count() < homes.len()) {
            let names = inputs.iter().map(|input| name(*input)).collect::<Vec<_>>();
            ledger.warn(say!(
                "station “{}” has ballots in several files, and no number shows that they are different ones: {}",
                visible(&stations.values[*station]),
                quoted_names(names.iter().map(String::as_str))
            ));
        }
    }
}

/// Whether two different paths have identical bytes. The count rejects such files whatever the user answers.
fn are_the_same_bytes(one: &InputPath, other: &InputPath) -> bool {
    one != other && one.length() == other.length() && one.read().ok() == other.read().ok()
}
