//! The calendar's answers: the lawful dates, and the verdict on a given date.

use jiff::civil::{Date, DateTime};
use serde::Serialize;

use crate::calendar::arithmetic::{end_of_day, start_of_day};
use crate::calendar::{Fact, Matter};
use crate::named::named;
use saylau_tally::law::Citation;
use saylau_tally::outcome::Step;

/// An inclusive period. An end that is `None` is unbounded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Range {
    /// The first moment.
    pub first: Option<DateTime>,
    /// The last moment. For a range of days, this is the last minute of the last day.
    pub last: Option<DateTime>,
}

impl Range {
    /// The unbounded range.
    pub const ALWAYS: Self = Self { first: None, last: None };

    /// Creates a range from the start of one day to the end of another.
    pub fn days(first: Option<Date>, last: Option<Date>) -> Self {
        Self { first: first.map(start_of_day), last: last.map(end_of_day) }
    }

    /// Creates a range of one day.
    pub fn day(day: Date) -> Self {
        Self::days(Some(day), Some(day))
    }

    /// Creates a range of one moment.
    pub fn moment(moment: DateTime) -> Self {
        Self { first: Some(moment), last: Some(moment) }
    }

    /// Returns the first day, if any.
    pub fn first_day(self) -> Option<Date> {
        self.first.map(DateTime::date)
    }

    /// Returns the last day, if any.
    pub fn last_day(self) -> Option<Date> {
        self.last.map(DateTime::date)
    }

    /// Returns whether the range consists of whole days.
    pub fn spans_whole_days(self) -> bool {
        self.first.is_none_or(|first| first == start_of_day(first.date()))
            && self.last.is_none_or(|last| last == end_of_day(last.date()))
    }

    fn covers(self, other: Self) -> bool {
        self.first.is_none_or(|first| other.first.is_some_and(|theirs| first <= theirs))
            && self.last.is_none_or(|last| other.last.is_some_and(|theirs| theirs <= last))
    }

    fn meets(self, other: Self) -> bool {
        let before = |end: Option<DateTime>, start: Option<DateTime>| matches!((end, start), (Some(end), Some(start)) if end < start);
        !before(self.last, other.first) && !before(other.last, self.first)
    }
}

/// A period that is prohibited or disputed, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Exception {
    /// The period.
    pub range: Range,
    /// The provision and the reason.
    pub reason: Step,
}

/// The lawful timing of one matter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// The matter.
    pub matter: Matter,
    /// The provision that sets the time.
    pub citation: Citation,
    /// The lawful period, or `None` if it cannot be computed or the provision does not apply.
    pub allowed: Option<Range>,
    /// Whether an unknown decision may have extended the period, so that a later date cannot be judged.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub may_be_extended: bool,
    /// Parts of the period that another provision prohibits.
    pub barred: Vec<Exception>,
    /// Periods whose lawfulness depends on the interpretation of a text.
    pub disputed: Vec<Exception>,
    /// The missing dates, without which no date can be confirmed as lawful.
    pub missing: Vec<Fact>,
    /// Whether the wording in force is known. If not, the dates follow an earlier wording and no verdict is given.
    pub wording_held: bool,
    /// The reason that the provision does not apply, if it does not.
    pub not_applicable: Option<Step>,
    /// The steps of the computation.
    pub steps: Vec<Step>,
    /// Caveats for the reader.
    pub flags: Vec<Step>,
}

named! {
    /// Whether a date is lawful.
    pub enum Verdict {
        /// The date is lawful.
        Lawful = "lawful",
        /// The date is not lawful.
        NotLawful = "not-lawful",
        /// A date or a time of day is missing, so lawfulness is unknown.
        CannotBeEstablished = "cannot-be-established",
        /// The date is lawful under only one of two interpretations.
        Disputed = "disputed",
        /// The provision does not apply to the case.
        NotApplicable = "not-applicable",
    }
}

impl Answer {
    pub(crate) fn new(matter: Matter) -> Self {
        Self {
            matter,
            citation: matter.citation(),
            allowed: None,
            may_be_extended: false,
            barred: Vec::new(),
            disputed: Vec::new(),
            missing: Vec::new(),
            wording_held: true,
            not_applicable: None,
            steps: Vec::new(),
            flags: Vec::new(),
        }
    }

    /// Checks whether the act is lawful if it is done on `day`.
    pub fn check_day(&self, day: Date) -> Verdict {
        self.check(Range::day(day))
    }

    /// Returns the verdict on an act at this moment.
    pub fn check_moment(&self, moment: DateTime) -> Verdict {
        self.check(Range::moment(moment))
    }

    /// Returns the verdict on an act at any time within `asked`. It cannot be established if only part of `asked` is
    /// lawful.
    ///
    /// With dates missing, a date can still be found unlawful, but never lawful.
    fn check(&self, asked: Range) -> Verdict {
        if self.not_applicable.is_some() || self.is_out_of_force(asked) {
            return Verdict::NotApplicable;
        }
        let allowed = if self.has_wording_for(asked) { self.allowed } else { None };
        let Some(allowed) = allowed else {
            return Verdict::CannotBeEstablished;
        };
        let possible = if self.may_be_extended { Range { last: None, ..allowed } } else { allowed };
        if !possible.meets(asked) || self.barred.iter().any(|barred| barred.range.covers(asked)) {
            return Verdict::NotLawful;
        }
        let partly_out = !allowed.covers(asked) || self.barred.iter().any(|barred| barred.range.meets(asked));
        if partly_out || !self.missing.is_empty() {
            return Verdict::CannotBeEstablished;
        }
        if self.disputed.iter().any(|disputed| disputed.range.meets(asked)) {
            return Verdict::Disputed;
        }
        Verdict::Lawful
    }

    fn has_wording_for(&self, asked: Range) -> bool {
        let (_, until) = self.matter.wording();
        let past = self.matter.is_judged_on_the_day() && asked.first_day().is_some_and(|day| day >= until);
        self.wording_held && !past
    }

    /// Returns whether all of `asked` is before the wording or after the end of its Constitution.
    fn is_out_of_force(&self, asked: Range) -> bool {
        let (from, _) = self.matter.wording();
        asked.last_day().is_some_and(|day| day < from)
            || asked.first_day().is_some_and(|day| self.matter.has_ended_by(day))
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn partly_lawful_day_needs_time() {
        let mut answer = Answer::new(Matter::ConfidenceVote);
        answer.allowed = Some(Range { first: Some(date(2004, 3, 3).at(15, 0, 0, 0)), last: None });
        assert_eq!(answer.check_day(date(2004, 3, 3)), Verdict::CannotBeEstablished);
        assert_eq!(answer.check_moment(date(2004, 3, 3).at(15, 0, 0, 0)), Verdict::Lawful);
        assert_eq!(answer.check_moment(date(2004, 3, 3).at(14, 59, 0, 0)), Verdict::NotLawful);
        assert_eq!(answer.check_day(date(2004, 3, 4)), Verdict::Lawful);
        assert_eq!(answer.check_day(date(2004, 3, 2)), Verdict::NotLawful);
    }

    #[test]
    fn missing_date_never_makes_day_lawful() {
        let mut answer = Answer::new(Matter::PresidentElection);
        answer.allowed = Some(Range::day(date(2005, 12, 4)));
        answer.missing = vec![Fact::ParliamentElection];
        assert_eq!(answer.check_day(date(2005, 12, 4)), Verdict::CannotBeEstablished);
        assert_eq!(answer.check_day(date(2005, 12, 11)), Verdict::NotLawful);
    }
}
