//! `--invalid` and `--same` reach the votes that they name, and no others.

use super::names::ballots;
use super::{Election, MAJORITY, PRESIDENT};

#[test]
fn doubtful_votes_are_not_those_of_the_candidate() {
    for table in ["choice,votes\nElm?,3\nAsh,9\nElm,13\nOak,4\n", "station,Ash,Elm,Oak,Elm?\n1,9,13,4,3\n"] {
        let election = Election::of(&MAJORITY, table);
        election.ends_in(&["--invalid=Elm?"], "Spoilt 3", "Ash 9, Elm 13, Oak 4");
        assert_eq!(election.votes(&["--same=Elm?=Oak"]), "Ash 9, Elm 13, Oak 7");
    }
}

#[test]
fn the_votes_of_a_listed_candidate_can_be_invalid() {
    for [ash, elm, oak] in [["Ash", "Elm", "Oak"], ["1", "2", "3"]] {
        let election = Election::of(&MAJORITY, &ballots("Choice", &[(ash, 9), (elm, 8), (oak, 3)]))
            .and("paper.csv", "code,name\n1,Ash\n2,Elm\n3,Oak\n");
        election.ends_in(&["--candidates=paper.csv", "--invalid=Oak"], "Spoilt 3", "Ash 9, Elm 8, Oak 0");
        if oak != "Oak" {
            assert_eq!(election.votes(&["--candidates=paper.csv", "--same=Oak=Elm"]), "Ash 9, Elm 11, Oak 0");
        }
    }
}

#[test]
fn an_option_that_misses_a_spelling_gets_a_warning() {
    let sheet = ballots("Choice", &[("Ash", 9), ("Elm", 8), ("Unstamped", 3), ("unstamped", 2)]);
    Election::of(&MAJORITY, &sheet).finds(&["--invalid=unstamped"], "add --invalid Unstamped");
}

#[test]
fn an_option_that_cannot_hold_says_so() {
    let marks = ballots("Ash,Elm", &[("x,", 9), (",x", 8), (",v", 3)]);
    Election::of(&MAJORITY, &marks).asks(&["--invalid=v"], "“v” is a mark");
    let totals = "candidate,votes\nAsh,9\nElm,8\nBlank,20\n";
    Election::of(&MAJORITY, totals).finds(&["--same=Blank=Blank"], "“Blank” is not counted as votes");
    let ruled = "choice,votes,status\nAsh,19,ok\nElm,8,ok\nElm,3,test\nElm,2,invalid\n";
    Election::of(&PRESIDENT, ruled).finds(&["--skip=status=test"], "although “status” has “invalid”");
}

#[test]
fn a_loser_keeps_the_votes_of_the_first_round() {
    let round = |ash, elm, oak| ballots("Choice", &[("Ash", ash), ("Elm", elm), ("Oak", oak)]);
    let election = Election::of(&PRESIDENT, &round(18, 16, 4)).and("runoff.csv", &round(14, 18, 2));
    let options =
        ["--candidates=Ash,Elm,Oak", "--second-round=runoff.csv", "--second-date=1999-01-24", "--invalid=Oak"];
    assert_eq!(election.votes(&options), "Ash 32, Elm 34, Oak 4");
}

#[test]
fn a_star_sets_votes_apart_only_beside_the_plain_name() {
    let table = |first| format!("station,choice,votes\n1,Ash,19\n1,{first},13\n1,Elm*,4\n2,Ash,11\n2,Elm,7\n");
    assert_eq!(Election::of(&MAJORITY, &table("Elm")).votes(&["--invalid=Elm*"]), "Ash 30, Elm 20");
    assert_eq!(Election::of(&MAJORITY, &(table("Oak") + "2,Oak,1\n")).votes(&["--invalid=Elm*"]), "Ash 30, Oak 14");
}

#[test]
fn a_star_sets_votes_apart_in_several_files() {
    let table = |ash, elm, star| format!("choice,votes\nAsh,{ash}\nElm,{elm}\nElm*,{star}\n");
    let election = Election::of(&MAJORITY, &table(9, 8, 3)).and("b.csv", &table(5, 9, 1));
    election.ends_in(&["--invalid=Elm*"], "Spoilt 4", "Ash 14, Elm 17");
}

#[test]
fn a_listed_candidate_stays_on_the_paper_without_votes() {
    let paper = "--candidates=Ash,Elm,Oak";
    let totals = Election::of(&MAJORITY, "choice,votes\nAsh,9\nElm,8\nOak,3\n");
    totals.ends_in(&[paper, "--invalid=Oak"], "Oak 0", "Ash 9, Elm 8, listed-3 0");
    let sheet = Election::of(&MAJORITY, &ballots("Choice", &[("Ash", 9), ("Elm", 8), ("Oak", 3)]));
    sheet.ends_in(&[paper, "--same=Oak=Elm"], "Oak 0", "Ash 9, Elm 11, option-3 0");
}

#[test]
fn one_option_does_not_apply_to_another_in_silence() {
    let election = Election::of(&MAJORITY, "station,Ash,Elm,Oak\n1,5,2,1\n2,4,6,2\n");
    election.finds(&["--same=Oak=Elm", "--same=Elm=Fir"], "meant --same Oak=Fir");
    election.finds(&["--same=Oak=Elm", "--invalid=Elm"], "meant --invalid Oak");
    assert_eq!(election.votes(&["--same=Oak=Fir", "--same=Elm=Fir"]), "Ash 9, Fir 11");
}

#[test]
fn an_option_for_a_cell_that_is_no_choice_gets_a_warning() {
    let sheet = ballots("candidate,party", &[("Ash,Red", 9), ("Elm,Blue", 8), ("Oak,Green", 3)]);
    Election::of(&PRESIDENT, &sheet).finds(&["--invalid=Green"], "is under “party”");
    let marks = Election::of(&MAJORITY, &ballots("Ash,Elm,Oak", &[("x,,", 9), (",x,", 8), (",0,x", 3)]));
    marks.finds(&["--invalid=0"], "is under “Elm”");
    marks.asks(&["--same=Oak=Elm"], "“Elm” has several columns of marks");
}

#[test]
fn a_filter_that_misses_a_spelling_gets_a_warning() {
    let sheet = ballots("choice,station", &[("Ash,1", 9), ("Elm,1", 8), ("Elm,01", 2), ("Ash,2", 5)]);
    let election = Election::of(&MAJORITY, &sheet);
    election.finds(&["--only=station=1"], "add --only station=01");
    assert_eq!(election.certify(&["--only=station=1", "--only=station=01"]).votes, "Ash 9, Elm 10");
}
