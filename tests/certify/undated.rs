//! Tests that a decision has a date and an author only if they were stated.

use saylau_testing::Like;
use serde_json::{Value, json};

use super::Workdir;

const CLUB: &str = "a.csv --rule plurality --seats 1 --date 2024-06-09";

fn record(dir: &Workdir) -> Value {
    serde_json::from_str(&dir.read("out/record.json")).unwrap()
}

#[test]
fn lot_after_recount_is_not_dated_on_voting_day() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,Ash,Elm\n1,50,58\n2,70,60\n").stdout(&format!("certify {CLUB} --out first"));
    dir.save("recount.csv", "date,author,reason,station,figure,old,new\n2024-06-21,Chair,Recount,1,Elm,58,60\n");
    dir.stdout("certify first-election --corrections recount.csv --lot Elm --out out");
    let expected = json!({
        "among": ["Ash", "Elm"], "by": "lot", "chosen": ["Elm"], "constituency": "nation", "contest": "contest", "question": "winner"
    });
    assert_eq!(record(&dir)["decisions"], json!([expected]));
    let report = dir.read("out/report.html");
    for sentence in [
        "@step-decided-by-lot(chosen=Elm, date-any=no)",
        "@ru:step-decided-by-lot(chosen=Elm, date-any=no)",
        "@kk:step-decided-by-lot(chosen=Elm, date-any=no)",
    ] {
        assert!(report.contains_like(sentence), "{sentence}");
    }
    dir.stdout("verify out --inputs first-election");
}

#[test]
fn stated_date_and_author_are_recorded() {
    let dir = Workdir::new();
    dir.save("a.csv", "candidate,votes\nAsh,5\nElm,5\n");
    dir.stdout(&format!("certify {CLUB} --ruling Ash --decided-on 2024-06-12 --decided-by Court --out out"));
    let decision = &record(&dir)["decisions"][0];
    assert_eq!([&decision["date"], &decision["author"]["en"]], ["2024-06-12", "Court"]);
    assert!(
        dir.read("out/report.html")
            .replace('\u{a0}', " ")
            .contains_like("@step-decided-by-ruling(date=12 June 2024, chosen=Ash)")
    );
}

#[test]
fn acceptance_has_only_its_reason() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,in_boxes,invalid,Ash,Elm\n1,100,2,60,38\n2,100,1,50,49\n3,90,3,40,47\n4,99,0,70,20\n");
    dir.stdout(&format!("certify {CLUB} --accept boxes-not-accounted --reason Flood --out out"));
    let record = record(&dir);
    let keys: Vec<_> = record["acceptances"][0].as_object().unwrap().keys().collect();
    assert_eq!(keys, ["code", "reason"]);
}

#[test]
fn undated_lot_lapses_without_a_date() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,Ash,Elm\n1,50,60\n2,70,60\n").stdout(&format!("certify {CLUB} --lot Elm --out out"));
    dir.save("recount.csv", "date,author,reason,station,figure,old,new\n2024-06-21,Chair,Recount,1,Elm,60,58\n");
    dir.stdout("certify out-election --corrections recount.csv --out out");
    assert!(dir.read("out/findings.csv").contains_like("@lot-obsolete(among=Ash, Elm, chosen=Elm)"));
}
