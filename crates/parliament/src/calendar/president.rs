//! When the President is elected and takes the oath.

use jiff::civil::{Date, Weekday, date};

use crate::calendar::arithmetic::{OutOfRange, nth_weekday};
use crate::calendar::office::end_of_office;
use crate::calendar::{Answer, CountError, Exception, Fact, Facts, Office, Range, optional_day};
use saylau_tally::law::Citation;

/// Art. 41(3): regular elections are held on the first Sunday of December.
const FIRST_SUNDAY_OF_DECEMBER: Citation = Citation::constitution("41(3)");
/// Art. 42(2): the oath is taken on the second Wednesday of January.
const SECOND_WEDNESDAY_OF_JANUARY: Citation = Citation::constitution("42(2)");
/// Art. 42(3): the powers end when the next President takes office.
const UNTIL_THE_NEXT: Citation = Citation::constitution("42(3)");
/// Art. 94(1): the President then in office is followed by one elected "after the expiration of a seven-year term".
const FIRST_AFTER_SEVEN_YEARS: Citation = Citation::constitution("94(1)");
/// The term that Art. 94(1) speaks of, and the resolution of the Constitutional Council on the year in which it ends.
const TERM_OF_1999: Date = date(1999, 1, 20);
const RESOLVED: Date = date(2005, 8, 19);
/// Art. 73(1): an appeal to the Constitutional Council suspends the inauguration.
const INAUGURATION_SUSPENDED: Citation = Citation::constitution("73(1)");

/// Computes the date of the regular election: the latest first Sunday of December before the term ends, unless a new
/// Parliament is elected on that day.
///
/// The text states the day but not the year, which follows from the term. For the term that began on 20 January 1999,
/// Art. 94 could also have meant the December after seven full years. The Constitutional Council ruled on 19 August
/// 2005, and the election was held on 4 December 2005, in line with this rule.
pub(super) fn election(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    not_with_parliament(answer, facts);
    let Some(end) = end_of_office(answer, facts, Office::President) else { return Ok(()) };
    let day = election_before(end)?;
    if facts.day(Fact::PresidentTookOffice) == Some(TERM_OF_1999) {
        let resolved = FIRST_AFTER_SEVEN_YEARS.step("year-resolved-by-the-council");
        answer.steps.push(resolved.with("from", TERM_OF_1999).with("resolved", RESOLVED).with("day", day));
    }
    answer.steps.push(FIRST_SUNDAY_OF_DECEMBER.step("first-sunday-of-december").with("term_end", end).with("day", day));
    answer.allowed = Some(Range::day(day));
    Ok(())
}

/// Returns the latest first Sunday of December before a term ends.
fn election_before(end: Date) -> Result<Date, OutOfRange> {
    let day = first_sunday_of_december(end.year())?;
    if day > end { first_sunday_of_december(end.year() - 1) } else { Ok(day) }
}

/// Returns the end of the President's powers. They end with the next President's oath, which may be a few days before
/// the full term.
pub(super) fn end_of_powers(answer: &mut Answer, facts: &Facts) -> Result<Option<Date>, CountError> {
    let Some(end) = end_of_office(answer, facts, Office::President) else { return Ok(None) };
    if facts.day(Fact::PresidentTermEnd).is_some() {
        return Ok(Some(end));
    }
    let elected = election_before(end)?;
    let day = nth_weekday(elected.year() + 1, 1, 2, Weekday::Wednesday)?;
    answer.steps.push(UNTIL_THE_NEXT.step("until-the-next-oath").with("elected", elected).with("day", day));
    Ok(Some(day))
}

/// Excludes the day of a parliamentary election. "Coincide" is interpreted as falling on the same day.
fn not_with_parliament(answer: &mut Answer, facts: &Facts) {
    if let Some(parliament) = optional_day(answer, facts, Fact::ParliamentElection) {
        let reason = FIRST_SUNDAY_OF_DECEMBER.step("coincides-with-parliament").with("day", parliament);
        answer.barred.push(Exception { range: Range::day(parliament), reason });
    }
}

/// Computes the date of the oath: the second Wednesday of the January after a regular election. An appeal against the
/// election suspends the oath until the Constitutional Council decides. The text sets no date if the appeal lasts
/// longer.
pub(super) fn oath(answer: &mut Answer, facts: &Facts) -> Result<(), CountError> {
    let Some(elected) = facts.day(Fact::PresidentElected) else {
        answer.missing.push(Fact::PresidentElected);
        return Ok(());
    };
    if elected != first_sunday_of_december(elected.year())? {
        answer.not_applicable = Some(SECOND_WEDNESDAY_OF_JANUARY.step("not-a-regular-election").with("day", elected));
        return Ok(());
    }
    let day = nth_weekday(elected.year() + 1, 1, 2, Weekday::Wednesday)?;
    answer.steps.push(
        SECOND_WEDNESDAY_OF_JANUARY.step("second-wednesday-of-january").with("elected", elected).with("day", day),
    );
    answer.allowed = Some(Range::day(day));
    suspension(answer, facts, day);
    answer.flags.push(Citation::constitution("87(5)").step("akims-end"));
    Ok(())
}

fn suspension(answer: &mut Answer, facts: &Facts, day: Date) {
    let Some(appeal) = facts.day(Fact::CouncilAppeal) else {
        if facts.is_unknown(Fact::CouncilAppeal) {
            answer.flags.push(INAUGURATION_SUSPENDED.step("appeal-not-known"));
        }
        return;
    };
    let decided = facts.day(Fact::CouncilDecided);
    let reason = INAUGURATION_SUSPENDED.step("suspended-by-appeal").with("from", appeal);
    answer.barred.push(Exception { range: Range::days(Some(appeal), decided), reason });
    if decided.is_none_or(|decided| decided >= day) && appeal <= day {
        answer.flags.push(INAUGURATION_SUSPENDED.step("oath-after-suspension-silent"));
    }
}

fn first_sunday_of_december(year: i16) -> Result<Date, OutOfRange> {
    nth_weekday(year, 12, 1, Weekday::Sunday)
}
