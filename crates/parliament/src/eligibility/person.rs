//! The known facts about a person.

use jiff::civil::Date;
use serde::Serialize;

use crate::eligibility::Held;
use crate::named::named;
use saylau_tally::text::Id;

/// The known facts about a candidate or voter. `None` means unknown, and no value is ever assumed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Person {
    /// Date of birth.
    pub birth: Option<Date>,
    /// A citizen of the Republic on the day.
    pub citizen: Option<bool>,
    /// A citizen by birth.
    pub citizen_by_birth: Option<bool>,
    /// The day of acquiring citizenship.
    pub citizen_since: Option<Date>,
    /// Perfect command of the state language, as the commission established it.
    pub state_language: Option<bool>,
    /// The day from which the person has lived in Kazakhstan without interruption.
    pub resident_since: Option<Date>,
    /// Total whole years lived in Kazakhstan, excluding interruptions.
    pub lived_years: Option<u64>,
    /// The region of permanent residence.
    pub region: Option<Id>,
    /// The day from which the person has permanently lived there.
    pub region_since: Option<Date>,
    /// The region in which the person stands.
    pub stands_in: Option<Id>,
    /// Higher education.
    pub higher_education: Option<bool>,
    /// Length of service.
    pub service: Option<Service>,
    /// Higher education in law.
    pub law_degree: Option<bool>,
    /// Length of service in the legal profession.
    pub law_practice: Option<Service>,
    /// The qualification examination of judges was passed.
    pub judge_examination: Option<bool>,
    /// Also a citizen of another state.
    pub other_citizenship: Option<bool>,
    /// How many times in a row the person has been elected President up to now.
    pub terms_in_row: Option<u64>,
    /// The First President, who was exempt from that limit.
    pub first_president: Option<bool>,
    /// Elected President since the single term applies: since 17 September 2022 or, for a later election, 1 July 2026.
    pub single_term_used: Option<bool>,
    /// Length of public service, including elected public office.
    pub public_service: Option<Service>,
    /// Found guilty of corruption by a court.
    pub corruption: Option<bool>,
    /// Judged incapable by a court.
    pub incapable: Option<bool>,
    /// Held in a place of confinement on a court's sentence.
    pub confined: Option<bool>,
    /// A conviction that is neither spent nor lifted.
    pub conviction: Option<bool>,
    /// Offices and activities. Empty if there are known to be none.
    pub offices: Option<Vec<Held>>,
}

/// A length of service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Service {
    /// Whole years.
    pub years: u64,
    /// Additional whole months, fewer than twelve.
    pub months: u64,
}

named! {
    /// A field of [`Person`], named like it.
    #[expect(missing_docs, reason = "the fields of `Person` are documented there")]
    pub enum Field {
        Birth = "birth",
        Citizen = "citizen",
        CitizenByBirth = "citizen_by_birth",
        CitizenSince = "citizen_since",
        StateLanguage = "state_language",
        ResidentSince = "resident_since",
        LivedYears = "lived_years",
        Region = "region",
        RegionSince = "region_since",
        StandsIn = "stands_in",
        HigherEducation = "higher_education",
        Service = "service",
        LawDegree = "law_degree",
        LawPractice = "law_practice",
        JudgeExamination = "judge_examination",
        OtherCitizenship = "other_citizenship",
        TermsInRow = "terms_in_row",
        FirstPresident = "first_president",
        SingleTermUsed = "single_term_used",
        PublicService = "public_service",
        Corruption = "corruption",
        Incapable = "incapable",
        Confined = "confined",
        Conviction = "conviction",
        Offices = "offices",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn field_names_match_person() {
        let person = serde_json::to_value(Person::default()).unwrap();
        let names: std::collections::BTreeSet<&str> = Field::ALL.into_iter().map(Field::name).collect();
        let keys: std::collections::BTreeSet<&str> = person.as_object().unwrap().keys().map(String::as_str).collect();
        assert_eq!(names, keys);
        for field in Field::ALL {
            assert_eq!(Field::from_name(field.name()), Some(field));
        }
    }
}
