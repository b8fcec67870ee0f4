//! Tests of `outcome.csv`. The expected shares and seats are computed by hand.

use saylau_testing::Like;

use super::{Workdir, numbered};
use crate::program::fixtures;

const HEADER: &str = "contest,constituency,round,name,party,votes,percent,status,seats";
const PLURALITY: &str = "--rule plurality --seats 1 --date 2024-06-09";

/// Certifies `votes`, and returns the rows of `outcome.csv` from the column `round` on.
fn rows(votes: &str, options: &str) -> Vec<String> {
    let dir = Workdir::new();
    dir.save("votes.csv", votes).save("second.csv", "station,Ash,Elm\n1,290,310\n");
    dir.stdout(&format!("certify votes.csv {options} --out out"));
    let table = dir.read("out/outcome.csv");
    assert_eq!(table.lines().next(), Some(HEADER));
    table.lines().skip(1).map(|line| line.splitn(3, ',').last().unwrap().to_owned()).collect()
}

#[test]
fn runoff_has_rows_for_both_rounds() {
    let options = "--kind president --date 2005-12-04 --second-round second.csv --second-date 2005-12-18";
    let expected = [
        "1,Ash,,300,46.15,runoff,0",
        "1,Elm,,200,30.77,runoff,0",
        "1,Oak,,150,23.08,not-elected,0",
        "2,Elm,,310,51.67,elected,1",
        "2,Ash,,290,48.33,not-elected,0",
    ];
    assert_eq!(rows("station,Oak,Ash,Elm\n1,150,300,200\n", options), expected);
}

#[test]
fn lists_have_seats_or_miss_the_threshold() {
    let votes = "party,votes\nLakes,60\nUnity,620\nSteppe,320\n";
    let expected = [
        "1,Unity,Unity,620,62.00,elected,7",
        "1,Steppe,Steppe,320,32.00,elected,3",
        "1,Lakes,Lakes,60,6.00,below-threshold,0",
    ];
    assert_eq!(rows(votes, "--kind majilis-list --date 2004-09-19"), expected);
}

#[test]
fn question_has_its_outcome_in_the_row_of_yes() {
    let (votes, rule) = ("answer,votes\nYes,60\nNo,40\n", "--rule question --date 2024-06-09");
    assert_eq!(rows(votes, rule), ["1,Yes,,60,60.00,adopted,", "1,No,,40,40.00,against,"]);
    assert_eq!(rows(votes, &format!("{rule} --threshold 2/3"))[0], "1,Yes,,60,60.00,not-adopted,");
    assert_eq!(rows(votes, "--kind referendum --date 2004-09-19 --voters 1000")[0], "1,Yes,,60,60.00,not-valid,");
}

#[test]
fn ranked_count_has_rows_for_each_round() {
    let ballots = numbered("ballot,rank 1,rank 2", &[("Ash,", 40), ("Elm,", 35), ("Oak,Elm", 25)]);
    let expected = [
        "1,Ash,,40,40.00,continuing,0",
        "1,Elm,,35,35.00,continuing,0",
        "1,Oak,,25,25.00,eliminated,0",
        "2,Elm,,60,60.00,elected,1",
        "2,Ash,,40,40.00,not-elected,0",
    ];
    assert_eq!(rows(&ballots, "--rule instant-runoff --date 2024-06-09"), expected);
}

#[test]
fn nobody_is_elected_in_an_incomplete_or_open_count() {
    let options = format!("{PLURALITY} --provisional");
    assert_eq!(
        rows("station,Ash,Elm\n1,30,20\n2,,\n", &options),
        ["1,Ash,,30,60.00,counting,", "1,Elm,,20,40.00,counting,"]
    );
    assert_eq!(rows("station,Ash,Elm\n1,30,30\n", &options)[0], "1,Ash,,30,50.00,undecided,");
    let too_many_ballots = "station,ballots,invalid,Ash,Elm\n1,51,1,30,20\n2,51,1,30,20\n3,71,1,40,30\n4,99,1,30,20\n";
    assert_eq!(rows(too_many_ballots, &options)[0], "1,Ash,,130,59.09,counting,");
}

#[test]
fn formulas_are_escaped() {
    assert_eq!(rows("candidate,votes\n@Ash,30\nElm,20\n", PLURALITY)[0], "1,'@Ash,,30,60.00,elected,1");
}

#[test]
fn merged_stations_do_not_appear() {
    let votes = "station,Ash,Elm\nHamlet,3,0\nTown,300,200\nCity,410,390\n";
    assert_eq!(rows(votes, PLURALITY), ["1,Ash,,713,54.72,elected,1", "1,Elm,,590,45.28,not-elected,0"]);
}

#[test]
fn tally_result_and_export_have_the_same_table() {
    let (dir, folder) = (Workdir::new(), fixtures().join("parliaments/poland-2015"));
    let folder = folder.to_str().unwrap();
    assert_eq!(dir.run("certify --out out", &[folder]).code, Some(0));
    dir.stdout("export out --out tables");
    let table = dir.read("out/outcome.csv");
    assert_eq!(dir.run("tally --format outcome", &[folder]).stdout, table);
    assert_eq!(dir.read("tables/outcome.csv"), table);
    let seats = |party: &str| {
        let rows = table.lines().filter(|row| row.contains(party));
        rows.map(|row| row.rsplit(',').next().unwrap().parse::<u64>().unwrap()).sum::<u64>()
    };
    // The official seats.
    assert_eq!(["Prawo i", "Platforma", "Zjednoczona Lewica", "Niemiecka"].map(seats), [235, 138, 0, 1]);
}

#[test]
fn tally_asks_for_a_rule() {
    let run =
        Workdir::new().save("votes.csv", "station,Ash,Elm\n1,30,20\n").run("tally votes.csv --format outcome", &[]);
    assert!(
        run.code == Some(2) && run.stdout.is_empty() && run.stderr.contains_like("@outcome-needs-rule()"),
        "{}",
        run.stderr
    );
}

#[test]
fn edited_or_removed_table_fails_verification() {
    let dir = Workdir::new();
    dir.save("votes.csv", "station,Ash,Elm\n1,30,20\n").stdout(&format!("certify votes.csv {PLURALITY} --out out"));
    let (table, list) = (dir.read("out/outcome.csv"), dir.read("out/outputs.sha256"));
    let edited = table.replace("not-elected,0", "elected,1");
    let [old, new] = [&table, &edited].map(|text| saylau_record::digest::sha256(text.as_bytes()));
    dir.save("out/outcome.csv", &edited).save("out/outputs.sha256", list.replace(&old, &new));
    let run = dir.run("verify out", &[]);
    assert!(run.code == Some(1) && run.stdout.contains("outcome.csv, line 3"), "{}", run.stdout);

    std::fs::remove_file(dir.path().join("out/outcome.csv")).unwrap();
    dir.save("out/outputs.sha256", list.replace(&format!("{old}  outcome.csv\n"), ""));
    let run = dir.run("verify out", &[]);
    assert!(run.code == Some(1) && run.stdout.contains("outcome.csv"), "{}", run.stdout);
}
