//! Reports the lawfulness of an election's date as findings.
//!
//! These findings never block. Votes can be counted whenever they were cast, and the consequences of a wrong date are
//! for the Constitutional Council to decide (Art. 72(1)).

use jiff::civil::Date;
use saylau_tally::election::Occasion;

use super::{Answer, CountError, Facts, Matter, Verdict, answer};
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;

/// The finding codes and their argument names. `matter` and `why` are vocabulary words, `article` and `missing` are
/// texts, and `last` is the last lawful day.
pub const FINDINGS: &[(Code, &[&str])] = &[
    (Code::DateLawful, &["matter", "article", "date", "last"]),
    (Code::DateNotLawful, &["matter", "article", "date", "last"]),
    (Code::DateNotEstablished, &["matter", "article", "date", "why", "missing"]),
];

/// The possible values of `why`.
pub const REASONS: &[&str] = &["date-missing", "date-disputed", "date-wording", "date-not-applicable"];

/// Returns a finding for each first round whose date the calendar covers.
///
/// # Errors
///
/// Returns an error if a term ends outside the years 1 to 9999.
pub fn election_day(election: &Election, occasion: Occasion, facts: &Facts) -> Result<Vec<Finding>, CountError> {
    let mut findings = Vec::new();
    for contest in &election.contests {
        if let Some(matter) = matter(contest, occasion) {
            let answer = answer(matter, facts)?;
            findings.push(finding(&answer, election.date).about(&contest.id));
        }
    }
    Ok(findings)
}

/// Returns the matter that governs the date. The 1998 wording mentions an extraordinary presidential election only in a
/// transitional provision, which sets no date.
fn matter(contest: &Contest, occasion: Occasion) -> Option<Matter> {
    if contest.round != Round::First {
        return None;
    }
    match (&contest.kind, occasion) {
        (ContestKind::President, Occasion::Regular) => Some(Matter::PresidentElection),
        (ContestKind::MajilisList | ContestKind::MajilisConstituency, Occasion::Regular) => {
            Some(Matter::MajilisElection)
        }
        (ContestKind::Senate, Occasion::Regular) => Some(Matter::SenateElection),
        (
            ContestKind::MajilisList | ContestKind::MajilisConstituency | ContestKind::Senate,
            Occasion::Extraordinary,
        ) => Some(Matter::ExtraordinaryElection),
        _ => None,
    }
}

fn finding(answer: &Answer, day: Date) -> Finding {
    let last = answer.allowed.and_then(super::Range::last_day);
    let of = |code, severity| {
        Finding::new(code, severity)
            .with("matter", Value::Word(format!("matter-{}", answer.matter)))
            .with("article", Value::Text(answer.citation.article.to_string()))
            .with("date", day)
    };
    match (answer.check_day(day), last) {
        (Verdict::Lawful, Some(last)) => of(Code::DateLawful, Severity::Note).with("last", last),
        (Verdict::NotLawful, Some(last)) => of(Code::DateNotLawful, Severity::Warning).with("last", last),
        (verdict, _) => {
            let why = why(answer, verdict);
            let missing: Vec<_> = answer.missing.iter().map(|fact| fact.name()).collect();
            let missing = if missing.is_empty() { String::new() } else { format!(": {}", missing.join(", ")) };
            of(Code::DateNotEstablished, Severity::Note)
                .with("why", Value::Word(why.to_owned()))
                .with("missing", Value::Text(missing))
        }
    }
}

fn why(answer: &Answer, verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Disputed => "date-disputed",
        Verdict::NotApplicable => "date-not-applicable",
        _ if !answer.wording_held => "date-wording",
        _ => "date-missing",
    }
}
