//! Rows of uneven length count if a typist's habit explains them, and stop the count if cells may have moved.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{CLUB, Election, MAJORITY};

#[test]
fn ballots_may_lack_their_remark_or_end_in_a_separator() {
    for (header, ash, elm) in [
        ("Choice,Notes", "Ash", "Elm"),
        ("Choice,Notes", "Ash", "Elm,"),
        ("Choice", "Ash", "Elm,"),
        ("Choice", "Ash,,", "Elm, "),
        ("Ash,Elm", "x", ",x"),
    ] {
        let sheet = ballots(header, &[(ash, 9), (elm, 6), (ash, 2)]);
        assert_eq!(Election::of(&MAJORITY, &sheet).votes(&[]), "Ash 11, Elm 6", "{sheet}");
    }
}

#[test]
fn a_short_row_with_a_repeated_number_is_found() {
    let sheet = ballots("Choice,Notes", &[("Ash", 19), ("Elm,", 6)]) + "22,Elm\n";
    Election::of(&MAJORITY, &sheet).stops(&[], "ballot-repeated");
}

#[test]
fn a_box_of_short_rows_is_added_to_the_others_and_verified() {
    let election = Election::of(&MAJORITY, &ballots("Choice", &[("Ash", 9), ("Elm", 6)]))
        .and("b.csv", "Ballot,Choice,Notes\n21,Elm\n22,Elm\n23,Ash\n24,Elm\n25,Elm\n26,Elm\n");
    assert_eq!(election.votes(&[]), "Ash 10, Elm 11");
    election.says("certify a.csv b.csv --rule majority --date 1999-01-10 --out o", "Elm is elected");
    election.says("verify o --inputs o-election", "verified");
}

#[test]
fn a_form_may_have_spare_separators() {
    let sheet = ballots("Chair,Treasurer", &[("Ash,Fir", 9), ("Elm,Oak,", 6)]);
    assert_eq!(Election::of(&CLUB, &sheet).votes(&[]), "Ash 9, Elm 6, Fir 9, Oak 6");
}

#[test]
fn totals_may_lack_their_remark_or_end_in_a_separator() {
    for sheet in
        ["Candidate,Votes,Notes\nAsh,67,elected\nElm,42\nOak,21\n", "Candidate,Votes\nAsh,67,\nElm,42\nOak,21,\n"]
    {
        assert_eq!(Election::of(&MAJORITY, sheet).votes(&[]), "Ash 67, Elm 42, Oak 21");
    }
}

#[test]
fn cells_that_may_have_moved_or_been_cut_off_stop_the_count() {
    for sheet in [
        "Candidate,Votes,Notes\nAsh,1,200\nElm,900\n".to_owned(),
        "Candidate,Votes,Notes\nAsh,120,\nElm,90,\nOak,3".to_owned(),
        "Candidate,Votes,\nAsh,120,\nElm,90,\nMay 1, 2024\n".to_owned(),
        ballots("Choice,Notes", &[("Ash,", 9), ("Elm,", 6), ("El", 1)]),
        ballots("Station,Choice,Notes", &[("7,Ash,", 9), ("Elm,", 3), ("7,Elm,", 6)]),
        ballots("Ash,Elm", &[("x", 9), (",x", 6)]).replace("\n4,x", "\n4 x"),
        ballots("Ash,Elm", &[("x,", 9), (",x,", 1), (",x", 6)]),
        ballots("Choice,Notes", &[("Ash", 9), ("Elm", 6)]).replace("\n4,", "\nBallot,Choice\n4,"),
    ] {
        Election::of(&MAJORITY, &sheet).stops(&[], "a.csv");
    }
}

#[test]
fn votes_that_pass_for_a_note_get_a_warning() {
    let wide = "Station,Ash,Elm,Notes\n1,200,300,\n2,611,1,044,\n3,120,160,\n";
    for sheet in [wide, "Candidate,Votes\nAsh,120\nElm,90\nOak 300\n", "Station,Ash,Elm\n1,20,30\n2,61,11\n3;12;160\n"]
    {
        Election::of(&MAJORITY, sheet).finds(&[], "correct the separators");
    }
    let slipped = ballots("Choice,Notes", &[("Ash,", 7), (",Elm", 2), ("Elm,", 6)]);
    for sheet in [slipped, ballots("Choice", &[("Ann Ash", 9), ("Bo Elm", 6)]) + "16 Bo Elm\n"] {
        Election::of(&MAJORITY, &sheet).finds(&[], "may change which votes count");
    }
}

#[test]
fn abstentions_do_not_hide_a_damaged_row() {
    let sheet = "Station,For,Against,Abstain,Invalid\n1,5,10,13,2\n2,17,2,7\n3,8,15,20,3\n";
    Election::of(&QUESTION, sheet).stops(&[], "a.csv:3");
}

#[test]
fn an_empty_column_of_remarks_is_no_candidate() {
    let sheet = ballots("Ash,Elm,Notes", &[("1,0,", 5), ("0,1,", 3)]);
    assert_eq!(Election::of(&MAJORITY, &sheet).votes(&[]), "Ash 5, Elm 3");
}
