//! Tests that every reading check has an example that triggers it and whose answers work.
//! `docs/reference/reading-checks.md` is generated from the examples with
//! `SAYLAU_BLESS=1 cargo test --test program reading_checks`.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use saylau_ingest::Check;
use serde_json::Value;

use crate::program::{Run, fixtures, saylau_in};

const MAX_CODES: usize = 30;

const HEAD: &str = "\
# Checks of the reading

Any doubt about how to read a file is a *question*. It stops the count, names the place, and lists the options that answer it. Its code is in brackets, and under `check` with `--message-format json`.

Where a [finding](findings.md) covers the same fault, that finding stops the count instead: `row-length`, `votes-not-a-number`, `total-not-of-rows`, `station-repeated`, `figure-repeated` and `ballot-repeated`.

This page is generated from the program. Each example is a folder in `fixtures/checks/`.
";

fn folder(check: Check) -> PathBuf {
    fixtures().join("checks").join(check.code())
}

fn command(check: Check) -> String {
    fs::read_to_string(folder(check).join("command")).unwrap()
}

fn names_in(folder: &Path) -> BTreeSet<String> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
}

/// Runs the commands of a check's example in a copy of its folder, the last one with further options.
fn run(check: Check, options: &[&str]) -> Run {
    let (copy, commands) = (tempfile::tempdir().unwrap(), command(check));
    for name in names_in(&folder(check)) {
        fs::copy(folder(check).join(&name), copy.path().join(name)).unwrap();
    }
    let mut commands: Vec<_> = commands.lines().map(|line| line.split_whitespace().skip(1)).collect();
    let last = commands.pop().unwrap();
    for earlier in commands {
        assert_eq!(saylau_in(&copy, earlier).code, Some(0));
    }
    saylau_in(&copy, last.chain(options.iter().copied()))
}

/// Returns the questions of an example, as `--message-format json` prints them.
fn questions(check: Check) -> Vec<Value> {
    let output = run(check, &["--message-format=json"]).stderr;
    let error: Value = serde_json::from_str(&output).expect(&output);
    assert_eq!([&error["code"], &error["check"]], ["usage", check.code()], "{output}");
    error["questions"].as_array().unwrap().clone()
}

#[test]
fn every_check_has_an_example() {
    let codes: BTreeSet<String> = Check::ALL.iter().map(|check| check.code().to_owned()).collect();
    assert_eq!(codes.len(), Check::ALL.len());
    assert!(codes.len() <= MAX_CODES, "use an existing code");
    assert_eq!(codes, names_in(&fixtures().join("checks")));
}

#[test]
fn every_example_asks_only_its_check() {
    for &check in Check::ALL {
        let questions = questions(check);
        assert_eq!(questions.len(), 1, "{}: {questions:?}", check.code());
    }
}

#[test]
fn every_complete_answer_settles_its_question() {
    for &check in Check::ALL {
        let questions = questions(check);
        for answer in questions[0]["answers"].as_array().unwrap().iter().filter(|answer| answer["complete"] == true) {
            let arguments = answer["arguments"].as_array().unwrap().iter().map(|argument| argument.as_str().unwrap());
            let arguments: Vec<&str> = arguments.collect();
            let run = run(check, &arguments);
            let asks = |check: &Check| run.stderr.contains(&format!("[{}]", check.code()));
            let goes_on = matches!(run.code, Some(0 | 3)) || Check::ALL.iter().any(asks);
            assert!(
                goes_on && !run.stderr.contains(questions[0]["message"].as_str().unwrap()),
                "{} {arguments:?}: {}",
                check.code(),
                run.stderr
            );
        }
    }
}

#[test]
fn page_is_up_to_date() {
    let mut page = HEAD.to_owned();
    for &check in Check::ALL {
        let _ = write!(page, "\n## {}\n\n{}\n\n```text\n", check.code(), check.description());
        for file in names_in(&folder(check)).iter().filter(|name| Path::new(name).extension() == Some("csv".as_ref())) {
            let text = fs::read_to_string(folder(check).join(file)).unwrap();
            let _ = writeln!(page, "$ cat {file}\n{}", text.trim_end());
        }
        let commands = command(check).trim_end().replace('\n', "\n$ ");
        let _ = writeln!(page, "$ {commands}\n{}```", run(check, &[]).stderr);
    }
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/reading-checks.md");
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(&path, &page).unwrap();
    }
    let written = fs::read_to_string(&path).unwrap_or_default();
    assert!(written == page, "docs/reference/reading-checks.md is out of date; generate it with SAYLAU_BLESS=1");
}
