//! `election.toml` as a typed model, which can be parsed, changed and written. The root is [`ElectionFormat`].
//!
//! The model does not validate values; [`ElectionFile::settings`] does.

use saylau_sources::error::Error;
use serde::Serialize;
use toml_edit::{DocumentMut, Item, Table, Value};

pub use saylau_sources::column_name::{ColumnName, FileCell};
pub use saylau_sources::form::{Keep, Marker, Position, Question, ValueKind, Weight};
pub use saylau_sources::opening::Encoding;
pub use saylau_sources::row_rules::Cells;
pub use toml::Spanned;

pub use crate::described::{ColumnsFormat, DescribedFormat, DescribedKind, Lines, RulesFormat};
pub use crate::extra::{BallotPaper, Columns, ControlFigures, LawFormat, ReadingFormat};
pub use crate::format::*;
pub use crate::layouts::ballots::{
    Choice, ChoiceColumns, Cvr, CvrColumns, MarkCells, Marked, MarkedColumns, NoChoice, NoVote,
};
pub use crate::layouts::form::{AnswerColumns, Answers};
pub use crate::layouts::protocols::{Accounts, Long, LongColumns, Transposed, TransposedColumns, Wide, WideColumns};
pub use crate::layouts::{Kind as SourceKind, Name as LayoutName, SourceFormat, Spellings};
pub use crate::sources::ColumnsByOption;
pub use crate::values::{ForContests, Name, OneOrMany, date, unspanned};
use crate::{ElectionFile, layouts};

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
        let Ok(Value::InlineTable(root)) = inline_toml(self).parse() else {
            unreachable!("a struct is serialized as a table")
        };
        let mut root = root.into_table();
        lay_out(&mut root, "");
        DocumentMut::from(root).to_string()
    }
}

impl SourceFormat {
    /// Returns the source as an inline table, which is the same for sources with the same settings.
    pub fn to_inline_toml(&self) -> String {
        inline_toml(self)
    }
}

fn inline_toml(value: &impl Serialize) -> String {
    let mut inline = String::new();
    value.serialize(toml::ser::ValueSerializer::new(&mut inline)).expect("the model has only TOML values");
    inline
}

/// Converts the sections in the table at `path` to tables with headers, and breaks long arrays into lines.
fn lay_out(table: &mut Table, path: &str) {
    for (mut key, item) in table.iter_mut() {
        let is_top_level = path.is_empty();
        let path = if is_top_level { key.get().to_owned() } else { format!("{path}.{}", key.get()) };
        if SECTIONS.contains(&path.as_str()) || (is_top_level && !matches!(key.get(), "title" | "part")) {
            key.leaf_decor_mut().clear();
            *item = match std::mem::take(item).into_table() {
                Ok(table) => Item::Table(table),
                Err(item) => item.into_array_of_tables().map_or_else(|item| item, Item::ArrayOfTables),
            };
        }
        match item {
            Item::Table(table) => lay_out(table, &path),
            Item::ArrayOfTables(tables) => tables.iter_mut().for_each(|table| lay_out(table, &path)),
            Item::Value(Value::Array(array)) if array.to_string().chars().count() > LINE_WIDTH => {
                array.iter_mut().for_each(|value| value.decor_mut().set_prefix("\n  "));
                array.set_trailing_comma(true);
                array.set_trailing("\n");
            }
            _ => {}
        }
    }
}
