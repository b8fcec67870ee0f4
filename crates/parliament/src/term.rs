//! Moments and terms in constitutional procedures.
//!
//! A term in days starts on the day after its event. A term in months ends on the same day of the month, or on the
//! month's last day if there is none. A term that ends on a day off is not extended, because the Constitution does not
//! provide for that. Working days are an input.

use std::fmt;
use std::str::FromStr;

use jiff::ToSpan;
use jiff::civil::{Date, DateTime};
use saylau_i18n::message::{Message, ToMessage, msg};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A date with an optional time.
///
/// It is serialised as `2005-03-01` or `2005-03-01T10:00:00`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct When {
    /// The day.
    pub date: Date,
    /// The date and time, if the time is known.
    pub hour: Option<DateTime>,
}

/// An error parsing a [`When`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
pub struct WhenError;

impl ToMessage for WhenError {
    fn to_message(&self) -> Message {
        msg!("expected-date-or-time")
    }
}

impl When {
    /// Returns whether this is certainly before `other`. On the same day, both need a time.
    pub fn is_before(self, other: Self) -> bool {
        match (self.hour, other.hour) {
            (Some(ours), Some(theirs)) => ours < theirs,
            _ => self.date < other.date,
        }
    }
}

impl From<Date> for When {
    fn from(date: Date) -> Self {
        Self { date, hour: None }
    }
}

impl From<DateTime> for When {
    fn from(hour: DateTime) -> Self {
        Self { date: hour.date(), hour: Some(hour) }
    }
}

impl fmt::Display for When {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.hour {
            Some(hour) => write!(f, "{hour}"),
            None => write!(f, "{}", self.date),
        }
    }
}

impl FromStr for When {
    type Err = WhenError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.contains(['T', ' ']) {
            text.parse::<DateTime>().map(Self::from).map_err(|_| WhenError)
        } else {
            text.parse::<Date>().map(Self::from).map_err(|_| WhenError)
        }
    }
}

impl Serialize for When {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for When {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

/// The length of a deadline or waiting period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Term {
    /// Calendar days.
    Days(u16),
    /// Calendar months.
    Months(u16),
    /// Calendar months that are suspended between regular sessions, in July and August. The law has said so for the
    /// month for objections since 3 October 2013, and the same reading is applied to earlier dates.
    SessionMonths(u16),
    /// Working days.
    WorkingDays(u16),
    /// Hours.
    Hours(u16),
}

/// A predicate for working days.
pub type WorkingDay<'a> = &'a dyn Fn(Date) -> bool;

/// An inclusive range of days on which a term is suspended.
pub type Pause = (Date, Date);

impl Term {
    /// Returns the last day of the term from `start`. Days that a pause covers, even partly, are not counted.
    pub fn last_day(self, start: Date, pauses: &[Pause], working: WorkingDay) -> Date {
        let running = |day: Date| !pauses.iter().any(|(from, to)| (*from..=*to).contains(&day));
        match self {
            Self::Days(days) => count_days(start, days, &running),
            Self::WorkingDays(days) => count_days(start, days, &|day| running(day) && working(day)),
            Self::Months(months) => start.saturating_add(i64::from(months).months()),
            Self::SessionMonths(months) => beyond_recess(start, start.saturating_add(i64::from(months).months())),
            Self::Hours(hours) => start.saturating_add(i64::from(hours.div_ceil(24)).days()),
        }
    }

    /// Returns the end of the term from `start`: a time for a term in hours from a known time, or else the last day.
    pub fn end(self, start: When, working: WorkingDay) -> When {
        match (self, start.hour) {
            (Self::Hours(hours), Some(start)) => When::from(start.saturating_add(i64::from(hours).hours())),
            _ => When::from(self.last_day(start.date, &[], working)),
        }
    }

    /// Returns whether `now` is certainly after the term from `start` or, for hours, not before its end.
    ///
    /// A term in hours needs both times, unless the dates alone suffice.
    pub fn has_passed(self, start: When, now: When, working: WorkingDay) -> bool {
        let end = self.end(start, working);
        match (end.hour, now.hour) {
            (Some(end), Some(now)) => now >= end,
            _ => now.date > end.date,
        }
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (number, unit) = match self {
            Self::Days(days) => (days, "day"),
            Self::Months(months) | Self::SessionMonths(months) => (months, "month"),
            Self::WorkingDays(days) => (days, "working day"),
            Self::Hours(hours) => (hours, "hour"),
        };
        write!(f, "{number} {unit}{}", if *number == 1 { "" } else { "s" })
    }
}

/// Extends a term from `start` to `last` by the days that fall in July and August.
pub(crate) fn beyond_recess(start: Date, last: Date) -> Date {
    let (Ok(july), Ok(september)) = (Date::new(start.year(), 7, 1), Date::new(start.year(), 9, 1)) else { return last };
    if last < july || start >= september {
        return last;
    }
    let from = july.max(start);
    from.until(september).map_or(last, |recess| last.saturating_add(recess))
}

/// Returns `last`, or the first day of the next session if the term from `start` outlasts a session, which ends in June
/// (Art. 59(3)).
pub(crate) fn first_day_in_session(start: Date, last: Date, working: WorkingDay) -> Date {
    let (Ok(july), Ok(september)) = (Date::new(start.year(), 7, 1), Date::new(start.year(), 9, 1)) else { return last };
    if last < july || start >= september {
        return last;
    }
    let mut first = september;
    while !working(first) && first.month() == 9 {
        first = first.saturating_add(1.day());
    }
    first.max(last)
}

/// Returns the last of a number of counted days, starting on the day after `start`. Saturates at the end of the
/// calendar.
fn count_days(start: Date, days: u16, counts: &dyn Fn(Date) -> bool) -> Date {
    let mut day = start;
    let mut left = days;
    while left > 0 {
        let Ok(next) = day.tomorrow() else { return day };
        day = next;
        left -= u16::from(counts(day));
    }
    day
}

#[cfg(test)]
mod tests {
    use super::*;
    use jiff::civil::{Weekday, date};

    fn weekdays(day: Date) -> bool {
        !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
    }

    #[test]
    fn month_ends_on_same_or_last_day() {
        assert_eq!(Term::Months(1).last_day(date(2005, 3, 10), &[], &weekdays), date(2005, 4, 10));
        assert_eq!(Term::Months(1).last_day(date(2005, 1, 31), &[], &weekdays), date(2005, 2, 28));
        assert_eq!(Term::Months(2).last_day(date(2003, 12, 31), &[], &weekdays), date(2004, 2, 29));
    }

    #[test]
    fn session_month_skips_july_and_august() {
        let last = |start| Term::SessionMonths(1).last_day(start, &[], &weekdays);
        assert_eq!(last(date(2005, 1, 31)), date(2005, 2, 28));
        assert_eq!(last(date(2005, 5, 31)), date(2005, 6, 30));
        // Ten days of June, and the other twenty from 1 September.
        assert_eq!(last(date(2005, 6, 20)), date(2005, 9, 20));
        assert_eq!(last(date(2005, 7, 15)), date(2005, 10, 2));
        assert_eq!(last(date(2005, 9, 1)), date(2005, 10, 1));
    }

    #[test]
    fn fifteen_working_days_are_three_weeks() {
        assert_eq!(Term::WorkingDays(15).last_day(date(2005, 3, 1), &[], &weekdays), date(2005, 3, 22));
    }

    #[test]
    fn pause_suspends_term() {
        let pause = [(date(2005, 3, 4), date(2005, 3, 10))];
        // 2 and 3 March count, then 11, 14 and 15 March.
        assert_eq!(Term::WorkingDays(5).last_day(date(2005, 3, 1), &pause, &weekdays), date(2005, 3, 15));
        assert_eq!(Term::Days(5).last_day(date(2005, 3, 1), &pause, &weekdays), date(2005, 3, 13));
    }

    #[test]
    fn forty_eight_hours_use_time_or_three_days() {
        let call: When = "2005-03-01T10:00".parse().unwrap();
        let passed = |now: &str| Term::Hours(48).has_passed(call, now.parse().unwrap(), &weekdays);
        assert!(passed("2005-03-03T10:00"));
        assert!(!passed("2005-03-03T09:59"));
        assert!(!passed("2005-03-03"), "the hour of the vote is not known");
        assert!(passed("2005-03-04"));
    }

    #[test]
    fn invalid_moment_is_error() {
        for text in ["2005-02-30", "01.03.2005", "2005-03-01T25:00", ""] {
            assert_eq!(text.parse::<When>(), Err(WhenError), "{text}");
        }
        assert_eq!("2005-03-01T10:00".parse::<When>().unwrap().to_string(), "2005-03-01T10:00:00");
    }
}
