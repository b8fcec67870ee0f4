//! Tests for inconsistent accounts: the stated figure is used, and a flag reports the outcome under the alternative
//! base.

use crate::polls::{Poll, keys, poll};
use saylau_tally::count::Account::{InBoxes, Invalid, NotCounted, OnList};
use saylau_tally::election::ContestKind::{MajilisList, President};
use saylau_tally::outcome::Value;

/// Returns the outcome of a poll under the stated and the alternative base, each with its options.
fn flagged_outcomes(votes: &Poll, edition: &str) -> [(String, Vec<String>); 2] {
    let determination = votes.decide(edition).unwrap();
    assert_eq!(keys(&determination.flags), ["base-depends"]);
    let values = &determination.flags[0].values;
    [("outcome", "options"), ("other_outcome", "other_options")].map(|(outcome, options)| {
        let (Value::Word(outcome), Value::Options(options)) = (&values[outcome], &values[options]) else {
            panic!("not an outcome and its options: {values:?}");
        };
        (outcome.clone(), options.iter().map(ToString::to_string).collect())
    })
}

fn expected_outcome(outcome: &str, options: &[&str]) -> (String, Vec<String>) {
    (format!("outcome-{outcome}"), options.iter().map(ToString::to_string).collect())
}

#[test]
fn flags_base_derived_from_boxes() {
    // Art. 43(5) of the 2004 law. 51 of the 100 votes are a majority, but the boxes imply 102 valid ballots, of which
    // 51 are exactly half.
    let votes = |boxes| poll(President, &[("a", 51), ("b", 49)]).account(InBoxes, boxes).account(Invalid, 3);
    let elected_or_not = [expected_outcome("elected", &["a"]), expected_outcome("runoff", &["a", "b"])];
    assert_eq!(flagged_outcomes(&votes(105), "2004"), elected_or_not);
    assert_eq!(votes(104).decide("2004").unwrap().flags, [], "51 of 101 are a majority too");
    assert_eq!(flagged_outcomes(&votes(106).account(NotCounted, 1), "2004"), elected_or_not);
    assert_eq!(votes(106).account(NotCounted, 2).decide("2004").unwrap().flags, []);
}

#[test]
fn flag_names_lists_with_seats() {
    // 70 is exactly 7 % of 1,000, but less than 7 % of the 1,001 ballots in the boxes. `c` has no seat either way.
    let votes = poll(MajilisList, &[("a", 900), ("b", 70), ("c", 30)]).account(InBoxes, 1_001).account(Invalid, 0);
    assert_eq!(
        flagged_outcomes(&votes, "2004"),
        [expected_outcome("seats", &["a", "b"]), expected_outcome("seats", &["a"])]
    );
}

#[test]
fn flag_names_tied_options_only() {
    // 51 is half of the 102 stated ballots, but a majority of the 101 counted.
    let tied = poll(President, &[("a", 51), ("b", 25), ("c", 25)]).account(InBoxes, 102).account(Invalid, 0);
    assert_eq!(
        flagged_outcomes(&tied, "1998"),
        [expected_outcome("unresolved", &["b", "c"]), expected_outcome("elected", &["a"])]
    );
    // The same in a referendum. Without regional figures, an adopted question needs a ruling on whether it amends the
    // Constitution.
    let referendum = poll(crate::polls::REFERENDUM, &[("yes", 51), ("no", 49)]).account(OnList, 150);
    let referendum = referendum.account(InBoxes, 101).account(Invalid, 2);
    assert_eq!(
        flagged_outcomes(&referendum, "2008"),
        [expected_outcome("unresolved", &[]), expected_outcome("not-adopted", &[])]
    );
}
