//! `election.toml` as a typed model, which can be parsed, changed and written. The root is [`ElectionFormat`].
//!
//! The model does not validate values; [`ElectionFile::settings`] does.

use saylau_sources::error::Error;
use serde::Serialize;
use toml_edit::{DocumentMut, Item, Value};

use crate::{ElectionFile, layouts};

pub use saylau_sources::column_name::{ColumnName, FileCell};
pub use saylau_sources::form::{Keep, Marker, Position, Question, ValueKind, Weight};
pub use saylau_sources::opening::Encoding;
pub use saylau_sources::row_rules::Cells;
pub use toml::Spanned;

pub use crate::extra::{BallotPaper, Columns, ControlFigures, LawFormat, ReadingFormat};
pub use crate::format::*;
pub use crate::layouts::ballots::{
    Choice, ChoiceColumns, Cvr, CvrColumns, MarkCells, Marked, MarkedColumns, NoChoice, NoVote,
};
pub use crate::layouts::form::{AnswerColumns, Answers};
pub use crate::layouts::protocols::{Accounts, Long, LongColumns, Transposed, TransposedColumns, Wide, WideColumns};
pub use crate::layouts::{Kind as SourceKind, Name as LayoutName, SourceFormat, Spellings};
pub use crate::source_keys::SourceKeys;
pub use crate::sources::ColumnsByOption;
pub use crate::totals::{ColumnsFormat, DescribedKind, Lines, RulesFormat, TotalsFormat};
pub use crate::values::{ForContests, Name, OneOrMany, date, day, unspanned};

/// The nested keys whose tables get a header, such as `[source.columns]`. So do all top-level tables except names.
/// Other tables are written inline.
const SECTIONS: [&str; 23] = [
    "calendar.given",
    "commission.member",
    "contest.constituency",
    "contest.constituency.option",
    "contest.option",
    "contest.rule",
    "below.contests",
    "below.names",
    "earlier.comparison",
    "register.columns",
    "source.accounts",
    "source.choices",
    "source.columns",
    "source.contests",
    "source.drop",
    "source.figures",
    "source.keep",
    "source.marks",
    "source.options",
    "source.places",
    "source.question",
    "source.total",
    "source.where",
];

/// The width beyond which an array is written with a line for each item.
const LINE_WIDTH: usize = 100;

impl ElectionFormat {
    /// Parses the text of `election.toml`.
    pub fn parse(text: &str) -> Result<Self, Error> {
        let file = ElectionFile::new(text.as_bytes())?;
        let format = file.format()?;
        for source in &format.source {
            if let SourceFormat::KindMismatch(kind, layout) = source {
                return Err(layouts::kind_mismatch(&file, *kind, layout.clone()));
            }
        }
        Ok(format)
    }

    /// Returns the text of `election.toml`, without empty and default values.
    ///
    /// # Panics
    ///
    /// Panics if a source is [`SourceFormat::KindMismatch`], which [`parse`](Self::parse) never returns.
    pub fn to_toml(&self) -> String {
        let root = lay_out(self.to_table().into(), "").into_table().unwrap_or_default();
        DocumentMut::from(root).to_string()
    }

    pub(crate) fn to_table(&self) -> toml_edit::InlineTable {
        let Ok(Value::InlineTable(root)) = inline_toml(self).parse() else {
            unreachable!("a struct is serialized as a table")
        };
        root
    }

    /// Removes the keys that only apply once the files are read.
    pub(crate) fn without_decisions(self) -> Self {
        let Self { id, date, title, revision, region, mut contest, register, source, annulment, .. } = self;
        for contest in contest.iter_mut().map(Spanned::get_mut) {
            (contest.title, contest.entitled, contest.amends_constitution) = Default::default();
            (contest.assumed, contest.dropped_out, contest.others) = Default::default();
            contest.constituency.iter_mut().for_each(|own| (own.entitled, own.present) = (None, None));
        }
        Self {
            revision,
            date,
            region,
            contest,
            register,
            source,
            annulment,
            ..Self::new(id.into_inner(), jiff::civil::Date::ZERO, title.into_inner().0)
        }
    }
}

impl SourceFormat {
    /// Returns the source as an inline table, which is the same for sources with the same settings.
    pub fn to_inline_toml(&self) -> String {
        inline_toml(self)
    }
}

impl Name {
    /// Returns the name as a TOML value.
    pub fn to_toml(&self) -> String {
        inline_toml(self)
    }
}

fn inline_toml(value: &impl Serialize) -> String {
    let mut inline = String::new();
    value.serialize(toml::ser::ValueSerializer::new(&mut inline)).expect("the model has only TOML values");
    inline
}

pub(crate) fn key_path(table: &str, key: &str) -> String {
    if table.is_empty() { key.to_owned() } else { format!("{table}.{key}") }
}

/// Converts the sections in the value at `path` to tables with headers, and breaks long arrays into lines.
pub(crate) fn lay_out(mut value: Value, path: &str) -> Item {
    let is_section = SECTIONS.contains(&path) || !(path.contains('.') || matches!(path, "title" | "part"));
    value.decor_mut().clear();
    match value {
        Value::InlineTable(table) if is_section => Item::Table(
            table.into_iter().map(|(key, value)| (key.clone(), lay_out(value, &key_path(path, &key)))).collect(),
        ),
        Value::Array(array) if is_section && array.get(0).is_some_and(Value::is_inline_table) => {
            Item::ArrayOfTables(array.into_iter().filter_map(|table| lay_out(table, path).into_table().ok()).collect())
        }
        Value::Array(mut array) if array.to_string().chars().count() >= LINE_WIDTH => {
            array.iter_mut().for_each(|value| value.decor_mut().set_prefix("\n  "));
            array.set_trailing_comma(true);
            array.set_trailing("\n");
            Item::Value(array.into())
        }
        value => Item::Value(value),
    }
}
