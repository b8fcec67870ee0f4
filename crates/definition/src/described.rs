//! Sources without a layout: they say where the figures of a table stand, whatever it looks like.
//!
//! Every table is a list of figures, each of a place, a contest and a choice. The keys of `[source.columns]` say which columns name
//! these, `[source.figures]` which columns hold figures, and `header`, `lines`, `keep`, `drop` and `total` which rows are which.

use std::collections::BTreeMap;
use std::fmt;

use saylau_sheets::column_name::{ColumnName, FileCell};
use saylau_sheets::error::Error;
use saylau_sheets::opening::Encoding;
use saylau_sheets::row_rules::{Cells, RowRules};
use saylau_tally::message::say;
use serde::de::Visitor;
use serde::{Deserialize, Deserializer};
use toml::Spanned;
use toml::de::DeTable;

use super::format::{DelimiterFormat, EmptyVotes, NumbersFormat, OtherContests, Purpose};
use super::row_rules::numbers;
use super::sources::{Layout, Reading, SourceSettings, wanted};
use super::values::{OneOrMany, many};

/// Keys that only sources with a layout have: one with them and none of its own has a layout that is misspelt or forgotten.
const OF_LAYOUTS: [&str; 7] = ["accounts", "options", "where", "versions", "skip", "skip_rows", "header_rows"];

/// Whether a source says where its figures stand, and has no layout.
pub(super) fn is_described(source: &DeTable) -> bool {
    let of_ballots = source.get("kind").is_some_and(|kind| kind.get_ref().as_str() == Some("ballots"));
    let has = |keys: &[&str]| keys.iter().any(|key| source.contains_key(*key));
    !has(&["layout"]) && !of_ballots && (has(&["figures", "header", "keep", "drop", "total"]) || !has(&OF_LAYOUTS))
}

/// Columns, each with the texts of which a cell must be one; `*` stands for any characters.
type RulesFormat = BTreeMap<Spanned<String>, OneOrMany<String>>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DescribedFormat {
    /// Only protocols have figures.
    #[serde(rename = "kind")]
    _kind: Option<OfProtocols>,
    /// A profile may leave them out.
    pub files: Option<Spanned<OneOrMany<String>>>,
    encoding: Option<Encoding>,
    member: Option<String>,
    sheet: Option<String>,
    #[serde(default)]
    delimiter: DelimiterFormat,
    revision: Option<Spanned<u64>>,
    #[serde(default)]
    beside_ballots: bool,
    header: Option<Lines>,
    lines: Option<Lines>,
    #[serde(default)]
    turned: bool,
    each: Option<Spanned<String>>,
    tables: Option<String>,
    #[serde(default)]
    keep: RulesFormat,
    #[serde(default)]
    drop: RulesFormat,
    #[serde(default)]
    total: RulesFormat,
    numbers: Option<Spanned<NumbersFormat>>,
    #[serde(default)]
    cells: Cells,
    empty: Option<OneOrMany<String>>,
    empty_votes: Option<EmptyVotes>,
    pub contest: Option<Spanned<String>>,
    other_contests: Option<Spanned<OtherContests>>,
    #[serde(default, rename = "use")]
    purpose: Purpose,
    not_votes: Option<OneOrMany<ColumnName>>,
    columns: Spanned<ColumnsFormat>,
    #[serde(default)]
    figures: BTreeMap<Spanned<String>, OneOrMany<ColumnName>>,
    #[serde(default)]
    choices: BTreeMap<Spanned<String>, Spanned<String>>,
}

impl DescribedFormat {
    /// Whether it names its contest, or the columns that do.
    pub(super) fn has_contest(&self) -> bool {
        self.contest.is_some() || self.columns.get_ref().contest.is_some()
    }

    /// Whether a column names the constituency of a row.
    pub(super) fn has_constituencies(&self) -> bool {
        self.columns.get_ref().constituency.is_some()
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
enum OfProtocols {
    Protocols,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ColumnsFormat {
    station: Option<OneOrMany<ColumnName>>,
    region: Option<Spanned<ColumnName>>,
    constituency: Option<Spanned<ColumnName>>,
    contest: Option<OneOrMany<ColumnName>>,
    choice: Option<OneOrMany<ColumnName>>,
    votes: Option<OneOrMany<ColumnName>>,
    parts: Option<OneOrMany<ColumnName>>,
    merged: Option<OneOrMany<ColumnName>>,
}

/// Lines of a file as an editor counts them: `3`, `"3-5"`, or `"7-"` for all from the seventh.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lines {
    /// The first one.
    pub first: u64,
    /// The last one; `u64::MAX` where all others follow.
    pub last: u64,
}

impl<'de> Deserialize<'de> for Lines {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct LinesVisitor;
        impl Visitor<'_> for LinesVisitor {
            type Value = Lines;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&say!("lines, such as 3, \"3-5\" or \"7-\"").sealed())
            }

            fn visit_i64<E: serde::de::Error>(self, line: i64) -> Result<Lines, E> {
                self.visit_str(&line.to_string())
            }

            fn visit_str<E: serde::de::Error>(self, lines: &str) -> Result<Lines, E> {
                let (first, last) = lines.split_once('-').unwrap_or((lines, lines));
                let last = if last.is_empty() { Ok(u64::MAX) } else { last.parse() };
                match (first.parse(), last) {
                    (Ok(first), Ok(last)) if first <= last => Ok(Lines { first, last }),
                    _ => Err(E::custom(say!("lines are written as 3, \"3-5\" or \"7-\"").sealed())),
                }
            }
        }
        deserializer.deserialize_any(LinesVisitor)
    }
}

/// A column, and the texts of which a cell in it must be one; `*` stands for any characters.
pub type Rule = (Spanned<ColumnName>, Vec<String>);

/// Where the figures of a table stand.
pub struct Description {
    /// The lines of the header; there is none where the first is 0.
    pub header: Lines,
    /// The lines of the data; all below the header where absent.
    pub lines: Option<Lines>,
    /// Whether the table lies on its side.
    pub turned: bool,
    /// The element of XML that is a row, below the one it stands in.
    pub each: Option<Spanned<String>>,
    /// Several tables stand below each other: how the header of each begins.
    pub tables: Option<String>,
    /// Only rows that fit all of these are read.
    pub keep: Vec<Rule>,
    /// Rows that fit one of these are passed over.
    pub drop: Vec<Rule>,
    /// Rows that fit one of these are sums of the others.
    pub total: Vec<Rule>,
    /// The columns that name a choice together.
    pub choice: Vec<Spanned<ColumnName>>,
    /// The columns that make its votes together.
    pub votes: Vec<Spanned<ColumnName>>,
    /// The columns in which the rows of one figure may differ: such rows are added up.
    pub parts: Vec<Spanned<ColumnName>>,
    /// Columns in which an empty cell has the value of the one above it.
    pub merged: Vec<Spanned<ColumnName>>,
    /// Choices and accounts with their columns, which are added up, and taken away where `-` stands before them. `*` makes a choice of each column.
    pub figures: Vec<(Spanned<String>, Vec<Spanned<ColumnName>>)>,
    /// What stands in a cell that has no figure.
    pub empty: Vec<String>,
    /// Whether an option without a figure has no votes.
    pub empty_is_zero: bool,
    /// Spellings of choices and accounts.
    pub choices: BTreeMap<String, String>,
}

/// The meaning of a source without a layout.
pub(super) fn read(reading: &Reading, format: Spanned<DescribedFormat>) -> Result<SourceSettings, Error> {
    let file = reading.file;
    let span = format.span();
    let format = format.into_inner();
    let columns_at = format.columns.span();
    let columns = format.columns.into_inner();
    let Some(files) = format.files else {
        return Err(file
            .complain(span, say!("the source does not say which files it is about"))
            .help(say!("add `files = \"results.csv\"`, relative to the folder")));
    };
    let contest = reading.contest_named(span, format.contest.as_ref(), columns.contest.as_ref())?;
    let leaves_out_others = reading.leaves_out(format.other_contests.as_ref(), &contest)?;
    reading.check_constituency(columns_at.clone(), columns.constituency.as_ref(), &contest)?;
    match (&columns.choice, &columns.votes) {
        (Some(choice), None) => {
            return Err(file
                .complain(
                    choice.0[0].span(),
                    say!("`choice` names a choice in each row, and nothing says how many votes it has"),
                )
                .help(say!("add `votes` to `[source.columns]`")));
        }
        (None, Some(votes)) => {
            return Err(file
                .complain(votes.0[0].span(), say!("`votes` are those of a choice in each row, and nothing names it"))
                .help(say!(
                    "add `choice` to `[source.columns]`, or name the columns of the choices in `[source.figures]`"
                )));
        }
        (None, None) if format.figures.is_empty() => {
            return Err(file
                .complain(columns_at, say!("the source does not say where its figures stand"))
                .help(say!("add `choice` and `votes` to `[source.columns]`, or a table `[source.figures]`")));
        }
        _ => {}
    }
    let choices = reading.choices(&format.choices, &contest, true)?;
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
        empty: format.empty.map(|texts| texts.0.into_iter().map(Spanned::into_inner).collect()).unwrap_or_default(),
        empty_is_zero: format.empty_votes == Some(EmptyVotes::Zero),
        figures: format.figures.into_iter().map(|(name, columns)| (name, columns.0)).collect(),
        choices,
    };
    Ok(SourceSettings {
        files: files.into_inner().0,
        opening: wanted(format.encoding, format.member, format.sheet, format.delimiter),
        header_rows: 0,
        rules: RowRules {
            numbers: numbers(file, format.numbers.as_ref())?,
            cells: format.cells,
            of_stations: true,
            ..RowRules::default()
        },
        purpose: format.purpose,
        contest,
        leaves_out_others,
        station: columns
            .station
            .map_or_else(|| vec![Spanned::new(columns_at.clone(), ColumnName::File(FileCell::NAME))], |named| named.0),
        station_else: Vec::new(),
        region: columns.region,
        constituency: columns.constituency,
        only: Vec::new(),
        not_votes: many(format.not_votes),
        versions: None,
        layout: Layout::Described(Box::new(description)),
        columns_at,
        is_result: false,
        ballots: crate::BallotRules {
            revision: reading.revision(format.revision)?,
            beside_ballots: format.beside_ballots,
            ..crate::BallotRules::default()
        },
    })
}

/// A key of a table is always a text, so a position comes as one.
fn rule(column: &Spanned<String>, texts: OneOrMany<String>) -> Rule {
    let position = column.get_ref().parse().ok().filter(|position: &usize| *position > 0);
    let name = position.map_or_else(|| ColumnName::Header(column.get_ref().clone()), ColumnName::Position);
    (Spanned::new(column.span(), name), texts.0.into_iter().map(Spanned::into_inner).collect())
}
