//! Finds the earlier result that a corrected result replaces.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_ingest::Loaded;
use saylau_record::disk::staging::parent;
use saylau_record::record::{Record, read_record_at};
use saylau_record::secrecy::OMITTED;
use saylau_record::signing::signatures;
use saylau_sources::input::InputPath;
use saylau_tally::election::Round;
use saylau_tally::replacement::EarlierResults;

use super::history::{History, ResultSummary, State, count_digests, digests_by_path, is_amendable};
use crate::Error;

/// A result found on disk.
pub(crate) struct FoundResult {
    pub record: Record,
    is_signed: bool,
}

/// The relationship between a new result and earlier results of the same election.
pub(crate) struct Succession {
    /// The digest of the record that the new result replaces.
    pub replaces: Option<String>,
    pub earlier: EarlierResults,
}

impl Succession {
    /// Creates a succession that replaces `summary`. `others` are the digests of the remaining earlier results.
    fn replacing<'d>(summary: &ResultSummary, others: impl Iterator<Item = &'d str>) -> Self {
        let mut results: Vec<String> = Vec::new();
        for digest in others.filter(|digest| *digest != summary.record) {
            if results.iter().all(|known| known != digest) {
                results.push(digest.to_owned());
            }
        }
        results.push(summary.record.clone());
        Self {
            replaces: Some(summary.record.clone()),
            earlier: EarlierResults { results, outcomes: summary.outcomes.clone(), ..EarlierResults::default() },
        }
    }
}

/// Returns the results in the directories next to `path` and directly inside it.
pub(crate) fn results_near(path: &InputPath) -> Vec<FoundResult> {
    load_results(folders_near(path))
}

fn folders_near(path: &InputPath) -> Vec<PathBuf> {
    let Some(path) = path.canonicalize().ok().filter(InputPath::is_on_disk) else { return Vec::new() };
    [parent(&path), &path].into_iter().flat_map(subfolders).collect()
}

fn subfolders(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).filter(|path| path.is_dir())
}

fn load_results(mut folders: Vec<PathBuf>) -> Vec<FoundResult> {
    folders.sort();
    folders.dedup();
    let load = |out: PathBuf| {
        Some(FoundResult { record: read_record_at(&out).ok()?, is_signed: out.join(signatures::FOLDER).is_dir() })
    };
    folders.into_iter().filter_map(load).collect()
}

/// Returns how the result of `loaded` relates to earlier results from `folder`, or `None` if `election.toml` needs no
/// update. `adds_votes` says that files of votes are among the additions.
pub(crate) fn find_for_folder(
    folder: &InputPath,
    loaded: &Loaded,
    has_additions: bool,
    adds_votes: bool,
) -> Result<Option<Succession>, Error> {
    let corrections = loaded.corrections.as_deref().unwrap_or_default();
    let has_new_part = has_additions && has_new_part(folder, loaded)?;
    // Two results must not replace the same earlier result, as that would fork the history.
    let has_annulments = loaded.election.contests.iter().any(|contest| !contest.annulments.is_empty());
    let extends_chain = has_annulments || (has_additions && (loaded.replaces.is_some() || has_new_part || adds_votes));
    if corrections.is_empty() && !extends_chain {
        return Ok(None);
    }
    let (mut history, mut folders) = (History::load(folder)?, folders_near(folder));
    let has_keys =
        loaded.commission.iter().flat_map(|commission| &commission.members).any(|member| member.key.is_some());
    if has_keys {
        // Search one level deeper, because users often sort trial and signed results into subfolders.
        folders.extend(folders.clone().iter().flat_map(|folder| subfolders(folder)));
    }
    if has_additions {
        let mut files = digests_by_path(&loaded.sources);
        for source in loaded.sources.iter().filter(|source| is_amendable(source)) {
            files.insert(source.path.clone(), folder.join(&source.path).sha256().unwrap_or_default());
        }
        history.add(files);
    }
    let found = load_results(folders);
    let results: Vec<_> =
        history.states.iter().filter_map(|state| Some((state, result_for_state(state, &found)?))).collect();
    let Some((state, (last, _))) = results.last() else { return Ok(None) };
    let is_new =
        corrections.len() > last.corrections || (extends_chain && state.files != digests_by_path(&loaded.sources));
    if !is_new || (loaded.replaces.is_some() && loaded.replaces != last.replaces) {
        return Ok(None);
    }
    let mut valid: Vec<_> = results.iter().map(|(_, result)| result).collect();
    // If the commission has no keys, any result may have been signed on paper.
    valid.retain(|(_, on_disk)| !has_keys || on_disk.is_none_or(|found_result| found_result.is_signed));
    let Some(summary) = last_signed(&valid) else { return Ok(None) };
    let listed_results = || loaded.earlier.iter().flat_map(|earlier| &earlier.results).map(String::as_str);
    if only_adds_runoff(summary, loaded) {
        let replaced = if listed_results().next().is_none() { loaded.replaces.as_deref() } else { None };
        let results = listed_results().chain(replaced);
        let (results, continues) = (results.map(str::to_owned).collect(), Some(summary.record.clone()));
        let earlier = EarlierResults { results, continues, ..EarlierResults::default() };
        let is_new = loaded.replaces.is_some() || loaded.earlier.as_ref() != Some(&earlier);
        return Ok(is_new.then_some(Succession { replaces: None, earlier }));
    }
    let others = listed_results().chain(valid.iter().map(|(summary, _)| summary.record.as_str()));
    Ok((loaded.replaces.as_ref() != Some(&summary.record)).then(|| Succession::replacing(summary, others)))
}

/// Returns the last result that is, or may have been, signed.
///
/// A result that cannot be found may have been signed elsewhere. However, if the commission signs results as it writes
/// them, a missing unsigned result is treated as a trial run.
fn last_signed<'m>(results: &[&'m (ResultSummary, Option<&FoundResult>)]) -> Option<&'m ResultSummary> {
    let signs_on_write = results.iter().any(|(summary, _)| summary.signed);
    results
        .iter()
        .rfind(|(summary, on_disk)| !signs_on_write || summary.signed || on_disk.is_some())
        .map(|(summary, _)| summary)
}

/// Returns `true` if `loaded` has the same figures and corrections as `summary`, plus a runoff.
fn only_adds_runoff(summary: &ResultSummary, loaded: &Loaded) -> bool {
    let (mut unchanged, mut added) = (0, 0);
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let Ok(sums) = count.sums() else { return false };
        for digest in count_digests(&sums) {
            match contest.round {
                _ if summary.counts.contains(&digest) => unchanged += 1,
                Round::First => return false,
                Round::Second { .. } => added += 1,
            }
        }
    }
    let earlier_corrections =
        loaded.corrections.iter().flatten().filter(|correction| {
            summary.outcomes.iter().flatten().any(|earlier| {
                (&earlier.contest, &earlier.constituency) == (&correction.contest, &correction.constituency)
            })
        });
    added > 0 && unchanged == summary.counts.len() && earlier_corrections.count() <= summary.corrections
}

/// Returns `true` if `loaded` includes a lower commission's result that the folder's last result did not.
fn has_new_part(folder: &InputPath, loaded: &Loaded) -> Result<bool, Error> {
    let history = History::load(folder)?;
    let Some(last) = history.states.iter().rfind(|state| state.result.is_some()) else { return Ok(false) };
    Ok(loaded.parts.figures.iter().any(|row| last.files.values().all(|known| *known != row.record)))
}

/// Returns the result produced from `state`, preferring a signed one, then the one recorded in the history, then any
/// other.
fn result_for_state<'f>(state: &State, found: &'f [FoundResult]) -> Option<(ResultSummary, Option<&'f FoundResult>)> {
    let candidates = found
        .iter()
        .filter(|result| state.matches_record(&result.record))
        .filter_map(|result| Some((ResultSummary::from_record(&result.record)?, result)));
    let candidates = candidates.filter(|(summary, result)| {
        result.is_signed || state.result.as_ref().is_none_or(|recorded| recorded.record == summary.record)
    });

    let best = candidates.max_by_key(|(summary, result)| (result.is_signed, summary.corrections));
    let best = best.map(|(summary, result)| (state.with_signed_flag(summary), Some(result)));
    best.or_else(|| Some((state.result.clone()?, None)))
}

/// Works like [`find_for_folder`], for an election without a folder. Looks next to the `first` input for a signed
/// result with the same votes and fewer corrections.
pub(crate) fn find_for_files(first: &InputPath, loaded: &Loaded) -> Option<Succession> {
    let (corrections, files) = (loaded.corrections.as_ref()?.len(), digests_by_path(&loaded.sources));
    let is_same_election = |FoundResult { record, is_signed }: &&FoundResult| {
        let mut votes = record.sources.iter().filter(|source| !is_amendable(source) && source.path != OMITTED);
        *is_signed
            && record.election.id == loaded.election.id
            && record.election.date == loaded.election.date
            && votes.all(|source| {
                // A withheld digest is empty.
                files.get(&source.path).is_some_and(|digest| source.sha256.is_empty() || *digest == source.sha256)
            })
    };
    let found = results_near(first);
    let candidates = found
        .iter()
        .filter(is_same_election)
        .filter_map(|result| Some((&result.record, ResultSummary::from_record(&result.record)?)));
    let earlier = candidates.filter(|(_, summary)| summary.corrections < corrections);
    let (record, last) = earlier.max_by_key(|(record, summary)| (summary.corrections, record.sources.len()))?;
    Some(Succession::replacing(&last, record.superseded()))
}
