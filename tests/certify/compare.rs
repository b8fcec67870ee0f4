//! Tests `saylau compare` and `certify --previous`.

use super::{Workdir, assert_says, english_text};
use crate::verify::web_verifier;

const COLUMNS: [&str; 8] =
    ["name", "votes_before", "votes_after", "percent_before", "percent_after", "swing", "seats_before", "seats_after"];
const LATER: &str = "certify b.csv --kind majilis-list --date 2004-09-19";

/// Certifies two elections. Lake stands only in the first, and Marsh only in the second.
fn two_elections() -> Workdir {
    let dir = Workdir::new();
    dir.save("a.csv", "region,station,River,Hill,Lake,invalid\nNorth,1,300,240,60,10\nSouth,2,100,260,40,10\n");
    dir.save("b.csv", "region,station,HILL,Marsh,River,invalid\nNorth,1,150,50,800,5\nSouth,2,450,350,200,5\n");
    dir.stdout("certify a.csv --kind majilis-list --date 1999-10-10 --out a");
    dir.stdout(&format!("{LATER} --out b"));
    dir
}

#[test]
fn results_are_compared_by_name() {
    let expected = [
        "River,400,1000,40.00,50.00,10.00,4,5",
        "HILL,500,600,50.00,30.00,-20.00,5,3",
        "Marsh,,400,,20.00,,,2",
        "Lake,100,,10.00,,,1,",
    ];
    assert_eq!(two_elections().csv_rows("compare a b", &COLUMNS), expected);
}

#[test]
fn regions_have_own_shares_and_no_seats() {
    let rows = two_elections().csv_rows("compare a b --by region", &[&["region"], &COLUMNS[..]].concat());
    assert_eq!(rows.len(), 8);
    assert_eq!(rows[0], "North,River,300,800,50.00,80.00,30.00,,");
    assert_eq!(rows[4], "South,HILL,260,450,65.00,45.00,-20.00,,");
}

#[test]
fn missing_place_or_common_contest_is_an_error() {
    let dir = two_elections();
    assert_says(dir.failure("compare a b --by constituency", 2), "@compare-lacks-places(by=constituency)");
    dir.save("p.csv", "constituency,candidate,votes\n1,Ash,60\n1,Elm,40\n2,Oak,70\n2,Yew,20\n");
    dir.stdout("certify p.csv --kind majilis-constituency --date 2004-09-19 --out p");
    assert_says(dir.failure("compare p b", 2), "@compare-no-common-contest()");
}

#[test]
fn weights_are_compared_with_their_decimals() {
    let dir = Workdir::new();
    for (name, weights) in [("a", ["2", "1", "1"]), ("b", ["1.25", "2.25", "1.5"])] {
        let [first, second, third] = weights;
        dir.save("t.csv", format!("member,shares,choice\nAnn,{first},Ash\nBob,{second},Elm\nCid,{third},Ash\n"));
        dir.stdout(&format!(
            "certify t.csv --rule plurality --seats 1 --date 2024-06-09 --confirm weights-reveal --out {name}"
        ));
    }
    assert_eq!(dir.csv_rows("compare a b", &COLUMNS)[0], "Ash,3,2.75,75.00,55.00,-20.00,1,1");
}

#[test]
fn previous_result_is_in_report() {
    let dir = two_elections();
    dir.stdout(&format!("{LATER} --previous a --out direct"));
    dir.stdout("certify b-election --previous a --out b");
    std::fs::remove_dir_all(dir.path().join("a")).unwrap();
    for result in ["direct", "b"] {
        let text = english_text(&dir.read(&format!("{result}/report.html")));
        assert_says(&text, "40.00%, 4 seats → 50.00%, 5 seats (+10.00)");
        assert_says(&text, "Lake 10.00%, 1 seat → –");
        dir.stdout(&format!("verify {result} --inputs {result}-election"));
        assert!(web_verifier::check(&dir.path().join(result)).is_none_or(|(passed, _)| passed));
    }
}

#[test]
fn previous_result_must_be_earlier_and_unaltered() {
    let dir = two_elections();
    dir.failure("certify a-election --previous b --out a", 2);
    dir.save("a/record.json", dir.read("a/record.json").replace("[400,500,100]", "[500,400,100]"));
    dir.failure("certify b-election --previous a --out b", 2);
    assert!(!dir.read("a-election/election.toml").contains("previous"));
    assert!(!dir.read("b-election/election.toml").contains("previous"));
}
