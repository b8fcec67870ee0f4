//! One candidate under several names, and words that are nobody's name.

use super::names::ballots;
use super::{Election, MAJORITY};

fn split(usual: &str, other: &str) -> Election {
    Election::of(&MAJORITY, &ballots("Choice", &[(usual, 6), (other, 3), ("Gil Yew", 8)]))
}

#[test]
fn another_form_of_a_name_gets_a_warning() {
    for (usual, other) in [
        ("Ахметов", "Akhmetov"),
        ("Жұмабаев", "Jumabayev"),
        ("Ахметов", "Ахметову"),
        ("Серікова", "Серіковаға"),
        ("Ахметов А.Б.", "Ахметов Асан"),
        ("Jo Fir", "JF"),
        ("Robert Fir", "Bob Fir"),
    ] {
        let election = split(usual, other);
        election.finds(&[], &format!("if it means “{usual}”"));
        assert!(election.votes(&[&format!("--same={other}={usual}")]).contains(&format!("{usual} 9")));
    }
    split("Jo Fir", "Jo Fir x2").finds(&[], "nearly “Jo Fir”");
}

#[test]
fn rivals_with_similar_names_get_none() {
    for (one, other) in [("Ахметов", "Ахметова"), ("Ахметов А.Б.", "Ахметов Серик"), ("Jo Fir", "Jo Oak")]
    {
        assert!(split(one, other).votes(&[]).contains(&format!("{other} 3")));
    }
}

#[test]
fn a_station_may_write_in_another_alphabet() {
    let table = "station,candidate,votes\n1,Ахметов,30\n1,Ким,25\n2,Akhmetov,20\n2,Ким,15\n";
    Election::of(&MAJORITY, table).finds(&[], "if it means “Ахметов”");
}

#[test]
fn words_of_the_count_among_surnames_get_a_warning() {
    for word in ["Stubs", "Remaining", "Тираж"] {
        let table = format!("candidate,votes\nAsh,48\nElm,30\nOak,11\n{word},120\n");
        Election::of(&MAJORITY, &table).finds(&[], "if it is a line of the protocol");
    }
    split("Ash", "Pass").finds(&[], "sounds like a spoilt ballot");
}

#[test]
fn the_first_line_of_a_bare_list_may_be_the_deciding_vote() {
    let list = |top: &str, leader| {
        Election::of(&MAJORITY, &format!("{top}\n{}{}", "Ann Ash\n".repeat(leader), "Bo Elm\n".repeat(4)))
    };
    list("Mickey", 5).finds(&[], "“Mickey” is taken for a heading");
    assert_eq!(list("Captain", 7).votes(&[]), "Ann Ash 7, Bo Elm 4");
    assert_eq!(list("Choice\nMickey", 5).certify(&[]).votes, "Ann Ash 5, Bo Elm 4, Mickey 1");
}
