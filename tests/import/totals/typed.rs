//! Typed ballots give the same result under any header, and without one.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{CLUB, Election, PRESIDENT, TWO_VOTES};

const NUMBERS: [&str; 5] = ["Ballot", "ID", "No.", "Slip", ""];

#[test]
fn a_bare_list_keeps_the_choice_of_its_first_ballot() {
    Election::of(&QUESTION, &"No\nYes\nNo\nNo\nYes\n".repeat(7)).ends_in(&[], "not adopted", "No 21, Yes 14");
    for kind in [&CLUB[..], &PRESIDENT] {
        Election::of(kind, &"Ward\nElm\nWard\nWard\nElm\n".repeat(7)).ends_in(
            &[],
            "Ward is elected",
            "Elm 14, Ward 21",
        );
    }
}

#[test]
fn first_ballots_with_one_name_are_no_titles() {
    let others = "Ann Ash;Cy Oak\nAnn Ash;Bo Elm\nCy Oak;Ann Ash\n".repeat(3);
    for top in ["Bo Elm\n".repeat(4), "Bo Elm;\n".repeat(4), format!("Board\n{}", "Bo Elm\n".repeat(4))] {
        assert_eq!(Election::of(&TWO_VOTES, &(top + &others)).votes(&[]), "Ann Ash 9, Bo Elm 7, Cy Oak 6");
    }
}

#[test]
fn the_first_of_numbered_ballots_is_no_header() {
    let table = ballots("Vote", &[("Cy Oak", 1), ("Ann Ash", 20), ("Bo Elm", 12)]).replace("Ballot,Vote\n", "");
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 20, Bo Elm 12, Cy Oak 1");
}

#[test]
fn a_lone_name_above_a_bare_list_gets_a_warning() {
    let table = format!("Cy Oak\n{}", "Ann Ash\nBo Elm\nAnn Ash\n".repeat(9));
    Election::of(&CLUB, &table).finds(&[], "“Cy Oak” is taken for a heading");
    assert_eq!(Election::of(&CLUB, &format!("choice\n{table}")).certify(&[]).votes, "Ann Ash 18, Bo Elm 9, Cy Oak 1");
}

#[test]
fn a_header_may_be_an_answer_or_come_again() {
    for table in
        [format!("Approve\n{}", "Yes\nNo\nYes\n".repeat(8)), format!("Vote\n{}", "Yes\nNo\nYes\n".repeat(4)).repeat(2)]
    {
        assert_eq!(Election::of(&QUESTION, &table).certify(&[]).votes, "No 8, Yes 16");
    }
    let pages = format!("Candidate name\n{}", "Ann Ash\nBo Elm\nAnn Ash\n".repeat(4)).repeat(2);
    assert_eq!(Election::of(&CLUB, &pages).certify(&[]).votes, "Ann Ash 16, Bo Elm 8");
}

#[test]
fn several_names_may_stand_beside_any_running_number() {
    for cells in
        [["Ann Ash;Bo Elm;", "Cy Oak;Ann Ash;", "Bo Elm;"], ["\"Ann Ash, Bo Elm\"", "\"Cy Oak, Ann Ash\"", "Bo Elm"]]
    {
        let table = ballots("Committee", &[(cells[0], 6), (cells[1], 5), ("", 1), (cells[2], 3)]);
        for number in NUMBERS {
            assert_eq!(
                Election::of(&TWO_VOTES, &table.replace("Ballot", number)).votes(&[]),
                "Ann Ash 11, Bo Elm 9, Cy Oak 5"
            );
        }
    }
}

#[test]
fn several_offices_may_stand_beside_any_running_number() {
    let table = ballots("Chair,Treasurer", &[("Ann Ash,Cy Oak", 6), ("Ann Ash,Di Fir", 5), ("Bo Elm,Di Fir", 3)]);
    for number in NUMBERS {
        assert_eq!(
            Election::of(&CLUB, &table.replace("Ballot", number)).votes(&[]),
            "Ann Ash 11, Bo Elm 3, Cy Oak 6, Di Fir 8"
        );
    }
}

#[test]
fn an_empty_ballot_is_blank_on_every_motion() {
    let table = ballots("Motion 1,Motion 2", &[("Yes,No", 6), (",", 2), ("No,No", 7), ("Yes,Yes", 2)]);
    for number in NUMBERS {
        Election::of(&QUESTION, &table.replace("Ballot", number)).ends_in(
            &["--base=ballots"],
            "8 of 17",
            "No 20, Yes 10",
        );
    }
}

#[test]
fn a_quorum_that_counts_members_without_an_answer_gets_a_warning() {
    let table = "Name,Q1,Q2\nSue Reed,For,For\nJo Hill,,\nTom Moss,For,Against\nIda Page,,\nAl Wood,Against,For\nMax Ford,For,For\n";
    Election::of(&QUESTION, table).finds(&["--voters=10", "--quorum=1/2"], "empty row (2) count towards the quorum");
}

#[test]
fn the_only_no_and_the_first_member_are_no_header() {
    for table in [
        "No\nYes\nYes\nYes\n",
        "yes\nNo\nYes\nYes\n",
        "1,No\n2,Yes\n3,Yes\n4,Yes\n",
        "Tom Hart,Yes\nSue Bell,No\nJoe King,Yes\nLiz Moor,Yes\n",
    ] {
        assert_eq!(Election::of(&QUESTION, table).certify(&[]).votes, "No 1, Yes 3", "{table}");
    }
}

#[test]
fn an_answer_that_heads_numbered_ballots_is_neither_a_ballot_nor_a_repeated_header() {
    assert_eq!(Election::of(&QUESTION, &ballots("For", &[("For", 4), ("Against", 2)])).votes(&[]), "Against 2, For 4");
}

#[test]
fn a_rota_elects_nobody() {
    let table = ballots("Chair,Secretary", &[("Ann Ash,Cy Oak", 6), ("Ann Ash,Di Fir", 5), ("Bo Elm,Di Fir", 3)]);
    Election::of(&CLUB, &table.replace("Ballot", "Week")).asks(&[], "Which column");
}

#[test]
fn votes_against_are_neither_spoilt_nor_a_motion_of_their_own() {
    let election = Election::of(&QUESTION, &ballots("Vote", &[("Approved", 7), ("Rejected", 13)]));
    assert_eq!(election.answered("a vote against", &["--same", "Rejected=No"]), "Approved 7, No 13");
    let table = "Name,For,Against\nSue Reed,Yes,\nJo Hill,,Yes\nTom Moss,,Yes\nIda Page,Yes,\nAl Wood,,Yes\n";
    for table in [table, &table.replace("Yes,", "for,").replace("Yes", "against")] {
        assert_eq!(Election::of(&QUESTION, table).votes(&[]), "Against 3, For 2");
    }
}

#[test]
fn a_remark_beside_a_late_ballot_does_not_make_titles_of_the_others() {
    Election::of(&QUESTION, "No\nNo\nYes\nNo\nNo\nNo\nYes,proxy\nYes\nYes\n").stops(&[], "a.csv:7");
}
