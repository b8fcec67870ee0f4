//! The files of one vote, typed by different people.

use super::blocks::QUESTION;
use super::names::ballots;
use super::{Election, MAJORITY, PRESIDENT};

const NOT_ADDED: &str = "if they are parts of one vote, add --column station=file";

pub(super) fn totals(ash: u32, elm: u32) -> String {
    format!("Candidate,Votes\nAsh,{ash}\nElm,{elm}\n")
}

pub(super) fn hall() -> String {
    ballots("Choice", &[("Ash", 14), ("Elm", 9)])
}

/// The same ballots with other numbers.
fn renumbered(sheet: &str) -> String {
    sheet.trim_end().replace('\n', "\n70") + "\n"
}

pub(super) fn two(kind: &[&str], north: &str, south: &str) -> Election {
    Election::of_files(kind, &[("north.csv", north), ("south.csv", south)])
}

#[test]
fn a_summary_is_compared_with_the_sum_of_the_ballots() {
    let boxes = || two(&MAJORITY, &hall(), &renumbered(&ballots("Choice", &[("Ash", 5), ("Elm", 17)])));
    assert_eq!(boxes().and("summary.csv", &totals(19, 26)).votes(&[]), "Ash 19, Elm 26");
    boxes().and("summary.csv", &totals(19, 25)).stops(&[], "counted 26, the file to check with says 25");
    boxes().and("postal.csv", &totals(9, 2)).stops(&[], "--column station=file");
}

#[test]
fn a_file_with_only_the_total_can_be_left_out() {
    let table = |rows: &str| format!("Station,Ash,Elm\n{rows}\n");
    let election = two(&PRESIDENT, &table("1,60,40"), &table("2,31,75")).and("total.csv", &table("Total,91,115"));
    election.stops(&[], "--skip file=total");
    assert_eq!(election.votes(&["--skip", "file=total"]), "Ash 91, Elm 115");
}

#[test]
fn files_with_the_same_choices_and_a_result_each_get_a_warning() {
    let motion = |title, yes, no| ballots(title, &[(yes, 14), (no, 9)]);
    for election in [
        two(&MAJORITY, &hall(), &ballots("Who should lead us?", &[("Ash", 5), ("Elm", 17)])),
        two(&MAJORITY, &totals(14, 9), "Contest,Choice,Votes\nPresident,Ash,5\nPresident,Elm,17\n"),
        two(&QUESTION, &motion("Утвердить смету", "за", "против"), &motion("Сметаны бекіту", "иә", "жоқ")),
        two(&QUESTION, "Вариант;Голосов\nFor;14\nAgainst;9\n", "Вариант;Голосов\nза;5\nпротив;17\n"),
    ] {
        election.finds(&[], NOT_ADDED);
    }
    let named = Election::of_files(&QUESTION, &[])
        .and("budget.csv", &motion("Approve the budget?", "Yes", "No"))
        .and("fees.csv", &motion("Raise the fees?", "No", "Yes"));
    assert_eq!(named.votes(&[]), "No 23, Yes 23");
}

#[test]
fn a_file_with_its_votes_in_words_is_not_left_out_unasked() {
    for counted in [hall(), totals(14, 9)] {
        for text in ["Result\nAsh - 5\nElm - 17\n", "Results\n1. Ash - 5 votes\n2. Elm - 17 (77%)\n"] {
            let election = two(&MAJORITY, &counted, text);
            election.asks(&[], "--column station=file");
            election.ends_in(&["--reading=1", "--column=station=file"], "Elm is elected", "Ash 19, Elm 26");
        }
    }
}

#[test]
fn two_totals_with_their_unit_are_not_two_ballots() {
    let election = Election::of(&MAJORITY, "Choice,Result\nAsh,14 votes\nElm,9 votes\n");
    election.asks(&[], "leave only the numbers");
}

#[test]
fn headers_of_marks_may_spell_one_candidate_differently() {
    let marks = |names, ash, elm| ballots(names, &[("x,", ash), (",x", elm)]);
    let election = two(&MAJORITY, &marks("Ann Ash,Bo Elm", 14, 9), &renumbered(&marks("A. Ash,B. Elm", 5, 17)));
    let same = ["--same", "A. Ash=Ann Ash", "--same", "B. Elm=Bo Elm"];
    assert_eq!(election.answered("the same people", &same), "Ann Ash 19, Bo Elm 26");
}

#[test]
fn marks_with_an_overvote_are_added_to_names() {
    let marks = renumbered(&ballots("Ash,Elm", &[("x,", 5), (",", 1), ("x,x", 1), (",x", 17)]));
    assert_eq!(two(&PRESIDENT, &hall(), &marks).votes(&[]), "Ash 19, Elm 26");
}

#[test]
fn a_second_count_or_another_convocation_gets_a_warning() {
    let files = |one, other, votes: &str| Election::of_files(&PRESIDENT, &[(one, &totals(67, 42)), (other, votes)]);
    files("Jones.csv", "Smith.csv", &totals(66, 42)).finds(&[], "once more; both are counted");
    files("6 созыв.csv", "7 созыв.csv", &totals(17, 82)).finds(&[], "are added up; if they are different votes");
    assert_eq!(files("station 1.csv", "station 2.csv", &totals(66, 42)).votes(&[]), "Ash 133, Elm 84");
}

#[test]
fn a_list_of_those_present_is_left_out() {
    for (header, cell) in [("Подпись", "есть"), ("Отметка", "присутствует")] {
        let rows: Vec<String> = ('А'..='М').map(|initial| format!("Ким {initial}.К.,{cell}\n")).collect();
        let election = two(&MAJORITY, &hall(), &format!("ФИО,{header}\n{}", rows.concat()));
        election.finds(&[], "it is a list of members");
    }
}

#[test]
fn prose_beside_the_votes_is_only_left_out() {
    for text in ["Ash opened the meeting at 7 pm.\nElm reported a balance of 450 pounds.\n", "1 = Ash\n20 = Elm\n"] {
        assert_eq!(Election::of(&MAJORITY, &hall()).and("minutes.txt", text).votes(&[]), "Ash 14, Elm 9");
    }
}

#[test]
fn a_summary_with_a_slip_gets_a_warning() {
    let election = two(&MAJORITY, &totals(14, 8), &totals(3, 19)).and("results.csv", &totals(17, 26));
    election.finds(&[], "--skip file=results");
}

#[test]
fn surnames_in_one_file_and_full_names_in_another_get_a_warning() {
    two(&MAJORITY, &hall(), &ballots("Choice", &[("Ann Ash", 5), ("Bo Elm", 17)])).finds(&[], NOT_ADDED);
}

#[test]
fn a_file_that_is_the_sum_of_the_others_can_be_left_out() {
    let table = |budget, roof| format!("Motion,For,Against,Abstain\nBudget,{budget}\nRoof,{roof}\n");
    let election = two(&QUESTION, &table("35,21,3", "32,24,3"), &table("41,11,6", "25,31,2"))
        .and("both.csv", &table("76,32,9", "57,55,5"));
    election.stops(&[], "--skip file=both");
    assert_eq!(election.certify(&["--skip", "file=both"]).votes, "Against 87, For 133");
}
