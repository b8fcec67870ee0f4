//! A minimal JSON Schema validator that supports only the keywords used by the schemas in `docs/`.

use std::sync::LazyLock;

use serde_json::{Value, json};

/// The record schema, which the other schemas refer to.
static RECORD: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("../../../docs/record.schema.json")).unwrap());

/// Validates `value` against `schema` and returns the first violation.
pub(crate) fn find_violation(value: &Value, schema: &Value, root: &Value, at: &str) -> Option<String> {
    let rules = schema.as_object().unwrap();
    rules.iter().find_map(|(keyword, rule)| validate_keyword(value, keyword, rule, schema, root, at))
}

fn validate_keyword(
    value: &Value,
    keyword: &str,
    rule: &Value,
    schema: &Value,
    root: &Value,
    at: &str,
) -> Option<String> {
    let fits = match keyword {
        "$schema" | "$defs" | "title" | "properties" => true,
        "$ref" => {
            let (document, place) = rule.as_str().unwrap().split_once('#').unwrap();
            let root = match document {
                "" => root,
                "record.schema.json" => &*RECORD,
                unknown => panic!("unsupported schema document {unknown}"),
            };
            return find_violation(value, root.pointer(place).unwrap(), root, at);
        }
        "type" => match rule.as_str().unwrap() {
            "object" => value.is_object(),
            "array" => value.is_array(),
            "string" => value.is_string(),
            "boolean" => value.is_boolean(),
            "integer" => value.is_u64(),
            other => panic!("type {other}"),
        },
        "const" => value == rule,
        "enum" => rule.as_array().unwrap().contains(value),
        "minimum" => value.as_u64().is_none_or(|number| number >= rule.as_u64().unwrap()),
        "maximum" => value.as_u64().is_none_or(|number| number <= rule.as_u64().unwrap()),
        "minLength" => value.as_str().is_none_or(|text| !text.is_empty()),
        "minItems" => value.as_array().is_none_or(|array| array.len() as u64 >= rule.as_u64().unwrap()),
        "maxItems" => value.as_array().is_none_or(|array| array.len() as u64 <= rule.as_u64().unwrap()),
        "minProperties" => value.as_object().is_none_or(|object| object.len() as u64 >= rule.as_u64().unwrap()),
        "maxProperties" => value.as_object().is_none_or(|object| object.len() as u64 <= rule.as_u64().unwrap()),
        "format" => value.as_str().is_none_or(|text| text.parse::<jiff::civil::DateTime>().is_ok()),
        "pattern" => value.as_str().is_none_or(|text| matches_pattern(text, rule.as_str().unwrap())),
        "required" => {
            let missing = rule.as_array().unwrap().iter().find(|name| value.get(name.as_str().unwrap()).is_none());
            return missing.filter(|_| value.is_object()).map(|name| format!("{at}: {name} is missing"));
        }
        "oneOf" => {
            let fitting =
                rule.as_array().unwrap().iter().filter(|schema| find_violation(value, schema, root, at).is_none());
            fitting.count() == 1
        }
        "items" => {
            let elements = value.as_array().into_iter().flatten().enumerate();
            return elements
                .into_iter()
                .find_map(|(index, element)| find_violation(element, rule, root, &format!("{at}[{index}]")));
        }
        "propertyNames" => {
            let names = value.as_object().into_iter().flatten().map(|(name, _)| json!(name));
            return names.into_iter().find_map(|name| find_violation(&name, rule, root, at));
        }
        "additionalProperties" => return validate_properties(value, rule, schema, root, at),
        other => panic!("unsupported keyword {other}"),
    };
    (!fits).then(|| format!("{at}: {value} violates {keyword} {rule}"))
}

/// Validates each property against its own schema, or against `others` if it has none.
fn validate_properties(value: &Value, others: &Value, schema: &Value, root: &Value, at: &str) -> Option<String> {
    value.as_object()?.iter().find_map(|(name, member)| {
        let at = format!("{at}.{name}");
        let named = schema.get("properties").and_then(|properties| properties.get(name));
        match named.unwrap_or(others) {
            Value::Bool(allowed) => (!allowed).then(|| format!("{at} is not allowed")),
            schema => find_violation(member, schema, root, &at),
        }
    })
}

/// Matches the patterns used in the schemas without a regex engine.
fn matches_pattern(text: &str, pattern: &str) -> bool {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match pattern {
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}$" => is_date(text),
        "^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[0-9]{2}:[0-9]{2}:[0-9]{2})?$" => match text.split_once('T') {
            Some((date, time)) => is_date(date) && digit_counts(time, ':') == [2, 2, 2],
            None => is_date(text),
        },
        "^saylau [0-9]+\\.[0-9]+\\.[0-9]+$" => saylau_record::validate::program(text).is_none(),
        "^[0-9a-f]{64}$" => text.len() == 64 && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')),
        "^[0-9]{24,}$" => text.len() >= 24 && digits(text),
        "^[0-9]+/[0-9]+$" => text.split_once('/').is_some_and(|(above, below)| digits(above) && digits(below)),
        "^[a-z0-9][a-z0-9_-]{0,31}$" => saylau_tally::commission::Member::is_valid_id(text),
        "^[a-z0-9@.-]+ [A-Za-z0-9+/]+=*$" => text.split_once(' ').is_some_and(|(kind, key)| {
            let plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/');
            let is_key_type_byte =
                |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"@.-".contains(&byte);
            !kind.is_empty() && kind.bytes().all(is_key_type_byte) && key.trim_end_matches('=').bytes().all(plain)
        }),
        other => panic!("unsupported pattern {other}"),
    }
}

fn is_date(text: &str) -> bool {
    digit_counts(text, '-') == [4, 2, 2]
}

/// Returns the number of digits in each part, or 0 for a part that contains other characters.
fn digit_counts(text: &str, separator: char) -> Vec<usize> {
    let digits = |part: &str| if part.bytes().all(|byte| byte.is_ascii_digit()) { part.len() } else { 0 };
    text.split(separator).map(digits).collect()
}
