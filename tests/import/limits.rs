//! Inputs at the limits of `docs/reference/limits.md`. With work that grows with the square of their size, none of these would end.

use std::fmt::Write;
use std::fs;

use crate::program::{Run, saylau};

const STATIONS: &str = "station,Ann Alder,Ben Birch,valid votes\n1,120,180,300\n2,207,278,485\n3,300,300,600\n";

fn tally(text: &str, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("votes.csv");
    fs::write(&file, text).unwrap();
    saylau([&["tally", file.to_str().unwrap()], more].concat())
}

#[test]
fn one_very_long_word_among_ballots_is_asked_about() {
    let mut text = "ballot,station,choice\n".to_owned();
    (1..=60).for_each(|ballot| writeln!(text, "{ballot},North,{}", ["Ben", "Ann", "Ann"][ballot % 3]).unwrap());
    let run = tally(&format!("{text}61,North,{}\n", "x".repeat(200_000)), &["--candidates=Ann,Ben"]);
    assert!(run.code == Some(2) && run.stderr.contains("votes.csv:62: What is “xxx"), "{:.300}", run.stderr);
}

#[test]
fn a_stray_word_in_the_last_column_changes_no_vote() {
    let mut text = String::new();
    STATIONS.lines().for_each(|line| writeln!(text, "{line}{}", ",".repeat(16_380)).unwrap());
    let run = tally(&format!("{text}{}checked\n", ",".repeat(16_383)), &["--skip=16384=checked"]);
    assert!(run.stdout.contains("Ben Birch is 131 votes ahead of Ann Alder"), "{}{:.300}", run.stdout, run.stderr);
}

#[test]
fn four_billion_seats_are_shared_without_drawing_each() {
    let run = tally(STATIONS, &["--rule=party-list", "--method=d-hondt", "--seats=4155000000", "--date=2024-06-09"]);
    // 758 of 1,385 votes.
    assert!(run.stdout.contains("2,274,000,000"), "{}{}", run.stdout, run.stderr);
}

/// A table of ES&S with so many ballots, each of about 40 bytes.
fn ranked(ballots: usize) -> String {
    let mut text = "Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice\n".to_owned();
    let papers = ["Ann Alder,Ben Birch", "Ann Alder,undervote", "Ben Birch,Ann Alder"];
    (1..=ballots)
        .for_each(|ballot| writeln!(text, "{ballot},Precinct {},{}", ballot / 999, papers[ballot % 3]).unwrap());
    text
}

#[test]
fn a_table_of_cast_vote_records_is_never_held_whole() {
    let run = tally(&ranked(60_000), &["--max-bytes=100K"]);
    assert!(run.stdout.contains("Ann Alder is 20,000 votes ahead"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn a_late_ballot_that_is_repeated_or_broken_is_found_in_its_line() {
    let run = tally(&format!("{}2,Precinct 0,Ben Birch,\n60001,Precinct 0,Ben Birch,,\n", ranked(60_000)), &[]);
    let said = ["votes.csv:60002", "the first time is at votes.csv:3", "votes.csv:60003"];
    assert!(said.iter().all(|one| run.stderr.contains(one)), "{}", run.stderr);
    assert!(run.code == Some(3) && run.stdout.is_empty(), "{}", run.stdout);
}
