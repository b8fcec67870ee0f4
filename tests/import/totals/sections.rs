//! Several votes in one table, each below its heading.

use super::blocks::QUESTION;
use super::{CLUB, DEPUTIES, Election};

const VOTES: &str = "Ann Ash 43, Bo Elm 52, Cy Oak 40, Di Yew 6";
const ONE_VOTE: &str = "are added up; if they are different votes, add --column contest=file";

/// Two groups of candidates in each layout, below these headings.
fn layouts([one, other]: [&str; 2]) -> [String; 4] {
    let [first, second] = ["Ann Ash,43\nBo Elm,52\n", "Cy Oak,40\nDi Yew,6\n"];
    let numbered = ["1,Ann Ash,43,45.3\n2,Bo Elm,52,54.7\n", "1,Cy Oak,40,87.0\n2,Di Yew,6,13.0\n"];
    [
        format!("Candidate,Votes\n{one},\n{first}{other},\n{second}"),
        format!("No.,Candidate,Votes,%\n,{one},,\n{},{other},,\n{}", numbered[0], numbered[1]),
        format!("No.,Candidate,Votes,%\n,{one},,\n{},,,\n,{other},,\n{}", numbered[0], numbered[1]),
        format!(",{one},,\nNo.,Candidate,Votes,%\n{},{other},,\nNo.,Candidate,Votes,%\n{}", numbered[0], numbered[1]),
    ]
}

#[test]
fn each_office_elects_its_own() {
    for headings in [
        ["Election of the chair", "Election of the secretary"],
        ["Выборы председателя", "Выборы секретаря"],
        ["1. Chair", "2. Secretary"],
        ["For Chair:", "For Secretary:"],
    ] {
        for table in layouts(headings) {
            let result = Election::of(&CLUB, &table).certify(&[]);
            assert!(
                result.votes == VOTES && result.run.stdout.contains("Cy Oak is elected"),
                "{table}{}",
                result.run.said()
            );
        }
    }
}

#[test]
fn a_heading_with_a_word_for_an_election_is_a_question() {
    let election = Election::of(&CLUB, &layouts(["Выборы ревизора", "Выборы старосты"])[1]);
    election.asks(&[], "parts of one vote");
    election.ends_in(&["--column=contest=file"], "Cy Oak is elected", VOTES);
}

#[test]
fn unknown_headings_get_a_warning() {
    for table in layouts(["Captain", "Coach"]) {
        let election = Election::of(&CLUB, &table);
        election.finds(&[], ONE_VOTE);
        election.ends_in(&["--column=contest=file"], "Cy Oak is elected", VOTES);
    }
}

#[test]
fn under_the_law_headings_above_other_candidates_are_a_question() {
    let election = Election::of(&DEPUTIES, &layouts(["Northern", "Southern"])[1]);
    election.asks(&[], "“Northern”, “Southern”. Are they parts of one vote?");
    election.ends_in(&["--column=contest=file"], "2 of 2 constituencies", VOTES);
    assert_eq!(election.certify(&["--skip=Candidate=Northern", "--skip=Candidate=Southern"]).votes, VOTES);
}

#[test]
fn an_unknown_column_of_constituencies_gets_a_warning() {
    let election =
        Election::of(&DEPUTIES, "ИО,ФИО,Голосов\nСевер,Ann Ash,43\nСевер,Bo Elm,52\nЮг,Cy Oak,40\nЮг,Di Yew,6\n");
    election.finds(&[], "add --column constituency=1");
    election.ends_in(&["--column=constituency=1"], "2 of 2 constituencies", VOTES);
}

#[test]
fn headings_that_are_worded_as_motions_are_not_added_up_unasked() {
    for (table, answer) in [
        ("№,Ответ,Голосов\nОб отчёте,,\n1,За,41\n2,Против,51\nО взносах,,\n1,За,58\n2,Против,1\n", "contest=file"),
        (
            "Об отчёте,,\nУчасток,За,Против\n1,40,50\n2,1,1\n,,\nО взносах,,\nУчасток,За,Против\n1,50,1\n2,8,0\n",
            "contest=title",
        ),
    ] {
        assert_eq!(Election::of(&QUESTION, table).answered("of one vote?", &["--column", answer]), "За 99, Против 52");
    }
}

#[test]
fn offices_above_the_columns_need_not_have_as_many_votes() {
    let rows = "1,40,50,4,6\n2,3,2,16,0\n";
    for header in [
        ",Chair,,Secretary,\nStation,Ann Ash,Bo Elm,Cy Oak,Di Yew",
        "Station,Chair / Ann Ash,Chair / Bo Elm,Secretary / Cy Oak,Secretary / Di Yew",
    ] {
        let said = Election::of(&CLUB, &format!("{header}\n{rows}")).certify(&[]).run.said();
        assert!(said.contains("Cy Oak is elected"), "{said}");
    }
    Election::of(&CLUB, &format!(",Captain,,Coach,\nStation,Ann Ash,Bo Elm,Cy Oak,Di Yew\n{rows}"))
        .finds(&[], "if each heads a vote of its own");
}

#[test]
fn an_office_among_ballots_heads_those_with_other_names() {
    let [first, second] = ["Ann Ash\nBo Elm\nAnn Ash\nAnn Ash\nBo Elm\n", "Cy Oak\nDi Yew\nCy Oak\nCy Oak\n"];
    for table in [
        format!("Candidate\nChair\n{first}Secretary\n{second}"),
        format!("Chair\nName\n{first}Secretary\nName\n{second}"),
    ] {
        Election::of(&CLUB, &table).ends_in(&[], "Cy Oak is elected", "Ann Ash 3, Bo Elm 2, Cy Oak 3, Di Yew 1");
    }
    let election = Election::of(&CLUB, &format!("Candidate\nCaptain\n{first}{first}Coach\n{second}{second}Di Yew\n"));
    election.asks(&[], "below “Coach” those of another vote");
}

#[test]
fn sorted_piles_are_one_vote() {
    let table = "Votes of pile one\nAnn Ash\nAnn Ash\nAnn Ash\nVotes of pile two\nBo Elm\nBo Elm\n";
    let said = Election::of(&CLUB, table).certify(&[]).run.said();
    assert!(!said.contains("Bo Elm is elected"), "{said}");
}
