//! A roll call has one vote for each member, however it is laid out.

use super::Election;
use super::blocks::QUESTION;

const ACROSS: &str = "Motion,Ann Ash,Bo Elm,Cy Oak,Di Fir,Ed Yew,Result\n\
                      Renew the lease,Aye,Aye,Nay,Aye,Absent,Approved\nSell the bus,Nay,Aye,Nay,Abstain,Absent,Rejected\n";
const DIVISION: &str = "For,Against,Abstained\nAnn Ash,Di Fir,Flo Box\nBo Elm,Ed Yew,\nCy Oak,,\n";

#[test]
fn members_may_have_a_column_each() {
    let election = Election::of(&QUESTION, ACROSS);
    election.asks(&[], "--column voter=2-6");
    election.ends_in(&["--strict", "--column=voter=2-6"], "“Sell the bus” is not adopted", "Aye 4, Nay 3");
}

#[test]
fn a_mistyped_answer_or_a_motion_twice_is_not_certified() {
    for (table, text) in [
        (ACROSS.replace("Abstain", "Agianst"), "Agianst"),
        (ACROSS.replace("Sell the bus", "Renew the lease"), "a.csv"),
    ] {
        Election::of(&QUESTION, &table).stops(&["--column=voter=2-6"], text);
    }
}

#[test]
fn members_may_be_listed_under_their_answers() {
    for end in ["", "3,2,1\n", "Motion Carried,,\n"] {
        let election = Election::of(&QUESTION, &format!("{DIVISION}{end}"));
        assert_eq!(election.answered("each name under", &["--column", "voter=1-3"]), "Against 2, For 3");
    }
}

#[test]
fn a_division_that_contradicts_itself_or_has_two_names_in_a_cell_is_not_certified() {
    for table in [
        format!("{DIVISION}3,4,1\n"),
        DIVISION.replace("Ed Yew", "Ann Ash"),
        DIVISION.replace("Ed Yew", "Ed Yew and Jo Hill"),
    ] {
        Election::of(&QUESTION, &table).stops(&["--column=voter=1-3"], "error");
    }
}

#[test]
fn names_under_answers_do_not_displace_the_results() {
    let sheets = [("Results", "Choice,Votes\nFor,31\nAgainst,52\n"), ("Speakers", DIVISION)];
    Election::of_sheets(&QUESTION, &sheets).ends_in(&[], "looks like a roll call", "Against 52, For 31");
}

#[test]
fn a_mark_for_abstaining_is_a_blank_ballot() {
    let marks = ["V,,,,V,", "V,,,,,V", ",V,,V,,", ",,V,,V,"].repeat(6);
    let rows =
        marks.iter().zip('а'..).zip(1..).map(|((marks, letter), flat)| format!("{flat},Ким{letter} Олег,{marks}\n"));
    let head =
        "Кв.,ФИО собственника,1. Кровля,,,2. Шлагбаум,,\n,,За,Против,Воздержался,За,Против,Воздержался\n".to_owned();
    Election::of(&QUESTION, &rows.fold(head, |text, row| text + &row)).ends_in(&[], "1 of 2", "За 18, Против 18");
}

#[test]
fn an_absent_deputy_has_no_ballot_beside_a_constituency_or_a_party() {
    let votes = ["За", "Против", "Отсутствовал", "За", "Отсутствовал", "За"];
    let names = ["Ким А.", "Ли Б.", "Пак В.", "Цой Г.", "Орлов Д.", "Юсупова Е."];
    for (header, cells) in [
        ("Округ", ["№ 1", "№ 2", "№ 3", "№ 4", "№ 5", "№ 6"]),
        ("Партия", ["Ауыл", "Аманат", "Ауыл", "Ауыл", "Аманат", "Аманат"]),
    ] {
        let rows = (0..6).map(|at| format!("{},{},{},{}\n", at + 1, names[at], cells[at], votes[at]));
        let table = rows.fold(format!("№,ФИО,{header},Голос\n"), |all, row| all + &row);
        assert_eq!(Election::of(&QUESTION, &table).votes(&["--expect=ballots=4"]), "За 3, Против 1", "{header}");
    }
}

#[test]
fn the_sums_below_the_members_and_their_constituencies_are_no_blank_ballots() {
    let row = |(initial, at): (char, usize)| format!("{at};Ким {initial}.;{at};{}\n", ["За", "Против", "За"][at % 3]);
    let rows: Vec<String> = ('А'..='М').take(12).zip(1..).map(row).collect();
    let table = format!(
        "№;Депутат;Округ;Результат голосования\n{}13;Ли Б.;13;Отсутствует\n;;;\n;За;8;\n;Против;4;\n",
        rows.concat()
    );
    assert_eq!(Election::of(&QUESTION, &table).votes(&["--expect=ballots=12"]), "За 8, Против 4");
}
