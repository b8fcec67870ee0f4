//! Certifies an imported count and writes the result next to its inputs.

use std::fs::{self, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};

use saylau_ingest::check_weights_secret;
use saylau_ingest::{Count, Undecided};
use saylau_record::certification::Certification;
use saylau_record::disk::staging::{self, Staging};
use saylau_record::error::Error as RecordError;
use saylau_sources::input::InputPath;
use saylau_tally::finding::Severity;
use saylau_tally::text::Language;

use crate::{Documents, finding_messages, findings_csv, open_questions, render_text, render_warnings, who_won};

/// A certified result with all its documents.
#[derive(Debug)]
pub struct Report<'c> {
    count: &'c Count,
    certification: Certification<'c>,
    documents: Documents,
}

/// An error that occurred while certifying a count or writing its result.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CertifyError {
    /// A finding is blocking, stations are missing, or a tie is unresolved. Contains each reason in English, with its
    /// file and line.
    #[error("not certified: {}", .0.join("\n"))]
    Refused(Vec<String>),
    /// The law cannot be applied to the count.
    #[error(transparent)]
    Law(Undecided),
    /// The count was read [without digests](saylau_ingest::Import::without_digests).
    #[error("a count without digests cannot be certified")]
    NoDigests,
    /// The input folder already exists with different contents.
    #[error("{} holds other inputs; remove it, or write to another folder", .0.display())]
    InputsExist(PathBuf),
    /// An input was changed after it was counted.
    #[error("{0} has changed since it was counted")]
    InputChanged(String),
    /// The documents could not be rendered or written.
    #[error(transparent)]
    Documents(#[from] RecordError),
}

/// Certifies a count without writing any files.
///
/// # Errors
///
/// Returns an error if a finding is blocking, the outcome is unresolved, the count has no digests, or its weights give
/// every vote away and the option `confirm` is not `weights-reveal`.
pub fn certify(count: &Count) -> Result<Report<'_>, CertifyError> {
    let certification = crate::certification(count.decided(), None, false)?;
    if !certification.can_be_certified() {
        return Err(CertifyError::Refused(refusal_reasons(&certification)));
    }
    count.outcomes().map_err(CertifyError::Law)?;
    check_weights_secret(count.loaded(), &certification.secrecy)
        .map_err(|question| CertifyError::Refused(vec![question.to_string()]))?;
    if certification.sources.iter().any(|source| source.sha256.is_empty()) {
        return Err(CertifyError::NoDigests);
    }
    let documents = Documents::sharing(&certification, Some(count.decided().clone()))?;
    Ok(Report { count, certification, documents })
}

fn refusal_reasons(certification: &Certification) -> Vec<String> {
    let causes: Vec<_> = certification.open_causes().cloned().collect();
    let findings = finding_messages(&causes, &[], Some(certification.election), Language::English);
    let findings = findings.iter().map(|message| {
        let place = message.finding.place.as_ref().map(|place| findings_csv::format_place(place) + ": ");
        place.unwrap_or_default() + &message.with_station(Language::English)
    });
    let questions = open_questions(certification, Language::English).into_iter().map(|question| question.message);
    findings.chain(questions).collect()
}

impl Report<'_> {
    /// Returns a sentence or two that announce the outcome.
    pub fn headline(&self, language: Language) -> String {
        who_won(self.documents.record(), language).join("\n")
    }

    /// Returns the warnings, the outcome, the table of votes, the law and the assumptions, as text for a terminal.
    pub fn text(&self, language: Language) -> String {
        let late_warnings =
            self.documents.late_findings().iter().filter(|finding| finding.severity == Severity::Warning);
        let findings: Vec<_> = self.count.findings().iter().chain(late_warnings).cloned().collect();
        let all = Certification { findings: &findings, ..self.certification.clone() };
        render_warnings(&all, language, &|_, _| None) + &render_text(self.documents.record(), language, false)
    }

    /// Returns the documents in memory: `report.html`, `record.json`, `results.csv` and the others.
    pub fn documents(&self) -> &Documents {
        &self.documents
    }

    /// Writes the documents to the folder `out` and the inputs to its sibling `OUT-election`. Returns the input folder,
    /// which `saylau verify OUT --inputs OUT-election` recounts.
    ///
    /// Each folder is written atomically. An unsigned result of the same election in `out` is replaced. Copied files keep
    /// their permissions; on Unix, in-memory inputs are written as readable by the owner only.
    ///
    /// # Errors
    ///
    /// Returns an error if either folder has unrelated contents, an input has changed, or writing fails.
    pub fn write(&self, out: impl AsRef<Path>) -> Result<PathBuf, CertifyError> {
        let out: PathBuf = out.as_ref().components().collect();
        let mut inputs = out.clone().into_os_string();
        inputs.push("-election");
        let inputs = PathBuf::from(inputs);
        self.documents.may_write(&out)?;
        if inputs.symlink_metadata().is_err() {
            self.write_inputs(&inputs)?;
        } else if self.first_difference(&inputs).is_some() {
            return Err(CertifyError::InputsExist(inputs));
        }
        self.documents.write(&out)?;
        Ok(inputs)
    }

    fn write_inputs(&self, folder: &Path) -> Result<(), CertifyError> {
        let write_error = |source| staging::failed(folder, source);
        fs::create_dir_all(staging::parent(folder)).map_err(write_error)?;
        let staging = Staging::new(folder)?;
        let staged = staging.join("election");
        for (file, name) in self.count.files() {
            copy_file(file, &staged.join(name)).map_err(write_error)?;
        }
        staging::write_file(&staged.join("election.toml"), self.count.election_toml().as_bytes())
            .map_err(write_error)?;
        if let Some(name) = self.first_difference(&staged) {
            return Err(CertifyError::InputChanged(name.to_owned()));
        }
        staging::sync_folder(&staged).map_err(write_error)?;
        Ok(staging.put("election", folder)?)
    }

    /// Returns the name of the first input that is missing from `folder` or differs from what was counted.
    fn first_difference(&self, folder: &Path) -> Option<&str> {
        let digest = |name: &str| InputPath::on_disk(&folder.join(name)).sha256().ok();
        let differs =
            self.certification.sources.iter().find(|source| digest(&source.path).as_ref() != Some(&source.sha256));
        differs.map(|source| source.path.as_str())
    }
}

/// Copies a file and syncs it to disk. The copy is private until it receives the permissions of the original.
fn copy_file(file: &InputPath, to: &Path) -> io::Result<()> {
    fs::create_dir_all(staging::parent(to))?;
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut copy = options.write(true).create_new(true).open(to)?;
    io::copy(&mut file.open()?, &mut copy)?;
    if file.is_on_disk() {
        copy.set_permissions(fs::metadata(&**file)?.permissions())?;
    }
    copy.sync_all()
}
