//! Long comparisons of the independent verifier, `verify.html`, with this program.
//!
//! `cargo test` skips this target unless it is named: `cargo test --test web_verifier`.

#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

#[path = "../node.rs"]
mod node;
#[path = "../program.rs"]
mod program;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::Stdio;

use node::{run, script};
use saylau_record::difference::Difference;
use saylau_record::error::Error;
use saylau_report::{Check, CheckKind, Status, verify};
use serde::Deserialize;

#[test]
fn verifiers_agree_on_every_election() {
    run("fixtures");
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
fn verifiers_accept_proofs_and_reject_altered_ones() {
    run("proofs");
}

#[test]
fn verifiers_check_chamber_votes() {
    run("votes");
}

#[test]
fn verifiers_recompute_audits() {
    run("audits");
}

/// The web verifier's report on an altered result.
#[derive(Deserialize)]
struct Altered {
    what: String,
    /// The files that changed.
    files: BTreeMap<String, String>,
    /// The checks performed, each with its difference.
    said: Vec<(String, String)>,
}

/// Returns the web verifier's checks that correspond to `kind`.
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

/// `WEB_VERIFIER_ALTERED=100000` tests that many alterations, across all fixtures.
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
    let Some(mut command) = script("altered.mjs") else { return };
    let long = std::env::var("WEB_VERIFIER_ALTERED").ok();
    let seed = std::env::var("WEB_VERIFIER_SEED").unwrap_or_else(|_| "1".to_owned());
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
