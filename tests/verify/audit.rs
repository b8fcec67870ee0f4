//! Tests manual audits from the plan to the conclusion.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use saylau_testing::Like;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::fit::find_violation;
use crate::program::{Run, fixtures, saylau_in};

const SEED: &str = "271828182845904523536028";

/// Runs a command line in a folder.
fn run_in(line: &str, folder: &Path) -> Run {
    let fixtures = fixtures().display().to_string();
    let words = line.split_whitespace().skip(1).map(|word| word.replacen("fixtures", &fixtures, 1));
    saylau_in(folder, words)
}

fn schema() -> Value {
    serde_json::from_str(include_str!("../../docs/audit.schema.json")).unwrap()
}

/// A certified election whose stations are generated from the totals of a fixture.
struct Certified(TempDir);

impl Certified {
    fn new(fixture: &str, stations: &str) -> Self {
        let made = Self(tempfile::tempdir().unwrap());
        made.run_ok(&[
            "generate",
            &format!("fixtures/{fixture}"),
            "--out",
            "nation",
            "--ballots",
            "none",
            "--stations",
            stations,
        ]);
        made.run_ok(&["certify", "nation", "--out", "result"]);
        made
    }

    fn run(&self, words: &[&str]) -> Run {
        run_in(&format!("saylau {}", words.join(" ")), self.0.path())
    }

    fn run_ok(&self, words: &[&str]) -> String {
        let run = self.run(words);
        assert_eq!(run.code, Some(0), "{words:?}: {}{}", run.stdout, run.stderr);
        run.stdout
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.path().join("result-audit").join(file)).unwrap()
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.path().join("result-audit").join(file), text).unwrap();
    }

    /// Assesses the counts, and checks the audit record against its schema.
    fn assess(&self) -> Run {
        let run = self.run(&["audit", "assess", "result", "result-audit/counts.csv", "--seed", SEED]);
        let record: Value = serde_json::from_str(&self.read("audit.json")).unwrap();
        assert_eq!(find_violation(&record, &schema(), &schema(), "audit"), None);
        run
    }

    /// Fills in the uncounted stations from their protocols, after applying `change`.
    fn count(&self, change: impl Fn(usize, &mut [u64])) {
        let sheet = self.0.path().join("result-audit/counts.csv");
        let rows = |path: &Path| {
            let mut reader = csv::Reader::from_path(path).unwrap();
            let header = reader.headers().unwrap().clone();
            (header, reader.records().map(Result::unwrap).collect::<Vec<_>>())
        };
        let (columns, results) = rows(&self.0.path().join("result/results.csv"));
        let reported: BTreeMap<[&str; 3], &csv::StringRecord> =
            results.iter().filter(|row| &row[1] == "station").map(|row| ([&row[0], &row[3], &row[4]], row)).collect();
        let (header, stations) = rows(&sheet);
        let mut writer = csv::Writer::from_path(&sheet).unwrap();
        writer.write_record(&header).unwrap();
        for (number, row) in stations.iter().enumerate() {
            let own = reported[&[&row[0], &row[2], &row[3]]];
            let of = |name: &str| own[columns.iter().position(|column| column == name).unwrap()].to_owned();
            // Cells for other ballot papers are already marked.
            let open: Vec<usize> = (4..header.len()).filter(|column| row[*column].is_empty()).collect();
            let mut found: Vec<u64> = open.iter().map(|column| of(&header[*column]).parse().unwrap()).collect();
            if !found.is_empty() {
                change(number, &mut found);
            }
            let cell = |column: usize| {
                let place = open.iter().position(|open| *open == column);
                place.map_or_else(|| row[column].to_owned(), |place| found[place].to_string())
            };
            writer.write_record((0..header.len()).map(cell)).unwrap();
        }
    }
}

/// Simulates votes recorded for the wrong candidate.
fn swap_votes(found: &mut [u64], votes: u64) {
    (found[0], found[1]) = (found[0] - votes, found[1] + votes);
}

#[test]
fn errors_enlarge_sample_and_altered_result_is_rejected() {
    let nation = Certified::new("history/president-2019", "600");
    nation.run_ok(&["audit", "draw", "result", "--seed", SEED]);
    // An existing sample is not redrawn.
    let again = nation.run(&["audit", "draw", "result", "--seed", SEED]);
    assert!(again.code == Some(2) && again.stderr.contains_like("@counts-file-exists()"), "{}", again.stderr);

    nation.count(|station, found| match station {
        1 => swap_votes(found, 5000),
        4 => swap_votes(found, 3000),
        _ => {}
    });
    let first = nation.assess();
    assert!(first.code == Some(1) && first.stdout.contains_like("@audit-differ(differing=2)"), "{}", first.stdout);
    assert!(first.stdout.contains_like("@audit-draw-on()"), "{}", first.stdout);
    nation.count(|_, _| {});
    let second = nation.assess();
    assert!(second.code == Some(0) && second.stdout.contains("✓ Confirmed"), "{}", second.stdout);

    let results = nation.0.path().join("result/results.csv");
    let text = fs::read_to_string(&results).unwrap();
    fs::write(&results, text.replacen("station", "Station", 3)).unwrap();
    let refused = nation.run(&["audit", "plan", "result"]);
    assert!(refused.code == Some(2) && refused.stderr.contains_like("@reason-not-verified()"), "{}", refused.stderr);
}

/// Four of seven members sign the audit, and a verifier with independently obtained keys recomputes it.
/// Asserts that the schema rejects unknown keys and invalid values in an audit record.
fn assert_schema_rejects_changes(record: &str) {
    for (place, value) in [
        ("/host", json!("a machine")),
        ("/bound", json!("valid")),
        ("/seed", json!("123")),
        ("/risk", json!(0)),
        ("/draws", json!(10_001)),
        ("/plan/more", json!(1)),
        ("/differences/0/found", json!([-1])),
        ("/conclusion/kind", json!("perhaps")),
        ("/conclusion/because", json!({"kind": "too-many-draws"})),
    ] {
        let mut other: Value = serde_json::from_str(record).unwrap();
        let (parent, name) = place.rsplit_once('/').unwrap();
        other.pointer_mut(parent).unwrap()[name] = value;
        assert!(find_violation(&other, &schema(), &schema(), "audit").is_some(), "{place}");
    }
}

#[test]
fn audit_is_signed_and_verified() {
    let nation = Certified::new("oddities/a-commission-of-seven", "200 --scale 500");
    // A generated nation has no commission of its own.
    let definition = fs::read_to_string(fixtures().join("oddities/a-commission-of-seven/election.toml")).unwrap();
    let commission = &definition[definition.find("[commission]").unwrap()..definition.find("[[contest]]").unwrap()];
    let own = nation.0.path().join("nation/election.toml");
    fs::write(&own, format!("{}\n{commission}", fs::read_to_string(&own).unwrap())).unwrap();
    nation.run_ok(&["certify", "nation", "--out", "result"]);
    let run_json = |words: &[&str]| serde_json::from_str::<Value>(&nation.run_ok(words)).unwrap();
    let plan = run_json(&["audit", "plan", "result", "--json"]);
    let drawn = run_json(&["audit", "draw", "result", "--seed", SEED, "--json"]);
    assert_eq!((&drawn["plan"], &drawn["written"][0]), (&plan["plan"], &json!("result-audit/counts.csv")));
    let rows = nation.read("counts.csv").lines().count() - 1;
    assert_eq!(drawn["needed"].as_array().map(Vec::len), Some(rows), "each row of the sheet is still to be counted");
    nation.count(|station, found| swap_votes(found, u64::from(station == 0)));
    let confirmed = nation.assess();
    assert!(confirmed.stdout.contains("✓ Confirmed"), "{}", confirmed.stdout);
    let keys = "fixtures/oddities/a-commission-of-seven/keys";
    let stranger = nation.run(&["sign", "result-audit", "--key", &format!("{keys}/stranger")]);
    assert!(stranger.code == Some(2) && stranger.stderr.contains_like("@key-not-of-member()"), "{}", stranger.stderr);
    for member in ["aigul", "bolat", "elena", "galina"] {
        let signed = nation.run_ok(&["sign", "result-audit", "--key", &format!("{keys}/{member}")]);
        assert!(signed.contains("✓ Confirmed") && signed.contains("SHA-256 audit.json"), "{signed}");
    }
    let known = ["--commission", own.to_str().unwrap(), "--require-signatures"];
    let verify = |more: &[&str]| nation.run(&[&["verify", "result-audit"], &known[..], more].concat());
    let held = verify(&[]);
    assert!(
        held.code == Some(0) && held.stdout.contains_like("@signatures-enough()"),
        "{}{}",
        held.stdout,
        held.stderr
    );
    assert!(held.stdout.contains("✓ Confirmed") && held.stdout.contains_like("@audit-holds()"), "{}", held.stdout);
    let over = nation.assess();
    assert!(over.code == Some(2) && over.stderr.contains_like("@audit-is-signed()"), "{}", over.stderr);
    assert_schema_rejects_changes(&nation.read("audit.json"));

    // A forger can recompute the digests but not the signatures. The discrepancy is reported before the signatures.
    let (record, counts) = (nation.read("audit.json"), nation.read("counts.csv"));
    let sealed = |counts: &str| {
        let digest = |text: &str| saylau_record::digest::sha256(text.as_bytes());
        record.replace(&digest(&nation.read("counts.csv")), &digest(counts))
    };
    let row = counts.lines().nth(1).unwrap();
    let other_count = counts.replace(row, &format!("{}9", &row[..row.len() - 1]));
    let output = format!("\"draws\":{}", serde_json::from_str::<Value>(&record).unwrap()["draws"]);
    let changes = [
        ("a count", record.clone(), other_count.clone(), "@check-difference(place=audit.json, counts_sha256)"),
        ("a count and its digest", sealed(&other_count), other_count, "audit.json, differences"),
        (
            "the seed",
            record.replace(SEED, "000000000000000000000000"),
            counts.clone(),
            "@check-difference(place=counts.csv, line 2)",
        ),
        (
            "the plan",
            record.replace("\"plan\":{", "\"plan\":{\"draws\":1,").replacen(&format!(",{output}"), "", 1),
            counts.clone(),
            "audit.json",
        ),
        (
            "the risk",
            record.replace("\"risk\":\"", "\"risk\":\"1"),
            counts.clone(),
            "@check-difference(place=audit.json, risk)",
        ),
        (
            "the conclusion",
            record
                .replace("\"kind\":\"confirmed\"", "\"kind\":\"count-all\",\"because\":{\"kind\":\"too-many-draws\"}"),
            counts.clone(),
            "audit.json",
        ),
    ];
    for (what, other_record, other_counts, reason) in changes {
        assert!(other_record != record || other_counts != counts, "{what}");
        nation.write("audit.json", &other_record);
        nation.write("counts.csv", &other_counts);
        let run = verify(&[]);
        assert!(run.code == Some(1) && run.stdout.contains_like(reason), "{what}: {}{}", run.stdout, run.stderr);
        assert!(run.stdout.contains_like("@audit-fails()"), "{what}: {}", run.stdout);
    }
    nation.write("audit.json", &record);
    nation.write("counts.csv", &counts);
    assert_eq!(verify(&[]).code, Some(0));
    nation.run_ok(&["certify", "fixtures/history/president-2005", "--out", "other"]);
    let other = verify(&["--inputs", "other"]);
    assert!(other.code == Some(1) && other.stdout.contains("audit.json, record_sha256"), "{}", other.stdout);
    fs::rename(nation.0.path().join("result"), nation.0.path().join("other/result")).unwrap();
    let alone = verify(&[]);
    assert!(alone.code == Some(2) && alone.stderr.contains_like("@audited-result-missing()"), "{}", alone.stderr);
    assert_eq!(verify(&["--inputs", "other/result"]).code, Some(0));
}

/// Two questions put to the same voters, one clearly adopted and one clearly not.
#[test]
fn one_sample_serves_all_contests() {
    let two = Certified::new("oddities/two-clear-questions", "200");
    let plans = |more: &[&str]| -> u64 {
        let plan = two.run_ok(&[&["audit", "plan", "result"], more].concat());
        plan.split_once("after draw ").and_then(|(_, rest)| rest.split_once(':')).unwrap().0.parse().unwrap()
    };
    let (first, second) = (plans(&["--contest", "language"]), plans(&["--contest", "symbols"]));
    let together = plans(&[]);
    assert!(together >= first.max(second) && together < first + second, "{first}, {second}, {together}");
    two.run_ok(&["audit", "draw", "result", "--seed", SEED]);
    let sheet = two.read("counts.csv");
    let stations: Vec<&str> = sheet.lines().skip(1).map(|row| row.split(',').nth(3).unwrap()).collect();
    assert!(stations.chunks(2).all(|pair| pair[0] == pair[1]), "{sheet}");
    two.count(|_, _| {});
    let run = two.assess();
    assert!(run.code == Some(0) && run.stdout.contains("✓ Confirmed"), "{}", run.stdout);
    two.run_ok(&["verify", "result-audit"]);
    // A miscount of only the second question is also detected.
    two.run_ok(&["audit", "draw", "result", "--seed", SEED, "--out", "again"]);
    fs::rename(two.0.path().join("again/counts.csv"), two.0.path().join("result-audit/counts.csv")).unwrap();
    two.count(|row, found| {
        if row % 2 == 1 {
            found.swap(0, 1);
        }
    });
    assert_eq!(two.assess().code, Some(1));
}

#[test]
fn wrong_winner_leads_to_full_count() {
    let nation = Certified::new("history/president-2019", "300");
    nation.run_ok(&["audit", "draw", "result", "--seed", SEED]);
    // The first two candidates' votes are swapped at every station. The sample grows until it alone changes the
    // outcome.
    for _ in 0..10 {
        nation.count(|_, found| found.swap(0, 1));
        let run = nation.assess();
        assert_eq!(run.code, Some(1), "{}", run.stdout);
        if run.stdout.contains_like("✗ @audit-count-all()") {
            return assert!(run.stdout.contains_like("@audit-because-changed()"), "{}", run.stdout);
        }
    }
    panic!("there is no end");
}

#[test]
fn constituencies_are_audited_jointly_or_separately() {
    let nation = Certified::new("history/parliament-2004", "1000");
    let several = nation.run(&["audit", "plan", "result", "--constituency", "2"]);
    assert!(
        several.stderr.contains_like("@audit-contest-ambiguous(contests=lists, constituencies[..])"),
        "{}",
        several.stderr
    );
    // One of them was decided by a single ballot.
    let together = nation.run_ok(&["audit", "plan", "result", "--contest", "constituencies"]);
    assert!(
        together.contains_like("@audit-plan-too-many(draws=10,000)") && together.contains("(constituency 3)"),
        "{together}"
    );
    let alone = ["result", "--contest", "constituencies", "--constituency", "2", "--seed", SEED];
    let drawn = nation.run_ok(&[&["audit", "draw"], &alone[..]].concat());
    assert!(
        drawn.contains_like("@audit-plan(draws=19)") && drawn.contains_like("@audit-fetch(stations=2/[..])"),
        "{drawn}"
    );
    nation.count(|_, _| {});
    let assessed = nation.run_ok(&["audit", "assess", "result", "result-audit/counts.csv", "--seed", SEED]);
    assert!(assessed.contains("✓ Confirmed"), "{assessed}");
}

#[test]
fn unconfirmable_outcome_is_reported_with_hint() {
    let folder = Certified(tempfile::tempdir().unwrap());
    let planned = |fixture: &str, more: &[&str]| {
        let _ = fs::remove_dir_all(folder.0.path().join("result"));
        let fixture = format!("fixtures/{fixture}");
        folder.run_ok(&[&["certify", &fixture, "--out", "result"], more].concat());
        let run = folder.run(&["audit", "plan", "result"]);
        format!("{}{}", run.stdout, run.stderr)
    };
    for (fixture, more, expected) in [
        ("oddities/equal-remainders-drawn", &[][..], "@sample-tied()"),
        ("inputs/two-votes-a-voter-on-ballots", &[], "@sample-multiple-marks()"),
        ("inputs/fewer-stations-than-stated", &["--provisional"], "@audit-stations-missing()"),
        ("oddities/custom-plurality-three-seats", &[], "@audit-bound-missing()"),
        ("history/president-2005", &[], "@audit-dear()"),
    ] {
        let output = planned(fixture, more);
        assert!(output.contains_like(expected), "{fixture}: {output}");
    }
    planned("inputs/stations-with-few-ballots", &["--merge-small"]);
    let drawn = folder.run_ok(&["audit", "draw", "result", "--seed", SEED]);
    assert!(drawn.contains_like("@audit-together()"), "{drawn}");
}

#[test]
fn audit_keeps_plan_parameters() {
    let made = Certified::new("history/president-2005", "400");
    let plan = made.run_ok(&["audit", "plan", "result", "--risk", "1%", "--contest", "president"]);
    let next = plan.lines().last().unwrap().trim().replace('…', SEED);
    let drawn = run_in(&next, made.0.path()).stdout;
    assert!(drawn.contains_like("@audit-heading(limit=1.00%)"), "{drawn}");
    made.count(|_, _| {});
    fs::write(made.0.path().join("copy.csv"), made.read("counts.csv")).unwrap();
    let assess = |more: &str| made.run(&["audit assess result", more]);
    for sheet in ["copy.csv --out other", "result-audit/counts.csv", "result-audit/counts.csv --risk 1.0%", "copy.csv"]
    {
        let run = assess(&format!("{sheet} --seed {SEED}"));
        assert!(
            run.code == Some(0) && run.stdout.contains_like("@audit-risk(limit=1.00%)"),
            "{}{}",
            run.stdout,
            run.stderr
        );
    }
    for (other, why) in [(" --risk 5%", "@risk-limit-raised()"), ("7", "@draw-seed-differs()")] {
        let run = assess(&format!("result-audit/counts.csv --seed {SEED}{other}"));
        assert!(run.code == Some(2) && run.stderr.contains_like(why), "{}", run.stderr);
    }
    // Earlier releases drew without a record.
    fs::remove_file(made.0.path().join("result-audit/audit.json")).unwrap();
    assert!(made.assess().stderr.contains_like("@audit-no-draw()"));
}
