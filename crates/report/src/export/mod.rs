//! Exports a verified result as tidy tables in a Data Package and in the NIST Common Data Format for election results.
//!
//! The output depends only on the record, the station rows in `results.csv` and the time of the export. The formats
//! cannot express legal doubts, so only final outcomes are exported.

mod nist;
mod package;
mod rctab;
mod tables;

use std::path::Path;

use jiff::Timestamp;
use saylau_i18n::message::{Message, msg};
use saylau_i18n::{Values, Words};
use saylau_record::bundle::{Bundle, Form};
use saylau_record::digest;
use saylau_record::disk::write::Written;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_record::tables::results_csv;
use saylau_tally::count::ContestCount;
use saylau_tally::text::{Id, Language};

use crate::documents::ELECTION;
use crate::verify::{StoredResult, verify_stored};
use crate::verify_vote::is_vote;
use crate::view::{annulments, status};

pub use self::rctab::rctab_summaries;

/// The name of the Data Package descriptor.
const PACKAGE: &str = "datapackage.json";

/// The folder layout of an export.
static EXPORT: Form = Form {
    name: msg!("noun-export"),
    key_file: PACKAGE,
    format: "saylau-export-1",
    // Exports are never checked for completeness. `annulled.csv`, `deputies.csv` and `parts.csv` exist only if the
    // result has that data.
    files: &[
        "annulled.csv",
        "ballots.csv",
        PACKAGE,
        "deputies.csv",
        nist::FILE,
        "options.csv",
        crate::outcome_csv::FILE,
        "parts.csv",
        "votes.csv",
    ],
    optional_file: Some(rctab::FILE_PATTERN),
    signed: false,
};

/// The input to an export.
struct Source<'a> {
    record: &'a Record,
    /// The SHA-256 digest of `record.json`.
    sha256: String,
    /// The station rows of each contest, in the order of the record's sums.
    counts: Vec<ContestCount>,
    /// The status of the result.
    state: State,
    /// The message catalogue of each language, in the order of [`Language::ALL`].
    words: [Words; 3],
    /// The time of the export.
    generated: Timestamp,
}

/// Exports the result in the folder `out` to the folder `to`.
///
/// An earlier export in `to` is replaced. The Common Data Format requires the last day of voting, so
/// `election-results.json` is omitted if the result has a runoff without a date.
///
/// # Errors
///
/// Returns an error if `out` is not an election result that verifies, if `to` is inside `out` or contains anything
/// other than an export, or if reading or writing fails.
pub fn export(out: &Path, to: &Path) -> Result<Written, Error> {
    export_at(out, to, Timestamp::now())
}

/// Like [`export`], but states `generated` as the time of the export, which makes the output reproducible.
///
/// # Errors
///
/// Returns the same errors as [`export`].
pub fn export_at(out: &Path, to: &Path, generated: Timestamp) -> Result<Written, Error> {
    let reject = |reason: Message| Error::NotToExport { path: out.to_owned(), reason };
    if is_vote(out) {
        return Err(reject(msg!("vote-not-exportable")));
    }
    if is_inside(to, out) {
        return Err(reject(msg!("export-inside-result")));
    }
    let stored: StoredResult<Record> = StoredResult::read(out, &ELECTION)?;
    let verification = verify_stored(&stored, None)?;
    if let Some(failed) = verification.first_failure() {
        let failed = failed.difference.as_ref().map_or_default(ToString::to_string);
        return Err(reject(msg!("reason-not-verified", failed)));
    }
    let (Some(record), Some(results)) = (stored.record(), stored.file("results.csv")) else {
        return Err(reject(msg!("reason-no-record")));
    };
    let source = Source {
        record,
        state: State::new(record, verification.signatures.as_ref()),
        sha256: verification.record_sha256.unwrap_or_default(),
        counts: results_csv::read(results, record).map_err(|reason| reject(Message::same(reason)))?,
        words: Language::ALL.map(Words::new),
        generated,
    };
    let mut written = source.bundle()?.write(to)?;
    written.record_sha256 = source.sha256;
    Ok(written)
}

/// Returns `true` if `folder`, which need not exist yet, is `other` or is inside it.
fn is_inside(folder: &Path, other: &Path) -> bool {
    let mut nearest = folder.ancestors().map(|path| if path == Path::new("") { Path::new(".") } else { path });
    let nearest = nearest.find_map(|path| path.canonicalize().ok());
    nearest.zip(other.canonicalize().ok()).is_some_and(|(nearest, other)| nearest.starts_with(other))
}

impl Source<'_> {
    fn bundle(&self) -> Result<Bundle, Error> {
        let report = nist::write(self)?;
        let tables = tables::build_all(self)?;
        let package = package::write(self, &tables, report.as_deref())?;
        let mut files = vec![(PACKAGE, package)];
        files.extend(report.map(|report| (nist::FILE, report)));
        files.extend(tables.into_iter().map(|table| (table.file, table.bytes)));
        for (summary, number) in rctab_summaries(self.record).into_iter().zip(1_u64..) {
            let Some(summary) = summary else { continue };
            // A bundle needs `'static` file names.
            let name: &'static str = rctab::FILE_PATTERN.replace('#', &number.to_string()).leak();
            files.push((name, format!("{summary:#}\n").into_bytes()));
        }
        files.sort_by_key(|(name, _)| *name);
        Ok(Bundle { form: &EXPORT, files })
    }

    /// Returns the status of the result in the vocabulary of the Common Data Format.
    fn status(&self) -> &'static str {
        match self.state {
            // A part has only some of the election's stations, whoever signed it.
            _ if self.record.election.part.is_some() => "unofficial-partial",
            State::Certified { .. } => "certified",
            State::Counting(_) => "unofficial-partial",
            State::Open if self.record.findings.rows_set_aside > 0 => "unofficial-partial",
            _ => "unofficial-complete",
        }
    }

    /// Returns the decimal places of the weights, if the ballots of `contest` are weighted.
    fn weight_decimals(&self, contest: &Id) -> Option<u8> {
        let counted = self.record.mappings.iter().filter(|mapping| !mapping.check);
        let own =
            counted.filter(|mapping| mapping.contest.iter().chain(mapping.contests.values()).any(|id| id == contest));
        own.filter_map(|mapping| mapping.weight_decimals).max()
    }

    /// Returns the status of the result, its annulments, and the message `key` for each contest with weighted ballots.
    fn notes(&self, key: &str) -> String {
        let weighted = self.record.election.contests.iter().filter_map(|contest| {
            let one = format!("1{}", "0".repeat(self.weight_decimals(&contest.id)?.into()));
            let values = Values::default().text("contest", contest.id.as_str()).text("one", one);
            Some(self.join_translations(|words| words.say(key, &values)))
        });
        let annulments = self.words.iter().flat_map(|words| annulments::lines(self.record, words));
        let status = self.join_translations(|words| status::label(self.record, &self.state, words));
        [status].into_iter().chain(annulments).chain(weighted).collect::<Vec<_>>().join("\n")
    }

    /// Joins the translations of a text, for fields that take a single string.
    fn join_translations(&self, text: impl Fn(&Words) -> String) -> String {
        let mut texts: Vec<String> = self.words.iter().map(text).collect();
        texts.dedup();
        texts.join(" / ")
    }
}

/// Returns the digest of `bytes` in the form `sha256:HEX`.
fn format_digest(bytes: &[u8]) -> String {
    format!("sha256:{}", digest::sha256(bytes))
}
