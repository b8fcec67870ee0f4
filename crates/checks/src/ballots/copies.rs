//! Hands files of ballots to the check for copies.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::doubt::both_counted;
use saylau_draft::ask::{Answer, Argument, Check, Evidence, Ledger};
use saylau_draft::source::files::are_the_same_bytes;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::sample::FileSet;
use saylau_statement::compile::visible;

use crate::copies::{self, Report};

/// Without a station column, two files need this many ballots before identical content is more than chance.
const FEWEST_BALLOTS: u64 = 8;

/// The ballots of a file and their weight, by the codes of their cells.
type Groups = BTreeMap<Vec<u32>, (u64, u64)>;

/// Asks about two files with the same ballots, such as one saved again in another format, and warns of a station
/// that appears in several files. Skipped if ballot numbers run through all files, since they reveal copies anyway.
pub(super) fn check_copies(read: &BallotSet, within: &[usize], ledger: &mut Ledger) {
    let BallotSet { files, table, roles, .. } = read;
    let is_compared = read.finds_repeats() && within.iter().all(|at| *at < table.file());
    if files.paths.len() < 2 || is_compared || files.told[table.file()].is_some() || read.is_export() {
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
    let is_weighted = read.survey.is_none() && files.voters.weight.is_some();
    for group in table.groups() {
        let (ballots, weight) = each.entry(table.inputs[group]).or_default().entry(cells(group)).or_default();
        *ballots += table.ballots[group];
        *weight = weight.saturating_add(if is_weighted { table.votes[group] } else { 0 });
    }
    let own = |input: u32| input as usize - files.inputs.start;
    let file = |input: u32| BallotFile { files, at: own(input) };
    let mut seen: BTreeMap<(&Groups, u64), u32> = BTreeMap::new();
    for (input, groups) in &each {
        let order = if roles.stations.is_some() { 0 } else { files.orders[own(*input)] };
        let first = *seen.entry((groups, order)).or_insert(*input);
        if first != *input
            && !are_the_same_bytes(&files.paths[own(first)], &files.paths[own(*input)])
            && (roles.stations.is_some()
                || (groups.len() > 1 && groups.values().map(|(ballots, _)| ballots).sum::<u64>() >= FEWEST_BALLOTS))
        {
            ledger.report(
                &files.display_name,
                copies::doubt(&[[first, *input].map(file)], Evidence::Certain, false, false),
            );
            return;
        }
    }
    let Some(stations) = roles.stations.map(|at| &table.columns[at]) else { return };
    let reports: BTreeSet<_> = table
        .groups()
        .map(|group| {
            let vote = [roles.paper, roles.round.as_ref().map(|(at, _)| *at)]
                .map(|at| at.map_or(0, |at| table.columns[at].code(group)));
            ([vote[0], vote[1], stations.code(group)], table.inputs[group])
        })
        .collect();
    let shared: BTreeMap<_, _> =
        copies::of_shared_stations(reports.iter(), |(codes, input)| (input, codes.map(|code| code.to_string()).into()))
            .map(|pair| (pair[0].0, pair))
            .collect();
    // If every station appears in several files, the files are batches or different ballot papers.
    if let Some(pair) = shared.values().next().filter(|_| reports.iter().any(|(codes, _)| !shared.contains_key(codes)))
    {
        let [first, again] =
            pair.map(|([.., station], input)| format!("“{}” ({})", stations.values[*station], file(*input).name()));
        ledger.warn(Check::CountedTwice, both_counted([&first, &again]));
    }
}

/// The answer that leaves out the file or sheet with this index, if its name tells it from the others.
pub(super) fn without_file(files: &FileSet, at: usize) -> Option<Answer> {
    let (file, sheet) = (files.paths[at].file_name()?, &files.dialects[at].sheet);
    // The workbook of a single sheet may have further sets.
    let is_one_sheet = files.paths.len() == 1 && sheet.is_some();
    if !is_one_sheet && files.paths.iter().filter(|other| other.file_name() == Some(file)).count() == 1 {
        return Some(leave_out("file", &file.to_string_lossy()));
    }
    let is_only = files.dialects.iter().filter(|other| other.sheet == *sheet).count() == 1;
    sheet.as_ref().filter(|_| is_only).map(|sheet| leave_out("sheet", sheet))
}

/// One file or sheet of a set.
struct BallotFile<'f> {
    files: &'f FileSet,
    at: usize,
}

impl BallotFile<'_> {
    fn name(&self) -> String {
        let file = self.files.paths[self.at].file_name().unwrap_or_default().to_string_lossy();
        visible(self.files.dialects[self.at].sheet.as_deref().unwrap_or(&file))
    }
}

impl Report for BallotFile<'_> {
    fn called(&self) -> String {
        format!("“{}”", self.name())
    }

    fn without_source(&self) -> Option<Answer> {
        without_file(self.files, self.at)
    }

    fn without_rows(&self) -> Option<Argument> {
        None
    }

    fn as_its_own(&self) -> Option<Argument> {
        Some(Argument::column("station", "file"))
    }
}
