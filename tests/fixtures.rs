//! Runs each election in `fixtures/` that has an `expected.toml` as a test.
//!
//! The election is certified, and the exit code, outcomes, findings and error are compared with `expected.toml`. The
//! result must then verify with and without its inputs, and must not depend on the number of threads.

#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod program;

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use libtest_mimic::{Arguments, Trial};
use program::{Run, copy_folder, fixtures, saylau, saylau_with_threads};
use saylau_testing::{Like, stride};
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Expected {
    exit: i32,
    /// The exit code at the latest revision, if it differs.
    latest_exit: Option<i32>,
    #[serde(default)]
    provisional: bool,
    edition: Option<String>,
    /// Patterns that the output must contain.
    #[serde(default)]
    says: Vec<String>,
    #[serde(default)]
    outcome: Vec<Outcome>,
    #[serde(default)]
    finding: Vec<Finding>,
    /// Whether findings other than the listed ones may occur.
    #[serde(default)]
    other_findings: bool,
    count: Option<Count>,
    error: Option<Error>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Outcome {
    contest: String,
    #[serde(default = "nation")]
    constituency: String,
    kind: String,
    seats: Option<BTreeMap<String, u64>>,
    vacant: Option<u64>,
    elected: Option<Vec<String>>,
    between: Option<Vec<String>>,
    question: Option<String>,
    among: Option<Vec<String>>,
    choose: Option<u64>,
    #[serde(default)]
    flags: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Finding {
    code: String,
    count: usize,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Count {
    contest: Option<String>,
    #[serde(default)]
    votes: BTreeMap<String, u64>,
    rows_read: Option<u64>,
    rows_counted: Option<u64>,
    rows_set_aside: Option<u64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Error {
    place: Option<String>,
    contains: Option<String>,
}

fn nation() -> String {
    "nation".to_owned()
}

fn main() -> ExitCode {
    let mut folders = Vec::new();
    find_elections(&fixtures(), &mut folders);
    assert!(!folders.is_empty(), "no fixtures found");
    folders.sort();
    let trials = folders.into_iter().enumerate().map(|(index, folder)| {
        let name = folder.strip_prefix(fixtures()).unwrap().display().to_string();
        Trial::test(name, move || {
            check(&folder, index.is_multiple_of(stride(8)));
            check_at_latest_revision(&folder);
            Ok(())
        })
    });
    libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code()
}

fn find_elections(folder: &Path, found: &mut Vec<PathBuf>) {
    if folder.join("expected.toml").is_file() {
        // Other tests cover the fixtures that are not elections.
        if folder.join("election.toml").is_file() {
            found.push(folder.to_owned());
        }
        return;
    }
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            find_elections(&path, found);
        }
    }
}

/// Checks that a fixture that states no revision, and so has the first, gives the same result at the latest.
fn check_at_latest_revision(folder: &Path) {
    let expected: Expected = toml::from_str(&fs::read_to_string(folder.join("expected.toml")).unwrap()).unwrap();
    let Ok(text) = fs::read_to_string(folder.join("election.toml")) else { return };
    if text.lines().any(|line| line.starts_with("revision")) {
        return;
    }
    let scratch = tempfile::tempdir().unwrap();
    let (copy, out) = (scratch.path().join("election"), scratch.path().join("out"));
    copy_folder(folder, &copy);
    let text =
        format!("revision = {}\n{}", saylau_manifest::ElectionFlags::LATEST, text.trim_start_matches('\u{feff}'));
    fs::write(copy.join("election.toml"), text).unwrap();
    let law = expected.edition.iter().flat_map(|edition| ["--law", edition]).map(OsStr::new);
    let run = saylau(["certify".as_ref(), copy.as_os_str(), "--out".as_ref(), out.as_os_str()].into_iter().chain(law));
    assert_exit(&run, expected.latest_exit.unwrap_or(expected.exit));
    if run.code == Some(0) {
        let record: Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
        for outcome in &expected.outcome {
            assert_outcome(outcome, &record);
        }
        if let Some(count) = &expected.count {
            assert_count(count, &record);
        }
    }
}

/// Checks a fixture against its `expected.toml`. If `is_thorough`, also checks that its result is reproducible.
fn check(folder: &Path, is_thorough: bool) {
    let expected: Expected = toml::from_str(&fs::read_to_string(folder.join("expected.toml")).unwrap()).unwrap();
    let scratch = tempfile::tempdir().unwrap();
    let (out, again) = (scratch.path().join("out"), scratch.path().join("again"));
    let certify = |out: &Path, threads: usize, options: &[&str]| {
        let law = expected.edition.iter().flat_map(|edition| ["--law", edition]);
        let arguments = ["certify".as_ref(), folder.as_os_str(), "--out".as_ref(), out.as_os_str()];
        saylau_with_threads(threads, arguments.into_iter().chain(law.chain(options.iter().copied()).map(OsStr::new)))
    };

    let mut run = certify(&out, 1, &["--steps"]);
    assert_exit(&run, expected.exit);
    if let Some(error) = &expected.error {
        for text in [&error.place, &error.contains].into_iter().flatten() {
            assert!(run.stderr.contains_like(text), "expected `{text}` in the message:\n{}", run.stderr);
        }
        let stderr = certify(&out, 1, &["--lang", "ru"]).stderr;
        assert!(is_russian(&stderr), "not fully translated to Russian:\n{stderr}");
    }
    let options: &[&str] = if expected.exit == 0 { &[] } else { &["--provisional"] };
    if expected.exit != 0 {
        assert!(!out.exists(), "a failed run must write nothing");
        assert!(!run.stderr.trim().is_empty(), "a failed run must give a reason");
        if expected.exit != 3 || !expected.provisional {
            return;
        }
        run = certify(&out, 1, options);
        assert_exit(&run, 0);
    }

    let output = run.stderr + &run.stdout;
    for text in &expected.says {
        assert!(output.contains_like(text), "expected `{text}` in the output:\n{output}");
    }
    let record: Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
    for outcome in &expected.outcome {
        assert_outcome(outcome, &record);
    }
    assert_findings(&expected, &out);
    if let Some(count) = &expected.count {
        assert_count(count, &record);
    }
    if is_thorough {
        assert_exit(&saylau([Path::new("verify"), &out]), 0);
        assert_exit(&saylau([Path::new("verify"), &out, Path::new("--inputs"), folder]), 0);
        assert_exit(&certify(&again, 8, options), 0);
        assert_eq!(file_names(&out), file_names(&again));
        for name in file_names(&out) {
            let is_same = fs::read(out.join(&name)).unwrap() == fs::read(again.join(&name)).unwrap();
            assert!(is_same, "{} differs between one thread and eight", name.display());
        }
    }
}

#[track_caller]
fn assert_exit(run: &Run, code: i32) {
    assert_eq!(run.code, Some(code), "{}{}", run.stdout, run.stderr);
}

/// Returns `true` if an error and its help are in Russian. Syntax errors from the TOML, JSON and XML parsers are not
/// translated.
fn is_russian(stderr: &str) -> bool {
    let mut messages = stderr.lines().filter_map(|line| {
        let error = line.strip_prefix("ошибка").filter(|_| !line.starts_with("ошибка[syntax]"));
        error.or_else(|| line.trim_start().strip_prefix("= подсказка"))
    });
    // An open question has no error prefix, but it also starts with a Russian word.
    stderr.starts_with(|first: char| matches!(first, 'А'..='я'))
        && messages.all(|message| message.contains(|c| matches!(c, 'а'..='я')))
}

/// Returns the element of an array whose `key` has this value.
#[track_caller]
fn find<'a>(array: &'a Value, key: &str, value: &str) -> &'a Value {
    let found = array.as_array().unwrap().iter().find(|element| element[key] == value);
    found.unwrap_or_else(|| panic!("the record has no {key} `{value}`"))
}

fn assert_outcome(expected: &Outcome, record: &Value) {
    let context = format!("{}/{}", expected.contest, expected.constituency);
    let result = find(&record["results"], "contest", &expected.contest);
    let determination = find(&result["determinations"], "constituency", &expected.constituency);
    let (outcome, question) = (&determination["outcome"], &determination["outcome"]["question"]);
    // Each triple is a name, the expected value (null if it is not checked) and the actual value.
    for (name, expected, actual) in [
        ("kind", json!(expected.kind), outcome["kind"].clone()),
        ("vacant", json!(expected.vacant), outcome["vacant"].clone()),
        ("elected", json!(expected.elected), outcome["elected"].clone()),
        ("between", sorted(json!(expected.between)), sorted(outcome["between"].clone())),
        ("question", json!(expected.question), question["kind"].clone()),
        ("among", sorted(json!(expected.among)), sorted(question["among"].clone())),
        ("choose", json!(expected.choose), question["choose"].clone()),
    ] {
        assert!(expected.is_null() || actual == expected, "{context}: {name}: expected {expected}, found {actual}");
    }
    if let Some(seats) = &expected.seats {
        let lists = outcome["seats"].as_array().unwrap().iter().filter(|list| list["seats"] != 0);
        let lists = lists.map(|list| (list["option"].as_str().unwrap().to_owned(), list["seats"].as_u64().unwrap()));
        assert_eq!(&lists.collect::<BTreeMap<_, _>>(), seats, "{context}: seats");
    }
    let flags = determination["flags"].to_string();
    for flag in &expected.flags {
        assert!(flags.contains(flag), "{context}: expected the flag `{flag}` in {flags}");
    }
    assert!(!determination["steps"].as_array().unwrap().is_empty(), "{context}: the outcome has no steps");
}

fn assert_findings(expected: &Expected, out: &Path) {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for row in csv::Reader::from_path(out.join("findings.csv")).unwrap().records() {
        *counts.entry(row.unwrap()[0].to_owned()).or_default() += 1;
    }
    for finding in &expected.finding {
        assert_eq!(counts.remove(&finding.code).unwrap_or(0), finding.count, "findings `{}`", finding.code);
    }
    assert!(expected.other_findings || counts.is_empty(), "unexpected findings: {counts:?}");
}

fn assert_count(expected: &Count, record: &Value) {
    for (key, rows) in [
        ("rows_read", expected.rows_read),
        ("rows_counted", expected.rows_counted),
        ("rows_set_aside", expected.rows_set_aside),
    ] {
        let actual: u64 = record["sources"].as_array().unwrap().iter().filter_map(|source| source[key].as_u64()).sum();
        assert!(rows.is_none_or(|rows| rows == actual), "{key}: expected {rows:?}, found {actual}");
    }
    let Some(contest) = &expected.contest else { return };
    let definition = find(&record["election"]["contests"], "id", contest);
    let sums = find(&record["sums"], "contest", contest);
    let mut votes: BTreeMap<&str, u64> = BTreeMap::new();
    for constituency in definition["constituencies"].as_array().unwrap() {
        // A constituency without stations has no sums.
        let id = constituency["id"].as_str().unwrap();
        let Some(cast) = sums["constituencies"][id]["votes"].as_array() else { continue };
        for (option, cast) in constituency["options"].as_array().unwrap().iter().zip(cast) {
            *votes.entry(option["id"].as_str().unwrap()).or_default() += cast.as_u64().unwrap();
        }
    }
    for (option, count) in &expected.votes {
        assert_eq!(votes.get(option.as_str()), Some(count), "votes for {option}");
    }
}

fn file_names(folder: &Path) -> Vec<OsString> {
    let mut names: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    names.sort();
    names
}

/// Sorts an array of strings. Other values are returned unchanged.
fn sorted(mut value: Value) -> Value {
    if let Some(array) = value.as_array_mut() {
        array.sort_by_key(Value::to_string);
    }
    value
}
