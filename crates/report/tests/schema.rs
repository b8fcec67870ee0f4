//! Tests that every record conforms to `docs/record.schema.json` and that the schema rejects invalid records.

use serde_json::{Value, json};

use crate::fit::find_violation;
use saylau_report::Documents;

const SCHEMA: &str = include_str!("../../../docs/record.schema.json");

fn records() -> Vec<(&'static str, Value)> {
    let record = |sample: &crate::samples::Sample| {
        let documents = Documents::of(&sample.certification()).unwrap();
        serde_json::from_slice(documents.file("record.json").unwrap()).unwrap()
    };
    crate::samples::all().iter().map(|(name, sample)| (*name, record(sample))).collect()
}

#[test]
fn every_record_matches_schema() {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap();
    for (name, record) in records() {
        assert_eq!(find_violation(&record, &schema, &schema, name), None);
    }
}

#[test]
fn schema_rejects_missing_unknown_and_invalid_fields() {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap();
    let (_, record) = records().remove(0);
    let wrong = [
        ("/host", json!("a machine")),
        ("/sums/0/constituencies/nation/votes/0", json!(0.5)),
        ("/sources/0/bytes", json!(9_007_199_254_740_992_u64)),
        ("/digests/results_csv", json!("abc")),
        ("/election/date", json!("19 September 2004")),
        ("/results/0/determinations/0/outcome", json!({"kind": "drawn"})),
    ];
    for (place, value) in wrong {
        let mut other = record.clone();
        let (parent, name) = place.rsplit_once('/').unwrap();
        match other.pointer_mut(parent).unwrap() {
            Value::Array(elements) => elements[name.parse::<usize>().unwrap()] = value,
            object => object[name] = value,
        }
        assert!(find_violation(&other, &schema, &schema, "record").is_some(), "{place}");
    }
    for member in schema["required"].as_array().unwrap().iter().map(|member| member.as_str().unwrap()) {
        let mut other = record.clone();
        other.as_object_mut().unwrap().remove(member);
        assert!(find_violation(&other, &schema, &schema, "record").is_some(), "without {member}");
    }
}

#[test]
fn record_has_no_local_paths_or_hostname() {
    for (name, record) in records() {
        let text = record.to_string();
        for trace in ["/tmp", "/home", "/root", "\\\\", "hostname"] {
            assert!(!text.contains(trace), "{name} contains {trace}");
        }
    }
}
