//! Tests a result whose count goes on: it names leaders, and says what is outstanding.

use std::collections::BTreeSet;
use std::fmt::Write;

use super::{Workdir, assert_says, english_text, outcome};

const PRESIDENT: &str = "--kind president --date 2005-12-04 --provisional";
const HALF: &str = "region,station,Ash,Elm\nAkmola,1,300,210\nAtyrau,2,280,250\n";
const REGISTER: &str = "region,station,voters\nAkmola,1,900\nAkmola,2,900\nAtyrau,1,900\nAtyrau,2,900\nAktobe,1,900\n";
const LISTS: &str = "--rule party-list --method d-hondt --threshold 5 --date 2020-01-01";
const DISTRICTS: &str =
    "constituency,station,seats,party,votes\nNorth,1,3,A,100\nNorth,1,3,B,60\nSouth,2,2,A,30\nSouth,2,2,B,50\n";

fn statuses(dir: &Workdir) -> BTreeSet<String> {
    dir.read("out/outcome.csv").lines().skip(1).map(|line| line.rsplit(',').nth(1).unwrap().to_owned()).collect()
}

/// Certifies into `out`, asserts that no document declares an outcome, and returns the terminal's text.
#[track_caller]
fn certify_counting(dir: &Workdir, line: &str) -> String {
    let text = dir.stdout(&format!("certify {line} --out out"));
    dir.stdout("protocol out --lang en --out protocol.html");
    let documents = ["out/report.html", "protocol.html"].map(|name| english_text(&dir.read(name)));
    for text in documents.iter().chain([&text, &dir.stdout("verify out --inputs out-election")]) {
        for word in ["is elected", "are elected", "— elected", "seats go to", " error"] {
            assert!(!text.contains(word), "`{word}` in:\n{text}");
        }
    }
    assert_eq!(statuses(dir), BTreeSet::from(["counting".to_owned()]));
    text
}

#[test]
fn leader_is_not_elected_although_nothing_says_that_stations_are_missing() {
    let dir = Workdir::new();
    dir.save("half.csv", HALF);
    let text = certify_counting(&dir, &format!("half.csv {PRESIDENT}"));
    assert_says(&text, "@headline-leading(option=Ash)\n@stand-counting()\n@state-provisional().");
    // The record keeps the outcome by the figures so far.
    assert!(dir.read("out/record.json").contains(r#""outcome":{"elected":["Ash"],"kind":"elected"}"#));
    assert_says(dir.stdout("certify out-election --out out"), "@headline-president(option=Ash)");
}

#[test]
fn lists_have_no_seats_while_constituencies_are_missing() {
    let dir = Workdir::new();
    dir.save(
        "people.csv",
        "constituency,station,candidate,votes\n1,101,Abenov,407\n1,101,Bekova,271\n2,201,Dosanov,414\n2,201,Kim,282\n",
    );
    dir.save("lists.csv", "station,party,votes\n101,Unity,299\n101,New Day,235\n");
    let text = certify_counting(&dir, "people.csv lists.csv --kind majilis --date 2023-03-19 --provisional");
    assert_says(&text, "@headline-counting()\nParty lists: @leads(leader=Unity, votes=299, ahead=64, second=New Day)");
}

#[test]
fn tie_in_one_constituency_elects_nobody_in_another() {
    let dir = Workdir::new();
    dir.save("votes.csv", "constituency,station,candidate,votes\n1,11,Ash,40\n1,11,Elm,40\n2,21,Oak,50\n2,21,Yew,20\n");
    let rule = "votes.csv --rule plurality --seats 1 --date 2024-06-09";
    dir.stdout(&format!("certify {rule} --provisional --out out"));
    assert_eq!(statuses(&dir), BTreeSet::from(["counting".to_owned(), "undecided".to_owned()]));
    // `tally` takes the files to be all there are.
    assert_says(dir.run(&format!("tally {rule}"), &[]).stdout, "@text-elected(option=Oak, votes=50)");
}

#[test]
fn control_figure_shows_how_many_stations_have_reported() {
    let dir = Workdir::new();
    dir.save("half.csv", HALF);
    let text = certify_counting(&dir, &format!("half.csv {PRESIDENT} --expect stations=4"));
    assert_says(&text, "@state-counting(counted=2, stations=4)");
    dir.remove_result();
    // More stations than stated are an error.
    let text = dir.output(&format!("certify half.csv {PRESIDENT} --expect stations=1 --out out"));
    assert_says(&text, "@found-blocking(found=1)");
}

#[test]
fn register_may_number_its_stations_by_region() {
    let dir = Workdir::new();
    dir.save("half.csv", HALF).save("register.csv", REGISTER);
    let text = certify_counting(&dir, &format!("half.csv {PRESIDENT} --voters register.csv"));
    assert_says(
        &text,
        "Aktobe has not reported. Stations are missing in Akmola (1) and Atyrau (1).\n@state-counting(counted=2, stations=5)",
    );
    let report = english_text(&dir.read("out/report.html"));
    for row in ["Akmola 1 of 2 ", "Atyrau 1 of 2 ", "Aktobe 0 of 1 ", "@found-outstanding(found=3)"] {
        assert_says(&report, row);
    }
    dir.save("late.csv", "region,station,Ash,Elm\nAkmola,2,100,300\nAtyrau,1,100,301\nAktobe,1,101,302\n");
    assert_eq!(
        dir.certify("out-election late.csv", &[]),
        BTreeSet::from([outcome(&[("Ash", 881), ("Elm", 1363)], "elected", &["Elm"])])
    );
}

#[test]
fn first_round_shows_which_regions_of_the_runoff_are_outstanding() {
    let dir = Workdir::new();
    dir.save(
        "first.csv",
        "region,station,Ash,Elm,Oak\nAkmola,1,300,210,200\nAkmola,2,280,250,100\nAtyrau,3,100,200,100\n",
    );
    dir.save("second.csv", "region,station,Ash,Elm\nAkmola,1,400,310\n");
    let text = dir
        .stdout(&format!("certify first.csv --second-round second.csv --second-date 2005-12-18 {PRESIDENT} --out out"));
    assert_says(
        &text,
        "Atyrau has not reported. Stations are missing in Akmola (1).\n@state-counting(counted=1, stations=3)",
    );
    assert_says(english_text(&dir.read("out/report.html")), "Akmola 1 of 2 ");
    assert_eq!(statuses(&dir), ["counting", "not-elected", "runoff"].map(str::to_owned).into());
}

#[test]
fn range_of_seats_is_printed_only_if_it_says_something() {
    let dir = Workdir::new();
    dir.save("lists.csv", "station,party,votes\n1,Unity,600\n1,New Day,300\n");
    for (voters, says) in [(900_000, false), (500, true)] {
        dir.save("register.csv", format!("station,voters\n1,1000\n2,{voters}\n"));
        let text = dir.stdout(
            "certify lists.csv --voters register.csv --kind majilis-list --date 2023-03-19 --provisional --out out",
        );
        assert!(!text.contains(" 0 to ") && !text.contains("69 seats"), "{text}");
        assert_eq!(text.contains(" seats"), says, "{text}");
        dir.remove_result();
    }
}

#[test]
fn late_region_of_the_senate_keeps_its_electors() {
    let dir = Workdir::new();
    dir.save("votes.csv", "region,candidate,votes\nAkmola,Ash,61\nAkmola,Elm,30\nAkmola,invalid,2\n");
    dir.save("electors.csv", "region,electors\nAkmola,120\nAktobe,240\n");
    let text = certify_counting(&dir, "votes.csv --voters electors.csv --kind senate --date 1999-09-17 --provisional");
    assert_says(&text, "Aktobe has not reported.");
    assert_eq!(dir.run("certify out-election --out final", &[]).code, Some(3));
    // 113 of 240 electors are no quorum.
    dir.save("late.csv", "region,candidate,votes\nAktobe,Oak,81\nAktobe,Yew,30\nAktobe,invalid,2\n");
    let expected = [
        outcome(&[("Ash", 61), ("Elm", 30)], "elected", &["Ash"]),
        outcome(&[("Oak", 81), ("Yew", 30)], "not-valid", &[]),
    ];
    assert_eq!(dir.certify("out-election late.csv", &[]), expected.into());
    assert!(!dir.read("out-election/election.toml").contains("awaited"));
}

#[test]
fn district_of_the_lists_may_be_missing() {
    let registers = [
        "constituency,station,voters\nNorth,1,300\nSouth,2,200\nEast,3,400\n",
        "constituency,voters\nNorth,300\nSouth,200\nEast,400\n",
    ];
    for register in registers {
        let dir = Workdir::new();
        dir.save("lists.csv", DISTRICTS).save("register.csv", register);
        let text = certify_counting(&dir, &format!("lists.csv --voters register.csv {LISTS} --provisional"));
        assert_says(&text, "@headline-leading(option=A)\n@stand-counting()\nEast has not reported.");
        dir.save("late.csv", "constituency,station,seats,party,votes\nEast,3,4,A,100\nEast,3,4,B,260\n");
        // D'Hondt gives A 2 + 1 + 1 seats, and B 1 + 1 + 3.
        assert_says(
            dir.stdout("certify out-election late.csv --out out"),
            "@headline-majority(party=B, seats=5, all=9)",
        );
    }
}

#[test]
fn each_of_many_constituencies_has_its_own_missing_station() {
    let (mut votes, mut register) =
        ("constituency,station,candidate,votes\n".to_owned(), "constituency,station,voters\n".to_owned());
    for place in 1..=12 {
        let _ = writeln!(votes, "{place},{place}01,Ash {place},{}\n{place},{place}01,Elm {place},{place}", 300 + place);
        let _ =
            writeln!(register, "{place},{place}01,500\n{place},{place}02,{}", if place % 2 == 0 { 50 } else { 900 });
    }
    let dir = Workdir::new();
    dir.save("votes.csv", votes).save("register.csv", register);
    let text = dir.stdout(
        "certify votes.csv --voters register.csv --rule plurality --seats 1 --date 2024-06-09 --provisional --steps --out out",
    );
    for place in 1..=12 {
        assert_eq!(text.contains(&format!("hold: Ash {place} is elected")), place % 2 == 0, "{place}: {text}");
    }
}
