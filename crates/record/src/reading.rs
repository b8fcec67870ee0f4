//! Reads records, whichever release wrote them.
//!
//! A release adds members to its records that may be missing. Whatever else it changes has its step in [`Stored::renew`], and a new number in the member
//! `format` where an earlier release could take it for something else. The file stays as it was signed: only what is read from it is put in today's form.

use std::path::PathBuf;

use saylau_tally::election::Election;
use saylau_tally::message::ToMessage;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use crate::difference::{Difference, difference};
use crate::digest;
use crate::earlier::renew_election;
use crate::error::Error;
use crate::fit;

/// This program and its version, as results name it.
pub const PROGRAM: &str = concat!("saylau ", env!("CARGO_PKG_VERSION"));

/// A record that a result holds in a file of its own.
pub trait Stored: Serialize + DeserializeOwned {
    /// What the record calls its own form.
    const FORMAT: &'static str;
    /// The file it stands in.
    const FILE: &'static str;

    /// Puts the JSON that another release wrote in today's form.
    fn renew(_: &mut Value) {}

    /// Takes note that another release wrote the file with this digest. What only explains an outcome is worked out as this release does it.
    fn renewed(&mut self, _sha256: String) {}

    /// What in the record fits nothing else in it, so that nothing can be made of the whole.
    fn misfit(&self) -> Option<Difference>;
}

/// Why a file is no record that this release reads.
#[derive(Debug, ToMessage, thiserror::Error)]
pub enum Unread {
    /// It has another form.
    #[error("this is not a result ({})", format_args!("{_0}"))]
    Form(serde_json::Error),
    /// It contradicts itself.
    #[error("the result contradicts itself: {0}")]
    Misfit(Difference),
    /// A later release wrote it: the program, or the form that this one does not know.
    #[error("it was written by {0}, and this is {PROGRAM}; use the later version")]
    Later(String),
}

impl Unread {
    /// The error about the file at `path`.
    pub fn at(self, path: PathBuf) -> Error {
        match self {
            Self::Form(source) => Error::NotARecord { path, source },
            Self::Misfit(misfit) => Error::Damaged { path, reason: misfit.to_string() },
            Self::Later(program) => Error::Later { path, program },
        }
    }
}

/// What every record says of itself first.
#[derive(Default, Deserialize)]
struct Head {
    #[serde(default)]
    format: String,
    #[serde(default)]
    program: String,
}

/// Reads a record.
pub fn read<R: Stored>(bytes: &[u8]) -> Result<R, Unread> {
    let Head { format, program } = serde_json::from_slice(bytes).unwrap_or_default();
    if is_later(&format, R::FORMAT) {
        return Err(Unread::Later(if is_later(&program, PROGRAM) { program } else { format }));
    }
    // What no release calls itself was written by none, and is a misfit.
    let of_another = program != PROGRAM && !program.is_empty() && fit::program(&program).is_none();
    let read = if of_another { renewed(bytes) } else { serde_json::from_slice(bytes).map_err(Unread::Form) };
    let fits = read.and_then(|record: R| {
        if format != R::FORMAT {
            return Err(Unread::Misfit(difference(R::FILE, "", R::FORMAT.to_owned(), &format)));
        }
        record.misfit().map_or(Ok(record), |misfit| Err(Unread::Misfit(misfit)))
    });
    match fits {
        Ok(mut record) if of_another => {
            record.renewed(digest::sha256(bytes));
            Ok(record)
        }
        Err(_) if is_later(&program, PROGRAM) => Err(Unread::Later(program)),
        fits => fits,
    }
}

/// Reads an election that stands in another file than a record, such as the log of an evening, whichever release wrote it. It is for `deserialize_with`.
pub fn election<'de, D: Deserializer<'de>>(source: D) -> Result<Election, D::Error> {
    let mut value = Value::deserialize(source)?;
    renew_election(&mut value);
    Election::deserialize(value).map_err(D::Error::custom)
}

fn renewed<R: Stored>(bytes: &[u8]) -> Result<R, Unread> {
    let mut value: Value = serde_json::from_slice(bytes).map_err(Unread::Form)?;
    R::renew(&mut value);
    serde_json::from_value(value).map_err(Unread::Form)
}

/// Whether one of two names that end with a number or a version, `saylau 0.10.0` or `saylau-record-2`, has the later one.
pub fn is_later(name: &str, than: &str) -> bool {
    fn parts(name: &str) -> (&str, Vec<u64>) {
        let named = name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
        let numbers = name[named.len()..].split('.').map(|part| part.parse().unwrap_or(u64::MAX));
        (named, numbers.collect())
    }
    let (name, than) = (parts(name), parts(than));
    name.0 == than.0 && name.1 > than.1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_as_numbers_and_only_those_of_one_name() {
        for (later, earlier) in [
            ("saylau 0.10.0", "saylau 0.9.9"),
            ("saylau 1.0.0", "saylau 0.10.0"),
            ("saylau-record-10", "saylau-record-9"),
        ] {
            assert!(is_later(later, earlier) && !is_later(earlier, later) && !is_later(later, later), "{later}");
        }
        assert!(!is_later("other 9.0.0", "saylau 0.1.0") && !is_later("saylau-vote-record-2", "saylau-record-1"));
    }

    #[test]
    fn an_election_of_the_first_release_is_read_wherever_it_stands() {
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
