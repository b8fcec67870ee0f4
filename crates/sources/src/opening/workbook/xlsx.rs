//! Reads what calamine does not expose about an `.xlsx` sheet: hidden, merged, struck-out and superscript content, and
//! formulas without a value.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Read};

use memchr::memmem;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::text::{Area, Layout};
use super::unseen::with_footnotes;

/// A sheet's metadata apart from cell values. Rows and columns are 0-based.
#[derive(Default)]
pub(super) struct Marks {
    pub layout: Layout,
    /// The cells with a formula and no value.
    pub formulas: Vec<(u32, u32)>,
    /// The cells with a formula and the value 0, if the workbook is marked as uncalculated.
    pub zeros: Vec<(u32, u32)>,
    /// The text of each figure with a footnote.
    pub footnoted: BTreeMap<(u32, u32), String>,
}

type Book<'c> = ZipArchive<Cursor<&'c [u8]>>;

/// Superscript and strikethrough styles, by the indices that cells use.
#[derive(Default)]
struct Styled {
    /// The shared strings that have such a style.
    texts: BTreeMap<usize, Rich>,
    /// The cell formats with a strikethrough font.
    formats: BTreeSet<usize>,
}

/// A rich text.
#[derive(Clone)]
struct Rich {
    /// The text, if it is a figure with a footnote.
    footnoted: Option<String>,
    is_struck: bool,
}

/// The locations of a workbook's sheets, and their shared data. Errors are left for calamine to report.
pub(super) struct Parts<'c> {
    book: Book<'c>,
    /// The relationship of each sheet, and the member of each relationship.
    sheets: BTreeMap<String, String>,
    targets: BTreeMap<String, String>,
    styled: Styled,
    /// Whether the workbook requests recalculation on load. Scripts that write workbooks save 0 for every formula.
    is_uncalculated: bool,
}

impl<'c> Parts<'c> {
    pub(super) fn from_xlsx(content: &'c [u8]) -> Option<Self> {
        let mut book = ZipArchive::new(Cursor::new(content)).ok()?;
        let workbook = member(&mut book, "xl/workbook.xml")?;
        let sheets = pairs(&workbook, "sheet", ("name", "id"));
        let is_uncalculated =
            events(&workbook).any(|event| matches!(event, Event::Start(start) if is_true(&start, "fullCalcOnLoad")));
        let targets = pairs(&member(&mut book, "xl/_rels/workbook.xml.rels")?, "Relationship", ("Id", "Target"));
        let mut styled = |name| {
            member(&mut book, name).filter(|xml| has(xml, "superscript") || has(xml, "strike")).unwrap_or_default()
        };
        let styled = Styled {
            texts: shared(&styled("xl/sharedStrings.xml")),
            formats: struck_formats(&styled("xl/styles.xml")),
        };
        Some(Self { book, sheets, targets, styled, is_uncalculated })
    }

    /// Reads the parts of an `.xlsb` workbook, which has binary equivalents of the same members. `sheets` parses the
    /// sheets' relationships.
    pub(super) fn from_xlsb(content: &'c [u8], sheets: fn(&[u8]) -> BTreeMap<String, String>) -> Option<Self> {
        let mut book = ZipArchive::new(Cursor::new(content)).ok()?;
        let sheets = sheets(&member(&mut book, "xl/workbook.bin")?);
        let targets = pairs(&member(&mut book, "xl/_rels/workbook.bin.rels")?, "Relationship", ("Id", "Target"));
        Some(Self { book, sheets, targets, styled: Styled::default(), is_uncalculated: false })
    }

    pub(super) fn member(&mut self, name: &str) -> Option<Vec<u8>> {
        member(&mut self.book, name)
    }

    /// Returns the member with a sheet's cells.
    pub(super) fn cells(&mut self, sheet: &str) -> Option<Vec<u8>> {
        member(&mut self.book, &in_book(self.targets.get(self.sheets.get(sheet)?)?))
    }

    /// Returns a sheet's metadata.
    pub(super) fn marks(&mut self, sheet: &str) -> Option<Marks> {
        let xml = self.cells(sheet)?;
        // Most sheets have no such metadata, so avoid parsing them twice.
        let has_any = ["hidden=\"1", "hidden=\"t", "hidden='", "ht=\"0", "superscript", "strike", "f>"]
            .iter()
            .any(|word| has(&xml, word));
        let is_styled = !self.styled.texts.is_empty() || !self.styled.formats.is_empty();
        let mut marks = if has_any || is_styled { parse_marks(&xml, &self.styled) } else { Marks::default() };
        let merged = memmem::find(&xml, b"mergeCell ").and_then(|at| memchr::memrchr(b'<', &xml[..at]));
        marks.layout.merged = pairs(&xml[merged.unwrap_or(xml.len())..], "mergeCell", ("ref", "ref"))
            .keys()
            .filter_map(|cells| area(cells))
            .collect();
        marks.zeros.retain(|_| self.is_uncalculated);
        Some(marks)
    }
}

/// Returns the member that a relationship points to.
fn in_book(target: &str) -> String {
    target.strip_prefix('/').map_or_else(|| format!("xl/{target}"), str::to_owned)
}

fn has(xml: &[u8], word: &str) -> bool {
    memmem::find(xml, word.as_bytes()).is_some()
}

/// Returns the content of a part. Part names are case-insensitive.
fn member(book: &mut Book, name: &str) -> Option<Vec<u8>> {
    let in_any_case = || book.file_names().position(|own| own.is_ok_and(|own| own.eq_ignore_ascii_case(name)));
    let index = book.index_for_name(name).or_else(in_any_case)?;
    let mut xml = Vec::new();
    book.by_index(index).ok()?.read_to_end(&mut xml).ok()?;
    Some(xml)
}

/// Iterates over XML events up to the first error.
fn events(xml: &[u8]) -> impl Iterator<Item = Event<'_>> {
    let mut reader = Reader::from_reader(xml);
    reader.config_mut().expand_empty_elements = true;
    std::iter::from_fn(move || reader.read_event().ok().filter(|event| !matches!(event, Event::Eof)))
}

fn attribute(start: &BytesStart, key: &str) -> Option<String> {
    let found = start.attributes().flatten().find(|attribute| attribute.key.local_name().as_ref() == key)?;
    Some(found.normalized_value(quick_xml::XmlVersion::Implicit1_0).ok()?.into_owned())
}

/// Maps one attribute to another for each element of a given name. The first of duplicate keys wins.
fn pairs(xml: &[u8], element: &str, (key, value): (&str, &str)) -> BTreeMap<String, String> {
    let pair = |event| match event {
        Event::Start(start) if start.local_name().as_ref() == element => {
            attribute(&start, key).zip(attribute(&start, value))
        }
        _ => None,
    };
    events(xml).filter_map(pair).collect::<Vec<_>>().into_iter().rev().collect()
}

/// Collects the runs of a text, and whether each is superscript.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Runs {
    texts: Vec<(String, bool)>,
    is_raised: bool,
    is_struck: bool,
    has_struck: bool,
    in_text: bool,
}

impl Runs {
    fn take(&mut self, event: &Event) {
        match event {
            Event::Start(start) => match start.local_name().as_ref() {
                "r" => (self.is_raised, self.is_struck) = (false, false),
                "strike" => self.is_struck = is_on(start),
                "vertAlign" => self.is_raised = attribute(start, "val").as_deref() == Some("superscript"),
                "t" => self.in_text = true,
                _ => {}
            },
            Event::Text(text) if self.in_text => {
                let text = text.xml10_content().into_owned();
                self.has_struck |= self.is_struck && !text.trim().is_empty();
                self.texts.push((text, self.is_raised));
            }
            Event::End(_) => self.in_text = false,
            _ => {}
        }
    }

    /// Ends the text, and returns it if it has superscript or struck-out runs.
    fn finish(&mut self) -> Option<Rich> {
        let Self { texts, has_struck, .. } = std::mem::take(self);
        let footnoted = with_footnotes(&texts);
        (footnoted.is_some() || has_struck).then_some(Rich { footnoted, is_struck: has_struck })
    }
}

fn is_true(start: &BytesStart, key: &str) -> bool {
    matches!(attribute(start, key).as_deref(), Some("1" | "true"))
}

fn is_on(flag: &BytesStart) -> bool {
    !matches!(attribute(flag, "val").as_deref(), Some("0" | "false"))
}

/// Returns the numbers of the cell formats whose font is struck out.
fn struck_formats(styles: &[u8]) -> BTreeSet<usize> {
    let (mut fonts, mut formats, mut list) = (Vec::new(), Vec::new(), String::new());
    for event in events(styles) {
        let Event::Start(start) = event else { continue };
        match (list.as_str(), start.local_name().as_ref()) {
            (_, name @ ("fonts" | "fills" | "cellStyleXfs" | "cellXfs" | "dxfs")) => name.clone_into(&mut list),
            ("fonts", "font") => fonts.push(false),
            ("fonts", "strike") => fonts.last_mut().into_iter().for_each(|font| *font = is_on(&start)),
            ("cellXfs", "xf") => formats.push(attribute(&start, "fontId").and_then(|font| font.parse::<usize>().ok())),
            _ => {}
        }
    }
    (0..formats.len()).filter(|format| formats[*format].and_then(|font| fonts.get(font)) == Some(&true)).collect()
}

/// Parses a range of cells such as `A2:A5`.
fn area(cells: &str) -> Option<Area> {
    let row = |cell: &str| cell.trim_start_matches(char::is_alphabetic).parse::<u32>().ok()?.checked_sub(1);
    let (first, last) = cells.split_once(':')?;
    Some([row(first)?, row(last)?, column_of(first).checked_sub(1)?, column_of(last).checked_sub(1)?])
}

/// Returns the shared strings with superscript or struck-out runs, by index.
fn shared(xml: &[u8]) -> BTreeMap<usize, Rich> {
    let (mut runs, mut number, mut found) = (Runs::default(), 0, BTreeMap::new());
    for event in events(xml) {
        runs.take(&event);
        if matches!(&event, Event::End(end) if end.local_name().as_ref() == "si") {
            found.extend(runs.finish().map(|text| (number, text)));
            number += 1;
        }
    }
    found
}

/// A cell being parsed.
#[derive(Default)]
struct Cell {
    kind: Option<String>,
    has_formula: bool,
    /// The saved value, if any.
    value: Option<String>,
    in_value: bool,
    runs: Runs,
}

fn parse_marks(xml: &[u8], styled: &Styled) -> Marks {
    let (mut marks, mut cell) = (Marks::default(), Cell::default());
    // The 1-based position of the current cell.
    let (mut row, mut column) = (0_u32, 0_u32);
    let number = |start: &BytesStart, key: &str| attribute(start, key)?.parse::<u32>().ok();
    for event in events(xml) {
        cell.runs.take(&event);
        match event {
            Event::Start(start) => match start.local_name().as_ref() {
                "col" if is_true(&start, "hidden") => {
                    let range = number(&start, "min").zip(number(&start, "max"));
                    marks.layout.columns.extend(range.map(|(first, last)| first.saturating_sub(1)..last));
                }
                "row" => {
                    (row, column) = (number(&start, "r").unwrap_or(row.saturating_add(1)), 0);
                    let is_flat =
                        attribute(&start, "ht").is_some_and(|height| height.trim_matches(['0', '.']).is_empty());
                    marks
                        .layout
                        .rows
                        .extend((is_flat || is_true(&start, "hidden")).then(|| row.saturating_sub(1)..row));
                }
                "c" => {
                    column = attribute(&start, "r").map_or(column.saturating_add(1), |name| column_of(&name));
                    let is_struck = styled.formats.contains(&(number(&start, "s").unwrap_or(0) as usize));
                    marks.layout.struck.extend(is_struck.then(|| (row.saturating_sub(1), column.saturating_sub(1))));
                    cell = Cell { kind: attribute(&start, "t"), ..Cell::default() };
                }
                "f" => cell.has_formula = true,
                // A formula can yield an empty string, but not an empty number.
                "v" => (cell.in_value, cell.value) = (true, (cell.kind.as_deref() == Some("str")).then(String::new)),
                _ => {}
            },
            Event::Text(text) if cell.in_value => cell.value = Some(text.xml10_content().into_owned()),
            Event::End(end) if end.local_name().as_ref() == "c" => {
                let place = (row.saturating_sub(1), column.saturating_sub(1));
                marks.formulas.extend((cell.has_formula && cell.value.is_none()).then_some(place));
                marks.zeros.extend((cell.has_formula && cell.value.as_deref() == Some("0")).then_some(place));
                let number = if cell.kind.as_deref() == Some("s") {
                    cell.value.as_ref().and_then(|value| value.trim().parse().ok())
                } else {
                    None
                };
                if let Some(rich) = cell.runs.finish().or_else(|| styled.texts.get(&number?).cloned()) {
                    marks.footnoted.extend(rich.footnoted.map(|text| (place, text)));
                    marks.layout.struck.extend(rich.is_struck.then_some(place));
                }
            }
            Event::End(_) => cell.in_value = false,
            _ => {}
        }
    }
    marks
}

/// Returns the 1-based column of a reference such as `C5`.
fn column_of(cell: &str) -> u32 {
    let letters = cell
        .bytes()
        .take_while(u8::is_ascii_alphabetic)
        .map(|letter| u32::from(letter.to_ascii_uppercase() - b'A') + 1);
    letters.fold(0, |column: u32, letter| column.saturating_mul(26).saturating_add(letter))
}
