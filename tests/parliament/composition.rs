//! End-to-end tests of `saylau composition`.

use std::fs;
use std::path::Path;

use crate::program::{fixtures, saylau};
use saylau_testing::Like;
use serde_json::Value;

#[test]
fn majilis_2004_matches_official_seats() {
    let folder = fixtures().join("history/parliament-2004");
    let parties = fixtures().join("composition/majilis-2004-parties.csv");
    let arguments = [Path::new("composition"), &folder, Path::new("--parties"), &parties, Path::new("--json")];
    let run = saylau(arguments);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let composition: Value = serde_json::from_str(&run.stdout).unwrap();
    assert_eq!((composition["total"].as_u64(), composition["filled"].as_u64()), (Some(77), Some(77)));
    let seats = |party: Option<&str>| {
        let all = composition["parties"].as_array().unwrap();
        all.iter().find(|row| row["party"].as_str() == party).and_then(|row| row["seats"].as_u64())
    };
    let official = [("otan", 42), ("aist", 11), ("asar", 4), ("ak-zhol", 1), ("democratic", 1)];
    for (party, number) in official {
        assert_eq!(seats(Some(party)), Some(number), "{party}");
    }
    assert_eq!(seats(None), Some(18));
}

#[test]
fn senate_reports_appointed_and_open_seats() {
    let folder = fixtures().join("history/senate-2014").display().to_string();
    let half = saylau(["composition", &folder, "--sitting", "1"]);
    assert_eq!(half.code, Some(3), "{}", half.stderr);
    assert!(half.stdout.starts_like("@composition-senate(filled=32, total=47)\n"), "{}", half.stdout);
    assert!(half.stdout.contains_like("@step-appointed-not-known()"), "{}", half.stdout);
    let whole = saylau(["composition", &folder, "--sitting", "1", "--appointed", "15"]);
    assert_eq!(whole.code, Some(0), "{}", whole.stdout);
    let too_many = saylau(["composition", &folder, "--sitting", "2"]);
    assert_eq!(too_many.code, Some(2));
    assert!(too_many.stderr.contains_like("@senator-count-mismatch(given=3, seats=2)"), "{}", too_many.stderr);
}

#[test]
fn two_senators_of_region_are_elected_on_one_day() {
    let one = fixtures().join("oddities/senate-elected");
    let (scratch, votes) = (tempfile::tempdir().unwrap(), fs::read_to_string(one.join("electors.csv")).unwrap());
    let definition = fs::read_to_string(one.join("election.toml")).unwrap();
    // The second seat has its own contest and figures, in which b has a majority: 45 of 78.
    let (head, contest) = definition.split_at(definition.find("[[contest]]").unwrap());
    let second = contest
        .replace("\"senate\"\ntitle", "\"senate-3\"\ntitle")
        .replace("contest = \"senate\"", "contest = \"senate-3\"");
    let second = second.replace("electors.csv", "electors-3.csv");
    for regions in ["", head.split_once("[[region]]").unwrap().1] {
        let regions = if regions.is_empty() { String::new() } else { format!("[[region]]{regions}") };
        let start = head.split_once("[[region]]").unwrap().0;
        let of_region =
            |text: &str| if regions.is_empty() { text.replace("region = \"AKM\"\n", "") } else { text.to_owned() };
        let text = [start, &regions, &of_region(contest), "\n", &of_region(&second)].concat();
        fs::write(scratch.path().join("election.toml"), text).unwrap();
        fs::write(scratch.path().join("electors.csv"), &votes).unwrap();
        fs::write(scratch.path().join("electors-3.csv"), votes.replace("45,20", "20,45")).unwrap();
        let folder = scratch.path().display().to_string();
        let run = saylau(["composition", &folder, "--appointed", "7"]);
        // Two seats for each of 16 regions, and seven appointed senators.
        assert!(run.stdout.starts_like("@composition-senate(filled=9, total=39)\n"), "{}", run.stdout);
    }
}

#[test]
fn winner_under_appeal_is_not_seated() {
    let folder = fixtures().join("history/senate-2014").display().to_string();
    let whole = ["composition", &folder, "--sitting", "1", "--appointed", "15"];
    let with = |more: &[&str]| saylau(whole.iter().chain(more));
    let one = with(&["--appealed", "AKM"]);
    assert_eq!(one.code, Some(3), "{}", one.stderr);
    assert!(one.stdout.starts_like("@composition-senate(filled=46, total=47)\n"), "{}", one.stdout);
    assert!(one.stdout.contains("Art. 73(1)"), "{}", one.stdout);
    let all = with(&["--appealed"]);
    assert!(all.stdout.starts_like("@composition-senate(filled=31, total=47)\n"), "{}", all.stdout);
    let unknown = with(&["--appealed", "XYZ"]);
    assert_eq!(unknown.code, Some(2));
    assert!(unknown.stderr.contains_like("@appealed-constituency-unknown(unknown=XYZ)"), "{}", unknown.stderr);
}

#[test]
fn election_without_winner_and_malformed_party_list_are_errors() {
    let president = fixtures().join("history/president-2005").display().to_string();
    let run = saylau(["composition", &president]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains_like("@no-deputies-elected()"), "{}", run.stderr);
    let scratch = tempfile::tempdir().unwrap();
    let parties = scratch.path().join("parties.csv");
    fs::write(&parties, "constituency,option,party\n1,a\n").unwrap();
    let majilis = fixtures().join("history/parliament-2004").display().to_string();
    let run = saylau(["composition", &majilis, "--parties", &parties.display().to_string()]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains("parties.csv:2:1"), "{}", run.stderr);
}
