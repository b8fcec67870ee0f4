//! Voters have several votes each, under a header that does not say so beyond doubt.

use super::blocks::QUESTION;
use super::{CLUB, Election};

/// Ten small holders with 550 votes fill in the first row, and five large ones with 1,500 the second. `@` stands for
/// the name, `#` for a running number and `$` for the votes.
fn holders(header: &str, small: &str, large: &str) -> String {
    let names = ["Ann", "Bo", "Cy", "Di", "Ed"].map(|name| ["Ash", "Elm", "Oak"].map(|last| format!("{name} {last}")));
    let votes = [30, 80, 310, 10, 60, 250, 100, 20, 390, 70, 40, 210, 90, 50, 340];
    names.concat().iter().zip(votes).zip(1..).fold(format!("{header}\n"), |all, ((name, votes), number)| {
        let row = if votes > 100 { large } else { small };
        all + &row.replace('@', name).replace('#', &number.to_string()).replace('$', &votes.to_string()) + "\n"
    })
}

#[test]
fn the_largest_holder_is_not_elected() {
    let weighted = ["--column", "voter=1", "--column", "weight=2"];
    let spread = ["--column", "voter=1", "--column", "score=3-4", "--column", "none=2"];
    for (sheet, answer) in [
        (holders("Name,Votes,Flo Box,Gil Yew", "@,$,x,", "@,$,,x"), &weighted[..]),
        (holders("Name,Votes,Flo Box,Gil Yew", "@,$,1,0", "@,$,0,1"), &weighted),
        (holders("ФИО,Голосов,Выбор", "@,$,Flo Box", "@,$,Gil Yew"), &weighted),
        (holders("Member,Votes held,Flo Box,Gil Yew", "@,$,$,", "@,$,,$"), &spread),
    ] {
        let votes = Election::of(&CLUB, &sheet).answered("a voter's ballot, weighted by", answer);
        assert_eq!(votes, "Flo Box 550, Gil Yew 1500");
    }
}

#[test]
fn many_different_numbers_that_would_decide_the_vote_have_a_warning() {
    for sheet in
        [holders("Member,Holding,Vote", "@,$,Yes", "@,$,No"), holders("Ballot,Entitlement,Vote", "#,$,Yes", "#,$,No")]
    {
        let election = Election::of(&QUESTION, &sheet);
        election.finds(&[], "warning,no,,,,,,\"The numbers under");
        assert_eq!(election.votes(&["--column", "weight=2"]), "No 1500, Yes 550");
    }
}

#[test]
fn votes_with_decimals_are_a_question() {
    let sheet = holders("Собственник;Количество голосов (кв. м);Голос", "@;$,5;За", "@;$,0;Против");
    let votes = Election::of(&QUESTION, &sheet).answered("weighted by", &["--column", "weight=2"]);
    assert_eq!(votes, "За 5550, Против 15000");
}

#[test]
fn owners_vote_on_numbered_motions() {
    let sheet = holders("Owner,Weight,Motion 1,Motion 2", "@,$,Yes,Yes", "@,$,No,Yes");
    Election::of(&QUESTION, &sheet).ends_in(&[], "“Motion 1” is not adopted", "No 1500, Yes 2600");
}

#[test]
fn a_weight_below_an_answer_is_its_mark() {
    let sheet = holders("Name,Votes,For,Against,Abstain", "@,$,$,,", "@,$,,$,") + "Flo Box,7,,,7\n";
    let answer = ["--column", "voter=1", "--column", "weight=2", "--column", "option=3-5"];
    assert_eq!(Election::of(&QUESTION, &sheet).answered("weighted by", &answer), "Against 1500, For 550");
}

#[test]
fn owners_beside_the_candidates_of_their_choice_are_not_elected() {
    let rows = ["Tom Hill,12,Ash", "Ivy Moss,30,Elm", "Max Reed,25,Ash", "Zoe Lane,1,Elm", "Sam Ford,4,Ash"];
    let timed = rows.iter().zip(10..).map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    for table in
        [
            format!("ФИО,Голосов,Кандидат\n{}\n", rows.join("\n")),
            timed.fold("Время,ФИО,Количество голосов,За кого\n".to_owned(), |all, row| all + &row),
        ]
    {
        Election::of(&CLUB, &table).asks(&[], "name the voters or the choices");
    }
}
