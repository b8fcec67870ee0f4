//! Counts files nobody has described: they are looked at, an election is drafted for them, and it is read as any other.
//!
//! So whoever counts a file today and certifies it tomorrow gets the same figures, from the same readers.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::fs::{File, Metadata};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use jiff::civil::date;
use saylau_ballots::{
    BallotPlan, Columns, Content, ContestPlan, Input, Marks, Plan, Reason, Settings, Stations, count,
};
use saylau_ingest::readers::ballot_source::cannot_count;
use saylau_ingest::readers::unpacked::Unpacked;
use saylau_ingest::{Loaded, Options, load_files};
use saylau_reading::told::Told;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::opening::{Wanted, explain};
use saylau_tally::expected::{Expected, StatedBy};
use saylau_tally::finding::Code;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::Id;
use tempfile::TempDir;

use crate::another_table;
use crate::draft::{self, Draft, DraftChoices, DraftError, Open, Rows};
use crate::files;
use crate::forms::Form;
use crate::look::{By, inspect};
use crate::proven::{self, weigh};
use crate::settle::Proven;
use crate::sheets::all_sheets;
use crate::survey::{Contest, Survey};
use crate::votes_each;
use crate::{BYTES, HEAD, InspectOptions, Inspected, Layout, Role, Roles, System, refuse_long_tables};

/// Files that have no more bytes together are looked at from end to end.
const SHORT: u64 = 1 << 18;

/// How often ballots are looked through for choices that have not come before.
const ROUNDS: usize = 16;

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
    read(paths, look, choices, options, false)
}

/// Counts files, and where their figures are to be drafted, says where they stand.
pub(crate) fn read(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
    drafted: bool,
) -> Result<Tally, TallyError> {
    // A folder with one file is that file.
    let inside = match paths {
        [folder] if folder.is_dir() => files::of(paths)?,
        _ => Vec::new(),
    };
    let paths = if inside.len() == 1 { &inside[..] } else { paths };
    let copies = tempfile::tempdir().map_err(|error| explain(&env::temp_dir().display().to_string(), error))?;
    let paths = paths.iter().map(|path| kept(path, &copies)).collect::<Result<Vec<_>, _>>()?;
    let before: Vec<_> = paths.iter().map(|path| stamp(path)).collect();
    let look = InspectOptions { described: choices.describe_votes(), max_bytes: options.max_bytes, ..*look };
    let length = before.iter().flatten().map(|(length, ..)| length).sum::<u64>();
    let untold = choices.columns.is_empty()
        && choices.votes_each.is_none()
        && choices.contest.is_none()
        && choices.reading.is_none();
    let first =
        inspect(&paths, &InspectOptions { bytes: if length > SHORT { HEAD } else { SHORT }, ..look }, By::Headers);
    if let (Err(error), [path]) = (&first, &paths[..])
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
    if let [path] = &paths[..]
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
        && let Some(mut counted) = proven::headed(&paths, &look, options, drafted)
    {
        say_how_far(&mut counted, &groups);
        return Ok(counted);
    }
    if !look.described {
        refuse_long_tables(&groups, &look)?;
    }
    if groups.iter().any(|group| !group.whole() && group.roles.layout != Layout::Choice) {
        let bytes = options.max_bytes.map_or(BYTES, |most| most.min(BYTES));
        groups = inspect(&paths, &InspectOptions { bytes, ..look }, By::Headers)?;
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
        let proven = has_tables.then(|| inspect(&paths, &look, By::Figures)).transpose()?;
        by_headers(&paths, &before, proven.as_ref().unwrap_or(&groups), choices, options)
    };
    let by_headers = if of_ballots { headed() } else { Err(draft::why_nothing(&groups).into()) };
    let mut counted = if let Some(told) = told.filter(|_| plain(&groups)) {
        let files = with_votes(&groups).flat_map(|group| &group.files).map(|file| PathBuf::from(&file.path));
        weigh(&files.collect::<Vec<_>>(), &look, (choices, &told), options, (ballots, drafted), by_headers)
    } else {
        choices.reading.map_or(by_headers, |reading| Err(DraftError::NoReading(reading).into()))
    }?;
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
pub(crate) fn by_headers(
    paths: &[PathBuf],
    before: &[Option<(u64, Option<SystemTime>, u64)>],
    groups: &[Inspected],
    choices: &DraftChoices,
    options: &Options,
) -> Result<Tally, TallyError> {
    // A count needs no day, and nobody is elected by it.
    let choices = DraftChoices { date: Some(date(2000, 1, 1)), ..choices.clone() };
    let prepared = draft::prepare(groups, &choices)?;
    let draft = draft::draft_of(&prepared, &choices)?;
    if draft.open.iter().any(|open| matches!(open, Open::Station | Open::Options)) {
        return Err(DraftError::NothingToCount.into());
    }
    let loaded = load_files(&draft.toml, &draft.files, options);
    let in_part = groups.iter().any(|group| !group.whole());
    let lacks_names = match &loaded {
        Ok(loaded) => names_are_missing(loaded),
        // So many rows may name what is missing that they are no list any more.
        Err(error) => error.kind() == ErrorKind::Setting,
    };
    // What was looked at from end to end has no new names afterwards.
    if let Some(path) = paths.iter().zip(before).find(|(path, before)| stamp(path) != **before).filter(|_| lacks_names)
    {
        return Err(cannot_count(saylau_ballots::Error::Changed { input: path.0.display().to_string() }).into());
    }
    if !(in_part && lacks_names) {
        return Ok(Tally { draft, loaded: loaded?, proven: None });
    }
    let mut prepared = prepared;
    for (group, rows) in prepared.groups.iter().zip(&mut prepared.rows) {
        if let (Rows::Ballots(survey), false) = (rows, group.whole()) {
            survey.contests = all_choices(group, survey, options)?;
        }
    }
    let draft = draft::draft_of(&prepared, &choices)?;
    let loaded = load_files(&draft.toml, &draft.files, options)?;
    Ok(Tally { draft, loaded, proven: None })
}

/// A file that can be read more than once: what comes through a pipe is copied.
fn kept(path: &Path, copies: &TempDir) -> Result<PathBuf, Error> {
    let name = path.display().to_string();
    let copy_of = |from: &mut dyn Read, called: &str| {
        let copy = copies.path().join(called);
        let failed = |error| {
            let message = say!("it cannot be copied to a temporary file: {error}");
            let help = say!("make room where temporary files are, or name another folder for them by TMPDIR");
            Error::new(ErrorKind::Unreadable, name.as_str(), message).help(help)
        };
        io::copy(from, &mut File::create_new(&copy).map_err(failed)?).map_err(failed)?;
        Ok(copy)
    };
    if name == "-" {
        return copy_of(&mut io::stdin().lock(), "standard-input");
    }
    // What cannot be asked for its kind is told when it is opened.
    if path.metadata().is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir()) {
        let called = path.file_name().map_or_else(|| "pipe".into(), |name| name.to_string_lossy().into_owned());
        return copy_of(&mut File::open(path).map_err(|error| explain(&name, error))?, &called);
    }
    Ok(path.to_owned())
}

/// What changes where a file is written or replaced.
pub(crate) fn stamp(path: &Path) -> Option<(u64, Option<SystemTime>, u64)> {
    let metadata = path.metadata().ok().filter(Metadata::is_file)?;
    #[cfg(unix)]
    let number = std::os::unix::fs::MetadataExt::ino(&metadata);
    #[cfg(not(unix))]
    let number = 0;
    Some((metadata.len(), metadata.modified().ok(), number))
}

/// Whether rows name choices or contests that had not come in the part that was looked at.
fn names_are_missing(loaded: &Loaded) -> bool {
    loaded.findings.iter().any(|finding| finding.code == Code::ChoiceUnknown || finding.code == Code::ContestUnknown)
}

/// Every contest and choice of files of ballots, found by counting them again and again with those that are known.
fn all_choices(group: &Inspected, survey: &Survey, options: &Options) -> Result<Vec<Contest>, Error> {
    let column = |role: Role| group.roles.of(role).first().map(|position| position - 1);
    let columns = Columns {
        ballot: None,
        station: Vec::new(),
        contest: column(Role::Contest),
        choice: column(Role::Choice).unwrap_or(0),
    };
    let mut names: BTreeSet<String> = survey.contests.iter().flat_map(|contest| contest.choices.clone()).collect();
    let mut contests: BTreeSet<String> = survey.contests.iter().map(|contest| contest.name.clone()).collect();
    let is_header = |cell: &str| group.columns.iter().any(|column| column.name == cell);
    for _ in 0..ROUNDS {
        let spellings: Vec<(String, usize)> = names.iter().cloned().zip(0..).collect();
        let paper = BallotPlan { constituency: String::new(), options: spellings.len(), spellings };
        let plan = Plan {
            delimiter: group.delimiter,
            header_rows: u64::try_from(group.header_rows).unwrap_or(1),
            columns: columns.clone(),
            expected_cells: Some(group.width),
            stations: Stations::One(String::new()),
            contests: contests.iter().map(|id| ContestPlan { id: id.clone(), ballots: vec![paper.clone()] }).collect(),
            marks: Marks { separator: None, ..Marks::default() },
            default_contest: 0,
            settings: Settings { threads: options.threads.unwrap_or(0), digest: false, ..Settings::default() },
        };
        let wanted = Wanted { delimiter: group.delimiter, max_bytes: options.max_bytes, ..Wanted::default() };
        let input = |file: &crate::FileRead| {
            let (open, _) = Unpacked::of(&file.path, PathBuf::from(&file.path), &wanted);
            Input { name: file.path.clone(), content: Content::Reopen(open) }
        };
        let tallied = count(group.files.iter().map(input).collect(), &plan, &|_| {}).map_err(cannot_count)?;
        let before = (names.len(), contests.len());
        for row in &tallied.set_aside {
            match &row.reason {
                Reason::ChoiceUnknown { choice } if !is_header(choice) => drop(names.insert(choice.clone())),
                Reason::ContestUnknown { contest } if !contest.is_empty() && !is_header(contest) => {
                    contests.insert(contest.clone());
                }
                _ => {}
            }
        }
        if before == (names.len(), contests.len()) {
            let mut found = Vec::new();
            for (name, counted) in contests.iter().zip(&tallied.contests) {
                let mut met: BTreeMap<&String, u64> = BTreeMap::new();
                for station in counted.stations.iter().flatten() {
                    for (choice, votes) in names.iter().zip(&station.votes) {
                        *met.entry(choice).or_default() += votes;
                    }
                }
                let choices =
                    met.into_iter().filter(|(_, votes)| *votes > 0).map(|(choice, _)| choice.clone()).collect();
                found.push(Contest { name: name.clone(), choices, alike: Vec::new() });
            }
            return Ok(found);
        }
    }
    let file = group.files.first().map_or("", |file| &file.path);
    Err(Error::new(ErrorKind::Setting, file, say!("the column of the choices holds something else in every row"))
        .help(say!("`saylau inspect` shows what the columns hold; name the right one with --column choice=...")))
}
