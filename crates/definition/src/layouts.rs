//! Sources with a layout. Each layout is a struct with its own keys beside those that all have, so a key that has no meaning in it is refused: it
//! would be a column that the author believes to be read.

/// The struct of a layout and that of its `[source.columns]`, each with the keys that every source has.
macro_rules! layout {
    ($(#[$doc:meta])* struct $source:ident { $($keys:tt)* } struct $columns:ident { $($column_keys:tt)* }) => {
        $(#[$doc])*
        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        pub(crate) struct $source {
            kind: super::Kind,
            layout: Spanned<super::Name>,
            files: OneOrMany<String>,
            encoding: Option<saylau_sheets::opening::Encoding>,
            member: Option<String>,
            sheet: Option<String>,
            #[serde(default)]
            delimiter: crate::DelimiterFormat,
            skip_rows: Option<u64>,
            header_rows: Option<u64>,
            #[serde(default)]
            skip: Vec<Spanned<crate::format::SkipFormat>>,
            numbers: Option<Spanned<crate::format::NumbersFormat>>,
            #[serde(default)]
            cells: saylau_sheets::row_rules::Cells,
            contest: Option<Spanned<String>>,
            other_contests: Option<Spanned<crate::format::OtherContests>>,
            #[serde(default, rename = "use")]
            purpose: crate::Purpose,
            #[serde(default, rename = "where")]
            only: BTreeMap<Spanned<String>, OneOrMany<String>>,
            columns: Spanned<$columns>,
            $($keys)*
        }

        #[derive(serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        struct $columns {
            station: Option<OneOrMany<ColumnName>>,
            station_else: Option<OneOrMany<ColumnName>>,
            region: Option<Spanned<ColumnName>>,
            constituency: Option<Spanned<ColumnName>>,
            contest: Option<OneOrMany<ColumnName>>,
            $($column_keys)*
        }

        impl $source {
            /// What the keys say that every source has. `own` gives the layout, once the contest is known.
            fn settings(
                &mut self,
                (reading, span): Within,
                own: impl FnOnce(&mut Self, &ContestOf) -> Result<Layout, Error>,
            ) -> Result<SourceSettings, Error> {
                let (columns_at, columns) = (self.columns.span(), self.columns.get_ref());
                let named = (self.contest.as_ref(), columns.contest.as_ref());
                let contest = super::contest_of((reading, span), *self.layout.get_ref(), named)?;
                super::check_station((reading, columns_at.clone()), self.kind, columns.station.is_some())?;
                reading.check_constituency(columns_at.clone(), columns.constituency.as_ref(), &contest)?;
                let layout = own(self, &contest)?;
                let (skip, columns) = (take(&mut self.skip), self.columns.get_mut());
                Ok(SourceSettings {
                    files: take(&mut self.files.0),
                    opening: crate::sources::wanted(self.encoding.take(), self.member.take(), self.sheet.take(), self.delimiter),
                    header_rows: self.header_rows.unwrap_or(1),
                    rules: crate::row_rules::rules(reading.file, self.skip_rows, skip, self.numbers.as_ref(), self.cells)?,
                    purpose: self.purpose,
                    leaves_out_others: reading.leaves_out(self.other_contests.as_ref(), &contest)?,
                    contest,
                    station: many(columns.station.take()),
                    station_else: many(columns.station_else.take()),
                    region: columns.region.take(),
                    constituency: columns.constituency.take(),
                    only: take(&mut self.only).into_iter().map(|(column, values)| (column, values.0)).collect(),
                    not_votes: Vec::new(),
                    versions: None,
                    layout,
                    columns_at,
                    is_result: false,
                    ballots: crate::BallotRules::default(),
                })
            }
        }
    };
}

mod ballots;
mod form;
mod protocols;

use std::collections::BTreeMap;
use std::ops::Range;

use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::Error;
use saylau_sheets::nearest::nearest;
use saylau_tally::message::say;
use serde::Deserialize;
use serde::de::IntoDeserializer;
use toml::Spanned;
use toml::de::DeValue;

use crate::described::{self, DescribedFormat};
use crate::sources::{ContestOf, Reading, SourceSettings};
use crate::values::OneOrMany;

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Kind {
    Protocols,
    Ballots,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Name {
    Wide,
    Columns,
    Long,
    Choice,
    Marks,
    #[serde(alias = "dominion", alias = "nist")]
    Cvr,
    Form,
}

/// The election that a table of the file belongs to, and where that table stands.
type Within<'a> = (&'a Reading<'a>, Range<usize>);

/// What the texts of a file stand for.
type Spellings = BTreeMap<Spanned<String>, Spanned<String>>;

/// One `[[source]]` as it is written.
pub(crate) enum SourceFormat {
    Described(Box<Spanned<DescribedFormat>>),
    Wide(Box<Spanned<protocols::Wide>>),
    Columns(Box<Spanned<protocols::Turned>>),
    Long(Box<Spanned<protocols::Long>>),
    Choice(Box<Spanned<ballots::Choice>>),
    Marks(Box<Spanned<ballots::Marked>>),
    Cvr(Box<Spanned<ballots::Cvr>>),
    Form(Box<Spanned<form::Answers>>),
    /// Its layout, which stands here, is none of this kind.
    OfOtherKind(Kind, Range<usize>),
}

impl SourceFormat {
    /// Hands a table to the struct of its layout.
    pub(crate) fn of(mut table: Spanned<DeValue>) -> Result<Self, toml::de::Error> {
        #[derive(Deserialize)]
        struct Head {
            kind: Option<Kind>,
            layout: Spanned<Name>,
        }
        if table.get_ref().as_table().is_some_and(described::is_described) {
            return Box::deserialize(table.into_deserializer()).map(Self::Described);
        }
        // A misspelt `layout` is told where it stands: any layout refuses it.
        let is_misspelt = |key: &str| nearest(key, ["layout"]).is_some();
        if let DeValue::Table(keys) = table.get_mut()
            && !keys.contains_key("layout")
            && keys.keys().any(|key| is_misspelt(key.get_ref()))
        {
            *keys = std::mem::take(keys).into_iter().filter(|(key, _)| is_misspelt(key.get_ref())).collect();
            return Box::deserialize(table.into_deserializer()).map(Self::Wide);
        }
        let Head { kind, layout } = Head::deserialize(table.clone().into_deserializer())?;
        let of_ballots = matches!(layout.get_ref(), Name::Choice | Name::Marks | Name::Cvr | Name::Form);
        if let Some(kind) = kind.filter(|kind| (*kind == Kind::Ballots) != of_ballots) {
            return Ok(Self::OfOtherKind(kind, layout.span()));
        }
        let table = table.into_deserializer();
        match layout.into_inner() {
            Name::Wide => Box::deserialize(table).map(Self::Wide),
            Name::Columns => Box::deserialize(table).map(Self::Columns),
            Name::Long => Box::deserialize(table).map(Self::Long),
            Name::Choice => Box::deserialize(table).map(Self::Choice),
            Name::Marks => Box::deserialize(table).map(Self::Marks),
            Name::Cvr => Box::deserialize(table).map(Self::Cvr),
            Name::Form => Box::deserialize(table).map(Self::Form),
        }
    }

    /// What it means.
    pub(crate) fn read(self, reading: &Reading) -> Result<SourceSettings, Error> {
        match self {
            Self::Described(source) => described::read(reading, *source),
            Self::Wide(source) => protocols::wide((reading, source.span()), source.into_inner()),
            Self::Columns(source) => protocols::turned((reading, source.span()), source.into_inner()),
            Self::Long(source) => protocols::long((reading, source.span()), source.into_inner()),
            Self::Choice(source) => ballots::choice((reading, source.span()), source.into_inner()),
            Self::Marks(source) => ballots::marks((reading, source.span()), source.into_inner()),
            Self::Cvr(source) => ballots::cvr((reading, source.span()), source.into_inner()),
            Self::Form(source) => form::form((reading, source.span()), source.into_inner()),
            Self::OfOtherKind(kind, layout) => {
                let layouts = match kind {
                    Kind::Protocols => say!("`wide`, `columns` or `long`"),
                    Kind::Ballots => say!("`choice`, `marks`, `form` or `cvr`"),
                };
                Err(reading.file.complain(layout, say!("the layout of this kind of source is {layouts}")))
            }
        }
    }

    /// Whether it says what ranks mean in this contest.
    pub(crate) fn ranks_in(&self, contest: &str) -> bool {
        matches!(self, Self::Cvr(source) if source.get_ref().ranks_in(contest))
    }
}

fn contest_of(
    (reading, span): Within,
    layout: Name,
    (contest, columns): (Option<&Spanned<String>>, Option<&OneOrMany<ColumnName>>),
) -> Result<ContestOf, Error> {
    match (layout, columns) {
        (Name::Cvr | Name::Form, None) => Ok(ContestOf::File),
        (Name::Cvr | Name::Form, Some(columns)) => {
            let error = reading
                .file
                .complain(columns.0[0].span(), say!("`{key}` has no meaning in this layout", key = "contest"));
            Err(error.help(say!("all contests of the file are read; say in `[source.contests]` which is which: \"name in the file\" = \"contest\"")))
        }
        _ => reading.contest_named(span, contest, columns),
    }
}

fn check_station((reading, columns): Within, kind: Kind, is_named: bool) -> Result<(), Error> {
    if is_named || (kind == Kind::Ballots && reading.register.is_none()) {
        return Ok(());
    }
    Err(reading.file.complain(columns, say!("the source does not say which column names the station")))
}

/// The complaint that `[source.columns]` lacks a key.
fn lacks((reading, columns): Within, key: &str) -> Error {
    reading.file.complain(columns, say!("this layout needs the column `{key}`"))
}
