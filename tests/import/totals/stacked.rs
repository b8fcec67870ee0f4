//! Several tables in one sheet: each has its title, however the file is saved.

use super::layouts::shows;
use super::{CLUB, DEPUTIES, Election, PRESIDENT, SENATE};

const SUMS: &str = "Ann Ash 70, Bo Elm 30, Cy Oak 20, Di Yew 60";
const OWN: [&str; 2] = ["Ann Ash,70\nBo Elm,30\n", "Cy Oak,20\nDi Yew,60\n"];
const SAME: [&str; 2] = ["Ann Ash,70\nBo Elm,30\n", "Ann Ash,20\nBo Elm,45\n"];

/// Two tables under these titles, as typed and as a spreadsheet saves them, with a header and without.
fn sheets([one, other]: [&str; 2], [first, second]: [&str; 2]) -> Vec<String> {
    let lines = |voters: u32, invalid: u32| format!("Electors on the list,{voters}\nInvalid ballots,{invalid}\n");
    let (above, below) = (lines(121, 2), lines(94, 3));
    let sheet = |(end, head)| format!("{one}{end}\n{head}{above}{first}{end}\n{other}{end}\n{head}{below}{second}");
    ["", ","].into_iter().flat_map(|end| ["Item,Votes\n", ""].map(|head| (end, head))).map(sheet).collect()
}

#[test]
fn areas_with_their_own_candidates_each_elect() {
    for sheet in sheets(["Akmola", "Pavlodar"], OWN) {
        for kind in [SENATE, DEPUTIES] {
            shows(&kind, &sheet, &["Ann Ash is elected with 70", "Di Yew is elected with 60"]);
        }
    }
}

#[test]
fn offices_each_elect() {
    for end in ["", ","] {
        for gap in ["\n", ""] {
            let [first, second] = OWN.map(|rows| format!("Candidate,Votes\n{rows}"));
            let sheet = format!("Chair{end}\n{first}{gap}Treasurer{end}\n{second}");
            Election::of(&CLUB, &sheet).ends_in(&[], "Treasurer: Di Yew is elected", SUMS);
        }
    }
}

#[test]
fn places_are_added_up_and_unknown_titles_get_a_warning() {
    for sheet in sheets(["Akmola Region", "Pavlodar Region"], SAME) {
        assert_eq!(Election::of(&PRESIDENT, &sheet).votes(&[]), "Ann Ash 90, Bo Elm 75", "{sheet}");
    }
    for sheet in sheets(["Morning", "Evening"], SAME) {
        Election::of(&PRESIDENT, &sheet).finds(&[], "--only title=Evening counts the last");
    }
    let sheet = format!("Candidate,Votes\nAkmola Region\n{}Pavlodar Region\n{}", SAME[0], SAME[1]);
    assert_eq!(Election::of(&PRESIDENT, &sheet).votes(&[]), "Ann Ash 90, Bo Elm 75");
}

#[test]
fn an_empty_row_before_the_total_stops_nothing() {
    let sheet = format!(
        "Postal votes,\nCandidate,Votes\n{},\nOnline votes,\nCandidate,Votes\n{},\nSpoilt,2\n",
        SAME[0], SAME[1]
    );
    Election::of(&CLUB, &sheet).ends_in(&[], "Ann Ash is elected", "Ann Ash 90, Bo Elm 75");
}

#[test]
fn a_name_that_has_lost_its_figure_above_a_header_is_no_title() {
    let sheet = "Results,\nCandidate,Votes\nAnn Ash,70\nBo Elm,30\nEd Fir,\nCandidate,Votes\nCy Oak,20\nDi Yew,60\n";
    Election::of(&CLUB, sheet).finds(&[], "“Ed Fir” has no figure");
}

#[test]
fn headings_within_one_list_are_doubted() {
    let narrow = format!("Candidate,Votes\nNominated,\n{},\nIndependent,\n{}", OWN[0], OWN[1]);
    let skips = "--skip Candidate=Nominated --skip Candidate=Independent";
    Election::of(&CLUB, &narrow).finds(&[], "“Nominated”, “Independent” are added up");
    Election::of(&PRESIDENT, &narrow).ends_in(&skips.split(' ').collect::<Vec<_>>(), "go to a runoff", SUMS);

    let numbered = "No.,Candidate,Votes\nNominated,,\n1,Ann Ash,70\n2,Bo Elm,30\nIndependent,,\n3,Cy Oak,20\n4,Di Yew,60\nLate,,\n5,Ed Fir,7\n6,Flo Bay,5\n";
    Election::of(&CLUB, numbered).finds(&[], "add --column none=title");
    let board = Election::of(&["--rule=plurality", "--seats=3", "--date=1999-01-10"], numbered);
    board.asks(&[], "--column none=title");
    board.ends_in(&["--column", "none=title"], "Ann Ash, Di Yew and Bo Elm", &format!("{SUMS}, Ed Fir 7, Flo Bay 5"));
}

#[test]
fn a_list_that_goes_on_under_another_title_is_one_vote() {
    for [one, other] in [["Board", "Board (continued)"], ["Nominated", "From the floor"], ["Page 1", "Page 2"]] {
        let sheet = format!("{one},\nCandidate,Votes\n{},\n{other},\nCandidate,Votes\n{}", OWN[0], OWN[1]);
        let result = Election::of(&CLUB, &sheet).certify(&[]);
        assert!(
            result.run.stdout.starts_with("Ann Ash is elected.\n") && result.votes == SUMS,
            "{}",
            result.run.said()
        );
    }
    let wide = "Constituency 5,,\nCandidate,Party,Votes\nAnn Ash,Red,70\nBo Elm,Blue,30\n,,\n\
        Constituency 5 (continued),,\nCandidate,Party,Votes\nCy Oak,Green,20\nDi Yew,Grey,60\n";
    let (election, same) = (Election::of(&DEPUTIES, wide), "Constituency 5 (continued)=Constituency 5");
    election.asks(&[], same);
    let said = election.certify(&["--same", same]).run.stdout;
    assert!(said.contains("Ann Ash and Di Yew go to a runoff"), "{said}");
}

#[test]
fn a_table_is_left_out_if_the_user_says_so() {
    let sheet = format!("Election 2024,\nCandidate,Votes\n{},\nLast year,\nCandidate,Votes\n{}", SAME[0], SAME[1]);
    assert_eq!(Election::of(&CLUB, &sheet).answered("Is it left out?", &["--reading", "2"]), "Ann Ash 70, Bo Elm 30");
}

#[test]
fn stations_that_spell_the_names_differently_are_no_constituencies() {
    let protocol = |names: &str| format!("Registered voters,121\nInvalid ballots,2\n{names}");
    for shared in ["", "Cy Oak,5\n"] {
        let [one, other] =
            ["Ann Ash,70\nBo Elm,30\n", "Ash A.,20\nElm B.,45\n"].map(|own| protocol(&format!("{own}{shared}")));
        let stacked = Election::of(&DEPUTIES, &format!("Station 1,\n{one},\nStation 2,\n{other}"));
        stacked.asks(&[], "?");
        let files = Election::of_files(&DEPUTIES, &[("uik1.csv", &one), ("uik2.csv", &other)]);
        if shared.is_empty() {
            files.finds(&[], "add --column place=file");
        } else {
            files.asks(&[], "?");
        }
    }
}
