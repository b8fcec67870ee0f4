//! Checks that `docs/development/steps.md` documents exactly the steps and flags in the code, with their values.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::law::messages::{FLAGS, STEPS};

/// Returns the substrings between backticks.
fn quoted(cell: &str) -> BTreeSet<&str> {
    cell.split('`').skip(1).step_by(2).collect()
}

#[test]
fn page_documents_every_step_and_flag() {
    let page = include_str!("../../../docs/development/steps.md");
    let mut explained: BTreeMap<&str, Vec<BTreeSet<&str>>> = BTreeMap::new();
    for table in page.split("\n\n").filter_map(|part| part.strip_prefix("| Key |")) {
        for row in table.lines().skip(2) {
            let (keys, rest) = row.split_once(" | ").unwrap();
            for key in quoted(keys) {
                explained.entry(key).or_default().push(quoted(rest));
            }
        }
    }
    for (key, values) in STEPS.iter().chain(FLAGS) {
        let rows = explained.get(key).unwrap_or_else(|| panic!("docs/development/steps.md does not explain {key}"));
        let complete = rows.iter().any(|row| values.iter().all(|value| row.contains(value)));
        assert!(complete, "docs/development/steps.md does not name the values of {key}: {values:?}");
    }
    let known: BTreeSet<&str> = STEPS.iter().chain(FLAGS).map(|(key, _)| *key).collect();
    let others: Vec<_> = explained.keys().filter(|key| !known.contains(*key)).collect();
    assert!(others.is_empty(), "docs/development/steps.md documents unknown keys: {others:?}");
}
