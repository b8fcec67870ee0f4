//! Parses records written by any release.
//!
//! A release may add optional members to its records. Any other change needs a migration in [`Stored::migrate`], and a
//! new `format` number if an earlier release could misread it. Only the parsed value is migrated; the signed file is
//! never modified.

use std::path::PathBuf;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::election::Election;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use crate::difference::{Difference, difference};
use crate::error::Error;
use crate::migration::migrate_election;
use crate::release::{PROGRAM, is_later};
use crate::{digest, validate};

/// A record that is stored as a file in a result.
pub trait Stored: Serialize + DeserializeOwned {
    /// The value of the record's `format` member.
    const FORMAT: &'static str;
    /// The formats of earlier releases, which [`migrate`](Self::migrate) converts.
    const FORMER_FORMATS: &'static [&'static str] = &[];
    /// The name of the file.
    const FILE: &'static str;

    /// Converts JSON written by another release to the current format.
    ///
    /// # Errors
    ///
    /// Returns an error if the JSON is not such a record.
    fn migrate(value: Value) -> serde_json::Result<Self> {
        from_value(&value)
    }

    /// Called after parsing a file from another release, with the file's digest. Regenerates the data that only
    /// explains outcomes.
    fn renewed(&mut self, _sha256: String) {}

    /// Validates the record and returns the first internal inconsistency.
    fn find_violation(&self) -> Option<Difference>;
}

/// The reason why a record could not be read.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub enum ReadError {
    /// The file could not be deserialised.
    Form(serde_json::Error),
    /// The record is internally inconsistent.
    Misfit(Difference),
    /// The file is from a newer release. Contains the program version or the unknown format identifier.
    Later(String),
}

impl ToMessage for ReadError {
    fn to_message(&self) -> Message {
        match self {
            Self::Form(error) => msg!("not-a-result", error = format_args!("{error}")),
            Self::Misfit(reason) => msg!("result-inconsistent", reason),
            Self::Later(program) => msg!("record-too-new", program, current = PROGRAM),
        }
    }
}

impl ReadError {
    /// Converts this into an [`Error`] about the file at `path`.
    pub fn at(self, path: PathBuf) -> Error {
        match self {
            Self::Form(source) => Error::NotARecord { path, source },
            Self::Misfit(find_violation) => Error::Damaged { path, reason: find_violation.to_string() },
            Self::Later(program) => Error::Later { path, program },
        }
    }
}

/// Deserialises `value` by way of its text, so that each type is compiled for one deserialiser only.
pub(crate) fn from_value<T: DeserializeOwned>(value: &Value) -> serde_json::Result<T> {
    serde_json::from_slice(value.to_string().as_bytes()).map_err(|error| {
        // The position is not one in the stored file.
        let message = error.to_string();
        serde_json::Error::custom(message.rsplit_once(" at line ").map_or(message.as_str(), |(reason, _)| reason))
    })
}

/// The members that identify a record's format and the program that wrote it.
#[derive(Default, Deserialize)]
struct Header {
    #[serde(default)]
    format: String,
    #[serde(default)]
    program: String,
}

/// Parses and validates a record, migrating it if another release wrote it.
///
/// # Errors
///
/// Returns [`ReadError::Later`] if the record is from a newer release and cannot be read, [`ReadError::Form`] if it is
/// malformed, and [`ReadError::Misfit`] if it is inconsistent.
pub fn read<R: Stored>(bytes: &[u8]) -> Result<R, ReadError> {
    let Header { format, program } = serde_json::from_slice(bytes).unwrap_or_default();
    if is_later(&format, R::FORMAT) {
        return Err(ReadError::Later(if is_later(&program, PROGRAM) { program } else { format }));
    }
    // A malformed program name does not count as another release; validation rejects it below.
    let is_other_release = program != PROGRAM && !program.is_empty() && validate::program(&program).is_none();
    let parsed = if is_other_release {
        serde_json::from_slice(bytes).and_then(R::migrate)
    } else {
        serde_json::from_slice(bytes)
    };
    let validated = parsed.map_err(ReadError::Form).and_then(|record: R| {
        if format != R::FORMAT && !(is_other_release && R::FORMER_FORMATS.contains(&format.as_str())) {
            return Err(ReadError::Misfit(difference(R::FILE, "", R::FORMAT.to_owned(), &format)));
        }
        record.find_violation().map_or(Ok(record), |find_violation| Err(ReadError::Misfit(find_violation)))
    });
    match validated {
        Ok(mut record) if is_other_release => {
            record.renewed(digest::sha256(bytes));
            Ok(record)
        }
        Err(_) if is_later(&program, PROGRAM) => Err(ReadError::Later(program)),
        validated => validated,
    }
}

/// Deserialises an election written by any release, for use with `deserialize_with` in other files, such as an
/// election-night log.
///
/// # Errors
///
/// Returns an error if the value is not a valid election after migration.
pub fn election<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Election, D::Error> {
    let mut value = Value::deserialize(deserializer)?;
    migrate_election(&mut value);
    from_value(&value).map_err(D::Error::custom)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn migrates_embedded_election_from_first_release() {
        #[derive(Deserialize)]
        struct Log {
            #[serde(deserialize_with = "election")]
            election: Election,
        }
        let record = include_str!("../../../fixtures/released/754e451/merged-stations/result/record.json");
        assert!(record.contains(r#""kind":"maslikhat""#));
        let Log { election } = serde_json::from_str(record).unwrap();
        assert_eq!(election.contests.len(), 1);
    }
}
