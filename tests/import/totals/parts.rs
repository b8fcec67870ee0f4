//! One vote stands in several sheets or files that are not quite alike.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{CLUB, Election, TWO_VOTES};

const NORTH: &str = "Station,Ash,Elm\n201,110,80\n202,95,70\n";
const SOUTH: &str = "Station,Ash,Elm\n203,40,120\n204,60,131\n";
const ADD_UP: [&str; 2] = ["--column", "station=file"];

#[test]
fn sheets_of_one_vote_do_not_each_elect() {
    for [one, other] in [["Sheet1", "Sheet2"], ["Depot", "Postal"]] {
        let election = Election::of_sheets(&CLUB, &[(one, NORTH), (other, SOUTH)]);
        assert_eq!(election.answered("one vote", &ADD_UP), "Ash 305, Elm 401");
    }
}

#[test]
fn sheets_that_name_their_stations_do_not_each_decide_a_motion() {
    let sheet = |name, yes, no| format!("Polling station:,{name}\n,\nAnswer,Votes\nYes,{yes}\nNo,{no}\n");
    let election =
        Election::of_sheets(&QUESTION, &[("Depot", &sheet("Depot", 49, 14)), ("Store", &sheet("Store", 20, 32))]);
    assert_eq!(election.answered("one vote", &ADD_UP), "No 46, Yes 69");
}

#[test]
fn a_box_with_votes_for_one_candidate_is_added_up() {
    let (small, large) =
        (ballots("Vote", &[("Ann Ash", 3)]), ballots("Vote", &[("Ann Ash", 4), ("Bo Elm", 9), ("Cy Oak", 2)]));
    Election::of_sheets(&CLUB, &[("Box 1", &small), ("Box 2", &large)]).ends_in(
        &[],
        "Ann Ash 7",
        "Ann Ash 7, Bo Elm 9, Cy Oak 2",
    );
}

#[test]
fn other_ballots_with_the_same_sums_are_no_copy() {
    let one = ballots("Choice", &[("Yes", 6), ("No", 3)]);
    let other = one.trim_end().replace('\n', "\n1");
    let third = ballots("Choice", &[("Yes", 2), ("No", 7)]);
    let result = Election::of_sheets(&QUESTION, &[("Roof", &one), ("Gate", &other), ("Pond", &third)]).certify(&[]);
    assert!(result.run.said().contains("2 of 3 questions"), "{}", result.run.said());
}

#[test]
fn a_further_page_without_a_header_is_a_question_if_it_decides() {
    let election = Election::of_sheets(&CLUB, &[("Sheet1", NORTH), ("Sheet2", "203,40,120\n204,60,131\n205,33,48\n")]);
    assert_eq!(election.answered("would change the outcome", &["--skip", "sheet=Sheet2"]), "Ash 205, Elm 150");
}

#[test]
fn a_file_of_marks_without_a_header_is_not_left_out_in_silence() {
    let first = ballots("Ash,Elm,Oak", &[("+,,", 9), (",+,", 3), (",,+", 2)]);
    let second = "1,+,,\n2,,,+\n3,,+,\n4,,,+\n5,+,,\n";
    Election::of_files(&CLUB, &[("a.csv", &first), ("b.csv", second)]).finds(&[], "though it has choices");
}

#[test]
fn a_file_that_lacks_a_candidate_elects_nobody_by_itself() {
    let files = [
        ("Box 1.csv", "Station,Ann Ash,Bo Elm,Cy Oak\n1,50,30,7\n2,41,20,9\n"),
        ("Box 2.csv", "Station,Ann Ash,Bo Elm\n3,10,60\n4,12,55\n"),
    ];
    Election::of_files(&CLUB, &files).asks(&[], "list every candidate");
}

#[test]
fn files_with_a_column_for_each_station_are_added_up() {
    let files = [
        ("a.csv", "ФИО,УИК 201,УИК 202\nАхметов А.Б.,127,66\nКим В.П.,161,136\n"),
        ("b.csv", "ФИО,УИК 203,УИК 204\nАХМЕТОВ А.Б.,55,47\nКИМ В.П.,99,123\n"),
    ];
    Election::of_files(&CLUB, &files).ends_in(&[], "is elected", "Ахметов А.Б. 295, Ким В.П. 519");
}

#[test]
fn an_unused_file_can_be_left_out() {
    let election = Election::of_files(&CLUB, &[("north.csv", NORTH), ("spare.csv", "Station,Ash,Elm\n")]);
    assert_eq!(election.answered("no rows", &["--skip", "file=spare"]), "Ash 205, Elm 150");
}

#[test]
fn rows_that_each_file_numbers_anew_are_no_repeated_voters() {
    let file = |times| ballots("Vote 1,Vote 2", &[("Ash,Elm", times), ("Oak,Ash", 2)]).replace("Ballot", "#");
    let election = Election::of_files(&TWO_VOTES, &[("a.csv", &file(9)), ("b.csv", &file(11))]);
    assert_eq!(election.answered("numbers its own ballots", &ADD_UP), "Ash 24, Elm 20, Oak 4");
}
