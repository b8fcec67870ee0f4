//! The results that the user names: whose each is, whether it counts, and where it goes in the election's folder.

use crate::names::{match_key, quoted_names};
use crate::request::{Request, ask};
use crate::signed_results::{entries, is_result, results_in};
use saylau_ingest::checks::Check;
use saylau_ingest::import::files::free;
use saylau_ingest::import::{Answer, Argument, ImportError};
use std::collections::BTreeSet;
use std::path::Path;

use crate::below::{Received, ResultFiles};
use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_manifest::LowerCommission;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::input::InputPath;

use super::whole::respelt;

/// A result that was given.
pub(super) struct Arrived<'c> {
    path: InputPath,
    /// Whether `--second-round` names it.
    pub is_runoff: bool,
    /// The result and its commission; `None` if its record is damaged, which the count reports.
    pub read: Option<(Received, &'c LowerCommission)>,
    /// Whether it is final, and that commission signed exactly it.
    pub is_signed: bool,
}

/// All results of a request, the first rounds first, in an order that does not depend on how they were named.
pub(super) fn all<'c>(
    paths: &[InputPath],
    request: &Request,
    commissions: &'c [LowerCommission],
) -> Result<Vec<Arrived<'c>>, ImportError> {
    let mut found = Vec::new();
    for (paths, is_runoff) in [(paths, false), (&request.hints.second_round, true)] {
        for path in paths {
            let results = results_in(path);
            if results.is_empty() {
                let why = msg!("not-lower-result");
                return Err(msg!("with-detail", text = path.display(), detail = why).into());
            }
            found.extend(results.into_iter().map(|result| (result, is_runoff)));
        }
    }
    let same = &request.reading.same;
    let all: Vec<_> =
        found.into_par_iter().map(|(path, is_runoff)| Arrived::new(path, is_runoff, commissions, same)).collect();
    let mut all = all.into_iter().collect::<Result<Vec<_>, _>>()?;
    all.sort_by_cached_key(|one| {
        let order = |(received, own): &(Received, &LowerCommission)| {
            (
                received.record.election.date,
                commissions.iter().position(|other| other.part == own.part),
                received.record.corrections.as_ref().map(|corrections| corrections.made.len()),
            )
        };
        (one.is_runoff, one.read.as_ref().map(order), one.path.clone())
    });
    ensure_latest(&all)?;
    Ok(all)
}

/// Removes the results that a signed one among them supersedes.
pub(super) fn drop_superseded(all: &mut Vec<Arrived>) {
    let is_superseded = |one: &Arrived| {
        let mut signed = all.iter().filter(|other| other.is_signed).flat_map(|other| &other.read);
        one.read.as_ref().is_some_and(|(earlier, _)| signed.any(|(later, _)| later.supersedes(earlier)))
    };
    let mut superseded = all.iter().map(is_superseded).collect::<Vec<_>>().into_iter();
    all.retain(|_| superseded.next() == Some(false));
}

/// The files that the level above needs of a result, with their names below `place`.
fn files(result: &InputPath, place: &str) -> Vec<(InputPath, String)> {
    let folder = result.join("signatures");
    let signatures = entries(&folder)
        .filter(InputPath::is_file)
        .filter_map(|file| Some(format!("signatures/{}", file.file_name()?.to_str()?)));
    let names = ["record.json", "results.csv"].map(str::to_owned).into_iter().chain(signatures);
    names.map(|name| (result.join(&name), format!("{place}/{name}"))).collect()
}

/// The result in a folder; `None` if its record is damaged.
pub(super) fn open(result: &InputPath) -> Result<Option<Received>, Error> {
    let place = result.file_name().map_or("result".into(), |name| name.to_string_lossy());
    Ok(ResultFiles::open(&Folder::of_inputs(&files(result, &place)), &place)?.read().ok())
}

impl<'c> Arrived<'c> {
    fn new(
        path: InputPath,
        is_runoff: bool,
        commissions: &'c [LowerCommission],
        same: &[(String, String)],
    ) -> Result<Self, ImportError> {
        let Some(received) = open(&path)? else { return Ok(Self { path, is_runoff, read: None, is_signed: false }) };
        let about = path.display().to_string();
        let Some(part) = received.part() else {
            let why = msg!("result-not-part");
            return Err(msg!("with-detail", text = about, detail = why).into());
        };
        let name = respelt(part, same);
        let exact = commissions.iter().find(|one| one.part.as_str() == name);
        let Some(commission) =
            exact.or_else(|| commissions.iter().find(|one| match_key(one.part.as_str()) == match_key(name)))
        else {
            let known = quoted_names(commissions.iter().map(|one| one.part.as_str()));
            let answers = [
                Answer::new(
                    [Argument { has_placeholder: true, ..Argument::same(part, "NAME") }],
                    msg!("choice-spelling-of"),
                ),
                Answer::advice(msg!("hint-omit-unknown-result")),
            ];
            return Err(ask(Check::ChoiceUnknown, about, msg!("ask-lower-commission", part, known), answers));
        };
        Ok(Self { path, is_runoff, is_signed: received.check(commission).is_ok(), read: Some((received, commission)) })
    }

    /// Adds its files to those of the election's folder, and returns its place there.
    pub(super) fn put(&self, taken: &mut BTreeSet<String>, all: &mut Vec<(InputPath, String)>) -> String {
        let part =
            self.read.as_ref().map(|(_, own)| own.part.as_str().replace(|sign: char| !sign.is_alphanumeric(), "-"));
        let above = part.map_or("below".to_owned(), |part| format!("below/{part}"));
        let place = free(taken, Some(&above), &self.path);
        all.extend(files(&self.path, &place));
        place
    }
}

/// Fails if a result that replaces one of these lies beside it, and was not named.
fn ensure_latest(all: &[Arrived]) -> Result<(), ImportError> {
    let on_disk = all.iter().map(|one| &one.path).filter(|path| path.is_on_disk());
    let given: BTreeSet<InputPath> = on_disk.flat_map(InputPath::canonicalize).collect();
    let folders: BTreeSet<&Path> = given.iter().filter_map(|path| path.parent()).collect();
    let read = || all.iter().filter_map(|one| Some((&one.path, one.read.as_ref()?)));
    for folder in folders.into_iter().map(InputPath::on_disk) {
        for path in entries(&folder).filter(|path| !given.contains(path) && is_result(path)) {
            let Ok(Some(later)) = open(&path) else { continue };
            let replaced =
                read().find(|(_, (one, commission))| later.supersedes(one) && later.check(commission).is_ok());
            if let Some((earlier, (_, commission))) = replaced {
                let later = earlier.with_file_name(path.file_name().unwrap_or_default());
                let why = msg!("part-replaced", part = commission.part, path = later.display());
                return Err(msg!("with-detail", text = earlier.display(), detail = why).into());
            }
        }
    }
    Ok(())
}
