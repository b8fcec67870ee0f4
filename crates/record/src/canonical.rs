//! Canonical JSON serialisation (RFC 8785).
//!
//! Members are sorted by the UTF-16 code units of their names, `null` members are omitted, there is no whitespace, and
//! numbers are integers that every JSON parser represents exactly. Serialising the same record always produces the same
//! bytes, and therefore the same digest.

use saylau_i18n::message::Message;
use serde::Serialize;
use serde_json::Value;

use crate::error::Error;

/// The largest permitted integer. Parsers that use 64-bit floats represent all integers up to this one exactly.
pub const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;

/// Serialises `value` as canonical JSON, without a trailing newline.
///
/// # Errors
///
/// Returns [`Error::NumberTooLarge`] if a number is not an integer from 0 to [`MAX_SAFE_INTEGER`], and
/// [`Error::Document`], naming `file`, if serialisation fails.
pub fn to_bytes(value: &impl Serialize, file: &'static str) -> Result<Vec<u8>, Error> {
    let value = serde_json::to_value(value).map_err(|error| Error::Document { file, reason: error.to_string() })?;
    let mut bytes = Vec::new();
    write_value(&value, &Path::Root, &mut bytes)?;
    Ok(bytes)
}

/// The path to a value in the document. A linked list avoids allocating unless an error is reported.
enum Path<'a> {
    Root,
    Member(&'a Path<'a>, &'a str),
    Element(&'a Path<'a>, usize),
}

impl Path<'_> {
    fn render(&self) -> String {
        match self {
            Self::Root => String::new(),
            Self::Member(Self::Root, name) => (*name).to_owned(),
            Self::Member(parent, name) => format!("{}.{name}", parent.render()),
            Self::Element(parent, index) => format!("{}[{index}]", parent.render()),
        }
    }
}

fn write_value(value: &Value, path: &Path, bytes: &mut Vec<u8>) -> Result<(), Error> {
    match value {
        Value::Null | Value::Bool(_) => bytes.extend_from_slice(value.to_string().as_bytes()),
        Value::Number(number) => match number.as_u64() {
            Some(integer) if integer <= MAX_SAFE_INTEGER => put_number(integer, bytes),
            _ => {
                return Err(Error::NumberTooLarge {
                    at: Message::same(path.render()),
                    number: Message::same(number.to_string()),
                });
            }
        },
        Value::String(text) => put_string(text, bytes),
        Value::Array(elements) => {
            bytes.push(b'[');
            for (index, element) in elements.iter().enumerate() {
                if index > 0 {
                    bytes.push(b',');
                }
                write_value(element, &Path::Element(path, index), bytes)?;
            }
            bytes.push(b']');
        }
        Value::Object(members) => {
            let mut members: Vec<_> = members.iter().filter(|(_, member)| !member.is_null()).collect();
            members.sort_by(|(a, _), (b, _)| a.encode_utf16().cmp(b.encode_utf16()));
            bytes.push(b'{');
            for (index, (name, member)) in members.into_iter().enumerate() {
                if index > 0 {
                    bytes.push(b',');
                }
                put_string(name, bytes);
                bytes.push(b':');
                write_value(member, &Path::Member(path, name), bytes)?;
            }
            bytes.push(b'}');
        }
    }
    Ok(())
}

/// Appends `number` in decimal.
#[inline]
pub fn put_number(number: u64, bytes: &mut Vec<u8>) {
    if number >= 10_000 {
        return put_large_number(number, bytes);
    }
    // Branch-free, because the number of digits in a vote count is unpredictable.
    let digits = four_digits(number);
    let zeros = (digits | 1 << 24).trailing_zeros() / 8;
    bytes.extend_from_slice(&((digits | ZEROS) >> (8 * zeros)).to_le_bytes());
    bytes.truncate(bytes.len() - zeros as usize);
}

const ZEROS: u32 = u32::from_le_bytes(*b"0000");

fn put_large_number(number: u64, bytes: &mut Vec<u8>) {
    put_number(number / 10_000, bytes);
    bytes.extend_from_slice(&(four_digits(number) | ZEROS).to_le_bytes());
}

/// Returns the last four decimal digits, one per byte, with the most significant digit in the lowest byte.
#[inline]
fn four_digits(number: u64) -> u32 {
    let number = (number % 10_000) as u32;
    let pairs = (number / 100) | (number % 100) << 16;
    let tens = (pairs * 103) >> 10 & 0x000f_000f;
    tens | (pairs - 10 * tens) << 8
}

/// Appends `text` as a JSON string, escaped like ECMAScript's `JSON.stringify`, as RFC 8785 requires.
pub(crate) fn put_string(text: &str, bytes: &mut Vec<u8>) {
    if text.bytes().all(|byte| byte >= b' ' && byte != b'"' && byte != b'\\') {
        bytes.push(b'"');
        bytes.extend_from_slice(text.as_bytes());
        bytes.push(b'"');
    } else {
        bytes.extend_from_slice(Value::from(text).to_string().as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn canonical(value: &Value) -> String {
        String::from_utf8(to_bytes(value, "test").unwrap()).unwrap()
    }

    #[test]
    fn members_are_sorted_by_utf_16_code_units() {
        // The example of RFC 8785, section 3.2.3: the emoji sorts before the Hebrew letter's presentation form.
        let value = json!({"\u{20ac}": 1, "\r": 2, "\u{fb33}": 3, "1": 4, "\u{1f600}": 5, "\u{80}": 6, "\u{f6}": 7});
        assert_eq!(
            canonical(&value),
            "{\"\\r\":2,\"1\":4,\"\u{80}\":6,\"\u{f6}\":7,\"\u{20ac}\":1,\"\u{1f600}\":5,\"\u{fb33}\":3}"
        );
    }

    #[test]
    fn null_members_are_omitted() {
        assert_eq!(canonical(&json!({"present": null, "total": 39})), "{\"total\":39}");
    }

    #[test]
    fn string_escaping_matches_rfc_8785() {
        // The string of RFC 8785, section 3.2.2.
        let value = json!("\u{20ac}$\u{f}\nA'B\"\\\\\"/");
        assert_eq!(canonical(&value), "\"\u{20ac}$\\u000f\\nA'B\\\"\\\\\\\\\\\"/\"");
    }

    #[test]
    fn rejects_oversized_integer_with_path() {
        assert_eq!(canonical(&json!([9_007_199_254_740_991_u64])), "[9007199254740991]");
        let error = to_bytes(&json!({"votes": [1, 9_007_199_254_740_992_u64]}), "test").unwrap_err();
        assert!(matches!(error, Error::NumberTooLarge { at, .. } if at.to_string() == "votes[1]"));
    }

    #[test]
    fn rejects_floats() {
        assert!(to_bytes(&json!({"share": 0.5}), "test").is_err());
    }

    #[test]
    fn put_number_matches_display() {
        for number in
            (0..21_000).chain((4..20).flat_map(|power| [10_u64.pow(power) - 1, 10_u64.pow(power)])).chain([u64::MAX])
        {
            let mut bytes = vec![b','];
            put_number(number, &mut bytes);
            assert_eq!(bytes, format!(",{number}").as_bytes());
        }
    }
}
