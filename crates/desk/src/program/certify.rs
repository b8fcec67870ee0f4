//! The result: made of the folder, as anybody can make it with `saylau certify`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use saylau_i18n::message::{Message, msg};
use saylau_ingest::load;
use saylau_job::announced;
use saylau_job::{Election, Error, Input};
use saylau_record::certification::Certification;
use saylau_record::signatures::{SignatureFiles, Signatures};
use saylau_report::{finding_messages, open_questions};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::{Id, Language};

use super::desk::{Desk, Failed};
use crate::evening::{Deed, Refusal};
use crate::folder::{self, FolderError};
use crate::pages::Typed;
use crate::pages::close::{Asked, Stop, Written};

/// The first argument by which this program is `saylau`.
pub(super) const AS_SAYLAU: &str = "--as-saylau";

impl Desk {
    /// The folder of a result, 1 for the first.
    pub(super) fn result(&self, number: usize) -> PathBuf {
        self.folder.join(format!("result-{number}"))
    }

    /// Certifies what is counted. What stands against it is given back, and then there is no result.
    pub(super) fn certify(&mut self, person: &Id, request: &str, language: Language) -> Result<Vec<Stop>, Failed> {
        if self.store.has_answered(request)? {
            return Ok(Vec::new());
        }
        self.evening.decide(person, self.store.now()?, Deed::Certify { record: String::new() })?;
        // A table that was open in another program when its protocol was counted has the figures of before.
        folder::write(&self.folder, &self.evening)?;
        let out = self.result(self.evening.records().len() + 1);
        let record = match certified(&self.folder, &out, language) {
            Ok(Ok(record)) => record,
            Ok(Err(stops)) => return Ok(stops),
            Err(error) => return Ok(failed(&error, language)),
        };
        self.does(person, request, Deed::Certify { record })?;
        Ok(Vec::new())
    }

    /// The questions that are still open once the commission has answered one. Nothing is written.
    pub(super) fn open_questions(&self, language: Language) -> Vec<Stop> {
        if !self.evening.is_closed() || self.evening.is_certified() || self.evening.decisions().is_empty() {
            return Vec::new();
        }
        let Ok(counted) = Election::stored(Input::path(&self.folder)).count() else { return Vec::new() };
        let mut all = counted.certification().map_or_default(|certification| stops(&certification, language));
        all.retain(|stop| stop.question.is_some());
        all
    }

    /// Refuses a decision that does not answer a question of the figures, as with two names ticked for one seat.
    pub(super) fn answers_a_question(&self, deed: Deed) -> Result<Deed, Failed> {
        let Deed::Decide { contest, constituency, question, among, chosen, .. } = &deed else { return Ok(deed) };
        let counted = Election::stored(Input::path(&self.folder)).option("provisional", true).count();
        let decided = counted.map_err(|error| Failed::Other(error.message().clone()))?.decided;
        let results = decided.results().iter().filter(|result| result.contest == *contest);
        let here = results.flat_map(|result| &result.determinations).filter(|one| one.constituency == *constituency);
        let open = here.filter_map(|one| match &one.outcome {
            Outcome::Unresolved { question } => Some((question.kind, &question.among, question.choose)),
            _ => None,
        });
        let answered =
            decided.loaded.decisions.iter().filter(|one| (&one.contest, &one.constituency) == (contest, constituency));
        let mut all = open.chain(answered.map(|one| (one.question, &one.among, one.chosen.len() as u64)));
        let (.., choose) = all.find(|(kind, tied, _)| kind == question && *tied == among).ok_or(Refusal::Changed)?;
        if choose == chosen.len() as u64 { Ok(deed) } else { Err(Refusal::NobodyChosen.into()) }
    }

    /// The acceptance of what stands against a result, as a form names it. One of nothing would stand against the result itself.
    pub(super) fn accepts_found(&self, form: &Typed, reason: String) -> Result<Deed, Failed> {
        let loaded = load(&self.folder, &saylau_job::load_options()).map_err(FolderError::from)?;
        let is_it = |name, id: &Option<Id>| form.get(name) == id.as_ref().map_or("", Id::as_str);
        let found = loaded.findings.into_iter().find(|finding| {
            finding.severity == Severity::Blocking
                && finding.code == form.get("code")
                && is_it("contest", &finding.contest)
                && is_it("station", &finding.station)
        });
        let Finding { code, contest, station, .. } = found.ok_or(Refusal::NothingToAccept)?;
        Ok(Deed::AcceptFound { code, contest, station, reason })
    }

    /// The last result; nothing where there is none, or where somebody took its folder away.
    pub(super) fn written(&self) -> Option<Written> {
        let number = self.evening.records().len();
        let digest = self.evening.records().last()?.clone();
        let out = self.result(number);
        let record = fs::read(out.join("record.json")).ok()?;
        let toml = fs::read(self.folder.join("election.toml")).ok()?;
        let commission = announced("election.toml", &toml).ok().flatten().map(|announced| announced.commission);
        let files = SignatureFiles::read(&out).unwrap_or_default();
        let signatures = Signatures::of(&files, &record, commission.as_ref());
        let signed: Vec<&Id> = signatures.signed().into_iter().map(|member| &member.id).collect();
        let members = commission.iter().flat_map(|commission| &commission.members);
        let members = members.map(|member| {
            let name = member.name.get(Language::Kazakh).to_owned();
            (name, signed.contains(&&member.id))
        });
        let members = members.collect();
        let out = saylau_report::shell_word(&out);
        let command = format!("saylau sign {out} --key KEY --digest {digest}");
        Some(Written { number, digest, members, command, pdf: cfg!(feature = "pdf") })
    }

    /// The protocol of the last result, to be printed and signed.
    pub(super) fn protocol(&self, language: Language) -> Result<Vec<u8>, Failed> {
        let cannot = |error: std::io::Error| Failed::Other(msg!("cannot-write-protocol", error));
        let folder = tempfile::tempdir().map_err(cannot)?;
        let (result, pdf) = (self.result(self.evening.records().len()), folder.path().join("protocol.pdf"));
        let output = saylau(&[
            "protocol".as_ref(),
            result.as_os_str(),
            "--pdf".as_ref(),
            pdf.as_os_str(),
            "--lang".as_ref(),
            language.code().as_ref(),
        ])?;
        if !output.status.success() {
            return Err(Failed::Other(Message::same(String::from_utf8_lossy(&output.stderr))));
        }
        fs::read(pdf).map_err(cannot)
    }
}

/// Writes the result of the election in a folder and gives the digest of its record, or else what stands against it.
fn certified(folder: &Path, out: &Path, language: Language) -> Result<Result<String, Vec<Stop>>, Error> {
    let counted = Election::stored(Input::path(folder)).count()?;
    if counted.is_undecided()? {
        return Ok(Err(stops(&counted.certification()?, language)));
    }
    let result = counted.into_result()?;
    result.write_to(out)?;
    Ok(Ok(result.documents().record_sha256()))
}

/// The findings that nobody has accepted, and the open questions.
fn stops(certification: &Certification, language: Language) -> Vec<Stop> {
    let found =
        finding_messages(certification.findings, certification.acceptances, Some(certification.election), language);
    let found =
        found.into_iter().filter(|one| one.finding.severity == Severity::Blocking && !one.accepted).map(|one| {
            let (finding, name) = (one.finding, |id: &Option<Id>| id.as_ref().map_or_default(ToString::to_string));
            let finding = Some([finding.code.clone(), name(&finding.contest), name(&finding.station)]);
            Stop { message: one.message, help: one.help, question: None, finding }
        });
    let asked = open_questions(certification, language).into_iter().map(|one| {
        let question = (!one.among.is_empty()).then(|| Asked {
            contest: one.contest.to_string(),
            constituency: one.constituency.to_string(),
            kind: one.kind.to_owned(),
            by_lot: one.by_lot,
            among: one.among.iter().map(ToString::to_string).collect(),
        });
        Stop { message: one.message, help: one.help, question, finding: None }
    });
    found.chain(asked).collect()
}

/// An error, after the findings that may be its cause.
fn failed(error: &Error, language: Language) -> Vec<Stop> {
    let certification = error.undecidable().and_then(|(decided, _)| decided.certification(false).ok());
    let mut all = certification.map_or_default(|certification| stops(&certification, language));
    let of_input = error.cause().downcast_ref::<saylau_sources::error::Error>();
    let message = of_input.map_or_else(|| error.message().get(language), |error| error.message_in(language));
    let help = of_input.and_then(|error| error.help_in(language)).unwrap_or_default();
    all.push(Stop { message: message.to_owned(), help: help.to_owned(), question: None, finding: None });
    all
}

/// Runs a command of `saylau`, which this program is too.
fn saylau(arguments: &[&std::ffi::OsStr]) -> Result<Output, Failed> {
    let program = std::env::current_exe();
    let output = program.and_then(|program| Command::new(program).arg(AS_SAYLAU).args(arguments).output());
    output.map_err(|error| Failed::Other(msg!("cannot-start-saylau", error)))
}
