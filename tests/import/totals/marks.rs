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
