//! The crate's error type.

use std::io;
use std::path::PathBuf;

use crate::release::PROGRAM;
use saylau_i18n::message::{Message, ToMessage};

/// An error that occurred while reading or writing a result.
#[derive(Debug, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// A file or folder could not be read.
    #[error("cannot read {}: {source}; check the path and its permissions", path.display())]
    Read {
        /// The file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// A file could not be parsed as a record.
    #[error("{} is not a result ({}); run `saylau verify` for details", path.display(), format_args!("{source}"))]
    NotARecord {
        /// The file.
        path: PathBuf,
        /// The parse error, with line and column.
        source: serde_json::Error,
    },
    /// A file was written by a newer release and cannot be fully read or verified.
    #[error("{} was written by {program}, and this is {PROGRAM}; use the later version", path.display())]
    Later {
        /// The file.
        path: PathBuf,
        /// The name and version of the program that wrote the file.
        program: String,
    },
    /// A file or folder could not be written.
    #[error("cannot write {}: {source}; check the disk and the folder's permissions", path.display())]
    Write {
        /// The file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// Another process changed the output folder between the check and the write.
    #[error("another run wrote {} at the same time: nothing was written; try again, or choose another folder", path.display())]
    Overtaken {
        /// The result folder.
        path: PathBuf,
    },
    /// The output path has no final name component, for example `.`.
    #[error("{} is not a valid name for a new folder: nothing was written; go to the parent folder and give the name, as in `--out result`", path.display())]
    NoName {
        /// The path as given.
        path: PathBuf,
    },
    /// The output path is occupied by something other than a result.
    #[error("{} is not an earlier {name} ({reason}): nothing was written; choose another folder or move this one", path.display())]
    NotAResult {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The kind of folder being written: a result or an export.
        name: Message,
        /// The reason why the folder was not recognised.
        reason: Message,
    },
    /// The output path is occupied by another election or vote.
    #[error("{} belongs to another election or vote (`{name}`, {date}): nothing was written; choose another folder with --out, or move this one", path.display())]
    Occupied {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The identifier of the election, or the subject of the vote.
        name: String,
        /// The day of voting.
        date: String,
    },
    /// A signed result would have been replaced.
    #[error("{} is a signed result: nothing was written; name another folder with --out. A runoff or --corrections needs nothing more; if you changed the files, write `replaces = \"{sha256}\"` at the top of election.toml", path.display())]
    Signed {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// The SHA-256 digest of its record.
        sha256: String,
    },
    /// A result cannot be signed.
    #[error("{} cannot be signed: {reason}; nothing was written", path.display())]
    NotToSign {
        /// The result folder.
        path: PathBuf,
        /// The reason.
        reason: Message,
    },
    /// A private key cannot be used.
    #[error("cannot sign with {}: {reason}; nothing was written", path.display())]
    PrivateKey {
        /// The key file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A signature was rejected.
    #[error("the signature {} does not count: {reason}; nothing was written", path.display())]
    Signature {
        /// The signature file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A file is not a valid dissenting opinion on the result.
    #[error("cannot accept {} as an opinion: {reason}; nothing was written", path.display())]
    Opinion {
        /// The file.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A file in a result is malformed or inconsistent.
    #[error("{} is damaged: {reason}; run `saylau verify` for details", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
        /// A description of the problem.
        reason: String,
    },
    /// Two results of different elections cannot be compared.
    #[error("these are results of different elections, {first} and {second}; nothing was compared")]
    OtherElection {
        /// The first election.
        first: String,
        /// The second election.
        second: String,
    },
    /// A number exceeds 2^53 - 1, the limit up to which every JSON parser represents integers exactly.
    #[error("{at} is {number}, but the largest number allowed in a result is 9007199254740991; check the protocols")]
    NumberTooLarge {
        /// A description of the figure, or its path in the record, such as
        /// `election.contests[0].constituencies[0].seats`.
        at: Message,
        /// The number.
        number: Message,
    },
    /// A sum of votes overflowed 64 bits.
    #[error("the votes of contest `{contest}` add up to more than 18446744073709551615; check its protocols")]
    Overflow {
        /// The contest.
        contest: String,
    },
    /// A count names a contest or constituency that the election does not have, or has the wrong number of options.
    #[error("the count of contest `{contest}`, constituency `{constituency}`, does not match the election")]
    DoesNotFit {
        /// The contest.
        contest: String,
        /// The constituency.
        constituency: String,
    },
    /// The station, region or constituency to prove is not in the result.
    #[error("the result has no row for {wanted}; see `results.csv` for the names")]
    NothingToProve {
        /// A description of the query.
        wanted: String,
    },
    /// The query for a proof is ambiguous.
    #[error("{wanted} has several matches: {list}; select one with --contest and --constituency")]
    SeveralToProve {
        /// A description of the query.
        wanted: String,
        /// The matches.
        list: String,
    },
    /// A result cannot be exported.
    #[error("cannot export {}: {reason}; nothing was written", path.display())]
    NotToExport {
        /// The result folder.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A result cannot be audited.
    #[error("cannot audit {}: {reason}", path.display())]
    NotToAudit {
        /// The result folder or the audit folder.
        path: PathBuf,
        /// The reason and the remedy.
        reason: Message,
    },
    /// A result cannot be printed for signing.
    #[error("{} cannot be printed: {reason}; nothing was written", path.display())]
    NotToPrint {
        /// The result folder.
        path: PathBuf,
        /// The reason.
        reason: Message,
    },
    /// The font for printed documents has no glyph for a character.
    #[error(
        "cannot create {file}: the font has no glyph for `{letter}` (U+{}) in `{text}`; replace that character in election.toml and certify again", format_args!("{:04X}", u32::from(*letter))
    )]
    NoGlyph {
        /// The document.
        file: &'static str,
        /// The character.
        letter: char,
        /// The text that contains the character.
        text: String,
    },
    /// A document could not be generated.
    #[error("cannot create {file}: {reason}")]
    Document {
        /// The document.
        file: &'static str,
        /// The reason.
        reason: String,
    },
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
