//! Tests comparing an observer's table with a result.

use saylau_testing::Like;
use serde_json::{Value, json};

use super::Workdir;

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const THREE: &str = "station,invalid,Ash,Elm\n1,4,300,280\n2,7,250,260\n3,2,410,390\n";

fn certified(table: &str, options: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("a.csv", table).stdout(&format!("certify a.csv {options} --out out"));
    dir
}

#[track_caller]
fn diff(dir: &Workdir, table: &str, more: &[&str], code: i32) -> Value {
    let run = dir.save("seen.csv", table).run("diff out seen.csv --json", more);
    assert_eq!(run.code, Some(code), "{}{}", run.stdout, run.stderr);
    serde_json::from_str(&run.stdout).expect(&run.stderr)
}

#[test]
fn sample_with_one_changed_figure_gives_one_difference() {
    // Both regions number their stations from 1.
    let station = |at: usize| (["Akmola", "Aktobe"][at / 5000], at % 5000 + 1, 500 + at * 7 % 211, 300 + at * 13 % 199);
    let rows = (0..10_000)
        .map(station)
        .map(|(region, number, ash, elm)| format!("{region},{number},1500,{},{ash},{elm}\n", number % 9));
    let dir = certified(
        &("region,station,on_list,invalid,Ash,Elm\n".to_owned() + &rows.collect::<Vec<_>>().concat()),
        PRESIDENT,
    );
    let seen = |more: usize| {
        let row = |at: usize| {
            let (region, number, ash, elm) = station(at * 333);
            format!("{region};{number:04};{};{ash}\n", elm + if at == 20 { more } else { 0 })
        };
        "область;участок;ELM;Ash\n".to_owned() + &(0..30).map(row).collect::<Vec<_>>().concat()
    };
    let found = diff(&dir, &seen(40), &[], 1);
    assert_eq!([&found["stations_compared"], &found["stations_agreeing"], &found["figures_compared"]], [30, 29, 60]);
    let elm = station(6660).3;
    let one = json!({
        "contest": "contest", "constituency": "nation", "station": "Aktobe/1661",
        "figure": { "option": "Elm" }, "result": elm, "observed": elm + 40,
    });
    assert_eq!((&found["differences"], &found["changes_outcome"]), (&json!([one]), &json!(false)));
    assert_eq!(diff(&dir, &seen(0), &[], 0)["equal"], true);
    assert_eq!(diff(&dir, "station,Ash,Elm\n1,500,300\n2,507,313\n", &[], 2)["ambiguous_stations"], json!(["1", "2"]));
}

#[test]
fn different_winner_and_uncompared_rows_are_reported() {
    let dir = certified(THREE, PRESIDENT);
    let found = diff(&dir, "station,Ash,Elm,Oak\n1,260,320,3\n9,100,120,5\n", &[], 1);
    assert_eq!((&found["unknown_stations"], &found["unknown_names"]), (&json!(["9"]), &json!(["Oak"])));
    let text = dir.run("diff out seen.csv", &[]).stdout;
    for expected in [
        "Ash: 300 → 260 (−40)",
        "- @headline-elected(option=Ash)\n  + @headline-elected(option=Elm)",
        "@observed-unknown-stations(all=1, list=9)",
        "@observed-unknown-names(list=Oak)",
    ] {
        assert!(text.contains_like(expected), "{expected}\n{text}");
    }
}

#[test]
fn uncompared_figures_are_not_reported_as_equal() {
    let dir = certified(THREE, PRESIDENT);
    for (table, agreeing, reason) in [
        ("station,Ash,Elmm\n1,300,980\n2,250,260\n", "agreeing=0, stations=2", "@observed-unknown-names(list=Elmm)"),
        (
            "station,Ash,Elm\n1,300,280\n9,100,720\n",
            "agreeing=1, stations=2",
            "@observed-unknown-stations(all=1, list=9)",
        ),
        (
            "station,on_list,Ash,Elm\n1,900,300,280\n2,800,250,260\n",
            "agreeing=0, stations=2",
            "@observed-unknown-accounts()",
        ),
    ] {
        let found = diff(&dir, table, &[], 1);
        assert_eq!((&found["equal"], &found["changes_outcome"]), (&json!(false), &Value::Null), "{table}");
        let text = dir.run("diff out seen.csv", &[]).stdout;
        assert!(text.contains_like(format!("@observed-agree({agreeing})")) && text.contains_like(reason), "{text}");
    }
    diff(&dir, "station,Ash,Elmm\n1,300,280\n2,250,260\n", &["--same", "Elmm=Elm"], 0);
    assert_eq!(diff(&dir, &THREE.replace("250", "2x0"), &[], 2)["equal"], false);
}

#[test]
fn ballot_totals_are_compared_with_published_sum() {
    let dir = certified(THREE, PRESIDENT);
    assert_eq!(
        diff(&dir, "station,in_boxes,valid,invalid,Ash,Elm\n2,517,510,7,250,260\n", &[], 0)["figures_compared"],
        5
    );
    let found = diff(&dir, "station,in_boxes,invalid,Ash,Elm\n2,617,7,250,260\n", &[], 1);
    assert_eq!([&found["differences"][0]["result"], &found["differences"][0]["observed"]], [517, 617]);
}

#[test]
fn same_record_with_different_stations_is_not_equal() {
    let dir = certified(THREE, PRESIDENT);
    dir.stdout(&format!("certify a.csv {PRESIDENT} --out altered"));
    dir.stdout("diff out altered");
    dir.save("altered/results.csv", dir.read("out/results.csv").replace(",300", ",301"));
    let run = dir.run("diff out altered", &[]);
    assert!(run.code == Some(1) && run.stdout.contains("300 → 301"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn single_or_inconsistent_protocol_is_compared() {
    let dir = certified(THREE, PRESIDENT);
    assert_eq!(diff(&dir, "station,candidate,votes\n2,Elm,260\n2,Ash,250\n", &[], 0)["figures_compared"], 2);
    let found = diff(&dir, "station,in_boxes,invalid,Ash,Elm\n2,517,9,250,260\n", &[], 1);
    assert_eq!(found["differences"][0]["figure"], json!({ "account": "invalid" }));
}

#[test]
fn round_is_inferred_from_names_and_can_change_runoff() {
    let dir = Workdir::new();
    dir.save("a.csv", "station,invalid,Ash,Elm,Fir\n1,4,300,280,270\n2,7,250,260,240\n")
        .save("b.csv", "station,invalid,Ash,Elm\n1,3,450,400\n2,5,390,370\n");
    dir.stdout(&format!("certify a.csv {PRESIDENT} --second-round b.csv --second-date 2005-12-18 --out out"));
    diff(&dir, &dir.read("b.csv"), &[], 0);
    let swapped = diff(&dir, "station,Ash,Elm\n1,280,300\n2,250,260\n", &["--against", "contest"], 1);
    assert_eq!(swapped["changes_outcome"], false);
    let other = diff(&dir, "station,Ash,Elm,Fir\n1,300,250,300\n2,250,260,240\n", &[], 1);
    assert_eq!(other["outcomes"][0]["observed"]["between"], json!(["Ash", "Fir"]));
}

#[test]
fn lot_lapses_with_its_tie() {
    let table = "station,Ash,Elm\n1,30,20\n2,25,35\n";
    let dir = certified(table, "--rule plurality --seats 1 --date 2024-06-09 --lot Elm");
    assert_eq!(diff(&dir, &table.replace("30", "31"), &[], 1)["changes_outcome"], true);
    assert_eq!(diff(&dir, &table.replace("30", "29"), &[], 1)["changes_outcome"], false);
}

#[test]
fn constituencies_are_compared_separately() {
    let table = "constituency,station,candidate,votes\n1,1,Ash,30\n1,1,Elm,19\n1,2,Ash,33\n1,2,Elm,21\n\
                 2,1,Oak,28\n2,1,Yew,23\n2,2,Oak,17\n2,2,Yew,16\n";
    let dir = certified(table, "--kind majilis-constituency --date 2023-03-19");
    let found = diff(&dir, &table.replace("23", "43"), &[], 1);
    assert_eq!((&found["stations_agreeing"], &found["outcomes"][0]["constituency"]), (&json!(3), &json!("2")));
}

#[test]
fn every_protocol_copy_is_compared_or_fails() {
    let dir = certified(THREE, PRESIDENT);
    let twice = "station,observer,Ash,Elm\nУИК №1,Kim,260,320\nУИК №1,Lee,300,280\nУИК №2,Kim,250,260\n";
    assert_eq!(diff(&dir, twice, &[], 1)["changes_outcome"], true);
    assert_eq!(diff(&dir, &THREE.replace("250", "2x0"), &[], 2)["rows_set_aside"], 1);
}

#[test]
fn answers_match_across_languages_but_against_all_alone_does_not() {
    let table = "region,on_list,invalid,yes,no\nAkmola,900,4,500,180\nAktobe,800,7,450,160\nAtyrau,700,2,410,90\n";
    let dir = certified(table, "--kind referendum --date 2004-09-19");
    assert_eq!(diff(&dir, "область,за,против\nAkmola,500,180\nAtyrau,410,90\n", &[], 0)["figures_compared"], 4);
    let table = THREE.replace("invalid", "Against all");
    diff(&certified(&table, PRESIDENT), &table.replace("Ash,Elm", "Oak,Yew"), &[], 2);
}

#[test]
fn candidates_named_by_party_are_not_matched_to_lists() {
    let (dir, folder) = (Workdir::new(), crate::program::fixtures().join("history/parliament-2004"));
    assert_eq!(dir.run("certify --out out", &[folder.to_str().unwrap()]).code, Some(0));
    for contest in ["constituencies", "lists"] {
        let table = std::fs::read_to_string(folder.join(format!("{contest}.csv"))).unwrap();
        assert_eq!(diff(&dir, &table, &["--missing=zero"], 0)["contests"], json!([contest]));
    }
    // The same parties stand in both rounds, so the round is ambiguous.
    let runoff = std::fs::read_to_string(folder.join("constituencies-2.csv")).unwrap();
    assert_eq!(diff(&dir, &runoff, &["--missing=zero"], 2)["differences"], json!([]));
    diff(&dir, &runoff, &["--missing=zero", "--against", "constituencies-2"], 0);
}
