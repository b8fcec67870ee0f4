//! The record of a parliamentary vote and the files of its result.
//!
//! As with an election, the record alone is enough to decide the vote again.

use std::path::Path;

use saylau_i18n::Words;
use saylau_i18n::message::msg;
use saylau_parliament::answers::chambers::outcome;
use saylau_parliament::term::When;
use saylau_parliament::votes::chamber::{Decision, VoteOutcome, decide};
use saylau_parliament::votes::condition::Facts;
use saylau_parliament::votes::motion::{EDITION, IN_FORCE_FROM, IN_FORCE_UNTIL, Motion};
use saylau_parliament::votes::roll::{BodyCount, CountedMember};
use saylau_record::bundle::{Bundle, Form, OUTPUTS};
use saylau_record::difference::Difference;
use saylau_record::disk::overwrite::Overwrite;
use saylau_record::disk::result_file::result_file;
use saylau_record::disk::write::Written;
use saylau_record::error::Error;
use saylau_record::reading::{self, Stored};
use saylau_record::record::FindingsRecord;
use saylau_record::tables::rejected_csv;
use saylau_record::{canonical, digest, validate};
use saylau_tally::finding::{Finding, SetAside, Severity, Source};
use saylau_tally::text::Text;
use serde::{Deserialize, Serialize};

use crate::documents::BROWSER_VERIFIER;
use crate::verify::Verifiable;
use crate::{findings_csv, html, votes_csv};

/// The folder layout of a vote's result.
pub(crate) static VOTE: Form = Form {
    name: msg!("noun-result"),
    key_file: "record.json",
    format: "saylau-vote-record-1",
    files: &["findings.csv", "inputs.sha256", OUTPUTS, "record.json", "rejected.csv", "report.html", "verify.html"],
    optional_file: Some("votes.csv"),
    signed: false,
};

/// A counted and decided vote, with its findings and sources.
#[derive(Clone, Debug)]
pub struct Vote<'a> {
    /// The subject of the vote, as given in its file.
    pub title: Option<&'a Text>,
    /// The facts stated in the minutes and letters.
    pub facts: &'a Facts,
    /// One count for each body that voted.
    pub counts: &'a [BodyCount],
    /// How each member was counted, or `None` if this is not a roll-call vote.
    pub members: Option<&'a [CountedMember]>,
    /// The decision under the Constitution.
    pub decision: &'a Decision,
    /// The findings about the inputs.
    pub findings: &'a [Finding],
    /// The rows that were read but not counted.
    pub set_aside: &'a [SetAside],
    /// The input files.
    pub sources: &'a [Source],
    /// Whether the result is provisional.
    pub provisional: bool,
    /// The program and its version, such as `saylau 0.2.0`.
    pub program: String,
}

impl Vote<'_> {
    /// Returns `true` if the outcome is unresolved or a finding is blocking.
    pub fn is_open(&self) -> bool {
        let mut findings = self.all_findings();
        self.decision.outcome == VoteOutcome::Unresolved
            || findings.any(|finding| finding.severity == Severity::Blocking)
    }

    /// Returns the findings about the inputs, followed by those about the figures.
    fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().chain(&self.decision.findings)
    }
}

/// The record of a vote: its figures, the decision under the Constitution, and the reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoteRecord {
    /// The format identifier: `saylau-vote-record-1`.
    pub format: String,
    /// The name and version of the program that wrote the record.
    pub program: String,
    /// Whether the result is provisional.
    pub provisional: bool,
    /// The subject of the vote, as given in its file.
    pub title: Option<Text>,
    /// The kind of motion.
    pub motion: Motion,
    /// The wording of the Constitution: `1998`.
    pub edition: String,
    /// When the vote was held.
    pub date: When,
    /// The facts stated in the minutes and letters.
    pub facts: Facts,
    /// The membership and counted votes of each body.
    pub counts: Vec<BodyCount>,
    /// The outcome with its steps, comparisons, reasons and margins.
    pub decision: Decision,
    /// The findings about the inputs and the figures.
    pub findings: FindingsRecord,
    /// The input files, ordered by path.
    pub sources: Vec<Source>,
    /// The digests of the other files of the result.
    pub digests: VoteDigests,
    /// The SHA-256 digest of the original file, if another release wrote it and the record was upgraded on reading.
    #[serde(skip)]
    pub original_sha256: Option<String>,
}

impl Stored for VoteRecord {
    const FORMAT: &'static str = VOTE.format;
    const FILE: &'static str = "record.json";

    /// Keeps the stored outcome, but regenerates its explanation with this release.
    fn renewed(&mut self, sha256: String) {
        self.original_sha256 = Some(sha256);
        if let Ok(recomputed) = decide(self.motion, self.date, &self.facts, &self.counts)
            && recomputed.outcome == self.decision.outcome
        {
            self.decision = recomputed;
        }
    }

    /// Validates the program name and title. Deciding the vote validates the counts.
    fn find_violation(&self) -> Option<Difference> {
        validate::program(&self.program).or_else(|| validate::names("title", &self.title))
    }
}

impl Verifiable for VoteRecord {
    fn other_release(&self) -> Option<&str> {
        self.original_sha256.as_ref().map(|_| self.program.as_str())
    }

    fn outcome(&self, words: &Words) -> Vec<String> {
        vec![outcome(&self.decision, words)]
    }

    fn is_provisional(&self) -> bool {
        self.provisional
    }

    fn other_edition(&self) -> Option<&str> {
        let in_force = (IN_FORCE_FROM..=IN_FORCE_UNTIL).contains(&self.date.date);
        (!in_force).then_some(&self.edition)
    }

    fn own_rules(&self) -> Vec<Text> {
        Vec::new()
    }
}

impl VoteRecord {
    /// Serialises the record in this release's canonical form.
    ///
    /// # Errors
    ///
    /// Returns an error if a number is too large for a record.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        canonical::to_bytes(self, "record.json")
    }

    /// Returns the SHA-256 digest of the record file.
    pub(crate) fn sha256(&self) -> Result<String, Error> {
        self.original_sha256.clone().map_or_else(|| Ok(digest::sha256(&self.to_bytes()?)), Ok)
    }
}

/// The SHA-256 digests of the other files of a vote's result, in lower-case hexadecimal digits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoteDigests {
    /// The digest of `votes.csv`, for a roll-call vote.
    pub votes_csv: Option<String>,
    /// The digest of `findings.csv`.
    pub findings_csv: String,
    /// The digest of `rejected.csv`.
    pub rejected_csv: String,
    /// The digest of `inputs.sha256`.
    pub inputs_sha256: String,
}

/// The files of a vote's result, together with its record.
#[derive(Clone, Debug)]
pub struct VoteDocuments {
    record: VoteRecord,
    pub(crate) bundle: Bundle,
}

impl VoteDocuments {
    /// Renders the documents of a vote without writing any files.
    ///
    /// # Errors
    ///
    /// Returns an error if a secret vote lists its members, or if a file cannot be rendered.
    pub fn of(vote: &Vote) -> Result<Self, Error> {
        let Decision { motion, at, .. } = *vote.decision;
        if vote.members.is_some() && is_secret(motion, vote.facts) {
            let reason = "the vote is secret, so its members cannot be listed".to_owned();
            return Err(Error::Document { file: "votes.csv", reason });
        }
        let all: Vec<Finding> = vote.all_findings().cloned().collect();
        let ordered = findings_csv::sort_findings(&all, &[]);
        let votes = vote.members.map(votes_csv::write).transpose()?;
        let findings = findings_csv::write(&ordered, None)?;
        let rejected = rejected_csv::write(vote.set_aside)?;
        let mut sources = vote.sources.to_vec();
        sources.sort();
        let inputs = digest::list_sources(&sources);
        let rows_set_aside = vote.set_aside.len() as u64;
        let record = VoteRecord {
            format: VOTE.format.to_owned(),
            program: vote.program.clone(),
            provisional: vote.provisional,
            title: vote.title.cloned(),
            motion,
            edition: EDITION.to_owned(),
            date: at,
            facts: vote.facts.clone(),
            counts: vote.counts.to_vec(),
            decision: vote.decision.clone(),
            findings: findings_csv::summarize(&ordered, rows_set_aside),
            sources,
            digests: VoteDigests {
                votes_csv: votes.as_deref().map(digest::sha256),
                findings_csv: digest::sha256(&findings),
                rejected_csv: digest::sha256(&rejected),
                inputs_sha256: digest::sha256(&inputs),
            },
            original_sha256: None,
        };
        let (bytes, page) = (record.to_bytes()?, html::render_vote(&record)?);
        let mut files = vec![
            ("findings.csv", findings),
            ("inputs.sha256", inputs),
            ("record.json", bytes),
            ("rejected.csv", rejected),
            ("report.html", page),
            ("verify.html", BROWSER_VERIFIER.as_bytes().to_vec()),
        ];
        files.extend(votes.map(|votes| ("votes.csv", votes)));
        Ok(Self { record, bundle: Bundle::seal(&VOTE, files) })
    }

    /// Returns the record.
    pub fn record(&self) -> &VoteRecord {
        &self.record
    }

    /// Returns the name and contents of each file, sorted by name.
    pub fn files(&self) -> &[(&'static str, Vec<u8>)] {
        &self.bundle.files
    }

    /// Writes the documents to the folder `out`, replacing an earlier result of the same vote. If that result has
    /// another outcome, it is [kept](Written::kept) next to `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if `out` contains anything else, or if writing fails.
    pub fn write(&self, out: &Path) -> Result<Written, Error> {
        self.bundle.write_with(out, None, &|| self.decide_overwrite(out))
    }

    /// Decides what happens to the result in `out`. Returns an error if it belongs to another vote.
    fn decide_overwrite(&self, out: &Path) -> Result<Overwrite, Error> {
        let Ok(old) = reading::read::<VoteRecord>(&result_file(&out.join(VOTE.key_file))?) else {
            return Ok(Overwrite::Keep);
        };
        let new = &self.record;
        if (old.motion, old.date) != (new.motion, new.date) || (old.counts != new.counts && old.title != new.title) {
            let (name, date) = (old.motion.name().to_owned(), old.date.to_string());
            return Err(Error::Occupied { path: out.to_owned(), name, date });
        }
        let has_other_outcome = old.decision.outcome != new.decision.outcome;
        Ok(if has_other_outcome && !old.provisional { Overwrite::Keep } else { Overwrite::Delete })
    }
}

/// Returns `true` if the vote is secret, either under Art. 58(1) or according to the minutes.
pub(crate) fn is_secret(motion: Motion, facts: &Facts) -> bool {
    motion.is_secret() || facts.secret == Some(true)
}
