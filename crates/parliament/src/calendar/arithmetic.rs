//! Counts days, working days, months and hours by the legal conventions.
//!
//! The Constitution states lengths but not how to count them. A seat or an oath can depend on one day, so the
//! conventions are defined here:
//!
//! * The day of the event is not counted; the term runs from the next day and ends with the end of its last day. So *within ten
//!   days* of 1 March includes 11 March, and *within two months* of 20 January includes 20 March. The extraordinary elections of
//!   20 March 2016, after a dissolution on 20 January 2016, were held on that last day.
//! * A term of months or years ends on the day of the same number. Where the last month has no such day, it ends on the
//!   month's last day: one month from 31 January ends on 28 or 29 February (Law on Administrative Procedures of 27 November
//!   2000, Art. 12-1(2)-(3)).
//! * Days are calendar days unless the text says working days. Nothing moves a last day that is not a working day: no text on
//!   elections says so, and elections are held on Sundays.
//! * Hours are counted from the moment itself, to the minute.
//!
//! Counting *backwards* over the end of a month can be read in two ways, see [`last_day_before`].

use jiff::ToSpan;
use jiff::civil::{Date, DateTime, Weekday};
use saylau_i18n::message::{Message, ToMessage, msg};

use crate::holidays::{Holidays, HolidaysError};
use crate::term::{Pause, beyond_recess};

/// A date outside the supported years, 1 to 9999.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
pub struct OutOfRange;

impl ToMessage for OutOfRange {
    fn to_message(&self) -> Message {
        msg!("term-out-of-range")
    }
}

impl From<jiff::Error> for OutOfRange {
    fn from(_: jiff::Error) -> Self {
        Self
    }
}

/// An error computing the end of a term.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum CountError {
    /// The date is outside the supported years.
    #[error(transparent)]
    OutOfRange(#[from] OutOfRange),
    /// The working days of those years are not known.
    #[error(transparent)]
    Holidays(#[from] HolidaysError),
}

impl From<jiff::Error> for CountError {
    fn from(_: jiff::Error) -> Self {
        OutOfRange.into()
    }
}

impl ToMessage for CountError {
    fn to_message(&self) -> Message {
        match self {
            Self::OutOfRange(error) => error.to_message(),
            Self::Holidays(error) => error.to_message(),
        }
    }
}

/// The length of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Length {
    /// Hours from the moment itself.
    Hours(i64),
    /// Calendar days; zero is the same day.
    Days(i64),
    /// Working days, the first of them after the day of the event.
    WorkingDays(u32),
    /// Months, ending on the same day of the month.
    Months(i32),
    /// Months that are suspended between regular sessions, in July and August.
    SessionMonths(i32),
    /// Years, to the same day and month.
    Years(i32),
}

impl Length {
    /// Returns the number and its unit: `hours`, `days`, `working-days`, `months` or `years`.
    pub fn parts(self) -> (u64, &'static str) {
        match self {
            Self::Hours(number) => (number.unsigned_abs(), "hours"),
            Self::Days(number) => (number.unsigned_abs(), "days"),
            Self::WorkingDays(number) => (number.into(), "working-days"),
            Self::Months(number) | Self::SessionMonths(number) => (number.unsigned_abs().into(), "months"),
            Self::Years(number) => (number.unsigned_abs().into(), "years"),
        }
    }
}

/// Returns the last moment of a term from `event`: the end of its last day or, for hours, the exact time.
pub fn end_of_term(event: DateTime, length: Length, holidays: &Holidays) -> Result<DateTime, CountError> {
    let day = event.date();
    let last = match length {
        Length::Hours(hours) => return Ok(event.checked_add(hours.hours())?),
        Length::Days(days) => day.checked_add(days.days())?,
        Length::WorkingDays(days) => working_days_after(day, days, &[], holidays)?,
        Length::Months(months) => day.checked_add(months.months())?,
        Length::SessionMonths(months) => beyond_recess(day, day.checked_add(months.months())?),
        Length::Years(years) => day.checked_add(years.years())?,
    };
    Ok(end_of_day(last))
}

/// Returns the last undisputed day and the last disputed day that are at least `months` before `end`.
///
/// Counting backwards gives the same day of the month, or the month's last day: two months before 28 February is 28
/// December. Counting forwards, 29, 30 and 31 December also reach 28 February in two months. The days between the two
/// readings are disputed. If the readings agree, both values are the same.
pub fn last_day_before(end: Date, months: i32) -> Result<(Date, Date), OutOfRange> {
    let backwards = end.checked_sub(months.months())?;
    // Only the last day of a month can be reached from other day numbers, and then from all the later days of their
    // month.
    let forwards = if end == end.last_of_month() { backwards.last_of_month() } else { backwards };
    Ok((backwards, forwards))
}

/// Returns the first day on which at least `months` have passed since `event`.
pub fn months_passed(event: Date, months: i32) -> Result<Date, OutOfRange> {
    event.checked_add(months.months()).map_err(|_| OutOfRange)
}

/// Returns the `nth` weekday of a month, such as the first Sunday of December.
pub fn nth_weekday(year: i16, month: i8, nth: i8, weekday: Weekday) -> Result<Date, OutOfRange> {
    let first = Date::new(year, month, 1)?;
    first.nth_weekday_of_month(nth, weekday).map_err(|_| OutOfRange)
}

/// Returns the `days`-th working day after `day`, skipping `pauses`.
pub fn working_days_after(day: Date, days: u32, pauses: &[Pause], holidays: &Holidays) -> Result<Date, CountError> {
    let mut day = day;
    let mut left = days;
    while left > 0 {
        day = day.tomorrow()?;
        let stands_still = pauses.iter().any(|(from, to)| (*from..=*to).contains(&day));
        if !stands_still && holidays.is_working_day(day)? {
            left -= 1;
        }
    }
    Ok(day)
}

/// Returns the first moment of a day.
pub fn start_of_day(day: Date) -> DateTime {
    day.at(0, 0, 0, 0)
}

/// Returns the last minute of a day.
pub fn end_of_day(day: Date) -> DateTime {
    day.at(23, 59, 0, 0)
}
