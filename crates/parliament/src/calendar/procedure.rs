//! Matters with special timing rules: the vote of confidence, the Council's urgent decision, the count and the
//! referendum.

use jiff::ToSpan;
use jiff::civil::{Date, DateTime};

use crate::calendar::arithmetic::{CountError, Length, end_of_day, end_of_term, months_passed, working_days_after};
use crate::calendar::{Answer, Exception, Fact, Facts, Range, known, limit, optional_day, within, word};
use crate::term::first_day_in_session;
use saylau_tally::law::Citation;
use saylau_tally::outcome::Value;

/// Art. 61(7): the vote is held not earlier than 48 hours after the call, and the right is used at most twice a year.
const CONFIDENCE: Citation = Citation::constitution("61(7)");
/// Art. 73(2): an appeal suspends the term of signature.
const SIGNING_SUSPENDED: Citation = Citation::constitution("73(2)");
/// Law on the Parliament, Art. 19(4): objections may come on the first day of the next session.
const NEXT_SESSION: Citation = Citation::parliament("19(4)");
/// Art. 73(3): an urgent matter is decided in ten days.
const URGENT: Citation = Citation::constitution("73(3)");
/// Law on Elections, Art. 43(1): the count begins at 20:00 and takes at most twelve hours.
const COUNT: Citation = Citation::elections("43(1)");
/// Law on the Referendum, Art. 19: held not earlier than one and not later than three months after the decision.
const REFERENDUM: Citation = Citation::referendum("19");

/// Computes the time of a vote of confidence. If the time of the call is unknown, a vote in the hours that depend on it
/// cannot be judged.
pub(super) fn confidence_vote(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(called) = known(answer, facts, Fact::ConfidenceCalled) else { return Ok(()) };
    let first = end_of_term(called, Length::Hours(48), &facts.holidays)?;
    answer.steps.push(
        CONFIDENCE
            .step("not-before-hours")
            .with("event", word(Fact::ConfidenceCalled))
            .with("from", moment(called))
            .with("hours", 48)
            .with("first", moment(first)),
    );
    if facts.moment(Fact::ConfidenceCalled).is_none() {
        answer.flags.push(CONFIDENCE.step("time-not-known").with("event", word(Fact::ConfidenceCalled)));
        answer.missing.push(Fact::ConfidenceCalled);
    }
    answer.allowed = Some(Range { first: Some(first), last: None });
    twice_a_year(answer, facts, called.date())
}

/// Prohibits a third use within a calendar year. A third use in another calendar year, but within twelve months of the
/// first, is disputed.
fn twice_a_year(answer: &mut Answer, facts: &Facts, called: Date) -> Result<(), CountError> {
    let Some(last) = optional_day(answer, facts, Fact::ConfidenceLast) else { return Ok(()) };
    let Some(before) = optional_day(answer, facts, Fact::ConfidenceLastButOne) else { return Ok(()) };
    let year_ends = before.checked_add(1.year())?;
    let reason = |key| CONFIDENCE.step(key).with("first", before).with("second", last).with("third", called);
    if before.year() == called.year() {
        answer.barred.push(Exception { range: Range::ALWAYS, reason: reason("third-in-a-year") });
    } else if called <= year_ends {
        answer.disputed.push(Exception { range: Range::ALWAYS, reason: reason("third-in-twelve-months") });
    }
    Ok(())
}

/// Computes the deadline for the President's signature or objections: fifteen working days, suspended while the
/// Constitutional Council considers the law. If the session ends first, the deadline extends to the first day of the
/// next.
pub(super) fn president_signing(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(start) = known(answer, facts, Fact::LawWithPresident) else { return Ok(()) };
    let mut pauses = Vec::new();
    if let Some(appealed) = facts.day(Fact::CouncilAppeal).filter(|day| *day >= start.date()) {
        let Some(decided) = facts.day(Fact::CouncilDecided) else {
            answer.missing.push(Fact::CouncilDecided);
            return Ok(());
        };
        answer.flags.push(SIGNING_SUSPENDED.step("stands-still").with("from", appealed).with("last", decided));
        pauses.push((appealed, decided));
    }
    let counted = working_days_after(start.date(), 15, &pauses, &facts.holidays)?;
    // The working days of September are known, because those before it were.
    let last = first_day_in_session(start.date(), counted, &|day| facts.holidays.is_working_day(day).unwrap_or(true));
    if last != counted {
        answer.flags.push(NEXT_SESSION.step("over-recess").with("otherwise", counted));
    }
    limit(answer, Fact::LawWithPresident, Length::WorkingDays(15), start, end_of_day(last));
    Ok(())
}

/// Computes the deadline for an urgent decision of the Council. The official Kazakh and Russian texts shorten the term
/// *to* ten days. An English translation says *by* ten days, but has no legal force. The days in between are flagged.
pub(super) fn urgent_council_decision(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    within(answer, facts, Fact::CouncilAppeal, Length::Days(10))?;
    if answer.allowed.is_some() {
        answer.flags.push(URGENT.step("shortened-to-ten-days"));
    }
    Ok(())
}

/// Computes the deadline for a station's count: twelve hours from its start, which is 20:00 on the day of voting unless
/// the voting hours were changed.
pub(super) fn station_count(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let given = facts.moment(Fact::PollsClosed);
    let Some(began) = given.or_else(|| facts.day(Fact::VotingDay).map(|day| day.at(20, 0, 0, 0))) else {
        answer.missing.push(Fact::VotingDay);
        return Ok(());
    };
    let end = end_of_term(began, Length::Hours(12), &facts.holidays)?;
    answer
        .steps
        .push(COUNT.step("within-hours").with("from", moment(began)).with("hours", 12).with("last", moment(end)));
    if given.is_none() {
        answer.flags.push(COUNT.step("closed-at-eight").with("from", moment(began)));
    }
    answer.allowed = Some(Range { first: Some(began), last: Some(end) });
    Ok(())
}

/// Computes the period for a referendum: one to three months after the decision.
pub(super) fn referendum(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(decided) = known(answer, facts, Fact::ReferendumDecided) else { return Ok(()) };
    let first = months_passed(decided.date(), 1)?;
    let last = months_passed(decided.date(), 3)?;
    answer.steps.push(
        REFERENDUM
            .step("between-months")
            .with("event", word(Fact::ReferendumDecided))
            .with("from", decided.date())
            .with("first", first)
            .with("last", last),
    );
    answer.allowed = Some(Range::days(Some(first), Some(last)));
    Ok(())
}

/// Formats a moment for a step, as in `2004-09-19 20:00`.
fn moment(moment: DateTime) -> Value {
    Value::Text(moment.strftime("%Y-%m-%d %H:%M").to_string())
}
