//! Each answer to a motion has a column of its own.

use super::Election;
use super::blocks::QUESTION;
use super::names::ballots;
use super::tallies::roll_call;

#[test]
fn yes_and_no_in_the_columns_yes_and_no_are_one_motion() {
    let sheet = roll_call("Name,Yes,No", "@,?").replace("For", "Yes,No").replace("Against", "No,Yes");
    Election::of(&QUESTION, &sheet).ends_in(&[], "Ballots 12", "No 4, Yes 8");
}

#[test]
fn a_ballot_that_also_abstains_is_no_vote() {
    let secret = ballots("For,Against,Abstain", &[("x,,", 12), (",x,", 11), (",x,x", 2), (",,x", 1)]);
    Election::of(&QUESTION, &secret).ends_in(&[], "Spoilt 3", "Against 11, For 12");
    let named = roll_call("", "@,?").replace("For", "x,,").replace("Against", ",x,");
    let election = Election::of(&QUESTION, &format!("Member,For,Against,Abstain{named}Di Fir,,x,x\nEd Box,,,x\n"));
    assert_eq!(election.answered("Are they invalid?", &["--column", "status=4"]), "Against 4, For 8");
}

#[test]
fn for_and_against_are_never_two_motions() {
    let sheet = ballots("For,Against,Undecided", &[("Yes,No,No", 8), ("No,Yes,No", 4), ("No,No,Yes", 2)]);
    Election::of(&QUESTION, &sheet).asks(&[], "the answers to one motion?");
}
