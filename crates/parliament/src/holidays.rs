//! Working days in Kazakhstan.
//!
//! Two terms in the Constitution are counted in working days (Art. 44(2), 59(3)), which it does not define. Public
//! holidays are therefore data, each with its years and source (`data/holidays.toml`). The caller adds what no general
//! rule covers, such as a day off moved by the Government or a lunar feast. Years outside the data are an error.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use saylau_i18n::message::{Message, ToMessage, msg};
use serde::Deserialize;

/// An error counting working days.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum HolidaysError {
    /// The holidays of the year are not in the data and were not given.
    UnknownYear {
        /// The year.
        year: i16,
    },
    /// The built-in list of holidays is invalid.
    Data {
        /// The parse error.
        reason: String,
    },
}

impl ToMessage for HolidaysError {
    fn to_message(&self) -> Message {
        match self {
            Self::UnknownYear { year } => msg!("holidays-unknown", year),
            Self::Data { reason } => msg!("holidays-damaged", reason),
        }
    }
}

/// The built-in public holidays, with corrections for individual days.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Holidays {
    /// Overrides for individual days: `true` for a working day, `false` for a day off.
    pub corrections: BTreeMap<Date, bool>,
    /// Years outside the data in which Saturdays, Sundays and the corrections are taken to be the only days off.
    pub complete_years: Vec<i16>,
}

impl Holidays {
    /// Returns whether a day is a working day: not a weekend, a public holiday, or a substitute for a holiday on a
    /// weekend.
    pub fn is_working_day(&self, day: Date) -> Result<bool, HolidaysError> {
        if let Some(working) = self.corrections.get(&day) {
            return Ok(*working);
        }
        if self.complete_years.contains(&day.year()) {
            return Ok(!is_weekend(day));
        }
        let data = DATA.as_ref().map_err(|reason| HolidaysError::Data { reason: reason.clone() })?;
        if !(data.first_year..=data.last_year).contains(&day.year()) {
            return Err(HolidaysError::UnknownYear { year: day.year() });
        }
        Ok(!is_weekend(day) && !data.is_holiday(day) && !data.is_substitute_day(day))
    }
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
struct Data {
    first_year: i16,
    last_year: i16,
    moved_since: i16,
    #[expect(dead_code, reason = "read by people, and required of the data")]
    moved_source: String,
    holiday: Vec<Holiday>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Holiday {
    #[expect(dead_code, reason = "read by people, and required of the data")]
    name: String,
    month: i8,
    day: i8,
    from: i16,
    until: Option<i16>,
    moved: bool,
    #[expect(dead_code, reason = "read by people, and required of the data")]
    source: String,
}

static DATA: LazyLock<Result<Data, String>> =
    LazyLock::new(|| toml::from_str(include_str!("data/holidays.toml")).map_err(|error| error.to_string()));

impl Data {
    fn on(&self, day: Date) -> impl Iterator<Item = &Holiday> {
        self.holiday.iter().filter(move |holiday| {
            (holiday.month, holiday.day) == (day.month(), day.day())
                && holiday.from <= day.year()
                && holiday.until.is_none_or(|until| day.year() <= until)
        })
    }

    fn is_holiday(&self, day: Date) -> bool {
        self.on(day).next().is_some()
    }

    /// Returns whether a weekday is a substitute for a holiday on the preceding weekend. Each such holiday takes the
    /// next working day that is not already taken.
    fn is_substitute_day(&self, day: Date) -> bool {
        let before: Vec<Date> = day.series(-1.day()).skip(1).take(LONGEST_BLOCK).collect();
        let mut owed = 0_u32;
        for previous in before.into_iter().rev() {
            if is_weekend(previous) {
                let moved = self.on(previous).any(|holiday| holiday.moved) && previous.year() >= self.moved_since;
                owed += u32::from(moved);
            } else if !self.is_holiday(previous) {
                owed = owed.saturating_sub(1);
            }
        }
        owed > 0
    }
}

/// Exceeds any run of weekends, holidays and substitute days, so that no substitute is pending at the start of a block.
const LONGEST_BLOCK: usize = 21;

fn is_weekend(day: Date) -> bool {
    matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    fn works(year: i16, month: i8, day: i8) -> bool {
        Holidays::default().is_working_day(date(year, month, day)).unwrap()
    }

    #[test]
    fn data_is_valid() {
        assert!(DATA.is_ok(), "{DATA:?}");
    }

    #[test]
    fn weekends_and_holidays_are_days_off() {
        assert!(works(2004, 9, 17) && !works(2004, 9, 18) && !works(2004, 9, 19));
        assert!(!works(2004, 3, 8) && works(2004, 3, 9));
        assert!(!works(2005, 10, 25) && works(2010, 10, 25) && !works(2022, 10, 25));
        assert!(!works(2004, 12, 17) && works(2024, 12, 17));
    }

    #[test]
    fn saturday_holiday_moves_to_monday() {
        // 16 December 2011 was a Friday: 17 December, a Saturday, made Monday 19 December free, as was announced that year.
        assert!(!works(2011, 12, 16) && !works(2011, 12, 19) && works(2011, 12, 20));
    }

    #[test]
    fn two_weekend_holidays_give_two_substitutes() {
        // 1 and 2 January 2011 were Saturday and Sunday.
        assert!(!works(2011, 1, 3) && !works(2011, 1, 4) && works(2011, 1, 5));
    }

    #[test]
    fn christmas_has_no_substitute() {
        assert!(works(2012, 1, 9), "7 January 2012 was a Saturday");
    }

    #[test]
    fn no_substitutes_before_2002() {
        assert!(works(1999, 5, 10), "9 May 1999 was a Sunday");
        assert!(!works(2004, 5, 10), "9 May 2004 was a Sunday");
    }

    #[test]
    fn correction_overrides_data() {
        let shifted = BTreeMap::from([(date(2022, 10, 22), true), (date(2022, 10, 24), false)]);
        let holidays = Holidays { corrections: shifted, complete_years: Vec::new() };
        assert_eq!(holidays.is_working_day(date(2022, 10, 22)), Ok(true));
        assert_eq!(holidays.is_working_day(date(2022, 10, 24)), Ok(false));
    }

    #[test]
    fn year_outside_data_is_error() {
        assert_eq!(
            Holidays::default().is_working_day(date(1995, 3, 1)),
            Err(HolidaysError::UnknownYear { year: 1995 })
        );
        let given = Holidays { corrections: BTreeMap::new(), complete_years: vec![1995] };
        assert_eq!(given.is_working_day(date(1995, 3, 1)), Ok(true));
        assert_eq!(given.is_working_day(date(1995, 3, 4)), Ok(false));
    }
}
