//! Counts a draft with the engine and verifies the votes against the reading's own sums. A description of the table
//! that gives different votes is rejected.

use std::collections::{BTreeMap, BTreeSet};

use saylau_ingest::Loaded;
use saylau_reading::words;
use saylau_sheets::error::Error;
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, SetAside, Severity};
use saylau_tally::text::Id;

use crate::draft::reported::Remarks;
use crate::draft::{self, Assumed, Draft, Open, TotalsLayout, Use};
use crate::originals::Originals;
use crate::plan::{Plan, Request};
use crate::source::{Contents, Source};
use crate::tables::label;
use crate::taken::TableReading;
use crate::{DraftError, DraftKind, accounts};

/// A draft together with the engine's count of it.
pub(crate) struct Attempt {
    pub draft: Draft,
    /// The count. Placeholders fill in whatever the draft leaves open.
    pub count: Result<Loaded, Error>,
    /// The accounts that were dropped because their columns count something else.
    pub mistaken: Vec<Account>,
    /// What was read from the original files, if a copy of their figures is counted.
    pub originals: Option<Originals>,
}

impl Attempt {
    pub(crate) fn run(sources: &[Source], assumed: &[Assumed], request: &Request) -> Result<Self, DraftError> {
        let mut draft = draft::from_sources(sources, assumed, &request.choices, Use::Kept)?;
        draft.toml.push_str(request.commission);
        let count = if is_countable(&draft) {
            request.digests.load(&draft.toml, &draft.inputs(&request.store), &request.options)
        } else {
            request.digests.load(
                &draft::from_sources(sources, assumed, &request.choices.only_counting(), Use::Counted)?.toml,
                &draft.inputs(&request.store),
                &request.options,
            )
        };
        Ok(Self { draft, count, mistaken: Vec::new(), originals: None })
    }

    pub(crate) fn into_plan(self) -> Plan {
        Plan { originals: self.originals, ..Plan::new(self.draft, self.count) }
    }
}

/// Whether a draft can be counted as it is. It may lack the rule: then the votes are only added up.
pub(crate) fn is_countable(draft: &Draft) -> bool {
    draft.open.iter().all(|open| *open == Open::Rule)
}

/// Drafts and counts an election that reads the tables in place; `None` if no description reproduces their votes.
/// Unless `together`, each table has its own contests. `beside` holds further sources, such as a register.
pub(crate) fn count_in_place(
    results: &[TableReading],
    together: bool,
    beside: &[Source],
    assumed: &[Assumed],
    request: &Request,
) -> Option<Attempt> {
    let choices = &request.choices;
    let source = |taken: &TableReading| {
        let mut described = TotalsLayout::from_reading(taken, choices)?;
        described.shares_no_station = !beside.is_empty() && taken.shares_no_station();
        let described = if together {
            described.fitted(choices, results.len() == 1)?
        } else {
            described.called(&label(taken), choices)?
        };
        Some(Source::of_table(taken.open, Remarks::from_table(taken), Contents::Results(described.into())))
    };
    let mut sources: Vec<Source> = results.iter().map(source).collect::<Option<_>>()?;
    let run = |sources: &[Source]| Attempt::run(&[beside, sources].concat(), assumed, request).ok();
    let first = run(&sources)?;
    let check = ExpectedCount { results, votes: expected_votes(results, together) };
    // A table too long for memory was only sampled, so there are no sums to verify against.
    if results.iter().any(|taken| !taken.open.is_whole())
        || first.count.as_ref().is_ok_and(|loaded| check.find_flaw(loaded).is_none())
    {
        return Some(first);
    }
    // A law, a referendum question or a register may reject correctly described rows, so verify with a plain count.
    let is_plain = choices.kind == DraftKind::Custom && !choices.answers() && beside.is_empty();
    let plain = Request { choices: choices.only_counting(), commission: "", ..request.clone() };
    let tried = |sources: &[Source]| if is_plain { run(sources) } else { Attempt::run(sources, assumed, &plain).ok() };
    let (mut attempt, mut mistaken) = (if is_plain { first } else { tried(&sources)? }, Vec::new());
    while let Some(flaw) = check.find_flaw(attempt.count.as_ref().ok()?) {
        let mut mended = false;
        for source in &mut sources {
            if let Contents::Results(described) = &mut source.holds {
                mended |= flaw.mend(described);
            }
        }
        if let Flaw::Accounts(accounts) = flaw {
            mistaken.extend(accounts);
        }
        attempt = mended.then(|| tried(&sources))??;
    }
    Some(Attempt { mistaken, ..if is_plain { attempt } else { run(&sources)? } })
}

/// Why a table's description cannot be used as it is.
enum Flaw {
    /// Rows are set aside for their empty cells.
    EmptyCells,
    /// The table has totals at several levels, which only the reading can check.
    Subtotals,
    /// These accounts contradict the votes nearly everywhere.
    Accounts(Vec<Account>),
    Other,
}

impl Flaw {
    /// Changes `described` to avoid this flaw. Returns whether anything changed.
    fn mend(&self, described: &mut TotalsLayout) -> bool {
        match self {
            Self::EmptyCells => !std::mem::replace(&mut described.empty_is_zero, true),
            Self::Subtotals => described.pass_over_totals(),
            Self::Accounts(accounts) => described.leave_out(accounts),
            Self::Other => false,
        }
    }
}

/// The tables and vote totals that a count must reproduce.
struct ExpectedCount<'r, 't> {
    results: &'r [TableReading<'t>],
    votes: Vec<Vec<u64>>,
}

impl ExpectedCount<'_, '_> {
    /// Finds what is wrong with a count; `None` if it has the expected votes and its only blocking findings concern
    /// single stations.
    fn find_flaw(&self, loaded: &Loaded) -> Option<Flaw> {
        let awaits = self.results.iter().any(TableReading::has_unreported);
        let is_new =
            |row: &&SetAside| !(awaits && (row.code == Code::ProtocolWithoutFigures || row.code == Code::CellEmpty));
        let aside: usize = self.results.iter().map(|taken| taken.set_aside().len()).sum();
        let has_votes = counted_votes(loaded, true) == self.votes || counted_votes(loaded, false) == self.votes;
        if !has_votes || loaded.set_aside.iter().filter(is_new).count() != aside {
            let is_empty = loaded.set_aside.iter().any(|row| row.code == Code::CellEmpty);
            return Some(if is_empty { Flaw::EmptyCells } else { Flaw::Other });
        }
        let stands_in_the_way = |finding: &&Finding| {
            finding.severity == Severity::Blocking
                && finding.code != Code::StationsNotAsStated
                // Counting a copy would only hide this finding.
                && finding.code != Code::ColumnsMayBeVotes
                && !(awaits && (finding.code == Code::CellEmpty || finding.code == Code::ContestWithoutRows))
        };
        let (totals, others): (Vec<_>, Vec<_>) =
            loaded.findings.iter().filter(stands_in_the_way).partition(|finding| finding.code == Code::TotalNotOfRows);
        if !totals.is_empty()
            && self.results.iter().all(|taken| {
                taken.reading.misfit.is_none() && (taken.is_chosen || taken.table_roles().totals.len() != 1)
            })
        {
            return Some(Flaw::Subtotals);
        }
        let Some(stations) = others
            .iter()
            .map(|finding| Some((&finding.contest, finding.station.as_ref()?)))
            .collect::<Option<BTreeSet<_>>>()
        else {
            return Some(Flaw::Other);
        };
        let contests = loaded.election.contests.iter().zip(&loaded.counts);
        let all: Vec<(&Count, u64)> = contests
            .flat_map(|(contest, count)| count.stations.iter().map(|one| (&one.count, contest.votes_each)))
            .collect();
        let mistaken = if stations.is_empty() { Vec::new() } else { accounts::misidentified(&all) };
        (!mistaken.is_empty() && self.results.iter().all(|taken| taken.may_drop(&mistaken)))
            .then_some(Flaw::Accounts(mistaken))
    }
}

/// The non-zero vote totals of each contest by the readings, sorted and without names, for comparison. If the tables
/// are counted `together`, contests with the same title are merged.
pub(crate) fn expected_votes(results: &[TableReading], together: bool) -> Vec<Vec<u64>> {
    let mut contests: BTreeMap<(usize, String), BTreeMap<String, u64>> = BTreeMap::new();
    let is_one = together && results.len() > 1;
    for (at, contest) in results.iter().flat_map(TableReading::contests).enumerate() {
        let options =
            contests.entry(if is_one { (0, contest.title.clone()) } else { (at, String::new()) }).or_default();
        for (number, name, votes) in &contest.options {
            let sum = options.entry(if is_one { words::key(name) } else { number.to_string() }).or_default();
            *sum = sum.saturating_add(*votes);
        }
    }
    sorted(contests.into_values().map(|options| options.into_values().collect()))
}

/// The non-zero vote totals of an engine count, sorted and without names: per constituency if `apart`, else per
/// contest.
fn counted_votes(loaded: &Loaded, apart: bool) -> Vec<Vec<u64>> {
    let mut all: BTreeMap<(&Id, Option<&Id>), BTreeMap<&Id, u64>> = BTreeMap::new();
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = count.sums().map(|sums| sums.constituencies).unwrap_or_default();
        for constituency in &contest.constituencies {
            let options = all.entry((&contest.id, apart.then_some(&constituency.id))).or_default();
            for (option, votes) in
                constituency.options.iter().zip(sums.get(&constituency.id).into_iter().flat_map(|count| &count.votes))
            {
                let sum = options.entry(&option.id).or_default();
                *sum = sum.saturating_add(*votes);
            }
        }
    }
    sorted(all.into_values().map(|options| options.into_values().collect()))
}

fn sorted(contests: impl Iterator<Item = Vec<u64>>) -> Vec<Vec<u64>> {
    let sorted = contests.map(|mut votes| {
        votes.retain(|votes| *votes > 0);
        votes.sort_unstable();
        votes
    });
    let mut all: Vec<Vec<u64>> = sorted.filter(|votes| !votes.is_empty()).collect();
    all.sort();
    all
}

impl TableReading<'_> {
    /// Whether these accounts may be dropped. Not if the user assigned one, nor if there are more votes than ballots:
    /// then either a column is not a candidate, or each voter has several votes.
    pub(crate) fn may_drop(&self, accounts: &[Account]) -> bool {
        let is_told =
            self.open.given.iter().any(|given| given.role.account().is_some_and(|account| accounts.contains(&account)));
        !is_told && self.votes_per_ballot().is_none()
    }
}
