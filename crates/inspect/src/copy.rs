//! The fallback for tables that `election.toml` cannot describe: copies their figures into a plain table and counts
//! that.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_columns::headers::{self, Says};
use saylau_cvr::votes_in;
use saylau_ingest::grouped::Digests;
use saylau_reading::facts::{Fact, Places};
use saylau_reading::invariants::Misfit;
use saylau_reading::{Contest, Reading, Table, words};
use saylau_tally::count::{Account, Count};
use saylau_tally::message::say;
use saylau_tally::text::{Id, is_control};

use crate::attempt::{Attempt, is_countable};
use crate::draft::reported::Remarks;
use crate::draft::{self, Assumed, Use};
use crate::originals::Originals;
use crate::plan::Request;
use crate::tables::label;
use crate::taken::TableReading;
use crate::{DraftError, TallyError, accounts};

/// The figures extracted from the tables for the copy, with what is known of their origin.
pub(crate) struct Figures<'f> {
    pub contests: Vec<Copied>,
    /// The region of each station, if each sheet stands for a region.
    pub regions: BTreeMap<String, String>,
    /// The stated totals that differ from the sum of their places.
    pub misfits: Vec<&'f Misfit>,
    pub originals: Originals,
    pub remarks: Vec<Remarks>,

    pub files: Vec<&'f crate::open::File>,
}

/// A contest with the figures of each of its places.
pub(crate) struct Copied {
    pub id: String,
    pub votes_each: u64,
    pub names: Vec<String>,
    pub stations: Vec<(String, Count)>,
}

impl Copied {
    /// The contests of a table, each under its title.
    pub(crate) fn of_table(taken: &TableReading) -> Vec<Self> {
        let (facts, places) = (&taken.reading.facts, place_names(taken.table, &taken.reading));
        let mut runs = vec![Vec::new(); facts.contests.len()];
        for run in facts.list.chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place)) {
            runs[run[0].contest as usize].push(run);
        }
        let lines: Vec<_> = facts.choices.iter().map(|choice| taken.account_rows.get(&choice.text).copied()).collect();
        let copied = |contest: &Contest| {
            let said = votes_in(&contest.title).filter(|votes| *votes <= contest.options.len() as u64);
            Self {
                id: contest.title.clone(),
                votes_each: taken.table.told.votes_each.or(said).unwrap_or(1),
                names: contest.options.iter().map(|(_, name, _)| name.clone()).collect(),
                stations: station_counts(taken, contest, &runs[contest.number as usize], &lines, &places),
            }
        };
        taken.contests().map(copied).collect()
    }
}

/// Copies the figures of the tables into a plain table, drafts an election for it, and counts that.
pub(crate) fn count_copy(
    results: &[TableReading],
    assumed: &[Assumed],
    request: &Request,
) -> Result<Attempt, TallyError> {
    if let Some(long) = results.iter().find(|taken| !taken.open.is_whole()) {
        let question = say!(
            "the table is too long to be held in memory, and no description fits its beginning; no option can settle this: describe it as docs/guides/describing.md shows"
        );
        return Err(DraftError::ask(long.open.called(), question, []).into());
    }
    let mut figures = Figures::from_tables(results);
    if crate::totals::sheets::are_places(results, &request.choices) {
        let labels: Vec<String> = results.iter().map(label).collect();
        figures.merge_sheets(&labels, request.choices.answers() && !words::Word::Poll.begins(&labels[0]));
    }
    let mut draft = draft::from_copy(&figures, assumed, &request.choices, Use::Kept);
    draft.toml.push_str(request.commission);
    let stand_in = (!is_countable(&draft))
        .then(|| draft::from_copy(&figures, assumed, &request.choices.only_counting(), Use::Counted));
    let counted = stand_in.as_ref().unwrap_or(&draft);
    let count = Digests::Wanted.load(&counted.toml, &counted.inputs(&request.store), &request.options);
    Ok(Attempt { draft, count, originals: Some(figures.originals) })
}

/// Whether the name of a choice means an abstention or a blank ballot.
pub(crate) fn abstains(name: &str) -> bool {
    headers::read(name) == Some(Says::Account(Account::Blank))
}

pub(crate) fn has_abstentions(results: &[TableReading]) -> bool {
    results
        .iter()
        .flat_map(TableReading::contests)
        .flat_map(|contest| &contest.options)
        .any(|(_, name, _)| abstains(name))
}

impl<'f> Figures<'f> {
    fn from_tables(results: &'f [TableReading]) -> Self {
        let (mut contests, mut ids) = (Vec::new(), BTreeSet::new());
        for taken in results {
            for (contest, number) in Copied::of_table(taken).into_iter().zip(1..) {
                let title =
                    if results.len() > 1 { format!("{} {}", label(taken), contest.id) } else { contest.id.clone() };
                let title = identifier(&title).unwrap_or_else(|| "contest".to_owned());
                // Two contests may share a title. No title ends in such a number by chance.
                let id = if ids.insert(title.clone()) { title } else { format!("{title} ({number})") };
                contests.push(Copied { id, ..contest });
            }
        }
        Self {
            contests,
            regions: BTreeMap::new(),
            misfits: results.iter().filter_map(|taken| taken.reading.misfit.as_ref()).collect(),
            originals: Originals::from_tables(results),
            remarks: results.iter().map(Remarks::from_table).collect(),

            files: results.iter().flat_map(|taken| &taken.open.files).collect(),
        }
    }

    /// Merges the contests of several sheets into one. Each sheet becomes a place named by its entry in `labels`, and
    /// also a region if `are_regions`.
    fn merge_sheets(&mut self, labels: &[String], are_regions: bool) {
        let votes_each = self.contests.iter().map(|sheet| sheet.votes_each).max().unwrap_or(1);
        let mut all = Copied { id: "contest".to_owned(), votes_each, names: Vec::new(), stations: Vec::new() };
        let place =
            |names: &[String], name: &String| names.iter().position(|other| words::key(other) == words::key(name));
        for name in self.contests.iter().flat_map(|sheet| &sheet.names) {
            all.names.extend(place(&all.names, name).is_none().then(|| name.clone()));
        }
        for (sheet, label) in std::mem::take(&mut self.contests).into_iter().zip(labels) {
            let label = identifier(label).unwrap_or_default();
            for (station, count) in sheet.stations {
                let votes =
                    all.names.iter().map(|name| place(&sheet.names, name).map_or(0, |at| count.votes[at])).collect();
                let station =
                    if station == Id::nation().as_str() { label.clone() } else { format!("{label}/{station}") };
                self.regions.extend(are_regions.then(|| (station.clone(), label.clone())));
                all.stations.push((station, Count { votes, ..count }));
            }
        }
        self.contests.push(all);
    }
}

fn identifier(text: &str) -> Option<String> {
    Id::new(text.replace(is_control, " ").trim()).ok().map(|id| id.to_string())
}

/// The name of each place of a reading. Tables of ballots have no places, and get the nation's id.
fn place_names(table: &Table, reading: &Reading) -> Vec<String> {
    let places = distinguishing_places(table, reading);
    let name = |place| identifier(&places.name(place)).filter(|_| !reading.facts.ballots);
    (0..).take(places.count()).map(|place| name(place).unwrap_or_else(|| Id::nation().to_string())).collect()
}

/// Builds the count of each place of `contest` from `runs`, its facts grouped by place. Places with the same name are
/// merged. `lines` gives the account of each choice that is really an account.
fn station_counts(
    taken: &TableReading,
    contest: &Contest,
    runs: &[&[Fact]],
    lines: &[Option<Account>],
    names: &[String],
) -> Vec<(String, Count)> {
    let at: FxHashMap<u32, usize> = contest.options.iter().zip(0..).map(|((choice, ..), at)| (*choice, at)).collect();
    let nation = Id::nation();
    let mut places: BTreeMap<&str, Vec<&Fact>> = BTreeMap::new();
    for run in runs {
        places
            .entry(names.get(run[0].place as usize).map_or(nation.as_str(), String::as_str))
            .or_default()
            .extend(*run);
    }
    let station = |facts: &[&Fact]| {
        let (mut votes, mut accounts) = (vec![0_u64; contest.options.len()], BTreeMap::<Account, u64>::new());
        // With one choice per row, a place's accounts repeat in all its rows, so take only the first.
        let firsts =
            facts.chunk_by(|one, next| if taken.is_wide() { one.row == next.row } else { one.place == next.place });
        for (account, columns) in &taken.accounts {
            let mut figures =
                firsts.clone().map(|facts| accounts::row_sum(taken.table, columns, facts[0].row as usize));
            accounts.extend(
                figures.try_fold(0_u64, |sum, figure| Some(sum.saturating_add(figure?))).map(|sum| (*account, sum)),
            );
        }
        for fact in facts {
            let sum = match (at.get(&fact.choice), lines[fact.choice as usize]) {
                (Some(at), _) => &mut votes[*at],
                (None, Some(account)) => accounts.entry(account).or_default(),
                (None, None) => continue,
            };
            *sum = sum.saturating_add(fact.figure);
        }
        Count::of_station(votes, accounts)
    };
    places.into_iter().map(|(name, facts)| (name.to_owned(), station(&facts))).collect()
}

/// The places of a reading, without the file name column if the other columns identify them.
fn distinguishing_places<'t>(table: &Table, reading: &Reading<'t>) -> Places<'t> {
    let mut places = reading.facts.places.clone();
    let Some(file) = table.file_column().filter(|_| places.columns.len() > 1) else { return places };
    places.columns.retain(|column| column.at != file.at);
    let all = places
        .rows
        .iter()
        .map(|row| places.columns.iter().map(|column| column.name_code(*row as usize)).collect::<Vec<_>>());
    if all.collect::<BTreeSet<_>>().len() == places.rows.len() { places } else { reading.facts.places.clone() }
}
