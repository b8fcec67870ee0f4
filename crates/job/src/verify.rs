//! Verifies a result, either by itself or against its election folder.

use saylau_i18n::message::msg;
use saylau_ingest::{Digests, Misreading, Options, StoredTables, load_folder};
use saylau_record::record::Record;
use saylau_record::release::{former_release, is_later};
use saylau_report::{Unverified, render_verification};
use saylau_sources::input::InputPath;
use saylau_tally::text::{Language, visible};

use crate::election_folder::TOML;
use crate::folder::earlier_state::EarlierState;
use crate::what_if::suppose_as;
use crate::{Decided, Error, Files, Input, find_edition, input};

/// The outcome of verifying a result.
#[derive(Debug)]
pub struct Verification {
    checks: saylau_report::Verification,
    /// The error that prevented recounting the inputs, if any.
    recount_error: Option<Error>,
    changed_files: ChangedFiles,
}

/// The files that were added to or replaced in an election folder after a result was produced from it.
#[derive(Debug, Default)]
pub struct ChangedFiles(pub Vec<String>);

impl ChangedFiles {
    /// Returns a paragraph that lists the files, or an empty string if there are none.
    pub fn text(&self, language: Language) -> String {
        const MAX_NAMES: usize = 10;
        if self.0.is_empty() {
            return String::new();
        }
        let names = self
            .0
            .iter()
            .take(MAX_NAMES)
            .map(|name| visible(name))
            .chain((self.0.len() > MAX_NAMES).then(|| "…".into()));
        format!("\n{}\n", msg!("folder-changed-since", names = names.collect::<Vec<_>>().join(", ")).get(language))
    }
}

impl Verification {
    /// Returns `true` if all checks passed.
    ///
    /// This does not prove who produced the result, because signatures are checked against the keys listed in the
    /// result itself.
    pub fn passed(&self) -> bool {
        self.checks.passed()
    }

    /// Returns `true` if the result is marked as provisional rather than final.
    pub fn is_provisional(&self) -> bool {
        self.checks.provisional
    }

    /// Returns the SHA-256 digest of `record.json`, if available. Compare it with the digest that the commission
    /// published.
    pub fn record_sha256(&self) -> Option<&str> {
        self.checks.record_sha256.as_deref()
    }

    /// Returns a report of each check and the overall verdict, as `saylau verify` prints it.
    pub fn text(&self, language: Language) -> String {
        let recount_error = self.recount_error.as_ref().map(|error| format!("\n{}", error.text(language)));
        render_verification(&self.checks, language)
            + &recount_error.unwrap_or_else(|| self.changed_files.text(language))
    }
}

/// Checks that the files of a result are consistent with each other and with the law.
///
/// # Errors
///
/// Returns an error if the result was written by a newer version of Saylau. An invalid result is not an error; check
/// [`Verification::passed`].
pub fn verify(result: &Files) -> Result<Verification, Error> {
    verify_against(result, None)
}

/// Works like [`verify`](fn@verify), but also recomputes the result from the `election` folder.
///
/// If a runoff, correction or lot has been added to the folder since, the folder is counted in its earlier state and
/// [`Verification::text`] mentions this.
///
/// # Errors
///
/// Returns an error if the result was written by a newer version of Saylau, `election` has an invalid file name, or the
/// recomputed documents cannot be generated. If the folder cannot be counted, verification fails instead.
pub fn verify_with_inputs(result: &Files, election: &Input) -> Result<Verification, Error> {
    let folder = input::build_store([election].into_iter())?.at(&election.path);
    verify_against(result, Some(&folder))
}

fn verify_against(result: &Files, inputs: Option<&InputPath>) -> Result<Verification, Error> {
    let (checks, recount_error, changed_files) =
        recount(&Unverified::from_files(&result.0)?, inputs, &crate::load_options())?;
    Ok(Verification { checks, recount_error, changed_files })
}

/// Verifies `result`, recounting `inputs` if provided.
///
/// Returns the checks, the error that prevented the recount (if any), and the files changed since the result was
/// produced. Inputs that cannot be counted cannot be the inputs of this result.
///
/// # Errors
///
/// Returns an error if the result's documents cannot be regenerated for comparison.
pub fn recount(
    result: &Unverified,
    inputs: Option<&InputPath>,
    options: &Options,
) -> Result<(saylau_report::Verification, Option<Error>, ChangedFiles), Error> {
    // If the record is unreadable, the result's own checks report why.
    let Some((inputs, record)) = inputs.zip(result.record()) else {
        return Ok((result.verify(None)?, None, ChangedFiles::default()));
    };
    let check = |decided: &Decided| {
        let mut verification = result.verify(Some(&decided.certification(record.provisional)?))?;
        verification.counts_copy = decided.loaded.counts_copy;
        Ok::<_, Error>(verification)
    };
    let (right, outcome) = match decide_for_record(record, inputs, options) {
        Ok((decided, changed_files)) => {
            let mut verification = check(&decided)?;
            if verification.passed()
                && is_later("saylau 0.9.0", &record.program)
                && let Some(misreading) = find_misreading(record, inputs, &decided, options)
            {
                verification.report_misreading(&misreading);
            }
            (Some(decided), (verification, None, changed_files))
        }
        Err(error) => {
            let mut verification = result.verify(None)?;
            verification.reject_inputs();
            (None, (verification, Some(error), ChangedFiles::default()))
        }
    };
    // An earlier release may have read the same inputs differently.
    if !outcome.0.is_unaltered()
        && former_release(&record.program).is_some()
        && let Ok((decided, changed_files)) =
            decide_for_record(record, inputs, &Options { as_release_0_7: true, progress: None, ..*options })
        && let mut verification = check(&decided)?
        && verification.is_unaltered()
    {
        if let Some(right) = right {
            result.compare_with_right_count(&mut verification, &right.certification(record.provisional)?)?;
        }
        return Ok((verification, None, changed_files));
    }
    Ok(outcome)
}

/// Returns what the release of `record` misread in the files that it counted, if they prove it.
fn find_misreading(record: &Record, folder: &InputPath, decided: &Decided, options: &Options) -> Option<Misreading> {
    let (passes, options) = (saylau_ingest::Files::new(Digests::Skip), Options { progress: None, ..*options });
    let (toml, tables) = if let Some(state) = EarlierState::find(record, folder).ok()? {
        let toml = state.toml(folder).ok()?;
        let tables = StoredTables::of_files(&toml, &state.files, &passes, &options);
        (toml, tables)
    } else {
        (folder.join(TOML).read_to_string().ok()?, StoredTables::open(folder, &passes, &options))
    };
    tables.misreading(&toml, &decided.loaded)
}

/// Decides the election in `folder`, in the state from which `record` was produced.
fn decide_for_record(record: &Record, folder: &InputPath, options: &Options) -> Result<(Decided, ChangedFiles), Error> {
    let edition = Some(record.edition.law().map_or_else(|| find_edition(&record.edition.name), Ok)?);
    let (loaded, changed_files) = if let Some(state) = EarlierState::find(record, folder)? {
        (state.count(folder, options)?, ChangedFiles(state.changed))
    } else {
        let loaded = load_folder(folder, &saylau_ingest::Files::new(Digests::Compute), options);
        (loaded.map_err(|error| error.in_folder(folder))?, ChangedFiles::default())
    };
    // Up to 0.8.0, "No" could be elected like a candidate.
    let decide =
        if is_later("saylau 0.9.0", &record.program) { Decided::with_given_roles } else { Decided::from_loaded };
    let decided = decide(folder, suppose_as(record, loaded), edition)?;
    // If the stations cannot be held, the comparison with the record reports it.
    let held = &record.secrecy.held;
    let holding = if held.is_empty() { None } else { decided.holding(folder, held) };
    Ok((holding.unwrap_or(decided), changed_files))
}
