//! Opens the result of a lower commission and verifies it against that commission's published members and keys.

use std::collections::BTreeSet;
use std::path::Path;

use jiff::civil::Date;
use saylau_i18n::message::ToMessage;
use saylau_ingest::source;
use saylau_manifest::{ElectionFile, LowerCommission};
use saylau_record::difference::difference;
use saylau_record::lower_commissions::{Given, LowerResult, differs};
use saylau_record::record::Record;
use saylau_record::signing::signatures::{FOLDER, SignatureFiles};
use saylau_record::signing::signers::commission_sha256;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, Folder};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Code, Finding, Source};
use saylau_tally::outcome::Value;
use saylau_tally::text::Language;
use toml::Spanned;

/// The files of a result that a higher commission needs to import it.
pub(crate) struct ResultFiles {
    path: String,
    record: Bytes,
    results_sha256: String,
    signatures: SignatureFiles,
}

impl ResultFiles {
    /// Reads the result at `path` in `folder`.
    ///
    /// # Errors
    ///
    /// Returns an error if `record.json`, `results.csv` or the signature files cannot be read.
    pub(crate) fn open(folder: &Folder, path: &str) -> Result<Self, Error> {
        let read = |name: &str| folder.read(&format!("{path}/{name}"));
        let (record, results_sha256) = (read("record.json")?, read("results.csv")?.sha256);
        let record_path = folder.input(&record.path)?;
        let signatures = if record_path.is_on_disk() {
            SignatureFiles::read(record_path.parent().unwrap_or(Path::new("")))
                .map_err(|error| Error::new(ErrorKind::Setting, path, error.to_message()))?
        } else {
            let names = folder.matching(&format!("{path}/{FOLDER}/*")).unwrap_or_default();
            let files = names.iter().map(|name| folder.read(name)).collect::<Result<Vec<_>, _>>()?;
            let contents = files.iter().filter_map(|file| Some((file.path.rsplit_once('/')?.1, &file.content[..])));
            SignatureFiles::from_files(contents)
        };
        Ok(Self { path: path.to_owned(), record, results_sha256, signatures })
    }

    /// Reads the `result` named in `election.toml` and adds its record to `sources`.
    pub(super) fn open_named(
        folder: &Folder,
        file: &ElectionFile,
        result: &Spanned<String>,
        sources: &mut Vec<Source>,
    ) -> Result<Self, Error> {
        let files = Self::open(folder, result.get_ref().trim_end_matches('/'))
            .map_err(|error| error.spot_in(file, result.span()))?;
        if sources.iter().all(|other| other.path != files.record.path) {
            sources.push(source(&files.record, 0, 0));
        }
        Ok(files)
    }

    pub(super) fn to_given<'g>(&'g self, commission: &'g str) -> Given<'g> {
        let Self { path, record, results_sha256, signatures } = self;
        Given { path, record: &record.content, results_csv: results_sha256, signatures, commission }
    }

    /// Parses the record.
    ///
    /// # Errors
    ///
    /// Returns a finding if the file is not a readable record.
    pub(crate) fn read(self) -> Result<PartResult, Box<Finding>> {
        Ok(PartResult { record: LowerResult::read(&self.path, &self.record.content)?, files: self })
    }
}

/// A parsed result. Its contents must not be trusted until it has been [verified](Self::check).
pub(crate) struct PartResult {
    /// The parsed record.
    pub(crate) record: Record,
    files: ResultFiles,
}

impl PartResult {
    /// Returns the SHA-256 digest of the record.
    pub(crate) fn sha256(&self) -> &str {
        &self.files.record.sha256
    }

    pub(super) fn results_sha256(&self) -> &str {
        &self.files.results_sha256
    }

    /// Returns `true` if this result replaces `earlier`, directly or transitively.
    pub(crate) fn supersedes(&self, earlier: &Self) -> bool {
        self.part() == earlier.part() && self.record.superseded().any(|digest| digest == earlier.sha256())
    }

    /// Returns the name of the part of the election that this result covers.
    pub(crate) fn part(&self) -> Option<&str> {
        self.record.election.part.as_ref().map(|part| part.get(Language::English))
    }

    /// Returns the date on which `contest` was held.
    pub(crate) fn day(&self, contest: &Contest) -> Date {
        let mut days = self.record.listed(Code::SecondRoundDay);
        match days.find(|day| day.contest.as_ref() == Some(&contest.id)).and_then(|day| day.values.get("date")) {
            Some(Value::Date(day)) => *day,
            _ => self.record.election.date,
        }
    }

    /// Returns `true` if this result assumes zero invalid ballots for some stations of `contest`.
    pub(crate) fn assumes_no_invalid(&self, contest: &Contest) -> bool {
        let mut notes = self.record.listed(Code::ReadingAssumed);
        notes.any(|note| note.says_no_invalid(&contest.id))
    }

    /// Verifies that this result is final and that enough members of the `published` commission signed it.
    ///
    /// # Errors
    ///
    /// Returns a finding if the record's members or keys differ from the published ones, or if the result lacks the
    /// required signatures, has been modified, is not final or has merged station rows.
    pub(crate) fn check(&self, published: &LowerCommission) -> Result<LowerResult, Box<Finding>> {
        let (code, recorded) = (Code::BelowOtherCommission, self.record.commission.as_ref());
        let members = recorded.map_or(&[][..], |recorded| &recorded.members);
        if members.len() != published.members {
            return Err(self.mismatch(code, "commission.members", published.members, members.len()));
        }
        let keys: BTreeSet<&str> = members.iter().filter_map(|member| member.key.as_deref()).collect();
        let known: BTreeSet<&str> = published.keys.iter().map(String::as_str).collect();
        if keys != known {
            let [missing, unexpected] =
                [known.difference(&keys).next(), keys.difference(&known).next()].map(|key| *key.unwrap_or(&"–"));
            return Err(self.mismatch(code, "commission.members.key", missing, unexpected));
        }
        let digest = recorded.and_then(|recorded| commission_sha256(recorded).ok()).unwrap_or_default();
        LowerResult::from_record(&self.files.to_given(&digest), &self.record)
    }

    pub(super) fn mismatch(
        &self,
        code: Code,
        field: &str,
        expected: impl ToMessage,
        found: impl ToMessage,
    ) -> Box<Finding> {
        differs(code, &self.files.path, &difference("record.json", field, expected, found))
    }
}
