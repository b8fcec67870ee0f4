//! Editions of the law: the value of every parameter on any day, with its citation.
//!
//! The values are stored as data (`parameters/*.toml`), each with its date and source, so that a lawyer can check them
//! without reading code. A new edition begins whenever any value changes. An election is decided under the edition in
//! force on election day, unless another edition is selected.

use std::sync::LazyLock;

use jiff::civil::{Date, date};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::deputies::Seating;
use crate::citation::{Act, Citation};
use crate::election::{ContestKind, Election};
use crate::rules::Base;
use crate::share::{Ratio, Threshold};

/// The law in force from a given day until the next edition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edition {
    name: String,
    in_force_from: Date,
    parameters: Vec<Parameter>,
    values: Values,
    release: Option<Release>,
}

/// A parameter of an edition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Parameter {
    /// The key, such as `list-seats`.
    pub key: String,
    /// The value as written in the data file: a number, word, percentage or fraction.
    pub value: String,
    /// The day on which the value came into force.
    pub from: Date,
    /// The provision that sets the value.
    pub citation: Citation,
    /// The strength of the evidence for the value.
    pub sure: Evidence,
    /// The version of the law that was consulted, and any corroborating evidence.
    pub source: String,
}

/// The strength of the evidence for a parameter's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Evidence {
    /// The value was read in the text of the law.
    Text,
    /// The value is inferred from legal texts or official results, but is not stated explicitly.
    Inferred,
    /// The value was not checked against a text. Only releases up to 0.7 had such values.
    Recalled,
}

impl Evidence {
    /// Returns the name used in files and message keys.
    pub fn name(self) -> &'static str {
        match self {
            Self::Text => "text",
            Self::Inferred => "inferred",
            Self::Recalled => "recalled",
        }
    }
}

/// A value from the law with its citation, so that a step that uses the value can cite it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Provision<T> {
    /// The value.
    pub value: T,
    /// The provision that sets the value.
    pub at: Citation,
    /// The version of the law that was consulted.
    pub source: String,
}

impl<T> Provision<T> {
    /// Creates a provision for a value set by a custom rule.
    pub fn custom(value: T) -> Self {
        Self { value, at: Citation::custom(), source: String::new() }
    }
}

/// How the deputies of single-mandate constituencies of the Majilis are elected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConstituencyRule {
    /// A majority is required. Otherwise a second round follows.
    Majority,
    /// The candidate with the most votes wins.
    Plurality,
    /// There are no constituencies.
    None,
}

/// How the deputies of maslikhats are elected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MaslikhatSeats {
    /// Releases up to 0.7 did not have the text of the law, and asked for a ruling.
    NotAtHand,
    /// In constituencies, by majority. Otherwise a second round follows.
    Majority,
    /// In constituencies, by plurality.
    Constituencies,
    /// All by party lists.
    Lists,
    /// Half by party lists in a region, a city of republican significance or the capital. All other seats are filled in
    /// constituencies, by plurality.
    ListsInRegions,
}

/// The rule that applies if only one party list meets the threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SingleList {
    /// The list takes all seats.
    AllSeats,
    /// The runner-up list is also admitted. Its seats are its votes divided by the quota and multiplied by `factor`,
    /// with a minimum of `least`.
    NextList {
        /// The factor that reduces the runner-up's share.
        factor: Ratio,
        /// The minimum number of seats for the runner-up.
        least: u64,
    },
}

/// The rule that applies if a second round is tied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SecondRoundTie {
    /// Releases up to 0.7 did not have the text of the law, and asked for a ruling.
    Silent,
    /// The election is repeated with new nominations.
    RepeatElection,
}

/// The group of which more than half must take part in the election of a senator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SenateQuorum {
    /// All electors.
    OfElectors,
    /// The electors present at the sitting, which more than half of all electors must attend.
    OfPresent,
}

/// The act that defines the majority needed to elect a deputy of Parliament.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaidDownIn {
    /// The Constitution.
    Constitution,
    /// The Constitutional Law on Elections.
    Elections,
}

/// Whether the text of a rule is available.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Known {
    /// The text is available and the rule is implemented.
    Yes,
    /// The text is not available.
    No,
}

/// What follows if a candidate drops out of a second round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropOut {
    /// Nobody takes the place, and the candidate who is left needs more than half of the votes.
    Nobody,
    /// The candidate with the next most votes takes the place.
    NextByVotes,
    /// Releases up to 0.7 did not have the text of the law, and asked for a ruling.
    NotAtHand,
}

/// The rules for party lists in a maslikhat election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MaslikhatLists {
    /// The threshold that a list must meet to be admitted.
    pub bar: Provision<Threshold>,
    /// The rule that applies if only one list meets the threshold.
    pub single: Provision<SingleList>,
}

/// The parsed parameters of an edition.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Values {
    president_term_years: Provision<u64>,
    president_majority: Provision<()>,
    list_seats: Provision<u64>,
    list_bar: Provision<Threshold>,
    single_list: Provision<SingleList>,
    constituency_seats: Provision<u64>,
    constituency_rule: Provision<ConstituencyRule>,
    constituency_repeat_voting: Option<Citation>,
    assembly_seats: Provision<u64>,
    senators_per_region: Provision<u64>,
    appointed_senators: Provision<u64>,
    senate_quorum: Provision<SenateQuorum>,
    base: Provision<Base>,
    against_all: Provision<bool>,
    drop_out: DropOut,
    postpones_sole_candidate: bool,
    runoff_least: Option<Provision<Threshold>>,
    maslikhat_runoff_least: Option<Provision<Threshold>>,
    list_seating: Seating,
    has_recall: bool,
    parliament_majority: Provision<LaidDownIn>,
    second_round_tie: Provision<SecondRoundTie>,
    maslikhat_seats: Provision<MaslikhatSeats>,
    maslikhat_lists: Option<MaslikhatLists>,
    maslikhat_repeat_voting: Provision<bool>,
    referendum_rule: Provision<Known>,
    referendum_regions: Option<Provision<Threshold>>,
}

/// An error in a parameter data file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DataError {
    /// A file could not be parsed.
    #[error("parameters: {0}")]
    Malformed(String),
    /// An edition has no value for a parameter.
    #[error("parameter `{key}` has no value on {on}")]
    Missing {
        /// The key of the parameter.
        key: &'static str,
        /// The first day of the edition.
        on: Date,
    },
    /// A parameter has an unsupported value.
    #[error("parameter `{key}` has the unsupported value `{value}`")]
    Value {
        /// The key of the parameter.
        key: &'static str,
        /// The unsupported value.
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

/// All editions, parsed on first use. The files are compiled into the program, so an error here is a bug, and a test
/// checks for it.
static EDITIONS: LazyLock<Result<Vec<Edition>, DataError>> = LazyLock::new(|| parse_editions(&FILES));

/// An earlier release of Saylau that applied the law differently. Its stored results are verified as it decided them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Release {
    /// Releases up to 0.6, which also left a tie in a Majilis constituency to a lot or a ruling.
    V0_6,
    /// Release 0.7, which lacked many wordings of the law.
    V0_7,
}

/// The editions as each [`Release`] had them.
static FORMER_EDITIONS: LazyLock<Vec<Edition>> = LazyLock::new(|| {
    let editions = parse_editions(&[include_str!("parameters/release-0.7.toml")]).unwrap_or_default();
    let as_released = |release| {
        editions.iter().cloned().map(move |mut edition| {
            edition.release = Some(release);
            if release == Release::V0_6 {
                edition.parameters.retain(|parameter| parameter.key != Edition::CONSTITUENCY_TIE);
                edition.values.constituency_repeat_voting = None;
            }
            edition
        })
    };
    [Release::V0_6, Release::V0_7].into_iter().flat_map(as_released).collect()
});

impl Edition {
    /// The key of the parameter that says what follows a tie in a Majilis constituency.
    pub const CONSTITUENCY_TIE: &str = "constituency-tie";

    /// Returns the edition in force on `date`, or `None` if `date` precedes the first edition.
    pub fn on(date: Date) -> Option<&'static Self> {
        Self::released_on(date, None)
    }

    /// Returns the edition with the given name (`1998`), or the edition in force on the given day (`2023-03-19`).
    pub fn named(name: &str) -> Option<&'static Self> {
        Self::released_as(name, None)
    }

    /// Like [`on`](Self::on), but as an earlier `release` had the law, if there is one.
    pub fn released_on(date: Date, release: Option<Release>) -> Option<&'static Self> {
        Self::of_release(release).rfind(|edition| edition.in_force_from <= date)
    }

    /// Like [`named`](Self::named), but as an earlier `release` had the law, if there is one.
    pub fn released_as(name: &str, release: Option<Release>) -> Option<&'static Self> {
        let named = Self::of_release(release).find(|edition| edition.name == name);
        named.or_else(|| Self::released_on(name.parse().ok()?, release))
    }

    /// Returns the edition that this one's name selects for a vote on `day`.
    ///
    /// A name covers the days that it covered in release 0.7, because stored elections use it: `1998` is the law in
    /// force on any day until April 2004.
    #[must_use]
    pub fn for_day(&'static self, day: Date) -> &'static Self {
        let is_covered = |former: &Self| self.release.is_none() && former.name == self.name;
        let in_force = Self::on(day).filter(|in_force| in_force.name != self.name);
        match in_force {
            Some(edition) if Self::released_on(day, Some(Release::V0_7)).is_some_and(is_covered) => edition,
            _ => self,
        }
    }

    /// Returns the `named` edition [for the `day`](Self::for_day), or else the one in force, as far as these are known.
    pub fn select(named: Option<&'static Self>, day: Option<Date>) -> Option<&'static Self> {
        let Some(day) = day else { return named };
        named.map(|edition| edition.for_day(day)).or_else(|| Self::on(day))
    }

    fn of_release(release: Option<Release>) -> impl DoubleEndedIterator<Item = &'static Self> {
        let editions = if release.is_some() { &FORMER_EDITIONS } else { Self::all() };
        editions.iter().filter(move |edition| edition.release == release)
    }

    /// Returns the earlier release whose reading of the law this is, if any.
    pub fn release(&self) -> Option<Release> {
        self.release
    }

    /// Returns all editions, oldest first.
    pub fn all() -> &'static [Self] {
        Self::checked().unwrap_or_default()
    }

    /// Returns all editions, oldest first, if the built-in data is valid.
    ///
    /// # Errors
    ///
    /// Returns an error if a built-in data file is malformed, lacks a parameter or has an unsupported value.
    pub fn checked() -> Result<&'static [Self], &'static DataError> {
        EDITIONS.as_deref()
    }

    /// Returns the edition's name: the year in which it came into force, or the full date if an earlier edition has the
    /// same year.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns `true` if the chamber elected on `day` is the unicameral Kurultai. Before July 2026 it is the Majilis.
    pub fn has_kurultai(day: Date) -> bool {
        Self::on(day).is_some_and(|edition| !edition.has_senate())
    }

    /// Returns the first day on which the edition is in force.
    pub fn in_force_from(&self) -> Date {
        self.in_force_from
    }

    /// Returns every parameter in force, with its source, in the order of the data files.
    pub fn parameters(&self) -> &[Parameter] {
        &self.parameters
    }

    /// Returns the President's term of office, in years.
    pub fn president_term_years(&self) -> &Provision<u64> {
        &self.values.president_term_years
    }

    /// Returns the provision that requires a majority to elect the President, and a second round otherwise.
    pub fn president_majority(&self) -> &Provision<()> {
        &self.values.president_majority
    }

    /// Returns the number of seats distributed among party lists.
    pub fn list_seats(&self) -> &Provision<u64> {
        &self.values.list_seats
    }

    /// Returns the threshold that a party list must meet to be admitted.
    pub fn list_bar(&self) -> &Provision<Threshold> {
        &self.values.list_bar
    }

    /// Returns the rule that applies if only one list meets the threshold.
    pub fn single_list(&self) -> &Provision<SingleList> {
        &self.values.single_list
    }

    /// Returns the number of Majilis seats filled in single-mandate constituencies.
    pub fn constituency_seats(&self) -> &Provision<u64> {
        &self.values.constituency_seats
    }

    /// Returns the rule for filling the seats of single-mandate constituencies.
    pub fn constituency_rule(&self) -> &Provision<ConstituencyRule> {
        &self.values.constituency_rule
    }

    /// Returns the provision that orders repeat voting among the tied leaders of a single-mandate constituency, if any.
    pub fn constituency_repeat_voting(&self) -> Option<&Citation> {
        self.values.constituency_repeat_voting.as_ref()
    }

    /// Returns `true` if nobody replaces a candidate who drops out of a runoff of this kind, and the last one left is
    /// elected without a vote.
    pub fn elects_last_candidate(&self, kind: &ContestKind) -> bool {
        match kind {
            ContestKind::MajilisConstituency => self.constituency_repeat_voting().is_some(),
            ContestKind::Maslikhat { .. } => self.maslikhat_repeat_voting().value,
            _ => false,
        }
    }

    /// Returns the number of Majilis deputies elected by the Assembly of the People.
    pub fn assembly_seats(&self) -> &Provision<u64> {
        &self.values.assembly_seats
    }

    /// Returns the number of senators elected in each region, which is zero if there is no Senate.
    pub fn senators_per_region(&self) -> &Provision<u64> {
        &self.values.senators_per_region
    }

    /// Returns the number of senators appointed by the President.
    pub fn appointed_senators(&self) -> &Provision<u64> {
        &self.values.appointed_senators
    }

    /// Returns `true` if the edition has a Senate.
    pub fn has_senate(&self) -> bool {
        self.values.senators_per_region.value > 0
    }

    /// Returns the quorum rule for the election of a senator.
    pub fn senate_quorum(&self) -> &Provision<SenateQuorum> {
        &self.values.senate_quorum
    }

    /// Returns the base of the percentages in an election.
    pub fn base(&self) -> &Provision<Base> {
        &self.values.base
    }

    /// Returns `true` if ballot papers have the option *against all*.
    pub fn against_all(&self) -> bool {
        self.values.against_all.value
    }

    /// Returns `false` for an edition whose Law on Elections an [earlier release](Self::release) did not have.
    pub fn knows_law_on_elections(&self) -> bool {
        self.values.drop_out != DropOut::NotAtHand
    }

    /// Returns what follows if a candidate drops out of a second round that follows a missed majority.
    pub fn drop_out(&self) -> DropOut {
        self.values.drop_out
    }

    /// Returns `true` if an election of this kind is postponed if it has only one candidate.
    pub fn postpones_sole_candidate(&self, kind: &ContestKind) -> bool {
        let is_by_majority = match kind {
            ContestKind::Akim => return true,
            ContestKind::MajilisConstituency => self.constituency_rule().value == ConstituencyRule::Majority,
            kind => matches!(kind, ContestKind::President | ContestKind::Senate),
        };
        is_by_majority && self.values.postpones_sole_candidate
    }

    /// Returns the share of the votes that the winner of a second round of this kind needs, if any. More than half of
    /// the voters must then take part too.
    pub fn runoff_least(&self, kind: &ContestKind) -> Option<&Provision<Threshold>> {
        match kind {
            ContestKind::MajilisConstituency | ContestKind::Senate => self.values.runoff_least.as_ref(),
            ContestKind::Maslikhat { .. } => self.values.maslikhat_runoff_least.as_ref(),
            _ => None,
        }
    }

    /// Returns how the seats of a list are assigned to its candidates in a contest of this kind.
    pub fn seating(&self, kind: &ContestKind) -> Seating {
        match kind {
            ContestKind::MajilisList => self.values.list_seating,
            // Art. 111-1. A custom rule only allocates seats, so the deputies must be named explicitly.
            ContestKind::Maslikhat { .. } | ContestKind::Custom(_) => Seating::PartyChoice,
            _ => Seating::NotEstablished,
        }
    }

    /// Returns `true` if voters can recall a deputy.
    pub fn has_recall(&self) -> bool {
        self.values.has_recall
    }

    /// Returns the act that defines the majority needed to elect a deputy of Parliament.
    pub fn parliament_majority(&self) -> &Provision<LaidDownIn> {
        &self.values.parliament_majority
    }

    /// Returns the rule that applies if a second round is tied.
    pub fn second_round_tie(&self) -> &Provision<SecondRoundTie> {
        &self.values.second_round_tie
    }

    /// Returns the rule for electing the deputies of maslikhats.
    pub fn maslikhat_seats(&self) -> &Provision<MaslikhatSeats> {
        &self.values.maslikhat_seats
    }

    /// Returns the rules for party lists in maslikhats, or `None` if the edition has no such lists.
    pub fn maslikhat_lists(&self) -> Option<&MaslikhatLists> {
        self.values.maslikhat_lists.as_ref()
    }

    /// Returns whether a tie in a maslikhat constituency with more than two candidates leads to repeat voting.
    pub fn maslikhat_repeat_voting(&self) -> &Provision<bool> {
        &self.values.maslikhat_repeat_voting
    }

    /// Returns whether the text of the law on referendums is available.
    pub fn referendum_rule(&self) -> &Provision<Known> {
        &self.values.referendum_rule
    }

    /// Returns the share of the regions in which a constitutional amendment needs a majority, or `None` if there is no
    /// such requirement.
    pub fn referendum_regions(&self) -> Option<&Provision<Threshold>> {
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
    value: Vec<DatedValue>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DatedValue {
    from: Date,
    value: String,
    at: String,
    sure: Evidence,
    source: String,
}

/// Parses a citation in the format of the data files: the act, a space and the article.
fn parse_citation(text: &str) -> Option<Citation> {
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

fn parse_editions(files: &[&str]) -> Result<Vec<Edition>, DataError> {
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
        let parameters = parameters_in_force(&histories, day);
        let values = Values::from_parameters(&parameters, day)?;
        editions.push(Edition { name, in_force_from: day, parameters, values, release: None });
    }
    Ok(editions)
}

fn parameters_in_force(histories: &[History], day: Date) -> Vec<Parameter> {
    histories
        .iter()
        .filter_map(|history| {
            let value = history.value.iter().filter(|value| value.from <= day).max_by_key(|value| value.from)?;
            Some(Parameter {
                key: history.key.clone(),
                value: value.value.clone(),
                from: value.from,
                citation: parse_citation(&value.at)?,
                sure: value.sure,
                source: value.source.clone(),
            })
        })
        .collect()
}

impl Values {
    fn from_parameters(parameters: &[Parameter], on: Date) -> Result<Self, DataError> {
        let reader = Reader { parameters, on };
        let known = &[("majority", Known::Yes), ("not-at-hand", Known::No)];
        let drop_out = reader.drop_out()?;
        Ok(Self {
            president_term_years: reader.number("president-term-years")?,
            president_majority: reader.word("president-rule", &[("majority", ())])?,
            list_seats: reader.number("list-seats")?,
            list_bar: reader.percent("list-bar-percent")?,
            single_list: reader.single_list()?,
            constituency_seats: reader.number("constituency-seats")?,
            constituency_rule: reader.word(
                "constituency-rule",
                &[
                    ("majority", ConstituencyRule::Majority),
                    ("plurality", ConstituencyRule::Plurality),
                    ("none", ConstituencyRule::None),
                ],
            )?,
            constituency_repeat_voting: reader.constituency_repeat_voting()?,
            assembly_seats: reader.number("assembly-seats")?,
            senators_per_region: reader.number("senators-per-region")?,
            appointed_senators: reader.number("appointed-senators")?,
            senate_quorum: reader.word(
                "senate-quorum",
                &[("of-electors", SenateQuorum::OfElectors), ("of-present", SenateQuorum::OfPresent)],
            )?,
            base: reader.word("base", &[("ballots", Base::Ballots), ("valid", Base::Valid)])?,
            against_all: reader.word("against-all", &[("yes", true), ("no", false)])?,
            drop_out,
            postpones_sole_candidate: reader
                .optional_word("sole-candidate", &[("lawful", false), ("postponed", true)])?
                .map_or(drop_out == DropOut::NextByVotes, |rule| rule.value),
            runoff_least: reader.optional_percent("runoff-least-percent")?,
            maslikhat_runoff_least: reader.optional_percent("maslikhat-runoff-least-percent")?,
            list_seating: reader.list_seating()?,
            has_recall: reader
                .optional_word("recall", &[("none", false), ("deputies", true), ("maslikhats", true)])?
                .is_some_and(|rule| rule.value),
            parliament_majority: reader.word(
                "parliament-majority",
                &[("constitution", LaidDownIn::Constitution), ("elections", LaidDownIn::Elections)],
            )?,
            second_round_tie: reader.word(
                "second-round-tie",
                &[("silent", SecondRoundTie::Silent), ("repeat-election", SecondRoundTie::RepeatElection)],
            )?,
            maslikhat_seats: reader.word(
                "maslikhat-seats",
                &[
                    ("not-at-hand", MaslikhatSeats::NotAtHand),
                    ("majority", MaslikhatSeats::Majority),
                    ("constituencies", MaslikhatSeats::Constituencies),
                    ("lists", MaslikhatSeats::Lists),
                    ("lists-in-regions", MaslikhatSeats::ListsInRegions),
                ],
            )?,
            maslikhat_lists: reader.maslikhat_lists()?,
            maslikhat_repeat_voting: reader
                .word("maslikhat-equal-votes", &[("silent", false), ("repeat-voting", true)])?,
            referendum_rule: reader.word("referendum-rule", known)?,
            referendum_regions: reader.regions()?,
        })
    }
}

/// Looks up and parses the parameters in force on a given day.
struct Reader<'a> {
    parameters: &'a [Parameter],
    on: Date,
}

impl Reader<'_> {
    fn contains(&self, key: &str) -> bool {
        self.parameters.iter().any(|parameter| parameter.key == key)
    }

    fn parse_with<T>(&self, key: &'static str, parse: impl Fn(&str) -> Option<T>) -> Result<Provision<T>, DataError> {
        let parameter = self.parameters.iter().find(|parameter| parameter.key == key);
        let Parameter { value, citation, source, .. } = parameter.ok_or(DataError::Missing { key, on: self.on })?;
        let parsed = parse(value).ok_or_else(|| DataError::Value { key, value: value.clone() })?;
        Ok(Provision { value: parsed, at: citation.clone(), source: source.clone() })
    }

    fn number(&self, key: &'static str) -> Result<Provision<u64>, DataError> {
        self.parse_with(key, |value| value.parse().ok())
    }

    fn percent(&self, key: &'static str) -> Result<Provision<Threshold>, DataError> {
        self.parse_with(key, |value| {
            Some(Threshold::NotLessThan(Ratio::from_percent(value.parse::<Decimal>().ok()?).ok()?))
        })
    }

    fn word<T: Copy>(&self, key: &'static str, words: &[(&str, T)]) -> Result<Provision<T>, DataError> {
        self.parse_with(key, |value| words.iter().find(|(word, _)| *word == value).map(|&(_, meaning)| meaning))
    }

    fn optional_word<T: Copy>(
        &self,
        key: &'static str,
        words: &[(&str, T)],
    ) -> Result<Option<Provision<T>>, DataError> {
        self.contains(key).then(|| self.word(key, words)).transpose()
    }

    /// Returns a percentage, unless it is missing or zero.
    fn optional_percent(&self, key: &'static str) -> Result<Option<Provision<Threshold>>, DataError> {
        let percent = self.contains(key).then(|| self.percent(key)).transpose()?;
        Ok(percent.filter(|percent| percent.value.ratio().numerator() > 0))
    }

    /// Returns `true` for the parameters of releases up to 0.7.
    fn is_former(&self) -> bool {
        self.contains("law-on-elections")
    }

    fn drop_out(&self) -> Result<DropOut, DataError> {
        let rule = if self.is_former() {
            self.word("law-on-elections", &[("at-hand", DropOut::NextByVotes), ("not-at-hand", DropOut::NotAtHand)])
        } else {
            self.word("runoff-drop-out", &[("nobody", DropOut::Nobody), ("next-by-votes", DropOut::NextByVotes)])
        };
        Ok(rule?.value)
    }

    fn list_seating(&self) -> Result<Seating, DataError> {
        let words = &[("list-order", Seating::ListOrder), ("party-choice", Seating::PartyChoice)];
        Ok(match self.optional_word("list-seating", words)? {
            Some(rule) => rule.value,
            None if self.is_former() && self.on == date(2004, 4, 14) => Seating::ListOrder,
            None if self.is_former() && self.on >= date(2022, 11, 5) => Seating::PartyChoice,
            None => Seating::NotEstablished,
        })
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
        let Provision { value: factor, at, source } = self.parse_with(factor, |value| value.parse().ok())?;
        Ok(Provision { value: SingleList::NextList { factor, least: self.number(least)?.value }, at, source })
    }

    fn constituency_repeat_voting(&self) -> Result<Option<Citation>, DataError> {
        if !self.contains(Edition::CONSTITUENCY_TIE) {
            return Ok(None);
        }
        let rule = self.word(Edition::CONSTITUENCY_TIE, &[("all-tied-leaders", true), ("none", false)])?;
        Ok(rule.value.then_some(rule.at))
    }

    fn maslikhat_lists(&self) -> Result<Option<MaslikhatLists>, DataError> {
        if !self.contains("maslikhat-list-bar-percent") {
            return Ok(None);
        }
        Ok(Some(MaslikhatLists {
            bar: self.percent("maslikhat-list-bar-percent")?,
            single: self.next_list("maslikhat-single-list-factor", "maslikhat-single-list-least-seats")?,
        }))
    }

    fn regions(&self) -> Result<Option<Provision<Threshold>>, DataError> {
        let Provision { value, at, source } = self.parse_with("referendum-regions", |value| match value {
            "none" => Some(None),
            ratio => Some(Some(Threshold::NotLessThan(ratio.parse().ok()?))),
        })?;
        Ok(value.map(|value| Provision { value, at, source }))
    }
}

impl Election {
    /// Returns the edition of the law that the election names, if any.
    pub fn named_edition(&self) -> Option<&'static Edition> {
        Some(Edition::named(self.edition.as_ref()?)?.for_day(self.date))
    }

    /// Returns the edition that the election names, or else the one in force on its day, as `release` had it.
    pub fn edition_in(&self, release: Option<Release>) -> Option<&'static Edition> {
        let named = self.edition.as_ref().and_then(|name| Edition::released_as(name, release));
        named.map(|edition| edition.for_day(self.date)).or_else(|| Edition::released_on(self.date, release))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn on(date: &str) -> &'static Edition {
        Edition::on(date.parse().unwrap()).unwrap()
    }

    #[test]
    fn data_files_are_valid() {
        let editions = Edition::checked().unwrap();
        assert_eq!(editions[0].name, "1998");
        assert!(editions.iter().all(|edition| edition.parameters.iter().all(|parameter| !parameter.source.is_empty())));
    }

    #[test]
    fn selects_edition_by_date() {
        assert_eq!(on("1999-01-10").name(), "1998");
        assert_eq!(on("1999-10-10").name(), "1999");
        assert_eq!(on("2004-04-14").base().value, Base::Ballots);
        assert_eq!(on("2004-04-15").base().value, Base::Valid);
        assert_eq!(on("2004-09-19").list_seats().value, 10);
        assert_eq!(on("2021-01-10").list_seats().value, 98);
        assert_eq!(on("2021-01-10").list_bar().value, Threshold::NotLessThan(Ratio::new(7, 100).unwrap()));
        assert_eq!(on("2023-03-19").list_bar().value, Threshold::NotLessThan(Ratio::new(1, 20).unwrap()));
        assert_eq!(Edition::on("1995-08-30".parse().unwrap()), None);
    }

    #[test]
    fn values_are_cited_and_verified() {
        let values: usize = FILES
            .iter()
            .map(|file| toml::from_str::<File>(file).unwrap())
            .map(|file| {
                let values = file.parameter.iter().flat_map(|history| &history.value);
                values.inspect(|value| assert!(parse_citation(&value.at).is_some(), "{}", value.at)).count()
            })
            .sum();
        assert!(values > 50);
        let mut parameters = Edition::all().iter().flat_map(|edition| &edition.parameters);
        assert_eq!(parameters.find(|parameter| parameter.sure == Evidence::Recalled), None);
    }

    #[test]
    fn every_edition_has_list_seats() {
        assert!(Edition::all().iter().all(|edition| edition.list_seats().value > 0));
    }

    #[test]
    fn majilis_seats_add_up() {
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
    fn finds_edition_by_year_or_date() {
        assert_eq!(Edition::named("1998").unwrap().in_force_from().to_string(), "1998-10-07");
        assert_eq!(Edition::named("2023-03-19"), Edition::on("2023-03-19".parse().unwrap()));
        assert_eq!(Edition::named("1997"), None);
        let mut names: Vec<&str> = Edition::all().iter().map(Edition::name).collect();
        names.dedup();
        assert_eq!(names.len(), Edition::all().len());
    }

    #[test]
    fn name_covers_later_amendments_on_their_days() {
        let name = |named, day: &str| Edition::named(named).unwrap().for_day(day.parse().unwrap()).name();
        assert_eq!(name("1998", "1999-01-10"), "1998");
        assert_eq!(name("1998", "1999-10-10"), "1999");
        assert_eq!(name("1998", "2004-09-19"), "1998");
        assert_eq!(name("2023", "2023-03-19"), "2023-03-19");
    }

    #[test]
    fn rejects_invalid_data_file() {
        assert!(matches!(parse_editions(&["parameter = 3"]), Err(DataError::Malformed(_))));
        let incomplete = "[[parameter]]\nkey = \"base\"\n[[parameter.value]]\nfrom = \"1998-10-07\"\nvalue = \"x\"\n\
                       at = \"elections 1\"\nsure = \"text\"\nsource = \"\"";
        assert!(matches!(parse_editions(&[incomplete]), Err(DataError::Missing { .. })));
        let invalid = FILES.map(|file| file.replace("\"ballots\"", "\"baskets\""));
        let invalid: Vec<&str> = invalid.iter().map(String::as_str).collect();
        assert_eq!(
            parse_editions(&invalid).unwrap_err().to_string(),
            "parameter `base` has the unsupported value `baskets`"
        );
    }
}
