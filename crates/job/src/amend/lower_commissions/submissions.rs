//! Reads the submitted results: matches each to its commission, checks its signatures and assigns it a path in the
//! election folder.

use std::collections::BTreeSet;
use std::path::Path;

use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::paths::free;
use saylau_ingest::import::{Answer, ImportError};
use saylau_manifest::LowerCommission;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::input::InputPath;

use super::combined::respell;
use crate::lower_results::search::{entries, is_result, results_in};
use crate::lower_results::{PartResult, ResultFiles};
use crate::names::{names_match, quoted_names};
use crate::options::request::{Request, ask, other_spelling_answer};
use crate::paths::about_path;

/// A result submitted by a lower commission.
pub(super) struct Submission<'c> {
    path: InputPath,
    /// Whether the result was passed to `--second-round`.
    pub is_runoff: bool,
    /// The result and its commission; `None` if its record is damaged, which the count reports.
    pub parsed: Option<(PartResult, &'c LowerCommission)>,
    /// Whether the result is final and validly signed by its commission.
    pub is_signed: bool,
}

/// Reads all results of a request. First rounds come first, and the order does not depend on the order of the
/// arguments.
pub(super) fn read_all<'c>(
    paths: &[InputPath],
    request: &Request,
    commissions: &'c [LowerCommission],
) -> Result<Vec<Submission<'c>>, ImportError> {
    let mut found = Vec::new();
    for (paths, is_runoff) in [(paths, false), (&request.details.second_round, true)] {
        for path in paths {
            let results = results_in(path);
            if results.is_empty() {
                return Err(about_path(path, &msg!("not-lower-result")).into());
            }
            found.extend(results.into_iter().map(|result| (result, is_runoff)));
        }
    }
    let same = &request.reading.same;
    let all: Vec<_> =
        found.into_par_iter().map(|(path, is_runoff)| Submission::new(path, is_runoff, commissions, same)).collect();
    let mut all = all.into_iter().collect::<Result<Vec<_>, _>>()?;
    all.sort_by_cached_key(|submission| {
        let order = |(received, commission): &(PartResult, &LowerCommission)| {
            (
                received.record.election.date,
                commissions.iter().position(|other| other.part == commission.part),
                received.record.corrections.as_ref().map(|corrections| corrections.made.len()),
            )
        };
        (submission.is_runoff, submission.parsed.as_ref().map(order), submission.path.clone())
    });
    check_latest(&all)?;
    Ok(all)
}

/// Removes each result that is superseded by a signed result in `all`.
pub(super) fn drop_superseded(all: &mut Vec<Submission>) {
    let is_superseded = |submission: &Submission| {
        let mut signed = all.iter().filter(|other| other.is_signed).flat_map(|other| &other.parsed);
        submission.parsed.as_ref().is_some_and(|(earlier, _)| signed.any(|(later, _)| later.supersedes(earlier)))
    };
    let mut superseded = all.iter().map(is_superseded).collect::<Vec<_>>().into_iter();
    all.retain(|_| superseded.next() == Some(false));
}

/// Returns the files of a result that the higher commission needs, with their names under `place`.
fn result_files(result: &InputPath, place: &str) -> Vec<(InputPath, String)> {
    let folder = result.join("signatures");
    let signatures = entries(&folder)
        .filter(InputPath::is_file)
        .filter_map(|file| Some(format!("signatures/{}", file.file_name()?.to_str()?)));
    let names = ["record.json", "results.csv"].map(str::to_owned).into_iter().chain(signatures);
    names.map(|name| (result.join(&name), format!("{place}/{name}"))).collect()
}

/// Opens a result folder. Returns `None` if its record is damaged.
pub(super) fn open(result: &InputPath) -> Result<Option<PartResult>, Error> {
    let place = result.file_name().map_or("result".into(), |name| name.to_string_lossy());
    Ok(ResultFiles::open(&Folder::from_inputs(&result_files(result, &place)), &place)?.read().ok())
}

impl<'c> Submission<'c> {
    fn new(
        path: InputPath,
        is_runoff: bool,
        commissions: &'c [LowerCommission],
        same: &[(String, String)],
    ) -> Result<Self, ImportError> {
        let Some(received) = open(&path)? else { return Ok(Self { path, is_runoff, parsed: None, is_signed: false }) };
        let part = received.part().ok_or_else(|| about_path(&path, &msg!("result-not-part")))?;
        let name = respell(part, same);
        let exact = commissions.iter().find(|commission| commission.part.as_str() == name);
        let Some(commission) =
            exact.or_else(|| commissions.iter().find(|commission| names_match(commission.part.as_str(), name)))
        else {
            let known = quoted_names(commissions.iter().map(|commission| &commission.part));
            let answers = [other_spelling_answer(part), Answer::advice(msg!("hint-omit-unknown-result"))];
            return Err(ask(
                Check::ChoiceUnknown,
                path.display().to_string(),
                msg!("ask-lower-commission", part, known),
                answers,
            ));
        };
        Ok(Self {
            path,
            is_runoff,
            is_signed: received.check(commission).is_ok(),
            parsed: Some((received, commission)),
        })
    }

    /// Adds the result's files to those of the election folder, and returns the result's path in that folder.
    pub(super) fn add_files(&self, taken: &mut BTreeSet<String>, all: &mut Vec<(InputPath, String)>) -> String {
        let part = self
            .parsed
            .as_ref()
            .map(|(_, commission)| commission.part.as_str().replace(|c: char| !c.is_alphanumeric(), "-"));
        let parent = part.map_or("below".to_owned(), |part| format!("below/{part}"));
        let place = free(taken, Some(&parent), &self.path);
        all.extend(result_files(&self.path, &place));
        place
    }
}

/// Returns an error if one of the results has been superseded by a result in the same directory that the user did not
/// pass.
fn check_latest(all: &[Submission]) -> Result<(), ImportError> {
    let on_disk = all.iter().map(|submission| &submission.path).filter(|path| path.is_on_disk());
    let given: BTreeSet<InputPath> = on_disk.flat_map(InputPath::canonicalize).collect();
    let folders: BTreeSet<&Path> = given.iter().filter_map(|path| path.parent()).collect();
    let read = || all.iter().filter_map(|submission| Some((&submission.path, submission.parsed.as_ref()?)));
    for folder in folders.into_iter().map(InputPath::on_disk) {
        for path in entries(&folder).filter(|path| !given.contains(path) && is_result(path)) {
            let Ok(Some(later)) = open(&path) else { continue };
            let replaced =
                read().find(|(_, (result, commission))| later.supersedes(result) && later.check(commission).is_ok());
            if let Some((earlier, (_, commission))) = replaced {
                let later = earlier.with_file_name(path.file_name().unwrap_or_default());
                let reason = msg!("part-replaced", part = commission.part, path = later.display());
                return Err(about_path(earlier, &reason).into());
            }
        }
    }
    Ok(())
}
