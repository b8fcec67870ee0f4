//! Tests that `tally` fails if a blocking finding contradicts its count, but not if the count is only unfinished.

use std::fmt::Write;

use saylau::{Election, Input};

use super::{Workdir, assert_says};

const RULE: &str = "--rule plurality --seats 1";

/// Files with the code of the finding that contradicts their count.
const CONTRADICTED: [(&str, &str); 4] = [
    ("station,Ash,Elm\n1,310,335\n2,296,341\n3,401,27\nTotal,1007,1703\n", "total-not-of-rows"),
    ("station,valid,Ash,Elm\n1,645,310,335\n2,647,296,341\n3,428,401,27\n", "valid-not-votes"),
    ("station,Ash,Elm\n1,310,335\n2,296,34l\n3,401,27\n", "votes-not-a-number"),
    ("station,Ash,Elm\n1,310,335\n2,296,341\n2,401,27\n", "figure-repeated"),
];

#[test]
fn command_fails_in_every_format() {
    for (file, code) in CONTRADICTED {
        let dir = Workdir::new();
        dir.save("t.csv", file);
        let outputs = ["", "--format csv", "--json", "--by station", "--by station --format csv", "--quiet"];
        let lines = outputs.into_iter().flat_map(|output| [output.to_owned(), format!("{RULE} {output}")]);
        for options in lines.chain([format!("{RULE} --format outcome")]) {
            let run = dir.run(&format!("tally t.csv {options}"), &[]);
            assert_eq!(run.code, Some(3), "{code} {options}\n{}", run.stderr);
            assert!(run.stderr.contains(&format!("error[{code}]")), "{options}\n{}", run.stderr);
        }
    }
}

#[test]
fn library_fails_with_and_without_a_rule() {
    for (file, code) in CONTRADICTED {
        let sums = Election::default().ballots(Input::bytes("t.csv", file));
        for election in [sums.clone(), sums.option("rule", "plurality").option("seats", 1)] {
            let error = election.tally().unwrap_err();
            assert!(error.is_undecided(), "{error}");
            assert_eq!(error.findings()[0].code(), code);
            assert!(error.to_string().contains("t.csv:"), "{error}");
        }
    }
}

#[test]
fn control_figure_contradicts_unless_stations_are_awaited() {
    let dir = Workdir::new();
    dir.save("t.csv", "station,Ash,Elm,invalid\n1,310,335,5\n2,296,341,3\n");
    for (expected, code) in [("ballots=1290", 0), ("ballots=1300", 3), ("stations=3", 0), ("stations=1", 3)] {
        dir.failure(&format!("tally t.csv {RULE} --date 2024-06-09 --expect {expected}"), code);
    }
}

#[test]
fn station_that_has_not_reported_is_no_contradiction() {
    let dir = Workdir::new();
    dir.save("t.csv", "station,Ash,Elm\n1,310,335\n2,296,341\n3,,\n");
    for options in ["", RULE] {
        assert_says(dir.stdout(&format!("tally t.csv {options}")), "676");
    }
}

#[test]
fn accepted_finding_is_no_contradiction() {
    let dir = Workdir::new();
    dir.save("t.csv", CONTRADICTED[0].0);
    dir.stdout(&format!("tally t.csv {RULE} --date 2024-06-09 --accept total-not-of-rows --reason Recounted"));
}

#[test]
fn reason_is_listed_before_any_number_of_warnings() {
    let (dir, mut file) = (Workdir::new(), "station,issued,ballots,invalid,Ash,Elm\n".to_owned());
    // Each of these has one ballot more than was issued, which is a warning.
    for station in 1..=30 {
        writeln!(file, "{station},{},{},2,{},200", 501 + station, 502 + station, 300 + station).unwrap();
    }
    dir.save("t.csv", file + "31,600,600,2,397,200\n");
    assert_says(dir.failure("tally t.csv", 3), "error[boxes-not-accounted]");
}
