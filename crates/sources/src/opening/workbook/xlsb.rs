//! Validates an `.xlsb` workbook before calamine reads it.
//!
//! calamine decodes the formula of every defined name in quadratic time. Excel limits a formula to 16 KB, but one of
//! several megabytes compresses to a few kilobytes and would take days.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read};
use std::ops::RangeInclusive;

use calamine::{Reader, Xlsb, XlsbError};
use saylau_i18n::message::msg;
use zip::ZipArchive;

use super::compound::{size, u32_at};
use super::text::{Layout, SheetText};
use super::xlsx::Parts;
use super::{Format, Library, broken, cell};
use crate::error::Error;
use crate::opening::OpenSettings;

/// The limit on the bytes moved while decoding all formulas, which is a few seconds of work.
const MAX_MOVED_BYTES: u64 = 1 << 36;

const ROW: u16 = 0x0000;
/// The records of cells with a value, which begin with their column and format.
const CELLS: RangeInclusive<u16> = 0x0002..=0x000B;
const NAME: u16 = 0x0027;
const FONT: u16 = 0x002B;
const FORMAT: u16 = 0x002F;
const COLUMNS: u16 = 0x003C;
const SHEET: u16 = 0x009C;
const MERGED: u16 = 0x00B0;
const CELL_FORMATS: u16 = 0x0269;

/// Rejects a workbook whose defined names would take too long to decode.
pub(super) fn check_name_formulas(name: &str, content: &[u8]) -> Result<(), Error> {
    let failed = |why: &dyn std::fmt::Display| broken(name, Format::Xlsb, &why.to_string());
    let mut zip = ZipArchive::new(Cursor::new(content)).map_err(|error| failed(&error))?;
    for index in 0..zip.len() {
        let mut file = zip.by_index(index).map_err(|error| failed(&error))?;
        if !String::from_utf8_lossy(file.name_raw()).to_ascii_lowercase().ends_with("workbook.bin") {
            continue;
        }
        let mut records = Vec::new();
        file.read_to_end(&mut records).map_err(|error| failed(&error))?;
        if moved(&records) > MAX_MOVED_BYTES {
            return Err(broken(name, Format::Xlsb, &msg!("xls-names-too-long")));
        }
    }
    Ok(())
}

/// Returns the number of bytes that decoding all defined names would move.
fn moved(member: &[u8]) -> u64 {
    records(member, NAME).map(|name| name.len() as u64).fold(0, |moved, length| moved.saturating_add(length * length))
}

/// Reads a validated workbook.
pub(super) fn read<'l>(name: &'l str, content: &'l [u8], wanted: &'l OpenSettings) -> Result<Library<'l>, Error> {
    let failed = move |error: XlsbError| broken(name, Format::Xlsb, &error.to_string());
    let (mut book, mut parts) = (Xlsb::new(Cursor::new(content)).map_err(failed)?, Parts::from_xlsb(content, sheets));
    let all = book.sheets_metadata().to_vec();
    let struck =
        parts.as_mut().and_then(|parts| parts.member("xl/styles.bin")).map_or_default(|styles| struck_formats(&styles));
    let read = move |sheet: &str| {
        let layout = parts.as_mut().and_then(|parts| Some(layout(&parts.cells(sheet)?, &struck))).unwrap_or_default();
        let (mut text, mut cells) =
            (SheetText::new(wanted, layout), book.worksheet_cells_reader(sheet).map_err(failed)?);
        while let Some(cell) = cells.next_cell().map_err(failed)? {
            let (row, column) = cell.get_position();
            text.put(name, row, column, &cell::text(cell.get_value()))?;
        }
        Ok(text)
    };
    Ok((all, Box::new(read)))
}

/// Returns each sheet's relationship ID by name.
fn sheets(workbook: &[u8]) -> BTreeMap<String, String> {
    let sheet = |record: &[u8]| {
        let (relationship, rest) = wide_text(record.get(8..)?)?;
        Some((wide_text(rest)?.0, relationship))
    };
    records(workbook, SHEET).filter_map(sheet).collect()
}

/// Parses a leading UTF-16 string, and returns it with the remaining bytes.
fn wide_text(bytes: &[u8]) -> Option<(String, &[u8])> {
    let (text, rest) = bytes.get(4..)?.split_at_checked(size(u32_at(bytes, 0).ok()?).checked_mul(2)?)?;
    Some((encoding_rs::UTF_16LE.decode_without_bom_handling(text).0.into_owned(), rest))
}

/// Returns the numbers of the cell formats whose font is struck out.
fn struck_formats(styles: &[u8]) -> BTreeSet<u32> {
    let fonts: Vec<bool> =
        records(styles, FONT).map(|font| font.get(2).is_some_and(|flags| flags & 0x08 > 0)).collect();
    let formats = all_records(styles).skip_while(|(kind, _)| *kind != CELL_FORMATS).filter(|(kind, _)| *kind == FORMAT);
    let is_struck =
        |format: &[u8]| u32_at(format, 4).is_ok_and(|fields| fonts.get(fields as usize & 0xFFFF) == Some(&true));
    (0..).zip(formats).filter(|(_, (_, format))| is_struck(format)).map(|(number, _)| number).collect()
}

fn struck_cells(cells: &[u8], formats: &BTreeSet<u32>) -> BTreeSet<(u32, u32)> {
    let (mut struck, mut row) = (BTreeSet::new(), 0);
    for (kind, record) in all_records(cells) {
        match (kind, u32_at(record, 0), u32_at(record, 4)) {
            (ROW, Ok(number), _) => row = number,
            (_, Ok(column), Ok(format)) if CELLS.contains(&kind) && formats.contains(&(format & 0x00FF_FFFF)) => {
                struck.insert((row, column));
            }
            _ => {}
        }
    }
    struck
}

fn layout(cells: &[u8], struck: &BTreeSet<u32>) -> Layout {
    let range = |record: &[u8], last| Some(u32_at(record, 0).ok()?..u32_at(record, last).ok()?.checked_add(1)?);
    let all = |kind, (at, flag): (usize, u8), last| {
        let hidden = records(cells, kind).filter(|record| record.get(at).is_some_and(|flags| flags & flag > 0));
        hidden.filter_map(|record| range(record, last)).collect()
    };
    let merged = records(cells, MERGED).map(|record| [0, 4, 8, 12].map(|at| u32_at(record, at).unwrap_or(0))).collect();
    let mut rows: Vec<_> = all(ROW, (11, 0x10), 0);
    rows.extend(
        records(cells, ROW)
            .filter(|record| record.get(8..10) == Some(&[0, 0]) && record.get(11).is_some_and(|flags| flags & 0x20 > 0))
            .filter_map(|record| range(record, 0)),
    );
    Layout { rows, columns: all(COLUMNS, (16, 1), 4), merged, struck: struck_cells(cells, struck) }
}

/// Returns the records of type `kind` in an archive member.
fn records(member: &[u8], kind: u16) -> impl Iterator<Item = &[u8]> {
    all_records(member).filter_map(move |(own, record)| (own == kind).then_some(record))
}

fn all_records(mut member: &[u8]) -> impl Iterator<Item = (u16, &[u8])> {
    std::iter::from_fn(move || {
        let (kind, length) = head(&mut member)?;
        let record;
        (record, member) = member.split_at_checked(usize::try_from(length).ok()?)?;
        Some((kind, record))
    })
}

/// Reads the type and length of the next record.
fn head(records: &mut &[u8]) -> Option<(u16, u64)> {
    let mut next = || {
        let (first, rest) = records.split_first()?;
        *records = rest;
        Some(*first)
    };
    let first = next()?;
    let kind = if first < 0x80 { u16::from(first) } else { u16::from(first & 0x7F) | u16::from(next()? & 0x7F) << 7 };
    let mut length = 0;
    for group in 0..4 {
        let byte = next()?;
        length |= u64::from(byte & 0x7F) << (7 * group);
        if byte < 0x80 {
            break;
        }
    }
    Some((kind, length))
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use saylau_testing::Like;
    use zip::ZipWriter;
    use zip::write::SimpleFileOptions;

    use super::*;

    /// Builds a record shorter than 128 bytes.
    fn record(kind: &[u8], fields: &[u32]) -> Vec<u8> {
        let bytes: Vec<u8> = fields.iter().flat_map(|field| field.to_le_bytes()).collect();
        [kind, &[u8::try_from(bytes.len()).unwrap()], &bytes].concat()
    }

    #[test]
    fn detects_hidden_and_merged_cells() {
        let rows = [record(&[0], &[3, 0, 0x012C]), record(&[0], &[4, 0, 0x1000_012C])];
        let Layout { rows, columns, .. } =
            layout(&[record(&[0x3C], &[2, 3, 9, 0, 1]), rows.concat()].concat(), &BTreeSet::new());
        assert_eq!([rows, columns].concat(), [4..5, 2..4]);
        assert_eq!(layout(&record(&[0xB0, 0x01], &[6, 7, 2, 2]), &BTreeSet::new()).merged, [[6, 7, 2, 2]]);
        let sheet = record(&[0x9C, 0x01], &[0, 1, 2, 0x0031_0072, 2, 0x0042_0041]);
        assert_eq!(sheets(&sheet), [("AB".to_owned(), "r1".to_owned())].into());
    }

    #[test]
    fn only_oversized_name_formula_is_rejected() {
        let book = |formula: usize| {
            let mut records = vec![0x83, 0x01, 0x00];
            records.push(0x27);
            records.extend([0, 7, 14].map(|bits| (formula >> bits & 0x7F).to_le_bytes()[0] | 0x80));
            records.push((formula >> 21).to_le_bytes()[0]);
            records.resize(records.len() + formula, 0x12);
            records.extend([0x84, 0x01, 0x00]);
            let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
            zip.start_file("xl/workbook.bin", SimpleFileOptions::default()).unwrap();
            zip.write_all(&records).unwrap();
            zip.finish().unwrap().into_inner()
        };
        let endless = book(8 << 20);
        assert!(endless.len() < 1 << 16, "{}", endless.len());
        assert!(
            check_name_formulas("book.xlsb", &endless).unwrap_err().message().contains_like("@xls-names-too-long()")
        );
        assert!(check_name_formulas("book.xlsb", &book(16 << 10)).is_ok());
    }

    #[test]
    fn finds_struck_cells() {
        let fonts = [[0x2B, 4, 0, 0, 0, 0], [0x2B, 4, 0, 0, 8, 0]].concat();
        let format = |font: u8| [0x2F, 8, 0, 0, 0, 0, font, 0, 0, 0];
        let styles = [&fonts[..], &format(1), &[0xE9, 0x04, 0], &format(0), &format(1)].concat();
        let cell = |column: u8, format: u8| [0x02, 8, column, 0, 0, 0, format, 0, 0, 0];
        let cells = [&[0, 4, 6, 0, 0, 0][..], &cell(1, 0), &cell(2, 1)].concat();
        assert_eq!(struck_cells(&cells, &struck_formats(&styles)), [(6, 2)].into());
    }
}
