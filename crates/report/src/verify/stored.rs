//! Reads a result folder of any kind and runs the checks that all kinds share.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use saylau_i18n::Words;
use saylau_i18n::message::msg;
use saylau_record::bundle::{Bundle, Form, OUTPUTS, outputs};
use saylau_record::difference::{Difference, difference};
use saylau_record::disk::left_behind::is_left_behind;
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error;
use saylau_record::reading::{self, ReadError, Stored};
use saylau_record::record::Record;
use saylau_record::release::PROGRAM;
use saylau_record::signing::signatures::{self, SignatureFiles, Signatures};
use saylau_record::tables::results_csv;
use saylau_record::{canonical, digest};
use saylau_tally::commission::Commission;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::text::{Language, Text, is_file_manager_name};
use serde_json::Value;

use super::{Check, CheckKind, Status, Verification, file_difference};

/// The outcome of one check, with the first difference if it failed.
pub(crate) enum CheckOutcome {
    Passed,
    Failed(Difference),
    NotChecked,
}

impl From<Option<Difference>> for CheckOutcome {
    fn from(difference: Option<Difference>) -> Self {
        difference.map_or(Self::Passed, Self::Failed)
    }
}

/// A result recomputed from the inputs.
pub(crate) enum Recomputed {
    /// All files of the result, which must match byte for byte.
    Bytes(Bundle),
    /// The first difference in figures from a result of another release, whose files are worded differently.
    Figures(Option<Difference>),
}

/// A record that can be verified.
pub(crate) trait Verifiable: Stored {
    /// Returns the program that wrote the record, if it is a different release.
    fn other_release(&self) -> Option<&str> {
        None
    }
    /// Returns a few lines that describe the outcome.
    fn outcome(&self, _: &Words) -> Vec<String> {
        Vec::new()
    }
    /// Returns `true` if the result is marked as provisional.
    fn is_provisional(&self) -> bool;
    /// Returns the edition of the law that was applied, if it was not in force on the day of voting.
    fn other_edition(&self) -> Option<&str>;
    /// Returns the SHA-256 digest of the record that this one claims to replace.
    fn replaces(&self) -> Option<&str> {
        None
    }
    /// Returns the SHA-256 digest of the record that this one claims to replace, continue or complete.
    fn follows(&self) -> Option<&String> {
        None
    }
    /// Returns the titles of the contests that are decided by a custom rule.
    fn own_rules(&self) -> Vec<Text>;
    /// Returns `true` if the record lists the original of a counted copy.
    fn counts_copy(&self) -> bool {
        false
    }
    /// Returns `true` if the result must have the optional file of its kind.
    fn needs_optional_file(&self) -> bool {
        false
    }
    /// Returns the election, if the record has one.
    fn election(&self) -> Option<&Election> {
        None
    }
}

/// The contents of a result folder, with its parsed record.
pub(crate) struct StoredResult<R> {
    out: PathBuf,
    form: &'static Form,
    files: BTreeMap<&'static str, Vec<u8>>,
    /// The names of unexpected files in the folder.
    unexpected: Vec<String>,
    /// The record, or the reason why it is invalid. `None` if the file is missing.
    record: Option<Result<R, Difference>>,
    /// The contents of the signatures folder, if it exists.
    signatures: Option<SignatureFiles>,
    /// The counts in `results.csv`, parsed on first use.
    counts: OnceLock<Result<Vec<ContestCount>, Difference>>,
}

impl StoredResult<Record> {
    /// Returns the parsed station counts or the parse error, or `None` if `results.csv` is missing.
    pub(super) fn counts(&self, record: &Record) -> Option<&Result<Vec<ContestCount>, Difference>> {
        let results = self.file("results.csv")?;
        Some(self.counts.get_or_init(|| results_csv::read(results, record).map_err(|reason| invalid_counts(&reason))))
    }

    /// Runs `check` on the station counts.
    pub(super) fn check_counts(
        &self,
        record: &Record,
        check: impl FnOnce(&[ContestCount]) -> Option<Difference>,
    ) -> Option<CheckOutcome> {
        let counts = self.counts(record)?.as_ref();
        Some(counts.map_or_else(|difference| Some(difference.clone()), |counts| check(counts)).into())
    }
}

/// Returns the difference to report if the rows of `results.csv` cannot be parsed or summed.
pub(super) fn invalid_counts(reason: &str) -> Difference {
    file_difference("results.csv", msg!("expected-matching-rows"), reason)
}

impl<R: Verifiable> StoredResult<R> {
    /// Reads a folder.
    pub(crate) fn read(out: &Path, form: &'static Form) -> Result<Self, Error> {
        let unreadable = |source| Error::Read { path: out.to_owned(), source };
        let mut files = BTreeMap::new();
        let mut unexpected = Vec::new();
        let mut signatures = None;
        for entry in fs::read_dir(out).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            let name = entry.file_name();
            if form.signed && name == signatures::FOLDER && entry.file_type().map_err(unreadable)?.is_dir() {
                signatures = Some(SignatureFiles::read(out)?);
                continue;
            }
            match name.to_str().and_then(|name| form.file(name)) {
                Some(file) => {
                    files.insert(file, result_file(&out.join(file))?);
                }
                None if is_left_behind(&entry) => {}
                None => unexpected.push(name.to_string_lossy().into_owned()),
            }
        }
        Self::new(out, form, files, unexpected, signatures)
    }

    /// Loads in-memory files, keyed by their paths within the folder.
    pub(super) fn from_files(all: &BTreeMap<String, Vec<u8>>, form: &'static Form) -> Result<Self, Error> {
        let (mut files, mut unexpected, mut signed) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (name, bytes) in all {
            match (form.file(name), name.split_once('/')) {
                (Some(file), _) => {
                    files.insert(file, bytes.clone());
                }
                (_, Some((signatures::FOLDER, name))) => signed.push((name, &bytes[..])),
                _ if is_file_manager_name(name) => {}
                _ => unexpected.push(name.clone()),
            }
        }
        let signatures = (!signed.is_empty()).then(|| SignatureFiles::from_files(signed));
        Self::new(Path::new(""), form, files, unexpected, signatures)
    }

    pub(super) fn new(
        out: &Path,
        form: &'static Form,
        files: BTreeMap<&'static str, Vec<u8>>,
        mut unexpected: Vec<String>,
        signatures: Option<SignatureFiles>,
    ) -> Result<Self, Error> {
        unexpected.sort();
        let record = match files.get(form.key_file).map(|bytes| read_record(bytes)) {
            Some(Err(later @ ReadError::Later(_))) => return Err(later.at(out.join(form.key_file))),
            Some(Err(ReadError::Misfit(find_violation))) => Some(Err(find_violation)),
            Some(Err(ReadError::Form(error))) => {
                Some(Err(file_difference(form.key_file, msg!("expected-record-format"), error.to_string())))
            }
            Some(Ok(record)) => Some(Ok(record)),
            None => None,
        };
        Ok(Self { out: out.to_owned(), form, files, unexpected, record, signatures, counts: OnceLock::new() })
    }

    /// Returns the evaluated signatures, or `None` if there is neither a commission nor a signature.
    pub(crate) fn signatures(&self, commission: Option<&Commission>) -> Option<Signatures> {
        let none = SignatureFiles::default();
        let files = match (&self.signatures, commission) {
            (None, None) => return None,
            (files, _) => files.as_ref().unwrap_or(&none),
        };
        self.record()?;
        Some(Signatures::new(files, self.file(self.form.key_file)?, commission))
    }

    /// Returns the record, if it is readable.
    pub(crate) fn record(&self) -> Option<&R> {
        self.record.as_ref()?.as_ref().ok()
    }

    /// Returns the contents of a file.
    pub(crate) fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }

    /// Returns the files with `report.html` replaced and without `outputs.sha256`.
    pub(crate) fn with_page(
        &self,
        page: impl FnOnce(&R) -> Result<Vec<u8>, Error>,
    ) -> Result<Vec<(&'static str, Vec<u8>)>, Error> {
        let mut files = self.files.clone();
        files.remove(OUTPUTS);
        if let Some(record) = self.record() {
            files.insert("report.html", page(record)?);
        }
        Ok(files.into_iter().collect())
    }

    /// Runs the checks. `against_record` runs those that need the record, and returns `None` if a required file is
    /// missing.
    ///
    /// A failure in a result from a later release is returned as an error, because it may be due to changes that this
    /// release does not know about.
    pub(crate) fn run_checks(
        &self,
        kinds: &[CheckKind],
        rebuilt: Option<&Recomputed>,
        against_record: impl Fn(&Self, CheckKind, &R) -> Option<CheckOutcome>,
    ) -> Result<Verification, Error> {
        let check = |kind| {
            let finding = match kind {
                CheckKind::Files => self.check_file_names(),
                CheckKind::Outputs => self.outputs(),
                CheckKind::Record => match &self.record {
                    Some(Ok(_)) => CheckOutcome::Passed,
                    Some(Err(difference)) => CheckOutcome::Failed(difference.clone()),
                    None => CheckOutcome::NotChecked,
                },
                CheckKind::Inputs => match rebuilt {
                    None => CheckOutcome::NotChecked,
                    Some(Recomputed::Bytes(rebuilt)) => self.compare_with(rebuilt).into(),
                    Some(Recomputed::Figures(difference)) => difference.clone().into(),
                },
                kind => {
                    let found = self.record().and_then(|record| against_record(self, kind, record));
                    found.unwrap_or(CheckOutcome::NotChecked)
                }
            };
            let (status, difference) = match finding {
                CheckOutcome::Passed => (Status::Passed, None),
                CheckOutcome::Failed(difference) => (Status::Failed, Some(difference)),
                CheckOutcome::NotChecked => (Status::NotChecked, None),
            };
            Check { kind, status, difference }
        };
        let checks: Vec<Check> = kinds.iter().copied().map(check).collect();
        let record = self.record();
        let other_release = record.and_then(Verifiable::other_release);
        if let Some(later) = other_release.filter(|program| saylau_record::release::is_later(program, PROGRAM))
            && checks.iter().any(|check| check.status == Status::Failed)
        {
            return Err(ReadError::Later(later.to_owned()).at(self.out.join(self.form.key_file)));
        }
        Ok(Verification {
            checks,
            record_file: self.form.key_file,
            record_sha256: self.file(self.form.key_file).map(digest::sha256),
            provisional: record.is_some_and(Verifiable::is_provisional),
            other_edition: record.and_then(Verifiable::other_edition).map(str::to_owned),
            follows: record.and_then(Verifiable::follows).cloned(),
            replaces: record.and_then(Verifiable::replaces).map(str::to_owned),
            own_rules: record.map_or_default(Verifiable::own_rules),
            state: None,
            signatures: None,
            backing: None,
            election: record.and_then(Verifiable::election).cloned(),
            outcome: record.map_or_default(translated_outcome),
            other_release: other_release.map(str::to_owned),
            counts_copy: record.is_some_and(Verifiable::counts_copy),
            wrong: None,
        })
    }

    pub(super) fn check_file_names(&self) -> CheckOutcome {
        let optional = if self.record().is_some_and(R::needs_optional_file) { self.form.optional_file } else { None };
        if let Some(missing) = self.form.files.iter().chain(&optional).find(|name| !self.files.contains_key(*name)) {
            return CheckOutcome::Failed(file_difference(missing, msg!("noun-file"), msg!("noun-nothing")));
        }
        match self.unexpected.first() {
            Some(stray) => CheckOutcome::Failed(file_difference(stray, msg!("noun-nothing"), msg!("found-extra-file"))),
            None => CheckOutcome::Passed,
        }
    }

    pub(super) fn outputs(&self) -> CheckOutcome {
        let Some(listed) = self.files.get(OUTPUTS) else { return CheckOutcome::NotChecked };
        let files: Vec<_> = self.files.iter().map(|(name, bytes)| (*name, bytes.clone())).collect();
        Difference::from_lines(OUTPUTS, &outputs(&files), listed).into()
    }

    /// Compares the digests of files with those in the record.
    pub(crate) fn check_digests(&self, listed: &[(&'static str, &str, &String)]) -> CheckOutcome {
        let mut all = true;
        for (name, at, expected) in listed {
            match self.file(name).map(digest::sha256) {
                Some(found) if found == **expected => {}
                Some(found) => return CheckOutcome::Failed(difference(self.form.key_file, at, found, expected)),
                None => all = false,
            }
        }
        if all { CheckOutcome::Passed } else { CheckOutcome::NotChecked }
    }

    /// Returns the first difference from the recomputed result. The record is compared first, because it is the most
    /// informative.
    pub(super) fn compare_with(&self, rebuilt: &Bundle) -> Option<Difference> {
        let others = self.form.files.iter().copied().chain(self.form.optional_file);
        let others = others.filter(|name| !["record.json", OUTPUTS].contains(name));
        let mut names = ["record.json"].into_iter().chain(others).chain([OUTPUTS]);
        names.find_map(|name| match (rebuilt.file(name), self.file(name)) {
            (None, None) => None,
            (Some(_), None) => Some(file_difference(name, msg!("noun-file"), msg!("noun-nothing"))),
            (None, Some(_)) => Some(file_difference(name, msg!("noun-nothing"), msg!("noun-file"))),
            (Some(expected), Some(found)) => {
                let difference = if name == "record.json" { record_difference(expected, found) } else { None };
                difference.or_else(|| Difference::from_lines(name, expected, found))
            }
        })
    }
}

/// Returns the outcome lines of a record in all languages.
pub(super) fn translated_outcome<R: Verifiable>(record: &R) -> Vec<Text> {
    let [kk, ru, en] =
        [Language::Kazakh, Language::Russian, Language::English].map(|language| record.outcome(&Words::new(language)));
    let lines = kk.into_iter().zip(ru).zip(en);
    lines.map(|((kk, ru), en)| Text { kk: Some(kk), ru: Some(ru), en: Some(en) }).collect()
}

/// Parses a record and checks that it is in canonical form.
pub(super) fn read_record<R: Verifiable>(bytes: &[u8]) -> Result<R, ReadError> {
    let record: R = reading::read(bytes)?;
    let found: Value = serde_json::from_slice(bytes).map_err(ReadError::Form)?;
    // Another release may write fields unknown to this one, but uses the same canonical form.
    let canonical = match record.other_release() {
        Some(_) => canonical::to_bytes(&found, R::FILE),
        None => canonical::to_bytes(&record, R::FILE),
    };
    let canonical = canonical.map_err(|error| {
        ReadError::Misfit(file_difference(R::FILE, msg!("expected-safe-numbers"), error.to_string()))
    })?;
    let difference = match serde_json::from_slice(&canonical) {
        Ok(expected) if expected != found => Difference::from_json(R::FILE, &expected, &found),
        // The values are equal, so only whitespace, order or duplicate keys can differ.
        _ => Difference::from_lines(R::FILE, &canonical, bytes)
            .map(|difference| Difference { at: msg!("expected-canonical-form"), ..difference }),
    };
    difference.map_or(Ok(record), |difference| Err(ReadError::Misfit(difference)))
}

/// Returns the first difference between two records. Digests are compared last, because they are the least informative.
fn record_difference(expected: &[u8], found: &[u8]) -> Option<Difference> {
    let mut expected: Value = serde_json::from_slice(expected).ok()?;
    let mut found: Value = serde_json::from_slice(found).ok()?;
    let election_fields = [
        "sources",
        "mappings",
        "election",
        "edition",
        "secrecy",
        "sums",
        "roots",
        "decisions",
        "results",
        "closeness",
        "certainty",
        "findings",
        "acceptances",
        "commission",
        "replaces",
        "corrections",
    ];
    let vote_fields = ["motion", "date", "facts", "counts", "decision"];
    for name in election_fields.into_iter().chain(vote_fields) {
        let take = |value: &mut Value| Value::from_iter([(name, value.get_mut(name).map(Value::take))]);
        let (expected, found) = (take(&mut expected), take(&mut found));
        if let Some(difference) = Difference::from_json("record.json", &expected, &found) {
            return Some(difference);
        }
    }
    Difference::from_json("record.json", &expected, &found)
}
