//! Sanitises an `.xls` workbook before calamine reads it.
//!
//! calamine copies a shared string for every cell that uses it, and decodes formulas, where a few bytes can take hours.
//! A file of a few kilobytes could therefore hang the program. Such files are rejected here, and formulas are removed
//! so that only their cached results are read.

use std::collections::BTreeSet;
use std::io::Cursor;

use calamine::{Reader, Xls, XlsOptions};
use saylau_i18n::message::msg;

use super::cell::owned_text;
use super::compound::Refusal::{self, Broken, TooLarge};
use super::compound::{TRUNCATED, size, u16_at, u32_at, workbook};
use super::text::{Layout, SheetText};
use super::xls_strings::shared_texts;
use super::{Format, Library, broken};
use crate::error::Error;
use crate::opening::OpenSettings;
use crate::opening::bounded::too_large;

/// The memory that calamine allocates per cell, even an empty one.
const CELL_BYTES: u64 = 32;

/// Removes the formulas from a workbook. Rejects one that would hang calamine, or whose strings would exceed `most`
/// bytes.
pub(super) fn sanitise(name: &str, content: &mut [u8], most: u64) -> Result<(), Error> {
    let sanitised = clear_formulas(content).and_then(|()| {
        // Sectors can be shared, so a change may affect several places. Parse the modified bytes again.
        let stream = workbook(content)?;
        check_layout(&stream.bytes, most)
    });
    sanitised.map_err(|refusal| match refusal {
        Broken(why) => broken(name, Format::Xls, &why),
        TooLarge => too_large(name, most),
    })
}

/// Reads a sanitised workbook. calamine loads whole sheets into memory.
pub(super) fn read<'l>(name: &'l str, content: &'l [u8], wanted: &'l OpenSettings) -> Result<Library<'l>, Error> {
    let failed = move |error: calamine::XlsError| broken(name, Format::Xls, &error.to_string());
    let mut options = XlsOptions::default();
    options.max_cells = usize::try_from(wanted.max_text_bytes() / CELL_BYTES).unwrap_or(usize::MAX);
    let mut book = Xls::new_with_options(Cursor::new(content), options).map_err(failed)?;
    let (names, all, stream) = (book.sheet_names(), book.sheets_metadata().to_vec(), workbook(content).ok());
    let struck = stream.as_ref().map_or_default(|stream| Struck::parse(&stream.bytes));
    let read = move |sheet: &str| {
        let range = book.worksheet_range(sheet).map_err(failed)?;
        let number = names.iter().position(|other| other == sheet);
        let layout = number.and_then(|number| layout(&stream.as_ref()?.bytes, number, &struck)).unwrap_or_default();
        let (mut text, (top, left)) = (SheetText::new(wanted, layout), range.start().unwrap_or_default());
        for (row, column, cell) in range.used_cells() {
            let at = |from: u32, more: usize| from.saturating_add(u32::try_from(more).unwrap_or(u32::MAX));
            text.put(name, at(top, row), at(left, column), &owned_text(cell))?;
        }
        Ok(text)
    };
    Ok((all, Box::new(read)))
}

/// The indices of the cell formats and shared strings with a strikethrough font.
#[derive(Default)]
struct Struck {
    formats: BTreeSet<u32>,
    texts: BTreeSet<u32>,
}

impl Struck {
    fn parse(stream: &[u8]) -> Self {
        let all = |wanted| {
            cells(stream, 0).map_while(Result::ok).filter(move |(kind, ..)| *kind == wanted).map(|(_, data, _)| data)
        };
        // The format skips font index 4.
        let fonts = (0..4)
            .chain(5..=u16::MAX)
            .zip(all(FONT))
            .filter(|(_, font)| u16_at(font, 2).is_ok_and(|flags| flags & 8 > 0));
        let fonts: BTreeSet<u16> = fonts.map(|(number, _)| number).collect();
        let is_struck = |data: &[u8], at| u16_at(data, at).is_ok_and(|font| fonts.contains(&font));
        let formats = (0..).zip(all(FORMAT)).filter(|(_, format)| is_struck(format, 0));
        let texts = (0..)
            .zip(shared_texts(stream).unwrap_or_default())
            .filter(|(_, (_, runs))| runs.chunks(4).any(|run| is_struck(run, 2)));
        Self { formats: formats.map(|(number, _)| number).collect(), texts: texts.map(|(number, _)| number).collect() }
    }
}

/// Returns the layout of the sheet with this number.
fn layout(stream: &[u8], number: usize, struck: &Struck) -> Option<Layout> {
    let mut layout = Layout::default();
    for (kind, data, _) in cells(stream, *sheet_offsets(stream).ok()?.get(number)?).map_while(Result::ok) {
        let field = |offset| u16_at(data, offset).map_or(0, u32::from);
        match kind {
            ROW if field(12) & 0x20 > 0 => layout.rows.push(field(0)..field(0) + 1),
            COLUMNS if field(8) & 1 > 0 => layout.columns.push(field(0)..field(2) + 1),
            MERGED => {
                layout
                    .merged
                    .extend((2..data.len()).step_by(8).map(|at| [0, 2, 4, 6].map(|offset| field(at + offset))));
            }
            NUMBERS => {
                let cells = (field(2)..).zip((4..data.len().saturating_sub(2)).step_by(6));
                layout.struck.extend(
                    cells.filter(|(_, at)| struck.formats.contains(&field(*at))).map(|(column, _)| (field(0), column)),
                );
            }
            SHARED_LABEL if u32_at(data, 6).is_ok_and(|text| struck.texts.contains(&text)) => {
                _ = layout.struck.insert((field(0), field(2)));
            }
            SHARED_LABEL | FORMULA | NUMBER | SHORT_NUMBER if struck.formats.contains(&field(4)) => {
                _ = layout.struck.insert((field(0), field(2)));
            }
            _ => {}
        }
    }
    Some(layout)
}

/// Sets the length of every formula to zero.
fn clear_formulas(content: &mut [u8]) -> Result<(), Refusal> {
    let stream = workbook(content)?;
    let mut lengths = Vec::new();
    let mut read = 0;
    for place in sheet_offsets(&stream.bytes)? {
        let mut end = place;
        for record in cells(&stream.bytes, place) {
            let (kind, data, next) = record?;
            if kind == FORMULA && data.len() > FORMULA_LENGTH + 1 {
                lengths.push(next - data.len() + FORMULA_LENGTH);
            }
            end = next;
        }
        read += end - place;
        if read > stream.bytes.len() {
            return Err(OVERLAPPING_SHEETS);
        }
    }
    for offset in lengths.into_iter().flat_map(|offset| [offset, offset + 1]) {
        let place = stream.place(offset).ok_or(TRUNCATED)?;
        *content.get_mut(place).ok_or(TRUNCATED)? = 0;
    }
    Ok(())
}

/// Iterates over a stream's records, yielding the type, the data and the offset of the next record.
pub(super) fn records(stream: &[u8], from: usize) -> impl Iterator<Item = Result<(u16, &[u8], usize), Refusal>> {
    let mut offset = from;
    std::iter::from_fn(move || {
        if offset >= stream.len() {
            return None;
        }
        let record = || {
            let (kind, length) = (u16_at(stream, offset)?, usize::from(u16_at(stream, offset + 2)?));
            let start = offset + 4;
            Ok((kind, stream.get(start..start + length).ok_or(TRUNCATED)?, start + length))
        };
        let record = record();
        offset = record.as_ref().map_or(usize::MAX, |(_, _, next)| *next);
        Some(record)
    })
}

const BOF: u16 = 0x0809;
pub(super) const EOF: u16 = 0x000A;
const SHEET: u16 = 0x0085;
const ROW: u16 = 0x0208;
const COLUMNS: u16 = 0x007D;
const FONT: u16 = 0x0031;
const FORMAT: u16 = 0x00E0;
const MERGED: u16 = 0x00E5;
const NUMBER: u16 = 0x0203;
const SHORT_NUMBER: u16 = 0x027E;
const NUMBERS: u16 = 0x00BD;
const SHARED_LABEL: u16 = 0x00FD;
const FORMULA: u16 = 0x0006;
/// The offset of the length field in a formula record.
const FORMULA_LENGTH: usize = 20;

const OVERLAPPING_SHEETS: Refusal = Broken(msg!("xls-sheets-overlap"));

/// Returns the offsets of the sheets.
fn sheet_offsets(stream: &[u8]) -> Result<Vec<usize>, Refusal> {
    let mut places = Vec::new();
    for record in records(stream, 0) {
        match record? {
            (SHEET, data, _) => places.push(size(u32_at(data, 0)?)),
            (EOF, ..) => break,
            _ => {}
        }
    }
    if places.iter().any(|place| *place >= stream.len()) { Err(TRUNCATED) } else { Ok(places) }
}

/// Iterates over the records of the sheet at an offset. Records of embedded charts are yielded as empty and untyped.
fn cells(stream: &[u8], place: usize) -> impl Iterator<Item = Result<(u16, &[u8], usize), Refusal>> {
    let mut depth = 0_usize;
    records(stream, place).map_while(move |record| {
        let Ok((kind, _, next)) = record else { return Some(record) };
        match kind {
            BOF => depth += 1,
            // calamine also stops at an end marker that has no matching start.
            EOF if depth <= 1 => return None,
            EOF => depth -= 1,
            _ if depth <= 1 => return Some(record),
            _ => {}
        }
        Some(Ok((0, &[][..], next)))
    })
}

/// Checks that the sheets do not overlap, and that the copies of their strings fit within a size limit.
fn check_layout(stream: &[u8], most: u64) -> Result<(), Refusal> {
    let texts: Vec<u64> = shared_texts(stream)?.into_iter().map(|(length, _)| length).collect();
    let (mut read, mut taken) = (0, 0_u64);
    for place in sheet_offsets(stream)? {
        let (bytes, end) = sheet(stream, place, &texts)?;
        // Records shared by several sheets would be loaded once per sheet.
        read += end - place;
        if read > stream.len() {
            return Err(OVERLAPPING_SHEETS);
        }
        taken = taken.saturating_add(bytes);
        if taken > most {
            return Err(TooLarge);
        }
    }
    Ok(())
}

/// Returns the total size of the shared strings used by the sheet at an offset, and the sheet's end.
fn sheet(stream: &[u8], place: usize, texts: &[u64]) -> Result<(u64, usize), Refusal> {
    let (mut copied, mut end) = (0_u64, place);
    for record in cells(stream, place) {
        let (kind, data, next) = record?;
        end = next;
        match kind {
            FORMULA if data.get(FORMULA_LENGTH..FORMULA_LENGTH + 2) != Some(&[0, 0][..]) => {
                return Err(Broken(msg!("xls-formulas-overlap")));
            }
            SHARED_LABEL => copied = copied.saturating_add(texts.get(size(u32_at(data, 6)?)).copied().unwrap_or(0)),
            _ => {}
        }
    }
    Ok((copied, end))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::ErrorKind;
    use crate::opening::OpenSettings;

    const BOOK: &[u8] = include_bytes!("../../../../../fixtures/inputs/an-old-workbook/protocols.xls");

    fn refused(content: &[u8], most: u64) -> Option<(ErrorKind, String)> {
        let error = sanitise("book.xls", &mut content.to_vec(), most).err()?;
        Some((error.kind(), error.message().to_owned()))
    }

    #[test]
    fn valid_workbook_is_accepted() {
        assert_eq!(refused(BOOK, 1 << 20), None);
    }

    #[test]
    fn wide_characters_ignore_declared_code_page() {
        let text = |book: &[u8]| {
            crate::opening::whole(
                "book.xls",
                book.to_vec(),
                &OpenSettings::default(),
                &crate::opening::Workbooks::default(),
            )
            .unwrap()
            .content
        };
        let of_unicode = [0x42, 0, 2, 0, 0xB0, 4];
        let at = BOOK.windows(6).position(|bytes| bytes == of_unicode).unwrap();
        let mut book = BOOK.to_vec();
        book[at + 4..at + 6].copy_from_slice(&1252_u16.to_le_bytes());
        assert_eq!(String::from_utf8(text(&book)), String::from_utf8(text(BOOK)));
    }

    /// Builds a stream with one sheet of these records.
    fn stream(sheets: u8, records: &[(u16, &[u8])]) -> Vec<u8> {
        let mut stream = Vec::new();
        let mut put = |kind: u16, data: &[u8]| {
            stream.extend_from_slice(&kind.to_le_bytes());
            stream.extend_from_slice(&u16::try_from(data.len()).unwrap().to_le_bytes());
            stream.extend_from_slice(data);
        };
        let place = u32::from(sheets) * 10 + 4;
        for _ in 0..sheets {
            put(SHEET, &[&place.to_le_bytes()[..], &[0, 0]].concat());
        }
        put(EOF, &[]);
        put(BOF, &[0; 16]);
        for (kind, data) in records {
            put(*kind, data);
        }
        put(EOF, &[]);
        stream
    }

    #[test]
    fn cell_count_is_limited() {
        let read = |most| {
            read("book.xls", BOOK, &OpenSettings { max_bytes: Some(most), ..OpenSettings::default() })
                .map(drop)
                .map_err(|error| error.kind())
        };
        assert_eq!((read(1 << 20), read(10 * CELL_BYTES)), (Ok(()), Err(ErrorKind::Broken)));
    }

    #[test]
    fn detects_hidden_and_merged_cells() {
        let row = |row: u8, flags: u8| [row, 0, 0, 0, 3, 0, 0xFF, 0, 0, 0, 0, 0, flags, 1, 0x0F, 0];
        let columns = [2, 0, 3, 0, 0, 9, 0x0F, 0, 1, 0, 0, 0];
        let stream = stream(
            1,
            &[(COLUMNS, &columns), (ROW, &row(3, 0)), (ROW, &row(4, 0x20)), (MERGED, &[1, 0, 6, 0, 7, 0, 2, 0, 2, 0])],
        );
        let Layout { rows, columns, merged, .. } = layout(&stream, 0, &Struck::default()).unwrap();
        assert_eq!(merged, [[6, 7, 2, 2]]);
        assert_eq!([rows, columns].concat(), [4..5, 2..4]);
    }

    #[test]
    fn overlapping_sheets_are_rejected() {
        let cells = [(0x0203_u16, &[0_u8; 14][..]); 20];
        assert_eq!(check_layout(&stream(1, &cells), 100 * CELL_BYTES), Ok(()));
        assert_eq!(check_layout(&stream(9, &cells), 100 * CELL_BYTES), Err(OVERLAPPING_SHEETS));
    }

    #[test]
    fn shared_string_counts_once_per_cell() {
        let rows = (0..50_u8).map(|row| [row, 0, 0, 0, 0, 0, 0, 0, 0, 0]).collect::<Vec<_>>();
        let labels: Vec<(u16, &[u8])> = rows.iter().map(|label| (SHARED_LABEL, &label[..])).collect();
        let mut stream = stream(1, &labels);
        // Insert a table with one 1,000-character string after the first record, which gives the sheet's offset.
        let table = [&[0xFC, 0, 0xF3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0xE8, 3, 0][..], &[b'x'; 1000]].concat();
        let place = u32::from_le_bytes(stream[4..8].try_into().unwrap()) + u32::try_from(table.len()).unwrap();
        stream[4..8].copy_from_slice(&place.to_le_bytes());
        stream.splice(10..10, table);
        let taken = 50 * 3000;
        assert_eq!((check_layout(&stream, taken), check_layout(&stream, taken - 1)), (Ok(()), Err(TooLarge)));
    }

    #[test]
    fn formulas_are_removed_and_results_kept() {
        let mut formula = [0_u8; 40];
        formula[6..14].copy_from_slice(&7_f64.to_le_bytes());
        formula[FORMULA_LENGTH] = 18;
        let stream = stream(1, &[(FORMULA, &formula)]);
        assert!(matches!(check_layout(&stream, 1 << 20), Err(Broken(_))));
        let at = stream.len() - 4 - formula.len() + FORMULA_LENGTH;
        let mut emptied = stream.clone();
        emptied[at] = 0;
        assert_eq!(check_layout(&emptied, 1 << 20), Ok(()));
    }

    #[test]
    fn corrupt_bytes_never_panic_or_hang() {
        for at in 0..BOOK.len() {
            for byte in [0, 1, 0x7F, 0xFE, 0xFF] {
                let mut book = BOOK.to_vec();
                book[at] = byte;
                let _ = refused(&book, 1 << 20);
            }
            assert!(refused(&BOOK[..at], 1 << 20).is_some() || at > BOOK.len() - 512, "{at} bytes");
        }
    }
}
