//! Checks that no message key appears in two lists.

use std::collections::BTreeMap;

use saylau_parliament::votes::{chamber, condition};
use saylau_parliament::{calendar, composition, eligibility, succession};
use saylau_tally::law::messages;

#[test]
fn message_keys_are_unique() {
    let with_values = [
        ("elections", messages::STEPS),
        ("elections", messages::FLAGS),
        ("calendar", calendar::messages::STEPS),
        ("calendar", calendar::messages::FLAGS),
        ("eligibility", eligibility::messages::STEPS),
        ("eligibility", eligibility::messages::FLAGS),
        ("composition", composition::messages::STEPS),
        ("composition", composition::messages::FLAGS),
        ("succession", succession::STEPS),
        ("succession", succession::FLAGS),
    ];
    let with_values = with_values.into_iter().flat_map(|(part, list)| list.iter().map(move |(key, _)| (part, *key)));
    let chambers = chamber::STEPS.iter().chain(condition::STEPS).map(|(key, _)| ("chambers", *key));
    let mut seen = BTreeMap::new();
    for (part, key) in with_values.chain(chambers) {
        if let Some(other) = seen.insert(key, part) {
            panic!("`{key}` is a key of {other} and of {part}");
        }
    }
}
