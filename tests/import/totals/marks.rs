//! Ballots with a column for each candidate.

use super::layouts::shows;
use super::tellers::{COUNT, CROSSES, sheet};
use super::{CLUB, Election, MAJORITY, PRESIDENT, TWO_VOTES};

fn answers(layout: (&'static str, &'static str)) -> String {
    sheet(layout).replace(";;x", ";no;yes").replace("x;", "yes;no")
}

#[test]
fn yes_and_no_under_surnames_are_marks_if_each_voter_says_yes_once() {
    let table = answers(("Member;Ash;Elm", "~;!"));
    for rule in [&CLUB[..], &MAJORITY[..]] {
        shows(rule, &table, &["Ash is elected.", "Ash 16", "Elm 8"]);
    }
    Election::of(&CLUB, &table.replace("no;yes", "yes;yes").replacen("yes;no", "no;no", 2))
        .finds(&[], "if they are rivals");
}

#[test]
fn a_motion_that_is_carried_and_one_that_is_lost_are_no_rivals() {
    let table = answers(("Member;Budget;Merger", "~;!")).replacen("no;yes", "yes;no", 6);
    shows(&MAJORITY, &table, &["The answer to “Budget” is “yes”."]);
}

#[test]
fn rivals_may_stand_beside_a_further_column() {
    let table = answers(("Member;Ann Ash;Bo Elm;Mark", "~;!;Seen")).replace("Mark", "Check");
    let votes = Election::of(&TWO_VOTES, &table).answered("voted on?", &["--column", "none=4"]);
    assert_eq!(votes, "Ann Ash 16, Bo Elm 8");
}

#[test]
fn the_names_may_stand_in_the_second_row_of_the_header() {
    let table = sheet(("Ballot;Candidates;;Invalid\n;Ann Ash;Bo Elm;", "#;!;")) + "25;;;x\nTotal;16;8;1\n";
    for rule in [&CLUB[..], &PRESIDENT[..]] {
        shows(rule, &table, &["Ann Ash 16", "Bo Elm 8", "Spoilt 1", "Ballots 25"]);
        assert!(!Election::of(rule, &table).certify(&[]).draft.contains("counted too"));
    }
}

#[test]
fn the_first_row_of_the_header_may_name_several_offices() {
    let table = sheet(("No;Chair;;Treasurer;\n;Ann Ash;Bo Elm;Cy Oak;Di Yew", "#;!;!"));
    shows(&CLUB, &table, &["Chair: Ann Ash is elected. Treasurer: Cy Oak is elected."]);
}

#[test]
fn a_word_for_a_spoilt_ballot_may_stand_in_place_of_the_marks() {
    shows(&PRESIDENT, &(sheet(CROSSES) + "25;spoilt - two marks;\n26;blank;\n"), &[COUNT[0], "Spoilt 2", "Ballots 26"]);
    Election::of(&PRESIDENT, &(sheet(CROSSES) + "25;spoilt;x\n")).stops(&[], "mark-unknown");
}

#[test]
fn a_row_of_totals_does_not_make_stations_of_numbered_ballots() {
    let marks = ["1,1,,1,", "1,,1,,1", "1,1,,,1", ",1,1,1,", "1,,,,1", ",,,,"];
    let rows = (1..=72).map(|at| format!("{at},{}\n", marks[at % 6])).collect::<Vec<_>>().concat();
    let table = format!("№ бюллетеня,Ann Ash,Bo Elm,Cy Oak,Di Yew,Ed Fir\n{rows}Итого,48,36,24,24,36\n");
    let election = Election::of(&["--rule=plurality", "--seats=3", "--date=1999-01-10"], &table);
    let votes = election.answered("How many votes", &["--votes-each", "3"]);
    assert_eq!(votes, "Ann Ash 48, Bo Elm 36, Cy Oak 24, Di Yew 24, Ed Fir 36");
}

#[test]
fn more_marks_than_the_header_allows_are_a_question() {
    let cells = ["Ann Ash;Bo Elm", "Ann Ash;Cy Oak", "Ann Ash;Bo Elm", "Ann Ash;Bo Elm;Cy Oak"];
    let rows =
        (0..20).map(|at| format!("11.10.2024 10:{at:02}:16,\"{}\"\n", cells[at % 4])).collect::<Vec<_>>().concat();
    for header in ["Кого вы выбираете? (не более 2)", "Кімді таңдайсыз? (2 кандидатқа дейін)"]
    {
        let kind = ["--rule=plurality", "--seats=2", "--date=2024-10-11"];
        let election = Election::of(&kind, &format!("Timestamp,{header}\n{rows}"));
        assert_eq!(election.answered("allows 2", &["--votes-each", "2"]), "Ann Ash 15, Bo Elm 10, Cy Oak 5");
    }
}
