//! Checks a result without trusting anything in it.
//!
//! Without the inputs, every file is made again from what the others say: the sums from the rows of stations, the outcomes
//! from the sums and the law, the page from the record and the rows. With the inputs the whole result is made anew and compared byte by
//! byte. A check that could not be made says so; it never counts as passed.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use serde_json::Value;

use saylau_tally::commission::Commission;
use saylau_tally::count::{ContestCount, ContestSums, StationCount};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::finding::{Acceptance, Code, Severity, Source};
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::{Id, Language, Text, is_of_file_manager};
use saylau_tally::{law, relations};

use crate::documents::{self, Documents, ELECTION, SECOND_PROGRAM, disclosed};
use crate::findings_csv::{self, OfStation};
use crate::html;
use crate::releases::SECOND_PROGRAMS;
use crate::signing::signed_by;
use crate::terminal::summary::who_won;
use crate::view::titles;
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
use saylau_record::{canonical, cell, corrections, digest, rejected_csv, results_csv, secrecy, tree};
use saylau_words::Words;

/// What a verification found.
#[derive(Clone, Debug)]
pub struct Verification {
    /// The checks in the order they were made.
    pub checks: Vec<Check>,
    /// The file of the record: `record.json`, or `audit.json` of an audit.
    pub record_file: &'static str,
    /// The SHA-256 digest of the record that was checked, where there is one.
    pub record_sha256: Option<String>,
    /// Whether the result says of itself that it is provisional.
    pub provisional: bool,
    /// The edition of the law that decided, where it is not the one in force on the day of voting.
    pub other_edition: Option<String>,
    /// The SHA-256 digest of the record that this one says it replaces.
    pub replaces: Option<String>,
    /// The contests that a rule of their own decides, and no law of Kazakhstan.
    pub own_rules: Vec<Text>,
    /// Who signed, where the record names a commission or there are signatures.
    pub signatures: Option<Signatures>,
    /// What the signatures are worth by a commission that is known from elsewhere, where one was named.
    pub backing: Option<Backing>,
    /// The election that the result is of, where it is of one and its record can be read.
    pub election: Option<Election>,
    /// What came of it by the record, a line each: whoever reads this need not believe a page.
    pub outcome: Vec<Text>,
    /// The program that wrote the result, where it is another release than this one.
    pub other_release: Option<String>,
}

impl Verification {
    /// Whether no check failed.
    pub fn passed(&self) -> bool {
        !self.checks.iter().any(|check| check.status == Status::Failed)
    }

    /// Holds the signatures against a commission that is known from elsewhere than the result. A result that names another one fails.
    pub fn hold_against(&mut self, known: &Known) {
        let Some(election) = &self.election else { return };
        match known.backing(self.signatures.as_ref().unwrap_or(&Signatures::default()), election) {
            Ok(backing) => self.backing = Some(backing),
            Err(other) => self.fail(CheckKind::Signatures, other),
        }
    }

    /// Makes it a failure that fewer members of a commission signed than must. Keys that only the result names are nobody's.
    pub fn require_signatures(&mut self) {
        let shortfall = match self.backing {
            Some(backing) if backing.suffices() => return,
            Some(Backing { signed, must_sign, .. }) => difference(
                signatures::FOLDER,
                "",
                say!("{must_sign} {must_sign|member|members} who signed"),
                signed.to_string(),
            ),
            None => {
                let expected =
                    say!("keys of the commission from elsewhere than the result; name them with --commission");
                difference("record.json", "commission", expected, say!("what the result says of itself"))
            }
        };
        self.fail(CheckKind::Signatures, shortfall);
    }

    /// Makes everything a failure that keeps this from being the certified result: made again from the inputs, decided by the law in force, with
    /// nothing open, and signed by enough members of a known commission.
    pub fn require_certified(&mut self) {
        self.require_signatures();
        let stands = |at: &str, expected: Message, found: Message| difference("record.json", at, expected, found);
        if self.provisional {
            self.fail(
                CheckKind::Certified,
                stands("provisional", say!("a certified result"), say!("a provisional one")),
            );
        }
        if let Some(edition) = self.other_edition.clone() {
            self.fail(
                CheckKind::Certified,
                stands("edition.name", say!("the law in force on the day of voting"), Message::same(edition)),
            );
        }
        if !self.own_rules.is_empty() {
            self.fail(
                CheckKind::Certified,
                stands("election.contests", say!("outcomes decided by the law"), say!("a rule of its own")),
            );
        }
        // Only the release that wrote a page can compare it, and nothing on it is more than the record says.
        let page_of_another = |kind| kind == CheckKind::Page && self.other_release.is_some();
        for check in &mut self.checks {
            if check.status == Status::NotChecked && !page_of_another(check.kind) {
                let expected = if check.kind == CheckKind::Inputs {
                    say!("their folder, named with --inputs")
                } else {
                    say!("this check made")
                };
                check.status = Status::Failed;
                check.difference = Some(whole_file(check.kind.name(), expected, say!("nothing")));
            }
        }
    }

    /// Follows the chain of former results, the latest first: each verifies, is the one that the result after it says it replaces, and tells nobody's
    /// vote with the one in the folder `out`.
    pub fn follow(&mut self, out: &Path, formers: &[PathBuf]) -> Result<(), Error> {
        let mut named = self.replaces.clone();
        for former in formers {
            let held = verify(former, None)?;
            let (file, none) = (former.display().to_string(), || say!("nothing"));
            if held.record_sha256 != named {
                let found = held.record_sha256.map_or_else(none, Message::same);
                self.fail(
                    CheckKind::Former,
                    difference(&file, "SHA-256 record.json", named.map_or_else(none, Message::same), found),
                );
                return Ok(());
            }
            if let Some(failed) = held.first_failure() {
                let found = failed.difference.as_ref().map(Difference::to_string).unwrap_or_default();
                self.fail(CheckKind::Former, difference(&file, "", say!("a result that verifies"), &found));
                return Ok(());
            }
            // What is wrong with the rows of the result itself was said.
            let disclosed = if self.passed() { disclosed(former, out)? } else { None };
            if let Some(Disclosed { stations, .. }) = disclosed {
                let stations = stations.iter().map(Id::as_str).collect::<Vec<_>>().join("`, `");
                let (expected, found) =
                    (say!("no vote told by both results together"), say!("that of station `{stations}`"));
                self.fail(CheckKind::Former, difference(&file, "", expected, found));
                return Ok(());
            }
            named = held.replaces;
        }
        self.checks.push(Check { kind: CheckKind::Former, status: Status::Passed, difference: None });
        Ok(())
    }

    /// Makes a check fail, unless it did already: what is wrong with a signature, say, tells more than that too few are right.
    fn fail(&mut self, kind: CheckKind, difference: Difference) {
        let (status, difference) = (Status::Failed, Some(difference));
        match self.checks.iter_mut().find(|check| check.kind == kind) {
            Some(check) if check.status == Status::Failed => {}
            Some(check) => (check.status, check.difference) = (status, difference),
            None => self.checks.push(Check { kind, status, difference }),
        }
    }

    /// The first check that failed.
    pub fn first_failure(&self) -> Option<&Check> {
        self.checks.iter().find(|check| check.status == Status::Failed)
    }
}

/// One check of a verification.
#[derive(Clone, Debug)]
pub struct Check {
    /// What was checked; documents look it up as `check-<name>`.
    pub kind: CheckKind,
    /// How it went.
    pub status: Status,
    /// What differs, where something does.
    pub difference: Option<Difference>,
}

/// How a check went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// It was made, and nothing differs.
    Passed,
    /// It was made, and something differs.
    Failed,
    /// It could not be made.
    NotChecked,
}

/// What is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckKind {
    /// The folder holds its files and nothing else.
    Files,
    /// `outputs.sha256` has the digests of the other files.
    Outputs,
    /// The record is one, in canonical form.
    Record,
    /// The record has the digests of the other files.
    Digests,
    /// The rows of stations in `results.csv` add up to the record's sums, and its other rows to them.
    Sums,
    /// The tree over the rows of stations gives the record's roots.
    Roots,
    /// The rows of members in `votes.csv` add up to the record's counts.
    Votes,
    /// The edition's parameters have their digest.
    Edition,
    /// The law, run again on the record's sums, gives the record's outcomes and steps.
    Outcomes,
    /// `findings.csv` has the record's findings.
    Findings,
    /// The lines of every station's protocol, looked at again, raise the findings of `findings.csv` and no others.
    Relations,
    /// `rejected.csv` has the rows that were set aside, and every row is accounted for.
    Rejected,
    /// A certified result has no blocking finding left open and no open question.
    Certified,
    /// `report.html` is the page of the record and of the rows of stations.
    Page,
    /// `verify.html` is the second program as the release that wrote the result has it.
    SecondProgram,
    /// `inputs.sha256` lists the record's sources.
    InputsList,
    /// The corrections lead from the figures before them to those of the record, and change what the record says.
    Corrections,
    /// Every file beside the result that claims to be a signature of it is one.
    Signatures,
    /// The inputs give this result: byte for byte where this release wrote it, else the same figures and outcomes.
    Inputs,
    /// The former results are those that this one and they say they replace.
    Former,
    /// The result that was audited is the one whose digest the audit names, and verifies.
    Audited,
    /// The audit, made again from the result, the seed and the counts, is the same.
    Audit,
}

impl CheckKind {
    /// The checks of an election, in the order they are made.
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

    /// The checks of a vote, in the order they are made.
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

    /// The checks of an audit, in the order they are made.
    pub const OF_AUDIT: [Self; 6] =
        [Self::Files, Self::Record, Self::Digests, Self::Audited, Self::Audit, Self::Signatures];

    /// The name under which the words are found.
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

/// How one check went: passed, failed with the first difference, or not made for lack of something.
pub(crate) enum Finding {
    Passed,
    Failed(Difference),
    NotChecked,
}

impl From<Option<Difference>> for Finding {
    fn from(difference: Option<Difference>) -> Self {
        difference.map_or(Self::Passed, Self::Failed)
    }
}

/// Checks the result in the folder `out`; with `recomputed`, made anew from the inputs, also against them.
///
/// An error means that the folder could not be read at all. Everything that is wrong inside it is a failed check.
pub fn verify(out: &Path, recomputed: Option<&Certification>) -> Result<Verification, Error> {
    verify_held(&Held::read(out, &ELECTION)?, recomputed)
}

/// A result as it was read, which is yet to be checked.
#[doc(hidden)]
pub struct Unverified(Held<Record>);

impl Unverified {
    /// The one in a folder.
    pub fn at(out: &Path) -> Result<Self, Error> {
        Held::read(out, &ELECTION).map(Self)
    }

    /// The one that has these files, by their names in its folder.
    pub fn of_files(files: &BTreeMap<String, Vec<u8>>) -> Result<Self, Error> {
        Held::of_files(files, &ELECTION).map(Self)
    }

    /// Its record, where that can be read.
    pub fn record(&self) -> Option<&Record> {
        self.0.record()
    }

    /// Does what [`verify`] does.
    pub fn verify(&self, recomputed: Option<&Certification>) -> Result<Verification, Error> {
        verify_held(&self.0, recomputed)
    }
}

/// Checks a result that was read, so that whoever goes on with its bytes goes on with those that were checked.
pub(crate) fn verify_held(held: &Held<Record>, recomputed: Option<&Certification>) -> Result<Verification, Error> {
    let signatures = held.signatures(held.record().and_then(|record| record.commission.as_ref()));
    let signed = signatures.as_ref().map(signed_by).unwrap_or_default();
    let anew = match recomputed {
        None => None,
        Some(certification) => {
            let mut certification = certification.clone();
            if let Some(record) = held.record() {
                // Whether rows are merged is a choice of those who publish, and the record says what they chose.
                certification.merge_small = !record.secrecy.merged.is_empty();
            }
            let documents = Documents::of(&certification)?;
            if let Some(record) = held.record().filter(|record| record.other_release().is_some()) {
                Some(Anew::Figures(figures(held, record, &certification, &documents)))
            } else {
                // Who signed stands on the page and nowhere else.
                let (record, results) = (documents.record(), documents.file("results.csv").unwrap_or_default());
                let unsigned = documents.file("report.html").unwrap_or_default().to_vec();
                let page = page_held(held, unsigned, &signed, || documents::page(record, results, &signed))?;
                Some(Anew::Bytes(documents.bundle.with("report.html", page)))
            }
        }
    };
    // A result without corrections, or that nobody was to sign and nobody signed, has no check that would have nothing to look at.
    let corrected = held.record().is_some_and(|record| record.corrections.is_some());
    let is_made = |kind: &CheckKind| match kind {
        CheckKind::Signatures => signatures.is_some(),
        CheckKind::Corrections => corrected,
        _ => true,
    };
    let kinds: Vec<_> = CheckKind::OF_ELECTION.into_iter().filter(is_made).collect();
    let mut verification =
        held.verification(&kinds, anew.as_ref(), |held, kind, record| match (kind, &signatures) {
            (CheckKind::Signatures, Some(signatures)) => Some(signatures.first_wrong().into()),
            (CheckKind::Page, _) => own_page(held, record, &signed),
            _ => against_record(held, kind, record),
        })?;
    verification.signatures = signatures;
    Ok(verification)
}

/// The page that a result should have: the one that says who signed, or the one from before anybody did, where that is held. Whoever only copied a
/// signature into the folder has left that one, and it says nothing false.
fn page_held(
    held: &Held<Record>,
    unsigned: Vec<u8>,
    signed: &[Id],
    with_signatures: impl FnOnce() -> Result<Vec<u8>, Error>,
) -> Result<Vec<u8>, Error> {
    if signed.is_empty() || held.file("report.html") == Some(&unsigned) { Ok(unsigned) } else { with_signatures() }
}

/// Whether `report.html` is the page of the record, the stations and the signatures; `None` where one of the files is missing.
fn own_page(held: &Held<Record>, record: &Record, signed: &[Id]) -> Option<Finding> {
    let found = held.file("report.html")?;
    // Rows that cannot be read are the failure of the check of sums; without them there is no page to compare with.
    let counts = held.counts(record)?.as_ref().ok()?;
    let anew = html::render(record, counts, &[])
        .and_then(|unsigned| page_held(held, unsigned, signed, || html::render(record, counts, signed)));
    Some(page(found, anew, record.other_release()))
}

/// What was made again from the inputs.
pub(crate) enum Anew {
    /// Every file of the result, to be the same byte for byte.
    Bytes(Bundle),
    /// The first difference from a result of another release, whose files have other words.
    Figures(Option<Difference>),
}

/// A record as verification needs it.
pub(crate) trait Recorded: Stored {
    /// The program that wrote the record, where it is another release than this one.
    fn other_release(&self) -> Option<&str> {
        None
    }
    /// What came of it, in a few lines.
    fn outcome(&self, _: &Words) -> Vec<String> {
        Vec::new()
    }
    /// Whether the result says of itself that it is provisional.
    fn is_provisional(&self) -> bool;
    /// The edition of the law that decided, where it is not the one in force on the day of voting.
    fn other_edition(&self) -> Option<&str>;
    /// The SHA-256 digest of the record that this one says it replaces.
    fn replaces(&self) -> Option<&str> {
        None
    }
    /// The contests that a rule of their own decides.
    fn own_rules(&self) -> Vec<Text>;
    /// The election, where the record names one.
    fn election(&self) -> Option<&Election> {
        None
    }
}

impl Recorded for Record {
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
        let own = self.election.contests.iter().filter(|contest| matches!(contest.kind, ContestKind::Custom(_)));
        own.map(|contest| titles::in_all_languages(|words| titles::contest(&self.election, contest, words))).collect()
    }

    fn election(&self) -> Option<&Election> {
        Some(&self.election)
    }
}

/// What a folder holds, with its record where that can be read.
pub(crate) struct Held<R> {
    out: PathBuf,
    form: &'static Form,
    files: BTreeMap<&'static str, Vec<u8>>,
    /// The names of other files that stand beside them.
    strays: Vec<String>,
    /// The record, or what keeps its file from being one; absent where the file is.
    record: Option<Result<R, Difference>>,
    /// What stands in the folder of signatures; absent where there is none.
    signatures: Option<SignatureFiles>,
    /// The counts in `results.csv`, once they have been read.
    counts: OnceLock<Result<Vec<ContestCount>, Difference>>,
}

impl Held<Record> {
    /// The counts that the rows of stations hold, or why they hold none; `None` where their file is missing.
    fn counts(&self, record: &Record) -> Option<&Result<Vec<ContestCount>, Difference>> {
        let results = self.file("results.csv")?;
        Some(self.counts.get_or_init(|| results_csv::read(results, record).map_err(|reason| no_counts(&reason))))
    }

    /// A check of the counts.
    fn check_counts(
        &self,
        record: &Record,
        check: impl FnOnce(&[ContestCount]) -> Option<Difference>,
    ) -> Option<Finding> {
        let counts = self.counts(record)?.as_ref();
        Some(counts.map_or_else(|difference| Some(difference.clone()), |counts| check(counts)).into())
    }
}

/// What `results.csv` is where its rows cannot be read or added up.
fn no_counts(reason: &str) -> Difference {
    whole_file("results.csv", say!("rows of the counts in record.json"), reason)
}

impl<R: Recorded> Held<R> {
    /// Reads a folder.
    pub(crate) fn read(out: &Path, form: &'static Form) -> Result<Self, Error> {
        let unreadable = |source| Error::Read { path: out.to_owned(), source };
        let mut files = BTreeMap::new();
        let mut strays = Vec::new();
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
                None => strays.push(name.to_string_lossy().into_owned()),
            }
        }
        Self::of(out, form, files, strays, signatures)
    }

    /// Takes files in memory, each by its name in the folder.
    fn of_files(all: &BTreeMap<String, Vec<u8>>, form: &'static Form) -> Result<Self, Error> {
        let (mut files, mut strays, mut signed) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (name, bytes) in all {
            match (form.file(name), name.split_once('/')) {
                (Some(file), _) => drop(files.insert(file, bytes.clone())),
                (_, Some((signatures::FOLDER, name))) => signed.push((name, &bytes[..])),
                _ if is_of_file_manager(name) => {}
                _ => strays.push(name.clone()),
            }
        }
        let signatures = (!signed.is_empty()).then(|| SignatureFiles::of_files(signed));
        Self::of(Path::new(""), form, files, strays, signatures)
    }

    fn of(
        out: &Path,
        form: &'static Form,
        files: BTreeMap<&'static str, Vec<u8>>,
        mut strays: Vec<String>,
        signatures: Option<SignatureFiles>,
    ) -> Result<Self, Error> {
        strays.sort();
        let record = match files.get(form.key_file).map(|bytes| read_record(bytes)) {
            Some(Err(later @ Unread::Later(_))) => return Err(later.at(out.join(form.key_file))),
            Some(Err(Unread::Misfit(misfit))) => Some(Err(misfit)),
            Some(Err(Unread::Form(error))) => {
                Some(Err(whole_file(form.key_file, say!("a record (docs/development/record.md)"), error.to_string())))
            }
            Some(Ok(record)) => Some(Ok(record)),
            None => None,
        };
        Ok(Self { out: out.to_owned(), form, files, strays, record, signatures, counts: OnceLock::new() })
    }

    /// What the signatures show, where there is a commission or there are signatures.
    pub(crate) fn signatures(&self, commission: Option<&Commission>) -> Option<Signatures> {
        let none = SignatureFiles::default();
        let files = match (&self.signatures, commission) {
            (None, None) => return None,
            (files, _) => files.as_ref().unwrap_or(&none),
        };
        self.record()?;
        Some(Signatures::of(files, self.file(self.form.key_file)?, commission))
    }

    /// The record, where it can be read.
    pub(crate) fn record(&self) -> Option<&R> {
        self.record.as_ref()?.as_ref().ok()
    }

    /// The bytes of a file.
    pub(crate) fn file(&self, name: &str) -> Option<&[u8]> {
        self.files.get(name).map(Vec::as_slice)
    }

    /// The files with another page, but for the list of their digests.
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

    /// Makes the checks; `against_record` makes those that need the record, and gives `None` where a file they need is missing. What a later release
    /// wrote may differ for reasons that this one cannot know, and is an error then.
    pub(crate) fn verification(
        &self,
        kinds: &[CheckKind],
        anew: Option<&Anew>,
        against_record: impl Fn(&Self, CheckKind, &R) -> Option<Finding>,
    ) -> Result<Verification, Error> {
        let check = |kind| {
            let finding = match kind {
                CheckKind::Files => self.names(),
                CheckKind::Outputs => self.outputs(),
                CheckKind::Record => match &self.record {
                    Some(Ok(_)) => Finding::Passed,
                    Some(Err(difference)) => Finding::Failed(difference.clone()),
                    None => Finding::NotChecked,
                },
                CheckKind::Inputs => match anew {
                    None => Finding::NotChecked,
                    Some(Anew::Bytes(anew)) => self.against(anew).into(),
                    Some(Anew::Figures(difference)) => difference.clone().into(),
                },
                kind => {
                    let found = self.record().and_then(|record| against_record(self, kind, record));
                    found.unwrap_or(Finding::NotChecked)
                }
            };
            let (status, difference) = match finding {
                Finding::Passed => (Status::Passed, None),
                Finding::Failed(difference) => (Status::Failed, Some(difference)),
                Finding::NotChecked => (Status::NotChecked, None),
            };
            Check { kind, status, difference }
        };
        let checks: Vec<Check> = kinds.iter().copied().map(check).collect();
        let record = self.record();
        let other_release = record.and_then(Recorded::other_release);
        if let Some(later) = other_release.filter(|program| reading::is_later(program, PROGRAM))
            && checks.iter().any(|check| check.status == Status::Failed)
        {
            return Err(Unread::Later(later.to_owned()).at(self.out.join(self.form.key_file)));
        }
        Ok(Verification {
            checks,
            record_file: self.form.key_file,
            record_sha256: self.file(self.form.key_file).map(digest::sha256),
            provisional: record.is_some_and(Recorded::is_provisional),
            other_edition: record.and_then(Recorded::other_edition).map(str::to_owned),
            replaces: record.and_then(Recorded::replaces).map(str::to_owned),
            own_rules: record.map(Recorded::own_rules).unwrap_or_default(),
            signatures: None,
            backing: None,
            election: record.and_then(Recorded::election).cloned(),
            outcome: record.map(in_all_languages).unwrap_or_default(),
            other_release: other_release.map(str::to_owned),
        })
    }

    fn names(&self) -> Finding {
        if let Some(missing) = self.form.files.iter().find(|name| !self.files.contains_key(*name)) {
            return Finding::Failed(whole_file(missing, say!("a file"), say!("nothing")));
        }
        match self.strays.first() {
            Some(stray) => {
                Finding::Failed(whole_file(stray, say!("nothing"), say!("a file that is not part of a result")))
            }
            None => Finding::Passed,
        }
    }

    fn outputs(&self) -> Finding {
        let Some(listed) = self.files.get(OUTPUTS) else { return Finding::NotChecked };
        let files: Vec<_> = self.files.iter().map(|(name, bytes)| (*name, bytes.clone())).collect();
        Difference::of_lines(OUTPUTS, &outputs(&files), listed).into()
    }

    /// The digests of files against those the record holds under `digests`.
    pub(crate) fn digests(&self, listed: &[(&'static str, &str, &String)]) -> Finding {
        let mut all = true;
        for (name, at, expected) in listed {
            match self.file(name).map(digest::sha256) {
                Some(found) if found == **expected => {}
                Some(found) => return Finding::Failed(difference(self.form.key_file, at, found, expected)),
                None => all = false,
            }
        }
        if all { Finding::Passed } else { Finding::NotChecked }
    }

    /// The first difference to the result made anew, the record's first because it says most about what went wrong.
    fn against(&self, anew: &Bundle) -> Option<Difference> {
        let others = self.form.files.iter().copied().chain(self.form.sometimes);
        let others = others.filter(|name| !["record.json", OUTPUTS].contains(name));
        let mut names = ["record.json"].into_iter().chain(others).chain([OUTPUTS]);
        names.find_map(|name| match (anew.file(name), self.file(name)) {
            (None, None) => None,
            (Some(_), None) => Some(whole_file(name, say!("a file"), say!("nothing"))),
            (None, Some(_)) => Some(whole_file(name, say!("nothing"), say!("a file"))),
            (Some(expected), Some(found)) => {
                let difference = if name == "record.json" { record_difference(expected, found) } else { None };
                difference.or_else(|| Difference::of_lines(name, expected, found))
            }
        })
    }
}

/// What came of a record, each line in all languages.
fn in_all_languages<R: Recorded>(record: &R) -> Vec<Text> {
    let [kk, ru, en] =
        [Language::Kazakh, Language::Russian, Language::English].map(|language| record.outcome(&Words::of(language)));
    let lines = kk.into_iter().zip(ru).zip(en);
    lines.map(|((kk, ru), en)| Text { kk: Some(kk), ru: Some(ru), en: Some(en) }).collect()
}

/// The record in its bytes, or what keeps them from being one.
fn read_record<R: Recorded>(bytes: &[u8]) -> Result<R, Unread> {
    let record: R = reading::read(bytes)?;
    let found: Value = serde_json::from_slice(bytes).map_err(Unread::Form)?;
    // Another release may have members that this one knows nothing of, and writes them in the same form.
    let canonical = match record.other_release() {
        Some(_) => canonical::to_bytes(&found, R::FILE),
        None => canonical::to_bytes(&record, R::FILE),
    };
    let canonical = canonical
        .map_err(|error| Unread::Misfit(whole_file(R::FILE, say!("numbers a record can hold"), error.to_string())))?;
    let difference = match serde_json::from_slice(&canonical) {
        Ok(expected) if expected != found => Difference::of_json(R::FILE, &expected, &found),
        // The values are the same, so only their form can differ: spaces, order, or a member that stands twice.
        _ => Difference::of_lines(R::FILE, &canonical, bytes)
            .map(|difference| Difference { at: say!("canonical form (RFC 8785)"), ..difference }),
    };
    difference.map_or(Ok(record), |difference| Err(Unread::Misfit(difference)))
}

/// The checks of an election that need its record; `None` where a file they need is missing too.
fn against_record(held: &Held<Record>, kind: CheckKind, record: &Record) -> Option<Finding> {
    Some(match kind {
        CheckKind::Digests => held.digests(&[
            ("results.csv", "digests.results_csv", &record.digests.results_csv),
            ("findings.csv", "digests.findings_csv", &record.digests.findings_csv),
            ("rejected.csv", "digests.rejected_csv", &record.digests.rejected_csv),
            ("inputs.sha256", "digests.inputs_sha256", &record.digests.inputs_sha256),
        ]),
        CheckKind::Sums => {
            let results = held.file("results.csv")?;
            held.check_counts(record, |counts| sums(results, counts, record))?
        }
        CheckKind::Roots => held.check_counts(record, |counts| roots(counts, record))?,
        CheckKind::Edition => edition(&record.edition).into(),
        CheckKind::Outcomes => match &record.edition.law() {
            Some(edition) => outcomes(record, edition).into(),
            // That the edition is not known is the failure of the check before this one.
            None => return None,
        },
        CheckKind::Corrections => held.check_counts(record, |counts| corrections::check(record, counts))?,
        CheckKind::Findings => {
            let election = Some(&record.election);
            findings(held.file("findings.csv")?, record, (&record.findings, &record.acceptances), election).into()
        }
        CheckKind::Relations => {
            let findings = held.file("findings.csv")?;
            held.check_counts(record, |counts| relations(counts, findings, record))?
        }
        CheckKind::Rejected => {
            rejected(held.file("rejected.csv")?, record.findings.rows_set_aside, &record.sources).into()
        }
        CheckKind::Certified => certified(record).into(),
        CheckKind::SecondProgram => second_program(held.file("verify.html")?, record.other_release()),
        CheckKind::InputsList => inputs_list(held.file("inputs.sha256")?, &record.sources).into(),
        _ => return None,
    })
}

/// The first difference of two records. Their digests are compared last: that they differ says the least.
fn record_difference(expected: &[u8], found: &[u8]) -> Option<Difference> {
    let mut expected: Value = serde_json::from_slice(expected).ok()?;
    let mut found: Value = serde_json::from_slice(found).ok()?;
    let of_election = [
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
    let of_vote = ["motion", "date", "facts", "counts", "decision"];
    for name in of_election.into_iter().chain(of_vote) {
        let take = |value: &mut Value| Value::from_iter([(name, value.get_mut(name).map(Value::take))]);
        let (expected, found) = (take(&mut expected), take(&mut found));
        if let Some(difference) = Difference::of_json("record.json", &expected, &found) {
            return Some(difference);
        }
    }
    Difference::of_json("record.json", &expected, &found)
}

fn sums(bytes: &[u8], counts: &[ContestCount], record: &Record) -> Option<Difference> {
    if let Some(difference) = counts.iter().find_map(disorder) {
        return Some(difference);
    }
    let mut added = Vec::new();
    for (count, recorded) in counts.iter().zip(&record.sums) {
        match count.sums() {
            // No station has paths. They are held against the sums when the outcomes are checked.
            Ok(sums) => added.push(ContestSums { paths: recorded.paths.clone(), ..sums }),
            Err(overflow) => return Some(no_counts(&overflow.to_string())),
        }
    }
    if added != record.sums {
        return json_difference("sums", &added, &record.sums);
    }
    match results_csv::write(&record.election, counts, &added) {
        Ok(expected) => Difference::of_lines("results.csv", &expected, bytes),
        Err(error) => Some(no_counts(&error.to_string())),
    }
}

/// The first row that does not stand behind its neighbour: rows are ordered, and none stands twice.
fn disorder(count: &ContestCount) -> Option<Difference> {
    let key = |row: &StationCount| (row.constituency.clone(), row.station.clone());
    let pair = count.stations.windows(2).find(|pair| key(&pair[0]) >= key(&pair[1]))?;
    let at = say!("contest `{}`, station `{}`", count.contest, pair[1].station);
    let expected = say!("a row behind station `{}` in the order of the file", pair[0].station);
    Some(difference(
        "results.csv",
        &at,
        expected,
        if key(&pair[0]) == key(&pair[1]) { say!("it twice") } else { say!("it before") },
    ))
}

/// Builds the trees again on the rows of stations.
fn roots(counts: &[ContestCount], record: &Record) -> Option<Difference> {
    match tree::roots(&record.election, counts, &record.secrecy.merged) {
        Ok(anew) if anew == record.roots => None,
        Ok(anew) => json_difference("roots", &anew, &record.roots),
        Err(error) => Some(whole_file("results.csv", say!("figures that can be added up"), error.to_string())),
    }
}

fn edition(held: &Edition) -> Option<Difference> {
    let Some(law) = &held.law() else {
        return Some(difference(
            "record.json",
            "edition.name",
            say!("a version of the law that this program knows"),
            &held.name,
        ));
    };
    let known = Edition::of(law).ok()?;
    (known != *held).then(|| json_difference("edition", &known, held)).flatten()
}

/// Whether `findings.csv` has the record's findings, accepted where an acceptance says so.
pub(crate) fn findings(
    bytes: &[u8],
    record: &impl Recorded,
    (recorded, acceptances): (&FindingsRecord, &[Acceptance]),
    election: Option<&Election>,
) -> Option<Difference> {
    if let Some(difference) = cell::misfit("findings.csv", &findings_csv::HEADER, bytes) {
        return Some(difference);
    }
    let (counts, found) = match findings_csv::counts(bytes, acceptances)
        .and_then(|counts| Ok((counts, findings_csv::listed_in(bytes)?)))
    {
        Ok(read) => read,
        Err(reason) => return Some(whole_file("findings.csv", say!("rows of remarks"), &reason)),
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
        // Another release has other sentences for the same.
        Ok(listed) if record.other_release().is_some() && findings_csv::are_alike(&found, &listed) => None,
        Ok(listed) => Difference::of_lines("findings.csv", &listed, &found),
        Err(error) => Some(whole_file("findings.csv", say!("the remarks in record.json"), error.to_string())),
    }
}

/// Whether `rejected.csv` has the rows that were set aside, and every row of every source is accounted for.
pub(crate) fn rejected(bytes: &[u8], rows_set_aside: u64, sources: &[Source]) -> Option<Difference> {
    if let Some(difference) = cell::misfit("rejected.csv", &rejected_csv::HEADER, bytes) {
        return Some(difference);
    }
    let found = match rejected_csv::rows(bytes) {
        Ok(rows) => rows,
        Err(error) => return Some(whole_file("rejected.csv", say!("rows that were set aside"), error.to_string())),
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
        // Two sheets of a workbook are two sources of one path.
        if source.rows_set_aside > 0 {
            let rows = aside.entry(source.path.clone()).or_default();
            *rows = rows.saturating_add(source.rows_set_aside);
        }
    }
    if aside == found { None } else { json_difference("sources, rows_set_aside by path", &found, &aside) }
}

/// Looks at every station's protocol again. Votes moved from one station to another leave every sum as it was; where they break
/// a relation between the lines of a protocol, they are found here.
fn relations(counts: &[ContestCount], findings: &[u8], record: &Record) -> Option<Difference> {
    let withheld: BTreeSet<(&str, &str)> = merged_stations(record).collect();
    let mut expected = Vec::new();
    for (contest, station) in
        counts.iter().flat_map(|count| count.stations.iter().map(|station| (&count.contest, station)))
    {
        // Of a row of several stations only they could say how the lines of their protocols fit. A finding names no constituency, so where
        // one of them has a namesake in another one, nothing is known of that one either.
        if station.count.stations > 1 || withheld.contains(&(contest.as_str(), station.station.as_str())) {
            continue;
        }
        let votes_each = record.election.contest(contest).map_or(1, |contest| contest.votes_each);
        match relations::contradictions(&station.count, votes_each) {
            Ok(doubts) => expected.extend(doubts.iter().map(|doubt| OfStation::new(doubt, contest, &station.station))),
            Err(overflow) => return Some(no_counts(&overflow.to_string())),
        }
    }
    for ((contest, count), bound) in record.election.contests.iter().zip(counts).zip(&record.secrecy.min_ballots) {
        match secrecy::findings(contest, count, *bound) {
            Ok(told) => expected.extend(told.iter().map(|(row, told)| OfStation::new(told, &contest.id, row))),
            Err(overflow) => return Some(no_counts(&overflow.to_string())),
        }
    }
    let codes: Vec<Code> = relations::CODES.into_iter().chain(saylau_tally::secrecy::CODES).collect();
    let mut found = match findings_csv::of_stations(findings, &codes) {
        Ok(found) => found,
        Err(reason) => return Some(whole_file("findings.csv", say!("rows that can be read"), &reason)),
    };
    let of_secrecy = |of: &String| saylau_tally::secrecy::CODES.iter().any(|code| *of == *code);
    found.retain(|of| of_secrecy(&of.code) || !withheld.contains(&(of.contest.as_str(), of.station.as_str())));
    if record.other_release().is_some() {
        expected.retain(|of| relations::ADDED.iter().all(|code| of.code != *code) || found.contains(of));
    }
    expected.sort_unstable();
    found.sort_unstable();
    let place = expected.iter().zip(&found).take_while(|(expected, found)| expected == found).count();
    let (expected, found) = (expected.get(place), found.get(place));
    // The lists are sorted, so the smaller of the two entries is the one that the other list does not have.
    let odd = expected.into_iter().chain(found).min()?;
    let same = |of: &&OfStation| (&of.contest, &of.station, &of.code) == (&odd.contest, &odd.station, &odd.code);
    let said =
        |of: Option<&OfStation>| of.filter(same).map_or_else(|| say!("nothing"), |of| Message::same(of.to_string()));
    let at = say!("contest `{}`, station `{}`", odd.contest, odd.station);
    Some(difference("findings.csv", &at, said(expected), said(found)))
}

/// The stations that have no row of their own, each with its contest.
fn merged_stations(record: &Record) -> impl Iterator<Item = (&str, &str)> {
    let rows = record.secrecy.merged.iter();
    rows.flat_map(|row| row.stations.iter().map(|station| (row.contest.as_str(), station.as_str())))
}

fn certified(record: &Record) -> Option<Difference> {
    if record.provisional {
        return None;
    }
    let (blocking, accepted) = record.findings.of_severity(Severity::Blocking);
    if accepted < blocking {
        let found = say!("{open} blocking {open|error|errors} that nobody accepted", open = blocking - accepted);
        return Some(difference("record.json", "findings.counts", say!("0 in a certified result"), &found));
    }
    if let Some(contest) = record.election.contests.iter().find(|contest| record.missing(&contest.id).is_some()) {
        let at = say!("expected, contest `{}`", contest.id);
        return Some(difference("record.json", &at, say!("every station"), say!("stations that are missing")));
    }
    let open = record.results.iter().position(|result| !certification::is_resolved(result))?;
    Some(difference("record.json", format!("results[{open}]"), say!("an outcome"), say!("an open question")))
}

/// Runs the law again on the record's own sums, by the edition that this program knows under the record's name.
fn outcomes(record: &Record, edition: &law::Edition) -> Option<Difference> {
    match law::decide_election(&record.election, &record.sums, &record.decisions, edition) {
        Ok(anew) if anew == record.results => record.nearness_differs(edition),
        Ok(anew) => json_difference("results", &anew, &record.results),
        Err(error) => Some(difference("record.json", "results", error.to_string(), "outcomes")),
    }
}

/// The first difference between what the inputs give now and the figures and outcomes that another release made of them.
fn figures(held: &Held<Record>, record: &Record, now: &Certification, anew: &Documents) -> Option<Difference> {
    let anew_record = anew.record();
    same_inputs(&record.sources, now.sources)
        .or_else(|| json_difference("election", &anew_record.election, &record.election))
        .or_else(|| json_difference("sums", &anew_record.sums, &record.sums))
        .or_else(|| Difference::of_lines("results.csv", anew.file("results.csv")?, held.file("results.csv")?))
        .or_else(|| json_difference("results", &anew_record.results, &record.results))
}

/// The first input that is another file now. Of merged stations the digests may be withheld.
pub(crate) fn same_inputs(recorded: &[Source], now: &[Source]) -> Option<Difference> {
    let digests = |sources: &[Source]| {
        sources.iter().map(|one| (one.path.clone(), one.sha256.clone())).collect::<BTreeMap<_, _>>()
    };
    let (recorded, mut now) = (digests(recorded), digests(now));
    for (path, sha256) in &mut now {
        if recorded.get(path).is_some_and(String::is_empty) {
            sha256.clear();
        }
    }
    json_difference("sources, SHA-256 by path", &now, &recorded)
}

/// Whether `report.html` is the page made anew. The page of another release has other words and another look, and cannot be compared.
pub(crate) fn page(bytes: &[u8], anew: Result<Vec<u8>, Error>, other_release: Option<&str>) -> Finding {
    match anew {
        Ok(expected) if other_release.is_some() && expected != bytes => Finding::NotChecked,
        Ok(expected) => Difference::of_lines("report.html", &expected, bytes).into(),
        Err(error) => {
            Finding::Failed(whole_file("report.html", say!("the page that record.json gives"), error.to_string()))
        }
    }
}

/// Whether `verify.html` is the second program as the release that wrote the result has it.
pub(crate) fn second_program(bytes: &[u8], other_release: Option<&str>) -> Finding {
    let Some(program) = other_release.filter(|_| bytes != SECOND_PROGRAM.as_bytes()) else {
        return Difference::of_lines("verify.html", SECOND_PROGRAM.as_bytes(), bytes).into();
    };
    if reading::is_later(program, PROGRAM) {
        return Finding::NotChecked;
    }
    let found = digest::sha256(bytes);
    if SECOND_PROGRAMS.contains(&(program, &found)) {
        return Finding::Passed;
    }
    Finding::Failed(whole_file("verify.html", say!("the checking page of {program}"), say!("another file")))
}

/// Whether `inputs.sha256` lists the record's sources.
pub(crate) fn inputs_list(bytes: &[u8], sources: &[Source]) -> Option<Difference> {
    Difference::of_lines("inputs.sha256", &digest::list_of(sources), bytes)
}

pub(crate) fn whole_file(file: &str, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    difference(file, "", expected, found)
}
