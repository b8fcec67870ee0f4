//! Tests that sums of a few distinct weights, from which each vote can be worked out, are not published unasked.

use std::collections::BTreeSet;
use std::fmt::Write;

use saylau::{Election, Input};

use super::{Workdir, assert_says, numbered};

const RULE: &str = "--rule question --date 2024-06-09";

/// Only 70 + 31 + 24 is 125.
const FLATS: &str = "ballot,weight,choice\n1,70,For\n2,38,Against\n3,53,Against\n4,31,For\n5,24,For\n";

#[test]
fn totals_that_give_every_vote_away_need_a_confirmation() {
    let dir = Workdir::new();
    dir.save("b.csv", FLATS);
    for line in ["certify b.csv --out o", "certify b.csv --provisional --out o", "tally b.csv --page o.html"] {
        assert_says(dir.failure(&format!("{line} {RULE}"), 2), "[weights-reveal]");
    }
    assert!(!dir.path().join("o").exists() && !dir.path().join("o.html").exists());
    assert_says(dir.stdout(&format!("tally b.csv {RULE}")), "125");

    dir.stdout(&format!("init b.csv {RULE} --out e"));
    assert_says(dir.failure("certify e --out o", 2), "[weights-reveal]");
    dir.stdout("certify e --confirm weights-reveal --out o");
    dir.stdout("certify e --out again");
    dir.stdout("verify o --inputs e");
}

#[test]
fn library_asks_too() {
    let election = Election::default().ballots(Input::bytes("b.csv", FLATS));
    let election = election.option("rule", "question").option("date", "2024-06-09");
    let error = election.certify().unwrap_err();
    let question = &error.questions()[0];
    assert_eq!(question.check(), Some("weights-reveal"));
    assert!(election.answer(&question.answers()[0]).certify().is_ok());
}

#[test]
fn only_counted_ballots_are_examined() {
    let rows = "a@x.org,cast,70,For\nb@x.org,cast,38,For\nc@x.org,cast,53,Against\nd@x.org,cast,31,For\n\
                e@x.org,cast,24,For\nf@x.org,cancelled,38,For\nb@x.org,cast,38,Against\n";
    let dir = Workdir::new();
    dir.save("b.csv", format!("email,status,weight,choice\n{rows}"));
    let line = format!("b.csv {RULE} --keep last");
    assert_says(dir.certify_error(&format!("{line} --skip status=cancelled"), 2), "[weights-reveal]");
    // With the other 38, either of the two may have voted for.
    dir.certify(&format!("{line} --only status=cast,cancelled"), &[]);
}

#[test]
fn ranks_and_several_votes_are_examined() {
    let dir = Workdir::new();
    dir.save("ranks.csv", "ballot,weight,rank1,rank2\n1,1,Ash,Elm\n2,2,Elm,Ash\n3,4,Oak,Ash\n4,8,Ash,Oak\n");
    dir.save("two.csv", "ballot,weight,choice\n1,1,Ash;Elm\n2,2,Elm;Oak\n3,4,Oak;Ash\n4,8,Ash;Elm\n");
    for line in ["ranks.csv --rule instant-runoff", "two.csv --rule plurality --seats 2 --votes-each 2"] {
        assert_says(dir.certify_error(&format!("{line} --date 2024-06-09"), 2), "[weights-reveal]");
    }
}

#[test]
fn weights_that_leave_a_doubt_need_none() {
    for rows in [[("5,For", 3), ("5,Against", 2), ("9,For", 1)], [("3,For", 1), ("4,For", 2), ("7,Against", 1)]] {
        let dir = Workdir::new();
        dir.save("b.csv", numbered("ballot,weight,choice", &rows)).certify(&format!("b.csv {RULE}"), &[]);
    }
}

#[test]
fn numbers_of_equal_ballots_are_nobodys_weights() {
    let dir = Workdir::new();
    dir.save("b.csv", "count,rank1,rank2\n42,Ash,Elm\n26,Elm,Oak\n15,Oak,Elm\n18,Elm,Ash\n");
    dir.certify("b.csv --rule instant-runoff --date 2024-06-09", &[]);
}

#[test]
fn station_or_group_whose_weights_give_its_votes_away_is_merged() {
    // A long file is read in groups of equal rows.
    for others in [12, 30_000] {
        let mut file = "ballot,station,wing,weight,choice\n".to_owned();
        let annex = [(11, "For"), (23, "Against"), (47, "For"), (95, "Against")]
            .map(|(weight, choice)| ("Annex", weight, choice));
        let large = (0..others).map(|number| (["Hall", "Park"][number % 2], 10, ["For", "For", "Against"][number % 3]));
        for (number, (station, weight, choice)) in (1..).zip(annex.into_iter().chain(large)) {
            writeln!(file, "{number},{station},{station} wing,{weight},{choice}").unwrap();
        }
        let dir = Workdir::new();
        dir.save("b.csv", file).stdout(&format!("certify b.csv --column none=wing {RULE} --out o"));
        assert_eq!(dir.station_rows("o"), ["Annex+Hall", "Park"]);
        dir.stdout("verify o --inputs o-election");
        let groups = dir.csv_rows("tally b.csv --column none=station --column none=wing --by wing", &["wing"]);
        let groups = BTreeSet::from_iter(groups);
        assert!(groups.len() == 2 && groups.iter().any(|group| group.starts_with("Annex wing+")), "{groups:?}");
    }
}
