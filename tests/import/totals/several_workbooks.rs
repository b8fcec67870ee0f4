//! Several workbooks that have several sheets each.

use std::fs;

use super::controls::workbook;
use super::{CLUB, DEPUTIES, Election, PRESIDENT, SENATE};

const HEADER: &str = "Station,Registered voters,Invalid ballots,Ann Ash,Bo Elm\n";

type Book<'b> = (&'b str, &'b [(&'b str, String)]);

fn workbooks(kind: &[&str], books: &[Book]) -> Election {
    let mut election = Election::of_files(kind, &[]);
    for (name, sheets) in books {
        let (names, parts): (Vec<&str>, Vec<Vec<String>>) =
            sheets.iter().map(|(name, text)| (*name, text.lines().map(str::to_owned).collect())).unzip();
        fs::write(election.folder.path().join(name), workbook(&parts, &names)).unwrap();
        election.arguments.push((*name).to_owned());
    }
    election
}

fn table(rows: &str) -> String {
    format!("{HEADER}{rows}")
}

fn protocol(title: &str, [ash, elm]: [u64; 2]) -> String {
    format!("{title}\nInvalid ballots,2\nCandidate,Votes\nAnn Ash,{ash}\nBo Elm,{elm}\n")
}

#[test]
fn every_page_of_a_table_counts() {
    let north = [("Sheet1", table("1,900,4,287,311\n2,800,9,320,297\n")), ("Sheet2", table("3,950,5,401,250\n"))];
    let south = [("Sheet1", table("4,990,3,340,380\n5,700,2,200,210\n"))];
    let election = workbooks(&PRESIDENT, &[("North.ods", &north), ("South.ods", &south)]);
    assert_eq!(election.votes(&[]), "Ann Ash 1548, Bo Elm 1448");
    assert_eq!(election.votes(&["--expect=ballots=3019"]), "Ann Ash 1548, Bo Elm 1448");
    election.says("certify North.ods South.ods --kind=president --date=1999-01-10 --out=result", "Ann Ash is elected");
    election.says("verify result --inputs=result-election", "verified");
}

#[test]
fn a_summary_counts_once_wherever_it_stands() {
    let sheet = |name, votes| (name, protocol(name, votes));
    let summary = |votes| ("Total", protocol("Total", votes).replace("ballots,2", "ballots,4"));
    let mut north = [sheet("Station 1", [300, 200]), sheet("Station 2", [110, 250]), summary([410, 450])];
    let mut south = [sheet("Station 3", [520, 410]), sheet("Station 4", [330, 140]), summary([850, 550])];
    for _ in 0..2 {
        let certified = workbooks(&DEPUTIES, &[("North.ods", &north), ("South.ods", &south)]).certify(&[]);
        assert_eq!(certified.votes, "Ann Ash 1260, Bo Elm 1000", "{}", certified.run.said());
        north.reverse();
        south.reverse();
    }
}

#[test]
fn each_station_may_have_a_sheet_for_its_mobile_box() {
    let station = |title, hall, mobile| [("Hall", protocol(title, hall)), ("Mobile box", protocol(title, mobile))];
    let [one, other] = [station("Station 1", [300, 290], [9, 70]), station("Station 2", [210, 180], [4, 11])];
    let books = [("Station 1.ods", &one[..]), ("Station 2.ods", &other)];
    for kind in [&DEPUTIES[..], &CLUB] {
        let votes = workbooks(kind, &books).answered("Are any votes lost?", &["--column", "station=file"]);
        assert_eq!(votes, "Ann Ash 523, Bo Elm 551");
    }
}

#[test]
fn the_voters_of_a_station_do_not_count_for_each_box() {
    let sheet = |votes| protocol("Station 1\nRegistered voters,900", votes);
    let sheets = [("Hall", sheet([300, 290]).replace("Station 1\n", "")), ("Mobile box", sheet([9, 7]))];
    workbooks(&SENATE, &[("a.ods", &sheets)]).asks(&["--column=station=file"], "as many voters as another sheet");
}

#[test]
fn a_station_in_two_workbooks_does_not_count_twice() {
    let book = |one, votes| [("Sheet1", protocol(one, votes)), ("Sheet2", protocol("Station 2", [votes[1] + 9, 140]))];
    let [north, south] = [book("Station 1", [300, 200]), book("Station 3", [120, 410])];
    let election = workbooks(&PRESIDENT, &[("North.ods", &north), ("South.ods", &south)]);
    election.asks(&[], "Are any votes lost?");
    election.asks(&["--column=station=file"], "both have station 2");
}

#[test]
fn a_sheet_of_another_name_is_neither_added_nor_lost_unasked() {
    let north = [("Count", table("1,900,4,287,311\n2,800,9,320,297\n")), ("Old", table("7,950,5,401,250\n"))];
    let south = [("Count", table("4,990,3,340,380\n5,700,2,200,210\n"))];
    let election = workbooks(&PRESIDENT, &[("North.ods", &north), ("South.ods", &south)]);
    election.asks(&[], "and not “North.ods, Old”");
    for option in ["--sheet=Count", "--skip=sheet=Old", "--expect=ballots=2363"] {
        assert_eq!(election.certify(&[option]).votes, "Ann Ash 1147, Bo Elm 1198");
    }
    election.finds(&["--column=station=file"], "are added up");
    let [count, old] = north;
    let old_first = workbooks(&PRESIDENT, &[("North.ods", &[old.clone(), count.clone()]), ("South.ods", &south)]);
    assert_eq!(old_first.votes(&["--skip=sheet=Old"]), "Ann Ash 1147, Bo Elm 1198");
    let titled = [count, ("Sheet2", format!("Rehearsal\n{}", old.1))];
    workbooks(&PRESIDENT, &[("North.ods", &titled), ("South.ods", &south)]).asks(&[], "Are any votes lost?");
}

#[test]
fn the_instructions_of_each_workbook_are_no_ballots() {
    let book = |rows| {
        [
            ("Votes", table(rows).replace("Ann", "Total votes,Ann")),
            ("Help", "How to fill it in\nCopy the protocol.\nSend it by eight.\n".to_owned()),
        ]
    };
    let [north, south] =
        ["1,900,4,598,287,311\n2,800,9,617,320,297\n", "4,990,3,720,340,380\n5,700,2,410,200,210\n"].map(book);
    let certified = workbooks(&DEPUTIES, &[("North.ods", &north), ("South.ods", &south)]).certify(&[]);
    assert_eq!(certified.votes, "Ann Ash 1147, Bo Elm 1198", "{}", certified.run.said());
}

#[test]
fn valid_ballots_beside_the_votes_do_not_hide_the_invalid_ones_of_another_sheet() {
    let votes = "Station,Ann Ash,Bo Elm,Valid ballots\n1,287,311,598\n2,320,297,617\n";
    let lines = "Station,Registered voters,Invalid ballots\n1,900,4\n2,800,9\n";
    let said = Election::of_sheets(&DEPUTIES, &[("Votes", votes), ("Ballots", lines)]).certify(&[]).run.said();
    assert!(said.contains("1,228") && !said.contains("warning"), "{said}");
}
