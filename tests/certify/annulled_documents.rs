//! Tests what the report, the protocol, `diff` and `composition` say about annulments.

use saylau_testing::assert_in_order;

use super::{Workdir, assert_says, english_text};

const PEOPLE: &str = "\
constituency,station,candidate,party,votes
Constituency 1,101,Abenov,Unity,407
Constituency 1,101,Bekova,New Day,271
Constituency 1,102,Abenov,Unity,207
Constituency 1,102,Bekova,New Day,171
Constituency 2,201,Dosanov,New Day,414
Constituency 2,201,Erlanova,Unity,282
Constituency 5,501,Galiev,Unity,421
Constituency 5,501,Kasymova,New Day,293
";
const LISTS: &str = "station,party,votes\n101,Unity,300\n101,New Day,200\n102,Unity,300\n102,New Day,100\n\
                     201,Unity,300\n201,New Day,250\n501,Unity,300\n501,New Day,210\n";
const STATION: &str = "The vote at station 102 is annulled (CEC, 22 September 2004): Stuffing.";
const CONSTITUENCY: &str = "The vote in constituency 5 is annulled (Court, 23 September 2004): Bribery.";

/// Certifies a Majilis into `out`, with one station and one constituency annulled.
fn annulled() -> Workdir {
    let dir = Workdir::new();
    dir.save("people.csv", PEOPLE).save("lists.csv", LISTS);
    dir.certify("people.csv lists.csv --kind majilis --date 2004-09-19", &[]);
    dir.certify(
        "out-election --annul station=102 --votes-again no --reason Stuffing --decided-by CEC --decided-on 2004-09-22",
        &[],
    );
    dir.certify(
        "out-election --reason Bribery --decided-by Court --decided-on 2004-09-23",
        &["--annul", "constituency=Constituency 5"],
    );
    dir
}

#[test]
fn top_has_one_line_for_each_act_and_the_details_follow_the_seats() {
    let report = english_text(&annulled().read("out/report.html"));
    let (top, rest) = report.split_once("7 Unity").unwrap();
    assert_in_order(top, &["@headline-deputies-elected(seats=12)", &format!("{STATION} {CONSTITUENCY}")]);
    assert_eq!(top.matches("annulled").count(), 2, "{top}");
    assert_in_order(
        rest,
        &[
            "Station 102. @annulment-not-counted()",
            "Constituency 5. @annulment-seat-open()",
            "@annulment-repeat-elections(number=1)",
        ],
    );
    assert!(!report.to_lowercase().contains("constituency constituency"));
}

#[test]
fn candidates_of_an_annulled_constituency_have_no_zero() {
    let dir = annulled();
    dir.stdout("protocol out --lang en --out protocol.html");
    let protocol = english_text(&dir.read("protocol.html"));
    assert_says(&protocol, "Galiev annulled 421 not counted Kasymova annulled 293 not counted The vote is annulled.");
    assert!(!protocol.contains("zero"), "{protocol}");
    assert_says(english_text(&dir.read("out/report.html")), "Galiev 421 not counted annulled");
}

#[test]
fn observer_learns_who_annulled_a_station_and_why() {
    let dir = annulled();
    dir.save("observed.csv", "station,Abenov,Bekova\n101,407,271\n102,207,171\n999,1,2\n");
    let text = dir.run("diff out observed.csv", &[]).stdout;
    assert_says(&text, &format!("Not compared (1): 102. {STATION} @annulment-not-counted()"));
    assert_says(&text, "@observed-unknown-stations(all=1, list=999)");
    let json: serde_json::Value = serde_json::from_str(&dir.run("diff out observed.csv --json", &[]).stdout).unwrap();
    assert_eq!((&json["annulled_stations"][0]["station"], &json["equal"]), (&"102".into(), &false.into()));
}

#[test]
fn composition_writes_the_whole_chamber_as_a_page() {
    let dir = annulled();
    dir.save("repeat.csv", "constituency,station,candidate,party,votes\nConstituency 5,501,Omarova,New Day,380\nConstituency 5,501,Kim,Unity,290\n");
    dir.stdout("certify repeat.csv --kind majilis-constituency --date 2004-11-14 --completes out --out repeat");
    assert_eq!(dir.run("composition out repeat --page majilis.html", &[]).code, Some(3));
    let page = dir.read("majilis.html");
    assert_eq!(page.matches("<circle").count(), 3 * 77);
    assert_in_order(
        &english_text(&page),
        &[
            "@composition-majilis(filled=13, total=77)",
            "7 Unity 6 New Day",
            "Omarova New Day · Constituency 5 · 2004-11-14",
        ],
    );
    assert_eq!(dir.run("composition out repeat --page people.csv", &[]).code, Some(2));
    assert_eq!(dir.read("people.csv"), PEOPLE);
}
