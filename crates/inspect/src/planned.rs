//! The one way in: ballots that name or mark their choice get a [`Plan`], and all other files go to the readers of tables and exports.

use std::env;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use saylau_ingest::Options;
use saylau_ingest::grouped::Digests;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::opening::explain;
use saylau_tally::message::say;
use tempfile::TempDir;

use crate::ballots::{Hints, Plan, plan};
use crate::settle::{Settled, of_tables};
use crate::tally::{Tally, TallyError, read};
use crate::{DraftChoices, DraftError, InspectOptions, files};

/// What files come to.
pub enum Planned<T> {
    /// They are ballots.
    Ballots(Box<Plan>),
    /// They are something else, which was read in its own way.
    Other(T),
}

/// Plans ballots, and counts all other files. Standard input is `-`.
pub fn planned_tally(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    hints: &Hints,
    options: &Options,
    digests: Digests,
) -> Result<Planned<Tally>, TallyError> {
    let copies = tempfile::tempdir().map_err(|error| explain(&env::temp_dir().display().to_string(), error))?;
    let paths = alone(paths)?.iter().map(|path| kept(path, &copies)).collect::<Result<Vec<_>, _>>()?;
    if let Some(plan) =
        plan(&paths, &InspectOptions { max_bytes: options.max_bytes, ..*look }, choices, hints, options, digests)?
    {
        return Ok(Planned::Ballots(Box::new(plan.keeping(copies))));
    }
    // What is decided changes no sum of a table.
    let choices = DraftChoices { kind: crate::DraftKind::Custom, rule: None, ..choices.clone() };
    read(&paths, look, &choices, options, false).map(Planned::Other)
}

/// Plans ballots, and drafts the election of all other files.
pub fn planned_draft(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    hints: &Hints,
    options: &Options,
    digests: Digests,
) -> Result<Planned<Settled>, TallyError> {
    if paths.iter().any(|path| path.as_os_str() == "-" || is_pipe(path)) {
        return Err(DraftError::StandardInput.into());
    }
    if let Some(plan) =
        plan(paths, &InspectOptions { max_bytes: options.max_bytes, ..*look }, choices, hints, options, digests)?
    {
        return Ok(Planned::Ballots(Box::new(plan)));
    }
    let (draft, loaded) = of_tables(paths, look, choices, options)?;
    Ok(Planned::Other((draft.stating_assumptions(), loaded)))
}

/// A folder with one file is that file.
pub(crate) fn alone(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Error> {
    let inside = match paths {
        [folder] if folder.is_dir() => files::of(paths)?,
        _ => Vec::new(),
    };
    Ok(if inside.len() == 1 { inside } else { paths.to_vec() })
}

/// What cannot be asked for its kind is told when it is opened.
fn is_pipe(path: &Path) -> bool {
    path.metadata().is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir())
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
    if is_pipe(path) {
        let called = path.file_name().map_or_else(|| "pipe".into(), |name| name.to_string_lossy().into_owned());
        return copy_of(&mut File::open(path).map_err(|error| explain(&name, error))?, &called);
    }
    Ok(path.to_owned())
}
