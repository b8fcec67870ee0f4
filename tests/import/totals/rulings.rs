//! Labels, headers and notes which say that votes do not count as they stand.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{Election, MAJORITY, PRESIDENT};

fn stations(row: &str) -> Election {
    Election::of(&MAJORITY, &format!("station,Ash,Elm,Oak\n101,50,81,7\n102,94,28,9\n103,20,83,4\n{row}\n"))
}

#[test]
fn an_amended_protocol_replaces_the_first() {
    for label in ["102 (amended)", "102 испр.", "102 (қайта санау)"] {
        let votes = stations(&format!("{label},92,30,9")).answered("once more", &["--skip", "station=102"]);
        assert_eq!(votes, "Ash 162, Elm 194, Oak 20");
    }
}

#[test]
fn an_odd_row_gets_a_warning_if_it_decides_or_is_no_vote() {
    for row in [
        "104 (annulled),3,9,1",
        "104 annulled (court),3,9,1",
        "102 v2,92,30,9",
        "Exit poll,61,30,9",
        "Ballot position,1,2,3",
    ] {
        stations(row).finds(&[], "is counted as a station");
    }
    assert_eq!(stations("Abroad,61,30,9").votes(&[]), "Ash 225, Elm 222, Oak 29");
    assert_eq!(stations("Hospital,3,9,1").votes(&[]), "Ash 167, Elm 201, Oak 21");
}

#[test]
fn running_totals_are_not_added_up() {
    let table = "Time,Ash,Elm,Oak\n21:00,90,31,7\n22:00,150,112,13\n23:00,171,220,22\n";
    let kind = [PRESIDENT[0], PRESIDENT[1], "--candidates=Ash,Elm,Oak"];
    let votes = Election::of(&kind, table).answered("running totals", &["--only", "Time=23:00"]);
    assert_eq!(votes, "Ash 171, Elm 220, Oak 22");
    let days = table.replace("21:00", "08.01.1999").replace("22:00", "09.01.1999").replace("23:00", "10.01.1999");
    Election::of(&kind, &days).finds(&[], "running totals");
}

#[test]
fn a_column_beside_the_votes_may_change_them() {
    Election::of(&PRESIDENT, "Candidate,Votes,Verified\nAsh,60,41\nElm,55,68\n").finds(&[], "--column votes=Verified");
    assert_eq!(Election::of(&MAJORITY, "Candidate,Votes,Age\nAsh,60,41\nElm,55,68\n").votes(&[]), "Ash 60, Elm 55");
}

#[test]
fn a_file_of_invalid_ballots_gets_a_warning() {
    let with = |choice: &str| {
        Election::of(&PRESIDENT, &ballots("Choice", &[("Ash", 11), ("Elm", 10)]))
            .and("invalid.csv", &format!("Ballot,Choice\n22,{choice}\n23,{choice}\n"))
    };
    with("Elm").finds(&[], "of “invalid” count for the choices");
    with("invalid").ends_in(&[], "Spoilt 2", "Ash 11, Elm 10");
}

#[test]
fn a_note_above_the_ballots_may_reject_some() {
    let sheet = "Ballots 3 and 7 were rejected\n".to_owned() + &ballots("Choice", &[("Ash", 11), ("Elm", 10)]);
    Election::of(&PRESIDENT, &sheet).finds(&[], "speaks of invalid ballots");
}

#[test]
fn what_voters_reject_is_not_their_choice() {
    let sheet = ballots("Struck out", &[("Ash", 14), ("Elm", 7)]);
    assert_eq!(
        Election::of(&PRESIDENT, &sheet).answered("voters rejected?", &["--column", "choice=2"]),
        "Ash 14, Elm 7"
    );
    Election::of(&MAJORITY, &sheet).finds(&[], "count in favour");
    let marks = "X = struck out,,\n".to_owned() + &ballots("Ash,Elm", &[("X,", 14), (",X", 7)]);
    Election::of(&PRESIDENT, &marks).finds(&[], "count in favour");
}

#[test]
fn a_legend_may_make_zero_a_yes() {
    let election =
        |legend: &str| Election::of(&QUESTION, &ballots(&format!("Answer ({legend})"), &[("0", 21), ("1", 9)]));
    election("0=Yes 1=No").asks(&[], "--same 0=Yes");
    assert_eq!(election("0=Yes 1=No").votes(&["--same=0=Yes", "--same=1=No"]), "No 9, Yes 21");
    assert_eq!(election("Yes=1 No=0").votes(&[]), "No 21, Yes 9");
}

#[test]
fn two_bodies_are_not_elected_together() {
    let table = |red, blue| format!("party,votes\nRed,{red}\nBlue,{blue}\n");
    let files = [("Мажилис.csv", &*table(511, 210)), ("Маслихат.csv", &*table(470, 264))];
    Election::of_files(&["--kind=maslikhat", "--seats=10", "--date=2024-05-01"], &files).asks(&[], "different votes");
}

#[test]
fn named_places_are_checked_like_numbered_ones() {
    let districts = |row: &str| {
        Election::of(&MAJORITY, &format!("District,Ash,Elm,Oak\nNorth,50,81,7\nSouth,194,28,9\nEast,20,73,4\n{row}\n"))
    };
    for row in ["Age,45,61,38", "Maximum,194,81,9", "Место,1,2,3", "West (annulled),5,6,7"] {
        districts(row).finds(&["--candidates=Ash,Elm,Oak"], "is counted as a station");
    }
    districts("South (amended),190,32,9").asks(&["--candidates=Ash,Elm,Oak"], "once more");
}

#[test]
fn running_totals_need_no_station() {
    let table = "Share,Ash,Elm,Oak\n30%,90,31,7\n70%,150,112,13\n100%,171,220,22\n";
    Election::of(&PRESIDENT, table).asks(&["--candidates=Ash,Elm,Oak"], "running totals");
}

#[test]
fn blank_ballots_may_stand_beside_the_spoilt_ones() {
    let election = Election::of(&MAJORITY, "station,Ash,Elm,Spoilt,Blank\n1,106,72,3,2\n2,107,69,2,1\n3,88,59,2,1\n");
    election.finds(&[], "--column invalid=4-5");
    election.ends_in(&["--column", "invalid=4-5"], "Spoilt 11", "Ash 301, Elm 200");
    assert_eq!(election.votes(&["--column", "blank=5"]), "Ash 301, Elm 200");
}

#[test]
fn the_votes_of_another_year_get_a_warning() {
    let rule = ["--rule=majority", "--date=2024-05-01"];
    Election::of(&rule, "Партия,Голосов в 2021,Сейчас\nAsh,401,50\nElm,183,100\n").finds(&[], "--column votes=Сейчас");
    let files = [("2019.csv", "Candidate,Votes\nAsh,67\nElm,42\n"), ("2024.csv", "Candidate,Votes\nAsh,30\nElm,60\n")];
    Election::of_files(&rule, &files).finds(&[], "are added up; if they are different votes");
}

#[test]
fn a_column_beside_the_choice_may_hold_the_real_one() {
    let names = ballots("Intended vote,Отметка", &[("Ash,Elm", 12), ("Ash,Ash", 7), ("Elm,Elm", 6), ("Oak,Oak", 3)]);
    Election::of(&PRESIDENT, &names).finds(&["--candidates=Ash,Elm,Oak"], "names the candidates too");
    let marks = ballots("Кандидат,Отметка", &[("Ash,+", 18), ("Ash,-", 4), ("Elm,+", 6), ("Elm,-", 2)]);
    Election::of(&PRESIDENT, &marks).finds(&[], "count for the choices on them");
}

#[test]
fn files_of_two_levels_of_maslikhat_get_a_warning() {
    let files =
        [("областной.csv", "party,votes\nRed,511\nBlue,210\n"), ("городской.csv", "party,votes\nRed,470\nBlue,264\n")];
    Election::of_files(&["--kind=maslikhat", "--seats=10", "--date=2024-05-01"], &files)
        .finds(&[], "are added up; if they are different votes");
}

#[test]
fn supplementary_figures_get_a_warning() {
    Election::of(&PRESIDENT, "Candidate,Votes at stations,Дополнительно\nAsh,67,4\nElm,52,38\nOak,11,3\n")
        .finds(&[], "further votes");
    let voters = "station,Избирателей,Дополнительный список\n1,100,22\n2,110,17\n";
    Election::of(&QUESTION, "station,Yes,No\n1,40,14\n2,38,19\n")
        .and("--voters=voters.csv", voters)
        .finds(&[], "further voters");
}
