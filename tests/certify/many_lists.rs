//! Tests a very long ballot paper. A cubic algorithm would take minutes.

use std::fs;

use saylau_testing::is_exhaustive;
use serde_json::{Value, json};

use crate::program::saylau;

#[test]
fn seats_and_margin_for_1500_lists() {
    let scratch = tempfile::tempdir().unwrap();
    let lists: u64 = if is_exhaustive() { 1500 } else { 200 };
    let row = |cell: &dyn Fn(u64) -> String| (3..=lists).map(cell).collect::<Vec<_>>().join(",");
    let [one, other] = [7, 11].map(|kinds| row(&|list| (list % kinds).to_string()));
    let names = row(&|list| format!("Union {list}"));
    let file = scratch.path().join("totals.csv");
    fs::write(&file, format!("station,Ash,Elm,{names}\nA,600,250,{one}\nB,400,350,{other}\n")).unwrap();
    let rule = "--rule=party-list --method=d-hondt --seats=2 --date=2024-06-09 --confirm=name-is-total --json";
    let columns = format!("--column=option=2-{}", lists + 1);
    let run = saylau(["certify", file.to_str().unwrap(), &columns].into_iter().chain(rule.split(' ')));
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let record: Value = serde_json::from_str(&run.stdout).unwrap();
    // Ash takes the second seat too once (1000 + n) / 2 reaches 600 - n.
    let closest = &record["closeness"][0]["margins"][0];
    assert_eq!(closest["ballots"], 67);
    assert_eq!(closest["change"], json!({ "kind": "seat", "from": "Elm", "to": "Ash" }));
}
