//! Tables side by side or with different headers, and the sheets of a workbook that they are read like.

use super::{CLUB, DEPUTIES, Election, PRESIDENT};

const REFERENDUM: [&str; 3] = ["--kind=referendum", "--date=2022-06-05", "--amends-constitution=no"];
const SUMS: &str = "Ann Ash 70, Bo Elm 30, Cy Oak 20, Di Yew 60";
const FIRST: &str = "Candidate,Votes\nAnn Ash,70\nBo Elm,30\n";
const AGAIN: &str = "Candidate,Votes\nAnn Ash,10\nBo Elm,55\n";
const OTHER: &str = "Candidate,Votes\nCy Oak,20\nDi Yew,60\n";
const WIDE: [(&str, &str); 2] = [
    ("Constituency 1", "Station,Ann Ash,Bo Elm,Invalid\n11,40,10,1\n12,30,20,2\nTotal,70,30,3\n"),
    ("Constituency 2", "Station,Cy Oak,Di Yew,Invalid\n21,5,25,4\n22,15,35,5\nTotal,20,60,9\n"),
];

/// Titled tables with so many empty columns between them.
pub(super) fn beside(tables: &[(&str, &str)], gap: usize) -> String {
    let row = |at: usize| {
        let own = |(title, table): &(&str, &str)| {
            let width = table.lines().next().unwrap().split(',').count() + gap;
            let line = [*title].into_iter().chain(table.lines()).nth(at).unwrap_or_default();
            line.to_owned() + &",".repeat(width - line.split(',').count())
        };
        tables.iter().map(own).collect::<Vec<_>>().join(",") + "\n"
    };
    (0..=tables.iter().map(|(_, table)| table.lines().count()).max().unwrap()).map(row).collect()
}

pub(super) fn below(tables: &[(&str, &str)]) -> String {
    tables.iter().map(|(title, table)| format!("{title}\n{table}")).collect::<Vec<_>>().join("\n")
}

fn side_by_side_and_as_sheets(kind: &[&str], tables: &[(&str, &str)]) -> [Election; 2] {
    [Election::of(kind, &beside(tables, 1)), Election::of_sheets(kind, tables)]
}

#[test]
fn constituencies_keep_their_names_and_invalid_ballots() {
    for sheet in [beside(&WIDE, 0), beside(&WIDE, 2), below(&WIDE)] {
        let election = Election::of(&DEPUTIES, &format!("Election of deputies\n\n{sheet}\nChair: ____\n"));
        election.ends_in(&["--expect=invalid=12", "--expect=stations=4"], "Constituency 2", SUMS);
        election.says("certify a.csv --kind=maslikhat --date=2016-03-20 --out=r", "2 of 2");
        election.says("verify r --inputs=r-election", "verified");
    }
}

#[test]
fn questions_are_not_added_up_and_their_invalid_ballots_decide() {
    let [one, other] = ["Yes,58\nNo,54\nInvalid ballots,9\n", "Yes,90\nNo,30\nInvalid ballots,1\n"]
        .map(|rows| format!("Answer,Votes\nRegistered voters,200\n{rows}"));
    for gap in [0, 1] {
        let election = Election::of(&REFERENDUM, &beside(&[("Question 1", &one), ("Question 2", &other)], gap));
        let said = election.certify(&[]).run.said();
        assert!(said.contains("“Question 1” is not adopted") && said.contains("“Question 2” is adopted"), "{said}");
    }
}

#[test]
fn every_answer_about_unexplained_tables_works() {
    for (titles, second) in [(["Left", "Right"], "--sheet=Right"), (["", ""], "--sheet=2")] {
        let election = Election::of(&CLUB, &beside(&[(titles[0], FIRST), (titles[1], OTHER)], 1));
        election.asks(&[], "Are they parts of one vote?");
        election.ends_in(&["--column=contest=file"], "Di Yew is elected", SUMS);
        election.ends_in(&["--column=station=file"], "Ann Ash is elected.\n", SUMS);
        election.ends_in(&[second], "Di Yew is elected", "Cy Oak 20, Di Yew 60");
    }
}

#[test]
fn stations_are_grouped_into_constituencies() {
    let last = "Candidate,Votes\nCy Oak,7\nDi Yew,0\n";
    let stations = [("Station 1", FIRST), ("Station 2", AGAIN), ("Station 3", OTHER), ("Station 4", last)];
    for election in side_by_side_and_as_sheets(&DEPUTIES, &stations) {
        election.ends_in(&[], "2 of 2", "Ann Ash 80, Bo Elm 85, Cy Oak 27, Di Yew 60");
    }
    let towns = Election::of_sheets(&DEPUTIES, &[("Akmola", FIRST), ("Aktobe", AGAIN), ("Atyrau", OTHER)]);
    towns.asks(&[], "have the same candidates");
    towns.ends_in(&["--column=station=file"], "2 of 2", "Ann Ash 80, Bo Elm 85, Cy Oak 20, Di Yew 60");
}

#[test]
fn a_recount_is_not_added_to_the_first_count() {
    for [first, last] in [["Preliminary", "Final"], ["Station 5", "Station 5 recount"]] {
        for election in side_by_side_and_as_sheets(&PRESIDENT, &[(first, FIRST), (last, AGAIN)]) {
            election.asks(&[], last);
            election.ends_in(&[&format!("--skip=sheet={first}")], "Bo Elm is elected", "Ann Ash 10, Bo Elm 55");
        }
    }
    let files = Election::of_files(&PRESIDENT, &[("Предварительные итоги.csv", FIRST), ("Итоги.csv", AGAIN)]);
    assert_eq!(files.answered("two counts", &["--skip", "file=Предварительные итоги"]), "Ann Ash 10, Bo Elm 55");
}

#[test]
fn a_runoff_is_found_by_its_title_and_is_no_constituency() {
    let first = format!("{FIRST}Ed Fir,25\nFlo Bay,24\n");
    let tables = [("Constituency 1", &*first), ("Constituency 1 runoff", AGAIN), ("Constituency 2", OTHER)];
    let [beside, sheets] = side_by_side_and_as_sheets(&DEPUTIES, &tables);
    sheets.asks(&[], "--second-date DAY");
    let files = Election::of_files(&DEPUTIES, &[("round1.csv", &first), ("round2.csv", AGAIN)]);
    for election in [beside, sheets, Election::of(&DEPUTIES, &below(&tables)), files] {
        let run = election.certify(&["--second-date=1999-10-24"]).run;
        assert!(run.code == Some(0) && run.stdout.contains("Bo Elm is elected"), "{}", run.said());
    }
}

#[test]
fn a_summary_with_a_slip_and_a_further_page_are_questions() {
    let summary = "Candidate,Votes\nAnn Ash,81\nBo Elm,85\n";
    let sheet = beside(&[("Station 1", FIRST), ("Station 2", AGAIN), ("District", summary)], 1);
    let election = Election::of(&PRESIDENT, &sheet);
    assert_eq!(election.answered("several tables", &["--skip", "sheet=District"]), "Ann Ash 80, Bo Elm 85");
    let further = "Station,Cy Oak,Di Yew,Invalid\n11,5,25,1\n12,15,35,2\n";
    Election::of(&DEPUTIES, &below(&[("Page 1", WIDE[0].1), ("Page 2", further)])).asks(&[], "several tables");
}

#[test]
fn damage_in_a_further_table_stops_the_count_at_its_line() {
    let sheet = beside(&[("Station 1", FIRST), ("Station 2", &AGAIN.replace("55", "5S"))], 1);
    Election::of(&PRESIDENT, &sheet).stops(&[], "a.csv:4");
    Election::of(&DEPUTIES, &below(&WIDE).replace("20,60", "20,61")).stops(&[], "61");
}

#[test]
fn tables_that_cannot_be_cut_lose_nothing_in_silence() {
    let offices = beside(&[("Chair", FIRST), ("Treasurer", OTHER)], 1);
    Election::of(&CLUB, &offices).ends_in(&[], "Treasurer: Di Yew is elected", SUMS);
    let lower = "Chair,,,,\nCandidate,Votes,,,\nAnn Ash,30,,Treasurer,\nBo Elm,20,,Candidate,Votes\n\
        Invalid,1,,Cy Oak,22\n,,,Di Yew,27\n,,,Invalid,2\n";
    for sheet in [
        &format!("{offices}\nInvalid ballots: 9\n"),
        lower,
        &beside(&[("Club", &format!("Chair,\n{FIRST}")), ("Treasurer", OTHER)], 1),
    ] {
        Election::of(&CLUB, sheet).asks(&[], "side by side");
    }
}

#[test]
fn protocols_with_spaces_in_their_figures_are_no_ballots() {
    let region = |at: u32| {
        format!(
            "Region {at}\nRegistered voters;4{at} 237\nBallots cast;3{at} 000\nCandidate;Votes;%\n\
            Ann Ash;2{at} 000;70,0\nBo Elm;6 {at}00;20,0\nCy Oak;3 {}00;10,0\nInvalid ballots;100\n\n",
            9 - at
        )
    };
    let election = Election::of(&PRESIDENT, &[1, 2, 3].map(region).concat());
    election.ends_in(&[], "Ann Ash is elected", "Ann Ash 66000, Bo Elm 18600, Cy Oak 11100");
}

#[test]
fn a_column_of_totals_is_checked_within_its_table() {
    let [one, other] =
        ["Leeds,43,9,52\nYork,42,25,67\nTotal,85,34,119\n", "Leeds,26,27,53\nYork,22,43,65\nTotal,48,70,118\n"]
            .map(|rows| format!("Branch,For,Against,Total\n{rows}"));
    let election =
        Election::of(&["--rule=question", "--date=2026-05-14"], &below(&[("Motion 1", &one), ("Motion 2", &other)]));
    assert!(!election.asks(&[], "--column contest=title").contains("The total is"));
}

#[test]
fn a_numbered_station_is_no_summary_whatever_its_figures() {
    let stations =
        [("Station 1", FIRST), ("Station 2", AGAIN), ("Station 3", "Candidate,Votes\nAnn Ash,80\nBo Elm,85\n")];
    Election::of_sheets(&CLUB, &stations).ends_in(&[], "Bo Elm is elected", "Ann Ash 160, Bo Elm 170");
}

#[test]
fn a_whole_and_its_part_or_two_years_are_not_added_up_unasked() {
    for [one, other] in [["Almaty region", "Talgar district"], ["Station 5 - 1999", "Station 5 - 2005"]] {
        Election::of(&PRESIDENT, &beside(&[(one, FIRST), (other, AGAIN)], 1)).asks(&[], "several tables");
    }
}

#[test]
fn the_tables_that_are_not_left_out_are_still_asked_about() {
    let sheet = beside(&[("Left", FIRST), ("Right", OTHER), ("Draft", AGAIN)], 1);
    Election::of(&CLUB, &sheet).asks(&["--skip=sheet=Draft"], "“Left”, “Right”. Are they");
}

#[test]
fn signatures_in_the_margin_do_not_make_one_vote_of_two_offices() {
    let sheet = ",Election of President,\n,Candidate,Votes\n,Ann Ash,44\n,Bo Elm,27\n,Rejected ballots,2\n,Ballots cast,73\n,,\n\
                 ,Election of Treasurer,\n,Candidate,Votes\n,Cy Oak,46\n,Di Yew,23\n,Rejected ballots,1\n,Ballots cast,70\n,,\n\
                 Returning officer,________,M. Hill\nSecretary,________,T. Lake\n";
    Election::of(&CLUB, sheet).ends_in(&[], "Ann Ash is elected", "Ann Ash 44, Bo Elm 27, Cy Oak 46, Di Yew 23");
}

#[test]
fn a_table_under_the_title_of_one_who_signs_is_not_added_to_the_one_above() {
    let sheet =
        "Chair,\nCandidate,Votes\nAnn Ash,11\nBo Elm,7\n,\nReturning Officer,\nCandidate,Votes\nCy Oak,13\nDi Yew,9\n";
    Election::of(&CLUB, sheet).asks(&[], "--column contest=file");
}
