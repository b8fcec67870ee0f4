//! Runs the manual's examples: writes their files, runs their commands and compares the output.
//!
//! A ```` ```toml town/election.toml ```` block is a file. A ```` ```sh ```` block is run and must succeed; ````
//! ```sh 3 ```` must exit with that code, and ```` ```sh pdf ```` runs only if the program has PDF support. The
//! preceding commands must print the lines of a ```` ```text ```` block in order, where `…` matches anything. `cargo
//! run` uses the program that is already built, and `cargo
//! test` is skipped. Blocks in other languages, such as ```` ```bash ````, are not run.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use crate::program::{EXECUTABLE, fixtures, saylau};

/// Runs all examples of a page in one new folder.
fn run_examples(page: &str) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(root.join(page)).unwrap();
    let scratch = tempfile::tempdir().unwrap();
    let folder = scratch.path();
    std::os::unix::fs::symlink(fixtures(), folder.join("fixtures")).unwrap();
    let mut printed = String::new();
    let mut run = 0;
    for block in text.split("\n```").skip(1).step_by(2) {
        let (head, body) = block.split_once('\n').unwrap();
        match head.split_once(' ').unwrap_or((head, "")) {
            ("sh", _) if body.contains("ssh-keygen") && !is_installed("ssh-keygen") => {
                eprintln!("NOT TESTED from here on: there is no ssh-keygen on this machine");
                return;
            }
            ("sh", "pdf") if !cfg!(feature = "pdf") => {}
            ("sh", _) if body.starts_with("cargo test") => {}
            ("sh", code) => {
                let body = body.replace("cargo run --locked --", "saylau");
                let output = Command::new("sh")
                    .args(["-e", "-c", &format!("exec 2>&1\n{body}")])
                    .env("PATH", path())
                    .env("LC_ALL", "C")
                    .current_dir(folder)
                    .output()
                    .unwrap();
                // No-break spaces look like ordinary spaces in a page.
                printed = String::from_utf8(output.stdout).unwrap().replace(['\u{a0}', '\u{202f}'], " ");
                let expected = code.parse().unwrap_or(0);
                assert_eq!(output.status.code(), Some(expected), "{page}: {body}\n{printed}");
                run += 1;
            }
            ("text", _) => {
                let mut lines = printed.lines();
                for line in body.lines().filter(|line| *line != "…" && !line.is_empty()) {
                    assert!(
                        lines.any(|found| matches_pattern(found, line)),
                        "{page}: {line}\nis not in its place in\n{printed}"
                    );
                }
            }
            (_, "") => {}
            (_, name) => {
                let file = folder.join(name);
                fs::create_dir_all(file.parent().unwrap()).unwrap();
                fs::write(file, format!("{body}\n")).unwrap();
            }
        }
    }
    assert!(run > 0, "{page} has no example");
}

pub(super) fn is_installed(program: &str) -> bool {
    env::split_paths(&env::var_os("PATH").unwrap()).any(|folder| folder.join(program).is_file())
}

/// Returns `PATH` with the program's directory in front.
pub(super) fn path() -> OsString {
    let program = PathBuf::from(EXECUTABLE);
    let others = env::var_os("PATH").unwrap();
    env::join_paths([program.parent().unwrap().to_owned()].into_iter().chain(env::split_paths(&others))).unwrap()
}

/// Returns whether a printed line matches a line of the page, where `…` matches anything.
fn matches_pattern(found: &str, line: &str) -> bool {
    let mut parts = line.trim().split('…');
    let mut rest = found.trim().strip_prefix(parts.next().unwrap());
    for part in parts {
        rest = rest.and_then(|rest| Some(&rest[rest.find(part)? + part.len()..]));
    }
    rest.is_some_and(|rest| rest.is_empty() || line.ends_with('…'))
}

#[test]
fn readme() {
    run_examples("README.md");
}

#[test]
fn readme_shows_three_crates_example() {
    let (_, program) = include_str!("../../crates/report/examples/certify_csv.rs").split_once("\n\n").unwrap();
    assert!(include_str!("../../README.md").contains(program));
}

#[test]
fn first_election_in_three_languages() {
    run_examples("docs/guides/first-election.md");
    run_examples("docs/guides/first-election.kk.md");
    run_examples("docs/guides/first-election.ru.md");
}

#[test]
fn elect_a_president() {
    run_examples("docs/guides/president.md");
}

#[test]
fn elect_the_majilis() {
    run_examples("docs/guides/majilis.md");
}

#[test]
fn elect_senators() {
    run_examples("docs/guides/senate.md");
}

#[test]
fn run_a_benchmark() {
    run_examples("docs/guides/benchmark.md");
}

#[test]
fn correct_a_result() {
    run_examples("docs/guides/corrections.md");
}

#[test]
fn districts_to_deputies() {
    run_examples("docs/guides/districts.md");
}

#[test]
fn full_election_toml() {
    run_examples("docs/reference/election-toml.md");
}

#[test]
fn ballots_to_certified_result() {
    run_examples("docs/guides/ballots.md");
}

#[test]
fn forms() {
    run_examples("docs/guides/forms.md");
}

#[test]
fn meetings() {
    run_examples("docs/guides/meetings.md");
}

#[test]
fn ranked_ballots() {
    run_examples("docs/guides/ranked-ballots.md");
}

#[test]
fn certify_a_result() {
    run_examples("docs/guides/certify.md");
}

#[test]
fn sign_a_result() {
    run_examples("docs/guides/sign.md");
}

#[test]
fn check_a_result() {
    run_examples("docs/guides/verify.md");
}

#[test]
fn print_the_protocol() {
    run_examples("docs/guides/protocol.md");
}

#[test]
fn import_totals() {
    run_examples("docs/guides/totals.md");
}

#[test]
fn continue_after_election_night() {
    run_examples("docs/guides/after-election-night.md");
}

#[test]
fn use_a_custom_rule() {
    run_examples("docs/guides/custom-rules.md");
}

#[test]
fn ask_the_law() {
    run_examples("docs/guides/legal-questions.md");
}

#[test]
fn rehearse_an_election() {
    run_examples("docs/guides/rehearsal.md");
}

#[test]
fn export_a_result() {
    run_examples("docs/guides/export.md");
}

#[test]
fn full_vote_toml() {
    run_examples("docs/reference/vote-toml.md");
}

/// The tests of the Python package run the guide's other blocks.
#[test]
fn analyse_a_result() {
    run_examples("docs/guides/analysis.md");
}

#[test]
fn audit_stations() {
    run_examples("docs/guides/audit.md");
}

#[test]
fn every_election_toml_key_is_documented() {
    let read = |page| fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(page)).unwrap();
    let page = read("docs/reference/election-toml.md") + &read("docs/reference/layouts.md");
    let scratch = tempfile::tempdir().unwrap();
    let mut known = 0;
    // The error for an unknown key lists the valid keys of its table.
    let layouts =
        ["wide", "columns", "long", "choice", "marks", "cvr"].map(|name| format!("[[source]]\nlayout = '{name}'"));
    let columns = layouts.clone().map(|source| source + "\n[source.columns]");
    let others = [
        "",
        "[[region]]",
        "[[party]]",
        "[[contest]]",
        "[[contest]]\n[[contest.option]]",
        "[[contest]]\n[[contest.constituency]]",
        "[[contest]]\n[contest.rule]",
        "[register]",
        "[register]\n[register.columns]",
        "[[source]]",
        "[[source]]\nfiles = \"a\"\n[source.columns]",
        "[[source]]\nlayout = \"marks\"\n[source.marks]",
        "[[source]]\nlayout = \"wide\"\n[source.versions]",
        "[[below]]",
        "[[lower_commission]]",
        "[[list]]",
        "[[assumption]]",
        "[calendar]",
        "[completes]",
        "[corrections]",
        "[commission]",
        "[commission]\n[[commission.member]]",
        "[secrecy]",
        "[[decision]]",
        "[[acceptance]]",
    ];
    for table in layouts.iter().chain(&columns).map(String::as_str).chain(others) {
        fs::write(scratch.path().join("election.toml"), format!("{table}\nstrange = 1\n")).unwrap();
        let run = saylau([Path::new("certify"), scratch.path(), Path::new("--out"), &scratch.path().join("out")]);
        let keys = run.stderr.split("the keys are: ").nth(1).unwrap_or_else(|| panic!("{table}: {}", run.stderr));
        // Skip legacy aliases of keys that have moved.
        for key in keys.trim().split(", ").filter(|key| *key != "contest_in_file") {
            let shown = [format!("`{key}`"), format!("{key} = "), format!("[{key}]"), format!(".{key}]")];
            assert!(
                shown.iter().any(|key| page.contains(key)),
                "docs/reference/election-toml.md does not explain {key} of {table}"
            );
            known += 1;
        }
    }
    assert!(known > 150, "{known}");
}
