//! Tests that inconsistent figures are findings of the engine, so they also apply to a stored folder.

use std::fs;

use saylau_testing::Like;

use super::election::{Election, MAJORITY};

const SEATS: [&str; 6] =
    ["--rule=party-list", "--seats=25", "--threshold=5", "--base=ballots", "--method=d-hondt", "--date=2024-06-09"];

#[test]
fn stated_ballots_include_blank_and_overvoted() {
    let table = |ballots| {
        format!("candidate,votes\nFir,40\nYew,52\nOak,0\nOvervotes,2\nUndervotes,4\nBallots Cast,{ballots}\n")
    };
    Election::new(&MAJORITY, &table(120)).assert_stops(&[], "boxes-not-accounted");
    Election::new(&MAJORITY, &table(98)).assert_outcome(&[], "@headline-elected(option=Yew)", "Fir 40, Oak 0, Yew 52");
    let of_votes = "precinct,Fir,Yew,Undervotes,Overvotes,Total Votes\n1,45,50,3,1,95\n2,40,30,2,0,70\n";
    assert_eq!(Election::new(&MAJORITY, of_votes).votes(&[]), "Fir 85, Yew 80");
}

#[test]
fn blank_ballots_exceeding_invalid_are_counted_separately() {
    let election = Election::new(&SEATS, "party,votes\nDawn,520\nDusk,380\nNoon,49\nblank,55\ninvalid,16\n");
    // 49 is less than 5 % of 1,020 ballots, and more than 5 % of 965.
    let output = election.assert_prints(&format!("certify a.csv {} --out=o", SEATS.join(" ")), "1,020");
    assert!(!output.contains("Noon wins"), "{output}");
    election.assert_prints("verify o --inputs=o-election", "");

    // A folder from an earlier release keeps its count.
    let toml = election.folder.path().join("o-election/election.toml");
    let text = fs::read_to_string(&toml).unwrap();
    let earlier = ["revision = 3\n", "revision = 2\n", "blank = \"invalid\"\n"];
    fs::write(&toml, earlier.iter().fold(text.clone(), |text, line| text.replacen(line, "", 1))).unwrap();
    assert!(election.run("certify o-election --out=p").stderr.contains("more-blank-and-overvoted-than-invalid"));
    fs::write(&toml, text.replacen("revision = 2\n", "revision = 9\n", 1)).unwrap();
    assert!(election.run("certify o-election --out=p").stderr.contains_like("@revision-unsupported()"));
}
