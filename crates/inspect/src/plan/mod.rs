//! The entry point. Every command on files gets one [`Plan`]: how the files are read, their `election.toml`, and the
//! count by that text.
//!
//! A matching profile is tried first. Otherwise the files are read as ballots, or else as totals or the export of a
//! voting system.

mod alternatives;
mod ballot_sheets;
mod ballots;
mod blocks;
pub(crate) mod classify;
mod codes;
mod cut;
mod district_seats;
mod files;
mod members;
mod parts;
mod reading;
mod remedies;
mod spellings;
mod strict;
mod tables;

use std::env;
use std::fs::File;
use std::io::{self, Read};

use saylau_draft::amend::plan::Plan;
use saylau_draft::amend::{Election, below};
use saylau_draft::ask::error::{DraftError, TallyError};
use saylau_draft::ask::ledger::Ledger;
use saylau_draft::ask::{Answer, Argument, Check};
use saylau_draft::election::Draft;
use saylau_draft::request::choices::DraftKind;
use saylau_draft::request::columns::ColumnOption;
use saylau_draft::request::profiles::Profile;
use saylau_draft::request::{ByProfile, Purpose, Request};
use saylau_guess::count::is_countable;
use saylau_ingest::grouped::Digests;
use saylau_ingest::{Loaded, Options};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::{Entry, InputPath};
use saylau_sheets::opening::explain;
use saylau_statement::compile::law_toml;
use saylau_tally::message::{Message, say};
use tempfile::TempDir;

/// Reads files, drafts their election and counts it.
pub fn plan(request: &Request) -> Result<Plan, TallyError> {
    request.choices.columns.iter().try_for_each(|text| ColumnOption::parse(text).map(drop))?;
    let is_kept = matches!(request.purpose, Purpose::Draft | Purpose::Result);
    if is_kept && request.paths.iter().any(is_pipe) {
        return Err(DraftError::StandardInput.into());
    }
    if below::are_given(request) {
        return below::plan(request);
    }
    let mut piped = None;
    let paths = resolve_lone_file(request.paths)?
        .iter()
        .map(|path| rereadable(path, &mut piped))
        .collect::<Result<Vec<_>, _>>()?;
    let request = &Request { paths: &paths, ..request.clone() };
    let mut plan = district_seats::plan(request, planned)?;
    if request.is_strict {
        strict::check(&plan, request)?;
    }
    plan.piped = piped;
    Ok(plan)
}

/// Plans files that can be read more than once.
fn planned(request: &Request) -> Result<Plan, TallyError> {
    let commission = &(law_toml(request.edition, request.quorum) + request.commission);
    let hints = &request.hints.with_write_ins_renamed(request.choices.kind);
    let mut fitted = Request { hints, commission, ..request.clone() };
    fitted.fit_to_law()?;
    let mut plan = blocks::plan(&fitted)
        .map_err(|error| offering_several_votes(remedies::for_question(error, &fitted), &fitted))?;
    remedies::for_objections(&mut plan, &fitted)?;
    plan.reading.lines.extend(fitted.other_law_note());
    Ok(plan)
}

/// Adds `--votes-each` to a question that it settles.
fn offering_several_votes(error: TallyError, request: &Request) -> TallyError {
    let TallyError::Draft(error @ DraftError::Asked(_)) = error else { return error };
    let first = |error: &DraftError| error.questions().first().map(|question| question.text.clone());
    let settles = |_: &Answer| {
        let mut answered = request.clone();
        answered.choices.votes_each = request.choices.seats;
        match blocks::plan(&answered) {
            Err(TallyError::Draft(next @ DraftError::Asked(_))) => {
                !next.has_readings() && first(&next) != first(&error)
            }
            next => next.is_ok(),
        }
    };
    match alternatives::vote_for_each_seat(&request.choices).filter(settles) {
        Some(answer) => error.suggesting(&answer).into(),
        None => error.into(),
    }
}

/// Applies the request's amendments to the election stored in `folder`, and counts it. Nothing is written: the returned
/// draft has the new text and lists all files.
pub fn continued(folder: &InputPath, request: &Request) -> Result<Plan, TallyError> {
    parts::plan_folder(folder, request)
}

/// The error from planning files, with what the files were taken to be.
pub(crate) struct PlanError {
    pub error: TallyError,
    /// Whether the files were taken for ballots that name or mark their choice.
    pub are_ballots: bool,
}

/// Plans files that can be read more than once: by a profile, else as ballots, else as tables or exports.
pub(crate) fn plan_files(request: &Request) -> Result<Plan, PlanError> {
    let other = |error| PlanError { error, are_ballots: false };
    if let Some(plan) = by_profile(request).map_err(other)? {
        return Ok(plan);
    }
    if classify::are_minutes(request) {
        return tables::plan_as_table(request).map_err(other);
    }
    let ballots = ballots::plan(request, false).map_err(|error| PlanError { error, are_ballots: true })?;
    ballots.map_or_else(|| tables::plan(request).or_else(|error| beside_lists(error, request)).map_err(other), Ok)
}

/// Plans the one sheet that has votes, where the lists of members beside it have led the reader of tables to an `error`.
fn beside_lists(error: TallyError, request: &Request) -> Result<Plan, TallyError> {
    let Some((sheet, lists)) = members::sheet_beside_lists(request) else { return Err(error) };
    let mut alone = request.clone();
    (alone.look.sheet, alone.choices.sheet) = (Some(sheet.as_str()), Some(sheet.clone()));
    let mut election = Election::new(plan_files(&alone).map_err(|unplanned| unplanned.error)?, request)?;
    for list in &lists {
        election.assume(members::note(list))?;
    }
    election.finished()
}

/// Plans the files by a publisher's profile; `None` if none applies. Only a first count reveals the contests, so the
/// files are counted again if an outcome is wanted.
fn by_profile(request: &Request) -> Result<Option<Plan>, TallyError> {
    let Request { paths, choices, options, purpose, .. } = request;
    let in_folders =
        paths.iter().any(InputPath::is_dir).then(|| saylau_draft::source::files::expand(paths).ok()).flatten();
    let paths = in_folders.as_deref().unwrap_or(paths);
    let (profile, loaded, is_named) = match request.profile {
        ByProfile::Named(profile) => (profile.clone(), profile.count_inputs(paths, options)?, true),
        ByProfile::Recognised if choices.kind != DraftKind::Majilis => match recognised(paths, options)? {
            Some((profile, loaded)) => (profile, loaded, false),
            None => return Ok(None),
        },
        _ => return Ok(None),
    };
    let mut draft = match profile.state(
        &paths.iter().map(|path| path.to_path_buf()).collect::<Vec<_>>(),
        &loaded.election.contests,
        choices,
    ) {
        _ if *purpose == Purpose::Sums => Draft::default(),
        Some(mut stated) => {
            stated.election.caveats = Ledger::default().caveats(Some(false));
            stated.compile()
        }
        None if is_named => {
            return Err(DraftError::File(say!(
                "no profile says which answer of a question means yes; leave out --profile"
            ))
            .into());
        }
        None => return Ok(None),
    };
    draft.toml.push_str(request.commission);
    let reading = crate::explain::by_profile(profile.name(), &loaded);
    let decides = matches!(purpose, Purpose::Outcome | Purpose::Result) && is_countable(&draft);
    let count =
        if decides { Digests::Wanted.load(&draft.toml, &draft.inputs(&request.store), options) } else { Ok(loaded) };
    Ok(Some(Plan { reading, profile: (!is_named).then(|| profile.name().to_owned()), ..Plan::new(draft, count) }))
}

/// The built-in profile that fits the files, with its count. Asks if several do.
fn recognised(paths: &[InputPath], options: &Options) -> Result<Option<(Profile, Loaded)>, DraftError> {
    let mut all = Profile::fitting(paths, options);
    if all.len() < 2 {
        return Ok(all.pop());
    }
    let ways =
        all.iter().map(|(profile, _)| Answer::new([Argument::new("profile", profile.name())], Message::default()));
    Err(DraftError::ask(
        Check::SeveralReadings,
        paths[0].display().to_string(),
        say!("It has the columns of several profiles. Which one describes it?"),
        ways,
    ))
}

/// Replaces a lone folder that holds a single file by that file; returns any other paths unchanged.
fn resolve_lone_file(paths: &[InputPath]) -> Result<Vec<InputPath>, Error> {
    let inside = match paths {
        [folder] if folder.is_dir() => saylau_draft::source::files::expand(paths)?,
        _ => Vec::new(),
    };
    Ok(if inside.len() == 1 { inside } else { paths.to_vec() })
}

/// Whether a path can be read only once, like standard input or a pipe. A metadata error gives `false`, and is reported
/// when the file is opened.
pub(crate) fn is_pipe(path: &InputPath) -> bool {
    (path.as_os_str() == "-" && path.is_on_disk()) || path.metadata().is_ok_and(|(entry, _)| entry == Entry::Other)
}

/// Returns a path that can be read repeatedly: `path` itself, or for a pipe a copy in the temporary folder `piped`.
fn rereadable(path: &InputPath, piped: &mut Option<TempDir>) -> Result<InputPath, Error> {
    if !is_pipe(path) {
        return Ok(path.clone());
    }
    let copies = match piped {
        Some(copies) => copies,
        None => {
            piped.insert(tempfile::tempdir().map_err(|error| explain(&env::temp_dir().display().to_string(), error))?)
        }
    };
    let name = path.display().to_string();
    let (mut from, called): (Box<dyn Read>, _) = if name == "-" {
        (Box::new(io::stdin().lock()), "standard-input".as_ref())
    } else {
        (Box::new(path.open().map_err(|error| explain(&name, error))?), path.file_name().unwrap_or("pipe".as_ref()))
    };
    let copy = copies.path().join(called);
    File::create_new(&copy)
        .and_then(|mut to| io::copy(&mut from, &mut to))
        .map_err(|error| not_copied(&name, &error))?;
    Ok(path.store().at(copy))
}

fn not_copied(name: &str, error: &io::Error) -> Error {
    Error::new(ErrorKind::Unreadable, name, say!("it cannot be copied to a temporary file: {error}"))
        .help(say!("make room where temporary files are, or name another folder for them by TMPDIR"))
}
