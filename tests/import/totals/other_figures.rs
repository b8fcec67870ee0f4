//! Figures beside the votes that count absentees, all ballots, or a later count.

use super::{CLUB, Election, MAJORITY};

#[test]
fn absent_members_make_up_no_quorum_without_a_warning() {
    let election = Election::of(&MAJORITY, "Candidate,Votes\nAnn Ash,10\nBo Elm,5\nAbsent,30\n");
    election.finds(&["--quorum=1/2", "--voters=45"], "if no ballot was cast, add --skip Candidate=Absent");
}

#[test]
fn absent_members_deny_nobody_a_majority() {
    for label in ["Apologies", "Не явились", "Не голосовали"] {
        let election = Election::of(&MAJORITY, &format!("Candidate,Votes\nAsh,30\nElm,21\n{label},12\n"));
        let votes = election.answered("a line of the protocol", &["--skip", &format!("Candidate={label}")]);
        assert_eq!(votes, "Ash 30, Elm 21");
    }
}

#[test]
fn a_last_row_that_is_the_sum_of_the_others_has_a_warning() {
    let table = "Candidate,Station 1,Station 2\nAsh,137,47\nElm,210,44\nOak,134,214\nCounted,481,305\n";
    Election::of(&MAJORITY, table).finds(&[], "if it is their total");
}

#[test]
fn a_recount_beside_the_count_has_a_warning() {
    let election = Election::of(&CLUB, "Candidate,Count,Recount\nAnn Ash,112,110\nBo Elm,111,113\nCy Oak,50,50\n");
    election.finds(&[], "to count it instead, add --column votes=Recount");
    election.ends_in(&["--column", "votes=Recount"], "Bo Elm is elected", "Ann Ash 110, Bo Elm 113, Cy Oak 50");
}
