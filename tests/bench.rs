//! Tests that `saylau bench` runs a real certification and reports what it counted. Timings are not asserted.

use std::fs;

use serde_json::{Value, json};

use crate::program::{command, saylau};

const SMALL: [&str; 4] = ["bench", "--ballots=3k", "--stations=20", "--rounds=1"];

fn measured(arguments: &[&str]) -> Value {
    let run = saylau([arguments, &["--json"]].concat());
    serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr))
}

fn names(stages: &Value) -> Vec<&str> {
    stages.as_array().unwrap().iter().map(|stage| stage["stage"].as_str().unwrap()).collect()
}

#[test]
fn first_line_reports_total_time() {
    let run = saylau([&SMALL[..], &["--constituencies=4"]].concat());
    let first = "3,000 ballots in 4 constituencies, from file to certified result: ";
    assert!(run.stdout.starts_with(first) && run.stdout.contains("Only reading the"), "{}{}", run.stdout, run.stderr);
    assert_eq!(run.stdout.contains("unoptimised"), cfg!(debug_assertions));
}

#[test]
fn scanner_stages_are_reported_with_total() {
    let report = measured(&[&SMALL[..], &["--stages"]].concat());
    assert_eq!([&report["ballots"], &report["stations"], &report["job"]["rows"]], [3000, 20, 3000]);
    assert_eq!(report["job"]["ends_with"], "certified");
    assert_eq!(names(&report["job"]["parts"]), ["import", "report", "write"]);
    assert_eq!(names(&report["job"]["import"]), ["count", "digest", "copy"]);
    let import = report["job"]["import"].as_array().unwrap();
    assert!(import.iter().all(|stage| stage["bare_nanoseconds"].as_u64() > Some(0)));
    let together: u64 = import.iter().map(|stage| stage["nanoseconds"].as_u64().unwrap()).sum();
    assert!(Some(together) <= report["job"]["parts"][0]["nanoseconds"].as_u64());
    assert_eq!(names(&report["stages"])[..3], ["read", "count", "count, numbers"]);
}

#[test]
fn user_file_is_timed_without_leaving_files() {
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

#[test]
fn generated_ballots_replace_only_generated_ballots() {
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("ballots.csv");
    let write = |shape| saylau(["bench", "--ballots=50", shape, "--write", path.to_str().unwrap()]).code;
    for shape in ["--narrow", "--quoted=50", "--constituencies=3", "--shuffled", "--narrow"] {
        assert_eq!(write(shape), Some(0), "{shape}");
    }
    let real = "station_id,choice\n10-0001,Ash\n";
    fs::write(&path, real).unwrap();
    assert_eq!((write("--narrow"), &*fs::read_to_string(&path).unwrap()), (Some(2), real));
}

#[test]
#[cfg(unix)]
fn leftovers_of_killed_run_are_removed() {
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("ballots.csv");
    fs::write(&path, "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,B,Ash\n").unwrap();
    let line = ["bench", path.to_str().unwrap(), "--kind=president", "--date=1999-01-10"];
    let entries = || fs::read_dir(scratch.path()).unwrap().count();
    while entries() == 1 {
        let mut running = command().args(line).arg("--rounds=100000").spawn().unwrap();
        while entries() == 1 {
            assert!(running.try_wait().unwrap().is_none());
        }
        running.kill().unwrap();
        running.wait().unwrap();
    }
    measured(&[&line[..], &["--rounds=1"]].concat());
    assert_eq!(entries(), 1);
}

#[test]
fn times_come_with_their_spread_and_the_machine() {
    let report = measured(&[&SMALL[..3], &["--rounds=3"]].concat());
    assert_eq!(report["stages"], json!([]));
    assert_eq!(report["machine"]["system"], std::env::consts::OS);
    for time in &["elapsed_nanoseconds", "processor_nanoseconds"][..=usize::from(cfg!(unix))] {
        let times = ["least", "median", "most"].map(|key| report["job"][time][key].as_u64().unwrap());
        assert!(times[0] > 0 && times.is_sorted(), "{time}: {times:?}");
    }
    assert_eq!(report["job"]["nanoseconds"], report["job"]["elapsed_nanoseconds"]["median"]);
}
