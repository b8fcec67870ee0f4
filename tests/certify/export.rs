//! Tests dates, ranked contests and weights in the NIST export.

use saylau_testing::Like;
use serde_json::{Value, json};

use super::{Workdir, numbered};
use crate::program::fixtures;

/// Exports the result `out` and returns its `election-results.json`.
fn export(dir: &Workdir) -> Value {
    dir.stdout("export out --out export");
    serde_json::from_str(&dir.read("export/election-results.json")).unwrap()
}

/// Returns the round and the count of each option's votes in the whole district of the first contest.
fn district_votes(report: &Value) -> Value {
    let contest = &report["Election"][0]["Contest"][0];
    let votes = |selection: &Value| -> Value {
        let counts = selection["VoteCounts"].as_array().unwrap().iter();
        let counts = counts.filter(|count| count["GpUnitId"] == contest["ElectionDistrictId"]);
        counts.map(|count| json!([count["Round"], count["Count"]])).collect()
    };
    contest["ContestSelection"].as_array().unwrap().iter().map(votes).collect()
}

fn certify_runoff() -> Workdir {
    let dir = Workdir::new();
    dir.save("a.csv", "candidate,votes\nAsh,44\nElm,36\nOak,20\n").save("b.csv", "candidate,votes\nAsh,47\nElm,52\n");
    dir.stdout(
        "certify a.csv --kind president --date 2005-12-04 --second-round b.csv --second-date 2005-12-18 --out out",
    );
    dir
}

#[test]
fn export_has_runoff_date_and_current_timestamp() {
    let dir = certify_runoff();
    let before = jiff::Timestamp::now().as_second();
    let report = export(&dir);
    assert_eq!([&report["Election"][0]["StartDate"], &report["Election"][0]["EndDate"]], ["2005-12-04", "2005-12-18"]);
    let generated: jiff::Timestamp = report["GeneratedDate"].as_str().unwrap().parse().unwrap();
    assert!((before..=jiff::Timestamp::now().as_second()).contains(&generated.as_second()), "{generated}");
}

#[test]
fn runoff_without_date_is_exported_only_as_tables() {
    let dir = certify_runoff();
    export(&dir);
    dir.save("out-election/election.toml", dir.read("out-election/election.toml").replace("date = 2005-12-18\n", ""));
    dir.stdout("certify out-election --out out");
    assert!(dir.output("export out --out export").contains_like("@export-needs-runoff-date()"));
    assert!(!dir.path().join("export/election-results.json").exists());
    assert!(!dir.read("export/datapackage.json").contains("election-results.json"));
    assert!(dir.read("export/votes.csv").contains(",Elm,52\n"));
}

#[test]
fn ranked_contest_is_marked_and_has_every_round() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,rank1,rank2", &[("Ash,", 9), ("Elm,", 8), ("Oak,Elm", 4)]));
    dir.stdout("certify a.csv --rule instant-runoff --date 2024-06-09 --out out");
    let report = export(&dir);
    assert_eq!(report["Election"][0]["Contest"][0]["VoteVariation"], "rcv");
    assert_eq!(district_votes(&report), json!([[[1, 9], [2, 9]], [[1, 8], [2, 12]], [[1, 4], [2, 0]]]));
}

#[test]
fn transferred_surplus_is_exported_in_votes() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,rank1,rank2", &[("Ash,Elm", 9), ("Ash,Oak", 7), ("Elm,", 6), ("Oak,", 7)]));
    dir.stdout("certify a.csv --rule stv --method scotland --seats 2 --date 2024-06-09 --out out");
    let report = export(&dir);
    assert_eq!(report["Election"][0]["Contest"][0]["NumberElected"], 2);
    // The quota is 10, so each of Ash's 16 ballots passes on 6/16 of a vote.
    let votes = district_votes(&report);
    assert_eq!([&votes[1][1], &votes[2][1]], [&json!([2, 9.375]), &json!([2, 9.625])]);
}

#[test]
fn weights_are_not_exported_as_ballots() {
    let dir = Workdir::new();
    dir.save("a.csv", "ballot,weight,choice\n1,2.5,Ash\n2,0.05,Elm\n3,7.5,Ash\n4,0.25,Elm\n");
    dir.stdout(
        "certify a.csv --rule plurality --seats 1 --date 2024-06-09 --voters 20 --confirm weights-reveal --out out",
    );
    let report = export(&dir);
    assert_eq!(district_votes(&report), json!([[[null, 10]], [[null, 0.3]]]));
    let text = report.to_string();
    assert!(!text.contains("BallotsCast") && !text.contains("VotersRegistered"), "{text}");
    assert!(report["Notes"].as_str().unwrap().contains_like("@export-weighted()"));
    assert!(dir.read("export/datapackage.json").contains_like("@export-weighted-tables(one=100)"));
}

#[test]
fn weights_of_stored_result_are_not_exported_as_ballots() {
    let (dir, release) = (Workdir::new(), fixtures().join("released/32fabe17"));
    let files = std::fs::read_dir(release.join("weights/result")).unwrap().map(|entry| entry.unwrap().path());
    for file in files.chain([release.join("verify.html")]) {
        dir.save(&format!("out/{}", file.file_name().unwrap().display()), std::fs::read(&file).unwrap());
    }
    let report = export(&dir);
    assert_eq!(district_votes(&report), json!([[[null, 1200.5]], [[null, 0.25]]]));
    assert!(!report.to_string().contains("BallotsCast"));
}

#[test]
fn export_ends_on_the_day_of_repeat_voting() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,Ash,Elm,invalid\n1,300,200,5\n2,250,230,5\n");
    dir.save("again.csv", "station,Ash,Elm,invalid\n2,240,235,5\n");
    dir.stdout("certify a.csv --kind president --date 2005-12-04 --out first");
    let act = "--reason Opened --decided-by Court --decided-on 2005-12-08";
    dir.stdout(&format!("certify first-election --annul station=2 {act} --provisional --out annulled"));
    dir.stdout("certify first-election --repeat-voting again.csv --repeat-date 2006-01-15 --out out");
    assert_eq!(export(&dir)["Election"][0]["EndDate"], "2006-01-15");
}

#[test]
fn part_is_not_exported_as_the_country() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,Ash,Elm,invalid\n1,300,200,5\n2,250,230,5\n");
    dir.stdout("certify a.csv --kind president --date 2005-12-04 --part Akmola --out out");
    let report = export(&dir);
    let (units, scope) = (report["GpUnit"].as_array().unwrap(), &report["Election"][0]["ElectionScopeId"]);
    assert!(report["Status"] == "unofficial-partial" && units.iter().all(|unit| unit["Type"] != "country"));
    let scope = units.iter().find(|unit| unit["@id"] == *scope).unwrap();
    assert_eq!(scope["Name"]["Text"][0]["Content"], "Akmola");
}

#[test]
fn lists_of_a_maslikhat_are_exported_as_parties() {
    for options in ["", "--provisional"] {
        let dir = Workdir::new();
        dir.save("a.csv", "party,votes\nRiver,570\nHill,361\nMarsh,69\n");
        dir.stdout(&format!("certify a.csv --kind maslikhat --seats 20 --date 2021-01-10 {options} --out out"));
        let report = export(&dir);
        assert_eq!(report["Election"][0]["Contest"][0]["@type"], "ElectionResults.PartyContest");
        assert_eq!(report["Party"].as_array().unwrap().len(), 3);
    }
}

#[test]
fn candidates_are_exported_with_their_parties_and_withdrawals() {
    let dir = Workdir::new();
    dir.save("a.csv", "candidate,votes\nAsh,60\nElm,36\nOak,4\n");
    dir.save("paper.csv", "name,party,status\nAsh,River,\nElm,Hill,\nOak,Marsh,withdrawn\n");
    dir.stdout("certify a.csv --kind president --date 2005-12-04 --candidates paper.csv --out out");
    let report = export(&dir);
    let party = |id: &Value| report["Party"].as_array().unwrap().iter().find(|party| party["@id"] == *id).unwrap();
    let candidates = report["Election"][0]["Candidate"].as_array().unwrap().iter().map(|candidate| {
        json!([party(&candidate["PartyId"])["Name"]["Text"][0]["Content"], candidate["PostElectionStatus"]])
    });
    assert_eq!(
        candidates.collect::<Value>(),
        json!([["River", "winner"], ["Hill", "defeated"], ["Marsh", "withdrawn"]])
    );
}
