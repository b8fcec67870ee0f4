//! The lengths of terms of office, by date and with their sources.

use std::sync::LazyLock;

use jiff::ToSpan;
use jiff::civil::Date;
use serde::Deserialize;

use crate::named::named;
use saylau_tally::law::Edition;

named! {
    /// An office with a term.
    pub enum Office {
        /// The President (Art. 41(1)).
        President = "president",
        /// A deputy of the Senate (Art. 50(5)).
        Senate = "senate",
        /// A deputy of the Majilis (Art. 50(5)).
        Majilis = "majilis",
        /// A deputy of a maslikhat (Art. 86(2)).
        Maslikhat = "maslikhat",
    }
}

/// A term in years, with its source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct YearsInOffice {
    /// The years.
    pub years: i32,
    /// The day from which this length applies.
    pub since: Date,
    /// The legal source.
    pub source: String,
}

/// Returns the length of a term that started on `began`, or `None` before the first known edition and under the
/// Constitution of 2026.
pub fn years_in_office(office: Office, began: Date) -> Option<YearsInOffice> {
    if office == Office::President {
        return years_of_the_president(began);
    }
    let terms = TERMS.as_ref().ok()?;
    let in_force = |term: &&Term| term.office == office && term.elected_from <= began;
    if began >= super::matter::NEW_CONSTITUTION {
        return None;
    }
    let term = terms.iter().rev().find(in_force)?;
    Some(YearsInOffice { years: term.years, since: term.elected_from, source: term.source.clone() })
}

fn years_of_the_president(began: Date) -> Option<YearsInOffice> {
    if began >= super::matter::NEW_CONSTITUTION {
        return None;
    }
    let edition = Edition::on(began)?;
    let years = i32::try_from(edition.president_term_years().value).ok()?;
    let parameter = edition.parameters().iter().find(|parameter| parameter.key == "president-term-years")?;
    Some(YearsInOffice {
        years,
        since: parameter.from,
        source: format!("{}, {}", parameter.citation, parameter.source),
    })
}

/// Returns the day on which a term of `years` ends: the same day and month, or 28 February for 29 February.
pub fn term_end(began: Date, years: i32) -> Option<Date> {
    began.checked_add(years.years()).ok()
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Terms {
    term: Vec<Term>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
struct Term {
    office: Office,
    years: i32,
    elected_from: Date,
    source: String,
}

static TERMS: LazyLock<Result<Vec<Term>, String>> = LazyLock::new(|| {
    let terms: Terms = toml::from_str(include_str!("../data/terms.toml")).map_err(|error| error.to_string())?;
    Ok(terms.term)
});

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn data_is_valid_and_sorted() {
        let terms = TERMS.as_ref().unwrap();
        for pair in terms.windows(2) {
            assert!(pair[0].office != pair[1].office || pair[0].elected_from < pair[1].elected_from);
        }
    }

    #[test]
    fn term_is_known_until_2026_with_source() {
        let years = |office, began| years_in_office(office, began).map(|term| term.years);
        for (office, known) in [(Office::Senate, 6), (Office::Majilis, 5), (Office::Maslikhat, 5)] {
            assert_eq!(years(office, date(2026, 6, 30)), Some(known), "{office:?}");
            assert_eq!(years(office, date(2026, 7, 1)), None, "{office:?}");
        }
        let president = years_in_office(Office::President, date(2006, 1, 11)).unwrap();
        assert_eq!(president.since, date(1998, 10, 7));
        assert!(president.source.contains("Art. 41(1)"), "{}", president.source);
    }

    #[test]
    fn presidential_term_is_seven_years_in_2005_and_five_in_2011() {
        let years = |began| years_in_office(Office::President, began).map(|term| term.years);
        assert_eq!(years(date(2006, 1, 11)), Some(7));
        assert_eq!(years(date(2011, 4, 8)), Some(5));
        assert_eq!(years(date(2022, 11, 26)), Some(7));
        assert_eq!(years(date(1996, 1, 1)), None);
        assert_eq!(years(date(2026, 7, 1)), None);
    }
}
