//! Tests for files with one ballot per row, in the choice and marks layouts.

use crate::folder::{LISTS, findings, loaded, rows, votes};
use saylau_ingest::Loaded;
use saylau_sources::error::ErrorKind;
use saylau_tally::count::Account;
use saylau_tally::outcome::Value;

/// Loads the list election from ballots that name a choice, with `source` added to the source's settings.
fn load_choices(source: &str, csv: &str) -> Loaded {
    let toml = format!(
        "{LISTS}[[source]]\nkind = \"ballots\"\nlayout = \"choice\"\nfiles = [\"*.csv\"]\ncontest = \"lists\"\n{source}\n"
    );
    loaded(&[("election.toml", &toml), ("b.csv", csv)])
}

/// Returns an account summed over all stations.
fn sum_account(loaded: &Loaded, account: Account) -> u64 {
    loaded.counts[0].stations.iter().filter_map(|station| station.count.account(account)).sum()
}

const COLUMNS: &str = "columns = { ballot = \"ballot\", station = \"station\", choice = \"choice\" }";

#[test]
fn classifies_valid_and_invalid_ballots() {
    let csv = "ballot,station,choice\n1,1,a\n2,1,b\n3,2,a\n4,2,\n5,2,INVALID\n6,2,OVERVOTED\n7,2,a|c\n8,1,a|b|c\n";
    let loaded = load_choices(COLUMNS, csv);
    assert_eq!((votes(&loaded), rows(&loaded, "b.csv")), (vec![2, 1, 0], (8, 8, 0)));
    assert_eq!(findings(&loaded), [("option-without-votes", 0, 0)]);
    let accounts = [Account::InBoxes, Account::Invalid, Account::Blank, Account::Overvoted];
    assert_eq!(accounts.map(|item| sum_account(&loaded, item)), [8, 5, 1, 3]);
}

#[test]
fn rejects_unknown_choice_with_location() {
    let csv = "ballot,station,choice\n1,1,a\n2,1,d\n3,1,a|d\n4,1,blank\n5,,a\n,1,a\n6,1\n";
    let loaded = load_choices(COLUMNS, csv);
    let expected = [
        ("option-without-votes", 0, 0),
        ("option-without-votes", 0, 0),
        ("choice-unknown", 3, 5),
        ("choice-unknown", 4, 5),
        ("choice-unknown", 5, 5),
        ("cell-empty", 6, 3),
        ("cell-empty", 7, 1),
        ("row-length", 8, 0),
    ];
    assert_eq!(findings(&loaded), expected);
    assert_eq!(rows(&loaded, "b.csv"), (7, 1, 6));
    assert_eq!(loaded.findings[3].values["choice"], Value::Text("a|d".to_owned()));
}

#[test]
fn duplicate_ballot_number_keeps_first() {
    let first = "ballot,station,choice\n1,1,a\n2,1,b\n1,2,c\n";
    let second = "ballot,station,choice\n3,1,b\n2,1,\n02,1,c\n";
    let toml = format!(
        "{LISTS}[[source]]\nkind = \"ballots\"\nlayout = \"choice\"\nfiles = [\"2.csv\", \"1.csv\"]\ncontest = \"lists\"\n{COLUMNS}\n"
    );
    let loaded = loaded(&[("election.toml", &toml), ("1.csv", first), ("2.csv", second)]);
    assert_eq!(votes(&loaded), [1, 2, 1]);
    assert_eq!(findings(&loaded), [("ballot-repeated", 4, 1), ("ballot-repeated", 3, 1)]);
    assert_eq!(loaded.findings[1].values["first"], Value::Text("1.csv:3".to_owned()));
    assert_eq!((rows(&loaded, "1.csv"), rows(&loaded, "2.csv")), ((3, 2, 1), (3, 2, 1)));
    // A result must not reveal a ballot with its number and station, so only the row's location is kept.
    assert_eq!((loaded.set_aside[0].row.as_str(), loaded.set_aside[1].row.as_str()), ("", ""));
}

#[test]
fn missing_station_column_yields_one_station() {
    let loaded = load_choices("columns.choice = 1\nheader_rows = 0", "a\nb\nc\nc\n");
    assert_eq!((votes(&loaded), loaded.counts[0].stations.len()), (vec![1, 1, 2], 1));
}

#[test]
fn accepts_custom_spellings_and_marks() {
    let source = r#"columns = { station = 1, choice = 2 }
choices = { "Отан" = "a", "Ақ жол" = "b" }
marks = { blank = ["-"], invalid = ["бүлінген"], overvoted = [], separator = "+" }"#;
    let csv = "station,choice\n1,Отан\n1,Ақ жол\n1,b\n1,c\n1,-\n1,бүлінген\n1,Отан+b\n1,Отан|b\n1,\n1,OVERVOTED\n";
    let loaded = load_choices(source, csv);
    assert_eq!(votes(&loaded), [1, 2, 1]);
    assert_eq!(findings(&loaded), [("choice-unknown", 9, 3), ("cell-empty", 10, 3), ("choice-unknown", 11, 3)]);
    let accounts = [Account::Invalid, Account::Blank, Account::Overvoted];
    assert_eq!(accounts.map(|item| sum_account(&loaded, item)), [3, 1, 1]);
}

/// The count is the same with and without a column that forces the row-by-row reader.
#[test]
fn region_column_does_not_change_count() {
    let csv = "ballot,station,choice,region\n1,1,a,\n2,1,b,\n3,2,,\n3,2,c,\n4,2,a|c,\n5,2,z,\n6,,a,\n7,1\n,1,a,\n";
    let fast = load_choices(COLUMNS, csv);
    let slow = load_choices(&COLUMNS.replace(" }", ", region = \"region\" }"), csv);
    assert_eq!(fast.counts, slow.counts);
    assert_eq!(fast.set_aside, slow.set_aside);
    let with_values = |loaded: &Loaded| {
        let findings = loaded.findings.iter().map(|item| (item.code.clone(), item.values.clone()));
        findings.collect::<Vec<_>>()
    };
    assert_eq!(with_values(&fast), with_values(&slow));
    assert_eq!(fast.sources[0], slow.sources[0]);
}

#[test]
fn files_may_order_columns_differently() {
    let toml = format!(
        "{LISTS}[[source]]\nkind = \"ballots\"\nlayout = \"choice\"\nfiles = [\"*.csv\"]\ncontest = \"lists\"\n"
    );
    let item = "ballot,station,choice\n1,1,a\n2,1,b\n";
    let two = "choice,station,ballot\nc,1,3\na,2,1\n";
    let with =
        |columns: &str| loaded(&[("election.toml", &format!("{toml}{columns}\n")), ("1.csv", item), ("2.csv", two)]);
    assert_eq!(votes(&with("columns = { station = \"station\", choice = \"choice\" }")), [2, 1, 1]);
    let numbered = with(COLUMNS);
    assert_eq!((votes(&numbered), rows(&numbered, "2.csv")), (vec![1, 1, 1], (2, 1, 1)));
}

#[test]
fn registered_stations_use_their_constituency_ballot_paper() {
    let toml = r#"id = "test"
date = 2004-09-19
title = "Test"
[[contest]]
id = "deputies"
kind = "maslikhat"
[[contest.constituency]]
id = "1"
region = "AKM"
option = [{ id = "a" }, { id = "b" }]
[[contest.constituency]]
id = "2"
option = [{ id = "b" }, { id = "c" }]
[register]
file = "s.csv"
columns = { station = "station", constituency = "okrug" }
[[source]]
kind = "ballots"
layout = "choice"
files = ["b.csv"]
contest = "deputies"
columns = { station = "station", choice = "choice" }
"#;
    let csv = "station,choice\n10,a\n10,b\n20,b\n20,c\n20,a\n30,c\n40,a\n";
    let loaded = loaded(&[("election.toml", toml), ("b.csv", csv), ("s.csv", "station,okrug\n10,1\n20,2\n30,\n")]);
    let counted: Vec<_> = loaded.counts[0]
        .stations
        .iter()
        .map(|item| {
            (item.constituency.as_str(), item.station.as_str(), item.count.votes.clone(), item.region.is_some())
        })
        .collect();
    assert_eq!(counted, [("1", "10", vec![1, 1], true), ("2", "20", vec![1, 1], false)]);
    let expected = [
        ("stations-without-region", 0, 0),
        ("option-not-on-ballot", 6, 4),
        ("contest-unknown", 7, 1),
        ("station-unknown", 8, 1),
    ];
    assert_eq!(findings(&loaded), expected);
    assert_eq!(loaded.findings[1].values["constituency"], Value::Text("2".to_owned()));
}

#[test]
fn unreadable_ballot_file_is_an_error() {
    let toml = format!(
        "{LISTS}[[source]]\nkind = \"ballots\"\nlayout = \"choice\"\nfiles = [\"b.csv\"]\ncontest = \"lists\"\n{COLUMNS}\n"
    );
    let kind = |csv: &str| crate::folder::error(&[("election.toml", &toml), ("b.csv", csv)]).kind();
    assert_eq!(kind(""), ErrorKind::Empty);
    assert_eq!(kind("ballot,station\n1,1\n"), ErrorKind::ColumnMissing);
    assert_eq!(kind("ballot,station,choice,choice\n1,1,a,b\n"), ErrorKind::ColumnRepeated);
}

/// Loads the list election from ballots with one mark column per option.
fn load_marks(source: &str, csv: &str) -> Loaded {
    let toml = format!(
        "{LISTS}[[source]]\nkind = \"ballots\"\nlayout = \"marks\"\nfiles = [\"b.csv\"]\ncontest = \"lists\"\n{source}\n"
    );
    loaded(&[("election.toml", &toml), ("b.csv", csv)])
}

#[test]
fn classifies_ballots_by_number_of_marks() {
    let csv = "ballot,station,a,b,c\n1,1,1,0,0\n2,1,,x,\n3,2,0,0,X\n4,2,0,0,0\n5,2,1,1,0\n6,2,1,2,0\n1,2,0,1,0\n";
    let loaded = load_marks("columns = { ballot = \"ballot\", station = \"station\" }", csv);
    assert_eq!((votes(&loaded), rows(&loaded, "b.csv")), (vec![1, 1, 1], (7, 5, 2)));
    assert_eq!(findings(&loaded), [("mark-unknown", 7, 7), ("ballot-repeated", 8, 1)]);
    let accounts = [Account::InBoxes, Account::Invalid, Account::Blank, Account::Overvoted];
    assert_eq!(accounts.map(|item| sum_account(&loaded, item)), [5, 2, 1, 1]);
}

#[test]
fn reads_first_preferences_by_column_position() {
    let source = "header_rows = 3\ncolumns.station = 2\noptions = { a = 3, b = 4, c = 5 }\nmarks.unmarked = [\"0\"]";
    let csv = "Export,,,,,,,\n,,Mayor,Mayor,Mayor,Mayor,Mayor,Mayor\n\nid,precinct,a(1),b(1),c(1),a(2),b(2),c(2)\n\
               1,P1,1,0,0,0,1,0\n2,P1,0,0,1,1,0,0\n3,P2,,0,0,1,0,0\n";
    let loaded = load_marks(source, csv);
    assert_eq!(votes(&loaded), [1, 0, 1]);
    assert_eq!(findings(&loaded), [("option-without-votes", 0, 0), ("mark-unknown", 7, 6)]);
}
