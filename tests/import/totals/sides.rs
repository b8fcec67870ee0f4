//! Each answer to a motion has a column of its own.

use super::blocks::QUESTION;
use super::names::ballots;
use super::tallies::roll_call;
use super::{Election, MAJORITY};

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
    election.ends_in(&[], "Spoilt 2", "Against 4, For 8");
}

#[test]
fn a_double_mark_is_found_below_the_sampled_rows() {
    let sheet = ballots("For,Against,Abstain", &[(",,x", 100), (",x,", 100), ("x,,", 20_000), (",x,x", 1)]);
    Election::of(&QUESTION, &sheet.replace("Ballot", "Voter")).ends_in(&[], "Spoilt 101", "Against 100, For 20000");
}

#[test]
fn several_motions_have_a_column_for_each_answer() {
    let votes = [("x,,,,x,", 9), (",x,,x,,", 5), ("x,,x,,,x", 1)];
    for header in [
        "Roof For,Roof Against,Roof Abstain,Dues For,Dues Against,Dues Abstain",
        "Roof: For,Roof: Against,Roof: Abstain,Dues: For,Dues: Against,Dues: Abstain",
        "Roof,,,Dues,,\n,For,Against,Abstain,For,Against,Abstain",
    ] {
        let election = Election::of(&QUESTION, &ballots(header, &votes));
        election.ends_in(&[], "“Dues” is not adopted", "Against 14, For 14");
    }
}

#[test]
fn three_columns_headed_no_are_no_numbers_of_a_survey() {
    let header = "Member,Roof,Roof,Dues,Dues,Gate,Gate\n,Yes,No,Yes,No,Yes,No";
    let sheet = roll_call(header, "@,?").replace("For", "1,,1,,,1").replace("Against", ",1,,1,1,");
    Election::of(&QUESTION, &sheet).ends_in(&[], "“Gate” is not adopted", "No 16, Yes 20");
}

#[test]
fn an_answer_and_an_abstention_in_one_cell_are_no_vote() {
    let sheet = roll_call("Voter,Vote", "@,?") + "Di Fir,For/Abstain\nEd Box,Abstain\n";
    Election::of(&QUESTION, &sheet).ends_in(&[], "Spoilt 2", "Against 4, For 8");
}

#[test]
fn for_and_against_are_never_two_motions() {
    let sheet = ballots("For,Against,Undecided", &[("Yes,No,No", 8), ("No,Yes,No", 4), ("No,No,Yes", 2)]);
    Election::of(&QUESTION, &sheet).asks(&[], "the answers to one motion?");
}

#[test]
fn abstentions_are_no_candidate() {
    let named = roll_call("Member,Flo Box,Gil Yew,Abstain", "@,?").replace("For", "x,,").replace("Against", ",x,");
    let sheet = named + "Di Fir,,x,x\nEd Fir,,,x\n";
    for mark in [",x", ",TRUE"] {
        Election::of(&MAJORITY, &sheet.replace(",x", mark)).ends_in(&[], "Spoilt 2", "Flo Box 8, Gil Yew 4");
    }
}

#[test]
fn a_reason_for_abstaining_hides_no_double_mark() {
    let named = roll_call("", "@,?").replace("For", "x,,").replace("Against", ",x,");
    let sheet = format!("Member,For,Against,Abstain{named}Di Fir,x,,x\nEd Low,,,an interest\nJo Kim,,,an interest\n");
    Election::of(&QUESTION, &sheet).ends_in(&[], "Spoilt 3", "Against 4, For 8");
}
