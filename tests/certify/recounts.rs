//! Recounts together with weights, ranks, runoffs and repeat voting.

use saylau_testing::Like;

use super::{Workdir, numbered};

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const REPLACE: &str = "--replace --reason Recount --decided-by CEC --decided-on 2006-01-20";
const ANNUL: &str = "--reason Stuffing --decided-by CEC --decided-on 2005-12-08 --provisional";

fn assert_has_votes(dir: &Workdir, result: &str, votes: &str) {
    let record = dir.read(&format!("{result}/record.json"));
    assert!(record.contains(&format!("\"votes\":[{votes}]")), "{}", dir.read(&format!("{result}/outcome.csv")));
    dir.stdout(&format!("verify {result} --inputs first-election"));
}

#[test]
fn replacement_can_be_reversed() {
    let dir = Workdir::new();
    dir.save("1.csv", "station,Ash,Elm\n1,200,210\n").save("2.csv", "station,Ash,Elm\n2,250,200\n");
    dir.save("recount.csv", "station,Ash,Elm\n2,220,230\n");
    dir.stdout(&format!("certify 1.csv 2.csv {PRESIDENT} --out first"));
    dir.stdout(&format!("certify first-election recount.csv {REPLACE} --out second"));
    assert_has_votes(&dir, "second", "420,440");
    dir.stdout(&format!("certify first-election 2.csv {REPLACE} --out third"));
    assert_has_votes(&dir, "third", "450,410");
}

#[test]
fn replacement_has_the_units_of_the_election() {
    let (dir, header) = (Workdir::new(), "ballot,station,choice,weight");
    dir.save("early.csv", numbered(header, &[("1,Ash,2.25", 1), ("1,Elm,4.5", 1), ("2,Ash,1", 1), ("2,Elm,2", 1)]));
    dir.save("recount.csv", numbered(header, &[("2,Ash,11", 1), ("2,Elm,6", 1)]));
    dir.stdout("certify early.csv --rule plurality --seats 1 --date 2005-12-04 --confirm weights-reveal --out first");
    dir.stdout(&format!("certify first-election recount.csv {REPLACE} --out second"));
    assert_has_votes(&dir, "second", "1325,1050");
}

#[test]
fn recount_of_later_preferences_is_not_ignored() {
    let (dir, header) = (Workdir::new(), "ballot,station,rank 1,rank 2");
    dir.save("early.csv", numbered(header, &[("1,Ash,Oak", 5), ("1,Elm,Oak", 6), ("2,Oak,Ash", 3)]));
    dir.save("recount.csv", numbered(header, &[("2,Oak,Elm", 3)]));
    dir.stdout("certify early.csv --rule instant-runoff --date 2005-12-04 --out first");
    for (file, out, winner) in
        [("recount.csv", "second", "Elm"), ("recount.csv", "second", "Elm"), ("early.csv", "third", "Ash")]
    {
        let output = dir.stdout(&format!("certify first-election {file} {REPLACE} --out {out}"));
        assert!(
            output.contains(&format!("{winner} is elected")) && output.contains_like("@ballots-recounted()"),
            "{output}"
        );
        dir.stdout(&format!("verify {out} --inputs first-election"));
    }
    assert_eq!(
        dir.read("first-election/election.toml").matches("use = \"recount\"").count(),
        2,
        "a repeated command adds nothing"
    );
}

#[test]
fn recount_removes_a_runoff_that_is_no_longer_due() {
    let dir = Workdir::new();
    dir.save("early.csv", "station,Ash,Elm,Oak\n1,250,180,70\n2,245,190,65\n");
    dir.save("second.csv", "station,Ash,Elm\n1,230,260\n2,240,250\n")
        .save("recount.csv", "station,Ash,Elm,Oak\n2,255,180,65\n");
    dir.stdout(&format!(
        "certify early.csv {PRESIDENT} --second-round second.csv --second-date 2005-12-18 --out first"
    ));
    let output = dir.stdout(&format!("certify first-election recount.csv {REPLACE} --out second"));
    assert!(
        output.contains_like("@headline-president(option=Ash)") && output.contains_like("@runoff-obsolete()"),
        "{output}"
    );
    assert_has_votes(&dir, "second", "505,360,135");
    dir.stdout("verify first --inputs first-election");
}

#[test]
fn recount_removes_the_runoff_of_one_constituency() {
    let (dir, header) = (Workdir::new(), "constituency,station,candidate,votes\n");
    dir.save("early.csv", format!("{header}1,1,Ash,49\n1,1,Elm,31\n1,1,Oak,20\n2,2,Fir,45\n2,2,Yew,35\n2,2,Lime,20\n"));
    dir.save("second.csv", format!("{header}1,1,Ash,40\n1,1,Elm,60\n2,2,Fir,55\n2,2,Yew,45\n"));
    dir.save("recount.csv", format!("{header}1,1,Ash,51\n1,1,Elm,29\n1,1,Oak,20\n"));
    dir.stdout("certify early.csv --kind majilis-constituency --date 2004-09-19 --second-round second.csv --second-date 2004-10-03 --out first");
    let output = dir.stdout(&format!("certify first-election recount.csv {REPLACE} --out second"));
    assert!(output.contains_like("@runoff-obsolete()"), "{output}");
    let results = &dir.record_of("second")["results"];
    let elected = [0, 1].map(|round| &results[round]["determinations"][0]["outcome"]["elected"][0]);
    assert_eq!(elected, ["Ash", "Fir"]);
    dir.stdout("verify second --inputs first-election");
    dir.stdout("verify first --inputs first-election");
}

fn with_annulled_stations() -> Workdir {
    let dir = Workdir::new();
    dir.save("early.csv", "station,Ash,Elm\n1,300,200\n2,900,30\n3,800,10\n")
        .save("totals.csv", "station,Ash,Elm\n2,100,30\n");
    dir.stdout(&format!("certify early.csv {PRESIDENT} --out first"));
    dir.stdout(&format!("certify first-election --annul station=2 --annul station=3 {ANNUL} --out annulled"));
    dir
}

#[test]
fn repeat_voting_comes_as_totals_and_as_ballots() {
    let dir = with_annulled_stations();
    dir.save("ballots.csv", numbered("ballot,station,choice", &[("3,Ash", 4), ("3,Elm", 8)]));
    dir.stdout("certify first-election --repeat-voting totals.csv --repeat-date 2006-01-15 --provisional --out half");
    dir.stdout("certify first-election --repeat-voting ballots.csv --repeat-date 2006-01-15 --out final");
    assert_has_votes(&dir, "final", "404,238");
    dir.save("recount.csv", "station,Ash,Elm\n2,101,29\n");
    let earlier = REPLACE.replace("2006-01-20", "2006-01-14");
    assert!(
        dir.certify_error(&format!("first-election recount.csv {earlier}"), 2).contains_like("@station-voted-again()")
    );
    dir.stdout(&format!("certify first-election recount.csv {REPLACE} --out recounted"));
    assert_has_votes(&dir, "recounted", "405,237");
}

#[test]
fn correction_of_the_annulled_vote_does_not_move_to_the_repeat_voting() {
    let dir = with_annulled_stations();
    dir.save("corrections.csv", "date,author,reason,station,figure,old,new\n2006-01-15,CEC,Recount,2,Elm,30,20\n");
    dir.stdout("certify first-election --corrections corrections.csv --provisional --out corrected");
    let output =
        dir.certify_error("first-election --repeat-voting totals.csv --repeat-date 2006-01-15 --provisional", 2);
    assert!(output.contains_like("@annulled-vote-corrected-late(station=2)"), "{output}");
}
