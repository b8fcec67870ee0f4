//! What a declaration of results has around its votes: voters above them, and turnout and majority below.

use super::blocks::QUESTION;
use super::{CLUB, DEPUTIES, Election, LISTS, PRESIDENT, SENATE};

const TABLE: &str = "Candidate,Votes\nAnn Ash,59\nBo Elm,22\nCy Oak,16\nInvalid,2\n";
const VOTES: &str = "Ann Ash 59, Bo Elm 22, Cy Oak 16";

#[test]
fn lines_that_follow_from_the_votes_are_no_candidates() {
    for lines in [
        "Turnout,80.2%\nMajority,37",
        "Явка,0.719\nОтрыв от второго места,37",
        "Votes needed to win,50",
        "Сайланды,Ann Ash",
    ] {
        assert_eq!(Election::of(&PRESIDENT, &format!("{TABLE}{lines}\n")).votes(&[]), VOTES, "{lines}");
    }
}

#[test]
fn the_threshold_is_no_party() {
    let table = "Партия;Голосов\nНива;610\nРодник;390\nНедействительные;9\nПроходной барьер, %;7\n";
    assert_eq!(Election::of(&LISTS, table).votes(&[]), "Нива 610, Родник 390");
}

#[test]
fn a_choice_may_be_called_like_a_lead() {
    let roof = "Choice,Votes\nCopper,30\nSlate,20\nLead,10\n";
    assert_eq!(Election::of(&CLUB, roof).votes(&[]), "Copper 30, Lead 10, Slate 20");
    let rules = Election::of(&CLUB, "Choice,Votes\nConsensus,10\nUnanimity,12\nAbsolute majority,14\n");
    rules.finds(&[], "“Absolute majority” is not counted as votes");
    let paper = ["--candidates=Consensus,Unanimity,Absolute majority"];
    assert_eq!(rules.votes(&paper), "Absolute majority 14, Consensus 10, Unanimity 12");
}

#[test]
fn lines_may_stand_in_the_column_of_parties() {
    let table = "Party,Candidate,Votes\nRed,Ann Ash,59\nBlue,Bo Elm,22\nGreen,Cy Oak,16\nRejected ballots,,2\nMajority,,37\nTurnout,,99\n";
    assert_eq!(Election::of(&DEPUTIES, table).votes(&["--expect=ballots=99,invalid=2"]), VOTES);
}

#[test]
fn a_quorum_takes_the_electors_above_the_table() {
    let table = "Number of electors,120,,\n,,,\nCandidate,Box 1,Box 2,Total\nAnn Ash,30,29,59\nBo Elm,10,12,22\nCy Oak,9,7,16\nInvalid,1,1,2\n";
    Election::of(&SENATE, table).ends_in(&[], "Ann Ash is elected", VOTES);
}

#[test]
fn a_quorum_takes_the_ballots_above_the_table() {
    let table = "Registered voters: 100,\nBallots cast: 55,\n,\nChoice,Votes\nYes,30\nNo,10\n";
    for options in [&["--quorum=50"][..], &["--quorum=50", "--voters=100"]] {
        Election::of(&QUESTION, table).ends_in(options, "55 of 100 voters took part", "No 10, Yes 30");
    }
    let run = Election::of(&QUESTION, &format!("Added on the day: 30,\n{table}")).certify(&["--quorum=50"]).run;
    assert_eq!(run.code, Some(3), "{}", run.said());
}

#[test]
fn initials_are_asked_about_beside_a_paper_with_parties() {
    let election = Election::of(&PRESIDENT, "Candidate,Votes\nAsh A.,59\nElm B.,22\n");
    election.and("--candidates=paper.csv", "name,party\nAsh Ann,Red\nElm Bo,Blue\n").asks(&[], "Ash A.=Ash Ann");
}

#[test]
fn the_table_below_the_voters_may_have_any_usual_header() {
    let table = "Общее число выборщиков;70;\nНедействительных бюллетеней;4;\n;;\nКандидат;Цифрами;Прописью\nКим О.;41;сорок один\nЛи В.;23;двадцать три\n";
    assert_eq!(Election::of(&SENATE, table).votes(&[]), "Ким О. 41, Ли В. 23");
    let table = ";Число избирателей;900\n;Число недействительных бюллетеней;5\n\n№;Наименование политической партии;Число голосов;%\n1;Нива;410;64,06\n2;Родник;230;35,94\n";
    assert_eq!(Election::of(&LISTS, table).votes(&[]), "Нива 410, Родник 230");
}

#[test]
fn votes_in_favour_of_no_are_against() {
    let table = "Choice,Votes\nVotes cast in favour of YES,28\nVotes cast in favour of NO,31\n";
    Election::of(&QUESTION, table).says("tally a.csv --rule=question", "not adopted: 28 of 59");
}

#[test]
fn the_ballots_issued_show_that_blank_ones_are_not_among_the_invalid() {
    let table = "Station,Ash,Elm,Spoilt papers,Blank papers,Ballots issued\n1,30,20,2,1,53\n2,25,21,3,2,51\n";
    let all = "--expect=ballots=104";
    assert_eq!(Election::of(&CLUB, table).votes(&[all]), "Ash 55, Elm 41, issued 104");
}

#[test]
fn the_wording_of_the_question_is_neither_a_header_nor_a_choice() {
    for head in ["Question,Shall we sell the hall?\nEligible voters,90", "Eligible voters,90\nMotion: Sell the hall,"] {
        let table = format!("{head}\nFor,53\nAgainst,18\nAbstained,8\nSpoilt,1\n");
        assert_eq!(Election::of(&QUESTION, &table).votes(&["--expect=ballots=80"]), "Against 18, For 53");
    }
}
