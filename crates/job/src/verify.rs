//! Checks a result, alone or against the election that it was made of.

use saylau_ingest::Options;
use saylau_record::record::Record;
use saylau_report::{Unverified, render_verification};
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;
use saylau_tally::text::{Language, visible};

use crate::earlier_state::EarlierState;
use crate::{Decided, Error, Files, Input, edition_named, input};

/// What the checks of a result found.
#[derive(Debug)]
pub struct Verification {
    checks: saylau_report::Verification,
    /// Why the inputs could not be counted.
    uncounted: Option<Error>,
    gone_on: GoneOn,
}

/// The files that an election's folder has gained or replaced since a result was made of it.
#[derive(Debug, Default)]
pub struct GoneOn(pub Vec<String>);

impl GoneOn {
    /// The paragraph that tells of them; empty where there are none.
    pub fn text(&self, language: Language) -> String {
        const NAMED: usize = 10;
        if self.0.is_empty() {
            return String::new();
        }
        let names =
            self.0.iter().take(NAMED).map(|name| visible(name)).chain((self.0.len() > NAMED).then(|| "…".into()));
        let names = names.collect::<Vec<_>>().join(", ");
        let said = say!(
            "This result was checked against an earlier state of the folder, so there may be a later result. Added or changed since: {names}"
        );
        format!("\n{}\n", said.get(language))
    }
}

impl Verification {
    /// Whether everything agrees. That does not say who made the result: signatures are held against the keys that the result itself names.
    pub fn passed(&self) -> bool {
        self.checks.passed() && self.uncounted.is_none()
    }

    /// Whether the result says of itself that it is not certified.
    pub fn is_provisional(&self) -> bool {
        self.checks.provisional
    }

    /// The SHA-256 digest of `record.json`. Compare it with the one that the commission has published.
    pub fn record_sha256(&self) -> Option<&str> {
        self.checks.record_sha256.as_deref()
    }

    /// Each check and the verdict, as `saylau verify` prints them.
    pub fn text(&self, language: Language) -> String {
        let uncounted = self.uncounted.as_ref().map(|error| error.text(language));
        uncounted.unwrap_or_else(|| render_verification(&self.checks, language) + &self.gone_on.text(language))
    }
}

/// Checks that the files of a result agree with each other and with the law.
///
/// # Errors
/// Where a later version wrote the result. Whatever is wrong with it is a check that did not pass.
pub fn verify(result: &Files) -> Result<Verification, Error> {
    Ok(Verification {
        checks: Unverified::of_files(&result.0)?.verify(None)?,
        uncounted: None,
        gone_on: GoneOn::default(),
    })
}

/// Does what [`verify`](fn@verify) does, and makes the result again from the folder of its `election`.
///
/// A folder that has since got a runoff, a correction or a lot is counted as it was then, and the text says so.
pub fn verify_with_inputs(result: &Files, election: &Input) -> Result<Verification, Error> {
    let folder = input::store([election].into_iter())?.at(&election.path);
    let (checks, uncounted, gone_on) = recount(&Unverified::of_files(&result.0)?, Some(&folder), &Options::default())?;
    Ok(Verification { checks, uncounted, gone_on })
}

/// The checks of a result, and why its `inputs` could not be counted where that is so: they are not the inputs of this result then.
pub fn recount(
    result: &Unverified,
    inputs: Option<&InputPath>,
    options: &Options,
) -> Result<(saylau_report::Verification, Option<Error>, GoneOn), Error> {
    // The result's own checks tell what is wrong with a record that cannot be read.
    let Some((inputs, record)) = inputs.zip(result.record()) else {
        return Ok((result.verify(None)?, None, GoneOn::default()));
    };
    match decided(record, inputs, options) {
        Ok((decided, gone_on)) => {
            Ok((result.verify(Some(&decided.certification(record.provisional)?))?, None, gone_on))
        }
        Err(error) => Ok((result.verify(None)?, Some(error), GoneOn::default())),
    }
}

/// The election in a folder, in the state that a record was made of.
fn decided(record: &Record, folder: &InputPath, options: &Options) -> Result<(Decided, GoneOn), Error> {
    let edition = Some(edition_named(&record.edition.name)?);
    Ok(match EarlierState::of(record, folder)? {
        Some(state) => (Decided::of_loaded(folder, state.count(folder, options)?, edition)?, GoneOn(state.changed)),
        None => (Decided::of_folder(folder, edition, options)?, GoneOn::default()),
    })
}
