//! Tests `saylau inspect` and `saylau init`, from an undescribed file to a result.

use std::ffi::OsStr;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use saylau_testing::Like;
use serde_json::Value;

use crate::program::{fixtures, saylau};

/// Generates protocols with realistic headers. The lists have 40, 30 and 20 % of the votes.
fn protocols(stations: u64) -> String {
    let mut csv = String::from(
        "область;участок;Число избирателей, внесённых в список;Число бюллетеней, полученных комиссией;\
         Число выданных бюллетеней;Число погашенных бюллетеней;Бюллетени, извлечённые из урн;\
         Число недействительных бюллетеней;Число действительных бюллетеней;1. Партия А;2. Партия Б;3. Партия В\n",
    );
    for number in 1..=stations {
        let (a, b, c) = ((number + 3) * 37 % 211, (number + 3) * 53 % 97, (number + 3) * 11 % 41);
        let (valid, invalid, unused) = (a + b + c, number % 9, number * 7 % 50);
        let boxes = valid + invalid;
        let _ = writeln!(
            csv,
            "область {};{};{};{};{boxes};{unused};{boxes};{invalid};{valid};{a};{b};{c}",
            number % 3,
            number / 3,
            boxes + unused + number % 13,
            boxes + unused
        );
    }
    csv
}

/// Runs `saylau init FILE --out FOLDER` with more arguments.
fn init(file: &Path, folder: &Path, more: &[&str]) -> crate::program::Run {
    let arguments = ["init".as_ref(), file.as_os_str(), "--out".as_ref(), folder.as_os_str()];
    saylau(arguments.into_iter().chain(more.iter().map(OsStr::new)))
}

/// Runs `saylau certify FOLDER --out OUT` with more arguments.
fn certify(folder: &Path, out: &Path, more: &[&str]) -> crate::program::Run {
    let arguments = ["certify".as_ref(), folder.as_os_str(), "--out".as_ref(), out.as_os_str()];
    saylau(arguments.into_iter().chain(more.iter().map(OsStr::new)))
}

/// Returns the output of `inspect --json` for one file.
fn inspected(path: &Path) -> Value {
    let run = saylau(["inspect".as_ref(), path.as_os_str(), "--json".as_ref()]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let groups: Value = serde_json::from_str(&run.stdout).unwrap();
    assert_eq!(groups.as_array().unwrap().len(), 1, "{groups}");
    groups[0].clone()
}

/// Returns the role of each column, or its account if it is a protocol line.
fn roles(inspected: &Value) -> Vec<String> {
    let columns = inspected["columns"].as_array().unwrap().iter();
    let role = |column: &Value| column["role"].as_str().unwrap().to_owned();
    columns.map(role).collect()
}

#[test]
fn protocol_columns_are_recognised_by_header() {
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("protocols.csv");
    fs::write(&path, protocols(90)).unwrap();
    let found = inspected(&path);
    assert_eq!(
        roles(&found),
        [
            "region", "station", "on_list", "received", "issued", "unused", "in_boxes", "invalid", "valid", "option",
            "option", "option"
        ]
    );
    assert_eq!(found["delimiter"], ";");
}

#[test]
fn init_output_certifies_without_edits() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder, out) =
        (scratch.path().join("p.csv"), scratch.path().join("election"), scratch.path().join("out"));
    fs::write(&file, protocols(90)).unwrap();
    let run = init(&file, &folder, &["--kind=majilis-list", "--date=2004-09-19"]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let run = certify(&folder, &out, &[]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let record: Value = serde_json::from_str(&fs::read_to_string(out.join("record.json")).unwrap()).unwrap();
    let votes = &record["sums"][0]["constituencies"]["nation"]["votes"];
    let sum = |factor: u64, modulus: u64| (4..=93).map(|number| number * factor % modulus).sum::<u64>();
    assert_eq!(votes, &serde_json::json!([sum(37, 211), sum(53, 97), sum(11, 41)]));
    assert_eq!(fs::read(folder.join("p.csv")).unwrap(), fs::read(&file).unwrap());
}

#[test]
fn files_of_one_constituency_are_combined() {
    let scratch = tempfile::tempdir().unwrap();
    let files = [("1", "Ann\n1001,Ann\n1002,Ben"), ("2", "Ben\n2001,Ben\n2002,Ben"), ("3", "Ann\n3001,Ann\n3002,Ann")];
    let paths = files.map(|(number, ballots)| {
        let path = scratch.path().join(format!("station-{number}.csv"));
        fs::write(&path, format!("ballot,choice\n{number}000,{ballots}\n")).unwrap();
        path
    });
    let folder = scratch.path().join("town");
    let options = ["--date=2026-12-20", "--kind=maslikhat", "--confirm=lists-or-people", "--out"].map(OsStr::new);
    let run = saylau(
        [OsStr::new("init")]
            .into_iter()
            .chain(paths.iter().map(|path| path.as_os_str()))
            .chain(options)
            .chain([folder.as_os_str()]),
    );
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let run = certify(&folder, &scratch.path().join("out"), &[]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    assert!(
        run.stdout.contains_like("@headline-elected(option=Ann)") && run.output().contains("Ann 5 "),
        "{}",
        run.stdout
    );
}

#[test]
fn drafted_and_handwritten_definitions_agree() {
    let scratch = tempfile::tempdir().unwrap();
    let fixture = |name: &str| fixtures().join("inputs").join(name);
    for (name, file) in [
        ("headers-in-kazakh-and-russian", "protocols.csv"),
        ("semicolons", "protocols.csv"),
        ("tabs", "protocols.csv"),
        ("ballots-one-choice-a-row", "ballots.csv"),
        ("ballots-a-column-an-option", "ballots.csv"),
        ("quoted-cells", "protocols.csv"),
        ("first-preferences-of-a-dominion-cast-vote-record", "cvr.csv"),
        ("first-preferences-of-nist-cast-vote-records", "cvr.json"),
        ("nist-cast-vote-records-in-xml", "cvr.xml"),
    ] {
        let (folder, out) = (scratch.path().join(name), scratch.path().join(format!("{name}-out")));
        let file = fixture(name).join(file);
        let more: &[&str] =
            if name.contains("nist") { &["--contest=Majilis lists", "--invalid=Write-in"] } else { &[] };
        let run = init(&file, &folder, &[&["--kind=majilis-list", "--date=2004-09-19"], more].concat());
        assert_eq!(run.code, Some(0), "{name}: {}", run.stderr);
        let votes = |folder: &Path, out: &Path| {
            // Both definitions exclude some ballots as doubtful.
            certify(folder, out, &["--provisional"]);
            let record = fs::read_to_string(out.join("record.json")).unwrap();
            let record: Value = serde_json::from_str(&record).unwrap();
            let votes = record["sums"][0]["constituencies"]["nation"]["votes"].as_array().unwrap().clone();
            let mut votes: Vec<u64> = votes.iter().map(|votes| votes.as_u64().unwrap()).collect();
            votes.sort_unstable();
            votes
        };
        let by_hand = votes(&fixture(name), &scratch.path().join(format!("{name}-by-hand")));
        assert_eq!(votes(&folder, &out), by_hand, "{name}");
    }
}

#[test]
fn cvr_contests_are_listed_and_selectable() {
    let scratch = tempfile::tempdir().unwrap();
    for (name, file, other) in [
        ("a-dominion-cast-vote-record", "cvr.csv", "Mayor"),
        ("nist-cast-vote-records-in-json", "cvr.json", "Question"),
        ("nist-cast-vote-records-in-xml", "cvr.xml", "Question"),
    ] {
        let file = fixtures().join("inputs").join(name).join(file);
        let found = inspected(&file);
        let reading = found["reading"].to_string();
        assert!(reading.contains("Majilis lists") && reading.contains(other), "{name}: {reading}");
        let roles = roles(&found);
        assert_eq!(roles.iter().filter(|role| *role == "ballot").count(), 1, "{name}");
        assert_eq!(roles.iter().filter(|role| *role == "station").count(), 1, "{name}");
        let folder = scratch.path().join(name);
        let run = init(&file, &folder, &["--date=2004-09-19", "--contest=Senate"]);
        assert_eq!(run.code, Some(2), "{name}");
        assert!(run.stderr.contains_like("@question-unknown()") && !folder.exists(), "{}", run.stderr);
        let drafted = |more: &[&str], folder: &Path| {
            let run = init(&file, folder, &[&["--date=2004-09-19"], more].concat());
            assert_eq!(run.code, Some(0), "{name}: {}", run.stderr);
            fs::read_to_string(folder.join("election.toml")).unwrap().matches("[[contest]]").count()
        };
        assert_eq!(drafted(&[], &folder), 2, "{name}");
        assert_eq!(drafted(&["--contest=Majilis lists"], &scratch.path().join(format!("{name}-one"))), 1, "{name}");
    }
}

#[test]
fn truncated_cvr_is_error_but_other_json_is_not() {
    let run = saylau(["inspect".as_ref(), fixtures().join("bad/a-cast-vote-record-cut-off/cvr.json").as_os_str()]);
    assert_eq!(run.code, Some(2), "{}", run.stdout);
    assert!(run.stderr.contains("cvr.json"), "{}", run.stderr);
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("other.json");
    fs::write(&path, "{\"a\": 1}\n").unwrap();
    assert!(inspected(&path)["question"].as_str().unwrap().contains("[unreadable]"));
}

#[test]
fn init_never_overwrites() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder) = (scratch.path().join("p.csv"), scratch.path().join("election"));
    fs::write(&file, protocols(9)).unwrap();
    let again = || init(&file, &folder, &[]);
    assert_eq!(again().code, Some(0));
    let toml = fs::read_to_string(folder.join("election.toml")).unwrap();
    let refused = again();
    assert_eq!(refused.code, Some(2));
    assert!(refused.stderr.contains_like("@output-exists()"), "{}", refused.stderr);
    assert_eq!(fs::read_to_string(folder.join("election.toml")).unwrap(), toml);
    // Another file of the same name stays, and nothing is left behind.
    fs::remove_file(folder.join("election.toml")).unwrap();
    fs::write(folder.join("p.csv"), "mine").unwrap();
    assert_eq!(again().code, Some(2));
    assert_eq!(fs::read_to_string(folder.join("p.csv")).unwrap(), "mine");
    assert!(!folder.join("election.toml").exists());
}

#[test]
fn file_already_in_folder_is_not_moved() {
    let scratch = tempfile::tempdir().unwrap();
    let folder = scratch.path().join("election");
    fs::create_dir_all(folder.join("data")).unwrap();
    let file = folder.join("data/p.csv");
    fs::write(&file, protocols(30)).unwrap();
    let run = init(&file, &folder, &["--date=2004-09-19"]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let toml = fs::read_to_string(folder.join("election.toml")).unwrap();
    assert!(toml.contains("files = \"data/p.csv\""), "{toml}");
    let out = scratch.path().join("out");
    assert_eq!(certify(&folder, &out, &[]).code, Some(0));
}

#[test]
fn missing_date_prevents_result() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder) = (scratch.path().join("p.csv"), scratch.path().join("election"));
    fs::write(&file, protocols(9)).unwrap();
    let run = init(&file, &folder, &[]);
    assert!(run.stdout.contains_like("@init-open-date()"), "{}", run.stdout);
    let out = scratch.path().join("out");
    let run = certify(&folder, &out, &[]);
    assert_eq!(run.code, Some(2));
    assert!(
        run.stderr.contains_like("@key-not-filled-in(key=date)") && run.stderr.contains("election.toml:3:1"),
        "{}",
        run.stderr
    );
}

#[test]
fn stated_column_roles_override_inference() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder) = (scratch.path().join("p.csv"), scratch.path().join("election"));
    fs::write(&file, "k,x,y,z,w\na,10,4,5,1\nb,20,9,10,1\nc,17,14,2,1\n").unwrap();
    let run = |columns: &[&str]| {
        let more: Vec<&str> = columns.iter().flat_map(|column| ["--column", *column]).collect();
        init(&file, &folder, &more)
    };
    for (wrong, expected) in [
        ("station", "@invalid-column-option()"),
        ("turnout=1", "@invalid-column-option(roles=station[..])"),
        ("option=9", "@column-name-unknown(name=9)"),
        ("option=y-z", "@column-name-unknown(name=y-z)"),
    ] {
        let refused = run(&[wrong]);
        assert_eq!(refused.code, Some(2), "{wrong}");
        assert!(refused.stderr.contains_like(expected), "{}", refused.stderr);
    }
    let run = run(&["station=k", "option=3-4", "in_boxes=x", "invalid=w"]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let toml: toml::Table = fs::read_to_string(folder.join("election.toml")).unwrap().parse().unwrap();
    let source = &toml["source"][0];
    assert_eq!(source["columns"]["station"].as_str(), Some("k"));
    assert_eq!(source["figures"]["in_boxes"].as_str(), Some("x"));
    assert_eq!(source["figures"].as_table().unwrap().keys().collect::<Vec<_>>(), ["in_boxes", "invalid", "y", "z"]);
}

#[test]
fn inspect_error_names_file() {
    let scratch = tempfile::tempdir().unwrap();
    let empty = scratch.path().join("empty.csv");
    fs::write(&empty, "\u{feff}\n \n").unwrap();
    let folder = scratch.path().join("none");
    fs::create_dir(&folder).unwrap();
    assert!(saylau([Path::new("inspect"), &empty]).stdout.contains_like("empty.csv: @file-has-no-rows()"));
    for (path, expected) in
        [(folder.as_path(), "@folder-empty()"), (Path::new("no/such/file.csv"), "@file-not-found()")]
    {
        let run = saylau([Path::new("inspect"), path]);
        assert_eq!(run.code, Some(2), "{}", path.display());
        assert!(
            run.stderr.contains_like(expected) && run.stderr.contains(path.file_name().unwrap().to_str().unwrap()),
            "{}",
            run.stderr
        );
    }
}

#[test]
fn too_many_columns_are_rejected() {
    let scratch = tempfile::tempdir().unwrap();
    let path = scratch.path().join("wide.csv");
    fs::write(&path, format!("{}\n{}\n", "a,".repeat(300_000), "1,".repeat(300_000))).unwrap();
    let run = saylau(["inspect".as_ref(), path.as_os_str(), "--lang=ru".as_ref()]);
    assert_eq!(run.code, Some(2), "{}", run.stdout);
    assert!(run.stderr.contains_like("@ru:too-many-columns(most_columns=16384)"), "{}", run.stderr);
}

#[test]
fn json_messages_are_one_per_line_with_code() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let run_json = |folder: &Path| certify(folder, &out, &["--message-format=json"]);
    for (folder, code, line) in [
        ("inputs/votes-with-a-letter", "votes-not-a-number", Some(4)),
        ("bad/unknown-key", "syntax", Some(4)),
        ("oddities/equal-second-place", "question-runoff-pair", None),
    ] {
        let run = run_json(&fixtures().join(folder));
        let messages: Vec<Value> = run.stderr.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        let found =
            messages.iter().find(|message| message["code"] == code).unwrap_or_else(|| panic!("{folder}: {messages:?}"));
        assert_eq!(found["line"].as_u64(), line, "{folder}");
        for key in ["severity", "file", "column", "message", "help", "values", "row"] {
            assert!(found.get(key).is_some(), "{folder}: {key}");
        }
    }
    let run = saylau(["certify", "--message-format", "json"]);
    let message: Value = serde_json::from_str(&run.stderr).unwrap();
    assert_eq!((run.code, message["code"].as_str()), (Some(2), Some("usage")));
}

#[test]
fn undecidable_election_errors_are_localised() {
    let scratch = tempfile::tempdir().unwrap();
    let folder = scratch.path().join("election");
    fs::create_dir(&folder).unwrap();
    for file in ["election.toml", "round-1.csv", "round-2.csv"] {
        fs::copy(fixtures().join("oddities/second-round").join(file), folder.join(file)).unwrap();
    }
    // The first round's only row is unreadable, so the runoff candidates are unknown.
    fs::write(folder.join("round-1.csv"), "station,in_boxes,invalid,a,b,c,d\nnation,1010,10,450,3OO,200,50\n").unwrap();
    let out = scratch.path().join("out");
    let run = certify(&folder, &out, &["--lang=kk"]);
    assert_ne!(run.code, Some(0));
    assert!(
        run.stderr.contains_like("@kk:finding-votes-not-a-number(cell=3OO)") && run.stderr.contains("round-1.csv:2:"),
        "{}",
        run.stderr
    );
    assert!(!run.stderr.contains("--provisional"), "it would not help: {}", run.stderr);
}

#[test]
fn control_characters_in_header_are_escaped() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("results.csv");
    std::fs::write(&file, "station,a\u{1b}[2Jx,b\n1,3,4\n2,5,6\n").unwrap();
    let shown = saylau([Path::new("inspect"), &file]).stdout;
    assert!(shown.contains("a<U+001B>[2Jx") && !shown.contains('\u{1b}'), "{shown}");
}

#[test]
fn uncounted_table_elects_nobody() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder) = (scratch.path().join("list.csv"), scratch.path().join("election"));
    let ages = (1..=30).map(|at| format!(",{},,{},{},{}", at % 3, at % 2, 20 + at * 7 % 19, 1200 + at * 53 % 300));
    let members = (1..=30).map(|at| format!("p{at},{},{}", "o".repeat(at), at % 2));
    let tables: [(&str, Vec<String>); 2] = [
        ("region,district,nothing,# > 99,85-99,# < 85", ages.collect()),
        ("uniqueID,displayName,member", members.collect()),
    ];
    for (header, rows) in tables {
        fs::write(&file, format!("{header}\n{}\n", rows.join("\n"))).unwrap();
        init(&file, &folder, &["--date=2024-06-09", "--rule=plurality", "--seats=1"]);
        let run = certify(&folder, &scratch.path().join("out"), &["--provisional"]);
        assert_eq!(run.code, Some(2), "{header}: {}", run.stdout);
        let _ = fs::remove_dir_all(&folder);
    }
}
