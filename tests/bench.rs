//! `saylau bench` runs the job that a person would run, and says what it counted. No time is asserted.

use std::fs;

use serde_json::{Value, json};

use crate::program::saylau;

const SMALL: [&str; 4] = ["bench", "--ballots=3000", "--stations=20", "--rounds=1"];

fn measured(arguments: &[&str]) -> Value {
    let run = saylau([arguments, &["--json"]].concat());
    serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr))
}

fn names(stages: &Value) -> Vec<&str> {
    stages.as_array().unwrap().iter().map(|stage| stage["stage"].as_str().unwrap()).collect()
}

#[test]
fn the_first_line_answers_how_long_a_certified_result_takes() {
    let run = saylau([&SMALL[..], &["--constituencies=4"]].concat());
    let first = "3,000 ballots in 4 constituencies, from file to certified result: ";
    assert!(run.stdout.starts_with(first) && run.stdout.contains("Only reading the"), "{}{}", run.stdout, run.stderr);
    assert_eq!(run.stdout.contains("unoptimised"), cfg!(debug_assertions));
}

#[test]
fn the_stages_of_the_scanner_stand_beside_the_whole_job() {
    let report = measured(&SMALL);
    assert_eq!([&report["ballots"], &report["stations"], &report["job"]["rows"]], [3000, 20, 3000]);
    assert_eq!(report["job"]["ends_with"], "certified");
    assert_eq!(names(&report["job"]["parts"]), ["import", "report", "write"]);
    assert_eq!(names(&report["stages"])[..3], ["read", "count", "count, numbers"]);
}

#[test]
fn a_persons_own_file_is_timed_and_nothing_is_left_beside_it() {
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("ballots.csv");
    let file = path.to_str().unwrap();
    let text = "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,B,Ash\n4,B,Ash\n";
    fs::write(&path, text).unwrap();
    let sums = measured(&["bench", file, "--rounds=1"]);
    assert_eq!([&sums["job"]["ends_with"], &sums["bytes"]], [&json!("sums"), &json!(text.len())]);
    let result = measured(&["bench", file, "--rounds=1", "--kind=president", "--date=1999-01-10"]);
    assert_eq!([&result["job"]["ends_with"], &result["job"]["rows"]], [&json!("certified"), &json!(4)]);
    assert_eq!(fs::read_dir(scratch.path()).unwrap().count(), 1);
    assert_eq!(saylau(["bench", file, "--ballots=5"]).code, Some(2));
}
