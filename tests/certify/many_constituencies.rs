//! Elections with so many candidates that `results.csv` has pairs of columns instead of a column for each.

use std::fmt::Write;
use std::ops::RangeInclusive;
use std::path::Path;

use saylau_record::record::read_record_at;
use saylau_record::signing::signers::commission_sha256;
use saylau_record::tables::results_csv;
use saylau_testing::Like;

use super::Workdir;
use crate::node::script;

const RULE: &str = "--rule plurality --seats 1 --date 2024-06-09";
const SEED: &str = "--seed 314159265358979323846264";

/// Returns the totals of constituencies with one station and two candidates each. The first has a third candidate.
fn totals(constituencies: RangeInclusive<u64>) -> String {
    let mut table = "constituency,station,on_list,candidate,votes\n".to_owned();
    for at in constituencies {
        writeln!(table, "{at},{at},900,Ash {at},{}\n{at},{at},900,\"Elm, {at}\",{at}", 500 + at).unwrap();
        if at == 1 {
            table += "1,1,900,Oak,30\n";
        }
    }
    table
}

fn certified(constituencies: u64) -> Workdir {
    let dir = Workdir::new();
    dir.save("votes.csv", totals(1..=constituencies)).stdout(&format!("certify votes.csv {RULE} --out out"));
    dir
}

#[track_caller]
fn assert_verifies_in_browser(folders: &[&Path]) {
    let Some(mut command) = script("verify.mjs") else { return };
    let output = command.args(folders).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}

#[test]
fn up_to_256_options_have_a_column_each() {
    let dir = certified(127);
    let results = dir.read("out/results.csv");
    assert!(results.lines().next().unwrap().ends_with(",Ash 127,\"Elm, 127\""));
    assert_verifies_in_browser(&[&dir.path().join("out")]);
}

#[test]
fn more_options_use_column_pairs_and_verify() {
    let dir = certified(128);
    let results = dir.read("out/results.csv");
    assert!(results.lines().next().unwrap().ends_with(",option_1,votes_1,option_2,votes_2,option_3,votes_3"));
    assert!(results.contains(",Ash 1,501,\"Elm, 1\",1,Oak,30\n") && results.contains(",Ash 7,507,\"Elm, 7\",7,,\n"));
    dir.stdout("verify out --inputs out-election");
    assert_verifies_in_browser(&[&dir.path().join("out")]);
}

#[test]
fn legacy_records_keep_column_per_option() {
    let dir = certified(128);
    let mut record = read_record_at(&dir.path().join("out")).unwrap();
    let counts = results_csv::read(dir.read("out/results.csv").as_bytes(), &record).unwrap();
    record.program = "saylau 0.6.0".to_owned();
    let results = results_csv::write(&record, &counts).unwrap();
    assert!(String::from_utf8_lossy(&results).lines().next().unwrap().ends_with(",Ash 128,\"Elm, 128\""));
    assert_eq!(results_csv::read(&results, &record).unwrap(), counts);
}

#[test]
fn audit_sheet_pairs_must_stay_in_order() {
    let dir = certified(128);
    dir.stdout(&format!("audit draw out {SEED}"));
    let sheet = dir.read("out-audit/counts.csv");
    let at: u64 = sheet.lines().nth(1).unwrap().split(',').nth(2).unwrap().parse().unwrap();
    let (empty, votes) = (format!("Ash {at},,\"Elm, {at}\",,x,x,\n"), 500 + at);
    let assess = |cells: String| {
        dir.save("out-audit/counts.csv", sheet.replace(&empty, &cells));
        dir.run(&format!("audit assess out out-audit/counts.csv {SEED}"), &[])
    };
    let swapped = assess(format!("\"Elm, {at}\",{at},Ash {at},{votes},x,x,0\n"));
    assert!(
        swapped.stderr.contains_like(format!("@audit-option-order(line=2, column=option_1, option=Ash {at})")),
        "{}",
        swapped.stderr
    );
    assert_eq!(assess(format!("Ash {at},{},\"Elm, {at}\",{at},x,x,1\n", votes - 1)).code, Some(1));
    assert!(dir.read("out-audit/audit.json").contains(&format!("\"found\":[{},{at},1]", votes - 1)));
    assert_verifies_in_browser(&[&dir.path().join("out"), &dir.path().join("out-audit")]);
}

#[test]
fn signed_parts_with_and_without_pairs_add_up() {
    let dir = certified(140);
    dir.sign_part("A", &totals(1..=130), RULE).sign_part("B", &totals(131..=140), RULE);
    assert!(dir.read("A/results.csv").contains("votes_1") && !dir.read("B/results.csv").contains("votes_1"));
    dir.stdout("certify A B --lower-commissions lower --out whole");
    dir.stdout("verify whole --inputs whole-election");
    assert_eq!(dir.record("whole").sums[0].constituencies, dir.record("out").sums[0].constituencies);
}

#[test]
fn result_with_pairs_is_accepted_by_commission_digest() {
    let dir = Workdir::new();
    let signing = dir.save("votes.csv", totals(1..=130)).commission("lower", "A");
    dir.stdout(&format!("certify votes.csv {RULE} {signing} --out nation/below"));
    let below = dir.record("nation/below");
    let (contest, digest) =
        (&below.election.contests[0], commission_sha256(below.commission.as_ref().unwrap()).unwrap());
    let mut toml = format!(
        "id = '{}'\ndate = 2024-06-09\ntitle = 'Nation'\n[[below]]\nresult = 'below'\ncommission = '{digest}'\n\
         [[contest]]\nid = '{}'\ntitle = '{}'\nkind = 'custom'\nrule = {{ rule = 'plurality', seats = 1 }}\n",
        below.election.id,
        contest.id,
        contest.title.get(saylau::Language::English)
    );
    for paper in &contest.constituencies {
        let options: Vec<String> = paper.options.iter().map(|option| format!("{{ id = '{}' }}", option.id)).collect();
        writeln!(toml, "[[contest.constituency]]\nid = '{}'\noption = [{}]", paper.id, options.join(", ")).unwrap();
    }
    std::fs::rename(dir.path().join("nation/below-election"), dir.path().join("below-election")).unwrap();
    dir.save("nation/election.toml", toml).stdout("certify nation --out whole");
    assert_eq!(dir.record("whole").sums, below.sums);
}
