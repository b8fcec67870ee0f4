//! What the figures do not show, and a reader of the result has to know: what `election.toml` only assumes, and which law was not read.

use saylau_definition::Assumption;
use saylau_sheets::folder::Folder;
use saylau_sheets::opening::{Unseen, is_workbook};
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Code, Finding, Severity, Source};
use saylau_tally::law::Edition;
use saylau_tally::message::Message;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Language, Text};

use crate::doubts::completeness::constituencies_by_law;
use crate::scope::Scope;

/// A finding for each assumption and warning, and for the day of a second round.
pub(crate) fn look(scope: &Scope, election: &Election, expected: &[Expected]) -> Vec<Finding> {
    let assumptions = scope.settings.assumptions.iter().map(|text| in_words(text, Severity::Note));
    let warnings = scope.file.warnings().iter().map(|text| in_words(text, Severity::Warning));
    let mut findings: Vec<Finding> = assumptions.chain(warnings).collect();
    for (contest, settings) in election.contests.iter().zip(&scope.settings.contests) {
        let day = settings.date.map(|date| note(Code::SecondRoundDay).with("date", Value::Date(date)));
        let is_stated = || expected.iter().any(|of| of.contest == contest.id && of.stations.is_some());
        // What holds of the whole election is said once, however many contests it has.
        let assumed = settings.assumed.iter().filter_map(|assumption| match assumption {
            Assumption::BallotPaper => Some(note(Code::BallotPaperAssumed).about(&contest.id)),
            Assumption::NoRepeats => Some(note(Code::BallotsNotNumbered).about(&contest.id)),
            Assumption::Constituencies => Some(not_all(contest, election)?.about(&contest.id)),
            Assumption::Stations => (!is_stated()).then(|| note(Code::StationsNotStated)),
        });
        findings.extend(day.map(|day| day.about(&contest.id)).into_iter().chain(assumed));
        findings.extend(unread_law(contest, election));
    }
    findings
}

/// A warning for all that the sheet of a workbook does not show as it is read.
pub(crate) fn unseen(folder: &Folder, source: &Source) -> Vec<Finding> {
    let is_workbook = is_workbook(source.read_as.as_ref());
    let Some(path) = is_workbook.then(|| folder.input(&source.path).ok()).flatten() else { return Vec::new() };
    let sheet = source.read_as.as_ref().and_then(|read_as| read_as.part.as_deref()).unwrap_or_default();
    let warning = |remark: Message| {
        let said = |language| Value::Text(format!("{}, {sheet}: {}.", source.path, remark.get(language)));
        let with = |finding: Finding, language: Language| finding.with(language.code(), said(language));
        Language::ALL.into_iter().fold(Finding::new(Code::ReadingAssumed, Severity::Warning), with)
    };
    Unseen::of(&path, &source.sha256, sheet).remarks().into_iter().map(warning).collect()
}

fn note(code: Code) -> Finding {
    Finding::new(code, Severity::Note)
}

fn in_words(text: &Text, severity: Severity) -> Finding {
    said(&in_each_language(text), severity)
}

/// A name or a statement from `election.toml`, to stand in a sentence of the program.
pub(crate) fn in_each_language(text: &Text) -> Message {
    Message::in_each_language(|language| text.get(language).to_owned())
}

/// The sentence stands among the values in each language, for no other program knows it.
pub(crate) fn said(sentence: &Message, severity: Severity) -> Finding {
    let with = |finding: Finding, language: Language| {
        finding.with(language.code(), Value::Text(sentence.get(language).to_owned()))
    };
    Language::ALL.into_iter().fold(Finding::new(Code::ReadingAssumed, severity), with)
}

/// The Law on Elections of the day was not read whole. For a maslikhat that is the very rule that elects, for the Constitution has none.
fn unread_law(contest: &Contest, election: &Election) -> Option<Finding> {
    let edition = Edition::on(election.date).filter(|edition| !edition.knows_law_on_elections())?;
    match contest.kind {
        ContestKind::Custom(_) | ContestKind::Referendum { .. } => None,
        ContestKind::Maslikhat { .. } => {
            let article = Value::Text(edition.maslikhat_seats().at.article.to_string());
            Some(Finding::new(Code::RuleNotAvailable, Severity::Warning).with("article", article))
        }
        _ => Some(note(Code::LawNotAvailable)),
    }
}

/// The files have fewer constituencies than the law, or the law of the day has none and the election is decided by another.
fn not_all(contest: &Contest, election: &Election) -> Option<Finding> {
    let all = constituencies_by_law(contest, election.date).filter(|_| contest.round == Round::First)?;
    let found = contest.constituencies.len() as u64;
    let severity = if found > all { Severity::Warning } else { Severity::Note };
    (found < all || (found > 0 && all == 0))
        .then(|| Finding::new(Code::ConstituenciesNotAll, severity).with("found", found).with("all", all))
}
