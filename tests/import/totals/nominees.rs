//! Tables with a row for each candidate, under headers that do not say where the votes are.

use super::blocks::QUESTION;
use super::{CLUB, Election, PRESIDENT};

#[test]
fn a_row_of_invalid_ballots_or_a_total_shows_the_votes() {
    for table in [
        "No.,Name,Result\n1,Ash,23\n2,Elm,11\n,Spoilt,1\n",
        "Name,All sites\nAsh,23\nElm,11\nVoid papers,1\nTotal,35\n",
        "ФИО,Результат\nAsh,23\nElm,11\nВсего,34\n",
        "Nominee,Count,%\nAsh,23,67.6%\nElm,11,32.4%\n",
        "Name,Polling station 1,Polling station 2\nAsh,13,10\nElm,11,0\n",
        "Nominee,School,Depot,Total\nAsh,13,10,23\nElm,11,0,11\n",
    ] {
        assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ash 23, Elm 11", "{table}");
    }
}

#[test]
fn names_with_figures_and_nothing_else_are_a_question() {
    for table in ["Name,Result\nAsh,23\nElm,11\n", "Candidate,Age\nAsh,63\nElm,41\n"] {
        Election::of(&CLUB, table).asks(&[], "--");
    }
}

#[test]
fn the_same_rows_in_each_file_are_no_ballots() {
    let file = |ash, elm| format!("№,Кандидат,Нәтиже\n1,Ash,{ash}\n2,Elm,{elm}\n,Жарамсыз бюллетень,3\n");
    let files = [("Ауыл.csv", &*file(263, 356)), ("Орталық.csv", &file(24, 272)), ("Депо.csv", &file(72, 176))];
    Election::of_files(&PRESIDENT, &files).ends_in(&[], "Elm is elected", "Ash 359, Elm 804");
}

#[test]
fn a_question_about_several_files_offers_their_votes() {
    let files =
        [("Box 1.csv", "Name,Count\nAsh,2\nElm,7\nOak,2\n"), ("Box 2.csv", "Name,Count\nAsh,5\nElm,11\nOak,11\n")];
    let votes =
        Election::of_files(&PRESIDENT, &files).answered("", &["--column", "choice=Name", "--column", "votes=Count"]);
    assert_eq!(votes, "Ash 7, Elm 18, Oak 13");
}

#[test]
fn a_party_beside_a_surname_is_not_elected() {
    let election =
        Election::of(&CLUB, "No.,Name,Party,Votes\n1,Ash,Red,9\n2,Elm,Blue,6\n,Spoiled ballots,,2\n,Total,,17\n");
    election.ends_in(&["--expect=invalid=2"], "Ash is elected", "Ash 9, Elm 6");
}

#[test]
fn the_numbers_of_boxes_after_those_of_the_rows_are_no_votes() {
    let table = "№,Урна,Ann Ash,Bo Elm\n1,101,17,32\n2,102,7,38\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ann Ash 24, Bo Elm 70");
}

#[test]
fn votes_beside_ones_and_zeros_are_not_passed_over_in_silence() {
    let election = Election::of(&CLUB, "No.,Ash,Elm,Oak,Invalid\n5,7,0,1,0\n6,7,0,1,0\n");
    election.finds(&[], "to count it, add --column option=2-4");
    election.ends_in(&["--column=option=2-4"], "Ash is elected", "Ash 14, Elm 0, Oak 2");
}

#[test]
fn answers_with_their_votes_need_no_question() {
    for table in ["For,Against,Abstain\n30,12,3\n", "Всего по списку,50\nFor,30\nAgainst,12\nAbstain,3\n"]
    {
        assert_eq!(Election::of(&QUESTION, table).votes(&[]), "Against 12, For 30", "{table}");
    }
}

#[test]
fn answers_with_a_column_for_each_unit_are_no_ballots() {
    let election = Election::of(&QUESTION, ",Unit A,Unit B\nFor,167,66\nAgainst,100,20\nAbstain,3,4\n");
    let all = ["--column", "choice=1", "--column", "votes=2-3"];
    assert_eq!(election.answered("Which column holds the votes?", &all), "Against 120, For 233");
}

#[test]
fn one_row_for_each_answer_is_not_one_ballot_for_each() {
    for table in [
        "Answer,Number\nFor,5\nAgainst,2 (Ash and Elm)\nAbstained,1 (Oak)\n",
        "For,5\nAgainst,2 (Ash and Elm)\nAbstained,1 (Oak)\n",
        "За,единогласно\nПротив,нет\nВоздержались,нет\n",
        "За – единогласно\nПротив –\nВоздержались –\n",
        "Vote,Area\nFor,1200.5\nAgainst,300.25\n",
        "Vote,Hands\nFor,2\nAgainst,1\n",
    ] {
        Election::of(&QUESTION, table).asks(&[], "Which column holds the votes?");
    }
    let ballots = Election::of(&QUESTION, "Vote,Area\nFor,1200.5\nAgainst,300.25\n");
    assert_eq!(ballots.votes(&["--column=choice=1", "--column=none=2"]), "Against 1, For 1");
    assert_eq!(Election::of(&QUESTION, "Partner,Vote\nAnn Ash,For\nBo Elm,Against\n").votes(&[]), "Against 1, For 1");
}

#[test]
fn expenses_with_their_total_are_not_added_to_the_votes() {
    let votes = Election::of(&CLUB, "Candidate,Votes\nAnn Ash,52\nBo Elm,40\n");
    let both = votes.and("b.csv", "Candidate,Expenses\nAnn Ash,300\nBo Elm,900\nTotal,1200\n");
    both.asks(&[], "Are these votes?");
}

#[test]
fn a_remark_beside_a_figure_drops_no_column_in_silence() {
    for (kind, table) in [
        (&CLUB[..], "Ash,Elm,Oak,Spoilt\n10,20,30 (elected),1\n"),
        (&CLUB, "Station,Cy Oak,Ann Ash,Bo Elm,Spoilt\n1,9*,4,5,2\n2,8*,4,2,1\n"),
        (&CLUB, "Oak,Ash,Elm,Spoilt\n30 (elected),10,20,1\n"),
        (&CLUB, "Station,Ash,Elm,Oak\n1,+58,20,3\n2,+40,10,5\n"),
        (&CLUB, "Station,Ash,Elm,Oak,Spoilt\n1,20,3,3O,1\n2,10,5,4O,2\n"),
        (&QUESTION, "Answer,Room 1,Room 2\nYes,2,18\nNo,58 (recount),10\n"),
        (&QUESTION, "1,Yes,49!\n1,No,33\n2,Yes,16!\n2,No,26\n"),
    ] {
        Election::of(kind, table).asks(&[], "among its figures");
    }
    Election::of(&CLUB, ",Station 1,Station 2,Station 3\nAsh,6 votes,41 votes,45 votes\nOak,2,19,33\nSpoilt,1,3,1\n")
        .asks(&[], "the header, and not");
    Election::of(&CLUB, "Candidate,Votes,Postal\nAnn Ash,20,9 (late)\nBo Elm,22,3\n").finds(&[], "among its figures");
    for table in [
        "For,Against\n1,5 (recount)\n",
        "Room,Yes,No,Spoilt\n1,8,17 votes,0\n",
        "Vote,Room 1\nYes,13\nNo,(39)\nSpoilt,2\n",
    ] {
        Election::of(&QUESTION, table).asks(&[], "leave only the numbers");
    }
}
