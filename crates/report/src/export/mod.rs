//! A verified result in the formats of others: tidy tables in a Data Package, and the Common Data Format of NIST for election results.
//!
//! Everything is made from the record and the rows of stations in `results.csv`, so the same result gives the same bytes. No format
//! knows the law: an outcome stands in an export only where it is final.

mod nist;
mod package;
mod rctab;
mod tables;

use std::path::Path;

use saylau_tally::count::ContestCount;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

use crate::documents::ELECTION;
use crate::verify::{Held, verify_held};
use crate::verify_vote::is_vote;
use crate::view::status;
use saylau_record::bundle::{Bundle, Form};
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_record::write::Written;
use saylau_record::{digest, results_csv};
use saylau_words::Words;

pub use self::rctab::rctab_summaries;

/// The file that describes the others.
const PACKAGE: &str = "datapackage.json";

/// What an export looks like in a folder.
static EXPORT: Form = Form {
    name: say!("export"),
    key_file: PACKAGE,
    format: "saylau-export-1",
    // An export is never checked for all of them, and has the deputies and the parts only if its result does.
    files: &["ballots.csv", PACKAGE, "deputies.csv", nist::FILE, "options.csv", "parts.csv", "votes.csv"],
    sometimes: Some(rctab::FILES),
    signed: false,
};

/// What an export is made from.
struct Source<'a> {
    record: &'a Record,
    /// The SHA-256 digest of `record.json`.
    sha256: String,
    /// The rows of stations, contest by contest in the order of the record's sums.
    counts: Vec<ContestCount>,
    /// What the result is called.
    state: State,
    /// The words of each language, in the order of [`Language::ALL`].
    words: [Words; 3],
}

/// Writes the result in the folder `out` into the folder `to`, in the formats of others.
///
/// A result that does not verify is not exported. A former export in `to` is replaced; anything else is left alone and is an error.
pub fn export(out: &Path, to: &Path) -> Result<Written, Error> {
    let refuse = |reason: Message| Error::NotToExport { path: out.to_owned(), reason };
    if is_vote(out) {
        return Err(refuse(say!("it is the result of a vote, and an export is of an election")));
    }
    if lies_in(to, out) {
        return Err(refuse(say!("nothing else may be written into a result's folder; name another one")));
    }
    let held: Held<Record> = Held::read(out, &ELECTION)?;
    let verification = verify_held(&held, None)?;
    if let Some(failed) = verification.first_failure() {
        let failed = failed.difference.as_ref().map(ToString::to_string).unwrap_or_default();
        return Err(refuse(say!("it does not verify ({failed}); `saylau verify` tells more")));
    }
    let (Some(record), Some(results)) = (held.record(), held.file("results.csv")) else {
        return Err(refuse(say!("it has no record.json")));
    };
    let source = Source {
        record,
        state: State::of(record, verification.signatures.as_ref()),
        sha256: verification.record_sha256.unwrap_or_default(),
        counts: results_csv::read(results, record).map_err(|reason| refuse(Message::same(reason)))?,
        words: Language::ALL.map(Words::of),
    };
    let mut written = source.bundle()?.write(to)?;
    written.record_sha256 = source.sha256;
    Ok(written)
}

/// Whether a folder, which need not be there yet, is another one or lies in it.
fn lies_in(folder: &Path, other: &Path) -> bool {
    let mut nearest = folder.ancestors().map(|path| if path == Path::new("") { Path::new(".") } else { path });
    let nearest = nearest.find_map(|path| path.canonicalize().ok());
    nearest.zip(other.canonicalize().ok()).is_some_and(|(nearest, other)| nearest.starts_with(other))
}

impl Source<'_> {
    fn bundle(&self) -> Result<Bundle, Error> {
        let report = nist::write(self)?;
        let tables = tables::all(self)?;
        let package = package::write(self, &tables, &report)?;
        let mut files = vec![(PACKAGE, package), (nist::FILE, report)];
        files.extend(tables.into_iter().map(|table| (table.file, table.bytes)));
        for (summary, number) in rctab_summaries(self.record).into_iter().zip(1_u64..) {
            let Some(summary) = summary else { continue };
            // A bundle names its files for as long as the program runs.
            let name: &'static str = rctab::FILES.replace('#', &number.to_string()).leak();
            files.push((name, format!("{summary:#}\n").into_bytes()));
        }
        files.sort_by_key(|(name, _)| *name);
        Ok(Bundle { form: &EXPORT, files })
    }

    /// How far the result is, in the words of the Common Data Format.
    fn status(&self) -> &'static str {
        match self.state {
            State::Certified { .. } => "certified",
            State::Counting(_) => "unofficial-partial",
            State::Open if self.record.findings.rows_set_aside > 0 => "unofficial-partial",
            _ => "unofficial-complete",
        }
    }

    /// What the result is called, for readers.
    fn status_in_words(&self) -> String {
        self.in_all(|words| status::label(self.record, &self.state, words))
    }

    /// One text in all three languages, for a place that has room for one.
    fn in_all(&self, text: impl Fn(&Words) -> String) -> String {
        let mut texts: Vec<String> = self.words.iter().map(text).collect();
        texts.dedup();
        texts.join(" / ")
    }
}

/// The digest of some bytes as the formats write it.
fn hash(bytes: &[u8]) -> String {
    format!("sha256:{}", digest::sha256(bytes))
}
