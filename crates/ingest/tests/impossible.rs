//! Tests that impossible figures block certification: too many ballots, electors, regions or constituencies, or a
//! runoff with fewer stations than its first round.

use crate::folder::loaded;
use crate::unstated::{ANSWERS, PAIR, read, toml};
use saylau_ingest::Loaded;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::outcome::Value;

const NONE: [&str; 0] = [];

/// Formats each blocking finding as its code followed by its values, sorted by name.
fn blocking(loaded: &Loaded) -> Vec<String> {
    let describe = |finding: &Finding| {
        let values = finding.values.iter().filter(|(name, _)| *name != "names").map(|(_, value)| match value {
            Value::Number(number) => number.to_string(),
            Value::Text(text) => text.clone(),
            other => format!("{other:?}"),
        });
        [finding.code.clone()].into_iter().chain(values).collect::<Vec<_>>().join(" ")
    };
    loaded.findings.iter().filter(|finding| finding.severity == Severity::Blocking).map(describe).collect()
}

fn blocking_for(contest: &str, table: &str) -> Vec<String> {
    blocking(&read("2004-09-19", &format!("{contest}\n{PAIR}"), table))
}

/// Returns a CSV table with `number` places named in `column`, each with one station.
fn places(column: &str, number: u64) -> String {
    let rows = (1..=number).map(|place| format!("p{place},{place},{},{place}\n", place * place + 100));
    format!("{column},station,a,b\n{}", rows.collect::<Vec<_>>().concat())
}

#[test]
fn ballots_cannot_exceed_voters() {
    let president = |more: &str, table| blocking_for(&format!("kind = \"president\"\n{more}"), table);
    assert_eq!(president("entitled = 100", "station,a,b,invalid\n1,60,30,10\n"), NONE);
    assert_eq!(president("entitled = 99", "station,a,b,invalid\n1,60,30,10\n"), ["more-ballots-than-voters 100 99"]);
    assert_eq!(president("entitled = 99", "station,a,b,in_boxes\n1,60,30,100\n"), ["more-ballots-than-voters 100 99"]);
    assert_eq!(president("", "station,a,b,on_list\n1,60,30,80\n2,5,4,18\n"), ["more-ballots-than-voters 99 98"]);
    assert_eq!(president("", "station,a,b,on_list\n1,60,30,80\n2,5,4,19\n"), NONE);
    assert_eq!(president("", "station,a,b,on_list\n1,60,30,80\n2,5,4,\n"), NONE);
    assert_eq!(president("", "station,a,b,on_list\n1,60,30,0\n"), NONE);
    let two_votes = "kind = \"custom\"\nrule = { rule = \"plurality\", seats = 2 }\nvotes_each = 2\nentitled = 50";
    assert_eq!(blocking_for(two_votes, "station,a,b\n1,50,50\n"), NONE);
    assert_eq!(blocking_for(two_votes, "station,a,b\n1,50,51\n"), ["more-ballots-than-voters 51 50"]);
}

#[test]
fn region_exceeding_voters_is_reported_once() {
    let table = "region,station,a,b,on_list\nx,1,60,30,80\ny,2,5,4,100\n";
    assert_eq!(blocking_for("kind = \"president\"", table), ["more-ballots-than-voters 90 x 80"]);
    assert_eq!(blocking_for("kind = \"custom\"\nrule = { rule = \"count\" }", table), NONE);
    let table = "region,constituency,station,a,b,on_list\nx,7,1,60,30,80\ny,8,2,5,4,100\n";
    assert_eq!(
        blocking_for("kind = \"senate\"\nconstituencies = \"as-found\"", table),
        ["more-ballots-than-voters 90 7 80"]
    );
}

#[test]
fn senate_ballots_and_attendance_are_bounded() {
    let senate = |table| blocking_for("kind = \"senate\"\nconstituency = [{ id = \"x\", present = 30 }]", table);
    assert_eq!(senate("station,a,b,on_list\n1,20,10,30\n"), NONE);
    assert_eq!(senate("station,a,b,on_list\n1,20,11,40\n"), ["more-ballots-than-present 31 x 30"]);
    assert_eq!(senate("station,a,b,on_list\n1,20,5,29\n"), ["more-present-than-electors x 29 30"]);
}

#[test]
fn regions_cannot_exceed_official_count() {
    let referendum = |date, amends: bool, regions| {
        let contest = format!("kind = \"referendum\"\namends_constitution = {amends}\n{ANSWERS}");
        blocking(&read(date, &contest, &places("region", regions)))
    };
    assert_eq!(referendum("2022-06-05", true, 17), NONE);
    assert_eq!(referendum("2022-06-05", true, 18), ["too-many-regions 18 17"]);
    assert_eq!(referendum("2022-06-05", false, 18), NONE);
    assert_eq!(referendum("2005-06-05", true, 18), NONE);
}

#[test]
fn excess_constituencies_block_unless_accepted() {
    let contest =
        |kind: &str| format!("kind = \"{kind}\"\nconstituencies = \"as-found\"\nassumed = [\"constituencies\"]");
    assert_eq!(blocking_for(&contest("senate"), &places("constituency", 16)), NONE);
    assert_eq!(blocking_for(&contest("senate"), &places("constituency", 17)), ["too-many-constituencies 16 17"]);
    assert_eq!(
        blocking_for(&contest("majilis-constituency"), &places("constituency", 68)),
        ["too-many-constituencies 67 68"]
    );
    let acceptance =
        "[[acceptance]]\ncode = \"too-many-constituencies\"\nauthor = \"A\"\ndate = 2004-09-20\nreason = \"R\"";
    let accepted =
        read("2004-09-19", &format!("{}\n{PAIR}{acceptance}", contest("senate")), &places("constituency", 17));
    assert_eq!(accepted.acceptances.len(), 1);
}

#[test]
fn runoff_must_cover_first_round_places() {
    let runoff = |assumed: &str, second: &str| {
        let contests = format!(
            "kind = \"president\"\nround = 2\nfollows = \"first\"\nassumed = [{assumed}]\n{PAIR}\
             [[contest]]\nid = \"first\"\nkind = \"president\"\n{PAIR}\
             [[source]]\nfiles = \"first.csv\"\ncontest = \"first\"\n\
             columns = {{ station = \"station\", region = \"region\" }}\nfigures = {{ a = \"a\", b = \"b\" }}"
        );
        let first = "region,station,a,b\nx,1,10,20\nx,2,21,10\ny,3,14,15\n";
        blocking(&loaded(&[
            ("election.toml", &toml("2005-12-04", &contests, second)),
            ("p.csv", second),
            ("first.csv", first),
        ]))
    };
    let assumed = "\"stations\"";
    assert_eq!(runoff(assumed, "station,a,b\n1,9,8\n2,7,6\n3,5,4\n"), NONE);
    assert_eq!(runoff(assumed, "station,a,b\n1,9,8\n3,5,4\n"), ["runoff-lacks-station 2"]);
    assert_eq!(runoff("", "station,a,b\n1,9,8\n3,5,4\n"), NONE);
    assert_eq!(runoff(assumed, "region,station,a,b\nx,all of x,9,8\n"), ["runoff-lacks-region y"]);
    assert_eq!(runoff(assumed, "station,a,b\nall,9,8\n"), NONE);
}
