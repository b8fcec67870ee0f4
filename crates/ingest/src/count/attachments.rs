//! Reads the files that `election.toml` names besides the votes.

use std::path::Path;
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_manifest::{ElectionFile, Settings};
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_tally::finding::Source;
use saylau_tally::replacement::EarlierResults;

use super::findings::skipped;
use super::loaded::CompletedRecord;
use super::scope::Scope;
use super::stations::Evidence;
use super::{Input, register, source};

/// Reads the register of stations, if there is one, and adds its file to the sources.
pub(crate) fn load_register(
    Input { folder, options, .. }: Input,
    file: &ElectionFile,
    settings: &Settings,
    Evidence { findings, sources, mappings }: &mut Evidence,
) -> Result<Option<register::Register>, Error> {
    let Some(register_settings) = &settings.register else { return Ok(None) };
    let name = &register_settings.file;
    folder.input(name.get_ref()).map_err(|error| error.spot_in(file, name.span()))?;
    let bytes = folder.read_text(name.get_ref(), &options.with_limit(&register_settings.opening))?;
    let read = register::read(&Scope::new(settings, file, None), register_settings, &bytes)?;
    let rows = read.register.stations.len() as u64;
    let mappings = vec![mappings.insert(Arc::new(read.mapping))];
    sources.push(Source { rows_skipped: read.skipped.rows, mappings, ..source(&bytes, rows, 0) });
    findings.extend(skipped::finding(&bytes.path, &read.skipped));
    Ok(Some(read.register))
}

/// Reads the `record.json` of the previous result, if one is named, and adds it to `sources`.
pub(crate) fn read_previous(
    folder: &Folder,
    file: &ElectionFile,
    settings: &Settings,
    sources: &mut Vec<Source>,
) -> Result<Option<(String, Vec<u8>)>, Error> {
    let Some(named) = &settings.previous else { return Ok(None) };
    let name = named.get_ref().trim_end_matches('/');
    let is_file = Path::new(name).extension().is_some_and(|extension| extension == "json");
    let name = if is_file { name.to_owned() } else { format!("{name}/record.json") };
    let bytes = folder.read(&name).map_err(|error| error.spot_in(file, named.span()))?;
    sources.push(source(&bytes, 0, 0));
    Ok(Some((name, bytes.content)))
}

/// Reads the record that `[completes]` names, if any, and adds it to `sources`.
pub(crate) fn read_completed(
    folder: &Folder,
    file: &ElectionFile,
    sources: &mut Vec<Source>,
) -> Result<Option<CompletedRecord>, Error> {
    let Some(completes) = &file.extra().completes else { return Ok(None) };
    let bytes =
        folder.read(completes.record.get_ref()).map_err(|error| error.spot_in(file, completes.record.span()))?;
    sources.push(source(&bytes, 0, 0));
    Ok(Some(CompletedRecord { path: bytes.path, record: bytes.content, by_election: completes.by_election }))
}

/// Adds the files whose figures were copied to `sources`. Returns an error if one has changed, since its copy is then
/// out of date.
pub(crate) fn add_originals(folder: &Folder, file: &ElectionFile, sources: &mut Vec<Source>) -> Result<(), Error> {
    for original in &file.extra().originals {
        let (name, span) = (original.file.get_ref(), original.file.span());
        let bytes = folder.read(name).map_err(|error| error.spot_in(file, span.clone()))?;
        if bytes.sha256 != original.sha256 {
            let error = file.error_at(span, msg!("copied-file-changed", name));
            return Err(error.help(msg!("hint-restore-file")));
        }
        if sources.iter().all(|known| known.path != bytes.path) {
            sources.push(source(&bytes, 0, 0));
        }
    }
    Ok(())
}

/// Returns the earlier results. If `replaces` was edited, the stored outcomes and figures belong to another result and
/// are left out.
pub(crate) fn earlier_results(file: &ElectionFile, replaces: Option<&String>) -> Option<EarlierResults> {
    let earlier = file.extra().earlier.clone()?;
    let is_replaced = earlier.results.last() == replaces;
    Some(if is_replaced { earlier } else { EarlierResults { outcomes: None, comparison: None, ..earlier } })
}
