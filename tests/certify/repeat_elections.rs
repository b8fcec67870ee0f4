//! Elections of akims, and results that complete others.

use std::collections::BTreeSet;

use saylau::{Chamber, Input, Language};

use super::{Desk, outcome};

const MAJILIS: &str = "--kind majilis-constituency --date";
const ANNUL: &str = "--reason Fraud --decided-by CEC --decided-on 2004-09-22";
const HEADER: &str = "constituency,station,candidate,votes\n";

/// Certifies two constituencies into `first`, and annuls the second one.
fn with_open_seat() -> Desk {
    let desk = Desk::new();
    desk.save("first.csv", format!("{HEADER}1,101,Ash,300\n1,101,Elm,200\n2,201,Oak,310\n2,201,Fir,150\n"));
    desk.save("one.csv", format!("{HEADER}1,101,Yew,280\n1,101,Pine,120\n"));
    desk.save("two.csv", format!("{HEADER}2,201,Fir,260\n2,201,Ivy,140\n"));
    desk.said(&format!("certify first.csv {MAJILIS} 2004-09-19 --annul constituency=2 {ANNUL} --out first"));
    desk
}

fn deputies(desk: &Desk, results: &[&str]) -> Result<Vec<String>, String> {
    let results: Vec<Input> = results.iter().map(|name| Input::path(desk.path().join(name))).collect();
    let deputies = Chamber::new(&results).map_err(|error| error.to_string())?.deputies();
    Ok(deputies.iter().map(|deputy| deputy.name(Language::English).unwrap().to_owned()).collect())
}

#[test]
fn repeat_election_and_by_election_fill_their_seats() {
    let desk = with_open_seat();
    assert_eq!(deputies(&desk, &["first"]).unwrap(), ["Ash"]);
    let said = desk.said(&format!("certify two.csv {MAJILIS} 2004-11-14 --completes first --out repeat"));
    assert!(said.contains("Art. 96"), "{said}");
    desk.said("verify repeat --inputs repeat-election --former first");
    desk.said("certify repeat-election --out again");
    assert_eq!(desk.read("again/record.json"), desk.read("repeat/record.json"));
    assert_eq!(deputies(&desk, &["repeat", "first"]).unwrap(), ["Ash", "Fir"]);

    let said = desk.said(&format!("certify one.csv {MAJILIS} 2006-03-12 --completes first --by-election --out later"));
    assert!(said.contains("Art. 99"), "{said}");
    assert_eq!(deputies(&desk, &["later", "first", "repeat"]).unwrap(), ["Yew", "Fir"]);

    assert!(deputies(&desk, &["repeat"]).unwrap_err().contains("name that result too"));
    assert!(deputies(&desk, &["first", "repeat", "again"]).unwrap_err().contains("fill the same seat"));
    assert!(deputies(&desk, &["first", "first"]).unwrap_err().contains("fill the same seat"));
}

#[test]
fn only_open_seat_within_term_can_be_filled() {
    let desk = with_open_seat();
    for (options, refusal) in [
        ("2004-11-14 one.csv --completes first", "add --by-election"),
        ("2004-09-19 two.csv --completes first", "not before this one"),
        ("2004-11-21 two.csv --completes first", "ended on 2004-11-19"),
        ("2004-11-14 two.csv --by-election", "--completes"),
    ] {
        let said = desk.refused(&format!("{MAJILIS} {options}"), 2);
        assert!(said.contains(refusal), "{options}: {said}");
    }
}

#[test]
fn late_files_for_annulled_place_are_rejected() {
    let desk = with_open_seat();
    desk.save("late.csv", format!("{HEADER}2,202,Oak,31\n2,202,Fir,15\n"));
    let said = desk.refused("first-election late.csv", 2);
    assert!(said.contains("“202” is annulled"), "{said}");
}

#[test]
fn akim_tie_leads_to_repeat_election() {
    let desk = Desk::new();
    desk.save("tie.csv", "station,Ash,Elm,Against all\n1,300,200,400\n2,150,250,410\n");
    desk.save("repeat.csv", "station,Ash,Oak,Against all\n1,300,200,400\n2,150,240,410\n");
    let said = desk.said("certify tie.csv --kind akim --date 2023-11-05 --out tie");
    assert!(said.contains("113-9"), "{said}");
    let said = desk.said("certify repeat.csv --kind akim --date 2023-12-03 --completes tie --out repeat");
    assert!(said.contains("Ash is elected") && said.contains("113-10"), "{said}");
    desk.said("verify repeat --inputs repeat-election --former tie");
}

#[test]
fn akim_tie_leads_to_repeat_voting_since_july_2026() {
    let desk = Desk::new();
    desk.save("tie.csv", "station,Ash,Elm,Oak\n1,300,200,40\n2,150,250,41\n");
    desk.save("again.csv", "station,Ash,Elm\n1,310,220\n2,150,270\n");
    desk.said("certify tie.csv --kind akim --date 2026-09-06 --out tie");
    let outcomes = desk.certify("tie-election --second-round again.csv --second-date 2026-09-20", &[]);
    let expected = BTreeSet::from([
        outcome(&[("Ash", 450), ("Elm", 450), ("Oak", 81)], "runoff", &["Ash", "Elm"]),
        outcome(&[("Ash", 460), ("Elm", 490)], "elected", &["Elm"]),
    ]);
    assert_eq!(outcomes, expected);
    desk.said("verify out --former tie");
}
