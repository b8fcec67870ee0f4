//! Mutates one valid folder in several hundred ways, and checks that each error is reported with the correct code and
//! location.
//!
//! The expected reports follow from the location of each mutation and from `docs/reference/election-toml.md` and
//! `docs/reference/findings.md`.

use crate::folder::folder_from_bytes;
use saylau_ingest::{Loaded, Options, load};
use saylau_sources::error::{Error, ErrorKind};
use saylau_testing::stride;

const TOML: &str = r#"id = "test"
date = 2004-09-19
title = { kk = "Сынақ", ru = "Проба", en = "Trial" }

[[region]]
id = "AKM"
name = { en = "Akmola" }

[[region]]
id = "ALM"

[[contest]]
id = "lists"
title = "Lists"
kind = "majilis-list"

[[contest.option]]
id = "otan"
name = "Otan"
role = "contender"
registered = 1
candidates = 10

[[contest.option]]
id = "asar"

[[contest]]
id = "single"
kind = "majilis-constituency"

[[contest.constituency]]
id = "17"
name = "Seventeen"
region = "AKM"
seats = 1

[[contest.constituency.option]]
id = "a"
name = "A"

[[contest.constituency.option]]
id = "b"

[register]
file = "stations.csv"
delimiter = ";"

[register.columns]
station = "station"
region = "region"
on_list = "voters"

[register.columns.constituency]
single = "okrug"

[[source]]
kind = "protocols"
layout = "wide"
files = ["protocols.csv"]
delimiter = ","
header_rows = 1
contest = "lists"
use = "count"

[source.columns]
station = "uik"
region = "region"

[source.accounts]
received = "received"
issued = ["inside", "outside"]
in_boxes = "boxes"
invalid = "invalid"

[source.options]
otan = "Otan"
asar = "Asar"

[[source]]
kind = "ballots"
layout = "choice"
files = ["ballots.csv"]
contest = "single"

[source.columns]
ballot = "number"
station = "uik"
choice = "choice"

[source.choices]
"Candidate A" = "a"

[source.marks]
blank = [""]
invalid = ["INVALID"]
overvoted = ["OVERVOTED"]
separator = "|"

[[acceptance]]
code = "columns-unused"
author = "The commission"
date = 2004-09-25
reason = "The column is a note of the publisher."
"#;

const STATIONS: &str = "station;region;okrug;voters\n1;AKM;17;100\n2;AKM;17;90\n3;ALM;;80\n";

const PROTOCOLS: &str = "uik,region,received,inside,outside,boxes,invalid,Otan,Asar,note 7\n\
                         1,AKM,100,40,10,50,5,30,15,7\n\
                         2,AKM,90,30,5,35,0,20,15,7\n\
                         3,ALM,80,20,0,20,2,10,8,7\n";

const BALLOTS: &str =
    "number,uik,choice\n1001,1,a\n1002,1,Candidate A\n1003,2,b\n1004,2,INVALID\n1005,1,\n1006,2,a|b\n";

fn load_files(toml: &[u8], stations: &[u8], protocols: &[u8], ballots: &[u8]) -> Result<Loaded, Error> {
    let files =
        [("election.toml", toml), ("stations.csv", stations), ("protocols.csv", protocols), ("ballots.csv", ballots)];
    load(folder_from_bytes(&files).path(), &Options::default())
}

fn load_toml(toml: &str) -> Result<Loaded, Error> {
    load_files(toml.as_bytes(), STATIONS.as_bytes(), PROTOCOLS.as_bytes(), BALLOTS.as_bytes())
}

fn load_protocols(protocols: &[u8]) -> Result<Loaded, Error> {
    load_files(TOML.as_bytes(), STATIONS.as_bytes(), protocols, BALLOTS.as_bytes())
}

fn load_ballots(ballots: &[u8]) -> Result<Loaded, Error> {
    load_files(TOML.as_bytes(), STATIONS.as_bytes(), PROTOCOLS.as_bytes(), ballots)
}

fn load_stations(stations: &str) -> Result<Loaded, Error> {
    load_files(TOML.as_bytes(), stations.as_bytes(), PROTOCOLS.as_bytes(), BALLOTS.as_bytes())
}

/// Returns an error's kind, file, line and column, with 0 for a missing line or column.
fn location(error: &Error) -> (ErrorKind, &str, usize, usize) {
    (error.kind(), error.file(), error.line().unwrap_or(0), error.column().unwrap_or(0))
}

/// Splits a text into cells and returns the 1-based line, 1-based column and text of each.
fn cells(text: &str, delimiter: char) -> Vec<(usize, usize, String)> {
    let lines = text.lines().enumerate();
    let line_cells = |(line, text): (usize, &str)| {
        let mut column = 1;
        let cells = text.split(delimiter).map(move |cell| {
            let start = column;
            column += cell.chars().count() + 1;
            (line + 1, start, cell.to_owned())
        });
        cells.collect::<Vec<_>>()
    };
    lines.flat_map(line_cells).collect()
}

/// Replaces the cell that starts at this line and column with `new`.
fn with_cell(text: &str, line: usize, column: usize, cell: &str, new: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let old = &lines[line - 1];
    let at = old.char_indices().nth(column - 1).map_or(old.len(), |(at, _)| at);
    lines[line - 1] = format!("{}{new}{}", &old[..at], &old[at + cell.len()..]);
    lines.join("\n") + "\n"
}

/// Returns `true` if there is a finding with this code at this file, line and column.
fn has_finding(loaded: &Loaded, code: &str, file: &str, line: usize, column: Option<usize>) -> bool {
    loaded.findings.iter().any(|finding| {
        finding.place.as_ref().is_some_and(|place| {
            let column_matches = column.is_none_or(|column| place.column == Some(column as u64));
            finding.code == code && place.file == file && place.line == line as u64 && column_matches
        })
    })
}

/// Returns the 0-based line, key and value of each assignment in [`TOML`].
fn keys() -> Vec<(usize, &'static str, &'static str)> {
    let lines = TOML.lines().enumerate();
    lines
        .filter_map(|(line, text)| Some((line, text.split_once(" = ")?)))
        .map(|(line, (key, value))| (line, key, value))
        .collect()
}

fn with_line(line: usize, new: &str) -> String {
    let lines = TOML.lines().enumerate().map(|(at, text)| if at == line { new } else { text });
    lines.collect::<Vec<_>>().join("\n") + "\n"
}

#[test]
fn unmutated_folder_is_valid() {
    let loaded = load_toml(TOML).unwrap();
    let codes: Vec<&str> = loaded.findings.iter().map(|finding| finding.code.as_ref()).collect();
    assert_eq!(codes, ["columns-unused"]);
    assert_eq!(loaded.set_aside, []);
}

#[test]
fn misspelt_key_is_reported_with_location() {
    let keys = keys();
    assert!(keys.len() > 55, "{}", keys.len());
    for (line, key, value) in keys {
        let misspelt = if key.ends_with('"') { "\"Candidate A\" x".to_owned() } else { format!("{key}x") };
        let Err(error) = load_toml(&with_line(line, &format!("{misspelt} = {value}"))) else {
            panic!("line {}: `{misspelt}` was accepted", line + 1);
        };
        assert_eq!((error.file(), error.line()), ("election.toml", Some(line + 1)), "`{misspelt}`: {error}");
        assert!(matches!(error.kind(), ErrorKind::Syntax | ErrorKind::Setting), "`{misspelt}`: {error}");
    }
}

#[test]
fn wrong_type_is_reported_with_location() {
    for (line, key, _) in keys() {
        let Err(error) = load_toml(&with_line(line, &format!("{key} = -1.5"))) else {
            panic!("line {}: `{key} = -1.5` was accepted", line + 1);
        };
        let expected = (ErrorKind::Syntax, "election.toml", line + 1, key.chars().count() + 4);
        assert_eq!(location(&error), expected, "`{key}`: {error}");
    }
}

#[test]
fn invalid_number_rejects_its_row() {
    let no_number = [
        "-1",
        "1e9",
        "12a",
        "1.5",
        "\u{663}",
        "\u{bd}",
        "0x10",
        "+5",
        "\u{2212}1",
        "\u{ff11}",
        "NaN",
        "l",
        "1\u{200b}",
    ];
    let wrong: Vec<(&str, &str)> = no_number
        .map(|cell| (cell, "votes-not-a-number"))
        .into_iter()
        .chain(["99999999999999999999", "18446744073709551616"].map(|cell| (cell, "votes-too-large")))
        .chain(["1 234", "1'000", "12.0"].map(|cell| (cell, "votes-written-otherwise")))
        .collect();
    let mut tried = 0;
    for (line, column, cell) in cells(PROTOCOLS, ',') {
        // The station, region and note columns are not figures.
        let number = PROTOCOLS.lines().nth(line - 1).unwrap().chars().take(column - 1).filter(|c| *c == ',').count();
        if line == 1 || !(2..=8).contains(&number) {
            continue;
        }
        for &(wrong, code) in wrong.iter().skip(number % stride(6)).step_by(stride(6)) {
            let loaded = load_protocols(with_cell(PROTOCOLS, line, column, &cell, wrong).as_bytes()).unwrap();
            let codes: Vec<_> = loaded.findings.iter().map(|finding| (&finding.code, &finding.place)).collect();
            assert!(has_finding(&loaded, code, "protocols.csv", line, Some(column)), "`{wrong}`: {codes:?}");
            assert_eq!(loaded.set_aside.len(), 1, "`{wrong}`");
            assert_eq!(loaded.set_aside[0].place.line, line as u64, "`{wrong}`");
            tried += 1;
        }
    }
    assert_eq!(tried, 3 * 7 * 18 / stride(6));
}

#[test]
fn reports_renamed_or_duplicate_header() {
    let headers = cells(PROTOCOLS, ',').into_iter().filter(|(line, _, cell)| *line == 1 && cell != "note 7");
    for (_, column, header) in headers {
        let renamed = with_cell(PROTOCOLS, 1, column, &header, &format!("{header}2"));
        let error = load_protocols(renamed.as_bytes()).unwrap_err();
        assert_eq!((error.kind(), error.file()), (ErrorKind::ColumnMissing, "election.toml"), "{header}: {error}");
        let named = TOML.lines().nth(error.line().unwrap() - 1).unwrap();
        assert!(named.contains(&format!("\"{header}\"")), "{header}: {named}");

        let twice = PROTOCOLS.replace("note 7", &header);
        let error = load_protocols(twice.as_bytes()).unwrap_err();
        let second = twice.lines().next().unwrap().chars().count() - header.chars().count() + 1;
        assert_eq!(location(&error), (ErrorKind::ColumnRepeated, "protocols.csv", 1, second), "{header}");
    }
}

#[test]
fn reports_row_of_wrong_length() {
    for (text, file) in [(PROTOCOLS, "protocols.csv"), (BALLOTS, "ballots.csv")] {
        for line in 2..=text.lines().count() {
            let row = text.lines().nth(line - 1).unwrap();
            let short = row.rsplit_once(',').unwrap().0.to_owned();
            for other in [short, format!("{row},1"), format!("{row},")] {
                let mut lines: Vec<&str> = text.lines().collect();
                lines[line - 1] = &other;
                let bytes = lines.join("\n");
                let loaded = if file == "ballots.csv" {
                    load_ballots(bytes.as_bytes())
                } else {
                    load_protocols(bytes.as_bytes())
                };
                let loaded = loaded.unwrap();
                assert!(
                    has_finding(&loaded, "row-length", file, line, None),
                    "{file}: `{other}`: {:?}",
                    loaded.findings
                );
                assert_eq!(loaded.set_aside.len(), 1, "{file}: `{other}`");
            }
        }
    }
}

#[test]
fn reports_line_of_invalid_utf8() {
    for (text, file) in [(PROTOCOLS, "protocols.csv"), (BALLOTS, "ballots.csv")] {
        for line in 2..=text.lines().count() {
            for wrong in [&b"\xff"[..], b"\xd0", b"\xed\xa0\x80", b"\xc0\xaf"] {
                let mut bytes = Vec::new();
                for (index, row) in text.lines().enumerate() {
                    bytes.extend_from_slice(row.as_bytes());
                    if index + 1 == line {
                        bytes.extend_from_slice(wrong);
                    }
                    bytes.push(b'\n');
                }
                let loaded = if file == "ballots.csv" { load_ballots(&bytes) } else { load_protocols(&bytes) }.unwrap();
                assert!(
                    has_finding(&loaded, "row-not-utf8", file, line, None),
                    "{file}:{line} {wrong:?}: {:?}",
                    loaded.findings
                );
            }
        }
    }
}

#[test]
fn reports_line_of_invalid_ballot() {
    for line in 2..=BALLOTS.lines().count() {
        let cells: Vec<_> = cells(BALLOTS, ',').into_iter().filter(|(index, _, _)| *index == line).collect();
        let assert_reported = |cell: usize, new: &str, code: &str, index: usize| {
            let (_, column, old) = &cells[cell];
            let text = with_cell(BALLOTS, line, *column, old, new);
            let loaded = load_ballots(text.as_bytes()).unwrap();
            assert!(has_finding(&loaded, code, "ballots.csv", index, None), "`{new}`: {:?}", loaded.findings);
            assert_eq!(loaded.set_aside.len(), 1, "`{new}`");
        };
        for station in ["9", "1x", "\u{ff11}", " 1"] {
            assert_reported(1, station, "station-unknown", line);
        }
        for choice in ["c", "A", "a ", "candidate a", "\u{430}", "invalid", "\0"] {
            assert_reported(2, choice, "choice-unknown", line);
        }
        // If two ballots have the same number, the first is counted.
        if line > 2 {
            assert_reported(0, "1001", "ballot-repeated", line);
        }
    }
}

#[test]
fn reports_cell_of_invalid_register_row() {
    for line in 2..=4 {
        let cells: Vec<_> = cells(STATIONS, ';').into_iter().filter(|(index, _, _)| *index == line).collect();
        let assert_rejected = |cell: usize, new: &str| {
            let (_, column, old) = &cells[cell];
            let error = load_stations(&with_cell(STATIONS, line, *column, old, new)).unwrap_err();
            assert_eq!(location(&error), (ErrorKind::Register, "stations.csv", line, *column), "`{new}`: {error}");
        };
        assert_rejected(0, "");
        assert_rejected(1, "XXX");
        assert_rejected(2, "18");
        for figure in ["-1", "1e9", "12a", "99999999999999999999"] {
            assert_rejected(3, figure);
        }
        if line > 2 {
            assert_rejected(0, "1");
        }
    }
}

/// Asserts that loading either fails with a user-facing error or lists every rejected row.
fn assert_consistent(outcome: Result<Loaded, Error>, context: &str) {
    match outcome {
        Err(error) => {
            assert!(!error.to_string().is_empty() && error.kind() != ErrorKind::Internal, "{context}: {error}");
        }
        Ok(loaded) => {
            for source in &loaded.sources {
                let aside = loaded.set_aside.iter().filter(|row| row.place.file == source.path).count() as u64;
                assert_eq!(source.rows_set_aside, aside, "{context}: {}", source.path);
            }
        }
    }
}

/// Returns the offsets below `len`: every seventh from `first`, or all in an exhaustive run.
fn offsets(first: usize, len: usize) -> impl Iterator<Item = usize> {
    let stride = stride(7);
    (first % stride..len).step_by(stride)
}

#[test]
fn truncation_at_any_offset_is_handled() {
    for end in offsets(0, PROTOCOLS.len()) {
        assert_consistent(load_protocols(&PROTOCOLS.as_bytes()[..end]), &format!("protocols to {end}"));
    }
    for end in offsets(0, BALLOTS.len()) {
        assert_consistent(load_ballots(&BALLOTS.as_bytes()[..end]), &format!("ballots to {end}"));
    }
    for end in offsets(0, TOML.len()).filter(|end| TOML.is_char_boundary(*end)) {
        assert_consistent(load_toml(&TOML[..end]), &format!("settings to {end}"));
    }
}

#[test]
fn corruption_of_any_byte_is_handled() {
    for wrong in [0, b'"', b'\n', b'\r', 0xff, b',', b'\'', b'='] {
        for index in offsets(wrong.into(), PROTOCOLS.len()) {
            let mut bytes = PROTOCOLS.as_bytes().to_vec();
            bytes[index] = wrong;
            assert_consistent(load_protocols(&bytes), &format!("protocols {index} {wrong}"));
        }
        for index in offsets(wrong.into(), BALLOTS.len()) {
            let mut bytes = BALLOTS.as_bytes().to_vec();
            bytes[index] = wrong;
            assert_consistent(load_ballots(&bytes), &format!("ballots {index} {wrong}"));
        }
    }
}
