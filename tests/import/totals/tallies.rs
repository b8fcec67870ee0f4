//! What tellers write above and below the ballots adds no ballot.

use super::blocks::QUESTION;
use super::{CLUB, Election};

/// Eight members vote for a motion, and four against. In their `row`, `@` is the name and `?` the vote.
pub(super) fn roll_call(header: &str, row: &str) -> String {
    let members = ["Ann", "Bo", "Cy"]
        .iter()
        .flat_map(|name| ["Ash", "Elm", "Oak", "Yew"].map(|surname| format!("{name} {surname}")));
    let rows = members.zip(["For", "For", "Against"].iter().cycle());
    rows.fold(format!("{header}\n"), |all, (name, vote)| all + &row.replace('@', &name).replace('?', vote) + "\n")
}

fn has_twelve_ballots(sheet: &str) {
    Election::of(&QUESTION, sheet).ends_in(&[], "Ballots 12", "Against 4, For 8");
}

#[test]
fn the_count_below_a_roll_call_is_no_ballots() {
    for tally in ["\nFor,8\nAgainst,4\n", "For,8,\nAgainst,4,\n", ",,\nFor,Against,\n8,4,\n"] {
        has_twelve_ballots(&(roll_call("Member,Ward,Vote", "@,Castle,?") + tally));
    }
    has_twelve_ballots(&(roll_call("Member,Vote,Notes", "@,?,") + ",,\n,For,8\n,Against,4\n"));
}

#[test]
fn the_count_below_a_single_column_adds_no_votes() {
    has_twelve_ballots(&(roll_call("Vote,", "?,") + "For,8\nAgainst,4\n"));
}

#[test]
fn weights_that_equal_the_votes_above_them_are_no_count() {
    let sheet = roll_call("Vote,Shares", "?,1") + "For,8\nAgainst,4\n";
    Election::of(&QUESTION, &sheet).ends_in(&[], "is adopted", "Against 8, For 16");
}

#[test]
fn an_example_a_result_and_a_signature_are_no_ballots() {
    has_twelve_ballots(&roll_call("Member,Vote\nExample,For", "@,?"));
    for last in ["Result,For\n", ",\nCounted by: J. Smith,\n"] {
        has_twelve_ballots(&(roll_call("Member,Vote", "@,?") + last));
    }
}

#[test]
fn the_number_of_the_box_is_no_header() {
    has_twelve_ballots(&roll_call("Box no.,1\n,\nMember,Vote", "@,?"));
}

#[test]
fn a_second_title_above_a_single_column_gets_a_warning() {
    let sheet = "Rowing Club\nSpring Session\n\n".to_owned() + &"Ann Ash\nBo Elm\nAnn Ash\n".repeat(5);
    Election::of(&CLUB, &sheet).finds(&[], "look like headings");
}
