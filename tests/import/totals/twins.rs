//! One vote under two titles, and two votes whose titles are alike.

use super::blocks::QUESTION;
use super::{CLUB, DEPUTIES, Election};

fn constituencies(one: &str, other: &str) -> Election {
    let rows = format!("{one},101,Ann Ash,50\n{one},101,Bo Elm,20\n{other},102,Ann Ash,21\n{other},102,Bo Elm,30");
    Election::of(
        &DEPUTIES,
        &format!("Constituency,Station,Candidate,Votes\n{rows}\n2,103,Cy Oak,40\n2,103,Di Yew,15\n"),
    )
}

#[test]
fn a_constituency_under_two_names_elects_one_deputy() {
    for (one, other) in [("1", "No. 1"), ("1", "Ward 1"), ("10", "X"), ("Northgate", "Northgate constituency")] {
        let (election, same) = (constituencies(one, other), format!("{other}={one}"));
        election.answered("one vote?", &["--same", &same]);
        let said = election.certify(&["--same", &same]).run.stdout;
        assert!(said.lines().any(|line| line.contains("Ann Ash") && line.contains(" 71 ")), "{said}");
        election.answered("one vote?", &["--same", &format!("{other}={other}")]);
    }
}

#[test]
fn an_office_is_one_however_a_file_of_ballots_spells_it() {
    let first = "ballot,contest,choice\n1,Secretary,Ann\n2,Secretary,Ann\n3,Secretary,Ann\n4,Secretary,Bob\n";
    let second = "No,Office,Vote\n5,Secretery,Bob\n6,Secretery,Bob\n7,Secretery,Ann\n";
    let election = Election::of_files(&CLUB, &[("a.csv", first), ("b.csv", second)]);
    election.asks(&[], "--same Secretery=Secretary");
    election.ends_in(&["--same=Secretery=Secretary", "--expect=ballots=7"], "Ann is elected", "Ann 4, Bob 3");
}

#[test]
fn a_continued_office_is_a_question_and_a_misspelt_one_with_other_people_a_warning() {
    let table = "Office,Candidate,Votes\nTreasurer,Ann,30\nTreasurer,Bob,41\nOTHER,Cara,25\nOTHER,Dan,44\n";
    Election::of(&CLUB, &table.replace("OTHER", "Treasurer (cont.)")).asks(&[], "one vote?");
    Election::of(&CLUB, &table.replace("OTHER", "Tresurer")).finds(&[], "each have a result");
    let apart = Election::of(&CLUB, &table.replace("OTHER", "District Treasurer").replace("Cara", "Ann"));
    assert_eq!(apart.votes(&[]), "Ann 55, Bob 41, Dan 44");
}

#[test]
fn a_motion_that_one_place_calls_otherwise_is_a_question() {
    let table =
        "Agenda item,Building,For,Against\nBudget,Oak,30,10\nBudget,Elm,6,20\nRoof,Oak,15,25\nRoof repair,Elm,20,5\n";
    let election = Election::of(&QUESTION, table);
    election.asks(&[], "Roof repair=Roof");
    election.ends_in(&["--same=Roof repair=Roof"], "2 of 2", "Against 60, For 71");
}

#[test]
fn a_point_or_a_sign_tells_motions_apart() {
    for (one, other) in [("Item 1.1", "Item 11"), ("Dues +5%", "Dues -5%")] {
        let table = format!("Question,Choice,Votes\n{one},Yes,40\n{one},No,31\n{other},Yes,24\n{other},No,47\n");
        Election::of(&QUESTION, &table).ends_in(&[], "1 of 2", "No 78, Yes 64");
    }
}

#[test]
fn stations_that_shorten_the_names_do_not_each_elect_in_silence() {
    let header = "contest,station,candidate,votes";
    let full = format!(
        "{header}\nChair,101,Ann Ash,12\nChair,101,Bo Elm,7\nTreasurer,101,Cy Oak,20\nTreasurer,101,Di Yew,6\n"
    );
    let short =
        format!("{header}\nChair,102,A. Ash,5\nChair,102,B. Elm,25\nTreasurer,102,C. Oak,15\nTreasurer,102,D. Yew,8\n");
    let same = ["A. Ash=Ann Ash", "B. Elm=Bo Elm", "C. Oak=Cy Oak", "D. Yew=Di Yew"].map(|pair| ["--same", pair]);
    let answer = [&["--column", "station=station"], same.as_flattened()].concat();
    let election = Election::of_files(&CLUB, &[("a.csv", &full), ("b.csv", &short)]);
    election.finds(&[], "--column station=station");
    assert_eq!(election.votes(&answer), "Ann Ash 17, Bo Elm 32, Cy Oak 35, Di Yew 14");
}

#[test]
fn two_days_of_one_vote_get_a_warning() {
    let table = "Station,Date,Candidate,Votes\n1,1999-01-09,Ann,30\n1,1999-01-09,Bob,41\n1,1999-01-10,Ann,22\n1,1999-01-10,Bob,5\n2,1999-01-09,Ann,13\n2,1999-01-09,Bob,9\n";
    let election = Election::of(&CLUB, table);
    election.finds(&[], "--column place=Date");
    election.ends_in(&["--column=place=Date", "--expect=ballots=120"], "Ann is elected", "Ann 65, Bob 55");
}

#[test]
fn a_second_row_of_a_motion_is_not_added_unasked() {
    for again in ["Roof,15,25", "Roof,24,16"] {
        let election = Election::of(&QUESTION, &format!("Question,Yes,No\nBudget,30,10\nRoof,15,25\n{again}\n"));
        election.answered("once more", &["--column", "option=2-3"]);
    }
}

#[test]
fn two_protocols_with_one_station_and_its_voters_are_a_question() {
    let protocol = |station: u32, voters: u32, [yes, no]: [u32; 2]| {
        format!(
            "Участок №,{station}\nОбщее число избирателей,{voters}\nНедействительных бюллетеней,2\nЗа,{yes}\nПротив,{no}\n"
        )
    };
    let election = Election::of(&QUESTION, &protocol(475, 1410, [91, 1105]))
        .and("b.csv", &protocol(476, 1052, [267, 601]))
        .and("c.csv", &protocol(476, 1052, [601, 267]));
    election.asks(&[], "once more");
}
