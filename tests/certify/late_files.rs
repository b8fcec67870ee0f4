//! Files that are added to a stored election, and protocols that replace others.

use std::collections::BTreeSet;

use saylau_testing::Like;

use super::{Workdir, numbered, outcome};

const PRESIDENT: &str = "--kind president --date 2005-12-04";
const EARLY: &str = "station,Ash,Elm\n1,300,200\n2,250,240\n";
const REPLACE: &str = "--replace --reason Recount --decided-by CEC --decided-on 2005-12-06";

/// Certifies `early.csv` into `first`, with its election in `first-election`.
fn with_first_result(early: &str, options: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("early.csv", early).stdout(&format!("certify early.csv {options} --out first"));
    dir
}

fn assert_contains(text: &str, part: &str) {
    assert!(text.contains_like(part), "{part}\nis not in\n{text}");
}

#[test]
fn late_file_in_other_layout_is_counted_once() {
    let dir = with_first_result(EARLY, PRESIDENT);
    dir.save("late.csv", "station;candidate;votes\n3;ELM;400\n3;Ash;100\n");
    let expected = BTreeSet::from([outcome(&[("Ash", 650), ("Elm", 840)], "elected", &["Elm"])]);
    assert_eq!(dir.certify("first-election late.csv", &[]), expected);
    dir.stdout("verify out --inputs first-election --former first");
    dir.stdout("verify first --inputs first-election");
    let record = dir.read("out/record.json");
    assert_eq!(dir.certify("first-election late.csv", &[]), expected);
    assert_eq!(dir.read("out/record.json"), record);
}

#[test]
fn duplicate_station_fails_without_changes() {
    let dir = with_first_result(EARLY, PRESIDENT);
    let toml = dir.read("first-election/election.toml");
    dir.save("late.csv", "station,Ash,Elm\n02,250,241\n3,100,400\n");
    assert_contains(
        &dir.certify_error("first-election late.csv", 2),
        "@stations-already-counted(count=1, names=“2”, count-plural=one)",
    );
    dir.save("ballots.csv", numbered("ballot,station,choice", &[("1,Ash", 2), ("1,Elm", 3)]));
    assert_contains(&dir.certify_error("first-election ballots.csv", 2), "@stations-already-counted(names=“1”)");
    assert_eq!(dir.read("first-election/election.toml"), toml);
}

#[test]
fn replace_records_corrections_and_adds_stations() {
    let dir = with_first_result(EARLY, PRESIDENT);
    dir.save("all.csv", "station,Ash,Elm\n1,300,200\n2,50,440\n3,10,40\nTotal,360,680\n");
    let expected = BTreeSet::from([outcome(&[("Ash", 360), ("Elm", 680)], "elected", &["Elm"])]);
    assert_eq!(dir.certify(&format!("first-election all.csv {REPLACE}"), &[]), expected);
    assert_eq!(
        dir.read("first-election/corrections.csv"),
        "date,author,reason,contest,station,figure,old,new\n\
         2005-12-06,CEC,Recount,contest,2,Ash,250,50\n2005-12-06,CEC,Recount,contest,2,Elm,240,440\n"
    );
    dir.stdout("verify out --inputs first-election --former first");

    // A figure may return to what it was.
    dir.save("again.csv", "station,Ash,Elm\n2,250,240\n");
    let expected = BTreeSet::from([outcome(&[("Ash", 560), ("Elm", 480)], "elected", &["Ash"])]);
    assert_eq!(dir.certify(&format!("first-election again.csv {REPLACE}"), &[]), expected);
}

#[test]
fn replace_needs_files_and_an_author() {
    let dir = with_first_result(EARLY, PRESIDENT);
    assert_contains(&dir.certify_error(&format!("first-election {REPLACE}"), 2), "@new-protocols-missing()");
    assert_contains(&dir.certify_error("first-election early.csv --replace --reason Recount", 2), "--decided-by");
}

#[test]
fn differing_names_are_questions() {
    let dir = with_first_result("station,Akhmetov,Bekov\n1,300,200\n2,250,240\n", PRESIDENT);
    dir.save("typo.csv", "station,Akhmetof,Bekov\n3,100,400\n");
    assert_contains(&dir.certify_error("first-election typo.csv", 2), "--same 'Akhmetof=Akhmetov'");
    dir.save("more.csv", "station,Akhmetov,Bekov,Ospanov\n3,100,400,7\n");
    assert_contains(&dir.certify_error("first-election more.csv", 2), "--missing zero");
    let expected = outcome(&[("Akhmetov", 650), ("Bekov", 840), ("Ospanov", 7)], "elected", &["Bekov"]);
    assert_eq!(dir.certify("first-election more.csv --missing zero", &[]), [expected].into());

    let closed = with_first_result(EARLY, &format!("{PRESIDENT} --candidates Ash,Elm"));
    closed.save("more.csv", "station,candidate,votes\n3,Ash,1\n3,Elm,4\n3,Oak,7\n");
    assert_contains(
        &closed.certify_error("first-election more.csv --missing zero", 2),
        "@ask-not-on-ballot(written=Oak)",
    );
}

#[test]
fn station_number_in_other_region_is_a_question() {
    let dir = with_first_result("region,station,Ash,Elm\nNorth,1,300,200\nNorth,2,250,240\n", PRESIDENT);
    dir.save("south.csv", "region,station,Ash,Elm\nSouth,1,100,400\n");
    assert_contains(&dir.certify_error("first-election south.csv", 2), "--confirm 'parts-overlap=south.csv'");
    dir.stdout("certify first-election south.csv --confirm parts-overlap=south.csv --out second");
    assert_contains(&dir.read("second/results.csv"), "South/1");
    dir.save("twice.csv", "region,station,Ash,Elm\nSouth,1,100,401\n");
    assert_contains(&dir.certify_error("first-election twice.csv", 2), "@stations-already-counted()");
    dir.save("north.csv", "region,station,Ash,Elm\nNorth,1,300,201\n");
    assert_contains(&dir.certify_error("first-election north.csv", 2), "@ask-already-counted()");
}

#[test]
fn totals_without_stations_may_be_duplicates() {
    let dir = with_first_result("candidate,votes\nAsh,550\nElm,440\n", PRESIDENT);
    dir.save("newer.csv", "candidate,votes\nAsh,650\nElm,840\n");
    assert_contains(&dir.certify_error("first-election newer.csv", 2), "@ask-already-counted()");
    dir.save("stations.csv", EARLY);
    assert_contains(&dir.certify_error("first-election stations.csv", 2), "@ask-already-counted()");
}

#[test]
fn late_protocol_fills_empty_row() {
    let dir = with_first_result(&format!("{EARLY}3,,\n"), &format!("{PRESIDENT} --provisional"));
    dir.save("late.csv", "station,Ash,Elm\n1,,\n2,,\n3,100,400\n");
    let expected = outcome(&[("Ash", 650), ("Elm", 840)], "elected", &["Elm"]);
    assert_eq!(dir.certify("first-election late.csv", &[]), [expected].into());
}

#[test]
fn per_station_ballot_numbers_and_totals_can_be_added() {
    let dir = with_first_result(&numbered("ballot,station,choice", &[("1,Ash", 30), ("1,Elm", 20)]), PRESIDENT);
    dir.save("2.csv", numbered("ballot,station,choice", &[("2,Ash", 10), ("2,Elm", 25)]));
    assert_contains(&dir.certify_error("first-election 2.csv", 2), "--confirm 'ballot-repeated=stations'");
    dir.stdout("certify first-election 2.csv --confirm ballot-repeated=stations --out second");
    dir.save("3.csv", "station,Ash,Elm,invalid\n3,40,12,1\n");
    let expected = outcome(&[("Ash", 80), ("Elm", 57)], "elected", &["Ash"]);
    assert_eq!(dir.certify("first-election 3.csv", &[]), [expected].into());
}

#[test]
fn stated_electorate_may_omit_late_stations() {
    let dir = with_first_result(
        "station,yes,no\n1,300,200\n2,250,240\n",
        "--kind referendum --date 2005-12-04 --voters 1500",
    );
    dir.save("late.csv", "station,yes,no\n3,30,10\n");
    assert_contains(&dir.certify_error("first-election late.csv", 2), "@ask-voters-include-new(voters=1500)");
    let expected = outcome(&[("yes", 580), ("no", 450)], "not-valid", &[]);
    assert_eq!(dir.certify("first-election late.csv --voters 2500", &[]), [expected].into());
}

#[test]
fn votes_without_constituency_are_not_assigned_to_first() {
    let early = "constituency,station,candidate,votes\n1,11,Ash,30\n1,11,Elm,20\n2,21,Oak,30\n2,21,Fir,20\n";
    let dir = with_first_result(early, "--kind majilis-constituency --date 2004-09-19");
    dir.save("late.csv", "station,Oak,Fir\n22,5,40\n");
    assert_contains(&dir.certify_error("first-election late.csv", 2), "@ask-which-constituency()");
}

#[test]
fn runoff_accepts_late_files_and_links_first_round() {
    let dir = with_first_result("station,Ash,Elm,Oak\n1,300,200,150\n2,310,190,160\n3,100,300,90\n", PRESIDENT);
    dir.save("north.csv", "station,Ash,Elm\n1,350,300\n2,360,290\n").save("south.csv", "station,Elm,Ash\n3,370,110\n");
    let output =
        dir.stdout("certify first-election --second-round north.csv --second-date 2005-12-18 --provisional --out p");
    assert_contains(&output, "@title-second-round(): @outstanding-stations(places=3, places-plural=one)");
    assert_contains(&output, "saylau certify first-election --second-round FILE --out p");
    assert_contains(
        &dir.certify_error("first-election --second-round south.csv --second-date 2005-12-19", 2),
        "2005-12-18",
    );
    let outcomes = dir.certify("first-election --second-round south.csv", &[]);
    assert!(outcomes.contains(&outcome(&[("Ash", 820), ("Elm", 960)], "elected", &["Elm"])), "{outcomes:?}");
    assert!(!dir.stdout("verify out --inputs first-election --former first").contains_like("@standing-replaces()"));
    assert_eq!(dir.run("verify out --former p", &[]).code, Some(1));
}

#[test]
fn provisional_result_lists_regions_and_suggests_no_runoff() {
    let dir = Workdir::new();
    let stations = (1..=40).map(|station| format!("{},{station},900\n", ["North", "Astana", "Almaty"][station % 3]));
    dir.save("register.csv", format!("region,station,voters\n{}", stations.collect::<String>()));
    dir.save("early.csv", "station,Ash,Elm,Oak\n3,300,200,150\n6,310,190,160\n");
    let line = format!("early.csv {PRESIDENT} --voters register.csv");
    let sentence = "@outstanding-places(places=Almaty and Astana) @outstanding-partly(places=North (11))";
    let refusal = dir.certify_error(&line, 3);
    assert!(refusal.starts_like(sentence), "{refusal}");
    assert_eq!(refusal.matches("error[station-missing]").count(), 3, "{refusal}");
    let output = dir.stdout(&format!("certify {line} --provisional --out p"));
    assert_contains(&output, sentence);
    assert_contains(&output, "saylau certify p-election FILE --out p");
    assert_contains(&dir.read("p/report.html"), sentence);
    assert!(!output.contains("--second-round"), "{output}");
}
