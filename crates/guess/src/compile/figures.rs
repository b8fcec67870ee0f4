//! Copies the figures of tables that `election.toml` cannot describe.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::election::originals::Originals;
use saylau_draft::request::{DraftChoices, Request};
use saylau_draft::source::File;
use saylau_draft::words::answer;
use saylau_draft::words::choices::abstains;
use saylau_reading::invariants::Misfit;
use saylau_reading::words;
use saylau_statement::{DraftRule, Meaning};
use saylau_tally::count::Count;
use saylau_tally::text::Id;

use crate::compile::originals;
use crate::propose::totals::TableReading;
use crate::propose::totals::reading::label;
use crate::propose::totals::remarks::Remarks;
use crate::propose::totals::stations::{Copied, areas, identifier};

/// The figures extracted from the tables for the copy, with what is known of their origin.
pub(crate) struct Figures<'f> {
    pub contests: Vec<Copied>,
    /// The names of the choices that are numbers, if all tables agree on them.
    pub names: BTreeMap<String, String>,
    /// The region of each station, if all have one.
    pub regions: BTreeMap<String, String>,
    /// The stated totals that differ from the sum of their places.
    pub misfits: Vec<&'f Misfit>,
    pub originals: Originals,
    pub remarks: Vec<Remarks>,
    pub files: Vec<&'f File>,
}

/// The index of the abstentions among these `names`, if they answer a question or a motion that needs a majority.
/// On a motion, `--same` or the ballot paper can make them a choice.
fn abstentions(names: &[&str], taken: &TableReading, Request { choices, hints, .. }: &Request) -> Option<usize> {
    let at = names.iter().position(|name| abstains(name))?;
    let is_motion = choices.rule == Some(DraftRule::Majority) && names.iter().any(|name| answer(name) == Some(true));
    let is_choice = hints.explains(names[at]) || taken.open.paper.has(names[at]);
    (choices.answers() || (is_motion && !is_choice)).then_some(at)
}

/// Whether some contest has abstentions that are blank ballots.
pub fn has_abstentions(results: &[TableReading], request: &Request) -> bool {
    results.iter().flat_map(TableReading::contests).any(|contest| {
        let names: Vec<&str> = contest.options.iter().map(|(_, name, _)| name.as_str()).collect();
        abstentions(&names, &results[0], request).is_some()
    })
}

impl<'f> Figures<'f> {
    pub(crate) fn from_tables(results: &'f [TableReading], choices: &DraftChoices) -> Self {
        let (mut contests, mut ids) = (Vec::new(), BTreeSet::new());
        for taken in results {
            let mut own = Copied::of_table(taken);
            // A false total stops the copy only as long as it stands beside all its rows.
            let may_split = choices.in_constituencies() && own.len() == 1 && taken.reading.misfit.is_none();
            if let Some(at) = taken.district().filter(|at| may_split && taken.table.columns[at - 1].distinct > 1) {
                own = own.remove(0).split(&areas(taken, at - 1));
            }
            for (contest, number) in own.into_iter().zip(1..) {
                let title = if results.len() > 1 || (taken.open.is_cut_out() && choices.splits()) {
                    format!("{} {}", label(taken), contest.id)
                } else {
                    contest.id.clone()
                };
                let title = identifier(&title).unwrap_or_else(|| "contest".to_owned());
                // Two contests may share a title. No title ends in such a number by chance.
                let id = if ids.insert(title.clone()) { title } else { format!("{title} ({number})") };
                contests.push(Copied { id, ..contest });
            }
        }
        let tables = results.iter().flat_map(|taken| [taken.open].into_iter().chain(taken.elsewhere.table));
        let mut regions = match results {
            [only] => only.region().map(|at| areas(only, at)).unwrap_or_default(),
            _ => BTreeMap::new(),
        };
        if contests.iter().flat_map(|contest| &contest.stations).any(|(station, _)| !regions.contains_key(station)) {
            regions.clear();
        }
        let mut names: BTreeSet<_> = results.iter().map(TableReading::names_of_numbers).collect();
        Self {
            contests,
            names: names.pop_first().filter(|_| names.is_empty()).unwrap_or_default(),
            regions,
            misfits: results.iter().filter_map(|taken| taken.reading.misfit.as_ref()).collect(),
            originals: originals::from_tables(results),
            remarks: results.iter().map(Remarks::from_table).collect(),
            files: tables.flat_map(|open| &open.files).collect(),
        }
    }

    /// For each contest, the index of the name whose votes are blank ballots.
    pub(crate) fn blanks(&self, first: &TableReading, request: &Request) -> Vec<Option<usize>> {
        let names = self.contests.iter().map(|contest| contest.names.iter().map(String::as_str).collect::<Vec<_>>());
        names.map(|names| abstentions(&names, first, request)).collect()
    }

    /// Merges the contests of several sheets into one, or into those that `ids` names. Each sheet becomes a place named
    /// by its entry in `labels`, and also a region if `are_regions`.
    pub(crate) fn merge_sheets(&mut self, labels: &[String], ids: Option<&[String]>, are_regions: bool) {
        let mut votes: BTreeMap<String, Vec<_>> = BTreeMap::new();
        for (at, sheet) in std::mem::take(&mut self.contests).into_iter().zip(labels).enumerate() {
            let id = ids.and_then(|all| identifier(&all[at])).unwrap_or_else(|| "contest".to_owned());
            votes.entry(id).or_default().push(sheet);
        }
        for (id, sheets) in votes {
            self.add_merged(id, sheets, are_regions);
        }
    }

    fn add_merged(&mut self, id: String, sheets: Vec<(Copied, &String)>, are_regions: bool) {
        let votes_each = sheets.iter().map(|(sheet, _)| sheet.votes_each).max().unwrap_or(1);
        let mut all = Copied { id, votes_each, names: Vec::new(), stations: Vec::new() };
        for name in sheets.iter().flat_map(|(sheet, _)| &sheet.names) {
            all.names.extend(all.names.iter().all(|other| !is_same_choice(other, name)).then(|| name.clone()));
        }
        for (sheet, label) in sheets {
            let label = identifier(label).unwrap_or_default();
            for (station, count) in sheet.stations {
                let votes_for = |name: &String| {
                    let own = sheet.names.iter().zip(&count.votes).filter(|(own, _)| is_same_choice(own, name));
                    own.map(|(_, votes)| *votes).fold(0, u64::saturating_add)
                };
                let votes = all.names.iter().map(votes_for).collect();
                let station =
                    if station == Id::nation().as_str() { label.clone() } else { format!("{label}/{station}") };
                self.regions.extend(are_regions.then(|| (station.clone(), label.clone())));
                all.stations.push((station, Count { votes, ..count }));
            }
        }
        self.contests.push(all);
    }
}

/// One sheet may say `For` where another says `Yes`.
fn is_same_choice(one: &str, other: &str) -> bool {
    words::key(one) == words::key(other)
        || (matches!(Meaning::of_word(one), Some(Meaning::Answer(_)))
            && Meaning::of_word(one) == Meaning::of_word(other))
}
