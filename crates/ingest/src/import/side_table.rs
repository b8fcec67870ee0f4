//! Reads a small auxiliary table, such as a list of candidates or voters.

use saylau_i18n::message::msg;
use saylau_sources::input::InputPath;
use saylau_sources::opening::{OpenSettings, read_whole};
use saylau_sources::records::normalise_line_ends;

use super::{Answer, ImportError, Question};
use crate::questions::{Check, files};
use crate::table::head::{self, Head, parse_rows};

/// A small auxiliary table.
pub struct SideTable {
    /// The filled rows from the header on, each with its line. All have the same width, and cells are trimmed.
    pub rows: Vec<(u64, Vec<String>)>,
    /// Whether the first row is a header.
    pub has_header: bool,
    /// The first cell above the header, if any.
    pub title: Option<String>,
    /// The number of rows above the header.
    pub skip_rows: u64,
    /// How the file is opened: its separator, encoding and sheet.
    pub opening: OpenSettings,
}

/// Reads a whole table, detecting its separator and header as for files of votes.
///
/// # Errors
///
/// Returns an error if the file cannot be read, is not a table, or has a row of another width.
pub fn side_table(path: &InputPath, encoding: Option<&str>, max_bytes: Option<u64>) -> Result<SideTable, ImportError> {
    let encoding = encoding.map(head::encoding).transpose()?;
    let wanted = OpenSettings { encoding, guesses: true, max_bytes, ..OpenSettings::default() };
    let head = Head::open(path, &wanted, None, None)?;
    let mut text = read_whole(&head.name, head.stream()?.text, &wanted)?;
    normalise_line_ends(&mut text);
    files::check_text(&head, &text)?;
    if let Some(question) = files::struck(&head, |_, _| true) {
        return Err(question.into());
    }
    let mut rows: Vec<_> = head.header.last().map(|header| (header.line, head.headers())).into_iter().collect();
    for mut row in parse_rows(&text, head.opening.delimiter).filter(|row| row.start >= head.data.1) {
        if row.cells.iter().skip(head.width).any(|cell| !cell.is_empty()) {
            return Err(files::row_length(head.at(row.line), row.cells.len(), head.width).into());
        }
        if row.filled().next().is_some() {
            row.cells.resize(head.width, String::new());
            rows.push((row.line, row.cells));
        }
    }
    if rows.is_empty() {
        let advice = Answer::advice(msg!("hint-correct-file"));
        return Err(Question::new(Check::Unreadable, &head.name, msg!("file-has-no-rows"), [advice]).into());
    }
    Ok(SideTable {
        rows,
        has_header: !head.header.is_empty(),
        title: head
            .titles
            .iter()
            .flat_map(head::TrimmedRow::filled)
            .find(|cell| !cell.starts_with("sep="))
            .map(str::to_owned),
        skip_rows: (head.titles.len() + head.header.len().saturating_sub(1)) as u64,
        opening: head.opening,
    })
}
