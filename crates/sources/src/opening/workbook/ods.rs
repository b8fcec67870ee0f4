//! A streaming reader for OpenDocument workbooks.
//!
//! Cells and rows have repeat counts, so a few bytes can describe an arbitrarily large sheet. Rows are written one at a
//! time to a size-limited text.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Cursor};
use std::ops::Range;

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesRef, BytesStart, Event};
use saylau_i18n::message::{ToMessage, msg};
use zip::ZipArchive;

use super::cell::{boolean, number};
use super::one_of;
use super::text::{Layout, SheetText};
use super::unseen::{HiddenContent, with_footnotes};
use crate::error::{Error, ErrorKind};
use crate::opening::OpenSettings;

/// Reads the requested sheet, or the first non-empty one. Returns its name and text.
pub(super) fn read(name: &str, content: &[u8], wanted: &OpenSettings) -> Result<(String, SheetText), Error> {
    let is_selected = |sheet: &str, is_hidden: bool| wanted.sheet.as_ref().map_or(!is_hidden, |asked| asked == sheet);
    let found = search(name, content, wanted, &is_selected)?;
    let empty = || Error::new(ErrorKind::Empty, name, msg!("workbook-empty"));
    if let Some((sheet, mut text)) = found.chosen {
        text.unseen.sheets = found.hidden;
        return if text.is_empty() { Err(empty()) } else { Ok((sheet, text)) };
    }
    if let Some(asked) = &wanted.sheet {
        one_of(name, asked, &found.others.iter().map(String::as_str).collect::<Vec<_>>())
            .map_err(|error| error.sheets(found.visible()))?;
    }
    Err(empty())
}

/// Returns the names of the visible sheets.
pub(super) fn names(content: &[u8], wanted: &OpenSettings) -> Result<Vec<String>, Error> {
    Ok(search("", content, wanted, &|_, _| false)?.visible())
}

/// The matching sheet, and the names of the sheets that were skipped.
#[derive(Default)]
struct Found {
    chosen: Option<(String, SheetText)>,
    others: Vec<String>,
    hidden: Vec<String>,
}

impl Found {
    fn visible(&self) -> Vec<String> {
        self.others.iter().filter(|sheet| !self.hidden.contains(sheet)).cloned().collect()
    }
}

/// Reads the first sheet that `is_selected` accepts, given its name and whether it is hidden.
fn search(
    name: &str,
    content: &[u8],
    wanted: &OpenSettings,
    is_selected: &dyn Fn(&str, bool) -> bool,
) -> Result<Found, Error> {
    let mut zip = ZipArchive::new(Cursor::new(content)).map_err(damaged(name))?;
    let file = zip.by_name("content.xml").map_err(damaged(name))?;
    let mut xml = Reader::from_reader(BufReader::new(file));
    xml.config_mut().expand_empty_elements = true;
    Sheets {
        name,
        xml,
        buffer: Vec::new(),
        wanted,
        hidden: BTreeSet::new(),
        raised: BTreeSet::new(),
        struck: BTreeSet::new(),
    }
    .search(is_selected)
}

/// Returns a function that converts an error from reading the workbook `name`.
fn damaged<E: ToString>(name: &str) -> impl Fn(E) -> Error {
    move |error| broken(name, &error.to_string())
}

fn broken(name: &str, why: &dyn ToMessage) -> Error {
    Error::new(ErrorKind::Broken, name, msg!("ods-damaged", why)).help(msg!("hint-save-again"))
}

/// A cell being parsed.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Cell {
    kind: String,
    value: String,
    text: String,
    is_error: bool,
    /// Whether the cell has a formula but no value.
    lacks_value: bool,
    has_drawing: bool,
    is_struck: bool,
    /// The ranges of superscript text.
    raised: Vec<(usize, usize)>,
}

impl Cell {
    fn from_element(start: &BytesStart) -> Result<Self, quick_xml::Error> {
        let value = |key: &str| attribute(start, key).map(Option::unwrap_or_default);
        let kind = value("office:value-type")?;
        let key = match kind.as_str() {
            "date" => "office:date-value",
            "boolean" => "office:boolean-value",
            "string" => "office:string-value",
            _ => "office:value",
        };
        let (is_error, lacks_value) =
            (value("calcext:value-type")? == "error", kind.is_empty() && !value("table:formula")?.is_empty());
        Ok(Self { value: value(key)?, is_error, lacks_value, kind, ..Self::default() })
    }

    /// Returns the displayed text of the cell.
    fn shown(self) -> String {
        match self.kind.as_str() {
            _ if self.is_error => self.text,
            "float" | "percentage" | "currency" => self.value.parse().map_or(self.value, number),
            "date" => self.value.replace('T', " "),
            "boolean" => boolean(self.value == "true").to_owned(),
            "string" if !self.value.is_empty() => self.value,
            _ => self.footnoted().unwrap_or(self.text),
        }
    }

    fn footnoted(&self) -> Option<String> {
        let is_raised = |at: usize| self.raised.iter().any(|(start, end)| (*start..*end).contains(&at));
        let letters = if self.raised.is_empty() { "" } else { &self.text }.char_indices();
        with_footnotes(&letters.map(|(at, letter)| (letter.to_string(), is_raised(at))).collect::<Vec<_>>())
    }
}

struct Sheets<'a, R> {
    name: &'a str,
    xml: Reader<R>,
    buffer: Vec<u8>,
    wanted: &'a OpenSettings,
    /// The styles of hidden sheets.
    hidden: BTreeSet<String>,
    /// The styles of superscript text.
    raised: BTreeSet<String>,
    /// The styles of cells and text that are struck out.
    struck: BTreeSet<String>,
}

impl<R: BufRead> Sheets<'_, R> {
    fn search(mut self, is_selected: &dyn Fn(&str, bool) -> bool) -> Result<Found, Error> {
        let mut style = String::new();
        let mut found = Found::default();
        loop {
            match self.next()? {
                Event::Start(start) => match start.name().as_ref() {
                    "style:style" => style = self.attribute(&start, "style:name")?.unwrap_or_default(),
                    "style:table-properties"
                        if self.attribute(&start, "table:display")?.as_deref() == Some("false") =>
                    {
                        self.hidden.insert(style.clone());
                    }
                    "style:text-properties" => {
                        if self.attribute(&start, "style:text-line-through-style")?.is_some_and(|line| line != "none") {
                            self.struck.insert(style.clone());
                        }
                        let position = self.attribute(&start, "style:text-position")?.unwrap_or_default();
                        if position.starts_with("super") || position.starts_with(|first| ('1'..='9').contains(&first)) {
                            self.raised.insert(style.clone());
                        }
                    }
                    "table:table" => {
                        let sheet = self.attribute(&start, "table:name")?.unwrap_or_default();
                        let styled = self.attribute(&start, "table:style-name")?.unwrap_or_default();
                        let is_hidden = self.hidden.contains(&styled);
                        let selected = found.chosen.is_none() && is_selected(&sheet, is_hidden);
                        let text = self.sheet(selected)?;
                        if selected && (self.wanted.sheet.is_some() || !text.is_empty()) {
                            found.chosen = Some((sheet, text));
                            // The other sheets are read only for their names.
                            if self.hidden.is_empty() {
                                break;
                            }
                            continue;
                        }
                        found.hidden.extend(is_hidden.then(|| sheet.clone()));
                        found.others.push(sheet);
                    }
                    _ => {}
                },
                Event::Eof => break,
                _ => {}
            }
        }
        Ok(found)
    }

    fn next(&mut self) -> Result<Event<'static>, Error> {
        self.buffer.clear();
        let event = self.xml.read_event_into(&mut self.buffer).map_err(damaged(self.name))?;
        Ok(event.into_owned())
    }

    fn attribute(&self, start: &BytesStart, key: &str) -> Result<Option<String>, Error> {
        attribute(start, key).map_err(damaged(self.name))
    }

    /// Returns the repeat count of a cell or row.
    fn repeated(&self, start: &BytesStart, key: &str) -> Result<u32, Error> {
        match self.attribute(start, key)? {
            None => Ok(1),
            Some(number) => number.parse().map_err(|_| broken(self.name, &msg!("ods-invalid-repeat", number))),
        }
    }

    /// Returns whether the style that an attribute names is struck out, or `None` if there is no such attribute.
    fn is_struck(&self, start: &BytesStart, key: &str) -> Result<Option<bool>, Error> {
        Ok(self.attribute(start, key)?.map(|style| self.struck.contains(&style)))
    }

    /// Returns whether a row or column is collapsed or filtered out.
    fn is_hidden(&self, start: &BytesStart) -> Result<bool, Error> {
        Ok(matches!(self.attribute(start, "table:visibility")?.as_deref(), Some("collapse" | "filter")))
    }

    /// Reads a sheet to its end, and collects its text only if it is selected.
    fn sheet(&mut self, selected: bool) -> Result<SheetText, Error> {
        let mut text = SheetText::new(self.wanted, Layout::default());
        // The columns whose cells are struck out, unless they have a style of their own.
        let mut struck = Vec::new();
        let (mut row, mut column) = (0_u32, 0_u32);
        loop {
            match self.next()? {
                Event::Start(start) if start.name().as_ref() == "table:table-column" => {
                    let next = column.saturating_add(self.repeated(&start, "table:number-columns-repeated")?);
                    text.layout.columns.extend(self.is_hidden(&start)?.then_some(column..next));
                    struck.extend(
                        (self.is_struck(&start, "table:default-cell-style-name")? == Some(true))
                            .then_some(column..next),
                    );
                    column = next;
                }
                Event::Start(start) if start.name().as_ref() == "table:table-row" => {
                    let repeated = self.repeated(&start, "table:number-rows-repeated")?;
                    text.layout.rows.extend(self.is_hidden(&start)?.then_some(row..row.saturating_add(repeated)));
                    let cells = self.row(row, &struck, &mut text.unseen)?;
                    // An empty row may be repeated to the end of the sheet.
                    for again in 0..if cells.is_empty() || !selected { 0 } else { repeated } {
                        self.put(&mut text, row.saturating_add(again), &cells)?;
                    }
                    row = row.saturating_add(repeated);
                }
                Event::End(end) if end.name().as_ref() == "table:table" => return Ok(text),
                Event::Eof => return Err(broken(self.name, &msg!("ods-truncated-sheet"))),
                _ => {}
            }
        }
    }

    fn put(&self, text: &mut SheetText, row: u32, cells: &[(u32, u32, String)]) -> Result<(), Error> {
        for (column, repeated, cell) in cells {
            for again in 0..*repeated {
                text.put(self.name, row, column.saturating_add(again), cell)?;
            }
        }
        Ok(())
    }

    /// Reads the non-empty cells of a row: their column, repeat count and text.
    fn row(
        &mut self,
        row: u32,
        struck: &[Range<u32>],
        unseen: &mut HiddenContent,
    ) -> Result<Vec<(u32, u32, String)>, Error> {
        let mut cells = Vec::new();
        let mut column = 0_u32;
        loop {
            match self.next()? {
                Event::Start(start)
                    if matches!(start.name().as_ref(), "table:table-cell" | "table:covered-table-cell") =>
                {
                    let repeated = self.repeated(&start, "table:number-columns-repeated")?;
                    let cell = Cell::from_element(&start).map_err(damaged(self.name))?;
                    let cell = self.cell(cell)?;
                    if cell.lacks_value {
                        unseen.add_formula(row, column);
                    }
                    let is_covered = start.name().as_ref() == "table:covered-table-cell";
                    let is_unseen =
                        is_covered || (cell.has_drawing && cell.value.is_empty() && self.wanted.counts_unseen);
                    let by_column = || struck.iter().any(|columns| columns.contains(&column));
                    let is_struck =
                        cell.is_struck || self.is_struck(&start, "table:style-name")?.unwrap_or_else(by_column);
                    let shown = cell.shown();
                    if !shown.trim().is_empty() && (self.wanted.counts_unseen || !is_covered) {
                        unseen.counted.extend(is_unseen.then_some((row, column)));
                        unseen.struck.extend(is_struck.then_some((row, column)));
                        cells.push((column, repeated, shown));
                    }
                    column = column.saturating_add(repeated);
                }
                Event::End(end) if end.name().as_ref() == "table:table-row" => return Ok(cells),
                Event::Eof => return Err(broken(self.name, &msg!("ods-truncated-row"))),
                _ => {}
            }
        }
    }

    /// Reads a cell's paragraphs, skipping comments and drawings.
    fn cell(&mut self, mut cell: Cell) -> Result<Cell, Error> {
        let (mut depth, mut remark, mut raised, mut paragraphs) = (1_u32, None, None, 0_u32);
        loop {
            match self.next()? {
                Event::Start(start) => {
                    depth += 1;
                    match start.name().as_ref() {
                        _ if remark.is_some() => {}
                        "office:annotation" => remark = Some(depth),
                        name if name.starts_with("draw:") => {
                            (remark, cell.has_drawing) = ((!self.wanted.counts_unseen).then_some(depth), true);
                        }
                        "text:p" => {
                            if paragraphs > 0 {
                                cell.text.push('\n');
                            }
                            paragraphs += 1;
                            // A formula's empty result is saved as an empty paragraph.
                            cell.lacks_value = false;
                        }
                        "text:span" => {
                            let style = self.attribute(&start, "text:style-name")?.unwrap_or_default();
                            cell.is_struck |= self.struck.contains(&style);
                            if self.raised.contains(&style) {
                                raised = Some((depth, cell.text.len()));
                            }
                        }
                        "text:s" => {
                            // Cap the run of spaces: they are trimmed around a cell, and no real cell has more than a
                            // line of them.
                            let spaces = self.repeated(&start, "text:c")?.min(80);
                            cell.text.extend((0..spaces).map(|_| ' '));
                        }
                        "text:tab" | "text:line-break" => cell.text.push(' '),
                        _ => {}
                    }
                }
                Event::End(_) => {
                    if remark == Some(depth) {
                        remark = None;
                    }
                    cell.raised.extend(
                        raised.take_if(|(begun, _)| *begun == depth).map(|(_, start)| (start, cell.text.len())),
                    );
                    depth -= 1;
                    if depth == 0 {
                        return Ok(cell);
                    }
                }
                Event::Eof => return Err(broken(self.name, &msg!("ods-truncated-cell"))),
                // Text between paragraphs is XML indentation.
                _ if remark.is_some() || depth == 1 => {}
                Event::Text(text) => cell.text.push_str(&text.xml10_content()),
                Event::CData(text) => cell.text.push_str(&text.xml10_content()),
                Event::GeneralRef(entity) => cell.text.push_str(&self.entity(&entity)?),
                _ => {}
            }
        }
    }

    fn entity(&self, entity: &BytesRef) -> Result<String, Error> {
        if let Some(letter) = entity.resolve_char_ref().map_err(damaged(self.name))? {
            return Ok(letter.to_string());
        }
        let name = entity.xml10_content();
        resolve_xml_entity(&name).map(str::to_owned).ok_or_else(|| broken(self.name, &msg!("ods-unknown-entity", name)))
    }
}

fn attribute(start: &BytesStart, key: &str) -> Result<Option<String>, quick_xml::Error> {
    let found = start.try_get_attribute(key)?;
    found.map(|attribute| Ok(attribute.normalized_value(quick_xml::XmlVersion::Implicit1_0)?.into_owned())).transpose()
}
