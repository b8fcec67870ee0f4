//! Tests that folders using the key names of earlier releases still load identically.

use std::fs;
use std::path::Path;

use crate::folder::{folder, votes};
use saylau_ingest::{Loaded, Options, load};

/// Loads a folder from `fixtures/inputs` after applying replacements to its `election.toml`.
fn load_with_replacements(name: &str, replacements: &[(&str, &str)]) -> Loaded {
    let from = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/inputs").join(name);
    let copy = tempfile::tempdir().unwrap();
    for file in fs::read_dir(&from).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), copy.path().join(file.file_name())).unwrap();
    }
    let mut toml = fs::read_to_string(from.join("election.toml")).unwrap();
    for (current, legacy) in replacements {
        assert!(toml.contains(current), "{current}");
        toml = toml.replace(current, legacy);
    }
    fs::write(copy.path().join("election.toml"), toml).unwrap();
    load(copy.path(), &Options::default()).unwrap()
}

#[test]
fn accepts_legacy_cvr_keys() {
    let named = ("[source.contests]\n\"Majilis lists\" = \"lists\"\n", "");
    let ranks = ("ranks = \"first\"\n", "");
    let dominion = "layout = \"dominion\"\ncontest = \"lists\"\nranks = \"first\"";
    let nist = "layout = \"nist\"\ncontest = \"lists\"\nranks = \"first\"\ncontest_in_file = \"Majilis lists\"";
    for (name, layout) in [
        ("first-preferences-of-a-dominion-cast-vote-record", dominion),
        ("first-preferences-of-nist-cast-vote-records", nist),
    ] {
        let (current, legacy) = (
            load_with_replacements(name, &[]),
            load_with_replacements(name, &[named, ranks, ("layout = \"cvr\"", layout)]),
        );
        assert_eq!(legacy.counts, current.counts);
        assert_eq!(legacy.election, current.election);
        assert_eq!(legacy.mappings, current.mappings);
    }
}

/// A file with two contests, each named after a contest in the election.
const TWO_CONTESTS: &str = "\
Council,5.10,,,,
,,mayor (Vote For=1),mayor (Vote For=1),lists (Vote For=1),lists (Vote For=1)
,,a,b,a,b
CvrNumber,PrecinctPortion,,,,
1,1,1,0,0,1
2,1,1,0,0,1
3,1,0,1,0,1
";

#[test]
fn source_reads_only_its_named_contest() {
    let contest = |id: &str| {
        format!(
            "[[contest]]\nid = \"{id}\"\nkind = \"custom\"\nrule = {{ rule = \"count\" }}\noption = [{{ id = \"a\" }}, {{ id = \"b\" }}]\n"
        )
    };
    let source = |id: &str| {
        format!(
            "[[source]]\nkind = \"ballots\"\nlayout = \"dominion\"\nfiles = [\"cvr.csv\"]\ncontest = \"{id}\"\ncontest_in_file = \"{id}\"\ncolumns.station = \"PrecinctPortion\"\n"
        )
    };
    let head = "id = \"t\"\ndate = 2004-09-19\ntitle = \"T\"\n";
    let toml = [head.to_owned(), contest("mayor"), contest("lists"), source("mayor"), source("lists")].concat();
    let dir = folder(&[("election.toml", &toml), ("cvr.csv", TWO_CONTESTS)]);
    let loaded = load(dir.path(), &Options::default()).unwrap();
    assert_eq!(votes(&loaded), [2, 1]);
    assert_eq!(loaded.counts[1].stations[0].count.votes, [0, 3]);
}
