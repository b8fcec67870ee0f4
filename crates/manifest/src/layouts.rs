//! Sources with a `layout`. Each layout has its own struct, so that keys of other layouts are rejected. Otherwise a
//! user could believe that a column is read when it is not.

/// Defines the structs for a layout and its `[source.columns]`, adding the keys that all layouts share.
macro_rules! layout {
    ($(#[$doc:meta])* struct $source:ident($kind:ident, $layout:ident) { $($(#[$key_meta:meta])* pub $key:ident: $type:ty,)* } struct $columns:ident { $($column_keys:tt)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $source {
            pub kind: super::Kind,
            pub layout: Spanned<super::Name>,
            pub files: OneOrMany<String>,
            pub encoding: Option<saylau_sources::opening::Encoding>,
            pub member: Option<String>,
            pub sheet: Option<String>,
            #[serde(default, skip_serializing_if = "crate::values::is_default")]
            pub delimiter: crate::DelimiterFormat,
            pub skip_rows: Option<u64>,
            pub header_rows: Option<u64>,
            #[serde(default, skip_serializing_if = "Vec::is_empty")]
            pub skip: Vec<Spanned<crate::format::SkipFormat>>,
            pub numbers: Option<Spanned<crate::format::NumbersFormat>>,
            #[serde(default, skip_serializing_if = "crate::values::is_default")]
            pub cells: saylau_sources::row_rules::Cells,
            pub contest: Option<Spanned<String>>,
            pub other_contests: Option<Spanned<crate::format::OtherContests>>,
            #[serde(default, rename = "use", skip_serializing_if = "crate::values::is_default")]
            pub purpose: crate::Purpose,
            #[serde(default, rename = "where", skip_serializing_if = "BTreeMap::is_empty")]
            pub only: BTreeMap<Spanned<String>, OneOrMany<String>>,
            pub columns: Spanned<$columns>,
            $($(#[$key_meta])* pub $key: $type,)*
        }

        #[derive(Clone, Debug, Default, serde::Serialize, serde::Deserialize)]
        #[serde(deny_unknown_fields)]
        pub struct $columns {
            pub station: Option<OneOrMany<ColumnName>>,
            pub station_else: Option<OneOrMany<ColumnName>>,
            pub region: Option<Spanned<ColumnName>>,
            pub constituency: Option<Spanned<ColumnName>>,
            pub contest: Option<OneOrMany<ColumnName>>,
            $($column_keys)*
        }

        impl $source {
            /// Creates a source for `files`, with default settings.
            pub fn new(files: Vec<String>) -> Self {
                Self {
                    kind: super::Kind::$kind,
                    layout: crate::values::unspanned(super::Name::$layout),
                    files: files.into_iter().collect(),
                    encoding: None,
                    member: None,
                    sheet: None,
                    delimiter: Default::default(),
                    skip_rows: None,
                    header_rows: None,
                    skip: Vec::new(),
                    numbers: None,
                    cells: Default::default(),
                    contest: None,
                    other_contests: None,
                    purpose: Default::default(),
                    only: BTreeMap::new(),
                    columns: crate::values::unspanned($columns::default()),
                    $($key: Default::default(),)*
                }
            }

            /// Validates the shared keys. `own` builds the layout once the contest is known.
            fn settings(
                &mut self,
                (context, span): TableContext,
                own: impl FnOnce(&mut Self, &ContestSelector) -> Result<Layout, Error>,
            ) -> Result<SourceSettings, Error> {
                let (columns_span, columns) = (self.columns.span(), self.columns.get_ref());
                let named = (self.contest.as_ref(), columns.contest.as_ref());
                let contest = super::contest_selector((context, span), *self.layout.get_ref(), named)?;
                super::check_station((context, columns_span.clone()), self.kind, columns.station.is_some())?;
                context.check_constituency(columns_span.clone(), columns.constituency.as_ref(), &contest)?;
                let layout = own(self, &contest)?;
                let (skip, columns) = (take(&mut self.skip), self.columns.get_mut());
                Ok(SourceSettings {
                    files: take(&mut self.files.0),
                    opening: crate::sources::open_options(self.encoding.take(), self.member.take(), self.sheet.take(), self.delimiter),
                    header_rows: self.header_rows.unwrap_or(1),
                    rules: crate::row_rules::rules(context.file, self.skip_rows, skip, self.numbers.as_ref(), self.cells)?,
                    purpose: self.purpose,
                    skips_other_contests: context.skips_other_contests(self.other_contests.as_ref(), &contest)?,
                    contest,
                    station: many(columns.station.take()),
                    station_else: many(columns.station_else.take()),
                    region: columns.region.take(),
                    constituency: columns.constituency.take(),
                    only: take(&mut self.only).into_iter().map(|(column, values)| (column, values.0)).collect(),
                    not_votes: Vec::new(),
                    versions: None,
                    layout,
                    columns_span,
                    is_result: false,
                    ballots: crate::BallotRules::default(),
                })
            }
        }
    };
}

pub(crate) mod ballots;
pub(crate) mod form;
pub(crate) mod protocols;

use std::collections::BTreeMap;
use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::nearest::nearest;
use serde::de::IntoDeserializer;
use serde::{Deserialize, Serialize};
use toml::Spanned;
use toml::de::DeValue;

use crate::ElectionFile;
use crate::sources::{ContestSelector, SourceContext, SourceSettings};
use crate::totals::{self, TotalsFormat};
use crate::values::OneOrMany;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    Protocols,
    Ballots,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Name {
    Wide,
    Columns,
    Long,
    Choice,
    Marks,
    #[serde(alias = "dominion", alias = "nist")]
    Cvr,
    Form,
}

/// The validation context and the span of the current table.
type TableContext<'a> = (&'a SourceContext<'a>, Range<usize>);

/// Maps spellings in a file to identifiers.
pub type Spellings = BTreeMap<Spanned<String>, Spanned<String>>;

/// A raw `[[source]]` table.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum SourceFormat {
    Totals(Box<Spanned<TotalsFormat>>),
    Wide(Box<Spanned<protocols::Wide>>),
    Columns(Box<Spanned<protocols::Transposed>>),
    Long(Box<Spanned<protocols::Long>>),
    Choice(Box<Spanned<ballots::Choice>>),
    Marks(Box<Spanned<ballots::Marked>>),
    Cvr(Box<Spanned<ballots::Cvr>>),
    Form(Box<Spanned<form::Answers>>),
    /// A source whose `layout`, at this span, is not valid for its `kind`.
    #[serde(skip)]
    KindMismatch(Kind, Range<usize>),
}

impl SourceFormat {
    /// Deserialises a table according to its layout.
    pub(crate) fn from_table(mut table: Spanned<DeValue>) -> Result<Self, toml::de::Error> {
        #[derive(Deserialize)]
        struct Head {
            kind: Option<Kind>,
            layout: Spanned<Name>,
        }
        if table.get_ref().as_table().is_some_and(totals::is_described) {
            return Deserialize::deserialize(table.into_deserializer()).map(Self::Totals);
        }
        // To report a misspelt `layout` key at its position, let any layout reject it as unknown.
        let is_misspelt = |key: &str| nearest(key, ["layout"]).is_some();
        if let DeValue::Table(keys) = table.get_mut()
            && !keys.contains_key("layout")
            && keys.keys().any(|key| is_misspelt(key.get_ref()))
        {
            *keys = std::mem::take(keys).into_iter().filter(|(key, _)| is_misspelt(key.get_ref())).collect();
            return Deserialize::deserialize(table.into_deserializer()).map(Self::Wide);
        }
        let Head { kind, layout } = Head::deserialize(table.clone().into_deserializer())?;
        let is_ballots = matches!(layout.get_ref(), Name::Choice | Name::Marks | Name::Cvr | Name::Form);
        if let Some(kind) = kind.filter(|kind| (*kind == Kind::Ballots) != is_ballots) {
            return Ok(Self::KindMismatch(kind, layout.span()));
        }
        let table = table.into_deserializer();
        match layout.into_inner() {
            Name::Wide => Deserialize::deserialize(table).map(Self::Wide),
            Name::Columns => Deserialize::deserialize(table).map(Self::Columns),
            Name::Long => Deserialize::deserialize(table).map(Self::Long),
            Name::Choice => Deserialize::deserialize(table).map(Self::Choice),
            Name::Marks => Deserialize::deserialize(table).map(Self::Marks),
            Name::Cvr => Deserialize::deserialize(table).map(Self::Cvr),
            Name::Form => Deserialize::deserialize(table).map(Self::Form),
        }
    }

    /// Validates the source.
    pub(crate) fn read(self, context: &SourceContext) -> Result<SourceSettings, Error> {
        match self {
            Self::Totals(source) => totals::read(context, *source),
            Self::Wide(source) => protocols::wide((context, source.span()), source.into_inner()),
            Self::Columns(source) => protocols::transposed((context, source.span()), source.into_inner()),
            Self::Long(source) => protocols::long((context, source.span()), source.into_inner()),
            Self::Choice(source) => ballots::choice((context, source.span()), source.into_inner()),
            Self::Marks(source) => ballots::marks((context, source.span()), source.into_inner()),
            Self::Cvr(source) => ballots::cvr((context, source.span()), source.into_inner()),
            Self::Form(source) => form::form((context, source.span()), source.into_inner()),
            Self::KindMismatch(kind, layout) => Err(kind_mismatch(context.file, kind, layout)),
        }
    }

    /// Returns `true` if the source sets `ranks` for `contest`.
    pub(crate) fn sets_ranks_for(&self, contest: &str) -> bool {
        matches!(self, Self::Cvr(source) if source.get_ref().sets_ranks_for(contest))
    }
}

fn contest_selector(
    (context, span): TableContext,
    layout: Name,
    (name, columns): (Option<&Spanned<String>>, Option<&OneOrMany<ColumnName>>),
) -> Result<ContestSelector, Error> {
    match (layout, columns) {
        (Name::Cvr | Name::Form, None) => Ok(ContestSelector::File),
        (Name::Cvr | Name::Form, Some(columns)) => {
            let error = context.file.invalid(&columns.0[0], msg!("key-unused-in-layout", key = "contest"));
            Err(error.help(msg!("hint-source-contests")))
        }
        _ => context.select_contest(span, name, columns),
    }
}

fn check_station((context, columns): TableContext, kind: Kind, is_named: bool) -> Result<(), Error> {
    if is_named || (kind == Kind::Ballots && context.register.is_none()) {
        return Ok(());
    }
    Err(context.file.error_at(columns, msg!("source-station-missing")))
}

/// Returns the error for a key that is missing from `[source.columns]`.
fn missing_column((context, columns): TableContext, key: &str) -> Error {
    context.file.error_at(columns, msg!("layout-column-missing", key))
}

/// Returns the error for a layout that is not valid for `kind`.
pub(crate) fn kind_mismatch(file: &ElectionFile, kind: Kind, layout: Range<usize>) -> Error {
    let layouts = match kind {
        Kind::Protocols => msg!("protocol-layouts"),
        Kind::Ballots => msg!("ballot-layouts"),
    };
    file.error_at(layout, msg!("layout-of-other-kind", layouts))
}
