//! The tables of a small body. Its few rows and low figures show little of what a column is.

use super::blocks::QUESTION;
use super::{CLUB, Election, MAJORITY, PRESIDENT, TWO_VOTES};

#[test]
fn first_numbers_in_any_order_name_the_places() {
    for header in ["Team", "Урна", "Отделение", "No.", "№"] {
        let table = format!("{header},Ash,Elm,Spoilt\n99,9,5,2\n265,3,9,3\n140,3,2,2\n");
        assert_eq!(Election::of(&CLUB, &table).votes(&[]), "Ash 15, Elm 16", "{header}");
    }
    let unknown = Election::of(&CLUB, "Lodge,Ash,Elm,Spoilt\n99,9,5,2\n265,3,9,3\n140,3,2,2\n");
    unknown.finds(&[], "if it has the numbers of the places, add --column station=Lodge");
    assert_eq!(unknown.votes(&["--column=station=Lodge"]), "Ash 15, Elm 16");
}

#[test]
fn a_column_before_the_voters_or_above_a_total_is_no_candidate() {
    let apart = Election::of(&MAJORITY, "Lodge,Eligible,Ash,Elm\n14,330,141,3\n");
    assert_eq!(apart.certify(&[]).votes, "Ash 141, Elm 3");
    let unheaded = ",Voters,Ann Ash,Bo Elm,Spoilt\n1,461,111,86,0\n2,529,119,98,0\nTotal,990,230,184,0\n";
    assert_eq!(Election::of(&MAJORITY, unheaded).votes(&[]), "Ann Ash 230, Bo Elm 184");
}

#[test]
fn a_society_may_choose_among_its_numbered_teams() {
    Election::of(&CLUB, "Team,Jury,Public\n1,30,20\n2,25,40\n3,10,12\n").asks(&[], "Are these votes?");
}

#[test]
fn the_total_of_school_years_is_not_added_to_them() {
    let election = Election::of(&QUESTION, "Year,Yes,No,Invalid\n7,2,3,0\n8,2,5,2\n9,1,2,3\nTotal,5,10,5\n");
    assert_eq!(election.answered("Is it their total?", &["--skip", "Year=Total"]), "No 10, Yes 5");
}

#[test]
fn candidates_with_few_votes_in_each_place_are_no_voters_who_give_points() {
    let by_rows = ["--column", "choice=Name", "--column", "votes=2-3"];
    let with_invalid = Election::of(&CLUB, "Name,North,South\nAsh,14,3\nElm,2,31\nInvalid,0,0\n");
    assert_eq!(with_invalid.answered("Are these votes?", &by_rows), "Ash 17, Elm 33");
    let by_ways = Election::of(&CLUB, "ФИО,Очно,Заочно\nИванов,4,20\nПетрова,35,28\nКим,0,24\n");
    assert_eq!(by_ways.answered("How should", &["--reading", "1"]), "Иванов 24, Ким 24, Петрова 63");
}

#[test]
fn where_nothing_tells_them_from_points_there_is_a_warning() {
    for table in
        ["Name,Hill,Lake\nAsh,4,3\nElm,1,4\nOak,9,0\n", "Name,Group A,Group B\nAnn Ash,4,3\nBo Elm,1,4\nCy Oak,9,0\n"]
    {
        let election = Election::of(&CLUB, table);
        election.finds(&[], "if each row is a candidate, add --column choice=1 --column votes=2-3");
        assert!(election.votes(&["--column=choice=1", "--column=votes=2-3"]).ends_with("Oak 9"));
    }
}

#[test]
fn the_age_of_a_voter_beside_marks_of_1_and_0_is_not_elected() {
    let marks = ["1,0,0", "0,1,0", "0,0,1", "0,0,1", "1,0,0", "0,0,1", "0,0,1", "0,1,0"];
    let rows = marks.iter().zip('A'..).zip([26, 39, 5, 4, 21, 1, 2, 9]);
    let rows: Vec<String> = rows.map(|((marks, name), years)| format!("{name}al Moor,{years},{marks}\n")).collect();
    let table = format!("Member,Years in club,Ann Ash,Bo Elm,Cy Oak\n{}", rows.concat());
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 2, Bo Elm 2, Cy Oak 4");
}

#[test]
fn stations_that_each_vote_one_way_are_no_ballots() {
    let rows = ["437,273,0,0,273", "438,0,51,0,51", "439,514,0,0,514", "440,0,37,0,37", "441,348,0,0,348"];
    let rows = ["Жер", "Тіл"].map(|question| rows.map(|row| format!("{question},{row}\n")).concat());
    let table = format!("сұрақ,учаске,иә,жоқ,жарамсыз,бюллетеньдер\n{}", rows.concat());
    let referendum = ["--kind=referendum", PRESIDENT[1], "--voters=2000"];
    assert_eq!(Election::of(&referendum, &table).certify(&[]).votes, "жоқ 176, иә 2270");
}

#[test]
fn initials_that_spell_an_abbreviation_do_not_hide_a_candidate() {
    for name in ["Петров П.П.", "Досанов Р.С.", "П. П. Петров"] {
        let table = format!("№,Иванов И.И.,Ким А.С.,{name}\n1,x,x,\n2,x,,x\n3,x,,x\n");
        let votes = Election::of(&TWO_VOTES, &table).votes(&[]);
        assert!(votes.contains(&format!("{name} 2")) && votes.contains("Иванов И.И. 3"), "{votes}");
    }
}

#[test]
fn a_unanimous_motion_does_not_hide_the_others_of_a_weighted_vote() {
    let rows = "Al Barton,1,For,Against\nBo Carton,4,For,For\nCy Darton,2,For,For\nDi Farton,2,For,Against\nEd Garton,6,For,Against\n";
    let election = Election::of(&QUESTION, &format!("Name,Votes,Budget,Roof repair\n{rows}"));
    let votes = election.answered("Is it a further motion?", &["--column", "voter=1", "--column", "weight=2"]);
    assert!(votes.starts_with("Against 9, For 21"), "{votes}");
}

#[test]
fn numbered_questions_are_added_up_over_numbered_branches() {
    for table in [
        "Branch,Question,For,Against\n1,1,6,12\n2,1,4,10\n1,2,12,0\n2,2,7,9\n",
        "Question,Branch,For,Against\n1,1,6,12\n1,2,4,10\n2,1,12,0\n2,2,7,9\n",
    ] {
        Election::of(&QUESTION, table).ends_in(&[], "Adopted: 1 of 2", "Against 31, For 29");
    }
}

#[test]
fn one_or_two_votes_for_and_against_are_no_ranks() {
    let table = "Question,Station,Yes,No\n1,1,1,0\n1,2,2,1\n2,1,1,2\n2,2,1,2\n";
    Election::of(&QUESTION, table).ends_in(&[], "Adopted: 1 of 2", "No 5, Yes 5");
}

#[test]
fn a_number_before_the_name_of_each_place_is_no_candidate() {
    let table = "Plot,Holder,Ash,Elm,Oak,Invalid\n1,Abbott,11,0,5,1\n3,Barnes,4,7,1,0\n17,Dawson,3,9,1,0\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 18, Elm 16, Oak 7");
}

#[test]
fn a_leader_who_stands_apart_gets_a_warning_although_it_trails_in_one_place() {
    let table = "Station,Ash,Elm,Oak,Invalid,Booths\n1,11,0,5,1,2\n2,4,7,1,0,14\n3,3,9,1,0,8\n";
    Election::of(&PRESIDENT, table).finds(&[], "--column none=Booths");
}

#[test]
fn a_total_with_the_votes_against_elects_nobody_unasked() {
    for [yes, no] in [["For", "Against"], ["Support", "Oppose"], ["Поддержали", "Не поддержали"]]
    {
        let table = format!("Candidate,{yes},{no},Total\nAnn Ash,16,3,19\nBo Elm,13,15,28\nCy Oak,12,4,16\n");
        let answer = ["--column", "choice=Candidate", "--column", &format!("votes={yes}"), "--column", "none=Total"];
        let votes = Election::of(&CLUB, &table).answered("Which column holds the votes?", &answer);
        assert_eq!(votes, "Ann Ash 16, Bo Elm 13, Cy Oak 12");
    }
}

#[test]
fn numbered_places_after_the_candidates_are_added_up_and_so_are_those_that_a_total_adds() {
    let numbered = "Кандидат;Урна 1;Урна 2\nКим А.Л.;12;3\nЦой М.Ю.;6;2\nНедействительных бюллетеней;1;0\n";
    assert_eq!(Election::of(&MAJORITY, numbered).votes(&[]), "Ким А.Л. 15, Цой М.Ю. 8");
    let named = |header: &str| format!("Candidate,{header},Total\nAnn Ash,6,1,2,9\nBo Elm,3,4,1,8\nCy Oak,2,0,4,6\n");
    assert_eq!(Election::of(&CLUB, &named("History,Classics,Philosophy")).votes(&[]), "Ann Ash 9, Bo Elm 8, Cy Oak 6");
    Election::of(&CLUB, &named("First,Second,Third")).asks(&[], "How should this table be read?");
}

#[test]
fn shares_weigh_the_ballots_although_their_header_explains_them() {
    let rows = "B. Abbott,40,Against\nE. Dawson,25,For\nB. Gallagher,10,Against\nL. Jarvis,10,For\nL. Mistry,5,For\n";
    let table = format!("Shareholder,Shares (one vote per share),Vote\n{rows}");
    Election::of(&QUESTION, &table).ends_in(&[], "is not adopted", "Against 50, For 40");
}

#[test]
fn marks_beside_voters_under_an_unknown_header_are_offered_as_ballots() {
    let marks =
        [";;+", ";+;", "+;;", "+;;", ";+;", ";;+", "+;;", ";+;", ";+;"].iter().zip('A'..).zip([8, 9, 10].repeat(3));
    let rows: Vec<String> = marks.map(|((marks, name), form)| format!("{name}al Moor;{form};{marks}\n")).collect();
    let election = Election::of(&CLUB, &format!("Scout;Troop;Ann Ash;Bo Elm;Cy Oak\n{}", rows.concat()));
    let answer = ["--column", "option=3-5", "--column", "none=2", "--column", "voter=1"];
    assert_eq!(election.answered("", &answer), "Ann Ash 3, Bo Elm 4, Cy Oak 2");
}

#[test]
fn a_zero_does_not_turn_the_votes_for_and_against_each_candidate_into_points() {
    for header in ["За,Против", "Кол-во,Стаж", "Результат,Против"] {
        let election = Election::of(&CLUB, &format!("ФИО,{header}\nИванов,0,17\nПетрова,10,2\nКим,7,3\n"));
        assert!(!election.certify(&[]).run.stdout.contains("points for"), "{header}");
    }
    let election = Election::of(&CLUB, "ФИО,За,Против\nИванов,0,17\nПетрова,10,2\nКим,7,3\n");
    assert_eq!(election.answered("How should", &["--reading", "1"]), "Иванов 0, Ким 7, Петрова 10");
}

#[test]
fn a_count_that_would_be_elected_gets_a_warning_with_its_own_column() {
    let election = Election::of(&PRESIDENT, "Name,Count,Service,Spoilt\nAsh,5,2,4\nElm,246,5,4\nOak,165,4,4\n");
    election.finds(&[], "if each row is a candidate, add --column choice=1 --column votes=2.");
    assert_eq!(election.certify(&["--column=choice=1", "--column=votes=2"]).votes, "Ash 5, Elm 246, Oak 165");
}
