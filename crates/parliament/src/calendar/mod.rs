//! The constitutional calendar: computes the lawful dates after an event, and checks a date against them.
//!
//! [`answer`] takes a [`Matter`] and the known [`Facts`], and returns the lawful [`Range`] with its steps.
//! [`Answer::check_day`] checks a date against it. If a required date is missing, the verdict is *cannot be
//! established* and names that date. If a text has two interpretations, the days between them are *disputed*.
//! [`arithmetic`] defines how days and months are counted.
//!
//! Nothing applies before 7 October 1998 or under the Constitution of 2026. If a later amendment is not implemented,
//! the dates are computed and flagged, but no verdict is given.
//!
//! ```
//! use jiff::civil::date;
//! use saylau_parliament::calendar::{Fact, Facts, Matter, Verdict, answer};
//!
//! // The second convocation of the Majilis first met on 1 December 1999: its five years end on 1 December 2004.
//! let facts = Facts::from_days([(Fact::MajilisTermBegan, date(1999, 12, 1))]);
//! let election = answer(Matter::MajilisElection, &facts)?;
//! assert_eq!(election.allowed.and_then(|range| range.last_day()), Some(date(2004, 10, 1)));
//! assert_eq!(election.check_day(date(2004, 9, 19)), Verdict::Lawful);
//! assert_eq!(election.check_day(date(2004, 10, 2)), Verdict::NotLawful);
//! # Ok::<(), saylau_parliament::calendar::CountError>(())
//! ```

mod answer;
pub mod arithmetic;
mod election_day;
mod fact;
mod matter;
pub mod messages;
mod office;
mod parliament;
mod president;
mod procedure;
mod term;

use jiff::civil::{Date, DateTime};

pub use answer::{Answer, Exception, Range, Verdict};
pub use arithmetic::{CountError, Length, OutOfRange};
pub use election_day::{FINDINGS, REASONS, election_day};
pub use fact::{Fact, Facts, Given, GivenError};
pub use matter::Matter;
pub use term::{Office, YearsInOffice, term_end, years_in_office};

use arithmetic::{end_of_term, months_passed};
use matter::Rule;

use saylau_tally::outcome::Value;

/// Computes the lawful period of a matter, as far as `facts` allow.
///
/// # Errors
///
/// Returns an error if a term ends outside the years 1 to 9999, or needs working days in a year whose holidays are
/// unknown.
pub fn answer(matter: Matter, facts: &Facts) -> Result<Answer, CountError> {
    let mut answer = Answer::new(matter);
    let later_rule = facts.day(Fact::VotingDay).and_then(|day| matter.later_rule(day));
    match later_rule.unwrap_or_else(|| matter.rule()) {
        Rule::Within(event, length) => within(&mut answer, facts, event, length)?,
        Rule::AfterMonths(event, months) => after_months(&mut answer, facts, event, months)?,
        Rule::Own => apply_special_rule(&mut answer, facts)?,
    }
    if matter == Matter::MajilisRepeatElection {
        parliament::extend_to_commission_deadline(&mut answer, facts);
    }
    limit_to_wording(&mut answer, facts);
    Ok(answer)
}

/// Returns the answers to all matters that `facts` bear on, in the order of [`Matter::ALL`].
pub fn table(facts: &Facts) -> Result<Vec<Answer>, CountError> {
    let mut answers = Vec::new();
    for matter in Matter::ALL {
        let answer = answer(matter, facts)?;
        if answer.allowed.is_some_and(|range| range != Range::ALWAYS) || !answer.barred.is_empty() {
            answers.push(answer);
        }
    }
    Ok(answers)
}

fn apply_special_rule(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    match answer.matter {
        Matter::PresidentTerm => office::term(answer, facts, Office::President),
        Matter::SenateTerm => office::term(answer, facts, Office::Senate),
        Matter::MajilisTerm => office::term(answer, facts, Office::Majilis),
        Matter::MaslikhatTerm => office::term(answer, facts, Office::Maslikhat),
        Matter::PresidentElection => president::election(answer, facts)?,
        Matter::PresidentOath => president::oath(answer, facts)?,
        Matter::MajilisElection => parliament::before_term_end(answer, facts, Office::Majilis, 2)?,
        Matter::SenateElection => parliament::senate_election(answer, facts)?,
        Matter::MajilisCall => parliament::before_term_end(answer, facts, Office::Majilis, 5)?,
        Matter::SenateCall => parliament::before_term_end(answer, facts, Office::Senate, 4)?,
        Matter::ByElection => parliament::by_election(answer, facts)?,
        Matter::RegularSession => parliament::regular_session(answer, facts)?,
        Matter::Dissolution => parliament::dissolution(answer, facts)?,
        Matter::ConfidenceVote => procedure::confidence_vote(answer, facts)?,
        Matter::PresidentSigning => procedure::president_signing(answer, facts)?,
        Matter::UrgentCouncilDecision => procedure::urgent_council_decision(answer, facts)?,
        Matter::StationCount => procedure::station_count(answer, facts)?,
        Matter::Referendum => procedure::referendum(answer, facts)?,
        _ => {}
    }
    Ok(())
}

fn within(answer: &mut Answer, facts: &Facts, event: Fact, length: Length) -> Result<(), CountError> {
    let Some(start) = known(answer, facts, event) else { return Ok(()) };
    let end = end_of_term(start, length, &facts.holidays)?;
    limit(answer, event, length, start, end);
    if let Length::SessionMonths(months) = length {
        let otherwise = end_of_term(start, Length::Months(months), &facts.holidays)?;
        if otherwise != end {
            answer.flags.push(answer.citation.step("over-recess").with("otherwise", otherwise.date()));
        }
    }
    Ok(())
}

fn limit(answer: &mut Answer, event: Fact, length: Length, start: DateTime, end: DateTime) {
    let step = match length.parts() {
        (0, _) => answer.citation.step("same-day"),
        (number, unit) => {
            answer.citation.step(format!("within-{unit}")).with("number", number).with("last", end.date())
        }
    };
    answer.steps.push(step.with("event", word(event)).with("from", start.date()));
    answer.allowed = Some(Range { first: Some(start), last: Some(end) });
}

/// Applies a waiting period in months. The first lawful day is the day after it ends.
fn after_months(answer: &mut Answer, facts: &Facts, event: Fact, months: i32) -> Result<(), CountError> {
    let Some(start) = known(answer, facts, event) else { return Ok(()) };
    let first = months_passed(start.date(), months)?.tomorrow()?;
    answer.steps.push(
        answer
            .citation
            .step("not-before-months")
            .with("event", word(event))
            .with("from", start.date())
            .with("number", u64::from(months.unsigned_abs()))
            .with("first", first),
    );
    answer.allowed = Some(Range::days(Some(first), None));
    Ok(())
}

/// Returns the first moment of a fact. An unknown fact is recorded as missing. If it did not happen, the provision does
/// not apply.
fn known(answer: &mut Answer, facts: &Facts, fact: Fact) -> Option<DateTime> {
    if facts.is_never(fact) {
        answer.not_applicable = Some(answer.citation.step("did-not-happen").with("event", word(fact)));
    } else if facts.is_unknown(fact) {
        answer.missing.push(fact);
    }
    facts.start(fact)
}

/// Returns the day of an event that need not have happened. An unknown fact is recorded as missing.
fn optional_day(answer: &mut Answer, facts: &Facts, fact: Fact) -> Option<Date> {
    if facts.is_unknown(fact) {
        answer.missing.push(fact);
    }
    facts.day(fact)
}

/// Restricts the answer to the implemented edition of the law. No rule applies before it took effect, or under the
/// Constitution of 2026. Under an edition that is not implemented, adds a flag and omits the verdict.
fn limit_to_wording(answer: &mut Answer, facts: &Facts) {
    let (from, until) = answer.matter.wording();
    let Some(day) = governing_day(answer, facts) else { return };
    let citation = answer.citation.clone();
    if answer.matter.has_ended_by(day) {
        answer.not_applicable = Some(citation.step("another-constitution").with("from", matter::NEW_CONSTITUTION));
    } else if day < from {
        answer.not_applicable = Some(citation.step("wording-begins").with("from", from));
    } else if day >= until && answer.matter.later_rule(day).is_none() {
        answer.wording_held = false;
        answer.flags.push(citation.step("wording-not-held").with("from", until));
    }
}

/// Returns the day whose law governs: that of the event if the period runs from one, or else the earliest limit.
fn governing_day(answer: &Answer, facts: &Facts) -> Option<Date> {
    if answer.matter.is_judged_on_the_day() {
        return None;
    }
    let event = match answer.matter.rule() {
        Rule::Within(event, _) | Rule::AfterMonths(event, _) => facts.day(event),
        Rule::Own => None,
    };
    let range = answer.allowed?;
    event.or(range.first_day()).or(range.last_day())
}

/// Returns the vocabulary word `fact-<name>`.
fn word(fact: Fact) -> Value {
    Value::Word(format!("fact-{fact}"))
}
