//! Drafts an election that has the figures which [`tally`](fn@crate::tally) gives. Each way to say it is counted and compared before it is taken.

use std::collections::BTreeSet;
use std::path::PathBuf;

use jiff::civil::date;
use saylau_ingest::grouped::Digests;
use saylau_ingest::{Loaded, Options, load_files};
use saylau_reading::laws::Misfit;
use saylau_sheets::opening::is_workbook;
use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Severity};
use saylau_tally::message::{Message, say};

use crate::ballots::Hints;
use crate::draft::{self, Assumed, Described, Draft, DraftChoices, DraftError, Open, Prepared, Rows, copy, reported};
use crate::look::{By, inspect};
use crate::planned::{Planned, alone, planned_draft};
use crate::proven::figures_of;
use crate::roles::ByFigures;
use crate::sheets::sheets_with_votes;
use crate::tally::{Tally, TallyError, by_headers, length, read, with_votes};
use crate::{BYTES, InspectOptions, Inspected, Layout, Role};

/// A reading by figures, as an election's file can say it.
#[derive(Debug, Default)]
pub struct Proven {
    /// What it proves of the columns. Nothing where several tables were read.
    pub(crate) by_figures: Option<ByFigures>,
    /// The positions of the columns of figures that are known to hold no votes.
    pub(crate) no_votes: Vec<usize>,
    /// The positions of the columns of constituencies that were read as contests.
    pub(crate) constituencies: Vec<usize>,
    /// What is said of districts that were added up.
    pub(crate) districts: Option<Assumed>,
    /// What is said of a choice such as `Others`.
    pub(crate) lumped: Option<Message>,
    /// The lines that hold signatures.
    pub(crate) signatures: BTreeSet<u64>,
    /// Totals that are not the sums of their places.
    pub(crate) misfits: Vec<Misfit>,
    /// Where the figures stand, if the file can say it.
    pub(crate) described: Option<Described>,
    /// What a person should look at, however the election is drafted.
    pub(crate) notes: Vec<Message>,
}

/// A draft, and what was counted by it where that is known.
pub type Settled = (Draft, Option<Loaded>);

/// The election of some files: by the layout of their protocols or ballots, else by a description, else by a copy of their figures. An open question is the error.
pub fn settled(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Settled, TallyError> {
    match planned_draft(paths, look, choices, &Hints::default(), options, Digests::Wanted)? {
        Planned::Ballots(plan) => {
            let loaded = plan.count(options).ok();
            Ok((plan.draft, loaded))
        }
        Planned::Other(settled) => Ok(settled),
    }
}

/// The same for files that are no plain ballots.
pub(crate) fn of_tables(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Settled, TallyError> {
    let look = &InspectOptions { described: choices.describe_votes(), ..*look };
    let as_headed = |loaded| Ok((draft::draft(&crate::inspect(paths, look)?, choices)?, loaded));
    if length(paths) > BYTES {
        return as_headed(None);
    }
    // A count needs no day, and nobody is elected by it.
    let to_count =
        DraftChoices { date: Some(date(2000, 1, 1)), kind: draft::DraftKind::Custom, rule: None, ..choices.clone() };
    // Of a workbook the first sheet is meant, unless the votes are on others.
    let files = &alone(paths)?;
    let of_sheets = |error| read(files, look, &to_count, options, false).map_err(|_| error);
    let counted = match read(files, look, &to_count, options, true).or_else(of_sheets) {
        Ok(counted) => counted,
        Err(error @ TallyError::Draft(DraftError::Unclear { .. } | DraftError::NoReading(_))) => return Err(error),
        // Protocols whose votes are yet to come are drafted without anybody who could be elected.
        Err(error @ TallyError::Draft(DraftError::NothingToCount)) if choices.columns.is_empty() => {
            let awaited = as_headed(None)?;
            return if awaited.0.open.iter().any(|open| matches!(open, Open::Options | Open::Station)) {
                Ok(awaited)
            } else {
                Err(error)
            };
        }
        // What else keeps files from being counted is said of the draft, with the place.
        Err(_) => return as_headed(None),
    };
    let Some(proven) = &counted.proven else { return as_headed(Some(counted.loaded)) };
    // A president, lists and a question are decided by all constituencies together.
    let places = proven
        .constituencies
        .iter()
        .map(|at| format!("place={at}-{at}"))
        .filter(|told| !choices.columns.contains(told));
    if !choices.splits() && !choices.name_contests() && places.clone().next().is_some() {
        let columns = choices.columns.iter().cloned().chain(places).collect();
        return of_tables(paths, look, &DraftChoices { columns, ..choices.clone() }, options);
    }
    let Some(by_figures) = &proven.by_figures else {
        // Any of the tables may say that its count is not complete.
        let sheets: BTreeSet<_> = counted
            .loaded
            .sources
            .iter()
            .map(|source| source.read_as.as_ref().filter(|read_as| is_workbook(Some(read_as)))?.part.as_deref())
            .collect();
        let groups = sheets
            .into_iter()
            .filter_map(|sheet| inspect(paths, &InspectOptions { sheet, ..*look }, By::Headers).ok())
            .flatten();
        let in_part = |group: &Inspected| {
            reported::stations(group).is_some_and(|stated| stated.in_part) || reported::in_part(group).is_some()
        };
        return Ok((copy(&counted, &groups.filter(in_part).collect::<Vec<_>>(), choices), None));
    };
    let groups = inspect(paths, look, By::Reading(by_figures))?;
    let counting: Vec<Inspected> = with_votes(&groups).cloned().collect();
    let by_layout = || {
        let columns = [no_votes(proven, &counting), choices.columns.clone()].concat();
        let to_count = DraftChoices { columns: columns.clone(), reading: None, ..to_count.clone() };
        let said = by_headers(&counting, &to_count, options).ok()?.loaded;
        let mut draft = draft::draft(&groups, &DraftChoices { columns, ..choices.clone() }).ok()?;
        draft.assumed.extend(proven.notes.iter().cloned().map(Assumed::from));
        let stumbles = said.set_aside.iter().any(|row| proven.signatures.contains(&row.place.line));
        // A station without figures is missing, and no note.
        let forgets = has(&counted.loaded, Code::ProtocolWithoutFigures)
            && said.set_aside.is_empty()
            && said.expected.iter().all(|expected| expected.stations.is_none());
        (!stumbles && !forgets && figures_of(&said) == figures_of(&counted.loaded)).then_some((draft, Some(said)))
    };
    let described = || Some((by_description(proven, &counted, &groups, [&to_count, choices], options)?, None));
    let is_long = matches!(&counting[..], [group] if group.roles.layout == Layout::Long);
    let direct = if is_long { described() } else { by_layout().or_else(described) };
    // Only a copy can make blank ballots of abstentions.
    let asks = |draft: &Draft| draft.open.contains(&Open::Answers);
    let mut settled = match direct {
        Some(direct) if !asks(&direct.0) || asks(&copy(&counted, &groups, choices)) => direct,
        // A copy would not be held against the register.
        _ if counting.len() < groups.len() => as_headed(None)?,
        _ => (copy(&counted, &groups, choices), None),
    };
    settled
        .0
        .assumed
        .extend(proven.districts.clone().filter(|_| choices.splits() && !choices.kind.in_constituencies()));
    settled.0.assumed.extend(proven.lumped.clone().map(Assumed::from));
    let sheets = sheets_with_votes(paths, look, options).join("”, “");
    if !sheets.is_empty() {
        let why = say!("several sheets have votes, and this election uses only one; name it with --sheet");
        settled.0.assumed.insert(0, Assumed { why, about: format!("“{sheets}”") });
    }
    Ok(settled)
}

/// Whether there is a finding of this code.
pub(crate) fn has(loaded: &Loaded, code: Code) -> bool {
    loaded.findings.iter().any(|finding| finding.code == code)
}

/// What is said of the columns that hold no votes and have no other use.
fn no_votes(proven: &Proven, groups: &[Inspected]) -> Vec<String> {
    let role = |position: usize| Some(groups.first()?.roles.columns.get(position - 1)?.0);
    let unused =
        proven.no_votes.iter().filter(|at| matches!(role(**at), Some(Role::Unknown | Role::Beside | Role::Option)));
    unused.map(|position| format!("none={position}-{position}")).collect()
}

/// The draft of a description that gives the same figures, and checks as much of the table as it can.
fn by_description(
    proven: &Proven,
    counted: &Tally,
    groups: &[Inspected],
    [to_count, choices]: [&DraftChoices; 2],
    options: &Options,
) -> Option<Draft> {
    let [group] = with_votes(groups).collect::<Vec<_>>()[..] else { return None };
    let draft = |described: &Described, groups: &[Inspected], choices| {
        let mut prepared = Prepared { groups: groups.to_vec(), rows: groups.iter().map(|_| Rows::Plain).collect() };
        let at = groups.iter().position(|other| other.files == group.files)?;
        (prepared.groups[at].roles.layout, prepared.rows[at]) =
            (Layout::Long, Rows::Described(described.clone().into()));
        draft::draft_of(&prepared, choices).ok()
    };
    let holds = |described: &Described| {
        let draft = draft(described, std::slice::from_ref(group), to_count);
        let loaded = draft.and_then(|draft| load_files(&draft.toml, &draft.files, options).ok());
        loaded.is_some_and(|loaded| is_as_counted(&loaded, &counted.loaded, proven))
    };
    let told = choices.accounts(group);
    let mut ways = vec![proven.described.clone()?.fitted(choices)?.with_accounts(told.clone())];
    // Sums of several levels cannot be checked. One that does not fit has to be.
    ways.extend(ways[0].without_totals().filter(|_| proven.misfits.is_empty()));
    ways.extend(ways.clone().iter().filter(|_| told.is_empty()).filter_map(Described::without_accounts));
    ways.extend(ways.clone().iter().map(Described::with_zeros));
    let described = ways.into_iter().find(holds)?;
    // The law fixes the ballot paper before anybody votes, so a name that is new or missing later is a mistake.
    let is_fixed = |listed: &Described| {
        // Valid ballots show whether an empty cell is a zero.
        let lacks = has(&counted.loaded, Code::CellEmpty) && !listed.accounts.contains_key(&Account::Valid);
        if choices.kind.in_constituencies() {
            !listed.empty_is_zero && holds(listed)
        } else {
            holds(listed) || (lacks && holds(&listed.with_zeros()))
        }
    };
    let listed = (choices.kind != draft::DraftKind::Custom).then(|| described.listed()).filter(is_fixed);
    draft(&listed.unwrap_or(described), groups, choices)
}

/// Whether an election has the figures that were counted, and nothing but the faults of single stations stands in its way.
fn is_as_counted(loaded: &Loaded, counted: &Loaded, proven: &Proven) -> bool {
    let awaits = has(counted, Code::ProtocolWithoutFigures);
    let (totals, others): (Vec<_>, Vec<_>) = loaded
        .findings
        .iter()
        .filter(|finding| finding.severity == Severity::Blocking && finding.code != Code::StationsNotAsStated)
        .filter(|finding| !(awaits && (finding.code == Code::CellEmpty || finding.code == Code::ContestWithoutRows)))
        .partition(|finding| finding.code == Code::TotalNotOfRows);
    let stations: Option<BTreeSet<_>> =
        others.iter().map(|finding| Some((&finding.contest, finding.station.as_ref()?))).collect();
    let all: usize = loaded.counts.iter().map(|count| count.stations.len()).sum();
    let one_total = proven.by_figures.as_ref().is_some_and(|proven| proven.total_lines.len() == 1);
    figures_of(loaded) == figures_of(counted)
        && loaded
            .set_aside
            .iter()
            .filter(|row| row.code != Code::ProtocolWithoutFigures && !(awaits && row.code == Code::CellEmpty))
            .count()
            == counted.set_aside.len()
        && (totals.is_empty() || one_total || !proven.misfits.is_empty())
        && stations.is_some_and(|stations| !count_something_else(stations.len(), all))
}

/// What is said where accounts are left out.
pub(crate) const UNCHECKED: Message = say!(
    "the numbers of ballots contradict the votes nearly everywhere; they are left out, and the votes are not checked against them"
);

/// Whether accounts count something else than they seem to: they contradict the votes in nearly all of several stations.
pub(crate) fn count_something_else(contradicted: usize, stations: usize) -> bool {
    stations > 3 && 10 * contradicted > 9 * stations
}
