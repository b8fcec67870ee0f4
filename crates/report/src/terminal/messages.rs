//! Translated findings and open questions with advice, for terminals and other programs.

use std::path::Path;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::certification::Certification;
use saylau_tally::election::Election;
use saylau_tally::finding::{Acceptance, Code, Finding};
use saylau_tally::outcome::{Outcome, QuestionKind};
use saylau_tally::text::{Id, Language};

use crate::findings_csv;

const CODES_THAT_NAME_THE_STATION: [Code; 13] = [
    Code::StationUnknown,
    Code::StationRepeated,
    Code::StationMissing,
    Code::StationOverVoters,
    Code::RunoffLacksStation,
    Code::ProtocolWithoutFigures,
    Code::StationSumOfOthers,
    Code::ProtocolsAlike,
    Code::CheckMissing,
    Code::VersionNotCounted,
    Code::VersionMissing,
    Code::StationInTwoRegions,
    Code::StationInTwoParts,
];

/// A finding with its translated message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingMessage<'a> {
    /// The finding.
    pub finding: &'a Finding,
    /// Whether the finding is blocking and the commission has accepted it.
    pub accepted: bool,
    /// The description of the problem.
    pub message: String,
    /// The expected content of the cell, or an empty string if it is obvious.
    pub expected: String,
    /// Advice on how to fix the problem.
    pub help: String,
}

impl FindingMessage<'_> {
    /// Returns the message, appending the station unless the message already names it.
    pub fn with_station(&self, language: Language) -> String {
        // A file without a station column is a single station named after the file.
        let file = self.finding.place.as_ref().and_then(|place| Path::new(&place.file).file_stem()?.to_str());
        let is_named = CODES_THAT_NAME_THE_STATION.iter().any(|code| self.finding.code == *code);
        let station = self.finding.station.as_ref().filter(|station| !is_named && Some(station.as_str()) != file);
        let Some(station) = station else {
            return self.message.clone();
        };
        let at = tr!(Words::new(language), "at-station", station = station.as_str());
        format!("{} ({at})", self.message)
    }
}

/// An unresolved question that prevents certification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenQuestion {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The kind of question, such as `winner`.
    pub kind: &'static str,
    /// The options to choose from.
    pub among: Vec<Id>,
    /// The number of options to choose.
    pub choose: u64,
    /// Whether the question may be settled by lot as well as by a ruling.
    pub by_lot: bool,
    /// The translated question.
    pub message: String,
    /// Advice on how to settle the question.
    pub help: String,
}

/// Translates findings and sorts them by decreasing severity, then by code and location.
pub fn finding_messages<'a>(
    findings: &'a [Finding],
    acceptances: &[Acceptance],
    election: Option<&Election>,
    language: Language,
) -> Vec<FindingMessage<'a>> {
    let words = Words::new(language);
    let mut messages: Vec<FindingMessage> = findings
        .iter()
        .map(|finding| {
            let accepted = acceptances.iter().any(|acceptance| acceptance.covers(finding));
            message(finding, accepted, election, &words)
        })
        .collect();
    messages.sort_by(|a, b| {
        let key = |finding: &'a Finding| (std::cmp::Reverse(finding.severity), &finding.code, &finding.place);
        key(a.finding).cmp(&key(b.finding))
    });
    messages
}

pub(crate) fn message<'a>(
    finding: &'a Finding,
    accepted: bool,
    election: Option<&Election>,
    words: &Words,
) -> FindingMessage<'a> {
    FindingMessage {
        finding,
        accepted,
        message: findings_csv::message(finding, election, words),
        expected: words.expected(&format!("finding-{}", finding.code)),
        help: words.help(&format!("finding-{}", finding.code)),
    }
}

/// Returns the questions that the law leaves unresolved in a certification.
pub fn open_questions(certification: &Certification, language: Language) -> Vec<OpenQuestion> {
    let words = Words::new(language);
    let mut questions = Vec::new();
    for result in certification.results {
        for determination in &result.determinations {
            let Outcome::Unresolved { question } = &determination.outcome else { continue };
            let names = Names::new(certification.election, &result.contest, &determination.constituency, &words);
            let help = if question.kind == QuestionKind::MissingFigure {
                key!("refusal-figure")
            } else {
                key!("refusal-decide")
            };
            questions.push(OpenQuestion {
                contest: result.contest.clone(),
                constituency: determination.constituency.clone(),
                kind: question.kind.name(),
                among: question.among.clone(),
                choose: question.choose,
                by_lot: wording::allows_lot(question, &determination.steps),
                message: wording::question(question, &names, &words),
                help: words.message(help).trim_end_matches(':').to_owned(),
            });
        }
    }
    questions
}
