//! Reports caveats that are not visible in the figures: assumptions in `election.toml`, and laws whose text was
//! unavailable.

use saylau_i18n::message::Message;
use saylau_manifest::{Assumption, ExtraSettings};
use saylau_sources::folder::Folder;
use saylau_sources::opening::{HiddenContent, is_workbook};
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Code, Finding, Severity, Source};
use saylau_tally::text::{Id, Language, Text};

use super::FindingExt;
use super::completeness::prescribed_constituencies;
use crate::count::scope::Scope;

/// Returns a finding for each assumption and warning in `election.toml`, each second-round date and each unavailable
/// law.
pub(crate) fn findings(scope: &Scope, election: &Election, expected: &[Expected]) -> Vec<Finding> {
    let assumptions =
        scope.settings.assumptions.iter().map(|text| message_finding(&in_each_language(text), Severity::Note));
    let warnings = scope
        .file
        .extra()
        .warnings
        .iter()
        .map(|(check, text)| warning(check.as_ref().map(Id::as_str), &in_each_language(text)));
    let mut findings: Vec<Finding> = assumptions.chain(warnings).collect();
    findings.extend(scope.file.extra().notices.iter().map(|text| notice(&in_each_language(text))));
    for (contest, settings) in election.contests.iter().zip(&scope.settings.contests) {
        let day = settings.date.map(|date| note(Code::SecondRoundDay).with("date", date));
        let is_stated = || expected.iter().any(|entry| entry.contest == contest.id && entry.stations.is_some());
        // Election-wide findings have no contest, so they are reported only once regardless of the number of contests.
        let assumed = settings.assumed.iter().filter_map(|assumption| match assumption {
            Assumption::BallotPaper => Some(note(Code::BallotPaperAssumed).about(&contest.id)),
            Assumption::NoRepeats => Some(note(Code::BallotsNotNumbered).about(&contest.id)),
            Assumption::Constituencies => Some(constituency_mismatch(contest, scope)?.about(&contest.id)),
            Assumption::Stations => (!is_stated()).then(|| note(Code::StationsNotStated)),
        });
        findings.extend(day.map(|day| day.about(&contest.id)).into_iter().chain(assumed));
        findings.extend(unavailable_law(contest, scope));
    }
    findings
}

/// Warns about workbook content that is read differently from how the sheet displays it.
pub(crate) fn workbook_warnings(folder: &Folder, source: &Source, premises: &ExtraSettings) -> Vec<Finding> {
    if premises.flags.asks_about_reading {
        return Vec::new();
    }
    let is_workbook = is_workbook(source.read_as.as_ref());
    let Some(path) = is_workbook.then(|| folder.input(&source.path).ok()).flatten() else { return Vec::new() };
    let sheet = source.read_as.as_ref().and_then(|read_as| read_as.part.as_deref()).unwrap_or_default();
    let check = premises.flags.names_workbook_check.then_some("workbook-content");
    let sentence = |remark: Message| {
        Message::in_each_language(|language| format!("{}, {sheet}: {}.", source.path, remark.get(language)))
    };
    HiddenContent::lookup(&path, &source.sha256, sheet)
        .remarks()
        .into_iter()
        .map(|remark| warning(check, &sentence(remark)))
        .collect()
}

fn note(code: Code) -> Finding {
    Finding::new(code, Severity::Note)
}

fn warning(check: Option<&str>, sentence: &Message) -> Finding {
    let finding = message_finding(sentence, Severity::Warning);
    match check {
        Some(check) => finding.with_text("check", check),
        None => finding,
    }
}

/// Converts a multilingual text from `election.toml` into a [`Message`] that can be embedded in a sentence.
pub(crate) fn in_each_language(text: &Text) -> Message {
    Message::in_each_language(|language| text.get(language).to_owned())
}

/// Builds a free-text finding. The sentence is stored in every language, because other programs have no template for
/// it.
pub(crate) fn message_finding(sentence: &Message, severity: Severity) -> Finding {
    let with = |finding: Finding, language: Language| finding.with_text(language.code(), sentence.get(language));
    Language::ALL.into_iter().fold(Finding::new(Code::ReadingAssumed, severity), with)
}

/// Builds a warning that states a fact about the outcome rather than an assumption.
pub(crate) fn notice(sentence: &Message) -> Finding {
    message_finding(sentence, Severity::Warning).with_text("kind", "notice")
}

/// Reports that an earlier release lacked the Law on Elections of election day. For a maslikhat this is a
/// warning, because the Constitution has no rule for electing it.
fn unavailable_law(contest: &Contest, scope: &Scope) -> Option<Finding> {
    let edition = scope.edition().filter(|edition| !edition.knows_law_on_elections())?;
    match contest.kind {
        ContestKind::Custom(_) | ContestKind::Referendum { .. } | ContestKind::Akim | ContestKind::Recall => None,
        ContestKind::Maslikhat { .. } => Some(
            Finding::new(Code::RuleNotAvailable, Severity::Warning)
                .with_text("article", &edition.maslikhat_seats().at.article),
        ),
        _ => Some(note(Code::LawNotAvailable)),
    }
}

/// Reports that the files have fewer constituencies than the law prescribes, or that the law in force prescribes none
/// and another edition is applied.
fn constituency_mismatch(contest: &Contest, scope: &Scope) -> Option<Finding> {
    if contest.round != Round::First {
        return None;
    }
    let prescribed = prescribed_constituencies(contest, scope)?;
    let found = contest.constituencies.len() as u64;
    let severity = if found > prescribed { Severity::Warning } else { Severity::Note };
    (found < prescribed || (found > 0 && prescribed == 0))
        .then(|| Finding::new(Code::ConstituenciesNotAll, severity).with("found", found).with("all", prescribed))
}
