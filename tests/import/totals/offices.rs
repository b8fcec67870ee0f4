//! A society's typed ballots and totals, with what stands beside the votes for its offices.

use super::blocks::QUESTION;
use super::{CLUB, Election};

/// Numbered ballots that have each of the `rows` four times.
fn ballots(header: &str, rows: &[&str]) -> String {
    let rows = rows.repeat(4).into_iter().zip(1..).map(|(row, number)| format!("{number},{row}\n"));
    [format!("Ballot,{header}\n")].into_iter().chain(rows).collect()
}

#[test]
fn a_ballot_that_is_empty_in_all_votes_is_blank_in_each() {
    for header in ["Chair,Secretary", "Выборы председателя,Выборы секретаря"] {
        let election = Election::of(&CLUB, &ballots(header, &["Ann,Cy", ",", "Ann,Di", "Bob,Cy"]));
        assert_eq!(election.votes(&["--expect=invalid=4"]), "Ann 8, Bob 4, Cy 8, Di 4");
    }
}

#[test]
fn the_branch_of_the_voter_is_not_elected() {
    let election = Election::of(&CLUB, &ballots("Branch,President", &["North,Ann", "South,Ann", "North,Bob"]));
    election.ends_in(&[], "Ann is elected", "Ann 8, Bob 4");
}

#[test]
fn one_name_on_all_ballots_is_not_dropped_in_silence() {
    let election = Election::of(&CLUB, &ballots("Chair,Librarian", &["Ann,Cy", "Ann,Cy", "Bob,Cy"]));
    election.finds(&[], "--column choice=2-3");
    election.ends_in(&["--column=choice=2-3"], "Cy is elected", "Ann 8, Bob 4, Cy 12");
}

#[test]
fn a_footnote_does_not_join_two_offices() {
    let rows =
        ["Председатель,Ann", "Председатель,Ann", "Председатель,Bob", "Секретарь,Cy", "Секретарь*,Cy", "Секретарь,Di"];
    Election::of(&CLUB, &ballots("Должность,Выбор", &rows)).ends_in(&[], "Cy is elected", "Ann 8, Bob 4, Cy 8, Di 4");
}

#[test]
fn an_office_in_two_languages_is_a_question() {
    let table = "Office,Candidate,Votes\nTreasurer,Ann,30\nTreasurer,Bob,41\nКазначей,Ann,25\nКазначей,Bob,4\n";
    Election::of(&CLUB, table).asks(&[], "one vote?");
}

#[test]
fn neither_a_last_comma_in_the_header_nor_a_line_of_dashes_changes_the_ballots() {
    let [hall, club] = ["Hall", "Club"].map(|at| format!("{at},Ann\n{at},Bob\n{at},-\n{at},Ann\n").repeat(3));
    for table in [format!("station,choice,\n{hall}{club}"), format!("station,choice\n{hall}-----,\n{club}")] {
        Election::of(&CLUB, &table).ends_in(&["--expect=invalid=6"], "Ann is elected", "Ann 12, Bob 6");
    }
}

#[test]
fn each_member_of_a_roll_call_may_have_a_plot() {
    let table = "№ участка,ФИО члена товарищества,1. Утвердить смету,2. Повысить взносы\n12,Абенов В.И.,за,против\n\
                 7,Ким Т.П.,за,против\n31,Орлов А.А.,против,за\n4,Седов С.С.,за,за\n9,Шубин П.П.,за,против\n";
    Election::of(&QUESTION, table).ends_in(&[], "adopted", "за 6, против 4");
}

#[test]
fn the_ballots_show_which_lines_are_invalid() {
    for table in [
        "Station,Ballots issued,Ann Ash,Bo Elm,Spoilt,Blank\nHall,212,140,64,6,2\n",
        "Station,Members,Ann Ash,Bo Elm,Spoilt,Blank,Papers returned,Did not vote\nHall,123,70,35,2,1,108,15\nClub,130,70,29,4,1,104,26\n",
    ] {
        assert!(Election::of(&CLUB, table).votes(&["--expect=invalid=8"]).starts_with("Ann Ash 140, Bo Elm 64"));
    }
}

#[test]
fn a_total_or_the_members_under_a_bare_word_are_a_question() {
    for (table, question) in [
        ("Station,Ann Ash,Bo Elm,Cy Oak,Roll\n101,356,140,36,1056\n102,371,163,10,1071\n", "unlike the candidates"),
        ("Candidate,Votes\nKazakhstan,2128\nAnn Ash,1437\nBo Elm,691\n", "unlike the candidates"),
        ("Station,Ann Ash,Bo Elm,Cy Oak\n101,304,167,25\nПо району,304,167,25\n", "once more"),
    ] {
        Election::of(&CLUB, table).asks(&[], question);
    }
}

#[test]
fn rows_that_repeat_may_be_weighted_ballots() {
    let rows = "101,10,Ann\n101,2,Ann\n101,5,Bob\n102,3,Bob\n102,7,Ann\n".repeat(8);
    let election = Election::of(&CLUB, &format!("Station,Votes,Candidate\n{rows}"));
    election.stops(&[], "--column weight=2");
    election.ends_in(&["--column=weight=2"], "Ann is elected", "Ann 152, Bob 64");
}

#[test]
fn an_invalid_ballot_is_not_taken_for_the_last_of_its_voter() {
    let table = "Email,Chair,Valid\na@x.example,Ann,no\nb@x.example,Ann,no\na@x.example,Ann,yes\nb@x.example,Ann,yes\n\
                 c@x.example,Ann,yes\nd@x.example,Bob,yes\ne@x.example,Bob,yes\n";
    let election = Election::of(&CLUB, table);
    election.ends_in(&["--column=status=3", "--keep=last"], "Ann is elected", "Ann 3, Bob 2");
    election.ends_in(&["--column=status=3", "--keep=first"], "Bob is elected", "Ann 1, Bob 2");

    // An election that was stored without the key keeps its result.
    election.says(&format!("certify a.csv {} --column=status=3 --keep=last --out=r", CLUB.join(" ")), "Ann is elected");
    let stored = election.folder.path().join("r-election/election.toml");
    std::fs::write(&stored, std::fs::read_to_string(&stored).unwrap().replace("revision = 2", "")).unwrap();
    election.says("certify r-election --out=stored", "Bob is elected");
}

#[test]
fn a_status_makes_a_ranked_ballot_invalid() {
    let rows = [("Ann,Bob,valid", 4), ("Bob,Cy,valid", 3), ("Bob,Ann,invalid", 2)];
    let rows = rows.map(|(row, times)| format!("1999-01-10 10:00,{row}\n").repeat(times)).concat();
    let kind = ["--rule=instant-runoff", "--date=1999-01-10", "--column=status=4"];
    Election::of(&kind, &format!("Timestamp,Rank 1,Rank 2,Status\n{rows}")).ends_in(
        &[],
        "Ann is elected",
        "Ann 4, Bob 3, Cy 0",
    );
}

#[test]
fn an_unknown_ruling_gets_a_warning() {
    let table = "Ballot,Choice,Valid\n1,Ann,yes\n2,Ann,torn\n3,Ann,torn\n4,Bob,yes\n5,Bob,yes\n6,Bob,no\n";
    Election::of(&CLUB, table).finds(&[], "--invalid torn");
    assert_eq!(Election::of(&CLUB, table).votes(&["--invalid=torn"]), "Ann 1, Bob 2");
}

#[test]
fn empty_ballots_at_the_end_of_a_list_get_a_warning() {
    let table = "Ballot,Chair,Secretary\n1,Ann,Cy\n2,Ann,Cy\n3,Ann,Di\n4,Bob,Cy\n5,Bob,Di\n6,,\n7,,\n";
    Election::of(&CLUB, table).finds(&[], "are not counted (2)");
}

#[test]
fn a_signature_is_no_mark() {
    let rows: Vec<_> = (1..=30).map(|flat| format!("{flat},{},+\n", if flat % 3 == 0 { ",V" } else { "V," })).collect();
    let table = format!("Кв.,За,Против,Подпись\n{}", rows.concat());
    assert_eq!(Election::of(&["--rule=question", "--date=2026-01-10"], &table).votes(&[]), "За 20, Против 10");
}
