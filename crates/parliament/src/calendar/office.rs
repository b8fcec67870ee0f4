//! Computes the end of a term of office.

use jiff::civil::Date;

use crate::calendar::term::{term_end, years_in_office};
use crate::calendar::{Answer, Fact, Facts, Office, Range, word};
use saylau_tally::law::Citation;

impl Office {
    /// Returns the fact for the start of the term.
    fn began(self) -> Fact {
        match self {
            Self::President => Fact::PresidentTookOffice,
            Self::Senate => Fact::SenateTermBegan,
            Self::Majilis => Fact::MajilisTermBegan,
            Self::Maslikhat => Fact::MaslikhatTermBegan,
        }
    }

    /// Returns the fact for the end of the term.
    fn ends(self) -> Option<Fact> {
        match self {
            Self::President => Some(Fact::PresidentTermEnd),
            Self::Senate => Some(Fact::SenateTermEnd),
            Self::Majilis => Some(Fact::MajilisTermEnd),
            Self::Maslikhat => None,
        }
    }

    /// Returns the provision that sets the length of the term.
    pub fn citation(self) -> Citation {
        match self {
            Self::President => Citation::constitution("41(1)"),
            Self::Senate | Self::Majilis => Citation::constitution("50(5)"),
            Self::Maslikhat => Citation::constitution("86(2)"),
        }
    }
}

/// Computes the period of office.
pub(super) fn term(answer: &mut Answer, facts: &Facts, office: Office) {
    if let Some(end) = end_of_office(answer, facts, office) {
        answer.allowed = Some(Range::days(facts.day(office.began()), Some(end)));
    }
}

/// Returns the stated end of a term, or computes it from the start. If neither is known, the start is recorded as
/// missing. If the start is outside all known editions, the end is recorded as missing.
pub(super) fn end_of_office(answer: &mut Answer, facts: &Facts, office: Office) -> Option<Date> {
    if let Some(fact) = office.ends()
        && let Some(end) = facts.day(fact)
    {
        answer.steps.push(office.citation().step("term-end-given").with("event", word(fact)).with("last", end));
        return Some(end);
    }
    let Some(began) = facts.day(office.began()) else {
        answer.missing.push(office.began());
        return None;
    };
    let Some(term) = years_in_office(office, began) else {
        answer.missing.push(office.ends().unwrap_or(office.began()));
        return None;
    };
    let end = term_end(began, term.years)?;
    answer.steps.push(
        office
            .citation()
            .step("term-end")
            .with("event", word(office.began()))
            .with("from", began)
            .with("years", u64::from(term.years.unsigned_abs()))
            .with("since", term.since)
            .with("last", end),
    );
    Some(end)
}
