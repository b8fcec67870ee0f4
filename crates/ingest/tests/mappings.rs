//! Tests that a result reports which column each figure was read from.

use std::path::Path;

use crate::folder::{LISTS, WIDE, folder, loaded};
use saylau_ingest::{Loaded, Options, load};
use saylau_sources::ballots::Scanner;
use serde_json::{Value, json};

fn load_fixture(name: &str) -> Loaded {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/inputs").join(name);
    load(&folder, &Options::default()).unwrap()
}

/// Returns the only mapping of a fixture, as JSON.
fn only_mapping(name: &str) -> Value {
    let loaded = load_fixture(name);
    assert_eq!(loaded.mappings.len(), 1, "{name}");
    serde_json::to_value(&loaded.mappings[0]).unwrap()
}

#[test]
fn wide_layout_maps_options_and_accounts() {
    assert_eq!(
        only_mapping("headers-in-kazakh-and-russian"),
        json!({
            "layout": "wide",
            "contest": "lists",
            "columns": { "station": [{ "position": 1, "header": "Учаске №" }] },
            "accounts": { "invalid": [{ "position": 2, "header": "Число недействительных бюллетеней" }] },
            "options": {
                "a": { "position": 3, "header": "A партиясы" },
                "b": { "position": 4, "header": "B партиясы" },
                "c": { "position": 5, "header": "C партиясы" },
            },
        })
    );
}

#[test]
fn mapping_reveals_off_by_one_position() {
    let toml = format!("{LISTS}{WIDE}[source.options]\na = 3\nb = 4\nc = 5\n");
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", "station,Otan,Asar,Ak Zhol,AIST\n1,9,5,3,2\n")]);
    let mapping = serde_json::to_value(&loaded.mappings[0]).unwrap();
    assert_eq!(mapping["options"]["a"], json!({ "position": 3, "header": "Asar" }));
}

#[test]
fn transposed_layout_maps_rows_by_name() {
    let row = |header: &str, position: u64| json!({ "position": position, "header": header });
    assert_eq!(
        only_mapping("a-column-a-station"),
        json!({
            "layout": "columns",
            "contest": "lists",
            "columns": {
                "line": [{ "position": 2 }],
                "first_station": [{ "position": 3 }],
                "last_station": [{ "position": 5 }],
                "station": [row("Region", 2), row("Station", 3)],
                "region": [row("Region", 2)],
            },
            "accounts": { "in_boxes": [row("In the boxes", 5)], "invalid": [row("Invalid", 6)] },
            "options": { "a": row("Party A", 7), "b": row("Party B", 8), "c": row("Party C", 9) },
        })
    );
}

#[test]
fn dominion_export_maps_its_titles() {
    let column = |header: &str, position: u64| json!({ "position": position, "header": header });
    let columns = json!({ "ballot": [column("CvrNumber", 1)], "station": [column("PrecinctPortion", 7)] });
    assert_eq!(
        only_mapping("a-dominion-cast-vote-record"),
        json!({
            "layout": "cvr",
            "contests": { "Majilis lists": "lists" },
            "columns": columns,
            "choices": { "Party A": "a", "Party B": "b", "Party C": "c" },
        })
    );
}

#[test]
fn json_records_map_fields_without_positions() {
    assert_eq!(
        only_mapping("nist-cast-vote-records-in-json"),
        json!({
            "layout": "cvr",
            "contests": { "Majilis lists": "lists" },
            "columns": { "ballot": [{ "header": "UniqueId" }], "station": [{ "header": "BallotStyleUnit" }] },
            "choices": { "Party A": "a", "Party B": "b", "Party C": "c" },
        })
    );
}

#[test]
fn identical_files_share_one_mapping() {
    let loaded = load_fixture("stations-by-the-names-of-files");
    let mapping = serde_json::to_value(&loaded.mappings).unwrap();
    let column = |header: &str, position: u64| json!({ "position": position, "header": header });
    assert_eq!(
        mapping,
        json!([{
            "layout": "wide",
            "contest": "lists",
            "columns": { "station": [{ "file": "name", "pattern": "uik-*" }], "region": [{ "file": "folder" }] },
            "accounts": { "in_boxes": [column("in_boxes", 1)], "invalid": [column("invalid", 2)] },
            "options": { "a": column("a", 3), "b": column("b", 4), "c": column("c", 5) },
        }])
    );
    let numbers: Vec<&[u64]> = loaded.sources.iter().map(|source| source.mappings.as_slice()).collect();
    assert!(numbers.len() > 2 && numbers[0].is_empty(), "election.toml comes first and has no columns: {numbers:?}");
    assert!(numbers[1..].iter().all(|numbers| *numbers == [0]), "{numbers:?}");
}

#[test]
fn maps_register_filters_and_spellings() {
    let toml = format!(
        r#"{LISTS}[register]
file = "stations.csv"
columns = {{ station = ["oblast", 3], region = "oblast", on_list = "voters" }}
[[source]]
kind = "protocols"
layout = "long"
files = ["z.csv"]
contest = "lists"
where = {{ office = "Majilis" }}
columns = {{ station = ["oblast", "uik"], option = "party", votes = ["early", "day"] }}
choices = {{ "Otan" = "a", "Asar" = "b", "spoilt" = "invalid" }}
[[source]]
kind = "protocols"
layout = "wide"
use = "check"
files = ["check.csv"]
contest = "lists"
columns.station = "station"
"#
    );
    let rows = "oblast,uik,office,party,early,day\n\
                AKM,1,Majilis,Otan,1,2\nAKM,1,Majilis,Asar,1,2\nAKM,1,Majilis,c,1,2\nAKM,1,Majilis,spoilt,0,1\n";
    let loaded = loaded(&[
        ("election.toml", &toml),
        ("stations.csv", "oblast,voters,uik\nAKM,100,1\n"),
        ("z.csv", rows),
        ("check.csv", "station,a,b,c\nAKM/1,3,3,3\n"),
    ]);
    let column = |header: &str, position: u64| json!({ "position": position, "header": header });
    let by_path = |path: &str| {
        let source = loaded.sources.iter().find(|source| source.path == path).unwrap();
        assert_eq!(source.mappings.len(), 1, "{path}");
        serde_json::to_value(&loaded.mappings[usize::try_from(source.mappings[0]).unwrap()]).unwrap()
    };
    assert_eq!(
        by_path("stations.csv"),
        json!({
            "layout": "register",
            "columns": { "station": [column("oblast", 1), column("uik", 3)], "region": [column("oblast", 1)] },
            "accounts": { "on_list": [column("voters", 2)] },
        })
    );
    assert_eq!(
        by_path("z.csv"),
        json!({
            "layout": "long",
            "contest": "lists",
            "where": [{ "column": column("office", 3), "values": ["Majilis"] }],
            "columns": {
                "station": [column("oblast", 1), column("uik", 2)],
                "option": [column("party", 4)],
                "votes": [column("early", 5), column("day", 6)],
            },
            "choices": { "Otan": "a", "Asar": "b", "spoilt": "invalid" },
        })
    );
    assert_eq!(by_path("check.csv")["check"], json!(true));
    let numbers: Vec<u64> = loaded.sources.iter().flat_map(|source| source.mappings.clone()).collect();
    assert_eq!(numbers, [0, 1, 2], "mappings follow the sources, which are sorted by path");
}

#[test]
fn both_scanners_report_same_mapping() {
    let toml = format!(
        r#"{LISTS}[[source]]
kind = "ballots"
layout = "choice"
files = ["b.csv"]
contest = "lists"
columns = {{ ballot = "id", station = "uik", choice = "choice" }}
choices = {{ "OTAN" = "a" }}
"#
    );
    let dir = folder(&[("election.toml", &toml), ("b.csv", "id,uik,choice\n1,5,OTAN\n2,5,b\n3,5,\n")]);
    let column = |header: &str, position: u64| json!([{ "position": position, "header": header }]);
    for scanner in [Scanner::Fastest, Scanner::Csv] {
        let loaded = load(dir.path(), &Options { scanner, ..Options::default() }).unwrap();
        assert_eq!(
            serde_json::to_value(&loaded.mappings).unwrap(),
            json!([{
                "layout": "choice",
                "contest": "lists",
                "columns": { "ballot": column("id", 1), "station": column("uik", 2), "choice": column("choice", 3) },
                "choices": { "OTAN": "a", "": "blank", "INVALID": "invalid", "OVERVOTED": "overvoted" },
            }])
        );
    }
}
