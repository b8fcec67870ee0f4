//! Tests "No" and "None of the above" among candidates: they compete, but no output calls them elected.

use serde_json::{Value, json};

use super::{Workdir, assert_says, english_text, numbered};
use crate::verify::released::released;
use crate::verify::web_verifier;

const DATE: &str = "--date 2024-06-09";
const PLURALITY: &str = "--rule plurality --seats 1 --date 2024-06-09";

impl Workdir {
    /// Returns the name and the status of each row in the `outcome.csv` of `out`.
    fn statuses(&self) -> Vec<String> {
        let table = self.read("out/outcome.csv");
        let rows = csv::Reader::from_reader(table.as_bytes()).into_records().map(Result::unwrap);
        rows.map(|row| format!("{} {}", &row[3], &row[7])).collect()
    }

    /// Returns the outcome of the last contest in `out`.
    fn last_outcome(&self) -> Value {
        let record: Value = serde_json::from_str(&self.read("out/record.json")).unwrap();
        record["results"].as_array().unwrap().last().unwrap()["determinations"][0]["outcome"].clone()
    }

    /// Asserts that both verifiers accept `out`, and that none of its outputs calls `name` elected.
    #[track_caller]
    fn assert_never_elected(&self, name: &str, inputs: &str) {
        let mut texts = vec![self.stdout(&format!("verify out --inputs {inputs}"))];
        texts.push(self.stdout(&format!("tally {inputs} --steps")));
        self.stdout("protocol out --lang en --out protocol.html");
        texts.extend(["out/report.html", "protocol.html"].map(|page| english_text(&self.read(page))));
        if let Some((passed, printed)) = web_verifier::check(&self.path().join("out")) {
            assert!(passed, "{printed}");
            texts.push(printed);
        }
        for text in texts {
            for claim in ["is elected", "are elected", "elected in", "takes seat"] {
                assert!(!text.contains(&format!("{name} {claim}")), "{text}");
            }
        }
        assert!(!self.statuses().contains(&format!("{name} elected")));
        self.stdout("export out --out export");
        assert_eq!(self.read("export/outcome.csv"), self.read("out/outcome.csv"));
        for file in std::fs::read_dir(self.path().join("export")).unwrap() {
            let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
            assert!(!text.contains(&format!("\"elected\": \"{name}\"")), "{text}");
        }
    }
}

fn ranked(rows: &[(&str, usize)]) -> String {
    numbered("ballot,rank 1,rank 2", rows)
}

#[test]
fn no_beats_a_candidate_and_elects_nobody() {
    let kinds = [PLURALITY, "--rule majority --date 2024-06-09", "--kind president --date 2005-12-04"];
    for (no, options) in ["No", "Против", "Жоқ", "Nein"].into_iter().zip(kinds.into_iter().cycle()) {
        let dir = Workdir::new();
        dir.save("t.csv", format!("candidate,votes\nAnn Ash,30\n{no},70\n"));
        let printed = dir.stdout(&format!("certify t.csv {options} --same {no}={no} --out out"));
        assert_says(printed, &format!("@outcome-refused(options={no})"));
        assert_eq!(dir.last_outcome(), json!({ "kind": "not-elected" }));
        assert_eq!(dir.statuses(), [format!("{no} against"), "Ann Ash not-elected".to_owned()]);
        dir.assert_never_elected(no, "out-election");
    }
}

#[test]
fn candidate_beats_no_and_the_margin_is_to_it() {
    let dir = Workdir::new();
    dir.save("t.csv", "candidate,votes\nAnn Ash,53\nNo,47\n");
    let printed = dir.stdout(&format!("certify t.csv {PLURALITY} --same No=No --out out --steps"));
    assert_eq!(dir.statuses(), ["Ann Ash elected", "No against"]);
    assert_says(printed, "@close-ahead(second=No, votes=6)");
    dir.assert_never_elected("No", "out-election");
}

#[test]
fn no_wins_a_poll() {
    let dir = Workdir::new();
    dir.save("t.csv", "answer,votes\nYes,30\nNo,70\nMaybe,5\n").stdout(&format!("certify t.csv {PLURALITY} --out out"));
    assert_eq!(dir.statuses(), ["No against", "Yes not-elected", "Maybe not-elected"]);
    // Twenty of the 70 ballots tie the vote.
    let record: Value = serde_json::from_str(&dir.read("out/record.json")).unwrap();
    assert_eq!(record["closeness"][0]["margins"][0]["ballots"], 20);
    dir.assert_never_elected("No", "out-election");
}

#[test]
fn none_of_the_above_wins_a_ranked_count() {
    for none in ["None of the above", "Против всех", "Re-open nominations"] {
        let dir = Workdir::new();
        let rows = [format!("{none},Ann Ash"), format!("Ann Ash,{none}"), format!("Bo Elm,{none}")];
        dir.save("t.csv", ranked(&[(&rows[0], 9), (&rows[1], 7), (&rows[2], 4)]));
        let same = format!("{none}={none}");
        let run = dir.run(&format!("certify t.csv --rule instant-runoff {DATE} --out out"), &["--same", &same]);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        // Bo Elm's four ballots give it 13 of 20.
        assert_eq!(dir.statuses()[3..], [format!("{none} against"), "Ann Ash not-elected".to_owned()]);
        assert_eq!(dir.last_outcome(), json!({ "kind": "not-elected" }));
        dir.assert_never_elected(none, "out-election");
    }
}

#[test]
fn one_of_several_seats_stays_empty() {
    let dir = Workdir::new();
    // The quota is 30 / 3 + 1 = 11.
    dir.save("t.csv", ranked(&[("NOTA,Ann Ash", 12), ("Ann Ash,Bo Elm", 11), ("Bo Elm,Ann Ash", 7)]));
    let printed =
        dir.stdout(&format!("certify t.csv --rule stv --method scotland --seats 2 {DATE} --same NOTA=NOTA --out out"));
    assert_says(printed, "@step-no-prevails(options=NOTA)");
    assert_eq!(dir.last_outcome(), json!({ "kind": "elected", "elected": ["Ann Ash"] }));
    dir.assert_never_elected("NOTA", "out-election");
}

#[test]
fn list_called_no_leaves_its_seats_vacant() {
    let dir = Workdir::new();
    dir.save("t.csv", "party,votes\nNo,500\nRiver,300\nHill,200\n");
    dir.stdout(&format!("certify t.csv --rule party-list --seats 10 --threshold 0 {DATE} --same No=No --out out"));
    assert_eq!(dir.statuses(), ["No against", "River elected", "Hill elected"]);
    assert_eq!(dir.last_outcome()["vacant"], 5);
    dir.assert_never_elected("No", "out-election");
}

#[test]
fn no_wins_a_runoff_and_late_files_keep_it_unelected() {
    let dir = Workdir::new();
    let station =
        |number: u32| format!("station,candidate,votes\n{number},Ann Ash,40\n{number},Bo Elm,25\n{number},No,35\n");
    dir.save("t.csv", station(1)).save("late.csv", station(2));
    dir.stdout(&format!("certify t.csv --rule majority {DATE} --same No=No --out first"));
    dir.stdout("certify first-election late.csv --out first");
    dir.save("second.csv", "station,candidate,votes\n1,Ann Ash,45\n1,No,55\n2,Ann Ash,45\n2,No,55\n");
    dir.stdout("certify first-election --second-round second.csv --second-date 2024-06-23 --out out");
    assert_eq!(dir.last_outcome(), json!({ "kind": "not-elected" }));
    dir.assert_never_elected("No", "first-election");
}

#[test]
fn audit_confirms_that_no_has_won() {
    let dir = Workdir::new();
    let votes = |station: u64| (20 + station, 80 + station);
    let table = |header: &str, row: &dyn Fn(u64) -> String| {
        (1..=40).map(row).fold(format!("{header}\n"), |all, row| all + &row)
    };
    let rows = |station| format!("{station},Ann Ash,{}\n{station},No,{}\n", votes(station).0, votes(station).1);
    dir.save("t.csv", table("station,candidate,votes", &rows));
    dir.save("register.csv", table("station,voters", &|station| format!("{station},200\n")));
    dir.stdout(&format!("certify t.csv {PLURALITY} --same No=No --voters register.csv --out out"));
    dir.stdout("audit draw out --seed 314159265358979323846264");
    let counted = |line: &str| match line.split(',').nth(3).unwrap().parse().map(votes) {
        Ok((ann, no)) => format!("{},{ann},{no},0", line.trim_end_matches(',')),
        Err(_) => line.to_owned(),
    };
    dir.save("counts.csv", dir.read("out-audit/counts.csv").lines().map(counted).collect::<Vec<_>>().join("\n") + "\n");
    assert_says(dir.stdout("audit assess out counts.csv --seed 314159265358979323846264"), "@audit-confirmed()");
    if let Some(mut command) = crate::node::script("verify.mjs") {
        let output = command.args(["out", "out-audit"].map(|name| dir.path().join(name))).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    }
}

#[test]
fn stated_role_needs_no_known_name() {
    let dir = Workdir::new();
    dir.save("t.csv", "candidate,votes\nAnn Ash,30\nEmpty Chair,70\n");
    let run = dir.run(&format!("certify t.csv {PLURALITY} --out first"), &["--same", "Empty Chair=Empty Chair"]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let (toml, id) = (dir.read("first-election/election.toml"), "id = \"Empty Chair\"\n");
    dir.save("first-election/election.toml", toml.replace(id, &format!("{id}role = \"no\"\n")));
    dir.stdout("certify first-election --out out");
    assert_eq!(dir.statuses(), ["Empty Chair against", "Ann Ash not-elected"]);
    dir.assert_never_elected("Empty Chair", "first-election");
}

#[test]
fn names_that_resemble_no_are_elected() {
    for name in ["F", "NU", "No, Min-ji", "Ron", "Noah Nolan"] {
        let dir = Workdir::new();
        dir.save("t.csv", format!("candidate,votes\nAnn Ash,30\n\"{name}\",70\n"));
        let run = dir.run(&format!("certify t.csv {PLURALITY} --out out"), &["--same", &format!("{name}={name}")]);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert_eq!(dir.statuses()[0], format!("{name} elected"));
    }
}

#[test]
fn results_that_elected_no_open_and_name_the_fault() {
    for (name, refusal) in [("faulty-no-elected", "No"), ("faulty-none-of-the-above-elected", "None of the above")] {
        let (stored, dir) = (released("0.8.0"), Workdir::new());
        let folder = stored.path().join("0.8.0").join(name);
        crate::program::copy_folder(&folder, &dir.path().join("old"));
        assert!(dir.read("old/result/outcome.csv").contains(",elected,1"));
        for line in ["verify old/result", "verify old/result --inputs old/election"] {
            let verdict = dir.failure(line, 1);
            assert_says(&verdict, "@verdict-wrong(program=saylau 0.8.0)");
            assert_says(&verdict, "@fault-refusal-elected()");
        }
        assert!(web_verifier::check(&folder.join("result")).is_none_or(|(passed, _)| passed));
        dir.stdout("certify old/election --out out");
        dir.assert_never_elected(refusal, "old/election");
    }
}
