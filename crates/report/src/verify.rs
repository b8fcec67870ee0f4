//! Verifies a result without trusting any of its files.
//!
//! Without the inputs, each file is recomputed from the others: the sums from the station rows, the outcomes from the
//! sums and the law, and the page from the record and the rows. With the inputs, the whole result is rebuilt and
//! compared byte for byte. A check that cannot run is reported as not checked, never as passed.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use serde_json::Value;

use saylau_i18n::message::{Message, ToMessage, say};
use saylau_tally::commission::Commission;
use saylau_tally::count::{ContestCount, ContestSums, StationCount};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::finding::{Acceptance, Code, Severity, Source};
use saylau_tally::text::{Id, Language, Text, is_of_file_manager};
use saylau_tally::{law, relations};

use crate::documents::{self, BROWSER_VERIFIER, Documents, ELECTION, find_disclosure};
use crate::findings_csv::{self, StationFinding};
use crate::html;
use crate::releases::RELEASED_VERIFIERS;
use crate::signing::signer_ids;
use crate::terminal::summary::who_won;
use crate::view::titles;
use saylau_i18n::Words;
use saylau_record::bundle::{Bundle, Form, OUTPUTS, outputs};
use saylau_record::certification::{self, Certification};
use saylau_record::difference::{Difference, difference, json_difference};
use saylau_record::disclosure::Disclosed;
use saylau_record::error::Error;
use saylau_record::known::{Backing, Known};
use saylau_record::left_behind::is_left_behind;
use saylau_record::reading::{self, PROGRAM, Stored, Unread};
use saylau_record::record::{Edition, FindingsRecord, Record};
use saylau_record::result_file::result_file;
use saylau_record::signatures::{self, SignatureFiles, Signatures};
use saylau_record::state::State;
use saylau_record::{canonical, cell, corrections, digest, rejected_csv, results_csv, secrecy, tree};

/// The outcome of verifying a result.
#[derive(Clone, Debug)]
pub struct Verification {
    /// The checks, in the order in which they ran.
    pub checks: Vec<Check>,
    /// The name of the record file: `record.json`, or `audit.json` for an audit.
    pub record_file: &'static str,
    /// The SHA-256 digest of the record file, if it exists.
    pub record_sha256: Option<String>,
    /// Whether the result is marked as provisional.
    pub provisional: bool,
    /// The status of an election result, according to its record and the commission that the record names.
    pub state: Option<State>,
    /// The edition of the law that was applied, if it was not in force on the day of voting.
    pub other_edition: Option<String>,
    /// The SHA-256 digest of the record that this one claims to replace.
    pub replaces: Option<String>,
    /// The titles of the contests that are decided by a custom rule rather than by the law of Kazakhstan.
    pub own_rules: Vec<Text>,
    /// The signatures, if the record names a commission or the result is signed.
    pub signatures: Option<Signatures>,
    /// The signatures counted against an independently known commission, if one was supplied.
    pub backing: Option<Backing>,
    /// The election, if the result belongs to one and its record is readable.
    pub election: Option<Election>,
    /// The outcome according to the record, as lines of text, so that users need not trust the report page.
    pub outcome: Vec<Text>,
    /// The program that wrote the result, if it is a different release.
    pub other_release: Option<String>,
    /// Whether figures were counted from a copy of an input file, as releases up to 0.6.0 did for some layouts. No
    /// check compares the figures of the copy with those of its original.
    pub counts_copy: bool,
}

impl Verification {
    /// Returns `true` if no check failed.
    pub fn passed(&self) -> bool {
        !self.checks.iter().any(|check| check.status == Status::Failed)
    }

    /// Fails the verification unless the result names an independently known commission and enough of its members have
    /// signed. The name alone proves nothing, since anyone can copy a published commission into a result.
    pub fn hold_against(&mut self, known: &Known) {
        let backing = match &self.election {
            Some(election) => known.backing(self.signatures.as_ref().unwrap_or(&Signatures::default()), election),
            // A parliamentary vote has no commission.
            None => Err(difference(self.record_file, "commission", say!("a signed election result"), say!("nothing"))),
        };
        match backing {
            Ok(backing) => {
                self.backing = Some(backing);
                self.require_signatures();
            }
            Err(other) => self.fail(CheckKind::Signatures, other),
        }
    }

    /// Fails the verification if the commission passed to [`hold_against`](Self::hold_against) does not have exactly
    /// `members` members.
    pub fn require_members(&mut self, members: u64) {
        if let Some(backing) = self.backing.take_if(|backing| backing.members != members) {
            let (expected, found) = (members.to_string(), backing.members.to_string());
            self.fail(CheckKind::Signatures, difference("record.json", "commission.members", expected, found));
        }
    }

    /// Fails the verification because inputs were supplied but could not be counted.
    pub fn reject_inputs(&mut self) {
        let (expected, found) = (say!("the files of this result"), say!("files that cannot be counted"));
        self.fail(CheckKind::Inputs, file_difference("--inputs", expected, found));
    }

    /// Fails the verification unless enough members of a known commission have signed. Keys that appear only in the
    /// result are not trusted.
    pub fn require_signatures(&mut self) {
        let shortfall = match self.backing {
            Some(backing) if backing.suffices() => return,
            Some(Backing { signed, must_sign, .. }) => difference(
                signatures::FOLDER,
                "",
                say!("{must_sign} member {must_sign|signature|signatures}"),
                signed.to_string(),
            ),
            None => {
                let expected = say!("the commission's keys from an independent source; pass them with --commission");
                difference("record.json", "commission", expected, say!("only the keys in the result itself"))
            }
        };
        self.fail(CheckKind::Signatures, shortfall);
    }

    /// Fails the verification unless the result is [certified](State::Certified) by a known commission, was recomputed
    /// from its inputs, and was decided by the law rather than by a custom rule.
    pub fn require_certified(&mut self) {
        self.require_signatures();
        let obstacle = match (&self.state, &self.other_edition) {
            (Some(State::Certified { .. }), _) => None,
            (_, Some(edition)) => {
                Some(("edition.name", say!("the law in force on the day of voting"), Message::same(edition)))
            }
            _ if self.provisional => Some(("provisional", say!("a certified result"), say!("a provisional one"))),
            // Missing signatures and open questions have already failed their own checks.
            _ => self.passed().then(|| ("", say!("a certified result"), say!("nothing"))),
        };
        if let Some((at, expected, found)) = obstacle {
            self.fail(CheckKind::Certified, difference("record.json", at, expected, found));
        }
        if !self.own_rules.is_empty() {
            let (expected, found) = (say!("outcomes decided by the law"), say!("a custom rule"));
            self.fail(CheckKind::Edition, difference("record.json", "election.contests", expected, found));
        }
        // Only the release that rendered a page can compare it, and the page adds nothing to the record.
        let is_foreign_page = |kind| kind == CheckKind::Page && self.other_release.is_some();
        for check in &mut self.checks {
            if check.status == Status::NotChecked && !is_foreign_page(check.kind) {
                let expected = if check.kind == CheckKind::Inputs {
                    say!("the input folder, passed with --inputs")
                } else {
                    say!("a completed check")
                };
                check.status = Status::Failed;
                check.difference = Some(file_difference(check.kind.name(), expected, say!("nothing")));
            }
        }
    }

    /// Checks a chain of earlier results, latest first. Each must verify, must be the one that its successor claims to
    /// replace, and must not reveal anyone's vote when combined with the result in the folder `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if a result cannot be read. A broken chain is reported as a failed check.
    pub fn follow(&mut self, out: &Path, formers: &[PathBuf]) -> Result<(), Error> {
        let mut expected_sha256 = self.replaces.clone();
        for former in formers {
            let earlier = verify(former, None)?;
            let (file, none) = (former.display().to_string(), || say!("nothing"));
            if earlier.record_sha256 != expected_sha256 {
                let found = earlier.record_sha256.map_or_else(none, Message::same);
                self.fail(
                    CheckKind::Former,
                    difference(&file, "SHA-256 record.json", expected_sha256.map_or_else(none, Message::same), found),
                );
                return Ok(());
            }
            if let Some(failed) = earlier.first_failure() {
                let found = failed.difference.as_ref().map_or_default(Difference::to_string);
                self.fail(CheckKind::Former, difference(&file, "", say!("a result that verifies"), &found));
                return Ok(());
            }
            // Skip this if the result has already failed, since its rows may be unreadable.
            let disclosed = if self.passed() { find_disclosure(former, out)? } else { None };
            if let Some(Disclosed { stations, .. }) = disclosed {
                let stations = stations.iter().map(Id::as_str).collect::<Vec<_>>().join("`, `");
                let (expected, found) =
                    (say!("no vote revealed by combining the two results"), say!("the votes of station `{stations}`"));
                self.fail(CheckKind::Former, difference(&file, "", expected, found));
                return Ok(());
            }
            expected_sha256 = earlier.replaces;
        }
        self.checks.push(Check { kind: CheckKind::Former, status: Status::Passed, difference: None });
        Ok(())
    }

    /// Marks a check as failed, keeping any earlier failure. An invalid signature, for example, is more informative
    /// than too few valid ones.
    fn fail(&mut self, kind: CheckKind, difference: Difference) {
        let (status, difference) = (Status::Failed, Some(difference));
        match self.checks.iter_mut().find(|check| check.kind == kind) {
            Some(check) if check.status == Status::Failed => {}
            Some(check) => (check.status, check.difference) = (status, difference),
            None => self.checks.push(Check { kind, status, difference }),
        }
    }

    /// Returns the first check that failed.
    pub fn first_failure(&self) -> Option<&Check> {
        self.checks.iter().find(|check| check.status == Status::Failed)
    }
}

/// One check of a verification.
#[derive(Clone, Debug)]
pub struct Check {
    /// The kind of check. Its description has the message key `check-<name>`.
    pub kind: CheckKind,
    /// The status of the check.
    pub status: Status,
    /// The first difference, if the check failed.
    pub difference: Option<Difference>,
}

/// The status of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The check ran and found no difference.
    Passed,
    /// The check ran and found a difference.
    Failed,
    /// The check could not run.
    NotChecked,
}

/// The property that a check verifies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckKind {
    /// The folder contains exactly the expected files.
    Files,
    /// `outputs.sha256` contains the digests of the other files.
    Outputs,
    /// The record is valid and in canonical form.
    Record,
    /// The record contains the digests of the other files.
    Digests,
    /// The station rows in `results.csv` add up to the record's sums and to the file's total rows.
    Sums,
    /// The hash trees over the station rows have the roots in the record.
    Roots,
    /// The member rows in `votes.csv` add up to the record's counts.
    Votes,
    /// The edition's parameters match their digest.
    Edition,
    /// Applying the law to the record's sums reproduces its outcomes and steps.
    Outcomes,
    /// `findings.csv` matches the record's findings.
    Findings,
    /// Rechecking every station's protocol raises exactly the findings in `findings.csv`.
    Relations,
    /// `rejected.csv` contains the rows that were set aside, and every input row is accounted for.
    Rejected,
    /// A certified result has no unaccepted blocking finding and no open question.
    Certified,
    /// `report.html` matches the page rendered from the record and the station rows.
    Page,
    /// `verify.html` matches the browser verifier of the release that wrote the result.
    SecondProgram,
    /// `inputs.sha256` lists the record's sources.
    InputsList,
    /// The corrections turn the earlier figures into the record's figures, with the effects that the record states.
    Corrections,
    /// Every signature file in the result is valid.
    Signatures,
    /// The inputs reproduce the result: byte for byte if this release wrote it, and otherwise in its figures and
    /// outcomes.
    Inputs,
    /// The earlier results form the chain of replacements that their records claim.
    Former,
    /// The audited result verifies and has the digest that the audit names.
    Audited,
    /// Recomputing the audit from the result, the seed and the counts reproduces it.
    Audit,
}

impl CheckKind {
    /// The checks for an election, in order.
    pub const OF_ELECTION: [Self; 18] = [
        Self::Files,
        Self::Outputs,
        Self::Record,
        Self::Digests,
        Self::Sums,
        Self::Roots,
        Self::Edition,
        Self::Outcomes,
        Self::Corrections,
        Self::Findings,
        Self::Relations,
        Self::Rejected,
        Self::Certified,
        Self::Page,
        Self::SecondProgram,
        Self::InputsList,
        Self::Signatures,
        Self::Inputs,
    ];

    /// The checks for a parliamentary vote, in order.
    pub const OF_VOTE: [Self; 14] = [
        Self::Files,
        Self::Outputs,
        Self::Record,
        Self::Digests,
        Self::Votes,
        Self::Edition,
        Self::Outcomes,
        Self::Findings,
        Self::Rejected,
        Self::Certified,
        Self::Page,
        Self::SecondProgram,
        Self::InputsList,
        Self::Inputs,
    ];

    /// The checks for an audit, in order.
    pub const OF_AUDIT: [Self; 6] =
        [Self::Files, Self::Record, Self::Digests, Self::Audited, Self::Audit, Self::Signatures];

    /// Returns the name used in message keys.
    pub fn name(self) -> &'static str {
        match self {
            Self::Files => "files",
            Self::Outputs => "outputs",
            Self::Record => "record",
            Self::Digests => "digests",
            Self::Sums => "sums",
            Self::Roots => "roots",
            Self::Votes => "votes",
            Self::Edition => "edition",
            Self::Outcomes => "outcomes",
            Self::Findings => "findings",
            Self::Relations => "relations",
            Self::Rejected => "rejected",
            Self::Certified => "certified",
            Self::Page => "page",
            Self::SecondProgram => "second-program",
            Self::InputsList => "inputs-list",
            Self::Corrections => "corrections",
            Self::Signatures => "signatures",
            Self::Inputs => "inputs",
            Self::Former => "former",
            Self::Audited => "audited",
            Self::Audit => "audit",
        }
    }
}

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

/// Verifies the result in the folder `out`. If `recomputed` is a certification rebuilt from the inputs, the result is
/// also compared with it.
///
/// Problems within the result are reported as failed checks.
///
/// # Errors
///
/// Returns an error if the folder cannot be read, if a later release wrote the result and this one cannot verify it, or
/// if the documents of `recomputed` cannot be rendered.
pub fn verify(out: &Path, recomputed: Option<&Certification>) -> Result<Verification, Error> {
    verify_stored(&StoredResult::read(out, &ELECTION)?, recomputed)
}

/// A result that has been read but not yet verified.
#[doc(hidden)]
pub struct Unverified(StoredResult<Record>);

impl Unverified {
    /// Reads the result in the folder `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if the folder cannot be read or the record needs a later release.
    pub fn at(out: &Path) -> Result<Self, Error> {
        StoredResult::read(out, &ELECTION).map(Self)
    }

    /// Loads a result from in-memory files, keyed by their paths within the result folder.
    ///
    /// # Errors
    ///
    /// Returns an error if the record needs a later release.
    pub fn of_files(files: &BTreeMap<String, Vec<u8>>) -> Result<Self, Error> {
        StoredResult::from_files(files, &ELECTION).map(Self)
    }

    /// Returns the record, if it is readable.
    pub fn record(&self) -> Option<&Record> {
        self.0.record()
    }

    /// Verifies the result, as [`verify`] does.
    ///
    /// # Errors
    ///
    /// Returns an error if a later release wrote the result and this one cannot verify it, or if the documents of
    /// `recomputed` cannot be rendered.
    pub fn verify(&self, recomputed: Option<&Certification>) -> Result<Verification, Error> {
        verify_stored(&self.0, recomputed)
    }
}

/// Verifies a result that is already in memory, so that the caller can go on to use exactly the bytes that were
/// checked.
pub(crate) fn verify_stored(
    stored: &StoredResult<Record>,
    recomputed: Option<&Certification>,
) -> Result<Verification, Error> {
    let signatures = stored.signatures(stored.record().and_then(|record| record.commission.as_ref()));
    let signed = signatures.as_ref().map_or_default(signer_ids);
    let rebuilt = match recomputed {
        None => None,
        Some(certification) => {
            let mut certification = certification.clone();
            if let Some(record) = stored.record() {
                // Merging rows is the publisher's choice, so follow the record.
                certification.secrecy.merging = record.merging();
            }
            let documents = Documents::of(&certification)?;
            if let Some(record) = stored.record().filter(|record| record.other_release().is_some()) {
                Some(Recomputed::Figures(check_figures(stored, record, &certification, &documents)))
            } else {
                // Only the page depends on the signers.
                let (record, results) = (documents.record(), documents.file("results.csv").unwrap_or_default());
                let unsigned = documents.file("report.html").unwrap_or_default().to_vec();
                let page =
                    expected_page(stored, unsigned, &signed, || documents::render_page(record, results, &signed))?;
                Some(Recomputed::Bytes(documents.bundle.with("report.html", page)))
            }
        }
    };
    // Omit the checks that do not apply: corrections if there are none, and signatures if there is no commission or
    // signature.
    let corrected = stored.record().is_some_and(|record| record.corrections.is_some());
    let applies = |kind: &CheckKind| match kind {
        CheckKind::Signatures => signatures.is_some(),
        CheckKind::Corrections => corrected,
        _ => true,
    };
    let kinds: Vec<_> = CheckKind::OF_ELECTION.into_iter().filter(applies).collect();
    let mut verification =
        stored.run_checks(&kinds, rebuilt.as_ref(), |stored, kind, record| match (kind, &signatures) {
            (CheckKind::Signatures, Some(signatures)) => Some(signatures.first_wrong().into()),
            (CheckKind::Page, _) => check_election_page(stored, record, &signed),
            _ => run_record_check(stored, kind, record),
        })?;
    verification.state = stored.record().map(|record| State::of(record, signatures.as_ref()));
    verification.signatures = signatures;
    Ok(verification)
}

/// Returns the page that a result should contain. This is normally the page that lists the signers. The unsigned page
/// is also accepted, because copying a signature into the folder leaves it in place and it states nothing false.
fn expected_page(
    stored: &StoredResult<Record>,
    unsigned: Vec<u8>,
    signed: &[Id],
    with_signatures: impl FnOnce() -> Result<Vec<u8>, Error>,
) -> Result<Vec<u8>, Error> {
    if signed.is_empty() || stored.file("report.html") == Some(&unsigned) { Ok(unsigned) } else { with_signatures() }
}

/// Checks `report.html` against the record, stations and signatures. Returns `None` if a required file is missing.
fn check_election_page(stored: &StoredResult<Record>, record: &Record, signed: &[Id]) -> Option<CheckOutcome> {
    let found = stored.file("report.html")?;
    // Unreadable rows already fail the sums check, and no page can be rendered without them.
    let counts = stored.counts(record)?.as_ref().ok()?;
    let rebuilt = html::render(record, counts, &[])
        .and_then(|unsigned| expected_page(stored, unsigned, signed, || html::render(record, counts, signed)));
    Some(check_page(found, rebuilt, record.other_release()))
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
    /// Returns the titles of the contests that are decided by a custom rule.
    fn own_rules(&self) -> Vec<Text>;
    /// Returns `true` if the record lists the original of a counted copy.
    fn counts_copy(&self) -> bool {
        false
    }
    /// Returns the election, if the record has one.
    fn election(&self) -> Option<&Election> {
        None
    }
}

impl Verifiable for Record {
    fn other_release(&self) -> Option<&str> {
        self.renewed_from.as_ref().map(|_| self.program.as_str())
    }

    fn outcome(&self, words: &Words) -> Vec<String> {
        who_won(self, words)
    }

    fn is_provisional(&self) -> bool {
        self.provisional
    }

    fn other_edition(&self) -> Option<&str> {
        self.is_what_if().then_some(&self.edition.name)
    }

    fn replaces(&self) -> Option<&str> {
        self.replaces.as_deref()
    }

    fn own_rules(&self) -> Vec<Text> {
        let custom = self.election.contests.iter().filter(|contest| matches!(contest.kind, ContestKind::Custom(_)));
        custom
            .map(|contest| titles::in_all_languages(|words| titles::contest(&self.election, contest, words)))
            .collect()
    }

    // A record does not mark an original, but the only other inputs without rows and columns are the definition, the
    // records of other results and an empty table of corrections.
    fn counts_copy(&self) -> bool {
        let is_definition_or_record = |source: &Source| {
            source.path == "election.toml" || Path::new(&source.path).extension().is_some_and(|end| end == "json")
        };
        let is_unread = |source: &&Source| source.rows_read == 0 && source.mappings.is_empty();
        let unread = self.sources.iter().filter(is_unread).filter(|source| !is_definition_or_record(source));
        let has_empty_corrections =
            self.corrections.as_ref().is_some_and(|table| table.made.is_empty() && table.withheld.is_empty());
        !self.mappings.is_empty() && unread.count() > usize::from(has_empty_corrections)
    }

    fn election(&self) -> Option<&Election> {
        Some(&self.election)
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
    fn counts(&self, record: &Record) -> Option<&Result<Vec<ContestCount>, Difference>> {
        let results = self.file("results.csv")?;
        Some(self.counts.get_or_init(|| results_csv::read(results, record).map_err(|reason| invalid_counts(&reason))))
    }

    /// Runs `check` on the station counts.
    fn check_counts(
        &self,
        record: &Record,
        check: impl FnOnce(&[ContestCount]) -> Option<Difference>,
    ) -> Option<CheckOutcome> {
        let counts = self.counts(record)?.as_ref();
        Some(counts.map_or_else(|difference| Some(difference.clone()), |counts| check(counts)).into())
    }
}

/// Returns the difference to report if the rows of `results.csv` cannot be parsed or summed.
fn invalid_counts(reason: &str) -> Difference {
    file_difference("results.csv", say!("rows that match the counts in record.json"), reason)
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
    fn from_files(all: &BTreeMap<String, Vec<u8>>, form: &'static Form) -> Result<Self, Error> {
        let (mut files, mut unexpected, mut signed) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (name, bytes) in all {
            match (form.file(name), name.split_once('/')) {
                (Some(file), _) => drop(files.insert(file, bytes.clone())),
                (_, Some((signatures::FOLDER, name))) => signed.push((name, &bytes[..])),
                _ if is_of_file_manager(name) => {}
                _ => unexpected.push(name.clone()),
            }
        }
        let signatures = (!signed.is_empty()).then(|| SignatureFiles::of_files(signed));
        Self::new(Path::new(""), form, files, unexpected, signatures)
    }

    fn new(
        out: &Path,
        form: &'static Form,
        files: BTreeMap<&'static str, Vec<u8>>,
        mut unexpected: Vec<String>,
        signatures: Option<SignatureFiles>,
    ) -> Result<Self, Error> {
        unexpected.sort();
        let record = match files.get(form.key_file).map(|bytes| read_record(bytes)) {
            Some(Err(later @ Unread::Later(_))) => return Err(later.at(out.join(form.key_file))),
            Some(Err(Unread::Misfit(misfit))) => Some(Err(misfit)),
            Some(Err(Unread::Form(error))) => Some(Err(file_difference(
                form.key_file,
                say!("a record (docs/development/record.md)"),
                error.to_string(),
            ))),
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
        Some(Signatures::of(files, self.file(self.form.key_file)?, commission))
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
        if let Some(later) = other_release.filter(|program| reading::is_later(program, PROGRAM))
            && checks.iter().any(|check| check.status == Status::Failed)
        {
            return Err(Unread::Later(later.to_owned()).at(self.out.join(self.form.key_file)));
        }
        Ok(Verification {
            checks,
            record_file: self.form.key_file,
            record_sha256: self.file(self.form.key_file).map(digest::sha256),
            provisional: record.is_some_and(Verifiable::is_provisional),
            other_edition: record.and_then(Verifiable::other_edition).map(str::to_owned),
            replaces: record.and_then(Verifiable::replaces).map(str::to_owned),
            own_rules: record.map_or_default(Verifiable::own_rules),
            state: None,
            signatures: None,
            backing: None,
            election: record.and_then(Verifiable::election).cloned(),
            outcome: record.map_or_default(translated_outcome),
            other_release: other_release.map(str::to_owned),
            counts_copy: record.is_some_and(Verifiable::counts_copy),
        })
    }

    fn check_file_names(&self) -> CheckOutcome {
        if let Some(missing) = self.form.files.iter().find(|name| !self.files.contains_key(*name)) {
            return CheckOutcome::Failed(file_difference(missing, say!("a file"), say!("nothing")));
        }
        match self.unexpected.first() {
            Some(stray) => CheckOutcome::Failed(file_difference(
                stray,
                say!("nothing"),
                say!("a file that is not part of a result"),
            )),
            None => CheckOutcome::Passed,
        }
    }

    fn outputs(&self) -> CheckOutcome {
        let Some(listed) = self.files.get(OUTPUTS) else { return CheckOutcome::NotChecked };
        let files: Vec<_> = self.files.iter().map(|(name, bytes)| (*name, bytes.clone())).collect();
        Difference::of_lines(OUTPUTS, &outputs(&files), listed).into()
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
    fn compare_with(&self, rebuilt: &Bundle) -> Option<Difference> {
        let others = self.form.files.iter().copied().chain(self.form.sometimes);
        let others = others.filter(|name| !["record.json", OUTPUTS].contains(name));
        let mut names = ["record.json"].into_iter().chain(others).chain([OUTPUTS]);
        names.find_map(|name| match (rebuilt.file(name), self.file(name)) {
            (None, None) => None,
            (Some(_), None) => Some(file_difference(name, say!("a file"), say!("nothing"))),
            (None, Some(_)) => Some(file_difference(name, say!("nothing"), say!("a file"))),
            (Some(expected), Some(found)) => {
                let difference = if name == "record.json" { record_difference(expected, found) } else { None };
                difference.or_else(|| Difference::of_lines(name, expected, found))
            }
        })
    }
}

/// Returns the outcome lines of a record in all languages.
fn translated_outcome<R: Verifiable>(record: &R) -> Vec<Text> {
    let [kk, ru, en] =
        [Language::Kazakh, Language::Russian, Language::English].map(|language| record.outcome(&Words::of(language)));
    let lines = kk.into_iter().zip(ru).zip(en);
    lines.map(|((kk, ru), en)| Text { kk: Some(kk), ru: Some(ru), en: Some(en) }).collect()
}

/// Parses a record and checks that it is in canonical form.
fn read_record<R: Verifiable>(bytes: &[u8]) -> Result<R, Unread> {
    let record: R = reading::read(bytes)?;
    let found: Value = serde_json::from_slice(bytes).map_err(Unread::Form)?;
    // Another release may write fields unknown to this one, but uses the same canonical form.
    let canonical = match record.other_release() {
        Some(_) => canonical::to_bytes(&found, R::FILE),
        None => canonical::to_bytes(&record, R::FILE),
    };
    let canonical = canonical.map_err(|error| {
        Unread::Misfit(file_difference(R::FILE, say!("numbers that fit in a record"), error.to_string()))
    })?;
    let difference = match serde_json::from_slice(&canonical) {
        Ok(expected) if expected != found => Difference::of_json(R::FILE, &expected, &found),
        // The values are equal, so only whitespace, order or duplicate keys can differ.
        _ => Difference::of_lines(R::FILE, &canonical, bytes)
            .map(|difference| Difference { at: say!("canonical form (RFC 8785)"), ..difference }),
    };
    difference.map_or(Ok(record), |difference| Err(Unread::Misfit(difference)))
}

/// Runs an election check that needs the record. Returns `None` if a required file is missing.
fn run_record_check(stored: &StoredResult<Record>, kind: CheckKind, record: &Record) -> Option<CheckOutcome> {
    Some(match kind {
        CheckKind::Digests => stored.check_digests(&[
            ("results.csv", "digests.results_csv", &record.digests.results_csv),
            ("findings.csv", "digests.findings_csv", &record.digests.findings_csv),
            ("rejected.csv", "digests.rejected_csv", &record.digests.rejected_csv),
            ("inputs.sha256", "digests.inputs_sha256", &record.digests.inputs_sha256),
        ]),
        CheckKind::Sums => {
            let results = stored.file("results.csv")?;
            stored.check_counts(record, |counts| check_sums(results, counts, record))?
        }
        CheckKind::Roots => stored.check_counts(record, |counts| check_roots(counts, record))?,
        CheckKind::Edition => check_edition(&record.edition).into(),
        CheckKind::Outcomes => {
            let edition = record.edition.law()?;
            check_outcomes(record, edition).into()
        }
        CheckKind::Corrections => stored.check_counts(record, |counts| corrections::check(record, counts))?,
        CheckKind::Findings => {
            let election = Some(&record.election);
            let stored_findings = record.stored_findings.as_ref().unwrap_or(&record.findings);
            check_findings(stored.file("findings.csv")?, record, (stored_findings, &record.acceptances), election)
                .into()
        }
        CheckKind::Relations => {
            let findings = stored.file("findings.csv")?;
            stored.check_counts(record, |counts| check_relations(counts, findings, record))?
        }
        CheckKind::Rejected => {
            check_rejected(stored.file("rejected.csv")?, record.findings.rows_set_aside, &record.sources).into()
        }
        CheckKind::Certified => check_certified(record).into(),
        CheckKind::SecondProgram => check_browser_verifier(stored.file("verify.html")?, record.other_release()),
        CheckKind::InputsList => check_inputs_list(stored.file("inputs.sha256")?, &record.sources).into(),
        _ => return None,
    })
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
        if let Some(difference) = Difference::of_json("record.json", &expected, &found) {
            return Some(difference);
        }
    }
    Difference::of_json("record.json", &expected, &found)
}

fn check_sums(bytes: &[u8], counts: &[ContestCount], record: &Record) -> Option<Difference> {
    if let Some(difference) = counts.iter().find_map(check_row_order) {
        return Some(difference);
    }
    let mut added = Vec::new();
    for (count, recorded) in counts.iter().zip(&record.sums) {
        match count.sums() {
            // Stations have no transfer paths. The outcomes check compares the paths with the sums.
            Ok(sums) => added.push(ContestSums { paths: recorded.paths.clone(), ..sums }),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    if added != record.sums {
        return json_difference("sums", &added, &record.sums);
    }
    match results_csv::write(&record.election, counts, &added) {
        Ok(expected) => Difference::of_lines("results.csv", &expected, bytes),
        Err(error) => Some(invalid_counts(&error.to_string())),
    }
}

/// Finds the first station row that is out of order or a duplicate.
fn check_row_order(count: &ContestCount) -> Option<Difference> {
    let key = |row: &StationCount| (row.constituency.clone(), row.station.clone());
    let pair = count.stations.windows(2).find(|pair| key(&pair[0]) >= key(&pair[1]))?;
    let at = say!("contest `{}`, station `{}`", count.contest, pair[1].station);
    let expected = say!("a row that sorts after station `{}`", pair[0].station);
    Some(difference(
        "results.csv",
        &at,
        expected,
        if key(&pair[0]) == key(&pair[1]) { say!("a duplicate row") } else { say!("a row that sorts before it") },
    ))
}

/// Rebuilds the hash trees from the station rows and compares their roots.
fn check_roots(counts: &[ContestCount], record: &Record) -> Option<Difference> {
    match tree::roots(&record.election, counts, &record.secrecy.merged) {
        Ok(rebuilt) if rebuilt == record.roots => None,
        Ok(rebuilt) => json_difference("roots", &rebuilt, &record.roots),
        Err(error) => Some(file_difference("results.csv", say!("figures that can be added up"), error.to_string())),
    }
}

fn check_edition(recorded: &Edition) -> Option<Difference> {
    let Some(law) = recorded.law() else {
        return Some(difference(
            "record.json",
            "edition.name",
            say!("a version of the law that this program knows"),
            &recorded.name,
        ));
    };
    let known = Edition::of(law).ok()?;
    (known != *recorded).then(|| json_difference("edition", &known, recorded)).flatten()
}

/// Checks that `findings.csv` matches the record's findings and acceptances.
pub(crate) fn check_findings(
    bytes: &[u8],
    record: &impl Verifiable,
    (recorded, acceptances): (&FindingsRecord, &[Acceptance]),
    election: Option<&Election>,
) -> Option<Difference> {
    if let Some(difference) = cell::misfit("findings.csv", &findings_csv::HEADER, bytes) {
        return Some(difference);
    }
    let (counts, found) = match findings_csv::parse_counts(bytes, acceptances)
        .and_then(|counts| Ok((counts, findings_csv::extract_listed(bytes)?)))
    {
        Ok(read) => read,
        Err(reason) => return Some(file_difference("findings.csv", say!("rows of remarks"), &reason)),
    };
    if counts != recorded.counts {
        return json_difference("findings.counts", &counts, &recorded.counts);
    }
    let (listed, due) = (recorded.listed.len(), csv::Reader::from_reader(&found[..]).records().count());
    if listed != due {
        return Some(difference(
            "record.json",
            "findings.listed",
            say!("{due} {due|remark|remarks}"),
            listed.to_string(),
        ));
    }
    match findings_csv::write(&recorded.listed, election) {
        // Another release may word the same findings differently.
        Ok(listed) if record.other_release().is_some() && findings_csv::eq_ignoring_messages(&found, &listed) => None,
        Ok(listed) => Difference::of_lines("findings.csv", &listed, &found),
        Err(error) => Some(file_difference("findings.csv", say!("the remarks in record.json"), error.to_string())),
    }
}

/// Checks that `rejected.csv` contains the rows that were set aside and that every input row is accounted for.
pub(crate) fn check_rejected(bytes: &[u8], rows_set_aside: u64, sources: &[Source]) -> Option<Difference> {
    if let Some(difference) = cell::misfit("rejected.csv", &rejected_csv::HEADER, bytes) {
        return Some(difference);
    }
    let found = match rejected_csv::rows(bytes) {
        Ok(rows) => rows,
        Err(error) => {
            return Some(file_difference("rejected.csv", say!("rows that were set aside"), error.to_string()));
        }
    };
    let rows = found.values().fold(0_u64, |all, rows| all.saturating_add(*rows));
    if rows != rows_set_aside {
        let found = rows_set_aside.to_string();
        return Some(difference("record.json", "findings.rows_set_aside", rows.to_string(), &found));
    }
    let mut aside: BTreeMap<String, u64> = BTreeMap::new();
    for (index, source) in sources.iter().enumerate() {
        if source.rows_counted.checked_add(source.rows_set_aside) != Some(source.rows_read) {
            let at = format!("sources[{index}].rows_read");
            let expected = say!("{} counted + {} set aside", source.rows_counted, source.rows_set_aside);
            return Some(difference("record.json", &at, expected, source.rows_read.to_string()));
        }
        // Sheets of the same workbook are separate sources with the same path.
        if source.rows_set_aside > 0 {
            let rows = aside.entry(source.path.clone()).or_default();
            *rows = rows.saturating_add(source.rows_set_aside);
        }
    }
    if aside == found { None } else { json_difference("sources, rows_set_aside by path", &found, &aside) }
}

/// Rechecks every station's protocol. Moving votes between stations leaves all sums unchanged, but is detected here if
/// it makes a protocol inconsistent.
fn check_relations(counts: &[ContestCount], findings: &[u8], record: &Record) -> Option<Difference> {
    let withheld: BTreeSet<(&str, &str)> = merged_stations(record).collect();
    let mut expected = Vec::new();
    for (contest, station) in
        counts.iter().flat_map(|count| count.stations.iter().map(|station| (&count.contest, station)))
    {
        // The individual protocols of a merged row cannot be rechecked. Findings have no constituency, so a station of
        // the same name in another constituency must be skipped too.
        if station.count.stations > 1 || withheld.contains(&(contest.as_str(), station.station.as_str())) {
            continue;
        }
        let votes_each = record.election.contest(contest).map_or(1, |contest| contest.votes_each);
        match relations::contradictions(&station.count, votes_each) {
            Ok(contradictions_found) => expected.extend(
                contradictions_found.iter().map(|finding| StationFinding::new(finding, contest, &station.station)),
            ),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    for ((contest, count), bound) in record.election.contests.iter().zip(counts).zip(&record.secrecy.min_ballots) {
        match secrecy::findings(contest, count, *bound) {
            Ok(revealing) => expected
                .extend(revealing.iter().map(|(row, revealing)| StationFinding::new(revealing, &contest.id, row))),
            Err(overflow) => return Some(invalid_counts(&overflow.to_string())),
        }
    }
    let codes: Vec<Code> = relations::CODES.into_iter().chain(saylau_tally::secrecy::CODES).collect();
    let mut found = match findings_csv::parse_station_findings(findings, &codes) {
        Ok(found) => found,
        Err(reason) => return Some(file_difference("findings.csv", say!("rows that can be read"), &reason)),
    };
    let is_secrecy_code = |entry: &String| saylau_tally::secrecy::CODES.iter().any(|code| *entry == *code);
    found.retain(|entry| {
        is_secrecy_code(&entry.code) || !withheld.contains(&(entry.contest.as_str(), entry.station.as_str()))
    });
    if record.other_release().is_some() {
        expected.retain(|entry| relations::ADDED.iter().all(|code| entry.code != *code) || found.contains(entry));
    }
    expected.sort_unstable();
    found.sort_unstable();
    let place = expected.iter().zip(&found).take_while(|(expected, found)| expected == found).count();
    let (expected, found) = (expected.get(place), found.get(place));
    // Both lists are sorted, so the smaller entry is the one that is missing from the other list.
    let unmatched = expected.into_iter().chain(found).min()?;
    let same = |entry: &&StationFinding| {
        (&entry.contest, &entry.station, &entry.code) == (&unmatched.contest, &unmatched.station, &unmatched.code)
    };
    let describe = |entry: Option<&StationFinding>| {
        entry.filter(same).map_or_else(|| say!("nothing"), |entry| Message::same(entry.to_string()))
    };
    let at = say!("contest `{}`, station `{}`", unmatched.contest, unmatched.station);
    Some(difference("findings.csv", &at, describe(expected), describe(found)))
}

/// Returns the contest and name of every station in a merged row.
fn merged_stations(record: &Record) -> impl Iterator<Item = (&str, &str)> {
    let rows = record.secrecy.merged.iter();
    rows.flat_map(|row| row.stations.iter().map(|station| (row.contest.as_str(), station.as_str())))
}

fn check_certified(record: &Record) -> Option<Difference> {
    if record.provisional {
        return None;
    }
    let (blocking, accepted) = record.findings.of_severity(Severity::Blocking);
    if accepted < blocking {
        let found = say!("{open} unaccepted blocking {open|error|errors}", open = blocking - accepted);
        return Some(difference("record.json", "findings.counts", say!("0 in a certified result"), &found));
    }
    if let Some(contest) = record.election.contests.iter().find(|contest| record.missing(&contest.id).is_some()) {
        let at = say!("expected, contest `{}`", contest.id);
        return Some(difference("record.json", &at, say!("every station"), say!("missing stations")));
    }
    let open = record.results.iter().position(|result| !certification::is_resolved(result))?;
    Some(difference("record.json", format!("results[{open}]"), say!("an outcome"), say!("an open question")))
}

/// Decides the election again from the record's sums, using this program's own copy of the named edition.
fn check_outcomes(record: &Record, edition: &law::Edition) -> Option<Difference> {
    match law::decide_election(&record.election, &record.sums, &record.decisions, edition) {
        Ok(rebuilt) if rebuilt == record.results => record.nearness_differs(edition),
        Ok(rebuilt) => json_difference("results", &rebuilt, &record.results),
        Err(error) => Some(difference("record.json", "results", error.to_string(), "outcomes")),
    }
}

/// Returns the first difference in figures or outcomes between the recomputed result and one written by another
/// release.
fn check_figures(
    stored: &StoredResult<Record>,
    record: &Record,
    now: &Certification,
    rebuilt: &Documents,
) -> Option<Difference> {
    let rebuilt_record = rebuilt.record();
    check_same_inputs(&record.sources, now.sources)
        .or_else(|| json_difference("election", &rebuilt_record.election, &record.election))
        .or_else(|| json_difference("sums", &rebuilt_record.sums, &record.sums))
        .or_else(|| Difference::of_lines("results.csv", rebuilt.file("results.csv")?, stored.file("results.csv")?))
        .or_else(|| json_difference("results", &rebuilt_record.results, &record.results))
}

/// Finds the first input that has changed. Digests that were withheld are ignored.
pub(crate) fn check_same_inputs(recorded: &[Source], now: &[Source]) -> Option<Difference> {
    let digests = |sources: &[Source]| {
        sources.iter().map(|source| (source.path.clone(), source.sha256.clone())).collect::<BTreeMap<_, _>>()
    };
    let (recorded, mut now) = (digests(recorded), digests(now));
    for (path, sha256) in &mut now {
        if recorded.get(path).is_some_and(String::is_empty) {
            sha256.clear();
        }
    }
    json_difference("sources, SHA-256 by path", &now, &recorded)
}

/// Compares `report.html` with the page rendered now. A differing page from another release is reported as not checked.
pub(crate) fn check_page(bytes: &[u8], rebuilt: Result<Vec<u8>, Error>, other_release: Option<&str>) -> CheckOutcome {
    match rebuilt {
        Ok(expected) if other_release.is_some() && expected != bytes => CheckOutcome::NotChecked,
        Ok(expected) => Difference::of_lines("report.html", &expected, bytes).into(),
        Err(error) => CheckOutcome::Failed(file_difference(
            "report.html",
            say!("the page rendered from record.json"),
            error.to_string(),
        )),
    }
}

/// Checks that `verify.html` is the browser verifier of the release that wrote the result.
pub(crate) fn check_browser_verifier(bytes: &[u8], other_release: Option<&str>) -> CheckOutcome {
    let Some(program) = other_release.filter(|_| bytes != BROWSER_VERIFIER.as_bytes()) else {
        return Difference::of_lines("verify.html", BROWSER_VERIFIER.as_bytes(), bytes).into();
    };
    if reading::is_later(program, PROGRAM) {
        return CheckOutcome::NotChecked;
    }
    let found = digest::sha256(bytes);
    if RELEASED_VERIFIERS.contains(&(program, &found)) {
        return CheckOutcome::Passed;
    }
    CheckOutcome::Failed(file_difference(
        "verify.html",
        say!("the verification page of {program}"),
        say!("a different file"),
    ))
}

/// Checks that `inputs.sha256` lists the record's sources.
pub(crate) fn check_inputs_list(bytes: &[u8], sources: &[Source]) -> Option<Difference> {
    Difference::of_lines("inputs.sha256", &digest::list_of(sources), bytes)
}

pub(crate) fn file_difference(file: &str, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    difference(file, "", expected, found)
}
