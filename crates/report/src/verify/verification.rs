//! The outcome of a verification, and the further requirements that a user can place on it.

use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, msg};
use saylau_record::difference::{Difference, difference};
use saylau_record::error::Error;
use saylau_record::secrecy::disclosure::Disclosed;
use saylau_record::signing::published_keys::{Known, SignatureCount};
use saylau_record::signing::signatures::{self, Signatures};
use saylau_record::state::State;
use saylau_tally::election::Election;
use saylau_tally::text::{Id, Text};

use super::{WrongResult, file_difference, verify};
use crate::documents::find_disclosure;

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
    /// The SHA-256 digest of the record that this one claims to replace, to continue with a runoff, or to complete.
    pub follows: Option<String>,
    /// The titles of the contests that are decided by a custom rule rather than by the law of Kazakhstan.
    pub own_rules: Vec<Text>,
    /// The signatures, if the record names a commission or the result is signed.
    pub signatures: Option<Signatures>,
    /// The signatures counted against an independently known commission, if one was supplied.
    pub backing: Option<SignatureCount>,
    /// The election, if the result belongs to one and its record is readable.
    pub election: Option<Election>,
    /// The outcome according to the record, as lines of text, so that users need not trust the report page.
    pub outcome: Vec<Text>,
    /// The program that wrote the result, if it is a different release.
    pub other_release: Option<String>,
    /// Whether figures were counted from a copy of an input file, as releases up to 0.6.0 did for some layouts. No
    /// check compares the figures of the copy with those of its original.
    pub counts_copy: bool,
    /// The fault and the right outcome, if the result is unaltered but its release got it wrong.
    pub wrong: Option<WrongResult>,
}

impl Verification {
    /// Returns `true` if the result is a what-if, which passes the same checks but elects nobody.
    pub fn is_what_if(&self) -> bool {
        self.election.as_ref().is_some_and(Election::is_what_if)
    }

    /// Returns `true` if no check failed.
    pub fn passed(&self) -> bool {
        !self.checks.iter().any(|check| check.status == Status::Failed)
    }

    /// Returns `true` if no check failed, apart from that for [faults](super::Fault) of the result's release.
    pub fn is_unaltered(&self) -> bool {
        self.checks.iter().all(|check| check.status != Status::Failed || check.kind == CheckKind::Faults)
    }

    pub(super) fn report_fault(&mut self, (wrong, difference): (WrongResult, Difference)) {
        self.checks.retain(|check| check.kind != CheckKind::Faults);
        self.fail(CheckKind::Faults, difference);
        self.wrong = Some(wrong);
    }

    /// Fails the verification of an unaltered result, because its release misread the inputs.
    #[doc(hidden)]
    pub fn report_misreading(&mut self, misreading: &saylau_ingest::Misreading) {
        self.report_fault(super::faults::in_reading(misreading));
    }

    /// Fails the verification unless the result names an independently known commission and enough of its members have
    /// signed. The name alone proves nothing, since anyone can copy a published commission into a result.
    pub fn compare_with(&mut self, known: &Known) {
        let backing = match &self.election {
            Some(election) => known.backing(self.signatures.as_ref().unwrap_or(&Signatures::default()), election),
            // A parliamentary vote has no commission.
            None => {
                Err(difference(self.record_file, "commission", msg!("expected-signed-result"), msg!("noun-nothing")))
            }
        };
        match backing {
            Ok(backing) => {
                self.backing = Some(backing);
                self.require_signatures();
            }
            Err(other) => self.fail(CheckKind::Signatures, other),
        }
    }

    /// Fails the verification if the commission passed to [`compare_with`](Self::compare_with) does not have exactly
    /// `members` members.
    pub fn require_members(&mut self, members: u64) {
        if let Some(backing) = self.backing.take_if(|backing| backing.members != members) {
            let (expected, found) = (members.to_string(), backing.members.to_string());
            self.fail(CheckKind::Signatures, difference("record.json", "commission.members", expected, found));
        }
    }

    /// Fails the verification because inputs were supplied but could not be counted.
    pub fn reject_inputs(&mut self) {
        let (expected, found) = (msg!("expected-result-inputs"), msg!("found-uncountable-files"));
        self.fail(CheckKind::Inputs, file_difference("--inputs", expected, found));
    }

    /// Fails the verification unless enough members of a known commission have signed. Keys that appear only in the
    /// result are not trusted.
    pub fn require_signatures(&mut self) {
        let shortfall = match self.backing {
            Some(backing) if backing.suffices() => return,
            Some(SignatureCount { signed, must_sign, .. }) => {
                difference(signatures::FOLDER, "", msg!("expected-signature-count", must_sign), signed.to_string())
            }
            None => {
                let expected = msg!("expected-independent-keys");
                difference("record.json", "commission", expected, msg!("found-own-keys"))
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
            (_, Some(edition)) => Some(("edition.name", msg!("expected-law-in-force"), Message::same(edition))),
            (Some(State::WhatIf), _) => Some(("election.contests", msg!("expected-certified"), msg!("noun-what-if"))),
            _ if self.provisional => Some(("provisional", msg!("expected-certified"), msg!("found-provisional"))),
            // Missing signatures and open questions have already failed their own checks.
            _ => self.passed().then(|| ("", msg!("expected-certified"), msg!("noun-nothing"))),
        };
        if let Some((at, expected, found)) = obstacle {
            self.fail(CheckKind::Certified, difference("record.json", at, expected, found));
        }
        if !self.own_rules.is_empty() {
            let (expected, found) = (msg!("expected-statutory-rule"), msg!("found-custom-rule"));
            self.fail(CheckKind::Edition, difference("record.json", "election.contests", expected, found));
        }
        // Only the release that rendered a page can compare it, and the page adds nothing to the record.
        let is_foreign_page = |kind| kind == CheckKind::Page && self.other_release.is_some();
        for check in &mut self.checks {
            if check.status == Status::NotChecked && !is_foreign_page(check.kind) {
                let expected = if check.kind == CheckKind::Inputs {
                    msg!("expected-input-folder")
                } else {
                    msg!("expected-completed-check")
                };
                check.status = Status::Failed;
                check.difference = Some(file_difference(check.kind.name(), expected, msg!("noun-nothing")));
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
        let mut expected_sha256 = self.follows.clone();
        for former in formers {
            let earlier = verify(former, None)?;
            let (file, none) = (former.display().to_string(), || msg!("noun-nothing"));
            if earlier.record_sha256 != expected_sha256 {
                let found = earlier.record_sha256.map_or_else(none, Message::same);
                self.fail(
                    CheckKind::Former,
                    difference(&file, "SHA-256 record.json", expected_sha256.map_or_else(none, Message::same), found),
                );
                return Ok(());
            }
            // A result that its release got wrong is put right by replacing it.
            if let Some(failed) = earlier.first_failure()
                && !earlier.is_unaltered()
            {
                let found = failed.difference.as_ref().map_or_default(Difference::to_string);
                self.fail(CheckKind::Former, difference(&file, "", msg!("expected-verified-result"), &found));
                return Ok(());
            }
            // Skip this if the result has already failed, since its rows may be unreadable.
            let disclosed = if self.passed() { find_disclosure(former, out)? } else { None };
            if let Some(Disclosed { stations, .. }) = disclosed {
                let stations = stations.iter().map(Id::as_str).collect::<Vec<_>>().join("`, `");
                let (expected, found) = (msg!("expected-no-disclosure"), msg!("found-station-votes", stations));
                self.fail(CheckKind::Former, difference(&file, "", expected, found));
                return Ok(());
            }
            expected_sha256 = earlier.follows;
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
    /// Applying the law to the record's sums reproduces its outcomes and steps, and `outcome.csv` matches them.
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
    WebVerifier,
    /// `inputs.sha256` lists the record's sources.
    InputsList,
    /// The corrections turn the earlier figures into the record's figures, with the effects that the record states.
    Corrections,
    /// Every signature file in the result is valid.
    Signatures,
    /// The inputs reproduce the result: byte for byte if this release wrote it, and otherwise in its figures and
    /// outcomes.
    Inputs,
    /// No known fault of the release that wrote the result made it wrong. It is listed only if it fails.
    Faults,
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
        Self::WebVerifier,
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
        Self::WebVerifier,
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
            Self::WebVerifier => "second-program",
            Self::InputsList => "inputs-list",
            Self::Corrections => "corrections",
            Self::Signatures => "signatures",
            Self::Inputs => "inputs",
            Self::Faults => "faults",
            Self::Former => "former",
            Self::Audited => "audited",
            Self::Audit => "audit",
        }
    }
}
