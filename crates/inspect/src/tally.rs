//! Counts files nobody has described: they are looked at, an election is drafted for them, and it is read as any other.
//!
//! So whoever counts a file today and certifies it tomorrow gets the same figures, from the same readers.

use std::collections::BTreeSet;
use std::path::PathBuf;

use jiff::civil::date;
use saylau_ingest::grouped::Digests;
use saylau_ingest::{Loaded, Options, load_files};
use saylau_reading::told::Told;
use saylau_sheets::error::Error;
use saylau_tally::expected::{Expected, StatedBy};
use saylau_tally::finding::Code;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::Id;

use crate::another_table;
use crate::ballots::Hints;
use crate::draft::{self, Draft, DraftChoices, DraftError, Open};
use crate::forms::Form;
use crate::look::{By, inspect};
use crate::planned::{Planned, planned_tally};
use crate::proven::{self, weigh};
use crate::settle::Proven;
use crate::sheets::all_sheets;
use crate::votes_each;
use crate::{BYTES, HEAD, InspectOptions, Inspected, Layout, Roles, System, refuse_long_tables};

/// Files that have no more bytes together are looked at from end to end.
const SHORT: u64 = 1 << 18;

/// Files as they were counted.
pub struct Tally {
    /// What they were taken for.
    pub draft: Draft,
    /// What they hold.
    pub loaded: Loaded,
    /// How an election of them is drafted, where they were read by their figures.
    pub proven: Option<Proven>,
}

/// Why files were not counted.
#[derive(Debug, ToMessage, thiserror::Error)]
pub enum TallyError {
    /// They cannot be read, or not as what they seem to be.
    #[error("{0}")]
    File(Box<Error>),
    /// What they are does not follow from them.
    #[error("{0}")]
    Draft(#[from] DraftError),
}

impl From<Error> for TallyError {
    fn from(error: Error) -> Self {
        Self::File(Box::new(error))
    }
}

/// Counts files, folders of files, and standard input (`-`).
pub fn tally(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Tally, TallyError> {
    match planned_tally(paths, look, choices, &Hints::default(), options, Digests::Wanted)? {
        Planned::Ballots(plan) => Ok(Tally { loaded: plan.count(options)?, draft: plan.draft, proven: None }),
        Planned::Other(tally) => Ok(tally),
    }
}

/// Counts files that are no plain ballots, and where their figures are to be drafted, says where they stand.
pub(crate) fn read(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
    drafted: bool,
) -> Result<Tally, TallyError> {
    let look = InspectOptions { described: choices.describe_votes(), max_bytes: options.max_bytes, ..*look };
    let length = length(paths);
    let untold = choices.columns.is_empty()
        && choices.votes_each.is_none()
        && choices.contest.is_none()
        && choices.reading.is_none();
    let first =
        inspect(paths, &InspectOptions { bytes: if length > SHORT { HEAD } else { SHORT }, ..look }, By::Headers);
    if let (Err(error), [path]) = (&first, paths)
        && !error.sheets_meant().is_empty()
        && look.sheet.is_none()
        && untold
        && !drafted
        && let Some(counted) = all_sheets(path, &look, options, 1)
    {
        return Ok(counted);
    }
    let mut groups = first?;
    // What is known by its format, described by a person, or spread over several files is read as it is said to be.
    let system = |group: &Inspected| if let Form::Records { system, .. } = group.form { Some(system) } else { None };
    let plain = |groups: &[Inspected]| groups.iter().all(|group| matches!(system(group), None | Some(System::List)));
    // The first sheet may be a cover.
    let least =
        if groups.iter().all(|group| matches!(group.roles.layout, Layout::Unknown | Layout::Register)) { 1 } else { 2 };
    if let [path] = paths
        && look.sheet.is_none()
        && plain(&groups)
        && untold
        && !drafted
        && let Some(counted) = all_sheets(path, &look, options, least)
    {
        return Ok(counted);
    }
    if let [Inspected { roles: Roles { layout: Layout::Long, .. }, .. }] = &groups[..]
        && length > SHORT
        && plain(&groups)
        && untold
        && let Some(mut counted) = proven::headed(paths, &look, options, drafted)
    {
        say_how_far(&mut counted, &groups);
        return Ok(counted);
    }
    if !look.described {
        refuse_long_tables(&groups, &look)?;
    }
    if groups.iter().any(|group| !group.whole()) {
        let bytes = options.max_bytes.map_or(BYTES, |most| most.min(BYTES));
        groups = inspect(paths, &InspectOptions { bytes, ..look }, By::Headers)?;
    }
    let ballots = groups.iter().any(|group| system(group).is_some());
    // What a person says of columns holds for the first files.
    let told = groups.first().map_or(Ok(None), |group| choices.told(group))?;
    // Ballots are counted as they come; what else a table holds, its figures say.
    let of_ballots = !plain(&groups)
        || told.as_ref().is_none_or(Told::lists_ballots)
        || groups.iter().any(|group| group.roles.layout.is_ballots());
    let headed = || {
        let has_tables =
            groups.iter().any(|group| !group.roles.layout.is_ballots() && group.roles.layout != Layout::Register);
        let proven = has_tables.then(|| inspect(paths, &look, By::Figures)).transpose()?;
        by_headers(proven.as_ref().unwrap_or(&groups), choices, options)
    };
    let by_headers = if of_ballots { headed() } else { Err(draft::why_nothing(&groups).into()) };
    let mut counted = if let Some(told) = told.filter(|_| plain(&groups)) {
        let files = with_votes(&groups).flat_map(|group| &group.files).map(|file| PathBuf::from(&file.path));
        weigh(&files.collect::<Vec<_>>(), &look, (choices, &told), options, (ballots, drafted), by_headers)
    } else {
        choices.reading.map_or(by_headers, |reading| Err(DraftError::NoReading(reading).into()))
    }
    .map_err(|error| {
        if matches!(error, TallyError::Draft(DraftError::NoBallots)) {
            DraftError::NothingToCount.into()
        } else {
            error
        }
    })?;
    // Files of several kinds belong together by their headers: a register says which stations there are, and a contest may stand in two tables.
    if groups.len() > 1
        && !of_ballots
        && let Ok(together) = headed()
        && proven::same_choices(&together.loaded, &counted.loaded)
    {
        counted = together;
        one_contest_each(&mut counted.loaded);
    }
    if choices.votes_each.is_none()
        && let Some(question) = votes_each::question(&groups, &counted.loaded)
    {
        return Err(question.into());
    }
    say_how_far(&mut counted, &groups);
    another_table::question(&groups, &counted.loaded.set_aside).map_or(Ok(counted), |question| Err(question.into()))
}

/// Where no station is of two contests, these are constituencies: a station that has figures in one is not missing in the others.
fn one_contest_each(loaded: &mut Loaded) {
    let mut there = BTreeSet::new();
    if loaded.counts.len() > 1
        && loaded.counts.iter().flat_map(|count| &count.stations).all(|one| there.insert(&one.station))
    {
        loaded.findings.retain(|finding| {
            finding.code != Code::StationMissing
                || finding.station.as_ref().is_none_or(|station| !there.contains(station))
        });
        loaded.expected.clear();
    }
}

/// Adds what the files say of how far their count is.
fn say_how_far(counted: &mut Tally, groups: &[Inspected]) {
    if let Some(stated) = groups.iter().find_map(draft::reported::stations)
        && counted.loaded.expected.is_empty()
    {
        let of = |contest: &Id| Expected {
            contest: contest.clone(),
            stations: Some(stated.stations),
            reported: stated.reported,
            stated_by: StatedBy::Number,
            missing: Vec::new(),
            regions: Vec::new(),
        };
        counted.loaded.expected = counted.loaded.counts.iter().map(|count| of(&count.contest)).collect();
    }
    counted.draft.assumed.extend(
        groups.iter().find_map(draft::reported::in_part).map(|said| say!("the count is not complete: “{said}”").into()),
    );
}

/// The files without a register, which has no votes.
pub(crate) fn with_votes(groups: &[Inspected]) -> impl Iterator<Item = &Inspected> {
    groups.iter().filter(|group| groups.len() == 1 || group.roles.layout != Layout::Register)
}

/// Counts files by what their headers say.
pub(crate) fn by_headers(groups: &[Inspected], choices: &DraftChoices, options: &Options) -> Result<Tally, TallyError> {
    // A count needs no day, and nobody is elected by it.
    let choices = DraftChoices { date: Some(date(2000, 1, 1)), ..choices.clone() };
    let prepared = draft::prepare(groups, &choices)?;
    if prepared.groups.iter().any(|group| group.roles.layout == Layout::Choice) {
        return Err(DraftError::NoBallots.into());
    }
    let draft = draft::draft_of(&prepared, &choices)?;
    if draft.open.iter().any(|open| matches!(open, Open::Station | Open::Options)) {
        return Err(DraftError::NothingToCount.into());
    }
    let loaded = load_files(&draft.toml, &draft.files, options)?;
    Ok(Tally { draft, loaded, proven: None })
}

/// How many bytes the files among some paths have.
pub(crate) fn length(paths: &[PathBuf]) -> u64 {
    paths.iter().filter_map(|path| path.metadata().ok()).filter(std::fs::Metadata::is_file).map(|file| file.len()).sum()
}
