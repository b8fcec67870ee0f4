//! Finds the header row and the columns in a list of persons.

use crate::votes::roll::Choice;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::DelimiterFormat;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::nearest::did_you_mean;
use saylau_sources::sheet::{Row, Shape, Sheet};
use saylau_sources::toml_text::TomlText;
use toml::Spanned;

use std::collections::BTreeMap;

use crate::files::vocabulary::{
    CHOICES, DEPUTY, FIRST_NAME, MARK, NO_MARK, PATRONYMIC, SURNAME, VOTE, meaning, phrase,
};

/// The columns of a name: either one, or separate surname, first name and patronymic.
pub(crate) struct Name(Vec<usize>);

impl Name {
    pub(crate) fn new(toml: &TomlText, sheet: &Sheet, written: Option<&Spanned<String>>) -> Result<Self, Error> {
        let first = column(toml, sheet, written, DEPUTY)?;
        let surname = written.is_none()
            && sheet.headers().get(first).is_some_and(|header| SURNAME.contains(&phrase(header).as_str()));
        let others = if surname { &[FIRST_NAME, PATRONYMIC][..] } else { &[] }.iter().copied();
        Ok(Self(std::iter::once(first).chain(others.filter_map(|names| known_column(sheet, names))).collect()))
    }

    pub(crate) fn text(&self, row: &Row) -> String {
        let parts = self.0.iter().map(|column| text(row, *column)).filter(|part| !part.is_empty());
        parts.collect::<Vec<_>>().join(" ")
    }

    pub(crate) fn column(&self) -> usize {
        self.0.first().copied().unwrap_or_default()
    }
}

/// The columns of a vote: either one, or a mark column for each choice.
pub(crate) enum Vote {
    Column(usize),
    Marked(Vec<(Choice, usize)>),
}

/// The vote in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowVote {
    Choice(Choice),
    /// The vote is not recognised.
    Unclear,
    /// No choice is marked, so the deputy's presence is unknown.
    Nothing,
}

impl Vote {
    pub(crate) fn new(toml: &TomlText, sheet: &Sheet, written: Option<&Spanned<String>>) -> Result<Self, Error> {
        match (optional_column(toml, sheet, written, VOTE)?, marked(sheet)) {
            (None, marked) if !marked.is_empty() => Ok(Self::Marked(marked)),
            _ => column(toml, sheet, written, VOTE).map(Self::Column),
        }
    }

    pub(crate) fn read(&self, row: &Row, own: &BTreeMap<String, Choice>) -> RowVote {
        let columns = match self {
            Self::Column(column) => {
                return meaning(own, CHOICES, &text(row, *column)).map_or(RowVote::Unclear, RowVote::Choice);
            }
            Self::Marked(columns) => columns,
        };
        let mut chosen = None;
        for (choice, column) in columns {
            let cell = text(row, *column).to_lowercase();
            if MARK.contains(&cell.as_str()) || meaning(own, CHOICES, &cell) == Some(*choice) {
                if chosen.replace(*choice).is_some() {
                    return RowVote::Unclear;
                }
            } else if !NO_MARK.contains(&cell.as_str()) {
                return RowVote::Unclear;
            }
        }
        chosen.map_or(RowVote::Nothing, RowVote::Choice)
    }

    pub(crate) fn column(&self) -> Option<usize> {
        match self {
            Self::Column(column) => Some(*column),
            Self::Marked(_) => None,
        }
    }
}

/// Returns the mark columns, if there is one for and one against.
fn marked(sheet: &Sheet) -> Vec<(Choice, usize)> {
    let choice = |header: &String| meaning(&BTreeMap::new(), CHOICES, header);
    let columns: Vec<_> =
        sheet.headers().iter().enumerate().filter_map(|(at, header)| Some((choice(header)?, at))).collect();
    let has = |wanted| columns.iter().any(|(choice, _)| *choice == wanted);
    if has(Choice::For) && has(Choice::Against) { columns } else { Vec::new() }
}

pub(crate) fn text(row: &Row, column: usize) -> String {
    String::from_utf8_lossy(row.cell(column)).trim().to_owned()
}

/// A column's configured name and its known headers.
pub(crate) type Wanted<'a> = (Option<&'a Spanned<String>>, &'static [&'static str]);

/// The maximum number of rows above the header, such as a title and the date of the sitting.
const MAX_TITLE_ROWS: u64 = 10;

/// Opens a list at the header row that has the `wanted` columns. Another delimiter is used if the configured one does
/// not find them.
pub(crate) fn open<'a>(bytes: &'a Bytes, delimiter: DelimiterFormat, wanted: &[Wanted]) -> Result<Sheet<'a>, Error> {
    let has_all = |sheet: &Sheet| {
        wanted.iter().all(|(written, names)| match written {
            Some(name) => sheet.headers().iter().any(|header| header == name.get_ref().trim()),
            None => known_column(sheet, names).is_some() || (*names == VOTE && !marked(sheet).is_empty()),
        })
    };
    let as_set = Sheet::open(bytes, Shape { delimiter: delimiter.byte(), header_rows: 1 });
    if as_set.as_ref().is_ok_and(has_all) {
        return as_set;
    }
    let shapes = [delimiter.byte(), b';', b'\t', b',', b'|']
        .into_iter()
        .flat_map(|delimiter| (1..=MAX_TITLE_ROWS).map(move |header_rows| Shape { delimiter, header_rows }));
    shapes.filter_map(|shape| Sheet::open(bytes, shape).ok()).find(has_all).map_or(as_set, Ok)
}

/// Returns the column of the first of these headers that is present.
fn known_column(sheet: &Sheet, names: &[&str]) -> Option<usize> {
    let headers: Vec<String> = sheet.headers().iter().map(|header| phrase(header)).collect();
    names.iter().find_map(|name| headers.iter().position(|header| *header == phrase(name)))
}

fn column(toml: &TomlText, sheet: &Sheet, written: Option<&Spanned<String>>, names: &[&str]) -> Result<usize, Error> {
    if let Some(column) = optional_column(toml, sheet, written, names)? {
        return Ok(column);
    }
    let header = names.first().copied().unwrap_or_default();
    let message = msg!("column-not-found", header);
    Err(Error::new(ErrorKind::ColumnMissing, sheet.path(), message).help(columns_of(sheet, header)))
}

/// Resolves a column that is optional unless it is configured.
pub(crate) fn optional_column(
    toml: &TomlText,
    sheet: &Sheet,
    written: Option<&Spanned<String>>,
    names: &[&str],
) -> Result<Option<usize>, Error> {
    let Some(written) = written else {
        let default = names.first().copied().unwrap_or_default();
        return Ok(sheet.named(default)?.or_else(|| known_column(sheet, names)));
    };
    let found = sheet.named(written.get_ref())?;
    if found.is_none() {
        let message = msg!("file-column-missing", file = sheet.path(), column = written.get_ref());
        return Err(toml.error_at(written.span(), message).help(columns_of(sheet, written.get_ref())));
    }
    Ok(found)
}

fn columns_of(sheet: &Sheet, wanted: &str) -> Message {
    let names: Vec<&str> = sheet.headers().iter().map(String::as_str).collect();
    let meant = did_you_mean(wanted, names.iter().copied());
    msg!("hint-set-columns", meant, columns = names.join(", "))
}
