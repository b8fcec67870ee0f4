//! The editions of the law: which value every parameter had on which day, and where that stands.
//!
//! The values are data (`parameters/*.toml`), each with its date and source, so that a lawyer can check them without reading
//! code. An edition is the time between two days on which any of them changed. An election is decided by the edition in force
//! on its day, unless another is named.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use jiff::civil::Date;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::citation::{Act, Citation};
use crate::election::{Contest, ContestKind};
use crate::message::ToMessage;
use crate::rules::{Base, ListSettings, Rule};
use crate::share::{Bar, Ratio};
use crate::text::Id;

/// The law as it stood from one day until the next edition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edition {
    name: String,
    in_force_from: Date,
    parameters: Vec<Parameter>,
    values: Values,
    /// The parsed parameter [`Edition::OWN_LISTS`], by contest.
    lists: BTreeMap<Id, ListSettings>,
}

/// One parameter in force.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Parameter {
    /// Its key, such as `list-seats`.
    pub key: String,
    /// Its value as the data file has it: a number, a word, a percentage or a fraction.
    pub value: String,
    /// Since when it has this value.
    pub from: Date,
    /// Where the value stands.
    pub citation: Citation,
    /// How sure that is.
    pub sure: Evidence,
    /// The wording it was read in, and what confirms it.
    pub source: String,
}

/// How sure the source of a value is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Evidence {
    /// The text of the law was read.
    Text,
    /// It follows from texts or official results, and stands nowhere as such.
    Inferred,
    /// Nobody held it against a text. No election is decided by such a value.
    Recalled,
}

impl Evidence {
    /// The name used in files and message keys.
    pub fn name(self) -> &'static str {
        match self {
            Self::Text => "text",
            Self::Inferred => "inferred",
            Self::Recalled => "recalled",
        }
    }
}

/// A value of the law together with where it stands, so that a step that uses the one cites the other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Provision<T> {
    /// The value.
    pub value: T,
    /// Where it stands.
    pub at: Citation,
    /// The wording it was read in.
    pub source: String,
}

impl<T> Provision<T> {
    /// A value that a rule of one's own states.
    pub fn custom(value: T) -> Self {
        Self { value, at: Citation::custom(), source: String::new() }
    }
}

/// How the deputies of single-mandate constituencies of the Majilis are elected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConstituencyRule {
    /// More than one half elects, otherwise a second round follows.
    Majority,
    /// The most votes elect.
    Plurality,
    /// There are no constituencies.
    None,
}

/// How the deputies of maslikhats are elected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MaslikhatSeats {
    /// The text is not at hand.
    NotAtHand,
    /// In constituencies, by the most votes.
    Constituencies,
    /// All by party lists.
    Lists,
    /// In a region, a city of republican significance and the capital half by party lists, all others in constituencies by the most votes.
    ListsInRegions,
}

/// What follows where only one party list clears the bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SingleList {
    /// It takes all seats.
    AllSeats,
    /// The next list by votes is admitted too, with its votes over the quota times `factor`, and not less than `least` seats.
    NextList {
        /// The factor.
        factor: Ratio,
        /// The least number of seats.
        least: u64,
    },
}

/// What follows equal votes in a second round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SecondRoundTie {
    /// The text does not say, or is not at hand.
    Silent,
    /// The election is repeated with new nominations.
    RepeatElection,
}

/// Of whom more than half must take part in the election of a senator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SenateQuorum {
    /// Of all electors.
    OfElectors,
    /// Of the electors present at a sitting at which more than half of all are present.
    OfPresent,
}

/// Which law says what elects a deputy of Parliament.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaidDownIn {
    /// The Constitution.
    Constitution,
    /// The Constitutional Law on Elections.
    Elections,
}

/// Whether the text of a rule is at hand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Known {
    /// It is, and written here.
    Yes,
    /// It is not.
    No,
}

/// The party lists of a maslikhat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MaslikhatLists {
    /// What a list must clear to be admitted.
    pub bar: Provision<Bar>,
    /// What follows where only one list clears it.
    pub single: Provision<SingleList>,
}

/// The parameters as the rules use them.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Values {
    president_term_years: Provision<u64>,
    president_majority: Provision<()>,
    list_seats: Provision<u64>,
    list_bar: Provision<Bar>,
    single_list: Provision<SingleList>,
    constituency_seats: Provision<u64>,
    constituency_rule: Provision<ConstituencyRule>,
    assembly_seats: Provision<u64>,
    senators_per_region: Provision<u64>,
    appointed_senators: Provision<u64>,
    senate_quorum: Provision<SenateQuorum>,
    base: Provision<Base>,
    against_all: Provision<bool>,
    law_on_elections: Provision<Known>,
    parliament_majority: Provision<LaidDownIn>,
    second_round_tie: Provision<SecondRoundTie>,
    maslikhat_seats: Provision<MaslikhatSeats>,
    maslikhat_lists: Option<MaslikhatLists>,
    maslikhat_repeat_voting: Provision<bool>,
    referendum_rule: Provision<Known>,
    referendum_regions: Option<Provision<Bar>>,
}

/// What is wrong with a data file of parameters.
#[derive(Clone, Debug, PartialEq, Eq, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum DataError {
    /// A file is not what it should be.
    #[error("parameters: {0}")]
    Malformed(String),
    /// An edition has no value for a parameter.
    #[error("parameter `{key}` has no value on {on}")]
    Missing {
        /// The parameter.
        key: &'static str,
        /// The day.
        on: Date,
    },
    /// A value is not one the rules know.
    #[error("parameter `{key}` has the value `{value}`, which the rules do not know")]
    Value {
        /// The parameter.
        key: &'static str,
        /// The value.
        value: String,
    },
}

const FILES: [&str; 6] = [
    include_str!("parameters/president.toml"),
    include_str!("parameters/majilis.toml"),
    include_str!("parameters/senate.toml"),
    include_str!("parameters/voting.toml"),
    include_str!("parameters/maslikhat.toml"),
    include_str!("parameters/referendum.toml"),
];

/// The editions, made once. The files are part of the program, so an error here is one of its own, and a test keeps it out.
static EDITIONS: LazyLock<Result<Vec<Edition>, DataError>> = LazyLock::new(|| read(&FILES));

impl Edition {
    /// The key of the parameter that [`Edition::with_quorum`] adds.
    #[doc(hidden)]
    pub const OWN_QUORUM: &str = "own-quorum";

    /// The key of the parameter that [`Edition::with_list_settings`] adds.
    #[doc(hidden)]
    pub const OWN_LISTS: &str = "own-lists";

    /// The edition in force on `date`; none before the first.
    pub fn on(date: Date) -> Option<&'static Self> {
        Self::all().iter().rev().find(|edition| edition.in_force_from <= date)
    }

    /// The edition with this name (`1998`), or the one in force on this day (`2023-03-19`).
    pub fn named(name: &str) -> Option<&'static Self> {
        let named = Self::all().iter().find(|edition| edition.name == name);
        named.or_else(|| Self::on(name.parse().ok()?))
    }

    /// All editions, the oldest first.
    pub fn all() -> &'static [Self] {
        Self::checked().unwrap_or_default()
    }

    /// All editions, or what is wrong with the data they are made of.
    pub fn checked() -> Result<&'static [Self], &'static DataError> {
        EDITIONS.as_deref()
    }

    /// Its name: the year from which it is in force, or the day where an earlier edition has that year.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Whether the chamber elected on a day is the Kurultai, beside which there is no Senate; before July 2026 it is the Majilis.
    pub fn has_kurultai(day: Date) -> bool {
        Self::on(day).is_some_and(|edition| !edition.has_senate())
    }

    /// The same edition with the quorum that an election sets for its own rules, written as [`Bar::written`] does. It
    /// is a parameter, so that a record holds it and whoever decides the election again applies it.
    #[doc(hidden)]
    pub fn with_quorum(&self, quorum: Option<&str>) -> Cow<'_, Self> {
        let mut edition = Cow::Borrowed(self);
        if let Some(quorum) = quorum.and_then(Bar::from_written) {
            edition.to_mut().set_own(Self::OWN_QUORUM, quorum.written());
        }
        edition
    }

    /// Returns the same edition with the `settings` of a contest. They become a parameter, so that a record holds them.
    #[must_use]
    pub fn with_list_settings(mut self, contest: &Id, settings: ListSettings) -> Self {
        if settings != ListSettings::new() {
            self.lists.insert(contest.clone(), settings);
            self.set_own(Self::OWN_LISTS, Self::lists_value(&self.lists));
        }
        self
    }

    /// The same edition with the values of the parameters [`Self::OWN_QUORUM`] and [`Self::OWN_LISTS`]. A value that
    /// cannot be parsed is left out.
    #[doc(hidden)]
    pub fn with_own(&self, quorum: Option<&str>, lists: Option<&str>) -> Cow<'_, Self> {
        let lists: BTreeMap<Id, ListSettings> =
            lists.and_then(|lists| serde_json::from_str(lists).ok()).unwrap_or_default();
        lists.into_iter().fold(self.with_quorum(quorum), |edition, (contest, settings)| {
            Cow::Owned(edition.into_owned().with_list_settings(&contest, settings))
        })
    }

    /// The value of the parameter [`Self::OWN_LISTS`] for these settings.
    #[doc(hidden)]
    pub fn lists_value(lists: &BTreeMap<Id, ListSettings>) -> String {
        serde_json::to_string(lists).expect("all keys are strings")
    }

    fn set_own(&mut self, key: &str, value: String) {
        self.parameters.retain(|parameter| parameter.key != key);
        self.parameters.push(Parameter {
            key: key.to_owned(),
            value,
            from: self.in_force_from,
            citation: Citation::custom(),
            sure: Evidence::Text,
            source: "election.toml".to_owned(),
        });
    }

    /// Returns the settings of a contest. A ranked count has none.
    pub fn list_settings(&self, contest: &Contest) -> &ListSettings {
        static NONE: ListSettings = ListSettings::new();
        self.lists.get(&contest.id).filter(|_| contest.ranked_reading().is_none()).unwrap_or(&NONE)
    }

    /// Returns `true` if the seats of each constituency of a contest depend on the votes in the others.
    #[doc(hidden)]
    pub fn has_national_threshold(&self, contest: &Contest) -> bool {
        matches!(contest.kind, ContestKind::Custom(Rule::PartyList { .. }))
            && contest.constituencies.len() > 1
            && self.list_settings(contest).is_national()
    }

    /// The share of the voters who must cast a ballot under a rule of the election's own.
    pub(super) fn own_quorum(&self) -> Option<Bar> {
        Bar::from_written(&self.parameters.iter().rfind(|one| one.key == Self::OWN_QUORUM)?.value)
    }

    /// The first day it is in force.
    pub fn in_force_from(&self) -> Date {
        self.in_force_from
    }

    /// Every parameter in force, with its source, in the order of the data files.
    pub fn parameters(&self) -> &[Parameter] {
        &self.parameters
    }

    /// The term of the President, in years.
    pub fn president_term_years(&self) -> &Provision<u64> {
        &self.values.president_term_years
    }

    /// That more than one half elects the President, and else a second round.
    pub fn president_majority(&self) -> &Provision<()> {
        &self.values.president_majority
    }

    /// The seats distributed among party lists.
    pub fn list_seats(&self) -> &Provision<u64> {
        &self.values.list_seats
    }

    /// What a party list must clear to be admitted.
    pub fn list_bar(&self) -> &Provision<Bar> {
        &self.values.list_bar
    }

    /// What follows where only one list clears the bar.
    pub fn single_list(&self) -> &Provision<SingleList> {
        &self.values.single_list
    }

    /// The seats of single-mandate constituencies of the Majilis.
    pub fn constituency_seats(&self) -> &Provision<u64> {
        &self.values.constituency_seats
    }

    /// How those seats are filled.
    pub fn constituency_rule(&self) -> &Provision<ConstituencyRule> {
        &self.values.constituency_rule
    }

    /// The deputies of the Majilis elected by the Assembly of the People.
    pub fn assembly_seats(&self) -> &Provision<u64> {
        &self.values.assembly_seats
    }

    /// The senators elected in each region; zero where there is no Senate.
    pub fn senators_per_region(&self) -> &Provision<u64> {
        &self.values.senators_per_region
    }

    /// The senators appointed by the President.
    pub fn appointed_senators(&self) -> &Provision<u64> {
        &self.values.appointed_senators
    }

    /// Whether there is a Senate.
    pub fn has_senate(&self) -> bool {
        self.values.senators_per_region.value > 0
    }

    /// Of whom more than half must take part in the election of a senator.
    pub fn senate_quorum(&self) -> &Provision<SenateQuorum> {
        &self.values.senate_quorum
    }

    /// What the shares of an election are taken of.
    pub fn base(&self) -> &Provision<Base> {
        &self.values.base
    }

    /// Whether *against all* is on the ballot.
    pub fn against_all(&self) -> bool {
        self.values.against_all.value
    }

    /// Whether the text of the Law on Elections on second rounds, sittings and sole candidates is at hand.
    pub fn knows_law_on_elections(&self) -> bool {
        self.values.law_on_elections.value == Known::Yes
    }

    /// Which law says what elects a deputy of Parliament.
    pub fn parliament_majority(&self) -> &Provision<LaidDownIn> {
        &self.values.parliament_majority
    }

    /// What follows equal votes in a second round.
    pub fn second_round_tie(&self) -> &Provision<SecondRoundTie> {
        &self.values.second_round_tie
    }

    /// How the deputies of maslikhats are elected.
    pub fn maslikhat_seats(&self) -> &Provision<MaslikhatSeats> {
        &self.values.maslikhat_seats
    }

    /// The party lists of maslikhats, where the edition has any.
    pub fn maslikhat_lists(&self) -> Option<&MaslikhatLists> {
        self.values.maslikhat_lists.as_ref()
    }

    /// Whether equal votes in a constituency of a maslikhat with more than two candidates lead to a repeat voting.
    pub fn maslikhat_repeat_voting(&self) -> &Provision<bool> {
        &self.values.maslikhat_repeat_voting
    }

    /// Whether the text on the referendum is at hand.
    pub fn referendum_rule(&self) -> &Provision<Known> {
        &self.values.referendum_rule
    }

    /// The share of the regions that must have a majority for an amendment of the Constitution, where one is asked for.
    pub fn referendum_regions(&self) -> Option<&Provision<Bar>> {
        self.values.referendum_regions.as_ref()
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    parameter: Vec<History>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct History {
    key: String,
    value: Vec<Dated>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Dated {
    from: Date,
    value: String,
    at: String,
    sure: Evidence,
    source: String,
}

/// A provision as the data files write it: the act, a space, the article.
fn provision(text: &str) -> Option<Citation> {
    let (act, article) = text.split_once(' ')?;
    let act = match act {
        "constitution" => Act::Constitution,
        "constitution-2026" => Act::Constitution2026,
        "elections" => Act::Elections,
        "referendum" => Act::Referendum,
        _ => return None,
    };
    Some(Citation { act, article: article.to_owned().into() })
}

fn read(files: &[&str]) -> Result<Vec<Edition>, DataError> {
    let mut histories = Vec::new();
    for file in files {
        let file: File = toml::from_str(file).map_err(|error| DataError::Malformed(error.to_string()))?;
        histories.extend(file.parameter);
    }
    let mut days: Vec<Date> =
        histories.iter().flat_map(|history| history.value.iter().map(|value| value.from)).collect();
    days.sort_unstable();
    days.dedup();
    let mut editions: Vec<Edition> = Vec::new();
    for day in days {
        let year = day.year().to_string();
        let name = if editions.iter().any(|edition| edition.name == year) { day.to_string() } else { year };
        let parameters = in_force(&histories, day);
        let values = Values::read(&parameters, day)?;
        editions.push(Edition { name, in_force_from: day, parameters, values, lists: BTreeMap::new() });
    }
    Ok(editions)
}

fn in_force(histories: &[History], day: Date) -> Vec<Parameter> {
    histories
        .iter()
        .filter_map(|history| {
            let value = history.value.iter().filter(|value| value.from <= day).max_by_key(|value| value.from)?;
            Some(Parameter {
                key: history.key.clone(),
                value: value.value.clone(),
                from: value.from,
                citation: provision(&value.at)?,
                sure: value.sure,
                source: value.source.clone(),
            })
        })
        .collect()
}

impl Values {
    fn read(parameters: &[Parameter], on: Date) -> Result<Self, DataError> {
        let read = Reader { parameters, on };
        let known = &[("majority", Known::Yes), ("at-hand", Known::Yes), ("not-at-hand", Known::No)];
        Ok(Self {
            president_term_years: read.number("president-term-years")?,
            president_majority: read.word("president-rule", &[("majority", ())])?,
            list_seats: read.number("list-seats")?,
            list_bar: read.percent("list-bar-percent")?,
            single_list: read.single_list()?,
            constituency_seats: read.number("constituency-seats")?,
            constituency_rule: read.word(
                "constituency-rule",
                &[
                    ("majority", ConstituencyRule::Majority),
                    ("plurality", ConstituencyRule::Plurality),
                    ("none", ConstituencyRule::None),
                ],
            )?,
            assembly_seats: read.number("assembly-seats")?,
            senators_per_region: read.number("senators-per-region")?,
            appointed_senators: read.number("appointed-senators")?,
            senate_quorum: read.word(
                "senate-quorum",
                &[("of-electors", SenateQuorum::OfElectors), ("of-present", SenateQuorum::OfPresent)],
            )?,
            base: read.word("base", &[("ballots", Base::Ballots), ("valid", Base::Valid)])?,
            against_all: read.word("against-all", &[("yes", true), ("no", false)])?,
            law_on_elections: read.word("law-on-elections", known)?,
            parliament_majority: read.word(
                "parliament-majority",
                &[("constitution", LaidDownIn::Constitution), ("elections", LaidDownIn::Elections)],
            )?,
            second_round_tie: read.word(
                "second-round-tie",
                &[("silent", SecondRoundTie::Silent), ("repeat-election", SecondRoundTie::RepeatElection)],
            )?,
            maslikhat_seats: read.word(
                "maslikhat-seats",
                &[
                    ("not-at-hand", MaslikhatSeats::NotAtHand),
                    ("constituencies", MaslikhatSeats::Constituencies),
                    ("lists", MaslikhatSeats::Lists),
                    ("lists-in-regions", MaslikhatSeats::ListsInRegions),
                ],
            )?,
            maslikhat_lists: read.maslikhat_lists()?,
            maslikhat_repeat_voting: read
                .word("maslikhat-equal-votes", &[("silent", false), ("repeat-voting", true)])?,
            referendum_rule: read.word("referendum-rule", known)?,
            referendum_regions: read.regions()?,
        })
    }
}

/// Reads the parameters in force on a day.
struct Reader<'a> {
    parameters: &'a [Parameter],
    on: Date,
}

impl Reader<'_> {
    fn has(&self, key: &str) -> bool {
        self.parameters.iter().any(|parameter| parameter.key == key)
    }

    fn parsed<T>(&self, key: &'static str, parse: impl Fn(&str) -> Option<T>) -> Result<Provision<T>, DataError> {
        let parameter = self.parameters.iter().find(|parameter| parameter.key == key);
        let Parameter { value, citation, source, .. } = parameter.ok_or(DataError::Missing { key, on: self.on })?;
        let parsed = parse(value).ok_or_else(|| DataError::Value { key, value: value.clone() })?;
        Ok(Provision { value: parsed, at: citation.clone(), source: source.clone() })
    }

    fn number(&self, key: &'static str) -> Result<Provision<u64>, DataError> {
        self.parsed(key, |value| value.parse().ok())
    }

    fn percent(&self, key: &'static str) -> Result<Provision<Bar>, DataError> {
        self.parsed(key, |value| Some(Bar::NotLessThan(Ratio::from_percent(value.parse::<Decimal>().ok()?).ok()?)))
    }

    fn word<T: Copy>(&self, key: &'static str, words: &[(&str, T)]) -> Result<Provision<T>, DataError> {
        self.parsed(key, |value| words.iter().find(|(word, _)| *word == value).map(|&(_, meaning)| meaning))
    }

    fn single_list(&self) -> Result<Provision<SingleList>, DataError> {
        let Provision { value: all_seats, at, source } =
            self.word("single-list", &[("all-seats", true), ("next-list", false)])?;
        if all_seats {
            return Ok(Provision { value: SingleList::AllSeats, at, source });
        }
        self.next_list("single-list-factor", "single-list-least-seats")
    }

    fn next_list(&self, factor: &'static str, least: &'static str) -> Result<Provision<SingleList>, DataError> {
        let Provision { value: factor, at, source } = self.parsed(factor, |value| value.parse().ok())?;
        Ok(Provision { value: SingleList::NextList { factor, least: self.number(least)?.value }, at, source })
    }

    fn maslikhat_lists(&self) -> Result<Option<MaslikhatLists>, DataError> {
        if !self.has("maslikhat-list-bar-percent") {
            return Ok(None);
        }
        Ok(Some(MaslikhatLists {
            bar: self.percent("maslikhat-list-bar-percent")?,
            single: self.next_list("maslikhat-single-list-factor", "maslikhat-single-list-least-seats")?,
        }))
    }

    fn regions(&self) -> Result<Option<Provision<Bar>>, DataError> {
        let Provision { value, at, source } = self.parsed("referendum-regions", |value| match value {
            "none" => Some(None),
            ratio => Some(Some(Bar::NotLessThan(ratio.parse().ok()?))),
        })?;
        Ok(value.map(|value| Provision { value, at, source }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn on(date: &str) -> &'static Edition {
        Edition::on(date.parse().unwrap()).unwrap()
    }

    #[test]
    fn the_data_files_are_sound() {
        let editions = Edition::checked().unwrap();
        assert_eq!(editions[0].name, "1998");
        assert!(editions.iter().all(|edition| edition.parameters.iter().all(|parameter| !parameter.source.is_empty())));
    }

    #[test]
    fn the_edition_of_an_election_is_the_one_in_force_on_its_day() {
        assert_eq!(on("1999-10-10").name(), "1998");
        assert_eq!(on("2004-04-13").base().value, Base::Ballots);
        assert_eq!(on("2004-04-14").base().value, Base::Valid);
        assert_eq!(on("2004-09-19").list_seats().value, 10);
        assert_eq!(on("2021-01-10").list_seats().value, 98);
        assert_eq!(on("2021-01-10").list_bar().value, Bar::NotLessThan(Ratio::new(7, 100).unwrap()));
        assert_eq!(on("2023-03-19").list_bar().value, Bar::NotLessThan(Ratio::new(1, 20).unwrap()));
        assert_eq!(Edition::on("1995-08-30".parse().unwrap()), None);
    }

    #[test]
    fn every_value_has_its_provision_and_what_is_only_recalled_decides_no_election() {
        let values: usize = FILES
            .iter()
            .map(|file| toml::from_str::<File>(file).unwrap())
            .map(|file| {
                let values = file.parameter.iter().flat_map(|history| &history.value);
                values.inspect(|value| assert!(provision(&value.at).is_some(), "{}", value.at)).count()
            })
            .sum();
        assert!(values > 50);
        let parameters = Edition::all().iter().flat_map(|edition| &edition.parameters);
        for parameter in parameters.filter(|parameter| parameter.sure == Evidence::Recalled) {
            assert!(
                ["president-term-years", "appointed-senators"].contains(&parameter.key.as_str()),
                "{}",
                parameter.key
            );
        }
    }

    #[test]
    fn every_edition_has_seats_by_lists() {
        assert!(Edition::all().iter().all(|edition| edition.list_seats().value > 0));
    }

    #[test]
    fn the_seats_of_the_majilis_add_up_to_its_number() {
        let majilis = |date: &str| {
            let edition = on(date);
            edition.list_seats().value + edition.constituency_seats().value + edition.assembly_seats().value
        };
        assert_eq!(majilis("1999-10-10"), 77);
        assert_eq!(majilis("2012-01-15"), 107);
        assert_eq!(majilis("2023-03-19"), 98);
        assert_eq!(majilis("2026-07-01"), 145);
    }

    #[test]
    fn an_edition_is_named_by_its_year_or_by_a_day_on_which_it_is_in_force() {
        assert_eq!(Edition::named("1998").unwrap().in_force_from().to_string(), "1998-10-07");
        assert_eq!(Edition::named("2023-03-19"), Edition::on("2023-03-19".parse().unwrap()));
        assert_eq!(Edition::named("1997"), None);
        let mut names: Vec<&str> = Edition::all().iter().map(Edition::name).collect();
        names.dedup();
        assert_eq!(names.len(), Edition::all().len());
    }

    #[test]
    fn a_broken_data_file_is_an_error_that_names_the_parameter() {
        assert!(matches!(read(&["parameter = 3"]), Err(DataError::Malformed(_))));
        let lacking = "[[parameter]]\nkey = \"base\"\n[[parameter.value]]\nfrom = \"1998-10-07\"\nvalue = \"x\"\n\
                       at = \"elections 1\"\nsure = \"text\"\nsource = \"\"";
        assert!(matches!(read(&[lacking]), Err(DataError::Missing { .. })));
        let wrong = FILES.map(|file| file.replace("\"ballots\"", "\"baskets\""));
        let wrong: Vec<&str> = wrong.iter().map(String::as_str).collect();
        assert_eq!(
            read(&wrong).unwrap_err().to_string(),
            "parameter `base` has the value `baskets`, which the rules do not know"
        );
    }
}
