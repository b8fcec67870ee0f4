//! Workbooks: one sheet of them as text.
//!
//! Whoever wrote the file, the library that takes it apart must not be trusted with it alone: what its archive holds is
//! unpacked once to see how much it is, and a panic in the library is an error of the file.

mod cell;
mod compound;
mod ods;
pub mod text;
pub mod unseen;
mod xls;
mod xls_texts;
mod xlsb;
mod xlsx;

use std::io::{Cursor, Read};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, PoisonError};

use calamine::{Reader, Sheet, SheetType, SheetVisible, Xlsb, Xlsx};
use saylau_tally::finding::ReadAs;
use saylau_tally::message::{ToMessage, say};

use super::archive::refuse_bomb;
use super::digested::{Digest, Digested};
use super::{MOST_TEXT, Opened, Seekable, Wanted, bounded, explain};
use crate::error::{Error, ErrorKind};
use crate::nearest::did_you_mean;
use crate::opening::workbook::cell::text;
use crate::opening::workbook::text::SheetText;
use crate::opening::workbook::xls::sanitise;
use crate::opening::workbook::xlsb::refuse_busy;

/// The format of a workbook.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Sheets as XML in an archive.
    Xlsx,
    /// Sheets as bytes in an archive.
    Xlsb,
    /// The format before these.
    Xls,
    /// OpenDocument.
    Ods,
}

impl Format {
    /// Its name in the record.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Xlsx => "xlsx",
            Self::Xlsb => "xlsb",
            Self::Xls => "xls",
            Self::Ods => "ods",
        }
    }
}

/// A sheet that was chosen, and its text.
type Chosen = (String, SheetText);

/// The text of a sheet that was taken out of a workbook.
#[derive(Clone)]
struct Taken {
    of: (Option<Digest>, Wanted),
    sheet: String,
    text: Arc<[u8]>,
}

impl Taken {
    /// Whether it is what is wanted of a workbook. The sheet that was chosen is asked for by its name afterwards.
    fn is(&self, (digest, wanted): &(Option<Digest>, Wanted)) -> bool {
        let by_name = Wanted { sheet: Some(self.sheet.clone()), ..self.of.1.clone() };
        self.of.0 == *digest && (self.of.1 == *wanted || by_name == *wanted)
    }
}

/// The last sheet: a file that nobody described is looked at several times, and taking a workbook apart is most of the work.
static LAST: Mutex<Option<Taken>> = Mutex::new(None);
/// The longest text that is kept for the next look.
const KEPT: usize = 64 << 20;

/// Opens a workbook: the sheet that is asked for, or the first that is not empty.
pub(super) fn open(name: &str, raw: Box<dyn Seekable>, format: Format, wanted: &Wanted) -> Result<Opened, Error> {
    if let Some(member) = &wanted.member {
        let message = say!("there is no member `{member}`: the file is a workbook");
        return Err(Error::new(ErrorKind::Setting, name, message).help(say!("name its sheet by `sheet = \"…\"`")));
    }
    if wanted.encoding.is_some() {
        return Err(Error::new(ErrorKind::Setting, name, say!("a workbook says itself what encoding it has"))
            .help(say!("leave out `encoding`")));
    }
    let most = wanted.max_bytes.unwrap_or(MOST_TEXT);
    let (file, stamp) = Digested::new(raw);
    let mut content = Vec::new();
    bounded::Bounded::new(file, most).read_to_end(&mut content).map_err(|error| explain(name, error))?;
    // Nothing is guessed of a workbook, whoever asks.
    let of = (stamp.take(), Wanted { guesses: false, ..wanted.clone() });
    let last = LAST.lock().unwrap_or_else(PoisonError::into_inner).clone();
    let taken = match last.filter(|last| last.is(&of)) {
        Some(last) => last,
        None => take_apart(name, content, format, of)?,
    };
    let read_as = ReadAs { container: Some(format.name().to_owned()), part: Some(taken.sheet), ..ReadAs::default() };
    Ok(Opened { text: Box::new(Cursor::new(taken.text)), read_as: Some(read_as), stamp })
}

fn take_apart(name: &str, mut content: Vec<u8>, format: Format, of: (Option<Digest>, Wanted)) -> Result<Taken, Error> {
    let wanted = &of.1;
    let most = wanted.max_bytes.unwrap_or(MOST_TEXT);
    match format {
        Format::Xls => sanitise(name, &mut content, most)?,
        Format::Xlsx | Format::Xlsb | Format::Ods => refuse_bomb(name, &content, most)?,
    }
    if format == Format::Xlsb {
        refuse_busy(name, &content)?;
    }
    let chosen = catch_unwind(AssertUnwindSafe(|| read(name, &content, format, wanted, most)));
    let (sheet, mut text) = chosen.map_err(|_| broken(name, format, &say!("it cannot be read")))??;
    text.take_unseen().keep(of.0.as_ref().map_or("", |digest| &digest.sha256), &sheet);
    let taken = Taken { sheet, text: text.finish(name)?.into_bytes().into(), of };
    if taken.text.len() <= KEPT {
        *LAST.lock().unwrap_or_else(PoisonError::into_inner) = Some(taken.clone());
    }
    Ok(taken)
}

/// The error about a workbook that cannot be read.
pub(super) fn broken(name: &str, format: Format, why: &dyn ToMessage) -> Error {
    Error::new(ErrorKind::Broken, name, say!("the {} workbook is broken: {why}", format.name()))
        .help(say!("save it again in a spreadsheet program, or as CSV"))
}

fn read(name: &str, content: &[u8], format: Format, wanted: &Wanted, most: u64) -> Result<Chosen, Error> {
    let failed = |error: &dyn std::fmt::Display| broken(name, format, &error.to_string());
    let (bytes, content) = (content, Cursor::new(content));
    match format {
        Format::Xlsx => {
            let mut book = Xlsx::new(content).map_err(|error| failed(&error))?;
            choose(name, book.sheets_metadata().to_vec(), wanted, |sheet| {
                let (mut text, marks) =
                    (SheetText::new(wanted.delimiter, most), xlsx::marks(bytes, sheet).unwrap_or_default());
                let mut cells = book.worksheet_cells_reader(sheet).map_err(|error| failed(&error))?;
                while let Some(cell) = cells.next_cell().map_err(|error| failed(&error))? {
                    let (row, column) = cell.get_position();
                    let footnoted = marks.footnoted.get(&(row, column)).map(Into::into);
                    text.put(name, row, column, &footnoted.unwrap_or_else(|| self::text(cell.get_value())))?;
                }
                marks.formulas.into_iter().for_each(|(row, column)| text.unseen.add_formula(row, column));
                text.hidden = marks.hidden;
                Ok(text)
            })
        }
        Format::Ods => crate::opening::workbook::ods::read(name, content, wanted, most),
        Format::Xlsb => {
            let mut book = Xlsb::new(content).map_err(|error| failed(&error))?;
            choose(name, book.sheets_metadata().to_vec(), wanted, |sheet| {
                let mut text = SheetText::new(wanted.delimiter, most);
                let mut cells = book.worksheet_cells_reader(sheet).map_err(|error| failed(&error))?;
                while let Some(cell) = cells.next_cell().map_err(|error| failed(&error))? {
                    let (row, column) = cell.get_position();
                    text.put(name, row, column, &self::text(cell.get_value()))?;
                }
                Ok(text)
            })
        }
        Format::Xls => xls::read(name, bytes, wanted, most),
    }
}

/// The sheets that may be meant, in their order.
fn names(name: &str, sheets: &[Sheet], wanted: &Wanted) -> Result<Vec<String>, Error> {
    let tables = || sheets.iter().filter(|sheet| sheet.typ == SheetType::WorkSheet);
    let visible = tables().filter(|sheet| sheet.visible == SheetVisible::Visible).map(|sheet| sheet.name.clone());
    if let Some(asked) = &wanted.sheet {
        let all: Vec<&str> = tables().map(|sheet| sheet.name.as_str()).collect();
        return one_of(name, asked, &all).map(|sheet| vec![sheet]).map_err(|error| error.sheets(visible.collect()));
    }
    Ok(visible.collect())
}

/// The sheet that is asked for, among those there are.
pub(super) fn one_of(name: &str, asked: &str, all: &[&str]) -> Result<String, Error> {
    if all.contains(&asked) {
        return Ok(asked.to_owned());
    }
    let listed = all.iter().map(|sheet| format!("`{sheet}`")).collect::<Vec<_>>().join(", ");
    let meant = did_you_mean(asked, all.iter().copied());
    Err(Error::new(ErrorKind::Setting, name, say!("there is no sheet `{asked}`"))
        .help(say!("{meant}the sheets are: {listed}")))
}

/// The sheet that is wanted, or the first with anything in it but notes.
#[expect(clippy::needless_pass_by_value, reason = "`text` needs the workbook that the list is part of")]
fn choose(
    name: &str,
    all: Vec<Sheet>,
    wanted: &Wanted,
    mut text: impl FnMut(&str) -> Result<SheetText, Error>,
) -> Result<Chosen, Error> {
    let sheets = names(name, &all, wanted)?;
    let mut chosen: Option<Chosen> = None;
    let mut alike = Vec::new();
    for sheet in sheets {
        let text = text(&sheet)?;
        match &chosen {
            _ if text.is_empty() => {}
            None => chosen = Some((sheet, text)),
            Some((_, first)) if first.are_notes_to(&text) => chosen = Some((sheet, text)),
            // A sheet for each contest has the same stations and other candidates.
            Some((_, first)) if first.begins_with() == text.begins_with() && text.begins_with().1 => alike.push(sheet),
            Some(_) => {}
        }
    }
    if let (Some((first, _)), false) = (&chosen, alike.is_empty()) {
        let message = say!("the sheets `{first}` and `{}` begin with the same column", alike.join("`, `"));
        let sheets = std::iter::once(first).chain(&alike).cloned().collect();
        return Err(Error::new(ErrorKind::Setting, name, message).sheets(sheets).help(
            say!("to count them all, write a source for each, with `sheet = \"…\"`; to look at one of them, name it with --sheet"),
        ));
    }
    if let Some((sheet, mut text)) = chosen {
        let hidden =
            all.iter().filter(|other| other.typ == SheetType::WorkSheet && other.visible != SheetVisible::Visible);
        text.unseen.sheets = hidden.map(|other| other.name.clone()).filter(|other| *other != sheet).collect();
        return Ok((sheet, text));
    }
    Err(Error::new(ErrorKind::Empty, name, say!("there is nothing in the sheets of the workbook")))
}
