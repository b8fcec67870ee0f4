//! Certifies the election folder in the same way as `saylau certify`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::tr;
use saylau_i18n::wording::{self, Names};
use saylau_ingest::load;
use saylau_job::{Counted, Election, announced_commission};
use saylau_record::certification::Certification;
use saylau_record::signing::signatures::{SignatureFiles, Signatures};
use saylau_report::finding_messages;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::outcome::{Determination, Outcome, QuestionKind};
use saylau_tally::text::{Id, Language};

use super::desk::{Desk, Failure};
use super::doubts;
use crate::folder::{self, FolderError};
use crate::night::{Action, Error};
use crate::pages::Fields;
use crate::pages::close::{Blocker, ResultSummary};
use crate::pages::decision::{DecisionForm, Matter};
use crate::pages::doubt::Doubt;
use crate::words::Words;

/// The first argument that makes this executable act as `saylau`.
pub(super) const AS_SAYLAU: &str = "--as-saylau";

impl Desk {
    /// Returns the folder of a result. Numbers start at 1.
    pub(super) fn result(&self, number: usize) -> PathBuf {
        self.folder.join(format!("result-{number}"))
    }

    /// Returns the folder of the last result.
    pub(super) fn last_result_folder(&self) -> PathBuf {
        self.result(self.night.records().len())
    }

    /// Counts the folder provisionally, and returns the unanswered questions about it.
    pub(super) fn provisional_count(&self) -> Result<(Counted, Vec<Doubt>), Failure> {
        doubts::count(&self.folder).map_err(|error| Failure::Other(error.message().clone()))
    }

    /// Certifies the current figures. If that is not possible, returns the blockers and writes no result.
    pub(super) fn certify(
        &mut self,
        person: &Id,
        request_id: &str,
        language: Language,
    ) -> Result<Vec<Blocker>, Failure> {
        if self.store.has_request(request_id)? {
            return Ok(Vec::new());
        }
        self.decide(person, Action::Certify { record: String::new() })?;
        // A table may be stale if another program had it open when it was last written.
        folder::write(&self.folder, &self.night)?;
        let out = self.result(self.night.records().len() + 1);
        let record = match write_result(&doubts::election(&self.folder), &out, language) {
            Ok(Ok(record)) => record,
            Ok(Err(blockers)) => return Ok(blockers),
            Err(error) if doubts::dismissible(&error).next().is_some() => return Err(Error::Unanswered.into()),
            Err(error) => return Ok(error_blockers(&error, language)),
        };
        self.perform(person, request_id, Action::Certify { record })?;
        Ok(Vec::new())
    }

    /// Returns the open questions, and the finding of a rejected acceptance in `form`. Writes nothing.
    pub(super) fn open_questions(&self, form: &Fields, language: Language) -> Vec<Blocker> {
        if !self.night.is_closed() || self.night.is_certified() {
            return Vec::new();
        }
        let Ok(counted) = doubts::election(&self.folder).count() else { return Vec::new() };
        let mut all = counted.certification().map_or_default(|certification| blockers(&certification, language));
        let is_submitted = |ids: &[String; 3]| *ids == ["code", "contest", "station"].map(|name| form.get(name));
        all.retain(|blocker| blocker.question.is_some() || blocker.finding.as_ref().is_some_and(is_submitted));
        all
    }

    /// Rejects a decision that does not answer an open question, such as two names for one seat.
    pub(super) fn check_decision(&self, action: Action) -> Result<Action, Failure> {
        let Action::Decide { contest, constituency, question, among, chosen, .. } = &action else { return Ok(action) };
        let decided = self.provisional_count()?.0.decided;
        let results = decided.results().iter().filter(|result| result.contest == *contest);
        let here = results.flat_map(|result| &result.determinations).filter(|one| one.constituency == *constituency);
        let open = here.filter_map(|one| match &one.outcome {
            Outcome::Unresolved { question } => Some((question.kind, &question.among, question.choose)),
            _ => None,
        });
        let answered =
            decided.loaded.decisions.iter().filter(|one| (&one.contest, &one.constituency) == (contest, constituency));
        let mut all = open.chain(answered.map(|one| (one.question, &one.among, one.chosen.len() as u64)));
        let (.., choose) =
            all.find(|(kind, tied, _)| kind == question && *tied == among).ok_or(Error::FiguresChanged)?;
        if choose == chosen.len() as u64 { Ok(action) } else { Err(Error::ChoiceCount(choose).into()) }
    }

    /// Builds the acceptance of the finding that the form names. The finding must exist, or the acceptance would itself
    /// block the result.
    pub(super) fn finding_acceptance(&self, form: &Fields, reason: String) -> Result<Action, Failure> {
        let loaded = load(&self.folder, &saylau_job::load_options()).map_err(FolderError::from)?;
        let matches = |name, id: &Option<Id>| form.get(name) == id.as_ref().map_or("", Id::as_str);
        let found = loaded.findings.into_iter().find(|finding| {
            finding.severity == Severity::Blocking
                && finding.code == form.get("code")
                && matches("contest", &finding.contest)
                && matches("station", &finding.station)
        });
        let Finding { code, contest, station, .. } = found.ok_or(Error::NothingToAccept)?;
        Ok(Action::AcceptFinding { code, contest, station, reason })
    }

    /// Builds the answer to the question that `entry` dismisses. The count must be asking it.
    pub(super) fn dismissal(&self, entry: &str) -> Result<Action, Failure> {
        let asked = self.provisional_count()?.1.into_iter().find(|doubt| doubt.entry == entry);
        Ok(doubts::dismissal(asked.ok_or(Error::NothingToAccept)?))
    }

    /// Summarises the last result. Returns `None` if there is none or its folder is gone.
    pub(super) fn last_result(&self) -> Option<ResultSummary> {
        let number = self.night.records().len();
        let digest = self.night.records().last()?.clone();
        let out = self.result(number);
        let record = fs::read(out.join("record.json")).ok()?;
        let toml = fs::read(self.folder.join("election.toml")).ok()?;
        let commission =
            announced_commission("election.toml", &toml).ok().flatten().map(|announced| announced.commission);
        let files = SignatureFiles::read(&out).unwrap_or_default();
        let signatures = Signatures::new(&files, &record, commission.as_ref());
        let signed: Vec<&Id> = signatures.signed().into_iter().map(|member| &member.id).collect();
        let members = commission.iter().flat_map(|commission| &commission.members);
        let members = members
            .map(|member| (member.name.get(Language::Kazakh).to_owned(), signed.contains(&&member.id)))
            .collect();
        let out = saylau_report::shell_word(&out);
        let command = format!("saylau sign {out} --key KEY --digest {digest}");
        Some(ResultSummary { number, digest, members, command })
    }

    /// Renders the protocol of the last result as a PDF.
    pub(super) fn protocol(&self, language: Language) -> Result<Vec<u8>, Failure> {
        let write_error = |error: std::io::Error| Failure::Other(msg!("cannot-write-protocol", error));
        let folder = tempfile::tempdir().map_err(write_error)?;
        let (result, pdf) = (self.last_result_folder(), folder.path().join("protocol.pdf"));
        let run = |program: PathBuf| {
            Command::new(program)
                .args([AS_SAYLAU, "protocol"])
                .arg(result)
                .arg("--pdf")
                .arg(&pdf)
                .args(["--lang", language.code()])
                .output()
        };
        let output = std::env::current_exe().and_then(run).map_err(|error| msg!("cannot-start-saylau", error))?;
        if !output.status.success() {
            return Err(Failure::Other(Message::same(String::from_utf8_lossy(&output.stderr))));
        }
        fs::read(pdf).map_err(write_error)
    }
}

/// Writes the result and returns the digest of its record, or returns the blockers.
fn write_result(
    election: &Election,
    out: &Path,
    language: Language,
) -> Result<Result<String, Vec<Blocker>>, saylau_job::Error> {
    let counted = election.count()?;
    if counted.is_undecided()? {
        return Ok(Err(blockers(&counted.certification()?, language)));
    }
    let result = counted.into_result()?;
    result.write_to(out)?;
    Ok(Ok(result.documents().record_sha256()))
}

/// Returns the unaccepted blocking findings and the open questions.
fn blockers(certification: &Certification, language: Language) -> Vec<Blocker> {
    let found =
        finding_messages(certification.findings, certification.acceptances, Some(certification.election), language);
    let found =
        found.into_iter().filter(|one| one.finding.severity == Severity::Blocking && !one.accepted).map(|one| {
            let (finding, name) = (one.finding, |id: &Option<Id>| id.as_ref().map_or_default(ToString::to_string));
            let finding = Some([finding.code.clone(), name(&finding.contest), name(&finding.station)]);
            Blocker { message: one.message, help: one.help, question: None, finding }
        });
    let words = &Words::new(language);
    let questions = certification.results.iter().flat_map(|result| {
        result.determinations.iter().filter_map(|one| open_question(certification, &result.contest, one, words))
    });
    found.chain(questions).collect()
}

/// Explains why a constituency is unresolved, with a form if a lot or a ruling can resolve it.
fn open_question(
    certification: &Certification,
    contest: &Id,
    determination: &Determination,
    words: &Words,
) -> Option<Blocker> {
    let Determination { outcome: outcome @ Outcome::Unresolved { question }, constituency, steps, .. } = determination
    else {
        return None;
    };
    let election = certification.election;
    let names = Names::new(election, contest, constituency, words);
    let cause = wording::tie(determination, &names, words);
    let cause = cause.or_else(|| Some(wording::step(steps.last()?, &names, words))).unwrap_or_default();
    let form = (question.kind != QuestionKind::MissingFigure).then(|| {
        let by_lot = wording::allows_lot(question, steps);
        DecisionForm::new(
            election,
            Matter { contest, constituency, kind: question.kind, among: &question.among },
            by_lot,
            words,
        )
    });
    let message = format!("{cause} {}", wording::plain_outcome(outcome, &names, words));
    Some(Blocker { message, help: tr!(words, "desk-decide-missing-figure"), question: form, finding: None })
}

/// Converts an error into blockers, listing first the findings that may have caused it.
fn error_blockers(error: &saylau_job::Error, language: Language) -> Vec<Blocker> {
    let certification = error.undecidable().and_then(|(decided, _)| decided.certification(false).ok());
    let mut all = certification.map_or_default(|certification| blockers(&certification, language));
    let input_error = error.cause().downcast_ref::<saylau_sources::error::Error>();
    let message = input_error.map_or_else(|| error.message().get(language), |error| error.message_in(language));
    let help = input_error.and_then(|error| error.help_in(language)).unwrap_or_default();
    all.push(Blocker { message: message.to_owned(), help: help.to_owned(), question: None, finding: None });
    all
}
