//! Rewrites TOML errors for non-programmers.
//!
//! The parser reports errors such as `invalid type: string "10", expected u64`. This module states what was expected,
//! what was found, and what to write instead.

use std::ops::Range;

use crate::error::{Error, ErrorKind, Location};
use crate::nearest::did_you_mean;
use saylau_i18n::message::{Message, msg};

/// Returns an example of a required key.
fn example(key: &str) -> Option<Message> {
    Some(match key {
        // A real date could be copied unchanged, and would select the law of that date.
        "date" => Message::same("date = YYYY-MM-DD"),
        "id" => msg!("example-id"),
        "title" => Message::same("title = \"Majilis 2004\""),
        "files" => Message::same("files = [\"protocols.csv\"]"),
        "kind" => {
            msg!("example-kind")
        }
        "seats" => Message::same("seats = 10"),
        "rule" => msg!("example-rule"),
        "bar" => msg!("example-threshold"),
        _ => return None,
    })
}

/// For each type: the parser's name, a plain name, and how to write it.
static EXPECTED: [(&str, Message, Message); 9] = [
    ("a TOML datetime", msg!("noun-date"), msg!("hint-toml-date")),
    ("u64", msg!("noun-whole-number"), msg!("hint-toml-integer")),
    ("usize", msg!("noun-whole-number"), msg!("hint-toml-integer")),
    ("a string", msg!("noun-text"), msg!("hint-toml-string")),
    ("a boolean", msg!("noun-boolean"), msg!("hint-toml-boolean")),
    ("a sequence", msg!("noun-list"), msg!("hint-toml-array")),
    ("a map", msg!("noun-table"), msg!("hint-toml-table")),
    ("struct ThresholdFormat", msg!("noun-threshold"), msg!("hint-toml-threshold")),
    ("struct", msg!("noun-table"), msg!("hint-toml-table")),
];

/// Converts a TOML error into a user-facing one.
pub(crate) fn explain(name: &str, text: &str, error: &toml::de::Error) -> Error {
    let span = error.span().unwrap_or(0..0);
    let reported = error.message().replace('\n', "; ");
    let known = missing(text, &span, &reported)
        .or_else(|| day(text, &span))
        .or_else(|| unknown(text, &span, &reported))
        .or_else(|| other_type(&reported))
        .or_else(|| unclosed(&reported));
    let Explained { message, help, at } =
        known.unwrap_or_else(|| Explained { message: Message::decode(&reported), help: None, at: None });
    let error = Error::new(ErrorKind::Syntax, name, message).spot(Location::in_text(text, at.unwrap_or(span)));
    match help {
        Some(help) => error.help(help),
        None => error,
    }
}

struct Explained {
    message: Message,
    help: Option<Message>,
    /// The location, if it differs from the parser's.
    at: Option<Range<usize>>,
}

fn explained(message: Message, help: Message) -> Explained {
    Explained { message, help: Some(help), at: None }
}

/// Returns the names between backticks, in order.
fn quoted(reported: &str) -> Vec<&str> {
    reported.split('`').skip(1).step_by(2).collect()
}

/// Explains a key that is missing or commented out, as `saylau init` leaves keys that it cannot fill in.
fn missing(text: &str, span: &Range<usize>, reported: &str) -> Option<Explained> {
    let key = *quoted(reported.strip_prefix("missing field")?).first()?;
    let example = example(key);
    let table = text.get(span.start..)?;
    // A table's keys end at the next table header.
    let end = table.match_indices("\n[").map(|(at, _)| at).find(|at| *at > 0).unwrap_or(table.len());
    let mut at = span.start;
    for line in table[..end].split_inclusive('\n') {
        let commented =
            line.trim_start().strip_prefix('#').map(str::trim_start).and_then(|line| line.strip_prefix(key));
        if commented.is_some_and(|rest| rest.trim_start().starts_with('=')) {
            let help = example.map_or_default(|example| msg!("trailing-detail", detail = example));
            return Some(Explained {
                message: msg!("key-not-filled-in", key),
                help: Some(msg!("hint-uncomment", help)),
                at: Some(at..at + line.trim_end().len()),
            });
        }
        at += line.len();
    }
    // Comments above the first key are unrelated to the missing key.
    let comments = table.split_inclusive('\n').take_while(|line| line.trim().is_empty() || line.starts_with('#'));
    let first = span.start + comments.map(str::len).sum::<usize>();
    let at = (span.start == 0 && first < text.len()).then_some(first..first);
    let help = example.map_or_else(|| msg!("hint-add-key-line", key), |example| msg!("hint-write-example", example));
    Some(Explained { message: msg!("key-missing", key), help: Some(help), at })
}

/// Explains a date in the format used in Kazakhstan, with or without quotes.
fn day(text: &str, span: &Range<usize>) -> Option<Explained> {
    let at = span.start.min(text.len());
    let start = text.get(..at)?.rfind('\n').map_or(0, |at| at + 1);
    let line = text[start..].lines().next()?;
    let (_, value) = line.split_once('=')?;
    let value = value.split('#').next()?.trim().trim_matches('"');
    let mut parts = value.split(['.', '/']);
    let (day, month, year) = (parts.next()?, parts.next()?, parts.next()?);
    let digits = |part: &str, most: usize| (1..=most).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_digit());
    let is_day = digits(day, 2) && digits(month, 2) && digits(year, 4) && year.len() == 4 && parts.next().is_none();
    is_day.then(|| {
        explained(
            msg!("toml-date-invalid", value),
            msg!("hint-without-quotes", date = format_args!("{year}-{month:0>2}-{day:0>2}")),
        )
    })
}

/// Explains an unknown key or value.
fn unknown(text: &str, span: &Range<usize>, reported: &str) -> Option<Explained> {
    let rest = reported.strip_prefix("unknown field").or_else(|| reported.strip_prefix("unknown variant"))?;
    let names = quoted(rest);
    let (given, known) = names.split_first()?;
    let is_key = reported.starts_with("unknown field")
        || text.get(span.end..).is_some_and(|behind| behind.trim_start_matches([' ', '\t']).starts_with('='));
    let meant = did_you_mean(given, known.iter().copied());
    let known = known.join(", ");
    Some(if is_key {
        explained(msg!("key-unknown", given), msg!("hint-known-keys", meant, known))
    } else {
        explained(msg!("value-unknown", given), msg!("hint-write-one-of", meant, known))
    })
}

/// Explains a value of the wrong type, such as a string for a number.
fn other_type(reported: &str) -> Option<Explained> {
    let (found, expected) = reported.strip_prefix("invalid type: ")?.rsplit_once(", expected ")?;
    let number = found.strip_prefix("integer ").or_else(|| found.strip_prefix("floating point "));
    let found = match (found, found.strip_prefix("string "), number) {
        ("map", ..) => msg!("noun-table"),
        ("sequence", ..) => msg!("noun-list"),
        (_, Some(text), _) => msg!("found-text", text),
        (_, _, Some(number)) => msg!("found-number", number = number.replace('`', "")),
        _ => Message::same(found.replace('`', "")),
    };
    let known = EXPECTED.iter().find(|(name, _, _)| expected.starts_with(name));
    let (expected, help) =
        known.map_or((Message::decode(expected), None), |(_, name, help)| (name.clone(), Some(help.clone())));
    Some(Explained { message: msg!("type-mismatch", expected, found), help, at: None })
}

/// Explains an unclosed string.
fn unclosed(reported: &str) -> Option<Explained> {
    let quote = ["invalid basic string", "invalid literal string"].iter().any(|begin| reported.starts_with(begin));
    quote.then(|| explained(msg!("string-unclosed"), msg!("hint-close-string")))
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::Language;
    use saylau_testing::{Like, assert_like};

    use super::*;
    use crate::column_name::ColumnName;

    #[derive(Debug, serde::Deserialize)]
    #[serde(deny_unknown_fields, rename_all = "kebab-case")]
    #[allow(dead_code, reason = "only whether it can be read matters")]
    struct File {
        date: toml::value::Datetime,
        seats: Option<u64>,
        files: Option<Vec<String>>,
        kind: Option<Kind>,
    }

    #[derive(Debug, serde::Deserialize)]
    #[serde(rename_all = "kebab-case")]
    enum Kind {
        MajilisList,
        President,
    }

    #[track_caller]
    fn assert_error(text: &str, message: &str, help: &str, line: usize) {
        let error = explain("election.toml", text, &toml::from_str::<File>(text).unwrap_err());
        assert_like(error.message(), message);
        assert_like(error.help_text().unwrap_or_default(), help);
        assert_eq!(error.line(), Some(line), "{text}");
    }

    #[test]
    fn custom_errors_are_translated() {
        #[derive(Debug, serde::Deserialize)]
        struct Columns {
            #[allow(dead_code, reason = "only whether it can be read matters")]
            votes: ColumnName,
        }
        let reported = |text: &str| {
            let error = explain("election.toml", text, &toml::from_str::<Columns>(text).unwrap_err());
            Language::ALL.map(|language| error.message_in(language).to_owned())
        };
        assert_like(reported("votes = 0").join("|"), "@kk:column-zero()|@ru:column-zero()|@column-zero()");
        let [kazakh, russian, english] = reported("votes = true");
        assert!(kazakh.starts_like("@kk:type-mismatch(expected=@kk:expected-column())"), "{kazakh}");
        assert!(russian.starts_like("@ru:type-mismatch(expected=@ru:expected-column())"), "{russian}");
        assert!(english.starts_like("@type-mismatch(expected=@expected-column())"), "{english}");
    }

    #[test]
    fn commented_out_key_is_located() {
        let help = "@hint-uncomment(help=: date = YYYY-MM-DD)";
        assert_error("seats = 1\n# date = 2004-09-19  # OPEN\n", "@key-not-filled-in(key=date)", help, 2);
        assert_error("seats = 1\n", "@key-missing(key=date)", "write date = YYYY-MM-DD", 1);
    }

    #[test]
    fn local_date_format_suggests_iso_date() {
        let help = "@hint-without-quotes(date=2004-09-09)";
        assert_error("date = \"9.09.2004\"\n", "@toml-date-invalid(value=9.09.2004)", help, 1);
        assert_error("date = 09.09.2004\n", "@toml-date-invalid(value=09.09.2004)", help, 1);
    }

    #[test]
    fn misspelt_key_or_value_gets_suggestion() {
        let keys = "@hint-known-keys(meant=@did-you-mean-prefix(meant=seats), known=date, seats, files, kind)";
        assert_error("date = 2004-09-19\nseat = 1\n", "@key-unknown(given=seat)", keys, 2);
        let values =
            "@hint-write-one-of(meant=@did-you-mean-prefix(meant=majilis-list), known=majilis-list, president)";
        assert_error("date = 2004-09-19\nkind = \"majilis-lists\"\n", "@value-unknown(given=majilis-lists)", values, 2);
    }

    #[test]
    fn wrong_type_shows_expected_syntax() {
        let number = "@hint-toml-integer()";
        assert_error(
            "date = 2004-09-19\nseats = \"10\"\n",
            "@type-mismatch(expected=@noun-whole-number(), found=@found-text(text=\"10\"))",
            number,
            2,
        );
        let list = "@hint-toml-array()";
        assert_error(
            "date = 2004-09-19\nfiles = \"p.csv\"\n",
            "@type-mismatch(expected=@noun-list(), found=@found-text(text=\"p.csv\"))",
            list,
            2,
        );
        let quote = "@hint-close-string()";
        assert_error("date = 2004-09-19\nkind = \"president\n", "@string-unclosed()", quote, 2);
    }
}
