//! Sources without a `layout`, which describe where the figures are in a table of any shape.
//!
//! A table is treated as a list of figures, each with a place, a contest and a choice. `[source.columns]` gives the
//! columns that name these, `[source.figures]` the columns with figures, and `header`, `lines`, `keep`, `drop` and
//! `total` classify the rows.

use std::collections::BTreeMap;
use std::fmt;

use saylau_i18n::message::msg;
use saylau_sources::column_name::{ColumnName, FileCell};
use saylau_sources::error::Error;
use saylau_sources::opening::Encoding;
use saylau_sources::row_rules::{Cells, RowRules};
use saylau_tally::count::Account;
use saylau_tally::mapping;
use serde::de::Visitor;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use toml::Spanned;
use toml::de::DeTable;

use super::format::{DelimiterFormat, EmptyVotes, NumbersFormat, OtherContests, Purpose, VersionsFormat};
use super::row_rules::numbers;
use super::sources::{ColumnsByOption, Layout, SourceContext, SourceSettings, open_options};
use super::values::{OneOrMany, many, unspanned};
use super::versions;

/// Keys that only sources with a `layout` have. If a source has one of them and no descriptive key, its `layout` is
/// misspelt or missing.
const LAYOUT_KEYS: [&str; 6] = ["accounts", "options", "where", "skip", "skip_rows", "header_rows"];

/// Returns `true` if a source table is a description rather than a layout.
pub(super) fn is_described(source: &DeTable) -> bool {
    let is_ballots = source.get("kind").is_some_and(|kind| kind.get_ref().as_str() == Some("ballots"));
    let has = |keys: &[&str]| keys.iter().any(|key| source.contains_key(*key));
    !has(&["layout"]) && !is_ballots && (has(&["figures", "header", "keep", "drop", "total"]) || !has(&LAYOUT_KEYS))
}

/// Row filters: the patterns that a cell may match, by column. `*` matches any characters.
pub type RulesFormat = BTreeMap<Spanned<String>, OneOrMany<String>>;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TotalsFormat {
    /// Only protocols can be described.
    pub kind: Option<DescribedKind>,
    /// Optional in a profile.
    pub files: Option<Spanned<OneOrMany<String>>>,
    pub encoding: Option<Encoding>,
    pub member: Option<String>,
    pub sheet: Option<String>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub delimiter: DelimiterFormat,
    pub revision: Option<Spanned<u64>>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub beside_ballots: bool,
    pub header: Option<Lines>,
    pub lines: Option<Lines>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub turned: bool,
    pub each: Option<Spanned<String>>,
    pub tables: Option<String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub keep: RulesFormat,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub drop: RulesFormat,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub total: RulesFormat,
    pub numbers: Option<Spanned<NumbersFormat>>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub cells: Cells,
    pub empty: Option<OneOrMany<String>>,
    pub empty_votes: Option<EmptyVotes>,
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub invalid_excludes_blank: bool,
    pub contest: Option<Spanned<String>>,
    pub other_contests: Option<Spanned<OtherContests>>,
    #[serde(default, rename = "use", skip_serializing_if = "crate::values::is_default")]
    pub purpose: Purpose,
    pub not_votes: Option<OneOrMany<ColumnName>>,
    pub columns: Spanned<ColumnsFormat>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub figures: BTreeMap<Spanned<String>, OneOrMany<ColumnName>>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub choices: BTreeMap<Spanned<String>, Spanned<String>>,
    /// Other spellings of regions.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub places: BTreeMap<String, String>,
    pub versions: Option<Spanned<VersionsFormat>>,
}

impl TotalsFormat {
    /// Creates a source for `files`, with default settings.
    pub fn new(files: Vec<String>) -> Self {
        Self {
            kind: None,
            files: Some(unspanned(files.into_iter().collect())),
            encoding: None,
            member: None,
            sheet: None,
            delimiter: DelimiterFormat::default(),
            revision: None,
            beside_ballots: false,
            header: None,
            lines: None,
            turned: false,
            each: None,
            tables: None,
            keep: BTreeMap::new(),
            drop: BTreeMap::new(),
            total: BTreeMap::new(),
            numbers: None,
            cells: Cells::default(),
            empty: None,
            empty_votes: None,
            invalid_excludes_blank: false,
            contest: None,
            other_contests: None,
            purpose: Purpose::default(),
            not_votes: None,
            columns: unspanned(ColumnsFormat::default()),
            figures: BTreeMap::new(),
            choices: BTreeMap::new(),
            places: BTreeMap::new(),
            versions: None,
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DescribedKind {
    Protocols,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ColumnsFormat {
    pub station: Option<OneOrMany<ColumnName>>,
    pub region: Option<Spanned<ColumnName>>,
    pub constituency: Option<Spanned<ColumnName>>,
    pub contest: Option<OneOrMany<ColumnName>>,
    pub choice: Option<OneOrMany<ColumnName>>,
    pub votes: Option<OneOrMany<ColumnName>>,
    pub parts: Option<OneOrMany<ColumnName>>,
    pub merged: Option<OneOrMany<ColumnName>>,
}

/// An inclusive range of 1-based line numbers: `3`, `"3-5"` or `"7-"`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Lines {
    /// The first line.
    pub first: u64,
    /// The last line, or `u64::MAX` if the range is open.
    pub last: u64,
}

impl Serialize for Lines {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Self { first, last: u64::MAX } => serializer.collect_str(&format_args!("{first}-")),
            Self { first, last } if first == last => serializer.serialize_u64(first),
            Self { first, last } => serializer.collect_str(&format_args!("{first}-{last}")),
        }
    }
}

impl<'de> Deserialize<'de> for Lines {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct LinesVisitor;
        impl Visitor<'_> for LinesVisitor {
            type Value = Lines;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&msg!("expected-line-range").encode())
            }

            fn visit_i64<E: serde::de::Error>(self, line: i64) -> Result<Lines, E> {
                self.visit_str(&line.to_string())
            }

            fn visit_str<E: serde::de::Error>(self, lines: &str) -> Result<Lines, E> {
                let (first, last) = lines.split_once('-').unwrap_or((lines, lines));
                let last = if last.is_empty() { Ok(u64::MAX) } else { last.parse() };
                match (first.parse(), last) {
                    (Ok(first), Ok(last)) if first <= last => Ok(Lines { first, last }),
                    _ => Err(E::custom(msg!("invalid-line-range").encode())),
                }
            }
        }
        deserializer.deserialize_any(LinesVisitor)
    }
}

/// A row filter: a column and the patterns that its cell may match. `*` matches any characters.
pub type Rule = (Spanned<ColumnName>, Vec<String>);

/// The 0-based column indices of a table with one column per station.
#[derive(Clone, Copy)]
pub struct StationColumns {
    /// The column that names the lines.
    pub line: usize,
    /// The column of the first station.
    pub first: usize,
    /// The column of the last station; defaults to the table's last column.
    pub last: Option<usize>,
}

/// Describes where the figures are in a table.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent keys")]
pub struct Description {
    /// The `layout` that this description was converted from, if any.
    pub layout: Option<mapping::Layout>,
    /// The column of each option in `wide` and `columns`. If `None`, headers are matched against the options.
    pub options: Option<ColumnsByOption>,
    /// The columns of each account in `wide` and `columns`. If `None`, headers are matched against the accounts.
    pub accounts: Option<BTreeMap<Account, Vec<Spanned<ColumnName>>>>,
    /// Where the stations are in `columns`.
    pub stations: Option<StationColumns>,
    /// The lines of the header. If the first is 0, only the source's `header_rows` apply.
    pub header: Lines,
    /// The data lines; defaults to all lines below the header.
    pub lines: Option<Lines>,
    /// Whether the table is transposed.
    pub turned: bool,
    /// The XML element that represents a row, qualified by its parent.
    pub each: Option<Spanned<String>>,
    /// If several tables are stacked in one file, the start of each header.
    pub tables: Option<String>,
    /// Only rows that match all of these are read.
    pub keep: Vec<Rule>,
    /// Rows that match any of these are skipped.
    pub drop: Vec<Rule>,
    /// Rows that match any of these are totals.
    pub total: Vec<Rule>,
    /// The columns that together name a choice.
    pub choice: Vec<Spanned<ColumnName>>,
    /// The columns that add up to its votes.
    pub votes: Vec<Spanned<ColumnName>>,
    /// Rows that differ only in these columns are added up.
    pub parts: Vec<Spanned<ColumnName>>,
    /// Columns in which an empty cell repeats the value above it.
    pub merged: Vec<Spanned<ColumnName>>,
    /// The columns to add up for each choice or account. A column prefixed with `-` is subtracted. The name `*` makes
    /// each column a choice.
    pub figures: Vec<(Spanned<String>, Vec<Spanned<ColumnName>>)>,
    /// The cell values that mean that there is no figure.
    pub empty: Vec<String>,
    /// Whether a missing figure counts as zero votes.
    pub empty_is_zero: bool,
    /// Whether it is reported all the same if votes may be missing.
    pub checks_gaps: bool,
    /// Whether the blank ballots must be added to the invalid ones, which include them in a protocol.
    pub invalid_excludes_blank: bool,
    /// Maps alternative spellings to choices and accounts.
    pub choices: BTreeMap<String, String>,
}

impl Description {
    /// Returns `true` if the source has a `layout`. Its names are then matched exactly, and it must state each figure
    /// exactly once.
    pub fn is_strict(&self) -> bool {
        self.layout.is_some()
    }

    /// Returns the option or account that `spelling` refers to.
    pub fn meaning<'a>(&'a self, spelling: &'a str) -> &'a str {
        self.choices.get(spelling).map_or(spelling, String::as_str)
    }
}

/// Validates a described source.
pub(super) fn read(context: &SourceContext, format: Spanned<TotalsFormat>) -> Result<SourceSettings, Error> {
    let file = context.file;
    let span = format.span();
    let format = format.into_inner();
    let columns_span = format.columns.span();
    let columns = format.columns.into_inner();
    let Some(files) = format.files else {
        return Err(file.error_at(span, msg!("source-files-missing")).help(msg!("hint-add-files")));
    };
    let selector = context.select_contest(span, format.contest.as_ref(), columns.contest.as_ref())?;
    let skips_other_contests = context.skips_other_contests(format.other_contests.as_ref(), &selector)?;
    context.check_constituency(columns_span.clone(), columns.constituency.as_ref(), &selector)?;
    match (&columns.choice, &columns.votes) {
        (Some(choice), None) => {
            return Err(file.invalid(&choice.0[0], msg!("choice-without-votes")).help(msg!("hint-add-votes")));
        }
        (None, Some(votes)) => {
            return Err(file.invalid(&votes.0[0], msg!("votes-without-choice")).help(msg!("hint-add-choice")));
        }
        (None, None) if format.figures.is_empty() => {
            return Err(file
                .error_at(columns_span, msg!("source-figures-missing"))
                .help(msg!("hint-add-choice-and-votes")));
        }
        _ => {}
    }
    let choices = context.choices(&format.choices, &selector, true)?;
    let rules = |rules: RulesFormat| rules.into_iter().map(|(column, texts)| rule(&column, texts)).collect();
    let description = Description {
        header: format.header.unwrap_or(Lines { first: 1, last: 1 }),
        lines: format.lines,
        turned: format.turned,
        each: format.each,
        tables: format.tables,
        keep: rules(format.keep),
        drop: rules(format.drop),
        total: rules(format.total),
        choice: many(columns.choice),
        votes: many(columns.votes),
        parts: many(columns.parts),
        merged: many(columns.merged),
        empty: format.empty.map_or_default(|texts| texts.0.into_iter().map(Spanned::into_inner).collect()),
        invalid_excludes_blank: format.invalid_excludes_blank,
        empty_is_zero: matches!(format.empty_votes, Some(EmptyVotes::Zero | EmptyVotes::Ask)),
        checks_gaps: format.empty_votes == Some(EmptyVotes::Ask),
        figures: format.figures.into_iter().map(|(name, columns)| (name, columns.0)).collect(),
        choices,
        ..Description::default()
    };
    Ok(SourceSettings {
        files: files.into_inner().0,
        opening: open_options(format.encoding, format.member, format.sheet, format.delimiter),
        header_rows: 0,
        rules: RowRules {
            numbers: numbers(file, format.numbers.as_ref())?,
            cells: format.cells,
            of_stations: true,
            ..RowRules::default()
        },
        purpose: format.purpose,
        contest: selector,
        skips_other_contests,
        station: columns.station.map_or_else(
            || vec![Spanned::new(columns_span.clone(), ColumnName::File(FileCell::NAME))],
            |named| named.0,
        ),
        station_else: Vec::new(),
        region: columns.region,
        constituency: columns.constituency,
        only: Vec::new(),
        not_votes: many(format.not_votes),
        versions: format.versions.map(|format| versions::read(file, format)).transpose()?,
        layout: Layout::Totals(Box::new(description)),
        columns_span,
        is_result: false,
        ballots: crate::BallotRules {
            flags: context.flags(format.revision.as_ref())?,
            places: format.places.clone(),
            beside_ballots: format.beside_ballots,
            ..crate::BallotRules::default()
        },
    })
}

/// Converts a row filter. TOML keys are always strings, so a numeric key is a column position.
fn rule(column: &Spanned<String>, texts: OneOrMany<String>) -> Rule {
    let position = column.get_ref().parse().ok().filter(|position: &usize| *position > 0);
    let name = position.map_or_else(|| ColumnName::Header(column.get_ref().clone()), ColumnName::Position);
    (Spanned::new(column.span(), name), texts.0.into_iter().map(Spanned::into_inner).collect())
}
