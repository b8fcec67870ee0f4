//! Tests inputs at the limits in `docs/reference/limits.md`. A quadratic algorithm would not finish.

use std::fmt::Write;
use std::fs;

use saylau_testing::Like;

use crate::program::{Run, saylau};

const STATIONS: &str = "station,Ann Alder,Ben Birch,valid votes\n1,120,180,300\n2,207,278,485\n3,300,300,600\n";

fn tally(text: &str, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("votes.csv");
    fs::write(&file, text).unwrap();
    saylau([&["tally", file.to_str().unwrap()], more].concat())
}

#[test]
fn very_long_word_is_a_question() {
    let mut text = "ballot,station,choice\n".to_owned();
    (1..=60).for_each(|ballot| writeln!(text, "{ballot},North,{}", ["Ben", "Ann", "Ann"][ballot % 3]).unwrap());
    let run = tally(&format!("{text}61,North,{}\n", "x".repeat(200_000)), &["--candidates=Ann,Ben"]);
    assert!(
        run.code == Some(2) && run.stderr.contains_like("votes.csv:62: @ask-not-on-ballot(written=xxx[..])"),
        "{:.300}",
        run.stderr
    );
}

#[test]
fn stray_word_in_last_column_is_ignored() {
    let mut text = String::new();
    STATIONS.lines().for_each(|line| writeln!(text, "{line}{}", ",".repeat(16_380)).unwrap());
    let run = tally(&format!("{text}{}checked\n", ",".repeat(16_383)), &["--skip=16384=checked"]);
    assert!(
        run.stdout.contains_like("@close-ahead(first=Ben Birch, votes=131, second=Ann Alder)"),
        "{}{:.300}",
        run.stdout,
        run.stderr
    );
}

#[test]
fn four_billion_seats_are_allocated_without_iterating() {
    let run = tally(STATIONS, &["--rule=party-list", "--method=d-hondt", "--seats=4155000000", "--date=2024-06-09"]);
    // 758 of 1,385 votes.
    assert!(run.stdout.contains("2,274,000,000"), "{}{}", run.stdout, run.stderr);
}

/// Builds an ES&S table with the given number of ballots, each about 40 bytes.
fn ranked(ballots: usize) -> String {
    let mut text = "Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice\n".to_owned();
    let papers = ["Ann Alder,Ben Birch", "Ann Alder,undervote", "Ben Birch,Ann Alder"];
    (1..=ballots)
        .for_each(|ballot| writeln!(text, "{ballot},Precinct {},{}", ballot / 999, papers[ballot % 3]).unwrap());
    text
}

#[test]
fn cvr_table_is_streamed() {
    let run = tally(&ranked(60_000), &["--max-bytes=100K"]);
    assert!(run.stdout.contains_like("@close-ahead(first=Ann Alder, votes=20,000)"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn late_duplicate_or_malformed_ballot_reports_line() {
    let run = tally(&format!("{}2,Precinct 0,Ben Birch,\n60001,Precinct 0,Ben Birch,,\n", ranked(60_000)), &[]);
    let output = ["votes.csv:60002", "@finding-ballot-repeated(first=votes.csv:3)", "votes.csv:60003"];
    assert!(output.iter().all(|one| run.stderr.contains_like(one)), "{}", run.stderr);
    assert!(run.code == Some(3) && run.stdout.is_empty(), "{}", run.stdout);
}

#[test]
fn packed_totals_past_the_limit_are_refused_by_every_command() {
    let scratch = tempfile::tempdir().unwrap();
    let path = |name: &str| scratch.path().join(name).to_str().unwrap().to_owned();
    let mut archive = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    let stored = zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    archive.start_file("totals.csv", stored).unwrap();
    let rows = "1,300,200\n".repeat(300_000);
    std::io::Write::write_all(&mut archive, format!("station,Ash,Elm\n{rows}").as_bytes()).unwrap();
    // The directory declares 600 MiB, which a stream of ballots may have in an archive of 3 MB.
    let mut bytes = archive.finish().unwrap().into_inner();
    let directory = bytes.windows(4).rposition(|start| start == b"PK\x01\x02").unwrap();
    bytes[directory + 24..directory + 28].copy_from_slice(&(600_u32 << 20).to_le_bytes());
    let (file, out) = (path("totals.zip"), path("out"));
    fs::write(&file, bytes).unwrap();
    let rule = ["--rule=plurality", "--seats=1", "--date=2024-06-09", "--out", &out];
    for (command, more) in [("tally", &[][..]), ("inspect", &[]), ("init", &rule), ("certify", &rule)] {
        let run = saylau([&[command, &file], more].concat());
        assert!(run.stderr.contains_like("@file-too-large(most=536870912)"), "{command}: {}", run.stderr);
        assert!(run.code == Some(2) && run.stderr.contains_like("@hint-max-bytes()"), "{command}: {}", run.stderr);
    }
}

#[test]
fn max_bytes_applies_to_a_table_of_voters() {
    let scratch = tempfile::tempdir().unwrap();
    let roll = scratch.path().join("roll.csv");
    let mut text = "email,station\n".to_owned();
    (0..3000).for_each(|voter| writeln!(text, "v{voter}@example.org,{}", voter % 3 + 1).unwrap());
    fs::write(&roll, text).unwrap();
    let run = |limit| tally(STATIONS, &["--voters", roll.to_str().unwrap(), limit]);
    assert!(run("--max-bytes=10K").stderr.contains_like("@file-too-large(most=10240)"));
    assert_eq!(run("--max-bytes=1M").code, Some(0));
}
