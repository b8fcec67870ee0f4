//! The entry point. Every command on files gets one [`Plan`]: how the files are read, their `election.toml`, and the
//! count by that text.
//!
//! [`routes`] lists the ways in which they are read.

mod alternatives;
mod ballot_sheets;
mod ballots;
mod blocks;
pub(crate) mod classify;
mod codes;
mod compare;
mod cut;
mod district_seats;
mod files;
mod members;
mod one_table;
mod parts;
mod profile;
mod reading;
mod remedies;
pub(crate) mod routes;
mod spellings;
mod stated;
mod strict;
mod tables;

use std::env;
use std::fs::File;
use std::io::{self, Read};

use saylau_draft::amend::{Plan, below};
use saylau_draft::ask::{Answer, DraftError, TallyError};
use saylau_draft::request::{ColumnOption, Purpose, Request};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::{Entry, InputPath};
use saylau_sheets::opening::explain;
use saylau_statement::compile::law_toml;
use saylau_tally::message::say;
use tempfile::TempDir;

use crate::plan::routes::Routes;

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
    let _sharing = request.store.share();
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
    let mut plan = Routes::ALL
        .plan(&fitted)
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
        match Routes::ALL.plan(&answered) {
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
