//! Damage stops the certification with its file and line, and what only looks like it does not.

use std::fs;

use super::{Election, LISTS, PRESIDENT};
use crate::program::saylau;

const WIDE: &str =
    "station,registered,Ash,Elm,invalid\n101,900,410,300,4\n102,880,385,290,2\n103,870,120,480,6\n104,910,450,155,3\n";

#[test]
fn a_fraction_of_a_vote_is_the_only_error() {
    let run = Election::of(&super::LISTS, "party,votes\nDawn,480\nDusk,312\nNoon,57.5\n").certify(&[]).run;
    assert!(run.code == Some(3) && run.stderr.contains("57.5 is not a whole number"), "{}", run.stderr);
    assert!(!run.stderr.contains("contest-without-rows"), "{}", run.stderr);
}

#[test]
fn votes_without_names_are_an_error_in_their_file() {
    let election = Election::of(&super::PRESIDENT, "station,candidate,votes\n7,,610\n7,,342\n8,,455\n8,,390\n");
    let said = election.asks(&[], "no candidate in this file has a number of votes");
    assert!(said.contains("a.csv") && !said.contains("election.toml"), "{said}");
}

#[test]
fn a_damaged_row_of_totals_stops_wherever_it_stands() {
    for (sound, damaged, place) in [
        ("300,4", "300,4O", "a.csv:2"),
        ("880", "#N/A", "a.csv:3"),
        ("120,480", "480", "a.csv:4"),
        ("450,155", "155", "a.csv:5"),
        ("290,2", "290,\"2", "a.csv:3"),
        ("155,3\n", "155,3\nTotal,3560,1365,1225,l5\n", "a.csv:6"),
        ("Elm", "#REF!", "#REF!"),
    ] {
        Election::of(&PRESIDENT, &WIDE.replace(sound, damaged)).stops(&[], place);
    }
}

#[test]
fn subtotals_beside_a_grand_total_are_all_checked() {
    let table = "region,station,Ash,Elm\nNorth,1,410,300\nNorth,2,385,290\nNorth,Total,795,590\nSouth,3,120,480\nSouth,4,450,155\nSouth,Total,570,635\nTotal,,1365,1225\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 1365, Elm 1225");
    Election::of(&PRESIDENT, &table.replace("795", "796")).stops(&[], "a.csv:4");
}

#[test]
fn a_row_may_lack_an_unused_last_cell() {
    let table = "station,Ash,Elm,invalid,note\n101,300,200,3\n102,280,190,4,late\n103,311,170,2\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 891, Elm 560");
}

#[test]
fn an_average_station_is_no_total() {
    let table = "station,Ash,Elm,Oak\n101,500,300,100\n102,550,320,110\n103,600,340,120\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 1650, Elm 960, Oak 330");
}

#[test]
fn a_name_keeps_its_closing_quote() {
    let table = "station,Party “Hope”,Union,invalid\n1,200,120,4\n2,210,110,6\n";
    assert_eq!(Election::of(&LISTS, table).votes(&[]), "Party “Hope” 410, Union 230");
}

#[test]
fn ballots_are_not_lost_to_quotes_errors_or_empty_lines() {
    let ballots = "ballot,choice,note\n1,Ash,\n2,Ash,\n3,Elm,\n4,Ash,\"\n5,Elm,\n6,Elm,\n7,Elm,\"\n8,Ash,\n";
    Election::of(&PRESIDENT, ballots).stops(&[], "a.csv:5");
    Election::of(&PRESIDENT, &ballots.replace('"', "").replace("5,Elm", "5,#REF!")).stops(&[], "a.csv:6");
    Election::of(&PRESIDENT, "choice\nAsh\nElm\n\nAsh\nAsh\n\nElm\n").finds(&[], "empty lines");
}

#[test]
fn long_ballot_numbers_in_json_keep_their_digits() {
    let line = |(number, name)| format!("{{\"ballot\":2005120400010100000{number},\"choice\":\"{name}\"}}\n");
    let ballots = [(1, "Ash"), (2, "Ash"), (3, "Ash"), (4, "Elm"), (5, "Elm"), (5, "Elm")].map(line).concat();
    Election::of(&PRESIDENT, &ballots).stops(&[], "20051204000101000005");
}

#[test]
fn a_result_proves_the_original_of_copied_figures() {
    let scratch = tempfile::tempdir().unwrap();
    let [file, out, folder] = ["a.csv", "r", "r-election"].map(|name| scratch.path().join(name).display().to_string());
    let table = "station,Yes,No,Abstain\n1,300,200,14\n2,150,110,26\n";
    fs::write(&file, table).unwrap();
    assert_eq!(saylau(["certify", &file, "--rule=question", "--date=2024-06-09", "--out", &out]).code, Some(0));
    assert!(fs::exists(format!("{folder}/figures.csv")).unwrap());
    assert_eq!(saylau(["verify", &out, "--inputs", &folder]).code, Some(0));
    fs::write(format!("{folder}/a.csv"), table.replace("300", "30")).unwrap();
    assert_ne!(saylau(["verify", &out, "--inputs", &folder]).code, Some(0));
}

#[test]
fn an_unnumbered_row_above_all_stations_is_asked_about() {
    let election = Election::of(&PRESIDENT, &format!("{WIDE}Hillside,4500,1801,1402,19\n"));
    assert_eq!(election.answered("a.csv:6", &["--skip", "station=Hillside"]), "Ash 1365, Elm 1225");
    assert_eq!(election.answered("a.csv:6", &["--same", "Hillside=Hillside"]), "Ash 3166, Elm 2627");
}
