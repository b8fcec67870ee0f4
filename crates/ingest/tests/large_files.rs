//! Tests that files too large for the importer's sample are counted in one pass as they are row by row.

use std::fmt::Write as _;

use saylau_ingest::{Column, ContestKind, Count, CsvFile, CustomRule, Import, Options};
use saylau_sources::ballots::Scanner;
use saylau_sources::folder::digest;

const NAMES: [&str; 3] = ["Ash", "Beech", "Elm"];
const ROWS: u64 = 14_000;

fn plurality(text: &str) -> Import {
    let kind = ContestKind::Custom(CustomRule::Plurality { seats: 1 });
    Import::new(kind, "2024-06-09".parse().unwrap()).file(CsvFile::bytes("a.csv", text))
}

/// Returns the index of the name that a row votes for.
fn choice(row: u64) -> usize {
    usize::try_from(row * row % 7 % 3).unwrap()
}

fn votes(count: &Count, contest: usize) -> Vec<u64> {
    let stations = &count.loaded().counts[contest].stations;
    (0..NAMES.len()).map(|name| stations.iter().map(|station| station.count.votes[name]).sum()).collect()
}

/// Imports a file, and asserts that parsing each row by the drafted `election.toml` gives the same result.
fn counted(import: &Import, text: &str) -> Count {
    let count = import.read().unwrap();
    let folder = crate::folder::folder(&[("election.toml", count.election_toml()), ("a.csv", text)]);
    let by_rows = saylau_ingest::load(folder.path(), &Options { scanner: Scanner::Csv, ..Options::default() }).unwrap();
    let loaded = count.loaded();
    assert_eq!(loaded.counts, by_rows.counts);
    assert_eq!((&loaded.findings, &loaded.sources), (&by_rows.findings, &by_rows.sources));
    assert_eq!((&loaded.mappings, &loaded.set_aside), (&by_rows.mappings, &by_rows.set_aside));
    assert!(loaded.sources.iter().any(|source| source.sha256 == digest(text.as_bytes())));
    count
}

#[test]
fn weights_are_added_up() {
    let (mut text, mut expected) = ("ballot,station,choice,weight\n".to_owned(), [0; 3]);
    for row in 1..=ROWS {
        writeln!(text, "KZ-{row:07},{},{},{}", 100 + row / 500, NAMES[choice(row)], row % 97).unwrap();
        expected[choice(row)] += row % 97;
    }
    let [ash, beech, elm] = expected;
    for (last, expected) in [
        ("", expected),
        ("KZ-9000000,100,Elm,\"7\"\nKZ-9000001,100,Elm,2000000\n", [ash, beech, elm + 2_000_007]),
        ("KZ-9000000,100,Ash,2.5\n", [10 * ash + 25, 10 * beech, 10 * elm]),
        ("KZ-9000000,100,,5\n", expected),
        // The second ballot with a number is set aside.
        ("KZ-0000003,100,Ash,50\n", expected),
    ] {
        let text = format!("{text}{last}");
        assert_eq!(votes(&counted(&plurality(&text), &text), 0), expected, "{last}");
    }
}

#[test]
fn last_weight_may_be_cut_short() {
    let mut text = "station,choice,weight\n".to_owned();
    (0..2 * ROWS)
        .for_each(|row| writeln!(text, "{},{},{}", 100 + row / 500, NAMES[choice(row)], 50 + row % 9).unwrap());
    let error = plurality(&format!("{text}100,Ash,5")).read_or_ask().unwrap_err();
    assert_eq!(error.questions()[0].check.code(), "cut-short");
}

#[test]
fn repeated_voter_is_found() {
    let (mut text, mut expected) = ("email,station,choice\n".to_owned(), [0; 3]);
    for row in 1..=ROWS {
        writeln!(text, "voter.{row}@example.org,{},{}", 100 + row / 500, NAMES[choice(row)]).unwrap();
        expected[choice(row)] += 1;
    }
    assert_eq!(votes(&counted(&plurality(&text), &text), 0), expected);
    for again in ["Voter.7@Example.org", " voter.7@example.org"] {
        let text = format!("{text}{again},100,Elm\n");
        let error = plurality(&text).read_or_ask().unwrap_err();
        assert_eq!(error.questions()[0].check.code(), "ballot-repeated");
        assert_eq!(votes(&counted(&plurality(&text).option("keep", "first"), &text), 0), expected);
    }
}

#[test]
fn contests_share_one_table() {
    // The longer table is streamed.
    for stations in [20, 9000] {
        let (mut text, mut expected) = ("station,office,candidate,votes\n".to_owned(), [[0; 3]; 3]);
        for station in 1..=stations {
            for (contest, office) in ["Clerk", "Mayor", "Sheriff"].into_iter().enumerate() {
                for (index, name) in (0..).zip(NAMES) {
                    let votes = (station * 31 + index * 17 + contest as u64) % 1009;
                    writeln!(text, "Precinct {station:05},{office},{name},{votes}").unwrap();
                    expected[contest][usize::try_from(index).unwrap()] += votes;
                }
            }
        }
        let rows = text.lines().count() as u64 - 1;
        NAMES.iter().zip(expected[1]).for_each(|(name, votes)| writeln!(text, "Total,Mayor,{name},{votes}").unwrap());
        let count = counted(&plurality(&text).column("office", Column::Contest), &text);
        assert_eq!([0, 1, 2].map(|contest| votes(&count, contest)), expected);
        let source = count.loaded().sources.iter().find(|source| source.path == "a.csv").unwrap();
        assert_eq!((source.rows_read, source.rows_counted, source.rows_skipped), (rows, rows, 3));
    }
}
