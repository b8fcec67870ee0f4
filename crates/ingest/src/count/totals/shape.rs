//! Converts transposed tables, XML and tables with multi-row headers into plain tables.

use saylau_i18n::message::msg;
use saylau_manifest::Description;
use saylau_sources::column_name::numbered;
use saylau_sources::elements::elements;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::reshaped::{Reshaped, stacked, turned};
use saylau_sources::sheet::{Shape, Sheet, one_line, text};
use saylau_sources::width::check_column_limits;

use super::rows::Context;

/// Converts XML, stacked tables or a transposed table into a plain table. Returns `None` if the file already is one.
pub(super) fn reshape(
    &Context { source, description, .. }: &Context,
    bytes: &Bytes,
) -> Result<Option<Reshaped>, Error> {
    let delimiter = source.opening.delimiter;
    match (&description.each, &description.tables) {
        (Some(each), _) => elements(bytes, each.get_ref()).map(Some),
        (None, Some(first_header)) => stacked(bytes, delimiter, first_header).map(Some),
        (None, None) if description.turned => turned(bytes, delimiter).map(Some),
        (None, None) => Ok(None),
    }
}

/// Opens a file, or its reshaped form if there is one, building the column names from all rows of its header.
pub(super) fn open<'b>(
    context: &Context,
    bytes: &'b Bytes,
    reshaped: Option<&'b Reshaped>,
) -> Result<Sheet<'b>, Error> {
    let Context { file, source, description, .. } = *context;
    let (table, delimiter) = reshaped.map_or((bytes, source.opening.delimiter), |reshaped| (&reshaped.bytes, b','));
    let open = || Sheet::open_with_rules(table, Shape { delimiter, header_rows: 0 }, &source.rules, file);
    if description.header.last == 0 {
        return open();
    }
    let mut headers = build_headers(open()?, description)?;
    let mut sheet = open()?;
    while let Some(row) = sheet.next_row()?
        && source.ballots.flags.reads_unnamed_columns
    {
        if row.place.line > description.header.last {
            headers.resize(row.cells.len().max(headers.len()), String::new());
            break;
        }
    }
    Ok(open()?.with_headers(&headers, headers.len()))
}

/// Builds column names by joining the header rows with `/`. In all but the last row an empty cell inherits from its
/// left, like a merged cell. Duplicate names are numbered.
fn build_headers(mut sheet: Sheet, description: &Description) -> Result<Vec<String>, Error> {
    let lines = description.header;
    let as_found = description.figures.iter().any(|(name, _)| name.get_ref() == "*");
    let mut rows: Vec<Vec<String>> = Vec::new();
    let (path, is_one_row) = (sheet.path(), lines.last == 1 && sheet.shares_first_line());
    while let Some(row) = sheet.next_row()? {
        if row.place.line > lines.last || (is_one_row && !rows.is_empty()) {
            break;
        }
        if row.place.line >= lines.first {
            if as_found {
                // With a wildcard, any column can become a choice, so limit the number of columns.
                check_column_limits(path, row.cells.len(), row.place.end - row.place.start)?;
            }
            let clean = |cell: &[u8]| one_line(text(cell).trim_start_matches('\u{feff}').trim()).into_owned();
            rows.push(row.cells.iter().map(clean).collect());
        }
    }
    let Some((last, above)) = rows.split_last_mut() else {
        let message = msg!("header-line-missing", line = lines.first);
        return Err(Error::new(ErrorKind::Empty, path, message).help(msg!("hint-header-lines")));
    };
    for row in &mut *above {
        row.resize(last.len(), String::new());
        let mut left = String::new();
        for cell in row {
            if cell.is_empty() {
                cell.clone_from(&left);
            } else {
                left.clone_from(cell);
            }
        }
    }
    let joined = |index: usize| {
        let parts = above.iter().map(|row| &row[index]).chain([&last[index]]).filter(|part| !part.is_empty());
        parts.map(String::as_str).collect::<Vec<_>>().join("/")
    };
    let joined: Vec<String> = (0..last.len()).map(joined).collect();
    Ok(numbered(&joined))
}
