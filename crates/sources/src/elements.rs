//! Converts XML to a table with one row per element of a given name.
//!
//! A row's cells are the texts inside the element, named after their elements, followed by the texts of its siblings
//! and its ancestors' siblings. Repeated names are numbered.

use std::collections::HashMap;

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::Event;
use saylau_i18n::message::{Message, msg};

use crate::column_name;
use crate::error::{Error, ErrorKind, Location};
use crate::folder::Bytes;
use crate::reshaped::Reshaped;
use crate::sheet::{RowPlace, line_ends};

/// The maximum nesting depth.
const MAX_DEPTH: usize = 64;

/// A cell's name and text.
type Cell = (String, String);

/// An unclosed element.
#[derive(Default)]
struct Open {
    name: String,
    start: usize,
    text: String,
    has_elements: bool,
    /// The texts inside the element. The flag is `true` for direct children, which sibling rows inherit.
    cells: Vec<(bool, Cell)>,
    /// The rows inside the element.
    rows: Vec<(usize, usize, Vec<Cell>)>,
}

/// Builds a table from the elements at the path `each`, such as `ReportingUnitVotes/Selection`. Each name matches at
/// any depth below the previous one.
pub fn elements(bytes: &Bytes, each: &str) -> Result<Reshaped, Error> {
    let wanted: Vec<&str> = each.split('/').collect();
    let mut xml = Reader::from_reader(bytes.content.as_slice());
    xml.config_mut().expand_empty_elements = true;
    let (mut open, mut buffer) = (vec![Open::default()], Vec::new());
    loop {
        buffer.clear();
        let start = usize::try_from(xml.buffer_position()).unwrap_or(usize::MAX);
        let wrong = |message: Message| {
            let line =
                1 + usize::try_from(line_ends(&bytes.content[..start.min(bytes.content.len())])).unwrap_or_default();
            Error::new(ErrorKind::Syntax, bytes.path.as_str(), message).spot(Location { line, ..Location::default() })
        };
        let event = xml.read_event_into(&mut buffer).map_err(|error| wrong(Message::same(error.to_string())))?;
        let depth = open.len();
        let Some(last) = open.last_mut() else { return Err(wrong(msg!("xml-no-open-element"))) };
        match event {
            Event::Start(_) if depth > MAX_DEPTH => return Err(wrong(msg!("xml-too-deep"))),
            Event::Start(element) => {
                last.has_elements = true;
                let name = element.local_name().into_inner().to_owned();
                open.push(Open { name, start, ..Open::default() });
            }
            Event::Text(text) => last.text.push_str(&text.xml10_content()),
            Event::CData(text) => last.text.push_str(&text.xml10_content()),
            Event::GeneralRef(reference) => {
                if let Some(character) =
                    reference.resolve_char_ref().map_err(|error| wrong(Message::same(error.to_string())))?
                {
                    last.text.push(character);
                    continue;
                }
                let name = reference.xml10_content();
                let unknown = || wrong(msg!("xml-unknown-entity", name));
                last.text.push_str(resolve_xml_entity(&name).ok_or_else(unknown)?);
            }
            Event::End(_) => {
                let names: Vec<&str> = open.iter().map(|open| open.name.as_str()).collect();
                let is_row = names.ends_with(&wanted);
                let end = usize::try_from(xml.buffer_position()).unwrap_or(usize::MAX);
                let closed = open.pop().unwrap_or_default();
                if let Some(parent) = open.last_mut() {
                    parent.take(closed, is_row, end);
                }
            }
            Event::Eof if depth > 1 => return Err(wrong(msg!("xml-element-unclosed", element = last.name))),
            Event::Eof => break,
            _ => {}
        }
    }
    let rows = open.pop().unwrap_or_default().rows;
    if rows.is_empty() {
        return Err(Error::new(ErrorKind::Empty, bytes.path.as_str(), msg!("xml-element-not-found", each))
            .help(msg!("hint-xml-each")));
    }
    table(bytes, &rows)
}

impl Open {
    /// Adds a closed child element.
    fn take(&mut self, closed: Self, is_row: bool, end: usize) {
        let Open { name, start, text, has_elements, cells, rows } = closed;
        if is_row {
            let cells = cells.into_iter().map(|(_, cell)| cell).collect();
            self.rows.push((start, end, numbered(cells)));
            return;
        }
        // A row inherits its siblings' texts, unless a nearer cell has the same name.
        let beside = numbered(cells.iter().filter(|(own, _)| *own).map(|(_, cell)| cell.clone()).collect());
        for (start, end, mut row) in rows {
            for cell in &beside {
                if row.iter().all(|(other, _)| *other != cell.0) {
                    row.push(cell.clone());
                }
            }
            self.rows.push((start, end, row));
        }
        if has_elements {
            self.cells.extend(cells.into_iter().map(|(_, (path, text))| (false, (format!("{name}/{path}"), text))));
        } else {
            self.cells.push((true, (name, text.trim().to_owned())));
        }
    }
}

/// Numbers the names that occur more than once.
fn numbered(cells: Vec<Cell>) -> Vec<Cell> {
    let (names, texts): (Vec<String>, Vec<String>) = cells.into_iter().unzip();
    column_name::numbered(&names).into_iter().zip(texts).collect()
}

/// Builds the table. The header lists every name in order of first appearance.
fn table(bytes: &Bytes, rows: &[(usize, usize, Vec<Cell>)]) -> Result<Reshaped, Error> {
    let (mut header, mut known) = (Vec::new(), HashMap::new());
    for (name, _) in rows.iter().flat_map(|(_, _, row)| row) {
        known.entry(name.as_str()).or_insert_with(|| {
            header.push(name.as_str());
            header.len() - 1
        });
    }
    let (mut places, mut counted) = (vec![RowPlace::default()], (0, 1));
    let mut lines = vec![header.clone()];
    for (start, end, row) in rows {
        let mut cells = vec![""; header.len()];
        for (name, text) in row {
            cells[known[name.as_str()]] = text.as_str();
        }
        lines.push(cells);
        // Rows are ordered by their end, and therefore also by their start.
        counted = (*start, counted.1 + line_ends(&bytes.content[counted.0..*start]));
        places.push(RowPlace { line: counted.1, start: *start, end: *end });
    }
    Reshaped::from_rows(&bytes.path, lines, places)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn element_becomes_row_with_inner_and_sibling_texts() {
        let xml = "<Count>\n<Day>5</Day>\n<Unit><Name>A &amp; B</Name>\n<Row><P><N>x</N></P><V>3</V></Row>\n<Row><V>4</V></Row><R>1</R><R>2</R></Unit></Count>";
        let bytes = Bytes { path: "r.xml".to_owned(), content: xml.into(), ..Bytes::default() };
        let table = elements(&bytes, "Unit/Row").unwrap();
        let expected = "P/N,V,Name,R 1,R 2,Day\nx,3,A & B,1,2,5\n,4,A & B,1,2,5\n";
        assert_eq!(String::from_utf8(table.bytes.content).unwrap(), expected);
        let lines: Vec<u64> = table.places.iter().map(|place| place.line).collect();
        assert_eq!(lines, [0, 4, 5]);
        assert!(elements(&bytes, "Other/Row").is_err());
        let cut = Bytes { content: xml[..60].into(), ..Bytes::default() };
        assert!(elements(&cut, "Unit/Row").is_err());
    }
}
