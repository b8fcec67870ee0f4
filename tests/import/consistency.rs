//! Tests that all commands read a file the same way, show how they read it, and obey the user's overrides.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_testing::{Like, is_exhaustive, stride};
use serde_json::Value;

use crate::program::{Run, fixtures, saylau};

const RULE: [&str; 3] = ["--date=2024-06-09", "--rule=plurality", "--seats=1"];

const COUNCILS: &str = "town,party,votes,seats\nAshby,Labour,3050,8\nAshby,Greens,4120,11\nBrook,Labour,2210,7\nBrook,Greens,900,2\n\
    Carwell,Labour,1000,3\nCarwell,Greens,1200,4\n";

const RACES: &str = "race,state,special,candidate,votes\n1,North,false,Ames,900\n1,North,false,Bell,600\n2,North,true,Ames,880\n\
    2,North,true,Bell,610\n3,South,false,Cole,500\n3,South,false,Dunn,400\n";

const PROTOCOLS: &str = "constituency,station,registered,valid,invalid,Unity,Progress,Farmers\n1,101,1900,1110,12,580,390,140\n\
    1,102,1990,1167,13,610,420,137\n2,201,1500,900,9,300,450,150\n2,202,1400,800,7,250,400,150\n";

/// Runs a command on a file with this name and text.
fn run_on(name: &str, text: &str, command: &str, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join(name);
    fs::write(&file, text).unwrap();
    saylau([&[command, file.to_str().unwrap()], more].concat())
}

fn json(run: &Run) -> Value {
    serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr))
}

/// Returns every distinct table of results among the fixtures.
fn tables() -> Vec<PathBuf> {
    let folders = ["inputs", "history"].into_iter().flat_map(|kind| fs::read_dir(fixtures().join(kind)).unwrap());
    let files = folders
        .flatten()
        .flat_map(|folder| fs::read_dir(folder.path()).into_iter().flatten().flatten())
        .map(|file| file.path());
    let is_table = |path: &PathBuf| path.is_file() && path.file_stem().is_some_and(|stem| stem == "protocols");
    let mut tables: Vec<(Vec<u8>, PathBuf)> =
        files.filter(is_table).map(|path| (fs::read(&path).unwrap(), path)).collect();
    tables.sort();
    tables.dedup_by(|one, other| one.0 == other.0);
    tables.into_iter().map(|(_, path)| path).collect()
}

/// Returns the votes and accounts of all stations in a result's `results.csv`, without their names.
fn certified(result: &Path) -> Vec<u64> {
    let mut rows = csv::Reader::from_path(result.join("results.csv")).unwrap();
    let first = 1 + rows.headers().unwrap().iter().position(|header| header == "stations").unwrap();
    let stations: Vec<_> = rows.records().flatten().filter(|row| &row[1] == "station").collect();
    sorted(stations.iter().flat_map(|row| row.iter().skip(first).filter_map(|cell| cell.parse().ok())))
}

fn tallied(tally: &Value) -> Vec<u64> {
    let stations =
        tally["contests"].as_array().unwrap().iter().flat_map(|contest| contest["stations"].as_array().unwrap());
    let figures = stations.flat_map(|station| {
        station["votes"].as_array().unwrap().iter().chain(station["accounts"].as_object().unwrap().values())
    });
    sorted(figures.map(|figure| figure.as_u64().unwrap()))
}

fn sorted(figures: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut figures: Vec<u64> = figures.filter(|figure| *figure > 0).collect();
    figures.sort_unstable();
    figures
}

#[test]
fn tally_inspect_and_certify_agree() {
    let mut counted = 0;
    for table in tables().into_iter().step_by(stride(9)) {
        let (scratch, file) = (tempfile::tempdir().unwrap(), table.to_str().unwrap());
        let out = scratch.path().join("result");
        let (tally, inspect) = (saylau(["tally", file, "--json"]), saylau(["inspect", file, "--json"]));
        let certify = saylau(
            [
                &["certify", file, "--provisional", "--steps", "--no-merge-small", "--out", out.to_str().unwrap()],
                &RULE[..],
            ]
            .concat(),
        );
        // The rule does not fit a referendum, and a provisional result may lack rows.
        if tally.code == Some(3) || (tally.code, certify.code) == (Some(0), Some(2)) {
            continue;
        }
        if tally.code != Some(0) {
            assert_eq!((certify.code, &certify.stderr), (tally.code, &tally.stderr), "{file}");
            continue;
        }
        let tally = json(&tally);
        assert_eq!(json(&inspect)[0]["reading"], tally["reading"], "{file}");
        for line in tally["reading"].as_array().unwrap() {
            assert!(certify.stderr.contains(line.as_str().unwrap()), "{file}: {line}\n{}", certify.stderr);
        }
        assert_eq!(certified(&out), tallied(&tally), "{file}");
        counted += 1;
    }
    assert!(counted > if is_exhaustive() { 50 } else { 0 }, "{counted}");
}

#[test]
fn every_stated_role_is_obeyed_or_rejected() {
    let roles = [
        "station",
        "region",
        "place",
        "constituency",
        "contest",
        "version",
        "ballot",
        "choice",
        "party",
        "votes",
        "option",
        "none",
        "invalid",
    ];
    for text in [RACES, PROTOCOLS] {
        for (column, role) in (1..=text.lines().next().unwrap().split(',').count())
            .flat_map(|column| roles.map(|role| (column, role)))
            .step_by(stride(3))
        {
            let given = format!("{role}={column}");
            let inspected = &json(&run_on("t.csv", text, "inspect", &["--json", "--column", &given]))[0];
            if let Some(question) = inspected["question"].as_str() {
                assert!(question.contains("--column"), "{given}: {question}");
                continue;
            }
            let shown = &inspected["columns"][column - 1];
            let has = shown["account"].as_str().or(shown["role"].as_str()).unwrap();
            // A column of names is the choice column, and `votes` next to candidate columns is their sum.
            let same = [(role, role), ("votes", "valid"), ("option", "choice")].contains(&(role, has));
            assert!(same, "{given} became {has}: {}", inspected["reading"]);
        }
    }
}

#[test]
fn stated_contest_column_splits_contests() {
    let tally =
        json(&run_on("t.csv", RACES, "tally", &["--json", "--column", "contest=race", "--column", "none=special"]));
    let firsts: Vec<u64> = tally["contests"]
        .as_array()
        .unwrap()
        .iter()
        .map(|contest| contest["options"][0]["votes"].as_u64().unwrap())
        .collect();
    assert_eq!(firsts, [900, 880, 500]);
}

#[test]
fn used_column_shows_role_and_position() {
    let ranked = "Rank 1,Rank 2,Count\nAsh,Birch,8\nBirch,Ash,6\nCedar,Birch,3\n";
    let read = run_on("r.csv", ranked, "tally", &[]).stderr;
    assert!(read.contains("   3  Count   weight"), "{read}");
    let shown = run_on("r.csv", ranked, "inspect", &[]).stdout;
    assert!(shown.contains("   3  Count   weight"), "{shown}");
}

#[test]
fn shown_options_reproduce_count_without_assumptions() {
    for text in [COUNCILS, &PROTOCOLS.replace("constituency", "region")] {
        let guessed = run_on("t.csv", text, "tally", &["--json"]);
        let options = guessed.stderr.lines().find_map(|line| line.strip_prefix("As options: ")).unwrap();
        let options = options.replace('\'', "");
        let output =
            run_on("t.csv", text, "tally", &[&["--json"], &options.split(' ').collect::<Vec<_>>()[..]].concat());
        assert_eq!(json(&output)["contests"], json(&guessed)["contests"], "{options}");
        assert_eq!(json(&output)["assumed"], serde_json::json!([]), "{options}");
    }
}

#[test]
fn file_name_does_not_affect_verdict() {
    let areas = "Area,Oak,Beech,Pine\nNorth,1200,950,310\nSouth,880,1090,290\nEast,1402,777,198\nWest,654,432,1021\n";
    for text in [areas, COUNCILS, PROTOCOLS] {
        let runs = ["t.csv", "election-results.csv", "seats.csv", "primary.csv", "constituency-turnout.csv"]
            .map(|name| run_on(name, text, "tally", &[]));
        assert!(runs.iter().all(|run| (run.code, &run.stdout) == (runs[0].code, &runs[0].stdout)), "{text}");
    }
}

#[test]
fn non_numeric_cell_does_not_disable_other_checks() {
    for cell in ["n/a", "ca. 1900", ""] {
        let text = PROTOCOLS.replace("1900", cell).replace(",420,", ",4200,");
        let run = run_on("t.csv", &text, "tally", &[&RULE[..], &["--column=place=1"]].concat());
        let names_the_row = run.stderr.contains("t.csv:3:") || run.stderr.contains("in line 3");
        assert!(
            names_the_row
                && ["@headline-open()", "@stand-counting()"].iter().any(|text| run.stdout.contains_like(text)),
            "{cell}: {}{}",
            run.stderr,
            run.stdout
        );
    }
}

#[test]
fn unclosed_quote_does_not_hide_stations() {
    let text = "Station,Hill,Lake\nSchool,120,80\nLibrary,140,95\n\"Harbour,40,210\nMill,55,190\n\"Chapel\",131,160\n";
    let run = run_on("t.csv", text, "tally", &RULE);
    assert!(
        !run.stdout.contains("\nHill is elected") && run.stderr.contains("t.csv:4"),
        "{}{}",
        run.stderr,
        run.stdout
    );
}

#[test]
fn unclosed_quote_offers_no_override() {
    let row = |ballot: u32| match ballot {
        1..=40 => format!("{ballot},North,Ann Alder\n"),
        45 => format!("{ballot},North,\"Ben Birch\n"),
        90 => format!("{ballot},North,Ben Birch\"\n"),
        _ => format!("{ballot},North,Ben Birch\n"),
    };
    let asked =
        run_on("t.csv", &format!("ballot,station,choice\n{}", (1..=100).map(row).collect::<String>()), "tally", &RULE)
            .stderr;
    assert!(asked.contains_like("t.csv:46: @row-quote-unclosed()"), "{asked}");
    assert!(!asked.contains("--same") && !asked.contains("--invalid"), "{asked}");
}

#[test]
fn markup_lines_are_not_ballots() {
    let text = format!(
        "<?xml version=\"1.0\"?>\n<Count>\n{}</Count>\n",
        "<Selection>\n<Candidate>\n</Candidate>\n</Selection>\n".repeat(30)
    );
    let run = run_on("count.xml", &text, "tally", &[]);
    assert!(run.code != Some(0) && run.stderr.contains_like("@file-is-markup()"), "{}{}", run.stderr, run.stdout);
}

#[test]
fn control_and_bidi_characters_never_reach_output() {
    let scratch = tempfile::tempdir().unwrap();
    let page = scratch.path().join("result.html");
    let wide = "Station\u{1b}[2J,Ann\u{1b}[2J Alder,Ben\u{202e}Birch,Valid votes\nNo\u{202e}rth,412,380,792\nSouth,520,301,821\nEast,195,177,372\n";
    let long = "station,candidate,votes\n1,Ann\u{1b}[2J,412\n1,Ben\u{202e}Birch,380\n2,Ann\u{1b}[2J,520\n2,Ben\u{202e}Birch,301\n";
    for text in [wide, long] {
        let decided = [&RULE[..], &["--page", page.to_str().unwrap()]].concat();
        let runs = [("tally", &["--format=csv"][..]), ("tally", &[]), ("inspect", &[]), ("tally", &decided)]
            .map(|(command, more)| run_on("t.csv", text, command, more));
        let printed = runs.into_iter().flat_map(|run| [run.stdout, run.stderr]);
        for output in printed.chain([fs::read_to_string(&page).unwrap()]) {
            assert!(!output.contains(['\u{1b}', '\u{202e}']), "{output}");
        }
    }
}
