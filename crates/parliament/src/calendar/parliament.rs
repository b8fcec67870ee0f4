//! When Parliament is elected, sits, and may be dissolved.

use jiff::ToSpan;
use jiff::civil::Date;

use crate::calendar::arithmetic::{CountError, OutOfRange, last_day_before, working_days_after};
use crate::calendar::office::end_of_office;
use crate::calendar::president::end_of_powers;
use crate::calendar::{Answer, Exception, Fact, Facts, Matter, Office, Range, optional_day, word};
use crate::holidays::Holidays;
use saylau_tally::law::Citation;

/// Art. 63(2): no dissolution in an emergency, in the last six months of the President's term, or within a year after another.
const NO_DISSOLUTION: Citation = Citation::constitution("63(2)");
/// Art. 59(3): the regular session lasts from the first working day of September to the last one of June.
const REGULAR_SESSION: Citation = Citation::constitution("59(3)");
/// Law on Elections, Art. 69: the elections of the two Chambers do not coincide.
const NOT_WITH_THE_MAJILIS: Citation = Citation::elections("69");
/// Law on Elections, Art. 99: nobody is elected in place of a deputy in the last year of the term.
const NOT_IN_THE_LAST_YEAR: Citation = Citation::elections("99");

/// Applies a deadline of some months before the Chamber's term ends.
///
/// The law sets no earliest day, but a regular election is held because a term ends. Before the term's last year, it is
/// neither prohibited nor provided for.
pub(super) fn before_term_end(
    answer: &mut Answer,
    facts: &Facts,
    office: Office,
    months: i32,
) -> Result<(), CountError> {
    let Some(end) = end_of_office(answer, facts, office) else { return Ok(()) };
    let (last, last_disputed) = last_day_before(end, months)?;
    answer.steps.push(
        answer
            .citation
            .step("months-before-the-end")
            .with("number", u64::from(months.unsigned_abs()))
            .with("term_end", end)
            .with("last", last),
    );
    dispute(answer, last, last_disputed)?;
    let (early, _) = last_day_before(end, 12)?;
    let reason = answer.citation.step("long-before-the-end").with("last", early).with("term_end", end);
    answer.disputed.push(Exception { range: Range::days(None, Some(early)), reason });
    answer.allowed = Some(Range::days(None, Some(last_disputed)));
    Ok(())
}

/// Computes the date for electing half the senators: two months before their term ends and, since the 2004 Law on
/// Elections, not on the day of the Majilis election.
pub(super) fn senate_election(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    before_term_end(answer, facts, Office::Senate, 2)?;
    let from = Matter::SenateCall.wording().0;
    if let Some(majilis) = optional_day(answer, facts, Fact::ParliamentElection).filter(|day| *day >= from) {
        let reason = NOT_WITH_THE_MAJILIS.step("coincides-with-majilis").with("day", majilis);
        answer.barred.push(Exception { range: Range::day(majilis), reason });
    }
    Ok(())
}

/// Allows a by-election at any time except in the last year of the term.
pub(super) fn by_election(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(end) = end_of_office(answer, facts, Office::Majilis) else { return Ok(()) };
    let (last, last_disputed) = last_day_before(end, 12)?;
    let first_barred = last_disputed.tomorrow()?;
    let reason = NOT_IN_THE_LAST_YEAR.step("last-year-of-the-term").with("from", first_barred).with("term_end", end);
    dispute(answer, last, last_disputed)?;
    answer.steps.push(reason.clone());
    answer.barred.push(Exception { range: Range::days(Some(first_barred), Some(end)), reason });
    answer.allowed = Some(Range::days(facts.day(Fact::MajilisTermBegan), Some(last_disputed)));
    Ok(())
}

/// Marks as disputed the days that are lawful when counting forwards but not backwards.
fn dispute(answer: &mut Answer, last: Date, last_disputed: Date) -> Result<(), OutOfRange> {
    if last < last_disputed {
        let first = last.tomorrow()?;
        let reason = answer.citation.step("end-of-month-disputed").with("first", first).with("last", last_disputed);
        answer.disputed.push(Exception { range: Range::days(Some(first), Some(last_disputed)), reason });
    }
    Ok(())
}

/// Computes the regular session of the parliamentary year that contains `session-day`. July and August belong to the
/// year that starts in September.
pub(super) fn regular_session(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(day) = facts.day(Fact::SessionDay) else {
        answer.missing.push(Fact::SessionDay);
        return Ok(());
    };
    let year = if day.month() < 7 { day.year() - 1 } else { day.year() };
    let august = Date::new(year, 8, 31)?;
    let first = working_days_after(august, 1, &[], &facts.holidays)?;
    let last = last_working_day_of_june(year + 1, &facts.holidays)?;
    answer.steps.push(REGULAR_SESSION.step("regular-session").with("first", first).with("last", last));
    answer.allowed = Some(Range::days(Some(first), Some(last)));
    Ok(())
}

fn last_working_day_of_june(year: i16, holidays: &Holidays) -> Result<Date, CountError> {
    let mut day = Date::new(year, 6, 30)?;
    while !holidays.is_working_day(day)? {
        day = day.yesterday()?;
    }
    Ok(day)
}

/// Applies the limits on dissolving Parliament (Art. 63(2)). The grounds for dissolution (Art. 63(1)) are not checked.
pub(super) fn dissolution(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    answer.allowed = Some(Range::ALWAYS);
    previous_dissolution(answer, facts)?;
    emergency(answer, facts);
    last_six_months(answer, facts)
}

fn previous_dissolution(answer: &mut Answer, facts: &Facts) -> Result<(), OutOfRange> {
    let Some(previous) = facts.day(Fact::PreviousDissolution) else {
        note_unknown(answer, facts, Fact::PreviousDissolution);
        return Ok(());
    };
    let last = previous.checked_add(1.year())?;
    let reason = NO_DISSOLUTION.step("year-after-dissolution").with("from", previous).with("last", last);
    answer.barred.push(Exception { range: Range::days(Some(previous), Some(last)), reason });
    Ok(())
}

fn emergency(answer: &mut Answer, facts: &Facts) {
    let Some(began) = facts.day(Fact::EmergencyBegan) else {
        note_unknown(answer, facts, Fact::EmergencyBegan);
        return;
    };
    let ended = facts.day(Fact::EmergencyEnded);
    let reason = NO_DISSOLUTION.step("emergency").with("from", began);
    // Unless its end is known, only its first day is certain.
    let last = if facts.is_unknown(Fact::EmergencyEnded) { Some(began) } else { ended };
    note_unknown(answer, facts, Fact::EmergencyEnded);
    answer.barred.push(Exception { range: Range::days(Some(began), last), reason });
}

fn last_six_months(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(end) = end_of_powers(answer, facts)? else { return Ok(()) };
    let (last, last_disputed) = last_day_before(end, 6)?;
    let first = last_disputed.tomorrow()?;
    let reason = NO_DISSOLUTION.step("last-six-months").with("from", first).with("term_end", end);
    answer.barred.push(Exception { range: Range::days(Some(first), Some(end)), reason });
    dispute(answer, last, last_disputed)?;
    Ok(())
}

fn note_unknown(answer: &mut Answer, facts: &Facts, fact: Fact) {
    if facts.is_unknown(fact) {
        answer.steps.push(answer.citation.step("not-known").with("event", word(fact)));
        answer.missing.push(fact);
    }
}

/// Applies the second term of Art. 96 of the Law on Elections: a repeat election is held within two months, or within
/// a term that the Central Election Commission sets.
pub(super) fn extend_to_commission_deadline(answer: &mut Answer, facts: &Facts) {
    let Some(allowed) = &mut answer.allowed else { return };
    if let Some(last) = facts.day(Fact::CommissionDeadline) {
        allowed.last = allowed.last.max(Range::day(last).last);
        answer.steps.push(answer.citation.step("commission-deadline").with("last", last));
    } else if facts.is_unknown(Fact::CommissionDeadline) {
        answer.may_be_extended = true;
        answer.flags.push(answer.citation.step("commission-may-extend"));
    }
}
