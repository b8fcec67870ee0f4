//! Tests each kind of statutory election and each ballot layout.

use std::collections::BTreeSet;
use std::fs;

use saylau_testing::Like;

use super::{Outcome, Workdir, numbered, outcome};

const PRESIDENT: &str = "--kind president --date 1999-01-10";

fn abenov_is_elected() -> BTreeSet<Outcome> {
    [outcome(&[("Abenov", 31), ("Bekova", 20), ("Kim", 7)], "elected", &["Abenov"])].into()
}

#[test]
fn mark_column_per_candidate() {
    for mark in ["x", "+", "V", "✔", "за"] {
        let rows = [("1,#,,", 31), ("1,,#,", 9), ("2,,#,", 11), ("2,,,#", 7), ("2,#,#,", 2)];
        let dir = Workdir::new();
        dir.save("a.csv", numbered("ballot,station,Abenov,Bekova,Kim", &rows).replace('#', mark));
        assert_eq!(dir.certify(&format!("a.csv {PRESIDENT}"), &[]), abenov_is_elected(), "{mark}");
    }
}

#[test]
fn party_column_is_not_second_vote() {
    let rows = [("1,Abenov,Unity", 31), ("1,Bekova,Harvest", 9), ("2,Bekova,Harvest", 11), ("2,Kim,Concord", 7)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,station,candidate,party", &rows));
    assert_eq!(dir.certify(&format!("a.csv {PRESIDENT}"), &[]), abenov_is_elected());
}

#[test]
fn ballot_numbers_restart_in_each_station_file() {
    let dir = Workdir::new();
    for (station, votes) in [("101", [11, 5, 2]), ("102", [10, 9, 3]), ("103", [10, 6, 2])] {
        let rows: Vec<_> = ["Abenov", "Bekova", "Kim"].into_iter().zip(votes).collect();
        dir.save(&format!("stations/{station}.csv"), numbered("ballot,choice", &rows));
    }
    assert_eq!(dir.certify(&format!("stations {PRESIDENT}"), &[]), abenov_is_elected());
}

#[test]
fn majilis_votes_in_separate_rows_or_files() {
    let candidates = [("1,101,Abenov", 30), ("1,101,Bekova", 20), ("2,201,Kim", 15), ("2,201,Ospanov", 35)];
    let lists = [("1,101,Unity", 40), ("1,101,Harvest", 10), ("2,201,Unity", 30), ("2,201,Harvest", 20)];
    let mut seats = outcome(&[("Unity", 70), ("Harvest", 30)], "seats", &[]);
    seats.2 = [("Unity".to_owned(), 7), ("Harvest".to_owned(), 3)].into();
    let expected = BTreeSet::from([
        outcome(&[("Abenov", 30), ("Bekova", 20)], "elected", &["Abenov"]),
        outcome(&[("Kim", 15), ("Ospanov", 35)], "elected", &["Ospanov"]),
        seats,
    ]);
    let header = "ballot,constituency,station,choice";
    let dir = Workdir::new();
    dir.save("a.csv", numbered(header, &candidates)).save("b.csv", numbered(header, &lists));
    assert_eq!(dir.certify("a.csv b.csv --kind majilis --date 1999-10-10", &[]), expected);

    let rows = [("deputy", candidates), ("party list", lists)]
        .map(|(paper, rows)| rows.map(|(row, times)| (format!("{row},{paper}"), times)));
    let rows: Vec<_> = rows.iter().flatten().map(|(row, times)| (row.as_str(), *times)).collect();
    let dir = Workdir::new();
    dir.save("a.csv", numbered(&format!("{header},contest"), &rows));
    assert_eq!(dir.certify("a.csv --kind majilis --date 1999-10-10", &[]), expected);
}

#[test]
fn senate_region_without_quorum_elects_nobody() {
    let rows = [("Akmola,Abenov", 30), ("Akmola,Bekova", 21), ("Aktobe,Kim", 29), ("Aktobe,Ospanov", 20)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,region,candidate", &rows))
        .save("v.csv", "region,electors\nAkmola,100\nAktobe,100\n");
    assert!(dir.certify_error("a.csv --kind senate --date 1999-09-17", 2).contains_like("@quorum-needs-voters()"));
    let found = dir.certify("a.csv --kind senate --date 1999-09-17 --voters v.csv", &[]);
    let elected: Vec<Vec<&String>> = found.iter().map(|(_, _, named)| named.keys().collect()).collect();
    assert_eq!(elected, [vec!["Abenov"], vec![]]);
}

#[test]
fn referendum_needs_majority_of_voters() {
    let kinds = [119, 120].map(|voters| {
        let dir = Workdir::new();
        dir.save("a.csv", numbered("№,Участок,Ответ", &[("1,да", 25), ("1,нет", 10), ("2,да", 15), ("2,нет", 10)]));
        let line = format!("a.csv --kind referendum --date 1999-10-10 --amends-constitution no --voters {voters}");
        dir.certify(&line, &[]).pop_first().unwrap().1
    });
    assert_eq!(kinds, ["adopted", "not-valid"]);
}

#[test]
fn maslikhat_is_elected_by_plurality() {
    let rows = [("1,Abenov", 21), ("1,Bekova", 20), ("1,Frolov", 19), ("2,Kim", 15), ("2,Ospanov", 35)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,constituency,candidate", &rows));
    let expected = [
        outcome(&[("Abenov", 21), ("Bekova", 20), ("Frolov", 19)], "elected", &["Abenov"]),
        outcome(&[("Kim", 15), ("Ospanov", 35)], "elected", &["Ospanov"]),
    ];
    assert_eq!(dir.certify("a.csv --kind maslikhat --date 2016-03-20", &[]), expected.into());
}

#[test]
fn election_folder_verifies_and_reproduces_rows() {
    let rows = [("1,Abenov", 31), ("1, Bekova", 9), ("2,Bekova", 11), ("2,Kim", 7), ("2,spoilt", 2)];
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,station,choice", &rows));
    assert_eq!(dir.certify(&format!("a.csv {PRESIDENT}"), &[]), abenov_is_elected());
    assert_eq!(dir.run("verify out --inputs out-election", &[]).code, Some(0));
    assert_eq!(dir.run("certify out-election --scanner csv --out again", &[]).code, Some(0));
    let figures = |result: &str| fs::read_to_string(dir.path().join(result).join("results.csv")).unwrap();
    assert_eq!(figures("out"), figures("again"));
}

#[test]
fn constituencies_with_same_names_are_counted_separately() {
    let rows = [("1,101,Unity", 30), ("1,101,Harvest", 20), ("2,201,Unity", 15), ("2,201,Harvest", 35)];
    let expected = BTreeSet::from([
        outcome(&[("Unity", 30), ("Harvest", 20)], "elected", &["Unity"]),
        outcome(&[("Unity", 15), ("Harvest", 35)], "elected", &["Harvest"]),
    ]);
    for header in ["Constituency", "Округ", "Сайлау округі"] {
        let dir = Workdir::new();
        dir.save("a.csv", numbered(&format!("ballot,{header},station,choice"), &rows));
        let line = "a.csv --rule plurality --seats 1 --date 2024-06-09";
        assert!(dir.certify_error(line, 2).contains(&format!("constituency={header}")), "{header}");
        assert_eq!(dir.certify(line, &[&format!("--column=constituency={header}")]), expected, "{header}");
    }
}
