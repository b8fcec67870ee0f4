//! Finds the result that a corrected one replaces.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_definition::Earlier;
use saylau_ingest::Loaded;
use saylau_record::record::{Record, record_at};
use saylau_record::staging::parent;
use saylau_record::{replaced, signatures};
use saylau_sheets::input::InputPath;
use saylau_tally::election::Round;
use saylau_tally::finding::LaterCode;

use crate::Error;
use crate::history::{History, Made, State, count_digests, digests_of, is_amended};

/// A result on disk.
pub(crate) struct Found {
    pub record: Record,
    is_signed: bool,
}

/// How a result follows the earlier ones of its election.
pub(crate) struct Succession {
    /// The digest of the record that it replaces.
    pub replaces: Option<String>,
    pub earlier: Earlier,
}

impl Succession {
    /// Replaces the result `made`. The `others` came before the new result too.
    fn replacing<'d>(made: &Made, others: impl Iterator<Item = &'d str>) -> Self {
        let mut results: Vec<String> = Vec::new();
        for digest in others.filter(|digest| *digest != made.record) {
            if results.iter().all(|known| known != digest) {
                results.push(digest.to_owned());
            }
        }
        results.push(made.record.clone());
        Self { replaces: Some(made.record.clone()), earlier: Earlier { results, outcomes: made.outcomes.clone() } }
    }
}

/// The results beside a file or folder, and in it.
pub(crate) fn results_near(path: &InputPath) -> Vec<Found> {
    results_in(folders_near(path))
}

fn folders_near(path: &InputPath) -> Vec<PathBuf> {
    let Some(path) = path.canonicalize().ok().filter(InputPath::is_on_disk) else { return Vec::new() };
    [parent(&path), &path].into_iter().flat_map(subfolders).collect()
}

fn subfolders(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).filter(|path| path.is_dir())
}

fn results_in(mut folders: Vec<PathBuf>) -> Vec<Found> {
    folders.sort();
    folders.dedup();
    let found =
        |out: &Path| Some(Found { record: record_at(out).ok()?, is_signed: out.join(signatures::FOLDER).is_dir() });
    folders.iter().filter_map(|out| found(out)).collect()
}

/// Returns how the result of `loaded` follows those of its `folder`, or `None` if `election.toml` says so already.
pub(crate) fn in_folder(folder: &InputPath, loaded: &Loaded, is_added_to: bool) -> Result<Option<Succession>, Error> {
    let corrections = loaded.corrections.as_deref().unwrap_or_default();
    let has_new_part = is_added_to && has_new_part(folder, loaded)?;
    // Two results that name the same one would be a fork.
    let goes_on = is_added_to && (loaded.replaces.is_some() || has_new_part);
    if corrections.is_empty() && !goes_on {
        return Ok(None);
    }
    let (mut history, mut folders) = (History::of(folder)?, folders_near(folder));
    let has_keys = loaded.commission.iter().flat_map(|commission| &commission.members).any(|one| one.key.is_some());
    if has_keys {
        // Trials and signed results are often sorted into folders of their own.
        folders.extend(folders.clone().iter().flat_map(|folder| subfolders(folder)));
    }
    if is_added_to {
        let mut files = digests_of(&loaded.sources);
        for source in loaded.sources.iter().filter(|source| is_amended(source)) {
            files.insert(source.path.clone(), folder.join(&source.path).sha256().unwrap_or_default());
        }
        history.add(files);
    }
    let found = results_in(folders);
    let results: Vec<_> = history.states.iter().filter_map(|state| Some((state, result_of(state, &found)?))).collect();
    let Some((state, (last, _))) = results.last() else { return Ok(None) };
    let is_new = corrections.len() > last.corrections || (goes_on && state.files != digests_of(&loaded.sources));
    if !is_new || (loaded.replaces.is_some() && loaded.replaces != last.replaces) {
        return Ok(None);
    }
    let mut valid: Vec<&(Made, Option<&Found>)> = results.iter().map(|(_, result)| result).collect();
    // Without keys, any result may be signed on paper.
    valid.retain(|(_, seen)| !has_keys || seen.is_none_or(|one| one.is_signed));
    let Some(made) = last_signed(&valid) else { return Ok(None) };
    let named = || replaced::earlier_results(&loaded.findings);
    if only_adds_runoff(made, loaded) {
        let results = named().chain(loaded.replaces.as_deref().filter(|_| named().next().is_none()));
        let earlier = Earlier { results: results.map(str::to_owned).collect(), outcomes: None };
        return Ok(loaded.replaces.is_some().then_some(Succession { replaces: None, earlier }));
    }
    let others = named().chain(valid.iter().map(|(made, _)| made.record.as_str()));
    Ok((loaded.replaces.as_ref() != Some(&made.record)).then(|| Succession::replacing(made, others)))
}

/// Returns the last result that is, or may be, signed.
///
/// One that cannot be found may have been signed elsewhere. But if the commission signs its results as it writes them,
/// it was a trial.
fn last_signed<'m>(results: &[&'m (Made, Option<&Found>)]) -> Option<&'m Made> {
    let signs_at_once = results.iter().any(|(made, _)| made.signed);
    results.iter().rfind(|(made, seen)| !signs_at_once || made.signed || seen.is_some()).map(|(made, _)| made)
}

/// Whether `loaded` has the figures and corrections of the result `made`, and a runoff beside them.
fn only_adds_runoff(made: &Made, loaded: &Loaded) -> bool {
    let (mut kept, mut added) = (0, 0);
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let Ok(sums) = count.sums() else { return false };
        for digest in count_digests(&sums) {
            match contest.round {
                _ if made.counts.contains(&digest) => kept += 1,
                Round::First => return false,
                Round::Second { .. } => added += 1,
            }
        }
    }
    let of_earlier_rounds = loaded.corrections.iter().flatten().filter(|one| {
        made.outcomes
            .iter()
            .flatten()
            .any(|earlier| (&earlier.contest, &earlier.constituency) == (&one.contest, &one.constituency))
    });
    added > 0 && kept == made.counts.len() && of_earlier_rounds.count() <= made.corrections
}

/// Whether a lower commission's result is counted that the folder's last result did not have.
fn has_new_part(folder: &InputPath, loaded: &Loaded) -> Result<bool, Error> {
    let history = History::of(folder)?;
    let Some(last) = history.states.iter().rfind(|state| state.result.is_some()) else { return Ok(false) };
    let rows = loaded.findings.iter().filter(|finding| finding.code == LaterCode::PartFigures.name());
    Ok(rows.filter_map(|row| row.text("record")).any(|record| last.files.values().all(|known| known != record)))
}

/// The result of a state: a signed one, else the one that the history names, else any.
fn result_of<'f>(state: &State, found: &'f [Found]) -> Option<(Made, Option<&'f Found>)> {
    let own = found.iter().filter(|one| state.fits(&one.record)).filter_map(|one| Some((Made::of(&one.record)?, one)));
    let own = own
        .filter(|(made, one)| one.is_signed || state.result.as_ref().is_none_or(|named| named.record == made.record));
    let was_signed =
        |made: &Made| state.result.as_ref().is_some_and(|named| named.signed && named.record == made.record);
    let seen = own.max_by_key(|(made, one)| (one.is_signed, made.corrections));
    let seen = seen.map(|(made, one)| (Made { signed: was_signed(&made), ..made }, Some(one)));
    seen.or_else(|| Some((state.result.clone()?, None)))
}

/// The same for an election without a folder: a signed result beside its `first` file, of the same votes and with
/// fewer corrections.
pub(crate) fn beside_files(first: &InputPath, loaded: &Loaded) -> Option<Succession> {
    let (corrections, files) = (loaded.corrections.as_ref()?.len(), digests_of(&loaded.sources));
    let is_ours = |Found { record, is_signed }: &&Found| {
        let mut votes = record.sources.iter().filter(|source| !is_amended(source));
        *is_signed
            && record.election.id == loaded.election.id
            && votes.all(|one| files.get(&one.path) == Some(&one.sha256))
    };
    let found = results_near(first);
    let made = found.iter().filter(is_ours).filter_map(|one| Some((&one.record, Made::of(&one.record)?)));
    let earlier = made.filter(|(_, made)| made.corrections < corrections);
    let (record, last) = earlier.max_by_key(|(record, made)| (made.corrections, record.sources.len()))?;
    Some(Succession::replacing(&last, replaced::superseded(record)))
}
