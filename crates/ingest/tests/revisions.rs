//! Tests for the findings that depend on the revision of the election.

use std::fmt::Write as _;

use saylau_ingest::Loaded;
use saylau_tally::finding::Severity;

use crate::folder::loaded;

const BALLOTS: &str = "kind = \"ballots\"\nlayout = \"choice\"\ncolumns = { choice = \"c\" }\n";
const TOTALS: &str = "columns = { station = \"s\" }\nfigures = { A = \"A\", B = \"B\", C = \"C\" }\n";

/// Loads an election of one source. Ballots need listed options; those of totals are taken from the file.
fn load(revision: u64, source: &str, csv: &str) -> Loaded {
    let options = if source == BALLOTS {
        r#"option = [{ id = "Ann" }, { id = "Anna" }, { id = "Bo Elm" }, { id = "BO ELM" }]"#
    } else {
        r#"options = "as-found""#
    };
    let toml = format!(
        r#"id = "t"
date = 2024-06-09
title = "T"
revision = {revision}
confirmed = ["name=Kim"]
[[contest]]
id = "c"
kind = "custom"
rule = {{ rule = "count" }}
{options}
[[source]]
contest = "c"
files = "r.csv"
{source}"#
    );
    loaded(&[("election.toml", &toml), ("r.csv", csv)])
}

/// Returns the severity of the finding with this code under the revisions 1, 2 and 3.
fn severities(code: &str, source: &str, csv: &str) -> [Option<Severity>; 3] {
    [1, 2, 3].map(|revision| {
        load(revision, source, csv).findings.iter().find(|finding| finding.code == code).map(|finding| finding.severity)
    })
}

#[test]
fn revision_three_does_not_warn_about_reading() {
    let warning = Some(Severity::Warning);
    assert_eq!(severities("last-line-unfinished", BALLOTS, "c\nAnna\nAnn"), [None, warning, None]);
    assert_eq!(severities("names-alike", BALLOTS, "c\nBo Elm\nBO ELM\n"), [warning, warning, None]);
    let (source, csv) = (format!("empty_votes = \"zero\"\n{TOTALS}"), "s,A,B,C\n1,5,,1\n2,3,4,1\n");
    assert_eq!(severities("empty-taken-for-zero", &source, csv), [warning, warning, Some(Severity::Note)]);
}

#[test]
fn revision_three_warns_about_similar_station_names() {
    assert_eq!(severities("names-alike", TOTALS, "s,A,B,C\nHall,5,2,1\nHALL,3,4,1\n"), [Some(Severity::Warning); 3]);
}

#[test]
fn loads_confirmed_values() {
    assert_eq!(load(3, TOTALS, "s,A,B,C\n1,5,2,1\n").confirmed, ["name=Kim"]);
}

#[test]
fn revision_three_reports_copied_neighbour_among_many_stations() {
    let table = |stations: u64, (copy, original): (u64, u64)| {
        (0..stations).fold("s,A,B,C\n".to_owned(), |mut csv, station| {
            let seed = if station == copy { original } else { station };
            writeln!(csv, "{station},{},{},40", 520 + seed % 100, 130 + seed / 100).unwrap();
            csv
        })
    };
    let warning = Some(Severity::Warning);
    assert_eq!(severities("protocols-alike", TOTALS, &table(60, (31, 30))), [warning; 3]);
    assert_eq!(severities("protocols-alike", TOTALS, &table(600, (31, 30))), [None, None, warning]);
    assert_eq!(severities("protocols-alike", TOTALS, &table(600, (31, 20))), [None; 3]);
    assert_eq!(severities("protocols-alike", TOTALS, "s,A,B,C\n1,5,2,1\n2,5,2,1\n"), [None; 3]);
}
