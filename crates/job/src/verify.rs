//! Checks a result, alone or against the election that it was made of.

use saylau_ingest::Options;
use saylau_report::{Unverified, render_verification};
use saylau_sheets::input::InputPath;
use saylau_tally::text::Language;

use crate::{Decided, Error, Files, Input, edition_named, input};

/// What the checks of a result found.
#[derive(Debug)]
pub struct Verification {
    checks: saylau_report::Verification,
    /// Why the inputs could not be counted.
    uncounted: Option<Error>,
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
        uncounted.unwrap_or_else(|| render_verification(&self.checks, language))
    }
}

/// Checks that the files of a result agree with each other and with the law.
///
/// # Errors
/// Where a later version wrote the result. Whatever is wrong with it is a check that did not pass.
pub fn verify(result: &Files) -> Result<Verification, Error> {
    Ok(Verification { checks: Unverified::of_files(&result.0)?.verify(None)?, uncounted: None })
}

/// Does what [`verify`](fn@verify) does, and makes the result again from the folder of its `election`.
pub fn verify_with_inputs(result: &Files, election: &Input) -> Result<Verification, Error> {
    let folder = input::store([election].into_iter())?.at(&election.path);
    let (checks, uncounted) = recount(&Unverified::of_files(&result.0)?, Some(&folder), &Options::default())?;
    Ok(Verification { checks, uncounted })
}

/// The checks of a result, and why its `inputs` could not be counted where that is so: they are not the inputs of this result then.
pub fn recount(
    result: &Unverified,
    inputs: Option<&InputPath>,
    options: &Options,
) -> Result<(saylau_report::Verification, Option<Error>), Error> {
    // The result's own checks tell what is wrong with a record that cannot be read.
    let Some((inputs, record)) = inputs.zip(result.record()) else { return Ok((result.verify(None)?, None)) };
    match edition_named(&record.edition.name).and_then(|edition| Decided::of_folder(inputs, Some(edition), options)) {
        Ok(decided) => Ok((result.verify(Some(&decided.certification(record.provisional)?))?, None)),
        Err(error) => Ok((result.verify(None)?, Some(error))),
    }
}
