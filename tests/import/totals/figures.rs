//! Which figures of a small table of totals are the votes.

use super::blocks::QUESTION;
use super::{Election, MAJORITY};

fn table(headers: &str) -> Election {
    Election::of(&MAJORITY, &format!("{headers}\nAnn Ash,30,2\nBo Elm,27,9\n"))
}

#[test]
fn a_number_beside_each_answer_is_no_ballot_number() {
    for header in ["Choice,Number", "Vote,No.", "Ответ,Бюллетени"] {
        let election = Election::of(&QUESTION, &format!("{header}\nYes,30\nNo,20\n"));
        let votes = election.answered("Which column", &["--column", "choice=1", "--column", "votes=2"]);
        assert_eq!(votes, "No 20, Yes 30");
    }
    Election::of(&QUESTION, "No.,Vote\n30,Yes\n20,No\n").finds(&[], "add --column choice=2 --column votes=1");
}

#[test]
fn the_ballots_of_each_answer_are_its_votes() {
    assert_eq!(Election::of(&QUESTION, "Choice,Ballots\nYes,30\nNo,20\n").votes(&[]), "No 20, Yes 30");
}

#[test]
fn the_hall_is_a_way_of_voting() {
    assert_eq!(table("Member,Hall,Postal").votes(&[]), "Ann Ash 32, Bo Elm 36");
}

#[test]
fn postal_votes_do_not_decide_alone() {
    for headers in ["Candidate,Present,Postal", "Candidate,Show of hands,Online votes", "Кандидат,Очно,Заочные голоса"]
    {
        let votes = table(headers).answered("Which columns", &["--column", "choice=1", "--column", "votes=2-3"]);
        assert_eq!(votes, "Ann Ash 32, Bo Elm 36");
    }
}

#[test]
fn further_figures_that_would_decide_get_a_warning() {
    for header in ["Proxies", "Late"] {
        table(&format!("Candidate,Votes,{header}")).finds(&[], "add --column choice=1 --column votes=2-3");
    }
    let again = "Candidate,Votes,Revote\nAnn Ash,30,28\nBo Elm,27,29\n";
    Election::of(&MAJORITY, again).finds(&[], "a later count");
}

#[test]
fn a_part_is_not_added_to_its_whole() {
    let election =
        Election::of(&MAJORITY, "Candidate,Hall,Postal,incl. proxies\nAsh,43,5,5\nElm,19,15,11\nOak,3,9,7\n");
    let votes = election.answered("Which columns", &["--column", "choice=1", "--column", "votes=2-3"]);
    assert_eq!(votes, "Ash 48, Elm 34, Oak 12");
}

#[test]
fn people_in_the_rows_may_be_the_candidates() {
    let totals = "Name,Votes,North,South\nAnn Ash,41,27,14\nBo Elm,52,36,16\nCy Oak,50,23,27\n";
    let points = "Name,North,South\nAnn Ash,37,0\nBo Elm,0,30\nCy Oak,28,0\n";
    for sheet in [totals, points] {
        Election::of(&MAJORITY, sheet).finds(&[], "if each row is a candidate, add --column choice=1");
    }
}

#[test]
fn a_verb_among_surnames_gets_a_warning() {
    let with = |label| Election::of(&MAJORITY, &format!("Name,Votes\n{label},120\nAsh,48\nElm,30\nOak,11\n"));
    for label in ["Printed", "Изготовлено", "Келмегендер"] {
        with(label).finds(&[], "if it is a line of the protocol");
    }
    assert_eq!(with("Mohammed").votes(&[]), "Ash 48, Elm 30, Mohammed 120, Oak 11");
}

#[test]
fn anybody_may_sign_below_the_table() {
    let sheet = "Candidate,Votes\nAnn Ash,49\nBo Elm,50\n,\nWitness:,J. Hart\n";
    assert_eq!(Election::of(&MAJORITY, sheet).votes(&[]), "Ann Ash 49, Bo Elm 50");
    Election::of(&MAJORITY, &sheet.replace("Witness", "Write-in")).stops(&[], "not a whole number");
}

#[test]
fn a_vote_may_be_wholly_online() {
    let sheet = "Candidate,Online votes,Rank\nAnn Ash,30,1\nBo Elm,17,2\n";
    assert_eq!(Election::of(&MAJORITY, sheet).votes(&[]), "Ann Ash 30, Bo Elm 17");
}

#[test]
fn figures_that_differ_by_candidate_do_not_count_the_voters() {
    table("Candidate,Present,Casting vote").finds(&[], "“Present” are not added");
    let boxes = "Candidate,Members,Box 1,Box 2\nAsh,30,2,4\nElm,17,9,5\n";
    Election::of(&MAJORITY, boxes).finds(&[], "--column votes=2-4");
    Election::of(&MAJORITY, "Кандидат,Бюллетени,Заочно\nAsh,30,2\nElm,17,9\n").finds(&[], "--column votes=2-3");
}

#[test]
fn two_counts_may_be_of_the_same_ballots() {
    let election = Election::of(&MAJORITY, "Candidate,Machine count,Hand count\nAsh,30,28\nElm,27,29\n");
    election.finds(&[], "--column choice=1 --column votes=3 --column none=2");
    assert_eq!(election.votes(&["--column=choice=1", "--column=votes=3", "--column=none=2"]), "Ash 28, Elm 29");
}

#[test]
fn ticks_under_valid_rule_on_their_rows() {
    let table = "choice,votes,valid\nAsh,19,x\nElm,8,x\nElm,3,\nElm,2,\n";
    Election::of(&MAJORITY, table).finds(&[], "although “valid” has");
}

#[test]
fn the_quorum_needs_the_supplementary_list_too() {
    let table = "Участок,Избирателей в основном списке,Избирателей в дополнительном списке,Да,Нет\n1,100,22,40,15\n2,110,17,38,21\n";
    let election = Election::of(&["--kind=referendum", "--date=2024-05-01", "--amends-constitution=no"], table);
    let votes = election.answered("Are the voters the sum", &["--column", "on_list=2-3"]);
    election.ends_in(&["--column=on_list=2-3"], "Voters 249", &votes);
}

#[test]
fn the_mobile_box_is_a_way_of_voting() {
    let election = table("Кандидат,Голосов в помещении,Переносная урна");
    let votes = election.answered("Which columns", &["--column", "choice=1", "--column", "votes=2-3"]);
    assert_eq!(votes, "Ann Ash 32, Bo Elm 36");
}

#[test]
fn a_figure_or_a_row_may_stand_for_many_votes() {
    Election::of(&MAJORITY, "Кандидат;Голосов, тыс.\nAsh;55\nElm;33\n").finds(&[], "if they are thousands");
    let bundles =
        super::names::ballots("Кандидат,В пачке", &[("Ash,50", 8), ("Ash,13", 1), ("Elm,50", 5), ("Elm,31", 1)]);
    Election::of(&super::PRESIDENT, &bundles).finds(&[], "--column weight=3");
}
