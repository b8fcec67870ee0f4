//! The individual requirements and their checks.

use jiff::ToSpan;
use jiff::civil::Date;
use serde::Serialize;

use crate::eligibility::{Check, Field, Person, Service};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};

/// A requirement for voters or candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Requirement {
    /// A citizen of the Republic (Art. 33(2)).
    Citizen,
    /// Not judged incapable by a court (Art. 33(3)).
    NotIncapable,
    /// Not in confinement on a court's sentence (Art. 33(3)).
    NotConfined,
    /// No conviction that is neither spent nor lifted (Law on Elections, Art. 4(4)).
    NoConviction,
    /// A citizen by birth (Art. 41(2)).
    CitizenByBirth,
    /// A citizen for at least this many years (Art. 51(4)).
    CitizenFor(u8),
    /// At least this many years old (Art. 41(1), 41(2), 51(4), 86(3)).
    Age(u8),
    /// Perfect command of the state language (Art. 41(2)).
    StateLanguage,
    /// At least this many years lived in Kazakhstan (Art. 41(2)). The 1998 wording does not require them to be the most
    /// recent.
    LivedInKazakhstan(u8),
    /// Resident in Kazakhstan for this many years up to the election (Art. 41(2) and 51(4), since 2007).
    ResidentFor(u8),
    /// Elected fewer times in a row than this (Art. 42(5)).
    FewerTermsInRow(u8),
    /// The same, with an exception for the First President (Art. 42(5), from 2007 to June 2022).
    FewerTermsUnlessFirst(u8),
    /// Not elected President since the single term applies (Art. 42(5) and 94-2, since September 2022).
    NoEarlierTerm,
    /// At least this many years in public service or elected public office (Law on Elections, Art. 54(1)).
    PublicService(u8),
    /// Not found guilty of corruption by a court (Law on Elections, Art. 4(4)).
    NoCorruption,
    /// Higher education (Art. 51(4)).
    HigherEducation,
    /// At least this many years of service (Art. 51(4)).
    Service(u8),
    /// Higher education in law (Art. 79(3)).
    LawDegree,
    /// At least this many years of service in the legal profession (Art. 79(3)).
    LawPractice(u8),
    /// The qualification examination of judges (Art. 79(3)).
    JudgeExamination,
    /// Permanently resident in the region for at least this many years (Art. 51(4)).
    ResidentOfRegion(u8),
}

/// The result of a check.
enum Answer {
    Known { met: bool, step: Step },
    Missing(Vec<Field>),
}

impl Requirement {
    /// Returns the name used in the message key `requirement-<name>`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Citizen => "citizen",
            Self::NotIncapable => "not-incapable",
            Self::NotConfined => "not-confined",
            Self::NoConviction => "no-conviction",
            Self::CitizenByBirth => "citizen-by-birth",
            Self::CitizenFor(_) => "citizen-for",
            Self::Age(_) => "age",
            Self::StateLanguage => "state-language",
            Self::LivedInKazakhstan(_) => "lived-in-kazakhstan",
            Self::ResidentFor(_) => "resident-for",
            Self::FewerTermsInRow(_) | Self::FewerTermsUnlessFirst(_) => "fewer-terms-in-row",
            Self::NoEarlierTerm => "no-earlier-term",
            Self::PublicService(_) => "public-service",
            Self::NoCorruption => "no-corruption",
            Self::HigherEducation => "higher-education",
            Self::Service(_) => "service",
            Self::LawDegree => "law-degree",
            Self::LawPractice(_) => "law-practice",
            Self::JudgeExamination => "judge-examination",
            Self::ResidentOfRegion(_) => "resident-of-region",
        }
    }

    pub(super) fn check(self, citation: &Citation, person: &Person, on: Date) -> Check {
        let expect = |known: Option<bool>, required: bool, field: Field| {
            let Some(known) = known else { return Answer::Missing(vec![field]) };
            let met = known == required;
            let key = if met { "requirement-met" } else { "requirement-not-met" };
            Answer::Known { met, step: citation.step(key).with("requirement", self.word()) }
        };
        let answer = match self {
            Self::Citizen => expect(person.citizen, true, Field::Citizen),
            Self::NotIncapable => expect(person.incapable, false, Field::Incapable),
            Self::NotConfined => expect(person.confined, false, Field::Confined),
            Self::NoConviction => expect(person.conviction, false, Field::Conviction),
            Self::CitizenByBirth => expect(person.citizen_by_birth, true, Field::CitizenByBirth),
            Self::StateLanguage => expect(person.state_language, true, Field::StateLanguage),
            Self::HigherEducation => expect(person.higher_education, true, Field::HigherEducation),
            Self::Age(years) => since(citation, Period { what: "age", years, field: Field::Birth }, person.birth, on),
            Self::CitizenFor(years) => citizen_for(citation, years, person, on),
            Self::LivedInKazakhstan(years) => lived(citation, years, person, on),
            Self::FewerTermsInRow(limit) => terms_in_row(citation, limit, person.terms_in_row),
            Self::FewerTermsUnlessFirst(limit) => match terms_in_row(citation, limit, person.terms_in_row) {
                Answer::Known { met: false, .. } if person.first_president != Some(false) => {
                    expect(person.first_president, true, Field::FirstPresident)
                }
                answer => answer,
            },
            Self::NoEarlierTerm => expect(person.single_term_used, false, Field::SingleTermUsed),
            Self::NoCorruption => expect(person.corruption, false, Field::Corruption),
            Self::ResidentFor(years) => since(
                citation,
                Period { what: "residence", years, field: Field::ResidentSince },
                person.resident_since,
                on,
            ),
            Self::PublicService(years) => service(citation, years, person.public_service, Field::PublicService),
            Self::Service(years) => service(citation, years, person.service, Field::Service),
            Self::LawPractice(years) => service(citation, years, person.law_practice, Field::LawPractice),
            Self::LawDegree => expect(person.law_degree, true, Field::LawDegree),
            Self::JudgeExamination => expect(person.judge_examination, true, Field::JudgeExamination),
            Self::ResidentOfRegion(years) => resident_of_region(citation, years, person, on),
        };
        match answer {
            Answer::Known { met, step } => Check { requirement: self, met: Some(met), missing: Vec::new(), step },
            Answer::Missing(missing) => {
                let fields = missing.iter().map(|field| field.name()).collect::<Vec<_>>().join(", ");
                let step = citation
                    .step("requirement-unknown")
                    .with("requirement", self.word())
                    .with("fields", Value::Text(fields));
                Check { requirement: self, met: None, missing, step }
            }
        }
    }

    fn word(self) -> Value {
        Value::Word(format!("requirement-{}", self.name()))
    }
}

/// A number of years that must have passed since the date in `field`.
#[derive(Clone, Copy)]
struct Period<'a> {
    what: &'a str,
    years: u8,
    field: Field,
}

/// Checks whether `years` have passed between a day and `on`. The anniversary itself counts.
fn since(citation: &Citation, Period { what, years, field }: Period, since: Option<Date>, on: Date) -> Answer {
    let Some(since) = since else { return Answer::Missing(vec![field]) };
    let Some(complete) = anniversary(since, years) else { return Answer::Missing(vec![field]) };
    let met = complete <= on;
    let key = format!("{what}-{}", if met { "reached" } else { "not-reached" });
    let step = citation
        .step(key.as_str())
        .with("years", u64::from(years))
        .with("since", since)
        .with("complete", complete)
        .with("on", on);
    Answer::Known { met, step }
}

/// Returns the anniversary of a day. In a common year, that of 29 February is 28 February.
pub(super) fn anniversary(day: Date, years: u8) -> Option<Date> {
    day.checked_add(i64::from(years).years()).ok()
}

/// Checks the years of citizenship, counted from birth or from naturalisation.
fn citizen_for(citation: &Citation, years: u8, person: &Person, on: Date) -> Answer {
    let from = person.citizen_since.or(if person.citizen_by_birth == Some(true) { person.birth } else { None });
    since(citation, Period { what: "citizenship", years, field: Field::CitizenSince }, from, on)
}

/// Checks the total years lived in the country. A long enough uninterrupted residence suffices. A shorter one is
/// inconclusive while the earlier years are unknown.
fn lived(citation: &Citation, years: u8, person: &Person, on: Date) -> Answer {
    if let Some(lived) = person.lived_years {
        let met = lived >= u64::from(years);
        let key = if met { "lived-years-enough" } else { "lived-years-too-few" };
        let step = citation.step(key).with("years", u64::from(years)).with("lived", lived);
        return Answer::Known { met, step };
    }
    match since(citation, Period { what: "residence", years, field: Field::ResidentSince }, person.resident_since, on) {
        Answer::Known { met: false, .. } => Answer::Missing(vec![Field::LivedYears]),
        answer => answer,
    }
}

fn terms_in_row(citation: &Citation, limit: u8, terms: Option<u64>) -> Answer {
    let Some(terms) = terms else { return Answer::Missing(vec![Field::TermsInRow]) };
    let met = terms < u64::from(limit);
    let key = if met { "terms-below-limit" } else { "terms-at-limit" };
    let step = citation.step(key).with("terms", terms).with("limit", u64::from(limit));
    Answer::Known { met, step }
}

fn service(citation: &Citation, years: u8, service: Option<Service>, field: Field) -> Answer {
    let Some(service) = service else { return Answer::Missing(vec![field]) };
    let met = service >= Service { years: u64::from(years), months: 0 };
    let key = if met { "service-enough" } else { "service-too-short" };
    let step = citation
        .step(key)
        .with("years", u64::from(years))
        .with("served_years", service.years)
        .with("served_months", service.months);
    Answer::Known { met, step }
}

/// Checks that the person has lived long enough in the region in which they stand.
fn resident_of_region(citation: &Citation, years: u8, person: &Person, on: Date) -> Answer {
    let (Some(region), Some(stands_in)) = (&person.region, &person.stands_in) else {
        let missing = [(person.region.is_none(), Field::Region), (person.stands_in.is_none(), Field::StandsIn)];
        return Answer::Missing(
            missing.into_iter().filter_map(|(is_missing, field)| is_missing.then_some(field)).collect(),
        );
    };
    if region != stands_in {
        let step = citation
            .step("region-differs")
            .with("region", Value::Text(region.to_string()))
            .with("stands_in", Value::Text(stands_in.to_string()));
        return Answer::Known { met: false, step };
    }
    since(citation, Period { what: "region", years, field: Field::RegionSince }, person.region_since, on)
}

/// Flags an age that is reached on the day itself, or on 28 February by a person born on 29 February.
pub(super) fn flag(check: &Check, person: &Person, on: Date) -> Option<Step> {
    let Requirement::Age(years) = check.requirement else { return None };
    let birth = person.birth?;
    if anniversary(birth, years)? != on {
        return None;
    }
    let key = if birth.day() == on.day() { "birthday-on-the-day" } else { "leap-day-birthday" };
    Some(check.step.citation.step(key).with("years", u64::from(years)).with("birth", birth))
}
