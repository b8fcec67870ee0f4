//! `election.toml` as it is written: every key, its type, and the place of every value a later check may reject.
//!
//! Nothing is decided here. A key that is not listed is an error, so that a misspelt one is never silently ignored.

use crate::{LowerCommission, PartyList};
use std::collections::BTreeMap;

use saylau_parliament::calendar::Occasion;
use saylau_tally::commission;

use saylau_tally::election::{Level, Role};
use saylau_tally::outcome::{DecisionKind, QuestionKind};
use saylau_tally::rules::ranked::{SkippedRanks, Slip, Ties};
use saylau_tally::rules::{Base, ThresholdIn};
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer};
use toml::Spanned;
use toml::value::Datetime;

use super::layouts::SourceFormat;
use super::premises::{ControlFigures, LawFormat, ReadingFormat};
use super::values::{Name, OneOrMany};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::opening::Encoding;
use saylau_sheets::row_rules::Cells;
use saylau_tally::text::Id;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ElectionFormat {
    pub id: Spanned<String>,
    pub revision: Option<Spanned<u64>>,
    pub date: Spanned<Datetime>,
    pub title: Spanned<Name>,
    pub part: Option<Spanned<Name>>,
    pub stations: Option<Spanned<u64>>,
    pub reported: Option<Spanned<u64>>,
    #[serde(default)]
    pub region: Vec<RegionFormat>,
    #[serde(default)]
    pub party: Vec<PartyFormat>,
    #[serde(default)]
    pub contest: Vec<Spanned<ContestFormat>>,
    pub register: Option<RegisterFormat>,
    #[serde(default, deserialize_with = "read_apart")]
    pub source: Vec<SourceFormat>,
    #[serde(default)]
    pub below: Vec<BelowFormat>,
    #[serde(default)]
    pub lower_commission: Vec<Spanned<LowerCommission>>,
    #[serde(default)]
    pub list: Vec<Spanned<PartyList>>,
    #[serde(default)]
    pub original: Vec<Original>,
    #[serde(default)]
    pub decision: Vec<DecisionFormat>,
    #[serde(default)]
    pub acceptance: Vec<AcceptanceFormat>,
    #[serde(default)]
    pub assumption: Vec<AssumptionFormat>,
    #[serde(default)]
    pub warning: Vec<WarningFormat>,
    #[serde(default)]
    pub notice: Vec<AssumptionFormat>,
    #[serde(default)]
    pub law: LawFormat,
    #[serde(default)]
    pub reading: Vec<ReadingFormat>,
    #[serde(default)]
    pub expect: Vec<Spanned<ControlFigures>>,
    pub calendar: Option<CalendarFormat>,
    pub commission: Option<Spanned<CommissionFormat>>,
    pub corrections: Option<CorrectionsFormat>,
    pub secrecy: Option<SecrecyFormat>,
    #[serde(default)]
    pub names_voters: bool,
    #[serde(default)]
    pub ignore: Vec<String>,
    pub replaces: Option<Spanned<String>>,
    pub earlier: Option<crate::Earlier>,
    pub previous: Option<Spanned<String>>,
}

/// Makes sure that the sources are a list. Its tables are read one by one, each by its layout.
fn read_apart<'de, D: Deserializer<'de>>(list: D) -> Result<Vec<SourceFormat>, D::Error> {
    Vec::<IgnoredAny>::deserialize(list).map(|_| Vec::new())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AssumptionFormat {
    pub text: Spanned<Name>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct WarningFormat {
    pub check: Option<Id>,
    pub text: Spanned<Name>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct BelowFormat {
    pub result: Spanned<String>,
    pub commission: Option<Spanned<String>>,
    pub revision: Option<Spanned<u64>>,
    #[serde(default)]
    pub contests: BTreeMap<String, String>,
    #[serde(default)]
    pub names: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SecrecyFormat {
    pub min_ballots: Option<Spanned<u64>>,
    #[serde(default)]
    pub together: Vec<Spanned<Vec<String>>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CalendarFormat {
    pub occasion: Occasion,
    #[serde(default)]
    pub given: BTreeMap<Spanned<String>, Spanned<toml::Value>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CommissionFormat {
    pub name: Spanned<Name>,
    pub must_sign: Option<Spanned<u64>>,
    #[serde(default)]
    pub member: Vec<MemberFormat>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CorrectionsFormat {
    pub file: Spanned<String>,
    #[serde(default)]
    pub settle_totals: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct MemberFormat {
    pub id: Spanned<String>,
    pub name: Spanned<Name>,
    pub role: commission::Role,
    pub key: Option<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RegionFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub stations: Option<Spanned<u64>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PartyFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub color: Option<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ContestFormat {
    pub id: Spanned<String>,
    pub title: Option<Spanned<Name>>,
    pub kind: Spanned<KindFormat>,
    pub rule: Option<Spanned<RuleFormat>>,
    #[serde(default)]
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
    #[serde(default)]
    pub assumed: Vec<Assumption>,
    #[serde(default)]
    pub dropped_out: Vec<DroppedOutFormat>,
    pub constituencies: Option<Spanned<AsFound>>,
    pub options: Option<Spanned<AsFound>>,
    #[serde(default)]
    pub constituency: Vec<ConstituencyFormat>,
    #[serde(default)]
    pub option: Vec<OptionFormat>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AnnouncedRegionsFormat {
    pub with_majority: Spanned<u64>,
    pub of: u64,
    pub source: Spanned<Name>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum KindFormat {
    President,
    MajilisList,
    KurultaiList,
    MajilisConstituency,
    Senate,
    Maslikhat,
    MaslikhatList,
    MaslikhatConstituency,
    MaslikhatByElection,
    Referendum,
    Custom,
}

/// Something that was taken from the files alone. The result says so until a person takes it out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[doc(hidden)]
pub enum Assumption {
    /// Who stands is whoever got a vote.
    BallotPaper,
    /// The constituencies are those that have ballots.
    Constituencies,
    /// No ballot stands twice, although nothing numbers them.
    NoRepeats,
    /// The stations are those that the files have, unless their number is stated.
    Stations,
}

/// What a figure is taken for that the files do not state.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Zero {
    Zero,
}

/// What the files name, and `election.toml` does not list.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum AsFound {
    AsFound,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DroppedOutFormat {
    pub constituency: Spanned<String>,
    pub option: Spanned<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConstituencyFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    pub region: Option<Spanned<String>>,
    pub seats: Option<u64>,
    pub entitled: Option<u64>,
    pub present: Option<Spanned<u64>>,
    #[serde(default)]
    pub option: Vec<OptionFormat>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct OptionFormat {
    pub id: Spanned<String>,
    pub name: Option<Spanned<Name>>,
    #[serde(default)]
    pub role: Role,
    pub registered: Option<u64>,
    pub candidates: Option<u64>,
    pub party: Option<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RuleFormat {
    pub rule: Spanned<RuleName>,
    pub seats: Option<Spanned<u64>>,
    pub bar: Option<Spanned<BarFormat>>,
    pub threshold_in: Option<Spanned<ThresholdIn>>,
    pub list_threshold: Option<Spanned<BTreeMap<String, Spanned<BarFormat>>>>,
    pub quorum: Option<Spanned<BarFormat>>,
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

/// The methods of party lists, and those of the single transferable vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum MethodName {
    LargestRemainders,
    DHondt,
    SainteLague,
    Scotland,
    Portland,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RuleName {
    Count,
    PartyList,
    Majority,
    Plurality,
    Question,
    InstantRunoff,
    Stv,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct BarFormat {
    pub more_than: Option<Spanned<String>>,
    pub not_less_than: Option<Spanned<String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RegisterFormat {
    pub file: Spanned<String>,
    pub encoding: Option<Encoding>,
    pub member: Option<String>,
    pub sheet: Option<String>,
    #[serde(default)]
    pub delimiter: DelimiterFormat,
    pub skip_rows: Option<u64>,
    pub header_rows: Option<u64>,
    #[serde(default)]
    pub skip: Vec<Spanned<SkipFormat>>,
    pub numbers: Option<Spanned<NumbersFormat>>,
    #[serde(default)]
    pub cells: Cells,
    pub columns: RegisterColumnsFormat,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RegisterColumnsFormat {
    pub station: OneOrMany<ColumnName>,
    pub region: Option<Spanned<ColumnName>>,
    pub constituency: Option<super::values::ForContests<ColumnName>>,
    pub on_list: Option<Spanned<ColumnName>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SkipFormat {
    pub column: Spanned<ColumnName>,
    pub equals: Option<OneOrMany<String>>,
    pub starts_with: Option<OneOrMany<String>>,
    pub empty: Option<bool>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NumbersFormat {
    pub thousands: Option<Spanned<String>>,
    pub decimal: Option<Spanned<String>>,
    #[serde(default)]
    pub share: bool,
}

/// What stands between the cells of a row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub enum DelimiterFormat {
    /// `,`
    #[default]
    #[serde(rename = ",")]
    Comma,
    /// `;`
    #[serde(rename = ";")]
    Semicolon,
    /// A tabulator.
    #[serde(rename = "tab")]
    Tab,
    /// `|`
    #[serde(rename = "|")]
    Bar,
}

impl DelimiterFormat {
    /// The character itself.
    pub fn byte(self) -> u8 {
        match self {
            Self::Comma => b',',
            Self::Semicolon => b';',
            Self::Tab => b'\t',
            Self::Bar => b'|',
        }
    }
}

/// What a source is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// Its figures make the result.
    #[default]
    Count,
    /// Its figures are held against those that are counted.
    Check,
}

/// Which preferences of ranked ballots decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Ranks {
    First,
}

/// What becomes of rows of contests that the election does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum OtherContests {
    /// They are not the source's.
    LeftOut,
}

/// What a record of a ballot that says nothing of a contest means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum WithoutContest {
    /// The voter marked nothing in it.
    Blank,
    /// The ballot paper does not have it.
    OtherPaper,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct VersionsFormat {
    pub column: Option<Spanned<ColumnName>>,
    pub value: Option<Spanned<String>>,
    pub order: OneOrMany<String>,
    pub choose: Spanned<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecisionFormat {
    pub contest: Spanned<String>,
    pub constituency: Option<Spanned<String>>,
    pub question: Spanned<QuestionKind>,
    pub among: Vec<Spanned<String>>,
    pub chosen: Vec<Spanned<String>>,
    pub by: DecisionKind,
    pub author: Option<Spanned<Name>>,
    pub date: Option<Spanned<Datetime>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AcceptanceFormat {
    pub code: Spanned<String>,
    pub contest: Option<Spanned<String>>,
    pub station: Option<Spanned<String>>,
    pub author: Option<Spanned<Name>>,
    pub date: Option<Spanned<Datetime>>,
    pub reason: Spanned<Name>,
}

/// What an empty cell of votes is.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum EmptyVotes {
    Error,
    Zero,
}

/// One `[[original]]`: a file whose figures were copied into a source.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Original {
    /// The file, relative to the election's folder.
    pub file: Spanned<String>,
    /// Its digest when the copy was made.
    pub sha256: String,
}
