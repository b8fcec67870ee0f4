//! Compares the independent verifier, `verify.html`, with this program.
//!
//! The long comparisons are in `tests/web_verifier/main.rs`.

use std::path::Path;

use saylau_testing::Like;

use crate::node::{run, script};
use crate::program::{saylau, saylau_in};

/// Returns whether the web verifier accepts a result, and what it prints. Returns `None` without Node.js.
pub(crate) fn check(result: &Path) -> Option<(bool, String)> {
    let output = script("verify.mjs")?.arg(result).output().expect("Node.js can be started");
    Some((output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned()))
}

#[test]
fn page_is_self_contained_translated_and_matches_docs() {
    run("page");
}

#[test]
fn verifiers_check_summary_deputies_and_history() {
    run("notes");
}

#[test]
fn verdict_is_green_only_with_matching_checksum() {
    run("checksums");
}

#[test]
fn edited_figure_is_named() {
    run("edits");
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
fn stored_majilis_lot_is_unaltered_and_wrong() {
    let folder = super::released::released("32fabe17");
    let [result, election] =
        ["result", "election"].map(|name| folder.path().join("32fabe17/faulty-majilis-tie").join(name));
    let run = saylau(["verify".as_ref(), result.as_os_str(), "--inputs".as_ref(), election.as_os_str()]);
    assert!(
        run.code == Some(1) && run.stdout.contains_like("@fault-ruling-against-law()"),
        "{}{}",
        run.stdout,
        run.stderr
    );
    let Some(mut command) = script("verify.mjs") else { return };
    let output = command.arg(&result).output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(!output.status.success() && said.contains("applied the rules wrongly"), "{said}");
}

#[test]
fn format_1_records_verify() {
    let folder = super::released::released("32fabe17");
    for name in ["quorum/result", "lists/result", "named-law/result", "nation/result-3"] {
        let Some(mut command) = script("verify.mjs") else { return };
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
        let Some(mut command) = script("verify.mjs") else { return };
        let run = saylau_in(&folder, ["certify", "--out", out].into_iter().chain(line.split(' ')));
        assert_eq!(run.code, Some(0), "{line}: {}", run.stderr);
        let output = command.arg(folder.path().join(out)).output().unwrap();
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stdout));
    }
}
