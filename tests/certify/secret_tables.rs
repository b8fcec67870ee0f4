//! Tests that the tables of `tally` reveal no vote, alone or beside the stations of the result.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use saylau::{Election, Input};
use saylau_testing::stride;
use serde_json::Value;

use super::totals::Rng;
use super::{Workdir, assert_says, numbered};

const RULE: &str = "--rule plurality --seats 1 --date 2024-06-09";

fn with_hospital() -> String {
    let rows = [("Hall,Ash", 8), ("Hall,Elm", 4), ("Hospital,Elm", 1), ("School,Ash", 6), ("School,Elm", 3)];
    numbered("ballot,station,choice", &rows)
}

fn distinct(dir: &Workdir, line: &str, column: &str) -> Vec<String> {
    BTreeSet::from_iter(dir.csv_rows(line, &[column])).into_iter().collect()
}

#[test]
fn stations_are_merged_as_in_the_result() {
    let dir = Workdir::new();
    dir.save("b.csv", with_hospital()).stdout(&format!("certify b.csv {RULE} --out o"));
    let merged = ["Hall", "Hospital+School"];
    assert_eq!(dir.station_rows("o"), merged);
    for input in [&format!("b.csv {RULE}"), &format!("b.csv {RULE} --merge-small"), "b.csv --merge-small", "o-election"]
    {
        assert_eq!(distinct(&dir, &format!("tally {input}"), "station"), merged, "{input}");
        let json: Value = serde_json::from_str(&dir.stdout(&format!("tally {input} --json"))).unwrap();
        let stations = json["contests"][0]["stations"].as_array().unwrap();
        assert_eq!(stations.iter().map(|row| row["station"].as_str().unwrap()).collect::<Vec<_>>(), merged);
        assert_eq!(stations[1]["votes"], serde_json::json!([6, 4]));
    }
    assert_eq!(distinct(&dir, "tally b.csv --by station", "station"), merged);
    assert!(!dir.stdout("tally b.csv --by station --json").contains("\"Hospital\""));
    for options in [&format!("{RULE} --no-merge-small"), "--kind president --date 2005-12-04"] {
        assert_eq!(distinct(&dir, &format!("tally b.csv {options}"), "station").len(), 3, "{options}");
    }
}

#[test]
fn json_has_no_figure_of_a_merged_station() {
    let dir = Workdir::new();
    // The first station is unanimous, and has one ballot more than voters.
    dir.save("t.csv", "station,registered,Ash,Elm\n1,7776,7777,0\n2,900,310,281\n3,800,121,275\n");
    assert!(dir.stdout("tally t.csv --json").contains("7777"));
    let printed = dir.stdout(&format!("tally t.csv {RULE} --json"));
    let json: Value = serde_json::from_str(&printed).unwrap();
    assert!(!printed.contains("\"7777\"") && !printed.contains(":7777") && !printed.contains(" 7777"), "{printed}");
    let file = json["sources"].as_array().unwrap().iter().find(|source| source["path"] == "t.csv").unwrap();
    assert_eq!(file["sha256"], Value::Null);
}

#[test]
fn folder_keeps_what_its_results_have_published() {
    let dir = Workdir::new();
    dir.save("t.csv", "station,Ash,Elm\n1,14,9\n2,1,0\n4,9,8\n").stdout(&format!("certify t.csv {RULE} --out o"));
    // Alone, station 2 would now be merged with 3, and 2+4 less 4 is its vote.
    dir.save("large.csv", "station,Ash,Elm\n3,9,7\n").stdout("certify o-election large.csv --out o");
    assert_eq!(distinct(&dir, "tally o-election", "station"), ["1", "2+4", "3"]);
    assert_eq!(distinct(&dir, "tally o-election --by station", "station"), ["1", "2+4", "3"]);

    dir.save("small.csv", "station,Ash,Elm\n5,0,1\n");
    assert_says(dir.failure("tally o-election small.csv", 2), "[small-station]");
    dir.stdout("certify o-election small.csv --confirm small-station=hold --out o");
    let json: Value = serde_json::from_str(&dir.stdout("tally o-election --json")).unwrap();
    for options in [&json["contests"][0]["options"], &json["read"]["ballot_papers"][0]["options"]] {
        assert_eq!([&options[0]["votes"], &options[1]["votes"]], [33, 24]);
    }
    let totals = Election::stored(Input::path(dir.path().join("o-election"))).tally().unwrap().totals().unwrap();
    assert_says(String::from_utf8(totals.to_csv()).unwrap(), ",Elm,24,");
}

#[test]
fn group_is_not_subtracted_from_a_station() {
    let usual = [("Hall,paper,Ash", 8), ("Hall,paper,Elm", 4), ("Office,postal,Ash", 4), ("Office,postal,Elm", 5)];
    let others = [("Park,online,Ash", 7), ("Park,online,Elm", 3)];
    let (apart, merged) = (&["online", "paper", "postal"][..], &["online", "paper+postal"][..]);
    for (further, expected) in [
        (&[("Hall,postal,Elm", 1)][..], merged),
        // Hall less paper is one vote for Elm less one for Ash.
        (&[("Hall,postal,Elm", 1), ("Office,paper,Ash", 1)], merged),
        (&[("Hall,postal,Elm", 6)], merged),
        (&[("Hall,postal,Elm", 2), ("Hall,postal,Ash", 1)], apart),
    ] {
        let dir = Workdir::new();
        dir.save("b.csv", numbered("ballot,station,way,choice", &[&usual[..], &others, further].concat()));
        for options in ["", RULE, "--kind president --date 2005-12-04"] {
            assert_eq!(
                distinct(&dir, &format!("tally b.csv --by way {options}"), "way"),
                expected,
                "{further:?} {options}"
            );
        }
    }
}

/// Adds and subtracts the rows of a result and the groups in every way, and looks at the ballots that are left.
#[test]
fn no_difference_of_rows_and_groups_reveals_a_vote() {
    for seed in (0..60).step_by(stride(4)) {
        let (dir, mut rng) = (Workdir::new(), Rng(seed));
        let mut ballots = Vec::new();
        for _ in 0..40 {
            let station = rng.below(4);
            let way = if rng.below(7) == 0 { rng.below(4) } else { station };
            ballots.push((
                format!("S{station}"),
                ["hall", "home", "post", "van"][way],
                ["Ash", "Ash", "Elm"][rng.below(3)],
            ));
        }
        let mut file = "ballot,station,way,choice\n".to_owned();
        for (number, (station, way, choice)) in (1..).zip(&ballots) {
            writeln!(file, "{number},{station},{way},{choice}").unwrap();
        }
        let line = "tally b.csv --column none=way --rule plurality --seats 1";
        let rows = distinct(dir.save("b.csv", file), line, "station");
        let names = [rows, distinct(&dir, &format!("{line} --by way"), "way")].concat();
        let bits: BTreeMap<&str, usize> =
            names.iter().enumerate().flat_map(|(bit, name)| name.split('+').map(move |part| (part, bit))).collect();
        for taken in 0..1_usize << names.len() {
            let is_taken = |name: &str| taken >> bits[name] & 1 == 1;
            let left = ballots.iter().filter(|(station, way, _)| is_taken(station) != is_taken(way));
            let left: Vec<&str> = left.map(|(.., choice)| *choice).collect();
            let is_secret = left.len() >= 3 && left.iter().any(|choice| *choice != left[0]);
            assert!(left.is_empty() || is_secret, "{seed}: {names:?} {taken:b} leaves {left:?}");
        }
    }
}

#[test]
fn column_of_people_is_refused_however_they_are_counted() {
    let (dir, mut file) = (Workdir::new(), "Email,Desk,weight,choice\n".to_owned());
    // The first two answer twice.
    for voter in [1, 2, 3, 4, 5, 6, 7, 1, 2] {
        writeln!(file, "m{voter}@example.org,D{voter},5,{}", ["Ash", "Elm", "Ash"][voter % 3]).unwrap();
    }
    dir.save("b.csv", file);
    for options in ["--keep last", "--keep every", "--keep first --column none=weight", &format!("--keep last {RULE}")]
    {
        let printed = dir.failure(&format!("tally b.csv --column none=Desk --by Desk {options}"), 2);
        assert_says(printed, "@group-identifies-people()");
    }
    for (voter, choice) in [("ann", "Ash"), ("bo", "Elm"), ("cy", "Ash"), ("di", "Ash")] {
        dir.save(&format!("in/{voter}.csv"), format!("ballot,station,choice\n{},Hall,{choice}\n", voter.as_bytes()[0]));
    }
    assert_says(dir.failure("tally in --by file", 2), "@group-identifies-people()");
}
