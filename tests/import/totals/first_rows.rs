//! The first row of ballots may be a header, a title or a ballot.

use super::blocks::QUESTION;
use super::names::ballots;
use super::tallies::roll_call;
use super::{CLUB, Election, MAJORITY};

const THREE: &str = "Ann Ash\nBo Elm\nAnn Ash\n";

#[test]
fn the_winner_above_the_header_is_no_ballot() {
    let sheet = format!("Elected,Ann Ash\n{}", ballots("Vote", &[("Ann Ash", 9), ("Bo Elm", 8)]));
    Election::of(&CLUB, &sheet).ends_in(&[], "Ballots 17", "Ann Ash 9, Bo Elm 8");
}

#[test]
fn answers_in_the_first_row_have_a_warning() {
    Election::of(&QUESTION, &roll_call("Chair,For", "@,?")).finds(&[], "“For” is taken for a heading");
    Election::of(&QUESTION, &"Yes,No\nYes,No\nNo,Yes\n".repeat(5)).finds(&[], "a ballot on several motions");
}

#[test]
fn a_name_that_nobody_else_chose_has_a_warning() {
    let sheet = format!("Yew\n{}", "Ash\nElm\n".repeat(7) + "Ash\n");
    Election::of(&MAJORITY, &sheet).finds(&[], "“Yew” is taken for a heading");
}

#[test]
fn a_day_below_the_title_is_no_ballot() {
    let ballots = THREE.repeat(5);
    let votes = Election::of(&CLUB, &format!("choice\n{ballots}")).certify(&[]).votes;
    for day in ["10 January 1999", "Held on 10 January 1999", "Date: January 10, 1999", "г. Алматы, 10.01.1999"]
    {
        assert_eq!(Election::of(&CLUB, &format!("Board vote\n{day}\n{ballots}")).certify(&[]).votes, votes, "{day}");
    }
}

#[test]
fn a_day_is_a_ballot_where_days_are_chosen() {
    let sheet = format!("Day of the fair\n3 May\n{}", "10 May\n17 May\n10 May\n".repeat(4));
    assert_eq!(Election::of(&CLUB, &sheet).certify(&["--column=choice=1"]).votes, "10 May 8, 17 May 4, 3 May 1");
}

#[test]
fn a_box_that_a_reading_leaves_out_has_a_warning() {
    let boxes = [("box1.csv", &*(THREE.repeat(3) + "Cy Oak\n")), ("box2.csv", "Cy Oak\nAnn Ash\nBo Elm\n")];
    Election::of_files(&CLUB, &boxes).finds(&["--reading=1"], "though it has choices");
}
