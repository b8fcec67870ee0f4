//! Converts flat JSON objects, one per line or all in an array, to a table with the keys as its header.

use std::fmt;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use saylau_i18n::message::msg;
use serde::de::{Deserialize, Deserializer, MapAccess, Visitor};
use serde_json::Value;
use serde_json::value::RawValue;

use crate::cells::{quote, quote_if_needed};
use crate::error::{Error, ErrorKind};
use crate::sheet::BYTE_ORDER_MARK;
use crate::width::{MAX_COLUMNS, MAX_HEADER_BYTES};

/// The number of lines needed to detect JSON Lines. A single object is a document, such as an export's manifest.
const SAMPLE_LINES: usize = 2;

/// The members of an object, in source order.
struct Object<'de>(Vec<(String, &'de RawValue)>);

impl<'de> Deserialize<'de> for Object<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Object<'de> {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut members: A) -> Result<Self, A::Error> {
        while let Some(member) = members.next_entry()? {
            self.0.push(member);
        }
        Ok(self)
    }
}

fn object(line: &[u8]) -> Option<Vec<(String, Value)>> {
    let Object(members) = serde_json::from_slice(line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line)).ok()?;
    let value = |written: &str| {
        // Parsing would round integers beyond 64 bits, and merge distinct ballot numbers.
        if written.bytes().all(|byte| byte.is_ascii_digit()) {
            Some(Value::from(written))
        } else {
            serde_json::from_str(written).ok()
        }
    };
    members.into_iter().map(|(key, written)| Some((key, value(written.get())?))).collect()
}

fn is_flat(text: &[u8]) -> bool {
    let is_cell = |(_, value): &(String, Value)| !value.is_object() && !value.is_array();
    object(text).is_some_and(|members| !members.is_empty() && members.iter().all(is_cell))
}

/// Returns `true` if `head` starts with an array whose first element is a flat object.
pub(super) fn is_array(head: &[u8]) -> bool {
    let rest = head.strip_prefix(BYTE_ORDER_MARK).unwrap_or(head).trim_ascii_start().strip_prefix(b"[");
    let first = serde_json::Deserializer::from_slice(rest.unwrap_or_default()).into_iter::<&RawValue>().next();
    first.is_some_and(|first| first.is_ok_and(|first| is_flat(first.get().as_bytes())))
}

/// Returns the elements of an array, one per line.
pub(super) fn array_to_lines(name: &str, array: &[u8]) -> Result<Vec<u8>, Error> {
    let elements: Vec<&RawValue> = serde_json::from_slice(array.strip_prefix(BYTE_ORDER_MARK).unwrap_or(array))
        .map_err(|error| {
            Error::new(ErrorKind::Syntax, name, msg!("invalid-json", error = error.to_string()))
                .help(msg!("hint-get-file-again"))
        })?;
    Ok(elements.iter().map(|element| element.get().replace(['\r', '\n'], " ") + "\n").collect::<String>().into_bytes())
}

/// Returns the keys at the start of a text in order of appearance, or `None` if it is not flat JSON Lines.
pub(super) fn keys(head: &[u8], is_array: bool) -> Option<Vec<String>> {
    let lines = || head.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty());
    if !is_array && lines().take(SAMPLE_LINES).take_while(|line| is_flat(line)).count() < SAMPLE_LINES {
        return None;
    }
    let mut keys = Vec::new();
    for (key, _) in lines().filter_map(object).flatten() {
        if keys.len() <= MAX_COLUMNS && !keys.contains(&key) {
            keys.push(key);
        }
    }
    Some(keys)
}

/// A reader that yields one table line per input line. The header has no line in the input, so it ends with a carriage
/// return, which ends a row but not a line.
pub(super) struct JsonLinesReader<R> {
    lines: BufReader<R>,
    keys: Vec<String>,
    delimiter: u8,
    line: Vec<u8>,
    row: Cursor<Vec<u8>>,
}

impl<R: Read> JsonLinesReader<R> {
    pub(super) fn new(lines: R, keys: Vec<String>, delimiter: u8) -> Self {
        let row = row(&keys, delimiter, '\r');
        Self { lines: BufReader::new(lines), keys, delimiter, line: Vec::new(), row }
    }

    /// Returns the cells of a line. A line that is not an object or has an unknown key gets an extra cell, so that it
    /// is reported rather than partly counted.
    fn cells(&self) -> Vec<String> {
        let mut cells = vec![String::new(); self.keys.len()];
        let Some(members) = object(&self.line) else {
            let text = String::from_utf8_lossy(self.line.trim_ascii()).into_owned();
            return if text.is_empty() {
                Vec::new()
            } else {
                [vec![text.clone()], cells.split_off(1), vec![text]].concat()
            };
        };
        for (key, value) in members {
            let text = match value {
                Value::Null => String::new(),
                Value::String(text) => text,
                other => other.to_string(),
            };
            match self.keys.iter().position(|known| *known == key).filter(|at| cells[*at].is_empty()) {
                Some(at) => cells[at] = text,
                None => cells.push(format!("{key}: {text}")),
            }
        }
        cells
    }
}

fn row(cells: &[String], delimiter: u8, end: char) -> Cursor<Vec<u8>> {
    let written = |cell: &String| quote_if_needed(&cell.replace(['\r', '\n'], " "), delimiter).into_owned();
    let cells: Vec<String> = cells.iter().map(written).collect();
    // A row with one empty cell would be an empty line, which is skipped.
    let text = if cells == [""] { quote("") } else { cells.join(&char::from(delimiter).to_string()) };
    Cursor::new(format!("{text}{end}").into_bytes())
}

impl<R: Read> Read for JsonLinesReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.row.fill_buf()?.is_empty() {
            self.line.clear();
            if (&mut self.lines).take(MAX_HEADER_BYTES as u64).read_until(b'\n', &mut self.line)? == 0 {
                return Ok(0);
            }
            self.row = row(&self.cells(), self.delimiter, '\n');
        }
        self.row.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(text: &str) -> Option<String> {
        io::read_to_string(JsonLinesReader::new(text.as_bytes(), keys(text.as_bytes(), false)?, b',')).ok()
    }

    #[test]
    fn keys_become_columns_and_bad_line_is_malformed() {
        let text = "{\"n\":1,\"for\":\"Ash, A\"}\n{\"for\":null,\"n\":2,\"test\":true}\n\n{\"n\":3";
        let rows = "n,for,test\r1,\"Ash, A\",\n2,,true\n\n\"{\"\"n\"\":3\",,,\"{\"\"n\"\":3\"\n";
        assert_eq!(table(text).as_deref(), Some(rows));
    }

    #[test]
    fn documents_are_not_converted() {
        for text in ["{\"a\":1}\n", "{\n\"a\":1\n}\n", "{\"a\":[1]}\n{\"a\":[2]}\n", "[1]\n[2]\n", "a,b\n1,2\n"] {
            assert_eq!(table(text), None, "{text}");
        }
    }
}
