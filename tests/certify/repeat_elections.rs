//! Elections of akims, and results that complete others.

use std::collections::BTreeSet;

use saylau::{Chamber, Input, Language};
use saylau_testing::Like;

use super::{Workdir, outcome};

const MAJILIS: &str = "--kind majilis-constituency --date";
const ANNUL: &str = "--reason Fraud --decided-by CEC --decided-on 2004-09-22";
const HEADER: &str = "constituency,station,candidate,votes\n";

/// Certifies two constituencies into `first`, and annuls the second one.
fn with_open_seat() -> Workdir {
    let dir = Workdir::new();
    dir.save("first.csv", format!("{HEADER}1,101,Ash,300\n1,101,Elm,200\n2,201,Oak,310\n2,201,Fir,150\n"));
    dir.save("one.csv", format!("{HEADER}1,101,Yew,280\n1,101,Pine,120\n"));
    dir.save("two.csv", format!("{HEADER}2,201,Fir,260\n2,201,Ivy,140\n"));
    dir.stdout(&format!("certify first.csv {MAJILIS} 2004-09-19 --annul constituency=2 {ANNUL} --out first"));
    dir
}

fn deputies(dir: &Workdir, results: &[&str]) -> Result<Vec<String>, String> {
    let results: Vec<Input> = results.iter().map(|name| Input::path(dir.path().join(name))).collect();
    let deputies = Chamber::new(&results).map_err(|error| error.to_string())?.deputies();
    Ok(deputies.iter().map(|deputy| deputy.name(Language::English).unwrap().to_owned()).collect())
}

#[test]
fn repeat_election_and_by_election_fill_their_seats() {
    let dir = with_open_seat();
    assert_eq!(deputies(&dir, &["first"]).unwrap(), ["Ash"]);
    let output = dir.stdout(&format!("certify two.csv {MAJILIS} 2004-11-14 --completes first --out repeat"));
    assert!(output.contains("Art. 96"), "{output}");
    dir.stdout("verify repeat --inputs repeat-election --former first");
    dir.stdout("certify repeat-election --out again");
    assert_eq!(dir.read("again/record.json"), dir.read("repeat/record.json"));
    assert_eq!(deputies(&dir, &["repeat", "first"]).unwrap(), ["Ash", "Fir"]);

    let output =
        dir.stdout(&format!("certify one.csv {MAJILIS} 2006-03-12 --completes first --by-election --out later"));
    assert!(output.contains("Art. 99"), "{output}");
    assert_eq!(deputies(&dir, &["later", "first", "repeat"]).unwrap(), ["Yew", "Fir"]);

    assert!(deputies(&dir, &["repeat"]).unwrap_err().contains_like("@completed-result-missing()"));
    assert!(deputies(&dir, &["first", "repeat", "again"]).unwrap_err().contains_like("@seat-filled-twice()"));
    assert!(deputies(&dir, &["first", "first"]).unwrap_err().contains_like("@seat-filled-twice()"));
}

#[test]
fn only_open_seat_within_term_can_be_filled() {
    let dir = with_open_seat();
    for (options, refusal) in [
        ("2004-11-14 one.csv --completes first", "@completes-seat-filled()"),
        ("2004-09-19 two.csv --completes first", "@completes-not-earlier()"),
        ("2004-11-21 two.csv --completes first", "@ask-late-repeat-election(last=2004-11-19)"),
        ("2008-09-20 one.csv --completes first --by-election", "@by-election-too-late(article=99)"),
        ("2004-11-14 two.csv --by-election", "--completes"),
    ] {
        let output = dir.certify_error(&format!("{MAJILIS} {options}"), 2);
        assert!(output.contains_like(refusal), "{options}: {output}");
    }
}

#[test]
fn late_files_for_annulled_place_are_rejected() {
    let dir = with_open_seat();
    dir.save("late.csv", format!("{HEADER}2,202,Oak,31\n2,202,Fir,15\n"));
    let output = dir.certify_error("first-election late.csv", 2);
    assert!(output.contains_like("@station-is-annulled(names=“202”)"), "{output}");
}

#[test]
fn akim_tie_leads_to_repeat_election() {
    let dir = Workdir::new();
    dir.save("tie.csv", "station,Ash,Elm,Against all\n1,300,200,400\n2,150,250,410\n");
    dir.save("repeat.csv", "station,Ash,Oak,Against all\n1,300,200,400\n2,150,240,410\n");
    let output = dir.stdout("certify tie.csv --kind akim --date 2023-11-05 --out tie");
    assert!(output.contains("113-9"), "{output}");
    let output = dir.stdout("certify repeat.csv --kind akim --date 2023-12-03 --completes tie --out repeat");
    assert!(output.contains_like("@headline-elected(option=Ash)") && output.contains("113-10"), "{output}");
    dir.stdout("verify repeat --inputs repeat-election --former tie");
}

#[test]
fn akim_tie_leads_to_repeat_voting_since_july_2026() {
    let dir = Workdir::new();
    dir.save("tie.csv", "station,Ash,Elm,Oak\n1,300,200,40\n2,150,250,41\n");
    dir.save("again.csv", "station,Ash,Elm\n1,310,220\n2,150,270\n");
    dir.stdout("certify tie.csv --kind akim --date 2026-09-06 --out tie");
    let outcomes = dir.certify("tie-election --second-round again.csv --second-date 2026-09-20", &[]);
    let expected = BTreeSet::from([
        outcome(&[("Ash", 450), ("Elm", 450), ("Oak", 81)], "runoff", &["Ash", "Elm"]),
        outcome(&[("Ash", 460), ("Elm", 490)], "elected", &["Elm"]),
    ]);
    assert_eq!(outcomes, expected);
    dir.stdout("verify out --former tie");
}
