//! Texts that are typed line by line, with no cells.

use super::blocks::QUESTION;
use super::{CLUB, Election, PRESIDENT};

const VOTES: &str = "Ann Ash 52, Bo Elm 30, Cy Oak 18";
const PROTOCOL: &str = "Выписка из протокола\nОказалось в урне: 106\nРезультаты голосования:\n1. Ann Ash — 52 голоса\n\
                        2. Bo Elm — 30 голосов\n3. Cy Oak — 18 голосов\nНедействительных бюллетеней: 6\n";

/// Ballots that are numbered from 1, with this `sign` after each number.
fn numbered(sign: &str, choices: &[&str]) -> String {
    choices.iter().zip(1..).map(|(choice, number)| format!("{number}{sign} {choice}\n")).collect::<Vec<_>>().concat()
}

#[test]
fn each_line_may_have_a_name_and_its_votes() {
    for text in [
        PROTOCOL,
        "Ann Ash: 52\nBo Elm: 30\nCy Oak: 18\nSpoilt: 6\n",
        "Election – 2024\n\n- Ann Ash - 52 votes;\n- Bo Elm - 30 votes;\n- Cy Oak - 18 votes;\nSpoilt - 6\n",
        "Ann Ash 52\nBo Elm 30\nCy Oak 18\nSpoilt 6\n\nCounted by J. Hart and M. Cole\n",
        "1) Ann Ash: 52\n2) Bo Elm: 30\n3) Cy Oak: 18\nInvalid: 6\n\nSigned: A. Moss, Secretary\nDate: January 10, 1999\n",
    ] {
        Election::of(&PRESIDENT, text).ends_in(&[], "go to a runoff", VOTES);
    }
    assert_eq!(Election::of(&CLUB, "Ann Ash: 1,200\nBo Elm: 950\nSpoilt: 6\n").votes(&[]), "Ann Ash 1200, Bo Elm 950");
    assert_eq!(Election::of(&QUESTION, "Yes - 16 votes\nNo - 8 votes\nAbstained - 2\n").votes(&[]), "No 8, Yes 16");
}

#[test]
fn figures_that_nothing_calls_votes_are_a_question() {
    assert_eq!(
        Election::of(&CLUB, "Ash: 12\nElm: 30\n").answered("Is that right?", &["--reading", "1"]),
        "Ash 12, Elm 30"
    );
    Election::of(&CLUB, "Room: 12\nElm: 30\nOak: 18\nSpoilt: 6\n").asks(&[], "Is that right?");
    assert_eq!(Election::of(&CLUB, "Ash: 12\nElm: 30\n").votes(&["--candidates=Ash,Elm"]), "Ash 12, Elm 30");
}

#[test]
fn a_candidate_who_has_lost_the_figure_is_no_title() {
    for first in ["Ann Ash", "Ann Ash — много", "1. Ann Ash — много", "Ann Ash 5O", "Ann Ash 52"] {
        let election = Election::of(&PRESIDENT, &format!("{first}\nBo Elm: 30\nCy Oak: 18\nSpoilt: 6\n"));
        election.stops(&[], "");
    }
    let table = Election::of(&PRESIDENT, "Ann Ash,\nBo Elm,30\nCy Oak,18\nSpoilt,6\n");
    table.stops(&[], "Is that right?");
    table.finds(&["--candidates=Ann Ash,Bo Elm,Cy Oak"], "no table has a figure for this name");
}

#[test]
fn two_figures_in_a_line_are_not_one() {
    for text in [
        "Ann Ash 120 900\nBo Elm 150 600\nSpoilt 1\n",
        "Ann Ash – за: 12, против: 9\nBo Elm – за: 15, против: 6\nSpoilt: 1\n",
    ] {
        Election::of(&CLUB, text).stops(&[], "");
    }
}

#[test]
fn ballots_may_be_numbered_lines() {
    for sign in [".", ")", ""] {
        let ballots = numbered(sign, &["Ash", "Elm", "Ash"].repeat(9));
        let text = format!("Election of the steward\n\n{ballots}\nTeller: Di Fir ______\nDate: January 10, 1999\n");
        assert_eq!(Election::of(&CLUB, &text).certify(&[]).votes, "Ash 18, Elm 9", "{sign}");
    }
}

#[test]
fn numbered_lists_keep_their_headings() {
    let [chair, treasurer] =
        [["Ash", "Elm", "Ash"], ["Oak", "Fir", "Fir"]].map(|names| numbered(".", &names.repeat(2)));
    let election = Election::of(&CLUB, &format!("Chair\n{chair}\nTreasurer\n{treasurer}"));
    election.ends_in(&[], "Treasurer: Fir is elected", "Ash 4, Elm 2, Fir 4, Oak 2");
}

#[test]
fn rankings_are_not_taken_for_numbered_ballots() {
    Election::of(&CLUB, &"1. Ash\n2. Elm\n3. Oak\n\n1. Elm\n2. Oak\n3. Ash\n\n1. Ash\n2. Oak\n\n".repeat(2))
        .finds(&["--column=choice=1", "--provisional"], "warning");
}

#[test]
fn a_roll_call_may_have_a_dash_before_each_answer() {
    let text = "Иванов И.И. – за\nПетров П.П. – против\nКим А. – за\nЛи Б. – воздержался\nПак В. – за\n";
    assert_eq!(Election::of(&QUESTION, text).votes(&[]), "за 3, против 1");
}

#[test]
fn the_result_is_verified_against_the_text() {
    let election = Election::of(&PRESIDENT, PROTOCOL);
    election.says("certify a.csv --kind=president --date=1999-01-10 --out=result", "counted from a copy");
    election.says("verify result --inputs=result-election", "is verified");
    let kept = std::fs::read_dir(election.folder.path().join("result-election")).unwrap();
    assert!(kept.flatten().any(|file| std::fs::read_to_string(file.path()).is_ok_and(|text| text == PROTOCOL)));
}

#[test]
fn a_comma_in_a_signature_divides_no_cells() {
    let signed = "\nSigned: A. Moss, Secretary\nDate: January 10, 1999\n";
    let list = format!("Election of the chair\nDate: January 10, 1999\n\n{}{signed}", "Ash\nElm\nAsh\n".repeat(4));
    assert_eq!(Election::of(&CLUB, &list).certify(&[]).votes, "Ash 8, Elm 4");
    let table = format!("Ash\t4\nElm\t5\n{signed}");
    assert_eq!(Election::of(&CLUB, &table).answered("Is that right?", &["--reading", "1"]), "Ash 4, Elm 5");
}

#[test]
fn an_unknown_office_and_its_holder_are_no_vote() {
    let signed = "\nСынып жетекшісі: Сәрсенова Ж.Қ.\n";
    let list = format!("choice\n{}{signed}", "Диас\nӘлия\nДиас\n".repeat(4));
    assert_eq!(Election::of(&CLUB, &list).certify(&[]).votes, "Диас 8, Әлия 4");
    let table = format!("Кандидат,Дауыс саны\nДиас,8\nӘлия,4\n{signed}");
    assert_eq!(Election::of(&PRESIDENT, &table).votes(&[]), "Диас 8, Әлия 4");
}

#[test]
fn totals_with_a_unit_and_no_header_are_no_ballots() {
    Election::of(&QUESTION, "Yes,16 votes\nNo,8 votes\nAbstained,2\n").asks(&[], "leave only the numbers");
}
