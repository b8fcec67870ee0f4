//! Workbooks with a table in each of several sheets: every sheet is counted by itself, and nothing of one is added to another.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use saylau_ingest::Options;
use saylau_reading::told::Told;
use saylau_reading::{Contest, Reading, Table, Verdict, read};
use saylau_sheets::opening;
use saylau_tally::election;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

use crate::InspectOptions;
use crate::draft::Assumed;
use crate::table::wanted;
use crate::tally::Tally;
use crate::whole::{Whole, tables_of};

/// The sheets of a workbook that hold votes, where several do and none is named.
pub fn sheets_with_votes(paths: &[PathBuf], look: &InspectOptions, options: &Options) -> Vec<String> {
    let all = match paths {
        [path] if look.sheet.is_none() => all_sheets(path, look, options, 2),
        _ => None,
    };
    let sources = all.into_iter().flat_map(|all| all.loaded.sources);
    sources.filter_map(|source| source.read_as?.part).collect()
}

/// Counts every sheet of a workbook that holds votes, if at `least` so many do.
pub(crate) fn all_sheets(path: &Path, look: &InspectOptions, options: &Options, least: usize) -> Option<Tally> {
    // No sheet has an empty name, so the error names those there are.
    let wanted = wanted("", &InspectOptions { sheet: Some(""), ..*look }).ok()?;
    let error = opening::stream("", path, &wanted).err()?;
    let sheets = Some(error.sheets_meant()).filter(|sheets| sheets.len() > 1)?;
    let (mut parts, mut open) = (Parts::default(), 0);
    for sheet in sheets {
        let look = InspectOptions { sheet: Some(sheet), ..*look };
        let Some((whole, tables)) = tables_of(&[path.to_owned()], &look, &Told::default(), options) else { continue };
        let [table] = &tables[..] else { continue };
        match read(table) {
            Verdict::Read(mut reading) => parts.add(sheet, &whole, table, &mut reading, || {
                say!("the sheet “{sheet}” has the votes of another one and is not counted again")
            }),
            Verdict::Ask(question) => {
                open += usize::from(!question.readings.is_empty());
                let why = question.text;
                parts.left.push(say!("the sheet “{sheet}” is not counted; look at it with --sheet: {why}"));
            }
        }
    }
    // Where most sheets with figures are open to question, the few others are no result.
    if parts.seen.len() >= least.max(open) { parts.tally() } else { None }
}

/// Tables that are counted one by one, each with contests of its own.
#[derive(Default)]
pub(crate) struct Parts {
    all: Option<Tally>,
    seen: Vec<Vec<Vec<u64>>>,
    /// What is said of those that are left out.
    pub left: Vec<Message>,
}

impl Parts {
    /// Adds a table, whose contests are then called after it, unless another one has the same votes.
    pub(crate) fn add(
        &mut self,
        label: &str,
        whole: &Whole,
        table: &Table,
        reading: &mut Reading,
        again: impl FnOnce() -> Message,
    ) {
        let votes = votes(reading);
        if self.seen.contains(&votes) {
            self.left.push(again());
            return;
        }
        self.seen.push(votes);
        for contest in &mut reading.contests {
            format!("{label} {}", contest.title).trim_end().clone_into(&mut contest.title);
        }
        let one = whole.tally(table, reading);
        match &mut self.all {
            None => self.all = Some(one),
            Some(all) => all.add(one),
        }
    }

    /// All of them together; nothing where there is none.
    pub(crate) fn tally(mut self) -> Option<Tally> {
        let mut all = self.all?;
        let names = |contest: &election::Contest| {
            contest
                .constituencies
                .iter()
                .flat_map(|only| &only.options)
                .map(|option| option.name.get(Language::English).to_owned())
                .collect::<BTreeSet<_>>()
        };
        let contests = &all.loaded.election.contests;
        if self.seen.len() > 1 && 2 * contests.iter().map(names).collect::<BTreeSet<_>>().len() <= contests.len() {
            self.left.insert(
                0,
                say!("the same choices stand in several tables; each is counted by itself, and they are not added up"),
            );
        }
        let left = self.left.into_iter().map(Assumed::from);
        // What is left out matters more than how the rest is read.
        all.draft.assumed.splice(0..0, left);
        Some(all)
    }
}

/// The votes of each contest without their names.
fn votes(reading: &Reading) -> Vec<Vec<u64>> {
    let of = |contest: &Contest| contest.options.iter().map(|(.., votes)| *votes).collect();
    reading.contests.iter().map(of).collect()
}

impl Tally {
    /// Adds the contests of another sheet.
    fn add(&mut self, other: Self) {
        let Self { draft, loaded, proven } = other;
        if let Some((ours, theirs)) = self.proven.as_mut().zip(proven) {
            ours.misfits.extend(theirs.misfits);
        }
        // How its rows are read is said of the first sheet alone.
        let new = draft.assumed.into_iter().skip(1).filter(|one| !self.draft.assumed.contains(one)).collect::<Vec<_>>();
        self.draft.assumed.extend(new);
        let files: Vec<_> = draft.files.into_iter().filter(|file| !self.draft.files.contains(file)).collect();
        self.draft.files.extend(files);
        self.loaded.election.contests.extend(loaded.election.contests);
        self.loaded.counts.extend(loaded.counts);
        self.loaded.min_ballots.extend(loaded.min_ballots);
        self.loaded.findings.extend(loaded.findings);
        self.loaded.set_aside.extend(loaded.set_aside);
        let before = self.loaded.mappings.len() as u64;
        self.loaded.mappings.extend(loaded.mappings);
        self.loaded.sources.extend(loaded.sources.into_iter().map(|mut source| {
            source.mappings.iter_mut().for_each(|number| *number += before);
            source
        }));
    }
}
