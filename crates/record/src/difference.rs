//! Finds the first difference between two versions of a file.

use std::fmt;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::text::{Language, visible};
use serde_json::Value;

/// The first difference between the expected and actual contents of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The name of the file in the result.
    pub file: String,
    /// The location in the file: a line, or a path such as `sums[0].constituencies.nation.votes[1]`. Empty if the
    /// difference concerns the whole file.
    pub at: Message,
    /// The expected value.
    pub expected: Message,
    /// The actual value.
    pub found: Message,
}

impl ToMessage for Difference {
    fn to_message(&self) -> Message {
        msg!("expected-found", place = self.place(), expected = self.expected, found = self.found)
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&visible(self.to_message().get(Language::English)))
    }
}

impl Difference {
    /// Returns the file name, followed by the location if there is one.
    pub fn place(&self) -> Message {
        if self.at.to_string().is_empty() {
            Message::same(&self.file)
        } else {
            msg!("joined-by-comma", first = self.file, second = self.at)
        }
    }

    /// Returns the first line at which two texts differ, or `None` if they are equal.
    pub fn from_lines(file: &str, expected: &[u8], found: &[u8]) -> Option<Self> {
        if expected == found {
            return None;
        }
        let [mut expected, mut found] = [expected, found].map(|text| text.split_inclusive(|byte| *byte == b'\n'));
        let pairs = std::iter::repeat_with(|| (expected.next(), found.next()));
        let (number, (expected, found)) = (1_u64..).zip(pairs).find(|(_, (expected, found))| expected != found)?;
        let describe = |line: Option<&[u8]>| line.map_or_else(|| msg!("noun-nothing"), excerpt);
        Some(difference(file, msg!("noun-line", number), describe(expected), describe(found)))
    }

    /// Returns the first member at which two JSON values differ, or `None` if they are equal.
    pub fn from_json(file: &str, expected: &Value, found: &Value) -> Option<Self> {
        diff(file, "", Some(expected), Some(found))
    }
}

fn diff(file: &str, at: &str, expected: Option<&Value>, found: Option<&Value>) -> Option<Difference> {
    match (expected, found) {
        (Some(Value::Object(expected)), Some(Value::Object(found))) => {
            let mut names = expected.keys().chain(found.keys().filter(|name| !expected.contains_key(*name)));
            names.find_map(|name| {
                let at = if at.is_empty() { name.clone() } else { format!("{at}.{name}") };
                diff(file, &at, expected.get(name), found.get(name))
            })
        }
        (Some(Value::Array(expected)), Some(Value::Array(found))) => (0..expected.len().max(found.len()))
            .find_map(|index| diff(file, &format!("{at}[{index}]"), expected.get(index), found.get(index))),
        _ => (expected != found).then(|| difference(file, at, describe_value(expected), describe_value(found))),
    }
}

fn describe_value(value: Option<&Value>) -> Message {
    value.map_or_else(|| msg!("noun-nothing"), |value| excerpt(value.to_string().as_bytes()))
}

/// Strips the line terminator and truncates the line for display.
fn excerpt(line: &[u8]) -> Message {
    const MAX_CHARS: usize = 160;
    let text = String::from_utf8_lossy(line);
    let text = text.trim_end_matches(['\n', '\r']);
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => Message::same(format!("{}…", &text[..end])),
        None => Message::same(text),
    }
}

/// Returns the first difference between two values whose path in `record.json` is `at`.
pub fn json_difference(
    at: &str,
    expected: &impl serde::Serialize,
    found: &impl serde::Serialize,
) -> Option<Difference> {
    let (expected, found) = (serde_json::to_value(expected).ok()?, serde_json::to_value(found).ok()?);
    diff("record.json", at, Some(&expected), Some(&found))
}

/// Creates a [`Difference`].
pub fn difference(file: &str, at: impl ToMessage, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    Difference {
        file: file.to_owned(),
        at: at.to_message(),
        expected: expected.to_message(),
        found: found.to_message(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn reports_first_differing_line() {
        let difference = Difference::from_lines("a.csv", b"x\ny\nz\n", b"x\nw\nz\n").unwrap();
        assert_eq!(
            (
                difference.at.to_string().as_str(),
                difference.expected.to_string().as_str(),
                difference.found.to_string().as_str()
            ),
            ("line 2", "y", "w")
        );
        assert_eq!(Difference::from_lines("a.csv", b"x\n", b"x\n"), None);
    }

    #[test]
    fn truncated_file_differs_at_its_end() {
        let difference = Difference::from_lines("a.csv", b"x\ny\n", b"x\n").unwrap();
        assert_eq!((difference.at.to_string().as_str(), difference.found.to_string().as_str()), ("line 2", "nothing"));
        // Only the last line break is missing.
        assert_eq!(Difference::from_lines("a.csv", b"x\n", b"x").unwrap().at.to_string(), "line 1");
    }

    #[test]
    fn reports_path_of_differing_member() {
        let difference =
            Difference::from_json("r", &json!({"a": [1, {"b": 2}]}), &json!({"a": [1, {"b": 3}]})).unwrap();
        assert_eq!(difference.at.to_string(), "a[1].b");
        let difference = Difference::from_json("r", &json!({"a": [1]}), &json!({"a": [1, 2]})).unwrap();
        assert_eq!((difference.at.to_string().as_str(), difference.expected.to_string().as_str()), ("a[1]", "nothing"));
        assert_eq!(Difference::from_json("r", &json!({"a": 1}), &json!({"a": 1})), None);
    }
}
