//! Splits a large JSON array into its elements, so that each can be parsed from memory.
//!
//! Parsing byte by byte from a reader is slow, while splitting needs only brackets and quotes. Syntax errors are only
//! detected here; the `json` module diagnoses them.

use std::io::{BufRead, Read};

use saylau_i18n::message::msg;
use serde::de::DeserializeOwned;

use super::export::Failure;
use super::json::failure;
use super::position::{Position, TrackingReader};
use saylau_sources::error::Error;

/// Deserializes each element of the array under the top-level key `member`, and passes it to `visit` with its position.
pub(crate) fn for_each_element<T: DeserializeOwned>(
    reader: &mut TrackingReader<impl Read>,
    member: &str,
    visit: &mut dyn FnMut(T, Position) -> Result<(), Error>,
) -> Result<(), Failure> {
    let mut text = Vec::new();
    expect(reader, b'{')?;
    let mut next = next_byte(reader)?;
    while next != b'}' {
        read_value(reader, next, &mut text)?;
        let is_member = text.strip_prefix(b"\"").and_then(|key| key.strip_suffix(b"\"")) == Some(member.as_bytes());
        expect(reader, b':')?;
        next = next_byte(reader)?;
        if is_member && next == b'[' {
            next = next_byte(reader)?;
            while next != b']' {
                let at = reader.last();
                read_value(reader, next, &mut text)?;
                visit(serde_json::from_slice(&text).map_err(failure)?, at)?;
                next = after_value(reader, b']')?;
            }
        } else if is_member {
            return Err(syntax_error());
        } else {
            read_value(reader, next, &mut text)?;
        }
        next = after_value(reader, b'}')?;
    }
    if reader.first_byte()?.is_some() { Err(syntax_error()) } else { Ok(()) }
}

fn syntax_error() -> Failure {
    Failure::Malformed(msg!("not-cvr-list"))
}

/// Consumes and returns the next non-whitespace byte.
fn next_byte(reader: &mut TrackingReader<impl Read>) -> Result<u8, Failure> {
    let byte = reader.first_byte()?.ok_or_else(syntax_error)?;
    reader.consume(1);
    Ok(byte)
}

fn expect(reader: &mut TrackingReader<impl Read>, wanted: u8) -> Result<(), Failure> {
    if next_byte(reader)? == wanted { Ok(()) } else { Err(syntax_error()) }
}

/// Consumes the comma or closing bracket after a value. Returns the first byte of the next value, or `end`.
fn after_value(reader: &mut TrackingReader<impl Read>, end: u8) -> Result<u8, Failure> {
    match next_byte(reader)? {
        b',' => next_byte(reader).and_then(|next| if next == end { Err(syntax_error()) } else { Ok(next) }),
        byte if byte == end => Ok(end),
        _ => Err(syntax_error()),
    }
}

/// Replaces `text` with the raw bytes of one JSON value, given its already consumed `first` byte.
fn read_value(reader: &mut TrackingReader<impl Read>, first: u8, text: &mut Vec<u8>) -> Result<(), Failure> {
    text.clear();
    text.push(first);
    let (mut depth, mut quoted, mut escaped) = (usize::from(matches!(first, b'{' | b'[')), first == b'"', false);
    let is_word = depth == 0 && !quoted;
    loop {
        let bytes = reader.fill_buf()?;
        if bytes.is_empty() {
            return Err(syntax_error());
        }
        let end = bytes.iter().position(|&byte| {
            if quoted {
                let ends = byte == b'"' && !escaped;
                escaped = byte == b'\\' && !escaped;
                quoted = !ends;
                return ends && depth == 0;
            }
            match byte {
                b'"' => quoted = true,
                b'{' | b'[' => depth += 1,
                b'}' | b']' if !is_word => depth -= 1,
                _ => {}
            }
            // A number or literal has no closing byte: it ends before the next delimiter or space.
            if is_word { matches!(byte, b',' | b'}' | b']') || byte.is_ascii_whitespace() } else { depth == 0 }
        });
        let read = end.map_or(bytes.len(), |end| if is_word { end } else { end + 1 });
        text.extend_from_slice(&bytes[..read]);
        reader.consume(read);
        if end.is_some() {
            return Ok(());
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    fn elements(text: &str) -> Option<Vec<(Value, u64)>> {
        let mut reader = TrackingReader::new(text.as_bytes()).unwrap();
        let mut found = Vec::new();
        let mut visit = |value: Value, at: Position| {
            found.push((value, at.offset));
            Ok(())
        };
        let read = for_each_element(&mut reader, "CVR", &mut visit);
        read.is_ok().then_some(found)
    }

    #[test]
    fn splits_array_into_elements() {
        let text = r#"{"a": [1, {"CVR": "]}"}], "n": -1.5e3, "CVR" : [ {"x": "\"}]\\"}, [2],3 ,"4"], "z": null}  "#;
        let whole: Value = serde_json::from_str(text).unwrap();
        let found = elements(text).unwrap();
        assert_eq!(found.iter().map(|(value, _)| value.clone()).collect::<Vec<_>>(), *whole["CVR"].as_array().unwrap());
        for (value, at) in found {
            let text = &text[usize::try_from(at).unwrap()..];
            assert_eq!(serde_json::Deserializer::from_str(text).into_iter::<Value>().next().unwrap().unwrap(), value);
        }
        assert_eq!((elements(r#"{"CVR": []}"#), elements("{}")), (Some(vec![]), Some(vec![])));
    }

    #[test]
    fn invalid_json_is_detected() {
        for text in [
            "",
            "[]",
            "{",
            r#"{"CVR": [{"a": 1}"#,
            r#"{"CVR": [{"a": 1},]}"#,
            r#"{"CVR": [1 2]}"#,
            r#"{"CVR": 1}"#,
            "{} {}",
            r#"{"a" 1}"#,
        ] {
            assert_eq!(elements(text), None, "{text}");
        }
    }
}
