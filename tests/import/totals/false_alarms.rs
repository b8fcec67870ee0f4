//! Ordinary tables about which nothing should be said.

use super::{CLUB, Election};

fn assert_silent(table: &str) {
    let run = Election::of(&CLUB, table).certify(&[]).run;
    assert!(run.code == Some(0) && !run.said().contains("warning"), "{}", run.said());
}

#[test]
fn a_leader_whose_name_is_also_a_word_is_no_line_of_the_protocol() {
    for name in ["Mark Ash", "Paul Ash"] {
        assert_silent(&format!("Station,{name},Bo Elm,Cy Oak\n1,356,140,36\n2,371,163,10\n3,290,101,22\n"));
    }
}

#[test]
fn a_single_name_in_one_constituency_is_a_candidate() {
    assert_silent(
        "Constituency,Candidate,Votes\nNorth,Larkin,900\nNorth,Bo Elm,310\nNorth,Cy Oak,120\n\
         South,Di Yew,450\nSouth,Ed Fir,390\nSouth,Flo Box,75\n",
    );
}

#[test]
fn a_column_that_describes_the_candidates_is_no_uncounted_vote() {
    assert_silent("Candidate,Votes,Votes at the last election\nAnn Ash,600,410\nBo Elm,550,680\nCy Oak,90,70\n");
}
