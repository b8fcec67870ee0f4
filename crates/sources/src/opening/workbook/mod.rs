//! Converts a workbook's sheet to text.
//!
//! Files are untrusted, and calamine is not robust against them. The archive is therefore decompressed once to check
//! its size, and a panic in calamine is reported as an error in the file.

mod cell;
mod compound;
mod last;
mod ods;
pub(super) mod text;
pub(super) mod unseen;
mod xls;
mod xls_strings;
mod xlsb;
mod xlsx;

use std::borrow::Cow;
use std::io::{Cursor, Read};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use calamine::{Reader, Sheet, SheetType, SheetVisible, Xlsx, XlsxError};
use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::finding::ReadAs;

pub(crate) use self::last::Workbooks;
use self::last::{Book, Taken};
use self::text::SheetText;
use super::archive::check_unpacked_size;
use super::digested::{Digested, Stamp};
use super::{OpenSettings, Opened, Seekable, read_whole};
use crate::error::{Error, ErrorKind};
use crate::input::InputPath;
use crate::lock;
use crate::nearest::did_you_mean;

/// The format of a workbook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Sheets as XML in an archive.
    Xlsx,
    /// Binary sheets in an archive.
    Xlsb,
    /// The legacy binary format.
    Xls,
    /// OpenDocument.
    Ods,
}

impl Format {
    /// Returns the name used in records.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Xlsx => "xlsx",
            Self::Xlsb => "xlsb",
            Self::Xls => "xls",
            Self::Ods => "ods",
        }
    }
}

/// The sheets of a workbook, and a function that reads one by name.
type Library<'l> = (Vec<Sheet>, Box<dyn FnMut(&str) -> Result<SheetText, Error> + 'l>);

/// Opens the requested sheet of a workbook, or the first non-empty one.
pub(super) fn open(
    name: &str,
    raw: Box<dyn Seekable>,
    format: Format,
    wanted: &OpenSettings,
    books: &Workbooks,
) -> Result<Opened, Error> {
    reject_text_options(name, wanted)?;
    open_sheet(name, &*read_book(name, raw, format, wanted, books)?, wanted)
}

fn read_book(
    name: &str,
    raw: Box<dyn Seekable>,
    format: Format,
    wanted: &OpenSettings,
    books: &Workbooks,
) -> Result<Arc<Book>, Error> {
    let (file, stamp) = Digested::new(raw);
    let content = read_whole(name, file, wanted)?;
    let digest = stamp.take().ok_or_else(|| Error::internal("a file was read without its digest"))?;
    Ok(Book::new(content, digest, format, wanted, books))
}

/// Returns the names of the visible sheets of a workbook of this `length`, or `None` if it cannot be read.
pub(super) fn sheet_names(
    mut raw: Box<dyn Seekable>,
    length: u64,
    format: Format,
    wanted: &OpenSettings,
    books: &Workbooks,
) -> Option<Vec<String>> {
    reject_text_options("", wanted).ok()?;
    raw.rewind().ok()?;
    let book = Book::last(&mut raw, length, wanted, books).or_else(|| {
        raw.rewind().ok()?;
        read_book("", raw, format, wanted, books).ok()
    })?;
    let taken = &mut *lock(&book.taken);
    let list = || {
        if taken.sheets.is_empty() {
            let content = checked_content("", &book, taken, wanted)?;
            let Some((all, _)) = library("", format, &content, wanted)? else { return ods::names(&content, wanted) };
            taken.sheets = all;
        }
        names("", &taken.sheets, &OpenSettings::default())
    };
    catch_unwind(AssertUnwindSafe(list)).ok()?.ok()
}

/// Like [`open`], if a file of this length is the most recently opened workbook.
pub(super) fn open_again(
    name: &str,
    raw: &mut dyn Read,
    length: u64,
    wanted: &OpenSettings,
    books: &Workbooks,
) -> Option<Result<Opened, Error>> {
    Book::last(raw, length, wanted, books).map(|book| open_sheet(name, &book, wanted))
}

/// Like [`open_again`], without reading an input that is known to be that workbook.
pub(super) fn open_again_at(name: &str, path: &InputPath, wanted: &OpenSettings) -> Option<Result<Opened, Error>> {
    Book::last_at(path, wanted).map(|book| open_sheet(name, &book, wanted))
}

fn reject_text_options(name: &str, wanted: &OpenSettings) -> Result<(), Error> {
    if let Some(member) = &wanted.member {
        let message = msg!("workbook-has-no-members", member);
        return Err(Error::new(ErrorKind::Setting, name, message).help(msg!("hint-select-sheet")));
    }
    if wanted.encoding.is_some() && !wanted.guesses {
        return Err(
            Error::new(ErrorKind::Setting, name, msg!("workbook-encoding-fixed")).help(msg!("hint-remove-encoding"))
        );
    }
    Ok(())
}

fn open_sheet(name: &str, book: &Book, wanted: &OpenSettings) -> Result<Opened, Error> {
    reject_text_options(name, wanted)?;
    let taken = &mut *lock(&book.taken);
    let sheet = wanted.sheet.as_ref().or(taken.chosen.as_ref());
    let (sheet, text) = if let Some((sheet, text)) = sheet.and_then(|sheet| taken.texts.get_key_value(sheet)) {
        (sheet.clone(), Arc::clone(text))
    } else {
        if !taken.sheets.is_empty() {
            names(name, &taken.sheets, wanted)?;
        }
        let chosen = catch_unwind(AssertUnwindSafe(|| extract_sheet(name, book, taken, wanted)));
        chosen.map_err(|_| broken(name, book.format, &msg!("reason-unreadable")))??
    };
    if wanted.sheet.is_none() {
        taken.chosen = Some(sheet.clone());
    }
    let read_as = ReadAs { container: Some(book.format.name().to_owned()), part: Some(sheet), ..ReadAs::default() };
    Ok(Opened {
        text: Box::new(Cursor::new(text)),
        read_as: Some(read_as),
        stamp: Stamp::from_digest(book.digest.clone()),
    })
}

/// Returns the bytes of a workbook after validating them for calamine.
fn checked_content<'b>(
    name: &str,
    book: &'b Book,
    taken: &mut Taken,
    wanted: &OpenSettings,
) -> Result<Cow<'b, [u8]>, Error> {
    let (most, format) = (wanted.max_text_bytes(), book.format);
    let mut content = Cow::from(&book.content[..]);
    match format {
        Format::Xls => xls::sanitise(name, content.to_mut(), most)?,
        _ if taken.is_checked => {}
        Format::Xlsx | Format::Ods => check_unpacked_size(name, &content, most)?,
        Format::Xlsb => {
            check_unpacked_size(name, &content, most).and_then(|()| xlsb::check_name_formulas(name, &content))?;
        }
    }
    taken.is_checked = true;
    Ok(content)
}

/// Opens a workbook with calamine. Returns `None` for OpenDocument, whose sheets can only be read in order.
fn library<'l>(
    name: &'l str,
    format: Format,
    content: &'l [u8],
    wanted: &'l OpenSettings,
) -> Result<Option<Library<'l>>, Error> {
    let read = match format {
        Format::Xlsx => open_xlsx,
        Format::Xlsb => xlsb::read,
        Format::Xls => xls::read,
        Format::Ods => return Ok(None),
    };
    read(name, content, wanted).map(Some)
}

/// Returns the name and text of the selected sheet.
fn extract_sheet(
    name: &str,
    book: &Book,
    taken: &mut Taken,
    wanted: &OpenSettings,
) -> Result<(String, Arc<[u8]>), Error> {
    let content = checked_content(name, book, taken, wanted)?;
    let Some((all, mut read)) = library(name, book.format, &content, wanted)? else {
        let (sheet, text) = ods::read(name, &content, wanted)?;
        return book.finish(taken, name, &sheet, text).map(|text| (sheet, text));
    };
    taken.sheets = all;
    let (sheet, text) = choose(name, &taken.sheets, wanted, &mut read)?;
    let is_second = !taken.texts.is_empty() && !std::mem::replace(&mut taken.is_read_ahead, true);
    let text = book.finish(taken, name, &sheet, text)?;
    // A caller that asks for a second sheet probably reads them all. Errors in other sheets are reported when those are
    // requested.
    for other in if is_second { names(name, &taken.sheets, &OpenSettings::default())? } else { Vec::new() } {
        if taken.has_room() && !taken.texts.contains_key(&other) {
            let Ok(Ok(text)) = catch_unwind(AssertUnwindSafe(|| read(&other))) else { break };
            _ = (!text.is_empty()).then(|| book.finish(taken, name, &other, text));
        }
    }
    Ok((sheet, text))
}

/// Returns the error for an unreadable workbook.
pub(super) fn broken(name: &str, format: Format, why: &dyn ToMessage) -> Error {
    Error::new(ErrorKind::Broken, name, msg!("workbook-damaged", format = format.name(), why))
        .help(msg!("hint-save-again"))
}

fn open_xlsx<'l>(name: &'l str, content: &'l [u8], wanted: &'l OpenSettings) -> Result<Library<'l>, Error> {
    let failed = move |error: XlsxError| broken(name, Format::Xlsx, &error.to_string());
    let (mut book, mut parts) = (Xlsx::new(Cursor::new(content)).map_err(failed)?, xlsx::Parts::from_xlsx(content));
    let all = book.sheets_metadata().to_vec();
    let read = move |sheet: &str| {
        let marks = parts.as_mut().and_then(|parts| parts.marks(sheet)).unwrap_or_default();
        let (mut text, mut cells) =
            (SheetText::new(wanted, marks.layout), book.worksheet_cells_reader(sheet).map_err(failed)?);
        while let Some(cell) = cells.next_cell().map_err(failed)? {
            let (row, column) = cell.get_position();
            let footnoted = marks.footnoted.get(&(row, column)).map(Into::into);
            text.put(name, row, column, &footnoted.unwrap_or_else(|| cell::text(cell.get_value())))?;
        }
        marks.formulas.into_iter().for_each(|(row, column)| text.unseen.add_formula(row, column));
        text.unseen.zeros = marks.zeros;
        Ok(text)
    };
    Ok((all, Box::new(read)))
}

fn is_hidden(sheet: &Sheet) -> bool {
    sheet.typ == SheetType::WorkSheet && sheet.visible != SheetVisible::Visible
}

/// Returns the candidate sheets, in order.
fn names(name: &str, sheets: &[Sheet], wanted: &OpenSettings) -> Result<Vec<String>, Error> {
    let tables = || sheets.iter().filter(|sheet| sheet.typ == SheetType::WorkSheet);
    let visible = tables().filter(|sheet| sheet.visible == SheetVisible::Visible).map(|sheet| sheet.name.clone());
    if let Some(asked) = &wanted.sheet {
        let all: Vec<&str> = tables().map(|sheet| sheet.name.as_str()).collect();
        return one_of(name, asked, &all).map(|sheet| vec![sheet]).map_err(|error| error.sheets(visible.collect()));
    }
    Ok(visible.collect())
}

/// Finds the requested sheet.
pub(super) fn one_of(name: &str, asked: &str, all: &[&str]) -> Result<String, Error> {
    if all.contains(&asked) {
        return Ok(asked.to_owned());
    }
    let listed = all.iter().map(|sheet| format!("`{sheet}`")).collect::<Vec<_>>().join(", ");
    let meant = did_you_mean(asked, all.iter().copied());
    Err(Error::new(ErrorKind::Setting, name, msg!("sheet-not-found", asked)).help(msg!(
        "hint-known-sheets",
        meant,
        listed
    )))
}

/// Selects the requested sheet, or else the first that has more than notes.
fn choose(
    name: &str,
    all: &[Sheet],
    wanted: &OpenSettings,
    mut text: impl FnMut(&str) -> Result<SheetText, Error>,
) -> Result<(String, SheetText), Error> {
    let sheets = names(name, all, wanted)?;
    let mut chosen: Option<(String, SheetText)> = None;
    let mut alike = Vec::new();
    for sheet in sheets {
        let text = text(&sheet)?;
        match &chosen {
            _ if text.is_empty() => {}
            None => chosen = Some((sheet, text)),
            Some((_, first)) if first.may_be_notes_to(&text) => chosen = Some((sheet, text)),
            // A sheet for each contest has the same stations and other candidates.
            Some((_, first)) if first.begins_with() == text.begins_with() && text.begins_with().1 => alike.push(sheet),
            Some(_) => {}
        }
    }
    if let (Some((first, _)), false) = (&chosen, alike.is_empty()) {
        let message = msg!("sheets-ambiguous", first, others = alike.join("`, `"));
        let sheets = std::iter::once(first).chain(&alike).cloned().collect();
        return Err(Error::new(ErrorKind::Setting, name, message).sheets(sheets).help(msg!("hint-source-per-sheet")));
    }
    chosen.ok_or_else(|| Error::new(ErrorKind::Empty, name, msg!("workbook-empty")))
}
