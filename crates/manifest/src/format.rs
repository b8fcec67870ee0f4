//! The raw keys of `election.toml`. Values that validation may reject keep their span.
//!
//! Unknown keys are errors, so that a misspelt key is never silently ignored.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_sources::column_name::ColumnName;
use saylau_sources::opening::Encoding;
use saylau_sources::row_rules::Cells;
use saylau_tally::commission;
use saylau_tally::election::{Level, Occasion, Role};
use saylau_tally::law::deputies::PartyList;
use saylau_tally::outcome::{DecisionKind, QuestionKind};
use saylau_tally::rules::ranked::{SkippedRanks, Slip, Ties};
use saylau_tally::rules::{Base, CustomRule, ThresholdIn};
use saylau_tally::text::{Id, Text};
use saylau_tally::{Kind, Method, Rule, Threshold};
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer, Serialize};
use toml::Spanned;
use toml::value::Datetime;

use super::extra::{ControlFigures, LawFormat, ReadingFormat};
use super::layouts::SourceFormat;
use super::values::{Name, OneOrMany, date, unspanned};
use crate::LowerCommission;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ElectionFormat {
    pub id: Spanned<String>,
    pub revision: Option<Spanned<u64>>,
    pub date: Spanned<Datetime>,
    pub title: Spanned<Name>,
    pub part: Option<Spanned<Name>>,
    pub stations: Option<Spanned<u64>>,
    pub reported: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub region: Vec<RegionFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub party: Vec<PartyFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub contest: Vec<Spanned<ContestFormat>>,
    pub register: Option<RegisterFormat>,
    #[serde(default, deserialize_with = "skip_tables", skip_serializing_if = "Vec::is_empty")]
    pub source: Vec<SourceFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub below: Vec<LowerResultFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lower_commission: Vec<Spanned<LowerCommission>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub list: Vec<Spanned<PartyList>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub original: Vec<Original>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub decision: Vec<DecisionFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub acceptance: Vec<AcceptanceFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annulment: Vec<Spanned<AnnulmentFormat>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assumption: Vec<AssumptionFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warning: Vec<WarningFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notice: Vec<AssumptionFormat>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub law: LawFormat,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reading: Vec<ReadingFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expect: Vec<Spanned<ControlFigures>>,
    pub calendar: Option<CalendarFormat>,
    pub commission: Option<Spanned<CommissionFormat>>,
    pub corrections: Option<CorrectionsFormat>,
    pub secrecy: Option<SecrecyFormat>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub names_voters: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ignore: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub confirmed: Vec<String>,
    pub replaces: Option<Spanned<String>>,
    pub earlier: Option<saylau_tally::replacement::EarlierResults>,
    pub previous: Option<Spanned<String>>,
    pub completes: Option<CompletesFormat>,
}

impl ElectionFormat {
    /// Creates an election without contests or sources.
    pub fn new(id: String, day: Date, title: Text) -> Self {
        Self {
            id: unspanned(id),
            revision: None,
            date: date(day),
            title: unspanned(Name(title)),
            part: None,
            stations: None,
            reported: None,
            region: Vec::new(),
            party: Vec::new(),
            contest: Vec::new(),
            register: None,
            source: Vec::new(),
            below: Vec::new(),
            lower_commission: Vec::new(),
            list: Vec::new(),
            original: Vec::new(),
            decision: Vec::new(),
            acceptance: Vec::new(),
            annulment: Vec::new(),
            assumption: Vec::new(),
            warning: Vec::new(),
            notice: Vec::new(),
            law: LawFormat::default(),
            reading: Vec::new(),
            expect: Vec::new(),
            calendar: None,
            commission: None,
            corrections: None,
            secrecy: None,
            names_voters: false,
            ignore: Vec::new(),
            confirmed: Vec::new(),
            replaces: None,
            earlier: None,
            previous: None,
            completes: None,
        }
    }
}

/// Checks only that `source` is an array. Its tables are deserialised separately, according to their layouts.
fn skip_tables<'de, D: Deserializer<'de>>(list: D) -> Result<Vec<SourceFormat>, D::Error> {
    Vec::<IgnoredAny>::deserialize(list).map(|_| Vec::new())
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AssumptionFormat {
    pub text: Spanned<Name>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WarningFormat {
    pub check: Option<Id>,
    pub text: Spanned<Name>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LowerResultFormat {
    pub result: Spanned<String>,
    pub commission: Option<Spanned<String>>,
    pub revision: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub contests: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub names: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SecrecyFormat {
    pub min_ballots: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub together: Vec<Spanned<Vec<String>>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CalendarFormat {
    pub occasion: Occasion,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub given: BTreeMap<Spanned<String>, Spanned<toml::Value>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommissionFormat {
    pub name: Spanned<Name>,
    pub must_sign: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub member: Vec<MemberFormat>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CorrectionsFormat {
    pub file: Spanned<String>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub settle_totals: bool,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub unreadable_cells: bool,
}

/// The result whose seats this election fills.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CompletesFormat {
    pub record: Spanned<String>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub by_election: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MemberFormat {
    pub id: Spanned<String>,
    pub name: Spanned<Name>,
    pub role: commission::Role,
    pub key: Option<Spanned<String>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegionFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub stations: Option<Spanned<u64>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartyFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub color: Option<Spanned<String>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContestFormat {
    pub id: Spanned<String>,
    pub title: Option<Spanned<Name>>,
    pub kind: Spanned<Kind>,
    pub rule: Option<Spanned<RuleFormat>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub others: Vec<Spanned<String>>,
    pub votes_each: Option<Spanned<u64>>,
    pub ranks: Option<Spanned<Ranks>>,
    pub amends_constitution: Option<Spanned<bool>>,
    pub announced_regions: Option<Spanned<AnnouncedRegionsFormat>>,
    pub level: Option<Spanned<Level>>,
    pub round: Option<Spanned<u64>>,
    pub follows: Option<Spanned<String>>,
    pub date: Option<Spanned<Datetime>>,
    pub entitled: Option<Spanned<u64>>,
    pub unstated_invalid: Option<Zero>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assumed: Vec<Assumption>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dropped_out: Vec<DroppedOutFormat>,
    pub constituencies: Option<Spanned<AsFound>>,
    pub options: Option<Spanned<AsFound>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub constituency: Vec<ConstituencyFormat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub awaited: Vec<AwaitedFormat>,

    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub option: Vec<OptionFormat>,
}

impl ContestFormat {
    /// Creates a contest with default settings.
    pub fn new(id: String, kind: Kind) -> Self {
        Self {
            id: unspanned(id),
            title: None,
            kind: unspanned(kind),
            rule: None,
            others: Vec::new(),
            votes_each: None,
            ranks: None,
            amends_constitution: None,
            announced_regions: None,
            level: None,
            round: None,
            follows: None,
            date: None,
            entitled: None,
            unstated_invalid: None,
            assumed: Vec::new(),
            dropped_out: Vec::new(),
            constituencies: None,
            options: None,
            constituency: Vec::new(),
            awaited: Vec::new(),
            option: Vec::new(),
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnnouncedRegionsFormat {
    pub with_majority: Spanned<u64>,
    pub of: u64,
    pub source: Spanned<Name>,
}

/// A fact that was inferred from the files. The result reports it until someone removes it from `assumed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Assumption {
    /// The candidates are those who received a vote.
    BallotPaper,
    /// The constituencies are those that have ballots.
    Constituencies,
    /// No ballot is duplicated, although ballots are not numbered.
    NoRepeats,
    /// The files include every station, unless the number of stations is given.
    Stations,
}

/// The value assumed for a figure that the files lack.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Zero {
    Zero,
}

/// Marks a list that is taken from the input files instead of `election.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AsFound {
    AsFound,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DroppedOutFormat {
    pub constituency: Spanned<String>,
    pub option: Spanned<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConstituencyFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub region: Option<Spanned<String>>,
    pub seats: Option<u64>,
    pub entitled: Option<u64>,
    pub present: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub option: Vec<OptionFormat>,
}

impl ConstituencyFormat {
    /// Creates a constituency with default settings.
    pub fn new(id: String) -> Self {
        Self {
            id: unspanned(id),
            name: None,
            region: None,
            seats: None,
            entitled: None,
            present: None,
            option: Vec::new(),
        }
    }
}

/// A constituency that has not reported, and whose ballot paper is not known yet.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AwaitedFormat {
    pub id: Id,
    pub entitled: Option<u64>,
    pub present: Option<u64>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OptionFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub role: Role,
    pub registered: Option<u64>,
    pub candidates: Option<u64>,
    pub party: Option<Spanned<String>>,
}

impl OptionFormat {
    /// Creates an option with default settings.
    pub fn new(id: String) -> Self {
        Self { id: unspanned(id), name: None, role: Role::default(), registered: None, candidates: None, party: None }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RuleFormat {
    pub rule: Spanned<Rule>,
    pub seats: Option<Spanned<u64>>,
    pub bar: Option<Spanned<ThresholdFormat>>,
    pub threshold_in: Option<Spanned<ThresholdIn>>,
    pub list_threshold: Option<Spanned<BTreeMap<String, Spanned<ThresholdFormat>>>>,
    pub quorum: Option<Spanned<ThresholdFormat>>,
    pub base: Option<Spanned<Base>>,
    pub method: Option<Spanned<MethodName>>,
    pub runoff: Option<Spanned<bool>>,
    pub overvote: Option<Spanned<Slip>>,
    pub skipped_ranks: Option<Spanned<SkippedRanks>>,
    pub repeated: Option<Spanned<Slip>>,
    pub ties: Option<Spanned<Ties>>,
    pub batch: Option<Spanned<bool>>,
    pub until_two: Option<Spanned<bool>>,
}

impl RuleFormat {
    /// Creates a rule with no settings.
    pub fn new(rule: Rule) -> Self {
        Self {
            rule: unspanned(rule),
            seats: None,
            bar: None,
            threshold_in: None,
            list_threshold: None,
            quorum: None,
            base: None,
            method: None,
            runoff: None,
            overvote: None,
            skipped_ranks: None,
            repeated: None,
            ties: None,
            batch: None,
            until_two: None,
        }
    }

    /// Converts a rule, or returns `None` if it counts ranked ballots.
    pub fn from_unranked(rule: &CustomRule) -> Option<Self> {
        let threshold = |threshold: Threshold| unspanned(threshold.into());
        Some(match *rule {
            CustomRule::Count => Self::new(Rule::Count),
            CustomRule::Plurality { seats } => Self { seats: Some(unspanned(seats)), ..Self::new(Rule::Plurality) },
            CustomRule::Majority { bar, base, runoff } => Self {
                bar: Some(threshold(bar)),
                base: Some(unspanned(base)),
                runoff: Some(unspanned(runoff)),
                ..Self::new(Rule::Majority)
            },
            CustomRule::Question { quorum, bar, base } => Self {
                quorum: quorum.map(threshold),
                bar: Some(threshold(bar)),
                base: Some(unspanned(base)),
                ..Self::new(Rule::Question)
            },
            CustomRule::PartyList { seats, bar, base, method } => Self {
                seats: Some(unspanned(seats)),
                bar: bar.map(threshold),
                base: Some(unspanned(base)),
                method: Some(unspanned(method.into())),
                ..Self::new(Rule::PartyList)
            },
            CustomRule::InstantRunoff { .. } | CustomRule::Stv { .. } => return None,
        })
    }
}

/// An allocation method for party lists, or a variant of the single transferable vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MethodName {
    LargestRemainders,
    DHondt,
    SainteLague,
    Scotland,
    Portland,
}

impl MethodName {
    /// Returns the allocation method, or `None` for a variant of the single transferable vote.
    pub fn for_lists(self) -> Option<Method> {
        match self {
            Self::LargestRemainders => Some(Method::LargestRemainders),
            Self::DHondt => Some(Method::DHondt),
            Self::SainteLague => Some(Method::SainteLague),
            Self::Scotland | Self::Portland => None,
        }
    }
}

impl From<Method> for MethodName {
    fn from(method: Method) -> Self {
        match method {
            Method::LargestRemainders => Self::LargestRemainders,
            Method::DHondt => Self::DHondt,
            Method::SainteLague => Self::SainteLague,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ThresholdFormat {
    pub more_than: Option<Spanned<String>>,
    pub not_less_than: Option<Spanned<String>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterFormat {
    pub file: Spanned<String>,
    pub encoding: Option<Encoding>,
    pub member: Option<String>,
    pub sheet: Option<String>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub delimiter: DelimiterFormat,
    pub skip_rows: Option<u64>,
    pub header_rows: Option<u64>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub skip: Vec<Spanned<SkipFormat>>,
    pub numbers: Option<Spanned<NumbersFormat>>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub cells: Cells,
    pub columns: RegisterColumnsFormat,
}

impl RegisterFormat {
    /// Creates the register for a plain CSV file.
    pub fn new(file: String, columns: RegisterColumnsFormat) -> Self {
        let (encoding, member, sheet, delimiter, skip_rows, header_rows, skip, numbers, cells) = Default::default();
        Self {
            file: unspanned(file),
            encoding,
            member,
            sheet,
            delimiter,
            skip_rows,
            header_rows,
            skip,
            numbers,
            cells,
            columns,
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterColumnsFormat {
    pub station: OneOrMany<ColumnName>,
    pub region: Option<Spanned<ColumnName>>,
    pub constituency: Option<super::values::ForContests<ColumnName>>,
    pub on_list: Option<Spanned<ColumnName>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SkipFormat {
    pub column: Spanned<ColumnName>,
    pub equals: Option<OneOrMany<String>>,
    pub starts_with: Option<OneOrMany<String>>,
    pub empty: Option<bool>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NumbersFormat {
    pub thousands: Option<Spanned<String>>,
    pub decimal: Option<Spanned<String>>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub share: bool,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub rounded: bool,
}

/// A field delimiter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum DelimiterFormat {
    /// `,`
    #[default]
    #[serde(rename = ",")]
    Comma,
    /// `;`
    #[serde(rename = ";")]
    Semicolon,
    /// A tab.
    #[serde(rename = "tab")]
    Tab,
    /// `|`
    #[serde(rename = "|")]
    Bar,
    /// `:`, for lines such as `Ash: 43`.
    #[serde(rename = ":")]
    Colon,
}

impl DelimiterFormat {
    /// Returns the delimiter for `byte`, or `None` if `election.toml` does not support it.
    pub fn from_byte(byte: u8) -> Option<Self> {
        [Self::Comma, Self::Semicolon, Self::Tab, Self::Bar, Self::Colon]
            .into_iter()
            .find(|delimiter| delimiter.byte() == byte)
    }

    /// Returns the delimiter as a byte.
    pub fn byte(self) -> u8 {
        match self {
            Self::Comma => b',',
            Self::Semicolon => b';',
            Self::Tab => b'\t',
            Self::Bar => b'|',
            Self::Colon => b':',
        }
    }
}

/// How a source is used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// Its figures are counted.
    #[default]
    Count,
    /// Its figures are compared with the counted ones.
    Check,
    /// Its figures come from a repeat vote, and replace the annulled ones.
    Repeat,
    /// Its rankings replace those that earlier sources have for the same stations. The files of one folder are one
    /// recount.
    Recount,
}

/// Which preferences of ranked ballots are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ranks {
    First,
}

/// How to handle rows for contests that the election does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum OtherContests {
    /// Skip them.
    LeftOut,
}

/// How to interpret a ballot record that omits a contest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum WithoutContest {
    /// The voter left the contest blank.
    Blank,
    /// The contest was not on that ballot paper.
    OtherPaper,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VersionsFormat {
    pub column: Option<Spanned<ColumnName>>,
    pub value: Option<Spanned<String>>,
    pub order: OneOrMany<String>,
    pub choose: Spanned<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DecisionFormat {
    pub contest: Spanned<String>,
    pub constituency: Option<Spanned<String>>,
    pub question: Spanned<QuestionKind>,
    pub among: Vec<Spanned<String>>,
    pub chosen: Vec<Spanned<String>>,
    pub by: DecisionKind,
    pub author: Option<Spanned<Name>>,
    pub date: Option<Spanned<Datetime>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnnulmentFormat {
    pub contest: Spanned<String>,
    pub station: Option<Spanned<String>>,
    pub region: Option<Spanned<String>>,
    pub constituency: Option<Spanned<String>>,
    pub author: Spanned<Name>,
    pub date: Spanned<Datetime>,
    pub reason: Spanned<Name>,
    pub votes_again: Option<bool>,
    pub repeat_date: Option<Spanned<Datetime>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptanceFormat {
    pub code: Spanned<String>,
    pub contest: Option<Spanned<String>>,
    pub station: Option<Spanned<String>>,
    pub author: Option<Spanned<Name>>,
    pub date: Option<Spanned<Datetime>>,
    pub reason: Spanned<Name>,
}

/// How to interpret an empty vote cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EmptyVotes {
    Error,
    Zero,
    /// It is zero, unless votes may be missing. `certify` then asks.
    Ask,
}

/// An `[[original]]` table: a file whose figures were copied into a source.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Original {
    /// The file, relative to the election's folder.
    pub file: Spanned<String>,
    /// Its digest when the copy was made.
    pub sha256: String,
}
