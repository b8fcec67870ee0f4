//! Why a result could not be written or read, always with the file or the place.

use std::io;
use std::path::PathBuf;

use crate::reading::PROGRAM;
use saylau_tally::message::{Message, ToMessage};

/// Why a result could not be written or read.
#[derive(Debug, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// A file or folder could not be read.
    #[error("cannot read {}: {source}; check the path and its permissions", path.display())]
    Read {
        /// The file or folder.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
    /// A file that should be a record is something else, or is damaged.
    #[error("{} is not a result ({}); `saylau verify` tells more", path.display(), format_args!("{source}"))]
    NotARecord {
        /// The file.
        path: PathBuf,
        /// What keeps it from being one, with line and column.
        source: serde_json::Error,
    },
    /// A later version wrote a file, and not all of it can be read or checked here.
    #[error("{} was written by {program}, and this is {PROGRAM}; use the later version", path.display())]
    Later {
        /// The file.
        path: PathBuf,
        /// The later version.
        program: String,
    },
    /// A file or folder could not be written.
    #[error("cannot write {}: {source}; check the disk and the folder's permissions", path.display())]
    Write {
        /// The file or folder.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
    /// Between looking at the place of the result and taking it, somebody else changed it.
    #[error("another run wrote {} at the same time: nothing was written; run this again, or name another folder", path.display())]
    Overtaken {
        /// The folder of the result.
        path: PathBuf,
    },
    /// A folder is to be written in a place that is named by no name, such as `.`.
    #[error("{} is no name for a new folder: nothing was written; go to the folder above it and name it, as in `--out result`", path.display())]
    NoName {
        /// The place as it was given.
        path: PathBuf,
    },
    /// The place of the result is taken by something that is not a result.
    #[error("{} is not a former {name} ({reason}): nothing was written; name another folder or move it away", path.display())]
    NotAResult {
        /// The folder that was to be replaced.
        path: PathBuf,
        /// What would have replaced it: a result, or an export of one.
        name: Message,
        /// What gives it away.
        reason: Message,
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
        /// The folder of the result.
        path: PathBuf,
        /// Why not.
        reason: Message,
    },
    /// A private key does not serve.
    #[error("cannot sign with {}: {reason}; nothing was written", path.display())]
    PrivateKey {
        /// The file of the key.
        path: PathBuf,
        /// Why not, and what to do.
        reason: Message,
    },
    /// A signature does not count.
    #[error("the signature {} does not count: {reason}; nothing was written", path.display())]
    Signature {
        /// The file of the signature.
        path: PathBuf,
        /// Why not, and what to do.
        reason: Message,
    },
    /// A file is no dissenting opinion on the result.
    #[error("cannot take {} as an opinion: {reason}; nothing was written", path.display())]
    Opinion {
        /// The file.
        path: PathBuf,
        /// Why not, and what to do.
        reason: Message,
    },
    /// A file of a result cannot be read as what it is.
    #[error("{} is damaged: {reason}; `saylau verify` tells more", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
        /// What is wrong with it.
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
    /// A number above the largest that every JSON reader keeps exactly, 2^53 - 1.
    #[error("{at} is {number}, and a result can hold no number above 9007199254740991; check the protocols")]
    NumberTooLarge {
        /// The figure in words, or its place inside the record, such as `election.contests[0].constituencies[0].seats`.
        at: Message,
        /// The number.
        number: Message,
    },
    /// A sum larger than any 64-bit number.
    #[error("the votes of contest `{contest}` add up to more than 18446744073709551615; check its protocols")]
    Overflow {
        /// The contest.
        contest: String,
    },
    /// A count names a contest or constituency that the election does not have, or has the wrong number of options.
    #[error("the count of contest `{contest}`, constituency `{constituency}`, does not fit the election")]
    DoesNotFit {
        /// The contest.
        contest: String,
        /// The constituency.
        constituency: String,
    },
    /// A result has no such place in its trees.
    #[error("the result has no row of {wanted}; `results.csv` has the names of all of them")]
    NothingToProve {
        /// What was asked for.
        wanted: String,
    },
    /// What was asked for stands in several places.
    #[error("there are several of {wanted}: {list}; name one with --contest and --constituency")]
    SeveralToProve {
        /// What was asked for.
        wanted: String,
        /// The places.
        list: String,
    },
    /// A result cannot be exported.
    #[error("cannot export {}: {reason}; nothing was written", path.display())]
    NotToExport {
        /// The folder of the result.
        path: PathBuf,
        /// Why not, and what to do.
        reason: Message,
    },
    /// A result cannot be audited.
    #[error("cannot audit {}: {reason}", path.display())]
    NotToAudit {
        /// The folder of the result, or of its audit.
        path: PathBuf,
        /// Why not, and what to do.
        reason: Message,
    },
    /// A result cannot be printed for signing.
    #[error("{} cannot be printed: {reason}; nothing was written", path.display())]
    NotToPrint {
        /// The folder of the result.
        path: PathBuf,
        /// Why not.
        reason: Message,
    },
    /// A letter that the font of the documents on paper does not have.
    #[error(
        "cannot make {file}: the font has no glyph for `{letter}` (U+{}) in `{text}`; write it with other letters in election.toml and certify again", format_args!("{:04X}", u32::from(*letter))
    )]
    NoGlyph {
        /// The document.
        file: &'static str,
        /// The letter.
        letter: char,
        /// The text it stands in.
        text: String,
    },
    /// A document could not be put together.
    #[error("cannot make {file}: {reason}")]
    Document {
        /// The document.
        file: &'static str,
        /// What went wrong.
        reason: String,
    },
}

impl Error {
    /// Every code that [`Error::code`] gives.
    pub const CODES: [&'static str; 24] = [
        "result-read",
        "result-not-a-record",
        "result-later",
        "result-write",
        "result-overtaken",
        "result-no-name",
        "result-not-a-result",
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

    /// Its stable code, as programs and `docs/reference/findings.md` have it.
    pub fn code(&self) -> &'static str {
        match self {
            Self::Read { .. } => "result-read",
            Self::NotARecord { .. } => "result-not-a-record",
            Self::Later { .. } => "result-later",
            Self::Write { .. } => "result-write",
            Self::Overtaken { .. } => "result-overtaken",
            Self::NoName { .. } => "result-no-name",
            Self::NotAResult { .. } => "result-not-a-result",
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
