//! The crate's error type.

use std::io;
use std::path::PathBuf;

use crate::release::PROGRAM;
use saylau_i18n::message::{Message, ToMessage, msg};

/// An error that occurred while reading or writing a result.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum Error {
    /// A file or folder could not be read.
    Read {
        /// The file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// A file could not be parsed as a record.
    NotARecord {
        /// The file.
        path: PathBuf,
        /// The parse error, with line and column.
        source: serde_json::Error,
    },
    /// A file was written by a newer release and cannot be fully read or verified.
    Later {
        /// The file.
        path: PathBuf,
        /// The name and version of the program that wrote the file.
        program: String,
    },
    /// A file or folder could not be written.
    Write {
        /// The file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// Another process changed the output folder between the check and the write.
    Overtaken {
        /// The result folder.
        path: PathBuf,
    },
    /// The output path has no final name component, for example `.`.
    NoName {
        /// The path as given.
        path: PathBuf,
    },
    /// The output path is occupied by something other than a result.
    NotAResult {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The kind of folder being written: a result or an export.
        name: Message,
        /// The reason why the folder was not recognised.
        reason: Message,
    },
    /// The output path is occupied by another election or vote.
    Occupied {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The identifier of the election, or the subject of the vote.
        name: String,
        /// The day of voting.
        date: String,
    },
    /// A signed result would have been replaced.
    Signed {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The SHA-256 digest of its record.
        sha256: String,
    },
    /// A result cannot be signed.
    NotToSign {
        /// The result folder.
        path: PathBuf,
        /// The reason.
        reason: Message,
    },
    /// A private key cannot be used.
    PrivateKey {
        /// The key file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A signature was rejected.
    Signature {
        /// The signature file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A file is not a valid dissenting opinion on the result.
    Opinion {
        /// The file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A file in a result is malformed or inconsistent.
    Damaged {
        /// The file.
        path: PathBuf,
        /// A description of the problem.
        reason: String,
    },
    /// Two results of different elections cannot be compared.
    OtherElection {
        /// The first election.
        first: String,
        /// The second election.
        second: String,
    },
    /// A number exceeds 2^53 - 1, the limit up to which every JSON parser represents integers exactly.
    NumberTooLarge {
        /// A description of the figure, or its path in the record, such as
        /// `election.contests[0].constituencies[0].seats`.
        at: Message,
        /// The number.
        number: Message,
    },
    /// A sum of votes overflowed 64 bits.
    Overflow {
        /// The contest.
        contest: String,
    },
    /// A count names a contest or constituency that the election does not have, or has the wrong number of options.
    DoesNotFit {
        /// The contest.
        contest: String,
        /// The constituency.
        constituency: String,
    },
    /// The station, region or constituency to prove is not in the result.
    NothingToProve {
        /// A description of the query.
        wanted: String,
    },
    /// The query for a proof is ambiguous.
    SeveralToProve {
        /// A description of the query.
        wanted: String,
        /// The matches.
        list: String,
    },
    /// A result cannot be exported.
    NotToExport {
        /// The result folder.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A result cannot be audited.
    NotToAudit {
        /// The result folder or the audit folder.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A result cannot be printed for signing.
    NotToPrint {
        /// The result folder.
        path: PathBuf,
        /// The reason.
        reason: Message,
    },
    /// The font for printed documents has no glyph for a character.
    NoGlyph {
        /// The document.
        file: &'static str,
        /// The character.
        letter: char,
        /// The text that contains the character.
        text: String,
    },
    /// A document could not be generated.
    Document {
        /// The document.
        file: &'static str,
        /// The reason.
        reason: String,
    },
}

impl ToMessage for Error {
    fn to_message(&self) -> Message {
        match self {
            Self::Read { path, source } => msg!("cannot-read-result", path = path.display(), source),
            Self::NotARecord { path, source } => {
                msg!("path-not-result", path = path.display(), error = format_args!("{source}"))
            }
            Self::Later { path, program } => {
                msg!("written-by-newer-version", path = path.display(), program, current = PROGRAM)
            }
            Self::Write { path, source } => msg!("cannot-write-result", path = path.display(), source),
            Self::Overtaken { path } => msg!("concurrent-write", path = path.display()),
            Self::NoName { path } => msg!("invalid-result-folder", path = path.display()),
            Self::NotAResult { path, name, reason } => {
                msg!("folder-not-replaceable", path = path.display(), name, reason)
            }
            Self::Occupied { path, name, date } => msg!("folder-of-other-election", path = path.display(), name, date),
            Self::Signed { path, sha256 } => msg!("result-is-signed", path = path.display(), sha256),
            Self::NotToSign { path, reason } => msg!("cannot-sign-result", path = path.display(), reason),
            Self::PrivateKey { path, reason } => msg!("cannot-sign-with-key", path = path.display(), reason),
            Self::Signature { path, reason } => msg!("signature-rejected", path = path.display(), reason),
            Self::Opinion { path, reason } => msg!("opinion-rejected", path = path.display(), reason),
            Self::Damaged { path, reason } => msg!("result-damaged", path = path.display(), reason),
            Self::OtherElection { first, second } => msg!("different-elections", first, second),
            Self::NumberTooLarge { at, number } => msg!("number-too-large", at, number),
            Self::Overflow { contest } => msg!("contest-votes-overflow", contest),
            Self::DoesNotFit { contest, constituency } => msg!("count-mismatch", contest, constituency),
            Self::NothingToProve { wanted } => msg!("result-row-not-found", wanted),
            Self::SeveralToProve { wanted, list } => msg!("result-row-ambiguous", wanted, list),
            Self::NotToExport { path, reason } => msg!("cannot-export", path = path.display(), reason),
            Self::NotToAudit { path, reason } => msg!("cannot-audit", path = path.display(), reason),
            Self::NotToPrint { path, reason } => msg!("cannot-print", path = path.display(), reason),
            Self::NoGlyph { file, letter, text } => {
                msg!("glyph-missing", file, letter, code = format_args!("{:04X}", u32::from(*letter)), text)
            }
            Self::Document { file, reason } => msg!("cannot-create-document", file, reason),
        }
    }
}

impl Error {
    /// All codes that [`Error::code`] can return.
    pub const CODES: [&'static str; 25] = [
        "result-read",
        "result-not-a-record",
        "result-later",
        "result-write",
        "result-overtaken",
        "result-no-name",
        "result-not-a-result",
        "result-occupied",
        "result-signed",
        "result-not-to-sign",
        "result-private-key",
        "result-signature",
        "result-opinion",
        "result-damaged",
        "result-other-election",
        "result-number-too-large",
        "result-overflow",
        "result-does-not-fit",
        "result-nothing-to-prove",
        "result-several-to-prove",
        "result-not-to-export",
        "result-not-to-audit",
        "result-not-to-print",
        "result-no-glyph",
        "result-document",
    ];

    /// Returns the stable error code, as listed in `docs/reference/findings.md`.
    pub fn code(&self) -> &'static str {
        match self {
            Self::Read { .. } => "result-read",
            Self::NotARecord { .. } => "result-not-a-record",
            Self::Later { .. } => "result-later",
            Self::Write { .. } => "result-write",
            Self::Overtaken { .. } => "result-overtaken",
            Self::NoName { .. } => "result-no-name",
            Self::NotAResult { .. } => "result-not-a-result",
            Self::Occupied { .. } => "result-occupied",
            Self::Signed { .. } => "result-signed",
            Self::NotToSign { .. } => "result-not-to-sign",
            Self::PrivateKey { .. } => "result-private-key",
            Self::Signature { .. } => "result-signature",
            Self::Opinion { .. } => "result-opinion",
            Self::Damaged { .. } => "result-damaged",
            Self::OtherElection { .. } => "result-other-election",
            Self::NumberTooLarge { .. } => "result-number-too-large",
            Self::Overflow { .. } => "result-overflow",
            Self::DoesNotFit { .. } => "result-does-not-fit",
            Self::NothingToProve { .. } => "result-nothing-to-prove",
            Self::SeveralToProve { .. } => "result-several-to-prove",
            Self::NotToExport { .. } => "result-not-to-export",
            Self::NotToAudit { .. } => "result-not-to-audit",
            Self::NotToPrint { .. } => "result-not-to-print",
            Self::NoGlyph { .. } => "result-no-glyph",
            Self::Document { .. } => "result-document",
        }
    }
}
