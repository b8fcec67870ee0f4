//! The dates and moments from which terms are counted.

use std::collections::BTreeMap;
use std::str::FromStr;

use jiff::civil::{Date, DateTime};
use saylau_i18n::message::{Message, ToMessage, msg};

use crate::calendar::arithmetic::start_of_day;
use crate::holidays::Holidays;
use crate::named::named;

named! {
    /// A date or moment that a rule of the calendar needs.
    pub enum Fact {
        /// The day on which the President in office, or the one to be sworn in, was elected.
        PresidentElected = "president-elected",
        /// The day on which the President took the oath and so took office (Art. 42(1)).
        PresidentTookOffice = "president-took-office",
        /// The day on which the President's term ends. By default it is computed from the day of taking office.
        PresidentTermEnd = "president-term-end",
        /// The day on which somebody took over the powers of the President (Art. 48).
        PowersTaken = "powers-taken",
        /// The day of the election of a new Parliament, or `never` if none is called.
        ParliamentElection = "parliament-election",
        /// The day of the first session of the Majilis' convocation (Art. 49(2)).
        MajilisTermBegan = "majilis-term-began",
        /// The day on which that convocation's term ends. By default it is computed from the first session.
        MajilisTermEnd = "majilis-term-end",
        /// The day on which the term of the senators to be renewed began.
        SenateTermBegan = "senate-term-began",
        /// The day on which their term ends. By default it is computed from its start.
        SenateTermEnd = "senate-term-end",
        /// The day on which the maslikhat's term began.
        MaslikhatTermBegan = "maslikhat-term-began",
        /// The day on which the holder of another office took it.
        TookOffice = "took-office",
        /// The day on which half the Constitutional Council was renewed last.
        CouncilRenewed = "council-renewed",
        /// The day on which Parliament's powers ended prematurely.
        PowersTerminated = "powers-terminated",
        /// The day on which the results of the election were published.
        ResultsPublished = "results-published",
        /// The day on which the President was accused of high treason (Art. 47(2)).
        Accusation = "accusation",
        /// The day on which the President's objections to a law were presented.
        ObjectionsPresented = "objections-presented",
        /// The day on which both Chambers confirmed a returned law.
        OverrideVoted = "override-voted",
        /// The day from which legislative power is delegated to the President.
        DelegationBegan = "delegation-began",
        /// The day of the first appeal to discharge a member of the Government.
        DismissalAppealed = "dismissal-appealed",
        /// The day on which a draft declared urgent was submitted.
        UrgentDraftSubmitted = "urgent-draft-submitted",
        /// The day on which a draft was passed to the Senate.
        DraftInSenate = "draft-in-senate",
        /// The day on which the Senate approved a law.
        LawApproved = "law-approved",
        /// The day on which a law was submitted to the President.
        LawWithPresident = "law-with-president",
        /// The day and time at which a vote of confidence over a draft was called.
        ConfidenceCalled = "confidence-called",
        /// The most recent use of the right to tie a draft to a vote of confidence, or `never`.
        ConfidenceLast = "confidence-last",
        /// The use before that, or `never`.
        ConfidenceLastButOne = "confidence-last-but-one",
        /// The day of the previous dissolution of Parliament, or `never`.
        PreviousDissolution = "previous-dissolution",
        /// The first day of a state of emergency or martial law, or `never`.
        EmergencyBegan = "emergency-began",
        /// Its last day, or `never` if it has not ended.
        EmergencyEnded = "emergency-ended",
        /// The day on which the Prime Minister was appointed.
        PrimeMinisterAppointed = "prime-minister-appointed",
        /// The day on which the Government's program was rejected for the first time.
        ProgramRejected = "program-rejected",
        /// The day on which the Government or a member of it offered to resign.
        ResignationOffered = "resignation-offered",
        /// The day of the appeal to the Constitutional Council, or `never`.
        CouncilAppeal = "council-appeal",
        /// The day on which the Constitutional Council decided on it.
        CouncilDecided = "council-decided",
        /// The day of Parliament's resolution that reduces the President's term (Art. 94(1)).
        TermReduced = "term-reduced",
        /// A day of the parliamentary year asked about, which runs from September to June.
        SessionDay = "session-day",
        /// The day of voting.
        VotingDay = "voting-day",
        /// When the station closed and its count began. Defaults to 20:00 on the day of voting.
        PollsClosed = "polls-closed",
        /// The day on which the commission established the result.
        ResultEstablished = "result-established",
        /// The last day that the Central Election Commission set for a repeat election; `never` if it set none.
        CommissionDeadline = "commission-deadline",
        /// The day of the decision to hold a referendum.
        ReferendumDecided = "referendum-decided",
    }
}

/// The stated value of a fact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Given {
    /// It happened on this day; the time is not known.
    Day(Date),
    /// It happened at this time.
    Moment(DateTime),
    /// It did not happen.
    Never,
}

/// The text is neither a date, nor a date with a time, nor `never`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
pub struct GivenError {
    /// The text.
    pub text: String,
}

impl ToMessage for GivenError {
    fn to_message(&self) -> Message {
        let Self { text } = self;
        msg!("invalid-date-or-never", text)
    }
}

impl FromStr for Given {
    type Err = GivenError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let error = || GivenError { text: text.to_owned() };
        // A date has ten characters. Civil times have no zone or offset.
        match text.len() {
            5 if text == "never" => Ok(Self::Never),
            10 => text.parse().map(Self::Day).map_err(|_| error()),
            16 | 19 => text.parse().map(Self::Moment).map_err(|_| error()),
            _ => Err(error()),
        }
    }
}

/// The known dates and the national working days.
#[derive(Clone, Debug, Default)]
pub struct Facts {
    /// The stated facts. Any other fact is unknown.
    pub given: BTreeMap<Fact, Given>,
    /// The public holidays.
    pub holidays: Holidays,
}

impl Facts {
    /// Creates facts from dates.
    pub fn from_days(days: impl IntoIterator<Item = (Fact, Date)>) -> Self {
        let given = days.into_iter().map(|(fact, day)| (fact, Given::Day(day))).collect();
        Self { given, holidays: Holidays::default() }
    }

    /// States that a fact did not happen.
    #[must_use]
    pub fn never(mut self, fact: Fact) -> Self {
        self.given.insert(fact, Given::Never);
        self
    }

    /// States the moment of a fact.
    #[must_use]
    pub fn at(mut self, fact: Fact, moment: DateTime) -> Self {
        self.given.insert(fact, Given::Moment(moment));
        self
    }

    /// Returns the day of a fact, if it is known to have happened.
    pub fn day(&self, fact: Fact) -> Option<Date> {
        match self.given.get(&fact)? {
            Given::Day(day) => Some(*day),
            Given::Moment(moment) => Some(moment.date()),
            Given::Never => None,
        }
    }

    /// Returns the moment of a fact, if its time is known.
    pub fn moment(&self, fact: Fact) -> Option<DateTime> {
        match self.given.get(&fact)? {
            Given::Moment(moment) => Some(*moment),
            Given::Day(_) | Given::Never => None,
        }
    }

    /// Returns the moment of a fact, or else the start of its day.
    pub(crate) fn start(&self, fact: Fact) -> Option<DateTime> {
        self.moment(fact).or_else(|| self.day(fact).map(start_of_day))
    }

    /// Returns whether a fact is known not to have happened.
    pub fn is_never(&self, fact: Fact) -> bool {
        matches!(self.given.get(&fact), Some(Given::Never))
    }

    /// Returns whether a fact is unknown.
    pub fn is_unknown(&self, fact: Fact) -> bool {
        !self.given.contains_key(&fact)
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn fact_names_are_unique() {
        for fact in Fact::ALL {
            assert_eq!(Fact::from_name(fact.name()), Some(fact));
        }
        assert_eq!(Fact::from_name("no-such-fact"), None);
    }

    #[test]
    fn parses_date_moment_or_never() {
        assert_eq!("2004-09-19".parse(), Ok(Given::Day(date(2004, 9, 19))));
        assert_eq!("2004-09-19T20:00".parse(), Ok(Given::Moment(date(2004, 9, 19).at(20, 0, 0, 0))));
        assert_eq!("never".parse(), Ok(Given::Never));
        for text in ["", "2004-02-30", "19.09.2004", "2004-09-19T25:00", "2004-09-19T20:00Z", "Never"] {
            assert_eq!(text.parse::<Given>(), Err(GivenError { text: text.to_owned() }), "{text}");
        }
    }
}
