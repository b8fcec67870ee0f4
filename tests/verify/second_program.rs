//! Compares the independent verifier, `verify.html`, with this program.
//!
//! The tests are JavaScript, in `tests/second_program/`; this module only starts them. They are skipped with a notice
//! if Node.js is not on the `PATH`, unless `SECOND_PROGRAM_REQUIRED` is set, as in `.ci/run`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use saylau_record::difference::Difference;
use saylau_record::error::Error;
use saylau_report::{Check, CheckKind, Status, verify};
use serde::Deserialize;

use crate::program::saylau;

/// The oldest version of Node.js that supports the second program.
const OLDEST: u32 = 20;

/// Returns a command for a script in `tests/second_program/` and the Node.js version, or `None` without Node.js.
pub(crate) fn script(name: &str) -> Option<(Command, String)> {
    let Some(version) = node() else {
        assert!(
            std::env::var_os("SECOND_PROGRAM_REQUIRED").is_none(),
            "Node.js {OLDEST} or later is needed for these tests"
        );
        eprintln!("NOT TESTED: the second program needs Node.js {OLDEST} or later on the PATH");
        return None;
    };
    let mut command = Command::new("node");
    command.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/second_program").join(name));
    command.env("SAYLAU", env!("CARGO_BIN_EXE_saylau"));
    Some((command, version))
}

/// Returns whether the second program accepts a result, and what it prints. Returns `None` without Node.js.
pub(crate) fn check(result: &Path) -> Option<(bool, String)> {
    let output = script("verify.mjs")?.0.arg(result).output().expect("Node.js can be started");
    Some((output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned()))
}

/// Runs one group of tests in `tests/second_program/run.mjs`.
fn run(group: &str) {
    let Some((mut command, version)) = script("run.mjs") else { return };
    let output = command.arg(group).output().expect("Node.js can be started");
    let said = [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).into_owned()).concat();
    assert!(output.status.success(), "Node.js {version}: {said}");
}

/// Returns the version of Node.js, if a recent enough one is installed.
fn node() -> Option<String> {
    let output = Command::new("node").arg("--version").output().ok()?;
    let version = String::from_utf8(output.stdout).ok()?.trim().to_owned();
    let major: u32 = version.strip_prefix('v')?.split('.').next()?.parse().ok()?;
    (major >= OLDEST).then_some(version)
}

#[test]
fn page_is_self_contained_translated_and_matches_docs() {
    run("page");
}

#[test]
fn verifiers_agree_on_every_election() {
    run("fixtures");
}

#[test]
fn verifiers_check_summary_deputies_and_history() {
    run("notes");
}

#[test]
fn verifiers_reject_each_defect_for_same_reason() {
    run("changes");
}

#[test]
fn verifiers_check_signatures() {
    run("signatures");
}

#[test]
fn verdict_is_green_only_with_matching_checksum() {
    run("checksums");
}

#[test]
fn verifiers_accept_proofs_and_reject_altered_ones() {
    run("proofs");
}

#[test]
fn verifiers_check_chamber_votes() {
    run("votes");
}

#[test]
fn verifiers_check_merged_stations() {
    run("secrecy");
}

#[test]
#[cfg(unix)]
fn symlinks_and_control_characters_are_handled_safely() {
    run("terminal");
}

#[test]
fn verifiers_recompute_audits() {
    run("audits");
}

#[test]
fn stored_majilis_lot_verifies() {
    let folder = super::released::released();
    let [result, election] = ["result", "election"].map(|name| folder.path().join("32fabe17/majilis-tie").join(name));
    let run = saylau(["verify".as_ref(), result.as_os_str(), "--inputs".as_ref(), election.as_os_str()]);
    assert!(run.code == Some(0) && run.stdout.contains("A lot settled the tie"), "{}{}", run.stdout, run.stderr);
    let Some((mut command, _)) = script("verify.mjs") else { return };
    let output = command.arg(&result).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn format_1_records_verify() {
    let folder = super::released::released();
    for name in ["quorum/result", "lists/result", "named-law/result", "nation/result-3"] {
        let Some((mut command, _)) = script("verify.mjs") else { return };
        let output = command.arg(folder.path().join("32fabe17").join(name)).output().unwrap();
        assert!(output.status.success(), "{name}: {}", String::from_utf8_lossy(&output.stdout));
    }
}

#[test]
fn akims_and_linked_results_verify() {
    let folder = tempfile::tempdir().unwrap();
    let save = |name: &str, text: &str| std::fs::write(folder.path().join(name), text).unwrap();
    save("tie.csv", "station,Ash,Elm,Oak\n1,300,200,40\n2,150,250,41\n");
    save("pair.csv", "station,Ash,Elm\n1,310,220\n2,150,270\n");
    save("late.csv", "station,Ash,Elm\n3,90,20\n");
    for (out, line) in [
        ("tie", "tie.csv --kind akim --date 2023-11-05"),
        ("repeat", "pair.csv --kind akim --date 2023-12-03 --completes tie"),
        ("late", "repeat-election late.csv"),
        (
            "annulled",
            "repeat-election --annul station=3 --votes-again no --reason Fraud --decided-by TEC --decided-on 2023-12-05",
        ),
        ("first", "tie.csv --kind akim --date 2026-09-06"),
        ("second", "first-election --second-round pair.csv --second-date 2026-09-20"),
    ] {
        let Some((mut command, _)) = script("verify.mjs") else { return };
        let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
        let run =
            program.current_dir(folder.path()).args(["certify", "--out", out]).args(line.split(' ')).output().unwrap();
        assert!(run.status.success(), "{line}: {}", String::from_utf8_lossy(&run.stderr));
        let output = command.arg(folder.path().join(out)).output().unwrap();
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stdout));
    }
}

/// The second program's report on an altered result.
#[derive(Deserialize)]
struct Altered {
    what: String,
    /// The files that changed.
    files: BTreeMap<String, String>,
    /// The checks performed, each with its difference.
    said: Vec<(String, String)>,
}

/// Returns the second program's checks that correspond to `kind`.
fn counterparts(kind: CheckKind) -> &'static [&'static str] {
    match kind {
        CheckKind::Record => &["form"],
        CheckKind::Digests | CheckKind::InputsList => &["digests"],
        CheckKind::Sums => &["sums"],
        CheckKind::Roots => &["tree"],
        CheckKind::Edition => &["edition"],
        CheckKind::Outcomes => &["law"],
        CheckKind::Corrections => &["corrections"],
        CheckKind::Findings => &["findings"],
        CheckKind::Relations => &["relations", "secrecy"],
        CheckKind::Rejected => &["rejected"],
        CheckKind::Certified => &["certified"],
        CheckKind::Signatures => &["signatures"],
        _ => &[],
    }
}

/// Returns whether a row of findings differs only in its sentences, which only the first program regenerates.
fn differs_only_in_wording(difference: &Difference) -> bool {
    let facts = |row: &str| row.split(',').take(8).map(str::to_owned).collect::<Vec<_>>();
    difference.file == "findings.csv" && facts(&difference.expected.to_string()) == facts(&difference.found.to_string())
}

/// Describes any disagreement between the programs about a result. Only the first checks margins.
fn disagreement(altered: &Altered, folder: &Path) -> Option<String> {
    let own = match verify(folder, None) {
        // Only a newer version can judge what it wrote.
        Err(Error::Later { .. }) => return None,
        own => own.expect("the folder can be read"),
    };
    let differs = |reason: &str| !reason.is_empty();
    let only_here = |at: &str| at.starts_with("closeness") || at.starts_with("certainty");
    let only_here =
        |check: &Check| check.difference.as_ref().is_some_and(|difference| only_here(&difference.at.to_string()));
    let (mut refused, mut here, mut there) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for check in &own.checks {
        let counterparts = counterparts(check.kind);
        let mut made = altered.said.iter().filter(|(name, _)| counterparts.contains(&name.as_str())).peekable();
        let left_out = (check.kind == CheckKind::Outcomes && only_here(check))
            || (check.kind == CheckKind::Findings
                && !made.clone().any(|(_, reason)| differs(reason))
                && check.difference.as_ref().is_some_and(differs_only_in_wording));
        let difference = check.difference.as_ref().filter(|_| !left_out);
        if let Some(difference) = difference.filter(|_| !counterparts.is_empty()) {
            refused.insert(format!("{}: {difference}", check.kind.name()));
        }
        if check.status == Status::NotChecked || made.peek().is_none() {
            continue;
        }
        if difference.is_some() {
            here.insert(counterparts[0]);
        }
        if made.any(|(_, reason)| differs(reason)) {
            there.insert(counterparts[0]);
        }
    }
    let said: Vec<_> = altered.said.iter().filter(|(_, reason)| differs(reason)).collect();
    let agree = refused.is_empty() == said.is_empty() && here == there;
    (!agree).then(|| format!("{}\n  saylau:      {refused:?}\n  verify.html: {said:?}", altered.what))
}

/// `SECOND_PROGRAM_ALTERED=100000` tests that many alterations, across all fixtures.
#[test]
fn verifiers_agree_on_altered_results() {
    const SOME: [&str; 8] = [
        "oddities/a-commission-of-seven",
        "oddities/a-seat-moved-by-corrections",
        "oddities/accepted-finding",
        "oddities/custom-dhondt",
        "oddities/majilis-one-vote-below-half",
        "oddities/referendum-majority-in-one-of-three-regions",
        "oddities/second-round",
        "oddities/senate-runoff",
    ];
    let Some((mut command, _)) = script("altered.mjs") else { return };
    let long = std::env::var("SECOND_PROGRAM_ALTERED").ok();
    let seed = std::env::var("SECOND_PROGRAM_SEED").unwrap_or_else(|_| "1".to_owned());
    command.args([long.as_deref().unwrap_or("2000"), &seed]);
    if long.is_none() {
        command.args(SOME);
    }
    let mut program = command.stdout(Stdio::piped()).spawn().expect("Node.js can be started");
    let folder = tempfile::tempdir().unwrap();
    let (mut compared, mut disagreements) = (0_u64, 0_u64);
    for line in BufReader::new(program.stdout.take().unwrap()).lines() {
        let altered: Altered = serde_json::from_str(&line.unwrap()).unwrap();
        for (name, text) in &altered.files {
            fs::write(folder.path().join(name), text).unwrap();
        }
        compared += 1;
        if let Some(disagreement) = disagreement(&altered, folder.path()) {
            disagreements += 1;
            println!("{disagreement}");
        }
        if compared.is_multiple_of(10_000) {
            println!("{compared} altered results, {disagreements} disagreements");
        }
    }
    assert_eq!(disagreements, 0, "of {compared} altered results");
    assert!(program.wait().unwrap().success() && compared > 1000, "only {compared} altered results");
}
