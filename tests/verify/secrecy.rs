//! Tests that hidden figures cannot be recovered by guessing, by comparing two results, or by a vote buyer.

use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{Run, saylau};
use saylau_testing::Like;
use tempfile::TempDir;

const LISTS: &str = r#"
[[contest]]
id = "lists"
kind = "majilis-list"
[[contest.option]]
id = "a"
[[contest.option]]
id = "b"
"#;

/// Creates an election folder with this id and these protocol rows.
fn village(scratch: &TempDir, name: &str, secrecy: &str, rows: &str) -> PathBuf {
    let folder = scratch.path().join(name);
    fs::create_dir_all(&folder).unwrap();
    let source = "[[source]]\nkind = \"protocols\"\nlayout = \"wide\"\ncontest = \"lists\"\nfiles = [\"p.csv\"]\n[source.columns]\nstation = \"station\"\n";
    let toml = format!("id = \"village\"\ndate = 2004-09-19\ntitle = \"Village\"\n{secrecy}{LISTS}{source}");
    fs::write(folder.join("election.toml"), toml).unwrap();
    fs::write(folder.join("p.csv"), format!("station,in_boxes,invalid,a,b\n{rows}")).unwrap();
    folder
}

fn merged(folder: &Path, out: &Path) -> Run {
    saylau([Path::new("certify"), folder, Path::new("--out"), out, Path::new("--merge-small")])
}

#[test]
fn digests_do_not_reveal_hidden_row() {
    let scratch = tempfile::tempdir().unwrap();
    let folder = village(&scratch, "in", "", "001,90,1,50,39\n002,2,0,1,1\n003,70,0,30,40\n");
    let out = scratch.path().join("out");
    assert_eq!(merged(&folder, &out).code, Some(0));
    let listed = fs::read_to_string(out.join("inputs.sha256")).unwrap();
    assert!(listed.ends_with("  election.toml\n") && listed.lines().count() == 1, "{listed}");
    let record: serde_json::Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
    let source = record["sources"].as_array().unwrap().iter().find(|source| source["path"] == "p.csv").unwrap();
    assert!(source.get("sha256").is_none() && source["bytes"] == 0, "its length tells digits too: {source}");
    let run = saylau([Path::new("verify"), &out, Path::new("--inputs"), &folder]);
    assert_eq!(run.code, Some(0), "{}", run.stdout);
    fs::write(folder.join("p.csv"), "station,in_boxes,invalid,a,b\n001,90,1,50,39\n002,2,0,1,1\n003,70,0,31,39\n")
        .unwrap();
    let run = saylau([Path::new("verify"), &out, Path::new("--inputs"), &folder]);
    assert_eq!(run.code, Some(1), "other inputs give another result");
}

#[test]
fn later_result_does_not_reveal_hidden_row() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let night = village(&scratch, "night", "", "001,90,1,50,39\n002,2,0,1,1\n004,70,0,30,40\n");
    assert_eq!(merged(&night, &out).code, Some(0));
    let rows = "001,90,1,50,39\n002,2,0,1,1\n003,80,0,40,40\n004,70,0,30,40\n";
    let morning = village(&scratch, "morning", "", rows);
    for run in [merged(&morning, &out), saylau([Path::new("certify"), &morning, Path::new("--out"), &out])] {
        assert_eq!(run.code, Some(2), "{}", run.stdout);
        assert!(run.stderr.contains_like("@results-reveal-votes(stations=002)"), "{}", run.stderr);
        assert!(run.stderr.contains_like("@hint-merge-same-stations(list=[[\"002\",\"004\"]])"), "{}", run.stderr);
    }
    // Follow the message's advice exactly.
    let morning = village(&scratch, "morning", "[secrecy]\ntogether = [[\"002\",\"004\"]]\n", rows);
    let run = merged(&morning, &out);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let results = fs::read_to_string(out.join("results.csv")).unwrap();
    assert!(results.contains(",002+004,2,") && results.contains(",003,1,"), "{results}");
    assert_eq!(saylau([Path::new("verify"), &out, Path::new("--inputs"), &morning]).code, Some(0));
}

#[test]
fn late_small_station_is_not_revealed_by_earlier_result() {
    let scratch = tempfile::tempdir().unwrap();
    let [night, morning] = [scratch.path().join("night"), scratch.path().join("morning")];
    let early = village(&scratch, "early", "", "001,90,1,50,39\n003,90,1,39,50\n");
    assert_eq!(merged(&early, &night).code, Some(0));
    let rows = "001,90,1,50,39\n002,2,0,1,1\n003,90,1,39,50\n";
    let run = merged(&village(&scratch, "late", "", rows), &night);
    assert_eq!(run.code, Some(2), "{}", run.stdout);
    assert!(
        run.stderr.contains_like("@results-reveal-votes(stations=002)")
            && run.stderr.contains_like("@secrecy-late-protocol()"),
        "{}",
        run.stderr
    );
    // Nothing is replaced in another folder, but `verify --former` reports the leak.
    let digest = saylau_record::digest::sha256(&fs::read(night.join("record.json")).unwrap());
    let late = village(&scratch, "late", "", rows);
    let toml = fs::read_to_string(late.join("election.toml")).unwrap();
    fs::write(late.join("election.toml"), format!("replaces = \"{digest}\"\n{toml}")).unwrap();
    assert_eq!(merged(&late, &morning).code, Some(0));
    let run = saylau([Path::new("verify"), &morning, Path::new("--former"), &night]);
    assert_eq!(run.code, Some(1), "{}", run.stdout);
    assert!(run.stdout.contains_like("@found-station-votes(stations=002)"), "{}", run.stdout);
}

#[test]
fn ballot_with_three_votes_counts_as_one() {
    let scratch = tempfile::tempdir().unwrap();
    let contest = "[secrecy]\nmin_ballots = 3\n[[contest]]\nid = \"board\"\nkind = \"custom\"\nvotes_each = 3\n[contest.rule]\nrule = \"plurality\"\nseats = 3\n";
    let options: String = ["a", "b", "c", "d"].map(|id| format!("[[contest.option]]\nid = \"{id}\"\n")).concat();
    let source = "[[source]]\nkind = \"protocols\"\nlayout = \"wide\"\ncontest = \"board\"\nfiles = [\"p.csv\"]\n[source.columns]\nstation = \"station\"\n";
    let toml = format!("id = \"council\"\ndate = 2024-09-19\ntitle = \"Council\"\n{contest}{options}{source}");
    fs::write(scratch.path().join("election.toml"), toml).unwrap();
    let rows = "001,40,0,33,32,30,25\n002,1,0,1,0,1,1\n003,30,0,20,29,20,19\n";
    fs::write(scratch.path().join("p.csv"), format!("station,valid,invalid,a,b,c,d\n{rows}")).unwrap();
    let out = scratch.path().join("out");
    let run = merged(scratch.path(), &out);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let results = fs::read_to_string(out.join("results.csv")).unwrap();
    assert!(results.contains(",002+003,2,"), "{results}");
}

#[test]
fn write_in_text_is_not_published_by_station() {
    let scratch = tempfile::tempdir().unwrap();
    let source = "[[source]]\nkind = \"ballots\"\nlayout = \"choice\"\ncontest = \"lists\"\nfiles = [\"uik-*.csv\"]\n[source.columns]\nballot = \"ballot\"\nstation = { file = \"name\", pattern = \"uik-*\" }\nchoice = \"choice\"\n";
    let accepted = "[[acceptance]]\ncode = \"choice-unknown\"\nauthor = \"Commission\"\ndate = 2004-09-20\nreason = \"Not a vote.\"\n";
    let toml = format!("id = \"ballots\"\ndate = 2004-09-19\ntitle = \"Ballots\"\n{LISTS}{source}{accepted}");
    fs::write(scratch.path().join("election.toml"), toml).unwrap();
    fs::write(scratch.path().join("uik-7.csv"), "ballot,choice\n1,a\n2,b\n3,b KINGFISHER\n4,a\n5,b\n").unwrap();
    let out = scratch.path().join("out");
    let run = saylau([Path::new("certify"), scratch.path(), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    for entry in fs::read_dir(&out).unwrap() {
        let path = entry.unwrap().path();
        assert!(!fs::read_to_string(&path).unwrap().contains("KINGFISHER"), "{}", path.display());
    }
    let findings = fs::read_to_string(out.join("findings.csv")).unwrap();
    assert!(
        findings.contains("choice-unknown,blocking,yes,uik-7.csv,4,"),
        "that one was not counted stays: {findings}"
    );
}
