//! Findings and open questions one by one, each in words and with what to do about it, for terminals and for programs.

use std::path::Path;

use saylau_tally::election::Election;
use saylau_tally::finding::{Acceptance, Finding};
use saylau_tally::outcome::{Outcome, QuestionKind};
use saylau_tally::text::{Id, Language};

use crate::findings_csv;
use saylau_record::certification::Certification;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

/// A finding in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingMessage<'a> {
    /// The finding.
    pub finding: &'a Finding,
    /// Whether it is blocking and the commission accepts it.
    pub accepted: bool,
    /// What it says.
    pub message: String,
    /// What was expected of the cell it is about; empty where that goes without saying.
    pub expected: String,
    /// What to do about it.
    pub help: String,
}

impl FindingMessage<'_> {
    /// What it says, with its station unless it names that itself.
    #[doc(hidden)]
    pub fn with_station(&self, language: Language) -> String {
        // A file without a column of stations is one station, which has the name of the file.
        let file = self.finding.place.as_ref().and_then(|place| Path::new(&place.file).file_stem()?.to_str());
        let Some(station) = self.finding.station.as_ref().filter(|station| Some(station.as_str()) != file) else {
            return self.message.clone();
        };
        let at = Words::of(language).say("at-station", &Values::default().text("station", station.as_str()));
        if self.message.to_lowercase().contains(&at.to_lowercase()) {
            return self.message.clone();
        }
        format!("{} ({at})", self.message)
    }
}

/// A question that stands against a certification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenQuestion {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// What is asked, such as `winner`.
    pub kind: &'static str,
    /// Those it is about.
    pub among: Vec<Id>,
    /// How many of them are to be chosen.
    pub choose: u64,
    /// Whether a lot may answer it, and not only a ruling.
    pub by_lot: bool,
    /// The question in words.
    pub message: String,
    /// How it is answered.
    pub help: String,
}

/// Findings in words, the blocking ones first and then by code and place.
pub fn finding_messages<'a>(
    findings: &'a [Finding],
    acceptances: &[Acceptance],
    election: Option<&Election>,
    language: Language,
) -> Vec<FindingMessage<'a>> {
    let words = Words::of(language);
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

/// The questions that the law leaves open in a certification.
pub fn open_questions(certification: &Certification, language: Language) -> Vec<OpenQuestion> {
    let words = Words::of(language);
    let mut questions = Vec::new();
    for result in certification.results {
        for determination in &result.determinations {
            let Outcome::Unresolved { question } = &determination.outcome else { continue };
            let names = Names::of(certification.election, &result.contest, &determination.constituency, &words);
            let help = if question.kind == QuestionKind::MissingFigure { "refusal-figure" } else { "refusal-decide" };
            questions.push(OpenQuestion {
                contest: result.contest.clone(),
                constituency: determination.constituency.clone(),
                kind: question.kind.name(),
                among: question.among.clone(),
                choose: question.choose,
                by_lot: wording::by_lot(question, &determination.steps),
                message: wording::question(question, &names, &words),
                help: words.plain(help).trim_end_matches(':').to_owned(),
            });
        }
    }
    questions
}
